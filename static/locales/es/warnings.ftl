# Advertencias sobre un documento válido.
warning-short-run = La ejecución termina tras { $end }, probablemente antes del primer bloque. Pon una duración (duration) mayor, como "24h".
warning-semantics = Este escenario se guardó con otra versión de netsplit, así que la ejecución puede diferir de la original.
warning-late = { $path } está programado para { $at }, pero la ejecución termina en { $end }. Adelántalo o aumenta "duration".
warning-no-leader = { $path } apunta al líder, pero { $system } nunca tiene uno, así que el fallo no tiene efecto. Indica un nodo en su lugar.
warning-action-node = { $path } no tiene efecto porque { $kind } no se aplica a { $node }.
warning-second-payment = { $path } no tiene efecto porque Alice solo tiene una moneda y ya ha pagado con ella.
warning-metric = { $path } nunca puede cumplirse: { $system } no tiene la métrica «{ $name }».
warning-message = { $path } nunca puede cumplirse: { $system } no tiene el tipo de mensaje «{ $name }».
warning-fact = { $path } nunca puede cumplirse: ningún nodo de { $system } tiene el dato «{ $name }».
warning-value = { $path } espera que «{ $fact }» pase a ser «{ $name }», pero ese valor no existe en { $system }.
warning-near = ¿Quieres decir «{ $near }»?
warning-known = Disponibles: { $known }.
