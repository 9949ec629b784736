//! Opens recordings of real processes, and refuses the actions that a recording cannot support.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::code::recording::{Recording, SIGNATURE};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_on_demand::{on_demand, part};

use super::model::ChosenFile;
use crate::context::Context;
use crate::msg::Msg;
use crate::navigation::request::{BadLink, OpenRequest};
use crate::run::actions::RunMsg;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::model::{Dialog, ShellMsg};
use crate::stage::model::StageMsg;
use crate::sweep::model::SweepMsg;

impl ChosenFile {
    /// Returns whether the file is a recording, which cannot be read until the parts for user-written nodes have loaded.
    pub fn is_recording(&self) -> bool {
        self.text.as_ref().is_ok_and(|text| text.starts_with(SIGNATURE))
    }
}

pub(super) fn load(text: &str) -> Result<Scenario, Problems> {
    on_demand!(part::MAELSTROM, Recording::parse(text).map(Recording::load))
}

/// Explains why a page that has just loaded cannot show the recording that its URL or history entry refers to.
pub fn not_loaded() -> OpenRequest {
    OpenRequest::Invalid(BadLink {
        title: translate("file-recording-reopen", &[]),
        reason: translate("file-recording-reopen-why", &[]),
        problems: Vec::new(),
        requested_by_name: true,
    })
}

/// Returns why `msg` cannot be handled, if the run is a recording.
pub fn recording_refusal(cx: &Context, msg: &Msg) -> Option<String> {
    cx.run.scenario.system.recording()?;
    let reason = match msg {
        Msg::Shell(ShellMsg::OpenShareDialog | ShellMsg::ExportPage) => "file-recording-no-link",
        // The start of the drag has been refused already.
        Msg::Run(RunMsg::DragFaultTo(_) | RunMsg::EndFaultDrag) => return None,
        Msg::Run(_)
        | Msg::Setup(_)
        | Msg::Branch(_)
        | Msg::Compare(_)
        | Msg::Search(_)
        | Msg::Sweep(SweepMsg::Start)
        | Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_))
        | Msg::Sheets(SheetMsg::Open(Some(Sheet::Sweep | Sheet::Cap(_))))
        | Msg::Shell(ShellMsg::SetDialog(Some(Dialog::Faults(_)))) => "file-recording-fixed",
        _ => return None,
    };
    Some(translate(reason, &[]))
}
