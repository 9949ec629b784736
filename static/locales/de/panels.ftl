# The workbench's dialogs, drawers and sheets.

## Dialogs and keyboard shortcuts

dialog-share = Diesen Moment teilen
dialog-help = Hilfe
dialog-faults = Störung auslösen
key-space = Leertaste
key-undo = Strg+Z
key-redo = Strg+Umschalt+Z
key-ctrl-enter = Strg+Enter
key-move = Alt+Pfeile
key-menu = Umschalt+F10
key-shift = Umschalt+← →
help-play = Starten oder anhalten
help-zoom = Vergrößern, verkleinern oder Ansicht zurücksetzen
help-move = Karte oder fokussierten Knoten verschieben
help-menu = Menü des fokussierten Knotens öffnen
help-step = Voriges oder nächstes Ereignis
help-shift = 100 ms zurück oder vor
help-jump = Voriges oder nächstes wichtiges Ereignis, etwa eine Störung oder Verletzung
help-why = Verletzung erklären
cap-title = Konsistenz vs. Verfügbarkeit
help-fork = Ab diesem Moment einen neuen Zweig beginnen
help-compare = Zwei Läufe nebeneinander vergleichen
sweep-title = Seed-Sweep
breaks-title = Breakpoints
help-moments = Voriger oder nächster Moment einer Geschichte
help-speed = Langsamer oder schneller abspielen
help-restart = Knoten neu starten
help-pause = Knoten pausieren
help-slow = Knoten verlangsamen
help-cut = Verbindung trennen
help-partition = Netzwerk partitionieren
help-apply-partition = Partition der gewählten Knoten anwenden
help-loss = Paketverlust auf einer Verbindung auslösen
help-latency = Latenz einer Verbindung erhöhen
help-clock = Uhr eines Knotens verstellen
help-disk = Platte eines Knotens löschen
help-heal = Alle Störungen beheben
help-tabs = Inspektor, Metriken, Ereignisse, Diagramm oder Dashboard zeigen
present-large-room = Großer Saal
help-large-room = Beim Präsentieren einer Geschichte: nur die Karte oder nur die Datentafel zeigen
help-presenter = Beim Präsentieren: eine Störung auslösen; einen QR-Code zeigen
present-fault = Störung
present-qr = QR-Code
help-present = Präsentationsmodus: Seitenleisten ausblenden und Text vergrößern
help-search = Systeme, Geschichten, Lektionen und das Glossar durchsuchen
help-page = Diese Hilfe anzeigen
help-lead = netsplit führt echte Protokolle in einem Simulator in deinem Browser aus. Um eine Störung auszulösen, klicke auf der Karte auf einen Knoten, eine Verbindung oder einen Kasten. Die Taste einer Störung gilt für das offene Menü oder für den Knoten, der den Fokus hat.
# Shown when a link cannot be opened, followed by the title of the run that opened instead.
link-instead = Stattdessen geöffnet:
link-gallery = Galerie öffnen
link-stay = Mit diesem Lauf fortfahren
link-paste = Hier einfügen
link-whole = Vollständiger Link
link-open = Öffnen
link-have = Hast du den vollständigen Link?

## Share dialog

share-link = Link
share-figure = Abbildung
share-embed = Einbetten
share-picture = Bild
share-file = Datei
share-no-panel = Keine
share-stage = Speichere ein Bild des Laufs in diesem Moment.
share-whole-story = Nimm die ganze Geschichte in die Vorlesung mit:
share-slides = Folien
share-video = Video
share-png = PNG, für Folien und Chats
share-svg = SVG, für den Druck (in jeder Größe scharf)
share-files = Lade diesen Lauf herunter oder exportiere seine Daten für andere Programme. Der Befehl netsplit erzeugt aus der Szenariodatei denselben Lauf.
share-page = Dieser Lauf als einzelne HTML-Datei, die offline funktioniert
share-scenario = Szenario (JSON)
save-trace = Trace (JSON Lines)
share-otlp = Neueste Anfragen als OpenTelemetry-Traces
share-scorm = SCORM-Paket zur Bewertung auf einer Lernplattform
share-shiviz = Trace für ShiViz
share-numbers = Diagrammdaten (CSV)
share-short = Der Link hat { $count } Zeichen und lässt sich überall teilen.
share-long = Der Link hat { $count } Zeichen. Er funktioniert im Browser, aber manche Chat-Apps schneiden ihn ab.
share-too-long = Der Link hat { $count } Zeichen und ist für manche Browser zu lang. Teile stattdessen die Szenariodatei.
share-lead = Wer diesen Link öffnet, sieht genau denselben Lauf an dieser Stelle.
# The embed has no fixed theme.
share-as-page = Auto
share-light = Hell
share-dark = Dunkel
share-width = Breite
share-height = Höhe
share-where = Plattform
share-size = Größe
share-what = Inhalt
share-transport = Wiedergabesteuerung
share-transport-about = Zeitleiste und Tempo
share-faults-about = Leser können Störungen auslösen
share-predict = Vorhersage
share-predict-about = die Geschichte hält an und fragt, was als Nächstes passiert
share-panel = Seitenleiste
share-start = Wiedergabe
share-here = An dieser Stelle beginnen
share-here-about = statt am Anfang
share-plays = Automatisch abspielen
share-plays-about = sobald die Einbettung sichtbar ist
share-theme = Farbschema
share-readers = Sprache des Lesers
share-title = Titel für Screenreader
share-preview = Vorschau
share-snippet = Code
share-length = { $count } Zeichen
share-copy = Code kopieren

## Settings panel

rail-workload = Last
rail-more-workload = Weitere Lasteinstellungen
rail-network = Netzwerk
rail-more-network = Weitere Netzwerkeinstellungen
rail-dice = Zufälligen Seed wählen
rail-seed = Seed
rail-nodes-about = Die Anzahl der Knoten im System.
rail-reset = Zurücksetzen
rail-cluster = Cluster
rail-defaults = Vorgaben von
rail-custom = Benutzerdefiniert
rail-sources = Quellen dieser Werte
rail-set = { $count } geändert
control-none = ohne
control-a-span = eine Dauer wie 500ms oder 2s
# $possible is a range such as "1 to 9", or a phrase such as control-a-span.
control-wrong = „{ $value }“ ist ungültig. Erwartet: { $possible }.
control-value = { $what }, Wert
control-value-in = { $what }, Wert in { $unit }
control-law = { $what }, Verteilung
control-a-delay = eine Dauer wie 20ms

## Breakpoints

breaks-none = keine
breaks-active = { $count } von { $all } aktiv
breaks-about = Ein Breakpoint hält den Lauf an, sobald seine Bedingung erfüllt ist.
breaks-edit = Breakpoint bearbeiten
breaks-remove = Breakpoint { $number } entfernen: { $what }
breaks-one = Breakpoint { $number }: { $what }
breaks-one-at = Breakpoint { $number }: { $what }, { $time }
breaks-any-node = Beliebiger Knoten
breaks-instant = Anhalten bei
breaks-arrives = { $what } kommt an
breaks-side = Bedingung
breaks-above = steigt über
breaks-below = fällt unter
breaks-limit = Schwellenwert
breaks-choose = Auswählen …
breaks-grade = Bedingung
breaks-share = Anteil der Anfragen
breaks-within = Beantwortet binnen
breaks-label = Feld
breaks-value = Wechselt zu
breaks-now = aktuell { $value }
breaks-add = Hinzufügen
breaks-change = Breakpoint { $number } ändern
breaks-form = Breakpoint-Einstellungen

## Event log

events-filter = Art des Ereignisses
events-looking = Suche läuft …
events-none-such = Keine Ereignisse passen zu deiner Suche.
events-none = Noch keine Ereignisse dieser Art.
events-follow = Zum aktuellen Zeitpunkt
events-search = Suchen
events-any-node = Alle Knoten
events-name = Ereignisse, neueste zuerst
events-violation = Verletzung:
events-at = { $time }, Ereignis { $number }

## Inspector

inspector-about = Wähle „Untersuchen“ im Menü eines Knotens, einer Verbindung oder einer Nachricht, oder wähle hier einen Knoten:
inspector-faults = Störungen in diesem Lauf:
changed-before = vorher:
# Labels the line of text that the map shows under a node.
node-caption = Übersicht
changed-now = gerade eben
changed-ago = vor { $time }
changed-nothing = Dieses Ereignis hat keines der hier gezeigten Felder geändert.
changed-title = Letztes Ereignis
branch-missing = Diesen Zweig gibt es nicht mehr.
branch-leaves = Abgezweigt von
branch-show = Zum Zweig wechseln
branch-delete = Löschen
branch-shown = aktuell
branch-kept = im Hintergrund
branch-reached = Simuliert bis
compare-end = Vergleich beenden
branch-all = Zweige:
breach-none = In diesem Lauf wurde keine Invariante verletzt.
# $what lists condition-… messages.
breach-excused = Annahme nicht erfüllt (die Invariante setzt voraus: { $what })
breach-title = Invariantenverletzung
breach-invariant = Invariante
breach-then = zum Zeitpunkt der Verletzung
breach-now = zum aktuellen Zeitpunkt
breach-states = Zustände der Knoten
witness-none = In diesem Lauf wurde keine Konsistenzverletzung gefunden.
witness-draw = Operationen anzeigen
why-title = Warum ist das eine Verletzung?
why-requirement = Anforderung:
console-field = Befehl für { $node }: { $usage }
console-ask = Senden
console-answers = Antworten, älteste zuerst
console-title = Konsole
console-at = sendet an { $node }
console-type = Tippe { $usage }. Um einen Befehl später zu senden, hänge eine Zeit wie „at 12s“ an.
fault-gone = Diese Störung wurde aus dem Lauf entfernt.
fault-to-end = Ende des Laufs
fault-from = Beginn
fault-heal = Jetzt beheben
fault-about = Beheben beendet die Störung jetzt. Wenn du sie entfernst, wird der Lauf ohne sie neu berechnet.
inspector-chaos = Diese zufällige Störung wurde aus dem Seed und den Chaos-Einstellungen des Szenarios erzeugt.
fault-active = aktiv
fault-over = inaktiv
fault-effect = Wirkung
# $why is a full sentence.
fault-no-effect = Keine. { $why }
fault-no-target = Das Ziel der Störung gab es zu diesem Zeitpunkt nicht.
guide-name = Dieser Lauf
guide-first = Neu in der Konsole?
guide-start = Schreibe auf einem Knoten und lies von einem anderen
inside-left = noch { $left } von { $whole }
inside-timers = Timer
inside-no-sync = kein Sync im Gang
inside-next-sync = nächster Sync bei { $time }
inside-unsynced = { $count ->
    [one] { $count } Schreibvorgang
   *[other] { $count } Schreibvorgänge
} noch nicht auf der Platte; { $sync }
inside-disk-title = Speicher und Platte
inside-memory = Speicher
inside-disk = Platte
inside-synced = Alle Schreibvorgänge sind auf der Platte.
inside-ahead = geht { $time } vor
inside-behind = geht { $time } nach
inside-true-time = geht richtig
inside-clock-off = Lokale Uhr im Vergleich zur echten Zeit: { $off }
inside-true = echte Zeit
inside-clock = Uhr
inside-own-clock = Lokale Zeit
# An incarnation lasts from a process's start to its next crash.
inside-life = Inkarnation { $number }
inside-lost = { $count ->
    [one] { $count } Schreibvorgang
   *[other] { $count } Schreibvorgänge
} ohne fsync verloren
inside-since = läuft seit { $time } ({ $life })
inside-down = ausgefallen seit { $time }
inside-lives = Laufzeit
# The state of a link. Several states can be joined with commas.
link-partition = durch eine Partition getrennt
link-well = in Ordnung
link-cut = getrennt
link-flap = instabil
link-loss = Paketverlust
link-duplicate = dupliziert Nachrichten
link-reorder = vertauscht Nachrichten
link-latency = erhöhte Latenz
link-bandwidth = begrenzte Bandbreite
link-title = Verbindung
message-flying = unterwegs
message-lost = verloren
message-unsent = noch nicht gesendet
message-gone = nicht mehr unterwegs
message-arrives = Ankunft
message-takes = Latenz
message-from = Von
message-to = An
message-sent = Gesendet
message-retransmitted = Der erste Versuch kam nicht durch, deshalb sendet TCP die Nachricht erneut.
message-drop = Verwerfen
message-delay = Verzögern
message-duplicate = Duplizieren
node-serving = In Bearbeitung
node-waiting = In Warteschlange
node-log-disk = Diese Einträge liegen auf der Platte des Knotens. Nach einem Neustart erfährt er wieder, welche committet sind.
# The next three messages form one legend: "Solid: … Dashed: …".
node-log-solid = Gefüllt: committet, soweit dieser Knoten weiß.
node-log-dashed = Gestrichelt
node-log-open = noch nicht committet.
node-on-disk = Auf der Platte

## Verdict bar and the explanation of a violation

verdict-why = Warum?
verdict-cost = Trade-offs
sheet-back = Zurück zum Lauf
sheet-violation = Verletzung { $number } von { $all }
sheet-previous = Vorige Verletzung
sheet-next = Nächste Verletzung
why-go = Zu Operation { $number } bei { $time } springen
why-undecided = nicht entschieden
why-promised = eingehalten, wie garantiert
why-kept = eingehalten
why-found = { $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
}
why-less = Andere Konsistenzmodelle prüfen
why-until = bis { $time }
why-model = Konsistenzmodell
why-before = Kurz davor springen
why-order = Muss davor kommen
why-missed = Hat einen Schreibvorgang verpasst
lanes-transaction = Transaktion
lanes-write = Schreibvorgang
lanes-read = Lesevorgang mit Ergebnis
lanes-open = Keine Antwort
lanes-order = Längste gültige Reihenfolge
lanes-name = Operationen rund um die Verletzung
lanes-fault = { $what }, ab { $time }
lanes-hidden = { $count } Op.
lanes-gap = Operation { $number } las { $value }
# $held is the key's value at that point, and $value is what the read returned.
lanes-gap-yet = { $held }, aber Operation { $number } las { $value }
lanes-gap-short = nicht { $value }
lanes-no-order = Die Suche endete, bevor sie eine gültige Reihenfolge der übrigen Operationen fand.
lanes-held = Wert von { $key } in der Reihenfolge der Linie. Sie erklärt { $fit } von { $count } Operationen.
lanes-held-short = Wert von { $key } ({ $fit } von { $count } Op. erklärt)

## Consistency and availability (CAP) sheet

cap-running = Andere Einstellungen werden simuliert: { $share }
cap-of = von { $all }
cap-answered = Rechtzeitig beantwortete Anfragen
cap-answered-at = Von { $nodes } beantwortete Anfragen
cap-unasked = keine Anfragen
cap-untold = unbekannt
cap-live = Laufende Server, die geantwortet haben
cap-odd = Konsistenzverletzungen
cap-differ = Abweichende Schlüssel am Ende der Partition
cap-agree = Zeit bis zur Konvergenz nach der Partition
cap-given = Worauf das System verzichtet hat
# $time is a range such as "2 s to 5 s".
cap-partition = Partition von { $time }
cap-with-faults = Die ersten { $time }, einschließlich Störungen
cap-outage = Längster Ausfall
cap-no-time = keine
cap-calm = Latenz und Konsistenz ohne Störungen
cap-read = Leselatenz (Median)
cap-write = Schreiblatenz (Median)
cap-gave-neither = keins von beiden
cap-gave-consistency = Konsistenz
cap-gave-availability = Verfügbarkeit
cap-gave-both = beides
cap-landed = { $run }: { $answered } der Anfragen wurden beantwortet, und { $explained } der Antworten waren konsistent.
# Column labels of the quadrant chart, up to about 22 characters each.
cap-axis-silent = nicht voll verfügbar
cap-axis-live = voll verfügbar
# Two row labels of two lines each, up to about 16 characters per line.
cap-axis-order = alle Antworten
cap-axis-every = konsistent
cap-axis-some = manche Antworten
cap-axis-odd = inkonsistent
cap-sentence = Zusammenfassung
cap-where = Ergebnisse für die Partition bei { $time }
cap-quoted = „{ $what }“
cap-said = Verbreitete Irrtümer
cap-violation = Verletzung anzeigen
cap-said-title = Verbreitete Irrtümer

## Grades and seed sweeps

# Grades are lowercase because they can follow a count: "12 held".
grade-kept = eingehalten
grade-broken = verletzt
grade-undecided = nicht entschieden
grade-unpromised = nicht garantiert
grade-excused = Annahme nicht erfüllt
sweep-run = Sweep starten
sweep-again = Erneut starten
sweep-own-thread = im Haupt-Thread
sweep-workers = mit { $count ->
    [one] { $count } Worker
   *[other] { $count } Workern
}
# $where is sweep-own-thread or sweep-workers.
sweep-running = { $count } von { $all } Läufen { $where } abgeschlossen
sweep-cancelled = Nach { $count } von { $all } Läufen abgebrochen
sweep-done = Alle { $all } Läufe { $where } abgeschlossen
sweep-count = Anzahl der Seeds
sweep-progress = Fortschritt des Sweeps
sweep-about = Ein Sweep führt dieses Szenario mit vielen verschiedenen Seeds aus und zeigt, wie stark Metriken und Ergebnisse vom Zufall abhängen. Klicke danach auf einen Balken, um einen seiner Läufe zu öffnen.
sweep-first = Der erste Lauf wird noch simuliert …
sweep-name = Ergebnisse des Sweeps
sweep-promises = Garantien
sweep-median = Median
sweep-mean = Mittelwert
sweep-p90 = 90. Perzentil
sweep-rate = Gesamtrate ± Standardfehler
sweep-range = Spannweite
sweep-median-range = Median, 95-%-Konfidenzintervall
sweep-runs = Läufe
sweep-seeds = Seeds
sweep-part = Bereich
sweep-bar = { $what }: { $runs }. Öffnet Seed { $seed }.
sweep-bar-against = { $what }: { $runs }, davon { $count } mit Verletzung. Öffnet Seed { $seed }.
sweep-bars = Histogramm: { $what }. Wähle mit den Pfeiltasten einen Balken und öffne mit Enter einen Lauf.
sweep-open = Seed { $seed } öffnen
sweep-more = und { $count } weitere
sweep-side = Szenario und auffällige Läufe
sweep-notable = Auffällige Läufe
sweep-least = Minimum
sweep-middle = Median
sweep-most = Maximum
sweep-against = { $count ->
    [0] Kein Lauf hat
    [one] { $count } Lauf hat
   *[other] { $count } Läufe haben
} eine Eigenschaft verletzt
sweep-opened = Du hast zuletzt Seed { $seed } geöffnet. Die Ergebnisse bleiben erhalten, bis du das Szenario änderst.
sweep-scenario = Aktuelles Szenario
sweep-entry = Mit vielen Seeds ausführen (N)

## Charts and key distribution

charts-table = { $what }: als Tabelle anzeigen
charts-warm-up = Die Aufwärmphase bis { $time } erscheint in den Diagrammen, zählt aber nicht zu den Summen.
charts-read = { $what } bei { $time }: { $values }
charts-play = Starte den Lauf, um Daten zu sehen
charts-period-second = Raten und Perzentile der letzten Sekunde
charts-period-bucket = Werte der { $time } an der senkrechten Linie
sharding-ownership = Zuordnung der Schlüssel
sharding-measured = gemessen
sharding-expected = erwartet
sharding-modulo = Hash mod N
sharding-keys-moved = Verschobene Schlüssel
sharding-misrouted = Fehlgeleitete Anfragen
sharding-load = Last pro Shard
sharding-more = { $count ->
    [one] { $count } weiterer Shard hat
   *[other] { $count } weitere Shards haben
} weniger Last.
sharding-even-share = gleichverteilt: { $share }
sharding-key-field = Gesuchter Schlüssel
sharding-no-owner = keiner
sharding-owner = Besitzer
sharding-replicas = Replikate
sharding-future-owner = Wird verschoben nach
sharding-look-up = Schlüssel suchen
sharding-key = Schlüssel

## Space-time diagram

save-diagram-svg = Diagramm (SVG)
save-diagram-png = Diagramm (PNG)
save-stage-svg = Karte (SVG)
save-stage-png = Karte (PNG)
save-shiviz-log = Trace für ShiViz
save-charts = Diagrammdaten (CSV)
save-numbers = Metriken (Prometheus)
spacetime-name = Raum-Zeit-Diagramm: { $events ->
    [one] { $events } Ereignis
   *[other] { $events } Ereignisse
} ab { $time }. Mit Links und Rechts folgst du der Linie eines Knotens, mit Hoch und Runter einer Nachricht. Plus und Minus zoomen, und Enter springt zum gewählten Ereignis.
spacetime-view = Verschieben und zoomen
spacetime-earlier = Früher
spacetime-all = Alle Ereignisse
spacetime-later = Später
spacetime-more = Längeren Zeitraum anzeigen
spacetime-less = Kürzeren Zeitraum anzeigen
spacetime-cut = Zu viele Ereignisse. Zoome hinein, um alle zu sehen.
why-none = Wähle ein Ereignis im Diagramm, um seine Ursachen zu sehen.
why-past = Zur kausalen Vergangenheit dieses Ereignisses { $number ->
    [one] gehört
   *[other] gehören
} { $number } von { $events ->
    [one] { $events } Ereignis
   *[other] { $events } Ereignissen
} bis zu dieser Stelle. { $others ->
    [0] {""}
    [one] Das andere kann es nicht beeinflusst haben und ist blass dargestellt.
   *[other] Die anderen { $others } können es nicht beeinflusst haben und sind blass dargestellt.
}
why-faults = Störungen
why-lamport = Lamport-Uhr
why-vector = Vektoruhr
why-own = Lokale Uhrzeit
# $who is a node, and $what is a step-… message.
why-event = Gewähltes Ereignis: { $who } { $what }
why-older = Frühere Ursachen anzeigen
why-causes = Ursachen, älteste zuerst
why-effects = Wozu es führte
why-message = Diese Nachricht untersuchen
why-here = Zu diesem Moment springen
why-all = Auswahl aufheben
why-clocks = Die folgenden logischen Uhren gehören zum Diagramm, nicht zum Protokoll. Sie zählen ab dem linken Rand jedes Ereignis, auch Timer, Syncs und Bestätigungen.
why-unknown = unbekannt

embed-column = Spalte
embed-in-canvas = Bearbeite eine Seite, wähle </> unter dem Editor und füge das ein.
embed-in-docusaurus = Füge das in eine .mdx- oder .md-Datei ein.
embed-in-html = Füge das in das HTML deiner Seite ein.
embed-in-jupyter = Füge das in eine Codezelle ein und führe sie aus.
embed-in-markdown = Füge das in eine Markdown-Datei für mdBook, MkDocs oder Jekyll ein, mit einer Leerzeile davor und danach.
embed-in-moodle = Bearbeite eine Textseite oder ein Textfeld, wähle Werkzeuge > Quellcode und füge das ein. In Beiträgen von Studierenden erlaubt Moodle keine iframes.
embed-in-quarto = Füge das in eine .qmd-Datei ein. In der PDF-Ausgabe erscheint es nicht.
embed-small = Klein
embed-wide = Breit

console-no-client = In diesem Lauf gibt es keinen Client, der die Anfrage senden könnte. Füge unter „Alle Einstellungen“ im Tab „Last“ einen hinzu.
console-no-instant = „{ $when }“ ist keine gültige Zeit. Gib Zahl und Einheit an, etwa 12.5s.
console-no-node = Es gibt keinen Knoten namens { $node }.
console-try = Unbekannter Befehl. Versuch es mit { $usage }. Um einen Befehl später zu senden, hänge eine Zeit wie „at 12s“ an.
console-usage = { $others } oder { $last }
settings-bugs = Eingebaute Bugs
settings-find = Einstellung suchen
settings-no-match = Keine Einstellung hat diesen Namen.
settings-seed-about = Der Seed bestimmt jede zufällige Entscheidung. Mit demselben Seed, denselben Einstellungen und denselben Störungen verläuft ein Lauf immer gleich.
settings-system = System
settings-were-reset = Ein neuer Lauf mit den Standardeinstellungen wurde gestartet.
