# The first screen.

first-steady = gleichbleibend
first-rising = steigend
first-falling = fallend
first-look = Achte darauf:
first-back = Rückgängig machen
first-workbench = Werkbank öffnen
first-happened = Was passiert ist
first-alike = { $count } Mal
first-asks = Häufige Fragen
first-ask-crash = Was passiert, wenn ein Leader abstürzt?
first-ask-write = Warum kann Gespeichertes verschwinden?
first-ask-cap = Was ist CAP?
first-ask-join = Was passiert, wenn ein Server dazukommt?
