# In a layer, $caller gets $incoming calls and makes $attempts attempts for each, so $count calls reach $service.
# $retries is at least 1, and $total is at least 2.

practice-retry-load-title = ¿Cuántas llamadas llegan a cada servicio?
practice-retry-load-task = El cliente envía una petición, y { $failing } responde a cada llamada con un error. Cada componente reintenta una llamada fallida hasta su límite y después también falla. Cuenta las llamadas que llegan a cada servicio.
practice-retry-load-task-fallback = El cliente envía una petición, y { $failing } responde a cada llamada con un error. Cada componente reintenta una llamada fallida hasta su límite y después también falla. La excepción es { $fallback }, que entonces devuelve una respuesta de fallback, y esta cuenta como éxito. Cuenta las llamadas que llegan a cada servicio.
practice-retry-load-assumption = Cada límite se aplica por llamada recibida. No hay timeouts, presupuestos de reintentos ni circuit breakers.
practice-retry-load-calls-to = Llamadas a { $service }

## The picture and the table

practice-retry-load-one-request = envía 1 petición
practice-retry-load-always-fails = siempre falla
practice-retry-load-has-fallback = con fallback
practice-retry-load-up-to = { $retries ->
    [one] hasta 1 reintento
   *[other] hasta { $retries } reintentos
}
practice-retry-load-factor = { $retries ->
    [one] 1 reintento: × { $attempts }
   *[other] { $retries } reintentos: × { $attempts }
}
practice-retry-load-unused = { $retries ->
    [one] 1 reintento, sin usar
   *[other] { $retries } reintentos, sin usar
}
practice-retry-load-first-attempt = Primer intento
practice-retry-load-retry = Reintento
practice-retry-load-chain = Cadena de llamadas
practice-retry-load-caller = Origen
practice-retry-load-service = Servicio llamado
practice-retry-load-limit = Límite de reintentos
practice-retry-load-afterward = Si fallan todos los intentos
practice-retry-load-fails = Falla
practice-retry-load-returns-fallback = Devuelve una respuesta de fallback

## The explanation

practice-retry-load-headline = Una petición provoca { $total } llamadas a { $failing }.
practice-retry-load-reason = Por cada llamada que recibe, un componente hace un primer intento y todos sus reintentos. Los intentos se multiplican a lo largo de la cadena, así que { $failing } recibe { $factors } = { $total } llamadas.
practice-retry-load-reason-fallback = La respuesta de fallback de { $fallback } cuenta como éxito, así que no hay reintentos por encima de { $fallback }. A partir de ahí, cada componente hace un primer intento y todos sus reintentos, y { $failing } recibe { $factors } = { $total } llamadas.
practice-retry-load-rule = Multiplica las llamadas recibidas por los intentos que provoca cada una
practice-retry-load-check-success = El primer intento de { $caller } tiene éxito gracias al fallback, así que no hay reintentos.
practice-retry-load-check-one = Todos los intentos fallan, así que { $caller } hace el primer intento y { $retries } { $retries ->
    [one] reintento
   *[other] reintentos
}: 1 + { $retries } = { $count }.
practice-retry-load-check-many = Por cada una de sus { $incoming } llamadas, { $caller } hace 1 + { $retries } intentos: { $incoming } × { $attempts } = { $count }.
practice-retry-load-run-notes = El cliente está a punto de enviar su única petición. Reproduce la ejecución para seguir las llamadas hasta { $failing }.

## Mistakes

practice-retry-load-common-mistake = Error habitual: sumar los reintentos de las capas en vez de multiplicar sus intentos.
practice-retry-load-mistake-added = Has sumado las capas en vez de multiplicarlas, pero cada llamada a un servicio tiene sus propios reintentos.
practice-retry-load-mistake-fallback = Has contado reintentos por encima del fallback, pero allí nunca llega un error.
practice-retry-load-mistake-first-attempt = Has multiplicado los reintentos y has omitido cada primer intento.
practice-retry-load-mistake-one-call = Has contado los intentos de cada servicio solo para una de las llamadas que recibe.
