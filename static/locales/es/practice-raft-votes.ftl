practice-raft-votes-title = ¿Concedes este voto?
practice-raft-votes-task = Eres el servidor de Raft { $voter }, y acaba de llegar un RequestVote de { $candidate }. Decide, e indica tu motivo.
practice-raft-votes-assumption = Es Raft estándar, sin PreVote ni leader stickiness.
practice-raft-votes-vote = Voto
practice-raft-votes-grant = Conceder
practice-raft-votes-deny = Denegar
practice-raft-votes-reason = Motivo
practice-raft-votes-reason-hint = Elige un campo que te haga denegar el voto. Si lo concedes, elige el campo que decide la comparación de los logs.
practice-raft-votes-new-term = Nuevo mandato
practice-raft-votes-new-term-hint = ¿Cuál es tu mandato después de procesar la petición?

## The picture and the tables

practice-raft-votes-cluster = Clúster
practice-raft-votes-majority = la mayoría es 2 de 3
practice-raft-votes-board = Mandato, voto y log
practice-raft-votes-cells = cada celda es una entrada, y su número es el mandato de la entrada
practice-raft-votes-cells-short = El número de cada entrada es su mandato.
practice-raft-votes-from = de { $candidate } para ti
practice-raft-votes-you = Tú
practice-raft-votes-you-named = Tú ({ $voter })
practice-raft-votes-log-of = Log de { $server }
practice-raft-votes-index = Índice
practice-raft-votes-hidden = Oculto hasta que respondas
practice-raft-votes-nobody = nadie
practice-raft-votes-role = { $role ->
    [you] tú
    [crashed] caído
   *[candidate] candidato
}
practice-raft-votes-state = { $role ->
    [crashed] caído
    [candidate] candidato, mandato { $term }
   *[follower] seguidor, mandato { $term }
}
practice-raft-votes-new-state = ahora en mandato { $term }
practice-raft-votes-reply = { $vote ->
    [grant] Respuesta correcta: voto concedido, mandato { $term }
   *[deny] Respuesta correcta: voto denegado, mandato { $term }
}
practice-raft-votes-field = Campo
practice-raft-votes-value = Valor
practice-raft-votes-own-state = Tu estado
practice-raft-votes-log-terms = Mandatos de las entradas de tu log, desde el índice 1

## The three checks

practice-raft-votes-must-grant = Tienes que conceder este voto.
practice-raft-votes-must-deny = Tienes que denegar este voto.
practice-raft-votes-rule = Concede un voto solo si se cumplen las tres condiciones
practice-raft-votes-check-term = ¿Es el mandato de { $candidate } al menos tan alto como el tuyo?
practice-raft-votes-term-lower = { $term } es menor que { $ownterm }, así que sigues en el mandato { $ownterm }.
practice-raft-votes-term-equal = Los dos están en el mandato { $term }.
practice-raft-votes-term-higher = { $term } es mayor que { $ownterm }, así que pasas al mandato { $term }, concedas o no el voto.
practice-raft-votes-check-vote = ¿Puedes votar todavía a { $candidate } en el mandato { $term }?
practice-raft-votes-vote-past = Esto no importa, porque ya has dejado el mandato { $term }.
practice-raft-votes-vote-given = Ya has votado a { $ownvote } en el mandato { $term }.
practice-raft-votes-vote-free = No has votado en el mandato { $term }.
practice-raft-votes-vote-expired = Tu voto a { $ownvote } solo valía en el mandato { $ownterm }.
practice-raft-votes-check-log = ¿Está el log de { $candidate } al menos tan actualizado como el tuyo?
practice-raft-votes-log-later = Compara primero los mandatos de las últimas entradas. El de { $candidate } es { $last } y el tuyo es { $ownlast }, así que su log está más actualizado.
practice-raft-votes-log-earlier = Compara primero los mandatos de las últimas entradas. El de { $candidate } es { $last } y el tuyo es { $ownlast }, así que tu log está más actualizado.
practice-raft-votes-log-longer = Ambos logs terminan en el mandato { $last }, así que decide la longitud. { $candidate } tiene { $length } entradas, y tú tienes { $ownlength }.
practice-raft-votes-log-equal = Ambos logs terminan en el mandato { $last } y tienen { $length } entradas, así que están igual de actualizados.
practice-raft-votes-log-shorter = Ambos logs terminan en el mandato { $last }, así que decide la longitud. { $candidate } solo tiene { $length } entradas, y tú tienes { $ownlength }.

## The deciding check, as a reason and as a callout

practice-raft-votes-term-lower-reason = La petición es para el mandato { $term }, pero tú ya estás en el mandato { $ownterm }. Tu respuesta informa a { $candidate } del mandato más reciente.
practice-raft-votes-term-lower-callout = Estás en un mandato posterior
practice-raft-votes-vote-given-reason = Ya has votado a { $ownvote } en el mandato { $term }. Un servidor tiene un solo voto por mandato, para que dos candidatos no puedan lograr la mayoría.
practice-raft-votes-vote-given-callout = Ya has votado en este mandato
practice-raft-votes-log-later-reason = El log de { $candidate } termina en el mandato { $last } y el tuyo en el { $ownlast }. Gana el mandato posterior, aunque { $candidate } tenga { $length } entradas y tú { $ownlength }.
practice-raft-votes-log-later-callout = Tu log termina en un mandato anterior
practice-raft-votes-log-earlier-reason = Tu log termina en el mandato { $ownlast } y el de { $candidate } en el { $last }. Gana el mandato posterior, aunque { $candidate } tenga { $length } entradas y tú { $ownlength }.
practice-raft-votes-log-earlier-callout = Tu log termina en un mandato posterior
practice-raft-votes-log-longer-reason = Ambos logs terminan en el mandato { $last }, y el de { $candidate } es más largo, con { $length } entradas frente a tus { $ownlength }.
practice-raft-votes-log-longer-callout = Mismo último mandato, y tu log es más corto
practice-raft-votes-log-equal-reason = Ambos logs terminan en el mandato { $last }, así que decide lastLogIndex. Los dos tienen { $length } entradas, y basta con un empate.
practice-raft-votes-log-equal-callout = Mismo último mandato y misma longitud
practice-raft-votes-log-shorter-reason = Ambos logs terminan en el mandato { $last }, pero { $candidate } solo tiene { $length } entradas frente a tus { $ownlength }. Puede faltarle una entrada confirmada.
practice-raft-votes-log-shorter-callout = Mismo último mandato, y tu log es más largo

## Mistakes

practice-raft-votes-common-mistake = Error frecuente: preferir el log más largo sin comparar los últimos mandatos.
practice-raft-votes-mistake-length = Comparaste los logs por su longitud, que solo importa si terminan en el mismo mandato.
practice-raft-votes-mistake-old-vote = Contaste un voto de un mandato anterior.
practice-raft-votes-mistake-twice = Votaste dos veces en un mismo mandato.
practice-raft-votes-mistake-term = No adoptaste el mandato más alto del candidato.
practice-raft-votes-harm = Si concedieras este voto, { $candidate } sería el líder sin tener la entrada confirmada { $index }.
practice-raft-votes-run-notes = El RequestVote de { $candidate } para el mandato { $term } está a punto de llegar a { $voter }. Reproduce la ejecución, o avanza al siguiente evento, para ver la respuesta.
