scene-key-follow = Seguir clave
scene-key-choose = Seguir la clave { $key }
scene-key-following = Siguiendo la clave { $key }

scene-key-role = { $role ->
    [replica] réplica de { $key }
    [coordinator] coordinador
   *[both] réplica de { $key }, coordinador
}
scene-key-hints-for = { $count ->
    [one] 1 hint para { $node }
   *[other] { $count } hints para { $node }
}
scene-key-role-with-hints = { $role ->
    [replica] réplica de { $key }
    [coordinator] coordinador
   *[both] réplica de { $key }, coordinador
}, { $count ->
    [one] 1 hint para { $node }
   *[other] { $count } hints para { $node }
}
scene-key-marker = { $key }
    .marker = La clave { $key } está en el { $place } del espacio de claves.
scene-key-holds = contiene { $key }
scene-key-responded = { $action ->
    [read] respondió
   *[write] confirmó
}

scene-key-ring = Anillo
scene-key-tokens = { $count ->
    [one] 1 token
   *[other] { $number } tokens
}
scene-key-token-rank = { $rank ->
    [1] primera
    [2] segunda
    [3] tercera
   *[other] n.º { $rank }
}
scene-key-token-skipped = omitido

scene-key-replica-responded = { $action ->
    [read] respondió a la lectura
   *[write] confirmó la escritura
}
scene-key-replica-skipped = marcada como caída, así que { $coordinator } no le envió nada
scene-key-replica-current = al día
scene-key-replica-not-asked = no fue consultada
scene-key-replica-silent = { $action ->
    [read] no ha respondido a la lectura
   *[write] no ha confirmado la escritura
}

scene-key-needs = exige { $needed } de { $total }
scene-key-waiting = { $action ->
    [read] La lectura
   *[write] La escritura
} espera a { $count ->
    [one] 1 réplica más.
   *[other] { $count } réplicas más.
}
scene-key-replicas-disagree = Las réplicas discrepan, así que la lectura necesita otra ronda.
scene-key-hint-suffices = La escritura en { $time } tuvo éxito solo con un hint.
scene-key-read = { $count ->
    [one] 1 réplica respondió, así que la lectura en { $time } tuvo éxito.
   *[other] { $count } réplicas respondieron, así que la lectura en { $time } tuvo éxito.
}
scene-key-written = { $count ->
    [one] 1 réplica confirmó, así que la escritura en { $time } tuvo éxito.
   *[other] { $count } réplicas confirmaron, así que la escritura en { $time } tuvo éxito.
}
scene-key-failed = { $action ->
    [read] Respondieron muy pocas réplicas, así que la lectura falló.
   *[write] Confirmaron muy pocas réplicas, así que el cliente recibió un error.
}
scene-key-rejected = { $action ->
    [read] { $node } rechazó la lectura, porque había muy pocas réplicas disponibles.
   *[write] { $node } rechazó la escritura, porque había muy pocas réplicas disponibles.
}
scene-key-abandoned = { $action ->
    [read] { $node } se cayó durante la lectura.
   *[write] { $node } se cayó durante la escritura.
}
scene-key-no-request = Ningún cliente ha usado aún esta clave.
