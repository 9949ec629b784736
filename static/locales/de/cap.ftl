## What a partition cost. $run is the title of a run, and $silent lists or counts servers.

cap-none = Drücke „Partition“ oder die Taste P und teile das Netz, um zu sehen, was das System aufgibt.
cap-neither = { $run } gab weder Konsistenz noch Verfügbarkeit auf: Jeder laufende Knoten antwortete, und alle Operationen waren linearisierbar.
cap-consistency = { $run } blieb verfügbar, gab aber die Konsistenz auf: { $odd } von { $all } Operationen { $odd ->
    [one] verletzte
   *[other] verletzten
 } die Linearisierbarkeit.
cap-availability = { $run } blieb konsistent, gab aber die Verfügbarkeit auf: Manche Anfragen an { $silent } blieben unbeantwortet.
cap-both = { $run } gab Konsistenz und Verfügbarkeit auf: { $odd } von { $all } Operationen { $odd ->
    [one] verletzte
   *[other] verletzten
 } die Linearisierbarkeit, und manche Anfragen an { $silent } blieben unbeantwortet.
cap-unreached = { $lost } von { $asked } Anfragen { $lost ->
    [one] erreichte
   *[other] erreichten
 } keinen Knoten.
cap-unanswered = { $lost } von { $asked } Anfragen { $lost ->
    [one] blieb
   *[other] blieben
 } unbeantwortet.

## Misconceptions about the CAP theorem (-said) and their corrections (-true)

cap-two-said = Wähle zwei von drei
cap-two-true = Netzwerkpartitionen kann man nicht abwählen. Wählen kann man nur, was währenddessen passiert: Anfragen ablehnen oder mit möglicherweise veralteten Daten antworten. Viele Läufe geben weder Konsistenz noch Verfügbarkeit auf, manche beides.
cap-c-said = C heißt, dass alle Knoten dieselben Daten haben
cap-c-true = C ist Linearisierbarkeit. Replikate dürfen jederzeit voneinander abweichen, solange Clients sie nicht von einer einzigen Kopie unterscheiden können.
cap-a-said = A heißt, dass das System läuft
cap-a-true = A heißt, dass jede Anfrage an einen laufenden Knoten eine Antwort erhält, die keine Fehlermeldung ist. Ein System, in dem nur die Mehrheit weiterarbeitet, ist nützlich, aber in diesem Sinn nicht verfügbar.
cap-p-said = P heißt, dass es Abstürze übersteht
cap-p-true = Bei P geht es um Nachrichten, die zwischen laufenden Knoten verloren gehen. Ein Absturz ist ein anderer und einfacherer Fehler, denn ein abgestürzter Knoten kann keine veralteten Daten liefern.
cap-calm-said = CAP beschreibt jeden Kompromiss
cap-calm-true = CAP sagt nichts über ein intaktes Netz, also über den Normalfall. Dort wägt man Latenz gegen Konsistenz ab (PACELC): Um sicher aktuell zu antworten, muss ein Knoten auf andere Knoten warten.
cap-copies-said = Replikation verhindert Datenverlust
cap-copies-true = Replikation schützt vor dem Verlust einer Platte. Aber auch versehentliches Löschen wird repliziert, und bei einem Failover können Writes verloren gehen, die vor ihrer Replikation bestätigt wurden.
cap-agree-said = Konsens heißt, dass alle Knoten zustimmen
cap-agree-true = Für eine Entscheidung genügt eine Mehrheit, und keine zwei Knoten entscheiden verschieden. Die übrigen Knoten können zurückliegen oder gar nichts erfahren, solange sie abgeschnitten sind.
cap-converge-said = Was konvergiert, ist korrekt
cap-converge-true = Replikate können auf den falschen Wert konvergieren. Ein Write, der einen Konflikt verliert, wird verworfen, obwohl er bestätigt wurde.
cap-more-said = Mehr Knoten bringen mehr Durchsatz
cap-more-true = Zusätzliche Knoten machen eine einzelne Konsensgruppe nicht schneller und helfen auch nicht bei einem einzelnen Hot Key.
