file-open = Datei öffnen
file-open-tooltip = Szenario, Lektion, Kubernetes-Manifest oder Prometheus-Regeldatei öffnen (Strg+O). Du kannst die Datei auch auf diese Seite ziehen.
file-open-help = Datei öffnen
file-open-keys = Strg+O
file-drop-hint = Lege ein Szenario, eine Lektion, eine Aufgabe, eine Trace-Datei, ein Kubernetes-Manifest, eine Prometheus-Regeldatei oder eine JavaScript-Datei hier ab, um sie zu öffnen
file-error-title = Fehler beim Öffnen von { $name }
file-run-unchanged = Dein aktueller Lauf bleibt unverändert.
file-invalid = Die Datei enthält Fehler. Korrigiere Folgendes und öffne sie erneut.
file-too-large = Die Datei ist zu groß. Die Obergrenze liegt bei 8 MB.
file-empty = Die Datei ist leer.
file-archive = Das ist ein komprimiertes Archiv. Entpacke es und öffne dann die enthaltene JSON- oder YAML-Datei.
file-workbook = Das ist die Arbeitsmappe einer Tabellenkalkulation. Speichere sie als „CSV UTF-8“ und öffne dann diese Datei.
file-bad-gzip = Die gzip-Datei ist beschädigt oder unvollständig.
file-encoding = Diese Datei ist kein UTF-8-Text. Speichere sie als UTF-8, eine Tabelle als „CSV UTF-8“, und versuche es noch einmal.
file-unreadable = Der Browser konnte die Datei nicht lesen. Prüfe, ob es sich um einen Ordner handelt oder ob sie verschoben wurde.
file-several = Du kannst immer nur eine Datei auf einmal öffnen.
file-no-scenario = Die Datei enthält einen Link, aber der Link enthält kein Szenario.
file-remote-link = Die Datei enthält einen Link zu einem Szenario auf einer anderen Website. Füge diesen Link stattdessen in die Adressleiste ein.

file-system-not-saved = Diese gespeicherte Seite enthält nur die Systeme, die ihr Lauf verwendet. Die anderen findest du auf der netsplit-Website.

# Files of other kinds.
file-unknown-kind = Das ist weder ein Szenario noch eine Trace-Datei, ein Kubernetes-Manifest oder eine Prometheus-Regeldatei. netsplit liest Traces als JSON, die anderen als JSON oder YAML.
file-several-documents = Ein Szenario muss das einzige Dokument in seiner Datei sein. Entferne die anderen, die vor oder nach einer Zeile mit --- stehen.
file-repeated-key = Der Schlüssel „{ $name }“ kommt zweimal vor. Entferne einen oder führe die Werte zusammen.
file-key-without-value = YAML liest „{ $name }“ als Schlüssel ohne Wert. Setze einen Doppelpunkt und ein Leerzeichen zwischen Schlüssel und Wert.
file-rule-duration = Prometheus akzeptiert „{ $value }“ nicht als Dauer. Erlaubt sind ganze Zahlen mit Einheiten und ohne Leerzeichen, etwa 90s, 5m oder 1h30m.
file-is-compose = Das ist eine Docker-Compose-Datei, die netsplit nicht ausführen kann. Wandle sie mit „kompose convert --stdout“ in ein Kubernetes-Manifest um und öffne dieses.
file-is-helm = Diese Datei gehört zu einem Helm-Chart. Rendere das Chart mit „helm template“ und öffne die Ausgabe.
file-is-kustomization = Das ist eine Kustomize-Datei. Rendere sie mit „kubectl kustomize“ und öffne die Ausgabe.
file-is-prometheus-config = Das ist die Konfiguration eines Prometheus-Servers. Öffne stattdessen eine der Regeldateien, die unter rule_files stehen.
file-is-rule-test = Das ist ein Unit-Test für promtool. Öffne stattdessen eine der Regeldateien, die unter rule_files stehen.
file-is-bare-rules = Das sind Prometheus-Regeln ohne den Rest einer Regeldatei. Eine Regeldatei beginnt mit „groups:“, und jede Gruppe hat einen Namen und eine Liste von Regeln.
file-has-nested-rules = Diese Datei enthält Prometheus-Regeln innerhalb anderer Einstellungen, wie die Values eines Helm-Charts. Kopiere die Regelgruppen in eine Datei, die mit „groups:“ beginnt, und öffne diese.
file-is-alertmanager-config = Das ist eine Alertmanager-Konfiguration, die netsplit nicht ausführen kann. Öffne stattdessen eine Prometheus-Regeldatei.
file-is-grafana = Das ist ein Grafana-Dashboard, das netsplit nicht öffnen kann. Um eine seiner Abfragen auszuprobieren, füge sie in das Dashboard eines überwachten Laufs ein.
file-is-grafana-alerting = Das ist eine Provisionierungsdatei für Grafana Alerting, die netsplit nicht öffnen kann. Um die PromQL-Abfrage eines Alerts auszuprobieren, schreibe sie in eine Prometheus-Regeldatei.
file-is-loki-rules = Diese Datei enthält Regeln für Loki: Der Ausdruck von „{ $name }“ ist LogQL. netsplit simuliert keine Logs und wertet nur Prometheus-Regeln aus.
file-is-history = Das ist eine Historie von Client-Operationen. Prüfe sie mit „netsplit check-history“.
file-is-sweep-part = Das ist eine Teildatei einer Serie von Läufen. Lies sie mit „netsplit merge“.
file-is-search-part = Das ist das Ergebnis einer Suche oder eines Teils davon. Lies es mit „netsplit merge“.
file-is-report = Das ist der Bericht eines Laufs. Öffne stattdessen das zugehörige Szenario.
file-is-program = Das ist Quellcode. Um einen selbst geschriebenen Knoten zu testen, verwende „netsplit maelstrom test“ oder ziehe eine .js-Datei auf die Seite.
file-is-dockerfile = Das ist ein Dockerfile. netsplit baut keine Images, kann aber ein Kubernetes-Manifest ausführen, das das Image verwendet.
file-is-terraform = Das ist eine Terraform-Konfiguration, die netsplit nicht ausführen kann.
file-is-proxy-config = Das ist die Konfiguration eines Proxys wie NGINX oder HAProxy. netsplit kann sie nicht lesen, aber seine Load Balancer haben viele dieser Einstellungen.
file-is-openapi = Das ist eine OpenAPI-Beschreibung, die netsplit nicht ausführen kann.
file-is-pipeline = Das ist eine CI-Pipeline, die netsplit nicht ausführen kann.
file-is-package = Das ist eine Paketbeschreibung, die netsplit nicht ausführen kann.
file-is-markup = Das ist eine HTML- oder XML-Datei. Falls es ein als Seite gespeicherter Lauf ist, öffne sie direkt im Browser.

# Recordings of real processes.
file-recording-invalid = Die Datei ist keine gültige Aufzeichnung.
file-recording-too-large = Diese Aufzeichnung ist größer als 256 MB. Sie lässt sich nur mit netsplit maelstrom replay prüfen.
file-recording-fixed = Dies ist eine Aufzeichnung echter Prozesse, die sich nur abspielen lässt. Für andere Störungen, Einstellungen oder Seeds muss netsplit maelstrom test erneut laufen.
file-recording-no-link = Eine Aufzeichnung passt weder in einen Link noch in eine gespeicherte Seite. Sie lässt sich als Datei recording.jsonl weitergeben.
file-recording-reopen = Aufzeichnung erneut öffnen
file-recording-reopen-why = Dieser Lauf ist eine Aufzeichnung, die weder ein Link noch das Neuladen wiederherstellen kann. Ziehe die Datei recording.jsonl auf diese Seite.
share-local-lead = Dieser Link funktioniert nur auf diesem Computer. Um den Lauf zu teilen, verschicke die HTML-Datei.
share-local-address = { $site } ist nur von diesem Computer aus erreichbar, deshalb funktioniert das für niemanden sonst. Öffne netsplit unter einer öffentlichen Adresse und teile von dort.

svg-space-time = Raum-Zeit-Diagramm von { $from } bis { $to }, mit { $nodes } Knoten, { $events ->
    [one] { $events } Ereignis
   *[other] { $events } Ereignissen
 } und { $messages ->
    [one] { $messages } Nachricht
   *[other] { $messages } Nachrichten
 } ({ $lost } verloren). Die Zeit läuft von links nach rechts. Jeder Knoten ist eine Linie, jede Nachricht ein Pfeil, und ein Kreuz markiert eine verlorene Nachricht.
