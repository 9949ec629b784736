why-epidemics-rule = { $spread ->
    [rumors] Los sitios difunden los cambios nuevos con un par al azar cada { $cycle }, hasta que pierden el interés.
    [mail] El sitio que acepta una escritura la envía una vez por correo directo a todos los demás.
   *[none] Un sitio acepta escrituras por su cuenta y no difunde rumores ni correo.
 }
    .rule = { $repair ->
        [on] Además, cada { $every } cada sitio compara todos sus datos con un par al azar, lo que repara lo que se haya perdido.
       *[off] La antientropía está desactivada, así que un sitio que se pierde un cambio no lo recibe después.
    }

why-epidemics-no-site = No hay ningún sitio en marcha.
    .rule = Bastaría un solo sitio para atender lecturas y escrituras, porque ninguna petición necesita quórum.
why-epidemics-sticky = { $node } no recibe respuesta de { $awaited }, el único sitio que usa.
    .rule = Cualquier sitio podría atenderlo, pero este cliente no hace failover. Los demás siguen atendiendo a sus clientes.
why-epidemics-any = Las peticiones que { $node } envía a { $awaited } quedan sin respuesta.
    .rule = El cliente elige un sitio al azar en cada intento. Cualquier otro puede atenderlo, porque no hay quórum.
why-epidemics-absent = Los demás sitios siguen atendiendo, pero sus cambios no llegan a { $awaited }.
    .rule = { $repair ->
        [on] Un sitio que vuelve se pone al día por antientropía, que ejecuta con un par al azar cada { $every }.
       *[off] La antientropía está desactivada, así que un sitio que vuelve se pierde todos los cambios que ya no se difunden.
    }
why-epidemics-split = { $node } no puede intercambiar cambios con { $awaited }, pero ambos lados siguen aceptando escrituras.
    .rule = { $repair ->
        [on] Al reconectarse, la antientropía repara las diferencias, y en cada clave gana la marca de tiempo más alta.
       *[off] La antientropía está desactivada, así que un cambio que deja de difundirse antes de la reconexión nunca llega al otro lado.
    }
why-epidemics-detour = { $node } no puede comunicarse con { $awaited }, pero sus cambios pueden viajar a través de otros sitios.
    .rule = Cada sitio elige sus pares al azar y transmite lo que aprende, así que ningún enlace es imprescindible.
why-epidemics-disk-full = { $node } rechaza las escrituras y descarta los cambios que llegan, porque su disco está lleno.
    .rule = { $repair ->
        [on] Sigue respondiendo a las lecturas con sus datos antiguos. La antientropía lo repara cuando vuelve a haber espacio.
       *[off] Sigue respondiendo con sus datos antiguos. Sin antientropía, se pierde todos los cambios que dejan de difundirse mientras tanto.
    }
why-epidemics-empty-disk = { $node } se ha reiniciado con el disco vacío y responde de inmediato a las lecturas.
    .rule = { $repair ->
        [on] La antientropía vuelve a copiar los elementos de sus pares. Una escritura que aún no había transmitido se pierde.
       *[off] La antientropía está desactivada, así que solo recupera los cambios que otros sitios aún difunden.
    }
why-epidemics-disk-stalled = { $node } no confirma escrituras, porque no puede sincronizarlas con el disco.
    .rule = Las lecturas y el gossip no esperan al disco, así que una escritura puede difundirse aunque su cliente reciba un timeout.
why-epidemics-clock = El reloj de { $node } se desvía { $error }, y pone la marca de tiempo a las escrituras que acepte.
    .rule = Gana la marca de tiempo más alta, así que una escritura posterior puede confirmarse y luego perder frente a una anterior.
why-epidemics-slow = { $node } va lento, pero eso solo retrasa a sus propios clientes y los cambios que transmite.
    .rule = Ningún sitio espera a otro antes de responder.

why-epidemics-stale = Un sitio responde con su propia copia, aunque una escritura no le haya llegado o se haya perdido con su disco.
    .rule = { $repair ->
        [on] La antientropía repara las copias en segundo plano cada { $every }, pero una lectura no la espera.
       *[off] La antientropía repararía las copias más tarde, pero las lecturas no la esperarían. Sin ella, una copia puede quedar desactualizada para siempre.
    }
why-epidemics-expiry = La mayoría de los sitios eliminan un certificado de defunción tras { $value }.
    .rule = Un sitio que lleva más tiempo sin conocer el borrado puede volver a difundir el elemento borrado.
why-epidemics-no-certificates = Un borrado no deja certificado de defunción.
    .rule = Para los demás sitios, un elemento borrado parece uno que falta, así que lo vuelven a enviar.
why-epidemics-one-copy = Una escritura se confirma en cuanto un solo sitio la ha sincronizado.
    .rule = Se pierde si ese disco falla antes de que se difunda, o si otra escritura en la clave tiene una marca de tiempo más alta.
why-epidemics-awakens =
    .rule = Unos pocos sitios conservan cada certificado vencido y lo vuelven a difundir si reaparece el elemento borrado.

tradeoff-epidemics-anti-entropy = Los sitios comparan todos sus datos con regularidad, lo que cuesta mucho más que un rumor, y aún puede haber lecturas obsoletas.
tradeoff-epidemics-anti-entropy-every =
    .lower = Los sitios comparan todos sus datos más a menudo, y las lecturas aún pueden ser obsoletas.
    .higher = Un sitio que se perdió una actualización se repara más tarde.
tradeoff-epidemics-k =
    .higher = Los sitios difunden cada actualización más tiempo, casi siempre a sitios que ya la tienen.
    .lower = Es más probable que un rumor se extinga antes de llegar a todos los sitios.
tradeoff-epidemics-certificate-for =
    .higher = Cada sitio guarda cada certificado de defunción durante más tiempo.
    .lower = Basta una caída más corta de un sitio para que reaparezca un elemento borrado.
tradeoff-epidemics-certificates =
    .on = Cada sitio tiene que guardar un certificado por cada elemento borrado.
tradeoff-epidemics-mail =
    .on = Cada escritura se envía a todos los sitios, y el correo perdido no se reenvía.
    .off = Las actualizaciones tardan más en llegar a los demás sitios.
