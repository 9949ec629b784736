why-pbft-rule = Una petición se ejecuta cuando un quórum, { $quorum } de { $replicas }, la ha preparado y después confirmado.
    .rule = { $faulty ->
        [0] Con estos tamaños, PBFT no tolera ninguna réplica bizantina. Los backups que esperan demasiado sustituyen al primario.
        [one] Dos quórums siempre comparten una réplica correcta, aunque una mienta. Los backups que esperan demasiado sustituyen al primario.
       *[other] Dos quórums siempre comparten una réplica correcta, aunque { $faulty } mientan. Los backups que esperan demasiado sustituyen al primario.
    }

## Quorums

why-pbft-no-quorum = { $have ->
    [0] Ninguna réplica está en marcha, y el quórum es { $need } de { $replicas }.
    [one] Ninguna réplica alcanza a otra, y el quórum es { $need } de { $replicas }.
   *[other] Solo { $have } de las { $replicas } réplicas están en marcha y conectadas, y el quórum es { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Tanto una petición como un cambio de vista necesitan un quórum. Una mayoría no siempre basta, porque algunas réplicas pueden mentir.
why-pbft-no-disks = { $have ->
    [0] Ninguna réplica conectada puede escribir en disco, y el quórum es { $need } de { $replicas }.
    [one] Solo una de las { $replicas } réplicas puede escribir en disco y votar, y el quórum es { $need }.
   *[other] Solo { $have } de las { $replicas } réplicas pueden escribir en disco y votar, y el quórum es { $need }.
 }
    .rule = Una réplica solo envía un voto cuando está en disco, para no contradecirse tras un reinicio.
why-pbft-missing = Las peticiones no esperan a { $awaited }, porque { $have } de las { $replicas } réplicas son un quórum.
    .rule = Cada fase termina en cuanto coinciden { $need } réplicas cualesquiera. Solo un primario defectuoso exige un cambio de vista.
why-pbft-slow-quorum = Todo quórum de { $need } incluye ahora una réplica lenta, así que cada fase espera a una.
    .rule = Cada fase termina en cuanto coinciden las { $need } réplicas más rápidas de las { $replicas }.
why-pbft-slow-primary = { $node } va lento, pero sigue siendo el primario mientras las peticiones se ejecuten en menos de { $value }.
    .rule = El primario ordena todas las peticiones, así que marca el ritmo. Los backups solo lo sustituyen cuando vencen sus temporizadores.

## View changes

why-pbft-unnoticed = El primario, { $awaited }, no logra ordenar ninguna petición, pero los backups aún no lo han notado.
    .rule = Un backup solo inicia su temporizador cuando conoce una petición. Un cliente envía la suya a todas las réplicas tras { $value }.
why-pbft-silent-primary = Los backups esperan a que el primario, { $awaited }, logre ejecutar una petición: { $elapsed } de { $limit }.
    .past = Los backups esperaron a que el primario, { $awaited }, lograra ejecutar una petición.
    .rule = { $cause ->
        [disk] { $awaited } no puede guardar su log, así que no envía pre-prepares. Al vencer su temporizador, un backup pide la vista siguiente.
       *[silence] No distinguen un primario caído de uno lento o mentiroso. Al vencer su temporizador, un backup pide la vista siguiente.
    }
why-pbft-view-change = La vista { $view } necesita el apoyo de { $need } réplicas, y de momento tiene { $have }.
    .rule = Una réplica que pide una vista nueva deja de votar en la anterior. El nuevo primario necesita un quórum de esas solicitudes.
why-pbft-new-view = Las réplicas esperan a que { $awaited } inicie la vista { $view } como primario: { $elapsed } de { $limit }.
    .past = Las réplicas esperaron a que { $awaited } iniciara la vista { $view } como primario.
    .rule = Las réplicas se turnan como primario, incluso si han fallado. Si este también calla, el siguiente tiene el doble de tiempo.
why-pbft-late-votes = Con la sincronización a disco, la ida y vuelta a un quórum tarda { $trip }, más que el timeout de cambio de vista de { $timeout }.
    .rule = Las fases prepare y commit suman una ida y vuelta, así que los backups sospechan incluso de un primario correcto.
why-pbft-lone-backup = El cambio de vista pedido por { $node } no prospera, y la vista { $view } sigue con { $have } de las { $replicas } réplicas.
    .rule = Una réplica que ha pedido una vista nueva nunca vuelve a votar en la anterior. Se reincorpora en el siguiente cambio de vista.

## Byzantine replicas

why-pbft-lying-primary = El primario, { $node }, es bizantino: sus dos copias pueden dar el mismo número a peticiones distintas.
    .rule = Un backup acepta una petición por número, así que como mucho una logra { $quorum } votos. Si ninguna los logra, se cambia de vista.
why-pbft-lying-backup = { $node } { $node-count ->
    [one] es bizantino y puede votar en ambos sentidos, pero un quórum de { $quorum } se impone.
   *[other] son bizantinos y pueden votar en ambos sentidos, pero un quórum de { $quorum } se impone.
 }
    .rule = Dos quórums siempre comparten una réplica correcta, que solo vota una vez, así que no pueden confirmarse dos peticiones con el mismo número.
why-pbft-too-many-liars = { $node } { $node-count ->
    [one] es bizantino, pero un quórum de { $quorum } de { $replicas } no tolera ninguna réplica así.
   *[other] son bizantinos, pero con un quórum de { $quorum } de { $replicas } el límite es { $faulty }.
 }
    .rule = Pasado ese límite, los mentirosos pueden votar en dos quórums o acordar una respuesta falsa, así que las garantías ya no valen.
why-pbft-overlap = { $faulty ->
    [0] Con un quórum de { $quorum } de { $replicas }, PBFT solo es seguro si ninguna réplica miente ni olvida.
    [one] Con un quórum de { $quorum } de { $replicas }, PBFT solo es seguro si como mucho una réplica miente u olvida.
   *[other] Con un quórum de { $quorum } de { $replicas }, PBFT solo es seguro si como mucho { $faulty } réplicas mienten u olvidan.
 }
    .rule = Si dos quórums solo comparten réplicas así, cada uno puede confirmar una petición distinta con el mismo número de secuencia.

## Clients

why-pbft-detour = { $node } no alcanza al primario, { $awaited }, así que reenvía cada petición a todas las réplicas tras { $value }.
    .rule = Los backups pasan la petición al primario, y responden ellos mismos al cliente.
why-pbft-few-replies = { $node } necesita { $need } respuestas coincidentes, pero solo alcanza a { $have } de las réplicas.
    .badge = { $have } de { $need } respuestas
    .rule = Un cliente solo se fía de un resultado cuando lo han enviado f + 1 réplicas, porque al menos una de ellas es correcta.

## Decisions

why-pbft-suspects =
    .rule = Al vencer su temporizador, un backup deja de votar y pide la vista siguiente. El timeout se duplica tras cada vista fallida.
why-pbft-joins =
    .rule = Al menos una de f + 1 réplicas es correcta, así que las bizantinas no pueden forzar por sí solas un cambio de vista.
why-pbft-starts-view =
    .rule = Un nuevo primario necesita un quórum de mensajes view-change, y repropone toda petición que figure en ellos como preparada.
    .phase = Cambio de vista
why-pbft-rejects =
    .rule = Un backup solo acepta una petición por vista y número de secuencia, así que un primario mentiroso no puede lograr dos quórums.
why-pbft-installs =
    .rule = Las demás han descartado sus logs hasta el checkpoint estable, así que una réplica más atrasada tiene que obtener el estado.
why-pbft-starts-empty =
    .rule = Las demás le envían lo que le falta. Pero ha olvidado sus votos, así que cuenta como una de las f réplicas defectuosas.

## Trade-offs

tradeoff-pbft-view-change-timeout =
    .lower = Ahora basta un retraso más corto para sustituir a un primario correcto.
    .higher = Un primario defectuoso ahora puede retener las peticiones más tiempo.
tradeoff-pbft-resend-interval =
    .lower = Los clientes envían a todas las réplicas también peticiones que solo son lentas.
    .higher = Los backups se enteran más tarde de que el primario ignora una petición.
tradeoff-pbft-quorum = Un quórum menor tolera menos réplicas bizantinas, y uno mayor tolera menos réplicas que callan. Un tamaño inferior a la mayoría cuenta como la mayoría, y uno superior al número de réplicas, como todas.
