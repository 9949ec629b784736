find-title = Fehler suchen
find-simplify = Lauf vereinfachen
find-back = Zurück zu deinem Lauf
find-back-lesson = Zurück zur Lektion

find-target = Garantie, die du angreifst
find-goal-linearizable = Gelesene Werte sind nie veraltet
find-everything = Alles, was das System garantiert
find-others = Weitere Eigenschaften
find-faults = Erlaubte Störungen
find-crashes = Abstürze und Neustarts
find-partitions = Partitionen und Trennungen
find-losses = Verlorene Nachrichten
find-duplicates = Doppelte Nachrichten
find-delays = Verzögerte Nachrichten
find-clocks = Falsch gehende Uhren
find-pauses = Pausierte oder langsame Knoten
find-disks = Volle oder hängende Platten
find-traffic = Lastspitzen
find-outside-mark = Außerhalb der Annahmen
find-outside = Die Suche geht über die Annahmen des Systems hinaus. Eine Verletzung muss deshalb kein Bug sein.
find-outside-named = Die Suche geht über die Annahmen dieser Garantie hinaus ({ $what }). Eine Verletzung muss deshalb kein Bug sein.
find-from = Start
find-from-start = Von Anfang an
find-from-start-hint = Die Suche ignoriert die Störungen in deinem Lauf.
find-from-now = Ab diesem Moment
find-from-now-hint = Die Suche behält deinen Lauf bis zu diesem Moment bei und fügt danach Störungen hinzu.
find-limit = Höchstens
find-runs = { $count ->
    [one] 1 Lauf
   *[other] { $count } Läufe
}
find-start = Suche starten
find-again = Erneut suchen
find-another = Weitere finden
find-stop = Stoppen
find-edit = Suche ändern

find-intro-title = Können zufällige Störungen eine Garantie verletzen?
find-intro-search = Suchen.
    .text = netsplit führt dein System immer wieder aus, jedes Mal mit anderen zufälligen Störungen, und prüft in jedem Lauf die Garantie.
find-intro-shrink = Vereinfachen.
    .text = Wenn ein Lauf die Garantie verletzt, entfernt netsplit alle Störungen und Anfragen, die für die Verletzung nicht nötig sind.
find-intro-watch = Ansehen.
    .text = Das Ergebnis ist ein kurzes Gegenbeispiel, das du Schritt für Schritt abspielen oder als Link teilen kannst.
find-has-violation = Dein eigener Lauf enthält bereits eine Verletzung.
find-searching = Suche nach einer Verletzung …
find-searching-text = Jeder Lauf hat andere zufällige Störungen. Die Suche endet beim ersten Lauf, der die Garantie verletzt.
find-progress = Geprüfte Läufe
find-tried = { $count } von { $all } Läufen in { $time } geprüft
find-stopped-at = { $count ->
    [one] Bei der ersten Verletzung gestoppt
   *[other] Bei der { $count }. Verletzung gestoppt
}
find-shrinking = Verletzung gefunden. Der Lauf wird vereinfacht …
find-simplifying = Dein Lauf wird vereinfacht …
find-shrinking-text = netsplit entfernt Störungen und Anfragen, wiederholt den Lauf und behält jede Änderung, nach der die Verletzung noch auftritt.
find-shrunk-so-far = Nach { $count ->
    [one] 1 Wiederholung
   *[other] { $count } Wiederholungen
} hat der kleinste fehlerhafte Lauf { $size }.

find-previous = Vorherige Suche: { $what }
find-first-run = Erster fehlerhafter Lauf
find-next-run = Nächster fehlerhafter Lauf
find-original = Ursprünglicher Lauf
find-shrunk = Vereinfachter Lauf
find-size = { $count ->
    [0] keine Störungen
    [one] 1 Störung
   *[other] { $count } Störungen
} in { $time }
find-removed = { $count ->
    [one] 1 Störung spielte
   *[other] { $count } Störungen spielten
} keine Rolle
find-bar = { $what }, von { $from } bis { $to }
find-minimal = { $count ->
    [0] Diese Verletzung tritt ganz ohne Störung auf.
    [one] Ohne die Störung tritt die Verletzung nicht auf.
    [2] Fehlt eine der beiden Störungen, tritt die Verletzung nicht auf.
   *[other] Fehlt eine der Störungen, tritt die Verletzung nicht auf.
}
find-not-minimal = Das Vereinfachen wurde vorzeitig beendet. Vielleicht genügt ein noch kleinerer Lauf.
find-moved = Die Suche hat deinen Lauf bis { $time } beibehalten, aber das Vereinfachen kann deine eigenen Störungen entfernen und Ereignisse vorziehen, sodass dieser Lauf schon vor diesem Moment enden kann.
find-copy = Link kopieren
find-watch = Ansehen

find-none = Keine Verletzung gefunden
find-none-yet = Gestoppt. Bisher keine Verletzung gefunden
find-no-other = Keine weitere Verletzung gefunden
find-no-other-yet = Gestoppt. Bisher keine weitere Verletzung gefunden
find-earlier = { $count ->
    [one] In einem dieser Läufe hat die Suche eine Verletzung gefunden.
   *[other] In { $count } dieser Läufe hat die Suche eine Verletzung gefunden.
}
find-checked = In jedem Lauf geprüft: { $what }.
find-no-proof = Das ist ein Indiz, kein Beweis.
find-no-proof-text = Eine Folge von Störungen, die nicht ausprobiert wurde, könnte trotzdem zu einer Verletzung führen.
find-inconclusive = Die Suche erlaubt keine Aussage
find-inconclusive-text = Es wurde keine Verletzung gefunden, aber eine Garantie blieb in mehr als der Hälfte der Läufe unentschieden.
find-partly-undecided = Die unentschiedenen Läufe sind kein Indiz, und die übrigen sind kein Beweis.
find-undecided = „{ $name }“ blieb in { $count } von { $all ->
    [one] 1 Lauf
   *[other] { $all } Läufen
} unentschieden. { $count ->
    [one] { $reason }
   *[other] Zum Beispiel: { $reason }
}
find-tested = Getestet
find-tried-cluster = { $nodes } und { $clients }
find-untested = Nicht getestet
find-untried-count = Mehr als { $count ->
    [one] 1 zufällige Störung
   *[other] { $count } zufällige Störungen
} in einem Lauf
find-untried-earlier = Andere Störungen vor { $time }
find-untried-longer = Läufe, die länger als { $time } dauern
find-untried-settings = Andere Clustergrößen und Einstellungen
find-allow-all = Alle Störungen erlauben
find-more = { $count ->
    [one] 1 Lauf
   *[other] { $count } Läufe
} prüfen
find-continue = Suche fortsetzen
find-cannot-search = Die Suche ist nicht möglich
find-cannot-simplify = Dieser Lauf lässt sich nicht vereinfachen
find-crashed = Der Simulator ist in einem der Läufe abgestürzt. Vielleicht war der Speicher voll. Versuche es mit einem kürzeren Lauf oder einer niedrigeren Anfragerate.
