# Errors in a scenario or in an edit to a run. Each is a lowercase clause that follows the path of a field.

problem-other = { $why }
problem-missing = este campo es obligatorio

## The document as a whole

problem-bytes = el documento es demasiado grande ({ $size } bytes)
problem-syntax = JSON no válido en la línea { $line }, columna { $column }
problem-blank = el documento está vacío
problem-yaml = esto parece YAML, pero aquí se necesita JSON; para usar YAML, ábrelo como archivo
problem-fence = la línea { $line } delimita un bloque de código Markdown; deja solo el JSON que hay dentro
problem-open-comment = el comentario que empieza en la línea { $line }, columna { $column } nunca se cierra con */
problem-hash-comment = el comentario de la línea { $line }, columna { $column } empieza con #; usa // en su lugar
problem-quotes = la línea { $line }, columna { $column } tiene comillas de otro tipo; JSON necesita comillas dobles rectas (")
problem-no-object = un escenario debe ser un objeto JSON
problem-deep = las listas y los objetos tienen demasiados niveles
problem-version = esta versión del formato no es válida
problem-newer-version = la versión { $version } del formato necesita un netsplit más reciente; este admite hasta la versión { $here }

## Values

problem-is-value = { $value } no es válido aquí
problem-is-number = el número { $value } no es válido aquí
problem-is-text = la cadena «{ $value }» no es válida aquí
problem-is-list = esta lista no es válida aquí
problem-is-object = un objeto no es válido aquí
problem-range = { $value } está fuera del rango permitido
problem-simulated-range = { $value } está fuera del rango que netsplit simula
problem-zero = 0 no significa lo mismo en el producto real que en este modelo; para usar el significado del modelo, define «{ $name }»
problem-entries = la lista no puede tener longitud { $size }
problem-long = el texto es demasiado largo
problem-empty = el nombre está vacío
problem-percentiles = indica "{ $name }" y exactamente un percentil superior
problem-falls = los cuantiles deben estar en orden ascendente
problem-below = «max» es menor que «min»

## Names. $what is one of the "problem-a-…" nouns below.

problem-unknown = no se conoce «{ $name }» ({ $what })
problem-not-modeled = no se conoce «{ $name }» (parámetro); no está modelado con este nombre
problem-directive-unmodeled = «{ $name }» existe en { $product }, pero netsplit no lo modela
problem-directive-unmodeled-near = «{ $name }» existe en { $product }, pero netsplit no lo modela; el ajuste más parecido es «{ $near }»
problem-directive-ambiguous = varios bloques tienen un ajuste llamado «{ $name }»; añade el nombre del bloque
problem-directive-algorithm = «{ $name }» no se aplica al algoritmo «{ $algorithm }»
problem-directive-conflict = otro ajuste da a «{ $name }» un valor distinto
problem-directive-one-node = estos ajustes eligen un algoritmo, que es el mismo para todos los nodos; muévelos a «params»
problem-unknown-near = no se conoce «{ $name }» ({ $what }); ¿quieres decir «{ $near }»?
problem-newer = «{ $name }» ({ $what }) necesita un netsplit más reciente
problem-set-twice = «{ $name }» ya está definido por «{ $first }»
problem-no-node = no hay ningún nodo «{ $name }»
problem-no-node-near = no hay ningún nodo «{ $name }»; ¿quieres decir «{ $near }»?
problem-a-field = campo
problem-a-parameter = parámetro
problem-a-choice = opción
problem-a-pattern = patrón
problem-an-algorithm = algoritmo
problem-a-preset = preajuste
problem-a-role = rol
problem-a-part = componente
problem-an-endpoint = endpoint
problem-a-system = sistema
problem-a-step = tipo de paso
problem-a-zone = zona
problem-a-button = botón
problem-a-number = número
problem-a-chart = gráfico
problem-a-story = historia
problem-a-board = panel
problem-a-true-series = serie real
problem-a-branch = rama
problem-a-promise = garantía
problem-a-grade = resultado
problem-an-event = evento
problem-an-action = acción
problem-an-operation = operación
problem-a-tool = herramienta
problem-a-fault = tipo de fallo
problem-a-message = tipo de mensaje
problem-a-distribution = distribución

## Zones, links and the workload

problem-zone-twice = ya hay otra zona con este nombre
problem-placed = este nodo ya está en una zona
problem-one-end = un enlace debe conectar dos nodos distintos
problem-bucket-order = los límites de los buckets deben ser positivos y crecientes
problem-rule-count = hay { $size } reglas en total
problem-alert-field = solo una regla de alerta puede tener este campo
problem-label-name = este nombre no está permitido
problem-rule-kind = una regla debe ser una regla de alerta o una recording rule
problem-stop = la carga termina antes de empezar
problem-warm-up = el calentamiento abarca toda la ejecución, así que no se mediría nada
problem-no-rate = una carga en bucle abierto necesita una tasa de peticiones

## Faults, actions and branches. $kind is the id of a fault or action, such as "crash".

problem-no-twins = este sistema no puede tener nodos bizantinos
problem-twin-target = solo un servidor indicado por su nombre puede ser bizantino
problem-twin-twice = este servidor ya es bizantino
problem-at-once = «{ $kind }» es instantáneo, así que no puede tener duración
problem-aim = «{ $kind }» no admite «{ $name }» como objetivo
problem-no-target = «{ $kind }» necesita un objetivo
problem-targets = «{ $name }» ya define el objetivo de este fallo
problem-named = este nodo aparece más de una vez
problem-no-one = «{ $kind }» no admite un nodo
problem-exists = { $name } ya existe al empezar la ejecución
problem-branch-twice = ya hay otra rama con este nombre
problem-before-branch = este instante es anterior al inicio de la rama

## Breakpoints, story moments and lessons

problem-places = una condición necesita exactamente un disparador
problem-needs = este campo es obligatorio con «{ $name }»
problem-alone = este campo no se puede usar con «{ $name }»
problem-one-way = una condición sobre una métrica necesita «above» o «below», pero no ambos
problem-when = un momento necesita un instante o una condición, pero no ambos
problem-order = este momento ocurre antes que el anterior
problem-decisive = ya hay un momento anterior marcado como decisivo
problem-over-by-then = la ejecución termina antes de que empiece este paso
problem-no-answer = ninguna respuesta está marcada como correcta

## Designs

problem-design-both = un escenario tiene «system» o «systems», pero no ambos
problem-design-name = «{ $name }» debe empezar por una letra minúscula y contener solo minúsculas, dígitos, guiones bajos y guiones interiores
problem-design-reserved = el nombre «{ $name }» está reservado
problem-design-name-twice = ya hay otro componente con este nombre
problem-design-system = «{ $name }» puede ejecutarse por separado, pero no como componente de un diseño
problem-design-similar = «{ $name }» no se simula. El tipo de componente más parecido es «{ $nearest }»
problem-design-field = un componente de tipo «{ $system }» no tiene «{ $name }»
problem-design-in-params = «{ $name }» es un parámetro, así que va dentro de «params»
problem-design-beside-params = «{ $name }» es un campo del componente, así que va junto a «params», no dentro
problem-design-service-calls = un servicio no tiene «calls»; añade un paso con "do": "call"
problem-design-backends = los backends de un balanceador son las instancias del servicio al que llama, así que define «nodes» en ese servicio
problem-design-controlled = «{ $name }» no se puede definir en un diseño, porque depende de los componentes conectados
problem-design-machine-digit = las máquinas se numeran automáticamente, así que su prefijo no puede terminar en un dígito
problem-design-machine-name = la máquina «{ $name }» tendría el mismo nombre que un componente
problem-design-workload = el tráfico de un diseño procede de sus usuarios, así que define esto en un componente «users»
problem-design-operations = un diseño no tiene operaciones programadas, porque sus peticiones proceden de los usuarios
problem-no-clients = este sistema no tiene clientes que puedan enviar operaciones
problem-design-nodes = cada componente de un diseño tiene su propio número de nodos
problem-design-override = un ajuste de un diseño empieza por el nombre de un componente y un punto
problem-design-no-step = «{ $name }» no tiene ningún paso con este número
problem-design-set-twice = «{ $name }» está definido con dos nombres
problem-design-leader = «{ $name }» cambia durante la ejecución, así que solo se puede usar en un fallo o una acción
problem-design-process = «{ $name }» es un componente o una máquina, pero aquí hace falta un único proceso
problem-design-action = «{ $kind }» no se puede aplicar a «{ $name }»
problem-design-parts = el diseño tiene { $size } componentes, pero el límite es { $max }
problem-design-endpoint-twice = ya hay otro endpoint de este servicio con este nombre
problem-design-steps-and-endpoints = un servicio tiene «steps» o «endpoints», pero no ambos; mueve estos pasos a un endpoint
problem-design-empty-mix = todos los pesos son 0, así que los usuarios no tienen ningún endpoint al que llamar
problem-design-regions = un balanceador global indica en «regions» los componentes a los que llama
problem-design-calls = los pasos repetidos harían unas { $size } llamadas, pero el límite es { $max }; reduce la tasa o las repeticiones, o acorta la ejecución
problem-design-steps = { $name } puede tener como máximo { $max } pasos
problem-design-size = los componentes suman { $size } nodos, pero el límite es { $max }
problem-design-requests = los usuarios enviarían unas { $size } peticiones, picos incluidos, pero el límite es { $max }; reduce su tasa, haz los picos más bajos o más cortos, o acorta la ejecución
problem-design-consumers = { $size } instancias de servicio consumen de esta cola, pero admite como máximo { $max } consumidores

## Connections in a design. $from and $to are the titles of parts.

problem-wire-call = { $from } no puede llamar a { $to }; solo un servicio, un balanceador, una CDN o una API externa aceptan llamadas
problem-wire-backends = { $to } no es un servicio, así que { $from } no puede repartir peticiones entre sus instancias
problem-wire-pods = { $to } no es un servicio, así que no se puede desplegar en { $from }
problem-wire-deployed = { $to } se ejecuta en { $cluster }, así que { $from } no puede llamarlo directamente
problem-design-replicas = { $name } se ejecuta en { $cluster }, así que define allí el número de pods con «replicas»
problem-wire-topic = { $to } no es Kafka, así que { $from } no puede leer ni escribir ahí
problem-wire-job = { $from } no puede llamar a { $to }; pon un componente Kafka entre ambos
problem-design-job-topics = un procesador de flujos no tiene «{ $name }»; indica sus componentes Kafka en «reads_from» y «writes_to»
problem-wire-store = { $to } no es una base de datos, así que { $from } no puede leer ni escribir ahí
problem-wire-cache = { $to } no es una caché, así que { $from } no puede buscar ni invalidar claves ahí
problem-wire-queue = { $to } no es una cola, así que { $from } no puede publicar ni consumir mensajes ahí
problem-wire-passive = { $from } solo responde a peticiones, así que no puede enviar ninguna a { $to }
problem-wire-consumer = { $to } no es un servicio, así que no puede consumir de { $from }
problem-wire-calls-consumer = { $to } no puede consumir de una cola y aceptar a la vez llamadas de { $from }
problem-wire-consume-first = { $from } solo puede consumir de una cola, y solo en su primer paso
problem-wire-two-consumers = { $first } ya consume de { $to }, que entrega cada mensaje a un solo consumidor; crea otra cola para { $from } y publica en ambas, o usa un topic de Kafka
problem-wire-two-jobs = { $first } ya lee de { $to }, y netsplit simula un solo job por topic; crea otro topic para { $from } y publica en ambos
problem-wire-fallback = { $to } no puede ser el respaldo, porque no es del mismo tipo que el destino del paso
problem-wire-same-fallback = { $to } no puede ser su propio respaldo
problem-wire-same-dead-letters = { $to } no puede ser su propia cola de dead letters
problem-wire-dead-letter-attempts = { $from } necesita un límite de intentos (max_attempts); de lo contrario, ningún mensaje llegaría a { $to }
problem-wire-lag-topic = { $from } solo puede escalar según el lag si consume de Kafka, y { $to } no es un topic de Kafka
problem-wire-lag-group = { $from } solo puede escalar según el lag en un grupo de consumidores; cambia la asignación de particiones (sharing) de { $to } a «eager», «cooperative» o «consumer»
problem-wire-miss = este paso de { $from } solo se ejecuta tras un fallo de caché, pero ningún paso anterior consulta una caché
problem-wire-marked = este paso de { $from } solo se ejecuta si se encuentra un marcador, pero ningún paso anterior lo busca
problem-wire-two-phase = el commit en dos fases requiere una llamada a una API externa, sin respaldo
problem-wire-server = { $to } no tiene ningún servidor con el número { $number }
problem-wire-shard = no existe el shard { $number }, porque el número de shards es { $count }; aumenta primero «shards»
problem-wire-cycle = las conexiones forman un ciclo, así que una petición nunca terminaría: { $cycle }

## Edits to a run

problem-over = la ejecución termina antes de este instante
problem-no-fault = no existe este fallo
problem-branches = la ejecución ya tiene el número máximo de ramas
problem-no-compare = este escenario no define ninguna comparación
problem-no-branch = no existe esta rama
problem-no-algorithm = no hay ningún algoritmo «{ $name }» en «{ $pattern }»
problem-not-there = una condición se refiere a algo que esta ejecución no tiene

problem-search-promise = Este sistema no tiene ninguna garantía ni invariante «{ $name }». Elige entre: { $accepted }.
problem-search-fault = «{ $name }» no es un tipo de fallo. Elige entre: { $accepted }.
problem-search-no-faults = Ninguno de los fallos elegidos afecta a este escenario. Elige entre: { $accepted }.
problem-shrink-nothing = Esta ejecución no viola ninguna garantía, así que no hay nada que simplificar.
problem-shrink-holds = Esta ejecución no viola «{ $name }», así que no hay nada que simplificar.
search-note-eventual = Ninguna ejecución finita puede violar la consistencia eventual, porque las réplicas que difieren aún podrían converger más tarde.
search-note-assumption = { $name }: el propio escenario incumple un supuesto en { $time }, así que las violaciones posteriores no cuentan.
problem-not-with-code = esto no está disponible cuando los nodos ejecutan código propio
problem-no-final-reads = la ejecución termina antes de las lecturas finales de los clientes

## Recordings

problem-recording-fixed = una grabación de procesos reales solo se puede reproducir. Para probar otros fallos, ajustes o semillas, vuelve a ejecutar `netsplit maelstrom test`
problem-recording-missing = esta ejecución es una grabación de procesos reales y no cabe en un enlace. Abre su archivo recording.jsonl
problem-recording-line = la línea { $line } de la grabación está dañada o falta
problem-recording-checksum = la grabación está incompleta o se ha editado
problem-recording-version = esta grabación es de otra versión de netsplit. Ábrela con esa versión o repite la prueba
problem-search-clients-stopped = En ese momento los clientes ya han dejado de enviar peticiones. La búsqueda debe empezar antes.
problem-objective = un objetivo consta de una métrica, "<" y un límite
problem-objective-metric = la métrica del objetivo es desconocida
problem-objective-errors = el límite debe ser un porcentaje de al menos 0.0001% y menor que 100%
problem-objective-availability = el límite debe ser un porcentaje mayor que 0% y de hasta 99.9999%
problem-objective-latency = el límite debe ser una duración de 1us a 1h
problem-objective-lag = el límite debe ser un número de mensajes de 1 a 1000000000
problem-objective-queue = un objetivo de lag nombra una cola y ningún endpoint
problem-objective-no-queue = el diseño no tiene ninguna cola llamada "{ $name }"
problem-objective-no-users = el diseño no tiene usuarios llamados "{ $name }"
problem-objective-users = "{ $name }" es un grupo de usuarios, así que su nombre va después de la métrica
problem-objective-system = solo un diseño, que tiene "systems", puede tener objetivos
problem-wire-no-endpoints = { $to } no tiene endpoints
problem-wire-consumer-endpoints = { $from } tiene endpoints, así que no puede consumir de una cola; añade otro servicio como consumidor
problem-wire-region = { $to } no puede ser una región de { $from }; una región empieza por un balanceador, un clúster de Kubernetes o un servicio
problem-wire-region-twice = { $to } ya es una región de { $from }
problem-wire-repeats = contando sus grupos, este paso se repite hasta { $size } veces, pero el límite es { $max }
problem-wire-repeated-shard = cada repetición tiene su propia clave, así que un paso con shard no puede repetirse; repite una secuencia que tenga un paso por shard
problem-wire-not-awaited = «{ $name }» necesita el resultado del paso, así que no se puede usar en segundo plano ni en un grupo que solo espera a algunos de sus pasos
problem-wire-two-phase-once = un paso de un commit en dos fases no puede repetirse ni pertenecer a un grupo opcional
problem-design-endpoint-ambiguous = el endpoint "{ $name }" se llama igual que un paso del endpoint "{ $other }", así que sus ajustes no se distinguen; cambia el nombre de uno de ellos
problem-design-marked-twice = este ajuste ya está marcado como estimado o medido
problem-imported-system = solo un diseño, que tiene "systems", puede proceder de trazas

## Figures

problem-figure-range = un control tiene «to», o bien «min» y «max»
problem-figure-button = un botón necesita «fault» o «action»
problem-figure-claim = no hay nada que comprobar; añade «numbers», «leader», «holds» o «violates»
problem-column-system = una columna no puede elegir el sistema; cada sistema va en una fila
