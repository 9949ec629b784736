//! Changes to the in-sync replicas (ISR). A leader proposes a new ISR to the active controller, and waits for
//! the larger of the old and new sets until the response arrives (`AlterPartitionManager`).

use std::sync::Arc;

use netsplit_sim::node::Ctx;
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{IsrProposal, IsrVerdict, Kafka};
use super::{Member, PlantedBug, REQUEST_TIMEOUT, Timer, envelope};

impl Broker {
    /// Proposes removing the followers that have lagged for longer than replica.lag.time.max.ms.
    pub(super) fn shrink_isr(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, max_lag, leader_id) = (ctx.elapsed(), self.plan.config.lag, self.id);
        let mut shrunk_early = Vec::new();
        for (partition, replica) in self.replicas.iter_mut() {
            let end = replica.log.end();
            let Some(leader_state) =
                replica.lead.as_mut().filter(|leader_state| leader_state.proposed_isr.is_none())
            else {
                continue;
            };
            let is_lagging = |node: &u32| {
                let mut followers = leader_state.followers.iter();
                followers.any(|follower| follower.node == *node && !follower.is_caught_up(end, now, max_lag))
            };
            let mut remaining_isr = leader_state.isr.clone();
            remaining_isr.retain(|node| *node == leader_id || !is_lagging(node));
            if remaining_isr.len() < leader_state.isr.len() {
                ctx.notable(|| {
                    let text = Text::new("kafka-shrinks").with("partition", self.plan.name(*partition));
                    text.with("isr", super::format_brokers(&remaining_isr))
                });
                if self.plan.config.broken == PlantedBug::ShrinksIsrEarly {
                    leader_state.isr.clone_from(&remaining_isr);
                    shrunk_early.push(*partition);
                }
                leader_state.proposed_isr = Some(remaining_isr);
            }
        }
        shrunk_early.into_iter().for_each(|partition| self.advance_high_watermark(partition, ctx));
        self.send_alter_partition(ctx);
        ctx.set_timer(max_lag / 2, Timer::IsrExpiration);
    }

    /// Sends the proposed ISRs to the controller, with at most one request in flight.
    pub(super) fn send_alter_partition(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (None, Some(broker_epoch)) = (self.alter_partition_request, self.registration) else { return };
        let proposal_for = |(partition, replica): (&u32, &mut Replica)| {
            let leader_state = replica.lead.as_mut().filter(|leader_state| !leader_state.is_epoch_stale)?;
            let isr = leader_state.proposed_isr.clone()?;
            leader_state.requested_epoch = Some(leader_state.partition_epoch);
            Some(IsrProposal {
                partition: *partition,
                leader_epoch: replica.epoch,
                epoch: leader_state.partition_epoch,
                isr,
            })
        };
        let proposals: Arc<[IsrProposal]> = self.replicas.iter_mut().filter_map(proposal_for).collect();
        if !proposals.is_empty() {
            let number = self.next_request_id();
            (self.alter_partition_request, self.alter_partition_sent_at) = (Some(number), ctx.elapsed());
            ctx.send(self.controller, envelope(Kafka::AlterPartition(number, broker_epoch, proposals)));
        }
    }

    /// Repeats an `AlterPartition` request that has had no response within the request timeout.
    pub(super) fn expire_alter_partition(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.alter_partition_request.is_some()
            && ctx.elapsed() - self.alter_partition_sent_at >= REQUEST_TIMEOUT
        {
            self.alter_partition_request = None;
            self.send_alter_partition(ctx);
        }
    }

    pub(super) fn handle_alter_partition_response(
        &mut self,
        number: u64,
        verdicts: &[(u32, IsrVerdict)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        if self.alter_partition_request != Some(number) {
            return;
        }
        self.alter_partition_request = None;
        for (partition, verdict) in verdicts {
            let Some(leader_state) =
                self.replicas.get_mut(partition).and_then(|replica| replica.lead.as_mut())
            else {
                continue;
            };
            match verdict {
                IsrVerdict::Accepted(metadata) if metadata.epoch > leader_state.partition_epoch => {
                    leader_state.adopt(metadata);
                }
                IsrVerdict::Accepted(_) | IsrVerdict::IneligibleReplica => leader_state.proposed_isr = None,
                // An earlier request may have succeeded, so the proposed members still count until the newer
                // state is known. That state may already have arrived through the metadata log.
                IsrVerdict::Stale => {
                    leader_state.is_epoch_stale =
                        leader_state.requested_epoch == Some(leader_state.partition_epoch)
                }
            }
            self.advance_high_watermark(*partition, ctx);
        }
        self.send_alter_partition(ctx);
    }
}
