isolation = Isolation levels
    .purpose = Separates concurrent transactions
    .summary = SQL sessions run concurrent transactions on one PostgreSQL or MySQL database. The isolation level decides what they see, when they wait and when they fail.
isolation-param-product = Database
    .help = PostgreSQL and MySQL use the same names for their isolation levels, but implement them differently.
    .postgresql = PostgreSQL
    .mysql = MySQL (InnoDB)
isolation-param-level = Isolation level
    .help = The level of every transaction that does not choose its own. The default is Read Committed in PostgreSQL, and Repeatable Read in MySQL.
    .default = Database default
    .read_uncommitted = Read Uncommitted
    .read_committed = Read Committed
    .repeatable_read = Repeatable Read
    .serializable = Serializable
isolation-param-sessions = Sessions
    .help = The number of connections to the database. Sessions A, B and C are the nodes s1, s2 and s3.
isolation-param-meaning = Meaning of the values
    .help = Labels the rows and counters in the picture, and does not change the run. For doctors, true or 1 means on call.
    .numbers = Plain numbers
    .balances = Account balances
    .on_call = Doctors on call
isolation-param-deadlock-timeout = Deadlock timeout
    .help = In PostgreSQL, a statement checks for a deadlock once it has waited this long (deadlock_timeout). MySQL checks immediately.
isolation-param-lock-wait-timeout = Lock wait timeout
    .help = In MySQL, a statement fails once it has waited this long for a lock (innodb_lock_wait_timeout). PostgreSQL waits indefinitely.
isolation-param-keepalive = Connection timeout
    .help = A connection is closed, and its transaction is rolled back, if a message is stuck or a machine is without power for this long.
isolation-param-broken =
    .help = Plants a bug that lets an anomaly through at a level that should prevent it.
    .no_first_updater_check = PostgreSQL ignores concurrent updates
    .row_only_siread_locks = PostgreSQL tracks only existing rows
    .no_gap_locks = MySQL locks no gaps
isolation-warning-bug = This planted bug belongs to the other database, so it has no effect.
isolation-warning-uncommitted = PostgreSQL runs Read Uncommitted as Read Committed. Choose MySQL to see dirty reads.
isolation-warning-overrides = Settings for single nodes have no effect here. To give a transaction its own level, start it with BEGIN ISOLATION LEVEL.
isolation-series-blocked-sessions = Blocked sessions
isolation-series-commits = Commits
isolation-series-rollbacks = Rollbacks
isolation-series-deadlocks = Deadlocks
isolation-series-serialization-failures = Serialization failures
isolation-series-anomalies = Anomalies
isolation-action-sql = Run a statement
isolation-action-set-rows = Set the table’s rows
isolation-action-setup = Create and fill the tables
    .entry = Set the table’s rows to “{ $rows }”
isolation-statement = SQL statement
isolation-rows = Rows, as (id, value)
isolation-setup = Setup, in SQL
members-isolation = There is one database server. The number of sessions is a setting.

# Guarantees, and the anomalies that violate them.
condition-no-weaker-isolation = no transaction chooses a weaker isolation level
isolation-promise-no-dirty-read = In a dirty read, a transaction sees another’s uncommitted change. Every level prevents this, except MySQL’s Read Uncommitted.
outcome-no-dirty-read = No dirty reads
    .not = A dirty read occurs
invariant-no-dirty-read = no dirty reads
isolation-dirty-read = { isolation-dirty-read.headline }: { isolation-dirty-read.detail }
    .headline = Dirty read ({ $phenomenon })
    .detail = { $second } saw { $first }’s change to { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        }, although { $first } had not committed
isolation-promise-no-lost-update = In a lost update, a transaction reads a row and then overwrites a change that it never saw. Serializable prevents this, and so does PostgreSQL’s Repeatable Read.
outcome-no-lost-update = No lost updates
    .not = An update is lost
invariant-no-lost-update = no lost updates
isolation-lost-update = { isolation-lost-update.headline }: { isolation-lost-update.detail }
    .headline = Lost update ({ $phenomenon })
    .detail = { $first } read { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        } and then overwrote { $second }’s newer value, which closes the cycle { $cycle }
isolation-promise-no-non-repeatable-read = In a non-repeatable read, a transaction reads a row twice and gets different values. Repeatable Read and Serializable prevent this.
outcome-no-non-repeatable-read = No non-repeatable reads
    .not = A non-repeatable read occurs
invariant-no-non-repeatable-read = no non-repeatable reads
isolation-non-repeatable-read = { isolation-non-repeatable-read.headline }: { isolation-non-repeatable-read.detail }
    .headline = Non-repeatable read ({ $phenomenon })
    .detail = { $first } read { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        } both before and after { $second } changed it, which closes the cycle { $cycle }
isolation-promise-no-phantom = A phantom is a row that enters or leaves a query’s result during a transaction. Serializable prevents this, and so does PostgreSQL’s Repeatable Read.
outcome-no-phantom = No phantoms
    .not = A phantom occurs
invariant-no-phantom = no phantoms
isolation-phantom = { isolation-phantom.headline }: { isolation-phantom.detail }
    .headline = Phantom ({ $phenomenon })
    .detail = { $second } made { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        } appear or disappear between two of { $first }’s statements, which closes the cycle { $cycle }
isolation-promise-no-read-skew = In read skew, a transaction uses data from both before and after another one. Serializable prevents this, and so does PostgreSQL’s Repeatable Read.
outcome-no-read-skew = No read skew
    .not = Read skew occurs
invariant-no-read-skew = no read skew
isolation-read-skew = { isolation-read-skew.headline }: { isolation-read-skew.detail }
    .headline = Read skew ({ $phenomenon })
    .detail = { $first } missed { $second }’s change to { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        }, but also used data from after { $second }’s commit, which closes the cycle { $cycle }
isolation-promise-no-write-skew = In write skew, concurrent transactions write different rows, and each changes what another one has read. Only Serializable prevents this.
outcome-no-write-skew = No write skew
    .not = Write skew occurs
invariant-no-write-skew = no write skew
isolation-write-skew = { isolation-write-skew.headline }: { isolation-write-skew.detail }
    .headline = Write skew ({ $phenomenon })
    .detail = { $first } made its change without seeing { $second }’s change to { $form ->
        [example] row { $row }
        [key] the row in { $table } where { $condition }
       *[number] row { $row } in { $table }
        }, which closes the cycle { $cycle }
isolation-promise-no-read-only-anomaly = In a read-only anomaly, the writers have a serial order, but a reader sees a state that contradicts it. Only Serializable prevents this.
outcome-no-read-only-anomaly = No read-only anomalies
    .not = A read-only anomaly occurs
invariant-no-read-only-anomaly = no read-only anomalies
isolation-read-only-anomaly = { isolation-read-only-anomaly.headline }: { isolation-read-only-anomaly.detail }
    .headline = Read-only anomaly ({ $phenomenon })
    .detail = a read-only transaction saw a state that fits no order of the writers, which closes the cycle { $cycle }
invariant-no-dirty-write = no dirty writes
isolation-dirty-write = Two open transactions have both written { $form ->
    [example] row { $row }
    [key] the row in { $table } where { $condition }
   *[number] row { $row } in { $table }
    }
invariant-clean-rollback = a rollback leaves no trace
isolation-unclean-rollback = A table contains a change that was never committed

# The inspector and the event log.
role-isolation-database = Database server
role-isolation-active = Running a statement
role-isolation-idle = No transaction
role-isolation-in-transaction = Idle in transaction
isolation-open-transactions = open transactions
isolation-locks = locks
isolation-committed-rows = committed rows
isolation-finished = finished statements
isolation-queued = queued statements
isolation-last-read = last value read
isolation-interval-transaction = transaction
isolation-interval-statement = { $keyword }
isolation-sends = sends { $statement }
isolation-blocks = makes session { $session } wait for a lock of session { $blocker }
isolation-fails = answers session { $session } with error { $code }
isolation-disconnects = rolls back session { $session }’s transaction, because its connection was lost
isolation-recovers = restarts with { $count ->
    [one] { $count } committed row
   *[other] { $count } committed rows
    } from its disk

# The results of statements.
isolation-result-queued = queued
isolation-result-sent = sent
isolation-result-unanswered = connection lost, outcome unknown
isolation-result-committed = committed
isolation-result-rolled-back = rolled back
isolation-result-no-transaction = no open transaction
isolation-result-no-rows = returns no rows
isolation-result-rows = returns { $rows }
isolation-result-many-rows = returns { $count } rows, starting with { $rows }
isolation-result-upserted = rows inserted: { $count }, matched: { $matched }, changed: { $changed }
isolation-result-created = the table now exists
isolation-result-dropped = the table no longer exists
isolation-result-truncated = the table is now empty
isolation-result-autocommit-on = autocommit is on
isolation-result-autocommit-off = autocommit is off
isolation-result-no-effect = has no effect outside a transaction
isolation-result-later-level = applies only to later transactions
isolation-result-inserted = { $count ->
    [one] 1 row inserted
   *[other] { $count } rows inserted
    }
isolation-result-updated = { $count ->
    [one] 1 row updated
   *[other] { $count } rows updated
    }
isolation-result-deleted = { $count ->
    [one] 1 row deleted
   *[other] { $count } rows deleted
    }
isolation-result-matched = rows matched: { $count }, changed: { $changed }
isolation-waits = { $form ->
    [example] { $session } waits for { $blocker }’s lock on row { $row }
    [example_gap] { $session } waits for { $blocker }’s gap lock
    [duplicate] { $session } waits for { $blocker }, because row { $row } in { $table } has the same unique key
    [gap] { $session } waits for { $blocker }’s gap lock in { $table }
    [unique_gap] { $session } waits for { $blocker }’s gap lock in a unique index of { $table }
    [unique] { $session } waits for { $blocker }’s lock on the unique key { $equations }
    [index_gap] { $session } waits for { $blocker }’s gap lock in an index of { $table }
    [index] { $session } waits for { $blocker }’s lock on the index entry { $equations } of { $table }
    [foreign_key] { $session } waits for { $blocker }’s lock on the row in { $table } where { $condition }, because of a foreign key
   *[other] { $session } waits for { $blocker }’s lock on row { $row } in { $table }
    }
isolation-error-duplicate = Error { $code }: id { $row } already exists
isolation-error-concurrent-update = Error { $code }: a concurrent transaction updated the row
isolation-error-concurrent-delete = Error { $code }: a concurrent transaction deleted the row
isolation-error-dependencies = Error { $code }: serialization failure
isolation-error-deadlock = Error { $code }: deadlock
isolation-error-timeout = Error { $code }: the wait for a lock timed out
isolation-error-aborted = Error { $code }: the transaction has failed, so run ROLLBACK
isolation-error-in-progress = Error { $code }: it is too late to change this transaction’s level
isolation-error-range = Error { $code }: number out of range
isolation-error-division = Error { $code }: division by zero
isolation-error-connection = not run, because the connection was lost
isolation-error-unique = Error { $code }: a row with { $equations } already exists
isolation-error-null = Error { $code }: the column { $name } must not be NULL
isolation-error-no-default = Error { $code }: the column { $name } needs a value, because it has no default
isolation-error-too-long = Error { $code }: the text is too long for the column { $name }
isolation-error-check = Error { $code }: the row violates a CHECK constraint of { $name }
isolation-error-index-exists = Error { $code }: the name { $name } is already in use, so the index needs another one
isolation-error-key-type = Error { $code }: the type of the foreign key column { $name } is incompatible with the type of the column that it refers to
isolation-error-table-exists = Error { $code }: the table { $name } already exists
isolation-error-no-table = Error { $code }: the table { $name } does not exist
isolation-error-nowait = Error { $code }: a row is locked, and NOWAIT forbids waiting
isolation-error-locked-aggregate = Error { $code }: a query with an aggregate such as count(*) cannot lock rows
isolation-error-affected-twice = Error { $code }: ON CONFLICT DO UPDATE would change the same row twice
isolation-error-missing-parent = Error { $code }: the foreign key is violated, because { $name } has no row with { $equations }
isolation-error-remaining-child = Error { $code }: the foreign key is violated, because { $name } still has a row with { $equations }
isolation-error-referenced = Error { $code }: { $name } has a foreign key that refers to this table
isolation-error-cascade-depth = Error { $code }: the foreign keys cascade through too many levels
isolation-error-ambiguous = Error { $code }: the column { $name } is ambiguous, so write the table’s name or “excluded” before it

# Texts on the board.
scene-isolation-statements = Statements
scene-isolation-no-statements = No statements have run yet.
scene-isolation-now = now
scene-isolation-session = Session { $session }
scene-isolation-transaction = transaction { $id }
scene-isolation-mixed-levels = Mixed levels
scene-isolation-idle = no transaction
scene-isolation-waits-for = waits for { $blocker }
scene-isolation-failed = failed, must roll back
scene-isolation-doomed = cannot commit
scene-isolation-snapshot = takes snapshot
scene-isolation-waited = resumed after line { $step }
scene-isolation-waited-for-rollback = resumed after { $session }’s rollback
scene-isolation-ended-after = ended after line { $step }
scene-isolation-skipped = not run, because the session was crashed or paused
scene-isolation-versions = Row versions in table t
scene-isolation-xmin-xmax = xmin wrote a version and xmax replaced it
scene-isolation-versions-in = Row versions in { $table }
scene-isolation-all-versions = Row versions
scene-isolation-no-tables = there are no tables
scene-isolation-no-rows = Empty table
scene-isolation-columns = { $count ->
    [one] with the column { $columns }
   *[other] with the columns { $columns }
    }
scene-isolation-new-rows = End of the table
scene-isolation-all-keys = Whole index
scene-isolation-unique-index = unique index
scene-isolation-index = index
scene-isolation-row = Row { $id }
scene-isolation-deleted = deleted
scene-isolation-xmin-uncommitted = xmin { $xmin }, uncommitted
scene-isolation-uncommitted-by = by { $session }, uncommitted
scene-isolation-committed-by = by { $session }, committed
scene-isolation-sees = { $session } sees this
scene-isolation-only-sees = Only { $session } sees this
scene-isolation-snapshot-sees = In { $session }’s snapshot
scene-isolation-both-see = { $session } and { $other } see this
scene-isolation-all-see = All see this
scene-isolation-table = Whole table
scene-isolation-page = Table page
scene-isolation-index-page = Index page
scene-isolation-lock-exclusive = locked by { $sessions }
scene-isolation-lock-shared = { $sessions }: shared lock
scene-isolation-lock-key-shared = { $sessions }: key share lock
scene-isolation-lock-siread = read by { $sessions } (SIREAD)
scene-isolation-lock-gap = { $sessions }: gap lock
scene-isolation-lock-waits = { $session } waits
scene-isolation-dependencies = Dependencies
scene-isolation-comes-first = an arrow means “must come first”
scene-isolation-write-write = { $form ->
    [example] { $first } wrote row { $row }, which { $second } overwrote
   *[other] { $first } wrote row { $row } in { $table }, which { $second } overwrote
    }
scene-isolation-write-read = { $form ->
    [example] { $first } wrote row { $row }, which { $second } then read
   *[other] { $first } wrote row { $row } in { $table }, which { $second } then read
    }
scene-isolation-read-write = { $form ->
    [example] { $first } read row { $row }, which { $second } replaced
   *[other] { $first } read row { $row } in { $table }, which { $second } replaced
    }
scene-isolation-predicate = { $form ->
    [example] { $first }’s search missed { $second }’s write to row { $row }
   *[other] { $first }’s search missed { $second }’s write to row { $row } in { $table }
    }
scene-isolation-no-dependencies = No concurrent transactions conflict right now.
scene-isolation-no-cycle = There is no cycle, so a serial order exists.
scene-isolation-prevented = { $session } was rolled back to rule out a cycle
scene-isolation-first-updater = { $session } failed because the first updater wins
scene-isolation-waits = Who waits for whom
scene-isolation-past-waits = Who waited for whom
scene-isolation-past-wait = { $form ->
    [example] { $session } waited for { $blocker }’s lock on row { $row }
    [example_gap] { $session } waited for { $blocker }’s gap lock
    [gap] { $session } waited for { $blocker }’s gap lock in { $table }
    [unique_gap] { $session } waited for { $blocker }’s gap lock in a unique index of { $table }
    [unique] { $session } waited for { $blocker }’s lock on the unique key { $equations }
    [index_gap] { $session } waited for { $blocker }’s gap lock in an index of { $table }
    [index] { $session } waited for { $blocker }’s lock on the index entry { $equations } of { $table }
    [foreign_key] { $session } waited for { $blocker }’s lock on the row in { $table } where { $condition }, because of a foreign key
   *[other] { $session } waited for { $blocker }’s lock on row { $row } in { $table }
    }
scene-isolation-lock-lasts = A lock is held until its transaction ends.
scene-isolation-deadlock = Deadlock: the waits form a cycle
scene-isolation-victim = Deadlock: { $session } was rolled back
scene-isolation-legend-committed = Committed version
scene-isolation-legend-uncommitted = Uncommitted version
scene-isolation-sum-seen = Sum that { $session } sees
scene-isolation-sum-committed = Committed sum
scene-isolation-count-seen = Count that { $session } sees
scene-isolation-count-committed = Committed count
scene-isolation-accounts = Accounts in table t
scene-isolation-balance-seen = Balance that { $session } sees
scene-isolation-balance-committed = Committed balance
scene-isolation-doctors = Doctors in table t
scene-isolation-on-call = on call
scene-isolation-off-call = off call
scene-isolation-on-call-rule = Rule: at least one doctor stays on call
scene-isolation-on-call-seen = On call, as { $session } sees it
scene-isolation-on-call-committed = Actually on call
scene-isolation-if-both-commit = If both commit
scene-isolation-blocked = Blocked sessions
scene-isolation-rollbacks = Rollbacks
scene-isolation-anomalies = Anomalies
scene-isolation-anomaly = { $kind ->
    [dirty_read] Dirty read ({ $phenomenon })
    [lost_update] Lost update ({ $phenomenon }), which fits no serial order
    [non_repeatable_read] Non-repeatable read ({ $phenomenon }), which fits no serial order
    [phantom] Phantom ({ $phenomenon }), which fits no serial order
    [read_skew] Read skew ({ $phenomenon }), which fits no serial order
    [write_skew] Write skew ({ $phenomenon }), which fits no serial order
   *[read_only_anomaly] Read-only anomaly ({ $phenomenon }), which fits no serial order
    }
scene-isolation-looming = { $kind ->
    [lost_update] Lost update
    [non_repeatable_read] Non-repeatable read
    [phantom] Phantom
    [read_skew] Read skew
    [write_skew] Write skew
   *[read_only_anomaly] Read-only anomaly
    } ({ $phenomenon }), unless one rolls back

## SQL that is not accepted

isolation-syntax-empty = The statement is empty.
isolation-syntax-several = An action takes only one statement. Give each statement its own action.
isolation-syntax-incomplete = The statement ends too early. Check its parentheses and quotes.
isolation-syntax-near = There is a syntax error at “{ $text }”, or SQL that the simulated database does not know.
isolation-syntax-typographic = The character { $text } comes from a word processor or a slide. Replace it with a plain one, such as ' or -.
isolation-syntax-unsupported = “{ $text }” is not supported by the simulated database.
isolation-syntax-table = There is no table “{ $text }”.
isolation-syntax-column = There is no column “{ $text }”.
isolation-syntax-range = A number is too large for its type.
isolation-syntax-complex = The statement is too long or too deeply nested. It can have 600 words, values and symbols, so split a long INSERT into several.
isolation-syntax-duplicate = Two rows have the id { $row }.
isolation-syntax-full = A table holds at most { $max } rows.
isolation-syntax-rows = Write each row as (id, value), for example (1, 100), (2, 100).
isolation-syntax-other-tables = { $count ->
    [one] There is no table “{ $text }”. The only table is { $names }.
   *[other] There is no table “{ $text }”. The tables are { $names }.
 }
isolation-syntax-other-columns = { $count ->
    [one] There is no column “{ $text }”. The table’s only column is { $names }.
   *[other] There is no column “{ $text }”. The table has the columns { $names }.
 }
isolation-syntax-type = The type “{ $text }” is not supported. Use an integer, a decimal, text, a boolean or a date.
isolation-syntax-repeated = The column “{ $text }” is listed twice.
isolation-syntax-no-constraint = ON CONFLICT needs a primary key or a UNIQUE constraint on “{ $text }”.
isolation-syntax-generated = The column “{ $text }” is GENERATED ALWAYS, so a statement cannot set it.
isolation-syntax-key = Changing “{ $text }” is not supported, because it belongs to the key that identifies the row.
isolation-syntax-mismatch = “{ $text }” does not have the type { $type }, which is needed there.
isolation-syntax-values = { $count ->
    [one] Each row needs 1 value, but one has { $values }.
   *[other] Each row needs { $count } values, but one has { $values }.
 }
isolation-syntax-tables = The simulated database holds at most { $max } tables.
isolation-syntax-wide = A table can have at most { $max } columns, and { $indexes } indexes, UNIQUE constraints and foreign keys in total.
isolation-syntax-referenced-key = A foreign key must refer to all the columns of the primary key or of a UNIQUE constraint of “{ $text }”.
isolation-syntax-collations = A foreign key between columns with different collations is not supported.
isolation-syntax-nearest-collation = The collation { $text } is not simulated, so the nearest simulated one is used. A real server may compare and sort some letters differently.
isolation-syntax-tolerated-name = A real server rejects “{ $statement }” in the setup, because the index name is already in use. Here the setup ignores the names of its indexes.
isolation-syntax-tolerated-upsert = PostgreSQL rejects “{ $statement }” in the setup, because it reads a column without naming the table. Here it reads the existing row.
isolation-syntax-tolerated-types = A real server rejects “{ $statement }” in the setup, because the columns of a foreign key have incompatible types. Here the key compares their values anyway.
isolation-syntax-tolerated-rows = With the declared collations, “{ $statement }” in the setup violates a constraint, so the setup’s tables use the default collation instead.
isolation-syntax-schema-change = Creating, changing or removing a table or an index during a transaction is not supported, because table locks are not simulated.
isolation-syntax-index-merge = This condition is not supported, because MySQL might lock its rows through several indexes at once.
isolation-syntax-setting = A setting here would not reach the sessions. Run it in each session instead.
isolation-syntax-setup = The setup fails at “{ $statement }”. { $sentence }
isolation-syntax-own-level = A statement in this script names its own isolation level, which overrides the setting wherever it takes effect.
isolation-paste-line = “{ $statement }” in line { $line } cannot run. { $sentence }
isolation-paste-lines = The text has more than { $max } lines. Paste only the setup and the sessions’ statements.
isolation-paste-stray = Line { $line } could not be matched to a session’s column. Give each session a column with a heading such as “T1”, or list the statements in order, with comments such as “-- T1” and “-- T2”.
isolation-paste-columns = The sessions’ columns are read row by row, from left to right.
isolation-paste-sessions = Line { $line } runs in a fourth session, but the simulated database has at most three.
isolation-paste-product = The script is written for { $product }.
isolation-paste-default-level = The script is written for { $product }, whose default level is { $product ->
    [MySQL] Repeatable Read
   *[other] Read Committed
 }.
isolation-paste-default-levels = No statement names an isolation level. The default is Read Committed on PostgreSQL, and Repeatable Read on MySQL.
isolation-paste-other-code = { $count ->
    [one] The code block at line { $lines } was skipped, because it is not SQL.
   *[other] The code blocks at lines { $lines } were skipped, because they are not SQL.
 }
isolation-paste-one-session = All statements run in one session. To use another, add a comment such as “-- T2”.
isolation-paste-blocks = Each session’s statements run as one block, as written. Use “Try to break it” to search their interleavings.
isolation-paste-indented = The indented prompts are read as another session.
isolation-paste-sleeps = While one session sleeps, the others run. The sleep itself takes no simulated time.
isolation-paste-guessed = { $count ->
    [one] The text does not clearly say which session runs statement { $numbers } (pasted line { $lines }), so please check it.
   *[other] The text does not clearly say which sessions run statements { $numbers } (pasted lines { $lines }), so please check them.
 }
isolation-paste-commented = { $count ->
    [one] The statement in line { $lines } is commented out, so it does not run.
   *[other] The statements in lines { $lines } are commented out, so they do not run.
 }
isolation-paste-shared = { $count ->
    [one] The setting in line { $lines } precedes the first session, so every session runs it.
   *[other] The settings in lines { $lines } precede the first session, so every session runs them.
 }
isolation-paste-doubtful = { $count ->
    [one] “{ $text }” in line { $lines } looks like SQL, but could not be read as a statement, so it does not run.
   *[other] Lines { $lines }, such as “{ $text }”, look like SQL, but could not be read as statements, so they do not run.
 }
isolation-paste-skipped = { $count ->
    [one] A statement in line { $lines } was skipped, because it does not affect the transactions.
   *[other] Statements in lines { $lines } were skipped, because they do not affect the transactions.
 }
