pbft = PBFT
    .purpose = Tolera servidores que mienten
    .summary = 3f + 1 réplicas acuerdan el orden de las peticiones, aunque f de ellas mientan.
pbft-param-quorum = Tamaño del quórum
    .help = Cuántas réplicas deben coincidir en cada fase. 0 elige el menor tamaño seguro, que es 2f + 1 de 3f + 1. Un quórum menor tolera menos mentirosos, y uno mayor, menos réplicas silenciosas.
    .zero = automático
pbft-param-view-change-timeout = Timeout de cambio de vista
    .help = Cuánto espera un respaldo a que se ejecute una petición antes de pedir otro primario. El timeout se duplica tras cada vista que no ejecuta ninguna petición nueva.
pbft-param-resend-interval = Intervalo de reenvío del cliente
    .help = Cuánto espera un cliente un resultado antes de enviar su petición a todas las réplicas. Así descubren los respaldos que el primario ignora una petición.
pbft-param-status-interval = Intervalo de estado
    .help = Una réplica que no avanza durante este tiempo pide a las demás que repitan los mensajes que le faltan.
pbft-param-checkpoint-interval = Intervalo de checkpoints
    .help = El número de peticiones entre checkpoints. Una réplica acepta números de secuencia hasta dos intervalos después de su último checkpoint estable.
pbft-param-broken =
    .help = Introduce un bug que una sola réplica bizantina puede aprovechar.
    .small_quorum = Quórums de solo 2f
    .second_pre_prepare = Acepta un segundo pre-prepare
    .early_new_view = Inicia una vista con solo 2f réplicas
pbft-series-view = Vista
pbft-series-executed = Último número de secuencia ejecutado
pbft-series-stable-checkpoint = Checkpoint estable
pbft-series-state-transfers = Transferencias de estado
pbft-lane-leaders = Primario
pbft-promise-execution-order = Todas las réplicas correctas ejecutan las mismas peticiones en el mismo orden.
pbft-promise-durable = Toda escritura confirmada sobrevive a las caídas y a los cambios de vista.
pbft-promise-live = Aunque el primario sea defectuoso, ninguna interrupción total dura más de 10 s.
members-pbft = PBFT tiene un conjunto fijo de réplicas, y cada una conoce las claves de las demás.
pbft-warning-quorum = Un quórum debe ser como mínimo la mayoría de las réplicas y como máximo todas, así que esta ejecución usa { $size } en vez de { $wanted }.
pbft-warning-resend = Los clientes desisten tras { $timeout }, pero solo contactan con los respaldos tras { $interval }, así que quizá nunca se sustituya a un primario defectuoso.

invariant-execution-order = acuerdo sobre el orden de las peticiones
invariant-unique-prepare = una petición preparada por vista y número de secuencia
outcome-execution-order = Las réplicas correctas coinciden en el orden
    .not = Las réplicas correctas discrepan sobre el orden
counterexample-effect-execution-order = que las réplicas correctas discrepen sobre el orden de las peticiones
pbft-diverged = { $other } y { $node } ejecutaron peticiones distintas con el número de secuencia { $sequence }.
pbft-prepared-differently = { $other } y { $node } prepararon peticiones distintas con el número de secuencia { $sequence } en la vista { $view }.
pbft-prepared-twice = { $node } preparó dos peticiones con el número de secuencia { $sequence } en la vista { $view }.
pbft-executed-twice = { $node } ejecutó una petición por segunda vez, con el número de secuencia { $sequence }.

pbft-resends = aún no tiene resultado y envía su petición a todas las réplicas
pbft-accepts-result = { $count ->
    [one] acepta el resultado de la primera respuesta
   *[other] acepta el resultado tras { $count } respuestas coincidentes
}
pbft-proposes = asigna el número de secuencia { $sequence } a la petición de { $client }
pbft-rejects = rechaza el pre-prepare de { $primary } porque ya aceptó otra petición con el número de secuencia { $sequence }
pbft-accepts-second = acepta una segunda petición con el número de secuencia { $sequence }
pbft-prepared = ha preparado el número de secuencia { $sequence } en la vista { $view } y envía su commit
pbft-executes = ejecuta la petición de { $client } con el número de secuencia { $sequence }
pbft-stabilizes = descarta su log hasta el checkpoint estable { $sequence }
pbft-installs = instala el estado del checkpoint { $sequence }, que obtuvo de { $source }
pbft-suspects = pide la vista { $view } tras esperar { $timeout } al primario { $primary }
pbft-joins = se une al cambio a la vista { $view } porque f + 1 réplicas han dejado la anterior
pbft-starts-view = pasa a ser el primario de la vista { $view } con el apoyo de { $count } de las réplicas
pbft-enters-early = acepta la vista { $view }, aunque no la pidió un quórum
pbft-enters-view = entra en la vista { $view }, cuyo primario es { $primary }
pbft-starts-empty = se reinicia sin log ni checkpoint en su disco

role-pbft-changing = Cambiando de vista
pbft-timer = cambio de vista
pbft-executed = ejecutado hasta
pbft-stable = checkpoint estable
pbft-high-watermark = marca superior
pbft-view = vista
pbft-waiting = peticiones en espera
phrase-pbft-view = vista { $view }
phrase-pbft-primary = { $node }, vista { $view }
kind-resent-request = Petición repetida
kind-forwarded-request = Petición reenviada
kind-stable-checkpoint = Checkpoint estable
kind-state = Estado
kind-checkpoint = Checkpoint
kind-status = Informe de progreso
kind-pre-prepare = Pre-prepare
kind-view-change = View-change
kind-new-view = New-view

scene-pbft-byzantine = Réplicas bizantinas
scene-pbft-tolerated = (límite: { $count })
scene-pbft-view = Vista
scene-pbft-executed = Ejecutado hasta
scene-pbft-primary-in = primario, vista { $view }
scene-pbft-backup-in = respaldo, vista { $view }
scene-pbft-asks-for-view = pide la vista { $view }
scene-pbft-fetching = pide el estado
scene-pbft-request = petición
scene-pbft-reply = respuesta
scene-pbft-resend = reenvío
scene-pbft-forward = relevo
scene-pbft-clients = Clientes
scene-pbft-primary = primario
scene-pbft-backup = respaldo
scene-pbft-twin = copia
scene-pbft-accepts = { $client } acepta { $request }
scene-pbft-accept-both = aceptan { $first } + { $second }
scene-pbft-no-result = sin resultado
scene-pbft-silent = en silencio
scene-pbft-proposes = propone { $request } como n.º { $sequence }
scene-pbft-votes = vota por { $request }
scene-pbft-executes = ejecuta { $request } como n.º { $sequence }
scene-pbft-has-checkpoint = está al día
scene-pbft-no-proposal = espera un pre-prepare
scene-pbft-gap = espera el n.º { $sequence }
scene-pbft-commits = preparó { $request }, { $count }/{ $needed } commits
scene-pbft-prepares = { $count }/{ $needed } prepares para { $request }
scene-pbft-outvoted = { $request } sin quórum, { $count }/{ $needed } prepares
scene-pbft-legend-request = Mensajes sobre { $request }
scene-pbft-legend-message = Mensaje
scene-pbft-legend-view-change = Cambio de vista
scene-pbft-legend-twins = Bizantino: dos copias con una identidad
scene-pbft-logs = Checkpoints y logs
scene-pbft-axis = Número
scene-pbft-low-watermark = Marca inferior
    .marker = La marca inferior está en { $place }.
scene-pbft-high-watermark = Marca superior
    .marker = La marca superior está en { $place }.
scene-pbft-checkpoint = checkpoint { $sequence }
scene-pbft-legend-checkpoint = Checkpoint estable
scene-pbft-legend-executed = Ejecutada
    .view = { $count ->
        [one] { $place } ha ejecutado { $label }.
       *[other] { $place } han ejecutado { $label }.
    }
    .empty-row = Ninguna réplica ha ejecutado aún una petición.
scene-pbft-legend-unexecuted = Aún sin ejecutar
scene-pbft-legend-missing = Falta
scene-pbft-primary-vote = { $count ->
    [one] Un commit requiere el pre-prepare y { $count } prepare.
   *[other] Un commit requiere el pre-prepare y { $count } prepares.
}
scene-pbft-disagreement = { $a } y { $b } ejecutaron peticiones distintas como número { $sequence }.
scene-pbft-histories = Logs ejecutados
scene-pbft-differ = difieren
scene-pbft-asks-with-proof = preparó { $request }, pide la vista { $view }
scene-pbft-subtitle = n.º de secuencia { $sequence }, quórum: { $size } de { $replicas }
scene-pbft-messages-title = Mensajes
scene-pbft-votes-title = Votos
scene-pbft-for = Por { $request }
scene-pbft-for-in-view = Por { $request }, vista { $view }
scene-pbft-no-votes = Aún ninguno
scene-pbft-liar = miente
scene-pbft-both = Ambas
scene-pbft-vote-count = { $count ->
    [one] { $count } voto
   *[other] { $count } votos
}
scene-pbft-conflict = Conflicto
scene-pbft-legend-vote = Voto (pre-prepare o prepare)
    .view = { $count ->
        [one] { $place } ha votado por { $label }.
       *[other] { $place } han votado por { $label }.
    }
