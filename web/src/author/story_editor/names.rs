//! Finds the words with which the stage labels a moment's subject.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scene::{Board, Header, Scene, Tracks};
use netsplit_lab::stage::Snapshot;

/// The ids of the elements that the stage adds to every scene, each with the message id of its name.
const STAGE_ELEMENTS: [(&str, &str); 3] =
    [("board", "stage-board"), ("control-plane", "scene-control-plane"), ("partition", "fault-partition")];

/// An element's id, and its untranslated label.
type Label<'a> = (&'a String, &'a String);

/// Returns the translated label of an element. A cell's number or a single letter does not count as one.
pub fn label_of(snapshot: &Snapshot, id: &str) -> Option<String> {
    let is_word = |text: &String| text.chars().filter(|it| it.is_alphabetic()).count() > 1;
    let labels = scene_labels(&snapshot.scene).into_iter().filter(|(other, _)| *other == id);
    labels.map(|(_, label)| snapshot.text(label)).find(is_word).or_else(|| {
        let (_, name_id) = STAGE_ELEMENTS.iter().find(|(other, _)| *other == id)?;
        Some(raw_message(name_id).to_owned())
    })
}

/// Returns the label of one of a screen's node groups, followed by the node's name for a subject such as `db.n1`.
pub fn group_label(groups: &[(String, String)], subject: &str) -> Option<String> {
    let (group, node) = subject.split_once('.').unwrap_or((subject, ""));
    let (_, label) = groups.iter().find(|(name, _)| name == group)?;
    Some(if node.is_empty() { label.clone() } else { format!("{label} {node}") })
}

fn header(header: &Header) -> Label<'_> {
    (&header.id, &header.label)
}

fn scene_labels(scene: &Scene) -> Vec<Label<'_>> {
    let mut labels: Vec<Label<'_>> = scene.outlines.iter().map(|it| (&it.id, &it.label)).collect();
    labels.extend(scene.flows.iter().map(|it| (&it.id, &it.label)));
    labels.extend(scene.stream.iter().flat_map(|stream| &stream.operators).map(|it| header(&it.header)));
    let mut groups = Vec::from_iter(&scene.columns);
    while let Some(group) = groups.pop() {
        labels.extend(group.stripes.iter().map(|it| (&it.id, &it.label)));
        groups.extend(&group.groups);
    }
    scene.board.iter().for_each(|board| add_board(&mut labels, board));
    labels
}

fn add_board<'a>(labels: &mut Vec<Label<'a>>, board: &'a Board) {
    match board {
        Board::Logs(tracks) | Board::KeySpace(tracks) | Board::Ring(tracks) | Board::Clocks(tracks) => {
            add_tracks(labels, tracks)
        }
        Board::Placement(table) | Board::Versions(table) | Board::Views(table) => {
            labels.extend(table.columns.iter().map(|it| header(&it.header)));
            labels.extend(table.rows.iter().map(|it| header(&it.header)));
        }
        Board::Queue(queue) => {
            labels.extend(queue.phases.iter().map(|it| header(&it.header)));
            labels.extend(queue.phases.iter().flat_map(|phase| &phase.items).map(|it| header(&it.header)));
        }
        Board::Dataflow(dataflow) => labels.extend(dataflow.phases.iter().map(|it| header(&it.header))),
        Board::Inventory(lists) => labels.extend(lists.iter().map(|it| (&it.id, &it.title))),
        Board::Panels(panels) => {
            labels.extend(panels.iter().map(|it| (&it.id, &it.title)));
            labels.extend(panels.iter().flat_map(|panel| &panel.bars).map(|it| header(&it.header)));
        }
        Board::Chain(chain) => labels.extend(chain.reorganization.iter().map(|it| (&it.id, &it.label))),
        Board::SpaceTime(diagram) => {
            labels.extend(diagram.waits.iter().map(|it| (&it.id, &it.label)));
            labels.extend(diagram.regions.iter().map(|it| (&it.id, &it.label)));
            labels.extend(diagram.phases.iter().map(|it| (&it.id, &it.label)));
            labels.extend(diagram.table.iter().map(|it| (&it.id, &it.title)));
        }
        Board::Transactions(board) => {
            labels.push((&board.graph.id, &board.graph.title));
            labels.extend(board.versions.rows.iter().map(|it| header(&it.header)));
        }
        _ => {}
    }
}

fn add_tracks<'a>(labels: &mut Vec<Label<'a>>, tracks: &'a Tracks) {
    labels.extend(tracks.markers.iter().map(|it| (&it.id, &it.label)));
    labels.extend(tracks.brackets.iter().map(|it| (&it.id, &it.note.text)));
    labels.extend(tracks.graphs.iter().flat_map(|graph| &graph.curves).map(|it| (&it.id, &it.label)));
    labels.extend(tracks.rows.iter().map(|it| header(&it.header)));
    labels.extend(tracks.rows.iter().flat_map(|row| &row.spans).map(|it| (&it.id, &it.label)));
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::present::stage::stage_snapshot;
    use netsplit_lab::scenario::read;
    use netsplit_lab::{Experiment, gallery};

    use super::*;

    #[test]
    fn a_group_has_its_label() {
        let groups = [("db".to_owned(), "PostgreSQL".to_owned())];
        let names = ["db", "db.n1", "unknown"].map(|id| group_label(&groups, id).unwrap_or_default());
        assert_eq!(names, ["PostgreSQL", "PostgreSQL n1", ""]);
    }

    #[test]
    fn an_element_has_the_name_that_the_stage_shows() {
        let story = read(gallery::document("kafka-three-copies").unwrap(), catalog()).unwrap();
        let mut experiment = Experiment::open(&story).unwrap();
        experiment.seek(5_000_000_000);
        let snapshot = stage_snapshot(&experiment, &experiment.frame(), None, &[]);
        let names = ["isr", "high-watermark", "board", "unknown"].map(|id| label_of(&snapshot, id));
        assert_eq!(
            names.map(Option::unwrap_or_default),
            ["In-sync replicas (ISR)", "High watermark", "Board", ""]
        );
    }
}
