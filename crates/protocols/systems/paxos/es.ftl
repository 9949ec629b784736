paxos = Paxos, un solo decreto
    .summary = Cualquier servidor puede proponer. Un valor queda elegido cuando una mayoría promete el ballot y luego acepta el valor.
paxos-param-backoff = Backoff
    .help = Cómo espera un proponente rechazado antes de reintentar con un ballot mayor. El backoff aleatorio crece con cada rechazo.
    .random = Pausa al azar
    .fixed = Pausa fija
    .none = Sin pausa
paxos-param-pause = Duración del backoff
    .help = La duración de una pausa fija. Si es aleatoria, es el máximo inicial, que se duplica con cada nuevo rechazo.
paxos-param-timeout = Timeout de propuesta
    .help = Un proponente que no logra una mayoría en este tiempo reintenta con un ballot mayor.
paxos-param-sync =
    .help = Cuánto se tarda en sincronizar una escritura con el disco. Un aceptor sincroniza antes de prometer o aceptar.
paxos-param-broken =
    .help = Introduce un bug para que lo encuentres: un aceptor olvida sus promesas y valores aceptados al caer, o un proponente adopta el primer valor recibido en vez del de ballot más alto.
paxos-series-decided = Decretos decididos
paxos-series-preempted = Rondas rechazadas
paxos-series-round = Ronda más alta de un decreto
paxos-lane-proposers = Proponentes
paxos-promise-live = Algún proponente acaba completando un ballot sin ser desplazado, y las peticiones reciben respuesta.
paxos-promise-live-duel = Dos proponentes pueden desplazarse mutuamente para siempre (livelock).

decree-prepares = inicia la fase 1 del decreto { $decree } con el ballot { $ballot }
decree-decided = sabe que el decreto { $decree } está decidido porque una mayoría aceptó el ballot { $ballot }
decree-refused = ve rechazado su ballot { $ballot } para el decreto { $decree } porque un aceptor ha prometido el ballot mayor { $higher }
decree-log = decretos
decree-promised = ronda prometida
decree-accepted = aceptado en la ronda
decree-preempted = rondas rechazadas
decree-waiting = comandos en espera
members-paxos = En Paxos de decreto único, el conjunto de servidores es fijo.

kind-decided = Decidido

phrase-decree = decreto { $decree }
phrase-node-decree-round = { $node }, decreto { $decree }, ronda { $round }
