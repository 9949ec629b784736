//! Keeps the code screen in step with the open run.

use netsplit_lab::check::code::code_results;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::code;
use netsplit_lab::scenario::Scenario;

use super::draft::Draft;
use super::model::{CONSOLE_PAGE, CodeMsg, CodeScreen, Layout, TaskChoice, Workspace};
use super::{check, editor};
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::loading::exercises;
use crate::session::navigation::code::task::Task;
use crate::session::simulation::Session;
use crate::ui::browser;

/// Matches windows that have room for both the stage and the console.
const CONSOLE_FITS_QUERY: &str = "(min-width:600px) and (min-height:660px)";

pub fn refresh(screen: &mut CodeScreen, cx: &mut Context) {
    // A story, such as a counterexample, needs the whole page. The workspace is rebuilt from storage afterward.
    let has_screen = cx.ui.mode != Mode::Story && cx.ui.lesson.is_none();
    let Some(task) = Task::of_scenario(&cx.run.scenario).filter(|_| has_screen) else {
        screen.workspace = None;
        return;
    };
    if screen.workspace.as_ref().is_none_or(|workspace| workspace.task != task) {
        let workspace = open_workspace(cx, task);
        // On a small screen, a new exercise starts with its instructions.
        if workspace.layout.shows_instructions && cx.ui.mode != Mode::Embed && editor::is_drawer(&cx.ui) {
            cx.ui.drawer = Drawer::Rail;
        }
        screen.workspace = Some(workspace);
    }
    let (Some(workspace), Some(session)) = (screen.workspace.as_mut(), cx.run.session.as_ref()) else {
        return;
    };
    if workspace.scenario != cx.run.scenario {
        // Another history entry can have another version of the task's code.
        if workspace.history_id != cx.ui.history_id {
            workspace.history_id = cx.ui.history_id.clone();
            workspace.draft = None;
        }
        workspace.scenario = cx.run.scenario.clone();
        workspace.adopt_scenario();
    }
    if workspace.draft.is_some() && (cx.ui.mode != Mode::Embed || cx.ui.is_drawer_open(Drawer::Rail)) {
        editor::load_script(&cx.dispatch);
    }
    workspace.read_run(session);
}

fn open_workspace(cx: &Context, task: Task) -> Workspace {
    if exercises::text().is_none() {
        let dispatch = cx.dispatch.clone();
        exercises::load(Box::new(move |_| dispatch.emit(CodeMsg::ExercisesLoaded.into())));
    }
    let layout = Layout {
        shows_console: browser::media_matches(CONSOLE_FITS_QUERY),
        console_limit: CONSOLE_PAGE,
        ..Layout::default()
    };
    let mut workspace = Workspace {
        task,
        exercise: None,
        choices: Vec::new(),
        history_id: cx.ui.history_id.clone(),
        scenario: cx.run.scenario.clone(),
        draft: None,
        revision: 0,
        check: None,
        open_run: None,
        layout,
        lines: Vec::new(),
        crashes: Vec::new(),
        results: None,
        jumped_to: None,
    };
    workspace.adopt_scenario();
    workspace.read_library();
    let starter = workspace.task.starter();
    let is_new = |draft: &Draft| draft.saved_key().is_none() && Some(draft.code()) == starter.as_ref();
    workspace.layout.shows_instructions = workspace.draft.as_ref().is_some_and(is_new);
    workspace
}

impl Workspace {
    /// Looks up the exercise, and labels the picker's entries.
    pub(super) fn read_library(&mut self) {
        self.exercise = self.task.exercise();
        self.find_open_run();
        let mut tasks = Task::all();
        let count = tasks.iter().filter(|task| matches!(task, Task::Exercise(_))).count();
        if !tasks.contains(&self.task) {
            tasks.push(self.task.clone());
        }
        let choice = |(task, number): (Task, usize)| {
            let label = match (&task, task.exercise()) {
                (Task::FreePlay(workload), _) => {
                    translate("editor-free-play", &[("name", workload.name().into())])
                }
                (Task::Exercise(_), Some(exercise)) => {
                    let args = [
                        ("number", number.to_string()),
                        ("of", count.to_string()),
                        ("title", exercise.title),
                    ];
                    translate("editor-exercise", &args)
                }
                (_, Some(exercise)) => exercise.title,
                (Task::Exercise(id) | Task::File(id), None) => id.clone(),
            };
            let is_solved = check::is_solved(&task);
            TaskChoice {
                task,
                label: if is_solved { translate("editor-solved", &[("title", label)]) } else { label },
            }
        };
        self.choices = tasks.into_iter().zip(1..).map(choice).collect();
    }

    /// Handles a newly opened scenario, whose code may differ from the code that was running.
    fn adopt_scenario(&mut self) {
        let code = self.scenario.system.code.as_deref().cloned();
        if code.as_ref() != self.draft.as_ref().map(Draft::running) {
            self.draft =
                code.map(|code| Draft::open(&self.task.key(), &self.scenario, code, &self.history_id));
            (self.check, self.layout.offers_undo) = (None, false);
            self.reload_editor();
        }
        (self.jumped_to, self.layout.console_node) = (None, None);
        self.crashes.clear();
        self.find_open_run();
    }

    fn find_open_run(&mut self) {
        let open = &*self.scenario;
        let is_open = |run: Scenario| {
            (&run.seed, &run.system, &run.network, &run.workload, &run.faults)
                == (&open.seed, &open.system, &open.network, &open.workload, &open.faults)
        };
        self.open_run = self.exercise.as_ref().zip(self.draft.as_ref()).and_then(|(exercise, draft)| {
            exercise.runs.iter().position(|run| is_open(run.scenario(draft.running())))
        });
    }

    fn read_run(&mut self, session: &Session) {
        let experiment = session.experiment();
        let is_at_rest = !session.playback.playing && session.seek_target.is_none();
        if experiment.document().faults != self.scenario.faults {
            self.open_run = None;
        }
        self.jumped_to =
            self.jumped_to.filter(|time| *time == session.now() || session.seek_target.is_some());
        if self.jumped_to.is_none() {
            self.lines = code::console(experiment, self.layout.console_node, self.layout.console_limit);
        }
        let known_crash_count = self.crashes.len();
        self.crashes = code::crashes(experiment);
        // Do not switch files while the user may be typing.
        let is_edited = self.draft.as_ref().is_some_and(|draft| draft.code() != draft.running());
        if self.crashes.len() > known_crash_count
            && is_at_rest
            && !is_edited
            && let Some(location) = self.marked_crash().and_then(|crash| crash.location.clone())
        {
            self.select_file(&location.file);
        }
        // Measuring reads the whole history, which is too slow for every refresh during playback.
        self.results = if self.exercise.is_none() && is_at_rest { code_results(experiment) } else { None };
    }
}
