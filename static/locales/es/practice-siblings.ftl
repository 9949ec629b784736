# $first, $second and $third are the surviving versions. $firstnode and so on are the nodes for which they have the highest counter.

practice-siblings-title = ¿Qué versiones sobreviven?
practice-siblings-task = Las réplicas de Dynamo guardan estas cinco versiones de un carrito. El reloj vectorial de cada versión cuenta las escrituras que han coordinado n1, n2 y n3. Un read repair reúne ahora las cinco. Elige las versiones que conservan las réplicas.
practice-siblings-assumption = Las versiones concurrentes se conservan como siblings, y ningún cliente las ha fusionado aún.
practice-siblings-field = Versiones conservadas

## The picture and the table

practice-siblings-clocks = Relojes vectoriales
practice-siblings-counters = cada número cuenta las escrituras que ha coordinado un nodo
practice-siblings-version = Versión
practice-siblings-dominated-by = Dominada por { $successor }
practice-siblings-legend = Mayor que en cualquier otra versión
practice-siblings-legend-wrong = Tu error

## The explanation

practice-siblings-answer-one = Solo sobrevive { $first }.
practice-siblings-answer-two = { $first } y { $second } sobreviven como siblings.
practice-siblings-answer-three = { $first }, { $second } y { $third } sobreviven como siblings.
practice-siblings-reason-one = El reloj de { $first }, { $clock }, es mayor o igual que todos los demás en las tres entradas. Por tanto, { $first } desciende de las otras versiones y las reemplaza.
practice-siblings-reason-two = { $first } tiene el contador más alto de { $firstnode }, y { $second } el de { $secondnode }, así que son concurrentes. Cada una de las demás es una antecesora: una de estas dos la iguala o supera en todas las entradas.
practice-siblings-reason-three = { $first } tiene el contador más alto de { $firstnode }, { $second } el de { $secondnode } y { $third } el de { $thirdnode }, así que son concurrentes. Cada una de las demás es una antecesora: una de estas tres la iguala o supera en todas las entradas.
practice-siblings-rule = Descarta una versión solo si otra la domina, es decir, si la iguala o supera en todas las entradas
practice-siblings-check = Versión { $name }: { $clock }
practice-siblings-kept = Se conserva
practice-siblings-discarded = Se descarta
practice-siblings-highest = Su contador de { $node } es { $counter }, y el de todas las demás versiones es menor.
practice-siblings-dominated = { $successor } la iguala o supera en todas las entradas: { $comparisons }.

## Mistakes, and the run

practice-siblings-common-mistake = Error frecuente: comparar las sumas de los relojes en vez de cada entrada.
practice-siblings-mistake-sums = Has elegido por la suma más alta, pero una versión con una suma menor puede incluir una escritura que les falta a las demás.
practice-siblings-run-notes = Las réplicas guardan las cinco versiones del problema. Los relojes aparecen entre corchetes, sin las entradas que valen 0. Pulsa «Reproducir» para ver cómo una lectura reúne las versiones y repara las réplicas.
