why-anti-entropy-rule = Cada réplica responde por su cuenta y se reconcilia con un par al azar cada { $value }.
    .rule = Ninguna petición espera a otra réplica. Si dos réplicas discrepan en una clave, gana la marca de tiempo más alta.

why-anti-entropy-no-replica = No hay ninguna réplica en marcha.
    .rule = Bastaría una sola réplica para atender lecturas y escrituras, porque ninguna petición necesita quórum.
why-anti-entropy-sticky = { $node } no recibe respuesta de { $awaited }, la única réplica que usa.
    .rule = Cualquier réplica podría atenderlo, pero este cliente no hace failover. Las demás siguen atendiendo a sus clientes.
why-anti-entropy-any = Las peticiones que { $node } envía a { $awaited } quedan sin respuesta.
    .rule = El cliente elige una réplica al azar en cada intento. Cualquier otra puede atenderlo, porque no hay quórum.
why-anti-entropy-absent = Las demás réplicas siguen atendiendo sin { $awaited }.
    .rule = Ninguna petición necesita quórum. Una réplica que vuelve sirve valores obsoletos hasta reconciliarse con un par.
why-anti-entropy-split = { $node } no puede reconciliarse con { $awaited }, así que sus valores pueden divergir.
    .rule = Cada réplica acepta escrituras por su cuenta. Al reconectarse, en cada clave gana la marca de tiempo más alta y la otra escritura se pierde.
why-anti-entropy-detour = { $node } no puede reconciliarse con { $awaited }, pero sus cambios viajan a través de otras réplicas.
    .rule = Una réplica transmite todo lo que guarda, así que basta cualquier camino entre dos réplicas.
why-anti-entropy-disk-full = { $node } rechaza las escrituras porque su disco está lleno, pero sigue respondiendo a las lecturas.
    .rule = Tampoco puede guardar los cambios de sus pares, así que sus valores quedan obsoletos hasta que haya espacio en el disco.
why-anti-entropy-disk-stalled = { $node } no confirma escrituras, porque no puede sincronizarlas con el disco.
    .rule = Las escrituras ya están en su memoria, así que las lecturas y las otras réplicas las ven aunque el cliente reciba un timeout.
why-anti-entropy-empty-disk = { $node } se ha reiniciado con el disco vacío y responde de inmediato a las lecturas.
    .rule = La antientropía vuelve a copiar las claves de sus pares. Una escritura que aún no había transmitido se pierde.
why-anti-entropy-clock = El reloj de { $node } se desvía { $error }, y pone la marca de tiempo a las escrituras que acepta.
    .rule = Gana la marca de tiempo más alta, así que una escritura posterior puede confirmarse y luego perder frente a una anterior.
why-anti-entropy-slow = { $node } va lento, pero eso solo retrasa las peticiones que se le envían.
    .rule = Ninguna réplica espera a otra antes de responder.

why-anti-entropy-stale = Una réplica responde con su propia copia, a la que pueden faltarle las escrituras hechas en otras.
    .rule = Los cambios solo se difunden en segundo plano. Luego gana la marca de tiempo más alta, aunque esa escritura no fuera la última.
why-anti-entropy-one-copy = Una escritura se confirma en cuanto una sola réplica la ha sincronizado.
    .rule = Se pierde si ese disco falla antes de la siguiente ronda, o si otra escritura en la clave tiene una marca de tiempo más alta.

tradeoff-anti-entropy-interval =
    .lower = Las réplicas envían sus digests más a menudo, y las lecturas aún pueden ser obsoletas.
    .higher = Las actualizaciones tardan más en llegar a las demás réplicas.
