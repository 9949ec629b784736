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
why-lb-overload = Sin { $awaited }, los backends pueden atender unas { $capacity } peticiones por segundo, pero los clientes envían { $demand }.
    .rule = La carga de un backend retirado pasa a los demás. Si no tienen capacidad de sobra, sus colas crecen hasta que las peticiones fallan.
why-lb-backlog = { $node } tiene { $count } peticiones acumuladas, que suponen unos { $work } de trabajo.
    .rule = Siguen llegando peticiones, así que solo la capacidad sobrante reduce lo acumulado. Por eso dura más que el fallo.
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

why-lb-if-checks = Los health checks añaden tráfico, y un backend que falla unos pocos se retira aunque siga funcionando.
why-lb-if-deep-checks = Los health checks profundos cuestan trabajo real, y con sobrecarga pueden retirar todos los backends.
why-lb-if-check-often = Hay más health checks, y basta un problema más breve para retirar un backend.
why-lb-if-retry = Los reintentos añaden carga cuando los backends ya están fallando, y una petición puede ejecutarse dos veces.
why-lb-if-hedge = Las copias añaden carga, y una petición puede ejecutarse dos veces.
why-lb-if-eject-more = Una ráfaga de errores puede expulsar a más backends y sobrecargar al resto.
why-lb-if-panic = En modo pánico, las peticiones también van a backends que de verdad están caídos.
why-lb-if-workers = La capacidad sobrante cuesta dinero y no se usa hasta que falla un backend.
why-lb-if-skip-full = Las peticiones llegan a backends que no tienen su sesión ni sus datos en caché.
why-lb-if-deadline = Cada capa tiene que propagar el plazo, y se descarta trabajo casi terminado.
why-lb-if-router = Hacen falta más máquinas, y ahora el punto único de fallo es el router.
why-lb-if-balancers = Hacen falta más máquinas, y cada balanceador solo ve su parte de la carga.
why-lb-if-probe-often = Ahora basta una pausa más breve de un balanceador para mover a sus clientes.
