service-serving = En servicio
service-degraded = Degradado
service-down = Caído
service-idle = Inactivo
service-starting = Arrancando
service-running = En marcha
service-stalled = Atascado
service-finished = Terminado
service-failed = Fallido
service-detail-latency = Las peticiones tardan unos { $median }
service-detail-instant = Las peticiones tardan menos de 1 ms
service-detail-quiet = Ninguna petición terminó en el último segundo
service-detail-starting = El primer líder aún no está listo
service-detail-silent = Ninguna petición con éxito desde hace { $time }
service-detail-never = Aún no ha tenido éxito ninguna petición
service-detail-failures = Último segundo: fallan { $lost } de { $all }
service-detail-failures-in-period = Últimos { $period }: fallan { $lost } de { $all }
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
why-backlog = { $node } no da abasto: en su cola { $count ->
    [one] espera { $count } trabajo.
   *[other] esperan { $count } trabajos.
 }
    .rule = Si el trabajo llega más rápido de lo que un servidor lo completa, su cola crece y cada petición espera más.
why-loss = Se pierde el { $percent } % de los mensajes en los enlaces afectados.
    .rule = Nadie avisa al emisor de un mensaje perdido. Solo nota que no llega respuesta, y entonces lo reenvía o se rinde.
why-latency = Cada mensaje en los enlaces afectados tarda { $delay } más.
    .rule = Los retrasos de los mensajes sucesivos se suman. Un timeout no distingue una respuesta tardía de ninguna.
why-planted-bug = Esta ejecución tiene el error intencionado «{ $bug }», así que el sistema incumple una de sus propias reglas.
why-switch = { $state ->
    [true] activado
   *[false] desactivado
 }
why-time-left = quedan { $left }
caption-at = En { $time }:
caption-what-happened = Qué pasó
caption-setting = Cambiar «{ $name }»
