scene-key-follow = Schlüssel verfolgen
scene-key-choose = Den Schlüssel { $key } verfolgen
scene-key-following = Der Schlüssel { $key } wird verfolgt

scene-key-role = { $role ->
    [replica] Replikat von { $key }
    [coordinator] Koordinator
   *[both] Replikat von { $key }, Koordinator
}
scene-key-hints-for = { $count ->
    [one] 1 Hint für { $node }
   *[other] { $count } Hints für { $node }
}
scene-key-role-with-hints = { $role ->
    [replica] Replikat von { $key }
    [coordinator] Koordinator
   *[both] Replikat von { $key }, Koordinator
}, { $count ->
    [one] 1 Hint für { $node }
   *[other] { $count } Hints für { $node }
}
scene-key-marker = { $key }
    .marker = Der Schlüssel { $key } liegt bei { $place } des Schlüsselraums.
scene-key-holds = enthält { $key }
scene-key-responded = { $action ->
    [read] geantwortet
   *[write] bestätigt
}

scene-key-ring = Token-Ring
scene-key-tokens = { $count ->
    [one] 1 Token
   *[other] { $number } Tokens
}
scene-key-token-rank = { $rank ->
    [1] erstes
    [2] zweites
    [3] drittes
   *[other] Nr. { $rank }
}
scene-key-token-skipped = entfällt

scene-key-replica-responded = { $action ->
    [read] hat geantwortet
   *[write] hat bestätigt
}
scene-key-replica-skipped = galt als ausgefallen, daher hat { $coordinator } nichts gesendet
scene-key-replica-current = aktuell
scene-key-replica-not-asked = wurde nicht gefragt
scene-key-replica-silent = { $action ->
    [read] hat den Read nicht beantwortet
   *[write] hat den Write nicht bestätigt
}

scene-key-needs = { $needed } von { $total } nötig
scene-key-waiting = { $action ->
    [read] Der Lesezugriff
   *[write] Der Schreibzugriff
} wartet noch auf { $count ->
    [one] 1 Replikat.
   *[other] { $count } Replikate.
}
scene-key-replicas-disagree = Die Replikate weichen voneinander ab, daher folgt eine weitere Runde.
scene-key-hint-suffices = Der Schreibzugriff bei { $time } gelang allein mit einem Hint.
scene-key-read = { $count ->
    [one] 1 Replikat hat geantwortet, also gelang das Lesen bei { $time }.
   *[other] { $count } Replikate haben geantwortet, also gelang das Lesen bei { $time }.
}
scene-key-written = { $count ->
    [one] 1 Replikat hat bestätigt, also gelang das Schreiben bei { $time }.
   *[other] { $count } Replikate haben bestätigt, also gelang das Schreiben bei { $time }.
}
scene-key-failed = { $action ->
    [read] Zu wenige Replikate haben geantwortet, also scheiterte das Lesen.
   *[write] Zu wenige Replikate haben bestätigt, also erhielt der Client einen Fehler.
}
scene-key-rejected = { $action ->
    [read] { $node } lehnte das Lesen ab, weil zu wenige Replikate verfügbar waren.
   *[write] { $node } lehnte das Schreiben ab, weil zu wenige Replikate verfügbar waren.
}
scene-key-abandoned = { $action ->
    [read] { $node } ist beim Lesen abgestürzt.
   *[write] { $node } ist beim Schreiben abgestürzt.
}
scene-key-no-request = Noch kein Client hat diesen Schlüssel benutzt.
