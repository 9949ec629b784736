## The rule of each level

why-isolation-uncommitted = At Read Uncommitted, a read sees the newest version of each row, even an uncommitted one.
    .rule = A write locks its row until the transaction ends, so other writers of that row wait.
why-isolation-committed = At Read Committed, each statement sees the rows that were committed when it began.
    .rule = A write locks its row until the transaction ends, so other writers of that row wait. Plain reads never wait.
why-isolation-snapshot = At Repeatable Read, a transaction reads from one snapshot, taken at its first query.
    .rule = It fails if it tries to change a row that another transaction has changed since then. The first updater wins.
why-isolation-repeatable = At Repeatable Read, all plain reads of a transaction use one snapshot.
    .rule = Writes and locking reads use the newest committed rows instead, and lock them and the gaps between them.
why-isolation-ssi = At Serializable, PostgreSQL reads from snapshots, and tracks what each transaction has read.
    .rule = It fails a transaction whose dependencies could form a cycle, so the committed ones fit a serial order.
why-isolation-locking = At Serializable, MySQL locks everything that a transaction reads or writes.
    .rule = The locks last until the transaction ends (two-phase locking), so conflicting transactions wait or deadlock.

why-isolation-risk-uncommitted = Read Uncommitted lets a read see changes that have not been committed.
    .rule = Plain reads take neither a snapshot nor a lock.
why-isolation-risk-committed = Read Committed takes a new snapshot for each statement, and does not lock what it reads.
    .rule = Another transaction can change those rows and commit between any two statements.
why-isolation-risk-snapshot = PostgreSQL's Repeatable Read detects a conflict only if two transactions write the same row.
    .rule = Transactions that write different rows can both commit, even if each changes what the other has read.
why-isolation-risk-repeatable = MySQL's Repeatable Read reads from a snapshot without locks, but writes to the newest rows.
    .rule = It never checks whether the rows that a transaction has read have changed since its snapshot.
why-isolation-risk-own-level = Serializable rules out anomalies only if all transactions use it.
    .rule = A transaction that chooses a weaker level is not checked in the same way.

## Locks

why-isolation-lock = { $form ->
    [example] Session { $session } ({ $node }) waits for { $blocker }'s lock on row { $row }.
    [example_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock.
    [duplicate] Session { $session } ({ $node }) waits for { $blocker }, because row { $row } in { $table } has the same unique key.
    [gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in { $table }.
    [unique_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in a unique index of { $table }.
    [unique] Session { $session } ({ $node }) waits for { $blocker }'s lock on the unique key { $equations } of { $table }.
    [index_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in an index of { $table }.
    [index] Session { $session } ({ $node }) waits for { $blocker }'s lock on the index entry { $equations } of { $table }.
    [foreign_key] Session { $session } ({ $node }) waits for { $blocker }'s lock on the row in { $table } where { $condition }, because of a foreign key.
    [key] Session { $session } ({ $node }) waits for { $blocker }'s lock on the row in { $table } where { $condition }.
   *[number] Session { $session } ({ $node }) waits for { $blocker }'s lock on row { $row } in { $table }.
 }
    .rule = A lock is held until its transaction commits or rolls back. PostgreSQL waits without a time limit.
why-isolation-timed-lock = { $form ->
    [example] Session { $session } ({ $node }) waits for { $blocker }'s lock on row { $row }: { $elapsed } of { $limit }.
    [example_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock: { $elapsed } of { $limit }.
    [duplicate] Session { $session } ({ $node }) waits for { $blocker }, because row { $row } in { $table } has the same unique key: { $elapsed } of { $limit }.
    [gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in { $table }: { $elapsed } of { $limit }.
    [unique_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in a unique index of { $table }: { $elapsed } of { $limit }.
    [unique] Session { $session } ({ $node }) waits for { $blocker }'s lock on the unique key { $equations } of { $table }: { $elapsed } of { $limit }.
    [index_gap] Session { $session } ({ $node }) waits for { $blocker }'s gap lock in an index of { $table }: { $elapsed } of { $limit }.
    [index] Session { $session } ({ $node }) waits for { $blocker }'s lock on the index entry { $equations } of { $table }: { $elapsed } of { $limit }.
    [foreign_key] Session { $session } ({ $node }) waits for { $blocker }'s lock on the row in { $table } where { $condition }, because of a foreign key: { $elapsed } of { $limit }.
    [key] Session { $session } ({ $node }) waits for { $blocker }'s lock on the row in { $table } where { $condition }: { $elapsed } of { $limit }.
   *[number] Session { $session } ({ $node }) waits for { $blocker }'s lock on row { $row } in { $table }: { $elapsed } of { $limit }.
 }
    .past = Session { $session } ({ $node }) waited for a lock of session { $blocker } ({ $awaited }).
    .rule = A lock is held until its transaction commits or rolls back. MySQL fails a statement that has waited for { $limit }.
why-isolation-silent-holder = Session { $session } ({ $node }) waits for a lock of session { $blocker } ({ $awaited }), which does not answer.
    .rule = The lock lasts until the connection closes, after { $value } without power or with a stuck message. A pause alone never closes it.
why-isolation-deadlock = Session { $session } ({ $node }) waits for { $blocker } in a deadlock, and will check for it in { $left }.
    .past = Session { $session } ({ $node }) waited for { $blocker } in a deadlock.
    .rule = PostgreSQL looks for a cycle once a statement has waited for { $limit }, and fails the statement that finds it.
why-isolation-checked-deadlock = Session { $session } ({ $node }) is in a deadlock that began after it had checked for one.
    .rule = PostgreSQL checks each wait only once, so a later waiter has to find the cycle.

## Faults

why-isolation-down = { $node } is down, so no statement can run.
    .rule = A crash ends all open transactions. Only the committed rows on the disk survive it.
why-isolation-paused = { $node } is paused, so it answers no statement.
    .rule = Open transactions keep their snapshots and locks, and the sessions wait for their replies.
why-isolation-unreachable = { $node } has no contact with any session, so no statement gets an answer.
    .rule = An open transaction keeps its locks until the database sees its connection close, and is then rolled back.
why-isolation-no-sync = { $node } cannot get a commit onto its disk, so it holds back all replies.
    .rule = In this model, every reply waits until all earlier commits are durable, so that no session sees data that a crash could undo.
why-isolation-no-commit-yet = { $node } cannot sync to disk, but no commit needs the disk yet.
    .rule = Reads and uncommitted writes use only memory. The next commit that changes a row will wait.
why-isolation-open-transaction = Session { $session } ({ $node }) does not answer, but its transaction stays open and keeps its locks.
    .rule = It is rolled back when the connection closes: at once after a crash, or after { $value } without power or with a stuck message.
why-isolation-cut-off = Session { $session } ({ $node }) has no contact with the database, so its statements get no answer.
    .rule = It gives up its connection once a statement has been stuck for { $value }. It holds no locks, so no other session waits for it.
why-isolation-stopped = Session { $session } ({ $node }) is not running, so it sends no statements.
    .rule = It has no open transaction and holds no locks, so no other session waits for it.

## Decisions

why-isolation-fails = { $cause ->
    [deadlock] { $node } ends a deadlock by failing session { $session } with error { $code }.
    [timeout] Session { $session } has waited too long for a lock, and gets error { $code }.
    [conflict] Session { $session } gets error { $code }, because the row has changed since its snapshot.
    [dependencies] Session { $session } gets error { $code }, because its transaction might fit no serial order.
    [aborted] Session { $session } gets error { $code }, because its transaction has already failed.
   *[connection] Session { $session } gets error { $code }, because its connection was closed.
 }
    .rule = { $cause ->
        [deadlock] In a cycle of waits, no transaction can go on until one is rolled back. The application has to retry that one.
        [timeout] MySQL undoes only the statement. The transaction stays open and keeps its locks.
        [conflict] The first updater wins, so that no update is lost. The application has to retry the whole transaction.
        [dependencies] PostgreSQL fails a transaction if two read-write dependencies in a row could form a cycle. A retry can succeed.
        [aborted] After an error, PostgreSQL refuses every statement until the transaction ends.
       *[connection] A transaction ends with its connection, so the session has to reconnect and start over.
    }
why-isolation-disconnects =
    .rule = A transaction cannot outlive its connection. The rollback undoes its writes and releases its locks.
why-isolation-recovers =
    .rule = The database keeps only what is on its disk, which has no open transactions and no locks. There is no replica.

tradeoff-isolation-level =
    .read_committed = Reads need old row versions, and lost updates and other anomalies are possible.
    .repeatable_read = More transactions fail or wait, and the application has to retry those that fail.
    .serializable = Transactions can fail or wait even if they only read, and the application has to retry them.
tradeoff-isolation-lock-wait-timeout =
    .lower = A statement also fails behind a transaction that is merely slow.
    .higher = A statement waits up to { $value } behind a stuck transaction.
tradeoff-isolation-deadlock-timeout =
    .lower = More ordinary waits pay for a deadlock check.
    .higher = A deadlock holds its locks for { $value } before it is found.
tradeoff-isolation-keepalive =
    .lower = A shorter network outage is enough to roll back a transaction.
    .higher = The transaction of a failed session keeps its locks for { $value }.

why-isolation-running = No session is blocked
why-isolation-blocked = { $count ->
    [one] 1 session waits for a lock
   *[other] { $count } sessions wait for locks
 }
why-isolation-absent = Not every session can run statements
why-isolation-stalled = No statement gets an answer
