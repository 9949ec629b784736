practice-events-assumption = Die Zeit läuft von links nach rechts. Jeder Punkt ist ein Ereignis, auch das Senden und das Empfangen.
practice-events-table = Ereignisse
practice-events-process = Prozess
practice-events-in-order = Ereignisse der Reihe nach
practice-events-messages = Nachrichten
practice-events-event = Ereignis
practice-events-message = Nachricht
practice-events-sent-at = Gesendet bei
practice-events-received-at = Empfangen bei
practice-events-before = Vergangenheit von { $name }
practice-events-after = Zukunft von { $name }

## Vector clocks

practice-vector-clocks-title = Trage die Vektoruhr jedes eingekreisten Ereignisses ein
practice-vector-clocks-task = Jede Uhr beginnt bei [0, 0, 0], mit je einem Eintrag für A, B und C. Gib ihren Wert direkt nach dem Ereignis an.
practice-vector-clocks-answer = { $name } hat die Uhr { $vector }.
practice-vector-clocks-receive = Bei { $name } hat { $process } den Stand { $before }, und die Nachricht von { $send } trägt { $carried }. Das Maximum jedes Eintrags ergibt { $maximum }. Dann erhöht { $process } den eigenen Eintrag um 1 und erhält { $vector }.
practice-vector-clocks-local = { $name } empfängt nichts. Deshalb erhöht { $process } in { $before } nur den eigenen Eintrag um 1 und erhält { $vector }.
practice-vector-clocks-count = Zähle zur Probe nach
practice-vector-clocks-past = Die gefärbte Fläche enthält { $name } und die Ereignisse, die kausal davor liegen: { $a } auf A, { $b } auf B und { $c } auf C.
practice-vector-clocks-common-mistake = Häufiger Fehler: das Empfangen nicht als Ereignis zählen oder das Maximum vergessen.
practice-vector-clocks-mistake-increment = Du hast das Ereignis selbst nicht mitgezählt.
practice-vector-clocks-mistake-maximum = Du hast weggelassen, was der Prozess aus Nachrichten erfahren hat.
practice-vector-clocks-mistake-overwrite = Du hast die Einträge der Nachricht kopiert, statt das Maximum zu bilden.
practice-vector-clocks-mistake-direct = Du hast nur den Eintrag des Senders übernommen, aber eine Nachricht trägt den ganzen Vektor.

## Concurrent events

practice-concurrent-events-title = Welche Ereignisse sind nebenläufig zu { $name }?
practice-concurrent-events-task = Wähle jedes Ereignis, das im Sinne der Happens-before-Relation weder vor noch nach { $name } liegt.
practice-concurrent-events-field = Ereignisse
practice-concurrent-events-answer = { $count ->
    [one] Nur { $events } ist nebenläufig zu { $name }.
   *[other] Nebenläufig zu { $name } sind { $events }.
}
practice-concurrent-events-reason = { $count ->
    [one] Keine Kette aus Ereignissen und Nachrichten führt von { $events } zu { $name } oder zurück. Was weiter links gezeichnet ist, spielt keine Rolle.
   *[other] Keine Kette aus Ereignissen und Nachrichten führt von einem der Ereignisse { $events } zu { $name } oder zurück. Was weiter links gezeichnet ist, spielt keine Rolle.
}
practice-concurrent-events-rule = Ein Ereignis ist nebenläufig, wenn es weder in der Vergangenheit noch in der Zukunft liegt
practice-concurrent-events-past = Die Vergangenheit von { $name }
practice-concurrent-events-past-text = { $count ->
    [0] Kein Ereignis führt zu { $name }.
   *[other] Wenn du den Linien und Pfeilen vorwärts folgst, erreichst du { $name } von { $events } aus.
}
practice-concurrent-events-future = Die Zukunft von { $name }
practice-concurrent-events-future-text = { $count ->
    [0] { $name } führt zu keinem anderen Ereignis.
   *[other] Von { $name } aus erreichst du { $events }.
}
practice-concurrent-events-ordered = { $first } liegt kausal vor { $last }, über die rote Kette { $chain }.
practice-concurrent-events-common-mistake = Häufiger Fehler: annehmen, dass ein Ereignis kausal vor einem anderen liegt, weil es früher stattfindet.
practice-concurrent-events-mistake-earlier = Du hast angenommen, dass jedes frühere Ereignis kausal davor liegt.
practice-concurrent-events-mistake-process = Du hast übersehen, dass Nachrichten die Ereignisse verschiedener Prozesse ordnen.

## Consistent cuts

practice-consistent-cuts-title = Ist dieser Schnitt konsistent?
practice-consistent-cuts-task = Der Schnitt enthält jedes Ereignis links der gestrichelten Linie. Wenn er nicht konsistent ist, nenne eine Nachricht, die das beweist.
practice-consistent-cuts-verdict = Konsistent
practice-consistent-cuts-proof = Nachricht
practice-consistent-cuts-cut = Der Schnitt
practice-consistent-cuts-inside = Im Schnitt
practice-consistent-cuts-end-inside = { $name } innen
practice-consistent-cuts-end-outside = { $name } außen
practice-consistent-cuts-yes = Dieser Schnitt ist konsistent.
practice-consistent-cuts-yes-reason = Jede Nachricht, die im Schnitt empfangen wird, wurde auch darin gesendet. { $message } kreuzt den Schnitt, ist aber nur unterwegs.
practice-consistent-cuts-no = Dieser Schnitt ist nicht konsistent.
practice-consistent-cuts-no-reason = Der Schnitt enthält den Empfang von { $message } bei { $receive }, aber nicht das Senden bei { $send }. Ein Snapshot würde eine Nachricht zeigen, die nie gesendet wurde.
practice-consistent-cuts-rule = Ein konsistenter Schnitt enthält zu jedem Empfang auch das Senden
practice-consistent-cuts-backward = { $message } ist empfangen, aber nicht gesendet
practice-consistent-cuts-backward-text = Der Empfang { $receive } liegt im Schnitt, das Senden { $send } außerhalb.
practice-consistent-cuts-transit = { $message } ist unterwegs, und das ist erlaubt
practice-consistent-cuts-transit-text = Das Senden { $send } liegt im Schnitt, der Empfang { $receive } außerhalb. Ein Snapshot zählt die Nachricht zum Zustand des Kanals.
practice-consistent-cuts-common-mistake = Häufiger Fehler: eine Nachricht nennen, die nur unterwegs ist. Das erlaubt ein konsistenter Schnitt.
practice-consistent-cuts-mistake-transit = Du hast eine Nachricht genannt, die nur unterwegs ist.
