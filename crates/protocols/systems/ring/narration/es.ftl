why-ring-rule = El nodo cuyo ID completa una vuelta al anillo pasa a ser coordinador y hace todos los trabajos.
    .rule = Los nodos descartan los ID menores que el suyo y se saltan a un vecino que no responde a un chequeo en { $value }.
why-ring-risk = El anillo supone que un vecino que no responde a tiempo se ha caído.
    .rule = Una elección no necesita mayoría, así que una pausa, un retraso o una partición pueden dejar dos coordinadores a la vez.

## Waits

why-ring-silent = { $node } espera a que su vecino { $awaited } responda a un chequeo: { $elapsed } de { $limit }.
    .past = { $node } esperó a que su vecino { $awaited } respondiera a un chequeo.
    .rule = { $check ->
        [first] Un nodo se salta al vecino que no responde al siguiente chequeo, e inicia una elección si ese vecino es su coordinador.
       *[periodic] La espera suma { $timeout } del último chequeo respondido, { $interval } de intervalo y { $timeout } del siguiente. Después, el nodo se salta al vecino, e inicia una elección si era su coordinador.
    }
why-ring-late-answer = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el timeout de { $timeout }.
    .rule = La respuesta a un chequeo llega tarde, así que un nodo se salta una y otra vez a su vecino sano.
why-ring-election = { $node } { $node-count ->
    [one] espera el resultado de la elección: { $elapsed } de { $limit }.
   *[other] esperan el resultado de la elección: { $elapsed } de { $limit }.
 }
    .past = El resultado de la elección aún no había llegado a { $node }.
    .rule = El ID más alto necesita una vuelta para ganar y otra para anunciarlo. Si se pierde por el camino, el timeout reinicia la elección.
why-ring-none-running = Ningún nodo está en marcha, así que no hay coordinador.
    .rule = Una elección no necesita mayoría, así que basta con el primer nodo que vuelva.
why-ring-no-coordinator = Ningún nodo en marcha es el coordinador, así que no se hace ningún trabajo.
    .rule = Un nodo que se ha saltado al coordinador o se ha reiniciado inicia una elección cuando encuentra un vecino que responde.
why-ring-split = { $node } actúan a la vez como coordinador.
    .rule = Una elección no necesita mayoría. Un coordinador solo cede el puesto cuando le llega el anuncio de un ID más alto.
why-ring-redirected = El coordinador, { $awaited }, es inaccesible para { $node }, y ningún otro nodo hace trabajos.
    .rule = Los demás nodos solo redirigen al cliente. Solo sustituyen al coordinador si deja de responder a los chequeos.
why-ring-slow = { $node } va lento, pero sigue siendo el coordinador mientras responda a tiempo a los chequeos.
    .rule = El anillo solo sustituye a un coordinador que calla. Todos los trabajos van a él, así que marca el ritmo.
why-ring-unneeded = { $node } es el coordinador y hace los trabajos sin esperar a { $awaited }.
    .rule = El coordinador no necesita mayoría ni respuestas. El anillo se cierra sin el nodo que no responde a sus chequeos.

## Decisions

why-ring-skips =
    .rule = Un nodo que no recibe respuesta en { $value } prueba con el siguiente. Si se ha saltado a su coordinador, inicia una elección.
why-ring-stuck =
    .rule = Ningún nodo reenvía un ID perdido, así que un nodo vuelve a empezar tras { $value } sin resultado.
why-ring-drops =
    .rule = Solo su dueño retira del anillo un ID ganador, así que el de un nodo saltado circularía para siempre.
why-ring-elected =
    .rule = Cada nodo descarta los ID menores que el suyo, así que solo el más alto del anillo vuelve a su dueño.
    .phase = Elección
why-ring-back =
    .rule = Un nodo sigue chequeando a los que se ha saltado. Si uno vuelve, hay otra elección, porque podría tener el ID más alto.
why-ring-gives-way =
    .rule = El ID más alto siempre gana, incluso a un coordinador que aún funciona.

## Trade-offs

tradeoff-ring-timeout =
    .lower = Ahora basta un retraso más corto para saltarse a un nodo sano.
    .higher = Se tarda más en sustituir a un coordinador que de verdad se ha caído.
tradeoff-ring-check =
    .lower = Más chequeos consumen red.
    .higher = Los chequeos son menos frecuentes, así que un fallo se nota más tarde.
tradeoff-ring-retry =
    .lower = Una elección que necesite más tiempo para sus dos vueltas se reinicia sin necesidad.
    .higher = Una elección cuyo ID se pierde por el camino se reinicia más tarde.
