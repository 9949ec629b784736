why-mongodb-rule = { $count ->
    [one] El primario confirma una escritura sin esperar a ningún otro miembro.
   *[other] El primario confirma una escritura cuando la tienen { $count } miembros.
 }
    .rule = Un secundario que pasa unos { $timeout } sin noticias de un primario convoca una elección, y necesita la mayoría de los votos.
why-mongodb-sharded-rule = Un router envía cada petición al primario del shard al que pertenece su clave.
    .rule = Cada shard es un replica set. Sus secundarios convocan una elección tras unos { $timeout } sin primario.

## Elections

why-mongodb-silence = { $node } { $node-count ->
    [one] espera
   *[other] esperan
 } noticias de un primario: { $elapsed } de { $limit }.
    .past = No hubo noticias de ningún primario, así que corrió el timeout de elección en { $node }.
    .rule = Un secundario solo convoca una elección tras el timeout de elección más un margen aleatorio, aunque los heartbeats fallen antes.
why-mongodb-votes = { $node } espera votos: { $have } de los { $need } que necesita.
    .badge = { $have } de { $need } votos
    .rule = Primero hay una elección de prueba y después la real. Un miembro solo vota por un oplog al menos tan nuevo como el suyo.
why-mongodb-no-quorum = Sin { $awaited }, el replica set tiene { $have } de { $voters ->
    [one] { $voters } voto,
   *[other] { $voters } votos,
 } y un primario necesita { $need }.
    .rule = Solo una mayoría de los votantes puede elegir o mantener un primario, para que dos lados no hagan commit a la vez.
why-mongodb-no-disks = Sin { $awaited }, solo pueden guardarse { $have } de los { $voters } votos, y una elección necesita { $need }.
    .rule = Un miembro guarda su voto en disco antes de responder, para no votar dos veces tras una caída.
why-mongodb-no-candidate = Hay una mayoría de votantes conectada, pero ninguno puede ser primario.
    .rule = Solo puede presentarse un secundario con datos y una prioridad mayor que 0.
why-mongodb-isolated = { $node } solo tiene { $have } de los { $need } votos que necesita un primario, y renuncia dentro de { $left }.
    .past = { $node } siguió un tiempo como primario, aunque no alcanzaba a una mayoría.
    .rule = Un primario renuncia tras un timeout de elección sin mayoría. Hasta entonces acepta escrituras que pueden revertirse.
why-mongodb-catch-up-heartbeats = El nuevo primario, { $node }, espera una respuesta de heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El nuevo primario, { $node }, esperó una respuesta de heartbeat de { $awaited }.
    .rule = Antes de aceptar escrituras, pregunta a cada miembro por entradas más nuevas y espera su respuesta o su timeout.
why-mongodb-catch-up = El nuevo primario, { $node }, obtiene entradas más nuevas de otro miembro antes de aceptar escrituras.
    .rule = Este catch-up salva las escrituras que de otro modo se revertirían.
why-mongodb-unreachable = Desde { $node } no se alcanza al primario, { $awaited }, pero la mayoría de los miembros sí lo alcanza.
    .rule = Solo los heartbeats de los propios miembros inician una elección, así que { $awaited } sigue siendo el primario.

## Write concern

why-mongodb-arbiter = Una escritura con mayoría necesita a { $members ->
    [2] los dos miembros
   *[other] { $need } de los { $members } miembros
 } con datos, así que { $node } espera a { $awaited }.
    .rule = El voto de { $arbiter } mantiene a { $node } como primario, pero un árbitro no tiene datos y no puede confirmar escrituras.
why-mongodb-concern = Las escrituras en { $node } esperan a { $awaited }: el write concern exige { $need }, y { $have ->
    [0] ningún miembro puede
    [one] solo { $have } miembro puede
   *[other] solo { $have } miembros pueden
 } guardarlas.
    .rule = El primario ha aplicado cada escritura, pero no la confirma. Una escritura que agota su timeout no se deshace.
why-mongodb-unsatisfiable = El write concern exige { $need } miembros, pero el replica set solo tiene { $members } con datos.
    .rule = El primario aplica cada escritura y devuelve un error, porque el write concern nunca puede cumplirse.
why-mongodb-own-journal = El primario, { $node }, no puede escribir su journal, así que todas las escrituras esperan.
    .rule = Con j: true, una escritura debe estar en el journal del primario. Los heartbeats no usan el disco, así que no hay elección.
why-mongodb-enough = { $node } confirma las escrituras sin { $awaited }, porque el write concern solo exige { $need ->
    [one] al primario.
   *[other] { $need } miembros.
 }
    .rule = { $node } también alcanza a la mayoría de los votantes y sigue siendo primario. Los demás se ponen al día más tarde con el oplog.
why-mongodb-without-own-disk = { $node } no puede escribir su journal, pero { $have } secundarios sí, y la mayoría es { $need }.
    .rule = Una escritura con mayoría debe estar en el journal de { $need } votantes cualesquiera. El primario no tiene por qué ser uno.
why-mongodb-not-counted = { $node } no necesita a { $awaited }, porque aún alcanza a la mayoría de los votantes.
    .rule = Un árbitro no tiene datos, y un miembro sin voto no cuenta para la mayoría, así que las escrituras no los esperan.
why-mongodb-silent-source = Las escrituras esperan a { $node }, que espera a su fuente de sincronización, { $awaited }: { $elapsed } de { $limit }.
    .past = Las escrituras esperaron a { $node }, cuya fuente de sincronización, { $awaited }, había dejado de responder.
    .rule = Un secundario reintenta una vez con una fuente que calla, y solo elige otra cuando ese intento también agota su timeout.
why-mongodb-no-source = Las escrituras esperan a { $node }, que no tiene una fuente de la que obtener el oplog.
    .rule = Necesita heartbeats que muestren un miembro más avanzado. En este modelo, evita una fuente que ha fallado durante un timeout de elección.
why-mongodb-no-secondary = No hay ningún secundario disponible, así que las lecturas esperan aunque el primario podría responder.
    .rule = La read preference «secondary» nunca recurre al primario.
why-mongodb-slow-primary = { $node } va lento, pero sigue siendo el primario mientras responda a tiempo a los heartbeats.
    .rule = Una elección solo sustituye a un primario que calla. Toda escritura pasa por el primario, así que él marca el ritmo.
why-mongodb-slow-needed = El write concern obliga a { $node } a esperar a { $awaited }, así que todas las escrituras son más lentas.
    .rule = Una escritura tarda tanto como el más lento de los { $count } miembros que deben tenerla.
why-mongodb-slow-secondary = { $node } no necesita a { $awaited } para confirmar una escritura, porque la tienen otros miembros más rápidos.
    .rule = Un write concern cuenta a los primeros miembros que informan de una escritura. Un secundario lento solo se retrasa.

## Sharded clusters

why-mongodb-other-router = Por { $node } ya no pasan peticiones, así que los clientes usan otro router.
    .rule = Los routers no guardan datos. En este modelo, un cliente pasa al siguiente tras una conexión rechazada o un timeout.
why-mongodb-no-router = Ningún router puede reenviar peticiones, así que los clientes no llegan a los shards.
    .rule = Los clientes solo se conectan a los routers, que saben a qué shard pertenece cada clave.
why-mongodb-slow-router = Las peticiones que pasan por { $node } son más lentas.
    .rule = En este modelo, un cliente sigue con su router hasta que una petición agota su timeout o falla la conexión.
why-mongodb-empty-shard = El shard { $shard } no acepta escrituras, pero no tiene ningún rango y ninguna petición lo necesita.
    .rule = Un shard solo recibe peticiones para los rangos que le asigna la tabla de enrutamiento.
why-mongodb-cached-table = Los config servers no pueden hacer commit, pero los routers usan sus tablas de enrutamiento en caché.
    .rule = Las peticiones solo necesitan a los config servers para actualizar una tabla. Mientras tanto, ninguna migración hace commit.
why-mongodb-no-table = { $node } { $node-count ->
    [one] espera
   *[other] esperan
 } la tabla de enrutamiento, que los config servers no pueden entregar.
    .rule = Un router o el primario de un shard retiene las peticiones mientras su tabla de enrutamiento falta o está obsoleta.
why-mongodb-critical-section = { $node } bloquea las escrituras hasta que { $step ->
    [config] los config servers decidan sobre una migración.
   *[recipient] el shard { $shard } termine una migración.
 }
    .rule = El donante sigue en su sección crítica hasta cerrar el traspaso, para que dos shards nunca sirvan un mismo rango.

## Risks

why-mongodb-risk-rollback = Con w: { $count }, el primario confirma una escritura sin esperar al commit de la mayoría.
    .rule = Si un miembro sin esa escritura gana la siguiente elección, la escritura se revierte.
why-mongodb-risk-memory = Una escritura con mayoría se confirma cuando los miembros solo la tienen en memoria.
    .rule = Si se reinician antes del siguiente flush del journal, la escritura se pierde.
why-mongodb-risk-disks = Un replica set supone que sus miembros conservan lo que hay en sus journals.
    .rule = Un miembro que ha perdido su disco puede ayudar a elegir un primario al que le falta una escritura con commit de la mayoría.
why-mongodb-risk-secondary = Los secundarios pueden responder a las lecturas con sus propios datos.
    .rule = Aplican el oplog después que el primario, así que pueden devolver un valor antiguo.
why-mongodb-risk-local = Una lectura local devuelve los datos más nuevos de un miembro, sin consultar a ningún otro.
    .rule = Esos datos pueden revertirse después, o estar obsoletos porque se ha elegido otro primario.
why-mongodb-risk-snapshot = Una lectura con mayoría devuelve los datos más nuevos cuyo commit conoce un miembro.
    .rule = Esos datos nunca se revierten, pero pueden estar obsoletos, por ejemplo en un primario ya sustituido.

## Decisions

why-mongodb-down =
    .rule = Un heartbeat falla si se rechaza la conexión o la respuesta no llega a tiempo. Eso solo no inicia una elección.
why-mongodb-asks-silence = { $node } inicia una elección de prueba, porque ha vencido su timeout de elección.
    .rule = La elección de prueba pregunta si una mayoría votaría por él, sin empezar un nuevo mandato.
why-mongodb-no-majority =
    .rule = Los demás miembros pueden elegir un nuevo primario, así que este deja de aceptar escrituras que podrían revertirse.
why-mongodb-new-term =
    .rule = Un mandato superior significa que ha habido otra elección, así que un primario que lo ve pasa a ser secundario.
why-mongodb-elected =
    .rule = Un candidato gana con la mayoría de los votos. Cada miembro vota una vez por mandato, así que un mandato tiene como mucho un primario.
    .phase = Elección
why-mongodb-leads =
    .rule = Un nuevo primario escribe primero una entrada de su mandato. El commit de esa entrada incluye todas las anteriores.
    .phase = Puesta al día
why-mongodb-asks-priority =
    .rule = Un miembro con mayor prioridad toma el relevo en cuanto está al día, incluso de un primario sano.
why-mongodb-hands-over =
    .rule = Un secundario que está al día se presenta de inmediato, así que un relevo planificado no espera al timeout de elección.
why-mongodb-hindered-majority =
    .rule = Un miembro que no ve una mayoría no podría ganar, así que sigue como secundario y no molesta a los demás.
why-mongodb-refuses-stale = { $node } se niega a votar por { $candidate }, cuyo oplog es más antiguo que el suyo.
    .rule = Los oplogs se comparan por su último mandato y luego por posición, para que un nuevo primario tenga todo lo que tiene commit.
why-mongodb-refuses-sees =
    .rule = Un árbitro no ayuda a sustituir a un primario sano con al menos la misma prioridad.
why-mongodb-disk-full =
    .rule = mongod termina si no puede escribir su journal, así que los demás miembros ven una caída.
why-mongodb-cannot-start = { $node } se ha detenido y no puede reiniciarse, porque mongod termina cuando su disco está lleno.
    .rule = La recuperación tiene que crear un archivo de journal, así que todo reinicio falla hasta que haya espacio.
why-mongodb-too-stale =
    .rule = El oplog tiene un tamaño fijo. Un miembro que necesita entradas anteriores a la más antigua debe copiar de nuevo todos los datos.
why-mongodb-unrecoverable =
    .rule = Un miembro nunca deshace entradas que sabe que tienen el commit de la mayoría. En su lugar, deja de replicar.
why-mongodb-rolled-back =
    .rule = Prevalece la historia del nuevo primario. Las entradas que no le habían llegado se deshacen, estuvieran confirmadas o no.
why-mongodb-catches-up =
    .rule = Un nuevo primario obtiene primero las entradas más nuevas a su alcance, para que no haya que revertirlas.
why-mongodb-copies-all =
    .rule = Un miembro sin datos utilizables lo copia todo. Hasta entonces no sirve lecturas ni confirma escrituras.
why-mongodb-copied =
    .rule = Cuando la copia está en disco, el miembro pasa a ser secundario y sigue el oplog desde ahí.
    .phase = Sincronización inicial
why-sharded-stays =
    .rule = Un rango solo se mueve cuando los config servers hacen commit de la migración. Si no, el receptor borra sus copias.
why-sharded-asks-what-became = { $node } pregunta a los config servers si la migración de su predecesor hizo commit.
    .rule = Solo los config servers saben de quién es el rango, así que el shard bloquea las peticiones hasta que respondan.

## Trade-offs

tradeoff-mongodb-election =
    .lower = Ahora basta una pausa o un retraso menor para iniciar una elección innecesaria.
    .higher = Tras un fallo real, el failover empieza más tarde.
tradeoff-mongodb-silence =
    .lower = Un miembro que solo es lento se marca antes como caído.
    .higher = Un miembro caído se marca más tarde como tal.
tradeoff-mongodb-heartbeat =
    .lower = Los miembros envían más heartbeats.
    .higher = Los miembros se enteran más tarde del estado de los demás.
tradeoff-mongodb-catch-up =
    .off = Las escrituras que le faltan al nuevo primario se revierten, aunque las tenga otro miembro.
tradeoff-mongodb-write-concern = Una escritura se confirma sin el commit de la mayoría, así que un failover puede revertirla.
    .majority = Cada escritura espera a una mayoría, y se bloquea si hay muy pocos miembros con datos disponibles.
tradeoff-mongodb-journaled =
    .off = Una caída puede perder escrituras que se confirmaron desde la memoria.
tradeoff-mongodb-majority-journals =
    .on = Cada escritura con mayoría espera al flush de los journals.
tradeoff-mongodb-read-concern =
    .majority = Una lectura no ve las escrituras más nuevas hasta que las tiene una mayoría.
    .linearizable = Cada lectura espera a una mayoría, y falla mientras no hay primario.
    .local = Una lectura puede devolver datos que luego se revierten.
tradeoff-mongodb-read-preference =
    .primary = El primario soporta toda la carga, y las lecturas esperan mientras no hay primario.
    .secondary_preferred = Mientras no hay ningún secundario disponible, el primario soporta toda la carga.
tradeoff-mongodb-routers =
    .higher = Hacen falta más procesos mongos, cada uno con sus conexiones a los shards.
    .lower = Bastan menos routers caídos para dejar sin servicio a los clientes.
tradeoff-mongodb-shard-key =
    .hashed = Una consulta por un rango de claves tiene que preguntar a todos los shards.
    .ranged = Las claves que crecen sin parar van todas al mismo shard.
tradeoff-mongodb-wtimeout =
    .off = Una escritura que no puede replicarse bloquea más tiempo a su cliente.
    .higher = Una escritura que no puede replicarse bloquea más tiempo a su cliente.
