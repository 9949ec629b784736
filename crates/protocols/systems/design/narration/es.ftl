## The standing rule

why-design-rule = Una petición ocupa un worker en cada servicio por el que pasa, también mientras espera una llamada.
    .rule = Una llamada que se rechaza o agota su timeout hace fallar la petición, salvo que un reintento funcione o el paso sea opcional.

## Parts that are stopped or unreachable

why-design-refused = Las llamadas de { $caller } a { $target } se rechazan, así que fallan de inmediato.
    .rule = Una máquina cuyo proceso está caído rechaza las conexiones. No queda otro nodo que atienda las llamadas, así que los reintentos también fallan.
why-design-silent = Las llamadas de { $caller } a { $target } no reciben respuesta, y cada una espera hasta { $timeout }.
    .rule = Quien llama no distingue un componente caído de uno lento, así que espera su timeout. En un servicio, eso mantiene ocupado un worker.
why-design-breaker-open = Un circuit breaker abierto hace que las llamadas de { $caller } a { $target } fallen de inmediato.
    .rule = Deja pasar una llamada cada { $pause } y se cierra cuando una tiene éxito.
why-design-round-robin = { $awaited } { $awaited-count ->
    [one] no responde, pero sigue recibiendo su parte de las llamadas de { $caller }.
   *[other] no responden, pero siguen recibiendo su parte de las llamadas de { $caller }.
 }
    .rule = Sin balanceador de carga, quien llama usa las instancias por turnos, y ningún health check retira una que haya fallado.
why-design-next-edge = { $awaited } { $awaited-count ->
    [one] no responde, así que quien lo llama pasa al siguiente servidor de borde.
   *[other] no responden, así que quien llama a uno de ellos pasa al siguiente servidor de borde.
 }
    .rule = Quien llama solo cambia de servidor de borde tras una llamada fallida, y vuelve a probar su primera opción { $pause } después.
why-design-lookups-miss = { $awaited } { $awaited-count ->
    [one] no responde, así que las consultas de sus claves cuentan como fallos de caché.
   *[other] no responden, así que las consultas de sus claves cuentan como fallos de caché.
 }
    .rule = Una petición continúa tras una consulta fallida, así que el componente que hay detrás de la caché recibe la carga que esta absorbía.
why-design-keys-unserved = { $awaited } { $awaited-count ->
    [one] no responde, así que el paso { $step } de { $caller } falla para sus claves.
   *[other] no responden, así que el paso { $step } de { $caller } falla para sus claves.
 }
    .rule = Cada clave pertenece a un servidor de caché, y ningún otro la asume. A diferencia de una consulta, este paso debe tener éxito.
why-design-fallback = Las llamadas de { $caller } a { $awaited } fallan, así que sus reintentos van a { $fallback }.
    .rule = Un paso solo usa su fallback para los reintentos, así que cada llamada tiene que fallar primero.
why-design-optional = Las llamadas de { $caller } a { $awaited } fallan, pero las peticiones continúan sin ellas.
    .rule = Un paso opcional no hace fallar una petición. Salvo que se ejecute en segundo plano, la petición espera hasta que falla.
why-design-no-consumer = Ninguna instancia de { $part } está en marcha, así que sus mensajes esperan en { $queue }.
    .rule = Quien publica solo espera a la cola, no al consumidor, así que el trabajo se retrasa sin ningún error.

## Decisions

why-design-breaker-opens =
    .rule = Un circuit breaker abierto rechaza las llamadas de inmediato y libera los workers. Tras cada pausa, deja pasar una llamada de prueba.
why-design-breaker-closes =
    .rule = Una sola llamada con éxito cierra un circuit breaker.
why-design-region-unhealthy =
    .rule = Cada servidor de borde comprueba las regiones por su cuenta y evita una que falla mientras haya otra disponible.
why-design-region-healthy =
    .rule = Una región puede volver a recibir peticiones cuando supera suficientes health checks seguidos.
why-design-autoscaled =
    .rule = El autoescalador compara la carga media con su objetivo. Una instancia nueva solo recibe peticiones tras su tiempo de arranque.

## Risks

why-design-no-key = El paso { $step } de { $caller } no añade ninguna clave de idempotencia a sus llamadas a { $target }.
    .rule = Un timeout no dice si una llamada surtió efecto, y sin clave el proveedor toma una llamada repetida por un pedido nuevo.
why-design-unknown-key = Un proveedor de pagos solo reconoce un pedido repetido por una clave de idempotencia que haya guardado.
    .rule = Vuelve a cobrar si la llamada no lleva clave, si ha perdido su disco o si el primer cobro lo hizo otro proveedor.
why-design-no-refund = El paso { $step } de { $caller } cobra al cliente, y ninguna transacción vincula ese cobro con el envío.
    .rule = Si la petición falla o su instancia se detiene después del cobro, nada envía el pedido ni lo reembolsa.
why-design-saga = El paso { $step } de { $caller } forma parte de una saga, que reembolsa el cobro si la petición falla.
    .rule = El progreso de la saga solo está en memoria, así que una caída la abandona. Además, un reembolso puede fallar y un envío puede retrasarse.
why-design-consumer-saga = El paso { $step } de { $caller } forma parte de una saga, que reembolsa el cobro si el mensaje no se puede procesar.
    .rule = Tras una caída, la saga solo continúa cuando la cola vuelve a entregar el mensaje. Los reintentos y los mensajes pendientes también pueden retrasar un envío o un reembolso.
why-design-two-phase = El paso { $step } de { $caller } cobra al cliente mediante commit en dos fases.
    .rule = Eso solo abarca los pasos que participan en él, y cada participante solo confirma cuando le llega la decisión.
why-design-stale = Las entradas de { $part } nunca caducan, así que un valor antiguo permanece hasta que se invalida o se expulsa.
    .rule = Una escritura y su invalidación son pasos distintos. La invalidación puede faltar, o un lector puede guardar un valor antiguo después de ella.
why-design-transaction-timeout = Los resultados de { $part } se escriben en transacciones, que caducan tras { $timeout }.
    .rule = Si una transacción caduca después de completarse su checkpoint, sus resultados se abortan y nunca se recalculan.
why-design-dropped-record = Un registro se confirma en cuanto lo tiene su topic, antes de que el job lo haya procesado.
    .rule = Se pierde si un topic pierde el registro o su resultado, o si el job lo omite, por ejemplo porque su ventana ya se cerró.
why-design-uncommitted = Los resultados de { $part } pueden leerse antes de que se complete un checkpoint.
    .rule = Un reinicio revierte el estado del job, pero no su salida, así que los resultados posteriores al último checkpoint se escriben de nuevo.
why-design-redelivery = Los resultados llegan a { $part } al menos una vez, y allí no se comprueba si hay duplicados.
    .rule = Tras una caída o un rebalanceo, un consumidor continúa desde su offset confirmado y repite lo que había procesado desde entonces.
why-design-repeats = El paso { $step } de { $caller } llama { $count } veces a { $target } para una sola petición.
    .rule = Cada llamada añade carga, y las llamadas consecutivas suman sus tiempos de ida y vuelta.

## Trade-offs

tradeoff-design-breaker =
    .on = Una vez abierto el circuit breaker, las llamadas fallan de inmediato, incluso las que habrían tenido éxito.
    .lower = Una vez abierto el circuit breaker, las llamadas fallan de inmediato, incluso las que habrían tenido éxito.
    .off = Más llamadas esperan a un componente caído, y cada una ocupa un worker.
    .higher = Más llamadas esperan a un componente caído, y cada una ocupa un worker.
tradeoff-design-breaker-pause =
    .lower = Un componente que sigue fallando recibe más llamadas de prueba.
    .higher = Las llamadas siguen fallando hasta { $value } después de que el componente se recupere.
tradeoff-design-timeout =
    .lower = Una llamada sin respuesta ocupa un worker menos tiempo, pero las llamadas lentas también fallan.
    .higher = Se tarda más en detectar un fallo real, y mientras tanto hay más trabajo esperando.
tradeoff-design-retries =
    .higher = Los reintentos añaden carga y pueden repetir un efecto secundario, como un cobro.
    .lower = Fallan algunas peticiones que un reintento habría salvado.
tradeoff-design-retry-budget =
    .on = Fallan algunas peticiones que un reintento habría salvado.
    .lower = Fallan algunas peticiones que un reintento habría salvado.
    .off = Los reintentos añaden carga y pueden repetir un efecto secundario, como un cobro.
    .higher = Los reintentos añaden carga y pueden repetir un efecto secundario, como un cobro.
tradeoff-design-max-attempts =
    .on = El consumidor también desiste de mensajes que un reintento habría salvado, y los descarta si no tiene cola de dead letters.
    .lower = El consumidor también desiste de mensajes que un reintento habría salvado, y los descarta si no tiene cola de dead letters.
    .off = Un mensaje que nunca puede funcionar retiene más tiempo al consumidor.
    .higher = Un mensaje que nunca puede funcionar retiene más tiempo al consumidor.
tradeoff-design-retry-delay =
    .lower = Un mensaje puede agotar sus intentos antes de que termine una caída breve.
tradeoff-design-repeat =
    .lower = Se supone que las llamadas pueden agruparse, y que un lote no tarda más que una sola llamada.
tradeoff-design-workers =
    .higher = Más workers necesitan más memoria y envían más llamadas a la vez a los componentes que hay detrás.
    .lower = Se ejecutan menos peticiones a la vez, así que una ráfaga tiene que hacer cola.
tradeoff-design-cpu =
    .higher = Más núcleos cuestan más y solo ayudan a las peticiones que esperan uno.
    .off = Se supone que una instancia puede obtener tantos núcleos como necesite.
tradeoff-design-cores =
    .higher = Más núcleos cuestan más y solo ayudan a las peticiones que esperan uno.
tradeoff-design-nodes =
    .higher = Más instancias cuestan más y envían más llamadas a la vez a los componentes que hay detrás.
    .lower = Con menos instancias, cada fallo se lleva una parte mayor de la capacidad.
tradeoff-design-pool-size =
    .off = Se ejecutan más consultas a la vez, lo que solo ayuda si a la base de datos le sobra capacidad.
    .higher = Se ejecutan más consultas a la vez, lo que solo ayuda si a la base de datos le sobra capacidad.
    .on = Las consultas esperan una conexión en vez de ser rechazadas, así que tardan más cuando el pool está lleno.
    .lower = Las consultas esperan una conexión en vez de ser rechazadas, así que tardan más cuando el pool está lleno.
tradeoff-design-pool-lifetime =
    .on = Las conexiones se abren más a menudo, y las escrituras siguen fallando hasta { $value } tras un cambio de primario.
    .lower = Las conexiones se abren más a menudo, y las escrituras siguen fallando hasta { $value } tras un cambio de primario.
tradeoff-design-pool-write-test =
    .on = El pool solo prueba las conexiones que llevan 500 ms inactivas, así que una muy usada sigue llegando al antiguo primario.
tradeoff-design-max-connections =
    .off = Cada conexión consume memoria del servidor, y más consultas compiten por sus núcleos.
    .higher = Cada conexión consume memoria del servidor, y más consultas compiten por sus núcleos.
tradeoff-design-rate-limit =
    .higher = Un límite más alto protege menos contra la sobrecarga.
    .off = Sin límite, nada protege al componente contra la sobrecarga.
tradeoff-design-capacity =
    .higher = Una caché más grande necesita más memoria.
tradeoff-design-leases =
    .on = Mientras un lector tiene el lease de una clave, los demás lectores de esa clave esperan.
tradeoff-design-ttl =
    .on = Sigue habiendo valores obsoletos durante un máximo de { $value }, y hay más fallos de caché.
    .lower = Sigue habiendo valores obsoletos durante un máximo de { $value }, y hay más fallos de caché.
tradeoff-design-idempotency-key =
    .on = El proveedor tiene que guardar cada clave en la misma transacción que el cobro.
tradeoff-design-compensate =
    .on = Al cliente se le cobra y luego se le reembolsa, y una caída todavía puede impedir el reembolso.
tradeoff-design-two-phase =
    .on = Cada participante debe admitir el commit en dos fases y mantiene un bloqueo hasta conocer la decisión.

## Rules for the sentences of the diagnosis, which are in the system's main file

design-saturated =
    .rule = Cerca de la carga máxima, las llamadas llegan más rápido de lo que terminan. Se acumulan y luego agotan su timeout o se rechazan.
design-saturated-behind =
    .rule = Cerca de la carga máxima, las llamadas llegan más rápido de lo que terminan. Se acumulan y luego agotan su timeout o se rechazan.
design-saturated-cpu =
    .rule = Cerca de la carga máxima, las llamadas llegan más rápido de lo que terminan. Se acumulan y luego agotan su timeout o se rechazan.
design-saturated-shedding =
    .rule = El load shedding descarta las llamadas que han esperado demasiado, para que las demás se respondan a tiempo.
design-saturated-cpu-shedding =
    .rule = El load shedding descarta las llamadas que han esperado demasiado, para que las demás se respondan a tiempo.
design-queueing =
    .rule = Las llamadas que llegan a la vez tienen que hacer cola, aunque haya capacidad suficiente en promedio.
design-queueing-cpu =
    .rule = Las llamadas que llegan a la vez tienen que hacer cola, aunque haya capacidad suficiente en promedio.
design-queue-limit =
    .rule = Las llamadas que llegan a la vez tienen que hacer cola, aunque haya capacidad suficiente en promedio.
design-recovering =
    .rule = Los efectos de una caída pueden durar más que ella, por ejemplo porque se han acumulado llamadas o hay que elegir un líder.
design-delayed =
    .rule = Quien llama espera cada respuesta hasta su timeout, así que un retraso se suma a cada petición que necesita la llamada.
design-delayed-in-transit =
    .rule = Quien llama espera cada respuesta hasta su timeout, así que un retraso se suma a cada petición que necesita la llamada.
design-slow-link =
    .rule = Quien llama espera cada respuesta hasta su timeout, así que un retraso se suma a cada petición que necesita la llamada.
design-few-workers =
    .rule = Una petición conserva su worker mientras espera una llamada, así que las llamadas lentas agotan los workers.
design-saturated-pool =
    .rule = Cada consulta ocupa una conexión hasta que termina, y su petición conserva un worker mientras espera una.
design-saturated-pool-timeout =
    .rule = Cada consulta ocupa una conexión hasta que termina, y su petición conserva un worker mientras espera una.
design-retry-storm =
    .rule = Una llamada que agotó su timeout sigue ocupando capacidad, así que los reintentos pueden mantener una sobrecarga cuya causa ya desapareció.
design-cache-full =
    .rule = Cada fallo de caché va al componente que hay detrás, así que su carga sube cuando baja la tasa de aciertos.
design-cache-misses =
    .rule = Cada fallo de caché va al componente que hay detrás, así que su carga sube cuando baja la tasa de aciertos.
design-limit-rate =
    .rule = Cada llamada toma un token de un bucket que se rellena a un ritmo fijo. Si lo encuentra vacío, se rechaza.
design-limit-endpoint-rate =
    .rule = Cada llamada toma un token de un bucket que se rellena a un ritmo fijo. Si lo encuentra vacío, se rechaza.
design-slow =
    .rule = Un trabajo más lento ocupa cada worker durante más tiempo, y las peticiones que lo llaman esperan con él.
design-slow-part =
    .rule = Un trabajo más lento ocupa cada worker durante más tiempo, y las peticiones que lo llaman esperan con él.
design-caller-timeout =
    .rule = Quien llama abandona al agotarse su timeout, pero la llamada aún puede surtir efecto después.
design-caller-timeout-tail =
    .rule = Quien llama abandona al agotarse su timeout, pero la llamada aún puede surtir efecto después.
design-unanswered =
    .rule = Quien llama abandona al agotarse su timeout, pero la llamada aún puede surtir efecto después.
design-breaker =
    .rule = Un circuit breaker sigue abierto hasta que una llamada de prueba tiene éxito, así que las llamadas pueden fallar cuando la causa ya desapareció.
design-breaker-elsewhere =
    .rule = Un circuit breaker sigue abierto hasta que una llamada de prueba tiene éxito, así que las llamadas pueden fallar cuando la causa ya desapareció.
design-consumer-behind =
    .rule = Los mensajes pendientes solo disminuyen con la capacidad que le sobra al consumidor tras atender los nuevos.
design-catching-up =
    .rule = Los mensajes pendientes solo disminuyen con la capacidad que le sobra al consumidor tras atender los nuevos.
