why-bully-rule = Ein Knoten wird Koordinator, wenn ihm kein Knoten mit höherer ID antwortet.
    .rule = Der Koordinator erledigt alle Aufträge. Ein Knoten, der { $value } lang keine Prüfung von ihm erhält, startet eine Wahl.
why-bully-risk = Der Bully-Algorithmus hält einen Knoten für abgestürzt, der nicht rechtzeitig antwortet.
    .rule = Eine Wahl braucht keine Mehrheit. Eine Pause, Verzögerung oder Partition kann daher zu zwei Koordinatoren führen.

## Waits

why-bully-none-running = Kein Knoten läuft, also gibt es keinen Koordinator.
    .rule = Eine Wahl braucht keine Mehrheit, also genügt der erste Knoten, der zurückkehrt.
why-bully-silent = { $node } { $node-count ->
    [one] wartet auf eine Nachricht des Koordinators { $awaited }: { $elapsed } von { $limit }.
   *[other] warten auf eine Nachricht des Koordinators { $awaited }: { $elapsed } von { $limit }.
 }
    .past = Bei { $node } blieb die Prüfung von { $awaited } aus.
    .rule = Ein Knoten kann einen ausgefallenen Koordinator nicht von einem langsamen unterscheiden. Er startet erst nach diesem Timeout eine Wahl.
why-bully-asking = { $node } wartet auf eine Antwort von { $awaited }: { $elapsed } von { $limit }.
    .past = { $node } wartete auf eine Antwort von { $awaited }.
    .rule = Ein Knoten fragt zuerst alle Knoten mit höherer ID und wird Koordinator, wenn keiner rechtzeitig antwortet.
why-bully-outranked = Ein höherer Knoten hat geantwortet, also wartet { $node } auf dessen Bekanntgabe: { $elapsed } von { $limit }.
    .past = Ein höherer Knoten hatte geantwortet, also wartete { $node } auf dessen Bekanntgabe.
    .rule = Ein Knoten, der antwortet, übernimmt die Wahl. Folgt keine Bekanntgabe, beginnt der niedrigere Knoten von vorn.
why-bully-late-answer = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als der Timeout von { $timeout }.
    .rule = Die Antwort eines höheren Knotens kommt zu spät, also erklärt sich ein niedrigerer zum Koordinator, obwohl der höhere läuft.
why-bully-split = { $node } handeln gleichzeitig als Koordinator.
    .rule = Eine Wahl braucht keine Mehrheit. Ein Koordinator tritt erst zurück, wenn sich ein höherer Knoten meldet.
why-bully-redirected = Der Koordinator { $awaited } ist für { $node } unerreichbar, und kein anderer Knoten erledigt Aufträge.
    .rule = Die anderen Knoten leiten Clients nur um. Sie ersetzen den Koordinator erst, wenn sie selbst nichts mehr von ihm hören.
why-bully-slow = { $node } ist langsam, bleibt aber Koordinator, solange seine Prüfungen rechtzeitig ankommen.
    .rule = Der Algorithmus ersetzt nur einen Koordinator, der schweigt. Jeder Auftrag geht an ihn, also bestimmt er das Tempo.
why-bully-unneeded = { $node } ist Koordinator und erledigt die Aufträge, ohne auf { $awaited } zu warten.
    .rule = Der Koordinator braucht weder Mehrheit noch Antworten. Ein neu gestarteter Knoten hält eine Wahl ab, die die höchste ID gewinnt.

## Decisions

why-bully-misses =
    .rule = Nach { $value } ohne Prüfung startet ein Knoten eine Wahl, obwohl der Koordinator vielleicht nur langsam oder abgeschnitten ist.
why-bully-not-followed =
    .rule = Der Koordinator fragt regelmäßig jeden Knoten, wem er folgt, und hält eine neue Wahl ab, wenn einer einen anderen nennt.
why-bully-coordinates = { $node } wird Koordinator, weil er von keinem Knoten mit höherer ID gehört hat.
    .rule = Der höchste beteiligte Knoten gewinnt und gibt das allen niedrigeren bekannt. Stimmen braucht er nicht.
    .phase = Wahl
why-bully-gives-way =
    .rule = Ein höherer Knoten übernimmt bei seiner Rückkehr immer, auch von einem funktionierenden Koordinator. Daher der Name Bully.

## Trade-offs

tradeoff-bully-patience =
    .lower = Schon eine kürzere Pause oder Verzögerung führt nun zu einem zweiten Koordinator.
    .higher = Es dauert länger, einen wirklich abgestürzten Koordinator zu ersetzen.
tradeoff-bully-check =
    .lower = Mehr Prüfungen belasten das Netz.
    .higher = Prüfungen sind seltener, also fällt ein Ausfall später auf.
tradeoff-bully-timeout =
    .lower = Ein höherer Knoten, dessen Antwort nur verspätet ist, wird nun früher übergangen.
    .higher = Jede Wahl wartet länger auf höhere Knoten, die abgestürzt sind.
