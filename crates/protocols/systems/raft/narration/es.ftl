why-raft-rule = Un líder ordena todas las escrituras y confirma cada una cuando una mayoría la tiene en disco.
    .rule = Un seguidor inicia una elección si no recibe heartbeats durante un timeout aleatorio de al menos { $value }.
why-raft-earlier-terms = { $node } no puede confirmar { $count ->
    [one] una entrada de un mandato anterior
   *[other] { $count } entradas de mandatos anteriores
 } hasta tener una del mandato { $term }.
    .rule = Un líder solo cuenta réplicas de las entradas de su propio mandato. Sin no-op, las anteriores esperan a la siguiente petición.
why-raft-lost-disks = Raft supone que un servidor conserva lo que ha guardado en disco.
    .rule = Un servidor que pierde su disco olvida sus votos y entradas, y puede ayudar a elegir un líder al que le falta una entrada confirmada.
why-raft-local-reads = El líder responde a las lecturas con su propio estado, sin consultar a los demás servidores.
    .rule = Un líder que ha sido sustituido quizá aún no lo sepa, así que puede devolver un valor antiguo.
why-raft-lease-reads = El líder responde a las lecturas por su cuenta mientras su lease está vigente.
    .rule = El lease solo es seguro si los relojes de los servidores avanzan casi al mismo ritmo.

## Trade-offs

tradeoff-raft-election-min =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-raft-election-max =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-raft-heartbeat =
    .lower = Más heartbeats consumen red y CPU.
    .higher = Los heartbeats son menos frecuentes, así que un mensaje perdido se nota más tarde.
tradeoff-raft-pre-vote =
    .on = Cada elección tarda un viaje de ida y vuelta más.
    .off = Un servidor que vuelve de una partición ahora puede deponer a un líder sano.
tradeoff-raft-check-quorum =
    .on = Un líder también renuncia si las respuestas de sus seguidores solo llegan tarde.
    .off = Un líder aislado ya no renuncia, así que sus clientes siguen esperándolo.
tradeoff-raft-no-op =
    .on = Cada elección añade una entrada al log.
tradeoff-raft-reads =
    .read_index = Cada lectura espera una ronda de heartbeats.
    .log = Cada lectura es una entrada del log, y cuesta tanto como una escritura.
