why-ring-rule = Der Knoten, dessen ID eine Runde um den Ring schafft, wird Koordinator und erledigt alle Aufträge.
    .rule = Knoten verwerfen niedrigere IDs und überspringen einen Nachbarn, der eine Prüfung nicht binnen { $value } beantwortet.
why-ring-risk = Der Ring hält einen Nachbarn für abgestürzt, der nicht rechtzeitig antwortet.
    .rule = Eine Wahl braucht keine Mehrheit. Eine Pause, Verzögerung oder Partition kann daher zu zwei Koordinatoren führen.

## Waits

why-ring-silent = { $node } wartet, dass sein Nachbar { $awaited } eine Prüfung beantwortet: { $elapsed } von { $limit }.
    .past = { $node } wartete, dass sein Nachbar { $awaited } eine Prüfung beantwortet.
    .rule = { $check ->
        [first] Ein Knoten überspringt einen Nachbarn, der die nächste Prüfung verpasst. Ist das sein Koordinator, startet er eine Wahl.
       *[periodic] Die Wartezeit umfasst { $timeout } für die letzte beantwortete Prüfung, { $interval } Intervall und { $timeout } für die nächste. Dann überspringt ein Knoten den Nachbarn. War das sein Koordinator, startet er eine Wahl.
    }
why-ring-late-answer = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als der Timeout von { $timeout }.
    .rule = Die Antwort auf eine Prüfung kommt zu spät, also überspringt ein Knoten immer wieder seinen gesunden Nachbarn.
why-ring-election = { $node } { $node-count ->
    [one] wartet auf das Ergebnis der Wahl: { $elapsed } von { $limit }.
   *[other] warten auf das Ergebnis der Wahl: { $elapsed } von { $limit }.
 }
    .past = Für { $node } stand das Ergebnis der Wahl noch aus.
    .rule = Die höchste ID braucht eine Runde zum Sieg und eine zur Bekanntgabe. Geht sie verloren, startet der Timeout die Wahl neu.
why-ring-none-running = Kein Knoten läuft, also gibt es keinen Koordinator.
    .rule = Eine Wahl braucht keine Mehrheit, also genügt der erste Knoten, der zurückkehrt.
why-ring-no-coordinator = Kein laufender Knoten ist Koordinator, also bleiben die Aufträge liegen.
    .rule = Ein Knoten, der den Koordinator übersprungen hat oder neu gestartet ist, startet eine Wahl, sobald ihm ein Nachbar antwortet.
why-ring-split = { $node } handeln gleichzeitig als Koordinator.
    .rule = Eine Wahl braucht keine Mehrheit. Ein Koordinator tritt erst zurück, wenn ihn die Bekanntgabe einer höheren ID erreicht.
why-ring-redirected = Der Koordinator { $awaited } ist für { $node } unerreichbar, und kein anderer Knoten erledigt Aufträge.
    .rule = Die anderen Knoten leiten Clients nur um. Sie ersetzen den Koordinator erst, wenn er keine Prüfungen mehr beantwortet.
why-ring-slow = { $node } ist langsam, bleibt aber Koordinator, solange er Prüfungen rechtzeitig beantwortet.
    .rule = Der Ring ersetzt nur einen Koordinator, der schweigt. Jeder Auftrag geht an ihn, also bestimmt er das Tempo.
why-ring-unneeded = { $node } ist Koordinator und erledigt die Aufträge, ohne auf { $awaited } zu warten.
    .rule = Der Koordinator braucht weder Mehrheit noch Antworten. Der Ring schließt sich um einen Knoten, der keine Prüfungen beantwortet.

## Decisions

why-ring-skips =
    .rule = Kommt binnen { $value } keine Antwort, versucht ein Knoten den nächsten. Hat er seinen Koordinator übersprungen, startet er eine Wahl.
why-ring-stuck =
    .rule = Kein Knoten sendet eine verlorene ID erneut. Nach { $value } ohne Ergebnis beginnt ein Knoten deshalb von vorn.
why-ring-drops =
    .rule = Nur ihr Besitzer nimmt eine siegreiche ID vom Ring. Die ID eines übersprungenen Knotens würde also ewig kreisen.
why-ring-elected =
    .rule = Jeder Knoten verwirft IDs, die niedriger sind als seine. Nur die höchste ID im Ring kehrt daher zu ihrem Besitzer zurück.
    .phase = Wahl
why-ring-back =
    .rule = Ein Knoten prüft übersprungene Knoten weiter. Kehrt einer zurück, folgt eine neue Wahl, denn er könnte die höchste ID haben.
why-ring-gives-way =
    .rule = Die höchste ID gewinnt immer, auch gegen einen Koordinator, der noch funktioniert.

## Trade-offs

tradeoff-ring-timeout =
    .lower = Schon eine kürzere Verzögerung lässt nun einen gesunden Knoten herausfallen.
    .higher = Es dauert länger, einen wirklich abgestürzten Koordinator zu ersetzen.
tradeoff-ring-check =
    .lower = Mehr Prüfungen belasten das Netz.
    .higher = Prüfungen sind seltener, also fällt ein Ausfall später auf.
tradeoff-ring-retry =
    .lower = Eine Wahl, die für ihre zwei Runden länger braucht, beginnt unnötig von vorn.
    .higher = Eine Wahl, deren ID unterwegs verloren geht, beginnt später von vorn.
