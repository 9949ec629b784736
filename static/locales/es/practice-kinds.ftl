practice-kind-clock-offset = Desfase de reloj
    .summary = Estima el desfase de un reloj y su error a partir de cuatro marcas de tiempo.
practice-kind-concurrent-events = Eventos concurrentes
    .summary = Encuentra los eventos que son concurrentes con uno dado.
practice-kind-vector-clocks = Relojes vectoriales
    .summary = Completa las marcas vectoriales de tres eventos.
practice-kind-consistent-cuts = Cortes consistentes
    .summary = Decide si un corte podría ser un snapshot.
practice-kind-backend-choice = Elección de backend
    .summary = Reparte peticiones como lo haría un balanceador de carga.
practice-kind-keys-that-move = Claves que se mueven
    .summary = Encuentra las claves que se mueven cuando un nodo entra en un anillo de hash o sale de él.
practice-kind-lost-writes = Escrituras perdidas
    .summary = Encuentra las escrituras confirmadas que se pierden en un failover.
practice-kind-raft-votes = Votos en Raft
    .summary = Concede o deniega un RequestVote, y explica por qué.
practice-kind-linearizability = Linealizabilidad
    .summary = Ordena las operaciones de un historial, o demuestra que no hay ningún orden.
practice-kind-quorum-reads = Lecturas con quórum
    .summary = Calcula qué devuelve una lectura con quórum.
practice-kind-siblings = Versiones hermanas
    .summary = Usa relojes vectoriales para encontrar las versiones que sobreviven.
practice-kind-crdt-merges = Fusión de CRDT
    .summary = Fusiona los estados de dos réplicas.
practice-kind-retry-load = Carga por reintentos
    .summary = Cuenta las llamadas que los reintentos envían a cada servicio.
practice-kind-unsafe-changes = Cambios inseguros
    .summary = Decide si Raft sigue siendo seguro con una regla cambiada.

practice-title = Práctica
practice-untried = Sin intentar
practice-last-wrong = Última respuesta incorrecta
practice-streak = { $count ->
    [one] 1 acierto
   *[other] { $count } aciertos seguidos
}
practice-mastered = Dominado: { $count } seguidos
