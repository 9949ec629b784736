zookeeper = ZooKeeper
    .summary = Un líder ordena todas las escrituras (Zab). Cada servidor responde a lecturas con su propio estado.
zookeeper-group-sessions = Sesiones
zookeeper-param-tick = Tick
    .help = tickTime: el líder hace ping dos veces por tick; todos los límites cuentan ticks.
zookeeper-param-init-limit = Ticks para unirse
    .help = initLimit: cuánto pueden tardar en sincronizarse un líder nuevo y sus seguidores.
zookeeper-param-sync-limit = Ticks de silencio
    .help = syncLimit: tras este tiempo sin una palabra, un líder y un seguidor se dan por perdidos, y un líder a un seguidor que no confirma nada.
zookeeper-param-reads = Lecturas
    .help = sync hace que un servidor se ponga al día con el líder antes de leer. Una escritura antes de la lectura ocupa un lugar en el orden de todas las escrituras.
    .local = Estado propio
    .sync = sync, luego leer
    .write = Escribir, luego leer
zookeeper-param-kept = Log comprometido
    .help = commitLogCount: a un seguidor al que le faltan más transacciones que estas se le envía un snapshot.
zookeeper-param-contenders = Aspirantes
    .help = Clientes con una sesión que compiten por un lock: cada uno crea un znode efímero y secuencial.
zookeeper-param-recipe = Observan
    .help = Si todos observan a quien lo tiene, todos despiertan cuando se va: el efecto manada.
    .predecessor = Al anterior
    .holder = A quien lo tiene
zookeeper-param-hold = Tener el lock durante
    .help = 0: hasta que termina la sesión de quien lo tiene, como en una elección.
zookeeper-param-session = Timeout de sesión
    .help = Lo que pide el cliente; los servidores dan de 2 a 20 ticks.
zookeeper-param-sync =
    .help = Tiempo hasta que una escritura es durable. Las confirmaciones lo esperan.
zookeeper-param-broken =
    .help = Qué pasa sin una parte que parece prescindible.
    .no_synchronisation = Sin fase de sincronización
    .no_epoch_check = No se comparan las épocas
    .ack_before_sync = Se confirma antes de estar en disco
    .no_zxid_check = Se admite a clientes que han visto más
    .no_version = Comparar y poner sin la versión
    .late_watches = Los eventos esperan al siguiente tick
zookeeper-series-epoch = Época
zookeeper-series-committed = Comprometidas en esta época
zookeeper-series-sessions = Sesiones
zookeeper-series-expired = Vencidas
zookeeper-action-close-session = Cerrar la sesión
zookeeper-promise-linearizable = Un servidor responde con su propio estado, que puede ir atrasado.
zookeeper-promise-linearizable-synced = Tras un sync, un servidor sabe lo que su líder había comprometido; pero también responde un líder depuesto que aún no lo sabe.
zookeeper-promise-linearizable-written = Una lectura ve todas las escrituras confirmadas antes de que empezara: tiene un lugar entre ellas.
zookeeper-promise-linearizable-writes = Todas las escrituras tienen un mismo orden, que coincide con el tiempo real.
zookeeper-promise-one-holder = Quien tiene un lock y queda aislado no puede saber que su sesión ha vencido, y que el lock lo tiene otro.
zookeeper-promise-sequential = Un cliente ve todas las escrituras en su orden y nunca vuelve atrás, pregunte al servidor que pregunte.

role-looking = Buscando líder
role-lock-holder = Tiene el lock
role-waiting = Espera el lock
role-away = Sin conexión
zk-looks = busca un líder: vuelta { $round }
zk-elected = fue elegido con { $votes ->
    [one] { $votes } voto
   *[other] { $votes } votos
 }, y prepara una época nueva
zk-follows = sigue a { $leader }
zk-leads = lidera la época { $epoch }: { $servers ->
    [one] { $servers } servidor tiene
   *[other] { $servers } servidores tienen
 } su historia
zk-stops-leading = deja de liderar la época { $epoch }
zk-no-followers = se rinde: ningún quórum se sincronizó dentro del límite
zk-no-quorum = se rinde: solo { $count ->
    [one] queda { $count } seguidor
   *[other] quedan { $count } seguidores
 }
zk-behind = se rinde: { $follower } tiene una historia posterior
zk-lost-leader = perdió su conexión con { $leader }
zk-leader-silent = da a { $leader } por perdido: no se oyó nada dentro del límite
zk-refuses-epoch = rechazó la época { $epoch }: ya había aceptado { $accepted }
zk-truncates = descarta { $count ->
    [one] { $count } transacción
   *[other] { $count } transacciones
 } que { $leader } no tiene
zk-crosses = envía a { $follower } su estado entero: ese servidor tiene transacciones de la época { $epoch } que no están aquí, y ningún log se recorta a través de épocas
zk-snapshot = recibió un snapshot hasta la transacción { $count } de la época { $epoch }
zk-refuses-client = rechazó a { $client }, que ha visto más que este servidor
zk-expires = da por vencida la sesión { $session } de { $owner }: no se oyó nada de ella durante su timeout
zk-told-expired = le dicen que su sesión { $session } ha vencido
zk-holds = tiene el lock con el hijo { $child }
zk-woken = lo despiertan: el hijo { $child } ya no está
zk-discovery = Descubrimiento: averigua qué época es nueva
zk-synchronisation = Sincronización: pone al día a sus seguidores
zk-broadcast = Difusión: propone lo que escriben los clientes
zk-committed = aplicado
zk-leader = líder
zk-accepted = época aceptada
zk-round = vuelta de elección
zk-vote = voto (época, zxid)
zk-last = última transacción
zk-truncated = transacciones descartadas
zk-sessions-here = sesiones aquí
zk-watches = watches puestos
zk-followers = seguidores
zk-znodes = znodes
zk-session-left = timeout de sesión
zk-events = eventos de watch
zk-held = tuvo el lock
zk-session = sesión
zk-server = servidor
zk-seen = zxid visto
zk-watched = observa al hijo
zk-expired-here = sesiones vencidas
invariant-session-order = imagen única del sistema
invariant-watch-order = orden de los eventos de watch
invariant-ephemeral = vida de los znodes efímeros
zk-breach-global = { zk-breach-global.headline }: { zk-breach-global.detail }
    .headline = Orden global de primarios roto
    .detail = { $node } entregó la transacción { $count } de la época { $epoch } después de una posterior
zk-breach-local = { zk-breach-local.headline }: { zk-breach-local.detail }
    .headline = Orden local de primarios roto
    .detail = { $node } entregó la transacción { $count } de la época { $epoch } sin la anterior
zk-breach-integrity = { zk-breach-integrity.headline }: { zk-breach-integrity.detail }
    .headline = Integridad rota
    .detail = { $node } entregó la transacción { $count } de la época { $epoch }, que ningún primario difundió así
zk-breach-order = { zk-breach-order.headline }: { zk-breach-order.detail }
    .headline = Orden total roto
    .detail = { $node } entregó la transacción { $count } de la época { $epoch } sin otra que los demás entregaron antes
zk-breach-agreement = { zk-breach-agreement.headline }: { zk-breach-agreement.detail }
    .headline = Acuerdo roto
    .detail = { $node } entregó la transacción { $count } de la época { $epoch }, y otro servidor algo distinto en su lugar
zk-breach-primary = { zk-breach-primary.headline }: { zk-breach-primary.detail }
    .headline = Integridad del primario rota
    .detail = el primario de la época { $primary } empezó sin haber entregado la transacción { $count } de la época { $epoch }
zk-breach-ephemeral = { zk-breach-ephemeral.headline }: { zk-breach-ephemeral.detail }
    .headline = Znodes efímeros rotos
    .detail = en { $node } el hijo { $child } no está tanto tiempo como su sesión
zk-breach-session = a { $node } le dieron un estado más viejo que el que había visto
zk-breach-watch = { $node } supo de un estado posterior antes de saber que el hijo { $child }, que observa, ya no está
zk-breach-served = { $node } respondió a un cliente con un estado más viejo que el que este había visto
chart-zk-sessions = Sesiones
members-zookeeper = ZooKeeper puede cambiar su conjunto de servidores; este modelo conserva el primero.

kind-close = Cierre
kind-notification = Notificación
kind-session-ping = Ping de sesión
kind-session-reply = Respuesta de sesión
kind-session-request = Petición de sesión
kind-watch-event = Evento del watch
zk-exits-disk-full = termina porque no puede escribir en el disco lleno; su supervisor lo reinicia en 5 s
