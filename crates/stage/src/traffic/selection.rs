//! Chooses few enough messages to follow.
//!
//! Each line of the map has at most one message in each direction. A message that has been passed over stays hidden during
//! playback, so that none appears halfway.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::time::Nanos;

use crate::picture::{Picture, Ports};
use crate::snapshot::stand_in;

/// The most messages on a small map. A larger one has up to one for each node.
const MAX_MESSAGES: usize = 10;
/// The most messages between nodes that the map does not connect. Each brings its own line.
const MAX_WITHOUT_LINE: usize = 3;
/// The most messages that are lost or held up. Only the first may be without a line.
const MAX_STOPPED: usize = 2;

/// A message that could be drawn.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    pub ends: DirectedLink,
    /// The time at which it was first sent.
    pub sent: Nanos,
    /// Whether it is lost or held up.
    pub is_stopped: bool,
}

/// A message to draw.
#[derive(Clone, Copy, Debug)]
pub struct Choice {
    /// Its index among the candidates.
    pub index: usize,
    /// Whether the map has a line for it.
    pub has_line: bool,
    candidate: Candidate,
    /// The ends of its line.
    lane: [u32; 2],
}

/// The messages on screen, which stay there until they arrive.
#[derive(Default)]
pub struct Selection {
    choices: Vec<Choice>,
    /// The time of the previous frame. The messages sent until then have been considered.
    previous_time: Option<Nanos>,
}

impl Selection {
    /// Chooses among the messages of a frame. `time` is that of the frame if the run is playing.
    pub fn choose(&mut self, picture: &Picture, candidates: &[Candidate], time: Option<Nanos>) -> &[Choice] {
        let considered = std::mem::replace(&mut self.previous_time, time).filter(|it| Some(*it) <= time);
        let previous = std::mem::take(&mut self.choices);
        let limit = MAX_MESSAGES.max(picture.nodes.iter().filter(|node| node.is_round).count());
        let tiles = first_tiles(picture);
        let lane_of = |DirectedLink { from, to }| {
            [from, to].map(|it| stand_in(&tiles, stand_in(&picture.stand_ins, it)))
        };
        let lines = Vec::from_iter(picture.lines.iter().copied().map(lane_of));
        for is_first_pass in [true, false] {
            for (index, &candidate) in candidates.iter().enumerate() {
                let Candidate { ends, sent, is_stopped } = candidate;
                let was_chosen =
                    previous.iter().any(|it| (it.candidate.ends, it.candidate.sent) == (ends, sent));
                let is_due = if is_first_pass { was_chosen } else { !was_chosen && Some(sent) > considered };
                if !is_due || self.choices.len() >= limit {
                    continue;
                }
                let lane @ [from, to] = lane_of(ends);
                if from == to || self.choices.iter().any(|other| other.lane == lane) {
                    continue;
                }
                let has_line = lines.contains(&lane) || lines.contains(&[to, from]);
                let count = |is_alike: fn(&&Choice) -> bool| self.choices.iter().filter(is_alike).count();
                let is_quiet = lane.iter().any(|node| picture.quiet_nodes.contains(node));
                let has_room = (has_line || !is_quiet && count(|it| !it.has_line) < MAX_WITHOUT_LINE)
                    && (!is_stopped
                        || count(|it| it.candidate.is_stopped) < if has_line { MAX_STOPPED } else { 1 });
                if has_room {
                    self.choices.push(Choice { index, has_line, candidate, lane });
                }
            }
        }
        &self.choices
    }
}

/// Returns each tile with the first one in its box, because they all share their lines.
fn first_tiles(picture: &Picture) -> Vec<(u32, u32)> {
    let boxes =
        picture.nodes.chunk_by(|a, b| a.ports == b.ports).filter(|nodes| nodes[0].ports != Ports::Any);
    boxes.flat_map(|tiles| tiles.iter().map(|tile| (tile.id, tiles[0].id))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(selection: &mut Selection, messages: &[(u32, u64)], time: Option<u64>) -> Vec<(u32, u64)> {
        let picture = Picture {
            lines: (1..30).map(|node| DirectedLink { from: 0, to: node }).collect(),
            ..Picture::default()
        };
        let candidate = |&(to, sent): &(u32, u64)| Candidate {
            ends: DirectedLink { from: 0, to },
            sent,
            is_stopped: false,
        };
        let choices = selection.choose(&picture, &Vec::from_iter(messages.iter().map(candidate)), time);
        choices.iter().map(|choice| messages[choice.index]).collect()
    }

    #[test]
    fn a_line_has_one_message_and_none_appears_halfway() {
        let mut selection = Selection::default();
        assert_eq!(chosen(&mut selection, &[(1, 1), (1, 2), (2, 2)], Some(2)), [(1, 1), (2, 2)]);
        assert_eq!(chosen(&mut selection, &[(1, 2), (2, 2)], Some(3)), [(2, 2)]);
        assert_eq!(chosen(&mut selection, &[(1, 2), (2, 4), (2, 2), (1, 4)], Some(4)), [(2, 2), (1, 4)]);
        // A paused picture may show any message.
        assert_eq!(chosen(&mut selection, &[(1, 2)], None), [(1, 2)]);
    }

    #[test]
    fn a_busy_map_has_few_messages_and_fewer_away_from_its_lines() {
        let to_each = |nodes: std::ops::Range<u32>| Vec::from_iter(nodes.map(|node| (node, 1)));
        assert_eq!(chosen(&mut Selection::default(), &to_each(1..30), None).len(), MAX_MESSAGES);
        assert_eq!(chosen(&mut Selection::default(), &to_each(30..60), None).len(), MAX_WITHOUT_LINE);
    }
}
