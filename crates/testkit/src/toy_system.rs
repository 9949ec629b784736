//! A minimal system for each kind of object that clients can use: queues, logs, sets, counters, locks,
//! accounts and lists.
//!
//! Keys are spread over the servers, which keep everything in memory and replicate nothing. With the
//! parameter `buggy`, each server mishandles every 13th request, which gives the checkers something to find.

use netsplit_parts::client::{Answer, ClientConfig, ClientMessage, Reply, Request, Route};
use netsplit_parts::host::{Envelope, Hosted, Overview, hosted_cluster};
use netsplit_parts::operations::{self, Model, Object};
use netsplit_parts::record::{Algorithm, REPLICATION, ServerCount, Setup};
use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Kind, MessageKind, Param, Promise, Role, Shape};
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Conditional, Function, Operation, Step};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Body, Detail, NodeView};

/// The type of messages between servers. There are none.
#[derive(Clone, Debug)]
pub enum NoMessage {}

impl Message for NoMessage {
    fn kind(&self) -> u8 {
        match *self {}
    }
    fn digest(&self) -> u64 {
        match *self {}
    }
}

/// A server of a toy system.
#[derive(Clone, Debug)]
pub struct Server {
    objects: &'static [Object],
    servers: u32,
    buggy: bool,
    /// The elements of queues, logs, sets and lists, by key.
    lists: Map<u64, Vec<u64>>,
    /// Counter values, account balances and lock holders, by key.
    numbers: Map<u64, u64>,
    accounts: u64,
    request_count: u64,
    /// The account and amount of a transfer that a buggy server has debited but not yet credited.
    delayed_credit: Option<(u64, u64)>,
}

type Context<'a> = Ctx<'a, Server>;

impl Server {
    fn model(&self, function: Function) -> Option<Model> {
        operations::object_for(self.objects, function).map(|object| object.model)
    }

    fn balance(&self, account: u64) -> u64 {
        let Some(Model::Accounts(opening_balance)) = self.model(Function::Transfer) else { return 0 };
        self.numbers.get(&account).copied().unwrap_or(opening_balance as u64)
    }

    fn apply(&mut self, client: NodeId, operation: &Operation, ctx: &mut Context<'_>) -> Answer {
        self.request_count += 1;
        let misbehaves = self.buggy && self.request_count.is_multiple_of(13);
        let model = self.model(operation.function);
        let list = self.lists.get_or_insert_with(operation.key, Vec::new);
        Answer::Ok(match operation.function {
            Function::Enqueue | Function::Append => {
                list.push(operation.value);
                None
            }
            Function::Dequeue if list.is_empty() => None,
            Function::Dequeue if misbehaves => list.pop(),
            Function::Dequeue => Some(list.remove(0)),
            Function::Add if model == Some(Model::Set) => {
                list.extend((!misbehaves).then_some(operation.value));
                None
            }
            Function::Add => {
                *self.numbers.get_or_insert_with(operation.key, || 0) +=
                    if misbehaves { 0 } else { operation.value };
                None
            }
            Function::Poll => {
                let visible = list.len() - usize::from(misbehaves && !list.is_empty());
                Some(ctx.store_list(&list[..visible]))
            }
            Function::Read => Some(self.numbers.get(&operation.key).copied().unwrap_or(0)),
            Function::Acquire => {
                let holder = *self.numbers.get_or_insert_with(operation.key, || u64::from(client.0));
                if holder != u64::from(client.0) && !misbehaves {
                    return Answer::Refused(Cause::Unavailable);
                }
                self.numbers.insert(operation.key, u64::from(client.0));
                None
            }
            Function::Release => {
                self.numbers.remove(&operation.key);
                None
            }
            Function::Transfer => {
                let (from, to) = (self.balance(operation.key), self.balance(operation.expected));
                if from < operation.value {
                    return Answer::Ok(Conditional::DECLINED);
                }
                if operation.key != operation.expected {
                    self.numbers.insert(operation.key, from - operation.value);
                    if misbehaves {
                        self.delayed_credit = Some((operation.expected, operation.value));
                        ctx.set_timer(50 * MILLISECOND, ());
                    } else {
                        self.numbers.insert(operation.expected, to + operation.value);
                    }
                }
                Some(1)
            }
            Function::Balances => {
                let all: Vec<u64> =
                    (0..self.accounts).flat_map(|account| [account, self.balance(account)]).collect();
                Some(ctx.store_list(&all))
            }
            Function::Transact => {
                let mut reads = Vec::new();
                for step in Step::decode(&ctx.list(operation.value)) {
                    let list = self.lists.get_or_insert_with(step.key, Vec::new);
                    if step.append > 0 {
                        list.push(step.append);
                    } else {
                        reads.push(list[..list.len() - usize::from(misbehaves && !list.is_empty())].to_vec());
                    }
                }
                let reads: Vec<&[u64]> = reads.iter().map(Vec::as_slice).collect();
                Some(ctx.store_list(&Step::encode_reads(&reads)))
            }
            _ => {
                return Answer::Refused(Cause::Error);
            }
        })
    }

    fn request(&mut self, request: &Request, ctx: &mut Context<'_>) {
        let owner = NodeId((request.operation.key % u64::from(self.servers)) as u32);
        let answer = match owner == ctx.me() {
            true => self.apply(request.client, &request.operation, ctx),
            false => Answer::Redirect(Some(owner)),
        };
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }
}

impl Node for Server {
    type Message = Envelope<NoMessage>;
    type Timer = ();
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), _: &mut Context<'_>) {}
    fn receive(&mut self, _: NodeId, message: Self::Message, ctx: &mut Context<'_>) {
        if let Envelope::Client(ClientMessage::Request(request)) = message {
            self.request(&request, ctx);
        }
    }
    fn timer(&mut self, (): (), _: &mut Context<'_>) {
        if let Some((account, amount)) = self.delayed_credit.take() {
            let balance = self.balance(account);
            self.numbers.insert(account, balance + amount);
        }
    }
    fn digest(&self) -> u64 {
        let lists = self.lists.iter().flat_map(|(key, list)| [*key].into_iter().chain(list.iter().copied()));
        Digest::new().all(lists).all(self.numbers.iter().flat_map(|(key, value)| [*key, *value])).end()
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

impl Overview for Server {}

/// Builds a cluster that serves these objects, for tests that inspect its nodes.
pub fn cluster(setup: &Setup, objects: &'static [Object]) -> Cluster<Hosted<Server>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let server = Server {
        objects,
        servers: setup.nodes,
        buggy: setup.settings.bool("buggy"),
        lists: Map::new(),
        numbers: Map::new(),
        accounts: setup.workload.keys,
        request_count: 0,
        delayed_credit: None,
    };
    let nodes = servers.iter().map(|me| (setup.meta(format!("n{}", me.0 + 1), 0), server.clone())).collect();
    let clients = ClientConfig::new(setup.workload.clone(), servers, Route::SlotMap).with_objects(objects);
    hosted_cluster(setup, nodes, clients, 1)
}

fn promises(id: &'static str) -> Vec<Promise> {
    let sentence = "Operations behave as if they ran one at a time.";
    vec![Promise { id, aspect: Aspect::Consistency, promised: true, assuming: &[], sentence }]
}

const BUGGY: Param = Param {
    id: "buggy",
    label: "Buggy",
    unit: "",
    group: "",
    kind: Kind::Bool(false),
    help: "Mishandles every 13th request.",
};

macro_rules! toy_systems {
    ($($name:ident $object:ident $promise:literal,)*) => {
        $(#[doc = concat!("The toy system that serves [`Object::", stringify!($object), "`].")]
        pub static $name: Algorithm = Algorithm {
            id: stringify!($name),
            pattern: REPLICATION,
            nodes: ServerCount { min: 1, max: 9, default: 1 },
            params: &[BUGGY],
            operations: &[Object::$object],
            messages: &[
                MessageKind::new("Request", Role::Client, Shape::Circle),
                MessageKind::new("Reply", Role::Client, Shape::HollowCircle),
            ],
            promises: |_| promises($promise),
            build: |setup| Box::new(cluster(setup, $name.operations)),
            ..Algorithm::DEFAULTS
        };)*
        /// All toy systems.
        pub static ALL: &[&Algorithm] = &[$(&$name),*];
    };
}

toy_systems! {
    QUEUE QUEUES "linearizable",
    LOG LOGS "linearizable",
    SET SETS "linearizable",
    COUNTER COUNTERS "linearizable",
    LOCK LOCKS "one_holder",
    ACCOUNTS ACCOUNTS "linearizable",
    LISTS LISTS "strict_serializable",
}
