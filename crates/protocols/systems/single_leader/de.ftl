# Single-leader replication, and the two retired primary-backup algorithms.

single-leader = Single Leader
    .purpose = Ein Server nimmt alle Writes an
    .summary = Ein Server ordnet alle Schreibvorgänge und repliziert sie an seine Follower. Fällt er aus, übernimmt ein Follower.
single-leader-group-failover = Failover
single-leader-group-reads = Lesen
single-leader-param-replication = Replikation
    .help = Ob der Leader auf Follower wartet, bevor er einen Schreibvorgang bestätigt. Semisynchrone Replikation wartet, wird aber nach einem Timeout asynchron (synchronous_standby_names, rpl_semi_sync_source_enabled).
    .asynchronous = Asynchron
    .semi_synchronous = Semisynchron
    .synchronous = Synchron
single-leader-param-confirmations = Nötige Bestätigungen
    .help = Wie viele Follower einen Schreibvorgang bestätigen müssen (rpl_semi_sync_source_wait_for_replica_count). Gibt es weniger, müssen alle bestätigen. Asynchrone Replikation ignoriert das.
single-leader-param-confirm = Follower bestätigen nach
    .help = Wann ein Follower einen Schreibvorgang bestätigt. In PostgreSQL steht synchronous_commit auf on für den Flush, remote_write für den Empfang und remote_apply für das Anwenden.
    .durable = Flush auf die Platte
    .received = Empfang
    .applied = Anwenden
single-leader-param-tells = Positionsmeldungen
    .help = Wie oft ein Follower seine Position meldet. Ein PostgreSQL-Standby meldet sie nach dem Empfang und erneut nach dem Flush, ein MySQL-Replikat nur, wenn ein Commit wartet.
    .awaited = Einmal pro Schreibvorgang
    .each_step = Nach jedem Schritt
    .asked = Nur wenn ein Commit wartet
single-leader-param-standbys = Synchrone Standbys
    .help = Wessen Bestätigungen zählen (synchronous_standby_names). ANY nimmt die schnellsten Follower, FIRST die ersten der Prioritätsliste, die verbunden sind und aufgeholt haben.
    .any = Beliebige (Quorum)
    .first = Die ersten (Priorität)
single-leader-param-wal-sender-timeout = Standby-Timeout
    .help = wal_sender_timeout in PostgreSQL. Wenn Schreibvorgänge auf die ersten Follower der Reihe warten, wird einer, der so lange schweigt, durch den nächsten ersetzt. 0 schaltet den Timeout ab.
single-leader-param-fallback = Semi-Sync-Timeout
    .help = Wartet ein Schreibvorgang so lange auf Follower, wird die semisynchrone Replikation asynchron, bis sie aufgeholt haben (rpl_semi_sync_source_timeout). 0 schaltet den Timeout ab.
single-leader-param-commit = Schreibvorgänge werden sichtbar
    .help = Ob andere Clients einen Schreibvorgang auf dem Leader erst nach der Bestätigung der Follower lesen können (AFTER_SYNC) oder schon vorher (AFTER_COMMIT). In MySQL heißt das rpl_semi_sync_source_wait_point.
    .after_copies = Nach der Replikation
    .before_copies = Vor der Replikation
single-leader-param-cancel-on-timeout = Clients brechen bei Timeout ab
    .help = Ein Client schickt nach seinem Timeout eine Abbruchanfrage. PostgreSQL wartet dann nicht mehr auf einen Standby, und andere Clients sehen den Schreibvorgang, obwohl er nicht repliziert ist.
single-leader-param-own-disk = Auf lokalen Flush warten
    .help = Ob der Leader einen Schreibvorgang auf die eigene Platte schreibt, bevor er ihn bestätigt. Ausgeschaltet entspricht das synchronous_commit = off.
single-leader-param-wal-writer-delay = Intervall des WAL-Writers
    .help = wal_writer_delay in PostgreSQL. Wenn Commits nicht auf die Platte des Leaders warten, bleiben sie in seinem Speicher und werden in diesem Abstand geschrieben. Ein Absturz kostet die noch nicht geschriebenen Commits.
single-leader-param-failover = Failover-Modus
    .help = Ob ein Follower nach einem Timeout automatisch übernimmt oder ein Operator einen befördern muss.
    .timeout = Automatisch
    .by_hand = Manuell
single-leader-param-patience = Failover-Timeout
    .help = Ein Follower, der so lange nichts vom Leader hört, startet einen Failover. Der Standardwert ist zum Zuschauen kurz gewählt; repmgr wartet eine Minute.
single-leader-param-heartbeat = Heartbeat-Intervall
    .help = Wie oft der Leader einen Heartbeat an seine Follower sendet.
single-leader-param-successor = Nächster Leader
    .help = Ein Failover befördert entweder den Follower mit dem aktuellsten Log oder den nächsten in der Reihe, auch wenn er zurückliegt.
    .most_advanced = Aktuellster Follower
    .any = Nächster in der Reihe
single-leader-param-max-lag = Maximaler Rückstand beim Failover
    .help = Ein Follower, dem mehr vom Log des Leaders fehlt, übernimmt nicht von selbst. Ein Schreibvorgang hat 128 Bytes, und 0 bedeutet kein Limit. Patronis Standardwert ist 1.048.576.
    .unit = Bytes
single-leader-param-max-lag-time = Maximaler Zeitrückstand beim Failover
    .help = Ein Follower, der vor so langer Zeit zuletzt aktuell war, übernimmt nicht von selbst. Das Failover-Timeout zählt mit, wähle also einen höheren Wert. 0 bedeutet kein Limit.
single-leader-param-fencing = Fencing
    .help = Jeder Leader hat eine Epochennummer, und ein alter Leader tritt zurück, wenn er von einer höheren erfährt. Hier steht, wer sie ihm mitteilt: die Follower, zusätzlich Clients, die beim neuen Leader geschrieben haben, oder niemand.
    .followers = Durch Follower
    .clients = Durch Follower und Clients
    .none = Keines
single-leader-param-reads = Lesen
    .help = Welche Server Lesezugriffe beantworten. Ein Follower kann veraltete Daten liefern, außer er wartet, bis er den letzten Schreibvorgang des Clients angewendet hat (Read-your-writes).
    .leader = Leader
    .followers = Follower
    .position = Follower, Read-your-writes
single-leader-param-apply = Anwendezeit pro Schreibvorgang
    .help = Wie lange ein Follower braucht, um einen Schreibvorgang anzuwenden und lesbar zu machen. Kommen Schreibvorgänge schneller an, wächst der Replikations-Lag unbegrenzt.
single-leader-param-sync = Sync der Platte
    .help = Wie lange es dauert, einen Schreibvorgang dauerhaft zu speichern. Der Leader repliziert ihn erst nach dem Sync.
single-leader-param-full-disk = Bei voller Platte
    .help = Der Schreibvorgang schlägt fehl, der Server beendet sich wie PostgreSQL, wenn es sein WAL nicht schreiben kann, oder der Schreibvorgang wartet wie in MySQL auf freien Platz.
    .reject = Schreiben ablehnen
    .panic = Beenden
    .wait = Auf Platz warten
single-leader-param-product = Produkt
    .help = Erklärungen nennen Einstellungen wie dieses Produkt. Ein Preset setzt den Wert. Er ändert den Lauf nicht.
    .generic = Generisch
    .postgresql = PostgreSQL
    .mysql = MySQL
single-leader-param-broken =
    .help = Baut einen Fehler zum Suchen ein. Entweder zählt der Leader einen Schreibvorgang schon beim Senden als bestätigt, oder ein Follower hängt Einträge an, ohne den vorherigen Eintrag zu prüfen.
    .early = Zählt Gesendetes als bestätigt
    .no_check = Überspringt die Log-Prüfung
single-leader-preset-alone = MySQL 8.4
    .summary = Die Replikation ist standardmäßig asynchron, und es gibt keinen automatischen Failover.
single-leader-preset-postgres-local = PostgreSQL 18
    .summary = Die Replikation ist standardmäßig asynchron, und es gibt keinen automatischen Failover.
single-leader-preset-mysql-after-sync = MySQL 8.4, AFTER_SYNC
    .summary = Ein Replikat muss einen Schreibvorgang bestätigen, bevor andere Clients ihn sehen. Nach 10 s ohne Bestätigung wird die Replikation asynchron.
single-leader-preset-mysql-after-commit = MySQL 8.4, AFTER_COMMIT
    .summary = Wie AFTER_SYNC, aber andere Clients sehen einen Schreibvorgang, bevor ein Replikat ihn hat.
single-leader-preset-postgres-off = PostgreSQL 18, off
    .summary = Ein Commit wartet auf nichts, nicht einmal auf die eigene Platte des Primary.
single-leader-preset-postgres-remote-write = PostgreSQL 18, remote_write
    .summary = Ein Commit wartet, bis ein Standby ihn empfangen hat.
single-leader-preset-postgres-on = PostgreSQL 18, on
    .summary = Ein Commit wartet ohne Timeout, bis ein Standby ihn auf die Platte geschrieben hat.
single-leader-preset-postgres-first = PostgreSQL 18, on, FIRST 1
    .summary = Ein Commit wartet, bis der Standby mit der höchsten Priorität ihn auf die Platte geschrieben hat.
single-leader-preset-postgres-remote-apply = PostgreSQL 18, remote_apply
    .summary = Ein Commit wartet, bis ein Standby ihn angewendet hat und er dort lesbar ist.
single-leader-series-primaries = Leader
single-leader-series-lag = Replikations-Lag (Schreibvorgänge)
single-leader-series-lost-writes = Bestätigt und verloren
single-leader-action-promote = Zum Leader befördern
single-leader-action-demote = Zum Follower herabstufen
single-leader-promise-durable = Ein bestätigter Schreibvorgang geht nie verloren, auch nicht bei einem Failover.
single-leader-promise-durable-asynchronous = Bei einem Failover können die zuletzt bestätigten Schreibvorgänge verloren gehen.
single-leader-promise-durable-fallback = Nach dem Rückfall auf asynchrone Replikation kann ein Failover bestätigte Schreibvorgänge verlieren.
single-leader-promise-durable-any = Dem nächsten Leader können bestätigte Schreibvorgänge fehlen.
single-leader-promise-durable-received = Ein Stromausfall kann bestätigte Daten kosten, die noch bei keinem Follower auf der Platte sind.
single-leader-promise-read-lasts = Ein Schreibvorgang, den ein Client gelesen hat, übersteht einen Failover.
single-leader-promise-acknowledged-is-copied = Der Leader bestätigt einen Schreibvorgang erst, wenn die erforderliche Anzahl von Followern ihn hat.
judge-acknowledged-is-copied = Replikation vor der Bestätigung
single-leader-promise-read-lasts-early = Clients können einen Schreibvorgang lesen, den noch kein Follower hat.
single-leader-promise-read-lasts-fallback = Nach dem Rückfall auf asynchrone Replikation können Clients Daten lesen, die kein Follower hat.
single-leader-promise-read-lasts-cancel = Bricht ein Client seinen Commit ab, können andere Daten lesen, die kein Follower hat.
single-leader-promise-read-lasts-any = Dem nächsten Leader können Daten fehlen, die ein Client gelesen hat.
single-leader-promise-read-your-writes = Ein Client sieht seine früheren Schreibvorgänge, wenn er vom Leader liest.
single-leader-promise-read-your-writes-followers = Ein Follower hat vielleicht noch nicht, was der Client zuletzt geschrieben hat.
single-leader-promise-read-your-writes-position = Ein Client sieht seine früheren Schreibvorgänge, auch wenn er von einem Follower liest.
single-leader-promise-linearizable = Ein abgeschnittener Leader antwortet weiter, während schon ein anderer übernommen hat.
single-leader-promise-linearizable-followers = Follower können veraltete Daten liefern.
single-leader-promise-live-synchronous = Schreibvorgänge blockieren, wenn zu wenige Follower sie bestätigen.

async-primary-backup = Primary-Backup, asynchron
    .summary = Der Primary bestätigt einen Schreibvorgang, ohne auf seine Backups zu warten.
sync-primary-backup = Primary-Backup, synchron
    .summary = Der Primary bestätigt erst, wenn seine Backups die Daten auf der Platte haben.
primary-backup-param-heartbeat = Heartbeat-Intervall
    .help = Wie oft der Primary einen Heartbeat an seine Backups sendet.
primary-backup-param-failover = Failover-Timeout
    .help = Ein Backup, das so lange nichts vom Primary hört, beginnt einen Failover. Bei asynchroner Replikation wartet das nächste Backup in der Reihe doppelt so lange.
primary-backup-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind.
primary-backup-param-acks = Nötige Bestätigungen
    .help = So viele Backups müssen die Daten auf der Platte haben, bevor bestätigt wird. Bei einer Mehrheit zählt der Primary mit. Sind es zu wenige, wird gewartet.
    .all = Alle
    .majority = Mehrheit
    .one = Eins
primary-backup-param-broken =
    .help = Baut einen Fehler zum Suchen ein. Entweder zählt der Primary einen Schreibvorgang schon beim Senden als bestätigt, oder ein Backup hängt Einträge an, ohne den vorherigen Eintrag zu prüfen.
    .early = Zählt Gesendetes als bestätigt
    .no_check = Überspringt die Log-Prüfung
primary-backup-series-primaries = Primarys
primary-backup-series-lag = Replikations-Lag (Schreibvorgänge)
primary-backup-series-lost-writes = Bestätigt und verloren
primary-backup-promise-durable-sync = Ein bestätigter Schreibvorgang geht nie verloren, auch nicht bei einem Failover.
primary-backup-promise-durable-async = Bei einem Failover können die zuletzt bestätigten Schreibvorgänge verloren gehen.
primary-backup-promise-linearizable = Ein abgeschnittener Primary antwortet weiter, während schon ein anderer übernommen hat.
primary-backup-promise-live-sync = Schreibvorgänge blockieren, wenn ein erforderliches Backup sie nicht bestätigt.
primary-backup-promise-live-async = Solange ein Primary läuft, dauert kein Totalausfall länger als 10 s.

role-primary = Primary
role-backup = Backup
sl-takes-over = übernimmt als Leader von Epoche { $epoch }
sl-steps-down = tritt zurück, weil { $leader } der Leader von Epoche { $epoch } ist
sl-gives-way = tritt zurück, weil Epoche { $epoch } begonnen hat
sl-makes-way = tritt auf Anweisung eines Operators zurück
sl-lost-write = verwirft einen bestätigten Schreibvorgang auf Schlüssel { $key } von { $client }, weil der neue Leader ihn nie erhalten hat
sl-lost-read = verwirft einen bereits gelesenen Schreibvorgang auf Schlüssel { $key } von { $client }, weil der neue Leader ihn nie erhalten hat
sl-falls-back = fällt auf asynchrone Replikation zurück, weil ein Schreibvorgang { $time } gewartet hat
sl-waits-again = repliziert wieder semisynchron, weil die Follower aufgeholt haben
sl-too-few = übernimmt nicht, weil nur { $here } von { $all } Servern erreichbar sind
sl-lags-bytes = übernimmt nicht, weil er { $lag } Bytes hinter dem Leader liegt und das Limit { $max } beträgt
sl-lags-time = übernimmt nicht, weil er zuletzt vor { $lag } aktuell war und das Limit { $max } beträgt
sl-stands-back = übernimmt nicht, weil { $node } ein aktuelleres Log oder bei Gleichstand Vorrang hat
sl-times-out = hat { $timeout } lang von keinem Leader gehört und startet ein Failover
sl-read-waits = verzögert den Lesezugriff von { $client }, bis Schreibvorgang { $number } angewendet ist
sl-resends = sendet einen Teil seines Logs erneut, weil { $follower } Einträge fehlen
sl-panics = beendet sich, weil die Platte mit dem Write-Ahead-Log voll ist
sl-wait-canceled = macht den Schreibvorgang auf Schlüssel { $key } ohne Bestätigung sichtbar, weil { $client } ihn abgebrochen hat
sl-sender-timeout = wartet nicht mehr auf { $node }: seit { $time } keine Antwort
sl-remedy-promote = Es gibt keinen Leader, und der Failover ist manuell. Befördere { $node }, den laufenden Server mit dem neuesten Stand.
sl-remedy-demote = { $node } und { $leader } nehmen beide Writes an, und ohne Fencing tritt keiner zurück. Stufe { $node } herab; dabei gehen die Writes verloren, die { $leader } fehlen.
sl-remedy-lag = Kein Follower ist für einen automatischen Failover aktuell genug. Hole den alten Leader zurück, oder befördere { $node } und verliere die Daten, die dort fehlen.
sl-remedy-no-quorum = Für einen automatischen Failover laufen zu wenige Server. Starte die anderen neu, oder befördere { $node } und verliere die Daten, die dort fehlen.
invariant-acknowledged-is-copied = Replikation vor der Bestätigung
invariant-read-is-kept = Dauerhaftigkeit gelesener Daten
breach-acknowledged-is-copied = hat einen Schreibvorgang auf Schlüssel { $key } bestätigt, den { $without ->
    [one] { $without } seiner Follower nicht hat
   *[other] { $without } seiner Follower nicht haben
 }
breach-read-is-kept = { $node } verwirft einen Schreibvorgang, den ein Client schon gelesen hat
sl-writes = Schreibvorgänge
sl-applied = angewendet
sl-awaited = nötige Bestätigungen
sl-lost = nach der Antwort verworfen
sl-followers = Follower
failover = Failover-Timeout
members-single-leader = Die Server stehen fest, daher kann während eines Laufs keiner hinzukommen.
members-async-primary-backup = Die Server stehen fest, daher kann während eines Laufs keiner hinzukommen.
members-sync-primary-backup = Die Server stehen fest, daher kann während eines Laufs keiner hinzukommen.

kind-position = Position
kind-replicate = Replikation
kind-who-leads- = Wer führt?

phrase-no-longer-waits = keine (asynchron)

# The map and the board.
scene-sl-leader = Leader
scene-sl-follower = Follower
scene-sl-asynchronous = asynchrone Replikation
scene-sl-synchronous = synchrone Replikation
scene-sl-semi-synchronous = semisynchrone Replikation
scene-sl-epoch = Epoche { $epoch }
scene-sl-old-leader = alter Leader, Epoche { $epoch }
scene-sl-fell-back = jetzt asynchron
scene-sl-polling = startet Failover
scene-sl-no-leader = kennt keinen Leader
scene-sl-no-heartbeat = kein Heartbeat
scene-sl-follows = folgt { $leader }
scene-sl-must-confirm =
    { $count ->
        [one] { $count } muss bestätigen
       *[other] { $count } müssen bestätigen
    }
scene-sl-stale-read = veraltet: { $key } = { $value }
scene-sl-dirty-read = Dirty Read: { $key } = { $value }
scene-sl-lag = Rückstand
scene-sl-writes-waiting = Wartende Writes
scene-sl-leaders = Leader
scene-sl-uncopied = Gefährdete Writes
scene-sl-logs = Das Log jedes Servers
    .entries = { $count ->
        [one] Write { $first }
       *[other] die Writes { $first } bis { $last }
    }
scene-sl-behind =
    { $count ->
        [one] { $count } Write fehlt
       *[other] { $count } Writes fehlen
    }
    .log = { $who } hat { $place } nicht erhalten.
scene-sl-diverged = { $count } nicht auf { $leader }
    .remark = { $count ->
        [one] Einer dieser Writes fehlt im Log von { $leader }.
       *[other] { $count } Writes aus diesem Log fehlen im Log von { $leader }.
    }
scene-sl-never-acknowledged = nie bestätigt
    .remark = Dabei ging kein bestätigter Write verloren.
scene-sl-discarded-by = Von { $node } verworfen
    .log = { $node } hat { $place } verworfen.
scene-sl-only-on = { $count } committet, nur auf { $node }
    .bracket = { $count ->
        [one] Nur { $node } hat { $place }, daher ist ein committeter Write gefährdet.
       *[other] Nur { $node } hat { $place }, daher sind { $count } committete Writes gefährdet.
    }
scene-sl-unconfirmed =
    { $count ->
        [one] { $count } wartet auf Follower
       *[other] { $count } warten auf Follower
    }
    .bracket = Der Leader wartet darauf, dass Follower { $place } bestätigen.
scene-sl-legend-write = Write, Farbe nach Epoche
    .spoken = { "" }
scene-sl-legend-waiting = Noch nicht bestätigt
scene-sl-legend-missing = Nicht erhalten
    .log = { $who } hat { $place } nicht erhalten.
scene-sl-legend-discarded = Verworfen
scene-sl-axis = Log-Position
scene-sl-in-epoch = Epoche { $epoch }
scene-sl-writes =
    { $count ->
        [one] { $count } Write
       *[other] { $count } Writes
    }
scene-sl-never-copied = { $count } bestätigt, aber nie auf { $leader } kopiert
    .remark = { $count ->
        [one] Ein Write wurde bestätigt, aber nie auf { $leader } kopiert.
       *[other] { $count } Writes wurden bestätigt, aber nie auf { $leader } kopiert.
    }
scene-sl-partly-lost = { $count } verloren, { $others } unbeantwortet oder wiederholt
    .remark = { $count ->
        [one] Ein bestätigter Write ging verloren. Der Rest ({ $others }) blieb unbeantwortet oder wurde wiederholt.
       *[other] { $count } bestätigte Writes gingen verloren. Der Rest ({ $others }) blieb unbeantwortet oder wurde wiederholt.
    }
scene-sl-was-cut-off = alter Leader, war isoliert
scene-sl-was-leader = alter Leader
