# Single-leader replication, and the two retired primary-backup algorithms.

single-leader = Un solo líder
    .purpose = Un servidor recibe las escrituras
    .summary = Un servidor ordena todas las escrituras y las replica a sus seguidores. Si falla, un seguidor toma el relevo.
single-leader-group-failover = Failover
single-leader-group-reads = Lecturas
single-leader-param-replication = Replicación
    .help = Si el líder espera a los seguidores antes de confirmar una escritura. La replicación semisíncrona espera, pero pasa a asíncrona tras un timeout (synchronous_standby_names, rpl_semi_sync_source_enabled).
    .asynchronous = Asíncrona
    .semi_synchronous = Semisíncrona
    .synchronous = Síncrona
single-leader-param-confirmations = Confirmaciones necesarias
    .help = Cuántos seguidores deben confirmar una escritura (rpl_semi_sync_source_wait_for_replica_count). Si hay menos, deben hacerlo todos. La replicación asíncrona lo ignora.
single-leader-param-confirm = Los seguidores confirman tras
    .help = En qué momento confirma un seguidor una escritura. En PostgreSQL, synchronous_commit vale on para el flush, remote_write para la recepción y remote_apply para la aplicación.
    .durable = El flush a disco
    .received = Recibirla
    .applied = Aplicarla
single-leader-param-tells = Informes de posición
    .help = Cada cuánto informa un seguidor de su posición. Un standby de PostgreSQL lo hace al recibir una escritura y de nuevo tras el flush. Una réplica de MySQL, solo si hay un commit esperando.
    .awaited = Una vez por escritura
    .each_step = Tras cada paso
    .asked = Solo si espera un commit
single-leader-param-standbys = Standbys síncronos
    .help = De qué seguidores cuentan las confirmaciones (synchronous_standby_names). ANY toma los más rápidos. FIRST toma los primeros por prioridad que estén conectados y al día.
    .any = Cualquiera (quórum)
    .first = Los primeros (prioridad)
single-leader-param-wal-sender-timeout = Timeout del standby
    .help = Es wal_sender_timeout en PostgreSQL. Si las escrituras esperan a los primeros seguidores de la lista, el que no responde durante este tiempo se sustituye por el siguiente. 0 desactiva el timeout.
single-leader-param-fallback = Timeout semisíncrono
    .help = Si una escritura espera este tiempo a los seguidores, la replicación semisíncrona pasa a asíncrona hasta que se pongan al día (rpl_semi_sync_source_timeout). 0 desactiva el timeout.
single-leader-param-commit = Las escrituras son visibles
    .help = Si otros clientes pueden leer una escritura en el líder solo después de que la confirmen los seguidores (AFTER_SYNC) o antes (AFTER_COMMIT). En MySQL es rpl_semi_sync_source_wait_point.
    .after_copies = Tras replicarse
    .before_copies = Antes de replicarse
single-leader-param-cancel-on-timeout = Cancelar tras el timeout
    .help = Un cliente que agota su timeout envía una petición de cancelación. PostgreSQL deja entonces de esperar al standby, y otros clientes ven la escritura aunque no esté replicada.
single-leader-param-own-disk = Esperar al flush local
    .help = Si el líder guarda una escritura en su propio disco antes de confirmarla. Desactivarlo equivale a synchronous_commit = off.
single-leader-param-wal-writer-delay = Intervalo del WAL writer
    .help = Es wal_writer_delay en PostgreSQL. Si los commits no esperan al disco del líder, se quedan en su memoria y se escriben con este intervalo. Una caída pierde los commits que aún no se han escrito.
single-leader-param-failover = Modo de failover
    .help = Si un seguidor toma el relevo automáticamente tras un timeout o un operador tiene que promoverlo.
    .timeout = Automático
    .by_hand = Manual
single-leader-param-patience = Timeout de failover
    .help = Un seguidor que lleva este tiempo sin noticias del líder inicia un failover. El valor por defecto es corto para poder verlo; repmgr espera un minuto.
single-leader-param-heartbeat = Intervalo de heartbeat
    .help = Cada cuánto envía el líder un heartbeat a sus seguidores.
single-leader-param-successor = Siguiente líder
    .help = Un failover promueve al seguidor con el log más avanzado, o al siguiente de la lista aunque vaya retrasado.
    .most_advanced = El seguidor más al día
    .any = El siguiente de la lista
single-leader-param-max-lag = Retraso máximo en un failover
    .help = Un seguidor al que le falta más log del líder no toma el relevo por sí solo. Una escritura ocupa 128 bytes, y 0 significa sin límite. El valor por defecto de Patroni es 1.048.576.
    .unit = bytes
single-leader-param-max-lag-time = Tiempo máximo de retraso en un failover
    .help = Un seguidor que lleva este tiempo sin estar al día no toma el relevo por sí solo. El timeout de failover también cuenta, así que elige un valor mayor. 0 significa sin límite.
single-leader-param-fencing = Fencing
    .help = Cada líder tiene un número de época, y un líder antiguo renuncia al conocer uno mayor. Aquí se elige quién se lo comunica: los seguidores, también los clientes que han escrito en el nuevo líder, o nadie.
    .followers = Por los seguidores
    .clients = Por seguidores y clientes
    .none = Ninguno
single-leader-param-reads = Lecturas
    .help = Qué servidores atienden las lecturas. Un seguidor puede devolver datos obsoletos, salvo que espere a haber aplicado la última escritura del cliente (read-your-writes).
    .leader = Líder
    .followers = Seguidores
    .position = Seguidores, read-your-writes
single-leader-param-apply = Tiempo de aplicación
    .help = Cuánto tarda un seguidor en aplicar una escritura para que las lecturas la vean. Si las escrituras llegan más rápido, el retraso de replicación crece sin límite.
single-leader-param-sync = Sync del disco
    .help = Cuánto se tarda en hacer durable una escritura. El líder solo la replica después del sync.
single-leader-param-full-disk = Con el disco lleno
    .help = La escritura falla, el servidor se detiene como PostgreSQL cuando no puede escribir su WAL, o la escritura espera a que haya espacio, como en MySQL.
    .reject = Rechazar escrituras
    .panic = Detenerse
    .wait = Esperar espacio
single-leader-param-product = Producto
    .help = Las explicaciones usan los nombres de este producto para los ajustes. Lo fija un preset. No cambia la ejecución.
    .generic = Genérico
    .postgresql = PostgreSQL
    .mysql = MySQL
single-leader-param-broken =
    .help = Introduce un error para que lo encuentres. O el líder da una escritura por confirmada en cuanto la envía, o un seguidor añade entradas sin comprobar que coincide la anterior.
    .early = Da por confirmado lo enviado
    .no_check = No comprueba el log
single-leader-preset-alone = MySQL 8.4
    .summary = La replicación es asíncrona por defecto y no hay failover automático.
single-leader-preset-postgres-local = PostgreSQL 18
    .summary = La replicación es asíncrona por defecto y no hay failover automático.
single-leader-preset-mysql-after-sync = MySQL 8.4, AFTER_SYNC
    .summary = Una réplica debe confirmar una escritura antes de que la vean otros clientes. Tras 10 s sin confirmación, la replicación pasa a ser asíncrona.
single-leader-preset-mysql-after-commit = MySQL 8.4, AFTER_COMMIT
    .summary = Como AFTER_SYNC, pero otros clientes ven una escritura antes de que la tenga una réplica.
single-leader-preset-postgres-off = PostgreSQL 18, off
    .summary = Un commit no espera nada, ni siquiera al disco del propio primario.
single-leader-preset-postgres-remote-write = PostgreSQL 18, remote_write
    .summary = Un commit espera hasta que lo ha recibido un standby.
single-leader-preset-postgres-on = PostgreSQL 18, on
    .summary = Un commit espera, sin timeout, hasta que un standby lo ha guardado en disco.
single-leader-preset-postgres-first = PostgreSQL 18, on, FIRST 1
    .summary = Un commit espera hasta que el standby de mayor prioridad lo ha guardado en disco.
single-leader-preset-postgres-remote-apply = PostgreSQL 18, remote_apply
    .summary = Un commit espera hasta que un standby lo ha aplicado y se puede leer allí.
single-leader-series-primaries = Líderes
single-leader-series-lag = Retraso de replicación (escrituras)
single-leader-series-lost-writes = Escrituras confirmadas perdidas
single-leader-action-promote = Promover a líder
single-leader-action-demote = Degradar a seguidor
single-leader-promise-durable = Una escritura confirmada nunca se pierde, ni siquiera en un failover.
single-leader-promise-durable-asynchronous = Un failover puede perder las últimas escrituras confirmadas.
single-leader-promise-durable-fallback = Tras pasar a replicación asíncrona, un failover puede perder escrituras confirmadas.
single-leader-promise-durable-any = Al siguiente líder pueden faltarle escrituras confirmadas.
single-leader-promise-durable-received = Un corte de corriente puede perder una escritura confirmada que aún no está en el disco de ningún seguidor.
single-leader-promise-read-lasts = Una escritura que un cliente ha leído sobrevive a un failover.
single-leader-promise-acknowledged-is-copied = El líder solo confirma una escritura cuando la tiene el número necesario de seguidores.
judge-acknowledged-is-copied = Replicación antes de confirmar
single-leader-promise-read-lasts-early = Los clientes pueden leer una escritura que aún no tiene ningún seguidor.
single-leader-promise-read-lasts-fallback = Tras pasar a replicación asíncrona, los clientes pueden leer escrituras que no tiene ningún seguidor.
single-leader-promise-read-lasts-cancel = Si un cliente cancela su commit, otros pueden leer una escritura que ningún seguidor tiene.
single-leader-promise-read-lasts-any = Al siguiente líder puede faltarle una escritura que un cliente ha leído.
single-leader-promise-read-your-writes = Un cliente ve sus escrituras anteriores cuando lee del líder.
single-leader-promise-read-your-writes-followers = A un seguidor le puede faltar aún la última escritura del cliente.
single-leader-promise-read-your-writes-position = Un cliente ve sus escrituras anteriores, incluso cuando lee de un seguidor.
single-leader-promise-linearizable = Un líder que quedó aislado sigue respondiendo mientras otro ya lo ha relevado.
single-leader-promise-linearizable-followers = Los seguidores pueden devolver datos obsoletos.
single-leader-promise-live-synchronous = Las escrituras se bloquean si las confirman muy pocos seguidores.

async-primary-backup = Primario-respaldo, asíncrono
    .summary = El primario confirma una escritura sin esperar a sus respaldos.
sync-primary-backup = Primario-respaldo, síncrono
    .summary = El primario confirma una escritura cuando sus respaldos la tienen en disco.
primary-backup-param-heartbeat = Intervalo de heartbeat
    .help = Cada cuánto envía el primario un heartbeat a sus respaldos.
primary-backup-param-failover = Timeout de failover
    .help = Un respaldo que no recibe nada del primario durante este tiempo inicia un failover. Con replicación asíncrona, el siguiente respaldo de la lista espera el doble.
primary-backup-param-sync =
    .help = Tiempo hasta que una escritura es durable.
primary-backup-param-acks = Confirmaciones necesarias
    .help = Cuántos respaldos deben tener una escritura en disco antes de que se confirme. Una mayoría incluye al primario. Si no hay suficientes, las escrituras esperan.
    .all = Todos
    .majority = Mayoría
    .one = Uno
primary-backup-param-broken =
    .help = Introduce un error para que lo encuentres. O el primario da una escritura por confirmada en cuanto la envía, o un respaldo añade entradas sin comprobar que coincide la anterior.
    .early = Da por confirmado lo enviado
    .no_check = No comprueba el log
primary-backup-series-primaries = Primarios
primary-backup-series-lag = Retraso de replicación (escrituras)
primary-backup-series-lost-writes = Escrituras confirmadas perdidas
primary-backup-promise-durable-sync = Una escritura confirmada nunca se pierde, ni siquiera en un failover.
primary-backup-promise-durable-async = Un failover puede perder las últimas escrituras confirmadas.
primary-backup-promise-linearizable = Un primario que quedó aislado sigue respondiendo mientras otro ya lo ha relevado.
primary-backup-promise-live-sync = Las escrituras se bloquean si no las confirma un respaldo necesario.
primary-backup-promise-live-async = Mientras haya un primario activo, ninguna interrupción total dura más de 10 s.

role-primary = Primario
role-backup = Respaldo
sl-takes-over = toma el relevo como líder de la época { $epoch }
sl-steps-down = renuncia porque { $leader } es el líder de la época { $epoch }
sl-gives-way = renuncia porque ha empezado la época { $epoch }
sl-makes-way = renuncia a petición de un operador
sl-lost-write = descarta una escritura confirmada en la clave { $key } (de { $client }) porque el nuevo líder nunca la recibió
sl-lost-read = descarta una escritura ya leída en la clave { $key } (de { $client }) porque el nuevo líder nunca la recibió
sl-falls-back = pasa a replicación asíncrona porque una escritura ha esperado { $time }
sl-waits-again = reanuda la replicación semisíncrona porque los seguidores se han puesto al día
sl-too-few = no toma el relevo porque solo responden { $here } de { $all } servidores
sl-lags-bytes = no toma el relevo porque va { $lag } bytes por detrás del líder, y el límite es { $max }
sl-lags-time = no toma el relevo porque lleva { $lag } sin estar al día, y el límite es { $max }
sl-stands-back = no toma el relevo porque { $node } tiene un log más avanzado o gana el desempate
sl-times-out = lleva { $timeout } sin oír a ningún líder e inicia un failover
sl-read-waits = retrasa la lectura de { $client } hasta aplicar la escritura { $number }
sl-resends = reenvía parte de su log porque a { $follower } le faltan entradas
sl-panics = se detiene porque el disco de su write-ahead log está lleno
sl-wait-canceled = hace visible la escritura en la clave { $key } sin confirmación, porque { $client } la canceló
sl-sender-timeout = deja de esperar a { $node }, que lleva { $time } sin responder
sl-remedy-promote = No hay líder y el failover es manual. Promueve a { $node }, el servidor activo más avanzado.
sl-remedy-demote = { $node } y { $leader } aceptan escrituras a la vez, y sin fencing ninguno se retirará. Degrada a { $node }, que descartará las escrituras que le faltan a { $leader }.
sl-remedy-lag = Ningún seguidor está lo bastante al día para un failover automático. Recupera el líder anterior, o promueve a { $node } y pierde las escrituras que le faltan.
sl-remedy-no-quorum = Hay muy pocos servidores activos para un failover automático. Reinicia los demás, o promueve a { $node } y pierde las escrituras que le faltan.
invariant-acknowledged-is-copied = replicación antes de confirmar
invariant-read-is-kept = durabilidad de los datos leídos
breach-acknowledged-is-copied = confirmó una escritura en la clave { $key } que no { $without ->
    [one] tiene { $without }
   *[other] tienen { $without }
 } de sus seguidores
breach-read-is-kept = { $node } descarta una escritura que un cliente ha leído
sl-writes = escrituras
sl-applied = aplicadas
sl-awaited = confirmaciones necesarias
sl-lost = escrituras descartadas tras responder
sl-followers = seguidores
failover = timeout de failover
members-single-leader = El conjunto de servidores es fijo, así que no puede unirse ninguno durante una ejecución.
members-async-primary-backup = El conjunto de servidores es fijo, así que no puede unirse ninguno durante una ejecución.
members-sync-primary-backup = El conjunto de servidores es fijo, así que no puede unirse ninguno durante una ejecución.

kind-position = Posición
kind-replicate = Replicación
kind-who-leads- = ¿Quién lidera?

phrase-no-longer-waits = ninguna (asíncrona)

# The map and the board.
scene-sl-leader = Líder
scene-sl-follower = Seguidor
scene-sl-asynchronous = replicación asíncrona
scene-sl-synchronous = replicación síncrona
scene-sl-semi-synchronous = replicación semisíncrona
scene-sl-epoch = época { $epoch }
scene-sl-old-leader = líder antiguo, época { $epoch }
scene-sl-fell-back = ahora asíncrono
scene-sl-polling = inicia el failover
scene-sl-no-leader = no conoce líder
scene-sl-no-heartbeat = sin heartbeat
scene-sl-follows = sigue a { $leader }
scene-sl-must-confirm =
    { $count ->
        [one] { $count } debe confirmar
       *[other] { $count } deben confirmar
    }
scene-sl-stale-read = obsoleto: { $key } = { $value }
scene-sl-dirty-read = lectura sucia: { $key } = { $value }
scene-sl-lag = Retraso de réplica
scene-sl-writes-waiting = En espera
scene-sl-leaders = Líderes
scene-sl-uncopied = Escrituras en riesgo
scene-sl-logs = El log de cada servidor
    .entries = { $count ->
        [one] la escritura { $first }
       *[other] las escrituras { $first } a { $last }
    }
scene-sl-behind =
    { $count ->
        [one] falta { $count } escritura
       *[other] faltan { $count } escrituras
    }
    .log = { $who } no ha recibido { $place }.
scene-sl-diverged = { $count } sin copia en { $leader }
    .remark = { $count ->
        [one] Una de sus escrituras no está en el log de { $leader }.
       *[other] { $count } de sus escrituras no están en el log de { $leader }.
    }
scene-sl-never-acknowledged = sin confirmar
    .remark = No se perdió ninguna escritura confirmada.
scene-sl-discarded-by = Descartes de { $node }
    .log = { $node } ha descartado { $place }.
scene-sl-only-on =
    { $count ->
        [one] { $count } aplicada, solo en { $node }
       *[other] { $count } aplicadas, solo en { $node }
    }
    .bracket = { $count ->
        [one] Solo { $node } tiene { $place }, así que una escritura aplicada está en riesgo.
       *[other] Solo { $node } tiene { $place }, así que { $count } escrituras aplicadas están en riesgo.
    }
scene-sl-unconfirmed = { $count } en espera de seguidores
    .bracket = El líder espera a que los seguidores confirmen { $place }.
scene-sl-legend-write = Escritura, color por época
    .spoken = { "" }
scene-sl-legend-waiting = Aún sin confirmar
scene-sl-legend-missing = No recibida
    .log = { $who } no ha recibido { $place }.
scene-sl-legend-discarded = Descartada
scene-sl-axis = Posición
scene-sl-in-epoch = época { $epoch }
scene-sl-writes =
    { $count ->
        [one] { $count } escritura
       *[other] { $count } escrituras
    }
scene-sl-never-copied = { $count } con confirmación, pero sin copia en { $leader }
    .remark = { $count ->
        [one] Una escritura se confirmó, pero nunca se copió a { $leader }.
       *[other] { $count } escrituras se confirmaron, pero nunca se copiaron a { $leader }.
    }
scene-sl-partly-lost = perdidas: { $count }; sin respuesta o repetidas: { $others }
    .remark = { $count ->
        [one] Se perdió una escritura confirmada. El resto ({ $others }) quedó sin respuesta o se repitió.
       *[other] Se perdieron { $count } escrituras confirmadas. El resto ({ $others }) quedó sin respuesta o se repitió.
    }
scene-sl-was-cut-off = líder anterior, estuvo aislado
scene-sl-was-leader = líder anterior
