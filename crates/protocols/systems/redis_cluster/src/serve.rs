//! Client commands, which a server executes, redirects or refuses as in `getNodeByQuery`.

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::NodeId;

use super::message::Change;
use super::params::Broken;
use super::server::{Server, ServerCtx, Then};
use netsplit_parts::client::{ASKING, Answer, ClientMessage, Reply, Request};

/// The routing decision for a command.
enum Who {
    Here,
    /// MOVED.
    Moved(u32),
    /// ASK.
    Ask(u32),
    /// CLUSTERDOWN.
    Nobody,
}

impl Server {
    pub(super) fn reply(&self, request: &Request, answer: Answer, ctx: &mut ServerCtx<'_>) {
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }

    fn who(&self, request: &Request) -> Who {
        let key = request.operation.key;
        let slot = self.plan.slot(key);
        let Some(owner) = self.slots.owner(slot).filter(|_| self.fine) else { return Who::Nobody };
        let asked = request.session == ASKING || self.plan.config.broken == Broken::NoAsking;
        if owner == self.me {
            let missing = !self.data.items.contains_key(&key);
            return self.migrating.owner(slot).filter(|_| missing).map_or(Who::Here, Who::Ask);
        }
        if self.importing.owner(slot).is_some() && asked { Who::Here } else { Who::Moved(owner) }
    }

    /// Handles a client's command, or queues it while a MIGRATE is in progress.
    pub(super) fn command(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        if self.moving.is_some() {
            return self.held.push(request);
        }
        let answer = match self.who(&request) {
            Who::Here => {
                self.served += 1;
                return self.serve(request, ctx);
            }
            Who::Moved(owner) => Answer::Redirect(Some(NodeId(owner))),
            Who::Ask(target) => Answer::Once(NodeId(target)),
            Who::Nobody => {
                self.refused += 1;
                return self.reply(&request, Answer::Refused(Cause::Unavailable), ctx);
            }
        };
        self.redirected += 1;
        self.reply(&request, answer, ctx);
    }

    fn serve(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let asked = request.operation;
        match asked.function {
            Function::Read => {
                let value = self.data.items.get(&asked.key).and_then(|values| values.last().copied());
                self.after(Then::Reply(request, Answer::Ok(value)), ctx);
            }
            Function::Write if !self.disk.has_write_error() => {
                self.execute(Change::Set(asked.key, asked.value), ctx);
                self.set = Some(asked.key);
                if self.plan.config.wait > 0 {
                    self.wait(request, ctx);
                } else {
                    self.after(Then::Reply(request, Answer::Ok(None)), ctx);
                }
            }
            _ => self.reply(&request, Answer::Refused(Cause::Error), ctx),
        }
    }
}
