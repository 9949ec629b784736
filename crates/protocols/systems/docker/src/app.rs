//! The processes inside the containers, and the requests that they serve.
//!
//! `web` needs `db` for every request. Like many applications, it exits if it cannot connect or loses its connection,
//! unless it is configured to reconnect. `migrate` needs `db` for as long as it runs.

use netsplit_parts::client::{Answer, Request};
use netsplit_sim::history::Cause;
use netsplit_sim::telemetry::EndpointNames;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::container::{EXIT_ERROR, Process, Service};
use crate::host::{Context, Host, Timer};

/// The time from SIGTERM until a responsive process exits.
const SHUTDOWN_TIME: Nanos = 200 * MILLISECOND;
/// Identifies the metrics of `web` for monitoring.
const METRICS_ENDPOINT: u64 = 0;

fn expose_metrics(ctx: &mut Context<'_>) {
    ctx.expose(METRICS_ENDPOINT, || EndpointNames {
        job: Service::Web.name().to_owned(),
        instance: Service::Web.name().to_owned(),
    });
}

/// Makes `web` a scrape target, which is down until it listens.
pub(crate) fn announce_target(ctx: &mut Context<'_>) {
    expose_metrics(ctx);
    ctx.unexpose(METRICS_ENDPOINT, false);
}

impl Host {
    pub(crate) fn spawn(&mut self, service: Service, ctx: &mut Context<'_>) {
        let startup = match service {
            Service::Db => self.config.db_startup,
            Service::Web => self.config.web_startup,
            Service::Migrate if self.containers[Service::Db].is_serving() => self.config.migration,
            Service::Migrate => 0,
        };
        let container = &mut self.containers[service];
        container.process = Some(Process::Starting);
        container.run += 1;
        if service == Service::Web {
            ctx.count_for_scene(crate::scene::WEB_STARTS);
        }
        container.started_at = ctx.elapsed();
        ctx.set_timer(startup, Timer::Started(service, container.run));
    }

    pub(crate) fn finish_startup(&mut self, service: Service, ctx: &mut Context<'_>) {
        if self.containers[service].process != Some(Process::Starting) {
            return;
        }
        let has_db = self.containers[Service::Db].is_serving();
        match service {
            Service::Db => self.listen(service, ctx),
            Service::Web if has_db || self.config.reconnect => self.listen(service, ctx),
            Service::Migrate if has_db => self.exit(service, 0, ctx),
            Service::Web | Service::Migrate => self.fail_without_db(service, ctx),
        }
    }

    pub(crate) fn listen(&mut self, service: Service, ctx: &mut Context<'_>) {
        self.containers[service].process = Some(Process::Serving);
        ctx.note(|| service.text("docker-listening"));
        if service == Service::Web {
            expose_metrics(ctx);
        }
    }

    /// Deadlocks `web`. Returns false unless it was serving.
    pub(crate) fn hang_web(&mut self, ctx: &mut Context<'_>) -> bool {
        let web = &mut self.containers[Service::Web];
        let was_serving = web.is_serving();
        if was_serving {
            web.process = Some(Process::Hung);
            ctx.unexpose(METRICS_ENDPOINT, false);
        }
        was_serving
    }

    pub(crate) fn send_sigterm(&mut self, service: Service, ctx: &mut Context<'_>) {
        let container = &mut self.containers[service];
        if matches!(container.process, Some(Process::Starting | Process::Serving)) {
            container.process = Some(Process::Terminating);
            ctx.set_timer(SHUTDOWN_TIME, Timer::Terminated(service, container.run));
        }
    }

    /// Ends a container's process, if it has one.
    pub(crate) fn exit(&mut self, service: Service, code: u32, ctx: &mut Context<'_>) {
        if self.containers[service].process.take().is_none() {
            return;
        }
        self.handle_exit(service, code, ctx);
        match service {
            Service::Web => ctx.unexpose(METRICS_ENDPOINT, false),
            Service::Db => {
                if self.containers[Service::Web].is_serving() && !self.config.reconnect {
                    self.fail_without_db(Service::Web, ctx);
                }
                if self.containers[Service::Migrate].process == Some(Process::Starting) {
                    self.fail_without_db(Service::Migrate, ctx);
                }
            }
            Service::Migrate => {}
        }
    }

    fn fail_without_db(&mut self, service: Service, ctx: &mut Context<'_>) {
        ctx.note(|| service.text("docker-no-database"));
        self.exit(service, EXIT_ERROR, ctx);
    }

    pub(crate) fn accept(&self, request: Request, ctx: &mut Context<'_>) {
        let web = &self.containers[Service::Web];
        match web.process {
            Some(Process::Serving) => {
                let served = Timer::Served { request, run: web.run, arrived: ctx.elapsed() };
                ctx.start_work(self.config.response_time, served);
            }
            Some(Process::Hung) => {}
            _ => request.reply(Answer::Refused(Cause::Refused), ctx),
        }
    }

    pub(crate) fn respond(&self, request: &Request, run: u32, arrived: Nanos, ctx: &mut Context<'_>) {
        let web = &self.containers[Service::Web];
        // The process that accepted the request is gone if the container has restarted since.
        let process = if web.run == run { web.process } else { None };
        match process {
            None => request.reply(Answer::Unknown(Cause::Refused), ctx),
            Some(Process::Hung) => {}
            Some(_) => {
                let has_db = self.containers[Service::Db].is_serving();
                let answer = if has_db { Answer::Ok(None) } else { Answer::Refused(Cause::Error) };
                ctx.count_response(Some(METRICS_ENDPOINT), answer.status(), ctx.elapsed() - arrived);
                request.reply(answer, ctx);
            }
        }
    }
}
