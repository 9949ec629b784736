//! Connects the screens that have controls of their own to the page, such as Build, Code and the story editor.
//!
//! A screen implements [`Screen`] and has a row in `table`. It fills [`Region`]s of the page, and describes what the
//! shared views must do differently in a [`model::ScreenLayout`].
//!
//! `xtask::split` moves each screen into a part that is downloaded on demand. That works because the page creates a
//! screen only once a run or a message needs it, and calls it only through the trait.

pub mod model;
mod table;

use web_sys::Element;

use self::table::Kind;
use crate::compare::model::Comparison;
use crate::context::Context;
use crate::faults::tool::Hit;
use crate::msg::Msg;
use crate::share::model::ExportFormat;
use crate::shell::model::Ui;
use crate::stage::model::StageState;
use crate::surfaces::Surfaces;
use crate::widgets::dom::El;

pub(crate) use self::table::work_in;
pub use self::table::{
    add_prometheus_button, declared_params, has_dashboard, is_typing, parts_for_msg, parts_for_scenario,
};

/// A screen. It stays alive after its run has closed, and then has to leave the page alone.
pub trait Screen {
    /// Handles one of the screen's own messages.
    fn update(&mut self, msg: Msg, stages: &Stages<'_>, cx: &mut Context);

    /// Brings the screen up to date with the run, and adds its needs to `cx.run.screen_layout`.
    fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context);

    /// Renders a region, or returns `None` to leave it to the page.
    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El>;

    /// Returns the message for an input, if the screen responds to it.
    fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Msg>;

    /// Works for about `budget_ms` in each animation frame. Returns whether the page needs to render.
    fn poll(&mut self, _wall_ms: f64, _budget_ms: f64, _stages: &Stages<'_>, _cx: &mut Context) -> bool {
        false
    }

    /// Discards cached results, because the run has been edited or replaced.
    fn invalidate(&mut self, _is_new_run: bool) {}

    /// Saves a file in place of the page. Returns whether the screen is responsible for this format.
    fn export(&self, _format: ExportFormat, _stages: &Stages<'_>, _cx: &mut Context) -> bool {
        false
    }
}

/// The page's drawings, which a screen may read.
pub struct Stages<'a> {
    pub stage: &'a StageState,
    pub comparison: &'a Comparison,
    pub surfaces: &'a Surfaces,
}

/// A place in the page that a screen can fill. An index is 0 for the open run, and 1 for a compared run.
#[derive(Clone, Copy)]
pub enum Region<'a> {
    /// Everything below the top bar, if [`model::ScreenLayout::replaces_page`]. It can contain other regions.
    Page(RegionView<'a>),
    /// The chips with the run's load and objectives, for such a page.
    Chips,
    /// The whole bar with the run's title.
    RunBar,
    /// Whether the screen's work is saved, beside the run's title.
    SaveStatus,
    /// The first buttons in the run's bar.
    Actions,
    /// The last button in that bar.
    MainAction,
    /// Items in the menu of the run's title.
    RunMenu,
    /// Buttons in the tool row, after the settings. Every screen can add some.
    Tools,
    /// The items of the screen's [`Menu::Screen`](crate::shell::model::Menu::Screen) with this title id.
    Menu(&'static str),
    /// The form of the objective with this index.
    Objective(usize),
    /// The first items in the menu of something on the map.
    TargetMenu(&'a Hit),
    /// The left column, if there is a [`model::ScreenLayout::rail_label`].
    Rail,
    /// A story's caption.
    Caption,
    /// The card beside a story's stage.
    StoryCard,
    /// The last lines of a story's end card.
    StoryScore,
    AboveStage,
    /// The [`model::ScreenLayout::stage_panel`].
    InStage,
    /// A layer over the stage's canvas.
    OverStage,
    /// The map that replaces a run's stage.
    Map(usize),
    BelowStage,
    AboveVerdict,
    /// The status line.
    Verdict,
    /// The first items of the Guarantees menu.
    Guarantees,
    /// The whole right column.
    SidePanel,
    /// The content of the inspector's tab.
    Inspector,
    /// The content of the dashboard's tab.
    Dashboard,
    /// A note at the bottom of the settings drawer.
    SettingsNote,
    /// The playback controls with the timeline.
    Player,
    /// A run's lane of response times on the timeline.
    Requests(usize),
    Alerts(&'a AlertArea<'a>),
    /// The body of the screen's open dialog.
    Dialog,
}

/// Renders a region for a view that does not know the screens.
pub type RegionView<'a> = &'a dyn Fn(Region<'_>) -> Option<El>;

/// An input whose meaning depends on the open screen.
#[derive(Clone, Copy)]
pub enum Input<'a> {
    /// Escape, when the page has no dialog, tool, drawer or sheet to dismiss.
    Escape,
    /// Delete, when the page has no selection.
    Delete,
    /// Enter, in this element.
    Enter(&'a Element),
    /// Enter, with Ctrl or Cmd held.
    CtrlEnter,
    /// The end of a screen's [`Timer::TypingPause`](crate::context::Timer::TypingPause).
    TypingPause,
    /// Any message, while a screen [edits a story](model::ScreenLayout::edits_story).
    Message(&'a Msg),
}

/// The screens that have been created so far, indexed by [`Kind`]. If several fill a region, the first one wins.
#[derive(Default)]
pub struct Screens([Option<Box<dyn Screen>>; Kind::ALL.len()]);

impl Screens {
    pub fn iter(&self) -> impl Iterator<Item = &dyn Screen> {
        self.0.iter().flatten().map(Box::as_ref)
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = &mut Box<dyn Screen>> {
        self.0.iter_mut().flatten()
    }

    fn get_or_create(&mut self, kind: Kind) -> &mut Box<dyn Screen> {
        self.0[kind as usize].get_or_insert_with(|| kind.create())
    }

    /// Passes a message to the screen that it belongs to.
    pub fn update(&mut self, msg: Msg, stages: &Stages<'_>, cx: &mut Context) {
        if let Some(kind) = Kind::of_msg(&msg) {
            self.get_or_create(kind).update(msg, stages, cx);
        }
    }

    /// Creates the screens that the run needs, and refreshes all of them.
    pub fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context) {
        for kind in Kind::ALL {
            if kind.applies_to(cx) {
                self.get_or_create(kind);
            }
        }
        cx.run.screen_layout = model::ScreenLayout::default();
        for screen in self.iter_mut() {
            screen.refresh(stages, cx);
        }
    }

    /// Returns the message of the first screen that responds to an input.
    pub fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Msg> {
        self.iter().find_map(|screen| screen.translate_input(input, ui))
    }
}

/// The space for alerts on a timeline (px).
pub struct AlertArea<'a> {
    /// Returns the x coordinate of a time.
    pub x: &'a dyn Fn(u64) -> f64,
    pub top: f64,
    pub height: f64,
}
