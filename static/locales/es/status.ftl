summary-all-hold = { $count ->
    [one] Se cumple la garantía
    [2] Se cumplen ambas garantías
   *[other] Se cumplen las { $count } garantías
}
summary-all-met = { $count ->
    [one] Se cumple el requisito
    [2] Se cumplen ambos requisitos
   *[other] Se cumplen los { $count } requisitos
}
summary-no-violation = Sin violaciones por ahora
summary-violation-brief = Violación
summary-no-guarantees = Sin garantías con estos ajustes
summary-lost-writes = { $count ->
    [0] Se perdieron datos confirmados
    [one] Se perdió una escritura confirmada
   *[other] Se perdieron escrituras confirmadas
}
summary-stalled = Hubo una interrupción de más de 10 s
summary-violated = Violación: { $what }
summary-violated-at = { $what } (a los { $time })
summary-invariant-at = Invariante violado a los { $time }: { $what }
summary-kept = Se cumple
summary-broken = Garantía violada
summary-unpromised = No se garantiza con estos ajustes
summary-excused = { $cause ->
    [byzantine] Supuesto no cumplido: demasiados servidores bizantinos
    [disk] Supuesto no cumplido: falló un disco
    [disks] Supuesto no cumplido: fallaron discos
    [crash] Supuesto no cumplido: se cayó un nodo
    [crashes] Supuesto no cumplido: se cayeron nodos
    [power] Supuesto no cumplido: hubo un corte de corriente
    [power-cuts] Supuesto no cumplido: hubo cortes de corriente
    [pause] Supuesto no cumplido: se pausó un proceso
    [pauses] Supuesto no cumplido: se pausaron procesos
    [partition] Supuesto no cumplido: la red se particionó
    [loss] Supuesto no cumplido: se perdieron mensajes
    [delay] Supuesto no cumplido: se retrasaron mensajes
    [clock] Supuesto no cumplido: un reloj iba mal
    [clocks] Supuesto no cumplido: había relojes que iban mal
    [checks] Supuesto no cumplido: los health checks no pudieron retirar el backend
   *[other] Supuesto no cumplido
}
summary-assumes = Supuestos: { $what }.
summary-live-threshold = Las peticiones fallidas solo violan esto si ninguna tiene éxito durante más de 10 s.
summary-guarantees = Garantías
summary-requirements = Requisitos
summary-until-playhead = en lo que va de ejecución
summary-unpromised-group = Propiedades violadas que no se garantizan
summary-run = Ejecución { $run }
summary-availability = Disponibilidad
summary-all-succeeded = { $span ->
    [run] Todas las peticiones de esta ejecución tuvieron éxito
   *[second] Todas las peticiones del último segundo tuvieron éxito
}
summary-some-failed = { $span ->
    [run] Falló el { $share } de las peticiones de esta ejecución
   *[second] Falló el { $share } de las peticiones del último segundo
}
summary-all-failed = { $span ->
    [run] Fallaron todas las peticiones de esta ejecución
   *[second] Fallaron todas las peticiones del último segundo
}
summary-unanswered = { $span ->
    [run] No hubo respuestas en esta ejecución
   *[second] Un segundo sin respuestas
}
summary-no-requests = { $span ->
    [run] No terminó ninguna petición en esta ejecución
   *[second] No terminó ninguna petición en el último segundo
}
summary-overdue = { $overdue ->
    [one] 1 petición lleva retraso
   *[other] Algunas peticiones llevan retraso
}
summary-startup = Algunas peticiones fallaron antes de que el primer líder estuviera listo
summary-request-counts = { $span ->
    [run] En total: { $ok } con éxito, { $failed } con error o timeout, { $overdue } con retraso.
   *[second] Último segundo: { $ok } con éxito, { $failed } con error o timeout. Ahora: { $overdue } con retraso.
}
summary-failed-brief = Fallaron peticiones
summary-overdue-brief = Hay peticiones con retraso
summary-no-faults = Sin fallos activos
summary-invite = { $input ->
    [touch] Sin fallos activos. Toca un nodo, un enlace o una caja para inyectar uno.
   *[mouse] Sin fallos activos. Haz clic en un nodo, un enlace o una caja para inyectar uno.
}
summary-fault-count = { $count ->
    [one] Hay un fallo activo
   *[other] Hay { $count } fallos activos
}
summary-heal = Reparar todo
summary-list = { $first } y { $last }
summary-down = { $count ->
    [one] { $names } está caído
   *[other] { $names } están caídos
}
summary-paused = { $count ->
    [one] { $names } está en pausa
   *[other] { $names } están en pausa
}
summary-slow = { $count ->
    [one] { $names } va lento
   *[other] { $names } van lentos
}
summary-cut-off = { $count ->
    [one] { $names } está aislado de { $others }
   *[other] { $names } están aislados de { $others }
}
summary-other-nodes = los demás nodos
summary-groups = Estos grupos están aislados entre sí: { $groups }
summary-group = uno con { $names }
summary-between = entre { $from } y { $to }
summary-from-to = de { $from } a { $to }
summary-everywhere = { $what } (todo el clúster)
summary-partitioned = La red está particionada
summary-fault = Fallo activo: { $what }
summary-fault-cut = Hay un enlace cortado
summary-fault-one-way = Hay un enlace cortado en un sentido
summary-fault-loss = Se pierden mensajes
summary-fault-latency = Los mensajes se retrasan
summary-fault-disk-stalled = Hay un disco bloqueado
summary-fault-disk-full = Hay un disco lleno
summary-fault-clock-offset = Un reloj va mal
summary-fault-clock-drift = Un reloj tiene deriva
summary-fault-traffic-spike = Hay un pico de tráfico
summary-fault-chaos = Se inyectan fallos aleatorios

versus-no-violation = Sin violaciones en ninguna ejecución por ahora
versus-both = En ambas ejecuciones: { $what }
versus-run = En { $run }: { $what }
versus-only = Solo en { $run }: { $what }
versus-no-remedy = La diferencia entre A y B no lo evitó.
versus-guarantee = Solo { $run } garantiza, bajo sus supuestos: { $what }
versus-requests = En ambas ejecuciones hay peticiones fallidas o atrasadas.
versus-trade-off = Cada ejecución ofrece una garantía que la otra no ofrece.
versus-lacking = Solo se garantiza en la otra ejecución
versus-latency = La latencia p99 acumulada es de { $a } en A y de { $b } en B.
