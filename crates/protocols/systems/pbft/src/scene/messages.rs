//! The board in the style of the paper's figure 1: one column per step, and one arrow per message that has arrived.

use netsplit_sim::scene::Tone;
use netsplit_sim::scene::space_time::{
    Arrow, Event, LanePoint, Line, Outline, Phase, Sample, SpaceTime, Symbol,
};
use netsplit_sim::small::Set;
use netsplit_sim::text;

use super::agreement::Agreement;
use super::{Observer, lanes};
use crate::transcript::{Receipt, Step};

const COLUMN_WIDTH: u64 = 100;
/// The gap between an arrow and the edges of its column.
const COLUMN_MARGIN: u64 = 7;
const VIEW_CHANGE_HUE: u32 = 4;
const NORMAL_CASE: [Step; 5] = [Step::Request, Step::PrePrepare, Step::Prepare, Step::Commit, Step::Reply];

/// A receipt, and the node that has it.
type Delivery = (Receipt, u32);

pub(crate) fn board(observer: &Observer<'_>) -> SpaceTime {
    let agreement = Agreement::of(observer);
    let mut deliveries = deliveries(observer, &agreement);
    mark_early_resends(&mut deliveries);
    let columns = columns(&deliveries);
    let title = text!("scene-pbft-messages-title");
    let mut board = SpaceTime::new(title, 0, columns.len() as u64 * COLUMN_WIDTH)
        .subtitle(observer.subtitle(agreement.sequence));
    board.lanes.push(lanes::clients(observer, &agreement));
    for (lane, &(node, replica)) in (1..).zip(&observer.replicas) {
        board.lanes.push(lanes::replica(observer, &agreement, node, replica));
        if node != replica.me.0 {
            board.outlines.push(Outline::new(lane - 1, lane, Tone::Bad).id("twins"));
        }
    }
    for &(view, step) in columns.keys() {
        let in_column = deliveries.iter().filter(|(receipt, _)| (receipt.view, receipt.step) == (view, step));
        add_column(&mut board, step, in_column, observer, &agreement);
    }
    add_legend(&mut board, &agreement, columns.keys().any(|(_, step)| *step < Step::Request));
    board
}

/// Collects the messages about the sequence number and its requests, in the last two views that had any, and the view
/// change that followed the first of those.
fn deliveries(observer: &Observer<'_>, agreement: &Agreement) -> Vec<Delivery> {
    let (mut deliveries, mut view_changes) = (Vec::new(), Vec::new());
    for (node, member) in (0..).zip(observer.nodes).filter(|(node, _)| observer.context.is_present(*node)) {
        let transcript = member.transcript();
        let votes = transcript.rounds.get(&agreement.sequence).into_iter().flat_map(|round| &round.receipts);
        let relevant =
            votes.chain(&transcript.requests).filter(|it| agreement.candidate(it.digest).is_some());
        deliveries.extend(relevant.map(|receipt| (*receipt, node)));
        view_changes.extend(transcript.view_changes.iter().map(|receipt| (*receipt, node)));
    }
    let views =
        |deliveries: &[Delivery]| deliveries.iter().map(|(it, _)| (it.view, ())).collect::<Set<u64>>();
    let first = views(&deliveries).keys().rev().take(2).min().copied().unwrap_or(0);
    deliveries.retain(|(receipt, _)| receipt.view >= first);
    // A replica can ask for a new view alone for a long time. That has no bearing on requests that execute promptly.
    if deliveries.iter().any(|(receipt, _)| receipt.step == Step::Resend || receipt.view > first) {
        let latest = views(&view_changes).keys().next_back().copied().filter(|view| *view > first);
        deliveries.extend(view_changes.into_iter().filter(|(receipt, _)| Some(receipt.view) == latest));
    }
    deliveries
}

fn steps(deliveries: &[Delivery]) -> Set<(u64, Step)> {
    deliveries.iter().map(|(receipt, _)| ((receipt.view, receipt.step), ())).collect()
}

/// Moves resent requests before the pre-prepare, in a view whose primary missed the original.
fn mark_early_resends(deliveries: &mut [Delivery]) {
    let steps = steps(deliveries);
    for (receipt, _) in deliveries.iter_mut().filter(|(receipt, _)| receipt.step == Step::Resend) {
        if steps.contains(&(receipt.view, Step::Forward)) || !steps.contains(&(receipt.view, Step::Request)) {
            receipt.step = Step::EarlyResend;
        }
    }
}

/// Returns the `(view, step)` of each column: those with messages, and those that are still to come.
fn columns(deliveries: &[Delivery]) -> Set<(u64, Step)> {
    let mut columns = steps(deliveries);
    let (view, last) = columns.keys().next_back().copied().unwrap_or((0, Step::Request));
    let follows_view_change = columns.keys().any(|(other, _)| *other < view);
    let expected: &[Step] = if !follows_view_change {
        &NORMAL_CASE
    } else if last > Step::NewView {
        &[Step::Prepare, Step::Commit, Step::Reply]
    } else {
        &[Step::NewView, Step::Prepare, Step::Commit, Step::Reply]
    };
    columns.extend(expected.iter().map(|step| ((view, *step), ())));
    columns
}

/// Returns a column's id and its heading. The names of the protocol's messages are not translated.
fn heading(step: Step) -> (&'static str, String) {
    let id = match step {
        Step::Request => return ("request", text!("scene-pbft-request")),
        Step::Reply => return ("reply", text!("scene-pbft-reply")),
        Step::Forward => return ("forward", text!("scene-pbft-forward")),
        Step::EarlyResend | Step::Resend => return ("resend", text!("scene-pbft-resend")),
        Step::PrePrepare => "pre-prepare",
        Step::Prepare => "prepare",
        Step::Commit => "commit",
        Step::ViewChange => "view-change",
        Step::NewView => "new-view",
    };
    (id, id.to_owned())
}

fn add_column<'a>(
    board: &mut SpaceTime,
    step: Step,
    deliveries: impl Iterator<Item = &'a Delivery>,
    observer: &Observer<'_>,
    agreement: &Agreement,
) {
    let left = board.phases.len() as u64 * COLUMN_WIDTH;
    let (start, end) = (left + COLUMN_MARGIN, left + COLUMN_WIDTH - COLUMN_MARGIN);
    let (id, label) = heading(step);
    board.phases.push(Phase::new(label, left, left + COLUMN_WIDTH).id(id));
    let lane_of =
        |node| observer.replicas.iter().position(|(other, _)| *other == node).map_or(0, |index| index + 1);
    let line = match step {
        Step::PrePrepare | Step::NewView => Line::Bold,
        Step::Request | Step::Forward => Line::Normal,
        Step::EarlyResend | Step::Resend => Line::Dashed,
        _ => Line::Thin,
    };
    let (mut labeled, mut senders) = (Set::new(), Set::new());
    for (receipt, receiver) in deliveries {
        let candidate = if step >= Step::Request { agreement.candidate(receipt.digest) } else { None };
        let (lane, hue) = (lane_of(receipt.from.0), candidate.map_or(VIEW_CHANGE_HUE, |it| it.hue));
        let mut arrow = Arrow::new(
            LanePoint { lane, position: start },
            LanePoint { lane: lane_of(*receiver), position: end },
        )
        .id(id)
        .line(line)
        .hue(hue);
        // Only a request's first arrow in a column carries its name.
        if let Some(candidate) = candidate
            && step <= Step::PrePrepare
            && labeled.add(candidate.digest)
        {
            arrow.label = candidate.name.clone();
        }
        board.arrows.push(arrow);
        if senders.add(lane) {
            board.events.push(Event::new(lane, start).id(id).symbol(Symbol::SmallDot).hue(hue));
        }
    }
}

fn add_legend(board: &mut SpaceTime, agreement: &Agreement, has_view_change: bool) {
    let arrow = |hue| Sample::Arrow(Line::Normal, hue, Tone::Normal);
    for candidate in &agreement.candidates {
        board
            .legend
            .push((arrow(candidate.hue), text!("scene-pbft-legend-request", request = candidate.name)));
    }
    if agreement.candidates.is_empty() {
        board.legend.push((arrow(1), text!("scene-pbft-legend-message")));
    }
    if has_view_change {
        board.legend.push((arrow(VIEW_CHANGE_HUE), text!("scene-pbft-legend-view-change")));
    }
    if !board.outlines.is_empty() {
        board.legend.push((Sample::Outline(Tone::Bad), text!("scene-pbft-legend-twins")));
    }
}
