practice-crdt-merges-replica = Replikat { $node }
practice-crdt-merges-replica-heading = Replikat
practice-crdt-merges-merged = Ergebnis
practice-crdt-merges-common-mistake = Häufige Fehler: die Stände eines Zählers addieren, und in einer Menge das Entfernen über ein nebenläufiges Hinzufügen gewinnen lassen.
practice-crdt-merges-run-notes = Die Verbindung zwischen n1 und n2 funktioniert wieder, und der Zustand von { $sender } erreicht gleich { $receiver }. Drücke „Abspielen“ oder gehe zum nächsten Ereignis, um den Merge zu sehen.

## The counter

practice-crdt-merges-counter-title = Wie lautet der Zähler nach dem Merge?
practice-crdt-merges-counter-task = Drei Knoten teilen sich einen Zähler, der nur wächst (G-Counter). Jedes Replikat speichert einen Stand je Knoten: die dort ausgeführten Erhöhungen, soweit es sie kennt. n1 und n2 hatten keinen Kontakt. Führe ihre Zustände zusammen.
practice-crdt-merges-counter-assumption = Die Replikate tauschen ihren ganzen Zustand aus.
practice-crdt-merges-counter-caption = G-Counter: Erhöhungen je Knoten
practice-crdt-merges-counts = Neue Stände
practice-crdt-merges-value = Wert
practice-crdt-merges-value-hint = Der Wert ist das, was ein Client nach dem Merge liest.
practice-crdt-merges-legend-maximum = Das Maximum seiner Spalte
practice-crdt-merges-counter-answer = Die neuen Stände sind { $counts }, und der Wert ist { $value }.
practice-crdt-merges-counter-reason = Der Merge nimmt für jeden Knoten das Maximum, weil der höhere Stand die Erhöhungen des niedrigeren schon enthält. Der Wert ist die Summe der neuen Stände: { $sum }.
practice-crdt-merges-counter-rule = Nimm für jeden Knoten das Maximum und addiere dann die Ergebnisse
practice-crdt-merges-count-of = Erhöhungen auf { $node }
practice-crdt-merges-mistake-adding = Du hast die Stände der beiden Replikate addiert und so die Erhöhungen doppelt gezählt, die beide schon kannten.
practice-crdt-merges-mistake-one-replica = Du hast den Zustand eines Replikats übernommen und so die Erhöhungen verloren, die nur das andere kannte.
practice-crdt-merges-mistake-highest = Du hast den höchsten Stand als Wert genommen und so die Erhöhungen der anderen Knoten ausgelassen.
practice-crdt-merges-counter-harm = Replikate führen immer wieder Merges aus, daher wächst der Fehler durch das Addieren. In diesem Lauf läse { $node } den Wert { $wrong } statt { $value }.

## The set. $first and $second are an item's live tags after the merge, or its removed tags if none is live.

practice-crdt-merges-set-title = Was enthält die Menge nach dem Merge?
practice-crdt-merges-set-task = n1 und n2 haben ohne Kontakt eine Einkaufsliste bearbeitet. Sie ist ein Observed-Remove-Set (OR-Set), also erhält jedes Hinzufügen ein eindeutiges Tag wie n1:2. Führe die Zustände zusammen. Wähle die Tags, die gültig bleiben, und die Artikel, die dann auf der Liste stehen.
practice-crdt-merges-set-assumption = Wer einen Artikel entfernt oder erneut hinzufügt, entfernt dessen bisherige Tags auf diesem Replikat.
practice-crdt-merges-set-caption = OR-Set: die Tags jedes Artikels
practice-crdt-merges-item = Artikel
practice-crdt-merges-items = Artikel
practice-crdt-merges-live-tags = Gültige Tags
practice-crdt-merges-removed-tags = Entfernte Tags
practice-crdt-merges-legend-live = Gültiges Tag
practice-crdt-merges-legend-removed = Entferntes Tag (Tombstone)
practice-crdt-merges-set-answer = Die Menge nach dem Merge ist { "{" }{ $items }{ "}" }.
practice-crdt-merges-set-reason = Ein Tag bleibt gültig, wenn keines der Replikate es entfernt hat, und ein Artikel braucht nur ein gültiges Tag. Daher bleibt „{ $item }“: Das Tag { $removed } wurde entfernt, das nebenläufig hinzugefügte { $first } aber nicht.
practice-crdt-merges-set-rule = Ein Artikel bleibt, wenn er ein Tag hat, das keines der Replikate entfernt hat
practice-crdt-merges-item-check = Enthält die Menge „{ $item }“?
practice-crdt-merges-add-wins = Entfernt wurde nur { $removed }, weil das entfernende Replikat { $first } nicht kannte. Das Hinzufügen gewinnt.
practice-crdt-merges-never-removed = { $count ->
    [one] Keines der Replikate hat das Tag { $first } entfernt.
   *[other] Keines der Replikate hat { $first } oder { $second } entfernt, also bleiben beide Tags.
}
practice-crdt-merges-removed = { $count ->
    [one] Das einzige Tag, { $first }, wurde entfernt. Dafür genügt ein Replikat.
   *[other] Beide Tags, { $first } und { $second }, wurden entfernt. Dafür genügt ein Replikat.
}
practice-crdt-merges-mistake-remove-wins = Du hast das Entfernen über ein nebenläufiges Hinzufügen gewinnen lassen, aber ein Replikat entfernt nur die Tags, die es kennt.
practice-crdt-merges-mistake-union = Du hast jeden Artikel behalten, den eines der Replikate noch hatte, auch wenn das andere sein Tag entfernt hatte.
practice-crdt-merges-set-harm = Würde der Merge entfernte Tags ignorieren, bliebe „{ $item }“ auf der Liste, obwohl ein Client den Artikel entfernt hat.
practice-crdt-merges-set-run-notes = Diese Replikate speichern keine Tombstones. Sie erkennen ein entferntes Tag daran, dass ihr Versionsvektor es einschließt.
