//! What happens on the page: in which room, or to the page as a whole.

use web_sys::Event;

use super::timers::Timer;
use crate::branches::model::BranchMsg;
use crate::breakpoints::model::BreakpointMsg;
use crate::charts::model::ChartMsg;
use crate::compare::model::CompareMsg;
use crate::event_log::model::EventLogMsg;
use crate::lesson::model::LessonMsg;
use crate::playback::model::PlaybackMsg;
use crate::run::actions::RunMsg;
use crate::setup::model::SetupMsg;
use crate::sheets::model::SheetMsg;
use crate::shell::model::ShellMsg;
use crate::spacetime::model::DiagramMsg;
use crate::stage::model::StageMsg;
use crate::sweep::model::SweepMsg;

/// What happens on the page.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A picture is due (wall ms).
    AnimationFrame(f64),
    /// A delay is over.
    TimerFired(Timer),
    /// A system has come, or could not be fetched; what waited for it, if anything.
    SystemsLoaded { success: bool, deferred: Option<Box<Msg>> },
    /// The browser says something.
    Browser(BrowserMsg),
    /// Time in the run.
    Playback(PlaybackMsg),
    /// What happens in the run.
    Run(RunMsg),
    /// Its set-up.
    Setup(SetupMsg),
    /// Its branches.
    Branch(BranchMsg),
    /// The run beside it.
    Compare(CompareMsg),
    /// Its breakpoints.
    Breakpoints(BreakpointMsg),
    /// The stage.
    Stage(StageMsg),
    /// The charts.
    Charts(ChartMsg),
    /// The event log.
    EventLog(EventLogMsg),
    /// The space-time diagram.
    Diagram(DiagramMsg),
    /// The sheets beside the stage.
    Sheets(SheetMsg),
    /// The sweep over seeds.
    Sweep(SweepMsg),
    /// The lesson.
    Lesson(LessonMsg),
    /// Opens a scenario of the gallery, by its id.
    OpenGalleryScenario(String),
    /// What is around all that.
    Shell(ShellMsg),
}

/// What the browser says, or the page around this one.
#[derive(Clone, Debug)]
pub enum BrowserMsg {
    /// A key went down.
    KeyDown(Event),
    /// The wheel over the stage.
    StageWheel(Event),
    /// The wheel over the space-time diagram.
    DiagramWheel(Event),
    /// The browser would show its menu on the stage.
    ContextMenu(Event),
    /// The address has another fragment.
    UrlChanged,
    /// The system's theme changed.
    ThemeChanged,
    /// The page has got the whole screen, or lost it.
    FullscreenChanged,
    /// An embed came into view, or left it.
    VisibilityChanged(bool),
    /// The page around this one says something (JSON).
    HostMessage(String),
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
    Lesson: LessonMsg,
    Shell: ShellMsg,
}
