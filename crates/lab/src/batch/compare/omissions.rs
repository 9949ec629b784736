//! The faults and settings that only one of two compared runs got.

use netsplit_scenario::System;

use crate::batch::compare::Comparison;
use crate::catalog::no_op_faults::no_op_reason;
use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;

impl Comparison<'_> {
    /// For each run, a sentence about the first fault that found no target there, although it hit the other run. Such a
    /// run deserves no credit for doing better.
    pub fn missed_faults(&self) -> [Option<String>; 2] {
        let a = self.a.faults();
        let b = self.b.faults();
        let now = self.a.now().min(self.b.now());
        [("A", self.a, &a, &b), ("B", self.b, &b, &a)].map(|(letter, run, own, other)| {
            let missed = own.iter().zip(other).filter(|(own, other)| {
                let is_same_fault = (&own.kind, own.from) == (&other.kind, other.from);
                // A system that never reads its clock did get a clock fault, and is immune to it.
                let found_no_target = own.no_effect && no_op_reason(run.document(), &own.kind).is_none();
                is_same_fault && own.from <= now && found_no_target && !other.no_effect
            });
            let (fault, _) = missed.min_by_key(|(own, _)| own.from)?;
            let args = [
                ("run", letter.to_owned()),
                ("fault", fault.label.clone()),
                ("time", format_time(fault.from)),
            ];
            Some(translate("compare-missed-fault", &args))
        })
    }

    /// Sentences about the settings of run A that run B lacks because it has another algorithm.
    pub fn dropped_settings(&self) -> Vec<String> {
        let a = self.a.document();
        let b = self.b.document();
        let [a_algorithm, b_algorithm] = [self.a, self.b].map(|run| run.instance().algorithm());
        if a_algorithm.id == b_algorithm.id {
            return Vec::new();
        }
        let mut names = Vec::new();
        let sets = |system: &System, id| {
            system.overrides.values().chain([&system.params]).any(|it| it.contains_key(id))
        };
        for param in a_algorithm.params {
            if sets(&a.system, param.id) && !sets(&b.system, param.id) {
                names.push(labels::param(a_algorithm, param));
            }
        }
        let links = a.topology.links.iter().zip(&b.topology.links).map(|(a, b)| (&a.messages, &b.messages));
        for (a, b) in links.chain([(&a.network.messages, &b.network.messages)]) {
            names.extend(
                a.keys().filter(|kind| !b.contains_key(*kind)).map(|kind| format!("messages.{kind}")),
            );
        }
        names.extend(
            (a.system.manifest.is_some() && b.system.manifest.is_none()).then(|| "manifest".to_owned()),
        );
        let settings =
            (!names.is_empty()).then(|| translate("compare-dropped", &[("names", names.join("; "))]));

        let a_nodes = a.system.nodes.unwrap_or(a_algorithm.nodes.default);
        let b_nodes = b.system.nodes.unwrap_or(b_algorithm.nodes.default);
        let args = [("a", a_nodes.to_string()), ("b", b_nodes.to_string())];
        settings
            .into_iter()
            .chain((a_nodes != b_nodes).then(|| translate("compare-other-size", &args)))
            .collect()
    }
}
