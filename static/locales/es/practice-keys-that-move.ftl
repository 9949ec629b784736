practice-keys-that-move-title = { $change ->
    [join] ¿Qué claves se mueven cuando entra { $node }?
   *[leave] ¿Qué claves se mueven cuando sale { $node }?
}
practice-keys-that-move-task = { $change ->
    [join] En este anillo hash, cada clave pertenece al siguiente nodo en sentido horario. Los números son posiciones, y { $node } entra en la posición { $position }. Elige las claves que se mueven y el nodo que las tenía.
   *[leave] En este anillo hash, cada clave pertenece al siguiente nodo en sentido horario. Los números son posiciones, y { $node }, en la posición { $position }, sale del anillo. Elige las claves que se mueven y el nodo que las recibe.
}
practice-keys-that-move-assumption = No hay nodos virtuales ni réplicas.
practice-keys-that-move-keys = Claves
practice-keys-that-move-partner = { $change ->
    [join] Propietario anterior
   *[leave] Nuevo propietario
}

## The picture and the tables

practice-keys-that-move-positions = Posiciones
practice-keys-that-move-extent = de 0 a 99
practice-keys-that-move-node = Nodo
practice-keys-that-move-subject = { $change ->
    [join] Nodo nuevo
   *[leave] Nodo que sale
}
practice-keys-that-move-key = Clave
practice-keys-that-move-key-moves = Se mueve
practice-keys-that-move-key-stays = Se queda
practice-keys-that-move-wrong = Elección errónea
practice-keys-that-move-own-range = Rango de { $node }
practice-keys-that-move-callout = { $giver } → { $taker }
practice-keys-that-move-nodes = Nodos, en sentido horario desde la posición 0
practice-keys-that-move-position = Posición (de 0 a 99)
practice-keys-that-move-change = Cambio
practice-keys-that-move-changes = { $change ->
    [join] entra
   *[leave] sale
}
practice-keys-that-move-remains = se queda

## The explanation

practice-keys-that-move-headline = { $count ->
    [one] La clave { $keys } pasa de { $giver } a { $taker }.
   *[other] Las claves { $keys } pasan de { $giver } a { $taker }.
}
practice-keys-that-move-range = { $change ->
    [join] { $node } recibe las posiciones de { $start } a { $position }.
   *[leave] { $node } cede las posiciones de { $start } a { $position }.
}
practice-keys-that-move-range-wraps = { $change ->
    [join] { $node } recibe las posiciones de { $start } a 99 y de 0 a { $position }.
   *[leave] { $node } cede las posiciones de { $start } a 99 y de 0 a { $position }.
}
practice-keys-that-move-reason = { $change ->
    [join] Antes de su entrada, el siguiente nodo en sentido horario desde esas posiciones era { $partner }.
   *[leave] Tras su salida, el siguiente nodo en sentido horario desde esas posiciones es { $partner }.
}
practice-keys-that-move-rule = A cada nodo le pertenece el rango que termina en su posición
practice-keys-that-move-check-range = ¿Cuál es el rango de { $node }?
practice-keys-that-move-check-range-text = Empieza justo después del nodo anterior, { $predecessor } en { $after }, y llega en sentido horario hasta { $node } en { $position }.
practice-keys-that-move-check-keys = ¿Qué claves hay en ese rango?
practice-keys-that-move-check-keys-text = { $stays ->
    [one] Ninguna otra clave se mueve. La clave { $staying } está después de { $node }, así que se queda en { $partner }.
   *[other] Ninguna otra clave se mueve. Las claves { $staying } están después de { $node }, así que se quedan en { $partner }.
}
practice-keys-that-move-check-partner = ¿A qué nodo pertenece ese rango sin { $node }?
practice-keys-that-move-check-partner-text = Sigue en sentido horario desde la posición { $position }. El siguiente nodo es { $partner }, en { $end }.

## Mistakes and the run

practice-keys-that-move-common-mistake = Error habitual: mover las claves que están después del nodo en lugar de las que están antes.
practice-keys-that-move-mistake-arc = Has elegido las claves que están después del nodo, pero a un nodo le pertenecen las que están antes.
practice-keys-that-move-mistake-both-arcs = Has elegido las claves de ambos lados del nodo, pero las que están después no cambian de propietario.
practice-keys-that-move-mistake-wrap = Has cortado el rango en 0, pero en el anillo después del 99 viene el 0.
practice-keys-that-move-mistake-neighbor = Has elegido el vecino en sentido antihorario, pero las claves pertenecen al siguiente nodo en sentido horario.
practice-keys-that-move-run-notes = { $change ->
    [join] { $node } está a punto de entrar. Reproduce la ejecución para ver el traspaso. El nombre de cada clave empieza por su posición, y los nodos que no aparecen en el problema ya han salido.
   *[leave] { $node } está a punto de salir. Reproduce la ejecución para ver el traspaso. El nombre de cada clave empieza por su posición, y los nodos que no aparecen en el problema ya han salido.
}
