# "Show why". The English file explains the arguments.

explain-cause-fault = El fallo «{ $name }» en { $times } es la causa. Al repetir la ejecución sin él, { $harm ->
    [request] no falla ninguna petición de este cliente en ese momento.
   *[violation] la violación no ocurre.
 }
explain-cause-simultaneous = Los fallos simultáneos «{ $name }» en { $times } son la causa. Al repetir la ejecución sin ninguno de ellos, { $harm ->
    [request] no falla ninguna petición de este cliente en ese momento.
   *[violation] la violación no ocurre.
 }
explain-cause-action = La acción en { $times } es la causa. Al repetir la ejecución sin ella, { $harm ->
    [request] no falla ninguna petición de este cliente en ese momento.
   *[violation] la violación no ocurre.
 }
explain-cause-together = La causa es la combinación de los eventos en { $times }. Al repetir la ejecución sin uno de ellos, { $harm ->
    [request] no falla ninguna petición de este cliente en ese momento.
   *[violation] la violación no ocurre.
 }
explain-cause-at-once = La causa es la combinación de los fallos en { $times }. Al repetir la ejecución sin uno de ellos, { $harm ->
    [request] no falla ninguna petición de este cliente en ese momento.
   *[violation] la violación no ocurre.
 }
explain-cause-others = { $count ->
    [one] Sigue ocurriendo sin el otro fallo o acción.
   *[other] Sigue ocurriendo sin los otros { $count } fallos o acciones.
 }
explain-cause-luck = Lo que ocurre en { $times } solo influye en este ejemplo por azar: con otra semilla, pasa lo mismo sin ello.
explain-cause-enough = No hay una sola causa. Al repetir la ejecución basta con lo que ocurre en { $times }, pero también con otra combinación de los fallos.
explain-cause-anyway = No hace falta ningún fallo: al repetir la ejecución sin fallos, { $harm ->
    [request] también falla una petición de este cliente en ese momento.
   *[violation] también ocurre una violación de este tipo.
 }
explain-cause-no-faults = Esto ocurre en el sistema tal como está configurado. No se había provocado ningún fallo.
explain-cause-unknown = Las repeticiones no permitieron aislar una causa.
explain-cause-recording = La causa no se comprobó, porque una grabación no se puede repetir sin sus fallos.
explain-fix = Con { $settings }, la violación no ocurre al repetir la ejecución.
explain-fix-this-run = Con { $settings }, la violación no ocurre al repetir la ejecución, aunque puede ocurrir en otras.
explain-fix-bug = Esta ejecución tiene el error intencionado «{ $bug }». Al repetirla sin él, la violación no ocurre.
explain-fix-gives-up = A cambio { $count ->
    [one] se pierde esta garantía
   *[other] se pierden estas garantías
}: { $guarantees }
explain-fix-violates = A diferencia de la ejecución original, la repetición viola { $guarantees }.
explain-fix-none = { $count ->
    [0] El sistema no indica ningún ajuste que pueda ayudar aquí.
   *[other] Las repeticiones no encontraron ningún ajuste que elimine la mitad de este daño sin causar uno peor. Probaron otros valores de { $settings }.
 }
explain-relief-back = { $which ->
    [only] Lo que ayuda es que vuelva { $names }.
    [all] Lo que ayuda es que vuelvan { $names }.
   *[any] Lo que ayuda es que vuelva uno de los nodos { $names }.
 }
explain-relief-ends = { $which ->
    [only] Lo que ayuda es terminar el fallo { $names }.
    [all] Lo que ayuda es terminar los fallos { $names }.
   *[any] Lo que ayuda es terminar uno de los fallos { $names }.
 }
explain-relief-healed = Lo que ayuda es terminar la partición.
explain-client-timeout = Lo que ayuda es un timeout de los clientes de { $new } en lugar de { $old }.
explain-algorithm = Algoritmo
explain-setting-on = la opción «{ $setting }» activada
explain-setting-off = la opción «{ $setting }» desactivada
explain-setting-option = «{ $setting }» en «{ $value }»
explain-setting-number = «{ $setting }» en { $value }
explain-allowed = Los ajustes actuales lo permiten.
explain-recurs = La ejecución tiene más violaciones como esta.
explain-assumes = El sistema solo garantiza el progreso con { $count ->
    [one] la condición
   *[other] las condiciones
 } { $assumptions }.
explain-method = Comprobado con { $count ->
    [one] una repetición
   *[other] { $count } repeticiones
 } hasta { $time }.
explain-request = { $client } no logra { $what }
explain-request-plain = Falla una petición de { $client }
explain-request-begins = { $client } intenta { $what }.
explain-silent-crashed = { $node } ha recibido la petición, pero se cayó antes de responder.
explain-silent-paused = { $node } ha recibido la petición, pero quedó en pausa antes de responder.
explain-silent-replies = { $node } ha recibido la petición, pero sus respuestas no llegan a tiempo a { $client }.
explain-silent-handler = { $node } ha recibido la petición, pero su manejador no ha enviado ninguna respuesta.
explain-silent-disk = { $node } ha recibido la petición, pero no la ha respondido. Su disco está bloqueado.
explain-silent-queue = { $node } ha recibido la petición, pero no la ha respondido. Tiene { $count ->
    [one] una tarea
   *[other] { $count } tareas
 } en cola.
explain-silent-alone = { $node } ha recibido la petición, pero no la ha respondido. No alcanza a { $peers }.
explain-silent-waiting = { $node } ha recibido la petición, pero no la ha respondido.
explain-ends-timeout = El timeout de { $client } vence tras { $time }.
    .reply = Tras { $time }, { $node } comunica un timeout a { $client }.
explain-ends-refused = La petición falla porque la conexión se rechaza o se restablece.
    .reply = { $node } comunica a { $client } que una conexión se rechazó o se restableció.
explain-ends-error = La petición termina con un error.
    .reply = { $node } devuelve un error a { $client }.
explain-ends-unavailable = { $client } desiste porque no encuentra un servidor que pueda atender la petición.
    .reply = { $node } comunica a { $client } que no puede atender la petición.
explain-ends-overload = La petición se rechaza por sobrecarga.
    .reply = { $node } comunica a { $client } que la petición se rechaza por sobrecarga.
explain-ends-client-crash = { $client } se cae mientras espera la respuesta.
explain-attempts = { $client } ha hecho { $attempts } intentos.
explain-in-doubt = { $client } no sabe si la petición tuvo efecto.
explain-content-request = la petición
explain-content-retry = de nuevo la petición
explain-content-reply = una respuesta
explain-content-message = el mensaje «{ $kind }»
explain-hop-delivered = { $from } envía { $what } a { $to }.
explain-hop-crashed = { $from } envía { $what } a { $to }, que se { $count ->
    [one] ha
   *[other] han
 } caído.
explain-hop-paused = { $from } envía { $what } a { $to }, que { $count ->
    [one] está
   *[other] están
 } en pausa.
explain-hop-blocked = { $from } envía { $what } a { $to }, pero la red entre ellos está cortada.
explain-hop-dropped = { $from } envía { $what } a { $to }, pero se pierde por el camino.
explain-hop-late = { $from } envía { $what } a { $to }, pero no llega a tiempo.
explain-hop-interrupted = { $from } envía { $what } a { $to }, pero un fallo durante el trayecto impide que llegue.
explain-unreachable = En este momento, { $node } no alcanza a { $peers }.
explain-span-begins = Un usuario envía la petición { $number }.
explain-span-queued = La petición sigue en la cola de { $part }, esperando un worker libre.
explain-span-waiting = { $part } sigue esperando una respuesta de { $target }.
explain-span-overload = { $part } rechaza la petición porque su cola está llena.
explain-span-queued-cpu = La petición sigue en la cola de { $part }, esperando un worker o un núcleo libre.
explain-span-pool-wait = { $part } sigue esperando una conexión libre con { $target }.
explain-span-pool-timeout = { $part } deja de esperar una conexión libre con { $target }.
explain-span-deadline-call = El plazo vence mientras { $part } espera a { $target }.
explain-span-deadline-exceeded = { $part } descarta la petición porque su plazo ha vencido.
explain-span-rate-limited = { $part } rechaza la petición porque supera un límite de tasa.
explain-span-shed = { $part } descarta la petición porque ha esperado demasiado en la cola.
explain-span-crashed = { $node } se detiene a mitad de la petición, así que los pasos restantes nunca se ejecutan.
explain-span-effect = { $attempt ->
    [1] { $part } ejecuta la llamada original.
   *[other] { $part } ejecuta un reintento de la llamada (intento { $attempt }).
 }
explain-span-timeout = La llamada de { $part } a { $target } agota su timeout.
explain-span-refused = La conexión de { $part } a { $target } se rechaza o se restablece.
explain-span-breaker-open = { $part } no llama a { $target } porque su circuit breaker está abierto.
explain-span-locked = La llamada de { $part } a { $target } falla porque otro pedido tiene el bloqueo.
explain-span-too-many-connections = { $target } rechaza una conexión nueva de { $part } porque no le queda ninguna para los servicios (max_connections).
explain-span-read-only = { $part } escribe por una conexión con el antiguo primario de { $target }, que ahora es de solo lectura.
explain-span-error = La llamada de { $part } a { $target } termina con un error.
explain-span-hit = { $part } obtiene de { $target } un valor en caché.
explain-span-stored = { $target } confirma los datos de { $part }.
explain-span-retries = La llamada se reintenta.
explain-no-fault = { $count ->
    [0] Esta ejecución no tiene fallos.
    [one] Esta ejecución solo tiene un fallo, el número 1.
   *[other] Los fallos de esta ejecución van del 1 al { $count }.
 }
explain-holds = No hay nada que explicar: no se encontró ninguna violación de «{ $name }» en esta ejecución.
explain-undecided = No se pudo decidir «{ $name }» en esta ejecución. { $reason }
explain-no-failure = Hasta ahora no ha fallado ninguna petición así.
explain-no-request = { $count ->
    [0] En esta ejecución no falla ninguna petición.
    [one] En esta ejecución solo falla una petición, la número 1.
   *[other] Las peticiones fallidas de esta ejecución van de la 1 a la { $count }.
 }
explain-title = ¿Por qué ocurrió?
explain-heading-cause = Causa
explain-finding-cause = Repitiendo la ejecución para encontrar la causa…
explain-finding-fix = Probando otros ajustes…
explain-aborted = La explicación se detuvo de forma inesperada. Tu ejecución no ha cambiado.
explain-replay = Repetir con { $settings }
explain-replay-title = Repetición con { $settings }
explain-title-of = ¿Por qué ocurrió en la ejecución { $run }?
explain-reopen = Volver a la explicación
why-lost-write = Esta respuesta confirma una escritura que después se pierde.
explain-trace = Trazar una petición afectada
explain-failure = Ver por qué falló esta petición
explain-failure-at = ¿Por qué falló su petición en { $time }?
