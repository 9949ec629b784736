advice-check = Este timeout es mayor que el intervalo entre health checks ({ $interval }), así que pueden solaparse.
advice-check-trip = Este timeout es menor que el tiempo medio de ida y vuelta ({ $trip }), así que los backends sanos no superarán sus health checks.
advice-election = El timeout de elección es menor que el tiempo medio de ida y vuelta ({ $trip }), así que puede vencer antes de que un candidato reciba sus votos.
advice-heartbeat = El timeout de elección debería ser mayor que el intervalo de heartbeat ({ $heartbeat }). Si no, los seguidores inician elecciones aunque el líder funcione.
advice-load = La carga es { $load } veces la capacidad de los servidores, así que no dan abasto.
advice-range = El timeout de elección máximo es menor que el mínimo.
advice-timeout = Este timeout es menor que el tiempo medio de ida y vuelta ({ $trip }), así que vencerá en la mayoría de las peticiones.
