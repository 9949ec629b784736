# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = Der Acceptor legt nichts auf die Platte
    .adopts_any = Der Proposer übernimmt irgendeinen angenommenen Wert

role-acceptor = Acceptor
role-proposer = Proposer
paxos-prepares = bittet um Zusagen in Runde { $ballot }
paxos-leads = führt in Runde { $ballot } mit { $promises ->
    [one] { $promises } Zusage
   *[other] { $promises } Zusagen
 }
paxos-gives-way = weicht Runde { $ballot }
paxos-fills = füllt Slot { $slot } mit einem No-op: keiner, der zugesagt hat, hatte dort etwas angenommen
paxos-timer = bis er selbst vorschlägt
paxos-log = Log
paxos-decided = entschieden
paxos-promised = zugesagte Runde
paxos-order-lost = Befehle, die vor späteren verloren gingen
invariant-paxos-chosen = Entschiedenes bleibt
invariant-paxos-promise = Zusagen gelten
invariant-paxos-validity = Nur Vorgeschlagenes wird entschieden
invariant-paxos-agreement = Einigkeit
breach-paxos-promise = { $node } sagt Runde { $now } zu und hatte schon in { $ballot } geantwortet
breach-paxos-agreement = { $node } und { $other } halten in Slot { $slot } verschiedene Werte für entschieden
breach-paxos-validity = { $node } hält in Slot { $slot } einen Wert für entschieden, den niemand vorgeschlagen hat
breach-paxos-ballot = zwei Werte in Runde { $ballot } für Slot { $slot }
paxos-refused-writes = warten auf Platz auf der Platte
breach-paxos-chosen = { $node } hat für Slot { $slot } in Runde { $ballot } einen anderen Wert angenommen als den, der in { $chosen } gewählt wurde
breach-paxos-order = Slot { $slot } ist entschieden, aber { $count } frühere Befehle, die sein Leader in Runde { $ballot } vorgeschlagen hat, fehlen
