## Standing rules

why-kafka-rule-all = Der Leader einer Partition bestätigt einen Record, sobald alle In-Sync-Replikate (ISR) ihn haben.
    .rule = Sendet ein Leader { $timeout } lang keinen Heartbeat, wählt der Controller ein anderes In-Sync-Replikat, sofern es eines gibt.
why-kafka-rule-leader = Der Leader einer Partition bestätigt einen Record, ohne auf seine Follower zu warten.
    .rule = Consumer sehen einen Record erst, wenn alle In-Sync-Replikate (ISR) ihn haben. Ein Broker, der { $timeout } schweigt, wird ausgesperrt.
why-kafka-rule-none = Producer schicken jeden Record an den Leader der Partition und warten auf keine Antwort.
    .rule = Sie erfahren nie, ob er angekommen ist. Ein Broker, der dem Controller { $timeout } lang keinen Heartbeat sendet, wird ausgesperrt.

## Partitions and brokers

why-kafka-session = Der Controller wartet, bis die Session von { $awaited } abläuft: { $elapsed } von { $limit }.
    .past = Der Controller hat auf den Ablauf der Session von { $awaited } gewartet.
    .badge = sperrt { $awaited } in { $left } aus
    .rule = { $case ->
        [leader] Er kann einen abgestürzten Broker nicht von einem langsamen unterscheiden und wählt erst nach { $limit } ohne Heartbeat einen neuen Leader.
        [follower] Mit acks=all warten Schreibvorgänge auf jedes In-Sync-Replikat (ISR). Nach { $limit } ohne Heartbeat wird { $awaited } aus der ISR entfernt.
        [watermark] Consumer sehen einen Record erst, wenn jedes In-Sync-Replikat (ISR) ihn hat. Sie warten also, bis { $awaited } aus der ISR entfernt ist.
        [restarted] { $awaited } ist neu gestartet, aber der neue Prozess kann sich erst registrieren, wenn der alte { $limit } lang keinen Heartbeat gesendet hat.
       *[other] Er kann einen abgestürzten Broker nicht von einem langsamen unterscheiden und sperrt ihn erst nach { $limit } ohne Heartbeat aus.
    }
why-kafka-silent-follower = { $node-count ->
    [one] Der Leader { $node } wartet auf seinen Follower { $awaited }, der noch als synchron gilt.
   *[other] Die Leader { $node } warten auf ihren Follower { $awaited }, der noch als synchron gilt.
 }
    .rule = Mit acks=all bestätigt ein Leader einen Schreibvorgang erst, wenn jedes In-Sync-Replikat (ISR) ihn hat.
why-kafka-lag = { $node } wartet, bis der Follower { $awaited } in { $partition } aufholt: { $elapsed } von { $limit }.
    .past = { $node } hat darauf gewartet, dass der Follower { $awaited } in { $partition } aufholt.
    .rule = Ein Commit braucht jedes In-Sync-Replikat. Der Controller hört { $awaited } noch, also entfernt ihn nur die Prüfung des Leaders alle { $check }.
why-kafka-min-isr = { $node } lehnt Records für { $partition } ab, weil nur { $have ->
    [one] ein Replikat in sync ist
   *[other] { $have } Replikate in sync sind
 } und das Minimum { $need } beträgt.
    .badge = { $have } synchron, braucht { $need }
    .rule = Mit acks=all lehnt ein Leader einen Record lieber ab, als ihn auf weniger als { $need } Brokern zu speichern. Er wartet auf { $awaited }.
why-kafka-min-isr-hidden = { $node } committet nichts in { $partition }, weil nur { $have ->
    [one] ein Replikat in sync ist
   *[other] { $have } Replikate in sync sind
 } und das Minimum { $need } beträgt.
    .badge = { $have } synchron, braucht { $need }
    .rule = Ohne acks=all nimmt er weiter Records an. Consumer sehen sie aber erst, wenn { $need } Replikate in sync sind.
why-kafka-leaderless = { $partition } hat keinen Leader und wartet, bis { $awaited-count ->
    [one] { $awaited }
   *[other] einer der Broker { $awaited }
 } zurückkehrt.
    .rule = { $unclean ->
        [on] Mit Unclean Leader Election darf jedes Replikat Leader werden, aber alle Replikate dieser Partition sind ausgesperrt.
       *[off] Nur ein Replikat, das zuletzt in sync war, darf Leader werden, denn jedem anderen könnten bestätigte Records fehlen.
    }
why-kafka-stalled-takeover = { $node } ist zum Leader von { $partition } gewählt, kann aber ohne Disk-Sync nicht beginnen.
    .rule = Ein neuer Leader schreibt zuerst seine Leader-Epoche auf die Platte. Seine Heartbeats laufen weiter, also ersetzt ihn der Controller nicht.
why-kafka-reduced-isr = { $node } führt { $partition } ohne { $awaited }: { $have } von { $total } Replikaten in sync, bei einem Minimum von { $need }.
    .rule = Ein Record ist committet, sobald die In-Sync-Replikate (ISR) ihn haben. Ein Replikat kehrt in die ISR zurück, wenn es aufgeholt hat.
why-kafka-slow-leader = { $node } { $node-count ->
    [one] ist langsam, bleibt
   *[other] sind langsam, bleiben
 } aber Partitions-Leader.
    .rule = Jeder Schreibvorgang läuft über den Leader. Der Controller ersetzt einen langsamen Leader erst nach { $value } ohne Heartbeat.
why-kafka-slow-broker = { $node } { $node-count ->
    [one] ist langsam, bleibt
   *[other] sind langsam, bleiben
 } aber unter den In-Sync-Replikaten (ISR).
    .rule = Ein Commit wartet auf das langsamste Mitglied der ISR. Ein Follower wird erst entfernt, wenn er { $value } lang zurückliegt.
why-kafka-stalled-broker = Auf { $node } hängen die Disk-Syncs, aber Schreibvorgänge warten auf keinen Sync.
    .rule = Kafka setzt auf Replikation statt auf fsync. Broker schreiben Records in den Page Cache, der in diesem Modell nie voll wird.

## Controllers

why-kafka-awaits-majority = { $broker } lässt sich nicht ersetzen, weil die Controller keine Mehrheit haben: { $have } von { $total }, nötig sind { $need }.
    .rule = Eine Leader-Wahl oder eine kleinere ISR ändert die Metadaten, und das muss eine Mehrheit der Controller speichern.
why-kafka-awaits-controller = { $broker } lässt sich erst ersetzen, wenn ein aktiver Controller gewählt ist.
    .rule = Nur der aktive Controller sperrt Broker aus und wählt Leader. Ein neuer startet den Session-Timeout jedes Brokers von vorn.
why-kafka-no-majority = Die Controller haben keine Mehrheit: { $have } von { $total } arbeitsfähig und verbunden, nötig sind { $need }.
    .rule = Records laufen nicht über die Controller, also arbeiten die Leader weiter. Ein Broker, der ausfällt, lässt sich aber nicht ersetzen.
why-kafka-controller-election = Kein aktiver Controller hat eine Mehrheit, also müssen die Controller einen neuen wählen.
    .rule = Sie beginnen, wenn er { $timeout } geschwiegen hat (controller.quorum.fetch.timeout.ms). Records laufen nicht über die Controller.
why-kafka-controller-missing = { $node } arbeitet ohne { $awaited }, weil { $have } der { $total } Controller eine Mehrheit sind.
    .rule = Eine Änderung der Metadaten braucht { $need } Controller, die sie auf die Platte schreiben. Records laufen nicht über die Controller.
why-kafka-slow-controller = { $node } { $node-count ->
    [one] ist
   *[other] sind
 } langsam, aber Records laufen nicht über die Controller.
    .rule = Controller überwachen nur Heartbeats und ändern die Metadaten. Producer und Consumer sprechen mit den Brokern.

## Producers and consumers

why-kafka-request = { $node } wartet noch auf eine Antwort des ausgesperrten Brokers { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } hat weiter auf eine Antwort des ausgesperrten Brokers { $awaited } gewartet.
    .badge = gibt { $awaited } in { $left } auf
    .rule = Ein Producer sucht erst nach einem Fehler, einem Verbindungsabbruch oder { $limit } ohne Antwort einen neuen Leader (request.timeout.ms).
why-kafka-stale-metadata = { $node } weiß noch nicht, dass { $leader } jetzt Leader von { $partition } ist.
    .rule = Ein Producer merkt sich den Leader jeder Partition. Nach einem Fehler fragt er die Broker nacheinander nach neuen Metadaten.
why-kafka-unreachable-leader = { $node } erreicht { $leader }, den Leader von { $partition }, nicht.
    .rule = Nur der Leader nimmt Records an. Der Controller ersetzt ihn, wenn seine Heartbeats ausbleiben, aber nicht, wenn ein Producer ihn nicht erreicht.
why-kafka-old-leader = { $awaited } bestätigt weiter Records von { $node } für { $partition }, obwohl jetzt { $leader } der Leader ist.
    .rule = Er weiß nichts von der Wahl, und acks=1 braucht keinen Follower. Sobald er davon erfährt, schneidet er diese Records ab.
why-kafka-blind-producer = { $node } schickt seine Records für { $partition } weiter an { $awaited }, obwohl jetzt { $leader } der Leader ist.
    .rule = Mit acks=0 sagt dem Producer keine Antwort, dass seine Records verloren gehen.
why-kafka-fetch = { $node } erhält keine Records von { $awaited }, weil seine Fetches unbeantwortet bleiben.
    .rule = Ein Consumer liest vom Leader, den er kennt, und sucht nach { $timeout } ohne Antwort einen anderen (request.timeout.ms).
why-kafka-consumer-gone = { $node } liest nicht mehr, und kein anderer Consumer übernimmt seine Partitionen.
    .rule = Manuell zugewiesene Partitionen wandern nie. Ihre Records warten im Log, und Producer warten nicht auf Consumer.
why-kafka-consumer-full = { $node } kann seine Ergebnisse nicht speichern und versucht es immer wieder mit denselben Records.
    .rule = Er pollt erst wieder, wenn sie verarbeitet sind. Neue Records warten im Log, und Producer warten nicht auf Consumer.
why-kafka-slow-consumer = { $node } ist langsam, deshalb warten Records länger im Log auf ihre Verarbeitung.
    .rule = Ein Consumer liest in seinem eigenen Tempo. Sein Lag kann wachsen, aber Producer warten nicht auf Consumer.
why-kafka-member-session = Der Gruppenkoordinator wartet, bis die Session von { $awaited } abläuft: { $elapsed } von { $limit }.
    .past = Der Gruppenkoordinator hat auf den Ablauf der Session von { $awaited } gewartet.
    .badge = entfernt { $awaited } in { $left }
    .rule = { $case ->
        [restarted] { $awaited } ist als neues Mitglied gestartet, aber der alte Prozess behält seine Partitionen, bis dessen Session abläuft.
       *[silent] Ein Mitglied behält seine Partitionen, bis es { $limit } lang keinen Heartbeat gesendet hat. So lange liest sie kein anderer Consumer.
    }
why-kafka-member-gone = { $node } liest nicht mehr, aber Producer warten nicht auf Consumer.
    .rule = Ein Rebalance gibt seine Partitionen den übrigen Mitgliedern, sofern es welche gibt. Bis dahin warten die Records im Log.
why-kafka-rebalance = Das Rebalance der Gruppe wartet auf den erneuten Beitritt von { $node }.
    .rule = { $protocol ->
        [eager] Bei einem Eager Rebalance gibt jedes Mitglied alle Partitionen ab und erhält erst neue, wenn alle wieder beigetreten sind.
       *[cooperative] Bei einem kooperativen Rebalance lesen die Mitglieder weiter, aber keine Partition wandert, bis alle wieder beigetreten sind.
    }
why-kafka-open-transaction = Der Koordinator wartet auf den Timeout der offenen Transaktion von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Koordinator hat auf den Timeout der offenen Transaktion von { $awaited } gewartet.
    .rule = Ein Leser mit read_committed hält an der ersten offenen Transaktion an, also warten auch spätere Ergebnisse in dieser Partition.
why-kafka-reader = Bei { $node } können sich Ergebnisse stauen, aber kein anderer Knoten wartet auf einen Leser.
    .rule = Die Ergebnisse bleiben in ihrem Topic, und jeder Leser holt sie in seinem eigenen Tempo.

## Decisions

why-kafka-fences = Der Controller sperrt { $node } nach { $timeout } ohne Heartbeat aus (Fencing).
    .rule = Ein ausgesperrter Broker ist weder Leader noch in sync. Andere In-Sync-Replikate übernehmen seine Partitionen, sofern es welche gibt.
why-kafka-leads = { $clean ->
    [yes] { $node } ist in sync und wird deshalb Leader von { $partition }.
   *[unknown] { $node } wird Leader von { $partition }, und ab jetzt gilt sein Log.
 }
    .rule = { $clean ->
        [yes] Der Controller wählt ein Replikat, das bis zum letzten Commit in sync war. Der neue Leader hat also jeden committeten Record erhalten.
       *[unknown] Ohne In-Sync-Replikat darf der letzte Leader übernehmen, mit Unclean Leader Election jedes Replikat. Was ihm fehlt, geht verloren.
    }
    .phase = Leader-Wahl
why-kafka-reroutes = { $node } aktualisiert seine Metadaten und versucht es bei { $leader }, der jetzt Leader von { $partition } ist.
    .rule = Ein Producer behält jeden Record und sendet ihn erneut, bis ein Leader ihn bestätigt oder die Zeit abläuft.
why-kafka-shrinks =
    .rule = Ein Follower, der { $value } lang nicht aufgeholt hat, verlässt die In-Sync-Replikate (ISR), sobald der Controller zustimmt.
why-kafka-expands =
    .rule = Ein Follower kehrt in die In-Sync-Replikate (ISR) zurück, sobald er jeden committeten Record hat. Dann warten Commits wieder auf ihn.
why-kafka-stands =
    .rule = Ein Controller, der { $timeout } lang keine Antwort erhält, bittet um Stimmen (controller.quorum.fetch.timeout.ms). Er braucht eine Mehrheit.
why-kafka-active =
    .rule = Eine Mehrheit der Controller hat für ihn gestimmt. Er gibt jedem Broker einen vollen Session-Timeout Zeit für einen Heartbeat.
    .phase = Controller-Wahl
why-kafka-inactive = { $node } tritt als aktiver Controller zurück.
    .rule = Ein aktiver Controller tritt zurück, wenn er eine höhere Epoche sieht oder keine Mehrheit mehr sein Metadaten-Log abruft.
why-kafka-follows =
    .rule = Jeder Leader-Wechsel erhöht die Leader-Epoche. Ein Broker, der eine höhere Epoche sieht, nimmt keine Records mehr an.
why-kafka-disk-full =
    .rule = Kafka beendet sich, wenn es nicht in sein einziges Log-Verzeichnis schreiben kann. Jeder Neustart scheitert, bis wieder Platz ist.
why-kafka-duplicate =
    .rule = Der Controller kann einen Neustart nicht von einem zweiten Broker mit derselben ID unterscheiden, also muss erst die alte Session ablaufen.
why-kafka-unfences =
    .rule = Ein wieder zugelassener Broker darf Leader werden und kehrt in die ISR jeder Partition zurück, sobald er aufgeholt hat.
why-kafka-elects-blank =
    .rule = Ohne In-Sync-Replikat greift der Controller auf ein Replikat zurück, dem Records fehlen können. Die Follower kürzen ihr Log entsprechend.
    .phase = Leader-Wahl
why-kafka-truncates =
    .rule = Das Log des Leaders gilt. Ein Follower findet mit den Leader-Epochen die Stelle, an der die Logs abweichen, und verwirft alles danach.
why-kafka-vanished =
    .rule = Consumer lesen nur committete Records, aber eine Unclean Leader Election, ein Stromausfall oder eine verlorene Platte kann sie löschen.
why-kafka-rebalances =
    .rule = Wenn ein Mitglied kommt oder geht, treten alle der Gruppe erneut bei, damit die Partitionen neu zugewiesen werden können.
    .phase = Rebalance
why-kafka-expels =
    .rule = Nach { $value } ohne Heartbeat verliert ein Mitglied seine Partitionen. Der nächste Consumer beginnt bei den committeten Offsets.
why-kafka-expels-dead =
    .rule = Ohne group.instance.id ist ein neu gestarteter Consumer ein neues Mitglied. Seine alten Partitionen werden erst nach { $value } ohne Heartbeat frei.
why-kafka-resumes =
    .rule = Ein Consumer beginnt beim committeten Offset seiner Gruppe. Was nach diesem Commit verarbeitet wurde, wird erneut verarbeitet.
why-kafka-slow =
    .rule = Heartbeats zeigen nur, dass der Prozess lebt. Ein Consumer, der { $value } lang nicht pollt, gilt als hängend.
why-kafka-refused =
    .rule = Nur ein Mitglied der aktuellen Generation darf Offsets committen, also verarbeitet der neue Consumer der Partition diese Records erneut.
why-kafka-fenced =
    .rule = Ein Abbruch erhöht die Producer-Epoche, und Broker lehnen Records älterer Epochen ab. So kann ein Zombie nicht committen.
why-kafka-refuses-timeout =
    .rule = Eine offene Transaktion hält Leser mit read_committed auf, deshalb begrenzen Broker, wie lange sie offen bleiben darf.
why-kafka-aborts =
    .rule = Eine Transaktion, die nach { $value } noch offen ist, wird abgebrochen, damit Leser mit read_committed weiterkommen.
why-kafka-aborts-sink =
    .rule = Eine Transaktion, die nach { $value } noch offen ist, wird abgebrochen, und Leser mit read_committed überspringen ihre Records.

## Risks

why-kafka-risk-acks = Für Producer gilt ein Record als geschrieben, bevor die Follower ihn haben.
    .rule = Fällt der Leader vorher aus, übernimmt ein Replikat ohne den Record, und der Producer sendet ihn nie wieder.
why-kafka-risk-unclean = Ein Replikat, das nicht in sync ist, darf Leader werden.
    .rule = Dann gilt sein Log, und die Records, die ihm fehlen, gehen verloren, auch wenn sie bestätigt oder gelesen wurden.
why-kafka-risk-retries = Der Leader kann den Retry eines Producers nicht von einem neuen Record unterscheiden.
    .rule = Nur ein idempotenter Producer mit acks=all nummeriert seine Records. Sonst kann ein Retry sie verdoppeln oder umordnen.
why-kafka-risk-results = Ein Consumer schreibt seine Ergebnisse und committet seine Offsets in zwei getrennten Schritten.
    .rule = Fällt er dazwischen aus, wiederholt oder überspringt der nächste Consumer diese Records.
why-kafka-risk-isolation = Leser erhalten Ergebnisse, bevor deren Transaktion committet ist.
    .rule = Mit read_uncommitted lesen sie auch die Ergebnisse von Transaktionen, die später abgebrochen werden.
why-kafka-risk-markers = Der Commit-Marker einer Transaktion erreicht jede Partition einzeln.
    .rule = Ein Leser kann ihre Ergebnisse deshalb in einer Partition früher sehen als in einer anderen.
why-kafka-risk-page-cache = Ein Record ist committet, sobald die In-Sync-Replikate ihn im Speicher haben, ohne fsync.
    .rule = Er geht verloren, wenn sie alle den Strom oder ihre Platte verlieren. Die ISR darf bis auf das eingestellte Minimum von { $value } schrumpfen.

## Trade-offs

tradeoff-kafka-session =
    .lower = Jetzt genügt eine Pause von mehr als { $value } für ein Failover.
    .higher = Nach einem Absturz warten Partitionen bis zu { $value } auf einen neuen Leader.
tradeoff-kafka-lag =
    .lower = Ein Follower, der länger als { $value } zurückliegt, fällt jetzt aus der ISR, und es bleiben weniger Kopien.
    .higher = Ein langsamer Follower kann Commits länger aufhalten, bevor er die ISR verlässt.
tradeoff-kafka-member-session =
    .lower = Ein Consumer, der länger als { $value } pausiert, löst jetzt ein Rebalance aus.
    .higher = Die Partitionen eines ausgefallenen Consumers bleiben bis zu { $value } ungelesen.
tradeoff-kafka-poll-interval =
    .lower = Ein Consumer, der für einen Batch länger als { $value } braucht, löst jetzt ein Rebalance aus.
    .higher = Ein hängender Consumer behält seine Partitionen bis zu { $value }.
tradeoff-kafka-max-poll =
    .lower = Consumer brauchen mehr Polls für dieselbe Zahl von Records.
    .higher = Ein Batch dauert länger, und nach einem Absturz werden mehr Records erneut verarbeitet.
tradeoff-kafka-transaction =
    .lower = Auch eine intakte Transaktion, die länger als { $value } dauert, kann abgebrochen werden.
    .higher = Eine verwaiste Transaktion hält Leser mit read_committed bis zu { $value } auf.
tradeoff-kafka-transaction-max =
    .higher = Eine verwaiste Transaktion hält Leser mit read_committed bis zu { $value } auf.
tradeoff-kafka-acks = Records können verloren gehen, verdoppelt oder umgeordnet werden.
    .all = Jeder Schreibvorgang wartet auf das langsamste In-Sync-Replikat.
tradeoff-kafka-linger =
    .lower = Producer senden kleinere Batches und daher mehr Anfragen.
    .higher = Jeder Record wartet bis zu { $value }, bevor er gesendet wird.
tradeoff-kafka-min-insync =
    .lower = Bestätigte Records haben weniger Kopien, also genügen weniger Ausfälle, um sie zu verlieren.
    .higher = Eine Partition lehnt Records ab, solange weniger als { $value } Replikate in sync sind.
tradeoff-kafka-transaction-min-insync =
    .lower = Der Zustand der Transaktionen hat weniger Kopien, also genügen weniger Ausfälle, um ihn zu verlieren.
tradeoff-kafka-replication =
    .lower = Bestätigte Records haben weniger Kopien, also genügen weniger Ausfälle, um sie zu verlieren.
    .higher = Jeder Record kostet auf mehr Brokern Plattenplatz und Netzwerkverkehr.
tradeoff-kafka-unclean =
    .on = Dem neuen Leader können bestätigte Records fehlen, die dann verloren sind.
    .off = Eine Partition bleibt offline, bis ein Replikat zurückkehrt, das in sync war.
tradeoff-kafka-controllers =
    .higher = Das braucht { $value } Controller, und jede Änderung der Metadaten wartet auf deren Mehrheit.
    .lower = Ein kleineres Quorum hat weniger Kopien der Metadaten.
tradeoff-kafka-idempotence =
    .on = Schreibvorgänge warten auf alle In-Sync-Replikate, und ein Producer wiederholt immer nur einen Batch.
tradeoff-kafka-commits =
    .transaction = Jeder Batch von Ergebnissen braucht für den Commit mehrere zusätzliche Roundtrips.
tradeoff-kafka-isolation =
    .read_committed = Leser warten hinter der ältesten offenen Transaktion.
tradeoff-kafka-write-back =
    .lower = Die Platten haben mehr zu tun, und die neuesten Records liegen weiterhin nur im Speicher.
    .higher = Bei einem Stromausfall gehen mehr Records verloren.
tradeoff-kafka-sharing =
    .cooperative = Eine Partition, die wandert, braucht zwei Rebalances, und ihre nicht committeten Records können erneut verarbeitet werden.
