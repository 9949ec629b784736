bitcoin = Bitcoin
    .purpose = Ledger mit Proof of Work
    .summary = Miner wetteifern um den nächsten Block, und jeder Knoten folgt der Kette mit der meisten Arbeit. Es braucht keinen Leader, aber keine Zahlung ist je endgültig.
bitcoin-node-count = Miner
    .help = Die Zahl der ehrlichen Miner. Der Shop und Alice betreiben je einen weiteren Knoten.
bitcoin-group-relay = Peer-to-Peer-Netz
bitcoin-group-attack = Angriff
bitcoin-group-consensus = Konsensregeln
bitcoin-param-hash-rate = Hashrate
    .help = Das Gewicht eines Miners im Verhältnis zu den anderen ehrlichen Minern. Setze es pro Miner, oder gib im Szenario eine Liste wie [30, 25, 15] an. Ein Knoten mit 0 leitet nur weiter.
bitcoin-param-hash-split = Aufteilung der Hashrate
    .help = Mit Pools hat m2 die Hälfte der Hashrate von m1, m3 ein Drittel und so weiter. Die eigene Hashrate eines Miners multipliziert seinen Anteil.
    .even = Gleichmäßig
    .pools = Wenige große Pools
bitcoin-param-confirmations = Nötige Bestätigungen
    .help = Der Shop liefert, sobald so viele Blöcke die Zahlung bestätigen, den Block mit der Zahlung eingeschlossen (z, minconf). Bei 0 liefert er sofort.
bitcoin-param-transactions = Transaktionen pro Block
    .help = Die mittlere Zahl der Transaktionen anderer Nutzer pro Blockintervall. Miner geben darin auch ihre reifen Belohnungen aus.
bitcoin-param-propagation-delay = Ausbreitungsverzögerung
    .help = Die Zeit, die andere Knoten brauchen, um einen neuen Block zu laden und zu prüfen. Mit Compact Blocks fällt sie in diesem Modell nur einmal an, egal über wie viele Hops. Die Latenz des Netzes kommt pro Hop hinzu.
bitcoin-param-peers = Ausgehende Verbindungen
    .help = Die Zahl der Miner, mit denen sich jeder Knoten verbindet (MAX_OUTBOUND_FULL_RELAY_CONNECTIONS). Bei 1 bilden die Miner einen Ring.
bitcoin-param-relay = Weitergabe von Blöcken
    .help = Ein Compact Block wird vor der Prüfung weitergegeben (BIP 152). Ein Header wird erst danach angekündigt, sodass jeder Hop die Ausbreitungsverzögerung kostet (BIP 130).
    .compact = Compact Blocks
    .headers = Erst die Header
bitcoin-param-attack = Strategie von Alice
    .help = Was Alice (a1), die Kundin des Shops, mit ihrer Hashrate macht. Ein Double Spend oder ein Eclipse-Angriff beginnt am Anfang des Laufs und wird einmal versucht.
    .none = Kein Mining
    .double_spend = Double Spend
    .selfish_mining = Selfish Mining
    .eclipse = Eclipse-Angriff auf den Shop
    .honest = Ehrliches Mining
bitcoin-param-attacker-share = Anteil von Alice an der Hashrate
    .help = Ihr Bruchteil der gesamten Hashrate, falls sie Mining betreibt (q, alpha). Die ehrlichen Miner teilen sich den Rest.
bitcoin-param-head-start = Vorsprung
    .help = Die Zahl der geheimen Blöcke, die Alice beim Bezahlen schon gefunden hat, bei einem Double Spend oder Eclipse-Angriff.
bitcoin-param-give-up = Rückstand zum Aufgeben (0 = nie)
    .help = Alice beendet einen Double Spend oder Eclipse-Angriff, wenn ihre geheime Kette so viele Blöcke zurückliegt.
bitcoin-param-gamma = Anteil gewonnener Gleichstände (Gamma)
    .help = Beim Selfish Mining die Wahrscheinlichkeit, dass ein ehrlicher Miner bei Gleichstand auf dem Block von Alice aufbaut.
bitcoin-param-honest-peers = Ehrliche Peers des Shops
    .help = Die Zahl der Verbindungen zu ehrlichen Minern, die der Shop während eines Eclipse-Angriffs behält.
bitcoin-param-block-interval = Angestrebtes Blockintervall
    .help = Die mittlere Zeit zwischen Blöcken, auf die die Difficulty abzielt (nPowTargetSpacing).
bitcoin-param-retargeting = Anpassung der Difficulty
    .help = Ob die Difficulty der Hashrate folgt (das Gegenteil von fPowNoRetargeting). Eine Anpassung ändert sie höchstens um den Faktor 4.
bitcoin-param-retarget-blocks = Blöcke pro Anpassung
    .help = Die Difficulty ändert sich bei jeder Höhe, die ein Vielfaches davon ist (DifficultyAdjustmentInterval).
bitcoin-param-coinbase-maturity = Reifezeit der Belohnung
    .help = Die Belohnung für einen Block kann erst so viele Blöcke später ausgegeben werden (COINBASE_MATURITY).
bitcoin-param-broken =
    .help = Baut einen Fehler in die Wahl der Kette ein, den du finden kannst.
    .longest_chain = Folgt der längsten Kette statt der meisten Arbeit
    .last_seen = Ein späterer Block ersetzt einen gleichwertigen
bitcoin-series-chain-tips = Verschiedene Kettenenden
bitcoin-series-confirmations = Bestätigungen der Zahlung
bitcoin-series-blocks = Neue Blöcke in der besten Kette
bitcoin-series-stale-blocks = Blöcke außerhalb der besten Kette
bitcoin-series-deepest-reorganization = Tiefste Reorganisation
bitcoin-series-mempool = Transaktionen im Mempool des Shops
bitcoin-series-minutes-per-block = Zeit pro Block
    .unit = min
bitcoin-series-difficulty = Difficulty
    .unit = ×
bitcoin-series-fork-rate = Fork-Rate
bitcoin-series-revenue-share = Anteil von Alice an den Belohnungen
bitcoin-series-success-rate = Erfolgsquote des Double Spends
bitcoin-series-catch-up-chance = Chance von Alice aufzuholen
value-fork-rate-samples = Für die Fork-Rate gezählte Höhen
value-revenue-share-samples = Für den Anteil von Alice gezählte Belohnungen
value-success-rate-samples = Zahlungen an den Shop
bitcoin-action-pay = Den Shop bezahlen
bitcoin-action-spend-again = Die Münze erneut ausgeben
bitcoin-action-stop-mining = Mining beenden
bitcoin-action-start-mining = Mining fortsetzen
bitcoin-promise-payment-final = Eine Kette mit mehr Arbeit kann eine Zahlung rückgängig machen, egal wie viele Bestätigungen sie hat.
bitcoin-promise-spent-once = Keine Kette gibt eine Münze zweimal aus oder eine Belohnung vor ihrer Reife.
bitcoin-promise-most-work = Jeder Knoten folgt unter den Ketten, die er geprüft hat, der mit der meisten Arbeit.
bitcoin-promise-first-seen = Von zwei Ketten mit gleicher Arbeit behält ein Knoten die, die er zuerst gesehen hat.
bitcoin-promise-eventual = Knoten, die einander erreichen, landen auf derselben Kette.
judge-payment-final = Endgültigkeit von Zahlungen
judge-spent-once = Eine Ausgabe pro Münze
judge-most-work = Regel der meisten Arbeit
judge-first-seen = First-Seen-Regel
outcome-payment-final = Keine angenommene Zahlung wird rückgängig gemacht
    .not = Eine angenommene Zahlung wird rückgängig gemacht
outcome-spent-once = Jede Kette gibt eine Münze nur einmal aus
    .not = Ein Block enthält eine ungültige Ausgabe
outcome-most-work = Die Knoten folgen der meisten Arbeit
    .not = Ein Knoten folgt einer Kette mit weniger Arbeit
outcome-first-seen = Bei Gleichstand gewinnt der erste Block
    .not = Bei Gleichstand gewinnt ein späterer Block
members-bitcoin = Während eines Laufs kommen keine Miner hinzu, aber du kannst jeden anhalten und wieder starten.
counterexample-bitcoin-pay = Alice bezahlt den Shop.
counterexample-bitcoin-spend-again = Alice schickt dieselbe Münze an sich selbst.
pace-bitcoin-ships = der Shop liefert
pace-bitcoin-payment-undone = die Zahlung verschwindet
pace-bitcoin-retargets = die Difficulty ändert sich

role-bitcoin-miner = Miner
role-bitcoin-shop = Shop
role-bitcoin-customer = Kundin
role-bitcoin-attacker = Angreiferin
phrase-bitcoin-block = Block { $height }
phrase-bitcoin-percent = { $percent } %
phrase-bitcoin-connected = verbunden
phrase-bitcoin-disconnected = getrennt
kind-goods = Ware
bitcoin-height = Höhe
bitcoin-confirmations = Bestätigungen
bitcoin-share = Anteil an der Hashrate
bitcoin-private-height = Geheime Höhe
bitcoin-mempool = Transaktionen im Mempool
bitcoin-difficulty = Difficulty
bitcoin-mature-rewards = Reife Belohnungen
bitcoin-immature-rewards = Unreife Belohnungen
bitcoin-latest-blocks = Letzte Blöcke, nach Miner gefärbt
bitcoin-peers = Peers
bitcoin-found = { $count ->
        [one] findet Block { $height } mit { $count } Transaktion aus dem Mempool
       *[other] findet Block { $height } mit { $count } Transaktionen aus dem Mempool
    }
bitcoin-retargets = beginnt eine neue Difficulty-Periode mit { $percent } % der anfänglichen Difficulty
bitcoin-keeps-first = behält seinen Block { $height }, weil ein Rivale mit gleicher Arbeit später ankam
bitcoin-reorganizes = { $count ->
        [one] verwirft { $count } Block für einen anderen Zweig auf Höhe { $height } (Transaktionen zurück im Mempool: { $returned })
       *[other] verwirft { $count } Blöcke für einen anderen Zweig auf Höhe { $height } (Transaktionen zurück im Mempool: { $returned })
    }
bitcoin-downloads = { $count ->
        [one] fordert { $count } fehlenden Block von { $peer } an
       *[other] fordert { $count } fehlende Blöcke von { $peer } an
    }
bitcoin-connected = ist wieder mit { $peer } verbunden
bitcoin-disconnected = verliert die Verbindung zu { $peer }
bitcoin-disk-full = fährt herunter, weil die Platte voll ist
bitcoin-spends-reward = gibt die nun reife Belohnung für Block { $height } aus
bitcoin-rejects-conflict = lehnt eine Transaktion ab, weil die Münze von Alice schon ausgegeben wurde
bitcoin-receives-payment = erhält die Zahlung von Alice über 0,5 BTC
bitcoin-spends-again = verbreitet eine Transaktion, die ihre Münze an sie selbst schickt
bitcoin-ships = { $count ->
        [one] liefert die Ware nach { $count } Bestätigung
       *[other] liefert die Ware nach { $count } Bestätigungen
    }
bitcoin-payment-undone = { $count ->
        [one] sieht die Zahlung nach { $count } Bestätigung aus seiner Kette verschwinden
       *[other] sieht die Zahlung nach { $count } Bestätigungen aus seiner Kette verschwinden
    }
bitcoin-withholds = hält Block { $height } geheim
bitcoin-reveals = { $count ->
        [one] veröffentlicht { $count } geheimen Block bis zur Höhe { $height }
       *[other] veröffentlicht { $count } geheime Blöcke bis zur Höhe { $height }
    }
bitcoin-abandons = gibt ihre geheime Kette auf
bitcoin-warning-no-miners = Alle ehrlichen Miner haben die Hashrate 0, also findet keiner einen Block.
bitcoin-warning-no-attack = attacker_share hat keine Wirkung, weil Alice kein Mining betreibt. Wähle mit attack eine Strategie.
bitcoin-warning-no-share = Alice findet keine Blöcke, weil attacker_share 0 ist.
bitcoin-warning-gamma = gamma gilt nur für Selfish Mining.
bitcoin-warning-honest-peers = honest_peers gilt nur für einen Eclipse-Angriff.
bitcoin-warning-give-up = give_up gilt nur für einen Double Spend oder Eclipse-Angriff.
bitcoin-warning-delay = Die Ausbreitungsverzögerung ist mindestens so lang wie das Blockintervall, also gibt es auf den meisten Höhen einen Fork.
invariant-payment-final = Endgültigkeit von Zahlungen
invariant-spent-once = eine Ausgabe pro Münze
invariant-most-work = Regel der meisten Arbeit
invariant-first-seen = First-Seen-Regel
breach-bitcoin-work = { $node } folgt einer Kette der Höhe { $height }, obwohl er eine der Höhe { $other } geprüft hat, deren Blöcke schwerer zu finden waren und daher mehr Arbeit ergeben
breach-bitcoin-tie = { $node } wechselt zu einem rivalisierenden Block { $height }, der später ankam und nicht mehr Arbeit hat
breach-bitcoin-spend = Block { $height } von { $node } gibt eine Münze aus, die ausgegeben, nicht vorhanden oder unreif ist
breach-bitcoin-defrauded = der Shop lieferte die Ware für die Zahlung in Block { $height } (Bestätigungen: { $count }). Dann wechselte er zu einem Zweig mit mehr Arbeit, der nach Block { $fork } abzweigt und dieselbe Münze an Alice zurückschickt
    .detail = Der Shop hat die Ware geliefert, aber seine Kette schickt die Münze nun an Alice zurück.
breach-bitcoin-undone = der Shop lieferte die Ware für die Zahlung in Block { $height } (Bestätigungen: { $count }). Seine Kette verlässt diesen Zweig nun nach Block { $fork } und enthält die Zahlung nicht
    .detail = Der Shop hat die Ware geliefert, aber die Zahlung steht nicht mehr in seiner Kette.
breach-bitcoin-unconfirmed = der Shop lieferte die Ware, ohne auf eine Bestätigung zu warten, und dann schickte ein Block dieselbe Münze an Alice zurück

scene-bitcoin-percent = { $percent } %
scene-bitcoin-miner = Miner
scene-bitcoin-shop = Shop
scene-bitcoin-miners = Miner
scene-bitcoin-honest-miners = Ehrliche Miner
scene-bitcoin-attacker = Angreiferin Alice
scene-bitcoin-eclipsed = Isoliert
scene-bitcoin-region = Region { $number }
scene-bitcoin-majority = Mehrheit
scene-bitcoin-minority = Minderheit
scene-bitcoin-half = Eine Hälfte
scene-bitcoin-share = { $percent } % der Hashrate
scene-bitcoin-at = Block { $height }
scene-bitcoin-found = fand { $height }
scene-bitcoin-verifying = prüft, Block { $height }
scene-bitcoin-switched = gewechselt
scene-bitcoin-catching-up = holt auf
scene-bitcoin-stopped = gestoppt
scene-bitcoin-unconfirmed = unbestätigt
scene-bitcoin-waiting = { $count } von { $needed }, wartet
scene-bitcoin-shipped = Ware geliefert
scene-bitcoin-shipped-unconfirmed = geliefert, unbestätigt
scene-bitcoin-defrauded = unbezahlt, schon geliefert
scene-bitcoin-refused = nicht geliefert
scene-bitcoin-has-paid = hat bezahlt
scene-bitcoin-spent-twice = zahlte doppelt
scene-bitcoin-has-both = behielt die Münze
scene-bitcoin-eclipsing = täuscht Shop
scene-bitcoin-hiding = { $count } geheim
scene-bitcoin-mining-secretly = schürft geheim
scene-bitcoin-only-peer = einziger Peer des Shops
scene-bitcoin-pace = Minuten pro Block
    .period = { $who } beträgt { $place } { $what }.
scene-bitcoin-agreeing = Aktuelle Knoten
scene-bitcoin-stale-blocks = Verwaiste Blöcke
scene-bitcoin-hash-rate = Hashrate
scene-bitcoin-difficulty = Difficulty
scene-bitcoin-revenue = Belohnungen für Alice
scene-bitcoin-attacker-share = Hashrate von Alice
scene-bitcoin-honest-lost = Verlorene ehrliche Blöcke
scene-bitcoin-confirmations = Bestätigungen
scene-bitcoin-loss = Verlust des Shops
scene-bitcoin-lead = Vorsprung von Alice
scene-bitcoin-tree = Blockbaum
    .number = womit die Zahl der Bestätigungen auf { $number } steigt
scene-bitcoin-tree-key = Höhe und Miner jedes Blocks
scene-bitcoin-legend-tip = letzter Block eines Knotens
scene-bitcoin-legend-followed = in der Kette eines Knotens
scene-bitcoin-legend-stale = verwaist
scene-bitcoin-legend-private = geheim
scene-bitcoin-shared = Gemeinsame Geschichte
scene-bitcoin-tip-of-all = Alle Knoten sind einig
scene-bitcoin-tip-of = Hier sind { $nodes }
scene-bitcoin-tip-of-many = { $count ->
        [one] Hier ist { $count } Knoten
       *[other] Hier sind { $count } Knoten
    }
scene-bitcoin-mining-here = Miner mit { $percent } % der Hashrate bauen darauf auf.
scene-bitcoin-stale = Verwaist
scene-bitcoin-stale-branch = { $count ->
        [one] { $count } verwaister Block
       *[other] { $count } verwaiste Blöcke
    }
scene-bitcoin-payment-waits = Die Zahlung wartet im Mempool.
scene-bitcoin-no-reward = { $node } geht leer aus.
scene-bitcoin-private = Geheime Kette von Alice
scene-bitcoin-ahead = { $count ->
        [one] Sie liegt { $count } Block vorn.
       *[other] Sie liegt { $count } Blöcke vorn.
    }
scene-bitcoin-behind = { $count ->
        [one] Sie liegt { $count } Block zurück.
       *[other] Sie liegt { $count } Blöcke zurück.
    }
scene-bitcoin-level = Sie liegt gleichauf mit der öffentlichen Kette.
scene-bitcoin-payment = Alice bezahlt den Shop
scene-bitcoin-payment-key = Die Zahlen darunter zählen die Bestätigungen.
    .spoken = { "" }
scene-bitcoin-payment-was-here = Die Zahlung ist rückgängig gemacht
scene-bitcoin-payment-lost = Die unten gezählten Bestätigungen sind hinfällig, und die Münze ging an Alice zurück.
    .spoken = Die Bestätigungen sind hinfällig, und die Münze ging an Alice zurück.
scene-bitcoin-payment-returned = Die unten gezählten Bestätigungen sind hinfällig, und sie ist zurück im Mempool.
    .spoken = Die Bestätigungen sind hinfällig, und sie ist zurück im Mempool.
scene-bitcoin-conflict = Alice schickt sich dieselbe Münze
scene-bitcoin-conflict-private = Kein anderer Knoten kennt diesen Block.
scene-bitcoin-conflict-unseen = Die Kette des Shops enthält diesen Block nicht.
scene-bitcoin-conflict-confirmed = { $count ->
        [one] Diese Transaktion hat { $count } Bestätigung.
       *[other] Diese Transaktion hat { $count } Bestätigungen.
    }
scene-bitcoin-reorganization = Reorganisation
scene-bitcoin-switch = { $count ->
        [one] { $count } Block wurde von { $nodes } verworfen.
       *[other] { $count } Blöcke wurden von { $nodes } verworfen.
    }
scene-bitcoin-switch-many = { $count ->
        [one] { $nodes } Knoten verwarfen { $count } Block.
       *[other] { $nodes } Knoten verwarfen { $count } Blöcke.
    }
scene-bitcoin-split-branch = Eine Partition verursachte den Fork
scene-bitcoin-split-branch-why = Keine Seite sah die Blöcke der anderen.
scene-bitcoin-eclipsed-branch = Der Shop sah nur Blöcke von Alice
scene-bitcoin-eclipsed-branch-why = Sie verbarg ihm die echte Kette.
scene-bitcoin-revealed = { $count ->
        [one] Alice zeigt { $count } geheimen Block
       *[other] Alice zeigt { $count } geheime Blöcke
    }
scene-bitcoin-revealed-rival = Sie wartete, bis ein ehrlicher Miner einen Rivalen fand.
scene-bitcoin-revealed-luck = Mit { $percent } % der Hashrate lag sie durch Glück vorn.
scene-bitcoin-periods-key = die Difficulty ändert sich alle { $count } Blöcke
scene-bitcoin-retarget = Difficulty angepasst
    .marker = Die Difficulty wurde zuletzt bei { $place } angepasst.
scene-bitcoin-day = Tag { $day }
scene-bitcoin-period = { $count ->
        [one] { $percent } %, noch { $count } Block
       *[other] { $percent } %, noch { $count } Blöcke
    }
scene-bitcoin-legend-hash-rate = Anteil der anfänglichen Hashrate
scene-bitcoin-legend-period = Difficulty-Periode
