//! The form of the search sheet: the guarantee to attack and the allowed faults.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::form::{FaultChoice, SearchForm, Target};
use super::model::SearchMsg;
use crate::session::intent::Intent;
use crate::session::settings::faults::fault_icon;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the form, which is disabled during a search.
pub fn form_fields(form: &SearchForm, is_running: bool, dispatch: &Callback<Intent>) -> El {
    let fieldset = |class: &'static str, legend_id: &'static str| {
        let legend = el("legend").child(raw_message(legend_id));
        el("fieldset").class(class).bool_attr("disabled", is_running).child(legend)
    };
    let target_choices = |is_declared: bool| {
        let targets =
            form.targets.iter().enumerate().filter(|(_, target)| target.goal.declared == is_declared);
        let choice = |(index, target): (usize, &Target)| {
            target_choice(form, Some(index), &target.statement, target_name(target), dispatch)
        };
        targets.map(choice).collect::<Vec<El>>()
    };
    let promised_count = form.targets.iter().filter(|target| target.goal.promised).count();
    let everything = (promised_count > 1 || form.selected.is_none() || form.interleavings.is_some())
        .then(|| target_choice(form, None, &form.everything_label(), String::new(), dispatch));
    let others = Some(target_choices(false)).filter(|others| !others.is_empty()).map(|others| {
        let summary = el("summary").child(raw_message("find-others")).child(icon("i-down", "i16"));
        el("details").class("sources").child(summary).children(others)
    });
    // The default comes first.
    let (first, last) = if form.interleavings.is_some() { (everything, None) } else { (None, everything) };
    let targets = fieldset("find-targets", "find-target")
        .child(first)
        .children(target_choices(true))
        .child(last)
        .child(others);

    let fault_choices =
        form.faults.iter().enumerate().map(|(index, choice)| fault_choice(index, choice, dispatch));
    let faults = fieldset("", "find-faults").children(fault_choices);

    // The pane may scroll, so it must be reachable by keyboard even while its fields are disabled.
    let pane = el("div").class("find-form").optional_attr("tabindex", is_running.then_some("0"));
    pane.child(targets).child(form.interleavings.is_none().then_some(faults))
}

/// Returns a guarantee's technical name, and says so if the system does not make it.
fn target_name(target: &Target) -> String {
    let title = Some(target.name().as_str()).filter(|title| *title != target.statement);
    let grade = (!target.goal.promised).then(|| raw_message("grade-unpromised"));
    format::sentence_case(&title.into_iter().chain(grade).collect::<Vec<_>>().join(" · "))
}

fn target_choice(
    form: &SearchForm,
    index: Option<usize>,
    statement: &str,
    name: String,
    dispatch: &Callback<Intent>,
) -> El {
    let text = el("span").child(el("b").child(statement.to_owned())).child(el("small").child(name));
    let radio = input("radio", "target", form.selected == index, SearchMsg::SelectTarget(index), dispatch);
    el("label").child(radio).child(text)
}

fn fault_choice(index: usize, choice: &FaultChoice, dispatch: &Callback<Intent>) -> El {
    let mark = choice.is_outside.then(|| el("small").child(raw_message("find-outside-mark")));
    el("label")
        .child(input("checkbox", "faults", choice.is_allowed, SearchMsg::ToggleFaults(index), dispatch))
        .child(el("span").child(&choice.label).child(mark))
        .child(icon(fault_icon(choice.kinds[0]), "i16"))
}

/// Warns that the allowed faults can break the guarantee's assumptions.
pub fn assumptions_note(form: &SearchForm) -> El {
    let note = form.is_outside_assumptions().then(|| {
        let text = match form.assumptions() {
            [] => translate("find-outside", &[]),
            assumptions => translate("find-outside-named", &[("what", assumptions.join("; "))]),
        };
        el("p").class("find-note").child(icon("i-warn", "i16 c-warn")).child(text)
    });
    el("div").class("find-warning").attr("aria-live", "polite").child(note)
}

fn input(
    kind: &'static str,
    name: &'static str,
    is_checked: bool,
    msg: SearchMsg,
    dispatch: &Callback<Intent>,
) -> El {
    let dispatch = dispatch.clone();
    let on_change = Callback::from(move |_| dispatch.emit(msg.into()));
    el("input").attr("type", kind).attr("name", name).checked(is_checked).on_change(on_change)
}
