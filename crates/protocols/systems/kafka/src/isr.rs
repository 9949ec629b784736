//! Changes to the in-sync replicas (ISR). A leader proposes a new ISR to the active controller, and waits for
//! the larger of the old and new sets until the response arrives (`AlterPartitionManager`).

use std::sync::Arc;

use netsplit_sim::node::Ctx;
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{Kafka, Verdict, Wish};
use super::{Member, Mistake, REQUEST, Timer, say};

impl Broker {
    /// Proposes removing the followers that have lagged for longer than replica.lag.time.max.ms.
    pub(super) fn shrink(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, lag, me) = (ctx.elapsed(), self.plan.config.lag, self.me);
        let mut early = Vec::new();
        for (partition, replica) in self.replicas.iter_mut() {
            let end = replica.log.end();
            let Some(lead) = replica.lead.as_mut().filter(|lead| lead.wish.is_none()) else { continue };
            let slow = |node: &u32| {
                lead.remotes.iter().any(|remote| remote.node == *node && !remote.caught_up(end, now, lag))
            };
            let rest: Vec<u32> = lead.isr.iter().copied().filter(|node| *node == me || !slow(node)).collect();
            if rest.len() < lead.isr.len() {
                ctx.notable(|| {
                    let text = Text::new("kafka-shrinks").with("partition", self.plan.name(*partition));
                    text.with("isr", super::names(&rest))
                });
                if self.plan.config.broken == Mistake::Shrinks {
                    lead.isr.clone_from(&rest);
                    early.push(*partition);
                }
                lead.wish = Some(rest);
            }
        }
        early.into_iter().for_each(|partition| self.risen(partition, ctx));
        self.alter(ctx);
        ctx.set_timer(lag / 2, Timer::Isr);
    }

    /// Sends the proposed ISRs to the controller, with at most one request in flight.
    pub(super) fn alter(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (None, Some(epoch)) = (self.altering, self.registration) else { return };
        let wish = |(partition, replica): (&u32, &mut Replica)| {
            let lead = replica.lead.as_mut().filter(|lead| !lead.stale)?;
            let isr = lead.wish.clone()?;
            lead.asked_in = Some(lead.epoch);
            Some(Wish { partition: *partition, leader_epoch: replica.epoch, epoch: lead.epoch, isr })
        };
        let wishes: Arc<[Wish]> = self.replicas.iter_mut().filter_map(wish).collect();
        if !wishes.is_empty() {
            let number = self.number();
            (self.altering, self.altering_since) = (Some(number), ctx.elapsed());
            ctx.send(self.controller, say(Kafka::AlterPartition(number, epoch, wishes)));
        }
    }

    /// Repeats an `AlterPartition` request that has had no response within the request timeout.
    pub(super) fn expire_alter(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.altering.is_some() && ctx.elapsed() - self.altering_since >= REQUEST {
            self.altering = None;
            self.alter(ctx);
        }
    }

    pub(super) fn altered(&mut self, number: u64, answers: &[(u32, Verdict)], ctx: &mut Ctx<'_, Member>) {
        if self.altering != Some(number) {
            return;
        }
        self.altering = None;
        for (partition, answer) in answers {
            let Some(lead) = self.replicas.get_mut(partition).and_then(|it| it.lead.as_mut()) else {
                continue;
            };
            match answer {
                Verdict::Granted(said) if said.epoch > lead.epoch => {
                    (lead.epoch, lead.isr, lead.wish) = (said.epoch, said.isr.clone(), None);
                }
                Verdict::Granted(_) | Verdict::Ineligible => lead.wish = None,
                // An earlier request may have succeeded, so the proposed members still count until the newer
                // state is known. That state may already have arrived through the metadata log.
                Verdict::Stale => lead.stale = lead.asked_in == Some(lead.epoch),
            }
            self.risen(*partition, ctx);
        }
        self.alter(ctx);
    }
}
