cassandra = Cassandra
    .purpose = Base de datos sin líder
    .summary = Cualquier nodo coordina una petición, y cada fila tiene varias réplicas en un anillo de tokens. El nivel de consistencia fija cuántas deben responder, y gana la marca de tiempo más alta.
cassandra-group-levels = Niveles de consistencia
cassandra-group-ring = Anillo
cassandra-group-hints = Hints y tombstones
cassandra-group-gossip = Gossip
cassandra-param-write = Nivel de consistencia de escritura
    .help = Cuántas réplicas deben confirmar una escritura. Se envía a todas con cualquier nivel. Con ANY basta un hint en el coordinador. Los niveles locales solo cuentan el centro de datos del coordinador, y EACH_QUORUM necesita un quórum en cada uno.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
    .any = ANY
cassandra-param-read = Nivel de consistencia de lectura
    .help = Cuántas réplicas deben responder a una lectura. La más cercana envía los datos, y las demás envían digests. Los niveles locales solo cuentan el centro de datos del coordinador, y EACH_QUORUM necesita un quórum en cada uno.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
cassandra-param-timestamps = Marcas de tiempo de escritura
    .help = Qué reloj marca una escritura. Por defecto, los drivers envían la marca del cliente (timestamp-generator). Las transacciones ligeras usan siempre el reloj del coordinador.
    .client = Cliente
    .coordinator = Coordinador
cassandra-param-read-repair = Read repair
    .help = En modo bloqueante, la lectura actualiza las réplicas obsoletas consultadas antes de responder. Si no, solo devuelve la versión más reciente (opción de tabla read_repair).
    .blocking = Bloqueante
    .none = Ninguno
cassandra-param-speculative-retry = Reintento especulativo
    .help = Si una lectura tarda más que el percentil 99, el coordinador consulta otra réplica (speculative_retry = 99p). Tras un reinicio espera 2,5 s, hasta que haya medido algunas lecturas.
cassandra-param-lwt = Transacciones ligeras
    .help = Cada escritura es una transacción ligera (IF …), que ejecuta Paxos en cuatro viajes de ida y vuelta, y cada lectura usa SERIAL. Un compare-and-set manual siempre es una transacción.
cassandra-param-replication = Factor de replicación
    .help = El número de réplicas de cada fila (replication_factor), por centro de datos con NetworkTopologyStrategy. Los niveles de consistencia usan este número aunque haya menos nodos.
cassandra-param-strategy = Estrategia de replicación
    .help = NetworkTopologyStrategy coloca las réplicas en racks distintos de cada centro de datos. SimpleStrategy usa los siguientes nodos del anillo.
    .network_topology = NetworkTopologyStrategy
    .simple = SimpleStrategy
cassandra-param-zones = Significado de las zonas
    .help = Qué representan las zonas del escenario: racks de un centro de datos, o centros de datos.
    .racks = Racks
    .datacenters = Centros de datos
cassandra-param-num-tokens = Tokens por nodo
    .help = El número de nodos virtuales (vnodes) de cada nodo en el anillo (num_tokens). Antes de Cassandra 4.0 eran 256 por defecto.
cassandra-param-allocate-tokens = Asignación de tokens
    .help = Elige los tokens para que los nodos tengan partes similares del anillo (allocate_tokens_for_local_replication_factor). Si no, son aleatorios.
cassandra-param-replace = Reemplazar un nodo caído
    .help = Un nodo nuevo asume los tokens de un nodo caído (cassandra.replace_address_first_boot).
cassandra-param-gc-grace = Periodo de gracia de los tombstones
    .help = Cuánto tiempo se conservan los tombstones (gc_grace_seconds). Si una réplica no recibe un borrado y no se repara en ese plazo, la fila puede reaparecer.
cassandra-param-days = Aceleración de plazos largos
    .help = Divide el periodo de gracia y la ventana de hints por este factor, para que quepan en una ejecución corta. Con 86 400, un día dura un segundo.
cassandra-param-hinted-handoff = Hinted handoff
    .help = El coordinador guarda un hint por cada escritura que una réplica no recibe, y lo reenvía cuando esta vuelve (hinted_handoff_enabled).
cassandra-param-hint-window = Ventana máxima de hints
    .help = Si un nodo lleva este tiempo caído, ya no se guardan hints para él y necesitará una reparación (max_hint_window).
cassandra-param-hint-throttle = Límite de envío de hints
    .help = Limita la velocidad de reenvío de hints (hinted_handoff_throttle). Cada nodo la divide por el número de los demás nodos. Un hint cuenta como 1 KiB.
    .unit = KiB/s
cassandra-param-scale = Aceleración de temporizadores
    .help = Divide por este factor el intervalo de gossip (1 s), el ring delay (30 s) y los periodos de reenvío de hints y de sync del commit log (10 s).
cassandra-param-phi-convict-threshold = Umbral phi
    .help = Por encima de este valor, el detector de fallos phi accrual marca un nodo como caído (phi_convict_threshold). Con 8, hacen falta unos 18 intervalos de gossip sin heartbeat.
cassandra-param-commitlog-sync = Sync del commit log
    .help = En modo periódico, una réplica confirma las escrituras de inmediato y sincroniza cada 10 s. En modo batch, sincroniza antes de confirmar (commitlog_sync).
    .periodic = Periódico
    .batch = Batch
cassandra-param-sync =
    .help = Cuánto se tarda en sincronizar las escrituras con el disco (fsync).
cassandra-param-broken =
    .help = Introduce un bug para que lo encuentres: una lectura responde antes de terminar su read repair, los hints no se reenvían nunca, o un borrado no deja tombstone.
    .early_read = Responde antes de reparar
    .hints_stay = Nunca envía los hints
    .no_tombstone = No deja tombstones
cassandra-series-no-quorum = Anillo sin quórum
    .unit = %
cassandra-series-behind = Réplicas obsoletas
cassandra-series-hints = Hints guardados
cassandra-series-repaired = Read repairs
cassandra-series-shadowed = Escrituras ocultas por una marca más alta
cassandra-series-tombstones = Tombstones
cassandra-lane-members = Miembros
cassandra-action-add-node = Añadir un nodo
cassandra-action-decommission = Dar de baja
    .short = Salir
cassandra-action-repair = Ejecutar una reparación
cassandra-action-restart-node = Reiniciar Cassandra
cassandra-promise-transactions = Cada transacción ligera ve todas las que terminaron antes, aunque los relojes estén desfasados.
cassandra-promise-live-transactions = Las transacciones ligeras sobre una misma fila pueden interrumpirse entre sí hasta que todas agoten su tiempo de espera.
cassandra-promise-linearizable = Gana la última marca de tiempo. Una escritura se puede confirmar y no verse nunca si el reloj que la marcó va atrasado.
cassandra-promise-overlap = Una lectura ve cada escritura confirmada antes, o una con una marca de tiempo posterior; los borrados, mientras se guarden los tombstones.
cassandra-promise-no-way-back = Las lecturas son monótonas: ninguna devuelve una versión más antigua que una lectura anterior. Para un borrado, solo se cumple hasta que caduca el tombstone.
cassandra-promise-eventual = Las réplicas activas de una fila acaban convergiendo.

role-cassandra = Nodo
cassandra-rows = filas
cassandra-hints = hints para otros
cassandra-open = en curso
cassandra-peers = estado de los pares
cassandra-mismatches = digests discrepantes
cassandra-is-new = descubriendo el anillo
cassandra-is-joining = entrando: solo escrituras
cassandra-is-rebuilding = reconstruyendo su disco
cassandra-is-leaving = saliendo: envía sus filas
cassandra-is-out = ha salido del anillo
cassandra-is-stopped = detenido tras un error de disco; necesita un reinicio
cassandra-is-refused = no pudo unirse; necesita un reinicio
cassandra-disk-failure = no puede escribir en su disco lleno, y cierra el gossip y las conexiones de los clientes
cassandra-hears-shutdown = marca a { $node } como caído porque anunció su parada
cassandra-join-refused = se niega a unirse porque { $node } todavía está entrando o saliendo
cassandra-remedy-disk = { $node } se detuvo al llenarse su disco. Vuelve a haber espacio, pero el nodo sigue fuera de servicio hasta que lo reinicies.
cassandra-remedy-join = { $node } no pudo unirse mientras otro nodo entraba o salía. Eso ya terminó: reinicia { $node } para que se una.
cassandra-warning-replication = El factor de replicación es { $factor }, pero el número de nodos que pueden guardar esas réplicas es solo { $nodes }. Los niveles de consistencia cuentan también las réplicas que faltan.
cassandra-warning-simple-strategy = SimpleStrategy ignora los centros de datos, así que LOCAL_ONE y LOCAL_QUORUM fallan en las filas con pocas réplicas en el centro de datos del coordinador.
cassandra-down = marca a { $node } como caído tras { $silence } sin heartbeat
cassandra-up = marca a { $node } como activo
cassandra-hears-joins = se entera de que { $node } está entrando, y le envía escrituras como réplica pendiente
cassandra-hears-leaves = se entera de que { $node } está saliendo, y envía escrituras también a los nodos que asumen sus rangos
cassandra-hears-left = se entera de que { $node } ha salido del anillo
cassandra-joins = anuncia { $tokens ->
        [one] su token
       *[other] sus { $tokens } tokens
    } e inicia el bootstrap
cassandra-replaces = asume los tokens del nodo caído { $node }
cassandra-nobody-dead = no encuentra ningún nodo caído que reemplazar
cassandra-source-away = aún no puede entrar porque { $node }, del que debe copiar filas, no está disponible
cassandra-joined = ha copiado { $count ->
    [one] { $count } fila
   *[other] { $count } filas
 } y es miembro del anillo
cassandra-leaves = inicia su baja (decommission)
cassandra-left = ha enviado sus filas a otros nodos y ha salido del anillo
cassandra-unavailable = rechaza la petición de { $key } con Unavailable (réplicas necesarias: { $needs }, activas: { $up })
cassandra-write-timeout = devuelve WriteTimeout para { $key } tras 2 s con { $acks } de { $needs } confirmaciones y ninguna de { $silent }, así que el resultado es desconocido
cassandra-read-timeout = devuelve ReadTimeout para { $key } tras 5 s con { $answers } de { $needs } respuestas, porque { $count ->
    [1] { $silent } no ha respondido
    [2] { $silent } y { $last } no han respondido
   *[other] { $count } réplicas, entre ellas { $silent } y { $last }, no han respondido
 }
cassandra-hint = guarda un hint porque { $node } no recibió la escritura en { $key }
cassandra-no-hint = no guarda un hint, aunque { $node } no recibió la escritura en { $key }
cassandra-replays = intenta entregar { $count ->
    [one] { $count } hint
   *[other] { $count } hints
 } a { $node }
cassandra-delivers = ha entregado { $count ->
    [one] { $count } hint
   *[other] { $count } hints
 } a { $node }
cassandra-older = se queda con { $key } = { $kept }, que tiene una marca de tiempo posterior a { $value }
cassandra-future = descarta { $key } = { $value }: tiene { $kept } con una marca de tiempo { $ahead } por delante de su propio reloj
cassandra-speculates = no tiene respuesta de { $silent } tras { $time }, así que envía un reintento especulativo de { $key } a { $node }
cassandra-mismatch = detecta digests distintos para { $key } y pide los datos completos
cassandra-read-repair = envía { $key } = { $value } a { $count ->
        [one] { $count } réplica obsoleta
       *[other] { $count } réplicas obsoletas
    } (read repair)
cassandra-tree = árbol de Merkle
cassandra-token = token Murmur3
cassandra-way-any = El cliente contacta con cualquier nodo, que actúa como coordinador.
cassandra-way-copies = La fila pertenece al nodo con el siguiente token del anillo. La estrategia de replicación elige las demás réplicas entre los nodos siguientes.
cassandra-lwt-timeout = abandona por timeout la transacción en { $key }, por contención o por falta de respuestas
cassandra-finishes = completa primero la propuesta pendiente de { $node } para { $key }
cassandra-gives-way = espera porque otra transacción en { $key } tiene un ballot más alto
cassandra-purges = purga el tombstone de { $key } porque ha vencido gc_grace_seconds
cassandra-old-hint = descarta un hint de { $key } más antiguo que gc_grace_seconds
cassandra-repairs = inicia la reparación de { $count ->
        [one] { $count } grupo
       *[other] { $count } grupos
    } de rangos
cassandra-no-repair = no puede iniciar la reparación porque { $node } está caído
cassandra-repair-fails = aborta la reparación porque una réplica ha dejado de responder
cassandra-differ = detecta que los árboles de Merkle de { $a } y { $b } difieren en { $count ->
        [one] { $count } hoja
       *[other] { $count } hojas
    }, y les hace intercambiar esas filas
cassandra-repaired = completa la reparación, que encontró { $count ->
        [one] { $count } diferencia
       *[other] { $count } diferencias
    }
invariant-hints-go = entrega de hints
invariant-transactions-rise = orden de las transacciones
cassandra-breach-hints = { $node } guarda hints para { $other }, que está activo, y no los envía
cassandra-breach-transaction = { $node } confirmó una transacción en { $key } ordenada antes que otra que ya había terminado
invariant-reads-meet-writes = solapamiento de los quórums de lectura y escritura
invariant-reads-go-on = lecturas monótonas
cassandra-breach-missed = { $node } lee { $seen } de { $key }, aunque { $known } se confirmó antes y es más nuevo
cassandra-breach-back = { $node } lee { $seen } de { $key }, aunque { $known } se leyó antes y es más nuevo

kind-digest-request = Petición de digest
kind-digest-response = Respuesta con digest
kind-echo-reply = Respuesta a Echo
kind-hint-response = Respuesta a Hint
kind-mutation-response = Respuesta a Mutation
kind-paxos-commit-response = Respuesta a Paxos commit
kind-paxos-refusal = Paxos: rechazado
kind-prepare-repair = Preparar reparación
kind-read-repair-response = Respuesta a read repair
kind-read-response = Respuesta a Read
kind-repair-prepared = Reparación preparada
kind-stream-received = Stream recibido
kind-stream-request = Petición de stream
kind-sync-request = Petición de sincronización
kind-sync-response = Respuesta de sincronización
kind-validation-request = Petición de validación

phrase-transaction-ballot = transacción, ballot { $ballot }
phrase-nodes = { $number } nodos
phrase-deleted-at-time = borrado a los { $time } s

scene-cassandra-cluster = Clúster, factor de replicación { $factor }
scene-cassandra-rack = Rack { $name }
scene-cassandra-datacenter = Centro de datos { $name }
scene-cassandra-replicas-of = Réplicas de { $key }
scene-cassandra-hint-replay = envío de hints
scene-cassandra-nodes-up = Nodos activos
scene-cassandra-without-quorum = Filas sin quórum
scene-cassandra-day = Día
scene-cassandra-tombstones = Tombstones
scene-cassandra-resurrected-copies = Copias zombi
scene-cassandra-up-to-date = Réplicas al día
scene-cassandra-hints-stored = Hints guardados
scene-cassandra-writes-discarded = Escrituras ignoradas
scene-cassandra-rows =
    { $count ->
        [one] 1 fila
       *[other] { $count } filas
    }
scene-cassandra-stopped = detenido
scene-cassandra-joining = uniéndose
scene-cassandra-rebuilding = reconstruyendo
scene-cassandra-leaving = dejando el anillo
scene-cassandra-left = retirado
scene-cassandra-repairing = reparando
scene-cassandra-no-row = sin fila { $key }
scene-cassandra-tombstone = tombstone
scene-cassandra-unavailable = { $key } no disponible
scene-cassandra-no-response = { $node } no responde a { $coordinator }
scene-cassandra-not-applied = rechazo: { $key } = { $value }
scene-cassandra-read-deleted = leyó { $key } = { $value } (borrado)
scene-cassandra-read-old = aún lee { $key } = { $value }
scene-cassandra-versions = Clave { $key }
    .version = { $who } guarda { $what }.
scene-cassandra-uses-paxos = La última petición es una transacción ligera, que usa Paxos.
scene-cassandra-no-spare = Si cae otra réplica, la siguiente fallará.
scene-cassandra-each-datacenter = Necesita { $count } en cada centro de datos.
scene-cassandra-needs-each = { $count } por centro de datos
scene-cassandra-awaits-datacenters = La escritura espera un quórum en cada centro de datos.
scene-cassandra-too-few-up = Quedan muy pocas réplicas para la siguiente.
scene-cassandra-hints = Hints
scene-cassandra-hints-target = para { $node }
scene-cassandra-hint-on = en { $node }
scene-cassandra-no-hints = No hay hints pendientes para estas réplicas.
scene-cassandra-waiting-writes = { $count ->
    [one] 1 escritura espera a { $node }.
   *[other] { $number } escrituras esperan a { $node }.
}
scene-cassandra-legend-value = Valor más reciente
    .spoken = { "" }
scene-cassandra-legend-stale = Valor obsoleto
scene-cassandra-legend-hint = Hint, aún sin entregar
scene-cassandra-highest-wins = gana el timestamp más alto
scene-cassandra-stored = Guardado
    .version = { $who } guarda { $what }.
scene-cassandra-thrown-away = Descartado
    .version = { $who } ha descartado { $what }.
scene-cassandra-lower-timestamp = escritura posterior con timestamp menor
scene-cassandra-purged = tombstone purgado
scene-cassandra-stale = obsoleta
    .remark = { $who } no está al día.
    .status = { $who } no está al día.
scene-cassandra-nothing = sin fila
scene-cassandra-was-deleted = borrada, pero sigue aquí
scene-cassandra-timestamp = timestamp { $time }
scene-cassandra-placement = Réplicas de seis filas
scene-cassandra-uneven-layout = { $strategy }, de { $fewest } a { $most } tokens por nodo
scene-cassandra-layout =
    { $count ->
        [one] { $strategy }, 1 token por nodo
       *[other] { $strategy }, { $count } tokens por nodo
    }
scene-cassandra-row = Fila { $key }
scene-cassandra-row-live = { $live } de { $total } activas
scene-cassandra-row-no-quorum = sin quórum, { $live } de { $total }
scene-cassandra-ring = Anillo de tokens
scene-cassandra-owner = Dueño
    .keys = { $is_named ->
        [true] { $what } posee { $place }.
       *[false] Los nodos se reparten { $place }.
    }
scene-cassandra-token-of = token de { $key }
    .marker = El token de { $key } está en el { $place } del anillo.
scene-cassandra-legend-tombstone = Tombstone (borrado)
scene-cassandra-legend-down = Réplica caída
scene-cassandra-legend-owned = Rango propio
scene-cassandra-legend-replicated = Rango replicado
scene-cassandra-legend-no-quorum = Sin quórum
    .keys = { $state ->
        [missing] Hay quórum para { $place }.
       *[other] No hay quórum para { $place }.
    }
scene-cassandra-ignores-racks = SimpleStrategy coloca las réplicas sin tener en cuenta los racks
scene-cassandra-back-after-purge = tombstone purgado, la fila volvió
scene-cassandra-grace =
    { $count ->
        [one] los tombstones se purgan tras un día (gc_grace_seconds)
       *[other] los tombstones se purgan tras { $count } días (gc_grace_seconds)
    }
