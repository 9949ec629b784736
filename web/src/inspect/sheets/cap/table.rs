//! The table of the CAP sheet, with one column per run.
//!
//! Its rows form up to three groups: the selected partition, the period with faults as a whole, and the run
//! without faults.

use netsplit_lab::batch::cap::{Impact, ViolationRate};
use netsplit_lab::check::client_impact::format_wait;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::{GivenUp, Measurement, PartitionCost};

use super::{partition_costs, server_list, time_range_label, whole_milliseconds};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::run_marker_icon;

/// Renders the table for the partition with index `partition`.
pub(super) fn measurement_table(runs: &[Measurement], partition: usize) -> El {
    let costs = partition_costs(runs, partition);
    let faults_end = runs.iter().find_map(|run| Some(run.impact.as_ref()?.until));
    let faults_title =
        faults_end.map(|time| translate("cap-with-faults", &[("time", whole_milliseconds(time))]));

    // The title of the first group shares the header row with the names of the runs.
    let first_title = match costs.first() {
        Some(cost) => translate("cap-partition", &[("time", time_range_label(cost))]),
        None => faults_title.clone().unwrap_or_else(|| translate("cap-calm", &[])),
    };
    let column_header = |(index, run): (usize, &Measurement)| {
        let name = el("span").class("keyed").child(run_marker_icon(index)).child(&run.title);
        el("th").attr("scope", "col").attr("title", &run.promise).child(name)
    };
    let header = el("tr")
        .class("group")
        .child(el("th").child(first_title))
        .children(runs.iter().enumerate().map(column_header));

    let group_header = |title: String| {
        el("tr").class("group").child(el("th").attr("colspan", runs.len() as u64 + 1).child(title))
    };
    let mut rows = partition_rows(&costs);
    if let Some(title) = faults_title {
        rows = rows
            .child((!costs.is_empty()).then(|| group_header(title)))
            .child(fault_impact_rows(runs))
            .child(group_header(translate("cap-calm", &[])));
    }
    rows = rows.child(fault_free_rows(runs));
    el("table").class("cmp").child(el("thead").child(header)).child(el("tbody").child(rows))
}

/// Renders the rows about one partition. `costs` has an entry per run.
fn partition_rows(costs: &[&PartitionCost]) -> El {
    let Some(first_cost) = costs.first() else { return fragment() };
    let row = |label: &str, cell: &dyn Fn(&PartitionCost) -> El| {
        labeled_row(label).children(costs.iter().map(|cost| cell(cost)))
    };

    let mut rows = fragment();
    // One row for each of the two largest sides. `asked` is the number of requests on a side.
    for (index, side) in first_cost.sides.iter().take(2).enumerate() {
        let label = match first_cost.sides.len() {
            1 => raw_message("cap-answered").to_owned(),
            _ => translate("cap-answered-at", &[("nodes", server_list(&side.servers))]),
        };
        let answered_requests =
            |cost: &PartitionCost| match cost.sides.get(index).filter(|side| side.sent > 0) {
                Some(side) => availability_cell(side.succeeded, side.sent),
                None => note_cell("cap-unasked"),
            };
        rows = rows.child(row(&label, &answered_requests));
    }

    let responsive_servers = |cost: &PartitionCost| {
        let probed_servers = cost.live;
        let unresponsive_servers = cost.unavailable_servers.len() as u64;
        availability_cell(probed_servers - unresponsive_servers, probed_servers)
    };
    let violations = |cost: &PartitionCost| violations_cell(cost.violations, cost.operations);
    // `differing` counts the keys on which replicas disagreed when the partition healed. It is `None` if the
    // system does not expose its replicas.
    let diverged_keys = |cost: &PartitionCost| match cost.differing {
        Some(count) => el("td").child((count > 0).then(error_icon)).child(format::count(count)),
        None => note_cell("cap-untold"),
    };
    let convergence_time = |cost: &PartitionCost| match (cost.differing, cost.converged) {
        (_, Some(time)) => el("td").child(whole_milliseconds(time)),
        (Some(_), None) => {
            el("td").child(error_icon()).child(el("small").child(raw_message("lesson-not-yet")))
        }
        (None, None) => note_cell("cap-untold"),
    };
    let given_up = |cost: &PartitionCost| el("td").child(given_up_label(cost.given_up));
    rows.child(row(raw_message("cap-live"), &responsive_servers))
        .child(row(raw_message("cap-odd"), &violations))
        .child(row(raw_message("cap-differ"), &diverged_keys))
        .child(row(raw_message("cap-agree"), &convergence_time))
        .child(row(raw_message("cap-given"), &given_up).class("sum"))
}

/// Renders the rows about the combined effect of all faults.
fn fault_impact_rows(runs: &[Measurement]) -> El {
    let impact = |run: &Measurement| run.impact.clone().unwrap_or_default();
    let outage = |run: &Measurement| match impact(run).outage {
        Some(outage) => el("td").child(warning_icon()).child(format_wait(outage)),
        None => note_cell("cap-no-time"),
    };
    let answered_requests = |run: &Measurement| {
        let Impact { sent: requests, succeeded, .. } = impact(run);
        availability_cell(succeeded, requests)
    };
    fragment().child(run_row(raw_message("cap-outage"), runs, &outage)).child(run_row(
        raw_message("cap-answered"),
        runs,
        &answered_requests,
    ))
}

/// Renders the rows about latency and consistency when nothing fails, from [`Measurement::without_faults`].
fn fault_free_rows(runs: &[Measurement]) -> El {
    // Latencies are rounded down to 0.01 ms.
    let latency_cell = |latency: Option<u64>| match latency {
        Some(ns) => el("td").child(format::duration(ns / 10_000 * 10_000)),
        None => note_cell("cap-no-time"),
    };
    let violations = |run: &Measurement| {
        let ViolationRate { violations, operations } = run.without_faults.violations;
        violations_cell(violations, operations)
    };
    fragment()
        .child(run_row(raw_message("cap-read"), runs, &|run| latency_cell(run.without_faults.read)))
        .child(run_row(raw_message("cap-write"), runs, &|run| latency_cell(run.without_faults.write)))
        .child(run_row(raw_message("cap-odd"), runs, &violations))
}

fn labeled_row(label: &str) -> El {
    el("tr").child(el("th").attr("scope", "row").child(label.to_owned()))
}

/// Renders a row with one cell per run.
fn run_row(label: &str, runs: &[Measurement], cell: &dyn Fn(&Measurement) -> El) -> El {
    labeled_row(label).children(runs.iter().map(cell))
}

/// Renders "697 of 720", with a warning unless the two numbers are equal.
fn availability_cell(answered: u64, total: u64) -> El {
    ratio_cell((answered < total).then(warning_icon), answered, total)
}

/// Renders "3 of 720", marked as an error if there is any violation.
fn violations_cell(violations: u64, operations: u64) -> El {
    ratio_cell((violations > 0).then(error_icon), violations, operations)
}

fn ratio_cell(icon: Option<El>, count: u64, total: u64) -> El {
    let total = el("small").child(" ").child(translate("cap-of", &[("all", total.to_string())]));
    el("td").child(icon).child(format::count(count)).child(total)
}

/// Renders a cell that explains why it has no value.
fn note_cell(message_id: &'static str) -> El {
    el("td").child(el("small").child(raw_message(message_id)))
}

fn warning_icon() -> El {
    icon("i-warn", "i16 c-warn")
}

fn error_icon() -> El {
    icon("i-bad", "i16 c-bad")
}

fn given_up_label(given_up: GivenUp) -> &'static str {
    raw_message(match given_up {
        GivenUp::Neither => "cap-gave-neither",
        GivenUp::Consistency => "cap-gave-consistency",
        GivenUp::Availability => "cap-gave-availability",
        GivenUp::Both => "cap-gave-both",
    })
}
