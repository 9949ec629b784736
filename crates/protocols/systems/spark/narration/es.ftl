why-spark-rule = El driver ejecuta una tarea por partición, y recalcula lo que destruya un fallo.
    .rule = Una etapa solo empieza cuando han terminado todas las tareas anteriores. Su salida queda en los discos de sus hosts, sin copia.
why-spark-risk-driver = El driver solo guarda el estado de un trabajo en memoria, así que el trabajo muere con él.
    .rule = Su log de eventos solo sirve para consultarlo. Hay que volver a enviar el trabajo, que empieza desde el principio.
why-spark-risk-store = Spark confía en que el almacén de salida conserve cada archivo que una tarea ha confirmado.
    .rule = El driver nunca repite una tarea de la última etapa que ha terminado bien, así que no nota si se pierde un archivo.

## Esperas

why-spark-driver-down = { $node } está caído, así que no puede ejecutarse ningún trabajo.
    .rule = El driver es un punto único de fallo. Solo guarda el estado de un trabajo en memoria, así que ningún otro proceso puede reanudarlo.
why-spark-driver-restarted = { $node } se ha reiniciado sin trabajo, y espera a que se envíe uno nuevo.
    .rule = El driver solo guarda el estado de un trabajo en memoria, así que tras su caída el trabajo tiene que empezar desde el principio.
why-spark-driver-paused = { $node } está en pausa, así que no puede empezar ninguna tarea nueva.
    .rule = Solo el driver lanza tareas y autoriza commits. Conserva su estado, y atiende los informes de los ejecutores al reanudarse.
why-spark-heartbeat = El driver espera un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El driver esperó un heartbeat de { $awaited }.
    .rule = Sin aviso del gestor del clúster, solo repite las tareas de un ejecutor si se cierra la conexión, o si su comprobación cada { $interval } encuentra { $limit } de silencio.
why-spark-fetch = { $count ->
    [one] 1 tarea espera sus bloques de shuffle de { $awaited }.
   *[other] { $count } tareas esperan sus bloques de shuffle de { $awaited }.
 }
    .rule = { $retries ->
        [0] La salida de map no tiene copia. Una descarga caduca tras { $value }, y entonces el driver recalcula esa salida.
        [one] La salida de map no tiene copia. Una descarga caduca tras { $value }, y se reintenta como mucho una vez antes de recalcularla.
       *[other] La salida de map no tiene copia. Una descarga caduca tras { $value }, y se reintenta hasta { $retries } veces antes de recalcularla.
    }
why-spark-output = Las tareas de la última etapa no pueden escribir su salida en { $awaited }.
    .rule = En este modelo, una tarea falla si su escritura se rechaza o pasa { $timeout } sin respuesta. { $value ->
        [one] El primer fallo de una tarea aborta el trabajo.
       *[other] El trabajo se aborta cuando una tarea ha fallado { $value } veces.
    }
why-spark-output-later = Los ejecutores no pueden escribir en { $awaited }, pero ninguna tarea en curso lo necesita aún.
    .rule = Solo la última etapa escribe en el almacén de salida. Las anteriores escriben en los discos de sus hosts.
why-spark-job-commit = Todas las tareas han terminado, y el driver espera a que { $awaited } confirme el commit del trabajo.
    .rule = Ese commit publica todos los archivos. En este modelo, el driver aborta el trabajo si el almacén lo rechaza o no responde en { $value }.
why-spark-stalled-disk = Las tareas de { $node } no pueden terminar, porque su salida de shuffle no llega al disco.
    .rule = { $speculation ->
        [on] En este modelo, una tarea espera a sincronizar su disco, y no vence ningún timeout. El driver solo copia una tarea atascada cuando han terminado suficientes.
       *[off] En este modelo, una tarea espera a sincronizar su disco, y no vence ningún timeout. Sin especulación, la etapa espera tanto como el disco.
    }
why-spark-full-disk = Las tareas de { $node } fallan, porque no queda espacio en disco para su salida de shuffle.
    .rule = El driver reintenta una tarea en cualquier núcleo libre, incluso en el mismo host. { $value ->
        [one] El primer fallo de una tarea aborta el trabajo.
       *[other] El trabajo se aborta cuando una tarea ha fallado { $value } veces.
    }
why-spark-executors-lost = { $count ->
    [0] El driver no tiene ningún ejecutor, así que no puede ejecutarse ninguna tarea.
   *[other] El driver sigue sin { $awaited }, y da todas las tareas a { $count } de sus { $hosts } ejecutores.
 }
    .rule = { $host ->
        [reachable] El trabajo tiene menos núcleos y debe recalcular la salida de shuffle que se haya perdido. Un ejecutor nuevo tarda { $startup } en iniciarse.
       *[silent] El trabajo tiene menos núcleos y debe recalcular la salida de shuffle que se haya perdido. Un host no recibe tareas nuevas hasta que vuelve.
    }
why-spark-slow-host = Las tareas van lentas en { $node }, y una etapa solo termina con su última tarea.
    .rule = { $speculation ->
        [on] La especulación copia una tarea solo cuando ha terminado cerca del { $percent } % de su etapa, y solo si es lenta respecto a la mediana.
       *[off] Las tareas se quedan en un host lento. Incluso con especulación, una tarea lenta solo se copia cuando ha terminado cerca del { $percent } % de su etapa.
    }
why-spark-no-job = No hay ningún trabajo en curso, así que el fallo no retrasa ninguna tarea por ahora.
    .rule = El último trabajo ha publicado su resultado en el almacén de salida, y ya no necesita al driver ni a los ejecutores.
why-spark-unused-disk = Ninguna tarea en curso necesita escribir en disco en { $node }.
    .rule = Solo las etapas anteriores a un shuffle escriben en los discos de sus hosts. La última escribe en el almacén de salida.
why-spark-driver-disk = { $node } sigue repartiendo tareas, aunque no puede sincronizar su disco.
    .rule = El disco del driver solo contiene el log de eventos, y el driver nunca lo espera.
why-spark-no-work = Ralentizar { $node } no tiene efecto, porque en este modelo solo las tareas consumen CPU.
    .rule = Los ejecutores hacen todo el cálculo de un trabajo.

## Trabajos abortados

why-spark-task-limit = El trabajo se abortó porque la tarea { $task } falló { $count ->
        [one] una vez,
       *[other] { $count } veces, la última
    } { $cause ->
        [disk] en { $host }, cuyo disco estaba lleno.
        [executor] en { $host }, cuyo ejecutor se perdió.
       *[error] en { $host }, con un error de E/S.
    }
    .rule = El driver reintenta una tarea en cualquier núcleo libre, incluso en el mismo host. { $value ->
        [one] El primer fallo de una tarea aborta el trabajo.
       *[other] El trabajo se aborta cuando una tarea ha fallado { $value } veces.
    }
why-spark-stage-limit = El trabajo se abortó porque la etapa { $stage } { $count ->
        [one] no pudo descargar su entrada.
       *[other] no pudo descargar su entrada en { $count } intentos seguidos.
    }
    .rule = Tras cada intento fallido, el driver recalcula la entrada que falta, hasta que la etapa agota sus intentos.
why-spark-commit-failed = El trabajo se abortó porque el almacén de salida no confirmó el commit del trabajo.
    .rule = En este modelo, el driver no reintenta un commit del trabajo que se rechaza, pierde su conexión o no recibe respuesta en { $value }.

## Decisiones

why-spark-executor-timed-out =
    .rule = El driver no distingue un ejecutor muerto de uno callado, así que da por perdido al que calla más de { $value }.
why-spark-executor-disconnected =
    .rule = Una conexión cerrada no necesita timeout de heartbeat. El driver recupera de inmediato las tareas del ejecutor.
why-spark-executor-replaced =
    .rule = Un host sin corriente no cierra sus conexiones, así que el driver puede enterarse solo cuando se registra un ejecutor nuevo.
why-spark-gives-up-fetch =
    .rule = Una tarea desiste si los archivos no están, si agota sus reintentos, o si no puede conectarse y se sabe que el ejecutor ha muerto.
why-spark-fails-stage =
    .rule = Un fallo de descarga se atribuye a la entrada que falta y no a la tarea, así que el driver repite las tareas que la produjeron.
why-spark-forgets-output =
    .rule = La salida de map no tiene copia. Si ya no puede descargarse, el driver la recalcula a partir de su linaje.
why-spark-launches-again =
    .rule = Las tareas son deterministas, así que cualquier ejecutor puede repetir una que ha fallado o cuya salida se ha perdido.
why-spark-speculates =
    .rule = Una tarea que dura más de { $value } veces la mediana recibe una copia en otro host, y cuenta la primera que termina.
why-spark-submits-stage =
    .rule = Un nuevo intento de una etapa solo ejecuta las tareas cuya salida falta.
why-spark-ignores-late-result =
    .rule = El driver ya ha recuperado las tareas de un ejecutor perdido, así que no le acepta más resultados.
why-spark-executor-stopped =
    .rule = Un ejecutor dado por perdido no puede reincorporarse, así que su host inicia uno nuevo.
why-spark-executor-orphaned =
    .rule = Un ejecutor pertenece a un proceso de driver, así que termina con sus tareas cuando se cierra esa conexión.
why-spark-executor-started =
    .rule = El gestor del clúster tarda { $value } en sustituir un ejecutor. El nuevo recibe tareas cuando se ha registrado en el driver.
why-spark-forgot-job =
    .rule = El log de eventos solo sirve para consultarlo. Hay que volver a enviar el trabajo, que empieza desde el principio.
why-spark-store-restarts =
    .rule = El almacén solo conserva lo que hay en su disco. El driver no vuelve a comprobar los archivos, así que no notaría una pérdida.

tradeoff-spark-network-timeout =
    .lower = Ahora basta una pausa más breve, como una recolección de basura larga, para perder un ejecutor y su trabajo.
    .higher = El driver tarda más en notar un ejecutor callado.
tradeoff-spark-fetch-retries =
    .lower = Basta un corte de red más breve para que se recalcule la salida de map.
    .higher = Las tareas esperan más una salida de map que se ha perdido de verdad.
tradeoff-spark-shuffle-service =
    .on = Cada host ejecuta un proceso más, que solo ayuda si el propio host sigue accesible.
tradeoff-spark-speculation =
    .on = Las copias ocupan núcleos con trabajo que luego se descarta.
    .off = Una etapa espera a su tarea más lenta.
tradeoff-spark-speculation-quantile =
    .lower = Se copian más tareas sin necesidad.
    .higher = Una tarea lenta se copia más tarde.
tradeoff-spark-speculation-multiplier =
    .lower = Se copian más tareas sin necesidad.
    .higher = Una tarea lenta se copia más tarde.
tradeoff-spark-task-failures =
    .higher = Una tarea que nunca puede funcionar gasta más intentos antes de que se aborte el trabajo.
tradeoff-spark-stage-attempts =
    .higher = Una etapa que nunca puede funcionar gasta más intentos antes de que se aborte el trabajo.
tradeoff-spark-executor-startup =
    .lower = El clúster necesita capacidad libre y lista para iniciar un ejecutor.

why-spark-starting = El driver está arrancando
why-spark-running = El trabajo { $job } avanza
why-spark-impaired = Un fallo retrasa parte del trabajo
why-spark-stalled = Ninguna tarea avanza
why-spark-finished = El último trabajo terminó bien
why-spark-aborted = El trabajo { $job } se abortó
why-spark-driver-lost = El driver se ha caído, y no hay ningún trabajo en curso
