why-hdfs-rule = Der aktive NameNode wählt für jeden Block DataNodes aus, und der Client schreibt durch ihre Pipeline.
    .rule = Der NameNode ersetzt die Replikate eines DataNodes erst nach { $dead } ohne Heartbeat. Ein Failover kann standardmäßig nur ein Operator auslösen.

## NameNodes and JournalNodes

why-hdfs-standby = Kein aktiver NameNode antwortet, und { $node } bleibt im Standby, bis ein Operator ein Failover auslöst.
    .rule = { $case ->
        [restarted] Jeder Zugriff beginnt beim aktiven NameNode. Automatisches Failover ist standardmäßig aus, und ein NameNode startet im Standby neu.
       *[other] Jeder Zugriff beginnt beim aktiven NameNode. Automatisches Failover ist standardmäßig aus, also übernimmt kein Standby von selbst.
    }
why-hdfs-no-namenode = Kein NameNode antwortet, also können Clients Dateien weder öffnen noch anlegen.
    .rule = Nur ein NameNode weiß, wo die Blöcke liegen. Hat er abgebrochen, bleibt er aus, bis ein Operator ihn neu startet.
why-hdfs-takeover = { $node } übernimmt das Edit-Log. Er kann { $have } von { $total } JournalNodes nutzen und braucht { $need }.
    .rule = Um aktiv zu werden, holt ein NameNode von einer Mehrheit der JournalNodes eine höhere Epoche ein. Die alte lehnen sie danach ab.
why-hdfs-no-journal-quorum = { $node } kann keine Edits committen: Er kann { $have } von { $total } JournalNodes nutzen und braucht { $need }.
    .past = { $node } konnte keine Edits committen, weil er nur { $have } von { $total } JournalNodes nutzen konnte.
    .badge = bricht in { $left } ab
    .rule = Jeder Schreibzugriff braucht Edits auf einer Mehrheit. Dauert eines { $timeout } (dfs.qjournal.write-txns.timeout.ms), bricht der NameNode ab.
why-hdfs-safe-mode = { $node } ist nach einem Neustart im Safe Mode und lehnt Schreibzugriffe ab.
    .rule = Er muss von den DataNodes erfahren, wo die Blöcke liegen. Sind fast alle gemeldet, wartet er noch { $extension }.
why-hdfs-safe-mode-disk = { $node } lehnt Schreibzugriffe ab, weil er wegen seiner vollen Platte in den Safe Mode gegangen ist.
    .rule = Lesen funktioniert weiter. Er prüft seine Platte alle { $interval } und verlässt den Safe Mode, sobald er freien Platz findet.
why-hdfs-namenode-stalled = Schreibzugriffe warten, weil auf { $node } der Sync der eigenen Kopie des Edit-Logs hängt.
    .rule = Ein Edit muss auf der Platte des NameNodes und auf einer Mehrheit der JournalNodes liegen. Lesezugriffe brauchen kein Edit.
why-hdfs-namenode-full = Die Platte von { $node } ist voll, aber er hat es noch nicht bemerkt und nimmt Schreibzugriffe an.
    .rule = Er prüft den freien Platz alle { $interval } (dfs.namenode.resource.check.interval) und geht dann in den Safe Mode.
why-hdfs-namenode-slow = { $node } ist langsam, und jeder Lese- und Schreibzugriff muss ihn aufrufen.
    .rule = Es ist immer nur ein NameNode aktiv, und einen langsamen ersetzt nichts.
why-hdfs-silent-namenode = { $node } wartet auf den NameNode { $awaited }, der ihm nicht antwortet.
    .rule = In diesem Modell versucht ein Client nach { $timeout } Stille den nächsten NameNode. Hadoop wartet bei offener Verbindung länger. Ein Standby weist ihn ab.
why-hdfs-two-active = { $node } verhält sich weiter als aktiver NameNode, obwohl { $awaited } übernommen hat.
    .rule = Die JournalNodes lehnen seine Edits ab. Lesezugriffe brauchen aber kein Edit, also kann er alte Dateien liefern, bis er es erfährt.
why-hdfs-journal-missing = { $node } committet Edits ohne { $awaited }, weil { $have } der { $total } JournalNodes eine Mehrheit sind.
    .rule = Ein Edit ist committet, sobald { $need } JournalNodes es auf der Platte haben. Die anderen holen später auf.
why-hdfs-journal-slow = { $node } wartet nicht auf { $awaited }, weil die schnelleren JournalNodes eine Mehrheit sind.
    .rule = Ein Edit ist committet, sobald irgendeine Mehrheit der JournalNodes es auf der Platte hat.
why-hdfs-other-namenode = Der Cluster braucht { $awaited } nicht, weil { $node } der aktive NameNode ist.
    .rule = Ein Standby bedient keine Clients und speichert keine Edits für den aktiven NameNode. Er zählt erst beim nächsten Failover.

## DataNodes

why-hdfs-datanode-silent = { $node } schickt Clients weiter zu { $awaited }, dessen Heartbeats ausbleiben: { $elapsed } von { $limit }.
    .past = { $node } hat Clients weiter zu { $awaited } geschickt, obwohl dessen Heartbeats ausblieben.
    .rule = Ein DataNode gilt mindestens { $dead } als lebendig. Antwortet er nicht, wartet jeder Lesezugriff und jede Pipeline mindestens { $socket }.
why-hdfs-datanode-refuses = Clients umgehen { $awaited }, während { $node } wartet, bis er als tot gilt: { $elapsed } von { $limit }.
    .past = Clients haben { $awaited } umgangen, den { $node } nicht als tot markiert hatte.
    .rule = Er lehnt Verbindungen sofort ab, also nehmen Clients andere DataNodes. Seine Blöcke werden erst nach { $dead } ohne Heartbeat kopiert.
why-hdfs-datanode-dead = Für { $node } gilt { $awaited } nicht als lebendig, also schickt er keine Clients dorthin.
    .rule = Er lässt die übrigen Replikate auf andere DataNodes kopieren, zuerst die Blöcke mit den wenigsten.
why-hdfs-unreachable-block = Block { $block } ist nicht lesbar, weil kein laufender DataNode ein Replikat davon hat.
    .rule = Ein Block lässt sich nur lesen oder kopieren, solange mindestens eines seiner Replikate verfügbar ist.
why-hdfs-all-full = Kein Block lässt sich schreiben, weil die Platte jedes verfügbaren DataNodes voll ist.
    .rule = Der NameNode legt neue Blöcke nur auf DataNodes, die freien Platz melden. Lesen funktioniert weiter.
why-hdfs-datanode-full = Neue Blöcke umgehen { $node }, weil dort { $node-count ->
    [one] die Platte voll ist.
   *[other] die Platten voll sind.
 }
    .rule = Ein voller DataNode lehnt Pipelines ab, und nach seinem nächsten Heartbeat wählt ihn der NameNode nicht mehr. Lesen funktioniert weiter.
why-hdfs-datanode-stalled = Auf { $node } hängen die Disk-Syncs, aber Schreibzugriffe warten auf keinen Sync.
    .rule = Ohne hsync bestätigt ein DataNode einen Block, der nur in seinem Page Cache liegt.
why-hdfs-hsync-stalled = Pipelines durch { $node } warten auf einen Disk-Sync, der nicht fertig wird.
    .rule = Mit hsync braucht jeder DataNode der Pipeline einen Sync. Die Heartbeats laufen weiter, also wählt ihn der NameNode weiter aus.
why-hdfs-datanode-link = Pipelines über eine unterbrochene Verbindung zwischen { $node } warten auf einen Timeout.
    .rule = Der NameNode erhält ihre Heartbeats und kombiniert sie weiter. Ein DataNode gibt den nächsten frühestens nach { $socket } auf.
why-hdfs-datanode-slow = { $node } { $node-count ->
    [one] ist langsam, und damit auch jede Pipeline, die ihn enthält.
   *[other] sind langsam, und damit auch jede Pipeline, die einen von ihnen enthält.
 }
    .rule = Ein Paket wird erst bestätigt, wenn jeder DataNode der Pipeline es hat.

## Decisions

why-hdfs-dead =
    .rule = Alle { $recheck } sucht der NameNode nach DataNodes, die seit { $dead } schweigen. Das lange Warten vermeidet unnötiges Kopieren.
why-hdfs-silent =
    .rule = Ein DataNode wartet mindestens { $socket } auf den nächsten in der Pipeline (dfs.client.socket-timeout).
why-hdfs-new-report =
    .rule = Ein neu gestarteter DataNode meldet, was auf seiner Platte liegt. Verlorene Replikate werden neu kopiert, wenn eine Datei sie noch braucht.
why-hdfs-resends-log =
    .rule = Ein JournalNode zählt nur dann zur Mehrheit für ein Edit, wenn er auch alle früheren Edits hat.
why-hdfs-fenced =
    .rule = JournalNodes nehmen nur Edits der höchsten Epoche an, die sie zugesagt haben. So können nie zwei NameNodes committen.
why-hdfs-no-quorum =
    .rule = Ein NameNode, der seine Edits nicht speichern kann, beendet sich und bleibt aus, bis ein Operator ihn neu startet.
why-hdfs-journal-failed =
    .rule = Jedes Edit braucht eine Mehrheit der JournalNodes. Ohne sie beendet sich der NameNode, bis ein Operator ihn neu startet.
why-hdfs-steps-down =
    .rule = Ein Failover bittet zuerst den aktiven NameNode zurückzutreten. Antwortet er nicht, sperrt ihn die neue Epoche aus.
why-hdfs-active =
    .rule = Eine Mehrheit der JournalNodes hat diese Epoche zugesagt, und der NameNode hat jedes committete Edit von ihnen übernommen.
why-hdfs-abandons =
    .rule = Lässt sich eine Pipeline nicht aufbauen, fragt der Client den NameNode nach anderen DataNodes und schließt den ausgefallenen aus.
why-hdfs-recovers =
    .rule = Der Client macht mit den übrigen DataNodes weiter. Der neue Generation Stamp macht das Replikat des ausgefallenen ungültig.
why-hdfs-replaces =
    .rule = Ein Client ersetzt einen ausgefallenen DataNode, wenn er hsync nutzt oder höchstens die Hälfte der Replikate übrig ist.
why-hdfs-gives-up =
    .rule = Ein Client probiert nur wenige andere DataNodes und bricht das Schreiben ab, wenn keiner davon funktioniert.
why-hdfs-no-datanode =
    .rule = Ein neuer Block braucht einen lebendigen DataNode, der Platz hat und bei diesem Schreibzugriff noch nicht ausgefallen ist.
why-hdfs-out-of-space =
    .rule = Im Safe Mode ist der Namespace schreibgeschützt, bis eine spätere Prüfung freien Platz findet.
why-hdfs-has-space =
    .rule = Seit Hadoop 3.4 beendet die Prüfung, die freien Platz findet, auch den Safe Mode. Ältere Versionen warten auf einen Operator.
why-hdfs-missing =
    .rule = Ein Leser probiert jedes Replikat, das der NameNode nennt, und gibt auf, wenn mehrere Abfragen kein brauchbares ergeben haben.
why-hdfs-copies =
    .rule = Der NameNode stellt die Replikate jedes Blocks aus den übrigen wieder her, zuerst bei den Blöcken mit den wenigsten.
why-hdfs-leaves-safe-mode =
    .rule = Der NameNode nimmt wieder Schreibzugriffe an, sobald er von fast jedem Block ein Replikat kennt (dfs.namenode.safemode.threshold-pct).
why-hdfs-forced-out-of-safe-mode =
    .rule = Der NameNode nimmt wieder Schreibzugriffe an, auch wenn noch Blöcke fehlen.

## Risks

why-hdfs-risk-page-cache = DataNodes bestätigen einen Block, der erst in ihrem Page Cache liegt.
    .rule = Fällt auf allen DataNodes einer Pipeline vor dem Write-back der Strom aus, gibt es die Datei noch, aber ihr Block ist weg.
why-hdfs-risk-stale = Ein NameNode beantwortet Lesezugriffe aus den Edits, die er kennt, ohne die JournalNodes zu fragen.
    .rule = Er liefert alte Dateien, wenn er unbemerkt abgelöst wurde oder von JournalNodes übernommen hat, die Edits verloren hatten.
why-hdfs-risk-disks = Ein Block überlebt nur so lange wie eines seiner Replikate.
    .rule = Der NameNode repariert einen Block, indem er ein übriges Replikat kopiert. Gehen vorher alle verloren, ist der Block weg.

## Trade-offs

tradeoff-hdfs-scale =
    .higher = Jetzt bricht eine kurze Pause Pipelines ab, oder ein intakter DataNode gilt als tot und seine Blöcke werden kopiert.
    .lower = Clients und der NameNode warten länger auf einen DataNode, der wirklich ausgefallen ist.
tradeoff-hdfs-replication =
    .higher = Jeder Block braucht mehr Plattenplatz, und seine Pipeline ist länger.
    .lower = Jeder Block hat weniger Replikate, also genügen weniger Ausfälle, um ihn zu verlieren.
tradeoff-hdfs-journalnodes =
    .higher = Das braucht { $value } JournalNodes, und jedes Edit wartet auf deren Mehrheit.
    .lower = Das Edit-Log hat weniger Kopien.
tradeoff-hdfs-hsync =
    .on = Jeder Block wartet auf einen Disk-Sync auf jedem seiner DataNodes.
    .off = Bei einem Stromausfall können bestätigte Blöcke verloren gehen.
