//! One picture: some of the run, the stage, the read-outs; and, a few times a second, the panels.

use super::App;
use super::delays::Due;
use crate::model::face::Face;
use crate::model::tool::Aim;
use crate::model::ui::{Selection, Tab};
use crate::model::{format, scale};
use crate::stage::draw::{CROWD, Layers, SHAPES};
use crate::stage::layout;
use crate::{apart, browser};
use netsplit_lab::declared::hues_are_shards;

/// How long the engine may work for one picture (ms).
const BUDGET: f64 = 6.0;
/// The same while the run is behind the chosen speed: fewer pictures, but in time.
const BEHIND: f64 = 20.0;
/// The time between pictures for which these are meant (ms), and how many times as long work may take where there is more.
const PICTURE: f64 = 1000.0 / 60.0;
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
    pub(super) fn picture(&mut self, time: f64) -> bool {
        let wall = browser::wall();
        let elapsed = (time - self.wall).clamp(0.0, 250.0);
        (self.wall, self.glass.ratio) = (time, browser::ratio());
        self.unveil();
        if self.unseen {
            return false;
        }
        let crowd = self.crowd();
        let Some(session) = self.run.session.as_mut() else { return false };
        let was_busy = session.playback.playing || session.goal.is_some() || session.catching_up();
        self.run.last_now = session.now();
        browser::remember(None, self.run.last_now);
        let late = session.playback.late;
        // While time stands still, work keeps its share of the time however few pictures the device makes.
        let between = (wall - self.worked_at) / PICTURE;
        let stretch = if session.playback.playing { 1.0 } else { between.clamp(1.0, STRETCH) };
        let budget = if late { BEHIND } else { BUDGET * stretch };
        let panels = if late || crowd { PANELS.1 } else { PANELS.0 };
        let moved = session.tick(elapsed, budget, browser::wall);
        let playing = session.playback.playing;
        if let Some(alarm) = session.take_stop() {
            self.ui.alarm = alarm;
        }
        self.broke();
        let Some(session) = self.run.session.as_mut() else { return false };
        let busy = playing || session.goal.is_some() || session.catching_up();
        let stopped = was_busy && !busy || session.caught_up();
        let mut whole = true;
        if moved || self.fresh {
            // Sixty times a second a crowd gets new places for its messages only.
            let all =
                self.run.frame.nodes.len() <= CROWD || self.fresh || !playing || wall - self.nodes_at > NODES;
            if all && self.run.frame.nodes.len() > CROWD {
                self.nodes_at = wall;
            }
            whole = all;
            let ids = !playing || self.run.frame.messages.len() <= SHAPES;
            session.glance(&mut self.run.frame, all, ids);
            self.glance_beside(all);
        }
        self.scene.overlay.playing = playing;
        let resized = self.resized();
        if moved || playing || self.fresh || resized {
            self.paint(wall);
            if (self.fresh || resized) && self.ui.lesson.is_some() {
                apart(|| self.paint_aim(wall));
            }
            if self.run.compared() {
                apart(|| self.paint_beside(wall));
            }
        }
        self.fresh = false;
        self.diagram.stale |= resized;
        let more = self.ui.face != Face::First && apart(|| self.work_aside(wall, budget, stretch));
        let due = (moved && whole && wall - self.panels_at > panels) || stopped || resized;
        if due {
            self.refresh();
        }
        let scrolled = self.ui.tab == Tab::Events && apart(|| self.log_scrolled());
        self.worked_at = browser::wall();
        due || more || scrolled
    }

    /// What a picture does for what a first screen has not: the diagram, the sheets, the story ahead. True where there is
    /// more to be shown.
    fn work_aside(&mut self, wall: f64, budget: f64, stretch: f64) -> bool {
        let glided = self.diagram_due(wall);
        self.paint_diagram();
        glided | self.measure(budget) | self.sweep_on(budget) | self.go_ahead(stretch)
    }

    /// There is so much to be drawn that a picture has no time for everything.
    pub(super) fn crowd(&self) -> bool {
        self.run.frame.nodes.len() > CROWD || self.run.frame.messages.len() > SHAPES
    }

    /// Makes what the panels show.
    pub(super) fn refresh(&mut self) {
        let slim = self.is_slim();
        let Some(session) = self.run.session.as_mut() else { return };
        self.panels_at = browser::wall();
        session.show_speed();
        if self.ui.lesson.is_some() {
            apart(|| self.watch_lesson());
        }
        let Some(session) = self.run.session.as_mut() else { return };
        self.ui.slim = slim;
        let mut panels = session.panels(None, (LOG, 0), self.ui.face != Face::First);
        let ids = !session.playback.playing || self.run.frame.messages.len() <= SHAPES;
        session.glance(&mut self.run.frame, true, ids);
        self.run.frame.sought = session.find(&self.charts.key).and_then(|key| key.at);
        if !session.playback.playing && session.goal.is_none() {
            self.run.hash = session.hash();
        }
        let playing = session.playback.playing;
        let reading = browser::is_there(".legend:hover, .legend [aria-describedby]");
        self.scene.look(&self.run.frame, playing, self.panels_at, reading);
        self.run.show_grab(&mut panels);
        self.run.look_back(match self.ui.selection {
            Selection::Node(node) if self.ui.tab == Tab::Inspector => Some(node),
            _ => None,
        });
        self.run.panels = panels.into();
        self.glance_beside(true);
        // A first screen has no panels.
        let panelled = self.ui.face != Face::First;
        if panelled {
            apart(|| {
                self.refresh_results();
                self.refresh_sheet();
            });
        }
        if self.host.is_some() {
            apart(|| self.tell_host());
        }
        if panelled {
            apart(|| {
                self.bring_diagram();
                self.drawn.came = false;
                self.bring_log();
            });
        }
        let log = &self.run.panels.log;
        let past = &log.rows[..log.rows.len() - log.later];
        let newest = past.iter().rev().find(|entry| entry.kind == "notable" || entry.kind == "fault");
        let line = newest.map(|entry| {
            let (subject, rest) = format::subject(&entry.node, &entry.sentence);
            (entry.event, format!("{subject}{rest}."))
        });
        let line = line.as_ref().map(|(event, line)| (*event, line.as_str()));
        if let Some(wait) = self.ui.speaker.hear(line, self.panels_at) {
            self.after(Due::Line, wait);
        }
        if !self.run.held {
            let panels = &self.run.panels;
            let end = scale::axis_end(panels.frontier, panels.duration, &panels.faults);
            // The playhead stands elsewhere on another axis.
            self.fresh |= end != self.run.axis;
            self.run.axis = end;
        }
    }

    /// The size that a stage is laid out for (px), and the device pixels for each: before an audience a small one is drawn
    /// large.
    pub(super) fn laid_out(&self, (width, height): (f64, f64), nodes: usize) -> ((f64, f64), f64) {
        let scale = if self.ui.presenting { layout::loud((width, height), nodes) } else { 1.0 };
        ((width / scale, height / scale), self.glass.ratio * scale)
    }

    fn paint(&mut self, wall: f64) {
        let ((width, height), ratio) = self.laid_out(self.glass.stage, self.run.frame.nodes.len());
        if width < 2.0 || height < 2.0 {
            // A sheet lies over the stage; time goes on being shown.
            return self.read_outs();
        }
        let canvases = (&self.refs.canvas, &self.refs.above);
        let Some((below, above)) = self.glass.canvases.fit(canvases, (width, height), ratio) else { return };
        let (scene, selection) = (&mut self.scene, &self.ui.selection);
        let over = &mut scene.overlay;
        (over.wall, over.loud) = (wall, self.ui.presenting);
        scene.stage.scale = ratio / self.glass.ratio;
        (over.node, over.link, over.message) = match selection {
            Selection::Node(id) => (Some(*id), None, None),
            Selection::Link(a, b) => (None, Some((*a, *b)), None),
            Selection::Message(message) => (None, None, Some(message.clone())),
            _ => (None, None, None),
        };
        let told = self.ui.lesson.as_ref().filter(|play| play.reached.is_none());
        over.picked = match (&scene.aim, told) {
            (Some(aim), _) => aim.picked.clone(),
            (None, Some(play)) => play.here().look_at.clone(),
            (None, None) => Vec::new(),
        };
        over.aim = scene.aim.as_ref().map(Aim::wants_nodes);
        let moved = scene.stage.place(&self.run.frame, width, height);
        if let Some(session) = self.run.session.as_ref() {
            over.shards = hues_are_shards(&session.scenario);
            over.still = session.playback.reduced;
            let layers = Layers { below, above, width, height, ratio };
            scene.stage.draw(&layers, &self.run.frame, &session.legend, over);
        }
        // Before any element moves: to set a canvas's font, the browser computes the styles that have changed.
        self.read_outs();
        if moved || self.fresh || !self.glass.canvases.placed {
            self.place_buttons(".half:first-child", &self.scene.stage);
            self.tie();
            self.glass.canvases.placed = true;
        }
    }
}
