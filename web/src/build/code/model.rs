//! The state of the code screen, and the messages that change it.

use std::rc::Rc;

use netsplit_lab::check::code::CodeResults;
use netsplit_lab::present::code::{CodeCrash, ConsoleLine};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::exercise::Exercise;

use super::check::GoalCheck;
use super::draft::Draft;
use crate::session::intent::FeatureMsg;
use crate::session::intent::files::ChosenFile;
use crate::session::navigation::code::exercise_parts;
use crate::session::navigation::code::task::Task;
use crate::ui::util::shared::Shared;

/// The number of lines that the console shows at first.
pub const CONSOLE_PAGE: usize = 50;

/// The content of the left column.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Pane {
    #[default]
    Source,
    MessageFormat,
}

#[derive(Clone, Debug)]
pub enum CodeMsg {
    /// Opens the task with this key.
    OpenTask(String),
    /// Opens a program or an exercise.
    OpenFile(Rc<ChosenFile>),
    ExercisesLoaded,
    EditorLoaded,
    Edit {
        file: String,
        text: String,
    },
    /// Restarts the run with the editor's code, and checks the goals.
    Run,
    CancelCheck,
    /// Opens the run that decided the goal with this index.
    ShowGoal(usize),
    /// Replaces the code with the starter code.
    Reset,
    /// Swaps the code with its previous version.
    RestorePrevious,
    ResolveConflict {
        keep_draft: bool,
    },
    Download,
    ExportForMaelstrom,
    SelectFile(String),
    SelectPane(Pane),
    ToggleInstructions,
    NextHint,
    ToggleConsole,
    /// Shows the output of one node, or of all nodes.
    FilterConsole(Option<u32>),
    ShowEarlierLines,
    GoToEvent {
        event: u64,
        time: u64,
    },
    RevealLine {
        file: String,
        line: u32,
    },
}

impl FeatureMsg for CodeMsg {
    fn parts(&self) -> Vec<&'static str> {
        match self {
            Self::OpenFile(_) | Self::OpenTask(_) | Self::Reset => exercise_parts(),
            _ => Vec::new(),
        }
    }

    fn is_typing(&self) -> bool {
        matches!(self, Self::Edit { .. })
    }
}

/// The user's open panels and selections. Choosing another task resets them.
#[derive(Default)]
pub(super) struct Layout {
    pub pane: Pane,
    /// The file in the editor.
    pub file: String,
    /// The line to move the editor's cursor to. The count makes a repeated request differ from the last.
    pub reveal: Option<u32>,
    pub reveal_count: u64,
    pub shows_instructions: bool,
    pub hint_count: usize,
    /// Whether the code has just been replaced as a whole.
    pub offers_undo: bool,
    pub shows_console: bool,
    pub console_node: Option<u32>,
    pub console_limit: usize,
}

/// An entry of the exercise picker.
pub(super) struct TaskChoice {
    pub task: Task,
    pub label: String,
}

#[derive(Default)]
pub(super) struct CodeScreen {
    pub workspace: Option<Workspace>,
}

/// The state of the code screen, which exists while a run of the user's code or a recording is open.
pub struct Workspace {
    pub(super) task: Task,
    pub(super) exercise: Option<Exercise>,
    pub(super) choices: Vec<TaskChoice>,
    /// The history id and the scenario at the last refresh.
    pub(super) history_id: String,
    pub(super) scenario: Shared<Scenario>,
    /// The editor's code. A recording has none.
    pub(super) draft: Option<Draft>,
    /// Counts the changes to the draft that did not come from typing.
    pub(super) revision: u64,
    pub(super) check: Option<GoalCheck>,
    /// The index of the exercise's run that is open, unless the user has changed its setup or faults.
    pub(super) open_run: Option<usize>,
    pub(super) layout: Layout,
    /// The console's lines, the crashes and the measurements, up to the cursor.
    pub(super) lines: Vec<ConsoleLine>,
    pub(super) crashes: Vec<CodeCrash>,
    pub(super) results: Option<CodeResults>,
    /// The time of the console line that the user jumped to. Later lines stay while the cursor is there.
    pub(super) jumped_to: Option<u64>,
}

impl Workspace {
    /// Returns the crash that the editor marks: the latest one of the console's node, or of any node.
    pub(super) fn marked_crash(&self) -> Option<&CodeCrash> {
        let of_node = self.crashes.iter().rfind(|crash| Some(crash.node) == self.layout.console_node);
        of_node.or(self.crashes.last())
    }

    /// Shows a file in the editor, or the main file if there is no such file.
    pub(super) fn select_file(&mut self, file: &str) {
        let Some(code) = self.draft.as_ref().map(Draft::code) else { return };
        self.layout.file = if code.files.contains_key(file) { file } else { &code.main }.to_owned();
        (self.layout.pane, self.layout.reveal) = (Pane::Source, None);
    }

    /// Makes the editor show the draft after it has been replaced.
    pub(super) fn reload_editor(&mut self) {
        self.revision += 1;
        self.select_file(&self.layout.file.clone());
    }
}
