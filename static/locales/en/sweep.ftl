## Sweeps that vary a setting

sweep-vary = Setting to vary
sweep-vary-none = None
sweep-values = Values, separated by semicolons
sweep-value-count = Enter 2 to { $max } values.
sweep-value-invalid = “{ $value }” can’t be used: { $why }
sweep-value-results = Results for “{ $value }”
sweep-violating = Runs with a violation
sweep-violating-count = { $count } of { $all }
