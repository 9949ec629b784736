//! First screens, and the page as a part of another one.

use netsplit_lab::first::First;
use web_sys::Element;

use super::{App, Msg, Told};
use crate::browser;
use crate::frame;
use crate::model::face::{self, Face};
use crate::model::opening::{self, Opening};
use crate::model::run::RunDeed;
use crate::model::scene::StageDeed;
use crate::model::setting::SetupDeed;
use crate::model::ui::{PageDeed, Selection};
use crate::stage::theme::Theme;

impl App {
    /// What the query asks for besides a run: theme, panel, an eye on whether an embed can be seen.
    pub(super) fn present(&mut self) {
        for strange in &self.ui.wishes.strange {
            browser::console("warn", &format!("netsplit: ?{strange}= is not understood"));
        }
        let stored = browser::stored("netsplit-theme").filter(|_| !self.ui.wishes.embed);
        let chosen = self.ui.wishes.light.or_else(|| stored.map(|theme| theme == "light"));
        self.ui.theme = chosen.or_else(|| if self.ui.wishes.system { None } else { frame::host_is_light() });
        browser::set_theme(self.ui.theme);
        self.scene.stage.set_theme(Theme::read(browser::colour));
        if self.ui.wishes.embed {
            let on = self.on.clone();
            browser::watch_root(move |seen| on.emit(Told::Seen(seen).into()));
        }
    }

    /// Takes the entry page's own first picture away. Where `first.js` has it shown, it lies over the page until the
    /// stage is drawn.
    pub(super) fn unveil(&mut self) {
        if let Some(still) = self.glass.still.take() {
            still.remove();
        }
    }

    /// What a first screen has itself leaves it as it is: time, its one button, other patterns. Whatever else a person does
    /// opens the workbench around the same run.
    pub(super) fn acted(&mut self, msg: &Msg) {
        let stays = match msg {
            Msg::Told(_) | Msg::Time(_) | Msg::Setup(SetupDeed::Choose(..)) => true,
            Msg::Stage(StageDeed::Magnify(_)) => true,
            // A click beside everything is none.
            Msg::Stage(StageDeed::Pointer(_)) => self.ui.selection == Selection::None,
            Msg::Page(deed) => !matches!(
                deed,
                PageDeed::Workbench
                    | PageDeed::Present(true)
                    | PageDeed::Select(_)
                    | PageDeed::Tab(_)
                    | PageDeed::Drawer(_)
            ),
            _ => false,
        };
        if !stays && self.ui.face == Face::First {
            self.leave_first();
            // Somebody who has found the workbench comes back to it.
            browser::store("netsplit-known", "1");
        }
    }

    /// The workbench opens, where it is not open yet. Somebody who works in it stays there whatever pattern comes next: what
    /// was set, opened and arranged is at hand, and a screen that takes it away would be in the way.
    pub(super) fn leave_first(&mut self) {
        if self.ui.face == Face::First {
            // The button goes away with the first screen: the focus leaves it before the page is made anew.
            if browser::focused().is_some_and(|has| browser::inside(&has, ".todo,.time")) {
                browser::focus(".play");
            }
            self.ui.face = Face::Full;
            self.keep_apart();
        }
    }

    /// Back to the first screen of all.
    pub(super) fn start_over(&mut self) {
        browser::leave();
        self.entry = browser::new_entry();
        self.ui.face = Face::First;
        self.start(face::welcome().0);
    }

    /// The first screen of another pattern.
    pub(super) fn start(&mut self, pattern: &str) {
        match opening::from_gallery(face::start(pattern)) {
            Opening::Scenario(scenario) => {
                let scenario = self.teach(*scenario);
                self.open(scenario, true);
                self.forget_address();
            }
            other => self.opened(other),
        }
    }

    /// Does what a first screen offers to do, and lets time go on.
    pub(super) fn begin(&mut self) {
        let Some(first) = First::of(&self.run.scenario) else { return };
        self.does(RunDeed::Inject(first.fault), None);
        if let Some(session) = self.run.session.as_mut() {
            // What follows is worth watching: the run slows down where something is decided.
            session.playback.own = true;
            session.playback.set_playing(true);
        }
    }

    /// The button of a first screen is tied to the node that it acts on.
    pub(super) fn tie(&self) {
        // On the page's root the two properties would have every element's style computed anew.
        let root = self.refs.root.cast::<Element>().filter(|_| self.ui.face == Face::First);
        let Some(todo) = root.and_then(|root| root.query_selector(".todo").ok().flatten()) else { return };
        let first = First::of(&self.run.scenario);
        let node = first.as_ref().and_then(First::node).and_then(|name| self.run.node(name));
        let place = node.and_then(|node| self.scene.stage.layout.of(node));
        let css = |value: Option<f64>| value.map_or_else(String::new, |value| format!("{value:.1}px"));
        browser::style(&todo, "--tie-x", &css(place.map(|place| place.x + place.r)));
        browser::style(&todo, "--tie-y", &css(place.map(|place| place.y)));
    }

    /// "Open in netsplit" leads to the run as it is now; it asks for that just before it is followed.
    pub(super) fn lead_away(&self) {
        let link = browser::document().query_selector(".away").ok().flatten();
        if let (Some(link), Some(_)) = (link, self.run.session.as_ref()) {
            let _ = link.set_attribute("href", &(browser::base() + &self.link(true)));
        }
    }

    /// Keys mean something only where the focus is in the embed.
    pub(super) fn listens(&self, target: Option<&Element>) -> bool {
        self.ui.face != Face::Embed || target.is_some_and(|target| target.tag_name() != "BODY")
    }
}
