//! The OR-set, in which every add has a unique tag and a remove deletes only the tags that its replica has seen.
//!
//! The problem shows removed tags as tombstones, as textbooks do. The simulated set has the same information in its
//! version vector: a tag that a replica has seen but does not hold was removed (Bieniusa et al., "An optimized
//! conflict-free replicated set").

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::{Color, Point, Rect, bold, point};
use serde::Serialize;
use serde_json::{Value, json};

use super::grid::Grid;
use super::run::{self, CUT_MS, Exchange, State};
use super::{NODES, state_names};
use crate::canvas::{Canvas, Emphasis, Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::kinds::Case;
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The items are data, and have the same names in every language.
const ITEMS: [&str; 4] = ["milk", "eggs", "tea", "rice"];

/// An update of an item, by one of the two replicas (0 or 1).
#[derive(Clone, Copy)]
enum Update {
    /// An add that the other replica learns of before the link is cut.
    SharedAdd(usize),
    Add(usize),
    Remove(usize),
}
use Update::{Add, Remove, SharedAdd};

/// Histories of an item in which an add is concurrent with a remove. In every history, a replica adds at most once.
const CONFLICTS: [&[Update]; 2] = [&[SharedAdd(0), Remove(0), Add(1)], &[Add(0), Remove(0), Add(1)]];
/// Histories in which one replica removes an item that the other still holds.
const REMOVALS: [&[Update]; 2] = [&[SharedAdd(0), Remove(0)], &[SharedAdd(0), Remove(1)]];
const OTHER_HISTORIES: [&[Update]; 7] = [
    &[SharedAdd(0)],
    &[Add(0)],
    &[Add(0), Add(1)],
    &[Add(0), Remove(0)],
    &[SharedAdd(0), Add(1), Remove(1)],
    CONFLICTS[1],
    REMOVALS[1],
];

/// The state of a tag in one replica.
#[derive(Clone, Copy, PartialEq, Serialize)]
enum Status {
    Unseen,
    Live,
    Removed,
}

/// One add of an item.
#[derive(Serialize)]
struct Tag {
    item: &'static str,
    /// The node and the number of its update, as in "n1:2".
    name: String,
    /// The status at n1, at n2, and in the merged state.
    statuses: [Status; 3],
}

/// The index of the merged state in [`Tag::statuses`].
const MERGED: usize = 2;

impl Tag {
    fn is(&self, status: Status, state: usize) -> bool {
        self.statuses[state] == status
    }

    /// Returns whether either replica had this status before the merge.
    fn was(&self, status: Status) -> bool {
        self.statuses[..MERGED].contains(&status)
    }
}

pub(super) struct OrSet {
    exchange: Exchange,
    /// The tags, in the order of their items.
    tags: Vec<Tag>,
}

pub(super) fn generate(dice: &mut Dice) -> Option<OrSet> {
    let mut others = OTHER_HISTORIES;
    dice.shuffle(&mut others);
    let mut histories = [dice.pick(&CONFLICTS), dice.pick(&REMOVALS), others[0], others[1]];
    dice.shuffle(&mut histories);
    let first_nodes = ITEMS.map(|_| dice.index(2));

    let (mut operations, mut adds, mut update_counts) = (Vec::new(), Vec::new(), [0; 2]);
    for (is_shared_phase, mut time) in [(true, 0), (false, CUT_MS)] {
        for (index, item) in ITEMS.into_iter().enumerate() {
            for update in histories[index].iter().filter(|it| matches!(it, SharedAdd(_)) == is_shared_phase) {
                let (function, node) = match *update {
                    SharedAdd(replica) | Add(replica) => ("add", (first_nodes[index] + replica) % 2),
                    Remove(replica) => ("remove", (first_nodes[index] + replica) % 2),
                };
                time += 100;
                update_counts[node] += 1;
                operations.push(run::operation(time, node, function, "list", item.into()));
                if function == "add" {
                    adds.push((item, node, update_counts[node]));
                }
            }
        }
    }
    let exchange = Exchange::find(run::document(dice, ["crdt_set", "add_wins"], 2, operations))?;
    let states = [&exchange.before[0], &exchange.before[1], &exchange.merged];
    let tag = |&(item, node, number): &(&'static str, usize, u64)| Tag {
        item,
        name: format!("{}:{number}", NODES[node]),
        statuses: states.map(|state| status(state, item, node, number)),
    };
    let tags = ITEMS.iter().flat_map(|item| adds.iter().filter(|add| add.0 == *item)).map(tag).collect();
    Some(OrSet { exchange, tags })
}

/// Returns the status of the tag from a node's update with this number.
fn status(state: &State, item: &str, node: usize, number: u64) -> Status {
    // A cell has the hue of the node that added the item.
    if state.cells.iter().any(|cell| cell.label == item && cell.hue as usize == node + 1) {
        Status::Live
    } else if state.seen[node] >= number {
        Status::Removed
    } else {
        Status::Unseen
    }
}

impl OrSet {
    /// Returns the names of an item's tags that match.
    fn names(&self, item: &str, matches: &dyn Fn(&Tag) -> bool) -> Vec<&str> {
        self.tags.iter().filter(|tag| tag.item == item && matches(tag)).map(|tag| tag.name.as_str()).collect()
    }

    /// Returns the items with a tag that matches.
    fn items(&self, matches: &dyn Fn(&Tag) -> bool) -> Vec<&'static str> {
        ITEMS.into_iter().filter(|item| !self.names(item, matches).is_empty()).collect()
    }

    fn merged_items(&self) -> Vec<&'static str> {
        self.items(&|tag| tag.is(Status::Live, MERGED))
    }

    fn items_field() -> Field {
        Field::new("items", say!("practice-crdt-merges-items"), Input::Set { choices: Choice::named(ITEMS) })
    }

    /// Returns whether the student has chosen exactly these items.
    fn has_items(answer: &Answer, items: &[&str]) -> bool {
        let field = Self::items_field();
        field.is_filled_in(answer) && field.is_same(answer, &Answer::default().with("items", items))
    }

    fn ignores_removes(&self, answer: &Answer) -> bool {
        Self::has_items(answer, &self.items(&|tag| tag.was(Status::Live)))
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let removed = self.items(&|tag| tag.was(Status::Removed));
        let never_removed = Vec::from_iter(ITEMS.into_iter().filter(|item| !removed.contains(item)));
        if Self::has_items(answer, &never_removed) {
            Some("practice-crdt-merges-mistake-remove-wins")
        } else {
            self.ignores_removes(answer).then_some("practice-crdt-merges-mistake-union")
        }
    }

    /// Translates a message about an item, which may name its live and its removed tags after the merge.
    fn say(&self, id: &str, item: &str) -> String {
        let [live, removed] =
            [Status::Live, Status::Removed].map(|status| self.names(item, &|tag| tag.is(status, MERGED)));
        let tags = if live.is_empty() { &removed } else { &live };
        say!(
            &format!("practice-crdt-merges-{id}"),
            item = item,
            count = tags.len(),
            first = tags[0],
            second = tags[tags.len() - 1],
            removed = crate::kinds::list(&removed),
        )
    }

    /// Returns the id of the message that explains an item's fate.
    fn fate(&self, item: &str) -> &'static str {
        let has = |status: Status| !self.names(item, &|tag| tag.is(status, MERGED)).is_empty();
        match (has(Status::Live), has(Status::Removed)) {
            (true, true) => "add-wins",
            (true, false) => "never-removed",
            (false, _) => "removed",
        }
    }

    /// Draws an item's tags in one of the three states, side by side.
    fn draw_tags(&self, canvas: &mut Canvas, view: &View<'_>, cell: Rect, item: &str, state: usize) {
        let is_visible = |tag: &&Tag| tag.item == item && !tag.is(Status::Unseen, state);
        let tags = Vec::from_iter(self.tags.iter().filter(is_visible));
        if tags.is_empty() {
            canvas.centered(cell.center(), bold(13.0), Color::FAINT, "–");
        }
        let (font, width, height) =
            if view.is_wide() { (bold(17.0), 80.0, 40.0) } else { (bold(13.0), 44.0, 28.0) };
        for (index, tag) in tags.iter().enumerate() {
            let shift = (index as f64 - (tags.len() - 1) as f64 / 2.0) * width;
            let area = Rect::around(cell.center().offset(shift, 0.0), width * 0.92, height);
            let is_chosen = view.answer.has("tags", &tag.name);
            let emphasis = match view.is_solved() {
                _ if tag.is(Status::Removed, state) => Emphasis::Open,
                _ if state == MERGED => Emphasis::Solid,
                true if tag.is(Status::Live, MERGED) => Emphasis::Outlined,
                true if is_chosen => Emphasis::Wrong,
                false if is_chosen => Emphasis::Outlined,
                _ => Emphasis::Plain,
            };
            let ink = canvas.frame(area, emphasis);
            let is_removed = emphasis == Emphasis::Open;
            let text =
                canvas.centered(area.center(), font, if is_removed { Color::MUTED } else { ink }, &tag.name);
            if is_removed {
                strike_out(canvas, text.inset(-2.0, 0.0));
            }
            canvas.target("tags", &tag.name, Rect::around(area.center(), width, cell.height));
        }
    }
}

fn strike_out(canvas: &mut Canvas, area: Rect) {
    let y = area.center().y;
    canvas.line(point(area.x, y), point(area.right(), y), Color::MUTED.stroke(1.0));
}

impl Case for OrSet {
    fn givens(&self) -> Value {
        self.tags.iter().map(|tag| json!([tag.item, tag.name, tag.statuses[..MERGED]])).collect()
    }

    fn question(&self) -> Question {
        let tags = Input::Set { choices: Choice::named(self.tags.iter().map(|tag| &tag.name)) };
        Question {
            title: say!("practice-crdt-merges-set-title"),
            text: say!("practice-crdt-merges-set-task"),
            assumption: say!("practice-crdt-merges-set-assumption"),
            fields: vec![
                Field::new("tags", say!("practice-crdt-merges-live-tags"), tags),
                Self::items_field(),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let table = |(replica, caption): (usize, &String)| {
            let row = |item: &str| {
                let names = |status: Status| self.names(item, &|tag| tag.is(status, replica)).join(", ");
                vec![item.to_owned(), names(Status::Live), names(Status::Removed)]
            };
            let columns =
                ["item", "live-tags", "removed-tags"].map(|id| say!(&format!("practice-crdt-merges-{id}")));
            Table { caption: caption.clone(), columns: columns.into(), rows: ITEMS.map(row).into() }
        };
        state_names()[..MERGED].iter().enumerate().map(table).collect()
    }

    fn solution(&self) -> Answer {
        let live = self.tags.iter().filter(|tag| tag.is(Status::Live, MERGED)).map(|tag| &tag.name);
        Answer::default().with("tags", live).with("items", self.merged_items())
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let check = |item: &str| {
            let fate = self.fate(item);
            let outcome = if fate == "removed" { "practice-no" } else { "practice-yes" };
            let check = Check::new(self.say("item-check", item), self.say(fate, item));
            Check { outcome: say!(outcome), is_decisive: fate == "add-wins", ..check }
        };
        let conflict = ITEMS.into_iter().find(|item| self.fate(item) == "add-wins").unwrap_or(ITEMS[0]);
        Explanation {
            headline: say!("practice-crdt-merges-set-answer", items = self.merged_items().join(", ")),
            reason: self.say("set-reason", conflict),
            mistake: self.mistake(answer),
            flaw: None,
            rule: say!("practice-crdt-merges-set-rule"),
            checks: ITEMS.map(check).into(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        let mut canvas = Canvas::new(view);
        let title = say!("practice-crdt-merges-set-caption");
        let grid = Grid::draw(&mut canvas, view, &title, &ITEMS.map(str::to_owned), &state_names());
        for (row, item) in ITEMS.into_iter().enumerate() {
            for state in 0..=MERGED {
                let cell = grid.cell(row, state);
                let area = cell.grow(if view.is_wide() { -6.0 } else { -2.0 });
                if state == MERGED && !view.is_solved() {
                    let is_chosen = view.answer.has("items", item);
                    let ink = canvas.frame(area, if is_chosen { Emphasis::Outlined } else { Emphasis::Open });
                    canvas.centered(area.center(), bold(16.0), ink, if is_chosen { item } else { "?" });
                    canvas.target("items", item, cell);
                } else {
                    canvas.frame(area, Emphasis::Quiet);
                    self.draw_tags(&mut canvas, view, cell, item, state);
                }
            }
        }
        let swatch = |canvas: &mut Canvas, at: Point, emphasis: Emphasis| {
            canvas.frame(Rect::around(at, 20.0, 14.0), emphasis);
        };
        let live = |canvas: &mut Canvas, at: Point| swatch(canvas, at, Emphasis::Plain);
        let removed = |canvas: &mut Canvas, at: Point| {
            swatch(canvas, at, Emphasis::Open);
            strike_out(canvas, Rect::around(at, 14.0, 0.0));
        };
        let label = |id: &str| say!(&format!("practice-crdt-merges-legend-{id}"));
        let bottom = canvas.legend(grid.bottom, &[(&live, label("live")), (&removed, label("removed"))]);
        canvas.finish(bottom)
    }

    fn run(&self) -> Scenario {
        let mut scenario = self.exchange.run();
        scenario.notes = format!("{}\n\n{}", scenario.notes, say!("practice-crdt-merges-set-run-notes"));
        scenario
    }

    fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        if !self.ignores_removes(answer) {
            return None;
        }
        let buggy = self.exchange.with_bug("no_context")?;
        let is_in_set = |item: &str| buggy.merged.cells.iter().any(|cell| cell.label == item);
        let item = ITEMS.into_iter().find(|item| self.fate(item) == "removed" && is_in_set(item))?;
        Some((self.say("set-harm", item), buggy.run()))
    }
}
