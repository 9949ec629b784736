why-zookeeper-rule = Un líder ordena todas las escrituras y confirma cada una cuando un quórum la tiene en disco.
    .rule = Un seguidor inicia una elección si su líder calla durante syncLimit × tickTime = { $sync } × { $tick }.

## Risks

why-zookeeper-local-reads = Cada servidor responde a las lecturas con su propio estado, sin consultar al líder.
    .rule = Un servidor retrasado o aislado devuelve valores antiguos, aunque ya se hayan confirmado escrituras más recientes.
why-zookeeper-synced-reads = Un sync espera al líder de ese servidor, pero no a un quórum.
    .rule = Un líder que ha sido sustituido quizá aún no lo sepa, así que hasta una lectura tras un sync puede estar obsoleta.
why-zookeeper-two-holders = El lock pasa al siguiente cliente cuando vence la sesión de quien lo tiene.
    .rule = Un cliente en pausa o aislado suelta el lock más tarde, así que dos clientes pueden confiar en él a la vez.
why-zookeeper-lost-disks = ZooKeeper supone que un servidor conserva lo que ha guardado en disco.
    .rule = Un servidor que ha perdido su disco puede ayudar a elegir un líder al que le falta una transacción confirmada.

## The waits of servers

why-zookeeper-no-quorum = { $have ->
    [0] Ningún servidor está en marcha, y el quórum es { $need } de { $servers }.
    [one] Ningún servidor alcanza a otro, y el quórum es { $need } de { $servers }.
   *[other] Solo { $have } de los { $servers } servidores están en marcha y conectados, y el quórum es { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Tanto una elección como un commit necesitan quórum. Un servidor que ha dado por perdido a su líder rechaza hasta las lecturas.
why-zookeeper-no-disks = { $have ->
    [0] Ningún servidor conectado puede guardar en disco, y el quórum es { $need } de { $servers }.
   *[other] Las transacciones solo llegan al disco en { $have } de los { $servers } servidores, y el quórum es { $need }.
 }
    .rule = Un servidor solo acepta una transacción o una época nueva cuando está en disco, así que no se puede confirmar nada.
why-zookeeper-silent-leader = Los seguidores esperan noticias de { $awaited }: { $elapsed } de { $limit }.
    .past = Los seguidores esperaron noticias de { $awaited } durante un máximo de { $limit }.
    .rule = { $reads ->
        [local] { $awaited } quizá solo vaya lento, así que solo inician una elección tras syncLimit × tickTime = { $sync } × { $tick }. Hasta entonces, toda escritura espera.
       *[leader] { $awaited } quizá solo vaya lento, así que solo inician una elección tras syncLimit × tickTime = { $sync } × { $tick }.
    }
why-zookeeper-silent-new-leader = Los seguidores esperan para sincronizarse con { $awaited }, que no responde: { $elapsed } de { $limit }.
    .past = Los seguidores esperaron para sincronizarse con { $awaited }, que no respondió.
    .rule = Conceden a un líder recién elegido initLimit × tickTime = { $init } × { $tick } antes de iniciar otra elección.
why-zookeeper-election = Los servidores están eligiendo líder. { $candidate } tiene { $have ->
    [one] { $have } voto y necesita { $need }.
   *[other] { $have } votos y necesita { $need }.
 }
    .rule = Cada servidor vota por el historial más reciente que conoce. Después, el quórum espera { $delay } por si llega un voto mejor.
why-zookeeper-resending = { $node } no ha encontrado quórum y espera para reenviar su voto: { $elapsed } de { $limit }.
    .past = { $node } no había encontrado quórum y esperó para reenviar su voto.
    .rule = Un servidor que no recibe respuestas duplica el intervalo entre sus votos, hasta { $max }.
why-zookeeper-synchronizing = { $node } ha ganado la elección y ha sincronizado { $have } de los { $need } servidores que necesita.
    .past = { $node } había ganado la elección y esperó a que se sincronizara un quórum.
    .badge = { $have } al día, necesita { $need }
    .rule = Un líder nuevo solo atiende a los clientes cuando un quórum tiene su historial. Desiste tras initLimit × tickTime = { $init } × { $tick }.
why-zookeeper-short-init-limit = Una ida y vuelta a un quórum tarda { $trip }, así que un líder nuevo no puede sincronizarse en initLimit × tickTime = { $init } × { $tick }.
    .rule = Acordar una época y un historial lleva dos idas y vueltas y media. Un líder que se queda sin tiempo inicia otra elección.
why-zookeeper-short-sync-limit = Una ida y vuelta a un quórum tarda { $trip }, más que syncLimit × tickTime = { $sync } × { $tick }.
    .rule = El líder descarta a cada seguidor cuya confirmación se retrasa, así que pierde su quórum una y otra vez.
why-zookeeper-epoch-unsaved = { $node } ha ganado la elección, pero no puede guardar su nueva época en disco: { $elapsed } de { $limit }.
    .past = { $node } había ganado la elección, pero no pudo guardar su nueva época en disco.
    .rule = Los votos comparan historiales, no discos, así que el mismo servidor puede volver a ganar tras initLimit × tickTime = { $init } × { $tick }.
why-zookeeper-cut-off-leader = { $node } aún actúa como líder, pero solo tiene { $have } de los { $need } servidores que exige el quórum.
    .badge = alcanza { $have }, necesita { $need }
    .rule = No puede confirmar nada. Renuncia tras desconectar a los seguidores que callan, en un plazo de syncLimit × tickTime = { $sync } × { $tick }.
why-zookeeper-cut-off-follower = { $node } no oye a { $awaited }, pero aún acepta clientes: { $elapsed } de { $limit }.
    .past = { $node } no oía a { $awaited }, pero aún aceptaba clientes.
    .rule = Su estado se queda obsoleto y las escrituras de sus clientes esperan. Deja de atender tras syncLimit × tickTime = { $sync } × { $tick }.
why-zookeeper-empty-server = { $node } no atiende a los clientes hasta que haya copiado los datos del líder, { $awaited }.
    .rule = Un servidor sin datos se reincorpora como seguidor. El líder le envía las transacciones que faltan, o un snapshot si son demasiadas.
why-zookeeper-minority-missing = { $node } confirma transacciones sin { $awaited }, porque { $have } de los { $servers } servidores son quórum.
    .rule = Una transacción se confirma cuando { $need } servidores la tienen en disco. Los demás se sincronizan con el líder al volver.
why-zookeeper-follower-without-disk = El disco de { $awaited } no funciona, pero { $node } confirma transacciones con { $have } de los { $servers } servidores.
    .rule = Un commit necesita { $need } confirmaciones. El líder desconecta al seguidor que le deba una durante syncLimit ticks.
why-zookeeper-leader-without-disk = { $node } no puede guardar su propio log, pero { $have } seguidores sí pueden, y son quórum.
    .rule = Una transacción se confirma cuando { $need } cualesquiera de los { $servers } servidores la tienen en disco. El líder no tiene que ser uno de ellos.
why-zookeeper-slow-follower = { $node } no espera a { $awaited }, porque { $have } servidores más rápidos son quórum.
    .rule = Una transacción se confirma en cuanto los { $need } servidores más rápidos la tienen en disco. A uno lento solo lo esperan sus propios clientes.
why-zookeeper-slow-quorum = { $node } tiene que esperar a un seguidor lento, porque un commit necesita { $need } de los { $servers } servidores.
    .rule = El servidor más lento del quórum marca el ritmo de cada escritura.
why-zookeeper-slow-leader = { $node } va lento, pero sigue siendo el líder mientras sus pings lleguen a tiempo.
    .rule = ZooKeeper solo sustituye a un líder que calla. Toda escritura pasa por el líder, así que él marca el ritmo.

## The waits of clients

why-zookeeper-silent-server = { $node } espera una respuesta de { $awaited }, que no contesta.
    .rule = En este modelo, un cliente prueba el siguiente servidor cuando su petición agota el timeout. Un cliente real lo hace tras 2/3 de su timeout de sesión sin respuesta.
why-zookeeper-session = { $node } no recibe pings de la sesión de { $awaited } y espera a que venza: { $elapsed } de { $limit }.
    .past = { $node } no recibió pings de la sesión de { $awaited } y esperó a que venciera.
    .rule = Un znode efímero dura lo que su sesión, así que los clientes que van detrás en la cola del lock tienen que esperar.
why-zookeeper-expired-holder = { $node } aún cree que tiene el lock, aunque su sesión ha vencido.
    .rule = Un cliente se entera al reconectarse, o abandona él mismo la sesión tras 4/3 del timeout de sesión sin alcanzar un servidor.

## Decisions

why-zk-lost-leader =
    .rule = Un seguidor inicia una elección de inmediato si se cierra la conexión, o tras un silencio de syncLimit × tickTime = { $sync } × { $tick }.
why-zk-leader-silent =
    .rule = Un seguidor espera a su líder syncLimit = { $sync } ticks de { $tick }, o initLimit = { $init } ticks mientras se sincroniza.
why-zk-no-quorum =
    .rule = Un líder pierde al seguidor que se desconecta o se retrasa syncLimit × tickTime = { $sync } × { $tick }, y necesita quórum para seguir.
why-zk-drops-follower =
    .rule = Un seguidor tiene syncLimit = { $sync } ticks de { $tick } para responder o confirmar, o initLimit = { $init } ticks mientras se sincroniza.
why-zk-no-followers =
    .rule = Un líder nuevo tiene initLimit × tickTime = { $init } × { $tick } para llevar su época y su historial a los discos de un quórum.
why-zk-exits-disk-full =
    .rule = Un servidor no puede confirmar lo que no puede guardar, así que un fallo al escribir su log de transacciones es fatal.
why-zk-expires =
    .rule = El líder no distingue un cliente caído de uno lento. Al vencer una sesión se borran sus znodes efímeros, así que su lock pasa a otro aunque el titular aún confíe en él.
    .phase = Vencimiento de la sesión
why-zk-told-expired =
    .rule = Una sesión vencida no se puede reanudar. El cliente abre otra y se pone al final de la cola del lock.
why-zk-expires-itself =
    .rule = Desde ZooKeeper 3.9.3, el cliente Java da por vencida su sesión tras 4/3 del timeout de sesión sin contacto.
why-zk-elected =
    .rule = Gana el servidor con el historial más reciente: los votos comparan la época, luego el último zxid y luego el id del servidor.
    .phase = Elección
why-zk-leads =
    .rule = Un líder nuevo solo atiende a los clientes cuando un quórum tiene su historial, así que sobrevive toda transacción confirmada.
    .phase = Sincronización
why-zk-behind =
    .rule = Un líder nunca pide transacciones a un seguidor, así que él mismo debe tener el historial más reciente.
why-zk-refuses-epoch =
    .rule = Un servidor que ha aceptado una época nunca sigue al líder de una anterior.
why-zk-truncates =
    .rule = Prevalece el historial del líder. Un seguidor descarta las transacciones que no forman parte de él.
why-zk-snapshot =
    .rule = En este modelo, el líder envía un snapshot si sus últimas { $value } transacciones no reparan el log de un seguidor. Un líder real prueba antes con su log en disco.
why-zk-in-sync =
    .rule = Un seguidor solo atiende a los clientes tras recibir el historial del líder y guardarlo en disco.

## Trade-offs

tradeoff-zookeeper-sync-limit =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-zookeeper-init-limit =
    .lower = Un seguidor muy retrasado puede quedarse sin tiempo para sincronizarse.
    .higher = Se tarda más en descartar a un líder nuevo que no puede iniciar su época.
tradeoff-zookeeper-tick =
    .lower = Todos los límites medidos en ticks se acortan, así que una pausa más corta inicia una elección o termina una sesión.
    .higher = Todos los límites medidos en ticks se alargan, así que los fallos se detectan más tarde.
tradeoff-zookeeper-session =
    .lower = Ahora basta una pausa más corta para que un cliente pierda su lock.
    .higher = El lock de un cliente que de verdad se ha caído sigue bloqueado más tiempo.
tradeoff-zookeeper-reads =
    .sync = Cada lectura espera al líder, y un líder depuesto aún puede causar una lectura obsoleta.
    .write = Cada lectura cuesta tanto como una escritura, y falla si no hay quórum.
    .local = Una lectura puede devolver un valor antiguo.
