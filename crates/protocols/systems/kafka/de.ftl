kafka = Apache Kafka
    .purpose = Ereignis-Log
    .summary = Ein Topic ist ein Log, das in Partitionen aufgeteilt ist. Follower replizieren jede Partition per Fetch von deren Leader.
kafka-group-producers = Producer
kafka-group-consumers = Consumer
kafka-group-results = Ergebnisse
kafka-group-cluster = Cluster
kafka-param-partitions = Partitionen
    .help = Die Zahl der Logs, in die das Topic aufgeteilt ist. Der Schlüssel eines Records bestimmt seine Partition (num.partitions, in Kafka standardmäßig 1).
kafka-param-replication = Replikationsfaktor
    .help = Die Zahl der Broker, die jede Partition speichern (default.replication.factor, in Kafka standardmäßig 1).
kafka-param-min-insync = Mindestzahl der In-Sync-Replikate
    .help = Hat eine Partition weniger In-Sync-Replikate (ISR), lehnt sie Schreibzugriffe mit acks=all ab, und Consumer sehen keine neuen Records (min.insync.replicas).
kafka-param-unclean = Unclean Leader Election
    .help = Ist kein In-Sync-Replikat verfügbar, darf ein veraltetes Replikat Leader werden. Records, die ihm fehlen, gehen verloren (unclean.leader.election.enable).
kafka-param-elr = Eligible Leader Replicas
    .help = Replikate, die die ISR verlassen haben, als sie unter das Minimum fiel, haben alle committeten Records und bleiben wählbar (eligible.leader.replicas.version, seit 4.1 in neuen Clustern aktiv).
kafka-param-acks = Bestätigungen (acks)
    .help = Wann ein Record für den Producer als geschrieben gilt: sobald alle In-Sync-Replikate ihn haben (acks=all), sobald der Leader ihn hat (acks=1) oder sobald er gesendet ist (acks=0).
    .all = all
kafka-param-idempotence = Idempotenter Producer
    .help = Sequenznummern verhindern, dass Retries Records duplizieren oder umordnen (enable.idempotence). Setzt acks=all voraus.
kafka-param-linger = Linger
    .help = So lange sammelt ein Producer Records, bevor er sie sendet (linger.ms).
kafka-param-records = Records pro Aufruf
    .help = Die Zahl der Records, die ein Client pro Aufruf in eine Partition schreibt.
kafka-param-consumers = Consumer
    .help = Die Zahl der Consumer. Die Partitionen des Topics werden unter ihnen aufgeteilt.
kafka-param-commits = Offset-Commits
    .help = Wann ein Consumer seine Offsets committet. Nach einem Absturz wird ab dem letzten committeten Offset weitergelesen.
    .auto = Auto-Commit alle 5 s
    .after = Nach der Verarbeitung
    .before = Vor der Verarbeitung
    .transaction = In einer Transaktion
kafka-param-processing = Verarbeitungszeit pro Record
    .help = Wie lange ein Consumer braucht, um einen Record zu verarbeiten.
kafka-param-max-poll = Maximale Records pro Poll
    .help = Wie viele Records ein Poll höchstens an den Consumer liefert (max.poll.records).
kafka-param-offset-reset = Offset-Reset
    .help = Wo ein Consumer beginnt, wenn seine Gruppe noch keinen Offset committet hat (auto.offset.reset). Standardmäßig springt er ans Ende der Partition, außer er verwendet Transaktionen oder gehört zu einem Entwurf.
    .default = Standard
    .latest = Am Ende
    .earliest = Am Anfang
kafka-param-sharing = Zuweisung der Partitionen
    .help = Wie Consumer ihre Partitionen erhalten. Ein Eager Rebalance hält die ganze Gruppe an, ein kooperatives entzieht nur die Partitionen, die umziehen. Mit group.protocol=consumer berechnet der Koordinator die Zuweisung.
    .assigned = Manuell
    .eager = Eager Rebalance
    .cooperative = Kooperatives Rebalance
    .consumer = Consumer-Protokoll
kafka-param-join = Verzögerter Beitritt
    .help = Wie lange ein Consumer wartet, bevor er der Gruppe beitritt. Für einzelne Consumer gedacht.
kafka-param-poll-interval = Maximales Poll-Intervall
    .help = Ein Consumer, der so lange nicht pollt, verlässt seine Gruppe (max.poll.interval.ms).
kafka-param-member-session = Session-Timeout der Consumer
    .help = Der Koordinator entfernt einen Consumer aus der Gruppe, wenn er so lange keinen Heartbeat sendet (session.timeout.ms).
kafka-param-readers = Leser der Ergebnisse
    .help = Die Zahl der Knoten, die ein zweites Topic mit Ergebnissen lesen. Gibt es Leser, schreiben die Consumer für jeden verarbeiteten Record ein Ergebnis in dieses Topic.
kafka-param-isolation = Isolationslevel
    .help = Mit read_uncommitted sehen Leser alle Ergebnisse. Mit read_committed überspringen sie abgebrochene Transaktionen und halten vor der ersten offenen an (isolation.level). In einem Entwurf gilt das für die Consumer eines Topics, in das Flink schreibt.
    .read_uncommitted = Read uncommitted
    .read_committed = Read committed
kafka-param-transaction = Transaktions-Timeout
    .help = Der Koordinator bricht eine Transaktion ab, die länger offen bleibt (transaction.timeout.ms). Er prüft das alle 10 s.
kafka-param-transaction-max = Maximaler Transaktions-Timeout
    .help = Broker weisen einen Producer ab, der einen längeren Transaktions-Timeout verlangt (transaction.max.timeout.ms).
kafka-param-transaction-min-insync = Mindestzahl der In-Sync-Replikate des Transaktionslogs
    .help = Mit weniger In-Sync-Replikaten kann keine Transaktion beginnen oder committen (transaction.state.log.min.isr).
kafka-param-controllers = Controller
    .help = Die Größe des KRaft-Quorums. Für die Wahl von Partitions-Leadern ist eine Mehrheit der Controller nötig.
kafka-param-session = Session-Timeout der Broker
    .help = Sendet ein Broker so lange keinen Heartbeat, sperrt der Controller ihn aus (Fencing) und wählt neue Leader für seine Partitionen (broker.session.timeout.ms).
kafka-param-broker-heartbeat = Heartbeat-Intervall der Broker
    .help = Wie oft ein Broker einen Heartbeat an den aktiven Controller sendet (broker.heartbeat.interval.ms).
kafka-param-member-heartbeat = Heartbeat-Intervall der Consumer
    .help = Wie oft ein Consumer bei Eager- oder kooperativem Rebalancing einen Heartbeat an seinen Koordinator sendet (heartbeat.interval.ms).
kafka-param-group-heartbeat = Heartbeat-Intervall des Consumer-Protokolls
    .help = Wie oft ein Consumer einen Heartbeat sendet, wenn der Koordinator die Partitionen zuteilt (group.consumer.heartbeat.interval.ms).
kafka-param-offsets-replication = Replikationsfaktor des Offset-Topics
    .help = Die Zahl der Broker, die committete Offsets speichern (offsets.topic.replication.factor). Solange sie alle ausgefallen sind, können Consumer weder committen noch einer Gruppe beitreten.
kafka-param-transaction-replication = Replikationsfaktor des Transaktionslogs
    .help = Die Zahl der Broker, die den Zustand der Transaktionen speichern (transaction.state.log.replication.factor).
kafka-param-lag = Maximaler Replikationsrückstand
    .help = Ein Follower, der seinen Leader so lange nicht eingeholt hat, wird aus der ISR entfernt (replica.lag.time.max.ms).
kafka-param-write-back = Write-back-Intervall
    .help = So oft schreibt das Betriebssystem seinen Page Cache auf die Platte, spätestens aber nach 35 s. Records im Page Cache überstehen das Ende des Broker-Prozesses, aber keinen Stromausfall.
kafka-param-sync = Dauer eines Disk-Syncs
    .help = Wie lange ein fsync dauert. Controller synchronisieren jeden Metadaten-Record, Broker ihre angehängten Records dagegen nicht.
kafka-param-broken =
    .help = Baut einen Fehler zum Suchen ein: Follower kürzen ihr Log nach einem Leader-Wechsel auf die eigene High Watermark; eine Mehrheit genügt für den Commit; ein Leader verkleinert die ISR, bevor der Controller zustimmt; der Koordinator akzeptiert Offset-Commits ehemaliger Mitglieder; ein neuer Leader vergisst die Sequenznummern der Producer; oder Leader akzeptieren Records ausgesperrter Producer.
    .truncates = Kürzt auf die High Watermark
    .majority = Commit per Mehrheit
    .shrinks = Verkleinert die ISR zu früh
    .old_commits = Akzeptiert veraltete Commits
    .forgets = Vergisst Sequenznummern
    .zombies = Akzeptiert Zombie-Producer
kafka-series-lag = Consumer-Lag
    .unit = Records
kafka-series-uncommitted = Noch nicht committet
    .unit = Records
kafka-series-smallest-isr = Kleinste ISR
kafka-series-offline = Offline-Partitionen
kafka-series-acknowledged = Bestätigt
    .name = Bestätigte Records, auch nach einem Timeout
kafka-series-processed = Verarbeitet
    .name = Verarbeitete Records
kafka-series-again = Noch einmal verarbeitet
kafka-series-skipped = Nie verarbeitet
kafka-series-results = Gelesene Ergebnisse
kafka-series-results-again = Doppelt gelesene Ergebnisse
kafka-series-undecided = Zurückgehaltene Ergebnisse
chart-records = Records
kafka-lane-partitions = Leader
kafka-lane-group = Consumer
kafka-promise-durable = Ein bestätigter Record geht nie verloren.
kafka-promise-in-sync = Jedes laufende In-Sync-Replikat stimmt bis zur High Watermark mit dem Log des aktuellen Leaders überein.
kafka-promise-reads-stay = Jeder neue Leader hat die Records, die Consumer bereits gelesen haben.
kafka-promise-offsets-rise = Ein Commit setzt den Offset einer Gruppe nie zurück.
kafka-promise-once = Die Records eines Producers werden ohne Duplikate und in der richtigen Reihenfolge geschrieben.
kafka-promise-exactly-once = Die committeten Ergebnisse wiederholen keinen Record und lassen keinen aus.
kafka-promise-read-committed = Ein Leser sieht ein Ergebnis erst nach dem Commit seiner Transaktion.
kafka-promise-all-at-once = Die Ergebnisse einer Transaktion können zu verschiedenen Zeiten sichtbar werden.
kafka-promise-live = Solange Producer senden, wird mindestens alle 10 s ein Record bestätigt.
members-kafka = Die Menge der Broker ist fest. Ein neu gestarteter Broker registriert sich erneut bei den Controllern.

role-kafka-broker = Broker
role-kafka-fenced = Ausgesperrt
role-kafka-controller = Controller
role-kafka-candidate = Kandidat
role-kafka-active = Aktiver Controller
role-kafka-consumer = Consumer
role-kafka-reader = Leser aller Ergebnisse
role-kafka-reader-committed = Leser committeter Ergebnisse
kafka-log = Log
kafka-p0 = p0
kafka-p1 = p1
kafka-p2 = p2
kafka-p3 = p3
kafka-p4 = p4
kafka-p5 = p5
kafka-replicas = Replikate
kafka-partitions = Partitionen
kafka-offsets = committete Offsets
kafka-brokers = Broker
kafka-reads = zugewiesene Partitionen
kafka-metadata = committete Metadaten
kafka-truncated = abgeschnittene Records
kafka-requests = offene Anfragen
kafka-generation = Generation
kafka-processed = verarbeitete Records
kafka-results = gelesene Ergebnisse
kafka-results-again = doppelt gelesen
kafka-open = offene Transaktion
kafka-waits = Das Rebalance wartet darauf, dass { $others } wieder beitreten. Bereits beigetreten: { $ready }.
kafka-rebalances = startet ein Rebalance, weil { $node } der Gruppe beitreten will
kafka-expels = entfernt { $node } aus der Gruppe, weil dessen Session abgelaufen ist
kafka-slow = verlässt die Gruppe, weil er nicht innerhalb von max.poll.interval.ms gepollt hat
kafka-refused = kann seine Offsets nicht committen, weil die Gruppe ohne ihn neu verteilt wurde
kafka-aborts = bricht die Transaktion von { $node } wegen eines Timeouts ab
kafka-refuses-timeout = weist einen Producer ab, weil sein Transaktions-Timeout von { $timeout } über dem Maximum von { $limit } liegt
kafka-fenced = erfährt, dass seine Transaktion abgebrochen wurde, und fordert eine neue Producer-Epoche an
kafka-murmur2 = murmur2
kafka-partition = Partition
kafka-way = Der Producer schickt den Record an { $owner }, den Leader von { $partition }.
kafka-way-nobody = { $partition } hat keinen Leader, deshalb wartet der Producer.
kafka-stands = startet ein Pre-Vote für Epoche { $epoch }, weil er nichts von einem aktiven Controller gehört hat
kafka-active = wird in Epoche { $epoch } zum aktiven Controller
kafka-inactive = tritt als aktiver Controller zurück, weil Epoche { $epoch } begonnen oder er die Mehrheit verloren hat
kafka-fences = sperrt { $node } aus (Fencing), weil dessen Heartbeats ausbleiben
kafka-duplicate = lehnt die Registrierung von { $node } ab, weil die Session des vorigen Prozesses noch nicht abgelaufen ist
kafka-elects-blank = macht { $node } zum Leader von { $partition }, obwohl { $node } mit leerer Platte neu gestartet ist
kafka-disk-full = beendet sich, weil die Platte voll ist
kafka-expels-dead = entfernt den vorigen Prozess von { $node } aus der Gruppe, weil dessen Session abgelaufen ist
kafka-warning-min-insync = min.insync.replicas ist { $minimum }, aber die Zahl der Replikate pro Partition ist nur { $replicas }. Das Minimum wird deshalb auf { $replicas } begrenzt.
kafka-warning-broker-heartbeat = Das Heartbeat-Intervall der Broker ({ $interval }) ist länger als der halbe Session-Timeout ({ $session }), sodass gesunde Broker ausgesperrt werden können. Verringere broker.heartbeat.interval.ms.
kafka-warning-member-heartbeat = Kafka verlangt, dass das Heartbeat-Intervall der Consumer ({ $interval }) kürzer ist als ihr Session-Timeout ({ $session }). Sonst werden gesunde Consumer aus ihrer Gruppe entfernt.
kafka-warning-transaction-max = Transaktionale Producer verlangen einen Timeout von { $timeout }, aber die Broker erlauben nur { $limit } und weisen sie ab. Senke transaction.timeout.ms oder erhöhe transaction.max.timeout.ms.
kafka-unfences = lässt { $node } wieder zu, weil der Broker das Metadaten-Log aufgeholt hat
kafka-leads = wird ab Offset { $end } Leader von { $partition }, in Epoche { $epoch } und mit der ISR { $isr }
kafka-follows = tritt als Leader von { $partition } zurück, weil Epoche { $epoch } begonnen hat
kafka-shrinks = beantragt, die ISR von { $partition } auf { $isr } zu verkleinern, weil die anderen Replikate zu lange zurückliegen
kafka-expands = beantragt, { $follower } in die ISR von { $partition } aufzunehmen, weil das Replikat aufgeholt hat
kafka-reroutes = aktualisiert seine Metadaten und schickt seine Records für { $partition } an den neuen Leader { $leader }
kafka-resumes = liest { $partition } ab dem committeten Offset { $offset } weiter
kafka-truncates = kürzt { $partition } bei Offset { $end } und verwirft { $count ->
    [one] { $count } Record, den
   *[other] { $count } Records, die
 } der Leader { $leader } nicht hat
kafka-gives-up = sendet einen Batch für { $partition } nicht erneut und meldet einen Fehler
kafka-vanished = stellt fest, dass in { $partition } { $count ->
    [one] { $count } bereits gelesener Record fehlt
   *[other] { $count } bereits gelesene Records fehlen
 }, und liest ab Offset { $end } weiter
invariant-in-sync = Die ISR hat alle committeten Records
invariant-reads-stay = Dauerhaftigkeit gelesener Daten
invariant-offsets-rise = Committete Offsets sinken nie
invariant-one-reader = Ein Consumer pro Partition
invariant-once = Keine doppelten oder vertauschten Records
invariant-all-at-once = Ergebnisse einer Transaktion kommen zusammen
invariant-one-leader = ein Leader pro Epoche
breach-kafka-in-sync = { $node } ist in der ISR von { $partition }, hat aber nicht alle Records unter der High Watermark { $high }
breach-kafka-read = { $node } ist Leader von { $partition }, aber ihm fehlen Records vor Offset { $until }, die Consumer schon gelesen haben
breach-kafka-back = der committete Offset der Gruppe für { $partition } ist von { $from } auf { $to } gesunken
breach-kafka-owners = { $node } und { $other } lesen in Generation { $generation } dieselbe Partition
breach-kafka-once = der Record bei Offset { $offset } von { $partition } ist ein Duplikat oder steht in falscher Reihenfolge
kafka-no-records = Kein Record wurde committet, daher gibt es nichts zu prüfen.
breach-kafka-two-results = der Record bei Offset { $offset } von { $partition } hat zwei committete Ergebnisse
breach-kafka-no-result = der Record bei Offset { $offset } von { $partition } hat kein committetes Ergebnis, spätere Records aber schon
breach-kafka-uncommitted = { $node } hat bei Offset { $offset } ein Ergebnis von { $writer } gelesen, dessen Transaktion nicht committet ist
breach-kafka-part = { $node } hat bei Offset { $offset } ein Ergebnis von { $writer } gelesen, während andere Ergebnisse derselben Transaktion noch unsichtbar waren
breach-kafka-leaders = { $node } und { $other } sind in Epoche { $epoch } beide Leader von { $partition }

kind-addpartitionstotxn-answer = AddPartitionsToTxn-Antwort
kind-alterpartition-answer = AlterPartition-Antwort
kind-brokerheartbeat-answer = BrokerHeartbeat-Antwort
kind-brokerregistration-answer = BrokerRegistration-Antwort
kind-brokerregistration-refused = BrokerRegistration abgelehnt
kind-joingroup-of-a-new-member = JoinGroup eines neuen Mitglieds
kind-committed-records = Bestätigte Records
kind-consumer-fetch = Consumer-Fetch
kind-consumer-fetch--read-committed = Fetch eines Consumers, read_committed
kind-consumer-fetch-answer = Consumer-Antwort
kind-fetch-answer = Fetch-Antwort
kind-joingroup-answer = JoinGroup-Antwort
kind-listoffsets-answer = ListOffsets-Antwort
kind-metadata = Metadaten
kind-metadata-answer = Metadaten-Antwort
kind-metadata-log = Metadaten-Log
kind-metadata-log-fetch = Metadaten-Log-Fetch
kind-offsetcommit-answer = OffsetCommit-Antwort
kind-offsetcommit-of-a-member = OffsetCommit eines Mitglieds
kind-offsetfetch--stable = OffsetFetch, stabil
kind-offsetfetch-answer = OffsetFetch-Antwort
kind-produce-answer = Produce-Antwort
kind-share-of-the-partitions = Anteil an den Partitionen
kind-transaction-answer = Transaktions-Antwort
kind-vote-answer = Vote-Antwort
kind-writetxnmarkers-answer = WriteTxnMarkers-Antwort

phrase-leader-log = Leader, ISR { $isr }, { $committed } von { $end } committet
phrase-follower-log = folgt { $leader }, { $committed } von { $end } committet
phrase-leaderless-log = kein Leader, { $committed } von { $end } committet
phrase-leader-and-isr = Leader { $leader }, ISR { $isr }
phrase-fenced = ausgesperrt
phrase-works = zugelassen
phrase-processed = { $number } verarbeitet
phrase-joins = tritt bei
phrase-not-known-yet = noch nicht bekannt
phrase-consumer-position = bei { $next }, geholt bis { $fetched }
phrase-kafka-results = { $number } Ergebnisse
phrase-nobody-reads = keine Consumer
phrase-consumer-reads = { $consumer } liest { $partitions }
phrase-partition-epoch = { $partition }: { $leader }, Epoche { $epoch }
phrase-leaderless-isr = kein Leader, ISR { $isr }
phrase-leaderless-partition-epoch = { $partition }: kein Leader, Epoche { $epoch }

# Texts on the map and the board.
scene-kafka-broker = Broker
scene-kafka-brokers = Broker
scene-kafka-controller = Controller
scene-kafka-producer = Producer
scene-kafka-consumer = Consumer
scene-kafka-reader = Leser
scene-kafka-active = aktiv
scene-kafka-candidate = Kandidat
scene-kafka-partition = Partition { $number }
scene-kafka-partitions =
    { $count ->
        [one] eine Partition
       *[other] { $count } Partitionen
    }
scene-kafka-replicas =
    { $count ->
        [one] ein Replikat
       *[other] { $count } Replikate
    }
scene-kafka-isr = In-Sync-Replikate (ISR)
scene-kafka-leader = Leader
scene-kafka-follower = Follower
scene-kafka-stale-leader = hält sich für Leader
scene-kafka-out-of-isr = nicht im ISR
scene-kafka-still-in-isr = noch im ISR
scene-kafka-restarted = neu gestartet
scene-kafka-no-replica = kein Replikat
scene-kafka-fenced = ausgesperrt
scene-kafka-leads = führt { $count ->
        [one] { $count } Partition
       *[other] { $count } Partitionen
    }
scene-kafka-acked = Record bestätigt
scene-kafka-sent = Record gesendet
scene-kafka-awaits-leader = wartet auf Leader
scene-kafka-past-end = dem Log voraus
scene-kafka-behind = { $lag } im Rückstand
scene-kafka-caught-up = kein Rückstand
scene-kafka-awaits-acks = wartet auf Acks
scene-kafka-group = Consumer Group
scene-kafka-named-group = Gruppe { $name }
scene-kafka-rebalancing = Rebalancing
scene-kafka-no-coordinator = kein Koordinator
scene-kafka-records-read = { $count } gelesen
scene-kafka-not-joined = noch kein Mitglied
scene-kafka-expelled = ausgeschlossen
scene-kafka-busy =
    { $count ->
        [one] verarbeitet 1 Record
       *[other] verarbeitet { $count } Records
    }
scene-kafka-joining = wartet auf Zuteilung
scene-kafka-standby = keine Partition
scene-kafka-reads = liest { $partitions }
scene-kafka-duplicates-read =
    { $count ->
        [one] { $count } Duplikat
       *[other] { $count } Duplikate
    }
scene-kafka-reader-blocked = blockiert
scene-kafka-results-read =
    { $count ->
        [one] { $count } Ergebnis
       *[other] { $count } Ergebnisse
    }
scene-kafka-log = Log von Partition { $number }
scene-kafka-offset = Offset
    .entries = { $count ->
        [one] Offset { $first_offset }
       *[other] die Offsets { $first_offset } bis { $last_offset }
    }
    .position = Offset { $number }
scene-kafka-scale =
    { $count ->
        [one] eine Zelle ist ein Record
       *[other] eine Zelle sind { $count } Records
    }
scene-kafka-high-watermark = High Watermark
    .marker = Die High Watermark liegt bei { $place }.
scene-kafka-only-on = nur auf { $broker }
    .bracket = Nur { $broker } hat { $place }.
scene-kafka-not-on-disk = noch auf keiner Platte
    .bracket = Noch kein Broker hat { $place } auf die Platte geschrieben.
scene-kafka-empty-disk = Platte verloren, Log ist leer
    .status = { $who } hat die Platte verloren, daher ist das Log leer.
scene-kafka-ends-at = Log endet bei Offset { $offset }
    .log = { $who } hat { $place } nicht.
scene-kafka-diverged = weicht ab
    .remark = Dieses Log weicht von dem des Leaders ab.
scene-kafka-truncated = { $count } verworfen
    .remark = { $count ->
        [one] { $who } hat einen Record aus dem Log verworfen.
       *[other] { $who } hat { $count } Records aus dem Log verworfen.
    }
    .status = { $count ->
        [one] { $who } hat einen Record aus dem Log verworfen.
       *[other] { $who } hat { $count } Records aus dem Log verworfen.
    }
scene-kafka-lost-row = Verloren
    .log = Die Partition hat { $place } verloren.
    .lost = { "" }
scene-kafka-lost-note =
    { $count ->
        [one] { $count } Record
       *[other] { $count } Records
    }
    .remark = { $count ->
        [one] Das ist ein Record.
       *[other] Das sind { $count } Records.
    }
scene-kafka-acknowledged = Producern bestätigt
scene-kafka-all-sent = Gesendet
scene-kafka-in-sync = Replikate im ISR
scene-kafka-single-copy = Nur auf einem Broker
scene-kafka-lost = Verloren
scene-kafka-legend-disk = Auf der Platte
    .log = { $who } hat { $place } auf der Platte.
scene-kafka-legend-cache = Im Page Cache
    .log = { $who } hat { $place } im Page Cache, aber noch nicht auf der Platte.
scene-kafka-legend-epoch = In der neuesten Leader-Epoche geschrieben
scene-kafka-legend-diverged = Nicht im Log des Leaders
scene-kafka-progress = Was die Gruppe verarbeitet hat
scene-kafka-progress-groups = Was jede Gruppe verarbeitet hat
scene-kafka-no-consumer = kein Consumer
scene-kafka-waiting = { $count } warten
scene-kafka-committed-offset = Committeter Offset
    .marker = Die Gruppe hat { $place } committet.
scene-kafka-twice-note = { $count } doppelt verarbeitet
    .bracket = Die Gruppe hat { $place } doppelt verarbeitet.
scene-kafka-reads-here = { $consumer } liest hier
    .marker = { $consumer } liest bei { $place }.
scene-kafka-skipped-note = { $count } ausgelassen
    .log = Die Gruppe hat { $place } übersprungen.
    .lost = { "" }
scene-kafka-assigned = Gelesene Partitionen
scene-kafka-lag = Consumer Lag
scene-kafka-largest-lag = Größter Consumer Lag
scene-kafka-twice = Doppelt verarbeitet
scene-kafka-skipped = Nie verarbeitet
scene-kafka-legend-committed = Verarbeitet und committet
scene-kafka-legend-processed = Verarbeitet, nicht committet
scene-kafka-legend-in-progress = In Arbeit
scene-kafka-legend-waiting = Wartet
scene-kafka-results = Ergebnis-Topic
scene-kafka-stable-offset = Last Stable Offset
    .marker = Der Last Stable Offset (LSO) liegt bei { $place }.
scene-kafka-held-note = { $count } zurückgehalten
scene-kafka-left-open = Transaktion von { $consumer } offen
    .remark = Die Transaktion von { $consumer } ist noch offen.
scene-kafka-aborted = abgebrochen: Transaktion von { $consumer }
    .remark = Eine Transaktion von { $consumer } wurde abgebrochen.
scene-kafka-results-total = Ergebnisse gelesen
scene-kafka-held-back = Zurückgehalten
scene-kafka-duplicates = Duplikate
scene-kafka-legend-readable = Lesbar
scene-kafka-legend-held-back = Hinter offener Transaktion
scene-kafka-legend-aborted = Abgebrochene Transaktion
    .log = Eine abgebrochene Transaktion schrieb { $place }.
scene-kafka-acks-all = acks=all wartet nur auf die Replikate in der ISR

# A topic that Flink reads or writes in a design.
role-kafka-producer = Producer
kafka-connector-records = Records
kafka-aborts-sink = bricht eine Transaktion von Flink wegen eines Timeouts ab
scene-kafka-sources = Sources von Flink
scene-kafka-sinks = Sinks von Flink
scene-kafka-no-task = kein Task
scene-kafka-records-sent = { $count } gesendet
scene-kafka-topic = Die Partitionen des Topics
scene-kafka-legend-read = Gelesen
scene-kafka-uncommitted = offen
