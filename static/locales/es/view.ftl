# Labels and sentences of the panels around the stage. What several parts of the page say alike stands first.
button-close = Cerrar
button-undo = Deshacer
button-redo = Rehacer
button-copy = Copiar
button-save = Guardar
button-cancel = Cancelar
button-compare = Comparar
button-fork = Bifurcar aquí
button-table = Ver como tabla
button-go = Ir a { $time }
button-jump = Saltar a { $time }
label-analysis = Análisis
label-algorithm = Algoritmo
label-at = Instante
label-event = Evento
label-events = Eventos
label-faults = Fallos
label-inspector = Inspector
label-kind = Tipo
label-lasts = Duración
label-legend = Leyenda
label-metric = Métrica
label-metrics = Métricas
label-name = Nombre
label-node = Nodo
label-nodes = Nodos
label-none = nada
label-no-values = aún sin valores
label-no-values-yet = Aún sin valores
label-setup = Ajustes
label-space-time = Espacio-tiempo
label-stage = Escena
label-until = Hasta
label-until-healed = hasta reparar
label-verdict = Veredicto
label-of = { $number } de { $all }
label-way = { $from } a { $to }
label-range = { $from } a { $to }
label-partitioned = con partición
label-same = Misma semilla, mismas peticiones, mismos fallos
count-clients = { $count ->
    [one] { $count } cliente
   *[other] { $count } clientes
}
count-servers = { $count ->
    [one] { $count } servidor
   *[other] { $count } servidores
}
count-messages = { $count ->
    [one] { $count } mensaje
   *[other] { $count } mensajes
}
count-writes = { $count ->
    [one] { $count } escritura
   *[other] { $count } escrituras
}
count-runs = { $count ->
    [one] { $count } ejecución
   *[other] { $count } ejecuciones
}
count-seeds = { $count ->
    [one] { $count } semilla
   *[other] { $count } semillas
}
count-steps = { $count ->
    [one] { $count } paso
   *[other] { $count } pasos
}
count-entries = { $count ->
    [one] { $count } entrada
   *[other] { $count } entradas
}

## The page around the panels

notes-close = Cerrar las notas
notes-name = Notas
nav-name = Paneles
top-two = { $name }, dos ejecuciones
top-compared = { $name }, comparado: { $second }
top-against = { $first } frente a { $second }
top-brand = netsplit, página de inicio
top-nav = Principal
top-share = Compartir
top-present = Para un público
top-present-title = Para un público (A)
top-help = Ayuda y atajos de teclado
top-panels = Métricas, inspector, eventos
embed-open = Abrir en netsplit
side-last = Últimos { $time }
side-whole = Toda la ejecución
side-window = Tiempo mostrado
side-shaded = Sombreado: fallo activo

## Dialogs

dialog-share = Compartir este momento
dialog-help = Ayuda
dialog-faults = Romper algo
key-space = Espacio
key-undo = Ctrl Z
key-redo = Ctrl Mayús Z
key-move = Alt flechas
key-menu = Mayús F10
key-shift = Mayús ← →
help-play = Reproducir, pausar
help-zoom = Ampliar, reducir, todo
help-move = En la escena: moverla, o mover el nodo enfocado
help-menu = Qué se puede hacer con el nodo enfocado
help-step = Evento anterior, siguiente
help-shift = 100 ms atrás, adelante
help-jump = Violación o momento interesante anterior, siguiente
help-why = Por qué hay una violación
cap-title = A qué se renunció
help-fork = Otro curso de los hechos desde aquí
help-compare = Otra ejecución al lado
sweep-title = Muchas semillas
breaks-title = Breakpoints
help-moments = Momento anterior, siguiente de una historia
help-speed = Más lento, más rápido
help-restart = Reiniciar un nodo
help-pause = Pausar un nodo
help-slow = Ralentizar un nodo
help-cut = Cortar un enlace
help-partition = Partición
help-loss = Pérdidas en un enlace
help-latency = Latencia en un enlace
help-clock = Desfase del reloj
help-disk = Pérdida de disco
help-heal = Reparar todo
tool-away = Soltar la herramienta
tool-add = Añadir
tool-remove = Quitar
help-tabs = Métricas, inspector, eventos, espacio-tiempo
help-present = Para un público: solo escena, veredicto y reproducción
help-search = Buscar escenarios
help-page = Esta página
help-lead = Aquí corre un protocolo real, simulado en tu navegador. Elige una herramienta de la barra, haz clic en un nodo o traza una línea, y mira qué pasa. Toda ejecución se puede rebobinar y compartir.
link-instead = En su lugar se muestra:
link-gallery = Buscar en la galería
link-stay = Seguir con esta ejecución
link-paste = Pégalo aquí
link-whole = El enlace completo
link-open = Abrir
link-have = ¿Tienes el enlace completo?

## Handing a run on

share-link = Enlace
share-embed = Insertar
share-picture = Imagen
share-file = Archivo
share-no-panel = Ninguno
share-stage = La escena en este momento.
share-png = PNG, para diapositivas y chats
share-svg = SVG, para imprimir: nítido a cualquier tamaño
share-files = La ejecución para llevar, y para otros programas. La línea de comandos lee el escenario y lo ejecuta igual que esta página.
share-page = Esta ejecución como página en un solo archivo, para un aula sin red
share-scenario = Escenario (JSON)
save-trace = Traza (JSON lines)
share-shiviz = Traza para ShiViz
share-numbers = Números (CSV)
share-short = { $count } caracteres: cabe en todas partes.
share-long = { $count } caracteres: cabe en los navegadores; algunos chats lo cortan.
share-too-long = { $count } caracteres: demasiado largo para algunos navegadores.
share-lead = Quien abra este enlace ve la misma ejecución, bit a bit, en este momento.
share-as-page = Página
share-light = Claro
share-dark = Oscuro
share-width = Ancho
share-height = Alto
share-where = Dónde va
share-size = Tamaño
share-what = Qué muestra
share-transport = Controles
share-transport-about = línea de tiempo y velocidad
share-faults-about = quien lee puede romper cosas
share-panel = Panel
share-start = Inicio
share-here = En este momento
share-here-about = si no, al inicio de la ejecución
share-plays = Reproducir enseguida
share-plays-about = en cuanto se vea
share-theme = Tema
share-readers = La de quien lee
share-title = Título que leen los lectores de pantalla
share-preview = Vista previa
share-snippet = Código
share-length = { $count } caracteres.
share-copy = Copiar el código

## The set-up

rail-none = Este patrón aún no tiene algoritmo.
rail-workload = Carga
rail-more-workload = Más sobre la carga
rail-network = Red
rail-more-network = Más sobre la red
rail-dice = Sacar otra semilla
rail-seed = Semilla
rail-nodes-about = Cuántos nodos tiene el sistema.
rail-reset = Restablecer
rail-cluster = Clúster
rail-defaults = Valores de
rail-custom = propios
rail-sources = De dónde salen estos valores
rail-set = { $count } cambiados
control-none = ninguno
control-a-span = una duración como 500ms o 2s
control-wrong = “{ $value }” no vale: { $possible }.
control-value = { $what }, valor
control-value-in = { $what }, valor en { $unit }
control-law = { $what }, distribución
control-a-delay = una duración como 20ms

## The stage

stage-behind = Va a { $speed } de la velocidad elegida
stage-goal = Simulando hasta { $time }
stage-full = Pantalla completa
stage-view = Vista
stage-zoom-out = Alejar
stage-zoom-out-key = Alejar (−)
stage-zoom-in = Acercar
stage-zoom-in-key = Acercar (+)
stage-tidy = Ordenar y ajustar
stage-tidy-key = Todos los nodos a su sitio (0)
stage-is = Clúster: { $nodes } y { $clients }
compare-run = ejecución B
stage-lost = Perdido
stage-select = Elegir
stage-select-about = Haz clic en un nodo, un mensaje o un fallo para verlo por dentro.
stage-more = Más
stage-tools = Herramientas de fallos
stage-board = Tablero
stage-board-choice = Tablero que se muestra
stage-divider = Separador entre el mapa y el tablero
stage-box = { $name }, contiene { $servers }
aim-keys = Espacio elige, Enter corta.
aim-lasts = durante
aim-name = { $what }, en mano
aim-apply = Aplicar
menu-look = Ver por dentro
menu-more = Más, con valores…
menu-name = Qué se puede hacer con { $what }
menu-link = Enlace { $a } – { $b }
menu-all = { $what }, en todos
menu-cut-off = Aislar del resto
faults-lasts-hint = hasta reparar, o 2s, 500ms…
faults-kinds = Tipos de fallo
faults-aim = Apuntar en la escena
faults-apply = Aplicar ahora
faults-now = Pasa en este momento de la ejecución, y forma parte del enlace.
faults-no-message = Ahora no hay ningún mensaje en camino.
faults-message = Mensaje
faults-side = Un lado
faults-link = Dos nodos, o uno para todos sus enlaces

## The transport and the time line

state-simulating = simulando
state-playing = en marcha
state-breakpoint = parado en un breakpoint
state-end = fin de la ejecución
state-start = al inicio
state-violation = parado en una violación
state-paused = en pausa
transport-start = Volver al inicio
transport-back = Evento anterior
transport-back-key = Evento anterior (Izquierda)
transport-pause = Pausa
transport-play = Reproducir
transport-play-key = Reproducir, pausar (Espacio)
transport-on = Evento siguiente
transport-on-key = Evento siguiente (Derecha)
breaks-title-key = Breakpoints (B)
transport-events = { $count ->
    [one] { $count } evento
   *[other] { $count } eventos
 }
transport-previous = Momento interesante anterior (,)
transport-next = Momento interesante siguiente (.)
transport-mark = Marca { $number } de { $all }
transport-speed = Velocidad
timeline-and = {" y "}
timeline-remove = Quitar { $what } de la ejecución
fault-remove = Quitar de la ejecución
timeline-fault = Fallo: { $what }, desde { $from }
timeline-fault-to = Fallo: { $what }, de { $from } a { $to }
timeline-name = Línea de tiempo
timeline-most = como mucho { $count } en { $time }
branches-title = Ramas
branches-first = Curso de los hechos: { $name }
branches-leaving = Curso de los hechos: { $name }, sale a los { $time }
violations-title = Violaciones
violations-none = ninguna
violations-count = { $count ->
    [one] { $count } violación
   *[other] { $count } violaciones
}
violations-breaches = { $count }× invariante roto
violations-one = Violación { $number } de { $all }{ $run ->
    [none] {""}
   *[other] {" "}en { $run }
}, { $time }
violations-breach = Invariante roto { $number } de { $all }{ $run ->
    [none] {""}
   *[other] {" "}en { $run }
}, { $time }

## Breakpoints

breaks-none = ninguno
breaks-active = { $count } de { $all } activos
breaks-about = La ejecución se para en cuanto se cumple uno de estos.
breaks-edit = Cambiar
breaks-remove = Quitar el breakpoint { $number }: { $what }
breaks-one = Breakpoint { $number }: { $what }
breaks-one-at = Breakpoint { $number }: { $what }, { $time }
breaks-any-node = en cualquier nodo
breaks-instant = Instante
breaks-arrives = Llega { $what }
breaks-side = Sentido
breaks-above = sube de
breaks-below = baja de
breaks-limit = Límite
breaks-choose = Elegir …
breaks-grade = Qué pasa con ella
breaks-share = De cada 100 peticiones
breaks-within = Respondidas en
breaks-label = Qué de él
breaks-value = Pasa a ser
breaks-now = ahora { $value }
breaks-add = Añadir
breaks-change = Cambiar { $number }
breaks-form = Un breakpoint

## The event log

events-filter = Filtro
events-looking = Buscando…
events-none-such = No hay ningún evento así.
events-none = Todavía no ha pasado nada de este tipo.
events-follow = Ir al cursor
events-search = Buscar eventos
events-any-node = Todos
events-name = Eventos, los más recientes primero
events-at = { $time }, evento { $number }

## The inspector

inspector-about = Haz clic en un nodo, un mensaje o un fallo para verlo por dentro. O elige aquí un nodo:
inspector-faults = Fallos de esta ejecución:
changed-before = antes:
node-caption = En la escena
changed-now = ahora mismo
changed-ago = hace { $time }
changed-nothing = No cambió nada de lo que se ve aquí.
changed-title = Último evento
branch-missing = Esta rama ya no existe.
branch-leaves = Sale de
branch-show = Mostrar
branch-delete = Borrar
branch-shown = a la vista
branch-kept = en segundo plano
branch-reached = Simulada hasta
compare-end = Una sola ejecución
branch-all = Cursos de los hechos:
breach-none = En esta ejecución no se rompió ningún invariante.
breach-excused = excusado: supone que { $what }
breach-title = Se rompió un invariante
breach-invariant = Invariante
breach-then = justo entonces
breach-now = en el instante mostrado
breach-states = Estados de los nodos
witness-none = En esta ejecución toda respuesta tiene explicación.
witness-draw = Mostrar las operaciones
why-title = ¿Por qué es una violación?
console-field = Preguntar a { $node }: { $usage }
console-ask = Preguntar
console-answers = Respuestas, la más reciente al final
console-title = Consola
console-at = pregunta en { $node }
console-type = Escribe { $usage }. Para programar un comando, añade al final un instante como “at 12s”.
fault-gone = Este fallo ya no está en la ejecución.
fault-to-end = el final de la ejecución
fault-from = Desde
fault-heal = Reparar ahora
fault-about = Reparar lo termina en este momento. Quitarlo rehace la ejecución como si nunca hubiera existido.
fault-chaos = Lo creó el caos del escenario, a partir de la semilla.
fault-active = activo
fault-over = inactivo
fault-effect = Efecto
fault-no-effect = ninguno: { $why }
fault-no-target = su objetivo no estaba
guide-name = Esta ejecución
guide-first = ¿Es tu primera vez?
guide-start = Escribe en un nodo, lee en otro
inside-left = quedan { $left } de { $whole }
inside-timers = Temporizadores
inside-no-sync = sin sync en curso
inside-next-sync = próximo sync { $time }
inside-unsynced = { $count ->
    [one] { $count } escritura
   *[other] { $count } escrituras
} sin llegar al disco, { $sync }
inside-disk-title = Memoria y disco
inside-memory = Memoria
inside-disk = Disco
inside-synced = Todo está en el disco.
inside-ahead = { $time } adelantado
inside-behind = { $time } atrasado
inside-true-time = en hora
inside-clock-off = Reloj propio { $off }
inside-true = real
inside-clock = Reloj
inside-own-clock = Reloj propio
inside-life = vida { $number }
inside-lost = { $count ->
    [one] { $count } escritura perdida
   *[other] { $count } escrituras perdidas
}
inside-since = { $life } desde { $time }
inside-down = caído desde { $time }
inside-lives = Vidas
link-partition = cortado por una partición
link-well = bien
link-cut = cortado
link-flap = intermitente
link-loss = pérdidas
link-duplicate = duplicados
link-reorder = desordenado
link-latency = latencia
link-bandwidth = ancho de banda
link-title = enlace
message-flying = en camino
message-lost = perdido
message-unsent = aún no enviado
message-gone = ya no está en camino
message-arrives = Llega
message-takes = Tarda
message-from = De
message-to = Para
message-sent = Enviado
message-drop = Descartar
message-delay = Retrasar
message-duplicate = Duplicar
node-serving = En servicio
node-waiting = En espera
node-log-disk = Lo que hay en su disco. De lo comprometido volverá a enterarse.
node-log-solid = Lleno: comprometido, hasta donde sabe este nodo.
node-log-dashed = Discontinuo
node-log-open = todavía no.
node-on-disk = En su disco

## The verdict, and why it is so

verdict-why = ¿Por qué?
verdict-cost = Qué costó
sheet-back = A la escena
sheet-violation = Violación { $number } de { $all }
sheet-previous = Violación anterior
sheet-next = Violación siguiente
why-go = Ir a { $number }, { $time }
why-undecided = sin decidir
why-promised = se cumple, garantizado
why-kept = se cumple
why-found = { $count } encontradas
why-less = Pedir menos
why-until = hasta { $time }
why-model = Modelo de consistencia
why-before = Ir justo antes
why-order = Debe ir antes
why-missed = No vio una escritura
lanes-transaction = Transacción
lanes-write = Escritura
lanes-read = Lectura, valor devuelto
lanes-open = Sin respuesta
lanes-order = El orden más largo que funciona
lanes-name = Operaciones en torno a la violación
lanes-fault = { $what }, desde { $time }
lanes-hidden = { $count } op.
lanes-gap = { $number } leyó { $value }
lanes-gap-yet = { $held }, pero { $number } leyó { $value }
lanes-gap-short = no { $value }
lanes-no-order = No se encontró un orden para las demás en el tiempo que había.
lanes-held = Valor de { $key } si las operaciones tienen efecto a lo largo de la línea. Encajan { $fit } de { $count } operaciones.
lanes-held-short = { $key } a lo largo de la línea. Encajan { $fit } de { $count }.

## What a partition cost

cap-running = Ejecutando los otros ajustes, { $share }
cap-of = de { $all }
cap-answered = Respondidas a tiempo
cap-answered-at = Respondidas, { $nodes }
cap-unasked = nadie pidió nada
cap-untold = no se sabe
cap-live = Servidores vivos que responden
cap-odd = Respuestas que ningún orden explica
cap-differ = Distinto al reparar
cap-agree = Tiempo hasta coincidir tras reparar
cap-given = Se renunció a
cap-partition = Partición, { $time }
cap-with-faults = Los primeros { $time }, con sus fallos
cap-outage = Interrupción más larga
cap-no-time = ninguna
cap-calm = Mientras no hay ningún fallo activo: latencia y consistencia
cap-read = Lectura, mediana
cap-write = Escritura, mediana
cap-gave-neither = ninguna
cap-gave-consistency = consistencia
cap-gave-availability = disponibilidad
cap-gave-both = las dos
cap-landed = { $run }: respondidas { $answered } de las peticiones, explicadas { $explained } de las respuestas.
cap-axis-silent = algún nodo calla
cap-axis-live = todo nodo responde
cap-axis-order = un orden explica
cap-axis-every = cada respuesta
cap-axis-some = hay respuestas
cap-axis-odd = contradictorias
cap-sentence = En una frase
cap-where = Dónde acabaron las ejecuciones, desde { $time }
cap-quoted = “{ $what }”
cap-said = Se suele decir
cap-violation = Mostrar una violación
cap-said-title = Lo que se suele decir, y lo que es cierto

## Many seeds

grade-kept = se cumple
grade-broken = no se cumple
grade-undecided = sin decidir
grade-unpromised = no garantizado
grade-excused = falló su supuesto
sweep-run = Ejecutar
sweep-again = Otra vez
sweep-own-thread = en el hilo de la página
sweep-workers = con { $count ->
    [one] { $count } worker
   *[other] { $count } workers
}
sweep-running = { $count } de { $all } hechas, { $where }
sweep-cancelled = Cancelado tras { $count } de { $all }
sweep-done = Las { $all } hechas, { $where }
sweep-count = Cuántas
sweep-progress = Semillas hechas
sweep-about = Este escenario con una semilla tras otra: cuánto dependen del azar sus números y veredictos. Cada barra se puede abrir como ejecución.
sweep-first = La primera ejecución está en marcha.
sweep-name = Barrido de semillas
sweep-promises = Qué pasó con las garantías
sweep-median = Mediana
sweep-mean = Media
sweep-range = Del menor al mayor
sweep-median-range = La mediana está entre, 95 %
sweep-runs = Ejecuciones
sweep-seeds = Semillas
sweep-part = Intervalo
sweep-bar = { $what }: { $runs }. Abre la semilla { $seed }.
sweep-bar-against = { $what }: { $runs }, { $count } contra una garantía. Abre la semilla { $seed }.
sweep-bars = { $what }: una barra por cada parte del intervalo. Las flechas la recorren, Enter abre una ejecución.
sweep-open = Abrir la semilla { $seed }
sweep-more = y { $count }
sweep-side = El escenario y sus ejecuciones
sweep-notable = Ejecuciones que destacan
sweep-least = El menor
sweep-middle = En el medio
sweep-most = El mayor
sweep-against = { $count ->
    [one] { $count } ejecución
   *[other] { $count } ejecuciones
} contra una garantía
sweep-opened = Última abierta: semilla { $seed }. Los resultados siguen mientras siga el escenario.
sweep-scenario = Este escenario
sweep-entry = Ejecutar con muchas semillas (N)

## Two runs beside each other

compare-of = { $what } de { $run }
compare-end-key = Una sola ejecución (M)
compare-exit = Salir
compare-differs = En qué difieren las ejecuciones
compare-parameter = Parámetro
compare-branch = Rama
compare-on = sí
compare-off = no
compare-waiting = { $count ->
    [one] { $count } espera
   *[other] { $count } esperan
} en { $node }
compare-catching = Simulando la otra ejecución
compare-run-b = Ejecución B: { $what }
compare-reached = Contado hasta { $time }.
compare-numbers = Las dos ejecuciones en cifras
compare-against = B frente a A
grade-never = nunca garantizado
grade-assumption = supuesto roto
compare-no-promise = sin esa garantía
compare-curve = Latencia, parte de operaciones respondidas
compare-no-curve = Latencia: aún sin valores
compare-within = 99 % respondidas en { $time }
compare-ever = { $share } respondidas en total
compare-no-values = sin valores
compare-curves = Latencia: { $a } en A, { $b } en B
compare-breaches = { $count }× invariante roto
compare-unanswered = { $count } sin respuesta
compare-answered = todas respondidas
compare-slowest = El 1 % más lento tardó { $time } o más.
compare-no-answer = Aún no hay respuesta.
compare-go = Ir allí
compare-part = Primera diferencia
compare-part-about = Desde aquí son distintas.
compare-begin = Poner otra ejecución al lado (M)
compare-fork = Otro curso de los hechos desde este momento (F)

## Charts

charts-table = { $what }: ver como tabla
charts-warm-up = Hasta { $time } calienta: los gráficos lo muestran, los totales no lo cuentan.
charts-read = { $what } a los { $time }: { $values }
charts-play = Pulsa reproducir
split-map = Quién tiene qué
split-moved = hasta ahora
split-theory = en teoría
split-modulo = hash módulo N
split-moves = Claves que tuvieron que moverse
split-wrong = Enviadas al equivocado
split-load = Carga por shard
split-more = Y { $count } con menos.
split-even = igual { $share }
split-field = Clave que buscar
split-nobody = nadie
split-owner = Dueño
split-copies = Copias
split-heir = Se mueve a
split-look = Buscar una clave
split-key = Clave

## The space-time diagram

save-diagram-svg = Diagrama (SVG)
save-diagram-png = Diagrama (PNG)
save-stage-svg = Escena (SVG)
save-stage-png = Escena (PNG)
save-shiviz-log = Log para ShiViz
save-charts = Gráficos (CSV)
save-numbers = Números (Prometheus)
spacetime-name = Diagrama espacio-tiempo: { $events ->
    [one] { $events } evento
   *[other] { $events } eventos
} desde { $time }. Izquierda y derecha recorren la línea de un nodo, arriba y abajo siguen un mensaje, más y menos amplían y reducen, Enter va allí.
spacetime-view = Vista del tiempo
spacetime-earlier = Antes
spacetime-later = Después
spacetime-more = Más tiempo
spacetime-less = Menos tiempo
spacetime-cut = Aquí pasan demasiadas cosas: amplía.
why-none = Selecciona un evento del diagrama: aquí se cuenta qué llevó a él.
why-past = { $number } de { $events ->
    [one] { $events } evento
   *[other] { $events } eventos
} hasta aquí en esta parte pudieron influir en él. Los otros { $others } están atenuados.
why-faults = fallos
why-lamport = Reloj de Lamport
why-vector = Reloj vectorial
why-own = Reloj propio
why-event = ¿Por qué? { $who } { $what }
why-older = Causas más antiguas
why-causes = Causas, la más antigua primero
why-here = Ir a este momento
why-all = Mostrar todo
why-clocks = Los relojes cuentan desde el borde izquierdo del diagrama.
why-unknown = aquí no se sabe

## Terms of the glossary, as they are written in labels and sentences: all forms, in small letters

explained-acknowledged = confirmado, confirmada, confirmados, confirmadas
explained-anti-entropy = antientropía
explained-append-entries = appendentries
explained-backoff = backoff
explained-ballot = ballot, ronda
explained-checkquorum = checkquorum
explained-clock-drift = deriva del reloj, deriva de los relojes, deriva
explained-clock-skew = desfase del reloj, reloj desfasado
explained-commit-wait = commit wait
explained-committed = comprometida, comprometido, comprometidas, comprometidos, commit
explained-disk-sync = sync del disco
explained-election-timeout = timeout de elección
explained-epoch = época, Época
explained-fencing-token = token
explained-generation-stamp = sello de generación
explained-gossip = gossip
explained-heartbeat = latido, latidos
explained-hot-key = clave caliente, claves calientes
explained-incarnation = encarnación
explained-install-snapshot = installsnapshot
explained-invariant = invariante, invariantes
explained-latency = latencia
explained-lease = lease
explained-linearizable = linealizable, linealizables
explained-open-loop = bucle abierto
explained-oplog = oplog
explained-p99 = p99
explained-partition = partición, particiones
explained-prevote = prevote
explained-queueing = cola, colas, trabajo en cada servidor
explained-quorum = quórum, quorum, mayoría
explained-read-concern = read concern
explained-read-index = readindex
explained-request-vote = requestvote
explained-retry = reintentos
explained-retry-budget = presupuesto de reintentos
explained-revision = revisión
explained-safe-time = tiempo seguro
explained-seed = semilla
explained-session = sesión, sesiones
explained-snapshot = snapshot
explained-stale-read = lectura obsoleta
explained-term = mandato, mandatos
explained-throughput = operaciones por segundo
explained-timeout = timeout
explained-two-choices = dos opciones
explained-violation = violación, violaciones
explained-virtual-nodes = nodos virtuales
explained-watch = watch
explained-write-concern = write concern
explained-znode = znodes
explained-zxid = zxid

## Acerca de este modelo

fidelity-title = Acerca de este modelo
fidelity-follows = { $name }. Basado en: { $follows }.
fidelity-assumptions = Qué supone el modelo
fidelity-omissions = Qué omite
fidelity-sources = Fuentes
fidelity-english = Estas notas solo están disponibles en inglés.
fidelity-loading = Cargando…
fidelity-unavailable = No se pudieron cargar las notas. Comprueba la conexión y vuelve a abrir este diálogo.

## Tiempo de reinicio

rail-restart-time = Tiempo de reinicio
rail-restart-time-about = Lo que tarda en arrancar el proceso de un servidor tras una caída. Hasta entonces rechaza las conexiones.
