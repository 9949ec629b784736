why-zookeeper-rule = Ein Leader ordnet alle Schreibzugriffe und committet jeden, sobald ein Quorum ihn auf der Platte hat.
    .rule = Ein Follower startet eine Wahl, wenn sein Leader syncLimit × tickTime = { $sync } × { $tick } lang schweigt.

## Risks

why-zookeeper-local-reads = Jeder Server beantwortet Lesezugriffe aus seinem eigenen Zustand, ohne den Leader zu fragen.
    .rule = Ein Server, der zurückliegt oder abgeschnitten ist, liefert alte Werte, obwohl neuere Schreibzugriffe bestätigt sind.
why-zookeeper-synced-reads = Ein sync wartet auf den Leader des Servers, aber nicht auf ein Quorum.
    .rule = Ein abgelöster Leader weiß das womöglich noch nicht. Selbst ein Lesezugriff nach einem sync kann daher veraltet sein.
why-zookeeper-two-holders = Die Sperre geht an den nächsten Client, wenn die Session ihres Halters abläuft.
    .rule = Ein pausierter oder abgeschnittener Halter gibt die Sperre erst später auf. So können sich zwei Clients zugleich auf sie verlassen.
why-zookeeper-lost-disks = ZooKeeper setzt voraus, dass ein Server behält, was er auf die Platte geschrieben hat.
    .rule = Ein Server, der seine Platte verloren hat, kann einen Leader mitwählen, dem eine committete Transaktion fehlt.

## The waits of servers

why-zookeeper-no-quorum = { $have ->
    [0] Kein Server läuft, und ein Quorum braucht { $need } von { $servers }.
    [one] Kein Server erreicht einen anderen, und ein Quorum braucht { $need } von { $servers }.
   *[other] Nur { $have } der { $servers } Server laufen und sind verbunden, und ein Quorum braucht { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Jede Wahl und jeder Commit braucht ein Quorum. Ein Server, der seinen Leader aufgegeben hat, verweigert selbst Lesezugriffe.
why-zookeeper-no-disks = { $have ->
    [0] Kein verbundener Server kann auf die Platte schreiben, und ein Quorum braucht { $need } von { $servers }.
   *[other] Transaktionen gelangen nur bei { $have } von { $servers } Servern auf die Platte, und ein Quorum braucht { $need }.
 }
    .rule = Ein Server bestätigt eine Transaktion oder neue Epoche erst, wenn sie auf der Platte steht. Es kann also nichts committet werden.
why-zookeeper-silent-leader = Die Follower warten auf eine Nachricht von { $awaited }: { $elapsed } von { $limit }.
    .past = Die Follower warteten bis zu { $limit } auf eine Nachricht von { $awaited }.
    .rule = { $reads ->
        [local] { $awaited } ist vielleicht nur langsam. Sie starten deshalb erst nach syncLimit × tickTime = { $sync } × { $tick } eine Wahl. Bis dahin wartet jeder Schreibzugriff.
       *[leader] { $awaited } ist vielleicht nur langsam. Sie starten deshalb erst nach syncLimit × tickTime = { $sync } × { $tick } eine Wahl.
    }
why-zookeeper-silent-new-leader = Die Follower wollen sich mit { $awaited } synchronisieren, erhalten aber keine Antwort: { $elapsed } von { $limit }.
    .past = Die Follower wollten sich mit { $awaited } synchronisieren, erhielten aber keine Antwort.
    .rule = Sie geben einem neu gewählten Leader initLimit × tickTime = { $init } × { $tick }, bevor sie erneut wählen.
why-zookeeper-election = Die Server wählen einen Leader. { $candidate } hat { $have ->
    [one] { $have } Stimme und braucht { $need }.
   *[other] { $have } Stimmen und braucht { $need }.
 }
    .rule = Jeder Server stimmt für den neuesten Verlauf, von dem er hört. Ein Quorum wartet dann { $delay } auf eine bessere Stimme.
why-zookeeper-resending = { $node } hat kein Quorum gefunden und wartet, bis er seine Stimme erneut sendet: { $elapsed } von { $limit }.
    .past = { $node } hatte kein Quorum gefunden und wartete, bis er seine Stimme erneut sendete.
    .rule = Ein Server, der keine Antworten erhält, verdoppelt den Abstand zwischen seinen Stimmen, bis zu { $max }.
why-zookeeper-synchronizing = { $node } hat die Wahl gewonnen und { $have } der { $need } nötigen Server synchronisiert.
    .past = { $node } hatte die Wahl gewonnen und wartete, bis sich ein Quorum synchronisiert hatte.
    .badge = { $have } synchron, braucht { $need }
    .rule = Ein neuer Leader bedient Clients erst, wenn ein Quorum seinen Verlauf hat. Nach initLimit × tickTime = { $init } × { $tick } gibt er auf.
why-zookeeper-short-init-limit = Ein Roundtrip zu einem Quorum dauert { $trip }, also kann sich ein neuer Leader nicht innerhalb von initLimit × tickTime = { $init } × { $tick } synchronisieren.
    .rule = Die Einigung auf Epoche und Historie dauert zweieinhalb Roundtrips. Reicht die Zeit nicht, beginnt der Leader eine neue Wahl.
why-zookeeper-short-sync-limit = Ein Roundtrip zu einem Quorum dauert { $trip }, also länger als syncLimit × tickTime = { $sync } × { $tick }.
    .rule = Der Leader trennt jeden Follower, dessen Bestätigung überfällig ist, und verliert so immer wieder sein Quorum.
why-zookeeper-epoch-unsaved = { $node } hat die Wahl gewonnen, kann aber seine neue Epoche nicht speichern: { $elapsed } von { $limit }.
    .past = { $node } hatte die Wahl gewonnen, konnte aber seine neue Epoche nicht speichern.
    .rule = Stimmen vergleichen Verläufe, nicht Platten. Nach initLimit × tickTime = { $init } × { $tick } kann derselbe Server wieder gewinnen.
why-zookeeper-cut-off-leader = { $node } hält sich noch für den Leader, hat aber nur { $have } der { $need } Server, die ein Quorum braucht.
    .badge = erreicht { $have }, braucht { $need }
    .rule = Er kann nichts committen und tritt zurück, sobald er seine stummen Follower getrennt hat, binnen syncLimit × tickTime = { $sync } × { $tick }.
why-zookeeper-cut-off-follower = { $node } hört { $awaited } nicht, nimmt aber noch Clients an: { $elapsed } von { $limit }.
    .past = { $node } hörte { $awaited } nicht, nahm aber noch Clients an.
    .rule = Sein Zustand veraltet, und die Schreibzugriffe seiner Clients warten. Nach syncLimit × tickTime = { $sync } × { $tick } stellt er den Dienst ein.
why-zookeeper-empty-server = { $node } bedient keine Clients, bis er die Daten vom Leader { $awaited } kopiert hat.
    .rule = Ein Server ohne Daten tritt als Follower wieder bei. Der Leader sendet ihm die fehlenden Transaktionen oder, wenn es zu viele sind, einen Snapshot.
why-zookeeper-minority-missing = { $node } committet ohne { $awaited }, weil { $have } der { $servers } Server ein Quorum sind.
    .rule = Eine Transaktion ist committet, sobald { $need } Server sie auf der Platte haben. Die anderen synchronisieren sich bei ihrer Rückkehr.
why-zookeeper-follower-without-disk = Die Platte von { $awaited } nimmt nichts an, aber { $node } committet mit { $have } der { $servers } Server.
    .rule = Ein Commit braucht { $need } Bestätigungen. Der Leader trennt einen Follower, der ihm syncLimit Ticks lang eine schuldet.
why-zookeeper-leader-without-disk = { $node } kann sein eigenes Log nicht sichern, aber { $have } Follower können es und bilden ein Quorum.
    .rule = Eine Transaktion ist committet, sobald beliebige { $need } der { $servers } Server sie auf der Platte haben. Der Leader muss nicht dazugehören.
why-zookeeper-slow-follower = { $node } wartet nicht auf { $awaited }, weil { $have } schnellere Server ein Quorum sind.
    .rule = Eine Transaktion ist committet, sobald die schnellsten { $need } Server sie gespeichert haben. Auf einen langsamen warten nur seine eigenen Clients.
why-zookeeper-slow-quorum = { $node } muss auf einen langsamen Follower warten, weil ein Commit { $need } der { $servers } Server braucht.
    .rule = Der langsamste Server des Quorums bestimmt das Tempo jedes Schreibzugriffs.
why-zookeeper-slow-leader = { $node } ist langsam, bleibt aber Leader, solange seine Pings rechtzeitig ankommen.
    .rule = ZooKeeper ersetzt nur einen Leader, der schweigt. Jeder Schreibzugriff läuft über den Leader, also bestimmt er das Tempo.

## The waits of clients

why-zookeeper-silent-server = { $node } wartet auf eine Antwort von { $awaited }, aber es kommt keine.
    .rule = In diesem Modell versucht ein Client den nächsten Server, wenn seine Anfrage in den Timeout läuft. Ein echter Client tut das nach 2/3 seines Session-Timeouts ohne Antwort.
why-zookeeper-session = { $node } erhält keine Pings für die Session von { $awaited } und wartet auf ihren Ablauf: { $elapsed } von { $limit }.
    .past = { $node } erhielt keine Pings für die Session von { $awaited } und wartete auf ihren Ablauf.
    .rule = Ein ephemerer Znode lebt so lange wie seine Session. Die Clients hinter ihm in der Warteschlange müssen also warten.
why-zookeeper-expired-holder = { $node } glaubt noch, die Sperre zu halten, obwohl seine Session abgelaufen ist.
    .rule = Ein Client erfährt es beim Neuverbinden oder gibt die Session selbst auf, wenn er 4/3 des Session-Timeouts lang keinen Server erreicht.

## Decisions

why-zk-lost-leader =
    .rule = Ein Follower startet sofort eine Wahl, wenn die Verbindung zurückgesetzt wird, sonst nach syncLimit × tickTime = { $sync } × { $tick } Stille.
why-zk-leader-silent =
    .rule = Ein Follower wartet syncLimit = { $sync } Ticks zu { $tick } auf seinen Leader, beim Synchronisieren initLimit = { $init } Ticks.
why-zk-no-quorum =
    .rule = Ein Leader verliert einen Follower, der sich trennt oder syncLimit × tickTime = { $sync } × { $tick } überfällig ist, und braucht ein Quorum.
why-zk-drops-follower =
    .rule = Ein Follower hat syncLimit = { $sync } Ticks zu { $tick } für Antwort oder Bestätigung, beim Synchronisieren initLimit = { $init } Ticks.
why-zk-no-followers =
    .rule = Ein neuer Leader hat initLimit × tickTime = { $init } × { $tick }, um seine Epoche und seinen Verlauf auf die Platten eines Quorums zu bringen.
why-zk-exits-disk-full =
    .rule = Ein Server kann nicht bestätigen, was er nicht speichern kann. Ein Schreibfehler im Transaktionslog ist deshalb fatal.
why-zk-expires =
    .rule = Der Leader kann einen ausgefallenen Client nicht von einem langsamen unterscheiden. Läuft eine Session ab, werden ihre ephemeren Znodes gelöscht, und ihre Sperre geht weiter, auch wenn der Halter sich noch auf sie verlässt.
    .phase = Ablauf der Session
why-zk-told-expired =
    .rule = Eine abgelaufene Session lässt sich nicht fortsetzen. Der Client öffnet eine neue und stellt sich wieder hinten an.
why-zk-expires-itself =
    .rule = Seit ZooKeeper 3.9.3 beendet der Java-Client seine Session nach 4/3 des Session-Timeouts ohne Kontakt selbst.
why-zk-elected =
    .rule = Der Server mit dem neuesten Verlauf gewinnt: Stimmen vergleichen die Epoche, dann die letzte zxid, dann die Server-ID.
    .phase = Wahl
why-zk-leads =
    .rule = Ein neuer Leader bedient Clients erst, wenn ein Quorum seinen Verlauf hat. So überlebt jede committete Transaktion.
    .phase = Synchronisierung
why-zk-behind =
    .rule = Ein Leader holt nie Transaktionen von einem Follower. Er muss also selbst den neuesten Verlauf haben.
why-zk-refuses-epoch =
    .rule = Ein Server, der eine Epoche akzeptiert hat, folgt nie dem Leader einer älteren.
why-zk-truncates =
    .rule = Der Verlauf des Leaders gilt. Ein Follower verwirft die Transaktionen, die nicht dazugehören.
why-zk-snapshot =
    .rule = In diesem Modell sendet der Leader einen Snapshot, wenn seine letzten { $value } Transaktionen das Log eines Followers nicht reparieren können. Ein echter Leader versucht erst sein Log auf der Platte.
why-zk-in-sync =
    .rule = Ein Follower bedient Clients erst, wenn er den Verlauf des Leaders erhalten und auf die Platte geschrieben hat.

## Trade-offs

tradeoff-zookeeper-sync-limit =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-zookeeper-init-limit =
    .lower = Einem Follower, der viel nachzuholen hat, reicht die Zeit zum Synchronisieren womöglich nicht.
    .higher = Es dauert länger, einen neuen Leader aufzugeben, der seine Epoche nicht beginnen kann.
tradeoff-zookeeper-tick =
    .lower = Jede in Ticks gemessene Frist schrumpft, also löst schon eine kürzere Pause eine Wahl aus oder beendet eine Session.
    .higher = Jede in Ticks gemessene Frist wächst, also werden Ausfälle später erkannt.
tradeoff-zookeeper-session =
    .lower = Schon eine kürzere Pause kostet einen Client nun seine Sperre.
    .higher = Die Sperre eines wirklich abgestürzten Clients bleibt länger blockiert.
tradeoff-zookeeper-reads =
    .sync = Jeder Lesezugriff wartet auf den Leader, und ein abgelöster Leader kann trotzdem zu veralteten Werten führen.
    .write = Jeder Lesezugriff kostet so viel wie ein Schreibzugriff und scheitert ohne Quorum.
    .local = Ein Lesezugriff kann einen alten Wert liefern.
