//! Handles search messages, and starts and stops the workers.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::Scenario;

use super::entry::{SEARCH_RUNNER, Search};
use super::form::{RUN_LIMITS, SearchForm};
use super::model::{SearchJob, SearchMsg, SearchSheet, Stage, bare_run};
use crate::session::context::Context;
use crate::session::intent::overlay::Dialog;
use crate::session::loading::systems;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::story_link::STORY_SUFFIX;
use crate::session::navigation::suspend::{return_from_story, watch_story};
use crate::session::workers::job::{Job, RunnerSetup, encode};
use crate::session::workers::pool::MAX_WORKERS;
use crate::ui::browser;

/// Selects the button that starts or stops the search.
const START_BUTTON_SELECTOR: &str = ".find-go";
/// Select the "Watch it" button, and the pane with the result.
const WATCH_BUTTON_SELECTOR: &str = ".find-result .solid";
const RESULT_SELECTOR: &str = ".find-result";

pub fn update(search: &mut Search, cx: &mut Context, msg: SearchMsg) {
    match msg {
        SearchMsg::Open | SearchMsg::Simplify => open_sheet(search, cx, msg == SearchMsg::Simplify),
        SearchMsg::Return => return_from_story(cx),
        _ => {}
    }
    let Some(sheet) = search.sheet.as_deref_mut() else { return };
    let form = &mut sheet.form;
    match msg {
        SearchMsg::Open | SearchMsg::Return => {}
        SearchMsg::SelectTarget(index) => form.select(index),
        SearchMsg::ToggleFaults(index) => form.faults[index].is_allowed ^= true,
        SearchMsg::SetStartsNow(starts_now) => form.starts_now = starts_now,
        SearchMsg::SetRunLimit(run_limit) => form.run_limit = run_limit,
        SearchMsg::Simplify => {
            let job = SearchJob::simplify(sheet.scenario.clone(), browser::now_ms);
            sheet.job = Some(Rc::new(RefCell::new(job)));
            run_job(search, cx);
        }
        SearchMsg::Start | SearchMsg::AllowAllFaults => {
            for choice in &mut form.faults {
                choice.is_allowed |= msg == SearchMsg::AllowAllFaults;
            }
            let job = SearchJob::search(sheet.scenario.clone(), form, browser::now_ms);
            sheet.job = Some(Rc::new(RefCell::new(job)));
            run_job(search, cx);
        }
        SearchMsg::Continue(run_limit) => {
            if RUN_LIMITS.contains(&run_limit) {
                form.run_limit = run_limit;
            }
            sheet.job.iter().for_each(|job| job.borrow_mut().resume(run_limit));
            run_job(search, cx);
        }
        SearchMsg::Stop | SearchMsg::Clear => {
            let keeps_result = match &sheet.job {
                Some(job) if msg == SearchMsg::Stop => job.borrow_mut().stop(),
                _ => false,
            };
            if !keeps_result {
                sheet.job = None;
            }
            if sheet.is_simplifying && sheet.job.is_none() {
                set_dialog(cx, None);
            }
            run_job(search, cx);
        }
        SearchMsg::CopyLink => {
            if let Some(story) = story(sheet) {
                cx.copy_text(&(browser::base_url() + &netsplit_lab::link(story) + STORY_SUFFIX));
            }
        }
        SearchMsg::Watch => {
            if let Some(story) = story(sheet) {
                watch_story(cx, story);
            }
        }
        SearchMsg::WatchFix => {
            if let Some(story) = story(sheet).and_then(|story| story.with_fix()) {
                watch_story(cx, story);
            }
        }
    }
}

/// Opens the dialog. It keeps its choices and its result unless the run has changed.
fn open_sheet(search: &mut Search, cx: &mut Context, is_simplifying: bool) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let scenario = bare_run(session.current_branch_document());
    let mut sheet = search.sheet.take().filter(|sheet| sheet.scenario == scenario).unwrap_or_else(|| {
        let form = SearchForm::new(&scenario, session.experiment());
        Box::new(SearchSheet { scenario, form, offers_simplify: false, job: None, is_simplifying })
    });
    if sheet.is_simplifying != is_simplifying {
        (sheet.is_simplifying, sheet.job) = (is_simplifying, None);
    }
    sheet.form.now = Some(session.now()).filter(|now| (1..session.duration()).contains(now));
    let panels = &cx.run.panels;
    let has_violation = !panels.violations.is_empty() || !panels.invariant_violations.is_empty();
    sheet.offers_simplify =
        has_violation && cx.ui.lesson.as_ref().is_none_or(|lesson| lesson.has_tool("simplify"));
    search.sheet = Some(sheet);
    set_dialog(cx, Some(Dialog::Search));
}

/// Stops the workers, and starts new ones if the sheet's job is running.
fn run_job(search: &mut Search, cx: &mut Context) {
    search.workers.stop();
    let Some(sheet) = search.sheet.as_ref().filter(|_| cx.ui.dialog == Some(Dialog::Search)) else { return };
    // The button that was pressed may be gone after the next render.
    cx.focus.pending_selector = Some(START_BUTTON_SELECTOR);
    let Some(job) = sheet.job.as_ref().filter(|job| job.borrow().is_running()) else { return };
    let parts = systems::for_explaining_worker(&sheet.scenario);
    let setup = RunnerSetup { kind: SEARCH_RUNNER, parts, data: encode(&job.borrow().subject) };
    // Each step of shrinking depends on the previous one.
    let max_workers = if job.borrow().stage == Stage::Searching { MAX_WORKERS } else { 1 };
    search.workers.start(job.clone(), setup, max_workers);
}

/// Returns the story of the violation that the sheet shows.
fn story(sheet: &SearchSheet) -> Option<Scenario> {
    match &sheet.job.as_ref()?.borrow().stage {
        Stage::Found(counterexample) => Some(counterexample.story.clone()),
        _ => None,
    }
}

/// Advances the job, or stops it if the dialog has closed. Returns whether the page needs to render.
pub fn poll(search: &mut Search, cx: &mut Context, budget_ms: f64) -> bool {
    let Some(sheet) = search.sheet.as_deref_mut() else { return false };
    if cx.ui.dialog != Some(Dialog::Search) {
        search.workers.stop();
        if let Some(job) = &sheet.job {
            let has_result = job.borrow_mut().stop();
            // Stopped shrinking would go on to explain, which needs the workers.
            if !has_result || job.borrow().is_running() {
                sheet.job = None;
            }
        }
        return false;
    }
    let needs_render = search.workers.poll(budget_ms);
    if needs_render
        && sheet.is_simplifying
        && sheet.job.as_ref().is_some_and(|job| !job.borrow().is_running())
    {
        // The Stop button, which had the focus, is about to disappear.
        cx.focus.pending_selector =
            Some(if story(sheet).is_some() { WATCH_BUTTON_SELECTOR } else { RESULT_SELECTOR });
    }
    needs_render
}
