//! Decides which client sends which request, and when.
//!
//! Maelstrom has one generator for all clients. Simulated nodes share no state, so each client runs its own
//! copy from the same seed, and skips the requests of the others.

use netsplit_parts::record::Setup;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Step;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Config, Request, Workload};

const REQUESTS: Purpose = Purpose::named("maelstrom.requests");
/// `lin-kv` moves to a new key after this many requests, which keeps the search for a linearization short.
const REQUESTS_PER_REGISTER: u64 = 64;
/// The values of `lin-kv` are below this bound.
const REGISTER_VALUES: u32 = 5;

/// A client's next task.
#[derive(Clone, Debug)]
pub(crate) enum Task {
    Send(Request),
    /// Poll the assigned logs. A consumer that has none assigns these keys instead.
    Poll(Vec<u64>),
    /// Switch to other logs. A consumer that `restarts` forgets its positions.
    Assign {
        keys: Vec<u64>,
        restarts: bool,
    },
}

/// A key that is in use, with the number of values written to it.
#[derive(Clone, Copy, Debug)]
struct ActiveKey {
    key: u64,
    writes: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct Generator {
    workload: Workload,
    config: Config,
    servers: u32,
    clients: u32,
    /// The longest time between two requests, which is twice the mean (ns).
    max_gap: f64,
    stop: Nanos,
    seed: u64,
    draws: u64,
    time: Nanos,
    tasks: u64,
    next_value: u32,
    active_keys: Vec<ActiveKey>,
    next_key: u64,
}

impl Generator {
    pub(crate) fn new(setup: &Setup, workload: Workload) -> Self {
        let config = Config::of(&setup.settings);
        let key_count = u64::from(config.key_count);
        Self {
            workload,
            config,
            servers: setup.nodes,
            clients: setup.workload.clients,
            max_gap: 2.0 * SECOND as f64 / setup.workload.rate,
            stop: setup.workload.stop,
            seed: draw::join(setup.seed, REQUESTS.0),
            draws: 0,
            time: setup.workload.start,
            tasks: 0,
            next_value: 0,
            active_keys: (0..key_count).map(|key| ActiveKey { key, writes: 0 }).collect(),
            next_key: key_count,
        }
    }

    /// The next task of the client with this index and its time, or `None` once the workload has stopped.
    pub(crate) fn next_for(&mut self, client: u32) -> Option<(Nanos, Task)> {
        loop {
            let gap = draw::unit(self.draw()) * self.max_gap;
            self.time = self.time.saturating_add((gap as Nanos).max(1));
            if self.has_stopped_by(self.time) {
                return None;
            }
            let owner = self.draw_below(self.clients);
            let task = self.task(owner);
            self.tasks += 1;
            if owner == client {
                return Some((self.time, task));
            }
        }
    }

    pub(crate) fn has_stopped_by(&self, time: Nanos) -> bool {
        time >= self.stop
    }

    /// One more than the highest key so far.
    pub(crate) fn key_limit(&self) -> u64 {
        self.next_key
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&self.active_keys[..])
    }

    fn draw(&mut self) -> u64 {
        self.draws += 1;
        draw::keyed(self.seed, self.draws)
    }

    fn draw_below(&mut self, bound: u32) -> u32 {
        draw::below(self.draw(), bound)
    }

    fn one_in(&mut self, count: u32) -> bool {
        self.draw_below(count) == 0
    }

    fn task(&mut self, client: u32) -> Task {
        let workload = self.workload;
        Task::Send(match workload {
            Workload::Echo => Request::Echo(format!("Please echo {}", self.draw_below(128))),
            Workload::UniqueIds => Request::Generate,
            Workload::Broadcast | Workload::GSet if self.one_in(2) => Request::ReadSet,
            Workload::Broadcast | Workload::GSet => {
                self.next_value += 1;
                Request::AddValue(self.next_value - 1)
            }
            // Maelstrom drops the negative half of the additions of `pn-counter`.
            Workload::GCounter if self.one_in(3) => Request::AddDelta(i64::from(self.draw_below(5))),
            Workload::PnCounter if self.one_in(2) => Request::AddDelta(i64::from(self.draw_below(10)) - 5),
            Workload::GCounter | Workload::PnCounter => Request::ReadCounter,
            Workload::LinKv => self.register_request(client),
            Workload::Kafka => return self.log_task(),
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = 1 + self.draw_below(self.config.max_txn_length);
                Request::Txn((0..length).map(|_| self.step()).collect())
            }
        })
    }

    /// Each group of two clients per server shares a key, and half of the group only reads.
    fn register_request(&mut self, client: u32) -> Request {
        let group_size = 2 * self.servers;
        let groups = u64::from(self.clients.div_ceil(group_size));
        let round = self.tasks / (REQUESTS_PER_REGISTER * groups);
        let key = round * groups + u64::from(client / group_size);
        let has_full_groups = self.clients.is_multiple_of(group_size);
        let reads = if has_full_groups { client % group_size < self.servers } else { self.one_in(2) };
        if reads {
            // Reading an earlier key reveals data that a crash or a new leader has lost since.
            let key = if self.one_in(8) { self.draw() % (key + 1) } else { key };
            return Request::Read { key };
        }
        let value = u64::from(self.draw_below(REGISTER_VALUES));
        if self.one_in(3) {
            Request::Write { key, value }
        } else {
            Request::Cas { key, from: u64::from(self.draw_below(REGISTER_VALUES)), to: value }
        }
    }

    fn log_task(&mut self) -> Task {
        let mut keys: Vec<u64> = (0..=self.draw_below(4)).map(|_| self.read_step().key).collect();
        keys.sort_unstable();
        keys.dedup();
        if self.one_in(8) {
            return Task::Assign { keys, restarts: self.one_in(8) };
        }
        match self.step() {
            Step { append: 0, .. } => Task::Poll(keys),
            Step { key, append } => Task::Send(Request::Send { key, msg: append as i64 }),
        }
    }

    /// Picks an index into `active_keys`. Each is half as likely as the one before it.
    fn key_index(&mut self) -> usize {
        self.draw().leading_zeros() as usize % self.active_keys.len()
    }

    fn read_step(&mut self) -> Step {
        let index = self.key_index();
        Step { key: self.active_keys[index].key, append: 0 }
    }

    /// A read, or a write of a key's next value. A key that has had all its writes is replaced.
    fn step(&mut self) -> Step {
        if self.one_in(2) {
            return self.read_step();
        }
        let index = self.key_index();
        let active = &mut self.active_keys[index];
        if active.writes == self.config.max_writes_per_key {
            *active = ActiveKey { key: self.next_key, writes: 0 };
            self.next_key += 1;
        }
        active.writes += 1;
        Step { key: active.key, append: u64::from(active.writes) }
    }
}
