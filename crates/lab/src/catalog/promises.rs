//! What documents may expect of a system: every promise that it speaks of under some settings.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::Settings;

/// The ids of its promises, each once: those under the defaults, then those that other settings add. An invariant judges each of
/// these, so that its record names it.
pub(crate) fn promise_ids(algorithm: &Algorithm) -> Vec<String> {
    let usual = (algorithm.promises)(&Settings::defaults(algorithm.params));
    let more = algorithm.invariants.iter().map(|invariant| invariant.promise);
    let mut all: Vec<String> = Vec::new();
    for id in usual.iter().map(|promise| promise.id).chain(more) {
        if all.iter().all(|known| known != id) {
            all.push(id.to_owned());
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use netsplit_protocols::registry;
    use netsplit_scenario::Scenario;
    use netsplit_sim::declare::{Kind, Param, Value};
    use netsplit_sim::draw;

    use super::*;
    use crate::catalog::declarations::catalog;

    /// Any value that a parameter can have; of numbers the least, the greatest or the default.
    fn any(param: &Param, word: u64) -> Value {
        let one = |all: [i64; 3]| all[(word % 3) as usize];
        match param.kind {
            Kind::Bool(_) => Value::Bool(word & 1 == 1),
            Kind::Choice(options) => Value::Choice(options[(word % options.len() as u64) as usize].0),
            Kind::Int(usual, least, most) => Value::Int(one([usual, least, most])),
            Kind::Duration(usual, least, most) => {
                Value::Duration(one([usual as i64, least as i64, most as i64]) as u64)
            }
            Kind::Real(..) | Kind::Law(..) => param.kind.default(),
        }
    }

    #[test]
    fn every_promise_under_any_settings_can_be_expected_and_no_other() {
        let mut wrong = Vec::new();
        for algorithm in registry::algorithms() {
            let known = promise_ids(algorithm);
            let mut seen: Vec<&str> = Vec::new();
            for round in 0..200 {
                let mut settings = Settings::defaults(algorithm.params);
                for (at, param) in (0..).zip(algorithm.params) {
                    let value = any(param, draw::word(draw::mix(round), at));
                    settings.set(param.id, value).expect("declared");
                }
                seen.extend((algorithm.promises)(&settings).iter().map(|promise| promise.id));
            }
            let missing = seen.iter().filter(|id| !known.iter().any(|known| known == *id));
            wrong.extend(missing.map(|id| format!("{}: {id} cannot be expected", algorithm.id)));
            let unknown = known.iter().filter(|known| !seen.contains(&known.as_str()));
            wrong.extend(unknown.map(|id| format!("{}: {id} is no promise", algorithm.id)));
        }
        wrong.dedup();
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        let mut scenario = Scenario::new("replication", "kafka");
        scenario.expect = ["exactly_once", "read_committed", "all_at_once"].map(str::to_owned).to_vec();
        assert!(netsplit_scenario::validate(netsplit_scenario::to_value(&scenario), catalog()).is_ok());
    }
}
