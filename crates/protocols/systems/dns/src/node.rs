//! The node roles, and their messages, timers and metrics.

use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::{measures, messages, roles};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, Remedy, Text};

use crate::enactor::Enactor;
use crate::planner::Planner;
use crate::service::{Service, Zone};
use crate::watch::Watch;
use crate::{REPAIR, scene};

messages! {
    /// The messages to and from the DNS service. Plans are identified by their numbers.
    pub(crate) enum Message {
        /// Stores the next plan.
        NewPlan: Data Pill "New plan",
        /// Asks for the newest and the active plan.
        Poll: Gossip HollowSquare "Plan query",
        /// The reply to `Poll`: (newest plan, active plan).
        PlanStatus(u64, u64): Gossip Square "Plan status",
        /// Points the record at this plan.
        UpdateRecord(u64): Append Square "Record update",
        /// The reply to `UpdateRecord`: (plan, whether it was accepted).
        UpdateResult(u64, bool): Append TickSquare "Update result",
        /// Deletes the plans before this one.
        Cleanup(u64): Data Diamond "Plan cleanup",
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    /// The planner's next plan, or an enactor's next poll.
    Tick,
    /// An enactor is ready to write this plan.
    Write(u64),
    /// An enactor cleans up after this plan.
    Cleanup(u64),
}

roles! {
    /// A node other than a client.
    pub(crate) enum Member(message: Envelope<Message>, timer: Timer, disk: Zone, watch: Watch) {
        enactor: Enactor(Enactor),
        planner: Planner(Planner),
        service: Service(Service),
    }
}

measures! {
    /// The state of the zone.
    pub(crate) struct Metrics {
        active_plan: gauge(),
        newest_plan: gauge(),
        oldest_plan: gauge(),
    }
}

impl Overview for Member {
    fn overview(members: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let zone = members.iter().find_map(|(_, it)| it.service()).map(|it| it.zone).unwrap_or_default();
        let metrics = Metrics {
            active_plan: zone.active as f64,
            newest_plan: zone.newest as f64,
            oldest_plan: zone.oldest as f64,
        };
        let remedy = Remedy { text: Text::new("dns-remedy"), action: REPAIR, node: None };
        let remedy = zone.is_record_empty().then_some(remedy);
        ClusterView { values: metrics.values(), remedy, ..ClusterView::default() }
    }

    fn scene(members: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(members, context)
    }
}
