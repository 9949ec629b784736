//! Where what nodes have for a time is drawn, and where its words have room: never over each other.

use netsplit_sim::small;

use crate::catalog::ids::IntervalStyle;
use crate::catalog::ids::StringId;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::present::spacetime::Lane;
use crate::present::spacetime::intervals::{ClockReading, Interval};

/// Height of a line of words, and how far its foot is below its middle (px).
const LINE: f64 = 13.0;
const FOOT: f64 = 4.0;
/// Lower lanes have nothing on their lines (px).
const LEAST: f64 = 9.0;
/// Words beside a bar that is narrower than this would hide what is around it (px).
const NARROW: f64 = 9.0;
/// What a clock says has no line where that would be shorter (px).
const SHORT: f64 = 10.0;
/// Most words of a picture.
const WORDS: usize = 60;

/// The picture: where instants and nodes are, how high a lane is, its left and right edge, how wide words are (px).
pub struct Viewport<'a> {
    /// Of an instant (ns).
    pub x: &'a dyn Fn(u64) -> f64,
    /// Of a node's line.
    pub y: &'a dyn Fn(u32) -> f64,
    /// Height of a lane.
    pub lane: f64,
    /// Left edge.
    pub left: f64,
    /// Right edge.
    pub right: f64,
    /// Width of words.
    pub wide: &'a dyn Fn(&str) -> f64,
}

/// A bar on a node's line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IntervalBar {
    /// "lease", "lock", "wait".
    pub form: &'static str,
    /// Hue class.
    pub hue: u32,
    /// Left and right end.
    pub x: (f64, f64),
    /// Whether it begins, and ends, in the picture.
    pub ends: (bool, bool),
    /// Upper edge.
    pub top: f64,
    /// Height.
    pub tall: f64,
    /// From here on it was over by the node's own clock.
    pub over: Option<f64>,
}

impl IntervalBar {
    /// The `form` field as an enum.
    #[must_use]
    pub fn form(&self) -> IntervalStyle {
        IntervalStyle::from_id(self.form).unwrap_or(IntervalStyle::Lease)
    }
}

/// What a clock said of the time, below the node's line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct UncertaintyBar {
    /// From the earliest to the latest that it may have been.
    pub x: (f64, f64),
    /// Where it is drawn.
    pub y: f64,
    /// The true time.
    pub at: f64,
    /// The date for which the node waits.
    pub date: f64,
    /// The node's line.
    pub line: f64,
}

/// Words, from their left end.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Label {
    /// Left end.
    pub x: f64,
    /// Foot of the letters.
    pub y: f64,
    /// Width.
    pub wide: f64,
    /// What they say.
    pub text: String,
    /// They stand in a hatched box.
    pub inside: bool,
}

/// All that is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IntervalLayout {
    /// Bars, in the order in which they are drawn.
    pub bars: Vec<IntervalBar>,
    /// What clocks said.
    pub doubts: Vec<UncertaintyBar>,
    /// Words.
    pub words: Vec<Label>,
}

/// An area: left, top, right, bottom.
type Area = (f64, f64, f64, f64);

/// Areas that are taken.
struct Taken<'a> {
    ground: &'a Viewport<'a>,
    areas: Vec<Area>,
}

impl Taken<'_> {
    /// Takes an area for itself, where nothing is as yet.
    fn take(&mut self, area: Area) -> bool {
        let (left, top, right, bottom) = area;
        let inside = left >= self.ground.left && right <= self.ground.right;
        let meets = |other: &Area| left < other.2 && other.0 < right && top < other.3 && other.1 < bottom;
        let free = inside && !self.areas.iter().any(meets);
        if free {
            self.areas.push(area);
        }
        free
    }

    /// Words at the first of these places that is free: left ends and feet.
    fn say(&mut self, text: String, places: impl Iterator<Item = (f64, f64)>) -> Option<Label> {
        let wide = (self.ground.wide)(&text);
        let mut areas = places.map(|(x, y)| (x - 2.0, y + FOOT - LINE, x + wide + 2.0, y + FOOT));
        let area = areas.find(|area| self.take(*area))?;
        Some(Label { x: area.0 + 2.0, y: area.3 - FOOT, wide, text, inside: false })
    }
}

/// The rows beside each other in which spans lie that are there at the same time, at most so many; and how many there are.
fn rows(spans: &[&Interval], most: usize) -> (Vec<Option<usize>>, usize) {
    let mut free: Vec<u64> = Vec::new();
    let rows = spans.iter().map(|span| {
        let row = free.iter().position(|end| *end <= span.from).unwrap_or(free.len());
        if row == free.len() && row < most {
            free.push(0);
        }
        let end = free.get_mut(row)?;
        *end = span.to;
        Some(row)
    });
    let rows = rows.collect();
    (rows, free.len())
}

/// A length to three digits.
fn about(nanos: u64) -> String {
    let mut unit = 1;
    while nanos / unit >= 1_000 {
        unit *= 10;
    }
    format_duration((nanos + unit / 2) / unit * unit)
}

/// Where all of it is in a picture.
#[must_use]
pub fn lay_out(lanes: &[Lane], ground: &Viewport<'_>) -> IntervalLayout {
    let (mut placed, mut said) = (IntervalLayout::default(), Vec::new());
    let mut taken = Taken { ground, areas: Vec::new() };
    if ground.lane < LEAST {
        return placed;
    }
    for lane in lanes {
        let y = (ground.y)(lane.node);
        let waits = lane.spans.iter().any(|span| span.form == "wait");
        for (order, form) in (0u64..).zip(["wait", "lock", "lease"]) {
            let mut spans: Vec<&Interval> = lane.spans.iter().filter(|span| span.form == form).collect();
            small::sort_by_key(&mut spans, |span| span.from);
            for (bar, span) in bars(&spans, waits, y, ground) {
                // Nothing but its own words lies over a box, and none over a line that is far from the node's own.
                if form == "wait" || form == "lock" && (bar.top + 2.0 - y).abs() > 8.0 {
                    taken.areas.push((bar.x.0, bar.top, bar.x.1, bar.top + bar.tall));
                }
                said.push((order, y, bar, span));
            }
        }
    }
    // Waits speak first, then clocks, then locks and leases; of each the longest.
    small::sort_by_key(&mut said, |(order, _, bar, _)| {
        (order << 40) + (1 << 39) - (bar.x.1 - bar.x.0) as u64
    });
    let rest = said.split_off(said.iter().take_while(|(order, ..)| *order == 0).count());
    for (_, y, bar, span) in said.iter().take(WORDS) {
        placed.words.extend(words(bar, span, *y, &mut taken));
    }
    for lane in lanes {
        for reading in &lane.readings {
            if let Some((doubt, words)) = doubt(reading, (ground.y)(lane.node), &mut taken) {
                placed.doubts.push(doubt);
                placed.words.extend(words);
            }
        }
    }
    for (_, y, bar, span) in rest.iter().take(WORDS) {
        placed.words.extend(words(bar, span, *y, &mut taken));
    }
    // Boxes lie over lines, and those over bands.
    placed.bars = rest.into_iter().rev().chain(said).map(|(_, _, bar, _)| bar).collect();
    placed
}

/// The bars of spans of one form on a line.
fn bars<'a>(
    spans: &[&'a Interval],
    waits: bool,
    y: f64,
    ground: &Viewport<'_>,
) -> Vec<(IntervalBar, &'a Interval)> {
    let lane = ground.lane;
    let form = spans.first().map_or("", |span| span.form);
    let under = if waits { half(lane) + 3.0 } else { 0.0 };
    let most = if form == "lock" { ((lane / 2.0 - 4.0) / 5.0).clamp(1.0, 5.0) as usize } else { 4 };
    let (rows, count) = rows(spans, most);
    let place = |row: usize| match form {
        // On the line, then below it and above it in turn; where a node also waits, its boxes lie between them.
        "lock" => {
            let off = under + 5.0 * if under > 0.0 { row / 2 } else { row.div_ceil(2) } as f64;
            let below = (row % 2 == 1) != (under > 0.0);
            (if below { y + off } else { y - off } - 2.0, 4.0)
        }
        _ => {
            let whole = if form == "wait" { 2.0 * half(lane) } else { (lane * 0.35).min(14.0) };
            let tall = whole / count as f64;
            (y - whole / 2.0 + tall * row as f64, tall)
        }
    };
    let bar = |(span, row): (&&'a Interval, Option<usize>)| {
        let (from, to) = ((ground.x)(span.from), (ground.x)(span.to));
        let x = (from.max(ground.left), to.min(ground.right));
        let (top, tall) = place(row?);
        let ends = (!span.before && from >= ground.left, !span.after && to <= ground.right);
        let over = span.over.map(|at| (ground.x)(at).max(x.0)).filter(|at| *at < x.1);
        let bar = IntervalBar { form: span.form, hue: span.hue, x, ends, top, tall, over };
        (x.1 - x.0 >= 1.0).then_some((bar, *span))
    };
    spans.iter().zip(rows).filter_map(bar).collect()
}

/// Half of the height of a hatched box, where lanes are so high.
fn half(lane: f64) -> f64 {
    (lane * 0.225).min(9.0)
}

/// The rows of words above and below a line, the nearest first.
fn beside(y: f64, lane: f64) -> impl Iterator<Item = f64> + Clone {
    let near = half(lane) + FOOT + 1.0;
    let rows = (0..3).map(move |row| near + LINE * f64::from(row));
    rows.flat_map(move |off| [y - off, y + off + LINE - FOOT])
        .filter(move |foot| foot - LINE >= y - lane / 2.0 - 11.0 && *foot <= y + lane / 2.0 + 2.0)
}

/// What a bar is, and where it was over.
fn words(bar: &IntervalBar, span: &Interval, y: f64, taken: &mut Taken<'_>) -> Vec<Label> {
    let (from, to) = bar.x;
    let whole = bar.form == "wait" && !span.before && !span.after;
    let text =
        if whole { format!("{}, {}", span.label, about(span.to - span.from)) } else { span.label.clone() };
    let wide = (taken.ground.wide)(&text);
    if bar.form == "wait" && bar.tall >= LINE && to - from >= wide + 10.0 {
        let (x, y) = ((from + to - wide) / 2.0, bar.top + bar.tall / 2.0 + FOOT);
        return vec![Label { x, y, wide, text, inside: true }];
    }
    if to - from < NARROW {
        return Vec::new();
    }
    let rows = beside(y, taken.ground.lane);
    // At its beginning, or further on; at the picture's edge they end with it.
    let last = taken.ground.right - wide - 3.0;
    let room = (to - from - wide).max(0.0);
    let starts = [0.0, 0.35, 0.7, 1.0].map(|share| (from + 3.0 + room * share).min(last));
    let places = starts.into_iter().flat_map(|x| rows.clone().map(move |y| (x, y)));
    let mut all: Vec<Label> = taken.say(text, places).into_iter().collect();
    if let Some(over) = bar.over {
        let rows = rows.map(|y| (over + 3.0, y));
        all.extend(taken.say(translate("lasting-over", &[]), rows));
    }
    all
}

/// What a clock said, below the line: with its words, or else alone.
fn doubt(reading: &ClockReading, y: f64, taken: &mut Taken<'_>) -> Option<(UncertaintyBar, Option<Label>)> {
    let ground = taken.ground;
    let x = ((ground.x)(reading.earliest), (ground.x)(reading.latest));
    let at = (ground.x)(reading.at);
    if x.1 - x.0 < SHORT || at < ground.left || at > ground.right {
        return None;
    }
    let text = match (reading.ends, reading.is_surely_past()) {
        (false, _) => translate("lasting-date", &[("date", format_time(reading.date))]),
        (true, true) => translate("lasting-past", &[]),
        (true, false) => translate("lasting-not-past", &[]),
    };
    let shown = (x.0.max(ground.left), x.1.min(ground.right));
    let wide = (ground.wide)(&text);
    let rows = (0..4).map(|row| y + half(ground.lane) + 12.0 + LINE * f64::from(row));
    let rows: Vec<f64> = rows.filter(|row| row + 5.0 <= y + ground.lane / 2.0 + 2.0).collect();
    let line = |row: f64| UncertaintyBar { x: shown, y: row, at, date: (ground.x)(reading.date), line: y };
    let around = |row: f64, left: f64, right: f64| (left, row - 6.0, right, row + 6.0);
    for row in &rows {
        // Behind it, or before it.
        for left in [shown.1 + 7.0, shown.0 - 7.0 - wide] {
            if taken.take(around(*row, left.min(shown.0), (left + wide).max(shown.1))) {
                let words = Label { x: left, y: row + FOOT, wide, text, inside: false };
                return Some((line(*row), Some(words)));
            }
        }
    }
    rows.into_iter().find(|row| taken.take(around(*row, shown.0, shown.1))).map(|row| (line(row), None))
}
