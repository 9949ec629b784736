//! Storage of a classic queue (`rabbit_classic_queue_index_v2`).
//!
//! The queue writes a persistent message to its files and confirms it without fsync. A confirmed message therefore survives a killed
//! process, but a power failure loses it unless the kernel has written it back. The files are modeled as a journal of the queue's
//! commands. The journal uses the log type of quorum queues, but no Raft protocol runs on it.

use netsplit_sim::node::{Ctx, DiskFull};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::command::{CommandKind, Sender};
use super::params::Delivery;
use super::{Broker, MAIN, Member, Write};
use netsplit_parts::raft::{self, Command, Entry, Payload};

/// How long the supervisor waits before it restarts a broker that crashed.
const RESTART_DELAY: Nanos = SECOND;
/// The ticket of the sync that makes the queue's declaration durable. It belongs to no Raft group, and nothing waits for it.
const DECLARATION_TICKET: u64 = u64::MAX;

impl Broker {
    /// Starts the queue with what its journal holds.
    pub(super) fn recover_classic(&mut self, ctx: &mut Ctx<'_, Member>) {
        let is_new = self.queues[MAIN as usize].replica.log.last_index() == 0;
        if self.incarnation > 0 {
            ctx.note(|| Text::new("rabbitmq-reloads"));
        }
        if is_new && self.incarnation > 0 {
            self.propose(MAIN, CommandKind::DiskLost.encode(Sender::default()), ctx);
        }
        self.propose(MAIN, CommandKind::Recover.encode(Sender::default()), ctx);
        if !is_new && self.plan.config.delivery_mode == Delivery::Transient {
            self.propose(MAIN, CommandKind::DropTransient.encode(Sender::default()), ctx);
        }
        if is_new {
            ctx.sync(DECLARATION_TICKET);
        }
    }

    /// Appends a command to the journal, which commits it immediately.
    ///
    /// If the disk has no space for a persistent message, the broker crashes. Other commands need no new disk
    /// space in RabbitMQ, so they take effect anyway and are written later.
    pub(super) fn append_to_journal(
        &mut self,
        command: Command,
        ctx: &mut Ctx<'_, Member>,
    ) -> Result<(), DiskFull> {
        let replica = &mut self.queues[MAIN as usize].replica;
        let entry = Entry { term: 0, payload: Payload::Command(command) };
        let mut unwritten = replica.log.slice(replica.durable_index, replica.log.last_index());
        unwritten.push(entry);
        let needs_space = matches!(CommandKind::decode(&command).0, CommandKind::Enqueue { .. })
            && self.plan.config.delivery_mode == Delivery::Persistent;
        match ctx
            .write(Write::Log(MAIN, raft::Write::Log { after: replica.durable_index, entries: unwritten }))
        {
            Ok(()) => replica.durable_index = replica.log.last_index() + 1,
            Err(error) if needs_space => {
                ctx.notable(|| Text::new("rabbitmq-write-failed"));
                ctx.exit(RESTART_DELAY);
                return Err(error);
            }
            Err(DiskFull) => {}
        }
        replica.log.push(entry);
        replica.commit = replica.log.last_index();
        Ok(())
    }
}
