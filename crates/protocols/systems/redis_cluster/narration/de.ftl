why-redis-cluster-rule = Jeder Master bedient seine eigenen Hash-Slots und sendet seine Schreibvorgänge asynchron an seine Replikate.
    .rule = Ein Replikat übernimmt nur, wenn die Mehrheit der Master { $value } lang keine Antwort von seinem Master hatte.

why-redis-cluster-all-down = Kein Server des Clusters antwortet, daher wird kein Slot bedient.
    .rule = Ein Failover braucht ein laufendes Replikat und die Stimmen der Mehrheit der Master.
why-redis-cluster-no-majority = { $have ->
    [0] Keiner der { $masters } Master ist erreichbar, und ein Failover braucht eine Mehrheit von { $need } Stimmen.
   *[other] Der Cluster hat nur noch { $have } von { $masters } Mastern, und ein Failover braucht eine Mehrheit von { $need } Stimmen.
 }
    .rule = Es bleibt keine Mehrheit der Master, die ein Replikat wählen könnte. Nach dem Node-Timeout lehnen die übrigen Knoten alle Befehle ab.
why-redis-cluster-silent-master = Die anderen Master warten auf eine Ping-Antwort von { $awaited }: { $elapsed } von { $limit }.
    .past = Die anderen Master warteten auf eine Ping-Antwort von { $awaited }.
    .rule = Sie können einen ausgefallenen Master nicht von einem langsamen unterscheiden, daher darf vor dem Node-Timeout kein Replikat übernehmen.
why-redis-cluster-gossip = Die Mehrheit der Master verdächtigt { $awaited }, aber sie haben es einander noch nicht mitgeteilt.
    .rule = Ein Verdacht (PFAIL) reist mit den regulären Pings. Ein Knoten wird als FAIL markiert, sobald der Verdacht von { $need } Mastern bekannt ist.
why-redis-cluster-delay = { $node } wartet kurz, bevor es die Stimmen anfordert, um { $awaited } zu ersetzen.
    .past = { $node } wartete kurz, bevor es die Stimmen anforderte, um { $awaited } zu ersetzen.
    .rule = So erreicht die FAIL-Nachricht jeden Master, und das Replikat mit den neuesten Daten fragt zuerst.
why-redis-cluster-votes = { $node } hat { $have } der { $need } Stimmen, die es braucht, um { $awaited } zu ersetzen.
    .rule = Jeder Master stimmt einmal pro Epoche ab und muss seine Stimme zuerst speichern. Eine gescheiterte Wahl wird viel später wiederholt.
why-redis-cluster-no-replica = { $slots ->
    [one] { $awaited } ist als FAIL markiert, und kein Replikat kann seinen einzigen Slot übernehmen.
   *[other] { $awaited } ist als FAIL markiert, und kein Replikat kann seine { $slots } Slots übernehmen.
 }
    .rule = { $coverage ->
        [full] Der Cluster verlangt für jeden Slot einen funktionierenden Master, daher lehnen auch die gesunden Master alle Befehle ab.
       *[partial] Volle Slot-Abdeckung wird nicht verlangt, daher bedienen die anderen Master ihre Slots weiter.
    }
why-redis-cluster-stale-replica = Die Daten auf { $node } sind zu alt für einen automatischen Failover, daher wird { $awaited } nicht ersetzt.
    .rule = Ein Replikat kandidiert nicht, wenn es zu lange getrennt war oder sich seit seinem Start nicht synchronisiert hat.
why-redis-cluster-still-failed = { $awaited } antwortet wieder, ist bei den anderen Mastern aber noch als FAIL markiert.
    .rule = Ein Master mit Slots bleibt zwei Node-Timeouts lang markiert, damit ein Replikat Zeit zur Übernahme hat.

why-redis-cluster-cut-off = { $node } ist von den anderen Mastern abgeschnitten, nimmt aber noch Schreibvorgänge seiner Clients an.
    .rule = Er hört erst nach { $value } ohne Mehrheit auf. Ersetzt ihn ein Replikat, gehen diese Schreibvorgänge verloren.
why-redis-cluster-starting = { $node } wurde neu gestartet und lehnt Befehle zunächst ab: { $elapsed } von { $limit }.
    .past = { $node } lehnte Befehle nach seinem Neustart kurz ab.
    .rule = Ein neu gestarteter Master wartet ab, ob inzwischen ein Replikat seine Slots übernommen hat.
why-redis-cluster-rejoining = { $node } erreicht wieder eine Mehrheit, lehnt Befehle aber noch ab: { $elapsed } von { $limit }.
    .past = { $node } lehnte Befehle noch eine Weile ab, nachdem wieder eine Mehrheit erreichbar war.
    .rule = Ein Master, der in der Minderheit war, wartet ab, ob inzwischen ein Replikat seine Slots übernommen hat.
why-redis-cluster-missing-replica = { $replicas ->
    [0] { $node } bedient seine Slots ohne { $awaited } und hat kein Replikat, das bei einem Ausfall übernehmen könnte.
    [one] { $node } bedient seine Slots ohne { $awaited } und hat noch ein Replikat.
   *[other] { $node } bedient seine Slots ohne { $awaited } und hat noch { $replicas } Replikate.
 }
    .rule = Die Replikation ist asynchron, daher braucht ein Master nicht alle Replikate. Eines, das zurückkehrt, holt beim Master auf.
why-redis-cluster-wait = { $have ->
    [0] Schreibvorgänge auf { $node } laufen in einen Timeout, weil kein Replikat erreichbar ist und WAIT { $need } verlangt.
    [one] Schreibvorgänge auf { $node } laufen in einen Timeout, weil nur ein Replikat erreichbar ist und WAIT { $need } verlangt.
   *[other] Schreibvorgänge auf { $node } laufen in einen Timeout, weil nur { $have } Replikate erreichbar sind und WAIT { $need } verlangt.
 }
    .rule = WAIT verzögert nur die Antwort. Der Master hat den Schreibvorgang schon ausgeführt und macht ihn nicht rückgängig.
why-redis-cluster-no-replicas = { $have ->
    [0] { $node } lehnt Schreibvorgänge ab, weil er kein gutes Replikat hat und { $need } braucht.
   *[other] { $node } lehnt Schreibvorgänge ab, weil er nur { $have } der { $need } nötigen guten Replikate hat.
 }
    .rule = Ein gutes Replikat ist verbunden und hat kürzlich eine Bestätigung gesendet. Lesevorgänge bedient der Master weiter.
why-redis-cluster-slow-master = { $node } ist langsam, bleibt aber Master, solange es Pings innerhalb des Node-Timeouts beantwortet.
    .rule = Ein einziger Thread führt alle Befehle für seine Slots aus, und Redis ersetzt nur einen Master, der schweigt.
why-redis-cluster-slow-replica = { $awaited } ist langsam, aber sein Master { $node } führt Schreibvorgänge aus, ohne darauf zu warten.
    .rule = Die Replikation ist asynchron, daher fällt ein langsames Replikat nur zurück. Eine Antwort verzögert es nur, wenn der Client WAIT nutzt.
why-redis-cluster-broken-link = { $node } erhält keine Antworten von { $awaited }, aber ein anderer Master erreicht noch beide.
    .rule = Der Verdacht (PFAIL) eines einzelnen Masters löst keinen Failover aus. Dafür braucht es Meldungen von { $need } Mastern.

why-redis-cluster-memory = { $node } arbeitet aus dem Arbeitsspeicher weiter, obwohl es nicht auf die Platte synchronisieren kann.
    .rule = { $policy ->
        [no] Die Append-only-Datei ist aus, daher braucht es die Platte nur bei einer Änderung der Cluster-Konfiguration oder einem Resync.
        [everysec] Ein Hintergrund-Thread synchronisiert die Append-only-Datei. In diesem Modell hängen Befehle nur von der Platte ab, wenn sie voll ist.
       *[always] Es synchronisiert die Append-only-Datei nach jedem Schreibvorgang, daher wird der nächste es anhalten.
    }
why-redis-cluster-frozen = { $node } beantwortet nichts, nicht einmal Pings, weil es auf seine hängende Platte wartet.
    .rule = Sein einziger Thread synchronisiert nodes.conf, mit appendfsync always auch jeden Schreibvorgang. Für die anderen wirkt es ausgefallen.
why-redis-cluster-disk-full = { $node } beendet sich, sobald es einen Schreibvorgang protokollieren muss, weil seine Platte voll ist.
    .rule = Mit appendfsync always hält Redis lieber an, als einen Schreibvorgang zu bestätigen, der nicht auf der Platte ist.
why-redis-cluster-misconf = { $node } lehnt Schreibvorgänge ab, weil seine Platte keinen Platz für die Append-only-Datei hat.
    .rule = Es beantwortet weiter Lesevorgänge und Pings, daher wird es von keinem Replikat ersetzt.

why-redis-cluster-async = Ein Master führt einen Schreibvorgang aus, bevor seine Replikate ihn haben.
    .rule = Ein Failover kann ein Replikat befördern, dem bestätigte Schreibvorgänge fehlen. WAIT macht das seltener, schließt es aber nicht aus.
why-redis-cluster-restarted-empty = { $node } startete vor einem Failover neu und behielt daher seine Slots, aber nur mit den Daten auf seiner Platte.
    .rule = Dieses Modell hat keine RDB-Snapshots, also sind das ohne Append-only-Datei keine. Seine Replikate kopieren es dann und verwerfen die Schreibvorgänge, die sie noch hatten.

why-redis-suspects =
    .rule = PFAIL ist nur der Verdacht eines Knotens, nachdem ein Ping { $value } lang unbeantwortet blieb.
why-redis-fails =
    .rule = FAIL braucht Meldungen der Mehrheit der Master. Erst dann darf ein Replikat eines ausgefallenen Masters kandidieren.
why-redis-down-slots =
    .rule = Wird volle Slot-Abdeckung verlangt, hält ein ausgefallener Master den ganzen Cluster an, bis seine Slots wieder bedient werden.
why-redis-down-minority =
    .rule = Ein Knoten in der Minderheit stellt den Betrieb ein, weil die Mehrheit seine Slots einem anderen Knoten geben kann.
why-redis-too-stale =
    .rule = Ein Replikat mit alten Daten zu befördern, würde viele Schreibvorgänge verlieren, daher überlässt Redis das einem Operator.
why-redis-aof-error =
    .rule = Ein Master, der Schreibvorgänge nicht protokollieren kann, lehnt sie ab, beantwortet aber weiter Lesevorgänge und Pings.
why-redis-resync-failed =
    .rule = Ein Replikat speichert den Snapshot seines Masters auf der Platte, bevor es ihn lädt, und versucht das, bis es gelingt.
why-redis-takes-over =
    .rule = Ein Replikat braucht die Stimmen der Mehrheit der Master. Seine höhere Epoche sticht dann den Anspruch des alten Masters.
    .phase = Wahl
why-redis-steps-down =
    .rule = Beanspruchen zwei Master einen Slot, gewinnt die höhere Config-Epoche. Ein Master, der alle Slots verliert, folgt dem Gewinner.
why-redis-discards =
    .rule = Ein Full Resync ersetzt die Daten eines Replikats durch die seines Masters, auch wenn das Replikat neuere Schreibvorgänge hatte.
    .phase = Vollständiger Resync
why-redis-exits =
    .rule = Redis hält an, wenn es seine Cluster-Konfiguration oder einen zu protokollierenden Schreibvorgang nicht speichern kann. In diesem Modell startet ein Supervisor es neu.
why-redis-cli-stops =
    .rule = redis-cli steuert die Migration und bricht beim ersten Fehler ab. Der Cluster beendet sie nicht von selbst.
why-redis-up =
    .rule = Ein Knoten bedient Befehle, solange er die Mehrheit der Master erreicht und, falls verlangt, jeder Slot einen funktionierenden Master hat.
why-redis-no-replicas =
    .rule = Ein Master mit zu wenigen guten Replikaten lehnt Schreibvorgänge ab. Das begrenzt, wie viele ein Failover verlieren kann.
why-redis-enough-replicas =
    .rule = Ein Master nimmt Schreibvorgänge an, solange die Zahl seiner guten Replikate mindestens { $value } beträgt.

tradeoff-redis-cluster-timeout =
    .lower = Schon eine Pause von etwas mehr als { $value } löst jetzt einen Failover aus, der Schreibvorgänge verlieren kann.
    .higher = Ein Failover beginnt später, und ein abgeschnittener Master nimmt länger Schreibvorgänge an.
tradeoff-redis-cluster-full-coverage =
    .off = Anwendungen müssen damit umgehen, dass manche Schlüssel nicht verfügbar sind, während andere funktionieren.
    .on = Ein einziger Master ohne Ersatz legt den ganzen Cluster still.
tradeoff-redis-cluster-validity =
    .off = Ein Replikat mit sehr alten oder gar keinen Daten kann Master werden.
    .higher = Ein Replikat mit älteren Daten kann Master werden.
    .lower = Es kommt eher vor, dass kein Replikat übernehmen darf.
tradeoff-redis-cluster-wait =
    .higher = Jeder Schreibvorgang wartet auf Replikate und läuft in einen Timeout, solange sein Master zu wenige hat.
    .lower = Ein Failover verliert eher bestätigte Schreibvorgänge.
tradeoff-redis-cluster-min-replicas =
    .higher = Ein Master lehnt Schreibvorgänge ab, solange er zu wenige gute Replikate hat.
    .lower = Ein Failover verliert eher bestätigte Schreibvorgänge.
tradeoff-redis-cluster-max-lag =
    .lower = Schon bei einer kürzeren Verzögerung seiner Replikate lehnt ein Master Schreibvorgänge ab.
    .higher = Ein Failover verliert eher bestätigte Schreibvorgänge.
tradeoff-redis-cluster-appendonly =
    .always = Jeder Schreibvorgang wartet auf einen Platten-Sync, und eine hängende Platte friert den Server ein.
    .no = Ein Server, der neu startet, kommt leer zurück, weil dieses Modell keine RDB-Snapshots hat.
    .everysec = Ein Stromausfall kann etwa die letzte Sekunde an Schreibvorgängen verlieren.
