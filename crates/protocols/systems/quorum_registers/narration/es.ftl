why-quorum-rule = Con N = { $n }, una escritura espera a W = { $w } de las réplicas, y una lectura a R = { $r }.
    .rule = { $overlap ->
        [none] R + W ≤ N, así que una lectura puede no incluir ninguna réplica con la última escritura.
        [sloppy] R + W > N, pero los sustitutos también cuentan, así que los quórums de lectura y escritura pueden no solaparse.
       *[always] R + W > N, así que todo quórum de lectura se solapa con todo quórum de escritura. No hay líder ni, por tanto, failover.
    }

## Waits

why-quorum-too-few-reads = A { $node } { $have ->
    [0] no llega ninguna respuesta,
    [one] solo llega { $have } respuesta,
   *[other] solo llegan { $have } respuestas,
 } pero el quórum de lectura es R = { $need }.
    .badge = { $have } de { $need } respuestas
    .rule = Sin { $awaited }, las peticiones agotan su timeout. Con menos de R respuestas, a todas podría faltarles la última escritura.
why-quorum-too-few-writes = A { $node } { $have ->
    [0] no llega ninguna confirmación,
    [one] solo llega { $have } confirmación,
   *[other] solo llegan { $have } confirmaciones,
 } pero el quórum de escritura es W = { $need }.
    .badge = { $have } de { $need } respuestas
    .rule = Un servidor confirma tras guardar en disco. Sin { $awaited }, las escrituras agotan su timeout, pero las otras copias no se deshacen.
why-quorum-enough = Las peticiones funcionan sin { $awaited }, porque con { $have } de las { $n } réplicas aún se cumple W = { $w }.
    .rule = El coordinador pregunta a todas las réplicas y usa las primeras R = { $r } respuestas o W = { $w } confirmaciones. No necesita failover.
why-quorum-sloppy = Una petición que necesita a { $awaited } espera { $timeout } y después va a otro servidor.
    .rule = En un sloppy quorum, cualquier servidor puede sustituir a una réplica que calla. Guarda un hint y entrega la escritura más tarde.
why-quorum-random = Una petición puede agotar su timeout si su quórum aleatorio incluye a { $awaited }.
    .rule = El coordinador solo contacta con las réplicas que necesita, así que no tiene respuestas de sobra.
why-quorum-no-replica = { $node } { $node-count ->
    [one] no es una réplica, así que los quórums no lo necesitan.
   *[other] no son réplicas, así que los quórums no los necesitan.
 }
    .rule = Solo los primeros N = { $n } de los servidores guardan claves. Los demás sirven de sustitutos en un sloppy quorum.
why-quorum-no-coordinator = Los clientes no reciben respuesta de { $node }, así que las peticiones que envían allí fallan o se reintentan.
    .rule = Un cliente depende del servidor que coordina su petición, aunque haya suficientes réplicas disponibles.
why-quorum-slow-ignored = Las peticiones no esperan a { $awaited }, porque las réplicas más rápidas forman los quórums.
    .rule = El coordinador usa las primeras R = { $r } respuestas o W = { $w } confirmaciones, y no espera al resto.
why-quorum-slow = Las peticiones que dependen de { $awaited } son más lentas.
    .rule = Una petición tarda tanto como su coordinador y la réplica más lenta de su quórum.
why-quorum-skew = El reloj de { $node } va { $skew } por delante del de { $behind }, así que sus escrituras tienen etiquetas mayores.
    .rule = Las réplicas conservan la etiqueta mayor. Confirman una escritura posterior con una marca de tiempo menor, pero no la conservan.

## Risks

why-quorum-risk-overlap = R + W ≤ N: con R = { $r }, W = { $w } y N = { $n }, dos quórums pueden no solaparse.
    .rule = Una lectura puede recibir todas sus respuestas de réplicas que aún no tienen la última escritura.
why-quorum-risk-sloppy = Un sloppy quorum puede guardar una escritura en sustitutos en vez de en las réplicas.
    .rule = Hasta que se entregan los hints, una lectura de las réplicas puede no verla, aunque R + W > N.
why-quorum-risk-clock = Las escrituras se ordenan por las marcas de tiempo de los relojes de sus coordinadores.
    .rule = Si los relojes difieren, una escritura posterior puede recibir una etiqueta menor, y ninguna lectura la devuelve.
why-quorum-risk-write-back = Una lectura devuelve la versión más nueva que ve, sin volver a escribirla.
    .rule = Mientras una escritura está incompleta, una lectura puede verla y otra posterior no.
why-quorum-risk-disks = Una escritura confirmada puede estar solo en W = { $w } de los servidores.
    .rule = Una réplica que ha perdido su disco sigue contando para los quórums: una lectura puede no ver la escritura, o no quedar ninguna copia.

## Decisions

why-quorum-stands-in =
    .rule = En un sloppy quorum, la respuesta de otro servidor cuenta en lugar de la de una réplica que calla.
why-quorum-returned =
    .rule = Un sustituto solo conserva una escritura con hint hasta que la réplica la confirma (hinted handoff).
    .phase = Hinted handoff
why-quorum-restarts =
    .rule = Una réplica no se pone al día sola. Las lecturas toman la versión más nueva de su quórum, y las escrituras posteriores la actualizan.

## Trade-offs

tradeoff-quorum-registers-r =
    .higher = Las peticiones esperan a más réplicas, así que son más lentas y toleran menos fallos.
    .lower = Si R + W ≤ N, una lectura puede no ver una escritura confirmada.
    .on = Los quórums mayores son más lentos y toleran menos fallos. Si R + W ≤ N, una lectura puede no ver una escritura confirmada.
    .off = Un quórum es una mayoría, y sin ella las peticiones fallan.
tradeoff-quorum-registers-w =
    .higher = Las peticiones esperan a más réplicas, así que son más lentas y toleran menos fallos.
    .lower = Si R + W ≤ N, una lectura puede no ver una escritura confirmada.
    .on = Los quórums mayores son más lentos y toleran menos fallos. Si R + W ≤ N, una lectura puede no ver una escritura confirmada.
    .off = Un quórum es una mayoría, y sin ella las peticiones fallan.
tradeoff-quorum-registers-copies =
    .higher = Cada clave ocupa más disco, y cada petición va a más servidores.
    .lower = Basta perder menos discos para perder datos.
tradeoff-quorum-registers-sloppy =
    .on = Los quórums ya no tienen que solaparse, así que las lecturas pueden ser obsoletas.
    .off = Las peticiones fallan mientras respondan muy pocas réplicas.
tradeoff-quorum-registers-patience =
    .lower = Se prescinde más a menudo de réplicas que solo son lentas, y las lecturas obsoletas son más probables.
    .higher = Las peticiones esperan más a una réplica que de verdad ha caído.
tradeoff-quorum-registers-ask =
    .all = Cada réplica atiende todas las peticiones.
    .quorum = Una sola réplica que no responde puede hacer que una petición acabe en timeout.
tradeoff-quorum-registers-coordinator = Cada petición da un salto más, y depende del servidor que la coordina.
    .client = Cada cliente tiene que conocer todas las réplicas y conectarse a ellas.
tradeoff-quorum-registers-tags =
    .query = Cada escritura necesita un viaje de ida y vuelta más.
    .clock = Con un reloj erróneo, una escritura posterior puede perder frente a una anterior.
tradeoff-quorum-registers-write-back =
    .on = Cada lectura necesita un viaje de ida y vuelta más, y también un quórum de escritura.
