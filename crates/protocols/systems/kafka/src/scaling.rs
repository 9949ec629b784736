//! In a design, an autoscaler decides which consumers of a group are in service.
//!
//! The group has a consumer for every instance that its service can have. Each stays out of the group until it is told
//! that it is in service. One that is taken out of service finishes its poll, commits its offsets and leaves the
//! group, as in `KafkaConsumer.close`.

use netsplit_sim::declare::Settings;
use netsplit_sim::node::Ctx;

use super::Member;
use super::consumer::Consumer;

/// Returns the groups that have an autoscaler, as a bit set. A design puts it between the connectors and the groups,
/// each of which starts with `u64::MAX`.
pub(super) fn scaled_groups(settings: &Settings) -> u64 {
    settings.attachment().get(2).copied().filter(|word| *word != u64::MAX).unwrap_or(0)
}

impl Consumer {
    /// Handles the autoscaler's notice that the group's first `count` consumers are in service.
    pub(super) fn handle_scaling(&mut self, count: u32, ctx: &mut Ctx<'_, Member>) {
        let first_consumer = self.plan.brokers + self.plan.config.controllers;
        let (_, index) = self.plan.locate_consumer(ctx.me().0 - first_consumer);
        self.is_in_service = index < count;
        if ctx.incarnation() > 0 || ctx.elapsed() >= self.join_delay() {
            self.poll(ctx);
        }
    }
}
