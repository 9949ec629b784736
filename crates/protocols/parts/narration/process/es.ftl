## Las esperas y decisiones del host que ejecuta un algoritmo de libro de texto

why-process-down = { $node-count ->
    [one] { $node } está caído, así que los mensajes para él esperan en sus emisores.
   *[other] { $node } están caídos, así que los mensajes para ellos esperan en sus emisores.
 }
    .rule = Cada mensaje se retransmite hasta que se confirma. Un nodo que se reinicia recupera su estado del log y se pone al día.
why-process-paused = { $node-count ->
    [one] { $node } está en pausa, así que no envía ni procesa mensajes.
   *[other] { $node } están en pausa, así que no envían ni procesan mensajes.
 }
    .rule = Ningún nodo se da por perdido. Cada mensaje se retransmite hasta que se confirma, y el receptor descarta los duplicados.
why-process-stalled = En { $node } el disco no sincroniza, así que los mensajes y peticiones nuevos esperan allí.
    .rule = Un nodo registra cada entrada en disco antes de procesarla, para poder continuar tras una caída.
why-process-full = En { $node } no queda espacio en disco para registrar mensajes y peticiones nuevos.
    .rule = Un nodo descarta toda entrada que no puede registrar. Un mensaje descartado se retransmite, pero una petición se pierde.
why-process-gone = { $node-count ->
    [one] { $node } ha perdido su log, así que queda caído para siempre.
   *[other] { $node } han perdido sus logs, así que quedan caídos para siempre.
 }
    .rule = Un nodo que empezara de cero repetiría sus números de secuencia, y los demás descartarían sus mensajes como duplicados.
why-process-cut = { $direction ->
    [one] Los mensajes de { $node } no llegan a { $awaited }, así que se retransmiten.
   *[both] { $node } no puede intercambiar mensajes con { $awaited }, así que los emisores los retransmiten.
 }
    .rule = Cada mensaje se retransmite hasta que se confirma, así que un fallo de red retrasa los mensajes pero no los pierde.
why-process-loss = El emisor retransmite cada mensaje que la red pierde.
    .rule = Cada mensaje se retransmite hasta que se confirma, así que el algoritmo solo ve un retraso, y nunca una pérdida.
why-process-duplicates = El receptor descarta cada copia adicional de un mensaje.
    .rule = Cada mensaje tiene un número de secuencia, así que el algoritmo lo procesa una sola vez, aunque llegue varias.

why-process-disk-full =
    .rule = Un nodo solo procesa entradas que ha registrado. Un mensaje descartado se retransmite, pero una petición se pierde.
why-process-state-lost =
    .rule = Un nodo que empezara de cero repetiría sus números de secuencia, y los demás descartarían sus mensajes como duplicados.

why-process-working = { $count ->
    [0] Ningún nodo funciona
    [one] Funciona 1 de { $all } nodos
   *[other] Funcionan { $count } de { $all } nodos
 }
why-process-delayed = Algunos mensajes no llegan
