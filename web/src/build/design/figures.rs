//! The goodput, latency and errors of all users together, for the status line.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::experiment::statistics::{OperationCounts, overall_latency};

use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};

/// Like the rest of the status line, the figures cover the last second, or the whole run once it has ended.
pub(super) fn figures(experiment: &Experiment) -> El {
    let (span, goodput, p99, ok, failed) = if experiment.finished() {
        let OperationCounts { ok, failed, .. } = experiment.operation_counts();
        let seconds =
            experiment.now().saturating_sub(experiment.document().workload.warm_up.0).max(1) as f64 / 1e9;
        ("run", ok as f64 / seconds, overall_latency(experiment).map(|latency| latency.p99), ok, failed)
    } else {
        let second = experiment.last_second();
        ("second", second.rate(second.ok), second.p99, second.ok, second.unsuccessful())
    };
    let p99 = p99.map(|millis| format::duration(format::two_digits((millis * 1e6).round() as u64)));
    let errors =
        (ok + failed > 0).then(|| format::success_and_error_percent(failed as f64 / (ok + failed) as f64));
    let figure = |label: &'static str, value: Option<String>| {
        let value = el("b").child(value.unwrap_or_else(|| "–".to_owned()));
        el("div").class("counter").child(el("span").child(label)).child(value)
    };
    el("div")
        .class("counters")
        .attr("title", translate("build-figures-span", &[("span", span.to_owned())]))
        .child(figure(
            raw_message("build-figure-goodput"),
            Some(format!("{}/s", format::count(goodput.round() as u64))),
        ))
        .child(figure(
            if experiment.finished() { raw_message("build-figure-overall-p99") } else { "p99" },
            p99,
        ))
        .child(figure(raw_message("build-figure-errors"), errors.map(|[_, errors]| errors)))
}
