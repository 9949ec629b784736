## The waits and decisions of a Raft group

why-raft-no-majority = { $have ->
    [0] Kein stimmberechtigter Server läuft, und eine Mehrheit braucht { $need } von { $voters }.
    [one] Nur einer der { $voters } stimmberechtigten Server läuft und ist verbunden. Eine Mehrheit braucht { $need }.
   *[other] Nur { $have } der { $voters } stimmberechtigten Server laufen und sind verbunden. Eine Mehrheit braucht { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Raft braucht für jede Wahl und jeden Commit eine Mehrheit. Es wartet also, statt zwei Verläufe zu riskieren.
why-raft-no-disks = { $leader } ist noch Leader, aber Schreiben auf die Platte gelingt auf { $have } von { $voters } Servern. Ein Commit braucht { $need }.
    .rule = Ein Server bestätigt einen Eintrag erst, wenn er auf der Platte steht. Heartbeats brauchen keine Platte und laufen weiter.
why-raft-no-disks-to-vote = Schreiben auf die Platte gelingt auf { $have } von { $voters } Servern, und eine Wahl braucht { $need } Stimmen.
    .rule = Ein Server speichert seine Stimme, bevor er antwortet, damit er nach einem Absturz nicht zweimal abstimmt.
why-raft-silent-leader = Die Follower warten auf eine Nachricht von { $awaited }: { $elapsed } von { $limit }.
    .past = Die Follower warteten ihre Election-Timeouts ab, weil { $awaited } verstummt war.
    .rule = Sie können einen ausgefallenen Leader nicht von einem langsamen unterscheiden. Der erste zufällige Timeout startet eine Wahl.
why-raft-no-leader = Kein Server ist Leader, und der nächste Election-Timeout läuft in { $left } ab.
    .past = Die Server hatten keinen Leader und warteten, bis ein Election-Timeout ablief.
    .rule = Jeder Server wählt einen zufälligen Timeout, damit meist einer vor den anderen um Stimmen bittet.
why-raft-unnoticed = Die Follower haben noch nicht bemerkt, dass ihr Leader fehlt.
    .rule = Sie starten erst eine Wahl, wenn der Fehlerdetektor den Leader als unerreichbar meldet.
why-raft-votes = { $node } wartet in Term { $term } auf Stimmen und hat { $have } von { $need } nötigen.
    .badge = { $have } von { $need } Stimmen
    .rule = Jeder Server stimmt einmal pro Term ab, und nur für einen Kandidaten, dessen Log mindestens so aktuell ist wie seines.
why-raft-late-votes = Mit dem Sync auf die Platte dauert der Roundtrip zu einer Mehrheit { $trip }, also länger als der minimale Election-Timeout von { $timeout }.
    .rule = Läuft der Timeout eines Kandidaten ab, bevor die Stimmen eintreffen, beginnt er von vorn. Der Election-Timeout muss daher deutlich über dem Roundtrip liegen.
why-raft-rare-heartbeats = Ein Leader sendet nur alle { $interval } einen Heartbeat, ein Election-Timeout kann aber schon nach { $timeout } ablaufen.
    .rule = Ein Follower, der zwischen zwei Heartbeats nichts hört, verdächtigt den gesunden Leader und beginnt eine unnötige Wahl.
why-raft-deaf-leader = { $node } sendet noch Heartbeats, hört aber nur { $have } der { $voters } Server, sich selbst eingerechnet.
    .badge = erreicht { $have }, braucht { $need }
    .rule = { $check ->
        [on] Er kann nichts committen, und seine Heartbeats verhindern eine Wahl, bis CheckQuorum ihn zurücktreten lässt.
       *[off] Er kann nichts committen, und seine Heartbeats verhindern eine Wahl. Ohne CheckQuorum tritt er nie zurück.
    }
why-raft-cut-off-leader = { $node } hält sich noch für den Leader von Term { $term }, erreicht aber nur { $have } der { $voters } Server, sich selbst eingerechnet.
    .badge = erreicht { $have }, braucht { $need }
    .rule = { $check ->
        [on] Ohne Mehrheit kann er nichts committen. Mit CheckQuorum tritt er nach einem Election-Timeout zurück.
       *[off] Ohne Mehrheit kann er nichts committen, also warten seine Clients. Er tritt erst zurück, wenn er einen neueren Term sieht.
    }
why-raft-lone-candidate = { $candidate } hört { $leader } nicht, startet immer neue Wahlen und ist schon in Term { $term }.
    .rule = { $leader } braucht ihn nicht, denn { $have } von { $voters } sind eine Mehrheit. Ein Server, der den höheren Term sieht, zwingt den Leader aber zum Rücktritt.
why-raft-minority-missing = { $leader } committet ohne { $awaited }, weil { $have } der { $voters } stimmberechtigten Server eine Mehrheit sind.
    .rule = Ein Eintrag ist committet, sobald { $need } Server ihn auf der Platte haben. Die anderen holen ihn später vom Leader nach.
why-raft-leader-without-disk = { $leader } kann sein eigenes Log nicht sichern, committet aber, weil { $have } Follower es können.
    .rule = Ein Eintrag ist committet, sobald beliebige { $need } der { $voters } Server ihn auf der Platte haben. Der Leader muss nicht dazugehören.
why-raft-slow-follower = { $leader } wartet nicht auf { $awaited }, weil { $have } schnellere Server eine Mehrheit sind.
    .rule = Ein Eintrag ist committet, sobald die schnellsten { $need } der { $voters } Server ihn auf der Platte haben.
why-raft-slow-leader = { $node } ist langsam, bleibt aber Leader, solange seine Heartbeats rechtzeitig ankommen.
    .rule = Raft ersetzt nur einen Leader, der schweigt. Jeder Schreibzugriff läuft über den Leader, also bestimmt er das Tempo.
why-raft-byzantine = { $node } { $node-count ->
    [one] läuft in zwei Kopien, die unterschiedlich abstimmen und bestätigen können.
   *[other] laufen jeweils in zwei Kopien, die unterschiedlich abstimmen und bestätigen können.
 }
    .rule = Raft vertraut jedem Server. Zwei Mehrheiten teilen womöglich nur einen, daher kann schon ein byzantinischer Server die Garantien brechen.

why-raft-stands =
    .rule = Ein Server, der bis zu seinem Election-Timeout von keinem Leader hört, wird Kandidat und stimmt für sich selbst.
why-raft-asks =
    .rule = Mit Pre-Vote erhöht ein Server seinen Term nur, wenn eine Mehrheit für ihn stimmen würde.
why-raft-quorum-lost =
    .rule = Mit CheckQuorum tritt ein Leader zurück, der keine Mehrheit hört, damit seine Clients einen anderen suchen.
why-raft-leads =
    .rule = Ein Kandidat gewinnt mit den Stimmen einer Mehrheit. Jeder Server stimmt einmal pro Term ab, also hat ein Term höchstens einen Leader.
    .phase = Wahl
why-raft-stepped-down =
    .rule = Ein höherer Term bedeutet, dass es eine weitere Wahl gab. Ein Leader, der ihn sieht, wird deshalb Follower.
why-raft-refuses-log =
    .rule = Ein Server stimmt nur für ein Log, das mindestens so aktuell ist wie seines. So hat ein neuer Leader jeden committeten Eintrag.
why-raft-refuses-log-term =
    .rule = Logs werden zuerst nach dem Term ihres letzten Eintrags verglichen und nur bei gleichem Term nach ihrer Länge.
why-raft-refuses-hears =
    .rule = Ein Server, der kürzlich von einem Leader gehört hat, ignoriert Kandidaten, damit ein einzelner die anderen nicht stören kann.
why-raft-truncates =
    .rule = Das Log des Leaders gilt. Ein Follower ersetzt die Einträge, die ihm widersprechen.
why-raft-installs =
    .rule = Hat der Leader die Einträge nicht mehr, die einem Follower fehlen, sendet er stattdessen seinen Snapshot.
why-raft-lost =
    .rule = Der Leader geht zum letzten Eintrag zurück, in dem beide Logs übereinstimmen, und sendet alles danach erneut.
