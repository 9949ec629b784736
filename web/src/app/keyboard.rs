//! The keyboard. What a key means is asked twice: at once, for the browser does with it what it likes unless it is told not to,
//! and when its turn comes, as the page is then.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};

use super::roam::Step;
use super::{App, Msg};
use crate::browser;
use crate::model::breaks;
use crate::model::course::{BranchDeed, CompareDeed};
use crate::model::face::Face;
use crate::model::run::{RunDeed, TimeDeed};
use crate::model::scene::StageDeed;
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::tool::PALETTE;
use crate::model::ui::{Dialog, Drawer, PageDeed, Selection, Tab};

/// What a key comes to.
enum Meaning {
    /// A deed.
    Deed(Msg),
    /// A deed in the workbench. A story has no panels and no tools: whoever asks for them gets the workbench.
    Work(Msg),
    /// The focus goes there; with a click where it picks what it reaches.
    Focus(HtmlElement, bool),
    /// The focus goes to another node.
    Roam(Step),
    /// The node moves, or the whole stage.
    Shift(Option<u32>),
    /// The gallery opens.
    Gallery,
}

impl App {
    /// Whether a key means something here, so that the browser has to leave it alone. The focus moves at once: the next key
    /// may come before this one's turn, and sets out from there.
    pub(super) fn takes_key(&self, event: &Event) -> bool {
        let meaning = event.dyn_ref::<KeyboardEvent>().and_then(|event| self.meaning(event));
        if let Some(Meaning::Focus(element, _)) = &meaning {
            let _ = element.focus();
        }
        meaning.is_some()
    }

    /// True where something is to be drawn.
    pub(super) fn key(&mut self, event: &Event) -> bool {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return false };
        match self.meaning(event) {
            Some(Meaning::Deed(msg)) => self.on.emit(msg),
            Some(Meaning::Work(msg)) => {
                self.turn_story(false);
                self.on.emit(msg);
            }
            Some(Meaning::Focus(element, true)) => element.click(),
            Some(Meaning::Roam(step)) => {
                self.roam(&step);
                return true;
            }
            Some(Meaning::Shift(node)) => {
                self.scene.shift(&event.key(), node);
                self.fresh = true;
            }
            Some(Meaning::Gallery) => browser::go("#gallery"),
            Some(Meaning::Focus(..)) | None => {}
        }
        false
    }

    fn meaning(&self, event: &KeyboardEvent) -> Option<Meaning> {
        let key = event.key();
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        let arrows = key.starts_with("Arrow");
        if event.alt_key() {
            // Anywhere else these keys are the browser's.
            let target =
                target.filter(|t| arrows && self.ui.dialog.is_none() && browser::inside(t, ".stage"))?;
            return Some(Meaning::Shift(target.get_attribute("data-node").and_then(|id| id.parse().ok())));
        }
        let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
        if !self.listens(target.as_ref()) {
            return None;
        }
        let slider = target.as_ref().and_then(|t| t.get_attribute("type")).is_some_and(|t| t == "range");
        let typing = matches!(tag.as_str(), "INPUT" | "TEXTAREA" | "SELECT");
        if event.ctrl_key() || event.meta_key() {
            let msg: Msg = match key.as_str() {
                "z" if !event.shift_key() => PageDeed::Undo.into(),
                "z" | "Z" | "y" => PageDeed::Redo.into(),
                _ => return None,
            };
            // A field for text has its own.
            let own = typing && !slider && tag != "SELECT";
            return (!own && self.ui.dialog.is_none()).then_some(Meaning::Deed(msg));
        }
        if self.scene.menu.is_some() {
            return match key.as_str() {
                "Escape" | "Tab" => Some(Meaning::Deed(StageDeed::Menu.into())),
                "ArrowUp" | "ArrowDown" => neighbour(target.as_ref(), &key, "button"),
                _ => None,
            };
        }
        if key == "Escape" {
            return Some(Meaning::Deed(if self.ui.dialog.is_some() {
                PageDeed::Dialog(None).into()
            } else if self.ui.presenting {
                PageDeed::Present(false).into()
            } else if self.scene.aim.is_some() {
                StageDeed::Arm(None).into()
            } else if self.ui.drawer != Drawer::Closed {
                PageDeed::Drawer(Drawer::Closed).into()
            } else if self.ui.sheet.is_some() {
                SheetDeed::Turn(None).into()
            } else {
                PageDeed::Select(Selection::None).into()
            }));
        }
        if self.ui.dialog.is_some() {
            return if key == "Tab" { around(event.shift_key()) } else { None };
        }
        if typing && !slider {
            return None;
        }
        let button = matches!(tag.as_str(), "BUTTON" | "A" | "SUMMARY");
        let role = target.as_ref().and_then(|t| t.get_attribute("role")).unwrap_or_default();
        let widget = slider || role == "tab" || role == "slider";
        let ends = matches!(key.as_str(), "Home" | "End");
        if let Some(step) = target.as_ref().filter(|_| arrows || ends).and_then(|t| self.step(t, &key)) {
            return Some(Meaning::Roam(step));
        }
        if role == "tab" && arrows {
            return neighbour(target.as_ref(), &key, "[role=tab]");
        }
        if arrows && target.as_ref().is_some_and(|t| browser::inside(t, "[role=toolbar]")) {
            return neighbour(target.as_ref(), &key, "button");
        }
        if widget && (arrows || ends || matches!(key.as_str(), "PageUp" | "PageDown")) {
            return None;
        }
        let msg: Msg = match key.as_str() {
            " " if !button => TimeDeed::Toggle.into(),
            "ArrowLeft" if event.shift_key() => TimeDeed::SeekBy(-100_000_000).into(),
            "ArrowRight" if event.shift_key() => TimeDeed::SeekBy(100_000_000).into(),
            "ArrowLeft" => TimeDeed::Step(false).into(),
            "ArrowRight" => TimeDeed::Step(true).into(),
            "," => TimeDeed::Jump(false).into(),
            "." => TimeDeed::Jump(true).into(),
            "[" => TimeDeed::Nudge(false).into(),
            "]" => TimeDeed::Nudge(true).into(),
            "+" | "=" => StageDeed::Magnify(Some(true)).into(),
            "-" => StageDeed::Magnify(Some(false)).into(),
            "0" => StageDeed::Magnify(None).into(),
            "?" => PageDeed::Dialog(Some(Dialog::Help)).into(),
            "/" if self.ui.face != Face::Embed => return Some(Meaning::Gallery),
            "1" => PageDeed::Tab(Tab::Metrics).into(),
            "2" => PageDeed::Tab(Tab::Inspector).into(),
            "3" => PageDeed::Tab(Tab::Events).into(),
            "4" => PageDeed::Tab(Tab::SpaceTime).into(),
            "b" | "B" => breaks::Deed::Show.into(),
            "Home" => TimeDeed::Seek(0).into(),
            "Enter" if self.scene.aim.as_ref().is_some_and(|aim| !button || aim.gathers()) => {
                StageDeed::Finish.into()
            }
            "Delete" | "Backspace" => match self.ui.selection {
                Selection::Fault(index) => RunDeed::Remove(index).into(),
                Selection::Branch(id) => BranchDeed::Delete(id).into(),
                _ => return None,
            },
            "w" | "W" => {
                let (now, all) = (self.run.panels.now, &self.run.panels.violations);
                match all.partition_point(|(_, time)| *time <= now).checked_sub(1) {
                    Some(index) if self.ui.sheet.is_none() => SheetDeed::Turn(Some(Sheet::Why(index))).into(),
                    _ => return None,
                }
            }
            "g" | "G" if self.run.panels.consistency.is_some() => match self.ui.sheet {
                Some(Sheet::Cap(_)) => SheetDeed::Turn(None).into(),
                _ => SheetDeed::Turn(Some(Sheet::Cap(0))).into(),
            },
            "a" | "A" if self.ui.face != Face::Embed => PageDeed::Present(!self.ui.presenting).into(),
            "f" | "F" => BranchDeed::Fork.into(),
            "m" | "M" if self.ui.face != Face::Embed => CompareDeed::Toggle.into(),
            "n" | "N" if self.ui.face == Face::Full => match self.ui.sheet {
                Some(Sheet::Sweep) => SheetDeed::Turn(None).into(),
                _ => SheetDeed::Turn(Some(Sheet::Sweep)).into(),
            },
            "h" | "H" => RunDeed::HealAll.into(),
            "v" | "V" => StageDeed::Arm(None).into(),
            letter => {
                let tool = PALETTE.iter().find(|(_, _, key)| key.eq_ignore_ascii_case(letter));
                match tool {
                    Some((kind, ..)) => StageDeed::Arm(Some((*kind).to_owned())).into(),
                    None => return None,
                }
            }
        };
        let changes = matches!(
            msg,
            Msg::Stage(StageDeed::Arm(Some(_)))
                | Msg::Run(RunDeed::HealAll | RunDeed::Remove(_))
                | Msg::Branch(_)
                | Msg::Compare(_)
        );
        // Before an audience only time is moved.
        let strange = self.ui.presenting && !matches!(msg, Msg::Time(_) | Msg::Page(PageDeed::Present(_)));
        if strange || changes && !self.ui.wishes.editable {
            return None;
        }
        let works = changes || matches!(msg, Msg::Page(PageDeed::Tab(_)) | Msg::Sheets(_) | Msg::Breaks(_));
        Some(if works { Meaning::Work(msg) } else { Meaning::Deed(msg) })
    }
}

/// Tab stays inside a dialog: from its last element to its first one, and back.
fn around(back: bool) -> Option<Meaning> {
    let document = browser::document();
    let list =
        document.query_selector_all(".dlg button, .dlg input, .dlg select, .dlg a, .dlg textarea").ok()?;
    let last = list.length().checked_sub(1)?;
    let (edge, next) = if back { (0, last) } else { (last, 0) };
    let active = document.active_element();
    let at_edge =
        list.get(edge).is_some_and(|node| active.as_ref().is_some_and(|a| a.is_same_node(Some(&node))));
    let outside = active.is_none_or(|a| !browser::inside(&a, ".dlg"));
    let next = list.get(next).and_then(|node| node.dyn_into().ok()).filter(|_| at_edge || outside)?;
    Some(Meaning::Focus(next, false))
}

/// Arrow keys walk along a tab list, a toolbar or a menu.
fn neighbour(target: Option<&Element>, key: &str, which: &str) -> Option<Meaning> {
    let step: i32 = if matches!(key, "ArrowLeft" | "ArrowUp") { -1 } else { 1 };
    let target = target?;
    let list = target.closest("[role=tablist],[role=toolbar],[role=menu]").ok()??;
    let items = list.query_selector_all(which).ok()?;
    let count = items.length() as i32;
    let at = (0..count)
        .find(|at| items.get(*at as u32).is_some_and(|n| target.is_same_node(Some(&n))))
        .unwrap_or(0);
    let next = items.get((at + step).rem_euclid(count.max(1)) as u32)?;
    Some(Meaning::Focus(next.dyn_into().ok()?, which != "button"))
}
