practice-clock-offset-title = ¿Qué desfase tiene el reloj del servidor?
practice-clock-offset-task = El cliente { $client } pide la hora al servidor { $server }. Cada uno toma dos marcas de tiempo con su propio reloj. Estima el desfase del reloj del servidor como lo hace NTP e indica la cota de error.
practice-clock-offset-assumption = Los relojes no tienen deriva. Los dos mensajes pueden tener latencias distintas.
practice-clock-offset-offset = Desfase
practice-clock-offset-offset-hint = El desfase es negativo si el reloj del servidor va atrasado respecto al del cliente.
practice-clock-offset-bound = Cota de error
practice-clock-offset-bound-hint = La cota de error indica cuánto puede alejarse el desfase real de tu estimación.

## The picture and the table

practice-clock-offset-client = Cliente
practice-clock-offset-server = Servidor
practice-clock-offset-request = petición
practice-clock-offset-reply = respuesta
practice-clock-offset-scale = Tiempos en ms. El diagrama no está a escala.
practice-clock-offset-processing = procesamiento: { $processing } ms
practice-clock-offset-processing-short = { $processing } ms
practice-clock-offset-round-trip = ida y vuelta: { $trip } ms
practice-clock-offset-interval = Desfases posibles: { $offset } ± { $bound } ms
practice-clock-offset-callout = Desfase real: { $truth } ms
practice-clock-offset-timestamps = Las cuatro marcas de tiempo
practice-clock-offset-timestamp = Marca de tiempo
practice-clock-offset-event = Evento
practice-clock-offset-clock = Reloj
practice-clock-offset-time = Tiempo (ms)
practice-clock-offset-t1 = El cliente envía la petición.
practice-clock-offset-t2 = El servidor recibe la petición.
practice-clock-offset-t3 = El servidor envía la respuesta.
practice-clock-offset-t4 = El cliente recibe la respuesta.

## The explanation

practice-clock-offset-ahead = El reloj del servidor va { $size } ms adelantado, con un margen de { $bound } ms.
practice-clock-offset-behind = El reloj del servidor va { $size } ms atrasado, con un margen de { $bound } ms.
practice-clock-offset-reason = El desfase es (({ $second } − { $first }) + ({ $third } − { $fourth })) / 2 = { $offset } ms. La ida y vuelta duró { $trip } ms, de los que el servidor dedicó { $processing } ms al procesamiento. La cota de error es la mitad de los { $delay } ms restantes.
practice-clock-offset-rule = NTP supone que los dos mensajes tardan lo mismo
practice-clock-offset-check-offset = Desfase = ((t2 − t1) + (t3 − t4)) / 2
practice-clock-offset-check-offset-text = A t2 − t1 le sobra la latencia de la petición, y a t3 − t4 le falta la de la respuesta. Su media es ({ $outward } { $back }) / 2.
practice-clock-offset-check-delay = Retardo de red = (t4 − t1) − (t3 − t2)
practice-clock-offset-check-delay-text = Resta el tiempo de procesamiento del servidor al tiempo de ida y vuelta: { $trip } − { $processing }.
practice-clock-offset-check-bound = Cota de error = retardo de red / 2
practice-clock-offset-check-bound-text = NTP supone { $bound } ms en cada sentido, pero cualquiera de los mensajes pudo tardar entre 0 y { $delay } ms.
practice-clock-offset-check-truth = El desfase real, que el cliente no puede conocer
practice-clock-offset-check-truth-text = En esta ejecución, la petición tardó { $request } ms y la respuesta { $reply } ms. La estimación se desvía { $miss } ms, dentro de la cota.

## Mistakes and the run

practice-clock-offset-common-mistake = Error habitual: contar el tiempo de procesamiento del servidor como retardo de red.
practice-clock-offset-mistake-processing = Has contado el tiempo de procesamiento del servidor como retardo de red.
practice-clock-offset-mistake-sign = Has invertido el signo del desfase, que es el reloj del servidor menos el del cliente.
practice-clock-offset-mistake-whole-delay = Has dado como cota de error todo el retardo de red, en lugar de la mitad.
practice-clock-offset-mistake-one-way = Has comparado las marcas de tiempo de un solo mensaje, como si hubiera llegado al instante.
practice-clock-offset-run-notes = La respuesta de { $server } está a punto de llegar a { $client }. Reproduce la ejecución o avanza al siguiente evento para ver la estimación de { $client }.
practice-clock-offset-run-moment = Al llegar la respuesta, { $client } estima el desfase del reloj de { $server } en { $offset } ± { $bound } ms. El desfase real es de { $truth } ms. Un desfase es relativo, así que no importa qué reloj esté mal.
