kafka = Apache Kafka
    .purpose = Log de eventos
    .summary = Un topic es un log dividido en particiones. Los seguidores replican cada partición haciendo fetch a su líder.
kafka-group-producers = Productores
kafka-group-consumers = Consumidores
kafka-group-results = Resultados
kafka-group-cluster = Clúster
kafka-param-partitions = Particiones
    .help = Número de logs en que se divide el topic. La clave de un registro determina su partición (num.partitions; en Kafka, 1 por defecto).
kafka-param-replication = Factor de replicación
    .help = Número de brokers que almacenan cada partición (default.replication.factor; en Kafka, 1 por defecto).
kafka-param-min-insync = Mínimo de réplicas sincronizadas
    .help = Si una partición tiene menos réplicas sincronizadas (ISR), rechaza las escrituras con acks=all y los consumidores no ven registros nuevos (min.insync.replicas).
kafka-param-unclean = Elección de líder unclean
    .help = Permite elegir líder a una réplica desactualizada si no hay ninguna sincronizada. Los registros que le falten se pierden (unclean.leader.election.enable).
kafka-param-elr = Réplicas elegibles como líder (ELR)
    .help = Las réplicas que salieron del ISR cuando este bajó del mínimo tienen todos los registros confirmados, así que pueden ser elegidas (eligible.leader.replicas.version; activo en clústeres nuevos desde 4.1).
kafka-param-acks = Confirmaciones (acks)
    .help = Cuándo da el productor un registro por escrito: cuando lo tienen todas las réplicas sincronizadas (acks=all), cuando lo tiene el líder (acks=1) o nada más enviarlo (acks=0).
    .all = all
kafka-param-idempotence = Productor idempotente
    .help = Usa números de secuencia para que los reintentos no dupliquen ni reordenen registros (enable.idempotence). Requiere acks=all.
kafka-param-linger = Linger
    .help = Cuánto tiempo reúne registros un productor antes de enviarlos (linger.ms).
kafka-param-records = Registros por llamada
    .help = Cuántos registros van a una partición cada vez que publica un cliente.
kafka-param-consumers = Consumidores
    .help = Número de consumidores. Las particiones del topic se reparten entre ellos.
kafka-param-commits = Commit de offsets
    .help = Cuándo hace un consumidor commit de sus offsets. Tras una caída, el consumo se reanuda desde el último offset confirmado.
    .auto = Automático cada 5 s
    .after = Después de procesar
    .before = Antes de procesar
    .transaction = En una transacción
kafka-param-processing = Tiempo de proceso por registro
    .help = Lo que tarda un consumidor en procesar un registro.
kafka-param-max-poll = Máximo de registros por poll
    .help = Número máximo de registros que un poll devuelve al consumidor (max.poll.records).
kafka-param-offset-reset = Reinicio del offset
    .help = Dónde empieza un consumidor si su grupo no tiene ningún offset confirmado (auto.offset.reset). Por defecto salta al final de la partición, salvo que use transacciones o forme parte de un diseño.
    .default = Predeterminado
    .latest = Al final
    .earliest = Al principio
kafka-param-sharing = Asignación de particiones
    .help = Cómo reciben los consumidores sus particiones. Un rebalanceo eager detiene a todo el grupo; uno cooperativo solo revoca las particiones que se mueven. Con group.protocol=consumer, el coordinador calcula la asignación.
    .assigned = Manual
    .eager = Rebalanceo eager
    .cooperative = Rebalanceo cooperativo
    .consumer = Protocolo consumer
kafka-param-join = Retraso de entrada
    .help = Cuánto espera un consumidor antes de unirse al grupo. Se configura en un consumidor concreto.
kafka-param-poll-interval = Intervalo máximo entre polls
    .help = Un consumidor que no hace poll durante este tiempo sale de su grupo (max.poll.interval.ms).
kafka-param-member-session = Timeout de sesión del consumidor
    .help = El coordinador expulsa del grupo al consumidor que no envía heartbeats durante este tiempo (session.timeout.ms).
kafka-param-readers = Lectores de resultados
    .help = Número de nodos que leen un segundo topic de resultados. Si hay alguno, los consumidores escriben en él un resultado por cada registro que procesan.
kafka-param-isolation = Nivel de aislamiento
    .help = Con read_uncommitted, los lectores ven todos los resultados. Con read_committed, omiten las transacciones abortadas y se detienen en la primera abierta (isolation.level). En un diseño, se aplica a los consumidores de un topic en el que escribe Flink.
    .read_uncommitted = Read uncommitted
    .read_committed = Read committed
kafka-param-transaction = Timeout de transacción
    .help = El coordinador aborta las transacciones que siguen abiertas más de este tiempo (transaction.timeout.ms). Lo comprueba cada 10 s.
kafka-param-transaction-max = Timeout de transacción máximo
    .help = Los brokers rechazan a un productor que pide un timeout de transacción mayor (transaction.max.timeout.ms).
kafka-param-transaction-min-insync = Mínimo de réplicas sincronizadas del log de transacciones
    .help = Con menos réplicas sincronizadas, ninguna transacción puede empezar ni confirmarse (transaction.state.log.min.isr).
kafka-param-controllers = Controladores
    .help = Tamaño del quórum de KRaft. Hace falta una mayoría de los controladores para elegir líderes de partición.
kafka-param-session = Timeout de sesión del broker
    .help = Si un broker no envía heartbeats durante este tiempo, el controlador lo excluye (fencing) y elige nuevos líderes para sus particiones (broker.session.timeout.ms).
kafka-param-broker-heartbeat = Intervalo de heartbeat del broker
    .help = Cada cuánto envía un broker un heartbeat al controlador activo (broker.heartbeat.interval.ms).
kafka-param-member-heartbeat = Intervalo de heartbeat del consumidor
    .help = Cada cuánto envía un consumidor un heartbeat a su coordinador, con rebalanceo eager o cooperativo (heartbeat.interval.ms).
kafka-param-group-heartbeat = Intervalo de heartbeat del protocolo consumer
    .help = Cada cuánto envía un consumidor un heartbeat si el coordinador asigna las particiones (group.consumer.heartbeat.interval.ms).
kafka-param-offsets-replication = Factor de replicación del topic de offsets
    .help = Número de brokers que almacenan los offsets confirmados (offsets.topic.replication.factor). Mientras todos estén caídos, los consumidores no pueden confirmar offsets ni unirse a un grupo.
kafka-param-transaction-replication = Factor de replicación del log de transacciones
    .help = Número de brokers que almacenan el estado de las transacciones (transaction.state.log.replication.factor).
kafka-param-lag = Retraso máximo de réplica
    .help = Un seguidor que no alcanza a su líder durante este tiempo sale del ISR (replica.lag.time.max.ms).
kafka-param-write-back = Intervalo de volcado a disco
    .help = Cada cuánto vuelca el sistema operativo su caché de páginas al disco; lo hace como muy tarde a los 35 s. Los registros de la caché sobreviven si muere el proceso del broker, pero no a un corte de luz.
kafka-param-sync = Tiempo de sync del disco
    .help = Lo que tarda un fsync. Los controladores sincronizan cada registro de metadatos, pero los brokers no sincronizan los registros que añaden.
kafka-param-broken =
    .help = Introduce un error para que lo encuentres: los seguidores truncan hasta su propio high watermark tras un cambio de líder; basta una mayoría para el commit; un líder reduce el ISR antes de que lo acepte el controlador; el coordinador acepta commits de antiguos miembros; un líder nuevo olvida los números de secuencia; o los líderes aceptan escrituras de productores excluidos.
    .truncates = Trunca al high watermark
    .majority = Basta una mayoría
    .shrinks = Reduce el ISR antes de tiempo
    .old_commits = Acepta commits obsoletos
    .forgets = Olvida las secuencias
    .zombies = Acepta productores zombis
kafka-series-lag = Lag de los consumidores
    .unit = registros
kafka-series-uncommitted = Sin commit
    .unit = registros
kafka-series-smallest-isr = ISR más pequeño
kafka-series-offline = Particiones sin líder
kafka-series-acknowledged = Confirmados
    .name = Registros confirmados, incluso tras un timeout
kafka-series-processed = Procesados
    .name = Registros procesados
kafka-series-again = Procesados otra vez
kafka-series-skipped = Nunca procesados
kafka-series-results = Resultados leídos
kafka-series-results-again = Resultados leídos dos veces
kafka-series-undecided = Resultados retenidos
chart-records = Registros
kafka-lane-partitions = Líderes
kafka-lane-group = Consumidores
kafka-promise-durable = Un registro confirmado nunca se pierde.
kafka-promise-in-sync = Cada réplica sincronizada activa coincide con el log del líder actual hasta el high watermark.
kafka-promise-reads-stay = Cada nuevo líder tiene los registros que los consumidores ya han leído.
kafka-promise-offsets-rise = Un commit nunca hace retroceder el offset de un grupo.
kafka-promise-once = Los registros de un productor se escriben sin duplicados y en orden.
kafka-promise-exactly-once = Los resultados confirmados no repiten ni omiten ningún registro.
kafka-promise-read-committed = Un lector solo ve un resultado tras el commit de su transacción.
kafka-promise-all-at-once = Los resultados de una transacción pueden hacerse visibles en momentos distintos.
kafka-promise-live = Mientras los productores envían, se confirma al menos un registro cada 10 s.
members-kafka = El conjunto de brokers es fijo. Un broker que se reinicia vuelve a registrarse en los controladores.

role-kafka-broker = Broker
role-kafka-fenced = Fenced
role-kafka-controller = Controlador
role-kafka-candidate = Candidato
role-kafka-active = Controlador activo
role-kafka-consumer = Consumidor
role-kafka-reader = Lector de todos los resultados
role-kafka-reader-committed = Lector (read_committed)
kafka-log = log
kafka-p0 = p0
kafka-p1 = p1
kafka-p2 = p2
kafka-p3 = p3
kafka-p4 = p4
kafka-p5 = p5
kafka-replicas = réplicas
kafka-partitions = particiones
kafka-offsets = offsets confirmados
kafka-brokers = brokers
kafka-reads = particiones asignadas
kafka-metadata = metadatos confirmados
kafka-truncated = registros truncados
kafka-requests = peticiones en curso
kafka-generation = generación
kafka-processed = registros procesados
kafka-results = resultados leídos
kafka-results-again = leídos dos veces
kafka-open = transacción abierta
kafka-waits = El rebalanceo espera la reincorporación de { $others }. Ya reincorporados: { $ready }.
kafka-rebalances = inicia un rebalanceo porque { $node } ha pedido unirse al grupo
kafka-expels = expulsa a { $node } del grupo porque su sesión ha caducado
kafka-slow = sale del grupo porque no ha hecho poll dentro de max.poll.interval.ms
kafka-refused = no puede hacer commit de sus offsets porque el grupo se ha rebalanceado sin él
kafka-aborts = aborta la transacción de { $node } por timeout
kafka-refuses-timeout = rechaza a un productor porque su timeout de transacción de { $timeout } supera el máximo de { $limit }
kafka-fenced = descubre que su transacción fue abortada y pide una nueva época de productor
kafka-murmur2 = murmur2
kafka-partition = partición
kafka-way = El productor envía el registro a { $owner }, que lidera { $partition }.
kafka-way-nobody = { $partition } no tiene líder, así que el productor espera.
kafka-stands = inicia una prevotación para la época { $epoch } porque no tiene noticias de un controlador activo
kafka-active = pasa a ser el controlador activo en la época { $epoch }
kafka-inactive = deja de ser el controlador activo porque ha empezado la época { $epoch } o ha perdido la mayoría
kafka-fences = excluye a { $node } (fencing) porque ha dejado de enviar heartbeats
kafka-duplicate = rechaza el registro de { $node }, porque la sesión de su proceso anterior aún no ha caducado
kafka-elects-blank = nombra a { $node } líder de { $partition }, aunque { $node } se reinició con el disco vacío
kafka-disk-full = termina porque su disco está lleno
kafka-expels-dead = saca del grupo al proceso anterior de { $node }, porque su sesión ha caducado
kafka-warning-min-insync = min.insync.replicas es { $minimum }, pero el número de réplicas por partición es solo { $replicas }, así que el mínimo se limita a { $replicas }.
kafka-warning-broker-heartbeat = El intervalo de heartbeat del broker ({ $interval }) supera la mitad del timeout de sesión ({ $session }), así que se puede excluir a brokers sanos. Reduce broker.heartbeat.interval.ms.
kafka-warning-member-heartbeat = Kafka exige que el intervalo de heartbeat de los consumidores ({ $interval }) sea menor que su timeout de sesión ({ $session }). Si no, se expulsa del grupo a consumidores sanos.
kafka-warning-transaction-max = Los productores transaccionales piden un timeout de { $timeout }, pero los brokers solo permiten { $limit } y los rechazan. Reduce transaction.timeout.ms o aumenta transaction.max.timeout.ms.
kafka-unfences = readmite a { $node }, que se ha puesto al día con el log de metadatos
kafka-leads = lidera { $partition } desde el offset { $end } en la época { $epoch }, con el ISR { $isr }
kafka-follows = deja de liderar { $partition } porque ha empezado la época { $epoch }
kafka-shrinks = pide reducir el ISR de { $partition } a { $isr } porque las demás réplicas llevan demasiado tiempo atrasadas
kafka-expands = pide añadir a { $follower } al ISR de { $partition } porque se ha puesto al día
kafka-reroutes = actualiza sus metadatos y envía sus registros de { $partition } al nuevo líder, { $leader }
kafka-resumes = reanuda { $partition } en el offset confirmado { $offset }
kafka-truncates = trunca { $partition } en el offset { $end } y descarta { $count ->
    [one] { $count } registro
   *[other] { $count } registros
 } que el líder { $leader } no tiene
kafka-gives-up = deja de reintentar un lote para { $partition } y notifica un error
kafka-vanished = descubre que { $partition } ha perdido { $count ->
    [one] { $count } registro
   *[other] { $count } registros
 } que ya había leído y continúa en el offset { $end }
invariant-in-sync = el ISR tiene todos los registros con commit
invariant-reads-stay = durabilidad de los datos leídos
invariant-offsets-rise = los offsets confirmados no retroceden
invariant-one-reader = un consumidor por partición
invariant-once = sin registros duplicados ni desordenados
invariant-all-at-once = los resultados de una transacción se leen juntos
invariant-one-leader = un líder por época
breach-kafka-in-sync = { $node } está en el ISR de { $partition }, pero le faltan registros por debajo del high watermark { $high }
breach-kafka-read = { $node } lidera { $partition }, pero le faltan registros anteriores al offset { $until } que los consumidores ya han leído
breach-kafka-back = el offset confirmado del grupo para { $partition } ha retrocedido de { $from } a { $to }
breach-kafka-owners = { $node } y { $other } leen la misma partición en la generación { $generation }
breach-kafka-once = el registro del offset { $offset } de { $partition } está duplicado o desordenado
kafka-no-records = No se ha confirmado ningún registro, así que no hay nada que comprobar.
breach-kafka-two-results = el registro del offset { $offset } de { $partition } tiene dos resultados confirmados
breach-kafka-no-result = el registro del offset { $offset } de { $partition } no tiene resultado confirmado, aunque otros posteriores sí
breach-kafka-uncommitted = { $node } ha leído en el offset { $offset } un resultado de { $writer } cuya transacción no está confirmada
breach-kafka-part = { $node } ha leído en el offset { $offset } un resultado de { $writer } mientras otros de la misma transacción seguían ocultos
breach-kafka-leaders = { $node } y { $other } lideran a la vez { $partition } en la época { $epoch }

kind-addpartitionstotxn-answer = Respuesta a AddPartitionsToTxn
kind-alterpartition-answer = Respuesta a AlterPartition
kind-brokerheartbeat-answer = Respuesta a BrokerHeartbeat
kind-brokerregistration-answer = Respuesta a BrokerRegistration
kind-brokerregistration-refused = BrokerRegistration rechazado
kind-joingroup-of-a-new-member = JoinGroup de un miembro nuevo
kind-committed-records = Registros confirmados
kind-consumer-fetch = Fetch de un consumidor
kind-consumer-fetch--read-committed = Fetch de un consumidor, read_committed
kind-consumer-fetch-answer = Respuesta al consumidor
kind-fetch-answer = Respuesta a Fetch
kind-joingroup-answer = Respuesta a JoinGroup
kind-listoffsets-answer = Respuesta a ListOffsets
kind-metadata = Metadatos
kind-metadata-answer = Respuesta con metadatos
kind-metadata-log = Log de metadatos
kind-metadata-log-fetch = Fetch del log de metadatos
kind-offsetcommit-answer = Respuesta a OffsetCommit
kind-offsetcommit-of-a-member = OffsetCommit de un miembro
kind-offsetfetch--stable = OffsetFetch, estable
kind-offsetfetch-answer = Respuesta a OffsetFetch
kind-produce-answer = Respuesta a Produce
kind-share-of-the-partitions = Parte de las particiones
kind-transaction-answer = Respuesta de transacción
kind-vote-answer = Respuesta a Vote
kind-writetxnmarkers-answer = Respuesta a WriteTxnMarkers

phrase-leader-log = líder, ISR { $isr }, { $committed } confirmados de { $end }
phrase-follower-log = sigue a { $leader }, { $committed } confirmados de { $end }
phrase-leaderless-log = sin líder, { $committed } confirmados de { $end }
phrase-leader-and-isr = líder { $leader }, ISR { $isr }
phrase-fenced = excluido
phrase-works = admitido
phrase-processed = { $number } procesados
phrase-joins = uniéndose
phrase-not-known-yet = aún no se sabe
phrase-consumer-position = en { $next }, recibido hasta { $fetched }
phrase-kafka-results = { $number } resultados
phrase-nobody-reads = sin consumidores
phrase-consumer-reads = { $consumer } lee { $partitions }
phrase-partition-epoch = { $partition }: { $leader }, época { $epoch }
phrase-leaderless-isr = sin líder, ISR { $isr }
phrase-leaderless-partition-epoch = { $partition }: sin líder, época { $epoch }

# Texts on the map and the board.
scene-kafka-broker = Broker
scene-kafka-brokers = Brokers
scene-kafka-controller = Controlador
scene-kafka-producer = Productor
scene-kafka-consumer = Consumidor
scene-kafka-reader = Lector
scene-kafka-active = activo
scene-kafka-candidate = candidato
scene-kafka-partition = Partición { $number }
scene-kafka-partitions =
    { $count ->
        [one] una partición
       *[other] { $count } particiones
    }
scene-kafka-replicas =
    { $count ->
        [one] una réplica
       *[other] { $count } réplicas
    }
scene-kafka-isr = Réplicas en sincronía (ISR)
scene-kafka-leader = líder
scene-kafka-follower = seguidor
scene-kafka-stale-leader = se cree líder
scene-kafka-out-of-isr = fuera del ISR
scene-kafka-still-in-isr = aún en el ISR
scene-kafka-restarted = reiniciado
scene-kafka-no-replica = sin réplica
scene-kafka-fenced = excluido
scene-kafka-leads = lidera { $count ->
        [one] { $count } partición
       *[other] { $count } particiones
    }
scene-kafka-acked = escritura confirmada
scene-kafka-sent = escritura enviada
scene-kafka-awaits-leader = espera un líder
scene-kafka-past-end = más allá del log
scene-kafka-behind = { $lag } de retraso
scene-kafka-caught-up = al día
scene-kafka-awaits-acks = espera los acks
scene-kafka-group = Grupo de consumidores
scene-kafka-named-group = Grupo { $name }
scene-kafka-rebalancing = reequilibrando
scene-kafka-no-coordinator = sin coordinador
scene-kafka-records-read =
    { $count ->
        [one] { $count } leído
       *[other] { $count } leídos
    }
scene-kafka-not-joined = aún fuera del grupo
scene-kafka-expelled = expulsado del grupo
scene-kafka-busy =
    { $count ->
        [one] procesa un registro
       *[other] procesa { $count } registros
    }
scene-kafka-joining = espera particiones
scene-kafka-standby = sin partición
scene-kafka-reads = lee { $partitions }
scene-kafka-duplicates-read =
    { $count ->
        [one] { $count } duplicado
       *[other] { $count } duplicados
    }
scene-kafka-reader-blocked = bloqueado
scene-kafka-results-read =
    { $count ->
        [one] { $count } resultado
       *[other] { $count } resultados
    }
scene-kafka-log = Log de la partición { $number }
scene-kafka-offset = Offset
    .entries = { $count ->
        [one] el offset { $first_offset }
       *[other] los offsets { $first_offset } a { $last_offset }
    }
    .position = el offset { $number }
scene-kafka-scale =
    { $count ->
        [one] una celda es un registro
       *[other] una celda son { $count } registros
    }
scene-kafka-high-watermark = High watermark
    .marker = El high watermark está en { $place }.
scene-kafka-only-on = solo en { $broker }
    .bracket = Solo { $broker } tiene { $place }.
scene-kafka-not-on-disk = aún en ningún disco
    .bracket = Ningún broker ha escrito aún { $place } en disco.
scene-kafka-empty-disk = disco perdido, log vacío
    .status = { $who } ha perdido su disco, así que su log está vacío.
scene-kafka-ends-at = el log acaba en el offset { $offset }
    .log = { $who } no tiene { $place }.
scene-kafka-diverged = diverge
    .remark = Su log ha divergido del log del líder.
scene-kafka-truncated = { $count } truncados
    .remark = { $count ->
        [one] { $who } ha truncado un registro de su log.
       *[other] { $who } ha truncado { $count } registros de su log.
    }
    .status = { $count ->
        [one] { $who } ha truncado un registro de su log.
       *[other] { $who } ha truncado { $count } registros de su log.
    }
scene-kafka-lost-row = Perdidos
    .log = La partición ha perdido { $place }.
    .lost = { "" }
scene-kafka-lost-note =
    { $count ->
        [one] { $count } registro
       *[other] { $count } registros
    }
    .remark = { $count ->
        [one] Es un registro.
       *[other] Son { $count } registros.
    }
scene-kafka-acknowledged = Acks a productores
scene-kafka-all-sent = Enviados
scene-kafka-in-sync = Réplicas en el ISR
scene-kafka-single-copy = En un solo broker
scene-kafka-lost = Perdidos
scene-kafka-legend-disk = En disco
    .log = { $who } tiene { $place } en disco.
scene-kafka-legend-cache = En la page cache
    .log = { $who } tiene { $place } en la caché de páginas, pero aún no en disco.
scene-kafka-legend-epoch = Escrito en la última época de líder
scene-kafka-legend-diverged = No está en el log del líder
scene-kafka-progress = Lo que ha procesado el grupo
scene-kafka-progress-groups = Lo que ha procesado cada grupo
scene-kafka-no-consumer = sin consumidor
scene-kafka-waiting = { $count } en espera
scene-kafka-committed-offset = Offset confirmado
    .marker = El grupo ha confirmado { $place }.
scene-kafka-twice-note = { $count } procesados dos veces
    .bracket = El grupo ha procesado dos veces { $place }.
scene-kafka-reads-here = { $consumer } lee aquí
    .marker = { $consumer } lee en { $place }.
scene-kafka-skipped-note = { $count } omitidos
    .log = El grupo ha omitido { $place }.
    .lost = { "" }
scene-kafka-assigned = Particiones atendidas
scene-kafka-lag = Lag del grupo
scene-kafka-largest-lag = Mayor lag de un grupo
scene-kafka-twice = Procesados dos veces
scene-kafka-skipped = Nunca procesados
scene-kafka-legend-committed = Procesado y confirmado
scene-kafka-legend-processed = Procesado, sin confirmar
scene-kafka-legend-in-progress = En curso
scene-kafka-legend-waiting = En espera
scene-kafka-results = Topic de resultados
scene-kafka-stable-offset = Último offset estable
    .marker = El último offset estable (LSO) está en { $place }.
scene-kafka-held-note = { $count } retenidos
scene-kafka-left-open = transacción de { $consumer } abierta
    .remark = La transacción de { $consumer } sigue abierta.
scene-kafka-aborted = abortada: transacción de { $consumer }
    .remark = Se abortó una transacción de { $consumer }.
scene-kafka-results-total = Resultados leídos
scene-kafka-held-back = Retenidos
scene-kafka-duplicates = Duplicados
scene-kafka-legend-readable = Legible
scene-kafka-legend-held-back = Tras una transacción abierta
scene-kafka-legend-aborted = Transacción abortada
    .log = Una transacción abortada escribió { $place }.
scene-kafka-acks-all = acks=all solo espera a las réplicas del ISR

# A topic that Flink reads or writes in a design.
role-kafka-producer = Productor
kafka-connector-records = registros
kafka-aborts-sink = aborta una transacción de Flink porque ha superado su tiempo límite
scene-kafka-sources = Fuentes de Flink
scene-kafka-sinks = Sinks de Flink
scene-kafka-no-task = sin tarea
scene-kafka-records-sent = enviados: { $count }
scene-kafka-topic = Las particiones del topic
scene-kafka-legend-read = Leído
scene-kafka-uncommitted = abierta
