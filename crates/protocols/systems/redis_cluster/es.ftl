# Redis Cluster.

redis-cluster = Redis Cluster
    .summary = Las claves caen por su hash en 16 384 slots. Cada master tiene algunos, copia sus datos después a las réplicas, y los masters votan quién toma el relevo.
redis-cluster-param-replicas = Réplicas
    .help = Cuántas réplicas tiene cada master. Hay al menos tres masters.
    .unit = por master
redis-cluster-param-timeout = Timeout de nodo
    .help = Se sospecha de quien debe una respuesta durante más tiempo. (cluster-node-timeout)
redis-cluster-param-full-coverage = Todos los slots o nada
    .help = Mientras un slot no tiene dueño, ningún servidor responde a nadie. (cluster-require-full-coverage)
redis-cluster-param-validity = Factor de validez de réplicas
    .help = Una réplica no toma el relevo si lleva más timeouts de nodo que estos desconectada de su master, o si no se ha sincronizado desde que arrancó. 0 desactiva la comprobación. (cluster-replica-validity-factor)
redis-cluster-param-wait = Esperar a réplicas
    .help = Tras cada escritura, un cliente espera hasta que la tienen estas réplicas, un segundo como mucho. (WAIT)
redis-cluster-param-tags = Hash tags
    .help = Las claves vienen en cuatro grupos, y cada grupo está en un slot.
redis-cluster-param-slots-at-once = Slots que se mueven a la vez
    .help = Redis mueve un slot tras otro. Con más, un traslado se ve en menos tiempo.
redis-cluster-param-appendonly = Log de escrituras
    .help = Dice si las escrituras se anotan en disco, y cuándo se sincroniza el log. (appendonly, appendfsync)
    .no = Ninguno
    .everysec = Sync cada segundo
    .always = Sync al instante
redis-cluster-param-sync =
    .help = Tiempo hasta que algo está en disco.
redis-cluster-param-broken =
    .help = Un error para que lo encuentres: quien recibe un slot responde por sus claves también sin ASKING.
    .no_asking = No hace falta ASKING
redis-cluster-group-commands = Comandos
redis-cluster-series-redirects = Redirigidos
redis-cluster-series-refused = Rechazados: clúster caído
redis-cluster-series-lag = Cambios atrasados
redis-cluster-lane-masters = Masters
redis-cluster-action-add-node = Añadir un servidor
redis-cluster-action-reshard = Dar slots
redis-cluster-action-drain = Quitar slots
redis-cluster-action-force-failover = Forzar un failover
redis-cluster-action-fix-slots = Reparar slots abiertos
redis-cluster-promise-linearizable = A un master nuevo le puede faltar lo que el viejo había confirmado, así que una lectura puede volver atrás en el tiempo.
redis-cluster-promise-one-owner = En una misma época, un slot tiene un solo dueño.
redis-cluster-promise-one-place = Mientras se mueve un slot, cada una de sus claves está en un solo sitio.
redis-cluster-promise-durable = Una escritura se confirma antes de que la tenga una réplica, y se pierde si toma el relevo otro master.
redis-cluster-promise-live = Una clave tiene servicio mientras su master, o una réplica suya, está con la mayoría de los masters.

role-redis-master = Master
role-redis-replica = Réplica
redis-state = estado del clúster
redis-epoch = época de configuración
redis-current-epoch = época actual
redis-offset = offset de replicación
redis-link = enlace con su master
redis-map = slots
redis-peers = los demás
redis-slot = slot
redis-tag = hash tag
redis-way-any = Cualquier servidor nombra al dueño.
redis-way-nobody = Este slot no tiene dueño. La respuesta es CLUSTERDOWN.
redis-way-moved = Otro servidor responde MOVED { $slot } { $owner }, y el cliente lo recuerda.
redis-way-ask = El slot pasa a { $heir }. Si una clave ya está allí, la respuesta es ASK, y el cliente dice ASKING.

redis-joins = entra sin slots, y dice MEET a n1
redis-suspects = sospecha de { $peer }, que no ha respondido dentro del timeout de nodo
redis-fails = una mayoría de los masters no llega a { $peer }: ha fallado
redis-collides = tiene la misma época que { $peer }, y toma la { $epoch }
redis-steps-down = ha perdido todos los slots, y pasa a ser réplica de { $master }
redis-up = vuelve a aceptar comandos: por lo que sabe, todo va bien
redis-down-minority = rechaza todos los comandos: no llega a una mayoría de los masters
redis-down-slots = rechaza todos los comandos: hay slots sin dueño
redis-will-stand = pedirá votos dentro de { $delay } ms: { $rank ->
    [one] { $rank } réplica tiene
   *[other] { $rank } réplicas tienen
 } más que ella
redis-stands = pide a todos los masters su voto en la época { $epoch }
redis-votes = vota por { $peer } en la época { $epoch }
redis-no-vote-old = no vota por { $peer }: pide una época anterior a la { $epoch }
redis-no-vote-twice = no vota por { $peer }: ya ha votado en la época { $epoch }
redis-no-vote-up = no vota por { $peer }: su master no ha fallado
redis-no-vote-recent = no vota por { $peer }: acaba de votar por otra réplica del mismo master
redis-no-vote-slots = no vota por { $peer }: sus slots ya tienen otro dueño
redis-takes-over = tiene mayoría y se queda con los slots de { $master } en la época { $epoch }
redis-too-stale = no releva a { $master }, porque no se ha sincronizado recientemente
redis-exits = termina porque no puede escribir en su disco lleno
redis-aof-error = no puede escribir su archivo append-only, y no acepta más escrituras hasta que haya espacio en el disco
redis-resync-failed = no puede guardar el snapshot de { $master }, porque su disco está lleno
redis-discards = copia todos los datos de { $master }, y descarta { $count ->
    [one] { $count } escritura que no está
   *[other] { $count } escrituras que no están
 } entre ellos
redis-cli-moves = redis-cli empieza a traer slots aquí, hasta que este servidor tenga su parte
redis-cli-drains = redis-cli empieza a llevar todos los slots de este servidor a los demás masters
redis-cli-fixes = redis-cli reanuda la migración de los slots abiertos de este servidor
redis-cli-done = redis-cli ha movido { $count ->
    [one] { $count } slot
   *[other] { $count } slots
 }
redis-cli-stops = redis-cli se para, y deja abierto el slot { $slot }
redis-cli-moved = slots movidos
redis-remedy-failover = { $master } está caído, y su réplica { $replica } está demasiado desactualizada para relevarlo por sí sola. Reinicia { $master }, o fuerza un failover y pierde las escrituras que le faltan a { $replica }.
redis-remedy-open-slots = Una migración de slots se interrumpió, y { $source } redirige a los clientes a un servidor que ya no importa esos slots. Ejecuta redis-cli --cluster fix para terminar la migración.
redis-warning-wait = WAIT pide más réplicas de las que tienen algunos masters, así que toda escritura en esos masters agota su timeout.
redis-breach-owners = { $one } y { $other } son los dos dueños del slot { $slot } en la época { $epoch }
redis-breach-places = { $key } está en { $source } y en { $target }

kind-cluster-getkeysinslot-answer = Respuesta a CLUSTER GETKEYSINSLOT
kind-cluster-nodes-answer = Respuesta a CLUSTER NODES
kind-ok-or-err = OK o ERR
kind-replicated-command = Comando replicado
kind-replication-ping = PING de replicación
kind-restore-answer = Respuesta a RESTORE

phrase-no-slots = sin slots
phrase-copies-master = copia { $master }
phrase-value-in-slot = { $value }, slot { $slot }
