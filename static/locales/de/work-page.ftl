work-intro = Diese Arbeiten sind nur in diesem Browser gespeichert. Exportiere sie als Sicherung oder für einen anderen Computer. Die Datei enthält auch deine Antworten und deinen Fortschritt.
work-empty = Deine Entwürfe, Geschichten und dein Code erscheinen hier, sobald du sie bearbeitest.
work-export = Alles exportieren
work-import = Importieren
work-designs = Entwürfe
work-stories = Geschichten
work-scripts = SQL-Skripte
work-manifests = Kubernetes-Manifeste
work-progress = Kursfortschritt
work-progress-saved = Dein Fortschritt in Lektionen und Herausforderungen ist gespeichert. Öffne den Kurs, um weiterzumachen.
work-exercises = Programmieraufgaben
work-exercises-saved = Deine gelösten Aufgaben und Aufgabendateien sind gespeichert. Öffne den Code-Editor, um weiterzumachen.
work-sets = Aufgabensätze
work-set-answered = { $count ->
    [0] Noch keine Aufgabe beantwortet
    [one] 1 Aufgabe beantwortet
   *[other] { $count } Aufgaben beantwortet
}
work-duplicate = Duplizieren
work-delete = Löschen
work-deleted = „{ $title }“ wurde gelöscht.
work-imported = { $count ->
    [0] Dieser Browser hat schon alle Arbeiten aus dieser Datei.
    [one] 1 Arbeit wurde importiert.
   *[other] { $count } Arbeiten wurden importiert.
}
work-imported-with-progress = { $count ->
    [0] Dein Kursfortschritt wurde importiert.
    [one] 1 Arbeit und dein Kursfortschritt wurden importiert.
   *[other] { $count } Arbeiten und dein Kursfortschritt wurden importiert.
}
work-file-newer = Diese Datei stammt aus einer neueren Version von netsplit. Lade die Seite neu und versuche es noch einmal.
work-file-damaged = Dieser Export ist unvollständig oder beschädigt, deshalb wurde nichts importiert. Exportiere deine Arbeiten noch einmal.
