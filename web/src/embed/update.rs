//! The embed and the page around it: what that may ask for, and what it is told.

use netsplit_lab::scenario::Problems;
use netsplit_lab::scenario::json::parse;
use serde_json::{Value, json};

use super::{App, Told};
use crate::browser;
use crate::frame::Line;
use crate::model::face;
use crate::model::host::{self, Ask, What, seconds};
use crate::model::opening::Opening;

/// While it plays the host is told where it is so often (wall ms).
const MOMENTS: f64 = 250.0;

/// What the page around this one knows of it.
pub struct Host {
    line: Line,
    /// The cursor (ns) and whether it plays, as last told, and when that was (wall ms).
    moment: (u64, bool),
    at: f64,
    /// How many faults and violations there were up to the cursor.
    faults: usize,
    violations: usize,
    /// How high the embed wants to be (px), as last told.
    height: f64,
}

impl Host {
    /// Says something that happens once.
    pub(super) fn say(&self, message: &str) {
        self.line.say(message);
    }
}

impl App {
    /// Offers the page around this one a line.
    pub(super) fn greet(&mut self) {
        let on = self.on.clone();
        let ready = host::tell("ready", json!({ "version": env!("CARGO_PKG_VERSION") }));
        let line = Line::offer(&ready, move |text| on.emit(Told::Host(text).into()));
        self.host = line.map(|line| Host {
            line,
            moment: (u64::MAX, false),
            at: 0.0,
            faults: 0,
            violations: 0,
            height: 0.0,
        });
    }

    /// Does what the host asks for, and answers.
    pub(super) fn host(&mut self, text: &str) {
        let asked = host::read(text);
        let named = asked.id.is_some();
        let result = asked.ask.and_then(|ask| self.serve(ask));
        if let Some(host) = self.host.as_ref().filter(|_| named || result.is_err()) {
            host.line.say(&host::reply(asked.id, result));
        }
    }

    fn serve(&mut self, ask: Ask) -> Result<Value, String> {
        let refused = |problems: Problems| problems.to_string();
        // The host can do what the page's own buttons do, and no more.
        if matches!(ask, Ask::Inject(_) | Ask::Act(_)) && !self.ui.wishes.editable {
            return Err("nothing can be changed here (`editable=0`)".to_owned());
        }
        if let Ask::Open(opening) = ask {
            return match opening {
                Opening::Scenario(scenario) => {
                    let scenario = self.teach(*scenario);
                    match self.open(scenario, false) {
                        true => Ok(Value::Null),
                        false => Err(self.run.trouble.as_ref().map(ToString::to_string).unwrap_or_default()),
                    }
                }
                Opening::Bad(bad) => {
                    let problems = bad.problems.iter().map(|(path, problem)| format!("\n{path}: {problem}"));
                    Err(problems.fold(format!("{}. {}", bad.title, bad.reason), |all, one| all + &one))
                }
                Opening::Nothing | Opening::Elsewhere(_) => {
                    Err("there is no scenario in this link".to_owned())
                }
            };
        }
        let session = self.run.session.as_mut().ok_or("there is no run")?;
        match ask {
            Ask::Open(_) => {}
            Ask::Play(playing) => {
                if session.playback.playing != playing {
                    session.toggle();
                }
            }
            Ask::Seek(at) => session.seek(at.min(session.duration())),
            Ask::Speed(Some(factor)) => session.playback.set_speed(factor),
            Ask::Speed(None) => session.playback.own = true,
            Ask::Inject(fault) => {
                session.inject(fault).map_err(refused)?;
                self.changed();
            }
            Ask::Act(action) => {
                session.act(action).map_err(refused)?;
                self.changed();
            }
            Ask::Get(What::Scenario) => {
                return parse(&session.document().to_json()).map_err(|error| error.to_string());
            }
            Ask::Get(What::Link) => return Ok((browser::base() + &self.link(true)).into()),
            Ask::Get(What::Report) => {
                return serde_json::to_value(session.experiment().report())
                    .map_err(|error| error.to_string());
            }
        }
        Ok(Value::Null)
    }

    /// Tells the host what is new since it was last told.
    pub(super) fn tell_host(&mut self) {
        let (Some(host), Some(session)) = (self.host.as_mut(), self.run.session.as_ref()) else { return };
        let (now, playing) = (self.run.panels.now, session.playback.playing);
        let wall = browser::wall();
        let turned = playing != host.moment.1;
        if turned || now != host.moment.0 && (!playing || wall - host.at >= MOMENTS) {
            (host.moment, host.at) = ((now, playing), wall);
            host.line.say(&host::tell("moment", json!({ "at": seconds(now), "playing": playing })));
        }
        let mut begun: Vec<_> = self.run.panels.faults.iter().filter(|fault| fault.from <= now).collect();
        begun.sort_by_key(|fault| fault.from);
        for fault in begun.iter().skip(host.faults) {
            let told = json!({ "at": seconds(fault.from), "text": fault.label });
            host.line.say(&host::tell("fault", told));
        }
        host.faults = begun.len();
        let marks = &self.run.panels.violations;
        let seen = marks.partition_point(|(_, time)| *time <= now);
        for (index, (_, time)) in marks.iter().enumerate().take(seen).skip(host.violations) {
            let text = session.finding(index).map(|found| format!("{}: {}", found.title, found.sentence));
            let told = json!({ "at": seconds(*time), "text": text.unwrap_or_default() });
            host.line.say(&host::tell("violation", told));
        }
        host.violations = seen;
        let height = face::height(browser::viewport().0, self.ui.wishes.controls);
        if (height - host.height).abs() >= 1.0 {
            host.height = height;
            host.line.say(&host::tell("size", json!({ "height": height })));
        }
    }
}
