why-quorum-rule = Bei N = { $n } wartet ein Write auf W = { $w } der Replikate und ein Read auf R = { $r }.
    .rule = { $overlap ->
        [none] R + W ≤ N, also kann ein Read alle Replikate verfehlen, die den letzten Write haben.
        [sloppy] R + W > N, aber auch Ersatzserver zählen. Lese- und Schreibquorum müssen sich daher nicht überschneiden.
       *[always] R + W > N, also überschneidet sich jedes Lesequorum mit jedem Schreibquorum. Es gibt keinen Leader und keinen Failover.
    }

## Waits

why-quorum-too-few-reads = Bei { $node } { $have ->
    [0] kommt keine Antwort an,
    [one] kommt nur { $have } Antwort an,
   *[other] kommen nur { $have } Antworten an,
 } aber das Lesequorum ist R = { $need }.
    .badge = { $have } von { $need } Antworten
    .rule = Ohne { $awaited } laufen Anfragen in den Timeout. Bei weniger als R Antworten könnte allen der letzte Write fehlen.
why-quorum-too-few-writes = Bei { $node } { $have ->
    [0] kommt keine Bestätigung an,
    [one] kommt nur { $have } Bestätigung an,
   *[other] kommen nur { $have } Bestätigungen an,
 } aber das Schreibquorum ist W = { $need }.
    .badge = { $have } von { $need } Antworten
    .rule = Ein Server bestätigt erst nach dem Sync. Ohne { $awaited } laufen Writes in den Timeout, doch die anderen Kopien bleiben bestehen.
why-quorum-enough = Anfragen gelingen ohne { $awaited }, weil W = { $w } mit { $have } der { $n } Replikate noch erfüllt ist.
    .rule = Der Koordinator fragt alle Replikate und nutzt die ersten R = { $r } Antworten oder W = { $w } Bestätigungen. Er braucht keinen Failover.
why-quorum-sloppy = Eine Anfrage, die { $awaited } braucht, wartet { $timeout } und geht dann an einen anderen Server.
    .rule = Im Sloppy Quorum kann jeder Server ein stummes Replikat vertreten. Er behält einen Hint und übergibt den Write später.
why-quorum-random = Eine Anfrage kann in den Timeout laufen, wenn ihr zufälliges Quorum { $awaited } enthält.
    .rule = Der Koordinator kontaktiert nur so viele Replikate wie nötig und hat daher keine Antwort in Reserve.
why-quorum-no-replica = { $node } { $node-count ->
    [one] ist kein Replikat und wird
   *[other] sind keine Replikate und werden
 } für die Quoren nicht gebraucht.
    .rule = Nur die ersten N = { $n } der Server speichern Schlüssel. Die übrigen dienen im Sloppy Quorum als Ersatz.
why-quorum-no-coordinator = Die Clients erhalten keine Antwort von { $node }, also scheitern Anfragen dorthin oder werden wiederholt.
    .rule = Ein Client hängt von dem Server ab, der seine Anfrage koordiniert, auch wenn genug Replikate verfügbar sind.
why-quorum-slow-ignored = Anfragen warten nicht auf { $awaited }, weil die schnelleren Replikate die Quoren bilden.
    .rule = Der Koordinator nutzt die ersten R = { $r } Antworten oder W = { $w } Bestätigungen und wartet nicht auf den Rest.
why-quorum-slow = Die Anfragen, die von { $awaited } abhängen, sind langsamer.
    .rule = Eine Anfrage dauert so lange wie ihr Koordinator und das langsamste Replikat in ihrem Quorum.
why-quorum-skew = Die Uhr von { $node } geht gegenüber { $behind } um { $skew } vor, also erhalten Writes dort höhere Tags.
    .rule = Replikate behalten das höchste Tag. Einen späteren Write mit niedrigerem Zeitstempel bestätigen sie, behalten ihn aber nicht.

## Risks

why-quorum-risk-overlap = R + W ≤ N: Bei R = { $r }, W = { $w } und N = { $n } müssen sich zwei Quoren nicht überschneiden.
    .rule = Ein Read kann alle Antworten von Replikaten erhalten, die den letzten Write noch nicht haben.
why-quorum-risk-sloppy = Ein Sloppy Quorum kann einen Write auf Ersatzservern statt auf den Replikaten speichern.
    .rule = Bis die Hints übergeben sind, kann ein Read der Replikate ihn verfehlen, selbst wenn R + W > N gilt.
why-quorum-risk-clock = Writes werden nach den Zeitstempeln der Uhren ihrer Koordinatoren geordnet.
    .rule = Weichen die Uhren ab, kann ein späterer Write ein niedrigeres Tag erhalten, und kein Read liefert ihn.
why-quorum-risk-write-back = Ein Read liefert die neueste Version, die er sieht, ohne sie zurückzuschreiben.
    .rule = Solange ein Write unvollständig ist, kann ein Read ihn sehen und ein späterer ihn verfehlen.
why-quorum-risk-disks = Ein bestätigter Write liegt womöglich nur auf W = { $w } der Server.
    .rule = Ein Replikat, das seine Platte verloren hat, zählt weiter zum Quorum. Ein Read kann den Write verfehlen, oder alle Kopien sind weg.

## Decisions

why-quorum-stands-in =
    .rule = Im Sloppy Quorum zählt die Antwort eines anderen Servers anstelle der eines stummen Replikats.
why-quorum-returned =
    .rule = Ein Ersatzserver behält einen Write mit Hint nur, bis das Replikat ihn bestätigt hat (Hinted Handoff).
    .phase = Hinted Handoff
why-quorum-restarts =
    .rule = Ein Replikat holt nicht von selbst auf. Reads nehmen die neueste Version ihres Quorums, und spätere Writes aktualisieren es.

## Trade-offs

tradeoff-quorum-registers-r =
    .higher = Anfragen warten auf mehr Replikate, sind also langsamer und überstehen weniger Ausfälle.
    .lower = Bei R + W ≤ N kann ein Read einen bestätigten Write verfehlen.
    .on = Größere Quoren sind langsamer und überstehen weniger Ausfälle. Bei R + W ≤ N kann ein Read einen bestätigten Write verfehlen.
    .off = Ein Quorum ist eine Mehrheit, ohne die Anfragen scheitern.
tradeoff-quorum-registers-w =
    .higher = Anfragen warten auf mehr Replikate, sind also langsamer und überstehen weniger Ausfälle.
    .lower = Bei R + W ≤ N kann ein Read einen bestätigten Write verfehlen.
    .on = Größere Quoren sind langsamer und überstehen weniger Ausfälle. Bei R + W ≤ N kann ein Read einen bestätigten Write verfehlen.
    .off = Ein Quorum ist eine Mehrheit, ohne die Anfragen scheitern.
tradeoff-quorum-registers-copies =
    .higher = Jeder Schlüssel belegt mehr Plattenplatz, und jede Anfrage geht an mehr Server.
    .lower = Schon weniger verlorene Platten genügen für einen Datenverlust.
tradeoff-quorum-registers-sloppy =
    .on = Quoren müssen sich nicht mehr überschneiden, also können Reads veraltet sein.
    .off = Anfragen scheitern, solange zu wenige Replikate antworten.
tradeoff-quorum-registers-patience =
    .lower = Nur langsame Replikate werden öfter umgangen, was veraltete Reads wahrscheinlicher macht.
    .higher = Anfragen warten länger auf ein Replikat, das wirklich ausgefallen ist.
tradeoff-quorum-registers-ask =
    .all = Jedes Replikat bearbeitet jede Anfrage.
    .quorum = Ein einziges stummes Replikat kann eine Anfrage in den Timeout laufen lassen.
tradeoff-quorum-registers-coordinator = Jede Anfrage braucht einen Hop mehr und hängt von dem Server ab, der sie koordiniert.
    .client = Jeder Client muss alle Replikate kennen und sich mit ihnen verbinden.
tradeoff-quorum-registers-tags =
    .query = Jeder Write braucht einen Roundtrip mehr.
    .clock = Bei einer falschen Uhr kann ein späterer Write gegen einen früheren verlieren.
tradeoff-quorum-registers-write-back =
    .on = Jeder Read braucht einen Roundtrip mehr und außerdem ein Schreibquorum.
