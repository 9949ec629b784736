//! The rows of the Your work page for answers and progress.

use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::scenario::json;
use netsplit_practice::{KINDS, ProblemSet};

use crate::learn::practice::progress;
use crate::session::work::kinds::WorkKind;
use crate::session::work::storage;
use crate::ui::widgets::dom::{El, el};

fn row(address: String, title: String, summary: String) -> El {
    let link = el("a").class("work-link").attr("href", address);
    el("li").child(link.child(el("b").child(title)).child(el("span").child(summary)))
}

/// Lists the kinds of problem that the student has tried.
pub(super) fn practice_rows() -> El {
    let results = progress::load();
    el("ul").children(KINDS.iter().filter_map(|kind| {
        Some(row(progress::link(kind), kind.name(), progress::describe(Some(results.get(kind)?.streak()))))
    }))
}

/// Renders the row of the set with this storage key.
pub(super) fn set_row(key: &str) -> Option<El> {
    let (set, code) = (json::parse(&storage::get(key)?).ok()?, WorkKind::split(key)?.1);
    let attempts = set["problems"].as_array()?.iter().map(|entry| &entry["attempt"]);
    let answered = attempts.filter(|it| it["checked"] == true || it["step"].as_u64() > Some(0)).count();
    let title = translate("practice-set-title", &[("code", code.to_owned())]);
    Some(row(ProblemSet::link(code), title, translate_count("work-set-answered", answered as u64)))
}
