file-open = Abrir archivo
file-open-tooltip = Abre un escenario, una lección, un manifiesto de Kubernetes o un archivo de reglas de Prometheus (Ctrl+O). También puedes arrastrarlo a esta página.
file-open-help = Abrir un archivo
file-open-keys = Ctrl+O
file-drop-hint = Suelta un escenario, una lección, un ejercicio, un archivo de trazas, un manifiesto de Kubernetes, un archivo de reglas de Prometheus o un archivo de JavaScript para abrirlo
file-error-title = No se pudo abrir { $name }
file-run-unchanged = Tu ejecución actual no ha cambiado.
file-invalid = El archivo tiene errores. Corrige lo siguiente y vuelve a abrirlo.
file-too-large = El archivo es demasiado grande. El límite es de 8 MB.
file-empty = El archivo está vacío.
file-archive = Es un archivo comprimido. Descomprímelo y abre el archivo JSON o YAML que contiene.
file-workbook = Es un libro de una hoja de cálculo. Guárdalo como «CSV UTF-8» y abre ese archivo.
file-bad-gzip = El archivo gzip está dañado o incompleto.
file-encoding = Este archivo no es texto UTF-8. Guárdalo como UTF-8, o como «CSV UTF-8» si es una hoja de cálculo, y vuelve a intentarlo.
file-unreadable = El navegador no pudo leerlo. Comprueba que sea un archivo, no una carpeta, y que no se haya movido.
file-several = Solo puedes abrir un archivo a la vez.
file-no-scenario = El archivo contiene un enlace, pero el enlace no incluye ningún escenario.
file-remote-link = El archivo contiene un enlace a un escenario de otro sitio. Pega ese enlace en la barra de direcciones.

file-system-not-saved = Esta página guardada solo incluye los sistemas que usa su ejecución. Abre el sitio web de netsplit para usar los demás.

# Files of other kinds.
file-unknown-kind = Esto no es un escenario, un archivo de trazas, un manifiesto de Kubernetes ni un archivo de reglas de Prometheus. netsplit lee las trazas en JSON, y los demás en JSON o YAML.
file-several-documents = Un escenario debe ser el único documento de su archivo. Elimina los demás, que están antes o después de una línea con ---.
file-repeated-key = La clave «{ $name }» aparece dos veces. Elimina una o combina sus valores.
file-key-without-value = YAML lee «{ $name }» como una clave sin valor. Pon dos puntos y un espacio entre la clave y su valor.
file-rule-duration = Prometheus no acepta «{ $value }» como duración. Se admiten números enteros con unidades y sin espacios, como 90s, 5m o 1h30m.
file-is-compose = Es un archivo de Docker Compose, que netsplit no puede ejecutar. Conviértelo en un manifiesto de Kubernetes con «kompose convert --stdout» y abre el resultado.
file-is-helm = Este archivo forma parte de un chart de Helm. Genera el chart con «helm template» y abre el resultado.
file-is-kustomization = Es un archivo de Kustomize. Genéralo con «kubectl kustomize» y abre el resultado.
file-is-prometheus-config = Es la configuración de un servidor Prometheus. Abre uno de los archivos de reglas que aparecen en rule_files.
file-is-rule-test = Es una prueba unitaria de promtool. Abre uno de los archivos de reglas que aparecen en rule_files.
file-is-bare-rules = Son reglas de Prometheus sin el resto del archivo de reglas. Un archivo de reglas empieza con «groups:», y cada grupo tiene un nombre y una lista de reglas.
file-has-nested-rules = Este archivo tiene reglas de Prometheus dentro de otros ajustes, como los valores de un chart de Helm. Copia los grupos de reglas a un archivo que empiece con «groups:» y ábrelo.
file-is-alertmanager-config = Es una configuración de Alertmanager, que netsplit no puede ejecutar. Abre un archivo de reglas de Prometheus.
file-is-grafana = Es un panel de Grafana, que netsplit no puede abrir. Para probar una de sus consultas, pégala en el panel de una ejecución monitorizada.
file-is-grafana-alerting = Es un archivo de aprovisionamiento de Grafana Alerting, que netsplit no puede abrir. Para probar la consulta PromQL de una alerta, ponla en un archivo de reglas de Prometheus.
file-is-loki-rules = Este archivo contiene reglas de Loki: la expresión de «{ $name }» es LogQL. netsplit no simula logs y solo evalúa reglas de Prometheus.
file-is-history = Es un historial de operaciones de clientes. Compruébalo con «netsplit check-history».
file-is-sweep-part = Es un archivo parcial de una serie de ejecuciones. Léelo con «netsplit merge».
file-is-search-part = Es el resultado de una búsqueda o de una parte de ella. Léelo con «netsplit merge».
file-is-report = Es el informe de una ejecución. Abre el escenario del que procede.
file-is-program = Es código fuente. Para probar un nodo que hayas escrito, usa «netsplit maelstrom test» o suelta un archivo .js en la página.
file-is-dockerfile = Es un Dockerfile. netsplit no construye imágenes, pero puede ejecutar un manifiesto de Kubernetes que use la imagen.
file-is-terraform = Es una configuración de Terraform, que netsplit no puede ejecutar.
file-is-proxy-config = Es la configuración de un proxy como NGINX o HAProxy. netsplit no puede leerla, pero sus balanceadores de carga tienen muchos de los mismos ajustes.
file-is-openapi = Es una descripción de OpenAPI, que netsplit no puede ejecutar.
file-is-pipeline = Es una canalización de CI, que netsplit no puede ejecutar.
file-is-package = Es la descripción de un paquete, que netsplit no puede ejecutar.
file-is-markup = Es un archivo HTML o XML. Si es una ejecución guardada como página, ábrelo directamente en un navegador.

# Recordings of real processes.
file-recording-invalid = El archivo no es una grabación válida.
file-recording-too-large = Esta grabación ocupa más de 256 MB. Graba una ejecución más corta o comprueba esta con netsplit maelstrom replay.
file-recording-fixed = Esta es una grabación de procesos reales, así que solo se puede reproducir. Para probar otros fallos, ajustes o semillas, vuelve a ejecutar netsplit maelstrom test.
file-recording-no-link = Una grabación no cabe en un enlace ni en una página guardada. Comparte su archivo recording.jsonl.
file-recording-reopen = Vuelve a abrir la grabación
file-recording-reopen-why = Esta ejecución es una grabación, que no se puede restaurar con un enlace ni al recargar. Suelta su archivo recording.jsonl en esta página.
share-local-lead = Este enlace solo funciona en este equipo. Para compartir la ejecución, envía el archivo HTML.
share-local-address = Solo este equipo puede acceder a { $site }, así que esto no funcionará para nadie más. Abre netsplit en una dirección pública y compártelo desde allí.

svg-space-time = Diagrama espacio-tiempo de { $from } a { $to }, con { $nodes ->
    [one] { $nodes } nodo
   *[other] { $nodes } nodos
 }, { $events ->
    [one] { $events } evento
   *[other] { $events } eventos
 } y { $messages ->
    [one] { $messages } mensaje
   *[other] { $messages } mensajes
 } ({ $lost ->
    [one] { $lost } perdido
   *[other] { $lost } perdidos
 }). El tiempo avanza de izquierda a derecha. Cada nodo es una línea, cada mensaje es una flecha y una cruz marca un mensaje perdido.
