//! Whether clients were answered. A run that ends cannot refute that an answer comes some day; what it can show is a spell in
//! which somebody waited and nobody was answered, for longer than a fault is felt after its end ([`verdict::recent`]).

use netsplit_checker::{Event, Outcome};
use netsplit_sim::declare::Condition;

use super::Found;
use crate::experiment::Experiment;
use crate::operator;
use crate::text::{self, say};
use crate::verdict;

/// Who asks nothing for so long waits for nothing (ns).
const IDLE: u64 = 1_000_000_000;

/// A spell in which somebody waited.
#[derive(Clone, Copy)]
pub(super) struct Spell {
    pub from: u64,
    pub to: u64,
    /// The first that was asked for in it, and not before.
    asked: Option<usize>,
}

/// The spells between answers in which somebody waited, and how many answers there were.
pub(super) fn spells(x: &Experiment) -> (Vec<Spell>, usize) {
    let (mut spells, mut answers) = (Vec::new(), 0);
    let (mut waiting, mut ended) = (0_usize, 0);
    let mut open: Option<Spell> = None;
    for (index, record) in x.history().prefix(x.events()).iter().enumerate() {
        if !x.history().is_load(record) {
            continue;
        }
        let time = record.time;
        match &record.what {
            Event::Invoke(_) => {
                if waiting == 0 && time.saturating_sub(ended) > IDLE {
                    // They had given up; the spell has ended with that.
                    spells.extend(open.take().map(|spell| Spell { to: ended, ..spell }));
                }
                let spell = open.get_or_insert(Spell { from: time, to: time, asked: None });
                spell.asked.get_or_insert(index);
                waiting += 1;
            }
            Event::Complete { outcome, .. } => {
                (waiting, ended) = (waiting.saturating_sub(1), time);
                if matches!(outcome, Outcome::Ok(_)) {
                    answers += 1;
                    spells.extend(open.take().map(|spell| Spell { to: time, ..spell }));
                    open = (waiting > 0).then_some(Spell { from: time, to: time, asked: None });
                }
            }
        }
    }
    let to = if waiting > 0 { x.now() } else { ended };
    spells.extend(open.map(|spell| Spell { to, ..spell }));
    (spells, answers)
}

/// The longest part of a spell without a fault in force; `faults` are in the order in which they begin.
fn calm(spell: Spell, faults: &[(u64, u64)]) -> u64 {
    let (mut longest, mut from) = (0, spell.from);
    for (begin, end) in faults.iter().filter(|(begin, end)| *begin < spell.to && *end > spell.from) {
        longest = longest.max(begin.saturating_sub(from));
        from = from.max(*end);
    }
    longest.max(spell.to.saturating_sub(from))
}

/// The periods up to the cursor in which only clients were running (ns). No system can answer then.
fn total_outages(x: &Experiment) -> Vec<(u64, u64)> {
    let meta = &x.world.core().meta;
    let is_server = |node: u32| {
        x.algorithm.roles.get(usize::from(meta[node as usize].role)).is_none_or(|role| !role.client)
    };
    let (mut outages, mut running, mut since) = (Vec::new(), 0_usize, None);
    for turn in x.recorder.lives.iter().filter(|turn| turn.event <= x.events() && is_server(turn.node)) {
        if turn.died.is_some() {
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
pub(super) fn answered(x: &Experiment, assuming: &[Condition]) -> Option<Found> {
    let (spells, answers) = spells(x);
    let recent = verdict::recent(x, assuming);
    let all = x.faults();
    let excuses = all.iter().filter(|fault| verdict::broken_by(x, fault, assuming));
    let mut faults: Vec<(u64, u64)> = excuses.map(|fault| (fault.from, fault.to)).collect();
    // No system promises to answer while it waits for an operator.
    faults.extend(operator::waits(x).into_iter().map(|wait| (wait.start, wait.end)));
    faults.extend(total_outages(x));
    netsplit_sim::small::sort_by_key(&mut faults, |fault| fault.0);
    let long = |spell: &&Spell| spell.to - spell.from > verdict::RECENT;
    // Where no fault is to blame, no long timeout is an excuse either.
    let felt = |spell: &Spell| {
        faults.iter().any(|(from, to)| *from < spell.to && spell.from < to.saturating_add(recent))
    };
    let enough = |spell: &Spell| if felt(spell) { recent } else { verdict::RECENT };
    let all: Vec<Spell> = spells.iter().filter(long).copied().collect();
    let bare: Vec<Spell> =
        all.iter().filter(|spell| calm(**spell, &faults) > enough(spell)).copied().collect();
    // No system promises to answer under settings that it warns about.
    let misconfigured = !bare.is_empty() && !x.setting_warnings().is_empty();
    let (shown, id) = match (bare.is_empty(), misconfigured) {
        (true, _) => (&all, "judged-live-excused"),
        (false, true) => (&bare, "judged-live-misconfigured"),
        (false, false) => (&bare, "judged-live"),
    };
    let Some(first) = shown.first() else {
        let longest = spells.iter().map(|spell| calm(*spell, &faults)).max().unwrap_or(0);
        let args = [("count", answers.to_string()), ("longest", text::span(longest))];
        return (answers > 0).then(|| Found { sentence: say("judged-live-kept", &args), ..Found::default() });
    };
    let number = shown.len() as u64;
    let args = [("count", number.to_string()), ("time", text::instant(first.from))];
    let records = x.history().records();
    Some(Found {
        number,
        excused: bare.is_empty() || misconfigured,
        sentence: say(id, &args),
        first: first.asked.map(|asked| (records[asked].event, records[asked].time)),
        operations: shown.iter().filter_map(|spell| spell.asked).collect(),
        ..Found::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_calm_of_a_spell_is_between_the_faults() {
        let spell = |from: u64, to: u64| Spell { from, to, asked: None };
        assert_eq!(calm(spell(5, 25), &[]), 20);
        assert_eq!(calm(spell(5, 25), &[(0, 10)]), 15);
        assert_eq!(calm(spell(5, 25), &[(0, 8), (9, 12), (10, 11), (20, 99)]), 8);
        assert_eq!(calm(spell(5, 25), &[(0, 30)]), 0);
        assert_eq!(calm(spell(5, 25), &[(0, 5), (25, 30)]), 20);
        assert_eq!(calm(spell(5, 25), &[(6, 22), (7, 9)]), 3);
    }
}
