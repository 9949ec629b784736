//! Explains the selected cell in a few sentences, from the same chain as "What happened".

use netsplit_scenario::Scenario;
use netsplit_sim::small;

use crate::present::harm::HarmKind;
use crate::teach::explanation::{Explanation, Question, StepKind, explain_without_fixes};
use crate::teach::figure::Block;

/// The most steps that fit beside the figure.
const MAX_STEPS: usize = 3;

/// Says why the run in a [cell's figure](super::Cell::figure) goes as it does, in paragraphs. The result is empty if the
/// text is no valid figure.
pub fn reason(figure: &str) -> Vec<String> {
    let Some(mut scenario) = Block::parse(figure).ok().and_then(|block| block.scenario().ok()) else {
        return Vec::new();
    };
    scenario.figure = None;
    let ask = |question| explain_without_fixes(&scenario, &question);
    let explanation = ask(Question::Fault(1)).or_else(|_| ask(Question::Worst)).unwrap_or_default();
    // An outage or a loss has a cause of its own. Anything milder follows from how the system always works.
    let is_mild = explanation.harm.as_ref().is_none_or(|harm| harm.kind < HarmKind::Outage);
    let general = (is_mild || explanation.is_rule_general).then(|| standing_rule(&scenario)).flatten();
    let has_other_rule = explanation.deciding_step.is_none() && !explanation.is_rule_general;
    let specific = has_other_rule.then(|| explanation.rule.clone());
    [general, Some(main_steps(&explanation)), specific]
        .into_iter()
        .flatten()
        .filter(|text| !text.is_empty())
        .collect()
}

fn standing_rule(scenario: &Scenario) -> Option<String> {
    let mut calm = Scenario { faults: Vec::new(), actions: Vec::new(), ..scenario.clone() };
    calm.view.clear_cursor();
    Some(explain_without_fixes(&calm, &Question::LastFault).ok()?.rule)
}

/// The system's main reactions in their order, with the rule of the one that decided the outcome.
fn main_steps(Explanation { steps, deciding_step, harm, .. }: &Explanation) -> String {
    // What follows the end of the fault matters only if data is lost then.
    let is_loss = harm.as_ref().is_some_and(|harm| harm.kind == HarmKind::LostData);
    let end = steps.iter().position(|step| step.kind == StepKind::Healed && !is_loss).unwrap_or(steps.len());
    let priority = |index: &usize| match steps[*index].kind {
        _ if *deciding_step == Some(*index) => Some(0),
        _ if *index > end => None,
        StepKind::Waiting | StepKind::Reacted | StepKind::Tolerated => Some(1),
        StepKind::Degraded | StepKind::Detected => Some(2),
        _ => None,
    };
    let mut chosen = Vec::from_iter((0..steps.len()).filter(|index| priority(index).is_some()));
    small::sort_by_key(&mut chosen, |index| priority(index).unwrap_or(0));
    chosen.truncate(MAX_STEPS);
    small::sort(&mut chosen);
    let sentences = chosen.into_iter().flat_map(|index| {
        [Some(&steps[index].text), (*deciding_step == Some(index)).then_some(&steps[index].rule)]
    });
    Vec::from_iter(sentences.flatten().map(String::as_str)).join(" ").trim_end().to_owned()
}
