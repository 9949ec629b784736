//! Turns the address after `#practice/` into a series of problems.
//!
//! | Address | Opens |
//! | --- | --- |
//! | `KIND`, `KIND/SEED` or `KIND/SEED/CHECK` | One problem, with a random seed if there is none |
//! | `review` | The tab's unfinished review, or a new one |
//! | `set/CODE` | The problems of a sheet or a set |
//! | `result&result=…` | A student's answers to a set |

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::teach::lesson::RESULT_PARAMETER;
use netsplit_on_demand::part;
use netsplit_practice::{Error, Kind, Problem, ProblemSet, Submission};
use serde_json::Value;

use super::model::{Origin, Series};
use super::{progress, random_seed, saved};
use crate::session::course::outline::CourseEntry;
use crate::session::loading::{parts, systems};
use crate::ui::browser;

/// The reason why an address cannot be opened.
pub(super) struct Refusal {
    /// A sentence, or nothing if the address names no problem at all.
    pub reason: String,
    /// The link to what the same seed gives today.
    pub current_link: Option<String>,
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        Self { reason: error.to_string(), current_link: None }
    }
}

impl Refusal {
    pub(super) fn new(message_id: &str) -> Self {
        Self { reason: translate(message_id, &[]), current_link: None }
    }
}

pub(super) enum Opened {
    Series(Series),
    /// These parts have to load first.
    Awaits(Vec<&'static str>),
}

/// Returns the parts that are missing to generate problems of these kinds.
pub(super) fn missing_parts(kinds: &[&Kind]) -> Vec<&'static str> {
    // Only this part can tell which others its runs need.
    let run = Kind::default_scenario;
    if !parts::is_loaded(part::BUILD)
        && kinds.iter().any(|kind| systems::needs_screen(&run(kind), part::BUILD))
    {
        return vec![part::BUILD];
    }
    let required = kinds.iter().flat_map(|kind| systems::for_scenario(&run(kind)));
    parts::missing(&required.collect::<Vec<_>>())
}

/// Builds a series once the systems of these kinds have loaded.
fn once_loaded(kinds: &[&Kind], build: &dyn Fn() -> Result<Series, Refusal>) -> Result<Opened, Refusal> {
    let missing = missing_parts(kinds);
    if missing.is_empty() { build().map(Opened::Series) } else { Ok(Opened::Awaits(missing)) }
}

pub(super) fn open(path: &str) -> Result<Opened, Refusal> {
    let mut opened = match path.split_once('/').unwrap_or((path, "")) {
        ("", _) => return Err(Refusal { reason: String::new(), current_link: None }),
        ("review", _) => open_review(),
        ("set", code) => open_set(code),
        ("result", _) => return open_result(),
        (kind, rest) => open_problem(Kind::find(kind)?, rest),
    }?;
    if let Opened::Series(series) = &mut opened {
        match hosted_state() {
            Some(state) => resume_from_host(series, &state),
            None => saved::restore(series),
        }
    }
    Ok(opened)
}

fn open_problem(kind: &'static Kind, rest: &str) -> Result<Opened, Refusal> {
    let (seed, check) = rest.split_once('/').unwrap_or((rest, ""));
    let seed = if seed.is_empty() { random_seed() } else { Problem::parse_seed(seed)? };
    once_loaded(&[kind], &|| {
        let problem = Problem::new(kind, seed)?;
        if !check.is_empty() && check != problem.check_code() {
            return Err(Refusal {
                current_link: Some(problem.link()),
                ..Refusal::new("practice-error-changed")
            });
        }
        browser::replace_fragment(&problem.link());
        Ok(Series::new(Origin::Single, vec![problem]))
    })
}

fn open_review() -> Result<Opened, Refusal> {
    let saved = saved::in_tab(&Origin::Review);
    let entries = saved["problems"].as_array().filter(|all| saved["index"].as_u64() < Some(all.len() as u64));
    let entry = |entry: &Value| Some((Kind::find(entry["kind"].as_str()?).ok()?, entry["seed"].as_u64()?));
    let mut items: Vec<(&Kind, u64)> = entries.into_iter().flatten().filter_map(entry).collect();
    if items.is_empty() {
        // The lessons' lengths tell which of them are finished.
        if !parts::is_loaded(part::LIBRARY) {
            return Ok(Opened::Awaits(vec![part::LIBRARY]));
        }
        let kinds = progress::review_kinds(&progress::load(), &CourseEntry::load_all());
        items = kinds.into_iter().map(|kind| (kind, random_seed())).collect();
    }
    if items.is_empty() {
        return Err(Refusal::new("practice-error-no-review"));
    }
    once_loaded(&items.iter().map(|(kind, _)| *kind).collect::<Vec<_>>(), &|| {
        let problems = items.iter().map(|(kind, seed)| Problem::new(kind, *seed));
        Ok(Series::new(Origin::Review, problems.collect::<Result<_, _>>()?))
    })
}

fn open_set(code: &str) -> Result<Opened, Refusal> {
    let set = ProblemSet::from_code(code)?;
    once_loaded(&set.kinds(), &|| {
        let problems = set.problems()?;
        Ok(Series::new(Origin::Set(set.code(&problems)), problems))
    })
}

fn open_result() -> Result<Opened, Refusal> {
    let submission =
        Submission::decode(&parameter(&browser::url_suffix(), RESULT_PARAMETER).unwrap_or_default())?;
    let set = submission.set()?;
    once_loaded(&set.kinds(), &|| {
        let problems = set.problems()?;
        let origin = Origin::Result { name: submission.name().to_owned(), code: set.code(&problems) };
        let mut series = Series::new(origin, problems);
        (series.attempts, series.index) = (submission.attempts(&series.problems), series.problems.len());
        Ok(series)
    })
}

/// Returns the state that a learning platform has kept, if the host page is one.
pub(super) fn hosted_state() -> Option<String> {
    parameter(&browser::url_suffix(), "progress")
}

fn resume_from_host(series: &mut Series, state: &str) {
    let submission =
        Submission::decode(state).ok().filter(|it| series.origin == Origin::Set(it.code().to_owned()));
    if let Some(submission) = submission {
        series.attempts = submission.attempts(&series.problems);
        series.index = series.outcomes().iter().position(Option::is_none).unwrap_or(series.problems.len());
    }
}
