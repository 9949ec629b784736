//! [`Plan`]: a scenario whose sections are parsed only once.

use std::any::Any;
use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

use crate::design::{Design, Objective, Origin};
use crate::lesson::Question;
use crate::monitoring::Monitoring;
use crate::{Code, Ending, Scenario, Spotlight};

/// A [`Scenario`] together with the typed form of the sections that it stores as JSON.
///
/// A scenario's methods parse such a section on every call, because its public fields may have changed. A plan parses it
/// on first use, and shares the result with its clones. It dereferences to the scenario for everything that needs no
/// parsing, which includes the [manifest](crate::System::manifest) and the [recording](crate::System::recording).
#[derive(Clone, Debug)]
pub struct Plan {
    scenario: Scenario,
    sections: Rc<Sections>,
}

#[derive(Debug, Default)]
struct Sections {
    design: Section,
    objectives: Section,
    origin: Section,
    monitoring: Section,
    code: Section,
    spotlights: Section,
    questions: Section,
    ending: Section,
}

/// The type is erased so that the page downloads the code that drops a section only with the code that reads it.
type Section = OnceCell<Box<dyn Any>>;

fn parse_once<T: Any>(section: &Section, parse: impl FnOnce() -> T) -> &T {
    section.get_or_init(|| Box::new(parse())).downcast_ref().expect("each section has one type")
}

impl Plan {
    /// Creates the plan of a scenario, without validating it.
    pub fn new(scenario: Scenario) -> Self {
        Self { scenario, sections: Rc::default() }
    }

    /// Returns the scenario for editing, and discards the parsed sections.
    pub fn edit(&mut self) -> &mut Scenario {
        self.sections = Rc::default();
        &mut self.scenario
    }

    /// Borrows [`Scenario::design`]. For a single system, the design has no parts.
    pub fn design(&self) -> &Design {
        parse_once(&self.sections.design, || self.scenario.design().unwrap_or_default())
    }

    /// Borrows [`Scenario::objectives`].
    pub fn objectives(&self) -> &[Objective] {
        parse_once(&self.sections.objectives, || self.scenario.objectives()).as_slice()
    }

    /// Borrows [`Scenario::origin`].
    pub fn origin(&self) -> Option<&Origin> {
        parse_once(&self.sections.origin, || self.scenario.origin()).as_ref()
    }

    /// Borrows [`Scenario::monitoring`], or the defaults unless the scenario [has monitoring](Scenario::has_monitoring).
    pub fn monitoring(&self) -> &Monitoring {
        parse_once(&self.sections.monitoring, || self.scenario.monitoring().unwrap_or_default())
    }

    /// Borrows [`System::code`](crate::System::code).
    pub fn code(&self) -> Option<&Code> {
        parse_once(&self.sections.code, || self.scenario.system.code()).as_ref()
    }

    /// Borrows [`Scenario::spotlight`], or returns `None` if there is no such moment.
    pub fn spotlight(&self, moment_index: usize) -> Option<&Spotlight> {
        let parse = || Vec::from_iter((0..self.moments.len()).map(|index| self.scenario.spotlight(index)));
        parse_once(&self.sections.spotlights, parse).get(moment_index)
    }

    /// Borrows [`Scenario::question`].
    pub fn question(&self, moment_index: usize) -> Option<&Question> {
        let parse = || Vec::from_iter((0..self.moments.len()).map(|index| self.scenario.question(index)));
        parse_once(&self.sections.questions, parse).get(moment_index)?.as_ref()
    }

    /// Borrows [`Scenario::ending`].
    pub fn ending(&self) -> Option<&Ending> {
        parse_once(&self.sections.ending, || self.scenario.ending()).as_ref()
    }
}

impl Deref for Plan {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.scenario
    }
}
