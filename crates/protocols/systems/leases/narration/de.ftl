why-leases-rule = Ein Worker bedient Clients, solange er die Lease hält. Sie gilt { $value } ab der letzten Verlängerung.
    .rule = { $guard ->
        [fencing] Jeder neue Halter erhält ein höheres Fencing-Token, und der Speicher weist jedes Token unter dem höchsten bekannten ab.
        [check] Der Halter prüft vor dem Schreiben seine eigene Uhr, aber der Speicher nimmt jeden Schreibzugriff an, der ankommt.
       *[none] Der Halter macht weiter, bis er vom Verlust der Lease erfährt, und der Speicher nimmt jeden Schreibzugriff an, der ankommt.
    }

## The lease

why-leases-expiry = { $node } wartet, bis die Lease von { $awaited } abläuft: { $elapsed } von { $limit }.
    .past = { $node } hat den Ablauf der Lease abgewartet, weil { $awaited } sie nicht mehr verlängert hatte.
    .rule = Der Lock-Service kann einen ausgefallenen Halter nicht von einem langsamen unterscheiden und vergibt die Lease erst nach Ablauf neu.
why-leases-expired = Die Lease von { $awaited } ist abgelaufen, aber { $node } hat das noch nicht festgehalten.
    .rule = Die Sperre ist erst frei, wenn eine Mehrheit der Lock-Server den Ablauf gespeichert hat.
why-leases-abandoned = { $awaited } beansprucht seine Lease nicht mehr, aber { $node } wartet ihren Ablauf ab: { $elapsed } von { $limit }.
    .past = { $node } hat den Ablauf einer Lease abgewartet, die { $awaited } nicht mehr beanspruchte.
    .rule = Eine Lease endet nur durch Ablauf. Ein Worker, der neu gestartet ist oder sie aufgegeben hat, muss wie jeder andere neu anfragen.
why-leases-free = Die Lease ist frei und geht an den ersten Worker, der beim Leader des Lock-Service anfragt.
    .rule = Worker fragen alle { $value } an. Erhält ein Worker keine Antwort, versucht er den nächsten Lock-Server.
why-leases-no-workers = Die Lease ist frei, aber kein Worker erreicht { $node }, den Leader des Lock-Service.
    .rule = Nur ein Worker mit der Lease bedient Clients, und nur der Leader des Lock-Service kann sie vergeben.
why-leases-handover = { $node } wartet darauf, dass { $awaited } ihm die Lease bestätigt.
    .rule = Der Lock-Service antwortet, sobald eine Mehrheit seiner Server den neuen Halter und dessen Token gespeichert hat.
why-leases-late-load = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als das Abfrageintervall von { $timeout }.
    .rule = Ein neuer Halter muss zuerst das Dokument aus dem Speicher laden. Er fragt nach jedem Intervall erneut und ignoriert die frühere Antwort, also bedient er nie Clients.
why-leases-short-lease = Der Roundtrip zwischen { $node } und { $awaited } dauert { $trip }, also länger als die Lease von { $timeout }.
    .rule = Ein Worker rechnet seine Lease ab dem Moment seiner Anfrage, also ist sie abgelaufen, wenn die Zuteilung eintrifft.
why-leases-unrenewed = { $node } kann seine Lease nicht verlängern, arbeitet aber bis zu ihrem Ablauf weiter: { $elapsed } von { $limit }.
    .past = { $node } konnte seine Lease nicht verlängern, hat aber in der Restlaufzeit weitergearbeitet.
    .rule = Eine Verlängerung braucht den Leader des Lock-Service und eine Mehrheit seiner Server. Lesen und Schreiben brauchen nur den Speicher.
why-leases-unchecked = { $node } kann seine Lease nicht verlängern, arbeitet aber weiter, weil er ihren Ablauf nie prüft.
    .rule = Der Lock-Service kann die Lease einem anderen Worker geben, und dann schreiben beide in den Speicher.
why-leases-former-holder = { $node } beansprucht noch die Lease mit Token { $token }, aber inzwischen hält sie { $holder }.
    .rule = { $guard ->
        [fencing] Sobald der Speicher das höhere Token von { $holder } gesehen hat, weist er jede Anfrage mit Token { $token } ab.
        [check] Der Speicher ignoriert Tokens. Ein Schreibzugriff, den { $node } schon geprüft hat, kann also neuere Daten überschreiben.
       *[none] Der Speicher ignoriert Tokens. Der nächste Schreibzugriff von { $node } kann also neuere Daten überschreiben.
    }
why-leases-holder-without-store = { $node } hält die Lease, erreicht aber den Speicher { $awaited } nicht.
    .rule = Er verlängert seine Lease weiter, und mehr prüft der Lock-Service nicht. Deshalb kann kein anderer Worker übernehmen.
why-leases-holder-without-clients = { $node } hält die Lease, aber kein Client erreicht ihn.
    .rule = Er verlängert seine Lease weiter, und mehr prüft der Lock-Service nicht. Deshalb kann kein anderer Worker übernehmen.
why-leases-slow-holder = { $node } ist langsam, behält aber die Lease, solange seine Verlängerungen rechtzeitig ankommen.
    .rule = Jede Anfrage läuft über den Halter, der also das Tempo bestimmt.
why-leases-standby = { $holder } hält die Lease und braucht { $node } nicht, um Clients zu bedienen.
    .rule = Ein Worker in Bereitschaft fragt nur nach der Lease und verweist Clients an den Halter.
why-leases-clock-went-back = Die Systemuhr von { $node } ist zurückgesprungen, deshalb hält er eine Verlängerung noch nicht für nötig.
    .rule = Der Lock-Service misst die Lease mit einer monotonen Uhr und kann sie ablaufen lassen, während der Halter sie noch beansprucht.
why-leases-wrong-clock = Die Systemuhr von { $node } geht falsch, aber ein konstanter Fehler ändert die Dauer einer Lease nicht.
    .rule = Ein Worker vergleicht zwei Stände seiner eigenen Uhr. Nur ein Sprung oder Drift während der Lease täuscht ihn.

## The lock service and the store

why-leases-no-majority = { $have ->
    [0] Kein Lock-Server läuft, also kann die Lease weder vergeben noch verlängert werden.
    [one] Kein Lock-Server erreicht einen anderen, und Vergabe und Verlängerung brauchen { $need } der { $voters }.
   *[other] Nur { $have } der { $voters } Lock-Server sind verbunden, und Vergabe und Verlängerung brauchen { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Der Lock-Service führt den Halter in einem Paxos-Log. Ohne Mehrheit wartet er, statt zwei Halter zu riskieren.
why-leases-no-disks = { $have ->
    [0] Kein verbundener Lock-Server kann auf die Platte schreiben, also wird die Lease weder vergeben noch verlängert.
    [one] Nur einer der { $voters } Lock-Server kann auf die Platte schreiben, und Vergabe und Verlängerung brauchen { $need }.
   *[other] Nur { $have } der { $voters } Lock-Server können auf die Platte schreiben, und Vergabe und Verlängerung brauchen { $need }.
 }
    .rule = Halter und Token müssen auf einer Mehrheit der Platten liegen, damit ein Failover nie ein Token erneut vergibt.
why-leases-silent-store = Der Speicher { $awaited } antwortet nicht, und jeder Lese- und Schreibzugriff braucht ihn.
    .rule = Die Lease entscheidet nur, welcher Worker den Speicher nutzen darf. Er hat kein Replikat, ein neuer Halter würde also nicht helfen.
why-leases-store-without-disk = Der Speicher { $awaited } kann nicht auf die Platte schreiben und deshalb keine Schreibzugriffe bestätigen.
    .rule = Er antwortet erst, wenn Dokument und höchstes Token auf der Platte liegen. Lesezugriffe warten also hinter dem ersten Schreibzugriff.
why-leases-slow-server = { $node } zu verlangsamen, verzögert keine Anfrage.
    .rule = In diesem Modell brauchen nur Worker CPU-Zeit. Lock-Server und Speicher warten nur auf das Netz und ihre Platten.

## Risks

why-leases-unguarded = Ein früherer Halter schreibt weiter, bis er vom Verlust der Lease erfährt.
    .rule = Der Speicher ignoriert Tokens, und jeder Schreibzugriff ersetzt das ganze Dokument samt den Änderungen des neuen Halters.
why-leases-checked = Der Halter prüft seine Lease vor dem Schreiben, aber sie kann ablaufen, bevor der Schreibzugriff ankommt.
    .rule = Eine Pause, eine verspätete Nachricht oder eine falsche Uhr hebelt die Prüfung aus, und der Speicher ignoriert Tokens.
why-leases-two-claims = Ein Halter, der pausiert oder dessen Uhr falsch geht, kann das Ende seiner Lease verpassen.
    .rule = Das kann keine Lease verhindern. Fencing-Tokens machen es harmlos, weil der Speicher das ältere Token abweist.
why-leases-lost-disk = Speicher und Lock-Server müssen behalten, was sie auf die Platte geschrieben haben.
    .rule = Der Speicher hat die einzige dauerhafte Kopie des Dokuments, und ein Lock-Server ohne sein Log kann ein Token doppelt vergeben helfen.

## Decisions

why-lease-expired =
    .rule = Der Lock-Service beendet eine Lease, die { $value } lang nicht verlängert wurde, ob ihr Halter das weiß oder nicht.
    .phase = Ablauf der Lease
why-lease-lost =
    .rule = { $guard ->
        [fencing] Ein Halter hört auf, wenn die Lease nach seiner Uhr abgelaufen ist oder Lock-Service oder Speicher ihn abweisen.
        [check] Ein Halter hört auf, wenn die Lease nach seiner Uhr abgelaufen ist oder der Lock-Service eine Verlängerung ablehnt.
       *[none] Der Halter prüft seine Uhr nicht und hört erst auf, wenn eine Antwort des Lock-Service seine Lease beendet.
    }
why-lease-granted =
    .rule = Eine freie Lease geht zusammen mit dem nächsten Fencing-Token an den ersten Worker, der anfragt.
    .phase = Übergabe der Lease
why-lease-fenced =
    .rule = Der Speicher merkt sich das höchste Token und weist niedrigere ab. So kann ein früherer Halter keine neueren Daten überschreiben.
why-lease-overwrites =
    .rule = Ohne Fencing nimmt der Speicher jeden Schreibzugriff an. Jeder ersetzt das ganze Dokument samt den Änderungen des neuen Halters.
why-lease-store-starts-empty =
    .rule = Der Speicher hat kein Replikat. Lesezugriffe finden nichts, bis der Halter das Dokument mit dem nächsten Schreibzugriff neu ablegt.
why-lease-lock-starts-empty =
    .rule = Er lernt das Log vom Leader neu. Er stimmt aber sofort ab, und Paxos ist nur sicher, wenn Replikate nichts vergessen.

## Trade-offs

tradeoff-leases-ttl =
    .lower = Schon eine kürzere Pause oder Störung kostet jetzt einen gesunden Halter seine Lease.
    .higher = Nach einem Absturz des Halters warten Clients bis zu { $value } auf den nächsten.
tradeoff-leases-poll =
    .lower = Worker in Bereitschaft senden mehr Anfragen an den Lock-Service und geben jede früher auf.
    .higher = Eine freie Lease bleibt länger ungenutzt.
tradeoff-leases-guard =
    .fencing = Der Speicher muss bei jeder Anfrage ein Token prüfen, was nicht jedes Speichersystem kann.
    .check = Der Speicher prüft keine Tokens, also kann eine Pause nach dem Blick auf die Uhr weiterhin zu einem verspäteten Schreibzugriff führen.
tradeoff-leases-clock =
    .monotonic = Eine monotone Uhr springt nie, kann aber weiterhin driften.
