//! The end card's preview and form.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::ParamDecl;
use netsplit_lab::small;
use serde_json::Value;
use yew::prelude::*;

use super::{View, heading, labeled};
use crate::author::story_editor::compose::{
    assignment, default_caption, describe_changes, suggested_setting,
};
use crate::author::story_editor::draft::{DraftMoment, Replay};
use crate::author::story_editor::entry::{Edit, EditorMsg, Field};
use crate::play::story::ending::conclusion;
use crate::session::settings::difference::{Difference, comparable_params, default_comparison};
use crate::session::settings::key::{key_settings, product_names, real_name};
use crate::session::settings::params::{self, Section};
use crate::ui::widgets::controls::{dropdown, input_value, option, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::form::controls::{ParamControl, param_control};

/// The replay's field with the size of the cluster.
const NODES: &str = "nodes";

impl View<'_> {
    pub(super) fn end_card(&self) -> El {
        let story = &self.editor.composed.story;
        let mut ending = story.ending.as_deref().cloned().unwrap_or_default();
        if ending.headline.is_empty() {
            ending.headline = self.suggestion(0);
        }
        let button =
            |class, icon_id, id| el("span").class(class).child(icon(icon_id, "")).child(raw_message(id));
        let footer = el("footer")
            .bool_attr("inert", true)
            .child(ending.replay.is_some().then(|| button("btn solid", "i-play", "ending-replay")))
            .child(button("btn line", "i-sliders", "ending-try"));
        let text = el("div").class("endcard-text").attr("tabindex", "0").child(conclusion(&ending, story));
        el("div").class("endcard").child(text).child(footer)
    }

    /// The suggested headline of the run (0) or of its replay (1).
    fn suggestion(&self, index: usize) -> String {
        let outcome = &self.editor.outcomes[index];
        if outcome.is_pending() { translate("author-simulating", &[]) } else { outcome.text.clone() }
    }

    pub(super) fn ending_form(&self) -> El {
        let written = self.editor.draft.ending.as_ref();
        let ending = written.cloned().unwrap_or_default();
        let delete =
            written.map(|_| self.edit_button("btn sm", Edit::Delete).child(raw_message("author-delete")));
        let replay = ending.active_replay();
        let changes = replay.map(|replay| describe_changes(replay, &self.editor.run)).unwrap_or_default();
        let setting = self
            .text(Field::Setting, raw_message("author-setting"), &ending.setting)
            .attr("placeholder", suggested_setting(&changes).to_owned());
        let has_setting = !ending.setting.is_empty() || !changes.is_empty();
        let section = |title_id, hint_id, field, value, placeholder: String| {
            let field = self.text(field, raw_message(title_id), value).attr("placeholder", placeholder);
            el("section").child(heading(title_id, hint_id)).child(field)
        };
        let hint_id = ending.headline.is_empty().then_some("author-suggested");
        let offer = self.toggle("author-offer-replay", replay.is_some(), Edit::ToggleReplay);
        let time = self
            .time_field("story-end", Some(self.editor.end()), self.editor.run.duration.0, |time| {
                Edit::EndAt(Some(time))
            })
            .attr("aria-label", raw_message("author-end-time"));
        fragment()
            .child(el("header").child(el("h2").child(raw_message("author-ending"))).child(time).child(delete))
            .child(self.warnings())
            .child(section("author-result", hint_id, Field::Headline, &ending.headline, self.suggestion(0)))
            .child(section("ending-cause", None, Field::Cause, &ending.cause, String::new()))
            .child(
                section("ending-fix", Some("author-optional"), Field::Fix, &ending.fix, String::new())
                    .child(has_setting.then(|| labeled("author-setting", setting))),
            )
            .child(
                el("section")
                    .child(heading("ending-replay", None).child(offer))
                    .child(replay.map(|replay| self.replay_settings(replay)))
                    .child(
                        replay
                            .filter(|it| it.has_changes())
                            .map(|replay| self.replay_texts(replay, &changes)),
                    ),
            )
    }

    fn replay_settings(&self, replay: &Replay) -> El {
        let (catalog, run, dispatch) = (*self.cx.run.catalog, &self.editor.run, &self.cx.dispatch);
        let (declared, names) = (params::system_params(catalog, run), product_names(catalog, run));
        let row = |id: &String, value, control: Option<El>, edit| {
            let name = declared.iter().find(|decl| decl.id == *id).map_or(id, |decl| &decl.label);
            let remove = self
                .remove_button(translate("author-remove", &[("name", name.clone())]), EditorMsg::Edit(edit));
            el("div")
                .class("author-setting")
                .child(control.unwrap_or_else(|| el("code").child(assignment(id, value))))
                .child(remove)
        };
        let param_rows = replay.params.iter().map(|(id, value)| {
            let control = declared.iter().find(|decl| decl.id == *id && !value.is_null()).map(|decl| {
                let key = id.clone();
                let original = params::describe_value(decl, &params::get(run, Section::System, decl));
                let control = param_control(ParamControl {
                    decl,
                    real_name: real_name(&names, id),
                    value: value.clone(),
                    key: key.clone(),
                    on_change: dispatch.reform(move |value| {
                        EditorMsg::Edit(Edit::SetReplayParam(key.clone(), Some(value))).into()
                    }),
                    draft: &None,
                    on_drag: &Callback::noop(),
                });
                el("div")
                    .child(control)
                    .child(el("small").child(translate("author-original-value", &[("value", original)])))
            });
            row(id, value, control, Edit::SetReplayParam(id.clone(), None))
        });
        let field_rows = replay.fields.iter().map(|(id, value)| {
            let control = value.as_u64().filter(|_| id == NODES).map(|count| {
                let on_change = dispatch.reform(move |event: Event| {
                    EditorMsg::Edit(set_nodes(input_value(&event).trim().parse().unwrap_or(count))).into()
                });
                labeled(
                    "label-nodes",
                    text_field("replay-nodes", count.to_string(), on_change).class("author-field"),
                )
            });
            row(id, value, control, Edit::SetReplayField(id.clone(), None))
        });
        fragment().children(field_rows).children(param_rows).child(self.setting_chooser(replay, &declared))
    }

    /// Offers the settings that the replay does not change yet, with the key settings first.
    fn setting_chooser(&self, replay: &Replay, declared: &[ParamDecl]) -> El {
        let (catalog, run) = (*self.cx.run.catalog, self.cx.run.scenario.clone());
        let unused = comparable_params(declared).filter(|decl| !replay.params.contains_key(&decl.id));
        let mut choices: Vec<_> =
            unused.map(|decl| (Difference::Param(decl.id.clone()), decl.label.clone())).collect();
        let can_resize = params::algorithm_of(catalog, &run).is_some_and(|it| it.nodes.min < it.nodes.max);
        if can_resize && !replay.fields.contains_key(NODES) {
            choices.push((Difference::Nodes, raw_message("label-nodes").to_owned()));
        }
        let key = key_settings(catalog, &run);
        small::sort_by_key(&mut choices, |(setting, _)| u64::from(!key.contains(setting)));
        // A setting starts with the value that a comparison would try.
        let add = self.handler(move |event: Event| {
            let setting = Difference::from_id(&input_value(&event))?;
            let mut other = default_comparison(catalog, &run, &setting).unwrap_or_default();
            let edit = match setting {
                Difference::Param(id) => {
                    let current =
                        params::get(&run, Section::System, &params::system_param(catalog, &run, &id)?);
                    Edit::SetReplayParam(id.clone(), other.params.remove(&id).or(Some(current)))
                }
                _ => set_nodes(other.nodes?.into()),
            };
            Some(EditorMsg::Edit(edit).into())
        });
        let label = raw_message("author-add-setting");
        let select = el("select")
            .key(choices.len().to_string())
            .class("select sm")
            .attr("aria-label", label)
            .on_change(add)
            .child(option(String::new(), label.to_owned(), true))
            .children(choices.into_iter().map(|(setting, label)| option(setting.id(), label, false)));
        dropdown("pick wide", select)
    }

    fn replay_texts(&self, replay: &Replay, changes: &str) -> El {
        let [original, outcome] = &self.editor.outcomes;
        let line = |tag, id, text: &String| {
            el("p").child(el(tag).child(translate(id, &[("outcome", text.clone())])))
        };
        // Without a violation to fix, only the author can judge which run is better.
        let symbol = match outcome.violation {
            _ if outcome.is_fixed => icon("i-ok", "i16 c-ok"),
            Some(_) => icon("i-warn", "i16 c-warn"),
            None => icon("i-compare", "i16"),
        };
        let result = if outcome.text.is_empty() {
            fragment().child(self.suggestion(1))
        } else {
            fragment().child(symbol).child(
                el("div").child(line("span", "author-replay-outcome", &outcome.text)).child(
                    (!original.text.is_empty())
                        .then(|| line("small", "author-original-outcome", &original.text)),
                ),
            )
        };
        let field = |field, label_id, value: &String, default: String| {
            let label = raw_message(label_id);
            el("label").child(label).child(self.text(field, label, value).attr("placeholder", default))
        };
        let caption = |(index, draft): (usize, &DraftMoment)| {
            let default = if replay.moments.len() == 1 { default_caption(changes) } else { String::new() };
            field(Field::ReplayCaption(index), "author-replay-caption", &draft.moment.text, default).child(
                self.editor.replay_warning(index).map(|id| el("span").class("c-warn").child(raw_message(id))),
            )
        };
        el("div")
            .class("author-replay")
            .child(el("div").class("author-note").attr("role", "status").child(result))
            .children(replay.moments.iter().enumerate().map(caption))
            .child(field(Field::ReplayHeadline, "author-replay-result", &replay.headline, self.suggestion(1)))
            .child(field(Field::ReplayCause, "author-replay-cause", &replay.cause, default_caption(changes)))
    }
}

fn set_nodes(count: u64) -> Edit {
    Edit::SetReplayField(NODES.to_owned(), Some(Value::from(count)))
}
