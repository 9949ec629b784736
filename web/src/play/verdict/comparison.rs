//! Says what sets two compared runs apart, or that nothing does.

use netsplit_lab::Grade;
use netsplit_lab::i18n::text::translate;

use crate::session::run::guarantees::{Guarantee, Guarantees, Status, Tone};

/// The names of the two runs, by run index.
pub const RUN_LETTERS: [&str; 2] = ["A", "B"];

/// Sums up both runs. The text has the most important finding, and the detail has the next one.
///
/// Violations come first, then failing `requests`, and then the guarantees that only one run makes. If a run has
/// `missed_faults`, the detail says so, and no finding is called exclusive to one run.
pub fn comparison_status(
    runs: &[Guarantees; 2],
    requests: [Status; 2],
    missed_faults: &[Option<String>; 2],
) -> Status {
    let missed_fault = missed_faults.iter().flatten().next();
    let exclusive_id = if missed_fault.is_some() { "versus-run" } else { "versus-only" };
    let mut findings = violation_findings(runs, exclusive_id);
    let mut requests = request_findings(requests, exclusive_id);
    if let ([_], [first, _]) = (&findings[..], &mut requests[..]) {
        // Only one more sentence fits, and it must not single out run A.
        first.text = translate("versus-requests", &[]);
    }
    findings.extend(requests);
    let mut findings = findings.into_iter();
    let mut status = findings.next().unwrap_or_else(|| {
        let is_decided = runs.iter().all(|run| run.status(false).tone == Tone::Ok);
        Status::new(
            if is_decided { Grade::Kept } else { Grade::Undecided },
            translate("versus-no-violation", &[]),
        )
    });
    if let Some(missed_fault) = missed_fault {
        status.detail.clone_from(missed_fault);
    } else if let Some(next) = findings.next() {
        status.detail = next.text;
    } else if status.detail.is_empty() {
        let extra_guarantee = |index: usize| {
            let guarantee = runs[index].promised_beyond(&runs[1 - index]).next()?;
            Some(about_run("versus-guarantee", index, &guarantee.statement))
        };
        status.detail = match [0, 1].map(extra_guarantee) {
            [Some(_), Some(_)] => translate("versus-trade-off", &[]),
            [a, b] => a.or(b).unwrap_or_default(),
        };
    }
    status
}

/// Describes the main violation of each run, the more serious one first.
fn violation_findings(runs: &[Guarantees; 2], exclusive_id: &str) -> Vec<Status> {
    let describe = |(index, violation): (usize, &Guarantee)| {
        let id = if runs[1 - index].has_kept(&violation.id) { exclusive_id } else { "versus-run" };
        Status { text: about_run(id, index, &violation.violation), ..violation.status() }
    };
    let mut main: Vec<_> = (0..2).filter_map(|index| Some((index, runs[index].main_violation()?))).collect();
    if matches!(main[..], [(_, a), (_, b)] if a.rank < b.rank) {
        main.reverse();
    }
    match main[..] {
        [(_, first), (_, second)] if first.violation == second.violation => {
            let text = translate("versus-both", &[("what", first.violation.clone())]);
            let shared =
                Status { detail: translate("versus-no-remedy", &[]), ..Status::new(first.grade, text) };
            let exclusive = (0..2).find_map(|index| {
                let is_exclusive = |it: &&Guarantee| it.is_violated() && runs[1 - index].has_kept(&it.id);
                Some((index, runs[index].list.iter().find(is_exclusive)?))
            });
            [Some(shared), exclusive.map(describe)].into_iter().flatten().collect()
        }
        _ => main.into_iter().map(describe).collect(),
    }
}

/// Describes the runs whose requests are failing or overdue.
fn request_findings(requests: [Status; 2], exclusive_id: &str) -> Vec<Status> {
    let is_failing = |status: &Status| status.tone == Tone::Warn;
    let finding = |id, index, status: Status| Status {
        text: about_run(id, index, &status.text),
        detail: String::new(),
        ..status
    };
    let [a, b] = requests;
    match (is_failing(&a), is_failing(&b)) {
        (_, true) if a.text == b.text => vec![finding("versus-both", 1, b)],
        (true, true) => vec![finding("versus-run", 0, a), finding("versus-run", 1, b)],
        (true, false) if a.text != b.text => vec![finding(exclusive_id, 0, a)],
        (false, true) => vec![finding(exclusive_id, 1, b)],
        _ => Vec::new(),
    }
}

fn about_run(message_id: &str, index: usize, what: &str) -> String {
    translate(message_id, &[("run", RUN_LETTERS[index].to_owned()), ("what", what.to_owned())])
}
