paxos = Paxos, Single Decree
    .summary = Wer gefragt wird, schlägt vor. Eine Mehrheit sagt zu und nimmt dann an, und ein Wert ist entschieden.
paxos-param-backoff = Nach einer Ablehnung
    .help = Wann ein Proposer, dessen Runde abgelehnt wurde, eine höhere versucht. Eine zufällige Pause wächst mit jeder Ablehnung.
    .random = Zufällige Pause
    .fixed = Feste Pause
    .none = Keine Pause
paxos-param-pause = Pause
    .help = Länge der Pause. Ist sie zufällig, dann der Höchstwert nach der ersten Ablehnung, verdoppelt mit jeder weiteren.
paxos-param-timeout = Warten auf eine Mehrheit
    .help = Hört ein Proposer so lange keine Mehrheit, versucht er es mit einer höheren Runde.
paxos-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Zusagen und Annahmen warten darauf.
paxos-param-broken =
    .help = Ein Fehler zum Finden: Zusagen und Annahmen gehen bei einem Absturz verloren. Oder ein neuer Leader nimmt den ersten Wert, von dem er hört, statt den aus der höchsten Runde.
paxos-series-decided = Gefasste Beschlüsse
paxos-series-preempted = Abgelehnte Runden
paxos-series-round = Höchste Runde eines Beschlusses
paxos-lane-proposers = Proposer
paxos-promise-live = Früher oder später kommt jemand mit seiner Runde durch, und Anfragen werden beantwortet.
paxos-promise-live-duel = Zwei Proposer können einander ewig die Runden zunichtemachen.

decree-prepares = schlägt für Beschluss { $decree } in Runde { $ballot } vor
decree-decided = erfährt, dass Beschluss { $decree } in Runde { $ballot } entschieden ist: eine Mehrheit hat angenommen
decree-refused = wurde für Beschluss { $decree } abgelehnt: zugesagt war schon { $higher }, mehr als seine { $ballot }
decree-log = Beschlüsse
decree-promised = zugesagte Runde
decree-accepted = angenommen in Runde
decree-preempted = abgelehnte Runden
decree-waiting = wartende Befehle
members-paxos = Bei einem einzelnen Beschluss bleiben die Server die ganze Zeit dieselben.

kind-decided = Entschieden

phrase-decree = Beschluss { $decree }
phrase-node-decree-round = { $node }, Beschluss { $decree }, Runde { $round }
