why-maelstrom-rule = Cada cliente envía sus peticiones a un solo nodo y espera hasta { $timeout } a que tu programa responda.
    .rule = { $requirement ->
        [echo] Cada respuesta debe llevar el contenido de su petición, para lo que no hace falta otro nodo.
        [ids] Dos respuestas nunca pueden tener el mismo ID, aunque vengan de nodos que no se alcanzan entre sí.
        [set] Cada valor confirmado debe estar en todas las lecturas finales, así que los nodos tienen que compensar antes los mensajes perdidos.
        [counter] Cada lectura final debe contar cada suma confirmada exactamente una vez, aunque se hayan perdido mensajes.
        [register] Los nodos deben comportarse como una sola copia de los datos. El que no esté seguro del último valor tiene que esperar o rechazar.
        [log] Cada offset de un log debe contener un solo registro, y un poll no puede saltarse un registro confirmado.
       *[transactions] Las transacciones deben cumplir el nivel de aislamiento elegido, aunque se ejecuten en nodos que no se alcanzan entre sí.
    }
why-maelstrom-failure = Un nodo se detiene en cuanto su programa falla, por ejemplo por una excepción no capturada o un mensaje no válido.
why-maelstrom-down = { $awaited } { $awaited-count ->
    [one] está caído, así que los mensajes que se le envían se pierden, incluidas las peticiones de sus clientes.
   *[other] están caídos, así que los mensajes que se les envían se pierden, incluidas las peticiones de sus clientes.
 }
    .rule = Un cliente nunca cambia de nodo. Tras un reinicio, el programa solo tiene lo que hay en su disco.
why-maelstrom-halted = Tu programa ha fallado en { $awaited }, así que los mensajes que se envían allí se pierden.
    .rule = Un nodo cuyo programa falla sigue caído hasta que un fallo inyectado lo reinicia. El error está en la consola.
why-maelstrom-paused = { $awaited } { $awaited-count ->
    [one] está en pausa, así que no procesa mensajes y sus temporizadores no saltan.
   *[other] están en pausa, así que no procesan mensajes y sus temporizadores no saltan.
 }
    .rule = Un nodo en pausa conserva su memoria y procesa sus mensajes al reanudarse, aunque sus remitentes ya hayan desistido.
why-maelstrom-cut = La red descarta los mensajes de { $node } a { $awaited }. Los clientes siguen alcanzando sus nodos.
    .rule = { $requirement ->
        [echo] Cada respuesta debe llevar el contenido de su petición, para lo que no hace falta otro nodo.
        [ids] Dos respuestas nunca pueden tener el mismo ID, aunque vengan de nodos que no se alcanzan entre sí.
        [set] Cada valor confirmado debe estar en todas las lecturas finales, así que los nodos tienen que compensar antes los mensajes perdidos.
        [counter] Cada lectura final debe contar cada suma confirmada exactamente una vez, aunque se hayan perdido mensajes.
        [register] Los nodos deben comportarse como una sola copia de los datos. El que no esté seguro del último valor tiene que esperar o rechazar.
        [log] Cada offset de un log debe contener un solo registro, y un poll no puede saltarse un registro confirmado.
       *[transactions] Las transacciones deben cumplir el nivel de aislamiento elegido, aunque se ejecuten en nodos que no se alcanzan entre sí.
    }
why-maelstrom-cut-unused = Los enlaces de { $node } a { $awaited } están cortados, pero tus nodos no se han enviado nada.
    .rule = Los fallos de red solo afectan a los enlaces entre nodos. Los clientes y los servicios siempre son accesibles.
