why-two-generals-rule = Un general solo ataca si todos los mensajes que espera han llegado antes del plazo.
    .rule = El emisor del último mensaje no puede saber si ha llegado, así que puede atacar en solitario.
why-two-generals-always = n1 ataca siempre, y n2 solo si el plan le llega antes del plazo.
    .rule = Sin una confirmación, n1 no puede saber si el plan ha llegado, así que puede atacar en solitario.
why-two-generals-absent = { $awaited } no está en marcha, así que los generales no pueden acordar un ataque.
    .past = { $awaited } no estaba en marcha, así que los generales no pudieron acordar un ataque.
    .rule = { $acknowledgments ->
        [0] n1 ataca siempre que está en marcha, porque no espera respuesta. n2 solo ataca si llega el plan.
       *[other] Un general no distingue un aliado ausente de un mensajero capturado. Si al vencer el plazo falta un mensaje, no sale del campamento.
    }
why-two-generals-cut = Ningún mensajero de { $awaited } llega a { $peer }, así que { $peer } no puede unirse a un nuevo ataque.
    .past = Ningún mensajero de { $awaited } llegó a { $peer }, así que { $peer } no pudo unirse a un ataque.
    .rule = Un general al que le falta un mensaje al vencer el plazo no sale del campamento. El otro ataca solo, salvo que también le falte uno.
why-two-generals-no-reply-needed = Ningún mensajero de n2 puede llegar a n1, pero n1 no espera ninguno.
    .rule = Sin confirmaciones, el único mensaje es el plan, que va de n1 a n2.
why-two-generals-skew = El reloj de { $node } va { $skew } por delante del otro, así que el plan puede llegar fuera de su ronda.
    .rule = Cada general empieza una ronda cada { $value } según su reloj, y solo acepta sus mensajes durante la primera mitad.
why-two-generals-small-skew = El reloj de { $node } va { $skew } por delante del otro, pero sus rondas aún se solapan.
    .rule = Cada general empieza una ronda cada { $value } según su reloj, y solo acepta sus mensajes durante la primera mitad.
why-two-generals-last-message = El emisor del último mensaje no puede saber si ha llegado, así que puede atacar en solitario.
    .rule = Otra confirmación solo trasladaría la duda al otro general. Ningún protocolo la elimina.

why-two-generals-ignores =
    .rule = Un mensaje solo cuenta en su propia ronda y antes del plazo, según el reloj del receptor.
why-two-generals-too-late =
    .rule = Un ataque se acuerda para una ronda, así que un general que se la ha perdido no ataca más tarde.

tradeoff-two-generals-messengers =
    .higher = Los generales envían más mensajeros, y un ataque en solitario es menos probable, pero sigue siendo posible.
tradeoff-two-generals-acknowledgments =
    .higher = Tienen que llegar más mensajes, así que hay menos ataques conjuntos.
    .lower = El emisor del último mensaje todavía puede atacar solo.
tradeoff-two-generals-round =
    .higher = Los generales tienen menos ocasiones de atacar.
    .lower = Un mensajero tiene menos tiempo para llegar.

why-two-generals-running = Los generales intercambian mensajeros
why-two-generals-out-of-step = Las rondas de los generales están desfasadas
why-two-generals-stalled = Los generales no pueden acordar un ataque
