## Standing rules

why-single-leader-rule-async = Der Leader bestätigt jeden Schreibvorgang, ohne auf seine Follower zu warten.
    .rule = { $mode ->
        [manual] Fällt der Leader aus, übernimmt kein Follower, bis ein Operator einen befördert.
       *[automatic] Ein Follower, der { $timeout } lang keinen Heartbeat erhält, startet einen Failover.
    }
why-single-leader-rule-semi-sync = Der Leader bestätigt einen Schreibvorgang, sobald { $count ->
    [one] { $count } Follower ihn bestätigt hat
   *[other] { $count } Follower ihn bestätigt haben
 }, oder nach { $fallback }.
    .rule = { $mode ->
        [manual] Fällt der Leader aus, übernimmt kein Follower, bis ein Operator einen befördert.
       *[automatic] Ein Follower, der { $timeout } lang keinen Heartbeat erhält, startet einen Failover.
    }
why-single-leader-rule-sync = Der Leader bestätigt einen Schreibvorgang erst, wenn { $count ->
    [one] { $count } Follower ihn bestätigt hat
   *[other] { $count } Follower ihn bestätigt haben
 }.
    .rule = { $mode ->
        [manual] Fällt der Leader aus, übernimmt kein Follower, bis ein Operator einen befördert.
       *[automatic] Ein Follower, der { $timeout } lang keinen Heartbeat erhält, startet einen Failover.
    }

## Failover

why-single-leader-silent = { $node } { $node-count ->
    [one] wartet
   *[other] warten
 } auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Von { $awaited } kam kein Heartbeat, also lief bei { $node } der Failover-Timeout.
    .rule = Ein Follower kann einen ausgefallenen Leader nicht von einem langsamen unterscheiden. Er prüft alle { $interval }, ob der Timeout abgelaufen ist.
why-single-leader-no-leader = { $node } { $node-count ->
    [one] wartet
   *[other] warten
 } auf Nachricht von einem Leader: { $elapsed } von { $limit }.
    .past = Kein Leader meldete sich, also lief bei { $node } der Failover-Timeout.
    .rule = Ein Server versucht erst nach einem ganzen Failover-Timeout ohne Heartbeat zu übernehmen.
why-single-leader-poll = { $node-count ->
    [one] { $node } wartet auf die Log-Positionen der anderen Server: { $elapsed } von { $limit }.
   *[other] { $node } warten auf die Log-Positionen der anderen Server: { $elapsed } von { $limit }.
 }
    .past = { $node-count ->
        [one] { $node } hat die anderen Server nach ihren Log-Positionen gefragt.
       *[other] { $node } haben die anderen Server nach ihren Log-Positionen gefragt.
    }
    .badge = startet Failover
    .rule = Vor der Übernahme sucht ein Server nach einem anderen Leader oder einem neueren Log. Er wartet, bis alle antworten oder die Zeit um ist.
why-single-leader-manual = Die Clients haben keinen Leader, und kein Follower übernimmt, weil der Failover manuell ist.
    .rule = Schreibvorgänge schlagen fehl, bis der Leader zurück ist oder ein Operator einen Follower befördert.
why-single-leader-no-quorum = { $node } erreicht, sich selbst mitgezählt, nur { $have } der { $total } Server, und ein Failover braucht { $need }.
    .badge = erreicht { $have }, braucht { $need }
    .rule = Eine kleinere Gruppe könnte vom laufenden Leader getrennt sein oder bestätigte Daten nicht haben, also übernimmt sie nicht.
why-single-leader-lags-bytes = Kein Follower wird befördert, weil { $node } { $lag } Bytes zurückliegt und das Limit { $max } beträgt.
    .rule = Das Limit opfert Verfügbarkeit, um bestätigte Daten zu schützen. Der alte Leader muss zurückkehren, oder ein Operator befördert einen Follower.
why-single-leader-lags-time = Kein Follower wird befördert, weil { $node } { $lag } zurückliegt und das Limit { $max } beträgt.
    .rule = Das Limit opfert Verfügbarkeit, um bestätigte Daten zu schützen. Der alte Leader muss zurückkehren, oder ein Operator befördert einen Follower.
why-single-leader-all-down = Kein Server läuft, also erhalten die Clients keine Antwort.
    .rule = Replikation hilft nur, solange mindestens ein Server läuft.
why-single-leader-no-clients = Kein Client erreicht den Leader { $node }, aber seine Follower hören ihn noch.
    .rule = Nur fehlende Heartbeats lösen einen Failover aus. Die Follower wissen nicht, ob Clients den Leader erreichen.
why-single-leader-two-leaders = { $node } handelt noch als Leader, obwohl { $leader } in Epoche { $epoch } übernommen hat.
    .rule = { $fencing ->
        [off] Ohne Fencing tritt der alte Leader nie zurück. Die Logs können auseinanderlaufen, bis ein Operator ihn herabstuft.
       *[on] Der alte Leader tritt erst zurück, wenn er von der höheren Epoche erfährt. Dann verwirft er, was { $leader } fehlt.
    }

## Replication

why-single-leader-backlog = Der neue Leader { $node } muss noch { $count ->
    [one] { $count } Schreibvorgang
   *[other] { $count } Schreibvorgänge
 } anwenden, bevor er Clients bedient.
    .rule = Er hat sie als Follower empfangen. Solange sie nicht angewendet sind, würden sie beim Lesen fehlen.
why-single-leader-full = Die Platte des Leaders { $node } ist voll, also kann er nichts mehr ins Log schreiben.
    .rule = { $reaction ->
        [panic] Beim nächsten Schreibvorgang beendet er sich, und seine Heartbeats hören auf.
        [wait] Schreibvorgänge warten auf freien Platz. Heartbeats brauchen keine Platte, also gibt es keinen Failover.
       *[reject] Er lehnt jeden Schreibvorgang ab. Heartbeats brauchen keine Platte, also gibt es keinen Failover.
    }
why-single-leader-stalled = Der Leader { $node } kann sein Log nicht auf die Platte bringen, also wartet jeder Schreibvorgang.
    .rule = Er repliziert erst nach dem Sync. Heartbeats brauchen keine Platte, also sehen die Follower keinen Grund für einen Failover.
why-single-leader-unflushed = { $node } kann sein Log nicht auf die Platte bringen, bestätigt aber weiter aus dem Speicher.
    .rule = Er repliziert erst nach dem Sync, also hat keine Platte und kein Follower diese Schreibvorgänge.
why-single-leader-sync = Schreibvorgänge auf { $node } warten auf { $awaited }: Sie erhalten { $have } von { $need ->
    [one] { $need } nötigen Bestätigung.
   *[other] { $need } nötigen Bestätigungen.
 }
    .rule = { $mode ->
        [semi] Zuerst muss ein Follower bestätigen. Bleibt das { $fallback } lang aus, wird die Replikation asynchron.
       *[sync] Synchrone Replikation hat keinen Timeout. Sie blockiert, statt einen Schreibvorgang mit zu wenigen Kopien zu bestätigen.
    }
why-single-leader-semi-sync = { $node } wartet auf eine Bestätigung von { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } hat auf eine Bestätigung von { $awaited } gewartet.
    .rule = Semisynchrone Replikation blockiert Schreibvorgänge bis zu diesem Timeout und wird dann asynchron.
why-single-leader-standby = { $node } wartet auf eine Bestätigung von { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } hat auf eine Bestätigung von { $awaited } gewartet.
    .rule = Bei FIRST zählen nur die Standbys mit der höchsten Priorität. Schweigt einer, rückt nach diesem Timeout der nächste nach.
why-single-leader-stale-reads = { $node } wendet keine neuen Schreibvorgänge an, beantwortet aber weiter Lesezugriffe.
    .rule = Ein Follower antwortet aus seinen eigenen Daten, egal wie weit er zurückliegt. Seine Antworten veralten also.
why-single-leader-delayed-reads = { $node } wendet nichts Neues an, also wartet dort jeder Client beim Lesen, der seitdem geschrieben hat.
    .rule = Für Read-your-writes hält ein Follower einen Lesezugriff zurück, bis er den letzten Schreibvorgang des Clients angewendet hat.
why-single-leader-fell-back = { $node } ist auf asynchrone Replikation zurückgefallen und wartet nicht mehr auf Follower.
    .rule = Bis die Follower aufgeholt haben, kann ein Failover bestätigte Schreibvorgänge verlieren.
why-single-leader-alone = { $node } erhält von keinem Follower eine Bestätigung, wartet aber auch auf keine.
    .rule = Die Replikation ist asynchron. Was { $node } jetzt bestätigt, existiert also womöglich nirgendwo sonst.
why-single-leader-async = { $node } bestätigt Schreibvorgänge ohne { $awaited }, weil die Replikation asynchron ist.
    .rule = Der Leader wartet nie auf einen Follower. Ein Follower, der zurückfällt, holt später aus dem Log des Leaders auf.
why-single-leader-enough = { $node } bestätigt Schreibvorgänge ohne { $awaited }, weil { $have ->
    [one] ein anderer Follower sie bestätigt
   *[other] { $have } andere Follower sie bestätigen
 }.
    .rule = Ein Schreibvorgang braucht { $need ->
        [one] nur { $need } Bestätigung.
       *[other] nur { $need } Bestätigungen.
    } Ein Follower, der zurückfällt, holt später aus dem Log des Leaders auf.
why-single-leader-slow-leader = { $node } ist langsam, bleibt aber Leader, solange seine Heartbeats rechtzeitig ankommen.
    .rule = Ein Failover ersetzt nur einen stummen Leader. Jeder Schreibvorgang läuft über den Leader, also bestimmt er das Tempo.
why-single-leader-slow-needed = { $node } braucht Bestätigungen von { $awaited }, also ist jeder Schreibvorgang langsamer.
    .rule = Ein Schreibvorgang dauert so lange wie der langsamste Follower, dessen Bestätigung er braucht.
why-single-leader-slow-follower = { $node } wartet nicht auf { $awaited }, also sind Schreibvorgänge so schnell wie zuvor.
    .rule = Der Leader braucht keine Bestätigung der langsamen Follower. Sie fallen nur weiter zurück.

## Risks

why-single-leader-risk-async = Der Leader bestätigt einen Schreibvorgang und zeigt ihn Lesern, bevor ein Follower ihn hat.
    .rule = Bei asynchroner Replikation verliert ein Failover alles, was den neuen Leader noch nicht erreicht hatte.
why-single-leader-risk-fallback = Nach ihrem Timeout bestätigt semisynchrone Replikation Schreibvorgänge, die kein Follower hat.
    .rule = Ein Failover in dieser Zeit verliert sie, genau wie bei asynchroner Replikation.
why-single-leader-risk-memory = Der Leader bestätigt einen Schreibvorgang, bevor dieser auf seiner eigenen Platte ist.
    .rule = Ein Absturz verliert alles, was der WAL-Writer noch nicht geschrieben hatte.
why-single-leader-risk-successor = Der nächste Follower in der Reihe übernimmt, ohne die Logs zu vergleichen.
    .rule = Das Log des neuen Leaders gilt. Was nur andere Server hatten, wird verworfen.
why-single-leader-risk-received = Ein Follower bestätigt einen Schreibvorgang, bevor dieser auf seiner Platte ist.
    .rule = Ein Stromausfall kann die Kopie des Followers löschen, und ein Failover verliert dann den Schreibvorgang.
why-single-leader-risk-copies = Ein bestätigter Schreibvorgang ist nur sicher, wenn der nächste Leader ihn noch hat.
    .rule = Nach einem Plattenverlust oder einer erzwungenen Beförderung kann er dem Leader fehlen, und die anderen übernehmen dessen Log.
why-single-leader-risk-follower-reads = Follower beantworten Lesezugriffe aus ihren eigenen Daten.
    .rule = Ein Follower wendet Schreibvorgänge später an als der Leader und kann daher einen alten Wert liefern.
why-single-leader-risk-unapplied = Ein Follower bestätigt einen Schreibvorgang, bevor er ihn angewendet hat, und beantwortet Lesezugriffe aus seinen eigenen Daten.
    .rule = Auch ein synchroner Follower kann daher einen alten Wert liefern. In PostgreSQL wartet nur synchronous_commit = remote_apply, bis der Schreibvorgang dort sichtbar ist.
why-single-leader-risk-early-reads = Der Leader zeigt Lesern einen Schreibvorgang, bevor ein Follower ihn bestätigt hat.
    .rule = Ein Failover kann dann einen Wert verwerfen, den ein Client schon gelesen hat.
why-single-leader-risk-old-leader = Ein Leader beantwortet Anfragen, ohne zu prüfen, ob er noch Leader ist.
    .rule = Nach einer Pause oder Partition kann es zwei Leader geben, und jeder kann einen alten Wert liefern.

## Decisions

why-sl-takes-over =
    .rule = { $successor ->
        [any] Der nächste Follower in der Reihe übernimmt, ohne Logs zu vergleichen. Seine höhere Epoche hat Vorrang vor dem alten Leader.
       *[poll] Wählt kein Operator, übernimmt der aktuellste Server, der antwortet. Seine höhere Epoche hat Vorrang vor dem alten Leader.
    }
why-sl-too-few =
    .rule = Ein Server, der zu wenige andere erreicht, ist vielleicht selbst abgeschnitten und übernimmt daher nicht.
why-sl-times-out =
    .rule = Ein Server kann einen ausgefallenen Leader nicht von einem langsamen unterscheiden und wertet so langes Schweigen als Ausfall.
why-sl-steps-down =
    .rule = Die höhere Epoche gewinnt. Ein Leader, der von einem neueren hört, wird dessen Follower.
why-sl-lags-bytes =
    .rule = Das Limit opfert Verfügbarkeit, um bestätigte Daten zu schützen. Der alte Leader muss zurückkehren, oder ein Operator befördert einen Follower.
why-sl-lags-time =
    .rule = Das Limit opfert Verfügbarkeit, um bestätigte Daten zu schützen. Der alte Leader muss zurückkehren, oder ein Operator befördert einen Follower.
why-sl-gives-way =
    .rule = Ein Leader, der eine höhere Epoche sieht, weiß, dass er abgelöst ist. Das nennt man Fencing.
why-sl-lost-write =
    .rule = Das Log des neuen Leaders gilt. In diesem Modell entfernt der alte Leader von selbst alles, was darin fehlt, auch bestätigte Schreibvorgänge.
why-sl-lost-read =
    .rule = Das Log des neuen Leaders gilt. In diesem Modell entfernt der alte Leader von selbst alles, was darin fehlt, auch schon gelesene Werte.
why-sl-falls-back =
    .rule = Schreibvorgänge gelingen wieder, aber bis die Follower aufgeholt haben, kann ein Failover sie verlieren.
why-sl-sender-timeout =
    .rule = Der nach Priorität nächste Follower, der aufgeholt hat, wird zum synchronen Standby.
why-sl-panics =
    .rule = Ein Server, der sein Log nicht schreiben kann, beendet sich. Jeder Neustart scheitert, bis die Platte wieder Platz hat.
why-sl-resends =
    .rule = Der Leader geht zum letzten Eintrag zurück, in dem beide Logs übereinstimmen, und sendet alles danach.
why-sl-waits-again =
    .rule = Genug Follower haben das ganze Log, also wartet jeder neue Schreibvorgang wieder auf ihre Bestätigung.

## Trade-offs

tradeoff-single-leader-patience =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun einen unnötigen Failover aus.
    .higher = Nach einem echten Ausfall beginnt der Failover später.
tradeoff-single-leader-failover =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun einen unnötigen Failover aus.
    .higher = Nach einem echten Ausfall beginnt der Failover später.
    .timeout = Auch ein nur abgeschnittener oder pausierter Leader wird ersetzt, sodass es zwei Leader zugleich geben kann.
tradeoff-single-leader-replication =
    .synchronous = Jeder Schreibvorgang wartet auf einen Follower und blockiert, wenn zu wenige ihn bestätigen können.
    .semi_synchronous = Schreibvorgänge warten auf einen Follower, aber nur bis zu einem Timeout. Danach kann ein Failover bestätigte Schreibvorgänge verlieren.
    .asynchronous = Ein Failover kann bestätigte Schreibvorgänge verlieren.
tradeoff-single-leader-confirmations =
    .higher = Schreibvorgänge warten auf mehr Follower und blockieren schon nach weniger Ausfällen.
    .lower = Ein bestätigter Schreibvorgang hat weniger Kopien und geht schon bei weniger Ausfällen verloren.
tradeoff-single-leader-fallback =
    .lower = Schon ein kürzerer Ausfall der Follower macht die Replikation nun asynchron.
    .higher = Schreibvorgänge blockieren länger, wenn kein Follower sie bestätigt.
    .off = Jeder Schreibvorgang wartet auf einen Follower und blockiert, wenn zu wenige ihn bestätigen können.
tradeoff-single-leader-standbys =
    .any = Es steht nicht mehr im Voraus fest, welcher Standby alle bestätigten Schreibvorgänge hat.
    .first = Schreibvorgänge warten auf bestimmte Standbys, auch wenn andere schneller sind.
tradeoff-single-leader-wal-sender-timeout = Schreibvorgänge warten länger auf einen verstummten Standby.
    .lower = Schon eine kürzere Verzögerung trennt nun einen gesunden Standby.
tradeoff-single-leader-full-disk = Ein Leader mit voller Platte bleibt Leader, schließt aber keine Schreibvorgänge ab.
    .panic = Der Server beantwortet auch keine Lesezugriffe mehr.
tradeoff-single-leader-own-disk =
    .on = Jeder Schreibvorgang wartet auf einen Sync der Platte des Leaders.
tradeoff-single-leader-confirm =
    .durable = Jeder Schreibvorgang wartet auf einen Sync der Platte eines Followers.
    .applied = Jeder Schreibvorgang wartet, bis ein Follower ihn angewendet hat. Ein nachhinkender Follower bremst also das Schreiben.
    .received = Ein Stromausfall kann die Kopie eines bestätigten Schreibvorgangs auf dem Follower löschen.
tradeoff-single-leader-successor =
    .most_advanced = Ein Failover dauert länger und braucht Antworten von genügend Servern.
tradeoff-single-leader-max-lag = Auch ein Follower mit größerem Rückstand kann befördert werden, also kann ein Failover mehr bestätigte Daten verlieren.
    .lower = Mehr Failover müssen auf einen Operator warten.
tradeoff-single-leader-max-lag-time = Auch ein Follower mit größerem Rückstand kann befördert werden, also kann ein Failover mehr bestätigte Daten verlieren.
    .lower = Mehr Failover müssen auf einen Operator warten.
tradeoff-single-leader-commit =
    .after_copies = Andere Clients sehen einen Schreibvorgang einen Roundtrip später.
tradeoff-single-leader-reads =
    .leader = Der Leader trägt die ganze Last, und ohne Leader schlägt auch das Lesen fehl.
    .position = Ein Lesezugriff wartet, bis sein Follower den letzten Schreibvorgang des Clients angewendet hat, und kann die anderer Clients trotzdem verpassen.
    .followers = Ein Lesezugriff kann einen alten Wert liefern, selbst nach einem eigenen Schreibvorgang des Clients.
tradeoff-single-leader-fencing = Nachrichten müssen die Epoche enthalten, und ein alter Leader arbeitet weiter, bis ihn eine davon erreicht.
    .none = Ein alter Leader tritt nie zurück, sodass zwei Logs auseinanderlaufen können.
