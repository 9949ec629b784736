//! The sessions' inputs and their history, and the scenario that results from running what was typed.

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::script::{InvalidAction, ScriptFormat, Statement};
use netsplit_lab::scenario::Scenario;

/// Each change replays the whole script at once, which has to stay fast.
pub const MAX_STATEMENTS: usize = 200;

/// The input of one session.
#[derive(Clone, Default)]
pub struct Prompt {
    pub text: String,
    /// How far the user has gone back in the history.
    depth: usize,
    /// The text from before that.
    unsent: String,
}

impl Prompt {
    /// Goes back by `steps` in a history whose newest statement is the last.
    pub fn recall(&mut self, history: &[String], steps: isize) {
        if self.depth == 0 {
            self.unsent.clone_from(&self.text);
        }
        self.depth = self.depth.saturating_add_signed(steps).min(history.len());
        self.text.clone_from(history.get(history.len() - self.depth).unwrap_or(&self.unsent));
    }
}

/// Makes `text` the newest entry of a history.
pub fn remember(history: &mut Vec<String>, text: &str) {
    history.retain(|other| other != text);
    history.push(text.to_owned());
}

/// Splits typed text into statements, and fails unless the system accepts them all.
pub fn parse(format: ScriptFormat, text: &str) -> Result<Vec<String>, String> {
    let texts = format.script.split(text);
    for (number, text) in (1..).zip(&texts) {
        let checked = format.check(format.script.statement_action(), text);
        checked.map_err(|reason| refusal(number, texts.len(), reason))?;
    }
    Ok(texts)
}

/// Says which of `count` statements has a problem.
fn refusal(number: usize, count: usize, reason: String) -> String {
    match count {
        1 => reason,
        _ => translate("script-refused", &[("number", number.to_string()), ("reason", reason)]),
    }
}

pub fn check_length(count: usize) -> Result<(), String> {
    if count > MAX_STATEMENTS {
        return Err(translate("script-too-many", &[("max", MAX_STATEMENTS.to_string())]));
    }
    Ok(())
}

/// Adds statements for the session on `node` to the end of the script. They also follow the cursor, `now`, so that
/// a timeout that the user has waited for still expires.
pub fn append(
    format: ScriptFormat,
    scenario: &mut Scenario,
    node: &str,
    texts: &[String],
    now: Nanos,
) -> Result<(), String> {
    let (mut times, mut statements): (Vec<u64>, Vec<Statement>) =
        format.statements(scenario).into_iter().unzip();
    let interval = format.script.interval();
    let last = times.last().copied().or((!scenario.faults.is_empty()).then_some(0));
    if let Some(last) = last {
        // The next statement comes a whole number of intervals after the last one, and not before the cursor.
        times.push(last + now.saturating_sub(last).max(1).next_multiple_of(interval));
    }
    statements.extend(texts.iter().map(|text| Statement::new(node.to_owned(), text.clone())));
    check_length(statements.len())?;
    format.set_statements(scenario, &statements, &times);
    format.check_together(scenario).map_err(|InvalidAction { index: action, reason }| {
        // The new statements are the last actions.
        refusal((action + texts.len() + 1).saturating_sub(scenario.actions.len()), texts.len(), reason)
    })
}

/// Removes whatever describes the script that the scenario had before. A title that the user chose stays.
pub fn forget_story(scenario: &mut Scenario) {
    if !scenario.moments.is_empty() || !scenario.topics.is_empty() {
        (scenario.title, scenario.notes) = Default::default();
    }
    scenario.copy_story_from(&Scenario::default());
    (scenario.topics, scenario.expect, scenario.view.story) = Default::default();
}
