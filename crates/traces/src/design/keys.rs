//! Guesses keys and times to live that explain the traced hit rates, so that those rates can change with the load.

use super::question::{Form, Question, Setting};
use crate::infer::rounded;
use crate::span::Role;
use crate::{Error, Model};

const DEFAULT_TTL: f64 = 60.0;
const DEFAULT_KEYS: f64 = 1000.0;

/// Asks about keys and caches. `scale` converts a number of traced calls to a rate at the traced load.
///
/// A cache needs one TTL to reach its steady hit rate, so the guess aims for the seconds of the `warm_up`.
pub(super) fn ask(
    form: &mut Form<'_>,
    model: &Model,
    users: &[String],
    scale: f64,
    warm_up: f64,
) -> Result<(), Error> {
    let caches = || {
        model
            .parts
            .iter()
            .filter(|part| part.role == Role::Cache)
            .map(|cache| (cache.part.name.as_str(), cache.usage.lookups))
    };
    let Some((busiest, lookups)) = caches().max_by_key(|(_, lookups)| lookups.count) else { return Ok(()) };
    let skew = form.ask(Question::new(None, Setting::Skew).applied_to(users), 1.0)?;
    let answer = form.answers.get(&Question::new(Some(busiest), Setting::Ttl).id);
    let ttl = answer.and_then(|ttl| Setting::Ttl.read(ttl)).filter(|ttl| *ttl > 0.0).unwrap_or(warm_up);
    let keys = lookups.hit_rate().map_or(DEFAULT_KEYS, |traced| {
        solve(10.0, *Setting::Keys.range().end(), &|keys| {
            hit_rate(keys, skew, lookups.count as f64 * scale * ttl) > traced
        })
    });
    let keys = form.ask(Question::new(None, Setting::Keys).applied_to(users), keys)?;
    for (name, lookups) in caches() {
        let fitted = lookups.hit_rate().map_or(DEFAULT_TTL, |traced| {
            solve(0.001, *Setting::Ttl.range().end(), &|ttl| {
                hit_rate(keys, skew, lookups.count as f64 * scale * ttl) < traced
            })
        });
        // Rounding the keys must not turn a round TTL into 60.1 s.
        let guess = if (fitted / ttl - 1.0).abs() < 0.02 { ttl } else { fitted };
        form.ask(Question::new(Some(name), Setting::Ttl), guess)?;
        form.ask(Question::new(Some(name), Setting::Capacity), keys)?;
    }
    Ok(())
}

/// Returns the steady hit rate of a cache that evicts nothing. A key that gets n lookups per TTL has n hits per miss.
fn hit_rate(keys: f64, skew: f64, lookups_per_ttl: f64) -> f64 {
    // Keys of similar rank are summed as one group.
    let (mut groups, mut rank) = (Vec::new(), 1.0_f64);
    while rank <= keys {
        let size = (rank / 16.0).ceil().min(keys - rank + 1.0);
        groups.push((size, libm::pow(rank + (size - 1.0) / 2.0, -skew)));
        rank += size;
    }
    let total: f64 = groups.iter().map(|(size, weight)| size * weight).sum();
    1.0 - groups.iter().map(|(size, weight)| size * weight / (total + lookups_per_ttl * weight)).sum::<f64>()
}

/// Bisects on a logarithmic scale.
fn solve(mut low: f64, mut high: f64, is_too_low: &dyn Fn(f64) -> bool) -> f64 {
    for _ in 0..20 {
        let middle = (low * high).sqrt();
        if is_too_low(middle) { low = middle } else { high = middle }
    }
    rounded(high)
}
