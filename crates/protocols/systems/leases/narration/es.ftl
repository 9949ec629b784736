why-leases-rule = Un worker atiende a los clientes mientras tiene el lease, que dura { $value } desde su última renovación.
    .rule = { $guard ->
        [fencing] Cada nuevo titular recibe un fencing token mayor, y el almacén rechaza todo token inferior al más alto que ha visto.
        [check] El titular consulta su propio reloj antes de empezar a escribir, pero el almacén acepta toda escritura que le llega.
       *[none] El titular continúa hasta que le dicen que ha perdido el lease, y el almacén acepta toda escritura que le llega.
    }

## The lease

why-leases-expiry = { $node } espera a que caduque el lease de { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó a que caducara el lease, porque { $awaited } había dejado de renovarlo.
    .rule = El servicio de locks no distingue un titular caído de uno lento, así que ningún otro worker recibe el lease hasta que caduca.
why-leases-expired = El lease de { $awaited } ha caducado, pero { $node } aún no lo ha registrado.
    .rule = El lock solo queda libre cuando una mayoría de los servidores de locks ha guardado la caducidad.
why-leases-abandoned = { $awaited } ya no reclama su lease, pero { $node } espera a que caduque: { $elapsed } de { $limit }.
    .past = { $node } esperó a que caducara un lease que { $awaited } ya no reclamaba.
    .rule = Un lease solo termina al caducar. Un worker que se ha reiniciado o ha renunciado a él debe pedirlo como cualquier otro.
why-leases-free = El lease está libre, y será del primer worker que lo pida al líder del servicio de locks.
    .rule = Los workers lo piden cada { $value }. Un worker que no recibe respuesta prueba con el siguiente servidor de locks.
why-leases-no-workers = El lease está libre, pero ningún worker alcanza a { $node }, el líder del servicio de locks.
    .rule = Solo atiende a los clientes el worker que tiene el lease, y solo puede concederlo el líder del servicio de locks.
why-leases-handover = { $node } espera a que { $awaited } le confirme que tiene el lease.
    .rule = El servicio de locks responde cuando una mayoría de sus servidores ha guardado el nuevo titular y su token.
why-leases-late-load = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el intervalo de sondeo de { $timeout }.
    .rule = Un titular nuevo debe cargar primero el documento del almacén. Lo pide de nuevo tras cada intervalo e ignora la respuesta anterior, así que nunca empieza a atender.
why-leases-short-lease = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el lease de { $timeout }.
    .rule = Un worker cuenta su lease desde que lo pidió, así que ya ha vencido cuando llega la concesión.
why-leases-unrenewed = { $node } no puede renovar su lease, pero sigue atendiendo hasta que caduque: { $elapsed } de { $limit }.
    .past = { $node } no pudo renovar su lease, pero siguió atendiendo con el tiempo que le quedaba.
    .rule = Renovar requiere al líder del servicio de locks y a una mayoría de sus servidores. Leer y escribir solo requiere el almacén.
why-leases-unchecked = { $node } no puede renovar su lease, pero sigue atendiendo porque nunca comprueba si ha caducado.
    .rule = El servicio de locks puede dar el lease a otro worker, y entonces los dos escriben en el almacén.
why-leases-former-holder = { $node } aún reclama el lease con el token { $token }, pero ahora lo tiene { $holder }.
    .rule = { $guard ->
        [fencing] En cuanto el almacén ve el token mayor de { $holder }, rechaza toda petición con el token { $token }.
        [check] El almacén ignora los tokens, así que una escritura que { $node } ya ha comprobado aún puede sobrescribir datos más nuevos.
       *[none] El almacén ignora los tokens, así que la próxima escritura de { $node } puede sobrescribir datos más nuevos.
    }
why-leases-holder-without-store = { $node } tiene el lease, pero no alcanza al almacén, { $awaited }.
    .rule = Sigue renovando su lease, y el servicio de locks no comprueba nada más, así que ningún otro worker puede relevarlo.
why-leases-holder-without-clients = { $node } tiene el lease, pero ningún cliente lo alcanza.
    .rule = Sigue renovando su lease, y el servicio de locks no comprueba nada más, así que ningún otro worker puede relevarlo.
why-leases-slow-holder = { $node } va lento, pero conserva el lease mientras sus renovaciones lleguen a tiempo.
    .rule = Toda petición pasa por el titular, así que él marca el ritmo.
why-leases-standby = { $holder } tiene el lease, y no necesita a { $node } para atender a los clientes.
    .rule = Un worker en reserva solo pide el lease y redirige a los clientes al titular.
why-leases-clock-went-back = El reloj de pared de { $node } ha saltado hacia atrás, así que cree que aún no toca renovar su lease.
    .rule = El servicio de locks mide el lease con un reloj monótono, así que puede darlo por caducado mientras el titular aún lo reclama.
why-leases-wrong-clock = El reloj de pared de { $node } va mal, pero un error constante no cambia la duración de un lease.
    .rule = Un worker compara dos lecturas de su propio reloj, así que solo lo engaña un salto o una deriva durante el lease.

## The lock service and the store

why-leases-no-majority = { $have ->
    [0] Ningún servidor de locks está en marcha, así que el lease no se puede conceder ni renovar.
    [one] Ningún servidor de locks alcanza a otro, y conceder o renovar requiere { $need } de los { $voters }.
   *[other] Solo { $have } de los { $voters } servidores de locks están conectados, y conceder o renovar requiere { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = El servicio de locks guarda el titular en un log de Paxos. Sin mayoría espera, en vez de arriesgarse a tener dos titulares.
why-leases-no-disks = { $have ->
    [0] Ningún servidor de locks conectado puede escribir en disco, así que el lease no se puede conceder ni renovar.
    [one] Solo uno de los { $voters } servidores de locks puede escribir en disco, y conceder o renovar requiere { $need }.
   *[other] Solo { $have } de los { $voters } servidores de locks pueden escribir en disco, y conceder o renovar requiere { $need }.
 }
    .rule = El titular y su token deben estar en una mayoría de los discos, para que un failover nunca reutilice un token.
why-leases-silent-store = El almacén, { $awaited }, no responde, y toda lectura y escritura lo necesita.
    .rule = El lease solo decide qué worker puede usar el almacén. El almacén no tiene réplica, así que un nuevo titular no ayudaría.
why-leases-store-without-disk = El almacén, { $awaited }, no puede escribir en disco, así que no puede confirmar escrituras.
    .rule = Solo responde cuando el documento y el token más alto están en disco, así que las lecturas esperan tras la primera escritura.
why-leases-slow-server = Ralentizar { $node } no retrasa ninguna petición.
    .rule = En este modelo solo los workers necesitan tiempo de CPU. Los servidores de locks y el almacén solo esperan a la red y a sus discos.

## Risks

why-leases-unguarded = Un titular anterior sigue escribiendo hasta que le dicen que ha perdido el lease.
    .rule = El almacén ignora los tokens, y cada escritura sustituye todo el documento, así que deshace las del nuevo titular.
why-leases-checked = El titular comprueba su lease antes de escribir, pero el lease puede caducar antes de que llegue la escritura.
    .rule = Una pausa, un mensaje retrasado o un reloj erróneo burlan la comprobación. El almacén ignora los tokens y acepta la escritura tardía.
why-leases-two-claims = Un titular que está en pausa, o cuyo reloj va mal, puede no enterarse del final de su lease.
    .rule = Ningún lease puede evitarlo. Los fencing tokens lo hacen inofensivo, porque el almacén rechaza el token más antiguo.
why-leases-lost-disk = Se supone que el almacén y los servidores de locks conservan lo que han escrito en disco.
    .rule = El almacén tiene la única copia duradera del documento, y un servidor de locks que olvida su log puede contribuir a repetir un token.

## Decisions

why-lease-expired =
    .rule = El servicio de locks termina un lease que no se ha renovado durante { $value }, lo sepa o no su titular.
    .phase = Vencimiento del lease
why-lease-lost =
    .rule = { $guard ->
        [fencing] Un titular se detiene cuando su reloj dice que el lease ha caducado, o cuando lo rechaza el servicio de locks o el almacén.
        [check] Un titular se detiene cuando su reloj dice que el lease ha caducado, o cuando el servicio de locks le niega una renovación.
       *[none] El titular no consulta su reloj, así que solo se detiene cuando una respuesta del servicio de locks pone fin a su lease.
    }
why-lease-granted =
    .rule = Un lease libre es para el primer worker que lo pide, junto con el siguiente fencing token.
    .phase = Traspaso del lease
why-lease-fenced =
    .rule = El almacén recuerda el token más alto y rechaza los inferiores, así que un titular anterior no puede sobrescribir datos más nuevos.
why-lease-overwrites =
    .rule = Sin fencing, el almacén acepta cualquier escritura. Cada una sustituye todo el documento, así que deshace las del nuevo titular.
why-lease-store-starts-empty =
    .rule = El almacén no tiene réplica. Las lecturas no encuentran nada hasta que la siguiente escritura del titular repone el documento.
why-lease-lock-starts-empty =
    .rule = Vuelve a recibir el log del líder. Pero vota de inmediato, y Paxos solo es seguro si las réplicas nunca olvidan.

## Trade-offs

tradeoff-leases-ttl =
    .lower = Ahora basta una pausa o un corte más breve para que un titular sano pierda su lease.
    .higher = Si el titular se cae, los clientes esperan hasta { $value } al siguiente.
tradeoff-leases-poll =
    .lower = Los workers en reserva envían más peticiones al servicio de locks, y abandonan antes cada una.
    .higher = Un lease libre queda más tiempo sin usar.
tradeoff-leases-guard =
    .fencing = El almacén tiene que comprobar un token en cada petición, y no todos los sistemas de almacenamiento pueden.
    .check = El almacén no comprueba los tokens, así que una pausa tras mirar el reloj aún puede causar una escritura tardía.
tradeoff-leases-clock =
    .monotonic = Un reloj monótono nunca salta, pero aún puede tener deriva.
