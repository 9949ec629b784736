//! Handles the lecture's messages, and keeps its dialogs up to date.

use netsplit_lab::scenario::Scenario;
use yew::AttrValue;

use super::class_link::class_link;
use super::entry::{LectureMsg, can_inject_faults};
use super::reel::Reel;
use super::room::Room;
use super::storyboard::{self, Shot};
use super::video::{self, Phase, SharedVideo};
use super::{dialogs, faults, pane, picture};
use crate::session::context::Context;
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Dialog;
use crate::session::loading::systems;
use crate::session::navigation::dialog::set_dialog;
use crate::session::run::model::error_toast;
use crate::session::run::title::run_title;
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::Lookahead;
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::ui::widgets::qr_code::qr_code;
use crate::workbench::screen::{Region, Screen, Stages};

const SLIDES_TITLE: &str = "lecture-slides";
const VIDEO_TITLE: &str = "lecture-video";
const QR_TITLE: &str = "present-qr";
const CLOSE_BUTTON: &str = ".lecture>header button";
/// The time to simulate for the slides in each animation frame. Nothing moves behind their dialog.
const SLIDES_BUDGET_MS: f64 = 40.0;

#[derive(Default)]
struct LectureScreen {
    room: Room,
    /// The reel of the open Slides dialog, and the slides that it has drawn.
    deck: Option<(Reel, Vec<(Shot, AttrValue)>)>,
    /// The state of the open Video dialog, and the phase that it last rendered.
    video: Option<(SharedVideo, Phase)>,
    /// The link of the open QR code.
    qr_link: Option<String>,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/lecture.css"));
    Box::<LectureScreen>::default()
}

fn open_dialog(cx: &mut Context, class: &'static str, title_id: &'static str) {
    set_dialog(cx, Some(Dialog::Screen { class, title_id, places_focus: true }));
    cx.focus.pending_selector = Some(CLOSE_BUTTON);
}

fn open_reel(cx: &mut Context, storyboard: fn(&Session, &Lookahead) -> Vec<Shot>) -> Option<Reel> {
    let reel = Reel::new(&cx.run.scenario, run_title(&cx.run).title, storyboard);
    reel.map_err(|problems| cx.show_toast(error_toast(&problems))).ok()
}

/// Returns the parts that a message needs. A replay may have another algorithm than its story.
fn required_parts(msg: LectureMsg, story: &Scenario) -> Vec<&'static str> {
    let mut parts = pane::required_parts(story);
    let plays_replay = matches!(msg, LectureMsg::OpenSlides | LectureMsg::OpenVideo);
    if plays_replay && let Some(replay) = story.with_fix() {
        parts.extend([pane::required_parts(&replay), systems::for_scenario(&replay)].concat());
    }
    parts
}

impl Screen for LectureScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, stages: &Stages<'_>, cx: &mut Context) {
        let Some(&msg) = msg.get::<LectureMsg>() else { return };
        if cx.defer_until_loaded(&required_parts(msg, &cx.run.scenario), &msg.into()) {
            return;
        }
        match msg {
            LectureMsg::OpenSlides => {
                let Some(reel) = open_reel(cx, storyboard::slides) else { return };
                self.deck = Some((reel, Vec::new()));
                open_dialog(cx, "dlg wide lecture", SLIDES_TITLE);
            }
            LectureMsg::OpenVideo => {
                self.video = Some((video::open(), Phase::Loading));
                open_dialog(cx, "dlg lecture", VIDEO_TITLE);
            }
            LectureMsg::SavePicture(format) => picture::save_current(stages.stage, cx, format),
            LectureMsg::SaveSlide(index, format) => {
                if let Some((shot, svg)) = self.deck.as_ref().and_then(|(_, slides)| slides.get(index)) {
                    picture::save(cx, svg, shot.content, shot.is_replay, format);
                }
            }
            LectureMsg::Print => drop(browser::window().print()),
            LectureMsg::StartVideo(extension) => {
                if let Some(((video, _), reel)) = self.video.as_ref().zip(open_reel(cx, storyboard::video)) {
                    video::start(video, reel, extension);
                    cx.focus.pending_selector = Some(".lecture>footer button");
                }
            }
            LectureMsg::CancelVideo => {
                self.video.iter().for_each(|(video, _)| video.borrow_mut().stop(Phase::Ready))
            }
            LectureMsg::Show(view) => {
                self.room.choice = view;
                // Space should go on playing and pausing.
                cx.focus.pending_selector = Some(".play");
            }
            LectureMsg::OpenFaults if can_inject_faults(cx) => faults::open_menu(cx),
            LectureMsg::OpenFaults => {}
            LectureMsg::ToggleQrCode if self.qr_link.is_some() => set_dialog(cx, None),
            LectureMsg::ToggleQrCode => {
                self.qr_link = Some(browser::base_url() + &class_link(cx));
                open_dialog(cx, "dlg lecture qr-dialog", QR_TITLE);
            }
            LectureMsg::ShowNext => {
                self.update(&LectureMsg::Show(self.room.next_view(stages.stage, cx)), stages, cx)
            }
        }
    }

    fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context) {
        let open_title = if let Some(Dialog::Screen { title_id, .. }) = cx.ui.dialog { title_id } else { "" };
        if open_title != SLIDES_TITLE {
            self.deck = None;
        }
        if open_title != VIDEO_TITLE {
            self.video = None;
        }
        if open_title != QR_TITLE {
            self.qr_link = None;
        }
        self.room.refresh(stages.stage, cx);
    }

    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El> {
        match (region, &self.deck, &self.video) {
            (Region::Dialog, Some((reel, slides)), _) => Some(dialogs::slides(reel, slides, &cx.dispatch)),
            (Region::Dialog, _, Some((video, _))) => Some(dialogs::video(&video.borrow(), &cx.dispatch)),
            (Region::Dialog, ..) => self.qr_link.as_deref().map(qr_code),
            (Region::Menu(faults::MENU_TITLE), ..) => {
                Some(faults::menu_items(stages.stage.renderer.snapshot(), cx))
            }
            (Region::Map(run), ..) => self.room.design_element(run),
            (Region::Verdict, ..) => self.room.footer(stages.stage, cx),
            _ => None,
        }
    }

    fn poll(&mut self, _wall_ms: f64, _budget_ms: f64, stages: &Stages<'_>, cx: &mut Context) -> bool {
        self.room.draw_designs(stages.stage, cx);
        if let Some((reel, slides)) = &mut self.deck
            && let Some((shot, svg)) = reel.advance(SLIDES_BUDGET_MS, browser::now_ms)
        {
            slides.push((shot, svg.into()));
            return true;
        }
        let Some((video, rendered)) = &mut self.video else { return false };
        let previous = std::mem::replace(rendered, video.borrow().phase.clone());
        // The Cancel button is disappearing.
        if matches!(previous, Phase::Rendering(_)) && !matches!(rendered, Phase::Rendering(_)) {
            cx.focus.pending_selector = Some(CLOSE_BUTTON);
        }
        previous != *rendered
    }
}
