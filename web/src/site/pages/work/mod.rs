//! The Your work page, where saved items are opened, renamed, duplicated and deleted.

pub(super) mod import;
mod progress;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::limits::TEXT_CHARS;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::navigation::code::CODE_FRAGMENT;
use crate::session::navigation::design::BUILD_FRAGMENT;
use crate::session::save_status::{download_button, item_link, refusal_notice};
use crate::session::work::bookmark::Bookmark;
use crate::session::work::item::{Item, Kind};
use crate::session::work::kinds::{Section, WorkKind};
use crate::session::work::trash::{Listed, Trash};
use crate::session::work::{storage, store};
use crate::ui::browser::{self, Listener};
use crate::ui::widgets::controls::{input_value, text_field};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    /// Called when the page closes, because the run beneath it may have been renamed.
    pub(super) on_close: Callback<()>,
}

/// An action on the item with this key, unless it says otherwise.
#[derive(Clone)]
pub(super) enum Action {
    StartRenaming(String),
    /// Gives the item that is being renamed this title. An empty title cancels.
    Rename(String),
    Duplicate(String),
    Delete(String),
    Restore(Item),
    /// Shows what another tab has saved.
    Refresh,
}

pub(super) struct WorkPage {
    renaming: Option<String>,
    /// The deleted items, which keep their rows until the page closes.
    trash: Trash,
    /// The key of the item that the last action produced. Its row has the class `current`.
    current: String,
    pending_focus: Option<&'static str>,
    _storage_listener: Listener,
}

impl Component for WorkPage {
    type Message = Action;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let listener =
            Listener::new(&browser::window(), "storage", move |_| link.send_message(Action::Refresh));
        Self {
            renaming: None,
            trash: Trash::default(),
            current: String::new(),
            pending_focus: Some(".work h1"),
            _storage_listener: listener,
        }
    }

    fn update(&mut self, _ctx: &Context<Self>, action: Action) -> bool {
        if let Some(item) = self.apply(action) {
            (self.current, self.pending_focus) = (item.key(), Some(".work .current :is(input,a,button)"));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let dispatch = ctx.link().callback(|action| action);
        let mut sections: Vec<Section> = WorkKind::all().filter_map(WorkKind::section).collect();
        sections.dedup();
        let sections: Vec<El> = sections.into_iter().filter_map(|it| self.section(it, &dispatch)).collect();
        let new_design = el("a").class("btn line").attr("href", BUILD_FRAGMENT);
        // `web/openfile.js` opens the file picker.
        let import = el("button").class("btn line").attr("data-open-file", "");
        let buttons = el("div")
            .class("work-buttons")
            .child(new_design.child(icon("i-plus", "i16")).child(raw_message("build-new")))
            .child(download_button("btn line", raw_message("work-export")))
            .child(import.child(icon("i-open", "i16")).child(raw_message("work-import")));
        el("main")
            .class("shelves work")
            .child(el("h1").attr("tabindex", "-1").child(raw_message("work-title")))
            .child(el("p").child(raw_message("work-intro")))
            .child(buttons)
            .child(refusal_notice())
            .child(sections.is_empty().then(|| el("p").class("nothing").child(raw_message("work-empty"))))
            .child(el("div").children(sections))
            .build()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _first_render: bool) {
        let Some(selector) = self.pending_focus.take() else { return };
        if browser::focus(selector)
            && let Some(Ok(field)) = browser::focused_element().map(JsCast::dyn_into::<HtmlInputElement>)
        {
            field.select();
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        ctx.props().on_close.emit(());
    }
}

impl WorkPage {
    /// Carries out an action, and returns the item whose row gets the focus.
    fn apply(&mut self, action: Action) -> Option<Item> {
        match action {
            Action::StartRenaming(key) => Item::load(self.renaming.insert(key)),
            Action::Rename(title) => {
                let mut item = Item::load(&self.renaming.take()?)?;
                if !title.trim().is_empty() && title != item.title() {
                    item.rename(&title);
                    store::write_renamed(&item);
                }
                Some(item)
            }
            Action::Duplicate(key) => {
                let mut item = Item::load(&key)?;
                let title = translate("author-copy-title", &[("title", item.title().to_owned())]);
                item.rename(&title);
                item.assign_new_id();
                item.mark_changed();
                item.fields["history_id"].take();
                item.write();
                Some(item)
            }
            Action::Delete(key) => {
                let item = Item::load(&key)?;
                self.trash.delete(item.clone());
                Some(item)
            }
            Action::Restore(item) => self.trash.restore(item),
            Action::Refresh => None,
        }
    }

    /// Renders a section, unless it has no work.
    fn section(&self, section: Section, dispatch: &Callback<Action>) -> Option<El> {
        let mut keys = storage::keys();
        keys.retain(|key| WorkKind::split(key).is_some_and(|(kind, _)| kind.section() == Some(section)));
        let link = |address: &str, id| {
            el("p").child(el("a").attr("href", address.to_owned()).child(raw_message(id)))
        };
        let (icon_id, heading_id, content) = match section {
            Section::Items(kind) => return self.item_section(kind, dispatch),
            _ if keys.is_empty() => return None,
            Section::Course => {
                ("i-book", "work-progress", link(&Bookmark::course().link, "work-progress-saved"))
            }
            Section::Exercises => ("i-code", "work-exercises", link(CODE_FRAGMENT, "work-exercises-saved")),
            Section::Practice => ("i-check", "practice-title", progress::practice_rows()),
            Section::Sets => (
                "i-list",
                "work-sets",
                el("ul").children(keys.iter().filter_map(|key| progress::set_row(key))),
            ),
        };
        Some(titled_section(icon_id, heading_id, content))
    }

    fn item_section(&self, kind: Kind, dispatch: &Callback<Action>) -> Option<El> {
        let items = self.trash.list(kind);
        let heading_id = match kind {
            Kind::Design => "work-designs",
            Kind::Story => "work-stories",
            Kind::Code => "editor-name",
            Kind::Script => "work-scripts",
            Kind::Manifest => "work-manifests",
            Kind::Scorecard => "site-scorecards",
        };
        let list = el("ul").children(items.iter().map(|item| self.row(item, dispatch)));
        (!items.is_empty()).then(|| titled_section(kind.icon_id(), heading_id, list))
    }

    fn row(&self, Listed { item, is_deleted }: &Listed, dispatch: &Callback<Action>) -> El {
        let (key, title) = (item.key(), item.title().to_owned());
        let row = el("li").optional_attr("class", (key == self.current).then_some("current"));
        let button = |label_id, action: Action| {
            el("button").class("btn").emit_on_click(dispatch, action).child(raw_message(label_id))
        };
        let group = |name: &str| el("div").attr("role", "group").attr("aria-label", name.to_owned());
        if *is_deleted {
            let text = translate("work-deleted", &[("title", title)]);
            return row
                .child(el("p").child(&text))
                .child(group(&text).child(button("button-undo", Action::Restore(item.clone()))));
        }
        let buttons = group(&title)
            .child(button("run-rename", Action::StartRenaming(key.clone())))
            .child(button("work-duplicate", Action::Duplicate(key.clone())))
            .child(button("work-delete", Action::Delete(key.clone())));
        let is_renaming = self.renaming.as_ref() == Some(&key);
        row.child(if is_renaming { title_field(title, dispatch) } else { item_link(item) }).child(buttons)
    }
}

fn titled_section(icon_id: &'static str, heading_id: &'static str, content: El) -> El {
    el("section").child(el("h2").child(icon(icon_id, "i20")).child(raw_message(heading_id))).child(content)
}

/// Renders the field for a title. Enter or leaving the field renames the item, and Escape cancels.
fn title_field(title: String, dispatch: &Callback<Action>) -> El {
    let on_key = dispatch.filter_reform(|event: KeyboardEvent| {
        let title = match event.key().as_str() {
            "Enter" if !event.is_composing() => input_value(&event),
            "Escape" => String::new(),
            _ => return None,
        };
        // Otherwise Escape would close the page, and Enter would follow the link that gets the focus.
        event.prevent_default();
        Some(Action::Rename(title))
    });
    text_field("work-title", title, Callback::noop())
        .class("box")
        .attr("aria-label", raw_message("run-title"))
        .attr("maxlength", TEXT_CHARS as u64)
        .on_blur(dispatch.reform(|event: FocusEvent| Action::Rename(input_value(&event))))
        .on_key_down(Callback::from(move |event| _ = on_key.emit(event)))
}
