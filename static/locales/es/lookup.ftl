# The search over systems, stories, lessons, exercises and the glossary (Ctrl+K).

lookup-results = Resultados de la búsqueda
lookup-systems = Sistemas
lookup-lessons = Lecciones
lookup-exercises = Ejercicios
lookup-lesson = Lección { $number }, { $minutes } min
lookup-challenge = Reto
lookup-exercise = Ejercicio { $number }
lookup-workbench = Abrir { $system } en el taller
lookup-all-stories = Mostrar todas las historias que coinciden
lookup-browse = Ver todas las historias
lookup-found = { $count ->
    [one] { $count } resultado
   *[other] { $count } resultados
}
lookup-not-covered = netsplit no trata el tema «{ $query }».
lookup-none = No hay resultados para «{ $query }». Revisa la ortografía o prueba con menos palabras. Puede que netsplit no trate este tema.
lookup-near = Nada coincide con todas tus palabras. A estos resultados les falta una.
