//! Describes placement, versions and views.

use netsplit_sim::scene::{BoardKind, ReplicaCount, Table};
use netsplit_sim::text;

use super::words::{MAX_ROWS, Words, add_to_group};

/// Adds a line for each row and section. The columns of nodes share a sentence if their cells say the same.
pub(super) fn describe(words: &Words<'_>, kind: BoardKind, table: &Table, lines: &mut Vec<String>) {
    let id = match kind {
        BoardKind::Placement => "speech-placement",
        BoardKind::Versions => "speech-version",
        _ => "speech-view",
    };
    for row in table.rows.iter().take(MAX_ROWS) {
        let words = words.about(&[&row.header.label]);
        let (who, mut sentences, mut groups) = (words.name(&row.header), Vec::new(), Vec::new());
        for (column, chips) in table.columns.iter().zip(&row.cells) {
            let Some(first) = chips.first() else { continue };
            let (name, group) = (words.name(&column.header), column.group.text.as_str());
            let (name, heading, group) = match column.header.node {
                Some(_) => (words.phrase(&name, &[group]), "", ""),
                None => (name, column.header.label.as_str(), group),
            };
            let cell = (words.chips(&mut chips.iter()), words.meaning(first), words.text(&first.label));
            add_to_group(&mut groups, (cell, heading, group), name);
        }
        for (((what, meaning, label), heading, group), names) in &groups {
            let message = text!(
                id,
                who = who,
                what = what,
                place = words.list(names),
                label = label,
                is_named = !label.is_empty(),
                count = names.len()
            );
            sentences.push(words.about(&[heading, meaning]).sentence(&message, &[group]));
        }
        if let Some(ReplicaCount { live, wanted }) = row.replicas {
            sentences.push(words.text(&text!("speech-replicas", count = live, wanted = wanted)));
        }
        lines.push(words.row(&who, sentences, &row.note));
    }
    lines.extend(words.omitted_rows(table.rows.len()));
    for section in &table.sections {
        let (words, who) = (words.about(&[&section.header.label]), words.name(&section.header));
        let labeled = section.chips.iter().filter(|chip| !chip.label.is_empty());
        let items = Vec::from_iter(labeled.map(|chip| words.item(&[&chip.label, &chip.detail])));
        let contents = words.fact("speech-items", &who, &words.list(&items));
        if !contents.is_empty() || !section.headline.text.is_empty() {
            lines.push(words.row(&who, vec![contents], &section.headline));
        }
        lines.push(words.sentence(&section.remark, &[]));
    }
}
