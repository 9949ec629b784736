//! The power of two choices samples `choices` distinct backends in proportion to their weights, and picks the
//! one with the fewest active requests per unit of weight. With one choice, it is random placement.
//!
//! See Mitzenmacher, "The power of two choices in randomized load balancing", IEEE TPDS 12(10), 2001. NGINX
//! calls it `random two least_conn`. HAProxy's `random(2)` and Envoy's `LEAST_REQUEST` can sample the same
//! backend twice. Envoy's variant is a ranking in [`super::least_connections`].

use netsplit_sim::declare::Settings;
use netsplit_sim::draw;
use netsplit_sim::small;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View, sign};
use super::system::declare;
use super::weighted_random::scale_draw;
use netsplit_parts::build_on_demand;
use netsplit_parts::declare::count;
use netsplit_parts::parameters;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "two_choices",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

parameters! {
    /// Settings of the power of two choices.
    pub(crate) struct Config {
        choices: u32 = count(2, 1, MAX_CHOICES as u64),
    }
}

pub(super) const MAX_CHOICES: usize = 16;

pub fn make(settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(Choices { choices: Config::of(settings).choices, drawn: Vec::new(), last_pick: None })
}

/// Samples `count` (at most [`MAX_CHOICES`]) distinct indexes below `len` uniformly, using the random draw
/// `random`.
pub(super) fn sample_distinct(random: u64, len: u32, count: u32, into: &mut Vec<u32>) {
    into.clear();
    for i in 0..count.min(len) {
        // Draw among the remaining indexes, then skip over those already taken.
        let mut index = draw::below(draw::keyed(random, u64::from(i)), len - i);
        let mut order = [u32::MAX; MAX_CHOICES];
        let drawn = &mut order[..into.len()];
        drawn.copy_from_slice(into);
        small::sort(drawn);
        for taken in drawn.iter() {
            if index >= *taken {
                index += 1;
            }
        }
        into.push(index);
    }
}

/// Samples `count` distinct indexes into the eligible backends, in proportion to their weights.
fn by_weight(random: u64, view: &View<'_>, count: u32, into: &mut Vec<u32>) {
    into.clear();
    for number in 0..count.min(view.ready.len() as u32) {
        let remaining = || (0u32..).zip(view.ready).filter(|(index, _)| !into.contains(index));
        let weights = || remaining().map(|(_, backend)| view.weight(*backend));
        let offset = scale_draw(draw::keyed(random, u64::from(number)), weights().sum());
        let Some(position) = crate::rule::weighted_position(&mut weights(), offset) else { return };
        let Some((index, _)) = remaining().nth(position) else { return };
        into.push(index);
    }
}

#[derive(Clone, Copy, Debug)]
struct Candidate {
    backend: u32,
    active_requests: u32,
}

/// The last pick and its rival. `other` is set only if exactly two were sampled.
#[derive(Clone, Copy, Debug)]
struct LastPick {
    pick: Candidate,
    other: Option<Candidate>,
    picked_first: bool,
    candidates: u32,
}

#[derive(Clone, Debug)]
struct Choices {
    choices: u32,
    drawn: Vec<u32>,
    last_pick: Option<LastPick>,
}

impl Rule for Choices {
    fn algorithm(&self) -> &'static str {
        "two_choices"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        if view.has_equal_weights {
            sample_distinct(request.word, view.ready.len() as u32, self.choices, &mut self.drawn);
        } else {
            by_weight(request.word, view, self.choices, &mut self.drawn);
        }
        self.drawn.iter_mut().for_each(|index| *index = view.ready[*index as usize]);
        let sampled = self.drawn.iter().copied();
        let pick = sampled.reduce(|best, next| if view.is_less_loaded(next, best) { next } else { best })?;
        let picked_first = self.drawn[0] == pick;
        let other = match self.drawn.as_slice() {
            [first, second] => Some(if picked_first { *second } else { *first }),
            _ => None,
        };
        let candidate = |backend| Candidate { backend, active_requests: view.open(backend) };
        self.last_pick = Some(LastPick {
            pick: candidate(pick),
            other: other.map(candidate),
            picked_first,
            candidates: self.drawn.len() as u32,
        });
        Some(pick)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let last = self.last_pick?;
        let Candidate { backend: pick, active_requests: open } = last.pick;
        let picked = view.node(pick);
        let Some(Candidate { backend: other, active_requests: other_open }) = last.other else {
            let few = Text::new("lb-choice-few").with("n", last.candidates);
            return Some(few.with("c", picked).with("q", open));
        };
        let other = view.node(other);
        let (a, qa, b, qb) = if last.picked_first {
            (picked, open, other, other_open)
        } else {
            (other, other_open, picked, open)
        };
        let text = Text::new("lb-choice-two").with("a", a).with("b", b).with("qa", qa);
        Some(text.with("cmp", sign(qa, qb)).with("qb", qb).with("c", picked))
    }
    fn digest(&self) -> u64 {
        0
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn draws_are_distinct_and_even() {
        let mut counts = [[0u32; 5]; 5];
        let mut drawn = Vec::new();
        for n in 0..200_000 {
            sample_distinct(draw::keyed(3, n), 5, 2, &mut drawn);
            counts[drawn[0] as usize][drawn[1] as usize] += 1;
        }
        for (a, row) in counts.iter().enumerate() {
            for (b, count) in row.iter().enumerate() {
                if a == b {
                    assert_eq!(*count, 0);
                } else {
                    // 10,000 each; the standard deviation is about 97.
                    assert!(count.abs_diff(10_000) < 400, "{counts:?}");
                }
            }
        }
    }
}
