//! Says which health check will remove a faulty backend, or why none will.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::Arg;

use super::rotation::{Rotation, Symptom};
use crate::system::params::{Abandoned, Check};

impl Rotation<'_> {
    /// Adds the arguments of the rule, the setting that decides, and those that could detect the fault sooner.
    pub(super) fn with_detection(&self, wait: Reason, backend: usize, symptom: Symptom) -> Reason {
        let settings = &self.tiers.config.settings;
        let checks_see_it = match symptom {
            Symptom::Refuses | Symptom::Silent => true,
            Symptom::Frozen => settings.check_kind != Check::Tcp,
            Symptom::Errors | Symptom::Slow => settings.check_kind == Check::Deep,
        };
        let server = &self.tiers.config.servers[backend];
        let has_checks = server.check_interval > 0;
        if self.balancer.is_in_panic() {
            let wait = wait.with("detection", "panic").with("percent", settings.panic_threshold);
            wait.adjustable("panic_threshold")
        } else if has_checks && checks_see_it {
            let (failed, needed) = self.balancer.check_progress(backend);
            let wait = wait.with("detection", "active").tally(failed.into(), needed.into());
            wait.adjustable("check_interval").vary("check_fall")
        } else if server.max_fails > 0 || settings.detects_outliers() {
            self.vary_checks(self.with_passive_detection(wait, backend, symptom), symptom)
        } else if has_checks {
            let detection = if symptom == Symptom::Frozen { "tcp" } else { "shallow" };
            self.vary_checks(wait.with("detection", detection).setting("check_kind"), symptom)
        } else {
            let looks_busy = matches!(symptom, Symptom::Silent | Symptom::Frozen | Symptom::Slow)
                && matches!(self.tiers.policy(), "load" | "time");
            let detection = if looks_busy { "avoided" } else { "off" };
            self.vary_checks(wait.with("detection", detection).setting("check_interval"), symptom)
                .vary("max_fails")
        }
    }

    /// Explains the checks that count failed requests: NGINX's passive checks and Envoy's outlier detection.
    fn with_passive_detection(&self, wait: Reason, backend: usize, symptom: Symptom) -> Reason {
        let config = self.tiers.config;
        let settings = &config.settings;
        let counts_errors =
            self.tiers.retries(Symptom::Errors) && !self.tiers.withholds_resends(Symptom::Errors);
        let max_fails = config.servers[backend].max_fails;
        let is_passive = max_fails > 0
            && self.included.len() + self.excluded.len() + self.standby.len() > 1
            && (symptom != Symptom::Errors || counts_errors);
        let is_outlier = settings.outlier_errors > 0 && self.balancer.may_eject();
        if !is_passive && !is_outlier {
            if settings.outlier_errors == 0 {
                return wait.with("detection", "none");
            }
            let wait = wait.with("detection", "capped").with("percent", settings.outlier_max_percent);
            return wait.adjustable("outlier_max_percent");
        }
        if matches!(symptom, Symptom::Silent | Symptom::Frozen | Symptom::Slow) {
            let (setting, timeout) = self.tiers.attempt_timeout(symptom);
            let client_is_first = (1..timeout).contains(&config.client_timeout);
            let (detection, timeout) = match config.abandoned {
                Abandoned::Cancel if client_is_first => ("canceled", timeout),
                Abandoned::Deadline if client_is_first => ("timeout", config.client_timeout),
                _ => ("timeout", timeout),
            };
            wait.with("detection", detection).with("timeout", Arg::Time(timeout)).adjustable(setting)
        } else if is_passive {
            wait.with("detection", "passive").with("fails", max_fails).adjustable("max_fails")
        } else {
            let failures = self.balancer.consecutive_failures(backend);
            let wait =
                wait.with("detection", "outlier").tally(failures.into(), settings.outlier_errors.into());
            wait.adjustable("outlier_errors")
        }
    }

    /// Names the simplest active health check that sees this symptom.
    fn vary_checks(&self, wait: Reason, symptom: Symptom) -> Reason {
        let kind = match symptom {
            Symptom::Refuses | Symptom::Silent => return wait.vary("check_interval"),
            Symptom::Frozen => "shallow",
            Symptom::Errors | Symptom::Slow => "deep",
        };
        let interval = (self.tiers.config.settings.check_interval == 0).then_some("check_interval");
        wait.vary_together(interval.into_iter().chain(["check_kind"])).among([kind])
    }
}
