# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = El aceptador no guarda nada en disco
    .adopts_any = El proponente adopta cualquier valor aceptado

role-acceptor = Aceptador
role-proposer = Proponente
paxos-prepares = pide promesas en la ronda { $ballot }
paxos-leads = lidera en la ronda { $ballot } con { $promises ->
    [one] { $promises } promesa
   *[other] { $promises } promesas
 }
paxos-gives-way = cede el paso a la ronda { $ballot }
paxos-fills = llena la posición { $slot } con un no-op: nadie que prometió había aceptado nada ahí
paxos-timer = hasta que él mismo propone
paxos-log = log
paxos-decided = decidido
paxos-promised = ronda prometida
paxos-order-lost = comandos perdidos antes de otros posteriores
invariant-paxos-chosen = firmeza de lo elegido
invariant-paxos-promise = promesa a una ronda
invariant-paxos-validity = validez
invariant-paxos-agreement = acuerdo
breach-paxos-promise = { $node } promete la ronda { $now }, y ya había respondido en { $ballot }
breach-paxos-agreement = { $node } y { $other } dan por decididos valores distintos en la posición { $slot }
breach-paxos-validity = { $node } da por decidido en la posición { $slot } un valor que nadie propuso
breach-paxos-ballot = dos valores en la ronda { $ballot } para la posición { $slot }
paxos-refused-writes = escrituras que esperan sitio en el disco
breach-paxos-chosen = { $node } aceptó para la posición { $slot } en la ronda { $ballot } un valor distinto del que se eligió en { $chosen }
breach-paxos-order = la posición { $slot } se decide sin { $count } comandos anteriores que su líder propuso en la ronda { $ballot }
