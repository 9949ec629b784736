why-docker-rule = { $policy ->
    [no] Ein Host betreibt web und db, und der Daemon startet einen beendeten Container nicht neu.
    [failure] Ein Host betreibt web und db, und der Daemon startet einen Container nur nach einem Fehler neu.
   *[any] Ein Host betreibt web und db, und der Daemon startet einen Container neu, der sich von selbst beendet.
 }
    .rule = { $watchdog ->
        [on] Ein separater Watchdog startet ungesunde Container neu, aber nichts ersetzt den Host.
       *[off] Der Daemon reagiert nur, wenn ein Prozess endet. Nichts ersetzt einen hängenden Container oder einen toten Host.
    }
why-docker-only-marks = Ein fehlgeschlagener Health Check markiert einen Container nur als ungesund.
    .rule = Neustartrichtlinien gelten nur für beendete Prozesse. Ein hängender Container läuft also weiter und erhält weiter Anfragen.

## The waits of the host and the daemon

why-docker-host-down = { $node } ist ausgefallen, und es gibt keinen anderen Host für die Container.
    .rule = Der Daemon, der die Neustartrichtlinien anwendet, läuft auf demselben Host. Bis der wieder bootet, geschieht nichts.
why-docker-host-paused = { $node } ist eingefroren, samt seinem Daemon und allen Containern.
    .rule = Health Checks laufen auf demselben Host, also fällt es nirgends auf. Kein anderer Host kann die Anfragen übernehmen.
why-docker-host-cut-off = Kein Client erreicht { $node }, und kein anderer Host kann die Anfragen übernehmen.
    .rule = Der Daemon sieht nur seine eigenen Prozesse und führt Health Checks lokal aus. Er bemerkt also nichts.
why-docker-slow = { $node } ist langsam, und jede Anfrage muss über diesen Host laufen.
    .rule = Dieses Projekt hat von jedem Container eine Kopie auf einem Host, deshalb kann Docker Last nicht verlagern.
why-docker-disk = { $node } kann den Zustand der Container nicht speichern, aber das stoppt keinen Container.
    .rule = In diesem Modell nutzen Anfragen die Platte nicht. Der Daemon braucht den gespeicherten Zustand erst nach einem Neustart des Hosts.
why-docker-daemon = Die Website wartet auf den Start des Docker-Daemons: { $elapsed } von { $limit }.
    .past = Die Website wartete auf den Start des Docker-Daemons.
    .rule = Nur der Daemon startet Container. Er liest ihren gespeicherten Zustand und wendet ihre Neustartrichtlinie an.
why-docker-live = Die Container arbeiten weiter, während der Daemon neu startet: { $elapsed } von { $limit }.
    .past = Die Container arbeiteten weiter, während der Daemon neu startete.
    .rule = Mit Live Restore lässt der Daemon die Container laufen und verbindet sich beim Start wieder mit ihnen.
why-docker-shutdown = Der Daemon stoppt alle Container, bevor er neu startet.
    .rule = Ohne Live Restore überleben Container den Daemon nicht. Sein Neustart legt also die Website lahm.

## The waits of containers

why-docker-db-starting = db startet und nimmt noch keine Verbindungen an: { $elapsed } von { $limit }.
    .past = db startete und nahm keine Verbindungen an.
    .rule = web braucht db für jede Anfrage. Der Daemon wartet vor dem Neustart von web nicht auf db, denn nur Compose kennt depends_on.
why-docker-web-starting = web startet und weist Anfragen ab: { $elapsed } von { $limit }.
    .past = web startete und wies Anfragen ab.
    .rule = Es gibt nur eine Kopie von web, also fällt die Website bei jedem Neustart aus.
why-docker-migrating = web wartet auf das Ende der Migration: { $elapsed } von { $limit }.
    .past = web wartete auf das Ende der Migration.
    .rule = Mit service_completed_successfully startet Compose web erst, wenn die Migration mit Exit-Code 0 geendet hat.
why-docker-compose = Compose startet { $container } erst, wenn dessen Abhängigkeiten bereit sind.
    .rule = Mit service_healthy wartet Compose, bis db einen Health Check besteht. Das kann lange nach dem Start von db sein.
why-docker-backoff = { $container } endete mit Exit-Code { $code }, und der Daemon wartet mit dem Neustart: { $elapsed } von { $limit }.
    .past = { $container } hatte mit Exit-Code { $code } geendet, und der Daemon wartete { $limit } mit dem Neustart.
    .rule = Die Wartezeit verdoppelt sich mit jedem Ende, von { $first } bis { $max }. Nach { $stable } Laufzeit wird sie zurückgesetzt.
why-docker-stopping = Der Daemon wartet, dass sich { $container } nach SIGTERM beendet: { $elapsed } von { $limit }.
    .past = Der Daemon wartete, dass sich { $container } nach SIGTERM beendet.
    .rule = Ein hängender Prozess ignoriert SIGTERM. Nach dem Stopp-Timeout sendet der Daemon deshalb SIGKILL.
why-docker-exited = { $container } ist weiterhin gestoppt, weil seine Neustartrichtlinie ihn nach Exit-Code { $code } nicht neu gestartet hat.
    .rule = Die Richtlinie „no“ startet nie neu, und on-failure nur nach einem Fehler und innerhalb des Limits.
why-docker-stopped-by-hand = { $container } wurde mit docker stop angehalten, also lässt der Daemon den Container gestoppt.
    .rule = Keine Neustartrichtlinie setzt sich über docker stop hinweg, solange der Daemon läuft.
why-docker-never-started = Der Daemon weiß von keinem früheren Start von { $container } und startet den Container deshalb nicht.
    .rule = Neustartrichtlinien gelten nur für Container im gespeicherten Zustand des Daemons. Die anderen startet nur docker compose up.
why-docker-hung = { $container } hängt und hat { $have } der { $need } Health Checks verfehlt, nach denen es als ungesund gilt.
    .rule = Der Prozess hat nicht geendet, also greift keine Neustartrichtlinie. Jede Prüfung beginnt nach { $interval } und bricht nach { $timeout } ab.
why-docker-hung-unchecked = { $container } hängt, und ohne Health Check führt Docker den Container weiter als laufend.
    .rule = Neustartrichtlinien gelten nur für einen Prozess, der endet.
why-docker-left-unhealthy = { $container } hängt und ist als ungesund markiert, aber Docker lässt den Container laufen.
    .rule = Ein Health Check ändert nur den gemeldeten Status. Neustartrichtlinien gelten nur für einen Prozess, der endet.

## Decisions

why-docker-unhealthy =
    .rule = Ein Container ist ungesund, sobald seine Fehlschläge in Folge { $value } erreichen. Docker selbst startet ihn deshalb nicht neu.
why-docker-no-database = { $container } beendet sich, weil keine Verbindung zu db besteht.
    .rule = Die Anwendung behandelt eine fehlende Datenbank als fatal und verlässt sich darauf, neu gestartet zu werden.
why-docker-stays-exited =
    .rule = Die Richtlinie „no“ startet nie neu, on-failure braucht einen Fehler und einen freien Versuch, und unless-stopped achtet docker stop.
why-docker-compose-fails =
    .rule = Compose ist ein Befehl, kein Controller. Es gibt auf, wenn eine Abhängigkeit scheitert, und versucht es nicht erneut.
why-docker-kills =
    .rule = Ein Container hat nach SIGTERM { $value } Zeit, sich zu beenden. Dann sendet der Daemon SIGKILL.
why-docker-daemon-started =
    .rule = Der Daemon startet alle gespeicherten Container gleichzeitig, deren Richtlinie es erlaubt, und ignoriert depends_on.
why-docker-listening = { $container } ist gestartet und nimmt Verbindungen an.
    .rule = Die Website beantwortet Anfragen nur, solange web und db Verbindungen annehmen.

## Trade-offs

tradeoff-docker-restart = Ein Container, der immer scheitert, startet nun endlos neu. Das kann den Fehler verdecken.
    .no = Ein beendeter Container kann nun gestoppt bleiben, bis ihn jemand startet.
tradeoff-docker-max-retries =
    .off = Ein Container, der immer scheitert, startet nun endlos neu. Das kann den Fehler verdecken.
    .higher = Ein Container, der immer scheitert, wird öfter neu gestartet, bevor er gestoppt bleibt.
    .on = Ein beendeter Container kann nun gestoppt bleiben, bis ihn jemand startet.
    .lower = Ein beendeter Container kann nun gestoppt bleiben, bis ihn jemand startet.
tradeoff-docker-reconnect =
    .on = Die Anwendung braucht Code zum Neuverbinden und liefert Fehler, bis db zurück ist.
tradeoff-docker-stop-timeout =
    .lower = Ein gesunder Container hat weniger Zeit, seine Arbeit abzuschließen, bevor er beendet wird.
    .higher = Ein hängender Container verzögert jeden Stopp um { $value }.
tradeoff-docker-watchdog =
    .on = Der Watchdog ist ein weiteres Werkzeug im Betrieb und startet auch Container neu, die nur langsam sind.
tradeoff-docker-health-check =
    .on = Jede Prüfung führt einen Befehl im Container aus.
tradeoff-docker-health-interval =
    .lower = Schon ein kurzer Hänger markiert einen Container nun als unhealthy.
    .higher = Es dauert länger, einen hängenden Container zu bemerken.
tradeoff-docker-health-timeout =
    .lower = Schon ein kurzer Hänger markiert einen Container nun als unhealthy.
    .higher = Es dauert länger, einen hängenden Container zu bemerken.
tradeoff-docker-health-retries =
    .lower = Schon ein kurzer Hänger markiert einen Container nun als unhealthy.
    .higher = Es dauert länger, einen hängenden Container zu bemerken.
tradeoff-docker-live-restore =
    .on = Solange der Daemon nicht läuft, startet nichts einen beendeten Container neu.
