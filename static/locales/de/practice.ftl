practice-yes = Ja
practice-no = Nein
practice-none = Keine
practice-server = Server
practice-set-title = Übungsaufgaben { $code }
practice-run-title = { $kind }, Aufgabe { $seed }

## Errors

practice-error-kind = Es gibt keinen Aufgabentyp namens „{ $kind }“. Die Typen sind { $kinds }.
practice-error-seed = „{ $seed }“ ist kein Seed. Ein Seed ist eine ganze Zahl mit bis zu 19 Ziffern, etwa 4172.
practice-error-no-problem = Kein Lauf enthielt eine passende Aufgabe für den Seed { $seed }. Versuche einen anderen Seed.
practice-error-changed = Dieser Link wurde für eine andere Aufgabe erstellt. Entweder ist er beschädigt, oder die Simulation wurde seitdem korrigiert, und dieser Seed ergibt jetzt andere Zahlen.
practice-error-no-kinds = Wähle mindestens einen Aufgabentyp.
practice-error-length = Die Zahl der Aufgaben muss zwischen { $min } und { $max } liegen, mit mindestens einer für jeden Typ.
practice-error-code-length = Ein Blattcode hat 12 Buchstaben und Ziffern in drei Gruppen, aber dieser hat { $count }.
practice-error-code-typo = Das ist kein gültiger Blattcode. Prüfe ihn auf Tippfehler.
practice-error-code-newer = Dieser Blattcode enthält einen Aufgabentyp aus einer neueren Version von netsplit.
practice-error-set-changed = Dieser Code wurde für andere Aufgaben erstellt. Die Simulation wurde seitdem korrigiert, deshalb kann netsplit sie nicht mehr zeigen oder bewerten. Das gedruckte Lösungsblatt gilt weiterhin.
practice-error-no-students = Die Liste der Studierenden ist leer. Schreibe in jede Zeile eine Kennung.
practice-error-students-one-line = Die Liste hat nur eine Zeile mit mehreren Einträgen. Schreibe eine Kennung pro Zeile.
practice-error-student-binary = Zeile { $line } der Liste ist kein reiner Text. Speichere die Liste als Textdatei mit einer Kennung pro Zeile.
practice-error-student-long = Zeile { $line } der Liste hat mehr als { $max } Zeichen. Schreibe in jede Zeile eine Kennung.
practice-error-student-twice = Zeile { $line } der Liste wiederholt „{ $student }“. Jede Kennung darf nur einmal vorkommen.
practice-error-student-columns = Zeile { $line } der Liste hat mehrere Spalten. Behalte nur die Kennungen, oder gib ihrer Spalte die Überschrift „ID“.
practice-error-student-cells = Zeile { $line } der Liste hat mehr Spalten als die Kopfzeile. Setze einen Namen mit Komma in Anführungszeichen.
practice-error-student-missing = In Zeile { $line } der Liste ist die Spalte „{ $column }“ leer. Fülle sie aus, oder lösche die Zeile.
practice-error-student-heading = Zeile { $line } der Liste, „{ $text }“, sieht wie eine Überschrift aus. Schreibe „ID“ in die erste Zeile und darunter nur die Studierenden.
practice-error-students-many = Die Liste hat mehr als { $max } Studierende. Teile sie in mehrere Listen auf.
practice-error-download = Der Simulator für diese Aufgabe konnte nicht geladen werden. Prüfe deine Verbindung und lade die Seite neu.
practice-error-no-review = Eine Wiederholung baut auf den Lektionen auf, die du abgeschlossen hast, und auf den Aufgabentypen, die du versucht hast. Beginne mit einem von diesen.

## Printed sheets

practice-sheet = Übungsblatt
practice-key = Lösungsblatt
practice-student = Kennung
practice-sheet-code = Blattcode
practice-sheet-footer = Um deine Antworten zu prüfen, öffne in netsplit „Lernen“, wähle „Blattcode eingeben“ und tippe { $code } ein.
practice-key-footer = Manche Aufgaben haben mehrere richtige Antworten. Um eine andere zu prüfen, gib den Blattcode in netsplit unter „Lernen“ ein.

## The screen

practice-loading = Ein Lauf wird simuliert …
practice-cannot-open = Diese Aufgabe lässt sich nicht öffnen
practice-choose = Wähle einen Aufgabentyp
practice-open-current = Die Aufgabe öffnen, die dieser Seed jetzt ergibt
practice-review-place = Wiederholung, { $number } von { $total }
practice-set-place = Aufgabe { $number } von { $total }
practice-skip = Überspringen
practice-seed = Seed { $seed }
practice-share = Teilen
practice-share-link = Link zu dieser Aufgabe
practice-share-embed = HTML für eine Kursseite
practice-copy = Kopieren
practice-copied = Kopiert
practice-not-copied = Kopiere den markierten Text selbst
practice-show-table = Tabellen
practice-picture = Das Bild zur Aufgabe. „Tabellen“ zeigt dieselben Angaben als Text.
practice-lesson = Lektion öffnen
practice-solution = Lösung zeigen
practice-solution-cost = Die Aufgabe zählt dann als falsch.
practice-check = Prüfen
practice-check-step = { $field } prüfen
practice-continue = Weiter mit { $field }
practice-watch = Lauf ansehen
practice-see-harm = Ansehen, wie das passiert
practice-another = Noch eine
practice-next = Weiter
practice-finish = Abschließen
practice-order-hint = Wähle sie der Reihe nach. Wähle einen Eintrag erneut, um ihn zu entfernen.
practice-whole-number = Gib eine ganze Zahl ein.
practice-number = { $field }, { $label }
practice-delete = Löschen
practice-digits = Zifferntasten
practice-your-answer = Deine Antwort
practice-correct-answer = Richtige Antwort
practice-close-enough = { $answer } (genau genug)
practice-right = Richtig.
practice-wrong = Nicht ganz.
practice-partly-right = Nur teilweise richtig.
practice-mark-right = Richtig
practice-mark-wrong = Falsch

## The end of a review or a set

practice-summary = { $right } von { $total } richtig
practice-summary-skipped = Übersprungen
practice-review-again = Noch eine Wiederholung
practice-back = Zurück zum Kurs
practice-name = Dein Name
practice-hand-in = Ergebnislink
practice-hand-in-about = Gib diesen Link ab. Er enthält deine ersten Antworten, die beim Öffnen erneut bewertet werden.
practice-result-of = Ergebnis von { $name }
practice-result-damaged = Dieser Ergebnislink ist beschädigt oder abgeschnitten. Lass ihn dir noch einmal schicken.

## Sheets for a class

practice-code-title = Blattcode eingeben
practice-code-about = Der Code oben auf einem gedruckten Blatt öffnet dessen Aufgaben, damit du deine Antworten prüfen kannst.
practice-code-open = Aufgaben öffnen
practice-class-title = Übungen für einen Kurs
practice-sheets-title = Gedruckte Blätter
practice-sheets-about = Alle Studierenden bekommen eigene Aufgaben derselben Typen, und du bekommst zu jedem Blatt die Lösungen.
practice-sheets-students = Studierende, eine Kennung pro Zeile oder eine Tabelle mit Kopfzeile
practice-sheets-kinds = Aufgabentypen
practice-sheets-count = Aufgaben pro Person
practice-sheets-seed = Seed des Kurses
practice-sheets-credit = Benotet: andere Aufgaben stellen und den Blattcode nicht auf die Übungsblätter drucken
practice-sheets-credit-note = Mit genug Aufwand lassen sich die Lösungen trotzdem finden, weil netsplit die Aufgaben im Browser erzeugt.
practice-sheets-make = Blätter erstellen
practice-sheets-progress = Fertige Blätter: { $done } von { $total }.
practice-sheets-print = Öffne jede Datei im Browser und drucke sie dort. Notiere den Seed des Kurses, { $seed }. Mit denselben Arten, derselben Zahl von Aufgaben und derselben Einstellung für „Benotet“ ergibt er wieder dieselben Blätter.
practice-sheets-download = Übungsblätter herunterladen
practice-sheets-download-keys = Lösungsblätter herunterladen
practice-sets-title = Dieselben Aufgaben online
practice-sets-about = Alle bekommen dieselben Aufgaben und geben einen Ergebnislink ab. Eine Lernplattform kann die Punkte über ein SCORM-Paket sammeln.
practice-sets-make = Link erstellen
practice-sets-link = Link zu den Aufgaben
practice-sets-scorm = SCORM-Paket herunterladen
