# Names of message types that several systems share. The systems declare the English names. Protocol terms such as
# AppendEntries and Heartbeat are the same in every language, so they are not listed.

kind-answer = Respuesta
kind-ask-for-the-outcome = Pregunta por el resultado
kind-cancel = Cancelación
kind-changes = Cambios
kind-check = Comprobación
kind-chosen = Elegido
kind-client-request = Petición de cliente
kind-connect = Conexión
kind-connection-closed = Conexión cerrada
kind-election = Elección
kind-heartbeat-answer = Respuesta al heartbeat
kind-hello = Hola
kind-job = Tarea
kind-membership = Miembros
kind-merkle-tree = Árbol de Merkle
kind-not-the-leader = No es el líder
kind-prevote-request = Petición de PreVote
kind-query = Consulta
kind-refused = Rechazado
kind-repair = Reparación
kind-reply = Respuesta
kind-request = Petición
kind-response = Respuesta
kind-update = Actualización
kind-vote = Voto
kind-vote-denied = Voto denegado
