report-no-faults = No se ha inyectado ningún fallo
report-no-more-harm = El fallo no agravó el daño de los otros fallos
report-all-faults = Lo siguiente se refiere a todos los fallos juntos
report-until-next-fault = Este informe termina a los { $time }, cuando empieza el siguiente fallo.
report-requests-no-requests = Ninguna petición ha terminado desde el fallo
report-requests-unharmed = Ninguna petición falló ni fue más lenta de lo normal
report-requests-other-costs = Ninguna petición falló ni fue lenta, pero el fallo tuvo otros costes
report-requests-no-worse = Fallaron o fueron lentas más o menos tantas peticiones como sin el fallo
report-work-unharmed = El fallo no atascó ni degradó el sistema
report-work-other-costs = El sistema siguió funcionando, pero el fallo tuvo un coste
report-kind-fault = Fallo.
report-kind-healed = Reparado.
report-kind-waiting = Espera.
report-kind-degraded = Degradado.
report-kind-tolerated = Tolerado.
report-kind-detected = Detección.
report-kind-reacted = Reacción.
report-kind-recovered = Recuperación.
report-fault-begins = Empieza el fallo «{ $name }».
report-fault-ends = Termina el fallo «{ $name }».
report-restarts = { $nodes } { $count ->
    [one] se reinicia.
   *[other] se reinician.
 }
report-resumes = { $nodes } { $count ->
    [one] se reanuda.
   *[other] se reanudan.
 }
report-partition-heals = La partición termina.
report-step-stopped = { $scope ->
    [writes] Las escrituras dejan de tener éxito.
    [reads] Las lecturas dejan de tener éxito.
    [clients] Las peticiones de { $clients } dejan de tener éxito.
   *[all] Las peticiones dejan de tener éxito.
 }
report-step-resumed = { $scope ->
    [writes] Una escritura vuelve a tener éxito.
    [reads] Una lectura vuelve a tener éxito.
    [clients] Las peticiones de { $clients } vuelven a tener éxito.
   *[all] Una petición vuelve a tener éxito.
 }
report-step-work-resumes = El sistema ya no está atascado.
report-end-lost = { $count ->
    [one] Se ha perdido una escritura confirmada
   *[other] Se han perdido { $count } escrituras confirmadas
 }
report-earlier-faults = { $count ->
    [one] Un fallo anterior sigue activo: { $faults }.
   *[other] Siguen activos fallos anteriores: { $faults }.
 }
report-fault-since = «{ $name }» (desde { $time })
report-since = Empezó en { $time }.
report-no-target = El fallo no cambia nada, porque su objetivo no existe o ya está en ese estado.
report-no-writes = El nodo no escribe nada en su disco en esta ejecución, así que no lo nota.
report-no-work = Las peticiones tardan lo mismo que sin el fallo, porque ninguna espera al procesador de ese nodo.
report-no-reaction = El sistema no reacciona, porque el fallo no retrasa nada de lo que espera.
report-no-reaction-drift = Los temporizadores del nodo van a otro ritmo, pero no tanto como para que el sistema reaccione.
report-no-reaction-clock = El reloj del nodo va mal, pero los timeouts usan un reloj monótono y el sistema no reacciona.
report-no-reaction-slow = El retraso es demasiado corto para que el sistema reaccione.
report-phase-detection = Detección
report-phase-election = Conmutación por error
report-phase-reaction = Reacción
report-phase-repair = Reparación
report-phase-fault = Hasta el fin del fallo
report-phase-clients = Reintento de los clientes
report-phase-recovery = Hasta la normalidad
report-phase-waiting = Sigue esperando
report-cost-failed = Peticiones fallidas
report-cost-outage = { $scope ->
    [writes] Mayor tiempo sin una escritura con éxito
    [reads] Mayor tiempo sin una lectura con éxito
    [clients] Mayor tiempo sin éxito para un cliente
   *[all] Mayor tiempo sin éxito
 }
report-cost-slow = Otras peticiones de más de { $time }
report-cost-slowest = Petición más lenta
report-cost-median = Latencia mediana
report-cost-succeeded = Peticiones con éxito
report-cost-lost-writes = Escrituras confirmadas perdidas
report-cost-anomalies = Resultados obsoletos o incoherentes
report-cost-time-stalled = Tiempo atascado
report-cost-time-stuck = Tiempo atascado o degradado
report-cost-finished-at = Terminó en
report-cost-unfinished = sin terminar
report-cost-share = { $count } de { $all }
report-cost-worst = { $name }, peor valor
report-cost-increase = { $name }
report-if-prevents = La violación no ocurre.
report-if-fewer = Violaciones: { $new } en lugar de { $old }.
report-if-catches-up = El trabajo se retrasa menos.
report-if-little-help = Ayuda, pero no elimina la mitad del daño con todas las semillas.
report-if-figure = { $name }: { $new } en lugar de { $old }.
report-if-usual = Sin el fallo, es { $figure }.
report-if-longer = Ambas ejecuciones continúan hasta { $time }.
report-heading-rule = La regla decisiva
report-heading-general-rule = La regla general del sistema
report-heading-cost = Coste desde el fallo
report-heading-this-run = Esta ejecución
report-heading-no-fault = Sin fallo
report-heading-without-fault = Sin este fallo
report-heading-what-if = Y si…
report-heading-trade-off = Contrapartida
report-fault-choice = El fallo del que informar
report-what-if-method = Probado con los mismos fallos y tres semillas
report-replay = Repetir
report-update = Ampliar hasta la posición actual
