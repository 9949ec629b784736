//! Handles the review's messages, and starts and stops its workers.

use netsplit_lab::batch::review::Format;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::Problems;

use super::entry::{REVIEW_RUNNER, ResultId, ReviewMsg};
use super::model::{ReviewJob, Reviews, SharedJob, Status};
use super::view::{self, TITLE_MENU, View};
use crate::build::design::edit::Edit;
use crate::session::context::ui::Ui;
use crate::session::context::{Command, Context};
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Toast};
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::loading::systems;
use crate::session::navigation::history::restore_cursor;
use crate::session::navigation::open::install_session;
use crate::session::navigation::suspend::{return_from_story, watch_story};
use crate::session::run::title::run_title;
use crate::session::simulation::playback::PlayState;
use crate::session::workers::job::{Job, RunnerSetup};
use crate::session::workers::pool::WorkerPool;
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Input, Region, Screen, Stages};

/// Each worker holds a whole run, so this bounds the memory.
const MAX_WORKERS: usize = 4;
const NOTICE_MS: f64 = 8000.0;
/// A replay starts this long before the end of its warm-up, which is when a failure is injected.
const LEAD_IN_NS: u64 = 1_000_000_000;
const REPORT_SELECTOR: &str = ".review";

#[derive(Default)]
struct ReviewScreen {
    /// The history id of the design under review.
    history_id: String,
    /// The review stays open, but is not visible, while one of its runs is being watched.
    is_open: bool,
    is_visible: bool,
    reviews: Reviews,
    /// The design's review, or the reason that it cannot have one.
    current: Option<Result<SharedJob, String>>,
    /// Whether the run has changed since `current` was chosen.
    may_be_stale: bool,
    /// The result that was watched last, which gets the focus back.
    watched: Option<ResultId>,
    shows_all_settings: bool,
    workers: WorkerPool,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/review.css"));
    Box::<ReviewScreen>::default()
}

impl ReviewScreen {
    fn job(&self) -> Option<SharedJob> {
        self.current.clone()?.ok()
    }

    fn open(&mut self, cx: &mut Context) {
        if self.history_id != cx.ui.history_id {
            (self.history_id, self.reviews) = (cx.ui.history_id.clone(), Reviews::default());
        }
        (self.is_open, self.may_be_stale, self.watched) = (true, true, None);
        (cx.ui.drawer, cx.ui.sheet) = (Drawer::Closed, None);
        cx.request(Command::CancelPartition);
    }

    fn update_job(&mut self, job: &mut ReviewJob, msg: ReviewMsg, cx: &mut Context) -> Result<(), Problems> {
        match msg {
            ReviewMsg::Stop => job.stop(),
            ReviewMsg::Continue => job.resume(),
            ReviewMsg::Repeat => job.repeat()?,
            ReviewMsg::SetTargetLoad(load) => job.change_options(&|it| it.target_load = Some(load))?,
            ReviewMsg::SetMaxUtilization(percent) => {
                job.change_options(&|it| it.max_utilization = percent.round() / 100.0)?
            }
            ReviewMsg::ApplySizing => apply_sizing(job, cx)?,
            ReviewMsg::Watch(id) => {
                if let Some(scenario) = job.replay(id) {
                    let start = scenario.workload.warm_up.nanos().saturating_sub(LEAD_IN_NS);
                    self.watched = Some(id);
                    watch_story(cx, scenario);
                    restore_cursor(cx, Some(start));
                }
            }
            ReviewMsg::ToggleSettings => self.shows_all_settings ^= true,
            ReviewMsg::Print => drop(browser::window().print()),
            ReviewMsg::Export(format) => export(job, format, cx),
            ReviewMsg::Open | ReviewMsg::Close | ReviewMsg::Return => {}
        }
        Ok(())
    }

    /// Has the workers run the current review if it `is_wanted` and unfinished, and stops them otherwise.
    fn sync_workers(&mut self, is_wanted: bool) {
        let Some(job) = self.job().filter(|job| is_wanted && job.borrow().is_running()) else {
            return self.workers.stop();
        };
        if !self.workers.is_working_on(&*job) {
            job.borrow_mut().review.release_jobs();
            let parts = systems::for_worker(&job.borrow().subject);
            self.workers.start(
                job,
                RunnerSetup { kind: REVIEW_RUNNER, parts, data: String::new() },
                MAX_WORKERS,
            );
        }
    }
}

impl Screen for ReviewScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(msg) = msg.get::<ReviewMsg>().copied() else { return };
        match msg {
            ReviewMsg::Open => self.open(cx),
            ReviewMsg::Close => (self.is_open, cx.focus.pending_selector) = (false, Some(".review-open")),
            ReviewMsg::Return => return_from_story(cx),
            _ => {
                if self.is_visible
                    && let Some(job) = self.job()
                    && let Err(problems) = self.update_job(&mut job.borrow_mut(), msg, cx)
                {
                    cx.show_toast(Toast::notice(reason(&problems), NOTICE_MS));
                }
            }
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        let is_reviewed = |history_id: &String| self.is_open && *history_id == self.history_id;
        let is_watching = cx.run.suspended.last().is_some_and(|run| is_reviewed(&run.history_id));
        let is_visible =
            is_reviewed(&cx.ui.history_id) && cx.ui.mode == Mode::Workbench && cx.run.scenario.is_design();
        if is_visible && !self.is_visible {
            cx.focus.pending_selector =
                Some(self.watched.map_or(REPORT_SELECTOR, |_| ".review [data-watched]"));
        }
        self.is_visible = is_visible;
        if is_visible && let Some(session) = cx.run.session.as_mut() {
            session.playback.set_playing(false);
            if self.may_be_stale {
                self.may_be_stale = false;
                self.current =
                    Some(self.reviews.select(session.document_without_cursor()).map_err(|it| reason(&it)));
            }
        }
        self.sync_workers(is_visible || is_watching);
        cx.run.screen_layout.replaces_page |= is_visible;
        cx.run.screen_layout.way_back = is_watching.then(|| ("review-page-return", ReviewMsg::Return.into()));
        cx.run.screen_layout.on_leave = is_watching.then(|| ReviewMsg::Close.into());
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        match (region, self.current.as_ref().filter(|_| self.is_visible)?) {
            (Region::Page(regions), Ok(job)) => {
                let view = View {
                    job: &job.borrow(),
                    watched: self.watched,
                    shows_all_settings: self.shows_all_settings,
                    dispatch: &cx.dispatch,
                };
                Some(view::page(Ok(&view), regions(Region::Chips), cx))
            }
            (Region::Page(regions), Err(reason)) => Some(view::page(Err(reason), regions(Region::Chips), cx)),
            (Region::Menu(TITLE_MENU), _) => Some(view::title_menu(cx)),
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, _ui: &Ui) -> Option<Intent> {
        (self.is_visible && matches!(input, Input::Escape)).then(|| ReviewMsg::Close.into())
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, _stages: &Stages<'_>, cx: &mut Context) -> bool {
        let needs_render = self.workers.poll(budget_ms) && self.is_visible;
        if let Some(job) = self.job().filter(|job| needs_render && job.borrow().status == Status::Complete) {
            let [capacity, failures] = &job.borrow().report.headlines;
            browser::announce(&format!("{} {}", capacity.text, failures.text));
            // The Stop button is about to disappear.
            if browser::element_exists(".review-progress :focus") {
                cx.focus.pending_selector = Some(REPORT_SELECTOR);
            }
        }
        needs_render
    }

    fn invalidate(&mut self, _is_new_run: bool) {
        self.may_be_stale = true;
    }
}

fn reason(problems: &Problems) -> String {
    problems.list.first().map(|problem| problem_sentence(&problem.message)).unwrap_or_default()
}

/// Resizes all services, with their spares, in one step of the undo history.
fn apply_sizing(job: &ReviewJob, cx: &mut Context) -> Result<(), Problems> {
    let Some(session) = cx.run.session.as_ref() else { return Ok(()) };
    let resized = session.reopen_with(&mut |scenario| {
        for (key, value) in job.report.sizing.overrides_with_spare.iter() {
            // Only a change to the wiring can be refused.
            drop(Edit::Set { key: key.clone(), value: value.clone() }.apply(scenario));
        }
    })?;
    install_session(cx, resized, PlayState::Paused);
    cx.show_toast(Toast::undoable(translate("review-page-applied", &[]), NOTICE_MS));
    cx.focus.pending_selector = Some(REPORT_SELECTOR);
    Ok(())
}

fn export(job: &mut ReviewJob, format: Format, cx: &mut Context) {
    job.review.set_default_name(&run_title(&cx.run).title);
    let (file_name, media_type) = match format {
        Format::Html => ("netsplit-review.html", "text/html"),
        Format::Json => ("netsplit-review.json", "application/json"),
        _ => ("netsplit-review.md", "text/markdown"),
    };
    if !browser::download_text(&job.review.export(format, &browser::base_url()), file_name, media_type) {
        cx.show_toast(Toast::notice(translate("review-page-export-failed", &[]), NOTICE_MS));
    }
}
