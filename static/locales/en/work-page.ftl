### The Your work page.

work-intro = The work below is saved in this browser, and nowhere else. Export it to keep a backup or to move it to another computer. The file includes your answers and your progress.
work-empty = Your designs, stories and code will appear here as soon as you edit them.
work-export = Export everything
work-import = Import
work-designs = Designs
work-stories = Stories
work-scripts = SQL scripts
work-manifests = Kubernetes manifests
work-progress = Course progress
work-progress-saved = Your progress in lessons and challenges is saved. Open the course to continue.
work-exercises = Programming exercises
work-exercises-saved = Your solved exercises and exercise files are saved. Open the code editor to continue.
work-sets = Problem sets
work-set-answered = { $count ->
    [0] No problems answered yet
    [one] 1 problem answered
   *[other] { $count } problems answered
}
work-duplicate = Duplicate
work-delete = Delete
work-deleted = “{ $title }” was deleted.
work-imported = { $count ->
    [0] This browser already has all the work in that file.
    [one] Imported 1 item.
   *[other] Imported { $count } items.
}
work-imported-with-progress = { $count ->
    [0] Imported your course progress.
    [one] Imported 1 item and your course progress.
   *[other] Imported { $count } items and your course progress.
}
work-file-newer = A newer version of netsplit exported this file. Reload the page and try again.
work-file-damaged = This export is incomplete or damaged, so nothing was imported. Export your work again.
