harm-clients = { $count ->
    [one] un cliente
   *[other] { $count } clientes
 }
harm-lost-writes = { $count ->
    [one] Se perdió una escritura confirmada
   *[other] Se perdieron { $count } escrituras confirmadas
 }
harm-violation = Se violó una garantía
harm-outage = { $scope ->
    [writes] Ninguna escritura tuvo éxito durante { $time }
    [reads] Ninguna lectura tuvo éxito durante { $time }
    [clients] Ninguna petición de { $clients } tuvo éxito durante { $time }
   *[all] Ninguna petición tuvo éxito durante { $time }
 }
harm-outage-ongoing = { $scope ->
    [writes] Ninguna escritura ha tenido éxito desde hace { $time }
    [reads] Ninguna lectura ha tenido éxito desde hace { $time }
    [clients] Ninguna petición de { $clients } ha tenido éxito desde hace { $time }
   *[all] Ninguna petición ha tenido éxito desde hace { $time }
 }
harm-failures = { $scope ->
    [writes] Peticiones fallidas: { $count } de { $all }, todas escrituras
    [reads] Peticiones fallidas: { $count } de { $all }, todas lecturas
    [clients] Peticiones fallidas: { $count } de { $all }, todas de { $clients }
   *[all] Peticiones fallidas: { $count } de { $all }
 }
harm-slowness = { $scope ->
    [writes] Peticiones de más de { $time }: { $count } de { $all }, todas escrituras
    [reads] Peticiones de más de { $time }: { $count } de { $all }, todas lecturas
    [clients] Peticiones de más de { $time }: { $count } de { $all }, todas de { $clients }
   *[all] Peticiones de más de { $time }: { $count } de { $all }
 }
harm-work-failed = El sistema se rindió hacia los { $at }
harm-work-stalled = El sistema estuvo atascado unos { $time }
harm-work-stalled-ongoing = El sistema lleva unos { $time } atascado
harm-work-degraded = El sistema estuvo degradado unos { $time }
harm-work-degraded-ongoing = El sistema lleva unos { $time } degradado
harm-work-late = El trabajo terminó con unos { $time } de retraso
harm-work-behind = El sistema hizo menos trabajo que sin el fallo

harm-end-normal = { $form ->
    [after] Las peticiones volvieron a la normalidad { $time } después del fallo
   *[at] Las peticiones volvieron a la normalidad a los { $time }
 }
harm-end-normal-since = Las peticiones funcionan con normalidad desde los { $time }
harm-end-resumed = { $form ->
    [after] El sistema volvió a la normalidad unos { $time } después del fallo
   *[at] El sistema volvió a la normalidad hacia los { $time }
 }
harm-end-finished = { $form ->
    [after] El trabajo terminó unos { $time } después del fallo
   *[at] El trabajo terminó hacia los { $time }
 }
harm-end-unknown = { $form ->
    [after] La última petición falló o fue lenta { $time } después del fallo, y no ha habido más
   *[at] La última petición falló o fue lenta a los { $time }, y no ha habido más
 }
harm-end-failing = { $scope ->
    [writes] Las escrituras siguen fallando
    [reads] Las lecturas siguen fallando
    [clients] Las peticiones de { $clients } siguen fallando
   *[all] Algunas peticiones siguen fallando
 }
harm-end-down = Las peticiones siguen fallando
harm-end-waiting = { $scope ->
    [writes] Las escrituras siguen esperando
    [reads] Las lecturas siguen esperando
    [clients] Las peticiones de { $clients } siguen esperando
   *[all] Las peticiones siguen esperando
 }
harm-end-slow = { $scope ->
    [writes] Algunas escrituras siguen siendo lentas
    [reads] Algunas lecturas siguen siendo lentas
    [clients] Algunas peticiones de { $clients } siguen siendo lentas
   *[all] Algunas peticiones siguen siendo lentas
 }
harm-end-given-up = El trabajo queda sin terminar
harm-end-stalled = El sistema sigue atascado
harm-end-degraded = El sistema sigue degradado
harm-end-behind = El trabajo sigue retrasado
harm-end-agreed = Las réplicas habían convergido a los { $time }
harm-end-caught-up = Las réplicas habían convergido a los { $time }, salvo por las últimas escrituras
harm-end-diverged = Las réplicas aún no han convergido
