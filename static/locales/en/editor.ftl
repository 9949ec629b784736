## The "Write your own node" screen. The ids start with editor-, because code- belongs to the system that runs the code.

editor-name = Code
editor-title = Write your own node
editor-course-title = Programming
editor-course-about = Write a node in JavaScript and watch a cluster run it. The exercises go from an echo server to Raft, and test your code against partitions and crashes.
# The words for which the gallery's search offers the exercises.
editor-keywords = write your own node code editor programming exercises homework assignment unique reliable efficient replicated counter transactions key-value store JavaScript JS Maelstrom Gossip Glomers echo IDs broadcast CRDT Kafka log Raft

## Exercises

editor-choose = Exercises
editor-position = Exercise { $number } of { $of }
editor-exercise = Exercise { $number } of { $of }: { $title }
editor-solved = { $title } (solved)
editor-free-play = Free play: { $name }
editor-free-play-help = Free play has no goals. “Message format” lists the requests that your node must answer, and “All settings” changes the cluster and the network.
editor-no-exercise = This run belongs to an exercise that is not loaded. Open the exercise's file to see its instructions and goals.
editor-instructions = Instructions
editor-other-languages = With the netsplit command, you can also solve this exercise in Python or Go.
editor-other-languages-link = Starter code and message format
editor-hide-instructions = Hide the instructions
editor-hint = Show hint { $number } of { $of }
editor-bad-exercise = This exercise could not be opened
editor-unknown-task = The name “{ $name }” is unknown. Use one of these: { $choices }.
editor-invalid-exercise = The file is not a valid exercise. Fix the following and open it again.

## The editor

editor-format = Message format
editor-open = Editor
editor-close = Close the editor
editor-settings-note = These settings change the run that you watch. The goals are always checked with the exercise's own settings.
editor-run = Run
editor-leave = Esc, then Tab, leaves the editor
editor-completions = Suggestions
editor-find = Find
editor-find-next = Next
editor-find-previous = Previous
editor-find-all = Select all
editor-find-case = Match case
editor-find-regexp = Regular expression
editor-find-word = Whole word
editor-replace = Replace
editor-replace-all = Replace all

## Saving

editor-saved = Saved in this browser
editor-not-saved = Your code could not be saved, because the browser's storage is full or blocked. Download it before you close this page.
editor-other-run = This code came with the run that you opened. Your saved code is unchanged.
editor-other-tab = Another tab has saved different code, so this version is saved as a copy. Both are in Your work.
editor-copy = You are editing a copy. The exercise itself opens with your other saved code.
editor-load-saved = Switch to the other version
editor-keep-draft = Use this version
editor-replaced = Your code has been replaced.
editor-reset = Reset
editor-reset-title = Replace your code with the starter code
editor-restore = Previous version
editor-restore-title = Switch to the code that you had before it was last replaced
editor-open-title = Open a JavaScript file or an exercise
editor-download = Download
editor-download-title = Download this file, for example to hand it in
editor-export = Export for Maelstrom
editor-exported = Exported a script for Node.js. To test it, run: { $command }

## Goals and measurements

editor-goals = Goals
editor-goal = Goal: { $goal }
editor-goals-met = Goals met: { $done } of { $of }.
editor-passed = Passed
editor-failed = Failed
editor-not-measured = Needs a correct run first
editor-unchecked = Press Run to check your code against the goals.
editor-checking = Checking the goals. Runs finished: { $done } of { $of }.
editor-cancel = Cancel
editor-canceled = The check was canceled. Press Run to start it again.
editor-aborted = The check stopped unexpectedly. The browser may have run out of memory. Press Run to try again.
editor-edited = You have edited the code since this check. Press Run to check it again.
editor-all-passed = Your code meets every goal.
editor-next = Next exercise
editor-show-run = Show the run that decided this goal
editor-show-failure = Go to the failure
editor-run-name = { $title }, seed { $seed }:
editor-run-below = { $title }, seed { $seed } (shown below):
editor-measurements = Measurements
editor-pause-to-measure = Measured when you pause
editor-messages = Messages per operation
editor-messages-note = Excluding client messages
editor-median = Median latency
editor-maximum = Maximum latency
editor-until-visible = Until all reads see a value
editor-until-reply = From request to reply
editor-availability = Availability
editor-availability-note = Successes since the start

## The console

editor-console = Console
editor-console-hint = Click a line to jump to that moment
editor-console-empty = No output so far. Lines from console.log() appear here.
editor-no-stderr = No output so far. Lines that the nodes wrote to stderr appear here.
editor-all-nodes = All nodes
editor-other-nodes = Show the output of another node
editor-more-nodes = { $count } more
editor-errors = { $count ->
    [one] 1 error
   *[other] { $count } errors
}
editor-earlier = Show earlier lines
editor-line = line { $line }
editor-crash = { $node } crashed at { $time }.
editor-crash-on-message = { $node } crashed at { $time } while handling this message:
editor-paused-on-error = paused on an error

## The reference. Backticks mark code.

editor-envelope = A message is a JSON object with `src`, `dest` and `body`. The examples below show only the body. A reply's `in_reply_to` must equal the request's `msg_id`, and `node.reply` sets it for you.
editor-workload = The { $name } workload
editor-service = The { $name } service
editor-common = Startup and errors
editor-request = Request
editor-reply = Reply
editor-api = The node API
editor-api-ids = The names of this node, of all nodes, and of all other nodes.
editor-api-on = Handles messages of one type. `node.onMessage` handles all the others.
editor-api-init = Runs when the node starts, and after each restart.
editor-api-reply = Answers a request. The type defaults to the request's type plus `_ok`.
editor-api-send = Sends a message, which the network may lose.
editor-api-rpc = Sends a request and returns the reply's body. Throws an `RpcError` on an error reply, or with code 0 on a timeout.
editor-api-error = In a request's handler, sends an error reply. Any other uncaught exception crashes the node.
editor-api-timers = Timers and `Date` use simulated time, and `Math.random` uses the run's seed.
editor-api-disk = Stores JSON values that survive a crash. A write is safe from power failures only after `await node.disk.sync()` returns.
editor-api-show = Shows values on this node in the picture.
editor-api-log = Prints a line to the console.
