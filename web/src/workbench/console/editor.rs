//! The draft of a script in the dialog that edits it.

use netsplit_lab::run::script::{InvalidAction, ScriptFormat, Statement};
use netsplit_lab::scenario::Scenario;

use super::entry::Field;
use super::model::{check_length, parse};

pub struct Editor {
    pub setup: String,
    pub statements: Vec<Statement>,
    /// The reason why the draft could not run, and the field to correct, if there is one.
    pub error: Option<(Option<Field>, String)>,
    /// The index of the statement that has just been moved or added, or that has replaced a removed one.
    pub current: usize,
    /// The run's setup and statements, which the draft is a change to.
    base: (String, Vec<Statement>),
}

impl Editor {
    pub fn new(format: ScriptFormat, scenario: &Scenario) -> Self {
        let statements = format.statements(scenario).into_iter().map(|(_, statement)| statement);
        let base: (String, Vec<Statement>) = (format.setup(scenario).to_owned(), statements.collect());
        Self { setup: base.0.clone(), statements: base.1.clone(), error: None, current: 0, base }
    }

    pub fn is_changed(&self) -> bool {
        self.setup != self.base.0 || self.statements != self.base.1
    }

    /// Takes over the changes to the run's script that do not conflict with the draft, such as a further statement.
    /// Returns whether the script has changed.
    pub fn rebase(&mut self, format: ScriptFormat, scenario: &Scenario) -> bool {
        let old = std::mem::replace(&mut self.base, Self::new(format, scenario).base);
        if self.setup == old.0 {
            self.setup.clone_from(&self.base.0);
        }
        let common = old.1.iter().zip(&self.base.1).take_while(|(a, b)| a == b).count();
        if let Some(kept) = self.statements.strip_suffix(&old.1[common..]) {
            self.statements = [kept, &self.base.1[common..]].concat();
        }
        old != self.base
    }

    pub fn field(&mut self, field: Field) -> Option<&mut String> {
        match field {
            Field::Setup => Some(&mut self.setup),
            Field::Statement(index) => Some(&mut self.statements.get_mut(index)?.text),
            Field::Session(index) => Some(&mut self.statements.get_mut(index)?.node),
            Field::Prompt(_) | Field::Paste => None,
        }
    }

    pub fn swap(&mut self, from: usize, to: usize) {
        self.current = from;
        if from.max(to) < self.statements.len() {
            self.statements.swap(from, to);
            self.current = to;
        }
    }

    pub fn remove(&mut self, index: usize) {
        if index < self.statements.len() {
            self.statements.remove(index);
        }
        self.current = index.min(self.statements.len().saturating_sub(1));
    }

    pub fn add(&mut self, node: String) {
        self.current = self.statements.len();
        self.statements.push(Statement::new(node, String::new()));
    }

    /// Writes the draft into a scenario. A field may have several statements, or none.
    pub fn apply(
        &self,
        format: ScriptFormat,
        scenario: &mut Scenario,
    ) -> Result<(), (Option<Field>, String)> {
        format
            .check(format.script.setup_action_for(&self.setup), &self.setup)
            .map_err(|reason| (Some(Field::Setup), reason))?;
        let (mut statements, mut fields) = (Vec::new(), Vec::new());
        for (index, Statement { node, text, .. }) in self.statements.iter().enumerate() {
            let texts = parse(format, text).map_err(|reason| (Some(Field::Statement(index)), reason))?;
            statements.extend(texts.into_iter().map(|text| Statement::new(node.clone(), text)));
            fields.resize(statements.len(), Field::Statement(index));
        }
        check_length(statements.len()).map_err(|reason| (None, reason))?;
        let times: Vec<u64> = format.statements(scenario).into_iter().map(|(at, _)| at).collect();
        let mut edited = scenario.clone();
        format.set_setup(&mut edited, self.setup.trim());
        format.set_statements(&mut edited, &statements, &times);
        format.check_together(&edited).map_err(|InvalidAction { index: action, reason }| {
            // The statements are the last actions.
            let index = (action + fields.len()).checked_sub(edited.actions.len());
            (Some(index.map_or(Field::Setup, |index| fields[index])), reason)
        })?;
        *scenario = edited;
        Ok(())
    }
}
