//! `min-replicas-to-write`: a master refuses write commands with NOREPLICAS while it has too few good replicas.
//!
//! A replica is good if it is connected and its last acknowledgment is at most `min-replicas-max-lag` old, in whole
//! seconds (`refreshGoodSlavesCount` in replication.c). It need not have any particular write.

use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::server::{Server, ServerCtx};

impl Server {
    pub(super) fn good_replicas(&self, now: Nanos) -> u32 {
        let lags = self
            .data
            .replicas
            .values()
            .map(|replica| (now / SECOND).saturating_sub(replica.acked_at / SECOND));
        lags.filter(|lag| lag * SECOND <= self.plan.config.max_lag).count() as u32
    }

    /// Updates `lacks_replicas`, and returns whether this server accepts write commands.
    pub(super) fn check_good_replicas(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let good = self.good_replicas(ctx.elapsed());
        let needed = self.plan.config.required_replicas();
        let lacks_replicas = self.leads() && good < needed;
        if std::mem::replace(&mut self.lacks_replicas, lacks_replicas) != lacks_replicas && self.leads() {
            let text = if lacks_replicas {
                Text::new("redis-no-replicas")
            } else {
                Text::new("redis-enough-replicas")
            };
            ctx.notable(|| text.with("good", good).with("needed", needed));
        }
        !lacks_replicas
    }
}
