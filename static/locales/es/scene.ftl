# Texts on the map and the boards that all systems share.

scene-of = de { $total }
scene-cluster = Clúster
scene-control-plane = Plano de control
scene-box-down = caído
scene-partition = Partición de red
scene-side-majority = Mayoría, { $count } de { $all }
scene-side-minority = Minoría, { $count } de { $all }
scene-side-half = { $count } de { $all }
scene-zone = Zona { $name }
scene-kind-client = Cliente
scene-kind-server = Servidor
scene-kind-node = Nodo
scene-kind-replica = Réplica
scene-crashed = caído
scene-paused = en pausa
scene-logs = Log replicado
scene-commit-index = Índice de commit
scene-committed = Confirmado
scene-uncommitted = Aún sin confirmar
scene-writes-lost = Escrituras perdidas
scene-requests-answered = Peticiones respondidas
scene-requests-failed = Peticiones fallidas
scene-requests-waiting = Peticiones en espera
scene-servers-up = Servidores activos
scene-scale-entries =
    { $count ->
        [one] una celda es una entrada
       *[other] una celda son { $count } entradas
    }
scene-more = { $count } más sin mostrar
scene-board-empty = Aún no hay datos
scene-live-replicas = Réplicas activas
scene-part = { $part } de { $total }
scene-range = de { $from } a { $to }
scene-legend-leader = Líder
scene-legend-doubtful-leader = Cree que es líder
scene-legend-crashed = Caído
scene-legend-paused = En pausa
scene-legend-stopped = No pasa nada de tráfico
scene-legend-timer = Tiempo restante
scene-legend-pipe = Copia masiva
scene-fill-present = presente
scene-fill-old = antiguo
scene-fill-pending = pendiente
scene-fill-partial = { $percent } % completado
scene-fill-waiting = en curso
scene-fill-missing = falta
scene-fill-lost = perdido o inaccesible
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
