# Lessons, challenges and the course page.

## Why an attempt at a step does not count

lesson-removed = Has quitado o cambiado un fallo o una acción que este paso necesita. Reinicia el paso para volver a intentarlo.
lesson-scenery = En este paso no puedes cambiar la carga, la red, la semilla ni la duración. Reinicia el paso para volver a intentarlo.
lesson-system = En este paso no puedes cambiar el sistema ni sus ajustes. Reinicia el paso para volver a intentarlo.
lesson-setting = Has cambiado “{ $setting }”, y este paso no lo permite. Reinicia el paso para volver a intentarlo.
lesson-healed = Tienes que alcanzar el objetivo sin reparar el fallo. Reinicia el paso para volver a intentarlo.
lesson-tool = Has usado “{ $tool }”, que no está permitido en este paso. Reinicia el paso para volver a intentarlo.
lesson-too-many = Has inyectado { $count ->
    [one] un fallo
   *[other] { $count } fallos
}, pero este paso { $most ->
    [0] no permite ninguno
    [one] solo permite uno
   *[other] solo permite { $most }
}. Reinicia el paso para volver a intentarlo.
lesson-over = La ejecución terminó y esta parte del objetivo no se cumple: { $conditions }. Reinicia el paso para volver a intentarlo.
lesson-over-without-fault = La ejecución terminó sin que provocaras un fallo, y esta parte del objetivo no se cumple: { $conditions }. Reinicia el paso y provoca un fallo antes de reproducir.
lesson-in-this-step = { $condition } en este paso
lesson-value-achieved = { $condition } (esta ejecución: { $value })
lesson-new-run = Nueva ejecución: este paso empieza en { $time }.
lesson-rewound = De vuelta en { $time }, donde se ve el motivo.

## Problems that `netsplit lesson` reports to a lesson's author

lesson-check-long = El texto tiene { $count } palabras. Redúcelo a { $most } como máximo.
lesson-check-before = No se puede llegar a este paso porque falla la solución de un paso anterior.
lesson-check-never = La solución no alcanza el objetivo.
lesson-check-alone = El objetivo se alcanza a los { $time } aunque el estudiante no haga nada.
lesson-check-already = El objetivo se alcanza antes de que empiece el paso.
lesson-check-holds = La condición { $condition } ya se cumple al empezar el paso. No importa si debe seguir cumpliéndose.
lesson-check-holds-metric = La condición { $condition } ya se cumple al empezar el paso, porque el valor es { $value }. Salvo que deba seguir cumpliéndose, usa «increase({ $metric })», que cuenta desde el inicio del paso.

## The lesson panel and the goal tracker

lesson-name = Lección
lesson-place = Paso { $step } de { $of }
lesson-number = Lección { $number }
lesson-number-and-step = Lección { $number }, paso { $step } de { $of }
lesson-challenge = Reto
lesson-goal = Tu objetivo
lesson-tracker = Objetivo
lesson-picture = Así se ve el objetivo
lesson-think = Responde a la pregunta para continuar
lesson-done = Hecho
lesson-reached = alcanzado a los { $time }
lesson-share-achieved = { $condition } (esta ejecución: { $share } %)
lesson-not-yet = aún sin alcanzar
lesson-faults = Fallos usados: { $count } de { $most }
lesson-hint = Pista { $hint } de { $of }
lesson-show = Ver solución
lesson-settings = Ajustes

## The toolbar during a lesson

lesson-heal = Reparar
lesson-later = Este paso no lo permite.
lesson-select-node = Selecciona un nodo en la imagen. Este paso permite: { $faults }.
lesson-select-part = Selecciona un componente en el mapa. Este paso permite: { $faults }.
lesson-select-client = Selecciona un cliente en el mapa. Este paso permite: { $faults }.
lesson-select-message = Pausa y selecciona un mensaje en el mapa. Este paso permite: { $faults }.
lesson-select-target = Selecciona el objetivo del fallo en el mapa. Este paso permite: { $faults }.
lesson-presenting = Para inyectar un fallo, termina la presentación (Esc).

## Questions

lesson-free = Solo tu primera respuesta cuenta para la puntuación.
lesson-again = Lee la explicación y vuelve a intentarlo.
# These two come before the explanation of the chosen answer.
lesson-right = Correcto.
lesson-overlooks = No exactamente.
lesson-answer-first = Responde primero a la pregunta.

## Buttons below the lesson

lesson-keep = Responder
lesson-keep-run = Responder y reproducir
lesson-run = Reproducir
lesson-pause = Pausa
lesson-restart = Reiniciar paso
lesson-next = Paso siguiente
# Goes back to the previous step.
lesson-back = Paso { $step }
lesson-course = Volver al curso

## The course page

course-title = Sistemas distribuidos desde cero
course-far = { $done } de { $of } lecciones completadas
course-all-done = Has completado las { $of } lecciones
course-begin = Empezar la lección { $number }
course-go-on = Continuar con la lección { $number }
course-minutes = { $count } min
course-done = Completada
course-after = Para después de la lección { $number }
# $time is simulated time.
course-best = Resuelto en { $time } { $count ->
    [0] sin fallos
    [one] con un fallo
   *[other] con { $count } fallos
}
course-challenges = Retos
course-challenges-about = Cada reto te da un objetivo y tú averiguas cómo alcanzarlo. { $done } de { $of } resueltos.

## The conditions of a goal. $what is the name of a metric.

goal-time = Reproducir la ejecución hasta { $time }
goal-more = La métrica «{ $what }» es mayor que { $limit }
goal-fewer = La métrica «{ $what }» es menor que { $limit }
goal-shows = { $state ->
    [crashed] { $node } se ha caído
    [Leader] { $node } es el líder
    [Follower] { $node } es un seguidor
   *[other] { $node }: { $value }
}

## The same conditions for single metrics. An algorithm's id in front of the metric's limits a message to that algorithm.
## $count is the nearest whole number that satisfies the condition.

goal-more-up = { $count ->
    [one] Hay un servidor en marcha
   *[other] Hay al menos { $count } servidores en marcha
}
goal-fewer-up = { $count ->
    [0] No hay ningún servidor en marcha
   *[other] Hay menos de { $limit } servidores en marcha
}
goal-more-together = { $count ->
    [one] Hay un servidor en marcha
   *[other] Al menos { $count } servidores se comunican entre sí
}
goal-fewer-together = { $count ->
    [0] No hay ningún servidor en marcha
   *[other] Menos de { $limit } servidores se comunican entre sí
}
goal-more-leaders = { $count ->
    [one] Hay un líder
   *[other] { $count } nodos actúan como líder
}
goal-fewer-leaders = { $count ->
    [0] No hay líder
   *[other] Menos de { $limit } nodos actúan como líder
}
goal-more-single-leader-primaries = { $count ->
    [one] Hay un líder
   *[other] { $count } nodos actúan como líder
}
goal-fewer-single-leader-primaries = { $count ->
    [0] No hay líder
   *[other] Menos de { $limit } nodos actúan como líder
}
goal-more-term = El clúster llega al mandato { $count }
goal-more-failed = { $count ->
    [one] Falla una petición
   *[other] Fallan al menos { $count } peticiones
}
goal-more-waiting = { $count ->
    [one] Hay una petición en cola
   *[other] Hay más de { $limit } peticiones en cola
}
goal-fewer-waiting = { $count ->
    [0] No hay ninguna petición en cola
   *[other] Hay menos de { $limit } peticiones en cola
}
goal-more-design-queued = { $count ->
    [one] Hay una petición en cola
   *[other] Hay más de { $limit } peticiones en cola
}
goal-more-lost-writes = { $count ->
    [one] Se pierde una escritura confirmada
   *[other] Se pierden { $count } escrituras confirmadas
}
goal-more-multi-leader-dropped = { $count ->
    [one] Se descarta una escritura confirmada
   *[other] Se descartan { $count } escrituras confirmadas
}
goal-more-single-leader-lag = { $count ->
    [one] Un seguidor va con retraso
   *[other] Un seguidor lleva más de { $limit } escrituras de retraso
}
goal-fewer-single-leader-lag = { $count ->
    [0] Ningún seguidor va con retraso
   *[other] Ningún seguidor lleva { $limit } o más escrituras de retraso
}
goal-more-divergent-keys = { $count ->
    [one] Las réplicas difieren en una clave
   *[other] Las réplicas difieren en { $count } claves
}
goal-fewer-divergent-keys = { $count ->
    [0] Las réplicas coinciden en todas las claves
   *[other] Las réplicas difieren en menos de { $limit } claves
}
goal-more-conflicts = { $count ->
    [one] Una clave tiene valores en conflicto
   *[other] { $count } claves tienen valores en conflicto
}
goal-more-anti-entropy-lww-discarded = { $count ->
    [one] Se descarta una escritura al llegar
   *[other] Se descartan { $count } escrituras al llegar
}
goal-more-keys-moved = { $count ->
    [one] Se copia una clave
   *[other] Se copian al menos { $count } claves
}
goal-more-leases-stale = { $count ->
    [one] Se acepta una escritura con un token antiguo
   *[other] Se aceptan { $count } escrituras con un token antiguo
}
goal-more-anomalies = { $count ->
    [one] Se produce una anomalía
   *[other] Se producen { $count } anomalías
}
goal-more-blocked-sessions = { $count ->
    [one] Hay una sesión bloqueada
   *[other] Hay { $count } sesiones bloqueadas
}
goal-more-rollbacks = { $count ->
    [one] Se revierte una transacción
   *[other] Se revierten { $count } transacciones
}
goal-more-serialization-failures = { $count ->
    [one] Una transacción sufre un fallo de serialización
   *[other] { $count } transacciones sufren un fallo de serialización
}
goal-more-ping-apart = El mayor desfase de reloj supera los { $limit } ms
goal-fewer-ping-apart = El mayor desfase de reloj es menor que { $limit } ms
goal-more-ping-error = La cota de error supera los { $limit } ms
goal-more-ping-impossible = { $count ->
    [one] Un mensaje figura como recibido antes de enviarse
   *[other] { $count } mensajes figuran como recibidos antes de enviarse
}
goal-more-endpoints = { $count ->
    [one] Un pod recibe peticiones
   *[other] { $count } pods reciben peticiones
}
goal-fewer-endpoints = { $count ->
    [0] Ningún pod recibe peticiones
   *[other] Menos de { $limit } pods reciben peticiones
}
goal-more-ready-pods = { $count ->
    [one] Un pod está listo
   *[other] { $count } pods están listos
}
goal-more-updated-pods = { $count ->
    [one] Un pod está actualizado
   *[other] { $count } pods están actualizados
}
goal-more-running-containers = { $count ->
    [one] Un pod está en marcha
   *[other] { $count } pods se ejecutan a la vez
}
goal-fewer-ready-nodes = { $count ->
    [0] Ningún worker está Ready
   *[other] Menos de { $limit } workers están Ready
}
goal-fewer-failed = { $count ->
    [0] Ninguna petición falla
   *[other] Fallan menos de { $limit } peticiones
}
goal-more-ok = { $count ->
    [one] Una petición tiene éxito
   *[other] { $count } peticiones tienen éxito
 }
goal-fewer-targets-up = { $count ->
    [0] Prometheus no llega a ningún servidor
   *[other] Prometheus llega a menos de { $limit } servidores
}
goal-more-alerts-firing = { $count ->
    [one] Se dispara una alerta
   *[other] Se disparan { $count } alertas
}
goal-fewer-alerts-firing = { $count ->
    [0] No hay alertas disparadas
   *[other] Hay menos de { $limit } alertas disparadas
}
goal-more-pages = { $count ->
    [one] Se avisa a la persona de guardia
   *[other] Se avisa { $count } veces a la persona de guardia
}
goal-more-jobs-finished = { $count ->
    [one] El trabajo termina
   *[other] Terminan { $count } trabajos
}
goal-more-tasks-redone = { $count ->
    [one] Se repite una tarea
   *[other] Se repiten { $count } tareas
}
goal-fewer-job-duration = El trabajo tarda menos de { $limit } s
goal-fewer-late-records = { $count ->
    [0] No se descarta ningún registro
   *[other] Se descartan menos de { $limit } registros
}
goal-more-duplicates = { $count ->
    [one] Un resultado se escribe dos veces
   *[other] { $count } resultados se escriben dos veces
}
goal-fewer-duplicates = { $count ->
    [0] Ningún resultado duplicado
   *[other] Menos de { $limit } resultados duplicados
}
goal-more-results = { $count ->
    [one] Hay un resultado visible
   *[other] Hay más de { $limit } resultados visibles
}
goal-fewer-input-lag = { $count ->
    [0] No queda ningún clic sin leer
   *[other] Quedan menos de { $limit } clics sin leer
}
goal-more-blocks = { $count ->
    [one] Un bloque nuevo
   *[other] { $count } bloques nuevos
}
goal-more-stale-blocks = { $count ->
    [one] Hay un bloque obsoleto
   *[other] Hay { $count } bloques obsoletos
}
goal-more-minutes-per-block = Más de { $limit } min por bloque
goal-more-chain-tips = { $count ->
    [one] Los nodos siguen una cadena
   *[other] Los nodos siguen { $count } ramas
}
goal-fewer-chain-tips = { $count ->
    [one] Todos los nodos coinciden
   *[other] Los nodos siguen menos de { $limit } ramas
}
goal-more-confirmations = { $count ->
    [one] El pago está confirmado
   *[other] Al menos { $count } confirmaciones
}
goal-more-success-rate = El doble gasto tiene éxito
scorm-saved = Se ha guardado tu puntuación de { $score } %.
scorm-kept = Tu puntuación anterior de { $score } % está guardada y sigue contando.
scorm-failed = La plataforma educativa no ha podido guardar tu trabajo. Comprueba tu conexión y vuelve a cargar esta página.
scorm-unrecorded = Esto es una vista previa o una revisión, así que no se registra nada.
