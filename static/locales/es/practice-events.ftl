practice-events-assumption = El tiempo avanza de izquierda a derecha. Cada punto es un evento, incluidos los envíos y las recepciones.
practice-events-table = Eventos
practice-events-process = Proceso
practice-events-in-order = Eventos en orden
practice-events-messages = Mensajes
practice-events-event = Evento
practice-events-message = Mensaje
practice-events-sent-at = Enviado en
practice-events-received-at = Recibido en
practice-events-before = Pasado de { $name }
practice-events-after = Futuro de { $name }

## Vector clocks

practice-vector-clocks-title = Completa el reloj vectorial de cada evento marcado con un círculo
practice-vector-clocks-task = Cada reloj empieza en [0, 0, 0], con una entrada para A, otra para B y otra para C. Indica su valor justo después del evento.
practice-vector-clocks-answer = { $name } tiene el reloj { $vector }.
practice-vector-clocks-receive = En { $name }, { $process } tiene { $before }, y el mensaje de { $send } lleva { $carried }. El máximo de cada entrada da { $maximum }. Después, { $process } suma 1 a su propia entrada y obtiene { $vector }.
practice-vector-clocks-local = { $name } no recibe nada, así que { $process } solo suma 1 a su propia entrada de { $before } y obtiene { $vector }.
practice-vector-clocks-count = Compruébalo contando
practice-vector-clocks-past = La zona sombreada contiene { $name } y los eventos que lo preceden causalmente: { $a } en A, { $b } en B y { $c } en C.
practice-vector-clocks-common-mistake = Error frecuente: no contar una recepción como evento, u olvidar el máximo.
practice-vector-clocks-mistake-increment = No contaste el propio evento.
practice-vector-clocks-mistake-maximum = Omitiste lo que el proceso ha sabido por los mensajes.
practice-vector-clocks-mistake-overwrite = Copiaste las entradas del mensaje en vez de tomar el máximo.
practice-vector-clocks-mistake-direct = Tomaste solo la entrada del emisor, pero un mensaje lleva el vector entero.

## Concurrent events

practice-concurrent-events-title = ¿Qué eventos son concurrentes con { $name }?
practice-concurrent-events-task = Elige todos los eventos que no ocurren ni antes ni después de { $name } según la relación happens-before.
practice-concurrent-events-field = Eventos
practice-concurrent-events-answer = { $count ->
    [one] Solo { $events } es concurrente con { $name }.
   *[other] Los eventos concurrentes con { $name } son { $events }.
}
practice-concurrent-events-reason = { $count ->
    [one] Ninguna cadena de eventos y mensajes lleva de { $events } a { $name }, ni al revés. No importa cuál esté dibujado más a la izquierda.
   *[other] Ninguna cadena de eventos y mensajes lleva de alguno de los eventos { $events } a { $name }, ni al revés. No importa cuál esté dibujado más a la izquierda.
}
practice-concurrent-events-rule = Un evento es concurrente si no está ni en el pasado ni en el futuro
practice-concurrent-events-past = El pasado de { $name }
practice-concurrent-events-past-text = { $count ->
    [0] Ningún evento lleva a { $name }.
   *[other] Si sigues las líneas y las flechas hacia delante, llegas a { $name } desde { $events }.
}
practice-concurrent-events-future = El futuro de { $name }
practice-concurrent-events-future-text = { $count ->
    [0] { $name } no lleva a ningún otro evento.
   *[other] Desde { $name } llegas a { $events }.
}
practice-concurrent-events-ordered = { $first } precede causalmente a { $last }, por la cadena roja { $chain }.
practice-concurrent-events-common-mistake = Error frecuente: suponer que un evento precede causalmente a otro porque ocurre antes en el tiempo.
practice-concurrent-events-mistake-earlier = Supusiste que todo evento anterior en el tiempo lo precede causalmente.
practice-concurrent-events-mistake-process = Pasaste por alto que los mensajes ordenan los eventos de procesos distintos.

## Consistent cuts

practice-consistent-cuts-title = ¿Es consistente este corte?
practice-consistent-cuts-task = El corte contiene todos los eventos a la izquierda de la línea discontinua. Si no es consistente, indica un mensaje que lo demuestre.
practice-consistent-cuts-verdict = Consistente
practice-consistent-cuts-proof = Mensaje
practice-consistent-cuts-cut = El corte
practice-consistent-cuts-inside = Dentro del corte
practice-consistent-cuts-end-inside = { $name } dentro
practice-consistent-cuts-end-outside = { $name } fuera
practice-consistent-cuts-yes = Este corte es consistente.
practice-consistent-cuts-yes-reason = Todo mensaje que se recibe dentro del corte también se envió dentro. { $message } cruza el corte, pero solo está en tránsito.
practice-consistent-cuts-no = Este corte no es consistente.
practice-consistent-cuts-no-reason = El corte contiene la recepción de { $message } en { $receive }, pero no su envío en { $send }. Un snapshot mostraría un mensaje que nunca se envió.
practice-consistent-cuts-rule = Si un corte consistente contiene la recepción de un mensaje, también contiene su envío
practice-consistent-cuts-backward = { $message } se recibe, pero no se ha enviado
practice-consistent-cuts-backward-text = Su recepción { $receive } está dentro del corte, y su envío { $send } está fuera.
practice-consistent-cuts-transit = { $message } está en tránsito, lo cual se permite
practice-consistent-cuts-transit-text = Su envío { $send } está dentro del corte, y su recepción { $receive } está fuera. Un snapshot lo registra como parte del estado del canal.
practice-consistent-cuts-common-mistake = Error frecuente: señalar un mensaje que solo está en tránsito, algo que un corte consistente permite.
practice-consistent-cuts-mistake-transit = Señalaste un mensaje que solo está en tránsito.
