bully = Bully
    .summary = Der laufende Knoten mit der höchsten ID ist Koordinator. Vermutet ein Knoten dessen Absturz, fragt er alle höheren Knoten.
bully-param-check = Prüfintervall
    .help = So oft fragt der Koordinator die anderen, ob sie ihm folgen.
bully-param-patience = Koordinator-Timeout
    .help = Ein Knoten, der so lange nicht gefragt wurde, hält den Koordinator für abgestürzt.
bully-param-timeout = Antwort-Timeout
    .help = Antwortet in dieser Zeit kein höherer Knoten, wird der Knoten selbst Koordinator. Die Zeit muss einen Round Trip abdecken.
bully-param-broken =
    .help = Baut einen Fehler ein: Ein Knoten, der eine Wahl startet, erklärt sich sofort zum Koordinator.
    .no_wait = Wartet auf keine Antwort
bully-series-electing = Knoten in einer Wahl
bully-promise-one-coordinator = Sobald niemand mehr abstürzt oder neu startet, folgen alle dem höchsten Knoten, der läuft.

role-member = Mitglied
role-electing = In einer Wahl
bully-elects = startet eine Wahl und sendet Election an jeden höheren Knoten
bully-coordinates = wird Koordinator, weil kein höherer Knoten geantwortet hat
bully-gives-way = tritt zurück, weil { $coordinator } eine höhere ID hat
bully-not-followed = startet eine Wahl, weil { $node } einem anderen Koordinator folgt
bully-misses = hält { $coordinator } für abgestürzt, weil innerhalb des Timeouts keine Prüfung ankam
bully-timer = wartet
bully-follows = folgt
bully-jobs = erledigte Aufträge
bully-elections = begonnene Wahlen
bully-sent-election = Election gesendet
bully-sent-answer = Answer gesendet
bully-sent-coordinator = Coordinator gesendet
invariant-bully-highest = Höchste ID gewinnt
breach-bully-apart = { $node } erkennt { $highest } nicht als Koordinator an, obwohl { $highest } der höchste nicht abgestürzte Knoten ist
breach-bully-highest = { $node } koordiniert, obwohl { $higher } höher ist und die ganze Zeit lief
members-bully = Jeder Knoten kennt alle anderen von Anfang an, also kommt später keiner dazu.

kind-coordinator = Koordinator
kind-follows = Folgt

phrase-follows = folgt { $leader }
phrase-asks = wartet auf Antworten
phrase-was-answered = wartet auf Koordinator
phrase-follows-nobody = kein Koordinator

# Texts on the map and the board.
scene-bully-board = Wer ist Koordinator?
scene-bully-seen-by = Laut
scene-bully-coordinator = Koordinator
scene-bully-follows = folgt { $node }
scene-bully-electing = hält eine Wahl ab
scene-bully-outranked = wurde überboten
scene-bully-unreachable = hört { $node } nicht
scene-bully-coordinators = Koordinatoren
scene-bully-agreeing = Knoten für { $node }
scene-bully-legend-coordinator = Ist Koordinator
scene-bully-legend-follower = Folgt diesem Knoten
scene-bully-legend-challenged = Election gesendet
scene-bully-rule = ein Knoten übernimmt, wenn kein höherer antwortet
scene-bully-cut-off = hört keine höheren Knoten
