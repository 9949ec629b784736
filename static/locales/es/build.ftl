## The Build page. The ids start with build-, because design- belongs to the system that runs designs.

build-name = Construir
build-untitled = Diseño sin título
build-unstarted = La ejecución aún no ha empezado.
gallery-asks-architecture = ¿Qué notan los usuarios cuando falla un componente?
build-title = Construye tu propio sistema
build-intro = Añade componentes y conéctalos. Cada base de datos, cola y balanceador ejecuta su protocolo real, así que los usuarios notan cada failover.
build-blueprints = O empieza con una plantilla
build-new = Diseño nuevo

## The palette

build-parts = Componentes
build-about-users = Constante o con picos
build-about-cdn = Cachés perimetrales
build-about-balancer = HAProxy, NGINX, Envoy
build-about-service = Ejecuta tus pasos
build-about-cache = Look-aside, Redis Cluster
build-about-store = Elige un sistema
build-about-queue = Kafka, RabbitMQ
build-about-api = Pagos, envíos, correo
build-parts-hint = Haz clic en un componente para añadirlo. Arrástralo sobre otro para conectarlo también.

## Editing

build-import = Importar trazas
build-guessed = Estimado
build-add-part = Añadir componente
build-edit = Editar los ajustes
build-edit-steps = Editar los ajustes y los pasos
build-add = Añadir { $what }
build-added = Se ha añadido { $part }.
build-remove-part = Quitar { $part }
build-removed = Se ha quitado { $part }.
build-connect-from = Conectar { $from } con otro componente
build-connect-pair = Conectar { $from } con { $to }
build-connected = Conectado.
build-wiring = Elige el componente al que envía { $from }. Los destinos posibles tienen un borde discontinuo.
build-cancel = Cancelar
build-full = Este diseño ha alcanzado el número máximo de componentes ({ $count }).
build-now-drops = { $part } descarta ahora un mensaje tras su último intento. Para que siga reintentando, pon su máximo de intentos en 0.
build-outbox-removed = { $part } ya no publica a través de un outbox.
build-fallback-removed = { $part } ha perdido un destino de respaldo.
build-calls-redirected = Las llamadas de { $part } a ese endpoint ya no indican ninguno, así que van al primero.
build-also-changed = También ha cambiado el ajuste «{ $setting }» de { $part }.
build-also-removed-part = También se ha quitado { $part } con sus ajustes.
build-also-removed-objectives = También se { $count ->
    [one] ha quitado 1 objetivo
   *[other] han quitado { $count } objetivos
}.
build-also-removed-faults = También se { $count ->
    [one] ha quitado 1 fallo o acción
   *[other] han quitado { $count } fallos o acciones
}.
build-also-removed-branches = También se { $count ->
    [one] ha quitado 1 rama
   *[other] han quitado { $count } ramas
}.
build-also-removed-comparison = También se ha quitado la comparación.
build-refused = Ese cambio no es posible: { $why }.
build-next-users = Empieza con los usuarios que envían las peticiones.
build-next-balancer = Ahora añade un balanceador de carga que reparta las peticiones.
build-next-service = Ahora añade un servicio que atienda las peticiones.
build-next-cache = Ahora añade una caché que responda a las lecturas repetidas.
build-next-store = Ahora añade una base de datos que guarde los datos.
build-next-connect = Ahora conecta los componentes. También puedes pulsar o arrastrar el signo más de una tarjeta.
build-next-explore = Haz clic en un componente para editarlo o provocar su caída, o en una conexión para cortarla.
build-default-latency = Cada mensaje tarda de 5 a 15 ms, el valor predeterminado si el diseño no indica la latencia. En un centro de datos, lo habitual es 0,5 ms.
build-use-data-center = Usar 0,5 ms

## The map

build-diagram = Mapa de la arquitectura
build-unconnected = Sin conectar
build-load = carga
build-requests = env./s
build-calls = llam./s
build-errors = errores
build-hits = { $share } de aciertos
build-down = Caídos: { $count } de { $all }
build-nodes-down = Nodos caídos: { $count } de { $all }
build-paused = En pausa: { $count } de { $all }
build-nodes-paused = Nodos en pausa: { $count } de { $all }
build-goodput = { $count ->
    [one] { $count } éxito/s
   *[other] { $count } éxitos/s
}
build-holds-version = Versión { $count }
build-holds-stale = Versión { $count } (obsoleta)
build-holds-refunds = { $count ->
    [one] { $count } reembolso
   *[other] { $count } reembolsos
}
build-holds-undone = Deshechos: { $count }
build-holds-locks = { $count ->
    [one] { $count } clave bloqueada
   *[other] { $count } claves bloqueadas
}
build-holds-outbox = { $count } en el outbox
build-holds-dead-letters = { $count } en la DLQ
build-holds-dropped = { $count } { $count ->
        [one] descartado
       *[other] descartados
    }
build-no-request-failed = { $cause } No falló ninguna petición.
build-badge-queued = { $count } en cola
build-badge-charged-twice = { $count } { $count ->
        [one] cobrado
       *[other] cobrados
    } de más
build-badge-unshipped = { $count ->
    [one] { $count } pedido sin enviar
   *[other] { $count } pedidos sin enviar
}
build-badge-stale = { $count ->
    [one] { $count } lectura obsoleta
   *[other] { $count } lecturas obsoletas
}
build-badge-lost = { $count ->
    [one] { $count } escritura perdida
   *[other] { $count } escrituras perdidas
}
build-legend-call = Llamada
build-legend-failed = Llamada fallida
build-legend-optional = Llamada opcional
build-legend-step = Paso del servicio
build-legend-bottleneck = Cuello de botella
build-legend-fault = Fallo de red
build-figures-key = Cada tarjeta muestra la carga (o las peticiones por segundo), la latencia p99 y los errores del último segundo.
build-node-busy = { $busy } de { $all } en uso
build-node-keys = { $count } de { $all } claves
build-node-stopped = Detenido
build-step-waiting = { $count } en espera
build-total-calls = Llamadas hasta ahora
build-total-effects = Efectos secundarios, como cobros
build-total-undone = Efectos secundarios deshechos
build-total-hits = Aciertos hasta ahora
build-total-misses = Fallos de caché hasta ahora
build-sends-to = envía a { $parts }
build-look-inside = Ver { $part } por dentro
build-part-kept = Ninguna garantía incumplida hasta ahora

## The inspector

build-select-hint = Selecciona un componente del mapa para ver sus ajustes, pasos y nodos.
build-name-label = Nombre
build-calls-label = Envía peticiones a
build-instances = Instancias
build-none = Ninguno
build-settings = Ajustes
build-domains = Zonas y máquinas
build-guarantees = Garantías
build-leader = Líder
build-whole-part = Todos los nodos
build-crash = Caída
build-restart = Reiniciar
build-workers = { $count ->
    [one] El worker en este momento
   *[other] Los { $count } workers en este momento
}
build-workers-busy = { $count } trabajando
build-workers-idle = { $count } sin trabajo
build-steps = Pasos de cada petición
build-step-action = Acción
build-step-target = Destino
build-step-fallback = Destino de los reintentos
build-step-dead-letters = Cola de dead letters
    .help = La cola (DLQ) que recibe un mensaje cuando falla su último intento. Añade una segunda cola al diseño para elegirla aquí.
build-step-up = Subir el paso
build-step-down = Bajar el paso
build-step-remove = Quitar el paso
build-step-when = { $when ->
    [read] Lecturas: { $step }
    [write] Escrituras: { $step }
    [miss] Si no está en caché: { $step }
    [marked] Si la clave está marcada: { $step }
    [error] Tras un error: { $step }
   *[always] { $step }
}
build-do-read = Leer de { $to }
    .name = Leer
build-do-write = Escribir en { $to }
    .name = Escribir
build-do-look-aside = Buscar la clave en { $to }
    .name = Buscar
build-do-invalidate = Invalidar la clave en { $to }
    .name = Invalidar
build-do-mark = Poner una marca en { $to }
    .name = Poner una marca
build-do-check-marker = Buscar una marca en { $to }
    .name = Buscar una marca
build-do-call = Llamar a { $to }
    .name = Llamar
build-do-publish = Publicar en { $to }
    .name = Publicar
build-do-consume = Consumir de { $to }
    .name = Consumir
build-do-outbox = Escribir en { $to } con un mensaje de outbox
    .name = Escribir con outbox

## The verdict

build-charged-once = Ningún cliente ha pagado dos veces
build-no-data-lost = Ninguna escritura confirmada perdida
build-no-checks = No hay objetivos definidos
build-exactly-once-check = Cada registro se cuenta exactamente una vez
build-part-guarantees = Estas comprobaciones son de extremo a extremo. Selecciona un componente para ver sus propias garantías.
build-found-charged-twice = { $count } { $count ->
        [one] pedido se ha
       *[other] pedidos se han
    } cobrado más de una vez
build-found-lost = { $count ->
    [one] Se ha perdido { $count } petición confirmada
   *[other] Se han perdido { $count } peticiones confirmadas
}
build-found-unshipped = { $count ->
    [one] { $count } pedido pagado no se ha enviado
   *[other] { $count } pedidos pagados no se han enviado
}
build-found-stale = { $count ->
    [one] { $count } lectura devolvió un valor obsoleto
   *[other] { $count } lecturas devolvieron un valor obsoleto
}
build-trace-failed = Trazar una petición fallida
build-trace-slow = Trazar una petición lenta
build-trace = Trazar una petición
build-trace-none = Todavía no hay ninguna petición así que trazar.

## Kubernetes

build-about-cluster = Ejecuta un servicio en pods
build-deploy = Desplegar en Kubernetes
build-deploy-consumer = Solo se puede desplegar en Kubernetes un servicio que acepte llamadas.
build-deployed = { $part } se ejecuta ahora en pods, y Kubernetes reparte sus peticiones.
build-deployed-hint = Estos ajustes se aplican a cada pod.
build-cluster-role = Reparte entre pods
build-cluster-settings = Réplicas, sondas y despliegues
build-runs-label = Servicio desplegado
build-worker-nodes = Nodos worker
build-pods = { $count ->
    [one] { $count } pod
   *[other] { $count } pods
}

## Stream processing

build-about-processor = Flink, con Kafka
build-next-input-topic = Ahora añade Kafka para que { $job } tenga un topic que leer.
build-next-output-topic = Ahora añade otro Kafka para los resultados de { $job }.
build-next-consumer = Ahora añade un servicio que consuma los resultados de { $job }.
build-reads-from = Lee de
build-writes-to = Escribe en
build-records = registros/s
build-holds-published = { $count ->
    [one] { $count } publicado
   *[other] { $count } publicados
}
build-holds-reread = { $count ->
    [one] { $count } releído
   *[other] { $count } releídos
}
build-holds-written = { $count ->
    [one] { $count } escrito
   *[other] { $count } escritos
}
build-holds-received = { $count ->
    [one] { $count } recibido
   *[other] { $count } recibidos
}
build-badge-duplicates = { $count ->
    [one] { $count } duplicado
   *[other] { $count } duplicados
}
build-badge-missing = { $count ->
    [one] { $count } perdido
   *[other] { $count } perdidos
}
build-exactly-once = Ningún registro perdido ni duplicado
build-job-failed = Job fallido
build-undelivered =
    { $count ->
        [one] { $count } registro atrasado
       *[other] { $count } registros atrasados
    }
build-found-duplicates = { $count ->
    [one] { $count } registro se contó dos veces
   *[other] { $count } registros se contaron dos veces
}
build-found-missing = { $count ->
    [one] { $count } registro nunca llegó al consumidor
   *[other] { $count } registros nunca llegaron al consumidor
}

## The board of a story or a lesson

mechanism-name = Dentro de los componentes
mechanism-scale = 1 cuadro = { $number }
mechanism-spoken = { $title }: { $shares }.
mechanism-workers = Workers
mechanism-waiting = { $count } esperando a { $target }
mechanism-working = { $count } trabajando
mechanism-idle = { $count } { $count ->
    [one] libre
   *[other] libres
 }
mechanism-processor = Procesador, último segundo
mechanism-disk = Disco, último segundo
mechanism-load-busy = { $count } % ocupado
mechanism-load-idle = { $count } % libre
mechanism-tokens = Tokens
mechanism-tokens-left = { $count } sin usar
mechanism-tokens-used = { $count } por reponer
mechanism-queue = Cola
mechanism-queued = { $count } en espera
mechanism-calls = Llamadas, último segundo
mechanism-lookups = Consultas, último segundo
mechanism-hits = { $count } { $count ->
    [one] acierto
   *[other] aciertos
 }
mechanism-misses = { $count } sin acierto
mechanism-succeeded = { $count } con éxito
mechanism-retries = { $count } { $count ->
    [one] reintento
   *[other] reintentos
 } con éxito
mechanism-timed-out = { $count } con timeout
mechanism-rejected = { $count } { $count ->
    [one] rechazada
   *[other] rechazadas
 }
mechanism-failed = { $count } { $count ->
    [one] fallida
   *[other] fallidas
 }
mechanism-failed-retries = { $count } { $count ->
    [one] reintento fallido
   *[other] reintentos fallidos
 }
mechanism-blocked = { $count } sin enviar por el circuit breaker
mechanism-page-views = Visitas, último segundo
mechanism-orders = Pedidos, último segundo
mechanism-fast = { $count } en { $target } o menos
mechanism-slow = { $count } con más demora
mechanism-queued-now = { $count } aún en cola
mechanism-multiplied =
    { $count ->
        [one] Una petición fallida causó 1 llamada
       *[other] Una petición fallida causó { $count } llamadas
    }
mechanism-first-attempts =
    { $count ->
        [one] { $count } primer intento
       *[other] { $count } primeros intentos
    }
mechanism-caller-retries =
    { $count ->
        [one] { $count } reintento de quien llama
       *[other] { $count } reintentos de quien llama
    }
mechanism-upstream-retries = { $count } por reintentos de una capa anterior
mechanism-charges = Cobros hasta ahora
mechanism-charged = { $count } en total, ninguno duplicado
mechanism-charged-other = { $count } más
mechanism-refunded = { $count } { $count ->
    [one] reembolsado
   *[other] reembolsados
 }
mechanism-charged-twice = { $count } { $count ->
    [one] cobro de más
   *[other] cobros de más
}
mechanism-unshipped = { $count } sin envío
mechanism-harm = Hasta ahora
mechanism-breaker = { $count ->
    [0] Circuit breaker hacia { $target }: cerrado, las llamadas pasan
   *[other] Circuit breaker hacia { $target }: abierto en { $count } de { $all }, las llamadas fallan al instante
 }

## Endpoints and regions on the map, and the load

build-rate = tasa
build-load-cpu = CPU
build-load-pool = pool
build-card-instances = { $count ->
    [one] { $count } instancia
   *[other] { $count } instancias
}
build-card-nodes = { $count ->
    [one] { $count } nodo
   *[other] { $count } nodos
}
build-endpoint-shares = Endpoints de { $part }, con su porcentaje del tráfico
build-more-endpoints = { $count } más
build-legend-path = Ruta de { $endpoint }, con los números de sus pasos
build-legend-others = Solo lo usan otros endpoints
build-legend-load = La carga es la proporción de workers o núcleos ocupados.
build-go-to-part = Ir a un componente
build-overview = Mostrar todo el mapa
build-pill-parallel = En paralelo
build-pill-background = Sin esperar
build-pill-when = { $when ->
    [read] Al leer
    [write] Al escribir
    [miss] Si no está
    [marked] Si hay marca
   *[error] Tras un error
}
build-pill-steps = { $count ->
    [one] { $count } paso
   *[other] { $count } pasos
}
build-pill-endpoints = { $count ->
    [one] { $count } endpoint
   *[other] { $count } endpoints
}
build-pill-healthy = Disponible
build-pill-unhealthy = No disponible
build-review = Revisar
build-load-chip = Carga
build-load-one = { $rate } petición/s
build-load-rate = { $rate } peticiones/s
build-load-hint = Peticiones por segundo fuera de los picos. Al cambiar el valor, la ejecución se reinicia.
mechanism-connections = Conexiones
