//! Tells lessons apart, so that progress and results are matched with the lesson that they belong to.

use netsplit_scenario::lesson::{Lesson, RUN_FIELDS, Step, from_scenario};
use netsplit_scenario::{Scenario, from_value, json, read, to_value};
use serde_json::Value;

use crate::catalog::declarations::catalog;
use crate::catalog::gallery;
use crate::teach::lesson::{opening_scenario, run_as_json};

/// The built-in lessons whose rules have been restated since their release, as `(hash, released hash)`. Most had goals
/// with totals, which now state increases. The same runs reach those goals, so saved progress and result links stay valid.
const RESTATED_RULES: [(u32, u32); 7] = [
    (0x4559_cc89, 0x8623_0329),        // challenge-heal-this-cluster
    (0x4183_0914, 0x263e_ee34),        // lesson-latency
    (0xb032_d083, 0x9cd3_d01e),        // lesson-load-balancing
    (0x572a_b853, 0x4271_8113),        // lesson-on-call
    (0x0135_4aa1, TRANSACTIONS_RULES), // lesson-transactions, which now has its own tables
    (0x8eaa_5c95, 0x7553_94e8),        // lesson-two-leaders
    (0x92b3_a83e, 0x4ded_587e),        // lesson-what-happened
];

const TRANSACTIONS_RULES: u32 = 0x2e74_d778;

/// Returns a lesson's document with the script that it opened when it was released, if that has changed. A saved run to
/// which the learner has added statements contains that whole script.
pub(super) fn released_document(document: &Scenario, lesson: &Lesson) -> Option<Scenario> {
    const ACTIONS: &str = r#"[
        {"at": "0s", "kind": "set_rows", "rows": "(1, 100)"},
        {"at": "1s", "kind": "sql", "node": "s1", "statement": "BEGIN"},
        {"at": "2s", "kind": "sql", "node": "s1", "statement": "UPDATE t SET value = 70"}
    ]"#;
    if rules_hash(document, lesson) != TRANSACTIONS_RULES {
        return None;
    }
    Some(Scenario { actions: from_value(&json::parse(ACTIONS).ok()?).ok()?, ..document.clone() })
}

/// The 32-bit FNV-1a hash of a text. Saved progress and result links contain these hashes, so the function
/// must never change.
pub const fn text_hash(text: &str) -> u32 {
    let mut hash: u32 = 0x811c_9dc5;
    let mut index = 0;
    while index < text.len() {
        hash = (hash ^ text.as_bytes()[index] as u32).wrapping_mul(0x0100_0193);
        index += 1;
    }
    hash
}

/// A hash of everything that affects grading: the runs, tools, goals and the positions of the right answers.
/// Translating or rewording a lesson does not change it.
pub fn rules_hash(document: &Scenario, lesson: &Lesson) -> u32 {
    let mut rules = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        if let Some(mut run) = opening_scenario(document, lesson, index) {
            // A link omits defaults that the lesson's file may spell out.
            catalog().leave_out_defaults(&mut run);
            let run = run_as_json(&run);
            rules.extend(RUN_FIELDS.iter().copied().filter_map(|name| run.get(name).cloned()));
        }
        rules.push(to_value(&step.at));
        rules.push(to_value(&step.tools));
        let answers = step.question.iter().flat_map(|question| &question.answers);
        rules.extend(answers.map(|answer| Value::Bool(answer.right)));
        if let Some(goal) = &step.goal {
            rules.push(to_value(&goal.when));
            rules.push(to_value(&goal.faults));
        }
    }
    let hash = text_hash(&json::compact(&Value::Array(rules)));
    RESTATED_RULES.iter().find(|(restated, _)| *restated == hash).map_or(hash, |(_, released)| *released)
}

/// A hash of a lesson's title, rules and tasks. It survives corrections to explanations and hints.
pub fn content_hash(document: &Scenario, lesson: &Lesson) -> u32 {
    let mut content = format!("{} {}", rules_hash(document, lesson), document.title);
    for step in &lesson.steps {
        content.push('\n');
        content.push_str(task_text(step));
    }
    text_hash(&content)
}

fn task_text(step: &Step) -> &str {
    match (&step.question, &step.goal) {
        (Some(question), _) => &question.text,
        (None, Some(goal)) => &goal.text,
        (None, None) => &step.text,
    }
}

/// The built-in lesson or challenge with this id, and the document that contains it.
pub fn built_in(id: &str) -> Option<(Scenario, Lesson)> {
    let document = read(gallery::document(id).filter(|_| gallery::is_lesson(id))?, catalog()).ok()?;
    let lesson = from_scenario(&document)?;
    Some((document, lesson))
}

/// The id of the built-in lesson that `document` was opened from, unless it has been modified since.
pub fn built_in_id<'a>(document: &'a Scenario, lesson: &Lesson) -> Option<&'a str> {
    let id = document.view.story.as_deref()?;
    let (original_document, original) = built_in(id)?;
    (content_hash(&original_document, &original) == content_hash(document, lesson)).then_some(id)
}
