## Importing traces: the summary

traces-title = Entwurf aus Traces
traces-users = Nutzer
traces-list = { $first } und { $last }
traces-long-list = { $first } und { $count } weitere
traces-figure-services = { $count ->
    [one] Dienst
   *[other] Dienste
}
traces-figure-endpoints = { $count ->
    [one] Endpunkt
   *[other] Endpunkte
}
traces-figure-requests = { $count ->
    [one] Anfrage
   *[other] Anfragen
}
traces-figure-seconds = Sekunden
traces-figure-minutes = Minuten
traces-figure-hours = Stunden
traces-figure-skipped = { $count ->
    [one] Trace übersprungen
   *[other] Traces übersprungen
}
traces-other-parts = { $count ->
    [0] und keine weiteren Komponenten
    [one] und 1 weitere Komponente
   *[other] und { $count } weitere Komponenten
}
traces-entries = { $count ->
    [one] 1 erhält Nutzeranfragen
   *[other] { $count } erhalten Nutzeranfragen
}
traces-spans = { $count ->
    [one] aus 1 Span
   *[other] aus { $count } Spans
}
traces-period = { $start } bis { $end } UTC

## What was skipped

traces-skip-missing-parent = { $count ->
    [one] 1 Trace wurde übersprungen, weil ein Eltern-Span fehlt.
   *[other] { $count } Traces wurden übersprungen, weil ein Eltern-Span fehlt.
}
    .short = { $count } ohne Eltern-Span
traces-skip-missing-time = { $count ->
    [one] 1 Trace wurde übersprungen, weil dem Root-Span die Start- oder Endzeit fehlt.
   *[other] { $count } Traces wurden übersprungen, weil dem Root-Span die Start- oder Endzeit fehlt.
}
    .short = { $count } ohne Start- oder Endzeit
traces-skip-too-deep = { $count ->
    [one] 1 Trace wurde übersprungen, weil die Spans einen Zyklus bilden oder zu tief verschachtelt sind.
   *[other] { $count } Traces wurden übersprungen, weil die Spans einen Zyklus bilden oder zu tief verschachtelt sind.
}
    .short = { $count } zu tief verschachtelt
traces-skip-no-request = { $count ->
    [one] 1 Trace wurde übersprungen, weil er ein Datenbank-, Cache- oder Broker-Befehl ohne Anfrage ist.
   *[other] { $count } Traces wurden übersprungen, weil sie Datenbank-, Cache- oder Broker-Befehle ohne Anfrage sind.
}
    .short = { $count } ohne Anfrage
traces-skip-health-check = { $count ->
    [one] 1 Trace wurde übersprungen, weil er ein Health Check und keine Nutzeranfrage ist.
   *[other] { $count } Traces wurden übersprungen, weil sie Health Checks und keine Nutzeranfragen sind.
}
    .short = { $count } von Health Checks
traces-skip-scrape = { $count ->
    [one] 1 Trace wurde übersprungen, weil er ein Abruf von Metriken und keine Nutzeranfrage ist.
   *[other] { $count } Traces wurden übersprungen, weil sie Abrufe von Metriken und keine Nutzeranfragen sind.
}
    .short = { $count } vom Abruf der Metriken
traces-skip-rare-parts = { $count ->
    [one] 1 selten genutzte Komponente passte nicht in den Entwurf.
   *[other] { $count } selten genutzte Komponenten passten nicht in den Entwurf.
}

## What was repaired

traces-repair-truncated = { $count ->
    [one] 1 Datei oder Zeile bricht ab. Ihre vollständigen Spans wurden verwendet.
   *[other] { $count } Dateien oder Zeilen brechen ab. Ihre vollständigen Spans wurden verwendet.
}
traces-repair-unreadable = { $count ->
    [one] 1 Eintrag wurde ignoriert, weil er kein gültiger Span ist.
   *[other] { $count } Einträge wurden ignoriert, weil sie keine gültigen Spans sind.
}
traces-repair-duplicate = { $count ->
    [one] 1 doppelter Span wurde ignoriert.
   *[other] { $count } doppelte Spans wurden ignoriert.
}
traces-repair-shared-id = { $count ->
    [one] 1 Server-Span hat die ID eines Client-Spans und gilt als dessen Kind.
   *[other] { $count } Server-Spans haben die ID eines Client-Spans und gelten als dessen Kind.
}
traces-repair-untraced-caller = { $count ->
    [one] 1 Span hat einen Aufrufer ohne Tracing und gilt als Nutzeranfrage.
   *[other] { $count } Spans haben Aufrufer ohne Tracing und gelten als Nutzeranfragen.
}
traces-repair-missing-time = { $count ->
    [one] 1 Span hat keine Start- oder Endzeit, daher zählen nur seine Kinder.
   *[other] { $count } Spans haben keine Start- oder Endzeit, daher zählen nur ihre Kinder.
}
traces-repair-clock-skew = { $count ->
    [one] Bei 1 Server-Span weicht die Uhr ab, daher zählt nur seine Dauer.
   *[other] Bei { $count } Server-Spans weicht die Uhr ab, daher zählt nur ihre Dauer.
}
traces-repair-follow-up = { $count ->
    [one] 1 Server-Span begann wie bei einer Weiterleitung nach dem Ende des Eltern-Spans und gilt als Nutzeranfrage.
   *[other] { $count } Server-Spans begannen wie bei einer Weiterleitung nach dem Ende des Eltern-Spans und gelten als Nutzeranfragen.
}
traces-repair-missing-server-span = { $count ->
    [one] 1 Aufruf hat keinen Server-Span und wurde über die Adresse einem Dienst zugeordnet.
   *[other] { $count } Aufrufe haben keinen Server-Span und wurden über die Adresse einem Dienst zugeordnet.
}
traces-repair-several-roots = { $count ->
    [one] 1 Trace hat mehrere Root-Spans, die jeweils als Nutzeranfrage zählen. Möglicherweise hat ein Dienst die ID des Eltern-Spans verloren.
   *[other] { $count } Traces haben mehrere Root-Spans, die jeweils als Nutzeranfrage zählen. Möglicherweise hat ein Dienst die IDs der Eltern-Spans verloren.
}
traces-repair-retry = { $count ->
    [one] 1 Aufruf folgt auf einen fehlgeschlagenen und gilt als Wiederholung.
   *[other] { $count } Aufrufe folgen auf fehlgeschlagene und gelten als Wiederholungen.
}
traces-repair-cleanup = { $count ->
    [one] 1 Commit, Rollback oder Reset der Verbindung zählt zur vorangehenden Abfrage.
   *[other] { $count } Commits, Rollbacks oder Resets der Verbindung zählen zur jeweils vorangehenden Abfrage.
}
traces-repair-partial-trace = { $count ->
    [one] 1 fehlerhafter Trace wurde verwendet, weil es für seinen Endpunkt keinen vollständigen gibt. Die Zeit verlorener Aufrufe zählt als Arbeit.
   *[other] { $count } fehlerhafte Traces wurden verwendet, weil es für ihre Endpunkte keine vollständigen gibt. Die Zeit verlorener Aufrufe zählt als Arbeit.
}

## Assumptions

traces-assumed-objectives = Der Entwurf beginnt mit den Zielen { $objectives }. Die Latenzgrenze ist etwa das Doppelte des gemessenen p99. Ersetze sie durch deine eigenen Ziele.
traces-assumed-balancer = HAProxy ist eine Vermutung und kommt in den Traces nicht vor. Es wurde ergänzt, um die Anfragen auf die Instanzen von { $parts } zu verteilen.
traces-assumed-cpu = Das CPU-Limit von { $parts } ist großzügig geschätzt, daher erhöhen mehr Worker die Kapazität, bis alle Kerne ausgelastet sind. Gib die echte Zahl der Kerne an, wenn die Arbeit CPU-lastig ist.

## Caveats

traces-caveat-under-load = Anfragen an { $parts } waren unter Last langsamer, daher enthält die gemessene Arbeit wohl Wartezeit. Verwende Traces aus einer ruhigeren Zeit.
traces-caveat-few-samples = { $count ->
    [one] { $parts } hat weniger als 100 Anfragen bearbeitet, zu wenige für ein p99.
   *[other] { $parts } haben je weniger als 100 Anfragen bearbeitet, zu wenige für ein p99.
}
traces-caveat-errors = Mehr als 1 % der Anfragen an { $parts } schlugen fehl. Der Entwurf bildet nur Timeouts und Überlast nach.
traces-caveat-split-cycle = { $count ->
    [one] Ein Entwurf darf keine Zyklen haben, daher ist { $parts } eine Kopie einer anderen Komponente mit eigenen Ressourcen.
   *[other] Ein Entwurf darf keine Zyklen haben, daher sind { $parts } Kopien anderer Komponenten mit eigenen Ressourcen.
}
traces-caveat-split-consumer = { $count ->
    [one] Der Consumer { $parts } wurde vom Rest seines Dienstes getrennt und hat eigene Worker.
   *[other] Die Consumer { $parts } wurden vom Rest ihrer Dienste getrennt und haben eigene Worker.
}
traces-caveat-untraced-producer = Kein Trace zeigt den Producer der Nachrichten für { $parts }, daher senden die Nutzer sie direkt.
traces-caveat-substitute-product = Für { $parts } passt kein Modell, daher verwendet der Entwurf ein ähnliches Produkt.
traces-caveat-merged-endpoints = Die seltensten Endpunkte wurden zusammengefasst, um die Obergrenze einzuhalten. Das betrifft { $parts }.
traces-caveat-merged-steps = Ähnliche Aufrufe wurden zusammengefasst, um die Obergrenze für Schritte einzuhalten. Das betrifft { $parts }.
traces-caveat-omitted-calls = Einige Aufrufe passten nicht in den Entwurf, daher zählt ihre Zeit als Arbeit des Aufrufers. Das betrifft { $parts }.
traces-caveat-exclusive-steps = Einige Schritte liefen nie für dieselbe Anfrage, aber der Entwurf wählt sie unabhängig voneinander. Das betrifft { $parts }.
traces-caveat-no-look-aside = Einige Cache-Befehle folgen keinem Look-aside-Muster, daher lösen ihre Misses im Entwurf keine weiteren Aufrufe aus. Das betrifft { $parts }.
traces-caveat-guessed-ids = Einige Wörter in den Pfaden von { $parts } könnten IDs oder Namen sein. Sie wurden ersetzt, und Pfade, die sich nur darin unterscheiden, wurden zusammengefasst. Zeichne http.route auf, um sie zu behalten.
traces-caveat-calls-in-failed-requests = Einige Aufrufe von { $parts } kamen nur in fehlgeschlagenen Anfragen vor und fehlen daher im Entwurf.
traces-caveat-guessed-operations = Einige Datenbank- oder Cache-Befehle von { $parts } sind unbekannt und gelten im Entwurf als Lesezugriffe. Falls sie schreiben, müssen diese Schritte geändert werden.
traces-caveat-capped = Instanzen, Rate oder Wiederholungen wurden auf die Obergrenzen eines Entwurfs gesenkt. Das betrifft { $parts }.

## Questions

traces-ask-sampling = Trace-Sampling
    .help = Die Zahl der echten Anfragen pro aufgezeichneter Anfrage.
traces-ask-rate = Anfragen pro Sekunde
    .help = Die Rate in den Traces, multipliziert mit dem Sampling.
traces-ask-nodes = Instanzen
    .help = Traces zeigen nur die Instanzen, die ihre ID angeben.
traces-ask-workers = Worker
    .help = Worker gelten pro Instanz und sind so geschätzt, dass die Auslastung unter 50 % bleibt.
traces-ask-cpu = CPU-Kerne
    .help = Traces unterscheiden Rechnen nicht von Warten, daher wird großzügig geschätzt: vier Kerne pro Worker, mindestens aber 64.
traces-ask-cores = Datenbank-Kerne
    .help = Kerne gelten pro Server und sind so geschätzt, dass die Auslastung unter 50 % bleibt.
traces-ask-queue-limit = Warteschlangenlimit
    .help = So viele Anfragen können pro Instanz warten. 0 heißt unbegrenzt.
traces-ask-pool-size = Größe des Verbindungspools
    .help = Die Verbindungen jeder Instanz zu jeder Datenbank. 0 heißt unbegrenzt.
traces-ask-partitions = Partitionen
    .help = Die Schätzung reicht, damit die Consumer nachkommen.
traces-ask-timeout = Timeout
    .help = Ein Timeout gilt für Aufrufe an die Komponente und wird auf mindestens das Doppelte ihres p99 geschätzt.
traces-ask-retries = Wiederholungen
    .help = Die Wiederholungen eines fehlgeschlagenen Aufrufs an die Komponente. Traces zeigen sie nur nach Fehlern.
traces-ask-ttl = Lebensdauer (TTL)
    .help = Die Schätzung ergibt die gemessene Trefferquote.
traces-ask-capacity = Cache-Kapazität
    .help = So viele Einträge passen auf jeden Server. Die Schätzung reicht für alle Schlüssel.
traces-ask-keys = Schlüssel
    .help = Die Zahl der verschiedenen Schlüssel, die Nutzer abfragen.
traces-ask-skew = Schiefe der Schlüssel
    .help = Der Zipf-Exponent der Zugriffe. Bei 0 sind alle Schlüssel gleich gefragt.
traces-accepts-count = Gib eine ganze Zahl von { $min } bis { $max } ein.
traces-accepts-number = Gib eine Zahl von { $min } bis { $max } ein.
traces-accepts-duration = Gib eine Dauer von { $min } bis { $max } ein, etwa 250ms.

## Measured and simulated latency

traces-match = { $count ->
    [one] 1 von { $all } Endpunkten stimmt auf { $percent } % genau
   *[other] { $count } von { $all } Endpunkten stimmen auf { $percent } % genau
}
traces-match-single = { $count ->
    [one] Der Endpunkt stimmt auf { $percent } % genau
   *[other] Der Endpunkt weicht um mehr als { $percent } % ab
}
traces-match-low = Das simulierte p99 ist für { $names } zu niedrig.
traces-match-high = Das simulierte p99 ist für { $names } zu hoch.
traces-match-median = Das p50 weicht für { $names } ab.
traces-match-no-calls = Die Simulation hat keinen Aufruf an { $names } abgeschlossen.
traces-advice-none = Das bestätigt keine Schätzwerte, denn sie wirken sich vor allem bei höherer Last aus.
traces-advice-failures = In der Simulation schlagen Anfragen fehl. Prüfe die Last, die Worker und die Timeouts.
traces-advice-rate = Die Simulation läuft mit einer anderen Anfragerate als die Traces.
traces-advice-sparse = Die Simulation hat zu wenige Aufrufe für einen verlässlichen Vergleich abgeschlossen. Gib das Sampling an, falls nur ein Teil der Anfragen aufgezeichnet wurde.
traces-advice-longer = { $count ->
    [one] Das gemessene p99 hängt von einem einzigen Aufruf ab. Versuche es mit einer längeren Trace-Datei.
   *[other] Kein abweichender Endpunkt hat mehr als { $all } Aufrufe in den Traces. Das reicht nicht für ein verlässliches p99. Versuche es mit einer längeren Trace-Datei.
}
traces-advice-answers = Prüfe das Sampling, die Worker und etwaige Cache-Einstellungen.

## Errors

traces-error-too-large = Die Traces sind unkomprimiert größer als { $count } MB. Exportiere einen kürzeren Zeitraum.
traces-error-record = Ein JSON-Wert in der Datei ist für einen Span zu lang oder zu tief verschachtelt.
traces-error-gzip = Die gzip-Datei ist beschädigt.
traces-error-json = Die Datei ist kein JSON in UTF-8. Exportiere die Traces als JSON statt als Protobuf, entpacke zip- oder tar-Archive und speichere die Datei als UTF-8.
traces-error-no-spans = Es wurden keine Spans gefunden. Unterstützt werden OTLP JSON, Jaeger JSON und Zipkin v2.
traces-error-truncated = Die Datei bricht vor dem ersten vollständigen Trace ab. Exportiere sie erneut oder lade sie noch einmal herunter.
traces-error-invalid = Es wurden keine gültigen Spans gefunden. Jeder Span muss gültiges JSON sein und braucht eine Trace-ID, eine Span-ID und einen Dienstnamen.
traces-error-unusable = Kein Trace enthält eine vollständige Anfrage.
traces-error-question = Der Import fragt nicht nach diesem Wert.
traces-error-design = Diese Werte ergeben keinen gültigen Entwurf: { $reason }
