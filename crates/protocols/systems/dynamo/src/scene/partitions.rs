//! The key space board: the owner of each partition, and the partitions that the cart's replicas store.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Scene, Span, Track, Tracks};
use netsplit_sim::text;

use super::cart::Cart;
use netsplit_parts::names::format_key;

/// The length of a partition on the axis, so that the cart's marker can stand in the middle of one.
const WIDTH: u64 = 2;

pub(super) fn add_board(scene: &mut Scene, cart: &Cart<'_>) {
    let count = cart.ring.owners.len() as u32;
    let bar = |partition: u32| Span::bar(u64::from(partition) * WIDTH, u64::from(partition + 1) * WIDTH);
    let mut tracks = Tracks::new(text!("scene-dynamo-ring"), 0, u64::from(count) * WIDTH)
        .subtitle(text!("scene-dynamo-partitions", count = count));
    let mut owners = Track::new(Header::new(text!("scene-dynamo-owner")));
    for (partition, owner) in (0..).zip(&cart.ring.owners) {
        owners.push(bar(partition).hue(owner + 1));
    }
    tracks.rows.push(owners);
    for node in cart.homes {
        let mut track = Track::new(Header::node(*node));
        for (partition, owner) in (0..).zip(&cart.ring.owners) {
            if cart.ring.is_home(*node, partition) {
                let fill = if owner == node { Fill::Solid } else { Fill::Tinted };
                track.push(bar(partition).hue(node + 1).fill(fill));
            }
        }
        tracks.rows.push(track);
    }
    let position = u64::from(cart.partition) * WIDTH + WIDTH / 2;
    tracks.markers.push(Marker::line(position, format_key(cart.key)).id("key"));
    scene.board = Some(Board::Ring(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-dynamo-legend-owned")).hue(1),
        Chip::new(text!("scene-dynamo-legend-replicated")).hue(1).fill(Fill::Tinted),
    ];
}
