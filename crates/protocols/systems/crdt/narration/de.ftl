why-crdt-rule = { $mode ->
    [state] Jedes Replikat antwortet allein und schickt alle { $interval } seinen ganzen Zustand an einen zufälligen Peer.
    [delta] Jedes Replikat antwortet allein und schickt alle { $interval } einem zufälligen Peer, was diesem fehlt.
   *[operations] Jedes Replikat antwortet allein und schickt jede Operation an alle anderen.
 }
    .rule = { $type ->
        [pn] Der Zähler führt die Erhöhungen und Verringerungen jedes Standorts getrennt, sodass keine verloren geht oder doppelt zählt.
        [g] Der Zähler führt die Erhöhungen jedes Standorts getrennt, sodass keine verloren geht oder doppelt zählt.
        [largest] Der Zähler ist eine einzelne Zahl. Beim Zusammenführen gilt das Maximum, wodurch nebenläufige Updates verloren gehen.
        [added] Der Zähler ist eine einzelne Zahl. Beim Zusammenführen gilt die Summe, wodurch Updates mehrfach zählen.
        [last_writer] Von nebenläufigen Writes behält jedes Replikat den mit dem höchsten logischen Zeitstempel.
        [multi_value] Das Register behält alle nebenläufigen Werte, bis ein Write, der sie gesehen hat, sie ersetzt.
        [arrival] Der zuletzt eintreffende Wert gewinnt, deshalb hängt das Ergebnis von der Reihenfolge der Nachrichten ab.
        [add_wins] Jedes Hinzufügen hat ein eindeutiges Tag, und ein Entfernen trifft nur gesehene Tags, deshalb gewinnt ein nebenläufiges Hinzufügen.
        [plain] Die Menge hat keine Tags, deshalb weiß ein Replikat nicht, ob ein Hinzufügen vor oder nach einem Entfernen kam.
        [rga] Jedes Zeichen hat eine eindeutige ID und folgt seinem Vorgänger, deshalb ergeben nebenläufige Änderungen überall dasselbe.
       *[index] Änderungen beziehen sich auf Positionen, und nebenläufige Änderungen verschieben diese Positionen.
    }

why-crdt-no-replica = Kein Replikat läuft.
    .rule = Ein einziges Replikat würde für Reads und Updates genügen, weil keine Anfrage ein Quorum braucht.
why-crdt-sticky = { $node } erhält keine Antwort von { $awaited }, dem einzigen Replikat, das er nutzt.
    .rule = Jedes Replikat könnte ihn bedienen, aber dieser Client macht kein Failover. Die anderen Replikate bedienen ihre Clients weiter.
why-crdt-any = Die Anfragen, die { $node } an { $awaited } schickt, bleiben unbeantwortet.
    .rule = Der Client wählt für jeden Versuch ein zufälliges Replikat. Jedes andere kann ihn bedienen, weil es kein Quorum gibt.
why-crdt-absent = Die anderen Replikate nehmen ohne { $awaited } weiter Updates an.
    .rule = { $mode ->
        [state] Kein Update braucht ein Quorum. Ein Replikat, das zurückkehrt, holt auf, indem es den ganzen Zustand eines Peers übernimmt.
        [delta] Kein Update braucht ein Quorum. Jedes Replikat behält seine Deltas, bis alle Peers sie bestätigt haben.
       *[operations] Kein Update braucht ein Quorum. Jedes Replikat sendet seine Operationen erneut, bis alle Peers sie bestätigt haben.
    }
why-crdt-split = { $node } kann keine Updates an { $awaited } schicken, aber beide Seiten nehmen weiter neue an.
    .rule = { $merge ->
        [crdt] Ihre Werte laufen vorerst auseinander. Nebenläufige Updates ergeben in jeder Reihenfolge dasselbe, also stimmen sie später wieder überein.
       *[naive] Ihre Werte laufen auseinander. Dieser Typ ist kein CRDT, deshalb kann das Zusammenführen ein falsches Ergebnis liefern.
    }
why-crdt-detour = { $node } erreicht { $awaited } nicht, aber seine Updates laufen über ein anderes Replikat.
    .rule = Ein Replikat gibt übernommene Updates weiter, deshalb genügt ein beliebiger Weg zwischen zwei Replikaten.
why-crdt-no-detour = { $node } kann seine Operationen nicht an { $awaited } schicken, und kein anderes Replikat leitet sie weiter.
    .rule = Operationen werden in kausaler Reihenfolge angewendet, deshalb müssen auch spätere warten, die von ihnen abhängen.
why-crdt-no-disk = { $node } kann nicht auf seine Platte schreiben, deshalb müssen seine Antworten und neuen Updates warten.
    .rule = Ein Replikat gibt ein Update erst bekannt, wenn es auf der Platte liegt. Die anderen Replikate warten nicht darauf.
why-crdt-empty-disk = { $node } hat seine Platte verloren und wurde mit leerem Zustand neu gestartet.
    .rule = { $mode ->
        [state] Der ganze Zustand eines Peers stellt die Daten wieder her. Bis dahin vergibt er alte Update-IDs erneut, sodass Peers neue Updates übersehen können.
       *[other] Seine Peers senden nicht erneut, was er bestätigt hatte. Er vergibt zudem alte Update-IDs erneut, sodass sie neue Updates übersehen können.
    }
why-crdt-slow = { $node } ist langsam, aber das verzögert nur seine eigenen Clients und die Updates, die er weitergibt.
    .rule = Kein Replikat wartet auf ein anderes, bevor es antwortet.

why-crdt-naive = Dieser Typ ist kein CRDT, deshalb hängt sein Wert davon ab, wie und wann die Updates eintreffen.
    .rule = Replikate kommen nur sicher auf den richtigen Wert, wenn Umordnen oder Wiederholen von Updates das Ergebnis nicht ändern kann.
why-crdt-reused-ids = Ein Replikat, das seine Platte verliert, vergisst, welche Updates es erzeugt und gesehen hat.
    .rule = Updates, die nur dieses Replikat hatte, sind verloren. Es vergibt ihre IDs erneut, sodass Peers neue Updates für bekannte halten können.
why-crdt-stale = Ein Replikat antwortet aus seinem eigenen Zustand, dem Updates anderer Replikate fehlen können.
    .rule = Schnellere Replikation macht veraltete Reads seltener. Nur Koordination schließt sie aus oder sichert eine Grenze wie „nie unter null“.
why-crdt-below-zero =
    .rule = Jeder Standort prüft nur seine eigene Kopie, deshalb können zwei Standorte beide das letzte Stück nehmen.

tradeoff-crdt-type = Die Daten tragen Metadaten, etwa Zählerstände pro Standort oder eindeutige IDs.
tradeoff-crdt-by =
    .state = Jede Nachricht enthält den ganzen Zustand, so klein die Änderung auch ist.
    .delta = Jedes Replikat muss seine Deltas behalten, bis alle anderen sie bestätigt haben.
    .operations = Jede Operation muss jedes Replikat direkt erreichen, genau einmal und in kausaler Reihenfolge.
tradeoff-crdt-interval =
    .lower = Die Replikate senden mehr Nachrichten, und Reads können trotzdem veraltet sein.
    .higher = Updates brauchen länger zu den anderen Replikaten.
