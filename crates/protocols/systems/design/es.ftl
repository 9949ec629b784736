design = Arquitectura
    .summary = Usuarios, servicios, cachés y API externas delante de bases de datos, colas y balanceadores de carga reales, todo en una ejecución.
pattern-architecture = Arquitectura

design-kind-users = Usuarios
design-kind-service = Servicio
design-kind-cache = Caché
design-kind-cdn = CDN
design-kind-api = API externa
design-kind-cluster = Kubernetes
design-kind-balancer = Balanceador de carga
design-kind-global-balancer = Balanceador global
design-kind-store = Base de datos
design-kind-queue = Cola

group-design-keys = Claves
group-design-peaks = Picos
group-design-pool = Pool de conexiones
group-design-protection = Protección contra sobrecarga

design-users-rate = Tasa de peticiones
    .help = Cuántas peticiones nuevas envían los usuarios fuera de los picos. Mantienen este ritmo por lentas que sean las respuestas.
design-users-traffic = Tráfico
    .help = Si el ritmo es constante, tiene picos repetidos o tiene un solo pico.
    .steady = Constante
    .bursty = A ráfagas
    .flash_sale = Venta relámpago
design-users-write-share = Proporción de escrituras
    .help = La fracción de peticiones que cambian algo, como hacer un pedido. Las demás solo leen.
design-users-timeout = Timeout
    .help = Cuánto espera un usuario una respuesta.
design-users-retries = Reintentos
    .help = Cuántas veces vuelve a intentarlo un usuario tras un error o un timeout.
design-users-backoff = Backoff
    .help = La pausa antes del primer reintento. Se duplica con cada reintento posterior.
design-users-propagate-deadline = Propagar el plazo
    .help = Envía el timeout con cada petición. Los servicios transmiten el tiempo restante y descartan las peticiones cuyo plazo ha vencido.
design-users-keys = Claves
    .help = El número de elementos distintos que piden los usuarios.
design-users-skew = Sesgo de claves
    .help = El exponente de Zipf de la popularidad de las claves. Con 0, todas son igual de populares.
design-users-peak-factor = Factor del pico
    .help = Durante un pico, el ritmo se multiplica por este factor.
design-users-peak-at = Primer pico
    .help = El momento en que empieza el primer pico.
design-users-peak-for = Duración del pico
    .help = Cuánto dura cada pico.
design-users-peak-gap = Tiempo entre picos
    .help = Con tráfico a ráfagas, el tiempo entre el final de un pico y el inicio del siguiente.

design-service-workers = Workers por instancia
    .help = Una petición ocupa un worker hasta que termina su último paso, incluso mientras espera a otro componente.
design-service-queue-limit = Límite de la cola
    .help = Cuántas peticiones pueden esperar un worker en cada instancia. Las demás se rechazan. Con 0 no hay límite.
design-service-work = Tiempo de procesamiento
    .help = El tiempo que el propio servicio dedica a una petición antes del primer paso. Un endpoint puede tener el suyo.
design-service-cpu = Límite de CPU
    .help = Los núcleos de cada instancia o pod, como 0,5 o 2. El tiempo de procesamiento los ocupa, pero la espera a otros componentes no. Con 0 no hay límite.
design-service-error-rate = Tasa de errores
    .help = La fracción de las peticiones que fallan tras el tiempo de procesamiento, antes de cualquier paso. Un reintento tiene una nueva oportunidad.
design-service-pool-size = Conexiones por instancia
    .help = El tamaño del pool de conexiones de cada instancia para cada base de datos. Una consulta ocupa una conexión hasta que recibe respuesta o vence su timeout. Con 0 no hay límite.
design-service-pool-timeout = Espera máxima de una conexión
    .help = Un intento falla si no obtiene una conexión en este tiempo. Con 0 no hay límite.
design-service-pool-lifetime = Vida de una conexión
    .help = Un pool cierra una conexión a esta edad. Hasta entonces la conserva, aunque su servidor ya no sea el primario. Con 0 no hay límite, y los pools solo conservan conexiones con una base de datos que tenga max_connections.
design-service-pool-write-test = Probar las conexiones inactivas con una escritura
    .help = Un pool prueba una conexión que lleva más de 500 ms inactiva, y la sustituye si es de solo lectura. Una conexión muy usada nunca se prueba.
design-service-rate-limit = Límite de tasa por instancia
    .help = Las peticiones por segundo que admite el token bucket de cada instancia. Las demás se rechazan de inmediato. Con 0 no hay límite.
design-service-burst = Tamaño de ráfaga
    .help = La capacidad del token bucket, es decir, cuántas peticiones admite de golpe tras un periodo de calma.
design-service-rate-limit-by = Los límites de tasa se aplican a
    .help = Si todas las peticiones comparten un token bucket o cada cliente tiene el suyo. Cada nodo de los usuarios es un cliente.
    .instance = Todos los clientes juntos
    .client = Cada cliente
design-service-max-queue-wait = Espera máxima en la cola
    .help = Una petición que lleva este tiempo esperando un worker o un núcleo se descarta con un error. Con 0 no hay límite.

design-endpoint-work = Tiempo de procesamiento
    .help = El tiempo que el propio servicio dedica a una petición a este endpoint antes del primer paso. Por defecto, es el tiempo de procesamiento del servicio.
design-endpoint-rate-limit = Límite de tasa por instancia
    .help = Las peticiones por segundo que cada instancia admite para este endpoint. También se aplica el límite del servicio. Con 0 no hay límite.
design-endpoint-burst = Tamaño de ráfaga
    .help = La capacidad del token bucket, es decir, cuántas peticiones admite de golpe tras un periodo de calma.

design-global-balancer-routing = Enrutamiento
    .help = Cómo elige un servidor de borde entre las regiones disponibles. La más cercana es la de su propia zona.
    .failover = Primera región disponible
    .nearest = Región disponible más cercana
    .round_robin = Round robin
design-global-balancer-check-interval = Intervalo de health check
    .help = Con qué frecuencia comprueba cada servidor de borde cada región.
design-global-balancer-check-timeout = Timeout de health check
    .help = Una comprobación falla si la región no responde en este tiempo.
design-global-balancer-unhealthy-threshold = Umbral de fallos
    .help = Una región deja de recibir peticiones tras este número de comprobaciones fallidas seguidas.
design-global-balancer-healthy-threshold = Umbral de recuperación
    .help = Una región vuelve a recibir peticiones tras este número de comprobaciones correctas seguidas.
design-global-balancer-timeout = Timeout de petición
    .help = Cuánto espera un servidor de borde a que una región responda a una petición.

design-cache-capacity = Capacidad
    .help = El número de claves que guarda cada servidor. Un servidor lleno expulsa la clave que lleva más tiempo sin usarse.
design-cache-ttl = Tiempo de vida (TTL)
    .help = Una entrada caduca cuando lleva guardada este tiempo. Con 0, las entradas nunca caducan.
design-cache-warm = Empezar en caliente
    .help = La caché contiene las claves más populares al empezar la ejecución. Un servidor que se reinicia siempre está vacío.
design-cache-prior-lookups = Consultas por segundo previas
    .help = Por encima de 0, una caché caliente empieza solo con las entradas que habría dejado ese tráfico (su estado estacionario).
design-cache-prior-invalidations = Invalidaciones por segundo previas
    .help = Eliminan entradas de ese estado estacionario. No tiene efecto sin consultas previas.
design-cache-leases = Leases
    .help = Solo un cliente a la vez puede rellenar una clave ausente, y un borrado anula su lease. Esto evita las estampidas (thundering herds) y los stale sets.
design-cache-workers = Hilos por servidor
    .help = El número de peticiones que un servidor procesa a la vez.
design-cache-work = Tiempo de procesamiento
    .help = El tiempo que necesita un servidor para una petición.

design-cdn-capacity = Capacidad
    .help = El número de objetos descargados que guarda cada servidor de borde. Si está lleno, expulsa el objeto que lleva más tiempo sin usarse.
design-cdn-ttl = Tiempo de vida (TTL)
    .help = Un objeto descargado caduca tras este tiempo. Con 0, los objetos nunca caducan.
design-cdn-collapse = Agrupar peticiones
    .help = Los fallos de caché simultáneos de un mismo objeto comparten una petición al origen (request collapsing).
design-cdn-preposition = Objetos precargados
    .help = Cuántos de los objetos más populares se copian por adelantado a cada servidor de borde.
design-cdn-timeout = Timeout del origen
    .help = Cuánto espera un servidor de borde al origen.
design-cdn-workers = Conexiones por servidor de borde
    .help = El número de peticiones que un servidor de borde atiende a la vez.
design-cdn-work = Tiempo de procesamiento
    .help = El tiempo que necesita un servidor de borde para una petición.

design-api-effect = Efecto secundario
    .help = Lo que cada llamada hace en el mundo real. Los cobros y los envíos se comprueban para cada pedido.
    .charge = Cobra al cliente
    .ship = Envía el pedido
    .notify = Envía un mensaje
    .none = Ninguno
design-api-work = Tiempo de procesamiento
    .help = El tiempo que necesita la API para una llamada.
design-store-cores = Núcleos de CPU
    .help = El número de consultas que cada servidor ejecuta a la vez. Las demás esperan a que quede un núcleo libre.
design-store-max-connections = Máximo de conexiones
    .help = Un servidor rechaza más conexiones. Las conexiones inactivas de los pools también cuentan. El valor por defecto es 100 en PostgreSQL y 151 en MySQL. Con 0 no hay límite.
design-store-superuser-reserved-connections = Conexiones reservadas para superusuarios
    .help = Los servicios no pueden usar esta parte del máximo de conexiones. El valor por defecto de PostgreSQL es 3. MySQL no reserva ninguna, porque admite a un administrador por encima de su máximo.
design-api-workers = Llamadas simultáneas
    .help = El número de llamadas que la API procesa a la vez.
design-api-queue-limit = Límite de la cola
    .help = Cuántas llamadas pueden esperar. Las demás se rechazan. Con 0 no hay límite.
design-api-decline-share = Proporción de rechazos
    .help = La fracción de pedidos que la API rechaza, por mucho que se reintenten.
design-api-rate-limit = Límite de tasa
    .help = Las llamadas por segundo que admite el token bucket de la API. Las demás se rechazan de inmediato. Con 0 no hay límite.
design-api-burst = Tamaño de ráfaga
    .help = La capacidad del token bucket, es decir, cuántas llamadas admite de golpe tras un periodo de calma.
design-api-ship-within = Plazo de envío
    .help = Un pedido pagado cuenta como no enviado si no se envía ni se reembolsa en este plazo.

design-step-when = Se ejecuta para
    .help = Las peticiones para las que se ejecuta este paso.
    .always = Todas las peticiones
    .read = Lecturas
    .write = Escrituras
    .miss = Fallos de caché
    .marked = Claves con marcador
    .error = Errores en el paso anterior
design-step-probability = Probabilidad
    .help = El paso solo se ejecuta para esta fracción de las peticiones.
design-step-repeat = Repeticiones
    .help = Cuántas veces se ejecuta el paso, cada vez con una clave elegida de nuevo. Las repeticiones van una tras otra, o a la vez si el paso está en un grupo paralelo.
design-step-repeat-up-to = Máximo de repeticiones
    .help = Hace aleatorio el número de repeticiones, con la misma probabilidad para cada número hasta este. Con 0, el número es fijo.
design-step-background = Enviar sin esperar
    .help = La petición continúa de inmediato y no falla aunque falle este paso. Si hay una caída, el paso se pierde.
design-step-wait-for = Esperar a los primeros
    .help = El grupo termina cuando este número de pasos ha tenido éxito, y los demás acaban en segundo plano. Con 0, espera a todos.
design-step-transaction = Transacción
    .help = El grupo conserva la conexión de su primera consulta hasta que termina su último paso. Una transacción dentro de otra necesita una segunda conexión.
design-step-query-time = Tiempo de consulta
    .help = Cuánto tiempo ocupa esta consulta un núcleo de la base de datos. Con 0, se aplica el tiempo de procesamiento de la base de datos.
design-step-propagate-deadline = Propagar el plazo
    .help = Envía el timeout con cada llamada. Los servicios transmiten el tiempo restante y descartan las peticiones cuyo plazo ha vencido.
design-step-timeout = Timeout
    .help = Cuánto puede durar cada intento. Un timeout no cancela la petición.
design-step-retries = Reintentos
    .help = Cuántas veces se repite el paso tras un error o un timeout.
design-step-backoff = Backoff
    .help = La pausa antes del primer reintento. Se duplica con cada reintento posterior.
design-step-jitter = Jitter
    .help = Acorta cada pausa al azar para que no todos los clientes reintenten en el mismo momento.
design-step-retry-budget = Presupuesto de reintentos
    .help = La media de reintentos permitidos por llamada. Por ejemplo, 0,1 limita los reintentos al 10 % de las llamadas. Con 0 no hay límite.
design-step-breaker = Circuit breaker
    .help = Tras este número de fallos seguidos, el paso falla de inmediato sin hacer la llamada. Con 0 no hay circuit breaker.
design-step-breaker-pause = Pausa del circuit breaker
    .help = Un circuit breaker abierto deja pasar una llamada tras este tiempo y se cierra si tiene éxito.
design-step-idempotency-key = Clave de idempotencia
    .help = Envía el ID del pedido con la llamada para que una API externa reconozca un reintento y no repita su efecto.
design-step-compensate = Compensación
    .help = Deshace este paso si falla él o uno posterior. Por ejemplo, un cobro se reembolsa.
design-step-two-phase = Commit en dos fases
    .help = La llamada solo prepara la API externa y bloquea la clave. Tras su último paso, el servicio confirma todas las llamadas preparadas o las aborta todas.
design-step-server = Leer del servidor
    .help = El número del servidor de base de datos al que va esta lectura, como 2 para n2. Con 0, elige el cliente de la base de datos.
design-step-shards = Número de shards
    .help = Reparte las claves entre este número de shards, según la clave módulo ese número. Añade un paso por shard, cada uno con su propia base de datos.
design-step-shard = Shard
    .help = El paso solo se ejecuta para las claves de este shard. Con 2 shards, el shard 1 tiene las claves pares y el shard 2 las impares.
design-step-on-failure = Si fallan todos los intentos
    .help = Si la petición falla o sigue con el paso siguiente. Una consulta a la caché que da error siempre cuenta como fallo de caché.
    .fail = Devolver un error
    .continue = Continuar

design-action-purge = Purgar
design-action-call = petición
design-action-read = lectura
design-action-write = escritura
design-action-delete = borrado
design-action-publish = publicación
design-action-consume = procesar el mensaje
design-action-get = consulta a la caché
design-action-set = rellenar la caché
design-action-undo = compensación
design-action-prepare = preparación
design-action-commit = commit
design-action-abort = cancelación

design-ending-open = En curso
design-ending-ok = OK
design-ending-hit = Acierto
design-ending-miss = Fallo de caché
design-ending-effect = Hecho
design-ending-undone = Deshecho
design-ending-duplicate = Reconocido como reintento
design-ending-timeout = Timeout
design-ending-refused = Error de conexión
design-ending-overload = Cola llena
design-ending-rate-limited = Límite de tasa superado
design-ending-shed = Descartado de la cola
design-ending-deadline-exceeded = Plazo vencido
design-ending-error = Error
design-ending-breaker-open = Circuit breaker abierto
design-ending-locked = Bloqueado por otro pedido
design-ending-crashed = Caído
design-ending-too-many-connections = Demasiadas conexiones
design-ending-read-only = Servidor de solo lectura

design-idle = No circula ninguna petición.
design-no-bottleneck = No hay cuello de botella.
    .past = No hubo cuello de botella.
design-healthy = No hay cuello de botella. El componente más ocupado es { $part }, con un { $load } % de carga.
    .past = No hubo cuello de botella. El componente más ocupado fue { $part }, con hasta un { $load } % de carga.
design-low-load = No hay cuello de botella. Ningún componente llega al { $load } % de carga.
    .past = No hubo cuello de botella. Ningún componente llegó al { $load } % de carga.
design-nothing-lasting = No hubo ningún cuello de botella duradero.
design-brief-peak = No hubo ningún cuello de botella duradero, aunque { $part } llegó al { $load } % de carga.
design-busy-disk = No hay cuello de botella. El disco de { $part } está ocupado el { $load } % del tiempo, pero las escrituras no se acumulan.
    .past = No hubo cuello de botella. El disco de { $part } estuvo ocupado hasta el { $load } % del tiempo, pero siguió el ritmo de las escrituras.
design-degraded = No hay cuello de botella, aunque { $part } tiene { $count } de sus { $nodes } { $unit ->
            [instances] instancias
           *[other] nodos
        } { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
design-degraded-cluster = No hay cuello de botella, aunque { $cluster } tiene { $count } de { $nodes } nodos worker caídos.
design-saturated = { $part } es el cuello de botella: está al { $load } % de carga, con { $rate } llamadas por segundo y { $count } en su cola.
    .past = { $part } fue el cuello de botella: llegó al { $load } % de carga, con hasta { $rate } llamadas por segundo{ $count ->
            [0] {""}
           *[other] {" "}y hasta { $count } en su cola
        }.
design-saturated-behind = { $part } es el cuello de botella: está al { $load } % de carga, con { $rate } llamadas por segundo y { $count } en su cola o en { $router }.
    .past = { $part } fue el cuello de botella: llegó al { $load } % de carga, con hasta { $rate } llamadas por segundo{ $count ->
            [0] {""}
           *[other] {" "}y hasta { $count } en su cola o en { $router }
        }.
design-saturated-cpu = { $part } es el cuello de botella: está al { $load } % de su límite de CPU de { $value } por instancia.
    .past = { $part } fue el cuello de botella: llegó al { $load } % de su límite de CPU de { $value } por instancia.
design-saturated-cpu-shedding = { $part } es el cuello de botella: las llamadas hacen cola por su límite de CPU de { $value } por instancia, y descarta las que esperan más que su max_queue_wait de { $timeout }.
    .past = { $part } fue el cuello de botella: las llamadas hacían cola por su límite de CPU de { $value } por instancia, y descartaba las que esperaban más que su max_queue_wait de { $timeout }.
design-saturated-shedding = { $part } es el cuello de botella: descarta las llamadas que esperan un worker más que su max_queue_wait de { $timeout }.
    .past = { $part } fue el cuello de botella: descartaba las llamadas que esperaban un worker más que su max_queue_wait de { $timeout }.
design-saturated-pool = { $part } es el cuello de botella: su pool_size de { $value } por instancia obliga a las consultas a esperar una conexión con { $target }, que no está sobrecargado.
    .past = { $part } fue el cuello de botella: su pool_size de { $value } por instancia obligaba a las consultas a esperar una conexión con { $target }, que no estaba sobrecargado.
design-saturated-pool-timeout = { $part } es el cuello de botella: su pool_size de { $value } por instancia obliga a las consultas a esperar una conexión con { $target }, que no está sobrecargado. Algunas fallan al agotar su pool_timeout de { $timeout }.
    .past = { $part } fue el cuello de botella: su pool_size de { $value } por instancia obligaba a las consultas a esperar una conexión con { $target }, que no estaba sobrecargado. Algunas fallaban al agotar su pool_timeout de { $timeout }.
design-pool-deadlock = { $part } es la causa: un pool de conexiones está en interbloqueo. Las transacciones ocupan todo su pool_size de { $value }, y cada una espera otra conexión con { $target } para una transacción anidada.
    .past = { $part } fue la causa: un pool de conexiones estaba en interbloqueo. Las transacciones ocupaban todo su pool_size de { $value }, y cada una esperaba otra conexión con { $target } para una transacción anidada.
design-pool-nested = { $part } es el cuello de botella: las transacciones ocupan al menos la mitad de su pool_size de { $value } mientras sus transacciones anidadas esperan otra conexión con { $target }.
    .past = { $part } fue el cuello de botella: las transacciones ocupaban al menos la mitad de su pool_size de { $value } mientras sus transacciones anidadas esperaban otra conexión con { $target }.
design-pool-held = { $part } es el cuello de botella: las consultas esperan una conexión con { $target }, porque las transacciones ocupan al menos la mitad de su pool_size de { $value } mientras esperan a otros pasos.
    .past = { $part } fue el cuello de botella: las consultas esperaban una conexión con { $target }, porque las transacciones ocupaban al menos la mitad de su pool_size de { $value } mientras esperaban a otros pasos.
design-stale-connections = { $part } es la causa: sus pools siguen conectados al antiguo primario de { $target }, que rechaza las escrituras. Conservan cada conexión durante su pool_lifetime de { $value }.
    .past = { $part } fue la causa: sus pools seguían conectados al antiguo primario de { $target }, que rechazaba las escrituras. Conservaban cada conexión durante su pool_lifetime de { $value }.
design-stale-connections-forever = { $part } es la causa: sus pools siguen conectados al antiguo primario de { $target }, que rechaza las escrituras. Sin pool_lifetime, esas conexiones nunca caducan.
    .past = { $part } fue la causa: sus pools seguían conectados al antiguo primario de { $target }, que rechazaba las escrituras. Sin pool_lifetime, esas conexiones nunca caducaban.
design-limit-rate = { $part } es el cuello de botella: su límite de tasa rechaza llamadas. { $scope ->
            [client] Cada instancia permite a cada cliente
            [all] Permite
           *[instance] Cada instancia permite
        } { $value }/s (rate_limit), con ráfagas de hasta { $burst } (burst).
    .past = { $part } fue el cuello de botella: su límite de tasa rechazaba llamadas. { $scope ->
            [client] Cada instancia permite a cada cliente
            [all] Permite
           *[instance] Cada instancia permite
        } { $value }/s (rate_limit), con ráfagas de hasta { $burst } (burst).
design-limit-endpoint-rate = { $part } es el cuello de botella: el límite de tasa de { $endpoint } rechaza llamadas. { $scope ->
            [client] Cada instancia permite a cada cliente
            [all] Permite
           *[instance] Cada instancia permite
        } { $value }/s (rate_limit), con ráfagas de hasta { $burst } (burst).
    .past = { $part } fue el cuello de botella: el límite de tasa de { $endpoint } rechazaba llamadas. { $scope ->
            [client] Cada instancia permite a cada cliente
            [all] Permite
           *[instance] Cada instancia permite
        } { $value }/s (rate_limit), con ráfagas de hasta { $burst } (burst).
design-limit-rates = { $part } es el cuello de botella: un límite de tasa rechaza llamadas a { $endpoint }. El rate_limit es de { $value }/s para ese endpoint y de { $shared }/s para todos los endpoints juntos.
    .past = { $part } fue el cuello de botella: un límite de tasa rechazaba llamadas a { $endpoint }. El rate_limit es de { $value }/s para ese endpoint y de { $shared }/s para todos los endpoints juntos.
design-deadline = Las llamadas a { $part } superan el plazo de { $timeout } fijado por { $caller }, aunque { $part } no está sobrecargado. O su trabajo y sus pasos tardan demasiado, o el timeout es demasiado corto.
    .past = Las llamadas a { $part } superaban el plazo de { $timeout } fijado por { $caller }, aunque { $part } no estaba sobrecargado. O su trabajo y sus pasos tardan demasiado, o el timeout es demasiado corto.
design-region-avoided = { $region } no ha superado los health checks, así que { $part } envía las peticiones a otras regiones.
design-no-healthy-region = A { $router } no le queda ninguna región sana, así que no puede evitar { $cause ->
            [down] la caída de
            [partition] la partición de red que afecta a
           *[other] el problema de
        } { $part }.
    .past = A { $router } no le quedaba ninguna región sana, así que no pudo evitar el problema.
design-regions-fail-open = Ninguna región ha superado los health checks, así que { $part } enruta las peticiones como si todas estuvieran sanas.
design-queue-limit = { $part } es el cuello de botella: rechaza llamadas cuando una ráfaga supera sus workers y su queue_limit de { $value }, aunque su carga media es solo del { $load } %.
    .past = { $part } fue el cuello de botella: rechazaba llamadas cuando una ráfaga superaba sus workers y su queue_limit de { $value }, aunque su carga media en ese segundo era solo del { $load } %.
design-cache-full = { $part } es el cuello de botella: recibe las consultas que fallan en { $cache }, que ha agotado su capacidad (capacity) de { $value } y cuya tasa de aciertos es solo del { $hits } %.
    .past = { $part } fue el cuello de botella: recibía las consultas que fallaban en { $cache }, que había agotado su capacidad (capacity) de { $value } y cuya tasa de aciertos era solo del { $hits } % en el peor momento.
design-retry-storm = { $part } es el cuello de botella: está al { $load } % de carga, con { $rate } llamadas por segundo, y el { $share } % son reintentos.
    .past = { $part } fue el cuello de botella: llegó al { $load } % de carga, con una media de { $rate } llamadas por segundo, y el { $share } % eran reintentos.
design-fallback-saturated = { $part } es el cuello de botella, con una carga del { $load } %: es la alternativa a { $primary }, cuyas llamadas fallan.
    .past = { $part } fue el cuello de botella, con una carga que llegó al { $load } %: era la alternativa a { $primary }, cuyas llamadas fallaban.
design-queueing = Una ráfaga de llamadas ha agotado los workers de { $part }, aunque su carga media es solo del { $load } %.
    .past = Una ráfaga de llamadas agotó los workers de { $part }, aunque su carga media en ese segundo era solo del { $load } %.
design-queueing-cpu = Una ráfaga de llamadas ha tenido que esperar la CPU de { $part }, aunque su carga media es solo del { $load } %.
    .past = Una ráfaga de llamadas tuvo que esperar la CPU de { $part }, aunque su carga media en ese segundo era solo del { $load } %.
design-few-workers = { $part } es el cuello de botella: tiene muy pocos workers. Pasan el { $share } % del tiempo esperando a { $target }, que no está sobrecargado.
    .past = { $part } fue el cuello de botella: tenía muy pocos workers. Pasaban el { $share } % del tiempo esperando a { $target }, que no estaba sobrecargado.
design-node-full = { $part } es el cuello de botella: las llamadas hacen cola en { $node }, aunque otros nodos tienen workers libres.
    .past = { $part } fue el cuello de botella: las llamadas hacían cola en { $node }, aunque otros nodos tenían workers libres.
design-pods-full = { $part } es el cuello de botella: algunos de sus { $pods } pods están llenos, y las llamadas esperan allí mientras otros tienen workers libres.
    .past = { $part } fue el cuello de botella: algunos de sus { $pods } pods estaban llenos, y las llamadas esperaban allí mientras otros tenían workers libres.
design-cache-misses = { $part } es el cuello de botella: recibe las consultas que fallan en { $cache }, cuya tasa de aciertos es solo del { $hits } %.
    .past = { $part } fue el cuello de botella: recibía las consultas que fallaban en { $cache }, cuya tasa de aciertos era solo del { $hits } % en el peor momento.
design-disk-saturated = { $part } es el cuello de botella: el disco de { $node } está ocupado el { $load } % del tiempo, y las escrituras tienen que esperar.
    .past = { $part } fue el cuello de botella: el disco de { $node } llegó a estar ocupado el { $load } % del tiempo, y las escrituras tuvieron que esperar.
design-consumer-behind = { $part } es el cuello de botella: no sigue el ritmo de { $queue }, y los mensajes pendientes ya son { $count }.
    .past = { $part } fue el cuello de botella: no siguió el ritmo de { $queue }, y los mensajes pendientes llegaron a { $count }.
design-consumer-uneven = { $part } es el cuello de botella: { $node } no da abasto con su parte de { $queue }, aunque otras instancias tienen workers libres. Mensajes pendientes: { $count }.
    .past = { $part } fue el cuello de botella: { $node } no daba abasto con su parte de { $queue }, aunque otras instancias tenían workers libres. Los mensajes pendientes llegaron a { $count }.
design-catching-up = { $part } se está poniendo al día con { $queue }. Los mensajes pendientes han bajado a { $count }.
    .past = { $part } seguía procesando los mensajes pendientes de { $queue }.
design-slow = { $part } es la causa: { $node } tarda { $time } en un trabajo que debería llevar { $usual }.
    .past = { $part } fue la causa: en el peor momento, { $node } tardaba de media { $time } en un trabajo que debería llevar { $usual }.
design-slow-part =
    { $percentile ->
        [lower] { $part } es la causa: tarda { $time } en un trabajo que debería llevar { $usual }. Su p99 no incluye el trabajo inacabado o abandonado.
       *[consistent] { $part } es la causa: tarda { $time } en un trabajo que debería llevar { $usual }.
    }
    .past = { $part } fue la causa: en el peor momento, tardaba de media { $time } en un trabajo que debería llevar { $usual }.
design-down = { $part } es la causa: { $count } de sus { $nodes } { $unit ->
            [instances] instancias
           *[other] nodos
        } { $count ->
            [one] está
           *[other] están
        } { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
    .past = { $part } fue la causa: { $count } de sus { $nodes } { $unit ->
            [instances] instancias
           *[other] nodos
        } { $count ->
            [one] estaba
           *[other] estaban
        } { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
design-stopped = { $part } es la causa: { $unit ->
            [instances] todas sus instancias
           *[other] todos sus nodos
        } están { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
    .past = { $part } fue la causa: { $unit ->
            [instances] todas sus instancias
           *[other] todos sus nodos
        } estaban { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
design-only-node-down = { $part } es la causa: está { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
    .past = { $part } fue la causa: estaba { $kind ->
            [pause] en pausa
           *[other] fuera de servicio
        }.
design-cut-off = { $part } es la causa: una partición de red ha separado { $count } de sus { $nodes } { $unit ->
            [instances] instancias
           *[other] nodos
        } de { $lost ->
            [one] { $peer }
           *[other] { $peers } y { $peer }
        }.
    .past = { $part } fue la causa: una partición de red separó { $count } de sus { $nodes } { $unit ->
            [instances] instancias
           *[other] nodos
        } de { $lost ->
            [one] { $peer }
           *[other] { $peers } y { $peer }
        }.
design-isolated = { $part } es la causa: una partición de red lo ha separado de { $lost ->
            [one] { $peer }
           *[other] { $peers } y { $peer }
        }.
    .past = { $part } fue la causa: una partición de red lo separó de { $lost ->
            [one] { $peer }
           *[other] { $peers } y { $peer }
        }.
design-cut-from = La red es la causa: hay enlaces cortados entre { $peer } y { $part }.
    .past = La red fue la causa: había enlaces cortados entre { $peer } y { $part }.
design-cut-inside = La red es la causa: hay enlaces cortados entre los nodos de { $part }.
    .past = La red fue la causa: había enlaces cortados entre los nodos de { $part }.
design-slow-link = La red es la causa: los mensajes entre { $peer } y { $part } tardan mucho más de lo habitual.
    .past = La red fue la causa: los mensajes entre { $peer } y { $part } tardaban mucho más de lo habitual.
design-distant = La distancia a { $part } es la causa: las llamadas van a { $node }, que está a { $latency } de { $peer }. Las llamadas a { $part } tardan de media { $time } en lugar de los { $usual } de antes.
    .past = La distancia a { $part } fue la causa: las llamadas iban a { $node }, que está a { $latency } de { $peer }. En el peor momento, las llamadas a { $part } tardaban de media { $time } en lugar de los { $usual } de antes.
design-disk-stalled = { $part } es la causa: el disco está bloqueado en { $count } de sus nodos.
    .past = { $part } fue la causa: el disco se bloqueó en { $count } de sus nodos.
design-disk-full = { $part } es la causa: el disco está lleno en { $count } de sus nodos.
    .past = { $part } fue la causa: el disco estaba lleno en { $count } de sus nodos.
design-shut-down = { $part } es la causa: { $count } de sus nodos se { $count ->
            [one] ha
           *[other] han
        } detenido por tener el disco lleno.
    .past = { $part } fue la causa: { $count } de sus nodos se { $count ->
            [one] detuvo
           *[other] detuvieron
        } por tener el disco lleno.
design-two-outages = { $part } es la causa: ha sufrido { $kind ->
            [crash] una caída
            [pause] una pausa
            [partition] una partición de red
            [stall] un disco bloqueado
           *[full] un disco lleno
        } y { $other ->
            [crash] una caída
            [pause] una pausa
            [partition] una partición de red
            [stall] un disco bloqueado
            [delay] una red lenta
            [overload] una sobrecarga
           *[full] un disco lleno
        }. No está claro cuál de los dos problemas causa el daño.
    .past = { $part } fue la causa: sufrió a la vez { $kind ->
            [crash] una caída
            [pause] una pausa
            [partition] una partición de red
            [stall] un disco bloqueado
           *[full] un disco lleno
        } y { $other ->
            [crash] una caída
            [pause] una pausa
            [partition] una partición de red
            [stall] un disco bloqueado
            [delay] una red lenta
            [overload] una sobrecarga
           *[full] un disco lleno
        }. No está claro cuál de los dos problemas causó el daño.
design-leaderless = { $part } es la causa: su líder falló y ninguna réplica ha tomado el relevo.
    .past = { $part } fue la causa: su líder había fallado y ninguna réplica había tomado el relevo.
design-recovering = { $part } es la causa: aún se está recuperando de una caída.
design-session-wait = { $part } es la causa: tras su caída, { $queue } espera el timeout de sesión (member_session) de { $value } antes de reasignar las particiones.
    .past = Cuando una instancia de { $part } se cae, { $queue } espera el timeout de sesión (member_session) de { $value } antes de reasignar sus particiones.
design-worker-down = { $cluster } tiene { $count } de { $nodes } nodos worker caídos, lo que afecta a las llamadas a { $part }.
    .past = { $cluster } tenía { $count } de { $nodes } nodos worker caídos, lo que afectó a las llamadas a { $part }.
design-no-pods = { $part } es la causa: no tiene pods en ejecución.
    .past = { $part } fue la causa: no tenía pods en ejecución.
design-pods-unreachable = El { $errors } % de las llamadas a { $part } falla porque van a pods que terminan o no están listos.
    .past = Las llamadas a { $part } fallaron porque iban a pods que terminaban o no estaban listos.
design-pods-rollout = Durante un rollout, el { $errors } % de las llamadas a { $part } falla porque van a pods que terminan o no están listos.
    .past = Durante un rollout, las llamadas a { $part } fallaron porque iban a pods que terminaban o no estaban listos.
design-failing = { $part } es la causa: falla el { $errors } % de sus llamadas, aunque todos sus nodos están en marcha.
    .past = { $part } fue la causa: sus llamadas fallaban, aunque todos sus nodos estaban en marcha.
design-error-rate = { $part } es la causa: falla el { $errors } % de sus llamadas. Su error_rate es { $value }.
    .past = { $part } fue la causa: sus llamadas fallaban por su error_rate de { $value }.
design-declining = { $part } es la causa: falla el { $errors } % de sus llamadas. Rechaza algunas peticiones porque su decline_share es { $value }.
    .past = { $part } fue la causa: rechazó algunas peticiones porque su decline_share es { $value }.
design-declining-retried = { $part } rechaza algunos mensajes (decline_share: { $value }). { $service } intenta cada uno { $attempts } veces, así que en el último segundo falló el { $errors } % de las llamadas.
    .past = { $part } rechazó algunos mensajes (decline_share: { $value }), y { $service } intentó cada uno { $attempts } veces.
design-declined-redelivered = { $part } ha rechazado { $count } { $count ->
        [one] pedido, que se entrega a { $service } una y otra vez y nunca podrá completarse.
       *[other] pedidos, que se entregan a { $service } una y otra vez y nunca podrán completarse.
    }
    .past = Los pedidos que { $part } había rechazado se entregaban a { $service } una y otra vez, { $count ->
        [one] de uno en uno
       *[other] hasta { $count } a la vez
    }, y nunca podían completarse.
design-compensated-retried = Los pedidos que fallaron en { $part } se han compensado, así que { $target } rechaza cada nuevo intento con la misma clave de idempotencia.
    .past = Los pedidos que fallaron en { $part } se compensaron, así que { $target } rechazó cada nuevo intento con la misma clave de idempotencia.
design-tolerated = Falla el { $errors } % de las llamadas a { $part }, pero las peticiones se completan sin ellas.
design-breaker = { $part } es la causa: sus llamadas fallaron y ahora un circuit breaker abierto las rechaza de inmediato.
    .past = { $part } fue la causa: sus llamadas habían fallado, así que un circuit breaker abierto las rechazaba de inmediato.
design-breaker-elsewhere = { $part } es la causa: hizo fallar las llamadas a { $target } y ahora un circuit breaker abierto las rechaza de inmediato.
    .past = { $part } fue la causa: había hecho fallar las llamadas a { $target }, así que un circuit breaker abierto las rechazaba de inmediato.
design-breaker-after-start = Un circuit breaker abierto rechaza las llamadas a { $target }. Se abrió porque { $part } aún no estaba listo al empezar la ejecución.
    .past = Un circuit breaker abierto rechazaba las llamadas a { $target }. Se había abierto porque { $part } aún no estaba listo al empezar la ejecución.
design-breaker-unclear = Un circuit breaker abierto rechaza las llamadas a { $target }. No está claro por qué fallaron las llamadas que lo abrieron.
    .past = Un circuit breaker abierto rechazaba las llamadas a { $target }. No está claro por qué habían fallado las llamadas que lo abrieron.
design-timeouts = Las llamadas a { $part } agotan su timeout, aunque no está sobrecargado. Tarda { $time } de media: o es muy lento, o el timeout es muy corto.
    .past = Las llamadas a { $part } agotaron su timeout, aunque no estaba sobrecargado. Tardaba { $time } de media: o es muy lento, o el timeout es muy corto.
design-caller-timeout = Las llamadas a { $part } agotan el timeout de { $timeout } de { $caller }, aunque { $part } no está sobrecargado. Tarda { $time } de media: o es muy lento, o el timeout es muy corto.
    .past = Las llamadas a { $part } agotaron el timeout de { $timeout } de { $caller }, aunque { $part } no estaba sobrecargado. Tardaba { $time } de media: o es muy lento, o el timeout es muy corto.
design-caller-timeout-tail = Las llamadas a { $part } agotan el timeout de { $timeout } de { $caller }, aunque { $part } no está sobrecargado. Tarda { $time } de media, pero algunas respuestas tardan más que el timeout.
    .past = Las llamadas a { $part } agotaron el timeout de { $timeout } de { $caller }, aunque { $part } no estaba sobrecargado. Tardaba { $time } de media, pero algunas respuestas tardaban más que el timeout.
design-unanswered = Las llamadas a { $part } no reciben respuesta dentro del timeout de { $timeout } de { $caller }, aunque { $part } no está caído ni sobrecargado.
    .past = Las llamadas a { $part } no recibían respuesta dentro del timeout de { $timeout } de { $caller }, aunque { $part } no estaba caído ni sobrecargado.
design-limit-rejects = { $part } es el cuello de botella: rechaza las llamadas que superan su { $setting } de { $value }, aunque { $service } no está sobrecargado.
    .past = { $part } fue el cuello de botella: rechazaba las llamadas que superaban su { $setting } de { $value }, aunque { $service } no estaba sobrecargado.
design-limit-queues = { $part } es el cuello de botella: su maxconn de { $value } por instancia hace esperar a las llamadas, aunque { $service } no está sobrecargado. En su cola hay { $count }.
    .past = { $part } fue el cuello de botella: su maxconn de { $value } por instancia hacía esperar a las llamadas, aunque { $service } no estaba sobrecargado.{ $count ->
            [0] {""}
           *[other] {" "}En su cola hubo hasta { $count }.
        }
design-limit-queues-too-long = { $part } es el cuello de botella: su maxconn de { $value } por instancia hace esperar a las llamadas, que agotan el timeout de { $timeout } de { $caller }, aunque { $service } no está sobrecargado. En su cola hay { $count }.
    .past = { $part } fue el cuello de botella: su maxconn de { $value } por instancia hacía esperar a las llamadas, que agotaban el timeout de { $timeout } de { $caller }, aunque { $service } no estaba sobrecargado.{ $count ->
            [0] {""}
           *[other] {" "}En su cola hubo hasta { $count }.
        }
design-limit-overflows = { $part } es el cuello de botella: su maxconn de { $maxconn } por instancia hace esperar a las llamadas, que fallan por su { $setting } de { $value }, aunque { $service } no está sobrecargado.
    .past = { $part } fue el cuello de botella: su maxconn de { $maxconn } por instancia hacía esperar a las llamadas, que fallaban por su { $setting } de { $value }, aunque { $service } no estaba sobrecargado.
design-limit-expires = { $part } es la causa: su { $setting } de { $value } vence antes de que { $service } responda, aunque { $service } no está caído ni sobrecargado.
    .past = { $part } fue la causa: su { $setting } de { $value } vencía antes de que { $service } respondiera, aunque { $service } no estaba caído ni sobrecargado.
design-limit-ejects = { $part } es la causa: su { $setting } de { $value } venció, así que ha sacado de la rotación todas las instancias de { $service }, aunque están en marcha.
    .past = { $part } fue la causa: su { $setting } de { $value } venció, así que sacó de la rotación todas las instancias de { $service }, aunque estaban en marcha.
design-no-backend = { $part } rechaza llamadas porque sus health checks mantienen todas las instancias de { $service } fuera de la rotación.
    .past = { $part } rechazaba llamadas porque sus health checks mantenían todas las instancias de { $service } fuera de la rotación.
design-limit-throttles = { $part } es el cuello de botella: limita las llamadas que superan su { $setting } de { $value } o la capacidad fija de una partición.
    .past = { $part } fue el cuello de botella: limitaba las llamadas que superaban su { $setting } de { $value } o la capacidad fija de una partición.
design-limit-connections = { $part } es el cuello de botella: rechaza conexiones nuevas, porque los pools de sus clientes ya ocupan su { $setting } de { $value }{ $reserved ->
        [0] .
       *[other] , salvo una reserva de { $reserved } para superusuarios.
    }
    .past = { $part } fue el cuello de botella: rechazaba conexiones nuevas, porque los pools de sus clientes ya ocupaban su { $setting } de { $value }{ $reserved ->
        [0] .
       *[other] , salvo una reserva de { $reserved } para superusuarios.
    }
design-pools-exceed-limit = Los pools que se conectan a { $part } pueden mantener { $count } conexiones, pero su max_connections es { $value }{ $reserved ->
        [0] .
       *[other] , incluida una reserva de { $reserved } para superusuarios.
    } Los pools que se llenan aun estando inactivos, como los de HikariCP por defecto, serían rechazados con cualquier carga. Baja pool_size o sube max_connections.
design-connections-all-reserved = { $part } no arrancaría, porque superuser_reserved_connections debe ser menor que su max_connections de { $value }. En esta ejecución, los servicios reciben una conexión.
design-limit-abandons-writes = { $part } es la causa: su { $setting } de { $value } vence antes de que las escrituras se repliquen.
    .past = { $part } fue la causa: su { $setting } de { $value } vencía antes de que las escrituras se replicaran.
design-limit-or-outage = Las llamadas a { $part } fallan por su { $setting } de { $value }. No está claro si ese valor es demasiado bajo o si se debe a la caída de un seguidor.
    .past = Las llamadas a { $part } fallaban por su { $setting } de { $value }. No está claro si ese valor era demasiado bajo o si se debía a la caída de un seguidor.
design-limit-no-leader = { $part } es la causa: no tiene líder, aunque todos sus nodos están en marcha. Conviene revisar su parámetro { $setting }, que es { $value }.
    .past = { $part } fue la causa: no tenía líder, aunque todos sus nodos estaban en marcha. Conviene revisar su parámetro { $setting }, que es { $value }.
design-limit-blocks = { $part } es el cuello de botella: ha alcanzado su límite { $setting } de { $value }, y la alarma bloquea a los publicadores.
    .past = { $part } fue el cuello de botella: alcanzó su límite { $setting } de { $value }, y la alarma bloqueó a los publicadores.
design-limit-batches = { $part } es el cuello de botella: con su { $setting } de { $value }, { $service } obtiene muy pocos mensajes a la vez para mantener ocupados sus workers.
    .past = { $part } fue el cuello de botella: con su { $setting } de { $value }, { $service } obtenía muy pocos mensajes a la vez para mantener ocupados sus workers.
design-limit-redelivers = { $part } es la causa: su { $setting } de { $value } vence antes de que { $service } termine sus mensajes, así que se entregan de nuevo.
    .past = { $part } fue la causa: su { $setting } de { $value } vencía antes de que { $service } terminara sus mensajes, así que se entregaban de nuevo.
design-delayed = Las llamadas a { $part } tardan { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en lugar de los { $usual } habituales. No está sobrecargado, así que el retraso puede estar en él o en la red.
    .past = En el peor momento, las llamadas a { $part } tardaban { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en lugar de los { $usual } habituales. No estaba sobrecargado, así que el retraso pudo estar en él o en la red.
design-delayed-in-transit = La red es la causa: las llamadas a { $part } pasan { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en tránsito en lugar de los { $usual } habituales.
    .past = La red fue la causa: en el peor momento, las llamadas a { $part } pasaban { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en tránsito en lugar de los { $usual } habituales.
design-delayed-behind = Las llamadas a { $part } a través de { $router } pasan { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en tránsito en lugar de los { $usual } habituales. No está claro en qué lado de { $router } se retrasan.
    .past = En el peor momento, las llamadas a { $part } a través de { $router } pasaban { $bound ->
            [lower] al menos { $time }
           *[none] { $time }
        } en tránsito en lugar de los { $usual } habituales. No está claro en qué lado de { $router } se retrasaban.
design-backlog = Los mensajes pendientes en { $queue } ya son { $count }, aunque { $part } tiene workers libres. La causa no está clara.
    .past = Los mensajes pendientes en { $queue } llegaron a { $count }, aunque { $part } tenía workers libres. La causa no está clara.
design-starting = { $part } aún no está listo.
    .past = Al empezar la ejecución, { $part } aún no estaba listo.
design-timeouts-after-start = Las llamadas a { $target } que empezaron antes de que { $part } estuviera listo agotan su timeout.
    .past = Las llamadas a { $target } que empezaron antes de que { $part } estuviera listo agotaron su timeout.
design-unclear = Algunas llamadas fallan o son lentas, pero los datos no señalan a un componente concreto.
    .past = Algunas llamadas fallaron o fueron lentas, pero los datos no señalan a un componente concreto.
design-job-behind = { $part } es el cuello de botella: el job no sigue el ritmo de su entrada.
    .past = { $part } fue el cuello de botella: el job no siguió el ritmo de su entrada.
design-job-failed = El job de { $part } ha fallado y no se reiniciará, así que su entrada se acumula.{ $reason ->
            [refused] {" "}Falló porque { $topic } rechazaba su timeout de transacción de { $value }, que supera el transaction_max de { $limit }.
            [transaction] {" "}Falló porque su timeout de transacción de { $value } vencía antes de que un checkpoint confirmara la transacción.
            [checkpoint] {" "}Falló porque un checkpoint tardó más que su checkpoint_timeout de { $value }.
            [heartbeat] {" "}Falló porque su heartbeat_timeout de { $value } vencía entre dos heartbeats.
           *[unknown] {""}
        }
    .past = El job de { $part } falló y no se reinició por sí solo, así que su entrada se acumuló.{ $reason ->
            [refused] {" "}Falló porque { $topic } rechazaba su timeout de transacción de { $value }, que supera el transaction_max de { $limit }.
            [transaction] {" "}Falló porque su timeout de transacción de { $value } vencía antes de que un checkpoint confirmara la transacción.
            [checkpoint] {" "}Falló porque un checkpoint tardó más que su checkpoint_timeout de { $value }.
            [heartbeat] {" "}Falló porque su heartbeat_timeout de { $value } vencía entre dos heartbeats.
           *[unknown] {""}
        }
design-job-restarts = { $part } es la causa: su job ha fallado y se ha reiniciado { $restarts ->
            [one] una vez
           *[other] { $restarts } veces
        }{ $reason ->
            [refused] {" "}porque { $topic } rechaza su timeout de transacción de { $value }, que supera el transaction_max de { $limit }.
            [transaction] {" "}porque su timeout de transacción de { $value } vence antes de que un checkpoint confirme la transacción.
            [checkpoint] {" "}porque un checkpoint tardó más que su checkpoint_timeout de { $value }.
            [heartbeat] {" "}porque su heartbeat_timeout de { $value } vence entre dos heartbeats.
           *[unknown] , aunque todos sus nodos están en marcha.
        }
    .past = { $part } fue la causa: su job falló y se reinició { $restarts ->
            [one] una vez
           *[other] { $restarts } veces
        }{ $reason ->
            [refused] {" "}porque { $topic } rechazaba su timeout de transacción de { $value }, que supera el transaction_max de { $limit }.
            [transaction] {" "}porque su timeout de transacción de { $value } vencía antes de que un checkpoint confirmara la transacción.
            [checkpoint] {" "}porque un checkpoint tardó más que su checkpoint_timeout de { $value }.
            [heartbeat] {" "}porque su heartbeat_timeout de { $value } vencía entre dos heartbeats.
           *[unknown] , aunque todos sus nodos estaban en marcha.
        }
design-job-checkpoints-expire = { $part } es la causa: sus checkpoints tardan más que su checkpoint_timeout de { $value }, así que sus resultados no se confirman.
    .past = { $part } fue la causa: sus checkpoints tardaban más que su checkpoint_timeout de { $value }, así que sus resultados no se confirmaban.
design-job-no-checkpoints = { $part } es la causa: su checkpoint_interval es 0, así que su sink transaccional nunca confirma sus resultados.
    .past = { $part } fue la causa: su checkpoint_interval es 0, así que su sink transaccional nunca confirmó sus resultados.
design-incident-period = Los efectos duraron de { $from } s a { $to } s.
design-incident-no-failures = Los efectos duraron de { $from } s a { $to } s, pero no falló ninguna petición.
design-incident-failures = Los efectos duraron de { $from } s a { $to } s, y por ello { $count ->
            [one] falló { $count } petición
           *[other] fallaron { $count } peticiones
        }.
design-incident-ongoing = Los efectos empezaron a los { $from } s y continuaban a los { $to } s.
design-incident-ongoing-no-failures = Los efectos empezaron a los { $from } s y continuaban a los { $to } s, pero no falló ninguna petición.
design-incident-ongoing-failures = Los efectos empezaron a los { $from } s y continuaban a los { $to } s. Por ello { $count ->
            [one] falló { $count } petición
           *[other] fallaron { $count } peticiones
        }.
design-consequence = Eso provocó { $cause ->
            [overload] una sobrecarga de { $part }
            [timeouts] timeouts en { $part }
           *[other] un atasco en un límite de { $part }
        }.
design-healthy-after-start = Después no hubo ningún cuello de botella.
design-second-incident = La causa de otro incidente fue { $cause ->
            [down] una caída de { $part }
            [partition] una partición de red que afectó a { $part }
            [disk] un problema de disco en { $part }
            [slow] la lentitud de { $part }
            [overload] una sobrecarga de { $part }
            [errors] una serie de errores de { $part }
            [timeouts] una serie de timeouts en las llamadas a { $part }
            [delay] un retraso en las llamadas a { $part }
            [limit] un límite de { $part }
            [restarts] una serie de reinicios del job de { $part }
            [checkpoints] la falta de checkpoints en { $part }
            [startup] el tiempo que { $part } tardó en estar listo
           *[other] una combinación de fallos en { $part }
        }.
design-more-incidents =
    { $count ->
        [one] Hubo { $count } incidente más.
       *[other] Hubo { $count } incidentes más.
    }
design-run-failures = En esta ejecución { $count ->
            [one] falló { $count } petición
           *[other] fallaron { $count } peticiones
        }, el { $share } % de las terminadas.
design-run-warm-up = Los recuentos excluyen las peticiones que empezaron durante el calentamiento de { $time }.
design-skipped-reset = { $part } se saltó { $count } { $count ->
            [one] mensaje
           *[other] mensajes
        } de { $queue }, porque un consumidor sin offset confirmado empieza al final de su partición (el valor predeterminado de Kafka, auto.offset.reset=latest).
design-skipped-remedy = Para confirmar tras cada poll en vez de cada 5 s, pon el parámetro commits de { $queue } en «after».
design-skipped-committed = { $part } se saltó { $count } { $count ->
            [one] mensaje
           *[other] mensajes
        } de { $queue }, porque confirma los offsets antes de procesar y se interrumpió. Para evitarlo, pon el parámetro commits de { $queue } en «after».
design-skipped-or-lost = { $part } nunca procesó { $count } { $count ->
            [one] mensaje
           *[other] mensajes
        } que { $queue } había confirmado. O bien { $queue } perdió datos en una caída, o bien un consumidor continuó en un offset posterior.
design-run-latency = Las peticiones pasaron cerca del { $share } % de su tiempo en llamadas a { $part }.
design-run-slow-disk = Las peticiones pasaron cerca del { $share } % de su tiempo en llamadas a { $part }, cuyo disco es lento: cada sincronización tarda cerca de { $time }.
design-assumes-latency = Cada mensaje tarda de 5 a 15 ms, el valor predeterminado de un archivo. Para un solo centro de datos, pon network.latency en 500us, como hace el editor.
design-assumes-manual-failover = { $part } no tiene failover automático, el valor predeterminado de un archivo. Para que una réplica tome el relevo, pon su parámetro failover en timeout, como hace el editor.

design-series-calls = Llamadas entre componentes
design-series-retries = Reintentos
design-series-queued = Peticiones en cola
design-series-hit-rate = Tasa actual de aciertos de la caché
    .unit = %
design-series-charged-twice = Pedidos cobrados más de una vez
design-series-unshipped = Pedidos pagados sin enviar
design-series-stale-reads = Aciertos obsoletos
value-outbox-rows = Eventos que quedan en el outbox
chart-calls = Llamadas entre componentes
chart-findings = Problemas de extremo a extremo
design-lane-bottleneck = Cuello de botella

design-promise-charged-once = A ningún cliente se le cobra dos veces un pedido.
design-promise-paid-shipped = Todo pedido pagado se envía o se reembolsa.
design-promise-fresh-cache = Ninguna entrada de caché sin caducidad se sigue sirviendo 5 s después de sobrescribirse su valor.
design-promise-acknowledged-kept = Ninguna escritura se pierde después de decirle al usuario que tuvo éxito.
invariant-charged-once = un cobro por pedido
invariant-paid-shipped = los pedidos pagados se envían
invariant-fresh-cache = ningún valor queda obsoleto para siempre
breach-design-charged-twice = al cliente se le cobró por segunda vez la petición { $request }
breach-design-unshipped = la petición { $request } se pagó hace { $age }, pero no se ha enviado ni reembolsado
breach-design-stale = la petición { $request } leyó de la caché un valor que se sobrescribió hace { $age } y que nunca caducará

role-design-service = Instancia del servicio
role-design-cache = Servidor de caché
role-design-cdn = Servidor de borde
role-design-global-balancer = Servidor de borde del balanceador global
role-design-api = API externa
design-region-unhealthy =
    { $count ->
        [one] marca { $region } como no disponible tras un health check fallido
       *[other] marca { $region } como no disponible tras { $count } health checks fallidos
    }
design-region-healthy =
    { $count ->
        [one] marca { $region } como disponible tras un health check correcto
       *[other] marca { $region } como disponible tras { $count } health checks correctos
    }
design-purged = purga su caché
design-breaker-opens = abre el circuit breaker del paso { $step } tras { $count } fallos seguidos
design-breaker-closes = cierra el circuit breaker del paso { $step } porque una llamada tuvo éxito

# Texts on the map and the board.
scene-design-board = ¿Cómo va cada componente?
    .view = Para { $who }, «{ $place }» es { $what }.
scene-design-window = en el último segundo
scene-design-rate = Llamadas
scene-design-load = Carga
scene-design-p99 = p99
scene-design-errors = Errores
scene-design-percent = { $value } %
scene-design-bottleneck = cuello de botella
scene-design-legend-bottleneck = El cuello de botella
scene-design-legend-part = Otros componentes
    .spoken = { "" }
scene-design-goodput = Éxitos por segundo
scene-design-charged-twice = Pedidos cobrados de más
scene-design-unshipped = Pagados sin enviar
scene-design-stale-reads = Aciertos obsoletos

# Stream processing.
design-kind-processor = Procesador de flujos
design-job-overdue =
    { $count ->
        [one] { $consumer } lleva más de { $time } esperando el resultado de { $count } registro.
       *[other] { $consumer } lleva más de { $time } esperando los resultados de { $count } registros.
    }
design-step-text = { $part }, paso { $step }: { $text }
design-setting-name = «{ $label }» ({ $id })
design-users-call-nothing = De { $part } no sale ninguna petición, porque el componente no tiene «calls». Indica ahí el componente que debe recibirlas.
design-part-unconnected = { $part } no tiene conexión con otro componente, así que no recibe peticiones.
design-part-unreached = Nada envía peticiones ni mensajes a { $part }, así que tampoco reenvía ninguno.
design-balancer-calls-nothing = { $part } no llama a ningún servicio, así que todas las peticiones fallan.
design-no-regions = { $part } no tiene regiones, así que todas las peticiones fallan.
    .past = { $part } no tenía regiones, así que todas las peticiones fallaban.
design-step-empty-group = Este grupo no tiene pasos.
design-step-other-method = El paso nunca se ejecuta, porque el método HTTP del nombre del endpoint decide si una petición es una lectura o una escritura.
design-ignored-methods = { $setting } no tiene efecto, porque el método HTTP del nombre de cada endpoint decide si una petición es una escritura.
design-ignored-fixed-repeats = { $setting } no tiene efecto, porque no supera el número de repeticiones (repeat).
design-ignored-no-database = { $setting } no tiene efecto, porque ningún paso usa una base de datos.
design-ignored-no-primary = { $setting } no tiene efecto, porque ningún paso usa una base de datos con el ajuste max_connections.
design-ignored-no-open-connections = { $setting } no tiene efecto, porque los pools solo conservan conexiones con un pool_lifetime o con el max_connections de la base de datos.
design-ignored-unlimited-connections = { $setting } no tiene efecto, porque ninguno de sus pasos usa una conexión limitada por pool_size o max_connections.
design-ignored-own-work = { $setting } no tiene efecto, porque cada endpoint tiene su propio tiempo de procesamiento.
design-cdn-calls-nothing = { $part } no tiene origen, así que todas las peticiones fallan.
design-step-no-writes = El paso nunca se ejecuta, porque solo se aplica a las escrituras y los usuarios no envían ninguna.
design-step-no-reads = El paso nunca se ejecuta, porque solo se aplica a las lecturas y los usuarios no envían ninguna.
design-step-no-errors = El paso nunca se ejecuta, porque un paso fallido termina la petición. Pon on_failure en «continue» en un paso anterior.
design-step-unused-lookup = La consulta no ahorra trabajo ni llena la caché, porque ningún paso posterior se ejecuta solo tras un fallo de caché. Pon when en «miss» en el paso que obtiene el valor.
design-ignored-value = { $setting } no tiene efecto mientras { $other } sea { $value }.
design-ignored-all-off = { $setting } no tiene efecto salvo que se active uno de estos ajustes: { $others }.
design-ignored-no-reads = { $setting } no tiene efecto, porque ningún paso lee de este componente.
design-ignored-no-writes = { $setting } no tiene efecto, porque ningún paso escribe en este componente.
design-ignored-only-reads = { $setting } no tiene efecto, porque los usuarios no envían escrituras.
design-ignored-only-writes = { $setting } no tiene efecto, porque los usuarios no envían lecturas.
design-ignored-no-consumer = { $setting } no tiene efecto, porque ningún servicio consume de este componente.
design-ignored-no-publisher = { $setting } no tiene efecto, porque ningún servicio publica en este componente.
design-ignored-no-transactions = { $setting } no tiene efecto, porque ningún job con un sink transaccional escribe en este topic.
design-ignored-one-node = { $setting } no tiene efecto, porque el componente solo tiene un nodo.
design-ignored-keys = { $setting } no tiene efecto, porque las peticiones no llegan a ningún componente que mire sus claves, como una caché o una base de datos.
design-ignored-late-peak = { $setting } no tiene efecto, porque la ejecución termina antes del primer pico (peak_at).
design-ignored-consumer-queue = { $setting } no tiene efecto, porque un consumidor nunca rechaza un mensaje. Los pendientes esperan en el broker.
design-ignored-no-look-aside = { $setting } no tiene efecto, porque ningún paso look_aside usa esta caché.
design-ignored-no-origin = { $setting } no tiene efecto, porque la CDN no tiene origen.
design-ignored-no-shipping = { $setting } no tiene efecto, porque ninguna API externa envía pedidos.
design-ignored-consume = { $setting } no tiene efecto, porque no se aplica a un paso consume. Para reintentar los mensajes fallidos, ajusta max_attempts y retry_delay.
design-ignored-no-effects = { $setting } no tiene efecto, porque solo una API externa con efectos secundarios comprueba la clave, y este paso no llega a ninguna.
design-ignored-nothing-to-undo = { $setting } no tiene efecto, porque un paso que solo lee no tiene nada que deshacer.
design-ignored-lookup-failure = { $setting } no tiene efecto, porque una consulta fallida a la caché siempre cuenta como un fallo de caché.
design-ignored-only-names = { $setting } no tiene efecto, porque solo elige los nombres de las explicaciones. El comportamiento del producto lo fija un preset.
design-ignored-same-for-all = { $setting } no tiene efecto, porque en un diseño todos los nodos tienen el mismo valor.
design-ignored-one-backend = { $setting } no tiene efecto, porque el servicio solo tiene una instancia.
design-ignored-no-ejection = { $setting } no tiene efecto, porque expulsar una sola instancia ya superaría outlier_max_percent.
design-ignored-few-backends = { $setting } no tiene efecto, porque las tasas de éxito solo se comparan entre cinco o más instancias.
design-ignored-algorithm = { $setting } no tiene efecto, porque este algoritmo de balanceo no usa el ajuste. El algoritmo least_connections sí.
design-ignored-own-keys = { $setting } no tiene efecto, porque en un diseño son los usuarios quienes eligen las claves.
design-ignored-no-new-nodes = { $setting } no tiene efecto, porque ningún nodo puede unirse a un componente de un diseño.
design-ignored-no-deletes = { $setting } no tiene efecto, porque ningún paso de un diseño borra una fila.
design-ignored-no-database-probe = { $setting } no tiene efecto, porque ninguna sonda consulta la base de datos.
design-job-no-input = { $job } no tiene entrada, así que no hace nada. Conéctale un componente Kafka.
design-job-transaction-timeout = { $topic } aborta las transacciones tras { $timeout }, pero { $job } mantiene cada una abierta hasta su siguiente checkpoint. Acorta el intervalo entre checkpoints o aumenta transaction.timeout.ms.
design-promise-exactly-once-end-to-end = El consumidor de los resultados recibe cada registro confirmado exactamente una vez.
invariant-exactly-once-end-to-end = exactamente una vez de extremo a extremo
judge-exactly-once-end-to-end = Exactamente una vez de extremo a extremo
breach-design-counted-twice = el consumidor recibió un segundo resultado que cuenta el registro de la petición { $request }
breach-design-redelivered = el consumidor volvió a su offset confirmado y procesó de nuevo el resultado de la petición { $request }
breach-design-missing = el registro de la petición { $request } se confirmó, pero el consumidor ha recibido resultados posteriores de su clave sin él
scene-design-records = ¿Dónde está cada registro?
scene-design-record-number = Número de registro
    .entries = { $count ->
        [one] el registro { $first }
       *[other] los registros { $first } a { $last }
    }
scene-design-published = publicados
scene-design-read = leídos
scene-design-received = recibidos
scene-design-reread-note = releídos: { $count }
scene-design-duplicates-note = duplicados: { $count }
scene-design-missing-note = perdidos: { $count }
scene-design-waiting-note = { $count } en espera
scene-design-legend-once = Procesado una vez
scene-design-legend-reread = Releído tras un reinicio
scene-design-legend-duplicate = Recibido dos veces
scene-design-duplicates = Duplicados
scene-design-missing = Nunca recibidos
    .log = { $who } no ha recibido { $place }.
