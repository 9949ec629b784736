problem-other = { $why }
problem-missing = das fehlt

problem-bytes = das Dokument hat { $size } Bytes
problem-syntax = das ist kein JSON (Zeile { $line }, Spalte { $column })
problem-blank = das Dokument ist leer
problem-yaml = das sieht nach YAML aus, ein Szenario ist aber JSON; wandle es um, zum Beispiel mit "yq -o json"
problem-fence = Zeile { $line } begrenzt einen Markdown-Codeblock; behalte nur das JSON im Block
problem-open-comment = der Kommentar ab Zeile { $line }, Spalte { $column } wird nie mit */ geschlossen
problem-hash-comment = der Kommentar in Zeile { $line }, Spalte { $column } beginnt mit #; verwende stattdessen //
problem-quotes = in Zeile { $line }, Spalte { $column } steht ein falsches Anführungszeichen; JSON braucht gerade doppelte (")
problem-no-object = ein Szenario ist ein Objekt
problem-deep = Listen und Objekte sind zu tief verschachtelt
problem-version = das ist keine Version des Dokuments
problem-newer-version = Version { $version } stammt aus einem neueren netsplit; dieses hier liest Versionen bis { $here }

problem-is-value = hier steht { $value }
problem-is-number = hier steht die Zahl { $value }
problem-is-text = hier steht der Text „{ $value }“
problem-is-list = hier steht eine Liste
problem-is-object = hier steht ein Objekt
problem-range = { $value } liegt außerhalb des erlaubten Bereichs
problem-zero = null bedeutet im Produkt etwas anderes als in diesem Modell; für die Bedeutung im Modell setze „{ $name }“
problem-entries = { $size ->
    [one] die Liste hat einen Eintrag
   *[other] die Liste hat { $size } Einträge
}
problem-long = der Text ist zu lang
problem-empty = der Name ist leer
problem-falls = Quantile dürfen nicht fallen
problem-below = max ist kleiner als min

problem-unknown = { $what } „{ $name }“ ist nicht bekannt
problem-unknown-near = { $what } „{ $name }“ ist nicht bekannt; meinst du „{ $near }“?
problem-newer = { $what } „{ $name }“ stammt aus einer neueren Version
problem-set-twice = „{ $name }“ wird schon durch „{ $first }“ gesetzt
problem-no-node = es gibt keinen Knoten „{ $name }“
problem-no-node-near = es gibt keinen Knoten „{ $name }“; meinst du „{ $near }“?
problem-a-field = Feld
problem-a-parameter = Parameter
problem-a-choice = Wert
problem-a-pattern = Muster
problem-an-algorithm = Algorithmus
problem-a-preset = Voreinstellung
problem-a-role = Rolle
problem-a-zone = Zone
problem-a-board = Schaubild
problem-a-branch = Zweig
problem-a-promise = Garantie
problem-a-grade = Urteil
problem-an-event = Ereignis
problem-an-action = Aktion
problem-an-operation = Operation
problem-a-tool = Werkzeug
problem-a-fault = Art von Störung
problem-a-message = Art von Nachricht
problem-a-distribution = Verteilung

problem-zone-twice = eine andere Zone heißt schon so
problem-placed = dieser Knoten ist schon in einer Zone
problem-one-end = eine Verbindung hat zwei verschiedene Knoten
problem-stop = stop liegt vor start
problem-warm-up = nichts wird gezählt: Der Lauf endet vor dem Ende des Warmlaufens
problem-no-rate = eine offene Last braucht eine Rate

problem-at-once = { $kind } ist sofort vorbei
problem-aim = { $kind } lässt sich nicht mit „{ $name }“ ausrichten
problem-no-target = { $kind } braucht ein Ziel
problem-targets = es gibt schon ein Ziel: „{ $name }“
problem-named = dieser Knoten ist schon genannt
problem-no-one = { $kind } betrifft keinen einzelnen Knoten
problem-exists = { $name } gibt es von Anfang an
problem-branch-twice = ein anderer Zweig heißt schon so
problem-before-branch = das liegt vor dem Beginn des Zweigs

problem-places = ein Haltepunkt braucht genau eine Bedingung
problem-needs = „{ $name }“ braucht dieses Feld
problem-alone = das passt nicht zu „{ $name }“
problem-one-way = eine Grenze braucht entweder above oder below
problem-when = ein Moment hat entweder einen Zeitpunkt oder eine Bedingung
problem-order = das liegt vor dem Moment darüber
problem-decisive = ein früherer Moment ist bereits der entscheidende
problem-over-by-then = der Lauf ist dann schon vorbei
problem-no-answer = keine Antwort ist richtig

problem-over = der Lauf ist vorbei
problem-no-fault = diese Störung gibt es nicht
problem-branches = es gibt zu viele Zweige
problem-no-compare = dieses Szenario vergleicht nichts
problem-no-branch = diesen Zweig gibt es nicht
problem-no-algorithm = es gibt keinen Algorithmus „{ $name }“ in „{ $pattern }“
problem-not-there = eine Bedingung betrifft etwas, das es in diesem Lauf nicht gibt
