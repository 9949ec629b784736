## The waits and decisions that etcd adds to Raft's

why-etcd-no-disks = { $have ->
    [0] Kein etcd-Member kann auf die Platte schreiben, und eine Mehrheit braucht { $need } von { $voters }.
   *[other] Erreichbar und schreibfähig sind nur { $have } von { $voters } etcd-Membern, und eine Mehrheit braucht { $need }.
 }
    .rule = Ein Member speichert jeden Eintrag und jede Stimme, bevor es antwortet. etcd kann also weder committen noch einen Leader wählen.
why-etcd-fsync = { $node } { $node-count ->
    [one] hängt in fsync und sendet deshalb keine Raft-Nachrichten.
   *[other] hängen in fsync und senden deshalb keine Raft-Nachrichten.
 }
    .rule = Die Raft-Schleife von etcd wartet auf jeden fsync, was selbst Heartbeats stoppt. Beliebige { $need } der { $voters } Member kommen allein aus.
why-etcd-stuck-leader = { $awaited } hängt in fsync, und die Follower warten auf seine Heartbeats: { $elapsed } von { $limit }.
    .past = { $awaited } hing in fsync, und die Follower warteten ihre Election-Timeouts ab.
    .rule = Die Raft-Schleife von etcd wartet auf jeden fsync. Ein Leader mit hängender Platte verstummt deshalb und wird ersetzt.
why-etcd-bad-disk = Die Platte von { $node } nimmt nichts an, sodass der nächste Schreibzugriff dort zum Ausfall führt.
    .rule = Eine hängende Platte blockiert die Raft-Schleife, eine volle beendet den Prozess. Beliebige { $need } der { $voters } Member kommen allein aus.
why-etcd-exits-disk-full = { $node } beendet sich, weil es sein Log nicht auf die volle Platte schreiben kann.
    .rule = Ein Schreibfehler im Log ist fatal. systemd startet das Member neu, und es beendet sich wieder, solange die Platte voll ist.
