# Lessons, challenges and the course page.

lesson-removed = Something that belongs to the task was taken out. Begin this step again.
lesson-scenery = Load, network and seed belong to the task. Begin this step again.
lesson-system = The system is to stay as it is here. Begin this step again.
lesson-healed = What the task breaks is to stay broken. Begin this step again.
lesson-tool = It happened, but with "{ $tool }", which this step does without. Begin it again.
lesson-too-many = It happened, but with { $count } faults: { $most ->
    [one] one is allowed.
   *[other] { $most } are allowed.
} Begin this step again.
lesson-check-long = The text has { $count } words: more than { $most } are not read.
lesson-check-before = The solutions of the steps before do not lead here.
lesson-check-never = The solution does not reach the goal.
lesson-check-alone = The goal is reached at { $time } without a hand.
lesson-check-already = The goal is reached before the step begins.
lesson-name = Lesson
lesson-place = step { $step } of { $of }
lesson-goal = Goal of this step
lesson-tracker = Goal
lesson-picture = What success looks like
lesson-think = Answer the question to go on
lesson-done = Done
lesson-reached = reached at { $time }
lesson-not-yet = not yet
lesson-faults = { $count } of { $most ->
    [one] one fault
   *[other] { $most } faults
} used
lesson-hint = Hint, { $hint } of { $of }
lesson-show = Show me
lesson-heal = Heal
lesson-new = New in this step
lesson-more-later = { $count } later
lesson-settings = Set up the system
lesson-free = A wrong guess costs nothing. It shows you where to look.
lesson-again = Now that you have seen it, answer again.
lesson-right = Right.
lesson-overlooks = What this overlooks:
lesson-over = The run is over, and it has not happened. Begin this step again.
lesson-answer-first = Answer first, then run.
lesson-later = That tool comes in a later step.
lesson-keep = Keep this answer
lesson-keep-run = Keep this answer and run
lesson-run = Run
lesson-pause = Pause
lesson-restart = Begin this step again
lesson-next = Next step
lesson-back = Step { $step }
lesson-course = To the course
lesson-hand = Copy a link to this run
course-title = Distributed Systems 101
course-about = In each lesson you say what will happen, make it happen, and see why.
course-far = { $done } of { $of } done, { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
 } to go
course-all-done = All { $of } lessons are done
course-begin = Begin with lesson { $number }
course-go-on = Go on with lesson { $number }
course-minutes = { $count } min
course-done = done
course-after = after lesson { $number }
course-best = { $count ->
    [0] solved without a fault
    [one] solved with one fault
   *[other] solved with { $count } faults
}, after { $time }
course-challenges = Challenges
course-challenges-about = A goal, and little help. { $done } of { $of } solved.
goal-more = { $what }: more than { $limit }
goal-fewer = { $what }: fewer than { $limit }
goal-shows = { $node }: { $value }
