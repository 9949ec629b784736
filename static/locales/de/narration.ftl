service-serving = Verfügbar
service-degraded = Eingeschränkt
service-down = Ausgefallen
service-idle = Im Leerlauf
service-waiting = Wartet
service-starting = Startet
service-running = Läuft
service-stalled = Stockt
service-finished = Fertig
service-failed = Gescheitert
service-detail-latency = Anfragen dauern etwa { $median }
service-detail-instant = Anfragen dauern weniger als 1 ms
service-detail-quiet = In der letzten Sekunde endete keine Anfrage
service-detail-starting = Der erste Leader ist noch nicht bereit
service-detail-never = Bisher ist keine Anfrage gelungen
service-detail-waiting = Anfragen werden aufgehalten
service-detail-failures = Letzte Sekunde: { $lost } von { $all } Anfragen gescheitert
service-detail-failures-in-period = Letzte { $period }: { $lost } von { $all } Anfragen gescheitert
service-detail-overdue = { $count ->
    [one] 1 Anfrage ist überfällig
   *[other] { $count } Anfragen sind überfällig
 }
service-lost-writes = { $count ->
    [one] 1 bestätigter Schreibvorgang ist verloren
   *[other] { $count } bestätigte Schreibvorgänge sind verloren
 }
why-client-cut-off = Zwischen { $node } und den laufenden Servern kommt kein Austausch zustande.
    .rule = Ein Client kann ein gestörtes Netz nicht von einem ausgefallenen Server unterscheiden. Er wartet oder wiederholt, bis sein Timeout abläuft.
why-client-stranded = { $node } erreicht nur { $reached }, und seine Anfragen scheitern oder bleiben unbeantwortet.
    .rule = Ein Client kann nur die Server nutzen, die er erreicht. Brauchen seine Anfragen einen anderen, scheitern sie, bis das Netz wieder geht, auch wenn der Rest des Systems funktioniert.
why-client-stopped = { $node } { $node-count ->
    [one] ist ein Client und sendet keine Anfragen, solange er steht.
   *[other] sind Clients und senden keine Anfragen, solange sie stehen.
 }
    .rule = Eine Anfrage, die schon unterwegs war, kann noch wirksam werden.
why-client-paused = { $node } { $node-count ->
    [one] ist ein pausierter Client, sendet also keine Anfragen und liest keine Antworten.
   *[other] sind pausierte Clients, senden also keine Anfragen und lesen keine Antworten.
 }
    .rule = Eine offene Anfrage kann wirksam werden, endet aber erst, wenn ihr Client weiterläuft.
why-clients-wait = Jeder Client wartet auf eine Antwort, höchstens bis zu seinem Timeout von { $limit }.
    .rule = Ein Client kann eine verlorene Anfrage nicht von einer langsamen unterscheiden. Die nächste sendet er erst nach der Antwort oder dem Timeout.
why-timeout-round-trip = Clients geben nach { $timeout } auf, und schon ein einziger Roundtrip zum nächsten Server dauert etwa { $time }.
    .rule = Eine Anfrage kann mehrere Roundtrips und dazu die Arbeit der Server brauchen. Ist der Timeout kürzer, scheitert sie, obwohl jeder Server funktioniert.
why-timeout-service = Clients geben nach { $timeout } auf, und allein die Bearbeitungszeit eines Servers beträgt etwa { $time }.
    .rule = Eine Anfrage kann mehrere Roundtrips und dazu die Arbeit der Server brauchen. Ist der Timeout kürzer, scheitert sie, obwohl jeder Server funktioniert.
why-backlog = { $node } kommt nicht nach: In seiner Warteschlange { $count ->
    [one] wartet { $count } Auftrag.
   *[other] warten { $count } Aufträge.
 }
    .rule = Kommt Arbeit schneller an, als ein Server sie erledigt, wächst seine Warteschlange, und mit ihr die Wartezeit jedes Auftrags.
why-hot-key = { $key } ist ein Hot Key: Er erhält etwa { $percent } % der Anfragen, und bei { $node }, der ihn speichert, warten { $count } Aufträge.
    .rule = Sharding verteilt Schlüssel, nicht Anfragen. Alle Anfragen für einen Schlüssel gehen an die Server, die ihn speichern, auch wenn die anderen Kapazität frei haben.
why-loss = { $percent } % der Nachrichten auf den betroffenen Verbindungen gehen verloren.
    .rule = Der Absender erfährt nichts vom Verlust. Er merkt nur, dass keine Antwort kommt, und sendet dann erneut oder gibt auf.
why-latency = Jede Nachricht auf den betroffenen Verbindungen braucht { $delay } länger.
    .rule = Die Verzögerungen aufeinanderfolgender Nachrichten addieren sich. Ein Timeout unterscheidet eine späte Antwort nicht von keiner.
why-fault-no-work = { $node } hat seit der Verlangsamung keine Rechenzeit gebraucht.
    .rule = Eine Verlangsamung vervielfacht nur die Rechenzeit. Timer, Platten und das Netz betrifft sie nicht.
why-fault-little-work = Die Verlangsamung von { $node } fällt kaum auf: Ein mittlerer Auftrag von { $demand } dauert nur { $delay } länger.
    .rule = Sie vervielfacht nur die Rechenzeit, und die ist neben der Netzlatenz noch immer klein. Probiere einen größeren Faktor.
why-fault-slow = { $node } ist langsam: Ein mittlerer Auftrag von { $demand } dauert jetzt { $delay } länger.
    .rule = Eine Verlangsamung vervielfacht die Rechenzeit. Jeder Auftrag hält auch die auf, die hinter ihm warten.
why-fault-no-writes = { $node } hat nichts auf seine Platte geschrieben und bemerkt die Störung daher nicht.
    .rule = Eine hängende oder volle Platte betrifft nur Schreibvorgänge.
why-fault-disk = { $node } läuft weiter, obwohl er nichts auf seiner Platte sichern kann.
    .rule = Eine hängende oder volle Platte hält nur Arbeit auf, die auf einen Schreibvorgang warten muss.
why-fault-clock = Die Uhr von { $node } geht um { $error } falsch.
    .rule = Das betrifft nur die Zeitstempel, die er abliest. Timer nutzen die monotone Uhr und laufen daher ab wie zuvor.
why-fault-drift = Die Uhr von { $node } driftet und geht jetzt um { $error } falsch.
    .rule = Seine Timer laufen im selben falschen Tempo. Das zählt nur, wenn der Fehler den Spielraum eines Timeouts oder einer Lease übersteigt.
why-fault-unused-links = Bisher ging keine Nachricht verloren, weil keine eine Verbindung brauchte, während sie getrennt war.
    .rule = Ein Knoten bemerkt eine getrennte Verbindung erst, wenn eine erwartete Nachricht ausbleibt.
why-fault-no-loss = Bisher ging keine Nachricht verloren, weil kaum eine die gestörten Verbindungen benutzt hat.
    .rule = Jede Nachricht geht zufällig verloren. Eine wenig genutzte Verbindung kann daher lange ohne Verlust bleiben.
why-fault-one-key = Die Clients benutzen ohnehin nur einen Schlüssel, daher ändert die Störung nichts.
    .rule = Sie lenkt Anfragen von den anderen Schlüsseln auf einen um, erzeugt aber keine zusätzlichen.
why-fault-hot-key = Mindestens { $percent } % der Anfragen gehen jetzt an einen Schlüssel.
    .rule = Das zählt nur, wenn Anfragen für denselben Schlüssel in Konflikt geraten oder nur manche Server für ihn zuständig sind.
why-fault-bandwidth = Jede betroffene Verbindung überträgt höchstens { $limit } B/s.
    .rule = Eine Nachricht braucht umso länger, je größer sie ist, und wartet, bis die früheren gesendet sind.
why-fault-duplicates = Jedes Datagramm auf den betroffenen Verbindungen kann doppelt ankommen.
    .rule = Ein Duplikat schadet nicht, wenn der Empfänger es erkennt oder die erneute Verarbeitung nichts ändert.
why-fault-reordering = Jedes Datagramm auf den betroffenen Verbindungen kann sich verspäten.
    .rule = Die Reihenfolge ändert sich nur, wenn eine spätere Nachricht auf derselben Verbindung es überholt.
why-planted-bug = Dieser Lauf hat den eingebauten Fehler „{ $bug }“, daher bricht das System eine seiner eigenen Regeln.
why-switch = { $state ->
    [true] an
   *[false] aus
 }
why-time-left = wartet noch { $left }
caption-at = Bei { $time }:
caption-what-happened = Was ist passiert?
caption-setting = „{ $name }“ ändern
