why-spark-rule = Der Driver startet einen Task pro Partition und berechnet neu, was ein Ausfall zerstört.
    .rule = Eine Stage beginnt erst, wenn alle Tasks vor ihr fertig sind. Deren Ausgabe bleibt ohne Kopie auf den Platten ihrer Hosts.
why-spark-risk-driver = Der Driver hält den Zustand eines Jobs nur im Arbeitsspeicher, also stirbt der Job mit ihm.
    .rule = Sein Ereignis-Log ist nur zum Nachlesen da. Der Job muss erneut gestartet werden und beginnt von vorn.
why-spark-risk-store = Spark verlässt sich darauf, dass der Ausgabespeicher jede festgeschriebene Datei behält.
    .rule = Der Driver wiederholt keinen erfolgreichen Task der letzten Stage und bemerkt deshalb eine verlorene Datei nicht.

## Warten

why-spark-driver-down = { $node } ist ausgefallen, deshalb kann kein Job laufen.
    .rule = Der Driver ist ein Single Point of Failure. Der Zustand eines Jobs liegt nur in seinem Arbeitsspeicher, also kann niemand ihn fortsetzen.
why-spark-driver-restarted = { $node } ist ohne Job neu gestartet und wartet auf einen neuen.
    .rule = Der Driver hält den Zustand eines Jobs nur im Arbeitsspeicher. Nach seinem Absturz muss ein Job also von vorn beginnen.
why-spark-driver-paused = { $node } ist angehalten, deshalb kann kein neuer Task starten.
    .rule = Nur der Driver startet Tasks und erlaubt Commits. Er behält seinen Zustand und bearbeitet die Meldungen der Executors danach.
why-spark-heartbeat = Der Driver wartet auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Driver wartete auf einen Heartbeat von { $awaited }.
    .rule = Ohne Meldung des Cluster-Managers wiederholt er die Tasks eines Executors erst, wenn die Verbindung abbricht oder seine Prüfung alle { $interval } eine Stille von { $limit } findet.
why-spark-fetch = { $count ->
    [one] 1 Task wartet auf seine Shuffle-Blöcke von { $awaited }.
   *[other] { $count } Tasks warten auf ihre Shuffle-Blöcke von { $awaited }.
 }
    .rule = { $retries ->
        [0] Map-Ausgaben haben keine Kopie. Ein Abruf scheitert nach { $value }, und der Driver berechnet die Ausgabe dann neu.
        [one] Map-Ausgaben haben keine Kopie. Ein Abruf scheitert nach { $value } und wird vor der Neuberechnung höchstens einmal wiederholt.
       *[other] Map-Ausgaben haben keine Kopie. Ein Abruf scheitert nach { $value } und wird vor der Neuberechnung bis zu { $retries }-mal wiederholt.
    }
why-spark-output = Tasks der letzten Stage können ihre Ausgabe nicht nach { $awaited } schreiben.
    .rule = In diesem Modell scheitert ein Task, wenn das Schreiben abgelehnt wird oder { $timeout } ohne Antwort bleibt. { $value ->
        [one] Der erste Fehlschlag eines Tasks bricht den Job ab.
       *[other] Der Job wird abgebrochen, sobald ein Task { $value }-mal gescheitert ist.
    }
why-spark-output-later = Executors können nicht nach { $awaited } schreiben, aber noch braucht das kein laufender Task.
    .rule = Nur die letzte Stage schreibt in den Ausgabespeicher. Die früheren schreiben auf die Platten ihrer Hosts.
why-spark-job-commit = Alle Tasks sind fertig, und der Driver wartet darauf, dass { $awaited } den Job-Commit bestätigt.
    .rule = Der Job-Commit veröffentlicht alle Dateien. Lehnt der Speicher ihn ab oder schweigt er { $value } lang, bricht der Driver in diesem Modell den Job ab.
why-spark-stalled-disk = Tasks auf { $node } werden nicht fertig, weil ihre Shuffle-Ausgabe die Platte nicht erreicht.
    .rule = { $speculation ->
        [on] In diesem Modell wartet ein Task auf seinen Sync, und kein Timeout greift. Der Driver kopiert einen hängenden Task erst, wenn genug andere fertig sind.
       *[off] In diesem Modell wartet ein Task auf seinen Sync, und kein Timeout greift. Ohne Spekulation wartet die Stage so lange wie die Platte.
    }
why-spark-full-disk = Tasks auf { $node } scheitern, weil für ihre Shuffle-Ausgabe kein Plattenplatz frei ist.
    .rule = Der Driver wiederholt einen Task auf irgendeinem freien Kern, auch auf demselben Host. { $value ->
        [one] Der erste Fehlschlag eines Tasks bricht den Job ab.
       *[other] Der Job wird abgebrochen, sobald ein Task { $value }-mal gescheitert ist.
    }
why-spark-executors-lost = { $count ->
    [0] Der Driver hat keinen Executor, deshalb kann kein Task laufen.
   *[other] Der Driver macht ohne { $awaited } weiter und gibt alle Tasks an { $count } seiner { $hosts } Executors.
 }
    .rule = { $host ->
        [reachable] Der Job hat weniger Kerne und muss verlorene Shuffle-Ausgaben neu berechnen. Ein neuer Executor braucht { $startup } zum Starten.
       *[silent] Der Job hat weniger Kerne und muss verlorene Shuffle-Ausgaben neu berechnen. Ein Host erhält erst nach seiner Rückkehr neue Tasks.
    }
why-spark-slow-host = Tasks laufen auf { $node } langsam, und eine Stage endet erst mit ihrem letzten Task.
    .rule = { $speculation ->
        [on] Spekulation kopiert einen Task erst, wenn etwa { $percent } % seiner Stage fertig sind, und nur, wenn er im Vergleich zum Median langsam ist.
       *[off] Tasks bleiben auf einem langsamen Host. Auch mit Spekulation wird ein langsamer Task erst kopiert, wenn etwa { $percent } % seiner Stage fertig sind.
    }
why-spark-no-job = Es läuft kein Job, deshalb hält der Fehler zurzeit keinen Task auf.
    .rule = Der letzte Job hat sein Ergebnis im Ausgabespeicher veröffentlicht und braucht Driver und Executors nicht mehr.
why-spark-unused-disk = Kein laufender Task muss auf { $node } auf die Platte schreiben.
    .rule = Nur die Stages vor einem Shuffle schreiben auf die Platten ihrer Hosts. Die letzte Stage schreibt in den Ausgabespeicher.
why-spark-driver-disk = { $node } verteilt weiter Tasks, obwohl er nichts auf der Platte sichern kann.
    .rule = Auf der Platte des Drivers liegt nur das Ereignis-Log, und der Driver wartet nie darauf.
why-spark-no-work = { $node } zu verlangsamen hat keine Wirkung, weil in diesem Modell nur Tasks CPU-Zeit brauchen.
    .rule = Die Executors erledigen die gesamte Rechenarbeit eines Jobs.

## Abgebrochene Jobs

why-spark-task-limit = Der Job wurde abgebrochen, weil Task { $task } { $count ->
        [one] einmal scheiterte, und zwar
       *[other] { $count }-mal scheiterte, zuletzt
    } { $cause ->
        [disk] auf { $host }, dessen Platte voll war.
        [executor] auf { $host }, dessen Executor verloren ging.
       *[error] auf { $host } mit einem E/A-Fehler.
    }
    .rule = Der Driver wiederholt einen Task auf irgendeinem freien Kern, auch auf demselben Host. { $value ->
        [one] Der erste Fehlschlag eines Tasks bricht den Job ab.
       *[other] Der Job wird abgebrochen, sobald ein Task { $value }-mal gescheitert ist.
    }
why-spark-stage-limit = Der Job wurde abgebrochen, weil die Stage { $stage } { $count ->
        [one] ihre Eingabe nicht abrufen konnte.
       *[other] ihre Eingabe in { $count } Versuchen in Folge nicht abrufen konnte.
    }
    .rule = Nach jedem gescheiterten Versuch berechnet der Driver die fehlende Eingabe neu, bis die Stage ihre Versuche verbraucht hat.
why-spark-commit-failed = Der Job wurde abgebrochen, weil der Ausgabespeicher den Job-Commit nicht bestätigt hat.
    .rule = In diesem Modell wiederholt der Driver keinen Job-Commit, der abgelehnt wird, seine Verbindung verliert oder { $value } ohne Antwort bleibt.

## Entscheidungen

why-spark-executor-timed-out =
    .rule = Der Driver kann einen toten Executor nicht von einem stummen unterscheiden und gibt jeden auf, der länger als { $value } schweigt.
why-spark-executor-disconnected =
    .rule = Eine abgebrochene Verbindung braucht keinen Heartbeat-Timeout. Der Driver nimmt die Tasks des Executors sofort zurück.
why-spark-executor-replaced =
    .rule = Ein Host ohne Strom schließt keine Verbindungen. Der Driver erfährt vom Verlust also vielleicht erst durch einen neuen Executor.
why-spark-gives-up-fetch =
    .rule = Ein Task gibt auf, wenn die Dateien fehlen, die Wiederholungen verbraucht sind oder keine Verbindung entsteht und der Executor als tot gilt.
why-spark-fails-stage =
    .rule = Ein gescheiterter Abruf liegt an der fehlenden Eingabe, nicht am Task. Der Driver wiederholt daher die Tasks, die sie erzeugt haben.
why-spark-forgets-output =
    .rule = Map-Ausgaben haben keine Kopie. Ist eine nicht mehr abrufbar, berechnet der Driver sie anhand ihrer Lineage neu.
why-spark-launches-again =
    .rule = Tasks sind deterministisch. Jeder Executor kann also einen wiederholen, der gescheitert ist oder dessen Ausgabe fehlt.
why-spark-speculates =
    .rule = Ein Task, der über { $value }-mal so lange läuft wie der Median, wird auf einen anderen Host kopiert. Das erste Ergebnis zählt.
why-spark-submits-stage =
    .rule = Ein neuer Versuch einer Stage führt nur die Tasks aus, deren Ausgabe fehlt.
why-spark-ignores-late-result =
    .rule = Der Driver hat die Tasks eines verlorenen Executors schon zurückgenommen und nimmt von ihm keine Ergebnisse mehr an.
why-spark-executor-stopped =
    .rule = Ein Executor, der als verloren gilt, kann nicht zurückkehren, also startet sein Host einen neuen.
why-spark-executor-orphaned =
    .rule = Ein Executor gehört zu einem Driver-Prozess und endet samt seinen Tasks, wenn diese Verbindung abbricht.
why-spark-executor-started =
    .rule = Der Cluster-Manager braucht { $value }, um einen Executor zu ersetzen. Der neue erhält Tasks, sobald er beim Driver registriert ist.
why-spark-forgot-job =
    .rule = Das Ereignis-Log ist nur zum Nachlesen da. Der Job muss erneut gestartet werden und beginnt von vorn.
why-spark-store-restarts =
    .rule = Der Speicher behält nur, was auf seiner Platte steht. Der Driver prüft die Dateien nie wieder und würde einen Verlust nicht bemerken.

tradeoff-spark-network-timeout =
    .lower = Schon eine kürzere Pause, etwa eine lange Garbage Collection, kostet jetzt einen Executor und seine Arbeit.
    .higher = Der Driver bemerkt einen stummen Executor später.
tradeoff-spark-fetch-retries =
    .lower = Schon ein kürzerer Netzwerkausfall führt dazu, dass Map-Ausgaben neu berechnet werden.
    .higher = Tasks warten länger auf Map-Ausgaben, die wirklich verloren sind.
tradeoff-spark-shuffle-service =
    .on = Auf jedem Host läuft ein weiterer Prozess, der nur hilft, wenn der Host selbst erreichbar bleibt.
tradeoff-spark-speculation =
    .on = Kopien belegen Kerne mit Arbeit, die danach verworfen wird.
    .off = Eine Stage wartet auf ihren langsamsten Task.
tradeoff-spark-speculation-quantile =
    .lower = Mehr Tasks werden unnötig kopiert.
    .higher = Ein langsamer Task wird später kopiert.
tradeoff-spark-speculation-multiplier =
    .lower = Mehr Tasks werden unnötig kopiert.
    .higher = Ein langsamer Task wird später kopiert.
tradeoff-spark-task-failures =
    .higher = Ein Task, der nie gelingen kann, vergeudet vor dem Abbruch des Jobs mehr Versuche.
tradeoff-spark-stage-attempts =
    .higher = Eine Stage, die nie gelingen kann, vergeudet vor dem Abbruch des Jobs mehr Versuche.
tradeoff-spark-executor-startup =
    .lower = Der Cluster braucht freie Kapazität, die sofort einen Executor starten kann.

why-spark-starting = Der Driver startet
why-spark-running = Job { $job } kommt voran
why-spark-impaired = Ein Fehler hält einen Teil der Arbeit auf
why-spark-stalled = Kein Task kommt voran
why-spark-finished = Der letzte Job war erfolgreich
why-spark-aborted = Job { $job } wurde abgebrochen
why-spark-driver-lost = Der Driver ist abgestürzt, und kein Job läuft
