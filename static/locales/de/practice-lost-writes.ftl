# $last is the last write in the promoted follower's log, and $lastacked is the last acknowledged write.
# $writes is a list of $count writes.

practice-lost-writes-title = Welche bestätigten Schreibvorgänge gehen verloren?
practice-lost-writes-task = Der Leader { $leader } ist abgestürzt, und ein Operator befördert { $successor }. Später kehrt { $leader } als Follower zurück. Jeder Buchstabe in den Logs ist ein Schreibvorgang. Wähle die bestätigten Schreibvorgänge, die bei diesem Failover verloren gehen, falls es welche gibt.
practice-lost-writes-assumption-asynchronous = Die Replikation ist asynchron. Keine Nachricht ist unterwegs, und { $successor } übernimmt mit seinem jetzigen Log.
practice-lost-writes-assumption-semi-synchronous = Die Replikation ist semisynchron: Der Leader wartet auf einen Follower, aber nur bis zu einem Timeout. Keine Nachricht ist unterwegs, und { $successor } übernimmt mit seinem jetzigen Log.
practice-lost-writes-assumption-synchronous = Die Replikation ist synchron: Der Leader wartet auf { $confirmations ->
    [one] einen Follower
   *[other] { $confirmations } Follower
}. Keine Nachricht ist unterwegs, und { $successor } übernimmt mit seinem jetzigen Log.
practice-lost-writes-field = Verlorene Schreibvorgänge

## The picture and the tables

practice-lost-writes-logs = Logs nach dem Absturz
practice-lost-writes-acks = Bestätigungen an die Clients
practice-lost-writes-server = Server
practice-lost-writes-role = Rolle
practice-lost-writes-log = Log
practice-lost-writes-write = Schreibvorgang
practice-lost-writes-position = Log-Position
practice-lost-writes-acked = Bestätigt
practice-lost-writes-unacked = nein
practice-lost-writes-role-leader = alter Leader
practice-lost-writes-role-successor = befördert
practice-lost-writes-role-follower = Follower
practice-lost-writes-legend-acked = Der Client erhielt „OK“
practice-lost-writes-legend-discarded = Verworfen
practice-lost-writes-some-callout = Bestätigt, aber nicht auf { $successor }
practice-lost-writes-none-callout = Verworfen, aber nie bestätigt

## Feedback

practice-lost-writes-some = { $count ->
    [one] Schreibvorgang { $writes } geht verloren.
   *[other] Die Schreibvorgänge { $writes } gehen verloren.
}
practice-lost-writes-some-reason = Das Log von { $successor } endet mit Schreibvorgang { $last }, aber { $leader } hat alles bis einschließlich { $lastacked } bestätigt. Alle Server übernehmen das Log des neuen Leaders, also { $count ->
    [one] geht { $writes }
   *[other] gehen { $writes }
} verloren.
practice-lost-writes-none = Kein bestätigter Schreibvorgang geht verloren.
practice-lost-writes-none-reason = Der letzte bestätigte Schreibvorgang ist { $lastacked }, und { $successor } hat alles bis einschließlich { $last }. Der Failover verwirft nur { $count ->
    [one] Schreibvorgang { $writes }, der nie bestätigt wurde.
   *[other] die Schreibvorgänge { $writes }, die nie bestätigt wurden.
}
practice-lost-writes-rule = Ein Schreibvorgang gilt als verloren, wenn er bestätigt wurde und dem neuen Leader fehlt
practice-lost-writes-check-discarded = Welche Schreibvorgänge fehlen dem neuen Leader?
practice-lost-writes-check-discarded-text = { $count ->
    [one] Auf { $successor } fehlt Schreibvorgang { $writes }. Jeder Server, der ihn hat, verwirft ihn, sobald er { $successor } folgt.
   *[other] Auf { $successor } fehlen die Schreibvorgänge { $writes }. Jeder Server, der sie hat, verwirft sie, sobald er { $successor } folgt.
}
practice-lost-writes-check-lost = Welche davon wurden bestätigt?
practice-lost-writes-check-lost-text = { $count ->
    [one] Dem Client wurde Schreibvorgang { $writes } als erfolgreich gemeldet.
   *[other] Den Clients wurden die Schreibvorgänge { $writes } als erfolgreich gemeldet.
}
practice-lost-writes-check-kept = Welche davon wurden bestätigt?
practice-lost-writes-check-kept-text = Keiner, denn die Bestätigungen enden mit Schreibvorgang { $lastacked }.
practice-lost-writes-check-unacked = Was ist mit den unbestätigten Schreibvorgängen?
practice-lost-writes-check-unacked-text = { $count ->
    [one] Schreibvorgang { $writes } ist weg, wurde seinem Client aber nie als erfolgreich gemeldet.
   *[other] Die Schreibvorgänge { $writes } sind weg, wurden ihren Clients aber nie als erfolgreich gemeldet.
}
practice-lost-writes-check-cause = Wie konnte das passieren?
practice-lost-writes-cause-asynchronous = Bei asynchroner Replikation bestätigt { $leader } einen Schreibvorgang, ohne auf einen Follower zu warten.
practice-lost-writes-cause-semi-synchronous = { $leader } wartet auf höchstens einen Follower und nach einem Timeout auf keinen mehr. Eine Bestätigung heißt also nicht, dass { $successor } den Schreibvorgang hat.
practice-lost-writes-cause-synchronous = { $leader } hat auf { $confirmations ->
    [one] einen Follower
   *[other] { $confirmations } Follower
} gewartet, aber nicht auf { $successor }. Wäre der Follower mit dem längsten Log befördert worden, wäre nichts Bestätigtes verloren gegangen.

## Mistakes

practice-lost-writes-common-mistake = Häufiger Fehler: verworfene Schreibvorgänge mitzählen, die nie bestätigt wurden.
practice-lost-writes-mistake-unacked = Du hast alle verworfenen Schreibvorgänge gezählt, ob bestätigt oder nicht.
practice-lost-writes-mistake-copy = Du hast angenommen, dass eine Kopie auf irgendeinem Follower genügt, aber es zählt nur das Log des neuen Leaders.
practice-lost-writes-run-notes = { $leader } ist abgestürzt, und gleich befördert der Operator { $successor }. Spiele den Lauf ab, um zu sehen, welche Schreibvorgänge die anderen Server verwerfen.
