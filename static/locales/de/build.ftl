## The Build page. The ids start with build-, because design- belongs to the system that runs designs.

build-name = Bauen
build-untitled = Unbenannter Entwurf
build-unstarted = Der Lauf hat noch nicht begonnen.
gallery-asks-architecture = Was merken die Nutzer, wenn eine Komponente ausfällt?
build-title = Bau dein eigenes System
build-intro = Füge Komponenten hinzu und verbinde sie. Jede Datenbank, jede Queue und jeder Load Balancer führt das echte Protokoll aus, deshalb spüren die Nutzer jedes Failover.
build-blueprints = Oder beginne mit einer Vorlage
build-new = Neuer Entwurf

## The palette

build-parts = Komponenten
build-about-users = Konstant oder mit Spitzen
build-about-cdn = Edge-Caches
build-about-balancer = HAProxy, NGINX, Envoy
build-about-service = Führt deine Schritte aus
build-about-cache = Look-aside, Redis Cluster
build-about-store = Wähle ein System
build-about-queue = Kafka, RabbitMQ
build-about-api = Zahlung, Versand, E-Mail
build-parts-hint = Klicke auf eine Komponente, um sie hinzuzufügen. Ziehe sie auf eine andere, um sie gleich zu verbinden.

## Editing

build-import = Traces importieren
build-guessed = Geschätzt
build-add-part = Komponente hinzufügen
build-edit = Einstellungen bearbeiten
build-edit-steps = Einstellungen und Schritte bearbeiten
build-add = { $what } hinzufügen
build-added = { $part } wurde hinzugefügt.
build-remove-part = { $part } entfernen
build-removed = { $part } wurde entfernt.
build-connect-from = { $from } mit einer anderen Komponente verbinden
build-connect-pair = { $from } mit { $to } verbinden
build-connected = Verbunden.
build-wiring = Wähle die Komponente, an die { $from } sendet. Mögliche Ziele sind gestrichelt umrandet.
build-cancel = Abbrechen
build-full = Dieser Entwurf hat die Höchstzahl an Komponenten erreicht ({ $count }).
build-now-drops = { $part } verwirft eine Nachricht jetzt nach dem letzten Versuch. Mit 0 als maximaler Zahl der Versuche wird sie stattdessen weiter versucht.
build-outbox-removed = { $part } veröffentlicht nicht mehr über eine Outbox.
build-fallback-removed = { $part } hat einen Fallback verloren.
build-calls-redirected = Die Aufrufe von { $part } an diesen Endpunkt nennen keinen Endpunkt mehr und gehen deshalb an den ersten.
build-also-changed = Dabei wurde auch die Einstellung „{ $setting }“ von { $part } geändert.
build-also-removed-part = Dabei wurde auch { $part } samt Einstellungen entfernt.
build-also-removed-objectives = Dabei { $count ->
    [one] wurde auch 1 Ziel
   *[other] wurden auch { $count } Ziele
} entfernt.
build-also-removed-faults = Dabei { $count ->
    [one] wurde auch 1 Fehler oder Eingriff
   *[other] wurden auch { $count } Fehler oder Eingriffe
} entfernt.
build-also-removed-branches = Dabei { $count ->
    [one] wurde auch 1 Zweig
   *[other] wurden auch { $count } Zweige
} entfernt.
build-also-removed-comparison = Dabei wurde auch der Vergleich entfernt.
build-refused = Diese Änderung ist nicht möglich: { $why }.
build-next-users = Beginne mit den Nutzern, die die Anfragen senden.
build-next-balancer = Füge als Nächstes einen Load Balancer hinzu, der die Anfragen verteilt.
build-next-service = Füge als Nächstes einen Dienst hinzu, der die Anfragen bearbeitet.
build-next-cache = Füge als Nächstes einen Cache hinzu, der wiederholte Reads beantwortet.
build-next-store = Füge als Nächstes eine Datenbank hinzu, die die Daten speichert.
build-next-connect = Verbinde als Nächstes die Komponenten. Du kannst auch das Pluszeichen an einer Karte anklicken oder ziehen.
build-next-explore = Klicke auf eine Komponente, um sie zu bearbeiten oder abstürzen zu lassen, oder auf eine Verbindung, um sie zu trennen.
build-default-latency = Jede Nachricht braucht 5 bis 15 ms. Das ist der Standardwert, wenn ein Entwurf keine Latenz festlegt. In einem Rechenzentrum sind 0,5 ms üblich.
build-use-data-center = 0,5 ms verwenden

## The map

build-diagram = Architekturkarte
build-unconnected = Nicht verbunden
build-load = Last
build-requests = ges./s
build-calls = Aufr./s
build-errors = Fehler
build-hits = { $share } Treffer
build-down = { $count } von { $all } ausgefallen
build-nodes-down = { $count } von { $all } Knoten aus
build-paused = { $count } von { $all } pausiert
build-nodes-paused = { $count } von { $all } Knoten pausiert
build-goodput = { $count ->
    [one] { $count } Erfolg/s
   *[other] { $count } Erfolge/s
}
build-holds-version = Version { $count }
build-holds-stale = Version { $count } (veraltet)
build-holds-refunds = { $count ->
    [one] { $count } Erstattung
   *[other] { $count } Erstattungen
}
build-holds-undone = { $count } rückgängig gemacht
build-holds-locks = { $count ->
    [one] { $count } Schlüssel gesperrt
   *[other] { $count } Schlüssel gesperrt
}
build-holds-outbox = { $count } in der Outbox
build-holds-dead-letters = { $count } in der DLQ
build-holds-dropped = { $count } verworfen
build-no-request-failed = { $cause } Keine Anfrage schlug fehl.
build-badge-queued = { $count } in der Queue
build-badge-charged-twice = { $count } mehrfach abgebucht
build-badge-unshipped = { $count ->
    [one] { $count } nicht versandt
   *[other] { $count } nicht versandt
}
build-badge-stale = { $count ->
    [one] { $count } veralteter Read
   *[other] { $count } veraltete Reads
}
build-badge-lost = { $count ->
    [one] { $count } verlorener Write
   *[other] { $count } verlorene Writes
}
build-legend-call = Aufruf
build-legend-failed = Fehlgeschlagener Aufruf
build-legend-optional = Optionaler Aufruf
build-legend-step = Schritt des Dienstes
build-legend-bottleneck = Engpass
build-legend-fault = Netzwerkstörung
build-figures-key = Jede Karte zeigt Last (oder Anfragen pro Sekunde), p99-Latenz und Fehler der letzten Sekunde.
build-node-busy = { $busy } von { $all } belegt
build-node-keys = { $count } von { $all } Schlüsseln
build-node-stopped = Läuft nicht
build-step-waiting = { $count } wartend
build-total-calls = Aufrufe bisher
build-total-effects = Seiteneffekte, etwa Abbuchungen
build-total-undone = Rückgängig gemachte Seiteneffekte
build-total-hits = Treffer bisher
build-total-misses = Misses bisher
build-sends-to = sendet an { $parts }
build-look-inside = { $part } von innen ansehen
build-part-kept = Bisher keine Garantie verletzt

## The inspector

build-select-hint = Wähle eine Komponente auf der Karte, um ihre Einstellungen, Schritte und Knoten zu sehen.
build-name-label = Name
build-calls-label = Sendet Anfragen an
build-instances = Instanzen
build-none = Keins
build-settings = Einstellungen
build-domains = Zonen und Maschinen
build-guarantees = Garantien
build-leader = Leader
build-whole-part = Alle Knoten
build-crash = Absturz
build-restart = Neustart
build-workers = { $count ->
    [one] Der Worker in diesem Moment
   *[other] Die { $count } Worker in diesem Moment
}
build-workers-busy = { $count } beschäftigt
build-workers-idle = { $count } frei
build-steps = Schritte für jede Anfrage
build-step-action = Aktion
build-step-target = Ziel
build-step-fallback = Ausweichziel für Retries
build-step-dead-letters = Dead-Letter-Queue
    .help = Die Queue, die eine Nachricht nach dem letzten fehlgeschlagenen Versuch erhält. Füge dem Entwurf eine zweite Queue hinzu, um sie hier auszuwählen.
build-step-up = Schritt nach oben verschieben
build-step-down = Schritt nach unten verschieben
build-step-remove = Schritt entfernen
build-step-when = { $when ->
    [read] Reads: { $step }
    [write] Writes: { $step }
    [miss] Bei einem Miss: { $step }
    [marked] Bei markiertem Schlüssel: { $step }
    [error] Nach einem Fehler: { $step }
   *[always] { $step }
}
build-do-read = Aus { $to } lesen
    .name = Lesen
build-do-write = In { $to } schreiben
    .name = Schreiben
build-do-look-aside = Schlüssel in { $to } nachschlagen
    .name = Nachschlagen
build-do-invalidate = Schlüssel in { $to } invalidieren
    .name = Invalidieren
build-do-mark = Marker in { $to } setzen
    .name = Marker setzen
build-do-check-marker = Marker in { $to } prüfen
    .name = Marker prüfen
build-do-call = { $to } aufrufen
    .name = Aufrufen
build-do-publish = An { $to } veröffentlichen
    .name = Veröffentlichen
build-do-consume = Aus { $to } konsumieren
    .name = Konsumieren
build-do-outbox = Mit Outbox-Nachricht in { $to } schreiben
    .name = Mit Outbox schreiben

## The verdict

build-charged-once = Kein Kunde wurde doppelt belastet
build-no-data-lost = Keine bestätigten Writes verloren
build-no-checks = Keine Ziele festgelegt
build-exactly-once-check = Jeder Record wird genau einmal gezählt
build-part-guarantees = Diese Prüfungen gelten Ende zu Ende. Wähle einen Baustein, um seine eigenen Garantien zu sehen.
build-found-charged-twice = { $count } { $count ->
        [one] Bestellung wurde
       *[other] Bestellungen wurden
    } mehrfach abgebucht
build-found-lost = { $count ->
    [one] { $count } bestätigte Anfrage ging verloren
   *[other] { $count } bestätigte Anfragen gingen verloren
}
build-found-unshipped = { $count ->
    [one] { $count } bezahlte Bestellung wurde nie versandt
   *[other] { $count } bezahlte Bestellungen wurden nie versandt
}
build-found-stale = { $count ->
    [one] { $count } Read lieferte einen veralteten Wert
   *[other] { $count } Reads lieferten einen veralteten Wert
}
build-trace-failed = Fehlschlag verfolgen
build-trace-slow = Langsame Anfrage verfolgen
build-trace = Anfrage verfolgen
build-trace-none = Es gibt noch keine solche Anfrage, die sich verfolgen lässt.

## Kubernetes

build-about-cluster = Betreibt einen Dienst in Pods
build-deploy = Auf Kubernetes deployen
build-deploy-consumer = Nur ein Dienst, der Aufrufe annimmt, lässt sich auf Kubernetes deployen.
build-deployed = { $part } läuft jetzt in Pods, und Kubernetes verteilt die Anfragen.
build-deployed-hint = Diese Einstellungen gelten für jeden Pod.
build-cluster-role = Verteilt auf Pods
build-cluster-settings = Replikate, Probes und Rollouts
build-runs-label = Betriebener Dienst
build-worker-nodes = Worker-Knoten
build-pods = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
}

## Stream processing

build-about-processor = Flink, mit Kafka
build-next-input-topic = Füge als Nächstes Kafka hinzu, damit { $job } ein Topic lesen kann.
build-next-output-topic = Füge als Nächstes ein weiteres Kafka für die Ergebnisse von { $job } hinzu.
build-next-consumer = Füge als Nächstes einen Dienst hinzu, der die Ergebnisse von { $job } konsumiert.
build-reads-from = Liest aus
build-writes-to = Schreibt in
build-records = Records/s
build-holds-published = { $count } veröffentlicht
build-holds-reread = { $count } erneut gelesen
build-holds-written = { $count } geschrieben
build-holds-received = { $count } erhalten
build-badge-duplicates = { $count ->
    [one] { $count } Duplikat
   *[other] { $count } Duplikate
}
build-badge-missing = { $count ->
    [one] { $count } fehlt
   *[other] { $count } fehlen
}
build-exactly-once = Kein Record fehlt oder zählt doppelt
build-job-failed = Job fehlgeschlagen
build-undelivered =
    { $count ->
        [one] { $count } Record ist überfällig
       *[other] { $count } Records sind überfällig
    }
build-found-duplicates = { $count ->
    [one] { $count } Record wurde doppelt gezählt
   *[other] { $count } Records wurden doppelt gezählt
}
build-found-missing = { $count ->
    [one] { $count } Record hat den Consumer nie erreicht
   *[other] { $count } Records haben den Consumer nie erreicht
}

## The board of a story or a lesson

mechanism-name = Das Innere der Komponenten
mechanism-scale = 1 Quadrat = { $number }
mechanism-spoken = { $title }: { $shares }.
mechanism-workers = Worker
mechanism-waiting = { $count } { $count ->
    [one] wartet
   *[other] warten
 } auf { $target }
mechanism-working = { $count } beschäftigt
mechanism-idle = { $count } frei
mechanism-processor = Prozessor, letzte Sekunde
mechanism-disk = Festplatte, letzte Sekunde
mechanism-load-busy = { $count } % belegt
mechanism-load-idle = { $count } % frei
mechanism-tokens = Tokens
mechanism-tokens-left = { $count } übrig
mechanism-tokens-used = { $count } verbraucht
mechanism-queue = Warteschlange
mechanism-queued = { $count } { $count ->
    [one] wartet
   *[other] warten
 }
mechanism-calls = Aufrufe, letzte Sekunde
mechanism-lookups = Abfragen, letzte Sekunde
mechanism-hits = { $count } Treffer
mechanism-misses = { $count } ohne Treffer
mechanism-succeeded = { $count } erfolgreich
mechanism-retries = { $count } { $count ->
    [one] Wiederholung
   *[other] Wiederholungen
 } erfolgreich
mechanism-timed-out = { $count } mit Timeout
mechanism-rejected = { $count } abgewiesen
mechanism-failed = { $count } gescheitert
mechanism-failed-retries = { $count } { $count ->
    [one] Wiederholung
   *[other] Wiederholungen
 } gescheitert
mechanism-blocked = { $count } vom Circuit Breaker gestoppt
mechanism-page-views = Seitenaufrufe, letzte Sekunde
mechanism-orders = Bestellungen, letzte Sekunde
mechanism-fast = { $count } innerhalb von { $target }
mechanism-slow = { $count } langsamer
mechanism-queued-now = { $count } noch in der Queue
mechanism-multiplied =
    { $count ->
        [one] Eine gescheiterte Anfrage löste 1 Aufruf aus
       *[other] Eine gescheiterte Anfrage löste { $count } Aufrufe aus
    }
mechanism-first-attempts =
    { $count ->
        [one] { $count } erster Versuch
       *[other] { $count } erste Versuche
    }
mechanism-caller-retries =
    { $count ->
        [one] { $count } Wiederholung des Aufrufers
       *[other] { $count } Wiederholungen des Aufrufers
    }
mechanism-upstream-retries = { $count } durch Wiederholungen einer vorgelagerten Schicht
mechanism-charges = Abbuchungen bisher
mechanism-charged = { $count } ausgeführt, keine doppelt
mechanism-charged-other = { $count } weitere
mechanism-refunded = { $count } erstattet
mechanism-charged-twice = { $count } { $count ->
    [one] Abbuchung zu viel
   *[other] Abbuchungen zu viel
}
mechanism-unshipped = { $count } nie versandt
mechanism-harm = Bisher
mechanism-breaker = { $count ->
    [0] Circuit Breaker zu { $target }: geschlossen, Aufrufe gehen durch
   *[other] Circuit Breaker zu { $target }: offen auf { $count } von { $all }, Aufrufe scheitern sofort
 }

## Endpoints and regions on the map, and the load

build-rate = Rate
build-load-cpu = CPU
build-load-pool = Pool
build-card-instances = { $count ->
    [one] { $count } Instanz
   *[other] { $count } Instanzen
}
build-card-nodes = { $count ->
    [one] { $count } Knoten
   *[other] { $count } Knoten
}
build-endpoint-shares = Endpunkte von { $part } mit ihrem Anteil an den Anfragen
build-more-endpoints = { $count } weitere
build-legend-path = Pfad von { $endpoint } mit den Nummern der Schritte
build-legend-others = Nur von anderen Endpunkten genutzt
build-legend-load = Die Last ist der Anteil der belegten Worker oder Kerne.
build-go-to-part = Zur Komponente
build-overview = Ganze Karte zeigen
build-pill-parallel = Parallel
build-pill-background = Hintergrund
build-pill-when = { $when ->
    [read] Bei Reads
    [write] Bei Writes
    [miss] Bei Miss
    [marked] Falls markiert
   *[error] Bei Fehler
}
build-pill-steps = { $count ->
    [one] { $count } Schritt
   *[other] { $count } Schritte
}
build-pill-endpoints = { $count ->
    [one] { $count } Endpunkt
   *[other] { $count } Endpunkte
}
build-pill-healthy = Verfügbar
build-pill-unhealthy = Ausgefallen
build-review = Prüfen
build-load-chip = Last
build-load-one = { $rate } Anfrage/s
build-load-rate = { $rate } Anfragen/s
build-load-hint = Anfragen pro Sekunde außerhalb von Lastspitzen. Eine Änderung startet den Lauf neu.
mechanism-connections = Verbindungen
