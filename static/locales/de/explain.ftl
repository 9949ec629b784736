# "Show why". The English file explains the arguments.

explain-cause-fault = Die Störung „{ $name }“ bei { $times } ist die Ursache. In einer Wiederholung ohne sie { $harm ->
    [request] scheitert zu dieser Zeit keine Anfrage dieses Clients.
   *[violation] tritt die Verletzung nicht auf.
 }
explain-cause-simultaneous = Die gleichzeitigen Störungen „{ $name }“ bei { $times } sind die Ursache. In einer Wiederholung ohne sie alle { $harm ->
    [request] scheitert zu dieser Zeit keine Anfrage dieses Clients.
   *[violation] tritt die Verletzung nicht auf.
 }
explain-cause-action = Die Aktion bei { $times } ist die Ursache. In einer Wiederholung ohne sie { $harm ->
    [request] scheitert zu dieser Zeit keine Anfrage dieses Clients.
   *[violation] tritt die Verletzung nicht auf.
 }
explain-cause-together = Die Ereignisse bei { $times } sind gemeinsam die Ursache. In einer Wiederholung ohne eines davon { $harm ->
    [request] scheitert zu dieser Zeit keine Anfrage dieses Clients.
   *[violation] tritt die Verletzung nicht auf.
 }
explain-cause-at-once = Die Störungen bei { $times } sind gemeinsam die Ursache. In einer Wiederholung ohne eine davon { $harm ->
    [request] scheitert zu dieser Zeit keine Anfrage dieses Clients.
   *[violation] tritt die Verletzung nicht auf.
 }
explain-cause-others = { $count ->
    [one] Ohne die andere Störung oder Aktion passiert es trotzdem.
   *[other] Ohne die { $count } anderen Störungen oder Aktionen passiert es trotzdem.
 }
explain-cause-luck = Was bei { $times } geschieht, spielt für dieses Beispiel nur zufällig eine Rolle: Mit einem anderen Seed geht auch ohne das dasselbe schief.
explain-cause-enough = Es gibt keine einzelne Ursache. In einer Wiederholung genügt, was bei { $times } geschieht, aber auch eine andere Kombination der Störungen.
explain-cause-anyway = Dafür ist keine Störung nötig: Auch in einer Wiederholung ohne Störungen { $harm ->
    [request] scheitert zu dieser Zeit eine Anfrage dieses Clients.
   *[violation] tritt eine solche Verletzung auf.
 }
explain-cause-no-faults = Das geschieht im System, so wie es konfiguriert ist. Vorher wurde keine Störung ausgelöst.
explain-cause-unknown = Die Wiederholungen konnten keine Ursache bestimmen.
explain-cause-recording = Die Ursache wurde nicht geprüft, weil sich eine Aufzeichnung nicht ohne ihre Störungen wiederholen lässt.
explain-fix = Mit { $settings } tritt die Verletzung in einer Wiederholung nicht auf.
explain-fix-this-run = Mit { $settings } tritt die Verletzung in einer Wiederholung nicht auf. In anderen Läufen kann sie weiterhin vorkommen.
explain-fix-bug = Dieser Lauf enthält den eingebauten Fehler „{ $bug }“. In einer Wiederholung ohne ihn tritt die Verletzung nicht auf.
explain-fix-gives-up = Dafür { $count ->
    [one] entfällt diese Garantie
   *[other] entfallen diese Garantien
}: { $guarantees }
explain-fix-violates = Anders als der ursprüngliche Lauf verletzt die Wiederholung { $guarantees }.
explain-fix-none = { $count ->
    [0] Das System nennt keine Einstellung, die hier helfen könnte.
   *[other] Die Wiederholungen fanden keine Einstellung, die diesen Schaden halbiert, ohne einen schlimmeren zu verursachen. Sie probierten andere Werte für { $settings }.
 }
explain-relief-back = { $which ->
    [only] Es hilft aber, { $names } wieder in Betrieb zu nehmen.
    [all] Es hilft aber, { $names } wieder in Betrieb zu nehmen.
   *[any] Es hilft aber, einen der Knoten { $names } wieder in Betrieb zu nehmen.
 }
explain-relief-ends = { $which ->
    [only] Es hilft aber, die Störung { $names } zu beenden.
    [all] Es hilft aber, die Störungen { $names } zu beenden.
   *[any] Es hilft aber, eine der Störungen { $names } zu beenden.
 }
explain-relief-healed = Es hilft aber, die Partition zu beenden.
explain-client-timeout = Es hilft aber ein Timeout der Clients von { $new } statt { $old }.
explain-algorithm = Algorithmus
explain-setting-on = eingeschalteter Option „{ $setting }“
explain-setting-off = ausgeschalteter Option „{ $setting }“
explain-setting-option = „{ $setting }“ auf „{ $value }“
explain-setting-number = „{ $setting }“ auf { $value }
explain-allowed = Die aktuellen Einstellungen erlauben das.
explain-recurs = Der Lauf hat weitere solche Verletzungen.
explain-assumes = Das System garantiert Fortschritt nur unter { $count ->
    [one] der Bedingung
   *[other] den Bedingungen
 } { $assumptions }.
explain-method = Geprüft mit { $count ->
    [one] einer Wiederholung
   *[other] { $count } Wiederholungen
 } bis { $time }.
explain-request = { $client } kann nicht { $what }
explain-request-plain = Eine Anfrage von { $client } scheitert
explain-request-begins = { $client } will { $what }.
explain-silent-crashed = { $node } hat die Anfrage erhalten, ist aber vor der Antwort abgestürzt.
explain-silent-paused = { $node } hat die Anfrage erhalten, wurde aber vor der Antwort pausiert.
explain-silent-replies = { $node } hat die Anfrage erhalten, aber seine Antworten erreichen { $client } nicht rechtzeitig.
explain-silent-handler = { $node } hat die Anfrage erhalten, aber sein Handler hat keine Antwort gesendet.
explain-silent-disk = { $node } hat die Anfrage erhalten, aber nicht beantwortet. Seine Festplatte hängt.
explain-silent-queue = { $node } hat die Anfrage erhalten, aber nicht beantwortet. In seiner Warteschlange { $count ->
    [one] wartet ein Auftrag.
   *[other] warten { $count } Aufträge.
 }
explain-silent-alone = { $node } hat die Anfrage erhalten, aber nicht beantwortet. Er erreicht { $peers } nicht.
explain-silent-waiting = { $node } hat die Anfrage erhalten, aber nicht beantwortet.
explain-ends-timeout = Nach { $time } läuft das Timeout von { $client } ab.
    .reply = Nach { $time } meldet { $node } ein Timeout an { $client }.
explain-ends-refused = Die Anfrage scheitert, weil die Verbindung abgelehnt oder zurückgesetzt wird.
    .reply = { $node } meldet { $client }, dass eine Verbindung abgelehnt oder zurückgesetzt wurde.
explain-ends-error = Die Anfrage endet mit einem Fehler.
    .reply = { $node } meldet { $client } einen Fehler.
explain-ends-unavailable = { $client } gibt auf, weil er keinen Server findet, der die Anfrage bearbeiten kann.
    .reply = { $node } meldet { $client }, dass er die Anfrage nicht bearbeiten kann.
explain-ends-overload = Die Anfrage wird wegen Überlast abgewiesen.
    .reply = { $node } meldet { $client }, dass die Anfrage wegen Überlast abgewiesen wird.
explain-ends-client-crash = { $client } stürzt ab, während er auf die Antwort wartet.
explain-attempts = { $client } hat es { $attempts }-mal versucht.
explain-in-doubt = { $client } weiß nicht, ob die Anfrage gewirkt hat.
explain-content-request = die Anfrage
explain-content-retry = die Anfrage erneut
explain-content-reply = eine Antwort
explain-content-message = die Nachricht „{ $kind }“
explain-hop-delivered = { $from } sendet { $what } an { $to }.
explain-hop-crashed = { $from } sendet { $what } an { $to }, { $count ->
    [one] der abgestürzt ist.
   *[other] die abgestürzt sind.
 }
explain-hop-paused = { $from } sendet { $what } an { $to }, { $count ->
    [one] der pausiert ist.
   *[other] die pausiert sind.
 }
explain-hop-blocked = { $from } sendet { $what } an { $to }, aber das Netz dazwischen ist unterbrochen.
explain-hop-dropped = { $from } sendet { $what } an { $to }, aber sie geht unterwegs verloren.
explain-hop-late = { $from } sendet { $what } an { $to }, aber sie kommt nicht rechtzeitig an.
explain-hop-interrupted = { $from } sendet { $what } an { $to }, aber eine Störung hält sie unterwegs auf.
explain-unreachable = Zu dieser Zeit kann { $node } { $peers } nicht erreichen.
explain-span-begins = Ein Nutzer sendet Anfrage { $number }.
explain-span-queued = Die Anfrage wartet in der Warteschlange von { $part } noch auf einen freien Worker.
explain-span-waiting = { $part } wartet noch auf eine Antwort von { $target }.
explain-span-overload = { $part } weist die Anfrage ab, weil die Warteschlange voll ist.
explain-span-queued-cpu = Die Anfrage wartet in der Warteschlange von { $part } noch auf einen freien Worker oder Kern.
explain-span-pool-wait = { $part } wartet noch auf eine freie Verbindung zu { $target }.
explain-span-pool-timeout = { $part } gibt das Warten auf eine freie Verbindung zu { $target } auf.
explain-span-deadline-call = Die Deadline läuft ab, während { $part } auf { $target } wartet.
explain-span-deadline-exceeded = { $part } verwirft die Anfrage, weil ihre Deadline abgelaufen ist.
explain-span-rate-limited = { $part } weist die Anfrage ab, weil sie ein Rate Limit überschreitet.
explain-span-shed = { $part } verwirft die Anfrage, weil sie zu lange in der Warteschlange stand.
explain-span-crashed = { $node } stoppt mitten in der Anfrage, sodass ihre übrigen Schritte nie laufen.
explain-span-effect = { $attempt ->
    [1] { $part } führt den ursprünglichen Aufruf aus.
   *[other] { $part } führt eine Wiederholung des Aufrufs aus (Versuch { $attempt }).
 }
explain-span-timeout = Der Aufruf von { $part } an { $target } läuft in ein Timeout.
explain-span-refused = Die Verbindung von { $part } zu { $target } wird abgelehnt oder zurückgesetzt.
explain-span-breaker-open = { $part } ruft { $target } nicht auf, weil der Circuit Breaker offen ist.
explain-span-locked = Der Aufruf von { $part } an { $target } scheitert, weil eine andere Bestellung die Sperre hält.
explain-span-too-many-connections = { $target } lehnt eine neue Verbindung von { $part } ab, weil für Dienste keine mehr frei ist (max_connections).
explain-span-read-only = { $part } schreibt über eine Verbindung zum früheren Primary von { $target }, der jetzt nur noch Lesezugriffe erlaubt.
explain-span-error = Der Aufruf von { $part } an { $target } endet mit einem Fehler.
explain-span-hit = { $part } erhält von { $target } einen Wert aus dem Cache.
explain-span-stored = { $target } bestätigt die Daten von { $part }.
explain-span-retries = Der Aufruf wird wiederholt.
explain-no-fault = { $count ->
    [0] Dieser Lauf hat keine Störungen.
    [one] Dieser Lauf hat nur eine Störung. Sie hat die Nummer 1.
   *[other] Die Störungen dieses Laufs haben die Nummern 1 bis { $count }.
 }
explain-holds = Es gibt nichts zu erklären: In diesem Lauf wurde keine Verletzung von „{ $name }“ gefunden.
explain-undecided = „{ $name }“ ließ sich in diesem Lauf nicht entscheiden. { $reason }
explain-no-failure = Bisher ist keine solche Anfrage gescheitert.
explain-no-request = { $count ->
    [0] In diesem Lauf scheitert keine Anfrage.
    [one] In diesem Lauf scheitert nur eine Anfrage. Sie hat die Nummer 1.
   *[other] Die gescheiterten Anfragen dieses Laufs haben die Nummern 1 bis { $count }.
 }
explain-title = Warum ist das passiert?
explain-heading-cause = Ursache
explain-finding-cause = Der Lauf wird wiederholt, um die Ursache zu finden …
explain-finding-fix = Andere Einstellungen werden ausprobiert …
explain-aborted = Die Erklärung wurde unerwartet abgebrochen. Dein Lauf ist unverändert.
explain-replay = Mit { $settings } wiederholen
explain-replay-title = Wiederholung mit { $settings }
explain-title-of = Warum ist das in Lauf { $run } passiert?
explain-reopen = Zurück zur Erklärung
why-lost-write = Diese Antwort bestätigt einen Schreibvorgang, der später verloren geht.
explain-trace = Betroffene Anfrage verfolgen
explain-failure = Warum ist diese Anfrage gescheitert?
explain-failure-at = Warum scheiterte die Anfrage bei { $time }?
