//! The bar above an embed.

use netsplit_lab::text::plain;
use yew::prelude::*;

use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::{Drawer, ShellMsg, Ui};
use crate::shell::top_bar;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// The bar above an embed.
pub fn embed_header(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let toggle = |drawer: Drawer, id: &str, name: &'static str| {
        el("button")
            .class("btn sm")
            .attr("aria-label", name)
            .attr("aria-expanded", ui.is_drawer_open(drawer))
            .emit_on_click(dispatch, ShellMsg::ToggleDrawer(drawer))
            .child(icon(id, "i16"))
            .child(el("span").class("word").child(name))
    };
    let panel = ui.options.panel.map(|_| toggle(Drawer::Analysis, "i-chart", plain("label-analysis")));
    let faults = ui.options.editable.then(|| toggle(Drawer::Faults, "i-partition", plain("label-faults")));
    let ask = || {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(ShellMsg::RefreshExternalLink.into()))
    };
    let focus = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: FocusEvent| dispatch.emit(ShellMsg::RefreshExternalLink.into()))
    };
    let away = el("a")
        .class("btn sm away")
        .attr("href", "./")
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .emit_on_click(dispatch, ShellMsg::RefreshExternalLink)
        .on_focus(focus)
        .on_pointer(ask(), Callback::noop(), Callback::noop())
        .child(plain("embed-open"))
        .child(icon("i-ext", "i16"));
    let title = top_bar::run_title(run).title;
    el("header")
        .class("top")
        .child(el("h1").attr("title", &title).child(title))
        .child(panel)
        .child(faults)
        .child(away)
}
