# Anti-entropy, last write wins.

anti-entropy-lww = Anti-Entropy, Last Writer Wins
    .purpose = Replikate gleichen Daten ab
    .summary = Jeder Knoten nimmt Lese- und Schreibzugriffe an. Zufällige Paare gleichen ihre Daten ab, und der höhere Zeitstempel gewinnt.
anti-entropy-lww-param-interval = Anti-Entropy-Intervall
    .help = Wie oft ein Knoten seine Daten mit einem zufälligen Peer abgleicht.
anti-entropy-lww-param-sync =
    .help = Wie lange es dauert, einen Schreibzugriff auf die Platte zu bringen. Die Antwort wartet darauf.
anti-entropy-lww-param-broken =
    .help = Baut einen Bug ein: Ein Knoten behält die zuletzt eintreffende Version, unabhängig vom Zeitstempel.
    .last_arrival = Letzte Ankunft gewinnt
anti-entropy-lww-series-divergent-keys = Abweichende Schlüssel
anti-entropy-lww-series-stale-copies = Veraltete Kopien
anti-entropy-lww-series-discarded = Durch Uhrenabweichung verlorene Writes
anti-entropy-lww-series-dropped = Durch Konflikte verlorene Writes
anti-entropy-lww-lane-agreement = Einigkeit
anti-entropy-lww-promise-eventual = Alle Knoten konvergieren irgendwann.
anti-entropy-lww-promise-linearizable = Gelesene Werte können veraltet sein, und ein bestätigter Schreibzugriff kann gegen einen mit höherem Zeitstempel verlieren.
anti-entropy-lww-promise-available = Auch wenn die Replikate voneinander getrennt sind, wartet kein Client länger als 10 s auf eine erfolgreiche Antwort.

role-replica = Replikat
lww-discards = bestätigt den Schreibzugriff von { $client } auf Schlüssel { $key }, verwirft ihn aber, weil seine Uhr { $clock } zeigt und der gespeicherte Zeitstempel { $kept } ist
lww-overwritten = ersetzt seinen Schreibzugriff auf { $key } mit Zeitstempel { $clock } durch einen früheren von { $peer } mit Zeitstempel { $kept }
anti-entropy-repaired = erhält { $count ->
        [one] { $count } neueren Wert
       *[other] { $count } neuere Werte
    } von { $peer }
lww-rounds = Abgleiche
lww-lost-here = verworfene Writes
invariant-newer-stays = Last-Writer-Wins-Regel
breach-lww-newer = { $node } überschreibt eine Version von Schlüssel { $key } mit einer, die einen niedrigeren Zeitstempel hat
members-anti-entropy-lww = Jedes Replikat hat eine feste Liste von Peers, daher kann später keines beitreten.

# The stage.
scene-anti-entropy-replicas = Replikate
scene-anti-entropy-up-to-date = aktuell
    .remark = { $who } ist auf dem neuesten Stand.
    .status = { $who } ist auf dem neuesten Stand.
scene-anti-entropy-stale-keys =
    { $count ->
        [one] 1 Schlüssel veraltet
       *[other] { $count } Schlüssel veraltet
    }
    .remark = { $count ->
        [one] { $who } ist bei einem Schlüssel veraltet.
       *[other] { $who } ist bei { $count } Schlüsseln veraltet.
    }
scene-anti-entropy-repair =
    { $count ->
        [one] repariert 1 Schlüssel
       *[other] repariert { $count } Schlüssel
    }
scene-anti-entropy-title = Was jedes Replikat speichert
    .version = { $is_named ->
        [true] { $who } hat für { $place } { $what }.
       *[false] { $who } hat { $place } nicht.
    }
scene-anti-entropy-subtitle = der höhere Zeitstempel gewinnt
scene-anti-entropy-timestamp = Stempel { $time }
scene-anti-entropy-previous = vorher { $value }
scene-anti-entropy-stale-copies = { $count } veraltet
    .spoken = { "" }
scene-anti-entropy-no-value = kein Wert
    .spoken = keinen Wert
scene-anti-entropy-lost = { $value } ist verloren, hier um { $time } geschrieben
    .remark = Der Wert { $value }, der hier bei { $time } geschrieben wurde, ist verloren.
scene-anti-entropy-current = Aktuelle Replikate
scene-anti-entropy-trend = Veraltete Kopien
scene-anti-entropy-trend-value = { $stale } von { $total }
scene-anti-entropy-divergent = Abweichende Schlüssel
scene-anti-entropy-legend-highest = Höchster Zeitstempel
    .spoken = { "" }
scene-anti-entropy-legend-repaired = Gerade repariert
    .spoken = gerade repariert
scene-anti-entropy-legend-stale = Veraltet
    .spoken = veraltet
scene-anti-entropy-legend-lost = Bestätigt, dann verloren
scene-anti-entropy-recently-lost = Zuletzt verloren
scene-anti-entropy-won = { $value } gewinnt, hier um { $time } geschrieben
    .remark = Der Wert { $value }, der hier bei { $time } geschrieben wurde, gewinnt.
