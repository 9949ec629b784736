why-multi-paxos-rule = Un líder propone un valor para cada slot, que queda elegido cuando una mayoría lo tiene en disco.
    .rule = Una réplica que no oye heartbeats durante un timeout aleatorio de al menos { $value } inicia la fase 1 con un ballot mayor.
why-multi-paxos-unreachable-leader = Una mayoría de las réplicas alcanza al líder, { $awaited }, pero { $node } no.
    .rule = Las demás réplicas solo redirigen a los clientes al líder. Siguen oyendo sus heartbeats, así que no lo sustituyen.
why-multi-paxos-window = Un líder puede tener { $value } propuestas pendientes, y cada slot se decide por separado.
    .rule = Tras un failover puede elegirse un comando posterior aunque se pierda uno anterior del mismo líder.
why-multi-paxos-starts-empty =
    .rule = Vuelve a recibir del líder los valores elegidos. Pero vota de inmediato, y Paxos solo es seguro si las réplicas nunca olvidan.
why-multi-paxos-drops-requests =
    .rule = Un líder se retira al ver una ronda superior. No sabe si sus propuestas abiertas serán elegidas, así que no responde.

## Trade-offs

tradeoff-multi-paxos-election-min =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-multi-paxos-election-max =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-multi-paxos-heartbeat =
    .lower = Más heartbeats consumen red y CPU.
    .higher = Los heartbeats son menos frecuentes, así que un mensaje perdido se nota más tarde.
tradeoff-multi-paxos-window =
    .lower = El líder confirma menos comandos por cada ida y vuelta.
    .higher = Hay más comandos en curso, así que un failover puede perder uno anterior y conservar uno posterior.
