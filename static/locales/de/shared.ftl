## Node statuses and roles. Saved documents refer to these by their English text.

status-up = läuft
status-crashed = abgestürzt
status-kept = { $what } auf der Platte
status-paused = pausiert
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
told-alone = { $count ->
    [one] { $count } bestätigter Write liegt
   *[other] { $count } bestätigte Writes liegen
 } nur auf diesem Knoten
told-lost = { $count ->
    [one] { $count } bestätigter Write
   *[other] { $count } bestätigte Writes
 } verloren, nach eigener Zählung
ring-title = Der Ring aus Sicht dieses Knotens

## Values that a breakpoint can watch

fact-state = Zustand
fact-caption = Beschriftung
metric-ok = Erfolgreiche Operationen
metric-failed = Fehlgeschlagene Operationen
metric-waiting = Wartende Anfragen
metric-up = Laufende Server
metric-together = Server, die einander erreichen

## Event log

entry-fault-begins = { $what }
entry-fault-ends = { $what } beendet
entry-action = { $what }
entry-operation = { $client } will { $what }
entry-operation-at = { $client } will über { $node } { $what }
entry-operation-unsent = { $client } wollte { $what }, konnte die Anfrage aber nicht senden
entry-no-effect = { $what } hatte keine Wirkung
entry-lost = { $message } von { $from } an { $to } ging verloren
entry-answered-read = { $client } las { $key } = { $value }
entry-answered-write = { $client } schrieb { $key } = { $value }, bestätigt
entry-answered-delete = { $client } löschte { $key }, bestätigt
entry-answered-differs = { $client } konnte { $key } nicht auf { $value } setzen: Compare-and-Set fand einen anderen Wert vor
value-deleted = gelöscht
value-none = nichts
entry-operation-failed = { $client } wollte { $what }, aber das schlug fehl: { $cause }
entry-operation-unknown = { $client } wollte { $what }, aber der Ausgang ist unbekannt: { $cause }
named-lock = die Sperre
named-lock-of = die Sperre { $name }
key-stored-as = Gespeichert als

## Client operations. Each is a verb phrase that follows "could not" or "tried to", and also serves as a label.

operation-read = { $key } lesen
operation-write = { $key } schreiben
operation-delete = { $key } löschen
operation-cas = { $key } per Compare-and-Set ändern
operation-call = den Dienst aufrufen
operation-acquire = { $key } erwerben
operation-release = { $key } freigeben
operation-enqueue = ein Element in { $key } einreihen
operation-dequeue = ein Element aus { $key } entnehmen
operation-append = etwas an { $key } anhängen
operation-poll = { $key } vollständig lesen
operation-add = etwas zu { $key } hinzufügen
operation-transfer = Geld von { $key } überweisen
operation-balances = alle Kontostände lesen
operation-txn = eine Transaktion ausführen
operation-remove = ein Element aus { $key } entfernen
operation-insert = Text in { $key } einfügen
operation-erase = ein Zeichen aus { $key } löschen
operation-publish = einen Record mit Schlüssel { $key } veröffentlichen
operation-deliver = Records aus { $key } konsumieren
operation-commit = einen Offset für { $key } committen
operation-search = nach { $key } suchen
request-write = { $key } = { $value } schreiben
request-cas = { $key } von { $other } auf { $value } ändern
request-enqueue = { $value } in { $key } einreihen
request-append = { $value } an { $key } anhängen
request-add = { $value } zu { $key } hinzufügen
request-remove = { $value } aus { $key } entfernen
request-transfer = { $value } von { $key } an { $other } überweisen
request-txn = eine Transaktion ausführen ({ $value })
request-insert = „{ $value }“ in { $key } einfügen
request-publish = { $key } = { $value } veröffentlichen

## Why an operation failed

cause-timeout = Timeout
cause-refused = Verbindung abgelehnt oder zurückgesetzt
cause-error = Fehlermeldung vom Server
cause-unavailable = kein Server verfügbar
cause-overload = Queue voll
cause-client-crash = Client abgestürzt

## Charts and timeline lanes

chart-throughput = Operationen pro Sekunde
chart-latency = Latenz
chart-latency-by-outcome = p99-Latenz nach Ergebnis
chart-queues = Anfragen pro Server
chart-ok = erfolgreich
chart-failed = fehlgeschlagen
chart-timed-out = Timeout
chart-intended = p99 ab geplantem Start
chart-mean = Mittelwert
chart-most = Maximum
lane-queues = Queues
lane-failures = Fehlschläge

## Navigation

pages-back = Zurück zum Lauf
pages-glossary = Glossar
pages-theme = Farbschema wechseln
language-name = Deutsch
language-choice = Sprache
language-missing = Diese Sprache konnte nicht geladen werden. Prüfe deine Verbindung und versuche es noch einmal.

## Gallery

gallery-pattern = Muster
gallery-seeds = Mit vielen Seeds ausführen
gallery-asks-load-balancing = Wohin soll die nächste Anfrage gehen?
gallery-asks-sharding = Welcher Server speichert diesen Schlüssel?
gallery-asks-replication = Ab wie vielen Kopien ist ein Write sicher?
gallery-asks-leader-election = Wie einigen sich Knoten auf einen Leader?
gallery-asks-eventual-consistency = Wann stimmen die Replikate wieder überein?
gallery-asks-time = Was geschah zuerst?

## Glossary

glossary-open = Im Glossar öffnen

## Why a fault would have no effect. Each reason is shown alone or after idle-here.

idle-here = Diese Störung hat hier keine Wirkung.
idle-clients = In diesem Szenario senden keine Clients Anfragen.
idle-closed = Diese Clients warten vor jeder neuen Anfrage auf die letzte Antwort. Eine Lastspitze erzeugt daher keine zusätzlichen Anfragen. Verwende stattdessen Open-Loop-Clients.
idle-keys = In diesem System verhalten sich alle Schlüssel gleich.
idle-work = Die Knoten dieses Systems brauchen keine Rechenzeit, also lässt sich nichts verlangsamen.
idle-disk = Mit diesen Einstellungen schreibt das System nicht auf die Platte.
idle-clock = Dieses System liest nie die Uhrzeit. Probiere Uhrendrift: Sie ändert auch, wie schnell Timer laufen.
idle-streams = Stream-Verbindungen wie TCP liefern jede Nachricht einmal und in der richtigen Reihenfolge. Verwende stattdessen Datagramme.

## Adding and removing nodes

members-start = Eine Änderung startet den Lauf neu.
members-by-hand = Während eines Laufs kannst du Server über das Menü eines Servers auf der Karte hinzufügen oder entfernen.
members-click = Klicke auf einen Knoten, um diese Aktion auf ihn anzuwenden.

## The consistency verdict

verdict-kept = Keine Verletzung in diesem Lauf
verdict-undecided = Nicht entschieden
verdict-checked = { $count ->
    [one] { $count } Operation
   *[other] { $count } Operationen
 } geprüft{ $unknown ->
    [0] {""}
    [one] {"."} 1 weitere kann gewirkt haben
   *[other] {"."} { $unknown } weitere können gewirkt haben
 }.
verdict-promised = Dieses System garantiert Linearisierbarkeit: Jeder Lesezugriff liefert den zuletzt geschriebenen Wert.
verdict-not-promised = Dieses System garantiert keine Linearisierbarkeit. Lesezugriffe können also veraltete Werte liefern.
verdict-broken = Das verletzt eine Garantie des Systems.
verdict-never-promised = Dieses System garantiert keine Linearisierbarkeit. Dieses Verhalten ist also erlaubt.
verdict-assumption-broken = Das System garantiert das nur unter bestimmten Annahmen, und eine davon war in diesem Lauf nicht erfüllt.
invariant-of = Invariante: { $what }
invariant-broken = Bei { $time } (Ereignis { $event }){ $count ->
    [0] {""}
   *[other] {" "}auf { $nodes }
 }: { $what }

## Names of the properties that are checked

judge-linearizable = Linearisierbarkeit
judge-sequential = Sequenzielle Konsistenz
judge-read-your-writes = Read Your Writes
judge-monotonic-reads = Monotonic Reads
judge-monotonic-writes = Monotonic Writes
judge-writes-follow-reads = Writes Follow Reads
judge-fresh-reads = Keine Stale Reads
judge-lost-updates = Keine Lost Updates
judge-read-lasts = Dauerhaftigkeit gelesener Daten
judge-concurrent-kept = Erhalt nebenläufiger Writes
judge-durable = Dauerhaftigkeit
judge-eventual = Eventual Consistency
judge-live = Liveness
judge-one-holder = Gegenseitiger Ausschluss
judge-strict-serializable = Strikte Serialisierbarkeit
judge-strong-snapshot-isolation = Strong Snapshot Isolation
judge-serializable = Serialisierbarkeit
judge-snapshot-isolation = Snapshot Isolation
judge-repeatable-read = Repeatable Read
judge-read-committed = Read Committed
judge-read-uncommitted = Read Uncommitted
judge-fenced = Fencing
judge-watch-gapless = Lückenlose Watches

## What each check found

judged-watched = Nach jedem Ereignis geprüft, ohne Verletzung.
judged-unmet = Ab { $time } war diese Annahme nicht erfüllt: { $condition }.
judged-durable-latest = Kein Lesevorgang hat einen bestätigten Schreibvorgang verpasst, und die Server haben für jeden Schlüssel den neuesten.
judged-kept = Keine Verletzung in { $count ->
    [one] { $count } abgeschlossenen Operation
   *[other] { $count } abgeschlossenen Operationen
 }.
judged-undecided-budget = Die Prüfung hat ihr Suchlimit erreicht, bevor das Ergebnis feststand.
judged-undecided-values = Derselbe Wert wurde mehrmals geschrieben. Daher ist unklar, welchen Write ein Lesezugriff gesehen hat.
judged-undecided-nowhere = Ein Lesezugriff lieferte einen Wert, den kein Client geschrieben hat. Daher ist unklar, wie alt er ist.
judged-undecided-session = Ein Client hat in einer Session zwei Operationen gleichzeitig ausgeführt. Ihre Reihenfolge ist daher unbekannt.
judged-undecided-order = Die Server haben keine vollständige Aufzeichnung der Reihenfolge, in der jeder Schlüssel geschrieben wurde. Diese Prüfung braucht sie.
judged-undecided-deletes = Die Aufzeichnungen der Server zeigen nicht, wann jedes Löschen wirksam wurde. Diese Prüfung braucht das.
judged-undecided-which = Eine Session-Garantie wurde verletzt, aber die Historie zeigt nicht, welche.
judged-undecided-empty = Diese Prüfung braucht erfolgreiche Client-Operationen der geprüften Art, und es sind keine aufgezeichnet.
judged-undecided-no-reads = Kein Lesezugriff war erfolgreich, daher gibt es nichts zu prüfen.
judged-undecided-no-writes = Kein Schreibzugriff war erfolgreich, daher gibt es nichts zu prüfen.
judged-undecided-no-deletes = Kein Löschvorgang war erfolgreich, daher gibt es nichts zu prüfen.
judged-undecided-no-requests = Keine Anfrage war erfolgreich, daher gibt es nichts zu prüfen.
judged-undecided-waiting = Eine Anfrage hat länger als 10 s gewartet, und ob das für alle anderen auch galt, lässt sich nicht feststellen.
judged-undecided-unchecked = Keine Prüfung in diesem Lauf deckt die ganze Garantie ab.
judged-linearizable = { $count ->
    [one] { $count } Operation bei { $time } passt in keine gültige Reihenfolge.
   *[other] { $count } Operationen passen in keine gültige Reihenfolge, die erste bei { $time }.
 }
judged-linearizable-partly = { $count ->
    [one] Mindestens { $count } Operation bei { $time } passt in keine gültige Reihenfolge. Die Prüfung endete an ihrem Suchlimit.
   *[other] Mindestens { $count } Operationen passen in keine gültige Reihenfolge, darunter eine bei { $time }. Die Prüfung endete an ihrem Suchlimit.
 }
judged-model-kept = Die Transaktionen zeigen keine der Anomalien, die diese Isolationsstufe verbietet.
judged-anomalies = { $count ->
    [one] { $count } Anomalie ({ $names }) bei { $time } gefunden.
   *[other] { $count } Anomalien ({ $names }) gefunden, eine davon bei { $time }.
 }
judged-sequential = Keine gemeinsame Reihenfolge der Operationen erklärt, was die Clients gesehen haben, selbst wenn man die Echtzeit ignoriert.{ $shown ->
    [0] {""}
    [one] {" "}{ $shown } Operation genügt als Beweis.
   *[other] {" "}{ $shown } Operationen genügen als Beweis.
 }
judged-session-read-your-writes = { $client } hat einen eigenen früheren Write nicht gesehen ({ $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
 } in diesem Lauf).
judged-session-monotonic-reads = { $client } hat nach einem neueren Wert einen älteren gelesen ({ $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
 } in diesem Lauf).
judged-session-monotonic-writes = Die Writes eines Clients wurden in falscher Reihenfolge wirksam ({ $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
 } in diesem Lauf).
judged-session-writes-follow-reads = { $client } hat einen Write gesehen, aber nicht den früheren Write, von dem er abhing ({ $count ->
    [one] { $count } Verletzung
   *[other] { $count } Verletzungen
 } in diesem Lauf).
judged-fresh-reads = { $count } von { $reads } Lesezugriffen { $count ->
    [one] war
   *[other] waren
 } veraltet, um bis zu { $longest } und { $versions ->
    [one] { $versions } Version
   *[other] { $versions } Versionen
 }.
judged-lost-updates = { $count ->
    [one] { $count } bestätigter Write wurde
   *[other] { $count } bestätigte Writes wurden
 } von einem älteren Wert überschrieben oder von einem Update, das { $count ->
    [one] ihn
   *[other] sie
 } nicht gesehen hatte.
judged-durable = { $count ->
    [one] { $count } bestätigter Write ging
   *[other] { $count } bestätigte Writes gingen
 } verloren.
judged-read-lasts = { $count ->
    [one] { $count } Lesezugriff lieferte
   *[other] { $count } Lesezugriffe lieferten
 } Daten, die später verloren gingen.
judged-durable-missing = { $count ->
    [one] { $count } bestätigter Write fehlt, könnte
   *[other] { $count } bestätigte Writes fehlen, könnten
 } aber auf einem ausgefallenen Server erhalten sein.
judged-read-lasts-missing = { $count ->
    [one] { $count } Lesezugriff lieferte
   *[other] { $count } Lesezugriffe lieferten
 } Daten, die jetzt fehlen, aber auf einem ausgefallenen Server erhalten sein könnten.
judged-live-kept = { $count ->
    [one] { $count } Anfrage war
   *[other] { $count } Anfragen waren
 } erfolgreich. Außerhalb von Störungen dauerte es höchstens { $longest } bis zur nächsten erfolgreichen Antwort.
judged-live-no-stall = { $count ->
    [one] { $count } Anfrage war
   *[other] { $count } Anfragen waren
 } erfolgreich, und das System blieb nie länger als 10 s ohne Antwort.
judged-live = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich, ohne dass eine Störung das erklärt.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 }
judged-live-misconfigured = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 } Die Einstellungen widersprechen einander.
judged-live-unpromised = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 }
judged-live-excused = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich, während einer Störung oder der Erholung davon.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 }
judged-live-overloaded = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich, während { $node } überlastet war.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 }
judged-live-unsuitable = Ab { $time } war mehr als 10 s lang keine Anfrage erfolgreich.{ $count ->
    [one] {""}
   *[other] {" "}Das geschah { $count }-mal.
 } Das Netzwerk, die Platten oder die Backends sind für diese Garantie zu langsam oder zu unzuverlässig.
judged-live-client = Aus Sicht von { $client }: { $finding }
judged-eventual-none = Alle { $replicas } laufenden Replikate haben dieselben Daten.
judged-eventual = Die { $replicas } Replikate unterscheiden sich in { $count ->
    [one] { $count } Schlüssel
   *[other] { $count } Schlüsseln
 }, können aber noch konvergieren.

## Invariants that are checked in every system

invariant-acknowledged-lasts = Dauerhaftigkeit bestätigter Writes
lost-writes = { lost-writes.headline }: { lost-writes.detail }
    .headline = { $count ->
        [one] Ein bestätigter Write ging
       *[other] { $count } bestätigte Writes gingen
     } verloren
    .detail = { $which }{ $more ->
        [0] .
        [one] {" "}und { $more } weiterer.
       *[other] {" "}und { $more } weitere.
     }
invariant-every-key-reached = Erreichbarkeit aller Schlüssel
unreached = { unreached.headline }: { unreached.detail }
    .headline = Schlüssel { $key } ist nicht erreichbar
    .detail = Die letzten { $count } Anfragen dafür sind alle fehlgeschlagen, während Anfragen für andere Schlüssel erfolgreich waren.

## Explanations of violations

finding-stale-read = Stale Read bei { $time }
finding-stale-read-sentence = { $action ->
    [delete] { $client } las { $what }, obwohl das Löschen von { $key } schon bestätigt war.
    [read] { $client } las { $what }, obwohl ein früherer Read schon den neueren Wert { $newer } geliefert hatte.
   *[write] { $client } las { $what }, obwohl der neuere Write { $newer } schon bestätigt war.
}
finding-stale-read-because = Operation { $last } begann nach dem Ende von Operation { $other }, lieferte aber einen älteren Wert. Das ist nicht linearisierbar.
finding-unwritten-value = Nie geschriebener Wert bei { $time } gelesen
finding-unwritten-value-sentence = { $client } las { $what }, aber kein Client hatte begonnen, diesen Wert zu schreiben.
finding-unwritten-value-because = Ein Lesezugriff kann nur einen Wert liefern, der geschrieben wurde.
finding-no-order = Inkonsistentes Ergebnis für { $client } bei { $time }
finding-no-order-sentence = Das Ergebnis { $what } widerspricht den anderen Operationen auf { $key }.
finding-no-order-because = Keine Reihenfolge dieser Operationen passt sowohl zu ihren Zeiten als auch zu ihren Ergebnissen.
finding-object-sentence = { $client } { $what }. Keine gültige Reihenfolge der Operationen führt zu diesem Ergebnis.
finding-two-holders = Zwei Inhaber der Sperre bei { $time }
finding-two-holders-sentence = { $client } erwarb { $key }, während { $newer } sie noch hielt.
finding-two-holders-because = Die Sperre war nicht freigegeben, als { $client } sie erwarb. Das verletzt den gegenseitigen Ausschluss.
finding-anomaly = Isolationsanomalie bei { $time }
finding-anomaly-sentence = { $client } { $what }. Das passt in keine gültige Reihenfolge der Transaktionen.
anomaly-cycle = Diese Abhängigkeiten bilden einen Zyklus, also gibt es keine serielle Reihenfolge der Transaktionen ({ $name ->
    [G0] G0, Dirty Write
    [G1c] G1c, zirkulärer Informationsfluss
    [G-single] G-single, Read Skew
    [G2-item] G2-item, Write Skew
   *[other] { $name }
 }).
anomaly-cycle-in-real-time = Diese Abhängigkeiten bilden einen Zyklus, also passt keine serielle Reihenfolge der Transaktionen zur Echtzeit ({ $name }).
anomaly-versions = Keine Reihenfolge der Writes eines Schlüssels passt zugleich zu seinen Reads und zur Reihenfolge der Transaktionen ({ $name }).
anomaly-failed = Ein Write einer abgebrochenen Transaktion wurde sichtbar ({ $name }).
anomaly-garbage = Eine Transaktion las einen Wert, der für sie nie hätte sichtbar sein dürfen ({ $name }).
anomaly-duplicate = Ein Element, das einmal angehängt wurde, steht zweimal in einer Liste ({ $name }).
anomaly-internal = Ein Lesezugriff widerspricht dem, was dieselbe Transaktion zuvor gelesen oder geschrieben hat ({ $name }).
anomaly-orders = Zwei Lesezugriffe lieferten die Elemente einer Liste in unvereinbaren Reihenfolgen ({ $name }).
anomaly-lost = Mehrere Transaktionen lasen dieselbe Version und änderten sie dann, sodass ein Update verloren ging ({ $name }).
before-wr = Transaktion { $from } muss vor { $to } liegen, weil { $to } den Wert { $value } las, den { $from } an { $key } angehängt hatte.
before-ww = Transaktion { $from } muss vor { $to } liegen, weil { $from } den Wert { $before } an { $key } anhängte und { $to } dahinter den Wert { $after }.
before-rw = Transaktion { $from } muss vor { $to } liegen, weil { $from } { $key } = { $saw } las, ohne den Wert { $after }, den { $to } anhängte.
before-process = Transaktion { $from } muss vor { $to } liegen, weil derselbe Client sie in dieser Reihenfolge ausführte.
before-realtime = Transaktion { $from } muss vor { $to } liegen, weil { $from } endete, bevor { $to } begann.
finding-real-time = { $other } endete { $gap } vor dem Start von { $last }
finding-by-value = { $last } las einen Wert aus der Zeit vor { $other }
finding-proof = Diese { $count } Operationen sind ein minimaler Beweis: Lässt man eine davon weg, haben die übrigen eine gültige Reihenfolge. Geprüft wurden { $all } Operationen, davon { $own } auf { $key }.
finding-beside = Operation { $beside } macht das Problem deutlicher, aber die anderen beweisen es auch allein. Geprüft wurden { $all } Operationen.
finding-checked = Geprüft { $all ->
    [one] wurde { $all } Operation
   *[other] wurden { $all } Operationen
 }, davon { $own } auf { $key }.

## The operations in an explanation. $from is the time of the request, and $to is the time of the response.

shown-write = { $client } schrieb { $what }, bestätigt bei { $to }.
shown-write-open = { $client } wollte bei { $from } { $what } schreiben. Der Write ist nicht bestätigt, kann aber wirksam geworden sein.
shown-delete = { $client } löschte { $key }, bestätigt bei { $to }.
shown-delete-open = { $client } wollte bei { $from } { $key } löschen. Das Löschen ist nicht bestätigt, kann aber wirksam geworden sein.
shown-mismatch = Ein Compare-and-Set von { $client } zwischen { $from } und { $to } schlug fehl, weil es { $key } = { $value } nicht vorfand.
shown-read = { $client } las { $what } zwischen { $from } und { $to }.
shown-request-open = { $client } sendete bei { $from } eine Anfrage und erhielt keine erfolgreiche Antwort.
shown-read-after = { $client } begann bei { $from } zu lesen, nach dem Ende von Operation { $other }, und erhielt { $what } bei { $to }.
shown-object = { $client } { $what } (Anfrage bei { $from }, Antwort bei { $to }).
shown-object-open = { $client } wollte bei { $from } { $what }. Der Ausgang ist unbekannt.

## Completed operations. Each follows a client's name.

did-acquire = erwarb { $key }
did-release = gab { $key } frei
did-enqueue = reihte { $value } in { $key } ein
did-dequeue = entnahm { $value } aus { $key }
did-dequeue-none = fand { $key } leer vor
did-append = hängte { $value } an { $key } an
did-poll = las { $value } aus { $key }
did-add = fügte { $value } zu { $key } hinzu
did-read = las { $key } = { $value }
did-transfer = überwies { $value } von { $key } an { $other }
did-transfer-none = konnte { $value } nicht von { $key } überweisen (Guthaben zu gering)
did-balances = las die Kontostände { $value }
did-txn = führte die Transaktion { $value } aus
did-remove = entfernte { $value } aus { $key }
did-remove-none = fand { $value } nicht in { $key }
did-insert = fügte { $value } in { $key } ein
did-erase = löschte das Zeichen an Position { $value } von { $key }
did-erase-none = fand an Position { $value } von { $key } nichts zu löschen
did-publish = veröffentlichte { $value } mit Schlüssel { $key }
did-deliver = konsumierte { $value ->
    [one] { $value } Record
   *[other] { $value } Records
 } aus { $key }
did-commit = committete Offset { $value } für { $key }
did-search = suchte nach { $key } und fand die Dokumente [{ $value }]
did-search-part = suchte nach { $key } und fand die Dokumente [{ $value }] in { $other } der Shards

## Definitions of the consistency models

model-linearizable = Jede Operation scheint zu einem einzigen Zeitpunkt zwischen Anfrage und Antwort wirksam zu werden, als gäbe es nur eine Kopie der Daten.
model-strict-serializable = Transaktionen scheinen nacheinander zu laufen, in einer Reihenfolge, die zur Echtzeit passt.
model-strong-snapshot-isolation = Jede Transaktion liest aus einem konsistenten Snapshot, der alles enthält, was vor ihrem Beginn committet wurde.
model-serializable = Transaktionen scheinen nacheinander zu laufen, in einer Reihenfolge, die nicht zur Echtzeit passen muss.
model-snapshot-isolation = Jede Transaktion liest aus einem konsistenten, möglicherweise alten Snapshot, und nebenläufige Transaktionen können nicht denselben Schlüssel schreiben. Write Skew ist möglich.
model-repeatable-read = Daten, die eine Transaktion gelesen hat, ändern sich bis zu ihrem Ende nicht. Phantom Reads sind möglich.
model-read-committed = Transaktionen lesen nur committete Daten, es gibt also keine Dirty Reads.
model-read-uncommitted = Es gibt keine Dirty Writes, aber Transaktionen können nicht committete Daten lesen.
model-sequential = Alle Clients sehen die Operationen in derselben Reihenfolge. Sie passt zur Reihenfolge jedes Clients, aber nicht unbedingt zur Echtzeit.
model-read-your-writes = Ein Client sieht beim Lesen seine eigenen früheren Writes.
model-monotonic-reads = Hat ein Client einen Wert gelesen, liest er danach nie einen älteren.
model-monotonic-writes = Die Writes jedes Clients werden in der Reihenfolge wirksam, in der er sie ausgeführt hat.
model-writes-follow-reads = Der Write eines Clients wird nach den Writes eingeordnet, die der Client schon gelesen hat.
model-fresh-reads = Ein Lesezugriff sieht jeden Write, der vor seinem Beginn bestätigt wurde.
model-lost-updates = Ein bestätigter Write wird nie von einem älteren Wert überschrieben oder von einem Update, das ihn nicht gesehen hat.
model-durable = Ein bestätigter Write geht nie verloren.
model-converged = Sobald nicht mehr geschrieben wird, haben am Ende alle Replikate dieselben Daten, aber nicht unbedingt die richtigen.

## How a branch differs from its parent. $what is the label of a fault or an action.

branch-with = mit { $what }
branch-action = „{ $action }“ auf { $node }
branch-request = Anfrage von { $client }
branch-changed = { $what } geändert
branch-without = ohne { $what }
branch-same = noch keine Änderungen
branch-fork = Zweig bei { $at }

## Edits, as in "Undone: seed change"

step-in = { $what }
step-out = Entfernen von { $what }
step-algorithm = Wechsel des Algorithmus
step-design = Änderung des Entwurfs
step-setup = Änderung der Einstellungen
step-seed = Änderung des Seeds
step-branch = Umbenennung eines Zweigs
step-compare = Änderung des Vergleichs
step-more = { $what } und { $count } weitere

## Simulation events. Each follows a node's name.

step-start = startet
step-arrive = empfängt { $message } von { $peer }, gesendet bei { $sent }
step-served = hat { $message } von { $peer } verarbeitet
step-work = schließt eine Aufgabe ab
step-from-part = verarbeitet eine Eingabe von { $part }
step-to-part = übergibt eine Eingabe an { $part }
step-timer = reagiert auf einen Timer
step-synced = schließt den Sync auf die Platte ab
step-broken = verliert die Verbindung zu { $peer }
step-action = führt „{ $action }“ aus
step-ignored-action = führt „{ $action }“ nicht aus
step-fault = eine Störung beginnt oder endet
step-lost = erhält { $message } von { $peer } nie
step-invoke = startet eine Anfrage: { $what }
step-answered = erhält eine Antwort
step-failed = gibt die Anfrage auf
causes-again = { $steps }, { $times ->
    [one] noch einmal
   *[other] noch { $times }-mal
 } wiederholt

## Fields of a node in the inspector

field-state = Zustand
field-log = Log
field-queue = Anfragen in Arbeit + wartend
field-writes = Writes auf die Platte
field-unsynced = Writes ohne Sync

## Comparing two runs, A and B

compare-p99 = p99-Latenz im Zeitverlauf
compare-ok = Erfolgreiche Operationen
compare-failures = Fehlschläge und Timeouts
compare-latency-ms-mean = Mittlere Latenz
compare-latency-ms-p50 = Median der Latenz
compare-latency-ms-p99 = p99-Latenz
compare-latency-ms-max = Maximale Latenz
compare-latency-by-outcome-ms-ok-p50 = Median der Latenz bei Erfolg
compare-latency-by-outcome-ms-ok-p99 = p99-Latenz bei Erfolg
compare-latency-by-outcome-ms-failed-p50 = Median der Latenz bei Fehlschlag
compare-latency-by-outcome-ms-failed-p99 = p99-Latenz bei Fehlschlag
compare-goodput-per-s = Goodput
compare-operations-ok = Erfolgreich
compare-operations-failed = Fehlgeschlagen
compare-operations-timed-out = Timeouts
compare-operations-unanswered = Unbeantwortet (Fehler, Timeout oder überfällig)
compare-longest-queue = Längste Queue
compare-same = gleich
compare-near = fast gleich
compare-none = nur in A
compare-only = nur in B
compare-higher = { $times }× höher
compare-missed-fault = Die Läufe hatten verschiedene Störungen: „{ $fault }“ bei { $time } fand in Lauf { $run } kein Ziel.
compare-dropped = Lauf B lässt diese Einstellungen von Lauf A weg, weil sein Algorithmus sie nicht hat: { $names }.
compare-other-size = Die Zahl der Knoten ist { $a } in Lauf A, aber { $b } in Lauf B.
compare-lower = { $times }× niedriger
compare-above = { $count } höher
compare-below = { $count } niedriger
compare-contents = Beide Läufe haben dieselben Ereignisse, aber ab Ereignis { $event } bei { $time } unterscheidet sich ihr Inhalt: { $a }.
compare-event-later = { $event }, aber { $delay } später
compare-diverges = Die Läufe unterscheiden sich erstmals bei Ereignis { $event } ({ $time }). A: { $a }. B: { $b }.

## Intervals in the space-time diagram

lasting-key = Legende
lasting-lease = Lease oder anderes Recht, das abläuft
lasting-lock = Sperre, auf die andere warten müssen
lasting-wait = gezieltes Warten, etwa Commit Wait
lasting-clock = Unsicherheit der Uhr und wahre Zeit
lasting-had = Zu dieser Zeit aktiv
lasting-over = laut eigener Uhr abgelaufen
lasting-date = Zeitstempel { $date }
lasting-past = sicher vergangen
lasting-not-past = vielleicht noch nicht vergangen

## Descriptions of exported pictures

svg-stage = Bei { $at } { $messages ->
    [one] ist { $messages } Nachricht
   *[other] sind { $messages } Nachrichten
 } unterwegs. Knoten: { $nodes }.

## Playback speed

pace-slow = Verlangsamt: { $why }
pace-quiet = zwischen wichtigen Ereignissen
pace-outage = Clients warten
pace-silent = keine neuen Anfragen
pace-usual = gleichmäßiges Tempo
pace-awaited = das Ziel wird erreicht
pace-moment = ein wichtiger Moment
pace-decision = eine Entscheidung
pace-violation = eine Verletzung
pace-fault = eine Störung
pace-answer = eine Antwort
pace-failed = Anfragen schlagen fehl
pace-served = Anfragen gelingen wieder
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
pace-reading = Lesepause
pace-by-hand = Manuelles Tempo
pace-end = Ende
pace-watched = in { $count ->
    [one] { $count } Sekunde
   *[other] { $count } Sekunden
 } abgespielt
pace-whose = Temposteuerung
pace-storys = Erzähltempo
pace-runs = Automatisch
pace-mine = Manuell
run-longer = Um { $time } verlängern

## Stories

story-name = Geschichte
story-ahead = Was gleich passiert
story-past = Was gerade passiert ist
story-past-at = Was bei { $time } passiert ist
story-with-fix = Mit der Lösung
story-with-fix-at = Mit der Lösung, bei { $time }
story-changed = Lauf geändert: Die Texte beschreiben das Original
story-original = Zurück zum Original
story-continue = Weiter
story-moments = { $count ->
    [one] { $count } Moment
   *[other] { $count } Momente
 }
story-moment = Moment { $number } von { $of }
story-moment-at = Moment { $number } bei { $time }: { $what }
story-previous = Vorheriger Moment
story-next = Nächster Moment

## The card at the end of a story

ending-summary = Fazit
ending-cause = Ursache
ending-sources = Über dieses Modell
ending-fix = Lösung
ending-explanation = Erklärung
ending-replay = Mit der Lösung abspielen
ending-again = Noch einmal ansehen
ending-try = Selbst ausprobieren
ending-next = Weiter: { $title }
ending-name = Auswirkung auf die Clients
ending-outage-open = { $time } lang war keine Anfrage erfolgreich, und der Ausfall war noch nicht vorbei.
ending-outage = { $time } lang war keine Anfrage erfolgreich.
ending-served = { $count ->
    [0] Jede Anfrage wurde beantwortet.
    [one] Es gab keinen Ausfall, aber { $count } Anfrage blieb erfolglos.
   *[other] Es gab keinen Ausfall, aber { $count } Anfragen blieben erfolglos.
 }
ending-served-after-startup = { $count ->
    [one] Bis auf { $count } Anfrage
   *[other] Bis auf { $count } Anfragen
 } während des Starts wurde jede Anfrage beantwortet.
ending-contradicted = Clients sahen inkonsistente Ergebnisse.
ending-lost = { $count ->
    [0] Kein bestätigter Write ging
    [one] { $count } bestätigter Write ging
   *[other] { $count } bestätigte Writes gingen
 } verloren.
ending-dots = Jeder Punkt ist eine Anfrage zum Zeitpunkt des Sendens. Je höher der Punkt, desto länger hat der Client gewartet.
ending-crosses = Ein Kreuz ist eine Anfrage, die fehlschlug oder noch wartete.
ending-of = { $answered } von { $asked }
ending-answered = Anfragen beantwortet
ending-longest = längste Wartezeit
ending-acknowledged = Writes bestätigt
ending-gone = Writes verloren
ending-from = Ausfall beginnt
ending-unserved = Ausfall dauert an
ending-to = Ausfall endet
ending-drawing = Diagramm der Latenz jeder Anfrage. Während eines Ausfalls { $waited ->
    [0] war keine Anfrage
    [one] war { $waited } Anfrage
   *[other] waren { $waited } Anfragen
 } offen{ $refused ->
    [0] {""}
    [one] , und { $refused } schlug fehl
   *[other] , und { $refused } schlugen fehl
 }.

## The assumptions behind guarantees. Each is a clause that can follow "assuming that", alone or in a list.

condition-no-disk-lost = keine Platte geht verloren
condition-few-disks-lost = es gehen weniger Platten verloren, als ein Write Kopien hat
condition-no-power-loss = keine Maschine verliert den Strom oder ihre Platte
condition-synced-in-time = kein Knoten stürzt vor dem Sync seiner Writes ab
condition-backups-acknowledge = jedes Backup speichert jeden bestätigten Write
condition-no-restart = kein Server startet neu
condition-no-forced-promotion = kein Operator erzwingt eine Beförderung
condition-no-crash-in-move = kein Knoten stürzt kurz vor, während oder nach einer Migration von Schlüsseln ab
condition-delays-bounded = Nachrichtenlaufzeiten sind beschränkt
condition-no-message-lost = keine Nachricht geht verloren
condition-only-crashes = Knoten fallen nur durch Abstürze aus
condition-same-rate = alle Uhren laufen gleich schnell
condition-drift-bounded = die Uhrendrift bleibt innerhalb ihrer Schranke
condition-no-jump = keine Uhr springt während einer Messung
condition-clocks-left-alone = keine Uhr wird vor- oder zurückgestellt
condition-clocks-honest = der Fehler jeder Uhr liegt innerhalb ihrer gemeldeten Unsicherheit
condition-nobody-pauses = kein Prozess pausiert
condition-majority-connected = eine Mehrheit der Server läuft und ist verbunden
condition-locks-connected = der Speicher und eine Mehrheit der Lock-Server laufen und sind verbunden
condition-quick-beside-election = die Latenz liegt weit unter dem Election-Timeout
condition-quick-beside-timeout = die Latenz liegt weit unter dem Timeout der Ausfallerkennung
condition-quick-beside-session = die Latenz liegt weit unter dem Session-Timeout
condition-quick-beside-tick = die Latenz liegt weit unter der Dauer eines Ticks
condition-primary-up = der Primary läuft oder sein Failover-Timeout ist abgelaufen
condition-leader-stays = der Leader wechselt nicht
condition-chain-connected = der Master und mindestens ein Server der Kette laufen und alle laufenden Knoten sind verbunden
condition-load-carried = die Last liegt unter der Kapazität der Server
condition-backends-work = alle Backends laufen mit normaler Geschwindigkeit
condition-balancer-up = ein Load Balancer läuft
condition-others-carry = die übrigen Backends können die Last bewältigen
condition-checks-see = Health Checks können den Ausfall erkennen und dürfen das Backend ausschließen
condition-another-answers = ein anderes Backend kann antworten
condition-repeatable = die Anfrage ist idempotent
condition-retry-left = die Retries sind nicht aufgebraucht
condition-all-reachable = alle Knoten erreichen einander direkt oder indirekt
condition-out-of-safe-mode = der NameNode ist nicht im Safe Mode
condition-writes-stop = die Clients hören irgendwann auf zu schreiben
condition-enough-reachable = genug Knoten für ein Quorum laufen und sind erreichbar
condition-one-reachable = der Client erreicht einen laufenden Knoten
condition-local-replica-reachable = der Koordinator erreicht ein Replikat im eigenen Rechenzentrum
condition-majority-in-each-datacenter = in jedem Rechenzentrum läuft eine Mehrheit der Replikate und ist verbunden
condition-enough-replicas = der Besitzer des Schlüssels ist mit genug Replikaten verbunden, um Schreibzugriffe anzunehmen
condition-owner-reachable = der Besitzer des Schlüssels läuft und ist erreichbar

## Startup and crashes. The boot-… messages cannot use selectors.

boot-loading = Der Simulator wird geladen
boot-failed = netsplit konnte nicht starten, weil ein Teil nicht geladen wurde. Prüfe deine Verbindung und versuche es noch einmal.
boot-retry = Erneut versuchen
boot-needs = netsplit braucht WebAssembly. Dieser Browser unterstützt es nicht oder hat es deaktiviert.
stopped-title = netsplit ist bei { $time } abgestürzt
stopped-about = Das ist ein Bug in netsplit, nicht im simulierten System. Der Link unten reproduziert den Lauf. Bitte füge ihn einem Fehlerbericht bei.
stopped-link = Link zu diesem Lauf
stopped-again = Neu starten
cap-not-with-code = Die Kosten einer Partition lassen sich nur für die eingebauten Systeme messen.
