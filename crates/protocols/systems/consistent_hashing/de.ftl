# A hash ring whose servers join and leave.

consistent-hashing = Consistent Hashing
    .summary = Schlüssel und Knoten werden auf denselben Ring gehasht. Ein Schlüssel gehört dem nächsten Knoten im Uhrzeigersinn.
consistent-hashing-param-virtual-nodes = Virtuelle Knoten
    .help = Punkte, die jeder Knoten auf dem Ring hat. Mehr Punkte machen die Anteile gleichmäßiger.
    .unit = pro Knoten
consistent-hashing-param-stock = Gespeicherte Schlüssel
    .help = Schlüssel, die von Anfang an da sind, neben denen, die Clients schreiben.
consistent-hashing-param-batch = Schlüssel pro Kopie
    .help = So viele Schlüssel trägt eine Kopiernachricht.
consistent-hashing-param-pace = Kopieren alle
    .help = Pause zwischen zwei Kopien vom selben Besitzer. So lange wird auch auf eine Antwort gewartet.
consistent-hashing-param-sync =
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Die Antwort an den Client wartet darauf.
consistent-hashing-param-broken =
    .help = Ein Fehler zum Finden: Ein neuer Knoten antwortet für seine Schlüssel, bevor der alte Besitzer damit aufgehört hat. Oder bei der Übergabe fehlt, was seit dem Kopieren geschrieben wurde. Oder ein neuer Knoten antwortet nie für Schlüssel, die er bekommen hat.
    .early = Antwortet zu früh
    .no_latest = Vergisst das Neueste
    .unclaimed = Schlüssel, für die niemand antwortet
consistent-hashing-series-keys-moved = Umgezogene Schlüssel
consistent-hashing-series-moved-share = Anteil umgezogener Schlüssel
consistent-hashing-series-modulo-share = Anteil, der mit Hash mod N umzöge
consistent-hashing-lane-members = Mitglieder
consistent-hashing-action-add-node = Knoten aufnehmen
consistent-hashing-action-decommission = Austreten
    .short = Austreten
consistent-hashing-promise-durable = Kein Umzug von Schlüsseln verliert bestätigte Daten.
consistent-hashing-promise-linearizable = Für einen Schlüssel antwortet immer höchstens ein Knoten.
consistent-hashing-promise-live = Jeder Schlüssel hat nur eine Kopie: Ist sein Besitzer weg, schlagen die Anfragen fehl.

role-shard = Shard
ring-joins = tritt dem Ring bei und beginnt, seine Schlüssel zu kopieren
ring-hands-over = antwortet nicht mehr für die Schlüssel von { $joiner } und schickt die { $count }, die sich seit dem Kopieren geändert haben
ring-takes-over = antwortet für die Schlüssel, die { $owner } gehörten
ring-breach-owners = { $old } und { $new } antworten beide für die Schlüssel, die vom einen zum anderen umziehen
ring-leaves = beginnt zu gehen: seine Nachbarn auf dem Ring kopieren seine Schlüssel
ring-left = hat den Ring verlassen
ring-is-leaving = geht: seine Nachbarn kopieren seine Schlüssel
ring-is-out = hat den Ring verlassen
ring-keys = Schlüssel
ring-token = Murmur3-Token
ring-way-any = Ein Client fragt irgendeinen Knoten. Alle kennen den Ring.
ring-way-owner = Wer gefragt wird, schickt die Anfrage weiter an { $owner }, dessen Punkt im Uhrzeigersinn der nächste ist.
ring-requests = Anfragen
ring-orphans = Verwaiste Schlüssel

kind-forwarded-request = Weitergeleitete Anfrage
kind-hand-over = Übergabe
kind-handed-over = Übergeben
kind-new-map = Neue Karte
kind-range-copy = Kopie eines Bereichs
kind-who-leaves = Wer geht

phrase-shards = { $number } Shards
