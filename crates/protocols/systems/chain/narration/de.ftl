## Standing rules

why-chain-rule-tail = Ein Schreibvorgang durchläuft jeden Server vom Head zum Tail, und gelesen wird nur am Tail.
    .rule = Jeder ausgefallene Server stoppt deshalb alle Schreibvorgänge, bis der Master ihn nach { $timeout } ohne Heartbeat entfernt.
why-chain-rule-any = Ein Schreibvorgang durchläuft jeden Server vom Head zum Tail, und gelesen wird an jedem Server.
    .rule = Ein Server mit einer nicht committeten Version des Schlüssels fragt erst den Tail. Der Master entfernt Server, die { $timeout } schweigen.

## Waits

why-chain-heartbeat = Der Master wartet auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Der Master hat auf einen Heartbeat von { $awaited } gewartet.
    .badge = entfernt { $awaited } in { $left }
    .rule = Schreiben braucht jeden Server, Lesen den gefragten. Der Master entfernt { $awaited } erst nach { $limit }, wenn die Lese-Lease von { $awaited } abgelaufen ist.
why-chain-last-copy = Die Kette wartet auf { $awaited }, weil kein laufender Server die Daten hat.
    .rule = Der Master entfernt einen Server nur, wenn ein anderer den vollen Zustand hat. Sonst gingen bestätigte Schreibvorgänge verloren.
why-chain-no-master = Schreibvorgänge bleiben bei { $awaited } hängen, und der Master fehlt, um die Kette zu reparieren.
    .rule = Jeder Schreibvorgang braucht jeden Server der Kette, und nur der Master kann einen entfernen.
why-chain-master-disk = Der Master kann { $awaited } nicht entfernen, weil er die neue Kette nicht speichern kann.
    .rule = Er gibt eine Konfiguration erst nach dem Sync bekannt, damit er sie bei einem Neustart nicht vergisst.
why-chain-disk = Schreibvorgänge bleiben bei { $node } hängen, weil er sie nicht auf die Platte bringen kann.
    .rule = Jeder Server wartet vor dem Weiterreichen auf den Sync. Seine Heartbeats brauchen keine Platte, also entfernt ihn der Master nicht.
why-chain-link = Schreibvorgänge bleiben bei { $node } hängen, weil er seinen Nachfolger { $awaited } nicht erreicht.
    .rule = Der Master überwacht nur Heartbeats. Eine unterbrochene Verbindung zwischen zwei Servern sieht er nicht und umgeht sie nicht.
why-chain-lease = { $node } kann seine Lese-Lease nicht beim Master erneuern, und sie läuft in { $left } ab.
    .past = { $node } konnte seine Lese-Lease nicht beim Master erneuern.
    .badge = Lease endet in { $left }
    .rule = Nach jedem beantworteten Heartbeat darf ein Server { $lease } lang Lesezugriffe beantworten. Schreibvorgänge brauchen keine Lease.
why-chain-no-lease = { $node } lehnt Lesezugriffe ab, weil seine Lease abgelaufen ist und der Master nicht antwortet.
    .rule = Ohne Lease könnte er schon aus der Kette entfernt sein und veraltete Daten liefern. Schreibvorgänge brauchen keine Lease.
why-chain-late-lease = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als die Lese-Lease von { $timeout }.
    .rule = Ein Server rechnet seine Lease ab dem Senden des Heartbeats. Trifft die Antwort ein, ist sie schon abgelaufen, also verweigert er Lesezugriffe.
why-chain-slow = { $node } ist langsam und wird jeden Schreibvorgang verzögern, weil jeder durch ihn hindurch muss.
    .rule = Eine Kette ist so langsam wie ihr langsamster Server. Der Master entfernt einen Server nur, wenn seine Heartbeats ausbleiben.
why-chain-slow-any = { $node } ist langsam und wird jeden Schreibvorgang verzögern, ebenso die Lesezugriffe, die an ihn gehen.
    .rule = Jeder Schreibvorgang durchläuft jeden Server. Je länger er nicht committet ist, desto mehr Lesezugriffe auf seinen Schlüssel müssen den Tail fragen.
why-chain-shortened = Die Kette arbeitet ohne { $awaited } weiter, mit { $count } von { $total } Servern.
    .rule = Jedes Mitglied hat alle committeten Daten, also genügt eines. Ein Server, der zurückkehrt, wird mit einem Snapshot am Tail angehängt.
why-chain-idle-master = Lese- und Schreibzugriffe laufen nicht über den Master { $master }, der die Leases weiter erneuert.
    .rule = Der Master beantwortet nur Heartbeats und braucht seine Platte nur, wenn er die Kette ändert.

## Decisions

why-chain-silent =
    .rule = Nach { $value } ohne Heartbeat ist die Lese-Lease eines Servers abgelaufen, also kann die Kette sicher ohne ihn weiterarbeiten.
why-chain-restarted =
    .rule = Ein neu gestarteter Server weiß nicht mehr, was committet ist. Er verlässt deshalb die Kette und wird am Tail wieder angehängt.
why-chain-heads =
    .rule = Der erste Server der Kette ordnet alle Schreibvorgänge. Was nur der alte Head hatte, wurde nie bestätigt.
    .phase = Rekonfiguration
why-chain-ends =
    .rule = Der letzte Server der Kette committet die Schreibvorgänge. Was ihn erreicht, haben alle Server vor ihm schon.
    .phase = Rekonfiguration
why-chain-resends =
    .rule = Jeder Server behält einen Schreibvorgang, bis der Tail ihn bestätigt, und kann so die Lücke eines ausgefallenen Nachfolgers füllen.
why-chain-copies =
    .rule = Ein neuer Server braucht den vollen Zustand auf seiner Platte, bevor er Schreibvorgänge bestätigt oder Lesezugriffe beantwortet.
why-chain-kept =
    .rule = Der Master entfernt nie den letzten laufenden Server, der den vollen Zustand hatte. Dieser macht mit seiner Platte weiter.
why-chain-joins =
    .rule = Server kommen einzeln am Tail hinzu und erhalten einen Snapshot von ihrem Vorgänger.

## Risks

why-chain-risk-lease = Ein Server beantwortet Lesezugriffe aus seiner eigenen Kopie, solange seine Lease gilt.
    .rule = Das ist nur sicher, wenn die Uhren fast gleich schnell laufen und weder der Master noch die letzte Kopie die Platte verliert.
why-chain-risk-disk = Die Kette kann auf einen Server schrumpfen, dessen Platte dann die einzige aktuelle Kopie hat.
    .rule = Der Master vertraut der Platte des letzten Servers und seiner eigenen Konfiguration. Fehlt eine davon, können bestätigte Daten verloren gehen.

## Trade-offs

tradeoff-chain-patience =
    .lower = Jetzt entfernt schon eine kürzere Pause einen intakten Server, und ohne Master enden Lesezugriffe früher.
    .higher = Ein ausgefallener Server blockiert jetzt alle Schreibvorgänge für { $value }.
tradeoff-chain-heartbeat =
    .lower = Mehr Heartbeats belasten Netz und CPU.
    .higher = Lese-Leases werden seltener erneuert.
tradeoff-chain-reads =
    .any = Das Lesen eines Schlüssels mit nicht committeter Version braucht einen weiteren Roundtrip zum Tail.
    .tail = Der Tail muss alle Lesezugriffe allein beantworten.
