dynamo = Dynamo
    .purpose = Siempre acepta escrituras
    .summary = El almacén de carritos de Amazon de 2007 sigue aceptando escrituras gracias a los sloppy quorums. Los relojes vectoriales detectan versiones concurrentes, y el cliente las fusiona.
dynamo-group-quorum = Réplicas y quórums
dynamo-group-versions = Versiones
dynamo-group-requests = Peticiones
dynamo-group-ring = Anillo
dynamo-group-repair = Reparación
dynamo-param-copies = Réplicas (N)
    .help = Cada objeto se guarda en los N primeros nodos de su lista de preferencia.
dynamo-param-read = Quórum de lectura (R)
    .help = Cuántas réplicas deben responder a un get. El coordinador consulta las N.
dynamo-param-write = Quórum de escritura (W)
    .help = Cuántas réplicas deben confirmar un put. El coordinador escribe en las N.
dynamo-param-patience = Timeout de réplica
    .help = Cuánto espera un nodo una respuesta antes de marcar al otro como caído y probar con el siguiente de la lista de preferencia.
dynamo-param-versioning = Versionado
    .help = Los dotted version vectors conservan todas las versiones concurrentes como siblings. Los relojes vectoriales del artículo pierden uno de dos puts concurrentes en el mismo nodo. Last write wins solo conserva la marca de tiempo más alta.
    .dots = Dotted version vectors
    .clocks = Relojes vectoriales
    .last_write = Last write wins
dynamo-param-clock-limit = Tamaño máximo del reloj vectorial
    .help = El máximo de pares (nodo, contador) de un reloj vectorial. Al superarlo se descarta el más antiguo, y una versión antigua puede parecer concurrente con otra más reciente.
dynamo-param-deletions = Tombstones de artículos borrados
    .help = El carrito registra sus borrados, para que al fusionar siblings no reaparezca un artículo. La publicación original no lo incluye.
dynamo-param-coordination = Coordinación de peticiones
    .help = O bien un balanceador envía cada petición a un nodo, o bien la biblioteca cliente conoce el anillo y la coordina ella misma, lo que ahorra un salto.
    .server = En el servidor
    .client = En el cliente
dynamo-param-affinity = Balanceo con afinidad
    .help = El balanceador envía a cada cliente al mismo nodo mientras este responda, en vez de a uno aleatorio.
dynamo-param-writer = Coordinador de escritura
    .help = Qué réplica coordina un put. Elegir la más rápida reparte la carga y hace más probable leer las propias escrituras.
    .fastest = La más rápida en el get anterior
    .first = La primera de la lista de preferencia
dynamo-param-partitions = Particiones (Q)
    .help = El anillo se divide en Q particiones iguales. Cada uno de los S nodos tiene Q/S tokens.
dynamo-param-hinted-handoff = Hinted handoff
    .help = El siguiente nodo disponible guarda las escrituras de una réplica caída (sloppy quorum) y se las entrega cuando vuelve. Sin esto, solo cuentan los N primeros nodos.
dynamo-param-read-repair = Read repair
    .help = Tras un get, el coordinador actualiza las réplicas que devolvieron versiones obsoletas.
dynamo-param-anti-entropy = Antientropía
    .help = Las réplicas comparan árboles de Merkle en segundo plano e intercambian los objetos que difieren.
dynamo-param-interval = Intervalo de antientropía
    .help = Cada cuánto compara un nodo sus árboles de Merkle con los de otro elegido al azar.
dynamo-param-storage = Durabilidad de las escrituras
    .help = Cuándo confirma una réplica una escritura. El búfer es más rápido, pero en este modelo solo se vuelca una vez por segundo, así que una caída puede perder escrituras.
    .durable = Sync a disco
    .buffered = Búfer en memoria
    .one_durable = Búfer, con sync en una réplica
dynamo-param-sync =
    .help = Cuánto se tarda en sincronizar las escrituras con el disco (fsync).
dynamo-param-broken =
    .help = Introduce un bug para que lo encuentres: el cliente elige un sibling en vez de fusionarlos, o una réplica con hint se borra antes de llegar.
    .one_sibling = El cliente conserva un solo sibling
    .hint_gone = Borra los hints demasiado pronto
dynamo-series-differ = Carritos con réplicas divergentes
dynamo-series-siblings = Carritos con siblings
dynamo-series-hints = Réplicas con hint
dynamo-series-diverged = Gets con siblings
dynamo-series-repaired = Read repairs
dynamo-series-synced = Reparaciones por antientropía
dynamo-lane-agreement = Convergencia
dynamo-action-add-node = Añadir un nodo
dynamo-action-decommission = Salir del anillo
    .short = Salir
dynamo-action-join = Entrar en el anillo
dynamo-promise-linearizable = Una lectura puede no ver una escritura anterior, y un artículo borrado puede reaparecer.
dynamo-promise-items = Una versión más nueva de un carrito conserva todos los artículos que ningún cliente ha borrado.
dynamo-promise-items-clocks = Con relojes vectoriales simples, dos puts concurrentes en el mismo nodo pueden perder un artículo.
dynamo-promise-items-last-write = Con last write wins, los puts concurrentes o el desfase de relojes pueden perder un artículo.
dynamo-promise-overlap = Si R + W > N y no interviene ningún nodo sustituto, un get ve todos los puts confirmados.
dynamo-promise-eventual = Todas las réplicas de un carrito convergen.
dynamo-promise-durable = Cuando todos los nodos vuelven a estar activos, cada escritura confirmada, o una versión más nueva, está en al menos uno de ellos.
dynamo-promise-available = Ningún cliente pasa más de 10 s sin ser atendido.

role-dynamo = Nodo
dynamo-carts = carritos
dynamo-hints = réplicas con hint
dynamo-peers = estado de los pares
dynamo-tokens = tokens
dynamo-tree = árbol de Merkle
dynamo-md5 = MD5
dynamo-partition = partición
dynamo-way-any = El cliente contacta con cualquier nodo, que reenvía la petición a una réplica del carrito.
dynamo-way-list = La lista de preferencia empieza con el dueño de la partición, y sigue con los siguientes nodos del anillo.
dynamo-is-out = no está en el anillo
dynamo-suspects = marca a { $node } como caído porque no responde
dynamo-back = vuelve a recibir mensajes de { $node }
dynamo-stands-in = guarda una réplica de { $key } con un hint para { $node }
dynamo-hands-over = entrega { $count ->
        [one] { $count } réplica
       *[other] { $count } réplicas
    } con hint a { $node }
dynamo-sends-on = reenvía una petición de { $key } a { $node }, que la coordina
dynamo-diverged = encuentra { $count } versiones concurrentes (siblings) de { $key }
dynamo-merges = fusiona { $count } versiones de { $key }: { $items }
dynamo-older = descarta una escritura en { $key } porque la versión guardada tiene una marca de tiempo posterior
dynamo-read-repair = repara la réplica obsoleta de { $key } en { $node }
dynamo-differ = compara árboles de Merkle con { $node } y encuentra { $count ->
        [one] { $count } carrito distinto
       *[other] { $count } carritos distintos
    }
dynamo-joins = entra en el anillo
dynamo-leaves = sale del anillo y empieza a transferir sus carritos
dynamo-hears-joins = se entera de que { $node } ha entrado en el anillo
dynamo-hears-leaves = se entera de que { $node } ha salido del anillo
dynamo-transfers = transfiere { $count ->
        [one] { $count } carrito
       *[other] { $count } carritos
    } de la partición { $partition } a { $node }
dynamo-gives-up = elimina la partición { $partition } porque todas sus réplicas tienen los datos
invariant-items-stay = ningún artículo perdido
invariant-gets-meet-puts = solapamiento de los quórums de get y put
invariant-acknowledged-there = durabilidad de las escrituras confirmadas
invariant-siblings-stay = ningún sibling perdido
invariant-hints-arrive = ningún hint perdido
dynamo-breach-items = { $key } perdió { $items }, que ningún cliente había borrado
dynamo-breach-missed = { dynamo-breach-missed.headline }: { dynamo-breach-missed.detail }
    .headline = una lectura de { $key } no vio una escritura confirmada
    .detail = { $items }
dynamo-breach-sibling = un nodo descartó una versión de { $key } que ninguna otra reemplaza
dynamo-breach-hint = se ha borrado la réplica con hint de { $key }, y { $node } no la tiene
dynamo-breach-gone = { dynamo-breach-gone.headline }: { dynamo-breach-gone.detail }
    .headline = una escritura confirmada en { $key } falta en todos los nodos
    .detail = { $items }

kind-alive = Vivo
kind-confirm-transfer = Confirmar transferencia
kind-connected = Conectado
kind-get-response = Respuesta a get
kind-handoff-received = Handoff recibido
kind-merkle-leaves = Hojas de Merkle
kind-offer-partition = Ofrecer partición
kind-partition-received = Partición recibida
kind-put-response = Respuesta a put
kind-read-replica = Leer réplica
kind-replica-s-versions = Versiones de la réplica
kind-replica-written = Réplica escrita
kind-retry = Reintento
kind-synchronize = Sincronizar
kind-transfer-partition = Transferir partición
kind-write-replica = Escribir réplica

phrase-versions = { $number } versiones
phrase-carts = { $number } carritos
phrase-does-not-answer = no responde
phrase-empty-cart-version = vacío [{ $clock }] a los { $time } s

scene-dynamo-cluster = N = { $n } réplicas, R = { $r } para leer, W = { $w } para escribir
scene-dynamo-preference-list = Lista de preferencia: { $nodes }
scene-dynamo-handoff = hinted handoff
    .remark = { $who } se actualizó mediante hinted handoff.
scene-dynamo-read-repair = read repair
    .remark = { $who } se actualizó mediante read repair.
scene-dynamo-anti-entropy = antientropía
    .remark = { $who } se actualizó mediante antientropía.
scene-dynamo-up-to-date = Réplicas al día
scene-dynamo-versions = Versiones vigentes
scene-dynamo-items-back = Borrados deshechos
scene-dynamo-items-lost = Artículos perdidos
scene-dynamo-hints-stored = Hints guardados
scene-dynamo-empty = vacío
scene-dynamo-items =
    { $count ->
        [one] { $count } artículo
       *[other] { $count } artículos
    }
scene-dynamo-carts =
    { $count ->
        [one] 1 carrito
       *[other] { $count } carritos
    }
scene-dynamo-not-member = fuera del anillo
scene-dynamo-hint-for = hint para { $node }
    .remark = Guarda un hint para { $node }.
scene-dynamo-siblings =
    { $count ->
        [one] { $count } sibling
       *[other] { $count } siblings
    }
    .remark = { $who } conserva estas { $count } versiones concurrentes como siblings.
scene-dynamo-adding = añadiendo { $item }
scene-dynamo-removing = quitando { $item }
scene-dynamo-reading = leyendo el carrito
scene-dynamo-added = añadió { $item }
    .remark = Esa escritura añadió { $item }.
scene-dynamo-added-lost = añadió { $item }, perdido
scene-dynamo-removed = quitó { $item }
    .remark = Esa escritura quitó { $item }.
scene-dynamo-read = carrito: { $items }
scene-dynamo-read-empty = leyó un carrito vacío
scene-dynamo-versions-of = Versiones de «{ $key }»
scene-dynamo-with-dots = entre corchetes: un dotted version vector, que cuenta las escrituras de cada coordinador
    .spoken = cada una tiene un vector de versiones con punto, que cuenta las escrituras que coordinó cada nodo
scene-dynamo-with-clocks = entre corchetes: un reloj vectorial, que cuenta las escrituras de cada coordinador
    .spoken = cada una tiene un reloj vectorial, que cuenta las escrituras que coordinó cada nodo
scene-dynamo-with-timestamps = gana el timestamp más alto
scene-dynamo-with-items = cada casilla es una versión del carrito, con sus artículos
scene-dynamo-quorum = Quórum
scene-dynamo-read-quorum = Quórum R
scene-dynamo-write-quorum = Quórum W
scene-dynamo-stored = Guardado
    .version = { $who } guarda { $what }.
scene-dynamo-overwritten = Sobrescrito
    .version = { $who } ha descartado { $what }.
scene-dynamo-merkle-root = Raíz de Merkle
scene-dynamo-next-in-line = sustituye a una réplica inaccesible
    .status = { $who } sustituye a una réplica si esta es inaccesible.
scene-dynamo-item-back = { $items } ha vuelto
    .remark = Se ha deshecho el borrado de { $items }.
    .status = Se ha deshecho el borrado de { $items }.
scene-dynamo-item-lost = { $items } se perdió
    .remark = El carrito ha perdido { $items }.
    .status = El carrito ha perdido { $items }.
scene-dynamo-diverged = diverge
    .remark = { $who } ha divergido de otra réplica.
scene-dynamo-stale = obsoleta
    .remark = { $who } no está al día.
    .status = { $who } no está al día.
scene-dynamo-timestamp = timestamp { $time }
scene-dynamo-ring = Anillo de hash
scene-dynamo-partitions = { $count } particiones iguales
scene-dynamo-owner = Dueño
    .keys = { $is_named ->
        [true] { $what } posee { $place }.
       *[false] Los nodos se reparten { $place }.
    }
scene-dynamo-legend-version = Versión, color del coordinador
    .spoken = { "" }
scene-dynamo-legend-stale = Obsoleta
    .spoken = versión superada
scene-dynamo-legend-hint = Réplica con hint
    .spoken = como réplica con hint
scene-dynamo-legend-owned = Partición propia
scene-dynamo-legend-replicated = Partición replicada
scene-dynamo-with-tombstone = { $items }, tombstone de { $removed }
scene-dynamo-merge-of = Cómo se fusionó «{ $key }»
scene-dynamo-concurrent = las escrituras no se vieron entre sí, así que Dynamo las guardó como siblings
scene-dynamo-column-read = Leyó
    .version = { $who } leyó { $what }.
scene-dynamo-column-wrote = Escribió
    .version = { $who } escribió { $what }.
scene-dynamo-earlier-write = Escritura anterior
scene-dynamo-merged = fusionó los siblings
    .remark = Esa escritura fusionó los siblings.
scene-dynamo-merged-back = unión: { $items } volvió
    .remark = Esa escritura es la unión de los siblings, que trae de vuelta { $items }.
scene-dynamo-legend-sibling = Sibling escrito a través de { $node }
scene-dynamo-got-siblings =
    { $count ->
        [one] recibió { $count } sibling
       *[other] recibió { $count } siblings
    }
    .remark = { $count ->
        [one] { $who } recibió esta versión.
       *[other] { $who } recibió estas { $count } versiones como siblings.
    }
