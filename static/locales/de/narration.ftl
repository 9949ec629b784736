service-serving = Verfügbar
service-degraded = Eingeschränkt
service-down = Ausgefallen
service-idle = Im Leerlauf
service-starting = Startet
service-running = Läuft
service-stalled = Stockt
service-finished = Fertig
service-failed = Gescheitert
service-detail-latency = Anfragen dauern etwa { $median }
service-detail-instant = Anfragen dauern weniger als 1 ms
service-detail-quiet = In der letzten Sekunde endete keine Anfrage
service-detail-starting = Der erste Leader ist noch nicht bereit
service-detail-silent = Seit { $time } gelingt keine Anfrage
service-detail-never = Bisher ist keine Anfrage gelungen
service-detail-failures = Letzte Sekunde: { $lost } von { $all } gescheitert
service-detail-failures-in-period = Letzte { $period }: { $lost } von { $all } gescheitert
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
why-backlog = { $node } kommt nicht nach: In seiner Warteschlange { $count ->
    [one] wartet { $count } Auftrag.
   *[other] warten { $count } Aufträge.
 }
    .rule = Kommt Arbeit schneller an, als ein Server sie erledigt, wächst seine Warteschlange, und jede Anfrage wartet länger.
why-loss = { $percent } % der Nachrichten auf den betroffenen Verbindungen gehen verloren.
    .rule = Der Absender erfährt nichts vom Verlust. Er merkt nur, dass keine Antwort kommt, und sendet dann erneut oder gibt auf.
why-latency = Jede Nachricht auf den betroffenen Verbindungen braucht { $delay } länger.
    .rule = Die Verzögerungen aufeinanderfolgender Nachrichten addieren sich. Ein Timeout unterscheidet eine späte Antwort nicht von keiner.
why-planted-bug = Dieser Lauf hat den eingebauten Fehler „{ $bug }“, daher bricht das System eine seiner eigenen Regeln.
why-switch = { $state ->
    [true] an
   *[false] aus
 }
why-time-left = noch { $left }
caption-at = Bei { $time }:
caption-what-happened = Was ist passiert?
caption-setting = „{ $name }“ ändern
