# Sentences and labels that every algorithm shares. Each algorithm's own are in parts/.

## States of a node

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
fact-state = estado
fact-caption = rótulo
metric-ok = Operaciones respondidas
metric-failed = Operaciones fallidas
metric-waiting = Trabajo en espera
metric-up = Servidores en marcha
metric-together = Servidores que se alcanzan

told-alone = { $count } escrituras guardadas, solo aquí
told-lost = { $count ->
    [one] { $count } escritura guardada, perdida
   *[other] { $count } escrituras guardadas, perdidas
}
ring-title = El anillo, visto por este nodo

## The event log

entry-fault-begins = { $what }
entry-fault-ends = Terminó: { $what }
entry-action = { $what }
entry-operation = Petición: { $what }
entry-no-effect = { $what }: no tuvo efecto
entry-lost = Se perdió { $message } de { $from } a { $to }
entry-answered-read = { $client } leyó { $key } = { $value }
entry-answered-write = { $client } escribió { $key } = { $value }, confirmado
entry-answered-delete = { $client } borró { $key }, confirmado
entry-answered-differs = { $client } no cambió { $key } a { $value }: no tenía el valor esperado
value-none = nada
entry-operation-failed = { $client } no pudo { $what }: { $cause }
entry-operation-unknown = { $client } no sabe si logró { $what }: { $cause }

named-lock = el lock
named-lock-of = el lock { $name }
operation-read = leer { $key }
operation-write = escribir { $key }
operation-delete = borrar { $key }
operation-cas = cambiar { $key }
operation-call = completar su trabajo
operation-acquire = obtener { $key }
operation-release = devolver { $key }
operation-enqueue = meter algo en { $key }
operation-dequeue = sacar algo de { $key }
operation-append = añadir a { $key }
operation-poll = leer todo { $key }
operation-add = sumar a { $key }
operation-transfer = mover dinero de { $key }
operation-balances = leer todas las cuentas
operation-txn = hacer una transacción
operation-remove = quitar algo de { $key }
operation-insert = escribir texto en { $key }
operation-erase = borrar una letra de { $key }
operation-publish = publicar { $key }
operation-deliver = procesar registros de { $key }
operation-commit = guardar su posición en { $key }
operation-search = buscar { $key }

cause-timeout = no hubo respuesta a tiempo
cause-refused = conexión rechazada o cortada
cause-error = el servidor respondió con un error
cause-unavailable = ningún servidor podía atenderlo
cause-overload = una cola estaba llena
cause-client-crash = el propio cliente se cayó

## Charts

chart-throughput = Operaciones por segundo
chart-latency = Latencia
chart-queues = Trabajo en cada servidor
chart-ok = bien
chart-failed = con fallo
chart-timed-out = con timeout
chart-intended = p99 desde el inicio previsto
chart-mean = media
chart-most = máximo
lane-queues = Colas
lane-failures = Fallidas

## Pages of their own: the gallery and the glossary

pages-nav = Páginas
pages-back = Volver a la ejecución
pages-gallery = Galería
pages-glossary = Glosario
pages-theme = Cambiar de tema

gallery-title = Escenarios
gallery-find = Busca: split brain, reintentos, CAP
search-empty = a al algo ante como con cual cuando de del desde donde e el ella en es esa ese eso esta este esto hace hay la las le lo los mas me mi muestra no o para pasa pero por porque puede que quien se ser si sin sobre son su sucede sus te tiene tu u un una uno unos y
gallery-pattern = Patrón
gallery-all = Todos
gallery-topic = Tema
gallery-any-topic = Cualquier tema
gallery-system = Sistema
gallery-any-system = Cualquier sistema
gallery-more = Todos ({ $count })
gallery-more-of = Todos ({ $count }): { $what }
gallery-results = Resultados
gallery-found = { $count ->
    [one] Un escenario
   *[other] { $count } escenarios
}
gallery-none = Ningún escenario trata de eso.
gallery-near = Ningún escenario trata de todo eso. Estos son los más parecidos.
gallery-stories = Historias
gallery-stories-about = Pasa algo, y te lo contamos
gallery-set-ups = Configuraciones
gallery-set-ups-about = Para medir y para probar cosas
gallery-mistakes = Errores
gallery-mistakes-about = Una regla está rota a propósito
gallery-seeds = Ejecutar con muchas semillas
gallery-seeds-of = Ejecutar con muchas semillas: { $title }
gallery-asks-load-balancing = ¿Adónde va la siguiente petición?
gallery-asks-sharding = ¿Quién tiene esta clave?
gallery-asks-replication = ¿Cuántas copias hacen segura una escritura?
gallery-asks-leader-election = ¿Quién es el líder, y quién cree que aún lo es?
gallery-asks-eventual-consistency = ¿Cuándo vuelven a coincidir todas las copias?
gallery-asks-time = ¿Qué reloj tiene razón?

glossary-title = Glosario
glossary-about = Las palabras que usa esta página, cada una en una o dos frases.
glossary-find = Buscar términos
glossary-none = Ningún término se llama así.
glossary-missing = No se pudo cargar el glosario.
glossary-also = También: { $names }
glossary-source = Fuente: { $source }
glossary-more = Todo lo que lo muestra
glossary-open = En el glosario

## Settings that are hardly meant

advice-timeout = Es menos de lo que tardan una petición y su respuesta: unos { $trip }.
advice-heartbeat = Los seguidores se presentan a la elección antes del siguiente latido, que llega cada { $heartbeat }.
advice-election = Es menos que una ida y vuelta de { $trip }: las elecciones no acabarán nunca.
advice-range = Es menor que el mínimo.
advice-check = Es más que los { $interval } entre dos chequeos.
advice-check-trip = Es menos que una ida y vuelta de { $trip }: todos los chequeos fallan.
advice-load = Es más de lo que pueden los backends: { $load } veces su capacidad.

## Faults that do nothing in a run

idle-clients = Aquí ningún cliente pide nada.
idle-closed = Estos clientes esperan la respuesta antes de volver a pedir, así que un pico no trae más peticiones. Los clientes de bucle abierto no esperan.
idle-keys = Aquí da igual qué clave se pida.
idle-work = Aquí ningún trabajo tarda nada.
idle-disk = Aquí no se guarda nada en disco.
idle-clock = Aquí nadie se guía por la hora del reloj. La deriva sí cambia la velocidad de los temporizadores.
idle-streams = Los streams entregan en orden y una sola vez. Los datagramas, no.
idle-here = No hace nada en esta ejecución.

## Servers that come and go

members-start = Si lo cambias, la ejecución se reinicia.
members-by-hand = Para que entren o salgan servidores durante la ejecución, usa las herramientas de la escena.
members-click = Haz clic en el que debe irse.

## The verdict

verdict-kept = Sin violaciones
verdict-undecided = Sin decidir
verdict-checked = { $count ->
    [one] { $count } operación comprobada
   *[other] { $count } operaciones comprobadas
 }, { $unknown } con resultado desconocido.
verdict-promised = Se garantiza que las lecturas ven la última escritura.
verdict-not-promised = Aquí no se garantiza: una lectura puede devolver un valor anterior.
verdict-broken = Se garantizaba que esto no puede pasar.
verdict-never-promised = Aquí nunca se garantizó: una lectura puede devolver un valor anterior.
verdict-assumption-broken = Se garantizaba con una condición que esta ejecución no cumplió.

invariant-of = Invariante: { $what }
invariant-broken = A los { $time }, evento { $event }, en { $nodes }: { $what }

judge-linearizable = Linealizable
judge-sequential = Consistencia secuencial
judge-read-your-writes = Leer tus escrituras
judge-monotonic-reads = Lecturas monótonas
judge-monotonic-writes = Escrituras monótonas
judge-writes-follow-reads = Escrituras tras lecturas
judge-fresh-reads = Sin lecturas obsoletas
judge-lost-updates = Sin actualizaciones perdidas
judge-read-lasts = Lo leído permanece
judge-concurrent-kept = Una escritura solo cede ante las que la vieron
judge-durable = Las escrituras confirmadas siguen ahí
judge-eventual = Las réplicas coinciden
judge-live = Las peticiones reciben respuesta
judge-one-holder = Solo uno tiene el lock a la vez
judge-strict-serializable = Estrictamente serializable
judge-strong-snapshot-isolation = Snapshot isolation fuerte
judge-serializable = Serializable
judge-snapshot-isolation = Snapshot isolation
judge-repeatable-read = Repeatable read
judge-read-committed = Read committed
judge-read-uncommitted = Read uncommitted
judge-fenced = El almacén no acepta escrituras con un token viejo
judge-watch-gapless = Los watches se enteran de todo

judged-watched = Se vigiló después de cada evento: nada lo contradice.
judged-kept = Nada lo contradice en { $count ->
    [one] { $count } operación respondida
   *[other] { $count } operaciones respondidas
 }.
judged-undecided-budget = No bastaron los pasos que tenía para comprobarlo.
judged-undecided-values = Algún valor se escribió dos veces en una clave: no se sabe quién escribió lo que se leyó.
judged-undecided-nowhere = Se leyó algún valor que ninguna escritura de la ejecución había escrito.
judged-undecided-session = Algún cliente hizo dos cosas a la vez en una misma sesión.
judged-undecided-order = No se sabe en qué orden van las versiones.
judged-undecided-which = Algo se ha incumplido, pero no se sabe cuál de varias garantías.
judged-linearizable = { $count ->
    [one] { $count } operación que ningún orden explica, a los { $time }.
   *[other] { $count } operaciones que ningún orden explica, la primera a los { $time }.
 }
judged-model-kept = Nada de lo que vieron las transacciones lo contradice.
judged-anomalies = { $count ->
    [one] { $count } contradicción ({ $names }), completa a los { $time }.
   *[other] { $count } contradicciones ({ $names }), una de ellas completa a los { $time }.
 }
judged-sequential = Ningún orden único explica todas las operaciones, ni siquiera sin contar el tiempo real: { $shown } de ellas se contradicen.
judged-session-read-your-writes = { $count ->
    [one] Un cliente leyó
   *[other] { $count } veces un cliente leyó
 } un valor anterior al que él mismo había escrito; el primero fue { $client }.
judged-session-monotonic-reads = { $count ->
    [one] Un cliente leyó
   *[other] { $count } veces un cliente leyó
 } un valor anterior a otro que ya había leído; el primero fue { $client }.
judged-session-monotonic-writes = { $count ->
    [one] Las escrituras de un cliente llegaron
   *[other] { $count } veces las escrituras de un cliente llegaron
 } en otro orden del que él las hizo; el primero en verlo fue { $client }.
judged-session-writes-follow-reads = { $count ->
    [one] Una escritura quedó
   *[other] { $count } escrituras quedaron
 } antes de lo que su cliente ya había leído; el primero en verlo fue { $client }.
judged-fresh-reads = { $count } de { $reads } lecturas eran obsoletas: en el peor caso, por { $longest } y { $versions ->
    [one] { $versions } versión
   *[other] { $versions } versiones
 }.
judged-lost-updates = { $count ->
    [one] { $count } escritura confirmada se sobrescribió sin que nadie la viera, o quedó
   *[other] { $count } escrituras confirmadas se sobrescribieron sin que nadie las viera, o quedaron
 } detrás de una más antigua.
judged-durable = { $count ->
    [one] { $count } escritura confirmada ya no está.
   *[other] { $count } escrituras confirmadas ya no están.
 }
judged-read-lasts = { $count ->
    [one] { $count } escritura que un cliente había leído se perdió
   *[other] { $count } escrituras que los clientes habían leído se perdieron
 } después.
invariant-acknowledged-lasts = permanencia de las escrituras confirmadas
lost-writes-which = A los { $time }: { $which }
lost-writes = { $count ->
    [one] Ha desaparecido una escritura confirmada
   *[other] Han desaparecido { $count } escrituras confirmadas
 }: { $which }{ $more ->
    [0] .
   *[other] , y { $more } más.
 }
    .headline = { $count ->
        [one] Ha desaparecido una escritura confirmada
       *[other] Han desaparecido { $count } escrituras confirmadas
     }
    .detail = { $which }{ $more ->
        [0] .
       *[other] , y { $more } más.
     }
invariant-every-key-reached = acceso a todas las claves
unreached = Nadie llega a la clave { $key }: sus { $count } peticiones de los últimos 10 s fallaron, y otras tuvieron respuesta.
    .headline = Nadie llega a la clave { $key }
    .detail = sus { $count } peticiones de los últimos 10 s fallaron, y otras tuvieron respuesta.
judged-live-kept = { $count ->
    [one] { $count } respuesta
   *[other] { $count } respuestas
 }. Sin un fallo activo, nadie esperó más de { $longest }.
judged-live = { $count ->
    [one] Una vez
   *[other] { $count } veces
} nadie recibió respuesta durante 10 s sin ningún fallo activo; empezó a los { $time }.
judged-live-misconfigured = { $count ->
    [one] Una vez
   *[other] { $count } veces
} no se respondió ninguna petición durante 10 s; empezó a los { $time }. Los ajustes se contradicen entre sí.
judged-live-excused = { $count ->
    [one] Una vez
   *[other] { $count } veces
} nadie recibió respuesta durante 10 s mientras se notaba un fallo; empezó a los { $time }.
judged-eventual-none = Las { $replicas } réplicas activas tienen lo mismo.
judged-eventual = { $replicas } réplicas difieren en { $count ->
    [one] { $count } clave
   *[other] { $count } claves
 } en este momento.

finding-stale-read = Lectura obsoleta a los { $time }
finding-stale-read-sentence = { $client } leyó { $what } después de { $newer }.
finding-stale-read-because = Ningún orden explica a la vez { $other } y { $last }. En tiempo real, { $last } va después de { $other }; por su valor, va antes.
finding-unwritten-value = Un valor salido de la nada a los { $time }
finding-unwritten-value-sentence = { $client } leyó { $what }, que nadie había empezado a escribir.
finding-unwritten-value-because = Se leyó algo que aún no estaba escrito.
finding-no-order = Ningún orden explica a { $client } a los { $time }
finding-no-order-sentence = Cuando termina { $what }, las operaciones sobre { $key } se contradicen.
finding-no-order-because = En cualquier orden, alguna operación habría tenido otra respuesta.
finding-object-sentence = { $client } { $what }. Ningún orden de las operaciones da esa respuesta.
finding-two-holders = Dos tienen el lock a los { $time }
finding-two-holders-sentence = { $client } obtuvo { $key } mientras lo tenía { $newer }.
finding-two-holders-because = Nadie había devuelto el lock antes de que lo obtuviera { $client }.
finding-anomaly = Las transacciones se contradicen a los { $time }
finding-anomaly-sentence = { $client } { $what }, y ningún orden de las transacciones lo explica.
anomaly-cycle = Cada una tuvo que ir antes de la siguiente, y la última antes de la primera ({ $name }).
anomaly-cycle-in-real-time = Por lo que vieron y por el tiempo real, cada una tuvo que ir antes de la siguiente, y la última antes de la primera ({ $name }).
anomaly-failed = Se leyó algo escrito por una transacción que no llegó a ocurrir ({ $name }).
anomaly-garbage = Se leyó algo que los demás nunca debieron ver ({ $name }).
anomaly-duplicate = Un elemento está dos veces en una lista ({ $name }).
anomaly-internal = Una transacción no vio lo que ella misma había hecho ({ $name }).
anomaly-orders = Dos vieron la misma lista en distinto orden ({ $name }).
anomaly-lost = Varias vieron lo mismo, y cada una siguió desde ahí como si estuviera sola ({ $name }).
before-wr = { $to } leyó { $key } con { $value }, que había añadido { $from }.
before-ww = { $to } añadió { $after } a { $key } detrás del { $before } de { $from }.
before-rw = { $from } leyó { $key } = { $saw }; { $to } añadió { $after } solo después.
before-process = El mismo cliente hizo { $from } y luego { $to }.
before-realtime = { $from } tuvo respuesta antes de que se pidiera { $to }.
finding-real-time = { $other } terminó { $gap } antes de que empezara { $last }
finding-by-value = { $last } vio lo que había antes de { $other }
finding-proof = La prueba más pequeña: si quitas cualquiera de estas { $count }, un orden explica el resto. Se comprobaron { $all } operaciones, { $own } de ellas sobre { $key }.
finding-beside = La operación { $beside } es la que mejor muestra el problema; sin ella, las demás también se contradicen. Se comprobaron { $all } operaciones.
finding-checked = { $all ->
    [one] Se comprobó { $all } operación
   *[other] Se comprobaron { $all } operaciones
 }, { $own } de ellas sobre { $key }.

shown-write = { $client } escribió { $what }, confirmado a los { $to }.
shown-write-open = { $client } pidió escribir { $what } a los { $from }, y aún no tiene respuesta.
shown-read = { $client } leyó { $what } entre { $from } y { $to }.
shown-object = { $client } { $what }: pedido a los { $from }, respondido a los { $to }.
shown-object-open = { $client } pidió { $what } a los { $from }, y aún no tiene respuesta.
did-acquire = obtuvo { $key }
did-release = devolvió { $key }
did-enqueue = metió { $value } en { $key }
did-dequeue = sacó { $value } de { $key }
did-dequeue-none = encontró { $key } vacío
did-append = añadió { $value } a { $key }
did-poll = leyó { $value } en { $key }
did-add = sumó { $value } a { $key }
did-read = leyó { $value } en { $key }
did-transfer = movió { $value } de { $key } a { $other }
did-transfer-none = no pudo mover { $value } de { $key }: no había tanto
did-balances = leyó { $value }
did-txn = hizo { $value }
did-remove = quitó { $value } de { $key }
did-remove-none = no pudo quitar { $value } de { $key }: no estaba
did-insert = escribió { $value } en { $key }
did-erase = borró la letra { $value } de { $key }
did-erase-none = no pudo borrar la letra { $value } de { $key }: no hay tantas
did-publish = publicó { $value } para { $key }
did-deliver = recibió { $value ->
    [one] { $value } registro
   *[other] { $value } registros
 } de { $key }
did-commit = guardó la posición { $value } en { $key }
did-search = buscó { $key } y encontró los documentos { $value }
did-search-part = buscó { $key } y encontró los documentos { $value } en { $other } de los shards
shown-read-after = { $client } leyó { $what } a los { $to }; empezó a los { $from }, cuando { $other } ya había terminado.

## What a partition cost

cap-none = Corta la red con la herramienta de partición o la tecla P, y aquí verás a qué se renunció mientras tanto.
cap-neither = { $run } no renunció a nada: todos los nodos vivos respondieron, y un orden explica todas las respuestas.
cap-consistency = { $run } respondió en todos los nodos vivos y renunció a la consistencia: ningún orden explica { $odd } de { $all } respuestas.
cap-availability = { $run } mantuvo consistentes todas las respuestas y renunció a la disponibilidad: { $silent } dejaron clientes sin respuesta.
cap-both = { $run } renunció a las dos: { $silent } dejaron clientes sin respuesta, y ningún orden explica { $odd } de { $all } respuestas.
cap-unreached = { $lost } de { $asked } peticiones no llegaron a ningún nodo.
cap-unanswered = { $lost } de { $asked } peticiones no tuvieron respuesta.
cap-two-said = Elige dos de tres
cap-two-true = Nadie elige las particiones: las redes se parten solas. Lo que se elige es qué hacer mientras dura una: negarse o responder con lo que se tiene. Muchas ejecuciones no renuncian a nada, y algunas renuncian a las dos cosas.
cap-c-said = C: todos los nodos muestran los mismos datos
cap-c-true = C es linealizabilidad. Las réplicas pueden diferir en cualquier momento, mientras los clientes no las distingan de una copia única.
cap-a-said = A: el sistema funciona
cap-a-true = A significa que cada petición a un nodo que no se ha caído recibe una respuesta que no es un error. Una mayoría que sigue trabajando es útil, pero no es A: los demás se niegan.
cap-p-said = P: sobrevive a las caídas
cap-p-true = P trata de mensajes que se pierden entre nodos que funcionan. Una caída es otro fallo, y más fácil: un nodo caído no le dice a nadie nada falso.
cap-calm-said = CAP lo dice todo
cap-calm-true = No dice nada del tiempo sin fallos, que es casi siempre. Entonces la consistencia se paga con latencia: una respuesta que seguro está al día tiene que esperar a otros.
cap-copies-said = La replicación evita perder datos
cap-copies-true = Las copias salvan los datos si se pierde un disco. Pero un borrado también se copia, y lo que se confirmó antes de copiarse puede desaparecer en un failover.
cap-agree-said = Consenso: todos los nodos están de acuerdo
cap-agree-true = Decide una mayoría, y no hay dos nodos que decidan cosas distintas. Los demás pueden ir con retraso, o no enterarse de nada mientras están aislados.
cap-converge-said = Converge, así que es correcto
cap-converge-true = Las réplicas que coinciden pueden coincidir en algo falso: también la escritura que perdió se había confirmado.
cap-more-said = Más nodos, más throughput
cap-more-true = No si un solo grupo decide en conjunto, ni si hay una sola clave caliente.

## Models, for whoever asks for less

model-linearizable = Cada operación tiene efecto en un instante entre su inicio y su fin, y toda lectura ve la última escritura.
model-strict-serializable = Las transacciones ocurren una tras otra, en un orden que coincide con el tiempo real.
model-strong-snapshot-isolation = Una transacción lee todas sus claves en un mismo instante, y no le falta nada de lo que ya tenía commit cuando empezó.
model-serializable = Las transacciones ocurren una tras otra, en algún orden; el tiempo real no cuenta.
model-snapshot-isolation = Una transacción lee todas sus claves en un mismo instante, que puede ser muy anterior, y nunca escriben dos a la vez en la misma clave.
model-repeatable-read = Lo que una transacción ha leído sigue igual hasta que termina.
model-read-committed = Una transacción solo lee datos de otras que ya hicieron commit.
model-read-uncommitted = De dos transacciones que escriben en las mismas claves, una va primero en todas.
model-sequential = Un solo orden de todas las operaciones explica todas las respuestas y respeta el orden de cada cliente; el tiempo real no cuenta.
model-read-your-writes = Un cliente ve lo que él mismo escribió, o algo más nuevo.
model-monotonic-reads = Un cliente nunca ve algo más viejo que lo que ya vio.
model-monotonic-writes = Lo que escribe un cliente tiene efecto en todas partes en el orden en que lo escribió.
model-writes-follow-reads = Lo que escribe un cliente va después de lo que había visto.
model-fresh-reads = Ninguna lectura se pierde una escritura confirmada antes de que empezara.
model-lost-updates = Ninguna escritura confirmada queda tapada por otra que nunca la vio.
model-durable = Cada escritura confirmada sigue siendo una versión de su clave.
model-converged = Todas las réplicas tienen lo mismo. Que coincidan no significa que tengan razón.

## Branches

branch-with = con { $what }
branch-changed = cambia { $what }
branch-without = sin { $what }
branch-same = todavía no hay diferencias
branch-fork = rama a los { $at }

## Undo

step-in = { $what }
step-out = Quitar { $what }
step-algorithm = otro algoritmo
step-setup = un cambio de configuración
step-seed = otra semilla
step-branch = otro nombre de una rama
step-compare = lo que se compara
step-more = { $what }, y { $count } más

## Causes

step-start = arranca
step-arrive = recibe { $message } de { $peer }, enviado a los { $sent }
step-served = ha terminado el trabajo de { $message } de { $peer }
step-work = ha terminado una parte del trabajo
step-timer = despierta por un temporizador
step-synced = ha sincronizado su disco
step-broken = se entera de que se cortó su conexión con { $peer }
step-fault = empieza o termina un fallo
step-lost = pierde { $message } de { $peer }
step-invoke = empieza: { $what }
step-answered = tiene su respuesta
step-failed = se rinde

## What an event changed

field-state = Estado
field-log = Log
field-queue = En servicio y esperando
field-writes = Escrituras en su disco
field-unsynced = Escrituras aún no durables

## Two runs side by side

compare-p99 = El 1 % más lento, en el tiempo
compare-ok = Operaciones que salen bien
compare-failures = Operaciones que fallan
compare-latency-ms-mean = Latencia media
compare-latency-ms-p50 = Latencia mediana
compare-latency-ms-p99 = El 1 % más lento
compare-latency-ms-max = La más larga
compare-goodput-per-s = Salieron bien
compare-operations-ok = Salieron bien, en total
compare-operations-failed = Fallaron
compare-operations-timed-out = Con timeout
compare-operations-unanswered = Sin respuesta (cuentan como el timeout o más)
compare-longest-queue = Cola más larga
compare-same = igual
compare-near = casi igual
compare-none = ninguna
compare-only = solo en B
compare-higher = { $times }× más alto
compare-lower = { $times }× más bajo
compare-above = { $count } más
compare-below = { $count } menos
compare-contents = En las dos pasan los mismos eventos. Desde el evento { $event }, a los { $time }, dicen otra cosa: { $a }.
compare-diverges = El evento { $event }, a los { $time }, es el primero que difiere. A: { $a }. B: { $b }.

## Pictures in words

lasting-key = Sobre las líneas
lasting-lease = un lease, u otro derecho que termina solo
lasting-lock = un lock: otros lo esperan
lasting-wait = espera a propósito
lasting-clock = lo que permite su reloj, y la hora real
lasting-had = Tenía entonces
lasting-over = terminado según su propio reloj
lasting-date = con fecha { $date }
lasting-past = seguro que ya pasó
lasting-not-past = no es seguro que haya pasado
svg-space-time = Diagrama espacio-tiempo de { $from } a { $to }: { $nodes } nodos, { $events } eventos, { $messages ->
    [one] { $messages } mensaje
   *[other] { $messages } mensajes
 }, { $lost } de ellos perdidos. El tiempo avanza hacia la derecha; cada nodo es una línea, cada mensaje una flecha y cada pérdida una cruz.
svg-stage = A los { $at } hay { $messages ->
    [one] { $messages } mensaje
   *[other] { $messages } mensajes
 } en camino. Nodos: { $nodes }.

## What the playback's speed follows, and what clients lived through

pace-quiet = hay poca actividad
pace-outage = los clientes esperan
pace-silent = sin peticiones nuevas
pace-usual = no viene nada especial
pace-awaited = lo que este paso espera
pace-moment = un momento de la historia
pace-decision = una decisión
pace-violation = una contradicción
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
ending-outage-open = Nadie tuvo servicio durante { $time }, y el sistema no se había recuperado cuando terminaron las peticiones.
ending-outage = Nadie tuvo servicio durante { $time }.
ending-served = { $count ->
    [0] Ninguna petición quedó sin respuesta.
    [one] Una petición quedó sin respuesta.
   *[other] { $count } peticiones quedaron sin respuesta.
}
ending-contradicted = Algunas respuestas se contradijeron.
ending-lost = { $count ->
    [0] No se perdió ninguna escritura confirmada.
    [one] Se perdió una escritura confirmada.
   *[other] Se perdieron { $count } escrituras confirmadas.
}

pace-slow = Más lento ({ $why })
pace-fast = Más rápido ({ $why })
pace-reading = Tiempo para leer
pace-by-hand = A mano
pace-end = Fin
pace-watched = se ve en { $count ->
    [one] { $count } segundo
   *[other] { $count } segundos
 }
pace-whose = Quién marca el ritmo
pace-storys = Ritmo del relato
pace-runs = Auto
pace-mine = Mi ritmo
story-name = Historia
story-ahead = A punto de pasar
story-past = Lo que acaba de pasar
story-with-fix = Con la solución
story-changed = Ejecución modificada: se narra la original
story-original = Volver al original
story-continue = Continuar
story-moments = { $count ->
    [one] { $count } momento
   *[other] { $count } momentos
 }
story-moment = Momento { $number } de { $of }
story-moment-at = Momento { $number }: { $what }, { $time }
story-previous = Momento anterior
story-next = Momento siguiente
ending-summary = Conclusión
ending-cause = Causa
ending-fix = Solución
ending-works = Por qué funciona
ending-replay = Repetir con la solución
ending-name = Lo que vivieron los clientes
ending-dots = Esto es lo que vivieron los clientes: cada punto es una petición, y su altura es lo que esperó.
ending-crosses = Una cruz se quedó sin respuesta.
ending-of = { $answered } de { $asked }
ending-answered = peticiones respondidas
ending-longest = espera más larga
ending-acknowledged = escrituras confirmadas
ending-gone = de ellas, perdidas
ending-again = Ver otra vez
ending-try = Pruébalo tú
ending-next = Siguiente: { $title }
ending-from = nadie tiene servicio
ending-unserved = aún sin servicio
ending-to = vuelve el servicio
ending-drawing = { $waited } peticiones esperaron mientras nadie tenía servicio; { $refused } de ellas se quedaron sin respuesta.

## The workbench

run-longer = Seguir { $time } más
causes-again = { $steps }, { $times ->
    [one] { $times } vez
   *[other] { $times } veces
 } más

## What promises take for granted

condition-no-disk-lost = no se pierde ningún disco
condition-few-disks-lost = se pierden menos de la mitad de los discos
condition-no-power-loss = ninguna máquina se queda sin corriente ni pierde su disco
condition-synced-in-time = nadie se cae antes del siguiente sync del disco
condition-backups-acknowledge = confirman todos los respaldos
condition-no-restart = ningún servidor se reinicia
condition-no-forced-promotion = ningún operador promueve un servidor a mano
condition-no-crash-in-move = ningún nodo se cae durante un traslado
condition-delays-bounded = los retrasos tienen un límite
condition-no-message-lost = no se pierde ningún mensaje
condition-only-crashes = los fallos son caídas
condition-same-rate = los relojes van a la misma velocidad
condition-drift-bounded = ningún reloj deriva más que el límite
condition-no-jump = ningún reloj salta durante un intercambio
condition-clocks-left-alone = nadie cambia la hora de un reloj
condition-clocks-honest = ningún reloj se equivoca más de lo que dice
condition-nobody-pauses = nadie se queda en pausa
condition-majority-connected = una mayoría está activa y conectada
condition-locks-connected = una mayoría de los servidores de locks y el almacén están activos y conectados
condition-quick-beside-election = los retrasos son mucho menores que el timeout de elección
condition-quick-beside-timeout = los retrasos son mucho menores que el timeout
condition-quick-beside-session = los retrasos son mucho menores que el timeout de sesión
condition-quick-beside-tick = los retrasos son mucho menores que un tick
condition-primary-up = el primario está activo, o ya pasó su timeout de failover
condition-leader-stays = nadie releva al líder
condition-chain-connected = el master y un servidor de la cadena están activos, y todos los activos se alcanzan entre sí
condition-load-carried = la carga es menor que la capacidad
condition-backends-work = todos los backends funcionan
condition-balancer-up = hay un balanceador activo
condition-others-carry = los demás backends pueden con la carga
condition-checks-see = los fallos se notan en lo que miran los chequeos
condition-another-answers = otro backend puede responder
condition-repeatable = la petición se puede repetir
condition-retry-left = queda un reintento
condition-all-reachable = cada par de nodos puede comunicarse, aunque sea a través de otros
condition-out-of-safe-mode = el NameNode no está en modo seguro
condition-writes-stop = las escrituras paran
condition-enough-reachable = están activos y se alcanzan entre sí tantos nodos como tienen que responder
condition-one-reachable = el cliente alcanza un nodo activo
condition-owner-reachable = el dueño de la clave está activo y accesible

## Lessons

pages-course = Curso

## El idioma, y lo que se dice antes de que estén todas las palabras

language-name = Español
language-choice = Idioma
language-missing = No se pudo cargar ese idioma.
boot-loading = Cargando el simulador, { $size } MB
boot-failed = netsplit no pudo arrancar: { $reason }. Quizá ayude recargar la página.
boot-part = no se pudo cargar el sistema que muestra
boot-needs = netsplit necesita WebAssembly, y este navegador no lo tiene o no lo permite aquí.
stopped-title = Detenido en { $time }, error interno
stopped-about = El simulador se detuvo solo. Es un fallo de netsplit, no de la ejecución. Este enlace lo reproduce; envíalo, por favor, junto con un informe.
stopped-link = Enlace que lo reproduce
stopped-again = Empezar de nuevo
