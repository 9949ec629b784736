why-dynamo-rule = { $n ->
    [one] Jeder Warenkorb liegt auf einem einzigen Knoten (N = 1), der jedes get und put beantworten muss.
   *[other] Jeder Warenkorb liegt auf N = { $n } Knoten. Ein put wartet auf W = { $w } davon, ein get auf R = { $r }.
 }
    .rule = { $quorum ->
        [sloppy] Antwortet ein Replikat nicht, springt der nächste gesunde Knoten der Präferenzliste ein (Sloppy Quorum).
       *[strict] Ohne Hinted Handoff zählen nur die ersten N Knoten der Präferenzliste eines Warenkorbs zum Quorum.
    }

why-dynamo-no-nodes = Kein Speicherknoten läuft.
    .rule = Jeder Knoten kann eine Anfrage koordinieren, aber ein get braucht R Antworten und ein put braucht W.
why-dynamo-too-few = { $have ->
    [0] { $node } braucht ein Quorum von { $need }, aber für manche Warenkörbe antwortet kein Replikat.
    [one] { $node } braucht ein Quorum von { $need }, aber für manche Warenkörbe antwortet nur ein Replikat.
   *[other] { $node } braucht ein Quorum von { $need }, aber für manche Warenkörbe antworten nur { $have } Replikate.
 }
    .badge = { $have } von { $need } Antworten
    .rule = { $quorum ->
        [sloppy] Er erhält keine Antwort von { $awaited }. Jeder gesunde Knoten könnte einspringen, aber es sind zu wenige übrig.
       *[strict] Er erhält keine Antwort von { $awaited }, und ohne Hinted Handoff darf kein anderer Knoten einspringen.
    }
why-dynamo-stand-ins = Anfragen kommen ohne { $awaited } aus, weil die nächsten Knoten der Präferenzliste einspringen.
    .rule = Ein Ersatzknoten zählt zum Quorum von { $need }. Er speichert jeden Write mit einem Hint und übergibt ihn, wenn das Replikat zurück ist.
why-dynamo-enough = Anfragen kommen ohne { $awaited } aus, weil ein Quorum nur { $need } der Replikate eines Warenkorbs braucht.
    .rule = Nicht jedes fehlende Replikat hat einen Ersatz, deshalb erhalten manche neuen Writes weniger als N Kopien.
why-dynamo-split = { $node } erhält keine Antwort von { $awaited }, findet aber sein Quorum von { $need } und nimmt Writes an.
    .rule = Clients erreichen beide Seiten. Bildet jede ein Quorum ohne die andere, kann ein Warenkorb widersprüchliche Versionen bekommen.
why-dynamo-unnoticed = { $node } hat noch nicht bemerkt, dass von { $awaited } keine Antwort kommt.
    .rule = Eine Anfrage an einen stummen Knoten wartet { $timeout }. Dann markiert der Client ihn als ausgefallen und versucht einen anderen.
why-dynamo-no-disk = { $node } kann nicht auf seine Platte schreiben, also weichen Anfragen nach einem Timeout auf andere Knoten aus.
    .rule = Nach jedem Timeout gilt er als ausgefallen, aber nur kurz. Er beantwortet weiter Probes, die keine Platte brauchen, also versuchen es die anderen erneut.
why-dynamo-stalled-buffer = { $node } kann nicht auf die Platte synchronisieren, bestätigt Writes aber weiter aus seinem Puffer.
    .rule = Gepufferte Writes warten nicht auf die Platte, deshalb gingen sie bei einem Stromausfall auf diesem Knoten verloren.
why-dynamo-empty-disk = { $node } wurde mit leerer Platte neu gestartet und zählt sofort zu den Quoren.
    .rule = Seine Warenkörbe können nur von den anderen Replikaten zurückkommen. Ein Write ist verloren, wenn alle, die ihn hatten, ihre Platte verlieren.
why-dynamo-slow-coordinator = { $node } ist langsam, was die Anfragen verzögert, die er koordiniert.
    .rule = Andere Koordinatoren warten nur auf die schnellsten R oder W Replikate. Als ausgefallen gilt er erst, wenn eine Antwort länger als { $timeout } dauert.
why-dynamo-slow-needed = { $node } ist langsam, und bei R = { $r }, W = { $w } und N = { $n } müssen manche Quoren auf ihn warten.
    .rule = Eine Anfrage ist so langsam wie das langsamste Replikat ihres Quorums. Als ausgefallen gilt ein Knoten erst, wenn eine Antwort länger als { $timeout } dauert.
why-dynamo-slow-replica = { $node } ist langsam, aber die Clients warten nur auf die schnellsten R oder W Replikate.
    .rule = Clients koordinieren ihre Anfragen selbst. Als ausgefallen gilt ein Knoten erst, wenn eine Antwort länger als { $timeout } dauert.
why-dynamo-clock = Die Uhr von { $node } weicht um { $error } ab und stempelt die puts, die er koordiniert.
    .rule = Der höchste Zeitstempel gewinnt, deshalb kann ein späteres put bestätigt werden und dann gegen ein früheres verlieren.
why-dynamo-clock-unused = Die Uhr von { $node } weicht um { $error } ab, aber das beeinflusst nicht, welche Version gewinnt.
    .rule = Versionen werden mit Vektoruhren geordnet, die Writes zählen, statt die Zeit zu messen.
why-dynamo-clock-elsewhere = Die Uhr von { $node } weicht um { $error } ab, stempelt aber keine puts.
    .rule = Ein put erhält seinen Zeitstempel von der Uhr seines Koordinators.

why-dynamo-lost-disks = { $n ->
    [one] Ein Warenkorb liegt auf einem einzigen Knoten (N = 1) und ist verloren, wenn dieser seine Platte verliert.
   *[other] Ein Warenkorb liegt auf nur N = { $n } Knoten und ist verloren, wenn sie alle ihre Platten verlieren.
 }
    .rule = Ein Knoten mit leerer Platte zählt zudem sofort zu den Quoren, sodass ein get einen Write verpassen kann, den ein anderes Replikat noch hat.
why-dynamo-buffered = Replikate bestätigen ein put, während es noch in einem Puffer im Speicher liegt.
    .rule = In diesem Modell wird der Puffer einmal pro Sekunde geschrieben, und bei einem Absturz davor geht der Write auf diesem Knoten verloren.
why-dynamo-last-write = Von zwei Versionen eines Warenkorbs bleibt nur die mit dem höheren Zeitstempel erhalten.
    .rule = Waren die puts nebenläufig oder ging eine Uhr falsch, sind die Artikel verloren, die nur die andere Version hatte.
why-dynamo-plain-clocks = Eine einfache Vektoruhr kann zwei nebenläufige puts über denselben Knoten nicht unterscheiden.
    .rule = Das zweite put sieht wie ein Nachfolger des ersten aus und ersetzt es.
why-dynamo-no-overlap = Mit R = { $r }, W = { $w } und N = { $n } müssen ein get und ein put kein Replikat gemeinsam haben.
    .rule = Ein get sieht ein bestätigtes put nur dann sicher, wenn R + W > N ist.
why-dynamo-no-order = Dynamo nimmt nebenläufige puts an, ohne sie zu ordnen, und der Client führt die Siblings zusammen.
    .rule = Dabei kann ein gelöschter Artikel zurückkommen, und ein get kann ein put verpassen, wenn Ersatzknoten zu einem der Quoren gehörten.
why-dynamo-no-repair = Ohne Anti-Entropie vergleicht nichts die Replikate im Hintergrund.
    .rule = Ein Replikat, das ein put verpasst hat, kann veraltet bleiben, bis ein Client diesen Warenkorb wieder nutzt.

why-dynamo-suspects =
    .rule = Jeder Knoten entscheidet das selbst, nach einem Timeout oder Verbindungsabbruch. Er überspringt den Peer dann und prüft ihn in diesem Modell jede Sekunde.
why-dynamo-back =
    .rule = Jede Nachricht eines Peers markiert ihn als gesund, und er nimmt seinen Platz in den Präferenzlisten wieder ein.
why-dynamo-hands-over =
    .rule = Ein Ersatzknoten gibt die Writes, die er für ein Replikat aufbewahrt hat, zurück, sobald dieses auf eine Probe antwortet.
    .phase = Hinted Handoff
why-dynamo-joins =
    .rule = Ein neuer Knoten übernimmt einen gleichen Anteil der Partitionen, und die Änderung verbreitet sich per Gossip.
why-dynamo-leaves =
    .rule = Ein Knoten löscht eine Partition erst, wenn alle neuen Replikate ihre Daten haben.

tradeoff-dynamo-read =
    .higher = Anfragen warten auf mehr Replikate und vertragen weniger Ausfälle.
    .lower = Ein get kann ein bestätigtes put verpassen, und ein put liegt vielleicht auf weniger Platten.
tradeoff-dynamo-write =
    .higher = Anfragen warten auf mehr Replikate und vertragen weniger Ausfälle.
    .lower = Ein get kann ein bestätigtes put verpassen, und ein put liegt vielleicht auf weniger Platten.
tradeoff-dynamo-copies =
    .higher = Jeder Warenkorb belegt mehr Plattenplatz, und jede Anfrage geht an mehr Knoten.
    .lower = Schon weniger verlorene Platten genügen für einen Datenverlust.
tradeoff-dynamo-storage =
    .durable = Jedes put wartet auf einen Sync der Platte.
    .one_durable = Nur ein Replikat schreibt ein put vor der Bestätigung auf die Platte.
    .buffered = Ein Absturz kann puts verlieren, die noch im Speicher liegen.
tradeoff-dynamo-versioning =
    .dots = Clients müssen Siblings zusammenführen, und ein gelöschter Artikel kann zurückkommen.
tradeoff-dynamo-hinted-handoff =
    .on = Ein get kann ein put verpassen, das nur Ersatzknoten haben.
    .off = Anfragen scheitern, wenn zu wenige der eigenen Replikate eines Warenkorbs antworten.
tradeoff-dynamo-deletions =
    .on = Warenkörbe wachsen, weil sie jeden gelöschten Artikel vermerken.
    .off = Ein Merge kann einen gelöschten Artikel zurückbringen.
tradeoff-dynamo-anti-entropy =
    .on = Replikate tauschen im Hintergrund Merkle-Bäume aus, was mehr Traffic erzeugt.
tradeoff-dynamo-coordination =
    .client = Jeder Client braucht die Bibliothek, und seine Sicht auf die Mitglieder kann veraltet sein.
    .server = Jede Anfrage braucht einen Hop mehr und hängt von dem Knoten ab, der sie koordiniert.
tradeoff-dynamo-patience =
    .lower = Schon eine kürzere Verzögerung genügt, um einen gesunden Knoten als ausgefallen zu markieren.
    .higher = Anfragen warten länger auf einen Knoten, der wirklich ausgefallen ist.
