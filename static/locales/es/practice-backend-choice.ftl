# $first, $second and $third are the active requests at b1, b2 and b3 when $request arrives. $errors is 2, 3 or 4.

practice-backend-choice-title = ¿Adónde va cada petición?
practice-backend-choice-task = Eres un balanceador de carga que usa menos conexiones (least connections). Elige un backend para cada petición, de la A a la E. Cada backend responde a una petición nueva tras el tiempo indicado.
practice-backend-choice-task-broken = Eres un balanceador de carga que usa menos conexiones (least connections). Elige un backend para cada petición, de la A a la E. Cada backend responde a una petición nueva tras el tiempo indicado. { $broken } acaba de averiarse y responde a las peticiones nuevas con un error tras { $errortime } ms.
practice-backend-choice-assumption = Los backends tienen el mismo peso y atienden peticiones en paralelo. No hay health checks, reintentos ni latencia de red.
practice-backend-choice-request = Petición { $request }

## The picture and the tables

practice-backend-choice-name = Petición
practice-backend-choice-time = t (ms)
practice-backend-choice-milliseconds = { $time } ms
practice-backend-choice-broken = averiado
practice-backend-choice-legend-bar = Petición activa y cuándo termina
practice-backend-choice-legend-count = Total de activas
practice-backend-choice-backends = Backends
practice-backend-choice-backend = Backend
practice-backend-choice-response-time = Tiempo de respuesta a una petición nueva (ms)
practice-backend-choice-response = Respuesta
practice-backend-choice-success = Éxito
practice-backend-choice-error = Error
practice-backend-choice-ends = Cuándo terminan las peticiones ya activas (ms)
practice-backend-choice-new-requests = Peticiones nuevas
practice-backend-choice-arrival = Instante de llegada (ms)

## The explanation

practice-backend-choice-headline = Las peticiones van a { $backends } y { $last }.
practice-backend-choice-reason = Cuando llega la petición { $request }, a los { $time } ms, b1, b2 y b3 tienen { $first }, { $second } y { $third } peticiones activas. { $backend } es el que menos tiene, así que la recibe.
practice-backend-choice-reason-broken = Cuando llega la petición { $request }, a los { $time } ms, b1, b2 y b3 tienen { $first }, { $second } y { $third } peticiones activas. { $backend } es el que menos tiene, así que la recibe. Una petición fallida solo está activa { $errortime } ms, por lo que { $broken } atrae { $errors } de las 5 peticiones aunque esté averiado.
practice-backend-choice-rule = Cada petición va al backend con menos peticiones activas
practice-backend-choice-check = Peticiones activas a los { $time } ms
practice-backend-choice-check-text = b1 tiene { $first }, b2 tiene { $second } y b3 tiene { $third }.
practice-backend-choice-run-notes = El cliente está a punto de enviar la petición A, a los { $time } ms. Reproduce la ejecución o avanza evento a evento para ver qué backends elige lb1.

## Mistakes

practice-backend-choice-common-mistake = Error habitual: olvidar que una petición deja de contar en cuanto termina, aunque termine con un error.
practice-backend-choice-mistake-avoided = Has evitado el backend averiado, pero el algoritmo solo cuenta las peticiones activas e ignora los errores.
practice-backend-choice-mistake-errors = Has contado como activas peticiones que ya habían fallado.
practice-backend-choice-mistake-ended = Has contado como activas peticiones que ya habían terminado.
practice-backend-choice-mistake-round-robin = Has elegido los backends por turnos, como hace round robin.
