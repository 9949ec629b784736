## What a partition cost. $run is the title of a run, and $silent lists or counts servers.

cap-none = Pulsa «Partición» o la tecla P y divide la red para ver a qué renuncia el sistema.
cap-neither = { $run } no renunció ni a la consistencia ni a la disponibilidad: todos los nodos activos respondieron y todas las operaciones fueron linealizables.
cap-consistency = { $run } siguió disponible, pero renunció a la consistencia: { $odd } de { $all } operaciones { $odd ->
    [one] violó
   *[other] violaron
 } la linealizabilidad.
cap-availability = { $run } mantuvo la consistencia, pero renunció a la disponibilidad: algunas peticiones a { $silent } quedaron sin respuesta.
cap-both = { $run } renunció a la consistencia y a la disponibilidad: { $odd } de { $all } operaciones { $odd ->
    [one] violó
   *[other] violaron
 } la linealizabilidad, y algunas peticiones a { $silent } quedaron sin respuesta.
cap-unreached = { $lost } de { $asked } peticiones no { $lost ->
    [one] llegó
   *[other] llegaron
 } a ningún nodo.
cap-unanswered = { $lost } de { $asked } peticiones { $lost ->
    [one] quedó
   *[other] quedaron
 } sin respuesta.

## Misconceptions about the CAP theorem (-said) and their corrections (-true)

cap-two-said = Elige dos de tres
cap-two-true = Las particiones de red no son opcionales. Solo puedes elegir qué pasa durante una: rechazar peticiones o responder con datos que pueden estar obsoletos. Muchas ejecuciones no renuncian ni a la consistencia ni a la disponibilidad, y algunas renuncian a ambas.
cap-c-said = C significa que todos los nodos tienen los mismos datos
cap-c-true = C es la linealizabilidad. Las réplicas pueden diferir en cualquier momento, siempre que los clientes no puedan distinguirlas de una sola copia.
cap-a-said = A significa que el sistema funciona
cap-a-true = A significa que toda petición a un nodo activo recibe una respuesta que no es un error. Un sistema en el que solo la mayoría sigue funcionando es útil, pero no está disponible en este sentido.
cap-p-said = P significa que sobrevive a las caídas
cap-p-true = P se refiere a los mensajes que se pierden entre nodos activos. Una caída es un fallo distinto y más sencillo, porque un nodo caído no puede devolver datos obsoletos.
cap-calm-said = CAP cubre todos los compromisos
cap-calm-true = CAP no dice nada sobre una red sana, que es el caso habitual. Ahí el compromiso es entre latencia y consistencia (PACELC): para asegurarse de que su respuesta está al día, un nodo debe esperar a otros nodos.
cap-copies-said = La replicación evita la pérdida de datos
cap-copies-true = La replicación protege frente a la pérdida de un disco. Pero un borrado accidental también se replica, y un failover puede perder escrituras que se confirmaron antes de replicarse.
cap-agree-said = Consenso significa que todos los nodos están de acuerdo
cap-agree-true = Basta una mayoría para decidir, y nunca hay dos nodos que decidan cosas distintas. Los demás nodos pueden ir con retraso o no enterarse de nada mientras estén aislados.
cap-converge-said = Si converge, es correcto
cap-converge-true = Las réplicas pueden converger a un valor incorrecto. Una escritura que pierde un conflicto se descarta aunque se haya confirmado.
cap-more-said = Más nodos dan más rendimiento
cap-more-true = Añadir nodos no acelera un único grupo de consenso ni ayuda con una única hot key.
