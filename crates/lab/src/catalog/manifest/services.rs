//! Relates a manifest's Services to its workloads, and ranks them as the Service that users call.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::systems::kubernetes::spec::{Labels, Object, Service, selects_pod, shares_namespace};
use netsplit_scenario::System;

use super::entry::{Candidate, Exposure};
use super::field::{Field, resembles};
use super::{Manifest, Note, Source, list, replicas};
use crate::i18n::text::translate;

/// Where the different kinds of object have the labels of their pods.
const POD_LABELS: [&str; 2] =
    ["spec.template.metadata.labels", "spec.jobTemplate.spec.template.metadata.labels"];

/// An object that has pods in a real cluster, but is not simulated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct IgnoredWorkload {
    /// Its kind and its name.
    title: String,
    namespace: String,
    labels: Labels,
}

impl IgnoredWorkload {
    pub(crate) fn of(kind: &str, title: &str, object: &Field<'_>) -> Option<Self> {
        let paths = if kind == "Pod" { &["metadata.labels"][..] } else { &POD_LABELS };
        let labels = paths.iter().find_map(|path| object.peek(path))?.labels().ok()?;
        Some(Self {
            title: title.to_owned(),
            namespace: object.peek_text("metadata.namespace").to_owned(),
            labels,
        })
    }
}

/// A Service that users cannot call, because it has no selector or is a custom resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct IgnoredService {
    name: String,
    exposure: Exposure,
    reason: Note,
}

impl IgnoredService {
    pub(crate) fn of(version: &str, service: &Field<'_>) -> Self {
        let name = service.peek_text("metadata.name").to_owned();
        let id = if version.contains('.') { "manifest-custom-service" } else { "manifest-no-selector" };
        let reason =
            Note::new(service.line(), id, &[("name", name.clone()), ("version", version.to_owned())]);
        Self { name, exposure: Candidate::of(service).exposure, reason }
    }
}

/// A Service that users can call.
pub(super) struct Choice {
    /// Its position in [`Manifest::initial_objects`].
    pub index: usize,
    /// Its name in the cluster. A name that another namespace has taken gets its own namespace appended.
    name: String,
    exposure: Exposure,
    has_pods: bool,
}

/// A Service that the manifest does not have, but that users need in order to reach any pod.
pub(super) struct AddedService<'a> {
    pub service: Service,
    workload: &'a Object,
}

/// Returns whether a Service or a disruption budget selects the pods of a workload.
fn selects(object: &Object, workload: &str, labels: &Labels) -> bool {
    match object {
        Object::Service(service) => selects_pod(&service.selector, workload, labels),
        Object::DisruptionBudget(budget) => budget.selector.matches(labels),
        _ => false,
    }
}

impl Manifest {
    /// Returns the workloads that a Service, a budget or an autoscaler applies to. A workload applies to itself.
    pub(super) fn targets<'a>(
        &'a self,
        object: &'a Object,
    ) -> impl Iterator<Item = (&'a Object, &'a Source)> {
        let is_target = move |(workload, _): &(&Object, &Source)| {
            let is_selected = workload.template().is_some_and(|template| match object {
                Object::Autoscaler(autoscaler) => {
                    autoscaler.workload == workload.name() && autoscaler.target_kind == workload.kind()
                }
                Object::Workload(_) => true,
                _ => selects(object, workload.name(), &template.labels),
            });
            is_selected && shares_namespace(object.namespace(), workload.namespace())
        };
        self.items().filter(is_target)
    }

    /// Like [`Self::targets`], but returns the titles of the workloads that are not simulated.
    fn ignored_targets<'a>(&'a self, object: &'a Object) -> impl Iterator<Item = &'a str> {
        let selected = self.ignored_workloads.iter().filter(|workload| {
            shares_namespace(object.namespace(), &workload.namespace) && selects(object, "", &workload.labels)
        });
        selected.map(|workload| workload.title.as_str())
    }

    fn has_pods(&self, object: &Object) -> bool {
        self.targets(object).any(|(workload, _)| replicas(workload) > 0)
    }

    fn selects_nothing(&self, object: &Object) -> bool {
        self.targets(object).next().is_none() && self.ignored_targets(object).next().is_none()
    }

    /// Returns whether a Service that selects nothing has the name of a workload with pods, or nearly its labels.
    fn nearly_selects_pods(&self, service: &Service) -> bool {
        self.objects.iter().filter(|workload| replicas(workload) > 0).any(|workload| {
            let Some(template) = workload.template() else { return false };
            let has_similar = |(key, value): &(String, String)| {
                template.labels.iter().any(|label| resembles(key, &label.0) && resembles(value, &label.1))
            };
            workload.name() == service.name || service.selector.iter().all(has_similar)
        })
    }

    /// Returns whether a workload has pods that no Service selects.
    fn has_unselected_pods(&self) -> bool {
        let services = self.objects.iter().filter(|object| matches!(object, Object::Service(_)));
        let targets = services.flat_map(|service| self.targets(service));
        let selected: BTreeSet<&str> = targets.map(|(workload, _)| workload.name()).collect();
        let mut workloads = self.objects.iter().filter(|object| object.template().is_some());
        workloads.any(|workload| replicas(workload) > 0 && !selected.contains(workload.name()))
    }

    /// Returns the warning about an object that applies to no simulated workload.
    pub(super) fn unmatched(&self, object: &Object, line: usize) -> Option<Note> {
        if self.targets(object).next().is_some() {
            return None;
        }
        let titles: Vec<&str> = self.ignored_targets(object).collect();
        let message_id = if titles.is_empty() { "manifest-unmatched" } else { "manifest-matches-ignored" };
        let name = format!("{} {}", object.kind(), object.name());
        Some(Note::new(line, message_id, &[("name", name), ("names", list(&titles, ", "))]))
    }

    /// Warns about each Service that is meant for users but leads nowhere, unless the manifest lists endpoints itself.
    pub(super) fn exposed_without_selector(&self) -> impl Iterator<Item = Note> {
        let has_endpoints =
            self.kinds.iter().any(|kind| matches!(kind.as_str(), "Endpoints" | "EndpointSlice"));
        let exposed = self
            .ignored_services
            .iter()
            .filter(move |it| it.exposure >= Exposure::NodePort && !has_endpoints);
        exposed.map(|service| service.reason.clone())
    }

    /// Says why users cannot call the Service `name`. Returns `None` if they can.
    pub fn uncallable_service(&self, name: &str) -> Option<String> {
        let services = self.services();
        if services.iter().any(|known| known == name) {
            return None;
        }
        let ignored = self.ignored_services.iter().find(|service| service.name == name);
        let unknown = || translate("manifest-unknown-service", &[("name", name.to_owned())]);
        let reason = ignored.map_or_else(unknown, |service| service.reason.text.clone());
        let id = if services.is_empty() { "manifest-no-services" } else { "manifest-callable-services" };
        Some(format!("{reason} {}", translate(id, &[("names", list(&services, ", "))])))
    }

    /// Gives the first workload with pods a Service if no Service has pods. If no workload has any either, the first
    /// gets one only if there is no Service at all. A Service that selects nothing gets no substitute, because it fails in
    /// a real cluster too.
    pub(super) fn added_service(&self) -> Option<AddedService<'_>> {
        let services = || self.objects.iter().filter(|object| matches!(object, Object::Service(_)));
        if services().any(|service| self.selects_nothing(service) || self.has_pods(service)) {
            return None;
        }
        let workloads = || self.objects.iter().filter(|object| object.template().is_some());
        let workload = match workloads().find(|workload| replicas(workload) > 0) {
            Some(workload) => workload,
            None if services().next().is_none() => workloads().next()?,
            None => return None,
        };
        let mut name = workload.name().to_owned();
        while services().any(|service| service.name() == name) {
            name.push_str("-pods");
        }
        let (namespace, selector) = (workload.namespace().to_owned(), workload.template()?.labels.clone());
        Some(AddedService { service: Service { name, namespace, selector, ..Service::default() }, workload })
    }

    /// Returns the Services, starting with the one that is most likely to be the front end. It is empty if the
    /// manifest has none, because then there is nothing to choose.
    ///
    /// A Service without simulated pods comes last, unless its selector looks mistyped: a typo must make users' requests
    /// fail, not send them to another Service.
    fn choices(&self) -> Vec<Choice> {
        let (mut names, mut ranked) = (BTreeSet::new(), BTreeMap::new());
        let lacks_service = self.custom_kinds.is_empty() && self.has_unselected_pods();
        for (index, (object, Source { candidate, .. })) in self.items().enumerate() {
            let (Object::Service(service), Some(mut candidate)) = (object, candidate.clone()) else {
                continue;
            };
            let name = object.name();
            if self.backends.iter().any(|backend| backend == name) {
                candidate.exposure = Exposure::Routed;
            }
            let has_pods = self.has_pods(object);
            let is_mistyped = self.selects_nothing(object)
                && (lacks_service && candidate.exposure >= Exposure::NodePort
                    || self.nearly_selects_pods(service));
            let rank = std::cmp::Reverse((has_pods || is_mistyped, candidate.rank(name)));
            let name =
                if names.insert(name) { name.to_owned() } else { format!("{name}.{}", service.namespace) };
            ranked.insert((rank, index), Choice { index, name, exposure: candidate.exposure, has_pods });
        }
        if ranked.is_empty() {
            return Vec::new();
        }
        let added = self.added_service().map(|added| Choice {
            index: self.objects.len(),
            name: added.service.name,
            exposure: Exposure::Internal,
            has_pods: true,
        });
        added.into_iter().chain(ranked.into_values()).collect()
    }

    /// Returns the Service that `system` chooses if it is one of [`Self::services`], or else the first of those.
    pub(super) fn entry(&self, system: &System) -> Option<Choice> {
        let choices = self.choices();
        let chosen =
            choices.iter().position(|choice| Some(choice.name.as_str()) == system.service.as_deref());
        choices.into_iter().nth(chosen.unwrap_or(0))
    }

    /// Returns the names of the Services. Users call the first, unless the scenario chooses another.
    pub fn services(&self) -> Vec<String> {
        self.choices().into_iter().map(|choice| choice.name).collect()
    }

    /// Says which Service users call by default and why, if there is more than one.
    pub fn entry_explanation(&self) -> Option<String> {
        let [Choice { name, exposure, .. }, _, ..] = &self.choices()[..] else { return None };
        if let Some(AddedService { workload, .. }) = self.added_service() {
            let args = [("name", name.clone()), ("workload", workload.name().to_owned())];
            return Some(translate("manifest-entry-added", &args));
        }
        let (message_id, kind) = match exposure {
            Exposure::Routed => ("manifest-entry-routed", ""),
            Exposure::LoadBalancer => ("manifest-entry-exposed", "LoadBalancer"),
            Exposure::NodePort => ("manifest-entry-exposed", "NodePort"),
            Exposure::Internal | Exposure::Headless => ("manifest-entry-guessed", ""),
        };
        Some(translate(message_id, &[("name", name.clone()), ("type", kind.to_owned())]))
    }

    /// Warns if the Service that users call in `system` starts without pods.
    pub fn entry_warning(&self, system: &System) -> Option<String> {
        let name = match self.entry(system) {
            Some(choice) => (!choice.has_pods).then_some(choice.name),
            None => self
                .added_service()
                .filter(|added| replicas(added.workload) == 0)
                .map(|added| added.service.name),
        };
        Some(translate("manifest-entry-empty", &[("name", name?)]))
    }
}
