harm-clients = { $count ->
    [one] einem Client
   *[other] { $count } Clients
 }
harm-lost-writes = { $count ->
    [one] Ein bestätigter Schreibvorgang ging verloren
   *[other] { $count } bestätigte Schreibvorgänge gingen verloren
 }
harm-violation = Eine Garantie wurde verletzt
harm-outage = { $scope ->
    [writes] { $time } lang gelang kein Schreibvorgang
    [reads] { $time } lang gelang kein Lesevorgang
    [clients] { $time } lang gelang keine Anfrage von { $clients }
   *[all] { $time } lang gelang keine Anfrage
 }
harm-outage-ongoing = { $scope ->
    [writes] Seit { $time } gelingt kein Schreibvorgang
    [reads] Seit { $time } gelingt kein Lesevorgang
    [clients] Seit { $time } gelingt keine Anfrage von { $clients }
   *[all] Seit { $time } gelingt keine Anfrage
 }
harm-failures = { $scope ->
    [writes] Gescheiterte Anfragen: { $count } von { $all }, nur Schreibvorgänge
    [reads] Gescheiterte Anfragen: { $count } von { $all }, nur Lesevorgänge
    [clients] Gescheiterte Anfragen: { $count } von { $all }, alle von { $clients }
   *[all] Gescheiterte Anfragen: { $count } von { $all }
 }
harm-slowness = { $scope ->
    [writes] Anfragen, die länger als { $time } dauerten: { $count } von { $all }, nur Schreibvorgänge
    [reads] Anfragen, die länger als { $time } dauerten: { $count } von { $all }, nur Lesevorgänge
    [clients] Anfragen, die länger als { $time } dauerten: { $count } von { $all }, alle von { $clients }
   *[all] Anfragen, die länger als { $time } dauerten: { $count } von { $all }
 }
harm-work-failed = Das System gab bei etwa { $at } auf
harm-work-stalled = Das System stockte etwa { $time } lang
harm-work-stalled-ongoing = Das System stockt seit etwa { $time }
harm-work-degraded = Das System war etwa { $time } lang eingeschränkt
harm-work-degraded-ongoing = Das System ist seit etwa { $time } eingeschränkt
harm-work-late = Die Arbeit war etwa { $time } später fertig
harm-work-behind = Das System erledigte weniger Arbeit als ohne die Störung

harm-end-normal = { $form ->
    [after] { $time } nach der Störung liefen die Anfragen wieder normal
   *[at] Bei { $time } liefen die Anfragen wieder normal
 }
harm-end-normal-since = Seit { $time } laufen die Anfragen wieder normal
harm-end-resumed = { $form ->
    [after] Etwa { $time } nach der Störung lief das System wieder normal
   *[at] Bei etwa { $time } lief das System wieder normal
 }
harm-end-finished = { $form ->
    [after] Etwa { $time } nach der Störung war die Arbeit erledigt
   *[at] Bei etwa { $time } war die Arbeit erledigt
 }
harm-end-unknown = { $form ->
    [after] Die letzte Anfrage scheiterte { $time } nach der Störung oder war langsam, und keine folgte ihr
   *[at] Die letzte Anfrage scheiterte bei { $time } oder war langsam, und keine folgte ihr
 }
harm-end-failing = { $scope ->
    [writes] Schreibvorgänge scheitern weiterhin
    [reads] Lesevorgänge scheitern weiterhin
    [clients] Anfragen von { $clients } scheitern weiterhin
   *[all] Manche Anfragen scheitern weiterhin
 }
harm-end-down = Die Anfragen scheitern weiterhin
harm-end-waiting = { $scope ->
    [writes] Schreibvorgänge warten noch
    [reads] Lesevorgänge warten noch
    [clients] Anfragen von { $clients } warten noch
   *[all] Die Anfragen warten noch
 }
harm-end-slow = { $scope ->
    [writes] Manche Schreibvorgänge sind weiterhin langsam
    [reads] Manche Lesevorgänge sind weiterhin langsam
    [clients] Manche Anfragen von { $clients } sind weiterhin langsam
   *[all] Manche Anfragen sind weiterhin langsam
 }
harm-end-given-up = Die Arbeit bleibt unerledigt
harm-end-stalled = Das System stockt noch
harm-end-degraded = Das System ist noch eingeschränkt
harm-end-behind = Die Arbeit liegt noch zurück
harm-end-agreed = Bei { $time } waren die Replikate konvergiert
harm-end-caught-up = Bei { $time } waren die Replikate bis auf die neuesten Schreibvorgänge konvergiert
harm-end-diverged = Die Replikate sind noch nicht konvergiert
