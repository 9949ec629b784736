//! Describes a tree of blocks.

use netsplit_sim::scene::{Block, Chain, Tone};
use netsplit_sim::text;

use super::Words;

/// Adds a line for each run of blocks that are alike and have no remarks, branch by branch.
pub(super) fn describe(words: &Words<'_>, chain: &Chain, lines: &mut Vec<String>) {
    let top_row = chain.blocks.iter().filter_map(|block| block.row).max();
    for row in [None].into_iter().chain((0..=top_row.unwrap_or(0)).map(Some)) {
        let blocks: Vec<&Block> = chain.blocks.iter().filter(|block| block.row == row).collect();
        let runs = blocks.chunk_by(|a, b| {
            (a.chip.hue, a.chip.fill) == (b.chip.hue, b.chip.fill)
                && a.note.text.is_empty()
                && b.note.text.is_empty()
        });
        for run in runs {
            let Block { chip, footer, note, explanation, .. } = run[run.len() - 1];
            let (id, number) = row.map_or(("speech-trunk", 0), |row| ("speech-branch", row + 1));
            let message =
                text!(id, number = number, count = run.len(), first = run[0].chip.label, last = chip.label);
            let meaning = words.meaning(&chip.clone().tone(Tone::Normal));
            let footer =
                if footer.is_empty() { String::new() } else { text!("speech-number", number = footer) };
            lines.push(words.sentence(&message, &[&meaning, &footer, &note.text]));
            lines.push(words.sentence(explanation, &[]));
        }
    }
    lines.extend(
        chain.reorganization.iter().map(|switch| words.sentence(&switch.label, &[&switch.explanation])),
    );
}
