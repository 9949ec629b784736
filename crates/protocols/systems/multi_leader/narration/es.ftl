why-multi-leader-rule = Cada sitio confirma las escrituras por su cuenta y las replica después a los demás.
    .rule = { $policy ->
        [precedence] Si dos sitios escriben una clave de forma concurrente, gana el sitio con el número más alto.
        [merge] Si dos sitios escriben una clave de forma concurrente, se guardan ambas versiones hasta que otra escritura las sustituya.
       *[last_writer] Si dos sitios escriben una clave de forma concurrente, gana la marca de tiempo posterior y la otra escritura se descarta.
    }

## Waits

why-multi-leader-down = { $node } { $node-count ->
    [one] no responde
   *[other] no responden
 } a los clientes, así que las peticiones enviadas allí esperan o fallan.
    .rule = Cada sitio es líder y no espera a ningún otro, así que no hay failover. Un sitio se pone al día cuando vuelve.
why-multi-leader-sticky = { $node } solo usa el sitio { $awaited }, que no responde.
    .rule = Cualquier sitio podría atenderlo, pero este cliente no hace failover. Los demás siguen atendiendo a sus clientes.
why-multi-leader-any = Las peticiones que { $node } envía a { $awaited } quedan sin respuesta.
    .rule = El cliente elige un sitio al azar en cada intento. Cualquier otro puede atenderlo, porque no hay quórum.
why-multi-leader-disk = En { $node } no se puede escribir en disco, así que las peticiones enviadas allí esperan.
    .rule = Un sitio solo responde y replica tras el sync de su propio disco. Los demás sitios no lo esperan.
why-multi-leader-slow = { $node } { $node-count ->
    [one] va lento, lo que solo retrasa a sus propios clientes y los cambios que aplica.
   *[other] van lentos, lo que solo retrasa a sus propios clientes y los cambios que aplican.
 }
    .rule = Ningún sitio espera a otro. Pero cuanto más tarde se aplica un cambio, más escrituras pueden entrar en conflicto con él.
why-multi-leader-relay = { $node } { $node-count ->
    [one] no recibe
   *[other] no reciben
 } cambios de ningún sitio, porque { $awaited } ha dejado de reenviarlos.
    .rule = En un anillo o una estrella solo hay un camino entre dos sitios, así que un sitio caído interrumpe la replicación de los demás.
why-multi-leader-cut = { $node } no recibe cambios de { $awaited }{ $count ->
    [0] , pero aún no lleva retraso.
    [one] , y lleva { $count } escritura de retraso.
   *[other] , y lleva { $count } escrituras de retraso.
 }
    .rule = Cada sitio sigue aceptando las escrituras que le llegan. Los conflictos solo se detectan y resuelven al reanudarse la replicación.
why-multi-leader-lost-log = { $awaited } ha perdido su log: ahora acaba en la posición { $have }, pero { $node } ha leído hasta la { $need }.
    .rule = Una réplica solo pide posiciones posteriores, así que se pierde las nuevas escrituras hasta que el log vuelva a ser tan largo.
why-multi-leader-reconnect = { $awaited } vuelve a estar accesible, y { $node } se reconecta dentro de { $left }.
    .past = { $node } esperó a su siguiente intento de reconexión con { $awaited }.
    .rule = Tras un intento fallido, un sitio espera { $limit } antes del siguiente. Después continúa desde su última posición del log.
why-multi-leader-skew = Los relojes difieren hasta { $skew }, así que las escrituras en { $node } pueden ganar a otras posteriores en { $behind }.
    .rule = Last write wins confía en las marcas de tiempo, así que un sitio con el reloj atrasado puede perder un conflicto aunque haya escrito el último.

## Risks

why-multi-leader-drops = Dos sitios pueden confirmar escrituras concurrentes en una clave, y solo sobrevive una.
    .rule = { $policy ->
        [precedence] Gana la escritura del sitio con el número más alto, y el otro cliente nunca se entera.
       *[last_writer] Gana la marca de tiempo posterior, aunque venga de un reloj erróneo, y el otro cliente nunca se entera.
    }
why-multi-leader-asynchronous = Un sitio confirma una escritura antes de que la tenga ningún otro.
    .rule = Hasta que se replica, los demás devuelven el valor antiguo, y perder el disco de ese sitio es perder la escritura.

## Decisions

why-ml-drops = { $node } descarta la escritura de { $client } en la clave { $key }, porque gana una escritura de { $site }.
    .rule = { $cause ->
        [clock] La marca de tiempo ganadora aún está { $ahead } en el futuro según el reloj de { $node }, y gana la posterior.
       *[delay] Ningún sitio había visto la escritura del otro. El conflicto se detecta ahora, { $age } después según el reloj de este sitio.
    }

## Trade-offs

tradeoff-multi-leader-conflicts =
    .merge = Una clave puede tener varias versiones, y la aplicación tiene que fusionarlas.
tradeoff-multi-leader-topology =
    .all_to_all = Cada par de sitios necesita una conexión, y los cambios pueden llegar fuera del orden causal.
tradeoff-multi-leader-again =
    .lower = Un sitio caído recibe más intentos de conexión.
    .higher = La replicación se reanuda más tarde tras una caída.
