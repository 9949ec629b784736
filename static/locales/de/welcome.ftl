# The first screen.

# The trend of the featured metric, shown next to its value.
first-steady = stabil
first-rising = steigend
first-falling = fallend

first-look = Achte darauf:
first-back = Rückgängig
first-workbench = Werkbank öffnen
first-happened = Was passiert ist
# Follows an event that happened more than once.
first-alike = { $count }-mal

first-asks = Häufige Fragen
first-ask-crash = Was passiert, wenn ein Leader abstürzt?
first-ask-write = Wie kann eine Datenbank Daten verlieren?
first-ask-cap = Was ist das CAP-Theorem?
first-ask-join = Was passiert, wenn ein Server dazukommt?
