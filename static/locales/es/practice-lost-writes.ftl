# $last is the last write in the promoted follower's log, and $lastacked is the last acknowledged write.
# $writes is a list of $count writes.

practice-lost-writes-title = ¿Qué escrituras confirmadas se pierden?
practice-lost-writes-task = El líder { $leader } se ha caído y un operador promueve a { $successor }. Más tarde, { $leader } vuelve como seguidor. Cada letra de los logs es una escritura. Elige las escrituras confirmadas que se pierden en este failover, si las hay.
practice-lost-writes-assumption-asynchronous = La replicación es asíncrona. No hay mensajes en tránsito, y { $successor } toma el relevo con el log que tiene.
practice-lost-writes-assumption-semi-synchronous = La replicación es semisíncrona: el líder espera a un seguidor, pero solo hasta un timeout. No hay mensajes en tránsito, y { $successor } toma el relevo con el log que tiene.
practice-lost-writes-assumption-synchronous = La replicación es síncrona: el líder espera a { $confirmations ->
    [one] un seguidor
   *[other] { $confirmations } seguidores
}. No hay mensajes en tránsito, y { $successor } toma el relevo con el log que tiene.
practice-lost-writes-field = Escrituras perdidas

## The picture and the tables

practice-lost-writes-logs = Logs tras la caída
practice-lost-writes-acks = Confirmaciones a los clientes
practice-lost-writes-server = Servidor
practice-lost-writes-role = Rol
practice-lost-writes-log = Log
practice-lost-writes-write = Escritura
practice-lost-writes-position = Posición
practice-lost-writes-acked = Confirmada
practice-lost-writes-unacked = no
practice-lost-writes-role-leader = líder caído
practice-lost-writes-role-successor = promovido
practice-lost-writes-role-follower = seguidor
practice-lost-writes-legend-acked = El cliente recibió «OK»
practice-lost-writes-legend-discarded = Descartada
practice-lost-writes-some-callout = Con confirmación, pero no en { $successor }
practice-lost-writes-none-callout = Lo descartado nunca se confirmó

## Feedback

practice-lost-writes-some = { $count ->
    [one] Se pierde la escritura { $writes }.
   *[other] Se pierden las escrituras { $writes }.
}
practice-lost-writes-some-reason = El log de { $successor } termina con la escritura { $last }, pero { $leader } confirmó todas hasta la { $lastacked }. Todos los servidores adoptan el log del nuevo líder, así que { $count ->
    [one] se pierde la escritura { $writes }.
   *[other] se pierden las escrituras { $writes }.
}
practice-lost-writes-none = No se pierde ninguna escritura confirmada.
practice-lost-writes-none-reason = La última escritura confirmada es la { $lastacked }, y { $successor } tiene todas hasta la { $last }. El failover solo descarta { $count ->
    [one] la escritura { $writes }, que nunca se confirmó.
   *[other] las escrituras { $writes }, que nunca se confirmaron.
}
practice-lost-writes-rule = Una escritura cuenta como perdida si se confirmó y le falta al nuevo líder
practice-lost-writes-check-discarded = ¿Qué escrituras le faltan al nuevo líder?
practice-lost-writes-check-discarded-text = { $count ->
    [one] A { $successor } le falta la escritura { $writes }. Todo servidor que la tenga la descarta al empezar a seguir a { $successor }.
   *[other] A { $successor } le faltan las escrituras { $writes }. Todo servidor que las tenga las descarta al empezar a seguir a { $successor }.
}
practice-lost-writes-check-lost = ¿Cuáles de ellas se confirmaron?
practice-lost-writes-check-lost-text = { $count ->
    [one] Al cliente se le dijo que la escritura { $writes } había tenido éxito.
   *[other] A los clientes se les dijo que las escrituras { $writes } habían tenido éxito.
}
practice-lost-writes-check-kept = ¿Cuáles de ellas se confirmaron?
practice-lost-writes-check-kept-text = Ninguna, porque las confirmaciones terminan con la escritura { $lastacked }.
practice-lost-writes-check-unacked = ¿Y las escrituras sin confirmar?
practice-lost-writes-check-unacked-text = { $count ->
    [one] La escritura { $writes } desaparece, pero a su cliente nunca se le dijo que había tenido éxito.
   *[other] Las escrituras { $writes } desaparecen, pero a sus clientes nunca se les dijo que habían tenido éxito.
}
practice-lost-writes-check-cause = ¿Por qué pudo ocurrir?
practice-lost-writes-cause-asynchronous = Con replicación asíncrona, { $leader } confirma una escritura sin esperar a ningún seguidor.
practice-lost-writes-cause-semi-synchronous = { $leader } espera como mucho a un seguidor, y a ninguno tras un timeout. Por eso, una confirmación no significa que { $successor } tenga la escritura.
practice-lost-writes-cause-synchronous = { $leader } esperó a { $confirmations ->
    [one] un seguidor
   *[other] { $confirmations } seguidores
}, pero no a { $successor }. Si se hubiera promovido al seguidor con el log más largo, no se habría perdido ninguna escritura confirmada.

## Mistakes

practice-lost-writes-common-mistake = Error frecuente: contar escrituras descartadas que nunca se confirmaron.
practice-lost-writes-mistake-unacked = Has contado todas las escrituras descartadas, estuvieran confirmadas o no.
practice-lost-writes-mistake-copy = Has supuesto que basta con que algún seguidor tenga la escritura, pero solo cuenta el log del nuevo líder.
practice-lost-writes-run-notes = { $leader } se ha caído y el operador está a punto de promover a { $successor }. Reproduce la ejecución para ver qué escrituras descartan los demás servidores.
