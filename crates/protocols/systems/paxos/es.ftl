paxos = Paxos, un solo decreto
    .summary = Propone aquel a quien preguntas. Las promesas de una mayoría, y luego su aceptación, deciden un valor.
paxos-param-backoff = Tras un rechazo
    .help = Cuándo prueba con una ronda más alta un proponente rechazado. Una pausa al azar crece con cada rechazo.
    .random = Pausa al azar
    .fixed = Pausa fija
    .none = Sin pausa
paxos-param-pause = Pausa
    .help = Duración de la pausa; si es al azar, el máximo tras el primer rechazo, que se duplica con cada uno más.
paxos-param-timeout = Esperar una mayoría
    .help = Un proponente que no oye a una mayoría durante este tiempo lo intenta otra vez con una ronda más alta.
paxos-param-sync =
    .help = Tiempo hasta que una escritura es durable. Las promesas y las aceptaciones lo esperan.
paxos-param-broken =
    .help = Un error para que lo encuentres: las promesas y aceptaciones se pierden en una caída, o un líder nuevo toma el primer valor que le dicen y no el de la ronda más alta.
paxos-series-decided = Decretos decididos
paxos-series-preempted = Rondas rechazadas
paxos-series-round = Ronda más alta de un decreto
paxos-lane-proposers = Proponentes
paxos-promise-live = Tarde o temprano una ronda llega al final sin que nadie la estorbe, y las peticiones reciben respuesta.
paxos-promise-live-duel = Dos proponentes pueden rechazarse las rondas para siempre.

decree-prepares = propone para el decreto { $decree } en la ronda { $ballot }
decree-decided = se entera de que el decreto { $decree } está decidido en la ronda { $ballot }: lo aceptó una mayoría
decree-refused = fue rechazado para el decreto { $decree }: se había prometido { $higher }, por encima de su { $ballot }
decree-log = decretos
decree-promised = ronda prometida
decree-accepted = aceptado en la ronda
decree-preempted = rondas rechazadas
decree-waiting = comandos en espera
members-paxos = Un solo decreto tiene los mismos servidores todo el tiempo.

kind-decided = Decidido

phrase-decree = decreto { $decree }
phrase-node-decree-round = { $node }, decreto { $decree }, ronda { $round }
