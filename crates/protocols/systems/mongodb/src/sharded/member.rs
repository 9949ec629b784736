//! Embeds a replica set member in a node of the sharded cluster. The member runs unchanged, and its primary
//! stores cluster metadata alongside the clients' documents.

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::Ctx;

use super::super::message::Mongo;
use super::super::oplog::{Op, OpTime};
use super::super::server::{Server, ServerCtx};
use super::message::Sharded;
use super::{Member, Timer};
use netsplit_parts::host::Envelope;

fn wrap_message(message: Envelope<Mongo>) -> Envelope<Sharded> {
    match message {
        Envelope::Client(message) => Envelope::Client(message),
        Envelope::Server(message) => Envelope::Server(Sharded::Member(message)),
    }
}

/// Runs `run` on the member, in the member's own context.
pub(super) fn with_member<R>(
    server: &mut Server,
    ctx: &mut Ctx<'_, Member>,
    run: impl FnOnce(&mut Server, &mut ServerCtx<'_>) -> R,
) -> R {
    ctx.scoped(0, &wrap_message, &Timer::Member, &|write| write, |ctx| run(server, ctx))
}

/// Writes documents, or deletes those whose value is `None`. Returns the last entry's optime.
pub(super) fn write_documents(
    server: &mut Server,
    documents: &[(u64, Option<u64>)],
    ctx: &mut Ctx<'_, Member>,
) -> OpTime {
    let node = ctx.me();
    with_member(server, ctx, |server, ctx| {
        for (key, value) in documents {
            let function = if value.is_some() { Function::Write } else { Function::Delete };
            let number = server.oplog.last().at + 1;
            let operation = Operation { number, function, key: *key, value: value.unwrap_or(0), expected: 0 };
            server.append_as_primary(Op::Write(node, operation), ctx);
        }
        server.flush(ctx);
        server.finish_event(ctx);
        server.oplog.last()
    })
}
