## The waits and decisions of a Raft group

why-raft-no-majority = { $have ->
    [0] Ningún votante está en marcha, y la mayoría es { $need } de { $voters }.
    [one] Solo 1 de los { $voters } votantes está en marcha y conectado, y la mayoría es { $need }.
   *[other] Solo { $have } de los { $voters } votantes están en marcha y conectados, y la mayoría es { $need }.
 }
    .badge = alcanza { $have }, necesita { $need }
    .rule = Raft necesita una mayoría para elegir un líder y para confirmar una entrada, así que espera en vez de arriesgarse a tener dos historiales.
why-raft-no-disks = { $leader } sigue siendo el líder, pero el disco funciona en { $have } de los { $voters } votantes, y un commit necesita { $need }.
    .rule = Un servidor solo confirma una entrada cuando está en disco. Los heartbeats no usan el disco, así que continúan.
why-raft-no-disks-to-vote = El disco funciona en { $have } de los { $voters } votantes, y una elección necesita { $need } votos.
    .rule = Un servidor guarda su voto en disco antes de responder, para no votar dos veces tras una caída.
why-raft-silent-leader = Los seguidores esperan noticias de { $awaited }: { $elapsed } de { $limit }.
    .past = Los seguidores esperaron a sus timeouts de elección, porque { $awaited } había dejado de responder.
    .rule = No distinguen un líder caído de uno lento. El primero al que le vence su timeout aleatorio inicia una elección.
why-raft-no-leader = Ningún servidor es el líder, y el próximo timeout de elección vence en { $left }.
    .past = Los servidores no tenían líder y esperaron a que venciera un timeout de elección.
    .rule = Cada servidor elige un timeout aleatorio, de modo que uno suele pedir los votos antes que los demás.
why-raft-unnoticed = Los seguidores aún no han notado que su líder ya no está.
    .rule = Solo inician una elección cuando el detector de fallos da al líder por inaccesible.
why-raft-votes = { $node } espera votos en el mandato { $term }: tiene { $have } de los { $need } que necesita.
    .badge = { $have } de { $need } votos
    .rule = Cada servidor vota una vez por mandato, y solo a un candidato cuyo log esté al menos tan actualizado como el suyo.
why-raft-late-votes = Con la sincronización a disco, la ida y vuelta a una mayoría tarda { $trip }, más que el timeout de elección mínimo de { $timeout }.
    .rule = Un candidato cuyo timeout vence antes de que lleguen los votos empieza de nuevo, así que el timeout de elección debe superar con holgura la ida y vuelta.
why-raft-rare-heartbeats = Un líder solo envía un heartbeat cada { $interval }, pero un timeout de elección puede vencer a los { $timeout }.
    .rule = Un seguidor que no oye nada entre dos heartbeats sospecha del líder sano e inicia una elección innecesaria.
why-raft-deaf-leader = { $node } aún envía heartbeats, pero solo oye a { $have } de los { $voters } votantes, contándose a sí mismo.
    .badge = alcanza { $have }, necesita { $need }
    .rule = { $check ->
        [on] No puede confirmar nada, y sus heartbeats impiden una elección hasta que CheckQuorum lo hace renunciar.
       *[off] No puede confirmar nada, y sus heartbeats impiden una elección. Sin CheckQuorum, nunca renuncia.
    }
why-raft-cut-off-leader = { $node } aún actúa como líder del mandato { $term }, pero solo alcanza a { $have } de los { $voters } votantes, contándose a sí mismo.
    .badge = alcanza { $have }, necesita { $need }
    .rule = { $check ->
        [on] Sin mayoría no puede confirmar nada. CheckQuorum lo hace renunciar tras un timeout de elección.
       *[off] Sin mayoría no puede confirmar nada, así que sus clientes esperan. Solo renuncia al ver un mandato más reciente.
    }
why-raft-lone-candidate = { $candidate } no oye a { $leader } e inicia una elección tras otra. Ya va por el mandato { $term }.
    .rule = { $leader } no lo necesita, porque { $have } de { $voters } son mayoría. Pero un servidor que vea ese mandato más alto hará renunciar al líder.
why-raft-minority-missing = { $leader } confirma entradas sin { $awaited }, porque { $have } de los { $voters } votantes son mayoría.
    .rule = Una entrada se confirma cuando { $need } votantes la tienen en disco. Los demás se ponen al día después con el log del líder.
why-raft-leader-without-disk = { $leader } no puede guardar su propio log, pero confirma entradas porque { $have } seguidores sí pueden.
    .rule = Una entrada se confirma cuando { $need } cualesquiera de los { $voters } votantes la tienen en disco. El líder no tiene que ser uno de ellos.
why-raft-slow-follower = { $leader } no espera a { $awaited }, porque { $have } votantes más rápidos son mayoría.
    .rule = Una entrada se confirma en cuanto los { $need } más rápidos de los { $voters } votantes la tienen en disco.
why-raft-slow-leader = { $node } va lento, pero sigue siendo el líder mientras sus heartbeats lleguen a tiempo.
    .rule = Raft solo sustituye a un líder que calla. Toda escritura pasa por el líder, así que él marca el ritmo.
why-raft-byzantine = { $node } { $node-count ->
    [one] se ejecuta como dos copias que pueden votar y confirmar cosas distintas.
   *[other] se ejecutan cada uno como dos copias que pueden votar y confirmar cosas distintas.
 }
    .rule = Raft confía en todos los servidores. Dos mayorías pueden compartir un solo votante, así que uno bizantino basta para romper sus garantías.

why-raft-stands =
    .rule = Un servidor que no sabe de ningún líder durante su timeout de elección pasa a ser candidato y se vota a sí mismo.
why-raft-asks =
    .rule = Con pre-vote, un servidor solo incrementa su mandato si una mayoría votaría por él.
why-raft-quorum-lost =
    .rule = Con CheckQuorum, un líder que no oye a una mayoría renuncia, para que sus clientes busquen otro.
why-raft-leads =
    .rule = Un candidato gana con los votos de una mayoría. Cada servidor vota una vez por mandato, así que cada mandato tiene como mucho un líder.
    .phase = Elección
why-raft-stepped-down =
    .rule = Un mandato más alto significa que ha habido otra elección, así que el líder que lo ve pasa a ser seguidor.
why-raft-refuses-log =
    .rule = Un servidor solo vota por un log al menos tan actualizado como el suyo, así que un líder nuevo tiene todas las entradas confirmadas.
why-raft-refuses-log-term =
    .rule = Los logs se comparan primero por el mandato de su última entrada, y por su longitud solo si ese mandato coincide.
why-raft-refuses-hears =
    .rule = Un servidor que acaba de saber de un líder ignora a los candidatos, para que uno solo no pueda perturbar a los demás.
why-raft-truncates =
    .rule = Prevalece el log del líder. Un seguidor sustituye las entradas que lo contradicen.
why-raft-installs =
    .rule = Si el líder ya no tiene las entradas que le faltan a un seguidor, le envía su snapshot.
why-raft-lost =
    .rule = El líder retrocede hasta la última entrada en la que ambos logs coinciden y reenvía todo lo posterior.
