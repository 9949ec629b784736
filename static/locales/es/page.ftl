# What the page says around a run: titles of panels, lines at its lower edge, the cells under the stage, words on the stage.

## Panels

page-to-stage = Ir a la escena
log-all = Todo
log-notable = Destacado
log-lost = Perdidos
log-failed = Fallidas

## Numbers and settings

count-nodes = { $count ->
    [one] 1 nodo
   *[other] { $count } nodos
}
count-faults = { $count ->
    [one] 1 fallo
   *[other] { $count } fallos
}
speed-real = tiempo real
speed-slower = 1/{ $count } del tiempo real
speed-times = { $speed } tiempo real
value-other = aquí va otra cosa
law-constant = Constante
law-uniform = Uniforme
law-log-normal = Log-normal
law-exponential = Exponencial
law-normal = Normal
law-pareto = Pareto
law-value = valor
law-min = mín.
law-max = máx.
law-median = mediana
law-sigma = sigma
law-mean = media
law-sd = desviación
law-scale = escala
law-shape = forma
measured-operations-ok = Operaciones respondidas
measured-operations-failed = Operaciones fallidas
measured-operations-timed-out = Operaciones con timeout
measured-operations-unanswered = Operaciones sin respuesta
measured-longest-write-outage-ms = Mayor tiempo sin una escritura correcta (ms)
measured-goodput-per-s = Respondidas por segundo
measured-throughput-per-s = Terminadas por segundo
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

## The cells under the stage

cell-answered = { $count ->
    [one] 1 operación respondida
   *[other] { $count } operaciones respondidas
}
cell-answered-short = { $count } con respuesta
cell-failed = { $count ->
    [0] Ninguna falló.
   *[other] { $count } con fallo o timeout.
}
cell-failed-open = { $count ->
    [0] Ninguna falló
   *[other] { $count } con fallo o timeout
}, { $all } en camino.
cell-failed-waiting = { $count ->
    [0] Ninguna falló
   *[other] { $count } con fallo o timeout
}, { $all } en espera.
graded-broken = garantizado
graded-excused = excusado
cell-broken = Incumplida a los { $time }: { $what }
cell-breaches = { $count ->
    [one] 1 incumplimiento
   *[other] { $count } incumplimientos
}
cell-violations = { $count ->
    [0] Sin violaciones
    [one] 1 violación
   *[other] { $count } violaciones
}
cell-served = { $span ->
    [run] En total
   *[second] Último segundo
}: { $share } respondido
cell-served-short = { $share } servido
cell-requests = { $count } de { $all } peticiones{ $asked ->
    [0] .
   *[other] , { $asked } en espera.
}
cell-unanswered = { $span ->
    [run] En total
   *[second] Último segundo
}: sin respuestas
cell-unanswered-short = Sin respuestas
cell-unasked = { $span ->
    [run] En total
   *[second] Último segundo
}: sin peticiones
cell-unasked-short = Sin peticiones
cell-waiting = { $count ->
    [0] Ningún cliente espera.
    [one] Espera 1 operación.
   *[other] Esperan { $count } operaciones.
}
cell-parted = Red dividida hace { $time }
cell-parted-short = Dividida { $time }
cell-also = { $sides }; además { $faults }
cell-no-faults = Sin fallos activos
cell-data-lost = Datos perdidos
cell-lost-writes = { $count ->
    [one] 1 escritura perdida
   *[other] { $number } escrituras perdidas
}
cell-messages = { $count ->
    [0] No hay mensajes en camino.
    [one] 1 mensaje en camino.
   *[other] { $count } mensajes en camino.
}
cell-faults = { $count ->
    [one] 1 fallo activo
   *[other] { $count } fallos activos
}
cell-down = { $count ->
    [one] 1 nodo caído
   *[other] { $count } nodos caídos
}

## The armed tool

aim-receiver = Desde { $nodes }. Haz clic en el receptor.
aim-other-end = Has elegido { $nodes }. Haz clic en el otro extremo, o en { $nodes } otra vez para todos sus enlaces.
aim-line = Traza una línea, o elige un recuadro o nodos.
aim-side = { $nodes } en un lado, los demás en el otro.
aim-side-clients = { $nodes } en un lado; los demás, también los clientes, en el otro.
aim-parts-nothing = La línea deja todos los nodos en el mismo lado.
spared-none-down = Todos los nodos están en marcha: no hay nada que reiniciar.
spared-down = Ya caídos: { $nodes }.
spared-still = Ya caídos o en pausa: { $nodes }.
spared-others = { $nodes } y { $count } más
target-all = todos

## What was done to the run

done-none-healed = No hay nada que reparar.
done-all-healed = Todos los fallos están reparados.
done-fault-out = El fallo se ha quitado de la ejecución.
done-asked = Petición enviada. Sigue la ejecución para ver la respuesta.
undone = Deshecho.
undone-what = Deshecho: { $what }
redone = Rehecho.
redone-what = Rehecho: { $what }
refused = Eso no encaja aquí.
refused-fault = No es posible con los fallos de esta ejecución: { $why }.
refused-action = No es posible con lo que se hace en esta ejecución: { $why }.
anew-same-seed = Empieza de nuevo con la misma semilla.
anew-other-seed = Empieza de nuevo con otra semilla.
anew-algorithm = Otro algoritmo, desde el principio.
anew-of-many = Una de las muchas ejecuciones, con la semilla { $seed }.

## The console of a node

console-usage = { $others } o { $last }
console-try = Comando desconocido. Prueba { $usage }. Para programar un comando, añade al final un instante como “at 12s”.
console-no-instant = “{ $when }” no es un instante como 12.5s
console-no-node = No existe { $node }.
console-no-client = No hay ningún cliente que pueda preguntar.
console-run-ended = La ejecución ha terminado. Rebobínala o alárgala para enviar más peticiones.

## Where the playback stops

stop-here = { $what } En pausa.
stop-beside = En B: { $what } En pausa.
break-stopped = Detenido a los { $time }. Breakpoint { $number }: { $what }.
break-time = Tiempo
break-fact = Estado de un nodo
break-on-notable = Pasa algo destacado
break-on-fault = Empieza o termina un fallo
break-on-failed = Falla una operación
break-on-lost = Se pierde un mensaje
break-on-start = Arranca un nodo
break-on-timer = Vence un temporizador
break-on-arrive = Llega un mensaje
break-on-served = Se completa un trabajo
break-on-synced = Una escritura llega al disco
break-on-broken = Se corta un stream
break-on-any = Un evento
break-at = A los { $time }
break-at-node = { $what } ({ $node })
break-rises = { $what }: más de { $limit }
break-falls = { $what }: menos de { $limit }
break-becomes = { $node }: { $what } pasa a { $value }
break-answered = { $share } % con respuesta en { $time } como máximo
break-wants-time = Di cuándo: por ejemplo, 2,5 s.
break-wants-event = Elige un evento.
break-wants-limit = Di qué número es el límite.
break-wants-value = Di qué valor debe tomar.
break-of-promise = Garantía
break-of-answers = Respuestas a tiempo
break-violated = ya no se cumple
break-kept = se cumple
break-though-promised = se incumple aunque se garantiza
break-excused = se incumple, un fallo lo excusa
break-never-promised = no se cumple, nunca se garantizó
break-wants-promise = Elige una garantía.
break-wants-share = Di cuántas de 100 peticiones, y el tiempo: 99 y 200 ms.

## Branches, and two runs side by side

branch-main = Principal
branch-begun = Una rama desde aquí: tus cambios se quedan en ella.
branch-left = Una rama: { $name }. La ejecución como estaba se conserva al lado.
branch-not-named = Otra rama ya se llama así, o el nombre es demasiado largo.
branch-deleted = La rama se ha borrado.
beside-broke = En B: { $what }
beside-same = Hasta ahora las dos ejecuciones son iguales.

## Links

link-none = Eso no es un enlace a una ejecución.
link-differs = Este enlace se hizo con otra versión: la ejecución no es igual a la que se compartió.
link-unknown = Ese escenario no existe
link-unknown-why = En la galería no hay ningún escenario llamado “{ $name }”.
link-no-gallery = No se pudo cargar la galería.
link-unfit = Este escenario no se puede abrir
link-unfit-why = Lo que dice “{ $name }” no encaja con esta versión de netsplit.
link-cut-short = Este enlace está cortado
link-cut-short-why = Le falta el final. Pídelo otra vez, o cópialo entero. Los programas de chat y de correo a veces acortan o parten los enlaces largos.
link-newer = Este enlace es de un netsplit más nuevo
link-newer-why = Recarga la página: puede que ya esté actualizada.
link-garbled = Este enlace cambió por el camino
link-garbled-why = Algunos de sus caracteres no son los que eran. Los programas de chat y de correo a veces acortan o parten los enlaces largos.
link-invalid = Este enlace dice algo que no se puede ejecutar
link-invalid-why = El enlace está entero, pero lo que dice no es un escenario válido.
link-too-long = Este enlace es demasiado largo
link-too-long-why = Dice más de lo que puede tener un escenario.
link-more = y { $count } más
holds-scenario = Escenario
holds-seed = { $algorithm }, semilla { $seed }
holds-moment = Momento
holds-event = { $time }, evento { $event }
holds-hash = Hash de la traza
embed-in-html = En el código fuente de la página.
embed-in-markdown = En un archivo Markdown de mdBook, MkDocs o Jekyll, con una línea vacía antes y después.
embed-in-docusaurus = En un archivo .mdx o .md.
embed-in-quarto = En un archivo .qmd. En la salida PDF se omite.
embed-in-jupyter = En una celda de código; ejecútala una vez.
embed-in-moodle = En una página o etiqueta: Herramientas, Código fuente. Los mensajes de estudiantes no pueden llevar frames.
embed-in-canvas = En una página: con el botón </> debajo del editor.
embed-small = Pequeño
embed-column = Columna
embed-wide = Ancho

## A scenario from another site

source-not-fetched = No se pudo descargar este escenario
source-https = Solo se puede abrir una dirección que empiece por https://.
source-silent = { $host } no respondió, o no deja que otros sitios lean el archivo (tiene que enviar Access-Control-Allow-Origin, como hace GitHub con los archivos raw y los gists).
source-status = { $host } respondió con el estado { $number }.
source-nothing = { $host } no envió nada.
source-broke-off = Lo que envió { $host } se cortó.
source-large = El archivo es mayor que los { $number } KiB que puede tener un escenario.
source-no-text = Lo que envió { $host } no es texto.

## Copies, files, and parts of the program

copy-done = Copiado.
copy-refused = Aquí no se permite copiar: selecciona el texto.
save-done = Se ha guardado { $name }.
save-for-shiviz = Se ha guardado { $name }. ShiViz lo lee con su valor por defecto, { $parser }
save-refused = Aquí no se permite guardar.
save-page = Se ha guardado netsplit.html. Se abre desde el disco, en cualquier navegador.
save-no-page = Ese archivo no se puede crear aquí: no se pudieron descargar sus partes.
fetch-waits = Descargando esa parte de netsplit.
fetch-failed = No se pudo descargar una parte de netsplit. ¿Sigue conectada esta máquina?

share-in-percent = { $percent } %
