bully = Bully
    .summary = Der höchste Knoten, der läuft, koordiniert. Wer den Koordinator vermisst, fragt alle höheren.
bully-param-check = Prüfen alle
    .help = So oft fragt der Koordinator die anderen, ob sie ihm folgen.
bully-param-patience = Stille vor einer Wahl
    .help = Ein Knoten, der so lange nicht gefragt wurde, hält den Koordinator für abgestürzt.
bully-param-timeout = Warten auf Antworten
    .help = Antwortet so lange kein höherer Knoten, koordiniert er selbst. Ein Hin- und Rückweg muss hineinpassen.
bully-param-broken =
    .help = Ein Fehler zum Finden: Wer eine Wahl beginnt, ruft sich sofort zum Koordinator aus.
    .no_wait = Wartet auf keine Antwort
bully-series-electing = Knoten in einer Wahl
bully-promise-one-coordinator = Sobald niemand mehr abstürzt oder neu startet, folgen alle dem höchsten Knoten, der läuft.

role-member = Mitglied
role-electing = In einer Wahl
bully-elects = beginnt eine Wahl: fragt jeden höheren Knoten, ob er läuft
bully-coordinates = koordiniert: kein höherer Knoten hat geantwortet
bully-gives-way = weicht { $coordinator }, der höher ist
bully-not-followed = beginnt eine Wahl: { $node } folgt einem anderen
bully-misses = hält { $coordinator } für abgestürzt: wurde länger nicht gefragt, als die Geduld reicht
bully-timer = wartet
bully-follows = folgt
bully-jobs = erledigte Aufträge
bully-elections = begonnene Wahlen
bully-sent-election = Election gesendet
bully-sent-answer = Answer gesendet
bully-sent-coordinator = Coordinator gesendet
invariant-bully-highest = Regel des Höchsten
breach-bully-apart = { $node } folgt nicht { $highest }, dem höchsten Knoten, obwohl lange niemand abgestürzt oder gestartet ist
breach-bully-highest = { $node } koordiniert, obwohl { $higher } höher ist und die ganze Zeit lief
members-bully = Jeder Knoten kennt alle anderen von Anfang an, also kommt später keiner dazu.

kind-coordinator = Koordinator
kind-follows = Folgt

phrase-follows = folgt { $leader }
phrase-asks = fragt
phrase-was-answered = hat Antwort
# Noch nicht übersetzt.
phrase-follows-nobody = follows nobody
