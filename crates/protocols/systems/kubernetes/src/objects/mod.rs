//! The objects that the API server stores, and the collection in which every component caches them.

mod apply;
mod kinds;

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, draw};

pub(crate) use kinds::*;

/// An object's key in etcd: its kind, followed by a hash of its name or by the id of its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Key(pub u64);

impl Key {
    /// The bits below the kind. Together they stay clear of the prefixes that etcd reserves.
    const NAME_BITS: u32 = 48;

    pub(crate) fn named(kind: Kind, name: &str) -> Self {
        let hash = draw::mix(draw::hash_bytes(name.as_bytes()));
        Self((kind as u64) << Self::NAME_BITS | hash >> (64 - Self::NAME_BITS))
    }

    /// Returns the key of a Node or a Lease.
    pub(crate) fn of_node(kind: Kind, node: NodeId) -> Self {
        Self((kind as u64) << Self::NAME_BITS | u64::from(node.0))
    }

    /// Returns the node of a key from [`Key::of_node`].
    pub(crate) fn node(self) -> NodeId {
        NodeId(self.0 as u32)
    }

    pub(crate) fn kind(self) -> Kind {
        Kind::ALL[(self.0 >> Self::NAME_BITS) as usize]
    }
}

/// The metadata that every object has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Meta {
    pub key: Key,
    pub name: Arc<str>,
    /// Empty if the manifest names none.
    pub namespace: Arc<str>,
    /// The revision that created the object. It distinguishes objects that had the same name.
    pub uid: u64,
    /// The `resourceVersion`: the revision that last changed the object.
    pub version: u64,
    /// The number of changes to the spec of a workload or a ReplicaSet.
    pub generation: u64,
    /// The API server's wall clock at creation.
    pub created_at: Nanos,
}

impl Meta {
    fn new(kind: Kind, name: &str) -> Self {
        Self::with_key(Key::named(kind, name), name)
    }

    pub(crate) fn with_key(key: Key, name: &str) -> Self {
        Self {
            key,
            name: name.into(),
            namespace: Arc::default(),
            uid: 0,
            version: 0,
            generation: 0,
            created_at: 0,
        }
    }

    /// Returns the metadata of a new object in this one's namespace.
    fn child(&self, kind: Kind, name: &str) -> Self {
        Self { namespace: Arc::clone(&self.namespace), ..Self::new(kind, name) }
    }

    /// Starts a sentence that refers to this object as `$name`.
    pub(crate) fn text(&self, id: &'static str) -> Text {
        Text::new(id).with("name", &*self.name)
    }
}

/// The new state of a key. `object` is `None` if it was removed.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub key: Key,
    pub object: Option<Object>,
}

impl Hash for Change {
    // The version identifies the contents, which were hashed when they were written.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.key, self.object.as_ref().map(|object| object.meta().version)).hash(state);
    }
}

impl From<Object> for Change {
    fn from(object: Object) -> Self {
        Self { key: object.meta().key, object: Some(object) }
    }
}

/// The objects that a watch covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Scope {
    Everything,
    WithoutLeases,
    /// Pods and nodes.
    Scheduling,
    Services,
    /// A node, its pods, and all Services.
    Worker(NodeId),
}

impl Scope {
    pub(crate) fn covers(self, object: &Object) -> bool {
        match (self, object) {
            (Self::Everything, _)
            | (Self::Scheduling, Object::Pod(_) | Object::Node(_))
            | (Self::Services | Self::Worker(_), Object::Service(_)) => true,
            (Self::WithoutLeases, _) => !matches!(object, Object::Lease(_)),
            (Self::Worker(id), Object::Pod(pod)) => pod.node == Some(id),
            (Self::Worker(id), Object::Node(node)) => node.id == id,
            _ => false,
        }
    }
}

/// Declares `Kind`, `Object` and `Objects` from one list of `field: Type`.
macro_rules! objects {
    ($($field:ident: $kind:ident),* $(,)?) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Kind { $($kind),* }

        impl Kind {
            const ALL: &[Self] = &[$(Self::$kind),*];
        }

        /// An object of any kind. Cloning it is cheap.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub(crate) enum Object { $($kind(Arc<$kind>)),* }

        $(impl From<$kind> for Object {
            fn from(object: $kind) -> Self {
                Self::$kind(Arc::new(object))
            }
        })*

        impl Object {
            pub(crate) fn meta(&self) -> &Meta {
                match self { $(Self::$kind(object) => &object.meta),* }
            }

            pub(crate) fn meta_mut(&mut self) -> &mut Meta {
                match self { $(Self::$kind(object) => &mut Arc::make_mut(object).meta),* }
            }
        }

        /// The objects as of one revision. Nodes and leases are ordered by node, and all others arbitrarily.
        #[derive(Clone, Debug, Default)]
        pub(crate) struct Objects {
            pub revision: u64,
            $(pub $field: Map<Key, Arc<$kind>>),*
        }

        impl Objects {
            pub(crate) fn get(&self, key: Key) -> Option<Object> {
                match key.kind() { $(Kind::$kind => self.$field.get(&key).cloned().map(Object::$kind)),* }
            }

            /// Applies a change, and returns the object that it replaced.
            pub(crate) fn apply(&mut self, change: &Change) -> Option<Object> {
                match (&change.object, change.key.kind()) {
                    $((Some(Object::$kind(object)), _) => {
                        self.$field.insert(change.key, Arc::clone(object)).map(Object::$kind)
                    })*
                    $((None, Kind::$kind) => self.$field.remove(&change.key).map(Object::$kind),)*
                }
            }

            pub(crate) fn all(&self) -> Vec<Object> {
                let mut all = Vec::new();
                $(all.extend(self.$field.values().cloned().map(Object::$kind));)*
                all
            }

            pub(crate) fn heap_bytes(&self) -> usize {
                0 $(+ self.$field.len() * size_of::<(Key, Arc<$kind>)>())*
            }
        }
    };
}

objects! {
    nodes: Node,
    leases: Lease,
    replica_sets: ReplicaSet,
    workloads: Workload,
    pods: Pod,
    services: Service,
    autoscalers: Autoscaler,
    budgets: Budget,
}

impl Object {
    /// Returns the `kind` that a manifest would give.
    pub(crate) fn kind_name(&self) -> &'static str {
        match self {
            Self::Node(_) => "Node",
            Self::Lease(_) => "Lease",
            Self::ReplicaSet(_) => "ReplicaSet",
            Self::Workload(workload) => workload.policy.kind(),
            Self::Pod(_) => "Pod",
            Self::Service(_) => "Service",
            Self::Autoscaler(_) => "HorizontalPodAutoscaler",
            Self::Budget(_) => "PodDisruptionBudget",
        }
    }

    /// Records the revision at which etcd stored the object.
    pub(crate) fn stored_at(mut self, revision: u64) -> Self {
        let meta = self.meta_mut();
        meta.version = revision;
        if meta.uid == 0 {
            meta.uid = revision;
        }
        self
    }
}

impl Objects {
    pub(crate) fn list(&self, scope: Scope) -> Vec<Change> {
        self.all().into_iter().filter(|object| scope.covers(object)).map(Change::from).collect()
    }

    /// Returns the changes that turn these objects into the listed ones.
    pub(crate) fn differences(&self, list: &[Change]) -> Vec<Change> {
        let listed: Set<Key> = list.iter().map(|change| (change.key, ())).collect();
        let removed =
            self.all().into_iter().map(|object| object.meta().key).filter(|key| !listed.contains(key));
        let changed = list.iter().filter(|change| self.get(change.key) != change.object).cloned();
        removed.map(|key| Change { key, object: None }).chain(changed).collect()
    }

    /// Returns the Service that users call. If none is marked, it is the oldest.
    pub(crate) fn entry_service(&self) -> Option<&Arc<Service>> {
        self.services.values().min_by_key(|service| (!service.is_entry, service.meta.uid))
    }

    /// Returns the workload with this name, or the oldest one if the name is empty.
    pub(crate) fn workload(&self, name: &str) -> Option<&Arc<Workload>> {
        match name {
            "" => self.workloads.values().min_by_key(|workload| workload.meta.uid),
            _ => self.workloads.get(&Key::named(Kind::Workload, name)),
        }
    }

    /// Returns the earlier revisions that a workload can return to, oldest first. A revision that still has pods is
    /// kept even beyond `revisionHistoryLimit`.
    pub(crate) fn history_of<'a>(&self, workload: &'a Workload) -> Vec<&'a Revision> {
        let expired = workload.history.len().saturating_sub(workload.history_limit as usize);
        let is_kept = |(index, revision): &(usize, &Revision)| {
            *index >= expired || self.pods_of(workload.meta.key).any(|pod| pod.template == revision.template)
        };
        workload.history.iter().enumerate().filter(is_kept).map(|(_, revision)| revision).collect()
    }

    /// Returns whether a workload's pods are behind the Service that users call.
    pub(crate) fn gets_requests(&self, workload: &Workload) -> bool {
        self.entry_service().is_some_and(|service| service.selects(&workload.meta, &workload.template))
    }

    /// Returns the autoscaler of the pods that users call, or else any.
    pub(crate) fn featured_autoscaler(&self) -> Option<&Arc<Autoscaler>> {
        let is_entry = |autoscaler: &&Arc<Autoscaler>| {
            self.target_of(autoscaler).is_some_and(|target| self.gets_requests(target))
        };
        self.autoscalers.values().find(is_entry).or(self.autoscalers.values().next())
    }

    /// Returns the budget of the pods that users call, or else any.
    pub(crate) fn featured_budget(&self) -> Option<&Arc<Budget>> {
        let endpoint = self.entry_service().and_then(|service| service.endpoints.first());
        let pod = endpoint.and_then(|endpoint| self.pods.get(&Key::named(Kind::Pod, &endpoint.name)));
        let is_entry = |budget: &&Arc<Budget>| pod.is_some_and(|pod| budget.protects(pod));
        self.budgets.values().find(is_entry).or(self.budgets.values().next())
    }

    /// Returns the workloads that the board and the timeline have room for. Those that users call come first, then
    /// those that are changing or have changed, and then the oldest. The result is in the order of the keys.
    pub(crate) fn featured_workloads(&self) -> Vec<&Arc<Workload>> {
        const MAX_FEATURED: usize = 8;
        let mut workloads: Vec<_> = self.workloads.values().collect();
        let entry = self.entry_service();
        netsplit_sim::small::sort_by_key(&mut workloads, |workload| {
            let is_entry = entry.is_some_and(|service| service.selects(&workload.meta, &workload.template));
            let reasons = [is_entry, !workload.status.is_settled, workload.meta.generation > 0];
            let rank = reasons.iter().take_while(|applies| !**applies).count();
            netsplit_sim::small::sort_key([rank as u32, workload.meta.uid as u32])
        });
        workloads.truncate(MAX_FEATURED);
        netsplit_sim::small::sort_by_key(&mut workloads, |workload| workload.meta.key.0);
        workloads
    }

    /// Returns the pods of a workload or a ReplicaSet, including terminating ones.
    pub(crate) fn pods_of(&self, owner: Key) -> impl Iterator<Item = &Arc<Pod>> + Clone {
        self.pods.values().filter(move |pod| pod.owner == owner || pod.workload == owner)
    }

    /// Returns a Deployment's ReplicaSets, oldest first.
    pub(crate) fn replica_sets_of(&self, workload: Key) -> Vec<Arc<ReplicaSet>> {
        let mut sets: Vec<_> =
            self.replica_sets.values().filter(|set| set.workload == workload).cloned().collect();
        netsplit_sim::small::sort_by_key(&mut sets, |set| set.meta.uid);
        sets
    }
}
