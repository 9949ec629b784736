# $first, $second and $third are the servers in the order of their election timeouts. $faults is a list of $count letters.

practice-unsafe-changes-title = ¿Sigue siendo seguro Raft?
practice-unsafe-changes-task = La imagen ofrece seis fallos. Si el cambio no es seguro, elige algunos con los que la ejecución viole la seguridad (safety).
practice-unsafe-changes-assumption = La seguridad excluye dos líderes en un mandato, un líder nuevo al que le falte una entrada comprometida, lecturas obsoletas y escrituras aplicadas dos veces. El cliente sigue redirecciones, reintenta una vez y llega a los servidores aislados.
practice-unsafe-changes-verdict = Sigue siendo seguro
practice-unsafe-changes-faults = Fallos
practice-unsafe-changes-faults-hint = Solo ocurren los fallos elegidos. Las respuestas perdidas son las dirigidas al cliente. El servidor con el timeout más corto se presenta primero.

## The picture and the tables

practice-unsafe-changes-axis = Tiempo (s)
practice-unsafe-changes-first-leader = Primer líder
practice-unsafe-changes-leader = Líder
practice-unsafe-changes-follower = Seguidor
practice-unsafe-changes-write-to = El cliente escribe en
practice-unsafe-changes-read-to = El cliente lee de
practice-unsafe-changes-timeouts = Timeouts de elección
practice-unsafe-changes-servers = Servidores
practice-unsafe-changes-server = Servidor
practice-unsafe-changes-first-role = Rol al principio
practice-unsafe-changes-timeout = Timeout de elección (ms)
practice-unsafe-changes-requests = Peticiones del cliente, todas sobre la misma clave
practice-unsafe-changes-request = Petición
practice-unsafe-changes-write = Escritura
practice-unsafe-changes-read = Lectura
practice-unsafe-changes-time = Tiempo (ms)
practice-unsafe-changes-fault = Fallo
practice-unsafe-changes-effect = Efecto
practice-unsafe-changes-from = Desde (ms)
practice-unsafe-changes-until = Hasta (ms)

## Faults

practice-unsafe-changes-down =
    .label = { $server } está caído
    .text = { $server } se cae en el segundo { $from } y se reinicia en el { $until }.
practice-unsafe-changes-isolated =
    .label = { $server } está aislado
    .text = Del segundo { $from } al { $until }, { $server } llega al cliente, pero a ningún otro servidor.
practice-unsafe-changes-replies-lost =
    .label = { $server }: sin respuesta
    .text = Del segundo { $from } al { $until } se pierden las respuestas de { $server } al cliente.

## Violations, by the id of the invariant

practice-unsafe-changes-election-safety =
    .title = Dos líderes en un mandato
    .text = { $server } gana un mandato que ya había ganado { $other }. Esto viola Election Safety.
practice-unsafe-changes-leader-append-only =
    .title = Un líder sobrescribe su log
    .text = { $server } elimina entradas de su log mientras es líder. Esto viola Leader Append-Only.
practice-unsafe-changes-log-matching =
    .title = Dos logs se contradicen
    .text = { $server } guarda una entrada con el mismo índice y mandato que otra distinta. Esto viola Log Matching.
practice-unsafe-changes-leader-completeness =
    .title = Al líder le falta una entrada comprometida
    .text = { $server } se convierte en líder sin una entrada que ya estaba comprometida. Esto viola Leader Completeness.
practice-unsafe-changes-state-machine-safety =
    .title = Se sustituye una entrada comprometida
    .text = { $server } hace commit de una entrada en un índice donde ya había otra comprometida. Esto viola State Machine Safety.
practice-unsafe-changes-fresh-reads =
    .title = Una lectura es obsoleta
    .text = { $server } devuelve un valor antiguo después de confirmarse una escritura más reciente. Esto viola la linealizabilidad.
practice-unsafe-changes-applied-once =
    .title = Una escritura se aplica dos veces
    .text = { $server } aplica la misma escritura como dos entradas del log, aunque el cliente solo quería escribir una vez.

## Feedback

practice-unsafe-changes-safe = Raft sigue siendo seguro.
practice-unsafe-changes-safe-rule = Un cambio es seguro si ninguna ejecución viola la seguridad, aunque algunas no avancen
practice-unsafe-changes-check-liveness = ¿Puede el cambio frenar el clúster?
practice-unsafe-changes-check-safety = ¿Puede llevar a un resultado incorrecto?
practice-unsafe-changes-unsafe = Este cambio no es seguro.
practice-unsafe-changes-unsafe-rule = Basta una ejecución que viole la seguridad para demostrar que un cambio no es seguro
practice-unsafe-changes-own-story = { $count ->
    [one] Basta el fallo { $faults } para violar la seguridad.
   *[other] Los fallos { $faults } violan juntos la seguridad, y todos son necesarios.
}
practice-unsafe-changes-check-purpose = ¿Por qué necesita Raft la regla original?
practice-unsafe-changes-own-run = Con tus fallos, la ejecución evita todas las violaciones que enumera el problema.
practice-unsafe-changes-other-violation = La ejecución también avisa de que una entrada comprometida no está en una mayoría de los discos. El problema solo lo cuenta como violación cuando a un líder nuevo le falta esa entrada.
practice-unsafe-changes-harmless = Con { $count ->
    [one] el fallo { $faults }
   *[other] los fallos { $faults }
}, la ejecución no viola la seguridad.
practice-unsafe-changes-run-notes = Esta ejecución incluye { $count ->
    [one] el fallo { $faults }
   *[other] los fallos { $faults }
}, y cada servidor tiene su propio timeout de elección. Reprodúcela y observa los líderes y sus logs.
practice-unsafe-changes-common-mistake = Error frecuente: confundir un clúster que no avanza con uno que viola la seguridad.
practice-unsafe-changes-mistake-stall = Has tomado por inseguro un cambio que solo puede retrasar el progreso.
practice-unsafe-changes-mistake-faults = Has elegido fallos que hacen fracasar una petición, lo que afecta a la disponibilidad, pero no a la seguridad.

## Unsafe changes

practice-unsafe-changes-no-log-check =
    .rule = Supón que los servidores conceden su voto sin comparar el log del candidato con el suyo.
    .story = { $count ->
    [one] El fallo { $faults } muestra
   *[other] Los fallos { $faults } muestran
} por qué. { $second } está caído mientras { $first } y { $third } hacen commit de la segunda escritura. Después se cae { $first }, el timeout de { $second } vence primero y { $second } obtiene el voto de { $third } sin esa escritura.
    .purpose = Para cada entrada comprometida, toda mayoría incluye un servidor que la tiene. Al comparar los logs, ese servidor rechaza a un candidato al que le falte.
practice-unsafe-changes-volatile-vote =
    .rule = Supón que los servidores guardan currentTerm y votedFor solo en memoria, y solo escriben el log en disco.
    .story = { $count ->
    [one] El fallo { $faults } muestra
   *[other] Los fallos { $faults } muestran
} por qué. { $second } y { $third } se reinician en el mandato 0 y han olvidado que eligieron a { $first } en el mandato 1. Como { $first } está aislado, eligen también a { $second } en el mandato 1.
    .purpose = Un mandato tiene como mucho un líder solo porque cada servidor vota una vez en él. Un servidor que olvida su mandato y su voto puede votar de nuevo.
practice-unsafe-changes-volatile-log =
    .rule = Supón que los servidores guardan el log solo en memoria, y solo escriben currentTerm y votedFor en disco.
    .story = { $count ->
    [one] El fallo { $faults } muestra
   *[other] Los fallos { $faults } muestran
} por qué. { $second } y { $third } se reinician con el log vacío justo cuando { $first } queda aislado. Forman una mayoría y eligen a { $second }, al que le falta la primera escritura aunque estaba comprometida.
    .purpose = Una entrada está comprometida porque la guarda una mayoría. Si un reinicio borra copias, una mayoría sin la entrada puede elegir un líder.
practice-unsafe-changes-local-reads =
    .rule = Supón que un líder responde a las lecturas de inmediato con su propio estado, sin añadirlas al log.
    .story = { $count ->
    [one] El fallo { $faults } muestra
   *[other] Los fallos { $faults } muestran
} por qué. Mientras { $first } está aislado, { $second } sale elegido y hace commit de la segunda escritura. { $first } aún se cree líder y responde a la lectura con el valor antiguo.
    .purpose = Un líder puede haber sido sustituido sin saberlo. Solo las respuestas de una mayoría demuestran que aún era líder cuando llegó la lectura.
practice-unsafe-changes-no-sessions =
    .rule = Supón que los servidores ignoran los números de serie de las peticiones y tratan cada petición como nueva.
    .story = { $count ->
    [one] El fallo { $faults } muestra
   *[other] Los fallos { $faults } muestran
} por qué. { $first } hace commit de la segunda escritura, pero su respuesta se pierde. El cliente reintenta, y { $first } vuelve a aplicar la misma escritura.
    .purpose = Un cliente no distingue una petición perdida de una respuesta perdida, así que tiene que reintentar. Un duplicado puede deshacer la escritura de otro cliente o repetir un incremento.

## Safe changes, each with its proof

practice-unsafe-changes-slow-heartbeat =
    .rule = Supón que un líder envía heartbeats solo cada 400 ms, más que cualquier timeout de elección.
    .proof = El Raft estándar es seguro aunque se pierda cualquier mensaje. Un heartbeat que no se envía tiene el mismo efecto que uno perdido. Por tanto, toda ejecución con este cambio es también una ejecución del Raft estándar.
    .liveness = Sí. Los timeouts de los seguidores vencen una y otra vez, así que el líder cambia a menudo y las peticiones pueden fallar.
    .safety = No. Cada una de esas elecciones sigue exigiendo una mayoría y un log al día.
practice-unsafe-changes-sticky-leader =
    .rule = Supón que un servidor ignora los RequestVote, incluso de mandatos superiores, si ha sabido de un líder hace poco.
    .proof = El Raft estándar es seguro aunque se pierda cualquier mensaje. Un RequestVote ignorado tiene el mismo efecto que uno perdido. Por tanto, toda ejecución con este cambio es también una ejecución del Raft estándar.
    .liveness = Sí. Cuando falla el líder, un candidato tiene que esperar a que venzan también los timeouts de los votantes.
    .safety = No. El cambio solo retiene votos, y nunca concede uno que el Raft estándar denegaría.
practice-unsafe-changes-check-quorum =
    .rule = Supón que un líder pasa a seguidor en el mismo mandato si lleva un tiempo sin saber de una mayoría.
    .proof = Al renunciar, el líder conserva su mandato, su voto y su log. Eso equivale a una caída con reinicio inmediato, que el Raft estándar tolera en cualquier momento.
    .liveness = Sí. Si las respuestas solo se retrasan, el líder renuncia sin necesidad y las peticiones esperan a una elección.
    .safety = No. El antiguo líder ya votó en este mandato, así que no puede ayudar a elegir a otro.
practice-unsafe-changes-read-index =
    .rule = Supón que las lecturas no pasan por el log. Un líder que ya hizo commit en su mandato las responde con su estado comprometido cuando una mayoría confirma un heartbeat nuevo.
    .proof = Una mayoría seguía en el mandato del líder después de llegar la lectura, así que aún no se había elegido otro posterior. Como el líder hizo commit en su mandato, su índice de commit cubre todos los anteriores. Por tanto, su estado incluye toda escritura confirmada antes de la lectura.
    .liveness = No. Una lectura sigue necesitando una ida y vuelta a una mayoría, pero ya no escribe en disco.
    .safety = No. Un líder sustituido no consigue mayoría para su heartbeat, así que nunca responde. Este método se llama ReadIndex.
practice-unsafe-changes-pre-vote =
    .rule = Supón que un servidor sondea a los demás antes de iniciar una elección. Estos pueden prometer su apoyo a varios y no guardan nada.
    .proof = El sondeo no emite votos ni cambia ningún log, y solo decide cuándo empieza una elección normal. El Raft estándar es seguro empiecen cuando empiecen las elecciones, porque su seguridad no depende de los tiempos.
    .liveness = Un poco. La elección empieza más tarde, pero un servidor aislado ya no perturba el clúster al volver.
    .safety = No. En la elección real, cada servidor sigue votando una sola vez. Esta extensión se llama PreVote.
practice-unsafe-changes-batching =
    .rule = Supón que un líder acumula las entradas nuevas en memoria hasta 100 ms antes de escribirlas y enviarlas.
    .proof = La regla de commit no cambia, así que una entrada solo se confirma cuando una mayoría la tiene en disco. La espera equivale a un disco lento, y la seguridad de Raft no depende de los tiempos.
    .liveness = Sí. Cada escritura puede tardar hasta 100 ms más.
    .safety = No. Una caída solo puede destruir entradas que aún no estaban comprometidas.
practice-unsafe-changes-one-entry =
    .rule = Supón que un líder envía a cada seguidor una sola entrada cada vez y espera la respuesta antes de enviar la siguiente.
    .proof = En el Raft estándar, un líder puede enviar cualquier número de entradas por AppendEntries, en cualquier momento. Las reglas de voto y de commit no cambian. Por tanto, toda ejecución con este cambio es también una ejecución del Raft estándar.
    .liveness = Sí. Un seguidor recibe solo una entrada por ida y vuelta, así que puede quedarse muy atrás.
    .safety = No. Un seguidor al que le falta una entrada comprometida no puede ganar una elección.
