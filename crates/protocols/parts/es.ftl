# Messages that several systems share.

group-broken = Errores deliberados
group-log = Log
group-machine = Máquina

param-broken = Error deliberado
    .none = Ninguno
param-service = Tiempo de CPU por mensaje
    .help = Cuánto tarda un nodo en procesar un mensaje. El fallo «Lento» multiplica este tiempo.
param-sync = Duración de fsync
    .help = Cuánto tarda fsync en hacer duradera una escritura. Los votos y las confirmaciones esperan a que termine.

values = valores
log = log

series-leaders = Líderes
series-coordinators = Coordinadores
series-holders = Clientes que creen tener el lock
series-jobs = Trabajos hechos
series-watch-events = Eventos de watch
lane-holders = Lock

promise-linearizable = Toda lectura ve todas las escrituras confirmadas antes de que empezara.
promise-durable = Una escritura confirmada nunca se pierde.
promise-live = Ninguna interrupción total dura más de 10 s.
promise-live-synchronous = Aunque el coordinador se caiga, ninguna interrupción total dura más de 10 s.
warning-election-heartbeat = El intervalo de heartbeats ({ $other }) no es menor que el timeout mínimo de elección ({ $min }), así que los seguidores inician elecciones contra un líder sano.
warning-election-range = El timeout máximo de elección ({ $other }) es menor que el mínimo ({ $min }), así que cada servidor espera exactamente el mínimo.

invariant-no-write-dropped = ninguna escritura concurrente perdida
breach-no-write-dropped = { $node } descarta una escritura confirmada en favor de otra que no la había visto
invariant-backs-off = backoff de reinicio
outcome-backs-off = Los reinicios repetidos se espacian
    .not = Un contenedor se reinicia demasiado pronto
invariant-one-owner = un shard por clave
invariant-exactly-once = un resultado por registro
invariant-read-committed = solo se leen resultados confirmados

# Processes with reliable links.
kind-link-ack = Ack del enlace
process-disk-full = descarta un mensaje o una petición porque su disco está lleno y no puede registrarlo
process-state-lost = sigue caído porque no puede reincorporarse sin el estado de su disco
