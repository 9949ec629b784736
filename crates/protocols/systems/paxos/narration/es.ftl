why-paxos-rule = Cualquier servidor puede proponer un valor. Necesita las promesas de una mayoría, y luego sus votos.
    .rule = No hay líder que sustituir. Un proponente rechazado, o sin mayoría tras { $value }, prueba con un ballot mayor.
why-paxos-no-majority = { $have ->
    [0] Ningún aceptor está en marcha, y la mayoría es { $need } de { $voters }.
    [one] Ningún aceptor alcanza a otro, y la mayoría es { $need } de { $voters }.
   *[other] Solo { $have } de los { $voters } aceptores están en marcha y conectados, y la mayoría es { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Las dos fases necesitan una mayoría, así que Paxos espera en vez de arriesgarse a tener dos valores para un decreto.
why-paxos-no-disks = { $have ->
    [0] Ningún aceptor conectado puede escribir en disco, y la mayoría es { $need } de { $voters }.
    [one] Solo uno de los { $voters } aceptores puede escribir en disco y responder, y la mayoría es { $need }.
   *[other] Solo { $have } de los { $voters } aceptores pueden escribir en disco y responder, y la mayoría es { $need }.
 }
    .rule = Un aceptor solo responde cuando su promesa o su voto está en disco, para no olvidarlo si se cae.
why-paxos-silent-server = { $node } { $node-count ->
    [one] envía todas sus peticiones a { $awaited }, que no responde.
   *[other] envían todas sus peticiones a { $awaited }, que no responde.
 }
    .rule = Cada cliente se queda con un proponente y nunca cambia. Los demás proponentes solo necesitan una mayoría, así que continúan.
why-paxos-proposer-without-disk = { $node } no puede escribir en disco, así que no puede proponer los comandos de sus clientes.
    .rule = Un proponente guarda su ballot antes de enviar Prepare, para no reutilizarlo nunca tras una caída.
why-paxos-cut-off-proposer = { $node } solo recibe respuesta de { $have } de los { $voters } aceptores, contándose a sí mismo, y necesita { $need }.
    .badge = alcanza { $have }, necesita { $need }
    .rule = Las dos fases necesitan una mayoría, así que sus clientes agotan el timeout. Los proponentes que sí la alcanzan continúan.
why-paxos-backing-off = { $node } no logró una mayoría a tiempo y hace una pausa antes del siguiente ballot: { $elapsed } de { $limit }.
    .past = { $node } hizo una pausa antes del siguiente ballot, porque uno anterior había agotado el timeout.
    .rule = Ambas fases necesitan respuestas de una mayoría. Todo proponente que no las recibe a tiempo hace una pausa y reintenta con un ballot mayor.
why-paxos-late-replies = Con la sincronización a disco, la ida y vuelta a una mayoría tarda { $trip }, más que el timeout de propuesta de { $timeout }.
    .rule = Un proponente abandona su ballot cuando vence el timeout, e ignora las respuestas que llegan después.
why-paxos-slow-proposer = { $node } va lento, y ejecuta las dos fases para cada comando de sus clientes.
    .rule = Cada cliente se queda con un proponente, que marca su ritmo. Los demás proponentes solo necesitan la mayoría más rápida.
why-paxos-slow-majority = { $node } necesita un aceptor lento para su mayoría de { $need }, así que las dos fases esperan a uno.
    .rule = Cada fase termina en cuanto responden los { $need } aceptores más rápidos de los { $voters }.
why-paxos-minority-missing = { $node } no espera a { $awaited }, porque { $have } de los { $voters } aceptores son mayoría.
    .rule = Cada fase termina en cuanto responden { $need } aceptores cualesquiera. No hay líder, así que no hace falta una elección.
why-paxos-duel = { $node } se desplazan una y otra vez con ballots mayores en el decreto { $decree }.
    .rule = Cada Prepare mayor hace que los aceptores rechacen el Accept del proponente anterior. Una pausa aleatoria dejaría terminar a uno.
why-paxos-contention = { $node } compiten por los mismos decretos, así que algunos comandos pierden una y otra vez y tienen que esperar.
    .rule = Cada decreto admite un comando, y un ballot mayor obliga a los demás proponentes a empezar de nuevo. Multi-Paxos evita esta contención con un único líder.
why-paxos-livelock = Sin una pausa aleatoria, dos proponentes pueden desplazarse mutuamente para siempre.
    .rule = Paxos nunca elige dos valores, pero solo avanza si un proponente completa las dos fases sin interrupción.

why-decree-times-out =
    .rule = Un proponente que no tiene mayoría tras { $value } vuelve a intentarlo con un ballot mayor.
why-decree-starts-empty =
    .rule = Recupera los valores decididos cuando vuelve a proponer. Pero vota de inmediato, y Paxos solo es seguro si los aceptores nunca olvidan.

## Trade-offs

tradeoff-paxos-backoff =
    .random = Un proponente rechazado hace una pausa aunque su rival ya haya terminado.
    .fixed = Sin una pausa aleatoria, dos proponentes pueden desplazarse sin fin.
    .none = Sin una pausa aleatoria, dos proponentes pueden desplazarse sin fin.
tradeoff-paxos-pause =
    .lower = Los proponentes que reintentan antes se desplazan unos a otros más a menudo.
    .higher = Un proponente rechazado espera más, aunque su rival ya haya terminado.
tradeoff-paxos-timeout =
    .lower = Un proponente también abandona un ballot cuyas respuestas solo llegan tarde.
    .higher = Un proponente cuyos mensajes se pierden espera más antes de reintentar.
