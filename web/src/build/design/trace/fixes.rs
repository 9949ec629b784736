//! Suggests the settings that would have helped a request.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::design::{Effect, Ending, SegmentKind};
use netsplit_lab::scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_lab::scenario::design::StepPath;
use netsplit_lab::scenario::{Duration, from_value, to_value};
use serde_json::Value;

use super::waterfall::Row;
use super::{Case, Subject};
use crate::session::settings::params::describe_value;

const MAX_FIXES: usize = 4;
/// The number of consecutive failures after which a suggested circuit breaker opens.
const BREAKER_FAILURES: u64 = 5;
/// The longest transaction timeout that Kafka accepts by default (`transaction.max.timeout.ms`), in nanoseconds.
const MAX_TRANSACTION_TIMEOUT: u64 = 900_000_000_000;
/// The settings that keep acknowledged writes in the databases and brokers that have them, as `(parameter, value,
/// name of the message)`.
const DURABLE_SETTINGS: [(&str, &str, &str); 7] = [
    ("replication", "synchronous", "copies"),
    ("write_concern", "majority", "copies"),
    ("write", "quorum", "copies"),
    ("acks", "all", "copies"),
    ("kind", "quorum", "copies"),
    ("appendonly", "always", "flush"),
    ("failover", "by_hand", "no-failover"),
];

/// A change of one setting.
pub struct Fix {
    pub title: String,
    pub detail: String,
    /// The setting's dotted name.
    pub key: String,
    pub value: Value,
}

/// Returns the obvious fixes, if there are any.
pub(super) fn fixes(case: &Case<'_>) -> Vec<Fix> {
    let mut advisor = Advisor { case, params: case.design.params(designs()), fixes: Vec::new() };
    for row in case.rows {
        advisor.advise(row);
    }
    advisor.fixes.truncate(MAX_FIXES);
    advisor.fixes
}

fn has_option(decl: &ParamDecl, option: &str) -> bool {
    matches!(&decl.kind, ParamKind::Choice { options } if options.iter().any(|(id, _)| id == option))
}

/// A part or a step whose settings can be changed.
struct Place {
    /// The start of the dotted names: `payments`, `checkout.2` or `shop.GET /cart.3.1`.
    prefix: String,
    /// The indices of the caller and the target.
    parts: [usize; 2],
}

struct Advisor<'a> {
    case: &'a Case<'a>,
    /// The design's settings. Their defaults are the current values.
    params: Vec<ParamDecl>,
    fixes: Vec<Fix>,
}

impl Advisor<'_> {
    fn advise(&mut self, row: &Row) {
        let case = self.case;
        let parts = [usize::from(row.span.part), row.part()];
        let target = Place { prefix: case.design.parts[row.part()].name.clone(), parts };
        // Only a service has steps, so for other callers this names no setting.
        let step =
            row.step.as_ref().map_or(Place { prefix: String::new(), parts }, |path| self.place(parts, path));
        let is_charge = matches!(row.effect, Some((Effect::Charge, _)));
        match case.subject {
            Subject::ChargedTwice if is_charge => {
                self.add(&step, "idempotency_key", true.into(), "idempotency");
                if row.has_timed_out() {
                    self.scale_timeout(&step, "timeout", |timeout| timeout * 3, "timeout");
                    self.add(&step, "retries", 0.into(), "no-retries");
                }
            }
            Subject::Unshipped if is_charge && case.rows[0].span.ending.is_failure() => {
                self.add(&step, "compensate", true.into(), "compensate");
            }
            Subject::StaleRead if row.span.ending == Ending::Hit => {
                self.add(&target, "leases", true.into(), "leases");
                self.add(&target, "ttl", to_value(&Duration::from_secs(5)), "ttl");
            }
            Subject::Lost if case.is_lost(row) => {
                for (id, value, name) in DURABLE_SETTINGS {
                    if self.param(&target, id).is_some_and(|decl| has_option(decl, value)) {
                        self.add(&target, id, value.into(), name);
                    }
                }
            }
            Subject::CountedTwice | Subject::Missing if case.is_job(row) => _ = self.advise_job(&target),
            Subject::Failed | Subject::Slow if row.is_pool_wait() && case.is_costly(row) => {
                self.double(&self.place(parts, &StepPath::default()), "pool_size", "pool");
            }
            Subject::Failed | Subject::Slow if row.is_critical => {
                if row.work_ending() == Some(Ending::RateLimited) {
                    if let endpoint @ Some(_) = case.endpoint_of(row) {
                        let place = self.place([row.part(); 2], &StepPath::root(endpoint));
                        self.double(&place, "rate_limit", "endpoint-rate-limit");
                    }
                    self.double(&target, "rate_limit", "rate-limit");
                }
                if row.repetition == Some(2)
                    && !row.is_parallel
                    && case.is_costly(row)
                    && self.param(&step, "repeat_up_to").is_some_and(|decl| decl.default == 0)
                {
                    self.add(&step, "repeat", 1.into(), "batch");
                }
                if row.has_timed_out() {
                    self.fail_fast(&step);
                }
                if row.was_rejected() || row.time_spent(SegmentKind::Queued) * 4 > case.latency() {
                    self.shorten_queue(row, &target);
                }
            }
            _ => {}
        }
    }

    /// Suggests the next of the settings that exactly-once output needs.
    fn advise_job(&mut self, job: &Place) -> Option<()> {
        let parts = &self.case.design.parts;
        let index =
            parts.iter().position(|part| Some(&part.name) == parts[job.parts[1]].writes_to.as_ref())?;
        let topic = Place { prefix: parts[index].name.clone(), parts: [job.parts[1], index] };
        let is_transactional = self.param(job, "sink")?.default == "transactional";
        match self.case.subject {
            Subject::Missing if is_transactional => {
                let has_own_timeout = self.param(job, "transaction_timeout")?.default != "0s";
                let (place, id) =
                    if has_own_timeout { (job, "transaction_timeout") } else { (&topic, "transaction") };
                self.scale_timeout(place, id, |_| MAX_TRANSACTION_TIMEOUT, "transaction-timeout");
            }
            Subject::Missing => {}
            _ if is_transactional => self.add(&topic, "isolation", "read_committed".into(), "read-committed"),
            _ => self.add(job, "sink", "transactional".into(), "transactional-sink"),
        }
        Some(())
    }

    /// Returns a step or an endpoint of the caller, or with an empty path the caller itself.
    fn place(&self, parts: [usize; 2], path: &StepPath) -> Place {
        Place { prefix: self.case.design.parts[parts[0]].dotted_name(path), parts }
    }

    /// Suggests twice as much of a resource. A value of 0, which means no limit, stays as it is.
    fn double(&mut self, place: &Place, id: &str, name: &str) {
        let Some(decl) = self.param(place, id) else { return };
        let value = 2.0 * decl.default.as_f64().unwrap_or(0.0);
        match decl.kind {
            ParamKind::Int { max, .. } => self.add(place, id, (value as i64).min(max).into(), name),
            ParamKind::Real { max, .. } => self.add(place, id, value.min(max).into(), name),
            _ => {}
        }
    }

    /// Frees the workers that wait for the bottleneck, or else adds more.
    fn shorten_queue(&mut self, row: &Row, target: &Place) {
        if let Some((path, bottleneck)) = self.case.step_to_bottleneck(row) {
            self.fail_fast(&self.place([row.part(), bottleneck], &path));
        } else {
            self.double(target, "cpu", "cores");
            self.double(target, "cores", "cores");
        }
        // Extra workers would only get stuck as well if the bottleneck does not answer at all.
        let is_stuck = self.case.step_to_bottleneck(row).is_some() && self.case.subject == Subject::Failed;
        if !is_stuck {
            self.double(target, "workers", "workers");
        }
    }

    fn fail_fast(&mut self, step: &Place) {
        if self.param(step, "breaker").is_some_and(|decl| decl.default.as_u64() == Some(0)) {
            self.add(step, "breaker", BREAKER_FAILURES.into(), "breaker");
        }
        self.scale_timeout(step, "timeout", |timeout| timeout / 5, "short-timeout");
    }

    fn scale_timeout(&mut self, place: &Place, id: &str, scale: fn(u64) -> u64, name: &str) {
        let timeout = self.param(place, id).and_then(|decl| from_value::<Duration>(&decl.default).ok());
        if let Some(timeout) = timeout {
            self.add(place, id, to_value(&Duration(scale(timeout.nanos()))), name);
        }
    }

    fn param(&self, place: &Place, id: &str) -> Option<&ParamDecl> {
        let key = format!("{}.{id}", place.prefix);
        self.params.iter().find(|decl| decl.id == key)
    }

    /// Adds the fix with the message `build-fix-{name}`, if the setting exists and has another value.
    fn add(&mut self, place: &Place, id: &str, value: Value, name: &str) {
        let Some(decl) = self.param(place, id) else { return };
        let is_known = self.fixes.iter().any(|fix| fix.key == decl.id);
        if is_known || decl.values_equal(&decl.default, &value) {
            return;
        }
        let [from, to] = place.parts.map(|part| self.case.design.parts[part].label().to_owned());
        let args = [("from", from), ("to", to), ("value", describe_value(decl, &value))];
        let [title, detail] =
            ["", ".help"].map(|suffix| translate(&format!("build-fix-{name}{suffix}"), &args));
        self.fixes.push(Fix { title, detail, key: decl.id.clone(), value });
    }
}
