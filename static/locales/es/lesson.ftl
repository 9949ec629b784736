# Lessons, challenges and the course page.

lesson-removed = Se quitó algo que forma parte de la tarea. Empieza este paso de nuevo.
lesson-scenery = La carga, la red y la semilla forman parte de la tarea. Empieza este paso de nuevo.
lesson-system = Aquí el sistema tiene que quedarse como está. Empieza este paso de nuevo.
lesson-healed = Lo que la tarea rompe tiene que seguir roto. Empieza este paso de nuevo.
lesson-tool = Lo has logrado, pero con “{ $tool }”, y este paso se hace sin esa herramienta. Empiézalo de nuevo.
lesson-too-many = Lo has logrado, pero con { $count } fallos: { $most ->
    [one] se permite uno.
   *[other] se permiten { $most }.
} Empieza este paso de nuevo.
lesson-check-long = El texto tiene { $count } palabras: nadie lee más de { $most }.
lesson-check-before = Las soluciones de los pasos anteriores no llevan hasta aquí.
lesson-check-never = La solución no alcanza el objetivo.
lesson-check-alone = El objetivo se alcanza a los { $time } sin que nadie haga nada.
lesson-check-already = El objetivo se alcanza antes de que empiece el paso.
lesson-name = Lección
lesson-place = paso { $step } de { $of }
lesson-goal = Objetivo de este paso
lesson-tracker = Objetivo
lesson-picture = Así se ve el objetivo
lesson-think = Responde a la pregunta para seguir
lesson-done = Hecho
lesson-reached = alcanzado a los { $time }
lesson-not-yet = todavía no
lesson-faults = Fallos usados: { $count } de { $most }
lesson-hint = Pista { $hint } de { $of }
lesson-show = Muéstrame cómo
lesson-heal = Reparar
lesson-new = Nuevo en este paso
lesson-more-later = { $count } más adelante
lesson-settings = Configurar el sistema
lesson-free = Equivocarse no cuesta nada: te enseña dónde mirar.
lesson-again = Ahora que lo has visto, responde otra vez.
lesson-right = Correcto.
lesson-overlooks = Lo que esto pasa por alto:
lesson-over = La ejecución ha terminado, y no lo has logrado. Empieza este paso de nuevo.
lesson-answer-first = Primero responde, luego ejecuta.
lesson-later = Esa herramienta llega en un paso posterior.
lesson-keep = Elegir esta respuesta
lesson-keep-run = Elegir y ejecutar
lesson-run = Ejecutar
lesson-pause = Pausa
lesson-restart = Empezar este paso de nuevo
lesson-next = Paso siguiente
lesson-back = Paso { $step }
lesson-course = Ir al curso
lesson-hand = Copiar un enlace a esta ejecución
course-title = Sistemas distribuidos desde cero
course-about = En cada lección dices qué va a pasar, haces que pase y ves por qué.
course-far = { $done } de { $of } hechas, { $count ->
    [one] falta { $count } minuto
   *[other] faltan { $count } minutos
 }
course-all-done = Has hecho las { $of } lecciones
course-begin = Empezar por la lección { $number }
course-go-on = Seguir con la lección { $number }
course-minutes = { $count } min
course-done = hecha
course-after = después de la lección { $number }
course-best = { $count ->
    [0] resuelto sin ningún fallo
    [one] resuelto con un fallo
   *[other] resuelto con { $count } fallos
}, tras { $time }
course-challenges = Retos
course-challenges-about = Un objetivo y poca ayuda. { $done } de { $of } resueltos.
goal-more = { $what }: más de { $limit }
goal-fewer = { $what }: menos de { $limit }
goal-shows = { $node }: { $value }
