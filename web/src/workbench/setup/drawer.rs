//! The settings drawer: its tabs, and the field that finds a setting in any of them.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::view::SetupPanel;
use crate::session::intent::setup::SetupMsg;
use crate::session::settings::params;
use crate::ui::widgets::controls::{input_value, tab_button};
use crate::ui::widgets::dom::{El, el, fragment};

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum SettingsTab {
    #[default]
    System,
    Workload,
    Network,
    Seed,
    PlantedBugs,
}

const TABS: [(SettingsTab, &str); 5] = [
    (SettingsTab::System, "settings-system"),
    (SettingsTab::Workload, "rail-workload"),
    (SettingsTab::Network, "rail-network"),
    (SettingsTab::Seed, "rail-seed"),
    (SettingsTab::PlantedBugs, "settings-bugs"),
];

/// The state of the drawer.
#[derive(Clone, Default)]
pub struct SettingsPage {
    pub tab: SettingsTab,
    /// The text to find. While it is not empty, the matches replace the tab's content.
    pub filter: String,
}

/// Renders the drawer's content. The Workload tab exists only if the run `has_clients`, and
/// `workload_params` limits it to those settings.
pub fn settings_drawer(
    panel: &SetupPanel<'_>,
    page: &SettingsPage,
    on_page: &Callback<SettingsPage>,
    has_clients: bool,
    workload_params: Option<&[&str]>,
) -> El {
    let props = panel.props;
    let algorithm = params::algorithm_of(&props.catalog, &props.scenario);
    let has_tab = |tab: SettingsTab| match tab {
        SettingsTab::Workload => has_clients,
        SettingsTab::PlantedBugs => algorithm.is_some_and(|it| it.params.iter().any(params::is_planted_bug)),
        _ => true,
    };
    let current = if has_tab(page.tab) { page.tab } else { SettingsTab::System };
    let tabs = TABS.into_iter().filter(|(tab, _)| has_tab(*tab)).map(|(tab, label_id)| {
        let page = SettingsPage { tab, filter: String::new() };
        tab_button(label_id, tab == current).emit_on_click(on_page, page)
    });
    let on_input =
        on_page.reform(move |event: InputEvent| SettingsPage { tab: current, filter: input_value(&event) });
    let field = el("input")
        .class("box sm")
        .attr("type", "search")
        .attr("placeholder", raw_message("settings-find"))
        .attr("aria-label", raw_message("settings-find"))
        .value(&page.filter)
        .on_input(on_input);
    let reset = el("button").class("btn sm").emit_on_click(&props.dispatch, SetupMsg::ResetParams);
    let resets_tab = matches!(current, SettingsTab::System | SettingsTab::PlantedBugs);
    let content = match current {
        _ if !page.filter.trim().is_empty() => {
            panel.matching_settings(&page.filter, has_clients, workload_params)
        }
        SettingsTab::System => panel.system_settings(),
        SettingsTab::Workload => panel.workload_settings(workload_params),
        SettingsTab::Network => panel.network_settings(),
        SettingsTab::Seed => panel.seed_settings(),
        SettingsTab::PlantedBugs => panel.planted_bugs(),
    };
    let label = raw_message("label-setup");
    let tab_panel = el("div").key((current as u8).to_string()).class("panel").attr("id", "panel");
    fragment()
        .child(el("div").class("tabs").attr("role", "tablist").attr("aria-label", label).children(tabs))
        .child(
            el("div")
                .class("settings-filter")
                .child(field)
                .child(resets_tab.then(|| reset.child(raw_message("rail-reset")))),
        )
        .child(tab_panel.attr("role", "tabpanel").attr("aria-label", label).child(content))
}
