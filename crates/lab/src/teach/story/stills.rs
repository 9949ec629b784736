//! The picture at each moment of a story, and the checks that it has to pass.

use netsplit_scenario::{Problems, Scenario};
use netsplit_stage::{Figure, InFlight, Options, Picture, Snapshot, Spotlight};

use super::moments::MomentSearch;
use crate::present::export::poster;
use crate::run::experiment::Experiment;

const EVENT_BUDGET: u64 = 1 << 20;

/// The space that the page gives the map and the board in a story, as `(name, width, height)`. The first is
/// the desktop size, at which everything in the spotlight must be visible.
pub const STAGE_SIZES: [(&str, f64, f64); 4] = [
    ("desktop", 1366.0, 450.0),
    ("presentation", 900.0, 350.0),
    ("embed", 720.0, 300.0),
    ("phone", 390.0, 440.0),
];

/// The stage at one moment of a story.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Still {
    /// The moment's index in the scenario.
    pub moment: usize,
    /// The simulated time (ns).
    pub time: u64,
    /// Whether this is the story's decisive moment.
    pub is_decisive: bool,
    /// The moment's text.
    pub caption: String,
    /// The moment's spotlight.
    pub spotlight: Spotlight,
    /// The map and the board.
    pub snapshot: Snapshot,
    /// The messages in flight.
    pub messages: Vec<InFlight>,
}

/// Runs a story, and returns the stage at each moment that occurs.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn stills(scenario: &Scenario) -> Result<Vec<Still>, Problems> {
    let mut experiment = Experiment::open(scenario)?;
    experiment.disable_snapshots();
    let mut search = MomentSearch::new(&experiment);
    let mut stills = Vec::new();
    for (index, moment) in scenario.moments.iter().enumerate() {
        while search.times[index] == super::MomentTime::Ahead {
            search.advance(&mut experiment, EVENT_BUDGET);
        }
        let Some(time) = search.times[index].at() else { continue };
        // A condition can stop the run between two events of one instant. The picture shows all of them, but
        // the search for the next moment has to continue from where it stopped.
        let mut copy = moment.when.as_ref().map(|_| Experiment::open(scenario)).transpose()?;
        if let Some(copy) = &mut copy {
            copy.disable_snapshots();
            while !copy.advance(time, EVENT_BUDGET).done {}
        }
        let shown = copy.as_ref().unwrap_or(&experiment);
        let (frame, spotlight) = (shown.frame(), scenario.spotlight(index));
        stills.push(Still {
            moment: index,
            time,
            is_decisive: spotlight.decisive,
            caption: moment.text.clone(),
            snapshot: shown.stage_snapshot(&frame, spotlight.board.as_deref(), &spotlight.subjects),
            messages: shown.still_messages(&frame),
            spotlight: Spotlight { subjects: spotlight.subjects, callout: spotlight.callout },
        });
    }
    Ok(stills)
}

impl Still {
    fn options(&self, width: f64, height: f64) -> Options {
        let mut options = Options::new(width, height);
        options.spotlight = self.spotlight.clone();
        options
    }

    /// Lays out the map and the board.
    #[must_use]
    pub fn picture(&self, width: f64, height: f64) -> Picture {
        Picture::new(&self.snapshot, &self.options(width, height))
    }

    /// Renders the moment as an SVG file, in which the map and the board have this size.
    #[must_use]
    pub fn svg(&self, width: f64, height: f64, title: &str) -> String {
        poster::svg(&self.snapshot, &self.options(width, height), &self.messages, title, &self.caption)
    }

    /// Describes what is wrong with the picture at any of the [`STAGE_SIZES`]: overlaps, a missing subject or
    /// callout, and untranslated text. A smaller stage only has to show the subject of the callout.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (order, (size, width, height)) in STAGE_SIZES.into_iter().enumerate() {
            let picture = self.picture(width, height);
            let mut found = picture.problems();
            let required = if order == 0 { usize::MAX } else { 1 };
            let is_missing = |subject: &&String| !picture.anchors.iter().any(|(id, _)| id == *subject);
            let missing: Vec<_> = self.spotlight.subjects.iter().take(required).filter(is_missing).collect();
            if missing.is_empty() && !self.spotlight.callout.is_empty() && picture.callout_area.is_none() {
                found.push("there is no room for the callout".to_owned());
            }
            found.extend(
                missing.iter().map(|subject| format!("the subject \"{subject}\" is not in the picture")),
            );
            let drawn = picture.shapes().filter_map(|shape| match &shape.figure {
                Figure::Text(_, _, text) => Some(text),
                _ => None,
            });
            let is_raw =
                |text: &&String| order == 0 && (text.contains("scene-") || text.contains(['$', '\u{fdd0}']));
            found.extend(
                drawn
                    .chain(&picture.omitted)
                    .filter(is_raw)
                    .map(|text| format!("\"{text}\" is not translated")),
            );
            problems.extend(found.into_iter().map(|problem| format!("{size}: {problem}")));
        }
        problems
    }
}
