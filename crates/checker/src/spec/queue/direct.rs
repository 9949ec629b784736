//! Queues whose elements are all different, without a search: the ways in which such a history goes wrong are known
//! (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", 2013).
//!
//! Each element has a passage: a time in which it went in and one in which it came out.
//!
//! - What came out went in before, and came out once.
//! - Where a queue was found empty, there is a moment at which nothing was certainly in it.
//! - The order in which elements certainly went in, that in which they certainly came out, and that of each drain contradict
//!   each other nowhere.
//!
//! Dequeues that were not answered may have taken what is missing. Whatever has to be gone by some moment must find one that
//! had begun by then; they are counted.

use super::super::{Direct, Known, OPEN, Reason};
use super::{Action, equal};

/// Operations that are worth a look where there are many.
const SOME: usize = 8;

/// An element's way through the queue.
#[derive(Clone, Copy, Debug)]
struct Passage {
    /// When it went in: after this, and before that.
    in_from: u32,
    in_to: u32,
    /// When it came out; [`OPEN`] if it did not.
    out_from: u32,
    out_to: u32,
    put: usize,
    took: Option<usize>,
    /// The one that the same drain took before it.
    after: Option<usize>,
}

impl Passage {
    fn calls(&self) -> impl Iterator<Item = usize> {
        core::iter::once(self.put).chain(self.took)
    }
}

/// Somebody found the queue empty in this time.
struct Look {
    from: u32,
    to: u32,
    call: usize,
}

/// Whether an order explains these.
pub(super) fn check(ordered: bool, calls: &[Known<Action>]) -> Direct {
    let (mut passages, mut repeated) = (Vec::new(), false);
    if let Err(wrong) = pair(calls, &mut passages, &mut repeated) {
        return wrong;
    }
    let looks = drains(calls, &mut passages);
    let wrong = match moments(calls, &passages, &looks) {
        Err(near) => Some(near),
        Ok(moments) if ordered => late(calls, &passages, &moments).or_else(|| tangled(&passages)),
        Ok(_) => None,
    };
    match wrong {
        None => Direct::Fine,
        // Another way of telling equal elements apart may explain it.
        Some(_) if repeated => Direct::Unclear,
        Some(near) => Reason::near(near),
    }
}

/// Finds out which dequeue took which element. Those of unknown outcome that nobody took never went in.
fn pair(calls: &[Known<Action>], passages: &mut Vec<Passage>, repeated: &mut bool) -> Result<(), Direct> {
    let (mut puts, mut takes) = (Vec::new(), Vec::new());
    for (at, call) in calls.iter().enumerate() {
        match call.action {
            Action::Enqueue(element) => puts.push((element, call.begin, at)),
            Action::Took(element) | Action::Drained(element) => takes.push((element, call.end, at)),
            _ => {}
        }
    }
    puts.sort_unstable();
    takes.sort_unstable();
    let (mut puts, mut takes) = (&puts[..], &takes[..]);
    while let Some(element) =
        puts.first().map(|put| put.0).into_iter().chain(takes.first().map(|it| it.0)).min()
    {
        let (ins, outs);
        (ins, puts) = puts.split_at(puts.partition_point(|put| put.0 == element));
        (outs, takes) = takes.split_at(takes.partition_point(|take| take.0 == element));
        let never = (0..outs.len()).find(|at| ins.get(*at).is_none_or(|put| put.1 > outs[*at].1));
        if let Some(last) = never {
            let (ins, outs) = (ins.iter().take(last + 1), outs.iter().take(last + 1));
            return Err(Reason::near(ins.chain(outs).map(|it| it.2).collect()));
        }
        let pairs = if ins.len() > 1 {
            *repeated = true;
            let of = |all: &[(u32, u32, usize)]| all.iter().map(|it| it.2).collect::<Vec<usize>>();
            equal::pairs(calls, &of(ins), &of(outs)).ok_or(Direct::Unclear)?
        } else {
            vec![(ins[0].2, outs.first().map(|it| it.2))]
        };
        for (put, took) in pairs {
            let Known { begin: in_from, end: in_to, .. } = calls[put];
            let (out_from, out_to) = took.map_or((OPEN, OPEN), |took| (calls[took].begin, calls[took].end));
            // Whether it went in is not known, and nobody took it.
            if in_to == OPEN && took.is_none() {
                continue;
            }
            let (in_to, out_from) = (in_to.min(out_to), out_from.max(in_from));
            passages.push(Passage { in_from, in_to, out_from, out_to, put, took, after: None });
        }
    }
    Ok(())
}

/// What a drain took came out in its order, so nothing of it before all that it took earlier had gone in.
fn drains(calls: &[Known<Action>], passages: &mut [Passage]) -> Vec<Look> {
    let mut of = vec![usize::MAX; calls.len()];
    for (at, passage) in passages.iter().enumerate() {
        if let Some(took) = passage.took {
            of[took] = at;
        }
    }
    let mut looks = Vec::new();
    let (mut drain, mut from, mut last) = (0, 0, None);
    for (call, Known { begin, end, action, .. }) in calls.iter().enumerate() {
        if drain != *begin {
            (drain, from, last) = (*begin, *begin, None);
        }
        match action {
            Action::Drained(_) => {
                let passage = &mut passages[of[call]];
                from = from.max(passage.in_from);
                (passage.out_from, passage.after) = (from, last.replace(of[call]));
            }
            Action::Empty | Action::Exhausted => looks.push(Look { from, to: *end, call }),
            _ => {}
        }
    }
    looks
}

/// The positions of dequeues that were not answered, in order, and of the first such drain.
fn unanswered(calls: &[Known<Action>]) -> (Vec<u32>, u32) {
    let begun =
        |wanted: Action| calls.iter().filter(move |call| call.action == wanted).map(|call| call.begin);
    (begun(Action::Take).collect(), begun(Action::Drain).min().unwrap_or(OPEN))
}

/// For everybody who found the queue empty, the first moment at which that may have been so, just after a position; or
/// what was in the way.
fn moments(calls: &[Known<Action>], passages: &[Passage], looks: &[Look]) -> Result<Vec<u32>, Vec<usize>> {
    if looks.is_empty() {
        return Ok(Vec::new());
    }
    let size =
        calls.iter().map(|call| if call.end == OPEN { call.begin } else { call.end }).max().unwrap_or(0);
    // What changes at each position: elements that are certainly there, and spare dequeues for them.
    let mut there = vec![0_i32; size as usize + 2];
    let mut spare = vec![0_i32; size as usize + 2];
    for passage in passages {
        match passage.took {
            None => spare[passage.in_to as usize] -= 1,
            Some(_) if passage.in_to < passage.out_from => {
                there[passage.in_to as usize] += 1;
                there[passage.out_from as usize] -= 1;
            }
            Some(_) => {}
        }
    }
    let (takes, endless) = unanswered(calls);
    for take in takes {
        spare[take as usize] += 1;
    }
    let (mut inside, mut left) = (0, 0);
    let mut free: Vec<bool> = Vec::with_capacity(there.len());
    for (at, (more, spare)) in (0..).zip(there.iter().zip(&spare)) {
        (inside, left) = (inside + more, left + spare);
        free.push(inside == 0 && (left >= 0 || at >= endless));
    }
    let mut next = vec![OPEN; free.len() + 1];
    for at in (0..free.len()).rev() {
        next[at] = if free[at] { at as u32 } else { next[at + 1] };
    }
    let mut moments = Vec::with_capacity(looks.len());
    for look in looks {
        let moment = next[look.from as usize];
        if moment >= look.to {
            let inside = |passage: &&Passage| passage.in_to <= look.from && passage.out_from > look.from;
            let mut inside: Vec<&Passage> = passages.iter().filter(inside).collect();
            inside.sort_by_key(|passage| core::cmp::Reverse(passage.out_from));
            let calls = inside.into_iter().take(SOME).flat_map(Passage::calls);
            return Err(core::iter::once(look.call).chain(calls).collect());
        }
        moments.push(moment);
    }
    moments.sort_unstable();
    Ok(moments)
}

/// What is still there must have been taken by dequeues that were not answered, where something that went in later came out.
/// Gives what is too much for them.
fn late(calls: &[Known<Action>], passages: &[Passage], moments: &[u32]) -> Option<Vec<usize>> {
    // By their beginnings: the first end of any that went in then or later.
    let mut taken: Vec<&Passage> = passages.iter().filter(|passage| passage.took.is_some()).collect();
    taken.sort_unstable_by_key(|passage| passage.in_from);
    let mut first: Vec<&Passage> = taken.clone();
    for at in (1..first.len()).rev() {
        if first[at].out_to < first[at - 1].out_to {
            first[at - 1] = first[at];
        }
    }
    let mut left: Vec<&Passage> = passages.iter().filter(|passage| passage.took.is_none()).collect();
    left.sort_unstable_by_key(|passage| passage.in_to);
    let next = |passage: &Passage| first.get(taken.partition_point(|it| it.in_from < passage.in_to)).copied();
    let mut due: Vec<(u32, usize, &Passage)> = left
        .iter()
        .enumerate()
        .filter_map(|(at, passage)| next(passage).map(|next| (next.out_to, at, next)))
        .collect();
    due.sort_unstable_by_key(|due| (due.0, due.1));
    let (takes, endless) = unanswered(calls);
    let mut gone = vec![false; left.len()];
    let (mut count, mut over, mut moment) = (0, 0, 0);
    for (by, at, next) in due {
        while moments.get(moment).is_some_and(|moment| *moment < by) {
            while over < left.len() && left[over].in_to <= moments[moment] {
                count += usize::from(!core::mem::replace(&mut gone[over], true));
                over += 1;
            }
            moment += 1;
        }
        count += usize::from(!core::mem::replace(&mut gone[at], true));
        if by < endless && count > takes.partition_point(|take| *take < by) {
            return Some(left[at].calls().chain(next.calls()).collect());
        }
    }
    None
}

/// Looks for an order of the elements that agrees with all that is certain; gives some of those for which there is none.
fn tangled(passages: &[Passage]) -> Option<Vec<usize>> {
    let taken: Vec<usize> = (0..passages.len()).filter(|at| passages[*at].took.is_some()).collect();
    let by = |key: &dyn Fn(&Passage) -> u32| {
        let mut sorted = taken.clone();
        sorted.sort_by_key(|at| key(&passages[*at]));
        sorted
    };
    let mut ways = [
        Way { begins: by(&|it| it.in_from), ends: by(&|it| it.in_to), begun: 0, ended: 0 },
        Way { begins: by(&|it| it.out_from), ends: by(&|it| it.out_to), begun: 0, ended: 0 },
    ];
    // What each one still waits for: its turn on the way in, on the way out, and in its drain.
    let mut waits: Vec<u8> = passages.iter().map(|passage| 2 + u8::from(passage.after.is_some())).collect();
    let mut follower = vec![None; passages.len()];
    for at in &taken {
        if let Some(before) = passages[*at].after {
            follower[before] = Some(*at);
        }
    }
    let mut placed = vec![false; passages.len()];
    let mut ready: Vec<usize> = Vec::new();
    for _ in 0..taken.len() {
        for (way, out) in ways.iter_mut().zip([false, true]) {
            way.go_on(passages, out, &placed, |at| {
                waits[at] -= 1;
                if waits[at] == 0 {
                    ready.push(at);
                }
            });
        }
        let Some(at) = ready.pop() else {
            let stuck = ways.iter().filter_map(|way| way.ends.get(way.ended)).copied();
            let stuck = stuck.flat_map(|at| core::iter::once(at).chain(passages[at].after));
            return Some(stuck.flat_map(|at| passages[at].calls()).collect());
        };
        placed[at] = true;
        if let Some(next) = follower[at] {
            waits[next] -= 1;
            if waits[next] == 0 {
                ready.push(next);
            }
        }
    }
    None
}

/// The elements on their way in, or out: whoever begins after another one's end comes after it.
struct Way {
    begins: Vec<usize>,
    ends: Vec<usize>,
    begun: usize,
    ended: usize,
}

impl Way {
    /// Tells of all whose turn may come now: those that began before the first end that is left.
    fn go_on(&mut self, passages: &[Passage], out: bool, placed: &[bool], mut tell: impl FnMut(usize)) {
        let window = |at: usize| {
            let Passage { in_from, in_to, out_from, out_to, .. } = passages[at];
            if out { (out_from, out_to) } else { (in_from, in_to) }
        };
        while self.ends.get(self.ended).is_some_and(|at| placed[*at]) {
            self.ended += 1;
        }
        let Some(first) = self.ends.get(self.ended).map(|at| window(*at).1) else { return };
        while let Some(at) = self.begins.get(self.begun).filter(|at| window(**at).0 <= first) {
            tell(*at);
            self.begun += 1;
        }
    }
}
