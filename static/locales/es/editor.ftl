## The "Write your own node" screen. The ids start with editor-, because code- belongs to the system that runs the code.

editor-name = Código
editor-title = Escribe tu propio nodo
editor-course-title = Programación
editor-course-about = Escribe un nodo en JavaScript y mira cómo lo ejecuta un clúster. Los ejercicios van desde un servidor de eco hasta Raft, y prueban tu código con particiones y caídas.
editor-keywords = escribe escribir tu propio nodo código editor programar programación ejercicios tareas prácticas eco únicos difusión fiable eficiente contador replicado transacciones almacén clave-valor JavaScript JS Maelstrom Gossip Glomers echo IDs broadcast CRDT Kafka log Raft

## Exercises

editor-choose = Ejercicios
editor-position = Ejercicio { $number } de { $of }
editor-exercise = Ejercicio { $number } de { $of }: { $title }
editor-solved = { $title } (resuelto)
editor-free-play = Práctica libre: { $name }
editor-free-play-help = La práctica libre no tiene objetivos. «Formato de mensajes» muestra las peticiones que debe responder tu nodo, y en «Todos los ajustes» puedes cambiar el clúster y la red.
editor-no-exercise = Esta ejecución pertenece a un ejercicio que no está cargado. Abre el archivo del ejercicio para ver sus instrucciones y objetivos.
editor-instructions = Instrucciones
editor-other-languages = Con el comando netsplit también puedes resolver este ejercicio en Python o Go.
editor-other-languages-link = Código inicial y formato de los mensajes
editor-hide-instructions = Ocultar las instrucciones
editor-hint = Mostrar la pista { $number } de { $of }
editor-bad-exercise = No se pudo abrir este ejercicio
editor-unknown-task = El nombre «{ $name }» no existe. Usa uno de estos: { $choices }.
editor-invalid-exercise = El archivo no es un ejercicio válido. Corrige lo siguiente y vuelve a abrirlo.

## The editor

editor-format = Formato de mensajes
editor-open = Editor
editor-close = Cerrar el editor
editor-settings-note = Estos ajustes cambian la ejecución que ves. Los objetivos siempre se comprueban con los ajustes del ejercicio.
editor-run = Ejecutar
editor-leave = Esc y luego Tab sale del editor
editor-completions = Sugerencias
editor-find = Buscar
editor-find-next = Siguiente
editor-find-previous = Anterior
editor-find-all = Seleccionar todo
editor-find-case = Distinguir mayúsculas
editor-find-regexp = Expresión regular
editor-find-word = Palabra completa
editor-replace = Reemplazar
editor-replace-all = Reemplazar todo

## Saving

editor-saved = Guardado en el navegador
editor-not-saved = No se pudo guardar tu código porque el almacenamiento del navegador está lleno o bloqueado. Descárgalo antes de cerrar esta página.
editor-other-run = Este código viene con la ejecución que abriste. Tu código guardado no ha cambiado.
editor-other-tab = Otra pestaña ha guardado un código distinto, así que esta versión se guarda como copia. Las dos están en «Tu trabajo».
editor-copy = Estás editando una copia. El ejercicio se abre con tu otro código guardado.
editor-load-saved = Cambiar a la otra versión
editor-keep-draft = Usar esta versión
editor-replaced = Se ha reemplazado tu código.
editor-reset = Restablecer
editor-reset-title = Reemplazar tu código por el código inicial
editor-restore = Versión anterior
editor-restore-title = Cambiar al código que tenías antes del último reemplazo
editor-open-title = Abrir un archivo JavaScript o un ejercicio
editor-download = Descargar
editor-download-title = Descargar este archivo, por ejemplo para entregarlo
editor-export = Exportar para Maelstrom
editor-exported = Se exportó un script para Node.js. Para probarlo, ejecuta: { $command }

## Goals and measurements

editor-goals = Objetivos
editor-goal = Objetivo: { $goal }
editor-goals-met = Objetivos cumplidos: { $done } de { $of }.
editor-passed = Cumplido
editor-failed = Fallido
editor-not-measured = Requiere una ejecución correcta
editor-unchecked = Pulsa «Ejecutar» para comprobar si tu código cumple los objetivos.
editor-checking = Comprobando los objetivos. Ejecuciones terminadas: { $done } de { $of }.
editor-cancel = Cancelar
editor-canceled = Se canceló la comprobación. Pulsa «Ejecutar» para repetirla.
editor-aborted = La comprobación se detuvo de forma inesperada, quizá por falta de memoria. Pulsa «Ejecutar» para reintentarlo.
editor-edited = Has editado el código después de esta comprobación. Pulsa «Ejecutar» para repetirla.
editor-all-passed = Tu código cumple todos los objetivos.
editor-next = Siguiente ejercicio
editor-show-run = Mostrar la ejecución que decidió este objetivo
editor-show-failure = Ir al fallo
editor-run-name = { $title }, semilla { $seed }:
editor-run-below = { $title }, semilla { $seed } (se muestra abajo):
editor-measurements = Mediciones
editor-pause-to-measure = Se mide al pausar
editor-messages = Mensajes por operación
editor-messages-note = Sin mensajes de clientes
editor-median = Latencia mediana
editor-maximum = Latencia máxima
editor-until-visible = Hasta que todos leen un valor
editor-until-reply = De la petición a la respuesta
editor-availability = Disponibilidad
editor-availability-note = Éxitos desde el inicio

## The console

editor-console = Consola
editor-console-hint = Haz clic en una línea para ir a ese momento
editor-console-empty = Todavía no hay salida. Aquí aparecen las líneas de console.log().
editor-no-stderr = Todavía no hay salida. Aquí aparece lo que los nodos escribieron en stderr.
editor-all-nodes = Todos los nodos
editor-other-nodes = Mostrar la salida de otro nodo
editor-more-nodes = { $count } más
editor-errors = { $count ->
    [one] 1 error
   *[other] { $count } errores
}
editor-earlier = Mostrar líneas anteriores
editor-line = línea { $line }
editor-crash = { $node } se cayó a los { $time }.
editor-crash-on-message = { $node } se cayó a los { $time } al procesar este mensaje:
editor-paused-on-error = en pausa por un error

## The reference. Backticks mark code.

editor-envelope = Un mensaje es un objeto JSON con `src`, `dest` y `body`. Los ejemplos solo muestran el cuerpo. El `in_reply_to` de una respuesta debe ser igual al `msg_id` de la petición, y `node.reply` lo rellena por ti.
editor-workload = La carga de trabajo { $name }
editor-service = El servicio { $name }
editor-common = Arranque y errores
editor-request = Petición
editor-reply = Respuesta
editor-api = La API del nodo
editor-api-ids = Los nombres de este nodo, de todos los nodos y de los demás nodos.
editor-api-on = Procesa los mensajes de un tipo. `node.onMessage` procesa todos los demás.
editor-api-init = Se ejecuta cuando arranca el nodo y después de cada reinicio.
editor-api-reply = Responde a una petición. Por defecto, el tipo es el de la petición más `_ok`.
editor-api-send = Envía un mensaje, que la red puede perder.
editor-api-rpc = Envía una petición y devuelve el cuerpo de la respuesta. Lanza un `RpcError` si la respuesta es un error, o con el código 0 si se agota el tiempo.
editor-api-error = En el manejador de una petición, envía una respuesta de error. Cualquier otra excepción no capturada hace caer el nodo.
editor-api-timers = Los temporizadores y `Date` usan el tiempo simulado, y `Math.random` usa la semilla de la ejecución.
editor-api-disk = Guarda valores JSON que sobreviven a una caída. Una escritura solo queda a salvo de un corte de energía cuando termina `await node.disk.sync()`.
editor-api-show = Muestra valores junto a este nodo en la imagen.
editor-api-log = Escribe una línea en la consola.
