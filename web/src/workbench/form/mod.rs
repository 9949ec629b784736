//! The controls that the settings, the fault dialog and the share dialog have in common.

pub(crate) mod controls;
pub(crate) mod density;

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::Catalogue;
use serde_json::Value;
use yew::Callback;

use crate::session::intent::Intent;
use crate::ui::util::shared::Shared;

/// What such a form knows of the page. It renders again only when this changes.
#[derive(Clone, PartialEq)]
pub(crate) struct FormProps {
    pub catalog: Shared<&'static Catalogue>,
    /// The scenario of the open run.
    pub scenario: Shared<Scenario>,
    pub dispatch: Callback<Intent>,
}

/// The key and uncommitted value of the slider being dragged, if any.
pub(crate) type SliderDraft = Option<(String, Value)>;
