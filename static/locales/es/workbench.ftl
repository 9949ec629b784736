run-bar = Esta ejecución
run-menu = { $system }: opciones de esta ejecución
run-modified = { $system } (ejecución modificada)
run-present = Presentar
run-present-end = Terminar la presentación
run-rename = Cambiar el nombre
run-title = Título
run-notes = Notas sobre esta ejecución
run-switch = Cambiar de sistema
run-watch = Ver como historia
run-add-row = Añadir como fila a un scorecard
run-add-column = Añadir los fallos como columna
run-reset = Restablecer ajustes y fallos

done-fault-in = Fallo inyectado: { $fault }

tools-name = Ajustes y herramientas
tools-settings = Todos los ajustes
tools-partition = Particionar la red
tools-partition-short = Partición
tools-details = Detalles
tools-map = Ver el mapa
tools-hint = Selecciona un nodo, un enlace o una caja para inyectar un fallo.

chip-median = mediana { $time }
chip-compare = Comparar con otro valor

details-diagram = Diagrama
details-dashboard = Panel
details-dashboard-about = Añade Prometheus a esta ejecución y compara sus gráficas y alertas con lo que ocurrió en realidad.

menu-all-faults = Todos los fallos…
menu-options = Opciones del fallo…
menu-new-identifier = Identificador del nuevo nodo
menu-any-number = cualquiera
menu-back = Atrás
menu-disk = Disco
menu-clock = Reloj
menu-all-links = Todos los enlaces de { $node }
menu-nothing-allowed = Este paso no permite fallos aquí.

effect-crash = mata el proceso
effect-power-cut = pierde lo no sincronizado
effect-pause = congela el proceso
effect-slow = el trabajo tarda { $factor }× más
effect-cut = ambos sentidos
effect-partition = de los demás nodos
effect-partition-with-clients = { $count ->
    [one] junto con su cliente
   *[other] junto con sus { $count } clientes
}
effect-hot-key = muchas peticiones a una clave

shortcut-needs-target = Selecciona primero un nodo o un enlace y luego pulsa la tecla.

speed-is = Velocidad: { $speed }
speed-auto-about = frena en los eventos clave

timeline-rewind = Al inicio
timeline-step-back = Paso atrás
timeline-step-forward = Paso adelante
timeline-branch = Ramificar
