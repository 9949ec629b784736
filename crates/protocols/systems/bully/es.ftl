bully = Bully
    .summary = Coordina el nodo activo más alto. Quien echa de menos al coordinador pregunta a todos los más altos.
bully-param-check = Intervalo de chequeo
    .help = Cada cuánto pregunta el coordinador a los demás si lo siguen.
bully-param-patience = Silencio antes de elegir
    .help = Un nodo al que nadie pregunta durante este tiempo da al coordinador por caído.
bully-param-timeout = Esperar respuestas
    .help = Un nodo al que no responde ninguno más alto durante este tiempo coordina. Tiene que cubrir una ida y vuelta.
bully-param-broken =
    .help = Un error para que lo encuentres: quien convoca una elección se anuncia al instante.
    .no_wait = No espera respuestas
bully-series-electing = Nodos en una elección
bully-promise-one-coordinator = Cuando paran las caídas y los reinicios, todos los nodos siguen al más alto que está activo.

role-member = Miembro
role-electing = En una elección
bully-elects = empieza una elección: pregunta a todos los nodos más altos si están activos
bully-coordinates = coordina: no respondió ningún nodo más alto
bully-gives-way = cede el paso a { $coordinator }, que es más alto
bully-not-followed = empieza una elección: { $node } sigue a otro
bully-misses = da a { $coordinator } por caído: no le preguntó durante más tiempo que su paciencia
bully-timer = esperando
bully-follows = sigue a
bully-jobs = trabajos hechos
bully-elections = elecciones empezadas
bully-sent-election = Election enviados
bully-sent-answer = Answer enviados
bully-sent-coordinator = Coordinator enviados
invariant-bully-highest = manda el más alto
breach-bully-apart = { $node } no sigue a { $highest }, el nodo más alto, mucho después de la última caída o arranque
breach-bully-highest = { $node } coordina aunque { $higher } es más alto y estuvo activo todo el tiempo
members-bully = Cada nodo conoce a todos los demás desde el principio, así que no entra ninguno después.

kind-coordinator = Coordinador
kind-follows = Sigue

phrase-follows = sigue a { $leader }
phrase-asks = pregunta
phrase-was-answered = tiene respuesta
# Aún sin traducir.
phrase-follows-nobody = follows nobody
