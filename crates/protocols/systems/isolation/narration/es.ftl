## La regla de cada nivel

why-isolation-uncommitted = En Read Uncommitted, una lectura ve la versión más reciente de cada fila, aunque no esté confirmada.
    .rule = Una escritura bloquea su fila hasta que termina la transacción, así que los demás escritores de esa fila esperan.
why-isolation-committed = En Read Committed, cada sentencia ve las filas que estaban confirmadas cuando empezó.
    .rule = Una escritura bloquea su fila hasta que termina la transacción, y los demás escritores esperan. Las lecturas simples nunca esperan.
why-isolation-snapshot = En Repeatable Read, una transacción lee de un solo snapshot, tomado en su primera consulta.
    .rule = Falla si intenta cambiar una fila que otra transacción ha cambiado desde entonces. Gana la primera actualización.
why-isolation-repeatable = En Repeatable Read, todas las lecturas simples de una transacción usan un solo snapshot.
    .rule = Las escrituras y las lecturas con lock usan en cambio las filas confirmadas más recientes, y las bloquean junto con sus huecos.
why-isolation-ssi = En Serializable, PostgreSQL lee de snapshots y anota lo que ha leído cada transacción.
    .rule = Hace fallar a una transacción cuyas dependencias podrían formar un ciclo, así que las confirmadas admiten un orden en serie.
why-isolation-locking = En Serializable, MySQL bloquea todo lo que una transacción lee o escribe.
    .rule = Los locks duran hasta el final de la transacción (bloqueo en dos fases), así que los conflictos causan esperas o deadlocks.

why-isolation-risk-uncommitted = Read Uncommitted deja que una lectura vea cambios sin confirmar.
    .rule = Las lecturas simples no usan ni snapshot ni locks.
why-isolation-risk-committed = Read Committed toma un snapshot nuevo para cada sentencia, y no bloquea lo que lee.
    .rule = Otra transacción puede cambiar esas filas y confirmar entre dos sentencias cualesquiera.
why-isolation-risk-snapshot = El Repeatable Read de PostgreSQL solo detecta un conflicto si dos transacciones escriben la misma fila.
    .rule = Dos transacciones que escriben filas distintas pueden confirmarse, aunque cada una cambie lo que la otra ha leído.
why-isolation-risk-repeatable = El Repeatable Read de MySQL lee de un snapshot sin locks, pero escribe en las filas más recientes.
    .rule = Nunca comprueba si las filas que una transacción ha leído han cambiado desde su snapshot.
why-isolation-risk-own-level = Serializable solo excluye las anomalías si todas las transacciones lo usan.
    .rule = Una transacción que elige un nivel más débil no se comprueba de la misma forma.

## Locks

why-isolation-lock = { $form ->
    [example] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila { $row }.
    [example_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker }.
    [duplicate] La sesión { $session } ({ $node }) espera a { $blocker }, porque la fila { $row } de { $table } tiene la misma clave única.
    [gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en { $table }.
    [unique_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en un índice único de { $table }.
    [unique] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la clave única { $equations } de { $table }.
    [index_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en un índice de { $table }.
    [index] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la entrada { $equations } de un índice de { $table }.
    [foreign_key] La sesión { $session } ({ $node }) espera, por una clave foránea, el lock de { $blocker } en la fila de { $table } donde { $condition }.
    [key] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila de { $table } donde { $condition }.
   *[number] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila { $row } de { $table }.
 }
    .rule = Un lock dura hasta que su transacción se confirma o se revierte. PostgreSQL espera sin límite de tiempo.
why-isolation-timed-lock = { $form ->
    [example] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila { $row }: { $elapsed } de { $limit }.
    [example_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker }: { $elapsed } de { $limit }.
    [duplicate] La sesión { $session } ({ $node }) espera a { $blocker }, porque la fila { $row } de { $table } tiene la misma clave única: { $elapsed } de { $limit }.
    [gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en { $table }: { $elapsed } de { $limit }.
    [unique_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en un índice único de { $table }: { $elapsed } de { $limit }.
    [unique] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la clave única { $equations } de { $table }: { $elapsed } de { $limit }.
    [index_gap] La sesión { $session } ({ $node }) espera el lock de hueco de { $blocker } en un índice de { $table }: { $elapsed } de { $limit }.
    [index] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la entrada { $equations } de un índice de { $table }: { $elapsed } de { $limit }.
    [foreign_key] La sesión { $session } ({ $node }) espera, por una clave foránea, el lock de { $blocker } en la fila de { $table } donde { $condition }: { $elapsed } de { $limit }.
    [key] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila de { $table } donde { $condition }: { $elapsed } de { $limit }.
   *[number] La sesión { $session } ({ $node }) espera el lock de { $blocker } en la fila { $row } de { $table }: { $elapsed } de { $limit }.
 }
    .past = La sesión { $session } ({ $node }) esperó un lock de la sesión { $blocker } ({ $awaited }).
    .rule = Un lock dura hasta que su transacción se confirma o se revierte. MySQL hace fallar una sentencia que ha esperado { $limit }.
why-isolation-silent-holder = La sesión { $session } ({ $node }) espera un lock de la sesión { $blocker } ({ $awaited }), que no responde.
    .rule = El lock dura hasta que se cierra la conexión, tras { $value } sin corriente o con un mensaje atascado. Una pausa sola nunca la cierra.
why-isolation-deadlock = La sesión { $session } ({ $node }) espera a { $blocker } en un deadlock, y lo buscará dentro de { $left }.
    .past = La sesión { $session } ({ $node }) esperó a { $blocker } en un deadlock.
    .rule = PostgreSQL busca un ciclo cuando una sentencia ha esperado { $limit }, y hace fallar a la sentencia que lo encuentra.
why-isolation-checked-deadlock = La sesión { $session } ({ $node }) está en un deadlock que empezó después de su comprobación.
    .rule = PostgreSQL comprueba cada espera una sola vez, así que el ciclo tiene que encontrarlo una espera posterior.

## Fallos

why-isolation-down = { $node } está caído, así que no puede ejecutarse ninguna sentencia.
    .rule = Una caída termina todas las transacciones abiertas. Solo sobreviven las filas confirmadas del disco.
why-isolation-paused = { $node } está en pausa, así que no responde a ninguna sentencia.
    .rule = Las transacciones abiertas conservan sus snapshots y sus locks, y las sesiones esperan sus respuestas.
why-isolation-unreachable = { $node } no tiene contacto con ninguna sesión, así que ninguna sentencia recibe respuesta.
    .rule = Una transacción abierta conserva sus locks hasta que la base de datos ve cerrarse su conexión, y entonces se revierte.
why-isolation-no-sync = { $node } no consigue llevar un commit al disco, así que retiene todas las respuestas.
    .rule = En este modelo, toda respuesta espera a que los commits anteriores sean duraderos, para que ninguna sesión vea datos que una caída podría deshacer.
why-isolation-no-commit-yet = { $node } no puede sincronizar su disco, pero ningún commit lo necesita todavía.
    .rule = Las lecturas y las escrituras sin confirmar solo usan memoria. El próximo commit que cambie una fila esperará.
why-isolation-open-transaction = La sesión { $session } ({ $node }) no responde, pero su transacción sigue abierta y conserva sus locks.
    .rule = Se revierte al cerrarse la conexión: de inmediato tras una caída, o tras { $value } sin corriente o con un mensaje atascado.
why-isolation-cut-off = La sesión { $session } ({ $node }) no tiene contacto con la base de datos, así que sus sentencias no reciben respuesta.
    .rule = Abandona su conexión cuando una sentencia lleva { $value } atascada. No tiene locks, así que ninguna otra sesión la espera.
why-isolation-stopped = La sesión { $session } ({ $node }) no está en marcha, así que no envía sentencias.
    .rule = No tiene ninguna transacción abierta ni locks, así que ninguna otra sesión la espera.

## Decisiones

why-isolation-fails = { $cause ->
    [deadlock] { $node } resuelve un deadlock haciendo fallar a la sesión { $session } con el error { $code }.
    [timeout] La sesión { $session } ha esperado demasiado un lock, y recibe el error { $code }.
    [conflict] La sesión { $session } recibe el error { $code }, porque la fila ha cambiado desde su snapshot.
    [dependencies] La sesión { $session } recibe el error { $code }, porque su transacción quizá no admita un orden en serie.
    [aborted] La sesión { $session } recibe el error { $code }, porque su transacción ya ha fallado.
   *[connection] La sesión { $session } recibe el error { $code }, porque su conexión se cerró.
 }
    .rule = { $cause ->
        [deadlock] En un ciclo de esperas, ninguna transacción avanza hasta que se revierte una. La aplicación tiene que reintentarla.
        [timeout] MySQL solo deshace la sentencia. La transacción sigue abierta y conserva sus locks.
        [conflict] Gana la primera actualización, para que no se pierda ninguna. La aplicación tiene que reintentar toda la transacción.
        [dependencies] PostgreSQL aborta si dos dependencias de lectura y escritura seguidas podrían formar un ciclo. Un reintento puede funcionar.
        [aborted] Tras un error, PostgreSQL rechaza toda sentencia hasta que termina la transacción.
       *[connection] Una transacción termina con su conexión, así que la sesión tiene que reconectarse y empezar de nuevo.
    }
why-isolation-disconnects =
    .rule = Una transacción no puede sobrevivir a su conexión. El rollback deshace sus escrituras y libera sus locks.
why-isolation-recovers =
    .rule = La base de datos solo conserva lo que hay en su disco, sin transacciones abiertas ni locks. No hay ninguna réplica.

tradeoff-isolation-level =
    .read_committed = Las lecturas necesitan versiones antiguas de las filas, y son posibles las actualizaciones perdidas y otras anomalías.
    .repeatable_read = Más transacciones fallan o esperan, y la aplicación tiene que reintentar las que fallan.
    .serializable = Las transacciones pueden fallar o esperar aunque solo lean, y la aplicación tiene que reintentarlas.
tradeoff-isolation-lock-wait-timeout =
    .lower = Una sentencia también falla detrás de una transacción que solo es lenta.
    .higher = Una sentencia espera hasta { $value } detrás de una transacción atascada.
tradeoff-isolation-deadlock-timeout =
    .lower = Más esperas normales pagan una comprobación de deadlock.
    .higher = Un deadlock mantiene sus bloqueos durante { $value } antes de ser detectado.
tradeoff-isolation-keepalive =
    .lower = Basta un corte de red más breve para revertir una transacción.
    .higher = La transacción de una sesión caída mantiene sus bloqueos durante { $value }.

why-isolation-running = Ninguna sesión está bloqueada
why-isolation-blocked = { $count ->
    [one] 1 sesión espera un lock
   *[other] { $count } sesiones esperan locks
 }
why-isolation-absent = No todas las sesiones pueden ejecutar sentencias
why-isolation-stalled = Ninguna sentencia recibe respuesta
