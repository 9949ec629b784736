//! The inspector's form fields. They keep what the user is typing while the page renders during playback.

use netsplit_lab::i18n::text::{lookup, raw_message, translate, translate_count};
use netsplit_lab::scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_lab::scenario::design::{Part, StepPath};
use netsplit_lab::scenario::{Distribution, Params, from_value, to_value};
use serde_json::Value;
use yew::prelude::*;

use super::edit::Edit;
use super::model::BuildMsg;
use crate::session::intent::Intent;
use crate::session::settings::distributions::{self, DISTRIBUTION_KINDS};
use crate::session::settings::params::{self, FieldText};
use crate::ui::widgets::controls::{
    confirmable_field, dropdown, input_value, option, set_validation_error, switch, text_field,
};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The fields of one part or step.
pub struct Form<'a> {
    /// The start of the dotted names: `checkout` or `checkout.2`.
    pub prefix: String,
    /// The settings whose values an import has guessed.
    guessed: Vec<String>,
    pub dispatch: &'a Callback<Intent>,
}

impl<'a> Form<'a> {
    pub fn of_part(part: &Part, dispatch: &'a Callback<Intent>) -> Self {
        Self::at(part, &StepPath::default(), dispatch)
    }

    /// Creates the form of an endpoint or a step.
    pub fn at(part: &Part, path: &StepPath, dispatch: &'a Callback<Intent>) -> Self {
        let marks = part.all_marks().into_iter().find(|(owner, _)| owner == path);
        let guessed = marks.map(|(_, marks)| marks.guessed.clone()).unwrap_or_default();
        Self { prefix: part.dotted_name(path), guessed, dispatch }
    }

    /// Returns the word "Guessed" if it applies to the field's setting.
    fn mark(&self, field_id: &str) -> Option<&'static str> {
        let setting = field_id.split('.').next()?;
        self.guessed.iter().any(|name| name == setting).then(|| raw_message("build-guessed"))
    }

    /// Returns the callback that changes a setting.
    pub fn setter(&self, id: &str) -> Callback<Value> {
        let key = format!("{}.{id}", self.prefix);
        self.dispatch.reform(move |value| BuildMsg::Edit(Edit::Set { key: key.clone(), value }).into())
    }

    /// Renders the ungrouped parameters, followed by a collapsed section for each group.
    pub fn params(&self, decls: &[ParamDecl], values: &Params) -> El {
        let mut groups: Vec<&str> = Vec::new();
        for decl in decls {
            if !decl.group.is_empty() && !groups.contains(&decl.group.as_str()) {
                groups.push(&decl.group);
            }
        }
        let fields = |group: &str| {
            let decls = decls.iter().filter(|decl| decl.group == group);
            fragment()
                .children(decls.map(|decl| self.param(decl, values.get(&decl.id).unwrap_or(&decl.default))))
        };
        let section = |group: &str| folded(group.to_owned(), fields(group));
        fragment().child(fields("")).children(groups.into_iter().map(section))
    }

    /// Renders the labeled control for a parameter.
    pub fn param(&self, decl: &ParamDecl, value: &Value) -> El {
        let row = match &decl.kind {
            ParamKind::Bool => {
                let is_on = value.as_bool().unwrap_or(false);
                row(&decl.label, switch(&decl.label, is_on).emit_on_click(&self.setter(&decl.id), !is_on))
            }
            ParamKind::Choice { options } => {
                self.choice(&decl.id, &decl.label, options, value.as_str().unwrap_or_default())
            }
            ParamKind::Distribution { .. } => {
                self.distribution(&decl.id, &decl.label, value, &self.setter(&decl.id))
            }
            _ => row(&decl.label, self.number(decl, value, self.setter(&decl.id))),
        };
        let row = row.attr("title", &decl.help);
        match lookup(&format!("build-setting-hint-{}", decl.id.replace('_', "-"))) {
            Some(hint) => el("div").child(row).child(el("p").class("hint").child(hint)),
            None => row,
        }
    }

    /// Renders the parameters with these ids, in that order.
    pub fn only(&self, ids: &[&str], decls: &[ParamDecl], values: &Params) -> El {
        let decls = ids.iter().filter_map(|id| decls.iter().find(|decl| decl.id == *id));
        fragment().children(decls.map(|decl| self.param(decl, values.get(&decl.id).unwrap_or(&decl.default))))
    }

    /// Renders a narrow field beside a few words, such as "3 instances".
    pub fn short(&self, decl: &ParamDecl, value: &Value, words_id: &str) -> El {
        el("label")
            .class("setting-row build-short")
            .attr("title", &decl.help)
            .child(self.number(decl, value, self.setter(&decl.id)))
            .child(translate_count(words_id, value.as_u64().unwrap_or(0)))
    }

    /// Renders the field for a number or a duration, which passes valid values to `set`.
    pub fn number(&self, decl: &ParamDecl, value: &Value, set: Callback<Value>) -> El {
        let FieldText { text, unit } = params::field_text(decl, value);
        let (own_decl, own_unit) = (decl.clone(), unit.clone());
        let on_change = Callback::from(move |event: Event| {
            let value = params::parse_input(&own_decl, &input_value(&event), &own_unit);
            commit(&event, value, &params::describe_range(&own_decl), &set);
        });
        self.input(&decl.id, &decl.label, text, unit, on_change)
    }

    /// Renders a list of `(id, label)` options. Choosing the empty id removes the setting.
    pub fn choice(&self, id: &str, label: &String, options: &[(String, String)], current: &str) -> El {
        let to_value = |id: String| if id.is_empty() { Value::Null } else { id.into() };
        let select = select(label, options, current).emit_on_change(&self.setter(id), to_value);
        row(label, dropdown("pick", select).optional_attr("data-guessed", self.mark(id)))
    }

    /// Renders a field for free text. Emptying it removes the setting.
    pub fn text(&self, id: &str, label: &String, text: String) -> El {
        let on_change = self.setter(id).reform(|event: Event| match input_value(&event).trim() {
            "" => Value::Null,
            text => text.into(),
        });
        row(label, self.input(id, label, text, String::new(), on_change))
    }

    fn input(&self, id: &str, label: &String, text: String, unit: String, on_change: Callback<Event>) -> El {
        let (name, mark) = (format!("{}.{id}", self.prefix), self.mark(id));
        let field = if mark.is_some() { confirmable_field } else { text_field };
        let field = field(&name, text, on_change).attr("aria-label", label).optional_attr("title", mark);
        el("span")
            .class("build-input")
            .optional_attr("data-guessed", mark)
            .child(field)
            .child(el("u").child(unit))
    }

    /// Renders the kind and the fields of a distribution, and passes valid values to `set`.
    pub fn distribution(&self, id: &str, label: &String, value: &Value, set: &Callback<Value>) -> El {
        let distribution: Distribution = from_value(value).unwrap_or_default();
        let (kind, texts) = distributions::to_fields(&distribution);
        let options = DISTRIBUTION_KINDS.map(|kind| (kind.id.to_owned(), translate(kind.label_id, &[])));
        let kinds = select(label, &options, kind).on_change(set.reform(move |event: Event| {
            to_value(&distributions::convert(&distribution, &input_value(&event)).unwrap_or_default())
        }));
        let field = |(index, label_id): (usize, &&'static str)| {
            let (text, texts, set) = (texts[index].clone(), texts.clone(), set.clone());
            let on_change = Callback::from(move |event: Event| {
                let mut edited = texts.clone();
                edited[index] = input_value(&event);
                let value = distributions::from_fields(kind, &edited).map(|edited| to_value(&edited));
                commit(&event, value, raw_message("control-a-delay"), &set);
            });
            let (id, name) = (format!("{id}.{index}"), translate(label_id, &[]));
            let input = self.input(&id, &format!("{label}, {name}"), text, String::new(), on_change);
            row(&name, input)
        };
        let editable = DISTRIBUTION_KINDS.iter().find(|candidate| candidate.id == kind);
        let fields = editable.into_iter().flat_map(|kind| kind.field_ids).enumerate().map(field);
        el("div").class("build-distribution").child(row(label, dropdown("pick", kinds))).children(fields)
    }
}

/// Declares a number that is a field of a part, so that it can be edited like a parameter.
pub fn declare_number(id: &str, label: String, kind: ParamKind) -> ParamDecl {
    let (help, unit, group, default) = Default::default();
    ParamDecl {
        id: id.to_owned(),
        label,
        help,
        unit,
        group,
        kind,
        default,
        control: Control::Slider { log: false },
    }
}

pub fn folded(heading: String, content: El) -> El {
    el("details").class("sec").child(el("summary").child(heading).child(icon("i-down", "i16"))).child(content)
}

/// Builds a `select` element from `(id, label)` options.
pub fn select(label: &String, options: &[(String, String)], current: &str) -> El {
    let options = options.iter().map(|(id, name)| option(id.clone(), name.clone(), id == current));
    el("select").class("select sm").attr("aria-label", label).children(options)
}

pub fn row(label: &String, control: El) -> El {
    el("div").class("setting-row build-field").child(el("span").class("lab").child(label)).child(control)
}

/// Emits a valid value, or shows what the field expects.
fn commit(event: &Event, value: Option<Value>, expected: &str, set: &Callback<Value>) {
    set_validation_error(event, value.is_none().then_some(expected));
    if let Some(value) = value {
        set.emit(value);
    }
}
