//! The page as it is seen: every panel with the rooms that it reads.

use netsplit_lab::lesson;
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::App;
use super::surfaces::SHORT_VIEWPORT_QUERY;
use crate::compare::results::{self, comparison_results};
use crate::compare::view::{
    RESULTS_BELOW_STAGES_QUERY, first_run_header, second_run_pane, shows_results_in_panel, shows_two_runs,
};
use crate::embed::view::embed_header;
use crate::event_log::view::event_log_panel;
use crate::faults::menu::context_menu;
use crate::faults::palette::fault_palette;
use crate::inspector::view::inspector_panel;
use crate::lesson::view::{goal_tracker, lesson_panel};
use crate::playback::view::playback_controls;
use crate::setup::view::pattern_tabs;
use crate::sheets::model::Sheet;
use crate::sheets::view::{sheet_main, sheet_side};
use crate::shell::dialogs;
use crate::shell::island::{IslandKind, IslandProps, island};
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, ShellMsg, Tab};
use crate::shell::side_panel::{self, side_panel};
use crate::shell::top_bar::{self, top_bar};
use crate::shell::view::{phone_nav, scenario_notes, toast_view};
use crate::spacetime::causes::causes_panel;
use crate::spacetime::view::diagram_view;
use crate::stage::view::{stage_toolbar, stage_view};
use crate::story::ending::ending_card;
use crate::story::timeline::story_timeline;
use crate::story::view::narration;
use crate::timeline::compact::compact_timeline;
use crate::timeline::view::timeline_view;
use crate::verdict::notices::operator_notices;
use crate::verdict::view::verdict_bar;
use crate::welcome::view::{welcome_view, workbench_button};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::terms;
use crate::{browser, out_of_line};

impl App {
    pub(super) fn view_page(&self) -> Html {
        let Self { run, ui, stage: stage_state, refs, dispatch, .. } = self;
        let session = run.session.as_ref();
        let two = shows_two_runs(run, ui);
        let wide_layout = two && browser::media_matches(RESULTS_BELOW_STAGES_QUERY);
        // A first screen has no panels: none are made.
        let first = ui.mode == Mode::Welcome;
        let time = el("footer")
            .class("time")
            .attr("aria-label", plain("share-transport"))
            .child(playback_controls(run, first, refs, dispatch))
            .child(match (ui.mode, ui.compact) {
                (Mode::Story, _) => out_of_line(|| story_timeline(run, ui, refs, dispatch)),
                (_, true) => compact_timeline(run, ui, refs, dispatch),
                (_, false) => out_of_line(|| timeline_view(run, ui, &self.comparison, refs, dispatch)),
            })
            .child(first.then(|| workbench_button(dispatch)));
        let top = match ui.mode {
            Mode::Embed => out_of_line(|| embed_header(run, ui, dispatch)),
            Mode::Workbench | Mode::Welcome | Mode::Story => top_bar(run, ui, dispatch),
        };
        let rail_class = if ui.is_drawer_open(Drawer::Setup) { "rail open" } else { "rail" };
        let set_up = || {
            let clients = top_bar::client_count(&run.frame) > 0 || run.scenario.workload.clients == 0;
            fragment().child(island(self.island_props(IslandKind::SetupPanel { has_clients: clients })))
        };
        let rail = match &ui.lesson {
            Some(active_lesson) => {
                let settings =
                    lesson::tools(&active_lesson.lesson, active_lesson.step_index).0.contains(&"settings");
                let asked = active_lesson.required_settings();
                let settings = if asked.is_empty() {
                    settings.then(|| lesson_settings("details", "summary").child(set_up()))
                } else {
                    let few = island(self.island_props(IslandKind::LessonSettings(asked)));
                    Some(lesson_settings("section", "h3").child(few))
                };
                let words = out_of_line(|| lesson_panel(run, ui, active_lesson, settings, refs, dispatch));
                el("aside").class("rail").attr("aria-label", say("lesson-name", &[])).child(words)
            }
            None => {
                el("aside").class(rail_class).attr("aria-label", plain("label-setup")).child(match first {
                    false => set_up(),
                    true => pattern_tabs(&run.catalog, &run.scenario.system.pattern, dispatch),
                })
            }
        };
        let body = el("div")
            .class(self.root_classes(two, wide_layout))
            .optional_attr("aria-busy", ui.loading.then_some(true))
            .bool_attr("inert", ui.dialog.is_some())
            .child(top)
            .child(rail)
            .child(self.view_main(two, wide_layout))
            .child(if first { analysis() } else { out_of_line(|| self.view_side()) })
            .child(time)
            .child((!first).then(|| out_of_line(|| phone_nav(ui, dispatch))));
        el("div")
            .node_ref(&refs.root)
            .optional_attr("data-time", session.map(|s| s.now()))
            .optional_attr("data-events", session.map(|s| s.event_count()))
            .attr("data-messages", run.frame.messages.len() as u64)
            .attr("data-hash", &run.trace_hash)
            .attr("data-playing", session.is_some_and(|s| s.playback.playing))
            .child(
                el("button")
                    .class("skip")
                    .emit_on_click(dispatch, ShellMsg::SkipToStage)
                    .child(plain("page-to-stage")),
            )
            .child(body)
            .child(ui.dialog.is_some().then(|| {
                out_of_line(|| dialogs::dialog_view(run, ui, dispatch, &|what| self.island_props(what)))
            }))
            .child(
                stage_state.menu.is_some().then(|| out_of_line(|| context_menu(run, stage_state, dispatch))),
            )
            .child(fragment().child(terms::tooltip_host()))
            .child(toast_view(ui, dispatch))
            .child(el("div").class("sr").attr("aria-live", "polite").child(&ui.announcer.text))
            .child(el("div").class("sr").attr("role", "alert").child(&ui.alert))
            .build()
    }

    /// The stages with what lies over and under them; `two` where two runs are shown, `roomy` with room for what came of
    /// them.
    fn view_main(&self, two: bool, wide_layout: bool) -> El {
        let Self { run, ui, stage: stage_state, comparison, refs, dispatch, .. } = self;
        let one = el("div")
            .class("half")
            .child(two.then(|| out_of_line(|| first_run_header(run, ui, dispatch))).flatten())
            .child(stage_view(run, ui, stage_state, refs, dispatch));
        let other = two
            .then(|| out_of_line(|| second_run_pane(run, ui, stage_state, comparison, refs, dispatch)))
            .flatten();
        let sheet = |open| {
            out_of_line(|| sheet_main(run, ui, &self.sheets, self.sweep.as_ref(), refs, dispatch, open))
        };
        let both =
            two.then(|| out_of_line(|| results::comparison_verdict(run, ui, comparison, dispatch))).flatten();
        let (first, story_mode) = (ui.mode == Mode::Welcome, ui.mode == Mode::Story);
        el("main")
            .class("main")
            .child(ui.presenting.then(|| el("h1").class("sr").child(&run.scenario.title)))
            .child(scenario_notes(run, ui, dispatch, false))
            .child((!first && !story_mode && ui.sheet.is_none()).then(|| operator_notices(run, ui, dispatch)))
            .child(story_mode.then(|| out_of_line(|| narration(run))))
            .child(story_mode.then(|| out_of_line(|| ending_card(run, dispatch))).flatten())
            .child((!first).then(|| out_of_line(|| stage_toolbar(run, ui, stage_state, dispatch))))
            .child(el("div").class("stages").child(one).child(other))
            .child(wide_layout.then(|| out_of_line(|| comparison_results(run, comparison, true))).flatten())
            .child(ui.sheet.map(sheet))
            .child(ui.shows_diagram().then(|| out_of_line(|| diagram_view(&self.diagram, refs, dispatch))))
            .child(match &ui.lesson {
                Some(active_lesson) => out_of_line(|| goal_tracker(run, active_lesson, dispatch)),
                None if first => fragment(),
                None => both.unwrap_or_else(|| out_of_line(|| verdict_bar(run, ui, dispatch))),
            })
            .child((!first).then(|| out_of_line(|| fault_palette(run, ui, stage_state, dispatch))))
            .child(first.then(|| welcome_view(run, dispatch)))
    }

    /// The right panel.
    fn view_side(&self) -> El {
        let Self { run, ui, comparison, refs, dispatch, .. } = self;
        if let Some(open) = ui.sheet {
            let sheet = sheet_side(run, ui, &self.sheets, self.sweep.as_ref(), dispatch, open);
            return analysis().child(sheet);
        }
        let body = match ui.tab {
            Tab::Metrics if shows_results_in_panel(run, ui) => {
                fragment().child(comparison_results(run, comparison, false))
            }
            Tab::Metrics => side_panel::metrics_tab(run, &self.charts, dispatch),
            Tab::Inspector => inspector_panel(run, ui, dispatch),
            Tab::Events => event_log_panel(run, &self.event_log, refs, dispatch),
            Tab::SpaceTime => causes_panel(run, &self.diagram, dispatch),
        };
        side_panel(run, ui, dispatch, body)
    }

    /// What an island is made of.
    fn island_props(&self, what: IslandKind) -> IslandProps {
        let (catalog, scenario) = (self.run.catalog.clone(), self.run.scenario.clone());
        IslandProps { kind: what, catalog, scenario, dispatch: self.dispatch.clone() }
    }

    /// What the style sheets know of the page.
    fn root_classes(&self, two: bool, wide_layout: bool) -> String {
        let ui = &self.ui;
        let (mode, oneline) = (ui.mode, self.has_single_line_footer());
        let tools = ui.lesson.as_ref().map_or_else(Vec::new, |active_lesson| {
            lesson::tools(&active_lesson.lesson, active_lesson.step_index).0
        });
        let parts = [
            (mode == Mode::Welcome, "first"),
            (mode == Mode::Embed, "embed"),
            (mode == Mode::Story, "story"),
            (oneline, "oneline"),
            (mode != Mode::Welcome && (oneline || browser::media_matches(SHORT_VIEWPORT_QUERY)), "flat"),
            (!ui.options.show_controls, "bare"),
            (!ui.options.editable, "fixed"),
            (ui.is_drawer_open(Drawer::Faults), "tools"),
            (ui.options.panel.is_some(), "panels"),
            (ui.fullscreen, "full"),
            (ui.presenting, "presenting"),
            (ui.lesson.is_some(), "taught"),
            (tools.contains(&"panels"), "panelled"),
            (ui.lesson.as_ref().is_some_and(|active_lesson| active_lesson.blocks_playback()), "locked"),
            (ui.sheet.is_some(), "sheeted"),
            (matches!(ui.sheet, Some(Sheet::Cap(_) | Sheet::Sweep)), "costs"),
            (ui.shows_diagram(), "times"),
            (two, "two"),
            (wide_layout, "roomy"),
            (ui.selection != Selection::None || ui.is_drawer_open(Drawer::Analysis), "looked"),
        ];
        let mut class = "app".to_owned();
        for (_, part) in parts.into_iter().filter(|(there, _)| *there) {
            class = class + " " + part;
        }
        class
    }
}

/// What holds a lesson's settings: all of them folded, or those that a step asks for.
fn lesson_settings(tag: &'static str, name: &'static str) -> El {
    let folds = (tag == "details").then(|| icon("i-down", "i16"));
    el(tag).class("sec settings").child(el(name).child(say("lesson-settings", &[])).child(folds))
}

/// The right panel without anything in it.
fn analysis() -> El {
    el("aside").class("side").attr("aria-label", plain("label-analysis"))
}
