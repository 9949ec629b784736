problem-other = { $why }
problem-missing = falta este campo

problem-bytes = el documento tiene { $size } bytes
problem-syntax = esto no es JSON (línea { $line }, columna { $column })
problem-blank = el documento está vacío
problem-yaml = esto parece YAML, pero un escenario es JSON; conviértelo, por ejemplo con "yq -o json"
problem-fence = la línea { $line } delimita un bloque de código Markdown; deja solo el JSON que hay dentro
problem-open-comment = el comentario que empieza en la línea { $line }, columna { $column } nunca se cierra con */
problem-hash-comment = el comentario de la línea { $line }, columna { $column } empieza con #; usa // en su lugar
problem-quotes = la línea { $line }, columna { $column } tiene comillas de otro tipo; JSON necesita comillas dobles rectas (")
problem-no-object = un escenario es un objeto
problem-deep = las listas y los objetos tienen demasiados niveles
problem-version = no es una versión del documento
problem-newer-version = la versión { $version } es de un netsplit más nuevo; este lee hasta la { $here }

problem-is-value = esto es { $value }
problem-is-number = esto es el número { $value }
problem-is-text = esto es el texto «{ $value }»
problem-is-list = esto es una lista
problem-is-object = esto es un objeto
problem-range = { $value } está fuera del rango permitido
problem-zero = el cero no significa lo mismo en el producto que en este modelo; para usar el significado del modelo, define «{ $name }»
problem-entries = { $size ->
    [one] la lista tiene un elemento
   *[other] la lista tiene { $size } elementos
}
problem-long = el texto es demasiado largo
problem-empty = el nombre está vacío
problem-falls = los cuantiles no pueden bajar
problem-below = max es menor que min

problem-unknown = no se conoce «{ $name }» ({ $what })
problem-unknown-near = no se conoce «{ $name }» ({ $what }); ¿quieres decir «{ $near }»?
problem-newer = «{ $name }» ({ $what }) es de una versión más nueva
problem-set-twice = «{ $name }» ya está definido por «{ $first }»
problem-no-node = no hay ningún nodo «{ $name }»
problem-no-node-near = no hay ningún nodo «{ $name }»; ¿quieres decir «{ $near }»?
problem-a-field = campo
problem-a-parameter = parámetro
problem-a-choice = opción
problem-a-pattern = patrón
problem-an-algorithm = algoritmo
problem-a-preset = preajuste
problem-a-role = rol
problem-a-zone = zona
problem-a-board = panel
problem-a-branch = rama
problem-a-promise = garantía
problem-a-grade = veredicto
problem-an-event = evento
problem-an-action = acción
problem-an-operation = operación
problem-a-tool = herramienta
problem-a-fault = tipo de fallo
problem-a-message = tipo de mensaje
problem-a-distribution = tipo de distribución

problem-zone-twice = otra zona tiene este nombre
problem-placed = este nodo ya está en una zona
problem-one-end = un enlace une dos nodos distintos
problem-stop = stop es anterior a start
problem-warm-up = no se cuenta nada: la ejecución termina antes que el calentamiento
problem-no-rate = una carga abierta necesita una tasa

problem-at-once = { $kind } termina al instante
problem-aim = { $kind } no se puede dirigir con «{ $name }»
problem-no-target = { $kind } necesita un objetivo
problem-targets = ya hay un objetivo: «{ $name }»
problem-named = este nodo ya está nombrado
problem-no-one = { $kind } no se refiere a un solo nodo
problem-exists = { $name } existe desde el principio
problem-branch-twice = otra rama tiene este nombre
problem-before-branch = esto es anterior al inicio de su rama

problem-places = un breakpoint necesita una sola condición
problem-needs = «{ $name }» necesita este campo
problem-alone = esto no va con «{ $name }»
problem-one-way = un límite necesita above o below, solo uno
problem-when = un momento tiene un instante o una condición
problem-order = esto es anterior al momento de arriba
problem-decisive = un momento anterior ya es el decisivo
problem-over-by-then = la ejecución ya ha terminado entonces
problem-no-answer = ninguna respuesta es correcta

problem-over = la ejecución ha terminado
problem-no-fault = no existe este fallo
problem-branches = hay demasiadas ramas
problem-no-compare = este escenario no compara nada
problem-no-branch = no existe esta rama
problem-no-algorithm = no hay ningún algoritmo «{ $name }» en «{ $pattern }»
problem-not-there = una condición se refiere a algo que esta ejecución no tiene
