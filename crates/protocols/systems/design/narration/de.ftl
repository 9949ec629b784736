## The standing rule

why-design-rule = Eine Anfrage belegt in jedem Service, den sie durchläuft, einen Worker, auch während sie auf einen Aufruf wartet.
    .rule = Wird ein Aufruf abgelehnt oder läuft sein Timeout ab, schlägt die Anfrage fehl, außer ein Retry gelingt oder der Schritt ist optional.

## Parts that are stopped or unreachable

why-design-refused = Aufrufe von { $caller } an { $target } werden abgewiesen und schlagen daher sofort fehl.
    .rule = Ein Rechner, dessen Prozess ausgefallen ist, weist Verbindungen ab. Kein anderer Knoten kann übernehmen, daher scheitern auch Retries.
why-design-silent = Aufrufe von { $caller } an { $target } bleiben unbeantwortet, und jeder wartet bis zu { $timeout }.
    .rule = Ein Aufrufer kann eine ausgefallene Komponente nicht von einer langsamen unterscheiden und wartet auf sein Timeout. In einem Service belegt das einen Worker.
why-design-breaker-open = Ein offener Circuit Breaker lässt Aufrufe von { $caller } an { $target } sofort fehlschlagen.
    .rule = Er lässt alle { $pause } einen Aufruf durch und schließt sich, sobald ein Aufruf gelingt.
why-design-round-robin = { $awaited } { $awaited-count ->
    [one] antwortet nicht, erhält aber weiter seinen Anteil an den Aufrufen von { $caller }.
   *[other] antworten nicht, erhalten aber weiter ihren Anteil an den Aufrufen von { $caller }.
 }
    .rule = Ohne Load Balancer wählt ein Aufrufer die Instanzen reihum, und kein Health Check entfernt eine ausgefallene.
why-design-next-edge = { $awaited } { $awaited-count ->
    [one] antwortet nicht, daher wechselt ein Aufrufer von dort zum nächsten Edge-Server.
   *[other] antworten nicht, daher wechselt ein Aufrufer von dort zum nächsten Edge-Server.
 }
    .rule = Ein Aufrufer wechselt den Edge-Server erst nach einem fehlgeschlagenen Aufruf und versucht es { $pause } später wieder bei seiner ersten Wahl.
why-design-lookups-miss = { $awaited } { $awaited-count ->
    [one] antwortet nicht, daher zählen Abfragen seiner Schlüssel als Cache-Misses.
   *[other] antworten nicht, daher zählen Abfragen ihrer Schlüssel als Cache-Misses.
 }
    .rule = Eine Anfrage läuft nach einer fehlgeschlagenen Abfrage weiter. So erhält die Komponente hinter dem Cache die Last, die der Cache abgefangen hat.
why-design-keys-unserved = { $awaited } { $awaited-count ->
    [one] antwortet nicht, daher schlägt Schritt { $step } von { $caller } für seine Schlüssel fehl.
   *[other] antworten nicht, daher schlägt Schritt { $step } von { $caller } für ihre Schlüssel fehl.
 }
    .rule = Jeder Schlüssel gehört zu einem Cache-Server, und kein anderer übernimmt ihn. Anders als eine Abfrage muss dieser Schritt gelingen.
why-design-fallback = Aufrufe von { $caller } an { $awaited } schlagen fehl, daher gehen ihre Retries an { $fallback }.
    .rule = Ein Schritt nutzt seinen Fallback nur für Retries, daher muss jeder Aufruf zuerst fehlschlagen.
why-design-optional = Aufrufe von { $caller } an { $awaited } schlagen fehl, aber die Anfragen laufen ohne sie weiter.
    .rule = An einem optionalen Schritt scheitert keine Anfrage. Läuft er nicht im Hintergrund, wartet die Anfrage aber, bis er fehlgeschlagen ist.
why-design-no-consumer = Keine Instanz von { $part } läuft, daher warten die Nachrichten in { $queue }.
    .rule = Ein Publisher wartet nur auf die Queue und nicht auf den Consumer. Die Arbeit verzögert sich daher ohne Fehlermeldung.

## Decisions

why-design-breaker-opens =
    .rule = Ein offener Circuit Breaker lehnt Aufrufe sofort ab und gibt so Worker frei. Nach jeder Pause lässt er einen Aufruf als Test durch.
why-design-breaker-closes =
    .rule = Ein einziger erfolgreicher Aufruf schließt einen Circuit Breaker.
why-design-region-unhealthy =
    .rule = Jeder Edge-Server prüft die Regionen selbst und meidet eine ausgefallene, solange eine andere verfügbar ist.
why-design-region-healthy =
    .rule = Eine Region kann wieder Anfragen erhalten, sobald sie genug Health Checks in Folge bestanden hat.
why-design-autoscaled =
    .rule = Der Autoscaler vergleicht die mittlere Last mit seinem Ziel. Eine neue Instanz erhält erst nach ihrer Startzeit Anfragen.

## Risks

why-design-no-key = Schritt { $step } von { $caller } fügt seinen Aufrufen an { $target } keinen Idempotenzschlüssel hinzu.
    .rule = Ein Timeout sagt nicht, ob ein Aufruf gewirkt hat, und ohne Schlüssel hält der Anbieter einen wiederholten Aufruf für eine neue Bestellung.
why-design-unknown-key = Ein Zahlungsanbieter erkennt eine wiederholte Bestellung nur an einem Idempotenzschlüssel, den er gespeichert hat.
    .rule = Er bucht erneut ab, wenn der Aufruf keinen Schlüssel hat, wenn er seine Platte verloren hat oder wenn ein anderer Anbieter zuerst abgebucht hat.
why-design-no-refund = Schritt { $step } von { $caller } belastet den Kunden, und keine Transaktion verbindet das mit dem Versand.
    .rule = Schlägt die Anfrage nach der Abbuchung fehl oder stoppt ihre Instanz, wird die Bestellung weder versandt noch erstattet.
why-design-saga = Schritt { $step } von { $caller } gehört zu einer Saga, die den Betrag erstattet, wenn die Anfrage fehlschlägt.
    .rule = Der Fortschritt der Saga liegt nur im Arbeitsspeicher und geht bei einem Absturz verloren. Auch kann eine Erstattung scheitern oder der Versand sich verspäten.
why-design-consumer-saga = Schritt { $step } von { $caller } gehört zu einer Saga, die den Betrag erstattet, wenn sich die Nachricht nicht verarbeiten lässt.
    .rule = Nach einem Absturz läuft die Saga erst weiter, wenn die Queue die Nachricht erneut zustellt. Auch Retries und ein Rückstau können Versand oder Erstattung verzögern.
why-design-two-phase = Schritt { $step } von { $caller } belastet den Kunden per Zwei-Phasen-Commit.
    .rule = Das umfasst nur die Schritte, die daran teilnehmen, und jeder Teilnehmer committet erst, wenn ihn die Entscheidung erreicht.
why-design-stale = Einträge in { $part } laufen nie ab, daher bleibt ein alter Wert, bis er invalidiert oder verdrängt wird.
    .rule = Ein Write und seine Invalidierung sind getrennte Schritte. Die Invalidierung kann ausbleiben, oder ein Leser speichert danach einen alten Wert.
why-design-transaction-timeout = Die Ergebnisse von { $part } werden in Transaktionen geschrieben, die nach { $timeout } ablaufen.
    .rule = Läuft eine Transaktion ab, nachdem ihr Checkpoint abgeschlossen ist, werden ihre Ergebnisse verworfen und nie neu berechnet.
why-design-dropped-record = Ein Record wird bestätigt, sobald sein Topic ihn hat, also bevor der Job ihn verarbeitet hat.
    .rule = Er fehlt, wenn ein Topic ihn oder sein Ergebnis verliert oder wenn der Job ihn überspringt, etwa weil sein Fenster schon geschlossen ist.
why-design-uncommitted = Die Ergebnisse von { $part } sind lesbar, bevor ein Checkpoint abgeschlossen ist.
    .rule = Ein Neustart setzt den Zustand des Jobs zurück, aber nicht seine Ausgabe. Die Ergebnisse seit dem letzten Checkpoint werden erneut geschrieben.
why-design-redelivery = Ergebnisse erreichen { $part } mindestens einmal, und Duplikate werden dort nicht erkannt.
    .rule = Nach einem Absturz oder Rebalancing setzt ein Consumer bei seinem committeten Offset fort und wiederholt alles, was er seither verarbeitet hat.
why-design-repeats = Schritt { $step } von { $caller } ruft { $target } für eine Anfrage { $count }-mal auf.
    .rule = Jeder Aufruf erzeugt Last, und bei Aufrufen nacheinander addieren sich die Umlaufzeiten.

## Trade-offs

tradeoff-design-breaker =
    .on = Sobald der Circuit Breaker offen ist, schlagen Aufrufe sofort fehl, auch solche, die gelungen wären.
    .lower = Sobald der Circuit Breaker offen ist, schlagen Aufrufe sofort fehl, auch solche, die gelungen wären.
    .off = Mehr Aufrufe warten auf eine ausgefallene Komponente, und jeder belegt einen Worker.
    .higher = Mehr Aufrufe warten auf eine ausgefallene Komponente, und jeder belegt einen Worker.
tradeoff-design-breaker-pause =
    .lower = Eine Komponente, die weiterhin ausfällt, erhält mehr Testaufrufe.
    .higher = Aufrufe schlagen noch bis zu { $value } fehl, nachdem sich die Komponente erholt hat.
tradeoff-design-timeout =
    .lower = Ein unbeantworteter Aufruf belegt einen Worker kürzer, aber auch langsame Aufrufe schlagen nun fehl.
    .higher = Ein echter Ausfall fällt später auf, und in der Zwischenzeit wartet mehr Arbeit.
tradeoff-design-retries =
    .higher = Retries erzeugen zusätzliche Last und können einen Seiteneffekt wie eine Abbuchung wiederholen.
    .lower = Manche Anfragen schlagen fehl, die ein Retry gerettet hätte.
tradeoff-design-retry-budget =
    .on = Manche Anfragen schlagen fehl, die ein Retry gerettet hätte.
    .lower = Manche Anfragen schlagen fehl, die ein Retry gerettet hätte.
    .off = Retries erzeugen zusätzliche Last und können einen Seiteneffekt wie eine Abbuchung wiederholen.
    .higher = Retries erzeugen zusätzliche Last und können einen Seiteneffekt wie eine Abbuchung wiederholen.
tradeoff-design-max-attempts =
    .on = Der Consumer gibt auch Nachrichten auf, die ein Retry gerettet hätte, und verwirft sie, wenn er keine Dead-Letter-Queue hat.
    .lower = Der Consumer gibt auch Nachrichten auf, die ein Retry gerettet hätte, und verwirft sie, wenn er keine Dead-Letter-Queue hat.
    .off = Eine Nachricht, die nie gelingen kann, hält den Consumer länger auf.
    .higher = Eine Nachricht, die nie gelingen kann, hält den Consumer länger auf.
tradeoff-design-retry-delay =
    .lower = Eine Nachricht kann ihre Versuche aufbrauchen, bevor ein kurzer Ausfall vorbei ist.
tradeoff-design-repeat =
    .lower = Das setzt voraus, dass sich die Aufrufe bündeln lassen und ein Batch nicht länger dauert als ein einzelner Aufruf.
tradeoff-design-workers =
    .higher = Mehr Worker brauchen mehr Speicher und senden mehr Aufrufe gleichzeitig an die Komponenten dahinter.
    .lower = Weniger Anfragen laufen gleichzeitig, also muss eine Lastspitze warten.
tradeoff-design-cpu =
    .higher = Mehr Kerne kosten mehr und helfen nur den Anfragen, die auf einen Kern warten.
    .off = Das setzt voraus, dass eine Instanz so viele Kerne bekommt, wie sie braucht.
tradeoff-design-cores =
    .higher = Mehr Kerne kosten mehr und helfen nur den Anfragen, die auf einen Kern warten.
tradeoff-design-nodes =
    .higher = Mehr Instanzen kosten mehr und senden mehr Aufrufe gleichzeitig an die Komponenten dahinter.
    .lower = Bei weniger Instanzen kostet jeder Ausfall einen größeren Teil der Kapazität.
tradeoff-design-pool-size =
    .off = Mehr Abfragen laufen gleichzeitig. Das hilft nur, wenn die Datenbank noch Kapazität hat.
    .higher = Mehr Abfragen laufen gleichzeitig. Das hilft nur, wenn die Datenbank noch Kapazität hat.
    .on = Abfragen warten auf eine Verbindung, statt abgewiesen zu werden. Bei vollem Pool dauern sie daher länger.
    .lower = Abfragen warten auf eine Verbindung, statt abgewiesen zu werden. Bei vollem Pool dauern sie daher länger.
tradeoff-design-pool-lifetime =
    .on = Verbindungen werden öfter geöffnet, und nach einem Switchover schlagen Schreibzugriffe noch bis zu { $value } lang fehl.
    .lower = Verbindungen werden öfter geöffnet, und nach einem Switchover schlagen Schreibzugriffe noch bis zu { $value } lang fehl.
tradeoff-design-pool-write-test =
    .on = Der Pool testet nur Verbindungen, die 500 ms ungenutzt waren. Eine viel genutzte erreicht daher weiter den früheren Primary.
tradeoff-design-max-connections =
    .off = Jede Verbindung belegt Speicher auf dem Server, und mehr Abfragen konkurrieren um seine Kerne.
    .higher = Jede Verbindung belegt Speicher auf dem Server, und mehr Abfragen konkurrieren um seine Kerne.
tradeoff-design-rate-limit =
    .higher = Ein höheres Limit schützt weniger vor Überlast.
    .off = Ohne Limit schützt nichts die Komponente vor Überlast.
tradeoff-design-capacity =
    .higher = Ein größerer Cache braucht mehr Speicher.
tradeoff-design-leases =
    .on = Solange ein Leser die Lease eines Schlüssels hält, warten die anderen Leser dieses Schlüssels.
tradeoff-design-ttl =
    .on = Veraltete Werte kommen weiterhin für bis zu { $value } vor, und es gibt mehr Cache-Misses.
    .lower = Veraltete Werte kommen weiterhin für bis zu { $value } vor, und es gibt mehr Cache-Misses.
tradeoff-design-idempotency-key =
    .on = Der Anbieter muss jeden Schlüssel in derselben Transaktion speichern wie die Abbuchung.
tradeoff-design-compensate =
    .on = Der Betrag wird erst abgebucht und dann erstattet, und ein Absturz kann die Erstattung weiterhin verhindern.
tradeoff-design-two-phase =
    .on = Jeder Teilnehmer muss Zwei-Phasen-Commit unterstützen und hält eine Sperre, bis er die Entscheidung erfährt.

## Rules for the sentences of the diagnosis, which are in the system's main file

design-saturated =
    .rule = Nahe der Volllast kommen Aufrufe schneller an, als sie fertig werden. Sie stauen sich und laufen dann ab oder werden abgelehnt.
design-saturated-behind =
    .rule = Nahe der Volllast kommen Aufrufe schneller an, als sie fertig werden. Sie stauen sich und laufen dann ab oder werden abgelehnt.
design-saturated-cpu =
    .rule = Nahe der Volllast kommen Aufrufe schneller an, als sie fertig werden. Sie stauen sich und laufen dann ab oder werden abgelehnt.
design-saturated-shedding =
    .rule = Load Shedding verwirft Aufrufe, die zu lange gewartet haben, damit die übrigen rechtzeitig beantwortet werden.
design-saturated-cpu-shedding =
    .rule = Load Shedding verwirft Aufrufe, die zu lange gewartet haben, damit die übrigen rechtzeitig beantwortet werden.
design-queueing =
    .rule = Aufrufe, die gleichzeitig ankommen, müssen warten, auch wenn die Kapazität im Mittel reicht.
design-queueing-cpu =
    .rule = Aufrufe, die gleichzeitig ankommen, müssen warten, auch wenn die Kapazität im Mittel reicht.
design-queue-limit =
    .rule = Aufrufe, die gleichzeitig ankommen, müssen warten, auch wenn die Kapazität im Mittel reicht.
design-recovering =
    .rule = Die Folgen eines Ausfalls können ihn überdauern, etwa weil sich Aufrufe gestaut haben oder ein Leader gewählt werden muss.
design-delayed =
    .rule = Ein Aufrufer wartet bis zu seinem Timeout auf jede Antwort. Eine Verzögerung trifft daher jede Anfrage, die den Aufruf braucht.
design-delayed-in-transit =
    .rule = Ein Aufrufer wartet bis zu seinem Timeout auf jede Antwort. Eine Verzögerung trifft daher jede Anfrage, die den Aufruf braucht.
design-slow-link =
    .rule = Ein Aufrufer wartet bis zu seinem Timeout auf jede Antwort. Eine Verzögerung trifft daher jede Anfrage, die den Aufruf braucht.
design-few-workers =
    .rule = Eine Anfrage behält ihren Worker, während sie auf einen Aufruf wartet. Langsame Aufrufe brauchen daher die Worker auf.
design-saturated-pool =
    .rule = Jede Abfrage belegt bis zu ihrem Ende eine Verbindung, und ihre Anfrage behält beim Warten darauf einen Worker.
design-saturated-pool-timeout =
    .rule = Jede Abfrage belegt bis zu ihrem Ende eine Verbindung, und ihre Anfrage behält beim Warten darauf einen Worker.
design-retry-storm =
    .rule = Ein abgelaufener Aufruf belegt weiter Kapazität. So können Retries eine Überlast aufrechterhalten, deren Ursache längst weg ist.
design-cache-full =
    .rule = Jeder Miss geht an die Komponente hinter dem Cache. Ihre Last steigt daher, wenn die Trefferquote sinkt.
design-cache-misses =
    .rule = Jeder Miss geht an die Komponente hinter dem Cache. Ihre Last steigt daher, wenn die Trefferquote sinkt.
design-limit-rate =
    .rule = Jeder Aufruf nimmt ein Token aus einem Bucket, der sich mit fester Rate füllt. Ist er leer, wird der Aufruf abgelehnt.
design-limit-endpoint-rate =
    .rule = Jeder Aufruf nimmt ein Token aus einem Bucket, der sich mit fester Rate füllt. Ist er leer, wird der Aufruf abgelehnt.
design-slow =
    .rule = Langsamere Arbeit belegt jeden Worker länger, und die Anfragen der Aufrufer warten mit.
design-slow-part =
    .rule = Langsamere Arbeit belegt jeden Worker länger, und die Anfragen der Aufrufer warten mit.
design-caller-timeout =
    .rule = Ein Aufrufer gibt bei seinem Timeout auf, aber der Aufruf kann danach trotzdem noch wirken.
design-caller-timeout-tail =
    .rule = Ein Aufrufer gibt bei seinem Timeout auf, aber der Aufruf kann danach trotzdem noch wirken.
design-unanswered =
    .rule = Ein Aufrufer gibt bei seinem Timeout auf, aber der Aufruf kann danach trotzdem noch wirken.
design-breaker =
    .rule = Ein Circuit Breaker bleibt offen, bis ein Testaufruf gelingt. Aufrufe können daher noch fehlschlagen, wenn die Ursache schon weg ist.
design-breaker-elsewhere =
    .rule = Ein Circuit Breaker bleibt offen, bis ein Testaufruf gelingt. Aufrufe können daher noch fehlschlagen, wenn die Ursache schon weg ist.
design-consumer-behind =
    .rule = Ein Rückstand schrumpft nur um die Kapazität, die dem Consumer nach den neuen Nachrichten bleibt.
design-catching-up =
    .rule = Ein Rückstand schrumpft nur um die Kapazität, die dem Consumer nach den neuen Nachrichten bleibt.
