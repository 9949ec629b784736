//! What waits until a system is there.

use netsplit_lab::lesson::opens as opens_step;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;

use super::delays::Due;
use super::{App, Msg, Told, sheet};
use crate::browser;
use crate::model::compare::{self, Differs};
use crate::model::course::CompareDeed;
use crate::model::face::{self, Face};
use crate::model::host::{self, Ask};
use crate::model::lesson;
use crate::model::opening::{self, Opening};
use crate::model::session::Session;
use crate::model::setting::SetupDeed;
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::sweep::Deed as SweepDeed;
use crate::model::ui::{PageDeed, Toast};
use crate::pages::place::Place;
use crate::parts;

/// After so long a person is told what is being waited for (wall ms).
const PATIENCE: f64 = 400.0;

impl App {
    /// True where a message has to wait for a system: it comes again when that is there.
    pub(super) fn waits(&mut self, msg: &Msg) -> bool {
        self.waits_for(&self.needs(msg), msg)
    }

    /// The same for these systems.
    pub(super) fn waits_for(&mut self, needs: &[&str], msg: &Msg) -> bool {
        let missing: Vec<&str> = needs.iter().copied().filter(|system| !parts::ready(system)).collect();
        if missing.is_empty() {
            return false;
        }
        self.ui.waiting = true;
        self.after(Due::Wait, PATIENCE);
        let (on, msg) = (self.on.clone(), Box::new(msg.clone()));
        parts::bring(&missing, move |good| on.emit(Msg::Brought(good, Some(msg))));
        true
    }

    /// The systems that a message needs.
    fn needs(&self, msg: &Msg) -> Vec<&'static str> {
        match msg {
            Msg::Setup(SetupDeed::Choose(pattern, _)) if self.ui.face == Face::First => {
                opens(&opening::from_gallery(face::start(pattern)))
            }
            Msg::Setup(SetupDeed::Choose(pattern, algorithm)) => parts::of(pattern, algorithm),
            Msg::Sweep(SweepDeed::Gallery(id)) | Msg::Gallery(id) => opens(&opening::from_gallery(id)),
            Msg::Page(PageDeed::Paste(text)) => opens(&opening::link(text)),
            Msg::Told(Told::Host(text)) => match host::read(text).ask {
                Ok(Ask::Open(opening)) => opens(&opening),
                _ => Vec::new(),
            },
            Msg::Told(Told::HashChanged) if Place::read(&browser::hash()).is_none() => {
                opens(&opening::opening(&browser::wanted()))
            }
            Msg::Lesson(lesson::Deed::Go(step)) => {
                let run = |play: &lesson::Play| opens_step(&play.file, &play.lesson, *step);
                self.ui.lesson.as_deref().and_then(run).map_or_else(Vec::new, |run| parts::run(&run))
            }
            Msg::Sheets(SheetDeed::Turn(Some(Sheet::Cap(_)))) => {
                self.run.session.as_ref().map_or_else(Vec::new, sheet::compared)
            }
            Msg::Compare(deed) => self.compared_system(deed),
            _ => Vec::new(),
        }
    }

    /// The system of the run that is compared.
    fn compared_system(&self, deed: &CompareDeed) -> Vec<&'static str> {
        let system = &self.run.scenario.system;
        let said =
            self.run.session.as_ref().and_then(Session::compared).and_then(|said| said.algorithm.clone());
        let begun =
            || compare::begin(*self.run.catalogue, &self.run.scenario, &Differs::Algorithm)?.algorithm;
        let algorithm = match deed {
            CompareDeed::Value(value) => value.as_str().map(str::to_owned),
            CompareDeed::Toggle | CompareDeed::First | CompareDeed::Broken(..) | CompareDeed::Click(..) => {
                said.or_else(begun)
            }
            CompareDeed::Differs(_) => begun(),
        };
        algorithm.map_or_else(Vec::new, |algorithm| parts::of(&system.pattern, &algorithm))
    }

    /// A system has come, or not: what waited for it happens now.
    pub(super) fn brought(&mut self, good: bool, waited: Option<Msg>) {
        self.ui.waiting = false;
        match waited {
            _ if !good => {
                self.toast(Toast::new(say("fetch-failed", &[]), false, 8000.0));
            }
            Some(msg) => self.on.emit(msg),
            None => {}
        }
    }
}

fn opens(opening: &Opening) -> Vec<&'static str> {
    let run = |scenario: &Scenario| match super::lesson::played(scenario) {
        Some(play) => parts::run(&play.opened()),
        None => parts::run(scenario),
    };
    if let Opening::Scenario(scenario) = opening { run(scenario) } else { Vec::new() }
}
