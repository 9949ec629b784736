why-hash-ring-rule = Jeder Schlüssel liegt auf nur einem Knoten: dem nächsten im Uhrzeigersinn ab seinem Hash auf dem Ring.
    .rule = Jeder Knoten leitet Anfragen an den Besitzer des Schlüssels weiter. Schlüssel wandern nur bei Beitritt oder Austritt, nicht bei Ausfall.
why-hash-ring-entry = { $share ->
    [0] Alle Anfragen von { $node } schlagen fehl, egal für welchen Schlüssel, weil sie über { $awaited } in den Cluster gehen.
   *[other] Anfragen von { $node } schlagen fehl, weil sie über { $awaited } in den Cluster gehen. Das sind { $share } % aller Fehlschläge.
 }
    .rule = Ein Client bleibt bei seinem Einstiegsknoten, auch wenn er ihn nicht erreicht, und kommt so auch an Schlüssel auf gesunden Knoten nicht heran.
why-hash-ring-random-entry = Anfragen, die über { $awaited } in den Cluster gehen, schlagen fehl, egal welchem Knoten ihr Schlüssel gehört.
    .rule = Ein Client wählt für jede Anfrage einen zufälligen Einstiegsknoten und merkt sich nicht, welche ausgefallen sind.
why-hash-ring-failover = { $node } erreicht den Cluster nicht über { $awaited } und wird den nächsten Knoten versuchen.
    .rule = Ein Client wechselt sofort, wenn seine Verbindung abgelehnt wird, sonst nach einem Timeout. Jeder Knoten kann Anfragen weiterleiten.
why-hash-ring-owner = { $awaited-count ->
    [one] Anfragen erhalten keine Antwort von { $awaited }, wo die einzige Kopie von { $share } % der angefragten Schlüssel liegt.
   *[other] Anfragen erhalten keine Antwort von { $awaited }, wo die einzigen Kopien von { $share } % der angefragten Schlüssel liegen.
 }
    .rule = Dieser Ring hat keine Replikate, daher kann kein anderer Knoten diese Schlüssel bedienen.
why-hash-ring-all-down = Kein Knoten läuft, daher lässt sich kein Schlüssel lesen oder schreiben.
    .rule = Jeder Knoten hält seine Schlüssel auf der eigenen Platte und bedient sie wieder, sobald er läuft.
why-hash-ring-full = Schreibvorgänge auf { $share } % der angefragten Schlüssel werden abgelehnt, weil auf { $awaited } kein Plattenplatz frei ist.
    .rule = Nur der Besitzer darf einen Schlüssel speichern, egal wie viel Platz die anderen Knoten haben. Lesen funktioniert weiter.
why-hash-ring-stalled = Schreibvorgänge auf { $share } % der angefragten Schlüssel warten auf einen Platten-Sync auf { $awaited }.
    .rule = Der Besitzer bestätigt einen Schreibvorgang erst, wenn er auf der Platte ist. Bis dahin wartet auch das Lesen dieses Schlüssels.
why-hash-ring-slow = { $awaited-count ->
    [one] { $awaited } ist langsam, und kein anderer Knoten kann seine { $share } % der angefragten Schlüssel bedienen.
   *[other] { $awaited } sind langsam, und kein anderer Knoten kann ihre { $share } % der angefragten Schlüssel bedienen.
 }
    .rule = Allein der Hash bestimmt, welcher Knoten einen Schlüssel bedient, daher wandert keine Last von einem langsamen Knoten ab.
why-hash-ring-wiped = { $awaited-count ->
    [one] { $awaited } hat seine Platte verloren, auf der die einzige Kopie seines Shards lag.
   *[other] { $awaited } haben ihre Platten verloren, auf denen die einzigen Kopien ihrer Shards lagen.
 }
    .rule = Dieser Ring hat keine Replikate, daher kann nichts die Daten wiederherstellen. Ein Schlüssel hat keinen Wert, bis er neu geschrieben wird.
why-hash-ring-no-keys = Fast keiner der angefragten Schlüssel fällt auf { $awaited }, daher können die anderen Knoten die Anfragen bedienen.
    .rule = Ein Fehler auf einem Knoten trifft nur dessen Schlüssel und die Clients, die über ihn in den Cluster gehen.
why-hash-ring-copying = { $node } kopiert Schlüsselbereiche von { $awaited }, in Batches zu je { $value }.
    .rule = Der alte Besitzer bedient einen Bereich während des Kopierens weiter und sendet bei der Übergabe die letzten Schreibvorgänge.
why-hash-ring-handover = { $node } kann die Übernahme von Schlüsselbereichen nicht abschließen, weil von { $awaited } keine Antwort kommt.
    .rule = Nur der Besitzer kann einen Bereich abgeben, daher wiederholt der neue Besitzer seine Anfrage, bis er eine Antwort erhält.

why-ring-joins =
    .rule = Ein neuer Knoten übernimmt nur die Bereiche, die an seinen Punkten auf dem Ring enden. Alle anderen Schlüssel bleiben, wo sie sind.
why-ring-joins-again =
    .rule = Ein neuer Knoten behält die Bereiche, die er übernommen hat. Die anderen kopiert er erneut von ihren alten Besitzern.
why-ring-restarts =
    .rule = Ein Knoten hat seine Schlüssel und Bereiche auf der Platte, also verschiebt ein Neustart keine Schlüssel.
why-ring-leaves =
    .rule = Jeder Bereich eines austretenden Knotens geht an den nächsten im Uhrzeigersinn. Alle anderen Schlüssel bleiben, wo sie sind.
why-ring-hands-over =
    .rule = Der alte Besitzer gibt einen Bereich auf, bevor der neue ihn bedient, daher hat ein Schlüssel nie zwei Besitzer.
why-ring-takes-over =
    .rule = Der neue Besitzer bedient einen Bereich erst, wenn er die letzten Schreibvorgänge des alten auf der Platte hat.
why-ring-left =
    .rule = Ein ausgetretener Knoten besitzt keine Schlüssel und verweist seine Clients an die Besitzer.

tradeoff-consistent-hashing-batch =
    .higher = Größere Batches nehmen den Anfragen der Clients mehr Netz- und Plattenleistung weg.
    .lower = Eine Übergabe dauert länger.
tradeoff-consistent-hashing-client-failover =
    .on = Die Clients erreichen die Schlüssel der intakten Knoten wieder, die des ausgefallenen Knotens aber nicht.
    .off = Ein Client verliert den Zugriff auf alle Schlüssel, wenn sein Einstiegsknoten ausfällt.
