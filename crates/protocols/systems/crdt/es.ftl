# Conflict-free replicated data types.

crdt-text = CRDT: un texto
    .summary = Varias personas escriben en un texto, cada una en su propia copia. Lo que teclean sin conexión se fusiona después, letra a letra.
crdt-counter = CRDT: un contador
    .summary = Cada sitio cuenta por su lado, y todas las sumas se juntan. No se pierde ninguna actualización, y ninguna cuenta dos veces.
crdt-set = CRDT: un conjunto
    .summary = Cada sitio añade y quita al instante. Si un sitio añade lo que otro quita, se queda.
crdt-register = CRDT: un registro
    .summary = Cada sitio pone el valor al instante. De los valores puestos a la vez queda el último, o quedan todos.

crdt-param-type = Tipo
    .help = Lo que se replica. Además de los CRDT está lo que uno escribe sin pensar en fusiones.
    .pn = Sube y baja (PN-counter)
    .g = Solo sube (G-counter)
    .largest = Un número, gana el mayor
    .added = Un número, la fusión suma
    .last_writer = Gana la última escritura
    .multi_value = Todos los valores simultáneos
    .arrival = Gana lo último que llega
    .add_wins = Gana añadir (OR-set)
    .plain = Sin etiquetas
    .rga = Letras con nombre (RGA)
    .index = Letras por posición
crdt-param-by = Las actualizaciones van
    .help = Como estados completos, como la parte que le falta al otro, o como operaciones que cada uno aplica una vez, en orden causal.
    .state = Como estados
    .delta = Como deltas
    .operations = Como operaciones
crdt-param-interval = Cada
    .help = Cada cuánto informa una réplica a otra, elegida al azar. Con operaciones: lo que espera como mínimo una confirmación antes de reenviar.
crdt-param-sync =
    .help = Tiempo hasta que una actualización es durable. La respuesta al cliente lo espera, y también todo lo que se envía.
crdt-param-check = Los sitios miran cuánto queda
    .help = Un sitio solo quita lo que ve. Otros pueden quitar lo mismo al mismo tiempo.
crdt-param-broken =
    .help = Un error para que lo encuentres. Las garantías siguen como están, para que la ejecución muestre cuál se rompe.
    .adds = La fusión suma
    .twice = Las operaciones cuentan dos veces
    .one_value = La fusión guarda un solo valor
    .no_context = La fusión olvida lo quitado
    .no_order = Las letras nuevas caen donde sea
crdt-series-divergent-keys = Claves que difieren
crdt-series-missing = Actualizaciones que faltan en algún sitio
crdt-series-sent = Enviado entre réplicas
    .unit = KB
crdt-lane-agreement = Acuerdo
crdt-promise-eventual = Al final todas las réplicas muestran lo mismo.
crdt-promise-eventual-never = Las réplicas pueden diferir para siempre.
crdt-promise-strong-convergence = Las réplicas que han visto las mismas actualizaciones muestran lo mismo.
crdt-promise-strong-never = Réplicas que han visto las mismas actualizaciones pueden mostrar cosas distintas.
crdt-promise-as-specified = Cada réplica muestra el resultado de las actualizaciones que ha visto.
crdt-promise-specified-never = Las actualizaciones se pueden perder, o contar dos veces.
crdt-promise-linearizable = Una réplica responde al instante, con lo que ha visto hasta ahora.
crdt-promise-enough = Dos sitios pueden dar los dos el último que queda.
crdt-promise-available = Una réplica responde a sus clientes, esté aislada de lo que esté.
judge-strong-convergence = Mismos cambios, mismo valor
judge-as-specified = Los cambios cuentan como deben
judge-enough = Nunca por debajo de cero

role-replica = Réplica
role-editor = Editor
crdt-joined = se entera de { $count ->
    [one] una actualización
   *[other] { $count } actualizaciones
 } por { $peer }
crdt-holds-back = retiene la actualización { $number } de { $peer }: falta una anterior
crdt-none-left = no vende nada a { $client }: ve que quedan { $left }
crdt-below-zero = encuentra que de { $key } quedan { $value }: otro sitio había dado lo mismo
crdt-several = guarda varios valores de { $key } que se pusieron a la vez: { $value }
crdt-parts = de qué se compone
crdt-seen = actualizaciones vistas
crdt-deltas = deltas guardados
crdt-early = actualizaciones retenidas
crdt-sent = enviado
crdt-vector = actualizaciones vistas, por sitio
crdt-acks = lo que tienen otros
crdt-tree = letras, cada una bajo la que sigue
invariant-as-updates-say = resultado de las actualizaciones
invariant-same-updates-same-value = mismas actualizaciones, mismo valor
invariant-not-below-zero = nunca por debajo de cero
invariant-latest-seen = las últimas actualizaciones
breach-crdt-odd = { $node } muestra { $value } en { $key }, pero las actualizaciones que ha visto dan { $expected }
breach-crdt-apart = { $node } y { $peer } han visto las mismas actualizaciones, y muestran { $value } y { $other } en { $key }
breach-crdt-below-zero = a { $node } le quedan { $value } de { $key }
breach-crdt-missed = { $node } responde a una lectura de { $key } sin { $count ->
    [one] una actualización confirmada
   *[other] { $count } actualizaciones confirmadas
 } en otro sitio
members-crdt-text = Cada actualización lleva el nombre de su sitio, y todos los sitios se conocen desde el principio.
members-crdt-counter = Cada actualización lleva el nombre de su sitio, y todos los sitios se conocen desde el principio.
members-crdt-set = Cada actualización lleva el nombre de su sitio, y todos los sitios se conocen desde el principio.
members-crdt-register = Cada actualización lleva el nombre de su sitio, y todos los sitios se conocen desde el principio.

kind-delta-ack = Ack del delta
kind-operation = Operación
kind-operation-ack = Ack de la operación
kind-state = Estado

phrase-erased-letter = { $site }, cambio { $update }, borrado
phrase-letter = { $site }, cambio { $update }
phrase-either-value = { $first } o { $second }
phrase-empty = vacío
phrase-elements = { $number } cosas
