//! What clients ask of objects that are more than keys with values: which function, and what goes in.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Function, Operation, Step};

use super::config::ClientConfig;
use super::driver::ClientCtx;
use super::operations::value;
use crate::operations::{self, Model, Shared};
use crate::{corpus, words};

const MORE: Purpose = Purpose::named("client.more");

/// Most steps of a transaction.
const STEPS: u32 = 4;
/// Most that a transfer moves.
const MOST: u32 = 5;
/// Whoever reads a log, a set or a list reads all of it: the workload goes on with new ones after about so many operations on
/// each.
const LONG: u64 = 200;
/// What is put into sets out of which things are taken again.
const GOODS: [&str; 8] = ["milk", "eggs", "rice", "tea", "salt", "figs", "oats", "beans"];
/// What is typed into texts, and how far from their beginnings.
const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz";
const PLACES: u32 = 12;
/// So many operations back a client knows what it put in.
const MEMORY: u64 = 60;
/// In the place of an element by hand: one of its own.
pub const OWN: u64 = u64::MAX;

impl ClientConfig {
    /// What the workload asks for, by a word: something that reads, or something that changes.
    #[inline(never)]
    pub(super) fn asked(&self, reads: bool, word: u64) -> Function {
        let offered = || {
            let all = self.objects.iter().filter(|object| !object.aside).flat_map(|object| object.functions);
            all.copied().filter(|(_, often)| *often > 0)
        };
        // Who takes something out of a queue wants to know what it was.
        let alike = |function: Function| (!function.changes() || function == Function::Dequeue) == reads;
        let some = offered().any(|(function, _)| alike(function));
        let among = || offered().filter(|(function, _)| !some || alike(*function));
        let mut place = draw::below(word, among().map(|(_, often)| often).sum());
        for (function, often) in among() {
            match place.checked_sub(often) {
                Some(rest) => place = rest,
                None => return function,
            }
        }
        Function::Read
    }

    /// What this client added last to a set and has not removed since, as far as it remembers.
    fn put_in(&self, index: u32, number: u64, key: u64, ctx: &ClientCtx<'_>) -> Option<u64> {
        let mut gone = 0;
        for back in 1..=MEMORY.min(number & 0xff_ffff) {
            let earlier = self.operation(index, number - back, ctx);
            match earlier.function {
                _ if earlier.key != key => {}
                Function::Remove => gone += 1,
                Function::Add if gone == 0 => return Some(value(index, number - back)),
                Function::Add => gone -= 1,
                _ => {}
            }
        }
        None
    }

    /// Says what goes in with an operation, where nobody has said so; `steps` are those of a transaction by hand.
    #[inline(never)]
    pub(super) fn fill(
        &self,
        index: u32,
        operation: &mut Operation,
        by_hand: bool,
        steps: &[u64],
        ctx: &mut ClientCtx<'_>,
    ) {
        if operation.function == Function::Search {
            operation.key = corpus::query(operation.key);
            return;
        }
        let (number, keys) = (operation.number, self.workload.keys.max(1));
        let own = value(index, number);
        let model = operations::of(self.objects, operation.function).map(|object| object.model);
        let renewed = (number & 0xff_ffff) * u64::from(self.workload.clients) / (LONG * keys) * keys;
        let text = Model::Replicated(Shared::Text);
        let grows = matches!(model, Some(Model::Log | Model::Set | Model::Lists)) || model == Some(text);
        if grows && !by_hand {
            operation.key += renewed;
        }
        let said = operation.value;
        if let Some(Model::Replicated(data)) = model {
            match by_hand {
                true if data == Shared::Counter => operation.value = said.max(1),
                true => {}
                false => drawn(data, operation, ctx.draw(MORE, number << 3)),
            }
            return;
        }
        if operation.function == Function::Remove && !by_hand {
            match self.put_in(index, number, operation.key - renewed, ctx) {
                Some(element) => {
                    operation.value = element;
                    return;
                }
                // Who has put nothing in does that first.
                None => operation.function = Function::Add,
            }
        }
        operation.value = match operation.function {
            Function::Add if model == Some(Model::Counter) => said.max(1),
            Function::Enqueue | Function::Append | Function::Add | Function::Publish if said == 0 => own,
            Function::Transfer if !by_hand => {
                let word = ctx.draw(MORE, number << 3);
                let others = u32::try_from(keys - 1).unwrap_or(u32::MAX);
                operation.expected = (operation.key + 1 + u64::from(draw::below(word, others.max(1)))) % keys;
                u64::from(1 + draw::below(draw::mix(word), MOST))
            }
            Function::Transfer => said.max(1),
            Function::Transact => {
                let given = Step::of(steps).zip(0..).map(|(step, at)| match step.append {
                    OWN => Step { append: own | at << 44, ..step },
                    _ => step,
                });
                let mut all: Vec<Step> = given.collect();
                if !by_hand {
                    let traffic = ctx.traffic();
                    let count = 1 + draw::below(ctx.draw(MORE, number << 3), STEPS);
                    all.extend((0..u64::from(count)).map(|at| {
                        let word = ctx.draw(MORE, number << 3 | (at + 1));
                        let reads = draw::chance(draw::mix(word), self.workload.read_share);
                        let hot = draw::below(draw::mix(!word), 1000) < traffic.hot_permille;
                        let key = if hot { traffic.hot_key } else { self.key(word) };
                        Step { key: key + renewed, append: if reads { 0 } else { own | at << 44 } }
                    }));
                }
                ctx.keep(&Step::list(&all))
            }
            _ => said,
        };
    }
}

/// What the workload does to data of which there are several copies, by a word.
fn drawn(data: Shared, operation: &mut Operation, word: u64) {
    let one_of = |count: usize| draw::below(draw::mix(word), count as u32) as usize;
    match (data, operation.function) {
        (_, Function::Read | Function::Poll) => {}
        (Shared::Counter, _) => operation.value = 1,
        (Shared::Set, _) => operation.value = words::name(GOODS[one_of(GOODS.len())]).unwrap_or(1),
        (Shared::Text, Function::Insert) => {
            let letter = char::from(LETTERS[one_of(LETTERS.len())]).to_string();
            operation.value = words::name(&letter).unwrap_or(1);
            operation.expected = u64::from(draw::below(word, PLACES));
        }
        (Shared::Text | Shared::Register, _) => operation.value = u64::from(draw::below(word, PLACES)),
    }
}
