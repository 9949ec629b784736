# What is wrong with a document, and with what somebody asks of a run. The command line and the JavaScript API say it in English:
# crates/scenario reads this file itself, so a message is one line, and has no selection.

problem-other = { $why }
problem-missing = this is missing

# The whole document.
problem-bytes = the document has { $size } bytes
problem-syntax = this is not JSON: { $why } at line { $line } column { $column }
problem-blank = the document is empty
problem-yaml = this looks like YAML, but a scenario is JSON; convert it, for example with "yq -o json"
problem-fence = line { $line } is a Markdown code fence; keep only the JSON between the fences
problem-open-comment = the comment that starts at line { $line } column { $column } is never closed with */
problem-hash-comment = the comment at line { $line } column { $column } starts with #; use // instead
problem-quotes = line { $line } column { $column } has the wrong kind of quotation mark; JSON needs straight double quotes (")
problem-no-object = a scenario is an object
problem-deep = lists and objects are nested too deeply
problem-version = not a version of the document
problem-newer-version = version { $version } comes from a newer netsplit; this one reads up to { $here }

# Values.
problem-is-value = this is { $value }
problem-is-number = this is the number { $value }
problem-is-text = this is the text "{ $value }"
problem-is-list = this is a list
problem-is-object = this is an object
problem-range = { $value } is out of range
problem-zero = zero means something else in the product than in this model; to use the model's meaning, set "{ $name }"
problem-entries = the list has { $size } entries
problem-long = the text is too long
problem-empty = the name is empty
problem-falls = quantiles must not fall
problem-below = max is below min

# Names. What is unknown is one of the words that follow.
problem-unknown = unknown { $what } "{ $name }"
problem-unknown-near = unknown { $what } "{ $name }"; did you mean "{ $near }"?
problem-newer = { $what } "{ $name }" comes from a newer version: { $newer }
problem-set-twice = "{ $name }" is already set by "{ $first }"
problem-no-node = there is no node "{ $name }"
problem-no-node-near = there is no node "{ $name }"; did you mean "{ $near }"?
problem-a-field = field
problem-a-parameter = parameter
problem-a-choice = choice
problem-a-pattern = pattern
problem-an-algorithm = algorithm
problem-a-preset = preset
problem-a-role = role
problem-a-zone = zone
problem-a-board = board
problem-a-branch = branch
problem-a-promise = promise
problem-a-grade = grade
problem-an-event = event
problem-an-action = action
problem-an-operation = operation
problem-a-tool = tool
problem-a-fault = kind of fault
problem-a-message = kind of message
problem-a-distribution = kind of distribution

# Zones, links and workload.
problem-zone-twice = another zone has this name
problem-placed = this node is in a zone already
problem-one-end = a link joins two nodes
problem-stop = stop is before start
problem-warm-up = nothing is counted: the run ends before the warm-up does
problem-no-rate = an open loop needs a rate

# Faults, actions and branches.
problem-at-once = { $kind } is over at once
problem-aim = { $kind } cannot be aimed with "{ $name }"
problem-no-target = { $kind } needs a target
problem-targets = there is a target already: "{ $name }"
problem-named = this node is named already
problem-no-one = { $kind } is not about one node
problem-exists = { $name } exists from the start
problem-branch-twice = another branch has this name
problem-before-branch = this is before its branch leaves

# Breakpoints, moments and lessons.
problem-places = a breakpoint has one of these
problem-needs = "{ $name }" needs this
problem-alone = this does not go with "{ $name }"
problem-one-way = a limit is passed one way
problem-when = a moment has an instant or a condition
problem-order = this is before the moment above it
problem-decisive = an earlier moment is already the decisive one
problem-over-by-then = the run is over by then
problem-no-answer = no answer is right

# What is asked of a run.
problem-over = the run is over
problem-no-fault = no such fault
problem-branches = too many branches
problem-no-compare = this scenario compares nothing
problem-no-branch = there is no such branch
problem-no-algorithm = there is no algorithm "{ $name }" in "{ $pattern }"
problem-not-there = a condition is about something that the run does not have
