why-etcd-rule = Ein Leader ordnet alle Schreibzugriffe und committet jeden, sobald eine Mehrheit ihn auf der Platte hat.
    .rule = Ein Follower startet eine Wahl, wenn er für einen zufälligen Election-Timeout von mindestens { $value } keinen Heartbeat hört.

## Risks

why-etcd-serializable = Jedes Member beantwortet serialisierbare Lesezugriffe aus seinem eigenen Zustand, ohne den Leader zu fragen.
    .rule = Ein Member, das zurückliegt oder abgeschnitten ist, liefert alte Werte, obwohl neuere Schreibzugriffe bestätigt sind.
why-etcd-two-holders = Die Sperre geht an den nächsten Client, wenn die Lease ihres Halters abläuft.
    .rule = Ein pausierter Halter kann das nicht bemerken. Die geschützte Ressource muss deshalb die Revision als Fencing-Token prüfen.
why-etcd-lost-disks = etcd setzt voraus, dass ein Member behält, was es auf die Platte geschrieben hat.
    .rule = In diesem Modell kehrt ein Member nach dem Verlust seiner Platte ohne Stimmen und Einträge zurück. So kann es einen Leader mitwählen, dem ein committeter Eintrag fehlt.

## Waits

why-etcd-silent-member = { $node } wartet auf eine Antwort von { $awaited }, aber es kommt keine.
    .rule = In diesem Modell bleibt ein Client bei einem Member, bis eine Anfrage in den Timeout läuft oder die Verbindung abbricht. Der Go-Client von etcd nutzt Round Robin.
why-etcd-member-behind = { $node } wartet auf { $awaited }, das das Log des Leaders nicht anwendet.
    .rule = Ein Member beantwortet Schreib- und linearisierbare Lesezugriffe erst, wenn es den Leader eingeholt hat. Die Anfrage läuft also in den Timeout.
why-etcd-lease = { $node } erhält keine Keep-alives für die Lease von { $awaited } und wartet auf ihren Ablauf: { $elapsed } von { $limit }.
    .past = { $node } erhielt keine Keep-alives für die Lease von { $awaited } und wartete auf ihren Ablauf.
    .rule = Der Schlüssel eines Clients lebt so lange wie seine Lease. Die Clients hinter ihm in der Warteschlange müssen also warten.
why-etcd-expired-holder = { $node } glaubt noch, die Sperre zu halten, obwohl seine Lease widerrufen wurde.
    .rule = Der Leader widerruft eine Lease ohne Zustimmung des Halters. Dieser erfährt es erst durch eine Antwort oder seinen eigenen Timer.
why-etcd-watch-hangs = Der Watch von { $node } hängt, weil { $awaited } nicht antwortet und das Keepalive aus ist.
    .rule = Ohne Keepalive kann ein Client ein verstummtes Member nicht von einem unterscheiden, das nichts zu melden hat.
why-etcd-watch-keepalive = Der Watch von { $node } erhält nichts von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Watch von { $node } erhielt nichts von { $awaited }.
    .rule = Nach der Keepalive-Zeit und ihrem Timeout setzt der Client den Watch ab seiner letzten Revision auf dem nächsten Member fort.
why-etcd-watch-behind = Der Watch von { $node } erhält keine neuen Events, weil { $awaited } das Log des Leaders nicht anwendet.
    .rule = Ein Watch meldet nur, was sein Member angewendet hat. Das Member bricht ihn nur ab, wenn es weiß, dass es keinen Leader hat.
why-etcd-watcher-away = Der Watcher { $node } hat keinen Kontakt, aber kein Schreibzugriff wartet auf ihn.
    .rule = etcd bewahrt den Verlauf der Revisionen auf. Ein Watch kann also dort fortsetzen, wo er stand, sofern dieser Teil nicht kompaktiert ist.
why-etcd-contender-away = { $node } hat keinen Kontakt und keinen Schlüssel in der Warteschlange, also wartet kein anderer Client auf ihn.
    .rule = Der Platz eines Clients in der Warteschlange ist ein Schlüssel, der an seiner Lease hängt und mit ihr verschwindet.

## Decisions

why-etcd-expired =
    .rule = Der Leader kann einen ausgefallenen Client nicht von einem langsamen unterscheiden. Läuft eine Lease ab, werden ihre Schlüssel gelöscht, und ihre Sperre geht weiter, auch wenn der Halter sich noch auf sie verlässt.
    .phase = Ablauf der Lease
why-etcd-loses =
    .rule = Ein Client verlässt sich nicht mehr auf die Sperre, wenn seine Lease weg ist oder eine ganze TTL lang kein Keep-alive bestätigt wurde.
why-etcd-lease-lost =
    .rule = Ein Client fordert eine neue Lease an, wenn die alte weg ist oder eine ganze TTL lang kein Keep-alive bestätigt wurde.
why-etcd-compacted =
    .rule = Ein Watch kann nicht bei einer kompaktierten Revision fortsetzen. Die Änderungen dazwischen sieht der Client also nie.

## Database failover

why-etcd-failover-rule = Der Primary meldet über etcd, dass er läuft, und ein Replikat übernimmt, wenn die Meldungen ausbleiben.
    .rule = Ein Replikat wartet { $value } auf eine neue Meldung. Die Abfragen selbst brauchen etcd nicht.
why-etcd-failover-silence = { $node } wartet auf eine neue Statusmeldung von { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } wartete auf eine neue Statusmeldung von { $awaited }.
    .rule = Ein Replikat kann einen ausgefallenen Primary nicht von einem etcd-Cluster unterscheiden, der keine Writes annimmt.
why-etcd-failover-rebuilding = { $node } { $node-count ->
    [one] wird neu aufgebaut, also erhält der Primary seine Abfragen.
   *[other] werden neu aufgebaut, also erhält der Primary ihre Abfragen.
 }
    .rule = Nach einem Failover beantwortet ein Replikat { $value } lang keine Abfragen.
why-etcd-failover-unreachable = Manche Abfragen gehen an { $node } und bleiben unbeantwortet.
    .rule = Die Clients wählen einen Datenbankserver zufällig, ohne seinen Zustand zu prüfen.
why-etcd-failover-slow = Abfragen dauern auf { $node } länger.
    .rule = Statusmeldungen warten nicht hinter Abfragen, also löst ein langsamer Server keinen Failover aus.
why-etcd-failover-disk = Abfragen funktionieren trotz des Plattenfehlers auf { $node } weiter.
    .rule = In diesem Modell nutzen nur die etcd-Mitglieder ihre Platten.
why-etcd-failover-claims =
    .rule = Nach { $value } ohne neue Meldung bittet ein Replikat etcd, es zum Primary zu machen.
why-etcd-failover-promoted =
    .rule = Der Anspruch ist ein Compare-and-Swap, also gelingt nur der erste, den etcd committet.
why-etcd-failover-rebuilt =
    .rule = Ein neu aufgebautes Replikat nimmt dem Primary seinen Anteil der Abfragen ab.

## Trade-offs

tradeoff-etcd-election =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-etcd-heartbeat =
    .lower = Mehr Heartbeats belasten Netz und CPU.
    .higher = Heartbeats sind seltener, also fällt eine verlorene Nachricht später auf.
tradeoff-etcd-pre-vote =
    .on = Jede Wahl dauert einen Roundtrip länger.
    .off = Ein Server, der aus einer Partition zurückkehrt, kann nun einen gesunden Leader absetzen.
tradeoff-etcd-ttl =
    .lower = Schon eine kürzere Pause kostet einen Client nun seine Sperre.
    .higher = Die Sperre eines wirklich abgestürzten Clients bleibt länger blockiert.
tradeoff-etcd-keepalive =
    .on = Clients verlassen auch ein Member, das ihre Pings nur langsam beantwortet. Der Client hebt ein Intervall unter 10 s auf 10 s an.
    .lower = Clients verlassen auch ein Member, das ihre Pings nur langsam beantwortet. Der Client hebt ein Intervall unter 10 s auf 10 s an.
    .higher = Ein Watch an einem stummen Member hängt länger.
    .off = Ein Watch an einem stummen Member kann unbegrenzt hängen.
tradeoff-etcd-keepalive-timeout =
    .lower = Clients verlassen auch ein Member, das ihre Pings nur langsam beantwortet.
    .higher = Ein Watch an einem stummen Member hängt länger.
tradeoff-etcd-reads =
    .linearizable = Jeder Lesezugriff wartet auf eine Runde Heartbeats und scheitert ohne Mehrheit.
    .serializable = Ein Lesezugriff kann einen alten Wert liefern.
tradeoff-etcd-retention =
    .higher = etcd behält mehr alte Revisionen, also wächst seine Datenbank.
    .off = Ohne automatische Kompaktierung wächst die Datenbank, bis sie ihr Limit erreicht.
    .on = Ein Watch, der mehr als { $value } zurückliegt, kann Änderungen verpassen.
    .lower = Ein Watch, der mehr als { $value } zurückliegt, kann Änderungen verpassen.
tradeoff-etcd-failover-timeout =
    .lower = Schon ein kürzerer Ausfall von etcd genügt nun, um einen gesunden Primary zu ersetzen.
    .higher = Es dauert länger, einen wirklich ausgefallenen Primary zu ersetzen.
tradeoff-etcd-rebuild =
    .off = Replikate müssen einem neuen Primary folgen können, ohne seine Daten erneut zu kopieren.
    .lower = Ein schnellerer Neuaufbau braucht mehr Bandbreite oder weniger Daten.
    .higher = Der Primary bearbeitet länger alle Abfragen allein.
