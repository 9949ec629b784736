why-snapshots-rule = Un nodo registra su saldo cuando inicia un snapshot o recibe su primer marcador.
    .rule = Luego envía un marcador por cada canal, y registra el dinero de cada canal entrante hasta que llega el marcador de ese canal.
why-snapshots-markers = El snapshot { $snapshot } tiene { $have } de sus { $need } marcadores, porque algunos no llegan a { $awaited } o no salen de allí.
    .rule = Un snapshot solo se completa cuando un marcador ha cruzado cada canal. No hay timeout, y las transferencias no lo esperan.
why-snapshots-blocked = No puede completarse ningún snapshot nuevo, porque hay marcadores que no llegan a { $awaited } o no salen de allí.
    .rule = Un snapshot solo se completa cuando un marcador ha cruzado cada canal. No hay timeout, y las transferencias no lo esperan.
why-snapshots-unordered = Sin canales FIFO, una transferencia y un marcador pueden adelantarse entre sí.
    .rule = Entonces el marcador ya no separa el dinero enviado antes del snapshot del enviado después.
tradeoff-snapshots-fifo =
    .on = Un mensaje que adelanta a otro en su canal tiene que esperarlo.

why-snapshots-complete = El snapshot { $snapshot } está completo
why-snapshots-recording = { $snapshot ->
    [0] Aún no ha empezado ningún snapshot
   *[other] Se está registrando el snapshot { $snapshot }
 }
why-snapshots-stalled = No puede completarse ningún snapshot nuevo
