run-bar = Dieser Lauf
run-menu = { $system }: Optionen für diesen Lauf
run-modified = { $system } (Lauf geändert)
run-present = Präsentieren
run-present-end = Präsentation beenden
run-rename = Umbenennen
run-title = Titel
run-notes = Notizen zu diesem Lauf
run-switch = System wechseln
run-watch = Als Geschichte ansehen
run-add-row = Als Zeile zu einer Scorecard hinzufügen
run-add-column = Störungen als Spalte hinzufügen
run-reset = Einstellungen und Störungen zurücksetzen

done-fault-in = Störung ausgelöst: { $fault }

tools-name = Einstellungen und Werkzeuge
tools-settings = Alle Einstellungen
tools-partition = Netzwerk partitionieren
tools-partition-short = Partition
tools-details = Details
tools-map = Karte zeigen
tools-hint = Wähle einen Knoten, eine Verbindung oder einen Kasten, um eine Störung auszulösen.

chip-median = Median { $time }
chip-compare = Mit einem anderen Wert vergleichen

details-diagram = Diagramm
details-dashboard = Dashboard
details-dashboard-about = Füge diesem Lauf Prometheus hinzu, und vergleiche seine Graphen und Alarme mit dem, was wirklich passiert ist.

menu-all-faults = Alle Störungen …
menu-options = Optionen der Störung …
menu-new-identifier = ID des neuen Knotens
menu-any-number = beliebig
menu-back = Zurück
menu-disk = Festplatte
menu-clock = Uhr
menu-all-links = Alle Verbindungen von { $node }
menu-nothing-allowed = In diesem Schritt sind hier keine Störungen erlaubt.

effect-crash = beendet den Prozess
effect-power-cut = verliert ungesicherte Daten
effect-pause = friert den Prozess ein
effect-slow = Arbeit dauert { $factor }× so lang
effect-cut = beide Richtungen
effect-partition = von allen anderen Knoten
effect-partition-with-clients = { $count ->
    [one] zusammen mit seinem Client
   *[other] zusammen mit seinen { $count } Clients
}
effect-hot-key = viele Anfragen für einen Schlüssel

shortcut-needs-target = Wähle zuerst einen Knoten oder eine Verbindung, und drücke dann die Taste.

speed-is = Tempo: { $speed }
speed-auto-about = bremst bei wichtigen Ereignissen

timeline-rewind = Zum Anfang
timeline-step-back = Schritt zurück
timeline-step-forward = Schritt vor
timeline-branch = Abzweigen
