why-two-phase-rule = Eine Überweisung wird nur committet, wenn alle ihre Teilnehmer binnen { $timeout } mit Ja stimmen.
    .rule = Ein Teilnehmer, der mit Ja gestimmt hat, muss seine Sperren halten, bis er die Entscheidung des Koordinators erfährt.
why-two-phase-lost-disk = Two-Phase Commit macht eine Überweisung atomar, hält aber von jedem Eintrag nur eine Kopie.
    .rule = Ein Server, der seine Platte verliert, vergisst Kontostände, Stimmen oder Entscheidungen. Eine Überweisung kann so halb ausgeführt bleiben.

## Waits

why-two-phase-no-coordinator = Kein Teilnehmer hat Kontakt zum Koordinator { $node }, also kann keine Transaktion committen.
    .rule = Two-Phase Commit ist ein blockierendes Protokoll: Jede Transaktion braucht den Koordinator, und kein anderer Server kann ihn ersetzen.
why-two-phase-in-doubt = { $cooperative ->
    [on] Nach dem Ja zu { $txn } bleiben die Sperren auf { $node } bestehen, bis { $awaited } das Ergebnis meldet.
   *[off] Nach dem Ja zu { $txn } bleiben die Sperren auf { $node } bestehen, bis { $awaited } das Ergebnis meldet. Nachfragen bei anderen Teilnehmern sind aus.
 }
    .rule = { $cooperative ->
        [on] Ohne seinen Koordinator blockiert Two-Phase Commit. Nach einem Ja darf ein Teilnehmer nicht allein entscheiden. Ein anderer hilft nur, wenn er das Ergebnis kennt oder nicht abgestimmt hat.
       *[off] Ohne seinen Koordinator blockiert Two-Phase Commit. Nach einem Ja darf ein Teilnehmer allein weder committen noch abbrechen, denn der Koordinator kann beides entschieden haben.
    }
why-two-phase-no-commit-record = Der Koordinator { $node } kann nicht auf seine Platte schreiben, also wird keine Überweisung committet.
    .rule = Er verkündet einen Commit erst, wenn die Entscheidung auf der Platte ist. Bis dahin halten die Teilnehmer ihre Sperren.
why-two-phase-no-vote = { $node } erhält keine Stimme von { $awaited } und bricht jede Transaktion, die sie braucht, nach { $timeout } ab.
    .past = { $node } hat auf Stimmen von { $awaited } gewartet.
    .rule = Ein Commit braucht alle Stimmen, keine Mehrheit. Während eine Transaktion wartet, halten ihre Sperren auch andere auf.
why-two-phase-late-vote = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als der Timeout für Stimmen von { $timeout }.
    .rule = Ein Commit braucht jede Stimme, also bricht der Koordinator jede Transaktion ab, deren Stimmen nach dem Timeout eintreffen.
why-two-phase-no-prepare-record = Auf { $awaited } lässt sich kein Ja auf die Platte schreiben. { $node } bricht nach { $timeout } ab.
    .past = { $node } hat auf Stimmen gewartet, die sich auf { $awaited } nicht speichern ließen.
    .rule = Ein Ja ist eine Zusage, die einen Absturz überstehen muss, also kommt zuerst der Sync. Ein Commit braucht alle Stimmen.
why-two-phase-refused = { $node } erhält keine Verbindung zu { $awaited } und bricht jede Transaktion ab, die dort ein Konto braucht.
    .rule = Ein Commit braucht die Stimme jedes beteiligten Teilnehmers, und jedes Konto liegt auf nur einem Server.
why-two-phase-slow = { $node } { $node-count ->
    [one] ist
   *[other] sind
 } langsam, und damit auch jede Transaktion, die dorthin muss.
    .rule = Eine Transaktion braucht den Koordinator und alle Stimmen. Sie hält ihre Sperren, bis der Langsamste geantwortet hat.

## Decisions

why-two-phase-aborts =
    .rule = Der Koordinator bricht ab, wenn eine Stimme ausbleibt. Das ist sicher, weil niemand vor seiner Entscheidung committet.
why-two-phase-doubts =
    .rule = Ein Teilnehmer, der mit Ja gestimmt hat, darf nicht allein entscheiden. Er hält seine Sperren und fragt immer wieder nach.
why-two-phase-learns =
    .rule = Ein Commit im Log ist endgültig, und eine beendete Transaktion ohne Commit-Eintrag gilt als abgebrochen (Presumed Abort).
    .phase = Ungewissheit
why-two-phase-reads-commits =
    .rule = Er sendet die gefundenen Commits erneut und meldet jede andere frühere Transaktion als abgebrochen (Presumed Abort).
why-two-phase-reads-prepared =
    .rule = Ein Teilnehmer weiß nur, was auf seiner Platte steht. Er sperrt die Konten zugesagter Transaktionen wieder und fragt nach dem Ergebnis.

## Trade-offs

tradeoff-two-phase-commit-timeout =
    .lower = Auch eine Transaktion, die nur langsam ist, wird früher abgebrochen.
    .higher = Eine Transaktion, die auf einen ausgefallenen Teilnehmer wartet, hält ihre Sperren länger.
tradeoff-two-phase-commit-patience =
    .lower = Teilnehmer fragen auch nach Transaktionen, die nur langsam sind.
    .higher = Ein Teilnehmer, der die Entscheidung verpasst hat, hält seine Sperren länger.
tradeoff-two-phase-commit-cooperative =
    .on = Das kostet mehr Nachrichten und hilft nicht, wenn alle Teilnehmer im Ungewissen sind.
    .off = Ein Teilnehmer im Ungewissen kann das Ergebnis nur vom Koordinator erfahren.
