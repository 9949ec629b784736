//! Lists every promise that an algorithm can make under any settings. A document's `expect` field may name
//! only these.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::Settings;

/// The distinct ids of the promises under the default settings, followed by those that other settings add.
///
/// The additional promises are found through the algorithm's invariants, because each of them is checked by
/// one.
pub(crate) fn promise_ids(algorithm: &Algorithm) -> Vec<String> {
    let default_promises = (algorithm.promises)(&Settings::defaults(algorithm.params));
    let invariant_promises = algorithm.invariants.iter().map(|invariant| invariant.promise);
    let mut ids: Vec<String> = Vec::new();
    for id in default_promises.iter().map(|promise| promise.id).chain(invariant_promises) {
        if ids.iter().all(|listed| listed != id) {
            ids.push(id.to_owned());
        }
    }
    ids
}

#[cfg(test)]
mod tests {
    use netsplit_protocols::registry;
    use netsplit_scenario::Scenario;
    use netsplit_sim::declare::{Kind, Param, Value};
    use netsplit_sim::draw;

    use super::*;
    use crate::catalog::declarations::catalog;

    /// A random value for a parameter. Integers and durations take their default, minimum or maximum.
    fn random_value(param: &Param, random: u64) -> Value {
        let pick = |choices: [i64; 3]| choices[(random % 3) as usize];
        match param.kind {
            Kind::Bool(_) => Value::Bool(random & 1 == 1),
            Kind::Choice(options) => Value::Choice(options[(random % options.len() as u64) as usize]),
            Kind::Int { default, min, max } => Value::Int(pick([default, min, max])),
            Kind::Duration { default, min, max } => {
                Value::Duration(pick([default as i64, min as i64, max as i64]) as u64)
            }
            Kind::Real { .. } | Kind::Distribution { .. } => param.kind.default(),
        }
    }

    #[test]
    fn promise_ids_lists_exactly_the_possible_promises() {
        let mut errors = Vec::new();
        for algorithm in registry::records() {
            let listed = promise_ids(algorithm);
            let mut promised: Vec<&str> = Vec::new();
            for round in 0..200 {
                let mut settings = Settings::defaults(algorithm.params);
                for (index, param) in (0..).zip(algorithm.params) {
                    let value = random_value(param, draw::keyed(draw::mix(round), index));
                    settings.set(param.id, value).expect("declared");
                }
                promised.extend((algorithm.promises)(&settings).iter().map(|promise| promise.id));
            }
            let missing = promised.iter().filter(|id| !listed.iter().any(|listed| listed == *id));
            errors.extend(missing.map(|id| format!("{}: {id} cannot be expected", algorithm.id)));
            let unknown = listed.iter().filter(|listed| !promised.contains(&listed.as_str()));
            errors.extend(unknown.map(|id| format!("{}: {id} is no promise", algorithm.id)));
        }
        errors.dedup();
        assert!(errors.is_empty(), "{}", errors.join("\n"));
        let mut scenario = Scenario::new("replication", "kafka");
        scenario.expect = ["exactly_once", "read_committed", "all_at_once"].map(str::to_owned).to_vec();
        assert!(netsplit_scenario::validate(netsplit_scenario::to_value(&scenario), catalog()).is_ok());
    }
}
