series-term = Term
series-committed = Committete Einträge
series-snapshots = Installierte Snapshots
action-transfer-leadership = Führung übergeben

election = Wahl
lease = Lease
committed = committet
entries = Einträge
voted-for = Stimme für
leader = Leader
configuration = Konfiguration
votes = Stimmen
snapshot-up-to = Snapshot bis
on-disk-up-to = auf der Platte bis
entries-given-up = aufgegebene Einträge
followers = Follower

role-follower = Follower
role-candidate = Kandidat
role-leader = Leader
raft-stands = startet eine Wahl für Term { $term }, weil sein Election-Timeout abgelaufen ist
raft-leads = wird mit { $votes ->
    [one] { $votes } Stimme
   *[other] { $votes } Stimmen
 } Leader von Term { $term }
raft-stepped-down = tritt zurück, weil er den neueren Term { $term } gesehen hat
raft-quorum-lost = tritt in Term { $term } zurück, weil innerhalb eines Election-Timeouts keine Mehrheit geantwortet hat
raft-refuses-old = verweigert { $candidate } die Stimme für Term { $term }, weil er selbst schon in Term { $now } ist
raft-refuses-leads = verweigert { $candidate } die Stimme für Term { $term }, weil er selbst Leader von Term { $now } ist
raft-refuses-voted = verweigert { $candidate } die Stimme für Term { $term }, weil er schon für { $other } gestimmt hat
raft-refuses-log = verweigert { $candidate } die Stimme für Term { $term }, weil das Log von { $candidate } (letzter Eintrag { $last }) weniger aktuell ist als sein eigenes (letzter Eintrag { $mine })
raft-refuses-log-term = verweigert { $candidate } die Stimme für Term { $term }, weil das Log von { $candidate } in Term { $last } endet, sein eigenes aber in Term { $mine }
raft-truncates = verwirft { $count ->
    [one] { $count } nicht committeten Eintrag, den
   *[other] { $count } nicht committete Einträge, die
 } { $leader } nicht hat
invariant-durability = Dauerhaftigkeit auf einer Mehrheit
invariant-leader-append-only = Leader Append-Only
invariant-applied-once = Exactly-once-Ausführung
invariant-one-holder = Gegenseitiger Ausschluss
invariant-configurations-intersect = Überschneidung der Quoren
invariant-election-safety = Election Safety
invariant-log-matching = Log Matching
invariant-leader-completeness = Leader Completeness
invariant-state-machine-safety = State Machine Safety
role-pre-candidate = Vorkandidat
role-observer = Ohne Stimme
raft-asks = startet ein Pre-Vote für Term { $term }, weil sein Election-Timeout abgelaufen ist
raft-refuses-hears = ignoriert die Stimmanfrage von { $candidate } für Term { $term }, weil er noch Heartbeats von { $leader } erhält
raft-snapshot = erstellt einen Snapshot bis Eintrag { $index } und kompaktiert sein Log
raft-installs = installiert den Snapshot von { $leader } bis Eintrag { $index }, weil die benötigten Einträge schon kompaktiert wurden
raft-no-op-for-read = hängt ein No-op an, weil er vor dem ersten Lesezugriff einen Eintrag in Term { $term } committen muss
raft-no-op-for-change = hängt ein No-op an, weil er vor einer Änderung der Mitglieder einen Eintrag in Term { $term } committen muss
raft-adds = nimmt { $server } als stimmberechtigtes Mitglied auf
raft-removes = entzieht { $server } das Stimmrecht
raft-lost = sendet erneut Einträge, die { $server } bestätigt, aber inzwischen verloren hat
raft-left = tritt in Term { $term } zurück, weil er nicht mehr stimmberechtigt ist
breach-log-matching = Zwei Logs haben an Index { $index } einen Eintrag aus Term { $term }, unterscheiden sich aber an diesem Index oder davor.
breach-append-only = { $leader } hat als Leader von Term { $term } sein eigenes Log überschrieben.
breach-election-safety = { $a } und { $b } sind beide Leader von Term { $term }.
breach-leader-completeness = { $leader } ist Leader von Term { $term }, aber ihm fehlt der committete Eintrag { $index }.
breach-state-machine = { $server } hat an Index { $index } einen anderen Eintrag committet als zuvor ein anderer Server.
breach-applied-twice = Operation { $number } von { $client } wurde zweimal ausgeführt, als Eintrag { $first } und als Eintrag { $second }.
breach-durability = Eintrag { $index } wurde bestätigt, liegt aber nur auf { $copies ->
    [one] { $copies } Platte
   *[other] { $copies } Platten
 } und damit nicht auf einer Mehrheit.
breach-stale-read = { $server } hat einen Lesezugriff auf Schlüssel { $key } mit dem Stand von Eintrag { $index } beantwortet, obwohl Eintrag { $missed } schon vor dem Eintreffen der Anfrage bestätigt worden war.
breach-configurations = { $a } und { $b } verwenden Konfigurationen, deren Mehrheiten sich nicht unbedingt überschneiden.
raft-refuses-lease = ignoriert die Stimmanfrage von { $candidate } für Term { $term }, weil der vorherige Leader noch eine Lease halten könnte

scene-raft-leaders = Leader
scene-raft-highest-term = Höchster Term
scene-raft-in-contact = Leader hört von
scene-raft-majority = Mehrheit: { $needed } von { $voters }
scene-raft-no-majority = keine Mehrheit: { $up } aktiv, { $needed } nötig
scene-raft-leader = Leader, Term { $term }
scene-raft-stale-leader = alter Leader, Term { $term }
scene-raft-stepped-down = abgetreten, Term { $term }
scene-raft-no-quorum = kein Quorum
scene-raft-handing-over = übergibt an { $node }
scene-raft-candidate = Kandidat, Term { $term }
scene-raft-pre-candidate = Vorkandidat
scene-raft-follower = Follower, Term { $term }
scene-raft-removed = entfernt
scene-raft-non-voter = ohne Stimme
scene-raft-voted = stimmt für { $node }
scene-raft-rejects = lehnt { $node } ab
scene-raft-no-heartbeat = kein Heartbeat
scene-raft-vote = Stimme
scene-raft-voters = Stimmberechtigt
scene-raft-old-voters = Bisher stimmberechtigt
scene-raft-stale-read = veralteter Wert
scene-raft-stale-value = veraltet: { $key } = { $value }
scene-raft-index = Index
    .leader = { $who } tritt als Leader auf.
scene-raft-term = Term { $term }
scene-raft-commit-index = Commit-Index { $index }
    .marker = Der Commit-Index ist { $index }.
scene-raft-snapshot = Snapshot
scene-raft-missing =
    { $count ->
        [one] { $count } Eintrag fehlt
       *[other] { $count } Einträge fehlen
    }
    .log = { $who } hat { $place } nicht.
scene-raft-overwritten = { $write } überschrieben
scene-raft-truncated = hat { $count } verworfen
scene-raft-votes = Stimmen: { $votes }, nötig: { $needed }
scene-raft-diverged = Log weicht ab
    .remark = Das Log weicht ab.
scene-raft-acks-lost = Acks gehen verloren
scene-raft-copies = dieses { $write } liegt auf { $copies } von { $total } Servern
scene-raft-no-live-copy = kein laufender Server hat { $write }
scene-raft-conflict = auf { $holder }, nicht auf { $node }
scene-raft-stalled = wartet auf Bestätigungen
scene-raft-legend-missing = Fehlt
scene-raft-legend-truncated = Verworfen
    .log = { $who } hat { $place } in der alten Fassung verworfen.
