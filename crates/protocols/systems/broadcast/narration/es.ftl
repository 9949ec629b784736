why-broadcast-best-effort = El emisor envía su mensaje a cada nodo, y cada uno lo entrega al recibirlo.
    .rule = Ningún otro nodo lo reenvía, así que puede llegar solo a algunos si el emisor se cae.
why-broadcast-reliable = Cada nodo entrega un mensaje nuevo al recibirlo, y lo reenvía a todos los demás.
    .rule = En cuanto un nodo en marcha tiene un mensaje, los demás ya no dependen de su emisor para recibirlo.
why-broadcast-fifo = Un nodo retiene un mensaje hasta haber entregado todos los anteriores del mismo emisor.
    .rule = Cada nodo reenvía todo mensaje nuevo, así que un hueco puede llenarse aunque el emisor se caiga.
why-broadcast-causal = Un nodo retiene un mensaje hasta haber entregado todo lo que su emisor había entregado.
    .rule = Cada mensaje lleva un vector que cuenta esas entregas. Los nodos reenvían todo mensaje nuevo, y así se llenan los huecos.
why-broadcast-leader = El líder numera todos los mensajes, y cada nodo los entrega en ese orden.
    .rule = El líder es fijo, así que los mensajes nuevos solo se entregan mientras funciona y es accesible.
why-broadcast-lamport = Cada nodo entrega los mensajes en el orden de sus marcas de Lamport.
    .rule = Entrega un mensaje cuando cada nodo ha enviado esa marca o una posterior, porque ya no puede llegar ninguno anterior.

why-broadcast-leader-silent = En { $node } no se entregan mensajes nuevos, porque el líder, { $awaited }, no responde.
    .rule = Solo el líder numera los mensajes, y ningún nodo puede sustituirlo. Un orden total que sobreviva a las caídas necesita consenso.
why-broadcast-leader-cut-off = Los mensajes nuevos de { $node } no reciben número, porque no llegan al líder, { $awaited }.
    .rule = El emisor envía su mensaje directamente al líder. Ningún nodo lo entrega ni lo reenvía hasta que el líder lo numera.
why-broadcast-timestamps = En { $node } no se entregan mensajes nuevos sin una marca de tiempo de { $awaited }.
    .rule = Hasta que cada nodo haya enviado una marca al menos tan alta como la del mensaje, aún podría llegar uno anterior.
why-broadcast-relayed = { $direction ->
    [one] Los mensajes de { $node } no llegan directamente a { $awaited }, pero otros los reenvían.
   *[both] { $node } no puede intercambiar mensajes directamente con { $awaited }, pero otros los reenvían.
 }
    .rule = Cada nodo reenvía todo mensaje nuevo a los demás, así que basta cualquier camino a través del grupo.

why-broadcast-risk-best-effort = La difusión de mejor esfuerzo no reenvía los mensajes ni los retiene para ordenarlos.
    .rule = Un nodo entrega lo que le llega, en el orden de llegada.
why-broadcast-risk-reliable = La difusión fiable entrega cada mensaje al recibirlo, así que la red decide el orden.
    .rule = Los reenvíos aseguran que todos los nodos en marcha reciben un mensaje, pero no cuándo.
why-broadcast-risk-fifo = La difusión FIFO solo ordena los mensajes de un mismo emisor.
    .rule = Los mensajes de emisores distintos se entregan en el orden de llegada, aunque uno responda al otro.
why-broadcast-risk-causal = La difusión causal no ordena los mensajes concurrentes, así que cada nodo puede elegir su orden.
    .rule = Dos mensajes son concurrentes si ningún emisor había entregado el otro antes de difundir el suyo.
why-broadcast-risk-leader = Solo el líder puede numerar mensajes, así que la entrega se detiene mientras está caído.
    .rule = Ningún nodo puede sustituirlo. Un orden total que sobreviva a las caídas necesita consenso.
why-broadcast-risk-lamport = Cada entrega necesita una marca de cada nodo, así que una caída detiene todas las entregas.
    .rule = Ningún nodo puede saber si un nodo callado enviará todavía un mensaje anterior.

tradeoff-broadcast-mode =
    .best_effort = Si un emisor se cae, puede que solo algunos nodos reciban su mensaje.
    .reliable = Cada nodo envía cada mensaje a todos los demás, lo que multiplica el tráfico.
    .fifo = Un mensaje que adelanta a otro anterior de su emisor tiene que esperar.
    .causal = Cada mensaje espera a todo aquello de lo que puede depender, y los nodos pueden entregar los mensajes concurrentes en órdenes distintos.
    .total_leader = Los mensajes dan un rodeo por el líder, y la entrega se detiene si este falla.
    .total_lamport = Cada entrega espera a todos los nodos, así que una caída las detiene todas.

why-broadcast-running = Todos los nodos pueden entregar mensajes nuevos
why-broadcast-stalled = Ningún nodo puede entregar mensajes nuevos
