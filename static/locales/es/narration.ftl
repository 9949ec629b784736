service-serving = En servicio
service-degraded = Degradado
service-down = Caído
service-idle = Inactivo
service-waiting = En espera
service-starting = Arrancando
service-running = En marcha
service-stalled = Atascado
service-finished = Terminado
service-failed = Fallido
service-detail-latency = Las peticiones tardan unos { $median }
service-detail-instant = Las peticiones tardan menos de 1 ms
service-detail-quiet = Ninguna petición terminó en el último segundo
service-detail-starting = El primer líder aún no está listo
service-detail-never = Aún no ha tenido éxito ninguna petición
service-detail-waiting = Las solicitudes están retenidas
service-detail-failures = Último segundo: fallan { $lost } de { $all } solicitudes
service-detail-failures-in-period = Últimos { $period }: fallan { $lost } de { $all } solicitudes
service-detail-overdue = { $count ->
    [one] 1 petición va con retraso
   *[other] { $count } peticiones van con retraso
 }
service-lost-writes = { $count ->
    [one] Se perdió 1 escritura confirmada
   *[other] Se perdieron { $count } escrituras confirmadas
 }
why-client-cut-off = No hay comunicación entre { $node } y ningún servidor en marcha.
    .rule = Un cliente no distingue una red rota de un servidor caído. Espera o reintenta hasta que vence su timeout.
why-client-stranded = { $node } solo alcanza a { $reached }, y sus peticiones fallan o quedan sin respuesta.
    .rule = Un cliente solo puede usar los servidores que alcanza. Si sus peticiones necesitan otro, fallan hasta que la red se recupere, por bien que funcione el resto del sistema.
why-client-stopped = { $node } { $node-count ->
    [one] es un cliente y no envía peticiones mientras está detenido.
   *[other] son clientes y no envían peticiones mientras están detenidos.
 }
    .rule = Una petición que ya estaba en camino aún puede surtir efecto.
why-client-paused = { $node } { $node-count ->
    [one] es un cliente en pausa, así que no envía peticiones ni lee respuestas.
   *[other] son clientes en pausa, así que no envían peticiones ni leen respuestas.
 }
    .rule = Una petición abierta puede surtir efecto, pero solo termina cuando su cliente se reanuda.
why-clients-wait = Todos los clientes esperan una respuesta, como mucho hasta su timeout de { $limit }.
    .rule = Un cliente no distingue una petición perdida de una lenta. Solo envía la siguiente tras la respuesta o el timeout.
why-timeout-round-trip = Los clientes agotan su timeout a los { $timeout }, y una sola ida y vuelta al servidor más cercano ya tarda unos { $time }.
    .rule = Una petición puede requerir varias idas y vueltas, más el trabajo de los servidores. Si el timeout es más corto, falla aunque todos los servidores funcionen.
why-timeout-service = Los clientes agotan su timeout a los { $timeout }, y solo el tiempo de servicio de un servidor ya es de unos { $time }.
    .rule = Una petición puede requerir varias idas y vueltas, más el trabajo de los servidores. Si el timeout es más corto, falla aunque todos los servidores funcionen.
why-backlog = { $node } no da abasto: en su cola { $count ->
    [one] espera { $count } trabajo.
   *[other] esperan { $count } trabajos.
 }
    .rule = Si el trabajo llega más rápido de lo que un servidor lo completa, su cola crece y, con ella, la espera de cada tarea.
why-hot-key = { $key } es una clave caliente: recibe cerca del { $percent } % de las peticiones, y { $count } trabajos esperan en la cola de { $node }, que la almacena.
    .rule = El sharding reparte claves, no peticiones. Todas las peticiones de una clave van a los servidores que la almacenan, aunque a los demás les sobre capacidad.
why-loss = Se pierde el { $percent } % de los mensajes en los enlaces afectados.
    .rule = Nadie avisa al emisor de un mensaje perdido. Solo nota que no llega respuesta, y entonces lo reenvía o se rinde.
why-latency = Cada mensaje en los enlaces afectados tarda { $delay } más.
    .rule = Los retrasos de los mensajes sucesivos se suman. Un timeout no distingue una respuesta tardía de ninguna.
why-fault-no-work = { $node } no ha necesitado tiempo de CPU desde que se ralentizó.
    .rule = La ralentización solo multiplica el tiempo de procesamiento. No afecta a los temporizadores, los discos ni la red.
why-fault-little-work = Ralentizar { $node } apenas se nota: solo añade { $delay } a una tarea media de { $demand }.
    .rule = Solo se multiplica el tiempo de procesamiento, que sigue siendo pequeño frente a la latencia de la red. Prueba un factor mayor.
why-fault-slow = { $node } va lento: una tarea media de { $demand } tarda ahora { $delay } más.
    .rule = La ralentización multiplica el tiempo de procesamiento. Cada tarea retrasa además las que esperan detrás.
why-fault-no-writes = { $node } no ha escrito nada en su disco, así que no nota el fallo.
    .rule = Un disco atascado o lleno solo afecta a las escrituras.
why-fault-disk = { $node } sigue funcionando, aunque no puede guardar nada en su disco.
    .rule = Un disco atascado o lleno solo detiene el trabajo que tiene que esperar a una escritura.
why-fault-clock = El reloj de { $node } tiene un error de { $error }.
    .rule = Eso solo afecta a las marcas de tiempo que lee. Los temporizadores usan el reloj monótono, así que vencen igual que antes.
why-fault-drift = El reloj de { $node } deriva y ya tiene un error de { $error }.
    .rule = Sus temporizadores van al mismo ritmo erróneo. Eso solo importa si el error supera el margen de un timeout o de un lease.
why-fault-unused-links = Aún no se ha perdido ningún mensaje, porque ninguno ha necesitado un enlace mientras estaba cortado.
    .rule = Un nodo solo nota un enlace cortado cuando no llega un mensaje que espera.
why-fault-no-loss = Aún no se ha perdido ningún mensaje, porque pocos o ninguno han usado los enlaces afectados.
    .rule = Cada mensaje se pierde al azar, así que un enlace con poco tráfico puede pasar mucho tiempo sin pérdidas.
why-fault-one-key = Los clientes ya usan una sola clave, así que el fallo no cambia nada.
    .rule = El fallo desvía peticiones de las demás claves a una sola. No añade peticiones.
why-fault-hot-key = Al menos el { $percent } % de las peticiones va ahora a una sola clave.
    .rule = Eso solo importa si las peticiones a la misma clave entran en conflicto o si solo algunos servidores la atienden.
why-fault-bandwidth = Cada enlace afectado transmite como máximo { $limit } B/s.
    .rule = Un mensaje tarda más cuanto mayor es, y espera a que el enlace haya enviado los anteriores.
why-fault-duplicates = Cualquier datagrama de los enlaces afectados puede llegar dos veces.
    .rule = Un duplicado no hace daño si el receptor lo reconoce o si procesarlo otra vez no cambia nada.
why-fault-reordering = Cualquier datagrama de los enlaces afectados puede retrasarse.
    .rule = El orden solo cambia si lo adelanta un mensaje posterior del mismo enlace.
why-planted-bug = Esta ejecución tiene el error intencionado «{ $bug }», así que el sistema incumple una de sus propias reglas.
why-switch = { $state ->
    [true] activado
   *[false] desactivado
 }
why-time-left = espera { $left } más
caption-at = En { $time }:
caption-what-happened = Qué pasó
caption-setting = Cambiar «{ $name }»
