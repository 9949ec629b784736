//! The DNS service, which stores the plans and the record, and answers clients' lookups.

use netsplit_parts::client::{Answer, ClientMessage};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus, Storage};
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use crate::REPAIR;
use crate::node::{Member, Message, Timer};

/// The plans from `oldest` to `newest`, and the record, which points to the plan `active`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Zone {
    pub oldest: u64,
    pub newest: u64,
    pub active: u64,
}

impl Zone {
    /// Whether the active plan has been deleted, so that the record has no addresses.
    pub(crate) fn is_record_empty(self) -> bool {
        self.active < self.oldest
    }
}

impl Default for Zone {
    fn default() -> Self {
        Self { oldest: 1, newest: 1, active: 1 }
    }
}

impl Storage for Zone {
    type Write = Self;

    fn apply(&mut self, zone: Self) {
        *self = zone;
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Service {
    is_conditional: bool,
    pub zone: Zone,
}

impl Service {
    pub(crate) fn new(is_conditional: bool) -> Self {
        Self { is_conditional, zone: Zone::default() }
    }

    /// Replaces the zone. Returns false if the disk is full.
    fn store(&mut self, zone: Zone, ctx: &mut Ctx<'_, Member>) -> bool {
        let is_written = ctx.write(zone).is_ok();
        if is_written {
            self.zone = zone;
            ctx.group_sync(0);
        }
        is_written
    }

    /// Points the record at `plan`. Returns whether the update was accepted.
    fn apply(&mut self, plan: u64, enactor: NodeId, ctx: &mut Ctx<'_, Member>) -> bool {
        let Zone { active, newest, .. } = self.zone;
        let note = |id| Text::new(id).with("enactor", enactor).with("plan", plan).with("active", active);
        // An update replaces the active plan, so that plan has to exist.
        if self.zone.is_record_empty() {
            ctx.note(|| note("dns-cannot-replace"));
            return false;
        }
        if self.is_conditional && plan < active {
            ctx.notable(|| note("dns-rejects-older"));
            return false;
        }
        if plan > newest || !self.store(Zone { active: plan, ..self.zone }, ctx) {
            return false;
        }
        if plan < active {
            ctx.notable(|| note("dns-overwrites"));
        } else {
            ctx.note(|| note("dns-applies"));
        }
        true
    }

    fn delete_before(&mut self, plan: u64, enactor: NodeId, ctx: &mut Ctx<'_, Member>) {
        let before = self.zone;
        self.store(Zone { oldest: plan.clamp(before.oldest, before.newest), ..before }, ctx);
        if self.zone.is_record_empty() && !before.is_record_empty() {
            ctx.notable(|| {
                Text::new("dns-deletes-active").with("enactor", enactor).with("plan", before.active)
            });
        }
    }
}

impl Role<Member> for Service {
    fn start(&mut self, disk: &Zone, _: &mut Ctx<'_, Member>) {
        self.zone = *disk;
    }

    fn recall(&mut self, disk: &Zone) -> bool {
        self.zone = *disk;
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Message>, ctx: &mut Ctx<'_, Member>) {
        let zone = self.zone;
        match message {
            Envelope::Client(ClientMessage::Request(lookup)) => {
                let answer =
                    if zone.is_record_empty() { Answer::Refused(Cause::Error) } else { Answer::Ok(None) };
                lookup.reply(answer, ctx);
            }
            Envelope::Server(Message::NewPlan) => {
                self.store(Zone { newest: zone.newest + 1, ..zone }, ctx);
            }
            Envelope::Server(Message::Poll) => {
                ctx.send(from, Envelope::Server(Message::PlanStatus(zone.newest, zone.active)));
            }
            Envelope::Server(Message::UpdateRecord(plan)) => {
                let is_accepted = self.apply(plan, from, ctx);
                ctx.send(from, Envelope::Server(Message::UpdateResult(plan, is_accepted)));
            }
            Envelope::Server(Message::Cleanup(plan)) => self.delete_before(plan, from, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let plan = self.zone.newest;
        let is_repaired = action.id == REPAIR && self.store(Zone { active: plan, ..self.zone }, ctx);
        if is_repaired {
            ctx.notable(|| Text::new("dns-repaired").with("plan", plan));
        }
        is_repaired
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.zone.oldest, self.zone.newest, self.zone.active])
    }

    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        let Zone { oldest, newest, active } = self.zone;
        let facts = [("dns-active", active), ("dns-oldest", oldest), ("dns-newest", newest)];
        let mut view = NodeView::new(Body::Ring, "role-dns-service");
        view.caption = format!("#{active}");
        view.items.extend(facts.map(|(label, plan)| Item::fact(label, plan.to_string())));
        view
    }
}
