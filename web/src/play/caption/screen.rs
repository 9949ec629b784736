//! Refreshes the caption and the service state, announces their changes, and loads each system's narration.

use netsplit_lab::present::design::caption_beside_diagnosis;
use netsplit_lab::present::narration::{self, CaptionKind, ServiceState};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::entry::OpenSetting;
use super::harms::Harms;
use super::model::{Moment, ShownCaption, next_caption};
use super::view;
use crate::session::context::{Context, Timer};
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::selection::Selection;
use crate::session::loading::{parts, systems};
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Region, Screen, Stages};

#[derive(Default)]
struct CaptionScreen {
    visible: Option<ShownCaption>,
    /// The caption for screen readers, which includes a diagnosis that the map shows as its headline.
    spoken: Option<ShownCaption>,
    /// The caption of a compared run.
    second: Option<ShownCaption>,
    harms: Harms,
    service: Option<ServiceState>,
    /// The parts whose download has been started.
    requested: Vec<&'static str>,
    /// Those of them that the open run still lacks.
    awaited: Vec<&'static str>,
    /// Whether the run has been shown with its narration since it last changed.
    is_up_to_date: bool,
    /// The id of the setting that gets the focus once its drawer has rendered.
    pending_setting: Option<String>,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/caption.css"));
    Box::<CaptionScreen>::default()
}

impl CaptionScreen {
    /// Starts loading the narration that the run's systems lack, and lists it in `awaited`. Nothing else waits for it, and
    /// a failed download only leaves the caption out.
    fn request_narration(&mut self, cx: &Context) {
        let second =
            cx.run.session.as_ref().and_then(|session| Some(session.second_run()?.experiment().document()));
        let runs = [&*cx.run.scenario].into_iter().chain(second);
        let missing = parts::missing(&Vec::from_iter(runs.flat_map(systems::narration_parts)));
        for &name in &missing {
            if !self.requested.contains(&name) {
                self.requested.push(name);
                parts::load_all(&[name], |_| {});
            }
        }
        self.awaited = missing;
    }
}

fn announce(cx: &mut Context, sentence: &str, wall_ms: f64) {
    if let Some(delay_ms) = cx.ui.announcer.enqueue_sentence(sentence, wall_ms) {
        cx.start_timer(Timer::Announce, delay_ms);
    }
}

impl Screen for CaptionScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(OpenSetting(id)) = msg.get() else { return };
        (cx.ui.drawer, cx.ui.selection, cx.ui.menu) = (Drawer::Settings, Selection::None, None);
        self.pending_setting = Some(id.clone());
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        let (previous, previous_state) = (self.visible.take(), self.service.take());
        let (previously_spoken, previous_second) = (self.spoken.take(), self.second.take());
        let has_status = cx.ui.has_status_line() && !cx.run.is_comparing();
        if !cx.ui.explains_live(&cx.run) {
            return;
        }
        if !self.is_up_to_date || cx.run.is_comparing() {
            self.request_narration(cx);
            if !self.awaited.is_empty() {
                return;
            }
        }
        let Some(session) = cx.run.session.as_ref() else { return };
        let (experiment, wall_ms) = (session.experiment(), browser::now_ms());
        let is_playing = session.playback.playing && session.seek_target.is_none() && !cx.run.timeline_frozen;
        let previous_id = previously_spoken.as_ref().map(|spoken| spoken.caption.id);
        let moment = Moment { now: session.now(), wall_ms, is_playing };
        let spoken = next_caption(previously_spoken, narration::caption(experiment), moment);
        // A design's map has the diagnosis as its headline.
        let has_headline = cx.run.screen_layout.replaces_map;
        let visible = if has_headline {
            next_caption(previous, caption_beside_diagnosis(experiment), moment)
        } else {
            spoken.clone()
        };
        self.second = session
            .second_run()
            .map(|run| next_caption(previous_second, narration::caption(run.experiment()), moment));
        self.harms.follow(session);
        let service = has_status.then(|| narration::service(experiment));

        let is_news =
            previous_id.is_some_and(|id| id != spoken.caption.id) && spoken.caption.kind != CaptionKind::Rule;
        let new_state = service.as_ref().filter(|it| previous_state.is_some_and(|state| state != it.state));
        let news = [
            new_state.map(|it| format!("{}: {}.", it.label, it.detail)),
            is_news.then(|| spoken.caption.statement.text.clone()),
        ];
        let news = Vec::from_iter(news.into_iter().flatten());
        if !news.is_empty() && self.second.is_none() {
            announce(cx, &news.join(" "), wall_ms);
        }
        // The picture is taken before the screens refresh, so the first one has no countdowns.
        cx.ui.needs_redraw |= previous_id.is_none() || !self.is_up_to_date;
        self.is_up_to_date = true;
        cx.run.screen_layout.shows_waits = cx.ui.has_live_caption(&cx.run);
        (self.visible, self.service) = (Some(visible), service.as_ref().map(|it| it.state));
        self.spoken = Some(spoken);
        cx.run.screen_layout.service = service;
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        match region {
            Region::LiveCaption(index) => {
                Some(view::caption([&self.visible, &self.second][index].as_ref()?, index, cx))
            }
            Region::Harm(index) => self.harms.of(index).map(view::harm),
            _ => None,
        }
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, stages: &Stages<'_>, cx: &mut Context) -> bool {
        let is_rendered = || cx.ui.drawer != Drawer::Settings || browser::element_exists(".settings-filter");
        if let Some(id) = self.pending_setting.take_if(|_| is_rendered()) {
            focus_setting(&id);
        }
        let has_loaded = !self.awaited.is_empty() && self.awaited.iter().all(|part| parts::is_loaded(part));
        if has_loaded {
            self.awaited.clear();
            self.refresh(stages, cx);
        }
        if let Some(session) =
            cx.run.session.as_ref().filter(|_| self.second.is_some() && self.harms.is_waiting)
        {
            self.harms.follow(session);
        }
        self.harms.poll(budget_ms) || has_loaded
    }

    fn invalidate(&mut self, _is_new_run: bool) {
        self.is_up_to_date = false;
        // The user wants to see the effect of an edit at once.
        self.visible
            .iter_mut()
            .chain(&mut self.spoken)
            .chain(&mut self.second)
            .for_each(ShownCaption::expire);
    }
}

/// Unfolds a setting's section in the drawer, and focuses its control.
fn focus_setting(id: &str) -> Option<()> {
    let selector = format!(".drawer [data-param='{id}'] :is(input,select,button:not(.term))");
    let control = browser::document().query_selector(&selector).ok()??;
    if let Ok(Some(section)) = control.closest("details") {
        section.set_attribute("open", "").ok()?;
    }
    control.unchecked_into::<HtmlElement>().focus().ok()
}
