practice-quorum-reads-title = ¿Qué devuelve esta lectura con quórum?
practice-quorum-reads-task = Una clave tiene N = { $n } réplicas, con R = { $r } y W = { $w }. Un cliente envía una lectura a todas, que responden como se muestra. ¿Qué respuestas usa el cliente y qué valor devuelve?
practice-quorum-reads-assumption = Una versión más alta es más reciente. La lectura termina en cuanto responde un quórum, sin read repair.
practice-quorum-reads-responders = Respuestas de

practice-quorum-reads-responses = Respuestas
practice-quorum-reads-replica = Réplica
practice-quorum-reads-value = Valor
practice-quorum-reads-version = Versión
practice-quorum-reads-arrival = La respuesta llega tras
practice-quorum-reads-legend-used = { $r } primeras respuestas
practice-quorum-reads-legend-returned = Su versión más alta

practice-quorum-reads-headline = La lectura devuelve { $value }.
practice-quorum-reads-newest-reason = El cliente usa las { $r } primeras respuestas ({ $responders }). Su versión más alta es la { $version }, con el valor { $value }.
practice-quorum-reads-pending-reason = El cliente usa las { $r } primeras respuestas ({ $responders }). Su versión más alta es la { $version }, con el valor { $value }. La versión { $newest } solo ha llegado a { $holders }, { $count ->
    [one] que responde demasiado tarde.
   *[other] que responden demasiado tarde.
}
practice-quorum-reads-stale-reason = El cliente usa las { $r } primeras respuestas ({ $responders }). Su versión más alta es la { $version }, con el valor { $value }. La lectura es obsoleta, porque todas las réplicas con la versión confirmada { $newest } responden demasiado tarde.
practice-quorum-reads-rule = Una lectura devuelve la versión más alta de las R primeras respuestas
practice-quorum-reads-check-first = ¿Qué { $r } respuestas llegan primero?
practice-quorum-reads-first = Las de { $responders }. El cliente las tiene a los { $time } ms e ignora el resto.
practice-quorum-reads-check-version = ¿Cuál de sus versiones es la más alta?
practice-quorum-reads-highest = Tienen las versiones { $versions }, así que la lectura devuelve { $value }. No importa cuántas respuestas coincidan.
practice-quorum-reads-check-stale = ¿Pasa por alto la lectura una escritura confirmada?
practice-quorum-reads-stale = La versión { $newest } ha llegado a un quórum de escritura ({ $holders }). R + W = { $sum } no es mayor que N = { $n }, así que una lectura puede no incluir ninguna de esas réplicas.
practice-quorum-reads-pending = La versión { $newest } solo está en { $count } de las W = { $w } réplicas que necesita, así que su escritura aún no se ha confirmado.
practice-quorum-reads-overlap = R + W = { $sum } es mayor que N = { $n }, así que todo quórum de lectura se solapa con todo quórum de escritura.
practice-quorum-reads-lucky = Esta lectura encuentra la versión más reciente. No está garantizado, porque R + W = { $sum } no es mayor que N = { $n }.

practice-quorum-reads-common-mistake = Error habitual: devolver el valor más frecuente en lugar del que tiene la versión más alta.
practice-quorum-reads-mistake-majority = Has elegido el valor más frecuente en lugar del que tiene la versión más alta.
practice-quorum-reads-mistake-late = Has tomado el valor de una respuesta que llega cuando la lectura ya ha terminado.
practice-quorum-reads-mistake-w = Has esperado W respuestas, pero una lectura espera R.
practice-quorum-reads-run-notes = Las respuestas van de camino a { $client }, que usará las { $r } primeras. Este sistema llama etiqueta al número de versión. Reproduce la ejecución, o avanza al siguiente evento, para verlas llegar.
