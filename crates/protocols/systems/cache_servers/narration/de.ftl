why-cache-servers-rule = Jeder Client bestimmt den Cache-Server eines Schlüssels und fragt bei einem Miss die Datenbank.
    .rule = { $placement ->
        [modulo] Der Server ist der Hash modulo der Zahl der Server, also wandern die meisten Schlüssel, wenn sie sich ändert.
        [plain-ring] Ein Schlüssel geht zum nächsten Punkt auf dem Hash-Ring. Jeder Server hat nur einen, also sind die Anteile ungleich.
        [ring] Ein Schlüssel geht zum nächsten Punkt auf dem Hash-Ring. Jeder Server hat { $points }, also wandern nur kleine Bögen.
        [slots] Der Hash wählt einen von 1.024 Slots, und bei einem Serverwechsel wandern nur dessen Slots.
        [ranges] Jeder Server hat einen Schlüsselbereich, also bleiben Nachbarn zusammen, und steigende Schlüssel treffen alle einen Server.
       *[other] Der Hash wählt den Server, und ein neuer Server übernimmt nur seinen Anteil der Schlüssel.
    }
why-cache-servers-no-database = Clients erhalten keine Antwort von { $awaited }, daher können ihre Schreibvorgänge und Cache-Misses nicht enden.
    .rule = Nur die Datenbank speichert Schreibvorgänge und füllt den Cache. Lesevorgänge mit Cache-Treffer gelingen weiter.
why-cache-servers-database-full = { $awaited } lehnt jeden Schreibvorgang ab, weil die Platte voll ist.
    .rule = Ein Schreibvorgang muss zuerst die Platte der Datenbank erreichen. Lesen braucht keinen Platz und funktioniert weiter.
why-cache-servers-database-stalled = Jeder Schreibvorgang wartet auf die hängende Platte von { $awaited }.
    .rule = Die Datenbank committet einen Schreibvorgang erst, wenn er auf der Platte ist. Bis dahin liefert das Lesen den vorigen Wert.
why-cache-servers-database-slow = { $awaited } ist langsam, daher dauern Schreibvorgänge und Cache-Misses länger.
    .rule = Nur Cache-Treffer kommen ohne die Datenbank aus. Sie führt nur begrenzt viele Abfragen gleichzeitig aus, der Rest wartet.
why-cache-servers-refuses = { $awaited } lehnt Verbindungen ab, daher gehen die Lesevorgänge für diesen Server direkt an die Datenbank.
    .rule = { $eject ->
        [on] Nach { $failures } Fehlern in Folge schließt ein Client den Server aus und hasht dessen Schlüssel auf die anderen.
       *[off] Der automatische Ausschluss ist aus, daher hashen Clients weiter Schlüssel auf ihn, und jeder dieser Lesevorgänge belastet die Datenbank.
    }
why-cache-servers-silent = { $awaited } antwortet nicht, daher wartet jede Anfrage an diesen Server erst einen Timeout von { $timeout } ab.
    .rule = Ein Lesevorgang geht dann an die Datenbank. Ein Schreibvorgang wird bestätigt, obwohl der Server noch den alten Wert haben kann.
why-cache-servers-slow = { $awaited } ist langsam, und Clients warten auf jede seiner Antworten bis zu { $timeout }.
    .rule = Allein der Hash bestimmt, welcher Server einen Schlüssel cacht. Ein Client macht erst nach dem Cache-Timeout ohne ihn weiter.
why-cache-servers-stand-in = { $node } vertritt den ausgeschlossenen Server { $awaited } und liefert alte Kopien, die kein Write invalidiert hat.
    .rule = Ein Vertreter behält, was er gecacht hat, auch von einem früheren Ausschluss. Ein Client, der { $awaited } nutzt, invalidiert nur dort.
why-cache-servers-returned = { $node } liefert alte Kopien, weil er Invalidierungen verpasst hat, während er ausgeschlossen oder unerreichbar war.
    .rule = Ein Client sendet einem ausgeschlossenen Server keine Invalidierungen, und nichts leert diesen Server, bevor er wieder genutzt wird.
why-cache-servers-ejected = { $awaited } ist aus der Serverliste von { $node } ausgeschlossen: { $elapsed } von { $limit }.
    .past = { $awaited } war aus der Serverliste von { $node } ausgeschlossen.
    .rule = Diese Clients lesen nicht von ihm und invalidieren seine Schlüssel nicht, daher kann er bei der Rückkehr veraltete Werte haben.

why-cache-servers-no-leases = Ohne Leases speichert ein Cache-Server jeden Wert, den ein Client aus der Datenbank gelesen hat.
    .rule = Invalidiert ein Schreibvorgang den Schlüssel zwischen Lesen und Speichern, bleibt der alte Wert im Cache.
why-cache-servers-warm-up = Nach einer Änderung der Serverliste kopiert ein Client fehlende Werte von ihrem vorigen Server.
    .rule = Diesem Server kann die letzte Invalidierung fehlen, sodass ein alter Wert auf den neuen Server gelangt.
why-cache-servers-invalidation = Ein Schreibvorgang wird zuerst in der Datenbank committet und invalidiert erst danach den Wert im Cache.
    .rule = Ein Cache-Server liefert den alten Wert, bis die Invalidierung ankommt, und der Schreibvorgang gelingt auch, wenn sie nie ankommt.
why-cache-servers-lost-disk = { $awaited } hat die einzige dauerhafte Kopie der Daten.
    .rule = Der Cache ist kein Backup, daher gehen mit der Platte der Datenbank bestätigte Schreibvorgänge verloren.

why-cache-ejects =
    .rule = Jeder Client führt seine eigene Serverliste und lässt einen fehlerhaften Server für eine feste Zeit aus, bevor er es erneut versucht.
why-cache-places =
    .rule = Das Hashverfahren bestimmt, wie viele Schlüssel wandern. Ein gewanderter Schlüssel wird auf einem Server gesucht, dem er fehlen kann.
why-cache-joins =
    .rule = Die Schlüssel, die zum neuen Server wandern, sind Misses, bis Clients seinen Cache gefüllt haben.
why-cache-leaves =
    .rule = Ein Cache-Server übergibt nichts, daher sind seine Schlüssel Misses, bis Clients sie anderswo gecacht haben.
why-cache-database-restarts =
    .rule = Die Datenbank stellt sich nur von ihrer eigenen Platte wieder her. Der Cache ist kein Backup und behält seine bisherigen Werte.
why-cache-restarts-empty =
    .rule = Ein Cache-Server hält seine Werte nur im Arbeitsspeicher. Jeder Schlüssel ist ein Miss, bis ein Client ihn neu aus der Datenbank liest.

tradeoff-cache-servers-eject =
    .on = Clients können sich über die Serverliste uneinig sein, und ein ausgeschlossener Server verpasst Invalidierungen.
    .off = Solange ein Server ausgefallen ist, werden seine Schlüssel nicht gecacht, und jede Anfrage danach kann auf ein Timeout warten.
tradeoff-cache-servers-silence =
    .lower = Auch die Lesevorgänge eines nur langsamen Servers gehen jetzt an die Datenbank.
    .higher = Eine Anfrage, die einen stummen Server braucht, wartet jetzt { $value } auf ihn.
tradeoff-cache-servers-connections =
    .higher = Die Datenbank braucht genug Kerne für so viele gleichzeitige Abfragen.
tradeoff-cache-servers-warm-up =
    .on = Ein Client kann einen veralteten Wert vom vorigen Server kopieren.
    .off = Jeder gewanderte Schlüssel ist ein Miss und belastet die Datenbank.
tradeoff-cache-servers-leases =
    .on = Der Cache-Server muss für jeden Miss eine Lease verwalten und lehnt manche Werte ab.
tradeoff-cache-servers-copies =
    .higher = Der Cache braucht mehr Speicher, und jeder Write wartet auf mehr Invalidierungen.
    .lower = Weniger Server teilen sich die Lesevorgänge eines heißen Schlüssels.
tradeoff-cache-servers-placement = Alle Clients müssen gemeinsam umstellen, und dabei sind die meisten Schlüssel einmal ein Miss.
