why-cache-servers-rule = Cada cliente determina la caché de una clave, y consulta la base de datos si no la encuentra.
    .rule = { $placement ->
        [modulo] El servidor es el hash módulo el número de servidores, así que casi todas las claves se mueven si este cambia.
        [plain-ring] Una clave va al siguiente punto del anillo. Cada servidor tiene solo uno, así que el reparto es desigual.
        [ring] Una clave va al siguiente punto del anillo. Cada servidor tiene { $points }, así que solo se mueven arcos pequeños.
        [slots] El hash elige uno de 1024 slots, y un cambio de servidores solo mueve sus propios slots.
        [ranges] Cada servidor tiene un rango de claves, así que las vecinas quedan juntas, y las crecientes van todas a un servidor.
       *[other] El hash elige el servidor, y uno nuevo solo toma su parte de las claves.
    }
why-cache-servers-no-database = Los clientes no reciben respuesta de { $awaited }, así que sus escrituras y sus fallos de caché no pueden terminar.
    .rule = Solo la base de datos guarda las escrituras y llena la caché. Las lecturas que aciertan en la caché siguen funcionando.
why-cache-servers-database-full = { $awaited } rechaza todas las escrituras, porque su disco está lleno.
    .rule = Una escritura debe llegar primero al disco de la base de datos. Las lecturas no necesitan espacio y siguen funcionando.
why-cache-servers-database-stalled = Todas las escrituras esperan al disco bloqueado de { $awaited }.
    .rule = La base de datos solo confirma una escritura cuando está en disco. Hasta entonces, las lecturas devuelven el valor anterior.
why-cache-servers-database-slow = { $awaited } va lento, así que las escrituras y los fallos de caché tardan más.
    .rule = Solo los aciertos de caché evitan la base de datos. Esta ejecuta un número limitado de consultas a la vez, y el resto hace cola.
why-cache-servers-refuses = { $awaited } rechaza las conexiones, así que las lecturas que le corresponden van directas a la base de datos.
    .rule = { $eject ->
        [on] Tras { $failures } fallos seguidos, un cliente expulsa al servidor y reparte sus claves entre los demás.
       *[off] La expulsión automática está desactivada, así que los clientes le siguen asignando claves, y cada una de esas lecturas carga la base de datos.
    }
why-cache-servers-silent = { $awaited } no responde, así que cada petición que lo necesita espera primero un timeout de { $timeout }.
    .rule = Una lectura va entonces a la base de datos. Una escritura se confirma aunque el servidor pueda conservar el valor antiguo.
why-cache-servers-slow = { $awaited } va lento, y los clientes esperan hasta { $timeout } cada una de sus respuestas.
    .rule = Solo el hash decide qué servidor guarda una clave. Un cliente no prescinde de él hasta que vence el timeout de caché.
why-cache-servers-stand-in = { $node } sustituye a { $awaited }, que está expulsado, y sirve copias antiguas que ninguna escritura ha invalidado.
    .rule = Un sustituto conserva lo que tiene en caché, incluso de una expulsión anterior. Un cliente que usa { $awaited } solo invalida allí.
why-cache-servers-returned = { $node } sirve copias antiguas, porque se perdió invalidaciones mientras estaba expulsado o inaccesible.
    .rule = Un cliente no envía invalidaciones a un servidor que ha expulsado, y nada vacía ese servidor antes de volver a usarlo.
why-cache-servers-ejected = { $awaited } está expulsado de la lista de servidores de { $node }: { $elapsed } de { $limit }.
    .past = { $awaited } estuvo expulsado de la lista de servidores de { $node }.
    .rule = Esos clientes no leen de él ni invalidan sus claves, así que puede tener valores obsoletos cuando vuelva.

why-cache-servers-no-leases = Sin leases, una caché guarda cualquier valor que un cliente haya leído de la base de datos.
    .rule = Si una escritura invalida la clave entre la lectura y el guardado, el valor antiguo se queda en la caché.
why-cache-servers-warm-up = Tras un cambio en la lista de servidores, un cliente copia los valores que faltan desde su servidor anterior.
    .rule = Ese servidor puede no haber recibido la última invalidación, así que un valor antiguo puede pasar al nuevo.
why-cache-servers-invalidation = Una escritura se confirma primero en la base de datos, y después invalida el valor en caché.
    .rule = Una caché devuelve el valor antiguo hasta que llega la invalidación, y la escritura tiene éxito aunque nunca llegue.
why-cache-servers-lost-disk = { $awaited } tiene la única copia duradera de los datos.
    .rule = La caché no es una copia de seguridad, así que con el disco de la base de datos se pierden escrituras confirmadas.

why-cache-ejects =
    .rule = Cada cliente tiene su propia lista de servidores, y aparta durante un tiempo fijo al que falla antes de volver a probarlo.
why-cache-places =
    .rule = El método de hashing decide cuántas claves se mueven. Una clave que se mueve se busca en un servidor que puede no tenerla.
why-cache-joins =
    .rule = Las claves que pasan al servidor nuevo dan fallos de caché hasta que los clientes lo llenan.
why-cache-leaves =
    .rule = Una caché no traspasa nada, así que sus claves dan fallos hasta que los clientes las guardan en otra.
why-cache-database-restarts =
    .rule = La base de datos solo se recupera desde su propio disco. La caché no es una copia de seguridad, y conserva los valores que tenía.
why-cache-restarts-empty =
    .rule = Una caché solo guarda sus valores en memoria. Cada clave da un fallo hasta que un cliente la vuelve a leer de la base de datos.

tradeoff-cache-servers-eject =
    .on = Los clientes pueden discrepar sobre la lista de servidores, y un servidor expulsado se pierde invalidaciones.
    .off = Mientras un servidor está caído, sus claves no se guardan en caché, y cada petición suya puede esperar un timeout.
tradeoff-cache-servers-silence =
    .lower = Ahora también van a la base de datos las lecturas de un servidor que solo va lento.
    .higher = Una petición que necesita un servidor que no responde lo espera ahora { $value }.
tradeoff-cache-servers-connections =
    .higher = La base de datos necesita núcleos suficientes para ejecutar tantas consultas a la vez.
tradeoff-cache-servers-warm-up =
    .on = Un cliente puede copiar un valor obsoleto del servidor anterior.
    .off = Cada clave que se mueve da un fallo de caché, lo que carga la base de datos.
tradeoff-cache-servers-leases =
    .on = La caché debe mantener un lease por cada fallo, y rechaza algunos valores.
tradeoff-cache-servers-copies =
    .higher = La caché necesita más memoria, y cada escritura espera más invalidaciones.
    .lower = Menos servidores se reparten las lecturas de una clave muy solicitada.
tradeoff-cache-servers-placement = Todos los clientes tienen que cambiar a la vez, y entonces casi todas las claves dan un fallo de caché.
