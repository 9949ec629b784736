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

build-find-fix = Buscar una solución
build-find-fix-hint = Abre la explicación, que repite la ejecución con los ajustes que podrían ayudar.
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
