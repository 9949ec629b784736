# Messages for the page around a run: the verdict bar, notices, breakpoints, links and files.

## Panels

page-to-stage = Skip to the simulation
log-all = All
log-notable = Notable
log-faults = Faults and actions
log-lost = Lost messages
log-failed = Failed

## Numbers and settings

count-nodes = { $count ->
    [one] 1 node
   *[other] { $count } nodes
}
speed-real = real time
speed-slower = 1/{ $count } of real time
speed-times = { $speed } real time
value-other = Enter a valid value.

## Probability distributions and their parameters

distribution-constant = Constant
distribution-uniform = Uniform
distribution-log-normal = Log-normal
distribution-exponential = Exponential
distribution-normal = Normal
distribution-pareto = Pareto
distribution-value = value
distribution-min = min
distribution-max = max
distribution-median = median
distribution-sigma = sigma
distribution-mean = mean
distribution-sd = std. dev.
distribution-scale = scale
distribution-shape = shape

## Metrics

measured-operations-ok = Successful requests
measured-operations-failed = Failed requests
measured-operations-timed-out = Timed-out requests
measured-operations-unanswered = Unanswered requests
measured-longest-write-outage-ms = Longest write outage (ms)
measured-faults-without-leader = Faults that found no leader
measured-latency-by-outcome-ms-ok-p50 = Median latency of successes (ms)
measured-latency-by-outcome-ms-ok-p99 = p99 latency of successes (ms)
measured-latency-by-outcome-ms-failed-p50 = Median latency of failures (ms)
measured-latency-by-outcome-ms-failed-p99 = p99 latency of failures (ms)
measured-goodput-per-s = Successful requests per second
measured-throughput-per-s = Completed requests per second
measured-latency = Latency, { $which } (ms)
measured-latency-intended = Latency from scheduled start, { $which } (ms)

## The verdict bar. The "-short" texts are for phones.

# These two qualify the title of a cell, as in "0% answered, assumption not met".
graded-broken = guarantee violated
graded-excused = assumption not met

## Instructions for the active fault tool

aim-line = Drag a line between nodes, or select the nodes for one side.
aim-side = { $nodes } will be cut off from the other nodes.
aim-side-clients = { $nodes } will be cut off from the other nodes and clients.
aim-parts-nothing = All the nodes are on one side of that line. Draw it between them.

## Notices after an edit

done-none-healed = There are no faults to heal.
done-all-healed = All faults healed.
done-fault-out = Fault removed.
done-asked = Request added. Press Play to see the response.
undone = Undone.
undone-what = Undone: { $what }
redone = Redone.
redone-what = Redone: { $what }
refused = That change isn't possible in this run.
# $why is a lowercase clause from problems.ftl.
refused-fault = That change would make a fault invalid: { $why }.
refused-action = That change would make an action invalid: { $why }.
anew-same-seed = Restarted the run with the same seed.
anew-other-seed = Restarted the run with a new seed.
anew-algorithm = Switched algorithms and started a new run.
anew-of-many = Opened the run with seed { $seed } from the sweep.

## A node's console

console-run-ended = The run has ended. Rewind or extend it to continue.

## Breakpoints and automatic pauses

# $what is a complete sentence.
stop-here = { $what } Playback is paused.
stop-beside = In run B: { $what } Playback is paused.
break-stopped = Paused at { $time } by breakpoint { $number }: { $what }.
break-time = Time
break-fact = Node state
break-on-notable = A notable event occurs
break-on-fault = A fault starts or ends
break-on-failed = A request fails
break-on-lost = A message is lost
break-on-start = A node starts
break-on-timer = A timer fires
break-on-arrive = A message arrives
break-on-served = A node finishes a task
break-on-synced = A write is synced to disk
break-on-broken = A connection is reset
break-on-any = Any event
break-at = At { $time }
break-at-node = { $what } ({ $node })
break-rises = The metric “{ $what }” rises above { $limit }
break-falls = The metric “{ $what }” falls below { $limit }
break-becomes = { $node }: { $what } becomes { $value }
break-answered = { $share }% of requests answered within { $time }
break-wants-time = Enter a time, such as 2.5 s.
break-wants-event = Choose an event.
break-wants-limit = Enter a number for the threshold.
break-wants-value = Enter the value to wait for.
break-of-promise = Guarantee
break-of-answers = Response time
# The options for the grade that a guarantee's breakpoint waits for. The first matches any grade but "Held".
break-violated = Fails for any reason
break-kept = Held
break-though-promised = Violated
break-excused = Assumption not met
break-never-promised = Not guaranteed
break-wants-promise = Choose a guarantee.
break-wants-share = Enter a percentage (such as 99) and a time (such as 200 ms).

## Branches and comparisons

branch-main = Main
branch-begun = Created a branch. Changes you make now affect only this branch.
branch-left = Created the branch "{ $name }". The original run is unchanged.
branch-not-named = That name is already taken or too long.
branch-deleted = Branch deleted.
beside-broke = In run B: { $what }
beside-same = The two runs are identical so far.

## Opening and sharing links

link-none = That is not a netsplit link.
link-differs = This link was made with a different version of netsplit, so the run differs from the one that was shared.
link-unknown = Scenario not found
link-unknown-why = The gallery has no scenario named "{ $name }".
link-no-gallery = The gallery could not be loaded.
link-unfit = This scenario can't be opened
link-unfit-why = "{ $name }" is not a valid scenario for this version of netsplit.
link-cut-short = This link was cut short
link-cut-short-why = The end of the link is missing. Chat and email apps sometimes cut off long links. Copy the whole link, or ask for it again.
link-newer = This link needs a newer version of netsplit
link-newer-why = Reload the page to check for an update.
link-garbled = This link is damaged
link-garbled-why = Some characters in the link have changed. Chat and email apps sometimes alter long links. Copy the link again, or ask for a new one.
link-invalid = This link contains an invalid scenario
link-invalid-why = The link is intact, but the scenario in it has errors.
link-too-long = This link is too long
link-too-long-why = The scenario in this link exceeds the size limit.
link-more = and { $count } more
timeline-more-faults = { $count ->
    [one] { $fault } and 1 more fault
   *[other] { $fault } and { $count } more faults
}
holds-scenario = System
holds-seed = { $algorithm }, seed { $seed }
holds-moment = Position
holds-event = { $time }, event { $event }
holds-hash = Trace hash
holds-code = Code
holds-code-version = Included, as it was last run

## Loading a scenario from another site

source-not-fetched = This scenario could not be downloaded
source-https = The URL must start with https://.
source-silent = { $host } did not respond, or does not let other sites read the file. The server must send an Access-Control-Allow-Origin header, as GitHub does for raw files and gists.
source-status = { $host } responded with HTTP status { $number }.
source-broke-off = The download from { $host } was interrupted.
source-large = The file exceeds the { $number } KiB limit for a scenario.
source-no-text = The file from { $host } is empty, or is not UTF-8 text. If it is JSON or YAML, save it as UTF-8.

## Copying, saving and downloading

copy-done = Copied.
copy-refused = Your browser blocked copying. Select the text and copy it yourself.
save-done = Saved { $name }.
save-progress = Saving { $name }…
save-for-shiviz = Saved { $name }. Open it in ShiViz with the default parser expression: { $parser }
save-refused = Your browser blocked the download.
save-page = Saved { $name }. You can open it offline in any browser.
save-no-page = The offline page could not be saved, because some of its files failed to download.
fetch-waits = Loading…
fetch-updated = netsplit has been updated. Reloading…
fetch-failed = Part of netsplit failed to load. Check your connection and try again.
share-in-percent = { $percent }%
