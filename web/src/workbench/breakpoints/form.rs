//! Renders the form that creates or edits a breakpoint.

use std::iter::once;

use netsplit_lab::NodeFrame;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::{from_english, raw_message, translate};
use netsplit_lab::present::breakpoint_choices::{
    fact_choices, fact_label, message_choices, metric_choices, promise_choices,
};
use netsplit_lab::present::frame::FactFrame;
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::run::breakpoints::{
    BreakpointKind, BreakpointMsg, EVENT_OPTIONS, FormField, GRADE_OPTIONS,
};
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el, fragment};

/// The options of a dropdown.
type Choices = Vec<Labeled<String>>;

/// Renders a dropdown for the kind of breakpoint, the fields for that kind, and the buttons.
pub(super) fn breakpoint_form(run: &Run, dispatch: &Callback<Intent>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let form = Form { run, session, dispatch };
    let breakpoints = &run.breakpoints;
    let button = |class: &'static str, label: String, msg: BreakpointMsg| {
        el("button").class(class).emit_on_click(dispatch, msg).child(label)
    };
    let submit_label = match breakpoints.editing {
        Some(index) => translate("breaks-change", &[("number", (index + 1).to_string())]),
        None => raw_message("breaks-add").to_owned(),
    };
    let cancel_button = breakpoints
        .editing
        .map(|_| button("btn sm", raw_message("button-cancel").to_owned(), BreakpointMsg::ClearForm));
    let error = (!breakpoints.form_error.is_empty())
        .then(|| el("p").class("err").attr("role", "alert").child(&breakpoints.form_error));
    el("div")
        .class("brkform")
        .attr("role", "group")
        .attr("aria-label", raw_message("breaks-form"))
        .child(form.select(
            FormField::Kind,
            "label-kind",
            translated_choices(&BreakpointKind::ALL.map(BreakpointKind::option)),
        ))
        .child(form.condition_fields())
        .child(button("btn line sm", submit_label, BreakpointMsg::Submit))
        .child(cancel_button)
        .child(error)
}

/// The state that all of the form's controls depend on.
struct Form<'a> {
    run: &'a Run,
    session: &'a Session,
    dispatch: &'a Callback<Intent>,
}

impl Form<'_> {
    fn value(&self, field: FormField) -> &str {
        self.run.breakpoints.field(field)
    }

    /// Renders the fields for the selected kind of breakpoint.
    fn condition_fields(&self) -> El {
        let experiment = self.session.experiment();
        match self.run.breakpoints.selected_kind() {
            BreakpointKind::Time => {
                fragment().child(self.text_input(FormField::Time, "breaks-instant", "2.5 s".to_owned()))
            }
            BreakpointKind::Event => self.event_fields(),
            BreakpointKind::Metric => {
                let comparisons = translated_choices(&[("above", "breaks-above"), ("below", "breaks-below")]);
                fragment()
                    .child(self.select(FormField::Metric, "label-metric", metric_choices(experiment)))
                    .child(self.select(FormField::Comparison, "breaks-side", comparisons))
                    .child(self.text_input(FormField::Threshold, "breaks-limit", "10".to_owned()))
            }
            BreakpointKind::Promise => {
                let prompt = Labeled { value: String::new(), label: raw_message("breaks-choose").to_owned() };
                let promises = once(prompt).chain(promise_choices(experiment)).collect();
                fragment()
                    .child(self.select(FormField::Promise, "break-of-promise", promises))
                    .child(self.select(FormField::Grade, "breaks-grade", translated_choices(&GRADE_OPTIONS)))
            }
            BreakpointKind::Answered => fragment()
                .child(self.text_input(FormField::Percentage, "breaks-share", "99 %".to_owned()))
                .child(self.text_input(FormField::Deadline, "breaks-within", "200 ms".to_owned())),
            BreakpointKind::Fact => self.fact_fields(),
        }
    }

    fn event_fields(&self) -> El {
        let mut events = translated_choices(&EVENT_OPTIONS);
        // The option for the arrival of a message type has the value "m" followed by the type's index.
        for Labeled { value: index, label } in message_choices(self.session.experiment()) {
            events.push(Labeled {
                value: format!("m{index}"),
                label: translate("breaks-arrives", &[("what", label)]),
            });
        }
        // A breakpoint on a message type cannot be limited to one node.
        let is_message = self.value(FormField::Event).starts_with('m');
        let node_select = (!is_message).then(|| {
            let mut nodes = self.node_choices();
            nodes.insert(
                0,
                Labeled { value: String::new(), label: raw_message("breaks-any-node").to_owned() },
            );
            self.select(FormField::Node, "label-node", nodes)
        });
        fragment().child(self.select(FormField::Event, "label-event", events)).child(node_select)
    }

    /// Renders the fields for a fact, which is a labeled value that a node reports, such as its term. The
    /// placeholder shows the fact's current value.
    fn fact_fields(&self) -> El {
        let node = self.value(FormField::Node).parse().unwrap_or(0);
        let facts = fact_choices(self.session.experiment(), node);
        let selected_fact =
            facts.iter().find(|FactFrame { label, .. }| label == self.value(FormField::FactLabel));
        let placeholder = selected_fact
            .map(|FactFrame { value, .. }| translate("breaks-now", &[("value", from_english(value))]));
        let labels = facts
            .iter()
            .map(|FactFrame { label, .. }| Labeled { value: label.clone(), label: fact_label(label) })
            .collect();
        fragment()
            .child(self.select(FormField::Node, "label-node", self.node_choices()))
            .child(self.select(FormField::FactLabel, "breaks-label", labels))
            .child(self.text_input(FormField::FactValue, "breaks-value", placeholder.unwrap_or_default()))
    }

    /// Lists the nodes in the cluster, and the selected node even if it is not in the cluster now.
    fn node_choices(&self) -> Choices {
        let is_listed =
            |node: &&NodeFrame| node.is_present() || self.value(FormField::Node).parse() == Ok(node.id);
        self.run
            .frame
            .nodes
            .iter()
            .filter(is_listed)
            .map(|node| Labeled { value: node.id.to_string(), label: node.name.clone() })
            .collect()
    }

    fn select(&self, field: FormField, label_id: &'static str, choices: Choices) -> El {
        let options = choices.into_iter().map(|Labeled { value, label }| {
            let is_selected = value == self.value(field);
            option(value, label, is_selected)
        });
        let on_change = self
            .dispatch
            .reform(move |event: Event| BreakpointMsg::SetField { field, text: input_value(&event) }.into());
        let select =
            el("select").class("select sm").attr("aria-label", raw_message(label_id)).on_change(on_change);
        dropdown("pick", select.children(options))
    }

    fn text_input(&self, field: FormField, label_id: &'static str, placeholder: String) -> El {
        // Store every keystroke, because a render before the field loses focus would otherwise erase the text.
        let on_input = self.dispatch.reform(move |event: InputEvent| {
            BreakpointMsg::SetField { field, text: input_value(&event) }.into()
        });
        let dispatch = self.dispatch.clone();
        let submit_on_enter = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                dispatch.emit(BreakpointMsg::Submit.into());
            }
        });
        el("input")
            .class("box sm")
            .attr("aria-label", raw_message(label_id))
            .attr("placeholder", placeholder)
            .attr("aria-invalid", !self.run.breakpoints.form_error.is_empty())
            .value(self.value(field).to_owned())
            .on_input(on_input)
            .on_key_down(submit_on_enter)
    }
}

/// Turns pairs of a value and a message id into [`Choices`].
fn translated_choices(options: &[(&str, &str)]) -> Choices {
    options
        .iter()
        .map(|(value, message_id)| Labeled { value: (*value).to_owned(), label: translate(message_id, &[]) })
        .collect()
}
