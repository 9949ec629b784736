# The share dialog's Figure tab.
share-figure-picture = Picture
share-figure-automatic = Automatic
share-figure-map = Map
share-figure-board = Board
share-figure-chart = Chart
share-figure-number = Number
share-figure-caption = Caption
share-figure-shows = What it shows
share-figure-control = Control
share-figure-none = None
share-figure-own = As in the document
share-figure-buttons = Faults become buttons
share-figure-clickable = Clicking a server crashes it
share-figure-block = Block for your Markdown
share-figure-script = Script for your pages, added once
share-figure-note = The block is an ordinary scenario, which you can edit.
share-figure-copy = Copy block
