why-two-phase-rule = Una transferencia solo hace commit si todos sus participantes votan sí en menos de { $timeout }.
    .rule = Un participante que ha votado sí debe mantener sus bloqueos hasta conocer la decisión del coordinador.
why-two-phase-lost-disk = El commit en dos fases hace atómica una transferencia, pero guarda una sola copia de cada registro.
    .rule = Un servidor que pierde su disco olvida sus saldos, votos o decisiones, y una transferencia puede quedar a medias.

## Waits

why-two-phase-no-coordinator = Ningún participante tiene contacto con el coordinador, { $node }, así que ninguna transacción hace commit.
    .rule = El commit en dos fases es un protocolo bloqueante: toda transacción necesita al coordinador, y ningún otro servidor puede sustituirlo.
why-two-phase-in-doubt = { $cooperative ->
    [on] Tras el sí a { $txn }, los bloqueos en { $node } se mantienen hasta que { $awaited } comunique el resultado.
   *[off] Tras el sí a { $txn }, los bloqueos en { $node } se mantienen hasta que { $awaited } comunique el resultado. La consulta a otros participantes está desactivada.
 }
    .rule = { $cooperative ->
        [on] Sin su coordinador, el commit en dos fases se bloquea. Tras votar sí, un participante no puede decidir solo. Otro solo puede ayudar si conoce el resultado o aún no ha votado.
       *[off] Sin su coordinador, el commit en dos fases se bloquea. Tras votar sí, un participante no puede hacer commit ni abortar solo, porque el coordinador puede haber decidido cualquiera de las dos.
    }
why-two-phase-no-commit-record = El coordinador, { $node }, no puede escribir en su disco, así que ninguna transferencia hace commit.
    .rule = Solo anuncia un commit cuando la decisión está en disco. Hasta entonces, los participantes mantienen sus bloqueos.
why-two-phase-no-vote = { $node } no recibe votos de { $awaited }, así que aborta tras { $timeout } cada transacción que los necesita.
    .past = { $node } esperó los votos de { $awaited }.
    .rule = Un commit necesita todos los votos, no una mayoría. Mientras una transacción espera, sus bloqueos frenan a otras.
why-two-phase-late-vote = La ida y vuelta entre { $node } y { $awaited } tarda { $trip }, más que el timeout de votación de { $timeout }.
    .rule = Un commit necesita todos los votos, así que el coordinador aborta toda transacción cuyos votos lleguen después del timeout.
why-two-phase-no-prepare-record = En { $awaited } no se puede guardar un sí en disco. { $node } aborta tras { $timeout }.
    .past = { $node } esperó votos que no se podían guardar en { $awaited }.
    .rule = Un sí es una promesa que debe sobrevivir a una caída, así que antes se guarda en disco. Un commit necesita todos los votos.
why-two-phase-refused = { $node } no puede conectar con { $awaited }, así que aborta toda transacción que necesite una cuenta de allí.
    .rule = Un commit necesita el voto de cada participante implicado, y cada cuenta está en un solo servidor.
why-two-phase-slow = { $node } { $node-count ->
    [one] va lento, y también toda transacción en la que participa.
   *[other] van lentos, y también toda transacción en la que participan.
 }
    .rule = Una transacción necesita al coordinador y todos los votos, así que mantiene sus bloqueos hasta que responde el más lento.

## Decisions

why-two-phase-aborts =
    .rule = El coordinador aborta si no llega un voto. Es seguro, porque nadie hace commit antes de su decisión.
why-two-phase-doubts =
    .rule = Un participante que ha votado sí no puede decidir solo. Mantiene sus bloqueos y pregunta el resultado una y otra vez.
why-two-phase-learns =
    .rule = Un commit registrado es definitivo, y una transacción terminada sin registro de commit cuenta como abortada (presumed abort).
    .phase = En duda
why-two-phase-reads-commits =
    .rule = Reenvía los commits que encuentra y da por abortada cualquier otra transacción anterior (presumed abort).
why-two-phase-reads-prepared =
    .rule = Un participante solo sabe lo que hay en su disco. Vuelve a bloquear las cuentas de las transacciones preparadas y pregunta el resultado.

## Trade-offs

tradeoff-two-phase-commit-timeout =
    .lower = También se aborta antes una transacción que solo es lenta.
    .higher = Una transacción que espera a un participante caído retiene sus locks más tiempo.
tradeoff-two-phase-commit-patience =
    .lower = Los participantes también preguntan por transacciones que solo son lentas.
    .higher = Un participante que no ha recibido la decisión retiene sus locks más tiempo.
tradeoff-two-phase-commit-cooperative =
    .on = Requiere más mensajes, y no ayuda si todos los participantes están en duda.
    .off = Un participante en duda solo puede conocer el resultado por el coordinador.
