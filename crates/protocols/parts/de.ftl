# Messages that several systems share.

group-broken = Eingebaute Fehler
group-log = Log
group-machine = Rechner

param-broken = Eingebauter Fehler
    .none = Keiner
param-service = CPU-Zeit pro Nachricht
    .help = So lange verarbeitet ein Knoten eine Nachricht. Die Störung „Langsam“ vervielfacht diese Zeit.
param-sync = fsync-Dauer
    .help = So lange dauert es, bis Daten dauerhaft gespeichert sind. Stimmen und Bestätigungen warten darauf.

values = Werte
log = Log

series-leaders = Leader
series-coordinators = Koordinatoren
series-holders = Vermeintliche Lock-Inhaber
series-jobs = Erledigte Aufträge
series-watch-events = Watch-Ereignisse
lane-holders = Sperre

promise-linearizable = Jeder Lesezugriff sieht alle Schreibzugriffe, die vor seinem Beginn bestätigt wurden.
promise-durable = Ein bestätigter Schreibzugriff geht nie verloren.
promise-live = Kein Totalausfall dauert länger als 10 s.
promise-live-synchronous = Auch wenn der Koordinator abstürzt, dauert kein Totalausfall länger als 10 s.
warning-election-heartbeat = Das Heartbeat-Intervall ({ $other }) liegt nicht unter dem minimalen Election-Timeout ({ $min }). Follower beginnen deshalb Wahlen gegen einen gesunden Leader.
warning-election-range = Der maximale Election-Timeout ({ $other }) liegt unter dem minimalen ({ $min }). Jeder Server wartet deshalb genau das Minimum ab.

invariant-no-write-dropped = keine verlorenen nebenläufigen Schreibzugriffe
breach-no-write-dropped = { $node } verwirft einen bestätigten Schreibzugriff zugunsten eines anderen, der ihn nicht kannte
invariant-backs-off = Backoff bei Neustarts
outcome-backs-off = Wiederholte Neustarts werden seltener
    .not = Ein Container startet zu schnell neu
invariant-one-owner = Ein Shard pro Schlüssel
invariant-exactly-once = Ein Ergebnis pro Record
invariant-read-committed = Nur committete Ergebnisse werden gelesen

# Processes with reliable links.
kind-link-ack = Link-Ack
process-disk-full = verwirft eine Nachricht oder Anfrage, weil die volle Platte sie nicht speichern kann
process-state-lost = bleibt außer Betrieb, weil er ohne den Zustand auf seiner Platte nicht wieder teilnehmen kann
