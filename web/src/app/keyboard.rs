//! The keyboard. What a key means is asked twice: at once, for the browser does with it what it likes unless it is told not to,
//! and when its turn comes, as the page is then.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};

use super::App;
use super::msg::Msg;
use crate::branches::model::BranchMsg;
use crate::breakpoints::model::BreakpointMsg;
use crate::browser;
use crate::compare::model::CompareMsg;
use crate::faults::tool::PALETTE;
use crate::playback::model::PlaybackMsg;
use crate::run::actions::RunMsg;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, Drawer, Selection, ShellMsg, Tab};
use crate::stage::keyboard::FocusMove;
use crate::stage::model::{StageMsg, ZoomStep};

/// What a key comes to.
enum KeyAction {
    /// A deed.
    Send(Msg),
    /// A deed in the workbench. A story has no panels and no tools: whoever asks for them gets the workbench.
    SendInWorkbench(Msg),
    /// The focus goes there; with a click where it picks what it reaches.
    Focus { element: HtmlElement, click: bool },
    /// The focus goes to another node.
    MoveNodeFocus(FocusMove),
    /// The node moves, or the whole stage.
    MoveNodeOrPan(Option<u32>),
    /// The gallery opens.
    OpenGallery,
}

impl App {
    /// Whether a key means something here, so that the browser has to leave it alone. The focus moves at once: the next key
    /// may come before this one's turn, and sets out from there.
    pub(super) fn captures_key(&self, event: &Event) -> bool {
        let meaning = event.dyn_ref::<KeyboardEvent>().and_then(|event| self.key_action(event));
        if let Some(KeyAction::Focus { element, .. }) = &meaning {
            let _ = element.focus();
        }
        meaning.is_some()
    }

    /// True where something is to be drawn.
    pub(super) fn on_key_down(&mut self, event: &Event) -> bool {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return false };
        match self.key_action(event) {
            Some(KeyAction::Send(msg)) => self.dispatch.emit(msg),
            Some(KeyAction::SendInWorkbench(msg)) => {
                self.set_story_mode(false);
                self.dispatch.emit(msg);
            }
            Some(KeyAction::Focus { element, click: true }) => element.click(),
            Some(KeyAction::MoveNodeFocus(step)) => {
                self.move_node_focus(&step);
                return true;
            }
            Some(KeyAction::MoveNodeOrPan(node)) => {
                self.stage.move_by_arrow_key(&event.key(), node);
                self.needs_redraw = true;
            }
            Some(KeyAction::OpenGallery) => browser::navigate_to_fragment("#gallery"),
            Some(KeyAction::Focus { .. }) | None => {}
        }
        false
    }

    fn key_action(&self, event: &KeyboardEvent) -> Option<KeyAction> {
        let key = event.key();
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        let arrows = key.starts_with("Arrow");
        if event.alt_key() {
            // Anywhere else these keys are the browser's.
            let target =
                target.filter(|t| arrows && self.ui.dialog.is_none() && browser::is_inside(t, ".stage"))?;
            return Some(KeyAction::MoveNodeOrPan(
                target.get_attribute("data-node").and_then(|id| id.parse().ok()),
            ));
        }
        let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
        if !self.accepts_keys_from(target.as_ref()) {
            return None;
        }
        let slider = target.as_ref().and_then(|t| t.get_attribute("type")).is_some_and(|t| t == "range");
        let typing = matches!(tag.as_str(), "INPUT" | "TEXTAREA" | "SELECT");
        if event.ctrl_key() || event.meta_key() {
            let msg: Msg = match key.as_str() {
                "z" if !event.shift_key() => ShellMsg::Undo.into(),
                "z" | "Z" | "y" => ShellMsg::Redo.into(),
                _ => return None,
            };
            // A field for text has its own.
            let own = typing && !slider && tag != "SELECT";
            return (!own && self.ui.dialog.is_none()).then_some(KeyAction::Send(msg));
        }
        if self.stage.menu.is_some() {
            return match key.as_str() {
                "Escape" | "Tab" => Some(KeyAction::Send(StageMsg::CloseMenu.into())),
                "ArrowUp" | "ArrowDown" => focus_neighbor(target.as_ref(), &key, "button"),
                _ => None,
            };
        }
        if key == "Escape" {
            return Some(KeyAction::Send(if self.ui.dialog.is_some() {
                ShellMsg::SetDialog(None).into()
            } else if self.ui.presenting {
                ShellMsg::SetPresenting(false).into()
            } else if self.stage.tool.is_some() {
                StageMsg::SelectTool(None).into()
            } else if self.ui.drawer != Drawer::Closed {
                ShellMsg::ToggleDrawer(Drawer::Closed).into()
            } else if self.ui.sheet.is_some() {
                SheetMsg::Open(None).into()
            } else {
                ShellMsg::Select(Selection::None).into()
            }));
        }
        if self.ui.dialog.is_some() {
            return if key == "Tab" { trap_focus_in_dialog(event.shift_key()) } else { None };
        }
        if typing && !slider {
            return None;
        }
        let button = matches!(tag.as_str(), "BUTTON" | "A" | "SUMMARY");
        let role = target.as_ref().and_then(|t| t.get_attribute("role")).unwrap_or_default();
        let widget = slider || role == "tab" || role == "slider";
        let ends = matches!(key.as_str(), "Home" | "End");
        if let Some(step) =
            target.as_ref().filter(|_| arrows || ends).and_then(|t| self.focus_move_for_key(t, &key))
        {
            return Some(KeyAction::MoveNodeFocus(step));
        }
        if role == "tab" && arrows {
            return focus_neighbor(target.as_ref(), &key, "[role=tab]");
        }
        if arrows && target.as_ref().is_some_and(|t| browser::is_inside(t, "[role=toolbar]")) {
            return focus_neighbor(target.as_ref(), &key, "button");
        }
        if widget && (arrows || ends || matches!(key.as_str(), "PageUp" | "PageDown")) {
            return None;
        }
        let msg: Msg = match key.as_str() {
            " " if !button => PlaybackMsg::TogglePlay.into(),
            "ArrowLeft" if event.shift_key() => PlaybackMsg::PauseAndSeekBy(-100_000_000).into(),
            "ArrowRight" if event.shift_key() => PlaybackMsg::PauseAndSeekBy(100_000_000).into(),
            "ArrowLeft" => PlaybackMsg::StepEvent { forward: false }.into(),
            "ArrowRight" => PlaybackMsg::StepEvent { forward: true }.into(),
            "," => PlaybackMsg::JumpToLandmark { forward: false }.into(),
            "." => PlaybackMsg::JumpToLandmark { forward: true }.into(),
            "[" => PlaybackMsg::StepSpeed { faster: false }.into(),
            "]" => PlaybackMsg::StepSpeed { faster: true }.into(),
            "+" | "=" => StageMsg::Zoom(ZoomStep::In).into(),
            "-" => StageMsg::Zoom(ZoomStep::Out).into(),
            "0" => StageMsg::Zoom(ZoomStep::Reset).into(),
            "?" => ShellMsg::SetDialog(Some(Dialog::Help)).into(),
            "/" if self.ui.mode != Mode::Embed => return Some(KeyAction::OpenGallery),
            "1" => ShellMsg::SelectTab(Tab::Metrics).into(),
            "2" => ShellMsg::SelectTab(Tab::Inspector).into(),
            "3" => ShellMsg::SelectTab(Tab::Events).into(),
            "4" => ShellMsg::SelectTab(Tab::SpaceTime).into(),
            "b" | "B" => BreakpointMsg::OpenForm.into(),
            "Home" => PlaybackMsg::Seek(0).into(),
            "Enter"
                if self
                    .stage
                    .tool
                    .as_ref()
                    .is_some_and(|active_tool| !button || active_tool.is_collecting_nodes()) =>
            {
                StageMsg::ApplyTool.into()
            }
            "Delete" | "Backspace" => match self.ui.selection {
                Selection::Fault(index) => RunMsg::RemoveFault(index).into(),
                Selection::Branch(id) => BranchMsg::Delete(id).into(),
                _ => return None,
            },
            "w" | "W" => {
                let (now, all) = (self.run.panels.now, &self.run.panels.violations);
                match all.partition_point(|mark| mark.time <= now).checked_sub(1) {
                    Some(index) if self.ui.sheet.is_none() => {
                        SheetMsg::Open(Some(Sheet::Witness(index))).into()
                    }
                    _ => return None,
                }
            }
            "g" | "G" if self.run.panels.consistency.is_some() => match self.ui.sheet {
                Some(Sheet::Cap(_)) => SheetMsg::Open(None).into(),
                _ => SheetMsg::Open(Some(Sheet::Cap(0))).into(),
            },
            "a" | "A" if self.ui.mode != Mode::Embed => ShellMsg::SetPresenting(!self.ui.presenting).into(),
            "f" | "F" => BranchMsg::Fork.into(),
            "m" | "M" if self.ui.mode != Mode::Embed => CompareMsg::Toggle.into(),
            "n" | "N" if self.ui.mode == Mode::Workbench => match self.ui.sheet {
                Some(Sheet::Sweep) => SheetMsg::Open(None).into(),
                _ => SheetMsg::Open(Some(Sheet::Sweep)).into(),
            },
            "h" | "H" => RunMsg::HealAll.into(),
            "v" | "V" => StageMsg::SelectTool(None).into(),
            letter => {
                let tool = PALETTE.iter().find(|tool| tool.key.eq_ignore_ascii_case(letter));
                match tool {
                    Some(tool) => StageMsg::SelectTool(Some(tool.kind.to_owned())).into(),
                    None => return None,
                }
            }
        };
        let changes = matches!(
            msg,
            Msg::Stage(StageMsg::SelectTool(Some(_)))
                | Msg::Run(RunMsg::HealAll | RunMsg::RemoveFault(_))
                | Msg::Branch(_)
                | Msg::Compare(_)
        );
        // Before an audience only time is moved.
        let strange =
            self.ui.presenting && !matches!(msg, Msg::Playback(_) | Msg::Shell(ShellMsg::SetPresenting(_)));
        if strange || changes && !self.ui.options.editable {
            return None;
        }
        let works = changes
            || matches!(msg, Msg::Shell(ShellMsg::SelectTab(_)) | Msg::Sheets(_) | Msg::Breakpoints(_));
        Some(if works { KeyAction::SendInWorkbench(msg) } else { KeyAction::Send(msg) })
    }
}

/// Tab stays inside a dialog: from its last element to its first one, and back.
fn trap_focus_in_dialog(back: bool) -> Option<KeyAction> {
    let document = browser::document();
    let list =
        document.query_selector_all(".dlg button, .dlg input, .dlg select, .dlg a, .dlg textarea").ok()?;
    let last = list.length().checked_sub(1)?;
    let (edge, next) = if back { (0, last) } else { (last, 0) };
    let active = document.active_element();
    let at_edge =
        list.get(edge).is_some_and(|node| active.as_ref().is_some_and(|a| a.is_same_node(Some(&node))));
    let outside = active.is_none_or(|a| !browser::is_inside(&a, ".dlg"));
    let next = list.get(next).and_then(|node| node.dyn_into().ok()).filter(|_| at_edge || outside)?;
    Some(KeyAction::Focus { element: next, click: false })
}

/// Arrow keys walk along a tab list, a toolbar or a menu.
fn focus_neighbor(target: Option<&Element>, key: &str, which: &str) -> Option<KeyAction> {
    let step: i32 = if matches!(key, "ArrowLeft" | "ArrowUp") { -1 } else { 1 };
    let target = target?;
    let list = target.closest("[role=tablist],[role=toolbar],[role=menu]").ok()??;
    let items = list.query_selector_all(which).ok()?;
    let count = items.length() as i32;
    let at = (0..count)
        .find(|at| items.get(*at as u32).is_some_and(|n| target.is_same_node(Some(&n))))
        .unwrap_or(0);
    let next = items.get((at + step).rem_euclid(count.max(1)) as u32)?;
    Some(KeyAction::Focus { element: next.dyn_into().ok()?, click: which != "button" })
}
