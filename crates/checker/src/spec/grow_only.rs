//! Objects that only grow, and of which each read shows all: its reads come one after another as what they show grows, and what
//! came between two of them was added between them. No search is needed: such an order keeps real time exactly if nothing in
//! it was over before something earlier in it began.

use super::{Direct, Known, OPEN, Reason};

/// Who adds what: by a number for each thing that can be added, in order.
pub(super) type Adds = Vec<(u64, usize)>;

/// What comes next.
pub(super) enum Stage<'a> {
    /// These were added, in any order, as this read is the first to show.
    Added(&'a [u64], usize),
    /// These reads show the same; and one thing that no read before them showed.
    Seen(&'a [usize], Option<u64>),
}

/// What began last of all that came so far.
#[derive(Clone, Copy, Default)]
struct Latest {
    begin: u32,
    call: usize,
    /// Of something added: the thing, and the read that shows it.
    added: Option<(u64, usize)>,
}

/// An order of additions and reads as far as it is known.
pub(super) struct Order<'a, A> {
    calls: &'a [Known<A>],
    adds: &'a Adds,
    latest: Latest,
}

/// The element of a number for what can be added.
pub(super) fn element(thing: u64) -> u32 {
    thing as u32
}

impl<'a, A> Order<'a, A> {
    pub(super) fn new(calls: &'a [Known<A>], adds: &'a Adds) -> Self {
        Self { calls, adds, latest: Latest::default() }
    }

    fn of(&self, thing: u64) -> &'a [(u64, usize)] {
        let from = self.adds.partition_point(|add| add.0 < thing);
        let those = &self.adds[from..];
        &those[..those.partition_point(|add| add.0 == thing)]
    }

    /// Goes on with this; or says why that cannot be.
    pub(super) fn next(&mut self, stage: &Stage) -> Result<(), Direct> {
        let mut latest = self.latest;
        match stage {
            Stage::Added(things, read) => {
                for thing in *things {
                    let adds = self.of(*thing);
                    // One that was not answered may have done it as well: whoever began first hinders nobody else.
                    let Some(first) = adds.iter().map(|add| add.1).min_by_key(|add| self.calls[*add].begin)
                    else {
                        return Err(Reason::of(vec![*read], vec![element(*thing)]));
                    };
                    for (_, add) in adds {
                        self.fits(*add, *thing)?;
                    }
                    if self.calls[first].begin > latest.begin {
                        let begin = self.calls[first].begin;
                        latest = Latest { begin, call: first, added: Some((*thing, *read)) };
                    }
                }
            }
            Stage::Seen(reads, new) => {
                for read in *reads {
                    if self.calls[*read].end < self.latest.begin {
                        let thing = self.latest.added.map(|added| added.0).or(*new);
                        let calls = vec![*read, self.latest.call];
                        return Err(Reason::of(calls, thing.into_iter().map(element).collect()));
                    }
                    if self.calls[*read].begin > latest.begin {
                        latest = Latest { begin: self.calls[*read].begin, call: *read, added: None };
                    }
                }
            }
        }
        self.latest = latest;
        Ok(())
    }

    /// Whether something that was added, or not seen at all, may come now.
    pub(super) fn fits(&self, add: usize, thing: u64) -> Result<(), Direct> {
        if self.calls[add].end == OPEN || self.calls[add].end > self.latest.begin {
            return Ok(());
        }
        let (mut calls, mut elements) = (vec![add, self.latest.call], vec![element(thing)]);
        if let Some((earlier, read)) = self.latest.added {
            calls.push(read);
            elements.push(element(earlier));
        }
        Err(Reason::of(calls, elements))
    }
}

/// The operations of a reason by themselves: reads show the elements alone that it is about, and those that others added may
/// have been there at any time.
pub(super) fn alone<A: Clone>(
    calls: &[Known<A>],
    reason: &Reason,
    added: impl Fn(&A) -> Option<u32>,
    only: impl Fn(&A, &[u32]) -> A,
) -> Vec<Known<A>> {
    let mut all: Vec<Known<A>> = reason.calls.iter().map(|call| calls[*call].clone()).collect();
    if reason.elements.is_empty() {
        return all;
    }
    for call in &mut all {
        call.action = only(&call.action, &reason.elements);
    }
    for element in &reason.elements {
        let adds = |call: &Known<A>| added(&call.action) == Some(*element);
        if !all.iter().any(adds) {
            let others = calls.iter().filter(|call| adds(call));
            all.extend(others.map(|other| Known { begin: 0, end: OPEN, ..other.clone() }));
        }
    }
    all
}
