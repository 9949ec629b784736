why-lb-rule = { $algorithm ->
    [round_robin] El balanceador envía las peticiones a los backends por turnos, sin importar su carga.
    [smooth_weighted] El balanceador envía las peticiones a los backends por turnos, en proporción a sus pesos.
    [random] El balanceador envía cada petición a un backend al azar, sin importar su carga.
    [weighted_random] El balanceador elige un backend al azar para cada petición, en proporción a los pesos.
    [least_connections] El balanceador elige el backend con menos peticiones activas en relación con su peso.
    [least_request] El balanceador prefiere los backends con menos peticiones activas.
    [two_choices] El balanceador sortea unos pocos backends para cada petición y elige el menos cargado.
    [least_response_time] El balanceador elige el backend con el menor producto de tiempo medio de respuesta y carga.
    [peak_ewma] El balanceador sortea dos backends y elige el que tiene el menor producto de latencia y carga.
    [join_idle_queue] El balanceador elige un backend que se haya declarado libre o, si no hay ninguno, uno al azar.
    [source_hash] El balanceador elige el backend según el hash de la dirección del cliente, sin importar su carga.
    [key_hash] El balanceador elige un backend por el hash de la clave solicitada, por muy ocupado que esté.
    [bounded_hash] El balanceador sitúa cada petición en un anillo de hash y elige el siguiente backend bajo su límite de carga.
    [ring] El balanceador sitúa cada petición en un anillo de hash y elige el siguiente backend, sin importar su carga.
    [maglev] El balanceador busca el hash de cada petición en una tabla de backends, sin importar su carga.
    [sticky] El balanceador mantiene a cada cliente en el mismo backend mientras este siga en rotación.
   *[other] El balanceador elige para cada petición uno de los backends en rotación.
 }
    .rule = { $checks ->
        [active] Hace un health check a cada backend cada { $interval } para decidir cuáles siguen en rotación.
        [passive] No envía health checks, así que solo se entera de un fallo cuando fallan peticiones reales.
       *[off] Los health checks están desactivados, así que un backend sigue en rotación aunque falle.
    }
why-lb-no-retries = El balanceador envía cada petición una sola vez.
    .rule = Sin reintentos, una petición falla junto con su backend, aunque otros backends pudieran atenderla.

why-lb-in-rotation = { $case ->
    [refuses-load] { $awaited } rechaza las conexiones al instante, así que siempre parece el menos cargado.
    [refuses-time] { $awaited } rechaza las conexiones al instante, así que parece libre y nunca lento.
    [refuses-idle] { $awaited } rechaza las conexiones, pero aún puede salir elegido al azar.
    [refuses-hash] { $awaited } rechaza las conexiones, pero el hash le sigue asignando peticiones.
    [refuses-bounded] { $awaited } rechaza las conexiones al instante, así que no alcanza su límite de carga.
    [refuses-sticky] { $awaited } rechaza las conexiones, pero conserva sus sesiones persistentes.
    [refuses-blind] { $awaited } rechaza las conexiones, pero el algoritmo lo sigue eligiendo.
    [errors-load] { $awaited } solo devuelve errores, y fallar rápido lo hace parecer menos cargado.
    [errors-idle] { $awaited } solo devuelve errores, y después vuelve a declararse libre.
    [errors-blind] { $awaited } solo devuelve errores, pero el algoritmo lo sigue eligiendo.
    [silent-load] { $awaited } no responde, así que sus peticiones quedan abiertas y parece ocupado.
    [silent-idle] { $awaited } no responde, pero aún puede salir elegido al azar.
    [silent-hash] { $awaited } no responde, pero el hash le sigue asignando peticiones.
    [silent-bounded] { $awaited } no responde, y solo su límite de carga desvía peticiones.
    [silent-sticky] { $awaited } no responde, pero conserva sus sesiones persistentes.
    [silent-blind] { $awaited } no responde, pero el algoritmo lo sigue eligiendo.
    [slow-load] { $awaited } va lento, así que sus peticiones duran más y parece ocupado.
    [slow-time] { $awaited } va lento, y cada respuesta lenta lo convierte en una opción peor.
    [slow-idle] { $awaited } va lento, así que se declara libre con menos frecuencia.
    [slow-hash] { $awaited } va lento, pero el hash ignora la carga y le sigue asignando peticiones.
    [slow-bounded] { $awaited } va lento, y solo su límite de carga desvía peticiones.
    [slow-sticky] { $awaited } va lento, pero conserva sus sesiones persistentes.
    [slow-blind] { $awaited } va lento, pero el algoritmo ignora la carga y lo sigue eligiendo.
    [retried] { $awaited } rechaza las conexiones, así que { $node } reintenta esas peticiones en otro backend.
   *[hedged] { $awaited } no responde, pero { $node } envía una copia de cada petición atrasada a otro backend.
 }{ $share ->
    [none] { "" }
   *[other] { " " }Ahora recibe el { $share } % de las peticiones.
 }
    .rule = { $detection ->
        [off] Los health checks están desactivados, así que nada lo sacará de la rotación.
        [avoided] Sin health checks, sigue en la rotación. Pero el balanceador evita un backend que parece ocupado, así que recibe menos peticiones.
        [active] El balanceador cuenta sus health checks fallidos seguidos y lo retira al llegar a { $need }. La cuenta va por { $have }.
        [outlier] La detección de outliers cuenta sus fallos seguidos y lo expulsa al llegar a { $need }. La cuenta va por { $have }.
        [passive] Los health checks pasivos cuentan sus peticiones fallidas y lo retiran un tiempo cuando la cuenta llega a { $fails }.
        [timeout] Solo las peticiones fallidas pueden retirarlo, y una petición sin respuesta no cuenta como fallida hasta pasados { $timeout }.
        [canceled] Solo los fallos pueden retirarlo, pero los clientes cancelan sus peticiones antes de que el timeout de { $timeout } las haga contar.
        [capped] La detección de outliers puede expulsar como máximo al { $percent } % de los backends, y con este superaría ese límite.
        [tcp] El kernel sigue aceptando conexiones para un proceso en pausa, así que el health check TCP tiene éxito.
        [shallow] El health check no hace nada del trabajo de una petición real, así que sigue teniendo éxito.
        [panic] Menos del { $percent } % de los backends están sanos, así que el balanceador está en modo pánico e ignora los health checks.
       *[none] Ningún health check lo ha marcado como caído, así que sigue en rotación.
    }
why-lb-all-failing = { $node } no recibe respuestas correctas de ningún backend de su rotación: { $awaited }.
    .rule = Un balanceador solo reenvía peticiones. Los health checks y los reintentos solo ayudan si alcanza un backend que funcione.

why-lb-empty-rotation = A { $node } no le queda ningún backend en rotación, así que rechaza todas las peticiones.
    .rule = Un balanceador no usa un backend en drenaje o marcado como no sano, aunque este pudiera responder.
why-lb-down = { $node } no envía peticiones nuevas a { $awaited }, porque los health checks lo han marcado como caído.
    .rule = { $need ->
        [one] El balanceador lo sigue comprobando y lo devuelve a la rotación en cuanto supera un health check.
       *[other] El balanceador lo sigue comprobando y lo devuelve a la rotación cuando supera { $need } health checks seguidos.
    }
why-lb-rising = { $awaited } ha superado { $have } de los { $need } health checks seguidos que necesita para volver.
    .rule = Exigir varios health checks evita que un backend inestable entre y salga de la rotación sin parar.
why-lb-unavailable = { $node } deja a { $awaited } fuera de la rotación porque falló: { $elapsed } de { $limit }.
    .past = { $node } dejó a { $awaited } fuera de la rotación durante un máximo de { $limit }, porque había fallado.
    .rule = Los health checks pasivos no ven una recuperación. Tras el fail timeout, el balanceador prueba el backend con una petición real.
why-lb-ejection = { $node } ha expulsado a { $awaited } como outlier: { $elapsed } de { $limit }.
    .past = { $node } mantuvo expulsado a { $awaited } como outlier.
    .rule = El backend vuelve en la primera revisión tras ese plazo, aunque siga fallando. Las expulsiones repetidas duran más.
why-lb-overload = { $awaited-count ->
    [0] Los backends pueden atender unas { $capacity } peticiones por segundo, pero los clientes envían { $demand }.
   *[other] Sin { $awaited }, los backends pueden atender unas { $capacity } peticiones por segundo, pero los clientes envían { $demand }.
 }
    .rule = Un balanceador no añade capacidad. Si los backends en rotación no tienen bastante, sus colas crecen hasta que las peticiones fallan.
why-lb-backlog = { $node } tiene { $count } peticiones acumuladas, que suponen unos { $work } de trabajo.
    .rule = Una cola crece mientras un backend recibe más peticiones de las que puede atender. Solo la capacidad sobrante la reduce, así que puede durar más que su causa.
why-lb-short-timeout = Una respuesta de { $awaited } tarda { $time } de media, y el balanceador solo la espera { $value }.
    .rule = Un intento que supera el timeout falla aunque el backend esté sano. Un reintento repite el trabajo con el mismo límite.
why-lb-retried-in-place = { $node } reintenta en el mismo backend las peticiones que fallan en { $awaited }, y vuelven a fallar.
    .rule = Si el balanceador no puede cambiar de backend, cada reintento va al que eligió primero, aunque esté caído.
why-lb-retried-by-affinity = { $node } vuelve a elegir { $awaited } al reintentar las peticiones que fallan allí.
    .rule = El hash o la sesión de una petición elige siempre el mismo backend, mientras ese backend siga en rotación.
why-lb-retried-anywhere = { $node } reintenta las peticiones que fallan en { $awaited }, pero un reintento puede acabar allí de nuevo.
    .rule = El balanceador elige el backend de un reintento igual que el de una petición nueva, así que no evita el que acaba de fallar.
why-lb-not-resent = { $node } no reintenta las peticiones que fallan en { $awaited } si no son idempotentes.
    .rule = El backend puede haber ejecutado ya una petición así, por ejemplo un POST. Enviarla a otro backend podría ejecutarla dos veces.
why-lb-affinity = { $node } encola peticiones para { $awaited }, que está en su límite de conexiones de { $connections }.
    .rule = Una petición espera al backend que elige su hash o su sesión, aunque otros estén libres.
why-lb-backups = { $node } no tiene ningún backend primario en rotación, así que recurre a { $awaited }.
    .rule = { $policy ->
        [first] Solo el primer respaldo sano recibe peticiones, hasta que un primario vuelve a la rotación.
       *[other] Los respaldos sanos se reparten las peticiones, hasta que un primario vuelve a la rotación.
    }

why-lb-no-entry = Los clientes no alcanzan a { $awaited }, y no tienen otro camino hacia los backends.
    .rule = Un balanceador protege del fallo de un backend, pero el propio punto de entrada es un punto único de fallo.
why-lb-entry-missing = Los clientes siguen enviando peticiones a { $awaited }, aunque no reciben respuesta.
    .rule = Los clientes no comprueban sus puntos de entrada, así que un segundo solo ayuda a las peticiones que se le envían.
why-lb-no-balancer = { $node } no recibe respuesta de ningún balanceador, así que no puede entregar peticiones.
    .rule = Un router solo reenvía paquetes a un balanceador. No conoce los backends.
why-lb-balancer-unnoticed = { $node } sigue enviando clientes a { $awaited }, aunque no recibe respuesta.
    .rule = Un router sondea cada balanceador cada { $interval } y lo retira tras una conexión rechazada o { $probes } sondeos seguidos sin respuesta.
why-lb-balancer-bypassed = { $node } no recibe respuesta de { $awaited }, así que solo usa los balanceadores restantes.
    .rule = Cada balanceador conoce todos los backends, así que cualquiera puede atender a cualquier cliente.
why-lb-database-refuses = { $awaited } rechaza las conexiones, así que todos los backends responden con errores.
    .rule = Todos los backends comparten una base de datos, así que no sirve elegir otro backend ni reintentar.
why-lb-database-silent = Los workers de { $node } esperan a { $awaited }, que no les responde.
    .rule = Una petición ocupa un worker mientras espera a la base de datos, así que las siguientes hacen cola detrás.
why-lb-database-slow = { $awaited } va lento, así que las peticiones tardan más en todos los backends.
    .rule = Todos los backends comparten una base de datos, y una petición ocupa un worker mientras espera su consulta.

why-lb-check-down =
    .rule = Un fallo aislado puede ser casual, así que el balanceador solo retira un backend cuando los fallos seguidos llegan a { $value }.
why-lb-check-dead =
    .rule = Mientras un backend no haya superado ningún health check, basta un solo fallo para marcarlo como caído.
why-lb-left-out =
    .rule = Los health checks pasivos cuentan las peticiones reales que fallan y apartan el backend durante el fail timeout.
why-lb-ejected =
    .rule = La detección de outliers expulsa a un backend cuyas peticiones no dejan de fallar, salvo que ya haya demasiados expulsados.
why-lb-outlier-rate =
    .rule = La detección de outliers compara las tasas de éxito de los backends y expulsa a los que están muy por debajo de la media.
why-lb-check-up =
    .rule = Un backend vuelve a la rotación cuando sus health checks superados seguidos llegan a { $value }.
why-lb-returned =
    .rule = Tras el fail timeout, una petición real prueba el backend. Si no falla, la cuenta de fallos vuelve a cero.
why-lb-back-in =
    .rule = Una expulsión termina cuando vence su plazo, o en cuanto el backend supera un health check activo.
why-lb-front-changed =
    .rule = Un router reparte los clientes por hash entre los balanceadores que responden a sus sondeos. Si estos cambian, se mueven clientes.
why-lb-joined =
    .rule = En este modelo, un backend entra en la rotación cuando se registra en el balanceador.
why-lb-left =
    .rule = Un backend en drenaje termina las peticiones que tiene y no recibe nuevas.
why-lb-backup-serves =
    .rule = Los servidores de respaldo entran en la rotación cuando no queda en ella ningún backend primario.
why-lb-primary-serves =
    .rule = Los servidores de respaldo salen de la rotación en cuanto vuelve un backend primario.

tradeoff-load-balancing-algorithm =
    .least_connections = Un backend que falla rápido parece libre, así que atrae peticiones.
    .peak_ewma = El balanceador tiene que medir latencias, y evita un backend durante un rato tras una sola respuesta lenta.
tradeoff-load-balancing-check-interval =
    .on = Los health checks añaden tráfico, y un backend que falla unos pocos se retira aunque siga funcionando.
    .lower = Hay más health checks, y basta un problema más breve para retirar un backend.
    .higher = Un backend que falla de verdad sigue más tiempo en la rotación.
    .off = Ningún health check retira un backend que de verdad está caído.
tradeoff-load-balancing-check-kind =
    .deep = Los health checks profundos cuestan trabajo real, y con sobrecarga pueden retirar todos los backends.
    .shallow = Cada backend necesita un endpoint HTTP para el health check.
tradeoff-load-balancing-check-fall =
    .lower = Ahora basta un problema más breve para retirar un backend.
    .higher = Un backend que falla de verdad sigue más tiempo en la rotación.
tradeoff-load-balancing-check-rise =
    .lower = Un backend que sigue fallando vuelve a recibir peticiones antes.
    .higher = Un backend que se ha recuperado sigue más tiempo fuera de la rotación.
tradeoff-load-balancing-max-fails =
    .on = Unas pocas peticiones fallidas pueden retirar ahora un backend sano, o todos a la vez.
    .lower = Ahora basta un problema más breve para retirar un backend.
    .higher = Un backend que falla de verdad sigue más tiempo en la rotación.
    .off = Las peticiones fallidas ya no sacan a un backend de la rotación, aunque esté caído.
tradeoff-load-balancing-fail-timeout =
    .lower = Un backend que sigue fallando vuelve a recibir peticiones antes.
    .higher = Un backend que se ha recuperado sigue más tiempo fuera de la rotación.
tradeoff-load-balancing-outlier-errors =
    .lower = Ahora basta un problema más breve para retirar un backend.
    .higher = Un backend que falla de verdad sigue más tiempo en la rotación.
    .off = Las peticiones fallidas ya no sacan a un backend de la rotación, aunque esté caído.
tradeoff-load-balancing-outlier-ejection =
    .lower = Un backend que sigue fallando vuelve a recibir peticiones antes.
    .higher = Un backend que se ha recuperado sigue más tiempo fuera de la rotación.
tradeoff-load-balancing-outlier-max-percent =
    .higher = Una ráfaga de errores puede expulsar a más backends y sobrecargar al resto.
    .lower = Un backend que falla sigue en la rotación si expulsarlo superaría el límite.
tradeoff-load-balancing-panic-threshold =
    .higher = En modo pánico, las peticiones también van a backends que de verdad están caídos.
    .lower = Los pocos backends que siguen sanos reciben toda la carga, lo que puede sobrecargarlos.
tradeoff-load-balancing-connect-timeout =
    .lower = Un backend sano que tarda más de { $value } cuenta ahora como fallido.
    .higher = Una petición a un backend colgado espera ahora hasta { $value }.
    .off = Este timeout ya no acaba con la espera a un backend colgado.
tradeoff-load-balancing-response-timeout =
    .lower = Un backend sano que tarda más de { $value } cuenta ahora como fallido.
    .higher = Una petición a un backend colgado espera ahora hasta { $value }.
tradeoff-load-balancing-request-timeout =
    .lower = Un backend sano que tarda más de { $value } cuenta ahora como fallido.
    .higher = Una petición a un backend colgado espera ahora hasta { $value }.
    .off = Este timeout ya no acaba con la espera a un backend colgado.
tradeoff-load-balancing-retries =
    .higher = Los reintentos añaden carga cuando los backends ya están fallando, y una petición puede ejecutarse dos veces.
    .lower = Fallan más peticiones que otro backend podría haber atendido.
tradeoff-load-balancing-retry-on = Los reintentos añaden carga cuando los backends ya están fallando, y una petición puede ejecutarse dos veces.
tradeoff-load-balancing-retry-open =
    .higher = Los reintentos añaden carga cuando los backends ya están fallando, y una petición puede ejecutarse dos veces.
    .off = Los reintentos añaden carga cuando los backends ya están fallando, y una petición puede ejecutarse dos veces.
    .lower = Fallan más peticiones que otro backend podría haber atendido.
tradeoff-load-balancing-retry-elsewhere =
    .on = Una petición reintentada puede llegar a un backend que no tiene su sesión.
tradeoff-load-balancing-retry-non-idempotent =
    .on = Una petición no idempotente, como un pago, puede ejecutarse ahora dos veces.
tradeoff-load-balancing-hedge =
    .hedged = Las copias añaden carga, y una petición puede ejecutarse dos veces.
tradeoff-load-balancing-sticky =
    .off = Las peticiones llegan a backends que no tienen su sesión ni sus datos en caché.
tradeoff-load-balancing-preserve-affinity =
    .off = Las peticiones llegan a backends que no tienen su sesión ni sus datos en caché.
tradeoff-load-balancing-maxconn =
    .lower = Ahora basta una ráfaga más corta para que se rechacen peticiones.
    .higher = Con sobrecarga, se acumulan más peticiones en los backends.
    .off = Con sobrecarga, se acumulan más peticiones en los backends.
tradeoff-load-balancing-max-open =
    .lower = Ahora basta una ráfaga más corta para que se rechacen peticiones.
    .higher = Con sobrecarga, se acumulan más peticiones en los backends.
    .off = Con sobrecarga, se acumulan más peticiones en los backends.
tradeoff-load-balancing-queue-limit =
    .lower = Ahora basta una ráfaga más corta para que se rechacen peticiones.
    .higher = Con sobrecarga, se acumulan más peticiones en los backends.
    .off = Con sobrecarga, se acumulan más peticiones en los backends.
    .on = Ahora basta una ráfaga más corta para que se rechacen peticiones.
tradeoff-load-balancing-abandoned =
    .deadline = Cada capa tiene que propagar el plazo, y se descarta trabajo casi terminado.
    .cancel = Un backend tiene que poder interrumpir una petición a medias.
tradeoff-load-balancing-workers =
    .higher = Más workers necesitan más núcleos, que cuestan dinero aunque estén ociosos.
tradeoff-load-balancing-routers =
    .higher = Ahora el punto único de fallo es el router.
tradeoff-load-balancing-balancers =
    .higher = Hacen falta más máquinas, y cada balanceador solo ve su parte de la carga.
tradeoff-load-balancing-front-check =
    .lower = Ahora basta una pausa más breve de un balanceador para mover a sus clientes.
    .higher = Un router tarda más en notar que un balanceador ha caído.
tradeoff-load-balancing-check-timeout =
    .higher = Un backend colgado sigue más tiempo en la rotación.
tradeoff-load-balancing-queue-max =
    .off = Más peticiones esperan en el balanceador en vez de ser rechazadas de inmediato.
    .higher = Más peticiones esperan en el balanceador en vez de ser rechazadas de inmediato.
tradeoff-load-balancing-queue-timeout =
    .off = Las peticiones pueden esperar más en el balanceador antes de fallar.
    .higher = Las peticiones pueden esperar más en el balanceador antes de fallar.
