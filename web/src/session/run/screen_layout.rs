//! The changes that the open screens make to the rest of the page.

use netsplit_lab::Nanos;
use netsplit_lab::present::narration::Service;
use netsplit_lab::stage::Rect;

use crate::session::intent::Intent;
use crate::session::intent::route::Destination;

/// Presentation mode with only the map or only the board.
#[derive(Clone, Copy)]
pub struct LargeRoom {
    pub shows_board: bool,
    /// Returns the stage's enlargement for the window's current size.
    pub scale: fn() -> f64,
}

/// The open screens' changes to the shared views. The default is the ordinary workbench.
#[derive(Default)]
pub struct ScreenLayout {
    /// The link of the top bar that is marked as current.
    pub destination: Destination,
    /// CSS classes for the page's root.
    pub classes: &'static str,
    /// The message id of the left column's name, if there is such a column.
    pub rail_label: Option<&'static str>,
    /// The workload's settings, if the drawer offers only these.
    pub workload_params: Option<&'static [&'static str]>,
    /// Whether the drawer has no workload, because the clients are set up on the map.
    pub hides_workload: bool,
    /// Whether Prometheus cannot be added to the run.
    pub refuses_monitoring: bool,
    /// Whether the dashboard is in a tab of the details, and not beside the stage.
    pub has_dashboard_tab: bool,

    /// Whether a changed setting or an undo shows the end of the run at once.
    pub reopens_at_end: bool,
    /// Whether the console is open, so that a run which has ended can still grow.
    pub accepts_statements: bool,
    /// Whether a screen saves the work in the run, so that the run needs no bookmark.
    pub(crate) saves_work: bool,
    /// Whether a screen has input that it keeps out of the store, so that closing the tab would lose it.
    pub(crate) has_unsaved_input: bool,
    /// Whether a screen hides the whole run, whose shortcuts then do not apply.
    pub replaces_page: bool,
    /// Whether the story on display is being written. Its timeline then shows simulated time.
    pub edits_story: bool,
    /// The label's id and the message of the button that returns to a run that a screen has suspended.
    pub way_back: Option<(&'static str, Intent)>,
    /// The message that closes that screen, if the user returns to the run in another way.
    pub(crate) on_leave: Option<Intent>,
    /// Whether a screen draws its own map in place of the stage.
    pub replaces_map: bool,
    /// The name and the label of each group of nodes that this map draws as one thing.
    pub node_groups: Vec<(String, String)>,
    /// Whether a screen takes much of the stage's height.
    pub shortens_stage: bool,
    /// The area of the stage that is kept free for a panel.
    pub stage_panel: Option<Rect>,
    /// Whether that panel takes the place of the whole board.
    pub replaces_board: bool,
    /// Whether a chart takes the place of the board's graph.
    pub replaces_graph: bool,
    pub large_room: Option<LargeRoom>,

    /// Whether the timeline has a lane of response times instead of the lanes of amounts.
    pub has_request_lane: bool,
    /// The number of rows that alerts take on the timeline.
    pub alert_rows: usize,
    /// A time that the timeline must include.
    pub timeline_reach: Nanos,

    /// Whether the verdicts are about a workload's requirements, and not about a system's guarantees.
    pub grades_requirements: bool,
    /// Whether a crashed node still shows its last state, and not its disk.
    pub keeps_crashed_state: bool,
    /// Whether the inspector omits the button that slows a node down.
    pub hides_slow_button: bool,

    /// The message id of the heading of a scenario without a title.
    pub default_title_id: Option<&'static str>,
    /// The message id of the heading that stands in for a title which could give an answer away.
    pub(crate) neutral_title_id: Option<&'static str>,
    /// The size of the cluster, if it is not the number of servers on the stage.
    pub node_count: Option<u64>,
    /// The number of servers on the stage that only observe the cluster.
    pub observer_count: u64,
    /// Whether the heading omits the number of clients.
    pub hides_client_count: bool,
    /// The state with which the status line begins.
    pub service: Option<Service>,
    /// Whether the nodes count down the live caption's wait.
    pub shows_waits: bool,
}
