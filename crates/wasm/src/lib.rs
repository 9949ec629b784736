//! The JavaScript API, for building a custom frontend: a thin wrapper around [`netsplit_lab::Experiment`].
//!
//! Arguments and results are plain JavaScript objects, and times are numbers of nanoseconds. The *cursor* is
//! the current playback position, and the *frontier* is the furthest time simulated so far.
//!
//! The doc comments and parameter names of exported items become part of the TypeScript declarations.

#![allow(
    missing_docs,
    reason = "types.d.ts documents the types, and the structs that wasm_bindgen generates cannot have docs"
)]

#[cfg(target_arch = "wasm32")]
mod interpreter;
pub mod search;

use netsplit_lab::catalog::redaction::shared_document;
use netsplit_lab::catalog::{declarations, import};
use netsplit_lab::i18n::bundle;
use netsplit_lab::present::design::extend_report;
use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::{causality, design, export, node_diff, spacetime};
use netsplit_lab::run::experiment::bookmark::saved_cursor;
use netsplit_lab::scenario::{self, Action, Decoded, Fault, Problems, Scenario};
use netsplit_lab::{Experiment, gallery, run};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

/// Talc's authors measure it as faster than the standard library's allocator.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// Opaque JavaScript values, each tagged with its TypeScript type from `types.d.ts`.
mod types {
    #![allow(missing_docs, reason = "types.d.ts documents these types")]

    use wasm_bindgen::prelude::*;

    #[wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(typescript_type = "Scenario")]
        pub type JsScenario;
        #[wasm_bindgen(typescript_type = "Scenario | ScenarioShorthand | Design | string")]
        pub type JsScenarioInput;
        #[wasm_bindgen(typescript_type = "Fault")]
        pub type JsFault;
        #[wasm_bindgen(typescript_type = "Action")]
        pub type JsAction;
        #[wasm_bindgen(typescript_type = "Frame")]
        pub type JsFrame;
        #[wasm_bindgen(typescript_type = "NodeFrame")]
        pub type JsNode;
        #[wasm_bindgen(typescript_type = "Report")]
        pub type JsReport;
        #[wasm_bindgen(typescript_type = "Waterfall | null")]
        pub type JsWaterfall;
        #[wasm_bindgen(typescript_type = "Advance")]
        pub type JsAdvance;
        #[wasm_bindgen(typescript_type = "LogEntry[]")]
        pub type JsLog;
        #[wasm_bindgen(typescript_type = "Chart[]")]
        pub type JsCharts;
        #[wasm_bindgen(typescript_type = "FaultBlock[]")]
        pub type JsFaults;
        #[wasm_bindgen(typescript_type = "Band[]")]
        pub type JsBands;
        #[wasm_bindgen(typescript_type = "SpaceTime")]
        pub type JsSpaceTime;
        #[wasm_bindgen(typescript_type = "Past | null")]
        pub type JsPast;
        #[wasm_bindgen(typescript_type = "Changed | null")]
        pub type JsChanged;
        #[wasm_bindgen(typescript_type = "Legend[]")]
        pub type JsLegend;
        #[wasm_bindgen(typescript_type = "GalleryEntry[]")]
        pub type JsGallery;
        #[wasm_bindgen(typescript_type = "Catalogue")]
        pub type JsCatalogue;
        #[wasm_bindgen(typescript_type = "Guarantee[]")]
        pub type JsGuarantees;
        #[wasm_bindgen(typescript_type = "FindOptions")]
        pub type JsFindOptions;
        #[wasm_bindgen(typescript_type = "FindResult")]
        pub type JsFindResult;
        #[wasm_bindgen(typescript_type = "SearchProgress")]
        pub type JsSearchProgress;
        #[wasm_bindgen(typescript_type = "ShrinkOptions")]
        pub type JsShrinkOptions;
        #[wasm_bindgen(typescript_type = "ShrinkResult")]
        pub type JsShrinkResult;
        #[wasm_bindgen(typescript_type = "ExplainOptions")]
        pub type JsExplainOptions;
        #[wasm_bindgen(typescript_type = "Explanation")]
        pub type JsExplanation;
        #[wasm_bindgen(typescript_type = "ShrinkProgress")]
        pub type JsShrinkProgress;
    }
}

use types::*;

#[wasm_bindgen(start, private)]
fn start() {
    bundle::install(bundle::ENGLISH);
}

fn to_js<T: JsCast>(value: &impl Serialize) -> Result<T, JsError> {
    let value = value.serialize(&Serializer::json_compatible())?;
    Ok(value.unchecked_into())
}

/// Creates an `Error` whose message lists every problem with its path.
fn to_js_error(problems: &Problems) -> JsError {
    JsError::new(&problems.to_string())
}

/// Converts a time or a count from JavaScript. The cast saturates, so negative numbers and NaN become 0.
fn to_u64(number: f64) -> u64 {
    number as u64
}

/// Validates a scenario that is given as an object, or as the text of any file that `netsplit run` accepts.
fn read_scenario(input: &JsScenarioInput) -> Result<Scenario, JsError> {
    let document: serde_json::Value = serde_wasm_bindgen::from_value(input.into())?;
    let scenario = match document {
        serde_json::Value::String(text) => {
            // Node.js's `readFileSync(path, 'utf8')` keeps a byte order mark.
            let text = text.strip_prefix('\u{feff}').unwrap_or(&text);
            run::import::with_defaults(text, &import::to_json(text, "")?)
        }
        document if document.get(scenario::figure::FIELD).is_some() => {
            run::figure_defaults::read("", &document)
        }
        document => scenario::validate(document, declarations::catalog()),
    };
    scenario.map_err(|problems| to_js_error(&problems))
}

/// A simulation that can be played, rewound and modified.
#[wasm_bindgen]
pub struct Lab {
    experiment: Experiment,
}

#[wasm_bindgen]
impl Lab {
    /// Opens a scenario, given as an object or as JSON text. If it is invalid, throws an `Error` that lists
    /// every problem with its path.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &JsScenarioInput) -> Result<Lab, JsError> {
        Self::open(&read_scenario(scenario)?)
    }

    /// Opens a shared link, given as a full URL or as its fragment, and moves the cursor to the saved
    /// position.
    #[wasm_bindgen(js_name = fromLink)]
    pub fn from_link(link: &str) -> Result<Lab, JsError> {
        match scenario::decode(link, declarations::catalog()) {
            Decoded::Scenario(scenario) => {
                let mut lab = Self::open(&scenario)?;
                if saved_cursor(&lab.experiment).is_some() {
                    lab.experiment.seek_to_opening();
                }
                Ok(lab)
            }
            Decoded::Nothing => Err(JsError::new(
                "this link does not contain a scenario; pass the whole link, including the part after \"#\"",
            )),
            Decoded::Broken(error) => Err(JsError::new(&error.to_string())),
        }
    }

    /// Opens the gallery scenario with the given id.
    #[wasm_bindgen(js_name = fromGallery)]
    pub fn from_gallery(id: &str) -> Result<Lab, JsError> {
        let entry = gallery::find(id).ok_or_else(|| {
            JsError::new(&format!("no such scenario: {id:?}; call gallery() for the available ids"))
        })?;
        let scenario =
            scenario::read(entry.json, declarations::catalog()).map_err(|problems| to_js_error(&problems))?;
        Self::open(&scenario)
    }

    fn open(scenario: &Scenario) -> Result<Lab, JsError> {
        Ok(Self { experiment: Experiment::open(scenario).map_err(|problems| to_js_error(&problems))? })
    }

    /// Returns an independent copy with the same history and cursor.
    pub fn fork(&self) -> Lab {
        Self { experiment: self.experiment.fork() }
    }

    /// Advances to the time `until` (ns), but stops early after roughly `budget` events.
    pub fn advance(&mut self, until: f64, budget: f64) -> Result<JsAdvance, JsError> {
        let advance = self.experiment.advance(to_u64(until), to_u64(budget));
        to_js(&serde_json::json!({ "reached": advance.reached_ns, "done": advance.done }))
    }

    /// Advances until `event` events have been processed in total, or until the run ends.
    #[wasm_bindgen(js_name = runToEvent)]
    pub fn run_to_event(&mut self, event: f64) {
        self.experiment.run_to_event(to_u64(event));
    }

    /// A one-line description of the last processed event, useful for comparing two runs.
    #[wasm_bindgen(getter, js_name = lastEvent)]
    pub fn last_event(&self) -> Option<String> {
        self.experiment.last_event()
    }

    /// Processes one event. Returns false at the end of the run.
    pub fn step(&mut self) -> bool {
        self.experiment.step()
    }

    /// Undoes one event. Returns false at the start of the run.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self) -> bool {
        self.experiment.step_back()
    }

    /// Moves the cursor to the time `at` (ns).
    pub fn seek(&mut self, at: f64) {
        self.experiment.seek(to_u64(at));
    }

    /// Injects a fault 1 ns after the cursor, ignoring its `at` field. Returns the fault's index.
    pub fn inject(&mut self, fault: &JsFault) -> Result<u32, JsError> {
        let fault: Fault = parse_timeline_entry(fault.into())?;
        let index = self.experiment.inject(fault).map_err(|problems| to_js_error(&problems))?;
        Ok(index as u32)
    }

    /// Removes a fault from the timeline, as if it had never happened.
    #[wasm_bindgen(js_name = removeFault)]
    pub fn remove_fault(&mut self, index: u32) {
        self.experiment.edit().remove_fault(index as usize);
    }

    /// Heals a fault 1 ns after the cursor.
    #[wasm_bindgen(js_name = endFault)]
    pub fn end_fault(&mut self, index: u32) {
        self.experiment.edit().end_fault(index as usize);
    }

    /// Performs an action 1 ns after the cursor. Returns the action's index.
    pub fn act(&mut self, action: &JsAction) -> Result<u32, JsError> {
        let action: Action = parse_timeline_entry(action.into())?;
        let index =
            self.experiment.edit().inject_action(action).map_err(|problems| to_js_error(&problems))?;
        Ok(index as u32)
    }

    /// Returns the state to render at the cursor.
    pub fn frame(&self) -> Result<JsFrame, JsError> {
        to_js(&self.experiment.frame())
    }

    /// Returns the detailed state of one node at the cursor.
    pub fn inspect(&self, node: u32) -> Result<JsNode, JsError> {
        to_js(&inspect_node(&self.experiment, node))
    }

    /// Returns the message kinds, indexed by the `kind` of a frame's messages.
    pub fn legend(&self) -> Result<JsLegend, JsError> {
        to_js(&self.experiment.instance().legend())
    }

    /// Returns up to `limit` event log entries, from event number `from_event` up to the cursor.
    pub fn log(&self, from_event: f64, limit: u32) -> Result<JsLog, JsError> {
        to_js(&self.experiment.event_log().entries(to_u64(from_event), limit as usize))
    }

    /// Returns the chart data up to the frontier.
    pub fn charts(&self) -> Result<JsCharts, JsError> {
        to_js(&self.experiment.time_series().charts())
    }

    /// Returns the faults on the timeline.
    pub fn faults(&self) -> Result<JsFaults, JsError> {
        to_js(&self.experiment.faults())
    }

    /// Returns the bands (intervals of a state, such as being the leader) to draw on the timeline's lanes.
    pub fn bands(&self) -> Result<JsBands, JsError> {
        to_js(&self.experiment.time_series().bands())
    }

    /// Returns the space-time diagram between the times `from` and `to` (ns), limited to `most` events.
    #[wasm_bindgen(js_name = spaceTime)]
    pub fn space_time(&self, from: f64, to: f64, most: u32) -> Result<JsSpaceTime, JsError> {
        to_js(&spacetime::space_time(&self.experiment, to_u64(from), to_u64(to), most as usize))
    }

    /// Returns the causal past of `event` and its chain of causes, considering only events from `from_event`
    /// on.
    pub fn past(&self, event: f64, from_event: f64) -> Result<JsPast, JsError> {
        to_js(&causality::causal_past(&self.experiment, to_u64(event), to_u64(from_event)))
    }

    /// Returns the state changes made by the node's most recent event at or before the cursor.
    pub fn changed(&mut self, node: u32) -> Result<JsChanged, JsError> {
        to_js(&node_diff::last_node_diff(&mut self.experiment, node))
    }

    /// Exports the run as "jsonl" (the trace), "shiviz" (the start of the trace), "csv" or "prometheus"
    /// (metrics), "otlp" (a design's requests) or "svg" (the current frame).
    #[wasm_bindgen(js_name = exportAs)]
    pub fn export_as(&self, format: &str) -> Result<String, JsError> {
        let experiment = &self.experiment;
        let mut text = String::new();
        match format {
            "jsonl" => export::trace::json_lines(experiment, 1, u64::MAX, &mut |line| text.push_str(line)),
            "shiviz" => {
                export::trace::shiviz(experiment, 1, export::trace::SHIVIZ_EVENTS, &mut |line| {
                    text.push_str(line)
                });
            }
            "otlp" if !netsplit_lab::capabilities_of(experiment.document()).traces_requests => {
                return Err(JsError::new("only a design has request traces"));
            }
            "otlp" => export::otlp::write(experiment, 0, u32::MAX, &mut |piece| text.push_str(piece)),
            "csv" => text = export::metrics::csv(experiment),
            "prometheus" => text = export::metrics::prometheus(experiment),
            "svg" => {
                text = netsplit_lab::teach::story::Still::new(experiment, None)
                    .svg(export::poster::DEFAULT_SIZE, &experiment.document().title)
            }
            _ => {
                let message = format!(
                    "unknown format {format:?}; expected jsonl, shiviz, otlp, csv, prometheus or svg"
                );
                return Err(JsError::new(&message));
            }
        }
        Ok(text)
    }

    /// Returns the report on the run up to the cursor.
    pub fn report(&self) -> Result<JsReport, JsError> {
        to_js(&extend_report(&self.experiment, self.experiment.report()))
    }

    /// Returns the trace of a design's request up to the cursor, or null if it has not started. Requests are
    /// numbered from 1.
    pub fn trace(&self, request: u32) -> Result<JsWaterfall, JsError> {
        to_js(&design::waterfall(&self.experiment, request))
    }

    /// Returns the scenario, including injected faults and actions and the cursor position.
    pub fn scenario(&self) -> Result<JsScenario, JsError> {
        to_js(&shared_document(&self.experiment.scenario()))
    }

    /// Returns the URL fragment (`#s=1.…`) that reopens the run at the cursor.
    pub fn link(&self) -> String {
        netsplit_lab::link(self.experiment.scenario())
    }

    /// The time at the cursor (ns).
    #[wasm_bindgen(getter)]
    pub fn now(&self) -> f64 {
        self.experiment.now() as f64
    }

    /// The furthest time simulated so far (ns).
    #[wasm_bindgen(getter)]
    pub fn frontier(&self) -> f64 {
        self.experiment.frontier() as f64
    }

    /// The length of the run (ns).
    #[wasm_bindgen(getter)]
    pub fn duration(&self) -> f64 {
        self.experiment.duration() as f64
    }

    /// The number of events processed up to the cursor.
    #[wasm_bindgen(getter)]
    pub fn events(&self) -> f64 {
        self.experiment.events() as f64
    }

    /// The trace hash at the cursor: 32 hexadecimal digits.
    #[wasm_bindgen(getter, js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        self.experiment.trace_hash()
    }

    /// Whether the cursor is at the end of the run.
    #[wasm_bindgen(getter)]
    pub fn finished(&self) -> bool {
        self.experiment.finished()
    }
}

/// Parses a fault or an action. `at` may be omitted, because the cursor determines the time.
fn parse_timeline_entry<T: serde::de::DeserializeOwned>(value: JsValue) -> Result<T, JsError> {
    let mut entry: serde_json::Value = serde_wasm_bindgen::from_value(value)?;
    if let Some(fields) = entry.as_object_mut() {
        fields.entry("at").or_insert_with(|| "0s".into());
    }
    serde_json::from_value(entry).map_err(|error| JsError::new(&error.to_string()))
}

/// Returns the built-in scenarios.
#[wasm_bindgen(js_name = gallery)]
pub fn gallery_entries() -> Result<JsGallery, JsError> {
    to_js(&gallery::gallery())
}

/// Returns all patterns, algorithms, parameters and fault kinds, with their bounds, defaults and help texts.
#[wasm_bindgen]
pub fn catalogue() -> Result<JsCatalogue, JsError> {
    to_js(declarations::catalog())
}
