//! Estimates how many requests a design's users send.

use crate::design::{Category, Design, DesignCatalog, Part};
use crate::record::from_value;
use crate::validate::validator::Validator;
use crate::{Catalogue, Duration, Fault, ParamDecl, ParamValue, Params};
use serde_json::Value;

const TRAFFIC_SPIKE: &str = "traffic_spike";

/// A fault that multiplies the request rate. Its times are in seconds.
pub(super) struct Spike {
    start: f64,
    end: f64,
    factor: f64,
}

/// Returns the well-formed traffic spikes in a document's list of faults.
pub(super) fn spikes(catalogue: &Catalogue, faults: &Value) -> Vec<Spike> {
    let to_spike = |fault: &Value| {
        // Faults are checked after the design, so convert a copy.
        let (mut validator, mut list) = (Validator::new(catalogue), vec![fault.clone()].into());
        validator.check_faults("", &list, Duration::ZERO);
        validator.apply_conversions("", &mut list);
        let fault: Fault = from_value(&list[0]).ok()?;
        let start = seconds(fault.at);
        Some(Spike {
            start,
            end: fault.lasts.map_or(f64::INFINITY, |duration| start + seconds(duration)),
            factor: number(&catalogue.fault(TRAFFIC_SPIKE)?.params, &fault.params, "factor"),
        })
    };
    let faults = faults.as_array().into_iter().flatten();
    faults.filter(|fault| fault["kind"] == TRAFFIC_SPIKE).filter_map(to_spike).collect()
}

/// Returns the expected number of requests in a run that ends at `run_end`. Each counts as the `weight` of its users.
pub(super) fn expected_requests<'a>(
    design: &'a Design,
    catalog: &DesignCatalog,
    spikes: &[Spike],
    run_end: Duration,
    weight: &mut dyn FnMut(&'a Part) -> f64,
) -> u64 {
    let mut requests = 0.0;
    for part in &design.parts {
        if catalog.category(part) != Some(Category::Users) || part.calls.is_none() {
            continue;
        }
        let traffic = Traffic::new(part, &catalog.params(part));
        let until = |time: f64| traffic.requests_until(time.min(seconds(run_end)));
        // The extra traffic of overlapping spikes adds up.
        let extra = |spike: &Spike| (spike.factor - 1.0).max(0.0) * (until(spike.end) - until(spike.start));
        requests += weight(part) * (until(f64::INFINITY) + spikes.iter().map(extra).sum::<f64>());
    }
    requests.round() as u64
}

/// The request rate of one part. Its times are in seconds.
struct Traffic {
    rate: f64,
    peak_factor: f64,
    first_peak: f64,
    peak_duration: f64,
    /// The time from the start of one peak to the start of the next, if peaks repeat.
    period: Option<f64>,
}

impl Traffic {
    fn new(users: &Part, decls: &[ParamDecl]) -> Self {
        let number = |id: &str| number(decls, &users.params, id);
        let shape = value(decls, &users.params, "traffic");
        let has_shape = |id: &str| matches!(&shape, ParamValue::Text(shape) if shape == id);
        let has_peaks = has_shape("bursty") || has_shape("flash_sale");
        let period = number("peak_for") + number("peak_gap");
        Self {
            rate: number("rate"),
            peak_factor: number("peak_factor"),
            first_peak: number("peak_at"),
            peak_duration: if has_peaks { number("peak_for") } else { 0.0 },
            period: (has_shape("bursty") && period > 0.0).then_some(period),
        }
    }

    fn requests_until(&self, time: f64) -> f64 {
        let elapsed = (time - self.first_peak).max(0.0);
        let whole_periods = self.period.map_or(0.0, |period| (elapsed / period).floor());
        let rest = elapsed - whole_periods * self.period.unwrap_or(0.0);
        let time_in_peaks = whole_periods * self.peak_duration + rest.min(self.peak_duration);
        self.rate * (time + (self.peak_factor - 1.0) * time_in_peaks)
    }
}

fn value(decls: &[ParamDecl], params: &Params, id: &str) -> ParamValue {
    decls.iter().find(|decl| decl.id == id).map_or(ParamValue::None, |decl| decl.value(params))
}

/// Returns a numeric parameter, or a duration in seconds.
fn number(decls: &[ParamDecl], params: &Params, id: &str) -> f64 {
    match value(decls, params, id) {
        ParamValue::Real(number) => number,
        ParamValue::Int(number) => number as f64,
        ParamValue::Duration(duration) => seconds(duration),
        _ => 0.0,
    }
}

fn seconds(duration: Duration) -> f64 {
    duration.nanos() as f64 / 1e9
}
