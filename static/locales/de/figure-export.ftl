# The share dialog's Figure tab.
share-figure-picture = Bild
share-figure-automatic = Automatisch
share-figure-map = Karte
share-figure-board = Datentafel
share-figure-chart = Diagramm
share-figure-number = Zahl
share-figure-caption = Untertitel
share-figure-shows = Was sie zeigt
share-figure-control = Bedienelement
share-figure-none = Keine Auswahl
share-figure-own = Wie im Dokument
share-figure-buttons = Störungen als Schaltflächen
share-figure-clickable = Ein Klick lässt Server abstürzen
share-figure-block = Block für dein Markdown
share-figure-script = Skript für deine Seiten, einmal einzufügen
share-figure-note = Der Block ist ein gewöhnliches Szenario, das du bearbeiten kannst.
share-figure-copy = Block kopieren
