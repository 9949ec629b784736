quiz-position = Frage { $number } von { $count }
quiz-answer-first = Beantworte die Frage, um fortzufahren.
quiz-solution = Die richtige Antwort ist „{ $answer }“.
quiz-score = Beim ersten Versuch richtig: { $right } von { $of }
quiz-hand-in = Antworten abgeben
quiz-package-saved = Paket gespeichert. Es lädt netsplit von { $site }, deine Studierenden müssen diese Adresse also erreichen können.
