report-no-faults = Es wurde keine Störung ausgelöst
report-no-more-harm = Die Störung hat den Schaden der anderen Störungen nicht vergrößert
report-all-faults = Das Folgende gilt für alle Störungen zusammen
report-until-next-fault = Dieser Bericht endet bei { $time }, wenn die nächste Störung beginnt.
report-requests-no-requests = Seit der Störung hat keine Anfrage geendet
report-requests-unharmed = Keine Anfrage scheiterte oder war ungewöhnlich langsam
report-requests-other-costs = Keine Anfrage scheiterte oder war langsam, aber die Störung hatte andere Kosten
report-requests-no-worse = Etwa so viele Anfragen wie ohne die Störung scheiterten oder waren langsam
report-work-unharmed = Die Störung hat das System weder angehalten noch eingeschränkt
report-work-other-costs = Das System arbeitete weiter, aber die Störung hatte Kosten
report-kind-fault = Störung.
report-kind-healed = Behoben.
report-kind-waiting = Warten.
report-kind-degraded = Eingeschränkt.
report-kind-tolerated = Toleriert.
report-kind-detected = Erkannt.
report-kind-reacted = Reaktion.
report-kind-recovered = Erholt.
report-fault-begins = Die Störung „{ $name }“ beginnt.
report-fault-ends = Die Störung „{ $name }“ endet.
report-restarts = { $nodes } { $count ->
    [one] startet neu.
   *[other] starten neu.
 }
report-resumes = { $nodes } { $count ->
    [one] läuft weiter.
   *[other] laufen weiter.
 }
report-partition-heals = Die Partition endet.
report-step-stopped = { $scope ->
    [writes] Ab jetzt gelingt kein Schreibvorgang mehr.
    [reads] Ab jetzt gelingt kein Lesevorgang mehr.
    [clients] Ab jetzt gelingt keine Anfrage von { $clients } mehr.
   *[all] Ab jetzt gelingt keine Anfrage mehr.
 }
report-step-resumed = { $scope ->
    [writes] Ein Schreibvorgang gelingt wieder.
    [reads] Ein Lesevorgang gelingt wieder.
    [clients] Anfragen von { $clients } gelingen wieder.
   *[all] Eine Anfrage gelingt wieder.
 }
report-step-work-resumes = Das System stockt nicht mehr.
report-end-lost = { $count ->
    [one] Ein bestätigter Schreibvorgang ist verloren
   *[other] { $count } bestätigte Schreibvorgänge sind verloren
 }
report-earlier-faults = { $count ->
    [one] Eine frühere Störung dauert an: { $faults }.
   *[other] Frühere Störungen dauern an: { $faults }.
 }
report-fault-since = „{ $name }“ (seit { $time })
report-since = Das begann bei { $time }.
report-no-target = Die Störung ändert nichts, weil ihr Ziel fehlt oder schon in diesem Zustand ist.
report-no-writes = Der Knoten schreibt in diesem Lauf nichts auf seine Platte und bemerkt die Störung daher nicht.
report-no-work = Die Anfragen dauern genauso lange wie ohne die Störung, weil keine auf den Prozessor dieses Knotens wartet.
report-no-reaction = Das System reagiert nicht, weil die Störung nichts verzögert, worauf es wartet.
report-no-reaction-drift = Die Timer des Knotens laufen in einem anderen Tempo, aber nicht so sehr, dass das System reagiert.
report-no-reaction-clock = Die Uhr des Knotens geht falsch, aber Timeouts nutzen eine monotone Uhr, und das System reagiert nicht.
report-no-reaction-slow = Die Verzögerung ist zu kurz, als dass das System reagiert.
report-phase-detection = Erkennung
report-phase-election = Failover
report-phase-reaction = Reaktion
report-phase-repair = Reparatur
report-phase-fault = Bis zum Ende der Störung
report-phase-clients = Neuer Versuch der Clients
report-phase-recovery = Bis zum Normalbetrieb
report-phase-waiting = Wartet noch
report-cost-failed = Gescheiterte Anfragen
report-cost-outage = { $scope ->
    [writes] Längste Zeit ohne gelungenen Schreibvorgang
    [reads] Längste Zeit ohne gelungenen Lesevorgang
    [clients] Längste Zeit ohne Erfolg für einen Client
   *[all] Längste Zeit ohne Erfolg
 }
report-cost-slow = Andere Anfragen, die länger als { $time } dauerten
report-cost-slowest = Langsamste Anfrage
report-cost-median = Median der Latenz
report-cost-succeeded = Erfolgreiche Anfragen
report-cost-lost-writes = Verlorene bestätigte Schreibvorgänge
report-cost-anomalies = Veraltete oder widersprüchliche Ergebnisse
report-cost-time-stalled = Zeit im Stocken
report-cost-time-stuck = Zeit im Stocken oder eingeschränkt
report-cost-finished-at = Fertig bei
report-cost-unfinished = nicht fertig
report-cost-share = { $count } von { $all }
report-cost-worst = { $name }, schlechtester Wert
report-cost-increase = { $name }
report-if-prevents = Die Verletzung tritt nicht auf.
report-if-fewer = Verletzungen: { $new } statt { $old }.
report-if-catches-up = Die Arbeit fällt weniger weit zurück.
report-if-little-help = Das hilft, beseitigt aber nicht mit jedem Seed die Hälfte des Schadens.
report-if-figure = { $name }: { $new } statt { $old }.
report-if-usual = Ohne die Störung sind es { $figure }.
report-if-longer = Beide Läufe gehen bis { $time } weiter.
report-heading-rule = Die entscheidende Regel
report-heading-general-rule = Die allgemeine Regel des Systems
report-heading-cost = Kosten seit der Störung
report-heading-this-run = Dieser Lauf
report-heading-no-fault = Ohne Störung
report-heading-without-fault = Ohne diese Störung
report-heading-what-if = Was wäre, wenn
report-heading-trade-off = Preis
report-fault-choice = Die Störung, um die es geht
report-what-if-method = Mit denselben Störungen und drei Seeds geprüft
report-replay = Wiederholen
report-update = Bis zur Abspielposition erweitern
