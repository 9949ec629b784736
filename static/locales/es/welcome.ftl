# The first screen.

# The trend of the featured metric, shown next to its value.
first-steady = estable
first-rising = subiendo
first-falling = bajando

first-look = Fíjate en esto:
first-back = Deshacer
first-workbench = Abrir el taller
first-happened = Qué ha pasado:
first-fixed = Con la solución:

first-asks = Preguntas frecuentes
first-ask-crash = ¿Qué pasa cuando se cae un líder?
first-ask-write = ¿Cómo se puede perder una escritura?
first-ask-cap = ¿Qué es el teorema CAP?
first-ask-join = ¿Qué pasa al añadir un servidor?

first-about = Un laboratorio de sistemas distribuidos.
first-about-more = Inyecta fallos en clústeres simulados y mira qué se rompe.
first-course = Ir al curso
first-lesson = Aprende por qué en el curso
first-restart = Empezar de nuevo
