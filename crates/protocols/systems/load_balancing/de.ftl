# Load balancing: one system, a record for each rule.

round-robin = Round Robin
    .purpose = Verteilt reihum
    .summary = Wählt die Backends reihum. Alle erhalten denselben Anteil, unabhängig von ihrer Kapazität.
least-connections = Least Connections
    .purpose = Wählt den freiesten Server
    .summary = Wählt das Backend mit den wenigsten aktiven Anfragen. Das bevorzugt schnelle Backends, auch solche, die sofort Fehler liefern.
two-choices = Two Choices
    .purpose = Wählt den besseren von zweien
    .summary = Zieht zwei Backends und wählt das mit weniger aktiven Anfragen. Das ist fast so gut wie ein Vergleich aller.
smooth-weighted = Smooth Weighted Round Robin
    .purpose = Für ungleich große Server
    .summary = Wechselt gleichmäßig zwischen den Backends, im Verhältnis ihrer Gewichte. Das ist der Standard von NGINX.
random = Zufall
    .purpose = Braucht keinen Zustand
    .summary = Wählt ein Backend gleichverteilt zufällig. Das braucht keinen Zustand, aber die Warteschlangen werden ungleich lang.
weighted-random = Gewichteter Zufall
    .purpose = Zufällig, nach Servergröße
    .summary = Wählt ein zufälliges Backend, mit einer Wahrscheinlichkeit proportional zu seinem Gewicht.
least-response-time = Kürzeste Antwortzeit
    .purpose = Bevorzugt schnelle Server
    .summary = Wählt das Backend mit dem kleinsten Produkt aus mittlerer Antwortzeit und aktiven Anfragen.
peak-ewma = Peak EWMA
    .purpose = Meidet langsame Server sofort
    .summary = Zieht zwei Backends und vergleicht Last mal gleitende mittlere Latenz. Eine langsame Antwort hebt den Mittelwert sofort an.
join-idle-queue = Join-Idle-Queue
    .purpose = Freie Server bitten um Arbeit
    .summary = Freie Backends melden sich bei einem Balancer und erhalten seine nächsten Anfragen. Ist keines frei, wählt er zufällig.
source-hash = Source Hash
    .purpose = Bindet Clients an einen Server
    .summary = Hasht die Adresse des Clients, sodass er immer dasselbe Backend erreicht. Ein einzelner Client kann dieses Backend überlasten.
bounded-hash = Hash mit Lastgrenze
    .purpose = Weicht vollen Servern aus
    .summary = Consistent Hashing mit Lastgrenze. Ist ein Backend am Limit, geht die Anfrage an das nächste im Ring.
maglev = Maglev
    .purpose = Hashing mit gleichen Anteilen
    .summary = Hasht jede Anfrage in eine Tabelle, die auf allen Balancern gleich ist. Die Anteile sind gleichmäßig, und bei Änderungen wandern wenige Schlüssel.

load-balancing-group-backends = Backends
load-balancing-group-checks = Health Checks
load-balancing-group-retries = Timeouts und Retries
load-balancing-group-limits = Grenzen und Warteschlangen
load-balancing-group-tiers = Ebenen
load-balancing-param-service = Bearbeitungszeit
    .help = Wie lange ein Backend für eine Anfrage braucht.
load-balancing-param-workers = Worker pro Backend
    .help = Wie viele Anfragen ein Backend gleichzeitig bearbeitet. Die übrigen warten.
load-balancing-param-queue-limit = Grenze der Warteschlange
    .help = Höchstzahl wartender Anfragen an einem Backend. Weitere werden abgelehnt. 0 bedeutet kein Limit.
load-balancing-param-weight = Gewicht
    .help = Relativer Anteil eines Backends am Traffic bei gewichteten Algorithmen. Eine Szenariodatei kann das für einzelne Knoten setzen.
load-balancing-param-backups = Backup-Server
    .help = Wie viele der Backends, vom letzten an gezählt, bereitstehen, bis die anderen keine Anfragen annehmen können.
load-balancing-param-backup = Jedes Backend als Backup
    .help = Ein Backup steht bereit, bis die anderen, primären Backends keine Anfragen annehmen können (backup in NGINX und HAProxy). Wird pro Knoten gesetzt.
load-balancing-param-discipline = Bedienstrategie
    .help = Bei FIFO bearbeitet jeder Worker eine Anfrage, in Ankunftsreihenfolge. Bei Processor Sharing laufen alle Anfragen gleichzeitig und teilen sich die Worker.
    .queue = FIFO
    .sharing = Processor Sharing
load-balancing-param-warm-up = Aufwärmen
    .help = Wie lange ein neu gestartetes Backend wegen kalter Caches langsamer ist. 0 schaltet das ab.
load-balancing-param-cold-factor = Verlangsamung beim Kaltstart
    .help = Faktor, um den Anfragen zu Beginn des Aufwärmens langsamer sind. Er sinkt linear auf 1.
load-balancing-param-shed-wait = Load Shedding nach
    .help = Ein Backend lehnt eine Anfrage ab, die so lange gewartet hat. 0 schaltet Load Shedding ab.
load-balancing-param-abandoned = Aufgegebene Anfragen
    .help = Was ein Server tut, wenn der Aufrufer aufgibt: die Anfrage trotzdem beenden, auf eine Abbruchnachricht hin stoppen oder sie zur mitgesendeten Deadline verwerfen.
    .finish = Trotzdem beenden
    .cancel = Abbrechen
    .deadline = Deadline weitergeben
load-balancing-param-error-from = Beginn der Fehler
    .help = Ab diesem Zeitpunkt beantwortet das Backend jede Anfrage mit einem Fehler. 0 bedeutet nie.
load-balancing-param-error-latency = Fehlerlatenz
    .help = Wie lange ein Backend braucht, um einen Fehler zu liefern.
load-balancing-param-check-interval = Health-Check-Intervall
    .help = Zeit vom Ende eines aktiven Health Checks bis zum nächsten (HAProxy inter: 2 s). 0 schaltet aktive Checks ab.
    .zero = aus
load-balancing-param-check-kind = Art des Health Checks
    .help = Ein TCP-Connect (Standard bei HAProxy) gelingt auch bei eingefrorenem Prozess, weil der Kernel die Verbindung annimmt. Ein flacher HTTP-Check (option httpchk) braucht eine Antwort des Prozesses. Ein tiefer durchläuft auch Warteschlange, Arbeit und Datenbank.
    .tcp = TCP-Connect
    .shallow = HTTP, flach
    .deep = HTTP, tief
load-balancing-param-check-timeout = Health-Check-Timeout
    .help = Ein Health Check schlägt fehl, wenn er länger dauert (HAProxy timeout check).
load-balancing-param-check-fall = Unhealthy-Schwelle
    .help = Wie viele Checks in Folge fehlschlagen müssen, bis ein Backend als down gilt (HAProxy fall: 3). Beim allerersten Check genügt ein Fehlschlag.
load-balancing-param-check-rise = Healthy-Schwelle
    .help = Wie viele Checks in Folge gelingen müssen, bis ein Backend wieder als up gilt (HAProxy rise: 2).
load-balancing-param-max-fails = Maximale Fehlschläge
    .help = So viele Fehlschläge innerhalb des Fail-Timeouts sperren ein Backend (NGINX max_fails: 1). Eine Fehlerantwort zählt nur bei einem Retry anderswo. 0 schaltet passive Checks ab.
load-balancing-param-fail-timeout = Fail-Timeout
    .help = Zeitfenster, in dem Fehlschläge gezählt werden, und zugleich die Dauer der Sperre (NGINX fail_timeout: 10 s).
load-balancing-param-outlier-errors = Fehler in Folge
    .help = Die Outlier Detection schließt ein Backend nach so vielen Fehlern in Folge aus (Envoy consecutive_5xx: 5). 0 schaltet das ab.
load-balancing-param-outlier-success = Faktor der Erfolgsrate
    .help = Schließt ein Backend aus, dessen Erfolgsrate um mehr als so viele Tausendstel der Standardabweichung unter dem Mittel liegt (Envoy success_rate_stdev_factor: 1900). 0 schaltet das ab.
    .unit = ‰ von σ
load-balancing-param-outlier-interval = Intervall der Outlier Detection
    .help = Wie oft Erfolgsraten verglichen und abgelaufene Ausschlüsse beendet werden (Envoy outlier_detection.interval: 10 s).
load-balancing-param-outlier-ejection = Basisdauer des Ausschlusses
    .help = Dauer des ersten Ausschlusses (Envoy base_ejection_time: 30 s). Der n-te dauert n-mal so lange, höchstens 300 s.
load-balancing-param-outlier-max-percent = Maximaler Ausschlussanteil
    .help = Anteil der Backends, die gleichzeitig ausgeschlossen sein dürfen (Envoy max_ejection_percent: 10). Bei 10 % und weniger als zehn Backends ist das keines.
    .unit = %
load-balancing-param-panic-threshold = Panikschwelle
    .help = Fällt der Anteil gesunder Backends darunter, ignoriert der Balancer ihren Zustand und nutzt alle (Envoy healthy_panic_threshold: 50). 0 schaltet den Panikmodus ab.
    .unit = %
load-balancing-param-backup-policy = Failover auf Backups
    .help = Wann Backup-Backends Anfragen erhalten. NGINX nutzt ein Backup, sobald jedes primäre Backend nicht verfügbar, voll oder schon versucht ist. HAProxy wartet, bis alle primären ausgefallen sind, und nutzt dann nur das erste Backup oder mit option allbackups alle.
    .per_request = Wenn kein primäres frei ist
    .first = Erstes, bei Totalausfall
    .all = Alle, bei Totalausfall
load-balancing-param-connect-timeout = Connect-Timeout
    .help = Wie lange der Balancer auf den Verbindungsaufbau wartet (NGINX proxy_connect_timeout: 60 s). Bei 0 sind die Verbindungen schon offen.
load-balancing-param-response-timeout = Response-Timeout
    .help = Wie lange der Balancer pro Versuch auf die Antwort eines Backends wartet (NGINX proxy_read_timeout: 60 s).
load-balancing-param-request-timeout = Request-Timeout
    .help = Gesamtzeit für eine Anfrage einschließlich Retries (Envoy route.timeout: 15 s). 0 bedeutet kein Limit.
load-balancing-param-retries = Retries
    .help = Wie oft der Balancer eine fehlgeschlagene Anfrage wiederholt (Envoy num_retries).
load-balancing-param-retry-on = Retry bei
    .help = Welche Fehler wiederholt werden (HAProxy retry-on, NGINX proxy_next_upstream): nur Verbindungsfehler, auch Resets und Timeouts oder auch Fehlerantworten.
    .connect = Verbindungsfehler
    .timeout = Auch Timeouts
    .error = Auch Fehlerantworten
load-balancing-param-retry-refused = Retry bei abgelehnter Verbindung
    .help = Ist das aus, wird eine abgelehnte Verbindung nie wiederholt. Der Fehler heißt in HAProxy conn-failure und in NGINX error.
load-balancing-param-retry-connect-timeout = Retry bei Verbindungs-Timeout
    .help = Ist das aus, folgt auf einen Verbindungs-Timeout nie ein Retry. Der Fehler heißt in HAProxy conn-failure und in NGINX timeout.
load-balancing-param-retry-reset = Retry bei Reset
    .help = Ist das aus, folgt auf einen Verbindungs-Reset nie ein Retry. Der Fehler heißt in HAProxy empty-response und in NGINX error.
load-balancing-param-retry-response-timeout = Retry bei Antwort-Timeout
    .help = Ist das aus, folgt auf einen Antwort-Timeout nie ein Retry. Der Fehler heißt in HAProxy response-timeout und in NGINX timeout.
load-balancing-param-retry-elsewhere = Retry an anderem Backend
    .help = Erlaubt, dass ein Retry an ein anderes Backend geht (HAProxy option redispatch). Sonst geht er an dasselbe, auch wenn es down ist.
load-balancing-param-retry-pick = Backend für einen Retry
    .help = NGINX wählt ein noch nicht versuchtes Backend. Envoy verteilt einen Retry wie eine neue Anfrage, sofern kein retry_host_predicate gesetzt ist. HAProxy meidet das vorige Backend, versucht ein per Hash oder Cookie gewähltes aber zunächst erneut. Mit Source Hash verlässt es dieses Backend nur, wenn es down ist.
    .untried = Ein noch nicht versuchtes
    .any = Ein beliebiges
    .redispatch = Wie in HAProxy
load-balancing-param-redispatch-every = Redispatch-Intervall
    .help = Bei Retries wie in HAProxy darf eine Anfrage ihr per Hash oder Session gewähltes Backend bei jedem n-ten Retry verlassen. 0 bedeutet nur beim letzten Retry.
load-balancing-param-retry-once = Jedes Backend nur einmal
    .help = Beendet die Retries, sobald jedes verfügbare Backend versucht wurde, wie NGINX. Mit nur einem Backend gibt es keine Retries.
load-balancing-param-retry-backoff = Retry-Backoff
    .help = Mittlere Wartezeit vor dem ersten Retry (Envoy: 12,5 ms). Sie verdoppelt sich mit jedem Retry, bis zum Zehnfachen.
load-balancing-param-retry-pause = Wartezeit vor Reconnect
    .help = Wartezeit vor dem Retry an einem Backend, das die Verbindung abgelehnt hat (HAProxy: 1 s). Sie übersteigt nie das Connect-Timeout.
load-balancing-param-retry-open = Maximale aktive Retries
    .help = Wie viele Retries gleichzeitig laufen dürfen (Envoy max_retries: 3). Mit einem Retry-Budget sind so viele immer erlaubt. 0 bedeutet kein Limit.
load-balancing-param-retry-budget = Retry-Budget
    .help = Begrenzt aktive Retries auf diesen Anteil der aktiven Anfragen (Envoy budget_percent: 20). 0 schaltet das Budget ab.
    .unit = %
load-balancing-param-non-idempotent = Nicht idempotente Anfragen
    .help = Anteil der Anfragen, etwa POSTs, die nicht gefahrlos zweimal gesendet werden können. In einem Entwurf gilt das außerdem für jeden Schreibzugriff.
    .unit = %
load-balancing-param-retry-non-idempotent = Nicht idempotente Anfragen erneut senden
    .help = Retries und Hedging gelten auch für eine nicht idempotente Anfrage, die ein Server schon erhalten haben kann. NGINX tut das nur mit proxy_next_upstream non_idempotent. HAProxy und Envoy behandeln alle Methoden gleich.
load-balancing-param-hedge = Request Hedging
    .help = Schickt eine Kopie einer langsamen Anfrage an ein zweites Backend. Bei Hedged Requests bricht die erste Antwort die andere Kopie ab, bei Tied Requests schon der erste Start.
    .off = Aus
    .hedged = Hedged
    .tied = Tied
load-balancing-param-hedge-after = Hedging-Verzögerung
    .help = Wie lange der Balancer auf den ersten Versuch wartet, bevor er die Kopie sendet.
load-balancing-param-maxconn = Verbindungen pro Backend
    .help = Höchstzahl aktiver Anfragen eines Balancers an ein Backend (HAProxy maxconn). Weitere warten im Balancer. 0 bedeutet kein Limit.
load-balancing-param-preserve-affinity = Affinität beibehalten
    .help = Wählt ein Hash oder eine Sticky Session ein Backend an seinem Verbindungslimit, wartet die Anfrage auf dieses Backend (HAProxy hash-preserve-affinity). Ist das aus, geht sie wie in NGINX an ein anderes.
load-balancing-param-queue-max = Maximale wartende Anfragen
    .help = Wie viele Anfragen in einem Balancer warten dürfen (Envoy max_pending_requests). Weitere werden abgelehnt. 0 bedeutet kein Limit.
load-balancing-param-queue-timeout = Queue-Timeout
    .help = Wie lange eine Anfrage im Balancer warten darf (HAProxy timeout queue). 0 bedeutet kein Limit.
load-balancing-param-max-open = Circuit Breaker
    .help = Höchstzahl aktiver Anfragen in einem Balancer (Envoy max_requests: 1024). Weitere werden sofort abgelehnt. 0 bedeutet kein Limit.
load-balancing-param-slow-start = Slow Start
    .help = Wie lange ein neues oder zurückgekehrtes Backend bei gewichteten Algorithmen bis zum vollen Gewicht braucht (HAProxy slowstart). 0 schaltet Slow Start ab.
load-balancing-param-slow-start-least = Mindestgewicht bei Slow Start
    .help = Anteil seines Gewichts, mit dem ein Backend beginnt (Envoy min_weight_percent: 10).
    .unit = %
load-balancing-param-sticky = Sticky Sessions
    .help = Hält jeden Client wie ein Session-Cookie bei seinem ersten Backend, solange es verfügbar ist. An seinem Verbindungslimit entscheidet „Affinität beibehalten“, ob Anfragen darauf warten.
    .off = Aus
    .client = Pro Client
load-balancing-param-product = Produkt
    .help = Erklärungen nennen Einstellungen wie dieses Produkt und schlagen nur vor, was es bietet. Ein Preset setzt den Wert. Er ändert den Lauf nicht.
    .generic = Generisch
    .nginx = NGINX
    .haproxy = HAProxy
    .envoy = Envoy
load-balancing-param-balancers = Balancer
    .help = Wie viele Balancer sich den Traffic teilen. Jeder sieht nur seine eigenen aktiven Anfragen.
load-balancing-param-view-sync = Intervall des Lastabgleichs
    .help = Wie oft Balancer die Zahl ihrer aktiven Anfragen pro Backend austauschen. 0 bedeutet nie.
load-balancing-param-routers = Vorgelagerte Router
    .help = Router, die Clients auf die Balancer verteilen. Bei 0 verbindet sich jeder Client direkt mit einem Balancer.
load-balancing-param-spread = Hashing der Router
    .help = ECMP nimmt den Hash des Clients modulo der Zahl aktiver Balancer, sodass bei einem Ausfall die meisten Clients wechseln. Mit einer Maglev-Tabelle sind es wenige.
    .ecmp = ECMP
    .maglev = Maglev
load-balancing-param-front-check = Health-Check-Intervall der Router
    .help = Wie oft Router die Balancer prüfen. Ein Balancer, der zwei Checks in Folge verpasst, erhält keinen Traffic.
load-balancing-param-fan-out = Fan-out
    .help = Teilt jede Anfrage in so viele Teilanfragen, die einzeln verteilt werden. Die Antwort wartet auf alle.
load-balancing-param-databases = Gemeinsame Datenbank
    .help = Bei 1 fragt jede Anfrage zusätzlich eine gemeinsame Datenbank ab. Sie belegt ihren Worker, während sie wartet.
load-balancing-param-database-service = Abfragedauer
    .help = Wie lange die Datenbank für eine Abfrage braucht.
load-balancing-param-database-workers = Worker der Datenbank
    .help = Wie viele Abfragen die Datenbank gleichzeitig bearbeitet.
load-balancing-param-ranking = Implementierung
    .help = Bei gleichen Gewichten wählen HAProxy und NGINX das am wenigsten belastete Backend, Envoy das bessere von zwei zufälligen. Sonst bevorzugt HAProxy freie Backends, NGINX teilt die Last durch das Gewicht, und Envoy senkt jedes Gewicht mit der Last.
    .haproxy = HAProxy
    .nginx = NGINX
    .envoy = Envoy
load-balancing-param-choices = Anzahl der Kandidaten
    .help = Wie viele verschiedene Backends pro Anfrage gezogen werden.
load-balancing-param-ewma-decay = Abklingzeit
    .help = Zeitkonstante des gleitenden Mittels (Finagle: 10 s). Danach hat ein Messwert etwa zwei Drittel seines Gewichts verloren.
load-balancing-param-hash-on = Hash-Schlüssel
    .help = Ob der angefragte Schlüssel oder die Identität des Clients gehasht wird.
    .key = Schlüssel
    .client = Client
load-balancing-param-points = Virtuelle Knoten
    .help = Wie viele Positionen ein Backend pro Gewichtseinheit im Hash-Ring hat.
load-balancing-param-load-bound = Balance-Faktor
    .help = Begrenzt die aktiven Anfragen eines Backends auf diesen Prozentsatz des Mittels (HAProxy hash-balance-factor). 0 bedeutet kein Limit.
    .unit = %
load-balancing-param-table-size = Größe der Tabelle
    .help = Zahl der Tabelleneinträge, eine Primzahl. Eine größere Tabelle verteilt gleichmäßiger und verschiebt weniger Schlüssel.
load-balancing-param-broken =
    .help = Baut einen Bug ein: Der Balancer wählt weiter ausgeschlossene Backends oder zählt Versuche nach dem Timeout weiter als aktiv.
    .left_out_chosen = Wählt ausgeschlossene Backends
    .leak = Zählt Timeouts als aktiv
load-balancing-series-finished = fertig bearbeitet
    .name = Von Backends bearbeitete Anfragen
load-balancing-series-answered = nützlich
    .name = Für Clients erfolgreiche Anfragen
load-balancing-series-tries = Versuche
    .name = An Backends gesendete Versuche
load-balancing-series-requests = Anfragen
    .name = Von Load Balancern empfangene Anfragen
load-balancing-series-imbalance = Höchste zu mittlerer Last
    .unit = ×
load-balancing-series-open-requests = aktiv
    .name = Aktive Anfragen in Backends
load-balancing-series-waiting = wartend
    .name = Wartende Anfragen in Load Balancern
load-balancing-series-ejected = Ausgeschlossene Backends
load-balancing-lane-ejected = Ausgeschlossen
load-balancing-action-add-node = Backend aufnehmen
load-balancing-action-decommission = Auslaufen lassen
    .short = Auslaufen
load-balancing-preset-nginx = NGINX 1.31
    .summary = Ein Fehlschlag sperrt ein Backend für 10 s. Verbindungsfehler und Timeouts werden am nächsten Backend wiederholt.
load-balancing-preset-haproxy = HAProxy 3.2
    .summary = Prüft jedes Backend alle 2 s. Nur Verbindungsfehler werden wiederholt, am selben Backend.
load-balancing-preset-envoy = Envoy 1.39
    .summary = Fünf Fehler in Folge schließen ein Backend aus, bis zu 10 % des Clusters. Es gibt keine Retries, und das Timeout beträgt 15 s.
load-balancing-promise-answers = Einzelne Anfragen können fehlschlagen, aber kein Totalausfall dauert länger als 10 s.
load-balancing-promise-ejects-all = Eine Serie von Fehlern kann alle Backends aus der Rotation nehmen. Dann schlagen Anfragen fehl, bis eines zurückkehrt.
load-balancing-promise-survives-ejects-all = Wird ein defektes Backend aus der Rotation genommen, kann das die anderen überlasten, bis keines mehr übrig ist.
load-balancing-promise-survives-small-pool = Ein defektes Backend bleibt in der Rotation, weil schon ein einziger Ausschluss max_ejection_percent überschreiten würde.
load-balancing-promise-survives-with-checks = Ein defektes Backend wird nach wenigen Fehlschlägen aus der Rotation genommen.
load-balancing-promise-survives-without-checks = Ohne Health Checks erhält ein ausgefallenes Backend weiter seinen Anteil der Anfragen.
load-balancing-promise-tried-again = Eine Anfrage, die an einem Backend fehlschlägt, wird wiederholt.
load-balancing-promise-tried-once = Eine Anfrage, deren Backend während der Bearbeitung ausfällt, wird nicht wiederholt.

chart-work = Arbeit
chart-attempts = Versuche
chart-open = Aktive Anfragen
value-retries = Retries
value-second-copies = Hedged Requests
value-shed = Abgewiesene Anfragen
value-tries-per-request = Versuche pro Anfrage
value-wasted-share = Anteil vergeblicher Arbeit
role-balancer = Balancer
role-backend = Backend
role-front-router = Frontend-Router
role-database = Gemeinsame Datenbank
lb-choice-turn = wählt { $c }, das als Nächstes an der Reihe ist
lb-choice-weight = wählt { $c } (Gewicht { $w }) per gewichtetem Round Robin
lb-choice-random = wählt { $c } zufällig (verfügbare Backends: { $n })
lb-choice-weighted-random = wählt { $c } zufällig, mit Wahrscheinlichkeit { $share } %
lb-choice-least = wählt { $c }, das Backend mit der geringsten Last, mit { $q ->
        [one] { $q } aktiven Anfrage
       *[other] { $q } aktiven Anfragen
    } (verfügbare Backends: { $n })
lb-choice-share = vergleicht Last und Gewicht und wählt { $c } mit { $q ->
        [one] { $q } aktiven Anfrage
       *[other] { $q } aktiven Anfragen
    } (verfügbare Backends: { $n })
lb-choice-time = wählt { $c } wegen der kürzesten erwarteten Antwortzeit, { $t } (verfügbare Backends: { $n })
lb-choice-two = vergleicht die aktiven Anfragen von { $a } und { $b } ({ $qa } { $cmp } { $qb }) und wählt { $c }
lb-choice-few = prüft { $n ->
        [one] { $n } Backend
       *[other] { $n } Backends
    } und wählt { $c } mit { $q ->
        [one] { $q } aktiven Anfrage
       *[other] { $q } aktiven Anfragen
    }
lb-choice-ewma = vergleicht die erwartete Latenz von { $a } und { $b } ({ $ta } { $cmp } { $tb }) und wählt { $c }
lb-choice-idle = wählt { $c } aus der Idle-Queue
lb-choice-none-idle = wählt { $c } zufällig, weil die Idle-Queue leer ist
lb-choice-source = wählt { $c } nach dem Hash der Client-Adresse (verfügbare Backends: { $n })
lb-choice-key = wählt { $c } nach dem Hash des angefragten Schlüssels (verfügbare Backends: { $n })
lb-choice-ring = wählt { $c }, das nächste Backend auf dem Hash-Ring
lb-choice-ring-full = überspringt { $n ->
        [one] { $n } volles Backend
       *[other] { $n } volle Backends
    } auf dem Hash-Ring und wählt { $c } (Anfragelimit pro Backend: { $bound })
lb-choice-maglev = wählt { $c } nach Eintrag { $e } der Lookup-Tabelle
lb-choice-sticky = schickt { $client } wegen der Sticky Session wieder zu { $c }
lb-left-out = { $node } ist nach { $fails ->
        [one] { $fails } Fehlschlag
       *[other] { $fails } Fehlschlägen
    } für { $span } gesperrt
lb-returned = { $node } ist wieder in der Rotation
lb-ejected = { $node } ist nach { $errors ->
    [one] { $errors } Fehlschlag
   *[other] { $errors } Fehlschlägen in Folge
 } ausgeschlossen
lb-outlier-rate = { $node } wird ausgeschlossen, weil seine Erfolgsrate von { $rate } % unter { $least } % liegt
lb-back-in = { $node } ist nicht mehr ausgeschlossen
lb-check-down = { $node } ist down: { $fall ->
        [one] { $fall } Health Check
       *[other] { $fall } Health Checks in Folge
    } fehlgeschlagen
lb-check-dead = { $node } ist down: Der erste Health Check ist fehlgeschlagen
lb-check-up = { $node } ist wieder up: { $rise ->
        [one] { $rise } Health Check
       *[other] { $rise } Health Checks in Folge
    } bestanden
lb-panic = Panikmodus: Zu wenige Backends sind gesund, daher erhalten alle Anfragen
lb-none-left = hat kein verfügbares Backend
lb-breaker = lehnt eine Anfrage ab, weil schon { $limit ->
        [one] { $limit } Anfrage aktiv ist
       *[other] { $limit } Anfragen aktiv sind
    }
lb-balancer-full = lehnt eine Anfrage ab, weil schon { $limit ->
        [one] { $limit } Anfrage wartet
       *[other] { $limit } Anfragen warten
    }
lb-queue-timeout = bricht eine wartende Anfrage per Timeout ab
lb-request-timeout = bricht eine Anfrage nach { $span } per Timeout ab
lb-no-connection = erreicht das Timeout beim Verbinden mit { $node }
lb-timeout = erreicht das Timeout beim Warten auf { $node }
lb-backend-lost = verliert die Verbindung zu { $node } mit { $count ->
        [one] { $count } laufenden Anfrage
       *[other] { $count } laufenden Anfragen
    }
lb-joined = { $node } kommt dazu
lb-left = { $node } bekommt keine Anfragen mehr
lb-backup-serves = wechselt auf das Backup { $node }
lb-primary-serves = wechselt von den Backups zurück auf { $node }
lb-drains = { $node } beginnt mit dem Draining
lb-draining = läuft aus
lb-fails-fast = { $node } liefert ab jetzt Fehler
lb-answers-errors = liefert Fehler
phrase-lb-failing = { $node } liefert Fehler
lb-queue-full = { $node } lehnt eine Anfrage ab, weil seine Warteschlange ({ $limit }) voll ist
lb-front-changed = { $node } verteilt jetzt auf { $live } Balancer, wodurch { $moved } von { $all } Clients umziehen
lb-warning-fan-out = Jede Anfrage hat { $parts } Teilanfragen, aber der Circuit Breaker steht auf { $limit }. Daher schlägt jede Anfrage fehl.
lb-open = aktive Anfragen
lb-waiting = warten auf ein Backend
lb-open-by-backend = aktiv pro Backend
lb-share-and-ideal = Ist- und Soll-Anteil
lb-requests = Anfragen
lb-tries = Versuche
lb-retries = Retries
lb-retries-forbidden = verweigerte Retries
lb-second-copies = Hedged Requests
lb-given-up = aufgegebene Versuche
lb-failed = fehlgeschlagen
lb-shed = abgelehnt
lb-late = verspätete Antworten
lb-served = bedient
lb-errors = Fehler
lb-turned-away = abgelehnt
lb-stopped = abgebrochen
lb-waits-for-database = warten auf die Datenbank
lb-forwarded = weitergeleitet
lb-flows-moved = umgezogene Clients
lb-flows-by-balancer = Clients pro Balancer
invariant-left-out-unused = Ausschluss defekter Backends
invariant-open-counted = Zählung aktiver Anfragen
invariant-survives-backend-failure = Entfernen ausgefallener Backends
lb-ejection-pending = { $backend } schlägt weiter fehl, und { $node } schickt ihm noch Anfragen, aber die Zeit, die die Health Checks brauchen dürfen, ist noch nicht um.
breach-lb-failing = { $node } lässt { $backend } nach { $count } erfolglosen Anfragen in Folge in der Rotation
breach-lb-failing-limit = { $node } lässt { $backend } nach { $count } erfolglosen Anfragen in Folge in der Rotation. Ein Ausschluss würde max_ejection_percent überschreiten, also { $percent } % bei einer Poolgröße von { $total }
breach-lb-failing-panic = { $node } lässt { $backend } nach { $count } erfolglosen Anfragen in Folge in der Rotation. Weniger als { $percent } % der Backends sind gesund, daher ignoriert der Panikmodus die Health Checks
breach-lb-failing-undetected = { $node } lässt { $backend } nach { $count } erfolglosen Anfragen in Folge in der Rotation. Kein Health Check hat das Backend als ausgefallen markiert
breach-lb-left-out = { $node } wählt weiter { $backend }, obwohl ein Health Check es ausgeschlossen hat
breach-lb-open = { $node } zählt { $counted ->
        [one] { $counted } aktive Anfrage
       *[other] { $counted } aktive Anfragen
    } bei { $backend }, tatsächlich sind es { $under_way }

kind-forward = Weitergeleitete Anfrage
kind-idle = Untätig
kind-probe = Sonde
kind-probe-answer = Antwort auf die Sonde
kind-register = Anmeldung
kind-view = Sicht

scene-lb-clients = Clients
scene-lb-front-tier = Front-Tier
scene-lb-balancers = Load-Balancer
scene-lb-pool = Backend-Pool
scene-lb-backends = Backends
    .tray = { $who } hat { $what }.
scene-lb-router = Router
scene-lb-balancer = Balancer
scene-lb-backend = Backend
scene-lb-backup = Backup
scene-lb-standby = in Reserve
scene-lb-database = Datenbank
scene-lb-ejected = ausgeschlossen
scene-lb-ejected-by = bei { $count } von { $total } gesperrt
scene-lb-unanswered = { $count } ohne Antwort
scene-lb-still-in-rotation = noch in Rotation
scene-lb-failing = { $count ->
    [0] liefert nur Fehler
   *[other] nur Fehler, { $count } pro Sekunde
}
scene-lb-overloaded = überlastet, { $abandoned } von { $total } aufgegeben
scene-lb-no-database = keine Datenbank
scene-lb-out-of-service = nicht in Betrieb
scene-lb-draining = wird geleert
scene-lb-full = Queue voll, { $count } warten
scene-lb-cold = kalter Cache, { $count } in der Queue
scene-lb-blocked = wartet auf db1, { $count } in der Queue
scene-lb-queued = { $count } in der Queue
    .remark = { "" }
scene-lb-slow-request = langsame Anfrage, { $time }
scene-lb-serving = bearbeitet { $count }
    .remark = { "" }
scene-lb-idle = frei
    .status = Derzeit ist { $who } im Leerlauf.
scene-lb-panic = Panikmodus
scene-lb-no-backend = kein Backend übrig
scene-lb-parts = hat { $count } von { $total } Teilen
scene-lb-open = { $count } offen
scene-lb-moved-to = jetzt bei { $node }
scene-lb-busy-client = { $percent } % der Last
scene-lb-share-of-requests = { $percent } % der Anfragen
scene-lb-percent = { $percent } %
scene-lb-hedged-copy = zweite Kopie
scene-lb-original = Original
scene-lb-clients-moved = Clients umgezogen
scene-lb-in-rotation = In Rotation
scene-lb-hedged-requests = Zweite Kopien
scene-lb-longest-wait = Älteste Anfrage
scene-lb-queues = Wo die Anfragen sind
    .amount = { $count ->
        [one] { $count } Anfrage
       *[other] { $count } Anfragen
    }
    .lost = fehlgeschlagen oder aufgegeben
scene-lb-with-shares = mit ihrem Anteil am Traffic
scene-lb-scale =
    { $count ->
        [one] ein Quadrat ist eine Anfrage
       *[other] ein Quadrat sind { $count } Anfragen
    }
scene-lb-legend-serving = In Bearbeitung
scene-lb-legend-queued = In der Queue
scene-lb-legend-failed = Fehler oder aufgegeben
scene-lb-legend-unanswered = Kommt nicht an
scene-lb-views = Was jeder Balancer glaubt
scene-lb-views-load = offene Anfragen pro Backend
    .view = Laut { $who } ist die Zahl aktiver Anfragen auf { $place } { $what }.
scene-lb-views-health = Zustand der Backends
scene-lb-actual = Tatsächlich
    .view = Der tatsächliche Wert für { $place } ist { $what }.
scene-lb-legend-actual = Tatsächliche Last
    .spoken = { "" }
scene-lb-legend-stale = Zahl viel zu niedrig
scene-lb-legend-failures = Gezählte Fehler
scene-lb-legend-ejected = Ausgeschlossen
scene-lb-routing = Der Balancer jedes Clients
    .ranges = { $count ->
        [one] { $count } Client
       *[other] { $count } Clients
    }
scene-lb-scale-clients =
    { $count ->
        [one] eine Zelle ist ein Client
       *[other] eine Zelle sind { $count } Clients
    }
scene-lb-before = Vorher
    .keys = Vorher hatte { $what } { $place }.
scene-lb-now = Jetzt
    .keys = Jetzt hat { $what } { $place }.
scene-lb-moved = Umgezogen
    .keys = { $state ->
        [missing] Für { $place } ist der Balancer derselbe.
       *[other] Für { $place } hat der Balancer gewechselt.
    }
scene-lb-legend-moved = Zu anderem Balancer umgezogen
scene-lb-legend-dead-balancer = Balancer ausgefallen
scene-lb-hashed-clients = Welches Backend jeder Client nutzt
scene-lb-hashed-by = { $algorithm ->
    [maglev] der Hash des Clients wählt einen Eintrag der Tabelle
    [bounded_hash] das nächste auf dem Ring, außer es ist an seiner Lastgrenze
   *[source_hash] der Hash des Clients modulo die Zahl der Backends
}
scene-lb-modulo-moves =
    { $count ->
        [one] mit Hash modulo N wäre 1 Client umgezogen
       *[other] mit Hash modulo N wären { $count } Clients umgezogen
    }
scene-lb-client-count = { $count ->
    [one] 1 Client
   *[other] { $count } Clients
}
scene-lb-stayed-count = { $count } geblieben
    .spoken = { "" }
scene-lb-moved-count = { $count } umgezogen
    .spoken = { "" }
scene-lb-legend-stayed = Geblieben
    .spoken = { "" }
    .version = { $who } bedient { $what }.
scene-lb-legend-arrived = Umgezogen
    .version = { $who } hat { $label } übernommen.
scene-lb-legend-departed = Vorher hier
    .version = { $who } bedient { $label } nicht mehr.
scene-lb-legend-stranded = Backend nicht erreichbar
    .spoken = { "" }
    .version = { $who } ist nicht erreichbar, bekommt aber noch die Anfragen von { $what }.
scene-lb-retrying =
    { $count ->
        [one] wiederholt { $count } Anfrage
       *[other] wiederholt { $count } Anfragen
    }
scene-lb-being-retried = In Wiederholung
scene-lb-past-slowdown = eine Verlangsamung von { $nodes } für { $length } endete vor { $ago }
scene-lb-overdue = Fällig, nicht gesendet
scene-lb-paced = jeder Client wartet auf seine letzte Antwort
scene-lb-not-measured = etwa { $count }, und kein Client misst diese Wartezeit
scene-lb-behind-schedule = { $time } im Rückstand
