bitcoin = Bitcoin
    .purpose = Registro con prueba de trabajo
    .summary = Los mineros compiten por añadir bloques, y cada nodo sigue la cadena con más trabajo. No hace falta un líder, pero ningún pago es nunca definitivo.
bitcoin-node-count = Mineros
    .help = El número de mineros honestos. La tienda y Alice tienen un nodo más cada una.
bitcoin-group-relay = Red entre pares
bitcoin-group-attack = Ataque
bitcoin-group-consensus = Reglas de consenso
bitcoin-param-hash-rate = Tasa de hash
    .help = El peso de un minero respecto a los demás mineros honestos. Ponlo por minero, o da una lista como [30, 25, 15] en el escenario. Un nodo con 0 solo retransmite.
bitcoin-param-hash-split = Reparto de la tasa de hash
    .help = Con pools, m2 tiene la mitad de la tasa de hash de m1, m3 un tercio, etc. La tasa de hash propia de cada minero multiplica su parte.
    .even = Uniforme
    .pools = Unos pocos pools grandes
bitcoin-param-confirmations = Confirmaciones necesarias
    .help = La tienda envía cuando este número de bloques confirma el pago, incluido el que lo contiene (z, minconf). Con 0, envía de inmediato.
bitcoin-param-transactions = Transacciones por bloque
    .help = El número medio de transacciones de otros usuarios por intervalo de bloque. Los mineros también gastan en ellas sus recompensas maduras.
bitcoin-param-propagation-delay = Retardo de propagación
    .help = El tiempo que los demás nodos necesitan para cargar y verificar un bloque nuevo. Con bloques compactos, en este modelo transcurre una sola vez, sean cuantos sean los saltos. La latencia de la red se suma en cada salto.
bitcoin-param-peers = Conexiones salientes
    .help = El número de mineros a los que se conecta cada nodo (MAX_OUTBOUND_FULL_RELAY_CONNECTIONS). Con 1, los mineros forman un anillo.
bitcoin-param-relay = Retransmisión de bloques
    .help = Un bloque compacto se reenvía antes de verificarlo (BIP 152). Una cabecera se anuncia solo después, así que cada salto añade el retardo de propagación (BIP 130).
    .compact = Bloques compactos
    .headers = Primero las cabeceras
bitcoin-param-attack = Estrategia de Alice
    .help = Lo que Alice (a1), la clienta de la tienda, hace con su tasa de hash. Un doble gasto o un eclipse empieza al inicio de la ejecución y se intenta una vez.
    .none = No mina
    .double_spend = Doble gasto
    .selfish_mining = Minería egoísta
    .eclipse = Eclipsar la tienda
    .honest = Minería honesta
bitcoin-param-attacker-share = Parte de Alice en la tasa de hash
    .help = Su fracción de la tasa de hash total si mina (q, alpha). Los mineros honestos se reparten el resto.
bitcoin-param-head-start = Ventaja inicial
    .help = El número de bloques privados que Alice ya ha minado al pagar, en un doble gasto o un eclipse.
bitcoin-param-give-up = Desventaja para rendirse (0 = nunca)
    .help = Alice abandona un doble gasto o un eclipse cuando su cadena privada va este número de bloques por detrás.
bitcoin-param-gamma = Parte de empates ganados (gamma)
    .help = En la minería egoísta, la probabilidad de que un minero honesto construya sobre el bloque de Alice cuando dos bloques empatan.
bitcoin-param-honest-peers = Pares honestos de la tienda
    .help = El número de conexiones con mineros honestos que la tienda conserva durante un eclipse.
bitcoin-param-block-interval = Intervalo de bloque objetivo
    .help = El tiempo medio entre bloques al que apunta la dificultad (nPowTargetSpacing).
bitcoin-param-retargeting = Ajuste de dificultad
    .help = Si la dificultad sigue a la tasa de hash (lo contrario de fPowNoRetargeting). Un ajuste la cambia como mucho en un factor de 4.
bitcoin-param-retarget-blocks = Bloques por ajuste
    .help = La dificultad cambia en cada altura que sea múltiplo de este valor (DifficultyAdjustmentInterval).
bitcoin-param-coinbase-maturity = Madurez de la recompensa
    .help = La recompensa de un bloque solo se puede gastar este número de bloques después (COINBASE_MATURITY).
bitcoin-param-broken =
    .help = Introduce un error en la elección de la cadena para que lo encuentres.
    .longest_chain = Sigue la cadena más larga, no la de más trabajo
    .last_seen = Un bloque posterior sustituye a uno equivalente
bitcoin-series-chain-tips = Puntas distintas
bitcoin-series-confirmations = Confirmaciones del pago
bitcoin-series-blocks = Bloques nuevos en la mejor cadena
bitcoin-series-stale-blocks = Bloques fuera de la mejor cadena
bitcoin-series-deepest-reorganization = Reorganización más profunda
bitcoin-series-mempool = Transacciones en la mempool de la tienda
bitcoin-series-minutes-per-block = Tiempo por bloque
    .unit = min
bitcoin-series-difficulty = Dificultad
    .unit = ×
bitcoin-series-fork-rate = Tasa de bifurcaciones
bitcoin-series-revenue-share = Parte de Alice en las recompensas
bitcoin-series-success-rate = Tasa de éxito del doble gasto
bitcoin-series-catch-up-chance = Probabilidad de que Alice remonte
value-fork-rate-samples = Alturas contadas para la tasa de bifurcaciones
value-revenue-share-samples = Recompensas contadas para la parte de Alice
value-success-rate-samples = Pagos a la tienda
bitcoin-action-pay = Pagar a la tienda
bitcoin-action-spend-again = Gastar la moneda otra vez
bitcoin-action-stop-mining = Dejar de minar
bitcoin-action-start-mining = Volver a minar
bitcoin-promise-payment-final = Una cadena con más trabajo puede deshacer un pago, tenga las confirmaciones que tenga.
bitcoin-promise-spent-once = Ninguna cadena gasta una moneda dos veces, ni una recompensa antes de que madure.
bitcoin-promise-most-work = Cada nodo sigue la cadena con más trabajo de entre las que ha verificado.
bitcoin-promise-first-seen = De dos cadenas con el mismo trabajo, un nodo conserva la que vio primero.
bitcoin-promise-eventual = Los nodos que pueden comunicarse acaban en la misma cadena.
judge-payment-final = Firmeza de los pagos
judge-spent-once = Un gasto por moneda
judge-most-work = Regla del mayor trabajo
judge-first-seen = Regla del primero visto
outcome-payment-final = No se deshace ningún pago aceptado
    .not = Se deshace un pago aceptado
outcome-spent-once = Cada cadena gasta una moneda solo una vez
    .not = Un bloque contiene un gasto no válido
outcome-most-work = Los nodos siguen el mayor trabajo
    .not = Un nodo sigue una cadena con menos trabajo
outcome-first-seen = El primer bloque gana un empate
    .not = Un bloque posterior gana un empate
members-bitcoin = No pueden unirse mineros durante una ejecución, pero puedes detener y reanudar cada uno.
counterexample-bitcoin-pay = Alice paga a la tienda.
counterexample-bitcoin-spend-again = Alice se envía la misma moneda a sí misma.
pace-bitcoin-ships = la tienda envía
pace-bitcoin-payment-undone = el pago se deshace
pace-bitcoin-retargets = la dificultad cambia

role-bitcoin-miner = Minero
role-bitcoin-shop = Tienda
role-bitcoin-customer = Clienta
role-bitcoin-attacker = Atacante
phrase-bitcoin-block = bloque { $height }
phrase-bitcoin-percent = { $percent } %
phrase-bitcoin-connected = conectado
phrase-bitcoin-disconnected = desconectado
kind-goods = Mercancía
bitcoin-height = Altura
bitcoin-confirmations = Confirmaciones
bitcoin-share = Parte de la tasa de hash
bitcoin-private-height = Altura privada
bitcoin-mempool = Transacciones en la mempool
bitcoin-difficulty = Dificultad
bitcoin-mature-rewards = Recompensas maduras
bitcoin-immature-rewards = Recompensas inmaduras
bitcoin-latest-blocks = Últimos bloques, con el color de su minero
bitcoin-peers = Pares
bitcoin-found = { $count ->
        [one] encuentra el bloque { $height }, con { $count } transacción de su mempool
       *[other] encuentra el bloque { $height }, con { $count } transacciones de su mempool
    }
bitcoin-retargets = empieza un nuevo periodo de dificultad, al { $percent } % de la dificultad inicial
bitcoin-keeps-first = conserva su bloque { $height }, porque un rival con el mismo trabajo llegó después
bitcoin-reorganizes = { $count ->
        [one] descarta { $count } bloque por otra rama, a la altura { $height } (transacciones devueltas a la mempool: { $returned })
       *[other] descarta { $count } bloques por otra rama, a la altura { $height } (transacciones devueltas a la mempool: { $returned })
    }
bitcoin-downloads = { $count ->
        [one] pide a { $peer } { $count } bloque que le falta
       *[other] pide a { $peer } { $count } bloques que le faltan
    }
bitcoin-connected = vuelve a estar conectado con { $peer }
bitcoin-disconnected = pierde su conexión con { $peer }
bitcoin-disk-full = se apaga porque su disco está lleno
bitcoin-spends-reward = gasta su recompensa del bloque { $height }, que ya está madura
bitcoin-rejects-conflict = rechaza una transacción porque ya ha visto gastada la moneda de Alice
bitcoin-receives-payment = recibe el pago de Alice de 0,5 BTC
bitcoin-spends-again = difunde una transacción que le envía su moneda a ella misma
bitcoin-ships = { $count ->
        [one] envía la mercancía tras { $count } confirmación
       *[other] envía la mercancía tras { $count } confirmaciones
    }
bitcoin-payment-undone = { $count ->
        [one] ve cómo el pago sale de su cadena tras { $count } confirmación
       *[other] ve cómo el pago sale de su cadena tras { $count } confirmaciones
    }
bitcoin-withholds = mantiene en privado el bloque { $height }
bitcoin-reveals = { $count ->
        [one] publica { $count } bloque privado, hasta la altura { $height }
       *[other] publica { $count } bloques privados, hasta la altura { $height }
    }
bitcoin-abandons = abandona su cadena privada
bitcoin-warning-no-miners = Todos los mineros honestos tienen una tasa de hash de 0, así que ninguno encontrará un bloque.
bitcoin-warning-no-attack = attacker_share no tiene efecto porque Alice no mina. Elige una estrategia con attack.
bitcoin-warning-no-share = Alice no encontrará bloques porque attacker_share es 0.
bitcoin-warning-gamma = gamma solo se aplica a la minería egoísta.
bitcoin-warning-honest-peers = honest_peers solo se aplica a un eclipse.
bitcoin-warning-give-up = give_up solo se aplica a un doble gasto o a un eclipse.
bitcoin-warning-delay = El retardo de propagación es al menos tan largo como el intervalo de bloque, así que la mayoría de las alturas tendrá una bifurcación.
invariant-payment-final = firmeza de los pagos
invariant-spent-once = un gasto por moneda
invariant-most-work = regla del mayor trabajo
invariant-first-seen = regla del primero visto
breach-bitcoin-work = { $node } sigue una cadena de altura { $height }, aunque ha verificado una de altura { $other } cuyos bloques fueron más difíciles de minar y suman más trabajo
breach-bitcoin-tie = { $node } cambia a un bloque rival { $height } que llegó después y no tiene más trabajo
breach-bitcoin-spend = el bloque { $height } de { $node } gasta una moneda gastada, inexistente o inmadura
breach-bitcoin-defrauded = la tienda envió la mercancía por el pago del bloque { $height } (confirmaciones: { $count }). Después cambió a una rama con más trabajo, que se bifurca tras el bloque { $fork } y devuelve la misma moneda a Alice
    .detail = La tienda ha enviado la mercancía, pero su cadena ahora devuelve la moneda a Alice.
breach-bitcoin-undone = la tienda envió la mercancía por el pago del bloque { $height } (confirmaciones: { $count }). Su cadena ahora deja esa rama tras el bloque { $fork } y no contiene el pago
    .detail = La tienda ha enviado la mercancía, pero el pago ya no está en su cadena.
breach-bitcoin-unconfirmed = la tienda envió la mercancía sin esperar una confirmación, y después un bloque devolvió la misma moneda a Alice

scene-bitcoin-percent = { $percent } %
scene-bitcoin-miner = Minero
scene-bitcoin-shop = Tienda
scene-bitcoin-miners = Mineros
scene-bitcoin-honest-miners = Mineros honestos
scene-bitcoin-attacker = Atacante Alice
scene-bitcoin-eclipsed = Eclipsada
scene-bitcoin-region = Región { $number }
scene-bitcoin-majority = Mayoría
scene-bitcoin-minority = Minoría
scene-bitcoin-half = Una mitad
scene-bitcoin-share = { $percent } % de la tasa de hash
scene-bitcoin-at = bloque { $height }
scene-bitcoin-found = halló el { $height }
scene-bitcoin-verifying = verifica, bloque { $height }
scene-bitcoin-switched = ha cambiado
scene-bitcoin-catching-up = se actualiza
scene-bitcoin-stopped = detenido
scene-bitcoin-unconfirmed = sin confirmar
scene-bitcoin-waiting = { $count } de { $needed }, esperando
scene-bitcoin-shipped = pedido enviado
scene-bitcoin-shipped-unconfirmed = enviado, sin confirmar
scene-bitcoin-defrauded = sin cobrar, ya enviado
scene-bitcoin-refused = no enviado
scene-bitcoin-has-paid = ha pagado
scene-bitcoin-spent-twice = gastó dos veces
scene-bitcoin-has-both = conserva la moneda
scene-bitcoin-eclipsing = engaña a s1
scene-bitcoin-hiding = oculta { $count }
scene-bitcoin-mining-secretly = mina a solas
scene-bitcoin-only-peer = único par de la tienda
scene-bitcoin-pace = Minutos por bloque
    .period = { $who } es { $what } { $place }.
scene-bitcoin-agreeing = Nodos al día
scene-bitcoin-stale-blocks = Bloques obsoletos
scene-bitcoin-hash-rate = Tasa de hash
scene-bitcoin-difficulty = Dificultad
scene-bitcoin-revenue = Ganancia de Alice
scene-bitcoin-attacker-share = Potencia de Alice
scene-bitcoin-honest-lost = Bloques anulados
scene-bitcoin-confirmations = Confirmaciones
scene-bitcoin-loss = Pérdida de la tienda
scene-bitcoin-lead = Ventaja de Alice
scene-bitcoin-tree = Árbol de bloques
    .number = lo que eleva a { $number } las confirmaciones del pago
scene-bitcoin-tree-key = altura y minero de cada bloque
scene-bitcoin-legend-tip = último bloque de un nodo
scene-bitcoin-legend-followed = en la cadena de un nodo
scene-bitcoin-legend-stale = obsoleto
scene-bitcoin-legend-private = privado
scene-bitcoin-shared = Historia común
scene-bitcoin-tip-of-all = Todos coinciden
scene-bitcoin-tip-of = La siguen { $nodes }
scene-bitcoin-tip-of-many = { $count ->
        [one] La sigue { $count } nodo
       *[other] La siguen { $count } nodos
    }
scene-bitcoin-mining-here = La amplía el { $percent } % de la tasa de hash.
scene-bitcoin-stale = Obsoleto
scene-bitcoin-stale-branch = { $count ->
        [one] { $count } bloque obsoleto
       *[other] { $count } bloques obsoletos
    }
scene-bitcoin-payment-waits = El pago espera en la mempool.
scene-bitcoin-no-reward = { $node } no cobra recompensa.
scene-bitcoin-private = Cadena privada de Alice
scene-bitcoin-ahead = { $count ->
        [one] Lleva { $count } bloque de ventaja.
       *[other] Lleva { $count } bloques de ventaja.
    }
scene-bitcoin-behind = { $count ->
        [one] Va { $count } bloque por detrás.
       *[other] Va { $count } bloques por detrás.
    }
scene-bitcoin-level = Está empatada con la cadena pública.
scene-bitcoin-payment = Alice paga a la tienda
scene-bitcoin-payment-key = Los números de abajo cuentan sus confirmaciones.
    .spoken = { "" }
scene-bitcoin-payment-was-here = El pago se ha deshecho
scene-bitcoin-payment-lost = Las confirmaciones de abajo ya no valen, y la moneda volvió a Alice.
    .spoken = Sus confirmaciones ya no valen, y la moneda volvió a Alice.
scene-bitcoin-payment-returned = Las confirmaciones de abajo ya no valen, y ha vuelto a la mempool.
    .spoken = Sus confirmaciones ya no valen, y ha vuelto a la mempool.
scene-bitcoin-conflict = Alice se envía la misma moneda
scene-bitcoin-conflict-private = Ningún otro nodo conoce este bloque.
scene-bitcoin-conflict-unseen = La cadena de la tienda no tiene este bloque.
scene-bitcoin-conflict-confirmed = { $count ->
        [one] Esa transacción tiene { $count } confirmación.
       *[other] Esa transacción tiene { $count } confirmaciones.
    }
scene-bitcoin-reorganization = Reorganización
scene-bitcoin-switch = { $count ->
        [one] { $count } bloque descartado por { $nodes }.
       *[other] { $count } bloques descartados por { $nodes }.
    }
scene-bitcoin-switch-many = { $count ->
        [one] { $nodes } nodos descartaron { $count } bloque.
       *[other] { $nodes } nodos descartaron { $count } bloques.
    }
scene-bitcoin-split-branch = Una partición causó la bifurcación
scene-bitcoin-split-branch-why = Ningún lado veía los bloques del otro.
scene-bitcoin-eclipsed-branch = La tienda solo veía a Alice
scene-bitcoin-eclipsed-branch-why = Ella le ocultó la cadena real.
scene-bitcoin-revealed = { $count ->
        [one] Alice publica { $count } bloque oculto
       *[other] Alice publica { $count } bloques ocultos
    }
scene-bitcoin-revealed-rival = Esperó a que un minero honesto hallara un rival.
scene-bitcoin-revealed-luck = Con el { $percent } % de la tasa de hash, se adelantó por suerte.
scene-bitcoin-periods-key = la dificultad cambia cada { $count } bloques
scene-bitcoin-retarget = Dificultad ajustada
    .marker = El último ajuste de la dificultad fue en este momento: { $place }.
scene-bitcoin-day = día { $day }
scene-bitcoin-period = { $count ->
        [one] { $percent } %, cambia en { $count } bloque
       *[other] { $percent } %, cambia en { $count } bloques
    }
scene-bitcoin-legend-hash-rate = parte de la tasa de hash inicial
scene-bitcoin-legend-period = periodo de dificultad
