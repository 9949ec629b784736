## Die Regel jeder Stufe

why-isolation-uncommitted = Bei Read Uncommitted sieht eine Abfrage die neueste Version jeder Zeile, auch vor deren Commit.
    .rule = Ein Schreibzugriff sperrt seine Zeile bis zum Ende der Transaktion, sodass andere Schreiber dieser Zeile warten.
why-isolation-committed = Bei Read Committed sieht jede Anweisung die Zeilen, die bei ihrem Beginn festgeschrieben waren.
    .rule = Ein Schreibzugriff sperrt seine Zeile bis zum Ende der Transaktion, sodass andere Schreiber warten. Einfache Abfragen warten nie.
why-isolation-snapshot = Bei Repeatable Read liest eine Transaktion aus einem Snapshot, den ihre erste Abfrage anlegt.
    .rule = Sie scheitert, wenn sie eine Zeile ändern will, die seitdem eine andere Transaktion geändert hat. Die erste Änderung gewinnt.
why-isolation-repeatable = Bei Repeatable Read nutzen alle einfachen Abfragen einer Transaktion denselben Snapshot.
    .rule = Schreibzugriffe und sperrende Abfragen nutzen dagegen die neuesten festgeschriebenen Zeilen und sperren sie samt den Lücken.
why-isolation-ssi = Bei Serializable liest PostgreSQL aus Snapshots und merkt sich, was jede Transaktion gelesen hat.
    .rule = Eine Transaktion scheitert, wenn ihre Abhängigkeiten einen Zyklus bilden könnten. So passen die übrigen in eine serielle Reihenfolge.
why-isolation-locking = Bei Serializable sperrt MySQL alles, was eine Transaktion liest oder schreibt.
    .rule = Die Sperren gelten bis zum Ende der Transaktion (Zwei-Phasen-Sperren), sodass Konflikte zum Warten oder zu Deadlocks führen.

why-isolation-risk-uncommitted = Bei Read Uncommitted kann eine Abfrage Änderungen sehen, die nicht festgeschrieben sind.
    .rule = Einfache Abfragen nutzen weder einen Snapshot noch eine Sperre.
why-isolation-risk-committed = Read Committed legt für jede Anweisung einen neuen Snapshot an und sperrt Gelesenes nicht.
    .rule = Zwischen zwei Anweisungen kann eine andere Transaktion diese Zeilen ändern und festschreiben.
why-isolation-risk-snapshot = Repeatable Read erkennt in PostgreSQL einen Konflikt nur, wenn zwei Transaktionen dieselbe Zeile schreiben.
    .rule = Transaktionen, die verschiedene Zeilen schreiben, können beide gelingen, auch wenn jede ändert, was die andere gelesen hat.
why-isolation-risk-repeatable = Repeatable Read liest in MySQL ohne Sperren aus einem Snapshot, schreibt aber in die neuesten Zeilen.
    .rule = MySQL prüft nie, ob sich die gelesenen Zeilen seit dem Snapshot geändert haben.
why-isolation-risk-own-level = Serializable schließt Anomalien nur aus, wenn alle Transaktionen diese Stufe nutzen.
    .rule = Eine Transaktion, die eine schwächere Stufe wählt, wird nicht ebenso geprüft.

## Sperren

why-isolation-lock = { $form ->
    [example] Sitzung { $session } ({ $node }) wartet auf Zeile { $row }, die { $blocker } sperrt.
    [example_gap] Sitzung { $session } ({ $node }) wartet auf die Lückensperre von { $blocker }.
    [duplicate] Sitzung { $session } ({ $node }) wartet auf { $blocker }, weil Zeile { $row } in { $table } denselben eindeutigen Schlüssel hat.
    [gap] Sitzung { $session } ({ $node }) wartet in { $table } auf die Lückensperre von { $blocker }.
    [unique_gap] Sitzung { $session } ({ $node }) wartet in einem eindeutigen Index von { $table } auf die Lückensperre von { $blocker }.
    [unique] Sitzung { $session } ({ $node }) wartet auf den eindeutigen Schlüssel { $equations } in { $table }, den { $blocker } sperrt.
    [index_gap] Sitzung { $session } ({ $node }) wartet in einem Index von { $table } auf die Lückensperre von { $blocker }.
    [index] Sitzung { $session } ({ $node }) wartet in { $table } auf die Sperre von { $blocker } auf dem Indexeintrag { $equations }.
    [foreign_key] Sitzung { $session } ({ $node }) wartet wegen eines Fremdschlüssels auf die Sperre von { $blocker } auf der Zeile mit { $condition } in { $table }.
    [key] Sitzung { $session } ({ $node }) wartet auf die Zeile mit { $condition } in { $table }, die { $blocker } sperrt.
   *[number] Sitzung { $session } ({ $node }) wartet auf Zeile { $row } in { $table }, die { $blocker } sperrt.
 }
    .rule = Eine Sperre gilt bis zum Commit oder Rollback ihrer Transaktion. PostgreSQL wartet ohne Zeitlimit.
why-isolation-timed-lock = { $form ->
    [example] Sitzung { $session } ({ $node }) wartet auf Zeile { $row }, die { $blocker } sperrt: { $elapsed } von { $limit }.
    [example_gap] Sitzung { $session } ({ $node }) wartet auf die Lückensperre von { $blocker }: { $elapsed } von { $limit }.
    [duplicate] Sitzung { $session } ({ $node }) wartet auf { $blocker }, weil Zeile { $row } in { $table } denselben eindeutigen Schlüssel hat: { $elapsed } von { $limit }.
    [gap] Sitzung { $session } ({ $node }) wartet in { $table } auf die Lückensperre von { $blocker }: { $elapsed } von { $limit }.
    [unique_gap] Sitzung { $session } ({ $node }) wartet in einem eindeutigen Index von { $table } auf die Lückensperre von { $blocker }: { $elapsed } von { $limit }.
    [unique] Sitzung { $session } ({ $node }) wartet auf den eindeutigen Schlüssel { $equations } in { $table }, den { $blocker } sperrt: { $elapsed } von { $limit }.
    [index_gap] Sitzung { $session } ({ $node }) wartet in einem Index von { $table } auf die Lückensperre von { $blocker }: { $elapsed } von { $limit }.
    [index] Sitzung { $session } ({ $node }) wartet in { $table } auf die Sperre von { $blocker } auf dem Indexeintrag { $equations }: { $elapsed } von { $limit }.
    [foreign_key] Sitzung { $session } ({ $node }) wartet wegen eines Fremdschlüssels auf die Sperre von { $blocker } auf der Zeile mit { $condition } in { $table }: { $elapsed } von { $limit }.
    [key] Sitzung { $session } ({ $node }) wartet auf die Zeile mit { $condition } in { $table }, die { $blocker } sperrt: { $elapsed } von { $limit }.
   *[number] Sitzung { $session } ({ $node }) wartet auf Zeile { $row } in { $table }, die { $blocker } sperrt: { $elapsed } von { $limit }.
 }
    .past = Sitzung { $session } ({ $node }) wartete auf eine Sperre von Sitzung { $blocker } ({ $awaited }).
    .rule = Eine Sperre gilt bis zum Commit oder Rollback ihrer Transaktion. In MySQL scheitert eine Anweisung nach { $limit } Wartezeit.
why-isolation-silent-holder = Sitzung { $session } ({ $node }) wartet auf eine Sperre von Sitzung { $blocker } ({ $awaited }), die nicht antwortet.
    .rule = Die Sperre gilt, bis die Verbindung endet: nach { $value } ohne Strom oder mit einer hängenden Nachricht. Eine Pause allein beendet sie nie.
why-isolation-deadlock = Sitzung { $session } ({ $node }) wartet in einem Deadlock auf { $blocker } und sucht in { $left } danach.
    .past = Sitzung { $session } ({ $node }) wartete in einem Deadlock auf { $blocker }.
    .rule = PostgreSQL sucht nach einem Zyklus, sobald eine Anweisung { $limit } gewartet hat. Die Anweisung, die ihn findet, scheitert.
why-isolation-checked-deadlock = Sitzung { $session } ({ $node }) steckt in einem Deadlock, der erst nach ihrer Prüfung entstanden ist.
    .rule = PostgreSQL prüft jedes Warten nur einmal, also muss eine später wartende Anweisung den Zyklus finden.

## Fehler

why-isolation-down = { $node } ist ausgefallen, deshalb kann keine Anweisung laufen.
    .rule = Ein Absturz beendet alle offenen Transaktionen. Nur die festgeschriebenen Zeilen auf der Platte überstehen ihn.
why-isolation-paused = { $node } ist angehalten und beantwortet deshalb keine Anweisung.
    .rule = Offene Transaktionen behalten ihre Snapshots und Sperren, und die Sitzungen warten auf ihre Antworten.
why-isolation-unreachable = { $node } hat zu keiner Sitzung Kontakt, deshalb erhält keine Anweisung eine Antwort.
    .rule = Eine offene Transaktion behält ihre Sperren, bis die Datenbank das Ende ihrer Verbindung bemerkt, und wird dann zurückgerollt.
why-isolation-no-sync = { $node } bekommt einen Commit nicht auf die Platte und hält deshalb alle Antworten zurück.
    .rule = In diesem Modell wartet jede Antwort, bis alle früheren Commits dauerhaft sind, damit keine Sitzung Daten sieht, die ein Absturz löschen könnte.
why-isolation-no-commit-yet = { $node } kann nichts auf der Platte sichern, aber noch braucht kein Commit die Platte.
    .rule = Abfragen und Änderungen vor dem Commit nutzen nur den Arbeitsspeicher. Der nächste Commit, der eine Zeile ändert, wird warten.
why-isolation-open-transaction = Sitzung { $session } ({ $node }) antwortet nicht, aber ihre Transaktion bleibt offen und behält ihre Sperren.
    .rule = Sie wird zurückgerollt, wenn die Verbindung endet: nach einem Absturz sofort, ohne Strom oder mit hängender Nachricht nach { $value }.
why-isolation-cut-off = Sitzung { $session } ({ $node }) hat keinen Kontakt zur Datenbank, deshalb bleiben ihre Anweisungen unbeantwortet.
    .rule = Sie gibt ihre Verbindung auf, wenn eine Anweisung { $value } lang hängt. Sie hält keine Sperren, also wartet keine Sitzung auf sie.
why-isolation-stopped = Sitzung { $session } ({ $node }) läuft nicht und sendet deshalb keine Anweisungen.
    .rule = Sie hat keine offene Transaktion und hält keine Sperren, also wartet keine andere Sitzung auf sie.

## Entscheidungen

why-isolation-fails = { $cause ->
    [deadlock] { $node } beendet einen Deadlock, indem Sitzung { $session } mit Fehler { $code } scheitert.
    [timeout] Sitzung { $session } hat zu lange auf eine Sperre gewartet und erhält Fehler { $code }.
    [conflict] Sitzung { $session } erhält Fehler { $code }, weil sich die Zeile seit ihrem Snapshot geändert hat.
    [dependencies] Sitzung { $session } erhält Fehler { $code }, weil ihre Transaktion vielleicht in keine serielle Reihenfolge passt.
    [aborted] Sitzung { $session } erhält Fehler { $code }, weil ihre Transaktion bereits gescheitert ist.
   *[connection] Sitzung { $session } erhält Fehler { $code }, weil ihre Verbindung geschlossen wurde.
 }
    .rule = { $cause ->
        [deadlock] In einem Wartezyklus kommt keine Transaktion weiter, bis eine zurückgerollt wird. Diese muss die Anwendung wiederholen.
        [timeout] MySQL nimmt nur die Anweisung zurück. Die Transaktion bleibt offen und behält ihre Sperren.
        [conflict] Die erste Änderung gewinnt, damit keine verloren geht. Die Anwendung muss die ganze Transaktion wiederholen.
        [dependencies] PostgreSQL bricht ab, wenn zwei Lese-Schreib-Abhängigkeiten in Folge einen Zyklus bilden könnten. Eine Wiederholung kann gelingen.
        [aborted] Nach einem Fehler lehnt PostgreSQL bis zum Ende der Transaktion jede Anweisung ab.
       *[connection] Eine Transaktion endet mit ihrer Verbindung, also muss sich die Sitzung neu verbinden und von vorn beginnen.
    }
why-isolation-disconnects =
    .rule = Eine Transaktion kann ihre Verbindung nicht überdauern. Das Rollback nimmt ihre Änderungen zurück und gibt ihre Sperren frei.
why-isolation-recovers =
    .rule = Die Datenbank behält nur, was auf ihrer Platte steht, also keine offenen Transaktionen und keine Sperren. Ein Replikat gibt es nicht.

tradeoff-isolation-level =
    .read_committed = Abfragen brauchen alte Zeilenversionen, und Lost Updates und andere Anomalien sind möglich.
    .repeatable_read = Mehr Transaktionen scheitern oder warten, und die Anwendung muss die gescheiterten wiederholen.
    .serializable = Auch rein lesende Transaktionen können scheitern oder warten, und die Anwendung muss sie wiederholen.
tradeoff-isolation-lock-wait-timeout =
    .lower = Eine Anweisung scheitert auch hinter einer Transaktion, die nur langsam ist.
    .higher = Eine Anweisung wartet bis zu { $value } hinter einer hängenden Transaktion.
tradeoff-isolation-deadlock-timeout =
    .lower = Gewöhnliches Warten löst öfter eine Deadlock-Prüfung aus.
    .higher = Ein Deadlock hält seine Sperren { $value } lang, bevor er erkannt wird.
tradeoff-isolation-keepalive =
    .lower = Schon ein kürzerer Netzwerkausfall rollt eine Transaktion zurück.
    .higher = Die Transaktion einer ausgefallenen Sitzung hält ihre Sperren { $value } lang.

why-isolation-running = Keine Sitzung ist blockiert
why-isolation-blocked = { $count ->
    [one] 1 Sitzung wartet auf eine Sperre
   *[other] { $count } Sitzungen warten auf Sperren
 }
why-isolation-absent = Nicht jede Sitzung kann Anweisungen ausführen
why-isolation-stalled = Keine Anweisung erhält eine Antwort
