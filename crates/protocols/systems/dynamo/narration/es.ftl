why-dynamo-rule = { $n ->
    [one] Cada carrito se guarda en un solo nodo (N = 1), que debe responder a cada get y put.
   *[other] Cada carrito se guarda en N = { $n } nodos. Un put espera a W = { $w } de ellos, y un get, a R = { $r }.
 }
    .rule = { $quorum ->
        [sloppy] Si una réplica no responde, la sustituye el siguiente nodo sano de la lista de preferencia (un sloppy quorum).
       *[strict] Sin hinted handoff, solo cuentan para el quórum los primeros N nodos de la lista de preferencia de un carrito.
    }

why-dynamo-no-nodes = No hay ningún nodo de almacenamiento en marcha.
    .rule = Cualquier nodo puede coordinar una petición, pero un get necesita R respuestas y un put necesita W.
why-dynamo-too-few = { $have ->
    [0] { $node } necesita un quórum de { $need }, pero para algunos carritos no responde ninguna réplica.
    [one] { $node } necesita un quórum de { $need }, pero para algunos carritos solo responde una réplica.
   *[other] { $node } necesita un quórum de { $need }, pero para algunos carritos solo responden { $have } réplicas.
 }
    .badge = { $have } de { $need } respuestas
    .rule = { $quorum ->
        [sloppy] No recibe respuesta de { $awaited }. Cualquier nodo sano podría hacer de sustituto, pero quedan muy pocos.
       *[strict] No recibe respuesta de { $awaited }, y sin hinted handoff ningún otro nodo puede hacer de sustituto.
    }
why-dynamo-stand-ins = Las peticiones prescinden de { $awaited }, porque los siguientes nodos de la lista hacen de sustitutos.
    .rule = Un sustituto cuenta para el quórum de { $need }. Guarda cada escritura con un hint y la entrega cuando vuelve la réplica.
why-dynamo-enough = Las peticiones prescinden de { $awaited }, porque un quórum solo necesita { $need } de las réplicas de un carrito.
    .rule = No todas las réplicas ausentes tienen sustituto, así que algunas escrituras nuevas quedan con menos de N copias.
why-dynamo-split = { $node } no recibe respuesta de { $awaited }, pero aún reúne su quórum de { $need } y acepta escrituras.
    .rule = Los clientes llegan a ambos lados. Si cada lado forma un quórum sin el otro, un carrito puede tener versiones en conflicto.
why-dynamo-unnoticed = { $node } aún no ha notado que no recibe respuesta de { $awaited }.
    .rule = Una petición a un nodo que no responde espera { $timeout }. Luego el cliente lo marca como caído y reintenta en otro.
why-dynamo-no-disk = { $node } no puede escribir en su disco, así que las peticiones que lo esperan pasan a otros nodos tras un timeout.
    .rule = Cada timeout lo marca como caído, pero por poco tiempo. Aún responde a los sondeos, que no usan el disco, así que los demás vuelven a intentarlo.
why-dynamo-stalled-buffer = { $node } no puede sincronizar con el disco, pero sigue confirmando escrituras desde su búfer.
    .rule = Las escrituras en búfer no esperan al disco, así que un corte de luz las perdería en este nodo.
why-dynamo-empty-disk = { $node } se ha reiniciado con el disco vacío y cuenta de inmediato para los quórums.
    .rule = Sus carritos solo pueden volver de las otras réplicas. Una escritura se pierde si todos los nodos que la tenían pierden su disco.
why-dynamo-slow-coordinator = { $node } va lento, lo que retrasa las peticiones que coordina.
    .rule = Los demás coordinadores solo esperan a las R o W réplicas más rápidas. Solo lo marcan como caído si una respuesta tarda más de { $timeout }.
why-dynamo-slow-needed = { $node } va lento, y con R = { $r }, W = { $w } y N = { $n }, algunos quórums tienen que esperarlo.
    .rule = Una petición es tan lenta como la réplica más lenta de su quórum. Un nodo solo se marca como caído si una respuesta tarda más de { $timeout }.
why-dynamo-slow-replica = { $node } va lento, pero los clientes solo esperan a las R o W réplicas más rápidas.
    .rule = Los clientes coordinan sus propias peticiones. Solo marcan un nodo como caído si una respuesta tarda más de { $timeout }.
why-dynamo-clock = El reloj de { $node } se desvía { $error }, y pone la marca de tiempo a los puts que coordina.
    .rule = Gana la marca de tiempo más alta, así que un put posterior puede confirmarse y luego perder frente a uno anterior.
why-dynamo-clock-unused = El reloj de { $node } se desvía { $error }, pero eso no influye en qué versión gana.
    .rule = Las versiones se ordenan con relojes vectoriales, que cuentan escrituras en vez de medir el tiempo.
why-dynamo-clock-elsewhere = El reloj de { $node } se desvía { $error }, pero no pone marcas de tiempo a ningún put.
    .rule = Un put recibe su marca de tiempo del reloj de su coordinador.

why-dynamo-lost-disks = { $n ->
    [one] Un carrito se guarda en un solo nodo (N = 1), así que se pierde si ese nodo pierde su disco.
   *[other] Un carrito solo se guarda en N = { $n } nodos, así que se pierde si todos pierden su disco.
 }
    .rule = Además, un nodo con el disco vacío cuenta de inmediato para los quórums, y un get puede no ver una escritura que otra réplica conserva.
why-dynamo-buffered = Las réplicas confirman un put cuando aún está en un búfer en memoria.
    .rule = En este modelo, el búfer se vuelca una vez por segundo, y una caída antes de eso pierde la escritura en ese nodo.
why-dynamo-last-write = De dos versiones de un carrito, solo se conserva la que tiene la marca de tiempo más alta.
    .rule = Si los puts eran concurrentes o un reloj iba mal, se pierden los artículos que solo tenía la otra versión.
why-dynamo-plain-clocks = Un reloj vectorial simple no distingue dos puts concurrentes que pasan por el mismo nodo.
    .rule = El segundo put parece un sucesor del primero y lo reemplaza.
why-dynamo-no-overlap = Con R = { $r }, W = { $w } y N = { $n }, un get y un put no tienen por qué compartir réplica.
    .rule = Un get solo ve con certeza un put confirmado si R + W > N.
why-dynamo-no-order = Dynamo acepta puts concurrentes sin ordenarlos, y el cliente fusiona los siblings.
    .rule = Una fusión puede recuperar un artículo borrado, y un get puede no ver un put si hubo sustitutos en alguno de los quórums.
why-dynamo-no-repair = Sin antientropía, nada compara las réplicas en segundo plano.
    .rule = Una réplica que no recibió un put puede seguir obsoleta hasta que un cliente vuelva a usar ese carrito.

why-dynamo-suspects =
    .rule = Cada nodo lo decide por sí mismo, tras un timeout o una conexión rota. Luego omite a ese par y, en este modelo, lo sondea cada segundo.
why-dynamo-back =
    .rule = Cualquier mensaje de un par lo marca como sano, y vuelve a ocupar su lugar en las listas de preferencia.
why-dynamo-hands-over =
    .rule = Un sustituto devuelve las escrituras que guardó para una réplica en cuanto esta responde a un sondeo.
    .phase = Hinted handoff
why-dynamo-joins =
    .rule = Un nodo nuevo asume una parte igual de las particiones, y el cambio se difunde por gossip.
why-dynamo-leaves =
    .rule = Un nodo solo elimina una partición cuando todas las réplicas nuevas tienen sus datos.

tradeoff-dynamo-read =
    .higher = Las peticiones esperan a más réplicas y toleran menos fallos.
    .lower = Un get puede no ver un put confirmado, y un put puede quedar en menos discos.
tradeoff-dynamo-write =
    .higher = Las peticiones esperan a más réplicas y toleran menos fallos.
    .lower = Un get puede no ver un put confirmado, y un put puede quedar en menos discos.
tradeoff-dynamo-copies =
    .higher = Cada carrito ocupa más disco, y cada petición va a más nodos.
    .lower = Basta perder menos discos para perder datos.
tradeoff-dynamo-storage =
    .durable = Cada put espera a un sync del disco.
    .one_durable = Solo una réplica guarda un put en disco antes de confirmarlo.
    .buffered = Una caída puede perder los puts que aún están en memoria.
tradeoff-dynamo-versioning =
    .dots = Los clientes tienen que fusionar siblings, y un artículo borrado puede reaparecer.
tradeoff-dynamo-hinted-handoff =
    .on = Un get puede no ver un put que solo tienen los sustitutos.
    .off = Las peticiones fallan si responden muy pocas de las réplicas propias de un carrito.
tradeoff-dynamo-deletions =
    .on = Los carritos crecen, porque guardan un registro de cada artículo borrado.
    .off = Una fusión puede hacer que reaparezca un artículo borrado.
tradeoff-dynamo-anti-entropy =
    .on = Las réplicas intercambian árboles de Merkle en segundo plano, lo que añade tráfico.
tradeoff-dynamo-coordination =
    .client = Cada cliente necesita la biblioteca, y su lista de miembros puede estar obsoleta.
    .server = Cada petición da un salto más, y depende del nodo que la coordina.
tradeoff-dynamo-patience =
    .lower = Ahora basta un retraso más corto para marcar como caído a un nodo sano.
    .higher = Las peticiones esperan más a un nodo que de verdad ha caído.
