//! Handles sweep messages and keeps the sweep in step with the open scenario.

use netsplit_lab::batch::sweep::with_seed;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::encode;
use netsplit_on_demand::{on_demand, part};

use super::model::{DEFAULT_SEED_COUNT, SweepMsg, SweepSheet};
use super::runner::SWEEP_RUNNER;
use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::Context;
use crate::session::intent::overlay::{Sheet, Toast};
use crate::session::loading::systems;
use crate::session::navigation::autosave::is_saved_work;
use crate::session::navigation::open::{open_paused, open_request};
use crate::session::navigation::request;
use crate::session::navigation::suspend::watch_story;
use crate::session::workers::job::RunnerSetup;
use crate::session::workers::pool::{MAX_WORKERS, WorkerPool};
use crate::ui::browser;

/// Selects the button that starts or cancels the sweep.
const START_BUTTON_SELECTOR: &str = ".sweepgo";
const NOTICE_MS: f64 = 6_000.0;

pub fn update_sweep(
    sweep: &mut Option<SweepSheet>,
    sweep_workers: &mut WorkerPool,
    cx: &mut Context,
    msg: SweepMsg,
) {
    if let SweepMsg::SweepGalleryScenario(id) = msg {
        open_request(cx, request::from_gallery(&id), "?story=0");
        // An open dialog means that the scenario failed to load.
        if cx.ui.dialog.is_none() {
            browser::set_scenario_url(&id);
            cx.ui.toast = None;
            refresh_sweep(sweep, sweep_workers, cx);
            cx.route(SheetMsg::Open(Some(Sheet::Sweep)).into());
            cx.route(SweepMsg::Start.into());
        }
        return;
    }
    let Some(sweep_sheet) = sweep.as_mut() else { return };
    sweep_sheet.update(msg.clone());
    match msg {
        SweepMsg::Start => {
            let Some(session) = cx.run.session.as_ref() else { return };
            let document = session.current_branch_document();
            if !on_demand!(part::SHEETS, sweep_sheet.start(&document)) {
                cx.focus.pending_selector = Some(".sweepvary input");
                return;
            }
            let links: Vec<String> = sweep_sheet
                .sweeps
                .borrow()
                .iter()
                .map(|sweep| format!("#s={}", encode(&sweep.scenario)))
                .collect();
            let parts = systems::for_worker(&document);
            let setup = RunnerSetup { kind: SWEEP_RUNNER, parts, data: links.join("\n") };
            sweep_workers.start(sweep_sheet.sweeps.clone(), setup, MAX_WORKERS);
            cx.focus.pending_selector = Some(START_BUTTON_SELECTOR);
        }
        SweepMsg::Cancel => {
            sweep_workers.stop();
            cx.focus.pending_selector = Some(START_BUTTON_SELECTOR);
        }
        SweepMsg::OpenSeed(seed) => {
            let mut scenario = sweep_sheet.with_sweep(|sweep| with_seed(&sweep.scenario, seed));
            // Keep the playback speed if the user has chosen one.
            let playback = cx.run.session.as_ref().map(|session| &session.playback);
            scenario.view.speed =
                playback.filter(|playback| !playback.auto_speed).map(|playback| playback.speed);
            let text = translate("anew-of-many", &[("seed", seed.to_string())]);
            // The run has another seed, perhaps another setting, and no branches, so it must not replace saved work.
            if is_saved_work(cx) {
                cx.ui.sheet = None;
                watch_story(cx, scenario.without_story());
                cx.show_toast(Toast::notice(text, NOTICE_MS));
            } else if open_paused(cx, scenario) {
                cx.show_toast(Toast::undoable(text, NOTICE_MS));
                cx.focus.pending_selector = Some(".play");
            }
        }
        _ => {}
    }
}

/// Replaces the sweep with a new one if the open scenario has changed.
pub fn refresh_sweep(sweep: &mut Option<SweepSheet>, sweep_workers: &mut WorkerPool, cx: &Context) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let document = session.current_branch_document();
    if !sweep.as_ref().is_some_and(|sweep_sheet| sweep_sheet.matches(&document)) {
        let seed_count = sweep.as_ref().map_or(DEFAULT_SEED_COUNT, |old| old.seed_count);
        sweep_workers.stop();
        *sweep = Some(SweepSheet::new(&document, seed_count));
    }
}

/// Advances the sweep while its sheet is open. Returns whether the sheet should be rendered again.
pub fn poll_sweep(
    sweep: &mut Option<SweepSheet>,
    sweep_workers: &mut WorkerPool,
    cx: &Context,
    budget_ms: f64,
) -> bool {
    let is_open = cx.ui.sheet == Some(Sheet::Sweep);
    let Some(sweep_sheet) = sweep.as_mut().filter(|_| is_open) else { return false };
    let needs_render = sweep_workers.poll(budget_ms);
    if needs_render {
        sweep_sheet.worker_count = sweep_workers.worker_count();
    }
    needs_render
}
