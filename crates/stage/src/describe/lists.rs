//! Describes what consists of lists of items: inventories, machines, queues and dataflows.

use netsplit_sim::scene::{Chip, Dataflow, Header, Inventory, Process, Queue, TrayContents, count};
use netsplit_sim::text;

use super::words::{MAX_ROWS, Words};

/// Adds a line for each row, and for the title of each list except the first.
pub(super) fn inventory(words: &Words<'_>, lists: &[Inventory], lines: &mut Vec<String>) {
    for (index, list) in lists.iter().enumerate() {
        if index > 0 {
            lines.push(words.sentence(&list.title, &[&list.subtitle]));
        }
        for row in &list.rows {
            let words = words.about(&[&row.header.label]);
            let total = |(heading, total): (&String, &u64)| {
                words.text(&text!("speech-total", what = words.text(heading), number = count(*total)))
            };
            let totals = words.list(&Vec::from_iter(list.totals.iter().zip(&row.totals).map(total)));
            let (who, items) = (words.name(&row.header), words.chips(&mut row.items.iter().flatten()));
            let sentences =
                vec![words.fact("speech-items", &who, &items), words.fact("speech-totals", &who, &totals)];
            lines.push(words.row(&who, sentences, &row.note));
        }
    }
}

/// Adds a line for each machine that hosts something.
pub(super) fn machines(words: &Words<'_>, lines: &mut Vec<String>) {
    for machine in &words.snapshot.scene.machines {
        let name =
            |Process { chip, state, .. }: &Process| words.item(&[&chip.label, &chip.detail, &state.text]);
        let processes = words.list_phrases(&Vec::from_iter(machine.processes.iter().map(name)));
        lines.push(words.fact("speech-machine", &words.name(&Header::node(machine.node)), &processes));
    }
}

/// Adds a line for each tray. One without a name goes by that of its phase.
pub(super) fn queue(words: &Words<'_>, queue: &Queue, lines: &mut Vec<String>) {
    for phase in &queue.phases {
        let (stage, words) = (words.name(&phase.header), words.about(&[&phase.header.label]));
        let trays = || phase.items.iter().take(MAX_ROWS);
        let mut names: Vec<String> = trays().map(|tray| words.name(&tray.header)).collect();
        names.retain(|name| !name.is_empty());
        // The list only counts the other trays, so they need no names.
        names.resize(names.len() + phase.items.len().saturating_sub(MAX_ROWS), String::new());
        lines.push(words.fact("speech-stage", &stage, &words.list(&names)));
        for tray in trays() {
            let amounts = tray.contents.iter().filter(|contents| contents.count > 0).map(
                |&TrayContents { count: amount, hue, fill }| {
                    let meaning = words.meaning(&Chip::default().hue(hue).fill(fill));
                    words.phrase(&text!("speech-amount", count = amount), &[&meaning])
                },
            );
            let who = Some(words.name(&tray.header)).filter(|name| !name.is_empty());
            let who = who.unwrap_or_else(|| words.text(&text!("speech-stage-name", name = stage)));
            let what = words.list(&Vec::from_iter(amounts));
            let message = text!("speech-tray", who = who, what = what, total = phase.header.note.text);
            let contents = if what.is_empty() { Vec::new() } else { vec![words.text(&message)] };
            lines.push(words.row(&who, contents, &tray.note));
        }
        lines.extend(words.omitted_rows(phase.items.len()));
    }
}

/// Adds a line for each phase.
pub(super) fn dataflow(words: &Words<'_>, dataflow: &Dataflow, lines: &mut Vec<String>) {
    for phase in &dataflow.phases {
        let words = words.about(&[&phase.header.label]);
        let tasks = words.chips(&mut phase.items.iter());
        lines.push(words.fact("speech-stage", &words.name(&phase.header), &tasks));
    }
}
