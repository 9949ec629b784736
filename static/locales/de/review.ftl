review-title = Entwurfsprüfung
review-title-of = Entwurfsprüfung: { $title }
review-setup = Last: { $load } Anfragen pro Sekunde. Ziele: { $objectives }.
review-basis = Diese Ergebnisse stammen aus { $count } simulierten { $count ->
    [one] Lauf
   *[other] Läufen
} des Entwurfs und hängen von den Annahmen unten ab.
review-unfinished = Diese Prüfung ist unvollständig. Bisherige Läufe: { $count }.
review-needs-design = Nur ein Entwurf lässt sich prüfen, und dieses Szenario hat ein einzelnes System.
review-needs-traffic = Eine Prüfung braucht Nutzer, die mit dem Entwurf verbunden sind und eine Rate über 0 haben.
review-invalid-seeds = Eine Prüfung braucht 1 bis 1.000 Seeds.
review-invalid-target = Die Ziellast muss zwischen 0,01 und 1.000.000 Anfragen pro Sekunde liegen.
review-invalid-utilization = Die maximale Auslastung muss zwischen 1 % und 100 % liegen.
review-refused = Der dafür nötige Lauf würde eine Grenze überschreiten: { $why }.
review-violation = Das Ziel „{ $name }“ wird verfehlt. { $verdict }
review-violated-defaults = Einige Läufe verfehlen automatisch ergänzte Standardziele: { $objectives }.
review-undecided = Bei { $load } Anfragen pro Sekunde haben die Läufe zu wenige Anfragen, um das Ziel „{ $name }“ zu beurteilen.
review-design = Entwurf
review-number = Nr.
review-action = Schritt
review-settings = Einstellungen
review-connected-to = Sendet an
review-step-fallback = Fallback: { $part }
review-step-queue = Warteschlange: { $part }
review-step-dead-letters = Dead-Letter-Queue: { $part }

review-capacity = Kapazität
review-capacity-pending = Die höchste Last ist noch nicht bekannt.
review-capacity-so-far = Der Entwurf erfüllt seine Ziele bei **{ $load } Anfragen pro Sekunde**. Die höchste Last ist noch nicht bekannt.
review-capacity-violated-so-far = Der Entwurf **verfehlt seine Ziele bei der heutigen Last**. Die höchste Last ist noch nicht bekannt.
review-capacity-above = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, { $headroom } über der heutigen Last{ $limit ->
    [saturates] , und **{ $part }** ist zuerst ausgelastet.
    [pool] , und ein **Verbindungspool von { $part }** ist zuerst ausgelastet.
    [rate] , und ein **Rate-Limit von { $part }** wird zuerst erreicht.
    [limits] , und **{ $part }** setzt die Grenze.
   *[other] .
}
review-capacity-multiple = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, dem { $factor }-Fachen der heutigen Last{ $limit ->
    [saturates] , und **{ $part }** ist zuerst ausgelastet.
    [pool] , und ein **Verbindungspool von { $part }** ist zuerst ausgelastet.
    [rate] , und ein **Rate-Limit von { $part }** wird zuerst erreicht.
    [limits] , und **{ $part }** setzt die Grenze.
   *[other] .
}
review-capacity-exact = Der Entwurf erfüllt seine Ziele bei den heutigen **{ $load } Anfragen pro Sekunde** fast ohne Reserve{ $limit ->
    [saturates] , und **{ $part }** ist zuerst ausgelastet.
    [pool] , und ein **Verbindungspool von { $part }** ist zuerst ausgelastet.
    [rate] , und ein **Rate-Limit von { $part }** wird zuerst erreicht.
    [limits] , und **{ $part }** setzt die Grenze.
   *[other] .
}
review-capacity-below = Der Entwurf erfüllt seine Ziele nur bis **{ $load } Anfragen pro Sekunde** statt der heutigen { $today }{ $limit ->
    [saturates] , und **{ $part }** ist zuerst ausgelastet.
    [pool] , und ein **Verbindungspool von { $part }** ist zuerst ausgelastet.
    [rate] , und ein **Rate-Limit von { $part }** wird zuerst erreicht.
    [limits] , und **{ $part }** setzt die Grenze.
   *[other] .
}
review-capacity-none = Der Entwurf **verfehlt seine Ziele bei der heutigen Last** und hat sie bei keiner Last bis hinab zu { $load } Anfragen pro Sekunde erfüllt.
review-capacity-undecided = Die Läufe haben **zu wenige Anfragen**, um zu zeigen, dass der Entwurf seine Ziele erfüllt.
review-capacity-behind = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, aber die Consumer von **{ $part }** kommen { $at ->
    [today] schon bei der heutigen Last
   *[other] oberhalb von etwa **{ $sustained } Anfragen pro Sekunde**
} nicht mehr nach.
review-capacity-background = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, aber **{ $part }** ist { $at ->
    [today] schon bei der heutigen Last
   *[other] oberhalb von etwa **{ $sustained } Anfragen pro Sekunde**
} ausgelastet, was die Ziele nicht zeigen.
review-capacity-unread = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, aber nichts liest aus **{ $part }**, sodass die Nachrichten dort nie verarbeitet werden.
review-capacity-losing = Der Entwurf erfüllt seine Ziele bis **{ $load } Anfragen pro Sekunde**, aber oberhalb von etwa **{ $sustained } Anfragen pro Sekunde** schlägt mehr Arbeit für **{ $part }** fehl, was die Ziele nicht zeigen.
review-lost-messages = Bei der heutigen Last und ohne Ausfall werden **{ $share } der Nachrichten für { $part }** { $fate ->
        [dead-lettered] an eine Dead-Letter-Queue gesendet
        [dropped] verworfen
        [skipped] übersprungen
       *[both] an eine Dead-Letter-Queue gesendet oder verworfen
    }.
review-lost-calls = Bei der heutigen Last und ohne Ausfall schlagen **{ $share } der Aufrufe von { $part }** fehl. Die Ziele zählen keine Aufrufe, die optional sind oder im Hintergrund laufen.
review-partly-undecided = Die Läufe haben **zu wenige Anfragen**, um { $count ->
        [one] ein Ziel
       *[other] { $count } Ziele
    } zu beurteilen ({ $objectives }). Die Ergebnisse gelten deshalb nur für die übrigen.
review-capacity-unlimited = Der Entwurf erfüllt seine Ziele bis **mindestens { $load } Anfragen pro Sekunde**. Die doppelte Last ist für die Simulation zu groß.
review-capacity-unsettled = Die tatsächliche Grenze kann niedriger sein, weil die langfristige Trefferquote von { $part } nur grob geschätzt ist.
review-capacity-summary = Die höchste geprüfte Last, bei der { $count ->
    [one] der Entwurf die Ziele erfüllt
   *[other] alle { $count } Seeds die Ziele erfüllen
}, beträgt { $load } Anfragen pro Sekunde.
review-capacity-summary-none = Für keine geprüfte Last ließ sich zeigen, dass sie die Ziele mit jedem Seed erfüllt.
review-capacity-violation = Ein Lauf mit { $load } Anfragen pro Sekunde zeigt, woran es scheitert. { $why }
review-capacity-peak = Die Lastspitzen des Entwurfs erreichen { $load } Anfragen pro Sekunde und damit mehr, als er dauerhaft bewältigt.
review-capacity-p99-falls = Die p99-Latenz zählt nur erfolgreiche Anfragen und kann daher bei Lasten sinken, bei denen Anfragen fehlschlagen.
review-capacity-all-users = Latenz, Goodput und Fehler schließen die Nutzer ein, für die kein Ziel gilt.
review-p99 = p99-Latenz
review-p99-unit = der erfolgreichen Anfragen, in ms
review-goodput = Goodput
review-goodput-unit = erfolgreiche Anfragen pro Sekunde
review-offered-load = Angebotene Last, Anfragen pro Sekunde
review-chart-today = Heute: { $load }
review-chart-highest = Höchste Last: { $load }
review-chart-objective = Ziel: { $name }
review-spread = Jeder Wert ist der Median über die Seeds, mit ihrer Spannweite.
review-load = Last
review-errors = Fehler
review-objectives = Ziele
review-objective-seeds = { $objective } (in { $count })
review-seeds-violated = { $all ->
    [one] Verfehlt
   *[other] Verfehlt mit { $count } von { $all } Seeds
}: { $objectives }
review-seeds-met = Erfüllt
review-seeds-undecided = Zu wenige Anfragen für ein Urteil: { $objectives }
review-endpoints = Ergebnisse je Endpunkt
review-endpoints-summary = Jeder Wert ist der Median über die Seeds, bei der heutigen Last und bei der höchsten Last, die die Ziele erfüllt. Latenzen zählen nur erfolgreiche Anfragen.
review-endpoint = Endpunkt
review-total-load = Gesamtlast
review-p50 = p50-Latenz
review-saturation = Welche Komponente zuerst ausgelastet ist
review-saturation-summary = Diese Schätzungen nehmen an, dass die Last jeder Komponente proportional zum Verkehr wächst. Eine Festplatte zählt nur, wenn sich die Schreibzugriffe dort schon stauen.
review-part = Komponente
review-load-today = Last heute
review-saturates-at = Ausgelastet bei
review-saturated = Schon ausgelastet
review-pool = Pool: { $part } → { $store }
review-rate-limit = Rate-Limit: { $part }

review-sizing = Dimensionierung
review-sizing-goal = Die Instanzen für { $load } Anfragen pro Sekunde, mit höchstens { $share } Last je Dienst, auch wenn eine ausfällt.
review-sizing-pending = Die Größen sind noch nicht bekannt.
review-sizing-no-services = Der Entwurf hat keine Dienste, die sich dimensionieren lassen.
review-sizing-failed = Die Prüfung konnte für diese Last keine Größen bestätigen. { $why }
review-sizing-takeover-failed = Es wurden aber keine Größen gefunden, mit denen die Region von { $part } diese Last übernehmen kann. { $why }
review-sizing-side-effects = Bei der heutigen Last verletzen die Größen mit Reserve allerdings { $count ->
        [one] eine Garantie
       *[other] { $count } Garantien
    }: { $findings }.
review-sizing-too-busy = Ein Dienst blieb über der maximalen Auslastung.
review-sizing-result = Bei den Größen ohne Reserve liegt p99 bei **{ $latency }** und die Fehlerquote bei **{ $errors }**.
review-sizing-flags = Zum Übernehmen dieser Größen: { $flags }
review-sizing-flags-minimum = Zum Übernehmen der Größen ohne Reserve: { $flags }
review-with-spare = Mit Reserve
review-without-spare = Ohne Reserve
review-load-without-spare = Last ohne Reserve
review-size-change = **{ $count }** { $count ->
    [one] Instanz
   *[other] Instanzen
}, { $direction ->
    [more] { $difference } mehr als jetzt
    [fewer] { $difference } weniger als jetzt
   *[other] wie jetzt
}
review-size-usage = { $busy } von { $total } { $resource ->
    [cpu] Kernen
    [connections] Verbindungen
   *[other] Workern
} belegt, { $share } Last
review-size-standby = Die Größe bleibt, weil im Normalbetrieb kein Verkehr ankommt.
review-size-takeover = Das ist die Last nach einem Failover in diese Region.
review-size-named = Der Entwurf nennt diese Instanzen beim Namen.
review-size-grown = Ein Lauf mit weniger Instanzen verfehlte ein Ziel oder baute einen Rückstau auf.
review-instances = Instanzen
review-instances-and-nodes = { $instances } (alle Knoten: { $nodes })

review-failures = Einzelne Ausfälle
review-failures-summary = Jeder Ausfall tritt bei der heutigen Last ein und wird nach { $fault } s behoben. Der Lauf geht danach bis zu { $recovery } s weiter.
review-failures-footnote = Die Ziele werden jede Sekunde geprüft, und „+“ bedeutet, dass sie am Ende des Laufs noch verfehlt waren. Hat eine Komponente einen Leader oder Primary, fällt dieser aus. Eine Verlangsamung trifft alle Instanzen. Jeder Lauf wird auch auf verletzte Garantien geprüft, etwa auf verlorene Writes. { $count ->
    [one] Jeder Ausfall läuft mit einem Seed.
   *[other] Jeder Ausfall läuft mit { $count } Seeds, und der schlechteste zählt.
}
review-failures-pending = Bisher wurde kein einzelner Ausfall geprüft.
review-failures-not-run = Einzelne Ausfälle wurden nicht geprüft, weil die Ziele schon ohne Ausfall verfehlt werden.
review-failures-still-scaling = Einzelne Ausfälle wurden nicht geprüft, weil die Instanzen, die das Autoscaling nach der Aufwärmphase bereitstellt, die Ziele schon ohne Ausfall verfehlen.
review-failures-too-large = Einzelne Ausfälle wurden nicht geprüft, weil ihre Läufe bei dieser Last zu groß wären.
review-failures-so-far = Einzelne Ausfälle, die bisher die Ziele verletzen: **{ $count } von { $all }**.
review-failures-held = Die Ziele werden bei **{ $held } von { $all } einzelnen Ausfällen** erfüllt.
review-failures-inconclusive = Die Ziele werden bei **{ $held } von { $all } einzelnen Ausfällen** erfüllt, und der Rest ist unklar.
review-failures-lingering = In { $count } der simulierten Fälle scheitern weiter Aufrufe oder es bleibt ein Rückstau, was die Ziele nicht zeigen.
review-failures-operator = In { $count } der simulierten Fälle muss ein Operator { $part } reparieren.
review-failures-guarantees = In { $count } der simulierten Fälle wird eine Garantie verletzt { $count ->
        [one] ({ $example })
       *[other] (Beispiel: { $example })
    }.
review-failures-warnings = In { $count } der simulierten Fälle entsteht ein Schaden, den kein Ziel misst{ $count ->
        [one] :
       *[other] , zum Beispiel:
    } { $example }.
review-failures-failback = In { $count } der simulierten Fälle endet der Lauf zu früh, um die Rückkehr des Traffics in seine Region zu prüfen.
review-failures-recovered = **{ $count } von { $all } einzelnen Ausfällen** { $count ->
    [one] verletzt
   *[other] verletzen
} die Ziele bis zu **{ $longest } s** lang, bevor der Entwurf sie wieder erfüllt.
review-failures-stuck = **{ $count } von { $all } einzelnen Ausfällen** { $count ->
    [one] verletzt
   *[other] verletzen
} die Ziele, und nach **{ $stuck }** davon erholt sich der Entwurf nicht innerhalb von { $seconds } s{ $cause ->
    [retries] , weil Wiederholungen { $part } weiter überlasten.
    [overload] , und { $part } ist dann noch überlastet.
   *[other] .
}
review-killed = Eine Instanz beendet
review-power-cut = Stromausfall, eine Instanz
review-slow = Fünfmal langsamer
review-all-down = Alle Instanzen ausgefallen
review-whole-system = Ganzes System
review-failure = Ausfall
review-zone-lost = Zonenausfall
    .description = In der Zone { $zone } fällt der Strom aus.
review-cold-cache = Kalter Cache
    .description = { $part } verliert alle Einträge auf einmal.
review-spike = Kurze Spitze
    .description = Die Last verdoppelt sich für { $seconds } s auf { $load } Anfragen pro Sekunde.
review-peak = Lastspitze
    .description = Die Spitze der Nutzer bringt bis zu { $seconds } s lang { $load } Anfragen pro Sekunde.
review-allowed = { $finding }, was die Einstellungen dieser Komponente zulassen
review-failed-messages = { $count } { $count ->
        [one] Nachricht für { $part } wurde
       *[other] Nachrichten für { $part } wurden
    } { $fate ->
        [dead-lettered] an eine Dead-Letter-Queue gesendet
        [dropped] verworfen
        [skipped] übersprungen
       *[both] an eine Dead-Letter-Queue gesendet oder verworfen
    } ({ $share }, gegenüber { $usual } ohne Ausfall).
review-with-warnings = { $result }; { $count } { $count ->
        [one] Warnung
       *[other] Warnungen
    }
review-held = Erfüllt
    .guarantees = { $count } { $count ->
        [one] Garantie
       *[other] Garantien
    } verletzt
review-violated = { $seconds } s verfehlt
    .guarantees = { $seconds } s verfehlt; { $count } { $count ->
        [one] Garantie
       *[other] Garantien
    } verletzt
review-still-violated = { $seconds } s+ verfehlt
    .guarantees = { $seconds } s+ verfehlt; { $count } { $count ->
        [one] Garantie
       *[other] Garantien
    } verletzt
review-inconclusive = Unklar
    .guarantees = Unklar; { $count } { $count ->
        [one] Garantie
       *[other] Garantien
    } verletzt
review-same-as-killed = Wie beendet
review-not-run = Nicht geprüft
review-pending = Ausstehend
review-failed-share = { $share } gescheitert
review-failed-note = Der Anteil gescheiterter Anfragen gilt für die Sekunden, in denen ein Ziel verfehlt wurde, sonst für den ganzen Lauf.
review-failure-endpoints = Ausfälle je Endpunkt
review-failure-endpoints-summary = In diesen Läufen scheiterten Anfragen oder waren zu langsam. Die p99-Latenz gilt für die erfolgreichen Anfragen eines Endpunkts im ganzen Lauf.
review-endpoint-impact = { $share } gescheitert, p99 { $latency }
review-explanations = Ausführliche Gründe
review-recovered = Nach der Reparatur erholt
review-recovered-yes = Ja
review-recovered-no = Nein
review-recovered-not-needed = Nicht nötig
review-recovered-calls = Aufrufe scheitern weiter
    .description = Am Ende des Laufs scheiterten noch { $share } der Aufrufe an { $part }.
review-recovered-backlog = Rückstau bleibt
    .description = Am Ende des Laufs hatte { $part } noch einen Rückstau.
review-recovered-failback = Noch kein Failback
    .description = In den letzten Sekunden des Laufs galt { $part } noch als ausgefallen, daher ist die Rückkehr des Traffics ungeprüft.
review-recovered-operator = Braucht einen Operator
    .description = Nach der Reparatur muss ein Operator eingreifen. { $remedy }
review-prevent-fencing = Mit Fencing durch Follower würde einer der beiden Primaries von selbst zurücktreten.
review-why = Warum
review-why-featured = Warum, für das hervorgehobene Ergebnis
review-why-held = Im ganzen Lauf lag p99 bei { $latency } und die Fehlerquote bei { $errors }.
review-why-covered = Für { $part } wurden die Ziele erfüllt.
review-all-users = Diese Werte schließen die Nutzer ein, für die kein Ziel gilt.
review-why-optional = Anfragen gelingen auch ohne { $part }, aber { $count } { $count ->
    [one] Aufruf dorthin scheiterte
   *[other] Aufrufe dorthin scheiterten
}.
review-why-side-effect = Die Nutzer bekamen ihre Antworten, aber { $count } { $count ->
    [one] Aufruf an { $part } scheiterte
   *[other] Aufrufe an { $part } scheiterten
}.
review-why-backlog = Anfragen gelingen, aber der Rückstau in { $part } erreicht { $count }.
review-why-lag = Der Lag erreicht { $value } und verletzt damit „{ $name }“.
review-why-lag-limit = Der Lag erreicht { $value } (Limit { $limit }).
review-why-lag-outage = Ohne { $part } erreicht der Lag { $value } (Limit { $limit }).
review-why-inconclusive = Der Lauf hat zu wenige Anfragen oder liegt zu nah an einem Ziel, um Zufall auszuschließen.
    .short = Das Ergebnis kann Zufall sein.
review-why-one-instance = { $part } hat nur eine Instanz.
review-why-one-zone = { $part } hat keine Instanz außerhalb dieser Zone.
    .short = Keine andere Zone hat eine Instanz von { $part }.
review-why-no-failover = { $part } hat kein automatisches Failover und daher bis zur Reparatur keinen Primary.
    .short = In { $part } gibt es kein automatisches Failover.
review-why-round-robin = Aufrufer nutzen die Instanzen von { $part } reihum und ohne Health Checks, daher erhält die ausgefallene weiter ihren Anteil der Aufrufe.
    .short = Aufrufer nutzen weiter die ausgefallene Instanz.
review-why-round-robin-retries = Aufrufer nutzen die Instanzen von { $part } reihum und ohne Health Checks, daher kann auch eine Wiederholung die ausgefallene treffen.
    .short = Auch Wiederholungen treffen die ausgefallene Instanz.
review-why-region-instances = Ein globaler Balancer entfernt nur ganze Regionen, und { $part } hat keinen eigenen Load Balancer, daher erhält die ausgefallene Instanz weiter ihren Anteil der Anfragen.
    .short = { $part } hat keinen eigenen Load Balancer.
review-why-steering = Clients wechseln erst nach einem gescheiterten Aufruf zu einem anderen Knoten von { $part } und versuchen später wieder den ersten.
    .short = Clients wechseln den Knoten erst nach einem Fehler.
review-why-timeout = Eine Maschine ohne Strom antwortet nicht, daher scheitern Aufrufe an sie erst nach ihrem Timeout von { $seconds } s.
    .short = Aufrufe warten auf ihren Timeout von { $seconds } s.
review-why-failover = Eine andere Instanz von { $part } übernahm vor der Reparatur.
review-why-survivors = Der Rest von { $part } ist voll ausgelastet.
review-why-saturated = Solange der Cache ausfällt, ist { $resource ->
    [connections] ein Verbindungspool von { $part }
   *[other] { $part }
} voll ausgelastet.
review-why-rate-limit = Die umgeleiteten Aufrufe erreichen ein Rate-Limit von { $part }.
review-why-health-checks = Die Health Checks von { $part } brauchen bis zu { $seconds } s, um eine ausgefallene Instanz zu entfernen.
    .short = Die Health Checks von { $part } brauchen bis zu { $seconds } s.
review-why-region-checks = Die Health Checks von { $part } brauchen bis zu { $seconds } s, um den Verkehr in eine andere Region zu lenken.
    .short = Die Health Checks von { $part } brauchen bis zu { $seconds } s.
review-why-no-health-checks = { $part } hat keine aktiven Health Checks, daher gehen weiter Anfragen an die ausgefallene Instanz.
    .short = { $part } hat keine aktiven Health Checks.
review-why-endpoints = Endpunkte, die { $part } brauchen: { $names }.
review-why-unknown = Die Diagnose weist auf keine einzelne Komponente hin.
review-why-cause = { $kind ->
    [single] { $part } ist ein Single Point of Failure.
    [needed] Manche Anfragen gelingen ohne { $part } nicht.
    [down] Die Ursache ist der Ausfall von { $part }.
    [instance] Eine Instanz von { $part } ist ausgefallen.
    [failover] { $part } fällt aus, bis eine andere Instanz übernimmt.
    [slow] { $part } ist zu langsam.
    [overload] { $part } ist überlastet.
    [retries] { $part } ist überlastet, und Aufrufe werden wiederholt.
    [limit] Aufrufe erreichen ein Limit von { $part }.
    [timeouts] Aufrufe an { $part } laufen in den Timeout.
    [errors] Aufrufe an { $part } scheitern.
   *[other] Die Diagnose weist auf { $part } hin.
}
review-why-invalidation = Scheitert eine Invalidierung in { $part }, scheitert die ganze Anfrage.
    .short = Mit der Invalidierung in { $part } scheitert die Anfrage.
review-why-marker = Lässt sich ein Marker in { $part } nicht setzen, scheitert die ganze Anfrage.
    .short = Mit dem Marker in { $part } scheitert die Anfrage.
review-why-retries = Wiederholungen halten { $part } überlastet.
review-replay-held = Mit { $count ->
        [one] dieser Änderung
       *[other] diesen Änderungen
    } erfüllt derselbe Lauf die Ziele: { $changes }.
review-replay-recovered = Mit { $count ->
        [one] dieser Änderung
       *[other] diesen Änderungen
    } verfehlt derselbe Lauf die Ziele nur { $seconds } s lang: { $changes }.
review-side-effects = Das verletzt allerdings auch { $count ->
        [one] eine Garantie
       *[other] { $count } Garantien
    }: { $findings }.
review-change-replicas = { $value } Instanzen von { $part }
review-change-balancer = ein Load Balancer mit schnellen Health Checks vor { $part }
review-change-fast-checks = schnelle Health Checks in { $part }
review-change-failover = automatisches Failover in { $part }
review-change-fencing = Fencing in { $part }
review-change-spared = kein Stromausfall für { $part }
review-change-optional = on_failure auf „continue“ für Aufrufe an { $part }
review-change-timeout = ein Timeout von { $value } ms für Aufrufe an { $part }
review-change-retry = eine Wiederholung für Aufrufe an { $part }
review-change-no-retries = keine Wiederholungen
review-violated-guarantee = Verletzung oder Warnung
review-found-charged-once = { $count } { $count ->
        [one] Bestellung wird
       *[other] Bestellungen werden
    } mehrfach abgebucht
review-found-paid-shipped = { $count } { $count ->
        [one] bezahlte Bestellung wird
       *[other] bezahlte Bestellungen werden
    } nicht rechtzeitig versandt oder erstattet
review-found-fresh-cache = { $count } { $count ->
        [one] Lesezugriff liefert
       *[other] Lesezugriffe liefern
    } einen veralteten Wert, der nie abläuft
review-found-acknowledged-kept = { $count } { $count ->
        [one] erfolgreiche Anfrage verliert ihren Write
       *[other] erfolgreiche Anfragen verlieren ihre Writes
    }
review-found-exactly-once-end-to-end = { $count } { $count ->
        [one] Datensatz ist ein Duplikat oder fehlt
       *[other] Datensätze sind Duplikate oder fehlen
    }

review-assumptions = Annahmen
review-measured = Aus Traces gemessen
review-typed = Im Entwurf festgelegt
review-defaults = Standardwerte und Schätzungen
review-guessed = Geschätzt
review-values = Werte
review-traffic = Verkehrsmix
review-latency = Netzwerklatenz, eine Richtung
review-zone-latency = Latenz zwischen Zonen, eine Richtung
review-link-latency = Latenz einzelner Verbindungen, eine Richtung
review-product = Produkt
review-sampling = Sampling der Traces, das die Last bestimmt
review-one-in = 1 von { $number }
review-arrivals = Ankünfte
review-poisson = Poisson-Prozess
review-mean = im Mittel { $time }
review-step = { $connection }, Schritt { $step }
review-unlimited = unbegrenzt
review-on = an
review-off = aus
review-note-traces = Die gemessenen Werte stammen aus { $count } aufgezeichneten { $count ->
    [one] Anfrage
   *[other] Anfragen
}.
review-note-match = Beim Import wichen p50 und p99 bei { $matched } von { $all } { $all ->
    [one] Endpunkt
   *[other] Endpunkten
} um höchstens { $share } von den Traces ab.
review-note-objectives = Der Entwurf hat keine Ziele, daher gelten diese Standardwerte: { $objectives }.
review-note-error-objective = Der Entwurf hat kein Ziel für Fehler, daher gilt zusätzlich dieser Standardwert: { $objectives }.
review-note-caches = Caches starten im geschätzten stationären Zustand der jeweiligen Last.
review-note-length = Ein Lauf bei der heutigen Last wird nach { $start } s Aufwärmphase { $seconds } s lang gemessen, sodass langsamere Effekte nicht sichtbar werden.
review-note-faults = Die eigenen Fehler und Aktionen des Entwurfs entfallen.
review-note-peaks = Die heutige Last ist die Rate außerhalb der Spitzen, und eine Spitze wird als einzelner Ausfall geprüft.
review-note-autoscaling = Kapazität und Auslastung setzen voraus, dass Dienste mit Autoscaling ihre maximale Größe haben. Ausfälle beginnen nach { $scaling } s Autoscaling.
review-note-pods = Auf Kubernetes zählt die Dimensionierung Pods, und die Ausfälle eines Dienstes treffen seine Worker-Knoten.
review-note-named-instances = Die Dimensionierung behält die Instanzen, die Zonen, Verbindungen oder Fehler namentlich nennen.
review-note-zones = Der Entwurf hat keine Zonen, daher wird kein Zonenausfall geprüft.
