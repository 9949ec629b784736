why-lb-rule = { $algorithm ->
    [round_robin] Der Balancer schickt Anfragen reihum an die Backends, egal wie ausgelastet sie sind.
    [smooth_weighted] Der Balancer schickt Anfragen reihum an die Backends, im Verhältnis ihrer Gewichte.
    [random] Der Balancer schickt jede Anfrage an ein zufälliges Backend, egal wie ausgelastet es ist.
    [weighted_random] Der Balancer wählt für jede Anfrage ein zufälliges Backend, im Verhältnis der Gewichte.
    [least_connections] Der Balancer wählt das Backend, das gemessen an seinem Gewicht die wenigsten aktiven Anfragen hat.
    [least_request] Der Balancer bevorzugt die Backends mit weniger aktiven Anfragen.
    [two_choices] Der Balancer zieht für jede Anfrage einige Backends und wählt das am wenigsten belastete.
    [least_response_time] Der Balancer wählt das Backend mit dem kleinsten Produkt aus mittlerer Antwortzeit und Last.
    [peak_ewma] Der Balancer zieht zwei Backends und wählt das mit dem kleineren Produkt aus Latenz und Last.
    [join_idle_queue] Der Balancer wählt ein Backend, das sich als frei gemeldet hat, und sonst ein zufälliges.
    [source_hash] Der Balancer wählt das Backend nach dem Hash der Client-Adresse, egal wie ausgelastet es ist.
    [key_hash] Der Balancer wählt ein Backend nach dem Hash des angefragten Schlüssels, egal wie ausgelastet es ist.
    [bounded_hash] Der Balancer hasht jede Anfrage auf einen Ring und wählt das nächste Backend unter seiner Lastgrenze.
    [ring] Der Balancer hasht jede Anfrage auf einen Ring und wählt das nächste Backend, egal wie ausgelastet es ist.
    [maglev] Der Balancer hasht jede Anfrage in eine Tabelle von Backends, egal wie ausgelastet sie sind.
    [sticky] Der Balancer hält jeden Client beim selben Backend, solange es in der Rotation ist.
   *[other] Der Balancer wählt für jede Anfrage eines der Backends in der Rotation.
 }
    .rule = { $checks ->
        [active] Er prüft jedes Backend alle { $interval } mit einem Health Check und entscheidet so, welche in der Rotation bleiben.
        [passive] Er sendet keine Health Checks und erfährt daher erst von einem Ausfall, wenn echte Anfragen fehlschlagen.
       *[off] Health Checks sind aus, daher bleibt ein Backend auch nach einem Ausfall in der Rotation.
    }
why-lb-no-retries = Der Balancer sendet jede Anfrage nur einmal.
    .rule = Ohne Retries scheitert eine Anfrage mit ihrem Backend, auch wenn andere Backends sie bedienen könnten.

why-lb-in-rotation = { $case ->
    [refuses-load] { $awaited } lehnt Verbindungen sofort ab und wirkt daher immer am wenigsten belastet.
    [refuses-time] { $awaited } lehnt Verbindungen sofort ab und wirkt daher frei und nie langsam.
    [refuses-idle] { $awaited } lehnt Verbindungen ab, kann aber weiter zufällig gewählt werden.
    [refuses-hash] { $awaited } lehnt Verbindungen ab, aber der Hash weist ihm weiter Anfragen zu.
    [refuses-bounded] { $awaited } lehnt Verbindungen sofort ab und bleibt daher unter seiner Lastgrenze.
    [refuses-sticky] { $awaited } lehnt Verbindungen ab, aber seine Sticky Sessions bleiben bei ihm.
    [refuses-blind] { $awaited } lehnt Verbindungen ab, aber der Algorithmus wählt es weiter.
    [errors-load] { $awaited } liefert nur Fehler, und schnelle Fehler lassen es weniger belastet wirken.
    [errors-idle] { $awaited } liefert nur Fehler und meldet sich danach wieder als frei.
    [errors-blind] { $awaited } liefert nur Fehler, aber der Algorithmus wählt es weiter.
    [silent-load] { $awaited } antwortet nicht, daher bleiben seine Anfragen offen und es wirkt ausgelastet.
    [silent-idle] { $awaited } antwortet nicht, kann aber weiter zufällig gewählt werden.
    [silent-hash] { $awaited } antwortet nicht, aber der Hash weist ihm weiter Anfragen zu.
    [silent-bounded] { $awaited } antwortet nicht, und nur seine Lastgrenze lenkt Anfragen um.
    [silent-sticky] { $awaited } antwortet nicht, aber seine Sticky Sessions bleiben bei ihm.
    [silent-blind] { $awaited } antwortet nicht, aber der Algorithmus wählt es weiter.
    [slow-load] { $awaited } ist langsam, daher bleiben seine Anfragen länger offen und es wirkt ausgelastet.
    [slow-time] { $awaited } ist langsam, und jede langsame Antwort macht es zu einer schlechteren Wahl.
    [slow-idle] { $awaited } ist langsam und meldet sich daher seltener als frei.
    [slow-hash] { $awaited } ist langsam, aber der Hash ignoriert die Last und weist ihm weiter Anfragen zu.
    [slow-bounded] { $awaited } ist langsam, und nur seine Lastgrenze lenkt Anfragen um.
    [slow-sticky] { $awaited } ist langsam, aber seine Sticky Sessions bleiben bei ihm.
    [slow-blind] { $awaited } ist langsam, aber der Algorithmus ignoriert die Last und wählt es weiter.
    [retried] { $awaited } lehnt Verbindungen ab, daher wiederholt { $node } diese Anfragen an einem anderen Backend.
   *[hedged] { $awaited } antwortet nicht, aber { $node } schickt eine Kopie jeder überfälligen Anfrage an ein anderes Backend.
 }{ $share ->
    [none] { "" }
   *[other] { " " }Es erhält jetzt { $share } % der Anfragen.
 }
    .rule = { $detection ->
        [off] Health Checks sind aus, daher wird es nicht aus der Rotation genommen.
        [avoided] Health Checks sind aus, daher bleibt es in der Rotation. Der Balancer meidet aber ausgelastete Backends, also erhält es weniger Anfragen.
        [active] Der Balancer zählt seine fehlgeschlagenen Health Checks in Folge und entfernt es bei { $need }. Der Zähler steht bei { $have }.
        [outlier] Die Outlier Detection zählt seine Fehler in Folge und schließt es bei { $need } aus. Der Zähler steht bei { $have }.
        [passive] Passive Health Checks zählen seine fehlgeschlagenen Anfragen und entfernen es für eine Weile, wenn der Zähler { $fails } erreicht.
        [timeout] Nur fehlgeschlagene Anfragen können es entfernen, und eine unbeantwortete Anfrage gilt erst nach { $timeout } als fehlgeschlagen.
        [canceled] Nur Fehlschläge können es entfernen, aber die Clients brechen ihre Anfragen ab, bevor sie nach dem Timeout von { $timeout } zählen.
        [capped] Die Outlier Detection darf höchstens { $percent } % der Backends ausschließen, und mit diesem wären es mehr.
        [tcp] Der Kernel nimmt auch für einen pausierten Prozess Verbindungen an, daher gelingt der TCP-Health-Check.
        [shallow] Der Health Check erledigt nichts von der Arbeit einer echten Anfrage und gelingt daher weiter.
        [panic] Weniger als { $percent } % der Backends sind gesund, daher ist der Balancer im Panikmodus und ignoriert Health Checks.
       *[none] Kein Health Check hat es als down markiert, daher bleibt es in der Rotation.
    }
why-lb-all-failing = { $node } erhält von keinem Backend seiner Rotation eine erfolgreiche Antwort: { $awaited }.
    .rule = Ein Balancer leitet Anfragen nur weiter. Health Checks und Retries helfen nur, wenn er ein funktionierendes Backend erreicht.

why-lb-empty-rotation = { $node } hat kein Backend mehr in der Rotation und lehnt daher jede Anfrage ab.
    .rule = Ein Balancer nutzt kein Backend, das im Draining oder als ungesund markiert ist, selbst wenn es antworten könnte.
why-lb-down = { $node } schickt keine neuen Anfragen an { $awaited }, weil Health Checks es als down markiert haben.
    .rule = { $need ->
        [one] Der Balancer prüft es weiter und nimmt es wieder in die Rotation, sobald ein Check gelingt.
       *[other] Der Balancer prüft es weiter und nimmt es wieder in die Rotation, sobald { $need } Checks in Folge gelingen.
    }
why-lb-rising = { $awaited } hat { $have } der { $need } Health Checks in Folge bestanden, die es für die Rückkehr braucht.
    .rule = Mehrere Checks verhindern, dass ein instabiles Backend ständig in die Rotation kommt und sie wieder verlässt.
why-lb-unavailable = { $node } lässt { $awaited } nach Fehlschlägen aus der Rotation: { $elapsed } von { $limit }.
    .past = { $node } ließ { $awaited } nach Fehlschlägen bis zu { $limit } aus der Rotation.
    .rule = Passive Checks sehen keine Erholung. Nach dem Fail-Timeout testet der Balancer das Backend mit einer echten Anfrage.
why-lb-ejection = { $node } hat { $awaited } als Outlier ausgeschlossen: { $elapsed } von { $limit }.
    .past = { $node } hielt { $awaited } als Outlier ausgeschlossen.
    .rule = Das Backend kehrt beim ersten Durchlauf danach zurück, auch wenn es noch fehlschlägt. Wiederholte Ausschlüsse dauern länger.
why-lb-overload = { $awaited-count ->
    [0] Die Backends schaffen etwa { $capacity } Anfragen pro Sekunde, aber die Clients senden { $demand }.
   *[other] Ohne { $awaited } schaffen die Backends etwa { $capacity } Anfragen pro Sekunde, aber die Clients senden { $demand }.
 }
    .rule = Ein Balancer schafft keine Kapazität. Haben die Backends in der Rotation zu wenig, wachsen ihre Warteschlangen, bis Anfragen fehlschlagen.
why-lb-backlog = { $node } hat einen Rückstau von { $count } Anfragen, also etwa { $work } Arbeit.
    .rule = Eine Warteschlange wächst, solange ein Backend mehr Anfragen erhält, als es schafft. Nur freie Kapazität baut sie ab, daher kann sie ihre Ursache überdauern.
why-lb-short-timeout = Eine Antwort von { $awaited } dauert im Mittel { $time }, und der Balancer wartet nur { $value } darauf.
    .rule = Ein Versuch, der das Timeout überschreitet, scheitert auch bei einem gesunden Backend. Ein Retry wiederholt die Arbeit mit demselben Limit.
why-lb-retried-in-place = { $node } wiederholt Anfragen, die bei { $awaited } scheitern, am selben Backend, wo sie erneut scheitern.
    .rule = Darf der Balancer das Backend nicht wechseln, geht jeder Retry an das zuerst gewählte, auch wenn es ausgefallen ist.
why-lb-retried-by-affinity = { $node } wählt erneut { $awaited }, wenn es die dort gescheiterten Anfragen wiederholt.
    .rule = Der Hash oder die Session einer Anfrage wählt jedes Mal dasselbe Backend, solange es in der Rotation ist.
why-lb-retried-anywhere = { $node } wiederholt Anfragen, die bei { $awaited } scheitern, aber ein Retry kann wieder dort landen.
    .rule = Der Balancer wählt das Backend für einen Retry wie für eine neue Anfrage und meidet daher das eben gescheiterte nicht.
why-lb-not-resent = { $node } wiederholt Anfragen, die bei { $awaited } scheitern, nicht, wenn sie nicht idempotent sind.
    .rule = Das Backend kann eine solche Anfrage, etwa einen POST, schon ausgeführt haben. An einem anderen Backend liefe sie dann ein zweites Mal.
why-lb-affinity = { $node } lässt Anfragen auf { $awaited } warten, dessen Verbindungslimit von { $connections } erreicht ist.
    .rule = Eine Anfrage wartet auf das Backend, das ihr Hash oder ihre Session wählt, auch wenn andere frei sind.
why-lb-backups = { $node } hat kein primäres Backend in der Rotation und weicht daher auf { $awaited } aus.
    .rule = { $policy ->
        [first] Nur das erste gesunde Backup erhält Anfragen, bis ein primäres Backend wieder in der Rotation ist.
       *[other] Die gesunden Backups teilen sich die Anfragen, bis ein primäres Backend wieder in der Rotation ist.
    }

why-lb-no-entry = Die Clients erreichen { $awaited } nicht und haben keinen anderen Weg zu den Backends.
    .rule = Ein Balancer schützt vor dem Ausfall eines Backends, aber der Einstiegspunkt selbst ist ein Single Point of Failure.
why-lb-entry-missing = Clients schicken weiter Anfragen an { $awaited }, obwohl sie keine Antwort erhalten.
    .rule = Clients prüfen ihre Einstiegspunkte nicht, daher hilft ein zweiter nur den Anfragen, die an ihn gehen.
why-lb-no-balancer = { $node } erhält von keinem Balancer eine Antwort und kann daher keine Anfragen zustellen.
    .rule = Ein Router leitet Pakete nur an einen Balancer weiter. Die Backends kennt er nicht.
why-lb-balancer-unnoticed = { $node } leitet Clients weiter an { $awaited }, obwohl keine Antwort kommt.
    .rule = Ein Router prüft jeden Balancer alle { $interval } und entfernt ihn nach einer abgelehnten Verbindung oder { $probes } verpassten Checks in Folge.
why-lb-balancer-bypassed = { $node } erhält keine Antwort von { $awaited } und nutzt daher nur die übrigen Balancer.
    .rule = Jeder Balancer kennt alle Backends, daher kann jeder von ihnen jeden Client bedienen.
why-lb-database-refuses = { $awaited } lehnt Verbindungen ab, daher antwortet jedes Backend mit Fehlern.
    .rule = Alle Backends teilen sich eine Datenbank, daher hilft weder die Wahl des Backends noch ein Retry.
why-lb-database-silent = Die Worker von { $node } warten auf { $awaited }, erhalten aber keine Antwort.
    .rule = Eine Anfrage belegt einen Worker, während sie auf die Datenbank wartet, daher stauen sich spätere Anfragen dahinter.
why-lb-database-slow = { $awaited } ist langsam, daher dauern Anfragen auf jedem Backend länger.
    .rule = Alle Backends teilen sich eine Datenbank, und eine Anfrage belegt einen Worker, während sie auf ihre Abfrage wartet.

why-lb-check-down =
    .rule = Ein Fehlschlag kann ein Ausreißer sein, daher entfernt der Balancer ein Backend erst, wenn die Fehlschläge in Folge { $value } erreichen.
why-lb-check-dead =
    .rule = Solange ein Backend keinen Health Check bestanden hat, genügt ein einziger Fehlschlag, um es als down zu markieren.
why-lb-left-out =
    .rule = Passive Health Checks zählen echte fehlgeschlagene Anfragen und lassen das Backend für den Fail-Timeout aus.
why-lb-ejected =
    .rule = Die Outlier Detection schließt ein Backend aus, dessen Anfragen wiederholt fehlschlagen, sofern nicht schon zu viele ausgeschlossen sind.
why-lb-outlier-rate =
    .rule = Die Outlier Detection vergleicht die Erfolgsraten der Backends und schließt die aus, die weit unter dem Mittel liegen.
why-lb-check-up =
    .rule = Ein Backend kehrt in die Rotation zurück, wenn seine bestandenen Health Checks in Folge { $value } erreichen.
why-lb-returned =
    .rule = Nach dem Fail-Timeout testet eine echte Anfrage das Backend. Schlägt sie nicht fehl, wird der Fehlerzähler zurückgesetzt.
why-lb-back-in =
    .rule = Ein Ausschluss endet, wenn seine Zeit abgelaufen ist oder sobald das Backend einen aktiven Health Check besteht.
why-lb-front-changed =
    .rule = Ein Router hasht jeden Client auf die Balancer, die seine Checks beantworten. Ändert sich diese Menge, wandern Clients.
why-lb-joined =
    .rule = In diesem Modell kommt ein Backend in die Rotation, wenn es sich beim Balancer registriert.
why-lb-left =
    .rule = Ein Backend im Draining beendet seine laufenden Anfragen und erhält keine neuen.
why-lb-backup-serves =
    .rule = Backup-Server kommen in die Rotation, wenn dort kein primäres Backend mehr ist.
why-lb-primary-serves =
    .rule = Backup-Server verlassen die Rotation, sobald ein primäres Backend zurück ist.

tradeoff-load-balancing-algorithm =
    .least_connections = Ein Backend, das schnell scheitert, wirkt frei und zieht Anfragen an.
    .peak_ewma = Der Balancer muss Latenzen verfolgen und meidet ein Backend nach einer einzigen langsamen Antwort eine Weile.
tradeoff-load-balancing-check-interval =
    .on = Health Checks erzeugen Verkehr, und ein Backend, das einige verpasst, wird entfernt, auch wenn es noch funktioniert.
    .lower = Es gibt mehr Health Checks, und schon eine kürzere Störung entfernt ein Backend.
    .higher = Ein Backend, das wirklich ausfällt, bleibt länger in der Rotation.
    .off = Kein Health Check entfernt ein Backend, das wirklich ausgefallen ist.
tradeoff-load-balancing-check-kind =
    .deep = Tiefe Health Checks kosten echte Arbeit und können bei Überlast jedes Backend entfernen.
    .shallow = Jedes Backend braucht einen HTTP-Endpunkt für den Health Check.
tradeoff-load-balancing-check-fall =
    .lower = Schon eine kürzere Störung entfernt jetzt ein Backend.
    .higher = Ein Backend, das wirklich ausfällt, bleibt länger in der Rotation.
tradeoff-load-balancing-check-rise =
    .lower = Ein Backend, das noch ausfällt, erhält früher wieder Anfragen.
    .higher = Ein Backend, das sich erholt hat, bleibt länger außerhalb der Rotation.
tradeoff-load-balancing-max-fails =
    .on = Wenige gescheiterte Anfragen können jetzt ein gesundes Backend entfernen, oder alle zugleich.
    .lower = Schon eine kürzere Störung entfernt jetzt ein Backend.
    .higher = Ein Backend, das wirklich ausfällt, bleibt länger in der Rotation.
    .off = Gescheiterte Anfragen nehmen ein Backend nicht mehr aus der Rotation, auch wenn es tot ist.
tradeoff-load-balancing-fail-timeout =
    .lower = Ein Backend, das noch ausfällt, erhält früher wieder Anfragen.
    .higher = Ein Backend, das sich erholt hat, bleibt länger außerhalb der Rotation.
tradeoff-load-balancing-outlier-errors =
    .lower = Schon eine kürzere Störung entfernt jetzt ein Backend.
    .higher = Ein Backend, das wirklich ausfällt, bleibt länger in der Rotation.
    .off = Gescheiterte Anfragen nehmen ein Backend nicht mehr aus der Rotation, auch wenn es tot ist.
tradeoff-load-balancing-outlier-ejection =
    .lower = Ein Backend, das noch ausfällt, erhält früher wieder Anfragen.
    .higher = Ein Backend, das sich erholt hat, bleibt länger außerhalb der Rotation.
tradeoff-load-balancing-outlier-max-percent =
    .higher = Eine Häufung von Fehlern kann mehr Backends ausschließen und die übrigen überlasten.
    .lower = Ein ausfallendes Backend bleibt in der Rotation, wenn sein Ausschluss das Limit überschreiten würde.
tradeoff-load-balancing-panic-threshold =
    .higher = Im Panikmodus gehen Anfragen auch an Backends, die wirklich ausgefallen sind.
    .lower = Die wenigen noch gesunden Backends erhalten die ganze Last, was sie überlasten kann.
tradeoff-load-balancing-connect-timeout =
    .lower = Ein gesundes Backend, das länger als { $value } braucht, gilt jetzt als ausgefallen.
    .higher = Eine Anfrage an ein hängendes Backend wartet jetzt bis zu { $value }.
    .off = Dieses Timeout beendet das Warten auf ein hängendes Backend nicht mehr.
tradeoff-load-balancing-response-timeout =
    .lower = Ein gesundes Backend, das länger als { $value } braucht, gilt jetzt als ausgefallen.
    .higher = Eine Anfrage an ein hängendes Backend wartet jetzt bis zu { $value }.
tradeoff-load-balancing-request-timeout =
    .lower = Ein gesundes Backend, das länger als { $value } braucht, gilt jetzt als ausgefallen.
    .higher = Eine Anfrage an ein hängendes Backend wartet jetzt bis zu { $value }.
    .off = Dieses Timeout beendet das Warten auf ein hängendes Backend nicht mehr.
tradeoff-load-balancing-retries =
    .higher = Retries erhöhen die Last, wenn Backends ohnehin ausfallen, und eine Anfrage kann zweimal ausgeführt werden.
    .lower = Es scheitern mehr Anfragen, die ein anderes Backend hätte bedienen können.
tradeoff-load-balancing-retry-on = Retries erhöhen die Last, wenn Backends ohnehin ausfallen, und eine Anfrage kann zweimal ausgeführt werden.
tradeoff-load-balancing-retry-open =
    .higher = Retries erhöhen die Last, wenn Backends ohnehin ausfallen, und eine Anfrage kann zweimal ausgeführt werden.
    .off = Retries erhöhen die Last, wenn Backends ohnehin ausfallen, und eine Anfrage kann zweimal ausgeführt werden.
    .lower = Es scheitern mehr Anfragen, die ein anderes Backend hätte bedienen können.
tradeoff-load-balancing-retry-elsewhere =
    .on = Eine wiederholte Anfrage kann ein Backend erreichen, dem ihre Session fehlt.
tradeoff-load-balancing-retry-non-idempotent =
    .on = Eine nicht idempotente Anfrage, etwa eine Zahlung, kann jetzt zweimal ausgeführt werden.
tradeoff-load-balancing-hedge =
    .hedged = Die Kopien erhöhen die Last, und eine Anfrage kann zweimal ausgeführt werden.
tradeoff-load-balancing-sticky =
    .off = Anfragen erreichen Backends, denen ihre Session oder ihre gecachten Daten fehlen.
tradeoff-load-balancing-preserve-affinity =
    .off = Anfragen erreichen Backends, denen ihre Session oder ihre gecachten Daten fehlen.
tradeoff-load-balancing-maxconn =
    .lower = Schon bei einer kürzeren Lastspitze werden jetzt Anfragen abgelehnt.
    .higher = Bei Überlast stauen sich mehr Anfragen an den Backends.
    .off = Bei Überlast stauen sich mehr Anfragen an den Backends.
tradeoff-load-balancing-max-open =
    .lower = Schon bei einer kürzeren Lastspitze werden jetzt Anfragen abgelehnt.
    .higher = Bei Überlast stauen sich mehr Anfragen an den Backends.
    .off = Bei Überlast stauen sich mehr Anfragen an den Backends.
tradeoff-load-balancing-queue-limit =
    .lower = Schon bei einer kürzeren Lastspitze werden jetzt Anfragen abgelehnt.
    .higher = Bei Überlast stauen sich mehr Anfragen an den Backends.
    .off = Bei Überlast stauen sich mehr Anfragen an den Backends.
    .on = Schon bei einer kürzeren Lastspitze werden jetzt Anfragen abgelehnt.
tradeoff-load-balancing-abandoned =
    .deadline = Jede Schicht muss die Deadline weitergeben, und fast fertige Arbeit wird verworfen.
    .cancel = Ein Backend muss eine Anfrage mittendrin abbrechen können.
tradeoff-load-balancing-workers =
    .higher = Mehr Worker brauchen mehr Kerne, die auch im Leerlauf Geld kosten.
tradeoff-load-balancing-routers =
    .higher = Jetzt ist der Router der Single Point of Failure.
tradeoff-load-balancing-balancers =
    .higher = Es braucht mehr Maschinen, und jeder Balancer sieht nur seinen eigenen Anteil der Last.
tradeoff-load-balancing-front-check =
    .lower = Schon eine kürzere Pause eines Balancers verschiebt jetzt seine Clients.
    .higher = Ein Router bemerkt einen toten Balancer später.
tradeoff-load-balancing-check-timeout =
    .higher = Ein hängendes Backend bleibt länger in der Rotation.
tradeoff-load-balancing-queue-max =
    .off = Mehr Anfragen warten im Balancer, statt sofort abgewiesen zu werden.
    .higher = Mehr Anfragen warten im Balancer, statt sofort abgewiesen zu werden.
tradeoff-load-balancing-queue-timeout =
    .off = Anfragen können länger im Balancer warten, bevor sie fehlschlagen.
    .higher = Anfragen können länger im Balancer warten, bevor sie fehlschlagen.
