why-ping-rule = Jeder Rechner pingt die anderen alle { $value } an und schätzt ihre Uhren aus den Antworten.
    .rule = Er nimmt an, dass Ping und Antwort gleich lange brauchen. Eine Schätzung kann also um die halbe Umlaufzeit abweichen.
why-ping-silent = { $node-count ->
    [one] { $node } erhält keine Antworten von { $awaited }, deshalb veralten seine Schätzungen.
   *[other] { $node } erhalten keine Antworten von { $awaited }, deshalb veralten ihre Schätzungen.
 }
    .rule = Ein Ping gilt nach { $value } als verloren. Die Fehlerschranke einer alten Schätzung wächst, weil die Uhren auseinanderdriften können.
why-ping-all-stopped = Kein Rechner läuft, deshalb werden keine Pings gesendet.
    .rule = Ein Rechner hält seine Schätzungen nur im Arbeitsspeicher und beginnt nach einem Absturz ohne sie.
why-ping-offset = Die Uhr von { $node } ist der von { $peer } um { $offset } voraus, deshalb widersprechen sich ihre Logs.
    .rule = Pings gelingen weiter, weil Timeouts monotone Uhren nutzen. Die Rechner schätzen den Offset, korrigieren ihn aber nie.
why-ping-assumptions = Die Fehlerschranke setzt voraus, dass keine Uhr springt oder um mehr als { $value } ppm driftet.
    .rule = Eine Schätzung vergleicht vier Zeitstempel von zwei Uhren und ist falsch, wenn sich eine Uhr dazwischen verstellt.

why-ping-lost =
    .rule = Ein Rechner wartet { $value } auf eine Antwort. Er kann nicht wissen, ob es am Ping, an der Antwort oder am anderen Rechner liegt.
why-ping-impossible =
    .rule = Jeder Rechner protokolliert nach seiner Uhr. Geht die des Senders um mehr als die Laufzeit vor, steht die Wirkung vor der Ursache.

tradeoff-ping-timeout =
    .higher = Ein Rechner merkt später, dass ein Ping verloren ist.
    .lower = Eine Antwort, die nur langsam ist, gilt jetzt als verloren.
tradeoff-ping-drift =
    .higher = Jede Fehlerschranke ist breiter und wächst schneller.
