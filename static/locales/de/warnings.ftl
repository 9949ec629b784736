# Warnungen zu einem gültigen Dokument.
warning-short-run = Der Lauf endet nach { $end }, wahrscheinlich vor dem ersten Block. Setze eine längere Dauer (duration), etwa "24h".
warning-semantics = Dieses Szenario wurde mit einer anderen Version von netsplit gespeichert. Der Lauf kann deshalb vom Original abweichen.
warning-late = { $path } ist für { $at } geplant, aber der Lauf endet bei { $end }. Wähle einen früheren Zeitpunkt oder erhöhe "duration".
warning-no-leader = { $path } zielt auf den Leader, aber { $system } hat nie einen. Die Störung bleibt daher ohne Wirkung. Nenne stattdessen einen Knoten.
warning-action-node = { $path } bleibt ohne Wirkung, weil { $kind } nicht für { $node } gilt.
warning-second-payment = { $path } bleibt ohne Wirkung, weil Alice nur eine Münze hat und schon damit bezahlt hat.
warning-metric = { $path } kann nie eintreten: { $system } hat keine Metrik „{ $name }“.
warning-message = { $path } kann nie eintreten: { $system } hat keinen Nachrichtentyp „{ $name }“.
warning-fact = { $path } kann nie eintreten: Kein Knoten von { $system } hat eine Eigenschaft „{ $name }“.
warning-value = { $path } wartet darauf, dass „{ $fact }“ den Wert „{ $name }“ annimmt, aber diesen Wert gibt es in { $system } nicht.
warning-near = Meinst du „{ $near }“?
warning-known = Verfügbar: { $known }.
