## Importing traces: choosing and reading files

import-page-drop = Lege Trace-Dateien hier ab
import-page-intro = netsplit findet die Dienste, Endpunkte und Aufrufe in deinen Traces und macht daraus einen Entwurf. Traces aus einer ruhigen Phase eignen sich am besten, weil sie kaum Wartezeiten enthalten.
import-page-formats = Verwende JSON von OpenTelemetry, Jaeger oder Zipkin, mit oder ohne gzip, entpackt bis zu { $count } MB. Die Dateien bleiben in deinem Browser.
import-page-choose = Dateien auswählen
import-page-another = Andere Datei auswählen
import-page-cancel = Abbrechen
import-page-private = Deine Traces bleiben in deinem Browser.
import-page-files = { $count } Dateien
import-page-source = { $files }, { $format }-Format
import-page-reading = Die Traces werden gelesen …
import-page-analyzing = Die Traces werden analysiert …
import-page-failed = Die Traces konnten nicht importiert werden
import-page-crashed = Der Import wurde unerwartet beendet. Vielleicht fehlt dem Browser Speicher. Versuche es mit einer kleineren Datei.

## The design that was found

import-page-findings = Was die Traces zeigen
import-page-notes = { $count ->
    [one] 1 Hinweis
   *[other] { $count } Hinweise
}
import-page-skipped = Was übersprungen wurde
import-page-assumptions = Was der Entwurf annimmt
import-page-caveats = Wo der Entwurf von deinem System abweichen kann
import-page-repaired = Was repariert wurde
import-page-design = Der Entwurf aus den Traces
import-page-rates = Die Raten sind Aufrufe pro Sekunde, anhand des Samplings hochgerechnet.
import-page-rate = { $rate }/s
import-page-added = Vermutet
import-page-caller = Von { $part }
import-page-hits = { $percent } Treffer
import-page-repeats = { $times } Aufrufe in Folge
import-page-repeats-parallel = { $times } parallele Aufrufe
import-page-repeats-on-miss = { $times } Aufrufe pro Cache-Miss
import-page-on-miss = bei einem Cache-Miss
import-page-background = im Hintergrund
import-page-parallel = parallel
import-page-parallel-with = parallel zu { $part }

## Measured and simulated latency

import-page-match = Passt die Simulation?
import-page-range = Bereich von p50 bis p99
import-page-service = Dienst
import-page-endpoint = Endpunkt
import-page-calls = Aufrufe
import-page-measured = Gemessen
import-page-simulated = Simuliert
import-page-difference = Differenz
import-page-consumer = Konsumierte Nachrichten
import-page-simulating = Der Entwurf wird simuliert …

## Questions

import-page-questions = Was Traces nicht verraten
import-page-questions-intro = Diese Werte bestimmen, wie viel Last der Entwurf verträgt. Ersetze die Schätzungen jetzt oder später im Inspektor.
import-page-count-guessed = { $count } geschätzt
import-page-count-measured = { $count } gemessen
import-page-count-answered = { $count } eingegeben
import-page-part = Komponente
import-page-cores = { $count ->
    [one] CPU
   *[other] CPUs
}
import-page-pool = Pro Instanz von { $part }, oder 0 für unbegrenzt
import-page-one-in = 1 von
import-page-load = Die Last beträgt etwa { $rate }/s
import-page-more = { $count } weitere Werte
import-page-whole = Der ganze Entwurf
import-page-guesses = Worker gelten pro Instanz und sind so geschätzt, dass die Auslastung unter 50 % bleibt. Ein Timeout gilt für Aufrufe an diese Komponente und wird auf mindestens das Doppelte ihres p99 geschätzt. Jede Änderung startet die Simulation neu.
import-page-create = Entwurf erstellen
