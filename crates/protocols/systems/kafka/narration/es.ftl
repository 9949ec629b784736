## Standing rules

why-kafka-rule-all = El líder de una partición confirma una escritura cuando la tienen todas las réplicas sincronizadas (ISR).
    .rule = Si un líder no envía heartbeats durante { $timeout }, el controlador elige otra réplica sincronizada, si la hay.
why-kafka-rule-leader = El líder de una partición confirma una escritura sin esperar a sus seguidores.
    .rule = Los consumidores solo ven un registro cuando lo tienen todas las réplicas sincronizadas (ISR). Un broker que calla { $timeout } queda excluido.
why-kafka-rule-none = Los productores envían cada registro al líder de la partición y no esperan respuesta.
    .rule = Nunca saben si ha llegado. Un broker que no envía heartbeats al controlador durante { $timeout } queda excluido.

## Partitions and brokers

why-kafka-session = El controlador espera a que caduque la sesión de { $awaited }: { $elapsed } de { $limit }.
    .past = El controlador esperó a que caducara la sesión de { $awaited }.
    .badge = excluye a { $awaited } en { $left }
    .rule = { $case ->
        [leader] No distingue un broker caído de uno lento, así que solo elige un nuevo líder tras { $limit } sin heartbeats.
        [follower] Con acks=all, las escrituras esperan a todas las réplicas sincronizadas (ISR). Tras { $limit } sin heartbeats, { $awaited } sale del ISR.
        [watermark] Los consumidores solo ven un registro cuando lo tienen todas las réplicas sincronizadas (ISR), así que esperan a que { $awaited } salga del ISR.
        [restarted] { $awaited } se ha reiniciado, pero su nuevo proceso solo puede registrarse cuando el anterior lleve { $limit } sin enviar heartbeats.
       *[other] No distingue un broker caído de uno lento, así que solo lo excluye tras { $limit } sin heartbeats.
    }
why-kafka-silent-follower = { $node-count ->
    [one] El líder { $node } espera a su seguidor { $awaited }, que aún cuenta como sincronizado.
   *[other] Los líderes { $node } esperan a su seguidor { $awaited }, que aún cuenta como sincronizado.
 }
    .rule = Con acks=all, un líder solo confirma una escritura cuando la tienen todas las réplicas sincronizadas (ISR).
why-kafka-lag = { $node } espera a que su seguidor { $awaited } se ponga al día en { $partition }: { $elapsed } de { $limit }.
    .past = { $node } esperó a que su seguidor { $awaited } se pusiera al día en { $partition }.
    .rule = Un commit necesita todas las réplicas sincronizadas. El controlador aún oye a { $awaited }, así que solo lo saca la revisión del líder, cada { $check }.
why-kafka-min-isr = { $node } rechaza escrituras en { $partition } porque solo hay { $have ->
    [one] una réplica sincronizada
   *[other] { $have } réplicas sincronizadas
 } y el mínimo es { $need }.
    .badge = { $have } al día, necesita { $need }
    .rule = Con acks=all, un líder rechaza una escritura antes que guardarla en menos de { $need } brokers. Espera a { $awaited }.
why-kafka-min-isr-hidden = { $node } no hace commit en { $partition } porque solo hay { $have ->
    [one] una réplica sincronizada
   *[other] { $have } réplicas sincronizadas
 } y el mínimo es { $need }.
    .badge = { $have } al día, necesita { $need }
    .rule = Sin acks=all, sigue aceptando escrituras. Pero los consumidores no las ven hasta que haya { $need } réplicas sincronizadas.
why-kafka-leaderless = { $partition } no tiene líder y espera a que vuelva { $awaited-count ->
    [one] { $awaited }
   *[other] uno de los brokers { $awaited }
 }.
    .rule = { $unclean ->
        [on] La elección unclean deja liderar a cualquier réplica, pero todas las réplicas de esta partición están excluidas.
       *[off] Solo puede liderar una de las últimas réplicas sincronizadas, porque a cualquier otra podrían faltarle registros confirmados.
    }
why-kafka-stalled-takeover = { $node } ha sido elegido líder de { $partition }, pero no puede empezar porque su disco no hace sync.
    .rule = Un nuevo líder guarda primero su época en disco. Sus heartbeats continúan, así que el controlador no lo sustituye.
why-kafka-reduced-isr = { $node } lidera { $partition } sin { $awaited }: { $have } de { $total } réplicas sincronizadas, con un mínimo de { $need }.
    .rule = Un registro tiene commit cuando lo tienen las réplicas sincronizadas (ISR). Una réplica vuelve al ISR cuando regresa y se pone al día.
why-kafka-slow-leader = { $node } { $node-count ->
    [one] va lento, pero sigue siendo líder de partición.
   *[other] van lentos, pero siguen siendo líderes de partición.
 }
    .rule = Toda escritura pasa por el líder de su partición. El controlador solo sustituye a un líder lento tras { $value } sin heartbeats.
why-kafka-slow-broker = { $node } { $node-count ->
    [one] va lento, pero sigue
   *[other] van lentos, pero siguen
 } entre las réplicas sincronizadas (ISR).
    .rule = Un commit espera al miembro más lento del ISR. Un seguidor solo sale cuando lleva { $value } atrasado.
why-kafka-stalled-broker = Los syncs a disco de { $node } no terminan, pero las escrituras no los esperan.
    .rule = Kafka confía en la replicación, no en fsync. Los brokers añaden los registros a la caché de páginas, que en este modelo nunca se llena.

## Controllers

why-kafka-awaits-majority = No se puede sustituir a { $broker } porque los controladores no tienen mayoría: { $have } de { $total }, y necesitan { $need }.
    .rule = Elegir un líder o reducir las réplicas sincronizadas cambia los metadatos, y una mayoría de los controladores debe guardarlo.
why-kafka-awaits-controller = No se puede sustituir a { $broker } hasta que se elija un controlador activo.
    .rule = Solo el controlador activo excluye brokers y elige líderes. Uno nuevo reinicia el timeout de sesión de cada broker.
why-kafka-no-majority = Los controladores no tienen mayoría: { $have } de { $total } operativos y conectados, y necesitan { $need }.
    .rule = Las escrituras no pasan por los controladores, así que los líderes actuales siguen. Pero no se puede sustituir a un broker que falle.
why-kafka-controller-election = Ningún controlador activo tiene mayoría, así que los controladores deben elegir uno nuevo.
    .rule = Empiezan cuando lleva { $timeout } en silencio (controller.quorum.fetch.timeout.ms). Las escrituras no pasan por los controladores.
why-kafka-controller-missing = { $node } funciona sin { $awaited } porque { $have } de los { $total } controladores son mayoría.
    .rule = Un cambio de metadatos necesita { $need } controladores que lo guarden en disco. Las escrituras no pasan por los controladores.
why-kafka-slow-controller = { $node } { $node-count ->
    [one] va lento
   *[other] van lentos
 }, pero las escrituras no pasan por los controladores.
    .rule = Los controladores solo vigilan los heartbeats y cambian los metadatos. Productores y consumidores hablan con los brokers.

## Producers and consumers

why-kafka-request = { $node } aún espera una respuesta de { $awaited }, que ha sido excluido: { $elapsed } de { $limit }.
    .past = { $node } siguió esperando una respuesta de { $awaited }, que había sido excluido.
    .badge = abandona a { $awaited } en { $left }
    .rule = Un productor solo busca otro líder tras un error, una conexión cerrada o { $limit } sin respuesta (request.timeout.ms).
why-kafka-stale-metadata = { $node } aún no sabe que ahora { $leader } lidera { $partition }.
    .rule = Un productor recuerda el líder de cada partición. Tras un error, pide metadatos nuevos a los brokers, uno por uno, y reintenta.
why-kafka-unreachable-leader = { $node } no alcanza a { $leader }, el líder de { $partition }.
    .rule = Solo el líder acepta escrituras. El controlador lo sustituye si cesan sus heartbeats, pero no si un productor no lo alcanza.
why-kafka-old-leader = { $awaited } sigue confirmando escrituras de { $node } en { $partition }, aunque ahora el líder es { $leader }.
    .rule = No sabe nada de la elección, y acks=1 no necesita seguidores. Cuando se entere, truncará esos registros.
why-kafka-blind-producer = { $node } sigue enviando sus registros de { $partition } a { $awaited }, aunque ahora el líder es { $leader }.
    .rule = Con acks=0, ninguna respuesta avisa al productor de que sus registros se pierden.
why-kafka-fetch = { $node } no recibe registros de { $awaited }, que no responde a sus fetches.
    .rule = Un consumidor lee del líder que conoce, y busca otro tras { $timeout } sin respuesta (request.timeout.ms).
why-kafka-consumer-gone = { $node } ha dejado de leer, y ningún otro consumidor asume sus particiones.
    .rule = Las particiones asignadas a mano nunca se mueven. Sus registros esperan en el log, y los productores no esperan a los consumidores.
why-kafka-consumer-full = { $node } no puede guardar lo que procesa, así que reintenta los mismos registros.
    .rule = No vuelve a hacer poll hasta procesarlos. Los registros nuevos esperan en el log, y los productores no esperan a los consumidores.
why-kafka-slow-consumer = { $node } va lento, así que los registros esperan más en el log antes de procesarse.
    .rule = Un consumidor lee a su propio ritmo. Su retraso puede crecer, pero los productores no esperan a los consumidores.
why-kafka-member-session = El coordinador del grupo espera a que caduque la sesión de { $awaited }: { $elapsed } de { $limit }.
    .past = El coordinador del grupo esperó a que caducara la sesión de { $awaited }.
    .badge = expulsa a { $awaited } en { $left }
    .rule = { $case ->
        [restarted] { $awaited } se ha reiniciado como un miembro nuevo, pero su proceso anterior conserva sus particiones hasta que caduque esa sesión.
       *[silent] Un miembro conserva sus particiones hasta llevar { $limit } sin enviar heartbeats, así que ningún otro consumidor las lee.
    }
why-kafka-member-gone = { $node } ha dejado de leer, pero los productores no esperan a los consumidores.
    .rule = Un rebalanceo da sus particiones a los miembros restantes, si los hay. Hasta entonces, los registros esperan en el log.
why-kafka-rebalance = El rebalanceo del grupo espera la reincorporación de { $node }.
    .rule = { $protocol ->
        [eager] En un rebalanceo eager, cada miembro cede todas sus particiones y no recibe ninguna hasta que todos se reincorporan.
       *[cooperative] En un rebalanceo cooperativo, los miembros siguen leyendo, pero ninguna partición se mueve hasta que todos se reincorporan.
    }
why-kafka-open-transaction = El coordinador espera el timeout de la transacción abierta de { $awaited }: { $elapsed } de { $limit }.
    .past = El coordinador esperó el timeout de la transacción abierta de { $awaited }.
    .rule = Un lector con read_committed se detiene en la primera transacción abierta, así que también se retienen los resultados posteriores de esa partición.
why-kafka-reader = Los resultados pueden acumularse para { $node }, pero ningún otro nodo espera a un lector.
    .rule = Los resultados se quedan en su topic, y cada lector los lee a su propio ritmo.

## Decisions

why-kafka-fences = El controlador excluye a { $node } (fencing) tras { $timeout } sin heartbeats.
    .rule = Un broker excluido no puede liderar ni contar como sincronizado, así que otras réplicas sincronizadas, si las hay, asumen sus particiones.
why-kafka-leads = { $clean ->
    [yes] { $node } está sincronizado, así que pasa a ser el líder de { $partition }.
   *[unknown] { $node } pasa a ser el líder de { $partition }, y ahora su log es el que cuenta.
 }
    .rule = { $clean ->
        [yes] El controlador elige una réplica sincronizada hasta el último commit, así que el nuevo líder ha recibido todos los registros con commit.
       *[unknown] Sin réplicas sincronizadas, puede liderar el último líder o, con elección unclean, cualquier réplica. Los registros que le falten se pierden.
    }
    .phase = Elección del líder
why-kafka-reroutes = { $node } actualiza sus metadatos y reintenta en { $leader }, que ahora lidera { $partition }.
    .rule = Un productor conserva cada registro y reintenta hasta que un líder lo confirma o se le acaba el tiempo.
why-kafka-shrinks =
    .rule = Un seguidor que lleva { $value } sin ponerse al día sale de las réplicas sincronizadas (ISR) cuando el controlador lo acepta.
why-kafka-expands =
    .rule = Un seguidor vuelve a las réplicas sincronizadas (ISR) cuando tiene todos los registros con commit. Desde entonces, los commits lo esperan.
why-kafka-stands =
    .rule = Un controlador que no recibe respuesta durante { $timeout } pide votos (controller.quorum.fetch.timeout.ms). Necesita una mayoría.
why-kafka-active =
    .rule = Lo ha votado una mayoría de los controladores. Da a cada broker un timeout de sesión completo para enviar un heartbeat.
    .phase = Elección del controlador
why-kafka-inactive = { $node } deja de ser el controlador activo.
    .rule = Un controlador activo renuncia si ve una época mayor o si ya no hay una mayoría que lea su log de metadatos.
why-kafka-follows =
    .rule = Cada cambio de líder incrementa la época del líder. Un broker que ve una época mayor deja de aceptar escrituras.
why-kafka-disk-full =
    .rule = Kafka se detiene si no puede escribir en su único directorio de logs. Cada reinicio falla hasta que haya espacio.
why-kafka-duplicate =
    .rule = El controlador no distingue un reinicio de un segundo broker con el mismo ID, así que antes debe caducar la sesión anterior.
why-kafka-unfences =
    .rule = Un broker readmitido puede volver a liderar, y regresa al ISR de cada partición cuando se pone al día.
why-kafka-elects-blank =
    .rule = Sin réplicas sincronizadas, el controlador recurre a una a la que pueden faltarle registros. Los seguidores truncan su log para igualarla.
    .phase = Elección del líder
why-kafka-truncates =
    .rule = Manda el log del líder. Un seguidor usa las épocas del líder para ver dónde divergen los logs, y descarta todo lo posterior.
why-kafka-vanished =
    .rule = Los consumidores solo leen registros con commit, pero una elección unclean, un corte de luz o un disco perdido aún pueden borrarlos.
why-kafka-rebalances =
    .rule = Cuando un miembro entra o sale, todos se reincorporan al grupo para que las particiones puedan asignarse de nuevo.
    .phase = Rebalanceo
why-kafka-expels =
    .rule = Tras { $value } sin heartbeats, un miembro pierde sus particiones. El siguiente consumidor empieza en los offsets confirmados.
why-kafka-expels-dead =
    .rule = Sin group.instance.id, un consumidor reiniciado es un miembro nuevo, así que sus particiones anteriores solo se liberan tras { $value } sin heartbeats.
why-kafka-resumes =
    .rule = Un consumidor empieza en el offset confirmado de su grupo, así que lo procesado después de ese commit se procesa otra vez.
why-kafka-slow =
    .rule = Los heartbeats solo indican que el proceso vive. Un consumidor que no hace poll durante { $value } se considera atascado.
why-kafka-refused =
    .rule = Solo un miembro de la generación actual puede hacer commit de offsets, así que el nuevo dueño de la partición repite esos registros.
why-kafka-fenced =
    .rule = Abortar incrementa la época del productor, y los brokers rechazan las épocas anteriores, así que un zombi no puede hacer commit.
why-kafka-refuses-timeout =
    .rule = Una transacción abierta retiene a los lectores con read_committed, así que los brokers limitan cuánto puede durar.
why-kafka-aborts =
    .rule = Una transacción que sigue abierta tras { $value } se aborta, para que los lectores con read_committed puedan avanzar.
why-kafka-aborts-sink =
    .rule = Una transacción que sigue abierta tras { $value } se aborta, y los lectores con read_committed omiten sus registros.

## Risks

why-kafka-risk-acks = Los productores dan un registro por escrito antes de que lo tengan los seguidores.
    .rule = Si el líder falla antes, lo releva una réplica sin el registro, y el productor nunca lo reenvía.
why-kafka-risk-unclean = Una réplica desincronizada puede pasar a ser el líder.
    .rule = Entonces manda su log, y los registros que le faltan se pierden, aunque se hubieran confirmado o leído.
why-kafka-risk-retries = El líder no distingue el reintento de un productor de un registro nuevo.
    .rule = Solo un productor idempotente con acks=all numera sus registros. Si no, un reintento puede duplicarlos o reordenarlos.
why-kafka-risk-results = Un consumidor escribe sus resultados y hace commit de sus offsets en dos pasos separados.
    .rule = Si falla entre ambos, el siguiente consumidor repite u omite esos registros.
why-kafka-risk-isolation = Los lectores reciben resultados antes del commit de su transacción.
    .rule = Con read_uncommitted, también leen los resultados de transacciones que luego se abortan.
why-kafka-risk-markers = El marcador de commit de una transacción llega a cada partición por separado.
    .rule = Por eso un lector puede ver sus resultados en una partición antes que en otra.
why-kafka-risk-page-cache = Un registro tiene commit cuando las réplicas sincronizadas lo tienen en memoria, sin fsync.
    .rule = Se pierde si todas se quedan sin corriente o sin disco. Las réplicas sincronizadas pueden reducirse al mínimo configurado de { $value }.

## Trade-offs

tradeoff-kafka-session =
    .lower = Ahora basta una pausa de más de { $value } para provocar un failover.
    .higher = Tras una caída, las particiones esperan hasta { $value } a un nuevo líder.
tradeoff-kafka-lag =
    .lower = Ahora un seguidor que se atrasa más de { $value } sale del ISR, y quedan menos copias.
    .higher = Un seguidor lento puede retrasar los commits más tiempo antes de salir del ISR.
tradeoff-kafka-member-session =
    .lower = Ahora un consumidor que se pausa más de { $value } provoca un rebalanceo.
    .higher = Las particiones de un consumidor caído se quedan sin leer hasta { $value }.
tradeoff-kafka-poll-interval =
    .lower = Ahora un consumidor que tarda más de { $value } en un lote provoca un rebalanceo.
    .higher = Un consumidor atascado conserva sus particiones hasta { $value }.
tradeoff-kafka-max-poll =
    .lower = Los consumidores necesitan más polls para el mismo número de registros.
    .higher = Un lote tarda más en procesarse, y tras una caída se procesan otra vez más registros.
tradeoff-kafka-transaction =
    .lower = También puede abortarse una transacción sana que tarde más de { $value }.
    .higher = Una transacción abandonada retiene a los lectores con read_committed hasta { $value }.
tradeoff-kafka-transaction-max =
    .higher = Una transacción abandonada retiene a los lectores con read_committed hasta { $value }.
tradeoff-kafka-acks = Las escrituras pueden perderse, duplicarse o reordenarse.
    .all = Cada escritura espera a la réplica sincronizada más lenta.
tradeoff-kafka-linger =
    .lower = Los productores envían lotes más pequeños y, por tanto, más peticiones.
    .higher = Cada registro espera hasta { $value } antes de enviarse.
tradeoff-kafka-min-insync =
    .lower = Las escrituras confirmadas tienen menos copias, así que bastan menos fallos para perderlas.
    .higher = Una partición rechaza las escrituras mientras haya menos de { $value } réplicas sincronizadas.
tradeoff-kafka-transaction-min-insync =
    .lower = El estado de las transacciones tiene menos copias, así que bastan menos fallos para perderlo.
tradeoff-kafka-replication =
    .lower = Las escrituras confirmadas tienen menos copias, así que bastan menos fallos para perderlas.
    .higher = Cada registro consume disco y tráfico de red en más brokers.
tradeoff-kafka-unclean =
    .on = Al nuevo líder pueden faltarle registros confirmados, que entonces se pierden.
    .off = Una partición queda fuera de servicio hasta que vuelva una réplica que estaba sincronizada.
tradeoff-kafka-controllers =
    .higher = Hacen falta { $value } controladores, y cada cambio de metadatos espera a su mayoría.
    .lower = Un quórum más pequeño tiene menos copias de los metadatos.
tradeoff-kafka-idempotence =
    .on = Las escrituras esperan a todas las réplicas sincronizadas, y un productor reintenta los lotes de uno en uno.
tradeoff-kafka-commits =
    .transaction = Cada lote de resultados necesita varios viajes de ida y vuelta más para su commit.
tradeoff-kafka-isolation =
    .read_committed = Los lectores esperan detrás de la transacción abierta más antigua.
tradeoff-kafka-write-back =
    .lower = Los discos trabajan más, y los registros más recientes siguen estando solo en memoria.
    .higher = Un corte de luz hace perder más registros.
tradeoff-kafka-sharing =
    .cooperative = Una partición que se mueve necesita dos rebalanceos, y sus registros sin commit pueden procesarse otra vez.
