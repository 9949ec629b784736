why-broadcast-best-effort = Der Sender schickt seine Nachricht an jeden Knoten, und jeder stellt sie bei der Ankunft zu.
    .rule = Kein anderer Knoten leitet sie weiter. Stürzt der Sender ab, erhalten sie also vielleicht nur einige.
why-broadcast-reliable = Jeder Knoten stellt eine neue Nachricht sofort zu und leitet sie an alle anderen weiter.
    .rule = Sobald ein laufender Knoten eine Nachricht hat, sind die anderen nicht mehr auf ihren Sender angewiesen.
why-broadcast-fifo = Ein Knoten hält eine Nachricht zurück, bis er alle früheren desselben Senders zugestellt hat.
    .rule = Jeder Knoten leitet jede neue Nachricht weiter, sodass sich eine Lücke auch nach einem Absturz des Senders schließen kann.
why-broadcast-causal = Ein Knoten hält eine Nachricht zurück, bis er alles zugestellt hat, was ihr Sender zugestellt hatte.
    .rule = Ein Vektor in jeder Nachricht zählt diese Zustellungen. Die Knoten leiten jede neue Nachricht weiter und schließen so Lücken.
why-broadcast-leader = Der Leader nummeriert alle Nachrichten, und jeder Knoten stellt sie in dieser Reihenfolge zu.
    .rule = Der Leader steht fest. Neue Nachrichten werden also nur zugestellt, solange er läuft und erreichbar ist.
why-broadcast-lamport = Jeder Knoten stellt die Nachrichten in der Reihenfolge ihrer Lamport-Zeitstempel zu.
    .rule = Er stellt eine Nachricht zu, sobald jeder Knoten diesen oder einen späteren Zeitstempel gesendet hat. Dann kann keine frühere mehr kommen.

why-broadcast-leader-silent = Auf { $node } wird nichts Neues zugestellt, weil der Leader { $awaited } nicht antwortet.
    .rule = Nur der Leader nummeriert Nachrichten, und niemand kann ihn ersetzen. Eine totale Ordnung, die Abstürze übersteht, braucht Konsens.
why-broadcast-leader-cut-off = Neue Nachrichten von { $node } erhalten keine Nummer, weil sie den Leader { $awaited } nicht erreichen.
    .rule = Ein Sender schickt seine Nachricht direkt an den Leader. Erst mit dessen Nummer wird sie zugestellt und weitergeleitet.
why-broadcast-timestamps = Auf { $node } wird ohne einen Zeitstempel von { $awaited } nichts Neues zugestellt.
    .rule = Bis jeder Knoten einen mindestens so hohen Zeitstempel wie die Nachricht gesendet hat, könnte noch eine frühere ankommen.
why-broadcast-relayed = { $direction ->
    [one] Nachrichten von { $node } erreichen { $awaited } nicht direkt, aber andere leiten sie weiter.
   *[both] { $node } kann mit { $awaited } nicht direkt Nachrichten austauschen, aber andere leiten sie weiter.
 }
    .rule = Jeder Knoten leitet jede neue Nachricht an alle anderen weiter, sodass ein beliebiger Weg durch die Gruppe genügt.

why-broadcast-risk-best-effort = Best-Effort-Broadcast leitet Nachrichten nicht weiter und hält sie auch nicht zum Ordnen zurück.
    .rule = Ein Knoten stellt alles, was ihn erreicht, in der Reihenfolge der Ankunft zu.
why-broadcast-risk-reliable = Zuverlässiger Broadcast stellt jede Nachricht sofort zu, also bestimmt das Netzwerk die Reihenfolge.
    .rule = Das Weiterleiten sichert, dass alle laufenden Knoten eine Nachricht erhalten, aber nicht wann.
why-broadcast-risk-fifo = FIFO-Broadcast ordnet nur die Nachrichten desselben Senders.
    .rule = Nachrichten verschiedener Sender werden in der Reihenfolge der Ankunft zugestellt, auch wenn eine die andere beantwortet.
why-broadcast-risk-causal = Kausaler Broadcast ordnet nebenläufige Nachrichten nicht, also kann jeder Knoten anders ordnen.
    .rule = Zwei Nachrichten sind nebenläufig, wenn kein Sender die andere Nachricht zugestellt hatte, bevor er seine eigene sendete.
why-broadcast-risk-leader = Nur der Leader kann Nachrichten nummerieren, also stockt die Zustellung, solange er ausfällt.
    .rule = Kein Knoten kann ihn ersetzen. Eine totale Ordnung, die Abstürze übersteht, braucht Konsens.
why-broadcast-risk-lamport = Jede Zustellung braucht einen Zeitstempel von jedem Knoten, also stoppt ein Absturz alle.
    .rule = Kein Knoten kann wissen, ob ein stummer Knoten noch eine frühere Nachricht senden wird.

tradeoff-broadcast-mode =
    .best_effort = Wenn ein Sender abstürzt, erhalten womöglich nur manche Knoten seine Nachricht.
    .reliable = Jeder Knoten sendet jede Nachricht an alle anderen, was den Verkehr vervielfacht.
    .fifo = Eine Nachricht, die eine frühere ihres Senders überholt, muss warten.
    .causal = Jede Nachricht wartet auf alles, wovon sie abhängen kann, und Knoten können nebenläufige Nachrichten in verschiedener Reihenfolge zustellen.
    .total_leader = Nachrichten nehmen den Umweg über den Leader, und ohne ihn stockt die Zustellung.
    .total_lamport = Jede Zustellung wartet auf alle Knoten, also stoppt ein Absturz alle Zustellungen.

why-broadcast-running = Jeder Knoten kann neue Nachrichten zustellen
why-broadcast-stalled = Kein Knoten kann neue Nachrichten zustellen
