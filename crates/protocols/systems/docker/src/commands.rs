//! The user's actions: failures of single containers, and an operator's commands.

use netsplit_sim::declare::ActionKind;
use netsplit_sim::view::{Remedy, Text};

use crate::HOST;
use crate::container::{AfterStop, EXIT_KILLED, Service, State, Status};
use crate::daemon::Daemon;
use crate::host::{Context, Host};

const CRASH_WEB: &str = "crash_web";
const CRASH_DB: &str = "crash_db";
const HANG_WEB: &str = "hang_web";
const STOP_WEB: &str = "stop_web";
const RESTART_WEB: &str = "restart_web";
const RESTART_DAEMON: &str = "restart_daemon";
const COMPOSE_UP: &str = "compose_up";

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_server(CRASH_WEB),
    ActionKind::on_server(CRASH_DB),
    ActionKind::on_server(HANG_WEB),
    ActionKind::on_server(STOP_WEB),
    ActionKind::on_server(RESTART_WEB),
    ActionKind::on_server(RESTART_DAEMON),
    ActionKind::on_server(COMPOSE_UP),
];

impl Host {
    /// Performs an action, and returns whether it had an effect.
    pub(crate) fn execute(&mut self, action: &str, ctx: &mut Context<'_>) -> bool {
        let web = self.containers[Service::Web];
        match action {
            CRASH_WEB if web.process.is_some() => self.exit(Service::Web, EXIT_KILLED, ctx),
            CRASH_DB if self.containers[Service::Db].process.is_some() => {
                self.exit(Service::Db, EXIT_KILLED, ctx)
            }
            HANG_WEB => return self.hang_web(ctx),
            _ if self.daemon != Daemon::Running => return false,
            STOP_WEB if !web.is_at_rest() => {
                self.containers[Service::Web].record.is_manually_stopped = true;
                self.stop_container(Service::Web, AfterStop::StayStopped, ctx);
            }
            RESTART_WEB if web.record.state != State::Created => {
                self.stop_container(Service::Web, AfterStop::Start, ctx)
            }
            RESTART_DAEMON => self.restart_daemon(ctx),
            COMPOSE_UP => self.compose_up(ctx),
            _ => return false,
        }
        true
    }

    /// Returns the command that an operator must run because Docker will not repair the site.
    pub(crate) fn remedy(&self) -> Option<Remedy> {
        if self.daemon != Daemon::Running || !self.compose_queue.is_empty() {
            return None;
        }
        if let Some(service) =
            [Service::Db, Service::Web].into_iter().find(|service| self.containers[*service].is_at_rest())
        {
            return Some(Remedy {
                text: service.text("docker-remedy-up"),
                action: COMPOSE_UP,
                node: Some(HOST.0),
            });
        }
        let web = &self.containers[Service::Web];
        let is_undetected = web.status() == Status::Hung && !self.config.health_check;
        (web.is_left_unhealthy() || is_undetected).then(|| Remedy {
            text: Text::new("docker-remedy-restart"),
            action: RESTART_WEB,
            node: Some(HOST.0),
        })
    }
}
