# The first screen.

# The trend of the featured metric, shown next to its value.
first-steady = stabil
first-rising = steigend
first-falling = fallend

first-look = Achte darauf:
first-back = Rückgängig
first-workbench = Werkbank öffnen
first-happened = Was passiert ist:
first-fixed = Mit der Lösung:

first-asks = Häufige Fragen
first-ask-crash = Was passiert, wenn ein Leader abstürzt?
first-ask-write = Wie kann eine Datenbank Daten verlieren?
first-ask-cap = Was ist das CAP-Theorem?
first-ask-join = Was passiert, wenn ein Server dazukommt?

first-about = Verteilte Systeme zum Ausprobieren.
first-about-more = Löse Fehler in simulierten Clustern aus und sieh, was kaputtgeht.
first-course = Zum Kurs
first-lesson = Mehr dazu im Kurs
first-restart = Von vorn
