series-term = Mandato
series-committed = Entradas comprometidas
series-snapshots = Snapshots instalados
action-transfer-leadership = Traspasar el liderazgo

election = elección
lease = lease
committed = comprometido
entries = entradas
voted-for = votó por
leader = líder
configuration = configuración
votes = votos
snapshot-up-to = snapshot hasta
on-disk-up-to = en disco hasta
entries-given-up = entradas descartadas
followers = seguidores

role-follower = Seguidor
role-candidate = Candidato
role-leader = Líder
raft-stands = se presenta a la elección en el mandato { $term }: no oyó a ningún líder durante su timeout de elección
raft-leads = lidera el mandato { $term } con { $votes ->
    [one] { $votes } voto
   *[other] { $votes } votos
 }
raft-stepped-down = deja de liderar: vio el mandato { $term }
raft-quorum-lost = deja de liderar el mandato { $term }: no oyó a una mayoría durante un timeout de elección
raft-refuses-old = negó su voto a { $candidate } en el mandato { $term }: ya está en el mandato { $now }
raft-refuses-leads = negó su voto a { $candidate } en el mandato { $term }: lidera el mandato { $now }
raft-refuses-voted = negó su voto a { $candidate } en el mandato { $term }: ya votó por { $other }
raft-refuses-log = negó su voto a { $candidate } en el mandato { $term }: el log de { $candidate } termina en { $last }, el suyo en { $mine }
raft-truncates = descarta { $count ->
    [one] { $count } entrada
   *[other] { $count } entradas
 } sin comprometer que { $leader } no tiene
invariant-durability = durabilidad en una mayoría
invariant-leader-append-only = el líder solo añade
invariant-applied-once = ejecución exactamente una vez
invariant-one-holder = exclusión mutua
invariant-configurations-intersect = mayorías que se cruzan
role-pre-candidate = Precandidato
role-observer = Sin voto
raft-asks = pregunta si lo elegirían en el mandato { $term }: no oyó a ningún líder durante su timeout de elección
raft-refuses-hears = ignoró la petición de { $candidate } para el mandato { $term }: oye a { $leader }
raft-snapshot = guarda su estado hasta la entrada { $index } y descarta el log anterior
raft-installs = toma el estado de { $leader } hasta la entrada { $index }: va demasiado atrás para recibir entradas
raft-adds = admite a { $server } como votante
raft-removes = quita a { $server } de los votantes
raft-lost = vuelve a enviar a { $server } lo que este había confirmado y ya no tiene
raft-left = deja de liderar el mandato { $term }: ya no es votante
breach-log-matching = Dos logs tienen una entrada { $index } del mandato { $term } y difieren ahí o antes.
breach-append-only = { $leader } cambió su propio log mientras lideraba el mandato { $term }.
breach-election-safety = { $a } y { $b } lideran a la vez el mandato { $term }.
breach-leader-completeness = { $leader } lidera el mandato { $term } sin la entrada { $index }, que ya estaba comprometida.
breach-state-machine = { $server } tiene como comprometida otra entrada { $index } que un servidor anterior.
breach-applied-twice = La operación { $number } de { $client } tuvo efecto dos veces, como entrada { $first } y como entrada { $second }.
breach-durability = La entrada { $index } se confirmó y solo está en { $copies ->
    [one] { $copies } disco, que no es
   *[other] { $copies } discos, que no son
 } mayoría.
breach-stale-read = { $server } respondió a una lectura de la clave { $key } con su estado tras la entrada { $index }, y la entrada { $missed } se había confirmado antes de que llegara la lectura.
breach-configurations = { $a } y { $b } tienen configuraciones cuyas mayorías pueden no cruzarse.
raft-refuses-lease = ignoró la petición de { $candidate } para el mandato { $term }: el último líder aún puede tener un lease vigente

scene-raft-leaders = Líderes
scene-raft-highest-term = Mandato más alto
scene-raft-in-contact = El líder alcanza
scene-raft-majority = mayoría: { $needed } de { $voters }
scene-raft-no-majority = sin mayoría: { $up } activos, se necesitan { $needed }
scene-raft-leader = líder, mandato { $term }
scene-raft-stale-leader = líder obsoleto, mandato { $term }
scene-raft-stepped-down = renunció, mandato { $term }
scene-raft-no-quorum = sin quórum
scene-raft-handing-over = cede a { $node }
scene-raft-candidate = candidato, mandato { $term }
scene-raft-pre-candidate = precandidato
scene-raft-follower = seguidor, mandato { $term }
scene-raft-removed = retirado
scene-raft-non-voter = sin voto
scene-raft-voted = votó por { $node }
scene-raft-rejects = rechaza a { $node }
scene-raft-no-heartbeat = sin heartbeat
scene-raft-vote = voto
scene-raft-voters = Votantes
scene-raft-old-voters = Votantes anteriores
scene-raft-stale-read = lectura obsoleta
scene-raft-stale-value = obsoleto: { $key } = { $value }
scene-raft-log-subtitle = número y color indican el mandato
scene-raft-index = Índice
scene-raft-term = mand. { $term }
scene-raft-commit-index = Índice de commit { $index }
scene-raft-snapshot = snapshot
scene-raft-missing =
    { $count ->
        [one] falta { $count } entrada
       *[other] faltan { $count } entradas
    }
scene-raft-overwritten = { $write } sobrescrito
scene-raft-truncated = { $count } truncadas
scene-raft-votes = votos: { $votes }, necesita { $needed }
scene-raft-diverged = log divergente
scene-raft-acks-lost = acks perdidos
scene-raft-copies = { $write } está en { $copies } de { $total } servidores
scene-raft-no-live-copy = ningún servidor activo tiene { $write }
scene-raft-conflict = no está en el log de { $node }
scene-raft-stalled = a la espera de una mayoría
scene-raft-legend-missing = Falta
scene-raft-legend-truncated = Truncada
