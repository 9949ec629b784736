//! The scene: the sessions' transcript, the row versions with their locks, and the dependencies or waits.
//!
//! Stories can spotlight nodes, a statement (`step-3`), a row, a locked `gap` or `table`, and the `graph`. A row is
//! `row-1` in the example table, and otherwise has its table and its key, as in `row-doctors-Bob`.

mod columns;
mod counters;
mod graph;
mod locks;
mod meaning;
mod rows;
mod statements;
mod transcript;

use std::fmt::Display;

use netsplit_sim::scene::transactions::Transactions;
use netsplit_sim::scene::{Board, Chip, Fill, Group, Layout, NodeLabel, Scene, SceneContext};
use netsplit_sim::text;
use netsplit_sim::view::{Arg, Text, localized};
use netsplit_sql::SessionId;

use crate::server::Server;
use crate::session::{self, HUES, NAMES, Session};
use crate::{DATABASE, script};

pub(crate) fn build(server: &Server, sessions: &[&Session], context: &SceneContext<'_>) -> Scene {
    let preview = with_initial_data(server, context);
    let server = preview.as_ref().unwrap_or(server);
    let mut board = Transactions::default();
    let statements = statements::list(sessions, context);
    board.transcript = transcript::build(server, &statements, context.selected);
    let words = columns::ScriptWords::new(&statements);
    board.versions = rows::build(&server.database, meaning::Terms::of(server.config.meaning), &words);
    board.graph = graph::build(server);

    let mut scene = Scene { layout: Layout::BoardOnly, ..Scene::default() };
    scene.columns.push(Group::default().nodes(sessions.iter().map(|it| session::node(it.id).0)));
    scene.columns.push(Group::default().nodes([DATABASE.0]));
    for (node, header) in (0..).zip([&board.transcript.server].into_iter().chain(&board.transcript.sessions))
    {
        scene.labels.push(NodeLabel::new(node, header.label.clone()).state(header.note.clone()));
    }
    scene.legend = vec![
        Chip::new(text!("scene-isolation-legend-committed")).fill(Fill::Tinted),
        Chip::new(text!("scene-isolation-legend-uncommitted")).fill(Fill::Pending),
    ];
    scene.legend.extend(board.transcript.sessions.iter().map(|it| Chip::new(it.label.clone()).hue(it.hue)));
    scene.counters = counters::build(server, &words, context);
    scene.board = Some(Board::Transactions(board.into()));
    scene
}

/// At time 0, returns the database with the tables that the script is about to set.
fn with_initial_data(server: &Server, context: &SceneContext<'_>) -> Option<Server> {
    if context.now() != 0 {
        return None;
    }
    let action = context.upcoming_actions.first()?;
    let dump = script::initial_data(server.config.product(), action)?;
    let mut server = Server::new(server.config.clone());
    server.load(&dump);
    Some(server)
}

/// Converts a text whose arguments are words and numbers.
fn localize(text: &Text) -> String {
    let args = text.args.iter().map(|(name, value)| -> (&str, &dyn Display) {
        match value {
            Arg::Word(word) => (name, word),
            Arg::Number(number) => (name, number),
            Arg::Node(_) | Arg::Time(_) => (name, &""),
        }
    });
    localized(text.id, &args.collect::<Vec<_>>())
}

/// Returns the names of some sessions, and their color, which is neutral for several.
fn names_and_hue(sessions: &[SessionId]) -> (String, u32) {
    let names: Vec<&str> = sessions.iter().map(|session| NAMES[*session]).collect();
    (names.join(", "), if let [only] = sessions { HUES[*only] } else { 0 })
}
