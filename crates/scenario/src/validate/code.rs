//! Validates `system.code`, and fills in the defaults of a scenario that has it.

use serde_json::{Map, Value};

use super::conversions::to_count;
use super::format::field_path;
use super::validator::Validator;
use crate::catalogue::AlgorithmDecl;
use crate::{code, limits};

const PATH: &str = "system.code";
const UNSUPPORTED: &str = "problem-not-with-code";

impl Validator<'_> {
    /// Rules out the fields that do not work with a user's program: `system.overrides`, `monitoring` and `operations`.
    pub(super) fn restrict_to_code(&mut self, system: &Map<String, Value>) {
        if system.contains_key("overrides") {
            self.report_unsupported_by_code("system.overrides");
        }
        self.scope.refuses_monitoring = true;
        self.scope.no_operations_message = Some(UNSUPPORTED);
    }

    pub(super) fn check_code(&mut self, value: &Value) {
        match value {
            Value::String(source) => self.check_code_size(source.len()),
            Value::Object(_) => self.check_files(value),
            _ => self.report_wrong_type(PATH, value, "JavaScript as a string, or \"main\" and \"files\""),
        }
    }

    fn check_files(&mut self, value: &Value) {
        let Some(map) = self.check_object(PATH, value, &["main", "files"]) else { return };
        let files_path = field_path(PATH, "files");
        let main = self.require(PATH, map, "main", "the name of the file that runs first");
        let files = self.require(PATH, map, "files", "an object with the text of each file");
        let Some(files) = files.and_then(|files| self.check_map(&files_path, files)) else { return };
        if files.len() > limits::CODE_FILES {
            let accepted = format!("at most {} files", limits::CODE_FILES);
            return self.report_out_of_range(&files_path, &files.len().to_string(), &accepted);
        }
        let mut bytes = 0;
        for (name, source) in files {
            if !is_relative_path(name) {
                let accepted = "a relative path such as \"lib/node.js\", without \"..\"";
                return self.report_wrong_type(&files_path, &name.as_str().into(), accepted);
            }
            bytes +=
                self.check_string(&field_path(&files_path, name), source, usize::MAX).map_or(0, str::len);
        }
        self.check_code_size(bytes);
        if let Some(main) = main.filter(|main| !main.as_str().is_some_and(|main| files.contains_key(main))) {
            self.report_wrong_type(&field_path(PATH, "main"), main, "one of the names in \"files\"");
        }
    }

    fn check_code_size(&mut self, bytes: usize) {
        if bytes > limits::CODE_BYTES {
            self.report("too_large", PATH, "problem-long", &format!("at most {} bytes", limits::CODE_BYTES));
        }
    }

    /// Reports a field that does not work with a user's program.
    pub(super) fn report_unsupported_by_code(&mut self, path: &str) {
        self.report("conflict", path, UNSUPPORTED, "");
    }
}

fn is_relative_path(path: &str) -> bool {
    let is_forbidden =
        |c: char| c.is_control() || matches!(c, '\\' | '\u{fdd0}'..='\u{fdef}' | '\u{fffe}' | '\u{ffff}');
    path.len() <= limits::CODE_PATH_BYTES
        && !path.contains(is_forbidden)
        && path.split('/').all(|segment| !["", ".", ".."].contains(&segment))
}

/// Applies Maelstrom's defaults: one client for each node, and a low rate.
pub(super) fn add_defaults(document: &mut Map<String, Value>, algorithm: &AlgorithmDecl) {
    let nodes = document.get("system").and_then(|system| to_count(&system["nodes"]));
    let nodes = nodes.unwrap_or(algorithm.nodes.default.into()).min(algorithm.nodes.max.into());
    if let Some(workload) = document.entry("workload").or_insert(Map::new().into()).as_object_mut() {
        workload.entry("clients").or_insert(nodes.into());
        workload.entry("rate").or_insert(code::DEFAULT_RATE.into());
    }
}
