# What the page says around a run: titles of panels, lines at its lower edge, the cells under the stage, words on the stage.

## Panels

page-to-stage = Zur Bühne
log-all = Alle
log-notable = Wichtig
log-lost = Verloren
log-failed = Fehlschläge

## Numbers and settings

count-nodes = { $count } Knoten
count-faults = { $count ->
    [one] 1 Störung
   *[other] { $count } Störungen
}
speed-real = Echtzeit
speed-slower = 1/{ $count } der Echtzeit
speed-times = { $speed } Echtzeit
value-other = hier gehört etwas anderes hin
law-constant = Konstant
law-uniform = Gleichverteilt
law-log-normal = Log-normal
law-exponential = Exponentiell
law-normal = Normal
law-pareto = Pareto
law-value = Wert
law-min = min
law-max = max
law-median = Median
law-sigma = Sigma
law-mean = Mittelwert
law-sd = Streuung
law-scale = Skala
law-shape = Form
measured-operations-ok = Beantwortete Operationen
measured-operations-failed = Fehlgeschlagene Operationen
measured-operations-timed-out = Operationen mit Timeout
measured-operations-unanswered = Operationen ohne Antwort
measured-longest-write-outage-ms = Längste Zeit ohne erfolgreichen Schreibzugriff (ms)
measured-goodput-per-s = Beantwortet pro Sekunde
measured-throughput-per-s = Abgeschlossen pro Sekunde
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

## The cells under the stage

cell-answered = { $count ->
    [one] 1 Operation beantwortet
   *[other] { $count } Operationen beantwortet
}
cell-answered-short = { $count } beantwortet
cell-failed = { $count ->
    [0] Keine fehlgeschlagen.
   *[other] { $count } fehlgeschlagen oder mit Timeout.
}
cell-failed-open = { $count ->
    [0] Keine fehlgeschlagen
   *[other] { $count } fehlgeschlagen oder mit Timeout
}, { $all } unterwegs.
cell-failed-waiting = { $count ->
    [0] Keine fehlgeschlagen
   *[other] { $count } fehlgeschlagen oder mit Timeout
}, { $all } noch offen.
graded-broken = garantiert
graded-excused = entschuldigt
cell-broken = Verletzt bei { $time }: { $what }
cell-breaches = { $count ->
    [one] 1 Verletzung
   *[other] { $count } Verletzungen
}
cell-violations = { $count ->
    [0] Nichts verletzt
    [one] 1 Verletzung
   *[other] { $count } Verletzungen
}
cell-served = { $span ->
    [run] Ganzer Lauf
   *[second] Letzte Sekunde
}: { $share } beantwortet
cell-served-short = { $share } bedient
cell-requests = { $count } von { $all } Anfragen{ $asked ->
    [0] .
   *[other] , { $asked } offen.
}
cell-unanswered = { $span ->
    [run] Ganzer Lauf
   *[second] Letzte Sekunde
}: keine Antwort
cell-unanswered-short = Keine Antwort
cell-unasked = { $span ->
    [run] Ganzer Lauf
   *[second] Letzte Sekunde
}: keine Anfrage
cell-unasked-short = Keine Anfrage
cell-waiting = { $count ->
    [0] Kein Client wartet.
    [one] 1 Operation wartet.
   *[other] { $count } Operationen warten.
}
cell-parted = Seit { $time } geteilt
cell-parted-short = Geteilt { $time }
cell-also = { $sides }; außerdem { $faults }
cell-no-faults = Keine aktive Störung
cell-data-lost = Daten verloren
cell-lost-writes = { $count ->
    [one] 1 Schreibvorgang verloren
   *[other] { $number } Schreibvorgänge verloren
}
cell-messages = { $count ->
    [0] Keine Nachricht ist unterwegs.
    [one] 1 Nachricht ist unterwegs.
   *[other] { $count } Nachrichten sind unterwegs.
}
cell-faults = { $count ->
    [one] 1 Störung wirkt
   *[other] { $count } Störungen wirken
}
cell-down = { $count } Knoten ausgefallen

## The armed tool

aim-receiver = Von { $nodes }. Klicke auf den Empfänger.
aim-other-end = { $nodes } ist gewählt. Klicke auf das andere Ende, oder noch einmal auf { $nodes } für alle seine Verbindungen.
aim-line = Zieh eine Linie, oder wähle Kasten oder Knoten.
aim-side = { $nodes } auf der einen Seite, der Rest auf der anderen.
aim-side-clients = { $nodes } auf der einen Seite; der Rest, auch die Clients, auf der anderen.
aim-parts-nothing = Alle Knoten liegen auf derselben Seite der Linie.
spared-none-down = Alle Knoten laufen: Es gibt nichts neu zu starten.
spared-down = Schon abgestürzt: { $nodes }.
spared-still = Schon abgestürzt oder angehalten: { $nodes }.
spared-others = { $nodes } und { $count ->
    [one] { $count } weiterer
   *[other] { $count } weitere
 }
target-all = alle

## What was done to the run

done-none-healed = Es gibt nichts zu heilen.
done-all-healed = Alle Störungen sind behoben.
done-fault-out = Die Störung ist aus dem Lauf entfernt.
done-asked = Angefragt. Lass den Lauf weitergehen, dann siehst du die Antwort.
undone = Rückgängig gemacht.
undone-what = Rückgängig gemacht: { $what }
redone = Wiederholt.
redone-what = Wiederholt: { $what }
refused = Das passt hier nicht.
refused-fault = Das geht nicht mit den Störungen dieses Laufs: { $why }.
refused-action = Das geht nicht mit dem, was in diesem Lauf getan wird: { $why }.
anew-same-seed = Neu gestartet, mit demselben Seed.
anew-other-seed = Neu gestartet, mit einem anderen Seed.
anew-algorithm = Ein anderer Algorithmus, von Anfang an.
anew-of-many = Einer der vielen Läufe, mit Seed { $seed }.

## The console of a node

console-usage = { $others } oder { $last }
console-try = Unbekannter Befehl. Versuch es mit { $usage }. Um einen Befehl später zu senden, hänge eine Zeit wie „at 12s“ an.
console-no-instant = „{ $when }“ ist kein Zeitpunkt wie 12.5s
console-no-node = { $node } gibt es nicht.
console-no-client = Es gibt keinen Client, der fragen könnte.
console-run-ended = Der Lauf ist zu Ende. Spule zurück oder verlängere ihn, um weitere Anfragen zu senden.

## Where the playback stops

stop-here = { $what } Angehalten.
stop-beside = In B: { $what } Angehalten.
break-stopped = Angehalten bei { $time }. Haltepunkt { $number }: { $what }.
break-time = Zeit
break-fact = Zustand eines Knotens
break-on-notable = Etwas Wichtiges passiert
break-on-fault = Eine Störung beginnt oder endet
break-on-failed = Eine Operation schlägt fehl
break-on-lost = Eine Nachricht geht verloren
break-on-start = Ein Knoten startet
break-on-timer = Ein Timer läuft ab
break-on-arrive = Eine Nachricht kommt an
break-on-served = Eine Arbeit ist erledigt
break-on-synced = Geschriebenes ist auf der Platte
break-on-broken = Ein Stream bricht ab
break-on-any = Ein Ereignis
break-at = Bei { $time }
break-at-node = { $what } ({ $node })
break-rises = { $what }: mehr als { $limit }
break-falls = { $what }: weniger als { $limit }
break-becomes = { $node }: { $what } wird { $value }
break-answered = { $share } % in höchstens { $time } beantwortet
break-wants-time = Sag, wann, zum Beispiel 2,5 s.
break-wants-event = Wähle ein Ereignis.
break-wants-limit = Sag, welche Zahl die Grenze ist.
break-wants-value = Sag, was daraus werden soll.
break-of-promise = Garantie
break-of-answers = Antworten in der Zeit
break-violated = gilt nicht mehr
break-kept = gilt
break-though-promised = ist verletzt, obwohl garantiert
break-excused = ist verletzt, durch einen Fehler entschuldigt
break-never-promised = gilt nicht, war nie garantiert
break-wants-promise = Wähle eine Garantie.
break-wants-share = Sag, wie viele von 100 Anfragen, und die Zeit: 99 und 200 ms.

## Branches, and two runs side by side

branch-main = Hauptlauf
branch-begun = Ab hier ein eigener Zweig: Was du änderst, bleibt in ihm.
branch-left = Ein Zweig: { $name }. Der Lauf, wie er war, bleibt daneben erhalten.
branch-not-named = Ein anderer Zweig heißt schon so, oder der Name ist zu lang.
branch-deleted = Der Zweig ist gelöscht.
beside-broke = In B: { $what }
beside-same = Bisher sind beide Läufe gleich.

## Links

link-none = Das ist kein Link zu einem Lauf.
link-differs = Dieser Link stammt aus einer anderen Version: Der Lauf ist nicht genau der, der geteilt wurde.
link-unknown = Dieses Szenario gibt es nicht
link-unknown-why = In der Galerie heißt kein Szenario „{ $name }“.
link-no-gallery = Die Galerie konnte nicht geladen werden.
link-unfit = Dieses Szenario lässt sich nicht öffnen
link-unfit-why = Was in „{ $name }“ steht, passt nicht zu dieser Version von netsplit.
link-cut-short = Dieser Link ist abgeschnitten
link-cut-short-why = Sein Ende fehlt. Lass ihn dir noch einmal geben, oder kopiere ihn ganz. Chat- und Mailprogramme kürzen oder zerteilen lange Links manchmal.
link-newer = Dieser Link stammt aus einem neueren netsplit
link-newer-why = Lade die Seite neu: Vielleicht gibt es schon eine neue Version.
link-garbled = Dieser Link wurde unterwegs verändert
link-garbled-why = Einige Zeichen sind nicht mehr, wie sie waren. Chat- und Mailprogramme kürzen oder zerteilen lange Links manchmal.
link-invalid = Was in diesem Link steht, kann nicht laufen
link-invalid-why = Der Link ist vollständig, aber was in ihm steht, ist kein gültiges Szenario.
link-too-long = Dieser Link ist zu lang
link-too-long-why = In ihm steht mehr, als ein Szenario haben darf.
link-more = und { $count } weitere
holds-scenario = Szenario
holds-seed = { $algorithm }, Seed { $seed }
holds-moment = Moment
holds-event = { $time }, Ereignis { $event }
holds-hash = Trace-Hash
embed-in-html = In den Quelltext der Seite.
embed-in-markdown = In eine Markdown-Datei von mdBook, MkDocs oder Jekyll, mit einer leeren Zeile davor und danach.
embed-in-docusaurus = In eine .mdx- oder .md-Datei.
embed-in-quarto = In eine .qmd-Datei. In der PDF-Ausgabe fehlt es.
embed-in-jupyter = In eine Codezelle. Führe sie einmal aus.
embed-in-moodle = In eine Textseite oder ein Textfeld: Werkzeuge, Quellcode. Beiträge von Studierenden dürfen keine Frames enthalten.
embed-in-canvas = In eine Seite: mit dem Knopf </> unter dem Editor.
embed-small = Klein
embed-column = Spalte
embed-wide = Breit

## A scenario from another site

source-not-fetched = Dieses Szenario konnte nicht geladen werden
source-https = Nur eine Adresse, die mit https:// beginnt, lässt sich öffnen.
source-silent = { $host } hat nicht geantwortet, oder lässt andere Websites die Datei nicht lesen (dafür muss es Access-Control-Allow-Origin senden, wie GitHub bei Raw-Dateien und Gists).
source-status = { $host } hat mit Status { $number } geantwortet.
source-nothing = { $host } hat nichts gesendet.
source-broke-off = Was { $host } gesendet hat, brach ab.
source-large = Die Datei ist größer als die { $number } KiB, die ein Szenario haben darf.
source-no-text = Was { $host } gesendet hat, ist kein Text.

## Copies, files, and parts of the program

copy-done = Kopiert.
copy-refused = Kopieren ist hier nicht erlaubt: Markiere den Text.
save-done = { $name } ist gespeichert.
save-for-shiviz = { $name } ist gespeichert. ShiViz liest die Datei mit seiner Voreinstellung, { $parser }
save-refused = Speichern ist hier nicht erlaubt.
save-page = netsplit.html ist gespeichert. Jeder Browser öffnet die Datei direkt von der Platte.
save-no-page = Diese Datei lässt sich hier nicht erstellen: Ihre Teile konnten nicht geladen werden.
fetch-waits = Dieser Teil von netsplit wird geladen.
fetch-failed = Ein Teil von netsplit konnte nicht geladen werden. Ist dieser Rechner noch online?

share-in-percent = { $percent } %
