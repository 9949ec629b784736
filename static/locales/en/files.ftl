# Opening a scenario or lesson file from disk. web/openfile.js chooses some of the errors.

file-open = Open file
file-open-tooltip = Open a scenario or lesson file (Ctrl+O). You can also drop the file on this page.
file-open-help = Open a scenario or lesson file
file-open-keys = Ctrl+O
file-drop-hint = Drop a scenario, lesson, exercise or JavaScript file to open it
file-error-title = Could not open { $name }
file-run-unchanged = Your current run has not changed.
file-invalid = The file is not a valid scenario or lesson. Fix the following and open it again.
file-too-large = The file is too large. A scenario or lesson can be at most 1 MB.
file-empty = The file is empty.
file-binary = This is a binary file. Scenarios and lessons are text files in JSON format.
file-archive = This is a compressed archive. Extract it, then open the JSON file inside.
file-bad-gzip = The gzip file is damaged or incomplete.
file-encoding = The file's text encoding is not supported. Save it as UTF-8 and try again.
file-unreadable = The browser could not read the file. Check that it is not a folder and that it has not been moved.
file-several = You can only open one file at a time.
file-no-scenario = The file contains a link, but the link has no scenario in it.
file-remote-link = The file contains a link to a scenario on another site. Paste that link into the address bar instead.

# Shown in a run that was saved as one HTML file.
file-system-not-saved = This saved page only includes the systems that its run uses. Open the netsplit website to use the others.

# Recordings of real processes.
file-recording-invalid = The file is not a valid recording.
file-recording-too-large = This recording is larger than 256 MB. Record a shorter run, or check this one with netsplit maelstrom replay.
file-recording-fixed = This is a recording of real processes, so it can only be replayed. To try other faults, settings or seeds, run netsplit maelstrom test again.
file-recording-no-link = A recording does not fit in a link or a saved page. Share its recording.jsonl file instead.
file-recording-reopen = Open the recording again
file-recording-reopen-why = This run is a recording, which neither a link nor a reload can restore. Drop its recording.jsonl file on this page.
