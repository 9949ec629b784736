script-too-long = Das ist länger als die erlaubten { $max } Zeichen.
script-too-many = Die Konsole fasst höchstens { $max } Anweisungen. Entferne einige.
script-refused = Nichts wurde ausgeführt, weil Anweisung { $number } ein Problem hat. { $reason }
script-session = Sitzung { $session }
script-placeholder = Anweisung eingeben
script-placeholder-blocked = Die nächste Anweisung muss warten
script-run = Ausführen
script-run-in = Ausführen in Sitzung { $session }
script-in-transaction = In einer Transaktion
script-blocked = { $count ->
    [0] Blockiert
    [one] Blockiert, 1 wartet
   *[other] Blockiert, { $count } warten
 }
script-examples = Beispiele
script-edit = Skript bearbeiten
script-clear = Skript leeren
script-cleared = Das Skript wurde geleert.
script-cleared-as-new = Das Skript wurde geleert. Das bisherige steht weiterhin unter „Deine Arbeiten“.
script-session-down = Sitzung { $session } ist abgestürzt oder angehalten. Klicke im Bild auf ihren Namen, um sie zurückzuholen.
script-session-removed = Die Sitzung wurde samt ihren Anweisungen entfernt.
script-goal-unmet = Deine Anweisungen haben das Ziel noch nicht erreicht. Führe eine weitere aus oder starte den Schritt neu.
script-setup = Vorbereitung
script-setup-hint = Schreibe Anweisungen mit CREATE TABLE und INSERT oder nur die Zeilen der Tabelle t (id, value), etwa (1, 100), (2, 100).
script-setup-too-long = Die Vorbereitung ist länger als die erlaubten { $max } Zeichen.
script-text-too-long = Der Text ist größer als die erlaubten { $max } KB. Füge nur die Vorbereitung und die Anweisungen der Sitzungen ein.
script-refused-statement = „{ $statement }“ lässt sich nicht ausführen. { $reason }
script-not-whole = Die Datei ist kein Skript. Lege darin die Tabellen an und markiere die Sitzungen mit Kommentaren wie „-- T1“ und „-- T2“.
script-paste = Skript einfügen
script-paste-field = Skript
script-paste-hint = Markiere die Sitzungen mit Kommentaren wie „-- T1“ oder „-- Sitzung B“ und nimm CREATE TABLE und INSERT mit auf. Prompts und Ausgaben werden übersprungen. Der Text ersetzt das aktuelle Skript.
script-paste-empty = Der Text enthält keine Anweisungen.
script-paste-plain = Alle Anweisungen laufen in Sitzung { $session }, weil der Text keine zwei Sitzungen markiert.
script-paste-lesson = Ein eingefügtes Skript kann das einer Lektion nicht ersetzen. Gib jede Anweisung in ihrer Sitzung ein.
script-replaced = Das eingefügte Skript hat das bisherige ersetzt.
script-pasted-as-new = Der eingefügte Text ist ein neues Skript. Das bisherige steht weiterhin unter „Deine Arbeiten“.
script-statements = Anweisungen in der Reihenfolge, in der sie gesendet werden
script-statement = Anweisung { $number }
script-session-of = Sitzung von Anweisung { $number }
script-up = Anweisung { $number } nach oben verschieben
script-down = Anweisung { $number } nach unten verschieben
script-remove = Anweisung { $number } entfernen
script-add = Anweisung hinzufügen
script-apply = Skript ausführen
script-step = Änderung am Skript
