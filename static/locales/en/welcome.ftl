# The first screen.

first-steady = steady
first-rising = rising
first-falling = falling
first-look = What to look for:
first-back = Undo it
first-workbench = Open the workbench
first-happened = What happened
first-alike = { $count } times
first-asks = Common questions
first-ask-crash = What happens when a leader crashes?
first-ask-write = Why can a write vanish?
first-ask-cap = What is CAP?
first-ask-join = What happens when a server joins?
