//! The map output on a host's disk, and the server that other tasks fetch it from.

use std::sync::Arc;

use netsplit_sim::small::Map;

use super::Host;
use crate::message::{ExecutorId, JobId, Message, Source, TaskDescription};
use crate::operators::{self, Row};
use crate::plan::StageId;

/// The output of one map task.
#[derive(Clone, Debug)]
pub(crate) struct MapFile {
    pub executor: ExecutorId,
    pub task: TaskDescription,
    pub rows: Arc<[Row]>,
}

/// The files of the latest job. Each executor has its own directory.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShuffleFiles {
    pub job: JobId,
    files: Map<(ExecutorId, StageId, u32), Arc<[Row]>>,
}

impl ShuffleFiles {
    pub(crate) fn add(&mut self, MapFile { executor, task, rows }: MapFile) {
        if task.job > self.job {
            *self = Self { job: task.job, files: Map::new() };
        }
        if task.job == self.job {
            self.files.insert((executor, task.stage, task.partition), rows);
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.files.len()
    }
}

impl Host {
    /// Returns whether a process on this host serves an executor's files: the shuffle service, or the executor.
    fn serves(&self, executor: ExecutorId) -> bool {
        self.env.config.shuffle_service || self.executor == Some(executor)
    }

    pub(crate) fn served_file_count(&self) -> usize {
        self.files.files.keys().filter(|(executor, ..)| self.serves(*executor)).count()
    }

    /// Answers a task's request for its blocks of some map outputs.
    pub(super) fn serve(&self, task: TaskDescription, index: u32, source: &Source) -> Message {
        if !self.serves(source.executor) {
            return Message::ConnectionRefused { task: task.id, index };
        }
        let partitions = self.env.plan.stage(task.stage).tasks;
        let mut rows = Vec::new();
        for map in source.partitions.iter() {
            match self.files.files.get(&(source.executor, source.stage, *map)) {
                Some(file) if self.files.job == task.job => {
                    rows.extend_from_slice(operators::block(file, task.partition, partitions));
                }
                _ => return Message::ChunkFetchFailure { task: task.id, index },
            }
        }
        Message::ChunkFetchSuccess { task: task.id, index, rows: rows.into() }
    }
}
