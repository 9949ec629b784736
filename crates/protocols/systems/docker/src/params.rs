//! The settings of the daemon, the Compose file and the application.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use crate::HOST_NAME;
use crate::container::Service;

const MIN_PERIOD: Nanos = 10 * MILLISECOND;
/// The shortest time that Docker accepts in a health check (`MinimumDuration` in Moby's `api/types/container`).
const MIN_HEALTH_PERIOD: Nanos = MILLISECOND;
const HOUR: Nanos = 3600 * SECOND;
/// No run lasts longer, so this timeout never expires.
const NO_TIMEOUT: Nanos = 24 * HOUR;

parameters! {
    /// The restart policy and the health check apply to both `web` and `db`.
    pub(crate) struct Config {
        restart: RestartPolicy = RestartPolicy::OPTION,
        max_retries: u32 = count(0, 0, i32::MAX as u64),
        depends_on: DependsOn = DependsOn::OPTION,
        live_restore: bool = switch(false),
        stop_timeout: Nanos = duration(10 * SECOND, 0, NO_TIMEOUT),
        health_check: bool = switch(true).in_group("health"),
        health_interval: Nanos = duration(30 * SECOND, MIN_HEALTH_PERIOD, HOUR).in_group("health"),
        health_timeout: Nanos = duration(30 * SECOND, MIN_HEALTH_PERIOD, HOUR).in_group("health"),
        health_retries: u32 = count(3, 1, 100_000).in_group("health"),
        health_start_period: Nanos = duration(0, 0, HOUR).in_group("health"),
        health_start_interval: Nanos = duration(5 * SECOND, MIN_HEALTH_PERIOD, HOUR).in_group("health"),
        watchdog: bool = switch(false).in_group("health"),
        already_running: bool = switch(true).in_group("application"),
        web_startup: Nanos = duration(500 * MILLISECOND, MIN_PERIOD, HOUR).in_group("application"),
        db_startup: Nanos = duration(4 * SECOND, MIN_PERIOD, HOUR).in_group("application"),
        migration: Nanos = duration(0, 0, HOUR).in_group("application"),
        reconnect: bool = switch(false).in_group("application"),
        response_time: Nanos = duration(10 * MILLISECOND, MILLISECOND, 60 * SECOND).in_group("application"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// When the daemon starts a container again.
    pub(crate) enum RestartPolicy {
        /// Never.
        No = "no",
        /// After a nonzero exit code, up to `max_retries` times.
        OnFailure = "on_failure",
        /// After any exit. `docker stop` lasts only until the daemon restarts.
        Always = "always",
        /// After any exit other than by `docker stop`.
        UnlessStopped = "unless_stopped",
    }
}

choices! {
    /// The condition that Compose waits for before it starts a service that depends on `db`.
    pub(crate) enum DependsOn {
        /// The container has started.
        Started = "service_started",
        /// The container has passed its health check.
        Healthy = "service_healthy",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        None = "none",
        /// After a reboot, the daemon believes that the containers it saved as running still are.
        TrustsSavedState = "trusts_saved_state",
        /// Every start resets the restart delay.
        ResetsBackoff = "resets_backoff",
        /// The daemon does not save that a container was stopped by hand.
        ForgetsStop = "forgets_stop",
    }
}

const INTERVAL_ZEROS: &[(&str, Value)] =
    &[("0", Value::Duration(30 * SECOND)), ("0s", Value::Duration(30 * SECOND))];
const START_INTERVAL_ZEROS: &[(&str, Value)] =
    &[("0", Value::Duration(5 * SECOND)), ("0s", Value::Duration(5 * SECOND))];

/// In a health check, 0 selects the default. A stop timeout of -1 means that the daemon waits forever.
pub(crate) const ALIASES: &[Alias] = &[
    alias("restart", "restart").values(&[
        ("no", Value::Choice("no")),
        // YAML 1.1 reads an unquoted `no` as a boolean.
        ("false", Value::Choice("no")),
        ("always", Value::Choice("always")),
        ("on-failure", Value::Choice("on_failure")),
        ("on-failure:N", Value::Choice("on_failure")),
        ("unless-stopped", Value::Choice("unless_stopped")),
    ]),
    alias("restart", "max_retries").values(&[("on-failure:N", Value::Int(0))]),
    alias("live-restore", "live_restore"),
    alias("stop-timeout", "stop_timeout").unit("s"),
    alias("stop-timeout", "stop_timeout").values(&[("-1", Value::Duration(NO_TIMEOUT))]),
    alias("stop_grace_period", "stop_timeout"),
    alias("health-interval", "health_interval"),
    alias("health-interval", "health_interval").values(INTERVAL_ZEROS),
    alias("health-timeout", "health_timeout"),
    alias("health-timeout", "health_timeout").values(INTERVAL_ZEROS),
    alias("health-retries", "health_retries"),
    alias("health-retries", "health_retries").values(&[("0", Value::Int(3))]),
    alias("health-start-period", "health_start_period"),
    alias("health-start-interval", "health_start_interval"),
    alias("health-start-interval", "health_start_interval").values(START_INTERVAL_ZEROS),
    alias("no-healthcheck", "health_check")
        .values(&[("true", Value::Bool(false)), ("false", Value::Bool(true))]),
];

impl Config {
    /// Returns the project's services in dependency order.
    pub(crate) fn services(&self) -> &'static [Service] {
        if self.migration > 0 {
            &[Service::Db, Service::Migrate, Service::Web]
        } else {
            &[Service::Db, Service::Web]
        }
    }

    pub(crate) fn policy(&self, service: Service) -> RestartPolicy {
        if service == Service::Migrate { RestartPolicy::No } else { self.restart }
    }

    pub(crate) fn has_health_check(&self, service: Service) -> bool {
        self.health_check && service != Service::Migrate
    }
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(setup.settings_of(HOST_NAME));
    let needs_health = config.depends_on == DependsOn::Healthy || config.watchdog;
    // The first failure that counts can come right at the end of a start period.
    let first_failure =
        if config.health_start_period > 0 { config.health_start_period } else { config.health_interval };
    let unhealthy_after = first_failure + u64::from(config.health_retries - 1) * config.health_interval;
    let starts_too_slowly = config.db_startup.max(config.web_startup) > unhealthy_after;
    let warnings = [
        (needs_health && !config.health_check, "docker-warning-no-check"),
        (needs_health && config.health_check && starts_too_slowly, "docker-warning-slow-start"),
        (config.max_retries > 0 && config.restart != RestartPolicy::OnFailure, "docker-warning-retries"),
    ];
    warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}
