//! Turns the grades of the guarantees in a scenario's `expect` field into an exit code.

use netsplit_lab::Grade;

use crate::{Failure, output};

/// The expected guarantees that did not hold.
#[derive(Default)]
pub(crate) struct UnmetExpectations {
    messages: Vec<String>,
    has_violation: bool,
}

impl UnmetExpectations {
    /// Records the grade of an expected guarantee. `details` starts with the guarantee's id.
    pub(crate) fn record(&mut self, grade: Grade, details: &str) {
        let label = match grade {
            Grade::Kept => return,
            Grade::Broken | Grade::NeverPromised => {
                self.has_violation = true;
                "violated"
            }
            // The system behaved as it promises to.
            Grade::AssumptionBroken => {
                let warning = format!("warning: {}: {details}", output::grade_label(grade));
                return output::print_error_line(&output::printable(&warning));
            }
            Grade::Undecided => output::grade_label(grade),
        };
        self.messages.push(format!("{label}: {details}"));
    }

    /// Fails if a guarantee is violated or undecided.
    pub(crate) fn into_result(self) -> Result<(), Failure> {
        if self.messages.is_empty() {
            return Ok(());
        }
        let message = Some(output::printable(&self.messages.join("\n")));
        Err(if self.has_violation { Failure::CheckFailed(message) } else { Failure::Undecided(message) })
    }
}

/// Warns about an expected guarantee that has no verdict, such as one about payments in a design without any.
pub(crate) fn warn_not_applicable(id: &str) {
    output::print_error_line(&format!(
        "warning: expect: {id} was not checked, because it does not apply to these settings"
    ));
}
