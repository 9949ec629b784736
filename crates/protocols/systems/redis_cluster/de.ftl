# Redis Cluster.

redis-cluster = Redis Cluster
    .summary = Schlüssel werden auf 16.384 Slots gehasht. Jeder Master hat einige davon, kopiert seine Daten danach zu Replikaten, und Master stimmen ab, wer übernimmt.
redis-cluster-param-replicas = Replikate
    .help = So viele Replikate hat jeder Master. Es gibt mindestens drei Master.
    .unit = pro Master
redis-cluster-param-timeout = Node-Timeout
    .help = Wer länger eine Antwort schuldig bleibt, wird verdächtigt. (cluster-node-timeout)
redis-cluster-param-full-coverage = Alle Slots oder nichts
    .help = Solange ein Slot keinen Besitzer hat, antwortet kein einziger Server. (cluster-require-full-coverage)
redis-cluster-param-validity = Gültigkeitsfaktor der Replikate
    .help = Ein Replikat übernimmt nicht, wenn es mehr als so viele Node-Timeouts von seinem Master getrennt war oder sich seit seinem Start nicht synchronisiert hat. 0 schaltet die Prüfung ab. (cluster-replica-validity-factor)
redis-cluster-param-wait = Auf Replikate warten
    .help = Nach jedem Schreiben wartet ein Client, bis so viele Replikate es haben, höchstens eine Sekunde. (WAIT)
redis-cluster-param-tags = Hash-Tags
    .help = Schlüssel kommen in vier Gruppen, und jede Gruppe liegt in einem Slot.
redis-cluster-param-slots-at-once = Slots auf einmal
    .help = Redis lässt einen Slot nach dem anderen umziehen. Mit mehr dauert ein Umzug beim Zusehen weniger lang.
redis-cluster-param-appendonly = Log auf der Platte
    .help = Ob alles in ein Log auf der Platte kommt, und wann ein Sync folgt. (appendonly, appendfsync)
    .no = Keins
    .everysec = Sync jede Sekunde
    .always = Sync sofort
redis-cluster-param-sync =
    .help = So lange dauert es, bis etwas auf der Platte ist.
redis-cluster-param-broken =
    .help = Ein Fehler zum Finden: Wer einen Slot bekommt, antwortet für dessen Schlüssel auch ohne ASKING.
    .no_asking = Kein ASKING nötig
redis-cluster-group-commands = Befehle
redis-cluster-series-redirects = Weitergeschickt
redis-cluster-series-refused = Abgelehnt: Cluster down
redis-cluster-series-lag = Änderungen im Rückstand
redis-cluster-lane-masters = Master
redis-cluster-action-add-node = Server aufnehmen
redis-cluster-action-reshard = Slots geben
redis-cluster-action-drain = Slots wegnehmen
redis-cluster-action-force-failover = Failover erzwingen
redis-cluster-action-fix-slots = Offene Slots reparieren
redis-cluster-promise-linearizable = Einem neuen Master kann fehlen, was der alte bestätigt hatte. Wer liest, kann also in der Zeit zurückfallen.
redis-cluster-promise-one-owner = In einer Epoche hat ein Slot nur einen Besitzer.
redis-cluster-promise-one-place = Während ein Slot umzieht, liegt jeder seiner Schlüssel an einem Ort.
redis-cluster-promise-durable = Bestätigt wird, bevor ein Replikat es hat. Übernimmt ein anderer Master, ist es verloren.
redis-cluster-promise-live = Für einen Schlüssel gibt es Antworten, solange sein Master oder ein Replikat davon bei den meisten Mastern ist.

role-redis-master = Master
role-redis-replica = Replikat
redis-state = Zustand des Clusters
redis-epoch = Config-Epoche
redis-current-epoch = aktuelle Epoche
redis-offset = Offset der Replikation
redis-link = Verbindung zum Master
redis-map = Slots
redis-peers = andere
redis-slot = Slot
redis-tag = Hash-Tag
redis-way-any = Jeder Server nennt den Besitzer.
redis-way-nobody = Dieser Slot hat keinen Besitzer. Die Antwort ist CLUSTERDOWN.
redis-way-moved = Ein anderer Server antwortet MOVED { $slot } { $owner }, und der Client merkt es sich.
redis-way-ask = Der Slot zieht zu { $heir } um. Für einen Schlüssel, der schon dort ist, heißt die Antwort ASK, und der Client sagt ASKING.

redis-joins = kommt ohne Slots dazu und sagt n1 MEET
redis-suspects = verdächtigt { $peer }: keine Antwort innerhalb des Node-Timeouts
redis-fails = eine Mehrheit der Master erreicht { $peer } nicht: gilt als ausgefallen
redis-collides = hat dieselbe Epoche wie { $peer } und nimmt { $epoch }
redis-steps-down = hat alle Slots verloren und wird Replikat von { $master }
redis-up = nimmt wieder Befehle an: soweit bekannt, ist alles gut
redis-down-minority = lehnt alle Befehle ab: erreicht keine Mehrheit der Master
redis-down-slots = lehnt alle Befehle ab: es gibt Slots ohne Besitzer
redis-will-stand = bittet in { $delay } ms um Stimmen: { $rank ->
    [one] { $rank } anderes Replikat hat
   *[other] { $rank } andere Replikate haben
 } mehr
redis-stands = bittet alle Master um ihre Stimme in Epoche { $epoch }
redis-votes = stimmt in Epoche { $epoch } für { $peer }
redis-no-vote-old = stimmt nicht für { $peer }: will eine Epoche vor { $epoch }
redis-no-vote-twice = stimmt nicht für { $peer }: hat in Epoche { $epoch } schon abgestimmt
redis-no-vote-up = stimmt nicht für { $peer }: dessen Master ist nicht ausgefallen
redis-no-vote-recent = stimmt nicht für { $peer }: hat gerade für ein anderes Replikat desselben Masters gestimmt
redis-no-vote-slots = stimmt nicht für { $peer }: dessen Slots haben inzwischen einen anderen Besitzer
redis-takes-over = hat eine Mehrheit und übernimmt die Slots von { $master } mit Epoche { $epoch }
redis-too-stale = übernimmt nicht von { $master }, weil es in letzter Zeit nicht synchronisiert war
redis-exits = beendet sich, weil es nicht auf die volle Platte schreiben kann
redis-aof-error = kann seine Append-only-Datei nicht schreiben und nimmt keine Schreibzugriffe an, bis auf der Platte Platz ist
redis-resync-failed = kann den Snapshot von { $master } nicht speichern, weil die Platte voll ist
redis-discards = kopiert alle Daten von { $master } und verwirft { $count ->
    [one] { $count } Schreibvorgang, der nicht darin ist
   *[other] { $count } Schreibvorgänge, die nicht darin sind
 }
redis-cli-moves = redis-cli lässt Slots hierher umziehen, bis dieser Server seinen Anteil hat
redis-cli-drains = redis-cli lässt alle Slots dieses Servers zu den anderen Mastern umziehen
redis-cli-fixes = redis-cli setzt die Migration der offenen Slots dieses Servers fort
redis-cli-done = redis-cli hat { $count ->
    [one] { $count } Slot
   *[other] { $count } Slots
 } umziehen lassen
redis-cli-stops = redis-cli hört auf und lässt Slot { $slot } offen
redis-cli-moved = umgezogene Slots
redis-remedy-failover = { $master } ist ausgefallen, und sein Replikat { $replica } ist zu veraltet, um von selbst zu übernehmen. Es hilft ein Neustart von { $master } oder ein erzwungener Failover, bei dem verloren geht, was { $replica } fehlt.
redis-remedy-open-slots = Eine Slot-Migration wurde unterbrochen, und { $source } verweist Clients an einen Server, der diese Slots nicht mehr importiert. redis-cli --cluster fix schließt die Migration ab.
redis-warning-wait = WAIT verlangt mehr Replikate, als manche Master haben. Jeder Schreibzugriff auf diese Master läuft daher in den Timeout.
redis-breach-owners = { $one } und { $other } besitzen beide Slot { $slot } in Epoche { $epoch }
redis-breach-places = { $key } liegt bei { $source } und bei { $target }

kind-cluster-getkeysinslot-answer = Antwort auf CLUSTER GETKEYSINSLOT
kind-cluster-nodes-answer = Antwort auf CLUSTER NODES
kind-ok-or-err = OK oder ERR
kind-replicated-command = Replizierter Befehl
kind-replication-ping = PING der Replikation
kind-restore-answer = RESTORE-Antwort

phrase-no-slots = keine Slots
phrase-copies-master = kopiert { $master }
phrase-value-in-slot = { $value }, Slot { $slot }
