//! The `kubectl` button in the tool row, and its menu.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::kubernetes::{self, ACTION_IDS};

use super::model::{KubectlMsg, ManifestMsg, Panel};
use super::view::Page;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{group_heading, item, menu_button, radio_item, separator};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The message id of the menu's title.
pub(super) const KUBECTL_MENU: &str = "kubectl-menu";

/// Each command's panel, kind of action, icon, label and subcommand.
pub(super) const COMMANDS: [(Panel, &str, &str, &str, &str); 5] = [
    (Panel::Scale, "scale", "i-plus", "kubernetes-action-scale", "scale"),
    (Panel::RollOut, "set_image", "i-redo", "kubernetes-action-set-image", "set image"),
    (Panel::RollBack, "rollout_undo", "i-undo", "kubernetes-action-rollout-undo", "rollout undo"),
    (Panel::Drain, "drain_node", "i-minus", "kubernetes-action-drain-node", "drain"),
    (Panel::DeletePod, "delete_pod", "i-x", "kubernetes-action-delete-pod", "delete pod"),
];

/// Returns whether the user may run any command. A lesson has to introduce one first.
pub(super) fn has_commands(page: &Page<'_>) -> bool {
    ACTION_IDS.iter().any(|id| page.ui.allows(id))
}

pub(super) fn button(page: &Page<'_>) -> Option<El> {
    (has_commands(page) && !page.ui.shows_diagram()).then(|| {
        let button =
            menu_button(Menu::Screen(KUBECTL_MENU), page.ui, page.dispatch).class("btn kubectl-open");
        button.child(el("code").child("kubectl")).child(icon("i-down", "i14"))
    })
}

/// Renders the commands that the user may run, and the choices of the cluster and of the Service that users call.
pub(super) fn items(page: &Page<'_>) -> Option<El> {
    let Page { state, run, ui, dispatch } = *page;
    let command = |kind: &'static str, icon_id, label_id, subcommand: &'static str, msg: Intent| {
        let label = fragment()
            .child(raw_message(label_id))
            .child(" ")
            .child(el("em").child(format!("kubectl {subcommand}")));
        ui.allows(kind).then(|| item(icon_id, label).attr("data-command", kind).emit_on_click(dispatch, msg))
    };
    let forms = COMMANDS.into_iter().filter_map(|(panel, kind, icon_id, label_id, subcommand)| {
        command(kind, icon_id, label_id, subcommand, KubectlMsg::Open(panel).into())
    });
    let console = item("i-right", raw_message("kubectl-console")).attr("data-command", "console");
    let clusters = kubernetes::clusters(run.session.as_ref()?.experiment());
    let chosen = clusters.iter().find(|name| **name == state.cluster).or(clusters.first())?;
    let cluster = state.cluster(run)?;
    let (services, called) = cluster.status.entry_choices();
    Some(
        fragment()
            .children(forms)
            .child(separator())
            .child(command("apply", "i-open", "manifest-title", "apply", ManifestMsg::Open.into()))
            .child(console.emit_on_click(dispatch, KubectlMsg::Open(Panel::Console)))
            .child(choices(page, "kubectl-cluster", &clusters, chosen, KubectlMsg::SetCluster))
            .child(
                choices(page, "kubectl-service", &services, called, KubectlMsg::SetService)
                    .filter(|_| ui.lesson.is_none()),
            ),
    )
}

/// Renders a group of names, unless there is nothing to choose.
fn choices(
    page: &Page<'_>,
    label_id: &'static str,
    names: &[&str],
    current: &str,
    to_msg: fn(String) -> KubectlMsg,
) -> Option<El> {
    let choice = |name: &&str| {
        let (is_chosen, name) = (*name == current, (*name).to_owned());
        let msg: Intent = if is_chosen { UiMsg::CloseMenu.into() } else { to_msg(name.clone()).into() };
        radio_item(is_chosen, name).emit_on_click(page.dispatch, msg)
    };
    let label = raw_message(label_id);
    let group = el("div").attr("role", "group").attr("aria-label", label).child(group_heading(label));
    names.iter().any(|name| *name != current).then(|| group.children(names.iter().map(choice)))
}
