//! Says which health check will remove a faulty backend, or why none will.

use netsplit_parts::narration::{Reason, WhatIf};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Arg;

use super::rotation::{Rotation, Symptom};
use crate::system::params::{Abandoned, Check, RetryOn};

const SUGGESTED_CHECK_INTERVAL: Value = Value::Duration(500 * MILLISECOND);
/// The maximum ejection percentage that is suggested.
const SUGGESTED_EJECTION_PERCENT: i64 = 50;

impl Rotation<'_> {
    /// Adds the arguments of the rule, the setting that decides, and a way to detect the fault sooner.
    pub(super) fn with_detection(&self, wait: Reason, backend: usize, symptom: Symptom) -> Reason {
        let settings = &self.tiers.config.settings;
        let checks_see_it = match symptom {
            Symptom::Refuses | Symptom::Silent => true,
            Symptom::Frozen => settings.check_kind != Check::Tcp,
            Symptom::Errors | Symptom::Slow => settings.check_kind == Check::Deep,
        };
        let has_checks = settings.check_interval > 0;
        if self.balancer.is_in_panic() {
            let wait = wait.with("detection", "panic").with("percent", settings.panic_threshold);
            wait.setting("panic_threshold")
        } else if has_checks && checks_see_it {
            let (failed, needed) = self.balancer.check_progress(backend);
            let wait = wait.with("detection", "active").tally(failed.into(), needed.into());
            let check_often = WhatIf::new("why-lb-if-check-often").scale("check_interval", 0.5);
            wait.setting("check_interval").what_if(check_often)
        } else if settings.watches_requests() {
            self.with_passive_detection(wait, backend, symptom).what_if(suggest_checks(symptom))
        } else if has_checks {
            let detection = if symptom == Symptom::Frozen { "tcp" } else { "shallow" };
            wait.with("detection", detection).setting("check_kind").what_if(suggest_checks(symptom))
        } else {
            let looks_busy = matches!(symptom, Symptom::Silent | Symptom::Frozen | Symptom::Slow)
                && matches!(self.tiers.policy(), "load" | "time");
            let detection = if looks_busy { "avoided" } else { "off" };
            wait.with("detection", detection).setting("check_interval").what_if(suggest_checks(symptom))
        }
    }

    /// Explains the checks that count failed requests: NGINX's passive checks and Envoy's outlier detection.
    fn with_passive_detection(&self, wait: Reason, backend: usize, symptom: Symptom) -> Reason {
        let config = self.tiers.config;
        let settings = &config.settings;
        let counts_errors = settings.retries > 0 && settings.retry_on == RetryOn::Error;
        let is_passive = settings.max_fails > 0
            && self.included.len() + self.excluded.len() + self.standby.len() > 1
            && (symptom != Symptom::Errors || counts_errors);
        let is_outlier = settings.outlier_errors > 0 && self.balancer.may_eject();
        if !is_passive && !is_outlier {
            if settings.outlier_errors == 0 {
                return wait.with("detection", "none");
            }
            let eject_more = WhatIf::new("why-lb-if-eject-more")
                .set("outlier_max_percent", Value::Int(SUGGESTED_EJECTION_PERCENT));
            let wait = wait.with("detection", "capped").with("percent", settings.outlier_max_percent);
            return wait.setting("outlier_max_percent").what_if(eject_more);
        }
        if matches!(symptom, Symptom::Silent | Symptom::Frozen | Symptom::Slow) {
            let (setting, timeout) = self.attempt_timeout(symptom);
            let client_is_first = (1..timeout).contains(&config.client_timeout);
            let (detection, timeout) = match config.abandoned {
                Abandoned::Cancel if client_is_first => ("canceled", timeout),
                Abandoned::Deadline if client_is_first => ("timeout", config.client_timeout),
                _ => ("timeout", timeout),
            };
            wait.with("detection", detection).with("timeout", Arg::Time(timeout)).setting(setting)
        } else if is_passive {
            wait.with("detection", "passive").with("fails", settings.max_fails).setting("max_fails")
        } else {
            let failures = self.balancer.consecutive_failures(backend);
            let wait =
                wait.with("detection", "outlier").tally(failures.into(), settings.outlier_errors.into());
            wait.setting("outlier_errors")
        }
    }

    /// Returns the balancer's first timeout to expire for an unanswered request, with the id of its parameter.
    fn attempt_timeout(&self, symptom: Symptom) -> (&'static str, Nanos) {
        let settings = &self.tiers.config.settings;
        let (id, timeout) = if symptom == Symptom::Silent && settings.connect_timeout > 0 {
            ("connect_timeout", settings.connect_timeout)
        } else {
            ("response_timeout", settings.response_timeout)
        };
        if (1..timeout).contains(&settings.request_timeout) {
            ("request_timeout", settings.request_timeout)
        } else {
            (id, timeout)
        }
    }
}

/// Suggests the simplest active health check that sees this symptom.
fn suggest_checks(symptom: Symptom) -> WhatIf {
    let checks = |trade_off| WhatIf::new(trade_off).set("check_interval", SUGGESTED_CHECK_INTERVAL);
    match symptom {
        Symptom::Refuses | Symptom::Silent => checks("why-lb-if-checks"),
        Symptom::Frozen => checks("why-lb-if-checks").choose("check_kind", "shallow"),
        Symptom::Errors | Symptom::Slow => checks("why-lb-if-deep-checks").choose("check_kind", "deep"),
    }
}
