spark = Apache Spark
    .summary = Un driver divide un trabajo por lotes en tareas y las ejecuta en ejecutores. Si un ejecutor muere, el driver recalcula solo las particiones perdidas.
spark-group-job = Tareas y datos
spark-group-speculation = Ejecución especulativa
spark-group-failures = Fallos
spark-preset-spark-4 = Spark 4
    .help = Con la especulación activada, una tarea se copia cuando ha terminado el 90 % de su etapa y lleva 3 veces la mediana.
spark-preset-spark-3 = Spark anterior a 4.0
    .help = Con la especulación activada, una tarea se copia cuando ha terminado el 75 % de su etapa y lleva 1,5 veces la mediana.
spark-param-job = Trabajo
    .help = El recuento de palabras tiene las etapas Map y Reduce. El join lee Orders y Customers, los cruza en Join y suma los ingresos de cada región en Total.
    .word_count = Recuento de palabras
    .join = Join
spark-param-cores = Núcleos por ejecutor
    .help = Cuántas tareas corre un ejecutor a la vez (spark.executor.cores).
spark-param-shuffle-service = Servicio de shuffle externo
    .help = Un proceso aparte en cada host sirve la salida de map, que así sobrevive al ejecutor que la escribió (spark.shuffle.service.enabled).
spark-param-speculation = Ejecución especulativa
    .help = El driver lanza una copia de una tarea lenta en otro host y usa la que termine primero (spark.speculation).
spark-param-repeat = Repetir el trabajo
    .help = El trabajo vuelve a empezar 3 s después de terminar con éxito.
spark-param-map-tasks = Tareas map
    .help = El número de particiones de entrada, de 250 registros cada una. El join añade una tarea por cada ocho para leer los clientes.
spark-param-map-time = Duración de una tarea map
    .help = Cuánto tarda una tarea en procesar una partición de entrada.
spark-param-reduce-tasks = Tareas reduce
    .help = El número de particiones tras el primer shuffle (spark.sql.shuffle.partitions). Una etapa Total tiene la cuarta parte.
spark-param-reduce-time = Duración de una tarea reduce
    .help = Cuánto tarda una tarea con una parte equitativa de los registros. Con el doble de registros tarda el doble.
spark-param-variation = Variación de la duración
    .help = Con 0,3, cada intento tarda entre un 30 % menos y un 30 % más de lo habitual.
spark-param-skew = Proporción de la clave caliente
    .help = La fracción de registros con la misma palabra o el mismo cliente. Todos van a una sola tarea reduce.
spark-param-salts = Salts de la clave caliente
    .help = Divide la clave caliente en este número de claves. El join copia la fila de ese cliente para cada una, y el recuento de palabras necesita una tercera etapa.
spark-param-speculation-quantile = Cuantil de especulación
    .help = La fracción de tareas de una etapa que debe terminar antes de copiar alguna (spark.speculation.quantile).
spark-param-speculation-multiplier = Multiplicador de especulación
    .help = Una tarea es lenta cuando lleva este número de veces la mediana (spark.speculation.multiplier).
spark-param-speculation-interval = Intervalo de especulación
    .help = Cada cuánto busca el driver tareas lentas (spark.speculation.interval).
spark-param-speculation-min-runtime = Duración mínima de la tarea
    .help = Una tarea nunca se copia antes de llevar este tiempo (spark.speculation.minTaskRuntime).
spark-param-speculation-efficiency = Comprobar la eficiencia
    .help = El driver espera el doble antes de copiar una tarea que procesa sus registros a un ritmo normal (spark.speculation.efficiency.enabled).
spark-param-task-failures = Máximo de fallos por tarea
    .help = El trabajo se aborta cuando una tarea falla este número de veces. Los fallos de fetch no cuentan (spark.task.maxFailures).
spark-param-stage-attempts = Máximo de intentos por etapa
    .help = El trabajo se aborta cuando este número de intentos seguidos de una etapa acaba en un fallo de fetch (spark.stage.maxConsecutiveAttempts).
spark-param-heartbeat = Intervalo de heartbeat
    .help = Cada cuánto informa un ejecutor al driver (spark.executor.heartbeatInterval).
spark-param-network-timeout = Timeout de red
    .help = Un ejecutor se da por perdido tras este tiempo sin heartbeat, y una petición falla tras este tiempo sin respuesta (spark.network.timeout).
spark-param-timeout-interval = Intervalo de revisión de timeouts
    .help = Cada cuánto busca el driver ejecutores que han dejado de enviar heartbeats (spark.network.timeoutInterval).
spark-param-fetch-retries = Reintentos de fetch
    .help = Cuántas veces reintenta una tarea un fetch tras un error de red (spark.shuffle.io.maxRetries).
spark-param-fetch-retry-wait = Espera entre reintentos
    .help = Cuánto espera una tarea antes de reintentar un fetch (spark.shuffle.io.retryWait).
spark-param-executor-startup = Tiempo para reemplazar un ejecutor
    .help = Cuánto tarda el gestor del clúster en iniciar un ejecutor nuevo tras una caída o un reinicio.
spark-param-broken =
    .help = Introduce un error para que lo encuentres.
    .commits_every_attempt = Confirma la salida de todos los intentos
    .counts_late_result = Cuenta el resultado tardío de un ejecutor perdido
    .skips_lost_blocks = Omite los bloques que no puede obtener
spark-series-tasks-running = Tareas en curso
spark-series-tasks-finished = Tareas terminadas
spark-series-tasks-redone = Tareas repetidas
spark-series-tasks-failed = Intentos fallidos
spark-series-speculative-copies = Copias especulativas
spark-series-jobs-finished = Trabajos terminados
spark-series-jobs-failed = Trabajos fallidos
spark-series-job-duration = Duración del trabajo
    .unit = s
chart-extra-work = Trabajo adicional
chart-batch-jobs = Trabajos
spark-lane-stages = Etapas
spark-lane-process-faults = Ejecutores
spark-action-kill-executor = Matar el ejecutor
spark-action-submit-job = Volver a enviar el trabajo
spark-promise-correct-result = Un trabajo que termina da el mismo resultado que una ejecución sin fallos, porque sus tareas son deterministas.
spark-promise-committed-once = La salida tiene exactamente un archivo por partición, aunque una tarea se haya ejecutado varias veces.
spark-promise-ignores-late-results = El driver no acepta resultados de un ejecutor que ya ha dado por perdido.
spark-promise-survives-driver-loss = El driver es un punto único de fallo. Si muere, hay que volver a enviar el trabajo, que empieza desde el principio.
outcome-correct-result = El resultado es correcto
    .not = El resultado es incorrecto
invariant-correct-result = resultado correcto
outcome-committed-once = Cada partición se confirma una vez
    .not = Una partición está duplicada o falta
invariant-committed-once = un archivo por partición
outcome-ignores-late-results = Los resultados tardíos se ignoran
    .not = Se cuenta el resultado de un ejecutor perdido
invariant-ignores-late-results = ningún resultado de ejecutores perdidos
outcome-survives-driver-loss = Ningún trabajo se pierde con su driver
    .not = Un trabajo se pierde con su driver
invariant-survives-driver-loss = recuperación tras un fallo del driver
members-spark = El número de hosts es fijo durante una ejecución. Cámbialo en los ajustes.

role-spark-driver = Driver
role-spark-host = Host de ejecutor
role-spark-store = Almacén de salida
phrase-spark-job = trabajo { $job }
phrase-spark-tasks = { $count ->
        [one] { $count } tarea
       *[other] { $count } tareas
    }
phrase-spark-files = { $count ->
        [one] { $count } archivo
       *[other] { $count } archivos
    }
phrase-spark-percent = { $percent } % completado
phrase-spark-asking = consultando al driver
phrase-spark-fetching = leyendo de { $host }
phrase-spark-writing = escribiendo su salida
phrase-spark-no-executor = { $host } no tiene ejecutor
spark-tasks-finished = Tareas terminadas
spark-tasks-redone = Tareas repetidas
spark-executors = Ejecutores registrados
spark-epoch = Época
spark-stage-attempts = Intentos de etapa
spark-map-files = Salidas de map en disco
spark-served-files = Salidas de map disponibles
spark-tasks = Tareas en curso
spark-committed-files = Archivos pendientes de publicar
spark-result-rows = Filas del resultado
spark-checksum = Suma de control del resultado
spark-top-rows = Valores más altos

spark-starts-job = inicia el trabajo { $job }
spark-finishes-job = termina el trabajo tras { $duration }
spark-forgot-job = no puede reanudar el trabajo, porque su estado solo estaba en memoria
spark-registers = registra el ejecutor de { $host }
spark-executor-disconnected = pierde el ejecutor de { $host }, porque su conexión se cerró
spark-executor-timed-out = pierde el ejecutor de { $host } tras { $silence } sin heartbeat
spark-executor-replaced = pierde el ejecutor de { $host }, porque allí ha arrancado uno nuevo
spark-submits-stage = lanza el intento { $attempt } de la etapa { $stage } con { $count ->
        [one] { $count } tarea
       *[other] { $count } tareas
    }
spark-finishes-stage = termina el intento { $attempt } de la etapa { $stage }
spark-fails-stage = da por fallido el intento { $attempt } de la etapa { $stage }, porque falta parte de su entrada
spark-forgets-output = da de baja { $count ->
        [one] { $count } salida de map
       *[other] { $count } salidas de map
    } en { $host }
spark-launches = lanza { $task } en { $host }
spark-launches-again = vuelve a lanzar { $task } en { $host }
spark-launches-copy = lanza una copia especulativa de { $task } en { $host }
spark-speculates = decide copiar { $task }, porque lleva más de { $threshold } en { $host }
spark-task-succeeded = se entera de que { $task } ha terminado en { $host }
spark-task-failed = marca { $task } en { $host } como fallida
spark-task-fetch-failed = recibe FetchFailed de { $task } en { $host }
spark-task-canceled = se entera de que { $task } en { $host } se ha detenido en favor de otro intento
spark-ignores-late-result = ignora el resultado de { $task }, porque ya dio por perdido el ejecutor de { $host }
spark-ignores-old-epoch = ignora la salida de { $task }, porque un fetch a { $host } ha fallado desde la época de esa tarea
spark-allows-commit = autoriza el commit de { $task } en { $host }
spark-denies-commit = deniega el commit de { $task } en { $host }, porque ese intento ya no hace falta
spark-aborts-task = aborta el trabajo, porque { $task } ha fallado { $count ->
        [one] una vez
       *[other] { $count } veces
    }, la última en { $host }
spark-aborts-stage = aborta el trabajo, porque la etapa { $stage } ha fallado { $count ->
        [one] una vez
       *[other] { $count } veces seguidas
    }
spark-aborts-commit = aborta el trabajo, porque el almacén no ha confirmado el commit del trabajo
spark-executor-started = inicia un ejecutor nuevo
spark-executor-killed = pierde su ejecutor, cuyo proceso se ha matado
spark-executor-stopped = detiene su ejecutor, porque el driver ya no lo reconoce
spark-executor-orphaned = detiene su ejecutor, porque la conexión con el driver se cerró
spark-no-location = da por fallida { $task }, porque el driver no sabe dónde está parte de su entrada
spark-retries-fetch = volverá a pedir los bloques de { $task } a { $host } en { $delay } (reintento { $retry } de { $limit })
spark-gives-up-fetch = desiste de obtener los bloques de { $task } desde { $host }
spark-commits-task = confirma el archivo de la partición { $partition } para { $host }
spark-publishes = confirma el trabajo y publica así sus archivos
spark-remedy-aborted = El trabajo se abortó, y Spark no reintenta un trabajo entero. Elimina la causa y vuelve a enviarlo.
spark-remedy-restarted = El driver se ha reiniciado y no recuerda ningún trabajo. Vuelve a enviar el trabajo.
spark-warning-heartbeat = El intervalo de heartbeat debe ser menor que el timeout de red; si no, los ejecutores sanos se dan por perdidos. Spark no arranca con estos ajustes.
spark-warning-timeout-interval = El intervalo de revisión es mayor que el timeout de red, así que el driver detecta tarde los ejecutores callados. Acorta también spark.network.timeoutInterval.
spark-warning-one-host = La especulación necesita al menos dos hosts, porque una copia nunca corre en el mismo host que la original.
spark-warning-quantile = Con un cuantil de 1, el driver solo busca tareas lentas cuando ya han terminado todas.
spark-warning-multiplier = Con un multiplicador menor que 1, las tareas de velocidad normal cuentan como lentas.
spark-warning-salts = Hay más salts que tareas reduce, así que los salts sobrantes no reparten más la clave caliente.
spark-warning-datagrams = Spark depende de TCP. En enlaces de datagramas, un solo mensaje perdido puede dejar una tarea esperando para siempre.
breach-spark-files = la salida tiene { $count ->
        [one] { $count } archivo
       *[other] { $count } archivos
    } para la partición { $partition }
breach-spark-result = el resultado de «{ $key }» es { $actual }, pero debería ser { $expected }
breach-spark-late-result = el driver cuenta un resultado del ejecutor de { $host }, que ya había dado por perdido
breach-spark-driver = el driver ha muerto durante un trabajo, así que se pierde todo lo calculado

scene-spark-driver = Driver
scene-spark-host = Host
scene-spark-store = Almacén
scene-spark-executor = Ejecutor
scene-spark-runs = ejecuta { $stage }
scene-spark-reruns = repite { $stage }
scene-spark-job-finished = trabajo terminado
scene-spark-job-lost = trabajo perdido
scene-spark-output-files = { $part } de { $total ->
        [one] { $total } archivo
       *[other] { $total } archivos
    }
scene-spark-silent = { $time } sin señal
scene-spark-idle = libre
scene-spark-connecting = conectando
scene-spark-exited = muerto
scene-spark-down = caído
scene-spark-blocked = espera a { $host }
scene-spark-task-progress = { $task }, { $percent } %
scene-spark-task-running = { $task }, { $percent } % listo
scene-spark-stage-failed = etapa fallida
scene-spark-commits = confirma el trabajo
scene-spark-task-blocked = { $task }, esperando a { $host }
scene-spark-task-rows = { $task }, { $rows } filas
scene-spark-tasks = { $tasks } tareas
scene-spark-map-output = salida de map
scene-spark-service = servicio shuffle
scene-spark-unreachable = perdidos
scene-spark-more-lost = { $count } perdidos
scene-spark-running-for = Tiempo del trabajo
scene-spark-job-took = Terminado en
scene-spark-failed-after = Falló tras
scene-spark-tasks-done = Tareas terminadas
scene-spark-tasks-redone = Tareas repetidas
scene-spark-copies = Copias especulativas
scene-spark-legend-lost = salida perdida
scene-spark-legend-failed = fallida
scene-spark-legend-redone = repetida
scene-spark-legend-copy = copia especulativa
scene-spark-legend-canceled = cancelada
scene-spark-legend-running = en curso
scene-spark-timeline = Tareas de cada ejecutor
scene-spark-lanes = un carril por núcleo
scene-spark-executor-lost = ejecutor perdido
scene-spark-finished = trabajo terminado
scene-spark-aborted = trabajo abortado
scene-spark-driver-lost = driver perdido
scene-spark-task-lost = { $task }, perdida
scene-spark-task-failed = { $task }, fallida
scene-spark-task-fetch-failed = { $task }, fallo de fetch
scene-spark-task-redone = { $task }, otra vez
scene-spark-task-copy = { $task }, copia
scene-spark-task-canceled = { $task }, cancelada
scene-spark-copy-canceled = { $task }, copia, cancelada
scene-spark-stage = { $stage }, { $time }
scene-spark-stage-again = { $stage } otra vez, { $time }
scene-spark-dataflow = Etapas del trabajo
scene-spark-shuffle = shuffle
scene-spark-output = Salida
scene-spark-done = listo
scene-spark-redone = repetido
scene-spark-running = en curso
scene-spark-running-again = otra vez en curso
scene-spark-lost = salida perdida
scene-spark-failed = con fallo
scene-spark-waiting = en espera
scene-spark-pending = pendiente
scene-spark-published = publicada
scene-spark-no-output = ninguna
