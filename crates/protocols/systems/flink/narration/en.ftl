why-flink-rule = Flink saves the job's state every { $value }, and goes back to the last checkpoint to restart.
    .rule = { $sink ->
        [transactional] The sinks commit their results only when a checkpoint completes, so a replay writes no result twice.
       *[plain] The sinks show their results at once, so a replay writes the results since that checkpoint again.
    }
why-flink-no-checkpoints = The job takes no checkpoints, so its state exists only in the tasks' memory.
    .rule = { $sink ->
        [transactional] A transactional sink commits only when a checkpoint completes, so no result ever becomes visible.
       *[plain] If one task fails, the job either fails or starts over from the first record, depending on its restart strategy.
    }

why-flink-risk-plain = A plain sink shows results at once, so a restart repeats those since the last checkpoint.
    .rule = A checkpoint restores the job's own state, but it cannot take back what is already in the store.
why-flink-risk-transaction = The store aborts any transaction that is not committed within { $timeout }.
    .rule = A completed checkpoint counts its pre-committed results as written, so the job never computes them again.
why-flink-risk-late = The watermark stays only { $value } behind the newest event time, so a later record can miss its window.
    .rule = A counter drops a record if the watermark has passed the end of its window, plus any allowed lateness.
why-flink-risk-disks = Flink assumes that the checkpoint storage and the output store keep what they have synced.
    .rule = Without its checkpoint, the job writes old results again. Results that the store has lost are not written again.
why-flink-risk-watermark = A window closes only when the watermarks of all active inputs have passed its end.
    .rule = A partition without records has a watermark that does not advance, unless an idle timeout excludes it.

## Waits

why-flink-manager-silent = The tasks keep running, and wait for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The tasks kept running, and waited for a heartbeat from { $awaited }.
    .rule = { $sink ->
        [transactional] Only the JobManager completes checkpoints, so the sinks commit nothing. The tasks fail when the timeout expires.
       *[plain] Records do not pass through the JobManager, but checkpoints need it. The tasks fail when the timeout expires.
    }
why-flink-no-manager = No task is running, and { $awaited } does not answer.
    .rule = Only the JobManager can deploy the tasks, and this cluster has no standby JobManager.
why-flink-task-delay = After a failure at { $awaited }, the JobManager will try to restart the job in { $left }.
    .past = The JobManager waited before it restarted the job, after a failure at { $awaited }.
    .rule = All tasks of this job are connected, so one failure restarts them all. The restart strategy sets the delay.
why-flink-checkpoint-delay = After too many failed checkpoints, the JobManager will try to restart the job in { $left }.
    .past = The JobManager waited before it restarted the job, after too many failed checkpoints.
    .rule = A job that cannot take checkpoints counts as failed. The restart strategy sets the delay.
why-flink-slots = { $have ->
    [0] No TaskManager is ready yet, so the job cannot start.
   *[other] The job has { $have } of the { $need } TaskManagers that it needs, and waits for { $awaited }.
 }
    .rule = In this model, every task needs its own slot, and there is no spare. A TaskManager reports when it starts, and at each heartbeat ({ $value }).
why-flink-heartbeat = The JobManager waits for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The JobManager waited for a heartbeat from { $awaited }.
    .rule = The timeout counts from the last heartbeat. The job restarts only after it or a reported failure, and no new checkpoint completes meanwhile.
why-flink-refused = { $awaited } refuses connections, and the JobManager has counted { $have } of { $need } failed heartbeats.
    .rule = It sends a heartbeat every { $value }. It restarts the job sooner only if a task downstream reports a broken channel.
why-flink-channel = { $node } cannot send its records and checkpoint barriers to { $awaited }.
    .rule = Its buffers fill, and backpressure stops the sources. Heartbeats continue, so the job restarts only if a connection breaks.
why-flink-input = { $node } cannot fetch new records from { $awaited }.
    .rule = A source repeats its fetch without failing the job, and later continues from its offset, so it skips no record.
why-flink-watermark = No window can close, because { $node } cannot fetch new records from { $awaited }.
    .rule = A counter follows the lowest watermark of its inputs, and a source's watermark advances only with new records.
why-flink-silent-partition = No window can close, because partition { $partition } has delivered no record for { $time }.
    .rule = A counter follows the lowest watermark of its inputs. A silent partition holds it back until it is marked as idle.
why-flink-output = { $node } cannot get any write confirmed by { $awaited }.
    .rule = A sink repeats its call without failing the job. Any checkpoint has to wait for it, and new input stays in the log once the buffers are full.
why-flink-storage-stalled = No checkpoint can complete, because { $node } cannot sync it to disk.
    .rule = { $sink ->
        [transactional] A checkpoint completes only once it is stored, and the sinks commit only then, so no new result becomes visible.
       *[plain] A plain sink does not wait for checkpoints, but a restart would have to replay more and more records.
    }
why-flink-storage-full = Every checkpoint fails, because { $node }'s disk is full.
    .rule = The job restarts from its last stored checkpoint whenever the number of failures in a row exceeds { $value }.
why-flink-bottleneck = { $node } is busy { $percent }% of the time, so it limits the job's throughput.
    .rule = A task reads only as fast as it can work. Backpressure passes that on to the sources, and the backlog stays in the log.
why-flink-headroom = { $node } is slow, but it is busy only { $percent }% of the time.
    .rule = A task holds up the job only if it is busy all the time. A slow task still answers heartbeats, so nothing restarts.
why-flink-no-disk = The job does not wait for the disk of { $node }.
    .rule = In this model, tasks keep their state in memory. The job waits only for the checkpoint storage at the JobManager, and for the output store.
why-flink-no-work = Slowing down { $node } has no effect, because only tasks take CPU time in this model.
    .rule = The sources, counters and sinks do all of the work on records.
why-flink-clock = The wrong clock on { $node } moves no record to another window.
    .rule = Windows follow the event times in the records. Only the store's transaction timeouts use a wall clock.
why-flink-log-clock = { $node }'s clock is off by { $error }, and the job's event time follows it.
    .rule = The log creates clicks by its own clock, so a jump forward adds a burst of input, and a jump back pauses the input.
why-flink-no-restart = The job has failed for good, because its restart strategy allows no further restart.
    .rule = { $strategy ->
        [default] By default, a job without checkpoints is not restarted, so the first failure of any task ends it.
        [none] Restarts are turned off, so the first failure ends the job.
       *[limited] The job has failed more often than the strategy allows. A deployment that fails counts as a failure too.
    }

## Decisions

why-flink-heartbeat-timeout =
    .rule = The JobManager cannot tell a dead TaskManager from a silent one, so it gives up on any that is silent for { $value }.
why-flink-fails-heartbeat =
    .rule = A task stops after { $value } without a heartbeat, because the JobManager may have restarted the job without it.
why-flink-unreachable =
    .rule = A refused connection shows that the process is gone, so the JobManager need not wait for the heartbeat timeout.
why-flink-no-slot =
    .rule = The job needs a slot for every task. Waiting { $value } for one counts as another failure.
why-flink-marks-idle =
    .rule = An idle partition no longer holds back the watermark, so its next records may arrive too late for their windows.
why-flink-fails-channel =
    .rule = A channel cannot resend lost records, so the receiver fails and reports that without waiting for any heartbeat.
why-flink-fails-write =
    .rule = A sink cannot skip a result, so it fails and leaves the rest to the restart strategy.
why-flink-deploy-fails =
    .rule = A TaskManager stays in the pool until its heartbeats fail, so a restart can run into it and count as another failure.
why-flink-task-manager-restarted =
    .rule = A task keeps its state in memory, so a new process can get it back only from a checkpoint.
why-flink-restores =
    .rule = Each task loads its snapshot, and the sources go back to the saved offsets and replay the records since then.
why-flink-deploys =
    .rule = There is no completed checkpoint, so the sources read the input again from the beginning.
why-flink-job-runs =
    .rule = The sources now work through the input that has piled up, as fast as the slowest task allows.
    .phase = Restart
why-flink-expires =
    .rule = A checkpoint needs a snapshot from every task within { $value }, and an aligned barrier waits behind all buffered records.
why-flink-cannot-store =
    .rule = The job restarts from its last stored checkpoint whenever the number of failed checkpoints in a row exceeds { $value }.
why-flink-drops =
    .rule = The watermark stays { $value } behind the newest event time. A record is dropped if its window is already gone.
why-flink-commit-fails =
    .rule = The checkpoint already counts these results as written, so a restart would not compute them again.
why-flink-transaction-timed-out =
    .rule = The store limits how long a transaction stays open, even one that is pre-committed and only waits for its checkpoint.
why-flink-store-restarts =
    .rule = The store keeps only what is on its disk. The job never reads its output, so it would not notice a lost result.

tradeoff-flink-heartbeat-timeout =
    .lower = A shorter pause, such as a long garbage collection, is now enough to restart the whole job.
    .higher = The job stalls for up to { $value } before a silent failure is noticed.
tradeoff-flink-heartbeat-interval =
    .lower = The JobManager and the TaskManagers exchange more heartbeats.
    .higher = The JobManager learns later that a TaskManager has stopped.
tradeoff-flink-checkpoint-interval =
    .on = The tasks have to upload their state at every checkpoint.
    .lower = The tasks have to upload their state more often.
    .higher = A restart has more records to replay, and a transactional sink commits less often.
    .off = Without checkpoints, a failure loses the job's state.
tradeoff-flink-checkpoint-timeout =
    .higher = A stuck checkpoint goes unnoticed for up to { $value }.
    .lower = A checkpoint that is merely slow can expire.
tradeoff-flink-restart-strategy =
    .exponential_delay = A job that can never succeed keeps restarting instead of failing visibly.
tradeoff-flink-restart-delay =
    .lower = The job can use up its restart attempts before the failure is over.
    .higher = Every restart takes longer.
tradeoff-flink-tolerable-failures =
    .higher = The job runs on without a new checkpoint, so a later restart has more to replay.
tradeoff-flink-unaligned =
    .on = Checkpoints also contain the buffered records, so they are larger. The job itself gets no faster.
    .off = Under backpressure, a checkpoint waits behind the buffered records.
tradeoff-flink-sink =
    .transactional = Results become visible only when the next checkpoint completes.
tradeoff-flink-transaction-timeout =
    .higher = An abandoned transaction stays open for longer.
tradeoff-flink-out-of-orderness =
    .higher = Every window closes later, so every result is delayed.
tradeoff-flink-allowed-lateness =
    .higher = Windows stay in memory for longer, and a late record makes the job write an updated result.
tradeoff-flink-idle-timeout =
    .on = Records from a partition that was marked as idle can arrive too late and be dropped.
    .lower = Records from a partition that was marked as idle can arrive too late and be dropped.
    .off = A silent partition holds back the windows for longer.
    .higher = A silent partition holds back the windows for longer.
tradeoff-flink-watermark-interval =
    .on = The sources send more watermarks.
    .lower = The sources send more watermarks.
    .higher = Every window closes later, so every result is delayed.
tradeoff-flink-sources =
    .higher = Each further task needs a slot of its own.
tradeoff-flink-counters =
    .higher = Each further task needs a slot of its own.
tradeoff-flink-sinks =
    .higher = Each further task needs a slot of its own.

why-flink-running = The job is processing records
why-flink-impaired = The job is held up by a fault
why-flink-stalled = The job's output has stopped
why-flink-failed = The job will not restart
