# Errors in a scenario or in an edit to a run. Each is a lowercase clause that follows the path of a field.
# The command line and the JavaScript API append "(expected: …)". The page does not, so a message must stand alone.
# crates/scenario parses this file itself, so each message must be a single line without selectors.

problem-other = { $why }
problem-missing = this field is required

## The document as a whole

problem-bytes = the document is too large at { $size } bytes
problem-syntax = invalid JSON at line { $line }, column { $column }: { $why }
problem-blank = the document is empty
problem-yaml = this looks like YAML, but JSON is required here; to use YAML, open it as a file
problem-fence = line { $line } is a Markdown code fence; keep only the JSON between the fences
problem-open-comment = the comment that starts at line { $line }, column { $column } is never closed with */
problem-hash-comment = the comment at line { $line }, column { $column } starts with #; use // instead
problem-quotes = line { $line }, column { $column } has the wrong kind of quotation mark; JSON needs straight double quotes (")
problem-no-object = a scenario must be a JSON object
problem-deep = lists and objects are nested too deeply
problem-version = this is not a valid format version
problem-newer-version = format version { $version } needs a newer netsplit; this one supports up to version { $here }

## Values

problem-is-value = { $value } is not valid here
problem-is-number = the number { $value } is not valid here
problem-is-text = the string "{ $value }" is not valid here
problem-is-list = this list is not valid here
problem-is-object = an object is not valid here
problem-range = { $value } is out of range
problem-simulated-range = { $value } is outside the range that netsplit simulates
problem-zero = the real product and this model interpret 0 differently; to get the model's behavior, set "{ $name }" instead
problem-entries = the list can't have a length of { $size }
problem-long = the text is too long
problem-empty = the name is empty
problem-percentiles = give "{ $name }" and exactly one higher percentile
problem-falls = quantiles must be in ascending order
problem-below = "max" is less than "min"

## Names. $what is one of the "problem-a-…" nouns below.

problem-unknown = unknown { $what } "{ $name }"
problem-not-modeled = unknown parameter "{ $name }"; it is not modeled under this name
problem-directive-unmodeled = "{ $name }" exists in { $product }, but netsplit does not model it
problem-directive-unmodeled-near = "{ $name }" exists in { $product }, but netsplit does not model it; the closest setting is "{ $near }"
problem-directive-ambiguous = several blocks have a setting called "{ $name }", so add the block's name
problem-directive-algorithm = "{ $name }" does not apply to the algorithm "{ $algorithm }"
problem-directive-conflict = another setting gives "{ $name }" a different value
problem-directive-one-node = these settings choose an algorithm, which is the same for all nodes; move them to "params"
problem-unknown-near = unknown { $what } "{ $name }"; did you mean "{ $near }"?
problem-newer = { $what } "{ $name }" needs a newer netsplit; the document was saved with { $newer }
problem-set-twice = "{ $name }" is already set by "{ $first }"
problem-no-node = there is no node "{ $name }"
problem-no-node-near = there is no node "{ $name }"; did you mean "{ $near }"?
problem-a-field = field
problem-a-parameter = parameter
problem-a-choice = option
problem-a-pattern = pattern
problem-an-algorithm = algorithm
problem-a-preset = preset
problem-a-role = role
problem-a-part = part
problem-an-endpoint = endpoint
problem-a-system = system
problem-a-step = kind of step
problem-a-zone = zone
problem-a-button = button
problem-a-number = number
problem-a-chart = chart
problem-a-story = story
problem-a-board = board
problem-a-true-series = true series
problem-a-branch = branch
problem-a-promise = guarantee
problem-a-grade = grade
problem-an-event = event
problem-an-action = action
problem-an-operation = operation
problem-a-tool = tool
problem-a-fault = fault kind
problem-a-message = message type
problem-a-distribution = distribution

## Zones, links and the workload

problem-zone-twice = another zone already has this name
problem-placed = this node is already in a zone
problem-one-end = a link must connect two different nodes
problem-bucket-order = bucket bounds must be positive and ascending
problem-rule-count = there are { $size } rules in total
problem-alert-field = only an alerting rule can have this field
problem-label-name = this name is not allowed
problem-rule-kind = a rule must be either an alerting rule or a recording rule
problem-stop = the workload stops before it starts
problem-warm-up = the warm-up covers the whole run, so nothing would be measured
problem-no-rate = an open-loop workload needs a request rate

## Faults, actions and branches. $kind is the id of a fault or action, such as "crash".

problem-no-twins = this system can't have Byzantine nodes
problem-twin-target = only a named server can be Byzantine
problem-twin-twice = this server is already Byzantine
problem-at-once = "{ $kind }" is instantaneous, so it can't have a duration
problem-aim = "{ $kind }" does not accept "{ $name }" as a target
problem-no-target = "{ $kind }" needs a target
problem-targets = "{ $name }" already sets this fault's target
problem-named = this node is listed more than once
problem-no-one = "{ $kind }" does not take a node
problem-exists = { $name } already exists when the run starts
problem-branch-twice = another branch already has this name
problem-before-branch = this time is before the start of the branch

## Breakpoints, story moments and lessons

problem-places = a condition needs exactly one trigger
problem-needs = this field is required with "{ $name }"
problem-alone = this field can't be used with "{ $name }"
problem-one-way = a metric condition needs exactly one threshold
problem-when = a moment needs either a time or a condition, but not both
problem-order = this moment is earlier than the previous one
problem-decisive = an earlier moment is already marked as decisive
problem-over-by-then = the run ends before this step starts
problem-no-answer = none of the answers is marked as correct

## Designs

problem-design-both = a scenario has either "system" or "systems", but not both
problem-design-name = "{ $name }" must start with a lowercase letter and contain only lowercase letters, digits, underscores and inner hyphens
problem-design-reserved = the name "{ $name }" is reserved
problem-design-name-twice = another part already has this name
problem-design-system = "{ $name }" can run on its own, but not as a part of a design
problem-design-similar = "{ $name }" is not simulated. The nearest kind of part is "{ $nearest }"
problem-design-field = a part of the kind "{ $system }" has no "{ $name }"
problem-design-in-params = "{ $name }" is a parameter, so it belongs inside "params"
problem-design-beside-params = "{ $name }" is a field of the part, so it belongs beside "params", not inside
problem-design-service-calls = a service has no "calls"; add a step with "do": "call" instead
problem-design-backends = the backends of a load balancer are the instances of the service that it calls, so set "nodes" on that service
problem-design-controlled = "{ $name }" can't be set in a design, because it follows from the connected parts
problem-design-machine-digit = machines are numbered automatically, so their prefix can't end in a digit
problem-design-machine-name = the machine "{ $name }" would have the same name as a part
problem-design-workload = the traffic of a design comes from its users, so set this in a "users" part
problem-design-operations = a design has no scripted operations, because its requests come from its users
problem-no-clients = this system has no clients that could send operations
problem-design-nodes = each part of a design has its own number of nodes
problem-design-override = a setting of a design starts with the name of a part and a dot
problem-design-no-step = "{ $name }" has no step with this number
problem-design-set-twice = "{ $name }" is set under two names
problem-design-leader = "{ $name }" changes during the run, so only a fault or an action can refer to it
problem-design-process = "{ $name }" is a part or a machine, but a single process is needed here
problem-design-action = "{ $kind }" can't be applied to "{ $name }"
problem-design-parts = the design has { $size } parts, but the limit is { $max }
problem-design-endpoint-twice = another endpoint of this service already has this name
problem-design-steps-and-endpoints = a service has either "steps" or "endpoints"; move these steps into an endpoint
problem-design-empty-mix = every weight is 0, so the users have no endpoint to ask for
problem-design-regions = a global balancer lists the parts that it calls under "regions"
problem-design-calls = the repeated steps would make about { $size } calls, and the limit is { $max }; lower the rate or the repetitions, or shorten the run
problem-design-steps = { $name } can have at most { $max } steps
problem-design-size = the parts have { $size } nodes in total, but the limit is { $max }
problem-design-requests = the users would send about { $size } requests, including peaks and traffic spikes, but the limit is { $max }; lower their rate, make the peaks lower or shorter, or shorten the run
problem-design-consumers = { $size } service instances consume from this queue, but it supports at most { $max } consumers

## Connections in a design. $from and $to are the titles of parts.

problem-wire-call = { $from } can't call { $to }; only a service, a load balancer, a CDN or an external API accepts calls
problem-wire-backends = { $to } is not a service, so { $from } can't balance requests across its instances
problem-wire-pods = { $to } is not a service, so it can't be deployed on { $from }
problem-wire-deployed = { $to } is deployed on { $cluster }, so { $from } can't call it directly
problem-design-replicas = { $name } is deployed on { $cluster }, so set "replicas" there for the number of its pods
problem-wire-topic = { $to } is not Kafka, so { $from } can't read from it or write to it
problem-wire-job = { $from } can't call { $to }; put a Kafka part between them
problem-design-job-topics = a stream processor has no "{ $name }"; name its Kafka parts in "reads_from" and "writes_to" instead
problem-wire-store = { $to } is not a database, so { $from } can't read from it or write to it
problem-wire-cache = { $to } is not a cache, so { $from } can't look up or invalidate keys in it
problem-wire-queue = { $to } is not a queue, so { $from } can't publish to it or consume from it
problem-wire-passive = { $from } only answers requests, so it can't send any to { $to }
problem-wire-consumer = { $to } is not a service, so it can't consume from { $from }
problem-wire-calls-consumer = { $to } can't both consume from a queue and accept calls from { $from }
problem-wire-consume-first = { $from } can consume from only one queue, and only in its first step
problem-wire-two-consumers = { $first } already consumes from { $to }, which delivers each message to only one consumer; give { $from } its own queue and publish to both, or use a Kafka topic
problem-wire-two-jobs = { $first } already reads from { $to }, and netsplit simulates one job per topic; give { $from } its own topic and publish to both
problem-wire-fallback = { $to } can't be the fallback, because it is a different kind of part than the step's target
problem-wire-same-fallback = { $to } can't be its own fallback
problem-wire-same-dead-letters = { $to } can't be its own dead-letter queue
problem-wire-dead-letter-attempts = { $from } needs a limit on its attempts (max_attempts), or no message would ever go to { $to }
problem-wire-lag-topic = { $from } can scale on lag only if it consumes from Kafka, and { $to } is not a Kafka topic
problem-wire-lag-group = { $from } can scale on lag only in a consumer group; set the partition assignment (sharing) of { $to } to "eager", "cooperative" or "consumer"
problem-wire-miss = this step of { $from } runs only after a cache miss, but no earlier step looks in a cache
problem-wire-marked = this step of { $from } runs only if a marker was found, but no earlier step checks for one
problem-objective = an objective consists of a metric, "<" and a limit
problem-objective-metric = the objective's metric is unknown
problem-objective-errors = the limit must be a percentage of at least 0.0001% and below 100%
problem-objective-availability = the limit must be a percentage above 0% and at most 99.9999%
problem-objective-latency = the limit must be a duration from 1us to 1h
problem-objective-lag = the limit must be a number of messages from 1 to 1000000000
problem-objective-queue = an objective for lag names a queue, and no endpoint
problem-objective-no-queue = the design has no queue named "{ $name }"
problem-objective-no-users = the design has no users named "{ $name }"
problem-objective-users = "{ $name }" is a group of users, so its name goes after the metric
problem-objective-system = only a design, which has "systems", can have objectives
problem-wire-no-endpoints = { $to } has no endpoints
problem-wire-consumer-endpoints = { $from } has endpoints, so it can't consume from a queue; add a separate service as the consumer
problem-wire-region = { $to } can't be a region of { $from }; a region starts with a load balancer, a Kubernetes cluster or a service
problem-wire-region-twice = { $to } is already a region of { $from }
problem-wire-repeats = together with its groups, this step repeats up to { $size } times, and the limit is { $max }
problem-wire-repeated-shard = each repetition has its own key, so a sharded step can't repeat; repeat a sequence that has a step for each shard
problem-wire-not-awaited = "{ $name }" needs the step's result, so it can't be used in the background or in a group that waits for only some of its steps
problem-wire-two-phase-once = a step in a two-phase commit can't repeat or belong to an optional group
problem-wire-two-phase = two-phase commit needs a call to an external API, without a fallback
problem-wire-server = { $to } has no server with the number { $number }
problem-wire-shard = there is no shard { $number }, because the number of shards is { $count }; raise "shards" first
problem-wire-cycle = the connections form a cycle, so a request would never finish: { $cycle }

## Edits to a run

problem-over = the run ends before this time
problem-no-fault = this fault does not exist
problem-branches = the run already has the maximum number of branches
problem-no-compare = this scenario does not define a comparison
problem-no-branch = this branch does not exist
problem-no-algorithm = the pattern "{ $pattern }" has no algorithm "{ $name }"
problem-not-there = a condition refers to something that does not exist in this run

## Why a search or a shrink cannot start or succeed.

problem-search-promise = This system has no guarantee or invariant "{ $name }". Choose one of: { $accepted }.
problem-search-fault = "{ $name }" is not a kind of fault. Choose from: { $accepted }.
problem-search-no-faults = None of the chosen faults has any effect on this scenario. Choose from: { $accepted }.
problem-shrink-nothing = This run violates no guarantee, so there is nothing to shrink.
problem-shrink-holds = This run does not violate "{ $name }", so there is nothing to shrink.
search-note-eventual = No finite run can violate eventual consistency, because replicas that differ might still converge later.
search-note-assumption = { $name }: the scenario itself breaks an assumption at { $time }, so later violations do not count.
problem-not-with-code = this is not available when the nodes run your own code
problem-no-final-reads = the run ends before the clients' final reads

## Recordings

problem-recording-fixed = a recording of real processes can only be replayed. To try other faults, settings or seeds, run `netsplit maelstrom test` again
problem-recording-missing = this run is a recording of real processes, which does not fit in a link. Open its recording.jsonl file instead
problem-recording-line = line { $line } of the recording is damaged or missing
problem-recording-checksum = the recording is incomplete or has been edited
problem-recording-version = a different version of netsplit made this recording. Open it with that version, or run the test again
problem-search-clients-stopped = The clients have already stopped sending requests at this time. Search from an earlier time.
problem-design-endpoint-ambiguous = the endpoint "{ $name }" has the same name as a step of the endpoint "{ $other }", so their settings cannot be told apart; rename one of them
problem-design-marked-twice = this setting is already marked as guessed or measured
problem-imported-system = only a design, which has "systems", can come from traces

## Figures

problem-figure-range = a control has either "to", or "min" and "max"
problem-figure-button = a button needs a "fault" or an "action"
problem-figure-claim = there is nothing to check; add "numbers", "leader", "holds" or "violates"
problem-column-system = a column cannot choose the system; give each system a row
