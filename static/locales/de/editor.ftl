## The "Write your own node" screen. The ids start with editor-, because code- belongs to the system that runs the code.

editor-name = Code
editor-title = Schreib deinen eigenen Knoten
editor-course-title = Programmieren
editor-course-about = Schreib einen Knoten in JavaScript und sieh zu, wie ein Cluster ihn ausführt. Die Aufgaben reichen vom Echo-Server bis zu Raft und testen deinen Code mit Partitionen und Abstürzen.
editor-keywords = schreiben deinen eigenen Knoten Code Editor programmieren Programmieraufgaben Aufgaben Übungen Hausaufgaben eindeutige zuverlässiger effizienter replizierter Zähler Transaktionen Key-Value-Store JavaScript JS Maelstrom Gossip Glomers echo IDs broadcast CRDT Kafka log Raft

## Exercises

editor-choose = Aufgaben
editor-position = Aufgabe { $number } von { $of }
editor-exercise = Aufgabe { $number } von { $of }: { $title }
editor-solved = { $title } (gelöst)
editor-free-play = Freies Üben: { $name }
editor-free-play-help = Beim freien Üben gibt es keine Ziele. „Nachrichtenformat“ zeigt die Anfragen, die dein Knoten beantworten muss, und unter „Alle Einstellungen“ änderst du Cluster und Netzwerk.
editor-no-exercise = Dieser Lauf gehört zu einer Aufgabe, die nicht geladen ist. Öffne die Aufgabendatei, um Anleitung und Ziele zu sehen.
editor-instructions = Anleitung
editor-other-languages = Mit dem Befehl netsplit kannst du diese Aufgabe auch in Python oder Go lösen.
editor-other-languages-link = Startcode und Nachrichtenformat
editor-hide-instructions = Anleitung ausblenden
editor-hint = Tipp { $number } von { $of } anzeigen
editor-bad-exercise = Diese Aufgabe konnte nicht geöffnet werden
editor-unknown-task = Der Name „{ $name }“ ist unbekannt. Verwende einen von diesen: { $choices }.
editor-invalid-exercise = Die Datei ist keine gültige Aufgabe. Korrigiere Folgendes und öffne sie erneut.

## The editor

editor-format = Nachrichtenformat
editor-open = Editor
editor-close = Editor schließen
editor-settings-note = Diese Einstellungen ändern den angezeigten Lauf. Die Ziele werden immer mit den Einstellungen der Aufgabe geprüft.
editor-run = Ausführen
editor-leave = Esc, dann Tab verlässt den Editor
editor-completions = Vorschläge
editor-find = Suchen
editor-find-next = Weiter
editor-find-previous = Zurück
editor-find-all = Alle auswählen
editor-find-case = Groß-/Kleinschreibung
editor-find-regexp = Regulärer Ausdruck
editor-find-word = Ganzes Wort
editor-replace = Ersetzen
editor-replace-all = Alle ersetzen

## Saving

editor-saved = Im Browser gespeichert
editor-not-saved = Dein Code konnte nicht gespeichert werden, weil der Browserspeicher voll oder gesperrt ist. Lade ihn herunter, bevor du die Seite schließt.
editor-other-run = Dieser Code gehört zu dem Lauf, den du geöffnet hast. Dein gespeicherter Code ist unverändert.
editor-other-tab = Ein anderer Tab hat anderen Code gespeichert, deshalb ist diese Version eine Kopie. Beide stehen unter „Deine Arbeiten“.
editor-copy = Du bearbeitest eine Kopie. Die Aufgabe selbst öffnet sich mit deinem anderen gespeicherten Code.
editor-load-saved = Zur anderen Version wechseln
editor-keep-draft = Diese Version verwenden
editor-replaced = Dein Code wurde ersetzt.
editor-reset = Zurücksetzen
editor-reset-title = Deinen Code durch den Startcode ersetzen
editor-restore = Vorige Version
editor-restore-title = Zu dem Code wechseln, den du vor dem letzten Ersetzen hattest
editor-open-title = Eine JavaScript-Datei oder eine Aufgabe öffnen
editor-download = Herunterladen
editor-download-title = Diese Datei herunterladen, zum Beispiel zur Abgabe
editor-export = Für Maelstrom exportieren
editor-exported = Ein Skript für Node.js wurde exportiert. So testest du es: { $command }

## Goals and measurements

editor-goals = Ziele
editor-goal = Ziel: { $goal }
editor-goals-met = Erreichte Ziele: { $done } von { $of }.
editor-passed = Erreicht
editor-failed = Verfehlt
editor-not-measured = Erfordert einen korrekten Lauf
editor-unchecked = Drücke „Ausführen“, um deinen Code an den Zielen zu messen.
editor-checking = Die Ziele werden geprüft. Beendete Läufe: { $done } von { $of }.
editor-cancel = Abbrechen
editor-canceled = Die Prüfung wurde abgebrochen. Drücke „Ausführen“, um sie neu zu starten.
editor-aborted = Die Prüfung wurde unerwartet beendet, vielleicht aus Speichermangel. Drücke „Ausführen“, um es erneut zu versuchen.
editor-edited = Du hast den Code seit dieser Prüfung geändert. Drücke „Ausführen“, um ihn erneut zu prüfen.
editor-all-passed = Dein Code erreicht alle Ziele.
editor-next = Nächste Aufgabe
editor-show-run = Den Lauf anzeigen, der über dieses Ziel entschieden hat
editor-show-failure = Zum Fehler springen
editor-run-name = { $title }, Seed { $seed }:
editor-run-below = { $title }, Seed { $seed } (unten zu sehen):
editor-measurements = Messwerte
editor-pause-to-measure = Wird beim Anhalten gemessen
editor-messages = Nachrichten pro Operation
editor-messages-note = Ohne Client-Nachrichten
editor-median = Median der Latenz
editor-maximum = Maximale Latenz
editor-until-visible = Bis ein Wert überall lesbar ist
editor-until-reply = Von Anfrage bis Antwort
editor-availability = Verfügbarkeit
editor-availability-note = Erfolge seit dem Start

## The console

editor-console = Konsole
editor-console-hint = Klicke auf eine Zeile, um dorthin zu springen
editor-console-empty = Bisher keine Ausgabe. Hier erscheinen die Zeilen von console.log().
editor-no-stderr = Bisher keine Ausgabe. Hier erscheint, was die Knoten auf stderr geschrieben haben.
editor-all-nodes = Alle Knoten
editor-other-nodes = Ausgabe eines anderen Knotens anzeigen
editor-more-nodes = { $count ->
    [one] 1 weiterer
   *[other] { $count } weitere
}
editor-errors = { $count ->
    [one] 1 Fehler
   *[other] { $count } Fehler
}
editor-earlier = Frühere Zeilen anzeigen
editor-line = Zeile { $line }
editor-crash = { $node } ist bei { $time } abgestürzt.
editor-crash-on-message = { $node } ist bei { $time } abgestürzt, als er diese Nachricht verarbeitete:
editor-paused-on-error = bei einem Fehler angehalten

## The reference. Backticks mark code.

editor-envelope = Eine Nachricht ist ein JSON-Objekt mit `src`, `dest` und `body`. Die Beispiele zeigen nur den Body. In einer Antwort muss `in_reply_to` der `msg_id` der Anfrage entsprechen. `node.reply` erledigt das für dich.
editor-workload = Der Workload { $name }
editor-service = Der Dienst { $name }
editor-common = Start und Fehler
editor-request = Anfrage
editor-reply = Antwort
editor-api = Die Knoten-API
editor-api-ids = Die Namen dieses Knotens, aller Knoten und aller anderen Knoten.
editor-api-on = Verarbeitet Nachrichten eines Typs. `node.onMessage` verarbeitet alle übrigen.
editor-api-init = Läuft beim Start des Knotens und nach jedem Neustart.
editor-api-reply = Beantwortet eine Anfrage. Der Typ ist standardmäßig der Typ der Anfrage plus `_ok`.
editor-api-send = Sendet eine Nachricht, die im Netzwerk verloren gehen kann.
editor-api-rpc = Sendet eine Anfrage und liefert den Body der Antwort. Wirft bei einer Fehlerantwort einen `RpcError`, bei einem Timeout mit Code 0.
editor-api-error = Sendet im Handler einer Anfrage eine Fehlerantwort. Jede andere nicht abgefangene Exception lässt den Knoten abstürzen.
editor-api-timers = Timer und `Date` verwenden die simulierte Zeit, `Math.random` den Seed des Laufs.
editor-api-disk = Speichert JSON-Werte, die einen Absturz überstehen. Bis `await node.disk.sync()` zurückkehrt, können sie bei einem Stromausfall verloren gehen.
editor-api-show = Zeigt im Bild Werte an diesem Knoten an.
editor-api-log = Gibt eine Zeile in der Konsole aus.
