# Load balancing: one system, a record for each rule.

round-robin = Round robin
    .purpose = Reparte por turnos
    .summary = Elige los backends por turnos. Todos reciben la misma parte, sin importar su capacidad.
least-connections = Menos conexiones
    .purpose = Elige el servidor menos ocupado
    .summary = Elige el backend con menos peticiones activas. Favorece a los rápidos, incluso a uno que falla rápido.
two-choices = Dos opciones
    .purpose = Elige el mejor de dos servidores
    .summary = Toma dos backends al azar y elige el que tiene menos peticiones activas. Es casi tan bueno como compararlos todos.
smooth-weighted = Round robin suave con pesos
    .purpose = Para servidores de distinto tamaño
    .summary = Alterna los backends de forma uniforme, en proporción a sus pesos. Es el método predeterminado de NGINX.
random = Al azar
    .purpose = No necesita estado
    .summary = Elige un backend al azar. No necesita estado, pero las colas quedan desiguales.
weighted-random = Al azar con pesos
    .purpose = Al azar, según el tamaño
    .summary = Elige un backend al azar, con probabilidad proporcional a su peso.
least-response-time = Menor tiempo de respuesta
    .purpose = Prefiere los servidores rápidos
    .summary = Elige el backend con el menor producto de tiempo medio de respuesta y peticiones activas.
peak-ewma = Peak EWMA
    .purpose = Evita pronto un servidor lento
    .summary = Toma dos backends y compara su carga por una media móvil de la latencia. Una respuesta lenta eleva la media de inmediato.
join-idle-queue = Join-Idle-Queue
    .purpose = Los servidores libres piden trabajo
    .summary = Los backends ociosos se registran en un balanceador y reciben sus siguientes peticiones. Si no hay ninguno, elige al azar.
source-hash = Hash del origen
    .purpose = Fija cada cliente a un servidor
    .summary = Aplica un hash a la dirección del cliente, que siempre llega al mismo backend. Un cliente muy activo puede sobrecargarlo.
bounded-hash = Hashing con carga acotada
    .purpose = Evita los servidores saturados
    .summary = Hashing consistente con límite de carga. Si un backend está en su límite, la petición pasa al siguiente del anillo.
maglev = Maglev
    .purpose = Hashing con partes iguales
    .summary = Busca el hash de cada petición en una tabla idéntica en todos los balanceadores. El reparto es uniforme y pocas claves se mueven al cambiar los backends.

load-balancing-group-backends = Backends
load-balancing-group-checks = Health checks
load-balancing-group-retries = Timeouts y reintentos
load-balancing-group-limits = Límites y colas
load-balancing-group-tiers = Niveles
load-balancing-param-service = Tiempo de servicio
    .help = Cuánto tarda un backend en procesar una petición.
load-balancing-param-workers = Workers por backend
    .help = Cuántas peticiones procesa un backend a la vez. Las demás esperan en cola.
load-balancing-param-queue-limit = Límite de la cola
    .help = Máximo de peticiones en la cola de un backend. Las demás se rechazan. 0 significa sin límite.
load-balancing-param-weight = Peso
    .help = Parte relativa del tráfico de un backend en los algoritmos ponderados. Un archivo de escenario puede ajustarlo por nodo.
load-balancing-param-backups = Servidores de respaldo
    .help = Cuántos backends, contando desde el último, quedan en reserva hasta que los demás no pueden aceptar peticiones.
load-balancing-param-backup = Todos los backends como respaldo
    .help = Un respaldo queda en reserva hasta que los demás backends, los primarios, no pueden aceptar peticiones (backup en NGINX y HAProxy). Se ajusta por nodo.
load-balancing-param-discipline = Disciplina de cola
    .help = Con FIFO, cada worker atiende una petición, por orden de llegada. Con procesador compartido, todas se ejecutan a la vez y se reparten los workers.
    .queue = FIFO
    .sharing = Procesador compartido
load-balancing-param-warm-up = Calentamiento
    .help = Cuánto tiempo es más lento un backend recién iniciado por tener las cachés frías. 0 lo desactiva.
load-balancing-param-cold-factor = Ralentización en frío
    .help = Factor de ralentización de las peticiones al inicio del calentamiento. Baja linealmente hasta 1.
load-balancing-param-shed-wait = Espera antes de descartar
    .help = Un backend rechaza una petición que lleva este tiempo en cola. 0 desactiva el descarte de carga.
load-balancing-param-abandoned = Peticiones abandonadas
    .help = Qué hace un servidor cuando el llamante desiste: terminar la petición, detenerla al recibir una cancelación o descartarla al vencer el deadline propagado.
    .finish = Terminar igualmente
    .cancel = Cancelar
    .deadline = Propagar el deadline
load-balancing-param-error-from = Inicio de los errores
    .help = Desde este instante, el backend devuelve un error a cada petición. 0 significa nunca.
load-balancing-param-error-latency = Latencia de los errores
    .help = Cuánto tarda un backend en devolver un error.
load-balancing-param-check-interval = Intervalo de health check
    .help = Tiempo entre el fin de un health check activo y el inicio del siguiente (HAProxy inter: 2 s). 0 los desactiva.
    .zero = desactivado
load-balancing-param-check-kind = Tipo de health check
    .help = Una conexión TCP (lo predeterminado en HAProxy) funciona aunque el proceso esté congelado, porque la acepta el kernel. Un chequeo HTTP superficial (option httpchk) necesita que el proceso responda. Uno profundo pasa además por la cola, el trabajo y la base de datos.
    .tcp = Conexión TCP
    .shallow = HTTP, superficial
    .deep = HTTP, profundo
load-balancing-param-check-timeout = Timeout de health check
    .help = Un health check falla si tarda más que esto (HAProxy timeout check).
load-balancing-param-check-fall = Umbral de fallos
    .help = Cuántos checks seguidos deben fallar para marcar un backend como caído (HAProxy fall: 3). Si falla el primero de todos, basta con ese.
load-balancing-param-check-rise = Umbral de éxitos
    .help = Cuántos checks seguidos deben pasar para marcar un backend como activo de nuevo (HAProxy rise: 2).
load-balancing-param-max-fails = Máximo de fallos
    .help = Estos fallos dentro del fail timeout dejan un backend no disponible (NGINX max_fails: 1). Una respuesta de error solo cuenta si se reintenta en otro. 0 desactiva los checks pasivos.
load-balancing-param-fail-timeout = Fail timeout
    .help = Ventana en la que se cuentan los fallos, y también el tiempo que el backend queda no disponible (NGINX fail_timeout: 10 s).
load-balancing-param-outlier-errors = Errores consecutivos
    .help = La detección de outliers expulsa un backend tras estos fallos consecutivos (Envoy consecutive_5xx: 5). 0 lo desactiva.
load-balancing-param-outlier-success = Factor de tasa de éxito
    .help = Expulsa un backend cuya tasa de éxito queda por debajo de la media en más de estas milésimas de desviación estándar (Envoy success_rate_stdev_factor: 1900). 0 lo desactiva.
    .unit = ‰ de σ
load-balancing-param-outlier-interval = Intervalo de detección de outliers
    .help = Cada cuánto se comparan las tasas de éxito y terminan las expulsiones vencidas (Envoy outlier_detection.interval: 10 s).
load-balancing-param-outlier-ejection = Tiempo base de expulsión
    .help = Duración de la primera expulsión (Envoy base_ejection_time: 30 s). La enésima dura n veces más, hasta 300 s.
load-balancing-param-outlier-max-percent = Porcentaje máximo de expulsión
    .help = Parte de los backends que puede estar expulsada a la vez (Envoy max_ejection_percent: 10). Con un 10 % y menos de diez backends, no se expulsa ninguno.
    .unit = %
load-balancing-param-panic-threshold = Umbral de pánico
    .help = Si la parte de backends sanos cae por debajo, el balanceador ignora su estado y usa todos (Envoy healthy_panic_threshold: 50). 0 desactiva el modo pánico.
    .unit = %
load-balancing-param-backup-policy = Failover a los respaldos
    .help = Cuándo reciben peticiones los respaldos. NGINX usa uno siempre que cada primario está no disponible, lleno o ya probado. HAProxy espera a que caigan todos los primarios, y entonces usa solo el primer respaldo, o todos con option allbackups.
    .per_request = Si ningún primario puede
    .first = El primero, sin primarios
    .all = Todos, sin primarios
load-balancing-param-connect-timeout = Timeout de conexión
    .help = Cuánto espera el balanceador para establecer una conexión (NGINX proxy_connect_timeout: 60 s). Con 0, las conexiones ya están abiertas.
load-balancing-param-response-timeout = Timeout de respuesta
    .help = Cuánto espera el balanceador la respuesta de un backend en cada intento (NGINX proxy_read_timeout: 60 s).
load-balancing-param-request-timeout = Timeout de la petición
    .help = Tiempo total para una petición, reintentos incluidos (Envoy route.timeout: 15 s). 0 significa sin límite.
load-balancing-param-retries = Reintentos
    .help = Cuántas veces reintenta el balanceador una petición fallida (Envoy num_retries).
load-balancing-param-retry-on = Reintentar ante
    .help = Qué fallos se reintentan (HAProxy retry-on, NGINX proxy_next_upstream): solo los de conexión, también resets y timeouts, o también respuestas de error.
    .connect = Fallos de conexión
    .timeout = También timeouts
    .error = También errores
load-balancing-param-retry-refused = Reintentar conexiones rechazadas
    .help = Si está desactivado, una conexión rechazada nunca se reintenta. Este fallo se llama conn-failure en HAProxy y error en NGINX.
load-balancing-param-retry-connect-timeout = Reintentar timeouts de conexión
    .help = Si está desactivado, un timeout de conexión nunca se reintenta. Este fallo se llama conn-failure en HAProxy y timeout en NGINX.
load-balancing-param-retry-reset = Reintentar resets
    .help = Si está desactivado, un reset de la conexión nunca se reintenta. Este fallo se llama empty-response en HAProxy y error en NGINX.
load-balancing-param-retry-response-timeout = Reintentar timeouts de respuesta
    .help = Si está desactivado, un timeout de respuesta nunca se reintenta. Este fallo se llama response-timeout en HAProxy y timeout en NGINX.
load-balancing-param-retry-elsewhere = Reintentar en otro backend
    .help = Permite que un reintento vaya a otro backend (HAProxy option redispatch). Si se desactiva, va al mismo, aunque esté caído.
load-balancing-param-retry-pick = Backend para un reintento
    .help = NGINX elige un backend aún no probado. Envoy reparte un reintento como una petición nueva, salvo que tenga un retry_host_predicate. HAProxy evita el backend anterior, pero antes reintenta en el que eligió un hash o una cookie. Con el hash del origen, solo abandona ese backend si está caído.
    .untried = Uno aún no probado
    .any = Cualquiera
    .redispatch = Como en HAProxy
load-balancing-param-redispatch-every = Intervalo de redispatch
    .help = Con reintentos como en HAProxy, una petición puede abandonar el backend de su hash o de su sesión cada N reintentos. 0 significa solo en el último.
load-balancing-param-retry-once = Un intento por backend
    .help = Deja de reintentar tras probar todos los backends disponibles, como NGINX. Con un solo backend no hay reintentos.
load-balancing-param-retry-backoff = Backoff de reintentos
    .help = Espera media antes del primer reintento (Envoy: 12,5 ms). Se duplica en cada reintento, hasta diez veces este valor.
load-balancing-param-retry-pause = Espera de reconexión
    .help = Espera antes de reintentar en un backend que rechazó la conexión (HAProxy: 1 s). Nunca supera el timeout de conexión.
load-balancing-param-retry-open = Máximo de reintentos activos
    .help = Cuántos reintentos puede haber en curso (Envoy max_retries: 3). Con un presupuesto de reintentos, siempre se permiten estos. 0 significa sin límite.
load-balancing-param-retry-budget = Presupuesto de reintentos
    .help = Limita los reintentos activos a esta parte de las peticiones activas (Envoy budget_percent: 20). 0 desactiva el presupuesto.
    .unit = %
load-balancing-param-non-idempotent = Peticiones no idempotentes
    .help = Parte de las peticiones, como los POST, que no es seguro enviar dos veces. En un diseño, esto vale también para todas las escrituras.
    .unit = %
load-balancing-param-retry-non-idempotent = Reenviar peticiones no idempotentes
    .help = También reintenta y duplica una petición no idempotente que un servidor puede haber recibido. NGINX solo lo hace con proxy_next_upstream non_idempotent. HAProxy y Envoy tratan igual todos los métodos.
load-balancing-param-hedge = Hedging de peticiones
    .help = Envía una copia de una petición lenta a otro backend. Con hedged requests, la primera respuesta cancela la otra copia. Con tied requests, lo hace la primera en empezar.
    .off = No
    .hedged = Hedged
    .tied = Tied
load-balancing-param-hedge-after = Retardo de hedging
    .help = Cuánto espera el balanceador al primer intento antes de enviar la copia.
load-balancing-param-maxconn = Conexiones por backend
    .help = Máximo de peticiones activas de un balanceador a un backend (HAProxy maxconn). Las demás esperan en el balanceador. 0 significa sin límite.
load-balancing-param-preserve-affinity = Conservar la afinidad
    .help = Si un hash o una sesión persistente elige un backend que está en su límite de conexiones, la petición espera a ese backend (HAProxy hash-preserve-affinity). Si está desactivado, va a otro, como en NGINX.
load-balancing-param-queue-max = Máximo de peticiones pendientes
    .help = Cuántas peticiones pueden esperar en un balanceador (Envoy max_pending_requests). Las demás se rechazan. 0 significa sin límite.
load-balancing-param-queue-timeout = Timeout de la cola
    .help = Cuánto puede esperar una petición en la cola del balanceador (HAProxy timeout queue). 0 significa sin límite.
load-balancing-param-max-open = Circuit breaker
    .help = Máximo de peticiones activas en un balanceador (Envoy max_requests: 1024). Las demás se rechazan de inmediato. 0 significa sin límite.
load-balancing-param-slow-start = Slow start
    .help = Cuánto tarda un backend nuevo o recuperado en alcanzar todo su peso en los algoritmos ponderados (HAProxy slowstart). 0 lo desactiva.
load-balancing-param-slow-start-least = Peso mínimo en slow start
    .help = Parte de su peso con la que empieza un backend (Envoy min_weight_percent: 10).
    .unit = %
load-balancing-param-sticky = Sesiones persistentes
    .help = Mantiene a cada cliente en su primer backend, como una cookie de sesión, mientras esté disponible. En su límite de conexiones, «Conservar la afinidad» decide si las peticiones lo esperan.
    .off = No
    .client = Por cliente
load-balancing-param-product = Producto
    .help = Las explicaciones usan los nombres de este producto para los ajustes, y solo sugieren lo que tiene. Lo fija un preset. No cambia la ejecución.
    .generic = Genérico
    .nginx = NGINX
    .haproxy = HAProxy
    .envoy = Envoy
load-balancing-param-balancers = Balanceadores
    .help = Cuántos balanceadores se reparten el tráfico. Cada uno solo ve sus propias peticiones activas.
load-balancing-param-view-sync = Intervalo de intercambio de carga
    .help = Cada cuánto intercambian los balanceadores sus peticiones activas por backend. 0 significa nunca.
load-balancing-param-routers = Routers de entrada
    .help = Routers que reparten los clientes entre los balanceadores. Con 0, cada cliente se conecta directamente a uno.
load-balancing-param-spread = Hashing de los routers
    .help = ECMP usa el hash del cliente módulo el número de balanceadores activos, así que casi todos los clientes se mueven si uno falla. Con una tabla Maglev se mueven pocos.
    .ecmp = ECMP
    .maglev = Maglev
load-balancing-param-front-check = Intervalo de health check de los routers
    .help = Cada cuánto sondean los routers a los balanceadores. El que falla dos sondeos seguidos no recibe tráfico.
load-balancing-param-fan-out = Fan-out
    .help = Divide cada petición en estas subpeticiones, que se balancean por separado. La respuesta espera a todas.
load-balancing-param-databases = Base de datos compartida
    .help = Con 1, cada petición consulta además una base de datos compartida. Ocupa su worker mientras espera.
load-balancing-param-database-service = Tiempo de consulta
    .help = Cuánto tarda la base de datos en procesar una consulta.
load-balancing-param-database-workers = Workers de la base de datos
    .help = Cuántas consultas procesa la base de datos a la vez.
load-balancing-param-ranking = Implementación
    .help = Con pesos iguales, HAProxy y NGINX eligen el backend menos cargado, y Envoy el mejor de dos al azar. Si no, HAProxy prefiere los ociosos, NGINX divide la carga por el peso y Envoy reduce cada peso según la carga.
    .haproxy = HAProxy
    .nginx = NGINX
    .envoy = Envoy
load-balancing-param-choices = Opciones
    .help = Cuántos backends distintos se toman al azar por petición.
load-balancing-param-ewma-decay = Tiempo de decaimiento
    .help = Constante de tiempo de la media móvil (Finagle: 10 s). Tras ese tiempo, una muestra ha perdido unos dos tercios de su peso.
load-balancing-param-hash-on = Clave del hash
    .help = Si el hash se aplica a la clave solicitada o a la identidad del cliente.
    .key = Clave
    .client = Cliente
load-balancing-param-points = Nodos virtuales
    .help = Cuántas posiciones tiene un backend en el anillo por unidad de peso.
load-balancing-param-load-bound = Factor de equilibrio
    .help = Limita las peticiones activas de un backend a este porcentaje de la media (HAProxy hash-balance-factor). 0 significa sin límite.
    .unit = %
load-balancing-param-table-size = Tamaño de la tabla
    .help = Número de entradas de la tabla, un primo. Una tabla mayor reparte mejor y mueve menos claves.
load-balancing-param-broken =
    .help = Introduce un bug: el balanceador sigue eligiendo backends excluidos o sigue contando como activos los intentos con timeout.
    .left_out_chosen = Elige backends excluidos
    .leak = Cuenta los timeouts como activos
load-balancing-series-finished = terminadas
    .name = Peticiones terminadas por los backends
load-balancing-series-answered = útiles
    .name = Peticiones con éxito para los clientes
load-balancing-series-tries = intentos
    .name = Intentos enviados a los backends
load-balancing-series-requests = peticiones
    .name = Peticiones recibidas por los balanceadores
load-balancing-series-imbalance = Carga máxima sobre la media
    .unit = ×
load-balancing-series-open-requests = activas
    .name = Peticiones activas en los backends
load-balancing-series-waiting = en espera
    .name = Peticiones en cola en los balanceadores
load-balancing-series-ejected = Backends expulsados
load-balancing-lane-ejected = Expulsado
load-balancing-action-add-node = Añadir backend
load-balancing-action-decommission = Vaciar y retirar
    .short = Vaciar
load-balancing-preset-nginx = NGINX 1.31
    .summary = Un fallo deja un backend no disponible durante 10 s. Los fallos de conexión y los timeouts se reintentan en el siguiente.
load-balancing-preset-haproxy = HAProxy 3.2
    .summary = Comprueba cada backend cada 2 s. Solo reintenta las conexiones fallidas, en el mismo backend.
load-balancing-preset-envoy = Envoy 1.39
    .summary = Cinco errores seguidos expulsan un backend, hasta un 10 % del clúster. No hay reintentos y el timeout es de 15 s.
load-balancing-promise-answers = Algunas peticiones pueden fallar, pero ninguna interrupción total dura más de 10 s.
load-balancing-promise-ejects-all = Una ráfaga de errores puede sacar todos los backends de la rotación, y las peticiones fallan hasta que vuelve alguno.
load-balancing-promise-survives-ejects-all = Sacar de la rotación un backend defectuoso puede sobrecargar a los demás, hasta que no quede ninguno.
load-balancing-promise-survives-small-pool = Un backend defectuoso sigue en la rotación, porque expulsar uno solo ya superaría max_ejection_percent.
load-balancing-promise-survives-with-checks = Un backend defectuoso sale de la rotación tras unos pocos fallos.
load-balancing-promise-survives-without-checks = Sin health checks, un backend caído sigue recibiendo su parte de las peticiones.
load-balancing-promise-tried-again = Una petición que falla en un backend se reintenta.
load-balancing-promise-tried-once = Una petición en curso cuando falla su backend no se reintenta.

chart-work = Trabajo
chart-attempts = Intentos
chart-open = Peticiones activas
value-retries = Reintentos
value-second-copies = Peticiones con hedging
value-shed = Peticiones descartadas
value-tries-per-request = Intentos por petición
value-wasted-share = Parte de trabajo desperdiciado
role-balancer = Balanceador
role-backend = Backend
role-front-router = Router de entrada
role-database = Base de datos compartida
lb-choice-turn = elige { $c }, el siguiente por turno
lb-choice-weight = elige { $c } (peso { $w }) por round robin ponderado
lb-choice-random = elige { $c } al azar (backends disponibles: { $n })
lb-choice-weighted-random = elige { $c } al azar, con probabilidad del { $share } %
lb-choice-least = elige { $c }, el backend menos cargado, con { $q ->
        [one] { $q } petición activa
       *[other] { $q } peticiones activas
    } (backends disponibles: { $n })
lb-choice-share = compara carga y peso y elige { $c }, que tiene { $q ->
        [one] { $q } petición activa
       *[other] { $q } peticiones activas
    } (backends disponibles: { $n })
lb-choice-time = elige { $c } porque tiene el menor tiempo de respuesta previsto, { $t } (backends disponibles: { $n })
lb-choice-two = compara las peticiones activas de { $a } y { $b } ({ $qa } { $cmp } { $qb }) y elige { $c }
lb-choice-few = consulta { $n ->
        [one] { $n } backend
       *[other] { $n } backends
    } y elige { $c }, que tiene { $q ->
        [one] { $q } petición activa
       *[other] { $q } peticiones activas
    }
lb-choice-ewma = compara la latencia prevista de { $a } y { $b } ({ $ta } { $cmp } { $tb }) y elige { $c }
lb-choice-idle = elige { $c } de la cola de ociosos
lb-choice-none-idle = elige { $c } al azar porque la cola de ociosos está vacía
lb-choice-source = elige { $c } por el hash de la dirección del cliente (backends disponibles: { $n })
lb-choice-key = elige { $c } por el hash de la clave solicitada (backends disponibles: { $n })
lb-choice-ring = elige { $c }, el siguiente backend del anillo de hash
lb-choice-ring-full = salta { $n ->
        [one] { $n } backend lleno
       *[other] { $n } backends llenos
    } en el anillo y elige { $c } (límite de peticiones por backend: { $bound })
lb-choice-maglev = elige { $c } según la entrada { $e } de la tabla de búsqueda
lb-choice-sticky = envía a { $client } de nuevo a { $c } por su sesión persistente
lb-left-out = { $node } queda no disponible durante { $span } tras { $fails ->
        [one] { $fails } fallo
       *[other] { $fails } fallos
    }
lb-returned = { $node } vuelve a la rotación
lb-ejected = { $node } queda expulsado tras { $errors ->
    [one] { $errors } fallo
   *[other] { $errors } fallos seguidos
 }
lb-outlier-rate = { $node } es expulsado porque su tasa de éxito del { $rate } % es inferior al { $least } %
lb-back-in = { $node } ya no está expulsado
lb-check-down = { $node } está caído: falló { $fall ->
        [one] { $fall } health check
       *[other] { $fall } health checks seguidos
    }
lb-check-dead = { $node } está caído: falló su primer health check
lb-check-up = { $node } vuelve a estar activo: pasó { $rise ->
        [one] { $rise } health check
       *[other] { $rise } health checks seguidos
    }
lb-panic = modo pánico: hay muy pocos backends sanos, así que todos reciben peticiones
lb-none-left = no tiene ningún backend disponible
lb-breaker = rechaza una petición porque ya hay { $limit ->
        [one] { $limit } petición activa
       *[other] { $limit } peticiones activas
    }
lb-balancer-full = rechaza una petición porque ya hay { $limit ->
        [one] { $limit } petición
       *[other] { $limit } peticiones
    } en cola
lb-queue-timeout = descarta por timeout una petición en cola
lb-request-timeout = descarta una petición por timeout tras { $span }
lb-no-connection = agota el timeout al conectar con { $node }
lb-timeout = agota el timeout esperando a { $node }
lb-backend-lost = pierde la conexión con { $node } con { $count ->
        [one] { $count } petición
       *[other] { $count } peticiones
    } en curso
lb-joined = entra { $node }
lb-left = { $node } no recibe más peticiones
lb-backup-serves = pasa a usar el respaldo { $node }
lb-primary-serves = deja los respaldos y vuelve a usar { $node }
lb-drains = { $node } empieza el drenaje
lb-draining = vaciándose
lb-fails-fast = { $node } empieza a devolver errores
lb-answers-errors = devuelve errores
phrase-lb-failing = { $node } devuelve errores
lb-queue-full = { $node } rechaza una petición porque su cola de { $limit } está llena
lb-front-changed = { $node } reparte ahora entre { $live ->
        [one] { $live } balanceador
       *[other] { $live } balanceadores
    }, lo que mueve { $moved } de los { $all } clientes
lb-warning-fan-out = Cada petición tiene { $parts } subpeticiones, pero el circuit breaker está en { $limit }, así que todas fallan.
lb-open = peticiones activas
lb-waiting = esperando un backend
lb-open-by-backend = activas por backend
lb-share-and-ideal = parte real y objetivo
lb-requests = peticiones
lb-tries = intentos
lb-retries = reintentos
lb-retries-forbidden = reintentos denegados
lb-second-copies = peticiones con hedging
lb-given-up = intentos abandonados
lb-failed = fallidas
lb-shed = rechazadas
lb-late = respuestas tardías
lb-served = atendidas
lb-errors = errores
lb-turned-away = rechazadas
lb-stopped = abortadas
lb-waits-for-database = esperando la base de datos
lb-forwarded = reenviadas
lb-flows-moved = clientes trasladados
lb-flows-by-balancer = clientes por balanceador
invariant-left-out-unused = exclusión de backends no sanos
invariant-open-counted = recuento de peticiones activas
invariant-survives-backend-failure = retirada de backends defectuosos
lb-ejection-pending = { $backend } sigue fallando y { $node } aún le envía peticiones, pero todavía no ha pasado el tiempo que pueden tardar los health checks.
breach-lb-failing = { $node } mantiene a { $backend } en la rotación tras { $count } peticiones seguidas sin éxito
breach-lb-failing-limit = { $node } mantiene a { $backend } en la rotación tras { $count } peticiones seguidas sin éxito. Expulsarlo superaría max_ejection_percent, que es el { $percent } % de un grupo de { $total }
breach-lb-failing-panic = { $node } mantiene a { $backend } en la rotación tras { $count } peticiones seguidas sin éxito. Menos del { $percent } % de los backends está sano, así que el modo pánico ignora los health checks
breach-lb-failing-undetected = { $node } mantiene a { $backend } en la rotación tras { $count } peticiones seguidas sin éxito. Ningún health check ha marcado el backend como caído
breach-lb-left-out = { $node } sigue eligiendo { $backend } aunque un health check lo ha excluido
breach-lb-open = { $node } cuenta { $counted ->
        [one] { $counted } petición activa
       *[other] { $counted } peticiones activas
    } en { $backend }, pero el número real es { $under_way }

kind-forward = Petición reenviada
kind-idle = Inactivo
kind-probe = Sondeo
kind-probe-answer = Respuesta al sondeo
kind-register = Registro
kind-view = Vista

scene-lb-clients = Clientes
scene-lb-front-tier = Capa frontal
scene-lb-balancers = Balanceadores
scene-lb-pool = Pool de backends
scene-lb-backends = Backends
    .tray = { $who } tiene { $what }.
scene-lb-router = Router
scene-lb-balancer = Balanceador
scene-lb-backend = Backend
scene-lb-backup = Respaldo
scene-lb-standby = en reserva
scene-lb-database = Base de datos
scene-lb-ejected = expulsado
scene-lb-ejected-by = expulsado por { $count } de { $total }
scene-lb-unanswered = { $count } sin respuesta
scene-lb-still-in-rotation = aún en rotación
scene-lb-failing = { $count ->
    [0] solo devuelve errores
   *[other] solo errores, { $count } por segundo
}
scene-lb-overloaded = saturado, { $abandoned } de { $total } abandonadas
scene-lb-no-database = sin base de datos
scene-lb-out-of-service = fuera de servicio
scene-lb-draining = drenando
scene-lb-full = cola llena, { $count } en cola
scene-lb-cold = caché fría, { $count } en cola
scene-lb-blocked = espera a db1, { $count } en cola
scene-lb-queued = { $count } en cola
    .remark = { "" }
scene-lb-slow-request = petición lenta, { $time }
scene-lb-serving = atiende { $count }
    .remark = { "" }
scene-lb-idle = libre
    .status = Ahora, { $who } no tiene trabajo.
scene-lb-panic = modo pánico
scene-lb-no-backend = sin backends
scene-lb-parts = { $count } de { $total } partes
scene-lb-open = { $count } en curso
scene-lb-moved-to = pasó a { $node }
scene-lb-busy-client = { $percent } % del tráfico
scene-lb-share-of-requests = { $percent } % del tráfico
scene-lb-percent = { $percent } %
scene-lb-hedged-copy = segunda copia
scene-lb-original = original
scene-lb-clients-moved = Clientes movidos
scene-lb-in-rotation = En rotación
scene-lb-hedged-requests = Segundas copias
scene-lb-longest-wait = Mayor espera
scene-lb-queues = Dónde están las peticiones
    .amount = { $count ->
        [one] { $count } petición
       *[other] { $count } peticiones
    }
    .lost = con error o abandono
scene-lb-with-shares = con su parte del tráfico
scene-lb-scale =
    { $count ->
        [one] un cuadro es una petición
       *[other] un cuadro son { $count } peticiones
    }
scene-lb-legend-serving = En servicio
scene-lb-legend-queued = En cola
scene-lb-legend-failed = Fallida o abandonada
scene-lb-legend-unanswered = No llega
scene-lb-views = Qué cree cada balanceador
scene-lb-views-load = peticiones activas por backend
    .view = Según { $who }, el número de peticiones activas en { $place } es { $what }.
scene-lb-views-health = salud de cada backend
scene-lb-actual = Real
    .view = El valor real para { $place } es { $what }.
scene-lb-legend-actual = Carga real
    .spoken = { "" }
scene-lb-legend-stale = Cifra muy baja
scene-lb-legend-failures = Fallos contados
scene-lb-legend-ejected = Expulsado
scene-lb-routing = El balanceador de cada cliente
    .ranges = { $count ->
        [one] { $count } cliente
       *[other] { $count } clientes
    }
scene-lb-scale-clients =
    { $count ->
        [one] una celda es un cliente
       *[other] una celda son { $count } clientes
    }
scene-lb-before = Antes
    .keys = Antes, { $what } tenía { $place }.
scene-lb-now = Ahora
    .keys = Ahora, { $what } tiene { $place }.
scene-lb-moved = Movidos
    .keys = { $state ->
        [missing] El balanceador es el mismo para { $place }.
       *[other] El balanceador ha cambiado para { $place }.
    }
scene-lb-legend-moved = Pasó a otro balanceador
scene-lb-legend-dead-balancer = Balanceador caído
scene-lb-hashed-clients = Qué backend usa cada cliente
scene-lb-hashed-by = { $algorithm ->
    [maglev] el hash del cliente elige una entrada de la tabla
    [bounded_hash] el siguiente del anillo, salvo que esté en su límite de carga
   *[source_hash] el hash del cliente módulo el número de backends
}
scene-lb-modulo-moves =
    { $count ->
        [one] el hash módulo N habría movido 1 cliente
       *[other] el hash módulo N habría movido { $count } clientes
    }
scene-lb-client-count = { $count ->
    [one] 1 cliente
   *[other] { $count } clientes
}
scene-lb-stayed-count = { $count } sin cambio
    .spoken = { "" }
scene-lb-moved-count = { $count ->
    [one] 1 movido
   *[other] { $count } movidos
}
    .spoken = { "" }
scene-lb-legend-stayed = Conserva su backend
    .spoken = { "" }
    .version = { $who } atiende a { $what }.
scene-lb-legend-arrived = Movido
    .version = { $who } ha pasado a atender a { $label }.
scene-lb-legend-departed = Dónde estaba
    .version = { $who } ya no atiende a { $label }.
scene-lb-legend-stranded = Backend inaccesible
    .spoken = { "" }
    .version = { $who } es inaccesible, pero se le siguen enviando las peticiones de { $what }.
scene-lb-retrying =
    { $count ->
        [one] reintenta { $count } petición
       *[other] reintenta { $count } peticiones
    }
scene-lb-being-retried = En reintento
scene-lb-past-slowdown = una ralentización de { $length } en { $nodes } terminó hace { $ago }
scene-lb-overdue = Pendientes de envío
scene-lb-paced = cada cliente espera su respuesta anterior
scene-lb-not-measured = unas { $count }, y ningún cliente mide esta espera
scene-lb-behind-schedule = { $time } de retraso
