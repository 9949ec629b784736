//! The work of one animation frame: advancing the simulation, drawing, and sometimes refreshing the panels.
//!
//! The stage and the clock are drawn on canvases in every frame. The panels go through Yew's virtual DOM,
//! which is much slower, so they refresh only a few times per second. All durations here are wall-clock time.

use netsplit_lab::present::event_log::{LogKind, SentenceParts};
use netsplit_lab::present::frame::FrameUpdate;
use netsplit_on_demand::{on_demand, part};

use super::App;
use super::prefetch::start_prefetch;
use crate::author::embed::update::notify_host;
use crate::inspect::event_log::update::{poll_event_log, refresh_event_log};
use crate::inspect::search::entry::poll_search;
use crate::inspect::sheets::update::{advance_cap_analysis, refresh_sheet};
use crate::inspect::spacetime::update::{build_diagram_slice, draw_diagram_if_open, poll_diagram};
use crate::inspect::sweep::update::{poll_sweep, refresh_sweep};
use crate::learn::lesson::update::{check_lesson_goal, draw_goal_preview};
use crate::play::playback::indicators::draw_time_indicators;
use crate::play::story::update::{advance_lookahead, offer_turn};
use crate::play::verdict::guarantees::refresh_guarantees;
use crate::session::context::{Command, SAVE_DEBOUNCE_MS, Timer};
use crate::session::intent::overlay::{Sheet, Tab};
use crate::session::intent::selection::Selection;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::open::report_hash_mismatch;
use crate::session::simulation::panels::PanelOptions;
use crate::ui::browser;
use crate::ui::util::scale;
use crate::workbench::breakpoints::update::report_breakpoint_hit;
use crate::workbench::compare::update::{
    draw_second_stage, refresh_comparison, take_second_snapshot, update_second_frame,
};
use crate::workbench::screen::Stages;
use crate::workbench::stage::content::{background_kinds, hide_background, is_snapshot_due, take_snapshot};
use crate::workbench::stage::controls::position_stage_controls;
use crate::workbench::stage::draw::draw_stage;
use crate::workbench::stage::render::{CROWD_THRESHOLD, MAX_GLYPHS, is_crowded};
use crate::workbench::stage::surfaces::size_of_element;

/// The time that the simulation may use per frame.
const BUDGET_MS: f64 = 6.0;
/// The budget while playback lags behind the chosen speed. It trades frame rate for simulation speed.
const LAGGING_BUDGET_MS: f64 = 20.0;
/// The frame interval that the budgets assume.
const FRAME_MS: f64 = 1000.0 / 60.0;
/// The most elapsed time that one frame accounts for, however long the browser paused the page.
const MAX_ELAPSED_MS: f64 = 250.0;
/// The largest factor by which the budget grows when frames are further apart than [`FRAME_MS`].
const MAX_BUDGET_SCALE: f64 = 4.0;
/// The interval between panel refreshes during playback.
const PANEL_INTERVAL_MS: f64 = 125.0;
/// The interval between panel refreshes while playback lags or the stage is crowded.
const SLOW_PANEL_INTERVAL_MS: f64 = 850.0;
/// During a seek, the interval between panel refreshes is at least this many times the duration of one.
const SEEK_INTERVAL_PER_COST: f64 = 8.0;
/// The interval between node updates in a large cluster. The panels refresh only in frames that also update
/// the nodes, so that at most one frame in twenty is slow.
const NODE_INTERVAL_MS: f64 = 450.0;

/// The number of recent event log entries that are searched for a screen reader announcement.
const RECENT_LOG_ENTRIES: usize = 24;

impl App {
    /// Advances and draws one frame. Returns whether the page needs to render.
    pub(super) fn on_animation_frame(&mut self, time: f64) -> bool {
        let elapsed_ms = (time - self.last_frame_ms).clamp(0.0, MAX_ELAPSED_MS);
        self.last_frame_ms = time;
        self.frame_count += 1;
        // The second frame is the first in which anything moves.
        if self.frame_count == 2 {
            start_prefetch(&self.cx);
        }
        !self.offscreen
            && self.cx.run.session.is_some()
            && on_demand!(part::VIEWER, self.advance_run(elapsed_ms))
    }

    fn advance_run(&mut self, elapsed_ms: f64) -> bool {
        let wall_ms = browser::now_ms();
        self.surfaces.pixel_ratio = browser::pixel_ratio();
        let crowded = is_crowded(&self.cx.run.frame);
        let narrates = self.cx.ui.narrates(&self.cx.run);
        let Some(session) = self.cx.run.session.as_mut() else { return false };
        session.narration.is_visible = narrates;
        let was_resting = session.is_resting();
        let was_busy = session.playback.playing || session.seek_target.is_some() || session.is_catching_up();
        // A link in the address bar follows the cursor whenever that comes to rest.
        let is_still = !session.playback.playing && session.seek_target.is_none();
        let has_settled = is_still && self.cx.run.last_cursor != session.now();
        if has_settled && browser::url_fragment().starts_with("#s=") {
            self.cx.commands.push(Command::StartTimer(Timer::SaveRun, SAVE_DEBOUNCE_MS));
        }
        self.cx.run.last_cursor = session.now();
        // `None` keeps the link that was recorded earlier.
        browser::set_crash_context(None, self.cx.run.last_cursor);
        let lagging = session.playback.lagging;
        // While paused, scale the budget so that seeking gets the same share of time on a device with a low
        // frame rate.
        let idle_frames = (wall_ms - self.work_finished_ms) / FRAME_MS;
        let budget_scale =
            if session.playback.playing { 1.0 } else { idle_frames.clamp(1.0, MAX_BUDGET_SCALE) };
        let budget_ms = if lagging { LAGGING_BUDGET_MS } else { BUDGET_MS * budget_scale };
        let panel_interval_ms = if lagging || crowded { SLOW_PANEL_INTERVAL_MS } else { PANEL_INTERVAL_MS };
        // A long history makes each frame costly, and a seek through it must still get most of the time.
        let seek_interval_ms =
            session.seek_target.map_or(0.0, |_| SEEK_INTERVAL_PER_COST * self.panels_cost_ms);
        let panel_interval_ms = panel_interval_ms.max(seek_interval_ms);
        let seek_budget_ms = session.seek_target.map_or(0.0, |_| BUDGET_MS * elapsed_ms / FRAME_MS);
        let moved = session.tick(elapsed_ms, budget_ms.max(seek_budget_ms), browser::now_ms);
        let rest_changed = was_resting != session.is_resting();
        if let Some(message) = session.take_stop_message() {
            self.cx.ui.alert = message;
        }
        if session.hash_mismatch {
            session.hash_mismatch = false;
            report_hash_mismatch(&mut self.cx);
        }
        report_breakpoint_hit(&mut self.cx);
        let turn_offered = narrates && offer_turn(&mut self.cx);
        // Borrow the session again, because the calls above needed the whole context.
        let Some(session) = self.cx.run.session.as_mut() else { return false };
        let playing = session.playback.playing;
        let busy = playing || session.seek_target.is_some() || session.is_catching_up();
        let just_settled = (was_busy && !busy) || session.checker_caught_up() || rest_changed || turn_offered;
        // A compared run can catch up while the playhead stands still.
        let frames_are_stale = moved || (was_busy && !busy) || self.cx.ui.needs_redraw;
        let nodes_are_current = if frames_are_stale { self.update_frames(wall_ms) } else { true };
        self.stage.overlay.playing = playing;
        let resized = self.measure_if_resized();
        self.stage.snapshot_stale |= moved;
        let snapshot_due =
            self.cx.ui.needs_redraw || just_settled || is_snapshot_due(&self.stage, &self.cx, wall_ms, busy);
        if snapshot_due && nodes_are_current {
            self.take_stage_snapshots(wall_ms);
        }
        // While paused, no regular refresh brings the DOM up to date with a new picture.
        let picture_changed = !busy && (snapshot_due || resized);
        if moved || playing || snapshot_due || resized || self.stage.view_changed {
            self.draw_canvases(wall_ms, resized);
        }
        self.cx.ui.needs_redraw = false;
        self.diagram.needs_redraw |= resized;
        let background_changed = self.run_background_work(wall_ms, budget_ms, budget_scale);
        // The lookahead may have found the moment that the story is at.
        self.stage.snapshot_stale |= background_changed && narrates;
        let panels_are_stale =
            moved && nodes_are_current && wall_ms - self.panels_updated_ms > panel_interval_ms;
        let panels_due = panels_are_stale || just_settled || resized;
        if panels_due {
            self.refresh_panels();
            self.panels_cost_ms = browser::now_ms() - self.panels_updated_ms;
        }
        let log_scrolled = self.cx.ui.shows_tab(Tab::Events)
            && if_loaded!(part::WORKBENCH, {
                poll_event_log(&mut self.event_log, &mut self.log_scroller, &self.surfaces, &self.cx)
            });
        self.work_finished_ms = browser::now_ms();
        panels_due || background_changed || log_scrolled || picture_changed
    }

    /// Brings the frames of both runs to the cursor. Returns whether that included their nodes, because in a large cluster
    /// most animation frames update only the messages.
    fn update_frames(&mut self, wall_ms: f64) -> bool {
        let Some(session) = &self.cx.run.session else { return true };
        let playing = session.playback.playing;
        let large_cluster = self.cx.run.frame.nodes.len() > CROWD_THRESHOLD;
        let throttles_nodes = large_cluster && playing && !self.cx.ui.needs_redraw;
        let updates_nodes = !throttles_nodes || wall_ms - self.nodes_updated_ms > NODE_INTERVAL_MS;
        if updates_nodes && large_cluster {
            self.nodes_updated_ms = wall_ms;
        }
        // Skip the messages' ids while too many are moving to draw them individually.
        let message_ids = !playing || self.cx.run.frame.messages.len() <= MAX_GLYPHS;
        session
            .update_frame(&mut self.cx.run.frame, FrameUpdate { messages_only: !updates_nodes, message_ids });
        hide_background(&self.stage, &mut self.cx.run.frame);
        update_second_frame(&mut self.comparison, &self.cx, updates_nodes);
        updates_nodes
    }

    /// Draws the stages, the clock and the playhead.
    fn draw_canvases(&mut self, wall_ms: f64, resized: bool) {
        let controls_are_stale = draw_stage(&mut self.stage, &mut self.surfaces, &self.cx, wall_ms);
        // Draw these before moving any element, because setting a canvas's font flushes pending style changes.
        draw_time_indicators(&mut self.indicators, &self.stage, &self.surfaces, &self.cx);
        if controls_are_stale {
            position_stage_controls(&self.stage, &self.surfaces);
        }
        let Self { stage, comparison, surfaces, cx, .. } = self;
        if (cx.ui.needs_redraw || resized) && cx.ui.lesson.is_some() {
            on_demand!(part::WORKBENCH, draw_goal_preview(stage, surfaces, cx, wall_ms));
        }
        if cx.run.is_comparing() {
            on_demand!(part::COMPARE, draw_second_stage(comparison, stage, surfaces, cx, wall_ms));
        }
    }

    /// Advances the diagram, the sheets, the screens and the lookahead.
    /// Returns whether any of them has something new to show.
    fn run_background_work(&mut self, wall_ms: f64, budget_ms: f64, budget_scale: f64) -> bool {
        // `|` does not short-circuit, so every task gets its turn.
        if_loaded!(part::PANELS, self.advance_diagram(wall_ms))
            | if_loaded!(part::WORKBENCH, self.poll_tools(budget_ms))
            | self.poll_screens(wall_ms, budget_ms)
            | advance_lookahead(&mut self.cx, budget_scale)
    }

    fn advance_diagram(&mut self, wall_ms: f64) -> bool {
        let diagram_moved = poll_diagram(&mut self.diagram, &mut self.diagram_canvas, &self.cx, wall_ms);
        draw_diagram_if_open(
            &mut self.diagram,
            &mut self.diagram_canvas,
            &self.stage,
            &self.surfaces,
            &self.cx,
        );
        diagram_moved
    }

    fn poll_tools(&mut self, budget_ms: f64) -> bool {
        advance_cap_analysis(&mut self.sheets, &self.cx, budget_ms)
            | poll_sweep(&mut self.sweep, &mut self.sweep_workers, &self.cx, budget_ms)
            | self.why.poll(&self.cx, budget_ms)
            | poll_search(&mut self.search, &mut self.cx, budget_ms)
    }

    fn poll_screens(&mut self, wall_ms: f64, budget_ms: f64) -> bool {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        let mut needs_render = false;
        for screen in self.screens.iter_mut() {
            needs_render |= screen.poll(wall_ms, budget_ms, &stages, &mut self.cx);
        }
        needs_render
    }

    /// Measures the page if a watched element was resized, and returns whether one was.
    fn measure_if_resized(&mut self) -> bool {
        let resized = self.surfaces.measure_if_resized();
        if resized {
            self.cx.ui.timeline_size = size_of_element(&self.surfaces.refs.timeline);
            if self.surfaces.refs.sheet.get().is_some() {
                self.sheets.drawing_size = size_of_element(&self.surfaces.refs.sheet);
            }
        }
        resized
    }

    /// Takes a snapshot of each run on display. The frames must be up to date.
    fn take_stage_snapshots(&mut self, wall_ms: f64) {
        let board = take_snapshot(&mut self.stage, &self.cx, wall_ms, &self.charts.lookup_key);
        take_second_snapshot(&mut self.comparison, &mut self.stage, &self.cx, board.as_deref());
    }

    /// Takes a new snapshot of the run, and updates every model that depends on it.
    pub(super) fn refresh_panels(&mut self) {
        self.run_commands();
        if self.cx.run.session.is_some() {
            on_demand!(part::VIEWER, self.refresh_run());
        } else {
            if_loaded!(part::VIEWER, self.refresh_screens());
        }
    }

    fn refresh_screens(&mut self) {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        self.screens.refresh(&stages, &mut self.cx);
    }

    fn refresh_run(&mut self) {
        let hidden_kinds = background_kinds(&self.cx);
        self.cx.ui.needs_redraw |= hidden_kinds != self.stage.hidden_kinds;
        self.stage.hidden_kinds = hidden_kinds;
        let Some(session) = self.cx.run.session.as_mut() else { return };
        self.panels_updated_ms = browser::now_ms();
        session.sync_auto_speed();
        if self.cx.ui.lesson.is_some() {
            on_demand!(part::WORKBENCH, check_lesson_goal(&mut self.cx));
            self.run_commands();
            on_demand!(part::WORKBENCH, self.stage.board.follow_lesson(&self.cx.ui));
        }
        let Some(session) = self.cx.run.session.as_mut() else { return };
        let mut panels = session.panels(PanelOptions { log_entries: RECENT_LOG_ENTRIES, charts: true });
        let message_ids = !session.playback.playing || self.cx.run.frame.messages.len() <= MAX_GLYPHS;
        session.update_frame(&mut self.cx.run.frame, FrameUpdate { messages_only: false, message_ids });
        hide_background(&self.stage, &mut self.cx.run.frame);
        // `sought` marks the key that the user is looking up on the hash ring.
        let ring_position = session.find_key(&self.charts.lookup_key).and_then(|key| key.at);
        self.cx.run.frame.lookup_position = ring_position;
        if !session.playback.playing && session.seek_target.is_none() {
            self.cx.run.trace_hash = session.trace_hash();
        }
        let playing = session.playback.playing;
        let is_running = playing || session.seek_target.is_some();
        // A term in the legend has `aria-describedby` while its tooltip is open.
        let legend_in_use = browser::element_exists(".legend:hover, .legend [aria-describedby]");
        self.stage.update_legend(&self.cx.run.frame, playing, self.panels_updated_ms, legend_in_use);
        if_loaded!(part::WORKBENCH, self.cx.run.preview_fault_drag(&mut panels));
        let inspected = match self.cx.ui.selection {
            Selection::Node(node) if self.cx.ui.shows_tab(Tab::Inspector) => Some(node),
            _ => None,
        };
        if_loaded!(part::WORKBENCH, self.cx.run.refresh_last_change(inspected));
        self.cx.run.panels = panels.into();
        let nodes_are_current = true;
        update_second_frame(&mut self.comparison, &self.cx, nodes_are_current);
        // While time moves, the render loop takes the snapshots, unless the user has just changed something.
        if !is_running || self.cx.ui.needs_redraw {
            self.take_stage_snapshots(self.panels_updated_ms);
        }
        refresh_comparison(&mut self.comparison, &self.cx);
        if_loaded!(part::WORKBENCH, self.refresh_sheets());
        self.refresh_screens();
        if self.host.is_some() {
            notify_host(&mut self.host, &self.cx);
        }
        if_loaded!(part::PANELS, self.refresh_details());
        refresh_guarantees(&mut self.cx.run, &self.cx.ui);
        self.announce_latest_event();
        self.update_timeline_end();
        self.run_commands();
    }

    fn refresh_sheets(&mut self) {
        refresh_sheet(&mut self.sheets, &mut self.cx);
        if self.cx.ui.sheet == Some(Sheet::Sweep) {
            refresh_sweep(&mut self.sweep, &mut self.sweep_workers, &self.cx);
        }
    }

    fn refresh_details(&mut self) {
        build_diagram_slice(&mut self.diagram, &mut self.diagram_canvas, &self.cx);
        self.diagram_canvas.has_new_data = false;
        refresh_event_log(&mut self.event_log, &self.cx);
    }

    /// Queues the latest notable event or fault for screen readers.
    fn announce_latest_event(&mut self) {
        let log = &self.cx.run.panels.log;
        let rows_after_cursor = log.later;
        let past = &log.rows[..log.rows.len() - rows_after_cursor];
        let newest =
            past.iter().rev().find(|entry| matches!(entry.kind(), LogKind::Notable | LogKind::Fault));
        let line = newest.map(|entry| {
            let SentenceParts { subject, predicate, .. } = entry.sentence_parts();
            (entry.event, format!("{subject}{}.", predicate.trim_end_matches('.')))
        });
        let line = line.as_ref().map(|(event, line)| (*event, line.as_str()));
        if let Some(delay_ms) = self.cx.ui.announcer.enqueue(line, self.panels_updated_ms) {
            self.cx.start_timer(Timer::Announce, delay_ms);
        }
    }

    /// Fits the timeline's axis to the simulated part of the run and to what is scheduled or sought, unless the user is dragging on it.
    fn update_timeline_end(&mut self) {
        if !self.cx.run.timeline_frozen {
            let panels = &self.cx.run.panels;
            let last_action = self.cx.run.scenario.actions.iter().map(|action| action.at.nanos()).max();
            let seek_target = self.cx.run.session.as_ref().and_then(|session| session.seek_target);
            let planned_until = last_action.max(seek_target).unwrap_or(0);
            let known_until =
                panels.frontier.max(planned_until).max(self.cx.run.screen_layout.timeline_reach);
            let end = scale::timeline_end(known_until, panels.duration, &panels.faults);
            // Rescaling the axis moves the playhead.
            self.cx.ui.needs_redraw |= end != self.cx.run.timeline_end;
            self.cx.run.timeline_end = end;
        }
    }
}
