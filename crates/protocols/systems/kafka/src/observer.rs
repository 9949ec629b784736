//! A broker as an observer of the metadata log, from which it learns which partitions it leads and which it
//! follows (`BrokerMetadataPublisher`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::message::{Kafka, MetadataFetchResult};
use super::metadata::Record;
use super::quorum::RETRY_BACKOFF;
use super::storage::LEADER_EPOCH_TICKET;
use super::{Member, PlantedBug, Timer, envelope};

impl Broker {
    /// Asks the controller for more of the metadata log.
    pub(super) fn fetch_metadata_log(&self, ctx: &mut Ctx<'_, Member>) {
        let last_epoch =
            self.uncommitted_metadata.back().map_or(self.last_applied_epoch, |entry| entry.epoch);
        let end = self.image.next + self.uncommitted_metadata.len() as u64;
        ctx.send(
            self.controller,
            envelope(Kafka::MetadataLogFetch(self.controller_epoch, end, last_epoch, self.image.next)),
        );
    }

    /// Switches to the given controller, or to the next one in turn.
    pub(super) fn switch_controller(&mut self, to: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        let controllers = &self.plan.controllers;
        let next =
            controllers.iter().position(|other| *other == self.controller).map_or(0, |index| index + 1);
        self.controller = to.unwrap_or(controllers[next % controllers.len()]);
        (self.last_controller_response, self.alter_partition_request) = (ctx.elapsed(), None);
    }

    pub(super) fn handle_metadata_response(
        &mut self,
        from: NodeId,
        epoch: u32,
        response: MetadataFetchResult,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if epoch < self.controller_epoch || from != self.controller {
            return;
        }
        match response {
            MetadataFetchResult::Redirect(leader) => {
                let is_new_leader =
                    leader.is_some() && (leader != Some(from) || epoch > self.controller_epoch);
                self.controller_epoch = epoch;
                self.switch_controller(leader, ctx);
                if is_new_leader {
                    self.fetch_metadata_log(ctx);
                    self.send_heartbeat(ctx);
                    self.send_alter_partition(ctx);
                } else {
                    ctx.set_timer(RETRY_BACKOFF, Timer::FetchMetadataLog);
                }
            }
            MetadataFetchResult::Diverged { epoch: diverging_epoch, end } => {
                let matching_entries =
                    self.uncommitted_metadata.partition_point(|entry| entry.epoch <= diverging_epoch);
                self.uncommitted_metadata
                    .truncate(matching_entries.min(end.saturating_sub(self.image.next) as usize));
                self.fetch_metadata_log(ctx);
            }
            MetadataFetchResult::Records { start_offset, entries, high_watermark } => {
                if start_offset != self.image.next + self.uncommitted_metadata.len() as u64 {
                    return;
                }
                self.last_controller_response = ctx.elapsed();
                self.uncommitted_metadata.extend(entries.iter().cloned());
                self.apply_metadata(high_watermark, ctx);
                self.fetch_metadata_log(ctx);
            }
        }
    }

    /// Applies the metadata records below `high`, and acts on the partitions that changed.
    pub(super) fn apply_metadata(&mut self, high: u64, ctx: &mut Ctx<'_, Member>) {
        let mut changed: Vec<u32> = Vec::new();
        while self.image.next < high {
            let Some(entry) = self.uncommitted_metadata.pop_front() else { break };
            self.image.apply(&entry.record);
            self.last_applied_epoch = entry.epoch;
            if let Record::Partition(partition, _) = entry.record {
                changed.push(partition);
            }
        }
        if !self.has_caught_up && self.registration.is_some_and(|epoch| self.image.next > epoch) {
            self.has_caught_up = true;
            changed = (0..self.image.partitions.len() as u32).collect();
        }
        if !self.has_caught_up || changed.is_empty() {
            return;
        }
        let is_syncing = !self.unapplied_partitions.is_empty();
        self.unapplied_partitions.extend(changed);
        if is_syncing {
            return;
        }
        if self.unapplied_partitions.iter().any(|partition| self.begins_epoch(*partition)) {
            ctx.sync_other_file(LEADER_EPOCH_TICKET);
        } else {
            self.apply_changes(ctx);
        }
    }

    /// Whether the controllers have made this broker the leader of a partition in an epoch that it has not begun yet.
    fn begins_epoch(&self, partition: u32) -> bool {
        let state = &self.image.partitions[partition as usize];
        let has_begun = |replica: &Replica| replica.lead.is_some() && replica.epoch == state.leader_epoch;
        state.leader == Some(self.id) && !self.replicas.get(&partition).is_some_and(has_begun)
    }

    /// Acts on the partitions that have changed, and redirects requests that wait for a former leader.
    pub(super) fn apply_changes(&mut self, ctx: &mut Ctx<'_, Member>) {
        for partition in std::mem::take(&mut self.unapplied_partitions) {
            self.apply_partition_state(partition, ctx);
        }
        self.retry_markers(ctx);
        self.verify_with_new_coordinator(ctx);
    }

    /// Becomes the partition's leader or follower, according to the metadata.
    pub(super) fn apply_partition_state(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let metadata = Arc::clone(&self.image.partitions[partition as usize]);
        if !metadata.replicas.contains(&self.id) {
            return;
        }
        self.touched.push(partition);
        let replica = self.replicas.get_or_insert_with(partition, Replica::default);
        if metadata.leader == Some(self.id) {
            return self.become_leader(partition, &metadata, ctx);
        }
        let leader_state = replica.lead.take();
        let has_leader_changed = leader_state.is_some()
            || replica.epoch != metadata.leader_epoch
            || replica.leader != metadata.leader;
        (replica.leader, replica.epoch) = (metadata.leader, metadata.leader_epoch);
        if !has_leader_changed {
            return;
        }
        replica.backoff_until = 0;
        if self.plan.config.broken == PlantedBug::TruncatesToHighWatermark {
            let high = replica.log.high;
            self.truncate_log(partition, high, ctx);
        }
        if let Some(leader_state) = leader_state {
            ctx.notable(|| {
                Text::new("kafka-follows")
                    .with("partition", self.plan.name(partition))
                    .with("epoch", metadata.leader_epoch)
            });
            self.resign_leadership(partition, *leader_state, ctx);
        }
        if let Some(leader) = metadata.leader {
            self.fetch_from(leader, ctx);
        }
    }
}
