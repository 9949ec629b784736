why-bully-rule = Un nodo pasa a ser coordinador si no le responde ningún nodo con un ID más alto.
    .rule = El coordinador hace todos los trabajos. Un nodo que no recibe ningún chequeo suyo durante { $value } inicia una elección.
why-bully-risk = El algoritmo bully supone que un nodo que no responde a tiempo se ha caído.
    .rule = Una elección no necesita mayoría, así que una pausa, un retraso o una partición pueden dejar dos coordinadores a la vez.

## Waits

why-bully-none-running = Ningún nodo está en marcha, así que no hay coordinador.
    .rule = Una elección no necesita mayoría, así que basta con el primer nodo que vuelva.
why-bully-silent = { $node } { $node-count ->
    [one] espera noticias del coordinador, { $awaited }: { $elapsed } de { $limit }.
   *[other] esperan noticias del coordinador, { $awaited }: { $elapsed } de { $limit }.
 }
    .past = Los chequeos de { $awaited } dejaron de llegar a { $node }.
    .rule = Un nodo no distingue un coordinador caído de uno lento, así que solo inicia una elección tras este timeout.
why-bully-asking = { $node } espera una respuesta de { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó una respuesta de { $awaited }.
    .rule = Un nodo pregunta primero a todos los de ID más alto, y pasa a ser coordinador si ninguno responde a tiempo.
why-bully-outranked = Ha respondido un nodo superior, así que { $node } espera su anuncio: { $elapsed } de { $limit }.
    .past = Había respondido un nodo superior, así que { $node } esperó su anuncio.
    .rule = El nodo que responde se hace cargo de la elección. Si no llega ningún anuncio, el nodo inferior vuelve a empezar.
why-bully-late-answer = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el timeout de { $timeout }.
    .rule = La respuesta de un nodo superior llega tarde, así que uno inferior se declara coordinador aunque el superior esté en marcha.
why-bully-split = { $node } actúan a la vez como coordinador.
    .rule = Una elección no necesita mayoría. Un coordinador solo cede el puesto cuando se anuncia un nodo superior.
why-bully-redirected = El coordinador, { $awaited }, es inaccesible para { $node }, y ningún otro nodo hace trabajos.
    .rule = Los demás nodos solo redirigen al cliente. Solo sustituyen al coordinador si ellos mismos dejan de oírlo.
why-bully-slow = { $node } va lento, pero sigue siendo el coordinador mientras sus chequeos lleguen a tiempo.
    .rule = El algoritmo solo sustituye a un coordinador que calla. Todos los trabajos van a él, así que marca el ritmo.
why-bully-unneeded = { $node } es el coordinador y hace los trabajos sin esperar a { $awaited }.
    .rule = El coordinador no necesita mayoría ni respuestas. Un nodo que se reinicia convoca una elección, que gana el ID más alto.

## Decisions

why-bully-misses =
    .rule = Tras { $value } sin chequeos, un nodo inicia una elección, aunque el coordinador quizá solo esté lento o aislado.
why-bully-not-followed =
    .rule = El coordinador pregunta con regularidad a cada nodo a quién sigue, y convoca otra elección si alguno nombra a otro.
why-bully-coordinates = { $node } pasa a ser coordinador porque no ha oído a ningún nodo con un ID más alto.
    .rule = Gana el nodo más alto que participa, y se anuncia a todos los inferiores. No necesita votos.
    .phase = Elección
why-bully-gives-way =
    .rule = Un nodo superior siempre toma el mando al volver, aunque el coordinador funcione. De ahí el nombre bully (abusón).

## Trade-offs

tradeoff-bully-patience =
    .lower = Ahora basta una pausa o un retraso más corto para que haya un segundo coordinador.
    .higher = Se tarda más en sustituir a un coordinador que de verdad se ha caído.
tradeoff-bully-check =
    .lower = Más chequeos consumen red.
    .higher = Los chequeos son menos frecuentes, así que un fallo se nota más tarde.
tradeoff-bully-timeout =
    .lower = Ahora se descarta antes a un nodo superior cuya respuesta solo llega tarde.
    .higher = Cada elección espera más a los nodos superiores que se han caído.
