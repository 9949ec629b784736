mongodb = Replica set de MongoDB
    .purpose = Base de datos de documentos
    .summary = El primario registra las escrituras en un oplog que replican los secundarios. El write concern y el read concern fijan las garantías de cada operación.
mongodb-preset-4-4 = MongoDB 4.4
    .summary = El write concern por defecto es w: 1, así que basta con que el primario tenga la escritura. Desde 5.0 es majority.
mongodb-group-concerns = Lecturas y escrituras
mongodb-group-elections = Elecciones
mongodb-group-member = Miembros
mongodb-group-oplog = Oplog
mongodb-param-write-concern = Write concern
    .help = Cuántos miembros deben tener una escritura antes de que se confirme (w).
    .majority = Mayoría
mongodb-param-journaled = Esperar al journal
    .help = Con j: true, un miembro solo cuenta para un write concern numérico cuando la escritura está en su journal en disco. Con majority es así por defecto.
mongodb-param-wtimeout = Timeout del write concern
    .help = Cuánto espera una escritura a su write concern antes de devolver un error (wtimeout). La escritura no se deshace. 0 significa sin límite.
mongodb-param-read-concern = Read concern
    .help = Local devuelve los datos más recientes del miembro, que pueden sufrir un rollback. Mayoría devuelve datos con commit de la mayoría, que pueden estar obsoletos. Linealizable devuelve la última escritura, después de que el primario compruebe que sigue siéndolo.
    .local = Local
    .majority = Mayoría
    .linearizable = Linealizable
mongodb-param-read-preference = Read preference
    .help = A qué miembros envía el driver las lecturas (readPreference). Si falta el tipo preferido, responde el otro. Los secundarios pueden devolver datos obsoletos. Las lecturas linealizables siempre necesitan al primario.
    .primary = Primario
    .secondary = Secundario
    .nearest = El más cercano
    .primary_preferred = Primario preferido
    .secondary_preferred = Secundario preferido
mongodb-param-election = Timeout de elección
    .help = Un secundario convoca una elección tras este tiempo sin contacto con el primario, y un primario renuncia tras este tiempo sin mayoría (electionTimeoutMillis).
mongodb-param-heartbeat = Intervalo de heartbeat
    .help = Cada cuánto envía cada miembro un heartbeat a los demás (heartbeatIntervalMillis).
mongodb-param-silence = Timeout de heartbeat
    .help = Un miembro que no responde a un heartbeat en este tiempo se marca como caído (heartbeatTimeoutSecs). Un primario nuevo puede esperar todo este tiempo a un miembro que no responde.
mongodb-param-catch-up = Catch-up del primario
    .help = Un primario nuevo obtiene primero las entradas más recientes de los miembros accesibles y solo entonces acepta escrituras. Desactivarlo pone catchUpTimeoutMillis a 0.
mongodb-param-priority = Prioridad
    .help = Un miembro al día releva a un primario de menor prioridad. Un miembro con prioridad 0 nunca llega a ser primario.
mongodb-param-member = Tipo de miembro
    .help = Un miembro sin voto guarda datos pero no vota (votes: 0). Un árbitro vota pero no guarda datos (arbiterOnly).
    .voter = Con voto
    .non_voting = Sin voto
    .arbiter = Árbitro
mongodb-param-chaining = Replicación encadenada
    .help = Permite que un secundario replique desde otro secundario cercano en lugar del primario (chainingAllowed).
mongodb-param-oplog = Tamaño del oplog
    .help = Cuántas entradas conserva el oplog (oplogSizeMB de MongoDB cuenta megabytes). Un miembro que se retrasa más necesita una sincronización inicial.
    .unit = entradas
mongodb-param-majority-journals = Journal con mayoría
    .help = Si la mayoría debe tener una escritura en el journal en disco o solo en memoria (writeConcernMajorityJournalDefault).
mongodb-param-journal = Intervalo de commit del journal
    .help = Cada cuánto se vuelca el journal a disco si ninguna escritura lo espera (storage.journal.commitIntervalMs). Una caída pierde las entradas sin volcar.
mongodb-param-sync =
    .help = Cuánto tarda un flush del journal.
mongodb-param-broken =
    .help = Introduce un error fácil de cometer. Las garantías no cambian, así que la ejecución muestra cuál incumple.
    .stale_votes = Vota a candidatos retrasados
    .old_term = Hace commit de mandatos anteriores
    .no_proof = Lee sin comprobar que es primario
    .any_branch = Acepta cualquier commit point
mongodb-series-primaries = Primarios
mongodb-series-term = Mandato
mongodb-series-behind = Retraso de replicación (entradas)
mongodb-series-uncommitted = Entradas sin commit
mongodb-series-rolled-back = Entradas deshechas
mongodb-series-lost-writes = Escrituras confirmadas perdidas
mongodb-action-step-down = Renunciar
mongodb-action-step-up = Ascender
mongodb-action-resync = Resincronizar desde otro miembro
mongodb-action-initiate = Iniciar el replica set
mongodb-promise-linearizable-reads = Las escrituras están ordenadas, pero una lectura puede devolver un valor obsoleto o uno que después se deshace.
mongodb-promise-linearizable-writes = Una escritura confirmada se puede deshacer.
mongodb-promise-reads-stay = Una escritura que ha devuelto una lectura nunca se deshace.
mongodb-promise-reads-stay-local = Una lectura puede devolver una escritura que después se deshace.
mongodb-promise-durable-memory = La mayoría puede tener una escritura solo en memoria, así que los reinicios pueden perderla.
mongodb-promise-durable-number = Sin write concern majority, un failover puede deshacer escrituras confirmadas.

role-primary = Primario
role-primary-elect = Primario (sin escrituras)
role-secondary = Secundario
role-initial-sync = Sincronización inicial
role-recovering = Recovering
role-rollback = Rollback
role-arbiter = Árbitro
mongodb-down = marca a { $member } como caído porque ha fallado un heartbeat
mongodb-no-majority = renuncia porque no ha contactado con una mayoría dentro del timeout de elección
mongodb-hindered-priority = no convoca una elección porque tiene prioridad 0 o no tiene voto
mongodb-hindered-state = no convoca una elección porque no es secundario
mongodb-hindered-majority = no convoca una elección porque no alcanza a una mayoría
mongodb-hindered-frozen = no convoca una elección porque renunció hace poco
mongodb-hindered-behind = no toma el relevo porque su oplog va demasiado retrasado
mongodb-hindered-caught-up = cancela el relevo porque ya no va por delante
mongodb-asks-silence = inicia una elección de prueba porque no ha tenido noticias de un primario dentro del timeout de elección
mongodb-asks-priority = inicia una elección de prueba porque tiene más prioridad que el primario
mongodb-asks-fresher = inicia una elección de prueba porque su oplog va por delante del oplog del primario
mongodb-asks-asked = inicia una elección de prueba a petición de un operador
mongodb-stands = se presenta a la elección en el mandato { $term }
mongodb-refuses-term = no vota a { $candidate } porque ya ha empezado el mandato { $term }
mongodb-refuses-stale = no vota a { $candidate }, cuya última entrada ({ $last }) es anterior a la suya ({ $mine }) por mandato o posición
mongodb-refuses-voted = no vota a { $candidate } porque ya votó a { $other } en el mandato { $term }
mongodb-refuses-sees = no vota a { $candidate } porque aún alcanza al primario, { $primary }
mongodb-too-few = pierde la elección porque no obtiene los votos necesarios
mongodb-elected = sale elegido en el mandato { $term } con { $votes ->
    [one] { $votes } voto
   *[other] { $votes } votos
 }
mongodb-catches-up = se pone al día obteniendo { $count ->
    [one] { $count } entrada
   *[other] { $count } entradas
 } de otro miembro
mongodb-leads = acepta escrituras como primario del mandato { $term }
mongodb-new-term = renuncia porque ha empezado el mandato { $term }
mongodb-leaving = bloquea las escrituras y espera a que los secundarios se pongan al día antes de ceder el puesto
mongodb-stays = sigue como primario porque los secundarios no se pusieron al día a tiempo
mongodb-hands-over = renuncia y pide a { $next } que convoque una elección
mongodb-stale-source = no puede replicar desde { $source }, cuyo oplog empieza en la entrada { $oldest }, porque el suyo termina en la { $mine }
mongodb-too-stale = va demasiado retrasado para ponerse al día con ningún oplog y necesita una sincronización inicial
mongodb-rolls-back = inicia un rollback porque su oplog diverge del de { $source }
mongodb-unrecoverable = no puede hacer rollback sin perder entradas con commit de la mayoría y necesita una sincronización inicial
mongodb-undoes = deshace la escritura { $write } de { $client }
mongodb-undoes-acknowledged = deshace la escritura confirmada { $write } de { $client }
mongodb-undoes-shown = deshace la escritura { $write } de { $client }, que un cliente ya ha leído
mongodb-undoes-both = deshace la escritura confirmada { $write } de { $client }, que un cliente ya ha leído
mongodb-rolled-back = ha deshecho { $count ->
    [one] { $count } entrada
   *[other] { $count } entradas
 } hasta el punto común, la entrada { $common }
mongodb-copies-all = inicia una sincronización inicial para copiar todos los datos de otro miembro
mongodb-disk-full = aborta porque su disco está lleno y no puede escribir el journal
mongodb-cannot-start = no puede arrancar porque su disco está lleno
mongodb-initiates = inicia un replica set nuevo y vacío
mongodb-remedy-initiate = Ningún miembro del replica set conserva datos, así que ninguno puede ser primario. Hay que iniciarlo de nuevo en { $node }; empezará vacío.
mongodb-remedy-resync = { $node } ya no puede ponerse al día con el oplog, y sin él no se puede atender a los clientes. Hay que resincronizarlo desde otro miembro.
mongodb-warning-no-primary = Ningún miembro puede ser primario: todos son árbitros, no tienen voto o tienen prioridad 0. MongoDB rechazaría esta configuración.
mongodb-warning-write-concern = El write concern pide { $w } miembros, pero aquí un replica set tiene menos miembros con datos. Sus escrituras devolverán un error.
mongodb-warning-no-secondary = La read preference es «secondary», pero solo un miembro tiene datos. Todas las lecturas agotarán su tiempo de espera.
mongodb-warning-linearizable = Solo el primario atiende lecturas linealizables, así que aquí se ignora la read preference «secondary».
mongodb-copied = ha copiado { $count ->
    [one] { $count } clave
   *[other] { $count } claves
 } de { $source }
mongodb-oplog = oplog
mongodb-committed = commit de la mayoría
mongodb-durable = en disco
mongodb-source = origen de replicación
mongodb-waiting = respuestas en espera
mongodb-lost = escrituras deshechas tras responder
mongodb-members = miembros
mongodb-rollbacks = rollbacks
mongodb-majority = valores con commit
invariant-one-primary = un solo primario por mandato
invariant-committed-stays = durabilidad de las entradas con commit
invariant-reads-stay = durabilidad de los datos leídos
mongodb-breach-primaries = { mongodb-breach-primaries.headline }: { mongodb-breach-primaries.detail }
    .headline = El mandato { $term } tiene dos primarios
    .detail = { $node } y { $other }
mongodb-breach-committed = La entrada { $at } del mandato { $term } tenía commit de la mayoría, pero { $node } la ha perdido o sustituido en el mandato { $now }
mongodb-breach-shown = { $node } deshizo { $write }, que un cliente ya había leído
members-mongodb = MongoDB puede reconfigurar un replica set, pero en este modelo los miembros son fijos.

mongodb-sharded = MongoDB con sharding
    .purpose = Base de documentos repartida
    .summary = Los routers (mongos) envían cada petición al shard dueño de su rango de claves. Cada shard es un replica set, y un balancer migra rangos entre shards.
mongodb-sharded-group-keys = Clave de sharding
mongodb-sharded-group-moves = Balancer
mongodb-sharded-group-concerns = Lecturas y escrituras
mongodb-sharded-group-elections = Elecciones
mongodb-sharded-param-members = Miembros por shard
    .help = El tamaño del replica set de cada shard. Los servidores se reparten en shards de este tamaño.
mongodb-sharded-param-configs = Config servers
    .help = El tamaño del replica set que guarda la tabla de enrutamiento y ejecuta el balancer.
mongodb-sharded-param-routers = Routers (mongos)
    .help = Los clientes se conectan a un router, que reenvía sus peticiones a los shards. Su tabla de enrutamiento en caché puede estar obsoleta.
mongodb-sharded-param-shard-key = Clave de sharding
    .help = El sharding por rangos mantiene juntas las claves vecinas. El sharding por hash las reparte entre los shards.
    .ranged = Por rangos
    .hashed = Por hash
mongodb-sharded-param-rising = Claves siempre crecientes
    .help = Cada documento nuevo tiene una clave mayor que todos los anteriores, como un timestamp o un ObjectId. Con sharding por rangos, todas las inserciones van a un solo shard.
mongodb-sharded-param-same = Documentos con la misma clave
    .help = Con sharding por rangos, este número de documentos comparte un valor de la clave. Un rango con un solo valor no se puede dividir y puede convertirse en un chunk jumbo.
mongodb-sharded-param-balancer = Balancer
    .help = Migra un rango cuando dos shards difieren en al menos el triple del tamaño de rango.
mongodb-sharded-param-range = Tamaño de un rango
    .help = La cantidad máxima de datos que mueve una migración (chunkSize).
    .unit = MB
mongodb-sharded-param-document = Tamaño de un documento
    .help = El tamaño de cada documento. Con el máximo de MongoDB, 16 MB, unos pocos documentos llenan un rango.
    .unit = MB
mongodb-sharded-param-round = Intervalo del balancer
    .help = Cada cuánto compara el balancer el volumen de datos de los shards.
mongodb-sharded-param-orphans = Retardo de limpieza de huérfanos
    .help = Cuánto conserva el shard donante los documentos de un rango migrado, para las lecturas que aún los usan, antes de borrarlos (orphanCleanupDelaySecs).
mongodb-sharded-param-write-concern = Write concern
    .help = Cuántos miembros del shard deben tener una escritura antes de que se confirme (w).
    .majority = Mayoría
mongodb-sharded-param-read-concern = Read concern
    .help = Local devuelve los datos más recientes del miembro, que pueden sufrir un rollback. Mayoría devuelve datos con commit de la mayoría, que pueden estar obsoletos. Linealizable devuelve la última escritura, después de que el primario compruebe que sigue siéndolo.
    .local = Local
    .majority = Mayoría
    .linearizable = Linealizable
mongodb-sharded-param-election = Timeout de elección
    .help = Un secundario convoca una elección tras este tiempo sin contacto con el primario, y un primario renuncia tras este tiempo sin mayoría (electionTimeoutMillis).
mongodb-sharded-param-heartbeat = Intervalo de heartbeat
    .help = Cada cuánto envía cada miembro un heartbeat a los demás (heartbeatIntervalMillis).
mongodb-sharded-param-silence = Timeout de heartbeat
    .help = Un miembro que no responde a un heartbeat en este tiempo se marca como caído (heartbeatTimeoutSecs). Un primario nuevo puede esperar todo este tiempo a un miembro que no responde.
mongodb-sharded-param-sync =
    .help = Cuánto tarda un flush del journal.
mongodb-sharded-param-broken =
    .help = Introduce un error fácil de cometer. Las garantías no cambian, así que la ejecución muestra cuál incumple.
    .early = Hace commit antes de clonar todo
    .no_version = Ignora las versiones de shard
    .boundary = Divide rangos con un desfase de uno
    .two_moves = Migra un rango dos veces a la vez
    .deletes = Pierde borrados al clonar
mongodb-sharded-series-ranges = Rangos
mongodb-sharded-series-moved = Rangos migrados
mongodb-sharded-series-stale = Errores StaleConfig
mongodb-sharded-action-resync = Resincronizar desde otro miembro
mongodb-sharded-action-initiate = Iniciar el replica set
mongodb-sharded-promise-linearizable-weaker = Una lectura puede devolver un valor obsoleto, o una escritura confirmada puede deshacerse.
mongodb-sharded-promise-durable-number = Sin write concern majority, un failover puede deshacer escrituras confirmadas.
members-mongodb-sharded = MongoDB puede añadir shards, pero en este modelo los shards son fijos.
role-router = Router
sharded-map = rangos
sharded-version = versión de enrutamiento
sharded-hash = hash
sharded-range = rango
sharded-way-router = El cliente pregunta a un router, que busca el rango de la clave en su tabla de enrutamiento.
sharded-way-shard = El router reenvía la petición a { $owner }, el primario del shard dueño del rango.
sharded-copying = Otro shard está clonando un rango de este.
sharded-writes-wait = Las escrituras están bloqueadas hasta que acabe la migración.
sharded-all-waits = Todas las peticiones están bloqueadas hasta que acabe la migración.
sharded-gives-up = Se está abortando la migración.
sharded-balances = pide al shard { $from } que migre un rango al shard { $to }, que tiene muchos menos datos
sharded-jumbo = marca el rango que empieza en { $from } como jumbo porque es demasiado grande para migrarlo y no se puede dividir
sharded-gives = empieza a migrar el rango { $from }–{ $to } al shard { $shard }
sharded-holds-writes = entra en la sección crítica y bloquea las escrituras mientras el receptor obtiene los últimos cambios
sharded-moved = ha migrado el rango { $from }–{ $to } al shard { $shard }
sharded-stays = conserva el rango { $from }–{ $to } porque se abortó su migración al shard { $shard }
sharded-asks-what-became = es el nuevo primario y pregunta a los config servers si se completó la migración del rango { $from }–{ $to }
sharded-sweeps = borra { $count ->
    [one] { $count } documento huérfano
   *[other] { $count } documentos huérfanos
 } del rango { $from }–{ $to }
sharded-stale = actualiza su tabla de enrutamiento porque { $node } respondió StaleConfig
invariant-moved-whole = migraciones completas
invariant-own-stays = solo se borran huérfanos
sharded-breach-moved = { $node } recibió un rango sin el valor actual de { $key }
sharded-breach-swept = { $node } borró el rango que empieza en { $from }, que pertenece a su propio shard
sharded-breach-owners = { $node } y { $other } atienden ambos el rango que empieza en { $from }

kind-clone-progress = Progreso de la copia
kind-cursor-closed = Cursor cerrado
kind-data-size = Tamaño de los datos
kind-documents = Documentos
kind-done = Hecho
kind-empty-batch = Lote vacío
kind-failed = Fallido
kind-heartbeat-reply = Respuesta al heartbeat
kind-not-the-primary = No es el primario
kind-oplog-entries = Entradas del oplog
kind-position-reply = Respuesta a la posición
kind-probe-of-a-sync-source = Sondeo de una fuente
kind-probe-reply = Respuesta al sondeo
kind-ranges = Rangos
kind-request-with-a-shard-version = Petición con versión de shard
kind-vote-refused = Voto denegado

phrase-map-version = tabla de rutas { $version }
phrase-initiating-set = inicia el conjunto
phrase-new-primary = nuevo primario
phrase-linearizable-read = lectura linealizable
phrase-about-the-cluster = metadatos del clúster
phrase-not-reachable = inalcanzable
phrase-oplog-progress = { $applied } aplicadas, { $durable } en disco
phrase-key-deleted = { $key } borrada

# The map and the board.
scene-mongodb-replica-set = Replica set
scene-mongodb-primary = Primario
scene-mongodb-secondary = Secund.
scene-mongodb-arbiter = Árbitro
scene-mongodb-votes-only = solo vota
scene-mongodb-term = mandato { $term }
scene-mongodb-old-primary = primario antiguo, mandato { $term }
scene-mongodb-not-writable = aún sin escrituras
scene-mongodb-rolling-back = en rollback
scene-mongodb-initial-sync = initial sync
scene-mongodb-recovering = RECOVERING
scene-mongodb-candidate = pide votos
scene-mongodb-no-primary = no ve un primario
scene-mongodb-syncs = copia de { $source }
scene-mongodb-no-source = sin origen de copia
scene-mongodb-dirty-read = lectura sucia: { $key } = { $value }
scene-mongodb-primaries = Primarios
scene-mongodb-oplogs = El oplog de cada miembro
scene-mongodb-in-term = mandato { $term }
scene-mongodb-commit-point = Punto de commit
scene-mongodb-dropped = ya no está en el oplog
scene-mongodb-diverged = divergente
scene-mongodb-behind =
    { $count ->
        [one] falta { $count } entrada
       *[other] faltan { $count } entradas
    }
scene-mongodb-rolled-back = Rollback en { $node }
    .log = { $node } ha revertido { $place }.
scene-mongodb-lost-writes = escrituras ya confirmadas
scene-mongodb-lost-read = { $key } = { $value } ya se había leído
scene-mongodb-lost-nothing = nunca confirmadas
scene-mongodb-read-on = ya leído en { $node }
scene-mongodb-acknowledged-by = { $node } confirmó { $count } sin mayoría
scene-mongodb-gap = { $node } las necesita y ningún oplog las tiene
scene-mongodb-legend-committed = Con commit, color por mandato
    .spoken = con commit
scene-mongodb-legend-missing = Sin copiar
scene-mongodb-legend-rolled-back = Revertida
scene-mongodb-router = Router
scene-mongodb-config-server = Config server
scene-mongodb-table = tabla de rutas v{ $version }
scene-mongodb-cached-table = tabla v{ $version } en caché
scene-mongodb-stale-table = tabla obsoleta v{ $version }
scene-mongodb-no-table = aún sin tabla
scene-mongodb-shard = Shard { $shard }
scene-mongodb-donor = donante
scene-mongodb-recipient = receptor
scene-mongodb-insert-share = { $percent } % de inserts
scene-mongodb-migration =
    { $count ->
        [one] mueve { $count } documento
       *[other] mueve { $count } documentos
    }
scene-mongodb-waits-for = espera, shard { $shard } caído
scene-mongodb-ranges = Rangos
scene-mongodb-copied = Docs. copiados
scene-mongodb-busiest = Shard más cargado
scene-mongodb-of-inserts = de inserts
scene-mongodb-stale-routers = Routers obsoletos
scene-mongodb-key-space = Espacio de claves
    .keys = { $who } dirige { $place } a { $what }.
    .transfer = Una migración copia { $place } a otro shard.
scene-mongodb-scale =
    { $count ->
        [one] una celda es un documento
       *[other] una celda son { $count } documentos
    }
scene-mongodb-hash-order = ordenado por hash
scene-mongodb-owner = Dueño
    .keys = { $is_named ->
        [true] { $what } posee { $place }.
       *[false] Los nodos se reparten { $place }.
    }
scene-mongodb-on-record = según la tabla de rutas
scene-mongodb-cache = caché
scene-mongodb-still-shard = { $keys } aún en el shard { $shard }
    .keys = El shard { $shard } aún posee { $keys }.
scene-mongodb-table-one-owner = tabla de rutas: todo es del shard { $shard }
scene-mongodb-routes-to = enruta al shard { $shard }
scene-mongodb-member = Miembro
scene-mongodb-pending-write = { $key } espera mayoría
scene-mongodb-stale-owner = shard { $shard }, obsoleto
scene-mongodb-on-shard = En el shard { $shard }
    .keys = { $state ->
        [missing] El shard { $shard } no tiene { $place }.
       *[other] El shard { $shard } tiene { $place }.
    }
scene-mongodb-newest = documentos más nuevos
scene-mongodb-copying = copiando
scene-mongodb-critical-section = escrituras en espera del commit
scene-mongodb-interrupted = copia interrumpida
scene-mongodb-aborted = migración abortada, copias borradas
scene-mongodb-legend-document = Documento
scene-mongodb-legend-not-copied = Aún sin copiar
    .keys = Aún no ha recibido { $place }.
scene-mongodb-legend-orphan = Huérfano, se borrará
