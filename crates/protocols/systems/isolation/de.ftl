isolation = Isolationsstufen
    .purpose = Trennt nebenläufige Transaktionen
    .summary = SQL-Sitzungen führen nebenläufige Transaktionen auf einer PostgreSQL- oder MySQL-Datenbank aus. Die Isolationsstufe bestimmt, was sie sehen, wann sie warten und wann sie scheitern.
isolation-param-product = Datenbank
    .help = PostgreSQL und MySQL nennen ihre Isolationsstufen gleich, setzen sie aber verschieden um.
    .postgresql = PostgreSQL
    .mysql = MySQL (InnoDB)
isolation-param-level = Isolationsstufe
    .help = Die Stufe jeder Transaktion, die keine eigene wählt. Standard ist Read Committed in PostgreSQL und Repeatable Read in MySQL.
    .default = Standard der Datenbank
    .read_uncommitted = Read Uncommitted
    .read_committed = Read Committed
    .repeatable_read = Repeatable Read
    .serializable = Serializable
isolation-param-sessions = Sitzungen
    .help = Die Zahl der Verbindungen zur Datenbank. Die Sitzungen A, B und C sind die Knoten s1, s2 und s3.
isolation-param-meaning = Bedeutung der Werte
    .help = Beschriftet die Zeilen und Zähler im Bild und ändert den Lauf nicht. Bei Ärzten heißt true oder 1 in Bereitschaft.
    .numbers = Einfache Zahlen
    .balances = Kontostände
    .on_call = Ärzte in Bereitschaft
isolation-param-deadlock-timeout = Deadlock-Timeout
    .help = In PostgreSQL sucht eine Anweisung nach einem Deadlock, sobald sie so lange gewartet hat (deadlock_timeout). MySQL prüft sofort.
isolation-param-lock-wait-timeout = Timeout für Sperren
    .help = In MySQL scheitert eine Anweisung, sobald sie so lange auf eine Sperre gewartet hat (innodb_lock_wait_timeout). PostgreSQL wartet unbegrenzt.
isolation-param-keepalive = Verbindungs-Timeout
    .help = Hängt eine Nachricht so lange fest oder ist eine Maschine so lange ohne Strom, wird die Verbindung geschlossen und ihre Transaktion zurückgerollt.
isolation-param-broken =
    .help = Baut einen Bug ein, der eine Anomalie auf einer Stufe durchlässt, die sie verhindern sollte.
    .no_first_updater_check = PostgreSQL ignoriert nebenläufige Updates
    .row_only_siread_locks = PostgreSQL verfolgt nur vorhandene Zeilen
    .no_gap_locks = MySQL sperrt keine Lücken
isolation-warning-bug = Dieser eingebaute Bug gehört zur anderen Datenbank und hat deshalb keine Wirkung.
isolation-warning-uncommitted = PostgreSQL führt Read Uncommitted als Read Committed aus. Wähle MySQL, um Dirty Reads zu sehen.
isolation-warning-overrides = Einstellungen für einzelne Knoten haben hier keine Wirkung. Mit BEGIN ISOLATION LEVEL erhält eine Transaktion ihre eigene Stufe.
isolation-series-blocked-sessions = Blockierte Sitzungen
isolation-series-commits = Commits
isolation-series-rollbacks = Rollbacks
isolation-series-deadlocks = Deadlocks
isolation-series-serialization-failures = Serialisierungsfehler
isolation-series-anomalies = Anomalien
isolation-action-sql = Anweisung ausführen
isolation-action-set-rows = Zeilen der Tabelle festlegen
isolation-action-setup = Tabellen anlegen und füllen
    .entry = Zeilen der Tabelle auf „{ $rows }“ setzen
isolation-statement = SQL-Anweisung
isolation-rows = Zeilen, als (id, value)
isolation-setup = Vorbereitung, in SQL
members-isolation = Es gibt einen Datenbankserver. Die Zahl der Sitzungen ist eine Einstellung.

# Guarantees, and the anomalies that violate them.
condition-no-weaker-isolation = keine Transaktion wählt eine schwächere Isolationsstufe
isolation-promise-no-dirty-read = Bei einem Dirty Read sieht eine Transaktion eine Änderung vor deren Commit. Jede Stufe außer Read Uncommitted in MySQL verhindert das.
outcome-no-dirty-read = Keine Dirty Reads
    .not = Ein Dirty Read tritt auf
invariant-no-dirty-read = keine Dirty Reads
isolation-dirty-read = { isolation-dirty-read.headline }: { isolation-dirty-read.detail }
    .headline = Dirty Read ({ $phenomenon })
    .detail = { $second } sah die Änderung von { $first } an { $form ->
        [example] Zeile { $row }
        [key] der Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } vor deren Commit
isolation-promise-no-lost-update = Bei einem Lost Update liest eine Transaktion eine Zeile und überschreibt dann eine Änderung, die sie nie gesehen hat. Serializable verhindert das, in PostgreSQL auch Repeatable Read.
outcome-no-lost-update = Keine Lost Updates
    .not = Ein Update geht verloren
invariant-no-lost-update = keine Lost Updates
isolation-lost-update = { isolation-lost-update.headline }: { isolation-lost-update.detail }
    .headline = Lost Update ({ $phenomenon })
    .detail = { $first } las { $form ->
        [example] Zeile { $row }
        [key] die Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } und überschrieb dann den neueren Wert von { $second }, was den Zyklus { $cycle } schließt
isolation-promise-no-non-repeatable-read = Bei einem Non-Repeatable Read liest eine Transaktion eine Zeile zweimal und erhält verschiedene Werte. Repeatable Read und Serializable verhindern das.
outcome-no-non-repeatable-read = Keine Non-Repeatable Reads
    .not = Ein Non-Repeatable Read tritt auf
invariant-no-non-repeatable-read = keine Non-Repeatable Reads
isolation-non-repeatable-read = { isolation-non-repeatable-read.headline }: { isolation-non-repeatable-read.detail }
    .headline = Non-Repeatable Read ({ $phenomenon })
    .detail = { $first } las { $form ->
        [example] Zeile { $row }
        [key] die Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } vor und nach der Änderung durch { $second }, was den Zyklus { $cycle } schließt
isolation-promise-no-phantom = Ein Phantom ist eine Zeile, die während einer Transaktion im Ergebnis einer Abfrage auftaucht oder daraus verschwindet. Serializable verhindert das, in PostgreSQL auch Repeatable Read.
outcome-no-phantom = Keine Phantome
    .not = Ein Phantom tritt auf
invariant-no-phantom = keine Phantome
isolation-phantom = { isolation-phantom.headline }: { isolation-phantom.detail }
    .headline = Phantom ({ $phenomenon })
    .detail = { $second } ließ { $form ->
        [example] Zeile { $row }
        [key] die Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } zwischen zwei Anweisungen von { $first } auftauchen oder verschwinden, was den Zyklus { $cycle } schließt
isolation-promise-no-read-skew = Bei Read Skew verwendet eine Transaktion Daten aus der Zeit vor und nach einer anderen. Serializable verhindert das, in PostgreSQL auch Repeatable Read.
outcome-no-read-skew = Kein Read Skew
    .not = Read Skew tritt auf
invariant-no-read-skew = kein Read Skew
isolation-read-skew = { isolation-read-skew.headline }: { isolation-read-skew.detail }
    .headline = Read Skew ({ $phenomenon })
    .detail = { $first } sah die Änderung von { $second } an { $form ->
        [example] Zeile { $row }
        [key] der Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } nicht, verwendete aber auch Daten aus der Zeit danach, was den Zyklus { $cycle } schließt
isolation-promise-no-write-skew = Bei Write Skew schreiben nebenläufige Transaktionen verschiedene Zeilen, und jede ändert, was eine andere gelesen hat. Nur Serializable verhindert das.
outcome-no-write-skew = Kein Write Skew
    .not = Write Skew tritt auf
invariant-no-write-skew = kein Write Skew
isolation-write-skew = { isolation-write-skew.headline }: { isolation-write-skew.detail }
    .headline = Write Skew ({ $phenomenon })
    .detail = { $first } schrieb, ohne die Änderung von { $second } an { $form ->
        [example] Zeile { $row }
        [key] der Zeile mit { $condition } in { $table }
       *[number] Zeile { $row } in { $table }
        } zu sehen, was den Zyklus { $cycle } schließt
isolation-promise-no-read-only-anomaly = Bei einer Read-only-Anomalie haben die Schreiber eine serielle Reihenfolge, aber ein Leser sieht einen Zustand, der ihr widerspricht. Nur Serializable verhindert das.
outcome-no-read-only-anomaly = Keine Read-only-Anomalien
    .not = Eine Read-only-Anomalie tritt auf
invariant-no-read-only-anomaly = keine Read-only-Anomalien
isolation-read-only-anomaly = { isolation-read-only-anomaly.headline }: { isolation-read-only-anomaly.detail }
    .headline = Read-only-Anomalie ({ $phenomenon })
    .detail = eine nur lesende Transaktion sah einen Zustand, der zu keiner Reihenfolge der Schreiber passt, was den Zyklus { $cycle } schließt
invariant-no-dirty-write = keine Dirty Writes
isolation-dirty-write = Zwei offene Transaktionen haben beide { $form ->
    [example] Zeile { $row }
    [key] die Zeile mit { $condition } in { $table }
   *[number] Zeile { $row } in { $table }
    } geschrieben
invariant-clean-rollback = ein Rollback hinterlässt keine Spuren
isolation-unclean-rollback = Eine Tabelle enthält eine Änderung ohne Commit

# The inspector and the event log.
role-isolation-database = Datenbankserver
role-isolation-active = Führt eine Anweisung aus
role-isolation-idle = Keine Transaktion
role-isolation-in-transaction = Untätig in Transaktion
isolation-open-transactions = offene Transaktionen
isolation-locks = Sperren
isolation-committed-rows = festgeschriebene Zeilen
isolation-finished = beendete Anweisungen
isolation-queued = wartende Anweisungen
isolation-last-read = zuletzt gelesener Wert
isolation-interval-transaction = Transaktion
isolation-interval-statement = { $keyword }
isolation-sends = sendet { $statement }
isolation-blocks = lässt Sitzung { $session } auf eine Sperre von Sitzung { $blocker } warten
isolation-fails = antwortet Sitzung { $session } mit Fehler { $code }
isolation-disconnects = rollt die Transaktion von Sitzung { $session } zurück, weil deren Verbindung abgebrochen ist
isolation-recovers = startet mit { $count ->
    [one] { $count } festgeschriebenen Zeile
   *[other] { $count } festgeschriebenen Zeilen
    } von der Platte neu

# The results of statements.
isolation-result-queued = eingereiht
isolation-result-sent = gesendet
isolation-result-unanswered = Verbindung verloren, Ausgang unbekannt
isolation-result-committed = festgeschrieben
isolation-result-rolled-back = zurückgerollt
isolation-result-no-transaction = keine offene Transaktion
isolation-result-no-rows = liefert keine Zeilen
isolation-result-rows = liefert { $rows }
isolation-result-many-rows = liefert { $count } Zeilen, beginnend mit { $rows }
isolation-result-upserted = Zeilen eingefügt: { $count }, gefunden: { $matched }, geändert: { $changed }
isolation-result-created = die Tabelle existiert jetzt
isolation-result-dropped = die Tabelle existiert nicht mehr
isolation-result-truncated = die Tabelle ist jetzt leer
isolation-result-autocommit-on = Autocommit ist eingeschaltet
isolation-result-autocommit-off = Autocommit ist ausgeschaltet
isolation-result-no-effect = wirkt außerhalb einer Transaktion nicht
isolation-result-later-level = gilt nur für spätere Transaktionen
isolation-result-inserted = { $count ->
    [one] 1 Zeile eingefügt
   *[other] { $count } Zeilen eingefügt
    }
isolation-result-updated = { $count ->
    [one] 1 Zeile geändert
   *[other] { $count } Zeilen geändert
    }
isolation-result-deleted = { $count ->
    [one] 1 Zeile gelöscht
   *[other] { $count } Zeilen gelöscht
    }
isolation-result-matched = Zeilen gefunden: { $count }, geändert: { $changed }
isolation-waits = { $form ->
    [example] { $session } wartet auf Zeile { $row }, die { $blocker } sperrt
    [example_gap] { $session } wartet auf die Lückensperre von { $blocker }
    [duplicate] { $session } wartet auf { $blocker }, weil Zeile { $row } in { $table } denselben eindeutigen Schlüssel hat
    [gap] { $session } wartet in { $table } auf die Lückensperre von { $blocker }
    [unique_gap] { $session } wartet in einem eindeutigen Index von { $table } auf die Lückensperre von { $blocker }
    [unique] { $session } wartet auf den eindeutigen Schlüssel { $equations }, den { $blocker } sperrt
    [index_gap] { $session } wartet in einem Index von { $table } auf die Lückensperre von { $blocker }
    [index] { $session } wartet in { $table } auf die Sperre von { $blocker } auf dem Indexeintrag { $equations }
    [foreign_key] { $session } wartet wegen eines Fremdschlüssels auf die Sperre von { $blocker } auf der Zeile mit { $condition } in { $table }
   *[other] { $session } wartet in { $table } auf Zeile { $row }, die { $blocker } sperrt
    }
isolation-error-duplicate = Fehler { $code }: id { $row } existiert bereits
isolation-error-concurrent-update = Fehler { $code }: Eine nebenläufige Transaktion hat die Zeile geändert
isolation-error-concurrent-delete = Fehler { $code }: Eine nebenläufige Transaktion hat die Zeile gelöscht
isolation-error-dependencies = Fehler { $code }: Serialisierungsfehler
isolation-error-deadlock = Fehler { $code }: Deadlock
isolation-error-timeout = Fehler { $code }: Timeout beim Warten auf eine Sperre
isolation-error-aborted = Fehler { $code }: Die Transaktion ist gescheitert und braucht ein ROLLBACK
isolation-error-in-progress = Fehler { $code }: Die Stufe dieser Transaktion lässt sich nicht mehr ändern
isolation-error-range = Fehler { $code }: Zahl außerhalb des Wertebereichs
isolation-error-division = Fehler { $code }: Division durch null
isolation-error-connection = nicht ausgeführt, weil die Verbindung abbrach
isolation-error-unique = Fehler { $code }: Eine Zeile mit { $equations } existiert bereits
isolation-error-null = Fehler { $code }: Die Spalte { $name } darf nicht NULL sein
isolation-error-no-default = Fehler { $code }: Die Spalte { $name } braucht einen Wert, weil sie keinen Standardwert hat
isolation-error-too-long = Fehler { $code }: Der Text ist zu lang für die Spalte { $name }
isolation-error-check = Fehler { $code }: Die Zeile verletzt eine CHECK-Bedingung von { $name }
isolation-error-index-exists = Fehler { $code }: Der Name { $name } ist bereits vergeben, daher braucht der Index einen anderen
isolation-error-key-type = Fehler { $code }: Der Typ der Fremdschlüsselspalte { $name } ist nicht mit dem Typ der referenzierten Spalte kompatibel
isolation-error-table-exists = Fehler { $code }: Die Tabelle { $name } existiert bereits
isolation-error-no-table = Fehler { $code }: Die Tabelle { $name } existiert nicht
isolation-error-nowait = Fehler { $code }: Eine Zeile ist gesperrt, und NOWAIT verbietet das Warten
isolation-error-locked-aggregate = Fehler { $code }: Eine Abfrage mit einem Aggregat wie count(*) kann keine Zeilen sperren
isolation-error-affected-twice = Fehler { $code }: ON CONFLICT DO UPDATE würde dieselbe Zeile zweimal ändern
isolation-error-missing-parent = Fehler { $code }: Der Fremdschlüssel ist verletzt, weil { $name } keine Zeile mit { $equations } hat
isolation-error-remaining-child = Fehler { $code }: Der Fremdschlüssel ist verletzt, weil { $name } noch eine Zeile mit { $equations } hat
isolation-error-referenced = Fehler { $code }: { $name } hat einen Fremdschlüssel, der auf diese Tabelle verweist
isolation-error-cascade-depth = Fehler { $code }: Die Fremdschlüssel kaskadieren über zu viele Ebenen
isolation-error-ambiguous = Fehler { $code }: Die Spalte { $name } ist mehrdeutig, weil davor der Tabellenname oder „excluded“ fehlt

# Texts on the board.
scene-isolation-statements = Anweisungen
scene-isolation-no-statements = Bisher lief keine Anweisung.
scene-isolation-now = jetzt
scene-isolation-session = Sitzung { $session }
scene-isolation-transaction = Transaktion { $id }
scene-isolation-mixed-levels = Gemischte Stufen
scene-isolation-idle = keine Transaktion
scene-isolation-waits-for = wartet auf { $blocker }
scene-isolation-failed = gescheitert, braucht ROLLBACK
scene-isolation-doomed = wird scheitern
scene-isolation-snapshot = erstellt Snapshot
scene-isolation-waited = nach Anweisung { $step }
scene-isolation-waited-for-rollback = nach Rollback von { $session }
scene-isolation-ended-after = endete nach Anweisung { $step }
scene-isolation-skipped = nicht ausgeführt, da die Sitzung abgestürzt oder pausiert war
scene-isolation-versions = Zeilenversionen in t
scene-isolation-xmin-xmax = geschrieben von xmin und ersetzt von xmax
scene-isolation-versions-in = Zeilenversionen in { $table }
scene-isolation-all-versions = Zeilenversionen
scene-isolation-no-tables = es gibt keine Tabellen
scene-isolation-no-rows = Leere Tabelle
scene-isolation-columns = { $count ->
    [one] mit der Spalte { $columns }
   *[other] mit den Spalten { $columns }
    }
scene-isolation-new-rows = Tabellenende
scene-isolation-all-keys = Ganzer Index
scene-isolation-unique-index = eindeutiger Index
scene-isolation-index = Index
scene-isolation-row = Zeile { $id }
scene-isolation-deleted = gelöscht
scene-isolation-xmin-uncommitted = xmin { $xmin }, ohne Commit
scene-isolation-uncommitted-by = von { $session }, ohne Commit
scene-isolation-committed-by = von { $session }, festgeschrieben
scene-isolation-sees = { $session } sieht dies
scene-isolation-only-sees = Nur { $session } sieht dies
scene-isolation-snapshot-sees = Im Snapshot von { $session }
scene-isolation-both-see = { $session } und { $other } sehen dies
scene-isolation-all-see = Alle sehen dies
scene-isolation-table = Ganze Tabelle
scene-isolation-page = Tabellenseite
scene-isolation-index-page = Indexseite
scene-isolation-lock-exclusive = { $sessions }: Sperre
scene-isolation-lock-shared = { $sessions }: Lesesperre
scene-isolation-lock-key-shared = { $sessions }: Schlüssel-Lesesperre
scene-isolation-lock-siread = gelesen von { $sessions } (SIREAD)
scene-isolation-lock-gap = { $sessions }: Lückensperre
scene-isolation-lock-waits = { $session } wartet
scene-isolation-dependencies = Abhängigkeiten
scene-isolation-comes-first = ein Pfeil heißt „muss zuerst kommen“
scene-isolation-write-write = { $form ->
    [example] { $first } schrieb Zeile { $row }, die { $second } überschrieb
   *[other] { $first } schrieb Zeile { $row } in { $table }, die { $second } überschrieb
    }
scene-isolation-write-read = { $form ->
    [example] { $first } schrieb Zeile { $row }, die { $second } dann las
   *[other] { $first } schrieb Zeile { $row } in { $table }, die { $second } dann las
    }
scene-isolation-read-write = { $form ->
    [example] { $first } las Zeile { $row }, die { $second } ersetzte
   *[other] { $first } las Zeile { $row } in { $table }, die { $second } ersetzte
    }
scene-isolation-predicate = { $form ->
    [example] { $first } übersah, was { $second } in Zeile { $row } schrieb
   *[other] { $first } übersah, was { $second } in Zeile { $row } in { $table } schrieb
    }
scene-isolation-no-dependencies = Derzeit gibt es keine Konflikte.
scene-isolation-no-cycle = Der Ablauf hat keinen Zyklus und ist serialisierbar.
scene-isolation-prevented = Rollback von { $session } schließt einen Zyklus aus
scene-isolation-first-updater = { $session } scheiterte, weil die erste Änderung gewinnt
scene-isolation-waits = Wer auf wen wartet
scene-isolation-past-waits = Wer auf wen gewartet hat
scene-isolation-past-wait = { $form ->
    [example] { $session } wartete auf Zeile { $row }, die { $blocker } sperrte
    [example_gap] { $session } wartete auf die Lückensperre von { $blocker }
    [gap] { $session } wartete in { $table } auf die Lückensperre von { $blocker }
    [unique_gap] { $session } wartete in einem eindeutigen Index von { $table } auf die Lückensperre von { $blocker }
    [unique] { $session } wartete auf den eindeutigen Schlüssel { $equations }, den { $blocker } sperrte
    [index_gap] { $session } wartete in einem Index von { $table } auf die Lückensperre von { $blocker }
    [index] { $session } wartete in { $table } auf die Sperre von { $blocker } auf dem Indexeintrag { $equations }
    [foreign_key] { $session } wartete wegen eines Fremdschlüssels auf die Sperre von { $blocker } auf der Zeile mit { $condition } in { $table }
   *[other] { $session } wartete in { $table } auf Zeile { $row }, die { $blocker } sperrte
    }
scene-isolation-lock-lasts = Eine Sperre gilt bis zum Ende ihrer Transaktion.
scene-isolation-deadlock = Deadlock: Die Sitzungen warten im Kreis
scene-isolation-victim = Deadlock: { $session } wurde zurückgerollt
scene-isolation-legend-committed = Festgeschriebene Version
scene-isolation-legend-uncommitted = Version ohne Commit
scene-isolation-sum-seen = Summe für { $session }
scene-isolation-sum-committed = Bestätigte Summe
scene-isolation-count-seen = Anzahl für { $session }
scene-isolation-count-committed = Bestätigte Anzahl
scene-isolation-accounts = Konten in Tabelle t
scene-isolation-balance-seen = Guthaben für { $session }
scene-isolation-balance-committed = Bestätigtes Guthaben
scene-isolation-doctors = Ärzte in Tabelle t
scene-isolation-on-call = in Bereitschaft
scene-isolation-off-call = abgemeldet
scene-isolation-on-call-rule = Regel: Ein Arzt muss Bereitschaft haben
scene-isolation-on-call-seen = Bereitschaft laut { $session }
scene-isolation-on-call-committed = Wirklich in Bereitschaft
scene-isolation-if-both-commit = Nach beiden Commits
scene-isolation-blocked = Blockierte Sitzungen
scene-isolation-rollbacks = Rollbacks
scene-isolation-anomalies = Anomalien
scene-isolation-anomaly = { $kind ->
    [dirty_read] Dirty Read ({ $phenomenon })
    [lost_update] Lost Update ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
    [non_repeatable_read] Non-Repeatable Read ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
    [phantom] Phantom ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
    [read_skew] Read Skew ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
    [write_skew] Write Skew ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
   *[read_only_anomaly] Read-only-Anomalie ({ $phenomenon }), passt zu keiner seriellen Reihenfolge
    }
scene-isolation-looming = { $kind ->
    [lost_update] Lost Update
    [non_repeatable_read] Non-Repeatable Read
    [phantom] Phantom
    [read_skew] Read Skew
    [write_skew] Write Skew
   *[read_only_anomaly] Read-only-Anomalie
    } ({ $phenomenon }), falls kein Rollback folgt

isolation-syntax-empty = Die Anweisung ist leer.
isolation-syntax-several = Eine Aktion nimmt nur eine Anweisung an. Gib jeder Anweisung eine eigene Aktion.
isolation-syntax-incomplete = Die Anweisung endet zu früh. Prüfe ihre Klammern und Anführungszeichen.
isolation-syntax-near = Bei „{ $text }“ steht ein Syntaxfehler oder SQL, das die simulierte Datenbank nicht kennt.
isolation-syntax-typographic = Das Zeichen { $text } stammt aus einer Textverarbeitung oder von einer Folie. Ersetze es durch ein einfaches wie ' oder -.
isolation-syntax-unsupported = „{ $text }“ wird von der simulierten Datenbank nicht unterstützt.
isolation-syntax-table = Es gibt keine Tabelle „{ $text }“.
isolation-syntax-column = Es gibt keine Spalte „{ $text }“.
isolation-syntax-range = Eine Zahl ist zu groß für ihren Typ.
isolation-syntax-complex = Die Anweisung ist zu lang oder zu tief verschachtelt. Sie darf 600 Wörter, Werte und Zeichen haben. Teile ein langes INSERT daher auf.
isolation-syntax-duplicate = Zwei Zeilen haben die id { $row }.
isolation-syntax-full = Eine Tabelle fasst höchstens { $max } Zeilen.
isolation-syntax-rows = Schreibe jede Zeile als (id, value), zum Beispiel (1, 100), (2, 100).
isolation-syntax-other-tables = { $count ->
    [one] Es gibt keine Tabelle „{ $text }“. Die einzige Tabelle ist { $names }.
   *[other] Es gibt keine Tabelle „{ $text }“. Die Tabellen sind { $names }.
 }
isolation-syntax-other-columns = { $count ->
    [one] Es gibt keine Spalte „{ $text }“. Die einzige Spalte der Tabelle ist { $names }.
   *[other] Es gibt keine Spalte „{ $text }“. Die Tabelle hat die Spalten { $names }.
 }
isolation-syntax-type = Der Typ „{ $text }“ wird nicht unterstützt. Verwende eine Ganzzahl, eine Dezimalzahl, Text, einen Wahrheitswert oder ein Datum.
isolation-syntax-repeated = Die Spalte „{ $text }“ ist zweimal aufgeführt.
isolation-syntax-no-constraint = ON CONFLICT braucht einen Primärschlüssel oder einen UNIQUE-Constraint auf „{ $text }“.
isolation-syntax-generated = Die Spalte „{ $text }“ ist GENERATED ALWAYS, deshalb kann eine Anweisung sie nicht setzen.
isolation-syntax-key = „{ $text }“ zu ändern wird nicht unterstützt, weil die Spalte zum Schlüssel gehört, der die Zeile identifiziert.
isolation-syntax-mismatch = „{ $text }“ hat nicht den Typ { $type }, der dort nötig ist.
isolation-syntax-values = { $count ->
    [one] Jede Zeile braucht 1 Wert, aber eine hat { $values }.
   *[other] Jede Zeile braucht { $count } Werte, aber eine hat { $values }.
 }
isolation-syntax-tables = Die simulierte Datenbank fasst höchstens { $max } Tabellen.
isolation-syntax-wide = Eine Tabelle kann höchstens { $max } Spalten und insgesamt { $indexes } Indizes, UNIQUE-Constraints und Fremdschlüssel haben.
isolation-syntax-referenced-key = Ein Fremdschlüssel muss auf alle Spalten des Primärschlüssels oder eines UNIQUE-Constraints von „{ $text }“ verweisen.
isolation-syntax-collations = Ein Fremdschlüssel zwischen Spalten mit verschiedenen Kollationen wird nicht unterstützt.
isolation-syntax-nearest-collation = Die Kollation { $text } wird nicht simuliert, daher gilt die ähnlichste simulierte. Ein echter Server vergleicht und sortiert manche Buchstaben möglicherweise anders.
isolation-syntax-tolerated-name = Ein echter Server lehnt „{ $statement }“ in der Vorbereitung ab, weil der Indexname bereits vergeben ist. Hier ignoriert die Vorbereitung die Namen ihrer Indizes.
isolation-syntax-tolerated-upsert = PostgreSQL lehnt „{ $statement }“ in der Vorbereitung ab, weil die Anweisung eine Spalte liest, ohne die Tabelle zu nennen. Hier liest sie die vorhandene Zeile.
isolation-syntax-tolerated-types = Ein echter Server lehnt „{ $statement }“ in der Vorbereitung ab, weil die Spalten eines Fremdschlüssels inkompatible Typen haben. Hier vergleicht der Schlüssel ihre Werte trotzdem.
isolation-syntax-tolerated-rows = Mit den angegebenen Kollationen verletzt „{ $statement }“ in der Vorbereitung einen Constraint, daher verwenden deren Tabellen die Standardkollation.
isolation-syntax-schema-change = Eine Tabelle oder einen Index während einer Transaktion anzulegen, zu ändern oder zu löschen wird nicht unterstützt, weil Tabellensperren nicht simuliert werden.
isolation-syntax-index-merge = Diese Bedingung wird nicht unterstützt, weil MySQL ihre Zeilen über mehrere Indizes zugleich sperren könnte.
isolation-syntax-setting = Eine Einstellung an dieser Stelle würde die Sitzungen nicht erreichen. Führe sie stattdessen in jeder Sitzung aus.
isolation-syntax-setup = Die Vorbereitung scheitert bei „{ $statement }“. { $sentence }
isolation-syntax-own-level = Eine Anweisung in diesem Skript nennt eine eigene Isolationsstufe. Wo sie wirkt, hat sie Vorrang vor der Einstellung.
isolation-paste-line = „{ $statement }“ in Zeile { $line } lässt sich nicht ausführen. { $sentence }
isolation-paste-lines = Der Text hat mehr als { $max } Zeilen. Füge nur die Vorbereitung und die Anweisungen der Sitzungen ein.
isolation-paste-stray = Zeile { $line } ließ sich keiner Spalte einer Sitzung zuordnen. Gib jeder Sitzung eine Spalte mit einer Überschrift wie „T1“, oder schreibe die Anweisungen untereinander, mit Kommentaren wie „-- T1“ und „-- T2“.
isolation-paste-columns = Die Spalten der Sitzungen werden von oben nach unten und von links nach rechts gelesen.
isolation-paste-sessions = Zeile { $line } läuft in einer vierten Sitzung, aber die simulierte Datenbank hat höchstens drei.
isolation-paste-product = Das Skript ist für { $product } geschrieben.
isolation-paste-default-level = Das Skript ist für { $product } geschrieben, wo { $product ->
    [MySQL] Repeatable Read
   *[other] Read Committed
 } voreingestellt ist.
isolation-paste-default-levels = Keine Anweisung nennt eine Isolationsstufe. Voreingestellt ist Read Committed bei PostgreSQL und Repeatable Read bei MySQL.
isolation-paste-other-code = { $count ->
    [one] Der Codeblock ab Zeile { $lines } wurde übersprungen, weil er kein SQL ist.
   *[other] Die Codeblöcke ab den Zeilen { $lines } wurden übersprungen, weil sie kein SQL sind.
 }
isolation-paste-one-session = Alle Anweisungen laufen in einer Sitzung. Für eine weitere füge einen Kommentar wie „-- T2“ ein.
isolation-paste-blocks = Die Sitzungen laufen nacheinander, in der angegebenen Reihenfolge. Mit „Fehler suchen“ durchsuchst du ihre Verschränkungen.
isolation-paste-indented = Die eingerückten Eingabeaufforderungen gelten als weitere Sitzung.
isolation-paste-sleeps = Während eine Sitzung schläft, laufen die anderen. Der Schlaf selbst dauert keine simulierte Zeit.
isolation-paste-guessed = { $count ->
    [one] Der Text sagt nicht eindeutig, welche Sitzung Anweisung { $numbers } ausführt (eingefügte Zeile { $lines }). Bitte prüfe sie.
   *[other] Der Text sagt nicht eindeutig, welche Sitzungen die Anweisungen { $numbers } ausführen (eingefügte Zeilen { $lines }). Bitte prüfe sie.
 }
isolation-paste-commented = { $count ->
    [one] Die Anweisung in Zeile { $lines } ist auskommentiert und läuft deshalb nicht.
   *[other] Die Anweisungen in den Zeilen { $lines } sind auskommentiert und laufen deshalb nicht.
 }
isolation-paste-shared = { $count ->
    [one] Die Einstellung in Zeile { $lines } steht vor der ersten Sitzung, deshalb führt jede Sitzung sie aus.
   *[other] Die Einstellungen in den Zeilen { $lines } stehen vor der ersten Sitzung, deshalb führt jede Sitzung sie aus.
 }
isolation-paste-doubtful = { $count ->
    [one] „{ $text }“ in Zeile { $lines } sieht wie SQL aus, ließ sich aber nicht als Anweisung lesen und wird nicht ausgeführt.
   *[other] Die Zeilen { $lines }, etwa „{ $text }“, sehen wie SQL aus, ließen sich aber nicht als Anweisungen lesen und werden nicht ausgeführt.
 }
isolation-paste-skipped = { $count ->
    [one] Eine Anweisung in Zeile { $lines } wurde übersprungen, weil sie die Transaktionen nicht beeinflusst.
   *[other] Anweisungen in den Zeilen { $lines } wurden übersprungen, weil sie die Transaktionen nicht beeinflussen.
 }
