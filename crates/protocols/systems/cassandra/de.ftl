cassandra = Cassandra
    .purpose = Datenbank ohne Leader
    .summary = Jeder Knoten kann Anfragen koordinieren, und jede Zeile hat mehrere Replikate auf einem Token-Ring. Die Konsistenzstufe legt fest, wie viele antworten müssen. Der höchste Zeitstempel gewinnt.
cassandra-group-levels = Konsistenzstufen
cassandra-group-ring = Ring
cassandra-group-hints = Hints und Tombstones
cassandra-group-gossip = Gossip
cassandra-param-write = Konsistenzstufe für Writes
    .help = Wie viele Replikate einen Write bestätigen müssen. Er geht bei jeder Stufe an alle Replikate. Bei ANY genügt ein Hint auf dem Koordinator. Die lokalen Stufen zählen nur das Rechenzentrum des Koordinators, und EACH_QUORUM braucht in jedem ein Quorum.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
    .any = ANY
cassandra-param-read = Konsistenzstufe für Reads
    .help = Wie viele Replikate auf einen Read antworten müssen. Das nächstgelegene schickt die Daten, die anderen schicken Digests. Die lokalen Stufen zählen nur das Rechenzentrum des Koordinators, und EACH_QUORUM braucht in jedem ein Quorum.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
cassandra-param-timestamps = Zeitstempel beim Schreiben
    .help = Wessen Uhr den Zeitstempel liefert. Treiber senden standardmäßig den des Clients (timestamp-generator). Lightweight Transactions nutzen immer die Uhr des Koordinators.
    .client = Client
    .coordinator = Koordinator
cassandra-param-read-repair = Read Repair
    .help = Im blockierenden Modus aktualisiert ein Read vor seiner Antwort die befragten veralteten Replikate. Andernfalls liefert er nur die neueste Version (Tabellenoption read_repair).
    .blocking = Blockierend
    .none = Keins
cassandra-param-speculative-retry = Speculative Retry
    .help = Dauert ein Read länger als das 99. Perzentil, fragt der Koordinator ein weiteres Replikat (speculative_retry = 99p). Nach einem Neustart wartet er 2,5 s, bis er einige Reads gemessen hat.
cassandra-param-lwt = Lightweight Transactions
    .help = Jeder Write ist eine Lightweight Transaction (IF …) mit Paxos in vier Roundtrips, und jeder Read nutzt SERIAL. Ein manuelles Compare-and-Set ist immer eine Transaktion.
cassandra-param-replication = Replikationsfaktor
    .help = Die Zahl der Replikate jeder Zeile (replication_factor), bei NetworkTopologyStrategy pro Rechenzentrum. Konsistenzstufen rechnen auch dann mit dieser Zahl, wenn es weniger Knoten gibt.
cassandra-param-strategy = Replikationsstrategie
    .help = NetworkTopologyStrategy verteilt die Replikate in jedem Rechenzentrum auf verschiedene Racks. SimpleStrategy nimmt die nächsten Knoten im Ring.
    .network_topology = NetworkTopologyStrategy
    .simple = SimpleStrategy
cassandra-param-zones = Bedeutung der Zonen
    .help = Ob die Zonen des Szenarios Racks eines Rechenzentrums oder eigene Rechenzentren sind.
    .racks = Racks
    .datacenters = Rechenzentren
cassandra-param-num-tokens = Tokens pro Knoten
    .help = Die Zahl der virtuellen Knoten (Vnodes), die jeder Knoten im Ring hat (num_tokens). Vor Cassandra 4.0 war der Standardwert 256.
cassandra-param-allocate-tokens = Token-Zuteilung
    .help = Wählt die Tokens so, dass alle Knoten ähnlich große Anteile am Ring haben (allocate_tokens_for_local_replication_factor). Andernfalls sind sie zufällig.
cassandra-param-replace = Ausgefallenen Knoten ersetzen
    .help = Ein neuer Knoten übernimmt die Tokens eines ausgefallenen Knotens (cassandra.replace_address_first_boot).
cassandra-param-gc-grace = Aufbewahrungsfrist für Tombstones
    .help = Wie lange Tombstones erhalten bleiben (gc_grace_seconds). Verpasst ein Replikat eine Löschung und wird nicht innerhalb der Frist repariert, kann die Zeile wieder auftauchen.
cassandra-param-days = Zeitraffer für lange Fristen
    .help = Teilt die Tombstone-Frist und das Hint-Fenster durch diesen Faktor, damit sie in einen kurzen Lauf passen. Bei 86.400 dauert ein Tag eine Sekunde.
cassandra-param-hinted-handoff = Hinted Handoff
    .help = Der Koordinator speichert für jeden verpassten Write einen Hint und liefert ihn nach, sobald das Replikat zurück ist (hinted_handoff_enabled).
cassandra-param-hint-window = Maximales Hint-Fenster
    .help = Ist ein Knoten so lange ausgefallen, werden keine Hints mehr für ihn gespeichert. Er braucht dann einen Repair (max_hint_window).
cassandra-param-hint-throttle = Drosselung des Hinted Handoff
    .help = Begrenzt die Senderate für Hints (hinted_handoff_throttle). Jeder Knoten teilt sie durch die Zahl der anderen Knoten. Ein Hint zählt als 1 KiB.
    .unit = KiB/s
cassandra-param-scale = Zeitraffer für Timer
    .help = Teilt das Gossip-Intervall (1 s), das Ring Delay (30 s) und die Intervalle für Hints und Commit-Log-Sync (10 s) durch diesen Faktor.
cassandra-param-phi-convict-threshold = Phi-Schwellenwert
    .help = Oberhalb dieses Werts markiert der Phi-Accrual-Fehlerdetektor einen Knoten als ausgefallen (phi_convict_threshold). Bei 8 dauert das etwa 18 Gossip-Intervalle ohne Heartbeat.
cassandra-param-commitlog-sync = Commit-Log-Sync
    .help = Im periodischen Modus bestätigt ein Replikat Writes sofort und synchronisiert alle 10 s. Im Batch-Modus synchronisiert es vor der Bestätigung (commitlog_sync).
    .periodic = Periodisch
    .batch = Batch
cassandra-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind.
cassandra-param-broken =
    .help = Baut einen Bug zum Suchen ein: Ein Read antwortet vor dem Ende seines Read Repair, Hints werden nie nachgeliefert, oder eine Löschung hinterlässt keinen Tombstone.
    .early_read = Read wartet nicht auf Read Repair
    .hints_stay = Hints werden nie nachgeliefert
    .no_tombstone = Löschen ohne Tombstone
cassandra-series-no-quorum = Ring ohne Quorum
    .unit = %
cassandra-series-behind = Veraltete Replikate
cassandra-series-hints = Gespeicherte Hints
cassandra-series-repaired = Read Repairs
cassandra-series-shadowed = Von höherem Zeitstempel verdeckte Writes
cassandra-series-tombstones = Tombstones
cassandra-lane-members = Mitglieder
cassandra-action-add-node = Knoten aufnehmen
cassandra-action-decommission = Außer Betrieb nehmen
    .short = Austreten
cassandra-action-repair = Repair starten
cassandra-action-restart-node = Cassandra neu starten
cassandra-promise-transactions = Jede Lightweight Transaction sieht alle zuvor abgeschlossenen, auch bei abweichenden Uhren.
cassandra-promise-live-transactions = Lightweight Transactions auf derselben Zeile können einander so lange verdrängen, bis alle in ein Timeout laufen.
cassandra-promise-linearizable = Der höchste Zeitstempel gewinnt. Stammt er von einer nachgehenden Uhr, kann ein Write bestätigt, aber nie gelesen werden.
cassandra-promise-overlap = Ein Read sieht jeden zuvor bestätigten Write oder einen mit höherem Zeitstempel. Für Löschungen gilt das, bis der Tombstone entfernt wird.
cassandra-promise-no-way-back = Reads sind monoton: Kein Read liefert eine ältere Version als ein früherer. Für Löschungen gilt das, bis der Tombstone abläuft.
cassandra-promise-eventual = Die laufenden Replikate einer Zeile konvergieren schließlich.

role-cassandra = Knoten
cassandra-rows = Zeilen
cassandra-hints = Hints für andere
cassandra-open = in Bearbeitung
cassandra-peers = Status der Peers
cassandra-mismatches = Digest-Abweichungen
cassandra-is-new = erkundet den Ring
cassandra-is-joining = tritt bei: nur Writes
cassandra-is-rebuilding = stellt Daten wieder her
cassandra-is-leaving = tritt aus: streamt Zeilen
cassandra-is-out = hat den Ring verlassen
cassandra-is-stopped = nach einem Plattenfehler angehalten, braucht einen Neustart
cassandra-is-refused = durfte nicht beitreten, braucht einen Neustart
cassandra-disk-failure = kann nicht auf seine volle Platte schreiben und beendet Gossip und Client-Verbindungen
cassandra-hears-shutdown = markiert { $node } als ausgefallen, weil der Knoten sich abgemeldet hat
cassandra-join-refused = bricht den Beitritt ab, weil { $node } gerade beitritt oder austritt
cassandra-remedy-disk = { $node } hat angehalten, als die Platte voll war. Sie hat wieder Platz, aber der Knoten bleibt bis zu einem Neustart außer Betrieb.
cassandra-remedy-join = { $node } konnte nicht beitreten, während ein anderer Knoten beitrat oder austrat. Das ist vorbei: Nach einem Neustart tritt { $node } bei.
cassandra-warning-replication = Der Replikationsfaktor ist { $factor }, aber die Zahl der Knoten für diese Replikate ist nur { $nodes }. Die Konsistenzstufen zählen die fehlenden Replikate trotzdem mit.
cassandra-warning-simple-strategy = SimpleStrategy ignoriert Rechenzentren. LOCAL_ONE und LOCAL_QUORUM scheitern daher bei Zeilen mit zu wenigen Replikaten im Rechenzentrum des Koordinators.
cassandra-down = markiert { $node } nach { $silence } ohne Heartbeat als ausgefallen
cassandra-up = markiert { $node } als erreichbar
cassandra-hears-joins = erfährt, dass { $node } beitritt, und schickt Writes auch an dieses künftige Replikat
cassandra-hears-leaves = erfährt, dass { $node } austritt, und schickt Writes auch an die Knoten, die dessen Bereiche übernehmen
cassandra-hears-left = erfährt, dass { $node } den Ring verlassen hat
cassandra-joins = kündigt { $tokens ->
        [one] sein Token
       *[other] seine { $tokens } Tokens
    } an und beginnt den Bootstrap
cassandra-replaces = übernimmt die Tokens des ausgefallenen Knotens { $node }
cassandra-nobody-dead = findet keinen ausgefallenen Knoten, den er ersetzen könnte
cassandra-source-away = kann noch nicht beitreten, weil die Streaming-Quelle { $node } nicht verfügbar ist
cassandra-joined = hat { $count ->
    [one] { $count } Zeile
   *[other] { $count } Zeilen
 } kopiert und ist Mitglied des Rings
cassandra-leaves = beginnt die Außerbetriebnahme (Decommission)
cassandra-left = hat seine Zeilen an andere Knoten gestreamt und den Ring verlassen
cassandra-unavailable = lehnt die Anfrage für { $key } mit Unavailable ab (nötige Replikate: { $needs }, erreichbar: { $up })
cassandra-write-timeout = meldet für { $key } nach 2 s WriteTimeout mit { $acks } von { $needs } Bestätigungen und keiner von { $silent }; das Ergebnis ist unbekannt
cassandra-read-timeout = meldet für { $key } nach 5 s ReadTimeout mit { $answers } von { $needs } Antworten, weil { $count ->
    [1] { $silent } nicht geantwortet hat
    [2] { $silent } und { $last } nicht geantwortet haben
   *[other] { $count } Replikate, darunter { $silent } und { $last }, nicht geantwortet haben
 }
cassandra-hint = speichert einen Hint, weil { $node } den Write auf { $key } verpasst hat
cassandra-no-hint = speichert keinen Hint, obwohl { $node } den Write auf { $key } verpasst hat
cassandra-replays = versucht, { $count ->
    [one] { $count } Hint
   *[other] { $count } Hints
 } an { $node } zuzustellen
cassandra-delivers = hat { $count ->
    [one] { $count } Hint
   *[other] { $count } Hints
 } an { $node } zugestellt
cassandra-older = behält { $key } = { $kept }, weil es Vorrang vor dem eintreffenden { $value } hat
cassandra-future = ignoriert { $key } = { $value }, weil der Zeitstempel von { $kept } der eigenen Uhr um { $ahead } voraus ist
cassandra-speculates = hat nach { $time } keine Antwort von { $silent } und schickt deshalb einen Speculative Retry für { $key } an { $node }
cassandra-mismatch = stellt abweichende Digests für { $key } fest und fordert die vollständigen Daten an
cassandra-read-repair = schickt { $key } = { $value } an { $count ->
        [one] { $count } veraltetes Replikat
       *[other] { $count } veraltete Replikate
    } (Read Repair)
cassandra-tree = Merkle-Baum
cassandra-token = Murmur3-Token
cassandra-way-any = Der Client wendet sich an einen beliebigen Knoten, der damit zum Koordinator wird.
cassandra-way-copies = Die Zeile gehört dem Knoten mit dem nächsten Token im Ring. Die Replikationsstrategie wählt die übrigen Replikate aus den folgenden Knoten.
cassandra-lwt-timeout = bricht die Transaktion auf { $key } wegen Konflikten oder fehlender Antworten mit einem Timeout ab
cassandra-finishes = schließt zuerst das offene Proposal von { $node } für { $key } ab
cassandra-gives-way = wartet kurz, weil eine andere Transaktion auf { $key } ein höheres Ballot hat
cassandra-purges = entfernt den Tombstone von { $key }, weil gc_grace_seconds abgelaufen ist
cassandra-old-hint = verwirft einen Hint für { $key }, der älter als gc_grace_seconds ist
cassandra-repairs = startet einen Repair für { $count ->
        [one] { $count } Gruppe
       *[other] { $count } Gruppen
    } von Bereichen
cassandra-no-repair = kann keinen Repair starten, weil { $node } ausgefallen ist
cassandra-repair-fails = bricht den Repair ab, weil ein Replikat nicht mehr antwortet
cassandra-differ = stellt fest, dass die Merkle-Bäume von { $a } und { $b } in { $count ->
        [one] { $count } Blatt
       *[other] { $count } Blättern
    } abweichen, und lässt diese Zeilen austauschen
cassandra-repaired = schließt den Repair mit { $count ->
        [one] { $count } gefundenen Abweichung
       *[other] { $count } gefundenen Abweichungen
    } ab
invariant-hints-go = Zustellung von Hints
invariant-transactions-rise = Reihenfolge der Transaktionen
cassandra-breach-hints = { $node } liefert seine Hints für { $other } nicht nach, obwohl { $other } läuft
cassandra-breach-transaction = { $node } hat eine Transaktion auf { $key } committet, die vor einer bereits abgeschlossenen eingeordnet ist
invariant-reads-meet-writes = Überlappung von Lese- und Schreibquorum
invariant-reads-go-on = monotone Reads
cassandra-breach-missed = { $node } liest { $seen } aus { $key }, obwohl { $known } vorher bestätigt war und neuer ist
cassandra-breach-back = { $node } liest { $seen } aus { $key }, obwohl { $known } schon gelesen wurde und neuer ist

kind-digest-request = Digest-Anfrage
kind-digest-response = Digest-Antwort
kind-echo-reply = Echo-Antwort
kind-hint-response = Hint-Antwort
kind-mutation-response = Mutation-Antwort
kind-paxos-commit-response = Antwort auf Paxos Commit
kind-paxos-refusal = Paxos: abgelehnt
kind-prepare-repair = Reparatur vorbereiten
kind-read-repair-response = Antwort auf Read Repair
kind-read-response = Read-Antwort
kind-repair-prepared = Reparatur vorbereitet
kind-stream-received = Stream angekommen
kind-stream-request = Stream-Anfrage
kind-sync-request = Abgleich anfordern
kind-sync-response = Antwort auf den Abgleich
kind-validation-request = Prüfung anfordern

phrase-transaction-ballot = Transaktion, Ballot { $ballot }
phrase-nodes = { $number } Knoten
phrase-deleted-at-time = gelöscht bei { $time } s

scene-cassandra-cluster = Cluster, Replikationsfaktor { $factor }
scene-cassandra-rack = Rack { $name }
scene-cassandra-datacenter = Rechenzentrum { $name }
scene-cassandra-replicas-of = Replikate von { $key }
scene-cassandra-hint-replay = Hint-Zustellung
scene-cassandra-nodes-up = Aktive Knoten
scene-cassandra-without-quorum = Zeilen ohne Quorum
scene-cassandra-day = Tag
scene-cassandra-tombstones = Tombstones
scene-cassandra-resurrected-copies = Zombie-Kopien
scene-cassandra-up-to-date = Aktuelle Replikate
scene-cassandra-hints-stored = Offene Hints
scene-cassandra-writes-discarded = Verworfene Writes
scene-cassandra-rows =
    { $count ->
        [one] 1 Zeile
       *[other] { $count } Zeilen
    }
scene-cassandra-stopped = angehalten
scene-cassandra-joining = tritt bei
scene-cassandra-rebuilding = baut Daten neu auf
scene-cassandra-leaving = verlässt den Ring
scene-cassandra-left = ausgemustert
scene-cassandra-repairing = führt Repair aus
scene-cassandra-no-row = keine Zeile { $key }
scene-cassandra-tombstone = Tombstone
scene-cassandra-unavailable = { $key } nicht verfügbar
scene-cassandra-no-response = { $node } antwortet { $coordinator } nicht
scene-cassandra-not-applied = abgelehnt: { $key } = { $value }
scene-cassandra-read-deleted = las gelöschtes { $key } = { $value }
scene-cassandra-read-old = liest noch { $key } = { $value }
scene-cassandra-versions = Schlüssel { $key }
    .version = { $who } speichert { $what }.
scene-cassandra-uses-paxos = Die letzte Anfrage ist eine Lightweight Transaction und nutzt Paxos.
scene-cassandra-no-spare = Fällt ein weiteres Replikat aus, scheitert der nächste Zugriff.
scene-cassandra-each-datacenter = Sie braucht { $count } in jedem Rechenzentrum.
scene-cassandra-needs-each = { $count } je Rechenzentrum
scene-cassandra-awaits-datacenters = Der Schreibzugriff wartet auf ein Quorum je Rechenzentrum.
scene-cassandra-too-few-up = Für den nächsten Zugriff laufen zu wenige Replikate.
scene-cassandra-hints = Hints
scene-cassandra-hints-target = für { $node }
scene-cassandra-hint-on = auf { $node }
scene-cassandra-no-hints = Für diese Replikate warten keine Hints.
scene-cassandra-waiting-writes = { $count ->
    [one] 1 Write wartet auf { $node }.
   *[other] { $number } Writes warten auf { $node }.
}
scene-cassandra-legend-value = Neuester Wert
    .spoken = { "" }
scene-cassandra-legend-stale = Veralteter Wert
scene-cassandra-legend-hint = Hint, noch nicht zugestellt
scene-cassandra-highest-wins = der höchste Zeitstempel gewinnt
scene-cassandra-stored = Gespeichert
    .version = { $who } speichert { $what }.
scene-cassandra-thrown-away = Verworfen
    .version = { $who } hat { $what } verworfen.
scene-cassandra-lower-timestamp = später geschrieben, aber kleinerer Zeitstempel
scene-cassandra-purged = Tombstone entfernt
scene-cassandra-stale = veraltet
    .remark = { $who } ist nicht auf dem neuesten Stand.
    .status = { $who } ist nicht auf dem neuesten Stand.
scene-cassandra-nothing = keine Zeile
scene-cassandra-was-deleted = gelöscht, aber hier noch gespeichert
scene-cassandra-timestamp = Zeitstempel { $time }
scene-cassandra-placement = Replikate von sechs Zeilen
scene-cassandra-uneven-layout = { $strategy }, { $fewest } bis { $most } Tokens pro Knoten
scene-cassandra-layout =
    { $count ->
        [one] { $strategy }, 1 Token pro Knoten
       *[other] { $strategy }, { $count } Tokens pro Knoten
    }
scene-cassandra-row = Zeile { $key }
scene-cassandra-row-live = { $live } von { $total } aktiv
scene-cassandra-row-no-quorum = kein Quorum, { $live } von { $total }
scene-cassandra-ring = Token-Ring
scene-cassandra-owner = Besitzer
    .keys = { $is_named ->
        [true] Zuständig für { $place } ist { $what }.
       *[false] Die Knoten teilen sich { $place }.
    }
scene-cassandra-token-of = Token von { $key }
    .marker = Das Token von { $key } liegt bei { $place } des Rings.
scene-cassandra-legend-tombstone = Tombstone (Löschung)
scene-cassandra-legend-down = Replikat ausgefallen
scene-cassandra-legend-owned = Eigener Bereich
scene-cassandra-legend-replicated = Replizierter Bereich
scene-cassandra-legend-no-quorum = Kein Quorum
    .keys = { $state ->
        [missing] Für { $place } gibt es ein Quorum.
       *[other] Für { $place } gibt es kein Quorum.
    }
scene-cassandra-ignores-racks = SimpleStrategy verteilt Replikate ohne Rücksicht auf Racks
scene-cassandra-back-after-purge = Tombstone entfernt, Zeile wieder da
scene-cassandra-grace =
    { $count ->
        [one] Tombstones werden nach einem Tag entfernt (gc_grace_seconds)
       *[other] Tombstones werden nach { $count } Tagen entfernt (gc_grace_seconds)
    }
