bully = Bully
    .summary = El nodo activo con el ID más alto es el coordinador. Un nodo que sospecha su caída consulta a todos los nodos superiores.
bully-param-check = Intervalo de chequeo
    .help = Cada cuánto pregunta el coordinador a los demás si lo siguen.
bully-param-patience = Timeout del coordinador
    .help = Un nodo al que nadie pregunta durante este tiempo da al coordinador por caído.
bully-param-timeout = Timeout de respuesta
    .help = Un nodo pasa a ser coordinador si ningún nodo superior responde en este tiempo. Debe cubrir una ida y vuelta.
bully-param-broken =
    .help = Introduce un error: un nodo que inicia una elección se declara coordinador al instante.
    .no_wait = No espera respuestas
bully-series-electing = Nodos en una elección
bully-promise-one-coordinator = Cuando paran las caídas y los reinicios, todos los nodos siguen al más alto que está activo.

role-member = Miembro
role-electing = En una elección
bully-elects = inicia una elección enviando Election a todos los nodos superiores
bully-coordinates = pasa a ser coordinador porque no respondió ningún nodo superior
bully-gives-way = cede el puesto a { $coordinator }, que tiene un ID más alto
bully-not-followed = inicia una elección porque { $node } sigue a otro coordinador
bully-misses = da a { $coordinator } por caído porque no llegó ningún chequeo dentro del timeout
bully-timer = esperando
bully-follows = sigue a
bully-jobs = trabajos hechos
bully-elections = elecciones empezadas
bully-sent-election = Election enviados
bully-sent-answer = Answer enviados
bully-sent-coordinator = Coordinator enviados
invariant-bully-highest = gana el ID más alto
breach-bully-apart = { $node } no acepta a { $highest } como coordinador, aunque { $highest } es el nodo más alto que no se ha caído
breach-bully-highest = { $node } coordina aunque { $higher } es más alto y estuvo activo todo el tiempo
members-bully = Cada nodo conoce a todos los demás desde el principio, así que no entra ninguno después.

kind-coordinator = Coordinador
kind-follows = Sigue

phrase-follows = sigue a { $leader }
phrase-asks = espera respuestas
phrase-was-answered = espera al coordinador
phrase-follows-nobody = sin coordinador

# Texts on the map and the board.
scene-bully-board = ¿Quién es el coordinador?
scene-bully-seen-by = Según
scene-bully-coordinator = coordinador
scene-bully-follows = sigue a { $node }
scene-bully-electing = convoca elección
scene-bully-outranked = ha sido superado
scene-bully-unreachable = no oye a { $node }
scene-bully-coordinators = Coordinadores
scene-bully-agreeing = Nodos que aceptan a { $node }
scene-bully-legend-coordinator = Es el coordinador
scene-bully-legend-follower = Sigue a este nodo
scene-bully-legend-challenged = Election enviado
scene-bully-rule = un nodo asume el cargo si no responde ninguno mayor
scene-bully-cut-off = no oye a los nodos mayores
