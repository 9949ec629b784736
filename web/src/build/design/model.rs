//! The editor's state, and the messages that change it.

use netsplit_lab::scenario::design::{Category, Design, Part, StepPath};

use super::edit::Edit;
use super::map::interior::Interior;
use super::mixes::SavedMixes;
use super::status::Status;
use super::trace::log::RequestLog;
use super::trace::update::{Progress, TraceMsg};
use super::trace::{Subject, TraceSheet};
use super::verdict::PartVerdict;
use crate::session::context::ui::Ui;
use crate::session::intent::FeatureMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::selection::Hit;

/// A user action on the Build page. Parts are identified by name.
#[derive(Clone, Debug)]
pub enum BuildMsg {
    /// Changes the design, and restarts the run.
    Edit(Edit),
    /// Replaces the design with the empty canvas.
    Clear,
    /// Completes the wire or picks a side of the partition, if one is being drawn, and otherwise opens the part's menu.
    ClickPart(String),
    /// Opens the menu of the links between two parts, at this point in the window.
    ClickWire(Hit, (i32, i32)),
    /// Opens the inspector at a part.
    Inspect(String),
    /// Selects a service and the endpoint with this index, or none of its endpoints.
    SelectEndpoint(String, Option<usize>),
    /// Starts a wire at a part, or abandons it.
    ToggleWire(String),
    /// Opens a card to show its part's own map and board, or closes it.
    ToggleCard(String),
    /// Shows or hides the settings of one of the selected service's steps or endpoints.
    ToggleStep(StepPath),
    /// Shows or hides the steps that can be added to an endpoint or a group.
    ToggleStepChoices(StepPath),
    /// Shows or hides a category's systems in the palette.
    ToggleCategory(Category),
    RemoveSelected,
    /// Opens the traces of the requests with this property.
    Trace(Subject),
    Tracing(TraceMsg),
    /// Abandons the wire, closes the trace or clears the selection, whichever applies first.
    Cancel,
}

impl FeatureMsg for BuildMsg {}

#[derive(Default)]
pub struct Editor {
    /// The state of the open run, and of the second run of a comparison.
    pub(super) runs: [Status; 2],
    pub(super) open_category: Option<Category>,
    pub(super) selected: Option<String>,
    /// The service and the index of the endpoint that gets new connections. Selecting a part without endpoints keeps it.
    pub(super) open_endpoint: Option<(String, usize)>,
    /// The step or the endpoint whose settings are open.
    pub(super) open_step: Option<StepPath>,
    /// The endpoint or the group for which the user is choosing a new step.
    pub(super) adding_to: Option<StepPath>,
    /// The part at which the user has started a wire.
    pub(super) wire_start: Option<String>,
    pub(super) saved_mixes: SavedMixes,
    pub(super) interior: Option<Interior>,
    /// The verdicts of the open and the selected part, by name.
    pub(super) part_verdicts: Vec<(String, Vec<PartVerdict>)>,
    /// The wall-clock time at which `part_verdicts` was computed.
    pub(super) parts_graded_ms: f64,
    /// The number of events up to the cursor at that time, or `None` if a part had not caught up with it.
    pub(super) parts_graded_events: Option<u64>,
    pub(super) trace: Option<TraceSheet>,
    /// The requests of each of `runs`.
    pub(super) requests: [RequestLog; 2],
    pub(super) progress: Progress,
    /// The text of the story's callout that the map last adapted to.
    pub(super) callout: String,
    /// The lesson's step whose parts the map last scrolled to.
    pub(super) revealed_step: Option<usize>,
}

impl Editor {
    pub(super) fn design(&self) -> &Design {
        &self.runs[0].design
    }

    /// Returns the index and the definition of the selected part.
    pub(super) fn selected_part(&self) -> Option<(usize, &Part)> {
        let name = self.selected.as_ref()?;
        self.design().parts.iter().enumerate().find(|(_, part)| part.name == *name)
    }

    /// Returns the name of the selected service, and the index of its selected endpoint.
    pub fn selected_endpoint(&self) -> Option<(&str, usize)> {
        let (_, part) = self.selected_part()?;
        let (name, index) = self.open_endpoint.as_ref()?;
        (*name == part.name && *index < part.endpoints.len()).then_some((name, *index))
    }

    pub(super) fn verdicts_of(&self, part: &str) -> &[PartVerdict] {
        self.part_verdicts.iter().find(|(name, _)| name == part).map_or(&[], |(_, results)| results)
    }
}

/// Returns whether the user may change the design itself, as opposed to injecting faults.
pub(super) fn can_edit(ui: &Ui) -> bool {
    ui.mode == Mode::Workbench && ui.options.editable && ui.lesson.is_none() && !ui.presenting
}
