//! Answers the requests about scorecards, from the script that shows them and from the build.

use std::cell::RefCell;

use netsplit_lab::scenario::json;
use netsplit_lab::teach::scorecard::{Outcome, Runner, Scorecard};
use netsplit_on_demand::{on_demand, part};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::replies;
use crate::session::workers::job::{decode, encode};

thread_local! {
    /// The scorecard whose cells are being measured, with its text.
    static LATEST: RefCell<Option<(String, Scorecard, Runner)>> = const { RefCell::new(None) };
}

/// Replies with the table, whose cells are still empty.
pub(super) fn open(source: &str) -> Value {
    match Scorecard::read(source) {
        Ok(scorecard) => json!({"table": scorecard.table(), "builtIn": scorecard.built_in_id()}),
        Err(mistakes) => replies::mistakes(&mistakes),
    }
}

/// Replies with a cell.
pub(super) fn measure(source: &str, cell: usize) -> Value {
    LATEST.with_borrow_mut(|latest| {
        if latest.as_ref().is_none_or(|(text, ..)| text != source) {
            *latest = Scorecard::read(source).ok().map(|it| (source.to_owned(), it, Runner::default()));
        }
        let Some((_, scorecard, runner)) = latest else { return Value::Null };
        json!(scorecard.cell(cell, &runner.run(scorecard, cell)))
    })
}

fn built_in(id: &str) -> Result<Scorecard, JsError> {
    Scorecard::read(id).map_err(|mistakes| JsError::new(&json::compact(&replies::mistakes(&mistakes))))
}

/// Runs a built-in scorecard for the build. Returns its id and its outcomes as JSON.
#[wasm_bindgen]
pub fn measure_scorecard(id: &str) -> Result<String, JsError> {
    on_demand!(
        part::SCORECARD,
        built_in(id).map(|scorecard| {
            let mut runner = Runner::default();
            encode(&(
                id,
                Vec::from_iter((0..scorecard.cell_count()).map(|cell| runner.run(&scorecard, cell))),
            ))
        })
    )
}

/// Turns the result of [`measure_scorecard`] into the finished table, as JSON.
#[wasm_bindgen]
pub fn word_scorecard(results: &str) -> Result<String, JsError> {
    on_demand!(part::SCORECARD, {
        let (id, outcomes): (String, Vec<Outcome>) = decode(results).unwrap_or_default();
        built_in(&id).map(|scorecard| encode(&scorecard.finished_table(&outcomes)))
    })
}
