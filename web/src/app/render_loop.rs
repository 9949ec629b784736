//! One picture: some of the run, the stage, the read-outs; and, a few times a second, the panels.

use super::App;
use super::timers::Timer;
use crate::run::session::panels::PanelOptions;
use crate::shell::mode::Mode;
use crate::shell::model::{Selection, Tab};
use crate::stage::render::{CROWD_THRESHOLD, MAX_GLYPHS};
use crate::util::{format, scale};
use crate::{browser, out_of_line};

/// How long the engine may work for one picture (ms).
const BUDGET: f64 = 6.0;
/// The same while the run is behind the chosen speed: fewer pictures, but in time.
const BEHIND: f64 = 20.0;
/// The time between pictures for which these are meant (ms), and how many times as long work may take where there is more.
const FRAME_MS: f64 = 1000.0 / 60.0;
const STRETCH: f64 = 4.0;
/// How often the panels are made anew while it plays (ms), and while the run is behind or the stage has a crowd to draw.
const PANELS: (f64, f64) = (125.0, 850.0);

/// Entries of the event log up to the cursor among which something worth saying is looked for.
const LOG: usize = 24;
/// How often the nodes of a crowd are (wall ms). Its panels are made in the same pictures, so that no more than one
/// picture in twenty is a slow one.
const NODES: f64 = 450.0;

impl App {
    /// True where the panels are to be drawn.
    pub(super) fn on_animation_frame(&mut self, time: f64) -> bool {
        let wall = browser::now_ms();
        let elapsed = (time - self.last_frame_ms).clamp(0.0, 250.0);
        (self.last_frame_ms, self.surfaces.pixel_ratio) = (time, browser::pixel_ratio());
        self.remove_placeholder();
        if self.offscreen {
            return false;
        }
        let crowd = self.is_crowded();
        let Some(session) = self.run.session.as_mut() else { return false };
        let was_busy = session.playback.playing || session.seek_target.is_some() || session.is_catching_up();
        self.run.last_cursor = session.now();
        browser::set_crash_context(None, self.run.last_cursor);
        let late = session.playback.lagging;
        // While time stands still, work keeps its share of the time however few pictures the device makes.
        let between = (wall - self.work_finished_ms) / FRAME_MS;
        let stretch = if session.playback.playing { 1.0 } else { between.clamp(1.0, STRETCH) };
        let budget = if late { BEHIND } else { BUDGET * stretch };
        let panels = if late || crowd { PANELS.1 } else { PANELS.0 };
        let moved = session.tick(elapsed, budget, browser::now_ms);
        let playing = session.playback.playing;
        if let Some(alarm) = session.take_stop_message() {
            self.ui.alert = alarm;
        }
        self.report_breakpoint_hit();
        let Some(session) = self.run.session.as_mut() else { return false };
        let busy = playing || session.seek_target.is_some() || session.is_catching_up();
        let stopped = was_busy && !busy || session.checker_caught_up();
        let mut whole = true;
        if moved || self.needs_redraw {
            // Sixty times a second a crowd gets new places for its messages only.
            let all = self.run.frame.nodes.len() <= CROWD_THRESHOLD
                || self.needs_redraw
                || !playing
                || wall - self.nodes_updated_ms > NODES;
            if all && self.run.frame.nodes.len() > CROWD_THRESHOLD {
                self.nodes_updated_ms = wall;
            }
            whole = all;
            let ids = !playing || self.run.frame.messages.len() <= MAX_GLYPHS;
            session.update_frame(&mut self.run.frame, all, ids);
            self.update_second_frame(all);
        }
        self.stage.overlay.playing = playing;
        let resized = self.measure_if_resized();
        if moved || playing || self.needs_redraw || resized {
            self.draw_stage(wall);
            if (self.needs_redraw || resized) && self.ui.lesson.is_some() {
                out_of_line(|| self.draw_goal_preview(wall));
            }
            if self.run.is_comparing() {
                out_of_line(|| self.draw_second_stage(wall));
            }
        }
        self.needs_redraw = false;
        self.diagram.needs_redraw |= resized;
        let more =
            self.ui.mode != Mode::Welcome && out_of_line(|| self.run_background_work(wall, budget, stretch));
        let due = (moved && whole && wall - self.panels_updated_ms > panels) || stopped || resized;
        if due {
            self.refresh_panels();
        }
        let scrolled = self.ui.tab == Tab::Events && out_of_line(|| self.poll_event_log());
        self.work_finished_ms = browser::now_ms();
        due || more || scrolled
    }

    /// What a picture does for what a first screen has not: the diagram, the sheets, the story ahead. True where there is
    /// more to be shown.
    fn run_background_work(&mut self, wall: f64, budget: f64, stretch: f64) -> bool {
        let glided = self.poll_diagram(wall);
        self.draw_diagram_if_open();
        glided | self.advance_cap_analysis(budget) | self.poll_sweep(budget) | self.advance_lookahead(stretch)
    }

    /// There is so much to be drawn that a picture has no time for everything.
    pub fn is_crowded(&self) -> bool {
        self.run.frame.nodes.len() > CROWD_THRESHOLD || self.run.frame.messages.len() > MAX_GLYPHS
    }

    /// Makes what the panels show.
    pub(super) fn refresh_panels(&mut self) {
        let slim = self.is_compact();
        let Some(session) = self.run.session.as_mut() else { return };
        self.panels_updated_ms = browser::now_ms();
        session.sync_auto_speed();
        if self.ui.lesson.is_some() {
            out_of_line(|| self.check_lesson_goal());
        }
        let Some(session) = self.run.session.as_mut() else { return };
        self.ui.compact = slim;
        let mut panels =
            session.panels(PanelOptions { log_entries: LOG, charts: self.ui.mode != Mode::Welcome });
        let ids = !session.playback.playing || self.run.frame.messages.len() <= MAX_GLYPHS;
        session.update_frame(&mut self.run.frame, true, ids);
        self.run.frame.sought = session.find_key(&self.charts.lookup_key).and_then(|key| key.at);
        if !session.playback.playing && session.seek_target.is_none() {
            self.run.trace_hash = session.trace_hash();
        }
        let playing = session.playback.playing;
        let reading = browser::element_exists(".legend:hover, .legend [aria-describedby]");
        self.stage.update_legend(&self.run.frame, playing, self.panels_updated_ms, reading);
        self.run.preview_fault_drag(&mut panels);
        self.run.refresh_last_change(match self.ui.selection {
            Selection::Node(node) if self.ui.tab == Tab::Inspector => Some(node),
            _ => None,
        });
        self.run.panels = panels.into();
        self.update_second_frame(true);
        // A first screen has no panels.
        let panelled = self.ui.mode != Mode::Welcome;
        if panelled {
            out_of_line(|| {
                self.refresh_comparison();
                self.refresh_sheet();
            });
        }
        if self.host.is_some() {
            out_of_line(|| self.notify_host());
        }
        if panelled {
            out_of_line(|| {
                self.build_diagram_slice();
                self.diagram_canvas.has_new_data = false;
                self.refresh_event_log();
            });
        }
        let log = &self.run.panels.log;
        let past = &log.rows[..log.rows.len() - log.later];
        let newest = past.iter().rev().find(|entry| entry.kind == "notable" || entry.kind == "fault");
        let line = newest.map(|entry| {
            let (subject, rest) = format::split_subject(&entry.node, &entry.sentence);
            (entry.event, format!("{subject}{rest}."))
        });
        let line = line.as_ref().map(|(event, line)| (*event, line.as_str()));
        if let Some(wait) = self.ui.announcer.enqueue(line, self.panels_updated_ms) {
            self.start_timer(Timer::Announce, wait);
        }
        if !self.run.timeline_frozen {
            let panels = &self.run.panels;
            let end = scale::timeline_end(panels.frontier, panels.duration, &panels.faults);
            // The playhead stands elsewhere on another axis.
            self.needs_redraw |= end != self.run.timeline_end;
            self.run.timeline_end = end;
        }
    }
}
