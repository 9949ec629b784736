## Worauf der Host eines Lehrbuchalgorithmus wartet und was er entscheidet

why-process-down = { $node-count ->
    [one] { $node } ist ausgefallen, deshalb warten Nachrichten an ihn bei ihren Sendern.
   *[other] { $node } sind ausgefallen, deshalb warten Nachrichten an sie bei ihren Sendern.
 }
    .rule = Jede Nachricht wird wiederholt, bis sie bestätigt ist. Nach einem Neustart stellt ein Knoten seinen Zustand aus dem Log her und holt auf.
why-process-paused = { $node-count ->
    [one] { $node } ist angehalten und sendet und verarbeitet deshalb keine Nachrichten.
   *[other] { $node } sind angehalten und senden und verarbeiten deshalb keine Nachrichten.
 }
    .rule = Kein Knoten wird aufgegeben. Jede Nachricht wird wiederholt, bis sie bestätigt ist, und der Empfänger verwirft Duplikate.
why-process-stalled = Auf { $node } endet kein Sync, deshalb warten dort neue Nachrichten und Anfragen.
    .rule = Ein Knoten schreibt jede Eingabe auf die Platte, bevor er sie verarbeitet, damit er nach einem Absturz weitermachen kann.
why-process-full = Auf { $node } fehlt der Plattenplatz, um neue Nachrichten und Anfragen zu speichern.
    .rule = Ein Knoten verwirft jede Eingabe, die er nicht speichern kann. Eine Nachricht wird dann wiederholt, eine Anfrage ist verloren.
why-process-gone = { $node-count ->
    [one] { $node } hat sein Log verloren und bleibt deshalb für immer außer Betrieb.
   *[other] { $node } haben ihre Logs verloren und bleiben deshalb für immer außer Betrieb.
 }
    .rule = Finge ein Knoten von vorn an, würde er Sequenznummern erneut vergeben, und die anderen hielten neue Nachrichten für Duplikate.
why-process-cut = { $direction ->
    [one] Nachrichten von { $node } erreichen { $awaited } nicht und werden deshalb wiederholt.
   *[both] { $node } kann mit { $awaited } keine Nachrichten austauschen, deshalb wiederholen die Sender sie.
 }
    .rule = Jede Nachricht wird wiederholt, bis sie bestätigt ist. Ein Netzwerkfehler verzögert Nachrichten also, verliert sie aber nicht.
why-process-loss = Der Sender wiederholt jede Nachricht, die das Netzwerk verliert.
    .rule = Jede Nachricht wird wiederholt, bis sie bestätigt ist. Der Algorithmus sieht also nur eine Verzögerung, nie einen Verlust.
why-process-duplicates = Der Empfänger verwirft jede zusätzliche Kopie einer Nachricht.
    .rule = Jede Nachricht hat eine Sequenznummer. Der Algorithmus verarbeitet sie also nur einmal, egal wie oft sie ankommt.

why-process-disk-full =
    .rule = Ein Knoten verarbeitet nur gespeicherte Eingaben. Eine verworfene Nachricht wird wiederholt, eine verworfene Anfrage ist verloren.
why-process-state-lost =
    .rule = Finge ein Knoten von vorn an, würde er Sequenznummern erneut vergeben, und die anderen hielten neue Nachrichten für Duplikate.

why-process-working = { $count ->
    [0] Kein Knoten arbeitet
    [one] 1 von { $all } Knoten arbeitet
   *[other] { $count } von { $all } Knoten arbeiten
 }
why-process-delayed = Manche Nachrichten kommen nicht durch
