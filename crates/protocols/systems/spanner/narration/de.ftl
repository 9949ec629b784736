why-spanner-rule = Der Leader einer Gruppe hält eine Lease von { $value } und committet, sobald eine Mehrheit den Eintrag gesichert hat.
    .rule = Er antwortet erst, wenn der Commit-Zeitstempel auf jeder korrekten Uhr vergangen ist. Bis seine Lease abläuft, führt kein anderer.

## Groups

why-spanner-no-majority = { $have ->
    [0] Kein Server läuft, und jede Gruppe braucht für einen Commit { $need } ihrer { $voters } Replikate.
    [one] Kein Server erreicht einen anderen, und jede Gruppe braucht für einen Commit { $need } ihrer { $voters } Replikate.
   *[other] Nur { $have } der { $voters } Server laufen und sind verbunden, und jede Gruppe braucht für einen Commit { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Lease und Commit brauchen eine Mehrheit. Spanner wartet also, statt zwei verschiedene Historien zu riskieren.
why-spanner-no-disks = { $have ->
    [0] Kein verbundener Server kann auf die Platte schreiben, und jede Gruppe braucht { $need } ihrer { $voters } Replikate.
    [one] Nur einer der { $voters } Server kann auf die Platte schreiben und antworten, und jede Gruppe braucht { $need }.
   *[other] Nur { $have } der { $voters } Server können auf die Platte schreiben und antworten, und jede Gruppe braucht { $need }.
 }
    .rule = Ein Replikat bestätigt Log-Einträge und Lease-Stimmen erst, wenn sie auf der Platte liegen. Auch Leases werden also nicht verlängert.
why-spanner-lease = Gruppe { $group } wartet, bis die Lease ihres Leaders { $awaited } abläuft: { $elapsed } von { $limit }.
    .past = Gruppe { $group } hat gewartet, bis die Lease von { $awaited } ablief.
    .rule = Aus Sicht der Replikate könnte { $awaited } noch Lesezugriffe bedienen. Sie wählen erst neu, wenn die Lease laut TrueTime vorbei ist.
why-spanner-no-candidate = Gruppe { $group } hat keinen Leader und wartet, bis das nächste Replikat um die Lease bittet.
    .rule = In diesem Modell fragen die Replikate der Reihe nach im Abstand von { $value }, damit sich die Stimmen selten aufteilen.
why-spanner-votes = { $node } bittet um die Lease von Gruppe { $group } und braucht die Stimmen von { $need } Replikaten.
    .rule = Ein Replikat stimmt erst für einen neuen Leader, wenn seine vorige Stimme abgelaufen oder freigegeben ist.
why-spanner-taking-over = { $node } hat die Lease von Gruppe { $group } und stellt erst ihr Log wieder her, bevor er Anfragen bedient.
    .rule = Ein neuer Leader führt Phase 1 von Paxos aus, wendet das ganze Log an und setzt die Sperren vorbereiteter Transaktionen neu.
why-spanner-holder-without-disk = { $node } hat die Lease von Gruppe { $group }, kann aber nicht führen, weil er nicht auf die Platte schreiben kann.
    .rule = Phase 1 von Paxos beginnt mit einem Schreibzugriff auf die eigene Platte. In diesem Modell verlängert er die Lease trotzdem, also übernimmt kein anderer.

## Transactions

why-spanner-in-doubt = { $node } behält die Sperren von { $txn }, weil ihr Koordinator, Gruppe { $group }, keinen arbeitsfähigen Leader hat.
    .rule = Beim Two-Phase-Commit darf ein vorbereiteter Teilnehmer von sich aus weder committen noch abbrechen.
why-spanner-separated-leaders = { $node } führt Gruppe { $group }, erreicht aber { $awaited } nicht, den Leader von Gruppe { $other }.
    .rule = Der Two-Phase-Commit läuft zwischen den Leadern. Eine schreibende Transaktion über beide Gruppen kann also nicht enden.
why-spanner-unreachable-leader = Für { $node } ist { $awaited }, der Leader von Gruppe { $group }, nicht erreichbar.
    .rule = Sperren und Commits laufen über den Leader. Er behält seine Lease, solange er eine Mehrheit der Replikate erreicht.
why-spanner-abandoned-locks = { $node } behält die Sperren einer Transaktion, obwohl { $awaited } verstummt ist: { $elapsed } von { $limit }.
    .past = { $node } hat die Sperren einer Transaktion behalten, obwohl { $awaited } verstummt war.
    .rule = Bei Wound-Wait müssen jüngere Transaktionen, die diese Schlüssel schreiben, auf den Timeout der inaktiven Transaktion warten.
why-spanner-local-replica = { $node } sendet Snapshot-Reads zuerst an { $awaited }, der nicht antworten kann, und wechselt nach { $value }.
    .rule = Jedes Replikat kann einen Snapshot-Read bedienen, wenn es erreichbar ist und ein Leader seine Safe Time weit genug vorgerückt hat.

## Clocks

why-spanner-clock-ahead = Die Uhr von { $node } geht { $error } vor, aber TrueTime gibt höchstens { $uncertainty } Abweichung an.
    .rule = Als Leader wählt er Zeitstempel in der Zukunft und beendet den Commit Wait zu früh. Andere Leader warten, und Reads können veraltet sein.
why-spanner-clock-behind = Die Uhr von { $node } geht { $error } nach, aber TrueTime gibt höchstens { $uncertainty } Abweichung an.
    .rule = Als Leader muss er warten, bis seine Uhr die Zeitstempel der anderen einholt, und er kann einen neuen Commit vor ältere einordnen.
why-spanner-client-clock-ahead = Die Uhr von { $node } geht { $error } vor, aber TrueTime gibt höchstens { $uncertainty } Abweichung an.
    .rule = Ein Snapshot-Read nimmt seinen Zeitstempel von der Uhr des Clients und wartet, bis die Safe Time des Replikats ihn erreicht.
why-spanner-client-clock-behind = Die Uhr von { $node } geht { $error } nach, aber TrueTime gibt höchstens { $uncertainty } Abweichung an.
    .rule = Ein Snapshot-Read nimmt seinen Zeitstempel von der Uhr des Clients und kann deshalb die neuesten Commits verpassen.
why-spanner-clock-covered = Die lokale Uhr von { $node } geht falsch, aber sein TrueTime-Intervall enthält noch die wahre Zeit.
    .rule = Das Intervall deckt kleine Fehler ab, und alle { $value } korrigiert eine Abfrage der Time Master Sprünge und Drift.
why-spanner-truetime = Spanner ordnet Transaktionen nur dann richtig, wenn jedes TrueTime-Intervall die wahre Zeit enthält.
    .rule = Der Commit Wait deckt nur die angegebene Unsicherheit ab. Bei größerem Fehler kann eine spätere Transaktion einen früheren Zeitstempel erhalten.
why-spanner-stale-reads = Nur lesende Transaktionen lesen einen Snapshot, der { $value } alt ist.
    .rule = Ein Replikat kann diesen Snapshot meist ohne Rückfrage beim Leader liefern, aber ihm fehlen die Commits seitdem.

## Decisions

why-spanner-leads =
    .rule = Ein Replikat führt, sobald es die Lease einer Mehrheit hat und das ganze Log angewendet ist. Jeder Schreibzugriff verlängert die Lease.
    .phase = Wahl
why-spanner-falls =
    .rule = Ein Leader hört auf, wenn er einen neueren Leader sieht oder { $value } lang keine Mehrheit seine Lease verlängert hat.
why-spanner-stands =
    .rule = Ein Replikat fragt nur, wenn es keinen Leader hört und seine letzte Stimme frei ist. Ohne Freigabe gilt eine Stimme { $value }.
why-spanner-forgotten =
    .rule = Das Log des Koordinators enthält keinen Commit der Transaktion. Er kann sie also gefahrlos abbrechen und ihre Sperren freigeben.
why-spanner-starts-empty =
    .rule = Er lernt jedes Log von dessen Leader neu. In diesem Modell stimmt er aber sofort ab, und Paxos ist nur sicher, wenn Replikate nichts vergessen.

tradeoff-spanner-lease =
    .lower = Ein Leader verliert seine Lease jetzt schon nach { $value } ohne Mehrheit, und untätige Leader verlängern sie öfter.
    .higher = Nach dem Ausfall eines Leaders wartet seine Gruppe länger auf den Ablauf der Lease.
tradeoff-spanner-timeout =
    .lower = Ein Client, der nur langsam ist, verliert seine Sperren jetzt nach { $value } und muss es erneut versuchen.
    .higher = Ein ausgefallener Client behält seine Sperren länger.
tradeoff-spanner-master =
    .higher = TrueTime räumt jetzt einen Uhrfehler von { $value } ein, also wartet jeder Commit etwa doppelt so lange.
    .lower = Schon ein kleinerer Uhrfehler bringt Transaktionen in die falsche Reihenfolge.
tradeoff-spanner-drift =
    .higher = Die Unsicherheit wächst zwischen den Abfragen schneller, also warten Commits länger.
    .lower = Schon ein kleinerer Uhrfehler bringt Transaktionen in die falsche Reihenfolge.
tradeoff-spanner-poll =
    .lower = Die Time Master erhalten mehr Anfragen.
    .higher = Die Unsicherheit wächst zwischen den Abfragen länger, also warten Commits länger.
tradeoff-spanner-staleness =
    .off = Ein Lesezugriff muss jetzt mitunter auf einen Leader warten und scheitert, wenn er keinen erreicht.
    .lower = Ein Replikat hat den Snapshot seltener schon, also warten Lesezugriffe öfter.
    .higher = Lesezugriffe verpassen mehr der neuesten Commits.
