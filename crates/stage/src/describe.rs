//! Puts a board into sentences, for screen readers.
//!
//! Each kind of board has general sentences in `speech.ftl`, which also explains how a system words its own.

mod chain;
mod lists;
mod table;
mod tracks;
mod words;

use netsplit_sim::scene::{Board, BoardHeading};
use netsplit_sim::text;

pub(crate) use self::words::Words;
use crate::boards::{panels, routing, space_time, transactions};
use crate::snapshot::Snapshot;

/// Describes the board: first its title, and then one line for each row, marker or phase, and for each machine
/// on the map. A topology's description follows. Returns nothing if there is neither a board nor a topology.
pub fn describe_board(snapshot: &Snapshot) -> Vec<String> {
    let (words, scene, mut lines) = (Words::new(snapshot), &snapshot.scene, Vec::new());
    if let Some(board) = &scene.board {
        let BoardHeading { title, subtitle } = board.heading();
        describe_contents(&words.about(&[title, subtitle]), board, &mut lines);
        if lines.iter().all(String::is_empty) {
            lines.push(words.sentence(&text!("speech-empty-board"), &[]));
        }
        lines.insert(0, words.sentence(title, &[subtitle]));
        if !scene.machines.is_empty() {
            lists::machines(&words, &mut lines);
        }
        if scene.stream.is_some() {
            crate::map::stream::describe(&words, &mut lines);
        }
    }
    if scene.topology.is_some() {
        crate::map::topology::describe(&words, &mut lines);
    }
    lines.retain(|line| !line.is_empty());
    lines
}

fn describe_contents(words: &Words<'_>, board: &Board, lines: &mut Vec<String>) {
    match board {
        Board::Logs(rows) | Board::Clocks(rows) | Board::KeySpace(rows) | Board::Ring(rows) => {
            tracks::describe(words, board.kind(), rows, lines);
        }
        Board::Placement(rows) | Board::Versions(rows) | Board::Views(rows) => {
            table::describe(words, board.kind(), rows, lines);
        }
        Board::Inventory(board) => lists::inventory(words, board, lines),
        Board::Queue(board) => lists::queue(words, board, lines),
        Board::Dataflow(board) => lists::dataflow(words, board, lines),
        Board::Chain(board) => chain::describe(words, board, lines),
        Board::Panels(board) => panels::describe(words.snapshot, board, lines),
        Board::SpaceTime(board) => space_time::describe(words, board, lines),
        Board::Routing(board) => routing::describe(words, board, lines),
        Board::Transactions(board) => {
            transactions::describe(words, board, lines);
        }
    }
}
