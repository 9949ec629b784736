why-membership-rule = { $detector ->
    [heartbeats] Alle { $period } schickt jedes Mitglied allen anderen einen Heartbeat.
    [phi] Alle { $period } schickt jedes Mitglied allen anderen einen Heartbeat.
   *[other] In jeder Periode von { $period } pingt ein Mitglied ein anderes an und gibt per Gossip weiter, was es weiß.
 }
    .rule = { $detector ->
        [swim] Ein Mitglied, das nicht antwortet, wird verdächtigt und für tot erklärt, wenn es den Verdacht nicht rechtzeitig widerlegt.
        [strict] Der Verdacht ist abgeschaltet, deshalb wird ein Mitglied schon nach einer verpassten Probe für tot erklärt.
        [heartbeats] Jedes Mitglied entscheidet selbst, dass ein anderes tot ist, wenn dessen Heartbeats länger als das Timeout ausbleiben.
       *[phi] Jedes Mitglied lernt die üblichen Abstände der Heartbeats und erklärt ein anderes für tot, wenn dessen Schweigen zu unwahrscheinlich ist.
    }

why-membership-progress-running = Die Mitglieder überwachen einander
why-membership-progress-detecting = Ein stummes Mitglied wird noch geführt
why-membership-progress-wrong = Ein lebendes Mitglied wird beschuldigt
why-membership-progress-none = Kein Mitglied läuft

why-membership-nobody = Kein Mitglied läuft.
    .rule = Es gibt keine zentrale Überwachung, deshalb können nur Mitglieder einen Ausfall erkennen.
why-membership-unnoticed = { $awaited } schweigt, aber die Mitglieder, die es nicht erreichen, führen es noch als lebendig.
    .rule = Jedes Mitglied pingt pro Periode nur ein anderes an, deshalb bleibt ein Ausfall unbemerkt, bis eine Probe dieses Mitglied trifft.
why-membership-probing = { $node } wartet darauf, dass { $awaited } seinen Ping beantwortet: { $elapsed } von { $limit }.
    .past = { $node } wartete darauf, dass { $awaited } seinen Ping beantwortet.
    .rule = Die Probe scheitert, wenn bis zum Ende der Periode kein Ack eintrifft, weder direkt noch über ein anderes Mitglied.
why-membership-suspicion = { $awaited } steht unter Verdacht und wird in { $left } für tot erklärt, falls es ihn nicht widerlegt.
    .past = { $awaited } stand unter Verdacht, und die anderen warteten auf eine Widerlegung.
    .rule = Ein langsames Mitglied sieht aus wie ein abgestürztes, deshalb erklärt SWIM es erst für tot, wenn der Verdacht nach { $limit } abläuft.
why-membership-spreading = Die Nachricht, dass { $awaited } tot ist, kennen { $have } der { $need } Mitglieder, die es nicht erreichen.
    .rule = Mitglieder hängen Updates an ihre Pings und Acks an, deshalb braucht die Nachricht einige Perioden, um sich zu verbreiten.
why-membership-heartbeat = Die Mitglieder warten auf einen Heartbeat von { $awaited }: { $elapsed } von { $limit }.
    .past = Die Mitglieder warteten auf einen Heartbeat von { $awaited }.
    .rule = { $detector ->
        [phi] Bei den üblichen Abständen der Heartbeats und der erlaubten Pause überschreitet Phi seine Schwelle nach { $limit } Schweigen.
       *[other] Sie können ein abgestürztes Mitglied nicht von einem langsamen unterscheiden und erklären es erst nach { $limit } Schweigen für tot.
    }
why-membership-detected = { $awaited } ist ausgefallen, und alle laufenden Mitglieder haben es für tot erklärt.
    .rule = { $detector ->
        [heartbeats] Nach einem Neustart genügt sein erster Heartbeat, damit die anderen es wieder als lebendig führen.
        [phi] Nach einem Neustart genügt sein erster Heartbeat, damit die anderen es wieder als lebendig führen.
       *[other] Sie prüfen es nicht mehr. Um zurückzukehren, muss es eine höhere Inkarnation verkünden.
    }
why-membership-excluded = { $node } { $node-count ->
    [one] hat { $awaited } für tot erklärt, obwohl { $awaited } nicht abgestürzt ist.
   *[other] haben { $awaited } für tot erklärt, obwohl { $awaited } nicht abgestürzt ist.
 }
    .rule = Ein Failure Detector sieht nur Schweigen, deshalb wirkt ein pausiertes oder abgeschnittenes Mitglied wie ein abgestürztes.
why-membership-indirect = { $node } erhält kein Ack von { $awaited }, aber andere Mitglieder können es stellvertretend anpingen.
    .rule = Auch ein weitergeleitetes Ack zählt, deshalb muss eine einzelne gestörte Verbindung nicht dazu führen, dass ein Mitglied als tot gilt.
why-membership-no-helpers = { $node } erhält kein Ack von { $awaited } und bittet kein anderes Mitglied, es zu versuchen.
    .rule = Ohne indirekte Probes lässt eine einzelne gestörte Verbindung ein gesundes Mitglied tot erscheinen.
why-membership-late-ack = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als die Protokollperiode von { $timeout }.
    .rule = Ein Ack zählt nur, wenn es vor dem Ende der Periode eintrifft, also scheitern auch Pings an ein gesundes Mitglied.
why-membership-wrongly-suspected = { $node } { $node-count ->
    [one] verdächtigt { $awaited }, das in Wirklichkeit läuft und erreichbar ist.
   *[other] verdächtigen { $awaited }, das in Wirklichkeit läuft und erreichbar ist.
 }
    .rule = Sobald { $awaited } vom Verdacht erfährt, widerlegt es ihn mit einer höheren Inkarnation. Die muss sich vor dem Timeout verbreiten.
why-membership-wrongly-dead = { $node } { $node-count ->
    [one] führt { $awaited } als tot, obwohl { $awaited } läuft und erreichbar ist.
   *[other] führen { $awaited } als tot, obwohl { $awaited } läuft und erreichbar ist.
 }
    .rule = { $detector ->
        [heartbeats] Ein Mitglied gilt wieder als lebendig, sobald sein nächster Heartbeat verarbeitet ist.
        [phi] Ein Mitglied gilt wieder als lebendig, sobald sein nächster Heartbeat verarbeitet ist.
       *[other] Nur { $awaited } kann das mit einer höheren Inkarnation widerlegen. Tote werden nicht angepingt, also kann dafür ein Push/Pull nötig sein.
    }
why-membership-slow = { $node } ist langsam, gilt aber als lebendig, solange seine Nachrichten rechtzeitig eintreffen.
    .rule = Ein Failure Detector prüft nur Fristen. Ein Mitglied, das weit zurückfällt, kann beschuldigt werden und andere zu Unrecht beschuldigen.
why-membership-risk = Kein Failure Detector kann ein abgestürztes Mitglied von einem langsamen oder abgeschnittenen unterscheiden.
    .rule = Ein kurzes Timeout erklärt lebende Mitglieder für tot, und ein langes lässt abgestürzte auf der Liste.

why-membership-suspects =
    .rule = Ein Mitglied, das eine Probe verpasst, wird verdächtigt. Der Verdacht verbreitet sich per Gossip, damit es ihn widerlegen kann.
why-membership-dead =
    .rule = { $detector ->
        [swim] Ein Mitglied, das den Verdacht nicht rechtzeitig widerlegt, wird für tot erklärt, und das verbreitet sich per Gossip.
        [strict] Der Verdacht ist abgeschaltet, deshalb genügt eine verpasste Probe, um ein Mitglied für tot zu erklären.
        [heartbeats] Jedes Mitglied entscheidet das selbst, sobald die Heartbeats länger als das Timeout ausbleiben.
       *[phi] Jedes Mitglied entscheidet das selbst, sobald Phi die Schwelle überschreitet.
    }
why-membership-alive =
    .rule = { $detector ->
        [heartbeats] Ein einziger Heartbeat genügt, um ein Mitglied wieder als lebendig zu führen.
        [phi] Ein einziger Heartbeat genügt, um ein Mitglied wieder als lebendig zu führen.
       *[other] Eine höhere Inkarnation hebt alle früheren Meldungen über ein Mitglied auf.
    }
why-membership-objects = { $node } erfährt, dass es als verdächtig oder tot gilt, und widerlegt das mit Inkarnation { $incarnation }.
    .rule = Nur ein Mitglied selbst kann seine Inkarnation erhöhen, deshalb beweist eine höhere, dass es lebt.

## Trade-offs

tradeoff-membership-suspicion-mult =
    .lower = Schon eine kürzere Pause oder Verzögerung genügt, damit ein lebendes Mitglied für tot erklärt wird.
    .higher = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
tradeoff-membership-patience =
    .lower = Schon eine kürzere Pause oder Verzögerung genügt, damit ein lebendes Mitglied für tot erklärt wird.
    .higher = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
tradeoff-membership-pause =
    .lower = Schon eine kürzere Pause oder Verzögerung genügt, damit ein lebendes Mitglied für tot erklärt wird.
    .higher = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
tradeoff-membership-threshold =
    .lower = Schon eine kürzere Pause oder Verzögerung genügt, damit ein lebendes Mitglied für tot erklärt wird.
    .higher = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
tradeoff-membership-suspicion =
    .on = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
    .off = Schon eine kürzere Pause oder Verzögerung genügt, damit ein lebendes Mitglied für tot erklärt wird.
tradeoff-membership-period =
    .lower = Die Mitglieder senden mehr Nachrichten, und jede hat weniger Zeit anzukommen.
    .higher = Ein wirklich abgestürztes Mitglied bleibt länger auf der Liste.
tradeoff-membership-timeout =
    .lower = Ein nur verspätetes Ack löst früher indirekte Pings aus.
    .higher = Indirekte Pings beginnen später.
tradeoff-membership-lifeguard =
    .on = Ein echter Absturz wird später erkannt, wenn nur wenige Mitglieder den Verdacht bestätigen.
    .off = Ein langsames Mitglied beschuldigt eher gesunde.
tradeoff-membership-helpers =
    .higher = Jeder verpasste Ping verursacht weitere Nachrichten.
