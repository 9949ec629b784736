//! Keyboard shortcuts and arrow key navigation.
//!
//! Each key press is interpreted twice. `captures_key` runs inside the DOM event handler, where it can still
//! prevent the browser's default action. `on_key_down` runs when Yew delivers the message, and acts on the
//! state at that time.

use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};

use super::App;
use super::msg::Msg;
use super::needs::opens_lookup;
use super::registry::TABS;
use crate::author::embed::update::accepts_keys_from;
use crate::author::lecture::entry::LectureMsg;
use crate::author::share::model::ShareMsg;
use crate::inspect::search::model::SearchMsg;
use crate::inspect::sheets::model::SheetMsg;
use crate::play::verdict::view::why_offer;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Anchor, Dialog, Drawer, Menu, OpenMenu, Sheet};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::modes::set_story_mode;
use crate::session::run::breakpoints::BreakpointMsg;
use crate::session::settings::faults::SHORTCUTS;
use crate::session::simulation::playback::Direction;
use crate::site::pages::entry::SEARCH_FIELD_SELECTOR;
use crate::ui::browser;
use crate::workbench::branches::model::BranchMsg;
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::faults::menu::shortcut_choice;
use crate::workbench::screen::Input;
use crate::workbench::stage::keyboard::{FocusMove, focus_move_for_key, move_node_focus};
use crate::workbench::stage::model::{StageMsg, ZoomStep};

/// The distance that Shift with an arrow key seeks.
const SEEK_STEP_NS: i64 = 100_000_000;

/// The response to a key press.
enum KeyAction {
    /// Dispatches a message.
    Send(Intent),
    /// Leaves story mode, which has no panels or tools, and then dispatches a message.
    SendInWorkbench(Intent),
    /// Focuses an element. Tabs are also clicked, because their selection follows the focus.
    Focus { element: HtmlElement, click: bool },
    /// Clicks a menu item.
    Click(HtmlElement),
    /// Focuses another node on the stage.
    MoveNodeFocus(FocusMove),
    /// Moves the node with this id, or pans the stage if no node has the focus.
    MoveNodeOrPan(Option<u32>),
    /// Keeps a character for the lookup, which is still downloading.
    TypeAhead,
    /// Only prevents the browser's default action.
    Suppress,
}

impl App {
    /// Returns whether the app handles this key, so that the browser's default action must be prevented.
    ///
    /// Focus moves happen here, because the next key press may arrive before this one's message is handled.
    pub(super) fn captures_key(&self, event: &Event) -> bool {
        let action = event.dyn_ref::<KeyboardEvent>().and_then(|event| self.key_action(event));
        if let Some(KeyAction::Focus { element, .. }) = &action {
            let _ = element.focus();
        }
        action.is_some()
    }

    /// Performs the action for a key press. Returns whether the page needs to render.
    pub(super) fn on_key_down(&mut self, event: &Event) -> bool {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return false };
        match self.key_action(event) {
            Some(KeyAction::Send(msg)) => {
                // The first letters of a query can already be queued ahead of this message.
                if opens_lookup(&msg.clone().into()) {
                    self.cx.ui.lookup_typeahead.get_or_insert_default();
                }
                self.cx.dispatch.emit(msg);
            }
            Some(KeyAction::SendInWorkbench(msg)) => {
                set_story_mode(&mut self.cx, false);
                self.cx.dispatch.emit(msg);
            }
            Some(KeyAction::Focus { element, click: true } | KeyAction::Click(element)) => element.click(),
            Some(KeyAction::MoveNodeFocus(step)) => {
                on_demand!(
                    part::VIEWER,
                    move_node_focus(&mut self.stage, &mut self.surfaces, &mut self.cx, &step)
                );
                return true;
            }
            Some(KeyAction::MoveNodeOrPan(node)) => {
                self.stage.move_by_arrow_key(&event.key(), node);
                self.cx.ui.needs_redraw = true;
            }
            Some(KeyAction::TypeAhead) => {
                self.cx.ui.lookup_typeahead.get_or_insert_default().push_str(&event.key())
            }
            // `captures_key` has already moved the focus.
            Some(KeyAction::Focus { click: false, .. } | KeyAction::Suppress) | None => {}
        }
        false
    }

    /// Returns the action for a key press, considering the focused element and any open menu or dialog.
    fn key_action(&self, event: &KeyboardEvent) -> Option<KeyAction> {
        let key = event.key();
        let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
        let is_arrow = key.starts_with("Arrow");
        if event.alt_key() {
            // Outside the stage, Alt with an arrow key is the browser's Back or Forward.
            let target = target.filter(|element| {
                is_arrow && self.cx.ui.dialog.is_none() && browser::is_inside(element, ".stage")
            })?;
            return Some(KeyAction::MoveNodeOrPan(
                target.get_attribute("data-node").and_then(|id| id.parse().ok()),
            ));
        }
        let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
        if !accepts_keys_from(&self.cx, target.as_ref()) {
            return None;
        }
        let has_command_key = event.ctrl_key() || event.meta_key();
        if has_command_key && !event.shift_key() && key.eq_ignore_ascii_case("k") {
            return self.open_lookup();
        }
        if self.cx.ui.is_lookup_open() && has_command_key {
            return None;
        }
        // Without this, the first letters of a query would act as shortcuts.
        let awaits_lookup = self.cx.ui.lookup_typeahead.is_some() && !self.cx.ui.is_lookup_open();
        if awaits_lookup && !has_command_key && key.chars().count() == 1 {
            return Some(KeyAction::TypeAhead);
        }
        let in_editor = matches!(tag.as_str(), "CODE-EDITOR" | "TEXTAREA");
        if key == "Enter" && has_command_key && !in_editor && self.can_apply_partition() {
            return Some(KeyAction::Send(StageMsg::ApplyPartition.into()));
        }
        if key == "Enter"
            && has_command_key
            && let Some(msg) = self.screens.translate_input(Input::CtrlEnter, &self.cx.ui)
        {
            return Some(KeyAction::Send(msg));
        }
        // The code editor uses every other key itself, including Escape.
        if tag == "CODE-EDITOR" {
            return None;
        }
        let in_slider = target.as_ref().is_some_and(is_slider);
        let in_form_field = matches!(tag.as_str(), "INPUT" | "TEXTAREA" | "SELECT");
        if has_command_key {
            let msg: Intent = match key.as_str() {
                "z" if !event.shift_key() => UiMsg::Undo.into(),
                "z" | "Z" | "y" => UiMsg::Redo.into(),
                _ => return None,
            };
            // Text fields have their own undo history.
            let has_own_undo = in_form_field && !in_slider && tag != "SELECT";
            return (!has_own_undo && self.cx.ui.dialog.is_none()).then_some(KeyAction::Send(msg));
        }
        if let Some(open) = &self.cx.ui.menu {
            if key == "ArrowLeft"
                && let Some((parent, _)) = &open.parent
            {
                return Some(KeyAction::Send(UiMsg::SwitchMenu(parent.clone()).into()));
            }
            return menu_key_action(event, target.as_ref(), in_form_field)
                .or_else(|| self.unlisted_fault_action(&open.menu, &key));
        }
        if key == "Enter"
            && !event.shift_key()
            && !event.is_composing()
            && let Some(element) = &target
            && let Some(msg) = self.screens.translate_input(Input::Enter(element), &self.cx.ui)
        {
            return Some(KeyAction::Send(msg));
        }
        if key == "Escape" {
            // The browser closes a popover itself.
            return (!browser::element_exists(":popover-open")).then(|| KeyAction::Send(self.escape_msg()));
        }
        // The gallery and the glossary use this key for their own search fields.
        if key == "/" && (!in_form_field || in_slider) && !browser::element_exists(SEARCH_FIELD_SELECTOR) {
            return self.open_lookup();
        }
        // The key that has opened the QR code also closes it, because Escape would end the full screen.
        let is_covered = !matches!(self.cx.ui.dialog, None | Some(Dialog::Screen { .. }));
        if self.cx.ui.presenting && key.eq_ignore_ascii_case("q") && !is_covered && !in_form_field {
            return Some(KeyAction::Send(LectureMsg::ToggleQrCode.into()));
        }
        if self.cx.ui.dialog.is_some() {
            return if key == "Tab" { trap_focus(".dlg", event.shift_key()) } else { None };
        }
        if in_form_field && !in_slider {
            // After a tutorial has focused the console, a clicker's next press would scroll it out of view.
            let in_console = target.is_some_and(|element| browser::is_inside(&element, ".console"));
            return (in_console && key.starts_with("Page")).then_some(KeyAction::Suppress);
        }
        self.page_key_action(event, target)
    }

    /// Returns the action for a key that no menu, dialog or text field has taken: a focus move, or else a shortcut.
    fn page_key_action(&self, event: &KeyboardEvent, target: Option<Element>) -> Option<KeyAction> {
        let key = event.key();
        let is_arrow = key.starts_with("Arrow");
        let in_slider = target.as_ref().is_some_and(is_slider);
        let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
        let on_button = matches!(tag.as_str(), "BUTTON" | "A" | "SUMMARY");
        let role = target.as_ref().and_then(|element| element.get_attribute("role")).unwrap_or_default();
        let handles_own_arrows = in_slider || matches!(role.as_str(), "tab" | "slider" | "separator");
        let is_home_or_end = matches!(key.as_str(), "Home" | "End");
        let second_stage = (&self.comparison.frame, &self.comparison.renderer);
        if (is_arrow || is_home_or_end)
            && let Some(element) = &target
            && let Some(step) = focus_move_for_key(second_stage, &self.stage, &self.cx, element, &key)
        {
            return Some(KeyAction::MoveNodeFocus(step));
        }
        let in_toolbar = target.as_ref().is_some_and(|element| browser::is_inside(element, "[role=toolbar]"));
        if is_arrow && (role == "tab" || in_toolbar) {
            return focus_neighbor(target.as_ref(), &key, !in_toolbar);
        }
        if handles_own_arrows && (is_arrow || is_home_or_end || matches!(key.as_str(), "PageUp" | "PageDown"))
        {
            return None;
        }
        self.shortcut_action(self.shortcut_msg(&key, event, on_button)?)
    }

    /// Returns the action for the key of a fault that is on another page of the open menu.
    fn unlisted_fault_action(&self, menu: &Menu, key: &str) -> Option<KeyAction> {
        let Menu::Faults(target, _) = menu else { return None };
        let shortcut = SHORTCUTS.iter().find(|shortcut| shortcut.key.eq_ignore_ascii_case(key))?;
        if shortcut.kind == "partition" {
            return self.shortcut_action(StageMsg::TogglePartition.into());
        }
        on_demand!(part::WORKBENCH, shortcut_choice(&self.cx.run, &self.cx.ui, target, shortcut.kind))
            .map(KeyAction::Send)
    }

    fn can_apply_partition(&self) -> bool {
        self.cx.ui.dialog.is_none()
            && self.stage.partition.as_ref().is_some_and(|tool| !tool.picked_nodes.is_empty())
    }

    /// Returns the action that opens the lookup. Embeds have none.
    fn open_lookup(&self) -> Option<KeyAction> {
        let action = if self.cx.ui.is_lookup_open() {
            KeyAction::Suppress
        } else {
            KeyAction::Send(UiMsg::OpenMenu(OpenMenu::new(Menu::Lookup, Anchor::default())).into())
        };
        (self.cx.ui.mode != Mode::Embed).then_some(action)
    }

    /// Returns the message for Escape, which dismisses the topmost dialog, mode, tool, panel or selection.
    fn escape_msg(&self) -> Intent {
        // A practice problem is a page that can be presented.
        let is_presented_page = self.cx.ui.presenting && matches!(self.cx.ui.dialog, Some(Dialog::Page(_)));
        if self.cx.ui.dialog.is_some() && !is_presented_page {
            UiMsg::SetDialog(None).into()
        } else if self.cx.ui.presenting {
            UiMsg::SetPresenting(false).into()
        } else if self.stage.partition.is_some() {
            StageMsg::TogglePartition.into()
        } else if self.trace_export.is_some() {
            ShareMsg::CancelExport.into()
        } else if self.cx.run.session.as_ref().is_some_and(|session| session.seek_target.is_some()) {
            PlaybackMsg::CancelSeek.into()
        } else if self.cx.ui.drawer != Drawer::Closed {
            UiMsg::ToggleDrawer(Drawer::Closed).into()
        } else if self.cx.ui.shows_diagram() {
            UiMsg::ShowMap.into()
        } else if self.cx.ui.sheet.is_some() {
            SheetMsg::Open(None).into()
        } else if let Some(msg) = self.screens.translate_input(Input::Escape, &self.cx.ui) {
            msg
        } else {
            UiMsg::Select(Selection::None).into()
        }
    }

    /// Returns the message for a global shortcut. A focused button keeps Space and Enter for itself.
    fn shortcut_msg(&self, key: &str, event: &KeyboardEvent, on_button: bool) -> Option<Intent> {
        let msg = match key {
            _ if (self.cx.run.screen_layout.replaces_page || self.cx.ui.mode == Mode::Welcome)
                && key != "?" =>
            {
                return None;
            }
            " " if !on_button => PlaybackMsg::TogglePlay.into(),
            "ArrowLeft" if event.shift_key() => PlaybackMsg::PauseAndSeekBy(-SEEK_STEP_NS).into(),
            "ArrowRight" if event.shift_key() => PlaybackMsg::PauseAndSeekBy(SEEK_STEP_NS).into(),
            "ArrowLeft" => PlaybackMsg::StepEvent(Direction::Backward).into(),
            "ArrowRight" => PlaybackMsg::StepEvent(Direction::Forward).into(),
            "," => PlaybackMsg::JumpToLandmark(Direction::Backward).into(),
            "." => PlaybackMsg::JumpToLandmark(Direction::Forward).into(),
            "PageUp" if self.cx.ui.narrates(&self.cx.run) => {
                PlaybackMsg::JumpToMoment(Direction::Backward).into()
            }
            "PageDown" if self.cx.ui.narrates(&self.cx.run) => {
                PlaybackMsg::JumpToMoment(Direction::Forward).into()
            }
            "[" => PlaybackMsg::StepSpeed { faster: false }.into(),
            "]" => PlaybackMsg::StepSpeed { faster: true }.into(),
            "+" | "=" => StageMsg::Zoom(ZoomStep::In).into(),
            "-" => StageMsg::Zoom(ZoomStep::Out).into(),
            "0" => StageMsg::Zoom(ZoomStep::Reset).into(),
            "?" => UiMsg::SetDialog(Some(Dialog::Help)).into(),
            "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" | "9" if self.cx.ui.offers_details() => {
                UiMsg::SelectTab(*TABS.get(key.parse::<usize>().ok()? - 1)?).into()
            }
            "b" | "B" => BreakpointMsg::OpenForm.into(),
            "Home" => PlaybackMsg::Seek(0).into(),
            "Enter" if !on_button && self.can_apply_partition() => StageMsg::ApplyPartition.into(),
            "Delete" | "Backspace" => match self.cx.ui.selection {
                Selection::Fault(index) => RunMsg::RemoveFault(index).into(),
                Selection::Branch(id) => BranchMsg::Delete(id).into(),
                Selection::None => self.screens.translate_input(Input::Delete, &self.cx.ui)?,
                _ => return None,
            },
            "w" | "W" => why_offer(&self.cx.run, &self.cx.ui, self.cx.run.guarantees[0].main_violation())?.0,
            // Toggle the analysis of what the partitions cost in consistency and availability (CAP).
            "g" | "G" if self.cx.run.panels.consistency.is_some() => match self.cx.ui.sheet {
                Some(Sheet::Cap(_)) => SheetMsg::Open(None).into(),
                _ => SheetMsg::Open(Some(Sheet::Cap(0))).into(),
            },
            "a" | "A" if self.cx.ui.mode != Mode::Embed => {
                UiMsg::SetPresenting(!self.cx.ui.presenting).into()
            }
            "v" | "V" if self.cx.ui.presenting && self.cx.ui.narrates(&self.cx.run) => {
                LectureMsg::ShowNext.into()
            }
            "f" | "F" if self.cx.ui.presenting => LectureMsg::OpenFaults.into(),
            "f" | "F" => BranchMsg::Fork.into(),
            "m" | "M" if self.cx.ui.mode != Mode::Embed => CompareMsg::Toggle.into(),
            "n" | "N" if self.cx.ui.mode == Mode::Workbench => match self.cx.ui.sheet {
                Some(Sheet::Sweep) => SheetMsg::Open(None).into(),
                _ => SheetMsg::Open(Some(Sheet::Sweep)).into(),
            },
            "y" | "Y" => SearchMsg::Open.into(),
            "i" | "I" => SearchMsg::Simplify.into(),
            "h" | "H" => RunMsg::HealAll.into(),
            "p" | "P" => StageMsg::TogglePartition.into(),
            letter => {
                let shortcut = SHORTCUTS.iter().find(|shortcut| shortcut.key.eq_ignore_ascii_case(letter))?;
                StageMsg::Shortcut(shortcut.kind).into()
            }
        };
        Some(msg)
    }

    /// Wraps a shortcut's message in an action, unless the current mode forbids the message.
    fn shortcut_action(&self, intent: Intent) -> Option<KeyAction> {
        let msg = Msg::from(intent.clone());
        let edits_run = matches!(
            msg,
            Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_))
                | Msg::Run(RunMsg::HealAll | RunMsg::RemoveFault(_))
                | Msg::Branch(_)
                | Msg::Compare(_)
                | Msg::Search(_)
        );
        // Presentation mode allows only playback, its own tools and leaving the mode.
        let blocked_by_presentation = self.cx.ui.presenting
            && !msg.feature_msg().is_some_and(|msg| msg.is::<LectureMsg>())
            && !matches!(msg, Msg::Playback(_) | Msg::Ui(UiMsg::SetPresenting(_)));
        if blocked_by_presentation || (edits_run && !self.cx.ui.options.editable) {
            return None;
        }
        let needs_workbench =
            edits_run || matches!(msg, Msg::Ui(UiMsg::SelectTab(_)) | Msg::Sheets(_) | Msg::Breakpoints(_));
        Some(if needs_workbench { KeyAction::SendInWorkbench(intent) } else { KeyAction::Send(intent) })
    }
}

/// Returns the action for a key while a menu is open. Escape closes it, the arrow keys move through its items, and an
/// item's own key chooses it.
fn menu_key_action(
    event: &KeyboardEvent,
    target: Option<&Element>,
    in_form_field: bool,
) -> Option<KeyAction> {
    let key = event.key();
    match key.as_str() {
        "Escape" => return Some(KeyAction::Send(UiMsg::CloseMenu.into())),
        "Tab" => return trap_focus(".menu", event.shift_key()),
        _ if in_form_field => return None,
        _ => {}
    }
    let items = visible_elements(".menu .mi:not(:disabled)");
    let position = items.iter().position(|item| Some::<&Element>(item) == target);
    let index = match key.as_str() {
        "ArrowDown" => position.map_or(0, |index| (index + 1) % items.len()),
        "ArrowUp" => position.filter(|index| *index > 0).unwrap_or(items.len()).checked_sub(1)?,
        "ArrowRight" => {
            let focused = items.into_iter().nth(position?);
            return focused.filter(|item| item.has_attribute("aria-haspopup")).map(KeyAction::Click);
        }
        "Home" => 0,
        "End" => items.len().checked_sub(1)?,
        // A focused control keeps these for itself.
        "Enter" | " " if target.is_some_and(|target| !target.class_list().contains("menu")) => return None,
        _ => {
            let has_key = |item: &HtmlElement| {
                item.get_attribute("aria-keyshortcuts").is_some_and(|own| own.eq_ignore_ascii_case(&key))
            };
            return items.into_iter().find(has_key).map(KeyAction::Click);
        }
    };
    Some(KeyAction::Focus { element: items.into_iter().nth(index)?, click: false })
}

fn is_slider(element: &Element) -> bool {
    element.get_attribute("type").is_some_and(|input_type| input_type == "range")
}

fn visible_elements(selector: &str) -> Vec<HtmlElement> {
    let Ok(list) = browser::document().query_selector_all(selector) else { return Vec::new() };
    let elements = (0..list.length()).filter_map(|index| list.get(index)?.dyn_into::<HtmlElement>().ok());
    elements.filter(|element| element.offset_height() > 0).collect()
}

/// Wraps Tab from the last control of a dialog or menu to its first, and Shift+Tab from the first to the last.
fn trap_focus(container: &str, backward: bool) -> Option<KeyAction> {
    let mut controls = visible_elements(&format!(
        "{container} :is(button:enabled,input,select,a,textarea,.find-result,.body[tabindex])"
    ));
    if !backward {
        controls.reverse();
    }
    let focused = browser::focused_element();
    let is_at_edge = Some::<&Element>(controls.first()?) == focused.as_ref();
    let is_on_container = focused.is_some_and(|element| element.matches(container).unwrap_or(false));
    let element = controls.pop()?;
    (is_at_edge || is_on_container).then_some(KeyAction::Focus { element, click: false })
}

/// Selects the next or previous tab of the enclosing list, or focuses that button of the enclosing toolbar.
fn focus_neighbor(target: Option<&Element>, key: &str, is_tab: bool) -> Option<KeyAction> {
    let step: i32 = if matches!(key, "ArrowLeft" | "ArrowUp") { -1 } else { 1 };
    let target = target?;
    let list = target.closest("[role=tablist],[role=toolbar]").ok()??;
    let items = list.query_selector_all(if is_tab { "[role=tab]" } else { "button" }).ok()?;
    let count = items.length() as i32;
    let index = (0..count)
        .find(|index| items.get(*index as u32).is_some_and(|item| target.is_same_node(Some(&item))))
        .unwrap_or(0);
    let next = items.get((index + step).rem_euclid(count.max(1)) as u32)?;
    Some(KeyAction::Focus { element: next.dyn_into().ok()?, click: is_tab })
}
