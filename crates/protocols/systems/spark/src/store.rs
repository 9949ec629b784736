//! The output store, with the commit protocol of Hadoop's `FileOutputCommitter`, version 1.
//!
//! An attempt writes a temporary file. Committing the task renames that file after its partition, and replaces the
//! file of any earlier attempt. Committing the job publishes the committed files and deletes all others.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_parts::declare::Role;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::small::Map;
use netsplit_sim::view::{Detail, NodeView, Text};
use netsplit_sim::{NodeId, digest, draw};

use crate::input::KEYS;
use crate::member::{Context, Disk, Environment, Member, Timer, Write};
use crate::message::{JobId, Message, TaskDescription, TaskId};
use crate::operators::Row;
use crate::params::PlantedBug;

/// The name of a committed file. Only a planted bug includes the attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FileName {
    pub partition: u32,
    attempt: Option<TaskId>,
}

#[derive(Clone, Debug)]
pub(crate) enum Change {
    Write(JobId, TaskId, Arc<[Row]>),
    CommitTask(TaskId, FileName),
    CommitJob(JobId),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct OutputFiles {
    /// The latest job that has written anything. The next two fields are its files.
    pub job: JobId,
    temporary: Map<TaskId, Arc<[Row]>>,
    pub committed: Map<FileName, Arc<[Row]>>,
    /// The latest job that was committed, or 0 for none. The next field is its output.
    pub published_job: JobId,
    pub published: Map<FileName, Arc<[Row]>>,
}

impl OutputFiles {
    pub(crate) fn apply(&mut self, change: Change) {
        match change {
            Change::Write(job, task, rows) => {
                self.switch_to(job);
                self.temporary.insert(task, rows);
            }
            Change::CommitTask(task, name) => {
                self.committed.extend(self.temporary.remove(&task).map(|rows| (name, rows)));
            }
            Change::CommitJob(job) => {
                self.switch_to(job);
                self.temporary.clear();
                (self.published_job, self.published) = (job, std::mem::take(&mut self.committed));
            }
        }
    }

    /// Deletes what an abandoned job has left behind.
    fn switch_to(&mut self, job: JobId) {
        if self.job != job {
            self.job = job;
            self.temporary.clear();
            self.committed.clear();
        }
    }

    fn is_open(&self, job: JobId) -> bool {
        job >= self.job && job > self.published_job
    }

    pub(crate) fn rows(&self) -> impl Iterator<Item = &Row> {
        self.published.values().flat_map(|rows| rows.iter())
    }

    /// Adds up the published rows by key.
    pub(crate) fn values(&self) -> Vec<u64> {
        let mut values = vec![0; KEYS as usize];
        self.rows().for_each(|row| values[usize::from(row.key)] += u64::from(row.value));
        values
    }

    /// Returns a hash of the published rows that does not depend on their order.
    pub(crate) fn checksum(&self) -> u32 {
        self.rows().fold(0, |sum: u32, row| sum.wrapping_add(draw::mix(digest::hashed(row)) as u32))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Store {
    pub env: Arc<Environment>,
    pub files: OutputFiles,
    /// The requests that wait for a sync, oldest first, each with its sender and its task or job.
    unsynced: VecDeque<(NodeId, u64)>,
}

impl Store {
    pub(crate) fn new(env: Arc<Environment>) -> Self {
        Self { env, files: OutputFiles::default(), unsynced: VecDeque::new() }
    }

    fn file_name(&self, task: &TaskDescription) -> FileName {
        let names_attempt = self.env.config.broken == PlantedBug::CommitsEveryAttempt;
        FileName { partition: task.partition, attempt: names_attempt.then_some(task.id) }
    }
}

impl Role<Member> for Store {
    fn recall(&mut self, disk: &Disk) -> bool {
        self.files = disk.output.clone();
        true
    }

    fn start(&mut self, _: &Disk, ctx: &mut Context<'_>) {
        if ctx.incarnation() > 0 {
            let count = self.files.committed.len() + self.files.published.len();
            ctx.note(|| Text::new("spark-store-restarts").with("count", count as u64));
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        let (request, is_valid, change) = match message {
            Message::WriteOutput(task, rows) => {
                (task.id, self.files.is_open(task.job), Change::Write(task.job, task.id, rows))
            }
            Message::CommitTask(task) => {
                let has_file = self.files.temporary.contains_key(&task.id);
                (task.id, has_file, Change::CommitTask(task.id, self.file_name(&task)))
            }
            Message::CommitJob(job) => (job, self.files.is_open(job), Change::CommitJob(job)),
            _ => return,
        };
        if !is_valid || ctx.write(Write::Output(change.clone())).is_err() {
            return self.env.send(from, Message::StoreReply(request, false), ctx);
        }
        match change {
            Change::Write(..) => {}
            Change::CommitTask(_, name) => {
                ctx.note(|| {
                    Text::new("spark-commits-task").with("partition", name.partition).with("host", from)
                });
            }
            Change::CommitJob(_) => ctx.note(|| Text::new("spark-publishes")),
        }
        self.files.apply(change);
        self.unsynced.push_back((from, request));
        ctx.sync(0);
    }

    fn timer(&mut self, _: Timer, _: &mut Context<'_>) {}

    fn synced(&mut self, _: u64, ctx: &mut Context<'_>) {
        if let Some((sender, request)) = self.unsynced.pop_front() {
            self.env.send(sender, Message::StoreReply(request, true), ctx);
        }
    }

    fn digest(&self) -> u64 {
        let files = &self.files;
        digest::of(&[
            files.job,
            files.committed.len() as u64,
            files.published_job,
            u64::from(files.checksum()),
        ])
    }

    fn heap_bytes(&self) -> usize {
        let count = self.files.temporary.len() + self.files.committed.len() + self.files.published.len();
        // The disk has a second list.
        2 * count * size_of::<(FileName, Arc<[Row]>)>()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::store(self, detail)
    }
}
