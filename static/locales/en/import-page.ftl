## Importing traces: choosing and reading files

import-page-drop = Drop trace files here
import-page-intro = netsplit finds the services, endpoints and calls in your traces, and turns them into a design. Traces from a quiet period work best, because they include little queueing.
import-page-formats = Use JSON from OpenTelemetry, Jaeger or Zipkin, gzipped or not, up to { $count } MB uncompressed. The files stay in your browser.
import-page-choose = Choose files
import-page-another = Choose another file
import-page-cancel = Cancel
import-page-private = Your traces stay in your browser.
import-page-files = { $count } files
import-page-source = { $files }, { $format } format
import-page-reading = Reading the traces…
import-page-analyzing = Analyzing the traces…
import-page-failed = The traces could not be imported
import-page-crashed = The import stopped unexpectedly. The browser may have run out of memory, so try a smaller file.

## The design that was found

import-page-findings = What the traces show
import-page-notes = { $count ->
    [one] 1 note
   *[other] { $count } notes
}
import-page-skipped = What was skipped
import-page-assumptions = What the design assumes
import-page-caveats = Where the design may differ from your system
import-page-repaired = What was repaired
import-page-design = The design found in the traces
import-page-rates = Rates are calls a second, scaled up by the sampling rate.
import-page-rate = { $rate }/s
import-page-added = Guessed
import-page-caller = From { $part }
import-page-hits = { $percent } hits
import-page-repeats = { $times } calls in a row
import-page-repeats-parallel = { $times } calls in parallel
import-page-repeats-on-miss = { $times } calls per cache miss
import-page-on-miss = on a cache miss
import-page-background = in the background
import-page-parallel = in parallel
import-page-parallel-with = in parallel with { $part }

## Measured and simulated latency

import-page-match = Does the simulation match?
import-page-range = Range from p50 to p99
import-page-service = Service
import-page-endpoint = Endpoint
import-page-calls = Calls
import-page-measured = Measured
import-page-simulated = Simulated
import-page-difference = Difference
import-page-consumer = Consumed messages
import-page-simulating = Simulating the design…

## Questions

import-page-questions = What traces cannot reveal
import-page-questions-intro = These values decide how much load the design can take. Replace the guesses now, or later in the inspector.
import-page-count-guessed = { $count } guessed
import-page-count-measured = { $count } measured
import-page-count-answered = { $count } typed in
import-page-part = Part
import-page-cores = { $count ->
    [one] core
   *[other] cores
}
import-page-pool = For each { $part } instance, or 0 for no limit
import-page-one-in = 1 in
import-page-load = The load is about { $rate }/s
import-page-more = { $count } more values
import-page-whole = The whole design
import-page-guesses = Workers are per instance, and guessed to keep the load below 50%. A timeout applies to calls to that part, and is guessed as at least twice its p99. Each change reruns the simulation.
import-page-create = Create the design
