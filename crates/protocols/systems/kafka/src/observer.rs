//! A broker as an observer of the metadata log, from which it learns which partitions it leads and which it
//! follows (`BrokerMetadataPublisher`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{Kafka, Tale};
use super::metadata::Record;
use super::quorum::RETRY;
use super::storage::LEADER_EPOCH;
use super::{Member, Mistake, Timer, say};

impl Broker {
    /// Asks the controller for more of the metadata log.
    pub(super) fn observe_log(&self, ctx: &mut Ctx<'_, Member>) {
        let last = self.tail.back().map_or(self.last, |entry| entry.epoch);
        let end = self.image.next + self.tail.len() as u64;
        ctx.send(self.controller, say(Kafka::FetchMetadata(self.quorum, end, last, self.image.next)));
    }

    /// Switches to the given controller, or to the next one in turn.
    pub(super) fn turn(&mut self, to: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        let all = &self.plan.controllers;
        let next = all.iter().position(|known| *known == self.controller).map_or(0, |at| at + 1);
        self.controller = to.unwrap_or(all[next % all.len()]);
        (self.heard, self.altering) = (ctx.elapsed(), None);
    }

    pub(super) fn told(&mut self, from: NodeId, epoch: u32, tale: Tale, ctx: &mut Ctx<'_, Member>) {
        if epoch < self.quorum || from != self.controller {
            return;
        }
        match tale {
            Tale::Ask(leader) => {
                let news = leader.is_some() && (leader != Some(from) || epoch > self.quorum);
                self.quorum = epoch;
                self.turn(leader, ctx);
                if news {
                    self.observe_log(ctx);
                    self.beat(ctx);
                    self.alter(ctx);
                } else {
                    ctx.set_timer(RETRY, Timer::Ask);
                }
            }
            Tale::Parts(known, end) => {
                let own = self.tail.partition_point(|entry| entry.epoch <= known);
                self.tail.truncate(own.min(end.saturating_sub(self.image.next) as usize));
                self.observe_log(ctx);
            }
            Tale::Records(at, entries, high) => {
                if at != self.image.next + self.tail.len() as u64 {
                    return;
                }
                self.heard = ctx.elapsed();
                self.tail.extend(entries.iter().cloned());
                self.learn(high, ctx);
                self.observe_log(ctx);
            }
        }
    }

    /// Applies the metadata records below `high`, and acts on the partitions that changed.
    pub(super) fn learn(&mut self, high: u64, ctx: &mut Ctx<'_, Member>) {
        let mut changed: Vec<u32> = Vec::new();
        while self.image.next < high {
            let Some(entry) = self.tail.pop_front() else { break };
            self.image.apply(&entry.record);
            self.last = entry.epoch;
            if let Record::Partition(partition, _) = entry.record {
                changed.push(partition);
            }
        }
        if !self.works && self.registration.is_some_and(|epoch| self.image.next > epoch) {
            self.works = true;
            changed = (0..self.image.partitions.len() as u32).collect();
        }
        if !self.works || changed.is_empty() {
            return;
        }
        let is_syncing = !self.unapplied.is_empty();
        self.unapplied.extend(changed);
        if is_syncing {
            return;
        }
        if self.unapplied.iter().any(|partition| self.begins_epoch(*partition)) {
            ctx.sync_other_file(LEADER_EPOCH);
        } else {
            self.apply_changes(ctx);
        }
    }

    /// Whether the controllers have made this broker the leader of a partition in an epoch that it has not begun yet.
    fn begins_epoch(&self, partition: u32) -> bool {
        let state = &self.image.partitions[partition as usize];
        let has_begun = |replica: &Replica| replica.lead.is_some() && replica.epoch == state.leader_epoch;
        state.leader == Some(self.me) && !self.replicas.get(&partition).is_some_and(has_begun)
    }

    /// Acts on the partitions that have changed, and redirects requests that wait for a former leader.
    pub(super) fn apply_changes(&mut self, ctx: &mut Ctx<'_, Member>) {
        for partition in std::mem::take(&mut self.unapplied) {
            self.take_part(partition, ctx);
        }
        self.retry_markers(ctx);
        self.verify_with_new_coordinator(ctx);
    }

    /// Becomes the partition's leader or follower, according to the metadata.
    pub(super) fn take_part(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let said = Arc::clone(&self.image.partitions[partition as usize]);
        if !said.replicas.contains(&self.me) {
            return;
        }
        self.touched.push(partition);
        let replica = self.replicas.get_or_insert_with(partition, Replica::default);
        if said.leader == Some(self.me) {
            return self.take_lead(partition, &said, ctx);
        }
        let led = replica.lead.take();
        let news = led.is_some() || replica.epoch != said.leader_epoch || replica.leader != said.leader;
        (replica.leader, replica.epoch) = (said.leader, said.leader_epoch);
        if !news {
            return;
        }
        replica.rests = 0;
        if self.plan.config.broken == Mistake::Truncates {
            let high = replica.log.high;
            self.truncate_log(partition, high, ctx);
        }
        if let Some(led) = led {
            ctx.notable(|| {
                Text::new("kafka-follows")
                    .with("partition", self.plan.name(partition))
                    .with("epoch", said.leader_epoch)
            });
            self.let_go(partition, *led, ctx);
        }
        if let Some(leader) = said.leader {
            self.fetch_from(leader, ctx);
        }
    }
}
