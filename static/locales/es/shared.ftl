## Node statuses and roles. Saved documents refer to these by their English text.

status-up = activo
status-crashed = caído
status-kept = { $what } en su disco
status-paused = en pausa
status-absent = aún no está
role-client = Cliente
role-server = Servidor
role-backend = Backend
role-balancer = Balanceador
role-leader = Líder
role-follower = Seguidor
role-candidate = Candidato
role-primary = Primario
role-backup = Respaldo
role-replica = Réplica
role-shard = Shard
role-router = Router
role-coordinator = Coordinador
told-alone = { $count ->
    [one] { $count } escritura confirmada existe
   *[other] { $count } escrituras confirmadas existen
 } solo en este nodo
told-lost = { $count ->
    [one] { $count } escritura confirmada perdida
   *[other] { $count } escrituras confirmadas perdidas
 }, según su propio recuento
ring-title = El anillo según este nodo

## Values that a breakpoint can watch

fact-state = estado
fact-caption = rótulo
metric-ok = Operaciones con éxito
metric-failed = Operaciones fallidas
metric-waiting = Peticiones en cola
metric-up = Servidores activos
metric-together = Servidores conectados entre sí

## Event log

entry-fault-begins = { $what }
entry-fault-ends = Terminó: { $what }
entry-action = { $what }
entry-operation = { $client } solicita { $what }
entry-operation-at = { $client } solicita a { $node } { $what }
entry-operation-unsent = { $client } no pudo enviar su petición para { $what }
entry-no-effect = { $what } no tuvo efecto
entry-lost = Se perdió { $message } de { $from } a { $to }
entry-answered-read = { $client } leyó { $key } = { $value }
entry-answered-write = { $client } escribió { $key } = { $value }, con confirmación
entry-answered-delete = { $client } borró { $key }, con confirmación
entry-answered-differs = { $client } no pudo cambiar { $key } a { $value }: el compare-and-set encontró otro valor
value-deleted = borrado
value-none = nada
entry-operation-failed = { $client } no pudo { $what }: { $cause }
entry-operation-unknown = { $client } intentó { $what }, pero se desconoce el resultado: { $cause }
named-lock = el lock
named-lock-of = el lock { $name }
key-stored-as = Almacenada como

## Client operations. Each is a verb phrase that follows "could not" or "tried to", and also serves as a label.

operation-read = leer { $key }
operation-write = escribir { $key }
operation-delete = borrar { $key }
operation-cas = hacer compare-and-set en { $key }
operation-call = llamar al servicio
operation-acquire = adquirir { $key }
operation-release = liberar { $key }
operation-enqueue = encolar un elemento en { $key }
operation-dequeue = desencolar un elemento de { $key }
operation-append = añadir al final de { $key }
operation-poll = leer todo el contenido de { $key }
operation-add = añadir a { $key }
operation-transfer = transferir dinero desde { $key }
operation-balances = leer todos los saldos
operation-txn = ejecutar una transacción
operation-remove = quitar un elemento de { $key }
operation-insert = insertar texto en { $key }
operation-erase = borrar un carácter de { $key }
operation-publish = publicar un registro con clave { $key }
operation-deliver = consumir registros de { $key }
operation-commit = hacer commit de un offset de { $key }
operation-search = buscar { $key }
request-write = escribir { $key } = { $value }
request-cas = cambiar { $key } de { $other } a { $value }
request-enqueue = encolar { $value } en { $key }
request-append = añadir { $value } al final de { $key }
request-add = añadir { $value } a { $key }
request-remove = quitar { $value } de { $key }
request-transfer = transferir { $value } de { $key } a { $other }
request-txn = ejecutar una transacción ({ $value })
request-insert = insertar «{ $value }» en { $key }
request-publish = publicar { $key } = { $value }

## Why an operation failed

cause-timeout = venció el timeout
cause-refused = la conexión fue rechazada o reiniciada
cause-error = el servidor devolvió un error
cause-unavailable = no había ningún servidor disponible
cause-overload = una cola estaba llena
cause-client-crash = el cliente se cayó

## Charts and timeline lanes

chart-throughput = Operaciones por segundo
chart-latency = Latencia
chart-latency-by-outcome = Latencia p99 por resultado
chart-queues = Peticiones en cada servidor
chart-ok = con éxito
chart-failed = fallidas
chart-timed-out = timeout
chart-intended = p99 desde el inicio previsto
chart-mean = media
chart-most = máximo
lane-queues = Colas
lane-failures = Errores

## Navigation

pages-back = Volver a la ejecución
pages-glossary = Glosario
pages-theme = Cambiar de tema
language-name = Español
language-choice = Idioma
language-missing = No se pudo cargar ese idioma. Comprueba tu conexión e inténtalo de nuevo.

## Gallery

gallery-pattern = Patrón
gallery-seeds = Ejecutar con muchas semillas
gallery-asks-load-balancing = ¿Adónde debe ir la siguiente petición?
gallery-asks-sharding = ¿Qué servidor guarda esta clave?
gallery-asks-replication = ¿Cuántas copias hacen segura una escritura?
gallery-asks-leader-election = ¿Cómo acuerdan los nodos un único líder?
gallery-asks-eventual-consistency = ¿Cuándo vuelven a coincidir las réplicas?
gallery-asks-time = ¿Qué ocurrió primero?

## Glossary

glossary-open = Abrir en el glosario

## Why a fault would have no effect. Each reason is shown alone or after idle-here.

idle-here = Este fallo no tiene efecto aquí.
idle-clients = Ningún cliente envía peticiones en este escenario.
idle-closed = Estos clientes esperan cada respuesta antes de enviar la siguiente petición, así que un pico no añade tráfico. Usa clientes de bucle abierto.
idle-keys = En este sistema todas las claves se comportan igual.
idle-work = Los nodos de este sistema no consumen tiempo de procesamiento, así que no hay nada que ralentizar.
idle-disk = Con estos ajustes, el sistema no escribe en disco.
idle-clock = Este sistema nunca consulta la hora. Prueba la deriva del reloj, que también cambia la velocidad de los temporizadores.
idle-streams = Los enlaces de tipo stream, como TCP, entregan cada mensaje una vez y en orden. Usa enlaces de datagramas.

## Adding and removing nodes

members-start = Cambiar esto reinicia la ejecución.
members-by-hand = Para añadir o quitar servidores durante una ejecución, usa el menú de un servidor en el mapa.
members-click = Haz clic en un nodo para aplicarle esta acción.

## The consistency verdict

verdict-kept = Ninguna violación en esta ejecución
verdict-undecided = Sin decidir
verdict-checked = { $count ->
    [one] { $count } operación comprobada
   *[other] { $count } operaciones comprobadas
 }{ $unknown ->
    [0] {""}
    [one] {"."} 1 más pudo surtir efecto
   *[other] {"."} { $unknown } más pudieron surtir efecto
 }.
verdict-promised = Este sistema garantiza la linealizabilidad: cada lectura devuelve la última escritura.
verdict-not-promised = Este sistema no garantiza la linealizabilidad, así que puede haber lecturas obsoletas.
verdict-broken = Esto viola una de las garantías del sistema.
verdict-never-promised = Este sistema no garantiza la linealizabilidad, así que este comportamiento está permitido.
verdict-assumption-broken = El sistema solo lo garantiza bajo ciertos supuestos, y uno de ellos no se cumplió en esta ejecución.
invariant-of = Invariante: { $what }
invariant-broken = A los { $time } (evento { $event }){ $count ->
    [0] {""}
   *[other] {" "}en { $nodes }
 }: { $what }

## Names of the properties that are checked

judge-linearizable = Linealizabilidad
judge-sequential = Consistencia secuencial
judge-read-your-writes = Read your writes
judge-monotonic-reads = Lecturas monótonas
judge-monotonic-writes = Escrituras monótonas
judge-writes-follow-reads = Writes follow reads
judge-fresh-reads = Sin lecturas obsoletas
judge-lost-updates = Sin actualizaciones perdidas
judge-read-lasts = Durabilidad de los datos leídos
judge-concurrent-kept = Conservación de escrituras concurrentes
judge-durable = Durabilidad
judge-eventual = Consistencia eventual
judge-live = Liveness
judge-one-holder = Exclusión mutua
judge-strict-serializable = Serializabilidad estricta
judge-strong-snapshot-isolation = Snapshot isolation fuerte
judge-serializable = Serializabilidad
judge-snapshot-isolation = Snapshot isolation
judge-repeatable-read = Repeatable read
judge-read-committed = Read committed
judge-read-uncommitted = Read uncommitted
judge-fenced = Fencing
judge-watch-gapless = Watches sin huecos

## What each check found

judged-watched = Se comprobó tras cada evento y no hubo violaciones.
judged-unmet = A partir de { $time } no se cumplió este supuesto: { $condition }.
judged-durable-latest = Ninguna lectura pasó por alto una escritura confirmada, y los servidores tienen la más reciente de cada clave.
judged-kept = Ninguna violación en { $count ->
    [one] { $count } operación completada
   *[other] { $count } operaciones completadas
 }.
judged-undecided-budget = El verificador alcanzó su límite de búsqueda antes de poder decidir.
judged-undecided-values = El mismo valor se escribió más de una vez, así que no se sabe qué escritura vio una lectura.
judged-undecided-nowhere = Una lectura devolvió un valor que ningún cliente escribió, así que no se sabe su antigüedad.
judged-undecided-session = Un cliente ejecutó dos operaciones a la vez en una sesión, así que se desconoce su orden.
judged-undecided-order = Los servidores no tienen un registro completo del orden de las escrituras de cada clave, y esta comprobación lo necesita.
judged-undecided-deletes = Los registros de los servidores no muestran cuándo surtió efecto cada borrado, y esta comprobación lo necesita.
judged-undecided-which = Se violó una garantía de sesión, pero el historial no muestra cuál.
judged-undecided-empty = Esta comprobación necesita operaciones de cliente exitosas del tipo que cubre, y no hay ninguna registrada.
judged-undecided-no-reads = Ninguna lectura ha tenido éxito, así que no hay nada que comprobar.
judged-undecided-no-writes = Ninguna escritura ha tenido éxito, así que no hay nada que comprobar.
judged-undecided-no-deletes = Ningún borrado ha tenido éxito, así que no hay nada que comprobar.
judged-undecided-no-requests = Ninguna petición ha tenido éxito, así que no hay nada que comprobar.
judged-undecided-waiting = Una petición esperó más de 10 s, y no se puede saber si todas las demás también.
judged-undecided-unchecked = Ninguna comprobación de esta ejecución cubre toda la garantía.
judged-linearizable = { $count ->
    [one] { $count } operación, a los { $time }, no encaja en ningún orden válido.
   *[other] { $count } operaciones no encajan en ningún orden válido. La primera fue a los { $time }.
 }
judged-linearizable-partly = { $count ->
    [one] Al menos { $count } operación, a los { $time }, no encaja en ningún orden válido. El verificador se detuvo en su límite de búsqueda.
   *[other] Al menos { $count } operaciones no encajan en ningún orden válido, entre ellas una a los { $time }. El verificador se detuvo en su límite de búsqueda.
 }
judged-model-kept = Las transacciones no muestran ninguna de las anomalías que prohíbe este nivel de aislamiento.
judged-anomalies = { $count ->
    [one] Se encontró { $count } anomalía ({ $names }) a los { $time }.
   *[other] Se encontraron { $count } anomalías ({ $names }), una de ellas a los { $time }.
 }
judged-sequential = Ningún orden único de las operaciones explica lo que vieron los clientes, ni siquiera ignorando el tiempo real.{ $shown ->
    [0] {""}
    [one] {" "}Basta { $shown } operación para demostrarlo.
   *[other] {" "}Bastan { $shown } operaciones para demostrarlo.
 }
judged-session-read-your-writes = { $client } no vio su propia escritura anterior ({ $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
 } en esta ejecución).
judged-session-monotonic-reads = { $client } leyó un valor más antiguo después de ver uno más nuevo ({ $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
 } en esta ejecución).
judged-session-monotonic-writes = Las escrituras de un cliente surtieron efecto en otro orden ({ $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
 } en esta ejecución).
judged-session-writes-follow-reads = { $client } vio una escritura, pero no la escritura anterior de la que dependía ({ $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
 } en esta ejecución).
judged-fresh-reads = { $count } de { $reads } lecturas { $count ->
    [one] fue obsoleta
   *[other] fueron obsoletas
 }, con un retraso de hasta { $longest } y { $versions ->
    [one] { $versions } versión
   *[other] { $versions } versiones
 }.
judged-lost-updates = { $count ->
    [one] { $count } escritura confirmada fue sobrescrita
   *[other] { $count } escrituras confirmadas fueron sobrescritas
 } por un valor más antiguo o por una actualización que no { $count ->
    [one] la
   *[other] las
 } había visto.
judged-durable = { $count ->
    [one] Se perdió { $count } escritura confirmada
   *[other] Se perdieron { $count } escrituras confirmadas
 }.
judged-read-lasts = { $count ->
    [one] { $count } lectura devolvió
   *[other] { $count } lecturas devolvieron
 } datos que después se perdieron.
judged-durable-missing = { $count ->
    [one] Falta { $count } escritura confirmada, pero podría
   *[other] Faltan { $count } escrituras confirmadas, pero podrían
 } conservarse en un servidor caído.
judged-read-lasts-missing = { $count ->
    [one] { $count } lectura devolvió
   *[other] { $count } lecturas devolvieron
 } datos que ahora faltan, pero que podrían conservarse en un servidor caído.
judged-live-kept = { $count ->
    [one] { $count } petición tuvo
   *[other] { $count } peticiones tuvieron
 } éxito. Salvo durante los fallos, el intervalo más largo sin una respuesta correcta fue de { $longest }.
judged-live-no-stall = { $count ->
    [one] { $count } petición tuvo
   *[other] { $count } peticiones tuvieron
 } éxito, y el sistema nunca dejó de responder durante más de 10 s.
judged-live = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }, y ningún fallo lo explica.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 }
judged-live-misconfigured = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 } Los ajustes son incompatibles entre sí.
judged-live-unpromised = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 }
judged-live-excused = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }, mientras duraba un fallo o la recuperación posterior.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 }
judged-live-overloaded = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }, mientras { $node } estaba sobrecargado.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 }
judged-live-unsuitable = Ninguna petición tuvo éxito durante más de 10 s a partir de los { $time }.{ $count ->
    [one] {""}
   *[other] {" "}Ocurrió { $count } veces.
 } La red, los discos o los backends son demasiado lentos o poco fiables para esta garantía.
judged-live-client = Desde el punto de vista de { $client }: { $finding }
judged-eventual-none = Las { $replicas } réplicas activas tienen los mismos datos.
judged-eventual = Las { $replicas } réplicas difieren en { $count ->
    [one] { $count } clave
   *[other] { $count } claves
 }, pero aún pueden converger.

## Invariants that are checked in every system

invariant-acknowledged-lasts = durabilidad de las escrituras confirmadas
lost-writes = { lost-writes.headline }: { lost-writes.detail }
    .headline = { $count ->
        [one] Se perdió una escritura confirmada
       *[other] Se perdieron { $count } escrituras confirmadas
     }
    .detail = { $which }{ $more ->
        [0] .
       *[other] {" "}y { $more } más.
     }
invariant-every-key-reached = accesibilidad de todas las claves
unreached = { unreached.headline }: { unreached.detail }
    .headline = La clave { $key } es inaccesible
    .detail = sus últimas { $count } peticiones fallaron, mientras que las de otras claves tuvieron éxito.

## Explanations of violations

finding-stale-read = Lectura obsoleta a los { $time }
finding-stale-read-sentence = { $action ->
    [delete] { $client } leyó { $what }, aunque el borrado de { $key } ya estaba confirmado.
    [read] { $client } leyó { $what }, aunque una lectura anterior ya había devuelto el valor más reciente { $newer }.
   *[write] { $client } leyó { $what }, aunque la escritura más reciente { $newer } ya estaba confirmada.
}
finding-stale-read-because = La operación { $last } empezó cuando la operación { $other } ya había terminado, pero devolvió un valor más antiguo. Eso no es linealizable.
finding-unwritten-value = Lectura de un valor no escrito a los { $time }
finding-unwritten-value-sentence = { $client } leyó { $what }, pero ningún cliente había empezado a escribir ese valor.
finding-unwritten-value-because = Una lectura solo puede devolver un valor que se haya escrito.
finding-no-order = Resultado inconsistente para { $client } a los { $time }
finding-no-order-sentence = El resultado { $what } contradice las demás operaciones sobre { $key }.
finding-no-order-because = Ningún orden de estas operaciones es compatible a la vez con sus tiempos y con sus resultados.
finding-object-sentence = { $client } { $what }. Ningún orden válido de las operaciones da ese resultado.
finding-two-holders = Dos titulares del lock a los { $time }
finding-two-holders-sentence = { $client } adquirió { $key } mientras { $newer } aún lo tenía.
finding-two-holders-because = El lock no se liberó antes de que { $client } lo adquiriera, lo que viola la exclusión mutua.
finding-anomaly = Anomalía de aislamiento a los { $time }
finding-anomaly-sentence = { $client } { $what }, lo que no encaja en ningún orden válido de las transacciones.
anomaly-cycle = Estas dependencias forman un ciclo, así que no existe ningún orden en serie de las transacciones ({ $name ->
    [G0] G0, escritura sucia
    [G1c] G1c, flujo circular de información
    [G-single] G-single, read skew
    [G2-item] G2-item, write skew
   *[other] { $name }
 }).
anomaly-cycle-in-real-time = Estas dependencias forman un ciclo, así que ningún orden en serie de las transacciones respeta el tiempo real ({ $name }).
anomaly-versions = Ningún orden de las escrituras de una clave encaja a la vez con sus lecturas y con el orden de las transacciones ({ $name }).
anomaly-failed = Se hizo visible una escritura de una transacción abortada ({ $name }).
anomaly-garbage = Una transacción leyó un valor que nunca debió ser visible para ella ({ $name }).
anomaly-duplicate = Un elemento que se añadió una vez aparece dos veces en una lista ({ $name }).
anomaly-internal = Una lectura contradice lo que la misma transacción había leído o escrito antes ({ $name }).
anomaly-orders = Dos lecturas devolvieron los elementos de una lista en órdenes incompatibles ({ $name }).
anomaly-lost = Varias transacciones leyeron la misma versión y luego la modificaron, así que se perdió una actualización ({ $name }).
before-wr = La transacción { $from } debe ir antes que la { $to }, porque la { $to } leyó el valor { $value } que la { $from } añadió a { $key }.
before-ww = La transacción { $from } debe ir antes que la { $to }, porque la { $from } añadió { $before } a { $key } y la { $to } añadió { $after } a continuación.
before-rw = La transacción { $from } debe ir antes que la { $to }, porque la { $from } leyó { $key } = { $saw }, sin el valor { $after } que añadió la { $to }.
before-process = La transacción { $from } debe ir antes que la { $to }, porque el mismo cliente las ejecutó en ese orden.
before-realtime = La transacción { $from } debe ir antes que la { $to }, porque la { $from } terminó antes de que empezara la { $to }.
finding-real-time = { $other } terminó { $gap } antes de empezar { $last }
finding-by-value = { $last } leyó un valor anterior a { $other }
finding-proof = Estas { $count } operaciones son una prueba mínima: sin cualquiera de ellas, el resto tiene un orden válido. Se comprobaron { $all } operaciones, { $own } de ellas sobre { $key }.
finding-beside = La operación { $beside } ayuda a ver el problema, pero las demás lo demuestran por sí solas. Se comprobaron { $all } operaciones.
finding-checked = { $all ->
    [one] Se comprobó { $all } operación
   *[other] Se comprobaron { $all } operaciones
 }, { $own } de ellas sobre { $key }.

## The operations in an explanation. $from is the time of the request, and $to is the time of the response.

shown-write = { $client } escribió { $what }, con confirmación a los { $to }.
shown-write-open = { $client } intentó escribir { $what } a los { $from }. La escritura no se ha confirmado, pero puede haber surtido efecto.
shown-delete = { $client } borró { $key }, con confirmación a los { $to }.
shown-delete-open = { $client } intentó borrar { $key } a los { $from }. El borrado no se ha confirmado, pero puede haber surtido efecto.
shown-mismatch = Un compare-and-set de { $client } entre los { $from } y los { $to } falló porque no encontró { $key } = { $value }.
shown-read = { $client } leyó { $what } entre los { $from } y los { $to }.
shown-request-open = { $client } envió una petición a los { $from } y no recibió ninguna respuesta satisfactoria.
shown-read-after = { $client } empezó una lectura a los { $from }, cuando la operación { $other } ya había terminado, y obtuvo { $what } a los { $to }.
shown-object = { $client } { $what } (petición a los { $from }, respuesta a los { $to }).
shown-object-open = { $client } intentó { $what } a los { $from }. Se desconoce el resultado.

## Completed operations. Each follows a client's name.

did-acquire = adquirió { $key }
did-release = liberó { $key }
did-enqueue = encoló { $value } en { $key }
did-dequeue = desencoló { $value } de { $key }
did-dequeue-none = no encontró nada en { $key }
did-append = añadió { $value } al final de { $key }
did-poll = leyó { $value } de { $key }
did-add = añadió { $value } a { $key }
did-read = leyó { $key } = { $value }
did-transfer = transfirió { $value } de { $key } a { $other }
did-transfer-none = no pudo transferir { $value } desde { $key } (saldo insuficiente)
did-balances = leyó los saldos { $value }
did-txn = ejecutó la transacción { $value }
did-remove = quitó { $value } de { $key }
did-remove-none = no encontró { $value } en { $key }
did-insert = insertó { $value } en { $key }
did-erase = borró el carácter en la posición { $value } de { $key }
did-erase-none = no encontró nada que borrar en la posición { $value } de { $key }
did-publish = publicó { $value } con clave { $key }
did-deliver = consumió { $value ->
    [one] { $value } registro
   *[other] { $value } registros
 } de { $key }
did-commit = hizo commit del offset { $value } de { $key }
did-search = buscó { $key } y encontró los documentos [{ $value }]
did-search-part = buscó { $key } y encontró los documentos [{ $value }] en { $other } de los shards

## Definitions of the consistency models

model-linearizable = Cada operación parece surtir efecto en un instante entre su petición y su respuesta, como si hubiera una sola copia de los datos.
model-strict-serializable = Las transacciones parecen ejecutarse de una en una, en un orden que respeta el tiempo real.
model-strong-snapshot-isolation = Cada transacción lee de un snapshot consistente que incluye todos los commits anteriores a su inicio.
model-serializable = Las transacciones parecen ejecutarse de una en una, en un orden que no tiene por qué coincidir con el tiempo real.
model-snapshot-isolation = Cada transacción lee de un snapshot consistente, que puede ser antiguo, y dos transacciones concurrentes no pueden escribir la misma clave. Puede haber write skew.
model-repeatable-read = Los datos que una transacción ha leído no cambian hasta que termina. Puede haber lecturas fantasma.
model-read-committed = Las transacciones solo leen datos con commit, así que no hay lecturas sucias.
model-read-uncommitted = No hay escrituras sucias, pero las transacciones pueden leer datos sin commit.
model-sequential = Todos los clientes ven las operaciones en el mismo orden. Ese orden respeta el de cada cliente, pero no necesariamente el tiempo real.
model-read-your-writes = Las lecturas de un cliente reflejan sus propias escrituras anteriores.
model-monotonic-reads = Después de leer un valor, un cliente nunca lee otro más antiguo.
model-monotonic-writes = Las escrituras de cada cliente surten efecto en el orden en que las hizo.
model-writes-follow-reads = La escritura de un cliente se ordena después de las escrituras que ese cliente ya ha leído.
model-fresh-reads = Una lectura ve todas las escrituras confirmadas antes de su inicio.
model-lost-updates = Una escritura confirmada nunca es sobrescrita por un valor más antiguo ni por una actualización que no la vio.
model-durable = Una escritura confirmada nunca se pierde.
model-converged = Cuando cesan las escrituras, todas las réplicas acaban con los mismos datos, que no son necesariamente los correctos.

## How a branch differs from its parent. $what is the label of a fault or an action.

branch-with = con { $what }
branch-action = «{ $action }» en { $node }
branch-request = petición de { $client }
branch-changed = cambio en { $what }
branch-without = sin { $what }
branch-same = aún sin cambios
branch-fork = rama a los { $at }

## Edits, as in "Undone: seed change"

step-in = { $what }
step-out = eliminación de { $what }
step-algorithm = cambio de algoritmo
step-design = cambio de diseño
step-setup = cambio de ajustes
step-seed = cambio de semilla
step-branch = cambio de nombre de una rama
step-compare = cambio de comparación
step-more = { $what } y { $count } más

## Simulation events. Each follows a node's name.

step-start = arranca
step-arrive = recibe { $message } de { $peer }, enviado a los { $sent }
step-served = termina de procesar { $message } de { $peer }
step-work = termina una tarea
step-from-part = procesa una entrada de { $part }
step-to-part = pasa una entrada a { $part }
step-timer = atiende un temporizador
step-synced = termina de sincronizar el disco
step-broken = pierde su conexión con { $peer }
step-action = ejecuta «{ $action }»
step-ignored-action = no ejecuta «{ $action }»
step-fault = empieza o termina un fallo
step-lost = nunca recibe { $message } de { $peer }
step-invoke = inicia una petición para { $what }
step-answered = recibe una respuesta
step-failed = abandona su petición
causes-again = { $steps }, { $times ->
    [one] una vez más
   *[other] { $times } veces más
 }

## Fields of a node in the inspector

field-state = Estado
field-log = Log
field-queue = Peticiones en curso + en cola
field-writes = Escrituras en disco
field-unsynced = Escrituras sin sincronizar

## Comparing two runs, A and B

compare-p99 = Latencia p99 a lo largo del tiempo
compare-ok = Operaciones con éxito
compare-failures = Errores y timeouts
compare-latency-ms-mean = Latencia media
compare-latency-ms-p50 = Latencia mediana
compare-latency-ms-p99 = Latencia p99
compare-latency-ms-max = Latencia máxima
compare-latency-by-outcome-ms-ok-p50 = Latencia mediana de los éxitos
compare-latency-by-outcome-ms-ok-p99 = Latencia p99 de los éxitos
compare-latency-by-outcome-ms-failed-p50 = Latencia mediana de los fallos
compare-latency-by-outcome-ms-failed-p99 = Latencia p99 de los fallos
compare-goodput-per-s = Goodput
compare-operations-ok = Con éxito
compare-operations-failed = Fallidas
compare-operations-timed-out = Timeouts
compare-operations-unanswered = Sin respuesta (fallo, timeout o con retraso)
compare-longest-queue = Cola más larga
compare-same = igual
compare-near = casi igual
compare-none = solo en A
compare-only = solo en B
compare-higher = { $times }× mayor
compare-missed-fault = Las ejecuciones sufrieron fallos distintos: «{ $fault }» en { $time } no encontró objetivo en { $run }.
compare-dropped = B omite estos ajustes de A porque su algoritmo no los tiene: { $names }.
compare-other-size = El número de nodos es { $a } en A, pero { $b } en B.
compare-lower = { $times }× menor
compare-above = { $count } más
compare-below = { $count } menos
compare-contents = Ambas ejecuciones tienen los mismos eventos, pero su contenido difiere a partir del evento { $event }, a los { $time }: { $a }.
compare-event-later = { $event }, pero { $delay } más tarde
compare-diverges = Las ejecuciones difieren por primera vez en el evento { $event } ({ $time }). A: { $a }. B: { $b }.

## Intervals in the space-time diagram

lasting-key = Leyenda
lasting-lease = lease u otro derecho que caduca
lasting-lock = lock que otros deben esperar
lasting-wait = espera deliberada, como el commit wait
lasting-clock = incertidumbre del reloj y hora real
lasting-had = Vigente en ese momento
lasting-over = caducado según su reloj
lasting-date = timestamp { $date }
lasting-past = seguro que ya pasó
lasting-not-past = quizá aún no pasó

## Descriptions of exported pictures

svg-stage = A los { $at } hay { $messages ->
    [one] { $messages } mensaje
   *[other] { $messages } mensajes
 } en tránsito. Nodos: { $nodes }.

## Playback speed

pace-slow = Más lento: { $why }
pace-quiet = entre eventos clave
pace-outage = los clientes esperan
pace-silent = no hay peticiones nuevas
pace-usual = velocidad constante
pace-awaited = se alcanza el objetivo
pace-moment = un momento clave
pace-decision = una decisión
pace-violation = una violación
pace-fault = un fallo
pace-answer = una respuesta
pace-failed = fallan peticiones
pace-served = vuelve el servicio
pace-raft-stands = una elección
pace-raft-asks = una elección
pace-raft-leads = una elección
pace-raft-stepped-down = una elección
pace-raft-quorum-lost = una elección
pace-raft-left = una elección
pace-paxos-prepares = una elección
pace-bully-elects = una elección
pace-bully-coordinates = una elección
pace-bully-gives-way = una elección
pace-ring-elects = una elección
pace-ring-elected = una elección
pace-zk-looks = una elección
pace-zk-elected = una elección
pace-zk-leads = una elección
pace-zk-stops-leading = una elección
pace-zk-lost-leader = una elección
pace-reading = Pausa para leer
pace-by-hand = Velocidad manual
pace-end = Fin
pace-watched = reproducida en { $count ->
    [one] { $count } segundo
   *[other] { $count } segundos
 }
pace-whose = Control de velocidad
pace-storys = Ritmo narrado
pace-runs = Automática
pace-mine = Manual
run-longer = Ejecutar { $time } más

## Stories

story-name = Historia
story-ahead = Lo que va a pasar
story-past = Lo que acaba de pasar
story-past-at = Lo que pasó en el instante { $time }
story-with-fix = Con la solución
story-with-fix-at = Con la solución, en el instante { $time }
story-changed = Ejecución modificada: los textos describen la original
story-original = Volver a la original
story-continue = Continuar
story-moments = { $count ->
    [one] { $count } momento
   *[other] { $count } momentos
 }
story-moment = Momento { $number } de { $of }
story-moment-at = Momento { $number }, a los { $time }: { $what }
story-previous = Momento anterior
story-next = Momento siguiente

## The card at the end of a story

ending-summary = Conclusión
ending-cause = Causa
ending-sources = Sobre este modelo
ending-fix = Solución
ending-explanation = Explicación
ending-replay = Repetir con la solución
ending-again = Ver de nuevo
ending-try = Pruébalo tú
ending-next = Siguiente: { $title }
ending-name = Impacto en los clientes
ending-outage-open = Ninguna petición tuvo éxito durante { $time }, y la interrupción aún no había terminado.
ending-outage = Ninguna petición tuvo éxito durante { $time }.
ending-served = { $count ->
    [0] Todas las peticiones recibieron respuesta.
    [one] No hubo interrupción, pero { $count } petición no tuvo éxito.
   *[other] No hubo interrupción, pero { $count } peticiones no tuvieron éxito.
 }
ending-served-after-startup = { $count ->
    [one] Salvo { $count } petición
   *[other] Salvo { $count } peticiones
 } durante el arranque, todas recibieron respuesta.
ending-contradicted = Los clientes vieron resultados inconsistentes.
ending-lost = { $count ->
    [0] No se perdió ninguna escritura confirmada
    [one] Se perdió { $count } escritura confirmada
   *[other] Se perdieron { $count } escrituras confirmadas
 }.
ending-dots = Cada punto es una petición, en el instante de su envío. Cuanto más alto está, más esperó el cliente.
ending-crosses = Una cruz es una petición que falló o que seguía esperando.
ending-of = { $answered } de { $asked }
ending-answered = peticiones respondidas
ending-longest = espera más larga
ending-acknowledged = escrituras confirmadas
ending-gone = escrituras perdidas
ending-from = se corta el servicio
ending-unserved = sigue sin servicio
ending-to = vuelve el servicio
ending-drawing = Gráfico de la latencia de cada petición. Durante una interrupción { $waited ->
    [0] no hubo peticiones pendientes
    [one] hubo { $waited } petición pendiente
   *[other] hubo { $waited } peticiones pendientes
 }{ $refused ->
    [0] {""}
    [one] , y { $refused } falló
   *[other] , y { $refused } fallaron
 }.

## The assumptions behind guarantees. Each is a clause that can follow "assuming that", alone or in a list.

condition-no-disk-lost = no se pierde ningún disco
condition-few-disks-lost = se pierden menos discos que copias tiene una escritura
condition-no-power-loss = ninguna máquina se queda sin corriente ni pierde su disco
condition-synced-in-time = ningún nodo se cae antes de sincronizar sus escrituras en disco
condition-backups-acknowledge = cada backup guarda todas las escrituras confirmadas
condition-no-restart = ningún servidor se reinicia
condition-no-forced-promotion = ningún operador fuerza una promoción
condition-no-crash-in-move = ningún nodo se cae poco antes de una migración de claves, durante ella ni después
condition-delays-bounded = los retardos de los mensajes están acotados
condition-no-message-lost = no se pierde ningún mensaje
condition-only-crashes = los nodos solo fallan por caída
condition-same-rate = todos los relojes avanzan al mismo ritmo
condition-drift-bounded = la deriva de los relojes no supera su cota
condition-no-jump = ningún reloj salta durante una medición
condition-clocks-left-alone = ningún reloj se adelanta ni se atrasa a mano
condition-clocks-honest = el error de cada reloj está dentro de la incertidumbre que declara
condition-nobody-pauses = ningún proceso se pausa
condition-majority-connected = una mayoría de los servidores está activa y conectada
condition-locks-connected = el almacén y una mayoría de los servidores de locks están activos y conectados
condition-quick-beside-election = la latencia es muy inferior al timeout de elección
condition-quick-beside-timeout = la latencia es muy inferior al timeout de detección de fallos
condition-quick-beside-session = la latencia es muy inferior al timeout de sesión
condition-quick-beside-tick = la latencia es muy inferior a la duración de un tick
condition-primary-up = el primario está activo o ha vencido su timeout de failover
condition-leader-stays = el líder no cambia
condition-chain-connected = el master y al menos un servidor de la cadena están activos y todos los nodos activos están conectados
condition-load-carried = la carga es inferior a la capacidad de los servidores
condition-backends-work = todos los backends están activos y van a velocidad normal
condition-balancer-up = hay un balanceador de carga activo
condition-others-carry = los backends restantes pueden soportar la carga
condition-checks-see = los health checks pueden detectar el fallo y retirar el backend
condition-another-answers = otro backend puede responder
condition-repeatable = la petición es idempotente
condition-retry-left = no se han agotado los reintentos
condition-all-reachable = todos los nodos pueden comunicarse directa o indirectamente
condition-out-of-safe-mode = el NameNode no está en modo seguro
condition-writes-stop = los clientes acaban dejando de escribir
condition-enough-reachable = hay suficientes nodos activos y accesibles para un quórum
condition-one-reachable = el cliente puede llegar a un nodo activo
condition-local-replica-reachable = el coordinador alcanza a una réplica de su propio centro de datos
condition-majority-in-each-datacenter = en cada centro de datos, la mayoría de las réplicas está activa y conectada
condition-enough-replicas = el dueño de la clave está conectado a suficientes réplicas para aceptar escrituras
condition-owner-reachable = el propietario de la clave está activo y accesible

## Startup and crashes. The boot-… messages cannot use selectors.

boot-loading = Cargando el simulador
boot-failed = netsplit no pudo iniciarse porque no se cargó una de sus partes. Comprueba tu conexión y vuelve a intentarlo.
boot-retry = Reintentar
boot-needs = netsplit necesita WebAssembly, y este navegador no lo admite o lo tiene desactivado.
stopped-title = netsplit falló a los { $time }
stopped-about = Es un bug de netsplit, no del sistema simulado. El enlace de abajo reproduce la ejecución; inclúyelo en tu informe del error.
stopped-link = Enlace a esta ejecución
stopped-again = Empezar de nuevo
cap-not-with-code = El coste de una partición solo se puede medir en los sistemas incluidos.
