# Conflict-free replicated data types.

crdt-text = CRDT: ein Text
    .summary = Mehrere schreiben an einem Text, jeder in seiner eigenen Kopie. Was sie offline tippen, wird später Buchstabe für Buchstabe zusammengeführt.
crdt-counter = CRDT: ein Zähler
    .summary = Jeder Standort zählt für sich, und alle Summen kommen zusammen. Keine Änderung geht verloren, und keine zählt doppelt.
crdt-set = CRDT: eine Menge
    .summary = Jeder Standort fügt sofort hinzu und entfernt sofort. Fügt einer hinzu, was ein anderer entfernt, bleibt es.
crdt-register = CRDT: ein Register
    .summary = Jeder Standort setzt den Wert sofort. Von gleichzeitig gesetzten Werten bleibt der letzte, oder alle bleiben.

crdt-param-type = Typ
    .help = Was repliziert wird. Neben den CRDTs auch das, was man schreibt, wenn man nicht ans Zusammenführen denkt.
    .pn = Auf und ab (PN-Zähler)
    .g = Nur auf (G-Zähler)
    .largest = Eine Zahl, die größere gewinnt
    .added = Eine Zahl, Zusammenführen addiert
    .last_writer = Der letzte Schreiber gewinnt
    .multi_value = Alle gleichzeitigen Werte
    .arrival = Was zuletzt ankommt, gewinnt
    .add_wins = Hinzufügen gewinnt (OR-Set)
    .plain = Ohne Kennungen
    .rga = Buchstaben mit Namen (RGA)
    .index = Buchstaben nach Position
crdt-param-by = Änderungen reisen
    .help = Als ganzer Zustand, als der Teil, der dem anderen fehlt, oder als Operationen, die jeder einmal anwendet, in kausaler Reihenfolge.
    .state = Als Zustand
    .delta = Als Delta
    .operations = Als Operationen
crdt-param-interval = Alle
    .help = So oft sagt ein Replikat es einem anderen, zufällig gezogenen. Bei Operationen: So lange wartet es mindestens auf eine Bestätigung, bevor es noch einmal sendet.
crdt-param-sync =
    .help = So lange dauert es, bis eine Änderung dauerhaft ist. Die Antwort an den Client wartet darauf, und alles, was gesendet wird, auch.
crdt-param-check = Standorte prüfen, was übrig ist
    .help = Ein Standort nimmt nur weg, was er sieht. Andere können zugleich dasselbe wegnehmen.
crdt-param-broken =
    .help = Ein Fehler zum Finden. Die Garantien bleiben, wie sie sind, damit der Lauf zeigt, welche er bricht.
    .adds = Zusammenführen addiert
    .twice = Operationen zählen doppelt
    .one_value = Zusammenführen behält einen Wert
    .no_context = Zusammenführen vergisst Entferntes
    .no_order = Neue Buchstaben landen irgendwo
crdt-series-divergent-keys = Ungleiche Schlüssel
crdt-series-missing = Noch nicht überall gesehen
crdt-series-sent = Zwischen Replikaten gesendet
    .unit = KB
crdt-lane-agreement = Einigkeit
crdt-promise-eventual = Am Ende zeigen alle Replikate dasselbe.
crdt-promise-eventual-never = Replikate können sich für immer unterscheiden.
crdt-promise-strong-convergence = Replikate, die dieselben Änderungen gesehen haben, zeigen dasselbe.
crdt-promise-strong-never = Replikate, die dieselben Änderungen gesehen haben, können Verschiedenes zeigen.
crdt-promise-as-specified = Jedes Replikat zeigt, was die Änderungen ergeben, die es gesehen hat.
crdt-promise-specified-never = Änderungen können verloren gehen oder doppelt zählen.
crdt-promise-linearizable = Ein Replikat antwortet sofort, mit dem, was es bisher gesehen hat.
crdt-promise-enough = Zwei Standorte können beide das Letzte weggeben.
crdt-promise-available = Ein Replikat antwortet seinen Clients, egal wovon es abgeschnitten ist.
judge-strong-convergence = Gleiche Änderungen, gleicher Wert
judge-as-specified = Änderungen zählen, wie sie sollen
judge-enough = Nie unter null

role-replica = Replikat
role-editor = Editor
crdt-joined = hört von { $count ->
    [one] einer Änderung
   *[other] { $count } Änderungen
 } von { $peer }
crdt-holds-back = hält Änderung { $number } von { $peer } zurück: eine davor fehlt noch
crdt-none-left = verkauft { $client } nichts: sieht noch { $left } übrig
crdt-below-zero = findet { $value } übrig von { $key }: ein anderer Standort hatte dasselbe weggegeben
crdt-several = behält mehrere Werte von { $key }, die gleichzeitig gesetzt wurden: { $value }
crdt-parts = woraus es besteht
crdt-seen = gesehene Änderungen
crdt-deltas = aufbewahrte Deltas
crdt-early = zurückgehaltene Änderungen
crdt-sent = gesendet
crdt-vector = gesehene Änderungen pro Standort
crdt-acks = was andere haben
crdt-tree = Buchstaben, jeder unter dem, dem er folgt
invariant-as-updates-say = Was Änderungen ergeben
invariant-same-updates-same-value = Gleiche Änderungen, gleicher Wert
invariant-not-below-zero = Nie unter null
invariant-latest-seen = Die neuesten Änderungen
breach-crdt-odd = { $node } zeigt { $value } für { $key }, aber die Änderungen, die es gesehen hat, ergeben { $expected }
breach-crdt-apart = { $node } und { $peer } haben dieselben Änderungen gesehen und zeigen { $value } und { $other } für { $key }
breach-crdt-below-zero = { $node } hat { $value } übrig von { $key }
breach-crdt-missed = { $node } antwortet beim Lesen von { $key } ohne { $count ->
    [one] eine Änderung, die anderswo schon bestätigt war
   *[other] { $count } Änderungen, die anderswo schon bestätigt waren
 }
members-crdt-text = Jede Änderung ist nach ihrem Standort benannt, und alle Standorte kennen einander von Anfang an.
members-crdt-counter = Jede Änderung ist nach ihrem Standort benannt, und alle Standorte kennen einander von Anfang an.
members-crdt-set = Jede Änderung ist nach ihrem Standort benannt, und alle Standorte kennen einander von Anfang an.
members-crdt-register = Jede Änderung ist nach ihrem Standort benannt, und alle Standorte kennen einander von Anfang an.

kind-delta-ack = Ack des Deltas
kind-operation = Operation
kind-operation-ack = Ack der Operation
kind-state = Zustand

phrase-erased-letter = { $site }, Änderung { $update }, gelöscht
phrase-letter = { $site }, Änderung { $update }
phrase-either-value = { $first } oder { $second }
phrase-empty = leer
phrase-elements = { $number } Dinge
