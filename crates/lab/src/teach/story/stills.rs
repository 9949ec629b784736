//! The picture at each moment of a story, and the checks that it has to pass.

use netsplit_scenario::{Moment, Problems, Scenario};
use netsplit_sim::time::Nanos;
use netsplit_stage::{Figure, InFlight, Options, Picture, Size, Snapshot, Spotlight};

use super::moments::MomentSearch;
use crate::present::export::poster;
use crate::present::stage::{background_kinds, simplify_for_story, stage_snapshot, still_messages};
use crate::present::thumbnail::seek_to_thumbnail;
use crate::run::experiment::Experiment;

const EVENT_BUDGET: u64 = 1 << 20;

/// The space for the map and the board on one kind of screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StageSize {
    pub name: &'static str,
    pub width: f64,
    pub height: f64,
}

/// The space that the page gives the map and the board in a story. The first is
/// the desktop size, at which everything in the spotlight must be visible.
pub const STAGE_SIZES: [StageSize; 4] = [
    StageSize { name: "desktop", width: 1366.0, height: 479.0 },
    StageSize { name: "presentation", width: 960.0, height: 350.0 },
    StageSize { name: "embed", width: 720.0, height: 396.0 },
    StageSize { name: "phone", width: 390.0, height: 472.0 },
];

/// The stage at one instant, usually a moment of a story.
#[derive(Clone, Debug)]
pub struct Still {
    /// The moment's index in the scenario, if the picture shows one.
    pub moment: Option<usize>,
    /// The simulated time.
    pub time: Nanos,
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
    let mut experiment = open(scenario)?;
    let still = |(index, time): (usize, u64)| {
        while !experiment.advance(time, EVENT_BUDGET).done {}
        Still::new(&experiment, Some(index))
    };
    Ok(moment_times(scenario)?.into_iter().map(still).collect())
}

/// Returns the stage at a story's decisive moment. For any other scenario, it picks a busy instant shortly after
/// the first fault.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn representative_still(scenario: &Scenario) -> Result<Still, Problems> {
    let (experiment, moment) = representative_run(scenario)?;
    Ok(Still::new(&experiment, moment))
}

/// Returns the run at the time of the [`representative_still`], and the index of the decisive moment.
pub(super) fn representative_run(scenario: &Scenario) -> Result<(Experiment, Option<usize>), Problems> {
    let decisive =
        moment_times(scenario)?.into_iter().find(|(index, _)| scenario.moments[*index].spotlight.decisive);
    let time = match decisive {
        Some((_, time)) => time,
        None => seek_to_thumbnail(&mut open(scenario)?).time,
    };
    let mut experiment = open(scenario)?;
    while !experiment.advance(time, EVENT_BUDGET).done {}
    Ok((experiment, decisive.map(|(index, _)| index)))
}

fn open(scenario: &Scenario) -> Result<Experiment, Problems> {
    let mut experiment = Experiment::open(scenario)?;
    experiment.disable_snapshots();
    Ok(experiment)
}

/// Returns the index and the time of each moment that occurs. Only a condition makes this simulate.
fn moment_times(scenario: &Scenario) -> Result<Vec<(usize, Nanos)>, Problems> {
    let within_run = |moment: &Moment| moment.at.filter(|at| *at <= scenario.duration).map(|at| at.0);
    let mut times: Vec<Option<u64>> = scenario.moments.iter().map(within_run).collect();
    if scenario.moments.iter().any(|moment| moment.when.is_some()) {
        let mut experiment = open(scenario)?;
        let mut search = MomentSearch::new(&experiment);
        while !search.advance(&mut experiment, EVENT_BUDGET) {}
        times = search.times.iter().map(|time| time.at()).collect();
    }
    Ok(times.into_iter().enumerate().filter_map(|(index, time)| Some((index, time?))).collect())
}

impl Still {
    /// Captures the stage at the cursor, with the caption and the spotlight of one of the scenario's moments.
    pub fn new(experiment: &Experiment, moment: Option<usize>) -> Self {
        let scenario = experiment.document();
        let mut frame = experiment.frame();
        let spotlight = moment.and_then(|index| scenario.spotlight(index)).unwrap_or_default();
        let board = spotlight.board.or_else(|| scenario.board.clone());
        let caption = moment.and_then(|index| scenario.moments.get(index)).map(|moment| moment.text.clone());
        let mut snapshot = stage_snapshot(experiment, &frame, board.as_deref(), &spotlight.subjects);
        if let Some(caption) = &caption {
            let hidden = background_kinds(experiment, caption);
            frame.messages.retain(|message| !hidden.contains(&message.kind));
            simplify_for_story(experiment, &mut snapshot, &frame, scenario, &hidden);
        }
        Self {
            moment,
            time: frame.time,
            caption: caption.unwrap_or_default(),
            snapshot,
            messages: still_messages(experiment, &frame),
            spotlight: Spotlight { subjects: spotlight.subjects, callout: spotlight.callout },
        }
    }

    fn options(&self, width: f64, height: f64) -> Options {
        let mut options = Options::new(width, height);
        options.spotlight = self.spotlight.clone();
        options
    }

    /// Lays out the map and the board.
    pub fn picture(&self, width: f64, height: f64) -> Picture {
        Picture::new(&self.snapshot, &self.options(width, height))
    }

    /// Renders the moment as an SVG file, in which the map and the board have this size.
    pub fn svg(&self, Size { width, height }: Size, title: &str) -> String {
        poster::svg(&self.snapshot, &self.options(width, height), &self.messages, title, &self.caption)
    }

    /// Describes what is wrong with the picture at any of the [`STAGE_SIZES`]: overlaps, a missing subject or
    /// callout, and untranslated text. A smaller stage only has to show the subject of the callout.
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (order, StageSize { name: size, width, height }) in STAGE_SIZES.into_iter().enumerate() {
            let picture = self.picture(width, height);
            let mut found = picture.problems();
            let is_desktop = order == 0;
            let required = if is_desktop { self.spotlight.subjects.len() } else { 1 };
            let is_missing = |subject: &&String| !picture.anchors.iter().any(|(id, _)| id == *subject);
            let missing: Vec<_> = self.spotlight.subjects.iter().take(required).filter(is_missing).collect();
            if missing.is_empty() && !self.spotlight.callout.is_empty() && picture.callout_area.is_none() {
                found.push("there is no room for the callout".to_owned());
            }
            found.extend(
                missing.iter().map(|subject| format!("the subject \"{subject}\" is not in the picture")),
            );
            let drawn = picture.shapes().filter_map(|shape| match &shape.figure {
                Figure::Text(.., text) => Some(text),
                _ => None,
            });
            // The texts are the same at every size, so they are checked only once.
            let is_raw = |text: &&String| is_desktop && has_placeholder(text);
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

    /// Describes each place where a line crosses a node or a label at any of the [`STAGE_SIZES`]. The picture is
    /// still correct, so these are not among its [problems](Self::problems).
    pub fn crossings(&self) -> Vec<String> {
        let mut crossings = Vec::new();
        for StageSize { name: size, width, height } in STAGE_SIZES {
            let found = self.picture(width, height).crossings(&self.snapshot);
            crossings.extend(found.iter().map(|crossing| format!("{size}: {crossing}")));
        }
        crossings
    }
}

/// Returns whether a text contains a message id, or a missing argument such as `$node`. An amount such as $25 is neither,
/// and nor is a user's value in single quotes.
fn has_placeholder(text: &str) -> bool {
    let is_name = |rest: &str| rest.starts_with(|c: char| c.is_ascii_alphabetic());
    let is_raw = |part: &str| part.split('$').skip(1).any(is_name) || part.contains("scene-");
    text.split('\'').step_by(2).any(is_raw) || text.contains('\u{fdd0}')
}
