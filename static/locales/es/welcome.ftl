# The first screen.

# The trend of the featured metric, shown next to its value.
first-steady = estable
first-rising = subiendo
first-falling = bajando

first-look = Fíjate en esto:
first-back = Deshacer
first-workbench = Abrir el taller
first-happened = Qué ha pasado
# Follows an event that happened more than once.
first-alike = { $count } veces

first-asks = Preguntas frecuentes
first-ask-crash = ¿Qué pasa cuando se cae un líder?
first-ask-write = ¿Cómo se puede perder una escritura?
first-ask-cap = ¿Qué es el teorema CAP?
first-ask-join = ¿Qué pasa al añadir un servidor?
