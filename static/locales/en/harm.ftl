# What went wrong in a run, in sentences without a period.

## The harm. $scope is "all", "writes", "reads" or "clients", and $clients lists those.

harm-clients = { $count ->
    [one] one client
   *[other] { $count } clients
 }
harm-lost-writes = { $count ->
    [one] An acknowledged write was lost
   *[other] { $count } acknowledged writes were lost
 }
harm-violation = A guarantee was violated
harm-outage = { $scope ->
    [writes] No write succeeded for { $time }
    [reads] No read succeeded for { $time }
    [clients] Requests from { $clients } did not succeed for { $time }
   *[all] No request succeeded for { $time }
 }
harm-outage-ongoing = { $scope ->
    [writes] No write has succeeded for { $time }
    [reads] No read has succeeded for { $time }
    [clients] Requests from { $clients } have not succeeded for { $time }
   *[all] No request has succeeded for { $time }
 }
harm-failures = { $scope ->
    [writes] { $count } of { $all } requests failed, all of them writes
    [reads] { $count } of { $all } requests failed, all of them reads
    [clients] { $count } of { $all } requests failed, all of them from { $clients }
   *[all] { $count } of { $all } requests failed
 }
harm-slowness = { $scope ->
    [writes] { $count } of { $all } requests took longer than { $time }, all of them writes
    [reads] { $count } of { $all } requests took longer than { $time }, all of them reads
    [clients] { $count } of { $all } requests took longer than { $time }, all of them from { $clients }
   *[all] { $count } of { $all } requests took longer than { $time }
 }
harm-work-failed = The system gave up at about { $at }
harm-work-stalled = The system was stalled for about { $time }
harm-work-stalled-ongoing = The system has been stalled for about { $time }
harm-work-degraded = The system was degraded for about { $time }
harm-work-degraded-ongoing = The system has been degraded for about { $time }
harm-work-late = The work finished about { $time } late
harm-work-behind = The system got less work done than without the fault

## How things ended. $form is "after" if $time counts from the fault, and "at" if it is a time in the run.

harm-end-normal = { $form ->
    [after] Requests were back to normal { $time } after the fault
   *[at] Requests were back to normal at { $time }
 }
harm-end-normal-since = Requests have been back to normal since { $time }
harm-end-resumed = { $form ->
    [after] The system was back to normal about { $time } after the fault
   *[at] The system was back to normal at about { $time }
 }
harm-end-finished = { $form ->
    [after] The work was finished about { $time } after the fault
   *[at] The work was finished at about { $time }
 }
harm-end-unknown = { $form ->
    [after] The last request failed or was slow { $time } after the fault, and none has followed
   *[at] The last request failed or was slow at { $time }, and none has followed
 }
harm-end-failing = { $scope ->
    [writes] Writes still fail
    [reads] Reads still fail
    [clients] Requests from { $clients } still fail
   *[all] Some requests still fail
 }
harm-end-down = Requests still fail
harm-end-waiting = { $scope ->
    [writes] Writes are still waiting
    [reads] Reads are still waiting
    [clients] Requests from { $clients } are still waiting
   *[all] Requests are still waiting
 }
harm-end-slow = { $scope ->
    [writes] Some writes are still slow
    [reads] Some reads are still slow
    [clients] Some requests from { $clients } are still slow
   *[all] Some requests are still slow
 }
harm-end-given-up = The work stays unfinished
harm-end-stalled = The system is still stalled
harm-end-degraded = The system is still degraded
harm-end-behind = The work is still behind
harm-end-agreed = The replicas had converged by { $time }
harm-end-caught-up = The replicas had converged by { $time }, apart from the latest writes
harm-end-diverged = The replicas have not converged yet
