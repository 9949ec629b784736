//! Explains the selected cell in a few sentences, from the same chain as "What happened".

use crate::teach::explanation::{Question, StepKind, explain_without_fixes};
use crate::teach::figure::Block;

/// The most steps that fit beside the figure.
const MAX_STEPS: usize = 3;

/// Says why the run in a [cell's figure](super::Cell::figure) goes as it does: the system's main reactions, and then the rule
/// that decided the outcome. The result is empty if the text is no valid figure.
pub fn reason(figure: &str) -> Vec<String> {
    let Some(mut scenario) = Block::parse(figure).ok().and_then(|block| block.scenario().ok()) else {
        return Vec::new();
    };
    scenario.figure = None;
    let question = if scenario.faults.is_empty() { Question::Worst } else { Question::Fault(1) };
    let Ok(explanation) = explain_without_fixes(&scenario, &question) else { return Vec::new() };
    let priority = |index: usize| match explanation.steps[index].kind {
        _ if explanation.deciding_step == Some(index) => Some(0),
        StepKind::Waiting | StepKind::Reacted | StepKind::Tolerated => Some(1),
        StepKind::Degraded | StepKind::Detected => Some(2),
        _ => None,
    };
    let mut chosen = Vec::from_iter((0..explanation.steps.len()).filter(|index| priority(*index).is_some()));
    netsplit_sim::small::sort_by_key(&mut chosen, |index| priority(*index).unwrap_or(0));
    chosen.truncate(MAX_STEPS);
    netsplit_sim::small::sort(&mut chosen);
    let steps =
        Vec::from_iter(chosen.into_iter().map(|index| explanation.steps[index].text.as_str())).join(" ");
    [steps, explanation.rule].into_iter().filter(|text| !text.is_empty()).collect()
}
