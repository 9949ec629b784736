# A hash ring whose servers join and leave.

consistent-hashing = Hashing consistente
    .summary = Las claves y los nodos caen por su hash en un mismo anillo. Una clave es del siguiente nodo en sentido horario.
consistent-hashing-param-virtual-nodes = Nodos virtuales
    .help = Puntos de cada nodo en el anillo. Con más puntos, las partes son más iguales.
    .unit = por nodo
consistent-hashing-param-stock = Claves guardadas
    .help = Claves que están ahí desde el principio, además de las que escriben los clientes.
consistent-hashing-param-batch = Claves por copia
    .help = Cuántas claves lleva un mensaje de copia.
consistent-hashing-param-pace = Copiar cada
    .help = Pausa entre dos copias del mismo dueño; también cuánto se espera una respuesta.
consistent-hashing-param-sync =
    .help = Tiempo hasta que una escritura es durable; la respuesta al cliente lo espera.
consistent-hashing-param-broken =
    .help = Un error para que lo encuentres: un nodo que entra responde por sus claves antes de que pare su antiguo dueño; o quien entrega claves no envía lo que se escribió después de copiarlas; o un nodo que entra nunca responde por claves que le entregaron.
    .early = Responde demasiado pronto
    .no_latest = Olvida lo último escrito
    .unclaimed = Claves por las que nadie responde
consistent-hashing-series-keys-moved = Claves trasladadas
consistent-hashing-series-moved-share = Parte de claves trasladadas
consistent-hashing-series-modulo-share = Parte que movería hash módulo N
consistent-hashing-lane-members = Miembros
consistent-hashing-action-add-node = Añadir un nodo
consistent-hashing-action-decommission = Salir del anillo
    .short = Salir
consistent-hashing-promise-durable = Un traslado de claves no pierde ninguna escritura confirmada.
consistent-hashing-promise-linearizable = En cada momento responde por una clave un nodo como mucho.
consistent-hashing-promise-live = Cada clave tiene una sola copia: mientras falta su dueño, sus peticiones fallan.

role-shard = Shard
ring-joins = entra en el anillo y empieza a copiar sus claves
ring-hands-over = deja de responder por las claves de { $joiner } y envía las { $count } que cambiaron desde que se copiaron
ring-takes-over = responde por las claves que eran de { $owner }
ring-breach-owners = { $old } y { $new } responden los dos por las claves que pasan de uno a otro
ring-leaves = empieza a irse: sus vecinos en el anillo copian sus claves
ring-left = ha salido del anillo
ring-is-leaving = yéndose: sus vecinos copian sus claves
ring-is-out = ha salido del anillo
ring-keys = claves
ring-token = token Murmur3
ring-way-any = Un cliente pregunta a cualquier nodo. Todos conocen el anillo.
ring-way-owner = El nodo preguntado reenvía la petición a { $owner }, cuyo punto es el siguiente en sentido horario.
ring-requests = peticiones
ring-orphans = huérfanas

kind-forwarded-request = Petición reenviada
kind-hand-over = Entrega
kind-handed-over = Entregado
kind-new-map = Mapa nuevo
kind-range-copy = Copia de un rango
kind-who-leaves = Quién se va

phrase-shards = { $number } shards
