why-multi-paxos-rule = Ein Leader schlägt je Slot einen Wert vor. Er ist gewählt, sobald ihn eine Mehrheit auf der Platte hat.
    .rule = Hört ein Replikat für einen zufälligen Election-Timeout von mindestens { $value } keinen Heartbeat, startet es Phase 1.
why-multi-paxos-unreachable-leader = Eine Mehrheit der Replikate erreicht den Leader { $awaited }, { $node } aber nicht.
    .rule = Die anderen Replikate verweisen Clients nur an den Leader. Sie hören seine Heartbeats noch und ersetzen ihn deshalb nicht.
why-multi-paxos-window = Ein Leader darf { $value } offene Vorschläge haben, und jeder Slot wird für sich entschieden.
    .rule = Nach einem Failover kann ein späterer Befehl gewählt werden, obwohl ein früherer desselben Leaders verloren ist.
why-multi-paxos-starts-empty =
    .rule = Er lernt die gewählten Werte vom Leader neu. Er stimmt aber sofort ab, und Paxos ist nur sicher, wenn Replikate nichts vergessen.
why-multi-paxos-drops-requests =
    .rule = Ein Leader tritt zurück, wenn er eine höhere Runde sieht. Er weiß nicht, ob seine offenen Vorschläge gewählt werden, und antwortet daher nicht.

## Trade-offs

tradeoff-multi-paxos-election-min =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-multi-paxos-election-max =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Es dauert länger, einen wirklich ausgefallenen Leader zu ersetzen.
tradeoff-multi-paxos-heartbeat =
    .lower = Mehr Heartbeats belasten Netz und CPU.
    .higher = Heartbeats sind seltener, also fällt eine verlorene Nachricht später auf.
tradeoff-multi-paxos-window =
    .lower = Der Leader committet weniger Befehle pro Roundtrip.
    .higher = Mehr Befehle sind unterwegs, also kann ein Failover einen früheren verlieren und einen späteren behalten.
