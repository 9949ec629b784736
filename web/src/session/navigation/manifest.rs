//! The Kubernetes manifest of a run, as an item of saved work.

use netsplit_lab::catalog::manifest::Manifest;
use serde_json::Value;

use crate::session::run::model::Run;

/// The item's field for the text in the sheet, which may not have been applied.
pub(crate) const INPUT_FIELD: &str = "manifest_input";

/// Returns the manifest that the run started from, or else the last one that it applied.
pub(crate) fn manifest_of_run(run: &Run) -> Option<&str> {
    let scenario = run.session.as_ref()?.experiment().document();
    let applied = || scenario.actions.iter().rev().find_map(|action| action.params.get("manifest")?.as_str());
    scenario.system.manifest.as_deref().or_else(applied)
}

/// Names an item after the first object in its manifest, and lists the objects as its summary.
pub(crate) fn describe(run: &Run, fields: &mut Value) {
    let text = manifest_of_run(run).or(fields[INPUT_FIELD].as_str()).unwrap_or_default();
    let Ok(manifest) = Manifest::parse_initial(text).or_else(|_| Manifest::parse_all(text)) else { return };
    let Some(first) = manifest.objects.first() else { return };
    fields["default_title"] = first.name().into();
    let labels: Vec<_> = manifest.objects.iter().map(|it| format!("{} {}", it.kind(), it.name())).collect();
    fields["summary"] = labels.join(", ").into();
}
