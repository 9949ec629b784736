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
raft-stands = inicia una elección para el mandato { $term } porque venció su timeout de elección
raft-leads = se convierte en líder del mandato { $term } con { $votes ->
    [one] { $votes } voto
   *[other] { $votes } votos
 }
raft-stepped-down = deja de ser líder porque ha visto un mandato más reciente, el { $term }
raft-quorum-lost = deja de ser líder en el mandato { $term } porque no recibió respuesta de una mayoría dentro del timeout de elección
raft-refuses-old = niega su voto a { $candidate } para el mandato { $term } porque ya está en el mandato { $now }
raft-refuses-leads = niega su voto a { $candidate } para el mandato { $term } porque ya es el líder del mandato { $now }
raft-refuses-voted = niega su voto a { $candidate } para el mandato { $term } porque ya votó por { $other }
raft-refuses-log = niega su voto a { $candidate } para el mandato { $term } porque el log de { $candidate } (última entrada: { $last }) está menos actualizado que el suyo (última entrada: { $mine })
raft-refuses-log-term = niega su voto a { $candidate } para el mandato { $term } porque el log de { $candidate } termina en el mandato { $last } y el suyo en el mandato { $mine }
raft-truncates = descarta { $count ->
    [one] { $count } entrada
   *[other] { $count } entradas
 } sin commit que { $leader } no tiene
invariant-durability = durabilidad en una mayoría
invariant-leader-append-only = log del líder append-only
invariant-applied-once = ejecución exactamente una vez
invariant-one-holder = exclusión mutua
invariant-configurations-intersect = intersección de quórums
invariant-election-safety = seguridad de la elección
invariant-log-matching = coincidencia de logs
invariant-leader-completeness = completitud del líder
invariant-state-machine-safety = seguridad de la máquina de estados
role-pre-candidate = Precandidato
role-observer = Sin voto
raft-asks = inicia un pre-vote para el mandato { $term } porque venció su timeout de elección
raft-refuses-hears = ignora la solicitud de voto de { $candidate } para el mandato { $term } porque sigue recibiendo heartbeats de { $leader }
raft-snapshot = crea un snapshot hasta la entrada { $index } y compacta su log
raft-installs = instala el snapshot de { $leader } hasta la entrada { $index } porque las entradas que necesita ya se compactaron
raft-no-op-for-read = añade un no-op, porque debe confirmar una entrada en el mandato { $term } antes de responder a una lectura
raft-no-op-for-change = añade un no-op, porque debe confirmar una entrada en el mandato { $term } antes de cambiar los miembros
raft-adds = añade a { $server } como votante
raft-removes = quita a { $server } de los votantes
raft-lost = reenvía entradas que { $server } había confirmado pero luego perdió
raft-left = deja de ser líder en el mandato { $term } porque ya no es votante
breach-log-matching = Dos logs tienen una entrada del mandato { $term } en el índice { $index }, pero difieren en ese índice o en uno anterior.
breach-append-only = { $leader } sobrescribió su propio log mientras era el líder del mandato { $term }.
breach-election-safety = Tanto { $a } como { $b } son líderes del mandato { $term }.
breach-leader-completeness = { $leader } es el líder del mandato { $term }, pero le falta la entrada { $index }, de la que ya se hizo commit.
breach-state-machine = { $server } y otro servidor hicieron commit de entradas distintas en el índice { $index }.
breach-applied-twice = La operación { $number } de { $client } se aplicó dos veces, como entrada { $first } y como entrada { $second }.
breach-durability = La entrada { $index } se confirmó, pero solo está en { $copies ->
    [one] { $copies } disco
   *[other] { $copies } discos
 }, lo que no es una mayoría.
breach-stale-read = { $server } respondió a una lectura de la clave { $key } con su estado en la entrada { $index }, aunque la entrada { $missed } se había confirmado antes de que llegara la lectura.
breach-configurations = { $a } y { $b } usan configuraciones cuyas mayorías podrían no solaparse.
raft-refuses-lease = ignora la solicitud de voto de { $candidate } para el mandato { $term } porque el líder anterior aún podría tener un lease vigente

scene-raft-leaders = Líderes
scene-raft-highest-term = Mandato más alto
scene-raft-in-contact = El líder oye a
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
scene-raft-index = Índice
    .leader = { $who } actúa como líder.
scene-raft-term = mandato { $term }
scene-raft-commit-index = Índice de commit { $index }
    .marker = El índice de commit es { $index }.
scene-raft-snapshot = snapshot
scene-raft-missing =
    { $count ->
        [one] falta { $count } entrada
       *[other] faltan { $count } entradas
    }
    .log = { $who } no tiene { $place }.
scene-raft-overwritten = { $write } sobrescrito
scene-raft-truncated = ha truncado { $count }
scene-raft-votes = votos: { $votes }, necesita { $needed }
scene-raft-diverged = log divergente
    .remark = Su log diverge.
scene-raft-acks-lost = acks perdidos
scene-raft-copies = este { $write } está en { $copies } de { $total } servidores
scene-raft-no-live-copy = ningún servidor activo tiene { $write }
scene-raft-conflict = en { $holder }, no en { $node }
scene-raft-stalled = a la espera de confirmaciones
scene-raft-legend-missing = Falta
scene-raft-legend-truncated = Truncada
    .log = { $who } ha descartado { $place } en su versión anterior.
