why-flink-rule = Flink guarda el estado del job cada { $value }, y vuelve al último checkpoint para reiniciarlo.
    .rule = { $sink ->
        [transactional] Los sumideros solo confirman sus resultados al completarse un checkpoint, así que una repetición no duplica ninguno.
       *[plain] Los sumideros muestran sus resultados de inmediato, así que una repetición vuelve a escribir los posteriores a ese checkpoint.
    }
why-flink-no-checkpoints = El job no hace checkpoints, así que su estado solo existe en la memoria de las tareas.
    .rule = { $sink ->
        [transactional] Un sumidero transaccional solo confirma al completarse un checkpoint, así que ningún resultado llega a ser visible.
       *[plain] Si falla una tarea, el job falla o vuelve a empezar por el primer registro, según su estrategia de reinicio.
    }

why-flink-risk-plain = Un sumidero simple muestra los resultados de inmediato, y un reinicio repite los posteriores al último checkpoint.
    .rule = Un checkpoint restaura el estado del job, pero no puede retirar lo que ya está en el almacén.
why-flink-risk-transaction = El almacén aborta toda transacción que no se confirma en { $timeout }.
    .rule = Un checkpoint completado da por escritos sus resultados preconfirmados, así que el job nunca los recalcula.
why-flink-risk-late = El watermark solo va { $value } por detrás del evento más reciente, así que un registro puede perder su ventana.
    .rule = Un contador descarta un registro si el watermark ha superado el final de su ventana, más el retraso permitido.
why-flink-risk-disks = Flink supone que el almacén de checkpoints y el de salida conservan lo que han sincronizado.
    .rule = Sin su checkpoint, el job vuelve a escribir resultados antiguos. Los que el almacén ha perdido no se escriben de nuevo.
why-flink-risk-watermark = Una ventana solo se cierra cuando los watermarks de todas las entradas activas superan su final.
    .rule = El watermark de una partición sin registros no avanza, salvo que un timeout de inactividad la excluya.

## Esperas

why-flink-manager-silent = Las tareas siguen en marcha, y esperan un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = Las tareas siguieron en marcha, y esperaron un heartbeat de { $awaited }.
    .rule = { $sink ->
        [transactional] Solo el JobManager completa checkpoints, así que los sumideros no confirman nada. Las tareas fallan al vencer el timeout.
       *[plain] Los registros no pasan por el JobManager, pero los checkpoints lo necesitan. Las tareas fallan al vencer el timeout.
    }
why-flink-no-manager = No hay ninguna tarea en marcha, y { $awaited } no responde.
    .rule = Solo el JobManager puede desplegar las tareas, y este clúster no tiene un JobManager de reserva.
why-flink-task-delay = Tras un fallo en { $awaited }, el JobManager intentará reiniciar el job dentro de { $left }.
    .past = El JobManager esperó antes de reiniciar el job, tras un fallo en { $awaited }.
    .rule = Todas las tareas de este job están conectadas, así que un fallo las reinicia todas. La estrategia de reinicio fija la espera.
why-flink-checkpoint-delay = Tras demasiados checkpoints fallidos, el JobManager intentará reiniciar el job dentro de { $left }.
    .past = El JobManager esperó antes de reiniciar el job, tras demasiados checkpoints fallidos.
    .rule = Un job que no puede hacer checkpoints cuenta como fallido. La estrategia de reinicio fija la espera.
why-flink-slots = { $have ->
    [0] Aún no hay ningún TaskManager listo, así que el job no puede empezar.
   *[other] El job tiene { $have } de los { $need } TaskManagers que necesita, y espera a { $awaited }.
 }
    .rule = En este modelo, cada tarea necesita su propio slot, y no sobra ninguno. Un TaskManager informa al arrancar y en cada heartbeat ({ $value }).
why-flink-heartbeat = El JobManager espera un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El JobManager esperó un heartbeat de { $awaited }.
    .rule = El timeout cuenta desde el último heartbeat. El job solo se reinicia al vencer este o tras un fallo notificado, y entretanto no se completan checkpoints nuevos.
why-flink-refused = { $awaited } rechaza las conexiones, y el JobManager ha contado { $have } de { $need } heartbeats fallidos.
    .rule = Envía un heartbeat cada { $value }. Solo reinicia el job antes si una tarea posterior notifica un canal roto.
why-flink-channel = { $node } no puede enviar sus registros ni sus barreras de checkpoint a { $awaited }.
    .rule = Sus búferes se llenan, y la contrapresión frena las fuentes. Los heartbeats siguen, así que solo hay reinicio si se rompe una conexión.
why-flink-input = A { $node } no llegan registros nuevos de { $awaited }.
    .rule = Una fuente repite su lectura sin que falle el job, y luego continúa desde su offset, así que no omite ningún registro.
why-flink-watermark = No puede cerrarse ninguna ventana, porque a { $node } no llegan registros nuevos de { $awaited }.
    .rule = Un contador sigue el watermark más bajo de sus entradas, y el de una fuente solo avanza con registros nuevos.
why-flink-silent-partition = No puede cerrarse ninguna ventana, porque la partición { $partition } lleva { $time } sin entregar registros.
    .rule = Un contador sigue el watermark más bajo de sus entradas. Una partición callada lo retiene hasta que se marca como inactiva.
why-flink-output = { $awaited } no confirma ninguna escritura de { $node }.
    .rule = Un sumidero repite su llamada sin que falle el job. Todo checkpoint debe esperarlo, y con los búferes llenos la entrada nueva se queda en el log.
why-flink-storage-stalled = No puede completarse ningún checkpoint, porque { $node } no puede sincronizarlo en disco.
    .rule = { $sink ->
        [transactional] Un checkpoint solo se completa una vez guardado, y solo entonces confirman los sumideros, así que no aparecen resultados nuevos.
       *[plain] Un sumidero simple no espera a los checkpoints, pero un reinicio tendría que repetir cada vez más registros.
    }
why-flink-storage-full = Todos los checkpoints fallan, porque el disco de { $node } está lleno.
    .rule = El job se reinicia desde su último checkpoint guardado cada vez que el número de fallos seguidos supera { $value }.
why-flink-bottleneck = { $node } está ocupada el { $percent } % del tiempo, así que limita el rendimiento del job.
    .rule = Una tarea solo lee al ritmo al que trabaja. La contrapresión lo transmite a las fuentes, y el atraso se queda en el log.
why-flink-headroom = { $node } va lenta, pero solo está ocupada el { $percent } % del tiempo.
    .rule = Una tarea solo frena el job si está siempre ocupada. Una tarea lenta sigue respondiendo a los heartbeats, así que nada se reinicia.
why-flink-no-disk = El job no espera al disco de { $node }.
    .rule = En este modelo, las tareas guardan su estado en memoria. El job solo espera al almacén de checkpoints del JobManager y al almacén de salida.
why-flink-no-work = Ralentizar { $node } no tiene efecto, porque en este modelo solo las tareas consumen CPU.
    .rule = Las fuentes, los contadores y los sumideros hacen todo el trabajo con los registros.
why-flink-clock = El reloj erróneo en { $node } no mueve ningún registro a otra ventana.
    .rule = Las ventanas siguen los tiempos de evento de los registros. Solo los timeouts de transacción del almacén usan el reloj de pared.
why-flink-log-clock = El reloj de { $node } se desvía { $error }, y el tiempo de evento del job lo sigue.
    .rule = El log crea clics según su reloj, así que un salto adelante añade una ráfaga de entrada, y un salto atrás la detiene.
why-flink-no-restart = El job ha fallado definitivamente, porque su estrategia de reinicio no permite más reinicios.
    .rule = { $strategy ->
        [default] Por defecto, un job sin checkpoints no se reinicia, así que el primer fallo de cualquier tarea lo termina.
        [none] Los reinicios están desactivados, así que el primer fallo termina el job.
       *[limited] El job ha fallado más veces de las que permite la estrategia. Un despliegue fallido también cuenta como fallo.
    }

## Decisiones

why-flink-heartbeat-timeout =
    .rule = El JobManager no distingue un TaskManager muerto de uno callado, así que da por perdido al que calla durante { $value }.
why-flink-fails-heartbeat =
    .rule = Una tarea se detiene tras { $value } sin heartbeat, porque el JobManager puede haber reiniciado el job sin ella.
why-flink-unreachable =
    .rule = Una conexión rechazada indica que el proceso ya no existe, así que el JobManager no necesita esperar al timeout de heartbeat.
why-flink-no-slot =
    .rule = El job necesita un slot para cada tarea. Esperar uno durante { $value } cuenta como otro fallo.
why-flink-marks-idle =
    .rule = Una partición inactiva ya no retiene el watermark, así que sus próximos registros pueden llegar tarde a sus ventanas.
why-flink-fails-channel =
    .rule = Un canal no puede reenviar registros perdidos, así que el receptor falla y lo notifica sin esperar a ningún heartbeat.
why-flink-fails-write =
    .rule = Un sumidero no puede omitir un resultado, así que falla y deja el resto a la estrategia de reinicio.
why-flink-deploy-fails =
    .rule = Un TaskManager sigue en el pool hasta que fallan sus heartbeats, así que un reinicio puede dar con él y contar como otro fallo.
why-flink-task-manager-restarted =
    .rule = Una tarea guarda su estado en memoria, así que un proceso nuevo solo puede recuperarlo de un checkpoint.
why-flink-restores =
    .rule = Cada tarea carga su snapshot, y las fuentes vuelven a los offsets guardados y repiten los registros posteriores.
why-flink-deploys =
    .rule = No hay ningún checkpoint completado, así que las fuentes vuelven a leer la entrada desde el principio.
why-flink-job-runs =
    .rule = Las fuentes procesan ahora la entrada acumulada, tan deprisa como permite la tarea más lenta.
    .phase = Reinicio
why-flink-expires =
    .rule = Un checkpoint necesita un snapshot de cada tarea en { $value }, y una barrera alineada espera tras todos los registros en búfer.
why-flink-cannot-store =
    .rule = El job se reinicia desde su último checkpoint guardado cada vez que el número de checkpoints fallidos seguidos supera { $value }.
why-flink-drops =
    .rule = El watermark va { $value } por detrás del tiempo de evento más reciente. Un registro se descarta si su ventana ya no existe.
why-flink-commit-fails =
    .rule = El checkpoint ya da por escritos estos resultados, así que un reinicio no los recalcularía.
why-flink-transaction-timed-out =
    .rule = El almacén limita cuánto tiempo sigue abierta una transacción, aunque esté preconfirmada y solo espere a su checkpoint.
why-flink-store-restarts =
    .rule = El almacén solo conserva lo que hay en su disco. El job nunca lee su salida, así que no notaría un resultado perdido.

tradeoff-flink-heartbeat-timeout =
    .lower = Ahora basta una pausa más breve, como una recolección de basura larga, para reiniciar todo el job.
    .higher = El job se detiene hasta { $value } antes de que se note un fallo silencioso.
tradeoff-flink-heartbeat-interval =
    .lower = El JobManager y los TaskManagers intercambian más heartbeats.
    .higher = El JobManager se entera más tarde de que un TaskManager se ha detenido.
tradeoff-flink-checkpoint-interval =
    .on = Las tareas tienen que subir su estado en cada checkpoint.
    .lower = Las tareas tienen que subir su estado más a menudo.
    .higher = Un reinicio tiene que repetir más registros, y un sumidero transaccional hace commit con menos frecuencia.
    .off = Sin checkpoints, un fallo hace perder el estado del job.
tradeoff-flink-checkpoint-timeout =
    .higher = Un checkpoint atascado pasa inadvertido hasta { $value }.
    .lower = Puede caducar un checkpoint que solo es lento.
tradeoff-flink-restart-strategy =
    .exponential_delay = Un job que nunca puede funcionar se reinicia una y otra vez en lugar de fallar de forma visible.
tradeoff-flink-restart-delay =
    .lower = El job puede agotar sus intentos de reinicio antes de que termine el fallo.
    .higher = Cada reinicio tarda más.
tradeoff-flink-tolerable-failures =
    .higher = El job sigue sin un checkpoint nuevo, así que un reinicio posterior tiene más que repetir.
tradeoff-flink-unaligned =
    .on = Los checkpoints incluyen también los registros en búfer, así que son más grandes. El job en sí no va más rápido.
    .off = Con backpressure, un checkpoint espera detrás de los registros en búfer.
tradeoff-flink-sink =
    .transactional = Los resultados solo son visibles cuando se completa el siguiente checkpoint.
tradeoff-flink-transaction-timeout =
    .higher = Una transacción abandonada sigue abierta más tiempo.
tradeoff-flink-out-of-orderness =
    .higher = Todas las ventanas se cierran más tarde, así que todos los resultados se retrasan.
tradeoff-flink-allowed-lateness =
    .higher = Las ventanas siguen más tiempo en memoria, y un registro tardío hace que el job escriba un resultado actualizado.
tradeoff-flink-idle-timeout =
    .on = Los registros de una partición marcada como inactiva pueden llegar tarde y descartarse.
    .lower = Los registros de una partición marcada como inactiva pueden llegar tarde y descartarse.
    .off = Una partición callada retiene las ventanas más tiempo.
    .higher = Una partición callada retiene las ventanas más tiempo.
tradeoff-flink-watermark-interval =
    .on = Las fuentes envían más watermarks.
    .lower = Las fuentes envían más watermarks.
    .higher = Todas las ventanas se cierran más tarde, así que todos los resultados se retrasan.
tradeoff-flink-sources =
    .higher = Cada tarea adicional necesita su propio slot.
tradeoff-flink-counters =
    .higher = Cada tarea adicional necesita su propio slot.
tradeoff-flink-sinks =
    .higher = Cada tarea adicional necesita su propio slot.

why-flink-running = El job está procesando registros
why-flink-impaired = Un fallo frena el job
why-flink-stalled = La salida del job se ha detenido
why-flink-failed = El job no se reiniciará
