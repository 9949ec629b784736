# The workbench's dialogs, drawers and sheets.

## Dialogs and keyboard shortcuts

dialog-share = Compartir este momento
dialog-help = Ayuda
dialog-faults = Inyectar un fallo
key-space = Espacio
key-undo = Ctrl+Z
key-redo = Ctrl+Mayús+Z
key-ctrl-enter = Ctrl+Intro
key-move = Alt+flechas
key-menu = Mayús+F10
key-shift = Mayús+← →
help-play = Reproducir o pausar
help-zoom = Acercar, alejar o restablecer la vista
help-move = Desplazar el mapa o mover el nodo enfocado
help-menu = Abrir el menú del nodo enfocado
help-step = Evento anterior o siguiente
help-shift = Retroceder o avanzar 100 ms
help-jump = Evento destacado anterior o siguiente, como un fallo o una violación
help-why = Explicar una violación
cap-title = Consistencia frente a disponibilidad
help-fork = Crear una rama a partir de este momento
help-compare = Comparar dos ejecuciones en paralelo
sweep-title = Barrido de semillas
breaks-title = Breakpoints
help-moments = Momento anterior o siguiente de una historia
help-speed = Reproducir más lento o más rápido
help-restart = Reiniciar un nodo
help-pause = Pausar un nodo
help-slow = Ralentizar un nodo
help-cut = Cortar un enlace
help-partition = Particionar la red
help-apply-partition = Aplicar la partición de los nodos seleccionados
help-loss = Añadir pérdida de paquetes a un enlace
help-latency = Añadir latencia a un enlace
help-clock = Desfasar el reloj de un nodo
help-disk = Borrar el disco de un nodo
help-heal = Reparar todos los fallos
help-tabs = Mostrar el inspector, las métricas, los eventos, el diagrama o el panel
present-large-room = Sala grande
help-large-room = Al presentar una historia: mostrar solo el mapa o solo el tablero
help-presenter = Al presentar: inyectar un fallo; mostrar un código QR
present-fault = Fallo
present-qr = Código QR
help-present = Modo presentación: ocultar los paneles y ampliar el texto
help-search = Buscar sistemas, historias, lecciones y términos del glosario
help-page = Mostrar esta ayuda
help-lead = netsplit ejecuta protocolos reales en un simulador en tu navegador. Para inyectar un fallo, haz clic en un nodo, un enlace o una caja del mapa. La tecla de un fallo se aplica al menú abierto o al nodo que tiene el foco.
# Shown when a link cannot be opened, followed by the title of the run that opened instead.
link-instead = En su lugar se muestra:
link-gallery = Explorar la galería
link-stay = Continuar con esta ejecución
link-paste = Pégalo aquí
link-whole = Enlace completo
link-open = Abrir
link-have = ¿Tienes el enlace completo?

## Share dialog

share-link = Enlace
share-figure = Figura
share-embed = Insertar
share-picture = Imagen
share-file = Archivo
share-no-panel = Ninguno
share-stage = Guarda una imagen de la ejecución en este momento.
share-whole-story = Lleva toda la historia a clase:
share-slides = Diapositivas
share-video = Vídeo
share-png = PNG, para diapositivas y chats
share-svg = SVG, para imprimir (nítido a cualquier tamaño)
share-files = Descarga esta ejecución o exporta sus datos para otras herramientas. El comando netsplit reproduce la misma ejecución a partir del archivo del escenario.
share-page = Esta ejecución en un solo archivo HTML que funciona sin conexión
share-scenario = Escenario (JSON)
save-trace = Traza (JSON Lines)
share-otlp = Últimas peticiones como trazas de OpenTelemetry
share-scorm = Paquete SCORM, para calificar en una plataforma educativa
share-shiviz = Traza para ShiViz
share-numbers = Datos de los gráficos (CSV)
share-short = El enlace tiene { $count } caracteres y se puede compartir en cualquier sitio.
share-long = El enlace tiene { $count } caracteres. Funciona en los navegadores, pero algunas aplicaciones de chat pueden cortarlo.
share-too-long = El enlace tiene { $count } caracteres, demasiados para algunos navegadores. Comparte el archivo del escenario en su lugar.
share-lead = Quien abra este enlace verá exactamente la misma ejecución en este momento.
# The embed has no fixed theme.
share-as-page = Auto
share-light = Claro
share-dark = Oscuro
share-width = Ancho
share-height = Alto
share-where = Plataforma
share-size = Tamaño
share-what = Contenido
share-transport = Controles de reproducción
share-transport-about = línea de tiempo y velocidad
share-faults-about = los lectores pueden inyectar fallos
share-predict = Predicción
share-predict-about = la historia se detiene y pregunta qué pasará
share-panel = Panel lateral
share-start = Reproducción
share-here = Empezar en este momento
share-here-about = en lugar de al principio
share-plays = Reproducción automática
share-plays-about = al aparecer en pantalla
share-theme = Tema
share-readers = Idioma del lector
share-title = Título para lectores de pantalla
share-preview = Vista previa
share-snippet = Código
share-length = { $count } caracteres
share-copy = Copiar el código

## Settings panel

rail-workload = Carga
rail-more-workload = Más ajustes de carga
rail-network = Red
rail-more-network = Más ajustes de red
rail-dice = Elegir una semilla al azar
rail-seed = Semilla
rail-nodes-about = El número de nodos del sistema.
rail-reset = Restablecer
rail-cluster = Clúster
rail-defaults = Valores de
rail-custom = Personalizado
rail-sources = Fuentes de estos valores
rail-set = { $count ->
    [one] { $count } cambiado
   *[other] { $count } cambiados
}
control-none = ninguno
control-a-span = una duración como 500ms o 2s
# $possible is a range such as "1 to 9", or a phrase such as control-a-span.
control-wrong = “{ $value }” no es válido. Se espera: { $possible }.
control-value = { $what }, valor
control-value-in = { $what }, valor en { $unit }
control-law = { $what }, distribución
control-a-delay = una duración como 20ms

## Breakpoints

breaks-none = ninguno
breaks-active = { $count } de { $all } activos
breaks-about = Un breakpoint pausa la ejecución cuando se cumple su condición.
breaks-edit = Editar el breakpoint
breaks-remove = Quitar el breakpoint { $number }: { $what }
breaks-one = Breakpoint { $number }: { $what }
breaks-one-at = Breakpoint { $number }: { $what }, { $time }
breaks-any-node = Cualquier nodo
breaks-instant = Pausar a los
breaks-arrives = Llega { $what }
breaks-side = Condición
breaks-above = supera
breaks-below = baja de
breaks-limit = Umbral
breaks-choose = Elegir…
breaks-grade = Condición
breaks-share = Porcentaje de peticiones
breaks-within = Respondidas en
breaks-label = Campo
breaks-value = Cambia a
breaks-now = ahora { $value }
breaks-add = Añadir
breaks-change = Actualizar el breakpoint { $number }
breaks-form = Ajustes del breakpoint

## Event log

events-filter = Tipo de evento
events-looking = Buscando…
events-none-such = Ningún evento coincide con tu búsqueda.
events-none = Aún no hay eventos de este tipo.
events-follow = Ir al momento actual
events-search = Buscar
events-any-node = Todos los nodos
events-name = Eventos, los más recientes primero
events-violation = Violación:
events-at = { $time }, evento { $number }

## Inspector

inspector-about = Elige «Inspeccionar» en el menú de un nodo, un enlace o un mensaje, o elige aquí un nodo:
inspector-faults = Fallos de esta ejecución:
changed-before = antes:
# Labels the line of text that the map shows under a node.
node-caption = Resumen
changed-now = ahora mismo
changed-ago = hace { $time }
changed-nothing = Este evento no cambió ninguno de los campos que se muestran aquí.
changed-title = Último evento
branch-missing = Esta rama ya no existe.
branch-leaves = Rama de origen
branch-show = Cambiar a esta rama
branch-delete = Eliminar
branch-shown = actual
branch-kept = en segundo plano
branch-reached = Simulada hasta
compare-end = Dejar de comparar
branch-all = Ramas:
breach-none = En esta ejecución no se violó ningún invariante.
# $what lists condition-… messages.
breach-excused = supuesto no cumplido (el invariante supone que { $what })
breach-title = Violación de un invariante
breach-invariant = Invariante
breach-then = en el momento de la violación
breach-now = en el momento actual
breach-states = Estados de los nodos
witness-none = No se encontraron violaciones de consistencia en esta ejecución.
witness-draw = Mostrar las operaciones
why-title = ¿Por qué es una violación?
why-requirement = Requisito:
console-field = Comando para { $node }: { $usage }
console-ask = Enviar
console-answers = Respuestas, las más antiguas primero
console-title = Consola
console-at = envía a { $node }
console-type = Escribe { $usage }. Para programar un comando, añade al final un instante como “at 12s”.
fault-gone = Este fallo se ha quitado de la ejecución.
fault-to-end = el final de la ejecución
fault-from = Inicio
fault-heal = Reparar ahora
fault-about = Si reparas el fallo, termina ahora. Si lo quitas, la ejecución se repite como si nunca hubiera ocurrido.
inspector-chaos = Es un fallo aleatorio, generado a partir de la semilla y los ajustes de caos del escenario.
fault-active = activo
fault-over = inactivo
fault-effect = Efecto
# $why is a full sentence.
fault-no-effect = Ninguno. { $why }
fault-no-target = El objetivo del fallo no existía en ese momento.
guide-name = Esta ejecución
guide-first = ¿Es tu primera vez con la consola?
guide-start = Prueba a escribir en un nodo y leer de otro
inside-left = quedan { $left } de { $whole }
inside-timers = Temporizadores
inside-no-sync = sin sync en curso
inside-next-sync = próximo sync a los { $time }
inside-unsynced = { $count ->
    [one] { $count } escritura
   *[other] { $count } escrituras
} aún sin guardar en disco; { $sync }
inside-disk-title = Memoria y disco
inside-memory = Memoria
inside-disk = Disco
inside-synced = Todas las escrituras están en el disco.
inside-ahead = { $time } adelantado
inside-behind = { $time } atrasado
inside-true-time = en hora
inside-clock-off = Reloj local respecto a la hora real: { $off }
inside-true = hora real
inside-clock = Reloj
inside-own-clock = Hora local
# An incarnation lasts from a process's start to its next crash.
inside-life = encarnación { $number }
inside-lost = { $count ->
    [one] { $count } escritura en disco sin fsync perdida
   *[other] { $count } escrituras en disco sin fsync perdidas
}
inside-since = activo desde { $time } ({ $life })
inside-down = caído desde { $time }
inside-lives = Actividad
# The state of a link. Several states can be joined with commas.
link-partition = cortado por una partición
link-well = sin fallos
link-cut = cortado
link-flap = intermitente
link-loss = pérdida de paquetes
link-duplicate = duplica mensajes
link-reorder = reordena mensajes
link-latency = latencia adicional
link-bandwidth = ancho de banda limitado
link-title = enlace
message-flying = en tránsito
message-lost = perdido
message-unsent = aún no enviado
message-gone = ya no está en tránsito
message-arrives = Llegada
message-takes = Latencia
message-from = De
message-to = Para
message-sent = Envío
message-retransmitted = El primer intento no llegó, así que TCP vuelve a enviar el mensaje.
message-drop = Descartar
message-delay = Retrasar
message-duplicate = Duplicar
node-serving = En curso
node-waiting = En cola
node-log-disk = Estas entradas están en el disco del nodo. Tras reiniciarse, volverá a saber cuáles tienen commit.
# The next three messages form one legend: "Solid: … Dashed: …".
node-log-solid = Sólido: con commit, hasta donde sabe este nodo.
node-log-dashed = Discontinuo
node-log-open = aún sin commit.
node-on-disk = En disco

## Verdict bar and the explanation of a violation

verdict-why = ¿Por qué?
verdict-cost = Ver el coste
sheet-back = Volver
sheet-violation = Violación { $number } de { $all }
sheet-previous = Violación anterior
sheet-next = Violación siguiente
why-go = Ir a la operación { $number }, a los { $time }
why-undecided = sin decidir
why-promised = se cumplió, como se garantiza
why-kept = se cumplió
why-found = { $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
}
why-less = Comprobar otros modelos de consistencia
why-until = hasta { $time }
why-model = Modelo de consistencia
why-before = Ir justo antes
why-order = Debe ir antes
why-missed = No vio una escritura
lanes-transaction = Transacción
lanes-write = Escritura
lanes-read = Lectura y su resultado
lanes-open = Sin respuesta
lanes-order = Orden válido más largo
lanes-name = Operaciones en torno a la violación
lanes-fault = { $what }, desde { $time }
lanes-hidden = { $count } op.
lanes-gap = la operación { $number } leyó { $value }
# $held is the key's value at that point, and $value is what the read returned.
lanes-gap-yet = { $held }, pero la operación { $number } leyó { $value }
lanes-gap-short = no { $value }
lanes-no-order = La búsqueda terminó sin encontrar un orden válido para las demás operaciones.
lanes-held = Valor de { $key } en el orden que marca la línea. Ese orden explica { $fit } de { $count } operaciones.
lanes-held-short = Valor de { $key } ({ $fit } de { $count } op. explicadas)

## Consistency and availability (CAP) sheet

cap-running = Simulando los otros ajustes: { $share }
cap-of = de { $all }
cap-answered = Peticiones respondidas a tiempo
cap-answered-at = Peticiones respondidas por { $nodes }
cap-unasked = sin peticiones
cap-untold = sin datos
cap-live = Servidores activos que respondieron
cap-odd = Violaciones de consistencia
cap-differ = Claves divergentes al terminar la partición
cap-agree = Tiempo de convergencia tras la partición
cap-given = A qué renunció el sistema
# $time is a range such as "2 s to 5 s".
cap-partition = Partición de { $time }
cap-with-faults = Primeros { $time }, incluidos los fallos
cap-outage = Interrupción más larga
cap-no-time = ninguna
cap-calm = Latencia y consistencia sin fallos
cap-read = Latencia de lectura (mediana)
cap-write = Latencia de escritura (mediana)
cap-gave-neither = ninguna
cap-gave-consistency = consistencia
cap-gave-availability = disponibilidad
cap-gave-both = ambas
cap-landed = { $run }: se respondió el { $answered } de las peticiones, y el { $explained } de las respuestas fue consistente.
# Column labels of the quadrant chart, up to about 22 characters each.
cap-axis-silent = disponibilidad limitada
cap-axis-live = disponibilidad total
# Two row labels of two lines each, up to about 16 characters per line.
cap-axis-order = respuestas
cap-axis-every = consistentes
cap-axis-some = hay respuestas
cap-axis-odd = inconsistentes
cap-sentence = Resumen
cap-where = Resultados de la partición a los { $time }
cap-quoted = “{ $what }”
cap-said = Ideas erróneas habituales
cap-violation = Mostrar una violación
cap-said-title = Ideas erróneas habituales

## Grades and seed sweeps

# Grades are lowercase because they can follow a count: "12 held".
grade-kept = se cumplió
grade-broken = se violó
grade-undecided = sin decidir
grade-unpromised = no garantizado
grade-excused = supuesto no cumplido
sweep-run = Iniciar el barrido
sweep-again = Repetir
sweep-own-thread = en el hilo principal
sweep-workers = con { $count ->
    [one] { $count } worker
   *[other] { $count } workers
}
# $where is sweep-own-thread or sweep-workers.
sweep-running = { $count } de { $all } ejecuciones completadas { $where }
sweep-cancelled = Cancelado tras { $count } de { $all } ejecuciones
sweep-done = Se completaron las { $all } ejecuciones { $where }
sweep-count = Número de semillas
sweep-progress = Progreso del barrido
sweep-about = Un barrido ejecuta este escenario con muchas semillas distintas para mostrar cuánto dependen del azar sus métricas y veredictos. Haz clic en una barra de los resultados para abrir una de sus ejecuciones.
sweep-first = Esperando a que termine la primera ejecución…
sweep-name = Resultados del barrido
sweep-promises = Garantías
sweep-median = Mediana
sweep-mean = Media
sweep-p90 = Percentil 90
sweep-rate = Tasa global ± error estándar
sweep-range = Rango
sweep-median-range = Mediana, intervalo de confianza del 95 %
sweep-runs = Ejecuciones
sweep-seeds = Semillas
sweep-part = Intervalo
sweep-bar = { $what }: { $runs }. Abre la semilla { $seed }.
sweep-bar-against = { $what }: { $runs }, { $count } con alguna violación. Abre la semilla { $seed }.
sweep-bars = Histograma de { $what }. Usa las flechas para elegir una barra y Enter para abrir una ejecución.
sweep-open = Abrir la semilla { $seed }
sweep-more = y { $count } más
sweep-side = Escenario y ejecuciones destacadas
sweep-notable = Ejecuciones destacadas
sweep-least = Mínimo
sweep-middle = Mediana
sweep-most = Máximo
sweep-against = { $count ->
    [0] Ninguna ejecución violó
    [one] { $count } ejecución violó
   *[other] { $count } ejecuciones violaron
} una propiedad
sweep-opened = La última semilla que abriste fue la { $seed }. Los resultados se conservan hasta que cambies el escenario.
sweep-scenario = Escenario actual
sweep-entry = Ejecutar con muchas semillas (N)

## Charts and key distribution

charts-table = { $what }: ver como tabla
charts-warm-up = El calentamiento dura hasta { $time }. Aparece en los gráficos, pero no cuenta en los totales.
charts-read = { $what } a los { $time }: { $values }
charts-play = Pulsa Reproducir para ver datos
charts-period-second = Tasas y percentiles del último segundo
charts-period-bucket = Valores de los { $time } en la línea vertical
sharding-ownership = Asignación de claves
sharding-measured = medido
sharding-expected = esperado
sharding-modulo = hash mod N
sharding-keys-moved = Claves movidas
sharding-misrouted = Peticiones mal enrutadas
sharding-load = Carga por shard
sharding-more = { $count ->
    [one] { $count } shard más tiene
   *[other] { $count } shards más tienen
} menos carga.
sharding-even-share = uniforme: { $share }
sharding-key-field = Clave que quieres buscar
sharding-no-owner = ninguno
sharding-owner = Propietario
sharding-replicas = Réplicas
sharding-future-owner = Se mueve a
sharding-look-up = Buscar una clave
sharding-key = Clave

## Space-time diagram

save-diagram-svg = Diagrama (SVG)
save-diagram-png = Diagrama (PNG)
save-stage-svg = Mapa (SVG)
save-stage-png = Mapa (PNG)
save-shiviz-log = Traza para ShiViz
save-charts = Datos de los gráficos (CSV)
save-numbers = Métricas (Prometheus)
spacetime-name = Diagrama espacio-tiempo: { $events ->
    [one] { $events } evento
   *[other] { $events } eventos
} desde { $time }. Usa Izquierda y Derecha para recorrer la línea de un nodo, Arriba y Abajo para seguir un mensaje, más y menos para el zoom, y Enter para ir al evento seleccionado.
spacetime-view = Desplazamiento y zoom
spacetime-earlier = Antes
spacetime-all = Todos los eventos
spacetime-later = Después
spacetime-more = Mostrar un intervalo más largo
spacetime-less = Mostrar un intervalo más corto
spacetime-cut = Hay demasiados eventos. Acerca la vista para verlos todos.
why-none = Selecciona un evento del diagrama para ver sus causas.
why-past = El pasado causal de este evento incluye { $number } de { $events ->
    [one] { $events } evento mostrado
   *[other] { $events } eventos mostrados
} hasta este punto. { $others ->
    [0] {""}
    [one] El otro no pudo influir en él y aparece atenuado.
   *[other] Los otros { $others } no pudieron influir en él y aparecen atenuados.
}
why-faults = fallos
why-lamport = Reloj de Lamport
why-vector = Reloj vectorial
why-own = Hora local
# $who is a node, and $what is a step-… message.
why-event = Evento seleccionado: { $who } { $what }
why-older = Mostrar causas anteriores
why-causes = Causas, las más antiguas primero
why-effects = Lo que provocó
why-message = Inspeccionar este mensaje
why-here = Ir a este momento
why-all = Quitar la selección
why-clocks = Los relojes lógicos de abajo son del diagrama, no del protocolo. Cuentan cada evento desde el borde izquierdo, incluidos temporizadores, escrituras a disco y confirmaciones.
why-unknown = desconocida

embed-column = Columna
embed-in-canvas = Edita una página, pulsa el botón </> debajo del editor y pega esto.
embed-in-docusaurus = Pega esto en un archivo .mdx o .md.
embed-in-html = Pega esto en el HTML de tu página.
embed-in-jupyter = Pega esto en una celda de código y ejecútala.
embed-in-markdown = Pega esto en un archivo Markdown de mdBook, MkDocs o Jekyll, con una línea en blanco antes y después.
embed-in-moodle = Edita una página o etiqueta, elige Herramientas > Código fuente y pega esto. Moodle no permite iframes en los mensajes de estudiantes.
embed-in-quarto = Pega esto en un archivo .qmd. No aparecerá en la salida PDF.
embed-small = Pequeño
embed-wide = Ancho

console-no-client = Esta ejecución no tiene ningún cliente que envíe la petición. Añade uno en la pestaña «Carga» de «Todos los ajustes».
console-no-instant = “{ $when }” no es un tiempo válido. Usa un número y una unidad, como 12.5s.
console-no-node = No hay ningún nodo llamado { $node }.
console-try = Comando desconocido. Prueba { $usage }. Para programar un comando, añade al final un instante como “at 12s”.
console-usage = { $others } o { $last }
settings-bugs = Errores intencionados
settings-find = Buscar un ajuste
settings-no-match = Ningún ajuste tiene ese nombre.
settings-seed-about = La semilla determina todas las decisiones aleatorias. Con la misma semilla, los mismos ajustes y los mismos fallos, una ejecución siempre es igual.
settings-system = Sistema
settings-were-reset = Se inició una nueva ejecución con los ajustes predeterminados.
