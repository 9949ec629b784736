role-client = Cliente
client-timeout = la operación { $number } agotó su timeout esperando a { $server }
client-refused = la operación { $number } falló porque se rechazó o se perdió una conexión con { $server } o con un servidor detrás de él
client-overload = { $server } rechazó la operación { $number } porque su cola estaba llena
client-unavailable = { $server } no pudo atender la operación { $number }
client-error = { $server } respondió con un error a la operación { $number }
client-crash = el cliente se cayó durante la operación { $number }
client-in-flight = en camino
client-answered = respondidas
client-failed = fallidas
client-unknown = resultado desconocido
client-session = versión vista

scene-client-idle = inactivo
scene-client-read = leyó { $key } = { $value }
scene-client-read-nothing = leyó { $key }: vacío
scene-client-wrote = escribió { $key } = { $value }
scene-client-mismatch = CAS rechazado
scene-client-deleted = borró { $key }
scene-client-locked = obtuvo el lock
scene-client-unlocked = liberó el lock
scene-client-declined = sin transferir
scene-client-committed = confirmado
scene-client-answered = recibió respuesta
scene-client-reading = leyendo { $key }
scene-client-writing = escribe { $key } = { $value }
scene-client-locking = espera el lock
scene-client-waiting = espera respuesta
scene-client-timeout =
    { $action ->
        [read] timeout al leer
        [write] timeout al escribir
       *[request] timeout
    }
scene-client-rejected =
    { $action ->
        [read] lectura rechazada
        [write] escritura rechazada
       *[request] petición rechazada
    }
scene-client-failed =
    { $action ->
        [read] falló la lectura
        [write] falló la escritura
       *[request] falló la petición
    }
scene-client-read-key = leyó { $key }
scene-client-wrote-key = escribió { $key }
scene-client-writing-key = escribe { $key }
