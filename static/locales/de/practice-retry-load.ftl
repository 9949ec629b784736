# In a layer, $caller gets $incoming calls and makes $attempts attempts for each, so $count calls reach $service.
# $retries is at least 1, and $total is at least 2.

practice-retry-load-title = Wie viele Aufrufe erreichen jeden Service?
practice-retry-load-task = Der Client sendet eine Anfrage, und { $failing } beantwortet jeden Aufruf mit einem Fehler. Jeder Aufrufer wiederholt einen fehlgeschlagenen Aufruf bis zu seinem Limit und scheitert dann selbst. Zähle die Aufrufe, die jeden Service erreichen.
practice-retry-load-task-fallback = Der Client sendet eine Anfrage, und { $failing } beantwortet jeden Aufruf mit einem Fehler. Jeder Aufrufer wiederholt einen fehlgeschlagenen Aufruf bis zu seinem Limit und scheitert dann selbst. Nur { $fallback } liefert dann eine Fallback-Antwort, die als Erfolg gilt. Zähle die Aufrufe, die jeden Service erreichen.
practice-retry-load-assumption = Jedes Limit gilt pro eingehendem Aufruf. Es gibt keine Timeouts, Retry-Budgets oder Circuit Breaker.
practice-retry-load-calls-to = Aufrufe an { $service }

## The picture and the table

practice-retry-load-one-request = sendet 1 Anfrage
practice-retry-load-always-fails = scheitert stets
practice-retry-load-has-fallback = hat Fallback
practice-retry-load-up-to = { $retries ->
    [one] bis zu 1 Retry
   *[other] bis zu { $retries } Retries
}
practice-retry-load-factor = { $retries ->
    [one] 1 Retry: × { $attempts }
   *[other] { $retries } Retries: × { $attempts }
}
practice-retry-load-unused = { $retries ->
    [one] 1 Retry, ungenutzt
   *[other] { $retries } Retries, ungenutzt
}
practice-retry-load-first-attempt = Erster Versuch
practice-retry-load-retry = Retry
practice-retry-load-chain = Aufrufkette
practice-retry-load-caller = Aufrufer
practice-retry-load-service = Aufgerufener Service
practice-retry-load-limit = Retry-Limit
practice-retry-load-afterward = Wenn alle Versuche scheitern
practice-retry-load-fails = Scheitert
practice-retry-load-returns-fallback = Liefert eine Fallback-Antwort

## The explanation

practice-retry-load-headline = Eine Anfrage löst { $total } Aufrufe an { $failing } aus.
practice-retry-load-reason = Für jeden eingehenden Aufruf macht ein Aufrufer einen ersten Versuch und alle seine Retries. Die Versuche multiplizieren sich entlang der Kette, also erhält { $failing } { $factors } = { $total } Aufrufe.
practice-retry-load-reason-fallback = Die Fallback-Antwort von { $fallback } gilt als Erfolg, daher gibt es oberhalb von { $fallback } keine Retries. Ab dort macht jeder Aufrufer einen ersten Versuch und alle seine Retries, also erhält { $failing } { $factors } = { $total } Aufrufe.
practice-retry-load-rule = Multipliziere die eingehenden Aufrufe mit den Versuchen pro Aufruf
practice-retry-load-check-success = Der erste Versuch von { $caller } gelingt dank des Fallbacks, also gibt es keinen Retry.
practice-retry-load-check-one = Jeder Versuch scheitert, also macht { $caller } den ersten Versuch und { $retries } { $retries ->
    [one] Retry
   *[other] Retries
}: 1 + { $retries } = { $count }.
practice-retry-load-check-many = Für jeden seiner { $incoming } Aufrufe macht { $caller } 1 + { $retries } Versuche: { $incoming } × { $attempts } = { $count }.
practice-retry-load-run-notes = Der Client sendet gleich seine einzige Anfrage. Drücke „Starten“, um die Aufrufe bis zu { $failing } zu verfolgen.

## Mistakes

practice-retry-load-common-mistake = Häufiger Fehler: die Retries der Ebenen addieren, statt ihre Versuche zu multiplizieren.
practice-retry-load-mistake-added = Du hast die Ebenen addiert statt multipliziert, aber jeder Aufruf eines Service bekommt eigene Retries.
practice-retry-load-mistake-fallback = Du hast Retries oberhalb des Fallbacks gezählt, aber dort kommt nie ein Fehler an.
practice-retry-load-mistake-first-attempt = Du hast die Retries multipliziert und jeweils den ersten Versuch ausgelassen.
practice-retry-load-mistake-one-call = Du hast die Versuche jedes Service nur für einen seiner eingehenden Aufrufe gezählt.
