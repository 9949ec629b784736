//! What the clients of a run lived through.

use netsplit_checker::{Call, Cause, Event, Outcome};
use netsplit_sim::small;
use serde::Serialize;

use crate::check::liveness;
use crate::check::models::ModelChecker;
use crate::i18n::numbers::format_decimal;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;

/// Who waits for less than so many usual waits is not said to wait …
const USUAL: u64 = 4;
/// … nor who waits for less than this (ns).
const SHORT: u64 = 50_000_000;
/// So many requests in a row that are kept waiting show an outage, whoever asks them.
const MANY: usize = 8;
/// So many requests are shown.
const SHOWN: usize = 160;

/// A request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct RequestWait {
    /// When it was asked (ns).
    pub at: u64,
    /// How long it waited for its end (ns).
    pub lasted: u64,
    /// It got an answer.
    pub answered: bool,
}

/// What clients lived through from an instant to another.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClientImpact {
    /// In a sentence or two.
    pub sentence: String,
    /// From (ns).
    pub from: u64,
    /// To (ns).
    pub to: u64,
    /// Requests of the whole run, without those of the warm-up and those that had hardly begun at the end.
    pub asked: u64,
    /// Those of them that were answered.
    pub answered: u64,
    /// The longest wait (ns).
    pub longest: u64,
    /// Acknowledged writes.
    pub acknowledged: u64,
    /// Those of them that were lost; nothing where nobody can tell.
    pub lost: Option<u64>,
    /// The longest time in which somebody waited, for longer than usual, and nobody was served: from, to (ns).
    pub outage: Option<(u64, u64)>,
    /// Whether it ended because a request was answered, and not because the run or its requests ended.
    pub recovered: bool,
    /// Requests that waited in it.
    pub waited: u64,
    /// Those of them that got no answer.
    pub refused: u64,
    /// Requests around it, or of the whole time, in the order in which they were asked: where there are too many, those that
    /// waited longest.
    pub waits: Vec<RequestWait>,
}

/// A time for people who were waiting: "0.9 s", "40 ms", "12 s".
#[must_use]
pub fn format_wait(nanos: u64) -> String {
    match nanos {
        0..100_000_000 => format!("{} ms", format_decimal(nanos as f64 / 1e6, 0)),
        100_000_000..10_000_000_000 => format!("{} s", format_decimal(nanos as f64 / 1e9, 1)),
        _ => format!("{} s", format_decimal(nanos as f64 / 1e9, 0)),
    }
}

/// The requests of a run so far, in the order in which they were asked, the client of each, and how many writes were
/// acknowledged. A client that crashed waits for nothing.
fn requests(x: &Experiment, from: u64) -> (Vec<RequestWait>, Vec<usize>, u64) {
    let (records, end) = (x.instance().history().records(), x.now());
    let mut waits: Vec<Option<RequestWait>> = vec![None; records.len()];
    let mut acknowledged = 0;
    for (at, record) in records.iter().enumerate() {
        match &record.what {
            Event::Invoke(_) if record.time >= from && x.instance().history().is_load(record) => {
                waits[at] = Some(RequestWait { at: record.time, lasted: end - record.time, answered: false });
            }
            Event::Invoke(_) => {}
            Event::Complete { invoke, outcome } => {
                let Some(wait) = &mut waits[*invoke] else { continue };
                (wait.lasted, wait.answered) = (record.time - wait.at, matches!(outcome, Outcome::Ok(_)));
                match outcome {
                    Outcome::Fail(Cause::ClientCrash) | Outcome::Unknown(Cause::ClientCrash) => {
                        waits[*invoke] = None;
                    }
                    Outcome::Ok(said) => {
                        let written = match x.instance().history().call(record) {
                            Some(Call::Write { .. }) => true,
                            Some(Call::Cas { .. }) => *said != Some(0),
                            _ => false,
                        };
                        acknowledged += u64::from(written);
                    }
                    _ => {}
                }
            }
        }
    }
    let asked = records.iter().zip(&waits).filter(|(_, wait)| wait.is_some());
    let clients =
        asked.map(|(record, _)| x.recorder.process_owners[record.process as usize] as usize).collect();
    (waits.into_iter().flatten().collect(), clients, acknowledged)
}

/// A wait that is longer than usual (ns): by the median of those that ended well.
fn long(waits: &[RequestWait]) -> u64 {
    let mut spans: Vec<u64> = waits.iter().filter(|wait| wait.answered).map(|wait| wait.lasted).collect();
    small::sort_by_key(&mut spans, |span| *span);
    spans.get(spans.len() / 2).map_or(SHORT, |usual| (usual * USUAL).max(SHORT))
}

/// When somebody had waited for longer than usual and nobody was served: from, to (ns).
pub(crate) fn outages(x: &Experiment, from: u64) -> Vec<(u64, u64)> {
    let (waits, clients, _) = requests(x, from);
    let long = long(&waits);
    let spells = waiting_periods(x).into_iter().map(|(begin, end)| (begin.max(from), end));
    let lull = lulls(&waits, &clients, long);
    spells.filter(|(begin, end)| *end > begin + long && !lull(*begin, *end)).collect()
}

/// Whether a request was answered at this instant (ns).
pub(crate) fn is_answered_at(x: &Experiment, time: u64) -> bool {
    let records = x.instance().history().records();
    let at_time = records[records.partition_point(|record| record.time < time)..].iter();
    at_time.take_while(|record| record.time == time).any(|record| record.ended() == Some(true))
}

/// Tells whether a time without answers (from, to) may be a mere pause of those who are served: few asked in it, and some
/// client that asked before and after it was not kept waiting (for more than `long` ns).
fn lulls(waits: &[RequestWait], clients: &[usize], long: u64) -> impl Fn(u64, u64) -> bool {
    // By client: its first request, and its last answer (ns).
    let mut active = vec![(u64::MAX, 0); clients.iter().max().map_or(0, |last| last + 1)];
    let (mut kept, mut longest) = (Vec::new(), 0);
    for (wait, client) in waits.iter().zip(clients) {
        let (first, last) = &mut active[*client];
        *first = wait.at.min(*first);
        if wait.answered {
            *last = (wait.at + wait.lasted).max(*last);
        }
        if !wait.answered || wait.lasted > long {
            kept.push((*wait, *client));
            longest = wait.lasted.max(longest);
        }
    }
    move |begin, end| {
        let before = |time: u64| kept.partition_point(|(wait, _)| wait.at < time);
        let mut spared: Vec<bool> =
            active.iter().map(|(first, last)| *first <= begin && *last >= end).collect();
        for (wait, client) in &kept[before(begin.saturating_sub(longest))..before(end)] {
            spared[*client] &= wait.at + wait.lasted < begin;
        }
        before(end) - before(begin) < MANY && spared.contains(&true)
    }
}

/// So many of them: of those that were asked at about the same time the one that waited longest.
fn shown(waits: Vec<RequestWait>, from: u64, to: u64) -> Vec<RequestWait> {
    let wide = (to - from) / SHOWN as u64 + 1;
    let mut shown: Vec<RequestWait> = Vec::new();
    for wait in waits.into_iter().filter(|wait| (from..=to).contains(&wait.at)) {
        match shown.last_mut().filter(|last| last.at / wide == wait.at / wide) {
            Some(last) if wait.lasted > last.lasted => *last = wait,
            Some(_) => {}
            None => shown.push(wait),
        }
    }
    shown
}

/// From an instant (ns) to the cursor.
pub(crate) fn client_impact(x: &Experiment, from: u64) -> ClientImpact {
    let (mut waits, ..) = requests(x, from);
    // The totals cover the whole run, so that they agree with the verdict and the report.
    let (_, _, acknowledged) = requests(x, 0);
    let (answered, failed, overdue) = x.operation_counts();
    let (long, to) = (long(&waits), x.now());
    waits.retain(|wait| wait.answered || wait.at + wait.lasted < to || wait.lasted > long);
    let mut outage: Option<(u64, u64)> = None;
    for (begin, end) in outages(x, from) {
        if outage.is_none_or(|(from, to)| end - begin > to - from) {
            outage = Some((begin, end));
        }
    }
    let within = |wait: &&RequestWait| {
        outage.is_some_and(|(begin, end)| wait.at <= end && wait.at + wait.lasted >= begin && wait.lasted > 0)
    };
    let lost = if acknowledged > 0 { lost_write_count(x) } else { None };
    let unanswered = failed + overdue;
    let recovered = outage.is_some_and(|(_, end)| is_answered_at(x, end));
    let mut said = vec![match outage {
        Some((begin, end)) if recovered => translate("ending-outage", &[("time", format_wait(end - begin))]),
        Some((begin, end)) => translate("ending-outage-open", &[("time", format_wait(end - begin))]),
        None => translate("ending-served", &[("count", unanswered.to_string())]),
    }];
    if lost.unwrap_or(0) == 0 && x.checks().violations().iter().any(|(_, time)| *time >= from) {
        said.push(translate("ending-contradicted", &[]));
    } else {
        said.extend(lost.map(|lost| translate("ending-lost", &[("count", lost.to_string())])));
    }
    let (first, last) = outage.map_or((from, to), |(begin, end)| {
        let beside = (end - begin) / 3;
        (begin.saturating_sub(beside).max(from), (end + beside).min(to))
    });
    ClientImpact {
        sentence: said.join(" "),
        from,
        to,
        asked: answered + unanswered,
        answered,
        longest: waits.iter().map(|wait| wait.lasted).max().unwrap_or(0),
        acknowledged,
        lost,
        outage,
        recovered,
        waited: waits.iter().filter(within).count() as u64,
        refused: waits.iter().filter(within).filter(|wait| !wait.answered).count() as u64,
        waits: shown(waits, first, last),
    }
}

/// The spells between answers in which somebody waited, up to the cursor: from, to (ns).
pub(crate) fn waiting_periods(x: &Experiment) -> Vec<(u64, u64)> {
    liveness::waiting_periods(x).0.into_iter().map(|spell| (spell.from, spell.to)).collect()
}

/// How many acknowledged writes were lost up to the cursor, in whatever way; nothing where nobody can tell.
pub(crate) fn lost_write_count(x: &Experiment) -> Option<u64> {
    ModelChecker::new(x).lost_write_count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_are_as_somebody_would_say_them() {
        let of = |ms: u64| format_wait(ms * 1_000_000);
        assert_eq!(
            [of(7), of(100), of(918), of(9_940), of(12_480)],
            ["7 ms", "0.1 s", "0.9 s", "9.9 s", "12 s"]
        );
    }

    #[test]
    fn of_many_requests_the_longest_are_shown() {
        let wait = |at: u64| RequestWait { at, lasted: at % 97, answered: true };
        let all = shown((0..10_000).map(wait).collect(), 0, 9_999);
        assert!(all.len() <= SHOWN + 1 && all.len() > SHOWN / 2, "{}", all.len());
        assert!(all.iter().map(|wait| wait.lasted).sum::<u64>() > 80 * all.len() as u64);
        assert_eq!(shown((0..9).map(wait).collect(), 0, 8_000_000_000).len(), 1);
    }
}
