why-prometheus-rule = Prometheus lee cada instancia cada { $interval }, y solo sabe lo que indican esas muestras.
    .rule = Las gráficas y las alertas se calculan con las muestras, así que van por detrás de la realidad y pueden omitir una caída breve.

why-prometheus-next-scrape = Prometheus aún muestra { $awaited } como activa, y su próximo scrape es dentro de { $left }.
    .past = Prometheus mostró { $awaited } como activa hasta su siguiente scrape.
    .rule = Prometheus recoge las métricas cada { $limit }. Nunca ve una caída que termina antes del siguiente scrape.
why-prometheus-scrape-timeout = Prometheus espera a que { $awaited } responda a un scrape: { $elapsed } de { $limit }.
    .past = Prometheus esperó a que { $awaited } respondiera a un scrape.
    .rule = Un objetivo cuenta como activo hasta que un scrape suyo se rechaza o alcanza scrape_timeout.
why-prometheus-pending = La alerta { $alert } está pendiente: { $elapsed } de { $limit }.
    .past = La alerta { $alert } estuvo pendiente.
    .rule = Solo se dispara si su condición se cumple en todas las evaluaciones durante { $limit }, para que un fallo breve no avise a nadie.
why-prometheus-silent = { $awaited-count ->
    [one] { $awaited } no responde, pero los clientes le siguen enviando peticiones.
   *[other] { $awaited } no responden, pero los clientes les siguen enviando peticiones.
 }
    .rule = Prometheus solo observa. Un scrape fallido registra up = 0 y puede disparar una alerta, pero no desvía el tráfico.
why-prometheus-false-up = Ningún cliente llega a { $awaited }, pero Prometheus sí, así que sigue registrando up = 1.
    .rule = Una instancia solo cuenta las peticiones que le llegan, así que el panel muestra menos tráfico en vez de errores.
why-prometheus-false-down = Prometheus no consigue leer { $awaited }, aunque allí se sigue atendiendo a los clientes.
    .rule = up = 0 solo significa que un scrape ha fallado. Prometheus no distingue una instancia caída de un camino cortado.
why-prometheus-slow = Las peticiones tardan más en { $awaited }, pero los scrapes no.
    .rule = La métrica up solo dice si un scrape ha funcionado. Una instancia lenta solo se nota en sus métricas de latencia y peticiones.
why-prometheus-stopped = { $node } no está en marcha, así que no hay scrapes ni se evalúa ninguna regla.
    .rule = Los clientes no dependen de él. Pero las gráficas tienen un hueco, y ninguna alerta puede avisar de que la monitorización ha caído.
why-prometheus-stalled = { $node } deja de hacer scrapes, porque su disco no responde.
    .rule = Cada scrape se añade al write-ahead log. Mientras tanto, las consultas y las reglas solo ven las muestras antiguas.
why-prometheus-full = { $node } sigue haciendo scrapes, pero descarta las muestras porque su disco está lleno.
    .rule = Prometheus solo conserva las muestras que puede escribir. Ni siquiera registra up = 0, así que las reglas solo ven muestras antiguas.
why-prometheus-clock = El reloj de { $node } se desvía { $error }, así que sus muestras reciben marcas de tiempo erróneas.
    .rule = Prometheus marca las muestras con su propio reloj, y rechaza las que son más antiguas que la última de su serie.
why-prometheus-no-alertmanager = { $node } no llega a { $awaited }, así que una alerta nueva no puede convertirse en un aviso.
    .rule = Solo Alertmanager envía avisos. Prometheus le reenvía cada alerta disparada cada { $resend }.
why-prometheus-no-disk = El fallo de disco en { $node } no tiene efecto, porque en este modelo solo Prometheus almacena datos.
    .rule = Las instancias guardan sus contadores en memoria, y Alertmanager guarda allí sus alertas.
why-prometheus-other-clock = El reloj erróneo en { $node } no cambia las marcas de tiempo de las muestras.
    .rule = Prometheus marca cada muestra con su propio reloj. Alertmanager usa el suyo para saber si una alerta va con retraso o ha terminado.
why-prometheus-no-work = Ralentizar { $node } no tiene efecto, porque la monitorización no consume CPU en este modelo.
    .rule = Solo consume CPU la atención de peticiones en las instancias.

why-prometheus-scrape-failed =
    .rule = Un scrape falla si se rechaza o agota su timeout. Las demás series del objetivo quedan obsoletas, y las consultas las omiten.
why-prometheus-scraped = { $node } vuelve a leer { $target } con éxito, así que registra up = 1.
    .rule = Basta un scrape con éxito. Una alerta ve la nueva muestra en la siguiente evaluación de su regla.
why-prometheus-not-stored =
    .rule = Prometheus solo conserva una muestra si puede escribirla en disco y es más reciente que la última de su serie.
why-prometheus-restarts =
    .rule = Solo las muestras del disco sobreviven a un reinicio. En este modelo, los periodos de espera siempre empiezan de nuevo, aunque Prometheus puede restaurar los largos.
why-prometheus-alert-pending =
    .rule = Una alerta sigue pendiente hasta que su condición se cumple en todas las evaluaciones durante el tiempo de su cláusula «for».
why-prometheus-alert-firing =
    .rule = Su condición se ha cumplido durante todo el tiempo de su cláusula «for». Alertmanager decide cuándo avisar.
why-prometheus-alert-resolved =
    .rule = Una alerta termina cuando su consulta deja de devolver la serie, tanto si ha desaparecido el problema como si solo faltan sus datos.
why-prometheus-paged =
    .rule = En este modelo, Alertmanager agrupa las alertas por nombre. Espera group_wait antes del primer aviso de un grupo, y group_interval entre los siguientes.
