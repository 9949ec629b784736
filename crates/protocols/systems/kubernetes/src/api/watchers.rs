//! The API server's side of list and watch.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::{ApiServer, RequestId};
use crate::client::CONNECTION_TIMEOUT;
use crate::member::Context;
use crate::message::{Message, Update, send};
use crate::objects::{Change, Scope};

const BOOKMARK_INTERVAL: Nanos = CONNECTION_TIMEOUT / 3;

#[derive(Clone, Debug)]
pub(super) struct Watcher {
    watch: u64,
    scope: Scope,
    /// The number of updates sent. It is 0 while the client waits for its list.
    sequence: u64,
    sent_at: Nanos,
}

impl Watcher {
    fn send(&mut self, client: NodeId, revision: u64, changes: Vec<Change>, ctx: &mut Context<'_>) {
        let update = Update { watch: self.watch, sequence: self.sequence, revision, changes: changes.into() };
        send(client, Message::WatchEvents(update), ctx);
        self.sequence += 1;
        self.sent_at = ctx.elapsed();
    }

    /// Whether the client has restarted since it sent a request. Both numbers begin with its incarnation.
    fn is_newer_than(&self, request: u64) -> bool {
        self.watch >> 32 > request >> 32
    }
}

impl ApiServer {
    pub(super) fn open_watch(&mut self, client: NodeId, watch: u64, scope: Scope, ctx: &mut Context<'_>) {
        if self.watchers.get(&client).is_none_or(|watcher| watcher.watch < watch) {
            self.watchers.insert(client, Watcher { watch, scope, sequence: 0, sent_at: 0 });
            self.send_lists(ctx);
        }
    }

    pub(super) fn is_from_dead_process(&self, (client, request): RequestId) -> bool {
        self.watchers.get(&client).is_some_and(|watcher| watcher.is_newer_than(request))
    }

    /// Sends each new watcher its list, once the writes of its previous process have been decided.
    pub(super) fn send_lists(&mut self, ctx: &mut Context<'_>) {
        for (client, watcher) in self.watchers.iter_mut().filter(|(_, watcher)| watcher.sequence == 0) {
            let has_old_write = self
                .pending
                .keys()
                .any(|(writer, request)| writer == client && watcher.is_newer_than(*request));
            if self.is_ready && !has_old_write {
                watcher.send(*client, self.cache.revision, self.cache.list(watcher.scope), ctx);
            }
        }
    }

    pub(super) fn broadcast_changes(&mut self, ctx: &mut Context<'_>) {
        for (client, watcher) in self.watchers.iter_mut().filter(|(_, watcher)| watcher.sequence > 0) {
            let changes = self.latest_changes.iter().filter_map(|transition| {
                let object = transition.object().filter(|object| watcher.scope.covers(object))?;
                Some(Change { key: object.meta().key, object: transition.new.clone() })
            });
            let changes: Vec<Change> = changes.collect();
            if !changes.is_empty() {
                watcher.send(*client, self.cache.revision, changes, ctx);
            }
        }
    }

    pub(super) fn send_bookmarks(&mut self, ctx: &mut Context<'_>) {
        for (client, watcher) in self.watchers.iter_mut() {
            if watcher.sequence > 0 && ctx.elapsed() >= watcher.sent_at + BOOKMARK_INTERVAL {
                watcher.send(*client, self.cache.revision, Vec::new(), ctx);
            }
        }
    }
}
