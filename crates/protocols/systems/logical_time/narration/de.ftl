why-logical-time-both = Jeder Knoten zählt seine Ereignisse und erfährt von anderen nur durch Nachrichten.
    .rule = Ein Empfänger bildet das Maximum aus seiner Uhr und dem Zeitstempel und zählt dann den Empfang. Die echte Zeit spielt keine Rolle.
why-logical-time-lamport = Jeder Knoten erhöht seine Lamport-Uhr bei jedem Ereignis um 1 und sendet den Wert mit.
    .rule = Ein Empfänger bildet zuerst das Maximum aus seiner Uhr und dem Zeitstempel der Nachricht. Die echte Zeit spielt keine Rolle.
why-logical-time-vector = Jeder Knoten erhöht seinen Eintrag bei jedem Ereignis um 1 und sendet seinen Vektor mit.
    .rule = Ein Empfänger bildet zuerst für jeden Eintrag das Maximum der beiden Vektoren. Die echte Zeit spielt keine Rolle.
why-logical-time-running = Jeder Knoten kann Zeitstempel vergeben
