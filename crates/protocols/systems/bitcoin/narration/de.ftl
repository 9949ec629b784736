why-bitcoin-rule = Die Miner verlängern die Kette um die Wette, und jeder Knoten folgt der Kette mit der meisten Arbeit.
    .rule = { $attack ->
        [double_spend] Der Double Spend von Alice gelingt, wenn ihre geheime Kette die öffentliche überholt, nachdem der Shop geliefert hat.
        [selfish_mining] Alice hält ihre Blöcke geheim und veröffentlicht sie, wenn dadurch Blöcke ehrlicher Miner wertlos werden.
        [eclipse] Ein Knoten kann nur die Ketten vergleichen, die ihm seine Peers zeigen, deshalb kann Alice einen Shop ohne ehrlichen Peer täuschen.
       *[none] Es gibt weder Leader noch Quorum. Blöcke werden zufällig gefunden, angestrebt ist einer alle { $interval }.
    }

why-bitcoin-progress-running = Die Kette wächst
why-bitcoin-progress-reduced = Einige Miner minen nicht
why-bitcoin-progress-split = Das Netz ist gespalten
why-bitcoin-progress-stalled = Es entstehen keine Blöcke

why-bitcoin-no-miners = Kein Miner ist aktiv, deshalb kann die Kette nicht wachsen.
    .rule = Ein einziger Miner würde genügen, weil ein Block Proof of Work statt Stimmen braucht.
why-bitcoin-idle = Ohne { $awaited } bleiben { $percent } % der Hashrate, und ein Block dauert im Mittel { $mean }.
    .rule = { $retargeting ->
        [on] Die Kette braucht kein Quorum und wächst weiter. Die Difficulty passt sich nur alle { $blocks } Blöcke an die Hashrate an.
       *[off] Die Kette braucht kein Quorum und wächst weiter. Die Anpassung der Difficulty ist aus, also gleicht nichts den Verlust aus.
    }
why-bitcoin-fork = { $node } { $node-count ->
    [one] ist abgeschnitten und baut einen eigenen Zweig, mit { $percent } % der Hashrate gegen { $other } %.
   *[other] sind abgeschnitten und bauen einen eigenen Zweig, mit { $percent } % der Hashrate gegen { $other } %.
 }
    .rule = Keine Seite wartet auf die andere. Sind sie wieder verbunden, gewinnt der Zweig mit mehr Arbeit, und die Blöcke des anderen verfallen.
why-bitcoin-no-blocks = { $node } { $node-count ->
    [one] ist von allen aktiven Minern abgeschnitten und erhält keine neuen Blöcke.
   *[other] sind von allen aktiven Minern abgeschnitten und erhalten keine neuen Blöcke.
 }
    .rule = Die Kette wächst anderswo weiter. Ein Knoten, der sich wieder verbindet, lädt die verpassten Blöcke herunter.
why-bitcoin-detour = { $node } erreicht { $awaited } nicht, aber die Blöcke laufen über andere Peers.
    .rule = Jeder Knoten gibt neue Blöcke an seine Peers weiter, deshalb genügt ein beliebiger Weg zwischen zwei Knoten.
why-bitcoin-no-shop = Der Shop { $node } läuft nicht, aber die Kette hängt nicht von ihm ab.
    .rule = Er ist kein Miner. Bestätigungen zählen und liefern kann er erst, wenn er zurück ist und die verpassten Blöcke hat.
why-bitcoin-no-relay = { $node } läuft nicht, ist aber kein Miner, deshalb bleibt die Hashrate gleich.
    .rule = Ein Knoten, der zurückkehrt, lädt die verpassten Blöcke von seinen Peers herunter.
why-bitcoin-behind = { $count ->
    [one] { $node } wurde neu gestartet und liegt einen Block hinter der besten Kette.
   *[other] { $node } wurde neu gestartet und liegt { $count } Blöcke hinter der besten Kette.
 }
    .rule = Jeder Knoten hat eine Kopie der Kette, deshalb kann er herunterladen und prüfen, was er verpasst oder verloren hat.
why-bitcoin-full = Die Platte von { $node } ist voll, deshalb fährt er herunter, sobald er einen Block speichern muss.
    .rule = In diesem Modell wird er jedes Mal nach { $delay } neu gestartet, kann der Kette aber erst folgen, wenn die Platte wieder Platz hat.
why-bitcoin-stalled = { $node } kann nicht auf die Platte synchronisieren, folgt der Kette aber weiter.
    .rule = Ein Knoten wartet auf keinen Sync, bevor er einen Block weitergibt oder darauf aufbaut, denn verlorene Blöcke könnte er erneut laden.
why-bitcoin-shop-stalled = Der Shop { $node } folgt der Kette weiter, kann aber nicht liefern, solange seine Platte hängt.
    .rule = Er liefert erst, wenn der Verkauf auf die Platte synchronisiert ist. Blöcke warten auf keinen Sync.
why-bitcoin-clock = Die Uhr von { $node } weicht um { $error } ab, aber das beeinflusst nicht, welcher Kette er folgt.
    .rule = Ketten werden nach ihrer Arbeit verglichen. In diesem Modell wirken Zeitstempel nur auf die Anpassung der Difficulty.
why-bitcoin-not-final = { $count ->
    [0] Der Shop liefert, ohne auf eine Bestätigung zu warten.
    [one] Der Shop liefert nach einer Bestätigung, aber kein Block ist je endgültig.
   *[other] Der Shop liefert nach { $count } Bestätigungen, aber kein Block ist je endgültig.
 }
    .rule = Bekommt eine Kette ohne die Zahlung mehr Arbeit, wechselt jeder Knoten, der sie sieht, zu ihr, und die Zahlung ist aufgehoben.

why-bitcoin-disconnected =
    .rule = Ein Knoten arbeitet mit seinen anderen Peers weiter. In diesem Modell sind die Peers fest wie mit -addnode, also versucht er jede Minute, sich wieder zu verbinden.
why-bitcoin-connected =
    .rule = Peers, die sich verbinden, tauschen ihre Block-Header aus, um herauszufinden, wer die Kette mit mehr Arbeit hat.
why-bitcoin-downloads =
    .rule = Ein Knoten, der von einer Kette mit mindestens so viel Arbeit wie seiner eigenen erfährt, lädt die fehlenden Blöcke herunter.
why-bitcoin-reorganizes =
    .rule = Die Kette mit der meisten Arbeit gewinnt. Die verworfenen Blöcke bestätigen nichts mehr, und ihre Miner verlieren die Belohnungen.
why-bitcoin-payment-undone =
    .rule = Eine Bestätigung zählt nur, solange ihr Block in der Kette mit der meisten Arbeit liegt.
why-bitcoin-retargets =
    .rule = Die Difficulty wird nach dem Tempo der letzten Periode skaliert, damit die Zeit pro Block wieder ihr Ziel erreicht.
why-bitcoin-abandons =
    .rule = Geheime Blöcke zählen nichts, solange sie nicht Teil der Kette mit der meisten Arbeit werden.
why-bitcoin-disk-full =
    .rule = Wie Bitcoin Core hält ein Knoten an, statt einer Kette zu folgen, die er nicht speichern kann.

tradeoff-bitcoin-confirmations =
    .higher = Kunden warten länger auf ihre Ware, und die Zahlung ist trotzdem nicht endgültig.
    .lower = Schon eine kürzere Reorganisation macht eine Zahlung rückgängig.
tradeoff-bitcoin-honest-peers =
    .higher = Der Shop braucht Verbindungen, die ein Angreifer nicht übernehmen kann.
tradeoff-bitcoin-retarget-blocks =
    .lower = Die Difficulty wird aus weniger Blöcken geschätzt und schwankt deshalb stärker.
    .higher = Die Difficulty folgt der Hashrate langsamer.
tradeoff-bitcoin-retargeting =
    .on = Die Difficulty sinkt mit der Hashrate, also wird auch ein Angriff billiger.
