# Anti-entropy, last writer wins.

anti-entropy-lww = Anti-Entropie, Last Writer Wins
    .summary = Jeder Knoten liest und schreibt. Zufällige Paare gleichen sich ab, und der spätere Zeitstempel gewinnt.
anti-entropy-lww-param-interval = Abgleich alle
    .help = So oft gleicht sich ein Knoten mit einem zufälligen anderen ab.
anti-entropy-lww-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Die Antwort an den Client wartet darauf.
anti-entropy-lww-param-broken =
    .help = Ein Fehler zum Finden: Von zwei Versionen behält ein Knoten die, die zuletzt bei ihm ankommt, egal welche Zeitstempel sie haben.
    .last_arrival = Behält, was zuletzt kommt
anti-entropy-lww-series-divergent-keys = Ungleiche Schlüssel
anti-entropy-lww-series-discarded = Verworfene Werte
anti-entropy-lww-lane-agreement = Einigkeit
anti-entropy-lww-promise-eventual = Am Ende haben alle Knoten dieselben Werte.
anti-entropy-lww-promise-linearizable = Wer liest, kann einen alten Wert bekommen, und ein bestätigter Wert kann gegen einen mit späterem Zeitstempel verlieren.
anti-entropy-lww-promise-available = Jeder Knoten antwortet, egal wovon er abgeschnitten ist.

role-replica = Replikat
lww-discards = verwirft, was { $client } unter Schlüssel { $key } schreibt, und bestätigt es: Die eigene Uhr sagt { $clock }, die behaltene Version ist von { $kept }
anti-entropy-repaired = übernahm { $count ->
    [one] { $count } neueren Wert
   *[other] { $count } neuere Werte
 } von { $peer }
lww-rounds = Abgleiche
lww-lost-here = hier verworfen
invariant-newer-stays = Der letzte Schreiber gewinnt
breach-lww-newer = { $node } gibt eine Version von Schlüssel { $key } für eine mit früherem Zeitstempel auf
members-anti-entropy-lww = Jedes Replikat hat von Anfang an die Liste der anderen, also kommt später keins dazu.
