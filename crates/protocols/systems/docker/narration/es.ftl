why-docker-rule = { $policy ->
    [no] Un solo host ejecuta web y db, y el daemon no reinicia un contenedor que termina.
    [failure] Un solo host ejecuta web y db, y el daemon solo reinicia un contenedor tras un error.
   *[any] Un solo host ejecuta web y db, y el daemon reinicia un contenedor que termina por sí solo.
 }
    .rule = { $watchdog ->
        [on] Un watchdog aparte reinicia los contenedores no sanos, pero nada sustituye al host.
       *[off] El daemon solo reacciona cuando un proceso termina. Nada sustituye a un contenedor colgado ni a un host caído.
    }
why-docker-only-marks = Un health check fallido solo marca un contenedor como no sano.
    .rule = Las políticas de reinicio solo se aplican a un proceso que termina, así que un contenedor colgado sigue en marcha y recibiendo peticiones.

## The waits of the host and the daemon

why-docker-host-down = { $node } está caído, y no hay otro host que ejecute los contenedores.
    .rule = El daemon que aplica las políticas de reinicio está en el mismo host, así que no pasa nada hasta que este vuelve a arrancar.
why-docker-host-paused = { $node } está congelado, junto con su daemon y todos sus contenedores.
    .rule = Los health checks se ejecutan en el mismo host, así que nada lo detecta. No hay otro host que atienda las peticiones.
why-docker-host-cut-off = Ningún cliente alcanza a { $node }, y no hay otro host que atienda las peticiones.
    .rule = El daemon solo ve sus propios procesos y ejecuta los health checks en local, así que no nota nada.
why-docker-slow = { $node } va lento, y todas las peticiones tienen que pasar por él.
    .rule = Este proyecto tiene una copia de cada contenedor en un solo host, así que Docker no puede llevar la carga a otro sitio.
why-docker-disk = { $node } no puede guardar en disco el estado de los contenedores, pero eso no detiene ninguno.
    .rule = En este modelo, las peticiones no usan el disco. El daemon solo necesita el estado guardado tras un reinicio del host.
why-docker-daemon = El sitio espera a que arranque el daemon de Docker: { $elapsed } de { $limit }.
    .past = El sitio esperó a que arrancara el daemon de Docker.
    .rule = Solo el daemon arranca contenedores. Lee su estado guardado y aplica la política de reinicio de cada uno.
why-docker-live = Los contenedores siguen atendiendo mientras el daemon se reinicia: { $elapsed } de { $limit }.
    .past = Los contenedores siguieron atendiendo mientras el daemon se reiniciaba.
    .rule = Con live restore, el daemon deja los contenedores en marcha y se reconecta a ellos al arrancar.
why-docker-shutdown = El daemon detiene todos los contenedores antes de reiniciarse.
    .rule = Sin live restore, los contenedores no sobreviven al daemon, así que reiniciarlo deja el sitio fuera de servicio.

## The waits of containers

why-docker-db-starting = db está arrancando y aún no acepta conexiones: { $elapsed } de { $limit }.
    .past = db estaba arrancando y no aceptaba conexiones.
    .rule = web necesita a db en cada petición. El daemon no espera a db para reiniciar web, porque solo Compose conoce depends_on.
why-docker-web-starting = web está arrancando y rechaza las peticiones: { $elapsed } de { $limit }.
    .past = web estaba arrancando y rechazaba las peticiones.
    .rule = Solo hay una copia de web, así que el sitio se cae con cada reinicio.
why-docker-migrating = web espera a que termine la migración: { $elapsed } de { $limit }.
    .past = web esperó a que terminara la migración.
    .rule = Con service_completed_successfully, Compose solo arranca web cuando la migración ha terminado con el código 0.
why-docker-compose = Compose no arranca { $container } hasta que sus dependencias están listas.
    .rule = Con service_healthy, Compose espera a que db supere un health check, lo que puede ocurrir mucho después de su arranque.
why-docker-backoff = { $container } terminó con el código { $code }, y el daemon espera para reiniciarlo: { $elapsed } de { $limit }.
    .past = { $container } había terminado con el código { $code }, y el daemon esperó { $limit } para reiniciarlo.
    .rule = La espera se duplica con cada salida, de { $first } hasta { $max }. Se restablece cuando el contenedor lleva { $stable } en marcha.
why-docker-stopping = El daemon espera a que { $container } termine tras SIGTERM: { $elapsed } de { $limit }.
    .past = El daemon esperó a que { $container } terminara tras SIGTERM.
    .rule = Un proceso colgado ignora SIGTERM, así que el daemon envía SIGKILL cuando vence el timeout de parada.
why-docker-exited = { $container } sigue detenido, porque su política de reinicio no lo reinició tras el código de salida { $code }.
    .rule = La política «no» nunca reinicia un contenedor, y on-failure solo tras un error y dentro de su límite de reintentos.
why-docker-stopped-by-hand = { $container } se detuvo con docker stop, así que el daemon lo deja detenido.
    .rule = Ninguna política de reinicio anula docker stop mientras el daemon siga en marcha.
why-docker-never-started = Al daemon no le consta haber arrancado { $container }, así que no lo arranca.
    .rule = Las políticas de reinicio solo se aplican a los contenedores del estado guardado. Los demás solo los arranca docker compose up.
why-docker-hung = { $container } está colgado y ha fallado { $have } de los { $need } health checks que lo marcan como no sano.
    .rule = Su proceso no ha terminado, así que no se aplica ninguna política. Cada comprobación empieza tras { $interval } y vence tras { $timeout }.
why-docker-hung-unchecked = { $container } está colgado y, sin health check, Docker lo sigue dando por activo.
    .rule = Las políticas de reinicio solo se aplican a un proceso que termina.
why-docker-left-unhealthy = { $container } está colgado y marcado como no sano, pero Docker lo deja en marcha.
    .rule = Un health check solo cambia el estado que se muestra. Las políticas de reinicio solo se aplican a un proceso que termina.

## Decisions

why-docker-unhealthy =
    .rule = Un contenedor deja de estar sano cuando sus fallos seguidos llegan a { $value }. Docker no lo reinicia por eso.
why-docker-no-database = { $container } termina porque no tiene conexión con db.
    .rule = La aplicación trata la falta de base de datos como un error fatal, y confía en que la vuelvan a arrancar.
why-docker-stays-exited =
    .rule = La política «no» nunca reinicia, on-failure exige un error y que queden reintentos, y unless-stopped respeta docker stop.
why-docker-compose-fails =
    .rule = Compose es un comando, no un controlador. Desiste cuando falla una dependencia y no vuelve a intentarlo.
why-docker-kills =
    .rule = Un contenedor tiene { $value } para terminar tras SIGTERM. Después, el daemon envía SIGKILL.
why-docker-daemon-started =
    .rule = El daemon arranca a la vez todos los contenedores guardados cuya política lo permite, e ignora depends_on.
why-docker-listening = { $container } ha arrancado y acepta conexiones.
    .rule = El sitio solo atiende peticiones mientras web y db aceptan conexiones.

## Trade-offs

tradeoff-docker-restart = Un contenedor que siempre falla se reinicia ahora sin fin, lo que puede ocultar el fallo.
    .no = Un contenedor que termina puede quedarse ahora parado hasta que un operador lo inicie.
tradeoff-docker-max-retries =
    .off = Un contenedor que siempre falla se reinicia ahora sin fin, lo que puede ocultar el fallo.
    .higher = Un contenedor que siempre falla se reinicia más veces antes de quedarse parado.
    .on = Un contenedor que termina puede quedarse ahora parado hasta que un operador lo inicie.
    .lower = Un contenedor que termina puede quedarse ahora parado hasta que un operador lo inicie.
tradeoff-docker-reconnect =
    .on = La aplicación necesita código para reconectarse, y devuelve errores hasta que db vuelve.
tradeoff-docker-stop-timeout =
    .lower = Un contenedor sano tiene menos tiempo para acabar su trabajo antes de que lo maten.
    .higher = Un contenedor colgado retrasa cada parada { $value }.
tradeoff-docker-watchdog =
    .on = El watchdog es una herramienta más que mantener, y también reinicia un contenedor que solo va lento.
tradeoff-docker-health-check =
    .on = Cada comprobación ejecuta un comando dentro del contenedor.
tradeoff-docker-health-interval =
    .lower = Ahora basta un breve atasco para marcar un contenedor como unhealthy.
    .higher = Se tarda más en notar que un contenedor se ha colgado.
tradeoff-docker-health-timeout =
    .lower = Ahora basta un breve atasco para marcar un contenedor como unhealthy.
    .higher = Se tarda más en notar que un contenedor se ha colgado.
tradeoff-docker-health-retries =
    .lower = Ahora basta un breve atasco para marcar un contenedor como unhealthy.
    .higher = Se tarda más en notar que un contenedor se ha colgado.
tradeoff-docker-live-restore =
    .on = Mientras el daemon está parado, nada reinicia un contenedor que termina.
