design = Architektur
    .summary = Nutzer, Services, Caches und externe APIs vor echten Datenbanken, Queues und Load Balancern, alles in einem Lauf.
pattern-architecture = Architektur

design-kind-users = Nutzer
design-kind-service = Service
design-kind-cache = Cache
design-kind-cdn = CDN
design-kind-api = Externe API
design-kind-cluster = Kubernetes
design-kind-balancer = Load Balancer
design-kind-global-balancer = Globaler Balancer
design-kind-store = Datenbank
design-kind-queue = Queue

group-design-keys = Schlüssel
group-design-peaks = Lastspitzen
group-design-pool = Connection-Pool
group-design-protection = Überlastschutz

design-users-rate = Anfragerate
    .help = Wie viele neue Anfragen die Nutzer außerhalb von Lastspitzen senden. Die Rate bleibt gleich, egal wie langsam die Antworten kommen.
design-users-traffic = Traffic
    .help = Ob die Rate konstant bleibt, wiederholte Lastspitzen hat oder nur eine einzige.
    .steady = Gleichmäßig
    .bursty = Stoßweise
    .flash_sale = Flash-Sale
design-users-write-share = Anteil der Writes
    .help = Der Anteil der Anfragen, die etwas ändern, etwa eine Bestellung aufgeben. Die übrigen lesen nur.
design-users-timeout = Timeout
    .help = Wie lange ein Nutzer auf eine Antwort wartet.
design-users-retries = Retries
    .help = Wie oft ein Nutzer es nach einem Fehler oder Timeout erneut versucht.
design-users-backoff = Backoff
    .help = Die Pause vor dem ersten Retry. Sie verdoppelt sich mit jedem weiteren.
design-users-propagate-deadline = Deadline weitergeben
    .help = Sendet das Timeout mit jeder Anfrage. Services geben die Restzeit weiter und verwerfen eine Anfrage, deren Zeit abgelaufen ist.
design-users-keys = Schlüssel
    .help = Die Anzahl verschiedener Einträge, nach denen die Nutzer fragen.
design-users-skew = Schlüssel-Skew
    .help = Der Zipf-Exponent für die Beliebtheit der Schlüssel. Bei 0 sind alle gleich beliebt.
design-users-peak-factor = Faktor der Lastspitze
    .help = Während einer Lastspitze wird die Rate mit diesem Faktor multipliziert.
design-users-peak-at = Erste Lastspitze
    .help = Der Zeitpunkt, zu dem die erste Lastspitze beginnt.
design-users-peak-for = Dauer einer Lastspitze
    .help = Wie lange jede Lastspitze dauert.
design-users-peak-gap = Zeit zwischen Lastspitzen
    .help = Bei stoßweisem Traffic die Zeit vom Ende einer Lastspitze bis zum Beginn der nächsten.

design-service-workers = Worker pro Instanz
    .help = Eine Anfrage belegt einen Worker bis zum Ende ihres letzten Schritts, auch während sie auf eine andere Komponente wartet.
design-service-queue-limit = Queue-Limit
    .help = Wie viele Anfragen pro Instanz auf einen Worker warten können. Weitere werden abgelehnt. 0 bedeutet kein Limit.
design-service-work = Bearbeitungszeit
    .help = Die Zeit, die der Service vor dem ersten Schritt selbst für eine Anfrage braucht. Ein Endpunkt kann eine eigene haben.
design-service-cpu = CPU-Limit
    .help = Die Kerne jeder Instanz oder jedes Pods, etwa 0,5 oder 2. Die Bearbeitungszeit belegt sie, das Warten auf andere Komponenten nicht. 0 bedeutet kein Limit.
design-service-error-rate = Fehlerquote
    .help = Der Anteil der Anfragen, die nach der Bearbeitungszeit und vor dem ersten Schritt fehlschlagen. Ein Retry hat eine neue Chance.
design-service-pool-size = Verbindungen pro Instanz
    .help = Die Größe des Connection-Pools, den jede Instanz für jede Datenbank hat. Eine Abfrage belegt eine Verbindung bis zur Antwort oder zum Timeout. 0 bedeutet kein Limit.
design-service-pool-timeout = Maximale Wartezeit auf eine Verbindung
    .help = Ein Versuch schlägt fehl, wenn er in dieser Zeit keine Verbindung bekommt. 0 bedeutet kein Limit.
design-service-pool-lifetime = Lebensdauer einer Verbindung
    .help = In diesem Alter schließt ein Pool eine Verbindung. Bis dahin behält er sie, auch wenn ihr Server nicht mehr der Primary ist. Bei 0 gibt es kein Limit, und Pools behalten Verbindungen nur zu einer Datenbank mit max_connections.
design-service-pool-write-test = Ungenutzte Verbindungen schreibend testen
    .help = Ein Pool testet eine Verbindung, die länger als 500 ms ungenutzt war, und ersetzt sie, wenn sie nur lesen darf. Eine viel genutzte Verbindung wird nie getestet.
design-service-rate-limit = Rate-Limit pro Instanz
    .help = Wie viele Anfragen pro Sekunde der Token-Bucket jeder Instanz zulässt. Weitere werden sofort abgelehnt. 0 bedeutet kein Limit.
design-service-burst = Burst-Größe
    .help = Die Kapazität des Token-Buckets, also wie viele Anfragen er nach einer ruhigen Phase auf einmal zulässt.
design-service-rate-limit-by = Rate-Limits gelten für
    .help = Ob sich alle Anfragen einen Token-Bucket teilen oder jeder Client einen eigenen hat. Jeder Knoten der Nutzer ist ein Client.
    .instance = Alle Clients zusammen
    .client = Jeden Client
design-service-max-queue-wait = Maximale Wartezeit in der Queue
    .help = Eine Anfrage, die so lange auf einen Worker oder Kern gewartet hat, wird mit einem Fehler verworfen. 0 bedeutet kein Limit.

design-endpoint-work = Bearbeitungszeit
    .help = Die Zeit, die der Service vor dem ersten Schritt selbst für eine Anfrage an diesen Endpunkt braucht. Standard ist die Bearbeitungszeit des Service.
design-endpoint-rate-limit = Rate-Limit pro Instanz
    .help = Wie viele Anfragen pro Sekunde jede Instanz für diesen Endpunkt zulässt. Das Limit des Service gilt zusätzlich. 0 bedeutet kein Limit.
design-endpoint-burst = Burst-Größe
    .help = Die Kapazität des Token-Buckets, also wie viele Anfragen er nach einer ruhigen Phase auf einmal zulässt.

design-global-balancer-routing = Routing
    .help = Wie ein Edge-Server unter den verfügbaren Regionen wählt. Die nächstgelegene Region ist die in seiner eigenen Zone.
    .failover = Erste verfügbare Region
    .nearest = Nächstgelegene verfügbare Region
    .round_robin = Round Robin
design-global-balancer-check-interval = Health-Check-Intervall
    .help = Wie oft jeder Edge-Server jede Region prüft.
design-global-balancer-check-timeout = Health-Check-Timeout
    .help = Ein Check schlägt fehl, wenn die Region nicht in dieser Zeit antwortet.
design-global-balancer-unhealthy-threshold = Schwelle für „ausgefallen“
    .help = Nach so vielen fehlgeschlagenen Checks in Folge bekommt eine Region keine Anfragen mehr.
design-global-balancer-healthy-threshold = Schwelle für „verfügbar“
    .help = Nach so vielen erfolgreichen Checks in Folge bekommt eine Region wieder Anfragen.
design-global-balancer-timeout = Anfrage-Timeout
    .help = Wie lange ein Edge-Server auf die Antwort einer Region wartet.

design-cache-capacity = Kapazität
    .help = Die Anzahl der Schlüssel, die jeder Server hält. Ein voller Server verdrängt den am längsten nicht genutzten Schlüssel.
design-cache-ttl = Lebensdauer (TTL)
    .help = Ein Eintrag läuft so lange nach dem Speichern ab. Bei 0 laufen Einträge nie ab.
design-cache-warm = Warm starten
    .help = Zu Beginn des Laufs enthält der Cache die beliebtesten Schlüssel. Nach einem Neustart ist ein Server immer leer.
design-cache-prior-lookups = Abfragen pro Sekunde vor dem Lauf
    .help = Über 0 startet ein warmer Cache nur mit den Einträgen, die dieser Verkehr hinterlassen hätte (stationärer Zustand).
design-cache-prior-invalidations = Invalidierungen pro Sekunde vor dem Lauf
    .help = Sie entfernen Einträge aus diesem stationären Zustand. Ohne Abfragen vor dem Lauf hat das keine Wirkung.
design-cache-leases = Leases
    .help = Nur ein Aufrufer darf einen fehlenden Schlüssel füllen, und ein Delete macht seine Lease ungültig. Das verhindert Thundering Herds und Stale Sets.
design-cache-workers = Threads pro Server
    .help = Die Anzahl der Anfragen, die ein Server gleichzeitig bearbeitet.
design-cache-work = Bearbeitungszeit
    .help = Die Zeit, die ein Server für eine Anfrage braucht.

design-cdn-capacity = Kapazität
    .help = Die Anzahl der geholten Objekte, die jeder Edge-Server hält. Ist er voll, verdrängt er das am längsten nicht genutzte Objekt.
design-cdn-ttl = Lebensdauer (TTL)
    .help = Ein geholtes Objekt läuft nach dieser Zeit ab. Bei 0 laufen Objekte nie ab.
design-cdn-collapse = Anfragen zusammenfassen
    .help = Gleichzeitige Misses für dasselbe Objekt teilen sich eine Anfrage an den Origin (Request Collapsing).
design-cdn-preposition = Vorab verteilte Objekte
    .help = So viele der beliebtesten Objekte werden vorab auf jeden Edge-Server kopiert.
design-cdn-timeout = Origin-Timeout
    .help = Wie lange ein Edge-Server auf den Origin wartet.
design-cdn-workers = Verbindungen pro Edge-Server
    .help = Die Anzahl der Anfragen, die ein Edge-Server gleichzeitig bearbeitet.
design-cdn-work = Bearbeitungszeit
    .help = Die Zeit, die ein Edge-Server für eine Anfrage braucht.

design-api-effect = Seiteneffekt
    .help = Was jeder Aufruf in der realen Welt bewirkt. Abbuchungen und Versand werden für jede Bestellung geprüft.
    .charge = Bucht beim Kunden ab
    .ship = Versendet die Bestellung
    .notify = Sendet eine Nachricht
    .none = Keiner
design-api-work = Bearbeitungszeit
    .help = Die Zeit, die die API für einen Aufruf braucht.
design-store-cores = CPU-Kerne
    .help = Die Anzahl der Abfragen, die jeder Server gleichzeitig ausführt. Weitere Abfragen warten auf einen freien Kern.
design-store-max-connections = Maximale Verbindungen
    .help = Ein Server lehnt weitere Verbindungen ab. Ungenutzte Verbindungen in Pools zählen mit. Der Standard ist 100 bei PostgreSQL und 151 bei MySQL. 0 bedeutet kein Limit.
design-store-superuser-reserved-connections = Für Superuser reservierte Verbindungen
    .help = So viele der maximalen Verbindungen können Dienste nicht nutzen. Der Standard bei PostgreSQL ist 3. MySQL reserviert keine, weil es einen Administrator über das Maximum hinaus zulässt.
design-api-workers = Gleichzeitige Aufrufe
    .help = Die Anzahl der Aufrufe, die die API gleichzeitig bearbeitet.
design-api-queue-limit = Queue-Limit
    .help = Wie viele Aufrufe warten können. Weitere werden abgelehnt. 0 bedeutet kein Limit.
design-api-decline-share = Anteil der Ablehnungen
    .help = Der Anteil der Bestellungen, die die API ablehnt, egal wie oft sie wiederholt werden.
design-api-rate-limit = Rate-Limit
    .help = Wie viele Aufrufe pro Sekunde der Token-Bucket der API zulässt. Weitere werden sofort abgelehnt. 0 bedeutet kein Limit.
design-api-burst = Burst-Größe
    .help = Die Kapazität des Token-Buckets, also wie viele Aufrufe er nach einer ruhigen Phase auf einmal zulässt.
design-api-ship-within = Versandfrist
    .help = Eine bezahlte Bestellung gilt als nie versandt, wenn sie in dieser Zeit weder versandt noch erstattet wird.

design-step-when = Gilt für
    .help = Die Anfragen, für die dieser Schritt ausgeführt wird.
    .always = Jede Anfrage
    .read = Reads
    .write = Writes
    .miss = Cache-Misses
    .marked = Schlüssel mit Marker
    .error = Fehler im vorigen Schritt
design-step-probability = Wahrscheinlichkeit
    .help = Der Schritt läuft nur für diesen Anteil der Anfragen.
design-step-repeat = Wiederholungen
    .help = Wie oft der Schritt läuft, jedes Mal mit einem neu gezogenen Schlüssel. Die Wiederholungen laufen nacheinander, in einer parallelen Gruppe aber gleichzeitig.
design-step-repeat-up-to = Maximale Wiederholungen
    .help = Macht die Anzahl der Wiederholungen zufällig. Jede Anzahl bis zu dieser ist gleich wahrscheinlich. Bei 0 ist die Anzahl fest.
design-step-background = Senden, ohne zu warten
    .help = Die Anfrage läuft sofort weiter und schlägt nicht fehl, wenn dieser Schritt fehlschlägt. Bei einem Absturz geht der Schritt verloren.
design-step-wait-for = Warten auf die ersten
    .help = Die Gruppe endet, sobald so viele ihrer Schritte erfolgreich waren. Die übrigen laufen im Hintergrund zu Ende. Bei 0 wartet sie auf alle.
design-step-transaction = Transaktion
    .help = Die Gruppe behält die Verbindung ihrer ersten Abfrage, bis ihr letzter Schritt beendet ist. Eine Transaktion in einer anderen braucht eine zweite Verbindung.
design-step-query-time = Abfragedauer
    .help = Wie lange diese Abfrage einen Kern der Datenbank belegt. Bei 0 gilt die Bearbeitungszeit der Datenbank.
design-step-propagate-deadline = Deadline weitergeben
    .help = Sendet das Timeout mit jedem Aufruf. Services geben die Restzeit weiter und verwerfen eine Anfrage, deren Zeit abgelaufen ist.
design-step-timeout = Timeout
    .help = Wie lange jeder Versuch dauern darf. Ein Timeout bricht die Anfrage nicht ab.
design-step-retries = Retries
    .help = Wie oft der Schritt nach einem Fehler oder Timeout wiederholt wird.
design-step-backoff = Backoff
    .help = Die Pause vor dem ersten Retry. Sie verdoppelt sich mit jedem weiteren.
design-step-jitter = Jitter
    .help = Verkürzt jede Pause um einen zufälligen Betrag, damit nicht alle Aufrufer im selben Moment wiederholen.
design-step-retry-budget = Retry-Budget
    .help = Wie viele Retries pro Aufruf im Mittel erlaubt sind. 0,1 begrenzt die Retries zum Beispiel auf 10 % der Aufrufe. 0 bedeutet kein Limit.
design-step-breaker = Circuit Breaker
    .help = Nach so vielen Fehlschlägen in Folge schlägt der Schritt sofort fehl, ohne aufzurufen. 0 schaltet den Circuit Breaker ab.
design-step-breaker-pause = Pause des Circuit Breakers
    .help = Ein offener Circuit Breaker lässt nach dieser Zeit einen Aufruf durch und schließt sich, wenn dieser gelingt.
design-step-idempotency-key = Idempotenzschlüssel
    .help = Sendet die Bestell-ID mit, damit eine externe API einen Retry erkennt und ihren Seiteneffekt nicht wiederholt.
design-step-compensate = Kompensation
    .help = Macht diesen Schritt rückgängig, wenn er oder ein späterer fehlschlägt. Eine Abbuchung wird zum Beispiel erstattet.
design-step-two-phase = Two-Phase Commit
    .help = Der Aufruf bereitet die externe API nur vor und sperrt den Schlüssel. Nach seinem letzten Schritt committet der Service alle vorbereiteten Aufrufe oder bricht alle ab.
design-step-server = Von Server lesen
    .help = Die Nummer des Datenbankservers, an den dieser Read geht, etwa 2 für n2. Bei 0 wählt der Client der Datenbank.
design-step-shards = Anzahl der Shards
    .help = Verteilt die Schlüssel auf so viele Shards, nach Schlüssel modulo dieser Zahl. Lege für jeden Shard einen Schritt mit eigener Datenbank an.
design-step-shard = Shard
    .help = Der Schritt läuft nur für die Schlüssel dieses Shards. Bei 2 Shards hat Shard 1 die geraden und Shard 2 die ungeraden Schlüssel.
design-step-on-failure = Wenn alle Versuche scheitern
    .help = Ob die Anfrage fehlschlägt oder mit dem nächsten Schritt weitermacht. Eine fehlgeschlagene Cache-Abfrage zählt immer als Miss.
    .fail = Fehler zurückgeben
    .continue = Weitermachen

design-action-purge = Leeren
design-action-call = Anfrage
design-action-read = Read
design-action-write = Write
design-action-delete = Delete
design-action-publish = Publizieren
design-action-consume = Nachricht verarbeiten
design-action-get = Cache-Abfrage
design-action-set = Cache füllen
design-action-undo = Kompensation
design-action-prepare = Prepare
design-action-commit = Commit
design-action-abort = Abort

design-ending-open = Läuft
design-ending-ok = OK
design-ending-hit = Treffer
design-ending-miss = Miss
design-ending-effect = Erledigt
design-ending-undone = Rückgängig gemacht
design-ending-duplicate = Als Retry erkannt
design-ending-timeout = Timeout
design-ending-refused = Verbindung fehlgeschlagen
design-ending-overload = Queue voll
design-ending-rate-limited = Rate-Limit überschritten
design-ending-shed = Aus der Queue verworfen
design-ending-deadline-exceeded = Deadline überschritten
design-ending-error = Fehler
design-ending-breaker-open = Circuit Breaker offen
design-ending-locked = Von anderer Bestellung gesperrt
design-ending-crashed = Abgestürzt
design-ending-too-many-connections = Zu viele Verbindungen
design-ending-read-only = Server nur lesbar

design-idle = Es fließen keine Anfragen.
design-no-bottleneck = Es gibt keinen Engpass.
    .past = Es gab keinen Engpass.
design-healthy = Es gibt keinen Engpass. Am stärksten ausgelastet ist { $part } mit { $load } %.
    .past = Es gab keinen Engpass. Am stärksten ausgelastet war { $part } mit bis zu { $load } %.
design-low-load = Es gibt keinen Engpass. Die Last liegt überall unter { $load } %.
    .past = Es gab keinen Engpass. Die Last blieb überall unter { $load } %.
design-nothing-lasting = Es gab keinen anhaltenden Engpass.
design-brief-peak = Es gab keinen anhaltenden Engpass, obwohl { $part } { $load } % Last erreichte.
design-busy-disk = Es gibt keinen Engpass. Die Festplatte von { $part } ist zu { $load } % ausgelastet, aber die Schreibzugriffe stauen sich nicht.
    .past = Es gab keinen Engpass. Die Festplatte von { $part } war bis zu { $load } % ausgelastet, hielt aber mit den Schreibzugriffen Schritt.
design-degraded = Es gibt keinen Engpass, obwohl in { $part } { $count } von { $nodes } { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        } { $count ->
            [one] ist
           *[other] sind
        }.
design-degraded-cluster = Es gibt keinen Engpass, obwohl in { $cluster } nicht alle Worker-Knoten laufen (ausgefallen: { $count } von { $nodes }).
design-saturated = { $part } ist der Engpass: { $load } % Last, { $rate } Aufrufe pro Sekunde und { $count } in der Queue.
    .past = { $part } war der Engpass: in der Spitze { $load } % Last, bis zu { $rate } Aufrufe pro Sekunde{ $count ->
            [0] {""}
           *[other] {" "}und bis zu { $count } in der Queue
        }.
design-saturated-behind = { $part } ist der Engpass: { $load } % Last, { $rate } Aufrufe pro Sekunde und { $count } in der eigenen Queue oder in { $router }.
    .past = { $part } war der Engpass: in der Spitze { $load } % Last, bis zu { $rate } Aufrufe pro Sekunde{ $count ->
            [0] {""}
           *[other] {" "}und bis zu { $count } in der eigenen Queue oder in { $router }
        }.
design-saturated-cpu = { $part } ist der Engpass: Das CPU-Limit ({ $value } pro Instanz) ist zu { $load } % ausgelastet.
    .past = { $part } war der Engpass: Das CPU-Limit ({ $value } pro Instanz) war in der Spitze zu { $load } % ausgelastet.
design-saturated-cpu-shedding = { $part } ist der Engpass: Aufrufe stauen sich am CPU-Limit ({ $value } pro Instanz) und werden verworfen, wenn sie länger als max_queue_wait ({ $timeout }) warten.
    .past = { $part } war der Engpass: Aufrufe stauten sich am CPU-Limit ({ $value } pro Instanz) und wurden verworfen, wenn sie länger als max_queue_wait ({ $timeout }) warteten.
design-saturated-shedding = { $part } ist der Engpass: Aufrufe, die länger als max_queue_wait ({ $timeout }) auf einen Worker warten, werden verworfen.
    .past = { $part } war der Engpass: Aufrufe, die länger als max_queue_wait ({ $timeout }) auf einen Worker warteten, wurden verworfen.
design-saturated-pool = { $part } ist der Engpass: Wegen pool_size ({ $value } pro Instanz) müssen Abfragen auf eine Verbindung zu { $target } warten, obwohl dort keine Überlast herrscht.
    .past = { $part } war der Engpass: Wegen pool_size ({ $value } pro Instanz) mussten Abfragen auf eine Verbindung zu { $target } warten, obwohl dort keine Überlast herrschte.
design-saturated-pool-timeout = { $part } ist der Engpass: Wegen pool_size ({ $value } pro Instanz) müssen Abfragen auf eine Verbindung zu { $target } warten, obwohl dort keine Überlast herrscht. Manche scheitern an pool_timeout ({ $timeout }).
    .past = { $part } war der Engpass: Wegen pool_size ({ $value } pro Instanz) mussten Abfragen auf eine Verbindung zu { $target } warten, obwohl dort keine Überlast herrschte. Manche scheiterten an pool_timeout ({ $timeout }).
design-pool-deadlock = { $part } ist die Ursache: Ein Connection-Pool steckt im Deadlock. Transaktionen belegen die ganze pool_size ({ $value }), und jede wartet für eine verschachtelte Transaktion auf eine weitere Verbindung zu { $target }.
    .past = { $part } war die Ursache: Ein Connection-Pool steckte im Deadlock. Transaktionen belegten die ganze pool_size ({ $value }), und jede wartete für eine verschachtelte Transaktion auf eine weitere Verbindung zu { $target }.
design-pool-nested = { $part } ist der Engpass: Transaktionen belegen mindestens die Hälfte der pool_size ({ $value }), während ihre verschachtelten Transaktionen auf eine weitere Verbindung zu { $target } warten.
    .past = { $part } war der Engpass: Transaktionen belegten mindestens die Hälfte der pool_size ({ $value }), während ihre verschachtelten Transaktionen auf eine weitere Verbindung zu { $target } warteten.
design-pool-held = { $part } ist der Engpass: Abfragen warten auf eine Verbindung zu { $target }, weil Transaktionen mindestens die Hälfte der pool_size ({ $value }) belegen, während sie auf andere Schritte warten.
    .past = { $part } war der Engpass: Abfragen warteten auf eine Verbindung zu { $target }, weil Transaktionen mindestens die Hälfte der pool_size ({ $value }) belegten, während sie auf andere Schritte warteten.
design-stale-connections = { $part } ist die Ursache: Die Pools sind noch mit dem früheren Primary von { $target } verbunden, der Schreibzugriffe ablehnt. Sie behalten jede Verbindung für ihre pool_lifetime ({ $value }).
    .past = { $part } war die Ursache: Die Pools waren noch mit dem früheren Primary von { $target } verbunden, der Schreibzugriffe ablehnte. Sie behielten jede Verbindung für ihre pool_lifetime ({ $value }).
design-stale-connections-forever = { $part } ist die Ursache: Die Pools sind noch mit dem früheren Primary von { $target } verbunden, der Schreibzugriffe ablehnt. Ohne pool_lifetime laufen diese Verbindungen nie ab.
    .past = { $part } war die Ursache: Die Pools waren noch mit dem früheren Primary von { $target } verbunden, der Schreibzugriffe ablehnte. Ohne pool_lifetime liefen diese Verbindungen nie ab.
design-limit-rate = { $part } ist der Engpass: Das Rate-Limit weist Aufrufe ab. { $scope ->
            [client] Jede Instanz erlaubt jedem Client
            [all] Erlaubt sind
           *[instance] Jede Instanz erlaubt
        } { $value }/s (rate_limit) und bis zu { $burst } auf einmal (burst).
    .past = { $part } war der Engpass: Das Rate-Limit wies Aufrufe ab. { $scope ->
            [client] Jede Instanz erlaubt jedem Client
            [all] Erlaubt sind
           *[instance] Jede Instanz erlaubt
        } { $value }/s (rate_limit) und bis zu { $burst } auf einmal (burst).
design-limit-endpoint-rate = { $part } ist der Engpass: Das Rate-Limit für { $endpoint } weist Aufrufe ab. { $scope ->
            [client] Jede Instanz erlaubt jedem Client
            [all] Erlaubt sind
           *[instance] Jede Instanz erlaubt
        } { $value }/s (rate_limit) und bis zu { $burst } auf einmal (burst).
    .past = { $part } war der Engpass: Das Rate-Limit für { $endpoint } wies Aufrufe ab. { $scope ->
            [client] Jede Instanz erlaubt jedem Client
            [all] Erlaubt sind
           *[instance] Jede Instanz erlaubt
        } { $value }/s (rate_limit) und bis zu { $burst } auf einmal (burst).
design-limit-rates = { $part } ist der Engpass: Ein Rate-Limit weist Aufrufe an { $endpoint } ab. rate_limit beträgt { $value }/s für diesen Endpunkt und { $shared }/s für alle Endpunkte zusammen.
    .past = { $part } war der Engpass: Ein Rate-Limit wies Aufrufe an { $endpoint } ab. rate_limit beträgt { $value }/s für diesen Endpunkt und { $shared }/s für alle Endpunkte zusammen.
design-deadline = Aufrufe an { $part } überschreiten die von { $caller } gesetzte Deadline von { $timeout }, obwohl { $part } nicht überlastet ist. Entweder dauern die Verarbeitung und die Schritte zu lange, oder das Timeout ist zu kurz.
    .past = Aufrufe an { $part } überschritten die von { $caller } gesetzte Deadline von { $timeout }, obwohl { $part } nicht überlastet war. Entweder dauern die Verarbeitung und die Schritte zu lange, oder das Timeout ist zu kurz.
design-region-avoided = { $region } hat die Health Checks nicht bestanden, sodass { $part } die Anfragen an andere Regionen schickt.
design-no-healthy-region = { $router } hat keine gesunde Region mehr und kann { $cause ->
            [down] den Ausfall von
            [partition] die Netzwerkpartition bei
           *[other] das Problem in
        } { $part } deshalb nicht umgehen.
    .past = { $router } hatte keine gesunde Region mehr und konnte das Problem deshalb nicht umgehen.
design-regions-fail-open = Keine Region hat die Health Checks bestanden, sodass { $part } die Anfragen verteilt, als wären alle gesund.
design-queue-limit = { $part } ist der Engpass: Aufrufe werden abgewiesen, wenn eine Lastspitze die Worker und queue_limit ({ $value }) übersteigt, obwohl die mittlere Last nur { $load } % beträgt.
    .past = { $part } war der Engpass: Aufrufe wurden abgewiesen, wenn eine Lastspitze die Worker und queue_limit ({ $value }) überstieg, obwohl die mittlere Last in dieser Sekunde nur { $load } % betrug.
design-cache-full = { $part } ist der Engpass: Dort landen die Cache-Misses von { $cache }, dessen Kapazität (capacity) von { $value } erschöpft ist und dessen Trefferquote nur { $hits } % beträgt.
    .past = { $part } war der Engpass: Dort landeten die Cache-Misses von { $cache }, dessen Kapazität (capacity) von { $value } erschöpft war und dessen Trefferquote zeitweise nur { $hits } % betrug.
design-retry-storm = { $part } ist der Engpass: { $load } % Last und { $rate } Aufrufe pro Sekunde, davon { $share } % Wiederholungen.
    .past = { $part } war der Engpass: in der Spitze { $load } % Last und im Mittel { $rate } Aufrufe pro Sekunde, davon { $share } % Wiederholungen.
design-fallback-saturated = { $part } ist mit { $load } % Auslastung der Engpass: Es springt für { $primary } ein, dessen Aufrufe fehlschlagen.
    .past = { $part } war mit zeitweise { $load } % Auslastung der Engpass: Es sprang für { $primary } ein, dessen Aufrufe fehlschlugen.
design-queueing = Eine Lastspitze belegt alle Worker von { $part }, obwohl die mittlere Last nur { $load } % beträgt.
    .past = Eine Lastspitze belegte alle Worker von { $part }, obwohl die mittlere Last in dieser Sekunde nur { $load } % betrug.
design-queueing-cpu = Eine Lastspitze staut sich vor der CPU von { $part }, obwohl die mittlere Last nur { $load } % beträgt.
    .past = Eine Lastspitze staute sich vor der CPU von { $part }, obwohl die mittlere Last in dieser Sekunde nur { $load } % betrug.
design-few-workers = { $part } ist der Engpass: Es gibt zu wenige Worker. Sie warten { $share } % ihrer Zeit auf { $target }, obwohl dort keine Überlast herrscht.
    .past = { $part } war der Engpass: Es gab zu wenige Worker. Sie warteten { $share } % ihrer Zeit auf { $target }, obwohl dort keine Überlast herrschte.
design-node-full = { $part } ist der Engpass: Bei { $node } stauen sich Aufrufe, obwohl andere Knoten freie Worker haben.
    .past = { $part } war der Engpass: Bei { $node } stauten sich Aufrufe, obwohl andere Knoten freie Worker hatten.
design-pods-full = { $part } ist der Engpass: Einige der { $pods } Pods sind voll, sodass Aufrufe dort warten, während andere Pods freie Worker haben.
    .past = { $part } war der Engpass: Einige der { $pods } Pods waren voll, sodass Aufrufe dort warteten, während andere Pods freie Worker hatten.
design-cache-misses = { $part } ist der Engpass: Dort landen die Cache-Misses von { $cache }, dessen Trefferquote nur { $hits } % beträgt.
    .past = { $part } war der Engpass: Dort landeten die Cache-Misses von { $cache }, dessen Trefferquote zeitweise nur { $hits } % betrug.
design-disk-saturated = { $part } ist der Engpass: Die Festplatte von { $node } ist zu { $load } % ausgelastet, und Schreibzugriffe warten auf sie.
    .past = { $part } war der Engpass: Die Festplatte von { $node } war in der Spitze zu { $load } % ausgelastet, und Schreibzugriffe mussten auf sie warten.
design-consumer-behind = { $part } ist der Engpass und hält mit { $queue } nicht Schritt. Der Rückstau ist auf { $count } gewachsen.
    .past = { $part } war der Engpass und hielt mit { $queue } nicht Schritt. Der Rückstau wuchs auf { $count }.
design-consumer-uneven = { $part } ist der Engpass: { $node } schafft seinen Anteil von { $queue } nicht, obwohl andere Instanzen freie Worker haben. Der Rückstau beträgt { $count }.
    .past = { $part } war der Engpass: { $node } schaffte seinen Anteil von { $queue } nicht, obwohl andere Instanzen freie Worker hatten. Der Rückstau wuchs auf { $count }.
design-catching-up = { $part } holt den Rückstau aus { $queue } auf. Er ist auf { $count } gesunken.
    .past = { $part } arbeitete noch den Rückstau in { $queue } ab.
design-slow = { $part } ist die Ursache: { $node } braucht { $time } für Arbeit, die { $usual } dauern sollte.
    .past = { $part } war die Ursache: { $node } brauchte in der Spitze im Mittel { $time } für Arbeit, die { $usual } dauern sollte.
design-slow-part =
    { $percentile ->
        [lower] { $part } ist die Ursache und braucht { $time } für Arbeit, die { $usual } dauern sollte. Im p99 fehlt unfertige und aufgegebene Arbeit.
       *[consistent] { $part } ist die Ursache und braucht { $time } für Arbeit, die { $usual } dauern sollte.
    }
    .past = { $part } war die Ursache und brauchte in der Spitze im Mittel { $time } für Arbeit, die { $usual } dauern sollte.
design-down = { $part } ist die Ursache: { $count } von { $nodes } { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } { $count ->
            [one] ist
           *[other] sind
        } { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
    .past = { $part } war die Ursache: { $count } von { $nodes } { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } { $count ->
            [one] war
           *[other] waren
        } { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
design-stopped = { $part } ist die Ursache: Alle { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } sind { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
    .past = { $part } war die Ursache: Alle { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } waren { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
design-only-node-down = { $part } ist die Ursache: Die Komponente ist { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
    .past = { $part } war die Ursache: Die Komponente war { $kind ->
            [pause] angehalten
           *[other] ausgefallen
        }.
design-cut-off = { $part } ist die Ursache: Eine Netzwerkpartition hat { $count } der { $nodes } { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } von { $lost ->
            [one] { $peer }
           *[other] { $peers } und { $peer }
        } getrennt.
    .past = { $part } war die Ursache: Eine Netzwerkpartition hatte { $count } der { $nodes } { $unit ->
            [instances] Instanzen
           *[other] Knoten
        } von { $lost ->
            [one] { $peer }
           *[other] { $peers } und { $peer }
        } getrennt.
design-isolated = { $part } ist die Ursache: Eine Netzwerkpartition hat die Komponente von { $lost ->
            [one] { $peer }
           *[other] { $peers } und { $peer }
        } getrennt.
    .past = { $part } war die Ursache: Eine Netzwerkpartition hatte die Komponente von { $lost ->
            [one] { $peer }
           *[other] { $peers } und { $peer }
        } getrennt.
design-cut-from = Das Netzwerk ist die Ursache: Verbindungen zwischen { $peer } und { $part } sind unterbrochen.
    .past = Das Netzwerk war die Ursache: Verbindungen zwischen { $peer } und { $part } waren unterbrochen.
design-cut-inside = Das Netzwerk ist die Ursache: Verbindungen zwischen den Knoten von { $part } sind unterbrochen.
    .past = Das Netzwerk war die Ursache: Verbindungen zwischen den Knoten von { $part } waren unterbrochen.
design-slow-link = Das Netzwerk ist die Ursache: Nachrichten zwischen { $peer } und { $part } brauchen viel länger als sonst.
    .past = Das Netzwerk war die Ursache: Nachrichten zwischen { $peer } und { $part } brauchten viel länger als sonst.
design-distant = Die Entfernung zu { $part } ist die Ursache: Die Aufrufe gehen an { $node }, { $latency } von { $peer } entfernt. Aufrufe von { $part } dauern im Mittel { $time } statt zuvor { $usual }.
    .past = Die Entfernung zu { $part } war die Ursache: Die Aufrufe gingen an { $node }, { $latency } von { $peer } entfernt. Aufrufe von { $part } dauerten im Mittel bis zu { $time } statt zuvor { $usual }.
design-disk-stalled = { $part } ist die Ursache: Auf { $count } seiner Knoten hängt die Festplatte.
    .past = { $part } war die Ursache: Auf { $count } seiner Knoten hing die Festplatte.
design-disk-full = { $part } ist die Ursache: Auf { $count } seiner Knoten ist die Festplatte voll.
    .past = { $part } war die Ursache: Auf { $count } seiner Knoten war die Festplatte voll.
design-shut-down = { $part } ist die Ursache: { $count } seiner Knoten { $count ->
            [one] hat
           *[other] haben
        } sich wegen einer vollen Festplatte beendet.
    .past = { $part } war die Ursache: { $count } seiner Knoten { $count ->
            [one] hatte
           *[other] hatten
        } sich wegen einer vollen Festplatte beendet.
design-two-outages = { $part } ist die Ursache und war zuletzt von { $kind ->
            [crash] einem Absturz
            [pause] einer Pause
            [partition] einer Netzwerkpartition
            [stall] einer hängenden Festplatte
           *[full] einer vollen Festplatte
        } und { $other ->
            [crash] einem Absturz
            [pause] einer Pause
            [partition] einer Netzwerkpartition
            [stall] einer hängenden Festplatte
            [delay] einem langsamen Netzwerk
            [overload] einer Überlastung
           *[full] einer vollen Festplatte
        } betroffen. Es ist unklar, was davon den Schaden verursacht.
    .past = { $part } war die Ursache und zugleich von { $kind ->
            [crash] einem Absturz
            [pause] einer Pause
            [partition] einer Netzwerkpartition
            [stall] einer hängenden Festplatte
           *[full] einer vollen Festplatte
        } und { $other ->
            [crash] einem Absturz
            [pause] einer Pause
            [partition] einer Netzwerkpartition
            [stall] einer hängenden Festplatte
            [delay] einem langsamen Netzwerk
            [overload] einer Überlastung
           *[full] einer vollen Festplatte
        } betroffen. Es ist unklar, was davon den Schaden verursacht hat.
design-leaderless = { $part } ist die Ursache: Der Leader ist ausgefallen, und kein Replikat hat übernommen.
    .past = { $part } war die Ursache: Der Leader war ausgefallen, und kein Replikat hatte übernommen.
design-recovering = { $part } ist die Ursache und erholt sich noch von einem Ausfall.
design-session-wait = { $part } ist die Ursache: Nach dem Absturz wartet { $queue } das Session-Timeout (member_session) von { $value } ab, bevor die Partitionen neu zugewiesen werden.
    .past = Stürzt eine Instanz von { $part } ab, wartet { $queue } das Session-Timeout (member_session) von { $value } ab, bevor ihre Partitionen neu zugewiesen werden.
design-worker-down = Ausgefallene Worker-Knoten in { $cluster }: { $count } von { $nodes }. Das beeinträchtigt die Aufrufe von { $part }.
    .past = Ausgefallene Worker-Knoten in { $cluster }: { $count } von { $nodes }. Das beeinträchtigte die Aufrufe von { $part }.
design-no-pods = { $part } ist die Ursache: Keiner seiner Pods läuft.
    .past = { $part } war die Ursache: Keiner seiner Pods lief.
design-pods-unreachable = { $errors } % der Aufrufe von { $part } scheitern, weil sie an Pods gehen, die beendet werden oder nicht bereit sind.
    .past = Aufrufe von { $part } scheiterten, weil sie an Pods gingen, die beendet wurden oder nicht bereit waren.
design-pods-rollout = Während eines Rollouts scheitern { $errors } % der Aufrufe von { $part }, weil sie an Pods gehen, die beendet werden oder nicht bereit sind.
    .past = Während eines Rollouts scheiterten Aufrufe von { $part }, weil sie an Pods gingen, die beendet wurden oder nicht bereit waren.
design-failing = { $part } ist die Ursache: { $errors } % der Aufrufe schlagen fehl, obwohl alle Knoten laufen.
    .past = { $part } war die Ursache: Aufrufe schlugen fehl, obwohl alle Knoten liefen.
design-error-rate = { $part } ist die Ursache: { $errors } % der Aufrufe schlagen fehl. Die error_rate beträgt { $value }.
    .past = { $part } war die Ursache: Aufrufe schlugen wegen error_rate ({ $value }) fehl.
design-declining = { $part } ist die Ursache: { $errors } % der Aufrufe schlagen fehl. Manche Anfragen werden abgelehnt, weil decline_share { $value } beträgt.
    .past = { $part } war die Ursache: Manche Anfragen wurden abgelehnt, weil decline_share { $value } beträgt.
design-declining-retried = { $part } lehnt manche Nachrichten ab (decline_share: { $value }). { $service } versucht jede davon { $attempts }-mal, daher schlugen in der letzten Sekunde { $errors } % der Aufrufe fehl.
    .past = { $part } lehnte manche Nachrichten ab (decline_share: { $value }), und { $service } versuchte jede davon { $attempts }-mal.
design-declined-redelivered = { $part } hat { $count } { $count ->
        [one] Bestellung abgelehnt, die { $service } immer wieder zugestellt wird und nie gelingen kann.
       *[other] Bestellungen abgelehnt, die { $service } immer wieder zugestellt werden und nie gelingen können.
    }
    .past = Von { $part } abgelehnte Bestellungen wurden { $service } immer wieder zugestellt, { $count ->
        [one] jeweils eine
       *[other] bis zu { $count } gleichzeitig
    }, und konnten nie gelingen.
design-compensated-retried = Bei { $part } gescheiterte Bestellungen wurden kompensiert, daher lehnt { $target } jeden neuen Versuch mit demselben Idempotenzschlüssel ab.
    .past = Bei { $part } gescheiterte Bestellungen wurden kompensiert, daher lehnte { $target } jeden neuen Versuch mit demselben Idempotenzschlüssel ab.
design-tolerated = { $errors } % der Aufrufe an { $part } schlagen fehl, aber die Anfragen gelingen auch ohne sie.
design-breaker = { $part } ist die Ursache: Aufrufe schlugen fehl, und ein offener Circuit Breaker weist sie jetzt sofort ab.
    .past = { $part } war die Ursache: Aufrufe waren fehlgeschlagen, daher wies ein offener Circuit Breaker sie sofort ab.
design-breaker-elsewhere = { $part } ist die Ursache: Deswegen schlugen Aufrufe von { $target } fehl, und ein offener Circuit Breaker weist sie jetzt sofort ab.
    .past = { $part } war die Ursache: Deswegen waren Aufrufe von { $target } fehlgeschlagen, und ein offener Circuit Breaker wies sie sofort ab.
design-breaker-after-start = Ein offener Circuit Breaker weist Aufrufe von { $target } ab. Er hat sich geöffnet, weil { $part } zu Beginn des Laufs noch nicht bereit war.
    .past = Ein offener Circuit Breaker wies Aufrufe von { $target } ab. Er hatte sich geöffnet, weil { $part } zu Beginn des Laufs noch nicht bereit war.
design-breaker-unclear = Ein offener Circuit Breaker weist Aufrufe von { $target } ab. Es ist unklar, warum die Aufrufe fehlschlugen, die ihn geöffnet haben.
    .past = Ein offener Circuit Breaker wies Aufrufe von { $target } ab. Es ist unklar, warum die Aufrufe fehlschlugen, die ihn geöffnet hatten.
design-timeouts = Aufrufe von { $part } laufen in einen Timeout, obwohl keine Überlast herrscht. Sie dauern im Mittel { $time }: Das ist zu langsam, oder der Timeout ist zu kurz.
    .past = Aufrufe von { $part } liefen in einen Timeout, obwohl keine Überlast herrschte. Sie dauerten im Mittel { $time }: Das ist zu langsam, oder der Timeout ist zu kurz.
design-caller-timeout = Aufrufe von { $part } laufen in { $caller } nach { $timeout } in einen Timeout, obwohl keine Überlast herrscht. Sie dauern im Mittel { $time }: Das ist zu langsam, oder der Timeout ist zu kurz.
    .past = Aufrufe von { $part } liefen in { $caller } nach { $timeout } in einen Timeout, obwohl keine Überlast herrschte. Sie dauerten im Mittel { $time }: Das ist zu langsam, oder der Timeout ist zu kurz.
design-caller-timeout-tail = Aufrufe von { $part } laufen in { $caller } nach { $timeout } in einen Timeout, obwohl keine Überlast herrscht. Sie dauern im Mittel { $time }, manche aber länger als der Timeout.
    .past = Aufrufe von { $part } liefen in { $caller } nach { $timeout } in einen Timeout, obwohl keine Überlast herrschte. Sie dauerten im Mittel { $time }, manche aber länger als der Timeout.
design-unanswered = Aufrufe von { $part } bleiben bis zum Timeout von { $timeout } in { $caller } ohne Antwort, obwohl { $part } weder ausgefallen noch überlastet ist.
    .past = Aufrufe von { $part } blieben bis zum Timeout von { $timeout } in { $caller } ohne Antwort, obwohl { $part } weder ausgefallen noch überlastet war.
design-limit-rejects = { $part } ist der Engpass: Aufrufe über { $setting } ({ $value }) hinaus werden abgewiesen, obwohl { $service } nicht überlastet ist.
    .past = { $part } war der Engpass: Aufrufe über { $setting } ({ $value }) hinaus wurden abgewiesen, obwohl { $service } nicht überlastet war.
design-limit-queues = { $part } ist der Engpass: Wegen maxconn ({ $value } pro Instanz) müssen Aufrufe warten, obwohl { $service } nicht überlastet ist. Die Länge der Queue beträgt { $count }.
    .past = { $part } war der Engpass: Wegen maxconn ({ $value } pro Instanz) mussten Aufrufe warten, obwohl { $service } nicht überlastet war.{ $count ->
            [0] {""}
           *[other] {" "}Die Länge der Queue betrug bis zu { $count }.
        }
design-limit-queues-too-long = { $part } ist der Engpass: Wegen maxconn ({ $value } pro Instanz) müssen Aufrufe warten und laufen in { $caller } nach { $timeout } in einen Timeout, obwohl { $service } nicht überlastet ist. Die Länge der Queue beträgt { $count }.
    .past = { $part } war der Engpass: Wegen maxconn ({ $value } pro Instanz) mussten Aufrufe warten und liefen in { $caller } nach { $timeout } in einen Timeout, obwohl { $service } nicht überlastet war.{ $count ->
            [0] {""}
           *[other] {" "}Die Länge der Queue betrug bis zu { $count }.
        }
design-limit-overflows = { $part } ist der Engpass: Wegen maxconn ({ $maxconn } pro Instanz) müssen Aufrufe warten und scheitern an { $setting } ({ $value }), obwohl { $service } nicht überlastet ist.
    .past = { $part } war der Engpass: Wegen maxconn ({ $maxconn } pro Instanz) mussten Aufrufe warten und scheiterten an { $setting } ({ $value }), obwohl { $service } nicht überlastet war.
design-limit-expires = { $part } ist die Ursache: { $setting } ({ $value }) läuft ab, bevor { $service } antwortet, obwohl { $service } weder ausgefallen noch überlastet ist.
    .past = { $part } war die Ursache: { $setting } ({ $value }) lief ab, bevor { $service } antwortete, obwohl { $service } weder ausgefallen noch überlastet war.
design-limit-ejects = { $part } ist die Ursache: { $setting } ({ $value }) ist abgelaufen, daher sind alle Instanzen von { $service } aus der Rotation genommen, obwohl sie laufen.
    .past = { $part } war die Ursache: { $setting } ({ $value }) lief ab, daher wurden alle Instanzen von { $service } aus der Rotation genommen, obwohl sie liefen.
design-no-backend = { $part } weist Aufrufe ab, weil die Health Checks alle Instanzen von { $service } aus der Rotation halten.
    .past = { $part } wies Aufrufe ab, weil die Health Checks alle Instanzen von { $service } aus der Rotation hielten.
design-limit-throttles = { $part } ist der Engpass: Aufrufe über { $setting } ({ $value }) oder über die feste Kapazität einer Partition hinaus werden gedrosselt.
    .past = { $part } war der Engpass: Aufrufe über { $setting } ({ $value }) oder über die feste Kapazität einer Partition hinaus wurden gedrosselt.
design-limit-connections = { $part } ist der Engpass: Neue Verbindungen werden abgelehnt, weil die Pools der Aufrufer { $setting } ({ $value }) schon ausschöpfen{ $reserved ->
        [0] .
       *[other] , bis auf die Reserve von { $reserved } für Superuser.
    }
    .past = { $part } war der Engpass: Neue Verbindungen wurden abgelehnt, weil die Pools der Aufrufer { $setting } ({ $value }) schon ausschöpften{ $reserved ->
        [0] .
       *[other] , bis auf die Reserve von { $reserved } für Superuser.
    }
design-pools-exceed-limit = Die Pools für { $part } können { $count } Verbindungen halten, aber max_connections ist dort { $value }{ $reserved ->
        [0] .
       *[other] , einschließlich einer Reserve von { $reserved } für Superuser.
    } Pools, die sich wie standardmäßig bei HikariCP auch im Leerlauf füllen, würden bei jeder Last abgewiesen. Senke pool_size oder erhöhe max_connections.
design-connections-all-reserved = { $part } würde nicht starten, weil superuser_reserved_connections kleiner als max_connections ({ $value }) sein muss. In diesem Lauf erhalten die Dienste eine Verbindung.
design-limit-abandons-writes = { $part } ist die Ursache: { $setting } ({ $value }) läuft ab, bevor Schreibzugriffe repliziert sind.
    .past = { $part } war die Ursache: { $setting } ({ $value }) lief ab, bevor Schreibzugriffe repliziert waren.
design-limit-or-outage = Aufrufe von { $part } scheitern an { $setting } ({ $value }). Es ist unklar, ob dieser Wert zu niedrig ist oder ob es am Ausfall eines Followers liegt.
    .past = Aufrufe von { $part } scheiterten an { $setting } ({ $value }). Es ist unklar, ob dieser Wert zu niedrig war oder ob es am Ausfall eines Followers lag.
design-limit-no-leader = { $part } ist die Ursache: Es gibt keinen Leader, obwohl alle Knoten laufen. Ein möglicher Grund ist die Einstellung { $setting } ({ $value }).
    .past = { $part } war die Ursache: Es gab keinen Leader, obwohl alle Knoten liefen. Ein möglicher Grund ist die Einstellung { $setting } ({ $value }).
design-limit-blocks = { $part } ist der Engpass: Die Grenze { $setting } ({ $value }) ist erreicht, und der Alarm blockiert die Publisher.
    .past = { $part } war der Engpass: Die Grenze { $setting } ({ $value }) war erreicht, und der Alarm blockierte die Publisher.
design-limit-batches = { $part } ist der Engpass: Wegen { $setting } ({ $value }) holt { $service } zu wenige Nachrichten auf einmal, um die Worker auszulasten.
    .past = { $part } war der Engpass: Wegen { $setting } ({ $value }) holte { $service } zu wenige Nachrichten auf einmal, um die Worker auszulasten.
design-limit-redelivers = { $part } ist die Ursache: { $setting } ({ $value }) läuft ab, bevor { $service } die Nachrichten verarbeitet hat, daher werden sie erneut zugestellt.
    .past = { $part } war die Ursache: { $setting } ({ $value }) lief ab, bevor { $service } die Nachrichten verarbeitet hatte, daher wurden sie erneut zugestellt.
design-delayed = Aufrufe von { $part } dauern { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } statt der üblichen { $usual }. Es herrscht keine Überlast, also kann die Verzögerung dort oder im Netzwerk entstehen.
    .past = Aufrufe von { $part } dauerten in der Spitze { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } statt der üblichen { $usual }. Es herrschte keine Überlast, also kann die Verzögerung dort oder im Netzwerk entstanden sein.
design-delayed-in-transit = Das Netzwerk ist die Ursache: Aufrufe von { $part } sind { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } unterwegs statt der üblichen { $usual }.
    .past = Das Netzwerk war die Ursache: Aufrufe von { $part } waren in der Spitze { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } unterwegs statt der üblichen { $usual }.
design-delayed-behind = Aufrufe über { $router } an { $part } sind { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } unterwegs statt der üblichen { $usual }. Auf welcher Seite von { $router } sie verzögert werden, ist unklar.
    .past = Aufrufe über { $router } an { $part } waren in der Spitze { $bound ->
            [lower] mindestens { $time }
           *[none] { $time }
        } unterwegs statt der üblichen { $usual }. Auf welcher Seite von { $router } sie verzögert wurden, ist unklar.
design-backlog = Der Rückstau in { $queue } ist auf { $count } gewachsen, obwohl { $part } freie Worker hat. Die Ursache ist unklar.
    .past = Der Rückstau in { $queue } wuchs auf { $count }, obwohl { $part } freie Worker hatte. Die Ursache ist unklar.
design-starting = { $part } ist noch nicht bereit.
    .past = Zu Beginn des Laufs war { $part } noch nicht bereit.
design-timeouts-after-start = Aufrufe von { $target }, die begonnen haben, bevor { $part } bereit war, laufen in einen Timeout.
    .past = Aufrufe von { $target }, die begonnen hatten, bevor { $part } bereit war, liefen in einen Timeout.
design-unclear = Einige Aufrufe scheitern oder sind langsam, aber die Messwerte deuten auf keine bestimmte Komponente.
    .past = Einige Aufrufe scheiterten oder waren langsam, aber die Messwerte deuten auf keine bestimmte Komponente.
design-job-behind = { $part } ist der Engpass: Der Job hält mit seiner Eingabe nicht Schritt.
    .past = { $part } war der Engpass: Der Job hielt mit seiner Eingabe nicht Schritt.
design-job-failed = Der Job in { $part } ist fehlgeschlagen und startet nicht neu, daher staut sich seine Eingabe.{ $reason ->
            [refused] {" "}Er scheiterte, weil { $topic } seinen Transaktions-Timeout von { $value } ablehnte, der über transaction_max ({ $limit }) liegt.
            [transaction] {" "}Er scheiterte, weil sein Transaktions-Timeout von { $value } ablief, bevor ein Checkpoint die Transaktion abschloss.
            [checkpoint] {" "}Er scheiterte, weil ein Checkpoint länger als checkpoint_timeout ({ $value }) dauerte.
            [heartbeat] {" "}Er scheiterte, weil heartbeat_timeout ({ $value }) zwischen zwei Heartbeats ablief.
           *[unknown] {""}
        }
    .past = Der Job in { $part } schlug fehl und startete nicht von selbst neu, daher staute sich seine Eingabe.{ $reason ->
            [refused] {" "}Er scheiterte, weil { $topic } seinen Transaktions-Timeout von { $value } ablehnte, der über transaction_max ({ $limit }) liegt.
            [transaction] {" "}Er scheiterte, weil sein Transaktions-Timeout von { $value } ablief, bevor ein Checkpoint die Transaktion abschloss.
            [checkpoint] {" "}Er scheiterte, weil ein Checkpoint länger als checkpoint_timeout ({ $value }) dauerte.
            [heartbeat] {" "}Er scheiterte, weil heartbeat_timeout ({ $value }) zwischen zwei Heartbeats ablief.
           *[unknown] {""}
        }
design-job-restarts = { $part } ist die Ursache: Der Job ist { $restarts ->
            [one] einmal
           *[other] { $restarts }-mal
        } nach einem Fehler neu gestartet, { $reason ->
            [refused] weil { $topic } seinen Transaktions-Timeout von { $value } ablehnt, der über transaction_max ({ $limit }) liegt.
            [transaction] weil sein Transaktions-Timeout von { $value } abläuft, bevor ein Checkpoint die Transaktion abschließt.
            [checkpoint] weil ein Checkpoint länger als checkpoint_timeout ({ $value }) dauerte.
            [heartbeat] weil heartbeat_timeout ({ $value }) zwischen zwei Heartbeats abläuft.
           *[unknown] obwohl alle Knoten laufen.
        }
    .past = { $part } war die Ursache: Der Job wurde { $restarts ->
            [one] einmal
           *[other] { $restarts }-mal
        } nach einem Fehler neu gestartet, { $reason ->
            [refused] weil { $topic } seinen Transaktions-Timeout von { $value } ablehnte, der über transaction_max ({ $limit }) liegt.
            [transaction] weil sein Transaktions-Timeout von { $value } ablief, bevor ein Checkpoint die Transaktion abschloss.
            [checkpoint] weil ein Checkpoint länger als checkpoint_timeout ({ $value }) dauerte.
            [heartbeat] weil heartbeat_timeout ({ $value }) zwischen zwei Heartbeats ablief.
           *[unknown] obwohl alle Knoten liefen.
        }
design-job-checkpoints-expire = { $part } ist die Ursache: Die Checkpoints dauern länger als checkpoint_timeout ({ $value }), daher werden keine Ergebnisse committet.
    .past = { $part } war die Ursache: Die Checkpoints dauerten länger als checkpoint_timeout ({ $value }), daher wurden keine Ergebnisse committet.
design-job-no-checkpoints = { $part } ist die Ursache: checkpoint_interval ist 0, daher committet die transaktionale Senke ihre Ergebnisse nie.
    .past = { $part } war die Ursache: checkpoint_interval ist 0, daher committete die transaktionale Senke ihre Ergebnisse nie.
design-incident-period = Die Auswirkungen dauerten von { $from } s bis { $to } s.
design-incident-no-failures = Die Auswirkungen dauerten von { $from } s bis { $to } s, aber keine Anfrage schlug fehl.
design-incident-failures = Die Auswirkungen dauerten von { $from } s bis { $to } s. Dadurch { $count ->
            [one] schlug { $count } Anfrage
           *[other] schlugen { $count } Anfragen
        } fehl.
design-incident-ongoing = Die Auswirkungen begannen bei { $from } s und hielten bei { $to } s noch an.
design-incident-ongoing-no-failures = Die Auswirkungen begannen bei { $from } s und hielten bei { $to } s noch an, aber keine Anfrage schlug fehl.
design-incident-ongoing-failures = Die Auswirkungen begannen bei { $from } s und hielten bei { $to } s noch an. Dadurch { $count ->
            [one] schlug { $count } Anfrage
           *[other] schlugen { $count } Anfragen
        } fehl.
design-consequence = Das führte zu { $cause ->
            [overload] einer Überlastung von { $part }
            [timeouts] Timeouts in { $part }
           *[other] einem Stau an einem Limit von { $part }
        }.
design-healthy-after-start = Danach gab es keinen Engpass.
design-second-incident = Ein weiterer Vorfall entstand durch { $cause ->
            [down] einen Ausfall von { $part }
            [partition] eine Netzwerkpartition, die { $part } betraf
            [disk] ein Festplattenproblem in { $part }
            [slow] langsame Verarbeitung in { $part }
            [overload] eine Überlastung von { $part }
            [errors] Fehler von { $part }
            [timeouts] Timeouts bei Aufrufen von { $part }
            [delay] verzögerte Aufrufe von { $part }
            [limit] ein Limit von { $part }
            [restarts] Neustarts des Jobs in { $part }
            [checkpoints] fehlende Checkpoints in { $part }
            [startup] die Anlaufzeit von { $part }
           *[other] mehrere Störungen in { $part }
        }.
design-more-incidents =
    { $count ->
        [one] Es gab { $count } weitere Störung.
       *[other] Es gab { $count } weitere Störungen.
    }
design-run-failures = In diesem Lauf { $count ->
            [one] schlug { $count } Anfrage
           *[other] schlugen { $count } Anfragen
        } fehl, also { $share } % der beendeten Anfragen.
design-run-warm-up = Anfragen, die in der Aufwärmphase von { $time } begannen, werden nicht mitgezählt.
design-skipped-reset = { $part } hat { $count } { $count ->
            [one] Nachricht
           *[other] Nachrichten
        } in { $queue } übersprungen, weil ein Consumer ohne committeten Offset am Ende seiner Partition beginnt (Kafkas Voreinstellung, auto.offset.reset=latest).
design-skipped-remedy = Um nach jedem Poll statt alle 5 s zu committen, setze den Parameter commits von { $queue } auf „after“.
design-skipped-committed = { $part } hat { $count } { $count ->
            [one] Nachricht
           *[other] Nachrichten
        } in { $queue } übersprungen, weil die Offsets vor der Verarbeitung committet werden und diese unterbrochen wurde. Um das zu verhindern, setze den Parameter commits von { $queue } auf „after“.
design-skipped-or-lost = { $part } hat { $count } { $count ->
            [one] Nachricht
           *[other] Nachrichten
        } nie verarbeitet, die { $queue } bestätigt hatte. Entweder hat { $queue } bei einem Ausfall Daten verloren, oder ein Consumer hat an einem späteren Offset weitergelesen.
design-run-latency = Anfragen verbrachten etwa { $share } % ihrer Zeit in Aufrufen von { $part }.
design-run-slow-disk = Anfragen verbrachten etwa { $share } % ihrer Zeit in Aufrufen von { $part }. Dort ist die Festplatte langsam: Jeder Sync dauert etwa { $time }.
design-assumes-latency = Jede Nachricht braucht 5 bis 15 ms, wie es für Dateien voreingestellt ist. Setze für ein einzelnes Rechenzentrum network.latency auf 500us, wie im Editor.
design-assumes-manual-failover = { $part } hat kein automatisches Failover, wie es für Dateien voreingestellt ist. Damit ein Replikat übernimmt, setze den Parameter failover auf timeout, wie im Editor.

design-series-calls = Aufrufe zwischen Komponenten
design-series-retries = Retries
design-series-queued = Anfragen in Queues
design-series-hit-rate = Aktuelle Cache-Trefferquote
    .unit = %
design-series-charged-twice = Mehrfach abgebuchte Bestellungen
design-series-unshipped = Bezahlte, nicht versandte Bestellungen
design-series-stale-reads = Veraltete Treffer
value-outbox-rows = In der Outbox verbliebene Events
chart-calls = Aufrufe zwischen Komponenten
chart-findings = Ende-zu-Ende-Probleme
design-lane-bottleneck = Engpass

design-promise-charged-once = Keinem Kunden wird eine Bestellung doppelt abgebucht.
design-promise-paid-shipped = Jede bezahlte Bestellung wird versandt oder erstattet.
design-promise-fresh-cache = Kein Cache-Eintrag ohne Ablaufzeit wird noch ausgeliefert, wenn sein Wert seit 5 s überschrieben ist.
design-promise-acknowledged-kept = Kein Write geht verloren, nachdem er dem Nutzer als erfolgreich gemeldet wurde.
invariant-charged-once = eine Abbuchung pro Bestellung
invariant-paid-shipped = bezahlte Bestellungen werden versandt
invariant-fresh-cache = kein Wert bleibt für immer veraltet
breach-design-charged-twice = dem Kunden wurde Anfrage { $request } ein zweites Mal abgebucht
breach-design-unshipped = Anfrage { $request } wurde vor { $age } bezahlt, aber weder versandt noch erstattet
breach-design-stale = Anfrage { $request } las aus dem Cache einen Wert, der vor { $age } überschrieben wurde und nie abläuft

role-design-service = Service-Instanz
role-design-cache = Cache-Server
role-design-cdn = Edge-Server
role-design-global-balancer = Edge-Server des globalen Balancers
role-design-api = Externe API
design-region-unhealthy =
    { $count ->
        [one] markiert { $region } nach einem fehlgeschlagenen Health-Check als ausgefallen
       *[other] markiert { $region } nach { $count } fehlgeschlagenen Health-Checks als ausgefallen
    }
design-region-healthy =
    { $count ->
        [one] markiert { $region } nach einem erfolgreichen Health-Check als verfügbar
       *[other] markiert { $region } nach { $count } erfolgreichen Health-Checks als verfügbar
    }
design-purged = leert seinen Cache
design-breaker-opens = öffnet den Circuit Breaker von Schritt { $step } nach { $count } Fehlschlägen in Folge
design-breaker-closes = schließt den Circuit Breaker von Schritt { $step }, weil ein Aufruf gelungen ist

# Texts on the map and the board.
scene-design-board = Wie geht es den Komponenten?
    .view = Für { $who } ist „{ $place }“ { $what }.
scene-design-window = in der letzten Sekunde
scene-design-rate = Aufrufe
scene-design-load = Last
scene-design-p99 = p99
scene-design-errors = Fehler
scene-design-percent = { $value } %
scene-design-bottleneck = Engpass
scene-design-legend-bottleneck = Der Engpass
scene-design-legend-part = Andere Komponenten
    .spoken = { "" }
scene-design-goodput = Erfolge pro Sekunde
scene-design-charged-twice = Mehrfach abgebucht
scene-design-unshipped = Bezahlt, nicht versandt
scene-design-stale-reads = Veraltete Treffer

# Stream processing.
design-kind-processor = Stream-Prozessor
design-job-overdue =
    { $count ->
        [one] { $consumer } wartet seit mehr als { $time } auf das Ergebnis von { $count } Record.
       *[other] { $consumer } wartet seit mehr als { $time } auf die Ergebnisse von { $count } Records.
    }
design-step-text = { $part }, Schritt { $step }: { $text }
design-setting-name = „{ $label }“ ({ $id })
design-users-call-nothing = Von { $part } kommen keine Anfragen, weil die Komponente kein „calls“ hat. Trage dort die Komponente ein, die sie erhalten soll.
design-part-unconnected = { $part } ist mit keiner anderen Komponente verbunden und erhält deshalb keine Anfragen.
design-part-unreached = Nichts sendet Anfragen oder Nachrichten an { $part }, deshalb gibt die Komponente auch keine weiter.
design-balancer-calls-nothing = { $part } ruft keinen Dienst auf, deshalb schlägt jede Anfrage fehl.
design-no-regions = { $part } hat keine Regionen, deshalb schlägt jede Anfrage fehl.
    .past = { $part } hatte keine Regionen, deshalb schlug jede Anfrage fehl.
design-step-empty-group = Diese Gruppe hat keine Schritte.
design-step-other-method = Der Schritt läuft nie, weil die HTTP-Methode im Namen des Endpunkts bestimmt, ob eine Anfrage liest oder schreibt.
design-ignored-methods = { $setting } hat keine Wirkung, weil die HTTP-Methode im Namen jedes Endpunkts bestimmt, ob eine Anfrage schreibt.
design-ignored-fixed-repeats = { $setting } hat keine Wirkung, weil der Wert nicht über der Anzahl der Wiederholungen (repeat) liegt.
design-ignored-no-database = { $setting } hat keine Wirkung, weil kein Schritt eine Datenbank nutzt.
design-ignored-no-primary = { $setting } hat keine Wirkung, weil kein Schritt eine Datenbank mit der Einstellung max_connections nutzt.
design-ignored-no-open-connections = { $setting } hat keine Wirkung, weil Pools Verbindungen nur mit pool_lifetime oder mit max_connections der Datenbank behalten.
design-ignored-unlimited-connections = { $setting } hat keine Wirkung, weil keiner der Schritte eine Verbindung nutzt, die pool_size oder max_connections begrenzt.
design-ignored-own-work = { $setting } hat keine Wirkung, weil jeder Endpunkt eine eigene Bearbeitungszeit hat.
design-cdn-calls-nothing = { $part } hat keinen Origin, deshalb schlägt jede Anfrage fehl.
design-step-no-writes = Der Schritt läuft nie, weil er nur für Schreibzugriffe gilt und die Nutzer keine senden.
design-step-no-reads = Der Schritt läuft nie, weil er nur für Lesezugriffe gilt und die Nutzer keine senden.
design-step-no-errors = Der Schritt läuft nie, weil ein fehlgeschlagener Schritt die Anfrage beendet. Setze on_failure in einem früheren Schritt auf „continue“.
design-step-unused-lookup = Die Abfrage spart keine Arbeit und füllt den Cache nie, weil kein späterer Schritt nur bei einem Miss läuft. Setze when in dem Schritt, der den Wert holt, auf „miss“.
design-ignored-value = { $setting } hat keine Wirkung, solange { $other } den Wert { $value } hat.
design-ignored-all-off = { $setting } wirkt nur, wenn eine dieser Einstellungen eingeschaltet ist: { $others }.
design-ignored-no-reads = { $setting } hat keine Wirkung, weil kein Schritt aus dieser Komponente liest.
design-ignored-no-writes = { $setting } hat keine Wirkung, weil kein Schritt in diese Komponente schreibt.
design-ignored-only-reads = { $setting } hat keine Wirkung, weil die Nutzer keine Schreibzugriffe senden.
design-ignored-only-writes = { $setting } hat keine Wirkung, weil die Nutzer keine Lesezugriffe senden.
design-ignored-no-consumer = { $setting } hat keine Wirkung, weil kein Dienst aus dieser Komponente konsumiert.
design-ignored-no-publisher = { $setting } hat keine Wirkung, weil kein Dienst an diese Komponente publiziert.
design-ignored-no-transactions = { $setting } hat keine Wirkung, weil kein Job mit transaktionaler Senke in dieses Topic schreibt.
design-ignored-one-node = { $setting } hat keine Wirkung, weil die Komponente nur einen Knoten hat.
design-ignored-keys = { $setting } hat keine Wirkung, weil die Anfragen keine Komponente erreichen, die ihre Schlüssel beachtet, etwa einen Cache oder eine Datenbank.
design-ignored-late-peak = { $setting } hat keine Wirkung, weil der Lauf vor der ersten Spitze (peak_at) endet.
design-ignored-consumer-queue = { $setting } hat keine Wirkung, weil ein Consumer nie eine Nachricht abweist. Sein Rückstau wartet im Broker.
design-ignored-no-look-aside = { $setting } hat keine Wirkung, weil kein look_aside-Schritt diesen Cache nutzt.
design-ignored-no-origin = { $setting } hat keine Wirkung, weil das CDN keinen Origin hat.
design-ignored-no-shipping = { $setting } hat keine Wirkung, weil keine externe API Bestellungen versendet.
design-ignored-consume = { $setting } hat keine Wirkung, weil die Einstellung nicht für einen consume-Schritt gilt. Retries für fehlgeschlagene Nachrichten steuern max_attempts und retry_delay.
design-ignored-no-effects = { $setting } hat keine Wirkung, weil nur eine externe API mit Seiteneffekt den Schlüssel prüft und dieser Schritt keine erreicht.
design-ignored-nothing-to-undo = { $setting } hat keine Wirkung, weil ein Schritt, der nur liest, nichts rückgängig zu machen hat.
design-ignored-lookup-failure = { $setting } hat keine Wirkung, weil eine fehlgeschlagene Cache-Abfrage immer als Miss zählt.
design-ignored-only-names = { $setting } hat keine Wirkung, weil es nur die Namen in Erklärungen wählt. Das Verhalten des Produkts legt ein Preset fest.
design-ignored-same-for-all = { $setting } hat keine Wirkung, weil in einem Entwurf jeder Knoten denselben Wert hat.
design-ignored-one-backend = { $setting } hat keine Wirkung, weil der Dienst nur eine Instanz hat.
design-ignored-no-ejection = { $setting } hat keine Wirkung, weil schon der Ausschluss einer Instanz outlier_max_percent überschreiten würde.
design-ignored-few-backends = { $setting } hat keine Wirkung, weil Erfolgsquoten erst ab fünf Instanzen verglichen werden.
design-ignored-algorithm = { $setting } hat keine Wirkung, weil dieser Algorithmus die Einstellung nicht nutzt. Der Algorithmus least_connections nutzt sie.
design-ignored-own-keys = { $setting } hat keine Wirkung, weil in einem Entwurf die Nutzer die Schlüssel wählen.
design-ignored-no-new-nodes = { $setting } hat keine Wirkung, weil einer Komponente eines Entwurfs kein Knoten beitreten kann.
design-ignored-no-deletes = { $setting } hat keine Wirkung, weil kein Schritt eines Entwurfs eine Zeile löscht.
design-ignored-no-database-probe = { $setting } hat keine Wirkung, weil keine Probe die Datenbank abfragt.
design-job-no-input = { $job } hat keine Eingabe und tut deshalb nichts. Verbinde eine Kafka-Komponente damit.
design-job-transaction-timeout = { $topic } bricht Transaktionen nach { $timeout } ab, aber { $job } hält jede bis zum nächsten Checkpoint offen. Verkürze das Checkpoint-Intervall oder erhöhe transaction.timeout.ms.
design-promise-exactly-once-end-to-end = Der Consumer der Ergebnisse erhält jeden bestätigten Record genau einmal.
invariant-exactly-once-end-to-end = genau einmal von Ende zu Ende
judge-exactly-once-end-to-end = Exactly-once von Ende zu Ende
breach-design-counted-twice = der Consumer hat ein zweites Ergebnis erhalten, das den Record von Anfrage { $request } zählt
breach-design-redelivered = der Consumer ist zu seinem committeten Offset zurückgekehrt und hat das Ergebnis von Anfrage { $request } erneut verarbeitet
breach-design-missing = der Record von Anfrage { $request } wurde bestätigt, aber der Consumer hat spätere Ergebnisse für denselben Schlüssel ohne ihn erhalten
scene-design-records = Wo ist jeder Record?
scene-design-record-number = Record-Nummer
    .entries = { $count ->
        [one] Datensatz { $first }
       *[other] die Datensätze { $first } bis { $last }
    }
scene-design-published = veröffentlicht
scene-design-read = gelesen
scene-design-received = erhalten
scene-design-reread-note = { $count } erneut gelesen
scene-design-duplicates-note = { $count } doppelt erhalten
scene-design-missing-note = fehlend: { $count }
scene-design-waiting-note = { $count } warten
scene-design-legend-once = Einmal verarbeitet
scene-design-legend-reread = Nach einem Neustart erneut gelesen
scene-design-legend-duplicate = Doppelt erhalten
scene-design-duplicates = Duplikate
scene-design-missing = Nie erhalten
    .log = { $who } hat { $place } verpasst.
