practice-clock-offset-title = Wie weit weicht die Uhr des Servers ab?
practice-clock-offset-task = Client { $client } fragt Server { $server } nach der Uhrzeit. Beide nehmen je zwei Zeitstempel mit ihrer eigenen Uhr. Schätze den Offset der Serveruhr wie NTP und gib die Fehlerschranke an.
practice-clock-offset-assumption = Die Uhren driften nicht. Die beiden Nachrichten können unterschiedliche Latenzen haben.
practice-clock-offset-offset = Offset
practice-clock-offset-offset-hint = Der Offset ist negativ, wenn die Uhr des Servers gegenüber der des Clients nachgeht.
practice-clock-offset-bound = Fehlerschranke
practice-clock-offset-bound-hint = Die Fehlerschranke gibt an, wie weit der wahre Offset von deiner Schätzung entfernt sein kann.

## The picture and the table

practice-clock-offset-client = Client
practice-clock-offset-server = Server
practice-clock-offset-request = Anfrage
practice-clock-offset-reply = Antwort
practice-clock-offset-scale = Zeiten in ms. Das Diagramm ist nicht maßstabsgetreu.
practice-clock-offset-processing = Verarbeitung: { $processing } ms
practice-clock-offset-processing-short = { $processing } ms
practice-clock-offset-round-trip = Round Trip: { $trip } ms
practice-clock-offset-interval = Mögliche Offsets: { $offset } ± { $bound } ms
practice-clock-offset-callout = Wahrer Offset: { $truth } ms
practice-clock-offset-timestamps = Die vier Zeitstempel
practice-clock-offset-timestamp = Zeitstempel
practice-clock-offset-event = Ereignis
practice-clock-offset-clock = Uhr
practice-clock-offset-time = Zeit (ms)
practice-clock-offset-t1 = Der Client sendet die Anfrage.
practice-clock-offset-t2 = Der Server empfängt die Anfrage.
practice-clock-offset-t3 = Der Server sendet die Antwort.
practice-clock-offset-t4 = Der Client empfängt die Antwort.

## The explanation

practice-clock-offset-ahead = Die Uhr des Servers geht { $size } ms vor, plus/minus { $bound } ms.
practice-clock-offset-behind = Die Uhr des Servers geht { $size } ms nach, plus/minus { $bound } ms.
practice-clock-offset-reason = Der Offset ist (({ $second } − { $first }) + ({ $third } − { $fourth })) / 2 = { $offset } ms. Der Round Trip dauerte { $trip } ms, davon entfielen { $processing } ms auf die Verarbeitung im Server. Die Fehlerschranke ist die Hälfte der übrigen { $delay } ms.
practice-clock-offset-rule = NTP nimmt an, dass beide Nachrichten gleich lange brauchen
practice-clock-offset-check-offset = Offset = ((t2 − t1) + (t3 − t4)) / 2
practice-clock-offset-check-offset-text = t2 − t1 ist um die Latenz der Anfrage zu hoch, t3 − t4 um die der Antwort zu niedrig. Ihr Mittelwert ist ({ $outward } { $back }) / 2.
practice-clock-offset-check-delay = Netzwerkverzögerung = (t4 − t1) − (t3 − t2)
practice-clock-offset-check-delay-text = Ziehe die Verarbeitungszeit des Servers von der Round-Trip-Zeit ab: { $trip } − { $processing }.
practice-clock-offset-check-bound = Fehlerschranke = Netzwerkverzögerung / 2
practice-clock-offset-check-bound-text = NTP nimmt { $bound } ms je Richtung an, aber jede der Nachrichten kann zwischen 0 und { $delay } ms gebraucht haben.
practice-clock-offset-check-truth = Der wahre Offset, den der Client nicht kennen kann
practice-clock-offset-check-truth-text = In diesem Lauf brauchte die Anfrage { $request } ms und die Antwort { $reply } ms. Die Schätzung liegt um { $miss } ms daneben, also innerhalb der Schranke.

## Mistakes and the run

practice-clock-offset-common-mistake = Häufiger Fehler: die Verarbeitungszeit des Servers zur Netzwerkverzögerung zählen.
practice-clock-offset-mistake-processing = Du hast die Verarbeitungszeit des Servers zur Netzwerkverzögerung gezählt.
practice-clock-offset-mistake-sign = Du hast das Vorzeichen vertauscht, denn der Offset ist die Uhr des Servers minus die des Clients.
practice-clock-offset-mistake-whole-delay = Du hast die ganze Netzwerkverzögerung als Fehlerschranke angegeben statt der Hälfte.
practice-clock-offset-mistake-one-way = Du hast nur die Zeitstempel einer Nachricht verglichen, als wäre sie sofort angekommen.
practice-clock-offset-run-notes = Die Antwort von { $server } erreicht gleich { $client }. Spiele den Lauf ab oder gehe zum nächsten Ereignis, um die Schätzung von { $client } zu sehen.
practice-clock-offset-run-moment = Als die Antwort eintrifft, schätzt { $client } den Offset der Uhr von { $server } auf { $offset } ± { $bound } ms. Der wahre Offset ist { $truth } ms. Ein Offset ist relativ, daher ist es egal, welche Uhr falsch geht.
