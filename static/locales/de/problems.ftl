# Errors in a scenario or in an edit to a run. Each is a lowercase clause that follows the path of a field.

problem-other = { $why }
problem-missing = dieses Feld ist erforderlich

## The document as a whole

problem-bytes = das Dokument ist mit { $size } Bytes zu groß
problem-syntax = ungültiges JSON in Zeile { $line }, Spalte { $column }
problem-blank = das Dokument ist leer
problem-yaml = das sieht nach YAML aus, hier ist aber JSON nötig; öffne YAML als Datei
problem-fence = Zeile { $line } begrenzt einen Markdown-Codeblock; behalte nur das JSON im Block
problem-open-comment = der Kommentar ab Zeile { $line }, Spalte { $column } wird nie mit */ geschlossen
problem-hash-comment = der Kommentar in Zeile { $line }, Spalte { $column } beginnt mit #; verwende stattdessen //
problem-quotes = in Zeile { $line }, Spalte { $column } steht ein falsches Anführungszeichen; JSON braucht gerade doppelte (")
problem-no-object = ein Szenario muss ein JSON-Objekt sein
problem-deep = Listen und Objekte sind zu tief verschachtelt
problem-version = das ist keine gültige Formatversion
problem-newer-version = Formatversion { $version } braucht ein neueres netsplit; dieses unterstützt Versionen bis { $here }

## Values

problem-is-value = { $value } ist hier nicht gültig
problem-is-number = die Zahl { $value } ist hier nicht gültig
problem-is-text = der String „{ $value }“ ist hier nicht gültig
problem-is-list = diese Liste ist hier nicht gültig
problem-is-object = ein Objekt ist hier nicht gültig
problem-range = { $value } liegt außerhalb des erlaubten Bereichs
problem-simulated-range = { $value } liegt außerhalb des Bereichs, den netsplit simuliert
problem-zero = 0 bedeutet im echten Produkt etwas anderes als in diesem Modell; für die Bedeutung im Modell setze stattdessen „{ $name }“
problem-entries = die Liste darf nicht die Länge { $size } haben
problem-long = der Text ist zu lang
problem-empty = der Name ist leer
problem-percentiles = nötig sind "{ $name }" und genau ein höheres Perzentil
problem-falls = die Quantile müssen aufsteigend sortiert sein
problem-below = „max“ ist kleiner als „min“

## Names. $what is one of the "problem-a-…" nouns below.

problem-unknown = { $what } „{ $name }“ ist nicht bekannt
problem-not-modeled = Parameter „{ $name }“ ist nicht bekannt; unter diesem Namen wird er nicht modelliert
problem-directive-unmodeled = „{ $name }“ gibt es in { $product }, aber netsplit modelliert es nicht
problem-directive-unmodeled-near = „{ $name }“ gibt es in { $product }, aber netsplit modelliert es nicht; am nächsten kommt die Einstellung „{ $near }“
problem-directive-ambiguous = mehrere Blöcke haben eine Einstellung namens „{ $name }“; ergänze den Namen des Blocks
problem-directive-algorithm = „{ $name }“ gilt nicht für den Algorithmus „{ $algorithm }“
problem-directive-conflict = eine andere Einstellung gibt „{ $name }“ einen anderen Wert
problem-directive-one-node = diese Einstellungen wählen einen Algorithmus, der für alle Knoten derselbe ist; verschiebe sie nach „params“
problem-unknown-near = { $what } „{ $name }“ ist nicht bekannt; meinst du „{ $near }“?
problem-newer = { $what } „{ $name }“ braucht ein neueres netsplit
problem-set-twice = „{ $name }“ wird schon durch „{ $first }“ gesetzt
problem-no-node = es gibt keinen Knoten „{ $name }“
problem-no-node-near = es gibt keinen Knoten „{ $name }“; meinst du „{ $near }“?
problem-a-field = Feld
problem-a-parameter = Parameter
problem-a-choice = Option
problem-a-pattern = Muster
problem-an-algorithm = Algorithmus
problem-a-preset = Voreinstellung
problem-a-role = Rolle
problem-a-part = Komponente
problem-an-endpoint = Endpunkt
problem-a-system = System
problem-a-step = Schrittart
problem-a-zone = Zone
problem-a-button = Schaltfläche
problem-a-number = Zahl
problem-a-chart = Diagramm
problem-a-story = Geschichte
problem-a-board = Schaubild
problem-a-true-series = Vergleichsreihe
problem-a-branch = Zweig
problem-a-promise = Garantie
problem-a-grade = Bewertung
problem-an-event = Ereignis
problem-an-action = Aktion
problem-an-operation = Operation
problem-a-tool = Werkzeug
problem-a-fault = Störungsart
problem-a-message = Nachrichtentyp
problem-a-distribution = Verteilung

## Zones, links and the workload

problem-zone-twice = eine andere Zone heißt schon so
problem-placed = dieser Knoten ist schon in einer Zone
problem-one-end = eine Verbindung muss zwei verschiedene Knoten verbinden
problem-bucket-order = die Bucket-Grenzen müssen positiv und aufsteigend sein
problem-rule-count = es gibt insgesamt { $size } Regeln
problem-alert-field = nur eine Alert-Regel darf dieses Feld haben
problem-label-name = dieser Name ist nicht erlaubt
problem-rule-kind = eine Regel muss entweder eine Alert-Regel oder eine Recording Rule sein
problem-stop = die Last endet, bevor sie beginnt
problem-warm-up = die Aufwärmphase umfasst den ganzen Lauf, sodass nichts gemessen würde
problem-no-rate = eine Open-Loop-Last braucht eine Anfragerate

## Faults, actions and branches. $kind is the id of a fault or action, such as "crash".

problem-no-twins = dieses System kann keine byzantinischen Knoten haben
problem-twin-target = nur ein namentlich genannter Server kann byzantinisch sein
problem-twin-twice = dieser Server ist bereits byzantinisch
problem-at-once = „{ $kind }“ ist ein einmaliges Ereignis und kann keine Dauer haben
problem-aim = „{ $kind }“ akzeptiert „{ $name }“ nicht als Ziel
problem-no-target = „{ $kind }“ braucht ein Ziel
problem-targets = „{ $name }“ legt das Ziel dieser Störung schon fest
problem-named = dieser Knoten ist mehrfach aufgeführt
problem-no-one = für „{ $kind }“ lässt sich kein Knoten angeben
problem-exists = { $name } existiert schon zu Beginn des Laufs
problem-branch-twice = ein anderer Zweig heißt schon so
problem-before-branch = dieser Zeitpunkt liegt vor dem Beginn des Zweigs

## Breakpoints, story moments and lessons

problem-places = eine Bedingung braucht genau einen Auslöser
problem-needs = dieses Feld ist zusammen mit „{ $name }“ erforderlich
problem-alone = dieses Feld lässt sich nicht mit „{ $name }“ kombinieren
problem-one-way = eine Metrik-Bedingung braucht entweder „above“ oder „below“
problem-when = ein Moment braucht entweder einen Zeitpunkt oder eine Bedingung
problem-order = dieser Moment liegt vor dem vorherigen
problem-decisive = ein früherer Moment ist schon als entscheidend markiert
problem-over-by-then = der Lauf endet, bevor dieser Schritt beginnt
problem-no-answer = keine Antwort ist als richtig markiert

## Designs

problem-design-both = ein Szenario hat entweder „system“ oder „systems“, aber nicht beides
problem-design-name = „{ $name }“ muss mit einem Kleinbuchstaben beginnen und darf nur Kleinbuchstaben, Ziffern, Unterstriche und innere Bindestriche enthalten
problem-design-reserved = der Name „{ $name }“ ist reserviert
problem-design-name-twice = eine andere Komponente heißt schon so
problem-design-system = „{ $name }“ läuft nur allein, nicht als Komponente eines Entwurfs
problem-design-similar = „{ $name }“ wird nicht simuliert. Die ähnlichste Art von Komponente ist „{ $nearest }“
problem-design-field = eine Komponente der Art „{ $system }“ hat kein Feld „{ $name }“
problem-design-in-params = „{ $name }“ ist ein Parameter und gehört deshalb in „params“
problem-design-beside-params = „{ $name }“ ist ein Feld der Komponente und gehört deshalb neben „params“, nicht hinein
problem-design-service-calls = ein Dienst hat kein Feld „calls“; füge stattdessen einen Schritt mit "do": "call" hinzu
problem-design-backends = die Backends eines Load Balancers sind die Instanzen des Dienstes, den er aufruft; setze „nodes“ daher bei diesem Dienst
problem-design-controlled = „{ $name }“ lässt sich in einem Entwurf nicht einstellen, weil es sich aus den verbundenen Komponenten ergibt
problem-design-machine-digit = Maschinen werden automatisch nummeriert, daher darf ihr Präfix nicht auf eine Ziffer enden
problem-design-machine-name = die Maschine „{ $name }“ hieße genauso wie eine Komponente
problem-design-workload = die Last eines Entwurfs kommt von seinen Nutzern; stelle sie in einer Komponente „users“ ein
problem-design-operations = ein Entwurf hat keine vorgegebenen Operationen, weil seine Anfragen von den Nutzern kommen
problem-no-clients = dieses System hat keine Clients, die Operationen senden könnten
problem-design-nodes = jede Komponente eines Entwurfs hat ihre eigene Anzahl an Knoten
problem-design-override = eine Einstellung eines Entwurfs beginnt mit dem Namen einer Komponente und einem Punkt
problem-design-no-step = „{ $name }“ hat keinen Schritt mit dieser Nummer
problem-design-set-twice = „{ $name }“ ist unter zwei Namen gesetzt
problem-design-leader = „{ $name }“ ändert sich während des Laufs, daher können sich nur Störungen und Aktionen darauf beziehen
problem-design-process = „{ $name }“ ist eine Komponente oder Maschine, hier wird aber ein einzelner Prozess gebraucht
problem-design-action = „{ $kind }“ lässt sich nicht auf „{ $name }“ anwenden
problem-design-parts = der Entwurf hat { $size } Komponenten, erlaubt sind höchstens { $max }
problem-design-endpoint-twice = ein anderer Endpunkt dieses Dienstes heißt schon so
problem-design-steps-and-endpoints = ein Dienst hat entweder „steps“ oder „endpoints“; verschiebe diese Schritte in einen Endpunkt
problem-design-empty-mix = alle Gewichte sind 0, daher können die Nutzer keinen Endpunkt aufrufen
problem-design-regions = ein globaler Balancer nennt die Komponenten, die er aufruft, unter „regions“
problem-design-calls = die wiederholten Schritte würden etwa { $size } Aufrufe machen, erlaubt sind höchstens { $max }; senke die Rate oder die Anzahl der Wiederholungen oder verkürze den Lauf
problem-design-steps = { $name } kann höchstens { $max } Schritte haben
problem-design-size = die Komponenten haben zusammen { $size } Knoten, erlaubt sind höchstens { $max }
problem-design-requests = die Nutzer würden einschließlich Lastspitzen etwa { $size } Anfragen senden, erlaubt sind höchstens { $max }; senke ihre Rate, mache die Spitzen niedriger oder kürzer oder verkürze den Lauf
problem-design-consumers = { $size } Dienstinstanzen konsumieren aus dieser Queue, sie unterstützt aber höchstens { $max } Consumer

## Connections in a design. $from and $to are the titles of parts.

problem-wire-call = { $from } kann { $to } nicht aufrufen; nur ein Dienst, ein Load Balancer, ein CDN oder eine externe API nimmt Aufrufe an
problem-wire-backends = { $to } ist kein Dienst, daher kann { $from } keine Anfragen auf seine Instanzen verteilen
problem-wire-pods = { $to } ist kein Dienst und lässt sich deshalb nicht auf { $from } deployen
problem-wire-deployed = { $to } läuft auf { $cluster }, deshalb kann { $from } den Dienst nicht direkt aufrufen
problem-design-replicas = { $name } läuft auf { $cluster }; stelle die Anzahl der Pods dort mit „replicas“ ein
problem-wire-topic = { $to } ist kein Kafka, deshalb kann { $from } dort weder lesen noch schreiben
problem-wire-job = { $from } kann { $to } nicht aufrufen; setze eine Kafka-Komponente dazwischen
problem-design-job-topics = ein Stream-Prozessor hat kein Feld „{ $name }“; nenne seine Kafka-Komponenten stattdessen in „reads_from“ und „writes_to“
problem-wire-store = { $to } ist keine Datenbank, daher kann { $from } dort weder lesen noch schreiben
problem-wire-cache = { $to } ist kein Cache, daher kann { $from } dort keine Schlüssel nachschlagen oder invalidieren
problem-wire-queue = { $to } ist keine Queue, daher kann { $from } dort keine Nachrichten veröffentlichen oder konsumieren
problem-wire-passive = { $from } beantwortet Anfragen nur und kann keine an { $to } senden
problem-wire-consumer = { $to } ist kein Dienst und kann daher keine Nachrichten von { $from } konsumieren
problem-wire-calls-consumer = { $to } kann nicht zugleich aus einer Queue konsumieren und Aufrufe von { $from } annehmen
problem-wire-consume-first = { $from } kann nur aus einer Queue konsumieren, und nur im ersten Schritt
problem-wire-two-consumers = { $first } konsumiert schon aus { $to }, und diese Queue stellt jede Nachricht nur einem Consumer zu; { $from } braucht eine eigene Queue mit denselben Nachrichten, oder beide nutzen ein Kafka-Topic
problem-wire-two-jobs = { $first } liest schon aus { $to }, und netsplit simuliert einen Job pro Topic; { $from } braucht ein eigenes Topic mit denselben Nachrichten
problem-wire-fallback = { $to } kann nicht das Ausweichziel sein, weil es eine andere Art von Komponente ist als das Ziel des Schritts
problem-wire-same-fallback = { $to } kann nicht sein eigenes Ausweichziel sein
problem-wire-same-dead-letters = { $to } kann nicht die eigene Dead-Letter-Queue sein
problem-wire-dead-letter-attempts = { $from } braucht ein Limit für die Versuche (max_attempts), sonst geht nie eine Nachricht an { $to }
problem-wire-lag-topic = { $from } kann nur als Kafka-Consumer nach dem Lag skalieren, und { $to } ist kein Kafka-Topic
problem-wire-lag-group = { $from } kann nur in einer Consumer Group nach dem Lag skalieren; setze die Zuweisung der Partitionen (sharing) von { $to } auf „eager“, „cooperative“ oder „consumer“
problem-wire-miss = dieser Schritt von { $from } läuft nur nach einem Cache-Miss, aber kein früherer Schritt fragt einen Cache ab
problem-wire-marked = dieser Schritt von { $from } läuft nur, wenn ein Marker gefunden wurde, aber kein früherer Schritt sucht danach
problem-wire-two-phase = Two-Phase Commit erfordert den Aufruf einer externen API ohne Ausweichziel
problem-wire-server = { $to } hat keinen Server mit der Nummer { $number }
problem-wire-shard = es gibt keinen Shard { $number }, weil die Anzahl der Shards { $count } ist; erhöhe zuerst „shards“
problem-wire-cycle = die Verbindungen bilden einen Zyklus, sodass eine Anfrage nie enden würde: { $cycle }

## Edits to a run

problem-over = der Lauf endet vor diesem Zeitpunkt
problem-no-fault = diese Störung gibt es nicht
problem-branches = der Lauf hat schon die maximale Anzahl an Zweigen
problem-no-compare = dieses Szenario definiert keinen Vergleich
problem-no-branch = diesen Zweig gibt es nicht
problem-no-algorithm = es gibt keinen Algorithmus „{ $name }“ in „{ $pattern }“
problem-not-there = eine Bedingung betrifft etwas, das es in diesem Lauf nicht gibt

problem-search-promise = Dieses System hat keine Garantie oder Invariante „{ $name }“. Zur Auswahl stehen: { $accepted }.
problem-search-fault = „{ $name }“ ist keine Fehlerart. Zur Auswahl stehen: { $accepted }.
problem-search-no-faults = Keiner der gewählten Fehler wirkt sich auf dieses Szenario aus. Zur Auswahl stehen: { $accepted }.
problem-shrink-nothing = Dieser Lauf verletzt keine Garantie, daher gibt es nichts zu vereinfachen.
problem-shrink-holds = Dieser Lauf verletzt „{ $name }“ nicht, daher gibt es nichts zu vereinfachen.
search-note-eventual = Kein endlicher Lauf kann Eventual Consistency verletzen, denn abweichende Replikate könnten später noch konvergieren.
search-note-assumption = { $name }: Das Szenario selbst verletzt bei { $time } eine Annahme, daher zählen spätere Verletzungen nicht.
problem-not-with-code = das ist nicht verfügbar, wenn die Knoten eigenen Code ausführen
problem-no-final-reads = der Lauf endet vor den abschließenden Lesezugriffen der Clients

## Recordings

problem-recording-fixed = eine Aufzeichnung echter Prozesse lässt sich nur abspielen. Für andere Störungen, Einstellungen oder Seeds muss `netsplit maelstrom test` erneut laufen
problem-recording-missing = dieser Lauf ist eine Aufzeichnung echter Prozesse und passt nicht in einen Link. Er lässt sich nur aus seiner Datei recording.jsonl öffnen
problem-recording-line = Zeile { $line } der Aufzeichnung ist beschädigt oder fehlt
problem-recording-checksum = die Aufzeichnung ist unvollständig oder wurde bearbeitet
problem-recording-version = diese Aufzeichnung stammt aus einer anderen Version von netsplit. Öffne sie mit der damaligen Version oder wiederhole den Test
problem-search-clients-stopped = Zu diesem Zeitpunkt senden die Clients keine Anfragen mehr. Die Suche muss früher beginnen.
problem-objective = ein Ziel besteht aus einer Metrik, "<" und einem Grenzwert
problem-objective-metric = die Metrik des Ziels ist unbekannt
problem-objective-errors = der Grenzwert muss ein Prozentsatz ab 0.0001% und unter 100% sein
problem-objective-availability = der Grenzwert muss ein Prozentsatz über 0% und bis 99.9999% sein
problem-objective-latency = der Grenzwert muss eine Dauer von 1us bis 1h sein
problem-objective-lag = der Grenzwert muss eine Anzahl von Nachrichten von 1 bis 1000000000 sein
problem-objective-queue = ein Ziel für den Lag nennt eine Warteschlange und keinen Endpunkt
problem-objective-no-queue = der Entwurf hat keine Warteschlange namens "{ $name }"
problem-objective-no-users = der Entwurf hat keine Nutzer namens "{ $name }"
problem-objective-users = "{ $name }" ist eine Gruppe von Nutzern, also steht der Name nach der Metrik
problem-objective-system = nur ein Entwurf mit "systems" kann Ziele haben
problem-wire-no-endpoints = { $to } hat keine Endpunkte
problem-wire-consumer-endpoints = { $from } hat Endpunkte und kann daher nicht aus einer Queue konsumieren; füge einen eigenen Dienst als Consumer hinzu
problem-wire-region = { $to } kann keine Region von { $from } sein; eine Region beginnt mit einem Load Balancer, einem Kubernetes-Cluster oder einem Dienst
problem-wire-region-twice = { $to } ist schon eine Region von { $from }
problem-wire-repeats = zusammen mit seinen Gruppen hat dieser Schritt bis zu { $size } Wiederholungen, erlaubt sind höchstens { $max }
problem-wire-repeated-shard = jede Wiederholung hat ihren eigenen Schlüssel, daher lässt sich ein Schritt für einen Shard nicht wiederholen; wiederhole eine Sequenz mit einem Schritt pro Shard
problem-wire-not-awaited = „{ $name }“ braucht das Ergebnis des Schritts und ist daher weder im Hintergrund möglich noch in einer Gruppe, die nur auf einen Teil ihrer Schritte wartet
problem-wire-two-phase-once = ein Schritt in einem Two-Phase Commit kann weder wiederholt werden noch zu einer optionalen Gruppe gehören
problem-design-endpoint-ambiguous = der Endpunkt "{ $name }" heißt wie ein Schritt des Endpunkts "{ $other }", sodass ihre Einstellungen nicht zu unterscheiden sind; benenne einen der beiden um
problem-design-marked-twice = diese Einstellung ist schon als geschätzt oder gemessen markiert
problem-imported-system = nur ein Entwurf, der "systems" hat, kann aus Traces stammen

## Figures

problem-figure-range = ein Bedienelement hat entweder „to“ oder „min“ und „max“
problem-figure-button = eine Schaltfläche braucht „fault“ oder „action“
problem-figure-claim = es gibt nichts zu prüfen; ergänze „numbers“, „leader“, „holds“ oder „violates“
problem-column-system = eine Spalte kann das System nicht wählen; jedes System bekommt eine Zeile
