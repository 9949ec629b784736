//! Records where a design and its values came from. None of this affects a run.

use super::{Design, Part, StepPath};
use crate::Duration;
use crate::record::{FieldVisitor, Record};
use crate::section::Contents;

/// The name of the top-level field that holds an [`Origin`].
pub(crate) const FIELD: &str = "imported";
/// The names of the lists in [`Marks`].
pub(crate) const LISTS: [&str; 2] = ["guessed", "measured"];
/// The fields of a part that can have a mark, besides its parameters.
pub(crate) const PART_FIELDS: [&str; 3] = ["system", "nodes", "mix"];

/// The source of a value that nobody typed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A rule of thumb, which the user should replace.
    Guessed,
    /// A measurement of a real system.
    Measured,
}

/// The marks on the settings of one part, endpoint or step. An [override](Design::set) clears its setting's mark.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The names of the settings that are guesses, such as `workers` or `nodes`.
    pub guessed: Vec<String>,
    /// The names of the settings that were measured.
    pub measured: Vec<String>,
}

impl Marks {
    pub fn get(&self, setting: &str) -> Option<Mark> {
        let is_in = |list: &[String]| list.iter().any(|name| name == setting);
        if is_in(&self.guessed) {
            Some(Mark::Guessed)
        } else {
            is_in(&self.measured).then_some(Mark::Measured)
        }
    }

    /// Replaces or clears a setting's mark.
    pub fn set(&mut self, setting: &str, mark: Option<Mark>) {
        self.retain(&|name| name != setting);
        match mark {
            Some(Mark::Guessed) => self.guessed.push(setting.to_owned()),
            Some(Mark::Measured) => self.measured.push(setting.to_owned()),
            None => {}
        }
    }

    /// Keeps only the marks of the settings for which `keep` is true.
    pub fn retain(&mut self, keep: &dyn Fn(&str) -> bool) {
        for list in [&mut self.guessed, &mut self.measured] {
            list.retain(|name| keep(name));
        }
    }

    pub(super) fn visit(&mut self, visitor: &mut FieldVisitor<'_>) {
        let [guessed, measured] = LISTS;
        visitor.optional(guessed, &mut self.guessed);
        visitor.optional(measured, &mut self.measured);
    }
}

impl Part {
    /// Returns the marks of the part, which has the default path, and of each of its endpoints and steps.
    pub fn all_marks(&self) -> Vec<(StepPath, &Marks)> {
        let mut all = vec![(StepPath::default(), &self.marks)];
        all.extend(
            (0..)
                .zip(&self.endpoints)
                .map(|(index, endpoint)| (StepPath::root(Some(index)), &endpoint.marks)),
        );
        all.extend(self.step_tree().into_iter().map(|(path, step)| (path, &step.marks)));
        all
    }
}

impl Design {
    /// Returns the [dotted names](Self::set) of the settings with this mark.
    pub fn marked(&self, mark: Mark) -> Vec<String> {
        let mut names = Vec::new();
        for part in &self.parts {
            for (path, marks) in part.all_marks() {
                let list = if mark == Mark::Guessed { &marks.guessed } else { &marks.measured };
                names.extend(list.iter().map(|name| format!("{}.{name}", part.dotted_name(&path))));
            }
        }
        names
    }
}

/// The traces from which a design was imported. Later edits do not change it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Origin {
    /// The number of traced requests.
    pub requests: u64,
    /// The number of real requests for each traced one, if the user gave it.
    pub sampling: Option<f64>,
    /// The one-way network latency, if the traces showed it.
    pub latency: Option<Duration>,
    /// The number of endpoints whose latency was compared with a simulation.
    pub endpoints: Option<u64>,
    /// The number of those whose p50 and p99 were within [`Self::TOLERANCE_PERCENT`].
    pub matched: Option<u64>,
}

impl Origin {
    /// The largest difference between a simulated and a measured latency that counts as a match.
    pub const TOLERANCE_PERCENT: u32 = 5;
}

impl Record for Origin {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("requests", &mut self.requests);
        visitor.optional("sampling", &mut self.sampling);
        visitor.optional("latency", &mut self.latency);
        visitor.optional("endpoints", &mut self.endpoints);
        visitor.optional("matched", &mut self.matched);
    }
}

impl Contents for Origin {}
