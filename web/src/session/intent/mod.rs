//! The vocabulary in which a view asks for something: play, edit the run, show something, or open a scenario.
//!
//! It imports no feature. A feature's own messages implement [`FeatureMsg`], and `app` downcasts and routes
//! them. A callback for each message type would also work, but would add a copy of every widget to the download.

pub(crate) mod edit;
pub(crate) mod files;
pub(crate) mod inquiry;
pub(crate) mod mode;
pub(crate) mod overlay;
pub(crate) mod playback;
pub(crate) mod route;
pub(crate) mod selection;
pub(crate) mod setup;
pub(crate) mod ui;

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use self::edit::RunMsg;
use self::files::{ChosenFile, ExportFormat};
use self::inquiry::Inquiry;
use self::playback::PlaybackMsg;
use self::setup::SetupMsg;
use self::ui::{UiMsg, WindowMsg};

/// What a view sends through its `dispatch` callback.
#[derive(Clone, Debug)]
pub(crate) enum Intent {
    /// Plays, seeks or changes the speed.
    Play(PlaybackMsg),
    /// Injects a fault, an operator action or a client command.
    Edit(RunMsg),
    /// Changes a setting, which restarts the run.
    Configure(SetupMsg),
    /// Changes the selection, or what covers or surrounds the run.
    Show(UiMsg),
    Window(WindowMsg),
    /// Opens the gallery scenario with this id.
    OpenGalleryScenario(String),
    /// Opens the gallery scenario with this id for editing, even if it is a story.
    EditGalleryScenario(String),
    /// Opens a system in the workbench with its default settings, whatever is open now.
    OpenSystem {
        pattern: &'static str,
        algorithm: &'static str,
    },
    /// Opens whatever the address bar names.
    OpenUrl,
    /// Sends the host page a `progress` message with these fields.
    ReportProgress(serde_json::Value),
    OpenFile(Rc<ChosenFile>),
    /// Explains the run up to the playhead.
    Explain(Box<Inquiry>),
    /// Offers a link to the run.
    Share,
    Export(ExportFormat),
    /// A message that only its feature and the layers above know.
    Feature(Rc<dyn FeatureMsg>),
}

/// A feature's own message. `app::msg` or `app::registry` must list the type.
pub(crate) trait FeatureMsg: Any {
    /// Returns the parts that must load before the message is handled, besides those of the workbench.
    fn parts(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns whether the message only reports typing, so that the panels need no refresh.
    fn is_typing(&self) -> bool {
        false
    }

    /// Returns whether the message sets the text of a field. It then waits for no download, because a render in the
    /// meantime would reset the field to its old text.
    fn sets_field_text(&self) -> bool {
        self.is_typing()
    }
}

impl dyn FeatureMsg {
    /// Returns the message if it is an `M`.
    pub(crate) fn get<M: FeatureMsg>(&self) -> Option<&M> {
        (self as &dyn Any).downcast_ref()
    }

    pub(crate) fn is<M: FeatureMsg>(&self) -> bool {
        self.get::<M>().is_some()
    }
}

// As a supertrait, `Debug` would put the formatting code of every message into the download.
impl fmt::Debug for dyn FeatureMsg {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("FeatureMsg")
    }
}

impl<M: FeatureMsg> From<M> for Intent {
    fn from(msg: M) -> Self {
        Self::Feature(Rc::new(msg))
    }
}

macro_rules! impl_from_payload {
    ($($variant:ident($payload:ty)),*) => {$(
        impl From<$payload> for Intent {
            fn from(msg: $payload) -> Self {
                Self::$variant(msg)
            }
        }
    )*};
}

impl_from_payload!(Play(PlaybackMsg), Edit(RunMsg), Configure(SetupMsg), Show(UiMsg), Window(WindowMsg));
