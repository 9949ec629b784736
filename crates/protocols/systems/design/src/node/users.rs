//! Users, whose requests arrive as a Poisson process with a rate that can have peaks.

use std::sync::Arc;

use netsplit_parts::client::ClientConfig;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::math;
use netsplit_sim::time::{Nanos, SECOND, nanos_from_f64};

use super::caller::{Call, Caller, Ended, Owner};
use super::{Io, Timer};
use crate::endpoint::RequestLine;
use crate::ledger::span::{Action, Ending, Span, SpanKind};
use crate::message::{Answer, Ask, Order};
use crate::params::{Traffic, UsersConfig};

const ARRIVAL: Purpose = Purpose::named("design.arrival");
const KEY: Purpose = Purpose::named("design.key");
const HOT_KEY: Purpose = Purpose::named("design.hot");
const ENDPOINT: Purpose = Purpose::named("design.endpoint");
const WRITE: Purpose = Purpose::named("design.write");
/// The most changes of rate to look ahead for one arrival.
const MAX_PERIODS: usize = 10_000;

#[derive(Clone, Debug)]
pub(crate) struct Users {
    /// Its rate is this node's share.
    config: UsersConfig,
    /// The distribution of keys.
    keys: Arc<ClientConfig>,
    /// The endpoints to ask for, each with its weight.
    mix: Arc<[(RequestLine, f64)]>,
    /// It has one route, or none if the part is not connected.
    pub caller: Caller,
    requests: u64,
    /// The number of arrivals that have been scheduled. Only the latest one is valid.
    schedules: u32,
}

impl UsersConfig {
    /// Returns the factor on the rate at `time`, and the time at which it changes.
    fn factor_at(&self, time: Nanos) -> (f64, Nanos) {
        let since_first_peak = match self.traffic {
            Traffic::Steady => return (1.0, Nanos::MAX),
            _ if time < self.peak_at => return (1.0, self.peak_at),
            _ => time - self.peak_at,
        };
        let period = if self.traffic == Traffic::Bursty { self.peak_for + self.peak_gap } else { Nanos::MAX };
        let phase = since_first_peak % period;
        if phase < self.peak_for {
            (self.peak_factor, time + (self.peak_for - phase))
        } else {
            (1.0, time.saturating_add(period - phase))
        }
    }

    /// Returns the time after `from` by which `expected` requests are expected, or `None` if that is never.
    fn time_for(&self, mut expected: f64, mut from: Nanos) -> Option<Nanos> {
        for _ in 0..MAX_PERIODS {
            let (factor, until) = self.factor_at(from);
            let per_nano = self.rate * factor / SECOND as f64;
            let in_period = per_nano * (until - from) as f64;
            if expected < in_period {
                return Some(from.saturating_add(nanos_from_f64(expected / per_nano)));
            }
            (expected, from) = (expected - in_period, until);
        }
        None
    }
}

impl Users {
    pub(crate) fn new(
        config: UsersConfig,
        keys: Arc<ClientConfig>,
        mix: Arc<[(RequestLine, f64)]>,
        caller: Caller,
    ) -> Self {
        Self { config, keys, mix, caller, requests: 0, schedules: 0 }
    }

    /// Schedules the next request, replacing any that is scheduled.
    pub(crate) fn schedule(&mut self, io: &mut Io<'_, '_>) {
        self.schedules = self.schedules.wrapping_add(1);
        let spike = 1.0 + f64::from(io.ctx.traffic().extra_permille) / 1000.0;
        let expected = -math::ln(1.0 - draw::unit(io.ctx.draw(ARRIVAL, u64::from(self.schedules)))) / spike;
        let now = io.ctx.clock();
        if let Some(due) = self.config.time_for(expected, now).filter(|_| !self.caller.routes.is_empty()) {
            io.ctx.set_timer(due - now, Timer::Arrival(self.schedules));
        }
    }

    pub(crate) fn arrive(&mut self, schedule: u32, io: &mut Io<'_, '_>) {
        if schedule != self.schedules {
            return;
        }
        let (number, traffic) = (self.requests, io.ctx.traffic());
        self.requests += 1;
        let is_hot = draw::below(io.ctx.draw(HOT_KEY, number), 1000) < traffic.hot_permille;
        let key = if is_hot { traffic.hot_key } else { self.keys.sample_key(io.ctx.draw(KEY, number)) };
        let is_write = draw::chance(io.ctx.draw(WRITE, number), self.config.write_share);
        let id = io.unique(number);
        let operation =
            Operation { number: operation_number(id), function: Function::Call, key, value: 0, expected: 0 };
        io.ctx.invoke(operation, io.ctx.elapsed());
        let line = self.choose_endpoint(io.ctx.draw(ENDPOINT, number));
        let mut order = Order { id, key, is_write, ..Order::default() }.asking_for(line);
        let action = if order.is_write { Action::Write } else { Action::Read };
        order.parent =
            io.begin(Span { endpoint: order.endpoint, ..Span::new(SpanKind::Request, action, id, 0) });
        self.caller.start(Call::new(Owner::Parent, 0, Ask::Call, order), io);
        self.schedule(io);
    }

    fn choose_endpoint(&self, bits: u64) -> RequestLine {
        let mut rest = draw::unit(bits) * self.mix.iter().map(|(_, weight)| weight).sum::<f64>();
        let chosen = self.mix.iter().find(|(_, weight)| {
            rest -= weight;
            rest < 0.0
        });
        chosen.or(self.mix.last()).map(|(line, _)| *line).unwrap_or_default()
    }

    pub(crate) fn call_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        let Ended { call, answer, .. } = *ended;
        let (outcome, ending, attempts) = match answer {
            // Services pass on the cause of a failed step, so no cause proves that the earlier steps did not run.
            Answer::Failed(cause) => (Outcome::Unknown(cause), Ending::of(answer), call.failures),
            _ => (Outcome::Ok(None), Ending::Ok, call.failures + 1),
        };
        io.ctx.complete(operation_number(call.order.id), outcome, u32::from(attempts));
        io.end(call.order.parent, ending);
    }
}

/// Returns a request's number in the client history: its id without the node.
fn operation_number(id: u64) -> u64 {
    id % Operation::FIRST_BACKGROUND
}
