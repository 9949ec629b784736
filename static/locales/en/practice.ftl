# Practice problems: what all kinds share, their screen, and their printed sheets.

practice-yes = Yes
practice-no = No
practice-none = None
practice-server = Server
practice-set-title = Practice problems { $code }
practice-run-title = { $kind }, problem { $seed }

## Errors

practice-error-kind = There is no kind of problem called “{ $kind }”. The kinds are { $kinds }.
practice-error-seed = “{ $seed }” is not a seed. A seed is a whole number of up to 19 digits, such as 4172.
practice-error-no-problem = No run had a suitable problem for seed { $seed }. Try another seed.
practice-error-changed = This link was made for a different problem. Either the link is damaged, or the simulation has been corrected since, and this seed now gives other numbers.
practice-error-no-kinds = Choose at least one kind of problem.
practice-error-length = The number of problems has to be from { $min } to { $max }, with at least one for each kind.
practice-error-code-length = A sheet code has 12 letters and digits in three groups, but this one has { $count }.
practice-error-code-typo = This is not a valid sheet code. Check it for a typing error.
practice-error-code-newer = This sheet code has a kind of problem from a newer version of netsplit.
practice-error-set-changed = This code was made for different problems. The simulation has been corrected since, so netsplit can no longer show or grade them. The printed answer key still applies.
practice-error-no-students = The list of students is empty. Write one identifier on each line.
practice-error-students-one-line = The list of students has only one line, with several entries. Write one identifier on each line.
practice-error-student-binary = Line { $line } of the list of students is not plain text. Save the list as a text file, with one identifier on each line.
practice-error-student-long = Line { $line } of the list of students has more than { $max } characters. Write one identifier on each line.
practice-error-student-twice = Line { $line } of the list of students repeats “{ $student }”. Each identifier may occur only once.
practice-error-student-columns = Line { $line } of the list of students has several columns. Keep only the identifiers, or give their column the heading “ID”.
practice-error-student-cells = Line { $line } of the list of students has more columns than the heading. Put quotes around a name that has a comma.
practice-error-student-missing = Line { $line } of the list of students has nothing in the column “{ $column }”. Fill it in, or delete the line.
practice-error-student-heading = Line { $line } of the list of students, “{ $text }”, looks like a heading. Make “ID” the first line, and put only the students below it.
practice-error-students-many = The list has more than { $max } students. Split it into several lists.
practice-error-download = The simulator for this problem could not be downloaded. Check your connection, and reload the page.
practice-error-no-review = A review draws on the lessons that you have finished and the kinds of problem that you have tried. Start with one of these.

## Printed sheets

practice-sheet = Practice sheet
practice-key = Answer key
practice-student = Student
practice-sheet-code = Sheet code
practice-sheet-footer = To check your answers, open Learn in netsplit, choose “Enter a sheet code”, and type { $code }.
practice-key-footer = Some problems have several valid answers. To check another one, enter the sheet code under Learn in netsplit.

## The screen

practice-loading = Simulating a run…
practice-cannot-open = This problem cannot be opened
practice-choose = Choose a kind of problem
practice-open-current = Open the problem that this seed gives now
practice-review-place = Review, { $number } of { $total }
practice-set-place = Problem { $number } of { $total }
practice-skip = Skip
practice-seed = Seed { $seed }
practice-share = Share
practice-share-link = Link to this problem
practice-share-embed = HTML for a course site
practice-copy = Copy
practice-copied = Copied
practice-not-copied = Copy the selected text yourself
practice-show-table = Tables
practice-picture = The problem's picture. “Tables” gives the same facts as text.
practice-lesson = Open the lesson
practice-solution = Show the solution
practice-solution-cost = The problem then counts as wrong.
practice-check = Check
practice-check-step = Check { $field }
practice-continue = Continue with { $field }
practice-watch = Watch it run
practice-see-harm = See that happen
practice-another = Another one
practice-next = Next
practice-finish = Finish
practice-order-hint = Choose them in order. Choose one again to remove it.
practice-whole-number = Enter a whole number.
practice-number = { $field }, { $label }
practice-delete = Delete
practice-digits = Digit keys
practice-your-answer = Your answer
practice-correct-answer = Correct answer
practice-close-enough = { $answer } (close enough)
practice-right = Correct.
practice-wrong = Not quite.
practice-partly-right = Only partly right.
practice-mark-right = Correct
practice-mark-wrong = Wrong

## The end of a review or a set

practice-summary = { $right } of { $total } correct
practice-summary-skipped = Skipped
practice-review-again = Another review
practice-back = Back to the course
practice-name = Your name
practice-hand-in = Result link
practice-hand-in-about = Hand in this link. It has your first answers, and whoever opens it gets them graded again.
practice-result-of = Result of { $name }
practice-result-damaged = This result link is damaged or cut short. Ask for it again.

## Sheets for a class

practice-code-title = Enter a sheet code
practice-code-about = The code at the top of a printed sheet opens its problems, so that you can check your answers.
practice-code-open = Open the problems
practice-class-title = Practice for a class
practice-sheets-title = Printed sheets
practice-sheets-about = Each student gets different problems of the same kinds, and you get an answer key for each sheet.
practice-sheets-students = Students, one identifier on each line, or a table with a heading
practice-sheets-kinds = Kinds of problem
practice-sheets-count = Problems per student
practice-sheets-seed = Class seed
practice-sheets-credit = For credit: use other problems, and leave the sheet code off the students' sheets
practice-sheets-credit-note = A determined student can still find the solutions, because netsplit generates the problems in the browser.
practice-sheets-make = Make the sheets
practice-sheets-progress = Sheets ready: { $done } of { $total }.
practice-sheets-print = Open each file in your browser, and print it from there. Note the class seed, { $seed }. With the same kinds and number of problems and the same “For credit” setting, it gives the same sheets again.
practice-sheets-download = Download the sheets
practice-sheets-download-keys = Download the answer keys
practice-sets-title = The same problems online
practice-sets-about = Everyone gets the same problems, and hands in a result link. A learning platform can collect the scores through a SCORM package.
practice-sets-make = Make a link
practice-sets-link = Link to the problems
practice-sets-scorm = Download a SCORM package
