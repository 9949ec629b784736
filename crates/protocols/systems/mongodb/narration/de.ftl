why-mongodb-rule = { $count ->
    [one] Der Primary bestätigt einen Schreibvorgang, ohne auf ein anderes Mitglied zu warten.
   *[other] Der Primary bestätigt einen Schreibvorgang, sobald { $count } Mitglieder ihn haben.
 }
    .rule = Ein Secondary, der etwa { $timeout } lang von keinem Primary hört, startet eine Wahl und braucht die Mehrheit der Stimmen.
why-mongodb-sharded-rule = Ein Router sendet jede Anfrage an den Primary des Shards, dem ihr Schlüssel gehört.
    .rule = Jeder Shard ist ein Replica Set. Seine Secondaries starten nach etwa { $timeout } ohne Primary eine Wahl.

## Elections

why-mongodb-silence = { $node } { $node-count ->
    [one] wartet
   *[other] warten
 } auf Nachricht von einem Primary: { $elapsed } von { $limit }.
    .past = Kein Primary meldete sich, also lief bei { $node } der Election-Timeout.
    .rule = Ein Secondary startet eine Wahl erst nach dem Election-Timeout plus Zufallsanteil, auch wenn Heartbeats früher scheitern.
why-mongodb-votes = { $node } wartet auf Stimmen: { $have } von { $need } nötigen.
    .badge = { $have } von { $need } Stimmen
    .rule = Erst kommt eine Probewahl, dann die echte. Ein Mitglied stimmt nur für ein Oplog, das mindestens so neu ist wie sein eigenes.
why-mongodb-no-quorum = Ohne { $awaited } hat das Replica Set { $have } von { $voters ->
    [one] { $voters } Stimme,
   *[other] { $voters } Stimmen,
 } und ein Primary braucht { $need }.
    .rule = Nur eine Mehrheit der Stimmberechtigten kann einen Primary wählen oder halten, damit nie zwei Seiten zugleich committen.
why-mongodb-no-disks = Ohne { $awaited } lassen sich nur { $have } der { $voters } Stimmen speichern, und eine Wahl braucht { $need }.
    .rule = Ein Mitglied schreibt seine Stimme vor der Antwort auf die Platte, damit es nach einem Absturz nicht zweimal abstimmt.
why-mongodb-no-candidate = Eine Mehrheit der Stimmberechtigten ist verbunden, aber keiner davon kann Primary werden.
    .rule = Nur ein Secondary mit Daten und einer Priorität über 0 kann kandidieren.
why-mongodb-isolated = { $node } hat nur { $have } der { $need } Stimmen, die ein Primary braucht, und tritt in { $left } zurück.
    .past = { $node } blieb eine Weile Primary, obwohl er keine Mehrheit erreichte.
    .rule = Ein Primary tritt nach einem Election-Timeout ohne Mehrheit zurück. Was er bis dahin annimmt, kann zurückgerollt werden.
why-mongodb-catch-up-heartbeats = Der neue Primary { $node } wartet auf eine Heartbeat-Antwort von { $awaited }: { $elapsed } von { $limit }.
    .past = Der neue Primary { $node } hat auf eine Heartbeat-Antwort von { $awaited } gewartet.
    .rule = Bevor er Schreibvorgänge annimmt, fragt er jedes Mitglied nach neueren Einträgen und wartet auf die Antwort oder den Timeout.
why-mongodb-catch-up = Der neue Primary { $node } holt neuere Einträge von einem Mitglied, bevor er Schreibvorgänge annimmt.
    .rule = Dieser Catch-up rettet Schreibvorgänge, die sonst zurückgerollt würden.
why-mongodb-unreachable = Von { $node } aus ist der Primary { $awaited } nicht erreichbar, für die Mehrheit der Mitglieder aber schon.
    .rule = Nur die Heartbeats der Mitglieder lösen eine Wahl aus, also bleibt { $awaited } Primary.

## Write concern

why-mongodb-arbiter = Ein Majority-Write braucht { $members ->
    [2] beide Mitglieder
   *[other] { $need } der { $members } Mitglieder
 } mit Daten, also wartet { $node } auf { $awaited }.
    .rule = Die Stimme von { $arbiter } hält { $node } als Primary, aber ein Arbiter hat keine Daten und kann nichts bestätigen.
why-mongodb-concern = Schreibvorgänge auf { $node } warten auf { $awaited }: Der Write Concern verlangt { $need }, und { $have ->
    [0] kein Mitglied kann
    [one] nur { $have } Mitglied kann
   *[other] nur { $have } Mitglieder können
 } sie speichern.
    .rule = Der Primary hat jeden Schreibvorgang angewendet, bestätigt ihn aber nicht. Ein Timeout macht ihn nicht rückgängig.
why-mongodb-unsatisfiable = Der Write Concern verlangt { $need } Mitglieder, aber das Replica Set hat nur { $members } mit Daten.
    .rule = Der Primary wendet jeden Schreibvorgang an und meldet einen Fehler, weil der Write Concern nie erfüllbar ist.
why-mongodb-own-journal = Der Primary { $node } kann sein Journal nicht schreiben, also wartet jeder Schreibvorgang.
    .rule = Mit j: true muss ein Schreibvorgang im Journal des Primary stehen. Heartbeats brauchen keine Platte, also gibt es keine Wahl.
why-mongodb-enough = { $node } bestätigt Schreibvorgänge ohne { $awaited }, weil der Write Concern nur { $need ->
    [one] den Primary
   *[other] { $need } Mitglieder
 } verlangt.
    .rule = { $node } erreicht außerdem die Mehrheit der Stimmberechtigten und bleibt Primary. Die anderen holen später aus dem Oplog auf.
why-mongodb-without-own-disk = { $node } kann sein Journal nicht schreiben, aber { $have } Secondaries können es, und die Mehrheit ist { $need }.
    .rule = Ein Majority-Write muss im Journal von { $need } beliebigen stimmberechtigten Mitgliedern stehen. Der Primary muss nicht dabei sein.
why-mongodb-not-counted = { $node } braucht { $awaited } nicht, weil er noch die Mehrheit der Stimmberechtigten erreicht.
    .rule = Ein Arbiter hat keine Daten, und ein Mitglied ohne Stimme zählt nicht zur Mehrheit. Auf beide wartet kein Schreibvorgang.
why-mongodb-silent-source = Schreibvorgänge warten auf { $node }, der auf seine Sync-Quelle { $awaited } wartet: { $elapsed } von { $limit }.
    .past = Schreibvorgänge warteten auf { $node }, dessen Sync-Quelle { $awaited } verstummt war.
    .rule = Ein Secondary versucht es bei einer stummen Sync-Quelle noch einmal und wählt erst nach dem zweiten Timeout eine andere.
why-mongodb-no-source = Schreibvorgänge warten auf { $node }, der keine Sync-Quelle für das Oplog hat.
    .rule = Heartbeats müssen ihm ein Mitglied zeigen, das weiter ist. Eine ausgefallene Quelle meidet er in diesem Modell einen Election-Timeout lang.
why-mongodb-no-secondary = Kein Secondary ist verfügbar, also warten Lesezugriffe, obwohl der Primary antworten könnte.
    .rule = Die Read Preference „secondary“ weicht nie auf den Primary aus.
why-mongodb-slow-primary = { $node } ist langsam, bleibt aber Primary, solange er Heartbeats rechtzeitig beantwortet.
    .rule = Eine Wahl ersetzt nur einen stummen Primary. Jeder Schreibvorgang läuft über den Primary, also bestimmt er das Tempo.
why-mongodb-slow-needed = Wegen des Write Concerns wartet { $node } auf { $awaited }, also ist jeder Schreibvorgang langsamer.
    .rule = Ein Schreibvorgang dauert so lange wie das langsamste der { $count } Mitglieder, die ihn haben müssen.
why-mongodb-slow-secondary = { $node } braucht { $awaited } für eine Bestätigung nicht, weil genug schnellere Mitglieder die Daten haben.
    .rule = Ein Write Concern zählt die Mitglieder, die sich zuerst melden. Ein langsamer Secondary fällt nur zurück.

## Sharded clusters

why-mongodb-other-router = Über { $node } laufen keine Anfragen mehr, also nutzen die Clients einen anderen Router.
    .rule = Router speichern keine Daten. In diesem Modell wechselt ein Client nach einer abgelehnten Verbindung oder einem Timeout zum nächsten.
why-mongodb-no-router = Kein Router kann Anfragen weiterleiten, also erreichen die Clients die Shards nicht.
    .rule = Clients verbinden sich nur mit Routern, die wissen, welchem Shard jeder Schlüssel gehört.
why-mongodb-slow-router = Die Anfragen, die über { $node } laufen, sind langsamer.
    .rule = In diesem Modell bleibt ein Client bei seinem Router, bis eine Anfrage in den Timeout läuft oder die Verbindung scheitert.
why-mongodb-empty-shard = Shard { $shard } nimmt keine Schreibvorgänge an, besitzt aber keinen Bereich und wird nicht gebraucht.
    .rule = Ein Shard erhält nur Anfragen für die Bereiche, die ihm die Routing-Tabelle zuweist.
why-mongodb-cached-table = Die Config-Server können nichts committen, aber die Router nutzen ihre Routing-Tabellen im Cache.
    .rule = Anfragen brauchen die Config-Server nur zum Aktualisieren einer Routing-Tabelle. Solange wird keine Migration committet.
why-mongodb-no-table = { $node } { $node-count ->
    [one] wartet
   *[other] warten
 } auf die Routing-Tabelle, die die Config-Server nicht liefern können.
    .rule = Ein Router oder der Primary eines Shards hält Anfragen zurück, solange seine Routing-Tabelle fehlt oder veraltet ist.
why-mongodb-critical-section = { $node } blockiert Schreibvorgänge, bis { $step ->
    [config] die Config-Server über eine Migration entscheiden.
   *[recipient] Shard { $shard } eine Migration abschließt.
 }
    .rule = Der abgebende Shard bleibt bis zum Ende der Übergabe im kritischen Abschnitt, damit nie zwei Shards einen Bereich bedienen.

## Risks

why-mongodb-risk-rollback = Mit w: { $count } bestätigt der Primary einen Schreibvorgang, ohne auf den Majority-Commit zu warten.
    .rule = Gewinnt ein Mitglied ohne diesen Schreibvorgang die nächste Wahl, wird er zurückgerollt.
why-mongodb-risk-memory = Ein Majority-Write wird bestätigt, während die Mitglieder ihn nur im Speicher haben.
    .rule = Starten sie vor dem nächsten Flush des Journals neu, geht er verloren.
why-mongodb-risk-disks = Ein Replica Set setzt voraus, dass seine Mitglieder behalten, was in ihrem Journal steht.
    .rule = Ein Mitglied, das seine Platte verloren hat, kann einen Primary mitwählen, dem ein committeter Schreibvorgang fehlt.
why-mongodb-risk-secondary = Secondaries können Lesezugriffe aus ihren eigenen Daten beantworten.
    .rule = Sie wenden das Oplog später an als der Primary und können daher einen alten Wert liefern.
why-mongodb-risk-local = Ein Local-Read liefert die neuesten Daten eines Mitglieds, ohne ein anderes zu fragen.
    .rule = Diese Daten können später zurückgerollt werden oder veraltet sein, weil ein anderer Primary gewählt wurde.
why-mongodb-risk-snapshot = Ein Majority-Read liefert die neuesten Daten, von deren Commit ein Mitglied weiß.
    .rule = Diese Daten werden nie zurückgerollt, können aber veraltet sein, etwa auf einem abgelösten Primary.

## Decisions

why-mongodb-down =
    .rule = Ein Heartbeat scheitert, wenn die Verbindung abgelehnt wird oder die Antwort ausbleibt. Das allein startet keine Wahl.
why-mongodb-asks-silence = { $node } startet eine Probewahl, weil sein Election-Timeout abgelaufen ist.
    .rule = Die Probewahl fragt, ob eine Mehrheit für ihn stimmen würde, ohne einen neuen Term zu beginnen.
why-mongodb-no-majority =
    .rule = Die anderen Mitglieder könnten einen neuen Primary wählen, also nimmt dieser nichts mehr an, was zurückgerollt werden könnte.
why-mongodb-new-term =
    .rule = Ein höherer Term bedeutet, dass es eine weitere Wahl gab. Ein Primary, der ihn sieht, wird Secondary.
why-mongodb-elected =
    .rule = Ein Kandidat gewinnt mit der Mehrheit der Stimmen. Jedes Mitglied stimmt einmal pro Term, also hat ein Term höchstens einen Primary.
    .phase = Wahl
why-mongodb-leads =
    .rule = Ein neuer Primary schreibt zuerst einen Eintrag seines Terms. Mit dessen Commit sind auch alle früheren committet.
    .phase = Aufholen
why-mongodb-asks-priority =
    .rule = Ein Mitglied mit höherer Priorität übernimmt, sobald es aufgeholt hat, auch von einem gesunden Primary.
why-mongodb-hands-over =
    .rule = Ein Secondary, der aufgeholt hat, kandidiert sofort. Eine geplante Übergabe wartet also nicht auf den Election-Timeout.
why-mongodb-hindered-majority =
    .rule = Ein Mitglied, das keine Mehrheit sieht, könnte nicht gewinnen. Es bleibt Secondary und stört die anderen nicht.
why-mongodb-refuses-stale = { $node } stimmt nicht für { $candidate }, dessen Oplog älter ist als sein eigenes.
    .rule = Oplogs werden nach letztem Term und dann nach Position verglichen, damit ein neuer Primary alles Committete hat.
why-mongodb-refuses-sees =
    .rule = Ein Arbiter hilft nicht, einen gesunden Primary mit mindestens gleicher Priorität abzulösen.
why-mongodb-disk-full =
    .rule = mongod beendet sich, wenn es sein Journal nicht schreiben kann. Die anderen Mitglieder sehen also einen Absturz.
why-mongodb-cannot-start = { $node } läuft nicht mehr und kann nicht neu starten, weil sich mongod bei voller Platte beendet.
    .rule = Die Wiederherstellung muss eine Journaldatei anlegen, also scheitert jeder Neustart, bis die Platte Platz hat.
why-mongodb-too-stale =
    .rule = Das Oplog hat eine feste Größe. Ein Mitglied, das Einträge vor dem ältesten braucht, muss alle Daten neu kopieren.
why-mongodb-unrecoverable =
    .rule = Ein Mitglied macht nie Einträge rückgängig, von deren Majority-Commit es weiß. Stattdessen hört es auf zu replizieren.
why-mongodb-rolled-back =
    .rule = Die Historie des neuen Primary gilt. Einträge, die ihn nicht erreicht hatten, werden rückgängig gemacht, ob bestätigt oder nicht.
why-mongodb-catches-up =
    .rule = Ein neuer Primary holt zuerst die erreichbaren neueren Einträge, damit sie nicht zurückgerollt werden müssen.
why-mongodb-copies-all =
    .rule = Ein Mitglied ohne brauchbare Daten kopiert alles. Bis dahin beantwortet es keine Lesezugriffe und bestätigt nichts.
why-mongodb-copied =
    .rule = Sobald die Kopie auf der Platte ist, wird das Mitglied Secondary und folgt von dort dem Oplog.
    .phase = Initial Sync
why-sharded-stays =
    .rule = Ein Bereich wandert erst, wenn die Config-Server die Migration committen. Sonst löscht der Empfänger seine Kopien.
why-sharded-asks-what-became = { $node } fragt die Config-Server, ob die Migration seines Vorgängers committet wurde.
    .rule = Nur die Config-Server wissen, wem der Bereich gehört. Der Shard blockiert daher Anfragen, bis sie antworten.

## Trade-offs

tradeoff-mongodb-election =
    .lower = Schon eine kürzere Pause oder Verzögerung löst nun eine unnötige Wahl aus.
    .higher = Nach einem echten Ausfall beginnt der Failover später.
tradeoff-mongodb-silence =
    .lower = Ein Mitglied, das nur langsam ist, gilt früher als ausgefallen.
    .higher = Ein ausgefallenes Mitglied gilt erst später als ausgefallen.
tradeoff-mongodb-heartbeat =
    .lower = Die Mitglieder senden mehr Heartbeats.
    .higher = Die Mitglieder erfahren später vom Zustand der anderen.
tradeoff-mongodb-catch-up =
    .off = Was dem neuen Primary fehlt, wird zurückgerollt, auch wenn ein anderes Mitglied es hat.
tradeoff-mongodb-write-concern = Ein Schreibvorgang wird bestätigt, ohne von der Mehrheit committet zu sein. Ein Failover kann ihn also zurückrollen.
    .majority = Jeder Schreibvorgang wartet auf eine Mehrheit und blockiert, wenn zu wenige Mitglieder mit Daten verfügbar sind.
tradeoff-mongodb-journaled =
    .off = Ein Absturz kann Schreibvorgänge verlieren, die aus dem Speicher bestätigt wurden.
tradeoff-mongodb-majority-journals =
    .on = Jeder Majority-Write wartet auf den Flush der Journale.
tradeoff-mongodb-read-concern =
    .majority = Ein Lesezugriff sieht die neuesten Schreibvorgänge erst, wenn eine Mehrheit sie hat.
    .linearizable = Jeder Lesezugriff wartet auf eine Mehrheit und scheitert, solange es keinen Primary gibt.
    .local = Ein Lesezugriff kann Daten liefern, die später zurückgerollt werden.
tradeoff-mongodb-read-preference =
    .primary = Der Primary trägt die ganze Last, und ohne Primary warten auch die Lesezugriffe.
    .secondary_preferred = Solange kein Secondary verfügbar ist, trägt der Primary die ganze Last.
tradeoff-mongodb-routers =
    .higher = Es braucht mehr mongos-Prozesse, jeden mit eigenen Verbindungen zu den Shards.
    .lower = Schon weniger ausgefallene Router schneiden die Clients ab.
tradeoff-mongodb-shard-key =
    .hashed = Eine Abfrage über einen Schlüsselbereich muss jeden Shard fragen.
    .ranged = Stetig steigende Schlüssel landen alle auf demselben Shard.
tradeoff-mongodb-wtimeout =
    .off = Ein Write, der nicht repliziert werden kann, blockiert seinen Client länger.
    .higher = Ein Write, der nicht repliziert werden kann, blockiert seinen Client länger.
