why-cache-servers-rule = Jeder Client bestimmt den Cache-Server eines Schlüssels und fragt bei einem Miss die Datenbank.
    .rule = { $placement ->
        [modulo] Der Server ist der Hash modulo der Zahl der Server, also wandern die meisten Schlüssel, wenn sie sich ändert.
        [plain-ring] Ein Schlüssel geht zum nächsten Punkt auf dem Hash-Ring. Jeder Server hat nur einen, also sind die Anteile ungleich.
        [ring] Ein Schlüssel geht zum nächsten Punkt auf dem Hash-Ring. Jeder Server hat { $points }, also wandern nur kleine Bögen.
        [slots] Der Hash wählt einen von 1.024 Slots, und bei einem Serverwechsel wandern nur dessen Slots.
        [ranges] Jeder Server hat einen Schlüsselbereich, also bleiben Nachbarn zusammen. Ein neuer Server teilt einen Bereich.
       *[other] Der Hash wählt den Server, und ein neuer Server übernimmt nur seinen Anteil der Schlüssel.
    }
