# Lessons, challenges and the course page.

## Why an attempt at a step does not count

lesson-removed = You removed or changed a fault or action that this step depends on. Restart the step to try again.
lesson-scenery = You can't change the workload, network, seed or duration in this step. Restart the step to try again.
lesson-system = You can't change the system or its settings in this step. Restart the step to try again.
lesson-setting = You changed "{ $setting }", which this step doesn't allow. Restart the step to try again.
lesson-healed = You need to reach this goal without healing the fault. Restart the step to try again.
lesson-tool = You used "{ $tool }", which this step doesn't allow. Restart the step to try again.
lesson-too-many = You injected { $count ->
    [one] one fault
   *[other] { $count } faults
}, but this step allows { $most ->
    [0] none
    [one] only one
   *[other] only { $most }
}. Restart the step to try again.
lesson-over = The run has ended, and your goal is not met. Still missing: “{ $conditions }”. Restart the step to try again.
lesson-over-without-fault = The run has ended without a fault from you, and your goal is not met. Still missing: “{ $conditions }”. Restart the step, and inject a fault before you play.
lesson-in-this-step = { $condition } in this step
lesson-value-achieved = { $condition } (this run: { $value })
lesson-new-run = New run: this step starts over at { $time }.
lesson-rewound = Rewound to { $time }, where you can see why.

## Problems that `netsplit lesson` reports to a lesson's author

lesson-check-long = The text has { $count } words. Shorten it to { $most } or fewer.
lesson-check-before = This step can't be reached, because the solution to an earlier step fails.
lesson-check-never = The solution does not reach the goal.
lesson-check-alone = The goal is reached at { $time } even if the student does nothing.
lesson-check-already = The goal is reached before the step begins.
lesson-check-holds = The condition { $condition } already holds when the step begins. Ignore this if it is meant to stay true.
lesson-check-holds-metric = The condition { $condition } already holds when the step begins, because the value is { $value }. Unless it is meant to stay true, use “increase({ $metric })”, which counts from the start of the step.

## The lesson panel and the goal tracker

lesson-name = Lesson
lesson-place = Step { $step } of { $of }
lesson-number = Lesson { $number }
lesson-number-and-step = Lesson { $number }, step { $step } of { $of }
lesson-challenge = Challenge
lesson-goal = Your goal
lesson-tracker = Goal
lesson-picture = What success looks like
lesson-think = Answer the question to continue
lesson-done = Done
lesson-reached = reached at { $time }
lesson-share-achieved = { $condition } (this run: { $share }%)
lesson-not-yet = not reached yet
lesson-faults = Faults used: { $count } of { $most }
lesson-hint = Hint { $hint } of { $of }
lesson-show = Show solution
lesson-settings = Settings

## The tools of a step

lesson-heal = Heal
lesson-later = This step does not allow that.
lesson-select-node = Select a node in the picture. This step allows: { $faults }.
lesson-select-part = Select a part on the map. This step allows: { $faults }.
lesson-select-client = Select a client on the map. This step allows: { $faults }.
lesson-select-message = Pause, and select a message on the map. This step allows: { $faults }.
lesson-select-target = Select the fault's target on the map. This step allows: { $faults }.
lesson-presenting = To inject a fault, stop presenting (Esc).

## Questions

lesson-free = Only your first answer counts toward your score.
lesson-again = Read the explanation, then try again.
# These two come before the explanation of the chosen answer.
lesson-right = Correct.
lesson-overlooks = Not quite.
lesson-answer-first = Answer the question first.

## Buttons below the lesson

lesson-keep = Submit
lesson-keep-run = Submit and play
lesson-run = Play
lesson-pause = Pause
lesson-restart = Restart step
lesson-next = Next step
# Goes back to the previous step.
lesson-back = Step { $step }
lesson-course = Back to course

## The course page

course-title = Distributed Systems 101
course-far = { $done } of { $of } lessons done
course-all-done = You've finished all { $of } lessons
course-begin = Start lesson { $number }
course-go-on = Continue with lesson { $number }
course-minutes = { $count } min
course-done = Done
course-after = Try after lesson { $number }
# $time is simulated time.
course-best = Solved in { $time } with { $count ->
    [0] no faults
    [one] one fault
   *[other] { $count } faults
}
course-challenges = Challenges
course-challenges-about = Each challenge gives you a goal and lets you work out how to reach it. { $done } of { $of } solved.

## The conditions of a goal. $what is the name of a metric.

goal-time = Play the run to { $time }
goal-more = The metric “{ $what }” is above { $limit }
goal-fewer = The metric “{ $what }” is below { $limit }
# $state is $value in English.
goal-shows = { $state ->
    [crashed] { $node } has crashed
    [Leader] { $node } is the leader
    [Follower] { $node } is a follower
   *[other] { $node }: { $value }
}

## The same conditions for single metrics. An algorithm's id in front of the metric's limits a message to that algorithm.
## $count is the nearest whole number that satisfies the condition.

goal-more-up = { $count ->
    [one] A server is running
   *[other] At least { $count } servers are running
}
goal-fewer-up = { $count ->
    [0] No server is running
   *[other] Fewer than { $limit } servers are running
}
goal-more-together = { $count ->
    [one] A server is running
   *[other] At least { $count } servers can reach each other
}
goal-fewer-together = { $count ->
    [0] No server is running
   *[other] Fewer than { $limit } servers can reach each other
}
goal-more-leaders = { $count ->
    [one] There is a leader
   *[other] { $count } nodes act as leader
}
goal-fewer-leaders = { $count ->
    [0] There is no leader
   *[other] Fewer than { $limit } nodes act as leader
}
goal-more-single-leader-primaries = { $count ->
    [one] There is a leader
   *[other] { $count } nodes act as leader
}
goal-fewer-single-leader-primaries = { $count ->
    [0] There is no leader
   *[other] Fewer than { $limit } nodes act as leader
}
goal-more-term = The cluster reaches term { $count }
goal-more-failed = { $count ->
    [one] A request fails
   *[other] At least { $count } requests fail
}
goal-more-waiting = { $count ->
    [one] A request is queued
   *[other] More than { $limit } requests are queued
}
goal-fewer-waiting = { $count ->
    [0] No request is queued
   *[other] Fewer than { $limit } requests are queued
}
goal-more-design-queued = { $count ->
    [one] A request is queued
   *[other] More than { $limit } requests are queued
}
goal-more-lost-writes = { $count ->
    [one] An acknowledged write is lost
   *[other] { $count } acknowledged writes are lost
}
goal-more-multi-leader-dropped = { $count ->
    [one] An acknowledged write is dropped
   *[other] { $count } acknowledged writes are dropped
}
goal-more-single-leader-lag = { $count ->
    [one] A follower is behind
   *[other] A follower is more than { $limit } writes behind
}
goal-fewer-single-leader-lag = { $count ->
    [0] No follower is behind
   *[other] No follower is { $limit } or more writes behind
}
goal-more-divergent-keys = { $count ->
    [one] The replicas disagree on a key
   *[other] The replicas disagree on { $count } keys
}
goal-fewer-divergent-keys = { $count ->
    [0] The replicas agree on every key
   *[other] The replicas disagree on fewer than { $limit } keys
}
goal-more-conflicts = { $count ->
    [one] A key has conflicting values
   *[other] { $count } keys have conflicting values
}
goal-more-anti-entropy-lww-discarded = { $count ->
    [one] A write is discarded on arrival
   *[other] { $count } writes are discarded on arrival
}
goal-more-keys-moved = { $count ->
    [one] A key is copied
   *[other] At least { $count } keys are copied
}
goal-more-leases-stale = { $count ->
    [one] A write with an old token is accepted
   *[other] { $count } writes with an old token are accepted
}
goal-more-anomalies = { $count ->
    [one] An anomaly occurs
   *[other] { $count } anomalies occur
}
goal-more-blocked-sessions = { $count ->
    [one] A session is blocked
   *[other] { $count } sessions are blocked
}
goal-more-rollbacks = { $count ->
    [one] A transaction is rolled back
   *[other] { $count } transactions are rolled back
}
goal-more-serialization-failures = { $count ->
    [one] A transaction gets a serialization failure
   *[other] { $count } transactions get a serialization failure
}
goal-more-ping-apart = The largest clock offset is over { $limit } ms
goal-fewer-ping-apart = The largest clock offset is under { $limit } ms
goal-more-ping-error = The error bound is over { $limit } ms
goal-more-ping-impossible = { $count ->
    [one] A message is logged as received before it was sent
   *[other] { $count } messages are logged as received before they were sent
}
goal-more-endpoints = { $count ->
    [one] A pod gets requests
   *[other] { $count } pods get requests
}
goal-fewer-endpoints = { $count ->
    [0] No pod gets requests
   *[other] Fewer than { $limit } pods get requests
}
goal-more-ready-pods = { $count ->
    [one] A pod is ready
   *[other] { $count } pods are ready
}
goal-more-updated-pods = { $count ->
    [one] A pod is up to date
   *[other] { $count } pods are up to date
}
goal-more-running-containers = { $count ->
    [one] A pod is running
   *[other] { $count } pods run at the same time
}
goal-fewer-ready-nodes = { $count ->
    [0] No worker is Ready
   *[other] Fewer than { $limit } workers are Ready
}
goal-fewer-failed = { $count ->
    [0] No request fails
   *[other] Fewer than { $limit } requests fail
}
goal-more-ok = { $count ->
    [one] A request succeeds
   *[other] { $count } requests succeed
 }
goal-fewer-targets-up = { $count ->
    [0] Prometheus reaches no server
   *[other] Prometheus reaches fewer than { $limit } servers
}
goal-more-alerts-firing = { $count ->
    [one] An alert fires
   *[other] { $count } alerts fire
}
goal-fewer-alerts-firing = { $count ->
    [0] No alert is firing
   *[other] Fewer than { $limit } alerts are firing
}
goal-more-pages = { $count ->
    [one] The on-call engineer is notified
   *[other] The on-call engineer is notified { $count } times
}
goal-more-jobs-finished = { $count ->
    [one] The job finishes
   *[other] { $count } jobs finish
}
goal-more-tasks-redone = { $count ->
    [one] A task runs again
   *[other] { $count } tasks run again
}
goal-fewer-job-duration = The job takes less than { $limit } s
goal-fewer-late-records = { $count ->
    [0] No record is dropped
   *[other] Fewer than { $limit } records are dropped
}
goal-more-duplicates = { $count ->
    [one] A result is written twice
   *[other] { $count } results are written twice
}
goal-fewer-duplicates = { $count ->
    [0] No duplicate results
   *[other] Fewer than { $limit } duplicate results
}
goal-more-results = { $count ->
    [one] A result is visible
   *[other] Over { $limit } results are visible
}
goal-fewer-input-lag = { $count ->
    [0] No click is unread
   *[other] Fewer than { $limit } clicks are unread
}
goal-more-blocks = { $count ->
    [one] A new block
   *[other] { $count } new blocks
}
goal-more-stale-blocks = { $count ->
    [one] A block is stale
   *[other] { $count } blocks are stale
}
goal-more-minutes-per-block = Over { $limit } min per block
goal-more-chain-tips = { $count ->
    [one] The nodes follow a chain
   *[other] The nodes follow { $count } branches
}
goal-fewer-chain-tips = { $count ->
    [one] All nodes agree
   *[other] The nodes follow fewer than { $limit } branches
}
goal-more-confirmations = { $count ->
    [one] The payment is confirmed
   *[other] At least { $count } confirmations
}
goal-more-success-rate = The double spend succeeds

## The notices of a SCORM package

scorm-saved = Your score of { $score }% was saved.
scorm-kept = Your earlier score of { $score }% is saved, and still counts.
scorm-failed = The learning platform could not save your work. Check your connection, and reload this page.
scorm-unrecorded = This is a preview or a review, so nothing is recorded.
