# Epidemics.

epidemics = Epidemien
    .purpose = Verbreitet Updates per Gossip
    .summary = Ein Update verbreitet sich per Gossip: Jeder Standort gibt es weiter, bis seine Peers es schon kennen. Anti-Entropy erreicht die übrigen Standorte.
epidemics-param-cycle = Zyklus
    .help = Dauer einer Gossip-Runde. In jedem Zyklus kontaktiert ein Standort einen zufälligen Peer.
epidemics-param-rumors = Rumor Mongering
    .help = Bei Push sendet ein Standort seine Gerüchte an einen Peer. Bei Pull fragt er danach, was die letzten Standorte früher erreicht.
    .push = Push
    .pull = Pull
    .push_pull = Push und Pull
    .off = Keine Gerüchte
epidemics-param-k = Kontaktlimit (k)
    .help = Nach wie vielen unnötigen Kontakten ein Standort ein Gerücht nicht mehr verbreitet. Ein größeres k verfehlt weniger Standorte, erzeugt aber mehr Traffic.
epidemics-param-interest = Abbruchregel
    .help = Ein Standort hört nach k unnötigen Kontakten in Folge auf, oder nach jedem mit Wahrscheinlichkeit 1/k.
    .counter = Zähler (k Kontakte)
    .coin = Münze (Wahrscheinlichkeit 1/k)
epidemics-param-feedback = Feedback
    .help = Der Empfänger meldet, ob er das Gerücht schon kannte. Ohne Feedback zählt jeder Kontakt als unnötig.
epidemics-param-minimize = Minimierung
    .help = Kennen bei Push und Pull beide Standorte das Gerücht, erhöht nur der mit dem kleineren Zähler seinen Stand.
epidemics-param-connections = Verbindungslimit
    .help = Wie viele eingehende Kontakte ein Standort pro Zyklus annimmt. 0 bedeutet kein Limit.
epidemics-param-hunt = Hunt-Limit
    .help = Wie viele andere Peers ein Standort nach einer Ablehnung im selben Zyklus versucht.
epidemics-param-mail = Direct Mail
    .help = Der Standort, der einen Schreibzugriff annimmt, sendet ihn zusätzlich einmal an alle anderen.
epidemics-param-anti-entropy = Anti-Entropy
    .help = Zwei Standorte vergleichen alle Daten und beheben die Unterschiede. Push aktualisiert den kontaktierten Standort, Pull den Initiator.
    .off = Aus
    .push = Push
    .pull = Pull
    .push_pull = Push und Pull
epidemics-param-anti-entropy-every = Anti-Entropy-Intervall
    .help = Wie oft ein Standort seine Daten mit einem zufälligen Peer vergleicht.
epidemics-param-certificates = Death Certificates
    .help = Eine Löschung hinterlässt ein Death Certificate (Tombstone), das sich wie ein Update verbreitet. Sonst bringt ein Standort, der die Löschung verpasst hat, den Eintrag zurück.
epidemics-param-certificate-for = Aufbewahrung der Zertifikate
    .help = Wie lange jeder Standort ein Death Certificate aufbewahrt. Das Paper verwendet 30 Tage.
epidemics-param-dormant-for = Aufbewahrung ruhender Zertifikate
    .help = Wie viel länger einige Standorte eine ruhende Kopie des Zertifikats behalten. Sie wird reaktiviert, wenn der gelöschte Eintrag wieder auftaucht.
epidemics-param-keepers = Aufbewahrende Standorte
    .help = Wie viele Standorte ein ruhendes Certificate behalten.
epidemics-param-distance = Distanzexponent
    .help = Die Standorte liegen auf einem quadratischen Gitter, und ein Peer im Abstand d wird proportional zu d^-a gewählt. Dies setzt a. Bei 0 sind alle gleich wahrscheinlich.
epidemics-param-together = Synchrone Zyklen
    .help = Alle Zyklen beginnen im selben Augenblick, wie in den Simulationen des Papers.
epidemics-param-sync =
    .help = Wie lange es dauert, einen Schreibzugriff auf die Platte zu bringen. Die Antwort wartet darauf.
epidemics-param-broken =
    .help = Baut einen Bug ein: Ein ruhendes Death Certificate wird nicht reaktiviert, wenn der gelöschte Eintrag wieder auftaucht.
    .sleeps_on = Zertifikate ruhen weiter
epidemics-series-told = Erreichte Standorte (%)
epidemics-series-spreading = Verbreitende Standorte (%)
epidemics-series-copies = Gesendete Kopien pro Standort
epidemics-series-dropped = Durch Konflikte verlorene Writes
epidemics-lane-told = Erreicht (%)
epidemics-lane-spreading = Verbreitend (%)
epidemics-plot-missed = Verfehlte Standorte nach Traffic
    .along = gesendete Kopien pro Standort, m
    .theory = zufällige Peers: e^−m
epidemics-promise-eventual = Alle Standorte konvergieren irgendwann.
epidemics-promise-eventual-never = Ein Gerücht kann aussterben, bevor es alle Standorte erreicht. Ohne Anti-Entropy bleiben die übrigen veraltet.
epidemics-promise-deletes = Ein gelöschter Eintrag kehrt nicht zurück, wenn jeder Standort vor Ablauf der Death Certificates von der Löschung erfährt.
epidemics-promise-deletes-never = Ohne Death Certificates bringt ein Standort, der eine Löschung verpasst hat, den Eintrag zurück.
epidemics-promise-linearizable = Gelesene Werte können veraltet sein, und ein bestätigter Schreibzugriff kann gegen einen mit höherem Zeitstempel verlieren.
epidemics-promise-available = Auch wenn die Replikate voneinander getrennt sind, wartet kein Client länger als 10 s auf eine erfolgreiche Antwort.

group-rumors = Gerüchte
group-others = Direct Mail und Anti-Entropy
group-deletes = Löschen
role-not-told = Nicht erreicht
role-just-told = Gerade erreicht
role-spreads = Verbreitet
role-silent = Verbreitet nicht
epidemics-awakens = reaktiviert sein Death Certificate für { $key }, weil eine ältere Version aufgetaucht ist
epidemics-repaired = erhält per Anti-Entropy { $count ->
        [one] { $count } neueren Eintrag
       *[other] { $count } neuere Einträge
    } von { $peer }
epidemics-spreads = aktive Gerüchte
epidemics-sent = gesendete Kopien
invariant-certificate-wakes = Reaktivierung von Zertifikaten
breach-epidemics-asleep = { $node } lässt sein Death Certificate für { $key } ruhen, obwohl eine ältere Version aufgetaucht ist
invariant-deleted-stays = Dauerhaftigkeit von Löschungen
breach-epidemics-deleted = { $node } speichert { $key } wieder, obwohl die Löschung dort bekannt war
members-epidemics = Jeder Standort hat eine feste Liste von Peers, daher kann später keiner beitreten.

kind-busy = Beschäftigt
kind-exchange = Austausch
kind-feedback = Rückmeldung
kind-mail = Direkte Post
kind-rumors = Gerüchte
kind-versions = Versionen

phrase-version-dormant = { $value } bei { $time } ms von { $node }, ruhend
phrase-deleted-version-dormant = gelöscht bei { $time } ms von { $node }, ruhend
phrase-version-hot = { $value } bei { $time } ms von { $node }, aktiv, Zähler { $misses }
phrase-deleted-version-hot = gelöscht bei { $time } ms von { $node }, aktiv, Zähler { $misses }
phrase-deleted-version = gelöscht bei { $time } ms von { $node }

# The stage.
scene-epidemics-sites = { $number } Standorte
scene-epidemics-site = Standort
scene-epidemics-no-items = keine Einträge
scene-epidemics-spreading = verbreitet es
    .remark = { $who } verbreitet das neueste Update.
scene-epidemics-has-update = hat das Update
    .remark = { $who } hat das neueste Update.
scene-epidemics-not-reached = nicht erreicht
    .remark = { $who } hat das neueste Update noch nicht erhalten.
scene-epidemics-missed = hat es verpasst
    .remark = { $who } hat das neueste Update verpasst.
scene-epidemics-anti-entropy = Anti-Entropy
scene-epidemics-reached = Erreichte Standorte
scene-epidemics-still-spreading = Verbreiten noch
scene-epidemics-copies = Gesendete Updates
scene-epidemics-spread = Wie viele Standorte das neueste Update haben
    .view = In Zyklus { $place } ist die Zahl der Standorte mit dem Status „{ $who }“ { $what }.
scene-epidemics-cycle = Zyklus
scene-epidemics-row-new = Neu erreicht
scene-epidemics-row-reached = Erreicht
scene-epidemics-row-missed = Nicht erreicht
scene-epidemics-died = niemand verbreitet es mehr
scene-epidemics-versions = Was jeder Standort speichert
    .version = { $who } speichert für { $place } { $what }.
scene-epidemics-nothing = nichts
scene-epidemics-certificate = Death Certificate
    .spoken = ein Death Certificate
scene-epidemics-dormant = ruhendes Certificate
    .spoken = ein ruhendes Death Certificate
scene-epidemics-deleted = { $key } gelöscht
    .remark = { $who } hat von der Löschung von { $key } erfahren.
scene-epidemics-resurrected = Eintrag ist zurück
    .remark = { $who } hat von der Löschung erfahren, den gelöschten Eintrag aber erneut erhalten.
scene-epidemics-missed-deletion = Löschung verpasst
    .remark = { $who } hat von der Löschung nicht erfahren.
scene-epidemics-saw-deletion = Löschung gesehen
scene-epidemics-holders = Ungelöschte Kopien
scene-epidemics-legend-spreading = Verbreitet das Update
scene-epidemics-legend-item = Eintrag
    .spoken = { "" }
    .version = { $who } speichert den Eintrag { $what } unter dem Schlüssel { $place }.
scene-epidemics-legend-certificate = Death Certificate
    .spoken = { "" }
scene-epidemics-legend-deleted = Gelöscht, aber gespeichert
    .version = { $who } speichert { $place }, obwohl dieser Eintrag gelöscht wurde.
scene-epidemics-timestamp = bei { $time }
    .spoken = Zeitstempel { $time }
scene-epidemics-per-site = je Standort
scene-epidemics-stops-counter =
    { $count ->
        [one] ein Standort hört auf, sobald ein Partner es schon hat
       *[other] ein Standort hört auf, wenn { $count } Partner in Folge es schon hatten
    }
scene-epidemics-stops-blind-counter =
    { $count ->
        [one] ein Standort hört nach einem Kontakt auf
       *[other] ein Standort hört nach { $count } Kontakten auf
    }
scene-epidemics-stops-coin = ein Standort hört mit Wahrscheinlichkeit 1/{ $k } auf, wenn ein Partner es schon hat
scene-epidemics-stops-blind-coin = ein Standort hört nach jedem Kontakt mit Wahrscheinlichkeit 1/{ $k } auf
scene-epidemics-lacking =
    { $count ->
        [one] dem grauen fehlt diese Version
       *[other] den { $count } grauen fehlt diese Version
    }
