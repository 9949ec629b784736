# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = Der Acceptor legt nichts auf die Platte
    .adopts_any = Der Proposer übernimmt irgendeinen angenommenen Wert

role-acceptor = Acceptor
role-proposer = Proposer
paxos-prepares = sendet Prepare für Runde { $ballot }
paxos-leads = wird mit { $promises ->
    [one] { $promises } Zusage
   *[other] { $promises } Zusagen
 } Leader für Runde { $ballot }
paxos-gives-way = gibt zugunsten der höheren Runde { $ballot } auf
paxos-fills = füllt Slot { $slot } mit einem No-op, weil kein Acceptor seines Quorums dort einen Wert angenommen hatte
paxos-timer = bis er selbst vorschlägt
paxos-log = Log
paxos-decided = entschieden
paxos-promised = zugesagte Runde
paxos-order-lost = Befehle, die vor späteren verloren gingen
invariant-paxos-chosen = Stabilität eines gewählten Werts
invariant-paxos-promise = Monotonie der Zusagen
invariant-paxos-validity = Gültigkeit
invariant-paxos-agreement = Übereinstimmung
breach-paxos-promise = { $node } gibt eine Zusage für Runde { $now }, obwohl er schon auf die höhere Runde { $ballot } geantwortet hatte
breach-paxos-agreement = { $node } und { $other } haben sich in Slot { $slot } für verschiedene Werte entschieden
breach-paxos-validity = { $node } hat sich in Slot { $slot } für einen Wert entschieden, der nie vorgeschlagen wurde
breach-paxos-ballot = Runde { $ballot } hat zwei verschiedene Werte für Slot { $slot }
paxos-refused-writes = warten auf Platz auf der Platte
breach-paxos-chosen = { $node } hat in Runde { $ballot } einen anderen Wert für Slot { $slot } angenommen, obwohl in Runde { $chosen } schon ein Wert gewählt worden war
breach-paxos-order = Slot { $slot } wurde entschieden, aber es kam zum Verlust von { $count } der früheren Befehle, die derselbe Leader in Runde { $ballot } vorgeschlagen hatte
