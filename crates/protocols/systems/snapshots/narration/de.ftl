why-snapshots-rule = Ein Knoten erfasst seinen Kontostand, wenn er einen Snapshot startet oder den ersten Marker erhält.
    .rule = Dann sendet er auf jedem Kanal einen Marker und erfasst das Geld auf jedem eingehenden Kanal, bis dessen Marker ankommt.
why-snapshots-markers = Snapshot { $snapshot } hat { $have } von { $need } Markern, weil manche von oder zu { $awaited } nicht durchkommen.
    .rule = Ein Snapshot ist erst fertig, wenn ein Marker jeden Kanal durchquert hat. Es gibt keinen Timeout, und Überweisungen warten nicht auf ihn.
why-snapshots-blocked = Kein neuer Snapshot kann fertig werden, weil manche Marker von oder zu { $awaited } nicht durchkommen.
    .rule = Ein Snapshot ist erst fertig, wenn ein Marker jeden Kanal durchquert hat. Es gibt keinen Timeout, und Überweisungen warten nicht auf ihn.
why-snapshots-unordered = Ohne FIFO-Kanäle können eine Überweisung und ein Marker einander überholen.
    .rule = Der Marker trennt dann das Geld, das vor dem Snapshot gesendet wurde, nicht mehr von dem danach gesendeten.
tradeoff-snapshots-fifo =
    .on = Eine Nachricht, die auf ihrem Kanal eine andere überholt, muss auf sie warten.

why-snapshots-complete = Snapshot { $snapshot } ist fertig
why-snapshots-recording = { $snapshot ->
    [0] Noch hat kein Snapshot begonnen
   *[other] Snapshot { $snapshot } wird aufgezeichnet
 }
why-snapshots-stalled = Kein neuer Snapshot kann fertig werden
