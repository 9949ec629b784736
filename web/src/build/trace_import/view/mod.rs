//! Renders the screen's frame, the steps before there is a report, and the report's summary.

mod latency;
mod map;
mod questions;

use netsplit_lab::batch::trace_import::{Figure, MAX_BYTES, Note, Report};
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::design::Design;
use yew::Callback;

use super::entry::{IMPORT_ICON, ImportMsg};
use super::model::TraceImport;
use crate::session::intent::Intent;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{icon, path_icon};

/// The state that the sections read.
struct View<'a> {
    import: &'a TraceImport,
    report: &'a Report,
    design: &'a Design,
    dispatch: &'a Callback<Intent>,
}

impl View<'_> {
    fn part_label(&self, name: &str) -> String {
        self.design.part(name).map_or(name, |part| part.label()).to_owned()
    }
}

/// Renders everything below the top bar. `import` is `None` until files have been chosen.
pub fn page(import: Option<&TraceImport>, dispatch: &Callback<Intent>) -> El {
    let view = import.filter(|import| import.error.is_none()).and_then(|import| {
        let report = import.report.as_deref()?;
        Some(View { import, report, design: import.design.as_ref()?, dispatch })
    });
    let actions = view.as_ref().map(|view| {
        fragment()
            .child(message("p", "import-page-private"))
            .child(notes_button(view.report))
            .child(choose_button("btn line", "import-page-another"))
    });
    let header = el("header")
        .child(message("h1", "build-import"))
        .child(el("span").child(import.map(source).unwrap_or_default()))
        .child(actions);
    let report = view.as_ref().map(|view| {
        let findings = scroller("import-findings", "import-page-findings")
            .child(el("dl").children(view.report.summary.iter().map(figure)))
            .child(map::map(view))
            .child(latency::table(view))
            .child(notes("import-page-assumptions", &view.report.assumptions))
            .child(notes("import-page-skipped", &view.report.skipped))
            .child(notes("import-page-caveats", &view.report.caveats))
            .child(notes("import-page-repaired", &view.report.repaired));
        fragment().child(findings).child(latency::verdict(view)).child(questions::panel(view))
    });
    let start = view.is_none().then(|| start(import, dispatch));
    el("main").class("import").attr("tabindex", "-1").child(header).child(start).child(report)
}

fn message(tag: &'static str, id: &'static str) -> El {
    el(tag).child(raw_message(id))
}

/// Starts an area that the keyboard can scroll.
fn scroller(class: &'static str, label_id: &'static str) -> El {
    el("div")
        .class(class)
        .attr("tabindex", "0")
        .attr("role", "group")
        .attr("aria-label", raw_message(label_id))
}

/// Builds a button whose clicks `web/openfile.js` handles.
fn choose_button(class: &'static str, label_id: &'static str) -> El {
    el("button")
        .class(class)
        .attr("data-open-file", "traces")
        .child(path_icon(IMPORT_ICON))
        .child(raw_message(label_id))
}

fn cancel_button(dispatch: &Callback<Intent>) -> El {
    message("button", "import-page-cancel").class("btn line").emit_on_click(dispatch, ImportMsg::Cancel)
}

/// Names the files and their formats.
fn source(import: &TraceImport) -> String {
    let files = match (&import.files[..], import.current_file()) {
        ([file], _) | (_, Some(file)) => file.name.clone(),
        (files, _) => translate_count("import-page-files", files.len() as u64),
    };
    let Some(report) = &import.report else { return files };
    translate("import-page-source", &[("files", files), ("format", report.formats.join("/"))])
}

/// Renders the invitation to choose files, the progress of reading them, or the reason why that failed.
fn start(import: Option<&TraceImport>, dispatch: &Callback<Intent>) -> El {
    let error = import.and_then(|import| import.error.as_ref());
    let progress = import.filter(|_| error.is_none()).map(TraceImport::progress);
    let (heading_id, text) = match (error, progress) {
        (Some(error), _) => ("import-page-failed", error.clone()),
        (_, Some((done, all))) if done < all => ("import-page-reading", String::new()),
        (_, Some(_)) => ("import-page-analyzing", String::new()),
        _ => ("import-page-drop", translate("import-page-intro", &[])),
    };
    let bar = progress.map(|(done, all)| {
        el("progress")
            .attr("aria-label", raw_message(heading_id))
            .attr("max", all)
            .optional_attr("value", (done < all).then_some(done))
    });
    let choose_id = if error.is_some() { "import-page-another" } else { "import-page-choose" };
    let choose = progress.is_none().then(|| choose_button("btn solid", choose_id));
    let heading = el("h2").child(error.map(|_| icon("i-warn", "c-warn"))).child(raw_message(heading_id));
    el("section")
        .class("import-start")
        .child(el("div").attr("role", "alert").child(heading).child(el("p").child(text)))
        .child(bar)
        .child(el("footer").child(choose).child(cancel_button(dispatch)))
        .child(el("small").child(translate_count("import-page-formats", MAX_BYTES >> 20)))
}

fn figure(figure: &Figure) -> El {
    let term = el("dt")
        .child((figure.id == "skipped").then(|| icon("i-warn", "c-warn")))
        .child(el("b").child(format::count(figure.count)))
        .child(format!(" {}", figure.label));
    el("div").child(term).child(el("dd").child(&figure.detail))
}

/// Leads to the notes, which are usually out of sight below the table.
fn notes_button(report: &Report) -> Option<El> {
    let count = report.skipped.len() + report.caveats.len() + report.repaired.len();
    let button = el("button")
        .class("btn")
        .on_click(Callback::from(|_| browser::scroll_all_into_view(".import-notes")));
    (count > 0).then(|| {
        button.child(icon("i-warn", "c-warn")).child(translate_count("import-page-notes", count as u64))
    })
}

fn notes(heading_id: &'static str, notes: &[Note]) -> Option<El> {
    let list = el("ul").children(notes.iter().map(|note| el("li").child(&note.text)));
    (!notes.is_empty())
        .then(|| el("section").class("import-notes").child(message("h2", heading_id)).child(list))
}
