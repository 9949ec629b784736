//! Lays out the page, passing each view the models that it reads.
//!
//! From top to bottom, the page has the top bar, the run's bar, the tool row, the *stage* (the drawing of the cluster),
//! the status line and the player. A drawer can open to the right of the stage. A lesson, Build and Code also have a
//! column to its left, the *rail*.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_on_demand::{on_demand, part};
use yew::prelude::*;

use super::App;
use super::shell::dialogs;
use super::shell::island::{IslandKind, island};
use super::shell::page_frame::page_frame;
use super::shell::run_bar::{exit_button, run_bar};
use super::shell::tool_row::tool_row;
use super::shell::view::{drop_hint, scenario_notes, toast_view};
use crate::author::embed::view::embed_header;
use crate::author::lecture::entry::presenter_buttons;
use crate::inspect::sheets::cap;
use crate::inspect::sheets::view::witness_main;
use crate::inspect::spacetime::view::diagram_view;
use crate::inspect::sweep::view::sweep_main;
use crate::inspect::why::replay::trial_notice;
use crate::learn::lesson::tracker::goal_tracker;
use crate::learn::lesson::view::{jump_notice, lesson_panel};
use crate::play::playback::view::player;
use crate::play::story::caption::{narration, pause_note};
use crate::play::story::ending::ending_card;
use crate::play::story::timeline::story_timeline;
use crate::play::timeline::compact::compact_timeline;
use crate::play::timeline::view::timeline_view;
use crate::play::verdict::notices::operator_notices;
use crate::play::verdict::results::{self, ResultsLocation, comparison_results};
use crate::play::verdict::view::status_line;
use crate::session::context::Context;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Sheet};
use crate::session::intent::route::Destination;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::{if_loaded, once_loaded};
use crate::session::run::title::displayed_title;
use crate::session::save_status::refusal_notice;
use crate::site::pages::tooltip_host::tooltip_host;
use crate::site::top_bar::top_bar;
use crate::site::welcome::view::home_page;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::compare::view::{
    RESULTS_BELOW_STAGES_QUERY, first_run_header, second_run_pane, shows_two_runs,
};
use crate::workbench::screen::{Region, RegionView, Stages};
use crate::workbench::stage::board::view::counter_bar;
use crate::workbench::stage::view::{latest_decision, legend_bar, stage_view};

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
        let Context { run, ui, dispatch, .. } = &self.cx;
        let session = run.session.as_ref();
        let body = if ui.mode == Mode::Welcome {
            home_page(&run.catalog, ui, None, dispatch)
        } else {
            on_demand!(part::VIEWER, self.view_run())
        };
        el("div")
            .node_ref(&self.surfaces.refs.root)
            // These attributes expose the state of the run to scripts, such as the browser tests.
            .optional_attr("data-time", session.map(|session| session.now()))
            .optional_attr("data-events", session.map(|session| session.event_count()))
            .attr("data-messages", run.frame.messages.len() as u64)
            .attr("data-hash", &run.trace_hash)
            .attr("data-playing", session.is_some_and(|session| session.playback.playing))
            .child(
                el("button")
                    .class("skip")
                    .emit_on_click(dispatch, UiMsg::SkipToStage)
                    .child(raw_message("page-to-stage")),
            )
            .child(
                body.optional_attr("aria-busy", (!ui.awaited_parts.is_empty()).then_some(true))
                    .bool_attr("inert", ui.dialog.is_some()),
            )
            .child(ui.dialog.is_some().then(|| on_demand!(part::WORKBENCH, page_frame(run, ui, dispatch))))
            .child(ui.dialog.is_some().then(|| {
                on_demand!(part::WORKBENCH, {
                    dialogs::dialog_view(
                        run,
                        ui,
                        self.search.sheet.as_deref(),
                        self.share_info.as_deref(),
                        self.view_region(Region::Dialog),
                        dispatch,
                    )
                })
            }))
            .child(ui.menu.as_ref().and_then(|open| once_loaded!(part::PANELS, self.view_menu(open))))
            .child(fragment().child(tooltip_host()))
            // The class "sr" hides an element from everything but screen readers.
            .child(el("div").class("sr").attr("aria-live", "polite").child(&ui.announcer.text))
            .child(el("div").class("sr").attr("role", "alert").child(&ui.alert))
            // A toast must not directly follow a component. Yew would insert elements before it after its removal.
            .child(toast_view(ui, dispatch))
            .child(self.trace_export.as_ref().map(|export| on_demand!(part::PANELS, export.view(dispatch))))
            .child(drop_hint())
            .build()
    }

    /// Lays out the workbench, a story or an embed.
    fn view_run(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let two_runs = shows_two_runs(run, ui);
        let results_below = two_runs && browser::media_matches(RESULTS_BELOW_STAGES_QUERY);
        let layout = StageLayout { two_runs, results_below };
        let region: RegionView<'_> = &|region| self.view_region(region);
        if let Some(page) = region(Region::Page(region)) {
            let bar = top_bar(ui, Some(self.destination()), dispatch);
            return el("div").key("screen".to_owned()).class("app").child(bar).child(page);
        }
        let timeline = || {
            if ui.has_story_timeline(run) {
                story_timeline(run, ui, region, refs, dispatch)
            } else if ui.has_full_timeline() {
                on_demand!(part::WORKBENCH, timeline_view(run, ui, &self.comparison, region, refs, dispatch))
            } else {
                compact_timeline(run, ui, region, refs, dispatch)
            }
        };
        let header = if ui.mode == Mode::Embed {
            embed_header(run, ui, region(Region::Actions), dispatch)
        } else {
            let bar = || run_bar(run, ui, region, dispatch).child(region(Region::MainAction));
            fragment()
                .child(top_bar(ui, Some(self.destination()), dispatch))
                .child(region(Region::RunBar).unwrap_or_else(bar))
        };
        let has_tools = match ui.mode {
            Mode::Embed => ui.lesson.is_some() || ui.shows_diagram() || ui.is_drawer_open(Drawer::Faults),
            _ => ui.mode == Mode::Workbench && ui.sheet.is_none(),
        };
        let tools = || tool_row(run, ui, self.stage.partition.as_ref(), self.view_screen_tools(), dispatch);
        let footer = el("footer").class("time").attr("aria-label", raw_message("share-transport"));
        el("div")
            .class(self.root_classes(layout))
            .child(header)
            .child(self.view_rail())
            .child(has_tools.then(|| once_loaded!(part::WORKBENCH, tools())).flatten())
            .child(self.view_main(layout))
            .child(self.view_side())
            .child(ui.has_status_line().then(|| self.view_status(two_runs)))
            .child(
                footer
                    .child(
                        region(Region::Player).unwrap_or_else(|| player(run, ui, timeline(), refs, dispatch)),
                    )
                    .child((ui.presenting && ui.narrates(run)).then(|| presenter_buttons(&self.cx)))
                    .child(ui.presenting.then(|| exit_button(dispatch))),
            )
    }

    /// Returns the part of the site that the open run belongs to.
    fn destination(&self) -> Destination {
        let Context { run, ui, .. } = &self.cx;
        if ui.lesson.is_some() {
            Destination::Learn
        } else if ui.mode == Mode::Story {
            Destination::Explore
        } else {
            run.screen_layout.destination
        }
    }

    /// Renders what the screens have for a region, if anything.
    pub(super) fn view_region(&self, region: Region<'_>) -> Option<El> {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        self.screens.iter().find_map(|screen| screen.view(region, &stages, &self.cx))
    }

    /// Renders the live caption's row. It has its height before its content has loaded, so that the map never moves.
    fn view_live_caption(&self, run_index: usize) -> Option<El> {
        let row = || el("div").class("live-caption").child(self.view_region(Region::LiveCaption(run_index)));
        self.cx.ui.has_live_caption(&self.cx.run).then(row)
    }

    fn view_screen_tools(&self) -> Option<El> {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        let tools = self.screens.iter().filter_map(|screen| screen.view(Region::Tools, &stages, &self.cx));
        Some(fragment().children(tools))
    }

    /// Builds the left column, if a lesson or a screen has one.
    fn view_rail(&self) -> Option<El> {
        let Context { run, ui, .. } = &self.cx;
        let Some(active_lesson) = &ui.lesson else {
            let label_id = run.screen_layout.rail_label.filter(|_| ui.mode != Mode::Story)?;
            let rail = el("aside").class(if ui.is_drawer_open(Drawer::Rail) { "rail open" } else { "rail" });
            return Some(
                rail.attr("aria-label", raw_message(label_id)).child(self.view_region(Region::Rail)?),
            );
        };
        Some(on_demand!(part::WORKBENCH, self.view_lesson(active_lesson)))
    }

    fn view_lesson(&self, active_lesson: &ActiveLesson) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let required = active_lesson.required_settings();
        let settings = (!required.is_empty()).then(|| {
            el("section")
                .class("sec settings")
                .child(el("h3").child(translate("lesson-settings", &[])))
                .child(island(IslandKind::Settings(required), run, dispatch))
        });
        let panel = lesson_panel(run, ui, active_lesson, settings, refs, dispatch);
        el("aside").class("rail").attr("aria-label", translate("lesson-name", &[])).child(panel)
    }

    /// Builds the center: the stages, and everything above and below them.
    fn view_main(&self, layout: StageLayout) -> El {
        let StageLayout { two_runs, results_below } = layout;
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let Self { stage, comparison, .. } = self;
        let story_mode = ui.mode == Mode::Story;
        let narrates = ui.narrates(run);
        let snapshot = stage.renderer.snapshot();
        let has_own_map = run.screen_layout.replaces_map;
        // A story has its counters beside the caption.
        let has_footnotes = !narrates && !has_own_map;
        // On a phone, a lesson has the notices in its panel, so that they do not move the map.
        let has_notices = !story_mode && ui.sheet.is_none() && !(ui.lesson.is_some() && browser::is_phone());
        // The status line has the counters of one run, unless it is too narrow or tracks a lesson's goal.
        let has_counters =
            two_runs || ui.lesson.is_some() || (ui.mode == Mode::Workbench && browser::is_phone());
        let words = |run_index| {
            let harm = self.view_region(Region::Harm(run_index));
            self.view_live_caption(run_index)
                .filter(|_| two_runs)
                .map(|caption| fragment().child(caption).child(harm))
        };
        let first_pane = el("div")
            .class("half")
            .child(two_runs.then(|| on_demand!(part::COMPARE, first_run_header(run, ui, dispatch))).flatten())
            .child(words(0))
            .child(
                stage_view(run, ui, stage, refs, dispatch)
                    .child(self.view_region(Region::OverStage))
                    .child(self.view_region(Region::InStage)),
            )
            .child(self.view_region(Region::Map(0)))
            .child((has_footnotes && has_counters).then(|| counter_bar(snapshot)).flatten())
            .child(has_footnotes.then(|| latest_decision(run, &run.frame)).flatten());
        let second_pane = two_runs
            .then(|| {
                on_demand!(
                    part::COMPARE,
                    second_run_pane(run, ui, (stage, comparison), words(1), refs, dispatch)
                )
            })
            .flatten()
            .map(|pane| pane.child(self.view_region(Region::Map(1))));
        let sheet = |open| on_demand!(part::SHEETS, self.view_sheet(open));
        let story_card = || {
            self.view_region(Region::StoryCard)
                .or_else(|| ending_card(run, ui, self.view_region(Region::StoryScore), dispatch))
                .or_else(|| pause_note(run, dispatch))
        };
        let stages = el("div")
            .class("stages")
            .child(first_pane)
            .child(second_pane)
            .child(narrates.then(story_card).flatten());
        el("main")
            .class("main")
            .child(ui.presenting.then(|| el("h1").class("sr").child(displayed_title(run).title)))
            .child((ui.mode != Mode::Embed).then(|| if_loaded!(part::WORKBENCH, refusal_notice())).flatten())
            .child(if_loaded!(part::WORKBENCH, trial_notice(&self.cx)))
            .child(scenario_notes(run, ui, dispatch))
            .child(has_notices.then(|| operator_notices(run, ui, dispatch)))
            .child(
                ui.lesson
                    .as_deref()
                    .filter(|_| has_notices)
                    .and_then(|lesson| on_demand!(part::WORKBENCH, jump_notice(run, lesson))),
            )
            .child(narrates.then(|| {
                self.view_region(Region::Caption).unwrap_or_else(|| narration(run, snapshot, dispatch))
            }))
            .child(self.view_live_caption(0).filter(|_| !two_runs))
            .child((!story_mode).then(|| self.view_region(Region::AboveStage)).flatten())
            .child(stages)
            .child(self.view_region(Region::BelowStage))
            .child((!has_own_map).then(|| legend_bar(run, ui, stage, dispatch)))
            .child(
                results_below
                    .then(|| {
                        on_demand!(
                            part::COMPARE,
                            comparison_results(run, comparison, ResultsLocation::BelowStages)
                        )
                    })
                    .flatten(),
            )
            .child(ui.sheet.map(sheet))
            .child(
                ui.shows_diagram()
                    .then(|| once_loaded!(part::PANELS, diagram_view(&self.diagram, refs, dispatch)))
                    .flatten(),
            )
            .child(self.view_region(Region::AboveVerdict))
    }

    fn view_sheet(&self, sheet: Sheet) -> El {
        let Context { run, dispatch, .. } = &self.cx;
        match sheet {
            Sheet::Witness(index) => witness_main(run, &self.sheets, &self.surfaces.refs, dispatch, index),
            Sheet::Cap(partition) => cap::main_view(&self.sheets, dispatch, partition),
            Sheet::Sweep => sweep_main(run, self.sweep.as_ref(), dispatch),
        }
    }

    /// Builds the status line, or a lesson's goal tracker.
    fn view_status(&self, two_runs: bool) -> El {
        let Context { run, ui, dispatch, .. } = &self.cx;
        let comparison_verdict =
            || on_demand!(part::COMPARE, results::comparison_verdict(run, ui, &self.comparison, dispatch));
        let line = match &ui.lesson {
            Some(active_lesson) => {
                on_demand!(part::WORKBENCH, goal_tracker(run, ui, active_lesson, dispatch))
            }
            None => self
                .view_region(Region::Verdict)
                .or_else(|| two_runs.then(comparison_verdict).flatten())
                .unwrap_or_else(|| status_line(run, ui, self.stage.renderer.snapshot(), dispatch)),
        };
        el("div").class("status-row").child(line)
    }

    /// Returns the CSS classes that expose the app's state to the style sheets.
    fn root_classes(&self, layout: StageLayout) -> String {
        let (ui, screens) = (&self.cx.ui, &self.cx.run.screen_layout);
        let lesson = ui.lesson.as_deref();
        // Each class, with the condition under which the root element has it.
        let conditional_classes = [
            (ui.mode == Mode::Embed, "embed"),
            (ui.mode == Mode::Story, "story"),
            (ui.narrates(&self.cx.run), "narrated"),
            (screens.edits_story, "authoring"),
            (!ui.options.show_controls, "bare"),
            (!ui.options.editable, "fixed"),
            (ui.is_drawer_open(Drawer::Faults), "tools"),
            (ui.fullscreen, "full"),
            (ui.presenting, "presenting"),
            (screens.large_room.is_some(), "large-room"),
            (lesson.is_some(), "taught"),
            (lesson.is_some_and(|lesson| lesson.blocks_playback()), "locked"),
            (lesson.is_some_and(|lesson| lesson.awaits_answer()), "asking"),
            (lesson.is_some_and(|lesson| lesson.awaits_fault()), "awaits-fault"),
            (lesson.is_some_and(|lesson| lesson.is_step_complete()), "solved"),
            (ui.sheet.is_some(), "sheeted"),
            (!screens.classes.is_empty(), screens.classes),
            (matches!(ui.sheet, Some(Sheet::Cap(_) | Sheet::Sweep)), "costs"),
            (ui.shows_diagram(), "times"),
            (self.stage.board.hides_map(&self.cx.run, ui), "board-only"),
            (layout.two_runs, "two"),
            (layout.results_below, "roomy"),
        ];
        let mut class = "app".to_owned();
        for (_, name) in conditional_classes.into_iter().filter(|(enabled, _)| *enabled) {
            class = class + " " + name;
        }
        class
    }
}
