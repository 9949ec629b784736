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

use super::controls::{Param, option, param, pick, typed};
use super::dom::{El, el, fragment};
use super::icons::icon;
use super::island::{Change, Props};
use crate::app::Msg;
use crate::model::lesson::Setting;
use crate::model::setting::SetupDeed;
use crate::model::setup::{self, Part};
use crate::model::ui::{Dialog, PageDeed};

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
struct Rail<'a> {
    props: &'a Props,
    draft: &'a Option<(String, Value)>,
    change: &'a Callback<Change>,
    advice: Vec<Advice>,
}

/// The choice of pattern: all that a first visit has of the rail.
pub fn tabs(catalogue: &'static Catalogue, pattern: &str, on: &Callback<Msg>) -> El {
    let tab = |known: &'static PatternDecl| {
        let selected = known.id == pattern;
        // Only when it is pressed: an algorithm is declared when somebody looks at it.
        let choose = move |_| match known.offered().next() {
            Some(first) => Msg::from(SetupDeed::Choose(known.id.clone(), first.id.clone())),
            None => Msg::from(PageDeed::Say(plain("rail-none").to_owned())),
        };
        el("button")
            .set("role", "tab")
            .set("aria-selected", selected)
            .set("tabindex", if selected { "0" } else { "-1" })
            .set("title", &known.label)
            .set("data-pattern", &known.id)
            .on_click(on.reform(choose))
            .with(icon(pattern_icon(&known.id), "i20"))
            .with(known.label.clone())
    };
    let tabs = el("div").class("tabs5").set("role", "tablist").set("aria-label", plain("gallery-pattern"));
    tabs.each(catalogue.patterns.iter().map(tab))
}

/// Of the rail only this.
pub fn settings(
    props: &Props,
    asked: &[Setting],
    draft: &Option<(String, Value)>,
    change: &Callback<Change>,
) -> El {
    let rail = Rail { props, draft, change, advice: Vec::new() };
    let algorithm = setup::algorithm(&props.catalogue, &props.scenario);
    let one = |setting: &Setting| match setting {
        Setting::Algorithm => Some(rail.algorithms()),
        Setting::Nodes => algorithm.map(|algorithm| rail.nodes(algorithm)),
        Setting::Param(id) => {
            let decl = algorithm?.params.iter().find(|decl| decl.id == *id)?;
            let about = el("p").class("hint").with(&decl.help);
            Some(fragment().with(rail.control(Part::System, decl)).with(about))
        }
    };
    fragment().each(asked.iter().filter_map(one))
}

/// The rail.
pub fn rail(props: &Props, clients: bool, draft: &Option<(String, Value)>, change: &Callback<Change>) -> El {
    let Props { catalogue, scenario, on, .. } = props;
    let rail = Rail { props, draft, change, advice: advice(scenario) };
    let system = &scenario.system;
    let algorithm = setup::algorithm(catalogue, scenario);
    let about = el("button").class("link about-model").set("aria-haspopup", "dialog");
    let about = about.sends(on, PageDeed::Dialog(Some(Dialog::Fidelity))).with(plain("fidelity-title"));
    let head = el("div").class("sec").with(rail.algorithms()).with(about);
    // Where nobody asks, there is nothing to be set about it.
    let workload = clients.then(|| {
        rail.part(
            Part::Workload,
            plain("rail-workload"),
            plain("rail-more-workload"),
            &catalogue.workload,
            &WORKLOAD,
        )
    });
    let scroll = el("div")
        .class("scroll")
        .with(head)
        .with(algorithm.map(|algorithm| rail.cluster(algorithm)))
        .with(workload)
        .with(rail.part(
            Part::Network,
            plain("rail-network"),
            plain("rail-more-network"),
            &catalogue.network,
            &NETWORK,
        ));
    let seed = el("input")
        .set("id", "seed")
        .class("box mono")
        .set("type", "text")
        .value(scenario.seed.to_string())
        .set("spellcheck", "false")
        .set("autocomplete", "off")
        .tells(on, SetupDeed::Seed);
    let dice = el("button")
        .class("btn line sq")
        .set("aria-label", plain("rail-dice"))
        .sends(on, SetupDeed::Dice)
        .with(icon("i-dice", ""));
    fragment().with(tabs(catalogue, &system.pattern, on)).with(scroll).with(
        el("div")
            .class("railend")
            .with(el("label").set("for", "seed").with(plain("rail-seed")))
            .with(seed)
            .with(dice)
            .with(super::sheet::sweep::entry(on)),
    )
}

impl Rail<'_> {
    /// The pattern's algorithms, and what the chosen one does.
    fn algorithms(&self) -> El {
        let Props { catalogue, scenario, on, .. } = self.props;
        let system = &scenario.system;
        let pattern = catalogue.pattern(&system.pattern);
        let choose = {
            let (on, pattern) = (on.clone(), system.pattern.clone());
            Callback::from(move |event: Event| {
                on.emit(SetupDeed::Choose(pattern.clone(), typed(&event)).into());
            })
        };
        let chosen = pattern.map_or("", |pattern| pattern.standing_for(&system.algorithm));
        let entry = |known: &AlgorithmDecl| option(known.id.clone(), known.label.clone(), known.id == chosen);
        let list = el("select")
            .class("select")
            .set("aria-label", plain("label-algorithm"))
            .on_change(choose)
            .each(pattern.iter().flat_map(|p| p.offered()).map(entry));
        let about = setup::algorithm(catalogue, scenario).map(|a| a.summary.clone()).unwrap_or_default();
        fragment()
            .with(el("span").class("pick").with(list).with(icon("i-down", "")))
            .with(el("p").class("hint").with(about))
    }

    /// How many nodes there are.
    fn nodes(&self, algorithm: &AlgorithmDecl) -> El {
        let on = &self.props.on;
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
        let on = on.clone();
        let set = Callback::from(move |value: Value| {
            on.emit(SetupDeed::Nodes(value.as_u64().and_then(|n| u32::try_from(n).ok()).unwrap_or(1)).into());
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
        let set = self.props.on.reform(|value: Value| {
            SetupDeed::RestartTime(value.as_str().and_then(|text| text.parse().ok()).unwrap_or_default())
                .into()
        });
        let value = Value::from(self.props.scenario.system.restart_time.to_string());
        self.param(&decl, decl.id.clone(), value, set)
    }

    fn cluster(&self, algorithm: &AlgorithmDecl) -> El {
        let on = &self.props.on;
        let several = algorithm.nodes.max > algorithm.nodes.min;
        // Its number is that of the start: who comes later is the stage's affair.
        let later = || {
            let later = membership(algorithm);
            let later = later.map_or_else(|why| why, |()| text::say("members-by-hand", &[]));
            el("p").class("hint under").with(format!("{} {later}", text::say("members-start", &[])))
        };
        let reset = el("button").class("btn sm").sends(on, SetupDeed::Defaults).with(plain("rail-reset"));
        let (mut always, mut groups) = (fragment(), Vec::<(&str, Vec<&ParamDecl>)>::new());
        for decl in &algorithm.params {
            let name = decl.group.as_str();
            if name.is_empty() {
                always = always.with(self.control(Part::System, decl));
                continue;
            }
            match groups.iter_mut().find(|group| group.0 == name) {
                Some(group) => group.1.push(decl),
                None => groups.push((name, vec![decl])),
            }
        }
        let section = el("section")
            .class("sec")
            .set("aria-label", plain("rail-cluster"))
            .with(el("h2").with(plain("rail-cluster")).with(reset))
            .with((!algorithm.presets.is_empty()).then(|| self.presets(algorithm)))
            .with(several.then(|| self.nodes(algorithm)))
            .with(several.then(later))
            .with(always)
            .with(self.restart_time());
        let group = |(name, decls): &(&str, Vec<&ParamDecl>)| self.fold(Part::System, name, decls);
        fragment().with(section).each(groups.iter().map(group))
    }

    /// Whose defaults the parameters are, and where those come from.
    fn presets(&self, algorithm: &AlgorithmDecl) -> El {
        let now = setup::adopted(&self.props.scenario, algorithm);
        let entry = |id: &str, label: &str| option(id.to_owned(), label.to_owned(), id == now);
        let list = el("select")
            .class("select sm")
            .set("id", "preset")
            .tells(&self.props.on, SetupDeed::Preset)
            .with(entry("", "netsplit"))
            .each(algorithm.presets.iter().map(|preset| entry(&preset.id, &preset.label)))
            .with((now == setup::CUSTOM).then(|| entry(setup::CUSTOM, plain("rail-custom"))));
        let row = el("div")
            .class("param")
            .with(el("label").set("for", "preset").with(plain("rail-defaults")))
            .with(pick("pick wide", list));
        let value = |said: &PresetValueDecl| {
            let decl = algorithm.params.iter().find(|decl| decl.id == said.param);
            let name = decl.map_or(&said.param, |decl| &decl.label);
            let value = decl.map_or_else(String::new, |decl| setup::words(decl, &said.value));
            el("li")
                .with(el("span").with(name))
                .with(el("b").with(value))
                .with(el("small").with(source(&said.source)))
        };
        let about = algorithm.presets.iter().find(|preset| preset.id == now).map(|preset| {
            let summary = el("summary").with(plain("rail-sources")).with(icon("i-down", "i16"));
            let list = el("ul").each(preset.values.iter().map(value));
            fragment()
                .with(el("p").class("hint").with(&preset.summary))
                .with(el("details").class("sources").with(summary).with(list))
        });
        fragment().with(row).with(about)
    }

    /// What is shown on demand. How many of its values are not the default stands beside its name, so that nobody
    /// overlooks one. Whether it is open is the browser's affair: its key keeps the element, and no attribute here
    /// says anything about it.
    fn fold(&self, part: Part, name: &str, decls: &[&ParamDecl]) -> El {
        let mut set = 0u64;
        let mut inside = fragment();
        for decl in decls {
            set += u64::from(!decl.same(&setup::get(&self.props.scenario, part, decl), &decl.default));
            inside = inside.with(self.control(part, decl));
        }
        let count = (set > 0).then(|| el("span").class("tag").with(counted("rail-set", set)));
        let summary = el("summary").with(name.to_owned()).with(count).with(icon("i-down", "i16"));
        el("details").class("sec").key(name.to_owned()).with(summary).with(inside)
    }

    fn param(&self, decl: &ParamDecl, name: String, value: Value, on: Callback<Value>) -> El {
        param(Param { decl, value, name, on, draft: self.draft, drags: self.change })
    }

    fn control(&self, part: Part, decl: &ParamDecl) -> El {
        let (on, id) = (self.props.on.clone(), decl.id.clone());
        let set = Callback::from(move |value| on.emit(SetupDeed::Set(part, id.clone(), value).into()));
        let value = setup::get(&self.props.scenario, part, decl);
        let control = self.param(decl, format!("{}.{}", part as u8, decl.id), value, set);
        let said = self.advice.iter().find(|advice| part != Part::Network && advice.param == decl.id);
        let said = said.map(|advice| {
            let line = el("p").class("advice").set("role", "status");
            line.with(icon("i-warn", "i16")).with(&advice.sentence)
        });
        fragment().with(control).with(said)
    }

    /// A section: what matters most, and the rest on demand. What means nothing in this mode is left out.
    fn part(
        &self,
        part: Part,
        name: &'static str,
        more: &'static str,
        table: &[ParamDecl],
        first: &[&str],
    ) -> El {
        let closed = self.props.scenario.workload.mode == Mode::Closed;
        let (mut shown, mut rest) = (fragment(), Vec::new());
        for decl in table {
            let id = decl.id.as_str();
            if part == Part::Workload
                && matches!((id, closed), ("rate" | "client_skew", true) | ("think", false))
            {
                continue;
            }
            if first.contains(&id) {
                shown = shown.with(self.control(part, decl));
            } else {
                rest.push(decl);
            }
        }
        let section =
            el("section").class("sec").set("aria-label", name).with(el("h2").with(name)).with(shown);
        fragment().with(section).with(self.fold(part, more, &rest))
    }
}

/// Where a value comes from: words, and an address that becomes a link under the words before it.
fn source(text: &str) -> El {
    let Some((before, rest)) = text.split_once("https://") else {
        return el("span").with(text.to_owned());
    };
    let (address, after) = rest.split_once(' ').unwrap_or((rest, ""));
    let (address, words) = (bare(address), bare(before));
    let host = address.split_once('/').map_or(address, |(host, _)| host);
    let link = el("a")
        .class("link")
        .set("href", format!("https://{address}"))
        .set("target", "_blank")
        .set("rel", "noopener")
        .with(if words.is_empty() { host } else { words }.to_owned());
    fragment().with(link).with((!after.is_empty()).then(|| fragment().with(" ").with(source(after))))
}

/// Without the punctuation at its end.
fn bare(text: &str) -> &str {
    text.trim_end_matches([' ', ',', '.', ':', ';', '(', ')'])
}
