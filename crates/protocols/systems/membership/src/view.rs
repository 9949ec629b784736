//! Node views, and metrics that compare the members' views with the true state.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeBadge, NodeView, PeerState, localized,
};

use super::member::{Member, Opinion};
use super::message::State;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;

measures! {
    pub(crate) struct Measured {
        /// The number of running members that at least one member has marked as dead.
        wrongly_dead: gauge(),
        /// The number of running members that at least one member suspects.
        suspected: gauge(),
        /// The number of crashed members that at least one member still considers alive.
        not_noticed: gauge(),
        /// The mean number of messages sent per member.
        messages: gauge(),
    }
}

/// Returns the hue class for a state.
fn hue(state: State) -> u32 {
    match state {
        State::Alive => 3,
        State::Suspect => 2,
        State::Dead => 1,
    }
}

/// Describes what a node believes about a peer: its state, its incarnation unless that is 0, and its phi, if any.
fn opinion_label(opinion: &Opinion, phi: Option<f64>) -> String {
    let [plain, with_incarnation, with_phi, with_both] = match opinion.state {
        State::Alive => {
            ["phrase-alive", "phrase-alive-incarnation", "phrase-alive-phi", "phrase-alive-incarnation-phi"]
        }
        State::Suspect => [
            "phrase-suspect",
            "phrase-suspect-incarnation",
            "phrase-suspect-phi",
            "phrase-suspect-incarnation-phi",
        ],
        State::Dead => {
            ["phrase-dead", "phrase-dead-incarnation", "phrase-dead-phi", "phrase-dead-incarnation-phi"]
        }
    };
    let id = match (opinion.incarnation, phi) {
        (0, None) => plain,
        (_, None) => with_incarnation,
        (0, Some(_)) => with_phi,
        (_, Some(_)) => with_both,
    };
    let phi = phi.map(|phi| format!("{phi:.1}")).unwrap_or_default();
    localized(id, &[("incarnation", &opinion.incarnation), ("phi", &phi)])
}

pub(super) fn member(member: &Member, me: u32, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-member");
    let others = || (0..).zip(&member.opinions).filter(|(peer, _)| *peer != me);
    let worst = others().map(|(_, opinion)| opinion.state).max().unwrap_or_default();
    view.hue = if status.up { hue(worst) } else { 0 };
    if detail == Detail::Dot || !status.up {
        return view;
    }
    let count = |state| others().filter(|(_, opinion)| opinion.state == state).count();
    view.caption = match (count(State::Suspect), count(State::Dead)) {
        (0, 0) => localized("phrase-all-alive", &[]),
        (0, dead) => localized("phrase-dead-members", &[("number", &dead)]),
        (suspect, _) => localized("phrase-suspects", &[("number", &suspect)]),
    };
    let (next, period) = (member.next_period_at, member.period_length);
    view.items.push(Item::Timer {
        label: "membership-next",
        remaining: next.saturating_sub(status.elapsed),
        total: period,
    });
    view.items
        .push(Item::fact("membership-incarnation", member.opinions[me as usize].incarnation.to_string()));
    view.items.push(Item::fact("membership-news", member.broadcasts.len().to_string()));
    if detail == Detail::Full {
        view.items.push(Item::fact("membership-patience", format!("{}×", member.health.factor())));
        let row = |(peer, opinion): (u32, &Opinion)| PeerState {
            node: peer,
            state: opinion_label(opinion, member.phi(peer, status.elapsed)),
            hue: hue(opinion.state),
        };
        view.items.push(Item::Matrix { label: "membership-opinions", peers: others().map(row).collect() });
    }
    view
}

/// Compares the views of all running members with the true state.
pub(super) fn overview(nodes: &[Member], up: &[bool]) -> ClusterView {
    // The worst and the best state that any running member assigns to each member.
    let (mut worst, mut best) = (vec![State::Alive; nodes.len()], vec![State::Dead; nodes.len()]);
    for (me, node) in nodes.iter().enumerate().filter(|(me, _)| up[*me]) {
        for (peer, opinion) in node.opinions.iter().enumerate().filter(|(peer, _)| *peer != me) {
            (worst[peer], best[peer]) = (worst[peer].max(opinion.state), best[peer].min(opinion.state));
        }
    }
    let count = |is_up: bool, wrong: &dyn Fn(usize) -> bool| {
        (0..nodes.len()).filter(|peer| up[*peer] == is_up && wrong(*peer)).count() as f64
    };
    let measured = Measured {
        wrongly_dead: count(true, &|peer| worst[peer] == State::Dead),
        suspected: count(true, &|peer| worst[peer] == State::Suspect),
        not_noticed: if up.contains(&true) { count(false, &|peer| best[peer] == State::Alive) } else { 0.0 },
        messages: nodes.iter().map(|node| node.sent as f64).sum::<f64>() / nodes.len() as f64,
    };
    let (label, hue) = match measured {
        Measured { wrongly_dead, .. } if wrongly_dead > 0.0 => ("phrase-false-positive", 1),
        Measured { not_noticed, .. } if not_noticed > 0.0 => ("phrase-undetected-failure", 2),
        _ => ("phrase-accurate-views", 3),
    };
    ClusterView {
        bands: vec![LaneBand { lane: "opinions", label: localized(label, &[]), hue }],
        values: measured.values(),
        badges: (0..)
            .zip(&worst)
            .filter(|(peer, state)| up[*peer as usize] && **state == State::Dead)
            .map(|(peer, _)| NodeBadge { node: peer, id: "left_out" })
            .collect(),
        ..ClusterView::default()
    }
}
