why-hash-ring-rule = Cada clave se guarda en un solo nodo: el siguiente en sentido horario desde su hash en el anillo.
    .rule = Cualquier nodo reenvía la petición al propietario de la clave. Las claves solo se mueven si un nodo entra o sale, no si falla.
why-hash-ring-entry = { $share ->
    [0] Todas las peticiones de { $node } fallan, sea cual sea su clave, porque entran en el clúster por { $awaited }.
   *[other] Las peticiones de { $node } fallan porque entran en el clúster por { $awaited }. Son el { $share } % de todos los fallos.
 }
    .rule = Un cliente sigue con su nodo de entrada aunque no lo alcance, así que también pierde el acceso a las claves de los nodos sanos.
why-hash-ring-random-entry = Las peticiones que entran en el clúster por { $awaited } fallan, sea cual sea el propietario de su clave.
    .rule = Un cliente elige un nodo de entrada al azar para cada petición y no recuerda qué nodos han fallado.
why-hash-ring-failover = { $node } no puede entrar en el clúster por { $awaited } y probará con el siguiente nodo.
    .rule = Un cliente cambia de nodo en cuanto se rechaza su conexión o, si no, tras un timeout. Cualquier nodo puede reenviar una petición.
why-hash-ring-owner = { $awaited-count ->
    [one] Las peticiones no reciben respuesta de { $awaited }, que tiene la única copia del { $share } % de las claves solicitadas.
   *[other] Las peticiones no reciben respuesta de { $awaited }, que tienen las únicas copias del { $share } % de las claves solicitadas.
 }
    .rule = Este anillo no tiene réplicas, así que ningún otro nodo puede servir esas claves.
why-hash-ring-all-down = No hay ningún nodo en marcha, así que no se puede leer ni escribir ninguna clave.
    .rule = Cada nodo guarda sus claves en su propio disco y vuelve a servirlas cuando está en marcha.
why-hash-ring-full = Se rechazan las escrituras en el { $share } % de las claves solicitadas, porque no queda espacio en disco en { $awaited }.
    .rule = Solo el propietario puede guardar una clave, por mucho espacio que tengan los demás nodos. Las lecturas siguen funcionando.
why-hash-ring-stalled = Las escrituras en el { $share } % de las claves solicitadas esperan a que se sincronice el disco en { $awaited }.
    .rule = El propietario solo confirma una escritura cuando está en disco. Hasta entonces también esperan las lecturas de esa clave.
why-hash-ring-slow = { $awaited-count ->
    [one] { $awaited } va lento, y ningún otro nodo puede servir su { $share } % de las claves solicitadas.
   *[other] { $awaited } van lentos, y ningún otro nodo puede servir su { $share } % de las claves solicitadas.
 }
    .rule = Solo el hash decide qué nodo sirve una clave, así que la carga no se aparta de un nodo lento.
why-hash-ring-wiped = { $awaited-count ->
    [one] { $awaited } ha perdido su disco, que contenía la única copia de su shard.
   *[other] { $awaited } han perdido sus discos, que contenían las únicas copias de sus shards.
 }
    .rule = Este anillo no tiene réplicas, así que nada puede restaurar los datos. Una lectura no encuentra valor hasta que la clave se reescribe.
why-hash-ring-no-keys = Casi ninguna de las claves solicitadas corresponde a { $awaited }, así que los demás nodos pueden atender las peticiones.
    .rule = Un fallo en un nodo solo afecta a sus claves y a los clientes que entran en el clúster por él.
why-hash-ring-copying = { $node } está copiando rangos de claves de { $awaited }, en lotes de { $value }.
    .rule = El propietario anterior sigue sirviendo el rango durante la copia y envía las últimas escrituras al traspasarlo.
why-hash-ring-handover = { $node } no puede terminar de asumir rangos de claves, porque no recibe respuesta de { $awaited }.
    .rule = Solo el propietario puede ceder un rango, así que el nuevo propietario repite su petición hasta recibir respuesta.

why-ring-joins =
    .rule = Un nodo nuevo solo asume los rangos que terminan en sus puntos del anillo. Las demás claves se quedan donde están.
why-ring-joins-again =
    .rule = Un nodo nuevo conserva los rangos que ya ha asumido. Los demás los copia otra vez de sus antiguos dueños.
why-ring-restarts =
    .rule = Un nodo guarda sus claves y sus rangos en disco, así que un reinicio no mueve ninguna clave.
why-ring-leaves =
    .rule = Cada rango de un nodo que sale pasa al siguiente nodo en sentido horario. Las demás claves se quedan donde están.
why-ring-hands-over =
    .rule = El propietario anterior deja de servir un rango antes de que empiece el nuevo, así que una clave nunca tiene dos propietarios.
why-ring-takes-over =
    .rule = El nuevo propietario solo sirve un rango cuando tiene en disco las últimas escrituras del anterior.
why-ring-left =
    .rule = Un nodo que ha salido no tiene claves y redirige a sus clientes a los propietarios.

tradeoff-consistent-hashing-batch =
    .higher = Los lotes más grandes quitan más red y disco a las peticiones de los clientes.
    .lower = Un traspaso tarda más.
tradeoff-consistent-hashing-client-failover =
    .on = Los clientes vuelven a llegar a las claves de los nodos sanos, pero no a las del nodo que ha fallado.
    .off = Un cliente pierde el acceso a todas las claves si falla su nodo de entrada.
