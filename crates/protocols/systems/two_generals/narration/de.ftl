why-two-generals-rule = Ein General greift nur an, wenn jede erwartete Nachricht vor Ablauf der Frist angekommen ist.
    .rule = Der Sender der letzten Nachricht kann nicht wissen, ob sie angekommen ist, und greift deshalb vielleicht allein an.
why-two-generals-always = n1 greift immer an, n2 nur, wenn ihn der Plan vor Ablauf der Frist erreicht.
    .rule = Ohne Bestätigung kann n1 nicht wissen, ob der Plan angekommen ist, und greift deshalb vielleicht allein an.
why-two-generals-absent = { $awaited } läuft nicht, deshalb können die Generäle keinen Angriff vereinbaren.
    .past = { $awaited } lief nicht, deshalb konnten die Generäle keinen Angriff vereinbaren.
    .rule = { $acknowledgments ->
        [0] n1 greift an, wann immer er läuft, weil er keine Antwort erwartet. n2 greift nur an, wenn der Plan ankommt.
       *[other] Ein fehlender Verbündeter ist von einem abgefangenen Boten nicht zu unterscheiden. Fehlt am Ende eine Nachricht, bleibt ein General im Lager.
    }
why-two-generals-cut = Kein Bote von { $awaited } erreicht { $peer }, deshalb kann { $peer } bei keinem neuen Angriff mitmachen.
    .past = Kein Bote von { $awaited } erreichte { $peer }, deshalb konnte { $peer } bei keinem Angriff mitmachen.
    .rule = Ein General, dem bei Ablauf der Frist eine Nachricht fehlt, bleibt im Lager. Der andere greift allein an, außer auch ihm fehlt eine.
why-two-generals-no-reply-needed = Kein Bote von n2 kann n1 erreichen, aber n1 erwartet auch keinen.
    .rule = Ohne Bestätigungen ist der Plan die einzige Nachricht, und er geht von n1 an n2.
why-two-generals-skew = Die Uhr von { $node } ist der anderen um { $skew } voraus, also kann der Plan seine Runde verfehlen.
    .rule = Jeder General beginnt nach seiner Uhr alle { $value } eine Runde und nimmt deren Nachrichten nur in der ersten Hälfte an.
why-two-generals-small-skew = Die Uhr von { $node } ist der anderen um { $skew } voraus, aber die Runden überlappen sich noch.
    .rule = Jeder General beginnt nach seiner Uhr alle { $value } eine Runde und nimmt deren Nachrichten nur in der ersten Hälfte an.
why-two-generals-last-message = Der Sender der letzten Nachricht kann nicht wissen, ob sie ankam, und kann daher allein angreifen.
    .rule = Eine weitere Bestätigung würde den Zweifel nur zum anderen General verschieben. Kein Protokoll beseitigt ihn.

why-two-generals-ignores =
    .rule = Eine Nachricht zählt nur in ihrer eigenen Runde und vor Ablauf der Frist, gemessen an der Uhr des Empfängers.
why-two-generals-too-late =
    .rule = Ein Angriff wird für eine Runde vereinbart. Ein General, der sie verpasst hat, greift also nicht später an.

tradeoff-two-generals-messengers =
    .higher = Die Generäle schicken mehr Boten, und ein Angriff allein wird seltener, bleibt aber möglich.
tradeoff-two-generals-acknowledgments =
    .higher = Mehr Nachrichten müssen ankommen, also werden Angriffe zu zweit seltener.
    .lower = Der Absender der letzten Nachricht kann weiterhin allein angreifen.
tradeoff-two-generals-round =
    .higher = Die Generäle haben seltener Gelegenheit zum Angriff.
    .lower = Ein Bote hat weniger Zeit, um anzukommen.

why-two-generals-running = Die Generäle schicken einander Boten
why-two-generals-out-of-step = Die Runden der Generäle sind verschoben
why-two-generals-stalled = Die Generäle können keinen Angriff vereinbaren
