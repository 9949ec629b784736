# Lessons, challenges and the course page.

lesson-removed = Etwas, das zur Aufgabe gehört, wurde entfernt. Beginne diesen Schritt noch einmal.
lesson-scenery = Last, Netz und Seed gehören zur Aufgabe. Beginne diesen Schritt noch einmal.
lesson-system = Das System soll hier so bleiben, wie es ist. Beginne diesen Schritt noch einmal.
lesson-healed = Was die Aufgabe kaputt macht, soll kaputt bleiben. Beginne diesen Schritt noch einmal.
lesson-tool = Es ist passiert, aber mit „{ $tool }“, und dieser Schritt kommt ohne das aus. Beginne ihn noch einmal.
lesson-too-many = Es ist passiert, aber mit { $count } Störungen. { $most ->
    [one] Erlaubt ist eine.
   *[other] Erlaubt sind { $most }.
} Beginne diesen Schritt noch einmal.
lesson-check-long = Der Text hat { $count } Wörter. Mehr als { $most } liest niemand.
lesson-check-before = Die Lösungen der Schritte davor führen nicht hierher.
lesson-check-never = Die Lösung erreicht das Ziel nicht.
lesson-check-alone = Das Ziel wird bei { $time } erreicht, ohne dass jemand etwas tut.
lesson-check-already = Das Ziel ist schon erreicht, bevor der Schritt beginnt.
lesson-name = Lektion
lesson-place = Schritt { $step } von { $of }
lesson-goal = Ziel dieses Schritts
lesson-tracker = Ziel
lesson-picture = So sieht das Ziel aus
lesson-think = Beantworte erst die Frage
lesson-done = Erledigt
lesson-reached = erreicht bei { $time }
lesson-not-yet = noch nicht
lesson-faults = { $count } von { $most ->
    [one] einer Störung
   *[other] { $most } Störungen
} verbraucht
lesson-hint = Tipp { $hint } von { $of }
lesson-show = Zeig es mir
lesson-heal = Heilen
lesson-new = Neu in diesem Schritt
lesson-more-later = { $count } später
lesson-settings = System einstellen
lesson-free = Falsch geraten? Das macht nichts. Es zeigt dir, wo du hinschauen sollst.
lesson-again = Jetzt hast du es gesehen. Antworte noch einmal.
lesson-right = Richtig.
lesson-overlooks = Was dabei übersehen wird:
lesson-over = Der Lauf ist vorbei, und es ist nicht passiert. Beginne diesen Schritt noch einmal.
lesson-answer-first = Erst antworten, dann laufen lassen.
lesson-later = Dieses Werkzeug kommt in einem späteren Schritt.
lesson-keep = Bei der Antwort bleiben
lesson-keep-run = Dabei bleiben und starten
lesson-run = Starten
lesson-pause = Anhalten
lesson-restart = Schritt neu beginnen
lesson-next = Nächster Schritt
lesson-back = Schritt { $step }
lesson-course = Zum Kurs
lesson-hand = Link zu diesem Lauf kopieren
course-title = Grundkurs verteilte Systeme
course-about = In jeder Lektion sagst du, was passieren wird, lässt es passieren und siehst, warum.
course-far = { $done } von { $of } geschafft, noch { $count ->
    [one] { $count } Minute
   *[other] { $count } Minuten
 }
course-all-done = Alle { $of } Lektionen geschafft
course-begin = Mit Lektion { $number } beginnen
course-go-on = Mit Lektion { $number } weitermachen
course-minutes = { $count } min
course-done = geschafft
course-after = nach Lektion { $number }
course-best = { $count ->
    [0] ohne Störung gelöst
    [one] mit einer Störung gelöst
   *[other] mit { $count } Störungen gelöst
}, nach { $time }
course-challenges = Herausforderungen
course-challenges-about = Ein Ziel und wenig Hilfe. { $done } von { $of } gelöst.
goal-more = { $what }: mehr als { $limit }
goal-fewer = { $what }: weniger als { $limit }
goal-shows = { $node }: { $value }
