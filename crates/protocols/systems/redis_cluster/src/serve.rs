//! Client commands, which a server executes, redirects or refuses as in `getNodeByQuery`.

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::NodeId;

use super::message::Change;
use super::params::PlantedBug;
use super::server::{AfterSync, Server, ServerCtx};
use netsplit_parts::client::{ASKING, Answer, Request};

/// The routing decision for a command.
enum Route {
    Local,
    Moved(u32),
    Ask(u32),
    /// CLUSTERDOWN.
    ClusterDown,
}

impl Server {
    fn route(&self, request: &Request) -> Route {
        let key = request.operation.key;
        let slot = self.plan.slot_of(key);
        if !self.is_cluster_ok {
            return Route::ClusterDown;
        }
        let Some(owner) = self.slots.owner(slot) else { return Route::ClusterDown };
        let is_asking = request.session == ASKING || self.plan.config.broken == PlantedBug::NoAsking;
        if owner == self.id {
            // A key that is missing from a migrating slot may already be on the target.
            return match self.migrating.owner(slot) {
                Some(target) if !self.data.items.contains_key(&key) => Route::Ask(target),
                _ => Route::Local,
            };
        }
        if self.importing.owner(slot).is_some() && is_asking { Route::Local } else { Route::Moved(owner) }
    }

    /// Returns whether this server would execute a request instead of redirecting it.
    pub(super) fn executes(&self, request: &Request) -> bool {
        matches!(self.route(request), Route::Local)
    }

    /// Handles a client's command, or queues it while a MIGRATE is in progress.
    pub(super) fn handle_command(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        if self.key_migration.is_some() {
            return self.blocked_commands.push(request);
        }
        let answer = match self.route(&request) {
            Route::Local => {
                self.served += 1;
                return self.serve(request, ctx);
            }
            Route::Moved(owner) => Answer::Redirect(Some(NodeId(owner))),
            Route::Ask(target) => Answer::RedirectOnce(NodeId(target)),
            Route::ClusterDown => {
                self.refused += 1;
                return request.reply(Answer::Refused(Cause::Unavailable), ctx);
            }
        };
        self.redirected += 1;
        ctx.count_for_scene(crate::scene::REDIRECTS);
        request.reply(answer, ctx);
    }

    fn serve(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let operation = request.operation;
        let may_write = !self.disk.has_write_error() && self.check_good_replicas(ctx);
        match operation.function {
            Function::Read => {
                let value = self.data.items.get(&operation.key).and_then(|values| values.last().copied());
                self.run_after_sync(AfterSync::Reply(request, Answer::Ok(value)), ctx);
            }
            Function::Write if may_write => {
                self.execute(Change::Set { key: operation.key, value: operation.value }, ctx);
                self.last_set_key = Some(operation.key);
                if self.plan.config.wait > 0 {
                    self.wait_for_replicas(request, ctx);
                } else {
                    self.run_after_sync(AfterSync::Reply(request, Answer::Ok(None)), ctx);
                }
            }
            _ => request.reply(Answer::Refused(Cause::Error), ctx),
        }
    }
}
