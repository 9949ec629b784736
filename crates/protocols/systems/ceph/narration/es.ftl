why-ceph-rule = CRUSH coloca cada objeto en { $size ->
    [one] { $size } OSD, y una escritura espera a estar en ese disco.
   *[other] { $size } OSD, y una escritura espera a todos los que estén marcados como up.
 }
    .rule = Un OSD que calla se marca como down tras { $grace }. Un placement group (PG) solo atiende si min_size = { $min } de sus OSD están up.

## Faults that the map does not show yet

why-ceph-grace = Las escrituras en { $count } de { $total } PG esperan una respuesta de { $awaited } o su marca como down: { $elapsed } de { $limit }.
    .past = Las escrituras esperaron a { $awaited }, mientras los monitores esperaban informes de fallo.
    .rule = Una escritura necesita todas las réplicas up. Un OSD pasa a down cuando { $hosts } hosts llevan osd_heartbeat_grace sin oírlo.
why-ceph-refused = { $awaited } { $awaited-count ->
    [one] rechaza las conexiones pero sigue
   *[other] rechazan las conexiones pero siguen
 } up, así que las escrituras en { $count } de { $total } PG esperan.
    .rule = Una conexión rechazada prueba que el proceso ya no existe, así que basta un informe para que el siguiente mapa lo marque como down.
why-ceph-few-reporters = Las escrituras en { $count } de { $total } PG esperan a { $awaited }, pero solo hay { $have } de los { $need } hosts que deben informar.
    .rule = Con muy pocos informantes (mon_osd_min_down_reporters), los monitores esperan a que venza el beacon del OSD.
why-ceph-min-up = Las escrituras en { $count } de { $total } PG esperan a { $awaited }, pero los monitores no marcan más OSD como down.
    .rule = Menos del { $percent } % de los OSD están up (mon_osd_min_up_ratio), así que los monitores sospechan de la red.
why-ceph-cut-link = El enlace entre { $node } y { $awaited } está cortado, y las escrituras en { $count } de { $total } PG esperan a un enlace así.
    .rule = Una escritura necesita todas las réplicas up. Marcar una como down exige informes de { $hosts } hosts, y un enlace cortado no basta.
why-ceph-stalled = Las escrituras en { $count } de { $total } PG esperan, porque el sync del disco no termina en { $node }: { $elapsed } de { $limit }.
    .past = Las escrituras esperaron porque el sync del disco no terminaba en { $node }.
    .rule = Un OSD con el disco colgado responde a los pings hasta que vence osd_op_thread_timeout. Solo entonces lo echan en falta los demás.
why-ceph-full-disk = Las escrituras en { $count } de { $total } PG esperan, porque no queda espacio en { $node }.
    .rule = Una escritura necesita todas las réplicas up. En este modelo, un OSD que no puede guardarla informa a los monitores de que está lleno.
why-ceph-full-pool = El mapa marca el pool como lleno, así que los clientes retienen todas las escrituras.
    .rule = Un solo OSD lleno bloquea las escrituras de todo el pool, porque CRUSH no puede colocar un objeto en otro sitio.
why-ceph-slow = Las escrituras en { $count } de { $total } PG son más lentas, porque esperan a { $node }.
    .rule = Una escritura tarda tanto como su réplica más lenta. Un OSD que responde a tiempo a los pings no se marca como down.
why-ceph-slow-monitors = { $node } va lento, pero las lecturas y escrituras no pasan por los monitores.
    .rule = Los clientes calculan la ubicación de cada objeto con su propia copia del mapa de OSD.
why-ceph-monitors-unneeded = Los monitores no pueden publicar un mapa nuevo, pero todos los PG siguen funcionando con el actual.
    .rule = Los clientes calculan la ubicación de cada objeto con su copia del mapa. Un cliente nuevo o un OSD caído sí necesitarían a los monitores.
why-ceph-monitors-needed = Los monitores no pueden publicar un mapa nuevo, así que las escrituras en { $count } de { $total } PG siguen bloqueadas.
    .rule = Solo un mapa nuevo puede marcar un OSD como down o up, y dejar que un PG continúe con otras réplicas.

## Placement groups

why-ceph-min-size = Las lecturas y escrituras esperan en { $count } de { $total } PG, que tienen menos de { $need ->
    [one] { $need } réplica
   *[other] { $need } réplicas
 } up.
    .rule = Por debajo de min_size, un PG se bloquea en vez de confirmar escrituras que están en muy pocos discos.
why-ceph-no-history = El peering está atascado en { $count } de { $total } PG, porque no consta que ningún OSD up tenga las últimas escrituras.
    .rule = Un PG espera a un OSD con una copia completa y actual, en vez de servir datos antiguos.
why-ceph-peering = Las peticiones esperan en { $count } de { $total } PG, mientras los OSD acuerdan las últimas escrituras (peering).
    .rule = Cuando cambian los OSD de un PG, su primario reúne sus logs y hace que los monitores registren que está activo.
why-ceph-lease = Las peticiones esperan en { $count } de { $total } PG hasta que venza un lease de lectura antiguo, dentro de { $left }.
    .past = Las peticiones esperaron a que vencieran los leases de lectura antiguos.
    .rule = Un OSD marcado como down por callar aún podría servir lecturas, así que su sucesor deja vencer el lease de { $limit }.
why-ceph-repair = { $count ->
    [one] { $count } PG copia objetos a las réplicas a las que les faltan, o espera para hacerlo.
   *[other] { $count } PG copian objetos a las réplicas a las que les faltan, o esperan para hacerlo.
 }
    .rule = Cada OSD repara solo unos pocos PG a la vez. Un objeto que necesita una petición se recupera primero.
why-ceph-down = { $awaited } { $awaited-count ->
    [one] está
   *[other] están
 } down, así que sus PG tienen menos réplicas. La nueva replicación empieza dentro de { $left }.
    .past = Los PG de { $awaited } tuvieron menos réplicas, mientras los monitores esperaban un reinicio.
    .rule = La mayoría de las caídas son cortas, así que un OSD solo se marca como out tras { $limit } (mon_osd_down_out_interval).
why-ceph-stays-in = { $awaited } { $awaited-count ->
    [one] está
   *[other] están
 } down pero no out, así que sus PG tienen menos réplicas.
    .rule = { $noout ->
        [set] Con noout, los monitores nunca marcan un OSD como out, así que sus datos no se copian a otro sitio.
       *[unset] Solo los monitores en marcha marcan un OSD como out, y no si todo su rack está down o menos del { $percent } % de los OSD están in.
    }

## Risks

why-ceph-risk-disks = Una escritura confirmada puede estar solo en { $min ->
    [one] { $min } disco.
   *[other] { $min } discos.
 }
    .rule = Un PG degradado acepta escrituras hasta bajar a min_size. Si esos discos se pierden antes de la recuperación, las escrituras también.
why-ceph-risk-lease = Un primario responde solo a las lecturas mientras su lease de lectura es válido.
    .rule = El lease solo es seguro si los relojes de los OSD avanzan casi al mismo ritmo.

## Decisions

why-ceph-down-refuses =
    .rule = Una conexión rechazada prueba que el proceso ya no existe, así que los monitores no esperan el plazo de los heartbeats.
why-ceph-down-silent = { $node } marca a { $osd } como down, porque OSD de dos hosts llevan { $time } sin sus heartbeats.
    .rule = El silencio podría ser culpa de quien informa, así que los monitores esperan a un segundo host (mon_osd_min_down_reporters).
why-ceph-down-no-beacon =
    .rule = El timeout del beacon (mon_osd_report_timeout) detecta los fallos de los que pueden informar muy pocos OSD.
why-ceph-wrongly-down =
    .rule = El mapa decide si un OSD está up. Uno marcado como down estando en marcha debe arrancar de nuevo y ponerse al día.
why-ceph-store-lost =
    .rule = El almacén de los monitores contiene los mapas de OSD. Sin él, ningún OSD puede marcarse como up o down.
why-ceph-store-rebuilt =
    .rule = Cada OSD guarda copias de los mapas, así que un operador puede restaurar los monitores con ellas.
why-ceph-active =
    .rule = El primer OSD del acting set es el primario. Atiende cuando todas las réplicas han guardado el log de referencia.
    .phase = Peering
why-ceph-peered =
    .rule = Por debajo de min_size, un PG se bloquea en vez de confirmar escrituras que están en muy pocos discos.
why-ceph-pool-full =
    .rule = CRUSH no puede colocar un objeto en otro sitio, así que un solo OSD lleno detiene las escrituras de todo el pool.
why-ceph-pool-room =
    .rule = El nuevo mapa quita la marca de lleno del pool, y los clientes reenvían las escrituras que retenían.
why-ceph-too-full =
    .rule = Un OSD casi lleno rechaza los backfills, para que una reparación no lo llene y bloquee el pool.
why-ceph-out = { $node } marca a { $osd } como out tras { $time }, y CRUSH mueve sus datos a otros OSD.
    .rule = Tras mon_osd_down_out_interval, Ceph considera permanente el fallo y restaura las réplicas que faltan.
why-ceph-backfills =
    .rule = Si el log no basta para poner al día un OSD, el primario compara y copia todo el PG.
why-ceph-boots =
    .rule = Sus PG repiten el peering, y recupera los objetos que se escribieron mientras estaba down.

## Trade-offs

tradeoff-ceph-grace =
    .lower = Ahora basta una pausa de { $value } para marcar como down un OSD sano.
    .higher = Las escrituras esperan al menos { $value } a un OSD que ha dejado de responder.
tradeoff-ceph-scale =
    .higher = Todos los timeouts de Ceph se acortan, así que basta una pausa corta para marcar un OSD como down y mover datos.
    .lower = Todos los timeouts de Ceph se alargan, así que las escrituras esperan más a un OSD que ha fallado de verdad.
tradeoff-ceph-min-size =
    .lower = Las escrituras se confirman con menos copias, así que un disco averiado más puede perderlas.
    .higher = Un PG se bloquea tras menos fallos.
    .on = Un PG confirma escrituras con solo min_size copias, y se bloquea con menos. Un valor bajo arriesga los datos, y uno alto, la disponibilidad.
    .off = Un PG confirma escrituras con solo min_size copias, y se bloquea con menos. Un valor bajo arriesga los datos, y uno alto, la disponibilidad.
tradeoff-ceph-size =
    .higher = Cada objeto ocupa más espacio, y cada escritura espera a más discos.
    .lower = Cada objeto tiene menos copias, así que bastan menos discos averiados para perderlo.
tradeoff-ceph-apart =
    .host = Las réplicas viajan entre dominios de fallo, y un PG no puede tener más réplicas que dominios.
    .rack = Las réplicas viajan entre dominios de fallo, y un PG no puede tener más réplicas que dominios.
tradeoff-ceph-backfills =
    .higher = Las reparaciones quitan más tiempo de disco a los clientes.
    .lower = A los objetos les faltan réplicas durante más tiempo.
