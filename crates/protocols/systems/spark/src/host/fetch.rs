//! The shuffle read: a task fetches its blocks from one executor after another, and retries after network errors.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::view::{Arg, Text};

use super::task::{Step, Task, Wait};
use crate::member::Context;
use crate::message::{Locations, Message, Source, TaskEnd};
use crate::operators::Row;
use crate::params::PlantedBug;

const FIRST_SOURCE: Purpose = Purpose::named("spark.first_source");

#[derive(Clone, Debug, Default)]
pub(super) struct Fetcher {
    sources: Arc<[Source]>,
    /// Tasks begin with a random source, so that they do not all ask the same host at once.
    first: u32,
    fetched: u32,
    /// The number of retries for the current source.
    retries: u32,
    /// Whether the current try has opened its connection.
    is_connected: bool,
}

impl Fetcher {
    pub(crate) fn share_fetched(&self) -> f64 {
        if self.sources.is_empty() { 1.0 } else { f64::from(self.fetched) / self.sources.len() as f64 }
    }
}

impl Task {
    /// Returns the source that is being fetched or is next, or `None` if all have been fetched.
    pub(crate) fn source(&self) -> Option<&Source> {
        let Fetcher { sources, first, fetched, .. } = &self.fetcher;
        ((*fetched as usize) < sources.len()).then(|| &sources[(first + fetched) as usize % sources.len()])
    }

    fn text(&self, id: &'static str) -> Text {
        let name = self.env.plan.task_name(self.description.stage, self.description.partition);
        let text = Text::new(id).with("task", name);
        self.source().into_iter().fold(text, |text, source| text.with("host", source.executor.host))
    }

    pub(super) fn receive_locations(&mut self, locations: Locations, ctx: &mut Context<'_>) -> Step {
        match locations {
            _ if self.wait != Wait::Locations => Step::Continue,
            Locations::Complete { sources, .. } => self.start_fetching(sources, ctx),
            Locations::Missing(parent) => {
                ctx.note(|| self.text("spark-no-location"));
                Step::End(TaskEnd::FetchFailed { parent, location: None })
            }
        }
    }

    pub(super) fn start_fetching(&mut self, sources: Arc<[Source]>, ctx: &mut Context<'_>) -> Step {
        let first = draw::below(ctx.draw(FIRST_SOURCE, self.description.id), sources.len() as u32);
        self.fetcher = Fetcher { sources, first, ..Fetcher::default() };
        self.fetch(ctx)
    }

    pub(super) fn fetch(&mut self, ctx: &mut Context<'_>) -> Step {
        let Some(source) = self.source().cloned() else { return Step::Continue };
        let host = source.executor.host;
        self.fetcher.is_connected = ctx.can_connect(host);
        let request =
            Message::FetchShuffleBlocks { task: self.description, index: self.fetcher.fetched, source };
        self.ask(host, request, Wait::Blocks, ctx)
    }

    pub(super) fn receive_blocks(&mut self, index: u32, rows: &[Row], ctx: &mut Context<'_>) -> Step {
        let Some(source) = self.source().filter(|_| index == self.fetcher.fetched) else {
            return Step::Continue;
        };
        let parents = self.env.plan.stage(self.description.stage).parents;
        self.add_input(usize::from(source.stage != parents[0]), rows);
        (self.fetcher.fetched, self.fetcher.retries) = (index + 1, 0);
        self.wait_for(Wait::Nothing, None, ctx);
        self.advance(ctx)
    }

    /// Calls `handle` if the error is about the fetch that the task is waiting for.
    pub(super) fn handle_fetch_error(
        &mut self,
        index: u32,
        handle: fn(&mut Self, &mut Context<'_>) -> Step,
        ctx: &mut Context<'_>,
    ) -> Step {
        if self.wait == Wait::Blocks && index == self.fetcher.fetched {
            handle(self, ctx)
        } else {
            Step::Continue
        }
    }

    /// Handles a timeout or a reset. A host that has accepted the connection is tried again, even if the driver has
    /// given up on its executor.
    pub(super) fn handle_io_error(&mut self, ctx: &mut Context<'_>) -> Step {
        if self.fetcher.is_connected { self.retry_fetch(ctx) } else { self.handle_failed_connect(ctx) }
    }

    /// Handles a connection that could not be opened. Retries are pointless if the files were served by an executor
    /// that is dead, so the task first asks the driver (`NettyBlockTransferService.fetchBlocks`). The driver knows
    /// nothing about the shuffle service.
    pub(super) fn handle_failed_connect(&mut self, ctx: &mut Context<'_>) -> Step {
        match self.source() {
            Some(source) if !self.env.config.shuffle_service => {
                let request = Message::IsExecutorAlive(self.description.id, source.executor);
                self.ask(self.env.driver(), request, Wait::Liveness, ctx)
            }
            _ => self.retry_fetch(ctx),
        }
    }

    pub(super) fn receive_liveness(&mut self, is_alive: bool, ctx: &mut Context<'_>) -> Step {
        match self.wait {
            Wait::Liveness if is_alive => self.retry_fetch(ctx),
            Wait::Liveness => self.give_up_fetch(ctx),
            _ => Step::Continue,
        }
    }

    fn retry_fetch(&mut self, ctx: &mut Context<'_>) -> Step {
        let (limit, delay) = (self.env.config.fetch_retries, self.env.config.fetch_retry_wait);
        if self.fetcher.retries == limit {
            return self.give_up_fetch(ctx);
        }
        self.fetcher.retries += 1;
        ctx.note(|| {
            let text = self.text("spark-retries-fetch").with("delay", Arg::Time(delay));
            text.with("retry", self.fetcher.retries).with("limit", limit)
        });
        self.wait_for(Wait::FetchRetry, Some(delay), ctx);
        Step::Continue
    }

    pub(super) fn give_up_fetch(&mut self, ctx: &mut Context<'_>) -> Step {
        ctx.note(|| self.text("spark-gives-up-fetch"));
        let skips_blocks = self.env.config.broken == PlantedBug::SkipsLostBlocks;
        match self.source() {
            Some(source) if !skips_blocks => Step::End(TaskEnd::FetchFailed {
                parent: source.stage,
                location: Some((source.executor, source.partitions[0])),
            }),
            _ => self.receive_blocks(self.fetcher.fetched, &[], ctx),
        }
    }
}
