//! Loads the encoder in `web/editor/video.js`, and feeds it a reel.
//!
//! Each frame starts when the previous one is encoded, not in an animation frame, so that it continues in a hidden tab.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use super::reel::Reel;
use super::slide::{PIXEL_RATIO, SIZE};
use super::storyboard::FRAMES_PER_SECOND;
use crate::ui::browser::{self, Listener};
use crate::ui::util::format::file_stem;

/// The time to simulate before the page gets a turn.
const BUDGET_MS: f64 = 25.0;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    #[default]
    Loading,
    /// The encoder's script could not be downloaded.
    Unavailable,
    Ready,
    /// The percentage of the frames that are done.
    Rendering(usize),
    /// The file's name.
    Saved(String),
    Failed,
}

/// The state of the video dialog. Dropping it cancels the video.
#[derive(Default)]
pub struct Video {
    pub phase: Phase,
    /// The file extensions that the browser has an encoder for, separated by spaces.
    pub formats: String,
    job: Option<Job>,
    script_listeners: Vec<Listener>,
}

pub type SharedVideo = Rc<RefCell<Video>>;

struct Job {
    reel: Reel,
    encoder: JsValue,
    file_name: String,
}

impl Drop for Job {
    fn drop(&mut self) {
        call(&self.encoder, "close", &[]);
    }
}

/// Calls a method by name, because bindings would add to the script that every visitor downloads.
fn call(object: &JsValue, method: &str, args: &[JsValue]) -> JsValue {
    let list = Array::new();
    args.iter().for_each(|arg| _ = list.push(arg));
    let function = Reflect::get(object, &method.into()).unwrap_or_default();
    function.unchecked_into::<Function>().apply(object, &list).unwrap_or_default()
}

fn library() -> JsValue {
    Reflect::get(&js_sys::global(), &"netsplitVideo".into()).unwrap_or_default()
}

fn frame_format() -> [JsValue; 3] {
    [SIZE.0 * PIXEL_RATIO, SIZE.1 * PIXEL_RATIO, f64::from(FRAMES_PER_SECOND)].map(JsValue::from)
}

/// Starts loading the encoder, and finding out what the browser can encode.
pub fn open() -> SharedVideo {
    let video = SharedVideo::default();
    if library().is_object() || browser::is_one_file() || load_script(&video).is_none() {
        find_formats(&Rc::downgrade(&video));
    }
    video
}

fn load_script(video: &SharedVideo) -> Option<()> {
    let script = browser::document().create_element("script").ok()?;
    script.set_attribute("src", &browser::asset_url("video", "video-encoder.js")).ok()?;
    browser::document().body()?.append_child(&script).ok()?;
    for event in ["load", "error"] {
        let weak = Rc::downgrade(video);
        video.borrow_mut().script_listeners.push(Listener::new(&script, event, move |_| find_formats(&weak)));
    }
    Some(())
}

fn find_formats(video: &Weak<RefCell<Video>>) {
    let Some(video) = video.upgrade() else { return };
    if !library().is_object() {
        video.borrow_mut().phase = Phase::Unavailable;
        return;
    }
    browser::on_settled(&call(&library(), "formats", &frame_format()), move |formats| {
        let mut video = video.borrow_mut();
        video.formats = formats.and_then(|it| it.as_string()).unwrap_or_default();
        video.phase = Phase::Ready;
    });
}

pub fn start(video: &SharedVideo, reel: Reel, extension: &str) {
    let encoder = call(&library(), "open", &[&[extension.into()], &frame_format()[..]].concat());
    let file_name = format!("{}.{extension}", file_stem(reel.title()));
    video.borrow_mut().job = Some(Job { reel, encoder, file_name });
    encode_next(video);
}

impl Video {
    pub fn stop(&mut self, phase: Phase) {
        (self.job, self.phase) = (None, phase);
    }
}

/// Takes one step, and schedules the next.
fn encode_next(video: &SharedVideo) {
    let Video { job: Some(Job { reel, encoder, file_name }), phase, .. } = &mut *video.borrow_mut() else {
        return;
    };
    *phase = Phase::Rendering(reel.percent());
    let is_last = reel.is_finished();
    let step = match reel.advance(BUDGET_MS, browser::now_ms) {
        Some((shot, svg)) => call(encoder, "add", &[svg.into(), shot.frames.into()]),
        None => call(encoder, if is_last { "finish" } else { "idle" }, &[]),
    };
    let (video, encoder, file_name) = (Rc::downgrade(video), encoder.clone(), file_name.clone());
    browser::on_settled(&step, move |result| {
        // The user may have canceled, and even have started another video.
        let is_current =
            |video: &SharedVideo| video.borrow().job.as_ref().is_some_and(|job| job.encoder == encoder);
        let Some(video) = video.upgrade().filter(is_current) else { return };
        match result {
            Some(_) if !is_last => encode_next(&video),
            Some(file) if browser::save_blob(file.unchecked_ref(), &file_name) => {
                video.borrow_mut().stop(Phase::Saved(file_name))
            }
            _ => video.borrow_mut().stop(Phase::Failed),
        }
    });
}
