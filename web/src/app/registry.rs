//! What plugs into the page: the tabs of the Details drawer, the screens, and the jobs that run in workers.

use netsplit_on_demand::{on_demand, part};

use crate::author::lecture::entry::LectureMsg;
use crate::author::story_editor::entry::EditorMsg;
use crate::author::{lecture, story_editor};
use crate::build::code::entry::GOAL_RUNNER;
use crate::build::code::model::CodeMsg;
use crate::build::design::entry::Links;
use crate::build::design::model::BuildMsg;
use crate::build::review::entry::{REVIEW_RUNNER, ReviewMsg, review_button};
use crate::build::trace_import::entry::{IMPORT_RUNNER, ImportMsg, import_button};
use crate::build::{code, design, review, trace_import};
use crate::inspect::monitoring;
use crate::inspect::monitoring::entry::{DASHBOARD_TAB, DashboardMsg};
use crate::inspect::scorecard::CELL_RUNNER;
use crate::inspect::search::entry::SEARCH_RUNNER;
use crate::inspect::sweep::runner::SWEEP_RUNNER;
use crate::inspect::why::entry::EXPLAIN_RUNNER;
use crate::learn::quiz;
use crate::learn::quiz::entry::QuizMsg;
use crate::play::caption;
use crate::play::caption::entry::HARM_RUNNER;
use crate::play::caption::entry::OpenSetting;
use crate::session::context::Context;
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Tab;
use crate::session::loading::parts;
use crate::session::loading::systems::needs_screen;
use crate::session::navigation::autosave::has_draft;
use crate::session::workers::job::RunnerKind;
use crate::workbench::console::entry::{ConsoleMsg, has_console};
use crate::workbench::kubernetes::entry::has_cluster;
use crate::workbench::kubernetes::model::{KubectlMsg, ManifestMsg};
use crate::workbench::screen::Screen;
use crate::workbench::{console, kubernetes};

/// The tabs of the Details drawer, in the order of their number keys.
pub(super) const TABS: &[Tab] = &[Tab::Inspector, Tab::Metrics, Tab::Events, Tab::SpaceTime, DASHBOARD_TAB];

/// A screen is created by its first message, or once it applies. Its part must have loaded by then.
pub(super) struct ScreenRow {
    pub create: fn() -> Box<dyn Screen>,
    /// Whether a message is the screen's own.
    pub handles: fn(&dyn FeatureMsg) -> bool,
    pub applies_to: fn(&Context) -> bool,
}

/// If several screens fill a region, the first one wins.
pub(super) const SCREENS: &[ScreenRow] = &[
    // The large room replaces a design's map and status line.
    ScreenRow {
        create: || on_demand!(part::LECTURE, lecture::screen::new_screen()),
        handles: |msg| msg.is::<LectureMsg>(),
        applies_to: |_| false,
    },
    // The next two cover the others.
    ScreenRow {
        create: || on_demand!(part::IMPORT_PAGE, trace_import::screen::new_screen()),
        handles: |msg| msg.is::<ImportMsg>(),
        applies_to: |_| false,
    },
    ScreenRow {
        create: || on_demand!(part::REVIEW_PAGE, review::screen::new_screen()),
        handles: |msg| msg.is::<ReviewMsg>(),
        applies_to: |_| false,
    },
    ScreenRow {
        create: || on_demand!(part::STORY_EDITOR, story_editor::screen::new_screen()),
        handles: |msg| msg.is::<EditorMsg>(),
        applies_to: |cx| has_draft(&cx.ui) && parts::request(part::STORY_EDITOR),
    },
    ScreenRow {
        create: || on_demand!(part::QUIZ, quiz::screen::new_screen()),
        handles: |msg| msg.is::<QuizMsg>(),
        applies_to: |cx| needs_screen(&cx.run.scenario, part::QUIZ),
    },
    ScreenRow {
        create: || on_demand!(part::KUBERNETES, kubernetes::entry::new_screen()),
        handles: |msg| msg.is::<KubectlMsg>() || msg.is::<ManifestMsg>(),
        applies_to: |cx| has_cluster(&cx.run),
    },
    ScreenRow {
        create: || on_demand!(part::BUILD, design::entry::new_screen(Links { review_button, import_button })),
        handles: |msg| msg.is::<BuildMsg>(),
        applies_to: |cx| needs_screen(&cx.run.scenario, part::BUILD),
    },
    ScreenRow {
        create: || on_demand!(part::CODE, code::entry::new_screen()),
        handles: |msg| msg.is::<CodeMsg>(),
        applies_to: |cx| needs_screen(&cx.run.scenario, part::CODE),
    },
    ScreenRow {
        create: || on_demand!(part::CONSOLE, console::screen::new_screen()),
        handles: |msg| msg.is::<ConsoleMsg>(),
        applies_to: |cx| has_console(cx) && parts::request(part::CONSOLE),
    },
    ScreenRow {
        create: caption::entry::new_screen,
        handles: |msg| msg.is::<OpenSetting>(),
        applies_to: |cx| cx.ui.explains_live(&cx.run) && parts::is_loaded(part::CAPTION),
    },
    // The dashboard comes last, because it fits itself into the room that the others leave.
    ScreenRow {
        create: || on_demand!(part::DASHBOARD, monitoring::entry::new_screen()),
        handles: |msg| msg.is::<DashboardMsg>(),
        applies_to: |cx| needs_screen(&cx.run.scenario, part::DASHBOARD),
    },
];

/// The kinds of job that a worker can serve.
pub(crate) const RUNNERS: &[RunnerKind] = &[
    SWEEP_RUNNER,
    SEARCH_RUNNER,
    EXPLAIN_RUNNER,
    REVIEW_RUNNER,
    IMPORT_RUNNER,
    GOAL_RUNNER,
    CELL_RUNNER,
    HARM_RUNNER,
];
