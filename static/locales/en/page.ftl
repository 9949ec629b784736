# What the page says around a run: titles of panels, lines at its lower edge, the cells under the stage, words on the stage.

## Panels

page-to-stage = To the stage
log-all = All
log-notable = Notable
log-lost = Lost
log-failed = Failed

## Numbers and settings

count-nodes = { $count ->
    [one] 1 node
   *[other] { $count } nodes
}
count-faults = { $count ->
    [one] 1 fault
   *[other] { $count } faults
}
speed-real = real time
speed-slower = 1/{ $count } of real time
speed-times = { $speed } real time
value-other = something else is wanted
law-constant = Constant
law-uniform = Uniform
law-log-normal = Log-normal
law-exponential = Exponential
law-normal = Normal
law-pareto = Pareto
law-value = value
law-min = min
law-max = max
law-median = median
law-sigma = sigma
law-mean = mean
law-sd = sd
law-scale = scale
law-shape = shape
measured-operations-ok = Operations answered
measured-operations-failed = Operations failed
measured-operations-timed-out = Operations timed out
measured-operations-unanswered = Operations without an answer
measured-longest-write-outage-ms = Longest time without a successful write (ms)
measured-goodput-per-s = Answered per second
measured-throughput-per-s = Completed per second
measured-latency = Latency, { $which } (ms)
measured-latency-intended = Latency from when it was due, { $which } (ms)

## The cells under the stage

cell-answered = { $count ->
    [one] 1 operation answered
   *[other] { $count } operations answered
}
cell-answered-short = { $count } answered
cell-failed = { $count ->
    [0] None failed.
   *[other] { $count } failed or timed out.
}
cell-failed-open = { $count ->
    [0] None failed
   *[other] { $count } failed or timed out
}, { $all } on the way.
cell-failed-waiting = { $count ->
    [0] None failed
   *[other] { $count } failed or timed out
}, { $all } waiting.
graded-broken = promised
graded-excused = excused
cell-broken = { $what } broken at { $time }
cell-breaches = { $count ->
    [one] 1 breach
   *[other] { $count } breaches
}
cell-violations = { $count ->
    [0] No violation
    [one] 1 violation
   *[other] { $count } violations
}
cell-served = { $share } answered in { $span ->
    [run] the whole run
   *[second] the last second
}
cell-served-short = { $share } served
cell-requests = { $count } of { $all } requests{ $asked ->
    [0] .
   *[other] , { $asked } waiting.
}
cell-unanswered = No answer in { $span ->
    [run] the whole run
   *[second] the last second
}
cell-unanswered-short = No answer
cell-unasked = No requests in { $span ->
    [run] the whole run
   *[second] the last second
}
cell-unasked-short = No requests
cell-waiting = { $count ->
    [0] No client is waiting.
    [one] 1 operation waiting.
   *[other] { $count } operations waiting.
}
cell-parted = Partitioned for { $time }
cell-parted-short = Split { $time }
cell-also = { $sides }; also { $faults }
cell-no-faults = No active faults
cell-data-lost = Data lost
cell-lost-writes = { $count ->
    [one] 1 write lost
   *[other] { $number } writes lost
}
cell-messages = { $count ->
    [0] No message is on the way.
    [one] 1 message on the way.
   *[other] { $count } messages on the way.
}
cell-faults = { $count ->
    [one] 1 fault in force
   *[other] { $count } faults in force
}
cell-down = { $count ->
    [one] 1 node down
   *[other] { $count } nodes down
}

## The armed tool

aim-receiver = From { $nodes }. Click the receiver.
aim-other-end = { $nodes } picked. Click the other end, or { $nodes } again for all its links.
aim-line = Drag a line, or pick a box or the nodes of one side.
aim-side = { $nodes } on one side, the rest on the other.
aim-side-clients = { $nodes } on one side; the rest, clients too, on the other.
aim-parts-nothing = The line has all nodes on one side.
spared-none-down = All nodes are running: there is nothing to restart.
spared-down = Already down: { $nodes }.
spared-still = Already down or paused: { $nodes }.
spared-others = { $nodes } and { $count ->
    [one] { $count } other
   *[other] { $count } others
 }
target-all = all

## What was done to the run

done-none-healed = Nothing to heal.
done-all-healed = Every fault is healed.
done-fault-out = The fault is taken out of the run.
done-asked = Asked. Play to see the answer.
undone = Undone.
undone-what = Undone: { $what }
redone = Done again.
redone-what = Done again: { $what }
refused = That does not fit.
refused-fault = Not with the faults of this run: { $why }.
refused-action = Not with what is done in this run: { $why }.
anew-same-seed = Started anew with the same seed.
anew-other-seed = Started anew with another seed.
anew-algorithm = Another algorithm, from its start.
anew-of-many = The run of the sweep with seed { $seed }.

## The console of a node

console-usage = { $others } or { $last }
console-try = Unknown command. Try { $usage }. To schedule a command, end it with a time such as “at 12s”.
console-no-instant = "{ $when }" is no instant such as 12.5s
console-no-node = There is no { $node }.
console-no-client = There is no client that could ask.
console-run-ended = The run has ended. Rewind or extend it to send more requests.

## Where the playback stops

stop-here = { $what } Paused.
stop-beside = In B: { $what } Paused.
break-stopped = Stopped at { $time }. Breakpoint { $number }: { $what }.
break-time = Time
break-fact = Node's state
break-on-notable = Something notable
break-on-fault = A fault begins or ends
break-on-failed = An operation fails
break-on-lost = A message is lost
break-on-start = A node starts
break-on-timer = A timer fires
break-on-arrive = A message arrives
break-on-served = Work is served
break-on-synced = A write reaches the disk
break-on-broken = A stream breaks
break-on-any = An event
break-at = At { $time }
break-at-node = { $what } at { $node }
break-rises = { $what } rises above { $limit }
break-falls = { $what } falls below { $limit }
break-becomes = { $node }: { $what } becomes { $value }
break-answered = { $share } % answered within { $time }
break-wants-time = Say when, as in 2.5 s.
break-wants-event = Choose an event.
break-wants-limit = Say which number it is to pass.
break-wants-value = Say what it is to become.
break-of-promise = Promise
break-of-answers = Answers in time
break-violated = no longer holds
break-kept = holds
break-though-promised = is broken though promised
break-excused = is broken, excused by a fault
break-never-promised = does not hold, never promised
break-wants-promise = Choose a promise.
break-wants-share = Say how many of 100 requests, and the time: 99 and 200 ms.

## Branches, and two runs side by side

branch-main = Main
branch-begun = A branch from here on. What you change now stays in it.
branch-left = A branch: { $name }. The run as it was stays beside it.
branch-not-named = Another branch has this name, or it is too long.
branch-deleted = The branch is gone.
beside-broke = In B: { $what }
beside-same = So far both runs are the same.

## Links

link-none = That is not a link to a run.
link-differs = This link was made with another version: the run differs from the one that was shared.
link-unknown = There is no such scenario
link-unknown-why = The gallery has no scenario named "{ $name }".
link-no-gallery = The gallery could not be loaded.
link-unfit = This scenario does not open
link-unfit-why = What "{ $name }" says does not fit this version of netsplit.
link-cut-short = This link was cut short
link-cut-short-why = Its end is missing. Ask for it again, or copy all of it. Chat and mail programs sometimes shorten or break long links.
link-newer = This link is from a newer netsplit
link-newer-why = Reload the page: it may have been updated.
link-garbled = This link was changed on its way
link-garbled-why = Some of its characters are not as they were. Chat and mail programs sometimes shorten or break long links.
link-invalid = This link says something that cannot run
link-invalid-why = This link is whole, but what it says is not a valid scenario.
link-too-long = This link is too long
link-too-long-why = It says more than a scenario may have.
link-more = and { $count } more
holds-scenario = Scenario
holds-seed = { $algorithm }, seed { $seed }
holds-moment = Moment
holds-event = { $time }, event { $event }
holds-hash = Trace hash
embed-in-html = Into the page's source.
embed-in-markdown = Into a Markdown file of mdBook, MkDocs or Jekyll, with an empty line around it.
embed-in-docusaurus = Into an .mdx or .md file.
embed-in-quarto = Into a .qmd file. In PDF output it is left out.
embed-in-jupyter = Into a code cell; run it once.
embed-in-moodle = Into a page or label: Tools, Source code. Students' posts may not hold frames.
embed-in-canvas = Into a page: the </> button below the editor.
embed-small = Small
embed-column = Column
embed-wide = Wide

## A scenario from another site

source-not-fetched = This scenario could not be fetched
source-https = Only an address that begins with https:// can be opened.
source-silent = { $host } did not answer, or does not let other sites read the file (it has to send Access-Control-Allow-Origin, as GitHub does for raw files and gists).
source-status = { $host } answered with status { $number }.
source-nothing = { $host } sent nothing.
source-broke-off = What { $host } sent broke off.
source-large = The file is larger than the { $number } KiB that a scenario may have.
source-no-text = What { $host } sent is no text.

## Copies, files, and parts of the program

copy-done = Copied.
copy-refused = Copying is not allowed here: select the text.
save-done = Saved { $name }.
save-for-shiviz = Saved { $name }. ShiViz reads it with its default, { $parser }
save-refused = Saving is not allowed here.
save-page = Saved netsplit.html. It opens from disk, in any browser.
save-no-page = That file cannot be made here: its parts could not be fetched.
fetch-waits = Fetching that part of netsplit.
fetch-failed = A part of netsplit could not be fetched. Is this machine still online?

share-in-percent = { $percent }%
