//! Validates the fields that make a scenario a story: `board`, `moments` and `ending`.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::conversions::to_count;
use super::format::field_path;
use super::lesson::Attempts;
use super::shorthand::system_params;
use super::validator::Validator;
use crate::catalogue::{AlgorithmDecl, PatternDecl};
use crate::record::field_names;
use crate::story::{BOARD_IDS, REPLAY_SETTINGS, replay_document};
use crate::{Duration, LazyAlgorithm, Moment, limits};
use serde_json::{Map, Value, json};

const REPLAY_PATH: &str = "ending.replay";

impl Validator<'_> {
    pub(super) fn check_board(&mut self, path: &str, value: &Value) {
        self.check_one_of(path, value, "problem-a-board", BOARD_IDS);
    }

    /// Checks that each moment has either a time or a condition, and that the times are in order.
    // Not inlined: browsers compile a whole WebAssembly function on its first call, and many documents
    // have no moments.
    #[inline(never)]
    pub(super) fn check_moments(&mut self, value: &Value) {
        let mut previous_time = Duration::ZERO;
        let mut has_decisive = false;
        for (index, value) in self.check_list("moments", value, 0, limits::MOMENTS).iter().enumerate() {
            let path = format!("moments[{index}]");
            let Some(map) = self.check_object(&path, value, &field_names::<Moment>()) else {
                continue;
            };
            let lookup = |name: &str| Some((map.get(name)?, field_path(&path, name)));
            let has_both_or_neither = map.contains_key("at") == map.contains_key("when");
            if has_both_or_neither {
                self.report("conflict", &path, "problem-when", "either \"at\" or \"when\"");
            }
            if let Some((time, path)) = lookup("at") {
                let time = self.check_time(&path, time).unwrap_or(previous_time);
                if time < previous_time {
                    let accepted = format!("{previous_time} or later");
                    self.report("conflict", &path, "problem-order", &accepted);
                }
                previous_time = time;
            }
            if let Some((when, path)) = lookup("when") {
                self.check_breakpoint(&path, when);
            }
            if let Some((label, path)) = lookup("label") {
                self.check_string(&path, label, limits::LABEL_CHARS);
            }
            if let Some(text) = self.require(&path, map, "text", "a sentence") {
                self.check_string(&field_path(&path, "text"), text, limits::TEXT_CHARS);
            }
            if let Some((subjects, path)) = lookup("subjects") {
                for (index, name) in self.check_list(&path, subjects, 0, limits::SUBJECTS).iter().enumerate()
                {
                    self.check_name(&format!("{path}[{index}]"), name);
                }
            }
            if let Some((callout, callout_path)) = lookup("callout") {
                self.check_string(&callout_path, callout, limits::CALLOUT_CHARS);
                self.require(&path, map, "subjects", "a list that starts with the subject of the callout");
            }
            for (question, path) in ["question", "prediction"].into_iter().filter_map(lookup) {
                self.check_question(&path, question, Attempts::One);
            }
            if let Some((board, path)) = lookup("board") {
                self.check_board(&path, board);
            }
            if let Some((decisive, path)) = lookup("decisive")
                && self.check_bool(&path, decisive) == Some(true)
            {
                if has_decisive {
                    self.report("conflict", &path, "problem-decisive", "at most one decisive moment");
                }
                has_decisive = true;
            }
        }
    }

    /// Checks the `ending` field of `document`.
    #[inline(never)]
    pub(super) fn check_ending(&mut self, value: &Value, document: &Map<String, Value>) {
        let fields = ["headline", "cause", "fix", "setting", "replay"];
        let Some(map) = self.check_object("ending", value, &fields) else { return };
        self.require("ending", map, "headline", "a sentence that says what happened");
        self.require("ending", map, "cause", "a sentence that says why it happened");
        let max_lengths = [
            ("headline", limits::LINE_CHARS),
            ("cause", limits::TEXT_CHARS),
            ("fix", limits::TEXT_CHARS),
            ("setting", limits::NAME_CHARS),
        ];
        for (name, max) in max_lengths {
            if let Some(value) = map.get(name) {
                self.check_string(&field_path("ending", name), value, max);
            }
        }
        if let Some(replay) = map.get("replay") {
            self.check_replay(replay, document);
        }
    }

    /// Checks the replay as a document of its own.
    fn check_replay(&mut self, value: &Value, document: &Map<String, Value>) {
        let fields = [&REPLAY_SETTINGS[..], &["moments", "headline", "cause"]].concat();
        let Some(map) = self.check_object(REPLAY_PATH, value, &fields) else { return };
        if let Some(moments) = self.require(REPLAY_PATH, map, "moments", "a list of moments")
            && moments.as_array().is_some_and(Vec::is_empty)
        {
            self.check_list(&field_path(REPLAY_PATH, "moments"), moments, 1, limits::MOMENTS);
        }
        let Some(replay) = replay_document(document) else { return };
        self.check_derived(&mut replay.into(), &|path| {
            let field = ["system.", "ending."].iter().find_map(|prefix| path.strip_prefix(prefix));
            format!("{REPLAY_PATH}.{}", field.unwrap_or(path))
        });
    }

    /// Replaces product names in the replay's parameters. If the replay changes the algorithm, also spells out
    /// what follows from that, because [`crate::Scenario::with_fix`] has no catalog.
    pub(super) fn expand_replay(
        &mut self,
        document: &mut Map<String, Value>,
        pattern: &PatternDecl,
        main_algorithm: &LazyAlgorithm,
    ) {
        let replay = document.get("ending").and_then(|ending| ending.get("replay")?.as_object());
        let Some(mut replay) = replay.cloned() else { return };
        let algorithm = match replay.get("algorithm") {
            Some(id) => pattern.algorithms.iter().find(|algorithm| *id == *algorithm.id),
            None => Some(main_algorithm),
        };
        let Some(mut algorithm) = algorithm else { return };
        if let Some(Value::Object(params)) = replay.get_mut("params") {
            let (removed, mut set): (Map<_, _>, Map<_, _>) =
                std::mem::take(params).into_iter().partition(|(_, value)| value.is_null());
            let path = field_path(REPLAY_PATH, "params");
            let chosen = self.translate_directives(&path, &mut set, &system_params(document), algorithm);
            algorithm = chosen.unwrap_or(algorithm);
            let mut set = Value::Object(set);
            self.rename_settings(&path, &mut set, algorithm);
            params.extend(set.as_object().cloned().into_iter().flatten().chain(removed));
            replay.extend(chosen.map(|chosen| ("algorithm".to_owned(), chosen.id.as_str().into())));
        }
        if algorithm.id != main_algorithm.id {
            adapt_to_algorithm(&mut replay, document, main_algorithm, algorithm);
        }
        document["ending"]["replay"] = replay.into();
    }
}

/// Makes the replay keep the story's number of nodes, and drop the parameters and message latencies that the
/// `new` algorithm lacks.
fn adapt_to_algorithm(
    replay: &mut Map<String, Value>,
    document: &Map<String, Value>,
    old: &AlgorithmDecl,
    new: &AlgorithmDecl,
) {
    let system_field = |name: &str| document.get("system")?.get(name);
    let nodes = system_field("nodes").and_then(to_count).unwrap_or(old.nodes.default.into());
    replay.entry("nodes").or_insert(nodes.max(new.nodes.min.into()).min(new.nodes.max.into()).into());

    let overrides = system_field("overrides").and_then(Value::as_object).into_iter().flat_map(Map::values);
    let settings = overrides.chain(system_field("params")).filter_map(Value::as_object);
    for id in settings.flat_map(Map::keys).filter(|id| !new.params.iter().any(|param| param.id == **id)) {
        if let Value::Object(params) = replay.entry("params").or_insert(json!({})) {
            params.entry(id).or_insert(Value::Null);
        }
    }

    if let Some(Value::Object(latencies)) =
        document.get("network").and_then(|network| network.get("messages"))
        && let Value::Object(network) = replay.entry("network").or_insert(json!({}))
    {
        let mut latencies = latencies.clone();
        latencies.retain(|label, _| new.messages.contains(label));
        network.entry("messages").or_insert(latencies.into());
    }
}
