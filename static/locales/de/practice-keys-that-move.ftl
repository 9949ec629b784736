practice-keys-that-move-title = { $change ->
    [join] Welche Schlüssel wandern, wenn { $node } beitritt?
   *[leave] Welche Schlüssel wandern, wenn { $node } austritt?
}
practice-keys-that-move-task = { $change ->
    [join] Auf diesem Hash-Ring gehört jeder Schlüssel dem nächsten Knoten im Uhrzeigersinn. Die Zahlen sind Positionen, und { $node } tritt an Position { $position } bei. Wähle die Schlüssel, die wandern, und den Knoten, dem sie bisher gehörten.
   *[leave] Auf diesem Hash-Ring gehört jeder Schlüssel dem nächsten Knoten im Uhrzeigersinn. Die Zahlen sind Positionen, und { $node } an Position { $position } tritt aus. Wähle die Schlüssel, die wandern, und den Knoten, der sie übernimmt.
}
practice-keys-that-move-assumption = Es gibt weder virtuelle Knoten noch Replikate.
practice-keys-that-move-keys = Schlüssel
practice-keys-that-move-partner = { $change ->
    [join] Bisheriger Besitzer
   *[leave] Neuer Besitzer
}

## The picture and the tables

practice-keys-that-move-positions = Positionen
practice-keys-that-move-extent = 0 bis 99
practice-keys-that-move-node = Knoten
practice-keys-that-move-subject = { $change ->
    [join] Neuer Knoten
   *[leave] Austretender Knoten
}
practice-keys-that-move-key = Schlüssel
practice-keys-that-move-key-moves = Wandert
practice-keys-that-move-key-stays = Bleibt
practice-keys-that-move-wrong = Falsch gewählt
practice-keys-that-move-own-range = Bereich von { $node }
practice-keys-that-move-callout = { $giver } → { $taker }
practice-keys-that-move-nodes = Knoten, im Uhrzeigersinn ab Position 0
practice-keys-that-move-position = Position (0 bis 99)
practice-keys-that-move-change = Änderung
practice-keys-that-move-changes = { $change ->
    [join] tritt bei
   *[leave] tritt aus
}
practice-keys-that-move-remains = bleibt

## The explanation

practice-keys-that-move-headline = { $count ->
    [one] Schlüssel { $keys } wandert von { $giver } zu { $taker }.
   *[other] Die Schlüssel { $keys } wandern von { $giver } zu { $taker }.
}
practice-keys-that-move-range = { $change ->
    [join] { $node } übernimmt die Positionen { $start } bis { $position }.
   *[leave] { $node } gibt die Positionen { $start } bis { $position } ab.
}
practice-keys-that-move-range-wraps = { $change ->
    [join] { $node } übernimmt die Positionen { $start } bis 99 und 0 bis { $position }.
   *[leave] { $node } gibt die Positionen { $start } bis 99 und 0 bis { $position } ab.
}
practice-keys-that-move-reason = { $change ->
    [join] Vor dem Beitritt war { $partner } von dort aus der nächste Knoten im Uhrzeigersinn.
   *[leave] Nach dem Austritt ist { $partner } von dort aus der nächste Knoten im Uhrzeigersinn.
}
practice-keys-that-move-rule = Einem Knoten gehört der Bereich, der an seiner Position endet
practice-keys-that-move-check-range = Welcher Bereich gehört { $node }?
practice-keys-that-move-check-range-text = Er beginnt direkt nach dem vorherigen Knoten, { $predecessor } bei { $after }, und reicht im Uhrzeigersinn bis { $node } bei { $position }.
practice-keys-that-move-check-keys = Welche Schlüssel liegen in diesem Bereich?
practice-keys-that-move-check-keys-text = { $stays ->
    [one] Kein anderer Schlüssel wandert. Schlüssel { $staying } liegt hinter { $node } und bleibt deshalb auf { $partner }.
   *[other] Kein anderer Schlüssel wandert. Die Schlüssel { $staying } liegen hinter { $node } und bleiben deshalb auf { $partner }.
}
practice-keys-that-move-check-partner = Wem gehört dieser Bereich ohne { $node }?
practice-keys-that-move-check-partner-text = Gehe von Position { $position } im Uhrzeigersinn weiter. Der nächste Knoten ist { $partner } bei { $end }.

## Mistakes and the run

practice-keys-that-move-common-mistake = Häufiger Fehler: die Schlüssel hinter dem Knoten verschieben statt der Schlüssel davor.
practice-keys-that-move-mistake-arc = Du hast die Schlüssel hinter dem Knoten gewählt, aber einem Knoten gehören die Schlüssel davor.
practice-keys-that-move-mistake-both-arcs = Du hast die Schlüssel auf beiden Seiten des Knotens gewählt, aber die dahinter behalten ihren Besitzer.
practice-keys-that-move-mistake-wrap = Du hast den Bereich bei 0 abgeschnitten, aber auf dem Ring folgt auf 99 wieder 0.
practice-keys-that-move-mistake-neighbor = Du hast den Nachbarn gegen den Uhrzeigersinn gewählt, aber Schlüssel gehören dem nächsten Knoten im Uhrzeigersinn.
practice-keys-that-move-run-notes = { $change ->
    [join] { $node } tritt gleich bei. Spiele den Lauf ab, um die Übergabe zu sehen. Der Name jedes Schlüssels beginnt mit seiner Position, und Knoten, die in der Aufgabe nicht vorkommen, sind bereits ausgetreten.
   *[leave] { $node } tritt gleich aus. Spiele den Lauf ab, um die Übergabe zu sehen. Der Name jedes Schlüssels beginnt mit seiner Position, und Knoten, die in der Aufgabe nicht vorkommen, sind bereits ausgetreten.
}
