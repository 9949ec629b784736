//! Checks that the answers to a set survive tabs, reloads and imports.

use std::cell::RefCell;
use std::collections::BTreeMap;

use netsplit_practice::{Attempt, Kind, Problem};
use serde_json::json;

use super::model::{Action, Origin, Series};
use super::saved;
use crate::session::work::device::{self, Browser, dice, seeds};
use crate::session::work::kinds::WorkKind;
use crate::session::work::{backup, storage};

const LENGTH: usize = 5;

/// The step of the test at which each problem was answered, which is also the number in the answer.
type Answers = BTreeMap<usize, usize>;

thread_local! {
    static OPEN_SET: RefCell<Series> = RefCell::new(open_set("clock-offset"));
}

fn open_set(kind: &str) -> Series {
    let problems = (1..=LENGTH as u64).map(|seed| Problem::new(Kind::find(kind).unwrap(), seed).unwrap());
    let mut series = Series::new(Origin::Set(kind.to_owned()), problems.collect());
    saved::restore(&mut series);
    saved::save(&mut series);
    series
}

fn act(series: &mut Series, action: Action) {
    series.apply(action, device::now());
    saved::save(series);
}

fn fill_in(series: &mut Series, number: usize) {
    (0..series.number_boxes().len()).for_each(|index| act(series, Action::Type(index, number.to_string())));
}

fn checked_answers(series: &mut Series) -> Answers {
    saved::save(series);
    let number = |attempt: &Attempt, problem: &Problem| {
        attempt.answer().numbers(&problem.question().fields[0].id).unwrap()[0] as usize
    };
    let checked = series.attempts.iter().enumerate().filter(|(_, attempt)| attempt.is_checked());
    checked.map(|(index, attempt)| (index, number(attempt, &series.problems[index]))).collect()
}

#[test]
fn random_actions_keep_the_first_answer_to_each_problem() {
    for seed in seeds() {
        let mut roll = dice(seed);
        let mut browsers = [Browser::new(), Browser::new()];
        let mut models: [Answers; 2] = Default::default();
        let mut files: Vec<(String, Answers)> = Vec::new();
        for step in 0..40 {
            let (side, tab, index) = (roll(2), roll(2), roll(LENGTH));
            let (browser, model) = (&mut browsers[side], &mut models[side]);
            match roll(7) {
                0 => browser.reload(tab),
                1 => files.push((browser.run(tab, backup::export), model.clone())),
                2 if !files.is_empty() => {
                    let (file, answers) = files[roll(files.len())].clone();
                    browser.run(tab, move || backup::import(&file)).unwrap();
                    for (index, step) in answers {
                        model.insert(index, step.min(*model.get(&index).unwrap_or(&step)));
                    }
                }
                choice => {
                    // The other choices leave an unchecked answer behind.
                    let checks = choice >= 5;
                    browser.run(tab, move || {
                        OPEN_SET.with_borrow_mut(|series| {
                            act(series, Action::GoTo(index));
                            fill_in(series, step);
                            act(series, if checks { Action::Check } else { Action::GoTo(index + 1) });
                        })
                    });
                    if checks {
                        model.entry(index).or_insert(step);
                    }
                }
            }
            // The other tab stays as it is, so it acts on outdated answers.
            let found = browser.run(tab, || OPEN_SET.with_borrow_mut(checked_answers));
            assert_eq!(found, *model, "seed {seed}, step {step}");
        }
    }
}

#[test]
fn an_answer_that_full_storage_refuses_survives_a_reload() {
    let mut browser = Browser::new();
    for index in [0, 1] {
        browser.profile.lock().unwrap().is_full = index == 1;
        browser.run(0, move || {
            OPEN_SET.with_borrow_mut(|series| {
                act(series, Action::GoTo(index));
                fill_in(series, 7);
                act(series, Action::Check);
            })
        });
    }
    browser.reload(0);
    assert_eq!(browser.run(0, || OPEN_SET.with_borrow_mut(checked_answers)), Answers::from([(0, 7), (1, 7)]));
    assert!(browser.run(0, backup::has_unsaved_work));
}

#[test]
fn an_outdated_tab_cannot_replace_a_later_step() {
    let (mut first, mut second) = (open_set("vector-clocks"), open_set("vector-clocks"));
    assert!(storage::keys().is_empty());
    for number in [1, 2] {
        fill_in(&mut first, number);
        act(&mut first, Action::Check);
        act(&mut first, Action::Continue);
    }
    act(&mut second, Action::GiveUp);
    assert_eq!((second.attempts[0].step(), &second.attempts), (2, &first.attempts));
}

#[test]
fn an_answer_that_was_stored_without_its_time_counts_as_the_first() {
    let mut outdated = open_set("clock-offset");
    let mut stored = outdated.to_json();
    let field = outdated.problems[0].question().fields[0].id.clone();
    stored["problems"][0].as_object_mut().unwrap().remove("times");
    stored["problems"][0]["attempt"] = json!({"answer": {field: ["7"]}, "step": 0, "checked": true});
    storage::set(WorkKind::Set, "clock-offset", &stored.to_string());
    act(&mut outdated, Action::GiveUp);
    assert_eq!(checked_answers(&mut outdated), Answers::from([(0, 7)]));
}
