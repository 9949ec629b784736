# The story editor.

author-name = Story editor
author-copy-title = { $title } (copy)
author-close = Back to the workbench
author-return = Back to the editor
author-needs-workbench = Go back to the workbench to change or inspect the run. Your draft is kept.
author-share = Share as
author-share-title = Share this story
author-link-lead = This link contains the whole story, and plays it from the start. After further edits, copy a new link.
author-embed-note = The snippet contains the whole story. After further edits, paste a new one.
author-slides = Slides
author-video = Video
author-step-add = Play the run or click the timeline. When something happens, press “Add a moment”.
author-step-write = Type the moment’s caption, and click what your students should look at. A moment can also ask them to predict what happens next.
author-step-share = Preview the story, and share it as a link, an embed, slides or a video.

author-add = Add a moment
author-moment = Moment { $number }
author-time = Time of the moment
author-time-taken = There is already a moment here. Play on, or click another time on the timeline.
author-bad-time = Enter a time between 0 and { $end }, such as 1.5 s or 800 ms.
author-move = Move this moment to { $time }
author-drag = Drag to move this moment
author-delete = Delete
author-deleted = Deleted from the story.
author-caption = Caption
author-caption-hint = Say what is happening at this moment.
author-label = Name
author-label-hint = Optional, for the timeline
author-spotlight = Spotlight
author-spotlight-hint = Click subjects on the map or the board.
author-pick = Spotlight { $name }
author-add-node = Add a node
author-remove = Remove { $name }
author-point-at = Point the callout at { $name }
author-absent = “{ $name }” is not in this picture.
author-callout = Callout
author-callout-hint = A few words that point at the first subject

author-prediction = Prediction question
author-optional = optional
author-ask = Ask a prediction question
author-question = Question
author-question-hint = Ask what will happen next.
author-answer = Answer { $number }
author-correct = Answer { $number } is correct
author-correct-hint = Select the correct answer.
author-why = Explanation (optional)
author-add-answer = Add an answer
author-remove-answer = Remove answer { $number }

author-ending = End card
author-end-here = End the story here
author-whole-run = Use the whole run
author-end-time = Time at which the story ends
author-write-ending = Write the end card
author-write-ending-hint = Give the result, the cause and the fix.
author-ending-preview = The end card, as your students will see it
author-result = Result
author-suggested = Suggested from the run
author-simulating = Simulating to the end of the run…
author-unanswered = { $count ->
    [one] In all, { $count } request did not succeed.
   *[other] In all, { $count } requests did not succeed.
 }
author-setting = Shown as
author-offer-replay = Offer a replay
author-add-setting = Add a setting
author-original-value = In the story: { $value }
author-replay-outcome = With this change: { $outcome }
author-original-outcome = Without it: { $outcome }
author-replay-default = This is the same run, but with { $settings }.
author-replay-caption = Caption of the replay
author-replay-late = This caption is left out, because it would appear after the story has ended.
author-replay-missed = This caption never appears, because the event that it waits for does not happen before the replay ends.
author-replay-result = Result of the replay
author-replay-cause = Explanation of that result

author-confirm = It is still correct
author-issue-empty = Add a moment first.
author-issue-caption = Moment { $number } needs a caption.
author-issue-callout = The callout of moment { $number } needs a subject to point at.
author-issue-question = The question of moment { $number } is empty.
author-issue-answers = The question of moment { $number } needs at least two answers.
author-issue-correct = Select the correct answer for moment { $number }.
author-issue-late = Moment { $number } is never reached, because the story ends at { $detail }. Move the moment, or let the story end later.
author-issue-never = Moment { $number } is never reached, because the event that it waits for no longer happens in time. Move it, or delete it.
author-issue-subject = Moment { $number } spotlights { $detail }, which is no longer in the run.
author-issue-invalid = Moment { $number } does not fit this run: { $detail }
author-issue-changed = The run has changed before moment { $number }. Check that its text still matches the picture.
author-issue-changed-ending = The run or its replay has changed. Check that the end card is still true.
author-issue-invalid-ending = The end card does not fit this run: { $detail }
author-issue-invalid-story = The story is invalid: { $detail }
author-issue-cause = The end card needs a cause.
author-issue-replay = The replay needs a changed setting.
author-issue-headline = The end card has no result yet. Type one, or wait for the suggestion.
