zookeeper = ZooKeeper
    .summary = Ein Leader ordnet alles, was geschrieben wird (Zab). Beim Lesen antwortet jeder Server aus seinem eigenen Zustand.
zookeeper-group-sessions = Sessions
zookeeper-param-tick = Tick
    .help = tickTime: Der Leader pingt zweimal pro Tick. Alle Grenzen zählen in Ticks.
zookeeper-param-init-limit = Ticks zum Beitreten
    .help = initLimit: So lange dürfen ein neuer Leader und seine Follower brauchen, bis sie auf demselben Stand sind.
zookeeper-param-sync-limit = Ticks der Stille
    .help = syncLimit: Nach so langem Schweigen geben Leader und Follower einander auf, und ein Leader auch einen Follower, der nichts bestätigt.
zookeeper-param-reads = Lesen
    .help = Mit sync holt ein Server erst beim Leader auf und liest dann. Ein Schreibvorgang vor dem Lesen bekommt einen Platz in der Reihenfolge aller Schreibvorgänge.
    .local = Eigener Zustand
    .sync = sync, dann lesen
    .write = Schreiben, dann lesen
zookeeper-param-kept = Committetes Log
    .help = commitLogCount: Ein Follower, dem mehr als so viele Transaktionen fehlen, bekommt einen Snapshot.
zookeeper-param-contenders = Bewerber
    .help = Clients mit einer Session, die sich um eine Sperre bewerben: Jeder legt einen ephemeren, sequenziellen Znode an.
zookeeper-param-recipe = Sie beobachten
    .help = Beobachten alle den Halter, wachen alle auf, wenn er geht: der Herdeneffekt.
    .predecessor = Den Vorgänger
    .holder = Den Halter
zookeeper-param-hold = Sperre wird gehalten
    .help = 0: bis die Session des Halters endet, wie bei einer Wahl.
zookeeper-param-session = Session-Timeout
    .help = Darum bittet der Client. Server geben 2 bis 20 Ticks.
zookeeper-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Bestätigungen warten darauf.
zookeeper-param-broken =
    .help = Was ohne einen Teil passiert, der entbehrlich aussieht.
    .no_synchronisation = Keine Phase der Synchronisation
    .no_epoch_check = Epochen werden nicht verglichen
    .ack_before_sync = Bestätigt, bevor es auf der Platte ist
    .no_zxid_check = Server nehmen Clients, die mehr gesehen haben
    .no_version = Compare and Set ohne die Version
    .late_watches = Watches warten auf den nächsten Tick
zookeeper-series-epoch = Epoche
zookeeper-series-committed = In dieser Epoche committet
zookeeper-series-sessions = Sessions
zookeeper-series-expired = Abgelaufen
zookeeper-action-close-session = Session schließen
zookeeper-promise-linearizable = Ein Server antwortet aus seinem eigenen Zustand, und der kann zurückliegen.
zookeeper-promise-linearizable-synced = Nach einem sync weiß ein Server, was sein Leader committet hatte. Aber auch ein Leader, der schon abgesetzt ist und es nicht weiß, antwortet.
zookeeper-promise-linearizable-written = Wer liest, sieht alles, was vorher bestätigt war: Er hat einen Platz in derselben Reihenfolge.
zookeeper-promise-linearizable-writes = Alle Schreibvorgänge haben eine Reihenfolge, und die passt zur echten Zeit.
zookeeper-promise-one-holder = Ist der Halter einer Sperre abgeschnitten, kann er nicht wissen, dass seine Session abgelaufen ist und ein anderer die Sperre hat.
zookeeper-promise-sequential = Ein Client sieht alle Änderungen der Reihe nach und fällt nie zurück, egal welchen Server er fragt.

role-looking = Sucht
role-lock-holder = Hält die Sperre
role-waiting = Wartet auf die Sperre
role-away = Nicht verbunden
zk-looks = sucht einen Leader: Runde { $round }
zk-elected = wurde mit { $votes ->
    [one] { $votes } Stimme
   *[other] { $votes } Stimmen
 } gewählt und bereitet eine neue Epoche vor
zk-follows = folgt { $leader }
zk-leads = führt Epoche { $epoch }: { $servers ->
    [one] { $servers } Server hat
   *[other] { $servers } Server haben
 } seine Geschichte
zk-stops-leading = führt Epoche { $epoch } nicht mehr
zk-no-followers = gibt auf: kein Quorum kam rechtzeitig auf denselben Stand
zk-no-quorum = gibt auf: nur { $count ->
    [one] { $count } Follower ist
   *[other] { $count } Follower sind
 } übrig
zk-behind = gibt auf: { $follower } hat eine spätere Geschichte
zk-lost-leader = hat die Verbindung zu { $leader } verloren
zk-leader-silent = gibt { $leader } auf: war zu lange nicht zu hören
zk-refuses-epoch = lehnt Epoche { $epoch } ab: hat schon { $accepted } angenommen
zk-truncates = gibt { $count ->
    [one] { $count } Transaktion
   *[other] { $count } Transaktionen
 } auf, die { $leader } nicht hat
zk-crosses = schickt { $follower } seinen ganzen Zustand: dort gibt es Transaktionen aus Epoche { $epoch }, die hier fehlen, und kein Log wird über Epochen hinweg gekürzt
zk-snapshot = bekam einen Snapshot bis Transaktion { $count } von Epoche { $epoch }
zk-refuses-client = lehnt { $client } ab, der mehr gesehen hat als dieser Server
zk-expires = lässt Session { $session } von { $owner } ablaufen: war für die Dauer des Timeouts nicht zu hören
zk-told-expired = erfährt, dass Session { $session } abgelaufen ist
zk-holds = hält die Sperre mit Kind { $child }
zk-woken = wird geweckt: Kind { $child } ist weg
zk-discovery = Discovery: findet heraus, welche Epoche neu ist
zk-synchronisation = Synchronisation: bringt seine Follower auf denselben Stand
zk-broadcast = Broadcast: schlägt vor, was Clients schreiben
zk-committed = angewendet
zk-leader = Leader
zk-accepted = angenommene Epoche
zk-round = Wahlrunde
zk-vote = Stimme (Epoche, zxid)
zk-last = letzte Transaktion
zk-truncated = aufgegebene Transaktionen
zk-sessions-here = Sessions hier
zk-watches = gesetzte Watches
zk-followers = Follower
zk-znodes = Znodes
zk-session-left = Session-Timeout
zk-events = Watch-Ereignisse
zk-held = hielt die Sperre
zk-session = Session
zk-server = Server
zk-seen = gesehene zxid
zk-watched = beobachtet Kind
zk-expired-here = abgelaufene Sessions
invariant-session-order = Ein einziges Bild vom System
invariant-watch-order = Reihenfolge der Watch-Ereignisse
invariant-ephemeral = Lebensdauer ephemerer Znodes
zk-breach-global = { zk-breach-global.headline }: { zk-breach-global.detail }
    .headline = Globale Primary-Reihenfolge verletzt
    .detail = { $node } lieferte Transaktion { $count } von Epoche { $epoch } nach einer späteren
zk-breach-local = { zk-breach-local.headline }: { zk-breach-local.detail }
    .headline = Lokale Primary-Reihenfolge verletzt
    .detail = { $node } lieferte Transaktion { $count } von Epoche { $epoch } ohne die davor
zk-breach-integrity = { zk-breach-integrity.headline }: { zk-breach-integrity.detail }
    .headline = Integrität verletzt
    .detail = { $node } lieferte Transaktion { $count } von Epoche { $epoch }, die kein Primary so verschickt hat
zk-breach-order = { zk-breach-order.headline }: { zk-breach-order.detail }
    .headline = Totale Ordnung verletzt
    .detail = { $node } lieferte Transaktion { $count } von Epoche { $epoch } ohne eine, die andere davor geliefert haben
zk-breach-agreement = { zk-breach-agreement.headline }: { zk-breach-agreement.detail }
    .headline = Einigkeit verletzt
    .detail = { $node } lieferte Transaktion { $count } von Epoche { $epoch }, und ein anderer Server an ihrer Stelle etwas anderes
zk-breach-primary = { zk-breach-primary.headline }: { zk-breach-primary.detail }
    .headline = Primary-Integrität verletzt
    .detail = Der Primary von Epoche { $primary } begann, ohne Transaktion { $count } von Epoche { $epoch } geliefert zu haben
zk-breach-ephemeral = { zk-breach-ephemeral.headline }: { zk-breach-ephemeral.detail }
    .headline = Ephemere Znodes verletzt
    .detail = Bei { $node } ist Kind { $child } nicht so lange da wie seine Session
zk-breach-session = { $node } bekam einen älteren Zustand zu sehen als vorher
zk-breach-watch = { $node } hörte von einem späteren Zustand, bevor er hörte, dass das beobachtete Kind { $child } weg ist
zk-breach-served = { $node } antwortete einem Client aus einem älteren Zustand, als der schon gesehen hatte
chart-zk-sessions = Sessions
members-zookeeper = ZooKeeper kann sein Ensemble ändern. Dieses Modell behält das erste.

kind-close = Schließen
kind-notification = Benachrichtigung
kind-session-ping = Ping der Sitzung
kind-session-reply = Sitzungsantwort
kind-session-request = Sitzungsanfrage
kind-watch-event = Ereignis des Watch
zk-exits-disk-full = beendet sich, weil es nicht auf die volle Platte schreiben kann; sein Supervisor startet es in 5 s neu
