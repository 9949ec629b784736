//! Connects the screens that have controls of their own to the page, such as Build, Code and the story editor.
//!
//! A screen implements [`Screen`] and has a row in `app::registry`. It fills [`Region`]s of the page, and describes what the
//! shared views must do differently in a `ScreenLayout`.
//!
//! `xtask::split` moves each screen into a part that is downloaded on demand. That works because the page creates a
//! screen only once a run or a message needs it, and calls it only through the trait.

use web_sys::Element;

use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::files::ExportFormat;
use crate::session::intent::overlay::Tab;
use crate::session::intent::selection::Hit;
use crate::session::intent::{FeatureMsg, Intent};
use crate::ui::widgets::dom::El;
use crate::workbench::compare::model::Comparison;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Surfaces;

/// A screen. It stays alive after its run has closed, and then has to leave the page alone.
pub trait Screen {
    /// Handles one of the screen's own messages.
    fn update(&mut self, _msg: &dyn FeatureMsg, _stages: &Stages<'_>, _cx: &mut Context) {}

    /// Brings the screen up to date with the run, and adds its needs to `cx.run.screen_layout`.
    fn refresh(&mut self, _stages: &Stages<'_>, _cx: &mut Context) {}

    /// Renders a region, or returns `None` to leave it to the page.
    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El>;

    /// Returns the message for an input, if the screen responds to it.
    fn translate_input(&self, _input: Input<'_>, _ui: &Ui) -> Option<Intent> {
        None
    }

    /// Works for about `budget_ms` in each animation frame. Returns whether the page needs to render.
    fn poll(&mut self, _wall_ms: f64, _budget_ms: f64, _stages: &Stages<'_>, _cx: &mut Context) -> bool {
        false
    }

    /// Discards cached results, because the run has been edited or replaced.
    fn invalidate(&mut self, _is_new_run: bool) {}

    /// Saves a file in place of the page. Returns whether the screen is responsible for this format.
    fn export(&self, _format: ExportFormat, _cx: &mut Context) -> bool {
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
    /// Everything below the top bar, if `ScreenLayout::replaces_page`. It can contain other regions.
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
    /// The items of the screen's [`Menu::Screen`](crate::session::intent::overlay::Menu::Screen) with this title id.
    Menu(&'static str),
    /// The form of the objective with this index.
    Objective(usize),
    /// The first items in the menu of something on the map.
    TargetMenu(&'a Hit),
    /// The left column, if there is a `ScreenLayout::rail_label`.
    Rail,
    /// A story's caption.
    Caption,
    /// The content of the row that says what the system is doing, in the run with this index.
    LiveCaption(usize),
    /// The worst harm in the compared run with this index.
    Harm(usize),
    /// The card beside a story's stage.
    StoryCard,
    /// The last lines of a story's end card.
    StoryScore,
    AboveStage,
    /// The `ScreenLayout::stage_panel`.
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
    /// The content of a tab of the Details drawer.
    Tab(Tab),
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
    /// The end of a screen's [`Timer::TypingPause`](crate::session::context::Timer::TypingPause).
    TypingPause,
}

/// The space for alerts on a timeline (px).
pub struct AlertArea<'a> {
    /// Returns the x coordinate of a time.
    pub x: &'a dyn Fn(u64) -> f64,
    pub top: f64,
    pub height: f64,
}
