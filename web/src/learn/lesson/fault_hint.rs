//! Tells the learner what to select on the map, and what its menu offers in this step.

use netsplit_lab::capabilities_of;
use netsplit_lab::catalog::action_params::is_kubectl_kind;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::teach::lesson;
use netsplit_lab::teach::lesson::Tools;

use crate::session::context::ui::Ui;
use crate::session::course::model::ActiveLesson;
use crate::session::run::model::Run;
use crate::session::settings::faults::POWER_CUT;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};

/// The hint names at most this many faults.
const MAX_LISTED: usize = 8;

/// Returns whether the hint goes into the lesson's panel, because the tool row has no room for it.
pub fn is_hint_in_panel(ui: &Ui) -> bool {
    ui.presenting || ui.offers_settings() || browser::media_matches("(max-width:1179px)")
}

/// Renders the hint, unless the menus offer nothing or the goal has been reached.
pub fn fault_hint(run: &Run, ui: &Ui, active: &ActiveLesson) -> Option<El> {
    if ui.presenting {
        return active
            .awaits_fault()
            .then(|| el("p").class("tool-hint").announced().child(translate("lesson-presenting", &[])));
    }
    let Tools { unlocked: mut kinds, .. } = lesson::tools(&active.lesson, active.step_index);
    kinds.push(POWER_CUT);
    let (mut labels, mut message_id) = (Vec::new(), "");
    let has_script = capabilities_of(&run.scenario).script.is_some();
    // A partition has its own button, and so do the commands of kubectl. A script has its console.
    for kind in kinds.into_iter().filter(|kind| ui.allows(kind) && *kind != "partition") {
        let (label, target) = match (run.find_fault(kind), run.find_action(kind)) {
            (Some(fault), _) => (fault.label, fault.target),
            (None, Some(action)) if !is_kubectl_kind(kind) && !has_script => {
                (action.label.clone(), TargetKind::Node)
            }
            _ => continue,
        };
        let own_id = match target {
            TargetKind::None => "lesson-select-client",
            TargetKind::Message => "lesson-select-message",
            // An idle link is not drawn, but a node's menu also offers the faults of its links.
            _ if !run.screen_layout.node_groups.is_empty() => "lesson-select-part",
            _ => "lesson-select-node",
        };
        message_id = if labels.is_empty() || message_id == own_id { own_id } else { "lesson-select-target" };
        labels.push(label);
    }
    if labels.len() > MAX_LISTED {
        message_id = "tools-hint";
    }
    let is_needed = !labels.is_empty() && active.goal_reached_at.is_none();
    is_needed.then(|| {
        el("p").class("tool-hint").announced().child(translate(message_id, &[("faults", labels.join(", "))]))
    })
}
