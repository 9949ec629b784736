spark = Apache Spark
    .summary = Ein Driver zerlegt einen Batch-Job in Tasks und führt sie auf Executors aus. Stirbt ein Executor, lässt der Driver nur die verlorenen Partitionen neu berechnen.
spark-group-job = Tasks und Daten
spark-group-speculation = Spekulative Ausführung
spark-group-failures = Ausfälle
spark-preset-spark-4 = Spark 4
    .help = Bei spekulativer Ausführung wird ein Task kopiert, sobald 90 % seiner Stage fertig sind und er dreimal so lange läuft wie der Median.
spark-preset-spark-3 = Spark vor 4.0
    .help = Bei spekulativer Ausführung wird ein Task kopiert, sobald 75 % seiner Stage fertig sind und er 1,5-mal so lange läuft wie der Median.
spark-param-job = Job
    .help = Das Wörterzählen hat die Stages Map und Reduce. Der Join liest Orders und Customers, verknüpft sie in Join und summiert in Total den Umsatz jeder Region.
    .word_count = Wörter zählen
    .join = Join
spark-param-cores = Kerne pro Executor
    .help = Wie viele Tasks ein Executor gleichzeitig ausführt (spark.executor.cores).
spark-param-shuffle-service = Externer Shuffle-Service
    .help = Ein eigener Prozess auf jedem Host liefert die Map-Ausgabe aus. Sie überlebt so den Executor, der sie geschrieben hat (spark.shuffle.service.enabled).
spark-param-speculation = Spekulative Ausführung
    .help = Der Driver startet eine Kopie eines langsamen Tasks auf einem anderen Host und nimmt das erste Ergebnis (spark.speculation).
spark-param-repeat = Job wiederholen
    .help = Der Job startet 3 s nach seinem erfolgreichen Ende erneut.
spark-param-map-tasks = Map-Tasks
    .help = Die Zahl der Eingabepartitionen mit je 250 Datensätzen. Beim Join kommt auf je acht davon ein weiterer Task, der die Kunden liest.
spark-param-map-time = Dauer eines Map-Tasks
    .help = Wie lange ein Task für eine Eingabepartition braucht.
spark-param-reduce-tasks = Reduce-Tasks
    .help = Die Zahl der Partitionen nach dem ersten Shuffle (spark.sql.shuffle.partitions). Eine Total-Stage hat ein Viertel davon.
spark-param-reduce-time = Dauer eines Reduce-Tasks
    .help = Wie lange ein Task für einen gleich großen Anteil der Datensätze braucht. Mit doppelt so vielen braucht er doppelt so lange.
spark-param-variation = Streuung der Task-Dauer
    .help = Bei 0,3 braucht jeder Versuch zwischen 30 % weniger und 30 % mehr Zeit als üblich.
spark-param-skew = Anteil des Hot Keys
    .help = Der Anteil der Datensätze mit demselben Wort oder Kunden. Sie landen alle bei einem Reduce-Task.
spark-param-salts = Salts für den Hot Key
    .help = Teilt den Hot Key in so viele Schlüssel auf. Der Join kopiert dann die Zeile dieses Kunden für jeden davon, und das Wörterzählen braucht eine dritte Stage.
spark-param-speculation-quantile = Quantil
    .help = Der Anteil der Tasks einer Stage, der fertig sein muss, bevor einer kopiert wird (spark.speculation.quantile).
spark-param-speculation-multiplier = Multiplikator
    .help = Ein Task gilt als langsam, wenn er so viele Male länger läuft als der Median (spark.speculation.multiplier).
spark-param-speculation-interval = Prüfintervall für langsame Tasks
    .help = Wie oft der Driver nach langsamen Tasks sucht (spark.speculation.interval).
spark-param-speculation-min-runtime = Mindestlaufzeit
    .help = Ein Task wird frühestens nach dieser Laufzeit kopiert (spark.speculation.minTaskRuntime).
spark-param-speculation-efficiency = Effizienz prüfen
    .help = Verarbeitet ein Task seine Datensätze normal schnell, wartet der Driver mit der Kopie doppelt so lange (spark.speculation.efficiency.enabled).
spark-param-task-failures = Maximale Fehlschläge pro Task
    .help = Der Job bricht ab, wenn ein Task so oft fehlgeschlagen ist. Fetch-Fehler zählen nicht mit (spark.task.maxFailures).
spark-param-stage-attempts = Maximale Versuche pro Stage
    .help = Der Job bricht ab, wenn so viele Versuche einer Stage in Folge mit einem Fetch-Fehler enden (spark.stage.maxConsecutiveAttempts).
spark-param-heartbeat = Heartbeat-Intervall
    .help = Wie oft sich ein Executor beim Driver meldet (spark.executor.heartbeatInterval).
spark-param-network-timeout = Netzwerk-Timeout
    .help = Nach dieser Zeit ohne Heartbeat gilt ein Executor als verloren, und nach dieser Zeit ohne Antwort schlägt eine Anfrage fehl (spark.network.timeout).
spark-param-timeout-interval = Prüfintervall für Timeouts
    .help = Wie oft der Driver nach Executors sucht, deren Heartbeats ausbleiben (spark.network.timeoutInterval).
spark-param-fetch-retries = Fetch-Wiederholungen
    .help = Wie oft ein Task einen Fetch nach einem Netzwerkfehler wiederholt (spark.shuffle.io.maxRetries).
spark-param-fetch-retry-wait = Pause zwischen Wiederholungen
    .help = Wie lange ein Task wartet, bevor er einen Fetch wiederholt (spark.shuffle.io.retryWait).
spark-param-executor-startup = Zeit bis zum Ersatz-Executor
    .help = Wie lange der Cluster-Manager braucht, um nach einem Absturz oder Reboot einen neuen Executor zu starten.
spark-param-broken =
    .help = Baut einen Fehler ein, den du finden sollst.
    .commits_every_attempt = Committet die Ausgabe jedes Versuchs
    .counts_late_result = Zählt das späte Ergebnis eines verlorenen Executors
    .skips_lost_blocks = Überspringt unerreichbare Blöcke
spark-series-tasks-running = Laufende Tasks
spark-series-tasks-finished = Fertige Tasks
spark-series-tasks-redone = Wiederholte Tasks
spark-series-tasks-failed = Fehlgeschlagene Versuche
spark-series-speculative-copies = Spekulative Kopien
spark-series-jobs-finished = Fertige Jobs
spark-series-jobs-failed = Fehlgeschlagene Jobs
spark-series-job-duration = Dauer des Jobs
    .unit = s
chart-extra-work = Zusätzliche Arbeit
chart-batch-jobs = Jobs
spark-lane-stages = Stages
spark-lane-process-faults = Executors
spark-action-kill-executor = Executor beenden
spark-action-submit-job = Job erneut starten
spark-promise-correct-result = Ein Job, der fertig wird, hat dasselbe Ergebnis wie ein Lauf ohne Ausfälle, weil seine Tasks deterministisch sind.
spark-promise-committed-once = Die Ausgabe enthält genau eine Datei pro Partition, auch wenn ein Task mehrmals gelaufen ist.
spark-promise-ignores-late-results = Der Driver nimmt kein Ergebnis von einem Executor an, den er für verloren erklärt hat.
spark-promise-survives-driver-loss = Der Driver ist ein Single Point of Failure. Stirbt er, muss der Job erneut gestartet werden und beginnt von vorn.
outcome-correct-result = Das Ergebnis stimmt
    .not = Das Ergebnis ist falsch
invariant-correct-result = korrektes Ergebnis
outcome-committed-once = Jede Partition wird einmal committet
    .not = Eine Partition ist doppelt oder fehlt
invariant-committed-once = eine Datei pro Partition
outcome-ignores-late-results = Späte Ergebnisse werden ignoriert
    .not = Das Ergebnis eines verlorenen Executors zählt
invariant-ignores-late-results = keine Ergebnisse verlorener Executors
outcome-survives-driver-loss = Kein Job geht mit dem Driver verloren
    .not = Ein Job geht mit dem Driver verloren
invariant-survives-driver-loss = Erholung nach einem Driver-Ausfall
members-spark = Die Zahl der Hosts bleibt während eines Laufs gleich. Ändere sie in den Einstellungen.

role-spark-driver = Driver
role-spark-host = Executor-Host
role-spark-store = Ausgabespeicher
phrase-spark-job = Job { $job }
phrase-spark-tasks = { $count ->
        [one] { $count } Task
       *[other] { $count } Tasks
    }
phrase-spark-files = { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
phrase-spark-percent = zu { $percent } % fertig
phrase-spark-asking = fragt den Driver
phrase-spark-fetching = holt Daten von { $host }
phrase-spark-writing = schreibt seine Ausgabe
phrase-spark-no-executor = { $host } hat keinen Executor
spark-tasks-finished = Fertige Tasks
spark-tasks-redone = Wiederholte Tasks
spark-executors = Registrierte Executors
spark-epoch = Epoche
spark-stage-attempts = Versuche der Stages
spark-map-files = Map-Ausgaben auf der Festplatte
spark-served-files = Abrufbare Map-Ausgaben
spark-tasks = Laufende Tasks
spark-committed-files = Dateien vor dem Job-Commit
spark-result-rows = Zeilen im Ergebnis
spark-checksum = Prüfsumme des Ergebnisses
spark-top-rows = Größte Werte

spark-starts-job = startet Job { $job }
spark-finishes-job = beendet den Job nach { $duration }
spark-forgot-job = kann den Job nicht fortsetzen, weil dessen Zustand nur im Arbeitsspeicher lag
spark-registers = registriert den Executor auf { $host }
spark-executor-disconnected = verliert den Executor auf { $host }, weil dessen Verbindung abgebrochen ist
spark-executor-timed-out = verliert den Executor auf { $host } nach { $silence } ohne Heartbeat
spark-executor-replaced = verliert den Executor auf { $host }, weil dort ein neuer gestartet ist
spark-submits-stage = startet Versuch { $attempt } der Stage { $stage } mit { $count ->
        [one] { $count } Task
       *[other] { $count } Tasks
    }
spark-finishes-stage = schließt Versuch { $attempt } der Stage { $stage } ab
spark-fails-stage = bricht Versuch { $attempt } der Stage { $stage } ab, weil ein Teil ihrer Eingabe fehlt
spark-forgets-output = streicht { $count ->
        [one] { $count } Map-Ausgabe
       *[other] { $count } Map-Ausgaben
    } auf { $host }
spark-launches = startet { $task } auf { $host }
spark-launches-again = startet { $task } erneut, auf { $host }
spark-launches-copy = startet eine spekulative Kopie von { $task } auf { $host }
spark-speculates = beschließt, { $task } zu kopieren, weil der Task auf { $host } seit mehr als { $threshold } läuft
spark-task-succeeded = erfährt, dass { $task } auf { $host } fertig ist
spark-task-failed = markiert { $task } auf { $host } als fehlgeschlagen
spark-task-fetch-failed = erhält FetchFailed von { $task } auf { $host }
spark-task-canceled = erfährt, dass { $task } auf { $host } zugunsten eines anderen Versuchs aufgehört hat
spark-ignores-late-result = ignoriert das Ergebnis von { $task }, weil er den Executor auf { $host } aufgegeben hat
spark-ignores-old-epoch = ignoriert die Ausgabe von { $task }, weil seit der Epoche dieses Tasks ein Fetch von { $host } fehlgeschlagen ist
spark-allows-commit = erlaubt { $task } auf { $host } den Commit
spark-denies-commit = verweigert { $task } auf { $host } den Commit, weil dieser Versuch nicht mehr gebraucht wird
spark-aborts-task = bricht den Job ab, weil { $task } { $count ->
        [one] einmal
       *[other] { $count }-mal
    } fehlgeschlagen ist, zuletzt auf { $host }
spark-aborts-stage = bricht den Job ab, weil die Stage { $stage } { $count ->
        [one] einmal
       *[other] { $count }-mal in Folge
    } fehlgeschlagen ist
spark-aborts-commit = bricht den Job ab, weil der Speicher den Job-Commit nicht bestätigt hat
spark-executor-started = startet einen neuen Executor
spark-executor-killed = verliert seinen Executor, der beendet wurde
spark-executor-stopped = stoppt seinen Executor, weil der Driver ihn nicht mehr kennt
spark-executor-orphaned = stoppt seinen Executor, weil die Verbindung zum Driver abgebrochen ist
spark-no-location = bricht { $task } ab, weil der Driver für einen Teil der Eingabe keinen Ort kennt
spark-retries-fetch = holt die Blöcke für { $task } in { $delay } erneut von { $host } (Wiederholung { $retry } von { $limit })
spark-gives-up-fetch = gibt es auf, die Blöcke für { $task } von { $host } zu holen
spark-commits-task = committet für { $host } die Datei der Partition { $partition }
spark-publishes = committet den Job und veröffentlicht damit dessen Dateien
spark-remedy-aborted = Der Job wurde abgebrochen, und Spark wiederholt keine ganzen Jobs. Behebe die Ursache und starte den Job erneut.
spark-remedy-restarted = Der Driver wurde neu gestartet und kennt keinen Job mehr. Starte den Job erneut.
spark-warning-heartbeat = Das Heartbeat-Intervall muss kürzer sein als der Netzwerk-Timeout, sonst gelten gesunde Executors als verloren. Spark startet mit diesen Einstellungen nicht.
spark-warning-timeout-interval = Das Prüfintervall ist länger als der Netzwerk-Timeout, daher bemerkt der Driver stumme Executors erst spät. Verkürze auch spark.network.timeoutInterval.
spark-warning-one-host = Spekulative Ausführung braucht mindestens zwei Hosts, weil eine Kopie nie auf demselben Host läuft wie das Original.
spark-warning-quantile = Bei einem Quantil von 1 sucht der Driver erst nach langsamen Tasks, wenn alle fertig sind.
spark-warning-multiplier = Bei einem Multiplikator unter 1 gelten auch normal schnelle Tasks als langsam.
spark-warning-salts = Es gibt mehr Salts als Reduce-Tasks. Die zusätzlichen Salts verteilen den Hot Key nicht weiter.
spark-warning-datagrams = Spark verlässt sich auf TCP. Auf Datagramm-Verbindungen kann ein Task wegen einer verlorenen Nachricht ewig warten.
breach-spark-files = die Ausgabe enthält { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    } für Partition { $partition }
breach-spark-result = das Ergebnis für „{ $key }“ ist { $actual }, müsste aber { $expected } sein
breach-spark-late-result = der Driver zählt ein Ergebnis des Executors auf { $host }, den er schon für verloren erklärt hat
breach-spark-driver = der Driver ist während eines Jobs ausgefallen, daher ist dessen gesamte Arbeit verloren

scene-spark-driver = Driver
scene-spark-host = Host
scene-spark-store = Ausgabe
scene-spark-executor = Executor
scene-spark-runs = führt { $stage } aus
scene-spark-reruns = wiederholt { $stage }
scene-spark-job-finished = Job fertig
scene-spark-job-lost = Job verloren
scene-spark-output-files = { $part } von { $total ->
        [one] { $total } Datei
       *[other] { $total } Dateien
    }
scene-spark-silent = seit { $time } stumm
scene-spark-idle = frei
scene-spark-connecting = verbindet
scene-spark-exited = beendet
scene-spark-down = ausgefallen
scene-spark-blocked = wartet auf { $host }
scene-spark-task-progress = { $task }, { $percent } %
scene-spark-task-running = { $task }, { $percent } % fertig
scene-spark-stage-failed = Stage gescheitert
scene-spark-commits = committet den Job
scene-spark-task-blocked = { $task }, wartet auf { $host }
scene-spark-task-rows = { $task }, { $rows } Zeilen
scene-spark-tasks = { $tasks } Tasks
scene-spark-map-output = Map-Ausgabe
scene-spark-service = Shuffle-Service
scene-spark-unreachable = verloren
scene-spark-more-lost = { $count } verloren
scene-spark-running-for = Job läuft seit
scene-spark-job-took = Job fertig nach
scene-spark-failed-after = Job gescheitert nach
scene-spark-tasks-done = Fertige Tasks
scene-spark-tasks-redone = Wiederholte Tasks
scene-spark-copies = Spekulative Kopien
scene-spark-legend-lost = Ausgabe verloren
scene-spark-legend-failed = fehlgeschlagen
scene-spark-legend-redone = wiederholt
scene-spark-legend-copy = spekulative Kopie
scene-spark-legend-canceled = abgebrochen
scene-spark-legend-running = läuft
scene-spark-timeline = Tasks pro Executor
scene-spark-lanes = eine Spur pro Kern
scene-spark-executor-lost = Executor verloren
scene-spark-finished = Job fertig
scene-spark-aborted = Job abgebrochen
scene-spark-driver-lost = Driver verloren
scene-spark-task-lost = { $task }, verloren
scene-spark-task-failed = { $task }, gescheitert
scene-spark-task-fetch-failed = { $task }, Fetch-Fehler
scene-spark-task-redone = { $task }, erneut
scene-spark-task-copy = { $task }, Kopie
scene-spark-task-canceled = { $task }, abgebrochen
scene-spark-copy-canceled = { $task }, Kopie, abgebrochen
scene-spark-stage = { $stage }, { $time }
scene-spark-stage-again = { $stage } erneut, { $time }
scene-spark-dataflow = Stages des Jobs
scene-spark-shuffle = Shuffle
scene-spark-output = Ausgabe
scene-spark-done = fertig
scene-spark-redone = wiederholt
scene-spark-running = läuft
scene-spark-running-again = läuft erneut
scene-spark-lost = Ausgabe verloren
scene-spark-failed = gescheitert
scene-spark-waiting = wartet
scene-spark-pending = ausstehend
scene-spark-published = veröffentlicht
scene-spark-no-output = keine
