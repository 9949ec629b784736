//! Carries out the commands that the features have queued.

use netsplit_on_demand::part;

use super::App;
use super::defer::defer_until_parts_loaded;
use crate::author::embed::protocol::encode_message;
use crate::inspect::event_log::update::reveal_in_event_log;
use crate::inspect::spacetime::update::reveal_in_diagram;
use crate::session::context::Command;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::autosave;
use crate::ui::browser;
use crate::workbench::stage::theme::Theme;

impl App {
    /// Runs the queued commands in order, and then any that they have queued in turn.
    pub(super) fn run_commands(&mut self) {
        while !self.cx.commands.is_empty() {
            for command in std::mem::take(&mut self.cx.commands) {
                self.run_command(command);
            }
        }
    }

    fn run_command(&mut self, command: Command) {
        match command {
            Command::Route(msg) => self.route((*msg).into()),
            Command::Defer { parts, intent } => {
                defer_until_parts_loaded(&mut self.cx, &parts, &(*intent).into());
            }
            Command::StartTimer(timer, delay_ms) => {
                self.timers.start(timer, delay_ms, self.cx.dispatch.clone())
            }
            Command::NotifyHost { kind, fields } => {
                if let Some(host) = &self.host {
                    host.send(&encode_message(kind, fields));
                }
            }
            Command::CancelPartition => self.stage.partition = None,
            Command::BringMapToFront => self.stage.board.is_in_front = false,
            Command::ResetBoard => self.stage.board.reset(),
            Command::RunOpened { has_new_cluster } => {
                self.cx.run.guarantees = Default::default();
                if has_new_cluster {
                    self.stage.renderer.reset_view();
                }
                self.invalidate_screens(true);
            }
            Command::RunChanged => {
                if_loaded!(part::WORKBENCH, autosave::follow_run(&mut self.cx));
                self.cx.run.guarantees = Default::default();
                self.sheets.invalidate();
                self.diagram.invalidate();
                self.event_log.invalidate();
                self.invalidate_screens(false);
            }
            Command::BranchSwitched => {
                self.cx.run.guarantees = Default::default();
                self.stage.renderer.clear_history();
                self.stage.overlay.drawn_lines.clear();
                (self.stage.board.available, self.stage.partition) = (None, None);
                self.diagram.reset();
            }
            Command::ComparisonChanged => {
                self.cx.run.guarantees = Default::default();
                self.comparison.reset(self.stage.renderer.theme());
                self.stage.overlay.dragged_line = None;
            }
            Command::TabSelected => if_loaded!(part::PANELS, {
                reveal_in_diagram(&mut self.diagram, &mut self.cx);
                reveal_in_event_log(&mut self.event_log, &self.cx);
            }),
            Command::ThemeChanged => {
                self.stage.renderer.set_theme(Theme::from_css(browser::resolve_color));
                self.comparison.renderer.set_theme(self.stage.renderer.theme().clone());
                self.diagram.needs_redraw = true;
            }
        }
    }

    fn invalidate_screens(&mut self, is_new_run: bool) {
        // The next picture comes before the screens refresh, and its systems' narration may not have loaded.
        self.cx.run.screen_layout.shows_waits = false;
        self.screens.iter_mut().for_each(|screen| screen.invalidate(is_new_run));
    }
}
