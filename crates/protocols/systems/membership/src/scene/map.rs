//! The map: the members, what the others think of each, and one probe in detail.

use netsplit_sim::scene::{Flow, FlowKind, Group, NodeLabel, Note, Scene, SceneContext, Tone};
use netsplit_sim::text;

use super::Reputation;
use crate::Detector;
use crate::member::Member;
use crate::message::State;

/// Adds the members and the probe that is most worth watching.
pub(super) fn draw(
    members: &[Member],
    reputations: &[Reputation],
    context: &SceneContext<'_>,
    scene: &mut Scene,
) {
    let group = Group::boxed("members", text!("scene-membership-members"));
    scene.columns.push(group.nodes(members.iter().map(|member| member.me)).circle());
    for (member, reputation) in members.iter().zip(reputations) {
        let label = NodeLabel::new(member.me, text!("scene-membership-member"));
        scene.labels.push(label.state(state(member, *reputation, context)).hue(0));
    }
    let running = || members.iter().filter(|member| context.is_up(member.me));
    let prober = if context.subjects.is_empty() {
        running().find(|member| member.probe.is_some_and(|probe| probe.indirect_probes > 0))
    } else if context.is_subject("ping") {
        context
            .subjects
            .iter()
            .find_map(|subject| running().find(|member| context.name(member.me) == subject))
    } else {
        None
    };
    if let Some(prober) = prober {
        draw_probe(prober, context, scene);
    }
}

fn state(member: &Member, reputation: Reputation, context: &SceneContext<'_>) -> Note {
    let accuser = context.name(reputation.accuser);
    let views = (0..).zip(&member.opinions);
    let wrongly_dead =
        views.filter(|(node, opinion)| opinion.state == State::Dead && context.is_up(*node)).count();
    let detour = member.probe.filter(|probe| probe.indirect_probes > 0 && probe.is_acked);
    let (text, tone) = match (reputation.dead, reputation.suspect, detour) {
        (1, ..) => (text!("scene-membership-dead-for", accuser = accuser), Tone::Bad),
        (2.., ..) => (text!("scene-membership-declared-dead"), Tone::Bad),
        _ if member.config.detector == Detector::Swim && member.factor() > 2 => {
            (text!("scene-membership-backs-off", factor = member.factor()), Tone::Waiting)
        }
        _ if wrongly_dead > 1 => (text!("scene-membership-accuses", count = wrongly_dead), Tone::Warning),
        (_, 1, _) => (text!("scene-membership-suspected-by", accusers = accuser), Tone::Warning),
        (_, count @ 2.., _) => (text!("scene-membership-suspected-by", accusers = count), Tone::Warning),
        (.., Some(probe)) => {
            (text!("scene-membership-indirect-ack", target = context.name(probe.target)), Tone::Good)
        }
        _ => return Note::default(),
    };
    Note::new(text, tone)
}

fn draw_probe(prober: &Member, context: &SceneContext<'_>, scene: &mut Scene) {
    let Some(probe) = prober.probe else { return };
    let ping = Flow::new(prober.me, probe.target).id("ping");
    scene.flows.push(match (probe.indirect_probes, probe.is_acked) {
        (0, false) => ping.label(text!("scene-membership-ping")),
        (0, true) => ping.label(text!("scene-membership-ping-ack")).tone(Tone::Good),
        _ => ping.label(text!("scene-membership-no-ack")).kind(FlowKind::Stopped).tone(Tone::Bad),
    });
    let tone = if probe.is_acked { Tone::Good } else { Tone::Normal };
    for (index, helper) in prober.helpers.iter().enumerate() {
        let mut request = Flow::new(prober.me, *helper).id("indirect").tone(tone);
        let mut ping = Flow::new(*helper, probe.target).id("indirect").tone(tone);
        if index == 0 {
            request.label = text!("scene-membership-ping-req", target = context.name(probe.target));
            ping.label = text!("scene-membership-ping-for", node = context.name(prober.me));
        }
        scene.flows.extend([request, ping]);
    }
}
