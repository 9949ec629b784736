# Anti-entropy, last write wins.

anti-entropy-lww = Antientropía, gana la última
    .purpose = Las réplicas comparan sus datos
    .summary = Cada nodo acepta lecturas y escrituras. Pares de nodos al azar concilian sus datos y gana la marca de tiempo mayor.
anti-entropy-lww-param-interval = Intervalo de antientropía
    .help = Cada cuánto concilia un nodo sus datos con otro al azar.
anti-entropy-lww-param-sync =
    .help = Cuánto se tarda en sincronizar una escritura en disco. La respuesta al cliente espera a ello.
anti-entropy-lww-param-broken =
    .help = Introduce un bug: un nodo conserva la última versión en llegar, sin mirar las marcas de tiempo.
    .last_arrival = Gana la última en llegar
anti-entropy-lww-series-divergent-keys = Claves divergentes
anti-entropy-lww-series-stale-copies = Copias obsoletas
anti-entropy-lww-series-discarded = Escrituras perdidas por desfase de relojes
anti-entropy-lww-series-dropped = Escrituras perdidas por conflictos
anti-entropy-lww-lane-agreement = Acuerdo
anti-entropy-lww-promise-eventual = Todos los nodos acaban convergiendo.
anti-entropy-lww-promise-linearizable = Las lecturas pueden estar obsoletas y una escritura confirmada puede perder frente a otra con marca de tiempo mayor.
anti-entropy-lww-promise-available = Aunque las réplicas estén aisladas entre sí, ningún cliente pasa más de 10 s sin ser atendido.

role-replica = Réplica
lww-discards = confirma pero descarta la escritura de { $client } en la clave { $key }, porque su reloj marca { $clock } y la marca guardada es { $kept }
lww-overwritten = sustituye su escritura en { $key }, con marca { $clock }, por una anterior de { $peer } con marca { $kept }
anti-entropy-repaired = recibe { $count ->
        [one] { $count } valor más reciente
       *[other] { $count } valores más recientes
    } de { $peer }
lww-rounds = rondas
lww-lost-here = escrituras descartadas
invariant-newer-stays = regla de la última escritura
breach-lww-newer = { $node } sobrescribe una versión de la clave { $key } con otra de marca de tiempo menor
members-anti-entropy-lww = Cada réplica tiene una lista fija de pares, así que ninguna puede unirse después.

# The stage.
scene-anti-entropy-replicas = Réplicas
scene-anti-entropy-up-to-date = al día
    .remark = { $who } está al día.
    .status = { $who } está al día.
scene-anti-entropy-stale-keys =
    { $count ->
        [one] 1 clave obsoleta
       *[other] { $count } obsoletas
    }
    .remark = { $count ->
        [one] { $who } tiene una clave obsoleta.
       *[other] { $who } tiene { $count } claves obsoletas.
    }
scene-anti-entropy-repair =
    { $count ->
        [one] repara 1 clave
       *[other] repara { $count } claves
    }
scene-anti-entropy-title = Qué guarda cada réplica
    .version = { $is_named ->
        [true] Para { $place }, { $who } guarda esto: { $what }.
       *[false] { $who } no tiene { $place }.
    }
scene-anti-entropy-subtitle = gana la marca de tiempo mayor
scene-anti-entropy-timestamp = marca { $time }
scene-anti-entropy-previous = antes { $value }
scene-anti-entropy-stale-copies = { $count } sin actualizar
    .spoken = { "" }
scene-anti-entropy-no-value = sin valor
    .spoken = ningún valor
scene-anti-entropy-lost = { $value } se pierde, escrito aquí a los { $time }
    .remark = El valor { $value }, escrito aquí a los { $time }, se ha perdido.
scene-anti-entropy-current = Réplicas al día
scene-anti-entropy-trend = Copias obsoletas
scene-anti-entropy-trend-value = { $stale } de { $total }
scene-anti-entropy-divergent = Claves distintas
scene-anti-entropy-legend-highest = Marca de tiempo mayor
    .spoken = { "" }
scene-anti-entropy-legend-repaired = Recién reparado
    .spoken = recién reparado
scene-anti-entropy-legend-stale = Obsoleto
    .spoken = obsoleto
scene-anti-entropy-legend-lost = Confirmado y perdido
scene-anti-entropy-recently-lost = Pérdidas recientes
scene-anti-entropy-won = { $value } gana, escrito aquí a los { $time }
    .remark = Gana el valor { $value }, escrito aquí a los { $time }.
