why-chord-rule = Ein Schlüssel gehört dem ersten Knoten ab seiner Position im Ring, und Lookups folgen Fingern dorthin.
    .rule = Etwa alle { $interval } prüft jeder Knoten seinen Nachfolger und erneuert einen Finger. Das heißt Stabilisierung.
why-chord-status-intact = Die Knoten bilden einen Ring
why-chord-status-gaps = Manche Knoten erreichen ihre Nachfolger nicht
why-chord-status-broken = Der Ring ist zerbrochen
why-chord-status-empty = Kein Mitglied des Rings läuft

why-chord-unnoticed = { $node } führt { $awaited } noch als Nachfolger und prüft ihn erst in seiner nächsten Runde.
    .rule = Knoten stabilisieren etwa alle { $value }. Bis dahin weicht ein Lookup von einem ausgefallenen Knoten auf den nächsten in der Liste aus.
why-chord-asking = { $node } wartet auf eine Antwort seines Nachfolgers { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } wartete auf eine Antwort seines Nachfolgers { $awaited }.
    .rule = Ein Knoten, der nicht innerhalb des Timeouts antwortet, gilt als ausgefallen, auch wenn er nur pausiert oder abgeschnitten ist.
why-chord-cut-link = { $node } erreicht { $awaited }, den nächsten Knoten im Ring, nicht, obwohl andere Knoten es können.
    .rule = Chord nimmt an, dass jeder laufende Knoten jeden anderen erreicht. Ohne Antwort überspringt ein Knoten diesen Nachbarn als ausgefallen.
why-chord-cut-off = { $node-count ->
    [one] { $node } ist vom Rest des Rings abgeschnitten und gilt dort als ausgefallen.
   *[other] { $node } sind vom Rest des Rings abgeschnitten und gelten dort als ausgefallen.
 }
    .rule = Chord hat kein Quorum, daher macht jede Seite allein weiter. Ihre Lookups können scheitern oder verschiedene Besitzer nennen.
why-chord-stranded = { $node } erreicht kein Mitglied des Rings aus seiner Nachfolgerliste: { $awaited }.
    .rule = Die Stabilisierung repariert den Ring nur über einen laufenden Nachfolger. Ein Knoten ohne einen solchen kann es nur weiter versuchen.
why-chord-split = Die Knoten bilden { $rings } getrennte Ringe, obwohl sie einander erreichen.
    .rule = Ein Knoten erfährt nur von den Nachbarn seines Nachfolgers, daher vereint die Stabilisierung getrennte Ringe vielleicht nie.
why-chord-disordered = Der Ring ist ungeordnet, weil { $node } den Knoten { $awaited } überspringt.
    .rule = Lookups setzen voraus, dass die Nachfolger nach IDs geordnet sind, und die Stabilisierung stellt diese Ordnung vielleicht nie wieder her.
why-chord-no-members = Kein Mitglied des Rings läuft, daher kann kein Lookup gelingen.
    .rule = Ein Knoten hält seine Zeiger nur im Arbeitsspeicher und kann nur über ein Mitglied des Rings wieder beitreten.
why-chord-joining = { $node-count ->
    [one] { $node } sucht seine eigene ID, um seinen Platz im Ring zu finden.
   *[other] { $node } suchen ihre eigenen IDs, um ihre Plätze im Ring zu finden.
 }
    .rule = Ein neuer oder neu gestarteter Knoten hat keine Zeiger. Er tritt bei, sobald er einen Vorgänger findet, dessen erster Nachfolger hinter ihm liegt.
why-chord-outdated = Die Nachfolgerliste oder der Vorgänger von { $node } ist noch veraltet.
    .rule = In jeder Runde kopiert ein Knoten die Liste seines Nachfolgers und benachrichtigt ihn, daher wandert eine Korrektur einen Knoten pro Runde.
why-chord-closed = Der Ring hat sich ohne { $awaited } geschlossen, und jeder Schlüssel gehört dem nächsten laufenden Knoten.
    .rule = Ein Finger, der noch auf einen ausgefallenen Knoten zeigt, kostet einen Lookup einen Timeout, bis die Stabilisierung ihn erneuert.
why-chord-risk = Chord verlässt sich darauf, dass jede Nachfolgerliste aktuell ist und einen laufenden Knoten enthält.
    .rule = Nur die Stabilisierung repariert die Listen, und sie hält jeden Knoten ohne Antwort für ausgefallen, auch wenn er noch läuft.

why-chord-drops =
    .rule = Ein Nachfolger, der nicht innerhalb von { $value } als Mitglied antwortet, wird durch den nächsten Knoten der Nachfolgerliste ersetzt.
why-chord-adopts =
    .rule = Ein Knoten fragt seinen Nachfolger nach dessen Vorgänger. Liegt dieser zwischen beiden und antwortet, wird er zum Nachfolger.
why-chord-replaces-predecessor =
    .rule = Ein Knoten akzeptiert einen weiter entfernten Vorgänger erst, wenn ein Ping an den bisherigen fehlgeschlagen ist.
why-chord-rebuilds =
    .rule = Chord kann einen zerbrochenen Ring nicht selbst reparieren, daher muss ein Operator jedem Knoten neue Zeiger geben.
why-chord-joins =
    .rule = Ein beitretender Knoten kopiert die Nachfolgerliste seines Vorgängers. Die anderen erfahren durch die Stabilisierung von ihm.

tradeoff-chord-successors =
    .higher = Die Nachrichten sind größer, und der Ring muss immer mehr Knoten haben, als eine Liste Einträge hat.
    .lower = Schon weniger ausgefallene Nachbarn zerbrechen den Ring.
tradeoff-chord-stabilize =
    .lower = Die Knoten senden mehr Wartungsnachrichten, auch wenn nichts ausfällt.
    .higher = Der Ring braucht länger, um sich nach einem Beitritt oder Ausfall zu reparieren.
tradeoff-chord-timeout =
    .lower = Schon eine kürzere Verzögerung lässt einen laufenden Knoten jetzt als ausgefallen gelten.
    .higher = Ein Lookup, der einen toten Knoten fragt, wartet jetzt { $value } auf ihn.
