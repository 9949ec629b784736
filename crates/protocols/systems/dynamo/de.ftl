dynamo = Dynamo
    .purpose = Nimmt Writes immer an
    .summary = Amazons Warenkorb-Speicher von 2007 bleibt dank Sloppy Quorums beschreibbar. Vektoruhren erkennen nebenläufige Versionen, und der Client führt sie zusammen.
dynamo-group-quorum = Replikate und Quoren
dynamo-group-versions = Versionen
dynamo-group-requests = Anfragen
dynamo-group-ring = Ring
dynamo-group-repair = Reparatur
dynamo-param-copies = Replikate (N)
    .help = Jedes Objekt liegt auf den ersten N Knoten seiner Präferenzliste.
dynamo-param-read = Lesequorum (R)
    .help = Wie viele Replikate auf ein Get antworten müssen. Der Koordinator fragt alle N.
dynamo-param-write = Schreibquorum (W)
    .help = Wie viele Replikate ein Put bestätigen müssen. Der Koordinator schreibt auf alle N.
dynamo-param-patience = Replikat-Timeout
    .help = Wie lange ein Knoten auf eine Antwort wartet, bevor er den Peer als ausgefallen markiert und den nächsten Knoten der Präferenzliste versucht.
dynamo-param-versioning = Versionierung
    .help = Dotted Version Vectors behalten alle nebenläufigen Versionen als Siblings. Die Vektoruhren des Papers verlieren eines von zwei nebenläufigen Puts über denselben Knoten. Last Write Wins behält nur den höchsten Zeitstempel.
    .dots = Dotted Version Vectors
    .clocks = Vektoruhren
    .last_write = Last Write Wins
dynamo-param-clock-limit = Maximale Größe der Vektoruhr
    .help = Die Höchstzahl der Paare (Knoten, Zähler) in einer Vektoruhr. Darüber entfällt das älteste Paar, und eine alte Version kann dann nebenläufig zu einer neueren erscheinen.
dynamo-param-deletions = Tombstones für gelöschte Artikel
    .help = Ein Warenkorb vermerkt Löschungen, damit das Zusammenführen von Siblings keinen gelöschten Artikel zurückbringt. Das Paper sieht das nicht vor.
dynamo-param-coordination = Koordination der Anfragen
    .help = Entweder verteilt ein Load-Balancer die Anfragen auf Knoten, oder die Client-Bibliothek kennt den Ring und koordiniert selbst, was einen Hop spart.
    .server = Durch Server
    .client = Durch Clients
dynamo-param-affinity = Sticky Load Balancing
    .help = Der Load-Balancer schickt einen Client zum selben Knoten, solange dieser antwortet, statt zu einem zufälligen.
dynamo-param-writer = Koordinator für Writes
    .help = Welches Replikat ein Put koordiniert. Das schnellste zu wählen verteilt die Last und macht Read-your-Writes wahrscheinlicher.
    .fastest = Schnellstes Replikat beim Get davor
    .first = Erster Knoten der Präferenzliste
dynamo-param-partitions = Partitionen (Q)
    .help = Der Ring ist in Q gleich große Partitionen geteilt. Jeder von S Knoten hält Q/S Tokens.
dynamo-param-hinted-handoff = Hinted Handoff
    .help = Der nächste erreichbare Knoten speichert Writes für ein ausgefallenes Replikat (Sloppy Quorum) und übergibt sie nach dessen Rückkehr. Andernfalls zählen nur die ersten N Knoten.
dynamo-param-read-repair = Read Repair
    .help = Nach einem Get aktualisiert der Koordinator die Replikate, die veraltete Versionen geliefert haben.
dynamo-param-anti-entropy = Anti-Entropie
    .help = Replikate vergleichen im Hintergrund Merkle-Bäume und tauschen abweichende Objekte aus.
dynamo-param-interval = Anti-Entropie-Intervall
    .help = Wie oft ein Knoten seine Merkle-Bäume mit denen eines zufälligen Peers vergleicht.
dynamo-param-storage = Dauerhaftigkeit von Writes
    .help = Wann ein Replikat einen Write bestätigt. Der Schreibpuffer ist schneller, wird in diesem Modell aber nur jede Sekunde geleert, sodass bei einem Absturz Writes verloren gehen können.
    .durable = Sync auf die Platte
    .buffered = Puffer im Speicher
    .one_durable = Puffer, Sync auf einem Replikat
dynamo-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind.
dynamo-param-broken =
    .help = Baut einen Bug zum Suchen ein: Der Client wählt ein Sibling, statt alle zusammenzuführen, oder ein Replikat mit Hint wird vor seiner Ankunft gelöscht.
    .one_sibling = Client behält nur ein Sibling
    .hint_gone = Löscht Hints zu früh
dynamo-series-differ = Körbe mit abweichenden Replikaten
dynamo-series-siblings = Körbe mit Siblings
dynamo-series-hints = Replikate mit Hint
dynamo-series-diverged = Gets mit Siblings
dynamo-series-repaired = Read Repairs
dynamo-series-synced = Reparaturen durch Anti-Entropie
dynamo-lane-agreement = Konvergenz
dynamo-action-add-node = Knoten aufnehmen
dynamo-action-decommission = Austreten
    .short = Austreten
dynamo-action-join = Dem Ring beitreten
dynamo-promise-linearizable = Beim Lesen kann fehlen, was vorher geschrieben wurde, und ein gelöschter Artikel kann zurückkommen.
dynamo-promise-items = Eine neuere Version eines Warenkorbs behält jeden Artikel, den kein Client gelöscht hat.
dynamo-promise-items-clocks = Mit einfachen Vektoruhren kann bei zwei nebenläufigen Puts über denselben Knoten ein Artikel verloren gehen.
dynamo-promise-items-last-write = Mit Last Write Wins kann durch nebenläufige Puts oder abweichende Uhren ein Artikel verloren gehen.
dynamo-promise-overlap = Wenn R + W > N gilt und kein Ersatzknoten beteiligt ist, sieht ein Get jedes bestätigte Put.
dynamo-promise-eventual = Alle Replikate eines Warenkorbs konvergieren.
dynamo-promise-durable = Sobald alle Knoten wieder laufen, liegt jeder bestätigte Write oder eine neuere Version auf mindestens einem von ihnen.
dynamo-promise-available = Kein Client wartet länger als 10 s auf eine erfolgreiche Antwort.

role-dynamo = Knoten
dynamo-carts = Warenkörbe
dynamo-hints = Replikate mit Hint
dynamo-peers = Status der Peers
dynamo-tokens = Tokens
dynamo-tree = Merkle-Baum
dynamo-md5 = MD5
dynamo-partition = Partition
dynamo-way-any = Der Client wendet sich an einen beliebigen Knoten, der die Anfrage an ein Replikat des Warenkorbs weiterleitet.
dynamo-way-list = Die Präferenzliste beginnt mit dem Besitzer der Partition und geht mit den nächsten Knoten auf dem Ring weiter.
dynamo-is-out = ist nicht im Ring
dynamo-suspects = markiert { $node } als ausgefallen, weil keine Antwort kommt
dynamo-back = hört wieder von { $node }
dynamo-stands-in = speichert ein Replikat von { $key } mit einem Hint für { $node }
dynamo-hands-over = übergibt { $count ->
        [one] { $count } Replikat
       *[other] { $count } Replikate
    } mit Hint an { $node }
dynamo-sends-on = leitet die Anfrage für { $key } an { $node } weiter
dynamo-diverged = findet { $count } nebenläufige Versionen (Siblings) von { $key }
dynamo-merges = führt { $count } Versionen von { $key } zusammen: { $items }
dynamo-older = verwirft einen Write auf { $key }, weil die gespeicherte Version einen späteren Zeitstempel hat
dynamo-read-repair = repariert das veraltete Replikat von { $key } auf { $node }
dynamo-differ = vergleicht Merkle-Bäume mit { $node } und findet { $count ->
        [one] { $count } abweichenden Warenkorb
       *[other] { $count } abweichende Warenkörbe
    }
dynamo-joins = tritt dem Ring bei
dynamo-leaves = verlässt den Ring und beginnt, seine Warenkörbe zu übertragen
dynamo-hears-joins = erfährt, dass { $node } dem Ring beigetreten ist
dynamo-hears-leaves = erfährt, dass { $node } den Ring verlassen hat
dynamo-transfers = überträgt { $count ->
        [one] { $count } Warenkorb
       *[other] { $count } Warenkörbe
    } aus Partition { $partition } an { $node }
dynamo-gives-up = löscht Partition { $partition }, weil alle ihre Replikate die Daten haben
invariant-items-stay = keine verlorenen Artikel
invariant-gets-meet-puts = Überlappung von Get- und Put-Quorum
invariant-acknowledged-there = Dauerhaftigkeit bestätigter Writes
invariant-siblings-stay = keine verlorenen Siblings
invariant-hints-arrive = keine verlorenen Hints
dynamo-breach-items = { $key } hat { $items } verloren, obwohl kein Client das gelöscht hat
dynamo-breach-missed = { dynamo-breach-missed.headline }: { dynamo-breach-missed.detail }
    .headline = ein Read von { $key } hat einen bestätigten Write übersehen
    .detail = { $items }
dynamo-breach-sibling = ein Knoten hat eine Version von { $key } verworfen, die von keiner anderen ersetzt wird
dynamo-breach-hint = ein Replikat von { $key } mit Hint wurde gelöscht, bevor { $node } es hatte
dynamo-breach-gone = { dynamo-breach-gone.headline }: { dynamo-breach-gone.detail }
    .headline = ein bestätigter Write auf { $key } fehlt auf allen Knoten
    .detail = { $items }

kind-alive = Lebt
kind-confirm-transfer = Übertragung bestätigen
kind-connected = Verbunden
kind-get-response = get-Antwort
kind-handoff-received = Handoff angekommen
kind-merkle-leaves = Merkle-Blätter
kind-offer-partition = Partition anbieten
kind-partition-received = Partition angekommen
kind-put-response = put-Antwort
kind-read-replica = Replikat lesen
kind-replica-s-versions = Versionen des Replikats
kind-replica-written = Replikat geschrieben
kind-retry = Neuer Versuch
kind-synchronize = Abgleichen
kind-transfer-partition = Partition übertragen
kind-write-replica = Replikat schreiben

phrase-versions = { $number } Versionen
phrase-carts = { $number } Warenkörbe
phrase-does-not-answer = antwortet nicht
phrase-empty-cart-version = leer [{ $clock }] bei { $time } s

scene-dynamo-cluster = N = { $n } Replikate, R = { $r } zum Lesen, W = { $w } zum Schreiben
scene-dynamo-preference-list = Präferenzliste: { $nodes }
scene-dynamo-handoff = Hinted Handoff
    .remark = { $who } wurde durch Hinted Handoff aktualisiert.
scene-dynamo-read-repair = Read Repair
    .remark = { $who } wurde durch Read Repair aktualisiert.
scene-dynamo-anti-entropy = Anti-Entropie
    .remark = { $who } wurde durch Anti-Entropy aktualisiert.
scene-dynamo-up-to-date = Aktuelle Replikate
scene-dynamo-versions = Aktuelle Versionen
scene-dynamo-items-back = Löschungen aufgehoben
scene-dynamo-items-lost = Verlorene Artikel
scene-dynamo-hints-stored = Offene Hints
scene-dynamo-empty = leer
scene-dynamo-items = { $count } Artikel
scene-dynamo-carts =
    { $count ->
        [one] 1 Warenkorb
       *[other] { $count } Warenkörbe
    }
scene-dynamo-not-member = nicht im Ring
scene-dynamo-hint-for = Hint für { $node }
    .remark = Das ist ein Hint für { $node }.
scene-dynamo-siblings =
    { $count ->
        [one] { $count } Sibling
       *[other] { $count } Siblings
    }
    .remark = { $who } behält diese { $count } nebenläufigen Versionen als Siblings.
scene-dynamo-adding = fügt { $item } hinzu
scene-dynamo-removing = entfernt { $item }
scene-dynamo-reading = liest den Warenkorb
scene-dynamo-added = { $item } hinzugefügt
    .remark = Dieser Write hat { $item } hinzugefügt.
scene-dynamo-added-lost = { $item } hinzugefügt, verloren
scene-dynamo-removed = { $item } entfernt
    .remark = Dieser Write hat { $item } entfernt.
scene-dynamo-read = Warenkorb: { $items }
scene-dynamo-read-empty = las leeren Warenkorb
scene-dynamo-versions-of = Versionen von „{ $key }“
scene-dynamo-with-dots = in Klammern: ein Dotted Version Vector, der die Schreibvorgänge je Koordinator zählt
    .spoken = jede hat einen Dotted Version Vector, der die von jedem Knoten koordinierten Writes zählt
scene-dynamo-with-clocks = in Klammern: eine Vektoruhr, die die Schreibvorgänge je Koordinator zählt
    .spoken = jede hat eine Vektoruhr, die die von jedem Knoten koordinierten Writes zählt
scene-dynamo-with-timestamps = der höchste Zeitstempel gewinnt
scene-dynamo-with-items = jedes Kästchen ist eine Version des Warenkorbs mit ihren Artikeln
scene-dynamo-quorum = Quorum
scene-dynamo-read-quorum = Lesequorum
scene-dynamo-write-quorum = Schreibquorum
scene-dynamo-stored = Gespeichert
    .version = { $who } speichert { $what }.
scene-dynamo-overwritten = Überschrieben
    .version = { $who } hat { $what } verworfen.
scene-dynamo-merkle-root = Merkle-Wurzel
scene-dynamo-next-in-line = springt ein, wenn ein Replikat fehlt
    .status = { $who } springt ein, wenn ein Replikat unerreichbar ist.
scene-dynamo-item-back = { $items } ist zurück
    .remark = Das Entfernen von { $items } wurde rückgängig gemacht.
    .status = Das Entfernen von { $items } wurde rückgängig gemacht.
scene-dynamo-item-lost = { $items } ist verloren
    .remark = Der Warenkorb hat { $items } verloren.
    .status = Der Warenkorb hat { $items } verloren.
scene-dynamo-diverged = weicht ab
    .remark = { $who } weicht von einem anderen Replikat ab.
scene-dynamo-stale = veraltet
    .remark = { $who } ist nicht auf dem neuesten Stand.
    .status = { $who } ist nicht auf dem neuesten Stand.
scene-dynamo-timestamp = Zeitstempel { $time }
scene-dynamo-ring = Hash-Ring
scene-dynamo-partitions = { $count } gleich große Partitionen
scene-dynamo-owner = Besitzer
    .keys = { $is_named ->
        [true] Zuständig für { $place } ist { $what }.
       *[false] Die Knoten teilen sich { $place }.
    }
scene-dynamo-legend-version = Version, Farbe des Koordinators
    .spoken = { "" }
scene-dynamo-legend-stale = Veraltet
    .spoken = überholt
scene-dynamo-legend-hint = Replikat mit Hint
    .spoken = als Replikat mit Hint
scene-dynamo-legend-owned = Eigene Partition
scene-dynamo-legend-replicated = Replizierte Partition
scene-dynamo-with-tombstone = { $items }, Tombstone für { $removed }
scene-dynamo-merge-of = Wie „{ $key }“ zusammengeführt wurde
scene-dynamo-concurrent = die Schreibvorgänge kannten einander nicht, daher behielt Dynamo sie als Siblings
scene-dynamo-column-read = Gelesen
    .version = { $who } hat { $what } gelesen.
scene-dynamo-column-wrote = Geschrieben
    .version = { $who } hat { $what } geschrieben.
scene-dynamo-earlier-write = Früher geschrieben
scene-dynamo-merged = hat die Siblings vereinigt
    .remark = Dieser Write hat die Siblings zusammengeführt.
scene-dynamo-merged-back = vereinigt: { $items } ist zurück
    .remark = Dieser Write ist die Vereinigung der Siblings und bringt { $items } zurück.
scene-dynamo-legend-sibling = Sibling, über { $node } geschrieben
scene-dynamo-got-siblings =
    { $count ->
        [one] erhielt { $count } Sibling
       *[other] erhielt { $count } Siblings
    }
    .remark = { $count ->
        [one] { $who } hat diese Version erhalten.
       *[other] { $who } hat diese { $count } Versionen als Siblings erhalten.
    }
