//! The embed and the page around it: what that may ask for, and what it is told.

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
use crate::{browser, embed};

/// While it plays the host is told where it is so often (wall ms).
const MOMENTS: f64 = 250.0;

/// What the page around this one knows of it.
pub struct HostConnection {
    channel: HostChannel,
    /// The cursor (ns) and whether it plays, as last told, and when that was (wall ms).
    moment: (u64, bool),
    at: f64,
    /// How many faults and violations there were up to the cursor.
    faults: usize,
    violations: usize,
    /// How high the embed wants to be (px), as last told.
    height: f64,
}

impl HostConnection {
    /// Says something that happens once.
    pub fn send(&self, message: &str) {
        self.channel.send(message);
    }
}

impl App {
    /// Offers the page around this one a line.
    pub fn connect_to_host(&mut self) {
        let dispatch = self.dispatch.clone();
        let ready = protocol::encode_message("ready", json!({ "version": env!("CARGO_PKG_VERSION") }));
        let line =
            HostChannel::connect(&ready, move |text| dispatch.emit(BrowserMsg::HostMessage(text).into()));
        self.host = line.map(|line| HostConnection {
            channel: line,
            moment: (u64::MAX, false),
            at: 0.0,
            faults: 0,
            violations: 0,
            height: 0.0,
        });
    }

    /// Does what the host asks for, and answers.
    pub fn on_host_message(&mut self, text: &str) {
        let asked = protocol::parse_request(text);
        let named = asked.id.is_some();
        let result = asked.command.and_then(|ask| self.run_host_command(ask));
        if let Some(host) = self.host.as_ref().filter(|_| named || result.is_err()) {
            host.channel.send(&protocol::encode_reply(asked.id, result));
        }
    }

    fn run_host_command(&mut self, ask: HostCommand) -> Result<Value, String> {
        let refused = |problems: Problems| problems.to_string();
        // The host can do what the page's own buttons do, and no more.
        if matches!(ask, HostCommand::Inject(_) | HostCommand::Act(_)) && !self.ui.options.editable {
            return Err("nothing can be changed here (`editable=0`)".to_owned());
        }
        if let HostCommand::Open(opening) = ask {
            return match opening {
                OpenRequest::Scenario(scenario) => {
                    let scenario = self.enter_lesson(*scenario);
                    match self.open_paused(scenario) {
                        true => Ok(Value::Null),
                        false => {
                            Err(self.run.open_error.as_ref().map(ToString::to_string).unwrap_or_default())
                        }
                    }
                }
                OpenRequest::Invalid(bad) => {
                    let problems = bad
                        .problems
                        .iter()
                        .map(|LinkProblem { path, message }| format!("\n{path}: {message}"));
                    Err(problems.fold(format!("{}. {}", bad.title, bad.reason), |all, one| all + &one))
                }
                OpenRequest::Empty | OpenRequest::Remote(_) => {
                    Err("there is no scenario in this link".to_owned())
                }
            };
        }
        let session = self.run.session.as_mut().ok_or("there is no run")?;
        match ask {
            HostCommand::Open(_) => {}
            HostCommand::SetPlaying(playing) => {
                if session.playback.playing != playing {
                    session.toggle_play();
                }
            }
            HostCommand::Seek(at) => session.seek(at.min(session.duration())),
            HostCommand::SetSpeed(Some(factor)) => session.playback.set_speed(factor),
            HostCommand::SetSpeed(None) => session.playback.auto_speed = true,
            HostCommand::Inject(fault) => {
                session.inject(fault).map_err(refused)?;
                self.on_run_changed();
            }
            HostCommand::Act(action) => {
                session.perform_action(action).map_err(refused)?;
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

    /// Tells the host what is new since it was last told.
    pub fn notify_host(&mut self) {
        let (Some(host), Some(session)) = (self.host.as_mut(), self.run.session.as_ref()) else { return };
        let (now, playing) = (self.run.panels.now, session.playback.playing);
        let wall = browser::now_ms();
        let turned = playing != host.moment.1;
        if turned || now != host.moment.0 && (!playing || wall - host.at >= MOMENTS) {
            (host.moment, host.at) = ((now, playing), wall);
            host.channel.send(&protocol::encode_message(
                "moment",
                json!({ "at": to_seconds(now), "playing": playing }),
            ));
        }
        let mut begun: Vec<_> = self.run.panels.faults.iter().filter(|fault| fault.from <= now).collect();
        begun.sort_by_key(|fault| fault.from);
        for fault in begun.iter().skip(host.faults) {
            let fields = json!({ "at": to_seconds(fault.from), "text": fault.label });
            host.channel.send(&protocol::encode_message("fault", fields));
        }
        host.faults = begun.len();
        let marks = &self.run.panels.violations;
        let seen = marks.partition_point(|mark| mark.time <= now);
        for (index, mark) in marks.iter().enumerate().take(seen).skip(host.violations) {
            let text = session.finding(index).map(|found| format!("{}: {}", found.title, found.sentence));
            let fields = json!({ "at": to_seconds(mark.time), "text": text.unwrap_or_default() });
            host.channel.send(&protocol::encode_message("violation", fields));
        }
        host.violations = seen;
        let height = embed::preferred_height(browser::viewport_size().0, self.ui.options.show_controls);
        if (height - host.height).abs() >= 1.0 {
            host.height = height;
            host.channel.send(&protocol::encode_message("size", json!({ "height": height })));
        }
    }

    /// "Open in netsplit" leads to the run as it is now; it asks for that just before it is followed.
    pub fn refresh_external_link(&self) {
        let link = browser::document().query_selector(".away").ok().flatten();
        if let (Some(link), Some(_)) = (link, self.run.session.as_ref()) {
            let _ = link.set_attribute("href", &(browser::base_url() + &self.share_link(LinkTarget::Cursor)));
        }
    }

    /// Keys mean something only where the focus is in the embed.
    pub fn accepts_keys_from(&self, target: Option<&Element>) -> bool {
        self.ui.mode != Mode::Embed || target.is_some_and(|target| target.tag_name() != "BODY")
    }
}
