//! Checks a manifest for the sheet, and summarizes the run's own manifest in a notice.

use netsplit_lab::catalog::manifest::{CapacityWarning, Manifest, Note};
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::System;

use super::manifest_of_run;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::kubernetes::model::{ManifestMsg, Notice, Report};
use crate::workbench::kubernetes::view::Page;

/// Checks `text` as the start of a cluster with the settings of `system`, or else as a change to a running one.
pub(super) fn check(text: &str, system: &System) -> Result<Report, Vec<Note>> {
    let (manifest, is_initial) = match Manifest::parse_initial(text) {
        Ok(manifest) => (manifest, true),
        Err(initial_errors) => match Manifest::parse_all(text) {
            Ok(manifest) => (manifest, false),
            // Neither reading works, so report the one that found more errors.
            Err(errors) if errors.len() > initial_errors.len() => return Err(errors),
            Err(_) => return Err(initial_errors),
        },
    };
    // A design's clusters have settings of their own.
    let is_cluster = system.algorithm == "kubernetes";
    let mut system = system.clone();
    let is_running = system.manifest.as_deref() == Some(text);
    if is_cluster && !is_running {
        system.service = None;
        manifest.add_workers(&mut system);
    }
    let shortages = if is_cluster { manifest.capacity_warnings(&system) } else { Vec::new() };
    let unserved = if is_cluster && is_running { manifest.entry_warning(&system) } else { None };
    Ok(Report {
        cluster_warnings: unserved
            .into_iter()
            .chain(shortages.into_iter().map(|CapacityWarning { sentence: text, .. }| text))
            .collect(),
        // Without a workload of its own, a manifest refers to those that are running.
        warnings: if is_initial { manifest.warnings() } else { manifest.own_warnings() },
        entry: manifest.entry_explanation().filter(|_| system.service.is_none()),
        ignored: manifest.ignored_summary(),
        manifest,
    })
}

fn summarize(manifest_text: &str, system: &System) -> Notice {
    let mut notice = Notice {
        system: system.clone(),
        manifest_text: manifest_text.to_owned(),
        text: None,
        is_warning: false,
    };
    let Ok(report) = check(manifest_text, system) else { return notice };
    let mut findings = report.cluster_warnings;
    findings.extend(report.warnings.iter().map(|note| note.text.clone()));
    // A misspelled field has a warning, and is also listed as not simulated.
    let has_warning = |note: &Note| {
        let field = note.text.split(' ').next().unwrap_or_default();
        report.warnings.iter().any(|warning| warning.line == note.line && warning.text.contains(field))
    };
    notice.is_warning = !findings.is_empty();
    findings.extend(report.entry.filter(|_| system.manifest.is_some()));
    for (heading_id, notes) in ["manifest-consequential", "manifest-ignored"].into_iter().zip(report.ignored)
    {
        let notes = notes.iter().filter(|note| !has_warning(note));
        findings.extend(notes.map(|note| format!("{}: {}", raw_message(heading_id), note.text)));
    }
    notice.text = findings.first().map(|first| match findings.len() - 1 {
        0 => first.clone(),
        more => translate("manifest-and-more", &[("name", first.clone()), ("count", more.to_string())]),
    });
    notice
}

/// Renders the notice, if the run has a manifest with warnings or with fields that are not simulated.
pub fn notice(page: &Page<'_>) -> Option<El> {
    let (manifest_text, system) = (manifest_of_run(page.run)?, &page.run.scenario.system);
    let mut cached = page.state.notice.borrow_mut();
    cached.take_if(|notice| notice.manifest_text != manifest_text || notice.system != *system);
    let notice = cached.get_or_insert_with(|| summarize(manifest_text, system));
    let text = notice.text.as_ref()?;
    let review = el("button")
        .class("btn line sm")
        .attr("aria-haspopup", "dialog")
        .emit_on_click(page.dispatch, ManifestMsg::Review)
        .child(raw_message("manifest-review"));
    let dismiss = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("button-close"))
        .emit_on_click(page.dispatch, ManifestMsg::DismissNotice)
        .child(icon("i-x", "i16"));
    let symbol = notice.is_warning.then(|| el("span").class("c-warn").child(icon("i-warn", "i16")));
    let line = el("p").attr("role", "status").attr("title", text).child(text);
    Some(el("div").class("manifest-notice").child(symbol).child(line).child(review).child(dismiss))
}
