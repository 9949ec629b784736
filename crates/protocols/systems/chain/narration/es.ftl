## Standing rules

why-chain-rule-tail = Una escritura pasa por todos los servidores, de la cabeza a la cola, y solo la cola responde lecturas.
    .rule = Por eso cualquier servidor caído detiene todas las escrituras, hasta que el master lo retira tras { $timeout } sin heartbeats.
why-chain-rule-any = Una escritura pasa por todos los servidores, de la cabeza a la cola, y cualquiera responde lecturas.
    .rule = Un servidor con una escritura de la clave sin commit pregunta antes a la cola. El master retira al que calla durante { $timeout }.

## Waits

why-chain-heartbeat = El master espera un heartbeat de { $awaited }: { $elapsed } de { $limit }.
    .past = El master esperó un heartbeat de { $awaited }.
    .badge = retira a { $awaited } en { $left }
    .rule = Una escritura necesita a todos los servidores, y una lectura, al que la recibe. El master solo retira a { $awaited } tras { $limit }, cuando ha caducado el lease de lectura de { $awaited }.
why-chain-last-copy = La cadena espera a { $awaited } porque ningún servidor en marcha tiene los datos.
    .rule = El master solo retira un servidor si otro activo tiene el estado completo. Si no, se perderían escrituras confirmadas.
why-chain-no-master = Las escrituras se detienen en { $awaited }, y el master no está disponible para reparar la cadena.
    .rule = Cada escritura necesita a todos los servidores de la cadena, y solo el master puede retirar uno.
why-chain-master-disk = El master no puede retirar a { $awaited } porque no puede guardar la nueva cadena en disco.
    .rule = Solo anuncia una configuración después del sync, para no olvidarla si se reinicia.
why-chain-disk = Las escrituras se detienen en { $node } porque no puede guardarlas en disco.
    .rule = Cada servidor hace sync de una escritura antes de pasarla. Sus heartbeats no necesitan disco, así que el master no lo retira.
why-chain-link = Las escrituras se detienen en { $node } porque no alcanza a su sucesor, { $awaited }.
    .rule = El master solo vigila los heartbeats. No ve un enlace roto entre dos servidores, así que no lo evita.
why-chain-lease = { $node } no puede renovar su lease de lectura con el master, y caduca en { $left }.
    .past = { $node } no pudo renovar su lease de lectura con el master.
    .badge = el lease caduca en { $left }
    .rule = Cada heartbeat respondido permite a un servidor responder lecturas durante { $lease }. Las escrituras no necesitan lease.
why-chain-no-lease = { $node } rechaza las lecturas porque su lease ha caducado y el master no responde.
    .rule = Sin lease, podría haber sido retirado de la cadena y devolver datos obsoletos. Las escrituras no necesitan lease.
why-chain-late-lease = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el lease de lectura de { $timeout }.
    .rule = Un servidor cuenta su lease desde que envió el heartbeat. Cuando llega la respuesta ya ha vencido, así que rechaza las lecturas.
why-chain-slow = { $node } va lento y retrasará todas las escrituras, porque todas tienen que pasar por él.
    .rule = Una cadena es tan lenta como su servidor más lento. El master solo retira un servidor si cesan sus heartbeats.
why-chain-slow-any = { $node } va lento y retrasará todas las escrituras, y también las lecturas que se le envíen.
    .rule = Cada escritura pasa por todos los servidores. Cuanto más tarda su commit, más lecturas de su clave tienen que preguntar a la cola.
why-chain-shortened = La cadena sigue sin { $awaited }, con { $count } de sus { $total } servidores.
    .rule = Cada miembro tiene todas las escrituras con commit, así que basta uno. Un servidor que vuelve entra por la cola con un snapshot.
why-chain-idle-master = Las lecturas y escrituras no pasan por el master, { $master }, que sigue renovando los leases.
    .rule = El master solo responde heartbeats, y solo necesita su disco cuando cambia la cadena.

## Decisions

why-chain-silent =
    .rule = Tras { $value } sin heartbeats, el lease de lectura de un servidor ha caducado, así que la cadena puede seguir sin él con seguridad.
why-chain-restarted =
    .rule = Un servidor reiniciado ya no sabe qué escrituras tienen commit, así que sale de la cadena y vuelve a entrar por la cola.
why-chain-heads =
    .rule = El primer servidor de la cadena ordena todas las escrituras. Las que solo tenía la cabeza anterior nunca se confirmaron.
    .phase = Reconfiguración
why-chain-ends =
    .rule = El último servidor de la cadena hace commit de las escrituras. Todo lo que le llega ya lo tienen los anteriores.
    .phase = Reconfiguración
why-chain-resends =
    .rule = Cada servidor conserva una escritura hasta que la cola la confirma, y así puede llenar el hueco que deja un sucesor caído.
why-chain-copies =
    .rule = Un servidor que se une necesita el estado completo en su disco antes de confirmar escrituras o responder lecturas.
why-chain-kept =
    .rule = El master nunca retira al último servidor activo que tenía el estado completo, así que ese servidor continúa desde su disco.
why-chain-joins =
    .rule = Los servidores entran de uno en uno por la cola, y reciben un snapshot de su predecesor.

## Risks

why-chain-risk-lease = Un servidor responde lecturas con su propia copia mientras su lease es válido.
    .rule = Solo es seguro si los relojes avanzan casi al mismo ritmo, y si ni el master ni la última copia pierden su disco.
why-chain-risk-disk = La cadena puede reducirse a un servidor, cuyo disco tiene entonces la única copia al día.
    .rule = El master confía en el disco del último servidor y en su propio registro de la cadena. Sin uno de ellos, pueden perderse escrituras confirmadas.

## Trade-offs

tradeoff-chain-patience =
    .lower = Ahora una pausa más corta retira a un servidor sano, y las lecturas cesan antes si falla el master.
    .higher = Ahora un servidor caído bloquea todas las escrituras durante { $value }.
tradeoff-chain-heartbeat =
    .lower = Más heartbeats consumen red y CPU.
    .higher = Los leases de lectura se renuevan con menos frecuencia.
tradeoff-chain-reads =
    .any = Leer una clave con una escritura sin commit requiere otra ida y vuelta, hasta la cola.
    .tail = La cola tiene que responder ella sola todas las lecturas.
