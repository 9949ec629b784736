## The trace of a request

build-follow = Im Raum-Zeit-Diagramm verfolgen
build-follow-hint = Ein Klick auf einen Namen zeigt die Nachrichten der Anfrage im Raum-Zeit-Diagramm.
build-back = Zurück zur Karte
build-request = Anfrage { $number }
build-lane = Antwortzeit
build-lane-top = bis { $time }
build-lane-name = Die Anfrage verfolgen, die der aktuellen Zeit am nächsten liegt
build-lane-hint = Klicke eine Anfrage an, um sie zu verfolgen
build-request-field = Anfrage
build-previous = Vorherige Anfrage
build-next-request = Nächste Anfrage
build-slowest-failures = Langsamste Fehlschläge
build-slowest-successes = Langsamste Erfolge
build-affected = Die neuesten Fälle
build-outcome = { $outcome ->
    [open] Anfrage { $number } wartet nach { $time } noch
    [failed] Anfrage { $number } ist nach { $time } fehlgeschlagen
   *[ok] Anfrage { $number } wurde nach { $time } beantwortet
}
build-started = Sie wurde { $start } nach Beginn des Laufs gesendet.
build-no-error = Für den Nutzer war sie erfolgreich, deshalb zeigt die Fehlerrate das Problem nicht.
build-gives-up = Hier gibt { $part } auf
build-effect-lost = Bestätigt, dann verloren
build-result-later = { $result }, nach { $time }
build-time-queued = In der Queue
build-time-served = In Bearbeitung
build-time-waiting = Wartet auf Antwort
build-time-backoff = Backoff
build-column-served = Bearbeitet
build-in-part = in { $part }
build-retry = Retry { $number }
build-effect-charged = Belastet
build-effect-charged-again = Erneut belastet
build-effect-shipped = Versandt
build-breakdown = So verteilen sich die { $time }
build-spent-queued = { $time } in Queues
build-spent-served = { $time } Bearbeitung
build-spent-waiting = { $time } im Netzwerk oder beim Warten auf Antworten
build-spent-backoff = { $time } Backoff
build-what = Was passiert ist
build-why = Wie es dazu kam
build-why-nothing = Kein Aufruf ist fehlgeschlagen, und keine einzelne Komponente hat viel Zeit gebraucht.
build-why-faults = Letzte Störungen: { $faults }
build-why-queued = { $to } ist ausgelastet.
    .help = Die Anfrage wartet dort { $time } in der Queue.
build-why-blocked = { $to } hat keinen freien Worker.
    .help = Die Anfrage steht { $time } in der Queue, weil die Worker auf den Engpass { $bottleneck } warten.
build-why-rejected = { $to } lehnt die Anfrage ab.
    .help = Die Queue ist voll, weil die Worker auf den Engpass { $bottleneck } warten.
build-why-slow = { $to } ist langsam.
    .help = Die Bearbeitung des Aufrufs dauert { $time }.
build-why-served = { $to } braucht { $time }.
    .help = { $count ->
        [one] Das ist die Bearbeitungszeit ohne das Warten in der Queue.
       *[other] Das ist die Summe für { $count } Aufrufe.
    }
build-why-timeout = { $from } läuft in einen Timeout.
    .help = Von { $to } ist nach { $time } keine Antwort da. Ob der Aufruf gewirkt hat, bleibt offen.
build-why-timeout-again = Retry { $number } läuft in einen Timeout.
    .help = { $to } hat nach { $time } nicht geantwortet.
build-why-failed = Der Aufruf von { $to } schlägt fehl.
    .help = { $ending ->
        [refused] Die Verbindung wird abgelehnt oder zurückgesetzt.
        [overload] Die Queue ist voll.
        [rate-limited] Er überschreitet ein Rate Limit.
        [shed] Er wird verworfen, weil er zu lange in der Queue gewartet hat.
        [breaker-open] Der Circuit Breaker ist offen, deshalb sendet { $from } ihn gar nicht erst.
        [locked] Eine andere Bestellung hält die Sperre auf dem Schlüssel.
        [crashed] { $from } stürzt vorher ab.
       *[error] Die Antwort ist ein Fehler.
    }
build-why-error = Die Anfrage schlägt fehl.
    .help = Der Nutzer sieht nach { $time } einen Fehler.
build-why-anyway = Der aufgegebene Aufruf wirkt trotzdem.
    .help = Das Aufgeben bricht ihn nicht ab, deshalb führt { $to } ihn aus.
build-why-repeated = Der Retry sieht aus wie eine neue Bestellung.
    .help = { $to } erkennt die Wiederholung nicht und führt ihn aus.
build-why-duplicate = { $to } erkennt das Duplikat.
    .help = Der Idempotenzschlüssel ist schon bekannt, deshalb passiert nichts.
build-why-charged = { $to } belastet den Kunden.
    .help = Es folgt nicht rechtzeitig ein Versand oder eine Erstattung.
build-why-stale = { $to } liefert einen veralteten Wert.
    .help = Die Datenbank hat ihn überschrieben, aber der Eintrag liegt noch im Cache.
build-why-acknowledged = { $to } bestätigt den Write bei { $time }.
    .help = Der Nutzer erfährt, dass er gespeichert ist.
build-why-lost = Bei { $time } ist der Write verloren.
    .help = { $to } arbeitet ohne ihn weiter. Das passiert, wenn ein Replikat übernimmt, das ihn nie erhalten hat, oder wenn alle Kopien zerstört werden.

## Fixes, and the totals that show their effect

build-find-fix = Lösung suchen
build-find-fix-hint = Öffnet die Erklärung. Sie wiederholt den Lauf mit den Einstellungen, die helfen könnten.
build-keep = B übernehmen
build-keep-hint = Die Einstellung von B übernehmen und den Vergleich beenden
build-fork-kept = Die Einstellung von B wurde übernommen.
build-count-orders = Bezahlte Bestellungen
build-count-charges = Belastungen
build-count-charged-twice = Mehrfach abgebuchte Bestellungen
build-count-unshipped = Nie versandt
build-count-lost = Verlorene Writes
build-count-stale = Veraltete Reads
build-count-failed = Fehler oder Timeout
build-count-latency = Mittl. Latenz bisher

## Stream processing

build-count-duplicates = Doppelt gezählt
build-count-missing = Nie erhalten
build-why-computed = { $to } schreibt bei { $time } ein Ergebnis.
    .help = Der Job hat den Record aus seinem Eingabe-Topic gelesen.
build-why-recomputed = { $to } schreibt es bei { $time } noch einmal.
    .help = Der Job ist von einem Checkpoint neu gestartet, der dieses Ergebnis nicht enthält.
build-why-received-again = { $to } erhält den Record erneut.
    .help = Der Dienst kann nicht erkennen, dass er ihn schon verarbeitet hat.
build-why-undelivered = Das Ergebnis von { $to } erreicht den Consumer nie.
    .help = Das passiert, wenn seine Transaktion vor dem Commit in den Timeout läuft, wenn das Topic es verliert oder wenn der Consumer es überspringt.
build-why-no-result = { $to } bestätigt den Record, aber es kommt kein Ergebnis dafür an.
    .help = Das Topic hat ihn verloren, der Job hat ihn als verspätet verworfen, oder das Ergebnis seines Fensters ging verloren.

## Groups of steps, pools and limits

build-repetition = Aufruf { $number }
build-in-parallel = parallel
build-not-awaited = im Hintergrund
build-row-pool = Connection Pool
    .help = von { $from } zu { $to }
build-why-pool = { $from } hat keine freie Verbindung zu { $to }.
    .help = Die Anfrage wartet { $time } auf den Connection Pool.
build-why-pool-timeout = { $from } wartet nicht länger auf eine Verbindung.
    .help = Die Abfrage wird nie an { $to } gesendet.
build-why-slowest-branch = { $to } braucht { $time }.
    .help = Der Aufruf liegt im langsamsten der parallelen Zweige, auf die { $from } wartet.
build-why-deadline = { $to } verwirft die Anfrage.
    .help = Ihre Deadline ist abgelaufen, der Aufrufer wartet also nicht mehr auf die Antwort.
build-row-optional = optional
build-why-tolerated = Der optionale Aufruf von { $to } schlägt fehl.
    .help = Der Erfolg der Anfrage hängt nicht von diesem Aufruf ab.
build-why-optional = { $from } macht ohne { $to } weiter.
    .help = Der Erfolg der Anfrage hängt nicht von diesem Aufruf ab.
