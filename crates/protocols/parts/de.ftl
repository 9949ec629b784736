# What several systems have alike.

group-broken = Absichtlich falsch
group-log = Log
group-machine = Rechner

param-broken = Eingebauter Fehler
    .none = Keiner
param-service = Arbeit pro Nachricht
    .help = Prozessorzeit für eine Nachricht. Die Störung „Langsam“ vervielfacht sie.
param-sync = Sync der Platte
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Stimmen und Bestätigungen warten darauf.

values = Werte
log = Log

series-leaders = Leader
series-coordinators = Koordinatoren
series-holders = Glauben, dass sie die Sperre halten
series-jobs = Erledigte Aufträge
series-watch-events = Watch-Ereignisse
lane-holders = Sperre

promise-linearizable = Wer liest, sieht alles, was vorher schon bestätigt war.
promise-durable = Was bestätigt ist, liegt auf den Platten einer Mehrheit.
promise-live = Ein Leader wird gewählt, und Anfragen werden beantwortet.
promise-live-synchronous = Stürzt der Koordinator ab, koordiniert bald ein anderer Knoten.
warning-election-heartbeat = Das Heartbeat-Intervall ({ $other }) liegt nicht unter dem minimalen Wahl-Timeout ({ $min }). Follower beginnen deshalb Wahlen gegen einen gesunden Leader.
warning-election-range = Der maximale Wahl-Timeout ({ $other }) liegt unter dem minimalen ({ $min }). Jeder Server wartet deshalb genau das Minimum ab.
