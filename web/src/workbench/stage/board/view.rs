//! The DOM around the board: the divider above it, its controls and its text.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scene::{Board, BoardKind};
use netsplit_lab::stage::{Picture, Snapshot, describe_board};
use netsplit_on_demand::part;
use yew::prelude::*;

use super::{BoardState, MAP_SHARES};
use crate::session::intent::Intent;
use crate::session::loading::parts::if_loaded;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::counters::counters;
use crate::workbench::stage::model::StageMsg;
use crate::workbench::stage::render::Renderer;

/// How far an arrow key moves the divider, as a fraction of the stage's height.
const KEY_STEP: f64 = 0.05;
/// During playback, the sentences for screen readers change this often (ms).
const SENTENCE_INTERVAL_MS: f64 = 1_000.0;

/// Returns the id of the board in a snapshot.
pub fn board_id(snapshot: &Snapshot) -> Option<&'static str> {
    let visible_kind = snapshot.scene.board.as_ref().map(Board::kind)?;
    BoardKind::ALL.iter().find(|(kind, _)| *kind == visible_kind).map(|(_, id)| *id)
}

/// Renders the divider between the map and the board. During a drag, the render loop moves it.
pub fn divider(board: &BoardState, picture: &Picture, dispatch: &Callback<Intent>) -> Option<El> {
    let y = board.divider_y(picture)?;
    let dispatch = dispatch.clone();
    let on_key_down = Callback::from(move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "ArrowUp" => -KEY_STEP,
            "ArrowDown" => KEY_STEP,
            "Home" => -1.0,
            "End" => 1.0,
            _ => return,
        };
        dispatch.emit(StageMsg::MoveDivider(step).into());
    });
    let percent = |share: f64| (share * 100.0).round() as u64;
    let divider = el("div")
        .class("divider")
        .attr("data-css", format!("top:{y:.1}px"))
        .attr("role", "separator")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("stage-divider"))
        .attr("aria-valuemin", percent(MAP_SHARES.0))
        .attr("aria-valuemax", percent(MAP_SHARES.1))
        .attr("aria-valuenow", percent(board.current_share(picture)));
    Some(divider.on_key_down(on_key_down))
}

/// Renders a run's counters below its stage, for a comparison or a phone.
pub fn counter_bar(snapshot: &Snapshot) -> Option<El> {
    (!snapshot.scene.counters.is_empty()).then(|| el("div").class("counter-bar").child(counters(snapshot)))
}

/// Renders the controls that choose the board, fold it away and bring it back.
pub fn board_controls(board: &BoardState, renderer: &Renderer, dispatch: &Callback<Intent>) -> Option<El> {
    let snapshot = renderer.snapshot();
    let has_choice = board.available.as_ref().is_some_and(|available| available.len() > 1);
    let is_folded_or_shown = board.is_folded || renderer.picture().board_area.is_some();
    if !board.is_adjustable
        || (board.fills_stage && !has_choice)
        || snapshot.scene.board.is_none()
        || !is_folded_or_shown
    {
        return None;
    }
    let fold_button = el("button")
        .class("btn sm")
        .attr("aria-expanded", !board.is_folded)
        .emit_on_click(dispatch, StageMsg::ToggleBoard)
        .child(icon(if board.is_folded { "i-up" } else { "i-down" }, "i16"))
        .child(el("span").child(raw_message("stage-board")));
    let fold_button = (!board.fills_stage).then_some(fold_button);
    Some(el("div").class("board-controls").child(board_chooser(snapshot, board, dispatch)).child(fold_button))
}

/// Renders the buttons that choose between the map and the board, for a stage on which they take turns.
pub fn board_switch(board: &BoardState, snapshot: &Snapshot, dispatch: &Callback<Intent>) -> Option<El> {
    if snapshot.scene.board.is_none() || board.fills_stage {
        return None;
    }
    let button = |(is_board, label_id): (bool, &'static str)| {
        el("button")
            .class("btn sm")
            .attr("aria-pressed", board.is_in_front == is_board)
            .emit_on_click(dispatch, StageMsg::SetBoardInFront(is_board))
            .child(raw_message(label_id))
    };
    let chooser = board_chooser(snapshot, board, dispatch).filter(|_| board.is_in_front);
    let buttons = [(false, "stage-map"), (true, "stage-board")].map(button);
    Some(el("div").class("board-controls").child(chooser).children(buttons))
}

/// Renders a list of the system's boards if it has several.
fn board_chooser(snapshot: &Snapshot, board: &BoardState, dispatch: &Callback<Intent>) -> Option<El> {
    let available = board.available.as_ref().filter(|available| available.len() > 1)?;
    let option = |(id, title): &(&'static str, String)| {
        // The title of the visible board may have changed, for example because it names the key that it follows.
        let visible = snapshot.scene.board.as_ref().filter(|_| board_id(snapshot) == Some(id));
        let title = visible.map_or_else(|| title.clone(), |board| snapshot.text(board.heading().title));
        el("option").attr("value", *id).selected(visible.is_some()).child(title)
    };
    let list = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("stage-board-choice"))
        .emit_on_change(dispatch, StageMsg::ChooseBoard)
        .children(available.iter().map(option));
    Some(el("span").class("pick").child(list).child(icon("i-down", "i16")))
}

/// Renders the board as a list for screen readers. It is not a live region, because it changes all the time.
pub fn board_text(snapshot: &Snapshot) -> Option<El> {
    sentence_list(sentences(snapshot))
}

/// Like [`board_text`], but keeps its sentences for a while during playback. Writing those of a large board takes a frame.
pub fn paced_board_text(board: &BoardState, snapshot: &Snapshot, is_still: bool) -> Option<El> {
    let (lines, written_ms) = &mut *board.sentences.borrow_mut();
    if is_still || lines.is_empty() || browser::now_ms() - *written_ms >= SENTENCE_INTERVAL_MS {
        (*lines, *written_ms) = (sentences(snapshot), browser::now_ms());
    }
    sentence_list(lines.clone())
}

fn sentences(snapshot: &Snapshot) -> Vec<String> {
    if_loaded!(part::SPEECH, describe_board(snapshot))
}

fn sentence_list(lines: Vec<String>) -> Option<El> {
    let mut lines = lines.into_iter();
    let title = el("p").child(lines.next()?);
    let rows = el("ul").children(lines.map(|line| el("li").child(line)));
    let text =
        el("div").class("sr board-text").attr("role", "group").attr("aria-label", raw_message("stage-board"));
    Some(text.child(title).child(rows))
}
