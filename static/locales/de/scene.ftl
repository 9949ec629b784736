# Texts on the map and the boards that all systems share.

scene-of = von { $total }
scene-of-with-down = von { $total }, { $down } offline
scene-lists-hidden = Nicht angezeigt: { $titles }
scene-cluster = Cluster
scene-control-plane = Control Plane
scene-box-down = ausgefallen
scene-partition = Netzwerkpartition
scene-side-cut-off = Abgetrennt
scene-side-cut-off-with = Mit { $node } abgetrennt
scene-node-cut-off = { $node } ist abgetrennt
scene-pair-cut-off = { $first } und { $second } sind abgetrennt
scene-side-majority = Mehrheit, { $count } von { $all }
scene-side-minority = Minderheit, { $count } von { $all }
scene-side-no-majority = Keine Mehrheit, { $count } von { $all }
scene-side-quorum = Quorum, { $count } von { $all }
scene-side-no-quorum = Kein Quorum, { $count } von { $all }
scene-zone = Zone { $name }
scene-kind-client = Client
scene-kind-users = Nutzer
scene-kind-server = Server
scene-kind-node = Knoten
scene-kind-replica = Replikat
    .placement = { $who } hat ein Replikat auf { $place }.
scene-crashed = abgestürzt
scene-paused = pausiert
scene-logs = Repliziertes Log
scene-commit-index = Commit-Index
scene-committed = Committet
scene-uncommitted = Noch nicht committet
scene-writes-lost = Verlorene Writes
scene-writes-being-lost = Writes gehen verloren
scene-client-lost-writes = frühere Writes verloren
scene-client-errors = { $percent } % Fehler
scene-requests-answered = Beantwortete Anfragen
scene-answered-per-second = Antworten/s
scene-requests-failed = Gescheiterte Anfragen
scene-requests-waiting = Wartende Anfragen
scene-servers-up = Laufende Server
scene-scale-entries = { $count ->
    [one] eine Zelle entspricht einem Eintrag
   *[other] eine Zelle entspricht { $count } Einträgen
}
scene-log-entries =
    { $count ->
        [one] { $count } Eintrag
       *[other] { $count } Einträge
    }
scene-log-read = lies { $key }
scene-log-members = Mitglieder
scene-log-range = { $first } bis { $last }
scene-log-agreed = { $terms ->
    [single] alle aus { $term } und auf jedem Server gleich
    [several] bis { $term } und auf jedem Server gleich
   *[none] überall gleich
}
scene-log-copies = Kopien
scene-log-rival-copies = { $most } zu { $others }
scene-log-too-few-copies = { $copies }, nötig: { $needed }
scene-latency = Latenz
scene-latency-subtitle = { $count ->
    [0] noch ist keine Anfrage fertig
    [one] der bisher einzigen Anfrage
   *[other] der letzten { $count } Anfragen
}
scene-latency-oldest = Älteste offene
    .period = { "" }
scene-latency-so-far = bisher { $time }
scene-latency-hedged = bisher { $time }, nach { $delay } erneut gesendet
scene-latency-requests = Fertige Anfragen
    .instant = Eine Anfrage war { $place } fertig.
scene-latency-row-median = Median
    .period = Der Median der Latenz ist { $what }.
scene-latency-row-p99 = 99. Perzentil
    .period = Das 99. Perzentil ist { $what }.
scene-latency-legend-finished = Zeit bis zur Antwort
    .spoken = { "" }
scene-latency-legend-waiting = Wartet noch
scene-latency-legend-hedged = Wartet auf eine von zwei Kopien
scene-more = { $count } weitere ausgeblendet
scene-more-rows = { $count } weitere ausgeblendet (der Inspektor von { $node } zeigt alle festgeschriebenen Zeilen)
scene-hidden-tables = Ausgeblendet:
scene-version-columns = Werte von { $columns }
scene-session-cut-off = abgeschnitten
scene-live-replicas = Aktive Replikate
scene-part = { $part } von { $total }
scene-percent = { $percent } %
scene-legend-leader = Leader
scene-legend-stopped = Nichts kommt durch
scene-legend-timer = Restzeit eines Timers
scene-legend-pipe = Datenkopie
scene-legend-one-way = In dieser Richtung blockiert
scene-stack-state = { $count } davon: { $state }
scene-words-periodic = heartbeat gossip ping pong keepalive hör gehört schweig erneuer verdächt
scene-words-ack = ack bestätig
scene-words-latency = p99 latenz
scene-latency-median = Latenz (Median)
scene-latency-p99 = Latenz (p99)
plain-heartbeat = Heartbeat
plain-gossip = Gossip
plain-role-append = Replikation
plain-role-vote-request = Koordinationsanfrage
plain-role-vote = Koordinationsantwort
plain-role-client = Anfrage oder Antwort
plain-role-data = Datenübertragung
plain-role-gossip = Statusmeldung
plain-vote-request = Stimmanfrage
scene-fill-present = vorhanden
scene-fill-old = alt
scene-fill-pending = ausstehend
scene-fill-partial = zu { $percent } % fertig
scene-fill-waiting = in Arbeit
scene-fill-missing = fehlt
scene-tone-good = in Ordnung
scene-tone-waiting = wartet
scene-tone-warning = gefährdet
scene-tone-bad = ausgefallen
scene-fault-slow = langsam
scene-fault-disk-stalled = Platte hängt
scene-fault-disk-full = Platte voll
scene-fault-clock-offset = Uhr
scene-fault-clock-drift = Drift
scene-fault-hot-key = Hot Key
