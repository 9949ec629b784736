pbft = PBFT
    .purpose = Verkraftet lügende Server
    .summary = 3f + 1 Replikate einigen sich auf die Reihenfolge der Anfragen, auch wenn f von ihnen lügen.
pbft-param-quorum = Quorumgröße
    .help = Wie viele Replikate in jeder Phase zustimmen müssen. 0 wählt die kleinste sichere Größe, also 2f + 1 von 3f + 1. Ein kleineres Quorum verträgt weniger Lügner, ein größeres weniger stumme Replikate.
    .zero = automatisch
pbft-param-view-change-timeout = View-Wechsel-Timeout
    .help = Wie lange ein Backup auf die Ausführung einer Anfrage wartet, bevor es einen neuen Primary verlangt. Der Timeout verdoppelt sich nach jeder View, die keine neue Anfrage ausführt.
pbft-param-resend-interval = Wiederholintervall der Clients
    .help = Wie lange ein Client auf ein Ergebnis wartet, bevor er seine Anfrage an alle Replikate sendet. So erfahren die Backups, dass der Primary eine Anfrage ignoriert.
pbft-param-status-interval = Statusintervall
    .help = Kommt ein Replikat so lange nicht voran, bittet es die anderen, die fehlenden Nachrichten zu wiederholen.
pbft-param-checkpoint-interval = Checkpoint-Intervall
    .help = Die Zahl der Anfragen zwischen zwei Checkpoints. Ein Replikat akzeptiert Sequenznummern bis zu zwei Intervalle nach seinem letzten stabilen Checkpoint.
pbft-param-broken =
    .help = Baut einen Bug ein, den ein einziges byzantinisches Replikat ausnutzen kann.
    .small_quorum = Quoren von nur 2f
    .second_pre_prepare = Akzeptiert ein zweites Pre-prepare
    .early_new_view = Beginnt eine View mit nur 2f Replikaten
pbft-series-view = View
pbft-series-executed = Zuletzt ausgeführte Sequenznummer
pbft-series-stable-checkpoint = Stabiler Checkpoint
pbft-series-state-transfers = Zustandsübertragungen
pbft-lane-leaders = Primary
pbft-promise-execution-order = Alle korrekten Replikate führen dieselben Anfragen in derselben Reihenfolge aus.
pbft-promise-durable = Jeder bestätigte Write übersteht Abstürze und View-Wechsel.
pbft-promise-live = Auch wenn der Primary fehlerhaft ist, dauert kein Totalausfall länger als 10 s.
members-pbft = PBFT hat eine feste Menge von Replikaten, die gegenseitig ihre Schlüssel kennen.
pbft-warning-quorum = Ein Quorum muss mindestens die Mehrheit der Replikate umfassen und höchstens alle. Dieser Lauf verwendet deshalb { $size } statt { $wanted }.
pbft-warning-resend = Clients geben nach { $timeout } auf, wenden sich aber erst nach { $interval } an die Backups. Ein fehlerhafter Primary wird deshalb vielleicht nie ersetzt.

invariant-execution-order = Einigkeit über die Reihenfolge der Anfragen
invariant-unique-prepare = eine vorbereitete Anfrage pro View und Sequenznummer
outcome-execution-order = Korrekte Replikate sind sich über die Reihenfolge einig
    .not = Korrekte Replikate sind sich über die Reihenfolge uneinig
counterexample-effect-execution-order = korrekte Replikate Anfragen verschieden ordnen zu lassen
pbft-diverged = { $other } und { $node } haben verschiedene Anfragen mit der Sequenznummer { $sequence } ausgeführt.
pbft-prepared-differently = { $other } und { $node } haben in View { $view } verschiedene Anfragen mit der Sequenznummer { $sequence } vorbereitet.
pbft-prepared-twice = { $node } hat in View { $view } zwei Anfragen mit der Sequenznummer { $sequence } vorbereitet.
pbft-executed-twice = { $node } hat eine Anfrage zum zweiten Mal ausgeführt, mit der Sequenznummer { $sequence }.

pbft-resends = hat noch kein Ergebnis und sendet die Anfrage an alle Replikate
pbft-accepts-result = { $count ->
    [one] akzeptiert das Ergebnis der ersten Antwort
   *[other] akzeptiert das Ergebnis nach { $count } übereinstimmenden Antworten
}
pbft-proposes = gibt der Anfrage von { $client } die Sequenznummer { $sequence }
pbft-rejects = weist das Pre-prepare von { $primary } ab, weil die Sequenznummer { $sequence } schon an eine andere Anfrage vergeben ist
pbft-accepts-second = akzeptiert eine zweite Anfrage mit der Sequenznummer { $sequence }
pbft-prepared = hat die Sequenznummer { $sequence } in View { $view } vorbereitet und sendet sein Commit
pbft-executes = führt die Anfrage von { $client } mit der Sequenznummer { $sequence } aus
pbft-stabilizes = verwirft sein Log bis zum stabilen Checkpoint { $sequence }
pbft-installs = übernimmt von { $source } den Zustand von Checkpoint { $sequence }
pbft-suspects = verlangt View { $view } nach { $timeout } Warten auf den Primary { $primary }
pbft-joins = schließt sich dem Wechsel zu View { $view } an, weil f + 1 Replikate die alte View verlassen haben
pbft-starts-view = wird mit Unterstützung von { $count } der Replikate Primary von View { $view }
pbft-enters-early = akzeptiert View { $view }, obwohl weniger als ein Quorum sie verlangt hat
pbft-enters-view = wechselt in View { $view } mit dem Primary { $primary }
pbft-starts-empty = startet ohne Log und Checkpoint auf seiner Platte neu

role-pbft-changing = Wechselt die View
pbft-timer = View-Wechsel
pbft-executed = ausgeführt bis
pbft-stable = stabiler Checkpoint
pbft-high-watermark = obere Marke
pbft-view = View
pbft-waiting = wartende Anfragen
phrase-pbft-view = View { $view }
phrase-pbft-primary = { $node }, View { $view }
kind-resent-request = Wiederholte Anfrage
kind-forwarded-request = Weitergeleitete Anfrage
kind-stable-checkpoint = Stabiler Checkpoint
kind-state = Zustand
kind-checkpoint = Checkpoint
kind-status = Statusmeldung
kind-pre-prepare = Pre-prepare
kind-view-change = View-change
kind-new-view = New-view

scene-pbft-byzantine = Byzantinische Replikate
scene-pbft-tolerated = (Grenze: { $count })
scene-pbft-view = View
scene-pbft-executed = Ausgeführt bis
scene-pbft-primary-in = Primary, View { $view }
scene-pbft-backup-in = Backup, View { $view }
scene-pbft-asks-for-view = verlangt View { $view }
scene-pbft-fetching = holt den Zustand
scene-pbft-request = Anfrage
scene-pbft-reply = Antwort
scene-pbft-resend = erneut
scene-pbft-forward = weiter
scene-pbft-clients = Clients
scene-pbft-primary = Primary
scene-pbft-backup = Backup
scene-pbft-twin = Kopie
scene-pbft-accepts = { $client } akzeptiert { $request }
scene-pbft-accept-both = akzeptieren { $first } und { $second }
scene-pbft-no-result = kein Ergebnis
scene-pbft-silent = stumm
scene-pbft-proposes = schlägt { $request } als Nr. { $sequence } vor
scene-pbft-votes = stimmt für { $request }
scene-pbft-executes = führt { $request } als Nr. { $sequence } aus
scene-pbft-has-checkpoint = hat aufgeholt
scene-pbft-no-proposal = wartet auf Pre-prepare
scene-pbft-gap = wartet auf Nr. { $sequence }
scene-pbft-commits = { $request } vorbereitet, { $count }/{ $needed } Commits
scene-pbft-prepares = { $count }/{ $needed } Prepares für { $request }
scene-pbft-outvoted = { $request } ohne Quorum, { $count }/{ $needed } Prepares
scene-pbft-legend-request = Nachrichten zu { $request }
scene-pbft-legend-message = Nachricht
scene-pbft-legend-view-change = View-Wechsel
scene-pbft-legend-twins = Byzantinisch: zwei Kopien mit einer Identität
scene-pbft-logs = Checkpoints und Logs
scene-pbft-axis = Nummer
scene-pbft-low-watermark = Untere Marke
    .marker = Die untere Marke liegt bei { $place }.
scene-pbft-high-watermark = Obere Marke
    .marker = Die obere Marke liegt bei { $place }.
scene-pbft-checkpoint = Checkpoint { $sequence }
scene-pbft-legend-checkpoint = Stabiler Checkpoint
scene-pbft-legend-executed = Ausgeführt
    .view = { $count ->
        [one] { $place } hat { $label } ausgeführt.
       *[other] { $place } haben { $label } ausgeführt.
    }
    .empty-row = Noch kein Replikat hat eine Anfrage ausgeführt.
scene-pbft-legend-unexecuted = Noch nicht ausgeführt
scene-pbft-legend-missing = Fehlt
scene-pbft-primary-vote = { $count ->
    [one] Ein Commit braucht das Pre-prepare und { $count } Prepare.
   *[other] Ein Commit braucht das Pre-prepare und { $count } Prepares.
}
scene-pbft-disagreement = { $a } und { $b } haben verschiedene Anfragen als Nummer { $sequence } ausgeführt.
scene-pbft-histories = Ausgeführte Logs
scene-pbft-differ = ungleich
scene-pbft-asks-with-proof = { $request } vorbereitet, verlangt View { $view }
scene-pbft-subtitle = Sequenznummer { $sequence }, Quorum: { $size } von { $replicas }
scene-pbft-messages-title = Nachrichten
scene-pbft-votes-title = Stimmen
scene-pbft-for = Für { $request }
scene-pbft-for-in-view = Für { $request }, View { $view }
scene-pbft-no-votes = Noch keine
scene-pbft-liar = lügt
scene-pbft-both = Beide
scene-pbft-vote-count = { $count ->
    [one] { $count } Stimme
   *[other] { $count } Stimmen
}
scene-pbft-conflict = Konflikt
scene-pbft-legend-vote = Stimme (Pre-prepare oder Prepare)
    .view = { $count ->
        [one] { $place } hat für { $label } gestimmt.
       *[other] { $place } haben für { $label } gestimmt.
    }
