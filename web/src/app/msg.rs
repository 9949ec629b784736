//! The root message: an [`Intent`] that has been resolved to its feature, or an event from the browser.

use std::rc::Rc;

use web_sys::Event;

use crate::author::share::model::{ShareMsg, ShareTab};
use crate::inspect::charts::model::ChartMsg;
use crate::inspect::event_log::model::EventLogMsg;
use crate::inspect::search::model::SearchMsg;
use crate::inspect::sheets::model::SheetMsg;
use crate::inspect::spacetime::model::DiagramMsg;
use crate::inspect::sweep::model::SweepMsg;
use crate::inspect::why::model::WhyMsg;
use crate::learn::lesson::model::LessonMsg;
use crate::play::story::model::StoryMsg;
use crate::session::context::Timer;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::files::{ChosenFile, ExportFormat};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::{UiMsg, WindowMsg};
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::breakpoints::BreakpointMsg;
use crate::site::welcome::WelcomeMsg;
use crate::workbench::branches::model::BranchMsg;
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::stage::model::StageMsg;

/// Declares [`Msg`] with a variant for each feature that `app::update` calls directly.
macro_rules! root_msg {
    ($($feature:ident($payload:ty),)*) => {
        /// A message to the root component. See [`Intent`] for the variants that come from there.
        #[derive(Clone)]
        pub(crate) enum Msg {
            /// An animation frame is due. Carries its timestamp in milliseconds.
            AnimationFrame(f64),
            TimerFired(Timer),
            /// Loading parts has finished. `deferred` is the message that was waiting for them.
            PartsLoaded { success: bool, deferred: Option<Box<Msg>> },
            /// Loads the parts that a view is waiting for.
            LoadParts(Vec<&'static str>),
            Playback(PlaybackMsg),
            Run(RunMsg),
            Setup(SetupMsg),
            Ui(UiMsg),
            Window(WindowMsg),
            OpenGalleryScenario(String),
            EditGalleryScenario(String),
            OpenSystem { pattern: &'static str, algorithm: &'static str },
            Export(ExportFormat),
            ReportProgress(serde_json::Value),
            $($feature($payload),)*
            /// A message to one of the screens in `registry`.
            Screen(Rc<dyn FeatureMsg>),
        }

        impl Msg {
            fn from_feature_msg(msg: Rc<dyn FeatureMsg>) -> Self {
                $(if let Some(msg) = msg.get::<$payload>() {
                    return Self::$feature(msg.clone());
                })*
                msg.get::<Self>().cloned().unwrap_or(Self::Screen(msg))
            }

            /// Returns the feature's own message, if this is one.
            pub(super) fn feature_msg(&self) -> Option<&dyn FeatureMsg> {
                match self {
                    $(Self::$feature(msg) => Some(msg),)*
                    Self::Screen(msg) => Some(&**msg),
                    _ => None,
                }
            }
        }
    };
}

root_msg! {
    Browser(BrowserMsg),
    Stage(StageMsg),
    Branch(BranchMsg),
    Compare(CompareMsg),
    Breakpoints(BreakpointMsg),
    Charts(ChartMsg),
    EventLog(EventLogMsg),
    Diagram(DiagramMsg),
    Sheets(SheetMsg),
    Sweep(SweepMsg),
    Search(SearchMsg),
    Why(WhyMsg),
    Story(StoryMsg),
    Lesson(LessonMsg),
    Share(ShareMsg),
    Welcome(WelcomeMsg),
}

// The app sends itself messages through the same callback as the features.
impl FeatureMsg for Msg {}

impl From<Intent> for Msg {
    fn from(intent: Intent) -> Self {
        match intent {
            Intent::Play(msg) => Self::Playback(msg),
            Intent::Edit(msg) => Self::Run(msg),
            Intent::Configure(msg) => Self::Setup(msg),
            Intent::Show(msg) => Self::Ui(msg),
            Intent::Window(msg) => Self::Window(msg),
            Intent::OpenGalleryScenario(id) => Self::OpenGalleryScenario(id),
            Intent::EditGalleryScenario(id) => Self::EditGalleryScenario(id),
            Intent::OpenSystem { pattern, algorithm } => Self::OpenSystem { pattern, algorithm },
            Intent::OpenUrl => Self::Browser(BrowserMsg::UrlChanged),
            Intent::OpenFile(file) => Self::Browser(BrowserMsg::FileChosen(file)),
            Intent::Explain(inquiry) => Self::Why(WhyMsg::Ask(inquiry)),
            Intent::Share => Self::Share(ShareMsg::Open(ShareTab::Link)),
            Intent::Export(format) => Self::Export(format),
            Intent::ReportProgress(fields) => Self::ReportProgress(fields),
            Intent::Feature(msg) => Self::from_feature_msg(msg),
        }
    }
}

/// An event that arrives from outside Yew's element tree.
#[derive(Clone, Debug)]
pub(crate) enum BrowserMsg {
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
    /// The host page of an embed has failed to store the reader's progress, or has succeeded again.
    SavingChanged,
    /// The page entered or left fullscreen.
    FullscreenChanged,
    /// The embed scrolled into view (`true`) or out of view.
    VisibilityChanged(bool),
    /// A JSON message from the host page.
    HostMessage(String),
    /// The user picked or dropped a file.
    FileChosen(Rc<ChosenFile>),
}

impl FeatureMsg for BrowserMsg {}
