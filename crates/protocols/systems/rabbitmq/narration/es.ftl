## Standing rules

why-rabbitmq-rule-quorum = Una quorum queue confirma un mensaje cuando una mayoría de sus réplicas lo tiene en disco.
    .rule = La cola conserva cada mensaje hasta que un consumidor lo confirma, y lo entrega de nuevo si se cierra la conexión de ese consumidor.
why-rabbitmq-rule-classic = Una classic queue vive en un solo broker, que confirma los mensajes sin fsync.
    .rule = Los demás brokers solo le reenvían mensajes. La cola conserva cada mensaje hasta que un consumidor lo confirma.

## Waits

why-rabbitmq-detector = El líder { $awaited } calla, pero los seguidores no lo comprobarán hasta dentro de { $left }.
    .past = Los seguidores no notaron el silencio de { $awaited } antes de su siguiente revisión de los heartbeats.
    .badge = revisa a { $awaited } en { $left }
    .rule = Una conexión cerrada se nota al instante, pero el silencio solo lo nota un detector de fallos que actúa cada { $limit } (poll_interval).
why-rabbitmq-disk-check = El disco de { $node } está lleno, pero no habrá alarma antes de la próxima revisión, en { $left }.
    .past = El disco de { $node } estaba lleno, pero el broker aún no había revisado su espacio libre.
    .rule = Un broker que tenía mucho espacio solo revisa su disco cada { $limit }. Entonces una alarma bloquea a los publicadores de todos los brokers.
why-rabbitmq-disk-alarm = Los publicadores están bloqueados porque { $node } ha activado la alarma de disco.
    .rule = Todo broker que se entera de la alarma de un broker deja de leer las conexiones de publicación, aunque él tenga espacio.
why-rabbitmq-stale-alarm = { $node } vuelve a tener espacio, pero su alarma bloquea a los publicadores durante { $left } más.
    .past = { $node } volvía a tener espacio, pero su alarma siguió bloqueando a los publicadores hasta la siguiente revisión.
    .badge = revisa el disco en { $left }
    .rule = Una alarma solo cesa en una revisión del disco, y durante una alarma el broker lo revisa cada { $limit }.
why-rabbitmq-memory-alarm = Los publicadores están bloqueados porque { $node } ha activado la alarma de memoria.
    .rule = Cesa cuando los consumidores confirman suficientes mensajes. También se bloquean las confirmaciones de una conexión que además publica.
why-rabbitmq-host-down = La cola no está disponible porque solo existe en { $host }, que no la está atendiendo.
    .rule = Una classic queue no tiene réplicas, así que ningún otro broker puede tomar el relevo.
why-rabbitmq-host-full = { $host } no puede guardar mensajes persistentes porque su disco está lleno.
    .rule = Una classic queue escribe cada mensaje persistente antes de confirmarlo. En este modelo, si esa escritura falla, se cae todo el broker.
why-rabbitmq-host-slow = { $host } va lento, y todos los mensajes pasan por él.
    .rule = Una classic queue no tiene réplicas que puedan relevarla. Si no da abasto, el control de flujo frena a los publicadores.
why-rabbitmq-host-stalled = { $host } no puede hacer sync a disco, pero sigue confirmando mensajes.
    .rule = Una classic queue nunca espera un fsync, así que un corte de luz haría perder estos mensajes.
why-rabbitmq-forwarder = La cola no depende de { $node } porque solo existe en { $host }.
    .rule = Los demás brokers solo reenvían mensajes, así que un fallo en uno solo afecta a los clientes conectados a él.
why-rabbitmq-forwarder-cut = { $node } no alcanza a { $host }, que aloja la cola.
    .rule = No puede confirmar mensajes por sí solo. Tras { $timeout } de silencio (net_ticktime), da a { $host } por caído y los rechaza.
why-rabbitmq-mnesia = { $node } vuelve a alcanzar a { $host }, pero aún lo da por caído y rechaza los mensajes.
    .rule = Con Mnesia, dos brokers que han perdido el contacto siguen separados hasta que uno de ellos se reinicia.
why-rabbitmq-consumer-silent = La cola ha asignado { $count ->
    [one] un mensaje
   *[other] { $count } mensajes
 } al consumidor { $awaited }, y no le llega ninguna confirmación.
    .rule = Sigue asignándole mensajes, hasta el límite de prefetch, mientras no sepa que el consumidor o su broker ha desaparecido.
why-rabbitmq-consumer-away = { $node } espera antes de devolver a la cola los mensajes del consumidor { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } retuvo los mensajes que había entregado a { $awaited } a través de { $broker }.
    .badge = reencola en { $left }
    .rule = Ha perdido el contacto con { $broker }, el broker que los entregó, así que no sabe si { $awaited } aún los está procesando.
why-rabbitmq-reconnect = { $node } ha perdido su conexión y espera para reconectarse: { $elapsed } de { $limit }.
    .past = { $node } había perdido su conexión y esperó para reconectarse.
    .badge = se reconecta en { $left }
    .rule = Descarta los mensajes que había recibido por adelantado. La cola los entrega de nuevo porque nunca se confirmaron.
why-rabbitmq-consumer-gone = { $node } ha dejado de consumir, pero los publicadores no esperan a los consumidores.
    .rule = Cuando una conexión se cierra, sus mensajes sin confirmar vuelven a la cola y pasan a los demás consumidores, si los hay.
why-rabbitmq-slow-consumer = { $node } va lento, pero la cola sigue enviándole mensajes hasta su límite de prefetch.
    .rule = Los consumidores reciben mensajes por turnos. Un mensaje ya enviado espera a su consumidor, aunque otro esté libre.

## Decisions

why-rabbitmq-full =
    .rule = Un broker con demasiados mensajes detiene a todos los publicadores para que los consumidores puedan vaciar la cola.
why-rabbitmq-disk-full =
    .rule = Un broker con poco espacio en disco detiene a los publicadores de todo el clúster. Las conexiones que solo consumen siguen abiertas.
why-rabbitmq-room =
    .rule = Cuando ningún broker tiene una alarma, los brokers vuelven a leer las conexiones bloqueadas.
why-rabbitmq-disk-room =
    .rule = Una revisión ha encontrado espacio suficiente. Cuando ningún broker tiene una alarma, se vuelven a leer las conexiones bloqueadas.
why-rabbitmq-pauses =
    .rule = Con pause_minority, un broker en minoría deja de atender a los clientes, para que solo un lado de la partición haga cambios.
why-rabbitmq-rejoins =
    .rule = Un reinicio termina una partición de Mnesia. Si el broker aloja la classic queue, el reinicio descarta sus mensajes transitorios.
why-rabbitmq-crashes =
    .rule = Una conexión cerrada cuenta como entrega fallida de todos sus mensajes. Solo una quorum queue limita cuántas veces puede ocurrir.
why-rabbitmq-cancelled =
    .rule = La cola recupera los mensajes que pasan demasiado tiempo sin confirmar, o cuyo consumidor tiene un broker que sigue inaccesible.
why-rabbitmq-reloads =
    .rule = Una classic queue no tiene réplicas de las que copiar. Solo vuelven los mensajes persistentes que sigan en este disco.
why-rabbitmq-write-failed =
    .rule = Una classic queue debe escribir un mensaje persistente antes de confirmarlo. En este modelo, una escritura fallida detiene todo el broker.

## Risks

why-rabbitmq-risk-redelivery = RabbitMQ entrega cada mensaje al menos una vez.
    .rule = Si falta una confirmación, la cola o el publicador envía el mensaje otra vez, quizá después de otros más nuevos.
why-rabbitmq-risk-dropped = La cola abandona un mensaje que se rechaza o que supera el límite de entregas.
    .rule = Solo la estrategia at-least-once, en una quorum queue, conserva el mensaje hasta que otra cola lo confirma.
why-rabbitmq-risk-disks = Una quorum queue supone que cada broker conserva lo que ha guardado en disco.
    .rule = En este modelo, un broker que ha perdido su disco vuelve con voto, y puede ayudar a elegir un líder al que le faltan mensajes confirmados.
why-rabbitmq-risk-no-fsync = Una classic queue solo tiene una copia de cada mensaje, y lo confirma sin fsync.
    .rule = Por eso un corte de luz o un disco perdido en ese broker hace perder mensajes confirmados.
why-rabbitmq-risk-transient = Una classic queue solo guarda los mensajes transitorios en memoria.
    .rule = Se pierden con cualquier reinicio de su broker, aunque estuvieran confirmados.

## Trade-offs

tradeoff-rabbitmq-delivery-mode =
    .transient = Se renuncia a la durabilidad: los mensajes solo están en la memoria de un broker y se pierden con cualquier reinicio.
    .persistent = Cada mensaje se escribe en disco, y un corte de luz aún puede hacer perder los más recientes.
tradeoff-rabbitmq-kind =
    .quorum = Cada confirmación espera un fsync en una mayoría de las réplicas.
    .classic = Una cola clásica no tiene réplicas, así que deja de estar disponible cuando su broker no lo está.
tradeoff-rabbitmq-letters =
    .at_least_once = Las dead letters ocupan espacio en la cola original hasta que la cola de dead letters las confirma.
tradeoff-rabbitmq-memory =
    .higher = Los brokers necesitan más memoria, y una cola que no deja de crecer solo activa la alarma más tarde.
    .off = Sin alarma, una cola que no deja de crecer agota la memoria de los brokers.
    .lower = Los publicadores se bloquean con menos mensajes pendientes.
tradeoff-rabbitmq-disk-free-limit =
    .lower = Un broker tiene menos reserva, así que su disco puede llenarse antes de que la alarma bloquee a los publicadores.
    .higher = Los publicadores se bloquean cuando aún queda más espacio libre.
tradeoff-rabbitmq-answers =
    .own = Cada consumidor necesita una segunda conexión, y sus respuestas siguen esperando durante una alarma.
tradeoff-rabbitmq-partitions =
    .khepri = Declarar o cambiar una cola necesita una mayoría de los brokers.
tradeoff-rabbitmq-away-timeout =
    .lower = Ahora basta una partición breve para que haya mensajes procesados dos veces.
    .higher = Los mensajes de un consumidor inaccesible esperan hasta { $value } a otro.
tradeoff-rabbitmq-ack-timeout =
    .lower = Un mensaje que tarda más de { $value } se procesa dos veces.
    .higher = Un consumidor atascado conserva sus mensajes hasta { $value }.
tradeoff-rabbitmq-recovery =
    .lower = Los consumidores intentan conectarse más a menudo mientras un broker está caído.
    .higher = Un consumidor que pierde su conexión queda inactivo durante { $value }.
tradeoff-rabbitmq-prefetch =
    .on = Un consumidor rápido puede quedarse sin mensajes mientras sus confirmaciones van en camino.
    .lower = Un consumidor rápido puede quedarse sin mensajes mientras sus confirmaciones van en camino.
    .off = Pueden quedar más mensajes atascados en un consumidor lento o caído.
    .higher = Pueden quedar más mensajes atascados en un consumidor lento o caído.
