why-paxos-rule = Jeder Server kann einen Wert vorschlagen. Er braucht die Zusagen einer Mehrheit und dann ihre Stimmen.
    .rule = Es gibt keinen Leader. Ein Proposer, der abgewiesen wird oder binnen { $value } keine Mehrheit hat, versucht ein höheres Ballot.
why-paxos-no-majority = { $have ->
    [0] Kein Acceptor läuft, und die Mehrheit liegt bei { $need } von { $voters }.
    [one] Kein Acceptor erreicht einen anderen, und die Mehrheit liegt bei { $need } von { $voters }.
   *[other] Nur { $have } der { $voters } Acceptors laufen und sind verbunden, und die Mehrheit liegt bei { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Beide Phasen brauchen eine Mehrheit. Paxos wartet also, statt zwei verschiedene Werte für einen Beschluss zu riskieren.
why-paxos-no-disks = { $have ->
    [0] Kein verbundener Acceptor kann auf die Platte schreiben, und die Mehrheit liegt bei { $need } von { $voters }.
    [one] Nur einer der { $voters } Acceptors kann auf die Platte schreiben und antworten, die Mehrheit liegt aber bei { $need }.
   *[other] Nur { $have } der { $voters } Acceptors können auf die Platte schreiben und antworten, die Mehrheit liegt aber bei { $need }.
 }
    .rule = Ein Acceptor antwortet erst, wenn seine Zusage oder Stimme auf der Platte liegt, damit er sie bei einem Absturz nicht vergisst.
why-paxos-silent-server = { $node } { $node-count ->
    [one] sendet alle Anfragen an { $awaited }, der nicht antwortet.
   *[other] senden alle Anfragen an { $awaited }, der nicht antwortet.
 }
    .rule = Jeder Client bleibt bei einem Proposer und wechselt nie. Die anderen Proposer brauchen nur eine Mehrheit und arbeiten weiter.
why-paxos-proposer-without-disk = { $node } kann nicht auf die Platte schreiben und deshalb die Befehle seiner Clients nicht vorschlagen.
    .rule = Ein Proposer speichert sein Ballot, bevor er Prepare sendet, damit er es nach einem Absturz nie erneut verwendet.
why-paxos-cut-off-proposer = { $node } erhält samt seiner eigenen nur von { $have } der { $voters } Acceptors eine Antwort, braucht aber { $need }.
    .badge = erreicht { $have }, braucht { $need }
    .rule = Beide Phasen brauchen eine Mehrheit, also laufen seine Clients in den Timeout. Proposer mit einer Mehrheit arbeiten weiter.
why-paxos-backing-off = { $node } hat nicht rechtzeitig eine Mehrheit erhalten und pausiert vor dem nächsten Ballot: { $elapsed } von { $limit }.
    .past = { $node } hat vor dem nächsten Ballot pausiert, weil ein früheres in den Timeout gelaufen war.
    .rule = Beide Phasen brauchen Antworten einer Mehrheit. Jeder Proposer, dem sie nicht rechtzeitig vorliegen, pausiert und beginnt mit höherem Ballot neu.
why-paxos-late-replies = Mit dem Sync auf die Platte dauert der Roundtrip zu einer Mehrheit { $trip }, also länger als der Timeout eines Vorschlags von { $timeout }.
    .rule = Ein Proposer gibt seine Runde auf, wenn der Timeout abläuft, und ignoriert spätere Antworten.
why-paxos-slow-proposer = { $node } ist langsam und durchläuft für jeden Befehl seiner Clients beide Phasen.
    .rule = Jeder Client bleibt bei einem Proposer, der sein Tempo bestimmt. Die anderen Proposer brauchen nur die schnellste Mehrheit.
why-paxos-slow-majority = { $node } braucht für seine Mehrheit von { $need } einen langsamen Acceptor, also warten beide Phasen auf einen.
    .rule = Jede Phase endet, sobald die schnellsten { $need } der { $voters } Acceptors geantwortet haben.
why-paxos-minority-missing = { $node } wartet nicht auf { $awaited }, weil { $have } der { $voters } Acceptors eine Mehrheit sind.
    .rule = Jede Phase endet, sobald { $need } beliebige Acceptors geantwortet haben. Es gibt keinen Leader, also ist keine Wahl nötig.
why-paxos-duel = { $node } überbieten einander bei Beschluss { $decree } immer wieder.
    .rule = Nach jedem höheren Prepare weisen die Acceptors das Accept des vorigen Proposers ab. Mit zufälliger Pause käme einer durch.
why-paxos-contention = { $node } konkurrieren um dieselben Beschlüsse, also verlieren manche Befehle immer wieder und müssen warten.
    .rule = Jeder Beschluss nimmt einen Befehl auf, und eine höhere Runde zwingt die anderen Proposer, von vorn zu beginnen. Multi-Paxos vermeidet diese Konkurrenz mit einem einzigen Leader.
why-paxos-livelock = Ohne zufällige Pause können zwei Proposer einander endlos überbieten.
    .rule = Paxos wählt nie zwei Werte, kommt aber nur voran, wenn ein Proposer beide Phasen ungestört abschließt.

why-decree-times-out =
    .rule = Ein Proposer, der nach { $value } keine Mehrheit hat, versucht es mit einem höheren Ballot erneut.
why-decree-starts-empty =
    .rule = Er lernt die Beschlüsse beim nächsten Vorschlag neu. Er stimmt aber sofort ab, und Paxos ist nur sicher, wenn Acceptors nichts vergessen.

## Trade-offs

tradeoff-paxos-backoff =
    .random = Ein abgewiesener Proposer pausiert auch dann, wenn sein Rivale schon fertig ist.
    .fixed = Ohne zufällige Pause können zwei Proposer einander endlos überbieten.
    .none = Ohne zufällige Pause können zwei Proposer einander endlos überbieten.
tradeoff-paxos-pause =
    .lower = Proposer, die es früher erneut versuchen, überbieten einander häufiger.
    .higher = Ein abgewiesener Proposer wartet länger, auch wenn sein Rivale schon fertig ist.
tradeoff-paxos-timeout =
    .lower = Ein Proposer gibt auch eine Runde auf, deren Antworten nur verspätet sind.
    .higher = Ein Proposer, dessen Nachrichten verloren gehen, wartet länger bis zum nächsten Versuch.
