why-ceph-rule = CRUSH legt jedes Objekt auf { $size ->
    [one] { $size } OSD ab, und ein Write wartet, bis es auf dieser Platte ist.
   *[other] { $size } OSDs ab, und ein Write wartet auf alle davon, die als up markiert sind.
 }
    .rule = Ein stummer OSD wird nach { $grace } als down markiert. Eine Placement Group (PG) arbeitet nur, wenn min_size = { $min } ihrer OSDs up sind.

## Faults that the map does not show yet

why-ceph-grace = Writes auf { $count } von { $total } PGs warten auf eine Antwort von { $awaited } oder die Markierung als down: { $elapsed } von { $limit }.
    .past = Writes warteten auf { $awaited }, während die Monitore auf Ausfallmeldungen warteten.
    .rule = Ein Write braucht jedes Replikat, das up ist. Ein OSD wird erst down, wenn { $hosts } Hosts ihn osd_heartbeat_grace lang vermissen.
why-ceph-refused = { $awaited } { $awaited-count ->
    [one] lehnt Verbindungen ab, ist
   *[other] lehnen Verbindungen ab, sind
 } aber noch up, also warten Writes auf { $count } von { $total } PGs.
    .rule = Eine abgelehnte Verbindung beweist, dass der Prozess weg ist. Eine Meldung genügt, damit die nächste Map ihn als down führt.
why-ceph-few-reporters = Writes auf { $count } von { $total } PGs warten auf { $awaited }, aber meldende Hosts gibt es nur { $have } von { $need } nötigen.
    .rule = Bei zu wenigen Meldern (mon_osd_min_down_reporters) warten die Monitore, bis das Beacon des OSD überfällig ist.
why-ceph-min-up = Writes auf { $count } von { $total } PGs warten auf { $awaited }, aber die Monitore markieren keine OSDs mehr als down.
    .rule = Weniger als { $percent } % der OSDs sind up (mon_osd_min_up_ratio), also vermuten die Monitore eher einen Netzwerkfehler.
why-ceph-cut-link = Die Verbindung zwischen { $node } und { $awaited } ist getrennt, und Writes auf { $count } von { $total } PGs warten auf eine solche Verbindung.
    .rule = Ein Write braucht jedes Replikat, das up ist. Für down braucht es Meldungen von { $hosts } Hosts, eine getrennte Verbindung genügt nicht.
why-ceph-stalled = Writes auf { $count } von { $total } PGs warten, weil auf { $node } der Sync der Platte hängt: { $elapsed } von { $limit }.
    .past = Writes warteten, weil auf { $node } der Sync der Platte hing.
    .rule = Ein OSD mit hängender Platte beantwortet Pings, bis osd_op_thread_timeout abläuft. Erst dann können ihn die anderen vermissen.
why-ceph-full-disk = Writes auf { $count } von { $total } PGs warten, weil auf { $node } kein Platz mehr ist.
    .rule = Ein Write braucht jedes Replikat, das up ist. Ein OSD, der ihn nicht speichern kann, meldet sich in diesem Modell bei den Monitoren als voll.
why-ceph-full-pool = Die Map markiert den Pool als voll, also halten die Clients alle Writes zurück.
    .rule = Ein einziger voller OSD blockiert Writes im ganzen Pool, weil CRUSH ein Objekt nirgendwo anders ablegen kann.
why-ceph-slow = Writes auf { $count } von { $total } PGs sind langsamer, weil sie auf { $node } warten.
    .rule = Ein Write dauert so lange wie sein langsamstes Replikat. Ein OSD, der Pings rechtzeitig beantwortet, wird nicht als down markiert.
why-ceph-slow-monitors = { $node } ist langsam, aber Reads und Writes laufen nicht über die Monitore.
    .rule = Clients berechnen den Ort jedes Objekts aus ihrer eigenen Kopie der OSD-Map.
why-ceph-monitors-unneeded = Die Monitore können keine neue Map veröffentlichen, aber alle PGs arbeiten mit der aktuellen weiter.
    .rule = Clients berechnen den Ort jedes Objekts aus ihrer Kopie der Map. Ein neuer Client oder ein OSD-Ausfall bräuchte die Monitore.
why-ceph-monitors-needed = Die Monitore können keine neue Map veröffentlichen, also bleiben Writes auf { $count } von { $total } PGs blockiert.
    .rule = Nur eine neue Map kann einen OSD als down oder up markieren und eine PG mit anderen Replikaten weiterarbeiten lassen.

## Placement groups

why-ceph-min-size = Reads und Writes warten in { $count } von { $total } PGs, in denen weniger als { $need ->
    [one] { $need } Replikat up ist.
   *[other] { $need } Replikate up sind.
 }
    .rule = Unter min_size blockiert eine PG, statt Writes zu bestätigen, die auf zu wenigen Platten liegen.
why-ceph-no-history = Das Peering hängt in { $count } von { $total } PGs, weil kein OSD, der up ist, sicher die letzten Writes hat.
    .rule = Eine PG wartet auf einen OSD mit einer vollständigen, aktuellen Kopie, statt alte Daten zu liefern.
why-ceph-peering = Anfragen warten in { $count } von { $total } PGs, während sich die OSDs auf die letzten Writes einigen (Peering).
    .rule = Ändern sich die OSDs einer PG, sammelt ihr Primary deren Logs und lässt die Monitore vermerken, dass er aktiv ist.
why-ceph-lease = Anfragen warten in { $count } von { $total } PGs, bis in { $left } eine alte Read-Lease abläuft.
    .past = Anfragen warteten, bis die alten Read-Leases abgelaufen waren.
    .rule = Ein OSD, der wegen Schweigens down ist, beantwortet vielleicht noch Reads. Sein Nachfolger wartet daher die Lease von { $limit } ab.
why-ceph-repair = { $count ->
    [one] { $count } PG kopiert Objekte auf Replikate, denen sie fehlen, oder wartet darauf.
   *[other] { $count } PGs kopieren Objekte auf Replikate, denen sie fehlen, oder warten darauf.
 }
    .rule = Jeder OSD repariert nur wenige PGs zugleich. Ein Objekt, das eine Anfrage braucht, wird zuerst wiederhergestellt.
why-ceph-down = { $awaited } { $awaited-count ->
    [one] ist down, also haben seine
   *[other] sind down, also haben ihre
 } PGs weniger Replikate. Die Neureplikation beginnt in { $left }.
    .past = Die PGs von { $awaited } hatten weniger Replikate, während die Monitore auf einen Neustart warteten.
    .rule = Die meisten Ausfälle sind kurz, also wird ein OSD erst nach { $limit } als out markiert (mon_osd_down_out_interval).
why-ceph-stays-in = { $awaited } { $awaited-count ->
    [one] ist down, aber nicht out, also haben seine
   *[other] sind down, aber nicht out, also haben ihre
 } PGs weniger Replikate.
    .rule = { $noout ->
        [set] Mit noout markieren die Monitore nie einen OSD als out, also werden seine Daten nicht anderswohin kopiert.
       *[unset] Nur laufende Monitore markieren als out, und nicht, wenn das ganze Rack down ist oder weniger als { $percent } % der OSDs in sind.
    }

## Risks

why-ceph-risk-disks = Ein bestätigter Write liegt womöglich nur auf { $min ->
    [one] { $min } Platte.
   *[other] { $min } Platten.
 }
    .rule = Eine degradierte PG nimmt Writes bis hinunter zu min_size an. Gehen diese Platten vor der Recovery verloren, dann auch die Writes.
why-ceph-risk-lease = Ein Primary beantwortet Reads allein, solange seine Read-Lease gilt.
    .rule = Die Lease ist nur sicher, wenn die Uhren der OSDs fast gleich schnell laufen.

## Decisions

why-ceph-down-refuses =
    .rule = Eine abgelehnte Verbindung beweist, dass der Prozess weg ist, also warten die Monitore die Heartbeat-Frist nicht ab.
why-ceph-down-silent = { $node } markiert { $osd } als down, weil OSDs auf zwei Hosts seit { $time } seine Heartbeats vermissen.
    .rule = Die Stille könnte am Melder selbst liegen, also warten die Monitore auf einen zweiten Host (mon_osd_min_down_reporters).
why-ceph-down-no-beacon =
    .rule = Der Beacon-Timeout (mon_osd_report_timeout) erfasst Ausfälle, die zu wenige andere OSDs melden können.
why-ceph-wrongly-down =
    .rule = Die Map entscheidet, ob ein OSD up ist. Wird er im Betrieb als down markiert, muss er sich neu anmelden und aufholen.
why-ceph-store-lost =
    .rule = Der Store der Monitore enthält die OSD-Maps. Ohne ihn kann kein OSD als up oder down markiert werden.
why-ceph-store-rebuilt =
    .rule = Jeder OSD hat Kopien der Maps, also kann ein Operator die Monitore daraus wiederherstellen.
why-ceph-active =
    .rule = Der erste OSD des Acting Sets ist der Primary. Er arbeitet, sobald alle Replikate das maßgebliche Log gespeichert haben.
    .phase = Peering
why-ceph-peered =
    .rule = Unter min_size blockiert eine PG, statt Writes zu bestätigen, die auf zu wenigen Platten liegen.
why-ceph-pool-full =
    .rule = CRUSH kann ein Objekt nirgendwo anders ablegen, also stoppt ein einziger voller OSD die Writes im ganzen Pool.
why-ceph-pool-room =
    .rule = Die neue Map löscht das Full-Flag des Pools, und die Clients senden die zurückgehaltenen Writes erneut.
why-ceph-too-full =
    .rule = Ein fast voller OSD lehnt Backfills ab, damit eine Reparatur ihn nicht füllt und den Pool blockiert.
why-ceph-out = { $node } markiert { $osd } nach { $time } als out, sodass CRUSH seine Daten auf andere OSDs verteilt.
    .rule = Nach mon_osd_down_out_interval hält Ceph den Ausfall für dauerhaft und stellt die fehlenden Replikate wieder her.
why-ceph-backfills =
    .rule = Kann das Log einen OSD nicht auf den neuesten Stand bringen, vergleicht und kopiert der Primary die ganze PG.
why-ceph-boots =
    .rule = Seine PGs durchlaufen erneut das Peering, und er holt die Objekte nach, die während seines Ausfalls geschrieben wurden.

## Trade-offs

tradeoff-ceph-grace =
    .lower = Jetzt genügt eine Pause von { $value }, um einen intakten OSD als down zu markieren.
    .higher = Writes warten mindestens { $value } auf einen OSD, der verstummt ist.
tradeoff-ceph-scale =
    .higher = Alle Timeouts von Ceph schrumpfen, also genügt eine kurze Pause, um einen OSD als down zu markieren und Daten zu verschieben.
    .lower = Alle Timeouts von Ceph wachsen, also warten Writes länger auf einen OSD, der wirklich ausgefallen ist.
tradeoff-ceph-min-size =
    .lower = Writes werden mit weniger Kopien bestätigt, also kann eine weitere defekte Platte sie vernichten.
    .higher = Eine PG blockiert schon nach weniger Ausfällen.
    .on = Eine PG bestätigt Writes schon mit min_size Kopien und blockiert bei weniger. Ein niedriger Wert gefährdet Daten, ein hoher die Verfügbarkeit.
    .off = Eine PG bestätigt Writes schon mit min_size Kopien und blockiert bei weniger. Ein niedriger Wert gefährdet Daten, ein hoher die Verfügbarkeit.
tradeoff-ceph-size =
    .higher = Jedes Objekt braucht mehr Platz, und jeder Write wartet auf mehr Platten.
    .lower = Jedes Objekt hat weniger Kopien, also genügen weniger defekte Platten, um es zu verlieren.
tradeoff-ceph-apart =
    .host = Replikate wandern zwischen Fehlerdomänen, und eine PG kann nicht mehr Replikate haben, als es Domänen gibt.
    .rack = Replikate wandern zwischen Fehlerdomänen, und eine PG kann nicht mehr Replikate haben, als es Domänen gibt.
tradeoff-ceph-backfills =
    .higher = Reparaturen nehmen den Clients mehr Plattenzeit weg.
    .lower = Objekten fehlen länger Replikate.
