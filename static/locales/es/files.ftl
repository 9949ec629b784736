file-open = Abrir archivo
file-open-tooltip = Abre un archivo de escenario o de lección (Ctrl+O). También puedes arrastrarlo a esta página.
file-open-help = Abrir un archivo de escenario o de lección
file-open-keys = Ctrl+O
file-drop-hint = Suelta un archivo de escenario, de lección, de ejercicio o de JavaScript para abrirlo
file-error-title = No se pudo abrir { $name }
file-run-unchanged = Tu ejecución actual no ha cambiado.
file-invalid = El archivo no es un escenario ni una lección válidos. Corrige lo siguiente y vuelve a abrirlo.
file-too-large = El archivo es demasiado grande. Un escenario o una lección puede ocupar como máximo 1 MB.
file-empty = El archivo está vacío.
file-binary = Es un archivo binario. Los escenarios y las lecciones son archivos de texto en formato JSON.
file-archive = Es un archivo comprimido. Descomprímelo y abre el archivo JSON que contiene.
file-bad-gzip = El archivo gzip está dañado o incompleto.
file-encoding = La codificación del archivo no es compatible. Guárdalo como UTF-8 y vuelve a intentarlo.
file-unreadable = El navegador no pudo leerlo. Comprueba que sea un archivo, no una carpeta, y que no se haya movido.
file-several = Solo puedes abrir un archivo a la vez.
file-no-scenario = El archivo contiene un enlace, pero el enlace no incluye ningún escenario.
file-remote-link = El archivo contiene un enlace a un escenario de otro sitio. Pega ese enlace en la barra de direcciones.

file-system-not-saved = Esta página guardada solo incluye los sistemas que usa su ejecución. Abre el sitio web de netsplit para usar los demás.

# Recordings of real processes.
file-recording-invalid = El archivo no es una grabación válida.
file-recording-too-large = Esta grabación ocupa más de 256 MB. Graba una ejecución más corta o comprueba esta con netsplit maelstrom replay.
file-recording-fixed = Esta es una grabación de procesos reales, así que solo se puede reproducir. Para probar otros fallos, ajustes o semillas, vuelve a ejecutar netsplit maelstrom test.
file-recording-no-link = Una grabación no cabe en un enlace ni en una página guardada. Comparte su archivo recording.jsonl.
file-recording-reopen = Vuelve a abrir la grabación
file-recording-reopen-why = Esta ejecución es una grabación, que no se puede restaurar con un enlace ni al recargar. Suelta su archivo recording.jsonl en esta página.
