scene-code-title =
    { $count ->
        [one] { $count } nodo ejecuta tu código
       *[other] { $count } nodos ejecutan tu código
    }
scene-code-latency = { $latency } por salto
scene-code-grid = topología en cuadrícula, { $latency } por salto
scene-code-chain = topología en línea, { $latency } por salto
scene-code-tree = topología en árbol, { $latency } por salto
scene-code-mesh = malla completa, { $latency } por salto
scene-code-messages-per-operation = Mensajes por op.
scene-code-requests =
    { $count ->
        [one] { $count } petición
       *[other] { $count } peticiones
    }
scene-code-starting = iniciando
scene-code-line = línea { $line }
scene-code-crashed = { $node } se ha caído
scene-code-crashed-on = { $node } se cayó al procesar «{ $kind }» de { $sender }
scene-code-bad-output = Se detuvo { $node } porque envió un mensaje no válido
scene-code-no-init = { $node } no pudo iniciarse
scene-code-values-everywhere = Valores propagados
scene-code-no-values = Aún no hay valores
scene-code-has-value = Tiene el valor { $value } (según mensajes o lecturas)
scene-code-lacks-value = No visto
scene-code-spreading =
    { $count ->
        [one] El valor { $value } ha llegado a { $reached } de { $count } nodo
       *[other] El valor { $value } ha llegado a { $reached } de { $count } nodos
    }
scene-code-arrows = Las flechas muestran de dónde lo recibió primero cada nodo.
    .spoken = Los nodos lo han reenviado.
scene-code-redundant = Flechas: primeras entregas. Entregas redundantes: { $count }.
    .spoken = { $count ->
        [one] { $count } entrega fue redundante.
       *[other] { $count } entregas fueron redundantes.
    }
scene-code-behind-crash =
    { $count ->
        [one] { $node } se ha caído, así que el valor { $value } no puede llegar a este nodo
       *[other] { $node } se ha caído, así que el valor { $value } no puede llegar a estos { $count } nodos
    }
scene-code-behind-pause =
    { $count ->
        [one] { $node } está en pausa, así que el valor { $value } no puede llegar a este nodo
       *[other] { $node } está en pausa, así que el valor { $value } no puede llegar a estos { $count } nodos
    }
scene-code-behind-partition =
    { $count ->
        [one] Una partición impide que el valor { $value } llegue a este nodo
       *[other] Una partición impide que el valor { $value } llegue a estos { $count } nodos
    }
scene-code-resend = Hay que reenviar el valor cuando termine la partición.
scene-code-overdue =
    { $count ->
        [one] Tras { $age }, el valor { $value } sigue faltando en este nodo
       *[other] Tras { $age }, el valor { $value } sigue faltando en estos { $count } nodos
    }
scene-code-lost =
    { $count ->
        [one] El valor { $value } falta en la lectura final de este nodo
       *[other] El valor { $value } falta en la lectura final de estos { $count } nodos
    }
scene-code-cause-restart = { $node } recibió el valor, pero ya no lo tiene tras reiniciarse.
scene-code-cause-dropped = { $node } recibió un mensaje con este número, pero lo omitió en una lectura posterior.
scene-code-cause-partition = La red estaba particionada mientras se propagaba el valor.
scene-code-cause-loss = La red perdía mensajes mientras se propagaba el valor.
scene-code-cause-crash = { $node } estaba caído mientras se propagaba el valor.
scene-code-cause-unsent = No se ha visto llegar allí ningún mensaje con este valor.
scene-code-total = Total confirmado
scene-code-total-is = Las sumas confirmadas dan un total de { $total }
scene-code-may-lag = Las lecturas pueden ir atrasadas, pero las finales deben coincidir.
scene-code-read-current = Última lectura al día
scene-code-read = leyó { $value }
scene-code-read-outdated = leyó { $value }, se esperaba { $expected }
scene-code-wrong-total =
    { $count ->
        [one] El recuento final es incorrecto en este nodo
       *[other] El recuento final es incorrecto en estos { $count } nodos
    }
scene-code-wrong-total-detail = { $node } devolvió { $value }, pero las sumas confirmadas dan { $total }.
scene-code-duplicates = ID duplicados
scene-code-id-repeated = { $node } devolvió el ID { $id } dos veces
scene-code-id-shared = { $node } y { $other } devolvieron el mismo ID, { $id }
scene-code-id-times = Las respuestas llegaron a los { $first } y a los { $second }.
scene-code-board = Peticiones recientes
scene-code-newest-first = la más reciente primero
scene-code-request = Petición
    .version = La petición { $who } es «{ $what }».
scene-code-reply = Respuesta
    .version = La respuesta es «{ $what }».
scene-code-no-match = no coincide
scene-code-not-found = no encontrado
scene-code-records =
    { $count ->
        [one] { $count } registro
       *[other] { $count } registros
    }
scene-code-error = error
scene-code-timeout = timeout
scene-code-malformed = mal formada
scene-code-replied-error = { $node } respondió a «{ $request }» con un error
scene-code-replied-malformed = { $node } respondió a «{ $request }» con un formato incorrecto
scene-code-no-reply = { $node } no respondió a «{ $request }» a tiempo
