# $first, $second and $third are the servers in the order of their election timeouts. $faults is a list of $count letters.

practice-unsafe-changes-title = Ist Raft noch sicher?
practice-unsafe-changes-task = Das Bild bietet sechs Störungen an. Falls die Änderung unsicher ist, wähle solche, mit denen der Lauf die Sicherheit (Safety) verletzt.
practice-unsafe-changes-assumption = Sicherheit schließt aus: zwei Leader in einem Term, einen neuen Leader, dem ein committeter Eintrag fehlt, veraltete Leseergebnisse und doppelt ausgeführte Schreibvorgänge. Der Client folgt Umleitungen, wiederholt einmal und erreicht isolierte Server.
practice-unsafe-changes-verdict = Noch sicher
practice-unsafe-changes-faults = Störungen
practice-unsafe-changes-faults-hint = Nur die gewählten Störungen treten auf. Verlorene Antworten sind die an den Client. Der Server mit dem kürzesten Timeout kandidiert zuerst.

## The picture and the tables

practice-unsafe-changes-axis = Zeit (s)
practice-unsafe-changes-first-leader = Erster Leader
practice-unsafe-changes-leader = Leader
practice-unsafe-changes-follower = Follower
practice-unsafe-changes-write-to = Client schreibt an
practice-unsafe-changes-read-to = Client liest von
practice-unsafe-changes-timeouts = Election-Timeouts
practice-unsafe-changes-servers = Server
practice-unsafe-changes-server = Server
practice-unsafe-changes-first-role = Rolle zu Beginn
practice-unsafe-changes-timeout = Election-Timeout (ms)
practice-unsafe-changes-requests = Anfragen des Clients, alle zum selben Schlüssel
practice-unsafe-changes-request = Anfrage
practice-unsafe-changes-write = Schreiben
practice-unsafe-changes-read = Lesen
practice-unsafe-changes-time = Zeit (ms)
practice-unsafe-changes-fault = Störung
practice-unsafe-changes-effect = Wirkung
practice-unsafe-changes-from = Von (ms)
practice-unsafe-changes-until = Bis (ms)

## Faults

practice-unsafe-changes-down =
    .label = { $server } fällt aus
    .text = { $server } stürzt bei { $from } s ab und startet bei { $until } s neu.
practice-unsafe-changes-isolated =
    .label = { $server } ist isoliert
    .text = Von { $from } s bis { $until } s erreicht { $server } den Client, aber keinen anderen Server.
practice-unsafe-changes-replies-lost =
    .label = { $server }: Antwort weg
    .text = Von { $from } s bis { $until } s gehen die Antworten von { $server } an den Client verloren.

## Violations, by the id of the invariant

practice-unsafe-changes-election-safety =
    .title = Zwei Leader in einem Term
    .text = { $server } gewinnt einen Term, den { $other } schon gewonnen hat. Das verletzt Election Safety.
practice-unsafe-changes-leader-append-only =
    .title = Ein Leader überschreibt sein Log
    .text = { $server } entfernt als Leader Einträge aus seinem Log. Das verletzt Leader Append-Only.
practice-unsafe-changes-log-matching =
    .title = Zwei Logs widersprechen sich
    .text = { $server } speichert einen Eintrag mit demselben Index und Term wie ein anderer. Das verletzt Log Matching.
practice-unsafe-changes-leader-completeness =
    .title = Dem Leader fehlt ein committeter Eintrag
    .text = { $server } wird Leader, obwohl ihm ein bereits committeter Eintrag fehlt. Das verletzt Leader Completeness.
practice-unsafe-changes-state-machine-safety =
    .title = Ein committeter Eintrag wird ersetzt
    .text = { $server } committet einen Eintrag an einem Index, an dem schon ein anderer committet wurde. Das verletzt State Machine Safety.
practice-unsafe-changes-fresh-reads =
    .title = Ein Leseergebnis ist veraltet
    .text = { $server } liefert einen alten Wert, nachdem ein neuerer Schreibvorgang bestätigt wurde. Das verletzt die Linearisierbarkeit.
practice-unsafe-changes-applied-once =
    .title = Ein Schreibvorgang wirkt doppelt
    .text = { $server } führt denselben Schreibvorgang als zwei Log-Einträge aus, obwohl der Client nur einmal schreiben wollte.

## Feedback

practice-unsafe-changes-safe = Raft ist noch sicher.
practice-unsafe-changes-safe-rule = Eine Änderung ist sicher, wenn kein Lauf die Sicherheit verletzt, auch wenn manche Läufe nicht vorankommen
practice-unsafe-changes-check-liveness = Kann die Änderung den Cluster bremsen?
practice-unsafe-changes-check-safety = Kann sie zu einem falschen Ergebnis führen?
practice-unsafe-changes-unsafe = Diese Änderung ist unsicher.
practice-unsafe-changes-unsafe-rule = Ein einziger Lauf, der die Sicherheit verletzt, beweist, dass eine Änderung unsicher ist
practice-unsafe-changes-own-story = { $count ->
    [one] Störung { $faults } genügt, um die Sicherheit zu verletzen.
   *[other] Die Störungen { $faults } verletzen zusammen die Sicherheit, und jede von ihnen ist nötig.
}
practice-unsafe-changes-check-purpose = Wozu braucht Raft die ursprüngliche Regel?
practice-unsafe-changes-own-run = Mit deinen Störungen vermeidet der Lauf jede Verletzung, die die Aufgabe nennt.
practice-unsafe-changes-other-violation = Der Lauf meldet außerdem, dass ein committeter Eintrag nicht auf einer Mehrheit der Platten liegt. Die Aufgabe zählt das erst als Verletzung, wenn einem neuen Leader der Eintrag fehlt.
practice-unsafe-changes-harmless = Mit { $count ->
    [one] der Störung { $faults }
   *[other] den Störungen { $faults }
} verletzt der Lauf die Sicherheit nicht.
practice-unsafe-changes-run-notes = Dieser Lauf enthält { $count ->
    [one] die Störung { $faults }
   *[other] die Störungen { $faults }
}, und jeder Server hat sein eigenes Wahl-Timeout. Spiele den Lauf ab und beobachte die Leader und ihre Logs.
practice-unsafe-changes-common-mistake = Häufiger Fehler: einen Cluster, der nicht vorankommt, für unsicher halten.
practice-unsafe-changes-mistake-stall = Du hast eine Änderung für unsicher gehalten, die den Cluster nur aufhalten kann.
practice-unsafe-changes-mistake-faults = Du hast Störungen gewählt, an denen eine Anfrage scheitert, was der Verfügbarkeit schadet, aber nicht der Sicherheit.

## Unsafe changes

practice-unsafe-changes-no-log-check =
    .rule = Angenommen, Server vergeben ihre Stimme, ohne das Log des Kandidaten mit dem eigenen zu vergleichen.
    .story = { $count ->
    [one] Störung { $faults } zeigt
   *[other] Die Störungen { $faults } zeigen
}, warum. { $second } fällt aus, während { $first } und { $third } den zweiten Schreibvorgang committen. Dann stürzt { $first } ab, der Timeout von { $second } läuft zuerst ab, und { $second } erhält ohne diesen Schreibvorgang die Stimme von { $third }.
    .purpose = Zu jedem committeten Eintrag enthält jede Mehrheit einen Server, der ihn hat. Durch den Vergleich der Logs lehnt dieser einen Kandidaten ab, dem der Eintrag fehlt.
practice-unsafe-changes-volatile-vote =
    .rule = Angenommen, Server halten currentTerm und votedFor nur im Arbeitsspeicher und schreiben nur ihr Log auf die Platte.
    .story = { $count ->
    [one] Störung { $faults } zeigt
   *[other] Die Störungen { $faults } zeigen
}, warum. { $second } und { $third } starten in Term 0 neu und haben vergessen, dass sie { $first } in Term 1 gewählt haben. Weil { $first } isoliert ist, wählen sie auch { $second } in Term 1.
    .purpose = Ein Term hat nur deshalb höchstens einen Leader, weil jeder Server darin einmal abstimmt. Ein Server, der Term und Stimme vergisst, kann erneut abstimmen.
practice-unsafe-changes-volatile-log =
    .rule = Angenommen, Server halten ihr Log nur im Arbeitsspeicher und schreiben nur currentTerm und votedFor auf die Platte.
    .story = { $count ->
    [one] Störung { $faults } zeigt
   *[other] Die Störungen { $faults } zeigen
}, warum. { $second } und { $third } starten mit leerem Log neu, gerade als { $first } isoliert wird. Sie bilden eine Mehrheit und wählen { $second }, dem der erste Schreibvorgang fehlt, obwohl er committet war.
    .purpose = Ein Eintrag ist committet, weil eine Mehrheit ihn speichert. Löscht ein Neustart Kopien, kann eine Mehrheit ohne den Eintrag einen Leader wählen.
practice-unsafe-changes-local-reads =
    .rule = Angenommen, ein Leader beantwortet Lesezugriffe sofort aus seinem eigenen Zustand, ohne sie ins Log zu schreiben.
    .story = { $count ->
    [one] Störung { $faults } zeigt
   *[other] Die Störungen { $faults } zeigen
}, warum. Während { $first } isoliert ist, wird { $second } gewählt und committet den zweiten Schreibvorgang. { $first } hält sich weiter für den Leader und liefert beim Lesen den alten Wert.
    .purpose = Ein Leader kann abgelöst worden sein, ohne es zu wissen. Nur Antworten einer Mehrheit beweisen, dass er beim Eintreffen der Anfrage noch Leader war.
practice-unsafe-changes-no-sessions =
    .rule = Angenommen, Server ignorieren die laufenden Nummern der Client-Anfragen und behandeln jede Anfrage als neu.
    .story = { $count ->
    [one] Störung { $faults } zeigt
   *[other] Die Störungen { $faults } zeigen
}, warum. { $first } committet den zweiten Schreibvorgang, aber die Antwort geht verloren. Der Client wiederholt die Anfrage, und { $first } führt denselben Schreibvorgang noch einmal aus.
    .purpose = Ein Client kann eine verlorene Anfrage nicht von einer verlorenen Antwort unterscheiden und muss sie wiederholen. Ein Duplikat kann den Wert eines anderen Clients überschreiben oder einen Zähler doppelt erhöhen.

## Safe changes, each with its proof

practice-unsafe-changes-slow-heartbeat =
    .rule = Angenommen, ein Leader sendet nur alle 400 ms Heartbeats, was länger ist als jeder Election-Timeout.
    .proof = Das normale Raft ist auch dann sicher, wenn beliebige Nachrichten verloren gehen. Ein nie gesendeter Heartbeat wirkt wie ein verlorener. Also ist jeder Lauf mit dieser Änderung auch ein Lauf des normalen Raft.
    .liveness = Ja. Die Timeouts der Follower laufen ständig ab, sodass der Leader oft wechselt und Anfragen scheitern können.
    .safety = Nein. Jede dieser Wahlen erfordert weiterhin eine Mehrheit und ein aktuelles Log.
practice-unsafe-changes-sticky-leader =
    .rule = Angenommen, ein Server ignoriert RequestVotes, auch aus höheren Terms, wenn er kürzlich von einem Leader gehört hat.
    .proof = Das normale Raft ist auch dann sicher, wenn beliebige Nachrichten verloren gehen. Ein ignoriertes RequestVote wirkt wie ein verlorenes. Also ist jeder Lauf mit dieser Änderung auch ein Lauf des normalen Raft.
    .liveness = Ja. Fällt der Leader aus, muss ein Kandidat warten, bis auch die Timeouts der anderen Server verstrichen sind.
    .safety = Nein. Die Änderung hält nur Stimmen zurück und vergibt keine, die das normale Raft verweigern würde.
practice-unsafe-changes-check-quorum =
    .rule = Angenommen, ein Leader wird im selben Term zum Follower, wenn er länger nichts von einer Mehrheit gehört hat.
    .proof = Beim Rücktritt behält der Leader seinen Term, seine Stimme und sein Log. Das entspricht einem Absturz mit sofortigem Neustart, den das normale Raft jederzeit verkraftet.
    .liveness = Ja. Sind Antworten nur verspätet, tritt der Leader unnötig zurück, und Anfragen müssen auf eine Wahl warten.
    .safety = Nein. Der frühere Leader hat in diesem Term schon abgestimmt und kann keinen zweiten mitwählen.
practice-unsafe-changes-read-index =
    .rule = Angenommen, Lesezugriffe umgehen das Log. Ein Leader, der in seinem Term schon committet hat, beantwortet sie aus dem committeten Zustand, sobald eine Mehrheit einen neuen Heartbeat bestätigt.
    .proof = Eine Mehrheit war nach dem Eintreffen der Anfrage noch im Term des Leaders, also war bis dahin kein späterer gewählt. Weil der Leader in seinem Term committet hat, deckt sein Commit-Index alle früheren Terms ab. Sein Zustand enthält daher jeden zuvor bestätigten Schreibvorgang.
    .liveness = Nein. Ein Lesezugriff braucht weiterhin einen Roundtrip zu einer Mehrheit, aber keinen Plattenzugriff mehr.
    .safety = Nein. Ein abgelöster Leader bekommt für seinen Heartbeat keine Mehrheit und antwortet daher nie. Das Verfahren heißt ReadIndex.
practice-unsafe-changes-pre-vote =
    .rule = Angenommen, ein Server befragt die anderen, bevor er eine Wahl startet. Sie dürfen mehreren Servern zusagen und speichern nichts.
    .proof = Die Umfrage vergibt keine Stimme und ändert kein Log. Sie bestimmt nur, wann eine normale Wahl beginnt. Das normale Raft ist bei jedem Wahlbeginn sicher, weil seine Sicherheit nicht vom Timing abhängt.
    .liveness = Ein wenig. Eine Wahl beginnt später, aber ein isolierter Server stört den Cluster bei seiner Rückkehr nicht mehr.
    .safety = Nein. In der echten Wahl stimmt jeder Server weiterhin nur einmal ab. Die Erweiterung heißt PreVote.
practice-unsafe-changes-batching =
    .rule = Angenommen, ein Leader sammelt neue Einträge bis zu 100 ms im Arbeitsspeicher, bevor er sie schreibt und verschickt.
    .proof = Die Commit-Regel bleibt gleich, also wird ein Eintrag erst bestätigt, wenn eine Mehrheit ihn auf der Platte hat. Die Wartezeit wirkt daher wie eine langsame Platte, und die Sicherheit von Raft hängt nicht vom Timing ab.
    .liveness = Ja. Jeder Schreibvorgang kann bis zu 100 ms länger dauern.
    .safety = Nein. Ein Absturz kann nur Einträge vernichten, die noch nicht committet waren.
practice-unsafe-changes-one-entry =
    .rule = Angenommen, ein Leader sendet einem Follower immer nur einen Eintrag und wartet vor dem nächsten auf die Antwort.
    .proof = Im normalen Raft darf ein Leader jederzeit beliebig viele Einträge pro AppendEntries senden. Die Regeln für Wahl und Commit bleiben gleich. Also ist jeder Lauf mit dieser Änderung auch ein Lauf des normalen Raft.
    .liveness = Ja. Ein Follower erhält nur einen Eintrag pro Roundtrip und kann weit zurückfallen.
    .safety = Nein. Ein Follower, dem ein committeter Eintrag fehlt, kann keine Wahl gewinnen.
