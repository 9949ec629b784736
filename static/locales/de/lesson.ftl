# Lessons, challenges and the course page.

## Why an attempt at a step does not count

lesson-removed = Du hast eine Störung oder Aktion entfernt oder geändert, die dieser Schritt braucht. Starte den Schritt neu.
lesson-scenery = Last, Netzwerk, Seed und Dauer darfst du in diesem Schritt nicht ändern. Starte den Schritt neu.
lesson-system = Das System und seine Einstellungen darfst du in diesem Schritt nicht ändern. Starte den Schritt neu.
lesson-setting = Du hast „{ $setting }“ geändert, was in diesem Schritt nicht erlaubt ist. Starte den Schritt neu.
lesson-healed = Du musst das Ziel erreichen, ohne die Störung zu beheben. Starte den Schritt neu.
lesson-tool = Du hast „{ $tool }“ verwendet, was in diesem Schritt nicht erlaubt ist. Starte den Schritt neu.
lesson-too-many = Du hast { $count ->
    [one] eine Störung
   *[other] { $count } Störungen
} ausgelöst, aber dieser Schritt erlaubt { $most ->
    [0] keine
    [one] nur eine
   *[other] nur { $most }
}. Starte den Schritt neu.
lesson-over = Der Lauf ist zu Ende, und dieser Teil des Ziels ist nicht erfüllt: { $conditions }. Starte den Schritt neu.
lesson-over-without-fault = Der Lauf ist ohne eine Störung von dir zu Ende gegangen, und dieser Teil des Ziels ist nicht erfüllt: { $conditions }. Starte den Schritt neu und löse zuerst eine Störung aus.
lesson-in-this-step = { $condition } in diesem Schritt
lesson-value-achieved = { $condition } (dieser Lauf: { $value })
lesson-new-run = Neuer Lauf: Dieser Schritt beginnt bei { $time }.
lesson-rewound = Zurück bei { $time }, wo der Grund zu sehen ist.

## Problems that `netsplit lesson` reports to a lesson's author

lesson-check-long = Der Text hat { $count } Wörter. Kürze ihn auf höchstens { $most }.
lesson-check-before = Dieser Schritt ist nicht erreichbar, weil die Lösung eines früheren Schritts fehlschlägt.
lesson-check-never = Die Lösung erreicht das Ziel nicht.
lesson-check-alone = Das Ziel wird bei { $time } auch ohne jeden Eingriff erreicht.
lesson-check-already = Das Ziel ist schon erreicht, bevor der Schritt beginnt.
lesson-check-holds = Die Bedingung { $condition } gilt schon zu Beginn des Schritts. Das ist in Ordnung, wenn sie wahr bleiben soll.
lesson-check-holds-metric = Die Bedingung { $condition } gilt schon zu Beginn des Schritts, denn der Wert ist { $value }. Falls sie nicht bloß wahr bleiben soll, verwende „increase({ $metric })“, das ab Beginn des Schritts zählt.

## The lesson panel and the goal tracker

lesson-name = Lektion
lesson-place = Schritt { $step } von { $of }
lesson-number = Lektion { $number }
lesson-number-and-step = Lektion { $number }, Schritt { $step } von { $of }
lesson-challenge = Herausforderung
lesson-goal = Dein Ziel
lesson-tracker = Ziel
lesson-picture = So sieht das Ziel aus
lesson-think = Beantworte die Frage, um fortzufahren
lesson-done = Erledigt
lesson-reached = erreicht bei { $time }
lesson-share-achieved = { $condition } (dieser Lauf: { $share } %)
lesson-not-yet = noch nicht erreicht
lesson-faults = Störungen: { $count } von { $most }
lesson-hint = Tipp { $hint } von { $of }
lesson-show = Lösung zeigen
lesson-settings = Einstellungen

## The toolbar during a lesson

lesson-heal = Beheben
lesson-later = Das ist in diesem Schritt nicht erlaubt.
lesson-select-node = Wähle einen Knoten im Bild. In diesem Schritt erlaubt: { $faults }.
lesson-select-part = Wähle eine Komponente auf der Karte. In diesem Schritt erlaubt: { $faults }.
lesson-select-client = Wähle einen Client auf der Karte. In diesem Schritt erlaubt: { $faults }.
lesson-select-message = Halte an und wähle eine Nachricht auf der Karte. In diesem Schritt erlaubt: { $faults }.
lesson-select-target = Wähle das Ziel der Störung auf der Karte. In diesem Schritt erlaubt: { $faults }.
lesson-presenting = Beende die Präsentation (Esc), um eine Störung auszulösen.

## Questions

lesson-free = Für die Punktzahl zählt nur deine erste Antwort.
lesson-again = Lies die Erklärung und versuche es noch einmal.
# These two come before the explanation of the chosen answer.
lesson-right = Richtig.
lesson-overlooks = Nicht ganz.
lesson-answer-first = Beantworte zuerst die Frage.

## Buttons below the lesson

lesson-keep = Antworten
lesson-keep-run = Antworten und starten
lesson-run = Starten
lesson-pause = Anhalten
lesson-restart = Schritt neu starten
lesson-next = Nächster Schritt
# Goes back to the previous step.
lesson-back = Schritt { $step }
lesson-course = Zurück zum Kurs

## The course page

course-title = Grundkurs verteilte Systeme
course-far = { $done } von { $of } Lektionen geschafft
course-all-done = Du hast alle { $of } Lektionen geschafft
course-begin = Lektion { $number } starten
course-go-on = Weiter mit Lektion { $number }
course-minutes = { $count } min
course-done = Geschafft
course-after = Am besten nach Lektion { $number }
# $time is simulated time.
course-best = In { $time } { $count ->
    [0] ohne Störung
    [one] mit einer Störung
   *[other] mit { $count } Störungen
} gelöst
course-challenges = Herausforderungen
course-challenges-about = Jede Herausforderung gibt dir ein Ziel vor. Den Weg findest du selbst. { $done } von { $of } gelöst.

## The conditions of a goal. $what is the name of a metric.

goal-time = Den Lauf bis { $time } abspielen
goal-more = Die Metrik „{ $what }“ liegt über { $limit }
goal-fewer = Die Metrik „{ $what }“ liegt unter { $limit }
goal-shows = { $state ->
    [crashed] { $node } ist abgestürzt
    [Leader] { $node } ist Leader
    [Follower] { $node } ist Follower
   *[other] { $node }: { $value }
}

## The same conditions for single metrics. An algorithm's id in front of the metric's limits a message to that algorithm.
## $count is the nearest whole number that satisfies the condition.

goal-more-up = { $count ->
    [one] Ein Server läuft
   *[other] Mindestens { $count } Server laufen
}
goal-fewer-up = { $count ->
    [0] Kein Server läuft
   *[other] Weniger als { $limit } Server laufen
}
goal-more-together = { $count ->
    [one] Ein Server läuft
   *[other] Mindestens { $count } Server erreichen einander
}
goal-fewer-together = { $count ->
    [0] Kein Server läuft
   *[other] Weniger als { $limit } Server erreichen einander
}
goal-more-leaders = { $count ->
    [one] Es gibt einen Leader
   *[other] { $count } Knoten handeln als Leader
}
goal-fewer-leaders = { $count ->
    [0] Es gibt keinen Leader
   *[other] Weniger als { $limit } Knoten handeln als Leader
}
goal-more-single-leader-primaries = { $count ->
    [one] Es gibt einen Leader
   *[other] { $count } Knoten handeln als Leader
}
goal-fewer-single-leader-primaries = { $count ->
    [0] Es gibt keinen Leader
   *[other] Weniger als { $limit } Knoten handeln als Leader
}
goal-more-term = Der Cluster erreicht Term { $count }
goal-more-failed = { $count ->
    [one] Eine Anfrage schlägt fehl
   *[other] Mindestens { $count } Anfragen schlagen fehl
}
goal-more-waiting = { $count ->
    [one] Eine Anfrage wartet
   *[other] Mehr als { $limit } Anfragen warten
}
goal-fewer-waiting = { $count ->
    [0] Keine Anfrage wartet
   *[other] Weniger als { $limit } Anfragen warten
}
goal-more-design-queued = { $count ->
    [one] Eine Anfrage wartet
   *[other] Mehr als { $limit } Anfragen warten
}
goal-more-lost-writes = { $count ->
    [one] Ein bestätigter Write geht verloren
   *[other] { $count } bestätigte Writes gehen verloren
}
goal-more-multi-leader-dropped = { $count ->
    [one] Ein bestätigter Write wird verworfen
   *[other] { $count } bestätigte Writes werden verworfen
}
goal-more-single-leader-lag = { $count ->
    [one] Ein Follower liegt zurück
   *[other] Ein Follower liegt mehr als { $limit } Writes zurück
}
goal-fewer-single-leader-lag = { $count ->
    [0] Kein Follower liegt zurück
   *[other] Kein Follower liegt { $limit } oder mehr Writes zurück
}
goal-more-divergent-keys = { $count ->
    [one] Die Replikate weichen bei einem Schlüssel ab
   *[other] Die Replikate weichen bei { $count } Schlüsseln ab
}
goal-fewer-divergent-keys = { $count ->
    [0] Die Replikate stimmen bei allen Schlüsseln überein
   *[other] Die Replikate weichen bei weniger als { $limit } Schlüsseln ab
}
goal-more-conflicts = { $count ->
    [one] Ein Schlüssel hat widersprüchliche Werte
   *[other] { $count } Schlüssel haben widersprüchliche Werte
}
goal-more-anti-entropy-lww-discarded = { $count ->
    [one] Ein Write wird bei der Ankunft verworfen
   *[other] { $count } Writes werden bei der Ankunft verworfen
}
goal-more-keys-moved = { $count ->
    [one] Ein Schlüssel wird kopiert
   *[other] Mindestens { $count } Schlüssel werden kopiert
}
goal-more-leases-stale = { $count ->
    [one] Ein Write mit altem Token wird angenommen
   *[other] { $count } Writes mit altem Token werden angenommen
}
goal-more-anomalies = { $count ->
    [one] Eine Anomalie tritt auf
   *[other] { $count } Anomalien treten auf
}
goal-more-blocked-sessions = { $count ->
    [one] Eine Session ist blockiert
   *[other] { $count } Sessions sind blockiert
}
goal-more-rollbacks = { $count ->
    [one] Eine Transaktion wird zurückgerollt
   *[other] { $count } Transaktionen werden zurückgerollt
}
goal-more-serialization-failures = { $count ->
    [one] Eine Transaktion erhält einen Serialisierungsfehler
   *[other] { $count } Transaktionen erhalten einen Serialisierungsfehler
}
goal-more-ping-apart = Der größte Uhren-Offset liegt über { $limit } ms
goal-fewer-ping-apart = Der größte Uhren-Offset liegt unter { $limit } ms
goal-more-ping-error = Die Fehlerschranke liegt über { $limit } ms
goal-more-ping-impossible = { $count ->
    [one] Eine Nachricht kommt laut Log vor dem Senden an
   *[other] { $count } Nachrichten kommen laut Log vor dem Senden an
}
goal-more-endpoints = { $count ->
    [one] Ein Pod erhält Anfragen
   *[other] { $count } Pods erhalten Anfragen
}
goal-fewer-endpoints = { $count ->
    [0] Kein Pod erhält Anfragen
   *[other] Weniger als { $limit } Pods erhalten Anfragen
}
goal-more-ready-pods = { $count ->
    [one] Ein Pod ist bereit
   *[other] { $count } Pods sind bereit
}
goal-more-updated-pods = { $count ->
    [one] Ein Pod ist aktuell
   *[other] { $count } Pods sind aktuell
}
goal-more-running-containers = { $count ->
    [one] Ein Pod läuft
   *[other] { $count } Pods laufen gleichzeitig
}
goal-fewer-ready-nodes = { $count ->
    [0] Kein Worker ist Ready
   *[other] Weniger als { $limit } Worker sind Ready
}
goal-fewer-failed = { $count ->
    [0] Keine Anfrage scheitert
   *[other] Weniger als { $limit } Anfragen scheitern
}
goal-more-ok = { $count ->
    [one] Eine Anfrage gelingt
   *[other] { $count } Anfragen gelingen
 }
goal-fewer-targets-up = { $count ->
    [0] Prometheus erreicht keinen Server
   *[other] Prometheus erreicht weniger als { $limit } Server
}
goal-more-alerts-firing = { $count ->
    [one] Ein Alert löst aus
   *[other] { $count } Alerts lösen aus
}
goal-fewer-alerts-firing = { $count ->
    [0] Kein Alert ist ausgelöst
   *[other] Weniger als { $limit } Alerts sind ausgelöst
}
goal-more-pages = { $count ->
    [one] Die Bereitschaft wird alarmiert
   *[other] Die Bereitschaft wird { $count }-mal alarmiert
}
goal-more-jobs-finished = { $count ->
    [one] Der Job wird fertig
   *[other] { $count } Jobs werden fertig
}
goal-more-tasks-redone = { $count ->
    [one] Ein Task läuft erneut
   *[other] { $count } Tasks laufen erneut
}
goal-fewer-job-duration = Der Job dauert weniger als { $limit } s
goal-fewer-late-records = { $count ->
    [0] Kein Datensatz wird verworfen
   *[other] Weniger als { $limit } Datensätze werden verworfen
}
goal-more-duplicates = { $count ->
    [one] Ein Ergebnis wird doppelt geschrieben
   *[other] { $count } Ergebnisse werden doppelt geschrieben
}
goal-fewer-duplicates = { $count ->
    [0] Keine doppelten Ergebnisse
   *[other] Weniger als { $limit } doppelte Ergebnisse
}
goal-more-results = { $count ->
    [one] Ein Ergebnis ist sichtbar
   *[other] Über { $limit } Ergebnisse sind sichtbar
}
goal-fewer-input-lag = { $count ->
    [0] Kein Klick ist ungelesen
   *[other] Weniger als { $limit } Klicks sind ungelesen
}
goal-more-blocks = { $count ->
    [one] Ein neuer Block
   *[other] { $count } neue Blöcke
}
goal-more-stale-blocks = { $count ->
    [one] Ein Block ist verwaist
   *[other] { $count } Blöcke sind verwaist
}
goal-more-minutes-per-block = Über { $limit } min pro Block
goal-more-chain-tips = { $count ->
    [one] Die Knoten folgen einer Kette
   *[other] Die Knoten folgen { $count } Zweigen
}
goal-fewer-chain-tips = { $count ->
    [one] Alle Knoten sind sich einig
   *[other] Die Knoten folgen weniger als { $limit } Zweigen
}
goal-more-confirmations = { $count ->
    [one] Die Zahlung ist bestätigt
   *[other] Mindestens { $count } Bestätigungen
}
goal-more-success-rate = Der Double Spend gelingt
scorm-saved = Dein Ergebnis von { $score } % wurde gespeichert.
scorm-kept = Dein früheres Ergebnis von { $score } % ist gespeichert und zählt weiterhin.
scorm-failed = Die Lernplattform konnte deine Arbeit nicht speichern. Prüfe deine Verbindung und lade diese Seite neu.
scorm-unrecorded = Dies ist eine Vorschau oder ein Rückblick, deshalb wird nichts aufgezeichnet.
