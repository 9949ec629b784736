code-param-availability = Disponibilidad exigida
    .help = La proporción de peticiones que deben tener éxito, de 0 a 1.
code-param-recovery-time = Tiempo de recuperación
    .help = El tiempo entre la última petición normal y las lecturas finales, en el que los nodos pueden converger.
code-param-key-count = Claves activas
    .help = El número de claves en uso a la vez. Cada una se elige la mitad de veces que la anterior.
code-param-max-writes-per-key = Escrituras por clave
    .help = Tras este número de escrituras, los clientes sustituyen la clave por otra nueva.
code-param-max-txn-length = Longitud máxima de una transacción
    .help = El máximo de lecturas y escrituras en una transacción.
code-param-consistency-model = Modelo de consistencia
    .help = El nivel de aislamiento que deben cumplir las transacciones.
code-param-second-consistency-model = Segundo modelo de consistencia
    .help = Otro nivel de aislamiento que deben cumplir las transacciones.
    .none = Ninguno
code-unknown-model = netsplit no puede comprobar el modelo { $name }. Los modelos son: { $known }
code-too-many-models = una ejecución puede comprobar como máximo dos modelos que no se impliquen entre sí

role-code-service = Servicio
code-service-requests = peticiones recibidas
code-service-keys = claves almacenadas
value-messages-per-operation = Mensajes por operación
value-stable-latency-median-ms = Mediana del tiempo de propagación (ms)
value-stable-latency-max-ms = Tiempo máximo de propagación (ms)

judge-nodes-run = Sin errores del programa
judge-valid-replies = Respuestas bien formadas
judge-requests-succeed = Disponibilidad
judge-echoes = Ecos correctos
judge-unique-ids = Identificadores únicos
judge-no-lost-values = Sin valores perdidos
judge-counter-converges = Recuento final correcto
judge-log-order = Logs consistentes
judge-isolation = Aislamiento de las transacciones
code-promise-nodes-run = Cada nodo responde a init, envía solo mensajes válidos y nunca se cae por sí solo.
code-promise-valid-replies = Cada respuesta a un cliente tiene el formato documentado.
code-promise-requests-succeed = Cada tipo de petición tiene éxito al menos una vez, y la ejecución alcanza la disponibilidad exigida.
code-promise-echoes = Cada respuesta incluye el contenido de su petición.
code-promise-unique-ids = No hay dos peticiones que reciban el mismo identificador.
code-promise-no-lost-values = Cada valor confirmado llega a todos los nodos, y las lecturas solo devuelven valores que enviaron los clientes.
code-promise-counter-converges = Al final, cada nodo devuelve el total de todas las sumas.
code-promise-linearizable = Cada operación parece surtir efecto en un instante entre su petición y su respuesta.
code-promise-log-order = Cada mensaje confirmado tiene su propio offset, y poll devuelve los mensajes en orden sin saltarse ninguno.
code-promise-isolation = Las transacciones no muestran ninguna anomalía prohibida por el modelo de consistencia elegido.
counterexample-effect-nodes-run = hacer fallar el programa
    .outcome = El programa falla
counterexample-effect-unique-ids = obtener dos veces el mismo identificador
    .outcome = Dos peticiones reciben el mismo identificador
counterexample-effect-no-lost-values = hacer que un nodo devuelva valores incorrectos
    .outcome = Un nodo devuelve valores incorrectos
counterexample-effect-counter-converges = provocar un recuento final incorrecto
    .outcome = El recuento final es incorrecto

code-operations-checked = Operaciones comprobadas: { $all }.
code-kept-so-far = Ninguna violación por ahora
code-undecided = La ejecución aún no ha terminado.
    .limit = La ejecución terminó antes de tiempo al alcanzar un límite: { $detail }.
    .memory = Un cliente se detuvo antes de tiempo porque las respuestas eran demasiado grandes para guardarlas.
    .idle = No se completó ninguna petición normal, así que no hay nada que comprobar. La tasa o el límite de tiempo son demasiado bajos.
    .early = La ejecución terminó antes de las lecturas finales, previstas a los { $detail }.
    .unread = Ninguna lectura final tuvo éxito en { $detail }, así que se desconoce el estado final.
    .disk = Una comprobación falló tras perderse un disco, algo que ni un programa correcto supera siempre.
    .fault = Los nodos no convergieron, pero el fallo «{ $fault }» estaba activo durante el tiempo de recuperación. Para obtener un veredicto, todos los fallos deben terminar antes de los { $time }.
code-names = { $first } y { $last }
    .more = { $first } y otros { $count } nodos

code-exchange = A los { $from }, { $operation }
    .lasting = A los { $from }, { $operation } La respuesta llegó a los { $time }.
    .server = { $operation } La petición fue a { $node }.
    .silent = { $client } envió { $request } a { $node } y no obtuvo respuesta.
    .acknowledged = { $client } envió { $request } a { $node }, que lo confirmó.
    .unmatched = { $client } envió { $request } a { $node }, que no encontró tal valor.
    .returned = { $client } envió { $request } a { $node }, que devolvió { $result }.
code-reply-type = Su tipo debe ser "{ $type }_ok" o "error", pero es { $found }.
code-reply-missing = Falta el campo "{ $field }".
code-reply-extra = El campo { $field } no está permitido. Esta respuesta solo puede tener estos campos: { $allowed }.
code-reply-shape = El campo "{ $field }" es { $found }, pero debe ser { $shape ->
    [array] un array
    [records] un objeto que asigne a cada clave pedida un array de pares de enteros [offset, msg]
    [offsets] un objeto que asigne un entero a cada clave pedida y omita las claves sin offset
    [lists] la transacción pedida, con un array de enteros o null como valor de cada lectura
    [registers] la transacción pedida, con un entero o null como valor de cada lectura
   *[integer] un entero
    }.

code-failure-node-crashed = Nodo caído
code-failure-malformed-output = Salida mal formada
code-failure-no-init = El nodo no arrancó
    .sentence = { $node } no había respondido a "init" con "init_ok" cuando terminó la ejecución.
    .topology = { $node } no había respondido tanto a "init" como a "topology" cuando terminó la ejecución.
    .because = { $node } nunca terminó de arrancar, así que no recibió peticiones de los clientes. Un nodo debe responder primero a "init" y, en broadcast, también a "topology".
code-failure-not-linearizable = No linealizable
code-failure-malformed-reply = Respuesta mal formada
    .sentence = { $node } envió una respuesta mal formada a "{ $type }" a los { $time }. { $problem }
    .because = El cliente no puede aceptar esta respuesta. { $problem }
code-failure-no-success = Peticiones que nunca tienen éxito
    .sentence = Ninguna petición "{ $type }" tuvo éxito. Por ejemplo, { $operation }
    .because = Cada tipo de petición debe tener éxito al menos una vez. El cliente espera una respuesta de tipo "{ $type }_ok" cuyo in_reply_to sea el msg_id de la petición.
code-failure-low-availability = Disponibilidad insuficiente
    .sentence = Solo hubo éxito en { $answered } de { $total } peticiones, pero se exige el { $required } %. A los { $from }, { $operation }
    .because = Esta prueba exige que el { $required } % de las peticiones tenga éxito incluso con fallos, pero solo lo hubo en { $answered } de { $total }.
code-failure-wrong-echo = Eco incorrecto
    .sentence = { $client } envió { $sent } a los { $from }, pero { $node } devolvió { $result }.
    .because = El campo "echo" de la respuesta debe ser igual al de la petición.
code-failure-duplicate-id = Identificador duplicado
    .sentence = { $node } devolvió el identificador { $result } a los { $time }, pero { $other } ya lo había devuelto a los { $then }.
    .because = Ambas peticiones recibieron el mismo identificador. Los identificadores deben ser únicos entre todos los nodos y reinicios.
code-failure-lost-value = Valor perdido
    .sentence = { $other } confirmó el valor { $value } a los { $then }, pero falta en { $count ->
        [one] la lectura final
       *[other] las lecturas finales
    } de { $nodes }.
    .read = El valor { $value } se leyó en { $other } a los { $then }, pero al final falta en { $nodes }.
    .because = El valor { $value } sigue faltando en { $nodes } tras el tiempo de recuperación. Un valor confirmado o leído debe llegar a todos los nodos.
code-failure-unexpected-value = Valor inesperado
    .sentence = Una lectura en { $node } a los { $time } contenía { $value }, que ningún cliente había enviado.
    .because = Ningún cliente había enviado { $value }. Una lectura debe devolver los valores tal como se enviaron, sin convertir un número en una cadena.
code-failure-wrong-count = Recuento incorrecto
    .sentence = La lectura final de { $node } devolvió { $result }, pero las sumas confirmadas dan { $sum }.
    .uncertain = La lectura final de { $node } devolvió { $result }, pero las sumas confirmadas dan { $sum }. Las sumas de resultado desconocido permiten algunos totales de { $low } a { $high }, pero no { $result }.
    .because = Tras el tiempo de recuperación, cada nodo debe devolver el total de las sumas confirmadas, que es { $sum }. Una suma de resultado desconocido puede contar una vez o ninguna.
code-failure-duplicate-offset = Offset duplicado
    .sentence = { $node } asignó el offset { $offset } del log "{ $key }" al mensaje { $msg } a los { $time }, pero { $other } ya lo había asignado al mensaje { $earlier }.
    .because = Dos mensajes del mismo log no pueden compartir un offset.
code-failure-inconsistent-offset = Offsets inconsistentes
    .sentence = A los { $time }, { $node } situó el mensaje { $msg } en el offset { $offset } del log "{ $key }", pero { $other } había situado ahí el mensaje { $earlier }.
    .twice = A los { $time }, { $node } situó el mensaje { $msg } en el offset { $offset } del log "{ $key }", pero { $other } lo había situado en el offset { $earlier }.
    .because = Cada mensaje del log "{ $key }" debe tener exactamente un offset, y todas las respuestas deben coincidir en él.
code-failure-lost-record = Mensaje perdido
    .sentence = A los { $then }, { $other } situó el mensaje { $msg } en el offset { $offset } del log "{ $key }", pero ningún poll final lo devolvió.
    .because = Tras el tiempo de recuperación, el log "{ $key }" termina antes del offset { $offset }, así que el mensaje { $msg } se ha perdido.
code-failure-skipped-record = Mensaje omitido
    .sentence = Un poll en { $node } a los { $time } se saltó el offset { $offset } del log "{ $key }", que contiene el mensaje { $msg }.
    .because = El poll devolvió un offset posterior del log "{ $key }" pero no el { $offset }, así que el consumidor nunca ve el mensaje { $msg }.
code-failure-offset-order = Offsets desordenados
    .sentence = Un poll en { $node } a los { $time } devolvió el offset { $offset } del log "{ $key }" cuando el cliente esperaba { $next } o más.
    .send = { $node } asignó el offset { $offset } del log "{ $key }" a los { $time }, aunque el mensaje anterior de { $client } recibió el { $earlier }.
    .because = Los offsets de un log deben crecer, y un poll no debe empezar antes del offset pedido.
code-failure-unexpected-record = Mensaje inesperado
    .sentence = Un poll en { $node } a los { $time } devolvió el mensaje { $msg }, que ningún cliente había enviado al log "{ $key }".
    .failed = Un poll en { $node } a los { $time } devolvió el mensaje { $msg } del log "{ $key }", aunque { $other } lo rechazó con un error definitivo.
    .because = El mensaje { $msg } no pertenece al log "{ $key }". Un log solo puede contener mensajes enviados y no rechazados.
code-failure-committed-offset = Offset confirmado demasiado alto
    .sentence = A los { $time }, { $node } indicó { $listed } como offset confirmado del log "{ $key }", pero ningún cliente había confirmado el { $offset } ni uno mayor.
    .because = Un consumidor que continúe en el offset { $listed } se salta el mensaje { $msg }, que ningún cliente ha confirmado.
code-failure-anomaly = Anomalía de aislamiento
    .read = { $reason } A los { $time }, { $node } devolvió { $result }, algo que { $level } prohíbe.
    .sentence = A los { $time }, { $node } devolvió { $result }, que forma parte de una anomalía ({ $name }) que { $level } prohíbe.
    .because = { $reason } El modelo { $level } lo prohíbe.
code-before-wr = La transacción { $from } debe ir antes de la { $to }, porque escribió { $after } en la clave { $key } y la transacción { $to } leyó ese valor.
code-before-ww = La transacción { $from } debe ir antes de la { $to }, porque las lecturas de la clave { $key } sitúan su valor { $before } antes del valor { $after }, que escribió la transacción { $to }.
code-before-rw = La transacción { $from } debe ir antes de la { $to }, porque leyó { $before } en la clave { $key } y no vio el valor { $after }, que escribió la transacción { $to }.
