//! Turns a text that is a whole script into a scenario's actions.

use netsplit_protocols::parts::capabilities::script::SessionStatement;
use netsplit_protocols::registry;
use netsplit_scenario::{Action, Scenario};

use super::{ScriptFormat, Statement, render};
use crate::catalog::defaults::default_scenario;
use crate::i18n::text::translate;
use crate::run::script::InvalidAction;

/// The longest text that is read, including its comments and its output (bytes).
pub const MAX_TEXT_BYTES: usize = 100_000;
/// The number of characters by which a message identifies a statement.
const MAX_QUOTED_CHARS: usize = 60;

impl ScriptFormat {
    /// Replaces the script with the one in `text`, and returns what the user should know about how it was read. Returns
    /// `None`, and changes nothing, if the text has only plain statements.
    ///
    /// # Errors
    /// Returns the reason, in the active language, why the script cannot run. The scenario may have changed.
    pub fn read_whole(self, scenario: &mut Scenario, text: &str) -> Result<Option<Vec<String>>, String> {
        if text.len() > MAX_TEXT_BYTES {
            return Err(translate("script-text-too-long", &[("max", (MAX_TEXT_BYTES / 1000).to_string())]));
        }
        let Some(whole) = self.script.read_whole(text).map_err(|reason| render(&reason))? else {
            return Ok(None);
        };
        for (id, value) in whole.settings {
            scenario
                .system
                .params
                .insert(id.to_owned(), value.parse::<u64>().map_or_else(|_| value.into(), Into::into));
        }
        if let Some(setup) = &whole.setup {
            self.set_setup(scenario, setup);
        }
        // The faults and the later changes of data were timed for the previous script.
        scenario.faults.clear();
        scenario.actions.retain(|action| self.is_setup(action));
        let statements = whole
            .statements
            .into_iter()
            .map(|SessionStatement { session: node, text }| Statement::new(node, text));
        self.set_statements(scenario, &statements.collect::<Vec<_>>(), &[]);
        let blame = |action: &Action, reason: String| {
            let start: String = self.text(action).chars().take(MAX_QUOTED_CHARS).collect();
            let statement = if start == self.text(action) { start } else { start + "…" };
            // An error in the initial data already quotes the statement that caused it.
            if self.is_setup(action) {
                reason
            } else {
                translate("script-refused-statement", &[("statement", statement), ("reason", reason)])
            }
        };
        for action in &scenario.actions {
            self.check(&action.kind, self.text(action)).map_err(|reason| blame(action, reason))?;
        }
        self.check_together(scenario)
            .map_err(|InvalidAction { index, reason }| blame(&scenario.actions[index], reason))?;
        Ok(Some(whole.remarks.iter().map(render).collect()))
    }
}

/// A scenario that was made from a script.
#[derive(Clone, Debug)]
pub struct ScriptScenario {
    pub scenario: Scenario,
    /// Remarks on how the script was read.
    pub remarks: Vec<String>,
}

/// Returns a scenario of the first system that reads `text` as a whole script.
///
/// # Errors
/// Returns the reason, in the active language, why the script cannot run.
pub fn scenario_for(text: &str) -> Result<ScriptScenario, String> {
    for entry in registry::index().filter(|it| registry::capabilities(it.pattern, it.id).script.is_some()) {
        let mut scenario = default_scenario(entry.pattern, entry.id);
        let Some(format) = ScriptFormat::of(&scenario) else { continue };
        if let Some(remarks) = format.read_whole(&mut scenario, text)? {
            return Ok(ScriptScenario { scenario, remarks });
        }
    }
    Err(translate("script-not-whole", &[]))
}
