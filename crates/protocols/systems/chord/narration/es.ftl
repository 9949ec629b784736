why-chord-rule = Una clave pertenece al primer nodo a partir de su posición en el anillo, y las búsquedas llegan a él siguiendo fingers.
    .rule = Aproximadamente cada { $interval }, cada nodo comprueba su sucesor y renueva un finger. Esto se llama estabilización.
why-chord-status-intact = Los nodos forman un solo anillo
why-chord-status-gaps = Algunos nodos no alcanzan a sus sucesores
why-chord-status-broken = El anillo está roto
why-chord-status-empty = Ningún miembro del anillo está en marcha

why-chord-unnoticed = { $node } aún tiene a { $awaited } como sucesor, y no lo comprobará hasta su próxima ronda.
    .rule = Los nodos se estabilizan más o menos cada { $value }. Hasta entonces, una búsqueda que prueba un nodo caído recurre al siguiente de la lista.
why-chord-asking = { $node } espera a que responda su sucesor { $awaited }: { $elapsed } de { $limit }.
    .past = { $node } esperó una respuesta de su sucesor { $awaited }.
    .rule = Un nodo que no responde dentro del timeout se da por caído, aunque solo esté en pausa o aislado.
why-chord-cut-link = { $node } no alcanza a { $awaited }, el siguiente nodo del anillo, aunque otros nodos sí.
    .rule = Chord supone que cada nodo vivo alcanza a todos los demás. Un nodo que no recibe respuesta da por caído a ese vecino y lo salta.
why-chord-cut-off = { $node-count ->
    [one] { $node } está aislado del resto del anillo, que lo da por caído.
   *[other] { $node } están aislados del resto del anillo, que los da por caídos.
 }
    .rule = Chord no tiene quórum, así que cada lado sigue por su cuenta. Sus búsquedas pueden fallar o dar propietarios distintos para una clave.
why-chord-stranded = { $node } no alcanza a ningún miembro del anillo de su lista de sucesores: { $awaited }.
    .rule = La estabilización solo repara el anillo mediante un sucesor vivo, así que un nodo que ha perdido toda su lista solo puede seguir intentándolo.
why-chord-split = Los nodos forman { $rings } anillos separados, aunque pueden alcanzarse entre sí.
    .rule = Un nodo solo conoce a los vecinos de su sucesor, así que la estabilización puede no unir nunca anillos separados.
why-chord-disordered = El anillo está desordenado, porque { $node } se salta a { $awaited }.
    .rule = Las búsquedas suponen que los sucesores siguen el orden de los identificadores, y la estabilización puede no restaurarlo nunca.
why-chord-no-members = Ningún miembro del anillo está en marcha, así que ninguna búsqueda puede tener éxito.
    .rule = Un nodo solo guarda sus punteros en memoria, y solo puede volver a unirse a través de un miembro del anillo.
why-chord-joining = { $node-count ->
    [one] { $node } busca su propio identificador para encontrar su sitio en el anillo.
   *[other] { $node } buscan sus propios identificadores para encontrar sus sitios en el anillo.
 }
    .rule = Un nodo nuevo o reiniciado no tiene punteros. Se une cuando encuentra un predecesor cuyo primer sucesor queda más allá de él.
why-chord-outdated = La lista de sucesores o el predecesor de { $node } aún no está al día.
    .rule = En cada ronda, un nodo copia la lista de su sucesor y le avisa, así que una corrección avanza un nodo por ronda.
why-chord-closed = El anillo se ha cerrado sin { $awaited }, y cada clave pertenece al siguiente nodo vivo.
    .rule = Un finger que aún apunta a un nodo caído le cuesta un timeout a una búsqueda, hasta que la estabilización lo renueva.
why-chord-risk = Chord depende de que cada lista de sucesores esté al día y contenga un nodo vivo.
    .rule = Solo la estabilización repara las listas, y da por caído a cualquier nodo que no responde, aunque siga vivo.

why-chord-drops =
    .rule = Un sucesor que no responde como miembro en { $value } se sustituye por el siguiente nodo de la lista de sucesores.
why-chord-adopts =
    .rule = Un nodo pregunta a su sucesor por su predecesor. Si este queda entre ambos y responde, pasa a ser el sucesor.
why-chord-replaces-predecessor =
    .rule = Un nodo solo acepta un predecesor más lejano después de que falle un ping al actual.
why-chord-rebuilds =
    .rule = Chord no puede reparar por sí solo un anillo roto, así que un operador tiene que dar punteros nuevos a cada nodo.
why-chord-joins =
    .rule = Un nodo que se une copia la lista de sucesores de su predecesor. Los demás lo conocen mediante la estabilización.

tradeoff-chord-successors =
    .higher = Los mensajes son más grandes, y el anillo siempre debe tener más nodos que entradas tiene una lista.
    .lower = Bastan menos vecinos caídos para romper el anillo.
tradeoff-chord-stabilize =
    .lower = Los nodos envían más mensajes de mantenimiento, aunque nada falle.
    .higher = El anillo tarda más en repararse cuando un nodo se une o falla.
tradeoff-chord-timeout =
    .lower = Ahora basta un retraso más corto para dar por caído a un nodo vivo.
    .higher = Una búsqueda que prueba un nodo caído lo espera ahora { $value }.
