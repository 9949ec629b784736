//! Generates the arguments of operations on objects other than registers: sets, accounts, transactions and so
//! on.
//!
//! `number` identifies an operation and keys its random draws. A *manual* operation is one that the user or a
//! scenario specified. [`Function`] defines what `key`, `value` and `expected` mean for each operation.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Function, Operation, Step};

use super::config::ClientConfig;
use super::driver::ClientCtx;
use super::generator::{sequence_of, unique_value};
use crate::operations::{self, Model, ReplicatedType};
use crate::{corpus, names};

const ARGUMENT: Purpose = Purpose::named("client.more");

const MAX_TRANSACTION_STEPS: u32 = 4;
const MAX_TRANSFER_AMOUNT: u32 = 5;
/// The bit position of a step's index in a generated value; see [`names::format_value`].
const STEP_SHIFT: u32 = 44;
/// A read returns a whole log, set, list or text, so these must not grow forever. The workload moves on to
/// fresh keys after about this many operations per key.
const OPERATIONS_PER_KEY: u64 = 200;
/// The characters that are inserted into texts.
const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz";
/// Texts are edited within this many characters of their start.
const TEXT_POSITIONS: u32 = 12;
/// The number of its own operations that a client searches for an element to remove.
const REMOVE_LOOKBACK: u64 = 60;

/// A placeholder for the element in a step of a manual transaction. The client replaces it with a unique
/// value.
pub const UNIQUE_ELEMENT: u64 = u64::MAX;

/// Returns one of an operation's eight random draws for arguments.
fn argument_draw(number: u64, index: u64, ctx: &ClientCtx<'_>) -> u64 {
    ctx.draw(ARGUMENT, number << 3 | index)
}

impl ClientConfig {
    /// Fills in the arguments that `operation` still lacks. `manual_steps` is `Some` for every manual
    /// operation, and is empty unless that is a transaction.
    #[inline(never)]
    pub(super) fn fill_arguments(
        &self,
        client_index: u32,
        operation: &mut Operation,
        manual_steps: Option<&[u64]>,
        ctx: &mut ClientCtx<'_>,
    ) {
        if operation.function == Function::Search {
            operation.key = corpus::query(operation.key);
            return;
        }
        let is_manual = manual_steps.is_some();
        let number = operation.number;
        let model = operations::object_for(self.objects, operation.function).map(|object| object.model);
        let grows = matches!(
            model,
            Some(Model::Log | Model::Set | Model::Lists | Model::Replicated(ReplicatedType::Text))
        );
        if grows && !is_manual {
            operation.key += self.key_offset(number);
        }
        if let Some(Model::Replicated(data_type)) = model {
            if !is_manual {
                fill_replicated_arguments(data_type, operation, argument_draw(number, 0, ctx));
            } else if data_type == ReplicatedType::Counter {
                operation.value = operation.value.max(1);
            }
            return;
        }
        if operation.function == Function::Remove && !is_manual {
            let base_key = operation.key - self.key_offset(number);
            if let Some(element) = self.last_added_element(client_index, number, base_key, ctx) {
                operation.value = element;
                return;
            }
            // The client has nothing to remove yet.
            operation.function = Function::Add;
        }
        operation.value = match operation.function {
            Function::Add if model == Some(Model::Counter) => operation.value.max(1),
            Function::Enqueue | Function::Append | Function::Add | Function::Publish
                if operation.value == 0 =>
            {
                unique_value(client_index, number)
            }
            Function::Transfer if is_manual => operation.value.max(1),
            Function::Transfer => {
                let random = argument_draw(number, 0, ctx);
                // For a transfer, `expected` is the destination account.
                operation.expected = self.other_account(operation.key, random);
                u64::from(1 + draw::below(draw::mix(random), MAX_TRANSFER_AMOUNT))
            }
            Function::Transact => {
                let steps = self.transaction_steps(client_index, number, manual_steps, ctx);
                ctx.store_list(&Step::encode(&steps))
            }
            _ => operation.value,
        };
    }

    /// Returns the first key of the range that growing objects currently use; see [`OPERATIONS_PER_KEY`].
    fn key_offset(&self, number: u64) -> u64 {
        let keys = self.workload.keys.max(1);
        let estimated_total_operations = sequence_of(number) * u64::from(self.workload.clients);
        estimated_total_operations / (OPERATIONS_PER_KEY * keys) * keys
    }

    /// Picks an account other than `source`, unless that is the only one.
    fn other_account(&self, source: u64, random: u64) -> u64 {
        let accounts = self.workload.keys.max(1);
        let others = u32::try_from(accounts - 1).unwrap_or(u32::MAX);
        (source + 1 + u64::from(draw::below(random, others.max(1)))) % accounts
    }

    /// Finds the latest element that the client added to a set and has not removed. It regenerates the
    /// client's earlier operations, so nothing has to be stored.
    fn last_added_element(
        &self,
        client_index: u32,
        number: u64,
        key: u64,
        ctx: &ClientCtx<'_>,
    ) -> Option<u64> {
        let mut removals = 0;
        for distance in 1..=REMOVE_LOOKBACK.min(sequence_of(number)) {
            let earlier = self.generate(client_index, number - distance, ctx);
            match earlier.function {
                _ if earlier.key != key => {}
                // Going backward, each removal cancels the next addition that is found.
                Function::Remove => removals += 1,
                Function::Add if removals == 0 => return Some(unique_value(client_index, earlier.number)),
                Function::Add => removals -= 1,
                _ => {}
            }
        }
        None
    }

    fn transaction_steps(
        &self,
        client_index: u32,
        number: u64,
        manual_steps: Option<&[u64]>,
        ctx: &ClientCtx<'_>,
    ) -> Vec<Step> {
        // The step's index goes in the bits above the client's, which makes each appended element unique.
        let element = |index: u64| {
            let value = unique_value(client_index, number) | index << STEP_SHIFT;
            names::count_write(value);
            value
        };
        if let Some(encoded) = manual_steps {
            let resolve = |(step, index): (Step, u64)| match step.append {
                UNIQUE_ELEMENT => Step { append: element(index), ..step },
                _ => step,
            };
            return Step::decode(encoded).zip(0..).map(resolve).collect();
        }
        let traffic = ctx.traffic();
        let step_count = 1 + draw::below(argument_draw(number, 0, ctx), MAX_TRANSACTION_STEPS);
        let generate_step = |index: u64| {
            let random = argument_draw(number, index + 1, ctx);
            let is_read = draw::chance(draw::mix(random), self.workload.read_share);
            // Inverting `random` gives a draw that is independent of the one for `is_read`.
            let is_hot = draw::below(draw::mix(!random), 1000) < traffic.hot_permille;
            let key = if is_hot { traffic.hot_key } else { self.sample_key(random) };
            Step { key: key + self.key_offset(number), append: if is_read { 0 } else { element(index) } }
        };
        (0..u64::from(step_count)).map(generate_step).collect()
    }
}

/// Draws the arguments of a workload operation on a replicated data type.
fn fill_replicated_arguments(data_type: ReplicatedType, operation: &mut Operation, random: u64) {
    let random_index = |count: usize| draw::below(draw::mix(random), count as u32) as usize;
    match (data_type, operation.function) {
        (_, Function::Read | Function::Poll) => {}
        (ReplicatedType::Counter, _) => operation.value = 1,
        (ReplicatedType::Set, _) => {
            operation.value = names::pack(names::GROCERIES[random_index(names::GROCERIES.len())]).unwrap_or(1)
        }
        (ReplicatedType::Text, Function::Insert) => {
            let letter = char::from(LETTERS[random_index(LETTERS.len())]).to_string();
            operation.value = names::pack(&letter).unwrap_or(1);
            // For an insert, `expected` is the position.
            operation.expected = u64::from(draw::below(random, TEXT_POSITIONS));
        }
        // The position to erase, or a small number to write to the register.
        (ReplicatedType::Text | ReplicatedType::Register, _) => {
            operation.value = u64::from(draw::below(random, TEXT_POSITIONS));
        }
    }
}
