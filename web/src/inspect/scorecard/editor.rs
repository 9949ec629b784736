//! The controls behind "Change this table". Each of them changes one field of the document.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::{ParamDecl, PatternDecl};
use netsplit_lab::scenario::{Scenario, json, to_value};
use netsplit_lab::teach::scorecard::{Change, ColumnGroup, Heading, List, Scorecard, Table};
use serde_json::{Value, json};
use yew::prelude::*;

use super::unfolded::Unfolded;
use crate::session::settings::params::{self, Section};
use crate::ui::browser;
use crate::ui::util::shared::Shared;
use crate::ui::widgets::controls::{dropdown, input_value, option, text_field, verbatim_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::form::SliderDraft;
use crate::workbench::form::controls::{ParamControl, param_control};

/// The settings that all rows share, and that have a control. The text has the others.
const SHARED: [(Section, &str, &[&str]); 2] = [
    (Section::Workload, "workload", &["rate", "clients", "keys", "read_share", "timeout"]),
    (Section::Network, "network", &["latency"]),
];

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub contents: Shared<(Scorecard, Table)>,
    pub on_change: Callback<Change>,
}

struct Form<'a> {
    scorecard: &'a Scorecard,
    on_change: &'a Callback<Change>,
    unfolded: Option<Unfolded>,
    on_unfold: Callback<Option<Unfolded>>,
    draft: UseStateHandle<SliderDraft>,
}

#[component]
pub(super) fn Editor(Props { contents, on_change }: &Props) -> Html {
    let (scorecard, table) = &**contents;
    let (state, render) = (use_mut_ref(|| None::<Unfolded>), use_force_update());
    let unfolded = state.take().and_then(|unfolded| unfolded.follow(scorecard.document()));
    state.replace(unfolded.clone());
    let on_unfold = Callback::from(move |unfolded| {
        state.replace(unfolded);
        render.force_update();
    });
    let form = Form { scorecard, on_change, unfolded, on_unfold, draft: use_state(|| None) };
    use_effect_with((), |()| browser::scroll_all_into_view(".score-editor h2"));
    let section = |heading_id| el("section").child(el("h2").child(raw_message(heading_id)));
    el("div")
        .class("score-editor")
        .child(
            section("scorecard-page-rows")
                .child(form.entries(List::Rows, &table.rows))
                .child(form.row_chooser()),
        )
        .child(
            section("scorecard-page-columns")
                .child(form.entries(List::Columns, &table.columns))
                .child(form.column_chooser()),
        )
        .child(section("scorecard-page-shared").child(form.shared_settings()))
        .build()
}

impl Form<'_> {
    /// Returns a callback that sets the field at a path such as `rows/0/name`.
    fn setter(&self, path: &str) -> Callback<Value> {
        let path = Vec::from_iter(path.split('/').map(str::to_owned));
        self.on_change.reform(move |value| Change::Set(path.clone(), value))
    }

    /// Renders a field for a text, or for a value such as `5` or `8s` if there is a `default` to show while it is empty.
    fn field(&self, label_id: &'static str, path: &str, default: Option<Value>) -> El {
        let text = |value: &Value| value.as_str().map_or_else(|| json::compact(value), str::to_owned);
        let (value, is_text) = (self.scorecard.document().pointer(&format!("/{path}")), default.is_none());
        let on_change = self.setter(path).reform(move |event: Event| match input_value(&event).trim() {
            "" => Value::Null,
            typed => json::parse(typed).ok().filter(|_| !is_text).unwrap_or_else(|| typed.into()),
        });
        let input = text_field(path, value.map(text).unwrap_or_default(), on_change).class("box");
        let input = input.optional_attr("placeholder", default.as_ref().filter(|it| !it.is_null()).map(text));
        el("label")
            .class(if is_text { "score-field wide" } else { "score-field" })
            .child(raw_message(label_id))
            .child(input)
    }

    fn control(&self, decl: &ParamDecl, parent: &str, value: Value) -> El {
        let (key, draft) = (format!("{parent}/{}", decl.id), self.draft.clone());
        let (on_change, on_drag) = (self.setter(&key), Callback::from(move |value| draft.set(value)));
        param_control(ParamControl {
            decl,
            real_name: None,
            value,
            key,
            on_change,
            draft: &self.draft,
            on_drag: &on_drag,
        })
    }

    fn entries(&self, list: List, headings: &[Heading]) -> El {
        let entry = |(index, heading): (usize, &Heading)| {
            let is_unfolded = self.unfolded.as_ref().is_some_and(|it| it.is(list, index));
            let toggled = (!is_unfolded).then(|| Unfolded::new(list, index, self.scorecard.document()));
            let name = el("button")
                .class("score-entry")
                .attr("aria-expanded", is_unfolded)
                .emit_on_click(&self.on_unfold, toggled)
                .child(icon("i-right", "i14"))
                .child(el("span").child(&heading.name).child(" ").child(el("small").child(&heading.note)));
            let remove = el("button")
                .class("btn")
                .attr("aria-label", translate("scorecard-page-remove", &[("name", heading.name.clone())]))
                .bool_attr("disabled", headings.len() == 1)
                .removes_entry()
                .emit_on_click(self.on_change, Change::Remove(list, index))
                .child(icon("i-x", "i16"));
            el("li").child(name).child(remove).child(is_unfolded.then(|| self.entry_fields(list, index)))
        };
        el("ul").children(headings.iter().enumerate().map(entry))
    }

    fn entry_fields(&self, list: List, index: usize) -> El {
        let path = format!("{}/{index}", list.field());
        let text = |label_id, name: &str| self.field(label_id, &format!("{path}/{name}"), None);
        let fields =
            el("div").child(text("scorecard-page-name", "name")).child(text("scorecard-page-note", "note"));
        if list == List::Columns {
            let faults =
                list.entries(self.scorecard.document())[index]["faults"].as_array().into_iter().flatten();
            return fields.children(
                faults
                    .enumerate()
                    .map(|(number, it)| self.fault_fields(it, &format!("{path}/faults/{number}"))),
            );
        }
        let (row, parent) = (&self.scorecard.rows()[index], format!("{path}/system/params"));
        let declared = params::system_params(catalog(), row);
        let controls =
            declared.iter().map(|decl| self.control(decl, &parent, params::get(row, Section::System, decl)));
        fields.child(text("scorecard-page-choose", "choose")).child(el("div").children(controls))
    }

    fn fault_fields(&self, fault: &Value, path: &str) -> El {
        let Some(kind) = fault["kind"].as_str().and_then(|kind| catalog().fault(kind)) else {
            return fragment();
        };
        let value = |label_id, name: &str| self.field(label_id, &format!("{path}/{name}"), Some(Value::Null));
        let target = |name| {
            let hint = el("small").child(raw_message("scorecard-page-roles"));
            el("div").class("score-target").child(value("scorecard-page-target", name)).child(hint)
        };
        let control =
            |decl: &ParamDecl| self.control(decl, path, fault.get(&decl.id).unwrap_or(&decl.default).clone());
        fragment()
            .child(el("h3").child(&kind.label))
            .children(
                ["node", "nodes", "link", "groups"]
                    .into_iter()
                    .filter(|it| fault.get(it).is_some())
                    .map(target),
            )
            .child(value("scorecard-page-at", "at"))
            .child(kind.has_duration.then(|| value("scorecard-page-for", "for")))
            .child(el("div").children(kind.params.iter().map(control)))
    }

    fn shared_settings(&self) -> El {
        let first: &Scenario = &self.scorecard.rows()[0];
        let controls = SHARED.iter().flat_map(|(section, field, ids)| {
            let declared =
                if *section == Section::Workload { &catalog().workload } else { &catalog().network };
            let control =
                move |decl| self.control(decl, &format!("base/{field}"), params::get(first, *section, decl));
            declared.iter().filter(|decl| ids.contains(&decl.id.as_str())).map(control)
        });
        fragment()
            .child(self.field("scorecard-page-title", "title", None))
            .child(self.field("scorecard-page-notes", "notes", None))
            .child(self.field("scorecard-page-servers", "base/system/nodes", Some(first.system.nodes.into())))
            .child(self.field("scorecard-page-duration", "base/duration", Some(to_value(&first.duration))))
            .child(self.field("scorecard-page-seeds", "seeds", Some(self.scorecard.seed_count().into())))
            .child(el("div").children(controls))
    }

    fn row_chooser(&self) -> El {
        let group = |pattern: &PatternDecl| {
            let rows =
                pattern.offered().map(|it| (it.label.clone(), json!({"system": {"algorithm": it.id}})));
            (pattern.label.clone(), rows.collect())
        };
        self.chooser(List::Rows, "scorecard-page-add-row", catalog().patterns.iter().map(group).collect())
    }

    fn column_chooser(&self) -> El {
        let named = |column: Value| (column["name"].as_str().unwrap_or_default().to_owned(), column);
        let group = |ColumnGroup { name, columns }| (name, columns.into_iter().map(named).collect());
        self.chooser(
            List::Columns,
            "scorecard-page-add-column",
            self.scorecard.column_offers().into_iter().map(group).collect(),
        )
    }

    /// Renders a menu that adds an entry. Each group has a label, and the names of its entries.
    fn chooser(
        &self,
        list: List,
        label_id: &'static str,
        mut groups: Vec<(String, Vec<(String, Value)>)>,
    ) -> El {
        groups.retain(|(_, entries)| !entries.is_empty());
        let group = |(label, entries): (String, Vec<(String, Value)>)| {
            let options = entries.into_iter().map(|(name, entry)| option(json::compact(&entry), name, false));
            el("optgroup").attr("label", label).children(options)
        };
        let on_change = self.on_change.filter_reform(move |event: Event| {
            let entry = json::parse(&input_value(&event)).ok()?;
            event.target_dyn_into::<web_sys::HtmlSelectElement>()?.set_value("");
            Some(Change::Add(list, entry))
        });
        let select = el("select")
            .class("select")
            .attr("aria-label", raw_message(label_id))
            .on_change(Callback::from(move |event| _ = on_change.emit(event)))
            .child(option(String::new(), raw_message(label_id).to_owned(), true));
        dropdown("pick wide", select.children(groups.into_iter().map(group)))
    }
}

/// Renders the whole document as text, which can say everything that the controls cannot.
pub(super) fn text_editor(text: &str, on_input: &Callback<String>, on_apply: &Callback<String>) -> El {
    let label = raw_message("scorecard-page-text");
    let field = verbatim_field(el("textarea")).class("box").attr("aria-label", label).value(text.to_owned());
    let apply = el("button").class("btn line").child(raw_message("scorecard-page-apply"));
    // Pressing the button leaves the field, which applies it.
    let field = field
        .on_input(on_input.reform(|event: InputEvent| input_value(&event)))
        .on_change(on_apply.reform(|event: Event| input_value(&event)));
    el("details").class("score-text").child(el("summary").child(label)).child(field).child(apply)
}
