//! Declarations of the `network` and `workload` parameters, which all systems share.
//!
//! The defaults come from [`crate::migrate::v1`]. Labels and help texts are empty here, and are filled in by
//! the code that builds the catalog.

use crate::catalogue::{Control, ParamDecl, ParamKind};
use crate::document::{Network, Workload};
use crate::record::Field;
use crate::{Duration, limits};

/// The maximum for each duration in a latency distribution.
pub(crate) const MAX_LATENCY: Duration = Duration::from_secs(600);

const LOG_SLIDER: Control = Control::Slider { log: true };
const LINEAR_SLIDER: Control = Control::Slider { log: false };

/// Declares a parameter. `default` is not modified; it is `&mut` only because [`Field::write`] requires it.
fn param(id: &str, unit: &str, kind: ParamKind, control: Control, default: &mut dyn Field) -> ParamDecl {
    ParamDecl {
        id: id.to_owned(),
        label: String::new(),
        help: String::new(),
        unit: unit.to_owned(),
        group: String::new(),
        kind,
        default: default.write(),
        control,
    }
}

fn choice(options: &[&str]) -> ParamKind {
    ParamKind::Choice { options: options.iter().map(|id| ((*id).to_owned(), String::new())).collect() }
}

fn duration_from(min: Duration) -> ParamKind {
    ParamKind::Duration { min, max: limits::DURATION }
}

/// Returns the declarations of the `network` parameters.
pub fn network() -> Vec<ParamDecl> {
    let mut defaults = Network::default();
    let probability = ParamKind::Real { min: 0.0, max: 1.0 };
    let distribution = ParamKind::Distribution { max: MAX_LATENCY };
    let transports = choice(&["auto", "datagram", "stream"]);
    let bytes = ParamKind::Int { min: 0, max: 1_000_000_000_000 };
    vec![
        param("latency", "", distribution, Control::Distribution, &mut defaults.latency),
        param("loss", "", probability.clone(), LINEAR_SLIDER, &mut defaults.loss),
        param("duplicate", "", probability.clone(), LINEAR_SLIDER, &mut defaults.duplicate),
        param("reorder", "", probability, LINEAR_SLIDER, &mut defaults.reorder),
        param("bandwidth", "bytes/s", bytes, Control::Number, &mut defaults.bandwidth),
        param("transport", "", transports, Control::Segmented, &mut defaults.transport),
    ]
}

/// Returns the declarations of the `workload` parameters.
pub fn workload() -> Vec<ParamDecl> {
    let mut defaults = Workload::default();
    let integer = |min: i64, max: i64| ParamKind::Int { min, max };
    let real = |min: f64, max: f64| ParamKind::Real { min, max };
    let distribution = ParamKind::Distribution { max: Duration::from_secs(3_600) };
    let modes = choice(&["closed", "open", "paced"]);
    vec![
        param("clients", "", integer(0, i64::from(limits::CLIENTS)), LOG_SLIDER, &mut defaults.clients),
        param("mode", "", modes, Control::Segmented, &mut defaults.mode),
        param("rate", "1/s", real(0.0, 1_000_000.0), LOG_SLIDER, &mut defaults.rate),
        param("think", "", distribution, Control::Distribution, &mut defaults.think),
        param("read_share", "", real(0.0, 1.0), LINEAR_SLIDER, &mut defaults.read_share),
        param("keys", "", integer(1, 1_000_000), LOG_SLIDER, &mut defaults.keys),
        param("skew", "", real(0.0, 5.0), LINEAR_SLIDER, &mut defaults.skew),
        param("value_bytes", "bytes", integer(0, 1 << 30), Control::Number, &mut defaults.value_bytes),
        param("timeout", "", duration_from(Duration::from_nanos(1)), LOG_SLIDER, &mut defaults.timeout),
        param("retries", "", integer(0, 1_000), LINEAR_SLIDER, &mut defaults.retries),
        param("backoff", "", duration_from(Duration::ZERO), LOG_SLIDER, &mut defaults.backoff),
        param("retry_budget", "", real(0.0, 1.0), LINEAR_SLIDER, &mut defaults.retry_budget),
        param("client_skew", "", real(0.0, 3.0), LINEAR_SLIDER, &mut defaults.client_skew),
        param("sessions", "", ParamKind::Bool, Control::Switch, &mut defaults.sessions),
        param("start", "", duration_from(Duration::ZERO), Control::Number, &mut defaults.start),
        param("stop", "", duration_from(Duration::ZERO), Control::Number, &mut defaults.stop),
        param("warm_up", "", duration_from(Duration::ZERO), Control::Number, &mut defaults.warm_up),
    ]
}
