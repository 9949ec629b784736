why-crdt-rule = { $mode ->
    [state] Cada réplica responde por su cuenta y envía su estado completo a un par al azar cada { $interval }.
    [delta] Cada réplica responde por su cuenta, y cada { $interval } envía a un par al azar los cambios que le faltan.
   *[operations] Cada réplica responde por su cuenta y envía cada operación a todas las demás.
 }
    .rule = { $type ->
        [pn] El contador guarda aparte las sumas y restas de cada sitio, así que ninguna se pierde ni se cuenta dos veces.
        [g] El contador guarda aparte las sumas de cada sitio, así que ninguna se pierde ni se cuenta dos veces.
        [largest] El contador es un solo entero. Al fusionar dos se toma el máximo, lo que pierde actualizaciones concurrentes.
        [added] El contador es un solo entero. Al fusionar dos se toma la suma, lo que vuelve a contar actualizaciones.
        [last_writer] De las escrituras concurrentes, cada réplica conserva la que tiene la marca de tiempo lógica más alta.
        [multi_value] El registro conserva todos los valores concurrentes, hasta que los reemplaza una escritura que los ha visto.
        [arrival] Gana el último valor en llegar, así que el resultado depende del orden de los mensajes.
        [add_wins] Cada adición tiene una etiqueta única, y un borrado solo afecta a las que ha visto, así que gana una adición concurrente.
        [plain] El conjunto no tiene etiquetas, así que una réplica no sabe si una adición fue anterior o posterior a un borrado.
        [rga] Cada carácter tiene un ID único y sigue a su predecesor, así que las ediciones concurrentes se fusionan igual en todas partes.
       *[index] Las ediciones se refieren a posiciones, y las ediciones concurrentes desplazan esas posiciones.
    }

why-crdt-no-replica = No hay ninguna réplica en marcha.
    .rule = Bastaría una sola réplica para atender lecturas y actualizaciones, porque ninguna petición necesita quórum.
why-crdt-sticky = { $node } no recibe respuesta de { $awaited }, la única réplica que usa.
    .rule = Cualquier réplica podría atenderlo, pero este cliente no hace failover. Las demás siguen atendiendo a sus clientes.
why-crdt-any = Las peticiones que { $node } envía a { $awaited } quedan sin respuesta.
    .rule = El cliente elige una réplica al azar en cada intento. Cualquier otra puede atenderlo, porque no hay quórum.
why-crdt-absent = Las demás réplicas siguen aceptando actualizaciones sin { $awaited }.
    .rule = { $mode ->
        [state] Ninguna actualización necesita quórum. Una réplica que vuelve se pone al día fusionando el estado completo de un par.
        [delta] Ninguna actualización necesita quórum. Cada réplica guarda sus deltas hasta que todos sus pares los confirman.
       *[operations] Ninguna actualización necesita quórum. Cada réplica reenvía sus operaciones hasta que todos sus pares las confirman.
    }
why-crdt-split = { $node } no puede enviar actualizaciones a { $awaited }, pero ambos lados siguen aceptando otras nuevas.
    .rule = { $merge ->
        [crdt] Sus valores divergen por ahora. Las actualizaciones concurrentes se fusionan igual en cualquier orden, así que coinciden al reconectarse.
       *[naive] Sus valores divergen. Este tipo no es un CRDT, así que fusionar las actualizaciones concurrentes puede dar un resultado erróneo.
    }
why-crdt-detour = { $node } no llega a { $awaited }, pero sus actualizaciones viajan a través de otra réplica.
    .rule = Una réplica transmite las actualizaciones que ha fusionado, así que basta cualquier camino entre dos réplicas.
why-crdt-no-detour = { $node } no puede enviar sus operaciones a { $awaited }, y ninguna otra réplica las reenvía.
    .rule = Las operaciones se aplican en orden causal, así que las posteriores que dependen de ellas también tienen que esperar.
why-crdt-no-disk = { $node } no puede escribir en su disco, así que sus respuestas y sus actualizaciones nuevas tienen que esperar.
    .rule = Una réplica solo revela una actualización cuando está en disco. Las demás réplicas no la esperan.
why-crdt-empty-disk = { $node } ha perdido su disco y se ha reiniciado con un estado vacío.
    .rule = { $mode ->
        [state] El estado completo de un par restaura sus datos. Hasta entonces reutiliza ID antiguos, y los pares pueden ignorar sus actualizaciones nuevas.
       *[other] Sus pares no reenvían lo que ya había confirmado. Además reutiliza ID antiguos, así que pueden ignorar sus actualizaciones nuevas.
    }
why-crdt-slow = { $node } va lento, pero eso solo retrasa a sus propios clientes y las actualizaciones que transmite.
    .rule = Ninguna réplica espera a otra antes de responder.

why-crdt-naive = Este tipo no es un CRDT, así que su valor depende de cómo y cuándo llegan las actualizaciones.
    .rule = Las réplicas solo coinciden con certeza en el valor correcto si reordenar o repetir actualizaciones no cambia el resultado.
why-crdt-reused-ids = Una réplica que pierde su disco olvida qué actualizaciones ha hecho y ha visto.
    .rule = Las que solo tenía ella se pierden. Además reutiliza sus ID, así que los pares pueden tomar actualizaciones nuevas por conocidas.
why-crdt-stale = Una réplica responde con su propio estado, al que pueden faltarle las actualizaciones hechas en otras.
    .rule = Con una replicación más rápida hay menos lecturas obsoletas. Solo la coordinación las descarta, o impone un límite como «nunca bajo cero».
why-crdt-below-zero =
    .rule = Cada sitio solo comprueba su propia copia, así que dos sitios pueden llevarse ambos la última unidad.

tradeoff-crdt-type = Los datos llevan metadatos, como recuentos por sitio o ID únicos.
tradeoff-crdt-by =
    .state = Cada mensaje lleva el estado completo, por pequeño que sea el cambio.
    .delta = Cada réplica tiene que guardar sus deltas hasta que todas las demás los confirmen.
    .operations = Cada operación tiene que llegar directamente a cada réplica, exactamente una vez y en orden causal.
tradeoff-crdt-interval =
    .lower = Las réplicas envían más mensajes, y las lecturas aún pueden ser obsoletas.
    .higher = Las actualizaciones tardan más en llegar a las demás réplicas.
