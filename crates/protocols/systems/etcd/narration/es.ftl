why-etcd-rule = Un líder ordena todas las escrituras y confirma cada una cuando una mayoría la tiene en disco.
    .rule = Un seguidor inicia una elección si no recibe heartbeats durante un timeout aleatorio de al menos { $value }.

## Risks

why-etcd-serializable = Cada miembro responde a las lecturas serializables con su propio estado, sin consultar al líder.
    .rule = Un miembro retrasado o aislado devuelve valores antiguos, aunque ya se hayan confirmado escrituras más recientes.
why-etcd-two-holders = El lock pasa al siguiente cliente cuando vence el lease de quien lo tiene.
    .rule = Un cliente en pausa no puede notarlo, así que el recurso protegido debe comprobar la revisión como fencing token.
why-etcd-lost-disks = etcd supone que un miembro conserva lo que ha guardado en disco.
    .rule = En este modelo, un miembro que pierde su disco vuelve sin sus votos ni entradas, y puede ayudar a elegir un líder al que le falta una entrada confirmada.

## Waits

why-etcd-silent-member = { $node } espera una respuesta de { $awaited }, que no contesta.
    .rule = En este modelo, un cliente sigue con un miembro hasta un timeout o un corte de la conexión. El cliente Go de etcd usa round robin.
why-etcd-member-behind = { $node } espera a { $awaited }, que no está aplicando el log del líder.
    .rule = Un miembro solo responde a una escritura o a una lectura linealizable tras alcanzar al líder, así que la petición agota el timeout.
why-etcd-lease = { $node } no recibe keep-alives del lease de { $awaited } y espera a que venza: { $elapsed } de { $limit }.
    .past = { $node } no recibió keep-alives del lease de { $awaited } y esperó a que venciera.
    .rule = La clave de un cliente dura lo que su lease, así que los que van detrás en la cola del lock tienen que esperar.
why-etcd-expired-holder = { $node } aún cree que tiene el lock, aunque su lease ha sido revocado.
    .rule = El líder revoca un lease sin el consentimiento de su titular, que solo se entera por una respuesta o por su propio temporizador.
why-etcd-watch-hangs = El watch de { $node } está colgado, porque { $awaited } no responde y el keepalive está desactivado.
    .rule = Sin keepalive, un cliente no distingue un miembro que calla de uno que no tiene nada que contar.
why-etcd-watch-keepalive = El watch de { $node } no recibe nada de { $awaited }: { $elapsed } de { $limit }.
    .past = El watch de { $node } no recibió nada de { $awaited }.
    .rule = Tras el tiempo de keepalive y su timeout, el cliente reanuda el watch en el siguiente miembro, desde su última revisión.
why-etcd-watch-behind = El watch de { $node } no recibe eventos nuevos, porque { $awaited } no está aplicando el log del líder.
    .rule = Un watch solo informa de lo que ha aplicado su miembro. Este solo lo cancela si sabe que no tiene líder.
why-etcd-watcher-away = El watcher { $node } está incomunicado, pero ninguna escritura lo espera.
    .rule = etcd guarda un historial de revisiones, así que un watch puede seguir donde se quedó, salvo que esa parte se haya compactado.
why-etcd-contender-away = { $node } está incomunicado y no tiene clave en la cola del lock, así que ningún otro cliente lo espera.
    .rule = El puesto de un cliente en la cola es una clave ligada a su lease, que se borra cuando este vence.

## Decisions

why-etcd-expired =
    .rule = El líder no distingue un cliente caído de uno lento. Al vencer un lease se borran sus claves, así que su lock pasa a otro aunque el titular aún confíe en él.
    .phase = Vencimiento del lease
why-etcd-loses =
    .rule = Un cliente deja de confiar en el lock si su lease ya no existe, o si no se confirma ningún keep-alive durante todo un TTL.
why-etcd-lease-lost =
    .rule = Un cliente pide un lease nuevo si el anterior ya no existe, o si no se confirma ningún keep-alive durante todo un TTL.
why-etcd-compacted =
    .rule = Un watch no puede reanudarse desde una revisión compactada, así que el cliente nunca ve los cambios intermedios.

## Database failover

why-etcd-failover-rule = El primario informa de su estado mediante etcd, y una réplica lo releva si los informes cesan.
    .rule = Una réplica espera { $value } un informe nuevo. Las consultas en sí no necesitan etcd.
why-etcd-failover-silence = { $node } espera un informe de estado nuevo de { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó un informe de estado nuevo de { $awaited }.
    .rule = Una réplica no distingue un primario caído de un clúster de etcd que no acepta escrituras.
why-etcd-failover-rebuilding = { $node } { $node-count ->
    [one] se está reconstruyendo, así que el primario recibe sus consultas.
   *[other] se están reconstruyendo, así que el primario recibe sus consultas.
 }
    .rule = Tras un failover, una réplica no atiende consultas durante { $value }.
why-etcd-failover-unreachable = Algunas consultas van a { $node } y quedan sin respuesta.
    .rule = Los clientes eligen un servidor al azar, sin comprobar su estado.
why-etcd-failover-slow = Las consultas tardan más en { $node }.
    .rule = Los informes de estado no esperan tras las consultas, así que un servidor lento no provoca un failover.
why-etcd-failover-disk = Las consultas siguen funcionando pese al fallo de disco en { $node }.
    .rule = En este modelo, solo los miembros de etcd usan sus discos.
why-etcd-failover-claims =
    .rule = Tras { $value } sin un informe nuevo, una réplica pide a etcd que la haga primario.
why-etcd-failover-promoted =
    .rule = La reclamación es un compare-and-swap, así que solo triunfa la primera que etcd confirma.
why-etcd-failover-rebuilt =
    .rule = Una réplica reconstruida descarga al primario de su parte de las consultas.

## Trade-offs

tradeoff-etcd-election =
    .lower = Ahora basta una pausa o un retraso más corto para iniciar una elección innecesaria.
    .higher = Se tarda más en sustituir a un líder que ha fallado de verdad.
tradeoff-etcd-heartbeat =
    .lower = Más heartbeats consumen red y CPU.
    .higher = Los heartbeats son menos frecuentes, así que un mensaje perdido se nota más tarde.
tradeoff-etcd-pre-vote =
    .on = Cada elección tarda un viaje de ida y vuelta más.
    .off = Un servidor que vuelve de una partición ahora puede deponer a un líder sano.
tradeoff-etcd-ttl =
    .lower = Ahora basta una pausa más corta para que un cliente pierda su lock.
    .higher = El lock de un cliente que de verdad se ha caído sigue bloqueado más tiempo.
tradeoff-etcd-keepalive =
    .on = Los clientes también abandonan a un miembro que solo tarda en responder a sus pings. El cliente eleva a 10 s cualquier intervalo menor.
    .lower = Los clientes también abandonan a un miembro que solo tarda en responder a sus pings. El cliente eleva a 10 s cualquier intervalo menor.
    .higher = Un watch en un miembro que no responde queda colgado más tiempo.
    .off = Un watch en un miembro que no responde puede quedar colgado indefinidamente.
tradeoff-etcd-keepalive-timeout =
    .lower = Los clientes también abandonan a un miembro que solo tarda en responder a sus pings.
    .higher = Un watch en un miembro que no responde queda colgado más tiempo.
tradeoff-etcd-reads =
    .linearizable = Cada lectura espera una ronda de heartbeats, y falla si no hay mayoría.
    .serializable = Una lectura puede devolver un valor antiguo.
tradeoff-etcd-retention =
    .higher = etcd conserva más revisiones antiguas, así que su base de datos crece.
    .off = Sin compactación automática, la base de datos crece hasta alcanzar su cuota.
    .on = Un watch que se retrase más de { $value } puede perderse cambios.
    .lower = Un watch que se retrase más de { $value } puede perderse cambios.
tradeoff-etcd-failover-timeout =
    .lower = Ahora basta un corte más breve de etcd para sustituir a un primario sano.
    .higher = Se tarda más en sustituir a un primario que ha fallado de verdad.
tradeoff-etcd-rebuild =
    .off = Las réplicas deben poder seguir a un nuevo primario sin volver a copiar sus datos.
    .lower = Una reconstrucción más rápida requiere más ancho de banda o menos datos.
    .higher = El primario atiende él solo todas las consultas durante más tiempo.
