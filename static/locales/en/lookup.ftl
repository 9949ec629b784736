# The search over systems, stories, lessons, exercises and the glossary (Ctrl+K).

lookup-results = Search results
lookup-systems = Systems
lookup-lessons = Lessons
lookup-exercises = Exercises
lookup-lesson = Lesson { $number }, { $minutes } min
lookup-challenge = Challenge
lookup-exercise = Exercise { $number }
lookup-workbench = Open { $system } in the workbench
lookup-all-stories = Show all matching stories
lookup-browse = Browse all stories
lookup-found = { $count ->
    [one] { $count } result
   *[other] { $count } results
}
lookup-not-covered = netsplit does not cover “{ $query }”.
lookup-none = Nothing matches “{ $query }”. Check the spelling or try fewer words. netsplit may not cover this topic.
lookup-near = Nothing matches all of your words. These match all but one.
