# Anti-entropy, last writer wins.

anti-entropy-lww = Antientropía, gana la última
    .summary = Todos los nodos aceptan lecturas y escrituras. Pares al azar se ponen de acuerdo; gana la marca de tiempo más alta.
anti-entropy-lww-param-interval = Antientropía cada
    .help = Cada cuánto se pone de acuerdo un nodo con otro al azar.
anti-entropy-lww-param-sync =
    .help = Tiempo hasta que una escritura es durable; la respuesta al cliente lo espera.
anti-entropy-lww-param-broken =
    .help = Un error para que lo encuentres: de dos versiones, un nodo se queda con la que le llega la última, sean cuales sean sus marcas de tiempo.
    .last_arrival = Se queda con lo último que llega
anti-entropy-lww-series-divergent-keys = Claves que difieren
anti-entropy-lww-series-discarded = Escrituras que perdieron
anti-entropy-lww-lane-agreement = Acuerdo
anti-entropy-lww-promise-eventual = Al final todos los nodos tienen los mismos valores.
anti-entropy-lww-promise-linearizable = Una lectura puede devolver un valor viejo, y una escritura confirmada puede perder contra otra con una marca de tiempo más alta.
anti-entropy-lww-promise-available = Cualquier nodo responde, esté aislado de lo que esté.

role-replica = Réplica
lww-discards = descarta la escritura de { $client } en la clave { $key } y la confirma: su reloj dice { $clock }, la versión que conserva es de { $kept }
anti-entropy-repaired = tomó { $count ->
    [one] { $count } valor más nuevo
   *[other] { $count } valores más nuevos
 } de { $peer }
lww-rounds = rondas
lww-lost-here = escrituras que perdieron aquí
invariant-newer-stays = gana la última escritura
breach-lww-newer = { $node } deja una versión de la clave { $key } por otra con una marca de tiempo más baja
members-anti-entropy-lww = Cada réplica tiene la lista de las demás desde el principio, así que no entra ninguna después.
