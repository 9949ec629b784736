## The waits and decisions of a replicated Paxos log

why-paxos-log-no-majority = { $have ->
    [0] Ninguna réplica está en marcha, y la mayoría es { $need } de { $voters }.
    [one] Ninguna réplica alcanza a otra, y la mayoría es { $need } de { $voters }.
   *[other] Solo { $have } de las { $voters } réplicas están en marcha y conectadas, y la mayoría es { $need }.
 }
    .rule = Las dos fases de Paxos necesitan una mayoría, así que espera en vez de arriesgarse a tener dos valores en una posición.
why-paxos-log-no-disks = { $have ->
    [0] Ninguna réplica conectada puede escribir en disco, y la mayoría es { $need } de { $voters }.
    [one] Solo una de las { $voters } réplicas puede escribir en disco y responder, y la mayoría es { $need }.
   *[other] Solo { $have } de las { $voters } réplicas pueden escribir en disco y responder, y la mayoría es { $need }.
 }
    .rule = Una réplica solo promete o acepta tras guardarlo en disco. Los heartbeats no usan el disco, así que un líder conserva su puesto.
why-paxos-log-silent-leader = Las réplicas esperan noticias de su líder, { $awaited }: { $elapsed } de { $limit }.
    .past = Las réplicas esperaron a sus timeouts de elección porque { $awaited } había dejado de responder.
    .rule = No distinguen un líder caído de uno lento. La primera a la que le vence su timeout aleatorio de elección inicia la fase 1.
why-paxos-log-no-leader = El log de Paxos no tiene líder, y el próximo timeout de elección vence en { $left }.
    .past = El log de Paxos no tenía líder, así que sus réplicas esperaron a que venciera un timeout de elección.
    .rule = Cada réplica elige un timeout aleatorio, para que una suela completar la fase 1 antes de que otra la empiece.
why-paxos-log-promises = { $node } está en la fase 1 y espera a que una mayoría de { $need } prometa la ronda { $ballot }.
    .rule = Cada promesa enumera los valores que la réplica ha aceptado, así que el nuevo líder conoce todo valor que pueda estar elegido.
why-paxos-log-late-promises = Con la sincronización a disco, la ida y vuelta a una mayoría tarda { $trip }, más que el timeout de elección mínimo de { $timeout }.
    .rule = Un proponente cuyo timeout vence antes de que lleguen las promesas empieza de nuevo con una ronda superior, que también desplaza a los demás.
why-paxos-log-rare-heartbeats = Un líder solo envía un heartbeat cada { $interval }, pero un timeout de elección puede vencer a los { $timeout }.
    .rule = Un seguidor que no oye nada entre dos heartbeats sospecha del líder sano e inicia una elección innecesaria.
why-paxos-log-duel = { $node } compiten por el liderazgo con rondas cada vez más altas.
    .rule = Cada Prepare superior hace que las réplicas rechacen al proponente anterior. El duelo solo acaba si los timeouts aleatorios dejan que uno complete la fase 1.
why-paxos-log-deaf-leader = { $node } sigue enviando heartbeats, pero no le llegan las respuestas de una mayoría.
    .rule = No puede confirmar nada, y sus heartbeats impiden una elección. Un líder solo dimite al conocer una ronda superior.
why-paxos-log-cut-off-leader = { $node } aún actúa como líder de la ronda { $ballot }, pero solo alcanza a { $have } de las { $voters } réplicas, contándose a sí mismo.
    .rule = Sin mayoría no puede confirmar nada. Solo dimite al conocer una ronda superior.
why-paxos-log-rival = { $node } no oye al líder, { $awaited }, así que competirá con una ronda superior.
    .rule = Las réplicas prometen cualquier ronda superior aunque su líder esté sano, así que un enlace roto puede causar elecciones repetidas.
why-paxos-log-lone-proposer = { $node } no oye al líder, { $awaited }, y repite la fase 1. Ya va por la ronda { $ballot }.
    .rule = { $awaited } tiene mayoría sin él. Pero cuando vuelvan a conectarse, la ronda superior hará dimitir a { $awaited }.
why-paxos-log-minority-missing = { $node } confirma sin { $awaited }, porque { $have } de las { $voters } réplicas son mayoría.
    .rule = Un valor queda elegido cuando { $need } réplicas cualesquiera lo tienen en disco. Las demás lo reciben del líder más tarde.
why-paxos-log-leader-without-disk = { $node } no puede guardar su propio log, pero sigue confirmando porque otras { $have } réplicas sí pueden.
    .rule = Un valor queda elegido cuando { $need } de las { $voters } réplicas lo tienen en disco. El líder no tiene por qué ser una de ellas.
why-paxos-log-slow-leader = { $node } va lento, pero sigue siendo líder mientras responda a tiempo.
    .rule = Solo se sustituye a un líder que calla. Toda escritura pasa por un líder, así que él marca el ritmo.
why-paxos-log-slow-minority = { $node } no espera a { $awaited }, porque { $have } réplicas más rápidas son mayoría.
    .rule = Un valor queda elegido en cuanto las { $need } réplicas más rápidas de las { $voters } lo tienen en disco.
why-paxos-log-slow-majority = { $node } necesita una réplica lenta para su mayoría de { $need }, así que cada commit espera a una.
    .rule = Un valor queda elegido en cuanto las { $need } réplicas más rápidas de las { $voters } lo tienen en disco.
why-paxos-log-lost-disk = Paxos supone que una réplica conserva lo que ha escrito en disco.
    .rule = Una réplica que pierde su disco olvida sus promesas y valores aceptados, así que un nuevo líder puede pasar por alto un valor elegido.

why-paxos-prepares =
    .rule = Una réplica que no oye a ningún líder durante su timeout de elección inicia la fase 1, con una ronda superior a todas las que conoce.
why-paxos-gives-way =
    .rule = Una réplica rechaza toda ronda inferior a la que ha prometido, así que un proponente se detiene al ver una superior.
why-paxos-leads = { $node } no ha oído a ningún líder durante su timeout de elección y toma el relevo con la ronda { $ballot }.
    .rule = Con las promesas de una mayoría, primero repropone lo que esta había aceptado. Después, los valores nuevos solo necesitan la fase 2.
    .phase = Elección
why-paxos-fills =
    .rule = Los comandos se aplican por orden de posición, así que una posición vacía bloquearía todas las siguientes.
