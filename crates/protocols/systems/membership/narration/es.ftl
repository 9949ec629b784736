why-membership-rule = { $detector ->
    [heartbeats] Cada { $period }, cada miembro envía un heartbeat a todos los demás.
    [phi] Cada { $period }, cada miembro envía un heartbeat a todos los demás.
   *[other] En cada periodo de { $period }, un miembro hace ping a otro y difunde por gossip lo que ha averiguado.
 }
    .rule = { $detector ->
        [swim] Un miembro que no responde pasa a ser sospechoso, y se le declara muerto si no refuta la sospecha a tiempo.
        [strict] La sospecha está desactivada, así que se declara muerto a un miembro que falla un solo sondeo.
        [heartbeats] Cada miembro decide por sí mismo que otro está muerto si sus heartbeats faltan durante más tiempo que el timeout.
       *[phi] Cada miembro aprende los intervalos habituales entre heartbeats, y declara muerto a otro cuando su silencio es demasiado improbable.
    }

why-membership-progress-running = Los miembros se vigilan entre sí
why-membership-progress-detecting = Un miembro que calla sigue en la lista
why-membership-progress-wrong = Se acusa a un miembro vivo
why-membership-progress-none = Ningún miembro está en marcha

why-membership-nobody = Ningún miembro está en marcha.
    .rule = No hay un monitor central, así que solo los miembros pueden detectar un fallo.
why-membership-unnoticed = { $awaited } ha dejado de responder, pero los miembros que no llegan a él aún lo dan por vivo.
    .rule = Cada miembro solo hace ping a otro por periodo, así que un fallo pasa inadvertido hasta que un sondeo elige a ese miembro.
why-membership-probing = { $node } espera a que { $awaited } responda a su ping: { $elapsed } de { $limit }.
    .past = { $node } esperó a que { $awaited } respondiera a su ping.
    .rule = El sondeo falla si al final del periodo no ha llegado un ack, ni directamente ni a través de otro miembro.
why-membership-suspicion = { $awaited } está bajo sospecha, y se le declarará muerto dentro de { $left } si no la refuta.
    .past = { $awaited } estaba bajo sospecha, y los demás esperaron a que la refutara.
    .rule = Un miembro lento parece igual que uno caído, así que SWIM solo lo declara muerto cuando la sospecha vence tras { $limit }.
why-membership-spreading = La noticia de que { $awaited } está muerto ha llegado a { $have } de los { $need } miembros que no llegan a él.
    .rule = Los miembros adjuntan los cambios a sus pings y acks, así que la noticia tarda unos periodos en difundirse.
why-membership-heartbeat = Los miembros esperan un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = Los miembros esperaron un heartbeat de { $awaited }.
    .rule = { $detector ->
        [phi] Phi supera su umbral tras { $limit } de silencio, dados los intervalos habituales entre heartbeats y la pausa permitida.
       *[other] No distinguen un miembro caído de uno lento, así que cada uno solo lo declara muerto tras { $limit } de silencio.
    }
why-membership-detected = { $awaited } está caído, y todos los miembros en marcha lo han declarado muerto.
    .rule = { $detector ->
        [heartbeats] Si se reinicia, su primer heartbeat hace que los demás vuelvan a darlo por vivo.
        [phi] Si se reinicia, su primer heartbeat hace que los demás vuelvan a darlo por vivo.
       *[other] Ya no lo sondean. Para volver, tiene que anunciar un número de encarnación más alto.
    }
why-membership-excluded = { $node } { $node-count ->
    [one] ha declarado muerto a { $awaited }, aunque { $awaited } no se ha caído.
   *[other] han declarado muerto a { $awaited }, aunque { $awaited } no se ha caído.
 }
    .rule = Un detector de fallos solo ve silencio, así que un miembro en pausa o aislado parece igual que uno caído.
why-membership-indirect = { $node } no recibe ack de { $awaited }, pero otros miembros pueden hacerle ping en su nombre.
    .rule = Un ack retransmitido por otro miembro también cuenta, así que un solo enlace roto no tiene por qué dar a nadie por muerto.
why-membership-no-helpers = { $node } no recibe ack de { $awaited } y no pide a ningún otro miembro que lo intente.
    .rule = Sin sondeos indirectos, un solo enlace roto hace que un miembro sano parezca muerto.
why-membership-late-ack = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el periodo del protocolo de { $timeout }.
    .rule = Un ack solo cuenta si llega antes de que acabe el periodo, así que un miembro sano falla sus sondeos.
why-membership-wrongly-suspected = { $node } { $node-count ->
    [one] sospecha de { $awaited }, que en realidad está en marcha y accesible.
   *[other] sospechan de { $awaited }, que en realidad está en marcha y accesible.
 }
    .rule = Cuando { $awaited } se entera de la sospecha, la refuta con una encarnación más alta. Eso debe difundirse antes del timeout.
why-membership-wrongly-dead = { $node } { $node-count ->
    [one] da por muerto a { $awaited }, aunque { $awaited } está en marcha y accesible.
   *[other] dan por muerto a { $awaited }, aunque { $awaited } está en marcha y accesible.
 }
    .rule = { $detector ->
        [heartbeats] Un miembro vuelve a darse por vivo en cuanto se procesa su siguiente heartbeat.
        [phi] Un miembro vuelve a darse por vivo en cuanto se procesa su siguiente heartbeat.
       *[other] Solo { $awaited } puede refutarlo, con una encarnación más alta. A los muertos no se les hace ping, así que puede hacer falta un push/pull.
    }
why-membership-slow = { $node } va lento, pero cuenta como vivo mientras sus mensajes lleguen a tiempo.
    .rule = Un detector de fallos solo comprueba plazos. Un miembro que se retrasa mucho puede ser acusado, y acusar a otros por error.
why-membership-risk = Ningún detector de fallos distingue un miembro caído de uno lento o aislado.
    .rule = Un timeout corto declara muertos a miembros vivos, y uno largo deja en la lista a los caídos.

why-membership-suspects =
    .rule = Un miembro que falla un sondeo pasa a ser sospechoso. La sospecha se difunde por gossip para que pueda refutarla.
why-membership-dead =
    .rule = { $detector ->
        [swim] Se declara muerto al sospechoso que no refuta la sospecha a tiempo, y la noticia se difunde por gossip.
        [strict] La sospecha está desactivada, así que basta un sondeo fallido para declarar muerto a un miembro.
        [heartbeats] Cada miembro lo decide por sí mismo, cuando los heartbeats faltan durante más tiempo que el timeout.
       *[phi] Cada miembro lo decide por sí mismo, cuando phi supera el umbral.
    }
why-membership-alive =
    .rule = { $detector ->
        [heartbeats] Basta un solo heartbeat para volver a dar por vivo a un miembro.
        [phi] Basta un solo heartbeat para volver a dar por vivo a un miembro.
       *[other] Un número de encarnación más alto anula todos los informes anteriores sobre un miembro.
    }
why-membership-objects = { $node } se entera de que figura como sospechoso o muerto, y lo refuta con la encarnación { $incarnation }.
    .rule = Solo el propio miembro puede subir su número de encarnación, así que uno más alto demuestra que está vivo.

## Trade-offs

tradeoff-membership-suspicion-mult =
    .lower = Ahora basta una pausa o un retraso más corto para declarar muerto a un miembro vivo.
    .higher = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
tradeoff-membership-patience =
    .lower = Ahora basta una pausa o un retraso más corto para declarar muerto a un miembro vivo.
    .higher = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
tradeoff-membership-pause =
    .lower = Ahora basta una pausa o un retraso más corto para declarar muerto a un miembro vivo.
    .higher = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
tradeoff-membership-threshold =
    .lower = Ahora basta una pausa o un retraso más corto para declarar muerto a un miembro vivo.
    .higher = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
tradeoff-membership-suspicion =
    .on = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
    .off = Ahora basta una pausa o un retraso más corto para declarar muerto a un miembro vivo.
tradeoff-membership-period =
    .lower = Los miembros envían más mensajes, y cada uno tiene menos tiempo para llegar.
    .higher = Un miembro que de verdad se ha caído sigue más tiempo en la lista.
tradeoff-membership-timeout =
    .lower = Un ack que solo llega tarde provoca antes sondeos indirectos.
    .higher = Los sondeos indirectos empiezan más tarde.
tradeoff-membership-lifeguard =
    .on = Una caída real tarda más en detectarse si pocos miembros confirman la sospecha.
    .off = Es más probable que un miembro lento acuse a otros sanos.
tradeoff-membership-helpers =
    .higher = Cada ping sin respuesta genera más mensajes.
