# Messages for the page around a run: the verdict bar, notices, breakpoints, links and files.

## Panels

page-to-stage = Saltar a la simulación
log-all = Todo
log-notable = Destacado
log-faults = Fallos y acciones
log-lost = Perdidos
log-failed = Fallidas

## Numbers and settings

count-nodes = { $count ->
    [one] 1 nodo
   *[other] { $count } nodos
}
speed-real = tiempo real
speed-slower = 1/{ $count } de lo real
speed-times = { $speed } tiempo real
value-other = Escribe un valor válido.

## Probability distributions and their parameters

distribution-constant = Constante
distribution-uniform = Uniforme
distribution-log-normal = Log-normal
distribution-exponential = Exponencial
distribution-normal = Normal
distribution-pareto = Pareto
distribution-value = valor
distribution-min = mín.
distribution-max = máx.
distribution-median = mediana
distribution-sigma = sigma
distribution-mean = media
distribution-sd = desv. típica
distribution-scale = escala
distribution-shape = forma

## Metrics

measured-operations-ok = Peticiones correctas
measured-operations-failed = Peticiones fallidas
measured-operations-timed-out = Peticiones con timeout
measured-operations-unanswered = Peticiones sin respuesta
measured-longest-write-outage-ms = Mayor interrupción de escrituras (ms)
measured-faults-without-leader = Fallos que no encontraron líder
measured-latency-by-outcome-ms-ok-p50 = Latencia mediana de los éxitos (ms)
measured-latency-by-outcome-ms-ok-p99 = Latencia p99 de los éxitos (ms)
measured-latency-by-outcome-ms-failed-p50 = Latencia mediana de los fallos (ms)
measured-latency-by-outcome-ms-failed-p99 = Latencia p99 de los fallos (ms)
measured-goodput-per-s = Peticiones correctas por segundo
measured-throughput-per-s = Peticiones terminadas por segundo
measured-latency = Latencia, { $which ->
    [mean] media
    [max] máxima
   *[other] { $which }
} (ms)
measured-latency-intended = Latencia desde el inicio previsto, { $which ->
    [mean] media
    [max] máxima
   *[other] { $which }
} (ms)

## The verdict bar. The "-short" texts are for phones.

# These two qualify the title of a cell, as in "0% answered, assumption not met".
graded-broken = garantía violada
graded-excused = supuesto no cumplido

## Instructions for the active fault tool

aim-line = Traza una línea o selecciona los nodos de un lado.
aim-side = Separa { $nodes } de los demás nodos.
aim-side-clients = Separa { $nodes } de los demás nodos y clientes.
aim-parts-nothing = Todos los nodos quedan en el mismo lado. Traza la línea entre ellos.

## Notices after an edit

done-none-healed = No hay fallos que reparar.
done-all-healed = Todos los fallos reparados.
done-fault-out = Fallo eliminado.
done-asked = Petición añadida. Pulsa Reproducir para ver la respuesta.
undone = Deshecho.
undone-what = Deshecho: { $what }
redone = Rehecho.
redone-what = Rehecho: { $what }
refused = Ese cambio no es posible en esta ejecución.
# $why is a lowercase clause from problems.ftl.
refused-fault = Con ese cambio, un fallo no sería válido: { $why }.
refused-action = Con ese cambio, una acción no sería válida: { $why }.
anew-same-seed = Ejecución reiniciada con la misma semilla.
anew-other-seed = Ejecución reiniciada con otra semilla.
anew-algorithm = Se ha cambiado de algoritmo y ha empezado una ejecución nueva.
anew-of-many = Se ha abierto la ejecución del barrido con la semilla { $seed }.

## A node's console

console-run-ended = La ejecución ha terminado. Rebobínala o alárgala para continuar.

## Breakpoints and automatic pauses

# $what is a complete sentence.
stop-here = { $what } En pausa.
stop-beside = En la ejecución B: { $what } En pausa.
break-stopped = En pausa a los { $time } por el breakpoint { $number }: { $what }.
break-time = Tiempo
break-fact = Estado de un nodo
break-on-notable = Ocurre un evento destacado
break-on-fault = Empieza o termina un fallo
break-on-failed = Falla una petición
break-on-lost = Se pierde un mensaje
break-on-start = Arranca un nodo
break-on-timer = Vence un temporizador
break-on-arrive = Llega un mensaje
break-on-served = Un nodo termina una tarea
break-on-synced = Una escritura se sincroniza en disco
break-on-broken = Se corta una conexión
break-on-any = Cualquier evento
break-at = A los { $time }
break-at-node = { $what } ({ $node })
break-rises = La métrica «{ $what }» supera { $limit }
break-falls = La métrica «{ $what }» baja de { $limit }
break-becomes = { $node }: { $what } pasa a { $value }
break-answered = { $share } % de las peticiones respondidas en { $time } como máximo
break-wants-time = Escribe un tiempo, como 2,5 s.
break-wants-event = Elige un evento.
break-wants-limit = Escribe un número como umbral.
break-wants-value = Escribe el valor que hay que esperar.
break-of-promise = Garantía
break-of-answers = Tiempo de respuesta
# The options for the grade that a guarantee's breakpoint waits for. The first matches any grade but "Held".
break-violated = Falla por cualquier motivo
break-kept = Cumplida
break-though-promised = Violada
break-excused = Supuesto no cumplido
break-never-promised = No garantizada
break-wants-promise = Elige una garantía.
break-wants-share = Escribe un porcentaje y un tiempo, como 99 y 200 ms.

## Branches and comparisons

branch-main = Principal
branch-begun = Rama creada. Los cambios que hagas ahora solo afectan a esta rama.
branch-left = Se ha creado la rama “{ $name }”. La ejecución original no cambia.
branch-not-named = Ese nombre ya está en uso o es demasiado largo.
branch-deleted = Rama eliminada.
beside-broke = En la ejecución B: { $what }
beside-same = Hasta ahora las dos ejecuciones son iguales.

## Opening and sharing links

link-none = Eso no es un enlace de netsplit.
link-differs = Este enlace se creó con otra versión de netsplit, así que la ejecución difiere de la que se compartió.
link-unknown = Escenario no encontrado
link-unknown-why = En la galería no hay ningún escenario llamado “{ $name }”.
link-no-gallery = No se pudo cargar la galería.
link-unfit = Este escenario no se puede abrir
link-unfit-why = “{ $name }” no es un escenario válido para esta versión de netsplit.
link-cut-short = Este enlace está incompleto
link-cut-short-why = Falta el final del enlace. Las aplicaciones de chat y de correo a veces cortan los enlaces largos. Cópialo entero o pídelo de nuevo.
link-newer = Este enlace necesita una versión más reciente de netsplit
link-newer-why = Recarga la página para buscar una actualización.
link-garbled = Este enlace está dañado
link-garbled-why = Algunos caracteres del enlace han cambiado. Las aplicaciones de chat y de correo a veces alteran los enlaces largos. Cópialo otra vez o pide uno nuevo.
link-invalid = Este enlace contiene un escenario no válido
link-invalid-why = El enlace está intacto, pero el escenario que contiene tiene errores.
link-too-long = Este enlace es demasiado largo
link-too-long-why = El escenario de este enlace supera el tamaño máximo.
link-more = y { $count } más
timeline-more-faults = { $count ->
    [one] { $fault } y 1 fallo más
   *[other] { $fault } y { $count } fallos más
}
holds-scenario = Sistema
holds-seed = { $algorithm }, semilla { $seed }
holds-moment = Posición
holds-event = { $time }, evento { $event }
holds-hash = Hash de la traza
holds-code = Código
holds-code-version = Incluido, tal como se ejecutó por última vez

## Loading a scenario from another site

source-not-fetched = No se pudo descargar este escenario
source-https = La URL debe empezar por https://.
source-silent = { $host } no respondió o no permite que otros sitios lean el archivo. El servidor debe enviar la cabecera Access-Control-Allow-Origin, como hace GitHub con los archivos raw y los gists.
source-status = { $host } respondió con el estado HTTP { $number }.
source-broke-off = Se interrumpió la descarga desde { $host }.
source-large = El archivo supera el límite de { $number } KiB de un escenario.
source-no-text = El archivo de { $host } está vacío o no es texto UTF-8. Si es JSON o YAML, guárdalo como UTF-8.

## Copying, saving and downloading

copy-done = Copiado.
copy-refused = Tu navegador ha bloqueado la copia. Selecciona el texto y cópialo a mano.
save-done = Se ha guardado { $name }.
save-progress = Guardando { $name }…
save-for-shiviz = Se ha guardado { $name }. Ábrelo en ShiViz con la expresión de análisis predeterminada: { $parser }
save-refused = Tu navegador ha bloqueado la descarga.
save-page = Se ha guardado { $name }. Puedes abrirlo sin conexión en cualquier navegador.
save-no-page = No se pudo guardar la página sin conexión porque falló la descarga de algunos de sus archivos.
fetch-waits = Cargando…
fetch-updated = netsplit se ha actualizado. Recargando…
fetch-failed = No se pudo cargar una parte de netsplit. Comprueba tu conexión y vuelve a intentarlo.
share-in-percent = { $percent } %
