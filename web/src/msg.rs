//! The app's message type, which wraps the messages of every feature.

use std::rc::Rc;

use web_sys::Event;

use crate::branches::model::BranchMsg;
use crate::breakpoints::model::BreakpointMsg;
use crate::build::model::BuildMsg;
use crate::charts::model::ChartMsg;
use crate::code::model::CodeMsg;
use crate::compare::model::CompareMsg;
use crate::console::entry::ConsoleMsg;
use crate::context::Timer;
use crate::event_log::model::EventLogMsg;
use crate::kubernetes::model::{KubectlMsg, ManifestMsg};
use crate::lecture::entry::LectureMsg;
use crate::lesson::model::LessonMsg;
use crate::monitoring::entry::DashboardMsg;
use crate::open_file::model::ChosenFile;
use crate::playback::model::PlaybackMsg;
use crate::quiz::entry::QuizMsg;
use crate::review::entry::ReviewMsg;
use crate::run::actions::RunMsg;
use crate::search::model::SearchMsg;
use crate::setup::model::SetupMsg;
use crate::sheets::model::SheetMsg;
use crate::shell::model::ShellMsg;
use crate::spacetime::model::DiagramMsg;
use crate::stage::model::StageMsg;
use crate::story::model::StoryMsg;
use crate::story_editor::entry::EditorMsg;
use crate::sweep::model::SweepMsg;
use crate::trace_import::entry::ImportMsg;
use crate::why::model::WhyMsg;

/// A message to the root component.
#[derive(Clone, Debug)]
pub enum Msg {
    /// An animation frame is due. Carries its timestamp in milliseconds.
    AnimationFrame(f64),
    /// A timer has expired.
    TimerFired(Timer),
    /// Loading parts has finished. `deferred` is the message that was waiting for them.
    PartsLoaded {
        success: bool,
        deferred: Option<Box<Msg>>,
    },
    /// Loads the parts that a view is waiting for.
    LoadParts(Vec<&'static str>),
    /// An event from the browser or the host page.
    Browser(BrowserMsg),
    /// Playing, seeking or a speed change.
    Playback(PlaybackMsg),
    /// A fault, an operator action or a client command.
    Run(RunMsg),
    /// A change in the setup panel.
    Setup(SetupMsg),
    Branch(BranchMsg),
    Compare(CompareMsg),
    Breakpoints(BreakpointMsg),
    Stage(StageMsg),
    Charts(ChartMsg),
    EventLog(EventLogMsg),
    /// An interaction with the space-time diagram.
    Diagram(DiagramMsg),
    Sheets(SheetMsg),
    Sweep(SweepMsg),
    Search(SearchMsg),
    Why(WhyMsg),
    /// An action on the Build page.
    Build(BuildMsg),
    Review(ReviewMsg),
    Import(ImportMsg),
    /// An action on the "Write your own node" screen.
    Code(CodeMsg),
    Console(ConsoleMsg),
    Dashboard(DashboardMsg),
    Kubectl(KubectlMsg),
    Manifest(ManifestMsg),
    Lecture(LectureMsg),
    Lesson(LessonMsg),
    Story(StoryMsg),
    /// An action in the story editor.
    Editor(EditorMsg),
    Quiz(QuizMsg),
    /// Opens the gallery scenario with this id.
    OpenGalleryScenario(String),
    /// Opens the gallery scenario with this id for editing, even if it is a story.
    EditGalleryScenario(String),
    /// Opens a system in the workbench with its default settings, whatever is open now.
    OpenSystem {
        pattern: &'static str,
        algorithm: &'static str,
    },
    /// A change of mode, tab, dialog or selection.
    Shell(ShellMsg),
}

/// An event that arrives from outside Yew's element tree.
#[derive(Clone, Debug)]
pub enum BrowserMsg {
    KeyDown(Event),
    /// A wheel event over the stage.
    StageWheel(Event),
    /// A wheel event over the space-time diagram.
    DiagramWheel(Event),
    /// A `contextmenu` event on the stage.
    ContextMenu(Event),
    /// The user navigated within the page, with Back, Forward or a fragment link.
    UrlChanged,
    /// The operating system's color scheme or contrast setting changed.
    ThemeChanged,
    /// The page entered or left fullscreen.
    FullscreenChanged,
    /// The embed scrolled into view (`true`) or out of view.
    VisibilityChanged(bool),
    /// A JSON message from the host page.
    HostMessage(String),
    /// The user picked or dropped a file.
    FileChosen(Rc<ChosenFile>),
}

macro_rules! impl_from_feature_msg {
    ($($variant:ident: $payload:ty,)*) => {$(
        impl From<$payload> for Msg {
            fn from(msg: $payload) -> Self {
                Self::$variant(msg)
            }
        }
    )*};
}

impl_from_feature_msg! {
    Browser: BrowserMsg,
    Playback: PlaybackMsg,
    Run: RunMsg,
    Setup: SetupMsg,
    Branch: BranchMsg,
    Compare: CompareMsg,
    Breakpoints: BreakpointMsg,
    Stage: StageMsg,
    Charts: ChartMsg,
    EventLog: EventLogMsg,
    Diagram: DiagramMsg,
    Sheets: SheetMsg,
    Sweep: SweepMsg,
    Search: SearchMsg,
    Why: WhyMsg,
    Build: BuildMsg,
    Review: ReviewMsg,
    Import: ImportMsg,
    Code: CodeMsg,
    Console: ConsoleMsg,
    Dashboard: DashboardMsg,
    Kubectl: KubectlMsg,
    Manifest: ManifestMsg,
    Lecture: LectureMsg,
    Lesson: LessonMsg,
    Story: StoryMsg,
    Editor: EditorMsg,
    Quiz: QuizMsg,
    Shell: ShellMsg,
}
