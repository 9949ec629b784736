//! Lays out the page, passing each view the models that it reads.
//!
//! The page has a header, three columns and a footer with the timeline. The left column is the *rail*, and
//! the center one holds the *stage*, which is the drawing of the cluster.
//!
//! `out_of_line(|| …)` just runs its closure. It keeps code that the welcome screen does not need in a
//! separate WebAssembly function, which the browser then does not have to compile at startup.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::teach::lesson;
use yew::prelude::*;

use super::App;
use crate::compare::results::{self, ResultsLocation, comparison_results};
use crate::compare::view::{
    RESULTS_BELOW_STAGES_QUERY, first_run_header, second_run_pane, shows_results_in_panel, shows_two_runs,
};
use crate::context::{Context, SHORT_VIEWPORT_QUERY};
use crate::embed::view::embed_header;
use crate::event_log::view::event_log_panel;
use crate::faults::menu::context_menu;
use crate::faults::palette::fault_palette;
use crate::inspector::view::inspector_panel;
use crate::lesson::tracker::goal_tracker;
use crate::lesson::view::lesson_panel;
use crate::open_file::view::drop_hint;
use crate::playback::view::playback_controls;
use crate::run::title::client_count;
use crate::screens::{Region, RegionView, Stages, add_prometheus_button};
use crate::setup::view::pattern_tabs;
use crate::sheets::model::Sheet;
use crate::sheets::view::{sheet_main, sheet_side};
use crate::shell::dialogs;
use crate::shell::island::{IslandKind, IslandProps, island};
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, ShellMsg, Tab};
use crate::shell::page_frame::page_frame;
use crate::shell::side_panel::{self, side_panel};
use crate::shell::top_bar::top_bar;
use crate::shell::view::{NotesLocation, phone_nav, scenario_notes, toast_view};
use crate::spacetime::causes::causes_panel;
use crate::spacetime::view::diagram_view;
use crate::stage::board::view::board_bar;
use crate::stage::view::{latest_decision, stage_toolbar, stage_view};
use crate::story::caption::{narration, pause_note};
use crate::story::ending::ending_card;
use crate::story::timeline::story_timeline;
use crate::timeline::compact::compact_timeline;
use crate::timeline::view::timeline_view;
use crate::verdict::notices::operator_notices;
use crate::verdict::view::verdict_bar;
use crate::welcome::view::home_page;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::terms;
use crate::{browser, out_of_line};

/// How the main area arranges the stages.
#[derive(Clone, Copy)]
struct StageLayout {
    /// Two runs are shown side by side.
    two_runs: bool,
    /// The comparison's results fit below the two stages.
    results_below: bool,
}

impl App {
    pub(super) fn view_page(&self) -> Html {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let Self { stage: stage_state, .. } = self;
        let session = run.session.as_ref();
        let body = if ui.mode == Mode::Welcome {
            home_page(run, ui, stage_view(run, ui, stage_state, refs, dispatch), dispatch)
        } else {
            out_of_line(|| self.view_run())
        };
        el("div")
            .node_ref(&refs.root)
            // These attributes expose the state of the run to scripts, such as the browser tests.
            .optional_attr("data-time", session.map(|session| session.now()))
            .optional_attr("data-events", session.map(|session| session.event_count()))
            .attr("data-messages", run.frame.messages.len() as u64)
            .attr("data-hash", &run.trace_hash)
            .attr("data-playing", session.is_some_and(|session| session.playback.playing))
            .child(
                el("button")
                    .class("skip")
                    .emit_on_click(dispatch, ShellMsg::SkipToStage)
                    .child(raw_message("page-to-stage")),
            )
            .child(body)
            .child(ui.dialog.is_some().then(|| out_of_line(|| page_frame(run, ui, dispatch))))
            .child(ui.dialog.is_some().then(|| {
                out_of_line(|| {
                    dialogs::dialog_view(
                        run,
                        ui,
                        self.search.sheet.as_deref(),
                        self.view_region(Region::Dialog),
                        dispatch,
                        &|kind| self.island_props(kind),
                    )
                })
            }))
            .child(
                stage_state.menu.is_some().then(|| out_of_line(|| context_menu(run, stage_state, dispatch))),
            )
            .child(ui.menu.as_ref().map(|open| out_of_line(|| self.view_menu(open))))
            .child(fragment().child(terms::tooltip_host()))
            .child(toast_view(ui, dispatch))
            .child(drop_hint())
            // The class "sr" hides an element from everything but screen readers.
            .child(el("div").class("sr").attr("aria-live", "polite").child(&ui.announcer.text))
            .child(el("div").class("sr").attr("role", "alert").child(&ui.alert))
            .build()
    }

    /// Builds the header, the columns and the footer around the run.
    fn view_run(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let two_runs = shows_two_runs(run, ui);
        let results_below = two_runs && browser::media_matches(RESULTS_BELOW_STAGES_QUERY);
        let layout = StageLayout { two_runs, results_below };
        let welcome = ui.mode == Mode::Welcome;
        let region: RegionView<'_> = &|region| self.view_region(region);
        let footer = el("footer")
            .class("time")
            .attr("aria-label", raw_message("share-transport"))
            .child(playback_controls(run, ui.mode, refs, dispatch))
            .child(match (ui.has_story_timeline(run), ui.compact) {
                (true, _) => out_of_line(|| story_timeline(run, ui, region, refs, dispatch)),
                (_, true) => compact_timeline(run, ui, region, refs, dispatch),
                (_, false) => {
                    out_of_line(|| timeline_view(run, ui, &self.comparison, region, refs, dispatch))
                }
            });
        let screen_actions = self.view_region(Region::Actions);
        let header = match ui.mode {
            Mode::Embed => out_of_line(|| embed_header(run, ui, screen_actions, dispatch)),
            Mode::Workbench | Mode::Welcome | Mode::Story => top_bar(ui, None, dispatch),
        };
        let rail = self.view_rail();
        el("div")
            .class(self.root_classes(layout))
            .optional_attr("aria-busy", ui.loading.then_some(true))
            .bool_attr("inert", ui.dialog.is_some())
            .child(header)
            .child(rail)
            .child(self.view_main(layout))
            .child(if welcome { empty_side_panel() } else { out_of_line(|| self.view_side()) })
            .child(footer)
            .child((!welcome).then(|| out_of_line(|| phone_nav(ui, self.rail_label(), dispatch))))
    }

    /// Renders what the screens have for a region, if anything.
    fn view_region(&self, region: Region<'_>) -> Option<El> {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        self.screens.iter().find_map(|screen| screen.view(region, &stages, &self.cx))
    }

    /// Returns the ids of the left column's label and icon.
    fn rail_label(&self) -> (&'static str, &'static str) {
        self.cx.run.screen_layout.rail_label.unwrap_or(("label-setup", "i-sliders"))
    }

    /// Builds the left column, which holds the lesson or the setup panel.
    fn view_rail(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let setup_panel = || {
            // With zero clients configured, keep the workload section so that the user can add some.
            let has_clients = client_count(&run.frame) > 0 || run.scenario.workload.clients == 0;
            let kind =
                IslandKind::SetupPanel { has_clients, workload_params: run.screen_layout.workload_params };
            fragment().child(island(self.island_props(kind)))
        };
        let Some(active_lesson) = &ui.lesson else {
            let class = if ui.is_drawer_open(Drawer::Setup) { "rail open" } else { "rail" };
            let content = if ui.mode == Mode::Welcome {
                pattern_tabs(&run.catalog, &run.scenario.system.pattern, dispatch)
            } else {
                self.view_region(Region::Rail).unwrap_or_else(setup_panel)
            };
            return el("aside")
                .class(class)
                .attr("aria-label", raw_message(self.rail_label().0))
                .child(content);
        };
        let (unlocked_tools, _) = lesson::tools(&active_lesson.lesson, active_lesson.step_index);
        let required_settings = active_lesson.required_settings();
        let settings = if required_settings.is_empty() {
            unlocked_tools
                .contains(&"settings")
                .then(|| lesson_settings("details", "summary").child(setup_panel()))
        } else {
            let controls = island(self.island_props(IslandKind::LessonSettings(required_settings)));
            Some(lesson_settings("section", "h3").child(controls))
        };
        let panel = out_of_line(|| lesson_panel(run, ui, active_lesson, settings, refs, dispatch));
        el("aside").class("rail").attr("aria-label", translate("lesson-name", &[])).child(panel)
    }

    /// Builds the center column: the stages, and everything above and below them.
    fn view_main(&self, layout: StageLayout) -> El {
        let StageLayout { two_runs, results_below } = layout;
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let Self { stage: stage_state, comparison, .. } = self;
        let welcome = ui.mode == Mode::Welcome;
        let story_mode = ui.mode == Mode::Story;
        let narrates = ui.narrates(run);
        let snapshot = stage_state.renderer.snapshot();
        let replaces_map = run.screen_layout.replaces_map;
        // A story has its counters beside the caption.
        let has_board_bar = !welcome && !narrates && !replaces_map;
        // In the workbench, a screen with its own map has the fault tools in the left column.
        let has_tools = !welcome && (!replaces_map || ui.mode == Mode::Embed || ui.lesson.is_some());
        let first_pane = el("div")
            .class("half")
            .child(two_runs.then(|| out_of_line(|| first_run_header(run, ui, dispatch))).flatten())
            .child(stage_view(run, ui, stage_state, refs, dispatch).child(self.view_region(Region::InStage)))
            .child(self.view_region(Region::Map(0)))
            .child(
                has_board_bar
                    .then(|| out_of_line(|| board_bar(snapshot, Some(&stage_state.board), dispatch)))
                    .flatten(),
            )
            .child(has_board_bar.then(|| latest_decision(run, &run.frame)).flatten());
        let second_pane = two_runs
            .then(|| out_of_line(|| second_run_pane(run, ui, stage_state, comparison, refs, dispatch)))
            .flatten()
            .map(|pane| pane.child(self.view_region(Region::Map(1))));
        let sheet = |open| {
            out_of_line(|| sheet_main(run, ui, &self.sheets, self.sweep.as_ref(), refs, dispatch, open))
        };
        let comparison_verdict = two_runs
            .then(|| out_of_line(|| results::comparison_verdict(run, ui, comparison, dispatch)))
            .flatten();
        let story_card = || ending_card(run, ui, dispatch).or_else(|| pause_note(run, dispatch));
        let stages = el("div")
            .class("stages")
            .child(first_pane)
            .child(second_pane)
            .child(narrates.then(|| out_of_line(story_card)).flatten());
        el("main")
            .class("main")
            .child(ui.presenting.then(|| el("h1").class("sr").child(&run.scenario.title)))
            .child(scenario_notes(run, ui, dispatch, NotesLocation::AboveStage))
            .child(
                (!welcome && !story_mode && ui.sheet.is_none()).then(|| operator_notices(run, ui, dispatch)),
            )
            .child(narrates.then(|| out_of_line(|| narration(run, snapshot, dispatch))))
            .child(self.view_region(Region::AboveFaultTools))
            .child(has_tools.then(|| out_of_line(|| fault_palette(run, ui, stage_state, dispatch))))
            .child((!welcome && !story_mode).then(|| self.view_region(Region::BelowFaultTools)).flatten())
            .child(stages)
            .child(self.view_region(Region::BelowStage))
            .child((!welcome).then(|| out_of_line(|| stage_toolbar(run, ui, stage_state, dispatch))))
            .child(
                results_below
                    .then(|| {
                        out_of_line(|| comparison_results(run, comparison, ResultsLocation::BelowStages))
                    })
                    .flatten(),
            )
            .child(ui.sheet.map(sheet))
            .child(ui.shows_diagram().then(|| out_of_line(|| diagram_view(&self.diagram, refs, dispatch))))
            .child(self.view_region(Region::AboveVerdict))
            .child(match &ui.lesson {
                Some(active_lesson) => out_of_line(|| goal_tracker(run, active_lesson, dispatch)),
                None if welcome => fragment(),
                None => self
                    .view_region(Region::Verdict)
                    .or(comparison_verdict)
                    .unwrap_or_else(|| out_of_line(|| verdict_bar(run, ui, dispatch))),
            })
    }

    /// Builds the right column, which holds the open sheet's details or the selected tab.
    fn view_side(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let Self { comparison, .. } = self;
        if let Some(open) = ui.sheet {
            let sheet = sheet_side(run, &self.sheets, self.sweep.as_ref(), dispatch, open);
            return empty_side_panel().child(sheet);
        }
        if let Some(panel) = self.view_region(Region::SidePanel) {
            return empty_side_panel().child(panel);
        }
        let body = match ui.tab {
            Tab::Metrics if shows_results_in_panel(run, ui) => {
                fragment().child(comparison_results(run, comparison, ResultsLocation::MetricsPanel))
            }
            Tab::Metrics => side_panel::metrics_tab(run, &self.charts, dispatch),
            Tab::Inspector => {
                self.view_region(Region::Inspector).unwrap_or_else(|| inspector_panel(run, ui, dispatch))
            }
            Tab::Events => event_log_panel(run, &self.event_log, refs, dispatch),
            Tab::SpaceTime => causes_panel(run, &self.diagram, dispatch),
        };
        let can_add = ui.options.editable
            && !run.screen_layout.hides_side_panel
            && ui.lesson.is_none()
            && !run.frame.nodes.is_empty();
        side_panel(run, ui, dispatch, body)
            .child(self.view_region(Region::SideClose))
            .child(self.view_region(Region::SideFooter))
            .child(add_prometheus_button(&run.scenario, dispatch).filter(|_| can_add))
    }

    /// Returns the properties for an island, a component that renders only when they change.
    fn island_props(&self, kind: IslandKind) -> IslandProps {
        let (catalog, scenario) = (self.cx.run.catalog.clone(), self.cx.run.scenario.clone());
        IslandProps { kind, catalog, scenario, dispatch: self.cx.dispatch.clone() }
    }

    /// Returns the CSS classes that expose the app's state to the style sheets.
    fn root_classes(&self, layout: StageLayout) -> String {
        let (ui, screens) = (&self.cx.ui, &self.cx.run.screen_layout);
        let mode = ui.mode;
        let single_line = self.cx.has_single_line_footer();
        let unlocked_tools = ui.lesson.as_ref().map_or_else(Vec::new, |active_lesson| {
            let (unlocked, _) = lesson::tools(&active_lesson.lesson, active_lesson.step_index);
            unlocked
        });
        // The class names are fixed for compatibility. The condition beside each one is its definition.
        let conditional_classes = [
            (mode == Mode::Welcome, "first"),
            (mode == Mode::Embed, "embed"),
            (mode == Mode::Story, "story"),
            (ui.narrates(&self.cx.run), "narrated"),
            (single_line, "oneline"),
            (
                mode != Mode::Welcome
                    && (single_line
                        || screens.hides_side_panel
                        || browser::media_matches(SHORT_VIEWPORT_QUERY)),
                "flat",
            ),
            (!ui.options.show_controls, "bare"),
            (!ui.options.editable, "fixed"),
            (ui.is_drawer_open(Drawer::Faults), "tools"),
            (ui.options.panel.is_some(), "panels"),
            (ui.fullscreen, "full"),
            (ui.presenting, "presenting"),
            (ui.lesson.is_some(), "taught"),
            (unlocked_tools.contains(&"panels"), "panelled"),
            (ui.lesson.as_ref().is_some_and(|active_lesson| active_lesson.blocks_playback()), "locked"),
            (ui.lesson.as_ref().is_some_and(|active_lesson| active_lesson.awaits_answer()), "asking"),
            (ui.lesson.as_ref().is_some_and(|active_lesson| active_lesson.is_step_complete()), "solved"),
            (ui.sheet.is_some(), "sheeted"),
            (!screens.classes.is_empty(), screens.classes),
            (matches!(ui.sheet, Some(Sheet::Cap(_) | Sheet::Sweep)), "costs"),
            (ui.shows_diagram(), "times"),
            (layout.two_runs, "two"),
            (layout.results_below, "roomy"),
            (ui.selection != Selection::None || ui.is_drawer_open(Drawer::Analysis), "looked"),
        ];
        let mut class = "app".to_owned();
        for (_, name) in conditional_classes.into_iter().filter(|(enabled, _)| *enabled) {
            class = class + " " + name;
        }
        class
    }
}

/// Builds the container for a lesson's settings: a collapsible `details` for all of them, or a `section` for
/// those that the step requires.
fn lesson_settings(tag: &'static str, heading_tag: &'static str) -> El {
    let chevron = (tag == "details").then(|| icon("i-down", "i16"));
    el(tag)
        .class("sec settings")
        .child(el(heading_tag).child(translate("lesson-settings", &[])).child(chevron))
}

fn empty_side_panel() -> El {
    el("aside").class("side").attr("aria-label", raw_message("label-analysis"))
}
