# The first screen.

first-steady = estable
first-rising = subiendo
first-falling = bajando
first-look = Fíjate en esto:
first-back = Deshacer
first-workbench = Abrir el taller
first-happened = Qué pasó
first-alike = { $count } veces
first-asks = Preguntas frecuentes
first-ask-crash = ¿Qué pasa cuando se cae un líder?
first-ask-write = ¿Por qué se pierde una escritura?
first-ask-cap = ¿Qué es CAP?
first-ask-join = ¿Qué pasa cuando entra un servidor?
