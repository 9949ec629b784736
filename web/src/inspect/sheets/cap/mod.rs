//! The CAP sheet, which shows what a partition cost in availability and consistency.
//!
//! It compares up to three runs of the scenario: the current settings, a stronger setting and a weaker one.
//! The main view has a `table` of measurements, a `quadrants` chart and a summary in sentences. The side panel
//! corrects common misconceptions about the CAP theorem.
//!
//! Each run is a [`Measurement`], whose `cuts` field has the cost of each partition in time order.

mod quadrants;
mod table;

use netsplit_lab::batch::cap::RequestTotals;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::{GivenUp, Measurement, PartitionCost};
use yew::prelude::*;

use self::quadrants::quadrant_chart;
use self::table::measurement_table;
use super::model::{SheetData, SheetMsg};
use super::view::{sheet_toolbar, side_header};
use crate::session::intent::Intent;
use crate::session::intent::overlay::Sheet;
use crate::session::intent::ui::UiMsg;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The toolbar offers at most this many partitions to choose from.
const MAX_PARTITION_CHIPS: usize = 6;

/// Renders the part of the sheet that replaces the stage, for the partition with index `partition`.
pub fn main_view(sheets: &SheetData, dispatch: &Callback<Intent>, partition: usize) -> El {
    let runs = &sheets.cap_results;
    let partition = clamp_partition(runs, partition);
    let partitions = runs.first().map_or(&[][..], |run| &run.partitions);
    let chip = |(index, cost): (usize, &PartitionCost)| {
        el("button")
            .class("chip")
            .attr("aria-pressed", index == partition)
            .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Cap(index))))
            .child(time_range_label(cost))
    };
    let chips = partitions.iter().take(MAX_PARTITION_CHIPS).enumerate().map(chip);
    let toolbar = sheet_toolbar(dispatch)
        .child(el("h2").child(raw_message("cap-title")))
        .child((partitions.len() > 1).then(|| el("span").class("picks").children(chips)))
        .child(el("span").class("grow"))
        .child(el("span").class("opt").child(raw_message("label-same")));

    let progress = |class: &'static str| {
        let share = format::percent(sheets.cap_permille as f64 / 1000.0);
        el("p").class(class).attr("role", "status").child(translate("cap-running", &[("share", share)]))
    };
    let body = if runs.is_empty() {
        progress("empty")
    } else {
        let is_running = sheets.cap_permille < 1000;
        fragment().child(measurement_table(runs, partition)).child(is_running.then(|| progress("muted wait")))
    };
    let sheet = el("div")
        .class("ops cap")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", raw_message("cap-title"));
    fragment().child(toolbar).child(sheet.child(body).child(conclusion(runs, partition)))
}

/// Renders the side panel: common claims about CAP, each with its correction.
pub fn side_view(run: &Run, sheets: &SheetData, dispatch: &Callback<Intent>, partition: usize) -> El {
    // The last claim depends on the system's pattern, which is its family in the catalog.
    let claim_for_pattern = match run.scenario.system.pattern.as_str() {
        "replication" => "copies",
        "leader_election" => "agree",
        "eventual_consistency" => "converge",
        _ => "more",
    };
    // Each claim has two messages: `cap-…-said` is the misconception, and `cap-…-true` corrects it.
    let card = |claim: &str| {
        let message = |suffix: &str| translate(&format!("cap-{claim}-{suffix}"), &[]);
        el("section").child(el("h3").child(quoted(message("said")))).child(el("p").child(message("true")))
    };
    // "Pick two out of three", "CAP says it all", and one claim about each letter.
    let cards = ["two", "calm", "c", "a", "p", claim_for_pattern].into_iter().map(card);
    let panel = el("div")
        .class("panel said")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("cap-said"));

    let summary = summarize(&sheets.cap_results, clamp_partition(&sheets.cap_results, partition));
    let copy_button = el("button")
        .class("btn line")
        .emit_on_click(dispatch, UiMsg::CopyText(summary.clone()))
        .bool_attr("disabled", summary.is_empty());
    let first_witness = run.panels.violations.first().map(|_| Sheet::Witness(0));
    let witness_button = el("button")
        .class("btn solid")
        .bool_attr("disabled", first_witness.is_none())
        .emit_on_click(dispatch, SheetMsg::Open(first_witness));
    let footer = el("div")
        .class("foot")
        .child(copy_button.child(icon("i-copy", "i16")).child(raw_message("button-copy")))
        .child(witness_button.child(raw_message("cap-violation")));
    fragment()
        .child(side_header(dispatch, raw_message("cap-said-title")))
        .child(panel.children(cards))
        .child(footer)
}

/// Falls back to the last partition if an edit has removed the selected one.
fn clamp_partition(runs: &[Measurement], partition: usize) -> usize {
    partition.min(runs.first().map_or(0, |run| run.partitions.len().saturating_sub(1)))
}

/// Collects the cost of one partition from each run that has measured it.
fn partition_costs(runs: &[Measurement], partition: usize) -> Vec<&PartitionCost> {
    runs.iter().filter_map(|run| run.partitions.get(partition)).collect()
}

/// Renders the quadrant chart next to the summary, or nothing if there is no partition.
fn conclusion(runs: &[Measurement], partition: usize) -> Option<El> {
    let costs = partition_costs(runs, partition);
    let title = translate("cap-where", &[("time", whole_milliseconds(costs.first()?.from))]);
    let chart = el("div").child(el("h3").child(title)).child(quadrant_chart(runs, &costs));
    let summary = el("div")
        .class("say")
        .child(el("h3").child(raw_message("cap-sentence")))
        .child(el("p").child(summarize(runs, partition)));
    Some(el("div").class("landed").child(chart).child(summary))
}

/// Describes what each run gave up during a partition.
fn summarize(runs: &[Measurement], partition: usize) -> String {
    let sentences = runs.iter().filter_map(|run| {
        let cost = run.partitions.get(partition)?;
        let RequestTotals { sent: requests, succeeded: answered } = cost.request_counts();
        // `lost` counts unanswered requests, `odd` counts violations, and `silent` lists the servers that
        // failed a probe.
        let args = [
            ("run", quoted(run.title.clone())),
            ("lost", format::count(requests - answered)),
            ("asked", format::count(requests)),
            ("silent", server_list(&cost.unavailable_servers)),
            ("odd", format::count(cost.violations)),
            ("all", format::count(cost.operations)),
        ];
        let message_id = match cost.given_up {
            GivenUp::Neither => "cap-neither",
            GivenUp::Consistency => "cap-consistency",
            GivenUp::Availability => "cap-availability",
            GivenUp::Both => "cap-both",
        };
        let mut sentence = translate(message_id, &args);
        if requests > answered {
            // If the system stayed available, the unanswered requests are those that reached no node.
            let reason_id = if stayed_available(cost) { "cap-unreached" } else { "cap-unanswered" };
            sentence = sentence + " " + &translate(reason_id, &args);
        }
        Some(sentence)
    });
    sentences.collect::<Vec<String>>().join(" ")
}

fn stayed_available(cost: &PartitionCost) -> bool {
    matches!(cost.given_up, GivenUp::Neither | GivenUp::Consistency)
}

fn stayed_consistent(cost: &PartitionCost) -> bool {
    matches!(cost.given_up, GivenUp::Neither | GivenUp::Availability)
}

/// Lists up to four servers by name. A longer list becomes a count.
fn server_list(servers: &[String]) -> String {
    if servers.len() > 4 { translate_count("count-servers", servers.len() as u64) } else { servers.join(" ") }
}

/// Wraps `text` in the current language's quotation marks.
fn quoted(text: String) -> String {
    translate("cap-quoted", &[("what", text)])
}

/// Formats the start and end of a partition.
fn time_range_label(cost: &PartitionCost) -> String {
    translate("label-range", &[("from", whole_milliseconds(cost.from)), ("to", whole_milliseconds(cost.to))])
}

/// Formats a duration, rounded down to a millisecond.
fn whole_milliseconds(ns: u64) -> String {
    format::duration(ns / 1_000_000 * 1_000_000)
}
