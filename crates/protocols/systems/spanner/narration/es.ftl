why-spanner-rule = El líder de un grupo tiene un lease de { $value }, y confirma cuando una mayoría tiene el registro en disco.
    .rule = Solo responde cuando el timestamp de commit ha pasado en todo reloj correcto. Ninguna otra réplica lidera hasta que caduca su lease.

## Groups

why-spanner-no-majority = { $have ->
    [0] Ningún servidor está en marcha, y cada grupo necesita { $need } de sus { $voters } réplicas para confirmar.
    [one] Ningún servidor alcanza a otro, y cada grupo necesita { $need } de sus { $voters } réplicas para confirmar.
   *[other] Solo { $have } de los { $voters } servidores están en marcha y conectados, y cada grupo necesita { $need } para confirmar.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Tanto un lease como un commit necesitan una mayoría, así que Spanner espera en vez de arriesgarse a tener dos historias.
why-spanner-no-disks = { $have ->
    [0] Ningún servidor conectado puede escribir en disco, y cada grupo necesita { $need } de sus { $voters } réplicas.
    [one] Solo uno de los { $voters } servidores puede escribir en disco y responder, y cada grupo necesita { $need }.
   *[other] Solo { $have } de los { $voters } servidores pueden escribir en disco y responder, y cada grupo necesita { $need }.
 }
    .rule = Una réplica solo confirma un registro o un voto de lease cuando está en disco, así que tampoco se pueden renovar los leases.
why-spanner-lease = El grupo { $group } espera a que caduque el lease de su líder, { $awaited }: { $elapsed } de { $limit }.
    .past = El grupo { $group } esperó a que caducara el lease de { $awaited }.
    .rule = Para las réplicas, { $awaited } aún podría atender lecturas, así que no votan a otro hasta que TrueTime dice que el lease ha terminado.
why-spanner-no-candidate = El grupo { $group } no tiene líder, y espera a que la siguiente réplica pida el lease.
    .rule = En este modelo, las réplicas lo piden por turnos, con { $value } de separación, para que los votos rara vez se dividan.
why-spanner-votes = { $node } pide el lease del grupo { $group }, y necesita los votos de { $need } réplicas.
    .rule = Una réplica solo vota a un nuevo líder cuando su voto anterior ha caducado o ha sido liberado.
why-spanner-taking-over = { $node } tiene el lease del grupo { $group }, y recupera el log del grupo antes de atender.
    .rule = Un nuevo líder ejecuta la fase 1 de Paxos, aplica todo el log y restaura los locks de las transacciones preparadas.
why-spanner-holder-without-disk = { $node } tiene el lease del grupo { $group }, pero no puede liderar porque no puede escribir en disco.
    .rule = La fase 1 de Paxos empieza escribiendo en su propio disco. En este modelo sigue renovando el lease, y ninguna otra réplica puede relevarlo.

## Transactions

why-spanner-in-doubt = { $node } mantiene los locks de { $txn }, porque su coordinador, el grupo { $group }, no tiene un líder operativo.
    .rule = En el commit en dos fases, un participante preparado no puede confirmar ni abortar por su cuenta.
why-spanner-separated-leaders = { $node } lidera el grupo { $group }, pero no alcanza a { $awaited }, que lidera el grupo { $other }.
    .rule = El commit en dos fases se hace entre los líderes, así que una transacción que escribe y abarca ambos grupos no puede terminar.
why-spanner-unreachable-leader = { $awaited }, el líder del grupo { $group }, es inalcanzable para { $node }.
    .rule = Los locks y los commits pasan por el líder, que conserva su lease mientras alcance a una mayoría de las réplicas.
why-spanner-abandoned-locks = { $node } mantiene los locks de una transacción, aunque { $awaited } ya no responde: { $elapsed } de { $limit }.
    .past = { $node } mantuvo los locks de una transacción, aunque { $awaited } ya no respondía.
    .rule = Con wound-wait, las transacciones más jóvenes que escriben esas claves deben esperar al timeout de la transacción inactiva.
why-spanner-local-replica = { $node } envía primero sus lecturas de snapshot a { $awaited }, que no puede responder, y cambia tras { $value }.
    .rule = Cualquier réplica puede atender una lectura de snapshot, pero solo si es alcanzable y un líder ha avanzado lo bastante su safe time.

## Clocks

why-spanner-clock-ahead = El reloj de { $node } adelanta { $error }, pero TrueTime declara un error máximo de { $uncertainty }.
    .rule = Como líder, elige timestamps futuros y acaba el commit wait antes de tiempo. Otros líderes esperan, y las lecturas pueden omitir escrituras.
why-spanner-clock-behind = El reloj de { $node } atrasa { $error }, pero TrueTime declara un error máximo de { $uncertainty }.
    .rule = Como líder, debe esperar a que su reloj supere los timestamps de los demás, y puede ordenar un commit nuevo antes que otros más antiguos.
why-spanner-client-clock-ahead = El reloj de { $node } adelanta { $error }, pero TrueTime declara un error máximo de { $uncertainty }.
    .rule = Una lectura de snapshot toma su timestamp del reloj del cliente, y espera a que el safe time de la réplica lo alcance.
why-spanner-client-clock-behind = El reloj de { $node } atrasa { $error }, pero TrueTime declara un error máximo de { $uncertainty }.
    .rule = Una lectura de snapshot toma su timestamp del reloj del cliente, así que puede omitir los últimos commits.
why-spanner-clock-covered = El reloj local de { $node } va mal, pero su intervalo de TrueTime aún contiene la hora real.
    .rule = El intervalo cubre los errores pequeños, y cada { $value } una consulta a los time masters corrige los saltos y la deriva.
why-spanner-truetime = Spanner solo ordena bien las transacciones si todo intervalo de TrueTime contiene la hora real.
    .rule = El commit wait solo cubre la incertidumbre declarada. Con un error mayor, una transacción posterior puede recibir un timestamp anterior.
why-spanner-stale-reads = Las transacciones de solo lectura leen un snapshot de hace { $value }.
    .rule = Una réplica suele poder servir ese snapshot sin preguntar al líder, pero le faltan los commits posteriores.

## Decisions

why-spanner-leads =
    .rule = Una réplica lidera cuando una mayoría le ha concedido un lease y ha aplicado todo el log. Cada escritura prolonga el lease.
    .phase = Elección
why-spanner-falls =
    .rule = Un líder se detiene cuando ve a otro más reciente, o cuando ninguna mayoría ha renovado su lease durante { $value }.
why-spanner-stands =
    .rule = Una réplica solo lo pide si no oye a ningún líder y su último voto está libre. Un voto dura { $value }, salvo que se libere.
why-spanner-forgotten =
    .rule = El log del coordinador no tiene ningún commit de la transacción, así que es seguro abortarla y liberar sus locks.
why-spanner-starts-empty =
    .rule = Vuelve a recibir cada log de su líder. Pero en este modelo vota de inmediato, y Paxos solo es seguro si las réplicas nunca olvidan.

tradeoff-spanner-lease =
    .lower = Un líder sin mayoría durante { $value } pierde ahora su lease, y los líderes inactivos lo renuevan más a menudo.
    .higher = Cuando cae un líder, su grupo espera más a que caduque el lease.
tradeoff-spanner-timeout =
    .lower = Un cliente que solo va lento pierde ahora sus locks tras { $value }, y tiene que reintentar.
    .higher = Un cliente caído conserva sus locks más tiempo.
tradeoff-spanner-master =
    .higher = TrueTime admite ahora un error de reloj de { $value }, así que cada commit espera cerca del doble de ese tiempo.
    .lower = Basta un error de reloj menor para desordenar las transacciones.
tradeoff-spanner-drift =
    .higher = La incertidumbre crece más rápido entre consultas, así que los commits esperan más.
    .lower = Basta un error de reloj menor para desordenar las transacciones.
tradeoff-spanner-poll =
    .lower = Los time masters reciben más peticiones.
    .higher = La incertidumbre crece durante más tiempo entre consultas, así que los commits esperan más.
tradeoff-spanner-staleness =
    .off = Ahora una lectura puede tener que esperar a un líder, y falla si no alcanza a ninguno.
    .lower = Es menos probable que una réplica ya tenga el snapshot, así que las lecturas esperan más a menudo.
    .higher = Las lecturas dejan de ver más de los últimos commits.
