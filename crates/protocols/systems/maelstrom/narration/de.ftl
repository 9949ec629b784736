why-maelstrom-rule = Jeder Client sendet seine Anfragen an einen Knoten und wartet bis zu { $timeout } auf die Antwort deines Programms.
    .rule = { $requirement ->
        [echo] Jede Antwort muss den Inhalt ihrer Anfrage enthalten. Dafür ist kein anderer Knoten nötig.
        [ids] Keine zwei Antworten dürfen dieselbe ID haben, auch wenn sie von Knoten stammen, die einander nicht erreichen.
        [set] Jeder bestätigte Wert muss in jedem abschließenden Lesen enthalten sein. Bis dahin müssen die Knoten verlorene Nachrichten ausgleichen.
        [counter] Jedes abschließende Lesen muss jede bestätigte Addition genau einmal zählen, auch wenn Nachrichten verloren gingen.
        [register] Die Knoten müssen sich wie eine einzige Kopie der Daten verhalten. Ein Knoten, der den neuesten Wert nicht sicher kennt, muss warten oder ablehnen.
        [log] Jeder Offset eines Logs darf nur einen Eintrag enthalten, und ein Poll darf keinen bestätigten Eintrag überspringen.
       *[transactions] Transaktionen müssen die gewählte Isolationsstufe einhalten, auch auf Knoten, die einander nicht erreichen.
    }
why-maelstrom-failure = Ein Knoten stoppt, sobald sein Programm fehlschlägt, etwa durch eine nicht abgefangene Exception oder eine ungültige Nachricht.
why-maelstrom-down = { $awaited } { $awaited-count ->
    [one] ist ausgefallen, daher gehen Nachrichten dorthin verloren, auch die Anfragen seiner Clients.
   *[other] sind ausgefallen, daher gehen Nachrichten dorthin verloren, auch die Anfragen ihrer Clients.
 }
    .rule = Ein Client wechselt nie zu einem anderen Knoten. Nach einem Neustart hat das Programm nur, was auf seiner Platte steht.
why-maelstrom-halted = Dein Programm ist auf { $awaited } fehlgeschlagen, daher gehen Nachrichten dorthin verloren.
    .rule = Ein Knoten, dessen Programm fehlschlägt, bleibt aus, bis eine Störung ihn neu startet. Der Fehler steht in der Konsole.
why-maelstrom-paused = { $awaited } { $awaited-count ->
    [one] ist pausiert, verarbeitet also keine Nachrichten, und seine Timer lösen nicht aus.
   *[other] sind pausiert, verarbeiten also keine Nachrichten, und ihre Timer lösen nicht aus.
 }
    .rule = Ein pausierter Knoten behält seinen Speicher und verarbeitet seine Nachrichten danach, auch wenn ihre Absender schon aufgegeben haben.
why-maelstrom-cut = Das Netzwerk verwirft Nachrichten von { $node } an { $awaited }. Clients erreichen ihre Knoten weiterhin.
    .rule = { $requirement ->
        [echo] Jede Antwort muss den Inhalt ihrer Anfrage enthalten. Dafür ist kein anderer Knoten nötig.
        [ids] Keine zwei Antworten dürfen dieselbe ID haben, auch wenn sie von Knoten stammen, die einander nicht erreichen.
        [set] Jeder bestätigte Wert muss in jedem abschließenden Lesen enthalten sein. Bis dahin müssen die Knoten verlorene Nachrichten ausgleichen.
        [counter] Jedes abschließende Lesen muss jede bestätigte Addition genau einmal zählen, auch wenn Nachrichten verloren gingen.
        [register] Die Knoten müssen sich wie eine einzige Kopie der Daten verhalten. Ein Knoten, der den neuesten Wert nicht sicher kennt, muss warten oder ablehnen.
        [log] Jeder Offset eines Logs darf nur einen Eintrag enthalten, und ein Poll darf keinen bestätigten Eintrag überspringen.
       *[transactions] Transaktionen müssen die gewählte Isolationsstufe einhalten, auch auf Knoten, die einander nicht erreichen.
    }
why-maelstrom-cut-unused = Die Verbindungen von { $node } zu { $awaited } sind getrennt, aber deine Knoten haben einander nichts gesendet.
    .rule = Netzwerkstörungen betreffen nur die Verbindungen zwischen Knoten. Clients und Dienste sind immer erreichbar.
