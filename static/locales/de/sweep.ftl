## Sweeps that vary a setting

sweep-vary = Zu variierende Einstellung
sweep-vary-none = Keine
sweep-values = Werte, durch Semikolons getrennt
sweep-value-count = Gib 2 bis { $max } Werte ein.
sweep-value-invalid = „{ $value }“ ist nicht möglich: { $why }
sweep-value-results = Ergebnisse für „{ $value }“
sweep-violating = Läufe mit Verletzung
sweep-violating-count = { $count } von { $all }
