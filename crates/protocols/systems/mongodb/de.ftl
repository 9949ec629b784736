mongodb = MongoDB Replica Set
    .purpose = Dokumentdatenbank
    .summary = Der Primary protokolliert Schreibvorgänge in einem Oplog, das die Secondaries replizieren. Write Concern und Read Concern legen die Garantien jeder Operation fest.
mongodb-preset-4-4 = MongoDB 4.4
    .summary = Der Write Concern ist standardmäßig w: 1, also muss nur der Primary einen Schreibvorgang haben. Seit 5.0 ist majority der Standard.
mongodb-group-concerns = Lesen und Schreiben
mongodb-group-elections = Wahlen
mongodb-group-member = Mitglieder
mongodb-group-oplog = Oplog
mongodb-param-write-concern = Write Concern
    .help = Wie viele Mitglieder einen Schreibvorgang haben müssen, bevor er bestätigt wird (w).
    .majority = Mehrheit
mongodb-param-journaled = Auf das Journal warten
    .help = Mit j: true zählt ein Mitglied für einen numerischen Write Concern erst, wenn der Schreibvorgang in seinem Journal auf der Platte steht. Bei majority ist das der Standard.
mongodb-param-wtimeout = Write-Concern-Timeout
    .help = Wie lange ein Schreibvorgang auf seinen Write Concern wartet, bevor er einen Fehler liefert (wtimeout). Er wird nicht rückgängig gemacht. 0 heißt unbegrenzt.
mongodb-param-read-concern = Read Concern
    .help = Local liefert die neuesten Daten des Mitglieds, die noch zurückgerollt werden können. Majority liefert von der Mehrheit committete Daten, die veraltet sein können. Linearizable liefert den neuesten Wert, nachdem der Primary geprüft hat, dass er noch Primary ist.
    .local = Local
    .majority = Majority
    .linearizable = Linearizable
mongodb-param-read-preference = Read Preference
    .help = An welche Mitglieder der Treiber Lesezugriffe sendet (readPreference). Fehlt die bevorzugte Art, antwortet die andere. Secondaries können veraltete Daten liefern. Linearisierbare Lesezugriffe brauchen immer den Primary.
    .primary = Primary
    .secondary = Secondary
    .nearest = Nearest
    .primary_preferred = Primary bevorzugt
    .secondary_preferred = Secondary bevorzugt
mongodb-param-election = Election-Timeout
    .help = Ein Secondary startet nach dieser Zeit ohne Kontakt zum Primary eine Wahl, und ein Primary tritt nach dieser Zeit ohne Mehrheit zurück (electionTimeoutMillis).
mongodb-param-heartbeat = Heartbeat-Intervall
    .help = Wie oft jedes Mitglied einen Heartbeat an jedes andere sendet (heartbeatIntervalMillis).
mongodb-param-silence = Heartbeat-Timeout
    .help = Ein Mitglied, das einen Heartbeat nicht in dieser Zeit beantwortet, gilt als ausgefallen (heartbeatTimeoutSecs). So lange kann ein neuer Primary auf ein stummes Mitglied warten.
mongodb-param-catch-up = Catch-up des Primary
    .help = Ein neuer Primary holt zuerst neuere Einträge von erreichbaren Mitgliedern und nimmt erst dann Schreibvorgänge an. Ausgeschaltet ist catchUpTimeoutMillis 0.
mongodb-param-priority = Priorität
    .help = Ein Mitglied auf aktuellem Stand löst einen Primary mit niedrigerer Priorität ab. Ein Mitglied mit Priorität 0 wird nie Primary.
mongodb-param-member = Mitgliedstyp
    .help = Ein Mitglied ohne Stimmrecht hat Daten, wählt aber nicht (votes: 0). Ein Arbiter wählt, hat aber keine Daten (arbiterOnly).
    .voter = Mit Stimmrecht
    .non_voting = Ohne Stimmrecht
    .arbiter = Arbiter
mongodb-param-chaining = Verkettete Replikation
    .help = Erlaubt einem Secondary, von einem nahen Secondary statt vom Primary zu replizieren (chainingAllowed).
mongodb-param-oplog = Größe des Oplogs
    .help = Wie viele Einträge das Oplog behält (oplogSizeMB in MongoDB zählt Megabyte). Ein Mitglied, das weiter zurückfällt, braucht einen Initial Sync.
    .unit = Einträge
mongodb-param-majority-journals = Journal bei Majority
    .help = Ob eine Mehrheit einen Schreibvorgang im Journal auf der Platte haben muss oder nur im Speicher (writeConcernMajorityJournalDefault).
mongodb-param-journal = Commit-Intervall des Journals
    .help = Wie oft das Journal auf die Platte geschrieben wird, wenn kein Schreibvorgang darauf wartet (storage.journal.commitIntervalMs). Bei einem Absturz gehen die übrigen Einträge verloren.
mongodb-param-sync =
    .help = Wie lange ein Flush des Journals dauert.
mongodb-param-broken =
    .help = Baut einen Fehler ein, der leicht passiert. Die Garantien bleiben gleich, sodass der Lauf zeigt, welche er verletzt.
    .stale_votes = Wählt veraltete Kandidaten
    .old_term = Committet Einträge alter Terms
    .no_proof = Liest ohne Primary-Prüfung
    .any_branch = Vertraut jedem Commit-Punkt
mongodb-series-primaries = Primarys
mongodb-series-term = Term
mongodb-series-behind = Replikations-Lag (Einträge)
mongodb-series-uncommitted = Einträge ohne Commit
mongodb-series-rolled-back = Zurückgerollte Einträge
mongodb-series-lost-writes = Bestätigt und verloren
mongodb-action-step-down = Zurücktreten
mongodb-action-step-up = Übernehmen
mongodb-action-resync = Von einem anderen Mitglied neu synchronisieren
mongodb-action-initiate = Replica Set initialisieren
mongodb-promise-linearizable-reads = Schreibvorgänge sind geordnet, aber ein Lesezugriff kann einen veralteten oder später zurückgerollten Wert liefern.
mongodb-promise-linearizable-writes = Bestätigte Daten können zurückgerollt werden.
mongodb-promise-reads-stay = Ein Schreibvorgang, den ein Client gelesen hat, wird nie zurückgerollt.
mongodb-promise-reads-stay-local = Ein Lesezugriff kann Daten liefern, die später zurückgerollt werden.
mongodb-promise-durable-memory = Eine Mehrheit hat einen Schreibvorgang vielleicht nur im Speicher, sodass er bei Neustarts verloren gehen kann.
mongodb-promise-durable-number = Ohne Write Concern majority kann ein Failover bestätigte Schreibvorgänge zurückrollen.

role-primary = Primary
role-primary-elect = Primary (nicht schreibbar)
role-secondary = Secondary
role-initial-sync = Initial Sync
role-recovering = Recovering
role-rollback = Rollback
role-arbiter = Arbiter
mongodb-down = markiert { $member } als ausgefallen, weil ein Heartbeat fehlgeschlagen ist
mongodb-no-majority = tritt zurück, weil er innerhalb des Election-Timeouts keine Mehrheit erreicht hat
mongodb-hindered-priority = startet keine Wahl, weil er Priorität 0 oder kein Stimmrecht hat
mongodb-hindered-state = startet keine Wahl, weil er kein Secondary ist
mongodb-hindered-majority = startet keine Wahl, weil er keine Mehrheit erreicht
mongodb-hindered-frozen = startet keine Wahl, weil er vor Kurzem zurückgetreten ist
mongodb-hindered-behind = übernimmt nicht, weil sein Oplog zu weit zurückliegt
mongodb-hindered-caught-up = bricht sein Catch-up-Takeover ab, weil er keinen Vorsprung mehr hat
mongodb-asks-silence = startet eine Probewahl, weil er innerhalb des Election-Timeouts nichts von einem Primary gehört hat
mongodb-asks-priority = startet eine Probewahl, weil seine Priorität höher ist als die des Primary
mongodb-asks-fresher = startet eine Probewahl, weil sein Oplog aktueller ist als das des Primary
mongodb-asks-asked = startet auf Anweisung eines Operators eine Probewahl
mongodb-stands = kandidiert in Term { $term }
mongodb-refuses-term = stimmt nicht für { $candidate }, weil Term { $term } schon begonnen hat
mongodb-refuses-stale = stimmt nicht für { $candidate }, dessen letzter Eintrag ({ $last }) nach Term oder Position älter ist als der eigene ({ $mine })
mongodb-refuses-voted = stimmt nicht für { $candidate }, weil er in Term { $term } schon für { $other } gestimmt hat
mongodb-refuses-sees = stimmt nicht für { $candidate }, weil er den Primary { $primary } noch erreicht
mongodb-too-few = verliert die Wahl, weil ihm nötige Stimmen fehlen
mongodb-elected = wird in Term { $term } mit { $votes ->
    [one] { $votes } Stimme
   *[other] { $votes } Stimmen
 } gewählt
mongodb-catches-up = holt zuerst { $count ->
    [one] { $count } fehlenden Eintrag
   *[other] { $count } fehlende Einträge
 } von einem anderen Mitglied
mongodb-leads = nimmt als Primary von Term { $term } Schreibvorgänge an
mongodb-new-term = tritt zurück, weil Term { $term } begonnen hat
mongodb-leaving = blockiert Schreibvorgänge und wartet vor der Übergabe, bis die Secondaries aufgeholt haben
mongodb-stays = bleibt Primary, weil die Secondaries nicht rechtzeitig aufgeholt haben
mongodb-hands-over = tritt zurück und fordert { $next } auf, eine Wahl zu starten
mongodb-stale-source = kann nicht von { $source } replizieren, weil dessen Oplog bei Eintrag { $oldest } beginnt und das eigene bei { $mine } endet
mongodb-too-stale = liegt zu weit zurück, um über ein Oplog aufzuholen, und braucht einen Initial Sync
mongodb-rolls-back = startet einen Rollback, weil sein Oplog von dem auf { $source } abweicht
mongodb-unrecoverable = kann nicht zurückrollen, ohne von der Mehrheit committete Einträge zu verlieren, und braucht einen Initial Sync
mongodb-undoes = rollt den Schreibvorgang { $write } von { $client } zurück
mongodb-undoes-acknowledged = rollt den bestätigten Schreibvorgang { $write } von { $client } zurück
mongodb-undoes-shown = rollt den Schreibvorgang { $write } von { $client } zurück, den ein Client schon gelesen hat
mongodb-undoes-both = rollt den bestätigten Schreibvorgang { $write } von { $client } zurück, den ein Client schon gelesen hat
mongodb-rolled-back = hat { $count ->
    [one] { $count } Eintrag
   *[other] { $count } Einträge
 } bis zum letzten gemeinsamen Eintrag { $common } zurückgerollt
mongodb-copies-all = startet einen Initial Sync, um alle Daten von einem anderen Mitglied zu kopieren
mongodb-disk-full = bricht ab, weil die Platte voll ist und das Journal nicht geschrieben werden kann
mongodb-cannot-start = kann nicht starten, weil die Platte voll ist
mongodb-initiates = initialisiert ein neues, leeres Replica Set
mongodb-remedy-initiate = Kein Mitglied des Replica Sets hat noch Daten, also kann keines Primary werden. Das Set muss auf { $node } neu initialisiert werden und beginnt dann leer.
mongodb-remedy-resync = { $node } kann über das Oplog nicht mehr aufholen, und ohne dieses Mitglied werden die Clients nicht bedient. Es muss die Daten von einem anderen Mitglied neu kopieren.
mongodb-warning-no-primary = Kein Mitglied kann Primary werden: Jedes ist Arbiter, hat keine Stimme oder hat Priorität 0. MongoDB würde diese Konfiguration ablehnen.
mongodb-warning-write-concern = Der Write Concern verlangt { $w } Mitglieder, aber ein Replica Set hat hier weniger Mitglieder mit Daten. Seine Schreibvorgänge enden mit einem Fehler.
mongodb-warning-no-secondary = Die Read Preference ist „secondary“, aber nur ein Mitglied hat Daten. Jeder Lesevorgang läuft in einen Timeout.
mongodb-warning-linearizable = Linearisierbare Lesevorgänge beantwortet nur der Primary, daher wird die Read Preference „secondary“ hier ignoriert.
mongodb-copied = hat { $count } Schlüssel von { $source } kopiert
mongodb-oplog = Oplog
mongodb-committed = von Mehrheit committet
mongodb-durable = auf der Platte
mongodb-source = Sync-Quelle
mongodb-waiting = wartende Antworten
mongodb-lost = nach der Antwort zurückgerollt
mongodb-members = Mitglieder
mongodb-rollbacks = Rollbacks
mongodb-majority = committete Werte
invariant-one-primary = Ein Primary pro Term
invariant-committed-stays = Dauerhaftigkeit committeter Einträge
invariant-reads-stay = Dauerhaftigkeit gelesener Daten
mongodb-breach-primaries = { mongodb-breach-primaries.headline }: { mongodb-breach-primaries.detail }
    .headline = Term { $term } hat zwei Primarys
    .detail = { $node } und { $other }
mongodb-breach-committed = Eintrag { $at } aus Term { $term } war von der Mehrheit committet, aber { $node } hat ihn in Term { $now } verloren oder ersetzt
mongodb-breach-shown = { $node } hat { $write } zurückgerollt, obwohl es schon gelesen war
members-mongodb = MongoDB kann ein Replica Set umkonfigurieren, aber in diesem Modell stehen die Mitglieder fest.

mongodb-sharded = MongoDB mit Shards
    .purpose = Verteilte Dokumentdatenbank
    .summary = Router (mongos) senden jede Anfrage an den Shard, dem ihr Schlüsselbereich gehört. Jeder Shard ist ein Replica Set, und ein Balancer migriert Bereiche zwischen den Shards.
mongodb-sharded-group-keys = Shard Key
mongodb-sharded-group-moves = Balancer
mongodb-sharded-group-concerns = Lesen und Schreiben
mongodb-sharded-group-elections = Wahlen
mongodb-sharded-param-members = Mitglieder pro Shard
    .help = Die Größe des Replica Sets jedes Shards. Die Server werden in Shards dieser Größe aufgeteilt.
mongodb-sharded-param-configs = Config-Server
    .help = Die Größe des Replica Sets, das die Routing-Tabelle speichert und den Balancer ausführt.
mongodb-sharded-param-routers = Router (mongos)
    .help = Clients verbinden sich mit einem Router, der ihre Anfragen an die Shards weiterleitet. Die Routing-Tabelle in seinem Cache kann veraltet sein.
mongodb-sharded-param-shard-key = Shard Key
    .help = Ranged Sharding hält benachbarte Schlüssel zusammen. Hashed Sharding verteilt sie auf die Shards.
    .ranged = Ranged
    .hashed = Hashed
mongodb-sharded-param-rising = Monoton steigende Schlüssel
    .help = Jedes neue Dokument hat einen größeren Schlüssel als alle früheren, wie bei einem Zeitstempel oder einer ObjectId. Mit Ranged Sharding landen alle Inserts auf einem Shard.
mongodb-sharded-param-same = Dokumente mit gleichem Shard Key
    .help = Bei Ranged Sharding teilen sich so viele Dokumente einen Wert des Shard Keys. Ein Bereich mit nur einem Wert lässt sich nicht teilen und kann zum Jumbo-Chunk werden.
mongodb-sharded-param-balancer = Balancer
    .help = Migriert einen Bereich, wenn sich zwei Shards um mindestens die dreifache Bereichsgröße unterscheiden.
mongodb-sharded-param-range = Größe eines Bereichs
    .help = Die größte Datenmenge, die eine Migration verschiebt (chunkSize).
    .unit = MB
mongodb-sharded-param-document = Größe eines Dokuments
    .help = Die Größe jedes Dokuments. Beim MongoDB-Maximum von 16 MB füllen wenige Dokumente einen Bereich.
    .unit = MB
mongodb-sharded-param-round = Balancer-Intervall
    .help = Wie oft der Balancer die Datenmengen der Shards vergleicht.
mongodb-sharded-param-orphans = Löschverzögerung für Orphans
    .help = Wie lange der abgebende Shard die Dokumente eines migrierten Bereichs für laufende Lesezugriffe behält, bevor er sie löscht (orphanCleanupDelaySecs).
mongodb-sharded-param-write-concern = Write Concern
    .help = Wie viele Mitglieder des Shards einen Schreibvorgang haben müssen, bevor er bestätigt wird (w).
    .majority = Mehrheit
mongodb-sharded-param-read-concern = Read Concern
    .help = Local liefert die neuesten Daten des Mitglieds, die noch zurückgerollt werden können. Majority liefert von der Mehrheit committete Daten, die veraltet sein können. Linearizable liefert den neuesten Wert, nachdem der Primary geprüft hat, dass er noch Primary ist.
    .local = Local
    .majority = Majority
    .linearizable = Linearizable
mongodb-sharded-param-election = Election-Timeout
    .help = Ein Secondary startet nach dieser Zeit ohne Kontakt zum Primary eine Wahl, und ein Primary tritt nach dieser Zeit ohne Mehrheit zurück (electionTimeoutMillis).
mongodb-sharded-param-heartbeat = Heartbeat-Intervall
    .help = Wie oft jedes Mitglied einen Heartbeat an jedes andere sendet (heartbeatIntervalMillis).
mongodb-sharded-param-silence = Heartbeat-Timeout
    .help = Ein Mitglied, das einen Heartbeat nicht in dieser Zeit beantwortet, gilt als ausgefallen (heartbeatTimeoutSecs). So lange kann ein neuer Primary auf ein stummes Mitglied warten.
mongodb-sharded-param-sync =
    .help = Wie lange ein Flush des Journals dauert.
mongodb-sharded-param-broken =
    .help = Baut einen Fehler ein, der leicht passiert. Die Garantien bleiben gleich, sodass der Lauf zeigt, welche er verletzt.
    .early = Committet vor Ende des Klonens
    .no_version = Ignoriert Shard-Versionen
    .boundary = Teilt Bereiche um eins versetzt
    .two_moves = Migriert einen Bereich doppelt
    .deletes = Verliert Löschungen beim Klonen
mongodb-sharded-series-ranges = Bereiche
mongodb-sharded-series-moved = Migrierte Bereiche
mongodb-sharded-series-stale = StaleConfig-Fehler
mongodb-sharded-action-resync = Von einem anderen Mitglied neu synchronisieren
mongodb-sharded-action-initiate = Replica Set initialisieren
mongodb-sharded-promise-linearizable-weaker = Ein Lesezugriff kann einen veralteten Wert liefern, oder ein bestätigter Schreibvorgang kann zurückgerollt werden.
mongodb-sharded-promise-durable-number = Ohne Write Concern majority kann ein Failover bestätigte Schreibvorgänge zurückrollen.
members-mongodb-sharded = MongoDB kann Shards hinzufügen, aber in diesem Modell stehen die Shards fest.
role-router = Router
sharded-map = Bereiche
sharded-version = Routing-Version
sharded-hash = Hash
sharded-range = Bereich
sharded-way-router = Der Client fragt einen Router, der den Bereich des Schlüssels in seiner Routing-Tabelle nachschlägt.
sharded-way-shard = Der Router leitet die Anfrage an { $owner } weiter, den Primary des Shards, dem der Bereich gehört.
sharded-copying = Ein anderer Shard klont einen Bereich von diesem.
sharded-writes-wait = Schreibvorgänge sind bis zum Ende der Migration blockiert.
sharded-all-waits = Alle Anfragen sind bis zum Ende der Migration blockiert.
sharded-gives-up = Die Migration wird abgebrochen.
sharded-balances = weist Shard { $from } an, einen Bereich zu Shard { $to } zu migrieren, der viel weniger Daten hat
sharded-jumbo = markiert den Bereich ab { $from } als Jumbo, weil er zu groß für eine Migration und nicht teilbar ist
sharded-gives = beginnt, den Bereich { $from }–{ $to } zu Shard { $shard } zu migrieren
sharded-holds-writes = betritt den kritischen Abschnitt und blockiert Schreibvorgänge, während der Empfänger die letzten Änderungen holt
sharded-moved = hat den Bereich { $from }–{ $to } zu Shard { $shard } migriert
sharded-stays = behält den Bereich { $from }–{ $to }, weil die Migration zu Shard { $shard } abgebrochen wurde
sharded-asks-what-became = ist der neue Primary und fragt die Config-Server, ob die Migration des Bereichs { $from }–{ $to } committet wurde
sharded-sweeps = löscht { $count ->
    [one] { $count } verwaistes Dokument
   *[other] { $count } verwaiste Dokumente
 } im Bereich { $from }–{ $to }
sharded-stale = aktualisiert seine Routing-Tabelle, weil { $node } mit StaleConfig geantwortet hat
invariant-moved-whole = Vollständige Migrationen
invariant-own-stays = Nur Orphans werden gelöscht
sharded-breach-moved = { $node } hat einen Bereich ohne den aktuellen Wert von { $key } übernommen
sharded-breach-swept = { $node } hat den Bereich ab { $from } gelöscht, der seinem eigenen Shard gehört
sharded-breach-owners = { $node } und { $other } bedienen beide den Bereich ab { $from }

kind-clone-progress = Fortschritt der Kopie
kind-cursor-closed = Cursor geschlossen
kind-data-size = Datenmenge
kind-documents = Dokumente
kind-done = Fertig
kind-empty-batch = Leeres Paket
kind-failed = Gescheitert
kind-heartbeat-reply = Heartbeat-Antwort
kind-not-the-primary = Nicht der Primary
kind-oplog-entries = Oplog-Einträge
kind-position-reply = Antwort auf die Position
kind-probe-of-a-sync-source = Sonde an eine Sync-Quelle
kind-probe-reply = Antwort auf die Sonde
kind-ranges = Bereiche
kind-request-with-a-shard-version = Anfrage mit Shard-Version
kind-vote-refused = Stimme verweigert

phrase-map-version = Routing-Tabelle { $version }
phrase-initiating-set = Set beginnt
phrase-new-primary = neuer Primary
phrase-linearizable-read = linearisierbares Lesen
phrase-about-the-cluster = Cluster-Metadaten
phrase-not-reachable = nicht erreichbar
phrase-oplog-progress = { $applied } angewandt, { $durable } auf der Platte
phrase-key-deleted = { $key } gelöscht

# The map and the board.
scene-mongodb-replica-set = Replica Set
scene-mongodb-primary = Primary
scene-mongodb-secondary = Secondary
scene-mongodb-arbiter = Arbiter
scene-mongodb-votes-only = stimmt nur ab
scene-mongodb-term = Term { $term }
scene-mongodb-old-primary = alter Primary, Term { $term }
scene-mongodb-not-writable = noch keine Writes
scene-mongodb-rolling-back = Rollback läuft
scene-mongodb-initial-sync = Initial Sync
scene-mongodb-recovering = RECOVERING
scene-mongodb-candidate = bittet um Stimmen
scene-mongodb-no-primary = sieht keinen Primary
scene-mongodb-syncs = kopiert von { $source }
scene-mongodb-no-source = keine Sync-Quelle
scene-mongodb-dirty-read = Dirty Read: { $key } = { $value }
scene-mongodb-primaries = Primaries
scene-mongodb-oplogs = Das Oplog jedes Mitglieds
scene-mongodb-in-term = Term { $term }
scene-mongodb-commit-point = Commit-Punkt
scene-mongodb-dropped = nicht mehr im Oplog
scene-mongodb-diverged = abgezweigt
scene-mongodb-behind =
    { $count ->
        [one] { $count } Eintrag fehlt
       *[other] { $count } Einträge fehlen
    }
scene-mongodb-rolled-back = Rollback auf { $node }
    .log = { $node } hat { $place } zurückgerollt.
scene-mongodb-lost-writes = bereits bestätigte Writes
scene-mongodb-lost-read = { $key } = { $value } wurde gelesen
scene-mongodb-lost-nothing = nie bestätigt
scene-mongodb-read-on = auf { $node } schon gelesen
scene-mongodb-acknowledged-by = { $count } von { $node } ohne Mehrheit bestätigt
scene-mongodb-gap = fehlt { $node } und steht in keinem Oplog
scene-mongodb-legend-committed = Committet, Farbe nach Term
    .spoken = committet
scene-mongodb-legend-missing = Nicht kopiert
scene-mongodb-legend-rolled-back = Zurückgerollt
scene-mongodb-router = Router
scene-mongodb-config-server = Config-Server
scene-mongodb-table = Routing-Tabelle v{ $version }
scene-mongodb-cached-table = Tabelle v{ $version }
scene-mongodb-stale-table = alte Tabelle v{ $version }
scene-mongodb-no-table = noch keine Tabelle
scene-mongodb-shard = Shard { $shard }
scene-mongodb-donor = Quelle
scene-mongodb-recipient = Ziel
scene-mongodb-insert-share = { $percent } % der Inserts
scene-mongodb-migration =
    { $count ->
        [one] verschiebt { $count } Dokument
       *[other] verschiebt { $count } Dokumente
    }
scene-mongodb-waits-for = wartet, Shard { $shard } fehlt
scene-mongodb-ranges = Bereiche
scene-mongodb-copied = Dokumente kopiert
scene-mongodb-busiest = Heißester Shard
scene-mongodb-of-inserts = der Inserts
scene-mongodb-stale-routers = Veraltete Router
scene-mongodb-key-space = Schlüsselraum
    .keys = { $who } leitet { $place } an { $what }.
    .transfer = Eine Migration kopiert { $place } auf einen anderen Shard.
scene-mongodb-scale =
    { $count ->
        [one] eine Zelle ist ein Dokument
       *[other] eine Zelle sind { $count } Dokumente
    }
scene-mongodb-hash-order = nach Hash sortiert
scene-mongodb-owner = Besitzer
    .keys = { $is_named ->
        [true] Zuständig für { $place } ist { $what }.
       *[false] Die Knoten teilen sich { $place }.
    }
scene-mongodb-on-record = laut Routing-Tabelle
scene-mongodb-cache = Cache
scene-mongodb-still-shard = { $keys } noch auf Shard { $shard }
    .keys = Shard { $shard } besitzt noch { $keys }.
scene-mongodb-table-one-owner = Routing-Tabelle: alles gehört Shard { $shard }
scene-mongodb-routes-to = routet zu Shard { $shard }
scene-mongodb-member = Mitglied
scene-mongodb-pending-write = { $key } wartet auf Mehrheit
scene-mongodb-stale-owner = Shard { $shard }, veraltet
scene-mongodb-on-shard = Auf Shard { $shard }
    .keys = { $state ->
        [missing] Shard { $shard } hält { $place } nicht.
       *[other] Shard { $shard } hält { $place }.
    }
scene-mongodb-newest = neueste Dokumente
scene-mongodb-copying = wird kopiert
scene-mongodb-critical-section = Writes warten auf den Commit
scene-mongodb-interrupted = Kopie unterbrochen
scene-mongodb-aborted = Migration abgebrochen, Kopien gelöscht
scene-mongodb-legend-document = Dokument
scene-mongodb-legend-not-copied = Noch nicht kopiert
    .keys = Er hat { $place } noch nicht erhalten.
scene-mongodb-legend-orphan = Verwaist, wird gelöscht
