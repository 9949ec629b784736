//! Groups the controls for a run's settings: the system's own, the workload, the network and the seed.
//!
//! A *pattern* is a family of algorithms, such as leader election. The controls are in an island (see
//! `app::shell::island`), which keeps the value of a slider during a drag.

use netsplit_lab::catalog::advice::{Advice, advice};
use netsplit_lab::catalog::products::name_in;
use netsplit_lab::i18n::text::{lookup, raw_message, translate, translate_count};
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, Control, ParamDecl, ParamKind, PresetValueDecl};
use netsplit_lab::scenario::document::Mode;
use netsplit_lab::scenario::product::ProductNames;
use netsplit_lab::{check_membership_changes, workbench_scenario};
use serde_json::Value;
use yew::prelude::*;

use crate::session::course::model::Setting;
use crate::session::intent::Intent;
use crate::session::intent::setup::SetupMsg;
use crate::session::settings::design::declared_params;
use crate::session::settings::key::product_names;
use crate::session::settings::params::{self, Section};
use crate::session::settings::presets;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::form::controls::{ParamControl, param_control};
use crate::workbench::form::{FormProps, SliderDraft};

/// The icon id for each pattern id.
const PATTERN_ICONS: [(&str, &str); 10] = [
    ("load_balancing", "i-balance"),
    ("sharding", "i-shard"),
    ("replication", "i-replicate"),
    ("leader_election", "i-elect"),
    ("eventual_consistency", "i-converge"),
    ("time", "i-skew"),
    ("operations", "i-containers"),
    ("data_processing", "i-dataflow"),
    ("transactions", "i-store"),
    ("architecture", "i-service"),
];

/// Returns the id of a pattern's icon.
pub fn pattern_icon(pattern: &str) -> &'static str {
    PATTERN_ICONS.iter().find(|(id, _)| *id == pattern).map_or("i-shard", |(_, icon)| *icon)
}

/// The network and workload parameters that are always visible. The others are collapsed under "More".
const MAIN_NETWORK_PARAMS: [&str; 2] = ["latency", "loss"];
const MAIN_WORKLOAD_PARAMS: [&str; 6] = ["clients", "mode", "rate", "think", "read_share", "skew"];

/// The state that the panel's controls are rendered from.
pub struct SetupPanel<'a> {
    pub(super) props: &'a FormProps,
    draft: &'a SliderDraft,
    on_drag: &'a Callback<SliderDraft>,
    /// Renders the button beside the seed.
    seed_button: fn(&Callback<Intent>) -> El,
    /// Warnings about questionable settings, shown below their controls.
    advice: Vec<Advice>,
    names: ProductNames,
}

/// Declares the size of the cluster as a parameter.
pub(super) fn node_count_decl(algorithm: &AlgorithmDecl) -> ParamDecl {
    // A system may name the kind of node that it counts.
    let own_label_id = format!("{}-node-count", algorithm.id);
    let (min, max) = (i64::from(algorithm.nodes.min), i64::from(algorithm.nodes.max));
    ParamDecl {
        id: "nodes".to_owned(),
        label: lookup(&own_label_id).unwrap_or_else(|| raw_message("label-nodes").to_owned()),
        help: lookup(&format!("{own_label_id}.help"))
            .unwrap_or_else(|| raw_message("rail-nodes-about").to_owned()),
        unit: String::new(),
        group: String::new(),
        kind: ParamKind::Int { min, max },
        default: Value::from(algorithm.nodes.default),
        control: Control::Slider { log: max > 64 },
    }
}

impl<'a> SetupPanel<'a> {
    pub fn new(
        props: &'a FormProps,
        draft: &'a SliderDraft,
        on_drag: &'a Callback<SliderDraft>,
        seed_button: fn(&Callback<Intent>) -> El,
    ) -> Self {
        let names = product_names(&props.catalog, &props.scenario);
        Self { props, draft, on_drag, seed_button, advice: advice(&props.scenario), names }
    }

    fn algorithm(&self) -> Option<&'a AlgorithmDecl> {
        params::algorithm_of(&self.props.catalog, &self.props.scenario)
    }

    /// Renders only the controls for `settings`, each with its explanation.
    pub fn selected_settings(&self, settings: &[Setting]) -> El {
        let control_for = |setting: &Setting| match setting {
            Setting::Algorithm => Some(self.algorithm_picker()),
            Setting::Nodes => self.algorithm().map(|algorithm| self.node_count_control(algorithm)),
            Setting::Param(id) => {
                let decl = &params::system_param(&self.props.catalog, &self.props.scenario, id)?;
                let help = el("p").class("hint").child(&decl.help);
                Some(fragment().child(self.setting_control(Section::System, decl)).child(help))
            }
        };
        fragment().children(settings.iter().filter_map(control_for))
    }

    pub(super) fn system_settings(&self) -> El {
        // Each part of a design is one group.
        match declared_params(&self.props.scenario) {
            Some(declared) => self.param_groups(&Vec::from_iter(&declared)),
            None => fragment().child(self.algorithm().map(|algorithm| self.cluster_section(algorithm))),
        }
    }

    /// Renders the workload's settings, or only those with these ids.
    pub(super) fn workload_settings(&self, ids: Option<&[&str]>) -> El {
        let decls = self.workload_decls(ids);
        self.param_section(
            Section::Workload,
            raw_message("rail-more-workload"),
            &decls,
            &MAIN_WORKLOAD_PARAMS,
        )
    }

    /// Lists the workload's settings, without those that do not apply to its mode (open or closed loop).
    fn workload_decls(&self, ids: Option<&[&str]>) -> Vec<&'a ParamDecl> {
        let is_closed_loop = self.props.scenario.workload.mode == Mode::Closed;
        let applies = |decl: &&ParamDecl| match (ids, decl.id.as_str()) {
            (Some(ids), id) => ids.contains(&id),
            // Closed-loop clients have a think time, whereas an open loop has an arrival rate.
            (None, "rate" | "client_skew") => !is_closed_loop,
            (None, id) => id != "think" || is_closed_loop,
        };
        self.props.catalog.workload.iter().filter(applies).collect()
    }

    pub(super) fn network_settings(&self) -> El {
        let decls = Vec::from_iter(&self.props.catalog.network);
        self.param_section(Section::Network, raw_message("rail-more-network"), &decls, &MAIN_NETWORK_PARAMS)
    }

    /// Renders the seed, with the buttons that pick another one and that run many.
    pub(super) fn seed_settings(&self) -> El {
        let FormProps { scenario, dispatch, .. } = self.props;
        let seed_field = el("input")
            .attr("id", "seed")
            .class("box mono")
            .attr("type", "text")
            .value(scenario.seed.to_string())
            .attr("spellcheck", "false")
            .attr("autocomplete", "off")
            .emit_on_change(dispatch, SetupMsg::SetSeed);
        let randomize_button = el("button")
            .class("btn line")
            .emit_on_click(dispatch, SetupMsg::RandomizeSeed)
            .child(icon("i-dice", ""))
            .child(raw_message("rail-dice"));
        el("div")
            .class("sec seed")
            .child(el("label").attr("for", "seed").child(raw_message("rail-seed")))
            .child(seed_field)
            .child(el("p").class("hint").child(raw_message("settings-seed-about")))
            .child(randomize_button)
            .child((self.seed_button)(dispatch))
    }

    pub(super) fn planted_bugs(&self) -> El {
        let decls = self.algorithm().into_iter().flat_map(|algorithm| &algorithm.params);
        let bugs: Vec<Setting> = decls
            .filter(|decl| params::is_planted_bug(decl))
            .map(|decl| Setting::Param(decl.id.clone()))
            .collect();
        el("div").class("sec").child(self.selected_settings(&bugs))
    }

    /// Renders the settings that have every word of `filter` in one of their names.
    pub(super) fn matching_settings(
        &self,
        filter: &str,
        has_clients: bool,
        workload_ids: Option<&[&str]>,
    ) -> El {
        let FormProps { catalog, scenario, .. } = self.props;
        let filter = filter.to_lowercase();
        let matches = |decl: &ParamDecl| {
            let aliases = self.names.aliases.iter().filter(|alias| alias.param == decl.id);
            let names = aliases.fold(format!("{} {} {}", decl.label, decl.id, decl.group), |names, alias| {
                names + " " + &alias.name
            });
            let names = names.to_lowercase();
            filter.split_whitespace().all(|word| names.contains(word))
        };
        let system = params::system_params(catalog, scenario);
        let system = system.iter().filter(|decl| !params::is_replaced_by_manifest(scenario, &decl.id));
        let workload = if has_clients { self.workload_decls(workload_ids) } else { Vec::new() };
        let sections = [
            (Section::System, "settings-system", system.collect()),
            (Section::Workload, "rail-workload", workload),
            (Section::Network, "rail-network", Vec::from_iter(&catalog.network)),
        ];
        let mut found = Vec::new();
        for (section, heading_id, decls) in sections {
            let decls = decls.into_iter().filter(|decl| matches(decl));
            let mut controls: Vec<El> = decls.map(|decl| self.setting_control(section, decl)).collect();
            if section == Section::System
                && let Some(algorithm) = self.algorithm()
                && algorithm.nodes.min < algorithm.nodes.max
                && matches(&node_count_decl(algorithm))
            {
                controls.push(self.node_count_control(algorithm));
            }
            if !controls.is_empty() {
                found.push(
                    el("div").class("sec").child(el("h2").child(raw_message(heading_id))).children(controls),
                );
            }
        }
        let nothing =
            || el("p").class("empty").attr("role", "status").child(raw_message("settings-no-match"));
        fragment().child(found.is_empty().then(nothing)).children(found)
    }

    /// Renders the algorithm dropdown and the summary of the selected algorithm.
    fn algorithm_picker(&self) -> El {
        let FormProps { catalog, scenario, dispatch, .. } = self.props;
        let system = &scenario.system;
        let pattern = catalog.pattern(&system.pattern);
        let pattern_id = system.pattern.clone();
        let on_change = dispatch.reform(move |event: Event| {
            SetupMsg::ChooseAlgorithm { pattern: pattern_id.clone(), algorithm: input_value(&event) }.into()
        });
        let selected_id = pattern.map_or("", |pattern| pattern.offered_id(&system.algorithm));
        let to_option = |algorithm: &AlgorithmDecl| {
            option(algorithm.id.clone(), algorithm.label.clone(), algorithm.id == selected_id)
        };
        let select = el("select")
            .class("select")
            .attr("aria-label", raw_message("label-algorithm"))
            .on_change(on_change)
            .children(pattern.iter().flat_map(|pattern| pattern.offered()).map(to_option));
        let summary = params::algorithm_of(catalog, scenario)
            .map(|algorithm| algorithm.summary.clone())
            .unwrap_or_default();
        fragment()
            .child(el("span").class("pick").child(select).child(icon("i-down", "")))
            .child(el("p").class("hint").child(summary))
    }

    /// Renders the slider for the cluster size.
    fn node_count_control(&self, algorithm: &AlgorithmDecl) -> El {
        let (decl, dispatch) = (node_count_decl(algorithm), self.props.dispatch.clone());
        let on_change = Callback::from(move |value: Value| {
            let count = value.as_u64().and_then(|count| u32::try_from(count).ok()).unwrap_or(1);
            dispatch.emit(SetupMsg::SetNodeCount(count).into());
        });
        // A separate key per algorithm clears any validation error when the algorithm changes.
        let key = format!("nodes-{}", algorithm.id);
        self.keyed_control(&decl, key, Value::from(algorithm.node_count(&self.props.scenario)), on_change)
    }

    /// Renders the slider for the time that a process takes to start after a crash.
    fn restart_time_control(&self) -> El {
        let decl = ParamDecl {
            id: "restart_time".to_owned(),
            label: raw_message("rail-restart-time").to_owned(),
            help: raw_message("rail-restart-time-about").to_owned(),
            unit: String::new(),
            group: String::new(),
            kind: ParamKind::Duration { min: Duration::ZERO, max: Duration::from_secs(600) },
            default: Value::from(Duration::ZERO.to_string()),
            control: Control::Slider { log: true },
        };
        let on_change = self.props.dispatch.reform(|value: Value| {
            SetupMsg::SetRestartTime(value.as_str().and_then(|text| text.parse().ok()).unwrap_or_default())
                .into()
        });
        let value = Value::from(self.props.scenario.system.restart_time.to_string());
        self.keyed_control(&decl, decl.id.clone(), value, on_change)
    }

    /// Renders the algorithm's settings: ungrouped parameters first, then a collapsed section for each group.
    fn cluster_section(&self, algorithm: &AlgorithmDecl) -> El {
        let is_resizable = algorithm.nodes.max > algorithm.nodes.min;
        // The slider sets the initial size. This hint explains whether nodes can be added during the run.
        let membership_hint = || {
            let hint = match check_membership_changes(algorithm) {
                Ok(()) => translate("members-by-hand", &[]),
                Err(reason) => reason,
            };
            el("p").class("hint under").child(format!("{} {hint}", translate("members-start", &[])))
        };
        let has_manifest = self.props.scenario.system.manifest.is_some();
        let has_effect = |decl: &&ParamDecl| {
            !params::is_planted_bug(decl) && !params::is_replaced_by_manifest(&self.props.scenario, &decl.id)
        };
        let params: Vec<&ParamDecl> = algorithm.params.iter().filter(has_effect).collect();
        let ungrouped = params.iter().filter(|decl| decl.group.is_empty());
        let section = el("section")
            .class("sec")
            .attr("aria-label", raw_message("rail-cluster"))
            .child(el("h2").child(&algorithm.label))
            .child(el("p").class("hint under").child(&algorithm.summary))
            .child(has_manifest.then(|| el("p").class("hint").child(raw_message("manifest-in-use"))))
            .child((!algorithm.presets.is_empty()).then(|| self.preset_picker(algorithm)))
            .child(is_resizable.then(|| self.node_count_control(algorithm)))
            .child(is_resizable.then(membership_hint))
            .children(ungrouped.map(|decl| self.setting_control(Section::System, decl)))
            .child(self.restart_time_control());
        fragment().child(section).child(self.param_groups(&params))
    }

    /// Renders a collapsed section for each group of the system's parameters.
    fn param_groups(&self, declared: &[&ParamDecl]) -> El {
        let mut groups: Vec<(&str, Vec<&ParamDecl>)> = Vec::new();
        for &decl in declared.iter().filter(|decl| !decl.group.is_empty()) {
            match groups.iter_mut().find(|(name, _)| *name == decl.group) {
                Some((_, decls)) => decls.push(decl),
                None => groups.push((&decl.group, vec![decl])),
            }
        }
        fragment()
            .children(groups.iter().map(|(name, decls)| self.collapsed_group(Section::System, name, decls)))
    }

    /// Renders the preset dropdown, with the selected preset's values and their sources.
    fn preset_picker(&self, algorithm: &AlgorithmDecl) -> El {
        let current_id = presets::current(&self.props.scenario, algorithm);
        let to_option = |id: &str, label: &str| option(id.to_owned(), label.to_owned(), id == current_id);
        let select = el("select")
            .class("select sm")
            .attr("id", "preset")
            .emit_on_change(&self.props.dispatch, SetupMsg::ApplyPreset)
            .child(to_option("", "netsplit"))
            .children(algorithm.presets.iter().map(|preset| to_option(&preset.id, &preset.label)))
            .child(
                (current_id == presets::CUSTOM_PRESET)
                    .then(|| to_option(presets::CUSTOM_PRESET, raw_message("rail-custom"))),
            );
        let row = el("div")
            .class("param")
            .child(el("label").attr("for", "preset").child(raw_message("rail-defaults")))
            .child(dropdown("pick wide", select));
        let value_row = |setting: &PresetValueDecl| {
            let decl = algorithm.params.iter().find(|decl| decl.id == setting.param);
            let name = decl.map_or(&setting.param, |decl| &decl.label);
            let value = decl.map_or_else(String::new, |decl| params::describe_value(decl, &setting.value));
            el("li")
                .child(el("span").child(name))
                .child(el("b").child(value))
                .child(el("small").child(source_citation(&setting.source)))
        };
        let details = algorithm.presets.iter().find(|preset| preset.id == current_id).map(|preset| {
            let summary = el("summary").child(raw_message("rail-sources")).child(icon("i-down", "i16"));
            let list = el("ul").children(preset.values.iter().map(value_row));
            fragment()
                .child(el("p").class("hint").child(&preset.summary))
                .child(el("details").class("sources").child(summary).child(list))
        });
        fragment().child(row).child(details)
    }

    /// Renders a collapsible group. Its heading counts the non-default values, so that they are not
    /// overlooked.
    ///
    /// The browser owns the open state: the view never sets `open`, and the key keeps the element across
    /// renders.
    fn collapsed_group(&self, section: Section, name: &str, decls: &[&ParamDecl]) -> El {
        let mut changed_count = 0u64;
        let mut controls = fragment();
        // The settings that an algorithm starts with are not changes that the user made.
        let system = &self.props.scenario.system;
        let initial = workbench_scenario(&system.pattern, &system.algorithm);
        for decl in decls {
            let value = params::get(&self.props.scenario, section, decl);
            let is_initial = params::get(&initial, section, decl) == value;
            if !is_initial && !decl.values_equal(&value, &decl.default) {
                changed_count += 1;
            }
            controls = controls.child(self.setting_control(section, decl));
        }
        let badge = (changed_count > 0)
            .then(|| el("span").class("tag").child(translate_count("rail-set", changed_count)));
        let summary = el("summary").child(name.to_owned()).child(badge).child(icon("i-down", "i16"));
        el("details").class("sec").key(name.to_owned()).child(summary).child(controls)
    }

    fn keyed_control(&self, decl: &ParamDecl, key: String, value: Value, on_change: Callback<Value>) -> El {
        param_control(ParamControl {
            decl,
            real_name: None,
            value,
            key,
            on_change,
            draft: self.draft,
            on_drag: self.on_drag,
        })
    }

    /// Renders the control for a declared parameter, followed by any advice about its value.
    fn setting_control(&self, section: Section, decl: &ParamDecl) -> El {
        let (dispatch, id) = (self.props.dispatch.clone(), decl.id.clone());
        let on_change = Callback::from(move |value| {
            dispatch.emit(SetupMsg::SetParam { section, id: id.clone(), value }.into())
        });
        let value = params::get(&self.props.scenario, section, decl);
        let real_name = name_in(&self.props.scenario, &decl.id).filter(|_| section == Section::System);
        let (key, draft, on_drag) = (format!("{}.{}", section as u8, decl.id), self.draft, self.on_drag);
        let control = param_control(ParamControl { decl, real_name, value, key, on_change, draft, on_drag });
        let advice = self.advice.iter().find(|advice| section != Section::Network && advice.param == decl.id);
        let advice = advice.map(|advice| {
            let line = el("p").class("advice").attr("role", "status");
            line.child(icon("i-warn", "i16")).child(&advice.sentence)
        });
        fragment().child(control).child(advice)
    }

    /// Renders the network's or the workload's settings. Those that are not in `main_ids` are collapsed.
    fn param_section(
        &self,
        section: Section,
        more_label: &str,
        decls: &[&ParamDecl],
        main_ids: &[&str],
    ) -> El {
        let (main, others): (Vec<&ParamDecl>, Vec<&ParamDecl>) =
            decls.iter().partition(|decl| main_ids.contains(&decl.id.as_str()));
        fragment()
            .child(
                el("div")
                    .class("sec")
                    .children(main.into_iter().map(|decl| self.setting_control(section, decl))),
            )
            .child((!others.is_empty()).then(|| self.collapsed_group(section, more_label, &others)))
    }
}

/// Renders a citation. Each URL becomes a link whose text is the words before it, or else its host name.
fn source_citation(text: &str) -> El {
    let Some((before, rest)) = text.split_once("https://") else {
        return el("span").child(text.to_owned());
    };
    let (url, after) = rest.split_once(' ').unwrap_or((rest, ""));
    let (url, link_text) = (trim_punctuation(url), trim_punctuation(before));
    let host = url.split_once('/').map_or(url, |(host, _)| host);
    let link = el("a")
        .class("link")
        .attr("href", format!("https://{url}"))
        .attr("target", "_blank")
        .attr("rel", "noopener")
        .child(if link_text.is_empty() { host } else { link_text }.to_owned());
    fragment()
        .child(link)
        .child((!after.is_empty()).then(|| fragment().child(" ").child(source_citation(after))))
}

fn trim_punctuation(text: &str) -> &str {
    text.trim_end_matches([' ', ',', '.', ':', ';', '(', ')'])
}
