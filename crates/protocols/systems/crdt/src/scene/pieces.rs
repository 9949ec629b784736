//! Splits an object into the pieces that the board draws as chips: letters, elements, values or counts.

use netsplit_parts::names::format_value;
use netsplit_sim::scene::{Chip, Tone, count};

use crate::counter::Counter;
use crate::plain::Plain;
use crate::replica::Replica;
use crate::settings::Data;
use crate::state::Object;
use crate::text::Letter;

/// One visible part of an object.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Piece {
    pub label: String,
    /// The site that created it, if the data type records that.
    pub site: Option<u32>,
    /// The sequence number or the logical timestamp of the update that created it, or 0 if the data type has none.
    number: u64,
    /// The small text beside the label, or below a letter.
    detail: String,
    tone: Tone,
}

impl Piece {
    fn new(label: String, site: Option<u32>, number: u64) -> Self {
        Self { label, site, number, detail: String::new(), tone: Tone::Normal }
    }

    /// Names the piece's site, and optionally its number, which distinguishes equal elements of a set.
    fn with_origin(self, shows_number: bool) -> Self {
        let site = self.site.unwrap_or(0) + 1;
        let detail = if shows_number { format!("n{site}:{}", self.number) } else { format!("n{site}") };
        Self { detail, ..self }
    }

    pub(crate) fn hue(&self) -> u32 {
        self.site.map_or(0, |site| site + 1)
    }

    pub(crate) fn chip(&self) -> Chip {
        Chip::new(self.label.clone()).detail(self.detail.clone()).hue(self.hue()).tone(self.tone)
    }
}

/// Returns the pieces of one of a replica's objects, in reading order.
pub(super) fn of(object: Option<&Object>, replica: &Replica) -> Vec<Piece> {
    let untagged = |value: &u64| Piece::new(format_value(*value), None, 0);
    match object {
        None => Vec::new(),
        Some(Object::Counter(counter)) => counts(counter, replica),
        Some(Object::Tagged(tagged)) => {
            let shows_number = replica.rules.kind.data() == Data::Set;
            let pieces = tagged
                .iter()
                .map(|(dot, value)| Piece::new(format_value(*value), Some(dot.site), dot.number));
            pieces.map(|piece| piece.with_origin(shows_number)).collect()
        }
        Some(Object::Text(text)) => {
            let piece = |letter: &Letter| {
                // Letters are ordered by the sum, which is a logical timestamp, and then by the site.
                Piece::new(letter.letter.to_string(), Some(letter.dot.site), letter.dot.sum).with_origin(true)
            };
            text.letters().iter().filter(|letter| !letter.is_tombstone).map(piece).collect()
        }
        Some(Object::Plain(Plain::Counter(sum))) => vec![total(*sum, replica)],
        Some(Object::Plain(Plain::Register(value))) => value.iter().map(untagged).collect(),
        Some(Object::Plain(Plain::Set(elements))) => elements.keys().map(untagged).collect(),
        Some(Object::Plain(Plain::Text(letters))) => {
            letters.iter().map(|(letter, site)| Piece::new(letter.to_string(), Some(*site), 0)).collect()
        }
    }
}

/// Formats a number, with `plus` in front unless it is negative.
pub(super) fn signed(value: i64, plus: &str) -> String {
    format!("{}{}", if value < 0 { "−" } else { plus }, count(value.unsigned_abs()))
}

fn total(sum: i64, replica: &Replica) -> Piece {
    let tone = if replica.checks_decrements && sum < 0 { Tone::Bad } else { Tone::Normal };
    Piece { tone, ..Piece::new(format!("= {}", signed(sum, "")), None, 0) }
}

/// Returns each site's increments and decrements, followed by their sum.
fn counts(counter: &Counter, replica: &Replica) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for site in 0..replica.sites {
        let (up, down) = counter.totals(site);
        let sides = [("+", up), ("−", down)].into_iter().filter(|(_, amount)| *amount > 0);
        pieces.extend(sides.map(|(sign, amount)| {
            Piece::new(format!("{sign}{}", count(amount)), Some(site), 0).with_origin(false)
        }));
    }
    pieces.push(total(counter.value(), replica));
    pieces
}
