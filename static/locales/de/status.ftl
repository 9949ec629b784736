summary-all-hold = { $count ->
    [one] Die Garantie ist erfüllt
    [2] Beide Garantien sind erfüllt
   *[other] Alle { $count } Garantien sind erfüllt
}
summary-all-met = { $count ->
    [one] Die Anforderung ist erfüllt
    [2] Beide Anforderungen sind erfüllt
   *[other] Alle { $count } Anforderungen sind erfüllt
}
summary-no-violation = Bisher keine Verletzung
summary-violation-brief = Verletzung
summary-no-guarantees = Keine Garantien bei diesen Einstellungen
summary-lost-writes = { $count ->
    [0] Bestätigte Daten gingen verloren
    [one] Ein bestätigter Write ging verloren
   *[other] Bestätigte Writes gingen verloren
}
summary-stalled = Es gab einen Ausfall von über 10 s
summary-violated = Verletzt: { $what }
summary-violated-at = { $what } (bei { $time })
summary-invariant-at = Invariante bei { $time } verletzt: { $what }
summary-kept = Erfüllt
summary-broken = Garantie verletzt
summary-unpromised = Bei diesen Einstellungen nicht garantiert
summary-excused = { $cause ->
    [byzantine] Annahme nicht erfüllt: Zu viele byzantinische Server
    [disk] Annahme nicht erfüllt: Eine Platte fiel aus
    [disks] Annahme nicht erfüllt: Platten fielen aus
    [crash] Annahme nicht erfüllt: Ein Knoten stürzte ab
    [crashes] Annahme nicht erfüllt: Knoten stürzten ab
    [power] Annahme nicht erfüllt: Der Strom fiel aus
    [power-cuts] Annahme nicht erfüllt: Maschinen waren ohne Strom
    [pause] Annahme nicht erfüllt: Ein Prozess war pausiert
    [pauses] Annahme nicht erfüllt: Prozesse waren pausiert
    [partition] Annahme nicht erfüllt: Das Netz war partitioniert
    [loss] Annahme nicht erfüllt: Nachrichten gingen verloren
    [delay] Annahme nicht erfüllt: Nachrichten waren verzögert
    [clock] Annahme nicht erfüllt: Eine Uhr ging falsch
    [clocks] Annahme nicht erfüllt: Uhren gingen falsch
    [checks] Annahme nicht erfüllt: Health Checks konnten das Backend nicht ausschließen
   *[other] Annahme nicht erfüllt
}
summary-assumes = Annahmen: { $what }.
summary-live-threshold = Fehlschläge verletzen dies nur, wenn länger als 10 s keine Anfrage gelingt.
summary-guarantees = Garantien
summary-requirements = Anforderungen
summary-until-playhead = im bisherigen Lauf
summary-unpromised-group = Verletzt, aber nicht garantiert
summary-run = Lauf { $run }
summary-availability = Verfügbarkeit
summary-all-succeeded = { $span ->
    [run] Alle Anfragen in diesem Lauf waren erfolgreich
   *[second] Alle Anfragen der letzten Sekunde waren erfolgreich
}
summary-some-failed = { $span ->
    [run] { $share } der Anfragen in diesem Lauf schlugen fehl
   *[second] { $share } der Anfragen der letzten Sekunde schlugen fehl
}
summary-all-failed = { $span ->
    [run] Alle Anfragen in diesem Lauf schlugen fehl
   *[second] Alle Anfragen der letzten Sekunde schlugen fehl
}
summary-unanswered = { $span ->
    [run] In diesem Lauf kam keine Antwort
   *[second] Seit einer Sekunde keine Antwort
}
summary-no-requests = { $span ->
    [run] In diesem Lauf endete keine Anfrage
   *[second] In der letzten Sekunde endete keine Anfrage
}
summary-overdue = { $overdue ->
    [one] 1 Anfrage ist überfällig
   *[other] Einige Anfragen sind überfällig
}
summary-startup = Einige Anfragen schlugen fehl, bevor der erste Leader bereit war
summary-request-counts = { $span ->
    [run] Ganzer Lauf: { $ok } erfolgreich, { $failed } mit Fehler oder Timeout, { $overdue } überfällig.
   *[second] Letzte Sekunde: { $ok } erfolgreich, { $failed } mit Fehler oder Timeout. Jetzt: { $overdue } überfällig.
}
summary-failed-brief = Anfragen schlugen fehl
summary-overdue-brief = Anfragen sind überfällig
summary-no-faults = Keine aktive Störung
summary-invite = { $input ->
    [touch] Keine aktive Störung. Tippe auf einen Knoten, eine Verbindung oder eine Box, um eine auszulösen.
   *[mouse] Keine aktive Störung. Klicke auf einen Knoten, eine Verbindung oder eine Box, um eine auszulösen.
}
summary-fault-count = { $count ->
    [one] Ein Fehler ist aktiv
   *[other] { $count } Fehler sind aktiv
}
summary-heal = Alle beheben
summary-list = { $first } und { $last }
summary-down = { $count ->
    [one] { $names } ist ausgefallen
   *[other] { $names } sind ausgefallen
}
summary-paused = { $count ->
    [one] { $names } ist pausiert
   *[other] { $names } sind pausiert
}
summary-slow = { $count ->
    [one] { $names } ist langsam
   *[other] { $names } sind langsam
}
summary-cut-off = { $count ->
    [one] { $names } kann { $others } nicht erreichen
   *[other] { $names } können { $others } nicht erreichen
}
summary-other-nodes = die übrigen Knoten
summary-groups = Diese Gruppen erreichen einander nicht: { $groups }
summary-group = eine mit { $names }
summary-between = zwischen { $from } und { $to }
summary-from-to = von { $from } zu { $to }
summary-everywhere = { $what } (ganzer Cluster)
summary-partitioned = Das Netz ist partitioniert
summary-fault = Aktive Störung: { $what }
summary-fault-cut = Eine Verbindung ist getrennt
summary-fault-one-way = Eine Verbindung ist in einer Richtung getrennt
summary-fault-loss = Nachrichten gehen verloren
summary-fault-latency = Nachrichten sind verzögert
summary-fault-disk-stalled = Eine Platte hängt
summary-fault-disk-full = Eine Platte ist voll
summary-fault-clock-offset = Eine Uhr geht falsch
summary-fault-clock-drift = Eine Uhr driftet
summary-fault-traffic-spike = Es gibt eine Lastspitze
summary-fault-chaos = Zufällige Störungen werden ausgelöst

versus-no-violation = Bisher in keinem Lauf eine Verletzung
versus-both = Beide Läufe: { $what }
versus-run = Lauf { $run }: { $what }
versus-only = Nur in Lauf { $run }: { $what }
versus-no-remedy = Der Unterschied zwischen A und B hat das nicht verhindert.
versus-guarantee = Nur Lauf { $run } garantiert unter seinen Annahmen: { $what }
versus-requests = In beiden Läufen sind Anfragen fehlgeschlagen oder überfällig.
versus-trade-off = Jeder Lauf gibt eine Garantie, die der andere nicht gibt.
versus-lacking = Nur im anderen Lauf garantiert
versus-latency = Die p99-Latenz beträgt bisher { $a } in Lauf A und { $b } in Lauf B.
