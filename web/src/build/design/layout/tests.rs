use netsplit_lab::scenario::design::StepPath;

use super::*;

const DESKTOP: (f64, f64) = (924.0, 580.0);
const PHONE: (f64, f64) = (390.0, 420.0);

fn graph(pairs: &[(usize, usize)]) -> Vec<Edge> {
    pairs
        .iter()
        .map(|&(from, to)| Edge {
            from,
            to,
            steps: vec![(0, StepPath::default().child(0))],
            ..Edge::default()
        })
        .collect()
}

/// Users, a balancer, a service with four steps, and a consumer behind the last of them.
fn shop() -> Vec<Edge> {
    let mut edges = graph(&[(0, 1), (1, 2), (2, 3), (2, 4), (2, 5), (2, 6), (6, 7)]);
    for index in [0, 1, 6] {
        edges[index].steps.clear();
    }
    edges
}

fn assert_tidy(layout: &Layout) {
    for (index, card) in layout.cards.iter().enumerate() {
        let fits =
            card.x >= 0.0 && card.y >= 0.0 && card.right() <= layout.width && card.bottom() <= layout.height;
        assert!(fits, "card {index} is cut off in {layout:?}");
        let is_apart = |other: &Rect| {
            other.right() <= card.x
                || card.right() <= other.x
                || other.bottom() <= card.y
                || card.bottom() <= other.y
        };
        assert!(layout.cards[..index].iter().all(is_apart), "{layout:?}");
    }
    let touches = |card: &Rect, at: &Point| {
        (card.x..=card.right()).contains(&at.x) && (card.y..=card.y + card.height).contains(&at.y)
    };
    for Wire { edge, points, .. } in &layout.wires {
        assert!(touches(&layout.cards[edge.from], &points[0]), "{edge:?} in {layout:?}");
        assert!(touches(&layout.cards[edge.to], &points[points.len() - 1]), "{edge:?} in {layout:?}");
        for pair in points.windows(2) {
            let (a, b) = (pair[0], pair[1]);
            assert!(
                (a.x - b.x).abs().min((a.y - b.y).abs()) < f64::EPSILON,
                "{edge:?} has a diagonal in {layout:?}"
            );
            let crosses = |card: &Rect| {
                a.x.max(b.x) > card.x
                    && a.x.min(b.x) < card.right()
                    && a.y.max(b.y) > card.y
                    && a.y.min(b.y) < card.y + card.height
            };
            assert!(!layout.cards.iter().any(crosses), "{edge:?} crosses a card in {layout:?}");
        }
    }
}

#[test]
fn a_shop_fits_a_desktop_with_full_cards_in_step_order() {
    let layout = Layout::new(&[CardShape::default(); 8], &shop(), None, DESKTOP);
    assert!(layout.style == Style::Full && layout.width * layout.scale <= DESKTOP.0 + 0.01);
    assert!((3..6).all(|part| layout.cards[part].y < layout.cards[part + 1].y));
    assert_eq!(layout.wires[0].points.len(), 2, "a chain is one straight line");
}

#[test]
fn a_phone_gets_one_card_per_row_at_full_size() {
    let layout =
        Layout::new(&[CardShape::default(); 8], &shop(), Some(OpenCard { part: 4, is_tall: false }), PHONE);
    assert_eq!((layout.scale, layout.width), (1.0, PHONE.0));
    assert!(layout.wires.iter().all(|wire| layout.cards[wire.edge.from].y < layout.cards[wire.edge.to].y));
}

#[test]
fn no_graph_of_five_parts_has_overlapping_cards_or_a_wire_through_one() {
    let pairs: Vec<(usize, usize)> = (0..5).flat_map(|to| (0..to).map(move |from| (from, to))).collect();
    for subset in 0..1_usize << pairs.len() {
        let chosen = pairs.iter().enumerate().filter(|(bit, _)| subset >> bit & 1 == 1);
        let edges = graph(&chosen.map(|(_, pair)| *pair).collect::<Vec<_>>());
        for viewport in [DESKTOP, PHONE] {
            assert_tidy(&Layout::new(
                &[CardShape::default(); 5],
                &edges,
                Some(OpenCard { part: subset % 7, is_tall: subset % 2 == 1 }),
                viewport,
            ));
        }
    }
}

#[test]
fn a_callout_stays_in_view_and_covers_no_card() {
    const STORY: (f64, f64) = (1440.0, 600.0);
    for part in 0..8 {
        let layout = Layout::for_story(&[CardShape::default(); 8], &shop(), None, Some(part), STORY);
        let bounds = layout.callout(part, "Most requests never reach the database", STORY).bounds;
        assert!(
            layout.cards.iter().all(|card| callout::overlap(bounds, *card, 0.0) <= 0.0),
            "{part}: {bounds:?}"
        );
        let top = (STORY.1 - layout.height * layout.scale) / 2.0 + bounds.y * layout.scale;
        assert!(top > -0.01 && top + bounds.height * layout.scale < STORY.1 + 0.01, "{part}: {bounds:?}");
    }
}

#[test]
fn a_long_chain_stays_in_view_next_to_a_storys_ending_card() {
    let chain = graph(&[(0, 1), (1, 2), (2, 3), (3, 4), (4, 5)]);
    for (width, height) in [(790.0, 560.0), (860.0, 700.0)] {
        let layout = Layout::for_story(&[CardShape::default(); 6], &chain, None, None, (width, height));
        assert!(layout.width * layout.scale <= width && layout.height * layout.scale <= height);
        assert!(layout.scale >= MIN_FULL_SCALE, "{width}: {}", layout.scale);
    }
}

#[test]
fn the_wires_of_an_endpoint_cross_no_card() {
    let pairs: Vec<(usize, usize)> = (0..5).flat_map(|to| (0..to).map(move |from| (from, to))).collect();
    let shapes = [3, 0, 5, 1, 0].map(|endpoint_rows| CardShape { endpoint_rows, has_load: false });
    for subset in 0..1_usize << pairs.len() {
        let chosen = graph(&pairs).into_iter().enumerate().filter(|(bit, _)| subset >> bit & 1 == 1);
        let edges: Vec<Edge> = chosen.map(|(_, edge)| Edge { has_pill: true, ..edge }).collect();
        let (mut layout, service) = (Layout::new(&shapes, &edges, None, DESKTOP), subset % 3);
        let mut group: Vec<usize> = (0..edges.len()).filter(|wire| edges[*wire].from == service).collect();
        group.pop().into_iter().for_each(|other| layout.start_wire_aside(other));
        group.iter().for_each(|wire| layout.start_wire_at(*wire, layout.cards[service].bottom() - 15.0));
        layout.join_wires(&group);
        assert_tidy(&layout);
    }
}

#[test]
fn a_design_of_sixty_parts_is_legible_and_starts_with_its_users_in_view() {
    let edges = graph(&(1..60).map(|part| ((part + 4) / 6, part)).collect::<Vec<_>>());
    let layout = Layout::new(&[CardShape::default(); 60], &edges, None, DESKTOP);
    assert_tidy(&layout);
    assert!(layout.scale >= MIN_COMPACT_SCALE && layout.cards[0].bottom() * layout.scale < DESKTOP.1);
}
