## Standing rules

why-rabbitmq-rule-quorum = Eine Quorum Queue bestätigt eine Nachricht, sobald eine Mehrheit ihrer Replikate sie auf der Platte hat.
    .rule = Die Queue behält jede Nachricht, bis ein Consumer sie bestätigt, und stellt sie erneut zu, wenn dessen Verbindung abbricht.
why-rabbitmq-rule-classic = Eine Classic Queue liegt auf einem einzigen Broker, der Nachrichten ohne fsync bestätigt.
    .rule = Die anderen Broker leiten nur an ihn weiter. Die Queue behält jede Nachricht, bis ein Consumer sie bestätigt.

## Waits

why-rabbitmq-detector = Der Leader { $awaited } schweigt, aber die Follower prüfen das erst in { $left }.
    .past = Die Follower haben das Schweigen von { $awaited } vor ihrer nächsten Prüfung der Heartbeats nicht bemerkt.
    .badge = prüft { $awaited } in { $left }
    .rule = Eine geschlossene Verbindung fällt sofort auf, Schweigen aber nur einem Fehlerdetektor, der alle { $limit } läuft (poll_interval).
why-rabbitmq-disk-check = Die Platte von { $node } ist voll, aber vor der nächsten Prüfung in { $left } gibt es keinen Alarm.
    .past = Die Platte von { $node } war voll, aber der Broker hatte den freien Platz noch nicht geprüft.
    .rule = Ein Broker, der viel Platz hatte, prüft seine Platte nur alle { $limit }. Ein Alarm blockiert dann die Publisher aller Broker.
why-rabbitmq-disk-alarm = Die Publisher sind blockiert, weil { $node } einen Plattenalarm ausgelöst hat.
    .rule = Jeder Broker, der vom Alarm eines Brokers erfährt, liest keine Publisher-Verbindungen mehr, auch wenn er selbst Platz hat.
why-rabbitmq-stale-alarm = { $node } hat wieder Platz, aber sein Alarm blockiert die Publisher noch { $left }.
    .past = { $node } hatte wieder Platz, aber sein Alarm hat die Publisher bis zur nächsten Prüfung blockiert.
    .badge = prüft die Platte in { $left }
    .rule = Ein Alarm endet nur bei einer Prüfung der Platte, und während eines Alarms prüft ein Broker alle { $limit }.
why-rabbitmq-memory-alarm = Die Publisher sind blockiert, weil { $node } einen Speicheralarm ausgelöst hat.
    .rule = Er endet, wenn Consumer genug Nachrichten bestätigt haben. Bestätigungen auf einer Verbindung, die auch publiziert, sind mit blockiert.
why-rabbitmq-host-down = Die Queue ist nicht verfügbar, weil sie nur auf { $host } liegt und dieser Broker sie nicht bedient.
    .rule = Eine Classic Queue hat keine Replikate, also kann kein anderer Broker übernehmen.
why-rabbitmq-host-full = { $host } kann keine persistenten Nachrichten speichern, weil seine Platte voll ist.
    .rule = Eine Classic Queue schreibt jede persistente Nachricht, bevor sie sie bestätigt. Scheitert das, stürzt in diesem Modell der ganze Broker ab.
why-rabbitmq-host-slow = { $host } ist langsam, und jede Nachricht läuft über ihn.
    .rule = Eine Classic Queue hat kein Replikat, das übernehmen könnte. Kommt sie nicht nach, bremst Flow Control die Publisher.
why-rabbitmq-host-stalled = Auf { $host } hängen die Disk-Syncs, aber er bestätigt weiter Nachrichten.
    .rule = Eine Classic Queue wartet nie auf ein fsync, deshalb gingen diese Nachrichten bei einem Stromausfall verloren.
why-rabbitmq-forwarder = Die Queue hängt nicht von { $node } ab, weil sie nur auf { $host } liegt.
    .rule = Andere Broker leiten Nachrichten nur weiter, also trifft ein Fehler dort nur die Clients, die mit ihnen verbunden sind.
why-rabbitmq-forwarder-cut = { $node } erreicht { $host }, den Broker mit der Queue, nicht.
    .rule = Allein kann er nichts bestätigen. Nach { $timeout } Stille (net_ticktime) gilt { $host } als ausgefallen, und er lehnt Nachrichten ab.
why-rabbitmq-mnesia = { $node } erreicht { $host } wieder, hält ihn aber weiter für ausgefallen und lehnt Nachrichten ab.
    .rule = Mit Mnesia bleiben zwei Broker, die den Kontakt verloren haben, getrennt, bis einer von ihnen neu startet.
why-rabbitmq-consumer-silent = Die Queue hat dem Consumer { $awaited } { $count ->
    [one] eine Nachricht
   *[other] { $count } Nachrichten
 } zugeteilt, und keine Bestätigung kommt durch.
    .rule = Sie teilt bis zum Prefetch-Limit weiter Nachrichten zu, bis sie erfährt, dass der Consumer oder sein Broker weg ist.
why-rabbitmq-consumer-away = { $node } wartet, bevor er die Nachrichten des Consumers { $awaited } neu einreiht: { $elapsed } von { $limit }.
    .past = { $node } hat die Nachrichten zurückgehalten, die er { $awaited } über { $broker } zugestellt hatte.
    .badge = reiht in { $left } neu ein
    .rule = Er hat den Kontakt zu { $broker } verloren, der sie zugestellt hat, und weiß deshalb nicht, ob { $awaited } sie noch verarbeitet.
why-rabbitmq-reconnect = { $node } hat seine Verbindung verloren und wartet auf den Reconnect: { $elapsed } von { $limit }.
    .past = { $node } hatte seine Verbindung verloren und hat auf den Reconnect gewartet.
    .badge = Reconnect in { $left }
    .rule = Er verwirft die vorab geladenen Nachrichten. Die Queue stellt sie erneut zu, weil sie nie bestätigt wurden.
why-rabbitmq-consumer-gone = { $node } konsumiert nicht mehr, aber Publisher warten nicht auf Consumer.
    .rule = Bricht eine Verbindung ab, kehren ihre unbestätigten Nachrichten in die Queue zurück und gehen an die übrigen Consumer, falls vorhanden.
why-rabbitmq-slow-consumer = { $node } ist langsam, aber die Queue schickt ihm bis zum Prefetch-Limit weiter Nachrichten.
    .rule = Consumer erhalten Nachrichten reihum. Eine vorab geladene Nachricht wartet auf ihren Consumer, auch wenn ein anderer frei ist.

## Decisions

why-rabbitmq-full =
    .rule = Ein Broker mit zu vielen Nachrichten stoppt alle Publisher, damit die Consumer die Queue leeren können.
why-rabbitmq-disk-full =
    .rule = Ein Broker mit zu wenig freiem Plattenplatz stoppt die Publisher im ganzen Cluster. Reine Consumer-Verbindungen bleiben offen.
why-rabbitmq-room =
    .rule = Sobald kein Broker mehr einen Alarm hat, lesen die Broker die blockierten Verbindungen wieder.
why-rabbitmq-disk-room =
    .rule = Eine Prüfung hat genug Platz ergeben. Sobald kein Broker mehr einen Alarm hat, lesen die Broker die blockierten Verbindungen wieder.
why-rabbitmq-pauses =
    .rule = Mit pause_minority bedient ein Broker in der Minderheit keine Clients mehr, damit nur eine Seite der Partition etwas ändert.
why-rabbitmq-rejoins =
    .rule = Ein Neustart beendet eine Mnesia-Partition. Liegt die Classic Queue auf diesem Broker, verliert sie ihre transienten Nachrichten.
why-rabbitmq-crashes =
    .rule = Ein Verbindungsabbruch zählt für all ihre Nachrichten als fehlgeschlagene Zustellung. Nur eine Quorum Queue begrenzt deren Zahl.
why-rabbitmq-cancelled =
    .rule = Die Queue holt Nachrichten zurück, wenn sie zu lange unbestätigt bleiben oder der Broker ihres Consumers unerreichbar bleibt.
why-rabbitmq-reloads =
    .rule = Eine Classic Queue hat kein Replikat zum Kopieren. Nur persistente Nachrichten, die noch auf dieser Platte liegen, kommen zurück.
why-rabbitmq-write-failed =
    .rule = Eine Classic Queue muss eine persistente Nachricht vor der Bestätigung schreiben. In diesem Modell beendet ein Schreibfehler den ganzen Broker.

## Risks

why-rabbitmq-risk-redelivery = RabbitMQ stellt jede Nachricht mindestens einmal zu.
    .rule = Fehlt eine Bestätigung, sendet die Queue oder der Publisher die Nachricht erneut, womöglich erst nach neueren.
why-rabbitmq-risk-dropped = Die Queue gibt eine Nachricht auf, die abgelehnt wird oder das Delivery Limit überschreitet.
    .rule = Nur At-least-once-Dead-Lettering in einer Quorum Queue behält die Nachricht, bis eine andere Queue sie bestätigt hat.
why-rabbitmq-risk-disks = Eine Quorum Queue setzt voraus, dass jeder Broker behält, was er auf die Platte geschrieben hat.
    .rule = In diesem Modell stimmt ein Broker nach dem Verlust seiner Platte wieder mit ab und kann so einen Leader mitwählen, dem bestätigte Nachrichten fehlen.
why-rabbitmq-risk-no-fsync = Eine Classic Queue hat nur eine Kopie einer Nachricht und bestätigt sie ohne fsync.
    .rule = Bei einem Stromausfall oder Plattenverlust auf diesem Broker gehen deshalb bestätigte Nachrichten verloren.
why-rabbitmq-risk-transient = Eine Classic Queue hält transiente Nachrichten nur im Speicher.
    .rule = Bei jedem Neustart ihres Brokers gehen sie verloren, auch wenn sie bestätigt waren.

## Trade-offs

tradeoff-rabbitmq-delivery-mode =
    .transient = Das gibt die Dauerhaftigkeit auf: Nachrichten liegen nur im Speicher eines Brokers und gehen bei jedem Neustart verloren.
    .persistent = Jede Nachricht wird auf die Platte geschrieben, und ein Stromausfall kann die neuesten trotzdem löschen.
tradeoff-rabbitmq-kind =
    .quorum = Jede Bestätigung wartet auf ein fsync bei einer Mehrheit der Replikate.
    .classic = Eine klassische Queue hat keine Replikate und fällt daher mit ihrem Broker aus.
tradeoff-rabbitmq-letters =
    .at_least_once = Dead Letters belegen Platz in der ursprünglichen Queue, bis die Dead-Letter-Queue sie bestätigt.
tradeoff-rabbitmq-memory =
    .higher = Die Broker brauchen mehr Speicher, und ein stetig wachsender Backlog löst den Alarm nur später aus.
    .off = Ohne Alarm braucht ein stetig wachsender Backlog den Speicher der Broker auf.
    .lower = Publisher werden schon bei einem kleineren Backlog blockiert.
tradeoff-rabbitmq-disk-free-limit =
    .lower = Ein Broker hat weniger Reserve, also kann seine Platte volllaufen, bevor der Alarm die Publisher blockiert.
    .higher = Publisher werden blockiert, obwohl noch mehr Plattenplatz frei ist.
tradeoff-rabbitmq-answers =
    .own = Jeder Consumer braucht eine zweite Verbindung, und seine Antworten warten während eines Alarms trotzdem.
tradeoff-rabbitmq-partitions =
    .khepri = Eine Queue anzulegen oder zu ändern braucht eine Mehrheit der Broker.
tradeoff-rabbitmq-away-timeout =
    .lower = Jetzt genügt eine kurze Partition, damit Nachrichten doppelt verarbeitet werden.
    .higher = Die Nachrichten eines unerreichbaren Consumers warten bis zu { $value } auf einen anderen.
tradeoff-rabbitmq-ack-timeout =
    .lower = Eine Nachricht, die länger als { $value } braucht, wird doppelt verarbeitet.
    .higher = Ein hängender Consumer behält seine Nachrichten bis zu { $value }.
tradeoff-rabbitmq-recovery =
    .lower = Consumer versuchen öfter, sich zu verbinden, solange ein Broker ausgefallen ist.
    .higher = Ein Consumer, der seine Verbindung verliert, ist { $value } lang untätig.
tradeoff-rabbitmq-prefetch =
    .on = Einem schnellen Consumer können die Nachrichten ausgehen, während seine Bestätigungen unterwegs sind.
    .lower = Einem schnellen Consumer können die Nachrichten ausgehen, während seine Bestätigungen unterwegs sind.
    .off = Mehr Nachrichten können bei einem langsamen oder ausgefallenen Consumer festhängen.
    .higher = Mehr Nachrichten können bei einem langsamen oder ausgefallenen Consumer festhängen.
