//! The user's choices about the board: which one is shown, whether it is folded away, and how much space it gets.

pub mod view;

use std::cell::RefCell;

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scene::BoardKind;
use netsplit_lab::stage::Picture;
use netsplit_lab::{Experiment, Frame};

use crate::session::context::ui::Ui;
use crate::session::intent::mode::Mode;
use crate::session::run::model::Run;
use crate::ui::browser;

/// The smallest and the largest fraction of the stage's height that the divider leaves to the map.
const MAP_SHARES: (f64, f64) = (0.2, 0.85);
/// The distance from the divider's center to the board, and to the edge of its grip (CSS pixels).
const DIVIDER_OFFSET: f64 = 5.0;
const DIVIDER_REACH: f64 = 7.0;

#[derive(Default)]
pub struct BoardState {
    pub is_folded: bool,
    /// Whether the board is the one on display, while it [takes turns](takes_turns) with the map.
    pub is_in_front: bool,
    /// The lesson's step, and whether it awaited a fault, when the page last chose between the map and the board.
    lesson_progress: Option<(usize, bool)>,
    /// Whether the page offers the divider and the other controls.
    pub is_adjustable: bool,
    /// The map's fraction of the height, once the user has moved the divider.
    pub map_share: Option<f64>,
    /// The id of the board that the user has chosen.
    pub choice: Option<String>,
    /// The id of the element that the user has selected.
    pub selected: Option<String>,
    /// Identifies the run, the moment and the lesson's step in which it was selected.
    pub selection_scope: Option<String>,
    /// Whether the scene has no map.
    pub fills_stage: bool,
    /// The system's boards as `(id, title)`, or `None` if they have to be listed again.
    pub available: Option<Vec<(&'static str, String)>>,
    /// The latest sentences for screen readers, and the wall-clock time of writing them (ms).
    sentences: RefCell<(Vec<String>, f64)>,
}

/// Returns whether the stage shows either the map or the board. That is so on a phone, if a lesson's text or a second
/// run needs half of the screen.
pub fn takes_turns(run: &Run, ui: &Ui) -> bool {
    let shares_screen = ui.lesson.is_some() || (ui.mode == Mode::Workbench && run.is_comparing());
    shares_screen && !ui.presenting && ui.sheet.is_none() && browser::is_phone()
}

impl BoardState {
    /// Returns whether the board has the stage to itself.
    pub fn hides_map(&self, run: &Run, ui: &Ui) -> bool {
        let is_in_front = match run.screen_layout.large_room {
            Some(room) => room.shows_board,
            None => self.is_in_front && takes_turns(run, ui),
        };
        is_in_front && !self.fills_stage && !run.screen_layout.replaces_board
    }

    /// Brings forward whichever of the map and the board holds the subject of a lesson's step. Faults are injected on the map.
    pub fn follow_lesson(&mut self, ui: &Ui) {
        let Some(lesson) = &ui.lesson else { return };
        let progress = (lesson.step_index, lesson.awaits_fault());
        if self.lesson_progress != Some(progress) {
            self.lesson_progress = Some(progress);
            self.is_in_front = lesson.step().looks_at_board() && !lesson.awaits_fault();
        }
    }

    /// Unfolds the board, and puts the map in front of it.
    pub fn reset(&mut self) {
        (self.is_folded, self.is_in_front, self.lesson_progress) = (false, false, None);
    }

    pub fn choose(&mut self, id: String) {
        (self.choice, self.is_folded) = (Some(id), false);
    }

    /// Lists the system's boards by asking for each kind, unless they are already known.
    pub fn list_available(&mut self, experiment: &Experiment, frame: &Frame) {
        let available = self.available.get_or_insert_with(|| available_boards(experiment, frame));
        self.choice.take_if(|choice| !available.iter().any(|(id, _)| id == choice));
    }

    /// Returns the y coordinate of the divider, if there is one.
    pub fn divider_y(&self, picture: &Picture) -> Option<f64> {
        picture
            .board_area
            .filter(|board| {
                self.is_adjustable && picture.map_area.height > 0.0 && board.y >= picture.map_area.bottom()
            })
            .map(|board| board.y - DIVIDER_OFFSET)
    }

    pub fn is_on_divider(&self, picture: &Picture, y: f64) -> bool {
        self.divider_y(picture).is_some_and(|divider| (y - divider).abs() <= DIVIDER_REACH)
    }

    /// Returns the map's current fraction of the height.
    pub fn current_share(&self, picture: &Picture) -> f64 {
        let automatic = picture.board_area.map_or(1.0, |board| board.y / picture.bounds.height);
        self.map_share.unwrap_or(automatic).clamp(MAP_SHARES.0, MAP_SHARES.1)
    }

    pub fn move_divider_to(&mut self, picture: &Picture, y: f64) {
        self.set_share((y + DIVIDER_OFFSET) / picture.bounds.height.max(1.0));
    }

    pub fn move_divider_by(&mut self, picture: &Picture, step: f64) {
        self.set_share(self.current_share(picture) + step);
    }

    fn set_share(&mut self, share: f64) {
        self.map_share = Some(share.clamp(MAP_SHARES.0, MAP_SHARES.1));
    }
}

/// Lists the ids and titles of a system's boards.
pub fn available_boards(experiment: &Experiment, frame: &Frame) -> Vec<(&'static str, String)> {
    let probe = |(kind, id): &(BoardKind, &'static str)| {
        let snapshot = stage_snapshot(experiment, frame, Some(id), &[]);
        let board = snapshot.scene.board.as_ref().filter(|board| board.kind() == *kind)?;
        Some((*id, snapshot.text(board.heading().title)))
    };
    BoardKind::ALL.iter().filter_map(probe).collect()
}
