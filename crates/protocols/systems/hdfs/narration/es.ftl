why-hdfs-rule = El NameNode activo elige DataNodes para cada bloque, y el cliente escribe a través de ellos en un pipeline.
    .rule = El NameNode solo repone las réplicas de un DataNode tras { $dead } sin heartbeats. Por defecto, solo un operador puede hacer failover a un standby.

## NameNodes and JournalNodes

why-hdfs-standby = Ningún NameNode activo responde, y { $node } sigue en standby hasta que un operador haga failover.
    .rule = { $case ->
        [restarted] Toda lectura y escritura empieza en el NameNode activo. El failover automático viene desactivado, y un NameNode reiniciado queda en standby.
       *[other] Toda lectura y escritura empieza en el NameNode activo. El failover automático viene desactivado, así que ningún standby toma el relevo solo.
    }
why-hdfs-no-namenode = Ningún NameNode responde, así que los clientes no pueden abrir ni crear archivos.
    .rule = Solo un NameNode sabe dónde están los bloques. Si ha abortado, sigue detenido hasta que un operador lo reinicia.
why-hdfs-takeover = { $node } está asumiendo el log de ediciones. Puede usar { $have } de { $total } JournalNodes y necesita { $need }.
    .rule = Para ser el activo, un NameNode obtiene una época mayor de una mayoría de los JournalNodes, que después rechazan la anterior.
why-hdfs-no-journal-quorum = { $node } no puede hacer commit de ediciones: puede usar { $have } de { $total } JournalNodes y necesita { $need }.
    .past = { $node } no pudo hacer commit de ediciones porque solo podía usar { $have } de { $total } JournalNodes.
    .badge = aborta en { $left }
    .rule = Cada escritura necesita ediciones en una mayoría. Si una tarda { $timeout } (dfs.qjournal.write-txns.timeout.ms), el NameNode aborta.
why-hdfs-safe-mode = { $node } está en modo seguro tras un reinicio, así que rechaza las escrituras.
    .rule = Los DataNodes tienen que decirle dónde están los bloques. Cuando han notificado casi todos, espera { $extension } más.
why-hdfs-safe-mode-disk = { $node } rechaza las escrituras porque entró en modo seguro cuando se llenó su disco.
    .rule = Las lecturas siguen funcionando. Revisa su disco cada { $interval }, y sale del modo seguro en cuanto encuentra espacio libre.
why-hdfs-namenode-stalled = Las escrituras esperan porque { $node } no puede hacer sync de su copia del log de ediciones.
    .rule = Una edición debe estar en el disco del NameNode y en una mayoría de los JournalNodes. Las lecturas no necesitan ediciones.
why-hdfs-namenode-full = El disco de { $node } está lleno, pero aún no lo ha notado y sigue aceptando escrituras.
    .rule = Revisa su espacio libre cada { $interval } (dfs.namenode.resource.check.interval), y entonces entra en modo seguro.
why-hdfs-namenode-slow = { $node } va lento, y cada lectura y escritura tiene que llamarlo.
    .rule = Solo hay un NameNode activo a la vez, y nada sustituye a uno lento.
why-hdfs-silent-namenode = { $node } espera al NameNode { $awaited }, que no le responde.
    .rule = En este modelo, un cliente prueba el siguiente NameNode tras { $timeout } de silencio. Hadoop espera más con una conexión abierta. Un standby rechaza sus llamadas.
why-hdfs-two-active = { $node } sigue actuando como NameNode activo, aunque { $awaited } ha tomado el relevo.
    .rule = Los JournalNodes rechazan sus ediciones. Pero las lecturas no las necesitan, así que puede devolver archivos antiguos hasta que se entere.
why-hdfs-journal-missing = { $node } hace commit de ediciones sin { $awaited } porque { $have } de los { $total } JournalNodes son mayoría.
    .rule = Una edición tiene commit cuando { $need } JournalNodes la tienen en disco. Los demás se ponen al día después.
why-hdfs-journal-slow = { $node } no espera a { $awaited } porque los JournalNodes más rápidos son mayoría.
    .rule = Una edición tiene commit en cuanto cualquier mayoría de los JournalNodes la tiene en disco.
why-hdfs-other-namenode = El clúster no necesita a { $awaited } porque { $node } es el NameNode activo.
    .rule = Un standby no atiende a clientes ni guarda ediciones para el NameNode activo. Solo importa en el próximo failover.

## DataNodes

why-hdfs-datanode-silent = { $node } sigue enviando clientes a { $awaited }, cuyos heartbeats han cesado: { $elapsed } de { $limit }.
    .past = { $node } siguió enviando clientes a { $awaited }, aunque sus heartbeats habían cesado.
    .rule = Un DataNode cuenta como vivo durante al menos { $dead }. Si no responde, cada lectura o pipeline lo espera { $socket } o más.
why-hdfs-datanode-refuses = Los clientes evitan a { $awaited } mientras { $node } espera para darlo por muerto: { $elapsed } de { $limit }.
    .past = Los clientes evitaron a { $awaited }, al que { $node } no había marcado como muerto.
    .rule = Rechaza las conexiones al instante, así que los clientes prueban otros DataNodes. Sus bloques solo se copian tras { $dead } sin heartbeats.
why-hdfs-datanode-dead = { $node } no cuenta a { $awaited } como vivo, así que no le envía clientes.
    .rule = Ordena copiar las réplicas restantes a otros DataNodes, empezando por los bloques que tienen menos.
why-hdfs-unreachable-block = El bloque { $block } no se puede leer porque ningún DataNode en marcha tiene una réplica.
    .rule = Un bloque solo se puede leer o copiar mientras al menos una de sus réplicas esté disponible.
why-hdfs-all-full = No se puede escribir ningún bloque porque todos los DataNodes disponibles tienen el disco lleno.
    .rule = El NameNode solo coloca bloques nuevos en DataNodes que notifican espacio libre. Las lecturas siguen funcionando.
why-hdfs-datanode-full = Los bloques nuevos evitan a { $node } porque { $node-count ->
    [one] su disco está lleno.
   *[other] sus discos están llenos.
 }
    .rule = Un DataNode lleno rechaza los pipelines, y tras su próximo heartbeat el NameNode deja de elegirlo. Sigue atendiendo lecturas.
why-hdfs-datanode-stalled = Los syncs a disco de { $node } no terminan, pero las escrituras no los esperan.
    .rule = Sin hsync, un DataNode confirma un bloque que solo está en su caché de páginas.
why-hdfs-hsync-stalled = Los pipelines que pasan por { $node } esperan un sync a disco que no termina.
    .rule = Con hsync, cada DataNode del pipeline debe hacer sync del bloque. Los heartbeats continúan, así que el NameNode sigue eligiéndolo.
why-hdfs-datanode-link = Los pipelines que cruzan un enlace roto entre { $node } esperan un timeout.
    .rule = El NameNode aún recibe sus heartbeats y sigue combinándolos. Un DataNode abandona al siguiente tras { $socket } o más.
why-hdfs-datanode-slow = { $node } { $node-count ->
    [one] va lento, igual que todo pipeline que lo incluye.
   *[other] van lentos, igual que todo pipeline que incluye a alguno.
 }
    .rule = Un paquete solo se confirma cuando lo tienen todos los DataNodes del pipeline.

## Decisions

why-hdfs-dead =
    .rule = Cada { $recheck }, el NameNode busca DataNodes que lleven { $dead } en silencio. La larga espera evita copias innecesarias.
why-hdfs-silent =
    .rule = Un DataNode espera al menos { $socket } al siguiente del pipeline (dfs.client.socket-timeout).
why-hdfs-new-report =
    .rule = Un DataNode reiniciado notifica lo que hay en su disco. Las réplicas que ha perdido se copian de nuevo si un archivo aún las necesita.
why-hdfs-resends-log =
    .rule = Un JournalNode solo cuenta para la mayoría de una edición si también tiene todas las anteriores.
why-hdfs-fenced =
    .rule = Los JournalNodes solo aceptan ediciones de la mayor época que han prometido, así que dos NameNodes no pueden hacer commit a la vez.
why-hdfs-no-quorum =
    .rule = Un NameNode que no puede guardar sus ediciones se detiene, y sigue así hasta que un operador lo reinicia.
why-hdfs-journal-failed =
    .rule = Cada edición necesita una mayoría de los JournalNodes. Sin ella, el NameNode se detiene hasta que un operador lo reinicia.
why-hdfs-steps-down =
    .rule = Un failover pide primero al NameNode activo que renuncie. Si no responde, la nueva época lo excluye.
why-hdfs-active =
    .rule = Una mayoría de los JournalNodes ha prometido esta época, y el NameNode ha recuperado de ellos todas las ediciones con commit.
why-hdfs-abandons =
    .rule = Si no se puede montar un pipeline, el cliente pide otros DataNodes al NameNode y excluye al que ha fallado.
why-hdfs-recovers =
    .rule = El cliente sigue con los DataNodes restantes. El nuevo generation stamp marca como obsoleta la réplica del que ha fallado.
why-hdfs-replaces =
    .rule = Un cliente sustituye a un DataNode caído si usa hsync o si queda como mucho la mitad de las réplicas.
why-hdfs-gives-up =
    .rule = Un cliente solo prueba unos pocos DataNodes más, y da la escritura por fallida si ninguno funciona.
why-hdfs-no-datanode =
    .rule = Un bloque nuevo necesita un DataNode vivo que tenga espacio y no haya fallado ya durante esta escritura.
why-hdfs-out-of-space =
    .rule = En modo seguro, el espacio de nombres es de solo lectura hasta que una revisión posterior encuentra espacio libre.
why-hdfs-has-space =
    .rule = Desde Hadoop 3.4, la revisión que encuentra espacio libre también termina el modo seguro. Las versiones anteriores esperan a un operador.
why-hdfs-missing =
    .rule = Un lector prueba cada réplica que indica el NameNode, y falla cuando varias consultas no dan con ninguna que funcione.
why-hdfs-copies =
    .rule = El NameNode repone las réplicas de cada bloque a partir de las restantes, empezando por los bloques que tienen menos.
why-hdfs-leaves-safe-mode =
    .rule = El NameNode vuelve a aceptar escrituras cuando conoce una réplica de casi todos los bloques (dfs.namenode.safemode.threshold-pct).
why-hdfs-forced-out-of-safe-mode =
    .rule = El NameNode vuelve a aceptar escrituras, aunque sigan faltando bloques.

## Risks

why-hdfs-risk-page-cache = Los DataNodes confirman un bloque cuando solo está en su caché de páginas.
    .rule = Si todos los DataNodes de un pipeline se quedan sin corriente antes del volcado a disco, el archivo existe pero su bloque no.
why-hdfs-risk-stale = Un NameNode responde lecturas con las ediciones que conoce, sin preguntar a los JournalNodes.
    .rule = Devuelve archivos antiguos si lo han sustituido sin que lo note, o si tomó el relevo con JournalNodes que habían perdido ediciones.
why-hdfs-risk-disks = Un bloque solo sobrevive mientras sobreviva una de sus réplicas.
    .rule = El NameNode repara un bloque copiando una réplica restante, así que, si antes se pierden todas, el bloque se pierde.

## Trade-offs

tradeoff-hdfs-scale =
    .higher = Ahora una pausa breve rompe pipelines, o hace que un DataNode sano se dé por muerto y se copien sus bloques.
    .lower = Los clientes y el NameNode esperan más a un DataNode que ha fallado de verdad.
tradeoff-hdfs-replication =
    .higher = Cada bloque ocupa más disco, y su pipeline es más largo.
    .lower = Cada bloque tiene menos réplicas, así que bastan menos fallos para perderlo.
tradeoff-hdfs-journalnodes =
    .higher = Hacen falta { $value } JournalNodes, y cada edición espera a su mayoría.
    .lower = El log de ediciones tiene menos copias.
tradeoff-hdfs-hsync =
    .on = Cada bloque espera un sync a disco en cada uno de sus DataNodes.
    .off = Un corte de luz puede hacer perder bloques confirmados.
