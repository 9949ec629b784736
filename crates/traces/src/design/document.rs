//! Writes the questions' values into a design, and marks where each value came from.

use super::{Question, Setting, Source};
use crate::Model;
use netsplit_scenario::design::{Design, Mark, Marks, Origin, Part, StepPath};
use netsplit_scenario::{Params, Scenario};
use std::collections::BTreeMap;

pub(super) fn scenario(mut parts: Vec<Part>, questions: &[Question], model: &Model) -> Scenario {
    let mut origin = Origin {
        requests: model.summary().traces as u64,
        latency: model.measured_latency(),
        ..Origin::default()
    };
    let sampling =
        questions.iter().find(|it| it.setting == Setting::Sampling && it.source == Source::Answered);
    origin.sampling = sampling.and_then(|question| question.value.as_f64());

    let mut by_owner = BTreeMap::<&str, Vec<&Question>>::new();
    for question in questions {
        for (owner, _) in question.names.iter().filter_map(|name| name.rsplit_once('.')) {
            by_owner.entry(owner).or_default().push(question);
        }
    }
    for part in &mut parts {
        let paths: Vec<StepPath> = part.all_marks().into_iter().map(|(path, _)| path).collect();
        for path in paths {
            let questions = by_owner.get(part.dotted_name(&path).as_str());
            let Some((params, marks)) = settings_at(part, &path) else { continue };
            for name in params.keys() {
                marks.set(name, marks.get(name).or(Some(Mark::Measured)));
            }
            for question in questions.into_iter().flatten() {
                params.insert(question.setting.id().to_owned(), question.value.clone());
                marks.set(question.setting.id(), mark(question, &origin));
            }
        }
        part.nodes =
            part.params.remove(Setting::Instances.id()).and_then(|count| Some(count.as_u64()? as u32));
        part.marks.set("mix", (!part.mix.is_empty()).then_some(Mark::Measured));
    }
    let mut scenario = Scenario::default();
    scenario.set_design(&Design::new(parts));
    scenario.imported = Some(origin.into());
    scenario
}

fn settings_at<'a>(part: &'a mut Part, path: &StepPath) -> Option<(&'a mut Params, &'a mut Marks)> {
    match (path.parent(), path.endpoint) {
        (Some((list, index)), _) => {
            part.steps_in_mut(&list)?.get_mut(index).map(|step| (&mut step.params, &mut step.marks))
        }
        (None, Some(index)) => {
            part.endpoints.get_mut(index).map(|endpoint| (&mut endpoint.params, &mut endpoint.marks))
        }
        (None, None) => Some((&mut part.params, &mut part.marks)),
    }
}

fn mark(question: &Question, origin: &Origin) -> Option<Mark> {
    match question.source {
        Source::Answered => None,
        // The traced rate says little about the real one while the sampling is unknown.
        Source::Observed if question.setting != Setting::Rate || origin.sampling.is_some() => {
            Some(Mark::Measured)
        }
        Source::Observed | Source::Guessed => Some(Mark::Guessed),
    }
}
