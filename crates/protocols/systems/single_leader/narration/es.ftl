## Standing rules

why-single-leader-rule-async = El líder confirma cada escritura sin esperar a sus seguidores.
    .rule = { $mode ->
        [manual] Si el líder falla, ningún seguidor toma el relevo hasta que un operador promueva a uno.
       *[automatic] Un seguidor que no recibe ningún heartbeat durante { $timeout } inicia un failover.
    }
why-single-leader-rule-semi-sync = El líder confirma una escritura cuando { $count ->
    [one] la ha confirmado { $count } seguidor
   *[other] la han confirmado { $count } seguidores
 }, o tras { $fallback }.
    .rule = { $mode ->
        [manual] Si el líder falla, ningún seguidor toma el relevo hasta que un operador promueva a uno.
       *[automatic] Un seguidor que no recibe ningún heartbeat durante { $timeout } inicia un failover.
    }
why-single-leader-rule-sync = El líder solo confirma una escritura cuando { $count ->
    [one] la ha confirmado { $count } seguidor
   *[other] la han confirmado { $count } seguidores
 }.
    .rule = { $mode ->
        [manual] Si el líder falla, ningún seguidor toma el relevo hasta que un operador promueva a uno.
       *[automatic] Un seguidor que no recibe ningún heartbeat durante { $timeout } inicia un failover.
    }

## Failover

why-single-leader-silent = { $node } { $node-count ->
    [one] espera
   *[other] esperan
 } un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = No llegó ningún heartbeat de { $awaited }, así que corrió el timeout de failover en { $node }.
    .rule = Un seguidor no distingue un líder caído de uno lento. Cada { $interval } comprueba si ha vencido el timeout.
why-single-leader-no-leader = { $node } { $node-count ->
    [one] espera
   *[other] esperan
 } noticias de un líder: { $elapsed } de { $limit }.
    .past = No hubo noticias de ningún líder, así que corrió el timeout de failover en { $node }.
    .rule = Un servidor solo intenta tomar el relevo tras un timeout de failover completo sin heartbeats.
why-single-leader-poll = { $node-count ->
    [one] { $node } espera las posiciones de log de los demás servidores: { $elapsed } de { $limit }.
   *[other] { $node } esperan las posiciones de log de los demás servidores: { $elapsed } de { $limit }.
 }
    .past = { $node-count ->
        [one] { $node } pidió a los demás servidores sus posiciones de log.
       *[other] { $node } pidieron a los demás servidores sus posiciones de log.
    }
    .badge = inicia el failover
    .rule = Antes de tomar el relevo, un servidor busca otro líder o un log más nuevo. Espera a que respondan todos o se agote el tiempo.
why-single-leader-manual = Los clientes no tienen líder, y ningún seguidor toma el relevo porque el failover es manual.
    .rule = Las escrituras fallan hasta que el líder vuelva o un operador promueva a un seguidor.
why-single-leader-no-quorum = { $node } solo alcanza a { $have } de los { $total } servidores, contándose a sí mismo, y un failover necesita { $need }.
    .badge = alcanza { $have }, necesita { $need }
    .rule = Un grupo menor podría estar aislado de un líder activo o carecer de una escritura confirmada, así que no toma el relevo.
why-single-leader-lags-bytes = No se promueve a ningún seguidor, porque { $node } lleva { $lag } bytes de retraso y el límite es { $max }.
    .rule = El límite sacrifica disponibilidad para conservar las escrituras confirmadas. Debe volver el líder anterior, o un operador debe promover a un seguidor.
why-single-leader-lags-time = No se promueve a ningún seguidor, porque { $node } lleva { $lag } de retraso y el límite es { $max }.
    .rule = El límite sacrifica disponibilidad para conservar las escrituras confirmadas. Debe volver el líder anterior, o un operador debe promover a un seguidor.
why-single-leader-all-down = No hay ningún servidor en marcha, así que los clientes no reciben respuesta.
    .rule = La replicación solo ayuda mientras haya al menos un servidor en marcha.
why-single-leader-no-clients = Ningún cliente alcanza al líder, { $node }, pero sus seguidores aún lo oyen.
    .rule = Solo la falta de heartbeats inicia un failover. Los seguidores no saben si los clientes alcanzan al líder.
why-single-leader-two-leaders = { $node } sigue actuando como líder, aunque { $leader } ha tomado el relevo en la época { $epoch }.
    .rule = { $fencing ->
        [off] Sin fencing, el antiguo líder nunca renuncia, y los dos logs pueden divergir hasta que un operador lo degrade.
       *[on] El antiguo líder solo renuncia al conocer la época superior. Entonces descarta las escrituras que le faltan a { $leader }.
    }

## Replication

why-single-leader-backlog = El nuevo líder, { $node }, debe aplicar { $count ->
    [one] { $count } escritura más
   *[other] { $count } escrituras más
 } antes de atender a los clientes.
    .rule = Las recibió como seguidor. Hasta que las aplique, faltarían en sus lecturas.
why-single-leader-full = El disco del líder, { $node }, está lleno, así que no puede registrar ninguna escritura.
    .rule = { $reaction ->
        [panic] Se apaga con la siguiente escritura, y sus heartbeats cesan.
        [wait] Las escrituras esperan a que haya espacio. Los heartbeats no usan el disco, así que no hay failover.
       *[reject] Rechaza todas las escrituras. Los heartbeats no usan el disco, así que no hay failover.
    }
why-single-leader-stalled = El líder, { $node }, no puede guardar su log en disco, así que todas las escrituras esperan.
    .rule = Solo replica una escritura tras el sync. Los heartbeats no usan el disco, así que los seguidores no inician un failover.
why-single-leader-unflushed = { $node } no puede guardar su log en disco, pero sigue confirmando escrituras desde la memoria.
    .rule = Solo replica una escritura tras el sync, así que ningún disco ni seguidor tiene estas escrituras.
why-single-leader-sync = Las escrituras en { $node } esperan a { $awaited }: reciben { $have } de { $need ->
    [one] { $need } confirmación necesaria.
   *[other] { $need } confirmaciones necesarias.
 }
    .rule = { $mode ->
        [semi] Primero debe confirmarlas un seguidor. Tras { $fallback } sin confirmación, la replicación pasa a ser asíncrona.
       *[sync] La replicación síncrona no tiene timeout. Se bloquea en vez de confirmar una escritura con muy pocas copias.
    }
why-single-leader-semi-sync = { $node } espera una confirmación de { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó una confirmación de { $awaited }.
    .rule = La replicación semisíncrona bloquea las escrituras hasta que vence este timeout, y después pasa a ser asíncrona.
why-single-leader-standby = { $node } espera una confirmación de { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó una confirmación de { $awaited }.
    .rule = Con FIRST solo cuentan los standbys de mayor prioridad. Si uno no responde, el siguiente lo sustituye tras este timeout.
why-single-leader-stale-reads = { $node } no aplica escrituras nuevas, pero sigue respondiendo a las lecturas.
    .rule = Un seguidor responde con sus propios datos por mucho retraso que lleve, así que sus lecturas quedan obsoletas.
why-single-leader-delayed-reads = { $node } no aplica escrituras nuevas, así que allí una lectura espera si su cliente ha escrito desde entonces.
    .rule = Para garantizar read-your-writes, un seguidor retrasa una lectura hasta aplicar la última escritura de ese cliente.
why-single-leader-fell-back = { $node } ha pasado a replicación asíncrona y ya no espera a los seguidores.
    .rule = Hasta que los seguidores se pongan al día, un failover puede perder escrituras confirmadas.
why-single-leader-alone = { $node } no recibe confirmación de ningún seguidor, pero tampoco la espera.
    .rule = La replicación es asíncrona, así que una escritura que { $node } confirme ahora puede no existir en ningún otro sitio.
why-single-leader-async = { $node } confirma las escrituras sin { $awaited }, porque la replicación es asíncrona.
    .rule = El líder nunca espera a un seguidor. El que se retrasa se pone al día más tarde con el log del líder.
why-single-leader-enough = { $node } confirma las escrituras sin { $awaited }, porque { $have ->
    [one] las confirma otro seguidor
   *[other] las confirman otros { $have } seguidores
 }.
    .rule = Una escritura solo necesita { $need ->
        [one] { $need } confirmación.
       *[other] { $need } confirmaciones.
    } Un seguidor que se retrasa se pone al día más tarde con el log del líder.
why-single-leader-slow-leader = { $node } va lento, pero sigue siendo el líder mientras sus heartbeats lleguen a tiempo.
    .rule = Un failover solo sustituye a un líder que calla. Toda escritura pasa por el líder, así que él marca el ritmo.
why-single-leader-slow-needed = { $node } necesita confirmaciones de { $awaited }, así que todas las escrituras son más lentas.
    .rule = Una escritura tarda tanto como el seguidor más lento cuya confirmación necesita.
why-single-leader-slow-follower = { $node } no espera a { $awaited }, así que las escrituras son tan rápidas como antes.
    .rule = El líder no necesita la confirmación de los seguidores lentos. Estos solo se retrasan más.

## Risks

why-single-leader-risk-async = El líder confirma una escritura, y la muestra a los lectores, antes de que la tenga ningún seguidor.
    .rule = Con replicación asíncrona, un failover pierde las escrituras que no habían llegado al nuevo líder.
why-single-leader-risk-fallback = Tras su timeout, la replicación semisíncrona confirma escrituras que no tiene ningún seguidor.
    .rule = Un failover en ese periodo las pierde, igual que con replicación asíncrona.
why-single-leader-risk-memory = El líder confirma una escritura antes de que esté en su propio disco.
    .rule = Una caída pierde las escrituras que el WAL writer aún no había guardado.
why-single-leader-risk-successor = El siguiente seguidor de la lista toma el relevo sin comparar los logs.
    .rule = Prevalece el log del nuevo líder, así que se descartan las escrituras que solo tenían otros servidores.
why-single-leader-risk-received = Un seguidor confirma una escritura antes de que esté en su disco.
    .rule = Un corte de corriente puede borrar la copia del seguidor, y entonces un failover pierde la escritura.
why-single-leader-risk-copies = Una escritura confirmada solo está a salvo si el siguiente líder aún la tiene.
    .rule = Un disco perdido o una promoción forzada pueden dar un líder sin ella, y los demás servidores adoptan su log.
why-single-leader-risk-follower-reads = Los seguidores responden a las lecturas con sus propios datos.
    .rule = Un seguidor aplica las escrituras después que el líder, así que puede devolver un valor antiguo.
why-single-leader-risk-unapplied = Un seguidor confirma una escritura antes de aplicarla, y responde a las lecturas con sus propios datos.
    .rule = Por eso, incluso un seguidor síncrono puede devolver un valor antiguo. En PostgreSQL, solo synchronous_commit = remote_apply espera a que la escritura sea visible allí.
why-single-leader-risk-early-reads = El líder muestra una escritura a los lectores antes de que la confirme un seguidor.
    .rule = Un failover puede descartar entonces una escritura que un cliente ya ha leído.
why-single-leader-risk-old-leader = Un líder responde a las peticiones sin comprobar que sigue siendo el líder.
    .rule = Tras una pausa o una partición puede haber dos líderes, y cada uno puede devolver un valor antiguo.

## Decisions

why-sl-takes-over =
    .rule = { $successor ->
        [any] El siguiente seguidor de la lista toma el relevo sin comparar logs. Su época superior prevalece sobre el antiguo líder.
       *[poll] Salvo que elija un operador, toma el relevo el servidor más avanzado que responde. Su época prevalece sobre el antiguo líder.
    }
why-sl-too-few =
    .rule = Un servidor que alcanza a muy pocos puede ser él mismo el aislado, así que no toma el relevo.
why-sl-times-out =
    .rule = Un servidor no distingue un líder caído de uno lento, así que trata un silencio tan largo como un fallo.
why-sl-steps-down =
    .rule = Gana la época superior, así que un líder que oye a otro más reciente pasa a ser su seguidor.
why-sl-lags-bytes =
    .rule = El límite sacrifica disponibilidad para conservar las escrituras confirmadas. Debe volver el líder anterior, o un operador debe promover a un seguidor.
why-sl-lags-time =
    .rule = El límite sacrifica disponibilidad para conservar las escrituras confirmadas. Debe volver el líder anterior, o un operador debe promover a un seguidor.
why-sl-gives-way =
    .rule = Un líder que ve una época superior sabe que ha sido sustituido. Esto se llama fencing.
why-sl-lost-write =
    .rule = Prevalece el log del nuevo líder. En este modelo, el antiguo elimina por sí solo toda escritura que no esté en él, aunque estuviera confirmada.
why-sl-lost-read =
    .rule = Prevalece el log del nuevo líder. En este modelo, el antiguo elimina por sí solo toda escritura que no esté en él, aunque ya se haya leído.
why-sl-falls-back =
    .rule = Las escrituras vuelven a funcionar, pero hasta que los seguidores se pongan al día, un failover puede perderlas.
why-sl-sender-timeout =
    .rule = El siguiente seguidor por prioridad que esté al día pasa a ser el standby síncrono.
why-sl-panics =
    .rule = Un servidor que no puede escribir su log se apaga. Vuelve a fallar en cada reinicio hasta que haya espacio.
why-sl-resends =
    .rule = El líder retrocede hasta la última entrada en la que coinciden ambos logs y envía todo lo posterior.
why-sl-waits-again =
    .rule = Suficientes seguidores tienen todo el log, así que cada nueva escritura vuelve a esperar su confirmación.

## Trade-offs

tradeoff-single-leader-patience =
    .lower = Ahora basta una pausa o un retraso menor para iniciar un failover innecesario.
    .higher = Tras un fallo real, el failover empieza más tarde.
tradeoff-single-leader-failover =
    .lower = Ahora basta una pausa o un retraso menor para iniciar un failover innecesario.
    .higher = Tras un fallo real, el failover empieza más tarde.
    .timeout = También se sustituye a un líder que solo está aislado o en pausa, así que puede haber dos líderes a la vez.
tradeoff-single-leader-replication =
    .synchronous = Cada escritura espera a un seguidor, y se bloquea si pueden confirmarla muy pocos.
    .semi_synchronous = Las escrituras esperan a un seguidor, pero solo hasta un timeout. Después, un failover puede perder escrituras confirmadas.
    .asynchronous = Un failover puede perder escrituras confirmadas.
tradeoff-single-leader-confirmations =
    .higher = Las escrituras esperan a más seguidores, y se bloquean con menos fallos.
    .lower = Una escritura confirmada tiene menos copias, así que bastan menos fallos para perderla.
tradeoff-single-leader-fallback =
    .lower = Ahora basta una interrupción más corta de los seguidores para que la replicación sea asíncrona.
    .higher = Las escrituras se bloquean más tiempo si ningún seguidor las confirma.
    .off = Cada escritura espera a un seguidor, y se bloquea si pueden confirmarla muy pocos.
tradeoff-single-leader-standbys =
    .any = Ya no se sabe de antemano qué standby tiene todas las escrituras confirmadas.
    .first = Las escrituras esperan a unos standbys concretos, aunque otros sean más rápidos.
tradeoff-single-leader-wal-sender-timeout = Las escrituras esperan más a un standby que ha dejado de responder.
    .lower = Ahora basta un retraso menor para desconectar a un standby sano.
tradeoff-single-leader-full-disk = Un líder con el disco lleno sigue siendo el líder, pero no completa ninguna escritura.
    .panic = El servidor también deja de responder a las lecturas.
tradeoff-single-leader-own-disk =
    .on = Cada escritura espera un sync del disco del líder.
tradeoff-single-leader-confirm =
    .durable = Cada escritura espera un sync del disco de un seguidor.
    .applied = Cada escritura espera a que un seguidor la aplique, así que un seguidor retrasado frena las escrituras.
    .received = Un corte de luz puede borrar del seguidor la copia de una escritura confirmada.
tradeoff-single-leader-successor =
    .most_advanced = Un failover tarda más y necesita respuestas de suficientes servidores.
tradeoff-single-leader-max-lag = Se puede promover a un seguidor más retrasado, así que un failover puede perder más escrituras confirmadas.
    .lower = Más failovers tienen que esperar a un operador.
tradeoff-single-leader-max-lag-time = Se puede promover a un seguidor más retrasado, así que un failover puede perder más escrituras confirmadas.
    .lower = Más failovers tienen que esperar a un operador.
tradeoff-single-leader-commit =
    .after_copies = Los demás clientes ven una escritura un viaje de ida y vuelta más tarde.
tradeoff-single-leader-reads =
    .leader = El líder soporta toda la carga, y las lecturas fallan mientras no hay líder.
    .position = Una lectura espera a que su seguidor aplique la última escritura del cliente, y aún puede no ver las de otros clientes.
    .followers = Una lectura puede devolver un valor antiguo, incluso tras una escritura del propio cliente.
tradeoff-single-leader-fencing = Los mensajes deben llevar la época, y un antiguo líder sigue atendiendo hasta que le llega uno.
    .none = Un antiguo líder nunca renuncia, así que dos logs pueden divergir.
