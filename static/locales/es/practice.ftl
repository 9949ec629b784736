practice-yes = Sí
practice-no = No
practice-none = Ninguno
practice-server = Servidor
practice-set-title = Problemas de práctica { $code }
practice-run-title = { $kind }, problema { $seed }

## Errors

practice-error-kind = No hay ningún tipo de problema llamado «{ $kind }». Los tipos son { $kinds }.
practice-error-seed = «{ $seed }» no es una semilla. Una semilla es un número entero de hasta 19 cifras, como 4172.
practice-error-no-problem = Ninguna ejecución tenía un problema adecuado para la semilla { $seed }. Prueba con otra semilla.
practice-error-changed = Este enlace se creó para otro problema. O el enlace está dañado, o la simulación se ha corregido desde entonces y esta semilla da ahora otros números.
practice-error-no-kinds = Elige al menos un tipo de problema.
practice-error-length = El número de problemas debe estar entre { $min } y { $max }, con al menos uno de cada tipo.
practice-error-code-length = Un código de hoja tiene 12 letras y cifras en tres grupos, pero este tiene { $count }.
practice-error-code-typo = Este código de hoja no es válido. Comprueba si tiene una errata.
practice-error-code-newer = Este código de hoja incluye un tipo de problema de una versión más reciente de netsplit.
practice-error-set-changed = Este código se creó para otros problemas. La simulación se ha corregido desde entonces, así que netsplit ya no puede mostrarlos ni calificarlos. Las soluciones impresas siguen siendo válidas.
practice-error-no-students = La lista de estudiantes está vacía. Escribe un identificador en cada línea.
practice-error-students-one-line = La lista de estudiantes tiene una sola línea con varias entradas. Escribe un identificador en cada línea.
practice-error-student-binary = La línea { $line } de la lista de estudiantes no es texto plano. Guarda la lista como archivo de texto, con un identificador en cada línea.
practice-error-student-long = La línea { $line } de la lista de estudiantes tiene más de { $max } caracteres. Escribe un identificador en cada línea.
practice-error-student-twice = La línea { $line } de la lista de estudiantes repite «{ $student }». Cada identificador solo puede aparecer una vez.
practice-error-student-columns = La línea { $line } de la lista de estudiantes tiene varias columnas. Deja solo los identificadores o pon a su columna el encabezado «ID».
practice-error-student-cells = La línea { $line } de la lista de estudiantes tiene más columnas que el encabezado. Pon entre comillas los nombres que tengan una coma.
practice-error-student-missing = La línea { $line } de la lista de estudiantes tiene vacía la columna «{ $column }». Rellénala o borra la línea.
practice-error-student-heading = La línea { $line } de la lista de estudiantes, «{ $text }», parece un encabezado. Escribe «ID» en la primera línea y, debajo, solo los estudiantes.
practice-error-students-many = La lista tiene más de { $max } estudiantes. Divídela en varias listas.
practice-error-download = No se pudo descargar el simulador de este problema. Comprueba tu conexión y recarga la página.
practice-error-no-review = Un repaso se basa en las lecciones que has terminado y en los tipos de problema que has intentado. Empieza por uno de estos.

## Printed sheets

practice-sheet = Hoja de práctica
practice-key = Soluciones
practice-student = Estudiante
practice-sheet-code = Código de hoja
practice-sheet-footer = Para comprobar tus respuestas, abre «Aprender» en netsplit, elige «Introducir un código de hoja» y escribe { $code }.
practice-key-footer = Algunos problemas tienen varias respuestas válidas. Para comprobar otra, introduce el código de hoja en «Aprender», en netsplit.

## The screen

practice-loading = Simulando una ejecución…
practice-cannot-open = Este problema no se puede abrir
practice-choose = Elige un tipo de problema
practice-open-current = Abrir el problema actual de esta semilla
practice-review-place = Repaso, { $number } de { $total }
practice-set-place = Problema { $number } de { $total }
practice-skip = Saltar
practice-seed = Semilla { $seed }
practice-share = Compartir
practice-share-link = Enlace a este problema
practice-share-embed = HTML para el sitio de un curso
practice-copy = Copiar
practice-copied = Copiado
practice-not-copied = Copia tú el texto seleccionado
practice-show-table = Tablas
practice-picture = La imagen del problema. «Tablas» da los mismos datos como texto.
practice-lesson = Abrir la lección
practice-solution = Ver la solución
practice-solution-cost = El problema cuenta entonces como fallado.
practice-check = Comprobar
practice-check-step = Comprobar { $field }
practice-continue = Seguir con { $field }
practice-watch = Ver la ejecución
practice-see-harm = Ver cómo ocurre
practice-another = Otro más
practice-next = Siguiente
practice-finish = Terminar
practice-order-hint = Elige las opciones en orden. Vuelve a elegir una para quitarla.
practice-whole-number = Escribe un número entero.
practice-number = { $field }, { $label }
practice-delete = Borrar
practice-digits = Teclas numéricas
practice-your-answer = Tu respuesta
practice-correct-answer = Respuesta correcta
practice-close-enough = { $answer } (dentro del margen)
practice-right = Correcto.
practice-wrong = No del todo.
practice-partly-right = Correcto solo en parte.
practice-mark-right = Correcto
practice-mark-wrong = Incorrecto

## The end of a review or a set

practice-summary = Aciertos: { $right } de { $total }
practice-summary-skipped = Saltado
practice-review-again = Otro repaso
practice-back = Volver al curso
practice-name = Tu nombre
practice-hand-in = Enlace del resultado
practice-hand-in-about = Entrega este enlace. Contiene tus primeras respuestas, que se califican de nuevo al abrirlo.
practice-result-of = Resultado de { $name }
practice-result-damaged = Este enlace de resultado está dañado o incompleto. Pídelo de nuevo.

## Sheets for a class

practice-code-title = Introducir un código de hoja
practice-code-about = El código de la cabecera de una hoja impresa abre sus problemas, para que puedas comprobar tus respuestas.
practice-code-open = Abrir los problemas
practice-class-title = Práctica para una clase
practice-sheets-title = Hojas impresas
practice-sheets-about = Cada estudiante recibe problemas distintos de los mismos tipos, y tú recibes las soluciones de cada hoja.
practice-sheets-students = Estudiantes, un identificador en cada línea o una tabla con encabezado
practice-sheets-kinds = Tipos de problema
practice-sheets-count = Problemas por estudiante
practice-sheets-seed = Semilla de la clase
practice-sheets-credit = Con nota: usar otros problemas y no imprimir el código en las hojas de los estudiantes
practice-sheets-credit-note = Un estudiante con empeño aún puede encontrar las soluciones, porque netsplit genera los problemas en el navegador.
practice-sheets-make = Crear las hojas
practice-sheets-progress = Hojas listas: { $done } de { $total }.
practice-sheets-print = Abre cada archivo en el navegador e imprímelo desde allí. Anota la semilla de la clase, { $seed }. Con los mismos tipos, el mismo número de problemas y el mismo ajuste de «Con nota», vuelve a dar las mismas hojas.
practice-sheets-download = Descargar las hojas
practice-sheets-download-keys = Descargar las soluciones
practice-sets-title = Los mismos problemas en línea
practice-sets-about = Todos reciben los mismos problemas y entregan un enlace con su resultado. Una plataforma educativa puede recoger las notas mediante un paquete SCORM.
practice-sets-make = Crear un enlace
practice-sets-link = Enlace a los problemas
practice-sets-scorm = Descargar un paquete SCORM
