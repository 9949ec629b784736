review-title = Revisión del diseño
review-title-of = Revisión del diseño: { $title }
review-setup = Carga: { $load } peticiones por segundo. Objetivos: { $objectives }.
review-basis = Estos resultados proceden de { $count } { $count ->
    [one] ejecución simulada
   *[other] ejecuciones simuladas
} del diseño y dependen de los supuestos de abajo.
review-unfinished = Esta revisión está incompleta. Ejecuciones hasta ahora: { $count }.
review-needs-design = Solo se puede revisar un diseño, y este escenario tiene un único sistema.
review-needs-traffic = Una revisión necesita usuarios conectados al diseño y con una tasa mayor que 0.
review-invalid-seeds = Una revisión admite de 1 a 1000 semillas.
review-invalid-target = La carga prevista debe estar entre 0,01 y 1.000.000 peticiones por segundo.
review-invalid-utilization = La utilización máxima debe estar entre el 1 % y el 100 %.
review-refused = La ejecución necesaria superaría un límite: { $why }.
review-violation = Se incumple el objetivo «{ $name }». { $verdict }
review-violated-defaults = Algunas ejecuciones incumplen objetivos predeterminados que añadió la revisión: { $objectives }.
review-undecided = Con { $load } peticiones por segundo, las ejecuciones tienen muy pocas peticiones para decidir el objetivo «{ $name }».
review-design = Diseño
review-number = N.º
review-action = Paso
review-settings = Ajustes
review-connected-to = Envía a
review-step-fallback = Alternativa: { $part }
review-step-queue = Cola: { $part }
review-step-dead-letters = Cola de dead letters: { $part }

review-capacity = Capacidad
review-capacity-pending = Aún no se conoce la carga máxima.
review-capacity-so-far = El diseño cumple sus objetivos con **{ $load } peticiones por segundo**. Aún no se conoce la carga máxima.
review-capacity-violated-so-far = El diseño **incumple sus objetivos con la carga actual**. Aún no se conoce la carga máxima.
review-capacity-above = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, un { $headroom } más que la carga actual{ $limit ->
    [saturates] , y **{ $part }** se satura primero.
    [pool] , y un **pool de conexiones de { $part }** se satura primero.
    [rate] , y primero se alcanza un **límite de tasa de { $part }**.
    [limits] , y **{ $part }** marca el límite.
   *[other] .
}
review-capacity-multiple = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, { $factor } veces la carga actual{ $limit ->
    [saturates] , y **{ $part }** se satura primero.
    [pool] , y un **pool de conexiones de { $part }** se satura primero.
    [rate] , y primero se alcanza un **límite de tasa de { $part }**.
    [limits] , y **{ $part }** marca el límite.
   *[other] .
}
review-capacity-exact = El diseño cumple sus objetivos con las **{ $load } peticiones por segundo** actuales casi sin margen{ $limit ->
    [saturates] , y **{ $part }** se satura primero.
    [pool] , y un **pool de conexiones de { $part }** se satura primero.
    [rate] , y primero se alcanza un **límite de tasa de { $part }**.
    [limits] , y **{ $part }** marca el límite.
   *[other] .
}
review-capacity-below = El diseño solo cumple sus objetivos hasta **{ $load } peticiones por segundo**, menos que las { $today } actuales{ $limit ->
    [saturates] , y **{ $part }** se satura primero.
    [pool] , y un **pool de conexiones de { $part }** se satura primero.
    [rate] , y primero se alcanza un **límite de tasa de { $part }**.
    [limits] , y **{ $part }** marca el límite.
   *[other] .
}
review-capacity-none = El diseño **incumple sus objetivos con la carga actual** y no los cumplió ni al bajar a { $load } peticiones por segundo.
review-capacity-undecided = Las ejecuciones tienen **muy pocas peticiones** para mostrar que el diseño cumple sus objetivos.
review-capacity-behind = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, pero los consumidores de **{ $part }** { $at ->
    [today] ya se quedan atrás con la carga actual
   *[other] se quedan atrás por encima de unas **{ $sustained } peticiones por segundo**
}.
review-capacity-background = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, pero **{ $part }** { $at ->
    [today] ya se satura con la carga actual
   *[other] se satura por encima de unas **{ $sustained } peticiones por segundo**
}, algo que los objetivos no muestran.
review-capacity-unread = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, pero nada consume de **{ $part }**, así que sus mensajes nunca se procesan.
review-capacity-losing = El diseño cumple sus objetivos hasta **{ $load } peticiones por segundo**, pero por encima de unas **{ $sustained } peticiones por segundo** falla más trabajo para **{ $part }**, algo que los objetivos no muestran.
review-lost-messages = Con la carga actual y sin ningún fallo, el **{ $share } de los mensajes para { $part }** { $fate ->
        [dead-lettered] acaba en una cola de dead letters
        [dropped] se descarta
        [skipped] se omite
       *[both] acaba en una cola de dead letters o se descarta
    }.
review-lost-calls = Con la carga actual y sin ningún fallo, el **{ $share } de las llamadas a { $part }** falla. Los objetivos no cuentan las llamadas opcionales ni las que se ejecutan en segundo plano.
review-partly-undecided = Las ejecuciones tienen **muy pocas peticiones** para decidir { $count ->
        [one] un objetivo
       *[other] { $count } objetivos
    } ({ $objectives }), así que los resultados solo cubren el resto.
review-capacity-unlimited = El diseño cumple sus objetivos hasta **al menos { $load } peticiones por segundo**. El doble de esa carga es demasiado para simularlo.
review-capacity-unsettled = El límite real puede ser menor, porque la tasa de aciertos de { $part } a largo plazo es solo una estimación aproximada.
review-capacity-summary = La mayor carga probada con la que { $count ->
    [one] el diseño cumple
   *[other] las { $count } semillas cumplen
} los objetivos es de { $load } peticiones por segundo.
review-capacity-summary-none = No se pudo demostrar que alguna carga probada cumpla los objetivos con todas las semillas.
review-capacity-violation = Una ejecución con { $load } peticiones por segundo muestra qué falla. { $why }
review-capacity-peak = Los picos de tráfico del diseño llegan a { $load } peticiones por segundo, más de lo que puede sostener.
review-capacity-p99-falls = La latencia p99 solo cuenta las peticiones con éxito, así que puede bajar con cargas en las que fallan peticiones.
review-capacity-all-users = La latencia, el goodput y los errores incluyen a los usuarios que ningún objetivo cubre.
review-p99 = Latencia p99
review-p99-unit = de las peticiones exitosas, en ms
review-goodput = Goodput
review-goodput-unit = peticiones exitosas por segundo
review-offered-load = Carga ofrecida, peticiones por segundo
review-chart-today = Hoy: { $load }
review-chart-highest = Carga máxima: { $load }
review-chart-objective = Objetivo: { $name }
review-spread = Cada cifra es la mediana de las semillas, con su rango.
review-load = Carga
review-errors = Errores
review-objectives = Objetivos
review-objective-seeds = { $objective } (en { $count })
review-seeds-violated = { $all ->
    [one] Incumplidos
   *[other] Incumplidos con { $count } de { $all } semillas
}: { $objectives }
review-seeds-met = Cumplidos
review-seeds-undecided = Muy pocas peticiones para decidir: { $objectives }
review-endpoints = Resultados por endpoint
review-endpoints-summary = Cada cifra es la mediana de las semillas, con la carga actual y con la mayor carga que cumple los objetivos. Las latencias solo cuentan las peticiones exitosas.
review-endpoint = Endpoint
review-total-load = Carga total
review-p50 = Latencia p50
review-saturation = Qué componente se satura primero
review-saturation-summary = Estas estimaciones suponen que la carga de cada componente crece en proporción al tráfico. Un disco solo cuenta si las escrituras ya se acumulan en él.
review-part = Componente
review-load-today = Carga actual
review-saturates-at = Se satura con
review-saturated = Ya saturado
review-pool = Pool: { $part } → { $store }
review-rate-limit = Límite de tasa: { $part }

review-sizing = Dimensionamiento
review-sizing-goal = Las instancias para { $load } peticiones por segundo, sin ningún servicio por encima del { $share } de carga aunque pierda una.
review-sizing-pending = Aún no se conocen los tamaños.
review-sizing-no-services = El diseño no tiene servicios que dimensionar.
review-sizing-failed = La revisión no pudo confirmar ningún tamaño para esta carga. { $why }
review-sizing-takeover-failed = Sin embargo, no se encontraron tamaños con los que la región de { $part } pueda asumir esta carga. { $why }
review-sizing-side-effects = Sin embargo, con la carga actual, los tamaños con reserva violan { $count ->
        [one] una garantía
       *[other] { $count } garantías
    }: { $findings }.
review-sizing-too-busy = Un servicio siguió por encima de la utilización máxima.
review-sizing-result = Con los tamaños sin reserva, el p99 es de **{ $latency }** y hay un **{ $errors }** de errores.
review-sizing-flags = Para aplicar estos tamaños: { $flags }
review-sizing-flags-minimum = Para aplicar los tamaños sin reserva: { $flags }
review-with-spare = Con reserva
review-without-spare = Sin reserva
review-load-without-spare = Carga sin reserva
review-size-change = **{ $count }** { $count ->
    [one] instancia
   *[other] instancias
}, { $direction ->
    [more] { $difference } más que ahora
    [fewer] { $difference } menos que ahora
   *[other] como ahora
}
review-size-usage = { $busy } de { $total } { $resource ->
    [cpu] núcleos
    [connections] conexiones
   *[other] workers
} en uso, { $share } de carga
review-size-standby = Conserva su tamaño porque no recibe tráfico en condiciones normales.
review-size-takeover = Esta es su carga tras un failover a su región.
review-size-named = El diseño se refiere a estas instancias por su nombre.
review-size-grown = Una ejecución con menos instancias incumplió un objetivo o acumuló mensajes.
review-instances = Instancias
review-instances-and-nodes = { $instances } (nodos en total: { $nodes })

review-failures = Fallos individuales
review-failures-summary = Cada fallo se inyecta con la carga actual y se repara tras { $fault } s. La ejecución continúa hasta { $recovery } s más.
review-failures-footnote = Los objetivos se comprueban cada segundo, y «+» significa que seguían incumplidos al terminar la ejecución. Si un componente tiene líder o primario, esa es la instancia que falla. La ralentización afecta a todas las instancias. En cada ejecución también se buscan garantías incumplidas, como escrituras perdidas. { $count ->
    [one] Cada fallo se ejecuta con una semilla.
   *[other] Cada fallo se ejecuta con { $count } semillas, y cuenta la peor.
}
review-failures-pending = Aún no se ha probado ningún fallo individual.
review-failures-not-run = No se probaron fallos individuales porque los objetivos se incumplen incluso sin ellos.
review-failures-still-scaling = No se probaron fallos individuales porque las instancias que aporta el autoescalado tras el calentamiento incumplen los objetivos incluso sin ellos.
review-failures-too-large = No se probaron fallos individuales porque sus ejecuciones serían demasiado grandes con esta carga.
review-failures-so-far = Fallos individuales que incumplen los objetivos hasta ahora: **{ $count } de { $all }**.
review-failures-held = Los objetivos se cumplen en **{ $held } de { $all } fallos individuales**.
review-failures-inconclusive = Los objetivos se cumplen en **{ $held } de { $all } fallos individuales**, y el resto no es concluyente.
review-failures-lingering = En { $count } de los casos simulados, siguen fallando llamadas o quedan mensajes acumulados, algo que los objetivos no muestran.
review-failures-operator = En { $count } de los casos simulados, un operador tiene que reparar { $part }.
review-failures-guarantees = En { $count } de los casos simulados se incumple una garantía { $count ->
        [one] ({ $example })
       *[other] (por ejemplo, { $example })
    }.
review-failures-warnings = En { $count } de los casos simulados hay un daño que ningún objetivo mide{ $count ->
        [one] .
       *[other] . Un ejemplo:
    } { $example }.
review-failures-failback = En { $count } de los casos simulados, la ejecución termina demasiado pronto para probar la vuelta del tráfico a su región.
review-failures-recovered = **{ $count } de { $all } fallos individuales** { $count ->
    [one] incumple
   *[other] incumplen
} los objetivos durante un máximo de **{ $longest } s** antes de que el diseño vuelva a cumplirlos.
review-failures-stuck = **{ $count } de { $all } fallos individuales** { $count ->
    [one] incumple
   *[other] incumplen
} los objetivos, y tras **{ $stuck }** de ellos el diseño no se recupera en { $seconds } s{ $cause ->
    [retries] , porque los reintentos siguen sobrecargando { $part }.
    [overload] , y { $part } sigue con sobrecarga.
   *[other] .
}
review-killed = Una instancia terminada
review-power-cut = Apagón, una instancia
review-slow = Cinco veces más lento
review-all-down = Todas las instancias caídas
review-whole-system = Todo el sistema
review-failure = Fallo
review-zone-lost = Zona perdida
    .description = La zona { $zone } se queda sin energía.
review-cold-cache = Caché fría
    .description = { $part } pierde todas sus entradas a la vez.
review-spike = Pico breve
    .description = La carga se duplica a { $load } peticiones por segundo durante { $seconds } s.
review-peak = Pico de tráfico
    .description = El pico de los usuarios trae { $load } peticiones por segundo durante un máximo de { $seconds } s.
review-allowed = { $finding }, algo que la configuración de este componente permite
review-failed-messages = { $count } { $count ->
        [one] mensaje para { $part } acabó
       *[other] mensajes para { $part } acabaron
    } { $fate ->
        [dead-lettered] en una cola de dead letters
        [dropped] por descartarse
        [skipped] por omitirse
       *[both] en una cola de dead letters o por descartarse
    } ({ $share }, frente a { $usual } sin ningún fallo).
review-with-warnings = { $result }; { $count } { $count ->
        [one] aviso
       *[other] avisos
    }
review-held = Cumplidos
    .guarantees = { $count } { $count ->
        [one] garantía incumplida
       *[other] garantías incumplidas
    }
review-violated = Incumplidos { $seconds } s
    .guarantees = Incumplidos { $seconds } s; { $count } { $count ->
        [one] garantía incumplida
       *[other] garantías incumplidas
    }
review-still-violated = Incumplidos { $seconds } s+
    .guarantees = Incumplidos { $seconds } s+; { $count } { $count ->
        [one] garantía incumplida
       *[other] garantías incumplidas
    }
review-inconclusive = No concluyente
    .guarantees = No concluyente; { $count } { $count ->
        [one] garantía incumplida
       *[other] garantías incumplidas
    }
review-same-as-killed = Igual que terminada
review-not-run = Sin ejecutar
review-pending = Pendiente
review-failed-share = { $share } fallidas
review-failed-note = La proporción de peticiones fallidas abarca los segundos en que se incumplió un objetivo o, si no los hubo, toda la ejecución.
review-failure-endpoints = Fallos por endpoint
review-failure-endpoints-summary = En estas ejecuciones hubo peticiones que fallaron o tardaron demasiado. La latencia p99 es la de las peticiones exitosas de un endpoint en toda la ejecución.
review-endpoint-impact = { $share } fallidas, p99 { $latency }
review-explanations = Motivos en detalle
review-recovered = Se recuperó tras la reparación
review-recovered-yes = Sí
review-recovered-no = No
review-recovered-not-needed = No hizo falta
review-recovered-calls = Aún fallan llamadas
    .description = Al final de la ejecución, aún fallaba el { $share } de las llamadas a { $part }.
review-recovered-backlog = Quedan mensajes
    .description = Al final de la ejecución, { $part } aún tenía mensajes acumulados.
review-recovered-failback = Aún sin failback
    .description = En los últimos segundos de la ejecución, { $part } seguía marcado como no disponible, así que no se probó la vuelta de su tráfico.
review-recovered-operator = Necesita un operador
    .description = Tras la reparación, tiene que intervenir un operador. { $remedy }
review-prevent-fencing = Con fencing por los seguidores, uno de los dos primarios se retiraría por sí solo.
review-why = Por qué
review-why-featured = Por qué, para el resultado destacado
review-why-held = En toda la ejecución, el p99 fue de { $latency } y hubo un { $errors } de errores.
review-why-covered = Los objetivos se cumplieron para { $part }.
review-all-users = Estas cifras incluyen a los usuarios que ningún objetivo cubre.
review-why-optional = Las peticiones tienen éxito sin { $part }, pero { $count } { $count ->
    [one] llamada a ese componente falló
   *[other] llamadas a ese componente fallaron
}.
review-why-side-effect = Los usuarios recibieron sus respuestas, pero { $count } { $count ->
    [one] llamada a { $part } falló
   *[other] llamadas a { $part } fallaron
}.
review-why-backlog = Las peticiones se completan, pero la cola de { $part } llega a { $count }.
review-why-lag = El lag llega a { $value }, lo que incumple «{ $name }».
review-why-lag-limit = El lag llega a { $value } (límite: { $limit }).
review-why-lag-outage = Sin { $part }, el lag llega a { $value } (límite: { $limit }).
review-why-inconclusive = La ejecución tiene muy pocas peticiones, o está demasiado cerca de un objetivo, para descartar el azar.
    .short = El resultado puede deberse al azar.
review-why-one-instance = { $part } solo tiene una instancia.
review-why-one-zone = { $part } no tiene ninguna instancia fuera de esta zona.
    .short = Ninguna otra zona tiene una instancia de { $part }.
review-why-no-failover = { $part } no tiene failover automático, así que se queda sin primario hasta la reparación.
    .short = No hay failover automático en { $part }.
review-why-round-robin = Las instancias de { $part } se usan por turnos, sin comprobaciones de estado, así que la que falló sigue recibiendo su parte de las llamadas.
    .short = Se sigue llamando a la instancia caída.
review-why-round-robin-retries = Las instancias de { $part } se usan por turnos, sin comprobaciones de estado, así que incluso un reintento puede ir a la que falló.
    .short = Hasta un reintento puede ir a la instancia caída.
review-why-region-instances = Un balanceador global solo retira regiones enteras, y { $part } no tiene balanceador propio, así que la instancia que falló sigue recibiendo su parte de las peticiones.
    .short = { $part } no tiene balanceador propio.
review-why-steering = Los clientes solo cambian a otro nodo de { $part } tras una llamada fallida, y más tarde vuelven a probar el primero.
    .short = Los clientes solo cambian de nodo tras un error.
review-why-timeout = Una máquina sin corriente no responde, así que las llamadas solo fallan tras su timeout de { $seconds } s.
    .short = Las llamadas esperan su timeout de { $seconds } s.
review-why-failover = Otra instancia de { $part } tomó el relevo antes de la reparación.
review-why-survivors = La carga satura lo que queda de { $part }.
review-why-saturated = Mientras la caché está caída, { $resource ->
    [connections] un pool de conexiones de { $part }
   *[other] { $part }
} se satura.
review-why-rate-limit = Las llamadas redirigidas alcanzan un límite de tasa de { $part }.
review-why-health-checks = Las comprobaciones de estado de { $part } tardan hasta { $seconds } s en retirar una instancia caída.
    .short = Las comprobaciones de { $part } tardan hasta { $seconds } s.
review-why-region-checks = Las comprobaciones de estado de { $part } tardan hasta { $seconds } s en llevar el tráfico a otra región.
    .short = Las comprobaciones de { $part } tardan hasta { $seconds } s.
review-why-no-health-checks = { $part } no tiene comprobaciones de estado activas, así que siguen llegando peticiones a la instancia que falló.
    .short = { $part } no tiene comprobaciones de estado activas.
review-why-endpoints = Endpoints que necesitan { $part }: { $names }.
review-why-unknown = El diagnóstico no señala a un componente concreto.
review-why-cause = { $kind ->
    [single] { $part } es un punto único de fallo.
    [needed] Algunas peticiones no pueden completarse sin { $part }.
    [down] La causa es la caída de { $part }.
    [instance] Una instancia de { $part } no está disponible.
    [failover] { $part } no responde hasta que otra instancia toma el relevo.
    [slow] { $part } tarda demasiado.
    [overload] { $part } tiene sobrecarga.
    [retries] { $part } tiene sobrecarga, y las llamadas se reintentan.
    [limit] Las llamadas alcanzan un límite de { $part }.
    [timeouts] Las llamadas a { $part } agotan su timeout.
    [errors] Las llamadas a { $part } fallan.
   *[other] El diagnóstico señala a { $part }.
}
review-why-invalidation = Si falla una invalidación en { $part }, falla toda la petición.
    .short = Si falla la invalidación en { $part }, falla la petición.
review-why-marker = Si no se puede poner un marcador en { $part }, falla toda la petición.
    .short = Si falla el marcador en { $part }, falla la petición.
review-why-retries = Los reintentos mantienen la sobrecarga de { $part }.
review-replay-held = Con { $count ->
        [one] este cambio
       *[other] estos cambios
    }, la misma ejecución cumple los objetivos: { $changes }.
review-replay-recovered = Con { $count ->
        [one] este cambio
       *[other] estos cambios
    }, la misma ejecución solo incumple los objetivos durante { $seconds } s: { $changes }.
review-side-effects = Sin embargo, esto también viola { $count ->
        [one] una garantía
       *[other] { $count } garantías
    }: { $findings }.
review-change-replicas = { $value } instancias de { $part }
review-change-balancer = un balanceador con comprobaciones de estado rápidas delante de { $part }
review-change-fast-checks = comprobaciones de estado rápidas en { $part }
review-change-failover = failover automático en { $part }
review-change-fencing = fencing en { $part }
review-change-spared = ningún corte de corriente para { $part }
review-change-optional = on_failure con el valor «continue» en las llamadas a { $part }
review-change-timeout = un timeout de { $value } ms en las llamadas a { $part }
review-change-retry = un reintento en las llamadas a { $part }
review-change-no-retries = ningún reintento
review-violated-guarantee = Incumplimiento o aviso
review-found-charged-once = { $count } { $count ->
        [one] pedido se cobra
       *[other] pedidos se cobran
    } más de una vez
review-found-paid-shipped = { $count } { $count ->
        [one] pedido pagado no se envía ni se reembolsa
       *[other] pedidos pagados no se envían ni se reembolsan
    } a tiempo
review-found-fresh-cache = { $count } { $count ->
        [one] lectura devuelve
       *[other] lecturas devuelven
    } un valor obsoleto que nunca caduca
review-found-acknowledged-kept = { $count } { $count ->
        [one] petición confirmada pierde su escritura
       *[other] peticiones confirmadas pierden sus escrituras
    }
review-found-exactly-once-end-to-end = { $count } { $count ->
        [one] registro es un duplicado o falta
       *[other] registros son duplicados o faltan
    }

review-assumptions = Supuestos
review-measured = Medido en las trazas
review-typed = Definido en el diseño
review-defaults = Valores predeterminados y estimaciones
review-guessed = Estimado
review-values = Valores
review-traffic = Mezcla de tráfico
review-latency = Latencia de red, en un sentido
review-zone-latency = Latencia entre zonas, en un sentido
review-link-latency = Latencia de enlaces concretos, en un sentido
review-product = Producto
review-sampling = Muestreo de las trazas, que fija la carga
review-one-in = 1 de cada { $number }
review-arrivals = Llegadas
review-poisson = Proceso de Poisson
review-mean = media de { $time }
review-step = { $connection }, paso { $step }
review-unlimited = sin límite
review-on = activado
review-off = desactivado
review-note-traces = Los valores medidos proceden de las trazas de { $count } { $count ->
    [one] petición
   *[other] peticiones
}.
review-note-match = Al importar el diseño, su p50 y su p99 diferían como mucho un { $share } de las trazas en { $matched } de { $all } { $all ->
    [one] endpoint
   *[other] endpoints
}.
review-note-objectives = El diseño no tiene objetivos, así que se usan estos valores predeterminados: { $objectives }.
review-note-error-objective = El diseño no tiene un objetivo de errores, así que se añade este valor predeterminado: { $objectives }.
review-note-caches = Las cachés empiezan en su estado estacionario estimado para cada carga.
review-note-length = Una ejecución con la carga actual se mide durante { $seconds } s tras { $start } s de calentamiento, así que no se ven los efectos más lentos.
review-note-faults = Se omiten los fallos y las acciones del propio diseño.
review-note-peaks = La carga actual es la tasa fuera de los picos, y un pico se prueba como un fallo individual.
review-note-autoscaling = La capacidad y la saturación suponen que los servicios con autoescalado tienen su tamaño máximo. Los fallos empiezan tras { $scaling } s de autoescalado.
review-note-pods = En Kubernetes, el dimensionamiento cuenta pods, y los fallos de un servicio afectan a sus nodos worker.
review-note-named-instances = El dimensionamiento conserva las instancias que las zonas, los enlaces o los fallos citan por su nombre.
review-note-zones = El diseño no tiene zonas, así que no se prueba la pérdida de una.
