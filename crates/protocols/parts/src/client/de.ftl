role-client = Client
client-timeout = Operation { $number } lief beim Warten auf { $server } in einen Timeout
client-refused = Operation { $number } schlug fehl, weil eine Verbindung zu { $server } oder zu einem Server dahinter abgelehnt wurde oder abbrach
client-overload = { $server } lehnte Operation { $number } ab, weil seine Warteschlange voll war
client-unavailable = { $server } konnte Operation { $number } nicht ausführen
client-error = { $server } antwortete auf Operation { $number } mit einem Fehler
client-crash = der Client stürzte während Operation { $number } ab
client-in-flight = unterwegs
client-answered = beantwortet
client-failed = fehlgeschlagen
client-unknown = Ausgang ungewiss
client-session = gesehene Version

scene-client-idle = untätig
scene-client-read = las { $key } = { $value }
scene-client-read-nothing = las { $key }: leer
scene-client-wrote = schrieb { $key } = { $value }
scene-client-mismatch = CAS abgelehnt
scene-client-deleted = löschte { $key }
scene-client-locked = hat das Lock
scene-client-unlocked = Lock freigegeben
scene-client-declined = nicht überwiesen
scene-client-committed = committet
scene-client-answered = erhielt Antwort
scene-client-reading = liest { $key }
scene-client-writing = schreibt { $key } = { $value }
scene-client-locking = wartet auf das Lock
scene-client-waiting = wartet auf Antwort
scene-client-timeout =
    { $action ->
        [read] Timeout beim Lesen
        [write] Timeout beim Schreiben
       *[request] Timeout
    }
scene-client-rejected =
    { $action ->
        [read] Lesen abgelehnt
        [write] Schreiben abgelehnt
       *[request] Anfrage abgelehnt
    }
scene-client-failed =
    { $action ->
        [read] Fehler beim Lesen
        [write] Fehler beim Schreiben
       *[request] Anfrage gescheitert
    }
scene-client-read-key = las { $key }
scene-client-wrote-key = schrieb { $key }
scene-client-writing-key = schreibt { $key }
