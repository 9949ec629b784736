# The dialog "Download for offline use". A script shows these messages, so they cannot use selectors.

offline-title = Für die Offline-Nutzung herunterladen
offline-about = Speichere netsplit vollständig in diesem Browser: alle Systeme, Lektionen, Editoren und Sprachen sowie das Handbuch.
offline-checking = Gespeicherte Dateien werden geprüft …
offline-size = { $stored } von { $total } gespeichert
offline-incomplete = Einige Teile von netsplit brauchen noch eine Verbindung.
offline-running = Der Download läuft … Du kannst diesen Dialog schließen, aber lass die Seite geöffnet.
offline-ready = netsplit funktioniert jetzt unter dieser Adresse auch offline. Deine Kopie wird aktualisiert, wenn du die Seite online öffnest.
offline-outdated = Es gibt eine neue Version. Deine bisherige Kopie funktioniert offline, bis die Aktualisierung abgeschlossen ist.
offline-failed = Der Download ist fehlgeschlagen. Prüfe deine Verbindung und versuche es noch einmal, um die restlichen Dateien zu laden.
offline-full = Der Speicher des Browsers ist voll. Gib Speicherplatz frei oder verlasse den privaten Modus, und versuche es noch einmal.
offline-unsupported = Dieser Browser kann netsplit nicht speichern. Die Offline-Nutzung erfordert HTTPS oder localhost sowie Service Worker, die im privaten Modus oder bei blockierten Websitedaten fehlen können. Einen einzelnen Lauf kannst du trotzdem speichern: Wähle „Teilen“ und dann „Datei“.
offline-download = Herunterladen
offline-pause = Anhalten
offline-update = Aktualisieren
offline-retry = Erneut versuchen
offline-remove = Download entfernen
offline-close = Schließen
