//! Executes the host page's commands and notifies it of changes in the run.
//!
//! The host page is the page that embeds the app in an iframe. The `moment` message tells it the cursor's
//! time and whether the run is playing, and has nothing to do with a story's moments.

use netsplit_lab::catalog::redaction::shared_document;
use netsplit_lab::present::titles::with_titles;
use netsplit_lab::scenario::Problems;
use netsplit_lab::small;
use netsplit_on_demand::{on_demand, part};
use serde_json::{Value, json};
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::protocol::{self, HostCommand, Resource, to_seconds};
use crate::author::embed;
use crate::session::context::Context;
use crate::session::intent::files::LinkProblem;
use crate::session::intent::mode::Mode;
use crate::session::loading::parts::is_outdated;
use crate::session::navigation::edit::on_run_changed;
use crate::session::navigation::history::share_link;
use crate::session::navigation::lesson::enter_lesson;
use crate::session::navigation::open::open_paused;
use crate::session::navigation::request::OpenRequest;
use crate::session::navigation::story_link::STORY_SUFFIX;
use crate::session::simulation::Session;
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser;
use crate::ui::browser::iframe::HostChannel;

/// The minimum wall-clock interval between `moment` messages during playback.
const MOMENT_INTERVAL_MS: f64 = 250.0;
const RELOADING_ERROR: &str =
    "netsplit has been updated and is reloading. Repeat the command after the next `ready` event";

/// The channel to the host page, and the state that was last reported through it.
pub struct HostConnection {
    channel: HostChannel,
    /// `None` until the first `moment` message.
    cursor: Option<u64>,
    playing: bool,
    /// The wall-clock time of the last `moment` message.
    moment_sent_ms: f64,
    /// The number of faults up to the cursor.
    faults: usize,
    /// The number of violations up to the cursor.
    violations: usize,
    /// The embed's preferred height in pixels.
    height: f64,
}

impl HostConnection {
    pub fn send(&self, message: &str) {
        self.channel.send(message);
    }
}

/// Opens a channel to the host page and sends the `ready` message.
pub fn connect_to_host(host: &mut Option<HostConnection>, on_message: impl Fn(String) + 'static) {
    let ready = protocol::encode_message("ready", json!({ "version": env!("CARGO_PKG_VERSION") }));
    let channel = HostChannel::connect(&ready, on_message);
    *host = channel.map(|channel| HostConnection {
        channel,
        cursor: None,
        playing: false,
        moment_sent_ms: 0.0,
        faults: 0,
        violations: 0,
        height: 0.0,
    });
}

/// Executes a message from the host. Replies if the message has an `id` or fails.
pub fn on_host_message(host: &Option<HostConnection>, cx: &mut Context, text: &str) {
    let request = protocol::parse_request(text);
    let wants_reply = request.id.is_some();
    let result = request.command.and_then(|command| run_host_command(cx, command));
    if let Some(host) = host
        && (wants_reply || result.is_err())
    {
        host.channel.send(&protocol::encode_reply(request.id, result));
    }
}

/// Tells the host that a message has failed, because the parts that it needs did not load.
pub fn reject_host_message(host: &HostConnection, text: &str) {
    let reason = if is_outdated() { RELOADING_ERROR } else { "part of netsplit could not be downloaded" };
    host.send(&protocol::encode_reply(protocol::parse_request(text).id, Err(reason.to_owned())));
}

fn run_host_command(cx: &mut Context, command: HostCommand) -> Result<Value, String> {
    let to_error = |problems: Problems| problems.to_string();
    if cx.ui.is_reloading {
        return Err(RELOADING_ERROR.to_owned());
    }
    // The host has the same permissions as the user.
    if matches!(command, HostCommand::Inject(_) | HostCommand::Act(_)) && !cx.ui.options.editable {
        return Err("nothing can be changed here (`editable=0`)".to_owned());
    }
    if let HostCommand::Open(request) = command {
        return on_demand!(part::WORKBENCH, open_for_host(cx, request));
    }
    let session = cx.run.session.as_mut().ok_or("there is no run")?;
    match command {
        // Handled above, because it needs no open run.
        HostCommand::Open(_) => {}
        HostCommand::SetPlaying(playing) => {
            if session.playback.playing != playing {
                session.toggle_play();
            }
        }
        HostCommand::Seek(time) => session.seek(time.min(session.duration())),
        HostCommand::SetSpeed(Some(factor)) => session.playback.set_speed(factor),
        HostCommand::SetSpeed(None) => session.playback.auto_speed = true,
        HostCommand::Inject(fault) => {
            on_demand!(part::WORKBENCH, session.inject(fault).map_err(to_error))?;
            on_run_changed(cx);
        }
        HostCommand::Act(action) => {
            on_demand!(part::WORKBENCH, session.perform_action(action).map_err(to_error))?;
            on_run_changed(cx);
        }
        HostCommand::Get(Resource::Scenario) => return Ok(shared_document(&session.document())),
        HostCommand::Get(Resource::Link) => {
            return Ok((browser::base_url() + &share_link(cx, LinkTarget::Cursor)).into());
        }
        HostCommand::Get(Resource::Report) => {
            return on_demand!(
                part::WORKBENCH,
                serde_json::to_value(session.experiment().report()).map_err(|error| error.to_string())
            );
        }
    }
    Ok(Value::Null)
}

fn open_for_host(cx: &mut Context, request: OpenRequest) -> Result<Value, String> {
    match request {
        OpenRequest::Scenario(scenario) => {
            let scenario = enter_lesson(cx, *scenario);
            if open_paused(cx, scenario) {
                Ok(Value::Null)
            } else {
                Err(cx.run.open_error.as_ref().map(ToString::to_string).unwrap_or_default())
            }
        }
        OpenRequest::Invalid(bad_link) => {
            let summary = format!("{}. {}", bad_link.title, bad_link.reason);
            let lines =
                bad_link.problems.iter().map(|LinkProblem { path, message }| format!("\n{path}: {message}"));
            Err(lines.fold(summary, |error, line| error + &line))
        }
        OpenRequest::Empty | OpenRequest::Remote(_) | OpenRequest::Awaits(_) => {
            Err("there is no scenario in this link".to_owned())
        }
    }
}

/// Reports changes to the cursor, the faults, the violations and the preferred height since the last
/// call.
pub fn notify_host(host: &mut Option<HostConnection>, cx: &Context) {
    let (Some(host), Some(session)) = (host.as_mut(), cx.run.session.as_ref()) else { return };
    report_cursor(host, cx.run.panels.now, session.playback.playing);
    report_faults(host, session, cx);
    report_violations(host, session, cx);
    report_height(host, cx);
}

fn report_cursor(host: &mut HostConnection, now: u64, playing: bool) {
    let wall_ms = browser::now_ms();
    let throttled = playing && wall_ms - host.moment_sent_ms < MOMENT_INTERVAL_MS;
    let should_report_cursor = host.cursor != Some(now) && !throttled;
    if playing != host.playing || should_report_cursor {
        host.cursor = Some(now);
        host.playing = playing;
        host.moment_sent_ms = wall_ms;
        host.channel
            .send(&protocol::encode_message("moment", json!({ "at": to_seconds(now), "playing": playing })));
    }
}

fn report_faults(host: &mut HostConnection, session: &Session, cx: &Context) {
    let now = cx.run.panels.now;
    let mut started: Vec<_> = cx.run.panels.faults.iter().filter(|fault| fault.from <= now).collect();
    small::sort_by_key(&mut started, |fault| fault.from);
    for fault in started.iter().skip(host.faults) {
        // The host gets the label in the notation of documents, not the one that the page shows.
        let labeled = with_titles(session.experiment(), session.experiment().faults());
        let text = labeled.get(fault.index).map_or(&fault.label, |labeled| &labeled.label);
        let fields = json!({ "at": to_seconds(fault.from), "text": text });
        host.channel.send(&protocol::encode_message("fault", fields));
    }
    host.faults = started.len();
}

fn report_violations(host: &mut HostConnection, session: &Session, cx: &Context) {
    let now = cx.run.panels.now;
    let marks = &cx.run.panels.violations;
    let passed = marks.partition_point(|mark| mark.time <= now);
    for (index, mark) in marks.iter().enumerate().take(passed).skip(host.violations) {
        let text = session.finding(index).map(|finding| format!("{}: {}", finding.title, finding.sentence));
        let fields = json!({ "at": to_seconds(mark.time), "text": text.unwrap_or_default() });
        host.channel.send(&protocol::encode_message("violation", fields));
    }
    host.violations = passed;
}

fn report_height(host: &mut HostConnection, cx: &Context) {
    let options = &cx.ui.options;
    let has_captions = options.show_captions && !cx.run.scenario.moments.is_empty();
    let content = embed::Content::new(cx.ui.lesson.is_some(), has_captions);
    let width = browser::viewport_size().0;
    // This matches `.key-settings` in `static/css/embed.css`.
    let settings_height = if options.show_settings && width < 1100.0 { 52.0 } else { 0.0 };
    let height = embed::preferred_height(width, options.show_controls, content) + settings_height;
    if (height - host.height).abs() >= 1.0 {
        host.height = height;
        host.channel.send(&protocol::encode_message("size", json!({ "height": height })));
    }
}

/// Points the "Open in netsplit" link at the run's current state. The link requests this just before it
/// is followed.
pub fn refresh_external_link(cx: &Context) {
    // `.away` is the link's class in `embed_header`. The live caption has further links.
    let links = browser::document().query_selector_all(".away,[data-opens-run]");
    let (Ok(links), Some(_)) = (links, cx.run.session.as_ref()) else { return };
    let mode = if cx.ui.narrates(&cx.run) { STORY_SUFFIX } else { "" };
    let address = browser::base_url() + &share_link(cx, LinkTarget::Cursor) + mode;
    for link in (0..links.length()).filter_map(|index| links.item(index)) {
        let _ = link.unchecked_into::<Element>().set_attribute("href", &address);
    }
}

/// Returns whether keyboard shortcuts apply. In an embed, they apply only while one of its controls has
/// the focus.
pub fn accepts_keys_from(cx: &Context, target: Option<&Element>) -> bool {
    cx.ui.mode != Mode::Embed || target.is_some_and(|target| target.tag_name() != "BODY")
}
