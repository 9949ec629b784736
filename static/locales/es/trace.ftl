## The trace of a request

build-follow = Seguir en el diagrama espacio-tiempo
build-follow-hint = Haz clic en un nombre para seguir los mensajes de la petición en el diagrama espacio-tiempo.
build-back = Volver al mapa
build-request = Petición { $number }
build-lane = Latencia
build-lane-top = hasta { $time }
build-lane-name = Ver la traza de la petición más cercana al instante actual
build-lane-hint = Haz clic en una petición para ver su traza
build-request-field = Petición
build-previous = Petición anterior
build-next-request = Petición siguiente
build-slowest-failures = Fallidas más lentas
build-slowest-successes = Correctas más lentas
build-affected = Los casos más recientes
build-outcome = { $outcome ->
    [open] La petición { $number } sigue esperando tras { $time }
    [failed] La petición { $number } falló tras { $time }
   *[ok] La petición { $number } se respondió en { $time }
}
build-started = Se envió a los { $start } de la ejecución.
build-no-error = Para el usuario tuvo éxito, así que la tasa de errores no muestra el problema.
build-gives-up = { $part } deja de esperar aquí
build-effect-lost = Confirmada y luego perdida
build-result-later = { $result }, a los { $time }
build-time-queued = En cola
build-time-served = En proceso
build-time-waiting = Esperando respuesta
build-time-backoff = Backoff
build-column-served = Atendida
build-in-part = en { $part }
build-retry = reintento { $number }
build-effect-charged = Cobrado
build-effect-charged-again = Cobrado otra vez
build-effect-shipped = Enviado
build-breakdown = En qué se fueron los { $time }
build-spent-queued = { $time } en colas
build-spent-served = { $time } de trabajo
build-spent-waiting = { $time } en la red o esperando respuestas
build-spent-backoff = { $time } de backoff
build-what = Qué ocurrió
build-why = Por qué ocurrió
build-why-nothing = Ninguna llamada falló y ningún componente consumió gran parte del tiempo.
build-why-faults = Fallos recientes: { $faults }
build-why-queued = { $to } no da abasto.
    .help = La petición espera { $time } en su cola.
build-why-blocked = { $to } no tiene ningún worker libre.
    .help = La petición pasa { $time } en cola porque los workers esperan a { $bottleneck }, el cuello de botella.
build-why-rejected = { $to } rechaza la petición.
    .help = Su cola está llena porque sus workers esperan a { $bottleneck }, el cuello de botella.
build-why-slow = { $to } responde con lentitud.
    .help = Tarda { $time } en procesar la llamada.
build-why-served = { $to } tarda { $time }.
    .help = { $count ->
        [one] Es su tiempo de proceso, sin contar la espera en cola.
       *[other] Es el total de { $count } llamadas.
    }
build-why-timeout = { $from } agota el timeout.
    .help = Deja de esperar a { $to } tras { $time } y no puede saber si la llamada surtió efecto.
build-why-timeout-again = El reintento { $number } agota el timeout.
    .help = { $to } no ha respondido tras { $time }.
build-why-failed = La llamada a { $to } falla.
    .help = { $ending ->
        [refused] La conexión se rechaza o se restablece.
        [overload] Su cola está llena.
        [rate-limited] Supera un límite de tasa.
        [shed] Se descarta porque ha esperado demasiado en la cola.
        [breaker-open] El circuit breaker está abierto, así que { $from } ni siquiera la envía.
        [locked] Otro pedido tiene el bloqueo de la clave.
        [crashed] { $from } se cae antes de que termine.
       *[error] Devuelve un error.
    }
build-why-error = La petición falla.
    .help = El usuario ve un error tras { $time }.
build-why-anyway = La llamada abandonada surte efecto de todos modos.
    .help = Dejar de esperar no cancela una llamada, así que { $to } la ejecuta.
build-why-repeated = El reintento parece un pedido nuevo.
    .help = { $to } no sabe que repite una llamada anterior y lo ejecuta.
build-why-duplicate = { $to } reconoce el duplicado.
    .help = Ya ha visto la clave de idempotencia, así que no hace nada.
build-why-charged = { $to } cobra al cliente.
    .help = No hay envío ni reembolso a tiempo.
build-why-stale = { $to } devuelve un valor obsoleto.
    .help = La base de datos lo ha sobrescrito, pero la entrada sigue en la caché.
build-why-acknowledged = { $to } confirma la escritura a los { $time }.
    .help = Al usuario se le dice que está guardada.
build-why-lost = La escritura desaparece a los { $time }.
    .help = { $to } continúa sin ella. Ocurre si toma el relevo una réplica que nunca la recibió o si se destruyen todas las copias.

## Fixes, and the totals that show their effect

build-fixes = Prueba una solución
build-fork = Bifurcar con esta solución
build-fork-hint = Repite el mismo tráfico y los mismos fallos con este único cambio, junto al original.
build-forked = La ejecución A es la original y la B incluye la solución.
build-keep = Conservar B
build-keep-hint = Aplicar el ajuste de B al diseño y terminar la comparación
build-fork-kept = El diseño tiene ahora el ajuste de B.
build-count-orders = Pedidos pagados
build-count-charges = Cobros
build-count-charged-twice = Pedidos cobrados más de una vez
build-count-unshipped = Nunca enviados
build-count-lost = Escrituras perdidas
build-count-stale = Lecturas obsoletas
build-count-failed = Fallo o timeout
build-count-latency = Latencia media total
build-fix-short-timeout = Bajar el timeout de { $to } a { $value }
    .help = Una llamada sin respuesta ocupa menos tiempo un worker de { $from }, pero las llamadas lentas también fallan.
build-fix-copies = Esperar a las réplicas de { $to }
    .help = Una escritura solo se confirma cuando se ha replicado. Las escrituras tardan más y se detienen mientras las réplicas no son accesibles.
build-fix-flush = Volcar a disco cada escritura de { $to }
    .help = Las escrituras sobreviven a un reinicio, pero un failover todavía puede perderlas.
build-fix-no-failover = Desactivar el failover automático
    .help = { $to } nunca promueve una réplica atrasada, pero las escrituras fallan mientras su primario está caído.
build-fix-idempotency = Enviar una clave de idempotencia
    .help = { $to } reconoce el reintento y no vuelve a cobrar.
build-fix-timeout = Subir el timeout a { $value }
    .help = Puede ayudar aquí, pero una respuesta más lenta volvería a causar cobros dobles.
build-fix-no-retries = Desactivar los reintentos
    .help = Este paso ya no cobra dos veces, pero algunos clientes pagan un pedido que luego falla.
build-fix-compensate = Reembolsar los pedidos fallidos
    .help = { $from } deshace el cobro si falla este paso o uno posterior.
build-fix-leases = Activar los leases en { $to }
    .help = Una invalidación cancela el lease, así que un lector tardío no puede guardar un valor antiguo.
build-fix-ttl = Hacer que las entradas caduquen tras { $value }
    .help = Sigue habiendo valores obsoletos, pero ya no duran para siempre.
build-fix-breaker = Añadir un circuit breaker para { $to }
    .help = Tras { $value } fallos seguidos, { $from } rechaza estas llamadas de inmediato y libera sus workers para otras peticiones.
build-fix-workers = Dar { $value } workers a { $to }
    .help = Las peticiones pasan menos tiempo en cola, salvo que los workers estén esperando a otro componente.

## Stream processing

build-count-duplicates = Contados dos veces
build-count-missing = Nunca recibidos
build-why-computed = { $to } escribe un resultado en { $time }.
    .help = Ha leído el registro de su topic de entrada.
build-why-recomputed = { $to } lo escribe de nuevo en { $time }.
    .help = El job se ha reiniciado desde un checkpoint que no incluye este resultado.
build-why-received-again = { $to } vuelve a recibir el registro.
    .help = No puede saber que ya lo ha procesado.
build-why-undelivered = El resultado de { $to } nunca llega al consumidor.
    .help = Ocurre si su transacción caduca antes del commit, si el topic lo pierde o si el consumidor se lo salta.
build-why-no-result = { $to } confirma el registro, pero no llega ningún resultado.
    .help = El topic lo ha perdido, el job lo ha descartado por tardío o se perdió el resultado de su ventana.
build-fix-transactional-sink = Usar un sink transaccional en { $to }
    .help = Los resultados solo se confirman al completarse un checkpoint. Además, el consumidor debe usar read_committed.
build-fix-read-committed = Leer solo resultados confirmados de { $to }
    .help = El consumidor omite las transacciones abortadas, pero recibe cada resultado solo tras el siguiente checkpoint.
build-fix-transaction-timeout = Subir el timeout de transacción de { $to } a { $value }
    .help = Así una transacción sobrevive a una caída más larga de { $from }, pero bloquea a los consumidores durante ese tiempo.

## Groups of steps, pools and limits

build-repetition = llamada { $number }
build-in-parallel = en paralelo
build-not-awaited = en segundo plano
build-row-pool = Pool de conexiones
    .help = de { $from } a { $to }
build-why-pool = { $from } no tiene conexiones libres a { $to }.
    .help = La petición espera { $time } en el pool de conexiones.
build-why-pool-timeout = { $from } deja de esperar una conexión.
    .help = La consulta nunca se envía a { $to }.
build-why-slowest-branch = { $to } tarda { $time }.
    .help = Está en la más lenta de las ramas paralelas que espera { $from }.
build-why-deadline = { $to } descarta la petición.
    .help = Su plazo ha vencido, así que el cliente ya no espera la respuesta.
build-row-optional = opcional
build-why-tolerated = La llamada opcional a { $to } falla.
    .help = El éxito de la petición no depende de esta llamada.
build-why-optional = { $from } continúa sin { $to }.
    .help = El éxito de la petición no depende de esta llamada.
build-fix-pool = Ampliar el pool de { $from } a { $value }
    .help = Se ejecutan más consultas a la vez, lo que solo ayuda si a { $to } le sobra capacidad.
build-fix-cores = Duplicar la CPU de { $to }
    .help = Las peticiones que esperan un núcleo pasan menos tiempo en cola.
build-fix-rate-limit = Duplicar el límite de tasa de { $to }
    .help = Se rechazan menos peticiones, pero la carga aumenta.
build-fix-endpoint-rate-limit = Duplicar el límite de tasa de este endpoint de { $to }
    .help = Se rechazan menos peticiones, pero la carga aumenta.
build-fix-batch = Agrupar las llamadas a { $to }
    .help = { $from } hace una llamada en vez de varias. Se supone que un lote no tarda más que una sola llamada.
