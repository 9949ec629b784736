# The search over systems, stories, lessons, exercises and the glossary (Ctrl+K).

lookup-results = Suchergebnisse
lookup-systems = Systeme
lookup-lessons = Lektionen
lookup-exercises = Aufgaben
lookup-lesson = Lektion { $number }, { $minutes } min
lookup-challenge = Herausforderung
lookup-exercise = Aufgabe { $number }
lookup-workbench = { $system } in der Werkbank öffnen
lookup-all-stories = Alle passenden Geschichten anzeigen
lookup-browse = Alle Geschichten ansehen
lookup-found = { $count ->
    [one] { $count } Ergebnis
   *[other] { $count } Ergebnisse
}
lookup-not-covered = netsplit behandelt „{ $query }“ nicht.
lookup-none = Zu „{ $query }“ gibt es keine Treffer. Prüfe die Schreibweise oder versuche es mit weniger Wörtern. Vielleicht behandelt netsplit dieses Thema nicht.
lookup-near = Nichts passt zu allen Suchwörtern. Bei diesen Treffern fehlt eines.
