# Labels and sentences of the panels around the stage. What several parts of the page say alike stands first.
button-close = Schließen
button-undo = Rückgängig
button-redo = Wiederholen
button-copy = Kopieren
button-save = Speichern
button-cancel = Abbrechen
button-compare = Vergleichen
button-fork = Hier abzweigen
button-table = Als Tabelle
button-go = Zu { $time }
button-jump = Zu { $time } springen
label-analysis = Analyse
label-algorithm = Algorithmus
label-at = Zeitpunkt
label-event = Ereignis
label-events = Ereignisse
label-faults = Störungen
label-inspector = Inspektor
label-kind = Art
label-lasts = Dauer
label-legend = Legende
label-metric = Messgröße
label-metrics = Metriken
label-name = Name
label-node = Knoten
label-nodes = Knoten
label-none = nichts
label-no-values = noch keine Werte
label-no-values-yet = Noch keine Werte
label-setup = Aufbau
label-space-time = Raum-Zeit
label-stage = Bühne
label-until = Bis
label-until-healed = bis geheilt
label-verdict = Urteil
label-of = { $number } von { $all }
label-way = { $from } an { $to }
label-range = { $from } bis { $to }
label-partitioned = geteilt
label-same = Gleicher Seed, gleiche Anfragen, gleiche Störungen
count-clients = { $count ->
    [one] { $count } Client
   *[other] { $count } Clients
}
count-servers = { $count } Server
count-messages = { $count ->
    [one] { $count } Nachricht
   *[other] { $count } Nachrichten
}
count-writes = { $count ->
    [one] { $count } Schreibvorgang
   *[other] { $count } Schreibvorgänge
}
count-runs = { $count ->
    [one] { $count } Lauf
   *[other] { $count } Läufe
}
count-seeds = { $count ->
    [one] { $count } Seed
   *[other] { $count } Seeds
}
count-steps = { $count ->
    [one] { $count } Schritt
   *[other] { $count } Schritte
}
count-entries = { $count ->
    [one] { $count } Eintrag
   *[other] { $count } Einträge
}

## The page around the panels

notes-close = Notizen schließen
notes-name = Notizen
nav-name = Bereiche
top-two = { $name }, zwei Läufe
top-compared = { $name }, verglichen: { $second }
top-against = { $first } gegen { $second }
top-brand = netsplit, Startseite
top-nav = Hauptmenü
top-share = Teilen
top-present = Für Publikum
top-present-title = Für Publikum (A)
top-help = Hilfe und Tastenkürzel
top-panels = Metriken, Inspektor, Ereignisse
embed-open = In netsplit öffnen
side-last = Letzte { $time }
side-whole = Ganzer Lauf
side-window = Gezeigte Zeit
side-shaded = Schattiert: Störung wirkt

## Dialogs

dialog-share = Diesen Moment teilen
dialog-help = Hilfe
dialog-faults = Etwas kaputt machen
key-space = Leertaste
key-undo = Strg Z
key-redo = Strg Umschalt Z
key-move = Alt Pfeile
key-menu = Umschalt F10
key-shift = Umschalt ← →
help-play = Starten, anhalten
help-zoom = Größer, kleiner, alles
help-move = Auf der Bühne: Ausschnitt oder Knoten im Fokus bewegen
help-menu = Menü des Knotens im Fokus
help-step = Voriges, nächstes Ereignis
help-shift = 100 ms zurück, vor
help-jump = Vorige, nächste sehenswerte Stelle
help-why = Warum etwas verletzt ist
cap-title = Was aufgegeben wurde
help-fork = Ab hier ein anderer Verlauf
help-compare = Ein zweiter Lauf daneben
sweep-title = Viele Seeds
breaks-title = Haltepunkte
help-moments = Voriger, nächster Moment einer Geschichte
help-speed = Langsamer, schneller
help-restart = Knoten neu starten
help-pause = Knoten anhalten
help-slow = Knoten verlangsamen
help-cut = Verbindung trennen
help-partition = Partition
help-loss = Verluste auf einer Verbindung
help-latency = Latenz auf einer Verbindung
help-clock = Uhr verstellen
help-disk = Platte eines Knotens verlieren
help-heal = Alles heilen
tool-away = Werkzeug weglegen
tool-add = Aufnehmen
tool-remove = Entfernen
help-tabs = Metriken, Inspektor, Ereignisse, Raum-Zeit
help-present = Für Publikum: nur Bühne, Urteil und Start
help-search = Szenarien suchen
help-page = Diese Seite
help-lead = Hier läuft ein echtes Protokoll, simuliert in deinem Browser. Wähle ein Werkzeug aus der Werkzeugleiste, klicke auf einen Knoten oder ziehe eine Linie, und sieh, was passiert. Jeder Lauf lässt sich zurückspulen und teilen.
link-instead = Stattdessen zu sehen:
link-gallery = In der Galerie suchen
link-stay = Mit diesem Lauf weitermachen
link-paste = Hier einfügen
link-whole = Der ganze Link
link-open = Öffnen
link-have = Hast du den ganzen Link?

## Handing a run on

share-link = Link
share-embed = Einbetten
share-picture = Bild
share-file = Datei
share-no-panel = Keine
share-stage = Die Bühne in diesem Moment.
share-png = PNG, für Folien und Chats
share-svg = SVG, für den Druck: scharf in jeder Größe
share-files = Der Lauf zum Mitnehmen und für andere Programme. Die Kommandozeile liest das Szenario und führt es aus wie diese Seite.
share-page = Dieser Lauf als Seite in einer Datei, für Räume ohne Netz
share-scenario = Szenario (JSON)
save-trace = Trace (JSON Lines)
share-shiviz = Trace für ShiViz
share-numbers = Zahlen (CSV)
share-short = { $count } Zeichen: passt überall.
share-long = { $count } Zeichen: passt in Browser; manche Chatprogramme kürzen es.
share-too-long = { $count } Zeichen: zu lang für manche Browser.
share-lead = Wer diesen Link öffnet, sieht denselben Lauf, Bit für Bit, in diesem Moment.
share-as-page = Seite
share-light = Hell
share-dark = Dunkel
share-width = Breite
share-height = Höhe
share-where = Wohin damit
share-size = Größe
share-what = Was zu sehen ist
share-transport = Steuerung
share-transport-about = Zeitleiste und Tempo
share-faults-about = wer liest, darf etwas kaputt machen
share-panel = Ansicht zum Öffnen
share-start = Beginn
share-here = In diesem Moment
share-here-about = sonst am Anfang des Laufs
share-plays = Sofort starten
share-plays-about = sobald es zu sehen ist
share-theme = Farben
share-readers = Wie beim Lesenden
share-title = Titel, den Screenreader vorlesen
share-preview = Vorschau
share-snippet = Code
share-length = { $count } Zeichen.
share-copy = Code kopieren

## The set-up

rail-none = Dieses Muster hat noch keinen Algorithmus.
rail-workload = Last
rail-more-workload = Mehr zur Last
rail-network = Netz
rail-more-network = Mehr zum Netz
rail-dice = Neuen Seed ziehen
rail-seed = Seed
rail-nodes-about = So viele Knoten hat das System.
rail-reset = Zurücksetzen
rail-cluster = Cluster
rail-defaults = Standardwerte von
rail-custom = eigene
rail-sources = Woher diese Werte stammen
rail-set = { $count } geändert
control-none = ohne
control-a-span = eine Dauer wie 500ms oder 2s
control-wrong = „{ $value }“ passt nicht: { $possible }.
control-value = { $what }, Wert
control-value-in = { $what }, Wert in { $unit }
control-law = { $what }, Verteilung
control-a-delay = eine Dauer wie 20ms

## The stage

stage-behind = Läuft mit { $speed } des gewählten Tempos
stage-goal = Simuliert bis { $time }
stage-full = Vollbild
stage-view = Ansicht
stage-zoom-out = Verkleinern
stage-zoom-out-key = Verkleinern (−)
stage-zoom-in = Vergrößern
stage-zoom-in-key = Vergrößern (+)
stage-tidy = Ordnen und einpassen
stage-tidy-key = Alle Knoten zurück an ihren Platz (0)
stage-is = Cluster: { $nodes } und { $clients }
compare-run = Lauf B
stage-lost = Verloren
stage-select = Wählen
stage-select-about = Klicke auf einen Knoten, eine Nachricht oder eine Störung, um hineinzusehen.
stage-more = Mehr
stage-tools = Werkzeuge für Störungen
stage-board = Datentafel
stage-board-choice = Angezeigte Datentafel
stage-divider = Trennlinie zwischen Karte und Datentafel
stage-box = { $name }, enthält { $servers }
aim-keys = Leertaste wählt, Enter trennt.
aim-lasts = für
aim-name = { $what }, bereit
aim-apply = Anwenden
menu-look = Hineinsehen
menu-more = Mehr, mit Werten …
menu-name = Was mit { $what } geht
menu-link = Verbindung { $a } – { $b }
menu-all = { $what }, überall
menu-cut-off = Vom Rest abschneiden
faults-lasts-hint = bis geheilt, oder 2s, 500ms …
faults-kinds = Arten von Störungen
faults-aim = Auf der Bühne zielen
faults-apply = Jetzt anwenden
faults-now = Es passiert in diesem Moment des Laufs und gehört zum Link.
faults-no-message = Gerade ist keine Nachricht unterwegs.
faults-message = Nachricht
faults-side = Eine Seite
faults-link = Zwei Knoten, oder einer für alle seine Verbindungen

## The transport and the time line

state-simulating = simuliert
state-playing = läuft
state-breakpoint = an einem Haltepunkt
state-end = Ende des Laufs
state-start = am Anfang
state-violation = an einer Verletzung
state-paused = angehalten
transport-start = Zurück zum Anfang
transport-back = Voriges Ereignis
transport-back-key = Voriges Ereignis (Links)
transport-pause = Anhalten
transport-play = Starten
transport-play-key = Starten, anhalten (Leertaste)
transport-on = Nächstes Ereignis
transport-on-key = Nächstes Ereignis (Rechts)
breaks-title-key = Haltepunkte (B)
transport-events = { $count ->
    [one] { $count } Ereignis
   *[other] { $count } Ereignisse
 }
transport-previous = Vorige sehenswerte Stelle (,)
transport-next = Nächste sehenswerte Stelle (.)
transport-mark = Marke { $number } von { $all }
transport-speed = Tempo
timeline-and = {" und "}
timeline-remove = { $what } aus dem Lauf nehmen
fault-remove = Aus dem Lauf nehmen
timeline-fault = Störung: { $what }, ab { $from }
timeline-fault-to = Störung: { $what }, von { $from } bis { $to }
timeline-name = Zeitleiste
timeline-most = höchstens { $count } in { $time }
branches-title = Zweige
branches-first = Verlauf: { $name }
branches-leaving = Verlauf: { $name }, zweigt bei { $time } ab
violations-title = Verletzungen
violations-none = keine
violations-count = { $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
}
violations-breaches = { $count }× Invariante verletzt
violations-one = Verletzung { $number } von { $all }{ $run ->
    [none] {""}
   *[other] {" "}in { $run }
}, { $time }
violations-breach = Verletzte Invariante { $number } von { $all }{ $run ->
    [none] {""}
   *[other] {" "}in { $run }
}, { $time }

## Breakpoints

breaks-none = keine
breaks-active = { $count } von { $all } aktiv
breaks-about = Ein Lauf hält an, sobald einer davon zutrifft.
breaks-edit = Ändern
breaks-remove = Haltepunkt { $number } entfernen: { $what }
breaks-one = Haltepunkt { $number }: { $what }
breaks-one-at = Haltepunkt { $number }: { $what }, { $time }
breaks-any-node = an jedem Knoten
breaks-instant = Zeitpunkt
breaks-arrives = { $what } kommt an
breaks-side = Richtung
breaks-above = steigt über
breaks-below = fällt unter
breaks-limit = Grenzwert
breaks-choose = Wählen …
breaks-grade = Was daraus wird
breaks-share = Von 100 Anfragen
breaks-within = Beantwortet in
breaks-label = Was davon
breaks-value = Wird zu
breaks-now = jetzt { $value }
breaks-add = Hinzufügen
breaks-change = { $number } ändern
breaks-form = Ein Haltepunkt

## The event log

events-filter = Filter
events-looking = Sucht …
events-none-such = So ein Ereignis gibt es nicht.
events-none = Davon ist noch nichts passiert.
events-follow = Zum Cursor
events-search = Ereignisse suchen
events-any-node = Alle Knoten
events-name = Ereignisse, die neuesten zuerst
events-at = { $time }, Ereignis { $number }

## The inspector

inspector-about = Klicke auf einen Knoten, eine Nachricht oder eine Störung, um hineinzusehen. Oder wähle hier einen Knoten:
inspector-faults = Störungen in diesem Lauf:
changed-before = vorher:
node-caption = Auf der Bühne
changed-now = gerade eben
changed-ago = vor { $time }
changed-nothing = Es hat nichts geändert, was hier zu sehen ist.
changed-title = Letztes Ereignis
branch-missing = Diesen Zweig gibt es nicht mehr.
branch-leaves = Zweigt ab von
branch-show = Zeigen
branch-delete = Löschen
branch-shown = zu sehen
branch-kept = im Hintergrund
branch-reached = Simuliert bis
compare-end = Wieder ein Lauf
branch-all = Verläufe:
breach-none = In diesem Lauf wurde keine Invariante verletzt.
breach-excused = entschuldigt, denn sie setzt voraus: { $what }
breach-title = Eine Invariante ist verletzt
breach-invariant = Invariante
breach-then = genau dann
breach-now = zur gezeigten Zeit
breach-states = Zustände der Knoten
witness-none = In diesem Lauf lässt sich jede Antwort erklären.
witness-draw = Operationen zeigen
why-title = Warum ist das eine Verletzung?
console-field = { $node } fragen: { $usage }
console-ask = Fragen
console-answers = Antworten, die neueste zuletzt
console-title = Konsole
console-at = fragt bei { $node }
console-type = Tippe { $usage }. Um einen Befehl später zu senden, hänge eine Zeit wie „at 12s“ an.
fault-gone = Diese Störung gehört nicht mehr zum Lauf.
fault-to-end = Ende des Laufs
fault-from = Ab
fault-heal = Jetzt heilen
fault-about = Heilen beendet sie in diesem Moment. Nimmst du sie heraus, entsteht der Lauf neu, als hätte es sie nie gegeben.
fault-chaos = Das Chaos des Szenarios hat sie aus dem Seed gemacht.
fault-active = wirkt
fault-over = wirkt nicht
fault-effect = Wirkung
fault-no-effect = keine: { $why }
fault-no-target = ihr Ziel war nicht da
guide-name = Dieser Lauf
guide-first = Zum ersten Mal hier?
guide-start = An einem Knoten schreiben, an einem anderen lesen
inside-left = noch { $left } von { $whole }
inside-timers = Timer
inside-no-sync = kein Sync läuft
inside-next-sync = nächster Sync { $time }
inside-unsynced = { $count } nicht auf der Platte, { $sync }
inside-disk-title = Speicher und Platte
inside-memory = Speicher
inside-disk = Platte
inside-synced = Alles ist auf der Platte.
inside-ahead = { $time } vor
inside-behind = { $time } nach
inside-true-time = geht richtig
inside-clock-off = Eigene Uhr geht { $off }
inside-true = wahr
inside-clock = Uhr
inside-own-clock = Eigene Uhr
inside-life = { $number }. Leben
inside-lost = { $count ->
    [one] { $count } Schreibvorgang
   *[other] { $count } Schreibvorgänge
} verloren
inside-since = { $life } seit { $time }
inside-down = abgestürzt seit { $time }
inside-lives = Leben
link-partition = durch eine Partition getrennt
link-well = in Ordnung
link-cut = getrennt
link-flap = mal da, mal weg
link-loss = Verluste
link-duplicate = Duplikate
link-reorder = vertauscht
link-latency = Latenz
link-bandwidth = Bandbreite
link-title = Verbindung
message-flying = unterwegs
message-lost = verloren
message-unsent = noch nicht gesendet
message-gone = nicht mehr unterwegs
message-arrives = Kommt an
message-takes = Braucht
message-from = Von
message-to = An
message-sent = Gesendet
message-drop = Verwerfen
message-delay = Verzögern
message-duplicate = Verdoppeln
node-serving = In Arbeit
node-waiting = Wartend
node-log-disk = Was auf seiner Platte liegt. Was committet ist, erfährt er wieder.
node-log-solid = Gefüllt: committet, soweit dieser Knoten weiß.
node-log-dashed = Gestrichelt
node-log-open = noch nicht.
node-on-disk = Auf seiner Platte

## The verdict, and why it is so

verdict-why = Warum?
verdict-cost = Der Preis
sheet-back = Zur Bühne
sheet-violation = Verletzung { $number } von { $all }
sheet-previous = Vorige Verletzung
sheet-next = Nächste Verletzung
why-go = Zu { $number }, { $time }
why-undecided = nicht entschieden
why-promised = eingehalten, garantiert
why-kept = eingehalten
why-found = { $count } gefunden
why-less = Weniger verlangen
why-until = bis { $time }
why-model = Konsistenzmodell
why-before = Davor springen
why-order = Muss davor kommen
why-missed = Hat etwas Geschriebenes verpasst
lanes-transaction = Transaktion
lanes-write = Geschrieben
lanes-read = Gelesen, mit Wert
lanes-open = Ohne Antwort
lanes-order = Längste Reihenfolge, die aufgeht
lanes-name = Operationen um die Verletzung
lanes-fault = { $what }, ab { $time }
lanes-hidden = { $count } Op.
lanes-gap = { $number } las { $value }
lanes-gap-yet = { $held }, aber { $number } las { $value }
lanes-gap-short = nicht { $value }
lanes-no-order = In der Zeit, die da war, fand sich keine Reihenfolge für die anderen.
lanes-held = Wert von { $key }, wenn die Operationen entlang der Linie wirken. { $fit } von { $count } Operationen darauf passen.
lanes-held-short = { $key } entlang der Linie. { $fit } von { $count } passen.

## What a partition cost

cap-running = Die anderen Einstellungen laufen, { $share }
cap-of = von { $all }
cap-answered = Rechtzeitig beantwortet
cap-answered-at = Beantwortet, { $nodes }
cap-unasked = niemand fragte
cap-untold = unbekannt
cap-live = Laufende Server, die antworten
cap-odd = Antworten, die keine Reihenfolge erklärt
cap-differ = Verschieden beim Heilen
cap-agree = Zeit bis zur Einigkeit nach dem Heilen
cap-given = Aufgegeben
cap-partition = Partition, { $time }
cap-with-faults = Die ersten { $time } mit allen Fehlern
cap-outage = Längster Ausfall
cap-no-time = keine
cap-calm = Solange kein Fehler aktiv ist: Latenz und Konsistenz
cap-read = Lesen, Median
cap-write = Schreiben, Median
cap-gave-neither = keins von beiden
cap-gave-consistency = Konsistenz
cap-gave-availability = Verfügbarkeit
cap-gave-both = beides
cap-landed = { $run }: { $answered } der Anfragen beantwortet, { $explained } der Antworten erklärt.
cap-axis-silent = manche Knoten stumm
cap-axis-live = alle Knoten antworten
cap-axis-order = eine Reihenfolge
cap-axis-every = erklärt alles
cap-axis-some = manche Antworten
cap-axis-odd = widersprechen
cap-sentence = In einem Satz
cap-where = Wo die Läufe landeten, ab { $time }
cap-quoted = „{ $what }“
cap-said = Oft gesagt
cap-violation = Eine Verletzung zeigen
cap-said-title = Oft gesagt, und was stimmt

## Many seeds

grade-kept = eingehalten
grade-broken = verletzt
grade-undecided = nicht entschieden
grade-unpromised = nicht garantiert
grade-excused = Voraussetzung verletzt
sweep-run = Starten
sweep-again = Noch einmal
sweep-own-thread = im Thread der Seite
sweep-workers = mit { $count ->
    [one] { $count } Worker
   *[other] { $count } Workern
}
sweep-running = { $count } von { $all } fertig, { $where }
sweep-cancelled = Abgebrochen nach { $count } von { $all }
sweep-done = Alle { $all } fertig, { $where }
sweep-count = Wie viele
sweep-progress = Fertige Seeds
sweep-about = Dieses Szenario mit einem Seed nach dem anderen: wie sehr seine Zahlen und Urteile vom Zufall abhängen. Jeder Balken lässt sich als Lauf öffnen.
sweep-first = Der erste Lauf ist unterwegs.
sweep-name = Lauf über viele Seeds
sweep-promises = Was aus den Garantien wurde
sweep-median = Median
sweep-mean = Mittelwert
sweep-range = Kleinster bis größter Wert
sweep-median-range = Median liegt in, 95 %
sweep-runs = Läufe
sweep-seeds = Seeds
sweep-part = Bereich
sweep-bar = { $what }: { $runs }. Öffnet Seed { $seed }.
sweep-bar-against = { $what }: { $runs }, { $count } gegen eine Garantie. Öffnet Seed { $seed }.
sweep-bars = { $what }: ein Balken für jeden Teil des Bereichs. Pfeiltasten wandern, Enter öffnet einen Lauf.
sweep-open = Seed { $seed } öffnen
sweep-more = und { $count }
sweep-side = Das Szenario und seine Läufe
sweep-notable = Läufe, die auffallen
sweep-least = Kleinster Wert
sweep-middle = In der Mitte
sweep-most = Größter Wert
sweep-against = { $count ->
    [one] { $count } Lauf
   *[other] { $count } Läufe
} gegen eine Garantie
sweep-opened = Zuletzt geöffnet: Seed { $seed }. Die Ergebnisse bleiben, solange das Szenario bleibt.
sweep-scenario = Dieses Szenario
sweep-entry = Mit vielen Seeds (N)

## Two runs beside each other

compare-of = { $what } von { $run }
compare-end-key = Wieder ein Lauf (M)
compare-exit = Beenden
compare-differs = Worin sich die Läufe unterscheiden
compare-parameter = Parameter
compare-branch = Zweig
compare-on = an
compare-off = aus
compare-waiting = { $count ->
    [one] { $count } wartet
   *[other] { $count } warten
} bei { $node }
compare-catching = Der andere Lauf wird simuliert
compare-run-b = Lauf B: { $what }
compare-reached = Gezählt bis { $time }.
compare-numbers = Beide Läufe in Zahlen
compare-against = B gegen A
grade-never = nie garantiert
grade-assumption = Voraussetzung verletzt
compare-no-promise = keine solche Garantie
compare-curve = Latenz, Anteil beantworteter Operationen
compare-no-curve = Latenz: noch keine Werte
compare-within = 99 % beantwortet in { $time }
compare-ever = { $share } überhaupt beantwortet
compare-no-values = keine Werte
compare-curves = Latenz: { $a } in A, { $b } in B
compare-breaches = { $count }× Invariante verletzt
compare-unanswered = { $count } ohne Antwort
compare-answered = alle beantwortet
compare-slowest = Die langsamsten 1 % brauchten { $time } oder mehr.
compare-no-answer = Noch keine Antwort.
compare-go = Dorthin
compare-part = Erster Unterschied
compare-part-about = Ab hier sind sie verschieden.
compare-begin = Einen zweiten Lauf danebenlegen (M)
compare-fork = Ab diesem Moment ein anderer Verlauf (F)

## Charts

charts-table = { $what }: als Tabelle
charts-warm-up = Aufwärmen bis { $time }: in den Diagrammen zu sehen, in den Summen nicht dabei.
charts-read = { $what } bei { $time }: { $values }
charts-play = Drücke auf Starten
split-map = Wer was hat
split-moved = bisher
split-theory = in der Theorie
split-modulo = Hash modulo N
split-moves = Umgezogene Schlüssel
split-wrong = An den Falschen geschickt
split-load = Last pro Shard
split-more = Und { $count } mit weniger.
split-even = gleich { $share }
split-field = Gesuchter Schlüssel
split-nobody = niemand
split-owner = Besitzer
split-copies = Kopien
split-heir = Zieht um zu
split-look = Schlüssel suchen
split-key = Schlüssel

## The space-time diagram

save-diagram-svg = Diagramm (SVG)
save-diagram-png = Diagramm (PNG)
save-stage-svg = Bühne (SVG)
save-stage-png = Bühne (PNG)
save-shiviz-log = Log für ShiViz
save-charts = Diagramme (CSV)
save-numbers = Zahlen (Prometheus)
spacetime-name = Raum-Zeit-Diagramm: { $events ->
    [one] { $events } Ereignis
   *[other] { $events } Ereignisse
} ab { $time }. Links und rechts gehen an der Linie eines Knotens entlang, hoch und runter folgen einer Nachricht, Plus und Minus zoomen, Enter geht dorthin.
spacetime-view = Ausschnitt der Zeit
spacetime-earlier = Früher
spacetime-later = Später
spacetime-more = Mehr Zeit
spacetime-less = Weniger Zeit
spacetime-cut = Hier passiert zu viel: Zoome hinein.
why-none = Wähle ein Ereignis im Diagramm aus: Hier steht dann, was dazu geführt hat.
why-past = { $number } von { $events ->
    [one] { $events } Ereignis
   *[other] { $events } Ereignissen
} bisher in diesem Ausschnitt könnten es beeinflusst haben. Die anderen { $others } sind blass.
why-faults = Störungen
why-lamport = Lamport-Uhr
why-vector = Vektoruhr
why-own = Eigene Uhrzeit
why-event = Warum? { $who } { $what }
why-older = Ältere Ursachen
why-causes = Ursachen, die älteste zuerst
why-here = Zu diesem Moment
why-all = Alles zeigen
why-clocks = Die Uhren zählen ab dem linken Rand des Diagramms.
why-unknown = hier nicht bekannt

## Terms of the glossary, as they are written in labels and sentences: all forms, in small letters

explained-acknowledged = bestätigt, bestätigte, bestätigten, bestätigter, bestätigtes
explained-anti-entropy = anti-entropie, abgleich
explained-append-entries = appendentries
explained-backoff = backoff
explained-ballot = ballot, runde
explained-checkquorum = checkquorum
explained-clock-drift = uhrendrift, drift der uhr, drift der uhren
explained-clock-skew = uhrenabweichung, uhr verstellt
explained-commit-wait = commit wait
explained-committed = committet, committete, committeten, committetes
explained-disk-sync = sync der platte
explained-election-timeout = wahl-timeout, wahl-timeouts
explained-epoch = epoche, epochen
explained-fencing-token = token, tokens, fencing-token
explained-generation-stamp = generation stamp
explained-gossip = gossip
explained-heartbeat = heartbeat, heartbeats
explained-hot-key = hot key
explained-incarnation = inkarnation
explained-install-snapshot = installsnapshot
explained-invariant = invariante, invarianten
explained-latency = latenz
explained-lease = lease, leases
explained-linearizable = linearisierbar, linearizable
explained-open-loop = open loop
explained-oplog = oplog, oplogs
explained-p99 = p99
explained-partition = partition, partitionen
explained-prevote = prevote
explained-queueing = warteschlange, warteschlangen, arbeit bei jedem server
explained-quorum = quorum, mehrheit, majority
explained-read-concern = read concern
explained-read-index = readindex
explained-request-vote = requestvote
explained-retry = retries
explained-retry-budget = retry-budget
explained-revision = revision
explained-safe-time = safe time
explained-seed = seed
explained-session = session
explained-snapshot = snapshot
explained-stale-read = veraltet gelesen
explained-term = term, amtszeit
explained-throughput = operationen pro sekunde
explained-timeout = timeout, session-timeout, heartbeat-timeout
explained-two-choices = two choices
explained-violation = verletzung, verletzungen, verletzt
explained-virtual-nodes = virtuelle knoten
explained-watch = watch, watches, watch-ereignisse
explained-write-concern = write concern
explained-znode = znodes
explained-zxid = zxid

## Über dieses Modell

fidelity-title = Über dieses Modell
fidelity-follows = { $name }. Vorbild: { $follows }.
fidelity-assumptions = Was das Modell annimmt
fidelity-omissions = Was es weglässt
fidelity-sources = Quellen
fidelity-english = Diese Hinweise gibt es nur auf Englisch.
fidelity-loading = Wird geladen …
fidelity-unavailable = Die Hinweise konnten nicht geladen werden. Prüfe die Verbindung und öffne den Dialog erneut.

## Neustartdauer

rail-restart-time = Neustartdauer
rail-restart-time-about = So lange braucht der Prozess eines Servers nach einem Absturz zum Starten. Bis dahin lehnt er Verbindungen ab.
