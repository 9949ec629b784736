why-bitcoin-rule = Los mineros compiten por alargar la cadena, y cada nodo sigue la cadena con más trabajo.
    .rule = { $attack ->
        [double_spend] El doble gasto de Alice tiene éxito si su cadena privada adelanta a la pública después de que la tienda haya hecho el envío.
        [selfish_mining] Alice mantiene sus bloques en privado y los publica cuando así se desperdician los bloques de los mineros honestos.
        [eclipse] Un nodo solo puede comparar las cadenas que le muestran sus pares, así que Alice puede engañar a una tienda sin pares honestos.
       *[none] No hay líder ni quórum. Los bloques se encuentran al azar, con el objetivo de uno cada { $interval }.
    }

why-bitcoin-progress-running = La cadena crece
why-bitcoin-progress-reduced = Algunos mineros no minan
why-bitcoin-progress-split = La red está dividida
why-bitcoin-progress-stalled = No se minan bloques

why-bitcoin-no-miners = Ningún minero está minando, así que la cadena no puede crecer.
    .rule = Bastaría un solo minero, porque un bloque necesita prueba de trabajo en vez de votos.
why-bitcoin-idle = Sin { $awaited } queda el { $percent } % de la tasa de hash, y un bloque tarda { $mean } de media.
    .rule = { $retargeting ->
        [on] La cadena no necesita quórum, así que sigue creciendo. La dificultad solo se ajusta a la tasa de hash cada { $blocks } bloques.
       *[off] La cadena no necesita quórum, así que sigue creciendo. El ajuste de dificultad está desactivado, y nada compensa la pérdida.
    }
why-bitcoin-fork = { $node } { $node-count ->
    [one] está aislado y mina su propia rama, con el { $percent } % de la tasa de hash frente al { $other } %.
   *[other] están aislados y minan su propia rama, con el { $percent } % de la tasa de hash frente al { $other } %.
 }
    .rule = Ningún lado espera al otro. Al reconectarse, gana la rama con más trabajo y se descartan los bloques de la otra.
why-bitcoin-no-blocks = { $node } { $node-count ->
    [one] está aislado de todos los mineros activos y no recibe bloques nuevos.
   *[other] están aislados de todos los mineros activos y no reciben bloques nuevos.
 }
    .rule = La cadena sigue creciendo en otra parte. Un nodo que se reconecta descarga los bloques que le faltan.
why-bitcoin-detour = { $node } no llega a { $awaited }, pero los bloques viajan a través de otros pares.
    .rule = Cada nodo retransmite los bloques nuevos a sus pares, así que basta cualquier camino entre dos nodos.
why-bitcoin-no-shop = La tienda, { $node }, no está en marcha, pero la cadena no depende de ella.
    .rule = No mina. Solo puede contar confirmaciones y hacer el envío cuando vuelve y tiene los bloques que le faltan.
why-bitcoin-no-relay = { $node } no está en marcha, pero no mina, así que la tasa de hash no cambia.
    .rule = Un nodo que vuelve descarga de sus pares los bloques que le faltan.
why-bitcoin-behind = { $count ->
    [one] { $node } se ha reiniciado y va un bloque por detrás de la mejor cadena.
   *[other] { $node } se ha reiniciado y va { $count } bloques por detrás de la mejor cadena.
 }
    .rule = Cada nodo tiene una copia de la cadena, así que puede descargar y verificar lo que le falte o haya perdido.
why-bitcoin-full = El disco de { $node } está lleno, así que se apaga cada vez que tiene que guardar un bloque.
    .rule = En este modelo, se reinicia cada vez tras { $delay }, pero no puede seguir la cadena hasta que haya espacio en el disco.
why-bitcoin-stalled = { $node } no puede sincronizar con el disco, pero continúa siguiendo la cadena.
    .rule = Un nodo no espera a un sync para retransmitir un bloque o construir sobre él, porque podría volver a descargar los que pierda.
why-bitcoin-shop-stalled = La tienda, { $node }, continúa siguiendo la cadena, pero no puede hacer envíos con el disco bloqueado.
    .rule = Solo hace el envío cuando la venta está sincronizada con el disco. Los bloques no esperan a un sync.
why-bitcoin-clock = El reloj de { $node } se desvía { $error }, pero eso no influye en qué cadena sigue.
    .rule = Las cadenas se comparan por su trabajo. En este modelo, las marcas de tiempo solo afectan al ajuste de dificultad.
why-bitcoin-not-final = { $count ->
    [0] La tienda hace el envío sin esperar ninguna confirmación.
    [one] La tienda hace el envío tras una confirmación, pero ningún bloque es definitivo.
   *[other] La tienda hace el envío tras { $count } confirmaciones, pero ningún bloque es definitivo.
 }
    .rule = Si una cadena sin el pago acumula más trabajo, cada nodo que la ve se pasa a ella, y el pago se deshace.

why-bitcoin-disconnected =
    .rule = Un nodo sigue trabajando con sus otros pares. En este modelo los pares son fijos, como con -addnode, así que intenta reconectarse cada minuto.
why-bitcoin-connected =
    .rule = Los pares que se conectan intercambian sus cabeceras de bloque, para saber cuál tiene la cadena con más trabajo.
why-bitcoin-downloads =
    .rule = Un nodo que conoce una cadena con al menos tanto trabajo como la suya descarga los bloques que le faltan.
why-bitcoin-reorganizes =
    .rule = Gana la cadena con más trabajo. Los bloques descartados ya no confirman nada, y sus mineros pierden las recompensas.
why-bitcoin-payment-undone =
    .rule = Una confirmación solo cuenta mientras su bloque está en la cadena con más trabajo.
why-bitcoin-retargets =
    .rule = La dificultad se escala según el ritmo del último periodo, para devolver el tiempo por bloque a su objetivo.
why-bitcoin-abandons =
    .rule = Los bloques privados no valen nada si no pasan a formar parte de la cadena con más trabajo.
why-bitcoin-disk-full =
    .rule = Como Bitcoin Core, un nodo se detiene en vez de seguir una cadena que no puede guardar.

tradeoff-bitcoin-confirmations =
    .higher = Los clientes esperan más por su mercancía, y el pago sigue sin ser definitivo.
    .lower = Basta una reorganización más corta para deshacer un pago.
tradeoff-bitcoin-honest-peers =
    .higher = La tienda necesita conexiones que un atacante no pueda controlar.
tradeoff-bitcoin-retarget-blocks =
    .lower = La dificultad se estima con menos bloques, así que fluctúa más.
    .higher = La dificultad sigue más despacio a la tasa de hash.
tradeoff-bitcoin-retargeting =
    .on = La dificultad baja con la tasa de hash, así que un ataque también se abarata.
