isolation = Niveles de aislamiento
    .purpose = Separa transacciones concurrentes
    .summary = Varias sesiones SQL ejecutan transacciones concurrentes en una base de datos PostgreSQL o MySQL. El nivel de aislamiento decide qué ven, cuándo esperan y cuándo fallan.
isolation-param-product = Base de datos
    .help = PostgreSQL y MySQL dan los mismos nombres a sus niveles de aislamiento, pero los implementan de forma distinta.
    .postgresql = PostgreSQL
    .mysql = MySQL (InnoDB)
isolation-param-level = Nivel de aislamiento
    .help = El nivel de toda transacción que no elige el suyo. El predeterminado es Read Committed en PostgreSQL y Repeatable Read en MySQL.
    .default = Predeterminado
    .read_uncommitted = Read Uncommitted
    .read_committed = Read Committed
    .repeatable_read = Repeatable Read
    .serializable = Serializable
isolation-param-sessions = Sesiones
    .help = El número de conexiones a la base de datos. Las sesiones A, B y C son los nodos s1, s2 y s3.
isolation-param-meaning = Significado de los valores
    .help = Rotula las filas y los contadores de la imagen, sin cambiar la ejecución. Para los médicos, true o 1 significa de guardia.
    .numbers = Solo números
    .balances = Saldos de cuentas
    .on_call = Médicos de guardia
isolation-param-deadlock-timeout = Timeout de deadlock
    .help = En PostgreSQL, una sentencia busca un deadlock tras esperar este tiempo (deadlock_timeout). MySQL lo busca de inmediato.
isolation-param-lock-wait-timeout = Timeout de espera de locks
    .help = En MySQL, una sentencia falla tras esperar un lock este tiempo (innodb_lock_wait_timeout). PostgreSQL espera indefinidamente.
isolation-param-keepalive = Timeout de conexión
    .help = Si un mensaje queda atascado o una máquina está sin corriente durante este tiempo, la conexión se cierra y su transacción se revierte.
isolation-param-broken =
    .help = Introduce un bug que deja pasar una anomalía en un nivel que debería impedirla.
    .no_first_updater_check = PostgreSQL ignora las actualizaciones concurrentes
    .row_only_siread_locks = PostgreSQL solo vigila las filas existentes
    .no_gap_locks = MySQL no bloquea los huecos
isolation-warning-bug = Este bug pertenece a la otra base de datos, así que no tiene efecto.
isolation-warning-uncommitted = PostgreSQL ejecuta Read Uncommitted como Read Committed. Elige MySQL para ver lecturas sucias.
isolation-warning-overrides = Los ajustes de nodos individuales no tienen efecto aquí. Para dar a una transacción su propio nivel, iníciala con BEGIN ISOLATION LEVEL.
isolation-series-blocked-sessions = Sesiones bloqueadas
isolation-series-commits = Commits
isolation-series-rollbacks = Rollbacks
isolation-series-deadlocks = Deadlocks
isolation-series-serialization-failures = Fallos de serialización
isolation-series-anomalies = Anomalías
isolation-action-sql = Ejecutar una sentencia
isolation-action-set-rows = Definir las filas de la tabla
isolation-action-setup = Crear y llenar las tablas
    .entry = Definir las filas de la tabla como «{ $rows }»
isolation-statement = Sentencia SQL
isolation-rows = Filas, como (id, value)
isolation-setup = Preparación, en SQL
members-isolation = Hay un solo servidor de base de datos. El número de sesiones es un ajuste.

# Guarantees, and the anomalies that violate them.
condition-no-weaker-isolation = ninguna transacción elige un nivel de aislamiento más débil
isolation-promise-no-dirty-read = En una lectura sucia, una transacción ve un cambio ajeno sin confirmar. Todos los niveles lo impiden, salvo Read Uncommitted de MySQL.
outcome-no-dirty-read = Sin lecturas sucias
    .not = Hay una lectura sucia
invariant-no-dirty-read = sin lecturas sucias
isolation-dirty-read = { isolation-dirty-read.headline }: { isolation-dirty-read.detail }
    .headline = Lectura sucia ({ $phenomenon })
    .detail = { $second } vio el cambio de { $first } en { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        } sin que { $first } lo hubiera confirmado
isolation-promise-no-lost-update = En una actualización perdida, una transacción lee una fila y luego sobrescribe un cambio que nunca vio. Serializable lo impide, y en PostgreSQL también Repeatable Read.
outcome-no-lost-update = Sin actualizaciones perdidas
    .not = Se pierde una actualización
invariant-no-lost-update = sin actualizaciones perdidas
isolation-lost-update = { isolation-lost-update.headline }: { isolation-lost-update.detail }
    .headline = Actualización perdida ({ $phenomenon })
    .detail = { $first } leyó { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        } y luego sobrescribió el valor más reciente de { $second }, lo que cierra el ciclo { $cycle }
isolation-promise-no-non-repeatable-read = En una lectura no repetible, una transacción lee una fila dos veces y obtiene valores distintos. Repeatable Read y Serializable lo impiden.
outcome-no-non-repeatable-read = Sin lecturas no repetibles
    .not = Hay una lectura no repetible
invariant-no-non-repeatable-read = sin lecturas no repetibles
isolation-non-repeatable-read = { isolation-non-repeatable-read.headline }: { isolation-non-repeatable-read.detail }
    .headline = Lectura no repetible ({ $phenomenon })
    .detail = { $first } leyó { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        } antes y después de que { $second } la cambiara, lo que cierra el ciclo { $cycle }
isolation-promise-no-phantom = Un fantasma es una fila que entra o sale del resultado de una consulta durante una transacción. Serializable lo impide, y en PostgreSQL también Repeatable Read.
outcome-no-phantom = Sin fantasmas
    .not = Hay un fantasma
invariant-no-phantom = sin fantasmas
isolation-phantom = { isolation-phantom.headline }: { isolation-phantom.detail }
    .headline = Fantasma ({ $phenomenon })
    .detail = { $second } hizo aparecer o desaparecer { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        } entre dos sentencias de { $first }, lo que cierra el ciclo { $cycle }
isolation-promise-no-read-skew = En el read skew, una transacción usa datos de antes y de después de otra. Serializable lo impide, y en PostgreSQL también Repeatable Read.
outcome-no-read-skew = Sin read skew
    .not = Hay read skew
invariant-no-read-skew = sin read skew
isolation-read-skew = { isolation-read-skew.headline }: { isolation-read-skew.detail }
    .headline = Read skew ({ $phenomenon })
    .detail = { $first } no vio el cambio de { $second } en { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        }, pero también usó datos posteriores a ese cambio, lo que cierra el ciclo { $cycle }
isolation-promise-no-write-skew = En el write skew, transacciones concurrentes escriben filas distintas, y cada una cambia lo que otra ha leído. Solo Serializable lo impide.
outcome-no-write-skew = Sin write skew
    .not = Hay write skew
invariant-no-write-skew = sin write skew
isolation-write-skew = { isolation-write-skew.headline }: { isolation-write-skew.detail }
    .headline = Write skew ({ $phenomenon })
    .detail = { $first } escribió sin ver el cambio de { $second } en { $form ->
        [example] la fila { $row }
        [key] la fila de { $table } donde { $condition }
       *[number] la fila { $row } de { $table }
        }, lo que cierra el ciclo { $cycle }
isolation-promise-no-read-only-anomaly = En una anomalía de solo lectura, los escritores tienen un orden serial, pero un lector ve un estado que lo contradice. Solo Serializable lo impide.
outcome-no-read-only-anomaly = Sin anomalías de solo lectura
    .not = Hay una anomalía de solo lectura
invariant-no-read-only-anomaly = sin anomalías de solo lectura
isolation-read-only-anomaly = { isolation-read-only-anomaly.headline }: { isolation-read-only-anomaly.detail }
    .headline = Anomalía de solo lectura ({ $phenomenon })
    .detail = una transacción de solo lectura vio un estado que no encaja con ningún orden de los escritores, lo que cierra el ciclo { $cycle }
invariant-no-dirty-write = sin escrituras sucias
isolation-dirty-write = Dos transacciones abiertas han escrito { $form ->
    [example] la fila { $row }
    [key] la fila de { $table } donde { $condition }
   *[number] la fila { $row } de { $table }
    }
invariant-clean-rollback = un rollback no deja rastro
isolation-unclean-rollback = Una tabla contiene un cambio que nunca se confirmó

# The inspector and the event log.
role-isolation-database = Servidor de base de datos
role-isolation-active = Ejecuta una sentencia
role-isolation-idle = Sin transacción
role-isolation-in-transaction = Inactiva en transacción
isolation-open-transactions = transacciones abiertas
isolation-locks = locks
isolation-committed-rows = filas confirmadas
isolation-finished = sentencias terminadas
isolation-queued = sentencias en cola
isolation-last-read = último valor leído
isolation-interval-transaction = transacción
isolation-interval-statement = { $keyword }
isolation-sends = envía { $statement }
isolation-blocks = hace que la sesión { $session } espere un lock de la sesión { $blocker }
isolation-fails = responde a la sesión { $session } con el error { $code }
isolation-disconnects = revierte la transacción de la sesión { $session } porque se perdió su conexión
isolation-recovers = se reinicia con { $count ->
    [one] { $count } fila confirmada
   *[other] { $count } filas confirmadas
    } de su disco

# The results of statements.
isolation-result-queued = en cola
isolation-result-sent = enviada
isolation-result-unanswered = conexión perdida, resultado desconocido
isolation-result-committed = confirmada
isolation-result-rolled-back = revertida
isolation-result-no-transaction = no hay transacción abierta
isolation-result-no-rows = no devuelve filas
isolation-result-rows = devuelve { $rows }
isolation-result-many-rows = devuelve { $count } filas, empezando por { $rows }
isolation-result-upserted = filas insertadas: { $count }, encontradas: { $matched }, cambiadas: { $changed }
isolation-result-created = ahora la tabla existe
isolation-result-dropped = la tabla ya no existe
isolation-result-truncated = la tabla ha quedado vacía
isolation-result-autocommit-on = autocommit está activado
isolation-result-autocommit-off = autocommit está desactivado
isolation-result-no-effect = no tiene efecto fuera de una transacción
isolation-result-later-level = solo se aplica a las transacciones posteriores
isolation-result-inserted = { $count ->
    [one] 1 fila insertada
   *[other] { $count } filas insertadas
    }
isolation-result-updated = { $count ->
    [one] 1 fila actualizada
   *[other] { $count } filas actualizadas
    }
isolation-result-deleted = { $count ->
    [one] 1 fila eliminada
   *[other] { $count } filas eliminadas
    }
isolation-result-matched = filas encontradas: { $count }, cambiadas: { $changed }
isolation-waits = { $form ->
    [example] { $session } espera el lock de { $blocker } en la fila { $row }
    [example_gap] { $session } espera el lock de hueco de { $blocker }
    [duplicate] { $session } espera a { $blocker }, porque la fila { $row } de { $table } tiene la misma clave única
    [gap] { $session } espera el lock de hueco de { $blocker } en { $table }
    [unique_gap] { $session } espera el lock de hueco de { $blocker } en un índice único de { $table }
    [unique] { $session } espera el lock de { $blocker } en la clave única { $equations }
    [index_gap] { $session } espera el lock de hueco de { $blocker } en un índice de { $table }
    [index] { $session } espera el lock de { $blocker } en la entrada { $equations } de un índice de { $table }
    [foreign_key] { $session } espera, por una clave foránea, el lock de { $blocker } en la fila de { $table } donde { $condition }
   *[other] { $session } espera el lock de { $blocker } en la fila { $row } de { $table }
    }
isolation-error-duplicate = Error { $code }: el id { $row } ya existe
isolation-error-concurrent-update = Error { $code }: una transacción concurrente actualizó la fila
isolation-error-concurrent-delete = Error { $code }: una transacción concurrente eliminó la fila
isolation-error-dependencies = Error { $code }: fallo de serialización
isolation-error-deadlock = Error { $code }: deadlock
isolation-error-timeout = Error { $code }: se agotó la espera de un lock
isolation-error-aborted = Error { $code }: la transacción ha fallado, así que ejecuta ROLLBACK
isolation-error-in-progress = Error { $code }: ya es tarde para cambiar el nivel de esta transacción
isolation-error-range = Error { $code }: número fuera de rango
isolation-error-division = Error { $code }: división por cero
isolation-error-connection = no se ejecutó porque se perdió la conexión
isolation-error-unique = Error { $code }: ya existe una fila con { $equations }
isolation-error-null = Error { $code }: la columna { $name } no puede ser NULL
isolation-error-no-default = Error { $code }: la columna { $name } necesita un valor, porque no tiene uno predeterminado
isolation-error-too-long = Error { $code }: el texto es demasiado largo para la columna { $name }
isolation-error-check = Error { $code }: la fila infringe una restricción CHECK de { $name }
isolation-error-index-exists = Error { $code }: el nombre { $name } ya está en uso, así que el índice necesita otro
isolation-error-key-type = Error { $code }: el tipo de la columna { $name } de la clave foránea es incompatible con el de la columna a la que hace referencia
isolation-error-table-exists = Error { $code }: la tabla { $name } ya existe
isolation-error-no-table = Error { $code }: la tabla { $name } no existe
isolation-error-nowait = Error { $code }: una fila está bloqueada, y NOWAIT prohíbe esperar
isolation-error-locked-aggregate = Error { $code }: una consulta con un agregado como count(*) no puede bloquear filas
isolation-error-affected-twice = Error { $code }: ON CONFLICT DO UPDATE cambiaría dos veces la misma fila
isolation-error-missing-parent = Error { $code }: se viola la clave foránea, porque { $name } no tiene ninguna fila con { $equations }
isolation-error-remaining-child = Error { $code }: se viola la clave foránea, porque { $name } aún tiene una fila con { $equations }
isolation-error-referenced = Error { $code }: { $name } tiene una clave foránea que hace referencia a esta tabla
isolation-error-cascade-depth = Error { $code }: las claves foráneas se propagan en cascada por demasiados niveles
isolation-error-ambiguous = Error { $code }: la columna { $name } es ambigua, porque le falta delante el nombre de la tabla o «excluded»

# Texts on the board.
scene-isolation-statements = Sentencias
scene-isolation-no-statements = Aún no se ha ejecutado ninguna sentencia.
scene-isolation-now = ahora
scene-isolation-session = Sesión { $session }
scene-isolation-transaction = transacción { $id }
scene-isolation-mixed-levels = Varios niveles
scene-isolation-idle = sin transacción
scene-isolation-waits-for = espera a { $blocker }
scene-isolation-failed = fallida, necesita ROLLBACK
scene-isolation-doomed = va a fallar
scene-isolation-snapshot = toma un snapshot
scene-isolation-waited = tras la línea { $step }
scene-isolation-waited-for-rollback = tras el rollback de { $session }
scene-isolation-ended-after = terminó tras la línea { $step }
scene-isolation-skipped = no se ejecutó porque la sesión estaba caída o en pausa
scene-isolation-versions = Versiones de filas en t
scene-isolation-xmin-xmax = xmin escribió la versión y xmax la sustituyó
scene-isolation-versions-in = Versiones de filas en { $table }
scene-isolation-all-versions = Versiones de filas
scene-isolation-no-tables = no hay tablas
scene-isolation-no-rows = Tabla vacía
scene-isolation-columns = { $count ->
    [one] con la columna { $columns }
   *[other] con las columnas { $columns }
    }
scene-isolation-new-rows = Final de la tabla
scene-isolation-all-keys = Todo el índice
scene-isolation-unique-index = índice único
scene-isolation-index = índice
scene-isolation-row = Fila { $id }
scene-isolation-deleted = eliminada
scene-isolation-xmin-uncommitted = xmin { $xmin }, sin confirmar
scene-isolation-uncommitted-by = de { $session }, sin confirmar
scene-isolation-committed-by = de { $session }, confirmada
scene-isolation-sees = Visible para { $session }
scene-isolation-only-sees = Visible solo para { $session }
scene-isolation-snapshot-sees = En el snapshot de { $session }
scene-isolation-both-see = Visible para { $session } y { $other }
scene-isolation-all-see = Visible para todas
scene-isolation-table = Toda la tabla
scene-isolation-page = Página de tabla
scene-isolation-index-page = Página de índice
scene-isolation-lock-exclusive = lock de { $sessions }
scene-isolation-lock-shared = { $sessions }: lock de lectura
scene-isolation-lock-key-shared = { $sessions }: lock de lectura de clave
scene-isolation-lock-siread = leída por { $sessions } (SIREAD)
scene-isolation-lock-gap = { $sessions }: lock de hueco
scene-isolation-lock-waits = { $session } espera
scene-isolation-dependencies = Dependencias
scene-isolation-comes-first = una flecha significa «debe ir antes»
scene-isolation-write-write = { $form ->
    [example] { $first } escribió la fila { $row }, que { $second } sobrescribió
   *[other] { $first } escribió la fila { $row } de { $table }, que { $second } sobrescribió
    }
scene-isolation-write-read = { $form ->
    [example] { $first } escribió la fila { $row }, que { $second } leyó después
   *[other] { $first } escribió la fila { $row } de { $table }, que { $second } leyó después
    }
scene-isolation-read-write = { $form ->
    [example] { $first } leyó la fila { $row }, que { $second } sustituyó
   *[other] { $first } leyó la fila { $row } de { $table }, que { $second } sustituyó
    }
scene-isolation-predicate = { $form ->
    [example] { $first } no vio el cambio de { $second } en la fila { $row }
   *[other] { $first } no vio el cambio de { $second } en la fila { $row } de { $table }
    }
scene-isolation-no-dependencies = Ahora no hay conflictos entre transacciones.
scene-isolation-no-cycle = No hay ningún ciclo, así que existe un orden serial.
scene-isolation-prevented = Se revirtió { $session } para descartar un ciclo
scene-isolation-first-updater = { $session } falló porque gana quien actualiza primero
scene-isolation-waits = Quién espera a quién
scene-isolation-past-waits = Quién esperaba a quién
scene-isolation-past-wait = { $form ->
    [example] { $session } esperaba el lock de { $blocker } en la fila { $row }
    [example_gap] { $session } esperaba el lock de hueco de { $blocker }
    [gap] { $session } esperaba el lock de hueco de { $blocker } en { $table }
    [unique_gap] { $session } esperaba el lock de hueco de { $blocker } en un índice único de { $table }
    [unique] { $session } esperaba el lock de { $blocker } en la clave única { $equations }
    [index_gap] { $session } esperaba el lock de hueco de { $blocker } en un índice de { $table }
    [index] { $session } esperaba el lock de { $blocker } en la entrada { $equations } de un índice de { $table }
    [foreign_key] { $session } esperaba, por una clave foránea, el lock de { $blocker } en la fila de { $table } donde { $condition }
   *[other] { $session } esperaba el lock de { $blocker } en la fila { $row } de { $table }
    }
scene-isolation-lock-lasts = Un lock dura hasta el final de su transacción.
scene-isolation-deadlock = Deadlock: las esperas forman un ciclo
scene-isolation-victim = Deadlock: se revirtió { $session }
scene-isolation-legend-committed = Versión confirmada
scene-isolation-legend-uncommitted = Versión sin confirmar
scene-isolation-sum-seen = Suma que ve { $session }
scene-isolation-sum-committed = Suma confirmada
scene-isolation-count-seen = Recuento que ve { $session }
scene-isolation-count-committed = Recuento confirmado
scene-isolation-accounts = Cuentas en la tabla t
scene-isolation-balance-seen = Saldo que ve { $session }
scene-isolation-balance-committed = Saldo confirmado
scene-isolation-doctors = Médicos en la tabla t
scene-isolation-on-call = de guardia
scene-isolation-off-call = libre
scene-isolation-on-call-rule = Regla: debe quedar un médico de guardia
scene-isolation-on-call-seen = De guardia según { $session }
scene-isolation-on-call-committed = Realmente de guardia
scene-isolation-if-both-commit = Si ambas confirman
scene-isolation-blocked = Sesiones bloqueadas
scene-isolation-rollbacks = Rollbacks
scene-isolation-anomalies = Anomalías
scene-isolation-anomaly = { $kind ->
    [dirty_read] Lectura sucia ({ $phenomenon })
    [lost_update] Actualización perdida ({ $phenomenon }), sin orden serial posible
    [non_repeatable_read] Lectura no repetible ({ $phenomenon }), sin orden serial posible
    [phantom] Fantasma ({ $phenomenon }), sin orden serial posible
    [read_skew] Read skew ({ $phenomenon }), sin orden serial posible
    [write_skew] Write skew ({ $phenomenon }), sin orden serial posible
   *[read_only_anomaly] Anomalía de solo lectura ({ $phenomenon }), sin orden serial posible
    }
scene-isolation-looming = { $kind ->
    [lost_update] Actualización perdida
    [non_repeatable_read] Lectura no repetible
    [phantom] Fantasma
    [read_skew] Read skew
    [write_skew] Write skew
   *[read_only_anomaly] Anomalía de solo lectura
    } ({ $phenomenon }), salvo que haya un rollback

isolation-syntax-empty = La sentencia está vacía.
isolation-syntax-several = Una acción solo admite una sentencia. Usa una acción para cada sentencia.
isolation-syntax-incomplete = La sentencia termina demasiado pronto. Revisa sus paréntesis y comillas.
isolation-syntax-near = En «{ $text }» hay un error de sintaxis o SQL que la base de datos simulada no conoce.
isolation-syntax-typographic = El carácter { $text } procede de un procesador de textos o de una diapositiva. Sustitúyelo por uno simple, como ' o -.
isolation-syntax-unsupported = La base de datos simulada no admite «{ $text }».
isolation-syntax-table = No existe la tabla «{ $text }».
isolation-syntax-column = No existe la columna «{ $text }».
isolation-syntax-range = Un número es demasiado grande para su tipo.
isolation-syntax-complex = La sentencia es demasiado larga o tiene demasiados niveles. Admite 600 palabras, valores y símbolos, así que divide un INSERT largo en varios.
isolation-syntax-duplicate = Dos filas tienen el id { $row }.
isolation-syntax-full = Una tabla admite como máximo { $max } filas.
isolation-syntax-rows = Escribe cada fila como (id, value), por ejemplo (1, 100), (2, 100).
isolation-syntax-other-tables = { $count ->
    [one] No existe la tabla «{ $text }». La única tabla es { $names }.
   *[other] No existe la tabla «{ $text }». Las tablas son { $names }.
 }
isolation-syntax-other-columns = { $count ->
    [one] No existe la columna «{ $text }». La única columna de la tabla es { $names }.
   *[other] No existe la columna «{ $text }». La tabla tiene las columnas { $names }.
 }
isolation-syntax-type = No se admite el tipo «{ $text }». Usa un entero, un decimal, texto, un booleano o una fecha.
isolation-syntax-repeated = La columna «{ $text }» aparece dos veces.
isolation-syntax-no-constraint = ON CONFLICT necesita una clave primaria o una restricción UNIQUE sobre «{ $text }».
isolation-syntax-generated = La columna «{ $text }» es GENERATED ALWAYS, así que una sentencia no puede asignarle un valor.
isolation-syntax-key = No se admite cambiar «{ $text }», porque forma parte de la clave que identifica la fila.
isolation-syntax-mismatch = «{ $text }» no tiene el tipo { $type }, que es el que se necesita ahí.
isolation-syntax-values = { $count ->
    [one] Cada fila necesita 1 valor, pero una tiene { $values }.
   *[other] Cada fila necesita { $count } valores, pero una tiene { $values }.
 }
isolation-syntax-tables = La base de datos simulada admite como máximo { $max } tablas.
isolation-syntax-wide = Una tabla puede tener como máximo { $max } columnas y un total de { $indexes } índices, restricciones UNIQUE y claves foráneas.
isolation-syntax-referenced-key = Una clave foránea debe hacer referencia a todas las columnas de la clave primaria o de una restricción UNIQUE de «{ $text }».
isolation-syntax-collations = No se admite una clave foránea entre columnas con intercalaciones distintas.
isolation-syntax-nearest-collation = La intercalación { $text } no se simula, así que se usa la más parecida. Un servidor real puede comparar y ordenar algunas letras de otra forma.
isolation-syntax-tolerated-name = Un servidor real rechaza «{ $statement }» en la preparación, porque el nombre del índice ya está en uso. Aquí la preparación ignora los nombres de sus índices.
isolation-syntax-tolerated-upsert = PostgreSQL rechaza «{ $statement }» en la preparación, porque lee una columna sin indicar la tabla. Aquí lee la fila existente.
isolation-syntax-tolerated-types = Un servidor real rechaza «{ $statement }» en la preparación, porque las columnas de una clave foránea tienen tipos incompatibles. Aquí la clave compara sus valores de todos modos.
isolation-syntax-tolerated-rows = Con las intercalaciones declaradas, «{ $statement }» viola una restricción en la preparación, así que sus tablas usan la intercalación predeterminada.
isolation-syntax-schema-change = No se admite crear, modificar ni eliminar una tabla o un índice durante una transacción, porque los locks de tabla no se simulan.
isolation-syntax-index-merge = No se admite esta condición, porque MySQL podría bloquear sus filas a través de varios índices a la vez.
isolation-syntax-setting = Un ajuste aquí no llegaría a las sesiones. Ejecútalo en cada sesión.
isolation-syntax-setup = La preparación falla en «{ $statement }». { $sentence }
isolation-syntax-own-level = Una sentencia de este script indica su propio nivel de aislamiento, que prevalece sobre el ajuste allí donde tiene efecto.
isolation-paste-line = No se puede ejecutar «{ $statement }», en la línea { $line }. { $sentence }
isolation-paste-lines = El texto tiene más de { $max } líneas. Pega solo la preparación y las sentencias de las sesiones.
isolation-paste-stray = No se pudo asignar la línea { $line } a la columna de una sesión. Da a cada sesión una columna con un encabezado como «T1», o escribe las sentencias en orden, con comentarios como «-- T1» y «-- T2».
isolation-paste-columns = Las columnas de las sesiones se leen fila por fila, de izquierda a derecha.
isolation-paste-sessions = La línea { $line } se ejecuta en una cuarta sesión, pero la base de datos simulada admite tres como máximo.
isolation-paste-product = El script está escrito para { $product }.
isolation-paste-default-level = El script está escrito para { $product }, cuyo nivel predeterminado es { $product ->
    [MySQL] Repeatable Read
   *[other] Read Committed
 }.
isolation-paste-default-levels = Ninguna sentencia indica un nivel de aislamiento. El predeterminado es Read Committed en PostgreSQL y Repeatable Read en MySQL.
isolation-paste-other-code = { $count ->
    [one] Se omitió el bloque de código de la línea { $lines }, porque no es SQL.
   *[other] Se omitieron los bloques de código de las líneas { $lines }, porque no son SQL.
 }
isolation-paste-one-session = Todas las sentencias se ejecutan en una sola sesión. Para usar otra, añade un comentario como «-- T2».
isolation-paste-blocks = Las sesiones se ejecutan una tras otra, tal como están escritas. Usa «Intenta romperlo» para explorar sus intercalaciones.
isolation-paste-indented = Los indicadores con sangría se leen como otra sesión.
isolation-paste-sleeps = Mientras una sesión duerme, las demás se ejecutan. La pausa en sí no consume tiempo simulado.
isolation-paste-guessed = { $count ->
    [one] El texto no deja claro qué sesión ejecuta la sentencia { $numbers } (línea { $lines } del texto). Compruébala.
   *[other] El texto no deja claro qué sesiones ejecutan las sentencias { $numbers } (líneas { $lines } del texto). Compruébalas.
 }
isolation-paste-commented = { $count ->
    [one] La sentencia de la línea { $lines } está comentada, así que no se ejecuta.
   *[other] Las sentencias de las líneas { $lines } están comentadas, así que no se ejecutan.
 }
isolation-paste-shared = { $count ->
    [one] El ajuste de la línea { $lines } precede a la primera sesión, así que lo ejecutan todas.
   *[other] Los ajustes de las líneas { $lines } preceden a la primera sesión, así que los ejecutan todas.
 }
isolation-paste-doubtful = { $count ->
    [one] «{ $text }», en la línea { $lines }, parece SQL, pero no se pudo leer como una sentencia, así que no se ejecuta.
   *[other] Las líneas { $lines }, como «{ $text }», parecen SQL, pero no se pudieron leer como sentencias, así que no se ejecutan.
 }
isolation-paste-skipped = { $count ->
    [one] Se omitió una sentencia de la línea { $lines }, porque no afecta a las transacciones.
   *[other] Se omitieron sentencias de las líneas { $lines }, porque no afectan a las transacciones.
 }
