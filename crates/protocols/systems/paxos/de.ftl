paxos = Paxos, Single Decree
    .summary = Jeder Server kann vorschlagen. Ein Wert ist gewählt, sobald eine Mehrheit das Ballot zugesagt und dann den Wert akzeptiert hat.
paxos-param-backoff = Backoff
    .help = Wie ein abgewiesener Proposer wartet, bevor er ein höheres Ballot versucht. Zufälliger Backoff wächst mit jeder Abweisung.
    .random = Zufällige Pause
    .fixed = Feste Pause
    .none = Keine Pause
paxos-param-pause = Backoff-Dauer
    .help = Die Länge einer festen Pause. Bei zufälliger Pause das anfängliche Maximum, das sich mit jeder weiteren Abweisung verdoppelt.
paxos-param-timeout = Timeout eines Vorschlags
    .help = Ein Proposer, der in dieser Zeit keine Mehrheit erreicht, versucht es mit einem höheren Ballot.
paxos-param-sync =
    .help = Wie lange das Schreiben auf die Platte dauert. Ein Acceptor wartet darauf, bevor er zusagt oder akzeptiert.
paxos-param-broken =
    .help = Baut einen Bug zum Suchen ein: Ein Acceptor vergisst beim Absturz seine Zusagen und akzeptierten Werte, oder ein Proposer übernimmt den ersten gemeldeten Wert statt den mit dem höchsten Ballot.
paxos-series-decided = Gefasste Beschlüsse
paxos-series-preempted = Abgelehnte Runden
paxos-series-round = Höchste Runde eines Beschlusses
paxos-lane-proposers = Proposer
paxos-promise-live = Irgendwann schließt ein Proposer ein Ballot ab, ohne verdrängt zu werden, und Anfragen werden beantwortet.
paxos-promise-live-duel = Zwei Proposer können einander endlos verdrängen (Livelock).

decree-prepares = startet Phase 1 für Beschluss { $decree } mit Ballot { $ballot }
decree-decided = erfährt, dass Beschluss { $decree } entschieden ist, weil eine Mehrheit Ballot { $ballot } akzeptiert hat
decree-refused = wird bei Beschluss { $decree } mit Ballot { $ballot } abgewiesen, weil ein Acceptor das höhere Ballot { $higher } zugesagt hat
decree-log = Beschlüsse
decree-promised = zugesagte Runde
decree-accepted = angenommen in Runde
decree-preempted = abgelehnte Runden
decree-waiting = wartende Befehle
members-paxos = Bei Single-Decree-Paxos stehen die Server fest.

kind-decided = Entschieden

phrase-decree = Beschluss { $decree }
phrase-node-decree-round = { $node }, Beschluss { $decree }, Runde { $round }
