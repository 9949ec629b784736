//! Renders the live caption and the service state.

use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::narration::{Caption, CaptionKind, Service, ServiceState, SettingName};
use netsplit_lab::teach::explanation::Question;
use netsplit_lab::teach::scorecard::Tone;
use yew::Callback;

use super::entry::OpenSetting;
use super::model::ShownCaption;
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::course::store;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::{Inquiry, explain_failure};
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::ui::WindowMsg;
use crate::session::run::model::Run;
use crate::session::settings::key::reference;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the content of the row above the map. `run_index` is 1 for a compared run.
pub fn caption(visible: &ShownCaption, run_index: usize, cx: &Context) -> El {
    let Caption { kind, id, statement, .. } = &visible.caption;
    let (text, time) = visible.first_line(cx.run.panels.now);
    let time =
        time.map(|time| el("time").child(translate("caption-at", &[("time", format_time(time))])).child(" "));
    // A standing rule depends on several settings.
    let has_setting = *kind != CaptionKind::Rule;
    let setting =
        statement.setting.as_ref().filter(|_| has_setting).map(|it| setting_link(it, run_index, cx));
    // The first line of a violation is not about the setting.
    let is_about_rule = *kind == CaptionKind::Violation && !statement.rule.is_empty();
    let (first_setting, second_setting) = if is_about_rule { (None, setting) } else { (setting, None) };
    let line = |before: Option<El>, text: &str, setting: Option<El>| {
        let Some(setting) = setting else { return el("p").child(before).child(text.to_owned()) };
        let name = el("span").child("(").child(setting).child(")");
        el("p").child(before).child(text.trim_end_matches('.').to_owned()).child(" ").child(name)
    };
    let lines = el("div")
        // A new sentence gets a new element, which fades in.
        .key((*id).to_owned())
        .class("live-lines")
        .attr("data-news", *kind != CaptionKind::Rule)
        .attr("title", format!("{text}\n{}", statement.rule))
        .child(line(time, text, first_setting))
        .child(line(None, &statement.rule, second_setting));
    // Yew does not allow a keyed element beside one without a key. A tap focuses this one, which unfolds a long caption.
    let text = el("div").class("live-text").attr("tabindex", "-1").child(lines);
    fragment().child(symbol(visible, run_index, cx)).child(text).child(report_button(run_index, cx))
}

/// Renders the worst harm in the whole of a compared run.
pub fn harm((text, tone): (String, Tone)) -> El {
    let (icon_id, class) = match tone {
        Tone::Bad => ("i-bad", "i16 c-bad"),
        Tone::Warning => ("i-warn", "i16 c-warn"),
        Tone::Good | Tone::Neutral => ("i-ok", "i16 c-ok"),
    };
    let sentence = el("span").child(raw_message("compare-harm")).child(" ").child(el("b").child(&text));
    el("p").class("run-harm").attr("title", text).child(icon(icon_id, class)).child(sentence)
}

/// Renders an icon for the caption's kind, or the arc of its countdown.
fn symbol(visible: &ShownCaption, run_index: usize, cx: &Context) -> El {
    let Caption { kind, statement, .. } = &visible.caption;
    let remaining = statement.waiting.iter().filter_map(|wait| wait.remaining).reduce(f32::min);
    if let Some(remaining) = remaining.filter(|_| visible.outdated_since.is_none()) {
        return el("i").class("live-arc").attr("data-css", format!("--left:{}", (remaining * 100.0) as u32));
    }
    let violations = || cx.run.guarantees[run_index].list.iter().filter(|guarantee| guarantee.is_violated());
    let is_routine = violations().next().is_some() && violations().all(|guarantee| guarantee.is_routine);
    let (id, class) = match kind {
        CaptionKind::Violation if is_routine => ("i-never", ""),
        CaptionKind::Violation => ("i-bad", "c-bad"),
        CaptionKind::Wait => ("i-latency", "c-warn"),
        CaptionKind::Decision => ("i-flag", ""),
        CaptionKind::Coping => ("i-ok", ""),
        _ => ("i-book", ""),
    };
    el("i").child(icon(id, class))
}

fn setting_link(setting: &SettingName, run_index: usize, cx: &Context) -> El {
    // The settings of a design or of a compared run are not in the drawer.
    let can_edit = run_index == 0 && cx.ui.offers_settings() && !cx.run.screen_layout.replaces_map;
    let link = match cx.ui.mode {
        Mode::Embed => external_link(cx),
        Mode::Workbench if can_edit => {
            Some(el("button").emit_on_click(&cx.dispatch, OpenSetting(setting.id.clone())))
        }
        _ => None,
    };
    let title = if link.is_some() {
        translate("caption-setting", &[("name", setting.label.clone())])
    } else {
        setting.label.clone()
    };
    link.unwrap_or_else(|| el("span")).class("setting-name").attr("title", title).child(reference(setting))
}

fn report_button(run_index: usize, cx: &Context) -> Option<El> {
    let has_fault = cx.run.panels.faults.iter().any(|fault| fault.from <= cx.run.panels.now);
    let inquiry = Inquiry { question: Question::LastFault, run_index, evidence: None };
    let button = match cx.ui.mode {
        _ if !has_fault => None,
        Mode::Embed => external_link(cx),
        Mode::Workbench if cx.ui.options.editable => Some(
            el("button")
                .attr("aria-expanded", cx.ui.drawer == Drawer::Why && !cx.run.is_comparing())
                .emit_on_click(&cx.dispatch, inquiry),
        ),
        _ => None,
    };
    let label = raw_message("caption-what-happened");
    Some(
        button?
            .class("btn line what-happened")
            .attr("aria-label", label)
            .child(icon("i-list", "i16"))
            .child(el("span").child(label)),
    )
}

/// Starts a link that opens the run in netsplit at the playhead, unless the host page keeps the visitor's progress.
fn external_link(cx: &Context) -> Option<El> {
    let refresh = Intent::from(WindowMsg::RefreshExternalLink);
    let (on_focus, on_press) = (refresh.clone(), refresh.clone());
    let link = el("a")
        .attr("href", "./")
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .attr("data-opens-run", true);
    let link = link
        .emit_on_click(&cx.dispatch, refresh)
        .on_focus(cx.dispatch.reform(move |_| on_focus.clone()))
        .on_pointer(cx.dispatch.reform(move |_| on_press.clone()), Callback::noop(), Callback::noop());
    (!store::is_hosted()).then_some(link)
}

/// Renders the state with its evidence, which leads to a failed request if there is one.
pub fn service_state(service: &Service, run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let class = match service.state {
        ServiceState::Down => "service down",
        ServiceState::Degraded => "service degraded",
        _ if service.lost_writes > 0 => "service degraded",
        ServiceState::Serving => "service serving",
        _ => "service",
    };
    let is_impaired = matches!(service.state, ServiceState::Down | ServiceState::Degraded);
    let detail = if is_impaired && run.panels.operations.window_failed > 0 && ui.options.editable {
        let link = el("button").class("link").attr("title", raw_message("explain-failure"));
        link.emit_on_click(dispatch, explain_failure(None))
    } else {
        el("span").attr("title", &service.detail)
    };
    el("p")
        .class(class)
        .child(el("i"))
        .child(el("b").child(&service.label))
        .child(" ")
        .child(detail.child(&service.detail))
}
