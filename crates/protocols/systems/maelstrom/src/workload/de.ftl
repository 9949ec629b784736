code-param-availability = Geforderte Verfügbarkeit
    .help = Der Anteil der Anfragen, die gelingen müssen, von 0 bis 1.
code-param-recovery-time = Erholungszeit
    .help = Die Zeit zwischen der letzten regulären Anfrage und dem abschließenden Lesen, in der die Knoten konvergieren können.
code-param-key-count = Aktive Schlüssel
    .help = Die Zahl der gleichzeitig genutzten Schlüssel. Jeder wird halb so oft gewählt wie der vorige.
code-param-max-writes-per-key = Schreibzugriffe pro Schlüssel
    .help = Nach so vielen Schreibzugriffen ersetzen die Clients einen Schlüssel durch einen neuen.
code-param-max-txn-length = Maximale Transaktionslänge
    .help = Die Höchstzahl der Lese- und Schreibzugriffe in einer Transaktion.
code-param-consistency-model = Konsistenzmodell
    .help = Die Isolationsstufe, die die Transaktionen einhalten müssen.
code-param-second-consistency-model = Zweites Konsistenzmodell
    .help = Eine weitere Isolationsstufe, die die Transaktionen einhalten müssen.
    .none = Keines
code-unknown-model = netsplit kann das Modell { $name } nicht prüfen. Die Modelle sind: { $known }
code-too-many-models = ein Lauf kann höchstens zwei Modelle prüfen, von denen keines das andere impliziert

role-code-service = Dienst
code-service-requests = empfangene Anfragen
code-service-keys = gespeicherte Schlüssel
value-messages-per-operation = Nachrichten pro Operation
value-stable-latency-median-ms = Median der Ausbreitungszeit (ms)
value-stable-latency-max-ms = Maximale Ausbreitungszeit (ms)

judge-nodes-run = Keine Programmfehler
judge-valid-replies = Wohlgeformte Antworten
judge-requests-succeed = Verfügbarkeit
judge-echoes = Korrekte Echos
judge-unique-ids = Eindeutige IDs
judge-no-lost-values = Keine verlorenen Werte
judge-counter-converges = Korrekter Endstand
judge-log-order = Konsistente Logs
judge-isolation = Isolation der Transaktionen
code-promise-nodes-run = Jeder Knoten beantwortet init, sendet nur gültige Nachrichten und stürzt nie von selbst ab.
code-promise-valid-replies = Jede Antwort an einen Client hat das dokumentierte Format.
code-promise-requests-succeed = Jeder Anfragetyp gelingt mindestens einmal, und der Lauf erreicht die geforderte Verfügbarkeit.
code-promise-echoes = Jede Antwort enthält den Inhalt ihrer Anfrage.
code-promise-unique-ids = Keine zwei Anfragen erhalten dieselbe ID.
code-promise-no-lost-values = Jeder bestätigte Wert erreicht jeden Knoten, und gelesen werden nur Werte, die Clients gesendet haben.
code-promise-counter-converges = Am Ende liefert jeder Knoten die Summe aller Additionen.
code-promise-linearizable = Jede Operation scheint in einem einzigen Moment zwischen Anfrage und Antwort wirksam zu werden.
code-promise-log-order = Jede bestätigte Nachricht hat ihren eigenen Offset, und poll liefert die Nachrichten der Reihe nach, ohne eine auszulassen.
code-promise-isolation = Die Transaktionen zeigen keine Anomalie, die im gewählten Konsistenzmodell verboten ist.
counterexample-effect-nodes-run = das Programm zum Absturz zu bringen
    .outcome = Das Programm stürzt ab
counterexample-effect-unique-ids = dieselbe ID zweimal zu erhalten
    .outcome = Zwei Anfragen erhalten dieselbe ID
counterexample-effect-no-lost-values = einen Knoten falsche Werte liefern zu lassen
    .outcome = Ein Knoten liefert falsche Werte
counterexample-effect-counter-converges = einen falschen Endstand zu verursachen
    .outcome = Der Endstand ist falsch

code-operations-checked = Geprüfte Operationen: { $all }.
code-kept-so-far = Bisher keine Verletzung
code-undecided = Der Lauf ist noch nicht zu Ende.
    .limit = Der Lauf endete vorzeitig an einer Grenze: { $detail }.
    .memory = Ein Client hat vorzeitig aufgehört, weil die Antworten zu groß zum Speichern waren.
    .idle = Keine reguläre Anfrage wurde abgeschlossen, also gibt es nichts zu prüfen. Die Rate oder das Zeitlimit ist zu niedrig.
    .early = Der Lauf endete vor dem abschließenden Lesen, das bei { $detail } fällig ist.
    .unread = Auf { $detail } gelang kein abschließendes Lesen, daher ist der Endzustand unbekannt.
    .disk = Eine Prüfung schlug nach dem Verlust einer Platte fehl, den auch ein korrektes Programm nicht immer übersteht.
    .fault = Die Knoten sind nicht konvergiert, aber die Störung „{ $fault }“ war während der Erholungszeit aktiv. Für ein Urteil müssen alle Störungen bis { $time } enden.
code-names = { $first } und { $last }
    .more = { $first } und { $count } weiteren Knoten

code-exchange = Bei { $from }: { $operation }
    .lasting = Bei { $from }: { $operation } Die Antwort kam bei { $time }.
    .server = { $operation } Die Anfrage ging an { $node }.
    .silent = { $client } sendete { $request } an { $node } und erhielt keine Antwort.
    .acknowledged = { $client } sendete { $request } an { $node } und erhielt eine Bestätigung.
    .unmatched = { $client } sendete { $request } an { $node }, der keinen solchen Wert fand.
    .returned = { $client } sendete { $request } an { $node } und erhielt { $result }.
code-reply-type = Ihr Typ muss "{ $type }_ok" oder "error" sein, ist aber { $found }.
code-reply-missing = Das Feld "{ $field }" fehlt.
code-reply-extra = Das Feld { $field } ist nicht erlaubt. Diese Antwort darf nur diese Felder haben: { $allowed }.
code-reply-shape = Das Feld "{ $field }" ist { $found }. Erwartet wird { $shape ->
    [array] ein Array
    [records] ein Objekt, das jedem angefragten Schlüssel ein Array ganzzahliger Paare [offset, msg] zuordnet
    [offsets] ein Objekt, das jedem angefragten Schlüssel eine ganze Zahl zuordnet und Schlüssel ohne Offset auslässt
    [lists] die angefragte Transaktion mit einem Array ganzer Zahlen oder null als Wert jedes Lesezugriffs
    [registers] die angefragte Transaktion mit einer ganzen Zahl oder null als Wert jedes Lesezugriffs
   *[integer] eine ganze Zahl
    }.

code-failure-node-crashed = Knoten abgestürzt
code-failure-malformed-output = Fehlerhafte Ausgabe
code-failure-no-init = Knoten nicht gestartet
    .sentence = { $node } hatte "init" am Ende des Laufs noch nicht mit "init_ok" beantwortet.
    .topology = { $node } hatte am Ende des Laufs nicht sowohl "init" als auch "topology" beantwortet.
    .because = { $node } hat den Start nie abgeschlossen und deshalb keine Anfragen von Clients erhalten. Ein Knoten muss zuerst "init" beantworten, beim Broadcast auch "topology".
code-failure-not-linearizable = Nicht linearisierbar
code-failure-malformed-reply = Fehlerhafte Antwort
    .sentence = { $node } sendete bei { $time } eine fehlerhafte Antwort auf "{ $type }". { $problem }
    .because = Der Client kann diese Antwort nicht annehmen. { $problem }
code-failure-no-success = Anfragen gelingen nie
    .sentence = Keine Anfrage vom Typ "{ $type }" gelang. Ein Beispiel: { $operation }
    .because = Jeder Anfragetyp muss mindestens einmal gelingen. Der Client erwartet eine Antwort vom Typ "{ $type }_ok", deren in_reply_to die msg_id der Anfrage ist.
code-failure-low-availability = Verfügbarkeit zu niedrig
    .sentence = Die Erfolgsquote der Anfragen liegt bei nur { $answered } von { $total }, gefordert sind { $required } %. Bei { $from }: { $operation }
    .because = Dieser Test verlangt, dass auch bei Störungen { $required } % der Anfragen gelingen, aber die Quote liegt bei nur { $answered } von { $total }.
code-failure-wrong-echo = Falsches Echo
    .sentence = { $client } sendete bei { $from } { $sent }, aber { $node } antwortete mit { $result }.
    .because = Das Feld "echo" der Antwort muss dem der Anfrage gleichen.
code-failure-duplicate-id = Doppelte ID
    .sentence = { $node } lieferte bei { $time } die ID { $result }, die { $other } schon bei { $then } geliefert hatte.
    .because = Beide Anfragen erhielten dieselbe ID. IDs müssen über alle Knoten und Neustarts hinweg eindeutig sein.
code-failure-lost-value = Verlorener Wert
    .sentence = Der Wert { $value } wurde bei { $then } von { $other } bestätigt, fehlt aber beim abschließenden Lesen auf { $count ->
        [one] dem Knoten
       *[other] den Knoten
    } { $nodes }.
    .read = Der Wert { $value } wurde bei { $then } auf { $other } gelesen, fehlt aber am Ende auf { $nodes }.
    .because = Der Wert { $value } fehlt nach der Erholungszeit noch auf { $nodes }. Ein bestätigter oder gelesener Wert muss jeden Knoten erreichen.
code-failure-unexpected-value = Unerwarteter Wert
    .sentence = Beim Lesen auf { $node } bei { $time } erschien { $value }, obwohl kein Client diesen Wert gesendet hatte.
    .because = Kein Client hatte { $value } gesendet. Die Werte müssen unverändert zurückkommen, aus einer Zahl darf also kein String werden.
code-failure-wrong-count = Falscher Zählerstand
    .sentence = Das abschließende Lesen auf { $node } ergab { $result }, aber die bestätigten Additionen ergeben { $sum }.
    .uncertain = Das abschließende Lesen auf { $node } ergab { $result }, aber die bestätigten Additionen ergeben { $sum }. Durch Additionen mit unbekanntem Ausgang sind einige Summen von { $low } bis { $high } möglich, aber nicht { $result }.
    .because = Nach der Erholungszeit muss jeder Knoten die Summe aller bestätigten Additionen liefern, also { $sum }. Eine Addition mit unbekanntem Ausgang darf einmal oder gar nicht zählen.
code-failure-duplicate-offset = Doppelter Offset
    .sentence = { $node } vergab bei { $time } Offset { $offset } im Log "{ $key }" an Nachricht { $msg }, aber { $other } hatte ihn schon an Nachricht { $earlier } vergeben.
    .because = Zwei Nachrichten im selben Log dürfen nicht denselben Offset haben.
code-failure-inconsistent-offset = Widersprüchliche Offsets
    .sentence = Bei { $time } meldete { $node } Nachricht { $msg } an Offset { $offset } im Log "{ $key }", aber { $other } hatte dort Nachricht { $earlier } gemeldet.
    .twice = Bei { $time } meldete { $node } Nachricht { $msg } an Offset { $offset } im Log "{ $key }", aber { $other } hatte sie an Offset { $earlier } gemeldet.
    .because = Jede Nachricht im Log "{ $key }" muss genau einen Offset haben, und alle Antworten müssen darin übereinstimmen.
code-failure-lost-record = Verlorene Nachricht
    .sentence = Bei { $then } meldete { $other } Nachricht { $msg } an Offset { $offset } im Log "{ $key }", aber kein abschließendes poll lieferte sie.
    .because = Nach der Erholungszeit endet das Log "{ $key }" vor Offset { $offset }, also ist Nachricht { $msg } verloren.
code-failure-skipped-record = Übersprungene Nachricht
    .sentence = Ein poll auf { $node } übersprang bei { $time } Offset { $offset } im Log "{ $key }", an dem Nachricht { $msg } steht.
    .because = Das poll lieferte einen späteren Offset im Log "{ $key }", aber nicht Offset { $offset }. Der Consumer sieht Nachricht { $msg } also nie.
code-failure-offset-order = Offsets in falscher Reihenfolge
    .sentence = Ein poll auf { $node } lieferte bei { $time } Offset { $offset } im Log "{ $key }", wo der Client mindestens { $next } erwartete.
    .send = { $node } vergab bei { $time } Offset { $offset } im Log "{ $key }", obwohl die vorige Nachricht von { $client } Offset { $earlier } erhielt.
    .because = Die Offsets in einem Log müssen steigen, und ein poll darf nicht vor dem angefragten Offset beginnen.
code-failure-unexpected-record = Unerwartete Nachricht
    .sentence = Ein poll auf { $node } lieferte bei { $time } Nachricht { $msg }, die kein Client an das Log "{ $key }" gesendet hatte.
    .failed = Ein poll auf { $node } lieferte bei { $time } Nachricht { $msg } im Log "{ $key }", obwohl { $other } sie mit einem endgültigen Fehler abgelehnt hat.
    .because = Nachricht { $msg } gehört nicht ins Log "{ $key }". Ein Log darf nur gesendete und nicht abgelehnte Nachrichten enthalten.
code-failure-committed-offset = Committeter Offset zu hoch
    .sentence = Bei { $time } nannte { $node } { $listed } als committeten Offset im Log "{ $key }", aber kein Client hatte Offset { $offset } oder höher committet.
    .because = Ein Consumer, der bei Offset { $listed } fortfährt, überspringt Nachricht { $msg }, die kein Client committet hat.
code-failure-anomaly = Isolationsanomalie
    .read = { $reason } Bei { $time } lieferte { $node } { $result }, was unter { $level } verboten ist.
    .sentence = Bei { $time } lieferte { $node } { $result }. Das ist Teil einer Anomalie ({ $name }), die unter { $level } verboten ist.
    .because = { $reason } Das Modell { $level } verbietet das.
code-before-wr = Transaktion { $from } muss vor { $to } liegen, weil sie { $after } in Schlüssel { $key } schrieb und Transaktion { $to } diesen Wert las.
code-before-ww = Transaktion { $from } muss vor { $to } liegen, weil ihr Wert { $before } laut den Lesezugriffen auf Schlüssel { $key } vor dem Wert { $after } von Transaktion { $to } kommt.
code-before-rw = Transaktion { $from } muss vor { $to } liegen, weil sie { $before } aus Schlüssel { $key } las und den Wert { $after } von Transaktion { $to } nicht sah.
