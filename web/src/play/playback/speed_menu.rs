//! The button that shows the playback speed, and its menu.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::json::parse_number;
use yew::prelude::*;

use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{MenuBody, item_list, menu_button, radio_item};
use crate::session::run::model::Run;
use crate::session::simulation::playback::Playback;
use crate::session::simulation::speed::{self, SLIDER_STEPS};
use crate::ui::util::format;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The speeds that have an item, before a slow system's scale is applied. The slider has the others.
const LISTED_SPEEDS: [f64; 5] = [0.001, 0.01, 0.1, 1.0, 10.0];

pub(super) fn speed_button(playback: &Playback, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let speed = if playback.auto_speed { translate("pace-runs", &[]) } else { format::speed(playback.speed) };
    menu_button(Menu::Speed, ui, dispatch)
        .class("btn speed")
        .child(translate("speed-is", &[("speed", speed)]))
        .child(icon("i-down", "i14"))
}

pub fn speed_menu(run: &Run, dispatch: &Callback<Intent>) -> Option<MenuBody> {
    let Playback { speed, auto_speed, scale, .. } = run.session.as_ref()?.playback;
    let choice = |is_chosen: bool, label: El, msg: PlaybackMsg| {
        let dispatch = dispatch.clone();
        radio_item(is_chosen, label).on_click(Callback::from(move |_| {
            dispatch.emit(msg.into());
            dispatch.emit(UiMsg::CloseMenu.into());
        }))
    };
    let auto_label = fragment()
        .child(raw_message(if run.scenario.moments.is_empty() { "pace-runs" } else { "pace-storys" }))
        .child(" ")
        .child(el("em").child(raw_message("speed-auto-about")));
    let fixed = |listed: f64| {
        let listed = listed * scale;
        let is_chosen = !auto_speed && (listed - speed).abs() < listed * 0.01;
        choice(is_chosen, fragment().child(format::speed(listed)), PlaybackMsg::SetSpeed(listed))
    };
    let items = fragment()
        .child(choice(auto_speed, auto_label, PlaybackMsg::SetAutoSpeed(true)))
        .children(LISTED_SPEEDS.map(fixed));
    let (title, position) = (raw_message("transport-speed"), speed::to_slider(speed / scale));
    let on_input = dispatch.reform(move |event: InputEvent| {
        let position = parse_number(&input_value(&event)).unwrap_or(position);
        PlaybackMsg::SetSpeed(speed::from_slider(position) * scale).into()
    });
    let text = format::relative_speed(speed);
    let slider = el("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", SLIDER_STEPS.to_string())
        .value(format!("{position:.0}"))
        .attr("data-css", format!("--v:{:.1}%", position / SLIDER_STEPS * 100.0))
        .attr("aria-label", title)
        .attr("aria-valuetext", &text)
        .on_input(on_input);
    let content = fragment().child(item_list(title, items)).child(el("div").class("menu-form").child(slider));
    Some(MenuBody { title: title.to_owned(), detail: Some(text), content })
}
