//! The left rail: pattern, algorithm, parameters, workload, network, seed.

use netsplit_lab::advice::{Advice, advice};
use netsplit_lab::scenario::catalogue::{
    AlgorithmDecl, Catalogue, Control, ParamDecl, ParamKind, PatternDecl, PresetValueDecl,
};
use netsplit_lab::text::{counted, plain};
use netsplit_lab::{membership, text};
use netsplit_scenario::Duration;
use netsplit_scenario::document::Mode;
use serde_json::Value;
use yew::prelude::*;

use super::controls::{ParamControl, param_control};
use super::model::SetupMsg;
use super::params::{self, Section};
use super::presets;
use crate::app::msg::Msg;
use crate::lesson::model::Setting;
use crate::shell::island::{IslandMsg, IslandProps};
use crate::shell::model::{Dialog, ShellMsg};
use crate::sweep::view::sweep_button;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Pattern id, and icon.
const ICONS: [(&str, &str); 6] = [
    ("load_balancing", "i-balance"),
    ("sharding", "i-shard"),
    ("replication", "i-replicate"),
    ("leader_election", "i-elect"),
    ("eventual_consistency", "i-converge"),
    ("time", "i-skew"),
];

/// A pattern's icon.
pub fn pattern_icon(pattern: &str) -> &'static str {
    ICONS.iter().find(|(id, _)| *id == pattern).map_or("i-shard", |(_, icon)| *icon)
}

/// What is shown first of network and workload; the rest is behind "More".
const NETWORK: [&str; 2] = ["latency", "loss"];
const WORKLOAD: [&str; 6] = ["clients", "mode", "rate", "think", "read_share", "skew"];

/// What a control of the rail needs.
struct SetupPanel<'a> {
    props: &'a IslandProps,
    draft: &'a Option<(String, Value)>,
    on_edit: &'a Callback<IslandMsg>,
    advice: Vec<Advice>,
}

/// The choice of pattern: all that a first visit has of the rail.
pub fn pattern_tabs(catalog: &'static Catalogue, pattern: &str, dispatch: &Callback<Msg>) -> El {
    let tab = |known: &'static PatternDecl| {
        let selected = known.id == pattern;
        // Only when it is pressed: an algorithm is declared when somebody looks at it.
        let choose = move |_| match known.offered().next() {
            Some(first) => Msg::from(SetupMsg::ChooseAlgorithm {
                pattern: known.id.clone(),
                algorithm: first.id.clone(),
            }),
            None => Msg::from(ShellMsg::ShowToast(plain("rail-none").to_owned())),
        };
        el("button")
            .attr("role", "tab")
            .attr("aria-selected", selected)
            .attr("tabindex", if selected { "0" } else { "-1" })
            .attr("title", &known.label)
            .attr("data-pattern", &known.id)
            .on_click(dispatch.reform(choose))
            .child(icon(pattern_icon(&known.id), "i20"))
            .child(known.label.clone())
    };
    let tabs = el("div").class("tabs5").attr("role", "tablist").attr("aria-label", plain("gallery-pattern"));
    tabs.children(catalog.patterns.iter().map(tab))
}

/// Of the rail only this.
pub fn selected_settings(
    props: &IslandProps,
    asked: &[Setting],
    draft: &Option<(String, Value)>,
    on_edit: &Callback<IslandMsg>,
) -> El {
    let rail = SetupPanel { props, draft, on_edit, advice: Vec::new() };
    let algorithm = params::algorithm_of(&props.catalog, &props.scenario);
    let one = |setting: &Setting| match setting {
        Setting::Algorithm => Some(rail.algorithms()),
        Setting::Nodes => algorithm.map(|algorithm| rail.nodes(algorithm)),
        Setting::Param(id) => {
            let decl = algorithm?.params.iter().find(|decl| decl.id == *id)?;
            let about = el("p").class("hint").child(&decl.help);
            Some(fragment().child(rail.control(Section::System, decl)).child(about))
        }
    };
    fragment().children(asked.iter().filter_map(one))
}

/// The rail.
pub fn setup_panel(
    props: &IslandProps,
    clients: bool,
    draft: &Option<(String, Value)>,
    on_edit: &Callback<IslandMsg>,
) -> El {
    let IslandProps { catalog, scenario, dispatch, .. } = props;
    let rail = SetupPanel { props, draft, on_edit, advice: advice(scenario) };
    let system = &scenario.system;
    let algorithm = params::algorithm_of(catalog, scenario);
    let about = el("button").class("link about-model").attr("aria-haspopup", "dialog");
    let about = about
        .emit_on_click(dispatch, ShellMsg::SetDialog(Some(Dialog::AboutModel)))
        .child(plain("fidelity-title"));
    let head = el("div").class("sec").child(rail.algorithms()).child(about);
    // Where nobody asks, there is nothing to be set about it.
    let workload = clients.then(|| {
        rail.part(
            Section::Workload,
            plain("rail-workload"),
            plain("rail-more-workload"),
            &catalog.workload,
            &WORKLOAD,
        )
    });
    let scroll = el("div")
        .class("scroll")
        .child(head)
        .child(algorithm.map(|algorithm| rail.cluster(algorithm)))
        .child(workload)
        .child(rail.part(
            Section::Network,
            plain("rail-network"),
            plain("rail-more-network"),
            &catalog.network,
            &NETWORK,
        ));
    let seed = el("input")
        .attr("id", "seed")
        .class("box mono")
        .attr("type", "text")
        .value(scenario.seed.to_string())
        .attr("spellcheck", "false")
        .attr("autocomplete", "off")
        .emit_on_change(dispatch, SetupMsg::SetSeed);
    let dice = el("button")
        .class("btn line sq")
        .attr("aria-label", plain("rail-dice"))
        .emit_on_click(dispatch, SetupMsg::RandomizeSeed)
        .child(icon("i-dice", ""));
    fragment().child(pattern_tabs(catalog, &system.pattern, dispatch)).child(scroll).child(
        el("div")
            .class("railend")
            .child(el("label").attr("for", "seed").child(plain("rail-seed")))
            .child(seed)
            .child(dice)
            .child(sweep_button(dispatch)),
    )
}

impl SetupPanel<'_> {
    /// The pattern's algorithms, and what the chosen one does.
    fn algorithms(&self) -> El {
        let IslandProps { catalog, scenario, dispatch, .. } = self.props;
        let system = &scenario.system;
        let pattern = catalog.pattern(&system.pattern);
        let choose = {
            let (dispatch, pattern) = (dispatch.clone(), system.pattern.clone());
            Callback::from(move |event: Event| {
                dispatch.emit(
                    SetupMsg::ChooseAlgorithm { pattern: pattern.clone(), algorithm: input_value(&event) }
                        .into(),
                );
            })
        };
        let chosen = pattern.map_or("", |pattern| pattern.standing_for(&system.algorithm));
        let entry = |known: &AlgorithmDecl| option(known.id.clone(), known.label.clone(), known.id == chosen);
        let list = el("select")
            .class("select")
            .attr("aria-label", plain("label-algorithm"))
            .on_change(choose)
            .children(pattern.iter().flat_map(|p| p.offered()).map(entry));
        let about = params::algorithm_of(catalog, scenario).map(|a| a.summary.clone()).unwrap_or_default();
        fragment()
            .child(el("span").class("pick").child(list).child(icon("i-down", "")))
            .child(el("p").class("hint").child(about))
    }

    /// How many nodes there are.
    fn nodes(&self, algorithm: &AlgorithmDecl) -> El {
        let dispatch = &self.props.dispatch;
        let (min, max) = (i64::from(algorithm.nodes.min), i64::from(algorithm.nodes.max));
        let count = ParamDecl {
            id: "nodes".to_owned(),
            label: plain("label-nodes").to_owned(),
            help: plain("rail-nodes-about").to_owned(),
            unit: String::new(),
            group: String::new(),
            kind: ParamKind::Int { min, max },
            default: Value::from(algorithm.nodes.default),
            control: Control::Slider { log: max > 64 },
        };
        let dispatch = dispatch.clone();
        let set = Callback::from(move |value: Value| {
            dispatch.emit(
                SetupMsg::SetNodeCount(value.as_u64().and_then(|n| u32::try_from(n).ok()).unwrap_or(1))
                    .into(),
            );
        });
        // Another algorithm's field starts anew: what was wrong in the last one says nothing about it.
        let name = format!("nodes-{}", algorithm.id);
        self.param(&count, name, Value::from(algorithm.node_count(&self.props.scenario)), set)
    }

    /// How long a process takes to start after a crash.
    fn restart_time(&self) -> El {
        let decl = ParamDecl {
            id: "restart_time".to_owned(),
            label: plain("rail-restart-time").to_owned(),
            help: plain("rail-restart-time-about").to_owned(),
            unit: String::new(),
            group: String::new(),
            kind: ParamKind::Duration { min: Duration::ZERO, max: Duration::from_secs(600) },
            default: Value::from(Duration::ZERO.to_string()),
            control: Control::Slider { log: true },
        };
        let set = self.props.dispatch.reform(|value: Value| {
            SetupMsg::SetRestartTime(value.as_str().and_then(|text| text.parse().ok()).unwrap_or_default())
                .into()
        });
        let value = Value::from(self.props.scenario.system.restart_time.to_string());
        self.param(&decl, decl.id.clone(), value, set)
    }

    fn cluster(&self, algorithm: &AlgorithmDecl) -> El {
        let dispatch = &self.props.dispatch;
        let several = algorithm.nodes.max > algorithm.nodes.min;
        // Its number is that of the start: who comes later is the stage's affair.
        let later = || {
            let later = membership(algorithm);
            let later = later.map_or_else(|why| why, |()| text::say("members-by-hand", &[]));
            el("p").class("hint under").child(format!("{} {later}", text::say("members-start", &[])))
        };
        let reset = el("button")
            .class("btn sm")
            .emit_on_click(dispatch, SetupMsg::ResetParams)
            .child(plain("rail-reset"));
        let (mut always, mut groups) = (fragment(), Vec::<(&str, Vec<&ParamDecl>)>::new());
        for decl in &algorithm.params {
            let name = decl.group.as_str();
            if name.is_empty() {
                always = always.child(self.control(Section::System, decl));
                continue;
            }
            match groups.iter_mut().find(|group| group.0 == name) {
                Some(group) => group.1.push(decl),
                None => groups.push((name, vec![decl])),
            }
        }
        let section = el("section")
            .class("sec")
            .attr("aria-label", plain("rail-cluster"))
            .child(el("h2").child(plain("rail-cluster")).child(reset))
            .child((!algorithm.presets.is_empty()).then(|| self.presets(algorithm)))
            .child(several.then(|| self.nodes(algorithm)))
            .child(several.then(later))
            .child(always)
            .child(self.restart_time());
        let group = |(name, decls): &(&str, Vec<&ParamDecl>)| self.fold(Section::System, name, decls);
        fragment().child(section).children(groups.iter().map(group))
    }

    /// Whose defaults the parameters are, and where those come from.
    fn presets(&self, algorithm: &AlgorithmDecl) -> El {
        let now = presets::current(&self.props.scenario, algorithm);
        let entry = |id: &str, label: &str| option(id.to_owned(), label.to_owned(), id == now);
        let list = el("select")
            .class("select sm")
            .attr("id", "preset")
            .emit_on_change(&self.props.dispatch, SetupMsg::ApplyPreset)
            .child(entry("", "netsplit"))
            .children(algorithm.presets.iter().map(|preset| entry(&preset.id, &preset.label)))
            .child(
                (now == presets::CUSTOM_PRESET).then(|| entry(presets::CUSTOM_PRESET, plain("rail-custom"))),
            );
        let row = el("div")
            .class("param")
            .child(el("label").attr("for", "preset").child(plain("rail-defaults")))
            .child(dropdown("pick wide", list));
        let value = |said: &PresetValueDecl| {
            let decl = algorithm.params.iter().find(|decl| decl.id == said.param);
            let name = decl.map_or(&said.param, |decl| &decl.label);
            let value = decl.map_or_else(String::new, |decl| params::describe_value(decl, &said.value));
            el("li")
                .child(el("span").child(name))
                .child(el("b").child(value))
                .child(el("small").child(source(&said.source)))
        };
        let about = algorithm.presets.iter().find(|preset| preset.id == now).map(|preset| {
            let summary = el("summary").child(plain("rail-sources")).child(icon("i-down", "i16"));
            let list = el("ul").children(preset.values.iter().map(value));
            fragment()
                .child(el("p").class("hint").child(&preset.summary))
                .child(el("details").class("sources").child(summary).child(list))
        });
        fragment().child(row).child(about)
    }

    /// What is shown on demand. How many of its values are not the default stands beside its name, so that nobody
    /// overlooks one. Whether it is open is the browser's affair: its key keeps the element, and no attribute here
    /// says anything about it.
    fn fold(&self, part: Section, name: &str, decls: &[&ParamDecl]) -> El {
        let mut set = 0u64;
        let mut inside = fragment();
        for decl in decls {
            set += u64::from(!decl.same(&params::get(&self.props.scenario, part, decl), &decl.default));
            inside = inside.child(self.control(part, decl));
        }
        let count = (set > 0).then(|| el("span").class("tag").child(counted("rail-set", set)));
        let summary = el("summary").child(name.to_owned()).child(count).child(icon("i-down", "i16"));
        el("details").class("sec").key(name.to_owned()).child(summary).child(inside)
    }

    fn param(&self, decl: &ParamDecl, name: String, value: Value, on_change: Callback<Value>) -> El {
        param_control(ParamControl {
            decl,
            value,
            key: name,
            on_change,
            draft: self.draft,
            on_drag: self.on_edit,
        })
    }

    fn control(&self, part: Section, decl: &ParamDecl) -> El {
        let (dispatch, id) = (self.props.dispatch.clone(), decl.id.clone());
        let set = Callback::from(move |value| {
            dispatch.emit(SetupMsg::SetParam { section: part, id: id.clone(), value }.into())
        });
        let value = params::get(&self.props.scenario, part, decl);
        let control = self.param(decl, format!("{}.{}", part as u8, decl.id), value, set);
        let said = self.advice.iter().find(|advice| part != Section::Network && advice.param == decl.id);
        let said = said.map(|advice| {
            let line = el("p").class("advice").attr("role", "status");
            line.child(icon("i-warn", "i16")).child(&advice.sentence)
        });
        fragment().child(control).child(said)
    }

    /// A section: what matters most, and the rest on demand. What means nothing in this mode is left out.
    fn part(
        &self,
        part: Section,
        name: &'static str,
        more: &'static str,
        table: &[ParamDecl],
        first: &[&str],
    ) -> El {
        let closed = self.props.scenario.workload.mode == Mode::Closed;
        let (mut shown, mut rest) = (fragment(), Vec::new());
        for decl in table {
            let id = decl.id.as_str();
            if part == Section::Workload
                && matches!((id, closed), ("rate" | "client_skew", true) | ("think", false))
            {
                continue;
            }
            if first.contains(&id) {
                shown = shown.child(self.control(part, decl));
            } else {
                rest.push(decl);
            }
        }
        let section =
            el("section").class("sec").attr("aria-label", name).child(el("h2").child(name)).child(shown);
        fragment().child(section).child(self.fold(part, more, &rest))
    }
}

/// Where a value comes from: words, and an address that becomes a link under the words before it.
fn source(text: &str) -> El {
    let Some((before, rest)) = text.split_once("https://") else {
        return el("span").child(text.to_owned());
    };
    let (address, after) = rest.split_once(' ').unwrap_or((rest, ""));
    let (address, words) = (bare(address), bare(before));
    let host = address.split_once('/').map_or(address, |(host, _)| host);
    let link = el("a")
        .class("link")
        .attr("href", format!("https://{address}"))
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .child(if words.is_empty() { host } else { words }.to_owned());
    fragment().child(link).child((!after.is_empty()).then(|| fragment().child(" ").child(source(after))))
}

/// Without the punctuation at its end.
fn bare(text: &str) -> &str {
    text.trim_end_matches([' ', ',', '.', ':', ';', '(', ')'])
}
