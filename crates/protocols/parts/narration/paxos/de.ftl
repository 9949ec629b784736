## The waits and decisions of a replicated Paxos log

why-paxos-log-no-majority = { $have ->
    [0] Kein Replikat läuft, und die Mehrheit liegt bei { $need } von { $voters }.
    [one] Kein Replikat erreicht ein anderes, und die Mehrheit liegt bei { $need } von { $voters }.
   *[other] Nur { $have } der { $voters } Replikate laufen und sind verbunden, und die Mehrheit liegt bei { $need }.
 }
    .rule = Beide Phasen von Paxos brauchen eine Mehrheit. Paxos wartet also, statt zwei verschiedene Werte in einem Slot zu riskieren.
why-paxos-log-no-disks = { $have ->
    [0] Kein verbundenes Replikat kann auf die Platte schreiben, und die Mehrheit liegt bei { $need } von { $voters }.
    [one] Nur eines der { $voters } Replikate kann auf die Platte schreiben und antworten, die Mehrheit liegt aber bei { $need }.
   *[other] Nur { $have } der { $voters } Replikate können auf die Platte schreiben und antworten, die Mehrheit liegt aber bei { $need }.
 }
    .rule = Ein Replikat antwortet erst, wenn Zusage oder Wert auf der Platte liegen. Heartbeats brauchen keine Platte, ein Leader bleibt also Leader.
why-paxos-log-silent-leader = Die Replikate warten auf eine Nachricht ihres Leaders { $awaited }: { $elapsed } von { $limit }.
    .past = Die Replikate haben ihre Election-Timeouts abgewartet, weil { $awaited } verstummt war.
    .rule = Sie können einen ausgefallenen Leader nicht von einem langsamen unterscheiden. Der erste abgelaufene Election-Timeout startet Phase 1.
why-paxos-log-no-leader = Das Paxos-Log hat keinen Leader, und der nächste Election-Timeout läuft in { $left } ab.
    .past = Das Paxos-Log hatte keinen Leader, also haben seine Replikate einen Election-Timeout abgewartet.
    .rule = Jedes Replikat wählt einen zufälligen Timeout, damit meist eines Phase 1 beendet, bevor ein anderes sie beginnt.
why-paxos-log-promises = { $node } ist in Phase 1 und wartet darauf, dass eine Mehrheit von { $need } die Runde { $ballot } zusagt.
    .rule = Jede Zusage nennt die akzeptierten Werte des Replikats. So erfährt ein neuer Leader jeden Wert, der gewählt sein könnte.
why-paxos-log-late-promises = Mit dem Sync auf die Platte dauert der Roundtrip zu einer Mehrheit { $trip }, also länger als der minimale Election-Timeout von { $timeout }.
    .rule = Läuft der Timeout eines Proposers ab, bevor die Zusagen eintreffen, beginnt er mit einer höheren Runde von vorn und überbietet damit auch alle anderen.
why-paxos-log-rare-heartbeats = Ein Leader sendet nur alle { $interval } einen Heartbeat, ein Election-Timeout kann aber schon nach { $timeout } ablaufen.
    .rule = Ein Follower, der zwischen zwei Heartbeats nichts hört, verdächtigt den gesunden Leader und beginnt eine unnötige Wahl.
why-paxos-log-duel = { $node } konkurrieren mit immer höheren Runden um die Führung.
    .rule = Nach jedem höheren Prepare weisen die Replikate den vorigen Proposer ab. Das Duell endet erst, wenn die zufälligen Timeouts einen Phase 1 abschließen lassen.
why-paxos-log-deaf-leader = { $node } sendet weiter Heartbeats, erhält aber keine Antworten von einer Mehrheit.
    .rule = Er kann nicht committen, und seine Heartbeats verhindern eine Wahl. Ein Leader tritt erst zurück, wenn er von einer höheren Runde erfährt.
why-paxos-log-cut-off-leader = { $node } tritt noch als Leader von Runde { $ballot } auf, erreicht aber samt sich selbst nur { $have } von { $voters } Replikaten.
    .rule = Ohne Mehrheit kann er nicht committen. Er tritt erst zurück, wenn er von einer höheren Runde erfährt.
why-paxos-log-rival = { $node } hört den Leader { $awaited } nicht und wird deshalb mit einer höheren Runde antreten.
    .rule = Replikate sagen jede höhere Runde zu, auch wenn ihr Leader gesund ist. Eine defekte Verbindung kann so immer neue Wahlen auslösen.
why-paxos-log-lone-proposer = { $node } hört den Leader { $awaited } nicht und wiederholt Phase 1, inzwischen mit Runde { $ballot }.
    .rule = { $awaited } hat auch so eine Mehrheit. Sind beide wieder verbunden, zwingt die höhere Runde { $awaited } aber zum Rücktritt.
why-paxos-log-minority-missing = { $node } committet ohne { $awaited }, weil { $have } der { $voters } Replikate eine Mehrheit sind.
    .rule = Ein Wert ist gewählt, sobald ihn { $need } beliebige Replikate auf der Platte haben. Die übrigen erfahren ihn später vom Leader.
why-paxos-log-leader-without-disk = { $node } kann sein eigenes Log nicht sichern, committet aber weiter, weil { $have } andere Replikate es können.
    .rule = Ein Wert ist gewählt, sobald ihn { $need } der { $voters } Replikate auf der Platte haben. Der Leader muss nicht dazugehören.
why-paxos-log-slow-leader = { $node } ist langsam, bleibt aber Leader, solange er rechtzeitig antwortet.
    .rule = Nur ein verstummter Leader wird ersetzt. Jeder Schreibzugriff läuft über einen Leader, der also das Tempo bestimmt.
why-paxos-log-slow-minority = { $node } wartet nicht auf { $awaited }, weil { $have } schnellere Replikate eine Mehrheit sind.
    .rule = Ein Wert ist gewählt, sobald ihn die schnellsten { $need } der { $voters } Replikate auf der Platte haben.
why-paxos-log-slow-majority = { $node } braucht für seine Mehrheit von { $need } ein langsames Replikat, also wartet jeder Commit auf eines.
    .rule = Ein Wert ist gewählt, sobald ihn die schnellsten { $need } der { $voters } Replikate auf der Platte haben.
why-paxos-log-lost-disk = Paxos setzt voraus, dass ein Replikat behält, was es auf die Platte geschrieben hat.
    .rule = Ohne seine Platte vergisst ein Replikat Zusagen und akzeptierte Werte, sodass ein neuer Leader einen gewählten Wert übersehen kann.

why-paxos-prepares =
    .rule = Hört ein Replikat bis zum Election-Timeout keinen Leader, startet es Phase 1 mit einer Runde über allen, die es kennt.
why-paxos-gives-way =
    .rule = Ein Replikat weist jede Runde unterhalb seiner Zusage ab. Deshalb gibt ein Proposer auf, wenn er eine höhere sieht.
why-paxos-leads = { $node } hat innerhalb seines Election-Timeouts von keinem Leader gehört und übernimmt mit Runde { $ballot }.
    .rule = Mit den Zusagen einer Mehrheit schlägt er zuerst deren akzeptierte Werte erneut vor. Neue Werte brauchen dann nur Phase 2.
    .phase = Wahl
why-paxos-fills =
    .rule = Befehle werden in der Reihenfolge der Slots angewendet, ein leerer Slot würde also alle späteren blockieren.
