why-cassandra-rule = { $copies ->
    [one] Cada fila tiene una réplica. Las escrituras usan el nivel de consistencia { $write }, y las lecturas, { $read }.
   *[other] Cada fila tiene { $copies } réplicas. Las escrituras usan el nivel de consistencia { $write }, y las lecturas, { $read }.
 }
    .rule = Cualquier nodo puede coordinar. El nivel fija a cuántas réplicas espera, y gana la marca de tiempo más alta.
why-cassandra-rule-lwt = Cada petición es una transacción ligera, que ejecuta Paxos entre las réplicas de su fila.
    .rule = Cualquier nodo puede coordinar una transacción, pero necesita una mayoría de esas réplicas.

why-cassandra-too-few-up = { $have ->
    [0] { $level } necesita { $need } de { $copies } réplicas, pero algunas filas no tienen ninguna activa y accesible.
    [one] { $level } necesita { $need } de { $copies } réplicas, pero algunas filas solo tienen una activa y accesible.
   *[other] { $level } necesita { $need } de { $copies } réplicas, pero algunas filas solo tienen { $have } activas y accesibles.
 }
    .rule = { $operation ->
        [read] Un coordinador necesita ese número de respuestas. Sin { $awaited }, las lecturas del { $percent } % del anillo acaban en timeout, o en Unavailable cuando el gossip lo detecta.
        [write] Un coordinador necesita ese número de respuestas. Sin { $awaited }, las escrituras del { $percent } % del anillo acaban en timeout, o en Unavailable cuando el gossip lo detecta.
        [both] Un coordinador necesita ese número de respuestas. Sin { $awaited }, las lecturas y las escrituras del { $percent } % del anillo acaban en timeout, o en Unavailable cuando el gossip lo detecta.
       *[lwt] Paxos necesita un quórum. Sin { $awaited }, fallan las transacciones del { $percent } % del anillo.
    }
why-cassandra-too-few-ready = { $have ->
    [0] { $level } necesita { $need } de { $copies } réplicas, pero en el { $percent } % del anillo { $node } no puede usar ninguna.
   *[other] { $level } necesita { $need } de { $copies } réplicas, pero en algunas filas { $node } solo puede usar { $have }.
 }
    .rule = { $operation ->
        [read] No puede usar { $awaited }. Una réplica solo atiende lecturas si es accesible, está marcada como activa y no se está reconstruyendo.
       *[other] No puede usar { $awaited }. Una réplica solo cuenta si es accesible, está marcada como activa y no espera a su disco ni a sus datos.
    }
why-cassandra-too-few-in-datacenter = { $have ->
    [0] Un centro de datos no tiene réplicas para { $level }.
    [one] Un centro de datos solo tiene 1 réplica para { $level }.
   *[other] Un centro de datos solo tiene { $have } réplicas para { $level }.
 }
    .rule = { $operation ->
        [read] Hacen falta { $need } de { $copies } réplicas en cada centro. { $node } no puede usar { $awaited }, así que fallan las lecturas del { $percent } % del anillo.
        [write] Hacen falta { $need } de { $copies } réplicas en cada centro. { $node } no puede usar { $awaited }, así que fallan las escrituras del { $percent } % del anillo.
       *[both] Hacen falta { $need } de { $copies } réplicas en cada centro. { $node } no puede usar { $awaited }, así que fallan las lecturas y las escrituras del { $percent } % del anillo.
    }
why-cassandra-too-few-nodes = { $scope ->
    [each] { $level } necesita { $need } de { $copies } réplicas en cada centro de datos, pero para ello algunas filas solo tienen { $have }.
   *[all] { $level } necesita { $need } de { $copies } réplicas, pero para ello algunas filas solo tienen { $have }.
 }
    .rule = El nivel se calcula a partir del factor de replicación, aunque no haya nodos suficientes para tantas réplicas.
why-cassandra-no-coordinator = Ningún nodo acepta clientes.
    .rule = Un nodo solo coordina peticiones si está en marcha, tiene sus datos y el gossip se ha estabilizado tras un reinicio.
why-cassandra-enough = { $scope ->
    [each] Los coordinadores prescinden de { $awaited }, porque { $level } solo necesita { $required } de las { $copies } réplicas en cada centro de datos.
   *[all] Los coordinadores prescinden de { $awaited }, porque { $level } solo necesita { $required } de las { $copies } réplicas.
 }
    .rule = Un cliente cuyo coordinador deja de responder pierde sus peticiones pendientes. En este modelo, pasa luego al siguiente nodo.
why-cassandra-slow-replica = { $scope ->
    [each] Los demás coordinadores no tienen que esperar a { $node }, porque { $level } solo necesita { $required } de las { $copies } réplicas en cada centro de datos.
   *[all] Los demás coordinadores no tienen que esperar a { $node }, porque { $level } solo necesita { $required } de las { $copies } réplicas.
 }
    .rule = Las réplicas más rápidas cumplen el nivel. Un nodo lento aún retrasa lo que coordina y las lecturas que le preguntan primero.
why-cassandra-slow-needed = { $scope ->
    [each] Algunas peticiones esperan a { $node }, porque { $level } necesita { $required } de { $copies } réplicas en cada centro de datos.
   *[all] Algunas peticiones esperan a { $node }, porque { $level } necesita { $required } de { $copies } réplicas.
 }
    .rule = Una petición es tan lenta como la réplica más lenta que necesita su nivel de consistencia.
why-cassandra-contention = Las transacciones sobre { $key } compiten, y se interrumpen unas a otras sus rondas de Paxos.
    .rule = Ante un ballot mayor, un coordinador espera y empieza de nuevo. Da timeout tras { $timeout }, o de inmediato si solo una minoría aceptó su propuesta.
why-cassandra-purged-tombstone = { $node } { $node-count ->
    [one] tiene
   *[other] tienen
 } un valor borrado de { $key }, cuyo tombstone ya se ha purgado.
    .rule = Un tombstone solo se guarda durante el periodo de gracia, { $value }. Si una réplica se pierde el borrado más tiempo, su valor antiguo reaparece.

why-cassandra-silent = { $node } espera un heartbeat de { $awaited } antes de marcarlo como caído: { $elapsed } de { $limit }.
    .past = { $node } mantuvo a { $awaited } como activo mientras el detector de fallos esperaba su heartbeat.
    .rule = { $reads ->
        [retry] Otras réplicas cumplen el nivel. Una petición que coordina { $awaited } puede fallar, y su cliente pasa entonces a otro nodo.
        [wait] Hasta entonces, una lectura que pregunta a { $awaited } acaba en timeout, porque sin reintento especulativo no pregunta a otra réplica.
       *[short] Hasta entonces, las peticiones que necesitan a { $awaited } acaban en timeout. Después, el coordinador las rechaza de inmediato.
    }
why-cassandra-indirect-gossip = { $node } no llega a { $awaited }, pero lo mantiene marcado como activo.
    .rule = Otros nodos transmiten por gossip los heartbeats de { $awaited }, así que { $node } le sigue enviando peticiones que quedan sin respuesta.
why-cassandra-settles = { $node } se ha reiniciado y espera a que el gossip se estabilice: { $elapsed } de { $limit }.
    .past = { $node } esperó a que el gossip se estabilizara antes de aceptar clientes.
    .rule = Ya actúa como réplica, pero no acepta clientes hasta haber tenido tiempo de saber qué nodos están activos.
why-cassandra-hints = { $count ->
    [one] { $node } espera un hint de { $awaited }, por una escritura que no confirmó.
   *[other] { $node } espera { $count } hints de { $awaited }, por escrituras que no confirmó.
 }
    .rule = Los coordinadores envían sus hints cada { $period }. Hasta entonces, una lectura que solo pregunta a { $node } puede devolver un valor antiguo.

why-cassandra-disk-full = El disco de { $node } está lleno, así que su próxima escritura lo dejará fuera de servicio.
    .rule = Por defecto, Cassandra deja de atender cuando falla una escritura en disco (commit_failure_policy y disk_failure_policy).
why-cassandra-stopped = { $node } se detuvo al llenarse su disco y sigue fuera de servicio hasta que lo reinicies.
    .rule = Las peticiones de sus filas solo tienen éxito si las demás réplicas pueden cumplir el nivel de consistencia.
why-cassandra-disk-lags = { $node } no puede sincronizar, pero aún confirma escrituras desde la memoria: { $elapsed } de { $limit }.
    .past = { $node } siguió confirmando escrituras desde la memoria mientras su disco estaba bloqueado.
    .rule = En modo periódico, las escrituras solo esperan al disco cuando han pasado más de { $limit } desde el último sync.
why-cassandra-disk-blocks = { $node } no confirma escrituras, porque no puede sincronizar su commit log.
    .rule = El gossip no necesita el disco, así que sigue marcado como activo. Una escritura tiene éxito si la confirman suficientes réplicas.
why-cassandra-ring-delay = { $node } ha perdido su disco y espera antes de volver a copiar sus filas: { $elapsed } de { $limit }.
    .past = { $node } había perdido su disco y esperó el ring delay antes de volver a copiar sus filas.
    .rule = Primero descubre el anillo por gossip (el ring delay). Hasta que tiene sus datos, los demás lo tratan como caído y le guardan hints.
why-cassandra-rebuilds = { $node } está volviendo a copiar sus filas de las otras réplicas.
    .rule = No atiende lecturas hasta tenerlas todas. Una escritura que solo estaba en su disco perdido no se puede recuperar.
why-cassandra-clock = El reloj de { $node } se desvía { $error }, y pone las marcas de tiempo de sus escrituras.
    .rule = Gana la marca de tiempo más alta, así que una escritura posterior puede confirmarse y luego perder frente a una anterior.
why-cassandra-clock-unused = El reloj de { $node } se desvía { $error }, pero no pone marcas de tiempo a las escrituras.
    .rule = { $source ->
        [client] Los clientes marcan sus propias escrituras, así que el reloj de un servidor no influye en cuál gana.
       *[coordinator] Los coordinadores marcan las escrituras, así que el reloj de un cliente no influye en cuál gana.
    }
why-cassandra-clock-lwt = El reloj de { $node } se desvía { $error }, pero eso no puede reordenar las transacciones.
    .rule = Paxos solo acepta un ballot más alto que todos los anteriores, así que un coordinador con el reloj atrasado tiene que reintentar.

why-cassandra-no-overlap = Una lectura con { $read } puede no ver una escritura con { $write }, porque no tienen por qué compartir réplica.
    .rule = Una lectura solo ve con certeza una escritura si sus niveles suman más réplicas de las que tiene la fila (R + W > N).
why-cassandra-no-read-repair = Las lecturas no reparan las réplicas obsoletas que encuentran.
    .rule = Una lectura puede devolver una escritura que solo ha llegado a una minoría, y la siguiente puede no verla.
why-cassandra-timestamps = Gana la escritura con la marca de tiempo más alta, aunque no fuera la última.
    .rule = Los quórums que se solapan encuentran la marca más alta, pero solo Paxos pone las escrituras en su orden real.
why-cassandra-one-copy = Una escritura con { $write } se confirma en cuanto la tiene un solo nodo.
    .rule = Si ese nodo la pierde antes de que otra réplica la reciba, la escritura desaparece.
why-cassandra-periodic = Las réplicas confirman las escrituras antes de sincronizarlas, y solo sincronizan cada { $period }.
    .rule = Un corte de luz pierde las escrituras desde el último sync, e incluso una caída del proceso pierde las más recientes.
why-cassandra-lost-disks = Una escritura solo sobrevive mientras una réplica que la tiene conserve su disco.
    .rule = Un nodo que ha perdido su disco copia cada rango de una sola réplica, a la que pueden faltarle escrituras.

why-cassandra-down =
    .rule = Cada nodo tiene su propio detector de fallos phi accrual. No envía peticiones a un nodo que ha marcado como caído.
why-cassandra-hears-shutdown =
    .rule = Un nodo que se detiene a propósito avisa a los demás, que así no tienen que esperar a sus detectores de fallos.
why-cassandra-up =
    .rule = Cuando el gossip trae un heartbeat nuevo y el nodo responde a un echo, vuelve a recibir peticiones.
why-cassandra-delivers =
    .rule = Un coordinador guarda un hint por cada escritura que una réplica no recibe, e intenta entregarlo mientras esté marcada como activa.
    .phase = Hinted handoff
why-cassandra-disk-failure =
    .rule = Por defecto, un fallo de escritura en disco deja el nodo fuera de servicio hasta que un operador lo reinicia.
why-cassandra-joins =
    .rule = Un nodo que entra recibe las escrituras nuevas de inmediato, pero solo atiende lecturas tras copiar las filas existentes.
why-cassandra-replaces =
    .rule = Un sustituto copia de las otras réplicas los rangos del nodo caído, así que ningún otro rango tiene que moverse.
why-cassandra-joined =
    .rule = Un nodo solo atiende lecturas cuando ha copiado todos sus rangos.
why-cassandra-leaves =
    .rule = Un nodo que sale sigue atendiendo sus rangos hasta haberlos enviado a sus nuevas réplicas.
why-cassandra-join-refused =
    .rule = Solo puede entrar o salir un nodo a la vez, para que los quórums de lectura y escritura sigan solapándose.
why-cassandra-source-away =
    .rule = Un nodo nuevo copia cada rango de la réplica a la que releva, para que una escritura siga estando en un quórum.
why-cassandra-no-repair =
    .rule = Una reparación compara los árboles de Merkle de todas las réplicas de un rango, así que todas deben estar activas.
why-cassandra-repaired =
    .rule = Una reparación compara los árboles de Merkle de las réplicas y copia las filas que difieren.
why-cassandra-purges =
    .rule = Sin el tombstone, una réplica que no recibió el borrado puede hacer que la fila reaparezca.

tradeoff-cassandra-read = Las lecturas y las escrituras pueden dejar de solaparse, y una lectura puede devolver un valor antiguo.
    .quorum = Las peticiones fallan si no responde la mayoría de las réplicas, y no esperan a las demás.
    .local_quorum = Solo cuenta el centro de datos del coordinador, así que una lectura en otro centro puede devolver un valor antiguo.
    .all = Una petición falla si una sola réplica no responde.
    .each_quorum = Las peticiones esperan a todos los centros de datos, y fallan si uno no tiene quórum.
tradeoff-cassandra-write = Las lecturas y las escrituras pueden dejar de solaparse, y una lectura puede devolver un valor antiguo.
    .quorum = Las peticiones fallan si no responde la mayoría de las réplicas, y no esperan a las demás.
    .local_quorum = Solo cuenta el centro de datos del coordinador, así que una lectura en otro centro puede devolver un valor antiguo.
    .all = Una petición falla si una sola réplica no responde.
    .each_quorum = Las peticiones esperan a todos los centros de datos, y fallan si uno no tiene quórum.
tradeoff-cassandra-replication =
    .higher = Cada fila ocupa más disco, y cada escritura va a más nodos.
    .lower = Basta perder menos discos para perder datos.
tradeoff-cassandra-read-repair =
    .blocking = Una lectura que encuentra una réplica obsoleta espera a que se repare.
    .none = Una lectura puede devolver un valor más antiguo que la anterior.
tradeoff-cassandra-lwt =
    .on = Cada escritura necesita cuatro idas y vueltas, y las transacciones concurrentes en una fila pueden acabar en timeout.
    .off = Las operaciones dejan de ser linealizables. Entre escrituras concurrentes, gana la de timestamp más alto.
tradeoff-cassandra-timestamps =
    .client = El orden de las escrituras depende ahora de los relojes de los clientes.
    .coordinator = El orden de las escrituras depende ahora de los relojes de los servidores.
tradeoff-cassandra-commitlog-sync =
    .batch = Cada escritura espera a un sync del disco.
    .periodic = Una caída puede perder escrituras que una réplica ya confirmó.
tradeoff-cassandra-phi-convict-threshold =
    .lower = Ahora basta una pausa más corta para marcar como caído a un nodo sano.
    .higher = Un fallo real tarda más en detectarse.
tradeoff-cassandra-speculative-retry =
    .on = Las lecturas lentas se envían a una réplica más, lo que añade carga.
    .off = Una lectura que pregunta a una réplica que no responde acaba en timeout.
tradeoff-cassandra-gc-grace =
    .higher = Los tombstones ocupan espacio y ralentizan las lecturas durante más tiempo.
    .lower = Basta una caída más corta de una réplica para que reaparezca una fila borrada.
