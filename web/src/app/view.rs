//! The page as it is seen: every panel with the rooms that it reads.

use netsplit_lab::lesson;
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::App;
use super::glass::LOW;
use crate::model::face::Face;
use crate::model::sheets::Sheet;
use crate::model::ui::{Drawer, PageDeed, Selection, Tab};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;
use crate::view::island::{Props, What, island};
use crate::view::lesson::{panel, tracker};
use crate::view::{
    compare, dialogs, embed, events, first, inspector, menu, notes, operator, phone_nav, rail, sheet, side,
    spacetime, stage, story, strip, term, timeline, toast, top, transport, verdict,
};
use crate::{apart, browser};

impl App {
    pub(super) fn page(&self) -> Html {
        let Self { run, ui, scene, refs, on, .. } = self;
        let session = run.session.as_ref();
        let two = compare::two(run, ui);
        let roomy = two && browser::matches(compare::ROOMY);
        // A first screen has no panels: none are made.
        let first = ui.face == Face::First;
        let time = el("footer")
            .class("time")
            .set("aria-label", plain("share-transport"))
            .with(transport::transport(run, first, refs, on))
            .with(match (ui.face, ui.slim) {
                (Face::Story, _) => apart(|| story::line(run, ui, refs, on)),
                (_, true) => strip::strip(run, ui, refs, on),
                (_, false) => apart(|| timeline::timeline(run, ui, &self.compared, refs, on)),
            })
            .with(first.then(|| first::workbench(on)));
        let top = match ui.face {
            Face::Embed => apart(|| embed::head(run, ui, on)),
            Face::Full | Face::First | Face::Story => top::top(run, ui, on),
        };
        let rail_class = if ui.lies(Drawer::Setup) { "rail open" } else { "rail" };
        let set_up = || {
            let clients = top::clients(&run.frame) > 0 || run.scenario.workload.clients == 0;
            fragment().with(island(self.props(What::Rail(clients))))
        };
        let rail = match &ui.lesson {
            Some(play) => {
                let settings = lesson::tools(&play.lesson, play.step).0.contains(&"settings");
                let asked = play.settings();
                let settings = if asked.is_empty() {
                    settings.then(|| lesson_settings("details", "summary").with(set_up()))
                } else {
                    let few = island(self.props(What::Settings(asked)));
                    Some(lesson_settings("section", "h3").with(few))
                };
                let words = apart(|| panel(run, ui, play, settings, refs, on));
                el("aside").class("rail").set("aria-label", say("lesson-name", &[])).with(words)
            }
            None => el("aside").class(rail_class).set("aria-label", plain("label-setup")).with(match first {
                false => set_up(),
                true => rail::tabs(&run.catalogue, &run.scenario.system.pattern, on),
            }),
        };
        let body = el("div")
            .class(self.classes(two, roomy))
            .maybe("aria-busy", ui.waiting.then_some(true))
            .flag("inert", ui.dialog.is_some())
            .with(top)
            .with(rail)
            .with(self.main(two, roomy))
            .with(if first { analysis() } else { apart(|| self.side()) })
            .with(time)
            .with((!first).then(|| apart(|| phone_nav(ui, on))));
        el("div")
            .at(&refs.root)
            .maybe("data-time", session.map(|s| s.now()))
            .maybe("data-events", session.map(|s| s.events()))
            .set("data-messages", run.frame.messages.len() as u64)
            .set("data-hash", &run.hash)
            .set("data-playing", session.is_some_and(|s| s.playback.playing))
            .with(el("button").class("skip").sends(on, PageDeed::Skip).with(plain("page-to-stage")))
            .with(body)
            .with(
                ui.dialog.is_some().then(|| apart(|| dialogs::dialog(run, ui, on, &|what| self.props(what)))),
            )
            .with(scene.menu.is_some().then(|| apart(|| menu::menu(run, scene, on))))
            .with(fragment().with(term::explainer()))
            .with(toast(ui, on))
            .with(el("div").class("sr").set("aria-live", "polite").with(&ui.speaker.line))
            .with(el("div").class("sr").set("role", "alert").with(&ui.alarm))
            .done()
    }

    /// The stages with what lies over and under them; `two` where two runs are shown, `roomy` with room for what came of
    /// them.
    fn main(&self, two: bool, roomy: bool) -> El {
        let Self { run, ui, scene, compared, refs, on, .. } = self;
        let one = el("div")
            .class("half")
            .with(two.then(|| apart(|| compare::first(run, ui, on))).flatten())
            .with(stage::stage(run, ui, scene, refs, on));
        let other = two.then(|| apart(|| compare::beside(run, ui, scene, compared, refs, on))).flatten();
        let sheet =
            |open| apart(|| sheet::main(run, ui, &self.sheets, self.sweeping.as_ref(), refs, on, open));
        let both = two.then(|| apart(|| compare::verdict(run, ui, compared, on))).flatten();
        let (first, told) = (ui.face == Face::First, ui.face == Face::Story);
        el("main")
            .class("main")
            .with(ui.presenting.then(|| el("h1").class("sr").with(&run.scenario.title)))
            .with(notes(run, ui, on, false))
            .with((!first && !told && ui.sheet.is_none()).then(|| operator::notices(run, ui, on)))
            .with(told.then(|| apart(|| story::told(run))))
            .with(told.then(|| apart(|| story::end(run, on))).flatten())
            .with((!first).then(|| apart(|| stage::bar(run, ui, scene, on))))
            .with(el("div").class("stages").with(one).with(other))
            .with(roomy.then(|| apart(|| compare::results(run, compared, true))).flatten())
            .with(ui.sheet.map(sheet))
            .with(ui.in_space_time().then(|| apart(|| spacetime::diagram(&self.diagram, refs, on))))
            .with(match &ui.lesson {
                Some(play) => apart(|| tracker(run, play, on)),
                None if first => fragment(),
                None => both.unwrap_or_else(|| apart(|| verdict::verdict(run, ui, on))),
            })
            .with((!first).then(|| apart(|| stage::palette(run, ui, scene, on))))
            .with(first.then(|| first::first(run, on)))
    }

    /// The right panel.
    fn side(&self) -> El {
        let Self { run, ui, compared, refs, on, .. } = self;
        if let Some(open) = ui.sheet {
            let sheet = sheet::side(run, ui, &self.sheets, self.sweeping.as_ref(), on, open);
            return analysis().with(sheet);
        }
        let body = match ui.tab {
            Tab::Metrics if compare::in_panel(run, ui) => {
                fragment().with(compare::results(run, compared, false))
            }
            Tab::Metrics => side::metrics(run, &self.charts, on),
            Tab::Inspector => inspector::inspector(run, ui, on),
            Tab::Events => events::events(run, &self.log, refs, on),
            Tab::SpaceTime => spacetime::why(run, &self.diagram, on),
        };
        side::side(run, ui, on, body)
    }

    /// What an island is made of.
    fn props(&self, what: What) -> Props {
        let (catalogue, scenario) = (self.run.catalogue.clone(), self.run.scenario.clone());
        Props { what, catalogue, scenario, on: self.on.clone() }
    }

    /// What the style sheets know of the page.
    fn classes(&self, two: bool, roomy: bool) -> String {
        let ui = &self.ui;
        let (face, oneline) = (ui.face, self.oneline());
        let tools = ui.lesson.as_ref().map_or_else(Vec::new, |play| lesson::tools(&play.lesson, play.step).0);
        let parts = [
            (face == Face::First, "first"),
            (face == Face::Embed, "embed"),
            (face == Face::Story, "story"),
            (oneline, "oneline"),
            (face != Face::First && (oneline || browser::matches(LOW)), "flat"),
            (!ui.wishes.controls, "bare"),
            (!ui.wishes.editable, "fixed"),
            (ui.lies(Drawer::Faults), "tools"),
            (ui.wishes.panel.is_some(), "panels"),
            (ui.full, "full"),
            (ui.presenting, "presenting"),
            (ui.lesson.is_some(), "taught"),
            (tools.contains(&"panels"), "panelled"),
            (ui.lesson.as_ref().is_some_and(|play| play.locked()), "locked"),
            (ui.sheet.is_some(), "sheeted"),
            (matches!(ui.sheet, Some(Sheet::Cap(_) | Sheet::Sweep)), "costs"),
            (ui.in_space_time(), "times"),
            (two, "two"),
            (roomy, "roomy"),
            (ui.selection != Selection::None || ui.lies(Drawer::Analysis), "looked"),
        ];
        let mut class = "app".to_owned();
        for (_, part) in parts.into_iter().filter(|(there, _)| *there) {
            class = class + " " + part;
        }
        class
    }
}

/// What holds a lesson's settings: all of them folded, or those that a step asks for.
fn lesson_settings(tag: &'static str, name: &'static str) -> El {
    let folds = (tag == "details").then(|| icon("i-down", "i16"));
    el(tag).class("sec settings").with(el(name).with(say("lesson-settings", &[])).with(folds))
}

/// The right panel without anything in it.
fn analysis() -> El {
    el("aside").class("side").set("aria-label", plain("label-analysis"))
}
