# The dialog "Download for offline use". A script shows these messages, so they cannot use selectors.

offline-title = Download for offline use
offline-about = Store all of netsplit in this browser: every system, lesson, editor and language, and the manual.
offline-checking = Checking what is already stored…
offline-size = { $stored } of { $total } stored
offline-incomplete = Some parts of netsplit still need a connection.
offline-running = Downloading… You can close this dialog, but keep the page open.
offline-ready = netsplit is ready to use offline at this address. Your copy is updated when you visit with a connection.
offline-outdated = A new version is available. Your earlier copy works offline until the update is complete.
offline-failed = The download failed. Check your connection, and try again to get the remaining files.
offline-full = The browser's storage is full. Free up disk space or leave private browsing, and try again.
offline-unsupported = This browser cannot store netsplit. Offline use requires HTTPS or localhost, and service workers, which private browsing or blocked site data can disable. You can still save a single run: choose Share, then File.
offline-download = Download
offline-pause = Pause
offline-update = Update
offline-retry = Try again
offline-remove = Remove the download
offline-close = Close
