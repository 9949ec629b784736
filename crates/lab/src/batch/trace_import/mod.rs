//! Imports traces as a design, and compares a run of that design with them.
//!
//! A [`Reader`] reduces the files to a [`Model`]. After each change to the [`Answers`], start a new [`Import`]. Its
//! [`Report`] is available at once, in the active language, and gains the simulated latencies when the run ends.
//! In the page, this code and its messages belong to the part `trace_import`.
//!
//! ```
//! use netsplit_lab::batch::trace_import::{Answers, Import, MAX_BYTES, Reader};
//!
//! let mut reader = Reader::new(MAX_BYTES);
//! reader.push(br#"[{"traceId": "a", "id": "1", "kind": "SERVER", "name": "get /cart",
//!     "timestamp": 1000, "duration": 5000, "localEndpoint": {"serviceName": "shop"}}]"#)?;
//! let mut import = Import::start(&reader.finish()?, &Answers::new())?;
//! while !import.advance() {}
//! assert!(import.report().verdict.as_ref().unwrap().is_match);
//! # Ok::<(), netsplit_lab::batch::trace_import::Failure>(())
//! ```

mod comparison;
mod failure;
mod questions;
mod summary;

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::Scenario;
use netsplit_scenario::design::{Category, Design};
use serde::{Deserialize, Serialize};

use crate::i18n::text::translate;
use comparison::Simulation;
pub use comparison::{EndpointRow, Percentiles, Verdict};
pub use failure::Failure;
pub use netsplit_traces::{Answers, Error, Model, Reader};
pub use questions::{Question, Source};
use summary::PartRow;
pub use summary::{Figure, Note};

/// The most bytes of traces, after decompression, that the page reads.
pub const MAX_BYTES: u64 = 200 << 20;

/// Everything that a frontend shows of an import.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The design, which is valid.
    pub scenario: Scenario,
    /// The formats of the files, such as `OpenTelemetry`.
    pub formats: Vec<String>,
    /// The services, the endpoints, the requests, the period and any skipped traces.
    pub summary: Vec<Figure>,
    /// The reasons why traces or parts were left out.
    pub skipped: Vec<Note>,
    /// The irregularities in the traces that were used.
    pub repaired: Vec<Note>,
    /// The ways in which the design may differ from the real system.
    pub caveats: Vec<Note>,
    /// The starting objectives, any added load balancers, and the effect of any guessed CPU limits.
    #[serde(default)]
    pub assumptions: Vec<Note>,
    /// The traffic of each part, in the order of the design.
    pub parts: Vec<PartRow>,
    /// The values that traces cannot reveal.
    pub questions: Vec<Question>,
    /// The measured and the simulated latency of each endpoint and consumer.
    pub endpoints: Vec<EndpointRow>,
    /// The conclusion from `endpoints`, once the run has ended.
    pub verdict: Option<Verdict>,
}

/// A design from traces, and the run that checks it.
pub struct Import {
    report: Report,
    /// `None` after the run has ended.
    simulation: Option<Simulation>,
}

impl Import {
    /// Builds the design, with a guess for each question that has no answer.
    ///
    /// # Errors
    /// Fails if an answer is invalid, or if the answers together exceed the limits of a design.
    pub fn start(model: &Model, answers: &Answers) -> Result<Self, Failure> {
        on_demand!(part::TRACE_IMPORT, {
            let mut import = model.import(answers).map_err(|error| Failure::of_answer(error, model))?;
            import.scenario.title = translate("traces-title", &[]);
            let input = model.summary();
            let mut design = import.scenario.design().unwrap_or_default();
            title_added_parts(&mut design);
            import.scenario.set_design(&design);
            let simulation = Simulation::start(&import).map_err(|problems| Failure::of_design(&problems))?;
            let report = Report {
                formats: input.formats.iter().map(|format| format.name().to_owned()).collect(),
                summary: summary::figures(input, &import, &design),
                skipped: summary::omissions(input),
                repaired: summary::repairs(input),
                caveats: summary::caveats(&import, &design),
                assumptions: summary::assumptions(&import, &design),
                parts: summary::parts(&import, &design),
                questions: import.questions.iter().map(Question::new).collect(),
                endpoints: import.endpoints.iter().map(EndpointRow::new).collect(),
                verdict: None,
                scenario: import.scenario,
            };
            Ok(Self { report, simulation: Some(simulation) })
        })
    }

    /// Simulates for a few milliseconds. Returns whether the run has ended, so that the report is complete.
    pub fn advance(&mut self) -> bool {
        on_demand!(part::TRACE_IMPORT, {
            let has_ended = self.simulation.as_mut().is_some_and(Simulation::advance);
            if has_ended && let Some(simulation) = self.simulation.take() {
                simulation.complete(&mut self.report);
            }
            self.simulation.is_none()
        })
    }

    /// Returns the report so far.
    pub fn report(&self) -> &Report {
        &self.report
    }
}

/// Gives titles to the users and their load balancers, which have no names in the traces.
fn title_added_parts(design: &mut Design) {
    for part in design.parts.iter_mut().filter(|part| part.calls.is_some()) {
        let title = if part.system == Category::Users.id() {
            translate("traces-users", &[])
        } else {
            "HAProxy".to_owned()
        };
        part.title = match part.name.split_once('-') {
            Some((_, number)) => format!("{title} ({number})"),
            None => title,
        };
    }
}

/// Joins names with commas and "and". A long list ends with the number of the others.
fn name_list(names: &[String]) -> String {
    match names {
        [] | [_] => names.concat(),
        [first @ .., last] if first.len() < 4 => {
            translate("traces-list", &[("first", first.join(", ")), ("last", last.clone())])
        }
        _ => translate(
            "traces-long-list",
            &[("first", names[..3].join(", ")), ("count", (names.len() - 3).to_string())],
        ),
    }
}
