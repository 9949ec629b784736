scene-code-title = { $count } Knoten mit deinem Code
scene-code-latency = { $latency } pro Hop
scene-code-grid = Gittertopologie, { $latency } pro Hop
scene-code-chain = Linientopologie, { $latency } pro Hop
scene-code-tree = Baumtopologie, { $latency } pro Hop
scene-code-mesh = vollständig vermascht, { $latency } pro Hop
scene-code-messages-per-operation = Nachrichten je Op.
scene-code-requests =
    { $count ->
        [one] { $count } Anfrage
       *[other] { $count } Anfragen
    }
scene-code-starting = startet
scene-code-line = Zeile { $line }
scene-code-crashed = { $node } ist abgestürzt
scene-code-crashed-on = { $node } ist beim Verarbeiten von „{ $kind }“ von { $sender } abgestürzt
scene-code-bad-output = { $node } wurde wegen einer ungültigen Nachricht gestoppt
scene-code-no-init = { $node } konnte nicht starten
scene-code-values-everywhere = Überall angekommen
scene-code-no-values = Noch keine Werte
scene-code-has-value = Hat Wert { $value } (laut Nachricht oder Lesezugriff)
scene-code-lacks-value = Nicht gesehen
scene-code-spreading = Wert { $value } hat { $reached } von { $count } Knoten erreicht
scene-code-arrows = Die Pfeile zeigen, woher jeder Knoten ihn zuerst bekam.
    .spoken = Die Knoten haben ihn weitergegeben.
scene-code-redundant = Pfeile zeigen die erste Zustellung. Überflüssige: { $count }.
    .spoken = { $count ->
        [one] { $count } Zustellung war überflüssig.
       *[other] { $count } Zustellungen waren überflüssig.
    }
scene-code-behind-crash =
    { $count ->
        [one] { $node } ist abgestürzt, daher ist dieser Knoten von Wert { $value } abgeschnitten
       *[other] { $node } ist abgestürzt, daher sind diese { $count } Knoten von Wert { $value } abgeschnitten
    }
scene-code-behind-pause =
    { $count ->
        [one] { $node } ist pausiert, daher ist dieser Knoten von Wert { $value } abgeschnitten
       *[other] { $node } ist pausiert, daher sind diese { $count } Knoten von Wert { $value } abgeschnitten
    }
scene-code-behind-partition =
    { $count ->
        [one] Eine Partition schneidet diesen Knoten von Wert { $value } ab
       *[other] Eine Partition schneidet diese { $count } Knoten von Wert { $value } ab
    }
scene-code-resend = Der Wert muss nach dem Ende der Partition erneut gesendet werden.
scene-code-overdue =
    { $count ->
        [one] Nach { $age } fehlt Wert { $value } noch immer auf diesem Knoten
       *[other] Nach { $age } fehlt Wert { $value } noch immer auf diesen { $count } Knoten
    }
scene-code-lost =
    { $count ->
        [one] Wert { $value } fehlt beim abschließenden Lesen auf diesem Knoten
       *[other] Wert { $value } fehlt beim abschließenden Lesen auf diesen { $count } Knoten
    }
scene-code-cause-restart = { $node } hat den Wert empfangen, hat ihn aber seit einem Neustart nicht mehr.
scene-code-cause-dropped = { $node } hat eine Nachricht mit dieser Zahl empfangen, sie aber beim Lesen nicht geliefert.
scene-code-cause-partition = Das Netz war partitioniert, während sich der Wert verbreitete.
scene-code-cause-loss = Das Netz verlor Nachrichten, während sich der Wert verbreitete.
scene-code-cause-crash = { $node } war ausgefallen, während sich der Wert verbreitete.
scene-code-cause-unsent = Dort wurde keine eingehende Nachricht mit diesem Wert beobachtet.
scene-code-total = Bestätigte Summe
scene-code-total-is = Die bestätigten Additionen ergeben { $total }
scene-code-may-lag = Lesezugriffe dürfen nachhinken, müssen aber am Ende stimmen.
scene-code-read-current = Zuletzt aktuellen Wert gelesen
scene-code-read = las { $value }
scene-code-read-outdated = las { $value }, erwartet: { $expected }
scene-code-wrong-total =
    { $count ->
        [one] Der Endstand ist auf diesem Knoten falsch
       *[other] Der Endstand ist auf diesen { $count } Knoten falsch
    }
scene-code-wrong-total-detail = { $node } lieferte { $value }, aber die bestätigten Additionen ergeben { $total }.
scene-code-duplicates = Doppelte IDs
scene-code-id-repeated = { $node } hat die ID { $id } zweimal geliefert
scene-code-id-shared = { $node } und { $other } haben beide die ID { $id } geliefert
scene-code-id-times = Die Antworten kamen bei { $first } und { $second }.
scene-code-board = Letzte Anfragen
scene-code-newest-first = neueste zuerst
scene-code-request = Anfrage
    .version = Die Anfrage { $who } lautet „{ $what }“.
scene-code-reply = Antwort
    .version = Die Antwort lautet „{ $what }“.
scene-code-no-match = passt nicht
scene-code-not-found = nicht gefunden
scene-code-records =
    { $count ->
        [one] { $count } Eintrag
       *[other] { $count } Einträge
    }
scene-code-error = Fehler
scene-code-timeout = Timeout
scene-code-malformed = ungültig
scene-code-replied-error = { $node } hat „{ $request }“ mit einem Fehler beantwortet
scene-code-replied-malformed = { $node } hat „{ $request }“ im falschen Format beantwortet
scene-code-no-reply = { $node } hat „{ $request }“ nicht rechtzeitig beantwortet
