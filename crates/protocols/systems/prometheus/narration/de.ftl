why-prometheus-rule = Prometheus fragt jede Instanz alle { $interval } ab und weiß nur, was diese Samples zeigen.
    .rule = Diagramme und Alerts entstehen aus den Samples. Sie hinken der Wirklichkeit also nach und können einen kurzen Ausfall übersehen.

why-prometheus-next-scrape = Für Prometheus läuft { $awaited } noch, und der nächste Scrape folgt in { $left }.
    .past = Für Prometheus lief { $awaited } noch bis zum nächsten Scrape.
    .rule = Prometheus holt die Metriken alle { $limit } ab. Einen Ausfall, der vor dem nächsten Scrape endet, sieht es nie.
why-prometheus-scrape-timeout = Prometheus wartet darauf, dass { $awaited } einen Scrape beantwortet: { $elapsed } von { $limit }.
    .past = Prometheus wartete darauf, dass { $awaited } einen Scrape beantwortet.
    .rule = Ein Ziel gilt als erreichbar, bis ein Scrape abgelehnt wird oder scrape_timeout erreicht.
why-prometheus-pending = Der Alert { $alert } ist in seiner Wartezeit: { $elapsed } von { $limit }.
    .past = Der Alert { $alert } war in seiner Wartezeit.
    .rule = Er löst nur aus, wenn seine Bedingung { $limit } lang bei jeder Auswertung gilt, damit eine kurze Störung niemanden alarmiert.
why-prometheus-silent = { $awaited-count ->
    [one] { $awaited } antwortet nicht, aber die Clients senden weiter Anfragen dorthin.
   *[other] { $awaited } antworten nicht, aber die Clients senden weiter Anfragen dorthin.
 }
    .rule = Prometheus beobachtet nur. Ein gescheiterter Scrape speichert up = 0 und kann einen Alert auslösen, leitet aber nichts um.
why-prometheus-false-up = Kein Client erreicht { $awaited }, Prometheus aber schon, und speichert deshalb weiter up = 1.
    .rule = Eine Instanz zählt nur Anfragen, die sie erreichen. Das Dashboard zeigt also weniger Verkehr statt Fehlern.
why-prometheus-false-down = Prometheus erreicht { $awaited } nicht, obwohl dort weiter Clients bedient werden.
    .rule = up = 0 heißt nur, dass ein Scrape gescheitert ist. Prometheus kann eine tote Instanz nicht von einem gestörten Weg unterscheiden.
why-prometheus-slow = Anfragen dauern auf { $awaited } länger, Scrapes aber nicht.
    .rule = Die Metrik up sagt nur, ob ein Scrape gelungen ist. Eine langsame Instanz zeigt sich nur in ihren Latenz- und Anfragemetriken.
why-prometheus-stopped = { $node } läuft nicht, deshalb gibt es keine Scrapes, und keine Regel wird ausgewertet.
    .rule = Die Clients brauchen es nicht. Aber die Diagramme bekommen eine Lücke, und kein Alert kann den Ausfall des Monitorings melden.
why-prometheus-stalled = { $node } führt keine Scrapes mehr aus, weil seine Platte nicht antwortet.
    .rule = Jeder Scrape wird an das Write-Ahead-Log angehängt. Abfragen und Regeln sehen inzwischen nur die alten Samples.
why-prometheus-full = { $node } führt weiter Scrapes aus, verwirft aber die Samples, weil seine Platte voll ist.
    .rule = Prometheus behält nur Samples, die es ins Log schreiben kann. Nicht einmal up = 0 wird gespeichert, also sehen Regeln nur alte Samples.
why-prometheus-clock = Die Uhr von { $node } weicht um { $error } ab, deshalb erhalten die Samples falsche Zeitstempel.
    .rule = Prometheus stempelt Samples nach seiner Uhr und lehnt jedes ab, das älter ist als das letzte seiner Zeitreihe.
why-prometheus-no-alertmanager = { $node } erreicht { $awaited } nicht, deshalb kann ein neuer Alert niemanden alarmieren.
    .rule = Nur der Alertmanager alarmiert die Rufbereitschaft. Prometheus sendet ihm jeden ausgelösten Alert alle { $resend } erneut.
why-prometheus-no-disk = Der Plattenfehler auf { $node } hat keine Wirkung, weil in diesem Modell nur Prometheus etwas speichert.
    .rule = Die Instanzen halten ihre Zähler im Arbeitsspeicher, und der Alertmanager seine Alerts ebenso.
why-prometheus-other-clock = Die falsche Uhr auf { $node } ändert die Zeitstempel der Samples nicht.
    .rule = Prometheus stempelt jedes Sample nach seiner Uhr. Der Alertmanager prüft mit seiner, ob ein Alert überfällig oder vorbei ist.
why-prometheus-no-work = { $node } zu verlangsamen hat keine Wirkung, weil das Monitoring in diesem Modell keine CPU-Zeit braucht.
    .rule = Nur die Bearbeitung von Anfragen in den Instanzen braucht CPU-Zeit.

why-prometheus-scrape-failed =
    .rule = Ein Scrape scheitert bei Ablehnung oder Timeout. Die übrigen Zeitreihen des Ziels gelten dann als veraltet und fehlen in Abfragen.
why-prometheus-scraped = { $node } fragt { $target } wieder erfolgreich ab und speichert deshalb up = 1.
    .rule = Ein erfolgreicher Scrape genügt. Ein Alert sieht das neue Sample bei der nächsten Auswertung seiner Regel.
why-prometheus-not-stored =
    .rule = Prometheus behält ein Sample nur, wenn es auf die Platte passt und neuer ist als das letzte seiner Zeitreihe.
why-prometheus-restarts =
    .rule = Nur die Samples auf der Platte überstehen einen Neustart. In diesem Modell beginnen Wartezeiten immer neu, während Prometheus lange wiederherstellen kann.
why-prometheus-alert-pending =
    .rule = Ein Alert wartet, bis seine Bedingung für die Dauer in seiner „for“-Klausel bei jeder Auswertung gegolten hat.
why-prometheus-alert-firing =
    .rule = Seine Bedingung hat für die ganze Dauer in seiner „for“-Klausel gegolten. Wann alarmiert wird, entscheidet der Alertmanager.
why-prometheus-alert-resolved =
    .rule = Ein Alert endet, wenn seine Abfrage die Zeitreihe nicht mehr liefert, ob nun das Problem weg ist oder nur die Daten.
why-prometheus-paged =
    .rule = In diesem Modell gruppiert der Alertmanager Alerts nach Namen. Er wartet group_wait vor dem ersten Alarm einer Gruppe und group_interval zwischen weiteren.
