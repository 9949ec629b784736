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
raft-stands = stellt sich in Term { $term } zur Wahl: hat für die Dauer des Election-Timeouts keinen Leader gehört
raft-leads = führt Term { $term } mit { $votes ->
    [one] { $votes } Stimme
   *[other] { $votes } Stimmen
 }
raft-stepped-down = führt nicht mehr: hat von Term { $term } gehört
raft-quorum-lost = führt Term { $term } nicht weiter: hat für die Dauer eines Election-Timeouts keine Mehrheit gehört
raft-refuses-old = verweigert { $candidate } die Stimme für Term { $term }: ist selbst schon in Term { $now }
raft-refuses-leads = verweigert { $candidate } die Stimme für Term { $term }: führt selbst Term { $now }
raft-refuses-voted = verweigert { $candidate } die Stimme für Term { $term }: hat schon für { $other } gestimmt
raft-refuses-log = verweigert { $candidate } die Stimme für Term { $term }: das Log von { $candidate } endet bei { $last }, das eigene bei { $mine }
raft-truncates = gibt { $count ->
    [one] { $count } nicht committeten Eintrag
   *[other] { $count } nicht committete Einträge
 } auf, die { $leader } nicht hat
invariant-durability = Dauerhaft bei einer Mehrheit
invariant-leader-append-only = Ein Leader hängt nur an
invariant-applied-once = Jeder Befehl wirkt einmal
invariant-one-holder = Gegenseitiger Ausschluss
invariant-configurations-intersect = Mehrheiten überschneiden sich
role-pre-candidate = Vorkandidat
role-observer = Ohne Stimme
raft-asks = fragt, ob die anderen ihn in Term { $term } wählen würden: hat für die Dauer des Election-Timeouts keinen Leader gehört
raft-refuses-hears = beachtet die Anfrage von { $candidate } für Term { $term } nicht: hört { $leader }
raft-snapshot = speichert seinen Zustand bis Eintrag { $index } und wirft das Log davor weg
raft-installs = übernimmt den Zustand von { $leader } bis Eintrag { $index }: liegt für einzelne Einträge zu weit zurück
raft-adds = nimmt { $server } als Stimmberechtigten auf
raft-removes = entzieht { $server } das Stimmrecht
raft-lost = schickt { $server } noch einmal, was dieser schon bestätigt hatte und nicht mehr hat
raft-left = führt Term { $term } nicht weiter: ist nicht mehr stimmberechtigt
breach-log-matching = Zwei Logs haben einen Eintrag { $index } aus Term { $term } und unterscheiden sich dort oder davor.
breach-append-only = { $leader } hat sein eigenes Log geändert, während er Term { $term } führte.
breach-election-safety = { $a } und { $b } führen beide Term { $term }.
breach-leader-completeness = { $leader } führt Term { $term } ohne Eintrag { $index }, der vorher committet war.
breach-state-machine = { $server } hält einen anderen Eintrag { $index } für committet als ein Server vor ihm.
breach-applied-twice = Operation { $number } von { $client } hat zweimal gewirkt, als Eintrag { $first } und als Eintrag { $second }.
breach-durability = Eintrag { $index } wurde bestätigt und liegt nur auf { $copies ->
    [one] { $copies } Platte
   *[other] { $copies } Platten
 }. Das ist keine Mehrheit.
breach-stale-read = { $server } las Schlüssel { $key } auf dem Stand nach Eintrag { $index }. Eintrag { $missed } war aber schon bestätigt, bevor die Anfrage ankam.
breach-configurations = { $a } und { $b } haben Konfigurationen, deren Mehrheiten sich nicht überschneiden müssen.
raft-refuses-lease = beachtet die Anfrage von { $candidate } für Term { $term } nicht: die Lease des letzten Leaders kann noch laufen

scene-raft-leaders = Leader
scene-raft-highest-term = Höchster Term
scene-raft-in-contact = Leader erreicht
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
scene-raft-log-subtitle = Zahl und Farbe zeigen den Term
scene-raft-index = Index
scene-raft-term = Term { $term }
scene-raft-commit-index = Commit-Index { $index }
scene-raft-snapshot = Snapshot
scene-raft-missing =
    { $count ->
        [one] { $count } Eintrag fehlt
       *[other] { $count } Einträge fehlen
    }
scene-raft-overwritten = { $write } überschrieben
scene-raft-truncated = { $count } verworfen
scene-raft-votes = Stimmen: { $votes }, nötig: { $needed }
scene-raft-diverged = Log weicht ab
scene-raft-acks-lost = Acks gehen verloren
scene-raft-copies = { $write } liegt auf { $copies } von { $total } Servern
scene-raft-no-live-copy = kein laufender Server hat { $write }
scene-raft-conflict = nicht im Log von { $node }
scene-raft-stalled = wartet auf eine Mehrheit
scene-raft-legend-missing = Fehlt
scene-raft-legend-truncated = Verworfen
