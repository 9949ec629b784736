//! The stage: the members in a circle, with each one's view of the others on the board.
//!
//! Besides nodes, stories can spotlight these ids:
//!
//! - `members`: the box around the members.
//! - `ping`: the current probe of the first member in the spotlight.
//! - `indirect`: that member's ping requests, and the pings that they cause.
//! - `about-n1` and so on: all views of one member.

mod map;
mod views;

use netsplit_sim::scene::{Board, Counter, Scene, SceneContext, Tone};
use netsplit_sim::text;

use super::member::Member;
use super::message::State;

/// How many of the other running members hold each view of one member.
#[derive(Clone, Copy, Default)]
struct Reputation {
    alive: u32,
    suspect: u32,
    dead: u32,
    /// One of the members with the worst view.
    accuser: u32,
}

pub(super) fn build(members: &[Member], context: &SceneContext<'_>) -> Scene {
    let mut scene = Scene::default();
    let reputations = reputations(members, context);
    map::draw(members, &reputations, context, &mut scene);
    scene.board = Some(Board::Views(views::table(members, &reputations, context)));
    scene.legend = views::legend();
    scene.counters = counters(&reputations, context);
    scene
}

fn reputations(members: &[Member], context: &SceneContext<'_>) -> Vec<Reputation> {
    let mut reputations = vec![Reputation::default(); members.len()];
    for observer in members.iter().filter(|member| context.is_up(member.me)) {
        let views = (0..).zip(reputations.iter_mut().zip(&observer.opinions));
        for (_, (reputation, opinion)) in views.filter(|(node, _)| observer.me != *node) {
            match opinion.state {
                State::Alive => reputation.alive += 1,
                State::Suspect => reputation.suspect += 1,
                State::Dead => reputation.dead += 1,
            }
            if opinion.state == State::Dead || opinion.state == State::Suspect && reputation.dead == 0 {
                reputation.accuser = observer.me;
            }
        }
    }
    reputations
}

fn counters(reputations: &[Reputation], context: &SceneContext<'_>) -> Vec<Counter> {
    let count = |is_up: bool, matches: fn(&Reputation) -> bool| {
        let members = (0..).zip(reputations);
        members.filter(|(node, reputation)| context.is_up(*node) == is_up && matches(reputation)).count()
            as u64
    };
    let undetected = count(false, |reputation| reputation.alive + reputation.suspect > 0);
    vec![
        Counter::problem(text!("scene-membership-undetected"), undetected, Tone::Warning),
        Counter::problem(
            text!("scene-membership-false-suspects"),
            count(true, |reputation| reputation.suspect > 0),
            Tone::Warning,
        ),
        Counter::problem(
            text!("scene-membership-false-deaths"),
            count(true, |reputation| reputation.dead > 0),
            Tone::Bad,
        ),
    ]
}
