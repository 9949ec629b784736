//! Imports Kubernetes manifests.
//!
//! `yaml` parses the text into a tree. `objects` and `pod` read the simulated fields through `field`, which marks
//! each one as read. Whatever is left unmarked is reported, so no field can be dropped silently.

mod field;
mod objects;
mod pod;
pub(super) mod yaml;

use std::fmt;

use netsplit_protocols::systems::kubernetes::spec::{MAX_REPLICAS, Object, PodTemplate, Service, selects};
use netsplit_scenario::limits::MANIFEST_CHARS;

use self::field::Field;
use crate::i18n::text::translate;

const MAX_OBJECTS: usize = 50;

/// An error or a remark about one line of a manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Note {
    /// The line, counted from 1.
    pub line: usize,
    /// The text, in the user's language.
    pub text: String,
}

impl Note {
    fn new(line: usize, message_id: &str, args: &[(&str, String)]) -> Self {
        Self { line, text: translate(message_id, args) }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", translate("manifest-line", &[("line", self.line.to_string())]), self.text)
    }
}

impl std::error::Error for Note {}

/// The contents of a manifest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Manifest {
    /// The simulated objects, in the order of the text.
    pub objects: Vec<Object>,
    /// Every object and field that is not simulated.
    pub ignored: Vec<Note>,
    /// A warning for each ignored field that resembles a simulated one.
    misspelled: Vec<Note>,
    /// The line on which each of `objects` starts.
    lines: Vec<usize>,
}

impl Manifest {
    /// Parses YAML or JSON with any number of documents.
    ///
    /// # Errors
    /// Returns the first error. It is also an error if none of the objects is simulated.
    pub fn parse(text: &str) -> Result<Self, Note> {
        if let Some((end, _)) = text.char_indices().nth(MANIFEST_CHARS) {
            let line = text[..end].lines().count();
            return Err(Note::new(line, "manifest-too-long", &[("max", MANIFEST_CHARS.to_string())]));
        }
        let mut manifest = Self::default();
        for document in yaml::parse(text)? {
            manifest.add(&Field::root(&document))?;
        }
        if manifest.objects.is_empty() {
            let line = manifest.ignored.first().map_or(1, |note| note.line);
            return Err(Note::new(line, "manifest-empty", &[]));
        }
        Ok(manifest)
    }

    fn add(&mut self, document: &Field<'_>) -> Result<(), Note> {
        let kind = document.require("kind")?.text()?;
        if kind.ends_with("List") && document.get("items")?.is_some() {
            return document.list("items")?.iter().try_for_each(|item| self.add(&item.as_root()));
        }
        let line = document.line();
        let Some(object) = objects::read(kind, document)? else {
            let name = document.read("metadata.name", Field::text)?.unwrap_or_default();
            self.ignored.push(Note { line, text: format!("{kind} {name}").trim_end().to_owned() });
            return Ok(());
        };
        let shares_names =
            |other: &Object| other.kind() == kind || template(other).and(template(&object)).is_some();
        if self.objects.iter().any(|other| other.name() == object.name() && shares_names(other)) {
            return Err(Note::new(
                line,
                "manifest-duplicate",
                &[("name", format!("{kind} {}", object.name()))],
            ));
        }
        if self.objects.len() == MAX_OBJECTS {
            return Err(Note::new(line, "manifest-too-many", &[("max", MAX_OBJECTS.to_string())]));
        }
        document.collect_unread(&mut self.ignored, &mut self.misspelled);
        self.objects.push(object);
        self.lines.push(line);
        if self.objects.iter().map(replicas).sum::<u32>() > MAX_REPLICAS {
            return Err(Note::new(line, "manifest-too-many-pods", &[("max", MAX_REPLICAS.to_string())]));
        }
        Ok(())
    }

    /// Returns the objects of a cluster that starts from this manifest. Clients need a Service to call, so the
    /// first workload gets one if there is none.
    ///
    /// # Errors
    /// Fails if there is no workload.
    pub fn initial_objects(&self) -> Result<Vec<Object>, Note> {
        let first = self.objects.iter().find_map(|object| Some((object.name(), template(object)?)));
        let (name, template) = first.ok_or_else(|| Note::new(1, "manifest-no-workload", &[]))?;
        let mut objects = self.objects.clone();
        if !objects.iter().any(|object| matches!(object, Object::Service(_))) {
            objects
                .push(Object::Service(Service { name: name.to_owned(), selector: template.labels.clone() }));
        }
        Ok(objects)
    }

    /// Warns about misspelled fields, and about each Service, budget or autoscaler that matches no workload here.
    #[must_use]
    pub fn warnings(&self) -> Vec<Note> {
        let matches = |object: &Object, workload: &Object| {
            template(workload).is_some_and(|template| match object {
                Object::Service(service) => selects(&service.selector, &template.labels),
                Object::DisruptionBudget(budget) => selects(&budget.selector, &template.labels),
                Object::Autoscaler(autoscaler) => autoscaler.workload == workload.name(),
                Object::Deployment(_) | Object::StatefulSet(_) => true,
            })
        };
        let mut notes = self.misspelled.clone();
        for (object, line) in self.objects.iter().zip(&self.lines) {
            if !self.objects.iter().any(|workload| matches(object, workload)) {
                let name = format!("{} {}", object.kind(), object.name());
                notes.push(Note::new(*line, "manifest-unmatched", &[("name", name)]));
            }
        }
        notes
    }
}

fn replicas(object: &Object) -> u32 {
    match object {
        Object::Deployment(deployment) => deployment.replicas.unwrap_or(1),
        Object::StatefulSet(set) => set.replicas.unwrap_or(1),
        _ => 0,
    }
}

fn template(object: &Object) -> Option<&PodTemplate> {
    match object {
        Object::Deployment(deployment) => Some(&deployment.template),
        Object::StatefulSet(set) => Some(&set.template),
        _ => None,
    }
}
