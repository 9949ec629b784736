why-search-rule = La raíz envía cada búsqueda a una hoja de cada shard, así que el shard más lento fija la latencia.
    .rule = { $deadline ->
        [timeout] Combina los resultados cuando todos los shards han respondido o fallado, o como muy tarde tras { $value }.
       *[none] Combina los resultados cuando todos los shards han respondido o fallado. No tiene un timeout propio.
    }
why-search-no-root = Los clientes no reciben respuesta de { $awaited }, y todas las búsquedas tienen que pasar por ahí.
    .rule = Solo la raíz conoce los shards y combina sus resultados. En este modelo, las hojas están replicadas, pero la raíz no.
why-search-failover = { $node } no puede conectar con { $awaited }, así que consulta de inmediato otra hoja del mismo shard.
    .rule = Una conexión rechazada es un fallo claro, así que la raíz no necesita esperar. Todas las hojas de un shard tienen los mismos documentos.
why-search-silent = Cada búsqueda que { $node } envía a { $awaited } espera una respuesta que no llega.
    .rule = { $deadline ->
        [timeout] En este modelo, el silencio no provoca un failover, así que la raíz espera su timeout de { $value } y después renuncia a ese shard.
       *[none] En este modelo, el silencio no provoca un failover, y ningún timeout de búsqueda vence a tiempo, así que la raíz espera hasta que el cliente desiste.
    }
why-search-silent-shard = Todas las búsquedas esperan a un shard en el que no responde ninguna hoja: { $awaited }.
    .rule = La raíz no distingue una hoja muda de una lenta. Ningún timeout de búsqueda vence a tiempo, así que espera hasta que el cliente desiste.
why-search-missing-shards = Sin { $awaited }, las búsquedas solo devuelven resultados de { $have } de los { $shards } shards.
    .rule = La raíz devuelve resultados parciales mientras el número de shards que responden sea al menos { $need }.
why-search-too-few = { $have ->
    [0] Sin { $awaited }, todas las búsquedas fallan, porque no responde ningún shard.
    [one] Sin { $awaited }, todas las búsquedas fallan, porque solo responde 1 de los { $shards } shards.
   *[other] Sin { $awaited }, todas las búsquedas fallan, porque solo responden { $have } de los { $shards } shards.
 }
    .rule = La raíz devuelve un error si el número de shards que responden es inferior a { $need }.
why-search-hedged = Si { $node } no tiene respuesta de { $awaited } tras { $delay }, consulta también otra réplica.
    .rule = Gana la primera respuesta de un shard, y la raíz cancela la otra consulta.
why-search-slow = { $node } sigue usando las hojas por turnos, así que cada búsqueda que envía a { $awaited } es lenta.
    .rule = Una búsqueda necesita una respuesta de cada shard, así que una hoja lenta retrasa todo el resultado.
why-search-slow-shard = Todas las búsquedas esperan a { $awaited }, porque ninguna hoja más rápida tiene los mismos documentos.
    .rule = Una búsqueda necesita una respuesta de cada shard. El hedging y la selección de réplica solo ayudan si el shard tiene una hoja sana.
why-search-adaptive = { $node } mide respuestas lentas de { $awaited } y prefiere las réplicas más rápidas.
    .rule = La selección adaptativa ordena las hojas por su tiempo de consulta y su cola, y solo prueba una lenta de vez en cuando.
why-search-shadowed = { $node } mantiene a { $awaited } en periodo de prueba y usa en su lugar las réplicas más rápidas.
    .rule = Una hoja en periodo de prueba solo recibe consultas en la sombra. Miden su latencia, pero ninguna búsqueda las espera.
why-search-allows-partial = La raíz devuelve un resultado si ha respondido al menos el { $percent } % de los shards.
    .rule = A un resultado parcial le faltan los documentos de los shards ausentes, aunque sean los mejores.

why-search-on-probation =
    .rule = La raíz compara las medianas de latencia de las hojas de un shard, y deja de esperar a la que es mucho más lenta.
why-search-off-probation =
    .rule = Las consultas en la sombra siguen midiendo una hoja en periodo de prueba, así que la raíz nota cuándo alcanza a las demás.

tradeoff-search-enough =
    .higher = Ahora una búsqueda falla si responde menos del { $value } % de los shards.
    .lower = Pueden faltar los mejores resultados.
tradeoff-search-replicas =
    .higher = Las mismas hojas forman menos shards, así que cada hoja debe guardar más documentos.
    .lower = Cada shard tiene menos hojas que puedan sustituir a una que falle.
tradeoff-search-hedge =
    .hedged = Las consultas más lentas se envían dos veces, lo que añade carga a las hojas.
    .tied = Casi todas las consultas se envían dos veces, lo que añade carga a las hojas.
    .off = Una búsqueda espera a la hoja que ha elegido, por lenta que sea.
tradeoff-search-timeout = Un shard que tarda más de { $value } falta en el resultado.
    .off = Una hoja que no responde retiene ahora una búsqueda hasta que el cliente desiste.
tradeoff-search-choice = La carga es menos uniforme, y la raíz solo reacciona después de recibir respuestas lentas.
