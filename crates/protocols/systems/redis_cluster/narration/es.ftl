why-redis-cluster-rule = Cada master sirve sus propios hash slots y envía sus escrituras a sus réplicas de forma asíncrona.
    .rule = Una réplica solo toma el relevo si la mayoría de los masters lleva { $value } sin respuesta de su master.

why-redis-cluster-all-down = Ningún servidor del clúster responde, así que no se sirve ningún slot.
    .rule = Un failover necesita una réplica en marcha y los votos de la mayoría de los masters.
why-redis-cluster-no-majority = { $have ->
    [0] No se alcanza a ninguno de los { $masters } masters, y un failover necesita una mayoría de { $need } votos.
   *[other] El clúster se ha quedado con { $have } de sus { $masters } masters, y un failover necesita una mayoría de { $need } votos.
 }
    .rule = No queda una mayoría de masters que elija a una réplica. Tras el timeout de nodo, los nodos restantes rechazan todos los comandos.
why-redis-cluster-silent-master = Los demás masters esperan a que { $awaited } responda a un ping: { $elapsed } de { $limit }.
    .past = Los demás masters esperaron a que { $awaited } respondiera a un ping.
    .rule = No pueden distinguir un master caído de uno lento, así que ninguna réplica puede asumir sus slots antes del timeout de nodo.
why-redis-cluster-gossip = La mayoría de los masters sospecha de { $awaited }, pero aún no se lo han comunicado entre sí.
    .rule = Las sospechas (PFAIL) viajan con los pings habituales. Un nodo se marca como FAIL cuando se sabe que { $need } masters sospechan de él.
why-redis-cluster-delay = { $node } espera un momento antes de pedir los votos para sustituir a { $awaited }.
    .past = { $node } esperó un momento antes de pedir los votos para sustituir a { $awaited }.
    .rule = La espera deja que el mensaje FAIL llegue a todos los masters, y que la réplica con los datos más recientes pida primero.
why-redis-cluster-votes = { $node } tiene { $have } de los { $need } votos que necesita para sustituir a { $awaited }.
    .rule = Cada master vota una vez por época, y antes debe guardar su voto en disco. Una elección fallida se repite mucho más tarde.
why-redis-cluster-no-replica = { $slots ->
    [one] { $awaited } está marcado como FAIL, y no hay ninguna réplica disponible para asumir su único slot.
   *[other] { $awaited } está marcado como FAIL, y no hay ninguna réplica disponible para asumir sus { $slots } slots.
 }
    .rule = { $coverage ->
        [full] El clúster exige un master operativo para cada slot, así que los masters sanos también rechazan todos los comandos.
       *[partial] No se exige cobertura completa, así que los demás masters siguen sirviendo sus slots.
    }
why-redis-cluster-stale-replica = Los datos de { $node } son demasiado antiguos para un failover automático, así que nadie sustituye a { $awaited }.
    .rule = Una réplica no se presenta si lleva demasiado tiempo desconectada o no se ha sincronizado desde que arrancó.
why-redis-cluster-still-failed = { $awaited } vuelve a responder, pero los demás masters aún lo tienen marcado como FAIL.
    .rule = Un master con slots sigue marcado durante dos timeouts de nodo, para dar tiempo a que una réplica lo releve.

why-redis-cluster-cut-off = { $node } está aislado de los demás masters, pero sigue aceptando escrituras de sus clientes.
    .rule = Solo se detiene tras { $value } sin mayoría. Si una réplica lo sustituye, esas escrituras se pierden.
why-redis-cluster-starting = { $node } se ha reiniciado y al principio rechaza los comandos: { $elapsed } de { $limit }.
    .past = { $node } rechazó los comandos durante un momento tras reiniciarse.
    .rule = Un master reiniciado espera para saber si entretanto una réplica ha asumido sus slots.
why-redis-cluster-rejoining = { $node } vuelve a alcanzar una mayoría, pero aún rechaza los comandos: { $elapsed } de { $limit }.
    .past = { $node } rechazó los comandos durante un tiempo después de volver a alcanzar una mayoría.
    .rule = Un master que ha estado en minoría espera para saber si entretanto una réplica ha asumido sus slots.
why-redis-cluster-missing-replica = { $replicas ->
    [0] { $node } sirve sus slots sin { $awaited }, y no tiene ninguna réplica que lo releve si falla.
    [one] { $node } sirve sus slots sin { $awaited }, y aún tiene una réplica.
   *[other] { $node } sirve sus slots sin { $awaited }, y aún tiene { $replicas } réplicas.
 }
    .rule = La replicación es asíncrona, así que un master no necesita todas sus réplicas. La que vuelve se pone al día desde el master.
why-redis-cluster-wait = { $have ->
    [0] Las escrituras en { $node } agotan su timeout, porque no alcanza a ninguna réplica y WAIT pide { $need }.
    [one] Las escrituras en { $node } agotan su timeout, porque solo alcanza a una réplica y WAIT pide { $need }.
   *[other] Las escrituras en { $node } agotan su timeout, porque solo alcanza a { $have } réplicas y WAIT pide { $need }.
 }
    .rule = WAIT solo retrasa la respuesta. El master ya ha ejecutado la escritura y no la deshace.
why-redis-cluster-no-replicas = { $have ->
    [0] { $node } rechaza las escrituras, porque no tiene ninguna réplica válida y necesita { $need }.
   *[other] { $node } rechaza las escrituras, porque solo tiene { $have } de las { $need } réplicas válidas que necesita.
 }
    .rule = Una réplica válida está conectada y ha enviado una confirmación reciente. El master sigue atendiendo lecturas.
why-redis-cluster-slow-master = { $node } va lento, pero sigue siendo master mientras responda a los pings dentro del timeout de nodo.
    .rule = Un solo hilo ejecuta todos los comandos de sus slots, y Redis solo sustituye a un master que no responde.
why-redis-cluster-slow-replica = { $awaited } va lento, pero su master { $node } ejecuta las escrituras sin esperarlo.
    .rule = La replicación es asíncrona, así que una réplica lenta solo se queda atrás. Solo retrasa una respuesta si el cliente usa WAIT.
why-redis-cluster-broken-link = { $node } no recibe respuestas de { $awaited }, pero otro master aún alcanza a ambos.
    .rule = La sospecha (PFAIL) de un solo master no inicia un failover. Para eso hacen falta avisos de { $need } masters.

why-redis-cluster-memory = { $node } sigue trabajando desde la memoria, aunque no puede sincronizar con el disco.
    .rule = { $policy ->
        [no] El archivo append-only está desactivado, así que solo necesita el disco si cambia la configuración del clúster o debe resincronizarse.
        [everysec] Un hilo en segundo plano sincroniza el archivo append-only. En este modelo, los comandos no dependen del disco salvo que esté lleno.
       *[always] Sincroniza el archivo append-only tras cada escritura, así que la próxima lo detendrá.
    }
why-redis-cluster-frozen = { $node } no responde a nada, ni siquiera a los pings, porque espera a su disco bloqueado.
    .rule = Su único hilo sincroniza nodes.conf y, con appendfsync always, también cada escritura. A los demás nodos les parece caído.
why-redis-cluster-disk-full = { $node } termina cada vez que debe registrar una escritura, porque su disco está lleno.
    .rule = Con appendfsync always, Redis prefiere detenerse antes que confirmar una escritura que no está en disco.
why-redis-cluster-misconf = { $node } rechaza las escrituras, porque su disco no tiene espacio para el archivo append-only.
    .rule = Sigue respondiendo a lecturas y pings, así que ninguna réplica lo sustituye.

why-redis-cluster-async = Un master ejecuta una escritura antes de que sus réplicas la tengan.
    .rule = Un failover puede promover una réplica a la que le faltan escrituras confirmadas. WAIT lo hace menos probable, pero no lo impide.
why-redis-cluster-restarted-empty = { $node } se reinició antes de un failover, así que conservó sus slots solo con los datos de su disco.
    .rule = Este modelo no tiene snapshots RDB, así que sin archivo append-only no hay ninguno. Sus réplicas lo copian entonces y descartan las escrituras que aún tenían.

why-redis-suspects =
    .rule = PFAIL es solo la sospecha de un nodo, después de que un ping lleve { $value } sin respuesta.
why-redis-fails =
    .rule = FAIL necesita avisos de la mayoría de los masters. Solo entonces puede presentarse una réplica de un master caído.
why-redis-down-slots =
    .rule = Si se exige cobertura completa, un solo master caído detiene todo el clúster hasta que sus slots vuelven a servirse.
why-redis-down-minority =
    .rule = Un nodo en minoría deja de servir, porque la mayoría puede dar sus slots a otro nodo.
why-redis-too-stale =
    .rule = Promover una réplica con datos antiguos perdería muchas escrituras, así que Redis deja esa decisión a un operador.
why-redis-aof-error =
    .rule = Un master que no puede registrar las escrituras las rechaza, pero sigue respondiendo a lecturas y pings.
why-redis-resync-failed =
    .rule = Una réplica guarda en disco el snapshot de su master antes de cargarlo, y lo sigue intentando hasta lograrlo.
why-redis-takes-over =
    .rule = Una réplica necesita los votos de la mayoría de los masters. Su época más alta prevalece entonces sobre la del master anterior.
    .phase = Elección
why-redis-steps-down =
    .rule = Si dos masters reclaman un slot, gana la época de configuración más alta. Un master que pierde todos sus slots sigue al ganador.
why-redis-discards =
    .rule = Una resincronización completa sustituye los datos de una réplica por los de su master, aunque la réplica tuviera escrituras más recientes.
    .phase = Resincronización completa
why-redis-exits =
    .rule = Redis se detiene si no puede guardar su configuración de clúster o una escritura que debe registrar. En este modelo, un supervisor lo reinicia.
why-redis-cli-stops =
    .rule = redis-cli dirige la migración y se detiene en el primer error. El clúster no la termina por sí solo.
why-redis-up =
    .rule = Un nodo atiende comandos mientras alcanza a la mayoría de los masters y, si se exige, cada slot tiene un master operativo.
why-redis-no-replicas =
    .rule = Un master con pocas réplicas válidas rechaza las escrituras, lo que limita cuántas puede perder un failover.
why-redis-enough-replicas =
    .rule = Un master acepta escrituras mientras su número de réplicas válidas es al menos { $value }.

tradeoff-redis-cluster-timeout =
    .lower = Ahora basta una pausa de algo más de { $value } para provocar un failover, que puede perder escrituras.
    .higher = El failover empieza más tarde, y un master aislado acepta escrituras durante más tiempo.
tradeoff-redis-cluster-full-coverage =
    .off = Las aplicaciones deben tolerar que unas claves no estén disponibles mientras otras funcionan.
    .on = Un solo master sin sustituto detiene todo el clúster.
tradeoff-redis-cluster-validity =
    .off = Una réplica con datos muy antiguos, o sin datos, puede convertirse en master.
    .higher = Una réplica con datos más antiguos puede convertirse en master.
    .lower = Es más probable que ninguna réplica pueda tomar el relevo.
tradeoff-redis-cluster-wait =
    .higher = Cada escritura espera a las réplicas, y agota su timeout mientras su master tenga muy pocas.
    .lower = Es más probable que un failover pierda escrituras confirmadas.
tradeoff-redis-cluster-min-replicas =
    .higher = Un master rechaza las escrituras mientras tenga muy pocas réplicas en buen estado.
    .lower = Es más probable que un failover pierda escrituras confirmadas.
tradeoff-redis-cluster-max-lag =
    .lower = Basta un retraso menor de sus réplicas para que un master rechace las escrituras.
    .higher = Es más probable que un failover pierda escrituras confirmadas.
tradeoff-redis-cluster-appendonly =
    .always = Cada escritura espera a que se sincronice el disco, y un disco bloqueado congela el servidor.
    .no = Un servidor que se reinicia vuelve vacío, porque este modelo no tiene snapshots RDB.
    .everysec = Un corte de luz puede perder más o menos el último segundo de escrituras.
