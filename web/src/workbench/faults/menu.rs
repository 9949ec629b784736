//! The menu of a node, a link, a box or a message.

use netsplit_lab::check::failures;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::stage::Snapshot;
use yew::prelude::*;

use super::offers::{Group, Offer, offers};
use super::prompt::Prompt;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::inquiry::explain_failure;
use crate::session::intent::overlay::{Dialog, FaultPage, Menu};
use crate::session::intent::selection::{Hit, Selection};
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{
    MenuBody, flyout_item, group_heading, has_flyout, item, item_list, separator, submenu_item, with_key,
};
use crate::session::run::model::Run;
use crate::session::settings::faults::{SHORTCUTS, link_target};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};

/// The most nodes that the menu lists as the other end of a link. The dialog has more.
const MAX_PEERS: usize = 60;

/// The groups on the first page. An empty id means that a group has no heading.
const FIRST_PAGE: [(Group, &str); 4] =
    [(Group::Repair, ""), (Group::Featured, ""), (Group::Common, ""), (Group::Action, "")];
/// The groups under "More faults", with the ids of their headings.
const SECOND_PAGE: [(Group, &str); 3] =
    [(Group::Disk, "menu-disk"), (Group::Clock, "menu-clock"), (Group::Network, "rail-network")];

struct FaultMenu<'a> {
    run: &'a Run,
    ui: &'a Ui,
    target: &'a Hit,
    dispatch: &'a Callback<Intent>,
}

/// Renders one page of the menu for `target`. The first page starts with `screen_items`.
pub fn fault_menu(
    run: &Run,
    ui: &Ui,
    snapshot: &Snapshot,
    (target, page): (&Hit, &FaultPage),
    screen_items: Option<El>,
    dispatch: &Callback<Intent>,
) -> MenuBody {
    let menu = FaultMenu { run, ui, target, dispatch };
    let (title, detail, selection) = describe_target(run, snapshot, target);
    let offers = offers(run, ui, target);
    let is_flyout = has_flyout(ui) && *page != FaultPage::First;
    let back = || {
        let previous =
            Menu::Faults(target.clone(), if is_flyout { FaultPage::More } else { FaultPage::First });
        item("i-left", raw_message("menu-back")).emit_on_click(dispatch, UiMsg::SwitchMenu(previous))
    };
    let items = match page {
        FaultPage::First => fragment().child(screen_items).child(menu.first_page(&offers, selection)),
        FaultPage::More => {
            let groups = menu.groups(&offers, &SECOND_PAGE);
            fragment()
                .child((!is_flyout).then(back))
                .child(groups)
                .child(separator())
                .child(menu.dialog_item("menu-all-faults"))
        }
        FaultPage::Peers(kind) => fragment().child(back()).child(menu.peers(kind)),
        FaultPage::Prompt(kind) => {
            let content = fragment().child(item_list(&title, back())).child(menu.prompt(&offers, kind));
            return MenuBody { title, detail: Some(detail), content };
        }
    };
    if is_flyout {
        return MenuBody::list(raw_message("menu-more"), items);
    }
    let is_empty = offers.is_empty() && ui.lesson.is_some();
    let is_waiting = ui.lesson.as_ref().is_some_and(|lesson| lesson.blocks_playback());
    let note = raw_message(if is_waiting { "lesson-answer-first" } else { "menu-nothing-allowed" });
    let has_items = !is_empty || ui.offers_details();
    let content = fragment()
        .child(is_empty.then(|| el("p").class("menu-note").child(note)))
        .child(has_items.then(|| item_list(&title, items)));
    MenuBody { title, detail: Some(detail), content }
}

/// Returns the message for a fault's key: the fault itself, or the menu page that asks for the link's other end.
pub fn shortcut_choice(run: &Run, ui: &Ui, target: &Hit, kind: &str) -> Option<Intent> {
    let offer = offers(run, ui, target).into_iter().find(|offer| offer.kind == kind)?;
    Some(match offer.edit {
        Some(edit) => edit.into(),
        None => UiMsg::SwitchMenu(Menu::Faults(target.clone(), FaultPage::Peers(offer.kind))).into(),
    })
}

impl FaultMenu<'_> {
    fn first_page(&self, offers: &[Offer], selection: Option<Selection>) -> El {
        let has_faults = offers.iter().any(|offer| self.run.find_fault(&offer.kind).is_some());
        let has_more = offers.iter().any(|offer| SECOND_PAGE.iter().any(|(group, _)| *group == offer.group));
        // A lesson allows few faults, so they fit on one page.
        let rest = if self.ui.lesson.is_some() {
            fragment()
                .child(self.groups(offers, &SECOND_PAGE.map(|(group, _)| (group, ""))))
                .child(has_faults.then(|| self.dialog_item("menu-options")))
        } else if has_more {
            let more = Menu::Faults(self.target.clone(), FaultPage::More);
            flyout_item("i-more", raw_message("menu-more"), more, self.ui, self.dispatch)
        } else {
            self.dialog_item("menu-all-faults")
        };
        let inspect =
            selection.filter(|_| self.ui.offers_details() && !self.ui.presenting).map(|selection| {
                let item = item("i-eye", raw_message("menu-look"));
                let item = with_key(item.emit_on_click(self.dispatch, UiMsg::Select(selection)), "Enter");
                fragment().child(separator()).child(item)
            });
        fragment()
            .child(self.failure_item())
            .child(self.groups(offers, &FIRST_PAGE))
            .child(rest)
            .child(inspect)
    }

    /// For a client that has had a failure, offers to explain the latest one.
    fn failure_item(&self) -> Option<El> {
        let Hit::Node(name) = self.target else { return None };
        if self.ui.presenting || (self.ui.lesson.is_some() && !self.ui.offers_details()) {
            return None;
        }
        let experiment = self.run.session.as_ref()?.experiment();
        let time = format::time(failures::last_failure_of(experiment, self.run.node_id(name)?)?);
        let item = item("i-warn", translate("explain-failure-at", &[("time", time)]));
        Some(
            fragment()
                .child(item.emit_on_click(self.dispatch, explain_failure(Some(name.clone()))))
                .child(separator()),
        )
    }

    fn groups(&self, offers: &[Offer], groups: &[(Group, &'static str)]) -> El {
        let mut items = fragment();
        for (group, heading_id) in groups {
            for (index, offer) in offers.iter().filter(|offer| offer.group == *group).enumerate() {
                let heading = (index == 0 && !heading_id.is_empty()).then(|| raw_message(heading_id));
                items = items.child(heading.map(group_heading)).child(self.offer_item(offer));
            }
        }
        items
    }

    fn prompt(&self, offers: &[Offer], kind: &str) -> Option<El> {
        let offer = offers.iter().find(|offer| offer.kind == kind)?;
        let Some(RunMsg::PerformAction(action)) = &offer.edit else { return None };
        Some(Prompt::of(self.run, kind)?.view(self.run, action.clone(), self.dispatch))
    }

    fn offer_item(&self, offer: &Offer) -> El {
        let has_prompt = Prompt::of(self.run, &offer.kind).is_some();
        let Some(edit) = offer.edit.as_ref().filter(|_| !has_prompt) else {
            let page = if has_prompt { FaultPage::Prompt } else { FaultPage::Peers };
            let next = Menu::Faults(self.target.clone(), page(offer.kind.clone()));
            return submenu_item(offer.icon, &offer.label, next, self.dispatch)
                .attr("data-tool", &offer.kind);
        };
        let detail =
            (!offer.detail.is_empty()).then(|| fragment().child(" ").child(el("em").child(&offer.detail)));
        let item = item(offer.icon, fragment().child(&offer.label).child(detail))
            .attr("data-tool", &offer.kind)
            .emit_on_click(self.dispatch, edit.clone());
        // The key of a partition starts drawing one, and does not isolate the target.
        match SHORTCUTS.iter().find(|shortcut| shortcut.kind == offer.kind && offer.kind != "partition") {
            Some(shortcut) => with_key(item, shortcut.key),
            None => item,
        }
    }

    fn dialog_item(&self, label_id: &'static str) -> El {
        let dialog = Dialog::Faults(Some(self.target.clone()));
        item("i-sliders", raw_message(label_id)).emit_on_click(self.dispatch, UiMsg::SetDialog(Some(dialog)))
    }

    /// Lists the other ends for a link fault on the target node.
    fn peers(&self, kind: &str) -> El {
        let Hit::Node(name) = self.target else { return fragment() };
        let choice = |label: String, target: Target| {
            let fault = Fault { target, ..Fault::new(Duration::ZERO, kind) };
            item("", label).emit_on_click(self.dispatch, RunMsg::InjectFault(fault))
        };
        let (groups, own_label) = (&self.run.screen_layout.node_groups, label_of(self.run, name));
        // A group's links lead to the other groups.
        let mut peers: Vec<&String> = groups.iter().map(|(group, _)| group).collect();
        if !peers.contains(&name) {
            peers =
                self.run.frame.nodes.iter().filter(|node| node.is_present()).map(|node| &node.name).collect();
        }
        let links = peers.into_iter().filter(|peer| *peer != name).take(MAX_PEERS).map(|peer| {
            let label =
                translate("label-way", &[("from", own_label.clone()), ("to", label_of(self.run, peer))]);
            choice(label, link_target(kind, name, peer))
        });
        fragment()
            .child(self.run.find_fault(kind).map(|decl| group_heading(decl.label)))
            .children(links)
            .child(choice(
                translate("menu-all-links", &[("node", own_label.clone())]),
                Target::Node(name.clone()),
            ))
    }
}

/// Returns the label of the group with this name, or else the name.
fn label_of(run: &Run, name: &String) -> String {
    let group = run.screen_layout.node_groups.iter().find(|(group, _)| group == name);
    group.map_or(name, |(_, label)| label).clone()
}

/// Returns the menu's title, the text beside it, and the selection that shows `target` in the inspector.
fn describe_target(run: &Run, snapshot: &Snapshot, target: &Hit) -> (String, String, Option<Selection>) {
    let (title, detail) = match target {
        Hit::Node(name) => match run.node_id(name).and_then(|id| snapshot.actor(id)) {
            Some(actor) => (format!("{} {name}", actor.kind).trim().to_owned(), actor.state.text.clone()),
            None => (label_of(run, name), String::new()),
        },
        Hit::Box(node_box) => (node_box.label.clone(), node_box.servers.join(", ")),
        Hit::Link { from, to } => {
            (translate("menu-link", &[("a", label_of(run, from)), ("b", label_of(run, to))]), String::new())
        }
        Hit::Message(id) => {
            let message = run.frame.messages.iter().find(|message| message.id == *id);
            let kind = message.and_then(|message| run.session.as_ref()?.legend.get(message.kind as usize));
            // A message id has the form "n1>n2@12.48".
            let (from, to) = id.split('@').next().and_then(|route| route.split_once('>')).unwrap_or_default();
            let route = translate("label-way", &[("from", from.to_owned()), ("to", to.to_owned())]);
            (kind.map_or_else(|| translate("faults-message", &[]), |kind| kind.label.clone()), route)
        }
    };
    (title, detail, run.selection_of(target))
}
