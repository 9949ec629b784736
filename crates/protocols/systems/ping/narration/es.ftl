why-ping-rule = Cada máquina hace ping a las demás cada { $value }, y estima sus relojes con las respuestas.
    .rule = Supone que el ping y su respuesta tardan lo mismo, así que una estimación puede errar en la mitad del tiempo de ida y vuelta.
why-ping-silent = { $node-count ->
    [one] { $node } no recibe respuestas de { $awaited }, así que sus estimaciones envejecen.
   *[other] { $node } no reciben respuestas de { $awaited }, así que sus estimaciones envejecen.
 }
    .rule = Un ping se da por perdido tras { $value }. La cota de error de una estimación antigua crece, porque los relojes pueden derivar.
why-ping-all-stopped = Ninguna máquina está en marcha, así que no se envían pings.
    .rule = Una máquina solo guarda sus estimaciones en memoria, así que empieza sin ninguna tras una caída.
why-ping-offset = El reloj de { $node } va { $offset } por delante del de { $peer }, así que sus logs discrepan en la hora.
    .rule = Los pings siguen funcionando, porque los timeouts usan relojes monótonos. Las máquinas estiman el desfase, pero no lo corrigen.
why-ping-assumptions = La cota de error supone que ningún reloj salta ni deriva más de { $value } ppm.
    .rule = Una estimación compara cuatro marcas de dos relojes, así que es errónea si un reloj cambia entre ellas.

why-ping-lost =
    .rule = Una máquina espera { $value } una respuesta. No puede saber si ha fallado el ping, la respuesta o la otra máquina.
why-ping-impossible =
    .rule = Cada máquina registra con su reloj. Si el del emisor adelanta más que el tiempo de viaje, los logs muestran antes el efecto.

tradeoff-ping-timeout =
    .higher = Una máquina tarda más en notar que un ping se ha perdido.
    .lower = Una respuesta que solo es lenta cuenta ahora como perdida.
tradeoff-ping-drift =
    .higher = Todas las cotas de error son más anchas y crecen más deprisa.
