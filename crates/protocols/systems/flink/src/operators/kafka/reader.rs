//! Reads from Kafka (`KafkaSource`). The offsets come from the checkpoint, and never from a consumer group.

use std::sync::Arc;

use netsplit_parts::connector::{self, Request, Response};

use super::call;
use crate::message::Attempt;
use crate::operators::reader::Fetched;
use crate::process::Context;
use crate::record::Record;

#[derive(Clone, Debug)]
pub(crate) struct KafkaReader {
    attempt: Attempt,
    /// The records of the fetch whose responses are arriving. Those of two fetches never mix.
    records: Vec<Record>,
}

impl KafkaReader {
    pub(crate) fn new(attempt: Attempt) -> Self {
        Self { attempt, records: Vec::new() }
    }

    pub(super) fn fetch(&self, partition: u32, offset: u64, ctx: &mut Context<'_>) {
        call(self.attempt, Request::Fetch { partition, offset }, ctx);
    }

    pub(in crate::operators) fn receive_from_kafka(&mut self, response: Response) -> Option<Fetched> {
        match response {
            Response::Record { record: connector::Record { offset, key, time, token }, .. } => {
                self.records.push(Record { key, time, number: offset, count: 1, token });
                None
            }
            Response::Fetched { partition, next, .. } => {
                Some(Fetched { partition, next, records: Arc::new(std::mem::take(&mut self.records)) })
            }
            _ => None,
        }
    }
}
