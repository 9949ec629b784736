//! The pods of a service on Kubernetes, in the colors of their versions.

use netsplit_lab::i18n::text::render_localized;
use netsplit_lab::scene::{Fill, Process, Tone};

use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::stage::theme::hue_class;

/// The number of pods that fit on a closed card.
const MAX_MARKS: usize = 12;

fn mark(pod: &Process) -> El {
    let state = match (pod.chip.fill, pod.state.tone) {
        (Fill::Hatched, _) => "stopping",
        (Fill::Missing, _) | (_, Tone::Bad) => "stopped",
        (Fill::Pending, _) | (_, Tone::Warning) => "unready",
        _ => "ready",
    };
    el("i").class(format!("build-pod {}", hue_class(pod.chip.hue, false))).attr("data-pod", state)
}

/// Renders a square for each pod of a worker node. If they do not fit beside the other `nodes`, it counts them.
pub(super) fn pod_marks(pods: &[Process], nodes: usize) -> El {
    match pods {
        [] => fragment().child("–"),
        [.., newest] if pods.len() > MAX_MARKS / nodes => {
            fragment().child(mark(newest)).child(pods.len().to_string())
        }
        _ => fragment().children(pods.iter().map(mark)),
    }
}

/// Renders the name, version and state of each pod.
pub(super) fn pod_list(pods: &[Process]) -> El {
    let item = |pod: &Process| {
        let facts = [&pod.chip.detail, &pod.state.text].map(|text| render_localized(text.clone()));
        el("span").child(mark(pod)).child(&pod.chip.label).child(el("small").child(facts.join(" · ")))
    };
    el("span").class("build-pods").children(pods.iter().map(item))
}
