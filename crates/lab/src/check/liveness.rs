//! Whether clients were answered. A run that ends cannot refute that an answer comes some day; what it can show is a spell in
//! which somebody waited and nobody was answered, for longer than a fault is felt after its end ([`recovery_time`]).

use netsplit_checker::{Event, Outcome};
use netsplit_sim::declare::{Aspect, Condition};

use crate::check::assumptions::{fault_breaks, has_failing_backend, is_network_too_slow};
use crate::check::grade::Grade;
use crate::check::promises::Evidence;
use crate::check::remedy::operator_waits;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::FaultBlock;
use crate::run::timeline::recovery::{MIN_RECOVERY_TIME, recovery_time};

/// Who asks nothing for so long waits for nothing (ns).
const IDLE: u64 = 1_000_000_000;

/// A spell in which somebody waited.
#[derive(Clone, Copy)]
pub(super) struct WaitingPeriod {
    pub from: u64,
    pub to: u64,
    /// The first that was asked for in it, and not before.
    asked: Option<usize>,
}

/// The spells between answers in which somebody waited, and how many answers there were.
pub(super) fn waiting_periods(x: &Experiment) -> (Vec<WaitingPeriod>, usize) {
    let (mut spells, mut answers) = (Vec::new(), 0);
    let (mut waiting, mut ended) = (0_usize, 0);
    let mut open: Option<WaitingPeriod> = None;
    for (index, record) in x.instance().history().prefix(x.events()).iter().enumerate() {
        if !x.instance().history().is_load(record) {
            continue;
        }
        let time = record.time;
        match &record.what {
            Event::Invoke(_) => {
                if waiting == 0 && time.saturating_sub(ended) > IDLE {
                    // They had given up; the spell has ended with that.
                    spells.extend(open.take().map(|spell| WaitingPeriod { to: ended, ..spell }));
                }
                let spell = open.get_or_insert(WaitingPeriod { from: time, to: time, asked: None });
                spell.asked.get_or_insert(index);
                waiting += 1;
            }
            Event::Complete { outcome, .. } => {
                (waiting, ended) = (waiting.saturating_sub(1), time);
                if matches!(outcome, Outcome::Ok(_)) {
                    answers += 1;
                    spells.extend(open.take().map(|spell| WaitingPeriod { to: time, ..spell }));
                    open = (waiting > 0).then_some(WaitingPeriod { from: time, to: time, asked: None });
                }
            }
        }
    }
    let to = if waiting > 0 { x.now() } else { ended };
    spells.extend(open.map(|spell| WaitingPeriod { to, ..spell }));
    (spells, answers)
}

/// The longest part of a spell without a fault in force; `faults` are in the order in which they begin.
fn calm(spell: WaitingPeriod, faults: &[(u64, u64)]) -> u64 {
    let (mut longest, mut from) = (0, spell.from);
    for (begin, end) in faults.iter().filter(|(begin, end)| *begin < spell.to && *end > spell.from) {
        longest = longest.max(begin.saturating_sub(from));
        from = from.max(*end);
    }
    longest.max(spell.to.saturating_sub(from))
}

/// The periods up to the cursor in which only clients were running (ns). No system can answer then.
fn total_outages(x: &Experiment) -> Vec<(u64, u64)> {
    let meta = &x.simulation.core().meta;
    let is_server = |node: u32| {
        x.instance()
            .algorithm()
            .roles
            .get(usize::from(meta[node as usize].role))
            .is_none_or(|role| !role.client)
    };
    let (mut outages, mut running, mut since) = (Vec::new(), 0_usize, None);
    for turn in x.recorder.lifecycle.iter().filter(|turn| turn.event <= x.events() && is_server(turn.node)) {
        if turn.crash_lost_writes.is_some() {
            running = running.saturating_sub(1);
            since = (running == 0).then_some(turn.time);
        } else {
            running += 1;
            outages.extend(since.take().map(|since| (since, turn.time)));
        }
    }
    outages.extend(since.map(|since| (since, x.now())));
    outages
}

/// What the run says about the promise to answer under these conditions; nothing where nobody was answered, and nobody waited for long.
pub(super) fn liveness_evidence(x: &Experiment, assuming: &[Condition]) -> Option<Evidence> {
    let (spells, answers) = waiting_periods(x);
    let recent = recovery_time(x, assuming);
    let all = x.faults();
    let excuses = all.iter().filter(|fault| fault_breaks(x, fault, assuming));
    let mut faults: Vec<(u64, u64)> = excuses.map(|fault| (fault.from, fault.to)).collect();
    // No system promises to answer while it waits for an operator.
    faults.extend(operator_waits(x).into_iter().map(|wait| (wait.start, wait.end)));
    faults.extend(total_outages(x));
    netsplit_sim::small::sort_by_key(&mut faults, |fault| fault.0);
    let long = |spell: &&WaitingPeriod| spell.to - spell.from > MIN_RECOVERY_TIME;
    // Where no fault is to blame, no long timeout is an excuse either.
    let felt = |spell: &WaitingPeriod| {
        faults.iter().any(|(from, to)| *from < spell.to && spell.from < to.saturating_add(recent))
    };
    let enough = |spell: &WaitingPeriod| if felt(spell) { recent } else { MIN_RECOVERY_TIME };
    let all: Vec<WaitingPeriod> = spells.iter().filter(long).copied().collect();
    let bare: Vec<WaitingPeriod> =
        all.iter().filter(|spell| calm(**spell, &faults) > enough(spell)).copied().collect();
    // No system promises to answer under settings that it warns about.
    let misconfigured = !bare.is_empty() && !x.diagnostics().setting_warnings().is_empty();
    let (shown, id) = match (bare.is_empty(), misconfigured) {
        (true, _) => (&all, "judged-live-excused"),
        (false, true) => (&bare, "judged-live-misconfigured"),
        (false, false) => (&bare, "judged-live"),
    };
    let Some(first) = shown.first() else {
        let longest = spells.iter().map(|spell| calm(*spell, &faults)).max().unwrap_or(0);
        let args = [("count", answers.to_string()), ("longest", format_duration(longest))];
        return (answers > 0)
            .then(|| Evidence { sentence: translate("judged-live-kept", &args), ..Evidence::default() });
    };
    let number = shown.len() as u64;
    let args = [("count", number.to_string()), ("time", format_time(first.from))];
    let records = x.instance().history().records();
    Some(Evidence {
        number,
        excused: bare.is_empty() || misconfigured,
        sentence: translate(id, &args),
        first: first.asked.map(|asked| (records[asked].event, records[asked].time)),
        operations: shown.iter().filter_map(|spell| spell.asked).collect(),
        ..Evidence::default()
    })
}

/// What became of the promise that requests are answered, where some were not; nothing where the algorithm says nothing
/// about it. What the conditions say of load is not looked at: a fault may have broken them, and without one they hold.
pub(crate) fn unanswered_grade(x: &Experiment) -> Option<Grade> {
    let promises = x.instance().promises();
    let promise = promises.iter().find(|promise| promise.aspect == Aspect::Liveness)?;
    let recent = recovery_time(x, promise.assuming);
    let recently = |fault: &FaultBlock| {
        let felt = fault.from <= x.now() && x.now() <= fault.to.saturating_add(recent);
        felt && fault_breaks(x, fault, promise.assuming)
    };
    let down = || x.simulation.core().nodes.iter().any(|node| !node.up && !node.absent);
    Some(match promise.promised {
        false => Grade::NeverPromised,
        true if x.faults().iter().any(recently) || down() || is_network_too_slow(x, promise) => {
            Grade::AssumptionBroken
        }
        true if has_failing_backend(x, promise) => Grade::AssumptionBroken,
        true if operator_waits(x).last().is_some_and(|wait| x.now() <= wait.end.saturating_add(recent)) => {
            Grade::AssumptionBroken
        }
        true if !x.diagnostics().setting_warnings().is_empty() => Grade::AssumptionBroken,
        // Whoever has just been started has to find together first.
        true if x.now() < recent => Grade::Undecided,
        true => Grade::Broken,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_calm_of_a_spell_is_between_the_faults() {
        let spell = |from: u64, to: u64| WaitingPeriod { from, to, asked: None };
        assert_eq!(calm(spell(5, 25), &[]), 20);
        assert_eq!(calm(spell(5, 25), &[(0, 10)]), 15);
        assert_eq!(calm(spell(5, 25), &[(0, 8), (9, 12), (10, 11), (20, 99)]), 8);
        assert_eq!(calm(spell(5, 25), &[(0, 30)]), 0);
        assert_eq!(calm(spell(5, 25), &[(0, 5), (25, 30)]), 20);
        assert_eq!(calm(spell(5, 25), &[(6, 22), (7, 9)]), 3);
    }
}
