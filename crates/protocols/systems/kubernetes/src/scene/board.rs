//! The board: the API server's objects, and then each proxy's endpoints or the database's latest writes.
//!
//! A pod's name is its workload's name and a suffix. The suffix starts with a letter in a Deployment (`web-a1`), and
//! is a number in a StatefulSet (`db-0`). Each pod is drawn as a *chip*, a small label whose fill shows its state.

use netsplit_sim::scene::{Chip, Fill, Header, Inventory, InventoryRow, Note, Tone};
use netsplit_sim::small::{Map, sort_by_key};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{NodeId, text};

use super::{Cluster, version};
use crate::database::RecordedWrite;
use crate::objects::{Autoscaler, Budget, Endpoint, Key, Kind, Pod};
use crate::params::{DatabaseWrites, Entry};
use crate::spec::CpuBasis;

/// A larger cluster lists only this many proxies, and prefers those that are out of date.
const MAX_PROXIES: usize = 6;
const MAX_WRITES: usize = 12;
/// A pod counts as writing for this long after its last write.
const RECENT_WRITE_AGE: Nanos = 2 * SECOND;

impl Cluster<'_> {
    pub(super) fn lists(&self) -> Vec<Inventory> {
        let mut lists = vec![self.replicas()];
        lists.extend(self.objects.featured_autoscaler().map(|autoscaler| self.autoscaler(autoscaler)));
        lists.extend(self.objects.featured_budget().map(|budget| self.budget(budget)));
        lists.push(if self.has_writers() { self.writes() } else { self.endpoints() });
        lists
    }

    /// Returns the chips of the matching pods, as the API server sees them. `names_workload` tells whether their
    /// row already names the workload.
    fn pod_items(&self, names_workload: bool, matches: &dyn Fn(&Pod) -> bool) -> Vec<Option<Chip>> {
        let mut pods: Vec<&Pod> =
            self.objects.pods.values().map(|pod| &**pod).filter(|pod| matches(pod)).collect();
        sort_by_key(&mut pods, |pod| u64::from(pod.number));
        let item = |pod: &Pod| {
            let mut chip = self.pod_chip(&pod.meta.name, pod.revision);
            if names_workload && !pod.is_stateful() {
                // `web-a1` becomes `a1`.
                chip.label = pod.meta.name.rsplit('-').next().unwrap_or_default().to_owned();
            }
            Some(match pod.node {
                _ if !pod.is_active() => chip.fill(Fill::Hatched),
                _ if !pod.status.is_ready => chip.fill(Fill::Pending),
                Some(node) if self.can_serve(node, pod.meta.uid) => chip,
                _ => chip.tone(Tone::Bad),
            })
        };
        pods.into_iter().map(item).collect()
    }

    fn replica_row(&self, header: Header, owner: Key, desired: u32) -> InventoryRow {
        let items = self.pod_items(true, &|pod| pod.owner == owner);
        let count = |fill| items.iter().flatten().filter(|chip| chip.fill == fill).count() as u64;
        // `pod_items` gives each state its own fill. A ready pod keeps the tint that `pod_chip` starts with.
        let ready = count(Fill::Tinted);
        let not_ready = count(Fill::Pending);
        let terminating = count(Fill::Hatched);
        let totals = [desired.into(), ready, not_ready, terminating];
        InventoryRow::new(header, items).totals(totals)
    }

    fn replicas(&self) -> Inventory {
        let is_single = self.objects.workloads.len() == 1;
        let mut rows = Vec::new();
        // A short board hides its last rows, so the workloads that users call come first.
        let featured = self.objects.featured_workloads().into_iter();
        let (mut workloads, others): (Vec<_>, Vec<_>) =
            featured.partition(|workload| self.gets_requests(&workload.meta, &workload.template));
        workloads.extend(others);
        for workload in &workloads {
            let name = |kind: &str| if is_single { kind.to_owned() } else { workload.meta.name.to_string() };
            if workload.is_stateful() {
                let header = Header::new(name("StatefulSet")).id(&*workload.meta.name);
                rows.push(self.replica_row(header, workload.meta.key, workload.replicas));
            }
            for set in self.objects.replica_sets_of(workload.meta.key) {
                let is_recent = set.template == workload.template
                    || workload.history.last().is_some_and(|previous| previous.template == set.template);
                if is_recent || self.objects.pods_of(set.meta.key).next().is_some() {
                    let tags = set.template.tags(&workload.templates());
                    // Leave out the variant of each image tag: `1.27-alpine` becomes `1.27`.
                    let version = version(tags.iter().filter_map(|tag| tag.split('-').next()));
                    let header = Header::new(format!("{} {version}", name("ReplicaSet"))).id(&*set.meta.name);
                    rows.push(self.replica_row(header, set.meta.key, set.replicas));
                }
            }
        }
        // The empty name selects the oldest workload. Its rollout limits are shown only if it is the only one.
        let oldest = self.objects.workload("");
        let rollout = oldest.filter(|workload| is_single && workload.revision > 1);
        let subtitle = match rollout.and_then(|workload| workload.bounds()) {
            Some(bounds) => {
                text!("scene-kubernetes-bounds", max = bounds.max_pods(), min = bounds.min_available())
            }
            None if workloads.len() < self.objects.workloads.len() => {
                text!(
                    "scene-kubernetes-some-workloads",
                    count = workloads.len(),
                    total = self.objects.workloads.len()
                )
            }
            None => text!("scene-kubernetes-as-recorded"),
        };
        Inventory::new("replicas", text!("scene-kubernetes-desired-and-actual"), rows)
            .subtitle(subtitle)
            .totals([
                text!("scene-kubernetes-desired"),
                text!("scene-kubernetes-ready"),
                text!("scene-kubernetes-not-ready"),
                text!("scene-kubernetes-terminating"),
            ])
    }

    fn autoscaler(&self, autoscaler: &Autoscaler) -> Inventory {
        let Autoscaler { spec, utilization, .. } = autoscaler;
        let percent =
            |percent: u32| Chip::new(text!("scene-kubernetes-percent", percent = percent)).fill(Fill::Solid);
        let tone = if *utilization > Some(spec.target_utilization) { Tone::Warning } else { Tone::Normal };
        let measured = utilization.map(|value| percent(value).tone(tone));
        let replicas = self.objects.target_of(autoscaler).map_or(0, |workload| workload.replicas);
        let label = match self.objects.workloads.len() {
            1 => text!("scene-kubernetes-cpu"),
            _ => spec.workload.clone(),
        };
        let row = InventoryRow::new(Header::new(label), vec![measured])
            .totals([replicas, spec.min_replicas, spec.max_replicas].map(u64::from));
        Inventory::new("autoscaler", text!("scene-kubernetes-autoscaler"), vec![row])
            .subtitle(match (&spec.cpu_basis, spec.target_utilization) {
                (_, 0) => text!("scene-kubernetes-no-target"),
                (CpuBasis::Millicores(target), _) => {
                    text!("scene-kubernetes-fixed-target", millicores = target)
                }
                (_, percent) => text!("scene-kubernetes-target", percent = percent),
            })
            .totals([
                text!("scene-kubernetes-desired"),
                text!("scene-kubernetes-minimum"),
                text!("scene-kubernetes-maximum"),
            ])
    }

    fn budget(&self, budget: &Budget) -> Inventory {
        let status = &budget.status;
        let items = self.pod_items(false, &|pod| pod.is_healthy() && budget.protects(pod));
        let row = InventoryRow::new(Header::new(text!("scene-kubernetes-ready")), items)
            .totals([status.desired_healthy, status.disruptions_allowed].map(u64::from));
        Inventory::new("budget", text!("scene-kubernetes-budget"), vec![row])
            .totals([text!("scene-kubernetes-required"), text!("scene-kubernetes-may-evict")])
    }

    /// Returns the endpoints that the API server has for the Service that users call.
    fn latest_endpoints(&self) -> &[Endpoint] {
        self.entry.map_or(&[], |service| &service.endpoints)
    }

    /// Returns whether a proxy's endpoints are the same pods as the API server's.
    fn are_latest_endpoints(&self, endpoints: &[Endpoint]) -> bool {
        endpoints.iter().map(|e| e.uid).eq(self.latest_endpoints().iter().map(|e| e.uid))
    }

    fn gets_endpoint_updates(&self, node: NodeId) -> bool {
        self.are_connected(node, self.components.topology.api)
    }

    /// Lists the pods that each proxy routes to, with one row for each proxy and one column for each pod.
    fn endpoints(&self) -> Inventory {
        let mut proxies: Vec<(NodeId, &[Endpoint])> =
            self.workers().map(|(node, worker)| (node, &*worker.proxy.endpoints)).collect();
        let is_sample = proxies.len() > MAX_PROXIES;
        if is_sample {
            let (current, outdated): (Vec<_>, Vec<_>) = proxies.iter().partition(|(node, endpoints)| {
                self.are_latest_endpoints(endpoints) && self.gets_endpoint_updates(*node)
            });
            proxies = outdated.into_iter().chain(current).take(MAX_PROXIES).collect();
        }
        let service = self.components.topology.service;
        if self.config.entry == Entry::Ingress {
            proxies.insert(0, (service, &self.components.service.proxy.endpoints));
        }
        let columns = self.endpoint_columns(&proxies);
        let row = |(node, endpoints): (NodeId, &[Endpoint])| {
            let is_listed = |uid: &u64| endpoints.binary_search_by_key(uid, |endpoint| endpoint.uid).is_ok();
            let items = columns.iter().map(|(uid, chip)| is_listed(uid).then(|| chip.clone()));
            let note = self.proxy_note(node, endpoints);
            let name =
                if node == service { self.service_label() } else { self.context.name(node.0).to_owned() };
            InventoryRow::new(Header::node(node.0).label(name), items.collect()).note(note)
        };
        let list = Inventory::new(
            "endpoints",
            text!("scene-kubernetes-endpoints"),
            proxies.into_iter().map(row).collect(),
        );
        if is_sample { list.subtitle(text!("scene-kubernetes-sample")) } else { list }
    }

    /// Returns a chip for each pod that the API server or one of the proxies lists, by the pod's UID.
    fn endpoint_columns(&self, proxies: &[(NodeId, &[Endpoint])]) -> Map<u64, Chip> {
        let latest = self.latest_endpoints();
        let mut columns: Map<u64, Chip> = Map::new();
        let all = || latest.iter().chain(proxies.iter().flat_map(|(_, endpoints)| *endpoints));
        let mut workloads = all().map(|endpoint| endpoint.name.rsplit_once('-').unwrap_or_default().0);
        let is_one_workload = workloads.next().is_some_and(|first| workloads.all(|other| other == first));
        for endpoint in all() {
            columns.get_or_insert_with(endpoint.uid, || {
                let mut chip = self.endpoint_chip(endpoint);
                // If all pods belong to one Deployment, their suffixes tell them apart: `web-a1` becomes `a1`.
                let suffix = endpoint.name.rsplit('-').next().unwrap_or_default();
                if is_one_workload && suffix.starts_with(char::is_alphabetic) {
                    suffix.clone_into(&mut chip.label);
                }
                chip
            });
        }
        columns
    }

    /// Says whether the proxy on `node` is up to date.
    fn proxy_note(&self, node: NodeId, endpoints: &[Endpoint]) -> Note {
        match (self.gets_endpoint_updates(node), self.are_latest_endpoints(endpoints)) {
            _ if !self.context.is_up(node.0) => Note::new(text!("scene-crashed"), Tone::Bad),
            (_, false) => Note::new(self.lag(endpoints), Tone::Warning),
            (false, true) => Note::new(text!("scene-kubernetes-no-updates"), Tone::Warning),
            (true, true) => text!("scene-kubernetes-up-to-date").into(),
        }
    }

    /// Describes how long a proxy's endpoints have been out of date.
    fn lag(&self, endpoints: &[Endpoint]) -> String {
        let now = self.context.status(self.components.topology.api.0).elapsed;
        match self.components.api.replaced_at(endpoints).map(|time| now.saturating_sub(time)) {
            Some(lag) => text!("scene-kubernetes-behind", seconds = ((lag + SECOND / 2) / SECOND).max(1)),
            None => text!("scene-kubernetes-out-of-date"),
        }
    }

    fn endpoint_chip(&self, endpoint: &Endpoint) -> Chip {
        let chip = self.pod_chip(&endpoint.name, endpoint.revision);
        match self.components.container(endpoint.node, endpoint.uid) {
            // The container is gone, and the Service's own proxy does not list the pod either. While that proxy
            // still lists it, the next arm marks it as unable to answer.
            None if !self.components.service.proxy.endpoints.contains(endpoint) => chip.fill(Fill::Missing),
            _ if !self.can_serve(endpoint.node, endpoint.uid) => chip.tone(Tone::Bad),
            Some(container) if container.is_stopping => chip.fill(Fill::Hatched),
            _ => chip,
        }
    }

    /// Returns the writes of the last few seconds, oldest first.
    pub(super) fn recent_writes(&self) -> impl DoubleEndedIterator<Item = &RecordedWrite> {
        let now = self.context.status(self.components.topology.database.0).clock;
        self.components.database.recent.iter().filter(move |write| write.at + RECENT_WRITE_AGE >= now)
    }

    /// Lists the latest writes from left to right, with one row for each pod.
    fn writes(&self) -> Inventory {
        let all = &self.components.database.recent;
        let shown = || all.iter().skip(all.len().saturating_sub(MAX_WRITES));
        // A fencing token is its pod's UID, so the token alone decides which row a write belongs to. The name is in
        // the key to sort the rows. A StatefulSet reuses names, so one name can have several rows.
        let mut last_by_pod: Map<(&str, u64), &RecordedWrite> = Map::new();
        for write in shown() {
            last_by_pod.insert((&write.pod, write.token), write);
        }
        let row = |last: &&RecordedWrite| {
            let revision =
                self.objects.pods.get(&Key::named(Kind::Pod, &last.pod)).map_or(1, |pod| pod.revision);
            let pod = self.pod_chip(&last.pod, revision);
            let chip = |write: &RecordedWrite| match Chip::new("").hue(pod.hue) {
                chip if !write.is_accepted => chip.fill(Fill::Lost),
                chip if write.is_stale => chip.tone(Tone::Bad),
                chip => chip,
            };
            let items = shown().map(|write| (write.token == last.token).then(|| chip(write)));
            let note = match self.config.database_writes {
                _ if !last.is_accepted => {
                    Note::new(text!("scene-kubernetes-rejected", token = last.token), Tone::Bad)
                }
                _ if last.is_stale => Note::new(text!("scene-kubernetes-stale"), Tone::Bad),
                DatabaseWrites::Fenced => text!("scene-kubernetes-token", token = last.token).into(),
                _ => Note::default(),
            };
            let name = format!("{}, {}", pod.label, self.context.name(last.node.0));
            InventoryRow::new(Header::new(name), items.collect()).note(note)
        };
        Inventory::new(
            "writes",
            text!("scene-kubernetes-latest-writes"),
            last_by_pod.values().map(row).collect(),
        )
    }
}
