why-multi-leader-rule = Jeder Standort bestätigt Schreibzugriffe allein und repliziert sie danach zu den anderen.
    .rule = { $policy ->
        [precedence] Schreiben zwei Standorte nebenläufig auf einen Schlüssel, gewinnt der mit der höheren Nummer.
        [merge] Schreiben zwei Standorte nebenläufig auf einen Schlüssel, bleiben beide Versionen, bis ein späterer Zugriff sie ersetzt.
       *[last_writer] Schreiben zwei Standorte nebenläufig auf einen Schlüssel, gewinnt der spätere Zeitstempel, und der andere Wert entfällt.
    }

## Waits

why-multi-leader-down = { $node } { $node-count ->
    [one] antwortet
   *[other] antworten
 } den Clients nicht, also warten oder scheitern die Anfragen dorthin.
    .rule = Jeder Standort ist Leader und wartet auf keinen anderen, also gibt es keinen Failover. Nach der Rückkehr holt er auf.
why-multi-leader-sticky = { $node } nutzt nur den Standort { $awaited }, der nicht antwortet.
    .rule = Jeder Standort könnte ihn bedienen, aber dieser Client macht kein Failover. Die anderen Standorte bedienen ihre Clients weiter.
why-multi-leader-any = Die Anfragen, die { $node } an { $awaited } schickt, bleiben unbeantwortet.
    .rule = Der Client wählt für jeden Versuch einen zufälligen Standort. Jeder andere kann ihn bedienen, weil es kein Quorum gibt.
why-multi-leader-disk = Auf { $node } lässt sich nichts auf die Platte schreiben, also warten die Anfragen dorthin.
    .rule = Ein Standort antwortet und repliziert erst nach dem Sync seiner Platte. Die anderen Standorte warten nicht auf ihn.
why-multi-leader-slow = { $node } { $node-count ->
    [one] ist
   *[other] sind
 } langsam. Das verzögert nur die eigenen Clients und die dort angewendeten Änderungen.
    .rule = Kein Standort wartet auf einen anderen. Aber je später eine Änderung angewendet wird, desto mehr Konflikte sind möglich.
why-multi-leader-relay = { $node } { $node-count ->
    [one] erhält
   *[other] erhalten
 } von keinem Standort Änderungen, weil { $awaited } sie nicht mehr weiterleitet.
    .rule = In einem Ring oder Stern gibt es nur einen Weg zwischen zwei Standorten, also unterbricht ein Ausfall die Replikation der anderen.
why-multi-leader-cut = { $node } erhält keine Änderungen von { $awaited }{ $count ->
    [0] , liegt aber noch nicht zurück.
    [one] , und es fehlt { $count } Schreibzugriff.
   *[other] , und es fehlen { $count } Schreibzugriffe.
 }
    .rule = Jeder Standort nimmt weiter an, was ihn erreicht. Konflikte werden erst erkannt und aufgelöst, wenn die Replikation weitergeht.
why-multi-leader-lost-log = { $awaited } hat sein Log verloren: Es endet nun bei Position { $have }, aber { $node } hat bis { $need } gelesen.
    .rule = Ein Replikat fragt nur nach späteren Positionen und verpasst daher alles Neue, bis das Log wieder so lang ist.
why-multi-leader-reconnect = { $awaited } ist wieder erreichbar, und { $node } verbindet sich in { $left } neu.
    .past = { $node } hat auf den nächsten Verbindungsversuch zu { $awaited } gewartet.
    .rule = Nach einem Fehlversuch wartet ein Standort { $limit } bis zum nächsten. Dann setzt er an seiner letzten Log-Position fort.
why-multi-leader-skew = Die Uhren weichen um bis zu { $skew } ab, also können Schreibzugriffe auf { $node } spätere auf { $behind } schlagen.
    .rule = Last write wins vertraut Zeitstempeln. Ein Standort, dessen Uhr nachgeht, kann einen Konflikt verlieren, auch wenn er zuletzt geschrieben hat.

## Risks

why-multi-leader-drops = Zwei Standorte können nebenläufige Schreibzugriffe auf einen Schlüssel bestätigen, und nur einer bleibt.
    .rule = { $policy ->
        [precedence] Der Standort mit der höheren Nummer gewinnt, und der andere Client erfährt nie davon.
       *[last_writer] Der spätere Zeitstempel gewinnt, auch wenn er von einer falschen Uhr stammt, und der andere Client erfährt nie davon.
    }
why-multi-leader-asynchronous = Ein Standort bestätigt einen Schreibzugriff, bevor ein anderer Standort ihn hat.
    .rule = Bis zur Replikation liefern die anderen den alten Wert, und mit der Platte dieses Standorts geht der neue verloren.

## Decisions

why-ml-drops = { $node } verwirft den Schreibzugriff von { $client } auf Schlüssel { $key }, weil einer von { $site } gewinnt.
    .rule = { $cause ->
        [clock] Der Zeitstempel des Gewinners liegt auf der Uhr von { $node } noch { $ahead } in der Zukunft, und der spätere gewinnt.
       *[delay] Kein Standort kannte den Zugriff des anderen. Der Konflikt fällt erst jetzt auf, nach der eigenen Uhr { $age } später.
    }

## Trade-offs

tradeoff-multi-leader-conflicts =
    .merge = Ein Schlüssel kann mehrere Versionen haben, und die Anwendung muss sie zusammenführen.
tradeoff-multi-leader-topology =
    .all_to_all = Jedes Paar von Standorten braucht eine Verbindung, und Änderungen können außerhalb der kausalen Reihenfolge ankommen.
tradeoff-multi-leader-again =
    .lower = Ein ausgefallener Standort erhält mehr Verbindungsversuche.
    .higher = Die Replikation läuft nach einem Ausfall später wieder an.
