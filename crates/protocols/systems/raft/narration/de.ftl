why-raft-rule = Ein Leader ordnet alle Schreibzugriffe und committet jeden, sobald eine Mehrheit ihn auf der Platte hat.
    .rule = Ein Follower startet eine Wahl, wenn er für einen zufälligen Election-Timeout von mindestens { $value } keinen Heartbeat hört.
why-raft-earlier-terms = { $node } kann { $count ->
    [one] einen Eintrag aus einem früheren Term
   *[other] { $count } Einträge aus früheren Terms
 } erst committen, wenn er einen aus Term { $term } hat.
    .rule = Ein Leader zählt Kopien nur für Einträge seines eigenen Terms. Ohne No-op warten ältere Einträge auf die nächste Anfrage.
why-raft-lost-disks = Raft setzt voraus, dass ein Server behält, was er auf die Platte geschrieben hat.
    .rule = Ohne seine Platte vergisst ein Server Stimmen und Einträge. So kann er einen Leader mitwählen, dem ein committeter Eintrag fehlt.
why-raft-local-reads = Der Leader beantwortet Lesezugriffe aus seinem eigenen Zustand, ohne die anderen Server zu fragen.
    .rule = Ein abgelöster Leader weiß das womöglich noch nicht und kann deshalb einen alten Wert liefern.
why-raft-lease-reads = Der Leader beantwortet Lesezugriffe allein, solange seine Lease gilt.
    .rule = Die Lease ist nur sicher, wenn die Uhren der Server fast gleich schnell laufen.

## Trade-offs

tradeoff-raft-election-min =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-raft-election-max =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-raft-heartbeat =
    .lower = Mehr Heartbeats belasten Netz und CPU.
    .higher = Heartbeats sind seltener, also fällt eine verlorene Nachricht später auf.
tradeoff-raft-pre-vote =
    .on = Jede Wahl dauert einen Roundtrip länger.
    .off = Ein Server, der aus einer Partition zurückkehrt, kann nun einen gesunden Leader absetzen.
tradeoff-raft-check-quorum =
    .on = Ein Leader tritt auch zurück, wenn die Antworten seiner Follower nur verspätet sind.
    .off = Ein abgeschnittener Leader tritt nicht mehr zurück, also warten seine Clients weiter auf ihn.
tradeoff-raft-no-op =
    .on = Jede Wahl fügt dem Log einen Eintrag hinzu.
tradeoff-raft-reads =
    .read_index = Jeder Lesezugriff wartet auf eine Runde Heartbeats.
    .log = Jeder Lesezugriff ist ein Log-Eintrag und kostet so viel wie ein Schreibzugriff.
