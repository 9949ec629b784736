file-open = Datei öffnen
file-open-tooltip = Szenario- oder Lektionsdatei öffnen (Strg+O). Du kannst die Datei auch auf diese Seite ziehen.
file-open-help = Szenario- oder Lektionsdatei öffnen
file-open-keys = Strg+O
file-drop-hint = Lege eine Szenario-, Lektions-, Aufgaben- oder JavaScript-Datei hier ab, um sie zu öffnen
file-error-title = Fehler beim Öffnen von { $name }
file-run-unchanged = Dein aktueller Lauf bleibt unverändert.
file-invalid = Die Datei ist kein gültiges Szenario und keine gültige Lektion. Korrigiere Folgendes und öffne sie erneut.
file-too-large = Die Datei ist zu groß. Ein Szenario oder eine Lektion darf höchstens 1 MB groß sein.
file-empty = Die Datei ist leer.
file-binary = Das ist eine Binärdatei. Szenarien und Lektionen sind Textdateien im JSON-Format.
file-archive = Das ist ein komprimiertes Archiv. Entpacke es und öffne dann die enthaltene JSON-Datei.
file-bad-gzip = Die gzip-Datei ist beschädigt oder unvollständig.
file-encoding = Die Zeichenkodierung der Datei wird nicht unterstützt. Speichere sie als UTF-8 und versuche es noch einmal.
file-unreadable = Der Browser konnte die Datei nicht lesen. Prüfe, ob es sich um einen Ordner handelt oder ob sie verschoben wurde.
file-several = Du kannst immer nur eine Datei auf einmal öffnen.
file-no-scenario = Die Datei enthält einen Link, aber der Link enthält kein Szenario.
file-remote-link = Die Datei enthält einen Link zu einem Szenario auf einer anderen Website. Füge diesen Link stattdessen in die Adressleiste ein.

file-system-not-saved = Diese gespeicherte Seite enthält nur die Systeme, die ihr Lauf verwendet. Die anderen findest du auf der netsplit-Website.

# Recordings of real processes.
file-recording-invalid = Die Datei ist keine gültige Aufzeichnung.
file-recording-too-large = Diese Aufzeichnung ist größer als 256 MB. Sie lässt sich nur mit netsplit maelstrom replay prüfen.
file-recording-fixed = Dies ist eine Aufzeichnung echter Prozesse, die sich nur abspielen lässt. Für andere Störungen, Einstellungen oder Seeds muss netsplit maelstrom test erneut laufen.
file-recording-no-link = Eine Aufzeichnung passt weder in einen Link noch in eine gespeicherte Seite. Sie lässt sich als Datei recording.jsonl weitergeben.
file-recording-reopen = Aufzeichnung erneut öffnen
file-recording-reopen-why = Dieser Lauf ist eine Aufzeichnung, die weder ein Link noch das Neuladen wiederherstellen kann. Ziehe die Datei recording.jsonl auf diese Seite.
