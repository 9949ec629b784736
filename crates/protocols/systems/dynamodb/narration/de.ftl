why-dynamodb-rule = Der Leader einer Partition bestätigt einen Schreibzugriff, sobald ihn eine Mehrheit auf der Platte hat.
    .rule = { $reads ->
        [strong] Auch Strongly Consistent Reads gehen an den Leader, der sie nur beantwortet, solange seine Lease gilt.
        [index] Lesezugriffe gehen an den Global Secondary Index. Er erhält jede Änderung asynchron, sie können also veraltet sein.
       *[eventual] Eventually Consistent Reads gehen an ein beliebiges Replikat. Sie können veraltet sein, brauchen aber keinen Leader.
    }
why-dynamodb-global-rule = Jede Region committet auf ihren eigenen Replikaten und sendet die Änderungen asynchron an die anderen.
    .rule = Standardmäßig wartet keine Region auf eine andere. Schreiben zwei Regionen nebenläufig dasselbe Item, gewinnt der spätere Zeitstempel.

## Failover

why-dynamodb-no-majority = { $have ->
    [0] Kein Replikat von Partition { $partition } läuft ({ $awaited }), und ein Schreibzugriff braucht { $need } von { $voters }.
    [one] { $node } erreicht kein anderes Replikat von Partition { $partition }, und ein Schreibzugriff braucht { $need } von { $voters }.
   *[other] Nur { $have } der { $voters } Replikate von Partition { $partition } sind verbunden, und ein Schreibzugriff braucht { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Schreibzugriffe, Leases und der Ersatz eines Replikats brauchen eine Mehrheit. Eventually Consistent Reads brauchen nur ein Replikat.
why-dynamodb-no-disks = Ein Schreibzugriff auf Partition { $partition } braucht { $need } von { $voters }, lässt sich aber auf { $awaited } nicht speichern.
    .rule = Ein Replikat stimmt nur ab, wenn es eine vollständige Kopie hat und den Eintrag auf die Platte schreiben kann.
why-dynamodb-silent-leader = Partition { $partition } wartet auf eine Nachricht ihres Leaders { $awaited }: { $elapsed } von { $limit }.
    .past = Partition { $partition } hat auf eine Nachricht ihres Leaders { $awaited } gewartet.
    .rule = Der Leader könnte nur langsam sein, also warten Follower mindestens { $value } ab seinem letzten Heartbeat. So lange gibt es keine Commits.
why-dynamodb-no-leader = Partition { $partition } hat keinen Leader, und der Timeout eines Replikats läuft in { $left } ab.
    .past = Partition { $partition } hatte keinen Leader und hat den Timeout eines Replikats abgewartet.
    .rule = Ein Replikat versucht erst, Leader zu werden, wenn es mindestens { $value } lang keinen gehört hat.
why-dynamodb-no-candidate = Partition { $partition } hat keinen Leader, und keines ihrer arbeitsfähigen Replikate kann es werden.
    .rule = Ein Log-Replikat darf abstimmen, speichert aber keine Items und kann deshalb nicht führen.
why-dynamodb-deaf-leader = { $node } sendet weiter Heartbeats für Partition { $partition }, aber die Antworten erreichen ihn nicht.
    .rule = Er kann weder committen noch seine Lease verlängern, und seine Heartbeats halten die Follower von einer Wahl ab.
why-dynamodb-promises = { $node } wartet darauf, dass ihn eine Mehrheit zum Leader von Partition { $partition } wählt.
    .rule = Jede Stimme teilt ihm mit, welche Einträge committet sein könnten und wie lange die Lease des vorigen Leaders noch gelten kann.
why-dynamodb-old-lease = { $node } ist für Partition { $partition } gewählt, wartet aber den Ablauf der alten Lease ab: { $elapsed } von { $limit }.
    .past = { $node } war für Partition { $partition } gewählt, hat aber den Ablauf der alten Lease abgewartet.
    .rule = Der vorige Leader könnte noch Strongly Consistent Reads beantworten, also darf bis zum Ende seiner Lease nichts committet werden.
why-dynamodb-own-lease = { $node } ist für Partition { $partition } gewählt, bedient sie aber erst mit einer Lease und dem ganzen Log.
    .rule = Eine Mehrheit gewährt die Lease, indem sie einen Heartbeat beantwortet. Zudem muss der Leader alle Einträge vor seiner Wahl anwenden.
why-dynamodb-rival = { $awaited } hört { $node }, den Leader von Partition { $partition }, nicht und wird eine Wahl starten.
    .rule = Er fragt vorher nicht bei den anderen Replikaten nach. Eine defekte Verbindung genügt also, um einen gesunden Leader abzusetzen.

## Repair

why-dynamodb-log-copy = { $leader } committet mit einer Mehrheit, während { $node } das Log von Partition { $partition } kopiert: { $elapsed } von { $limit }.
    .past = { $node } hat das jüngste Log von Partition { $partition } kopiert, während { $leader } mit einer Mehrheit committete.
    .rule = Ein Log-Replikat braucht keine Items und kann ein verstummtes Replikat deshalb viel früher ersetzen als eine vollständige Kopie.
why-dynamodb-full-copy = { $node } kopiert die Items von Partition { $partition }, während { $leader } ohne ihn committet: { $elapsed } von { $limit }.
    .past = { $node } hat die Items von Partition { $partition } kopiert, während { $leader } ohne ihn committete.
    .rule = Ein neues Replikat, oder eines ohne seine Platte, stimmt erst mit einer vollständigen Kopie ab und bedient erst dann Lesezugriffe.
why-dynamodb-stand-in = Das Log-Replikat { $node } stimmt in Partition { $partition } anstelle eines Speicherreplikats ab.
    .rule = Es speichert nur das Log. Es zählt also zur Mehrheit eines Schreibzugriffs, kann aber weder führen noch Lesezugriffe bedienen.
why-dynamodb-no-vote = Keine Partition wartet auf { $node }, { $node-count ->
    [one] denn dieser Knoten hat kein Stimmrecht.
   *[other] denn diese Knoten haben kein Stimmrecht.
 }
    .rule = Ein Schreibzugriff braucht nur die Mehrheit seiner Partition. Andere Knoten zählen erst, wenn ein Replikat ersetzt werden muss.

## Routers

why-dynamodb-no-routers = Kein Client erhält eine Antwort von einem Request-Router.
    .rule = Jede Anfrage läuft über einen Router, der die Kapazität der Tabelle prüft und die Partition findet.
why-dynamodb-silent-router = { $awaited } { $awaited-count ->
    [one] antwortet nicht, also wechseln seine Clients zu einem anderen Router.
   *[other] antworten nicht, also wechseln ihre Clients zu einem anderen Router.
 }
    .rule = Router speichern keine Daten und sind austauschbar. In diesem Modell wechselt ein Client nach einem Fehler oder Timeout.
why-dynamodb-own-router = { $node } nutzt nur den Router { $awaited }, der nicht antwortet.
    .rule = Ein Client einer globalen Tabelle bleibt beim Router seiner Region. Der Failover in eine andere Region ist Sache der Anwendung.
why-dynamodb-slow-router = { $node } ist langsam, also dauert jede Anfrage länger, die er weiterleitet.
    .rule = In diesem Modell bleibt ein Client bei seinem Router, solange dieser rechtzeitig antwortet.
why-dynamodb-cached-map = { $node } leitet Anfragen weiter, ohne auf den Metadatendienst { $awaited } zu warten.
    .rule = Ein Router nutzt die Karte in seinem Cache und seine letzte Kapazitätszuteilung. Das geht gut, bis ein Leader wechselt.
why-dynamodb-stale-map = { $node } findet den Leader von Partition { $partition } nicht, weil er von { $awaited } keine Updates erhält.
    .rule = Leader melden sich beim Metadatendienst, dessen Karte die Router cachen. Ohne ihn kennt ein Router nur die Leader in seinem Cache.
why-dynamodb-unreachable-leader = { $node } erreicht { $awaited }, den Leader von Partition { $partition }, nicht.
    .rule = Schreibzugriffe und Strongly Consistent Reads brauchen den Leader. Er bleibt Leader, solange er eine Mehrheit der Replikate erreicht.
why-dynamodb-silent-replica = { $node } sendet Lesezugriffe auf Partition { $partition } noch an { $awaited } und wechselt nach { $delay } das Replikat.
    .rule = In diesem Modell wählt ein Router zufällig ein Replikat aus seiner Karte. Daraus verschwindet ein Replikat erst, wenn der Leader es als stumm meldet.

## Capacity

why-dynamodb-hot-partition = { $node } drosselt Schreibzugriffe, weil Partition { $partition } { $units } Schreibeinheiten pro Sekunde erreicht hat.
    .rule = Dieses feste Limit gilt für jede Partition, egal wie viel Kapazität die Tabelle noch hat. DynamoDB kann eine heiße Partition teilen, dieses Modell nicht.
why-dynamodb-write-capacity = { $node } drosselt Schreibzugriffe, weil sein Anteil an der Schreibkapazität der Tabelle aufgebraucht ist.
    .rule = Das Limit der Tabelle in Schreibeinheiten pro Sekunde liegt bei { $value }. Die Admission Control verteilt es auf die Router.
why-dynamodb-read-capacity = { $node } drosselt Lesezugriffe, weil sein Anteil an der Lesekapazität der Tabelle aufgebraucht ist.
    .rule = Das Limit der Tabelle in Leseeinheiten pro Sekunde liegt bei { $value }. Die Admission Control verteilt es auf die Router.

## Asynchronous copies

why-dynamodb-index-behind = { $node } kann die Änderungen von Partition { $partition } nicht an { $awaited } senden, also fällt der Index zurück.
    .rule = Der Index wird asynchron aktualisiert, Schreibzugriffe gelingen also weiter. Der Stream setzt später an derselben Stelle fort.
why-dynamodb-region-behind = { $node } kann die Änderungen von Partition { $partition } nicht an { $awaited } senden, also fällt Region { $region } zurück.
    .rule = Beide Regionen nehmen weiter Schreibzugriffe an. Sind sie wieder verbunden, gewinnt in jedem Konflikt der spätere Zeitstempel.
why-dynamodb-leader-clock = { $node } vergibt die Zeitstempel von Partition { $partition } mit einer Uhr, die falsch geht.
    .rule = In einem Konflikt zwischen Regionen gewinnt der spätere Zeitstempel. So kann ein älterer Schreibzugriff einen neueren ersetzen.
why-dynamodb-follower-clock = Die Systemuhr von { $node } geht falsch, aber nur Leader vergeben Zeitstempel.
    .rule = Leases und Timeouts messen verstrichene Zeit und hängen deshalb nicht von der Uhrzeit ab.

## Risks

why-dynamodb-eventual-reads = Ein Eventually Consistent Read geht an ein beliebiges Replikat, dem der neueste Wert noch fehlen kann.
    .rule = Ein Schreibzugriff ist bestätigt, sobald ihn eine Mehrheit hat. Ein Follower wendet ihn erst an, wenn der Leader den Commit meldet.
why-dynamodb-index-reads = Der Global Secondary Index erhält jeden Schreibzugriff erst nach dessen Bestätigung.
    .rule = Lesezugriffe auf den Index sind immer nur eventually consistent und können deshalb neue Werte verpassen.
why-dynamodb-regional-reads = Ein Lesezugriff sieht nur die Schreibzugriffe, die seine eigene Region erreicht haben.
    .rule = Regionen replizieren asynchron. Selbst ein Strongly Consistent Read kann also verpassen, was eine andere Region bestätigt hat.
why-dynamodb-lease-reads = Solange seine Lease gilt, beantwortet der Leader Strongly Consistent Reads allein.
    .rule = Die Lease ist nur sicher, wenn die Uhren der Replikate nicht schneller auseinanderlaufen als angenommen.
why-dynamodb-last-writer = Jede Region bestätigt Schreibzugriffe, ohne die anderen zu fragen.
    .rule = Von zwei nebenläufigen Schreibzugriffen auf ein Item bleibt nur der mit dem späteren Zeitstempel (Last Writer Wins).
why-dynamodb-lost-disks = Ein Schreibzugriff wird bestätigt, sobald ihn eine Mehrheit seiner Partition auf der Platte hat.
    .rule = Er kann verloren gehen, wenn all diese Platten verloren gehen, bevor ein anderes Replikat ihn kopiert hat.

## Decisions

why-dynamodb-doubts =
    .rule = Nach { $value } Stille fragt ein Follower erst nach. Er startet nur dann eine Wahl, wenn eine Mehrheit den Leader nicht hört.
why-dynamodb-doubts-all =
    .rule = Nach { $value } Stille fragt ein Follower erst nach. Er startet nur dann eine Wahl, wenn eine Mehrheit keinen Leader hört.
why-dynamodb-drops =
    .rule = Eine defekte Verbindung darf keinen gesunden Leader absetzen, deshalb muss eine Mehrheit den Ausfall bestätigen.
why-dynamodb-lease-over =
    .rule = Eine Lease gilt { $value } ab dem letzten Heartbeat, den eine Mehrheit beantwortet hat. Danach kann ein anderer Leader aktiv sein.
why-dynamodb-falls =
    .rule = Ein Leader tritt zurück, wenn er von einer höheren Runde erfährt. Seine unbestätigten Schreibzugriffe können noch committet werden.
why-dynamodb-waits =
    .rule = Zwei Leader dürfen nie gleichzeitig Anfragen bedienen, und eine Lease gilt { $value } ab dem letzten Heartbeat.
    .phase = Wahl
why-dynamodb-serves =
    .rule = Ein gewählter Leader bedient Anfragen, sobald die vorige Lease abgelaufen ist und eine Mehrheit ihm eine eigene gewährt hat.
    .phase = Übergabe der Lease
why-dynamodb-log-replica =
    .rule = Ein Log-Replikat stellt die Zahl der Stimmen wieder her, ohne Items zu kopieren. So übersteht die Partition einen weiteren Ausfall.
why-dynamodb-new-copy =
    .rule = Bleibt das Replikat einer Zone stumm, erhält ein anderer Knoten dieser Zone eine vollständige Kopie.
why-dynamodb-returns =
    .rule = Ein Speicherreplikat, das aufgeholt hat, erhält seine Stimme zurück, weil es auch führen und Lesezugriffe bedienen kann.
why-dynamodb-votes-again =
    .rule = Ein Replikat ohne seine Platte hat seine Stimmen vergessen und zählt erst wieder, wenn der Leader es neu aufnimmt.
why-dynamodb-router-restarts =
    .rule = Ein Router speichert keine Daten. Er fragt den Metadatendienst nach jeder Partition, die er braucht.
why-dynamodb-directory-restarts =
    .rule = Die Karte liegt nur im Arbeitsspeicher, und die Leader melden ihre Partitionen erneut. Bis dahin nutzen die Router ihre Caches.
why-dynamodb-loses =
    .rule = Von zwei nebenläufigen Schreibzugriffen auf ein Item bleibt nur der mit dem späteren Zeitstempel (Last Writer Wins).

tradeoff-dynamodb-silence =
    .lower = Schon eine kürzere Pause oder Verzögerung löst jetzt einen Failover aus.
    .higher = Nach einem echten Ausfall beginnt der Failover später.
tradeoff-dynamodb-lease =
    .lower = Ein Leader stellt jetzt den Dienst ein, wenn { $value } lang keine Mehrheit seine Heartbeats beantwortet.
    .higher = Ein neuer Leader wartet länger auf den Ablauf der alten Lease.
tradeoff-dynamodb-asks-first =
    .on = Jeder Failover dauert einen Roundtrip länger.
    .off = Eine einzige gestörte Verbindung genügt, um einen gesunden Leader abzusetzen.
tradeoff-dynamodb-log-nodes =
    .higher = Es braucht weitere Knoten, die keine Lesezugriffe bedienen.
    .lower = Eine Partition kann länger ohne Ersatz für ein ausgefallenes Replikat bleiben.
tradeoff-dynamodb-reads = Lesezugriffe können einen alten Wert liefern.
    .strong = Lesezugriffe kosten doppelt so viele Kapazitätseinheiten und brauchen einen Leader der Tabelle.
tradeoff-dynamodb-regions =
    .lower = Die Tabelle übersteht den Ausfall von weniger Regionen, und entfernte Clients warten länger.
    .higher = Jede Region speichert alle Items, und nebenläufige Schreibvorgänge in verschiedenen Regionen können einander überschreiben.
tradeoff-dynamodb-partitions =
    .higher = Mehr Partitionen verteilen verschiedene Schlüssel, aber ein Hot Key bleibt in einer einzigen Partition.
    .lower = Jede Partition trägt mehr Last, und ihr Ausfall betrifft mehr Schlüssel.
tradeoff-dynamodb-drift =
    .higher = Leases erhalten eine größere Sicherheitsmarge, sodass ein Failover länger dauern kann.
    .lower = Schon eine kleinere Uhrendrift genügt, damit zwei Leader zugleich antworten.
tradeoff-dynamodb-write-units =
    .higher = Bereitgestellte Kapazität kostet Geld, ob sie genutzt wird oder nicht.
    .lower = Die Tabelle drosselt Anfragen schon bei geringerer Last.
tradeoff-dynamodb-read-units =
    .higher = Bereitgestellte Kapazität kostet Geld, ob sie genutzt wird oder nicht.
    .lower = Die Tabelle drosselt Anfragen schon bei geringerer Last.
