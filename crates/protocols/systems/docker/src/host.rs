//! The machine: it boots, dispatches events to the daemon and the containers, and saves their state.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_sim::node::{Action, Message, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};
use netsplit_sim::{Ctx, Node, NodeId, digest};

use crate::app::announce_target;
use crate::container::{Container, Health, PerService, Record, Service, State, Status};
use crate::daemon::{Daemon, StartCause, Task};
use crate::invariants::Invariants;
use crate::params::{Config, PlantedBug};

const JOURNAL_LENGTH: usize = 100;

pub(crate) type Context<'a> = Ctx<'a, Host>;

/// The host has no peers, so it exchanges messages only with clients.
#[derive(Clone, Copy, Debug)]
pub(crate) enum PeerMessage {}

impl Message for PeerMessage {
    fn kind(&self) -> u8 {
        match *self {}
    }

    fn digest(&self) -> u64 {
        match *self {}
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    /// The process with this run number has finished starting.
    Started(Service, u32),
    /// The process with this run number has finished shutting down.
    Terminated(Service, u32),
    Served {
        request: Request,
        run: u32,
        arrived: Nanos,
    },
    /// The daemon's task with this number is due.
    Task(Service, u32, Task),
    DaemonStarted,
    /// The `docker compose up` with this number checks its dependencies.
    ComposePoll(u32),
}

/// A snapshot of the host's state, valid until the next entry. The journal is only displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct JournalEntry {
    pub incarnation: u32,
    pub is_daemon_running: bool,
    pub is_site_up: bool,
    pub containers: PerService<Status>,
}

/// The contents of the disk. Each write replaces them atomically.
#[derive(Clone, Debug, Default)]
pub(crate) struct Checkpoint {
    records: PerService<Record>,
    journal: Arc<VecDeque<(Nanos, JournalEntry)>>,
}

impl Storage for Checkpoint {
    type Write = Self;

    fn apply(&mut self, write: Self) {
        *self = write;
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub config: Arc<Config>,
    pub containers: PerService<Container>,
    pub daemon: Daemon,
    /// The services that a running `docker compose up` has yet to start.
    pub compose_queue: &'static [Service],
    pub compose_runs: u32,
    /// The reason for each container's latest start, for the invariant checker.
    pub start_causes: PerService<Option<StartCause>>,
    /// The time since boot of the latest event that could change a container.
    pub now: Nanos,
    pub incarnation: u32,
    /// The journal's time at boot.
    pub booted_at: Nanos,
    pub journal: Arc<VecDeque<(Nanos, JournalEntry)>>,
    /// When each container's latest task was scheduled (time since boot), and its delay.
    pub task_spans: DisplayOnly<PerService<(Nanos, Nanos)>>,
    /// The time since boot at which the daemon last began to start.
    pub daemon_launched_at: DisplayOnly<Nanos>,
    /// The records of the last checkpoint, or `None` if the next one is overdue.
    written: Option<PerService<Record>>,
    pending_syncs: u32,
}

impl Host {
    pub(crate) fn new(config: Config) -> Self {
        Self {
            config: Arc::new(config),
            containers: PerService::default(),
            daemon: Daemon::Down,
            compose_queue: &[],
            compose_runs: 0,
            start_causes: PerService::default(),
            now: 0,
            incarnation: 0,
            booted_at: 0,
            journal: Arc::default(),
            task_spans: DisplayOnly::default(),
            daemon_launched_at: DisplayOnly::new(0),
            written: None,
            pending_syncs: 0,
        }
    }

    /// Whether the containers' current state would survive a power failure.
    pub(crate) fn is_durable(&self) -> bool {
        self.written.is_some() && self.pending_syncs == 0
    }

    /// Begins the run with a project that is up and healthy.
    fn start_warm(&mut self, ctx: &mut Context<'_>) {
        self.containers[Service::Migrate].record.state = State::Exited;
        for service in [Service::Db, Service::Web] {
            self.containers[service].record.state = State::Running;
            self.listen(service, ctx);
            self.start_health_checks(service, Health::Healthy, ctx);
        }
    }

    /// Saves the records and the journal if either has changed.
    fn checkpoint(&mut self, ctx: &mut Context<'_>) {
        self.now = ctx.elapsed();
        let entry = JournalEntry {
            incarnation: self.incarnation,
            is_daemon_running: self.daemon == Daemon::Running,
            is_site_up: self.containers[Service::Web].is_serving()
                && self.containers[Service::Db].is_serving(),
            containers: PerService(self.containers.0.map(|container| container.status())),
        };
        if self.journal.back().is_none_or(|(_, last)| *last != entry) {
            let journal = Arc::make_mut(&mut self.journal);
            if journal.len() == JOURNAL_LENGTH {
                journal.pop_front();
            }
            journal.push_back((self.booted_at + self.now, entry));
            self.written = None;
        }
        let mut records = PerService(self.containers.0.map(|container| container.record));
        if self.config.broken == PlantedBug::ForgetsStop {
            records.0.iter_mut().for_each(|record| record.is_manually_stopped = false);
        }
        if self.written != Some(records) {
            self.written = None;
            if ctx.write(Checkpoint { records, journal: Arc::clone(&self.journal) }).is_ok() {
                self.written = Some(records);
                self.pending_syncs += 1;
                ctx.sync(0);
            }
        }
    }
}

impl Node for Host {
    type Message = Envelope<PeerMessage>;
    type Timer = Timer;
    type Disk = Checkpoint;
    type Watch = Invariants;

    fn start(&mut self, disk: &Checkpoint, ctx: &mut Context<'_>) {
        self.recall(disk);
        self.incarnation = ctx.incarnation();
        announce_target(ctx);
        self.booted_at = ctx.clock().max(self.journal.back().map_or(0, |(at, _)| *at));
        if self.incarnation > 0 {
            self.launch_daemon(ctx);
        } else {
            self.daemon = Daemon::Running;
            if self.config.already_running {
                self.start_warm(ctx);
            } else {
                self.compose_up(ctx);
            }
        }
        self.checkpoint(ctx);
    }

    fn recall(&mut self, disk: &Checkpoint) -> bool {
        self.containers =
            PerService(disk.records.0.map(|record| Container { record, ..Container::default() }));
        self.journal = Arc::clone(&disk.journal);
        true
    }

    fn receive(&mut self, _: NodeId, message: Envelope<PeerMessage>, ctx: &mut Context<'_>) {
        if let Envelope::Client(ClientMessage::Request(request)) = message {
            self.accept(request, ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Served { request, run, arrived } => return self.respond(&request, run, arrived, ctx),
            Timer::Started(service, run) if run == self.containers[service].run => {
                self.finish_startup(service, ctx)
            }
            Timer::Terminated(service, run) if run == self.containers[service].run => {
                self.exit(service, 0, ctx)
            }
            Timer::Task(service, number, task) if number == self.containers[service].task => {
                self.run_task(service, task, ctx)
            }
            Timer::DaemonStarted => self.restore(ctx),
            Timer::ComposePoll(number) if number == self.compose_runs => self.continue_compose(ctx),
            _ => return,
        }
        self.checkpoint(ctx);
    }

    fn synced(&mut self, _: u64, _: &mut Context<'_>) {
        self.pending_syncs -= 1;
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        let has_effect = self.execute(&action.id, ctx);
        self.checkpoint(ctx);
        has_effect
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(self.containers, self.daemon, self.compose_queue.first(), self.compose_runs))
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::host(self, status, detail)
    }
}
