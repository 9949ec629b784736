quiz-position = Pregunta { $number } de { $count }
quiz-answer-first = Responde a la pregunta para continuar.
quiz-solution = La respuesta correcta es «{ $answer }».
quiz-score = Aciertos al primer intento: { $right } de { $of }
quiz-hand-in = Entregar tus respuestas
quiz-package-saved = Paquete guardado. Carga netsplit desde { $site }, así que tus estudiantes deben poder acceder a esa dirección.
