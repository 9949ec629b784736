script-too-long = Esto supera el límite de { $max } caracteres.
script-too-many = La consola admite como máximo { $max } sentencias. Elimina algunas.
script-refused = No se ejecutó nada, porque la sentencia { $number } tiene un problema. { $reason }
script-session = Sesión { $session }
script-placeholder = Escribe una sentencia
script-placeholder-blocked = La siguiente sentencia esperará
script-run = Ejecutar
script-run-in = Ejecutar en la sesión { $session }
script-in-transaction = En una transacción
script-blocked = { $count ->
    [0] Bloqueada
    [one] Bloqueada, 1 en cola
   *[other] Bloqueada, { $count } en cola
 }
script-examples = Ejemplos
script-edit = Editar script
script-clear = Vaciar script
script-cleared = Se ha vaciado el script.
script-cleared-as-new = Se ha vaciado el script. El anterior sigue en «Tu trabajo».
script-session-down = La sesión { $session } está caída o en pausa. Haz clic en su nombre en la imagen para recuperarla.
script-session-removed = Se ha eliminado la sesión junto con sus sentencias.
script-goal-unmet = Tus sentencias aún no han alcanzado el objetivo. Ejecuta otra o reinicia el paso.
script-setup = Preparación
script-setup-hint = Escribe sentencias CREATE TABLE e INSERT, o solo las filas de la tabla t (id, value), como (1, 100), (2, 100).
script-setup-too-long = La preparación supera el límite de { $max } caracteres.
script-text-too-long = El texto supera el límite de { $max } KB. Pega solo la preparación y las sentencias de las sesiones.
script-refused-statement = No se puede ejecutar «{ $statement }». { $reason }
script-not-whole = El archivo no es un script. Crea en él las tablas y marca las sesiones con comentarios como «-- T1» y «-- T2».
script-paste = Pegar script
script-paste-field = Script
script-paste-hint = Marca las sesiones con comentarios como «-- T1» o «-- Sesión B», e incluye las sentencias CREATE TABLE e INSERT. Los prompts y la salida se omiten. El texto sustituye al script actual.
script-paste-empty = El texto no contiene sentencias.
script-paste-plain = Todas las sentencias se ejecutan en la sesión { $session }, porque el texto no marca dos sesiones.
script-paste-lesson = Un script pegado no puede sustituir al de una lección. Escribe cada sentencia en su sesión.
script-replaced = El script pegado ha sustituido al anterior.
script-pasted-as-new = El texto pegado es un script nuevo. El anterior sigue en «Tu trabajo».
script-statements = Sentencias, en el orden en que se envían
script-statement = Sentencia { $number }
script-session-of = Sesión de la sentencia { $number }
script-up = Subir la sentencia { $number }
script-down = Bajar la sentencia { $number }
script-remove = Quitar la sentencia { $number }
script-add = Añadir una sentencia
script-apply = Ejecutar el script
script-step = cambio en el script
