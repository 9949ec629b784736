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

impl Host {
    pub fn compose_up(&mut self, ctx: &mut Context<'_>) {
        self.compose_runs += 1;
        self.compose_queue = self.config.services();
        self.continue_compose(ctx);
    }

    pub fn continue_compose(&mut self, ctx: &mut Context<'_>) {
        while let Some((&service, rest)) = self.compose_queue.split_first() {
            match self.dependencies_are_ready(service) {
                Ok(true) => {
                    self.compose_queue = rest;
                    if self.containers[service].is_at_rest() {
                        self.start_container(service, StartCause::Command, ctx);
                    }
                }
                Ok(false) => {
                    ctx.set_timer(POLL_INTERVAL, Timer::ComposePoll(self.compose_runs));
                    return;
                }
                Err(dependency) => {
                    ctx.notable(|| {
                        service.text("docker-compose-fails").with("dependency", dependency.name())
                    });
                    self.compose_queue = &[];
                }
            }
        }
    }

    /// Returns whether `service` may start. The error is a dependency that has failed.
    fn dependencies_are_ready(&self, service: Service) -> Result<bool, Service> {
        if service != Service::Db && self.config.depends_on == DependsOn::Healthy {
            let db = &self.containers[Service::Db];
            match db.health.filter(|_| db.record.state == State::Running) {
                Some(Health::Healthy) => {}
                Some(Health::Starting) => return Ok(false),
                Some(Health::Unhealthy) | None => return Err(Service::Db),
            }
        }
        if service == Service::Web && self.config.migration > 0 {
            let migration = self.containers[Service::Migrate].record;
            return if migration.exit_code == 0 {
                Ok(migration.state == State::Exited)
            } else {
                Err(Service::Migrate)
            };
        }
        Ok(true)
    }
}
