//! The checks that every kind has to pass. A kind's own file supplies an independent solver.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::Once;

use netsplit_lab::i18n::bundle;
use netsplit_lab::run::experiment::bookmark::saved_cursor;
use netsplit_lab::stage::{Color, Figure, svg};
use netsplit_lab::{Experiment, small};
use netsplit_practice::{Answer, Field, Input, KINDS, Kind, Phase, Problem, Question, Table, View};

/// The number of seeds in the default check, and with `--all`.
pub const SAMPLE: u64 = 20;
pub const ALL: u64 = 1000;

/// A solver's only input: the question and the tables, in English.
pub struct Shown {
    pub question: Question,
    pub tables: Vec<Table>,
}

/// A solver's result for one problem.
pub struct Solved {
    /// Every valid answer.
    pub valid: Vec<Answer>,
    /// The class of the answer, whose share is checked.
    pub class: &'static str,
    /// The answer that the classic mistake gives.
    pub mistaken: Answer,
}

/// Defines a kind's tests. `$shares` lists each class of answer with its expected share.
macro_rules! suite {
    ($name:ident, $id:literal, $solve:expr, $shares:expr, $fingerprint:literal) => {
        mod $name {
            use super::*;

            #[test]
            fn a_sample_is_solved() {
                let kind = crate::suite::kind($id);
                crate::suite::check(kind, crate::suite::SAMPLE, $solve, $shares);
                crate::suite::check_links(kind, $fingerprint);
            }

            #[test]
            fn a_thousand_seeds_are_solved() {
                crate::suite::check(crate::suite::kind($id), crate::suite::ALL, $solve, $shares);
            }
        }
    };
}
pub(crate) use suite;

/// Installs English, or the language in `NETSPLIT_LANGUAGE`.
pub fn install_language() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let language = std::env::var("NETSPLIT_LANGUAGE").unwrap_or("en".to_owned());
        let words =
            netsplit_words::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."), &language).unwrap();
        bundle::install(words.bundle().leak());
    });
}

pub fn kind(id: &str) -> &'static Kind {
    install_language();
    Kind::find(id).unwrap()
}

/// Splits a cell such as "A1, A2".
pub fn list(cell: &str) -> Vec<&str> {
    cell.split(", ").filter(|item| !item.is_empty()).collect()
}

pub fn check(kind: &'static Kind, seeds: u64, solve: fn(&Shown) -> Solved, shares: &[(&str, f64)]) {
    let (mut classes, mut exposed, mut fingerprints) = (BTreeMap::new(), 0, Vec::new());
    for seed in 1..=seeds {
        let problem = Problem::new(kind, seed).unwrap();
        let shown = Shown { question: problem.question(), tables: problem.tables() };
        let Solved { valid, class, mistaken } = solve(&shown);
        let is_valid = |answer: &Answer| {
            let words =
                |it: &Answer| Vec::from_iter(shown.question.fields.iter().map(|field| field.format(it)));
            valid.iter().any(|other| words(other) == words(answer))
        };
        assert!(
            is_valid(&problem.solution()),
            "seed {seed}: {:?} is not among {valid:?}",
            problem.solution()
        );
        let changed = shown.question.fields.iter().flat_map(|field| variations(field, &valid[0]));
        for answer in changed.chain(valid.clone()).chain([mistaken.clone(), Answer::default()]) {
            assert_eq!(problem.is_solved_by(&answer), is_valid(&answer), "seed {seed}: {answer:?}");
        }
        for step in 0..shown.question.step_count() {
            assert_eq!(problem.explain(&valid[0], step).mistake, None, "seed {seed}");
        }
        check_presentation(&problem, &mistaken);
        *classes.entry(class).or_insert(0_u64) += 1;
        exposed += u64::from(!is_valid(&mistaken));
        fingerprints.push(problem.fingerprint());
    }
    small::sort(&mut fingerprints);
    fingerprints.dedup();
    println!("{}: {classes:?}, {exposed} expose the mistake, {} differ", kind.id(), fingerprints.len());
    // Three and a half standard deviations of a share of one half.
    let tolerance = 1.75 / (seeds as f64).sqrt();
    for (class, share) in shares {
        let actual = classes.remove(class).unwrap_or(0) as f64 / seeds as f64;
        assert!((actual - share).abs() <= tolerance, "{class}: {actual} instead of {share}");
    }
    assert_eq!(classes, BTreeMap::new(), "classes without a share");
    assert!(exposed * if seeds == ALL { 2 } else { 4 } > seeds, "only {exposed} expose the classic mistake");
    assert!(fingerprints.len() as u64 * 4 > seeds, "only {} different problems", fingerprints.len());
}

/// Returns the answers that differ from `answer` by one small change to a field.
fn variations(field: &Field, answer: &Answer) -> Vec<Answer> {
    let values = answer.get(&field.id).to_vec();
    let ids = field.choices().iter().map(|choice| choice.id.clone());
    let edited = |edit: &dyn Fn(&mut Vec<String>)| {
        let mut values = values.clone();
        edit(&mut values);
        values
    };
    let toggle = |values: &mut Vec<String>, id: &String| match values.contains(id) {
        true => values.retain(|other| other != id),
        false => values.push(id.clone()),
    };
    let changed: Vec<Vec<String>> = match field.input {
        Input::Choice { .. } => ids.map(|id| vec![id]).collect(),
        Input::Set { .. } => ids.map(|id| edited(&|values| toggle(values, &id))).collect(),
        Input::Order { .. } => {
            (1..values.len()).map(|index| edited(&|values| values.swap(index - 1, index))).collect()
        }
        _ => {
            let add = |index: usize, change: i64| {
                edited(&|it| it[index] = (it[index].parse::<i64>().unwrap() + change).to_string())
            };
            (0..values.len()).flat_map(|index| [-2, -1, 1, 2].map(|change| add(index, change))).collect()
        }
    };
    changed.into_iter().map(|values| answer.clone().with(&field.id, values)).collect()
}

/// Checks that every text is translated, and that no label of a picture is cut off or overlaps another.
/// `NETSPLIT_PICTURES=FOLDER` saves the pictures.
pub fn check_presentation(problem: &Problem, wrong: &Answer) {
    let (question, solution, empty) = (problem.question(), problem.solution(), Answer::default());
    let mut texts =
        vec![problem.to_json()["problem"].to_string(), problem.kind().name(), problem.kind().summary()];
    let mut views = vec![View::printed(&empty, Phase::Asking(0)), View::printed(&solution, Phase::Key)];
    for step in 0..question.step_count() {
        for answer in [&empty, wrong, &solution] {
            let mut explanation = problem.explain(answer, step);
            texts.extend(explanation.mistake.take().map(|id| netsplit_lab::i18n::text::translate(id, &[])));
            texts.push(serde_json::to_string(&explanation).unwrap());
        }
        for width in [View::MIN_WIDTH, 700.0, View::MAX_WIDTH] {
            views.extend([
                View::new(width, &empty, Phase::Asking(step)),
                View::new(width, wrong, Phase::Explaining(step)),
            ]);
        }
    }
    for (index, view) in views.iter().enumerate() {
        let picture = problem.draw(view);
        let name = format!("{}-{}-{index}", problem.kind().id(), problem.seed());
        if let Ok(folder) = std::env::var("NETSPLIT_PICTURES") {
            let shapes = svg::group(&picture.shapes, &Color::css_variable);
            let (width, height) = (picture.bounds.width, picture.bounds.height);
            let file = format!(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\">{shapes}</svg>"
            );
            std::fs::write(format!("{folder}/{name}.svg"), file).unwrap();
        }
        assert!(!view.is_print || picture.bounds.height <= View::PRINT_SIZE.1, "{name} is too tall");
        let mut labels = Vec::new();
        for shape in &picture.shapes {
            let Figure::Text(bounds, font, _, text) = &shape.figure else { continue };
            assert!(
                picture.bounds.encloses(*bounds) && font.size >= 11.0,
                "{name}: {text} is cut off or too small"
            );
            assert!(
                !labels.iter().any(|other| bounds.overlaps(*other)),
                "{name}: {text} overlaps another label"
            );
            labels.push(*bounds);
            texts.push(text.clone());
        }
        for target in &picture.targets {
            let field = question.fields.iter().find(|field| field.id == target.field).unwrap();
            assert!(field.choices().iter().any(|choice| choice.id == target.choice), "{name}: {target:?}");
        }
    }
    texts.push(netsplit_lab::i18n::text::translate(
        &format!("practice-{}-common-mistake", problem.kind().id()),
        &[],
    ));
    assert_eq!(texts.iter().find(|text| text.contains("practice-")), None, "seed {}", problem.seed());
}

/// Checks that the first seeds still mean the same problems, and that their runs open.
pub fn check_links(kind: &'static Kind, expected: u32) {
    let problems = Vec::from_iter((1..=5).map(|seed| Problem::new(kind, seed).unwrap()));
    let actual = problems.iter().fold(0, |hash: u32, problem| hash.rotate_left(5) ^ problem.fingerprint());
    assert_eq!(actual, expected, "the problems behind existing links have changed: {actual:#010x}");
    for problem in problems {
        let run = Experiment::open(&problem.run()).unwrap();
        assert!(saved_cursor(&run).is_some_and(|time| time < run.duration()));
    }
    assert!(netsplit_lab::gallery::document(kind.lesson()).is_some());
}

#[test]
fn every_language_has_the_texts_and_room_for_them() {
    if std::env::var("NETSPLIT_LANGUAGE").is_ok() {
        install_language();
        let problems = KINDS.iter().flat_map(|kind| (1..=6).map(|seed| Problem::new(kind, seed).unwrap()));
        return problems.for_each(|problem| check_presentation(&problem, &Answer::default()));
    }
    // A process has only one language.
    for language in ["de", "es"] {
        let mut test = Command::new(std::env::current_exe().unwrap());
        let output = test.arg("every_language_has").env("NETSPLIT_LANGUAGE", language).output().unwrap();
        assert!(output.status.success(), "{language}: {}", String::from_utf8_lossy(&output.stdout));
    }
}
