# The share dialog's Figure tab.
share-figure-picture = Imagen
share-figure-automatic = Automática
share-figure-map = Mapa
share-figure-board = Tablero
share-figure-chart = Gráfico
share-figure-number = Número
share-figure-caption = Subtítulo
share-figure-shows = Qué muestra
share-figure-control = Control
share-figure-none = Ninguno
share-figure-own = Como en el documento
share-figure-buttons = Los fallos pasan a ser botones
share-figure-clickable = Un clic detiene un servidor
share-figure-block = Bloque para tu Markdown
share-figure-script = Script para tus páginas, una sola vez
share-figure-note = El bloque es un escenario normal, que puedes editar.
share-figure-copy = Copiar el bloque
