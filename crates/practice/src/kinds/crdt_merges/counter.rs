//! The G-counter, which has one count for each node and merges by taking the maximum of each.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::{Color, Point, Rect, bold};
use serde_json::{Value, json};

use super::grid::Grid;
use super::run::{self, CUT_MS, Exchange, HEAL_MS, State};
use super::{NODES, state_names};
use crate::canvas::{Canvas, Emphasis, Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::kinds::{Case, ms};
use crate::question::{Answer, Field, Input, Question, Table, format_numbers};

const MAX_RUNS: usize = 200;

/// The increments that each node has made.
type Counts = [i64; NODES.len()];

pub(super) struct Counter {
    exchange: Exchange,
    replicas: [Counts; 2],
    merged: Counts,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Counter> {
    (0..MAX_RUNS).find_map(|_| {
        let exchange = Exchange::find(document(dice))?;
        let (replicas, merged) =
            ([counts(&exchange.before[0])?, counts(&exchange.before[1])?], counts(&exchange.merged)?);
        // Adding a count to zero would give the right result by accident.
        let has_no_zero = replicas.as_flattened().iter().all(|count| *count > 0);
        (has_no_zero && !replicas.contains(&merged)).then_some(Counter { exchange, replicas, merged })
    })
}

/// Returns a run in which every node increments twice. The second increment of n3 reaches at most one other replica.
fn document(dice: &mut Dice) -> Value {
    let mut operations = Vec::new();
    for (time, largest) in [(100, 5), (CUT_MS + 100, 4)] {
        for node in 0..NODES.len() {
            operations.push(run::operation(time, node, "add", "likes", dice.roll(1..=largest).into()));
        }
    }
    let mut document = run::document(dice, ["crdt_counter", "g"], NODES.len(), operations);
    let mut cut_times = [CUT_MS, HEAL_MS - 200];
    dice.shuffle(&mut cut_times);
    let cuts = cut_times.into_iter().zip(["n1<>n3", "n2<>n3"]);
    if let Some(faults) = document["faults"].as_array_mut() {
        faults.extend(cuts.map(|(time, link)| json!({"at": ms(time), "kind": "cut", "link": link})));
    }
    document
}

fn counts(state: &State) -> Option<Counts> {
    let numbers: Option<Vec<i64>> = state.cells.iter().map(|cell| cell.label.parse().ok()).collect();
    numbers?.try_into().ok()
}

/// Returns the value that a client reads.
fn value(counts: Counts) -> i64 {
    counts.iter().sum()
}

fn format_sum(counts: Counts) -> String {
    format!("{} = {}", counts.map(|count| count.to_string()).join(" + "), value(counts))
}

impl Counter {
    fn has_added_counts(&self, answer: &Answer) -> bool {
        let sums = self.replicas[0].iter().zip(self.replicas[1]).map(|(one, other)| one + other);
        answer.numbers("counts") == Some(sums.collect())
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let entered = answer.numbers("counts")?;
        if self.has_added_counts(answer) {
            Some("practice-crdt-merges-mistake-adding")
        } else if self.replicas.iter().any(|counts| *counts == entered[..]) {
            Some("practice-crdt-merges-mistake-one-replica")
        } else {
            let highest = self.merged.into_iter().max()?;
            let reads_highest = entered == self.merged && answer.numbers("value")? == [highest];
            reads_highest.then_some("practice-crdt-merges-mistake-highest")
        }
    }

    fn headings() -> Vec<String> {
        [NODES.map(str::to_owned).into(), vec![say!("practice-crdt-merges-value")]].concat()
    }
}

impl Case for Counter {
    fn givens(&self) -> Value {
        json!({"counts": self.replicas})
    }

    fn question(&self) -> Question {
        let counts = Input::Numbers { labels: NODES.map(str::to_owned).into(), is_signed: false, digits: 2 };
        Question {
            title: say!("practice-crdt-merges-counter-title"),
            text: say!("practice-crdt-merges-counter-task"),
            assumption: say!("practice-crdt-merges-counter-assumption"),
            fields: vec![
                Field::new("counts", say!("practice-crdt-merges-counts"), counts),
                Field::number("value", say!("practice-crdt-merges-value"), 2)
                    .hint(say!("practice-crdt-merges-value-hint")),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |(name, counts): (&str, Counts)| {
            let numbers = counts.into_iter().chain([value(counts)]).map(|number| number.to_string());
            [name.to_owned()].into_iter().chain(numbers).collect()
        };
        vec![Table {
            caption: say!("practice-crdt-merges-counter-caption"),
            columns: [vec![say!("practice-crdt-merges-replica-heading")], Self::headings()].concat(),
            rows: NODES.into_iter().zip(self.replicas).map(row).collect(),
        }]
    }

    fn solution(&self) -> Answer {
        Answer::default().with("counts", self.merged).with("value", [value(self.merged)])
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let entry = |node: usize| {
            let [first, second] = self.replicas.map(|counts| counts[node]);
            let title = say!("practice-crdt-merges-count-of", node = NODES[node]);
            let text = format!("max({first}, {second}) = {}", self.merged[node]);
            Check { outcome: self.merged[node].to_string(), ..Check::new(title, text) }
        };
        let total = Check {
            outcome: value(self.merged).to_string(),
            ..Check::new(say!("practice-crdt-merges-value"), format_sum(self.merged))
        };
        let counts = format!("[{}]", format_numbers(&self.merged));
        Explanation {
            headline: say!(
                "practice-crdt-merges-counter-answer",
                counts = counts,
                value = value(self.merged)
            ),
            reason: say!("practice-crdt-merges-counter-reason", sum = format_sum(self.merged)),
            mistake: self.mistake(answer),
            flaw: None,
            rule: say!("practice-crdt-merges-counter-rule"),
            checks: (0..NODES.len()).map(entry).chain([total]).collect(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        let mut canvas = Canvas::new(view);
        let title = say!("practice-crdt-merges-counter-caption");
        let grid = Grid::draw(&mut canvas, view, &title, &state_names(), &Self::headings());
        let (font, gap) = if view.is_wide() { (bold(26.0), 14.0) } else { (bold(18.0), 5.0) };
        for (row, counts) in [self.replicas[0], self.replicas[1], self.merged].into_iter().enumerate() {
            for (column, number) in counts.into_iter().chain([value(counts)]).enumerate() {
                let area = grid.cell(row, column).inset(gap, gap + 3.0);
                let (is_merged, is_value) = (row == self.replicas.len(), column == NODES.len());
                let emphasis = match (is_merged, view.is_solved()) {
                    (true, false) => Emphasis::Open,
                    (true, true) => Emphasis::Solid,
                    (false, true) if !is_value && number == self.merged[column] => Emphasis::Outlined,
                    (false, _) => Emphasis::Quiet,
                };
                // A replica's value has no box, because it is not part of the state.
                let ink = if is_value && !is_merged { Color::MUTED } else { canvas.frame(area, emphasis) };
                let text = if emphasis == Emphasis::Open { "?".to_owned() } else { number.to_string() };
                canvas.centered(area.center(), font, ink, &text);
            }
        }
        let mut bottom = grid.bottom;
        if view.is_solved() {
            let swatch = |canvas: &mut Canvas, at: Point| {
                canvas.outline(Rect::around(at, 16.0, 13.0), 3.0, Color::INK.stroke(2.2));
            };
            bottom = canvas.legend(bottom, &[(&swatch, say!("practice-crdt-merges-legend-maximum"))]);
        }
        canvas.finish(bottom)
    }

    fn run(&self) -> Scenario {
        self.exchange.run()
    }

    fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        if !self.has_added_counts(answer) {
            return None;
        }
        let buggy = self.exchange.with_bug("adds")?;
        let (node, wrong) = (NODES[buggy.receiver], value(counts(&buggy.merged)?));
        let harm =
            say!("practice-crdt-merges-counter-harm", node = node, wrong = wrong, value = value(self.merged));
        Some((harm, buggy.run()))
    }
}
