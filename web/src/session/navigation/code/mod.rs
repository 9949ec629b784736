//! Recognizes the links and files that open an exercise or the user's code.

pub(crate) mod task;

use netsplit_lab::run::code::Workload;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::url_params::{UrlTarget, parameter, target};
use netsplit_on_demand::{on_demand, part};

use super::address::requested_key;
use super::request::OpenRequest;
use crate::session::context::Context;
use crate::session::intent::files::ChosenFile;
use crate::session::intent::route::has_fragment;
use crate::session::loading::{exercises, parts, systems};
use crate::session::work::item::Kind;
use crate::ui::browser;

/// The URL fragment that opens the exercise that the user last worked on.
pub const CODE_FRAGMENT: &str = "#code";

/// Returns the parts that a run of the user's code or a recording needs. They are the same for all workloads.
pub fn workload_parts() -> Vec<&'static str> {
    systems::for_algorithm("code", Workload::Echo.algorithm_id())
}

/// Returns everything that must be loaded before an exercise can open.
pub fn exercise_parts() -> Vec<&'static str> {
    [workload_parts(), vec![part::EXERCISES]].concat()
}

fn open_when_loaded(open: impl FnOnce(&str) -> OpenRequest, text: &str) -> OpenRequest {
    let is_loaded = exercises::text().is_some() && exercise_parts().into_iter().all(parts::is_loaded);
    if is_loaded { on_demand!(part::CODE, open(text)) } else { OpenRequest::Awaits(exercise_parts()) }
}

/// Returns whether a URL asks for an exercise, free play or saved code.
pub fn is_exercise_url(url: &str) -> bool {
    let names_task = || ["exercise", "workload"].iter().any(|name| parameter(url, name).is_some());
    let is_saved_code =
        requested_key(url).is_some_and(|key| matches!(Kind::split(&key), Some((Kind::Code, _))));
    is_saved_code || has_fragment(url, CODE_FRAGMENT) || (target(url) == UrlTarget::Nothing && names_task())
}

/// Returns whether the address is such a URL, and the open run still has code.
pub(super) fn is_open_at_exercise_url(cx: &Context) -> bool {
    cx.run.scenario.system.runs_code() && is_exercise_url(&browser::url_suffix())
}

/// Returns the request for such a URL, or `None` for any other.
pub fn request_from_url(url: &str) -> Option<OpenRequest> {
    is_exercise_url(url).then(|| open_when_loaded(task::request_from_url, url))
}

/// Returns the request for a lecturer's exercise file, or `None` for any other document.
pub fn request_from_json(text: &str) -> Option<OpenRequest> {
    is_exercise(text).then(|| open_when_loaded(task::request_from_file, text))
}

fn is_exercise(text: &str) -> bool {
    text.contains("\"exercise\"") && json::parse(text).is_ok_and(|file| file.get("exercise").is_some())
}

/// Returns whether a file is JavaScript, judging by its name.
pub fn is_script(file: &ChosenFile) -> bool {
    [".js", ".cjs", ".mjs"].iter().any(|suffix| file.name.to_ascii_lowercase().ends_with(suffix))
}

/// Returns whether a file is a program or an exercise.
pub fn opens_file(file: &ChosenFile) -> bool {
    file.text.as_ref().is_ok_and(|text| is_script(file) || is_exercise(text))
}
