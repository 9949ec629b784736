# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = El aceptador no guarda nada en disco
    .adopts_any = El proponente adopta cualquier valor aceptado

role-acceptor = Aceptador
role-proposer = Proponente
paxos-prepares = envía Prepare para la ronda { $ballot }
paxos-leads = se convierte en líder de la ronda { $ballot } con { $promises ->
    [one] { $promises } promesa
   *[other] { $promises } promesas
 }
paxos-gives-way = cede ante una ronda superior, la { $ballot }
paxos-fills = rellena la posición { $slot } con un no-op porque ningún aceptador de su quórum había aceptado un valor en ella
paxos-timer = hasta que él mismo propone
paxos-log = log
paxos-decided = decidido
paxos-promised = ronda prometida
paxos-order-lost = comandos perdidos antes de otros posteriores
invariant-paxos-chosen = estabilidad del valor elegido
invariant-paxos-promise = monotonía de las promesas
invariant-paxos-validity = validez
invariant-paxos-agreement = acuerdo
breach-paxos-promise = { $node } hace una promesa para la ronda { $now }, aunque ya había respondido a una ronda superior, la { $ballot }
breach-paxos-agreement = { $node } y { $other } han decidido valores distintos para la posición { $slot }
breach-paxos-validity = { $node } ha decidido para la posición { $slot } un valor que nunca se propuso
breach-paxos-ballot = la ronda { $ballot } tiene dos valores distintos para la posición { $slot }
paxos-refused-writes = escrituras que esperan sitio en el disco
breach-paxos-chosen = { $node } aceptó otro valor para la posición { $slot } en la ronda { $ballot }, aunque ya se había elegido un valor en la ronda { $chosen }
breach-paxos-order = se decidió la posición { $slot }, pero con la pérdida de { $count } de los comandos anteriores que el mismo líder propuso en la ronda { $ballot }
