//! What is wrong with a history of transactions as a page by itself: each transaction a box from its invocation to its
//! answer, one row a process, and an arrow to each that must come after it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use netsplit_checker::transactions::Witness;

use super::super::picture::{escape, frame};
use super::report::Report;
use super::sentences::{Sentences, about, kind};

/// Left of all boxes stand the names of the processes.
const LEFT: u32 = 110;
/// A line of text, a character, and what is around a text.
const LINE: u32 = 17;
const CHARACTER: u32 = 7;
const PAD: u32 = 9;
/// Between two rows, for the arrows.
const GAP: u32 = 64;
/// Right of all boxes, for arrows that pass by a row.
const ASIDE: u32 = 64;
/// Characters of a step.
const LONGEST: usize = 34;

/// The page.
pub(super) fn page(name: &str, report: &Report) -> String {
    let mut out = String::new();
    for (anomaly, cases) in &report.found.anomalies {
        let _ = writeln!(
            out,
            "<h2>{}</h2>\n<p>{} ({} in all)</p>",
            anomaly.id(),
            escape(&about(anomaly.kind, anomaly.order)),
            cases.count
        );
        for witness in &cases.witnesses {
            let sentences = Sentences::new(report.of, witness);
            if !sentences.transactions().is_empty() && sentences.more == 0 {
                figure(report, witness, &sentences, &mut out);
            }
            out.push_str("<ol>\n");
            for sentence in sentences.all(witness) {
                let _ = writeln!(out, "<li>{}</li>", escape(&sentence));
            }
            out.push_str("</ol>\n");
        }
    }
    frame(&report.title(), name, &report.hints, &out)
}

/// A transaction as a box.
struct Block {
    transaction: u32,
    steps: Vec<String>,
    row: usize,
    /// Its first and last moment among those of the figure; nothing where nobody saw it.
    begin: Option<usize>,
    end: Option<usize>,
    x: (u32, u32),
    y: (u32, u32),
}

fn figure(report: &Report, witness: &Witness, sentences: &Sentences, out: &mut String) {
    let history = &report.of.history;
    let mut moments: Vec<u32> = Vec::new();
    let mut rows: Vec<String> = Vec::new();
    for transaction in sentences.transactions() {
        let (begin, end) = history.span(*transaction);
        moments.extend([begin, end].into_iter().flatten());
        let process = history.told(*transaction).process;
        let name = process.map_or_else(String::new, |process| report.of.clients.processes.name(process));
        if !rows.contains(&name) || name.is_empty() {
            rows.push(name);
        }
    }
    moments.sort_unstable();
    let mut nameless = rows.iter().enumerate().filter(|(_, name)| name.is_empty()).map(|(row, _)| row);
    let mut blocks: Vec<Block> = Vec::new();
    for transaction in sentences.transactions() {
        let place = |moment: Option<u32>| moment.and_then(|moment| moments.binary_search(&moment).ok());
        let (begin, end) = history.span(*transaction);
        let process =
            history.told(*transaction).process.map(|process| report.of.clients.processes.name(process));
        let row = match process {
            Some(name) => rows.iter().position(|row| *row == name),
            None => nameless.next(),
        };
        let steps = sentences.steps(*transaction).iter().map(|step| short(step)).collect();
        let (begin, end) = (place(begin), place(end));
        blocks.push(Block {
            transaction: *transaction,
            steps,
            row: row.unwrap_or(0),
            begin,
            end,
            x: (0, 0),
            y: (0, 0),
        });
    }
    let digits =
        sentences.transactions().iter().filter_map(|it| history.told(*it).end).max().unwrap_or(0).to_string();
    let width = across(&mut blocks, moments.len(), 14 + CHARACTER * digits.len() as u32);
    let height = down(&mut blocks, rows.len());
    let _ = writeln!(
        out,
        "<figure><svg role=\"img\" aria-label=\"Transactions as boxes and an arrow to each that comes after; the sentences below say the same\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">"
    );
    for (row, name) in rows.iter().enumerate() {
        let Some(y) = blocks.iter().filter(|block| block.row == row).map(|block| block.y.0 + 15).min() else {
            continue;
        };
        let name = if name.is_empty() { "?".to_owned() } else { short(&format!("process {name}")) };
        let _ = writeln!(
            out,
            "<line class=\"row\" x1=\"{LEFT}\" x2=\"{width}\" y1=\"{y}\" y2=\"{y}\"/><text x=\"4\" y=\"{}\">{}</text>",
            y + 5,
            escape(&name)
        );
    }
    for block in &blocks {
        draw(block, &sentences.name(block.transaction), out);
    }
    if let Witness::Cycle(links) = witness {
        let block = |transaction: u32| blocks.iter().find(|block| block.transaction == transaction);
        for (number, link) in links.iter().enumerate() {
            if let (Some(from), Some(to)) = (block(link.from), block(link.to)) {
                arrow(from, to, kind(&link.why), (number + 1, width), out);
            }
        }
    }
    let mut lines: BTreeMap<u32, u64> = BTreeMap::new();
    for transaction in sentences.transactions() {
        let (told, (begin, end)) = (history.told(*transaction), history.span(*transaction));
        lines.extend(begin.zip(told.begin).into_iter().chain(end.zip(told.end)));
    }
    for (moment, line) in lines {
        let place = moments.binary_search(&moment).ok();
        let edge = |block: &Block| match place {
            _ if block.begin == place => Some(block.x.0),
            _ if block.end == place => Some(block.x.1),
            _ => None,
        };
        if let Some(x) = blocks.iter().find_map(edge) {
            let _ = writeln!(
                out,
                "<text class=\"dim\" text-anchor=\"middle\" x=\"{x}\" y=\"{}\">{line}</text>",
                height - 6
            );
        }
    }
    out.push_str("</svg><figcaption>Each arrow leads to what must have come after. Dashed: a read that missed a write. Numbers below are lines of the history: the order of real time.</figcaption></figure>\n");
}

/// Gives each moment a place, so far apart that every box is as wide as its words; the width of it all.
fn across(blocks: &mut [Block], moments: usize, apart: u32) -> u32 {
    let wide = |block: &Block| {
        let longest = block.steps.iter().map(|step| step.chars().count()).max().unwrap_or(0).max(3);
        longest as u32 * CHARACTER + 2 * PAD
    };
    let mut places: Vec<u32> = Vec::new();
    for moment in 0..moments {
        let mut place = places.last().map_or(LEFT + PAD, |last| last + apart);
        for block in blocks.iter().filter(|block| block.end == Some(moment)) {
            place = place.max(block.begin.map_or(LEFT + PAD, |begin| places[begin]) + wide(block));
        }
        places.push(place);
    }
    let open = blocks.iter().filter(|block| block.end.is_none());
    let open = open.map(|block| block.begin.map_or(LEFT + PAD, |begin| places[begin]) + wide(block));
    let right = open.chain(places.last().copied()).max().unwrap_or(LEFT) + 12;
    for block in blocks {
        let end = block.end.map_or(right, |end| places[end]);
        // What nobody saw begin is no wider than it must be.
        block.x = (block.begin.map_or_else(|| end.saturating_sub(wide(block)), |begin| places[begin]), end);
    }
    right + ASIDE
}

/// Puts the rows below each other; the height of it all.
fn down(blocks: &mut [Block], rows: usize) -> u32 {
    let mut top = 40;
    for row in 0..rows {
        let mut high = 0;
        for block in blocks.iter_mut().filter(|block| block.row == row) {
            block.y = (top, top + PAD + LINE * (1 + block.steps.len() as u32));
            high = high.max(block.y.1 - top);
        }
        top += high + GAP;
    }
    top - GAP + 46
}

fn draw(block: &Block, name: &str, out: &mut String) {
    let Block { x, y, steps, begin, end, .. } = block;
    let class = if begin.is_none() || end.is_none() { "bar open" } else { "bar" };
    let rect = |class: &str| {
        let (wide, high) = (x.1 - x.0, y.1 - y.0);
        format!(
            "<rect class=\"{class}\" x=\"{}\" y=\"{}\" width=\"{wide}\" height=\"{high}\" rx=\"6\"/>",
            x.0, y.0
        )
    };
    let _ = writeln!(
        out,
        "{}{}<text class=\"name\" x=\"{}\" y=\"{}\">{name}</text>",
        rect("under"),
        rect(class),
        x.0 + PAD,
        y.0 + LINE
    );
    for (line, step) in (2..).zip(steps) {
        let _ =
            writeln!(out, "<text x=\"{}\" y=\"{}\">{}</text>", x.0 + PAD, y.0 + LINE * line, escape(step));
    }
}

/// An arrow with the number of its sentence, in a figure of this width.
fn arrow(from: &Block, to: &Block, kind: &str, (number, width): (usize, u32), out: &mut String) {
    let at = |block: &Block, part: u32| i64::from(block.x.0 + (block.x.1 - block.x.0) * part / 100);
    let (top, bottom) = (|block: &Block| i64::from(block.y.0), |block: &Block| i64::from(block.y.1));
    let side = |block: &Block| (i64::from(block.x.1), (top(block) + bottom(block)) / 2);
    let outside = i64::from(width) - 20;
    // Start, two points that bend it, its end, and the way back along its head.
    let (start, a, b, end, back) = if from.row.abs_diff(to.row) > 1 {
        // Around the boxes between them.
        let (start, end) = (side(from), side(to));
        (start, (outside, start.1), (outside, end.1), end, (8, 0))
    } else {
        // Down on the left, up on the right; within a row over the boxes.
        let (start, end, bend, back) = match from.row.cmp(&to.row) {
            std::cmp::Ordering::Less => ((at(from, 30), bottom(from)), (at(to, 30), top(to)), 26, -8),
            std::cmp::Ordering::Greater => ((at(from, 70), top(from)), (at(to, 70), bottom(to)), -26, 8),
            std::cmp::Ordering::Equal => ((at(from, 60), top(from)), (at(to, 40), top(to)), -34, -8),
        };
        let last = if from.row == to.row { bend } else { -bend };
        (start, (start.0, start.1 + bend), (end.0, end.1 + last), end, (0, back))
    };
    let class = match kind {
        "rw" => " missed",
        "process" | "realtime" => " order",
        _ => "",
    };
    let middle = |start: i64, a: i64, b: i64, end: i64| (start + 3 * a + 3 * b + end) / 8;
    let (x, y) = (middle(start.0, a.0, b.0, end.0), middle(start.1, a.1, b.1, end.1));
    let neck = (end.0 + back.0, end.1 + back.1);
    // Half as wide as it is long, and a bit.
    let wing = (back.1 * 5 / 8, back.0 * 5 / 8);
    let _ = writeln!(
        out,
        "<path class=\"edge{class}\" d=\"M{} {}C{} {} {} {} {} {}\"/><path class=\"head{class}\" d=\"M{} {}L{} {}L{} {}z\"/><circle class=\"mark\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><text text-anchor=\"middle\" x=\"{x}\" y=\"{}\">{number}</text>",
        start.0,
        start.1,
        a.0,
        a.1,
        b.0,
        b.1,
        neck.0,
        neck.1,
        end.0,
        end.1,
        neck.0 + wing.0,
        neck.1 + wing.1,
        neck.0 - wing.0,
        neck.1 - wing.1,
        y + 5
    );
}

/// What fits into a box.
fn short(words: &str) -> String {
    if words.chars().count() <= LONGEST {
        return words.to_owned();
    }
    // The end of a list says what it was.
    let half = LONGEST / 2;
    let end: Vec<char> = words.chars().rev().take(half).collect();
    words.chars().take(half - 1).chain(['…']).chain(end.into_iter().rev()).collect()
}
