find-title = Intenta romperlo
find-simplify = Simplificar la ejecución
find-back = Volver a tu ejecución
find-back-lesson = Volver a la lección

find-target = Garantía que quieres atacar
find-goal-linearizable = Las lecturas nunca son obsoletas
find-everything = Todo lo que el sistema garantiza
find-others = Otras propiedades
find-faults = Fallos permitidos
find-crashes = Caídas y reinicios
find-partitions = Particiones y enlaces cortados
find-losses = Mensajes perdidos
find-duplicates = Mensajes duplicados
find-delays = Mensajes retrasados
find-clocks = Relojes desfasados
find-pauses = Nodos pausados o lentos
find-disks = Discos llenos o bloqueados
find-traffic = Picos de tráfico
find-outside-mark = Fuera de los supuestos
find-outside = La búsqueda saldrá de los supuestos del sistema, así que una violación puede no ser un bug.
find-outside-named = La búsqueda saldrá de los supuestos de esta garantía ({ $what }), así que una violación puede no ser un bug.
find-from = Inicio
find-from-start = Desde el principio
find-from-start-hint = La búsqueda ignora los fallos de tu ejecución.
find-from-now = Desde este momento
find-from-now-hint = La búsqueda conserva tu ejecución hasta este momento y añade fallos después.
find-limit = Parar tras
find-runs = { $count ->
    [one] 1 ejecución
   *[other] { $count } ejecuciones
}
find-start = Iniciar la búsqueda
find-again = Buscar de nuevo
find-another = Buscar otra
find-stop = Parar
find-edit = Cambiar la búsqueda

find-intro-title = ¿Pueden unos fallos aleatorios violar una garantía?
find-intro-search = Buscar.
    .text = netsplit ejecuta tu sistema una y otra vez, cada vez con fallos aleatorios distintos, y comprueba la garantía en cada ejecución.
find-intro-shrink = Simplificar.
    .text = Si una ejecución viola la garantía, netsplit quita todos los fallos y peticiones que no hacen falta para la violación.
find-intro-watch = Ver.
    .text = El resultado es un contraejemplo corto que puedes reproducir paso a paso o compartir como enlace.
find-has-violation = Tu propia ejecución ya contiene una violación.
find-searching = Buscando una violación…
find-searching-text = Cada ejecución tiene fallos aleatorios distintos. La búsqueda se detiene en la primera ejecución que viola la garantía.
find-progress = Ejecuciones probadas
find-tried = { $count } de { $all } ejecuciones probadas en { $time }
find-stopped-at = { $count ->
    [one] Detenida en la primera violación
   *[other] Detenida en la violación número { $count }
}
find-shrinking = Violación encontrada. Simplificando la ejecución…
find-simplifying = Simplificando tu ejecución…
find-shrinking-text = netsplit quita fallos y peticiones, repite la ejecución y conserva cada cambio si la violación sigue ocurriendo.
find-shrunk-so-far = Tras { $count ->
    [one] 1 repetición
   *[other] { $count } repeticiones
}, la ejecución más pequeña con la violación tiene { $size }.

find-previous = Búsqueda anterior: { $what }
find-first-run = Primera ejecución con violación
find-next-run = Siguiente ejecución con violación
find-original = Ejecución original
find-shrunk = Ejecución simplificada
find-size = { $count ->
    [one] 1 fallo
   *[other] { $count } fallos
} en { $time }
find-removed = { $count ->
    [one] 1 fallo no influyó
   *[other] { $count } fallos no influyeron
}
find-bar = { $what }, de { $from } a { $to }
find-minimal = { $count ->
    [0] Esta violación ocurre sin ningún fallo.
    [one] Si quitas el fallo, la violación desaparece.
    [2] Si quitas cualquiera de los dos fallos, la violación desaparece.
   *[other] Si quitas cualquier fallo, la violación desaparece.
}
find-not-minimal = La simplificación se detuvo antes de terminar, así que puede bastar una ejecución más pequeña.
find-moved = La búsqueda conservó tu ejecución hasta { $time }, pero la simplificación puede quitar tus propios fallos y adelantar los eventos, así que esta ejecución puede terminar antes de ese momento.
find-copy = Copiar el enlace
find-watch = Verlo

find-none = No se encontró ninguna violación
find-none-yet = Búsqueda detenida. Ninguna violación hasta ahora
find-no-other = No se encontró ninguna otra violación
find-no-other-yet = Búsqueda detenida. Ninguna otra violación hasta ahora
find-earlier = { $count ->
    [one] La búsqueda encontró una violación en una de estas ejecuciones.
   *[other] La búsqueda encontró una violación en { $count } de estas ejecuciones.
}
find-checked = Comprobado en cada ejecución: { $what }.
find-no-proof = Esto es un indicio, no una demostración.
find-no-proof-text = Una secuencia de fallos que no se probó aún podría causar una violación.
find-inconclusive = La búsqueda no es concluyente
find-inconclusive-text = No se encontró ninguna violación, pero una garantía quedó sin decidir en más de la mitad de las ejecuciones.
find-partly-undecided = Las ejecuciones sin decidir no son un indicio, y las demás no son una demostración.
find-undecided = «{ $name }» quedó sin decidir en { $count } de { $all ->
    [one] 1 ejecución
   *[other] { $all } ejecuciones
}. { $count ->
    [one] { $reason }
   *[other] Por ejemplo: { $reason }
}
find-tested = Probado
find-tried-cluster = { $nodes } y { $clients }
find-untested = Sin probar
find-untried-count = Más de { $count ->
    [one] 1 fallo aleatorio
   *[other] { $count } fallos aleatorios
} en una ejecución
find-untried-earlier = Otros fallos antes de { $time }
find-untried-longer = Ejecuciones de más de { $time }
find-untried-settings = Otros tamaños de clúster y otros ajustes
find-allow-all = Permitir todos los fallos
find-more = Probar { $count ->
    [one] 1 ejecución
   *[other] { $count } ejecuciones
}
find-continue = Continuar la búsqueda
find-cannot-search = No se puede buscar
find-cannot-simplify = Esta ejecución no se puede simplificar
find-crashed = El simulador se bloqueó en una de las ejecuciones. Puede que se haya quedado sin memoria, así que prueba con una ejecución más corta o una tasa de peticiones menor.
