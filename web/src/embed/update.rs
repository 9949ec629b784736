//! Executes the host page's commands and notifies it of changes in the run.
//!
//! The host page is the page that embeds the app in an iframe. The `moment` message tells it the cursor's
//! time and whether the run is playing, and has nothing to do with a story's moments.

use netsplit_lab::scenario::Problems;
use netsplit_lab::scenario::json::parse;
use serde_json::{Value, json};
use web_sys::Element;

use super::protocol::{self, HostCommand, Resource, to_seconds};
use crate::app::App;
use crate::app::msg::BrowserMsg;
use crate::browser::iframe::HostChannel;
use crate::navigation::request::{LinkProblem, OpenRequest};
use crate::run::session::document::LinkTarget;
use crate::shell::mode::Mode;
use crate::story::link::STORY_SUFFIX;
use crate::{browser, embed};

/// The minimum wall-clock interval between `moment` messages during playback.
const MOMENT_INTERVAL_MS: f64 = 250.0;

/// The channel to the host page, and the state that was last reported through it.
pub struct HostConnection {
    channel: HostChannel,
    cursor: u64,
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
    /// Sends an encoded message to the host.
    pub fn send(&self, message: &str) {
        self.channel.send(message);
    }
}

impl App {
    /// Opens a channel to the host page and sends the `ready` message.
    pub fn connect_to_host(&mut self) {
        let dispatch = self.dispatch.clone();
        let ready = protocol::encode_message("ready", json!({ "version": env!("CARGO_PKG_VERSION") }));
        let channel =
            HostChannel::connect(&ready, move |text| dispatch.emit(BrowserMsg::HostMessage(text).into()));
        self.host = channel.map(|channel| HostConnection {
            channel,
            // No run reaches this time, so the first update is always sent.
            cursor: u64::MAX,
            playing: false,
            moment_sent_ms: 0.0,
            faults: 0,
            violations: 0,
            height: 0.0,
        });
    }

    /// Executes a message from the host. Replies if the message has an `id` or fails.
    pub fn on_host_message(&mut self, text: &str) {
        let request = protocol::parse_request(text);
        let wants_reply = request.id.is_some();
        let result = request.command.and_then(|command| self.run_host_command(command));
        if let Some(host) = self.host.as_ref().filter(|_| wants_reply || result.is_err()) {
            host.channel.send(&protocol::encode_reply(request.id, result));
        }
    }

    fn run_host_command(&mut self, command: HostCommand) -> Result<Value, String> {
        let to_error = |problems: Problems| problems.to_string();
        // The host has the same permissions as the user.
        if matches!(command, HostCommand::Inject(_) | HostCommand::Act(_)) && !self.ui.options.editable {
            return Err("nothing can be changed here (`editable=0`)".to_owned());
        }
        if let HostCommand::Open(request) = command {
            return self.open_for_host(request);
        }
        let session = self.run.session.as_mut().ok_or("there is no run")?;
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
                session.inject(fault).map_err(to_error)?;
                self.on_run_changed();
            }
            HostCommand::Act(action) => {
                session.perform_action(action).map_err(to_error)?;
                self.on_run_changed();
            }
            HostCommand::Get(Resource::Scenario) => {
                return parse(&session.document().to_json()).map_err(|error| error.to_string());
            }
            HostCommand::Get(Resource::Link) => {
                return Ok((browser::base_url() + &self.share_link(LinkTarget::Cursor)).into());
            }
            HostCommand::Get(Resource::Report) => {
                return serde_json::to_value(session.experiment().report())
                    .map_err(|error| error.to_string());
            }
        }
        Ok(Value::Null)
    }

    fn open_for_host(&mut self, request: OpenRequest) -> Result<Value, String> {
        match request {
            OpenRequest::Scenario(scenario) => {
                let scenario = self.enter_lesson(*scenario);
                if self.open_paused(scenario) {
                    Ok(Value::Null)
                } else {
                    Err(self.run.open_error.as_ref().map(ToString::to_string).unwrap_or_default())
                }
            }
            OpenRequest::Invalid(bad_link) => {
                let summary = format!("{}. {}", bad_link.title, bad_link.reason);
                let lines = bad_link
                    .problems
                    .iter()
                    .map(|LinkProblem { path, message }| format!("\n{path}: {message}"));
                Err(lines.fold(summary, |error, line| error + &line))
            }
            OpenRequest::Empty
            | OpenRequest::Remote(_)
            | OpenRequest::AwaitsDesigns
            | OpenRequest::AwaitsExercises => Err("there is no scenario in this link".to_owned()),
        }
    }

    /// Reports changes to the cursor, the faults, the violations and the preferred height since the last
    /// call.
    pub fn notify_host(&mut self) {
        let (Some(host), Some(session)) = (self.host.as_mut(), self.run.session.as_ref()) else { return };
        let (now, playing) = (self.run.panels.now, session.playback.playing);
        let wall_ms = browser::now_ms();
        let throttled = playing && wall_ms - host.moment_sent_ms < MOMENT_INTERVAL_MS;
        let should_report_cursor = now != host.cursor && !throttled;
        if playing != host.playing || should_report_cursor {
            host.cursor = now;
            host.playing = playing;
            host.moment_sent_ms = wall_ms;
            host.channel.send(&protocol::encode_message(
                "moment",
                json!({ "at": to_seconds(now), "playing": playing }),
            ));
        }
        let mut started: Vec<_> = self.run.panels.faults.iter().filter(|fault| fault.from <= now).collect();
        started.sort_by_key(|fault| fault.from);
        for fault in started.iter().skip(host.faults) {
            let fields = json!({ "at": to_seconds(fault.from), "text": fault.label });
            host.channel.send(&protocol::encode_message("fault", fields));
        }
        host.faults = started.len();
        let marks = &self.run.panels.violations;
        let passed = marks.partition_point(|mark| mark.time <= now);
        for (index, mark) in marks.iter().enumerate().take(passed).skip(host.violations) {
            let text =
                session.finding(index).map(|finding| format!("{}: {}", finding.title, finding.sentence));
            let fields = json!({ "at": to_seconds(mark.time), "text": text.unwrap_or_default() });
            host.channel.send(&protocol::encode_message("violation", fields));
        }
        host.violations = passed;
        let options = &self.ui.options;
        let has_captions = options.show_captions && !self.run.scenario.moments.is_empty();
        let content = embed::Content::new(self.ui.lesson.is_some(), has_captions);
        let height = embed::preferred_height(browser::viewport_size().0, options.show_controls, content);
        if (height - host.height).abs() >= 1.0 {
            host.height = height;
            host.channel.send(&protocol::encode_message("size", json!({ "height": height })));
        }
    }

    /// Points the "Open in netsplit" link at the run's current state. The link requests this just before it
    /// is followed.
    pub fn refresh_external_link(&self) {
        // `.away` is the link's class in `embed_header`.
        let link = browser::document().query_selector(".away").ok().flatten();
        if let (Some(link), Some(_)) = (link, self.run.session.as_ref()) {
            let mode = if self.ui.narrates(&self.run) { STORY_SUFFIX } else { "" };
            let _ = link
                .set_attribute("href", &(browser::base_url() + &self.share_link(LinkTarget::Cursor) + mode));
        }
    }

    /// Returns whether keyboard shortcuts apply. In an embed, they apply only while one of its controls has
    /// the focus.
    pub fn accepts_keys_from(&self, target: Option<&Element>) -> bool {
        self.ui.mode != Mode::Embed || target.is_some_and(|target| target.tag_name() != "BODY")
    }
}
