//! Imports Kubernetes manifests.
//!
//! `yaml` parses the text into a tree. `objects` and `pod` read the simulated fields through `field`, which marks
//! each one as read. Whatever is left unmarked is reported, so no field can be dropped silently.
//!
//! An error that the real API would report, but that does not prevent a simulation, is a *rejection*. Rejections
//! are errors too, unless the text has the comment [`SKIP_VALIDATION`].

mod allowlist;
mod decoding;
mod entry;
mod field;
mod hook;
mod ignored;
mod objects;
mod placement;
mod pod;
mod ports;
mod redactor;
pub(super) mod rule_files;
mod services;
mod stand_in;
mod validation;
pub(super) mod yaml;

use std::cell::RefCell;
use std::fmt;

use netsplit_protocols::parts::record::ServerCount;
use netsplit_protocols::systems::kubernetes::spec::{Object, shares_namespace};
use netsplit_protocols::systems::kubernetes::{Capacity, KUBERNETES, capacity};
use netsplit_scenario::System;
use netsplit_scenario::limits::MANIFEST_CHARS;
use netsplit_sim::declare::Kind;

use self::entry::Candidate;
use self::field::Field;
use self::ports::TargetPort;
pub(crate) use self::redactor::Redactor;
use self::services::{IgnoredService, IgnoredWorkload};
use self::stand_in::StandIns;
pub(super) use self::stand_in::serves_requests;
use crate::catalog::action_params::role_of;
use crate::catalog::params::resolve_settings;
use crate::i18n::text::translate;

/// A comment line that turns the errors which only a real cluster would object to into warnings.
pub(crate) const SKIP_VALIDATION: &str = "# netsplit: validate=false";
const MAX_OBJECTS: usize = 2_000;
const MAX_PODS: u32 = 5_000;
/// The most fields or names that one message lists.
pub(crate) const MAX_LISTED: usize = 20;

/// An error or a remark about one line of a manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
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
pub struct Manifest {
    /// The simulated objects, in the order of the text.
    pub objects: Vec<Object>,
    /// Every object and field that is not simulated. Those that can change the outcome of a run come first.
    pub ignored: Vec<Note>,
    /// The number of notes at the start of `ignored` that can change the outcome.
    consequential: usize,
    /// The warnings about single fields and objects.
    remarks: Vec<Note>,
    /// The rejections, if the text has [`SKIP_VALIDATION`].
    rejections: Vec<Note>,
    /// The source of each of `objects`.
    sources: Vec<Source>,
    /// The names of the Services that an Ingress or a similar object routes to.
    backends: Vec<String>,
    /// The objects whose pods a Service or a budget may select, although they are not simulated.
    ignored_workloads: Vec<IgnoredWorkload>,
    /// The kinds of custom resource for which an operator may create further pods, whose labels are unknown.
    custom_kinds: Vec<Note>,
    /// The Services that are not simulated.
    ignored_services: Vec<IgnoredService>,
    /// The first remark about a mistake that hides an object, such as a missing `---`.
    hidden_object: Option<Note>,
    /// The objects that hold Prometheus rules.
    rule_files: Vec<Note>,
    /// The kinds of all objects, in the order of the text and without repetitions.
    kinds: Vec<String>,
}

/// The details of an [`Object`] that only its import needs.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Source {
    line: usize,
    /// Set for a Service.
    candidate: Option<Candidate>,
    /// The targets of a Service's ports.
    target_ports: Vec<TargetPort>,
    /// The ports that a workload's containers declare.
    port_numbers: Vec<u32>,
    /// Whether the object stands in for a DaemonSet.
    runs_on_every_worker: bool,
}

impl Manifest {
    /// Parses YAML or JSON with any number of documents.
    ///
    /// # Errors
    /// Returns the first error. It is also an error if none of the objects is simulated.
    pub fn parse(text: &str) -> Result<Self, Note> {
        Self::parse_all(text).map_err(|mut errors| errors.swap_remove(0))
    }

    /// Like [`Self::parse`], but continues after an error where it can.
    ///
    /// # Errors
    /// Returns at least one error.
    pub fn parse_all(text: &str) -> Result<Self, Vec<Note>> {
        Self::parse_objects(text, skips_validation(text)).map_err(|error| vec![error])?.unless_rejected(text)
    }

    /// Like [`Self::parse_all`], for the manifest that a cluster starts from. If it has no Deployment or StatefulSet,
    /// Deployments stand in for its Pods, ReplicaSets, ReplicationControllers and DaemonSets.
    ///
    /// # Errors
    /// Returns at least one error. It is also an error if there is no workload.
    pub fn parse_initial(text: &str) -> Result<Self, Vec<Note>> {
        let documents = parse_documents(text).map_err(|error| vec![error])?;
        let mut manifest = Self::default();
        for stand_ins in [StandIns::None, StandIns::Unowned, StandIns::All] {
            manifest =
                Self::read(&documents, stand_ins, skips_validation(text)).map_err(|error| vec![error])?;
            if manifest.objects.iter().any(|object| object.template().is_some()) {
                return manifest.unless_rejected(text);
            }
        }
        Err(vec![manifest.lacks_workload()])
    }

    fn unless_rejected(self, text: &str) -> Result<Self, Vec<Note>> {
        if self.rejections.is_empty() || skips_validation(text) {
            return Ok(self);
        }
        let mut errors = self.rejections;
        if let Some(last) = errors.last_mut() {
            last.text = translate(
                "manifest-run-anyway",
                &[("reason", last.text.clone()), ("comment", SKIP_VALIDATION.to_owned())],
            );
        }
        Err(errors)
    }

    /// Parses the text as if it had [`SKIP_VALIDATION`].
    pub(crate) fn parse_leniently(text: &str) -> Result<Self, Note> {
        Self::parse_objects(text, true)
    }

    fn parse_objects(text: &str, is_lenient: bool) -> Result<Self, Note> {
        let manifest = Self::read(&parse_documents(text)?, StandIns::None, is_lenient)?;
        if !manifest.objects.is_empty() {
            return Ok(manifest);
        }
        let error = manifest.lacks("manifest-nothing-to-apply");
        Err(match (manifest.hidden_object, manifest.remarks.last()) {
            (Some(cause), _) => cause,
            // A remark, such as one about a misspelled `selector`, may or may not be the cause.
            (None, Some(remark)) => {
                Note { line: remark.line, text: format!("{} {}", error.text, remark.text) }
            }
            (None, None) => error,
        })
    }

    /// Reads the documents as `kubectl apply` does, or as `kubectl create` does if that leads to fewer errors.
    fn read(documents: &[yaml::Node], stand_ins: StandIns, is_lenient: bool) -> Result<Self, Note> {
        let errors = |result: &Result<Self, Note>| match result {
            Ok(_) if is_lenient => 0,
            Ok(manifest) => manifest.rejections.len(),
            Err(_) => usize::MAX,
        };
        let mut documents = documents.to_vec();
        let mut remarks = decoding::remove_unknown_fields(&mut documents);
        let applied = Self::read_as_given(&documents, stand_ins, remarks.clone());
        if errors(&applied) > 0
            && let Some(documents) = decoding::with_empty_labels(&documents, &mut remarks)
        {
            let created = Self::read_as_given(&documents, stand_ins, remarks);
            if errors(&created) < errors(&applied) {
                return created;
            }
        }
        applied
    }

    fn read_as_given(
        documents: &[yaml::Node],
        stand_ins: StandIns,
        remarks: Vec<Note>,
    ) -> Result<Self, Note> {
        let mut manifest = Self { remarks, ..Self::default() };
        let mut routine = Vec::new();
        let rejections = RefCell::default();
        for document in documents {
            manifest.add_document(&Field::root(document, &rejections), ("", ""), stand_ins, &mut routine)?;
        }
        manifest.check_target_ports();
        manifest.consequential = manifest.ignored.len();
        manifest.ignored.append(&mut routine);
        manifest.rejections = rejections.into_inner();
        netsplit_sim::small::sort_by_key(&mut manifest.rejections, |note| note.line as u64);
        manifest.rejections.dedup();
        Ok(manifest)
    }

    /// Returns the error for a manifest without a simulated workload.
    fn lacks_workload(&self) -> Note {
        match (&self.hidden_object, self.custom_kinds.first()) {
            (Some(remark), _) => remark.clone(),
            (None, Some(first)) => {
                let kinds: Vec<&str> = self.custom_kinds.iter().map(|note| note.text.as_str()).collect();
                Note::new(first.line, "manifest-custom-workload", &[("kinds", list(&kinds, ", "))])
            }
            (None, None) => self.lacks("manifest-no-workload"),
        }
    }

    /// Returns the error for a manifest without the objects that are needed. It names the kinds that there are.
    fn lacks(&self, message_id: &str) -> Note {
        let lines =
            self.ignored.iter().map(|note| note.line).chain(self.sources.iter().map(|source| source.line));
        match lines.min() {
            Some(line) => Note::new(line, message_id, &[("kinds", list(&self.kinds, ", "))]),
            None => Note::new(1, "manifest-empty", &[]),
        }
    }

    /// Adds an object. `inherited` is the kind and API version of the list that it is in. What is not simulated
    /// goes to `routine`, unless it can change the outcome.
    fn add_document(
        &mut self,
        document: &Field<'_>,
        inherited: (&str, &str),
        stand_ins: StandIns,
        routine: &mut Vec<Note>,
    ) -> Result<(), Note> {
        let (inherited_kind, inherited_version) = inherited;
        let version = document.read("apiVersion", Field::text)?.unwrap_or(inherited_version);
        let kind = document.read("kind", Field::text)?.unwrap_or(inherited_kind);
        if kind.is_empty() {
            return Err(document.missing("kind"));
        }
        let repeated = document.children().into_iter().find(|field| field.node.repeats_key);
        let separator =
            repeated.map(|field| field.error("manifest-separator", &[("name", field.path.clone())]));
        // Custom resources may reuse a kind, but not in Kubernetes' own API groups.
        let wrong_group = (objects::can_simulate(kind) && version.contains(".k8s.io/")).then(|| {
            let args = [("kind", kind.to_owned()), ("version", version.to_owned())];
            Note::new(document.line(), "manifest-wrong-group", &args)
        });
        for remark in separator.iter().chain(&wrong_group) {
            self.hidden_object.get_or_insert_with(|| remark.clone());
            self.remarks.push(remark.clone());
        }
        if let Some(item_kind) = kind.strip_suffix("List")
            && document.peek_list("items").iter().all(|item| item.node.shape == yaml::Shape::Map)
            && document.get("items")?.is_some()
        {
            let items = document.list("items")?;
            return items.iter().try_for_each(|item| {
                self.add_document(&item.as_root(), (item_kind, version), stand_ins, routine)
            });
        }
        let line = document.line();
        if self.kinds.iter().all(|known| known != kind) {
            self.kinds.push(kind.to_owned());
        }
        // A field that seems to be missing may be in a definition that a repeated key has replaced.
        let read = objects::read(kind, version, document, stand_ins, &mut self.remarks);
        let Some(object) = read.map_err(|error| separator.unwrap_or(error))? else {
            self.add_ignored_object(kind, version, document, routine);
            return Ok(());
        };
        let mut unread = Vec::new();
        document.collect_unread(&mut unread, &mut self.remarks);
        for field in unread {
            let is_consequential = ignored::is_consequential_field(&field.path, field.node);
            let note = Note { line: field.line(), text: field.path };
            if is_consequential { self.ignored.push(note) } else { routine.push(note) }
        }
        let candidate = matches!(object, Object::Service(_)).then(|| Candidate::of(document));
        let target_ports = document.peek_list("spec.ports").iter().filter_map(TargetPort::of).collect();
        let pod = document.peek(if kind == "Pod" { "spec" } else { "spec.template.spec" });
        let port_numbers = pod.as_ref().map(ports::numbers).unwrap_or_default();
        let runs_on_every_worker = kind == stand_in::DAEMON_SET;
        self.apply_object(
            object,
            Source { line, candidate, target_ports, port_numbers, runs_on_every_worker },
        )
    }

    /// Notes an object that is not simulated, and what it reveals about the others.
    fn add_ignored_object(
        &mut self,
        kind: &str,
        version: &str,
        document: &Field<'_>,
        routine: &mut Vec<Note>,
    ) {
        let line = document.line();
        entry::collect_backends(kind, document.node, &mut self.backends);
        let full_kind = format!("{kind} ({version})");
        if entry::may_create_pods(kind, version)
            && self.custom_kinds.iter().all(|known| known.text != full_kind)
        {
            self.custom_kinds.push(Note { line, text: full_kind });
        }
        let text = format!("{kind} {}", document.peek_text("metadata.name")).trim_end().to_owned();
        self.ignored_workloads.extend(IgnoredWorkload::of(kind, &text, document));
        self.ignored_services.extend((kind == "Service").then(|| IgnoredService::of(version, document)));
        if rule_files::has_rules(kind, document.node) {
            self.rule_files.push(Note { line, text: text.clone() });
        }
        let notes = if ignored::is_consequential_kind(kind) { &mut self.ignored } else { routine };
        notes.push(Note { line, text });
    }

    /// Adds an object, or replaces an earlier definition of it as `kubectl apply` does.
    fn apply_object(&mut self, object: Object, source: Source) -> Result<(), Note> {
        let line = source.line;
        let earlier = self.objects.iter().position(|other| {
            (other.name(), other.kind()) == (object.name(), object.kind())
                && shares_namespace(other.namespace(), object.namespace())
        });
        if let Some(index) = earlier {
            let name = format!("{} {}", object.kind(), object.name());
            self.remarks.push(Note::new(line, "manifest-repeated", &[("name", name)]));
            (self.objects[index], self.sources[index]) = (object, source);
        } else if self.objects.len() == MAX_OBJECTS {
            return Err(Note::new(line, "manifest-too-many", &[("max", MAX_OBJECTS.to_string())]));
        } else {
            self.objects.push(object);
            self.sources.push(source);
        }
        if self.objects.iter().map(replicas).sum::<u32>() > MAX_PODS {
            return Err(Note::new(line, "manifest-too-many-pods", &[("max", MAX_PODS.to_string())]));
        }
        Ok(())
    }

    fn items(&self) -> impl Iterator<Item = (&Object, &Source)> {
        self.objects.iter().zip(&self.sources)
    }

    /// Returns [`Self::ignored`] with one note for each field or kind: first those that can change the outcome of a
    /// run, and then the others.
    pub fn ignored_summary(&self) -> [Vec<Note>; 2] {
        let (consequential, routine) = self.ignored.split_at(self.consequential.min(self.ignored.len()));
        [consequential, routine].map(ignored::summarize)
    }

    /// Returns the objects of a cluster that starts from this manifest. Users call the Service that `system` chooses, if it
    /// is one of [`Self::services`]. They need a Service with pods, so a workload gets one if there is none.
    ///
    /// # Errors
    /// Fails if there is no workload.
    pub fn initial_objects(&self, system: &System) -> Result<Vec<Object>, Note> {
        if self.objects.iter().all(|object| object.template().is_none()) {
            return Err(self.lacks_workload());
        }
        let mut objects = self.objects_for(system);
        objects.extend(self.added_service().map(|added| Object::Service(added.service)));
        if let Some(Object::Service(service)) = self.entry(system).map(|entry| &mut objects[entry.index]) {
            service.is_entry = true;
        }
        Ok(objects)
    }

    /// Returns the objects, in which each DaemonSet has a pod for every worker of `system`.
    fn objects_for(&self, system: &System) -> Vec<Object> {
        let mut objects = self.objects.clone();
        for (object, source) in objects.iter_mut().zip(&self.sources) {
            if let (Object::Workload(workload), true) = (object, source.runs_on_every_worker) {
                workload.replicas = Some(workers(system));
            }
        }
        objects
    }

    /// Returns how many workers the pods need with the settings of `system`. That is never fewer than it has.
    fn capacity(&self, system: &System) -> Capacity {
        let objects = self.objects_for(system);
        let settings = resolve_settings(KUBERNETES.params, &[&system.params]);
        capacity(&objects, &settings, workers(system))
    }

    /// Says which pods have no room in `system`.
    pub fn capacity_warnings(&self, system: &System) -> Vec<CapacityWarning> {
        // Workers with their own settings may have more room.
        let is_worker = |node: &String| role_of(&KUBERNETES, node).is_some_and(|role| role.id == "worker");
        if system.overrides.keys().any(is_worker) {
            return Vec::new();
        }
        let capacity = self.capacity(system);
        let shortage = match capacity.workers {
            Some(count) if count == workers(system) => None,
            Some(count) => Some(translate("manifest-needs-workers", &[("count", count.to_string())])),
            None => Some(translate("manifest-too-large", &[])),
        };
        let oversized = (!capacity.oversized.is_empty()).then(|| {
            let names = ("names", list(&capacity.oversized, ", "));
            match self.needed_worker_size(system) {
                Some(settings) => translate("manifest-oversized", &[names, ("settings", settings)]),
                None => translate("manifest-never-fits", &[names]),
            }
        });
        let warnings = [("nodes", shortage), ("manifest", oversized)];
        warnings
            .into_iter()
            .filter_map(|(field, text)| Some(CapacityWarning { field, sentence: text? }))
            .collect()
    }

    /// Lists the settings of `system` that are too low for some pod, each with the lowest value that fits every pod.
    /// Returns `None` if a worker cannot be that large.
    fn needed_worker_size(&self, system: &System) -> Option<String> {
        let settings = resolve_settings(KUBERNETES.params, &[&system.params]);
        let pods = self.objects.iter().filter(|object| replicas(object) > 0).filter_map(Object::template);
        let (cpu, memory) = pods
            .fold((0, 0), |(cpu, memory), pod| (pod.cpu_request.max(cpu), pod.memory_request.max(memory)));
        let too_low = [("node_cpu", cpu), ("node_memory", memory)]
            .into_iter()
            .filter(|(id, needed)| settings.int(id) < i64::from(*needed));
        let suggestion = |(id, needed): (&str, u32)| {
            let param = KUBERNETES.params.iter().find(|param| param.id == id)?;
            matches!(param.kind, Kind::Int { max, .. } if i64::from(needed) <= max)
                .then(|| format!("{id}={needed}"))
        };
        Some(too_low.map(suggestion).collect::<Option<Vec<_>>>()?.join(", "))
    }

    /// Adds workers to `system` if the pods do not fit on those that it has.
    pub fn add_workers(&self, system: &mut System) {
        let ServerCount { max: max_workers, .. } = KUBERNETES.nodes;
        let needed = self.capacity(system).workers.unwrap_or(max_workers);
        if needed != workers(system) {
            system.nodes = Some(needed);
        }
    }

    /// Warns about what the real API would reject, about fields and objects that are misspelled or repeated, and
    /// about Prometheus rules, which a cluster does not load.
    pub fn own_warnings(&self) -> Vec<Note> {
        let rejected =
            |note: &Note| Note::new(note.line, "manifest-rejected", &[("reason", note.text.clone())]);
        let rules = self.rule_files.first().map(|first| {
            let names: Vec<&str> = self.rule_files.iter().map(|note| note.text.as_str()).collect();
            Note::new(first.line, "manifest-rules", &[("names", list(&names, ", "))])
        });
        self.rejections.iter().map(rejected).chain(self.remarks.iter().cloned()).chain(rules).collect()
    }

    /// Warns about likely mistakes, including each Service, budget or autoscaler that matches no workload here.
    pub fn warnings(&self) -> Vec<Note> {
        let mut notes = self.own_warnings();
        notes.extend(self.items().filter_map(|(object, source)| self.unmatched(object, source.line)));
        notes.extend(self.exposed_without_selector());
        notes
    }
}

/// A warning that pods have no room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapacityWarning {
    /// The field of the scenario's `system` that it is about.
    pub field: &'static str,
    pub sentence: String,
}

fn skips_validation(text: &str) -> bool {
    text.lines().any(|line| line.trim() == SKIP_VALIDATION)
}

fn parse_documents(text: &str) -> Result<Vec<yaml::Node>, Note> {
    if text.len() > MANIFEST_CHARS
        && let Some((end, _)) = text.char_indices().nth(MANIFEST_CHARS)
    {
        let line = text[..end].lines().count();
        return Err(Note::new(line, "manifest-too-long", &[("max", MANIFEST_CHARS.to_string())]));
    }
    yaml::parse(text)
}

fn workers(system: &System) -> u32 {
    let ServerCount { default: default_workers, .. } = KUBERNETES.nodes;
    system.nodes.unwrap_or(default_workers)
}

/// Joins the first items, and counts the others.
pub(crate) fn list(items: &[impl ToString], separator: &str) -> String {
    let listed = items.iter().take(MAX_LISTED).map(ToString::to_string).collect::<Vec<_>>().join(separator);
    match items.len().saturating_sub(MAX_LISTED) {
        0 => listed,
        more => translate("manifest-list-and-more", &[("names", listed), ("count", more.to_string())]),
    }
}

/// Returns the pods that an object accounts for at the start. A workload has one by default, so an autoscaler accounts for
/// the rest of its minimum.
fn replicas(object: &Object) -> u32 {
    match object {
        Object::Workload(workload) => workload.replicas.unwrap_or(1),
        Object::Autoscaler(autoscaler) => autoscaler.min_replicas - 1,
        _ => 0,
    }
}
