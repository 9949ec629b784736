# Messages for the page around a run: the verdict bar, notices, breakpoints, links and files.

## Panels

page-to-stage = Zur Simulation springen
log-all = Alle
log-notable = Wichtig
log-faults = Störungen und Aktionen
log-lost = Verloren
log-failed = Fehlschläge

## Numbers and settings

count-nodes = { $count } Knoten
speed-real = Echtzeit
speed-slower = 1/{ $count } Echtzeit
speed-times = { $speed } Echtzeit
value-other = Gib einen gültigen Wert ein.

## Probability distributions and their parameters

distribution-constant = Konstant
distribution-uniform = Gleichverteilt
distribution-log-normal = Log-normal
distribution-exponential = Exponentiell
distribution-normal = Normal
distribution-pareto = Pareto
distribution-value = Wert
distribution-min = min
distribution-max = max
distribution-median = Median
distribution-sigma = Sigma
distribution-mean = Mittelwert
distribution-sd = Standardabw.
distribution-scale = Skala
distribution-shape = Form

## Metrics

measured-operations-ok = Erfolgreiche Anfragen
measured-operations-failed = Fehlgeschlagene Anfragen
measured-operations-timed-out = Anfragen mit Timeout
measured-operations-unanswered = Unbeantwortete Anfragen
measured-longest-write-outage-ms = Längster Schreibausfall (ms)
measured-faults-without-leader = Störungen, die keinen Leader fanden
measured-latency-by-outcome-ms-ok-p50 = Median der Latenz bei Erfolg (ms)
measured-latency-by-outcome-ms-ok-p99 = p99-Latenz bei Erfolg (ms)
measured-latency-by-outcome-ms-failed-p50 = Median der Latenz bei Fehlschlag (ms)
measured-latency-by-outcome-ms-failed-p99 = p99-Latenz bei Fehlschlag (ms)
measured-goodput-per-s = Erfolgreiche Anfragen pro Sekunde
measured-throughput-per-s = Abgeschlossene Anfragen pro Sekunde
measured-latency = Latenz, { $which ->
    [mean] Mittelwert
    [max] Höchstwert
   *[other] { $which }
} (ms)
measured-latency-intended = Latenz ab geplantem Start, { $which ->
    [mean] Mittelwert
    [max] Höchstwert
   *[other] { $which }
} (ms)

## The verdict bar. The "-short" texts are for phones.

# These two qualify the title of a cell, as in "0% answered, assumption not met".
graded-broken = Garantie verletzt
graded-excused = Annahme nicht erfüllt

## Instructions for the active fault tool

aim-line = Zieh eine Linie oder wähle die Knoten einer Seite.
aim-side = Trennt { $nodes } von den übrigen Knoten.
aim-side-clients = Trennt { $nodes } von den übrigen Knoten und Clients.
aim-parts-nothing = Alle Knoten liegen auf derselben Seite. Zieh die Linie zwischen ihnen hindurch.

## Notices after an edit

done-none-healed = Es gibt keine Störung zu beheben.
done-all-healed = Alle Störungen behoben.
done-fault-out = Störung entfernt.
done-asked = Anfrage hinzugefügt. Starte den Lauf, um die Antwort zu sehen.
undone = Rückgängig gemacht.
undone-what = Rückgängig gemacht: { $what }
redone = Wiederhergestellt.
redone-what = Wiederhergestellt: { $what }
refused = Diese Änderung ist in diesem Lauf nicht möglich.
# $why is a lowercase clause from problems.ftl.
refused-fault = Durch diese Änderung würde eine Störung ungültig: { $why }.
refused-action = Durch diese Änderung würde eine Aktion ungültig: { $why }.
anew-same-seed = Lauf mit demselben Seed neu gestartet.
anew-other-seed = Lauf mit neuem Seed gestartet.
anew-algorithm = Algorithmus gewechselt und neuen Lauf gestartet.
anew-of-many = Lauf mit Seed { $seed } aus dem Sweep geöffnet.

## A node's console

console-run-ended = Der Lauf ist zu Ende. Spule zurück oder verlängere ihn, um weiterzumachen.

## Breakpoints and automatic pauses

# $what is a complete sentence.
stop-here = { $what } Der Lauf ist angehalten.
stop-beside = In Lauf B: { $what } Der Lauf ist angehalten.
break-stopped = Bei { $time } von Breakpoint { $number } angehalten: { $what }.
break-time = Zeit
break-fact = Knotenzustand
break-on-notable = Ein wichtiges Ereignis tritt ein
break-on-fault = Eine Störung beginnt oder endet
break-on-failed = Eine Anfrage schlägt fehl
break-on-lost = Eine Nachricht geht verloren
break-on-start = Ein Knoten startet
break-on-timer = Ein Timer läuft ab
break-on-arrive = Eine Nachricht kommt an
break-on-served = Ein Knoten schließt eine Aufgabe ab
break-on-synced = Ein fsync ist abgeschlossen
break-on-broken = Eine Verbindung bricht ab
break-on-any = Beliebiges Ereignis
break-at = Bei { $time }
break-at-node = { $what } ({ $node })
break-rises = Die Metrik „{ $what }“ steigt über { $limit }
break-falls = Die Metrik „{ $what }“ fällt unter { $limit }
break-becomes = { $node }: { $what } wird { $value }
break-answered = { $share } % der Anfragen in höchstens { $time } beantwortet
break-wants-time = Gib eine Zeit ein, etwa 2,5 s.
break-wants-event = Wähle ein Ereignis.
break-wants-limit = Gib eine Zahl als Schwellenwert ein.
break-wants-value = Gib den Wert ein, auf den gewartet werden soll.
break-of-promise = Garantie
break-of-answers = Antwortzeit
# The options for the grade that a guarantee's breakpoint waits for. The first matches any grade but "Held".
break-violated = Gilt nicht (egal warum)
break-kept = Eingehalten
break-though-promised = Verletzt
break-excused = Annahme nicht erfüllt
break-never-promised = Nicht garantiert
break-wants-promise = Wähle eine Garantie.
break-wants-share = Gib einen Prozentsatz und eine Zeit ein, etwa 99 und 200 ms.

## Branches and comparisons

branch-main = Hauptlauf
branch-begun = Zweig erstellt. Deine Änderungen gelten ab jetzt nur für diesen Zweig.
branch-left = Zweig „{ $name }“ erstellt. Der ursprüngliche Lauf bleibt unverändert.
branch-not-named = Dieser Name ist schon vergeben oder zu lang.
branch-deleted = Zweig gelöscht.
beside-broke = In Lauf B: { $what }
beside-same = Bisher sind beide Läufe gleich.

## Opening and sharing links

link-none = Das ist kein netsplit-Link.
link-differs = Dieser Link stammt aus einer anderen Version von netsplit. Der Lauf weicht deshalb vom geteilten ab.
link-unknown = Szenario nicht gefunden
link-unknown-why = In der Galerie heißt kein Szenario „{ $name }“.
link-no-gallery = Die Galerie konnte nicht geladen werden.
link-unfit = Dieses Szenario lässt sich nicht öffnen
link-unfit-why = „{ $name }“ ist für diese Version von netsplit kein gültiges Szenario.
link-cut-short = Dieser Link ist unvollständig
link-cut-short-why = Das Ende des Links fehlt. Chat- und Mailprogramme schneiden lange Links manchmal ab. Kopiere den ganzen Link oder lass ihn dir noch einmal schicken.
link-newer = Dieser Link braucht eine neuere Version von netsplit
link-newer-why = Lade die Seite neu, um nach einem Update zu suchen.
link-garbled = Dieser Link ist beschädigt
link-garbled-why = Einige Zeichen im Link wurden verändert. Das passiert bei langen Links manchmal in Chat- und Mailprogrammen. Kopiere den Link noch einmal oder bitte um einen neuen.
link-invalid = Dieser Link enthält ein ungültiges Szenario
link-invalid-why = Der Link ist intakt, aber das Szenario darin enthält Fehler.
link-too-long = Dieser Link ist zu lang
link-too-long-why = Das Szenario in diesem Link überschreitet die zulässige Größe.
link-more = und { $count } weitere
timeline-more-faults = { $count ->
    [one] { $fault } und 1 weiterer Fehler
   *[other] { $fault } und { $count } weitere Fehler
}
holds-scenario = System
holds-seed = { $algorithm }, Seed { $seed }
holds-moment = Position
holds-event = { $time }, Ereignis { $event }
holds-hash = Trace-Hash
holds-code = Code
holds-code-version = Enthalten, wie zuletzt ausgeführt

## Loading a scenario from another site

source-not-fetched = Dieses Szenario konnte nicht geladen werden
source-https = Die URL muss mit https:// beginnen.
source-silent = { $host } hat nicht geantwortet oder lässt andere Websites die Datei nicht lesen. Der Server muss den Header Access-Control-Allow-Origin senden, wie GitHub bei Raw-Dateien und Gists.
source-status = { $host } hat mit HTTP-Status { $number } geantwortet.
source-broke-off = Der Download von { $host } wurde unterbrochen.
source-large = Die Datei überschreitet das Limit von { $number } KiB für ein Szenario.
source-no-text = Die Datei von { $host } ist leer oder kein UTF-8-Text. Wenn sie JSON oder YAML enthält, speichere sie als UTF-8.

## Copying, saving and downloading

copy-done = Kopiert.
copy-refused = Dein Browser hat das Kopieren blockiert. Markiere den Text und kopiere ihn selbst.
save-done = { $name } ist gespeichert.
save-progress = { $name } wird gespeichert …
save-for-shiviz = { $name } gespeichert. Öffne die Datei in ShiViz mit dem voreingestellten Parser-Ausdruck: { $parser }
save-refused = Dein Browser hat den Download blockiert.
save-page = { $name } gespeichert. Du kannst die Datei offline in jedem Browser öffnen.
save-no-page = Die Offline-Seite konnte nicht gespeichert werden, weil sich einige ihrer Dateien nicht laden ließen.
fetch-waits = Wird geladen …
fetch-updated = netsplit wurde aktualisiert und wird neu geladen …
fetch-failed = Ein Teil von netsplit konnte nicht geladen werden. Prüfe deine Verbindung und versuche es noch einmal.
share-in-percent = { $percent } %
