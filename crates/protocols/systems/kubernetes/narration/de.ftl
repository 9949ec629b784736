why-kubernetes-rule = Der Service leitet Anfragen an bereite Pods, und Controller ersetzen verlorene Pods.
    .rule = Die Pods eines Knotens verlassen den Service, wenn der Controller { $value } lang keinen Heartbeat von ihm erhalten hat.
why-kubernetes-two-copies = Kubernetes kann einen Pod ersetzen, ohne zu wissen, dass der alte gestoppt ist.
    .rule = Ein Pod auf einem unerreichbaren Knoten läuft nach dem Löschen weiter. Nur ein Fencing-Token hält ihn vom Schreiben ab.

## The waits of requests

why-kubernetes-no-entry = Die Nutzer erreichen { $node } nicht, den einzigen Einstiegspunkt.
    .rule = Jede Anfrage läuft über den Einstiegspunkt, also helfen gesunde Pods nicht. In diesem Modell ersetzt ihn nichts.
why-kubernetes-empty-proxy = { $node } hat die Liste der Endpoints noch nicht übernommen und weist deshalb jede Anfrage ab.
    .rule = Ein Proxy hält seine Endpoints im Speicher. Er erhält sie vom API-Server und übernimmt sie mit Verzögerung.
why-kubernetes-no-ready-pods = Der Service hat keine Endpoints und weist deshalb jede Anfrage ab.
    .rule = Ein Pod ist bereit, wenn sein Knoten Ready ist und seine Readiness-Probe gelingt. In diesem Modell weichen Proxys nie auf terminierende Pods aus.
why-kubernetes-dead-node = Der Controller wartet auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Controller wartete auf einen Heartbeat von { $awaited }, dessen Pods im Service blieben.
    .rule = Bis der Knoten NotReady ist, bleiben seine Pods im Service. Von { $dead } der { $total } Endpoints kommt deshalb keine Antwort.
why-kubernetes-frozen = { $obstacle ->
    [etcd] Die Pods auf { $worker } können nicht antworten, bleiben aber im Service, weil etcd nichts committen kann.
    [api] Die Pods auf { $worker } können nicht antworten, bleiben aber im Service, weil der API-Server nicht verfügbar ist.
    [controller] Die Pods auf { $worker } können nicht antworten, bleiben aber im Service, weil kein Controller aktiv ist.
   *[proxy] { $node } erreicht den API-Server nicht und leitet weiter an Pods auf { $worker }, die nicht antworten können.
 }
    .rule = Zum Entfernen eines Endpoints braucht es den Controller, den API-Server und einen Write in etcd, daher hilft auch eine kürzere Grace Period nicht.
why-kubernetes-unseen-cut = { $node } erreicht { $awaited } nicht, sodass von { $dead } der { $total } Endpoints keine Antwort kommt.
    .rule = Das Kubelet prüft seine Pods lokal und sendet weiter Heartbeats. Kubernetes sieht also keinen Fehler.
why-kubernetes-stale-endpoints = Die Proxys sind noch nicht auf dem Stand, sodass von { $dead } der { $total } Endpoints keine Antwort kommt.
    .rule = Der Status eines Pods läuft über den API-Server und einen Controller, und jeder Proxy übernimmt ihn bis zu { $value } später.
why-kubernetes-ready-too-soon = Ein Pod auf { $awaited } gilt als bereit und erhält Anfragen, obwohl er noch startet.
    .rule = Hält ihn keine Readiness-Probe zurück, ist ein Pod bereit, sobald sein Container startet.
why-kubernetes-node-port = Der Load Balancer sendet noch Anfragen an { $awaited }, aber es kommt keine Antwort.
    .rule = Er prüft jeden Worker alle { $interval } und nutzt ihn nach { $checks } verpassten Prüfungen nicht mehr.
why-kubernetes-overloaded = { $name } hat mehr Anfragen in der Warteschlange, als er vor ihrem Timeout beantworten kann.
    .rule = Der Service verteilt Anfragen gleichmäßig, egal wie belastet ein Pod ist. Probes stehen in derselben Schlange und können auch scheitern.
why-kubernetes-slow-worker = { $node } ist langsam, aber seine Pods erhalten ihren vollen Anteil an Anfragen, solange sie bereit sind.
    .rule = Der Service verteilt Anfragen gleichmäßig. Ein langsamer Pod verlässt ihn nur, wenn seine Readiness-Probe wiederholt zu lange dauert.
why-kubernetes-slow-entry = { $node } ist langsam, und jede Anfrage muss dort hindurch.
    .rule = In diesem Modell gibt es einen Einstiegspunkt, und keine Probe prüft ihn.
why-kubernetes-no-database = { $node } antwortet nicht. Die Probes, die die Datenbank abfragen, scheitern deshalb in allen Pods zugleich.
    .rule = An der Fehlerschwelle nimmt eine Readiness-Probe ihren Pod aus dem Service, und eine Liveness-Probe startet ihn neu.
why-kubernetes-slow-database = { $node } ist langsam, und die Probes aller Pods warten darauf.
    .rule = Überschreiten die Antworten zu oft in Folge den Probe-Timeout, scheitern die Probes aller Pods gemeinsam.
why-kubernetes-unprobed-database = Nur die Hintergrundjobs nutzen { $node }, also trifft der Fehler keine Anfragen.
    .rule = Keine Liveness- oder Readiness-Probe fragt die Datenbank ab, also bleiben die Pods im Service.

## The waits for nodes and pods

why-kubernetes-silent = Der Controller wartet auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Controller wartete auf einen Heartbeat von { $awaited }.
    .rule = Er kann einen toten Knoten nicht von einem unerreichbaren unterscheiden. Danach verlassen dessen Pods den Service, auch wenn sie funktionieren.
why-kubernetes-toleration = { $awaited } ist NotReady, und der Controller wartet mit der Eviction seiner Pods: { $elapsed } von { $limit }.
    .past = { $awaited } war NotReady, und der Controller wartete mit der Eviction seiner Pods.
    .rule = Die Pods verlassen den Service sofort. Der Knoten kann aber zurückkehren, daher werden sie erst nach ihrer Toleration ersetzt.
why-kubernetes-stateful = { $name } wird nicht ersetzt, weil { $awaited } nicht bestätigt hat, dass der Pod gestoppt ist.
    .rule = Ein StatefulSet betreibt nie zwei Pods mit einer Identität. Ein Operator muss den Knoten löschen oder als außer Betrieb markieren.
why-kubernetes-spared = { $awaited } ist NotReady, aber es schweigen so viele Knoten, dass der Controller keine Pods entfernt.
    .rule = Verstummen die meisten Knoten zugleich, liegt es wohl am Netzwerk, und Evictions würden den Schaden nur vergrößern.
why-kubernetes-not-ready = { $awaited } ist NotReady. Der Knoten erhält keine neuen Pods und seine Pods keine Anfragen.
    .rule = Der Knoten wird wieder Ready, sobald sein Kubelet den API-Server erreicht.
why-kubernetes-starting = { $name } startet auf { $node } und ist noch nicht bereit.
    .rule = Das Kubelet startet die Pods, die seinem Knoten zugewiesen sind. Jeder kommt in den Service, sobald er bereit ist.
why-kubernetes-unprobed = { $name } läuft, erhält aber erst Anfragen, wenn seine Readiness-Probe gelingt.
    .rule = Das Kubelet prüft nur einmal pro Probe-Intervall. So lange kann ein Pod untätig bleiben, nachdem er sich erholt hat.
why-kubernetes-crash-loop = { $name } endet immer wieder, also wartet das Kubelet vor dem nächsten Neustart (CrashLoopBackOff).
    .rule = Die Wartezeit verdoppelt sich mit jedem Neustart. Der Pod ist nicht bereit, verlässt also den Service und hält jeden Rollout auf.
why-kubernetes-no-image = { $name } kann nicht starten, weil sein Image nicht existiert (ImagePullBackOff).
    .rule = Der Pod wird nie bereit. Ein Rolling Update hält deshalb an seinen Grenzen an und behält die übrigen alten Pods.
why-kubernetes-pending = { $count ->
    [one] { $count } Pod bleibt Pending, weil ihn kein Knoten aufnehmen kann.
   *[other] { $count } Pods bleiben Pending, weil sie kein Knoten aufnehmen kann.
 }
    .rule = Der Scheduler braucht einen Knoten, der Ready und nicht gesperrt ist, Platz für die Requests hat und die Platzierungsregeln erfüllt.

## The waits of the control plane

why-kubernetes-no-etcd = { $have ->
    [0] Kein etcd-Mitglied kann einen Write speichern, also kann sich der Zustand des Clusters nicht ändern.
   *[other] Mit nur { $have } von { $members } etcd-Mitgliedern kann sich der Zustand des Clusters nicht ändern.
 }
    .rule = Ein Write braucht eine Mehrheit von { $need }. Laufende Pods arbeiten weiter, aber kein ausgefallener wird ersetzt oder verlässt den Service.
why-kubernetes-no-api = Der API-Server { $node } kann die anderen Komponenten nicht bedienen, also kann sich nichts ändern.
    .rule = Anfragen brauchen nur Proxys und Pods, und die behalten ihren Stand. Kein ausgefallener Pod wird ersetzt oder verlässt den Service.
why-kubernetes-no-controller = Der Controller-Manager { $node } hat keinen Kontakt, aber Anfragen brauchen ihn nicht.
    .rule = Laufende Pods arbeiten weiter. Bis er zurückkehrt, bemerkt nichts einen toten Knoten, ersetzt einen Pod oder ändert die Endpoints.
why-kubernetes-no-scheduler = Der Scheduler { $node } hat keinen Kontakt, aber Anfragen brauchen ihn nicht.
    .rule = Der Scheduler weist nur neue Pods den Knoten zu. Laufende Pods arbeiten weiter, und neue bleiben Pending.
why-kubernetes-leader-lease = { $node } ist neu gestartet und wartet, bis seine alte Leader-Lease abläuft: { $elapsed } von { $limit }.
    .past = { $node } war neu gestartet und wartete, bis seine alte Leader-Lease ablief.
    .rule = Nur der Halter der Lease darf handeln, damit nie zwei Kopien zugleich arbeiten. Laufende Pods arbeiten weiter.
why-kubernetes-etcd-link = { $node } erreicht { $awaited } nicht, das etcd-Mitglied, das er nutzt.
    .rule = In diesem Modell wechselt der API-Server zum nächsten Mitglied, wenn seine Verbindung abbricht oder ein Write zu lange dauert.
why-kubernetes-stale-proxy = { $node } erreicht den API-Server nicht und nutzt deshalb weiter seine letzte Liste der Endpoints.
    .rule = Das geht gut, solange kein Pod stoppt oder umzieht.
why-kubernetes-no-admin = { $node } führt nur kubectl aus, also trifft der Fehler den Cluster nicht.
    .rule = Der Sollzustand steht in etcd, und die Controller erhalten ihn ohne Operator aufrecht.
why-kubernetes-slow-control = { $node } ist langsam, aber Anfragen laufen nicht über die Control Plane.
    .rule = Eine langsame Control Plane verzögert nur Änderungen, etwa das Zuweisen eines Pods oder das Aktualisieren der Endpoints.

## Decisions

why-kubernetes-node-unknown =
    .rule = Nach { $value } ohne Heartbeat werden die Pods eines Knotens als nicht bereit markiert und verlassen damit den Service.
why-kubernetes-readiness-failed =
    .rule = Eine gescheiterte Readiness-Probe nimmt einen Pod aus dem Service, startet ihn aber nicht neu.
why-kubernetes-liveness-failed =
    .rule = Eine gescheiterte Liveness-Probe startet den Container neu, auch wenn Überlast oder eine Abhängigkeit schuld ist und das nichts hilft.
why-kubernetes-startup-failed =
    .rule = Ein Container, der seine Startup-Probe nicht rechtzeitig besteht, wird neu gestartet.
why-kubernetes-rollout-stalled =
    .rule = Die Frist für Fortschritt ändert nur den Status des Deployments. Zurückrollen muss es ein Operator.
why-kubernetes-etcd-failover =
    .rule = In diesem Modell versucht der API-Server das nächste etcd-Mitglied, wenn seine Verbindung abbricht oder ein Write länger als { $timeout } dauert.
why-kubernetes-routes = { $node } übernimmt die neue Liste der Endpoints.
    .rule = Ein Proxy nutzt seine eigene Kopie der Endpoints, die der des API-Servers bis zu { $value } später folgt.
why-kubernetes-evictions-stopped =
    .rule = Verstummen die meisten Knoten zugleich, laufen ihre Pods vermutlich noch, und es gäbe keinen Platz, um sie zu verschieben.
why-kubernetes-write-fenced =
    .rule = Ein Ersatz-Pod hat ein höheres Token. So kann die Datenbank den Pod abweisen, den er ersetzt hat.
why-kubernetes-eviction-refused =
    .rule = Ein Drain entfernt einen Pod nur, wenn genug andere bereit bleiben. Er wartet also auf Ersatz.
why-kubernetes-evicts =
    .rule = Ist die Toleration eines Pods abgelaufen, wird er zum Löschen markiert. Ein Deployment legt dann sofort Ersatz an.
why-kubernetes-collects-pod =
    .rule = Kubernetes glaubt dem Operator, dass der Knoten aus ist, und wartet nicht auf die Bestätigung seines Kubelets.
why-kubernetes-binds =
    .rule = Der Scheduler weist jeden neuen Pod einem Knoten zu, der Ready ist und Platz für seine Requests hat.
why-kubernetes-autoscales =
    .rule = Der Autoscaler multipliziert die Zahl der Replikate mit dem Verhältnis der gemessenen Auslastung zum Ziel.
why-kubernetes-node-ready =
    .rule = Ein Kubelet, das den API-Server wieder erreicht, korrigiert den Status seines Knotens. Ausstehende Evictions entfallen damit.
why-kubernetes-pod-ready =
    .rule = Ein bereiter Pod kommt in die Endpoints des Service und erhält Anfragen, sobald die Proxys die Änderung übernommen haben.

## Trade-offs

tradeoff-kubernetes-node-monitor-grace-period =
    .lower = Schon eine kürzere Verzögerung der Heartbeats nimmt nun die Pods eines gesunden Knotens aus dem Service.
    .higher = Die Pods eines toten Knotens bleiben länger im Service.
tradeoff-kubernetes-toleration =
    .lower = Auch die Pods eines nur kurz unerreichbaren Knotens werden nun ersetzt, während die alten womöglich noch laufen.
    .higher = Die Pods eines toten Knotens werden erst nach { $value } ersetzt.
tradeoff-kubernetes-retry-after = Wiederholungen erhöhen die Last, und eine wiederholte Anfrage dauert bis zu { $value } länger.
    .off = Eine Anfrage, die einen toten Pod erreicht, schlägt nun fehl.
tradeoff-kubernetes-pre-stop =
    .higher = Jeder Pod braucht { $value } länger zum Stoppen, was Rollouts und Drains verlangsamt.
    .lower = Ein Pod kann stoppen, während Proxys ihm noch Anfragen senden.
tradeoff-kubernetes-readiness-probe = Ein Pod erhält Anfragen, sobald sein Prozess die Probe beantwortet, auch wenn er seine Datenbank verloren hat.
tradeoff-kubernetes-liveness-probe =
    .none = Nichts startet einen Container neu, der wirklich hängt.
    .process = Nichts startet einen Container neu, der seine eigene Verbindung zur Datenbank verloren hat.
tradeoff-kubernetes-startup-probe =
    .on = Ein Container, der beim Start hängt, wird später neu gestartet.
tradeoff-kubernetes-failure-threshold =
    .higher = Ein hängender Pod erhält länger Anfragen und wird später neu gestartet.
    .lower = Schon ein kürzerer Hänger lässt die Probes eines Pods nun fehlschlagen.
tradeoff-kubernetes-probe-timeout =
    .higher = Ein hängender Pod erhält länger Anfragen und wird später neu gestartet.
    .lower = Schon ein kürzerer Hänger lässt die Probes eines Pods nun fehlschlagen.
tradeoff-kubernetes-probe-period =
    .higher = Ein hängender Pod erhält länger Anfragen und wird später neu gestartet.
    .lower = Schon ein kürzerer Hänger lässt die Probes eines Pods nun fehlschlagen.
tradeoff-kubernetes-replicas =
    .higher = Die zusätzlichen Pods reservieren auch im Leerlauf CPU.
tradeoff-kubernetes-min-replicas =
    .higher = Die zusätzlichen Pods reservieren auch im Leerlauf CPU.
tradeoff-kubernetes-target-utilization =
    .lower = Die zusätzlichen Pods reservieren auch im Leerlauf CPU.
    .higher = Die Pods haben weniger Reserve für eine Lastspitze.
tradeoff-kubernetes-max-unavailable =
    .lower = Ein Rollout dauert länger, weil er weniger Pods zugleich ersetzt.
    .higher = Während eines Rollouts bedienen weniger Pods Anfragen.
tradeoff-kubernetes-database-writes =
    .fenced = Die Datenbank muss das höchste Token speichern und bei jedem Write prüfen.
