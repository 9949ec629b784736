# The console and the editor of a system that a script drives.

script-too-long = This is longer than the limit of { $max } characters.
script-too-many = The console takes at most { $max } statements. Remove some.
script-refused = Nothing was run, because statement { $number } has a problem. { $reason }
script-session = Session { $session }
script-placeholder = Type a statement
script-placeholder-blocked = The next statement will wait
script-run = Run
script-run-in = Run in session { $session }
script-in-transaction = In a transaction
script-blocked = { $count ->
    [0] Blocked
    [one] Blocked, 1 queued
   *[other] Blocked, { $count } queued
 }
script-examples = Examples
script-edit = Edit script
script-clear = Clear script
script-cleared = The script has been cleared.
script-cleared-as-new = The script has been cleared. The previous one is still in Your work.
script-session-down = Session { $session } has crashed or is paused. Click its name in the picture to bring it back.
script-session-removed = The session was removed, along with its statements.
script-goal-unmet = Your statements have not reached the goal yet. Run another one, or restart the step.
script-setup = Setup
script-setup-hint = Write CREATE TABLE and INSERT statements, or only the rows of the table t (id, value), such as (1, 100), (2, 100).
script-setup-too-long = The setup is longer than the limit of { $max } characters.
script-text-too-long = The text is larger than the limit of { $max } KB. Paste only the setup and the sessions’ statements.
script-refused-statement = “{ $statement }” cannot run. { $reason }
script-not-whole = The file is not a script. Create its tables, and mark the sessions with comments such as “-- T1” and “-- T2”.
script-paste = Paste script
script-paste-field = Script
script-paste-hint = Mark the sessions with comments such as “-- T1” or “-- Session B”, and include the CREATE TABLE and INSERT statements. Prompts and output are skipped. The text replaces the current script.
script-paste-empty = The text has no statements.
script-paste-plain = All statements run in session { $session }, because the text does not mark two sessions.
script-paste-lesson = A pasted script cannot replace a lesson’s own. Type each statement into its session.
script-replaced = The pasted script has replaced the previous one.
script-pasted-as-new = The pasted text is a new script. The previous one is still in Your work.
script-statements = Statements, in the order in which they are sent
script-statement = Statement { $number }
script-session-of = Session of statement { $number }
script-up = Move statement { $number } up
script-down = Move statement { $number } down
script-remove = Remove statement { $number }
script-add = Add a statement
script-apply = Run the script
script-step = script change
