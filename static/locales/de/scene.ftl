# Texts on the map and the boards that all systems share.

scene-of = von { $total }
scene-cluster = Cluster
scene-control-plane = Control Plane
scene-box-down = ausgefallen
scene-partition = Netzwerkpartition
scene-side-majority = Mehrheit, { $count } von { $all }
scene-side-minority = Minderheit, { $count } von { $all }
scene-side-half = { $count } von { $all }
scene-zone = Zone { $name }
scene-kind-client = Client
scene-kind-server = Server
scene-kind-node = Knoten
scene-kind-replica = Replikat
scene-crashed = abgestürzt
scene-paused = pausiert
scene-logs = Repliziertes Log
scene-commit-index = Commit-Index
scene-committed = Committet
scene-uncommitted = Noch nicht committet
scene-writes-lost = Verlorene Writes
scene-requests-answered = Beantwortete Anfragen
scene-requests-failed = Gescheiterte Anfragen
scene-requests-waiting = Wartende Anfragen
scene-servers-up = Laufende Server
scene-scale-entries =
    { $count ->
        [one] eine Zelle ist ein Eintrag
       *[other] eine Zelle sind { $count } Einträge
    }
scene-more = { $count } weitere ausgeblendet
scene-board-empty = Noch keine Daten
scene-live-replicas = Aktive Replikate
scene-part = { $part } von { $total }
scene-range = { $from } bis { $to }
scene-legend-leader = Leader
scene-legend-doubtful-leader = Hält sich für den Leader
scene-legend-crashed = Abgestürzt
scene-legend-paused = Pausiert
scene-legend-stopped = Nichts kommt durch
scene-legend-timer = Restzeit eines Timers
scene-legend-pipe = Datenkopie
scene-fill-present = vorhanden
scene-fill-old = alt
scene-fill-pending = ausstehend
scene-fill-partial = zu { $percent } % fertig
scene-fill-waiting = in Arbeit
scene-fill-missing = fehlt
scene-fill-lost = verloren oder unerreichbar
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
