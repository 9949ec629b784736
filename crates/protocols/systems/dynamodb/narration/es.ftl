why-dynamodb-rule = El líder de cada partición confirma una escritura cuando una mayoría de sus réplicas la tiene en disco.
    .rule = { $reads ->
        [strong] Las lecturas con consistencia fuerte también van al líder, que solo las responde mientras su lease es válido.
        [index] Las lecturas van al índice secundario global, que recibe cada escritura de forma asíncrona, así que pueden ser obsoletas.
       *[eventual] Las lecturas eventuales van a cualquier réplica, así que pueden ser obsoletas, pero no necesitan un líder.
    }
why-dynamodb-global-rule = Cada región confirma las escrituras en sus propias réplicas, y las envía a las demás de forma asíncrona.
    .rule = Por defecto, una región nunca espera a otra. Si dos regiones escriben a la vez el mismo elemento, gana el timestamp posterior.

## Failover

why-dynamodb-no-majority = { $have ->
    [0] Ninguna réplica de la partición { $partition } está en marcha ({ $awaited }), y una escritura necesita { $need } de { $voters }.
    [one] { $node } no alcanza a ninguna otra réplica de la partición { $partition }, y una escritura necesita { $need } de { $voters }.
   *[other] Solo { $have } de las { $voters } réplicas de la partición { $partition } están conectadas, y una escritura necesita { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Las escrituras, los leases y la sustitución de una réplica necesitan una mayoría. Las lecturas eventuales solo necesitan una réplica.
why-dynamodb-no-disks = Una escritura en la partición { $partition } necesita { $need } de { $voters }, pero no se puede guardar en { $awaited }.
    .rule = Una réplica solo vota si tiene una copia completa y puede escribir el registro en disco.
why-dynamodb-silent-leader = La partición { $partition } espera noticias de su líder, { $awaited }: { $elapsed } de { $limit }.
    .past = La partición { $partition } esperó noticias de su líder, { $awaited }.
    .rule = El líder podría ser solo lento, así que los seguidores esperan al menos { $value } desde su último heartbeat. Entretanto no se confirman escrituras.
why-dynamodb-no-leader = La partición { $partition } no tiene líder, y el timeout de una réplica vence en { $left }.
    .past = La partición { $partition } no tenía líder, y esperó a que venciera el timeout de una réplica.
    .rule = Una réplica solo intenta ser líder cuando lleva al menos { $value } sin oír a ninguno.
why-dynamodb-no-candidate = La partición { $partition } no tiene líder, y ninguna de sus réplicas operativas puede serlo.
    .rule = Una réplica de log puede votar, pero no guarda elementos, así que no puede liderar.
why-dynamodb-deaf-leader = { $node } sigue enviando heartbeats de la partición { $partition }, pero no le llegan las respuestas.
    .rule = No puede confirmar ni renovar su lease, y sus heartbeats impiden que los seguidores elijan a otro líder.
why-dynamodb-promises = { $node } espera a que una mayoría lo elija líder de la partición { $partition }.
    .rule = Cada voto le dice qué registros pueden estar confirmados y cuánto puede durar aún el lease del líder anterior.
why-dynamodb-old-lease = { $node } ha sido elegido en la partición { $partition }, pero espera a que caduque el lease anterior: { $elapsed } de { $limit }.
    .past = { $node } fue elegido en la partición { $partition }, pero esperó a que caducara el lease anterior.
    .rule = El líder anterior aún podría responder lecturas fuertes, así que no se confirma ninguna escritura hasta que termine su lease.
why-dynamodb-own-lease = { $node } ha sido elegido en la partición { $partition }, pero solo atiende cuando tiene un lease y todo el log.
    .rule = Una mayoría concede el lease al responder a un heartbeat. El líder también debe aplicar todos los registros previos a su elección.
why-dynamodb-rival = { $awaited } no oye a { $node }, el líder de la partición { $partition }, e iniciará una elección.
    .rule = No consulta antes a las demás réplicas, así que un enlace roto basta para destituir a un líder sano.

## Repair

why-dynamodb-log-copy = { $leader } confirma con una mayoría mientras { $node } copia el log de la partición { $partition }: { $elapsed } de { $limit }.
    .past = { $node } copió el log reciente de la partición { $partition } mientras { $leader } confirmaba con una mayoría.
    .rule = Una réplica de log no necesita los elementos, así que sustituye a una réplica que calla mucho antes que una copia completa.
why-dynamodb-full-copy = { $node } copia los elementos de la partición { $partition } mientras { $leader } confirma sin él: { $elapsed } de { $limit }.
    .past = { $node } copió los elementos de la partición { $partition } mientras { $leader } confirmaba sin él.
    .rule = Una réplica nueva, o una que ha perdido su disco, no vota ni atiende lecturas hasta que tiene una copia completa.
why-dynamodb-stand-in = La réplica de log { $node } vota en la partición { $partition } en lugar de una réplica de almacenamiento.
    .rule = Solo guarda el log, así que cuenta para la mayoría de una escritura, pero no puede liderar ni atender lecturas.
why-dynamodb-no-vote = Ninguna partición espera a { $node }, que { $node-count ->
    [one] no es una réplica con voto.
   *[other] no son réplicas con voto.
 }
    .rule = Una escritura solo necesita la mayoría de los votantes de su partición. Los demás nodos solo importan al sustituir una réplica.

## Routers

why-dynamodb-no-routers = Ningún cliente recibe respuesta de un router de peticiones.
    .rule = Toda petición pasa por un router, que comprueba la capacidad de la tabla y localiza la partición.
why-dynamodb-silent-router = { $awaited } { $awaited-count ->
    [one] no responde, así que sus clientes pasan a otro router.
   *[other] no responden, así que sus clientes pasan a otro router.
 }
    .rule = Los routers no guardan datos y son intercambiables. En este modelo, un cliente cambia cuando una petición falla o agota su timeout.
why-dynamodb-own-router = { $node } solo usa el router { $awaited }, que no responde.
    .rule = Un cliente de una tabla global se queda con el router de su región. El failover a otra región depende de la aplicación.
why-dynamodb-slow-router = { $node } va lento, así que toda petición que reenvía tarda más.
    .rule = En este modelo, un cliente se queda con su router mientras este responda a tiempo.
why-dynamodb-cached-map = { $node } sigue enrutando peticiones sin esperar al servicio de metadatos, { $awaited }.
    .rule = Un router usa el mapa de su caché y reutiliza su última asignación de capacidad, lo que funciona hasta que cambia un líder.
why-dynamodb-stale-map = { $node } no encuentra al líder de la partición { $partition }, porque no recibe novedades de { $awaited }.
    .rule = Los líderes informan al servicio de metadatos, y los routers cachean su mapa. Sin él, un router solo conoce los líderes de su caché.
why-dynamodb-unreachable-leader = { $node } no alcanza a { $awaited }, el líder de la partición { $partition }.
    .rule = Las escrituras y las lecturas fuertes necesitan al líder, que conserva su puesto mientras alcance a una mayoría de las réplicas.
why-dynamodb-silent-replica = { $node } aún envía lecturas de la partición { $partition } a { $awaited }, y prueba otra réplica tras { $delay }.
    .rule = En este modelo, un router elige al azar una réplica de su mapa, del que una réplica solo desaparece cuando el líder informa de que no responde.

## Capacity

why-dynamodb-hot-partition = { $node } limita las escrituras, porque la partición { $partition } ha llegado a { $units } unidades de escritura por segundo.
    .rule = Cada partición tiene este límite fijo, por mucha capacidad que le quede a la tabla. DynamoDB puede dividir una partición caliente, pero este modelo no.
why-dynamodb-write-capacity = { $node } limita las escrituras, porque ha agotado su parte de la capacidad de escritura de la tabla.
    .rule = El límite de la tabla en unidades de escritura por segundo es { $value }. El control de admisión lo reparte entre los routers.
why-dynamodb-read-capacity = { $node } limita las lecturas, porque ha agotado su parte de la capacidad de lectura de la tabla.
    .rule = El límite de la tabla en unidades de lectura por segundo es { $value }. El control de admisión lo reparte entre los routers.

## Asynchronous copies

why-dynamodb-index-behind = { $node } no puede enviar los cambios de la partición { $partition } a { $awaited }, así que el índice se atrasa.
    .rule = El índice se actualiza de forma asíncrona, así que las escrituras siguen funcionando. El flujo continúa después donde se detuvo.
why-dynamodb-region-behind = { $node } no puede enviar los cambios de la partición { $partition } a { $awaited }, así que la región { $region } se atrasa.
    .rule = Las dos regiones siguen aceptando escrituras. Al reconectarse, en cada conflicto gana la que tiene el timestamp posterior.
why-dynamodb-leader-clock = { $node } asigna los timestamps de la partición { $partition } con un reloj que va mal.
    .rule = En un conflicto entre regiones gana el timestamp posterior, así que una escritura más antigua puede sustituir a una más nueva.
why-dynamodb-follower-clock = El reloj de pared de { $node } va mal, pero solo los líderes asignan timestamps.
    .rule = Los leases y los timeouts miden el tiempo transcurrido, así que no dependen de la hora.

## Risks

why-dynamodb-eventual-reads = Una lectura eventual va a cualquier réplica, que puede no tener aún la última escritura.
    .rule = Una escritura se confirma cuando la tiene una mayoría, y un seguidor solo la aplica cuando el líder le comunica el commit.
why-dynamodb-index-reads = El índice secundario global solo recibe cada escritura después de que se haya confirmado.
    .rule = Las lecturas del índice siempre tienen consistencia eventual, así que pueden omitir escrituras recientes.
why-dynamodb-regional-reads = Una lectura solo ve las escrituras que han llegado a su propia región.
    .rule = Las regiones replican de forma asíncrona, así que incluso una lectura fuerte puede omitir una escritura confirmada en otra región.
why-dynamodb-lease-reads = El líder responde por su cuenta a las lecturas fuertes mientras su lease es válido.
    .rule = El lease solo es seguro si los relojes de las réplicas no se separan más deprisa de lo supuesto.
why-dynamodb-last-writer = Cada región confirma las escrituras sin consultar a las demás.
    .rule = De dos escrituras concurrentes de un elemento, solo se conserva la del timestamp posterior (last writer wins).
why-dynamodb-lost-disks = Una escritura se confirma cuando una mayoría de las réplicas de su partición la tiene en disco.
    .rule = Puede perderse si se pierden todos esos discos antes de que otra réplica la haya copiado.

## Decisions

why-dynamodb-doubts =
    .rule = Tras { $value } de silencio, un seguidor pregunta primero. Solo inicia una elección si una mayoría no oye al líder.
why-dynamodb-doubts-all =
    .rule = Tras { $value } de silencio, un seguidor pregunta primero. Solo inicia una elección si una mayoría no oye a ningún líder.
why-dynamodb-drops =
    .rule = Un enlace roto no debe destituir a un líder sano, así que un seguidor necesita que una mayoría confirme el fallo.
why-dynamodb-lease-over =
    .rule = Un lease dura { $value } desde el último heartbeat al que respondió una mayoría. Después, otro líder puede estar atendiendo.
why-dynamodb-falls =
    .rule = Un líder dimite al conocer una ronda superior. Las escrituras a las que no ha respondido aún pueden confirmarse.
why-dynamodb-waits =
    .rule = Dos líderes nunca deben atender a la vez, y un lease dura { $value } desde el último heartbeat.
    .phase = Elección
why-dynamodb-serves =
    .rule = Un líder elegido atiende cuando el lease anterior ha caducado y una mayoría le ha concedido el suyo.
    .phase = Traspaso del lease
why-dynamodb-log-replica =
    .rule = Una réplica de log restablece el número de votantes sin copiar elementos, así que la partición puede sobrevivir a otro fallo.
why-dynamodb-new-copy =
    .rule = Una zona cuya réplica sigue sin responder recibe una copia completa en otro de sus nodos.
why-dynamodb-returns =
    .rule = Una réplica de almacenamiento que se ha puesto al día recupera su voto, porque también puede liderar y atender lecturas.
why-dynamodb-votes-again =
    .rule = Una réplica que ha perdido su disco ha olvidado sus votos, así que no cuenta hasta que el líder la añade de nuevo.
why-dynamodb-router-restarts =
    .rule = Un router no guarda datos. Pregunta al servicio de metadatos por cada partición que necesita.
why-dynamodb-directory-restarts =
    .rule = El mapa solo está en memoria, y los líderes vuelven a informar de sus particiones. Hasta entonces, los routers usan sus cachés.
why-dynamodb-loses =
    .rule = De dos escrituras concurrentes de un elemento, solo se conserva la del timestamp posterior (last writer wins).

tradeoff-dynamodb-silence =
    .lower = Ahora basta una pausa o un retraso más corto para provocar un failover.
    .higher = Tras un fallo real, el failover empieza más tarde.
tradeoff-dynamodb-lease =
    .lower = Un líder deja ahora de atender si ninguna mayoría responde a sus heartbeats durante { $value }.
    .higher = Un líder nuevo espera más a que caduque el lease anterior.
tradeoff-dynamodb-asks-first =
    .on = Cada failover tarda una ida y vuelta más.
    .off = Basta un enlace roto para destituir a un líder sano.
tradeoff-dynamodb-log-nodes =
    .higher = Hacen falta más nodos, que no atienden lecturas.
    .lower = Una partición puede pasar más tiempo sin sustituto para una réplica caída.
tradeoff-dynamodb-reads = Las lecturas pueden devolver un valor antiguo.
    .strong = Las lecturas cuestan el doble de unidades de capacidad, y necesitan a un líder de la tabla.
tradeoff-dynamodb-regions =
    .lower = La tabla sobrevive a la pérdida de menos regiones, y los clientes lejanos esperan más.
    .higher = Cada región guarda todos los elementos, y las escrituras concurrentes en regiones distintas pueden sobrescribirse.
tradeoff-dynamodb-partitions =
    .higher = Más particiones reparten claves distintas, pero todas las escrituras de una clave caliente siguen yendo a una sola.
    .lower = Cada partición recibe más carga, y su fallo afecta a más claves.
tradeoff-dynamodb-drift =
    .higher = Los leases tienen más margen de seguridad, así que un failover puede tardar más.
    .lower = Basta una deriva de reloj menor para que dos líderes atiendan a la vez.
tradeoff-dynamodb-write-units =
    .higher = La capacidad aprovisionada cuesta dinero, se use o no.
    .lower = La tabla limita las peticiones con menos carga.
tradeoff-dynamodb-read-units =
    .higher = La capacidad aprovisionada cuesta dinero, se use o no.
    .lower = La tabla limita las peticiones con menos carga.
