practice-crdt-merges-replica = Réplica { $node }
practice-crdt-merges-replica-heading = Réplica
practice-crdt-merges-merged = Fusión
practice-crdt-merges-common-mistake = Errores frecuentes: sumar las cuentas de un contador, y dejar que en un conjunto un borrado gane a una adición concurrente.
practice-crdt-merges-run-notes = El enlace entre n1 y n2 vuelve a funcionar, y el estado de { $sender } está a punto de llegar a { $receiver }. Pulsa «Reproducir» o avanza al siguiente evento para ver la fusión.

## The counter

practice-crdt-merges-counter-title = ¿Cuál es el contador fusionado?
practice-crdt-merges-counter-task = Tres nodos comparten un contador que solo crece (G-counter). Cada réplica guarda una cuenta por nodo: los incrementos hechos en ese nodo, hasta donde ella sabe. n1 y n2 han estado incomunicados. Fusiona sus estados.
practice-crdt-merges-counter-assumption = Las réplicas intercambian su estado completo.
practice-crdt-merges-counter-caption = G-counter: incrementos por nodo
practice-crdt-merges-counts = Cuentas fusionadas
practice-crdt-merges-value = Valor
practice-crdt-merges-value-hint = El valor es lo que lee un cliente tras la fusión.
practice-crdt-merges-legend-maximum = El máximo de su columna
practice-crdt-merges-counter-answer = Las cuentas fusionadas son { $counts }, y el valor es { $value }.
practice-crdt-merges-counter-reason = La fusión toma el máximo de cada nodo, porque la cuenta mayor ya incluye los incrementos de la menor. El valor es la suma de las cuentas fusionadas: { $sum }.
practice-crdt-merges-counter-rule = Toma el máximo de cada nodo y luego suma los resultados
practice-crdt-merges-count-of = Incrementos en { $node }
practice-crdt-merges-mistake-adding = Has sumado las cuentas de las dos réplicas, así que los incrementos que ambas conocían cuentan dos veces.
practice-crdt-merges-mistake-one-replica = Has conservado el estado de una réplica, con lo que se pierden los incrementos que solo conocía la otra.
practice-crdt-merges-mistake-highest = Has tomado la cuenta más alta como valor, lo que deja fuera los incrementos de los otros nodos.
practice-crdt-merges-counter-harm = Las réplicas se fusionan una y otra vez, así que sumar las cuentas acumula el error. En esta ejecución, { $node } leería { $wrong } en vez de { $value }.

## The set. $first and $second are an item's live tags after the merge, or its removed tags if none is live.

practice-crdt-merges-set-title = ¿Qué contiene el conjunto fusionado?
practice-crdt-merges-set-task = n1 y n2 han editado una lista de la compra mientras estaban incomunicados. Es un conjunto observed-remove (OR-set), así que cada adición recibe una etiqueta única, como n1:2. Fusiona sus estados. Elige las etiquetas que siguen vigentes y los artículos que quedan en la lista.
practice-crdt-merges-set-assumption = Borrar un artículo, o añadirlo de nuevo, borra sus etiquetas anteriores en esa réplica.
practice-crdt-merges-set-caption = OR-set: las etiquetas de cada artículo
practice-crdt-merges-item = Artículo
practice-crdt-merges-items = Artículos
practice-crdt-merges-live-tags = Etiquetas vigentes
practice-crdt-merges-removed-tags = Etiquetas borradas
practice-crdt-merges-legend-live = Etiqueta vigente
practice-crdt-merges-legend-removed = Borrada (tombstone)
practice-crdt-merges-set-answer = El conjunto fusionado es { "{" }{ $items }{ "}" }.
practice-crdt-merges-set-reason = Una etiqueta sigue vigente si ninguna réplica la ha borrado, y a un artículo le basta una etiqueta vigente. Por eso «{ $item }» se queda: se borró su etiqueta { $removed }, pero no la adición concurrente { $first }.
practice-crdt-merges-set-rule = Un artículo se queda si tiene una etiqueta que ninguna réplica ha borrado
practice-crdt-merges-item-check = ¿Está «{ $item }» en el conjunto?
practice-crdt-merges-add-wins = El borrado solo afectó a { $removed }, porque su réplica no había visto { $first }. Gana la adición.
practice-crdt-merges-never-removed = { $count ->
    [one] Ninguna réplica ha borrado su etiqueta { $first }.
   *[other] Ninguna réplica ha borrado { $first } ni { $second }, así que quedan las dos etiquetas.
}
practice-crdt-merges-removed = { $count ->
    [one] Su única etiqueta, { $first }, se ha borrado. Basta con que la borre una réplica.
   *[other] Sus dos etiquetas, { $first } y { $second }, se han borrado. Basta con que las borre una réplica.
}
practice-crdt-merges-mistake-remove-wins = Has dejado que un borrado gane a una adición concurrente, pero un borrado solo afecta a las etiquetas que su réplica ha visto.
practice-crdt-merges-mistake-union = Has conservado todos los artículos que aún tenía alguna réplica, aunque la otra hubiera borrado su etiqueta.
practice-crdt-merges-set-harm = Si la fusión ignorara las etiquetas borradas, «{ $item }» seguiría en la lista aunque un cliente lo ha borrado.
practice-crdt-merges-set-run-notes = Estas réplicas no guardan tombstones. Reconocen una etiqueta borrada porque su vector de versiones la incluye.
