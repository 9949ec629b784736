## Sweeps that vary a setting

sweep-vary = Ajuste que varía
sweep-vary-none = Ninguno
sweep-values = Valores, separados por punto y coma
sweep-value-count = Introduce entre 2 y { $max } valores.
sweep-value-invalid = No se puede usar «{ $value }»: { $why }
sweep-value-results = Resultados para «{ $value }»
sweep-violating = Ejecuciones con violaciones
sweep-violating-count = { $count } de { $all }
