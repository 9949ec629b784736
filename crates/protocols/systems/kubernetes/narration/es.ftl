why-kubernetes-rule = El Service envía las peticiones a los pods listos, y los controladores sustituyen a los pods perdidos.
    .rule = Los pods de un nodo salen del Service cuando el controlador lleva { $value } sin recibir su heartbeat.
why-kubernetes-two-copies = Kubernetes puede sustituir un pod sin saber que el anterior se ha detenido.
    .rule = Un pod de un nodo inaccesible sigue en marcha tras ser borrado, así que solo un fencing token le impide escribir.

## The waits of requests

why-kubernetes-no-entry = Los usuarios no alcanzan a { $node }, que es el único punto de entrada.
    .rule = Toda petición pasa por el punto de entrada, así que los pods sanos no ayudan. En este modelo, nada lo sustituye.
why-kubernetes-empty-proxy = { $node } aún no ha aplicado la lista de endpoints, así que rechaza todas las peticiones.
    .rule = Un proxy guarda sus endpoints en memoria. Los recibe del servidor de API y los aplica con retraso.
why-kubernetes-no-ready-pods = El Service no tiene endpoints, así que rechaza todas las peticiones.
    .rule = Un pod está listo si su nodo está Ready y supera la sonda de readiness. En este modelo, los proxies nunca recurren a pods en terminación.
why-kubernetes-dead-node = El controlador espera un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El controlador esperó un heartbeat de { $awaited }, cuyos pods siguieron en el Service.
    .rule = Hasta que el nodo es NotReady, sus pods siguen en el Service, así que no hay respuesta de { $dead } de los { $total } endpoints.
why-kubernetes-frozen = { $obstacle ->
    [etcd] Los pods de { $worker } no pueden responder, pero siguen en el Service porque etcd no puede confirmar nada.
    [api] Los pods de { $worker } no pueden responder, pero siguen en el Service porque el servidor de API no está disponible.
    [controller] Los pods de { $worker } no pueden responder, pero siguen en el Service porque no hay ningún controlador activo.
   *[proxy] { $node } no alcanza al servidor de API, así que sigue enviando peticiones a pods de { $worker } que no pueden responder.
 }
    .rule = Quitar un endpoint requiere el controlador, el servidor de API y una escritura en etcd, así que un periodo de gracia más corto no ayudaría.
why-kubernetes-unseen-cut = { $node } no alcanza a { $awaited }, así que no hay respuesta de { $dead } de los { $total } endpoints.
    .rule = El kubelet sondea sus pods en local y sigue enviando heartbeats, así que Kubernetes no ve ningún problema.
why-kubernetes-stale-endpoints = Los proxies aún no están al día, así que no hay respuesta de { $dead } de los { $total } endpoints.
    .rule = El estado de un pod pasa por el servidor de API y un controlador, y cada proxy lo aplica hasta { $value } después.
why-kubernetes-ready-too-soon = Un pod de { $awaited } cuenta como listo y recibe peticiones, aunque aún está arrancando.
    .rule = Si ninguna sonda de readiness lo retiene, un pod está listo en cuanto arranca su contenedor.
why-kubernetes-node-port = El balanceador aún envía peticiones a { $awaited }, que no responde.
    .rule = Comprueba cada worker cada { $interval }, y deja de usar el que no responde a { $checks } comprobaciones.
why-kubernetes-overloaded = { $name } tiene en cola más peticiones de las que puede responder antes de su timeout.
    .rule = El Service reparte las peticiones por igual, sea cual sea la carga del pod. Las sondas esperan en la misma cola y también pueden fallar.
why-kubernetes-slow-worker = { $node } va lento, pero sus pods reciben toda su parte de las peticiones mientras estén listos.
    .rule = El Service reparte las peticiones por igual. Un pod lento solo sale de él si su sonda de readiness agota el timeout repetidamente.
why-kubernetes-slow-entry = { $node } va lento, y todas las peticiones tienen que pasar por él.
    .rule = En este modelo hay un solo punto de entrada, y ninguna sonda lo comprueba.
why-kubernetes-no-database = { $node } no responde, así que las sondas que la consultan fallan en todos los pods a la vez.
    .rule = Al llegar al umbral de fallos, una sonda de readiness saca su pod del Service, y una de liveness lo reinicia.
why-kubernetes-slow-database = { $node } va lenta, y las sondas de todos los pods la esperan.
    .rule = Si sus respuestas superan el timeout de las sondas demasiadas veces seguidas, todos los pods las fallan a la vez.
why-kubernetes-unprobed-database = Solo las tareas en segundo plano usan { $node }, así que su fallo no afecta a las peticiones.
    .rule = Ninguna sonda de liveness o de readiness consulta la base de datos, así que los pods siguen en el Service.

## The waits for nodes and pods

why-kubernetes-silent = El controlador espera un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El controlador esperó un heartbeat de { $awaited }.
    .rule = No distingue un nodo caído de uno inaccesible. Pasado este tiempo, sus pods salen del Service aunque funcionen.
why-kubernetes-toleration = { $awaited } está NotReady, y el controlador espera para desalojar sus pods: { $elapsed } de { $limit }.
    .past = { $awaited } estaba NotReady, y el controlador esperó para desalojar sus pods.
    .rule = Los pods salen del Service de inmediato. Pero el nodo puede volver, así que solo se sustituyen al agotarse su tolerancia.
why-kubernetes-stateful = { $name } no se sustituye, porque { $awaited } no ha confirmado que se haya detenido.
    .rule = Un StatefulSet nunca ejecuta dos pods con la misma identidad. Un operador debe borrar el nodo o marcarlo como fuera de servicio.
why-kubernetes-spared = { $awaited } está NotReady, pero hay tantos nodos sin señal que el controlador no desaloja ningún pod.
    .rule = Si la mayoría de los nodos calla a la vez, la causa probable es la red, y los desalojos solo agravarían el daño.
why-kubernetes-not-ready = { $awaited } está NotReady, así que no recibe pods nuevos y sus pods no reciben peticiones.
    .rule = El nodo vuelve a estar Ready en cuanto su kubelet alcanza al servidor de API.
why-kubernetes-starting = { $name } está arrancando en { $node } y aún no está listo.
    .rule = El kubelet arranca los pods asignados a su nodo. Cada uno entra en el Service cuando está listo.
why-kubernetes-unprobed = { $name } está en marcha, pero no recibe peticiones hasta que supere su sonda de readiness.
    .rule = El kubelet solo sondea una vez por periodo, así que un pod puede estar ocioso todo ese tiempo tras recuperarse.
why-kubernetes-crash-loop = { $name } termina una y otra vez, así que el kubelet espera antes de reiniciarlo (CrashLoopBackOff).
    .rule = La espera se duplica con cada reinicio. El pod no está listo, así que sale del Service y frena cualquier despliegue.
why-kubernetes-no-image = { $name } no puede arrancar, porque su imagen no existe (ImagePullBackOff).
    .rule = El pod nunca llega a estar listo, así que un rolling update se detiene en sus límites y conserva los pods antiguos restantes.
why-kubernetes-pending = { $count ->
    [one] { $count } pod sigue en Pending, porque ningún nodo puede acogerlo.
   *[other] { $count } pods siguen en Pending, porque ningún nodo puede acogerlos.
 }
    .rule = El scheduler necesita un nodo Ready y no acordonado, con sitio para lo que pide el pod y que cumpla sus reglas de ubicación.

## The waits of the control plane

why-kubernetes-no-etcd = { $have ->
    [0] Ningún miembro de etcd puede guardar una escritura, así que el estado del clúster no puede cambiar.
   *[other] Con solo { $have } de los { $members } miembros de etcd, el estado del clúster no puede cambiar.
 }
    .rule = Una escritura necesita una mayoría de { $need }. Los pods en marcha siguen atendiendo, pero ninguno caído se sustituye ni sale del Service.
why-kubernetes-no-api = El servidor de API, { $node }, no puede atender a los demás componentes, así que nada puede cambiar.
    .rule = Las peticiones solo necesitan los proxies y los pods, que conservan su estado. Ningún pod caído se sustituye ni sale del Service.
why-kubernetes-no-controller = El gestor de controladores, { $node }, está incomunicado, pero las peticiones no lo necesitan.
    .rule = Los pods en marcha siguen atendiendo. Hasta que vuelva, nada detecta un nodo caído, sustituye un pod ni actualiza los endpoints.
why-kubernetes-no-scheduler = El scheduler, { $node }, está incomunicado, pero las peticiones no lo necesitan.
    .rule = El scheduler solo asigna pods nuevos a los nodos. Los que están en marcha siguen atendiendo, y los nuevos se quedan en Pending.
why-kubernetes-leader-lease = { $node } se ha reiniciado y espera a que caduque su antiguo lease de líder: { $elapsed } de { $limit }.
    .past = { $node } se había reiniciado y esperó a que caducara su antiguo lease de líder.
    .rule = Solo puede actuar quien tiene el lease, para que nunca trabajen dos copias a la vez. Los pods en marcha siguen atendiendo.
why-kubernetes-etcd-link = { $node } no alcanza a { $awaited }, el miembro de etcd que usa.
    .rule = En este modelo, el servidor de API pasa al siguiente miembro cuando se corta su conexión o una escritura tarda demasiado.
why-kubernetes-stale-proxy = { $node } no alcanza al servidor de API, así que sigue usando su última lista de endpoints.
    .rule = Eso funciona mientras ningún pod se detenga ni se mueva.
why-kubernetes-no-admin = { $node } solo ejecuta kubectl, así que su fallo no afecta al clúster.
    .rule = El estado deseado está guardado en etcd, y los controladores lo mantienen sin ningún operador.
why-kubernetes-slow-control = { $node } va lento, pero las peticiones no pasan por el plano de control.
    .rule = Un plano de control lento solo retrasa los cambios, como asignar un pod o actualizar los endpoints.

## Decisions

why-kubernetes-node-unknown =
    .rule = Tras { $value } sin heartbeat, los pods de un nodo se marcan como no listos, lo que los saca del Service.
why-kubernetes-readiness-failed =
    .rule = Una sonda de readiness fallida saca un pod del Service, pero no lo reinicia.
why-kubernetes-liveness-failed =
    .rule = Una sonda de liveness fallida reinicia el contenedor, aunque la causa sea una sobrecarga o una dependencia que eso no arregla.
why-kubernetes-startup-failed =
    .rule = Un contenedor que no supera a tiempo su sonda de arranque se reinicia.
why-kubernetes-rollout-stalled =
    .rule = El plazo de progreso solo cambia el estado del Deployment. Un operador tiene que revertirlo.
why-kubernetes-etcd-failover =
    .rule = En este modelo, el servidor de API prueba con el siguiente miembro de etcd si se corta su conexión o si una escritura tarda más de { $timeout }.
why-kubernetes-routes = { $node } aplica la nueva lista de endpoints.
    .rule = Un proxy usa su propia copia de los endpoints, que sigue a la del servidor de API con hasta { $value } de retraso.
why-kubernetes-evictions-stopped =
    .rule = Si la mayoría de los nodos calla a la vez, es probable que sus pods sigan en marcha, y no habría adónde moverlos.
why-kubernetes-write-fenced =
    .rule = Un pod sustituto tiene un token más alto, así que la base de datos puede rechazar al pod sustituido.
why-kubernetes-eviction-refused =
    .rule = Un drenado solo desaloja un pod si quedan listos suficientes, así que espera a los sustitutos.
why-kubernetes-evicts =
    .rule = Cuando se agota la tolerancia de un pod, se marca para borrarlo. Un Deployment crea entonces un sustituto de inmediato.
why-kubernetes-collects-pod =
    .rule = Kubernetes se fía del operador en que el nodo está apagado, y no espera la confirmación de su kubelet.
why-kubernetes-binds =
    .rule = El scheduler asigna cada pod nuevo a un nodo Ready con sitio para los recursos que pide.
why-kubernetes-autoscales =
    .rule = El autoescalador multiplica el número de réplicas por el cociente entre el uso medido y el objetivo.
why-kubernetes-node-ready =
    .rule = Un kubelet que vuelve a alcanzar al servidor de API corrige el estado de su nodo, lo que cancela los desalojos pendientes.
why-kubernetes-pod-ready =
    .rule = Un pod listo se añade a los endpoints del Service, y recibe peticiones cuando los proxies han aplicado el cambio.

## Trade-offs

tradeoff-kubernetes-node-monitor-grace-period =
    .lower = Ahora basta un retraso más corto de los heartbeats para sacar del Service los pods de un nodo sano.
    .higher = Los pods de un nodo caído siguen más tiempo en el Service.
tradeoff-kubernetes-toleration =
    .lower = Ahora se sustituyen los pods de un nodo inaccesible solo un momento, mientras los antiguos quizá sigan en marcha.
    .higher = Los pods de un nodo caído solo se sustituyen tras { $value }.
tradeoff-kubernetes-retry-after = Los reintentos añaden carga, y una petición reintentada tarda hasta { $value } más.
    .off = Una petición que llega a un pod caído falla ahora.
tradeoff-kubernetes-pre-stop =
    .higher = Cada pod tarda { $value } más en detenerse, lo que ralentiza los despliegues y los drenados.
    .lower = Un pod puede detenerse mientras los proxies aún le envían peticiones.
tradeoff-kubernetes-readiness-probe = Un pod recibe peticiones siempre que su proceso responde a la sonda, aunque haya perdido su base de datos.
tradeoff-kubernetes-liveness-probe =
    .none = Nada reinicia un contenedor que de verdad se cuelga.
    .process = Nada reinicia un contenedor que ha perdido su propia conexión con la base de datos.
tradeoff-kubernetes-startup-probe =
    .on = Un contenedor que se cuelga al arrancar se reinicia más tarde.
tradeoff-kubernetes-failure-threshold =
    .higher = Un pod colgado recibe peticiones durante más tiempo, y se reinicia más tarde.
    .lower = Ahora basta un atasco más breve para que un pod falle sus sondas.
tradeoff-kubernetes-probe-timeout =
    .higher = Un pod colgado recibe peticiones durante más tiempo, y se reinicia más tarde.
    .lower = Ahora basta un atasco más breve para que un pod falle sus sondas.
tradeoff-kubernetes-probe-period =
    .higher = Un pod colgado recibe peticiones durante más tiempo, y se reinicia más tarde.
    .lower = Ahora basta un atasco más breve para que un pod falle sus sondas.
tradeoff-kubernetes-replicas =
    .higher = Los pods adicionales reservan CPU incluso cuando están ociosos.
tradeoff-kubernetes-min-replicas =
    .higher = Los pods adicionales reservan CPU incluso cuando están ociosos.
tradeoff-kubernetes-target-utilization =
    .lower = Los pods adicionales reservan CPU incluso cuando están ociosos.
    .higher = Los pods tienen menos capacidad de sobra para una ráfaga.
tradeoff-kubernetes-max-unavailable =
    .lower = Un despliegue tarda más, porque sustituye menos pods a la vez.
    .higher = Menos pods atienden peticiones durante un despliegue.
tradeoff-kubernetes-database-writes =
    .fenced = La base de datos tiene que guardar el token más alto y comprobarlo en cada escritura.
