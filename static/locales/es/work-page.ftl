work-intro = Este trabajo se guarda solo en este navegador. Expórtalo para tener una copia de seguridad o llevarlo a otro equipo. El archivo incluye tus respuestas y tu progreso.
work-empty = Tus diseños, historias y código aparecerán aquí en cuanto los edites.
work-export = Exportar todo
work-import = Importar
work-designs = Diseños
work-stories = Historias
work-scripts = Scripts SQL
work-manifests = Manifiestos de Kubernetes
work-progress = Progreso del curso
work-progress-saved = Tu progreso en las lecciones y los retos está guardado. Abre el curso para continuar.
work-exercises = Ejercicios de programación
work-exercises-saved = Tus ejercicios resueltos y tus archivos de ejercicios están guardados. Abre el editor de código para continuar.
work-sets = Series de problemas
work-set-answered = { $count ->
    [0] Aún no has respondido ningún problema
    [one] 1 problema respondido
   *[other] { $count } problemas respondidos
}
work-duplicate = Duplicar
work-delete = Eliminar
work-deleted = Se ha eliminado «{ $title }».
work-imported = { $count ->
    [0] Este navegador ya tiene todo el trabajo de ese archivo.
    [one] Se ha importado 1 elemento.
   *[other] Se han importado { $count } elementos.
}
work-imported-with-progress = { $count ->
    [0] Se ha importado tu progreso en el curso.
    [one] Se han importado 1 elemento y tu progreso en el curso.
   *[other] Se han importado { $count } elementos y tu progreso en el curso.
}
work-file-newer = Este archivo se exportó con una versión más reciente de netsplit. Recarga la página e inténtalo de nuevo.
work-file-damaged = Esta exportación está incompleta o dañada, así que no se ha importado nada. Vuelve a exportar tu trabajo.
