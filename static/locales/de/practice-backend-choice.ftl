# $first, $second and $third are the active requests at b1, b2 and b3 when $request arrives. $errors is 2, 3 or 4.

practice-backend-choice-title = Wohin geht jede Anfrage?
practice-backend-choice-task = Du bist ein Load Balancer mit Least Connections. Wähle für jede der Anfragen A bis E ein Backend. Jedes Backend beantwortet eine neue Anfrage nach der angegebenen Zeit.
practice-backend-choice-task-broken = Du bist ein Load Balancer mit Least Connections. Wähle für jede der Anfragen A bis E ein Backend. Jedes Backend beantwortet eine neue Anfrage nach der angegebenen Zeit. { $broken } ist gerade kaputtgegangen und beantwortet neue Anfragen nach { $errortime } ms mit einem Fehler.
practice-backend-choice-assumption = Die Backends haben gleiche Gewichte und arbeiten Anfragen parallel ab. Es gibt keine Health Checks, Retries oder Netzwerklatenz.
practice-backend-choice-request = Anfrage { $request }

## The picture and the tables

practice-backend-choice-name = Anfrage
practice-backend-choice-time = Zeit (ms)
practice-backend-choice-milliseconds = { $time } ms
practice-backend-choice-broken = defekt
practice-backend-choice-legend-bar = Aktive Anfrage mit Endzeit
practice-backend-choice-legend-count = Anzahl
practice-backend-choice-backends = Backends
practice-backend-choice-backend = Backend
practice-backend-choice-response-time = Antwortzeit für eine neue Anfrage (ms)
practice-backend-choice-response = Antwort
practice-backend-choice-success = Erfolg
practice-backend-choice-error = Fehler
practice-backend-choice-ends = Endzeiten der bereits aktiven Anfragen (ms)
practice-backend-choice-new-requests = Neue Anfragen
practice-backend-choice-arrival = Ankunftszeit (ms)

## The explanation

practice-backend-choice-headline = Die Anfragen gehen an { $backends } und { $last }.
practice-backend-choice-reason = Wenn Anfrage { $request } bei { $time } ms eintrifft, beträgt die Zahl der aktiven Anfragen { $first } bei b1, { $second } bei b2 und { $third } bei b3. { $backend } hat die wenigsten und erhält deshalb die Anfrage.
practice-backend-choice-reason-broken = Wenn Anfrage { $request } bei { $time } ms eintrifft, beträgt die Zahl der aktiven Anfragen { $first } bei b1, { $second } bei b2 und { $third } bei b3. { $backend } hat die wenigsten und erhält deshalb die Anfrage. Eine fehlgeschlagene Anfrage ist nur { $errortime } ms aktiv, daher zieht { $broken } trotz des Defekts { $errors } der 5 Anfragen an.
practice-backend-choice-rule = Jede Anfrage geht an das Backend mit den wenigsten aktiven Anfragen
practice-backend-choice-check = Aktive Anfragen bei { $time } ms
practice-backend-choice-check-text = b1 hat { $first }, b2 hat { $second } und b3 hat { $third }.
practice-backend-choice-run-notes = Der Client sendet gleich Anfrage A, bei { $time } ms. Drücke „Starten“ oder gehe die Ereignisse einzeln durch, um zu sehen, welche Backends lb1 wählt.

## Mistakes

practice-backend-choice-common-mistake = Häufiger Fehler: übersehen, dass eine Anfrage nach ihrem Ende nicht mehr zählt, auch wenn sie mit einem Fehler endet.
practice-backend-choice-mistake-avoided = Du hast das defekte Backend gemieden, aber Least Connections zählt nur aktive Anfragen und ignoriert Fehler.
practice-backend-choice-mistake-errors = Du hast bereits fehlgeschlagene Anfragen als aktiv gezählt.
practice-backend-choice-mistake-ended = Du hast bereits beendete Anfragen als aktiv gezählt.
practice-backend-choice-mistake-round-robin = Du hast die Backends der Reihe nach gewählt, also nach Round Robin.
