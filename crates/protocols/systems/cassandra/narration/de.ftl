why-cassandra-rule = { $copies ->
    [one] Jede Zeile hat ein Replikat. Writes nutzen die Konsistenzstufe { $write }, Reads nutzen { $read }.
   *[other] Jede Zeile hat { $copies } Replikate. Writes nutzen die Konsistenzstufe { $write }, Reads nutzen { $read }.
 }
    .rule = Jeder Knoten kann koordinieren. Die Stufe bestimmt, auf wie viele Replikate er wartet, und der höchste Zeitstempel gewinnt.
why-cassandra-rule-lwt = Jede Anfrage ist eine Lightweight Transaction, die Paxos unter den Replikaten ihrer Zeile ausführt.
    .rule = Jeder Knoten kann eine Transaktion koordinieren, braucht aber eine Mehrheit dieser Replikate.

why-cassandra-too-few-up = { $have ->
    [0] { $level } braucht { $need } von { $copies } Replikaten, aber für manche Zeilen ist keines erreichbar.
    [one] { $level } braucht { $need } von { $copies } Replikaten, aber für manche Zeilen ist nur eines erreichbar.
   *[other] { $level } braucht { $need } von { $copies } Replikaten, aber für manche Zeilen sind nur { $have } erreichbar.
 }
    .rule = { $operation ->
        [read] Ein Koordinator braucht so viele Antworten. Ohne { $awaited } enden Reads für { $percent } % des Rings im Timeout oder, sobald Gossip es bemerkt, mit Unavailable.
        [write] Ein Koordinator braucht so viele Antworten. Ohne { $awaited } enden Writes für { $percent } % des Rings im Timeout oder, sobald Gossip es bemerkt, mit Unavailable.
        [both] Ein Koordinator braucht so viele Antworten. Ohne { $awaited } enden Reads und Writes für { $percent } % des Rings im Timeout oder, sobald Gossip es bemerkt, mit Unavailable.
       *[lwt] Paxos braucht ein Quorum. Ohne { $awaited } scheitern Transaktionen für { $percent } % des Rings.
    }
why-cassandra-too-few-ready = { $have ->
    [0] { $level } braucht { $need } von { $copies } Replikaten, aber für { $percent } % des Rings kann { $node } keines nutzen.
   *[other] { $level } braucht { $need } von { $copies } Replikaten, aber für manche Zeilen kann { $node } nur { $have } davon nutzen.
 }
    .rule = { $operation ->
        [read] Er kann { $awaited } nicht nutzen. Ein Replikat bedient Reads nur, wenn es erreichbar und so markiert ist und seine Daten hat.
       *[other] Er kann { $awaited } nicht nutzen. Ein Replikat zählt nur, wenn es erreichbar und so markiert ist und weder auf Platte noch Daten wartet.
    }
why-cassandra-too-few-in-datacenter = { $have ->
    [0] Ein Rechenzentrum hat kein Replikat für { $level }.
    [one] Ein Rechenzentrum hat nur 1 Replikat für { $level }.
   *[other] Ein Rechenzentrum hat nur { $have } Replikate für { $level }.
 }
    .rule = { $operation ->
        [read] Nötig sind { $need } von { $copies } Replikaten je Rechenzentrum. { $node } kann { $awaited } nicht nutzen, also scheitern Reads für { $percent } % des Rings.
        [write] Nötig sind { $need } von { $copies } Replikaten je Rechenzentrum. { $node } kann { $awaited } nicht nutzen, also scheitern Writes für { $percent } % des Rings.
       *[both] Nötig sind { $need } von { $copies } Replikaten je Rechenzentrum. { $node } kann { $awaited } nicht nutzen, also scheitern Reads und Writes für { $percent } % des Rings.
    }
why-cassandra-too-few-nodes = { $scope ->
    [each] { $level } braucht { $need } von { $copies } Replikaten je Rechenzentrum, aber manche Zeilen haben dafür nur { $have }.
   *[all] { $level } braucht { $need } von { $copies } Replikaten, aber manche Zeilen haben dafür nur { $have }.
 }
    .rule = Die Stufe wird aus dem Replikationsfaktor berechnet, auch wenn es für so viele Replikate zu wenige Knoten gibt.
why-cassandra-no-coordinator = Kein Knoten nimmt Clients an.
    .rule = Ein Knoten koordiniert Anfragen nur, wenn er läuft, seine Daten hat und sich Gossip nach einem Neustart beruhigt hat.
why-cassandra-enough = { $scope ->
    [each] Die Koordinatoren kommen ohne { $awaited } aus, weil { $level } nur { $required } der { $copies } Replikate je Rechenzentrum braucht.
   *[all] Die Koordinatoren kommen ohne { $awaited } aus, weil { $level } nur { $required } der { $copies } Replikate braucht.
 }
    .rule = Ein Client, dessen Koordinator nicht mehr antwortet, verliert seine offenen Anfragen. In diesem Modell wechselt er dann zum nächsten Knoten.
why-cassandra-slow-replica = { $scope ->
    [each] Andere Koordinatoren müssen nicht auf { $node } warten, weil { $level } nur { $required } der { $copies } Replikate je Rechenzentrum braucht.
   *[all] Andere Koordinatoren müssen nicht auf { $node } warten, weil { $level } nur { $required } der { $copies } Replikate braucht.
 }
    .rule = Die schnellsten Replikate erfüllen die Stufe. Ein langsamer Knoten bremst aber, was er koordiniert, und Reads, die ihn zuerst fragen.
why-cassandra-slow-needed = { $scope ->
    [each] Manche Anfragen warten auf { $node }, weil { $level } { $required } von { $copies } Replikaten je Rechenzentrum braucht.
   *[all] Manche Anfragen warten auf { $node }, weil { $level } { $required } von { $copies } Replikaten braucht.
 }
    .rule = Eine Anfrage ist so langsam wie das langsamste Replikat, das ihre Konsistenzstufe braucht.
why-cassandra-contention = Transaktionen auf { $key } konkurrieren und verdrängen gegenseitig ihre Paxos-Runden.
    .rule = Bei einem höheren Ballot wartet ein Koordinator und beginnt neu. Er meldet nach { $timeout } einen Timeout, oder sofort, wenn nur eine Minderheit seinen Vorschlag annahm.
why-cassandra-purged-tombstone = { $node } { $node-count ->
    [one] hat
   *[other] haben
 } einen gelöschten Wert von { $key }, dessen Tombstone schon entfernt wurde.
    .rule = Ein Tombstone bleibt nur für die Grace Period von { $value }. Verpasst ein Replikat das Löschen länger, kommt sein alter Wert zurück.

why-cassandra-silent = { $node } wartet auf einen Heartbeat, bevor er { $awaited } als ausgefallen markiert: { $elapsed } von { $limit }.
    .past = { $node } führte { $awaited } weiter als erreichbar, während der Failure Detector auf einen Heartbeat wartete.
    .rule = { $reads ->
        [retry] Andere Replikate erfüllen die Stufe. Eine Anfrage, die { $awaited } koordiniert, kann scheitern. Ihr Client wechselt dann den Knoten.
        [wait] Bis dahin endet ein Read, der { $awaited } fragt, im Timeout, weil er ohne Speculative Retry kein anderes Replikat fragt.
       *[short] Bis dahin enden Anfragen, die { $awaited } brauchen, im Timeout. Danach lehnt der Koordinator sie sofort ab.
    }
why-cassandra-indirect-gossip = { $node } erreicht { $awaited } nicht, führt den Knoten aber weiter als erreichbar.
    .rule = Andere Knoten geben die Heartbeats von { $awaited } per Gossip weiter, deshalb schickt { $node } ihm weiter Anfragen, die unbeantwortet bleiben.
why-cassandra-settles = { $node } wurde neu gestartet und wartet, bis sich Gossip beruhigt hat: { $elapsed } von { $limit }.
    .past = { $node } wartete, bis sich Gossip beruhigt hatte, bevor er Clients annahm.
    .rule = Er dient schon als Replikat, nimmt aber erst Clients an, wenn er Zeit hatte zu erfahren, welche Knoten laufen.
why-cassandra-hints = { $count ->
    [one] { $node } wartet auf einen Hint von { $awaited } für einen Write, den er nicht bestätigt hat.
   *[other] { $node } wartet auf { $count } Hints von { $awaited } für Writes, die er nicht bestätigt hat.
 }
    .rule = Koordinatoren stellen ihre Hints alle { $period } zu. Bis dahin kann ein Read, der nur { $node } fragt, einen alten Wert liefern.

why-cassandra-disk-full = Die Platte von { $node } ist voll, deshalb setzt ihn sein nächster Write außer Betrieb.
    .rule = Standardmäßig stellt Cassandra den Dienst ein, wenn das Schreiben scheitert (commit_failure_policy und disk_failure_policy).
why-cassandra-stopped = { $node } hat angehalten, als seine Platte voll war, und bleibt bis zu einem Neustart außer Betrieb.
    .rule = Anfragen für seine Zeilen gelingen nur, wenn die übrigen Replikate die Konsistenzstufe erfüllen können.
why-cassandra-disk-lags = { $node } kann nicht synchronisieren, bestätigt Writes aber noch aus dem Speicher: { $elapsed } von { $limit }.
    .past = { $node } bestätigte Writes weiter aus dem Speicher, während seine Platte hing.
    .rule = Im periodischen Modus warten Writes erst auf die Platte, wenn der letzte Sync mehr als { $limit } zurückliegt.
why-cassandra-disk-blocks = { $node } bestätigt keine Writes, weil sein Commit-Log nicht synchronisiert werden kann.
    .rule = Gossip braucht keine Platte, also gilt er weiter als erreichbar. Ein Write gelingt, wenn genug andere Replikate ihn bestätigen.
why-cassandra-ring-delay = { $node } hat seine Platte verloren und wartet, bevor er seine Zeilen zurückstreamt: { $elapsed } von { $limit }.
    .past = { $node } hatte seine Platte verloren und wartete das Ring Delay ab, bevor er seine Zeilen zurückstreamte.
    .rule = Er lernt erst per Gossip den Ring kennen (Ring Delay). Bis er seine Daten hat, behandeln ihn die anderen als ausgefallen und speichern Hints für ihn.
why-cassandra-rebuilds = { $node } streamt seine Zeilen von den anderen Replikaten zurück.
    .rule = Er bedient keine Reads, bis er alle hat. Ein Write, der nur auf seiner verlorenen Platte lag, lässt sich nicht wiederherstellen.
why-cassandra-clock = Die Uhr von { $node } weicht um { $error } ab und liefert die Zeitstempel seiner Writes.
    .rule = Der höchste Zeitstempel gewinnt, deshalb kann ein späterer Write bestätigt werden und dann gegen einen früheren verlieren.
why-cassandra-clock-unused = Die Uhr von { $node } weicht um { $error } ab, liefert aber keine Zeitstempel für Writes.
    .rule = { $source ->
        [client] Die Clients stempeln ihre Writes selbst, deshalb beeinflusst die Uhr eines Servers nicht, welcher Write gewinnt.
       *[coordinator] Die Koordinatoren stempeln die Writes, deshalb beeinflusst die Uhr eines Clients nicht, welcher Write gewinnt.
    }
why-cassandra-clock-lwt = Die Uhr von { $node } weicht um { $error } ab, aber das kann Transaktionen nicht umordnen.
    .rule = Paxos akzeptiert nur ein Ballot, das höher als alle früheren ist, also muss es ein Koordinator mit nachgehender Uhr erneut versuchen.

why-cassandra-no-overlap = Ein Read mit { $read } kann einen Write mit { $write } verpassen, weil sie kein Replikat gemeinsam haben müssen.
    .rule = Ein Read sieht einen Write nur sicher, wenn beide Stufen zusammen mehr Replikate brauchen, als die Zeile hat (R + W > N).
why-cassandra-no-read-repair = Reads reparieren die veralteten Replikate nicht, die sie finden.
    .rule = Ein Read kann einen Write liefern, der erst eine Minderheit erreicht hat, und der nächste Read kann ihn dann verpassen.
why-cassandra-timestamps = Der Write mit dem höchsten Zeitstempel gewinnt, auch wenn er nicht der letzte war.
    .rule = Überlappende Quoren finden den höchsten Zeitstempel, aber nur Paxos bringt die Writes in ihre wirkliche Reihenfolge.
why-cassandra-one-copy = Ein Write mit { $write } wird bestätigt, sobald ein einziger Knoten ihn hat.
    .rule = Verliert dieser Knoten den Write, bevor ein anderes Replikat ihn erhalten hat, ist er weg.
why-cassandra-periodic = Replikate bestätigen Writes vor dem Sync und synchronisieren nur alle { $period }.
    .rule = Bei einem Stromausfall gehen die Writes seit dem letzten Sync verloren, und selbst bei einem Absturz des Prozesses die jüngsten.
why-cassandra-lost-disks = Ein Write überlebt nur, solange ein Replikat, das ihn hat, seine Platte behält.
    .rule = Ein Knoten, der seine Platte verloren hat, streamt jeden Bereich von einem anderen Replikat, dem Writes fehlen können.

why-cassandra-down =
    .rule = Jeder Knoten hat seinen eigenen Phi-Accrual-Detektor. Einem Knoten, den er als ausgefallen markiert hat, schickt er keine Anfragen.
why-cassandra-hears-shutdown =
    .rule = Ein Knoten, der absichtlich anhält, meldet sich ab, sodass die anderen nicht auf ihre Failure Detectors warten müssen.
why-cassandra-up =
    .rule = Sobald Gossip einen neuen Heartbeat bringt und der Knoten auf ein Echo antwortet, erhält er wieder Anfragen.
why-cassandra-delivers =
    .rule = Ein Koordinator speichert für jeden verpassten Write einen Hint und versucht ihn zuzustellen, solange das Replikat als erreichbar gilt.
    .phase = Hinted Handoff
why-cassandra-disk-failure =
    .rule = Standardmäßig setzt ein Schreibfehler der Platte den Knoten außer Betrieb, bis ein Operator ihn neu startet.
why-cassandra-joins =
    .rule = Ein beitretender Knoten erhält neue Writes sofort, bedient Reads aber erst, wenn er die vorhandenen Zeilen gestreamt hat.
why-cassandra-replaces =
    .rule = Ein Ersatzknoten streamt die Bereiche des ausgefallenen von den anderen Replikaten, sodass kein anderer Bereich umziehen muss.
why-cassandra-joined =
    .rule = Ein Knoten bedient Reads erst, wenn er alle seine Bereiche gestreamt hat.
why-cassandra-leaves =
    .rule = Ein austretender Knoten bedient seine Bereiche weiter, bis er sie an ihre neuen Replikate gestreamt hat.
why-cassandra-join-refused =
    .rule = Es darf immer nur ein Knoten beitreten oder austreten, damit sich Lese- und Schreibquoren weiter überlappen.
why-cassandra-source-away =
    .rule = Ein neuer Knoten streamt jeden Bereich von dem Replikat, das er ablöst, damit ein Write auf einem Quorum bleibt.
why-cassandra-no-repair =
    .rule = Ein Repair vergleicht die Merkle-Bäume aller Replikate eines Bereichs, deshalb müssen alle laufen.
why-cassandra-repaired =
    .rule = Ein Repair vergleicht die Merkle-Bäume der Replikate und kopiert die Zeilen, die abweichen.
why-cassandra-purges =
    .rule = Ist der Tombstone weg, kann ein Replikat, das die Löschung verpasst hat, die Zeile zurückbringen.

tradeoff-cassandra-read = Reads und Writes überlappen sich vielleicht nicht mehr, sodass ein Read einen alten Wert liefern kann.
    .quorum = Anfragen scheitern, wenn nicht die Mehrheit der Replikate antwortet, und warten nicht auf die übrigen.
    .local_quorum = Nur das Rechenzentrum des Koordinators zählt, sodass ein Read in einem anderen einen alten Wert liefern kann.
    .all = Eine Anfrage scheitert, wenn ein einziges Replikat nicht antwortet.
    .each_quorum = Anfragen warten auf jedes Rechenzentrum und scheitern, wenn eines kein Quorum hat.
tradeoff-cassandra-write = Reads und Writes überlappen sich vielleicht nicht mehr, sodass ein Read einen alten Wert liefern kann.
    .quorum = Anfragen scheitern, wenn nicht die Mehrheit der Replikate antwortet, und warten nicht auf die übrigen.
    .local_quorum = Nur das Rechenzentrum des Koordinators zählt, sodass ein Read in einem anderen einen alten Wert liefern kann.
    .all = Eine Anfrage scheitert, wenn ein einziges Replikat nicht antwortet.
    .each_quorum = Anfragen warten auf jedes Rechenzentrum und scheitern, wenn eines kein Quorum hat.
tradeoff-cassandra-replication =
    .higher = Jede Zeile belegt mehr Plattenplatz, und jeder Write geht an mehr Knoten.
    .lower = Schon weniger verlorene Platten genügen für einen Datenverlust.
tradeoff-cassandra-read-repair =
    .blocking = Ein Read, der ein veraltetes Replikat findet, wartet, bis es repariert ist.
    .none = Ein Read kann einen älteren Wert liefern als der Read davor.
tradeoff-cassandra-lwt =
    .on = Jeder Write braucht vier Roundtrips, und nebenläufige Transaktionen auf einer Zeile können im Timeout enden.
    .off = Operationen sind nicht mehr linearisierbar. Von nebenläufigen Writes gewinnt der mit dem höchsten Zeitstempel.
tradeoff-cassandra-timestamps =
    .client = Die Reihenfolge der Writes hängt nun von den Uhren der Clients ab.
    .coordinator = Die Reihenfolge der Writes hängt nun von den Uhren der Server ab.
tradeoff-cassandra-commitlog-sync =
    .batch = Jeder Write wartet auf einen Sync der Platte.
    .periodic = Ein Absturz kann Writes verlieren, die ein Replikat bestätigt hat.
tradeoff-cassandra-phi-convict-threshold =
    .lower = Schon eine kürzere Pause genügt, um einen gesunden Knoten als ausgefallen zu markieren.
    .higher = Ein echter Ausfall wird später erkannt.
tradeoff-cassandra-speculative-retry =
    .on = Langsame Reads gehen an ein weiteres Replikat, was die Last erhöht.
    .off = Ein Read, der ein stummes Replikat fragt, endet im Timeout.
tradeoff-cassandra-gc-grace =
    .higher = Tombstones belegen länger Platz und bremsen länger die Reads.
    .lower = Schon ein kürzerer Ausfall eines Replikats kann eine gelöschte Zeile zurückbringen.
