//! Partitions: the jagged line, the words beside it, and letters where no line parts the sides.

use std::cmp::Ordering;

use netsplit_lab::text::say;
use netsplit_lab::{Frame, NodeFrame, PartitionFrame, small};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{circle_path, draw_cross, polyline_path};
use super::{Line, Overlay, Renderer};
use crate::stage::hit;
use crate::stage::layout::{Layout, NodePosition};

/// Nodes whose links words keep off; of more, some link crosses every place.
const LINKED: usize = 16;
/// How much a node is in the way of words; a link counts 1.
const NODE: u32 = 100;

/// Which of those in force a partition is.
fn partition_index(frame: &Frame, partition: &PartitionFrame) -> usize {
    frame.partitions.iter().position(|other| other.fault == partition.fault).unwrap_or(0)
}

/// A partition's sides are X, Y and Z, or P, Q, R … where there are more: A and B are two runs. A second one has letters of its own.
fn letter(frame: &Frame, partition: &PartitionFrame, side: &[u32]) -> char {
    let at = partition.sides.iter().position(|other| other == side).unwrap_or(0);
    let first = match partition_index(frame, partition) {
        0 if partition.sides.len() > 3 => b'P',
        0 => b'X',
        1 => b'K',
        _ => b'E',
    };
    char::from(first + (at % 11) as u8)
}

/// How many servers of a side reach each other, through all partitions that are in force: the largest group first.
fn parts(frame: &Frame, side: &[u32]) -> Vec<usize> {
    let server = |id: &&u32| frame.nodes.iter().any(|node| node.id == **id && !node.client);
    let place = |id: &u32| -> Vec<Option<usize>> {
        frame.partitions.iter().map(|cut| cut.sides.iter().position(|side| side.contains(id))).collect()
    };
    let mut groups: Vec<(Vec<Option<usize>>, usize)> = Vec::new();
    for at in side.iter().filter(server).map(place) {
        match groups.iter_mut().find(|(known, _)| *known == at) {
            Some((_, count)) => *count += 1,
            None => groups.push((at, 1)),
        }
    }
    let mut counts: Vec<usize> = groups.into_iter().map(|(_, count)| count).collect();
    small::sort_by_key(&mut counts, |count| u64::MAX - *count as u64);
    counts
}

/// How strong a side is, of so many servers. Whoever is on one side of a partition may still be parted by another.
fn strength(frame: &Frame, side: &[u32], total: usize) -> String {
    let parts = parts(frame, side);
    let most = parts.first().copied().unwrap_or(0);
    let all = ("all", total.to_string());
    let id = match (most * 2).cmp(&total) {
        Ordering::Greater => "stage-majority",
        _ if parts.len() > 1 => {
            let parts: Vec<String> = parts.iter().map(ToString::to_string).collect();
            return say("stage-none", &[("parts", parts.join(" + ")), all]);
        }
        Ordering::Equal => "stage-half",
        Ordering::Less => "stage-minority",
    };
    say(id, &[("count", most.to_string()), all])
}

/// The links between nodes on different sides.
fn severed<'a>(
    partition: &'a PartitionFrame,
    links: &'a [(u32, u32)],
) -> impl Iterator<Item = (u32, u32)> + 'a {
    let side = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
    links.iter().copied().filter(move |(a, b)| side(*a) != side(*b))
}

impl Renderer {
    /// Draws a partition; gives the line, where one can be drawn.
    pub(super) fn draw_partition(
        &self,
        canvas: &Canvas,
        frame: &Frame,
        partition: &PartitionFrame,
        over: &Overlay,
    ) -> Option<Line> {
        let first = partition.sides.first()?;
        let places = |clients: bool| -> Vec<(NodePosition, bool)> {
            let there = frame.nodes.iter().zip(&self.layout.positions);
            there
                .filter(|(n, p)| p.radius > 0.0 && (clients || !n.client))
                .filter(|(n, _)| partition.sides.iter().any(|s| s.contains(&n.id)))
                .map(|(n, p)| (*p, first.contains(&n.id)))
                .collect()
        };
        let everyone = places(true);
        let shown = |(a, b): Line| (self.camera.to_screen(a), self.camera.to_screen(b));
        let by_user = over.drawn_lines.get(&partition.fault).copied().map(shown).filter(|(a, b)| {
            let side = |yes: bool| {
                everyone.iter().filter(move |(_, g)| *g == yes).map(|(p, _)| hit::side_of_line(*a, *b, p))
            };
            let positive = side(true).next().is_some_and(|s| s > 0.0);
            side(true).all(|s| (s > 0.0) == positive) && side(false).all(|s| (s > 0.0) != positive)
        });
        let two = partition.sides.len() == 2;
        let part = |of: &[(NodePosition, bool)]| {
            hit::separating_line(of, (self.layout.width, self.layout.height), self.layout.bottom_inset)
                .filter(|_| two)
        };
        let whole = by_user.or_else(|| part(&everyone));
        // Where clients stand in the way, the line parts the servers, and letters say which side clients are on.
        let line = whole.or_else(|| part(&places(false)));
        let servers = |ids: &[u32]| {
            ids.iter().filter(|id| frame.nodes.iter().any(|n| n.id == **id && !n.client)).count()
        };
        let total: usize = partition.sides.iter().map(|s| servers(s)).sum();
        if let Some((a, b)) = line {
            self.draw_zigzag(canvas, a, b);
            let (top, low) = if a.1 <= b.1 { (a, b) } else { (b, a) };
            let steep = (low.1 - top.1).abs() > (low.0 - top.0).abs();
            let mut taken = None;
            for side in &partition.sides {
                // Where the line parts the servers only, they say on which side of it the words belong.
                let here = |clients: bool| middle(&places_of(frame, &self.layout, side, clients));
                let Some(mean) = here(whole.is_some()).or_else(|| here(true)) else { continue };
                let whose = if whole.is_some() {
                    String::new()
                } else {
                    format!("{}: ", letter(frame, partition, side))
                };
                let most = parts(frame, side).first().copied().unwrap_or(0);
                let words =
                    [format!("{whose}{}", strength(frame, side, total)), format!("{whose}{most}/{total}")];
                // Along the line, from its upper or left end on.
                let (first, last) = if steep {
                    (top, low)
                } else if a.0 < b.0 {
                    (a, b)
                } else {
                    (b, a)
                };
                let on_line =
                    |share: f64| (first.0 + (last.0 - first.0) * share, first.1 + (last.1 - first.1) * share);
                let lies_left = mean.0 < (top.0 + low.0) / 2.0;
                let lies_above = mean.1 < (top.1 + low.1) / 2.0;
                let place = |words: &str| {
                    let wide = words.chars().count() as f64 * 6.6;
                    let spot = |share: f64| {
                        let (x, y) = on_line(share);
                        if steep {
                            let from = if lies_left { x - 18.0 - wide } else { x + 18.0 };
                            return (from, if share > 0.9 { y + 4.0 } else { y + 12.0 });
                        }
                        let from = (x - wide * share + 10.0 - 20.0 * share).max(first.0);
                        let at = |x: f64| {
                            first.1
                                + (last.1 - first.1) * ((x - first.0) / (last.0 - first.0)).clamp(0.0, 1.0)
                        };
                        let (one, other) = (at(from), at(from + wide));
                        (from, if lies_above { one.min(other) - 14.0 } else { one.max(other) + 24.0 })
                    };
                    let mut spots = [0.0, 1.0, 0.25, 0.5, 0.75].map(spot).to_vec();
                    if steep {
                        spots.insert(1, (spots[0].0, top.1 - 16.0));
                    }
                    if whole.is_none() {
                        // With its letter it is understood anywhere.
                        let (right, low) = (self.layout.width - 10.0 - wide, self.foot() - 6.0);
                        let corners = [(10.0, low), (right, low), (10.0, 16.0), (right, 16.0)];
                        // Beyond the line the words would be about the other side.
                        spots
                            .extend(corners.into_iter().filter(|(x, _)| !steep || (*x < right) == lies_left));
                        spots.retain(|spot| Some(*spot) != taken);
                    }
                    (self.best_label_spot(frame, &spots, wide), wide)
                };
                // Where the words have no room, the numbers alone may have.
                let [said, short] = &words;
                let found = place(said);
                let shorter = Some(place(short)).filter(|(spot, _)| found.0.1 >= NODE && spot.1 < NODE);
                let words = if shorter.is_some() { short } else { said };
                let (((x, y), _), wide) = shorter.unwrap_or(found);
                taken = Some((x, y));
                let (x, align) = if steep && lies_left { (x + wide, "right") } else { (x, "left") };
                self.draw_text(canvas, words, x, y, align, true);
            }
        }
        if line.is_none() {
            // Each link between the sides is crossed out where messages stop.
            for (a, b) in severed(partition, &self.drawn_links) {
                if let Some(((x0, y0), (x1, y1))) = self.line_between(a, b, 0.0) {
                    draw_cross(canvas, &self.theme, (x0 + x1) / 2.0, (y0 + y1) / 2.0, 4.0);
                }
            }
        }
        if whole.is_none() {
            // No straight line parts them all: each node carries its side's letter.
            for side in &partition.sides {
                for (node, place) in frame.nodes.iter().zip(&self.layout.positions) {
                    if place.radius <= 0.0 || !side.contains(&node.id) {
                        continue;
                    }
                    canvas.set_font(&format!("600 11px {}", self.theme.font));
                    canvas.set_text_align("center");
                    canvas.set_fill_style_str(&self.theme.fault);
                    // Outside what is drawn around a node.
                    let out = if node.client { 8.0 } else { 18.0 }
                        + 11.0 * partition_index(frame, partition) as f64;
                    let (x, y) = (place.x - place.radius - out, place.y - place.radius * 0.6);
                    let _ = canvas.fill_text(&letter(frame, partition, side).to_string(), x, y);
                }
            }
        }
        line
    }

    /// Down to where words are seen.
    fn foot(&self) -> f64 {
        self.layout.height - self.layout.bottom_inset - 4.0
    }

    /// Of these places (left end and base line) for words so wide, the one on the stage where the least is in the way:
    /// nodes and their names above all, then links, along which messages go. And how much that is: [`NODE`] or more where a node is.
    fn best_label_spot(&self, frame: &Frame, spots: &[(f64, f64)], wide: f64) -> ((f64, f64), u32) {
        let (width, foot) = (self.layout.width, self.foot());
        let in_way = |(x, y): (f64, f64)| {
            let area = (x - 2.0, y - 11.0, x + wide + 2.0, y + 3.0);
            let seen = x >= 4.0 && x + wide <= width - 4.0 && y >= 12.0 && y <= foot;
            let meets = |place: &&NodePosition| {
                let name = (
                    place.x - 34.0,
                    place.y + place.radius + 6.0,
                    place.x + 34.0,
                    place.y + place.radius + 28.0,
                );
                let apart = area.2 < name.0 || area.0 > name.2 || area.3 < name.1 || area.1 > name.3;
                place.radius > 0.0 && !(apart && away(place, area) >= place.radius + 12.0)
            };
            let nodes = self.layout.positions.iter().filter(meets).count();
            let crosses = |a: &NodePosition, b: &NodePosition| {
                // Somewhere in the area's height the link passes it.
                let rise = b.y - a.y;
                let at = |y: f64| a.x + (b.x - a.x) * ((y - a.y) / rise).clamp(0.0, 1.0);
                let level = rise.abs() < 1.0;
                let (one, other) = if level { (a.x, b.x) } else { (at(area.1), at(area.3)) };
                let within = a.y.min(b.y) <= area.3 && a.y.max(b.y) >= area.1;
                within && one.min(other) <= area.2 && one.max(other) >= area.0
            };
            let there = || {
                frame.nodes.iter().zip(&self.layout.positions).filter(|(_, p)| p.radius > 0.0).take(LINKED)
            };
            let from = |(node, a): (&NodeFrame, &NodePosition)| {
                let ends = there().filter(|(other, _)| !other.client && other.id != node.id);
                ends.filter(|(_, b)| crosses(a, b)).count()
            };
            let links: usize = there().map(from).sum();
            u32::from(!seen) * 100 * NODE + NODE * nodes as u32 + links as u32
        };
        spots.iter().map(|spot| (*spot, in_way(*spot))).min_by_key(|(_, cost)| *cost).unwrap_or_default()
    }

    pub(super) fn draw_zigzag(&self, canvas: &Canvas, a: (f64, f64), b: (f64, f64)) {
        let (dx, dy) = (b.0 - a.0, b.1 - a.1);
        let length = dx.hypot(dy);
        if length < 8.0 {
            return;
        }
        let (ux, uy) = (dx / length, dy / length);
        let teeth = (length / 11.0).round().max(2.0) as usize;
        let mut points = vec![a];
        for at in 1..teeth {
            let along = length * at as f64 / teeth as f64;
            let out = if at % 2 == 0 { 6.0 } else { -6.0 };
            points.push((a.0 + ux * along - uy * out, a.1 + uy * along + ux * out));
        }
        points.push(b);
        polyline_path(canvas, &[a, b], false);
        canvas.set_stroke_style_str(&self.theme.background);
        canvas.set_line_width(24.0);
        canvas.stroke();
        polyline_path(canvas, &points, false);
        canvas.set_stroke_style_str(&self.theme.fault);
        canvas.set_line_width(2.0);
        canvas.stroke();
        for end in [a, b] {
            circle_path(canvas, end.0, end.1, 5.0);
            canvas.set_fill_style_str(&self.theme.background);
            canvas.fill();
            canvas.stroke();
        }
    }
}

/// How far an area (left, top, right, bottom) is from a place's centre.
fn away(place: &NodePosition, (left, top, right, low): (f64, f64, f64, f64)) -> f64 {
    (place.x - place.x.clamp(left, right)).hypot(place.y - place.y.clamp(top, low))
}

fn places_of(frame: &Frame, layout: &Layout, side: &[u32], clients: bool) -> Vec<NodePosition> {
    let there =
        frame.nodes.iter().zip(&layout.positions).filter(|(n, p)| p.radius > 0.0 && side.contains(&n.id));
    there.filter(|(n, _)| clients || !n.client).map(|(_, place)| *place).collect()
}

fn middle(places: &[NodePosition]) -> Option<(f64, f64)> {
    let count = places.len() as f64;
    (count > 0.0).then(|| {
        let sum = places.iter().fold((0.0, 0.0), |(x, y), p| (x + p.x, y + p.y));
        (sum.0 / count, sum.1 / count)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_is_cut_twice_has_no_majority() {
        let node = |id: u32| NodeFrame { id, client: id > 4, ..NodeFrame::default() };
        let cut = |first: &[u32]| {
            let rest = (0..7).filter(|id| !first.contains(id)).collect();
            PartitionFrame { fault: 0, sides: vec![first.to_vec(), rest] }
        };
        let mut frame = Frame { nodes: (0..7).map(node).collect(), ..Frame::default() };
        frame.partitions = vec![cut(&[0, 1])];
        assert_eq!(parts(&frame, &[2, 3, 4, 5, 6]), [3]);
        frame.partitions.push(cut(&[4]));
        assert_eq!(parts(&frame, &[0, 1, 2, 3, 5, 6]), [2, 2]);
        assert_eq!(parts(&frame, &[4]), [1]);
    }

    #[test]
    fn links_between_the_sides_are_severed() {
        let sides = vec![vec![2, 3], vec![0, 1, 4]];
        let links = [(0, 1), (0, 2), (0, 3), (0, 4), (2, 3)];
        let cut = PartitionFrame { fault: 0, sides };
        assert_eq!(severed(&cut, &links).collect::<Vec<_>>(), [(0, 2), (0, 3)]);
    }
}
