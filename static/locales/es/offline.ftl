# The dialog "Download for offline use". A script shows these messages, so they cannot use selectors.

offline-title = Descargar para usar sin conexión
offline-about = Guarda todo netsplit en este navegador: todos los sistemas, lecciones, editores e idiomas, y el manual.
offline-checking = Comprobando qué está guardado…
offline-size = { $stored } de { $total } guardados
offline-incomplete = Algunas partes de netsplit todavía necesitan conexión.
offline-running = Descargando… Puedes cerrar este diálogo, pero deja la página abierta.
offline-ready = netsplit ya funciona sin conexión en esta dirección. Tu copia se actualiza cuando abres la página con conexión.
offline-outdated = Hay una versión nueva. Tu copia anterior funciona sin conexión hasta que termine la actualización.
offline-failed = La descarga falló. Comprueba tu conexión y vuelve a intentarlo para obtener los archivos que faltan.
offline-full = El almacenamiento del navegador está lleno. Libera espacio en el disco o sal del modo privado, y vuelve a intentarlo.
offline-unsupported = Este navegador no puede guardar netsplit. El uso sin conexión requiere HTTPS o localhost, y service workers, que el modo privado o el bloqueo de datos de sitios pueden desactivar. Aún puedes guardar una ejecución: elige «Compartir» y luego «Archivo».
offline-download = Descargar
offline-pause = Pausar
offline-update = Actualizar
offline-retry = Reintentar
offline-remove = Eliminar la descarga
offline-close = Cerrar
