# Texts on the map and the boards that all systems share.

scene-of = de { $total }
scene-of-with-down = de { $total }, { $down } sin servicio
scene-lists-hidden = No se muestra: { $titles }
scene-cluster = Clúster
scene-control-plane = Plano de control
scene-box-down = caído
scene-partition = Partición de red
scene-side-cut-off = Aislado
scene-side-cut-off-with = Aislado con { $node }
scene-node-cut-off = { $node } está aislado
scene-pair-cut-off = { $first } y { $second } están aislados
scene-side-majority = Mayoría, { $count } de { $all }
scene-side-minority = Minoría, { $count } de { $all }
scene-side-no-majority = Sin mayoría, { $count } de { $all }
scene-side-quorum = Quórum, { $count } de { $all }
scene-side-no-quorum = Sin quórum, { $count } de { $all }
scene-zone = Zona { $name }
scene-kind-client = Cliente
scene-kind-users = Usuarios
scene-kind-server = Servidor
scene-kind-node = Nodo
scene-kind-replica = Réplica
    .placement = { $who } tiene una réplica en { $place }.
scene-crashed = caído
scene-paused = en pausa
scene-logs = Log replicado
scene-commit-index = Índice de commit
scene-committed = Confirmado
scene-uncommitted = Aún sin confirmar
scene-writes-lost = Escrituras perdidas
scene-writes-being-lost = Escrituras por perderse
scene-client-lost-writes = escrituras perdidas
scene-client-errors = { $percent } % de errores
scene-requests-answered = Peticiones respondidas
scene-answered-per-second = Respuestas/s
scene-requests-failed = Peticiones fallidas
scene-requests-waiting = Peticiones en espera
scene-servers-up = Servidores activos
scene-scale-entries = { $count ->
    [one] cada celda es una entrada
   *[other] cada celda representa { $count } entradas
}
scene-log-entries =
    { $count ->
        [one] { $count } entrada
       *[other] { $count } entradas
    }
scene-log-read = leer { $key }
scene-log-members = miembros
scene-log-range = { $first } a { $last }
scene-log-agreed = { $terms ->
    [single] solo { $term }, igual en todos los servidores
    [several] hasta { $term }, igual en todos los servidores
   *[none] igual en todas partes
}
scene-log-copies = Copias
scene-log-rival-copies = { $most } contra { $others }
scene-log-too-few-copies = { $copies }, necesita { $needed }
scene-latency = Latencia
scene-latency-subtitle = { $count ->
    [0] aún no ha terminado ninguna petición
    [one] de la única petición hasta ahora
   *[other] de las últimas { $count } peticiones
}
scene-latency-oldest = Abierta más antigua
    .period = { "" }
scene-latency-so-far = lleva { $time }
scene-latency-hedged = lleva { $time }, reenviada tras { $delay }
scene-latency-requests = Terminadas
    .instant = Una petición terminó { $place }.
scene-latency-row-median = Mediana
    .period = La latencia mediana es { $what }.
scene-latency-row-p99 = Percentil 99
    .period = El percentil 99 es { $what }.
scene-latency-legend-finished = Tiempo hasta la respuesta
    .spoken = { "" }
scene-latency-legend-waiting = Sigue esperando
scene-latency-legend-hedged = Espera una de las dos copias
scene-more = { $count } más sin mostrar
scene-more-rows = { $count } más sin mostrar (las confirmadas están en el inspector de { $node })
scene-hidden-tables = Sin mostrar:
scene-version-columns = valores de { $columns }
scene-session-cut-off = aislada
scene-live-replicas = Réplicas activas
scene-part = { $part } de { $total }
scene-percent = { $percent } %
scene-legend-leader = Líder
scene-legend-stopped = Tráfico bloqueado
scene-legend-timer = Tiempo restante
scene-legend-pipe = Copia masiva
scene-legend-one-way = Bloqueado en este sentido
scene-stack-state = { $count } de ellos: { $state }
scene-words-periodic = heartbeat latido gossip ping pong keepalive oye oír silenci renuev sospech
scene-words-ack = ack confirm
scene-words-latency = p99 latencia
scene-latency-median = Latencia mediana
scene-latency-p99 = Latencia p99
plain-heartbeat = Heartbeat
plain-gossip = Gossip
plain-role-append = Replicación
plain-role-vote-request = Petición de coordinación
plain-role-vote = Respuesta de coordinación
plain-role-client = Petición o respuesta
plain-role-data = Transferencia de datos
plain-role-gossip = Aviso de estado
plain-vote-request = Petición de voto
scene-fill-present = presente
scene-fill-old = antiguo
scene-fill-pending = pendiente
scene-fill-partial = { $percent } % completado
scene-fill-waiting = en curso
scene-fill-missing = falta
scene-tone-good = correcto
scene-tone-waiting = en espera
scene-tone-warning = en riesgo
scene-tone-bad = con fallo
scene-fault-slow = lento
scene-fault-disk-stalled = disco atascado
scene-fault-disk-full = disco lleno
scene-fault-clock-offset = reloj
scene-fault-clock-drift = deriva
scene-fault-hot-key = hot key
