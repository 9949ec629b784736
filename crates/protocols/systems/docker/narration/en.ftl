why-docker-rule = { $policy ->
    [no] One host runs web and db, and the daemon does not restart a container that exits.
    [failure] One host runs web and db, and the daemon restarts a container only after an error.
   *[any] One host runs web and db, and the daemon restarts a container that exits on its own.
 }
    .rule = { $watchdog ->
        [on] A separate watchdog restarts unhealthy containers, but nothing replaces the host.
       *[off] The daemon reacts only when a process exits. Nothing replaces a hung container or a dead host.
    }
why-docker-only-marks = A failed health check only marks a container as unhealthy.
    .rule = Restart policies apply only to a process that exits, so a hung container keeps running and receiving requests.

## The waits of the host and the daemon

why-docker-host-down = { $node } is down, and there is no other host to run the containers.
    .rule = The daemon that applies restart policies runs on the same host, so nothing happens until the host boots again.
why-docker-host-paused = { $node } is frozen, together with its daemon and all its containers.
    .rule = Health checks run on the same host, so nothing notices. There is no other host to take the requests.
why-docker-host-cut-off = No client can reach { $node }, and there is no other host to take the requests.
    .rule = The daemon sees only its own processes and runs its health checks locally, so it notices nothing.
why-docker-slow = { $node } is slow, and every request has to go through it.
    .rule = This project has one copy of each container on one host, so Docker cannot move load elsewhere.
why-docker-disk = { $node } cannot save the containers' state to disk, but that stops no container.
    .rule = In this model, requests do not use the disk. The daemon needs the saved state only after the host reboots.
why-docker-daemon = The site waits for the Docker daemon to start: { $elapsed } of { $limit }.
    .past = The site waited for the Docker daemon to start.
    .rule = Only the daemon starts containers. It reads their saved state, and applies each one's restart policy.
why-docker-live = The containers keep serving while the daemon restarts: { $elapsed } of { $limit }.
    .past = The containers kept serving while the daemon restarted.
    .rule = With live restore, the daemon leaves the containers running, and reconnects to them when it starts.
why-docker-shutdown = The daemon stops every container before it restarts.
    .rule = Without live restore, containers cannot outlive the daemon, so restarting it takes the site down.

## The waits of containers

why-docker-db-starting = db is starting and accepts no connections yet: { $elapsed } of { $limit }.
    .past = db was starting and accepted no connections.
    .rule = web needs db for every request. The daemon does not wait for db before it restarts web, because only Compose knows depends_on.
why-docker-web-starting = web is starting and refuses requests: { $elapsed } of { $limit }.
    .past = web was starting and refused requests.
    .rule = There is only one copy of web, so the site is down whenever it restarts.
why-docker-migrating = web waits for the migration to finish: { $elapsed } of { $limit }.
    .past = web waited for the migration to finish.
    .rule = With service_completed_successfully, Compose starts web only after the migration has exited with code 0.
why-docker-compose = Compose does not start { $container } until its dependencies are ready.
    .rule = With service_healthy, Compose waits until db passes a health check, which can be long after db has started.
why-docker-backoff = { $container } exited with code { $code }, and the daemon waits to restart it: { $elapsed } of { $limit }.
    .past = { $container } had exited with code { $code }, and the daemon waited { $limit } to restart it.
    .rule = The delay doubles with each exit, from { $first } up to { $max }. It resets once the container has run for { $stable }.
why-docker-stopping = The daemon waits for { $container } to exit after SIGTERM: { $elapsed } of { $limit }.
    .past = The daemon waited for { $container } to exit after SIGTERM.
    .rule = A hung process ignores SIGTERM, so the daemon sends SIGKILL when the stop timeout expires.
why-docker-exited = { $container } is still stopped, because its restart policy did not restart it after exit code { $code }.
    .rule = The policy "no" never restarts a container, and on-failure does so only after an error and within its retry limit.
why-docker-stopped-by-hand = { $container } was stopped with docker stop, so the daemon leaves it stopped.
    .rule = No restart policy overrides docker stop while the daemon keeps running.
why-docker-never-started = The daemon has no record of having started { $container }, so it does not start it.
    .rule = Restart policies apply only to containers in the daemon's saved state. Only docker compose up starts the others.
why-docker-hung = { $container } is hung, and has failed { $have } of the { $need } health checks that make it unhealthy.
    .rule = Its process has not exited, so no restart policy applies. Each check starts after { $interval } and times out after { $timeout }.
why-docker-hung-unchecked = { $container } is hung, and without a health check, Docker still counts it as running.
    .rule = Restart policies apply only to a process that exits.
why-docker-left-unhealthy = { $container } is hung and marked as unhealthy, but Docker leaves it running.
    .rule = A health check changes only the reported status. Restart policies apply only to a process that exits.

## Decisions

why-docker-unhealthy =
    .rule = A container is unhealthy once its failed checks in a row reach { $value }. Docker itself does not restart it for that.
why-docker-no-database = { $container } exits, because it has no connection to db.
    .rule = The application treats a missing database as fatal, and relies on being started again.
why-docker-stays-exited =
    .rule = The policy "no" never restarts, on-failure needs an error and a retry left, and unless-stopped respects docker stop.
why-docker-compose-fails =
    .rule = Compose is a command, not a controller. It gives up when a dependency fails, and does not try again.
why-docker-kills =
    .rule = A container has { $value } to exit after SIGTERM. Then the daemon sends SIGKILL.
why-docker-daemon-started =
    .rule = The daemon starts all saved containers whose restart policy allows it at once, and ignores depends_on.
why-docker-listening = { $container } has started and accepts connections.
    .rule = The site serves requests only while both web and db accept connections.

## Trade-offs

tradeoff-docker-restart = A container that always fails now restarts forever, which can hide the fault.
    .no = A container that exits may now stay down until an operator starts it.
tradeoff-docker-max-retries =
    .off = A container that always fails now restarts forever, which can hide the fault.
    .higher = A container that always fails is restarted more often before it stays down.
    .on = A container that exits may now stay down until an operator starts it.
    .lower = A container that exits may now stay down until an operator starts it.
tradeoff-docker-reconnect =
    .on = The application needs code to reconnect, and returns errors until db is back.
tradeoff-docker-stop-timeout =
    .lower = A healthy container has less time to finish its work before it is killed.
    .higher = A hung container delays every stop by { $value }.
tradeoff-docker-watchdog =
    .on = The watchdog is one more tool to run, and it also restarts a container that is merely slow.
tradeoff-docker-health-check =
    .on = Each check runs a command inside the container.
tradeoff-docker-health-interval =
    .lower = A brief stall is now enough to mark a container as unhealthy.
    .higher = It takes longer to notice a container that hangs.
tradeoff-docker-health-timeout =
    .lower = A brief stall is now enough to mark a container as unhealthy.
    .higher = It takes longer to notice a container that hangs.
tradeoff-docker-health-retries =
    .lower = A brief stall is now enough to mark a container as unhealthy.
    .higher = It takes longer to notice a container that hangs.
tradeoff-docker-live-restore =
    .on = While the daemon is down, nothing restarts a container that exits.
