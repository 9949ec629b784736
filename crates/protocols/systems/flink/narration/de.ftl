why-flink-rule = Flink sichert den Zustand des Jobs alle { $value } und geht für einen Neustart zum letzten Checkpoint zurück.
    .rule = { $sink ->
        [transactional] Die Senken committen ihre Ergebnisse erst mit einem abgeschlossenen Checkpoint, also schreibt eine Wiederholung keines doppelt.
       *[plain] Die Senken zeigen ihre Ergebnisse sofort, also schreibt eine Wiederholung die seit diesem Checkpoint erneut.
    }
why-flink-no-checkpoints = Der Job legt keine Checkpoints an, also liegt sein Zustand nur im Arbeitsspeicher der Tasks.
    .rule = { $sink ->
        [transactional] Eine transaktionale Senke committet erst mit einem abgeschlossenen Checkpoint, also wird nie ein Ergebnis sichtbar.
       *[plain] Fällt ein Task aus, schlägt der Job je nach Neustartstrategie fehl oder beginnt wieder beim ersten Datensatz.
    }

why-flink-risk-plain = Eine einfache Senke zeigt Ergebnisse sofort, also wiederholt ein Neustart die seit dem letzten Checkpoint.
    .rule = Ein Checkpoint stellt den Zustand des Jobs wieder her, kann aber nicht zurücknehmen, was schon im Speicher steht.
why-flink-risk-transaction = Der Speicher bricht jede Transaktion ab, die nicht innerhalb von { $timeout } committet wird.
    .rule = Ein abgeschlossener Checkpoint zählt seine vorbereiteten Ergebnisse als geschrieben, also berechnet der Job sie nie wieder.
why-flink-risk-late = Die Watermark liegt nur { $value } hinter der neuesten Ereigniszeit, also kann ein Datensatz sein Fenster verpassen.
    .rule = Ein Zähler verwirft einen Datensatz, wenn die Watermark das Ende seines Fensters samt erlaubter Verspätung passiert hat.
why-flink-risk-disks = Flink setzt voraus, dass Checkpoint- und Ausgabespeicher behalten, was sie gesichert haben.
    .rule = Ohne seinen Checkpoint schreibt der Job alte Ergebnisse erneut. Was der Speicher verloren hat, wird nicht neu geschrieben.
why-flink-risk-watermark = Ein Fenster schließt erst, wenn die Watermarks aller aktiven Eingänge sein Ende passiert haben.
    .rule = Die Watermark einer Partition ohne Datensätze steht still, sofern kein Idle-Timeout sie ausnimmt.

## Warten

why-flink-manager-silent = Die Tasks laufen weiter und warten auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Die Tasks liefen weiter und warteten auf einen Heartbeat von { $awaited }.
    .rule = { $sink ->
        [transactional] Nur der JobManager schließt Checkpoints ab, also committen die Senken nichts. Nach dem Timeout schlagen die Tasks fehl.
       *[plain] Datensätze laufen nicht über den JobManager, aber Checkpoints brauchen ihn. Nach dem Timeout schlagen die Tasks fehl.
    }
why-flink-no-manager = Kein Task läuft, und { $awaited } antwortet nicht.
    .rule = Nur der JobManager kann die Tasks starten, und dieser Cluster hat keinen JobManager in Reserve.
why-flink-task-delay = Nach einem Ausfall bei { $awaited } versucht der JobManager in { $left }, den Job neu zu starten.
    .past = Nach einem Ausfall bei { $awaited } wartete der JobManager vor dem Neustart des Jobs.
    .rule = Alle Tasks dieses Jobs hängen zusammen, also startet ein Ausfall alle neu. Die Neustartstrategie bestimmt die Wartezeit.
why-flink-checkpoint-delay = Nach zu vielen gescheiterten Checkpoints versucht der JobManager in { $left }, den Job neu zu starten.
    .past = Nach zu vielen gescheiterten Checkpoints wartete der JobManager vor dem Neustart des Jobs.
    .rule = Ein Job, der keine Checkpoints anlegen kann, gilt als ausgefallen. Die Neustartstrategie bestimmt die Wartezeit.
why-flink-slots = { $have ->
    [0] Noch ist kein TaskManager bereit, deshalb kann der Job nicht starten.
   *[other] Der Job hat { $have } der { $need } nötigen TaskManager und wartet auf { $awaited }.
 }
    .rule = In diesem Modell braucht jeder Task seinen eigenen Slot, und es gibt keine Reserve. Ein TaskManager meldet sich beim Start und bei jedem Heartbeat ({ $value }).
why-flink-heartbeat = Der JobManager wartet auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Der JobManager wartete auf einen Heartbeat von { $awaited }.
    .rule = Das Timeout zählt ab dem letzten Heartbeat. Der Job startet erst danach oder nach einem gemeldeten Ausfall neu. Bis dahin wird kein neuer Checkpoint fertig.
why-flink-refused = { $awaited } lehnt Verbindungen ab, und der JobManager hat { $have } von { $need } gescheiterten Heartbeats gezählt.
    .rule = Er sendet alle { $value } einen Heartbeat. Früher startet er den Job nur neu, wenn ein nachfolgender Task einen Kanalabbruch meldet.
why-flink-channel = { $node } kann seine Datensätze und Checkpoint-Barrieren nicht an { $awaited } senden.
    .rule = Seine Puffer füllen sich, und Backpressure stoppt die Quellen. Die Heartbeats laufen weiter, also führt nur ein Verbindungsabbruch zum Neustart.
why-flink-input = Auf { $node } kommen keine neuen Datensätze von { $awaited } an.
    .rule = Eine Quelle wiederholt ihren Abruf, ohne dass der Job ausfällt, und macht später bei ihrem Offset weiter. So fehlt kein Datensatz.
why-flink-watermark = Kein Fenster kann schließen, weil auf { $node } keine neuen Datensätze von { $awaited } ankommen.
    .rule = Ein Zähler folgt der niedrigsten Watermark seiner Eingänge, und die einer Quelle steigt nur mit neuen Datensätzen.
why-flink-silent-partition = Kein Fenster kann schließen, weil Partition { $partition } seit { $time } keinen Datensatz geliefert hat.
    .rule = Ein Zähler folgt der niedrigsten Watermark seiner Eingänge. Eine stille Partition hält sie auf, bis sie als inaktiv markiert ist.
why-flink-output = Kein Schreibzugriff von { $node } wird von { $awaited } bestätigt.
    .rule = Eine Senke wiederholt ihren Aufruf, ohne dass der Job ausfällt. Jeder Checkpoint muss auf sie warten, und bei vollen Puffern bleiben neue Eingaben im Log.
why-flink-storage-stalled = Kein Checkpoint wird fertig, weil { $node } ihn nicht auf der Platte sichern kann.
    .rule = { $sink ->
        [transactional] Erst ein gespeicherter Checkpoint ist abgeschlossen, und erst dann committen die Senken. Also wird kein neues Ergebnis sichtbar.
       *[plain] Eine einfache Senke wartet nicht auf Checkpoints, aber ein Neustart müsste immer mehr Datensätze wiederholen.
    }
why-flink-storage-full = Jeder Checkpoint scheitert, weil die Platte von { $node } voll ist.
    .rule = Der Job startet vom letzten gespeicherten Checkpoint neu, sobald die Zahl der Fehlschläge in Folge { $value } übersteigt.
why-flink-bottleneck = { $node } ist zu { $percent } % ausgelastet und begrenzt deshalb den Durchsatz des Jobs.
    .rule = Ein Task liest nur so schnell, wie er arbeitet. Backpressure gibt das an die Quellen weiter, und der Rückstand bleibt im Log.
why-flink-headroom = { $node } ist langsam, aber nur zu { $percent } % ausgelastet.
    .rule = Ein Task hält den Job nur auf, wenn er ständig ausgelastet ist. Ein langsamer Task beantwortet Heartbeats weiter, also startet nichts neu.
why-flink-no-disk = Der Job wartet nicht auf die Platte von { $node }.
    .rule = In diesem Modell halten Tasks ihren Zustand im Arbeitsspeicher. Der Job wartet nur auf den Checkpoint-Speicher beim JobManager und den Ausgabespeicher.
why-flink-no-work = { $node } zu verlangsamen hat keine Wirkung, weil in diesem Modell nur Tasks CPU-Zeit brauchen.
    .rule = Quellen, Zähler und Senken erledigen die gesamte Arbeit an den Datensätzen.
why-flink-clock = Die falsche Uhr auf { $node } verschiebt keinen Datensatz in ein anderes Fenster.
    .rule = Fenster folgen den Ereigniszeiten in den Datensätzen. Nur die Transaktions-Timeouts des Speichers nutzen die Uhrzeit.
why-flink-log-clock = Die Uhr von { $node } weicht um { $error } ab, und die Ereigniszeit des Jobs folgt ihr.
    .rule = Das Log erzeugt Klicks nach seiner Uhr. Ein Sprung nach vorn bringt also einen Schwall an Eingaben, einer zurück eine Pause.
why-flink-no-restart = Der Job ist endgültig fehlgeschlagen, weil seine Neustartstrategie keinen weiteren Neustart erlaubt.
    .rule = { $strategy ->
        [default] Ein Job ohne Checkpoints wird standardmäßig nicht neu gestartet, also beendet ihn der erste Ausfall eines Tasks.
        [none] Neustarts sind ausgeschaltet, also beendet der erste Ausfall den Job.
       *[limited] Der Job ist öfter ausgefallen, als die Strategie erlaubt. Auch ein gescheiterter Start zählt als Ausfall.
    }

## Entscheidungen

why-flink-heartbeat-timeout =
    .rule = Der JobManager kann einen toten TaskManager nicht von einem stummen unterscheiden und gibt jeden auf, der { $value } lang schweigt.
why-flink-fails-heartbeat =
    .rule = Ein Task stoppt nach { $value } ohne Heartbeat, weil der JobManager den Job ohne ihn neu gestartet haben könnte.
why-flink-unreachable =
    .rule = Eine abgelehnte Verbindung zeigt, dass der Prozess weg ist. Der JobManager muss also nicht auf den Heartbeat-Timeout warten.
why-flink-no-slot =
    .rule = Der Job braucht für jeden Task einen Slot. Wartet er { $value } auf einen, zählt das als weiterer Ausfall.
why-flink-marks-idle =
    .rule = Eine inaktive Partition hält die Watermark nicht mehr auf, also können ihre nächsten Datensätze zu spät für ihre Fenster kommen.
why-flink-fails-channel =
    .rule = Ein Kanal kann verlorene Datensätze nicht erneut senden. Der Empfänger schlägt daher fehl und meldet das ohne jeden Heartbeat.
why-flink-fails-write =
    .rule = Eine Senke darf kein Ergebnis auslassen. Sie schlägt daher fehl und überlässt den Rest der Neustartstrategie.
why-flink-deploy-fails =
    .rule = Ein TaskManager bleibt im Pool, bis seine Heartbeats scheitern. Ein Neustart kann also auf ihn treffen und als Ausfall zählen.
why-flink-task-manager-restarted =
    .rule = Ein Task hält seinen Zustand im Arbeitsspeicher, also bekommt ein neuer Prozess ihn nur aus einem Checkpoint zurück.
why-flink-restores =
    .rule = Jeder Task lädt seinen Snapshot, und die Quellen gehen zu den gesicherten Offsets zurück und wiederholen die Datensätze seitdem.
why-flink-deploys =
    .rule = Es gibt keinen abgeschlossenen Checkpoint, also lesen die Quellen die Eingabe wieder von vorn.
why-flink-job-runs =
    .rule = Die Quellen arbeiten nun die aufgelaufene Eingabe ab, so schnell es der langsamste Task erlaubt.
    .phase = Neustart
why-flink-expires =
    .rule = Ein Checkpoint braucht binnen { $value } einen Snapshot von jedem Task, und eine ausgerichtete Barriere wartet hinter allen Puffern.
why-flink-cannot-store =
    .rule = Der Job startet vom letzten gespeicherten Checkpoint neu, sobald die Zahl gescheiterter Checkpoints in Folge { $value } übersteigt.
why-flink-drops =
    .rule = Die Watermark liegt { $value } hinter der neuesten Ereigniszeit. Ein Datensatz wird verworfen, wenn sein Fenster schon weg ist.
why-flink-commit-fails =
    .rule = Der Checkpoint zählt diese Ergebnisse schon als geschrieben, also würde ein Neustart sie nicht neu berechnen.
why-flink-transaction-timed-out =
    .rule = Der Speicher begrenzt, wie lange eine Transaktion offen bleibt, auch wenn sie vorbereitet ist und nur auf ihren Checkpoint wartet.
why-flink-store-restarts =
    .rule = Der Speicher behält nur, was auf seiner Platte steht. Der Job liest seine Ausgabe nie und würde einen Verlust nicht bemerken.

tradeoff-flink-heartbeat-timeout =
    .lower = Schon eine kürzere Pause, etwa eine lange Garbage Collection, startet jetzt den ganzen Job neu.
    .higher = Der Job stockt bis zu { $value }, bevor ein stiller Ausfall bemerkt wird.
tradeoff-flink-heartbeat-interval =
    .lower = JobManager und TaskManager tauschen mehr Heartbeats aus.
    .higher = Der JobManager erfährt später, dass ein TaskManager gestoppt ist.
tradeoff-flink-checkpoint-interval =
    .on = Die Tasks müssen bei jedem Checkpoint ihren Zustand hochladen.
    .lower = Die Tasks müssen ihren Zustand öfter hochladen.
    .higher = Ein Neustart muss mehr Datensätze wiederholen, und eine transaktionale Senke committet seltener.
    .off = Ohne Checkpoints geht bei einem Ausfall der Zustand des Jobs verloren.
tradeoff-flink-checkpoint-timeout =
    .higher = Ein hängender Checkpoint bleibt bis zu { $value } unbemerkt.
    .lower = Auch ein Checkpoint, der nur langsam ist, kann verfallen.
tradeoff-flink-restart-strategy =
    .exponential_delay = Ein Job, der nie gelingen kann, startet immer wieder neu, statt sichtbar fehlzuschlagen.
tradeoff-flink-restart-delay =
    .lower = Der Job kann seine Neustartversuche aufbrauchen, bevor der Ausfall vorbei ist.
    .higher = Jeder Neustart dauert länger.
tradeoff-flink-tolerable-failures =
    .higher = Der Job läuft ohne neuen Checkpoint weiter, also muss ein späterer Neustart mehr wiederholen.
tradeoff-flink-unaligned =
    .on = Checkpoints enthalten auch die gepufferten Datensätze und sind daher größer. Der Job selbst wird nicht schneller.
    .off = Bei Backpressure wartet ein Checkpoint hinter den gepufferten Datensätzen.
tradeoff-flink-sink =
    .transactional = Ergebnisse werden erst sichtbar, wenn der nächste Checkpoint abgeschlossen ist.
tradeoff-flink-transaction-timeout =
    .higher = Eine verwaiste Transaktion bleibt länger offen.
tradeoff-flink-out-of-orderness =
    .higher = Jedes Fenster schließt später, also verzögert sich jedes Ergebnis.
tradeoff-flink-allowed-lateness =
    .higher = Fenster bleiben länger im Speicher, und ein verspäteter Datensatz führt zu einem aktualisierten Ergebnis.
tradeoff-flink-idle-timeout =
    .on = Datensätze aus einer als inaktiv markierten Partition können zu spät kommen und verworfen werden.
    .lower = Datensätze aus einer als inaktiv markierten Partition können zu spät kommen und verworfen werden.
    .off = Eine stumme Partition hält die Fenster länger auf.
    .higher = Eine stumme Partition hält die Fenster länger auf.
tradeoff-flink-watermark-interval =
    .on = Die Quellen senden mehr Watermarks.
    .lower = Die Quellen senden mehr Watermarks.
    .higher = Jedes Fenster schließt später, also verzögert sich jedes Ergebnis.
tradeoff-flink-sources =
    .higher = Jeder weitere Task braucht einen eigenen Slot.
tradeoff-flink-counters =
    .higher = Jeder weitere Task braucht einen eigenen Slot.
tradeoff-flink-sinks =
    .higher = Jeder weitere Task braucht einen eigenen Slot.

why-flink-running = Der Job verarbeitet Datensätze
why-flink-impaired = Ein Fehler hält den Job auf
why-flink-stalled = Die Ausgabe des Jobs steht still
why-flink-failed = Der Job wird nicht neu gestartet
