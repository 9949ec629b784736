practice-linearizability-title = Ist diese Historie linearisierbar?
practice-linearizability-task = Drei Clients teilen sich ein Register mit dem Anfangswert { $initial }. Ist die Historie linearisierbar, gib eine gültige Reihenfolge an. Wähle andernfalls eine minimale Menge von Operationen, die sich widersprechen.
practice-linearizability-assumption = Jeder Balken reicht von einer Anfrage bis zu ihrer Antwort.
practice-linearizability-verdict = Linearisierbar
practice-linearizability-order = Reihenfolge
practice-linearizability-conflict = Konflikt
practice-linearizability-conflict-hint = Nimm zu jedem Read deiner Menge den Write seines Werts auf, außer beim Anfangswert { $initial }. Lass alles weg, was der Konflikt nicht braucht.

practice-linearizability-time = Zeit
practice-linearizability-gap = { $first } endet, bevor { $second } beginnt: { $older } vor { $newer }
practice-linearizability-history = Historie
practice-linearizability-operation = Operation
practice-linearizability-client = Client
practice-linearizability-call = Aufruf und Ergebnis
practice-linearizability-start = Beginn (ms)
practice-linearizability-end = Ende (ms)

practice-linearizability-rule = Jede Operation muss zu einem Zeitpunkt zwischen ihrer Anfrage und ihrer Antwort wirksam werden
practice-linearizability-yes = Diese Historie ist linearisierbar.
practice-linearizability-yes-reason = Die Reihenfolge { $order } hält die Echtzeitordnung ein, und jeder Read liefert darin den neuesten Wert. Operation { $first } beginnt nach { $second }, kann aber zuerst wirksam werden, weil sich beide überlappen.
practice-linearizability-initial = Das Register hat anfangs den Wert { $value }
practice-linearizability-written = Operation { $write } schreibt { $value }
practice-linearizability-unread = Kein Read liefert { $value }, und das ist erlaubt.
practice-linearizability-reads = { $count ->
    [one] Danach wird Read { $reads } wirksam und liefert { $value }.
   *[other] Danach werden die Reads { $reads } wirksam und liefern { $value }.
}
practice-linearizability-no = Diese Historie ist nicht linearisierbar.
practice-linearizability-no-cycle-reason = Die Operationen { $conflict } widersprechen sich. Weil { $first } endet, bevor { $second } beginnt, muss { $older } vor { $newer } geschrieben werden. Aber { $third } endet, bevor { $fourth } beginnt, und das verlangt die umgekehrte Reihenfolge.
practice-linearizability-no-initial-reason = Die Operationen { $conflict } widersprechen sich. Wenn { $first } endet, wurde das Register bereits auf { $older } gesetzt. Read { $second } beginnt später und darf daher nicht den Anfangswert { $newer } liefern.
practice-linearizability-precedes = Operation { $first } endet, bevor { $second } beginnt
practice-linearizability-precedes-text = Das Register muss also erst { $older } und später { $newer } enthalten.
practice-linearizability-no-cycle = Keine Reihenfolge erfüllt beides
practice-linearizability-no-cycle-text = Die Werte { $older } und { $newer } werden nur je einmal geschrieben, also kann keiner zurückkehren.
practice-linearizability-no-initial = Der Anfangswert kann nicht zurückkehren
practice-linearizability-no-initial-text = Keine Operation schreibt { $newer } erneut.

practice-linearizability-your-order = Deine Reihenfolge ist ungültig.
practice-linearizability-reversed = Du hast { $second } vor { $first } gesetzt, aber { $first } endet, bevor { $second } beginnt.
practice-linearizability-wrong-read = In deiner Reihenfolge würde Read { $read } den Wert { $expected } liefern, er hat aber { $value } geliefert.
practice-linearizability-your-set = Deine Menge ist kein minimaler Konflikt.
practice-linearizability-missing-write = Sie enthält Read { $first }, aber nicht Write { $second }, dessen Wert dieser Read liefert.
practice-linearizability-no-conflict = Sie hat eine gültige Reihenfolge: { $order }.
practice-linearizability-not-minimal = Die Operationen { $conflict } widersprechen sich auch ohne die übrigen.
practice-linearizability-common-mistake = Häufiger Fehler: annehmen, dass die zuerst begonnene Operation auch zuerst wirksam wird.
practice-linearizability-mistake-start = Du hast angenommen, dass Operationen in der Reihenfolge ihres Beginns wirksam werden.
practice-linearizability-mistake-real-time = Du hast eine Reihenfolge gefunden, die die Reads erklärt, aber die Echtzeitordnung verletzt.
practice-linearizability-run-notes = Der erste Write setzt x auf den Anfangswert { $initial }, und die Historie der Aufgabe beginnt bei { $start } ms. Client { $client } beginnt gleich Operation { $operation }. Spiele den Lauf ab, um den Rest zu sehen.
