# What several systems have alike.

group-broken = Roto a propósito
group-log = Log
group-machine = Máquina

param-broken = Error
    .none = Ninguno
param-service = Trabajo por mensaje
    .help = Tiempo de procesador de un mensaje; el fallo de lentitud lo multiplica.
param-sync = Sync del disco
    .help = Tiempo hasta que una escritura es durable. Los votos y las confirmaciones lo esperan.

values = valores
log = log

series-leaders = Líderes
series-coordinators = Coordinadores
series-holders = Creen que tienen el lock
series-jobs = Trabajos hechos
series-watch-events = Eventos de watch
lane-holders = Lock

promise-linearizable = Toda lectura ve todas las escrituras confirmadas antes de que empezara.
promise-durable = Una escritura confirmada está en los discos de una mayoría.
promise-live = Se elige algún líder y las peticiones reciben respuesta.
promise-live-synchronous = Algún nodo coordina poco después de que se caiga el coordinador.
warning-election-heartbeat = El intervalo de latidos ({ $other }) no es menor que el timeout mínimo de elección ({ $min }), así que los seguidores inician elecciones contra un líder sano.
warning-election-range = El timeout máximo de elección ({ $other }) es menor que el mínimo ({ $min }), así que cada servidor espera exactamente el mínimo.
