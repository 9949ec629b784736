//! `docker compose up -d`, after `waitDependencies` and `isServiceHealthy` in Compose's `pkg/compose`.
//!
//! Compose is a command, not a controller. It starts the services in dependency order and exits, or gives up as soon as
//! a dependency fails. `web` waits for `migrate` with the condition `service_completed_successfully`.

use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::container::{Health, Service, State};
use crate::daemon::StartCause;
use crate::host::{Context, Host, Timer};
use crate::params::DependsOn;

const POLL_INTERVAL: Nanos = 500 * MILLISECOND;

/// The state of the services that a service depends on.
enum Dependencies {
    Ready,
    Pending,
    Failed(Service),
}

impl Host {
    pub(crate) fn compose_up(&mut self, ctx: &mut Context<'_>) {
        self.compose_runs += 1;
        self.compose_queue = self.config.services();
        self.continue_compose(ctx);
    }

    pub(crate) fn continue_compose(&mut self, ctx: &mut Context<'_>) {
        while let Some((&service, rest)) = self.compose_queue.split_first() {
            match self.dependencies(service) {
                Dependencies::Ready => {
                    self.compose_queue = rest;
                    if self.containers[service].is_at_rest() {
                        self.start_container(service, StartCause::Command, ctx);
                    }
                }
                Dependencies::Pending => {
                    ctx.set_timer(POLL_INTERVAL, Timer::ComposePoll(self.compose_runs));
                    return;
                }
                Dependencies::Failed(dependency) => {
                    ctx.notable(|| {
                        service.text("docker-compose-fails").with("dependency", dependency.name())
                    });
                    self.compose_queue = &[];
                }
            }
        }
    }

    fn dependencies(&self, service: Service) -> Dependencies {
        if service != Service::Db && self.config.depends_on == DependsOn::Healthy {
            let db = &self.containers[Service::Db];
            match (db.record.state, db.health) {
                (State::Running, Some(Health::Healthy)) => {}
                (State::Running, Some(Health::Starting)) => return Dependencies::Pending,
                _ => return Dependencies::Failed(Service::Db),
            }
        }
        if service == Service::Web && self.config.migration > 0 {
            let migration = self.containers[Service::Migrate].record;
            if migration.exit_code != 0 {
                return Dependencies::Failed(Service::Migrate);
            }
            if migration.state != State::Exited {
                return Dependencies::Pending;
            }
        }
        Dependencies::Ready
    }
}
