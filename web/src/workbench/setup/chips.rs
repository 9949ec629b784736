//! The chips above the map, which show a system's key settings, and the menu of each.

use netsplit_lab::catalog::products::name_in;
use netsplit_lab::i18n::labels::param_zero;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_lab::scenario::from_value;
use serde_json::Value;
use yew::prelude::*;

use super::view::node_count_decl;
use crate::session::context::ui::Ui;
use crate::session::course::model::Setting;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{MenuBody, item, item_list, menu_button, radio_item, separator};
use crate::session::run::model::Run;
use crate::session::settings::difference::{Difference, comparable_params};
use crate::session::settings::key::{is_descriptive, key_settings};
use crate::session::settings::params::{self, Section};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::compare::model::CompareMsg;

/// A key setting with its current value.
struct KeySetting {
    decl: ParamDecl,
    value: Value,
    /// The product's name for it, if that can stand in for its label.
    real_name: Option<String>,
}

impl KeySetting {
    fn new(run: &Run, setting: &Difference) -> Option<Self> {
        let algorithm = params::algorithm_of(&run.catalog, &run.scenario)?;
        let Difference::Param(id) = setting else {
            let value = algorithm.node_count(&run.scenario).into();
            return Some(Self { decl: node_count_decl(algorithm), value, real_name: None });
        };
        let decl = algorithm.params.iter().find(|decl| decl.id == *id)?.clone();
        let real_name = name_in(&run.scenario, id).filter(|name| is_descriptive(name)).map(str::to_owned);
        Some(Self { value: params::get(&run.scenario, Section::System, &decl), decl, real_name })
    }

    fn describe(&self, value: &Value) -> String {
        match (value, &self.decl.kind) {
            (Value::Null, _) => translate("control-none", &[]),
            (Value::Bool(enabled), _) if self.real_name.is_some() => enabled.to_string(),
            (_, ParamKind::Distribution { .. }) => {
                let quantiles = netsplit_lab::quantiles(&from_value(value).unwrap_or_default());
                let median = quantiles.get(quantiles.len() / 2).copied().unwrap_or_default();
                translate("chip-median", &[("time", format::duration(format::two_digits(median)))])
            }
            _ => params::describe_value(&self.decl, value),
        }
    }
}

/// Renders a chip for each key setting.
pub fn setting_chips(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let chip = |id: Difference| {
        let setting = KeySetting::new(run, &id)?;
        let real_name = setting.real_name.as_ref();
        let name = match real_name {
            Some(name) => el("code").children(
                name.split_inclusive('.').map(|part| fragment().child(part.to_owned()).child(el("wbr"))),
            ),
            None => el("span").child(&setting.decl.label),
        };
        // A long name wraps if the row is full.
        let is_brief = real_name.unwrap_or(&setting.decl.label).len() <= 14;
        // A system may have a name for the value 0.
        let is_zero = params::to_number(&setting.decl, &setting.value) == Some(0.0);
        let session = run.session.as_ref().filter(|_| is_zero);
        let zero_label =
            session.and_then(|it| param_zero(it.experiment().instance().algorithm(), &setting.decl.id));
        let chip = menu_button(Menu::Setting(id), ui, dispatch)
            .class(if is_brief { "setting-chip brief" } else { "setting-chip" })
            .attr("data-setting", &setting.decl.id)
            .attr("title", &setting.decl.help)
            .child(name)
            .child(" ")
            .child(el("b").child(zero_label.unwrap_or_else(|| setting.describe(&setting.value))))
            .child(icon("i-down", "i14"));
        Some(chip)
    };
    fragment().children(key_settings(&run.catalog, &run.scenario).into_iter().filter_map(chip))
}

/// Renders a chip's menu: the setting's options or its control, and a comparison with another value.
pub fn setting_menu(
    run: &Run,
    ui: &Ui,
    id: &Difference,
    control_for: impl Fn(Setting) -> Html,
    dispatch: &Callback<Intent>,
) -> Option<MenuBody> {
    let setting = KeySetting::new(run, id)?;
    let decl = &setting.decl;
    let options: Vec<Value> = match &decl.kind {
        ParamKind::Bool => vec![true.into(), false.into()],
        ParamKind::Choice { options } => options.iter().map(|(id, _)| id.as_str().into()).collect(),
        _ => Vec::new(),
    };
    let option = |value: &Value| {
        let change =
            SetupMsg::SetParam { section: Section::System, id: decl.id.clone(), value: value.clone() };
        let is_chosen = *value == setting.value;
        let dispatch = dispatch.clone();
        radio_item(is_chosen, setting.describe(value)).on_click(Callback::from(move |_| {
            dispatch.emit(UiMsg::CloseMenu.into());
            if !is_chosen {
                dispatch.emit(change.clone().into());
            }
        }))
    };
    let form = if options.is_empty() {
        let control = if *id == Difference::Nodes { Setting::Nodes } else { Setting::Param(decl.id.clone()) };
        el("div").class("menu-form").child(control_for(control))
    } else {
        el("p").class("menu-note").child(&decl.help)
    };
    let can_compare = ui.lesson.is_none() && comparable_params(std::slice::from_ref(decl)).next().is_some();
    let compare = can_compare.then(|| {
        let item = item("i-compare", raw_message("chip-compare"));
        fragment().child(separator()).child(item.emit_on_click(dispatch, CompareMsg::SetDifference(id.id())))
    });
    let has_items = can_compare || !options.is_empty();
    let items = fragment().children(options.iter().map(option)).child(compare);
    let content = fragment().child(form).child(has_items.then(|| item_list(&decl.label, items)));
    Some(MenuBody { title: decl.label.clone(), detail: Some(String::new()), content })
}
