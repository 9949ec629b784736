//! The header of an embed, which replaces the workbench's top bar.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_on_demand::part;
use yew::prelude::*;

use crate::inspect::search::entry::{return_button, search_button};
use crate::learn::lesson::position::position_label;
use crate::learn::lesson::saved::lesson_start_over_button;
use crate::session::context::ui::Ui;
use crate::session::course::store;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::ui::{UiMsg, WindowMsg};
use crate::session::loading::parts::{if_loaded, once_loaded};
use crate::session::navigation::story_link::PREDICT_SUFFIX;
use crate::session::run::model::Run;
use crate::session::run::title::displayed_title;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::chips::setting_chips;

/// Returns a link to the run that the embed's URL names, without its display options. A busy page follows this link,
/// because it handles the request for a newer one only after the click.
fn initial_link() -> String {
    let suffix = browser::url_suffix();
    let mut parameters = suffix.trim_start_matches('?').rsplit(['&', '#']);
    let names_run = |it: &&str| {
        ["s=", "scenario=", "src=", "workload=", "exercise="].iter().any(|name| it.starts_with(name))
    };
    let predict = if suffix.contains(PREDICT_SUFFIX) { PREDICT_SUFFIX } else { "" };
    ["./#", parameters.find(names_run).unwrap_or_default(), predict].concat()
}

/// Builds the header with the title, the drawer buttons and the link to the full app.
pub fn embed_header(run: &Run, ui: &Ui, actions: Option<El>, dispatch: &Callback<Intent>) -> El {
    let toggle = |drawer: Drawer, icon_id: &str, label: &'static str| {
        el("button")
            .class("btn sm")
            .attr("aria-label", label)
            .attr("aria-expanded", ui.is_drawer_open(drawer))
            .emit_on_click(dispatch, UiMsg::ToggleDrawer(drawer))
            .child(icon(icon_id, "i16"))
            .child(el("span").class("word").child(label))
    };
    let panel = ui.offers_details().then(|| {
        toggle(Drawer::Details, "i-panel", raw_message("tools-details")).attr("data-drawer", "tools-details")
    });
    let faults =
        ui.offers_search().then(|| toggle(Drawer::Faults, "i-partition", raw_message("label-faults")));
    // The run keeps changing, so the link's `href` is filled in just before it can be followed or copied.
    let refresh_on_press = dispatch.reform(|_: PointerEvent| WindowMsg::RefreshExternalLink.into());
    let refresh_on_focus = dispatch.reform(|_: FocusEvent| WindowMsg::RefreshExternalLink.into());
    let external_link = el("a")
        .class("btn sm away")
        .attr("href", initial_link())
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .emit_on_click(dispatch, WindowMsg::RefreshExternalLink)
        .on_focus(refresh_on_focus)
        .on_pointer(refresh_on_press, Callback::noop(), Callback::noop())
        .child(el("span").child(raw_message("embed-open")))
        .child(icon("i-ext", "i16"));
    let title = displayed_title(run).title;
    let has_settings = ui.options.show_settings && ui.offers_search();
    el("header")
        .class("top")
        .child(el("h1").class(if has_settings { "sr" } else { "" }).attr("title", &title).child(title))
        .child(has_settings.then(|| {
            el("div")
                .class("key-settings")
                .child(once_loaded!(part::WORKBENCH, setting_chips(run, ui, dispatch)))
        }))
        .child(
            ui.lesson.as_deref().map(|active| el("p").class("lesson-position").child(position_label(active))),
        )
        .child(
            return_button(run, "btn sm line", dispatch)
                .or_else(|| {
                    if has_settings {
                        once_loaded!(part::WORKBENCH, crash_leader_button(run, dispatch))?
                    } else {
                        None
                    }
                })
                .or_else(|| ui.offers_search().then(|| search_button("btn sm find-open", dispatch))),
        )
        .child(if_loaded!(part::WORKBENCH, lesson_start_over_button(ui, dispatch)))
        .child(actions)
        .child(panel)
        .child(faults)
        // Work in the full app would not count toward the progress that the host page keeps.
        .child((!store::is_hosted()).then_some(external_link))
}

/// Renders the button that crashes the current leader, if the system elects one.
fn crash_leader_button(run: &Run, dispatch: &Callback<Intent>) -> Option<El> {
    let experiment = Some(run.session.as_ref()?.experiment())
        .filter(|experiment| experiment.instance().elects_leader())?;
    let button = el("button").class("btn sm solid").child(icon("i-bolt", "i16"));
    Some(match experiment.leader() {
        Some(leader) => {
            let label = translate("embed-crash-named-leader", &[("node", leader.clone())]);
            let crash = Fault { target: Target::Node(leader), ..Fault::new(Duration::ZERO, "crash") };
            button.emit_on_click(dispatch, RunMsg::InjectFault(crash)).child(label)
        }
        // Unlike `disabled`, this keeps the focus during an election.
        None => button.attr("aria-disabled", true).child(raw_message("embed-crash-leader")),
    })
}
