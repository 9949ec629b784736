# Sentences and labels that every algorithm shares. Each algorithm's own are in parts/.

## States of a node

status-up = läuft
status-crashed = abgestürzt
status-kept = { $what } auf der Platte
status-paused = steht still
status-absent = noch nicht da

role-client = Client
role-server = Server
role-backend = Backend
role-balancer = Balancer
role-leader = Leader
role-follower = Follower
role-candidate = Kandidat
role-primary = Primary
role-backup = Backup
role-replica = Replikat
role-shard = Shard
role-router = Router
role-coordinator = Koordinator
fact-state = Zustand
fact-caption = Beschriftung
metric-ok = Beantwortete Operationen
metric-failed = Fehlgeschlagene Operationen
metric-waiting = Wartende Arbeit
metric-up = Laufende Server
metric-together = Server, die sich erreichen

told-alone = { $count } gespeicherte Werte, nur hier
told-lost = { $count ->
    [one] { $count } gespeicherter Wert verloren
   *[other] { $count } gespeicherte Werte verloren
}
ring-title = Ring aus Sicht dieses Knotens

## The event log

entry-fault-begins = { $what }
entry-fault-ends = Vorbei: { $what }
entry-action = { $what }
entry-operation = Anfrage: { $what }
entry-no-effect = Ohne Wirkung: { $what }
entry-lost = { $message } von { $from } an { $to } ging verloren
entry-answered-read = { $client } las { $key } = { $value }
entry-answered-write = { $client } schrieb { $key } = { $value }, bestätigt
entry-answered-delete = { $client } löschte { $key }, bestätigt
entry-answered-differs = { $client } hat { $key } nicht auf { $value } gesetzt: dort stand etwas anderes als erwartet
value-none = nichts
entry-operation-failed = Bei { $client } hat „{ $what }“ nicht geklappt: { $cause }
entry-operation-unknown = { $client } weiß nicht, ob „{ $what }“ geklappt hat: { $cause }

named-lock = die Sperre
named-lock-of = die Sperre { $name }
operation-read = { $key } lesen
operation-write = { $key } schreiben
operation-delete = { $key } löschen
operation-cas = { $key } ändern
operation-call = Arbeit erledigen lassen
operation-acquire = { $key } bekommen
operation-release = { $key } zurückgeben
operation-enqueue = etwas in { $key } legen
operation-dequeue = etwas aus { $key } nehmen
operation-append = an { $key } anhängen
operation-poll = { $key } ganz lesen
operation-add = zu { $key } addieren
operation-transfer = Geld von { $key } überweisen
operation-balances = alle Konten lesen
operation-txn = eine Transaktion ausführen
operation-remove = etwas aus { $key } entfernen
operation-insert = in { $key } tippen
operation-erase = einen Buchstaben in { $key } löschen
operation-publish = { $key } veröffentlichen
operation-deliver = Records aus { $key } verarbeiten
operation-commit = die eigene Position in { $key } committen
operation-search = nach { $key } suchen

cause-timeout = keine rechtzeitige Antwort
cause-refused = Verbindung abgelehnt oder abgebrochen
cause-error = der Server antwortete mit einem Fehler
cause-unavailable = kein Server konnte es annehmen
cause-overload = eine Warteschlange war voll
cause-client-crash = der Client selbst ist abgestürzt

## Charts

chart-throughput = Operationen pro Sekunde
chart-latency = Latenz
chart-queues = Arbeit bei jedem Server
chart-ok = ok
chart-failed = fehlgeschlagen
chart-timed-out = Timeout
chart-intended = p99 ab geplantem Start
chart-mean = Mittelwert
chart-most = Höchstwert
lane-queues = Warteschlangen
lane-failures = Fehlschläge

## Pages of their own: the gallery and the glossary

pages-nav = Seiten
pages-back = Zurück zum Lauf
pages-gallery = Galerie
pages-glossary = Glossar
pages-theme = Hell oder dunkel

gallery-title = Szenarien
gallery-find = Suche: Split Brain, Retries, CAP
search-empty = aber als am an auf aus bei beim bin da damit dann das dass dem den denn der des die dies diese doch ein eine einem einen einer eines er es etwas fur geht gibt hat ich ihr im in ist kann kommt man mir mit nach noch nur ob oder passiert sein sich sie sind so soll und uber um von vom vor war warum was wenn wer werden weshalb wie wieso wird wo wozu zu zum zur
gallery-pattern = Muster
gallery-all = Alle
gallery-topic = Thema
gallery-any-topic = Alle Themen
gallery-system = System
gallery-any-system = Alle Systeme
gallery-more = Alle { $count }
gallery-more-of = Alle { $count }: { $what }
gallery-results = Gefunden
gallery-found = { $count ->
    [one] Ein Szenario
   *[other] { $count } Szenarien
}
gallery-none = Davon handelt kein Szenario.
gallery-near = Von allem zusammen handelt kein Szenario. Diese kommen am nächsten.
gallery-stories = Geschichten
gallery-stories-about = Etwas passiert, und es wird erzählt
gallery-set-ups = Aufbauten
gallery-set-ups-about = Zum Messen und zum Ausprobieren
gallery-mistakes = Eingebaute Fehler
gallery-mistakes-about = Eine Regel ist absichtlich verletzt
gallery-seeds = Mit vielen Seeds
gallery-seeds-of = Mit vielen Seeds: { $title }
gallery-asks-load-balancing = Wohin mit der nächsten Anfrage?
gallery-asks-sharding = Wer hat diesen Schlüssel?
gallery-asks-replication = Wie viele Kopien machen Daten sicher?
gallery-asks-leader-election = Wer führt, und wer glaubt es noch?
gallery-asks-eventual-consistency = Wann sind sich alle Kopien wieder einig?
gallery-asks-time = Wessen Uhr geht richtig?

glossary-title = Glossar
glossary-about = Die Wörter dieser Seite, jedes in ein oder zwei Sätzen erklärt.
glossary-find = Begriffe suchen
glossary-none = So heißt kein Begriff.
glossary-missing = Das Glossar konnte nicht geladen werden.
glossary-also = Auch: { $names }
glossary-source = Quelle: { $source }
glossary-more = Alle, die es zeigen
glossary-open = Im Glossar

## Settings that are hardly meant

advice-timeout = Kürzer, als eine Anfrage und ihre Antwort brauchen: etwa { $trip }.
advice-heartbeat = Follower kandidieren schon vor dem nächsten Heartbeat, der alle { $heartbeat } kommt.
advice-election = Kürzer als ein Hin- und Rückweg von { $trip }: Die Wahlen nehmen kein Ende.
advice-range = Kleiner als der kleinste Wert.
advice-check = Länger als die { $interval } zwischen zwei Prüfungen.
advice-check-trip = Kürzer als ein Hin- und Rückweg von { $trip }: Jede Prüfung schlägt fehl.
advice-load = Mehr, als die Backends schaffen: das { $load }-Fache ihrer Kapazität.

## Faults that do nothing in a run

idle-clients = Hier fragt kein Client etwas an.
idle-closed = Diese Clients warten auf ihre Antwort, bevor sie wieder fragen. Eine Lastspitze bringt also keine Anfrage mehr. Open-Loop-Clients warten nicht.
idle-keys = Hier ist es egal, nach welchem Schlüssel gefragt wird.
idle-work = Hier kostet keine Arbeit Zeit.
idle-disk = Hier liegt nichts auf einer Platte.
idle-clock = Hier richtet sich niemand nach der Uhrzeit. Eine Drift der Uhr ändert auch, wie schnell Timer laufen.
idle-streams = Streams liefern alles der Reihe nach und nur einmal. Datagramme nicht.
idle-here = Bewirkt in diesem Lauf nichts.

## Servers that come and go

members-start = Eine Änderung startet den Lauf neu.
members-by-hand = Mit den Werkzeugen auf der Bühne kannst du Server während des Laufs dazunehmen oder entfernen.
members-click = Klicke auf den Server, der gehen soll.

## The verdict

verdict-kept = Nichts verletzt
verdict-undecided = Nicht entschieden
verdict-checked = { $count ->
    [one] { $count } Operation
   *[other] { $count } Operationen
 } geprüft, Ausgang ungewiss bei { $unknown }.
verdict-promised = Garantiert ist: Wer liest, bekommt den neuesten Wert.
verdict-not-promised = Hier nicht garantiert: Wer liest, kann einen älteren Wert bekommen.
verdict-broken = Garantiert war, dass das nicht passieren kann.
verdict-never-promised = Das war hier nie garantiert: Wer liest, kann einen älteren Wert bekommen.
verdict-assumption-broken = Garantiert war das nur unter einer Bedingung, und die hat dieser Lauf verletzt.

invariant-of = Invariante: { $what }
invariant-broken = Bei { $time }, Ereignis { $event }, auf { $nodes }: { $what }

judge-linearizable = Linearisierbar
judge-sequential = Sequenziell konsistent
judge-read-your-writes = Read your writes
judge-monotonic-reads = Monotonic reads
judge-monotonic-writes = Monotonic writes
judge-writes-follow-reads = Writes follow reads
judge-fresh-reads = Nichts veraltet gelesen
judge-lost-updates = Keine Lost Updates
judge-read-lasts = Was gelesen wurde, bleibt
judge-concurrent-kept = Nur wer einen Wert kannte, überschreibt ihn
judge-durable = Bestätigtes ist noch da
judge-eventual = Replikate stimmen überein
judge-live = Anfragen werden beantwortet
judge-one-holder = Nur einer hält die Sperre
judge-strict-serializable = Strikt serialisierbar
judge-strong-snapshot-isolation = Starke Snapshot Isolation
judge-serializable = Serialisierbar
judge-snapshot-isolation = Snapshot Isolation
judge-repeatable-read = Repeatable Read
judge-read-committed = Read Committed
judge-read-uncommitted = Read Uncommitted
judge-fenced = Der Speicher weist alte Tokens ab
judge-watch-gapless = Watches erfahren alles

judged-watched = Nach jedem Ereignis geprüft: Nichts spricht dagegen.
judged-kept = Nichts in { $count ->
    [one] { $count } beantworteten Operation
   *[other] { $count } beantworteten Operationen
 } spricht dagegen.
judged-undecided-budget = Die Schritte, die dafür vorgesehen waren, haben nicht gereicht.
judged-undecided-values = Ein Wert wurde zweimal unter denselben Schlüssel geschrieben. Von wem der gelesene stammt, ist nicht bekannt.
judged-undecided-nowhere = Es wurde ein Wert gelesen, den in diesem Lauf niemand geschrieben hat.
judged-undecided-session = Ein Client hat in einer Session zwei Dinge gleichzeitig getan.
judged-undecided-order = In welcher Reihenfolge die Versionen kommen, ist nicht bekannt.
judged-undecided-which = Etwas ist verletzt, aber nicht klar ist, welche von mehreren Garantien.
judged-linearizable = { $count ->
    [one] { $count } Operation, die keine Reihenfolge erklärt, bei { $time }.
   *[other] { $count } Operationen, die keine Reihenfolge erklärt, die erste bei { $time }.
 }
judged-model-kept = Nichts, was die Transaktionen gesehen haben, spricht dagegen.
judged-anomalies = { $count ->
    [one] { $count } Widerspruch ({ $names }), vollständig bei { $time }.
   *[other] { $count } Widersprüche ({ $names }), einer davon vollständig bei { $time }.
 }
judged-sequential = Keine Reihenfolge erklärt alle Operationen, auch wenn man die echte Zeit außer Acht lässt: { $shown } davon widersprechen einander.
judged-session-read-your-writes = { $count ->
    [one] Ein Client las
   *[other] { $count } Mal las ein Client
 } einen älteren Wert, als er selbst geschrieben hatte. Der erste war { $client }.
judged-session-monotonic-reads = { $count ->
    [one] Ein Client las
   *[other] { $count } Mal las ein Client
 } einen älteren Wert als beim Lesen davor. Der erste war { $client }.
judged-session-monotonic-writes = { $count ->
    [one] Einmal
   *[other] { $count } Mal
 } kamen die Werte eines Clients in anderer Reihenfolge an, als er sie schrieb. Zuerst sah es { $client }.
judged-session-writes-follow-reads = { $count ->
    [one] Ein geschriebener Wert kam
   *[other] { $count } geschriebene Werte kamen
 } vor dem, was der Client schon gelesen hatte. Zuerst sah es { $client }.
judged-fresh-reads = { $count } von { $reads } gelesenen Werten waren veraltet, im schlimmsten Fall um { $longest } und { $versions ->
    [one] { $versions } Version
   *[other] { $versions } Versionen
 }.
judged-lost-updates = { $count ->
    [one] { $count } bestätigter Schreibvorgang wurde
   *[other] { $count } bestätigte Schreibvorgänge wurden
 } ungesehen überschrieben oder vor einen älteren gesetzt.
judged-durable = { $count ->
    [one] { $count } bestätigter Schreibvorgang ist
   *[other] { $count } bestätigte Schreibvorgänge sind
 } nicht mehr da.
judged-read-lasts = { $count ->
    [one] { $count } Schreibvorgang, den ein Client gelesen hatte, ging
   *[other] { $count } Schreibvorgänge, die Clients gelesen hatten, gingen
 } danach verloren.
invariant-acknowledged-lasts = Bestätigtes bleibt
lost-writes-which = Bei { $time }: { $which }
lost-writes = { $count ->
    [one] Ein bestätigter Schreibvorgang ist
   *[other] { $count } bestätigte Schreibvorgänge sind
 } weg: { $which }{ $more ->
    [0] .
   *[other] {" "}und { $more } weitere.
 }
    .headline = { $count ->
        [one] Ein bestätigter Schreibvorgang ist
       *[other] { $count } bestätigte Schreibvorgänge sind
     } weg
    .detail = { $which }{ $more ->
        [0] .
       *[other] {" "}und { $more } weitere.
     }
invariant-every-key-reached = Jeder Schlüssel ist erreichbar
unreached = Niemand erreicht Schlüssel { $key }: Alle { $count } Anfragen danach sind in den letzten 10 s gescheitert, andere wurden beantwortet.
    .headline = Niemand erreicht Schlüssel { $key }
    .detail = Alle { $count } Anfragen danach sind in den letzten 10 s gescheitert, andere wurden beantwortet.
judged-live-kept = { $count ->
    [one] { $count } Antwort
   *[other] { $count } Antworten
 }. Solange keine Störung wirkte, wartete niemand länger als { $longest } auf eine.
judged-live = { $count ->
    [one] Einmal
   *[other] { $count } Mal
} bekam 10 s lang niemand eine Antwort, obwohl keine Störung wirkte, zuerst ab { $time }.
judged-live-misconfigured = { $count ->
    [one] Einmal
   *[other] { $count } Mal
} wurde 10 s lang keine Anfrage beantwortet, zuerst ab { $time }. Die Einstellungen widersprechen einander.
judged-live-excused = { $count ->
    [one] Einmal
   *[other] { $count } Mal
} bekam 10 s lang niemand eine Antwort, während eine Störung zu spüren war, zuerst ab { $time }.
judged-eventual-none = Alle { $replicas } laufenden Replikate haben dasselbe.
judged-eventual = { $replicas } Replikate unterscheiden sich gerade in { $count ->
    [one] { $count } Schlüssel
   *[other] { $count } Schlüsseln
 }.

finding-stale-read = Veraltet gelesen bei { $time }
finding-stale-read-sentence = { $client } las { $what }, obwohl schon { $newer } galt.
finding-stale-read-because = Keine Reihenfolge erklärt { $other } und { $last } zugleich. Nach der echten Zeit kommt { $last } nach { $other }, nach seinem Wert davor.
finding-unwritten-value = Ein Wert aus dem Nichts bei { $time }
finding-unwritten-value-sentence = { $client } las { $what }, und niemand hatte begonnen, das zu schreiben.
finding-unwritten-value-because = Was gelesen wurde, war noch nicht geschrieben.
finding-no-order = Keine Reihenfolge erklärt { $client } bei { $time }
finding-no-order-sentence = Sobald { $what } endet, widersprechen sich die Operationen auf { $key }.
finding-no-order-because = Bei jeder Reihenfolge hätte irgendeine Operation eine andere Antwort bekommen.
finding-object-sentence = { $client } { $what }. Keine Reihenfolge der Operationen führt zu dieser Antwort.
finding-two-holders = Zwei halten die Sperre bei { $time }
finding-two-holders-sentence = { $client } bekam { $key }, während { $newer } sie hatte.
finding-two-holders-because = Niemand hatte die Sperre zurückgegeben, bevor { $client } sie bekam.
finding-anomaly = Transaktionen widersprechen sich bei { $time }
finding-anomaly-sentence = { $client } { $what }. Keine Reihenfolge der Transaktionen erklärt das.
anomaly-cycle = Jede von ihnen muss vor der nächsten gekommen sein, und die letzte vor der ersten ({ $name }).
anomaly-cycle-in-real-time = Nach dem, was sie sahen, und nach der echten Zeit muss jede vor der nächsten gekommen sein, und die letzte vor der ersten ({ $name }).
anomaly-failed = Gelesen wurde etwas aus einer Transaktion, die nie stattfand ({ $name }).
anomaly-garbage = Gelesen wurde etwas, das für andere nie zu sehen war ({ $name }).
anomaly-duplicate = Ein Element steht zweimal in einer Liste ({ $name }).
anomaly-internal = Eine Transaktion sah nicht, was sie selbst getan hatte ({ $name }).
anomaly-orders = Zwei sahen dieselbe Liste in verschiedener Reihenfolge ({ $name }).
anomaly-lost = Mehrere sahen dasselbe, und jede machte von dort weiter, als wäre sie allein ({ $name }).
before-wr = { $to } las { $key } mit { $value }, und das hatte { $from } angehängt.
before-ww = { $to } hängte { $after } an { $key } an, hinter { $before } von { $from }.
before-rw = { $from } las { $key } = { $saw }. Erst danach hängte { $to } noch { $after } an.
before-process = Derselbe Client führte erst { $from } und dann { $to } aus.
before-realtime = { $from } war beantwortet, bevor { $to } angefragt wurde.
finding-real-time = { $other } endete { $gap }, bevor { $last } begann
finding-by-value = { $last } sah, was vor { $other } da war
finding-proof = Kleinster Beweis: Fehlt auch nur eine dieser { $count } Operationen, erklärt eine Reihenfolge den Rest. Geprüft wurden { $all } Operationen, { $own } davon auf { $key }.
finding-beside = Operation { $beside } zeigt am besten, was nicht stimmt. Auch ohne sie widersprechen die anderen einander. Geprüft wurden { $all } Operationen.
finding-checked = { $all ->
    [one] Geprüft wurde { $all } Operation
   *[other] Geprüft wurden { $all } Operationen
 }, { $own } davon auf { $key }.

shown-write = { $client } schrieb { $what }, bestätigt bei { $to }.
shown-write-open = { $client } wollte bei { $from } { $what } schreiben und hat noch keine Antwort.
shown-read = { $client } las { $what }, von { $from } bis { $to }.
shown-object = { $client } { $what }: angefragt bei { $from }, beantwortet bei { $to }.
shown-object-open = { $client } hat bei { $from } angefragt: { $what }. Die Antwort fehlt noch.
did-acquire = bekam { $key }
did-release = gab { $key } zurück
did-enqueue = legte { $value } in { $key }
did-dequeue = nahm { $value } aus { $key }
did-dequeue-none = fand { $key } leer
did-append = hängte { $value } an { $key } an
did-poll = las { $value } in { $key }
did-add = addierte { $value } zu { $key }
did-read = las { $value } in { $key }
did-transfer = überwies { $value } von { $key } auf { $other }
did-transfer-none = konnte { $value } nicht von { $key } überweisen: so viel war nicht da
did-balances = las { $value }
did-txn = führte { $value } aus
did-remove = entfernte { $value } aus { $key }
did-remove-none = konnte { $value } nicht aus { $key } entfernen: es war nicht da
did-insert = tippte { $value } in { $key }
did-erase = löschte Buchstabe { $value } in { $key }
did-erase-none = konnte Buchstabe { $value } in { $key } nicht löschen: so viele sind es nicht
did-publish = veröffentlichte { $value } für { $key }
did-deliver = bekam { $value ->
    [one] { $value } Record
   *[other] { $value } Records
 } aus { $key }
did-commit = committete { $value } in { $key }
did-search = suchte nach { $key } und fand die Dokumente { $value }
did-search-part = suchte nach { $key } und fand in { $other } der Shards die Dokumente { $value }
shown-read-after = { $client } las { $what } bei { $to }. Begonnen hatte das bei { $from }, als { $other } schon zu Ende war.

## What a partition cost

cap-none = Teile das Netz, mit dem Werkzeug Partition oder der Taste P. Dann steht hier, was währenddessen aufgegeben wurde.
cap-neither = { $run } gab keins von beiden auf: Jeder laufende Knoten antwortete, und eine Reihenfolge erklärt alle Antworten.
cap-consistency = { $run } antwortete an jedem laufenden Knoten und gab die Konsistenz auf: Für { $odd } von { $all } Antworten gibt es keine Reihenfolge, die sie erklärt.
cap-availability = { $run } antwortete immer konsistent und gab die Verfügbarkeit auf: Bei { $silent } blieben Clients ohne Antwort.
cap-both = { $run } gab beides auf: Bei { $silent } blieben Clients ohne Antwort, und für { $odd } von { $all } Antworten gibt es keine Reihenfolge, die sie erklärt.
cap-unreached = { $lost } von { $asked } Anfragen erreichten keinen Knoten.
cap-unanswered = { $lost } von { $asked } Anfragen bekamen keine Antwort.
cap-two-said = Wähle zwei von dreien
cap-two-true = Niemand wählt Partitionen: Netze zerfallen von selbst. Wählen kann man nur, was man dann tut: ablehnen oder mit dem antworten, was da ist. Viele Läufe geben keins von beiden auf, manche beides.
cap-c-said = C: Alle Knoten zeigen dieselben Daten
cap-c-true = C heißt linearisierbar. Replikate dürfen sich jederzeit unterscheiden, solange die Clients sie nicht von einer einzigen Kopie unterscheiden können.
cap-a-said = A: Das System läuft
cap-a-true = A heißt: Jede Anfrage an einen Knoten, der nicht abgestürzt ist, bekommt eine Antwort, und die ist kein Fehler. Eine Mehrheit, die weiterarbeitet, ist nützlich, aber nicht A: Die anderen lehnen ab.
cap-p-said = P: Es übersteht Abstürze
cap-p-true = Bei P geht es um Nachrichten, die zwischen laufenden Knoten verloren gehen. Ein Absturz ist etwas anderes und einfacher: Wer ausgefallen ist, erzählt niemandem etwas Falsches.
cap-calm-said = CAP sagt alles
cap-calm-true = Über die Zeit ohne Störung sagt es nichts, und das ist die meiste Zeit. Dann geht es um Latenz gegen Konsistenz: Eine Antwort, die sicher aktuell ist, muss auf andere warten.
cap-copies-said = Replikation verhindert Datenverlust
cap-copies-true = Kopien retten Daten vor einer kaputten Platte. Aber auch ein Löschen wird kopiert, und was vor dem Kopieren bestätigt wurde, kann bei einem Failover noch verschwinden.
cap-agree-said = Konsens: Alle Knoten sind sich einig
cap-agree-true = Eine Mehrheit entscheidet, und keine zwei Knoten entscheiden verschieden. Die anderen können zurückliegen, oder sie hören nichts, solange sie abgeschnitten sind.
cap-converge-said = Alle Kopien sind gleich, also stimmt alles
cap-converge-true = Replikate können sich auch auf das Falsche einigen: Der Schreibvorgang, der verloren hat, war trotzdem bestätigt.
cap-more-said = Mehr Knoten, mehr Durchsatz
cap-more-true = Nicht bei einer Gruppe, die gemeinsam entscheidet, und nicht bei einem einzelnen Hot Key.

## Models, for whoever asks for less

model-linearizable = Jede Operation wirkt in einem einzigen Augenblick zwischen Anfang und Ende, und wer liest, bekommt den neuesten Wert.
model-strict-serializable = Transaktionen laufen eine nach der anderen, in einer Reihenfolge, die zur echten Zeit passt.
model-strong-snapshot-isolation = Eine Transaktion liest alle Schlüssel auf dem Stand eines Augenblicks, und ihr fehlt nichts, was vor ihrem Beginn committet war.
model-serializable = Transaktionen laufen eine nach der anderen, in irgendeiner Reihenfolge. Die echte Zeit zählt nicht.
model-snapshot-isolation = Eine Transaktion liest alle Schlüssel auf dem Stand eines Augenblicks, der lange her sein kann. Nie schreiben zwei zugleich denselben Schlüssel.
model-repeatable-read = Was eine Transaktion gelesen hat, bleibt so, bis sie endet.
model-read-committed = Eine Transaktion liest nur, was andere committet haben.
model-read-uncommitted = Schreiben zwei Transaktionen dieselben Schlüssel, kommt eine von ihnen bei allen Schlüsseln zuerst.
model-sequential = Eine Reihenfolge aller Operationen erklärt alle Antworten und wahrt die Reihenfolge jedes Clients. Die echte Zeit zählt nicht.
model-read-your-writes = Ein Client sieht, was er selbst geschrieben hat, oder etwas Neueres.
model-monotonic-reads = Ein Client sieht nie etwas Älteres als das, was er schon gesehen hat.
model-monotonic-writes = Was ein Client schreibt, wirkt überall in seiner eigenen Reihenfolge.
model-writes-follow-reads = Was ein Client schreibt, kommt nach dem, was er gesehen hatte.
model-fresh-reads = Wer liest, verpasst nichts, was vorher schon bestätigt war.
model-lost-updates = Kein bestätigter Wert wird von jemandem übergangen, der ihn nie gesehen hat.
model-durable = Jeder bestätigte Wert ist noch eine Version seines Schlüssels.
model-converged = Alle Replikate haben dasselbe. Dass sie sich einig sind, heißt nicht, dass es stimmt.

## Branches

branch-with = mit { $what }
branch-changed = geändert: { $what }
branch-without = ohne { $what }
branch-same = noch kein Unterschied
branch-fork = Abzweig bei { $at }

## Undo

step-in = { $what }
step-out = entfernt: { $what }
step-algorithm = ein anderer Algorithmus
step-setup = eine Änderung am Aufbau
step-seed = ein anderer Seed
step-branch = ein anderer Name für einen Zweig
step-compare = was verglichen wird
step-more = { $what } und { $count } weitere

## Causes

step-start = startet
step-arrive = empfängt { $message } von { $peer }, gesendet bei { $sent }
step-served = ist fertig mit { $message } von { $peer }
step-work = hat ein Stück Arbeit erledigt
step-timer = wird von einem Timer geweckt
step-synced = hat alles auf der Platte
step-broken = merkt, dass die Verbindung zu { $peer } abgebrochen ist
step-fault = eine Störung beginnt oder endet
step-lost = verliert { $message } von { $peer }
step-invoke = beginnt: { $what }
step-answered = hat die Antwort
step-failed = gibt auf

## What an event changed

field-state = Zustand
field-log = Log
field-queue = In Arbeit und wartend
field-writes = Was auf die Platte geht
field-unsynced = Noch nicht dauerhaft

## Two runs side by side

compare-p99 = Langsamste 1 % über die Zeit
compare-ok = Operationen, die gelingen
compare-failures = Operationen, die scheitern
compare-latency-ms-mean = Mittlere Latenz
compare-latency-ms-p50 = Median der Latenz
compare-latency-ms-p99 = Langsamste 1 %
compare-latency-ms-max = Längste
compare-goodput-per-s = Gelungen
compare-operations-ok = Insgesamt gelungen
compare-operations-failed = Gescheitert
compare-operations-timed-out = Timeout
compare-operations-unanswered = Unbeantwortet (zählen mit dem Timeout oder mehr)
compare-longest-queue = Längste Warteschlange
compare-same = gleich
compare-near = fast gleich
compare-none = keine
compare-only = nur in B
compare-higher = { $times }× so hoch
compare-lower = { $times }× niedriger
compare-above = { $count } mehr
compare-below = { $count } weniger
compare-contents = In beiden passiert dasselbe. Ab Ereignis { $event } bei { $time } steht etwas anderes darin: { $a }.
compare-diverges = Ereignis { $event } bei { $time } ist das erste, das sich unterscheidet. A: { $a }. B: { $b }.

## Pictures in words

lasting-key = Auf den Linien
lasting-lease = eine Lease oder ein anderes Recht, das von selbst endet
lasting-lock = eine Sperre: andere warten darauf
lasting-wait = wartet mit Absicht
lasting-clock = was seine Uhr einräumt, und die wahre Zeit
lasting-had = Hatte damals
lasting-over = nach eigener Uhr vorbei
lasting-date = datiert auf { $date }
lasting-past = sicher vorbei
lasting-not-past = nicht sicher vorbei
svg-space-time = Raum-Zeit-Diagramm von { $from } bis { $to }: { $nodes } Knoten, { $events } Ereignisse, { $messages ->
    [one] { $messages } Nachricht
   *[other] { $messages } Nachrichten
 }, davon { $lost } verloren. Die Zeit läuft nach rechts. Jeder Knoten ist eine Linie, jede Nachricht ein Pfeil, jeder Verlust ein Kreuz.
svg-stage = Bei { $at } { $messages ->
    [one] ist { $messages } Nachricht
   *[other] sind { $messages } Nachrichten
 } unterwegs. Knoten: { $nodes }.

## What the playback's speed follows, and what clients lived through

pace-quiet = es passiert wenig
pace-outage = Clients warten
pace-silent = keine neuen Anfragen
pace-usual = nichts steht bevor
pace-awaited = worauf dieser Schritt wartet
pace-moment = ein Moment der Geschichte
pace-decision = eine Entscheidung
pace-violation = ein Widerspruch
pace-fault = eine Störung
pace-answer = eine Antwort
pace-failed = Anfragen scheitern
pace-served = wieder Antworten
pace-raft-stands = eine Wahl
pace-raft-asks = eine Wahl
pace-raft-leads = eine Wahl
pace-raft-stepped-down = eine Wahl
pace-raft-quorum-lost = eine Wahl
pace-raft-left = eine Wahl
pace-paxos-prepares = eine Wahl
pace-bully-elects = eine Wahl
pace-bully-coordinates = eine Wahl
pace-bully-gives-way = eine Wahl
pace-ring-elects = eine Wahl
pace-ring-elected = eine Wahl
pace-zk-looks = eine Wahl
pace-zk-elected = eine Wahl
pace-zk-leads = eine Wahl
pace-zk-stops-leading = eine Wahl
pace-zk-lost-leader = eine Wahl
ending-outage-open = { $time } lang bekam niemand eine Antwort, und das System hatte sich bis zur letzten Anfrage nicht erholt.
ending-outage = { $time } lang bekam niemand eine Antwort.
ending-served = { $count ->
    [0] Keine Anfrage blieb ohne Antwort.
    [one] Eine Anfrage blieb ohne Antwort.
   *[other] { $count } Anfragen blieben ohne Antwort.
}
ending-contradicted = Manche Antworten widersprachen sich.
ending-lost = { $count ->
    [0] Nichts, was bestätigt war, ging verloren.
    [one] Ein bestätigter Schreibvorgang ging verloren.
   *[other] { $count } bestätigte Schreibvorgänge gingen verloren.
}

pace-slow = Verlangsamt ({ $why })
pace-fast = Beschleunigt ({ $why })
pace-reading = Zeit zum Lesen
pace-by-hand = Von Hand
pace-end = Das Ende
pace-watched = in { $count ->
    [one] { $count } Sekunde
   *[other] { $count } Sekunden
 } angesehen
pace-whose = Wer das Tempo bestimmt
pace-storys = Erzähltempo
pace-runs = Auto
pace-mine = Mein Tempo
story-name = Geschichte
story-ahead = Gleich passiert es
story-past = Was gerade passiert ist
story-with-fix = Mit der Lösung
story-changed = Lauf geändert: Die Texte gelten fürs Original
story-original = Zurück zum Original
story-continue = Fortsetzen
story-moments = { $count ->
    [one] { $count } Moment
   *[other] { $count } Momente
 }
story-moment = Moment { $number } von { $of }
story-moment-at = Moment { $number }: { $what }, { $time }
story-previous = Voriger Moment
story-next = Nächster Moment
ending-summary = Fazit
ending-cause = Ursache
ending-fix = Lösung
ending-works = Warum es funktioniert
ending-replay = Mit der Lösung wiederholen
ending-name = Was die Clients erlebt haben
ending-dots = Das haben die Clients erlebt: Jeder Punkt ist eine Anfrage, und je höher er liegt, desto länger hat sie gewartet.
ending-crosses = Ein Kreuz bekam keine Antwort.
ending-of = { $answered } von { $asked }
ending-answered = Anfragen beantwortet
ending-longest = am längsten gewartet
ending-acknowledged = Schreibvorgänge bestätigt
ending-gone = davon verloren
ending-again = Noch einmal ansehen
ending-try = Selbst ausprobieren
ending-next = Weiter: { $title }
ending-from = niemand bekommt Antwort
ending-unserved = noch keine Antwort
ending-to = Antworten kommen wieder
ending-drawing = { $waited } Anfragen warteten, während niemand eine Antwort bekam, und { $refused } davon blieben ohne.

## The workbench

run-longer = { $time } weiterlaufen
causes-again = { $steps }, noch { $times } Mal

## What promises take for granted

condition-no-disk-lost = keine Platte geht verloren
condition-few-disks-lost = weniger als die Hälfte der Platten geht verloren
condition-no-power-loss = keine Maschine verliert den Strom oder ihre Platte
condition-synced-in-time = kein Absturz kommt vor dem nächsten Sync der Platte
condition-backups-acknowledge = jedes Backup bestätigt
condition-no-restart = kein Server startet neu
condition-no-forced-promotion = kein Operator befördert einen Server von Hand
condition-no-crash-in-move = kein Knoten stürzt während eines Umzugs ab
condition-delays-bounded = Verzögerungen sind begrenzt
condition-no-message-lost = keine Nachricht geht verloren
condition-only-crashes = Ausfälle sind Abstürze
condition-same-rate = alle Uhren laufen gleich schnell
condition-drift-bounded = keine Uhr driftet stärker als erlaubt
condition-no-jump = keine Uhr springt während eines Austauschs
condition-clocks-left-alone = niemand verstellt eine Uhr
condition-clocks-honest = keine Uhr geht falscher, als sie selbst angibt
condition-nobody-pauses = niemand steht still
condition-majority-connected = eine Mehrheit läuft und ist verbunden
condition-locks-connected = der Speicher und eine Mehrheit der Lock-Server laufen und sind verbunden
condition-quick-beside-election = Verzögerungen sind viel kürzer als der Wahl-Timeout
condition-quick-beside-timeout = Verzögerungen sind viel kürzer als der Timeout
condition-quick-beside-session = Verzögerungen sind viel kürzer als der Session-Timeout
condition-quick-beside-tick = Verzögerungen sind viel kürzer als ein Tick
condition-primary-up = der Primary läuft, oder sein Failover-Timeout ist abgelaufen
condition-leader-stays = niemand löst den Leader ab
condition-chain-connected = der Master und ein Server der Kette laufen, und alle laufenden erreichen einander
condition-load-carried = die Last liegt unter der Kapazität
condition-backends-work = jedes Backend arbeitet
condition-balancer-up = ein Balancer läuft
condition-others-carry = die anderen Backends können die Last tragen
condition-checks-see = die Prüfungen bemerken Ausfälle
condition-another-answers = ein anderes Backend kann antworten
condition-repeatable = die Anfrage darf wiederholt werden
condition-retry-left = ein Versuch ist noch übrig
condition-all-reachable = je zwei Knoten erreichen einander, und sei es über andere
condition-out-of-safe-mode = der NameNode ist nicht im Safe Mode
condition-writes-stop = niemand schreibt mehr
condition-enough-reachable = so viele Knoten, wie antworten müssen, laufen und erreichen einander
condition-one-reachable = der Client erreicht einen laufenden Knoten
condition-owner-reachable = der Besitzer des Schlüssels läuft und ist erreichbar

## Lessons

pages-course = Kurs

## Die Sprache, und was gesagt wird, bevor alle Wörter da sind

language-name = Deutsch
language-choice = Sprache
language-missing = Diese Sprache ließ sich nicht laden.
boot-loading = Der Simulator wird geladen, { $size } MB
boot-failed = netsplit ließ sich nicht starten: { $reason }. Vielleicht hilft es, die Seite neu zu laden.
boot-part = das gezeigte System ließ sich nicht laden
boot-needs = netsplit braucht WebAssembly, und dieser Browser hat keines oder erlaubt es hier nicht.
stopped-title = Angehalten bei { $time }, interner Fehler
stopped-about = Der Simulator hat von selbst angehalten. Das ist ein Fehler von netsplit, nicht des Laufs. Dieser Link führt wieder dorthin; bitte schick ihn mit, wenn du den Fehler meldest.
stopped-link = Link, der zum Fehler führt
stopped-again = Neu beginnen
