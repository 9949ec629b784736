## Importing traces: the summary

traces-title = Diseño a partir de trazas
traces-users = Usuarios
traces-list = { $first } y { $last }
traces-long-list = { $first } y { $count } más
traces-figure-services = { $count ->
    [one] servicio
   *[other] servicios
}
traces-figure-endpoints = { $count ->
    [one] endpoint
   *[other] endpoints
}
traces-figure-requests = { $count ->
    [one] petición
   *[other] peticiones
}
traces-figure-seconds = segundos
traces-figure-minutes = minutos
traces-figure-hours = horas
traces-figure-skipped = { $count ->
    [one] traza omitida
   *[other] trazas omitidas
}
traces-other-parts = { $count ->
    [0] y ningún otro componente
    [one] y 1 componente más
   *[other] y { $count } componentes más
}
traces-entries = { $count ->
    [one] 1 recibe peticiones de usuarios
   *[other] { $count } reciben peticiones de usuarios
}
traces-spans = { $count ->
    [one] a partir de 1 span
   *[other] a partir de { $count } spans
}
traces-period = de { $start } a { $end } UTC

## What was skipped

traces-skip-missing-parent = { $count ->
    [one] Se omitió 1 traza porque falta un span padre.
   *[other] Se omitieron { $count } trazas porque falta un span padre.
}
    .short = { $count } sin span padre
traces-skip-missing-time = { $count ->
    [one] Se omitió 1 traza porque su span raíz no tiene hora de inicio o de fin.
   *[other] Se omitieron { $count } trazas porque su span raíz no tiene hora de inicio o de fin.
}
    .short = { $count } sin hora de inicio o de fin
traces-skip-too-deep = { $count ->
    [one] Se omitió 1 traza porque sus spans forman un ciclo o están demasiado anidados.
   *[other] Se omitieron { $count } trazas porque sus spans forman un ciclo o están demasiado anidados.
}
    .short = { $count } con demasiados niveles
traces-skip-no-request = { $count ->
    [one] Se omitió 1 traza porque es un comando de base de datos, de caché o de broker sin petición.
   *[other] Se omitieron { $count } trazas porque son comandos de base de datos, de caché o de broker sin petición.
}
    .short = { $count } sin petición
traces-skip-health-check = { $count ->
    [one] Se omitió 1 traza porque es una comprobación de estado y no la petición de un usuario.
   *[other] Se omitieron { $count } trazas porque son comprobaciones de estado y no peticiones de usuarios.
}
    .short = { $count } de comprobaciones de estado
traces-skip-scrape = { $count ->
    [one] Se omitió 1 traza porque es una recolección de métricas y no la petición de un usuario.
   *[other] Se omitieron { $count } trazas porque son recolecciones de métricas y no peticiones de usuarios.
}
    .short = { $count } de recolección de métricas
traces-skip-rare-parts = { $count ->
    [one] 1 componente poco usado no cabía en el diseño.
   *[other] { $count } componentes poco usados no cabían en el diseño.
}

## What was repaired

traces-repair-truncated = { $count ->
    [one] 1 archivo o línea está truncado. Se usaron sus spans completos.
   *[other] { $count } archivos o líneas están truncados. Se usaron sus spans completos.
}
traces-repair-unreadable = { $count ->
    [one] Se ignoró 1 registro porque no es un span válido.
   *[other] Se ignoraron { $count } registros porque no son spans válidos.
}
traces-repair-duplicate = { $count ->
    [one] Se ignoró 1 span duplicado.
   *[other] Se ignoraron { $count } spans duplicados.
}
traces-repair-shared-id = { $count ->
    [one] 1 span de servidor comparte su ID con uno de cliente y cuenta como su hijo.
   *[other] { $count } spans de servidor comparten su ID con spans de cliente y cuentan como sus hijos.
}
traces-repair-untraced-caller = { $count ->
    [one] 1 span viene de un cliente sin trazas y cuenta como petición de usuario.
   *[other] { $count } spans vienen de clientes sin trazas y cuentan como peticiones de usuario.
}
traces-repair-missing-time = { $count ->
    [one] 1 span no tiene hora de inicio o de fin, así que solo se usaron sus hijos.
   *[other] { $count } spans no tienen hora de inicio o de fin, así que solo se usaron sus hijos.
}
traces-repair-clock-skew = { $count ->
    [one] 1 span de servidor tiene el reloj desfasado, así que solo se usó su duración.
   *[other] { $count } spans de servidor tienen el reloj desfasado, así que solo se usó su duración.
}
traces-repair-follow-up = { $count ->
    [one] 1 span de servidor empezó tras acabar su padre, como en una redirección, y cuenta como petición de usuario.
   *[other] { $count } spans de servidor empezaron tras acabar su padre, como en una redirección, y cuentan como peticiones de usuario.
}
traces-repair-missing-server-span = { $count ->
    [one] 1 llamada no tiene span de servidor y se asignó a un servicio por su dirección.
   *[other] { $count } llamadas no tienen span de servidor y se asignaron a un servicio por su dirección.
}
traces-repair-several-roots = { $count ->
    [one] 1 traza tiene varios spans raíz, y cada uno cuenta como una petición de usuario. Puede que un servicio haya perdido el ID del span padre.
   *[other] { $count } trazas tienen varios spans raíz, y cada uno cuenta como una petición de usuario. Puede que un servicio haya perdido los ID de los spans padre.
}
traces-repair-retry = { $count ->
    [one] 1 llamada repite otra fallida y cuenta como reintento.
   *[other] { $count } llamadas repiten otras fallidas y cuentan como reintentos.
}
traces-repair-cleanup = { $count ->
    [one] 1 commit, rollback o reinicio de conexión cuenta como parte de la consulta anterior.
   *[other] { $count } commits, rollbacks o reinicios de conexión cuentan como parte de la consulta anterior.
}
traces-repair-partial-trace = { $count ->
    [one] Se usó 1 traza defectuosa porque su endpoint no tiene ninguna completa. El tiempo de las llamadas perdidas cuenta como trabajo.
   *[other] Se usaron { $count } trazas defectuosas porque sus endpoints no tienen ninguna completa. El tiempo de las llamadas perdidas cuenta como trabajo.
}

## Assumptions

traces-assumed-objectives = El diseño empieza con los objetivos { $objectives }. El límite de latencia es aproximadamente el doble del p99 medido. Sustitúyelos por los tuyos.
traces-assumed-balancer = HAProxy es una suposición y no aparece en las trazas. Se añadió para repartir las peticiones entre las instancias de { $parts }.
traces-assumed-cpu = El límite de CPU de { $parts } es una estimación generosa, así que añadir workers aumenta la capacidad hasta ocupar todos los núcleos. Indica los núcleos reales si el trabajo depende de la CPU.

## Caveats

traces-caveat-under-load = Las peticiones a { $parts } fueron más lentas con carga, así que el trabajo medido probablemente incluye tiempo en cola. Usa trazas de un periodo más tranquilo.
traces-caveat-few-samples = { $count ->
    [one] { $parts } atendió menos de 100 peticiones, muy pocas para un p99.
   *[other] { $parts } atendieron menos de 100 peticiones cada uno, muy pocas para un p99.
}
traces-caveat-errors = Falló más del 1 % de las peticiones a { $parts }. El diseño solo reproduce los timeouts y la sobrecarga.
traces-caveat-split-cycle = { $count ->
    [one] Un diseño no admite ciclos, así que { $parts } es una copia de otro componente, con sus propios recursos.
   *[other] Un diseño no admite ciclos, así que { $parts } son copias de otros componentes, con sus propios recursos.
}
traces-caveat-split-consumer = { $count ->
    [one] El consumidor { $parts } se separó del resto de su servicio y tiene sus propios workers.
   *[other] Los consumidores { $parts } se separaron del resto de sus servicios y tienen sus propios workers.
}
traces-caveat-untraced-producer = Ninguna traza muestra el productor de los mensajes para { $parts }, así que los usuarios los envían directamente.
traces-caveat-substitute-product = Ningún modelo se ajusta a { $parts }, así que el diseño usa un producto parecido.
traces-caveat-merged-endpoints = Los endpoints menos usados de { $parts } se fusionaron para respetar el límite de endpoints.
traces-caveat-merged-steps = Las llamadas parecidas de { $parts } se fusionaron para respetar el límite de pasos.
traces-caveat-omitted-calls = Algunas llamadas de { $parts } no cabían en el diseño, así que su tiempo cuenta como trabajo de quien llama.
traces-caveat-exclusive-steps = Algunos pasos de { $parts } nunca se ejecutaron en la misma petición, pero el diseño los elige de forma independiente.
traces-caveat-no-look-aside = Algunos comandos de caché de { $parts } no siguen el patrón look-aside, así que sus fallos no causan más llamadas en el diseño.
traces-caveat-guessed-ids = Algunas palabras de las rutas de { $parts } pueden ser ID o nombres, así que se sustituyeron y se fusionaron las rutas que solo difieren en ellas. Registra http.route para conservarlas.
traces-caveat-calls-in-failed-requests = Algunas llamadas de { $parts } solo aparecen en peticiones fallidas, así que el diseño las omite.
traces-caveat-guessed-operations = Algunos comandos de base de datos o de caché de { $parts } son desconocidos, así que el diseño supone que son lecturas. Cambia esos pasos si escriben.
traces-caveat-capped = Las instancias, la tasa o las repeticiones de { $parts } se redujeron a los límites de un diseño.

## Questions

traces-ask-sampling = Muestreo de trazas
    .help = El número de peticiones reales por cada una con traza.
traces-ask-rate = Peticiones por segundo
    .help = La tasa de las trazas, multiplicada por el muestreo.
traces-ask-nodes = Instancias
    .help = Las trazas solo muestran las instancias que se identifican.
traces-ask-workers = Workers
    .help = Los workers son por instancia y se estiman para que la carga quede por debajo del 50 %.
traces-ask-cpu = Núcleos de CPU
    .help = Las trazas no distinguen el cálculo de la espera, así que la estimación es generosa: cuatro núcleos por worker, y al menos 64.
traces-ask-cores = Núcleos de la base de datos
    .help = Los núcleos son por servidor y se estiman para que la carga quede por debajo del 50 %.
traces-ask-queue-limit = Límite de la cola
    .help = Las peticiones que pueden esperar en cada instancia, o 0 si no hay límite.
traces-ask-pool-size = Tamaño del pool de conexiones
    .help = Las conexiones de cada instancia a cada base de datos, o 0 si no hay límite.
traces-ask-partitions = Particiones
    .help = La estimación basta para que los consumidores no se retrasen.
traces-ask-timeout = Timeout
    .help = El timeout se aplica a las llamadas a ese componente y se estima en al menos el doble de su p99.
traces-ask-retries = Reintentos
    .help = Los reintentos de una llamada fallida a ese componente. Las trazas solo los muestran si hubo fallos.
traces-ask-ttl = Tiempo de vida (TTL)
    .help = La estimación reproduce la tasa de aciertos medida.
traces-ask-capacity = Capacidad de la caché
    .help = Las entradas que caben en cada servidor. Se supone que caben todas las claves.
traces-ask-keys = Claves
    .help = El número de claves distintas que piden los usuarios.
traces-ask-skew = Sesgo de las claves
    .help = El exponente de Zipf de la popularidad. Con 0, todas las claves son igual de populares.
traces-accepts-count = Introduce un número entero entre { $min } y { $max }.
traces-accepts-number = Introduce un número entre { $min } y { $max }.
traces-accepts-duration = Introduce una duración entre { $min } y { $max }, como 250ms.

## Measured and simulated latency

traces-match = { $count ->
    [one] 1 de { $all } endpoints coincide con un margen del { $percent } %
   *[other] { $count } de { $all } endpoints coinciden con un margen del { $percent } %
}
traces-match-single = { $count ->
    [one] El endpoint coincide con un margen del { $percent } %
   *[other] El endpoint difiere en más del { $percent } %
}
traces-match-low = El p99 simulado es demasiado bajo para { $names }.
traces-match-high = El p99 simulado es demasiado alto para { $names }.
traces-match-median = El p50 difiere para { $names }.
traces-match-no-calls = La simulación no completó ninguna llamada a { $names }.
traces-advice-none = Coincidir con esta carga no confirma las estimaciones, que importan sobre todo con más carga.
traces-advice-failures = En la simulación fallan peticiones, así que revisa la carga, los workers y los timeouts.
traces-advice-rate = La simulación usa una tasa de peticiones distinta de la de las trazas.
traces-advice-sparse = La simulación completó muy pocas llamadas para una comparación fiable. Si solo se trazó una parte de las peticiones, indica el muestreo.
traces-advice-longer = { $count ->
    [one] El p99 medido depende de una sola llamada, así que prueba con un archivo de trazas más largo.
   *[other] Ningún endpoint que difiere tiene más de { $all } llamadas en las trazas. Son pocas para un p99 fiable, así que prueba con un archivo de trazas más largo.
}
traces-advice-answers = Revisa el muestreo, los workers y los ajustes de caché, si los hay.

## Errors

traces-error-too-large = Las trazas superan los { $count } MB sin comprimir. Exporta un periodo más corto.
traces-error-record = Un valor JSON del archivo es demasiado largo o está demasiado anidado para ser un span.
traces-error-gzip = El archivo gzip está dañado.
traces-error-json = El archivo no es JSON en UTF-8. Exporta las trazas como JSON en vez de Protobuf, extrae los archivos zip o tar y guárdalo como UTF-8.
traces-error-no-spans = No se encontraron spans. Los formatos admitidos son OTLP JSON, Jaeger JSON y Zipkin v2.
traces-error-truncated = El archivo se corta antes de su primera traza completa. Vuelve a exportarlo o descargarlo.
traces-error-invalid = No se encontraron spans válidos. Cada span debe ser JSON válido y necesita un ID de traza, un ID de span y un nombre de servicio.
traces-error-unusable = Ninguna traza contiene una petición completa.
traces-error-question = La importación no pide este valor.
traces-error-design = Estos valores no dan un diseño válido: { $reason }
