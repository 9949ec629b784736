//! Generates a client's operations and arrival times.
//!
//! Every random draw is keyed by the operation's number, so retries and server faults do not shift the
//! draws of later operations.
//!
//! An *operation number* (`number`) identifies one operation of a client, and [`operation_number`] builds it.
//! A `sequence` counts the operations from one [`Source`] since the client last started. An *incarnation* is
//! one lifetime of a node's process, counted from 0.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::math;
use netsplit_sim::time::{MILLISECOND, Nanos, nanos_from_f64};

use super::config::{ClientConfig, Route};
use super::driver::ClientCtx;
use crate::operations::Object;

const ARRIVAL: Purpose = Purpose::named("client.arrival");
const SPIKE: Purpose = Purpose::named("client.spike");
const THINK: Purpose = Purpose::named("client.think");
const READ_OR_UPDATE: Purpose = Purpose::named("client.function");
const FUNCTION: Purpose = Purpose::named("client.which");
const KEY: Purpose = Purpose::named("client.key");
const HOT_KEY: Purpose = Purpose::named("client.hot");
const WORK: Purpose = Purpose::named("client.work");
const ROUTE: Purpose = Purpose::named("client.route");

/// With [`ClientConfig::has_rising_keys`], the time after which writes move on to the next key.
const RISING_KEY_PERIOD: Nanos = 100 * MILLISECOND;
/// With [`ClientConfig::has_rising_keys`], the number of most recent keys that reads choose from.
const RECENT_KEYS: u32 = 20;

/// The origin of an operation. Each source numbers its operations separately, so a spike or a manual
/// operation does not change the workload's random draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Workload = 0,
    Spike = 1,
    Manual = 2,
}

// The layout of an operation number:
//
//     | source: 2 bits | incarnation modulo 64: 6 bits | sequence field: 24 bits |
const SEQUENCE_BITS: u32 = 24;
const INCARNATION_BITS: u32 = 6;
const SOURCE_SHIFT: u32 = INCARNATION_BITS + SEQUENCE_BITS;
/// The first half of [`split_operation_number`] for a manual operation of a client that has never restarted.
pub(crate) const FIRST_MANUAL_SERIES: u64 = (Source::Manual as u64) << INCARNATION_BITS;

/// The number of incarnations after which the incarnation field wraps around.
const INCARNATIONS_PER_WRAP: u64 = 1 << INCARNATION_BITS;
/// Each time the incarnation field wraps around, the sequence field starts this much higher.
const SEQUENCE_OFFSET_PER_WRAP: u64 = 1 << 18;
/// The number of such starting points that fit in the sequence field.
const MAX_WRAPS: u64 = (1 << SEQUENCE_BITS) / SEQUENCE_OFFSET_PER_WRAP;

/// Returns the 32-bit number of a source's operation. Servers deduplicate by it, so a restarted client must
/// not reuse one.
///
/// Incarnations 0 and 64 have the same incarnation field, so the sequence field tells them apart: it starts
/// at 0 for the first and at 262,144 for the second. That leaves room for 16 million operations in each of 64
/// incarnations, or for 262,144 in each of 4,096.
pub(super) fn operation_number(source: Source, incarnation: u32, sequence: u64) -> u64 {
    let incarnation_field = u64::from(incarnation) % INCARNATIONS_PER_WRAP;
    let wraps = u64::from(incarnation) / INCARNATIONS_PER_WRAP;
    let sequence_field = (wraps % MAX_WRAPS) * SEQUENCE_OFFSET_PER_WRAP + sequence;
    ((source as u64) << SOURCE_SHIFT) | (incarnation_field << SEQUENCE_BITS) | sequence_field
}

/// Extracts the sequence field of an operation number. In the first 64 incarnations, it equals `sequence`.
pub(super) fn sequence_of(number: u64) -> u64 {
    number & ((1 << SEQUENCE_BITS) - 1)
}

/// Splits an operation number into its source and incarnation, which are 0 for the workload until the client restarts, and
/// its sequence field.
pub(crate) fn split_operation_number(number: u64) -> (u64, u64) {
    (number >> SEQUENCE_BITS, sequence_of(number))
}

/// Returns whether the user or a scenario specified the operation with this number.
pub fn is_manual(number: u64) -> bool {
    number >> SOURCE_SHIFT == Source::Manual as u64
}

pub(super) fn is_from_workload(number: u64) -> bool {
    number >> SOURCE_SHIFT == Source::Workload as u64
}

/// Returns a value that no other operation writes. [`crate::names::format_value`] decodes it.
///
/// The client is in the high 32 bits and the operation in the low 32, both counted from 1 for display.
pub(super) fn unique_value(client_index: u32, number: u64) -> u64 {
    ((u64::from(client_index) + 1) << 32) | (number + 1)
}

/// Combines an operation number and an attempt (in the low 8 bits) into a key for random draws.
pub(super) fn attempt_key(number: u64, attempt: u32) -> u64 {
    (number << 8) | u64::from(attempt & 0xff)
}

/// Draws the time between the workload's previous arrival and this one.
pub(super) fn arrival_gap(mean_gap: f64, sequence: u64, ctx: &ClientCtx<'_>) -> Nanos {
    exponential(mean_gap, ctx.draw(ARRIVAL, sequence))
}

/// Draws the time between a spike's previous arrival and this one.
pub(super) fn spike_gap(mean_gap: f64, sequence: u64, spike_permille: u32, ctx: &ClientCtx<'_>) -> Nanos {
    // The spike adds `spike_permille` thousandths of the base rate, so 2,000 halves the mean gap.
    exponential(mean_gap * 1000.0 / f64::from(spike_permille), ctx.draw(SPIKE, sequence))
}

/// Draws [`Request::work_draw`](super::Request::work_draw) for an attempt.
pub(super) fn work_draw(number: u64, attempt: u32, ctx: &ClientCtx<'_>) -> u64 {
    ctx.draw(WORK, attempt_key(number, attempt))
}

/// Draws the index of one of `count` servers for an attempt.
pub(super) fn route_draw(number: u64, attempt: u32, count: usize, ctx: &ClientCtx<'_>) -> usize {
    draw::below(ctx.draw(ROUTE, attempt_key(number, attempt)), count as u32) as usize
}

fn exponential(mean: f64, random: u64) -> Nanos {
    nanos_from_f64(-mean * math::ln(draw::unit(random)))
}

impl ClientConfig {
    /// Draws the pause before an operation of a closed loop.
    pub(super) fn think_time(&self, sequence: u64, ctx: &ClientCtx<'_>) -> Nanos {
        self.workload.think.sample(ctx.draw(THINK, sequence))
    }

    /// Generates an operation's function and key, and the value if it is a write.
    pub(super) fn generate(&self, client_index: u32, number: u64, ctx: &ClientCtx<'_>) -> Operation {
        let function = if self.calls_only {
            Function::Call
        } else {
            let is_read = draw::chance(ctx.draw(READ_OR_UPDATE, number), self.workload.read_share);
            self.sample_function(is_read, ctx.draw(FUNCTION, number))
        };
        let traffic = ctx.traffic();
        let is_hot =
            traffic.hot_permille > 0 && draw::below(ctx.draw(HOT_KEY, number), 1000) < traffic.hot_permille;
        let random = ctx.draw(KEY, number);
        let key = if is_hot {
            traffic.hot_key
        } else if self.has_rising_keys {
            // Keys increase with time. Writes use the newest key, and reads use a recent one.
            let age = if function.may_write() { 0 } else { u64::from(draw::below(random, RECENT_KEYS)) };
            (ctx.clock() / RISING_KEY_PERIOD).saturating_sub(age)
        } else {
            self.sample_key(random)
        };
        let value = if function == Function::Write { unique_value(client_index, number) } else { 0 };
        Operation { number, function, key, value, expected: 0 }
    }

    /// Picks a read or an update by weight. If the system offers no function of that kind, picks from all
    /// functions.
    #[inline(never)]
    fn sample_function(&self, is_read: bool, random: u64) -> Function {
        let offered = || self.objects.iter().flat_map(Object::generated_functions);
        let matches_kind = |function: Function| Object::counts_as_read(function) == is_read;
        let kind_is_offered = offered().any(|(function, _)| matches_kind(function));
        let accepts_any_kind = !kind_is_offered;
        let candidates = || offered().filter(|(function, _)| accepts_any_kind || matches_kind(*function));
        let mut remaining = draw::below(random, candidates().map(|(_, weight)| weight).sum());
        for (function, weight) in candidates() {
            if remaining < weight {
                return function;
            }
            remaining -= weight;
        }
        Function::Read
    }

    /// With [`Route::Any`], draws a server, skipping `avoid` if there is another. Otherwise returns
    /// `default`.
    pub(super) fn choose_target(
        &self,
        default: NodeId,
        avoid: Option<NodeId>,
        number: u64,
        attempt: u32,
        ctx: &ClientCtx<'_>,
    ) -> NodeId {
        if self.route != Route::Any || self.targets.is_empty() {
            return default;
        }
        let count = self.targets.len();
        match avoid.and_then(|node| self.targets.iter().position(|target| *target == node)) {
            Some(skipped) if count > 1 => {
                // Draw among the other servers, then step over the skipped one.
                let index = route_draw(number, attempt, count - 1, ctx);
                self.targets[if index >= skipped { index + 1 } else { index }]
            }
            // There is no server to avoid, or it is the only one.
            _ => self.targets[route_draw(number, attempt, count, ctx)],
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_client_that_restarts_often_reuses_no_number() {
        let numbers_of = |incarnation| {
            [0, 1, 262_143].map(|sequence| operation_number(Source::Workload, incarnation, sequence))
        };
        let numbers: BTreeSet<u64> = (0..4096).flat_map(numbers_of).collect();
        assert_eq!(numbers.len(), 3 * 4096);
        assert!(numbers.into_iter().all(is_from_workload));
    }
}
