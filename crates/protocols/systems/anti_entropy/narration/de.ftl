why-anti-entropy-rule = Jedes Replikat antwortet allein und gleicht sich alle { $value } mit einem zufälligen Peer ab.
    .rule = Keine Anfrage wartet auf ein anderes Replikat. Weichen zwei bei einem Schlüssel ab, gewinnt der höhere Zeitstempel.

why-anti-entropy-no-replica = Kein Replikat läuft.
    .rule = Ein einziges Replikat würde für Reads und Writes genügen, weil keine Anfrage ein Quorum braucht.
why-anti-entropy-sticky = { $node } erhält keine Antwort von { $awaited }, dem einzigen Replikat, das er nutzt.
    .rule = Jedes Replikat könnte ihn bedienen, aber dieser Client macht kein Failover. Die anderen Replikate bedienen ihre Clients weiter.
why-anti-entropy-any = Die Anfragen, die { $node } an { $awaited } schickt, bleiben unbeantwortet.
    .rule = Der Client wählt für jeden Versuch ein zufälliges Replikat. Jedes andere kann ihn bedienen, weil es kein Quorum gibt.
why-anti-entropy-absent = Die anderen Replikate arbeiten ohne { $awaited } weiter.
    .rule = Keine Anfrage braucht ein Quorum. Ein Replikat, das zurückkehrt, liefert veraltete Werte, bis es sich mit einem Peer abgeglichen hat.
why-anti-entropy-split = { $node } kann sich nicht mit { $awaited } abgleichen, also können ihre Werte auseinanderlaufen.
    .rule = Jedes Replikat nimmt Writes allein an. Sind sie wieder verbunden, gewinnt pro Schlüssel der höhere Zeitstempel, und der andere Write ist verloren.
why-anti-entropy-detour = { $node } kann sich nicht mit { $awaited } abgleichen, aber ihre Updates laufen über andere Replikate.
    .rule = Ein Replikat gibt alles weiter, was es speichert, deshalb genügt ein beliebiger Weg zwischen zwei Replikaten.
why-anti-entropy-disk-full = { $node } lehnt Writes ab, weil seine Platte voll ist, beantwortet aber weiter Reads.
    .rule = Auch die Updates der Peers lassen sich nicht speichern, deshalb veralten seine Werte, bis die Platte wieder Platz hat.
why-anti-entropy-disk-stalled = { $node } bestätigt keine Writes, weil er sie nicht auf die Platte synchronisieren kann.
    .rule = Die Writes liegen schon im Speicher, deshalb sehen Reads und andere Replikate sie auch dann, wenn der Client ein Timeout erhält.
why-anti-entropy-empty-disk = { $node } wurde mit leerer Platte neu gestartet und beantwortet sofort Reads.
    .rule = Anti-Entropy kopiert die Schlüssel von den Peers zurück. Ein Write, den er noch nicht weitergegeben hatte, ist verloren.
why-anti-entropy-clock = Die Uhr von { $node } weicht um { $error } ab und stempelt die Writes, die er annimmt.
    .rule = Der höhere Zeitstempel gewinnt, deshalb kann ein späterer Write bestätigt werden und dann gegen einen früheren verlieren.
why-anti-entropy-slow = { $node } ist langsam, aber das verzögert nur die Anfragen, die an ihn gehen.
    .rule = Kein Replikat wartet auf ein anderes, bevor es antwortet.

why-anti-entropy-stale = Ein Replikat antwortet aus seiner eigenen Kopie, der Writes anderer Replikate fehlen können.
    .rule = Updates verbreiten sich nur im Hintergrund. Dann gewinnt der höhere Zeitstempel, auch wenn dieser Write nicht der letzte war.
why-anti-entropy-one-copy = Ein Write wird bestätigt, sobald ein einziges Replikat ihn synchronisiert hat.
    .rule = Er ist verloren, wenn diese Platte vor der nächsten Runde ausfällt oder ein anderer Write auf den Schlüssel einen höheren Zeitstempel hat.

tradeoff-anti-entropy-interval =
    .lower = Die Replikate senden ihre Digests öfter, und Reads können trotzdem veraltet sein.
    .higher = Updates brauchen länger zu den anderen Replikaten.
