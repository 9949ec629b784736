//! A small system for each object that clients can ask for: servers that keep everything in memory, the keys spread over them.
//! It is as plain as a system can be, and what `slips` is on, each of them makes a mistake now and then.

#![allow(dead_code, reason = "each test uses a part of it")]

use netsplit_protocols::operations::{self, Model, Object};
use netsplit_protocols::parts::client::{Answer, ClientConfig, ClientMessage, Reply, Request, Route};
use netsplit_protocols::parts::host::{Envelope, Hosted, Overview, hosted_cluster};
use netsplit_protocols::registry::{Algorithm, REPLICATION, Setup};
use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Kind, MessageKind, Param, Promise, Role, Shape};
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function, Operation, Step};
use netsplit_sim::node::{Ctx, Look, Message, Node, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Body, Detail, NodeView};

/// Servers say nothing to each other.
#[derive(Clone, Debug)]
pub enum Silence {}

impl Message for Silence {
    fn kind(&self) -> u8 {
        match *self {}
    }
    fn digest(&self) -> u64 {
        match *self {}
    }
}

/// A server.
#[derive(Clone, Debug)]
pub struct Shop {
    objects: &'static [Object],
    servers: u32,
    slips: bool,
    /// Elements by key.
    lists: Map<u64, Vec<u64>>,
    /// Sums, balances and holders of locks.
    numbers: Map<u64, u64>,
    accounts: u64,
    done: u64,
    /// Money that is on its way to an account, where that takes a while.
    moving: Option<(u64, u64)>,
}

type Context<'a> = Ctx<'a, Shop>;

impl Shop {
    fn model(&self, function: Function) -> Option<Model> {
        operations::of(self.objects, function).map(|object| object.model)
    }

    /// What an account has.
    fn balance(&self, account: u64) -> u64 {
        let Some(Model::Accounts(first)) = self.model(Function::Transfer) else { return 0 };
        self.numbers.get(&account).copied().unwrap_or(first as u64)
    }

    fn apply(&mut self, client: NodeId, op: &Operation, ctx: &mut Context<'_>) -> Answer {
        self.done += 1;
        let slips = self.slips && self.done.is_multiple_of(13);
        let model = self.model(op.function);
        let list = self.lists.slot(op.key, Vec::new);
        Answer::Ok(match op.function {
            Function::Enqueue | Function::Append => {
                list.push(op.value);
                None
            }
            Function::Dequeue if list.is_empty() => None,
            Function::Dequeue if slips => list.pop(),
            Function::Dequeue => Some(list.remove(0)),
            Function::Add if model == Some(Model::Set) => {
                list.extend((!slips).then_some(op.value));
                None
            }
            Function::Add => {
                *self.numbers.slot(op.key, || 0) += if slips { 0 } else { op.value };
                None
            }
            Function::Poll => {
                let shown = list.len() - usize::from(slips && !list.is_empty());
                Some(ctx.keep(&list[..shown]))
            }
            Function::Read => Some(self.numbers.get(&op.key).copied().unwrap_or(0)),
            Function::Acquire => {
                let holder = *self.numbers.slot(op.key, || u64::from(client.0));
                if holder != u64::from(client.0) && !slips {
                    return Answer::Refused(Cause::Unavailable);
                }
                self.numbers.insert(op.key, u64::from(client.0));
                None
            }
            Function::Release => {
                self.numbers.remove(&op.key);
                None
            }
            Function::Transfer => {
                let (from, to) = (self.balance(op.key), self.balance(op.expected));
                if from < op.value {
                    return Answer::Ok(Some(0));
                }
                if op.key != op.expected {
                    self.numbers.insert(op.key, from - op.value);
                    if slips {
                        self.moving = Some((op.expected, op.value));
                        ctx.set_timer(50 * MILLISECOND, ());
                    } else {
                        self.numbers.insert(op.expected, to + op.value);
                    }
                }
                Some(1)
            }
            Function::Balances => {
                let all: Vec<u64> = (0..self.accounts).flat_map(|at| [at, self.balance(at)]).collect();
                Some(ctx.keep(&all))
            }
            Function::Transact => {
                let mut seen = Vec::new();
                for step in Step::of(&ctx.kept(op.value)) {
                    let list = self.lists.slot(step.key, Vec::new);
                    if step.append > 0 {
                        list.push(step.append);
                    } else {
                        seen.push(list[..list.len() - usize::from(slips && !list.is_empty())].to_vec());
                    }
                }
                let seen: Vec<&[u64]> = seen.iter().map(Vec::as_slice).collect();
                Some(ctx.keep(&Step::answer(&seen)))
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

impl Node for Shop {
    type Message = Envelope<Silence>;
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
        if let Some((account, amount)) = self.moving.take() {
            let has = self.balance(account);
            self.numbers.insert(account, has + amount);
        }
    }
    fn digest(&self) -> u64 {
        let lists = self.lists.iter().flat_map(|(key, list)| [*key].into_iter().chain(list.iter().copied()));
        Digest::new().all(lists).all(self.numbers.iter().flat_map(|(key, value)| [*key, *value])).end()
    }
    fn observe(&self, _: &Look, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

impl Overview for Shop {}

/// The world, for tests that look into it.
pub fn cluster(setup: &Setup, objects: &'static [Object]) -> Cluster<Hosted<Shop>> {
    let servers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let shop = Shop {
        objects,
        servers: setup.nodes,
        slips: setup.settings.bool("slips"),
        lists: Map::new(),
        numbers: Map::new(),
        accounts: setup.workload.keys,
        done: 0,
        moving: None,
    };
    let nodes = servers.iter().map(|me| (setup.meta(format!("n{}", me.0 + 1), 0), shop.clone())).collect();
    let clients = ClientConfig::new(setup.workload.clone(), servers, Route::Map).asking(objects);
    hosted_cluster(setup, nodes, clients, 1)
}

fn promises(id: &'static str) -> Vec<Promise> {
    let sentence = "Whoever asks is answered as if nobody else did.";
    vec![Promise { id, aspect: Aspect::Consistency, promised: true, assuming: &[], sentence }]
}

const SLIPS: Param = Param {
    id: "slips",
    label: "Slips",
    unit: "",
    group: "",
    kind: Kind::Bool(false),
    help: "Now and then.",
};

macro_rules! shops {
    ($($name:ident $object:ident $promise:literal,)*) => {
        $(pub static $name: Algorithm = Algorithm {
            id: stringify!($name),
            pattern: REPLICATION,
            nodes: (1, 9, 1),
            params: &[SLIPS],
            operations: &[Object::$object],
            messages: &[
                MessageKind { label: "Request", role: Role::Client, shape: Shape::Circle },
                MessageKind { label: "Reply", role: Role::Client, shape: Shape::HollowCircle },
            ],
            promises: |_| promises($promise),
            build: |setup| Box::new(cluster(setup, $name.operations)),
            ..Algorithm::PLAIN
        };)*
        /// One for each object.
        pub static SHOPS: &[&Algorithm] = &[$(&$name),*];
    };
}

shops! {
    QUEUE QUEUES "linearizable",
    LOG LOGS "linearizable",
    SET SETS "linearizable",
    COUNTER COUNTERS "linearizable",
    LOCK LOCKS "one_holder",
    ACCOUNTS ACCOUNTS "linearizable",
    LISTS LISTS "strict_serializable",
}
