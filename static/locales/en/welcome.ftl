# The first screen.

# The trend of the featured metric, shown next to its value.
first-steady = steady
first-rising = rising
first-falling = falling

first-look = What to look for:
first-back = Undo
first-workbench = Open the workbench
first-happened = What happened:
first-fixed = With the fix:

first-asks = Common questions
first-ask-crash = What happens when a leader crashes?
first-ask-write = How can a database lose a write?
first-ask-cap = What is the CAP theorem?
first-ask-join = What happens when you add a server?

# What this site is. A phone shows only the first sentence.
first-about = A playground for distributed systems.
first-about-more = Inject faults into simulated clusters and see what breaks.
first-course = Take the course
first-lesson = Learn why in the course
first-restart = Start over
