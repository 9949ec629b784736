why-epidemics-rule = { $spread ->
    [rumors] Standorte tauschen neue Updates alle { $cycle } mit einem zufälligen Peer aus, bis sie das Interesse verlieren.
    [mail] Der Standort, der einen Write annimmt, schickt ihn einmal per Direct Mail an alle anderen.
   *[none] Ein Standort nimmt Writes allein an und verbreitet weder Gerüchte noch Direct Mail.
 }
    .rule = { $repair ->
        [on] Alle { $every } vergleicht jeder Standort zudem alle seine Daten mit einem zufälligen Peer, was Verpasstes repariert.
       *[off] Anti-Entropy ist aus, deshalb erhält ein Standort ein verpasstes Update später nicht mehr.
    }

why-epidemics-no-site = Kein Standort läuft.
    .rule = Ein einziger Standort würde für Reads und Writes genügen, weil keine Anfrage ein Quorum braucht.
why-epidemics-sticky = { $node } erhält keine Antwort von { $awaited }, dem einzigen Standort, den er nutzt.
    .rule = Jeder Standort könnte ihn bedienen, aber dieser Client macht kein Failover. Die anderen Standorte bedienen ihre Clients weiter.
why-epidemics-any = Die Anfragen, die { $node } an { $awaited } schickt, bleiben unbeantwortet.
    .rule = Der Client wählt für jeden Versuch einen zufälligen Standort. Jeder andere kann ihn bedienen, weil es kein Quorum gibt.
why-epidemics-absent = Die anderen Standorte arbeiten weiter, aber ihre Updates erreichen { $awaited } nicht.
    .rule = { $repair ->
        [on] Ein Standort, der zurückkehrt, holt per Anti-Entropy auf, die er alle { $every } mit einem zufälligen Peer ausführt.
       *[off] Anti-Entropy ist aus, deshalb verpasst ein Standort, der zurückkehrt, jedes Update, das nicht mehr verbreitet wird.
    }
why-epidemics-split = { $node } kann keine Updates mit { $awaited } austauschen, aber beide Seiten nehmen weiter Writes an.
    .rule = { $repair ->
        [on] Sind sie wieder verbunden, repariert Anti-Entropy die Unterschiede, und pro Schlüssel gewinnt der höhere Zeitstempel.
       *[off] Anti-Entropy ist aus, deshalb erreicht ein Update, dessen Verbreitung vor der Wiederverbindung endet, die andere Seite nie.
    }
why-epidemics-detour = { $node } erreicht { $awaited } nicht, aber ihre Updates können über andere Standorte laufen.
    .rule = Jeder Standort wählt seine Peers zufällig und gibt weiter, was er erfährt, deshalb ist keine einzelne Verbindung nötig.
why-epidemics-disk-full = { $node } lehnt Writes ab und verwirft eintreffende Updates, weil seine Platte voll ist.
    .rule = { $repair ->
        [on] Er beantwortet Reads weiter aus seinen alten Daten. Anti-Entropy repariert ihn, sobald die Platte wieder Platz hat.
       *[off] Er beantwortet Reads weiter aus alten Daten. Anti-Entropy ist aus, also verpasst er jedes Update, dessen Verbreitung inzwischen endet.
    }
why-epidemics-empty-disk = { $node } wurde mit leerer Platte neu gestartet und beantwortet sofort Reads.
    .rule = { $repair ->
        [on] Anti-Entropy kopiert die Einträge von den Peers zurück. Ein Write, den er noch nicht weitergegeben hatte, ist verloren.
       *[off] Anti-Entropy ist aus, deshalb erhält er nur die Updates zurück, die andere Standorte noch verbreiten.
    }
why-epidemics-disk-stalled = { $node } bestätigt keine Writes, weil er sie nicht auf die Platte synchronisieren kann.
    .rule = Reads und Gossip warten nicht auf die Platte, deshalb kann sich ein Write verbreiten, auch wenn sein Client ein Timeout erhält.
why-epidemics-clock = Die Uhr von { $node } weicht um { $error } ab und stempelt alle Writes, die er annimmt.
    .rule = Der höhere Zeitstempel gewinnt, deshalb kann ein späterer Write bestätigt werden und dann gegen einen früheren verlieren.
why-epidemics-slow = { $node } ist langsam, aber das verzögert nur seine eigenen Clients und die Updates, die er weitergibt.
    .rule = Kein Standort wartet auf einen anderen, bevor er antwortet.

why-epidemics-stale = Ein Standort antwortet aus seiner eigenen Kopie, auch wenn ein Write ihn nicht erreicht hat oder mit seiner Platte verloren ging.
    .rule = { $repair ->
        [on] Anti-Entropy repariert Kopien alle { $every } im Hintergrund, aber ein Read wartet nicht darauf.
       *[off] Anti-Entropy würde Kopien später reparieren, aber Reads würden nicht darauf warten. Ohne sie kann eine Kopie für immer veraltet bleiben.
    }
why-epidemics-expiry = Die meisten Standorte löschen ein Death Certificate nach { $value }.
    .rule = Ein Standort, der die Löschung länger verpasst hat, kann den gelöschten Eintrag wieder verbreiten.
why-epidemics-no-certificates = Eine Löschung hinterlässt kein Death Certificate.
    .rule = Für andere Standorte sieht ein gelöschter Eintrag wie ein fehlender aus, deshalb schicken sie ihn zurück.
why-epidemics-one-copy = Ein Write wird bestätigt, sobald ein einziger Standort ihn synchronisiert hat.
    .rule = Er ist verloren, wenn diese Platte vor seiner Verbreitung ausfällt oder ein anderer Write auf den Schlüssel einen höheren Zeitstempel hat.
why-epidemics-awakens =
    .rule = Einige Standorte behalten jedes abgelaufene Zertifikat und verbreiten es erneut, wenn der gelöschte Eintrag wieder auftaucht.

tradeoff-epidemics-anti-entropy = Standorte vergleichen regelmäßig alle ihre Daten, was weit mehr kostet als ein Gerücht, und Reads können trotzdem veraltet sein.
tradeoff-epidemics-anti-entropy-every =
    .lower = Standorte vergleichen öfter alle ihre Daten, und Reads können trotzdem veraltet sein.
    .higher = Ein Standort, der ein Update verpasst hat, wird später repariert.
tradeoff-epidemics-k =
    .higher = Standorte verbreiten ein Update länger, meist an Standorte, die es schon haben.
    .lower = Ein Gerücht stirbt eher aus, bevor es jeden Standort erreicht hat.
tradeoff-epidemics-certificate-for =
    .higher = Jeder Standort speichert jedes Death Certificate länger.
    .lower = Schon ein kürzerer Ausfall eines Standorts kann einen gelöschten Eintrag zurückbringen.
tradeoff-epidemics-certificates =
    .on = Jeder Standort muss für jeden gelöschten Eintrag ein Zertifikat speichern.
tradeoff-epidemics-mail =
    .on = Jeder Write geht an jeden Standort, und verlorene Mail wird nicht erneut gesendet.
    .off = Updates brauchen länger zu den anderen Standorten.
