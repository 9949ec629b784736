//! The state of the event log: its filters, its selection and its scroll position.
//!
//! The list has one *row* per entry that matches the filters, newest first. It is virtualized, so only the rows
//! in and near the viewport are built. A *line* is an entry's number in the unfiltered log, which identifies it
//! when the filters change. The *cursor* is the run's current position, which the timeline shows as the
//! playhead. The list follows it until the user scrolls away.

use netsplit_lab::present::event_log::{FilteredLog, LogFilter, LogKind, LogRow};
use netsplit_lab::{Experiment, LogEntry, Nanos};

use crate::session::intent::FeatureMsg;

/// The height of a row (px).
pub const ROW_HEIGHT: f64 = 44.0;
/// The number of extra rows that are built above and below the viewport.
const OVERSCAN_ROWS: usize = 20;
/// The number of future entries that stay visible above the cursor's row.
const VISIBLE_FUTURE_ROWS: usize = 6;
/// A text search examines this many lines per refresh. It is slow, because it must translate each line.
const SEARCH_BATCH_LINES: usize = 6_000;
/// A scroll offset that stands for the top of the whole panel, which includes the filters above the list.
const PANEL_TOP: f64 = -1.0;

/// The visible part of the list (px).
#[derive(Clone, Copy, Debug)]
pub struct Viewport {
    /// The distance from the top of the list. It is negative while the controls above the list are visible.
    pub top: f64,
    pub height: f64,
}

impl Viewport {
    fn first_row(self) -> usize {
        (self.top.max(0.0) / ROW_HEIGHT) as usize
    }

    fn row_count(self) -> usize {
        (self.height / ROW_HEIGHT) as usize + 1
    }
}

/// The cause of a scroll event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScrollSource {
    User,
    /// The app applied [`EventLog::pending_scroll`].
    App,
}

/// Selects entries by their kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KindFilter {
    #[default]
    All,
    /// Faults, and important decisions by nodes.
    Notable,
    /// The starts and ends of faults and actions.
    Faults,
    Lost,
    /// Failed client operations.
    Failed,
}

impl KindFilter {
    /// Every filter, with the message id of its label.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::All, "log-all"),
        (Self::Notable, "log-notable"),
        (Self::Faults, "log-faults"),
        (Self::Lost, "log-lost"),
        (Self::Failed, "log-failed"),
    ];

    /// Returns the value for [`LogFilter::kind`]: a space-separated list of kinds, or nothing to match all.
    pub fn entry_kinds(self) -> &'static str {
        match self {
            Self::All => "",
            Self::Notable => "notable fault",
            Self::Faults => "fault",
            Self::Lost => "lost",
            Self::Failed => "operation",
        }
    }

    /// Returns the number of matching entries, given [`netsplit_lab::LogPage::counts`].
    pub fn count(self, counts: &[u64; 6]) -> u64 {
        let count_of = |kind: LogKind| counts[kind as usize];
        match self {
            Self::All => counts.iter().sum(),
            Self::Notable => count_of(LogKind::Notable) + count_of(LogKind::Fault),
            Self::Faults => count_of(LogKind::Fault),
            Self::Lost => count_of(LogKind::Lost),
            Self::Failed => count_of(LogKind::Operation),
        }
    }
}

/// A user action in the event log.
#[derive(Clone, Debug, PartialEq)]
pub enum EventLogMsg {
    /// Filters the entries by kind.
    SetKindFilter(KindFilter),
    /// Filters the entries by their text.
    SetSearchText(String),
    /// Shows only the entries about one node. `None` shows those of all nodes.
    SetNodeFilter(Option<u32>),
    /// Moves the selection by a number of rows. Positive is down, toward older entries.
    MoveSelection(i64),
    /// Pauses the run at the selected entry.
    GoToSelected,
    /// Selects an entry and pauses the run at its `time`.
    GoToEntry { time: Nanos, event: u64, node: Option<u32>, line: u64 },
    /// Scrolls back to the run's cursor and resumes following it.
    FollowCursor,
}

impl FeatureMsg for EventLogMsg {
    fn sets_field_text(&self) -> bool {
        matches!(self, Self::SetSearchText(_))
    }
}

/// The state of the list.
#[derive(Debug)]
pub struct EventLog {
    matches: FilteredLog,
    /// The selected kind of entry. It determines `filter.kind`.
    pub kind_filter: KindFilter,
    /// Whether the user has picked the kind filter, so that it no longer changes automatically.
    filter_chosen: bool,
    /// The combination of the kind, text and node filters.
    pub filter: LogFilter,
    /// The built rows, each as a line number and its entry.
    pub rows: Vec<LogRow>,
    /// The index of the first built row in the whole list.
    pub first_row: usize,
    /// The number of entries that match the filters.
    pub total_rows: usize,
    /// The number of matching entries after the cursor. They are at the top of the list.
    pub future_rows: usize,
    /// The line number of the selected entry.
    pub selected_line: Option<u64>,
    /// Whether the list scrolls to keep the cursor's row visible.
    pub follows_cursor: bool,
    /// Whether the text search has examined every line.
    pub search_complete: bool,
    /// The offset from the top of the list (px) to scroll to after the next render. A negative offset scrolls
    /// to the top of the panel.
    pub pending_scroll: Option<f64>,
    viewport: Viewport,
}

impl Default for EventLog {
    fn default() -> Self {
        Self {
            matches: FilteredLog::default(),
            kind_filter: KindFilter::default(),
            filter_chosen: false,
            filter: LogFilter::default(),
            rows: Vec::new(),
            first_row: 0,
            total_rows: 0,
            future_rows: 0,
            selected_line: None,
            follows_cursor: true,
            search_complete: true,
            pending_scroll: None,
            viewport: Viewport { top: 0.0, height: 600.0 },
        }
    }
}

impl EventLog {
    /// Applies `msg`. If the run should move to an entry, this returns the [`EventLogMsg::GoToEntry`] for it.
    pub fn update(&mut self, msg: EventLogMsg, experiment: &Experiment) -> Option<EventLogMsg> {
        match msg {
            EventLogMsg::SetKindFilter(kind_filter) => {
                self.filter_chosen = true;
                self.set_kind_filter(kind_filter);
            }
            EventLogMsg::SetSearchText(text) => self.filter.text = text,
            EventLogMsg::SetNodeFilter(node) => self.filter.node = node,
            EventLogMsg::MoveSelection(delta_rows) => self.move_selection(experiment, delta_rows),
            EventLogMsg::FollowCursor => self.follow_cursor(),
            EventLogMsg::GoToSelected => {
                let entry = self.selected_entry(experiment)?;
                let node =
                    experiment.frame().nodes.iter().find(|node| node.name == entry.node).map(|node| node.id);
                let line = self.selected_line.unwrap_or(0);
                let msg = EventLogMsg::GoToEntry { time: entry.time, event: entry.event, node, line };
                return self.update(msg, experiment);
            }
            EventLogMsg::GoToEntry { line, .. } => {
                self.selected_line = Some(line);
                // The cursor is about to jump, but the list should stay where the user is reading.
                self.follows_cursor = false;
                return Some(msg);
            }
        }
        None
    }

    fn set_kind_filter(&mut self, kind_filter: KindFilter) {
        self.kind_filter = kind_filter;
        self.filter.kind = kind_filter.entry_kinds().to_owned();
    }

    /// Shows the notable entries if there are any, or else all entries, unless the user has picked a filter.
    pub fn choose_default_filter(&mut self, counts: &[u64; 6]) {
        if !self.filter_chosen {
            let has_notable = KindFilter::Notable.count(counts) > 0;
            self.set_kind_filter(if has_notable { KindFilter::Notable } else { KindFilter::All });
        }
    }

    /// Discards the cached matches. Call this after the run changes.
    pub fn invalidate(&mut self) {
        self.matches.reset();
    }

    /// Updates the rows and the scroll position after the run has advanced or the filters have changed.
    pub fn refresh(&mut self, experiment: &Experiment) {
        let previous_total_rows = self.total_rows;
        let previous_future_rows = self.future_rows;
        let max_lines = if self.filter.text.is_empty() { usize::MAX } else { SEARCH_BATCH_LINES };
        self.search_complete = self.matches.update(experiment, &self.filter, max_lines);
        self.total_rows = self.matches.len();
        self.future_rows = self.matches.count_after_cursor(experiment);

        if self.follows_cursor {
            let cursor_row_moved = self.future_rows != previous_future_rows;
            let list_shrank = self.total_rows < previous_total_rows;
            if cursor_row_moved || list_shrank {
                let hidden_rows = self.future_rows.saturating_sub(VISIBLE_FUTURE_ROWS);
                self.pending_scroll =
                    Some(if hidden_rows == 0 { PANEL_TOP } else { hidden_rows as f64 * ROW_HEIGHT });
            }
        } else if self.total_rows > previous_total_rows && self.viewport.top > 0.0 {
            // New rows appear at the top. Scroll past them, so that the rows being read do not move.
            let added_height = (self.total_rows - previous_total_rows) as f64 * ROW_HEIGHT;
            self.pending_scroll = Some(self.pending_scroll.unwrap_or(self.viewport.top) + added_height);
        }
        if let Some(offset) = self.pending_scroll {
            self.viewport.top = offset;
        }
        self.build_rows(experiment);
    }

    /// Builds the rows in and near the viewport.
    fn build_rows(&mut self, experiment: &Experiment) {
        let first_row =
            self.viewport.first_row().saturating_sub(OVERSCAN_ROWS).min(self.total_rows.saturating_sub(1));
        // Round down to a multiple of ten, so that scrolling a little yields the same rows.
        self.first_row = first_row / 10 * 10;
        self.rows =
            self.matches.rows(experiment, self.first_row, self.viewport.row_count() + 2 * OVERSCAN_ROWS);
    }

    /// Records a new scroll position. Returns whether different rows had to be built.
    pub fn on_scroll(&mut self, experiment: &Experiment, viewport: Viewport, source: ScrollSource) -> bool {
        self.viewport = viewport;
        if source == ScrollSource::User {
            // Scrolling to the top resumes following if the cursor's row is there.
            self.follows_cursor = self.future_rows == 0 && viewport.top <= 0.0;
        }
        let visible_end = (viewport.first_row() + viewport.row_count()).min(self.total_rows);
        let lacks_rows =
            viewport.first_row() < self.first_row || visible_end > self.first_row + self.rows.len();
        if lacks_rows {
            self.build_rows(experiment);
        }
        lacks_rows
    }

    /// Moves the selection down by `delta_rows`. If nothing is selected, this selects the cursor's row.
    pub fn move_selection(&mut self, experiment: &Experiment, delta_rows: i64) {
        let Some(last_row) = self.total_rows.checked_sub(1) else { return };
        let row = match self.selected_line.and_then(|line| self.matches.position_of(line)) {
            Some(selected_row) => {
                (selected_row as i64).saturating_add(delta_rows).clamp(0, last_row as i64) as usize
            }
            None => self.future_rows.min(last_row),
        };
        self.selected_line = self.matches.rows(experiment, row, 1).first().map(|row| row.line);
        self.scroll_into_view(row);
        self.build_rows(experiment);
    }

    /// Returns the selected entry, if it matches the filters.
    pub fn selected_entry(&self, experiment: &Experiment) -> Option<LogEntry> {
        let row = self.matches.position_of(self.selected_line?)?;
        self.matches.rows(experiment, row, 1).pop().map(|LogRow { entry, .. }| entry)
    }

    /// Selects the entry for `event` and scrolls to it, if the list has one.
    pub fn select_event(&mut self, experiment: &Experiment, event: u64) {
        self.selected_line = self.matches.line_of_event(experiment, event);
        if let Some(row) = self.selected_line.and_then(|line| self.matches.position_of(line)) {
            self.scroll_into_view(row);
            self.follows_cursor = false;
        }
    }

    fn scroll_into_view(&mut self, row: usize) {
        let row_top = row as f64 * ROW_HEIGHT;
        let visible_height = self.viewport.height.max(4.0 * ROW_HEIGHT);
        // Keep a margin around the row, so that the filter bar above the list does not cover it.
        if row_top < self.viewport.top + ROW_HEIGHT {
            let min_offset = if row == 0 { PANEL_TOP } else { 0.0 };
            self.pending_scroll = Some((row_top - 2.0 * ROW_HEIGHT).max(min_offset));
        } else if row_top + 3.0 * ROW_HEIGHT > self.viewport.top + visible_height {
            self.pending_scroll = Some(row_top + 4.0 * ROW_HEIGHT - visible_height);
        }
        if let Some(offset) = self.pending_scroll {
            self.viewport.top = offset;
        }
    }

    /// Resumes following the run's cursor.
    pub fn follow_cursor(&mut self) {
        self.follows_cursor = true;
        // This impossible count makes the next refresh scroll, as if the cursor had moved.
        self.future_rows = usize::MAX;
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::Duration;

    use super::*;

    fn run_with_many_entries() -> Experiment {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(200);
        scenario.network.loss = 0.3;
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.seek(200_000_000_000);
        experiment
    }

    #[test]
    fn builds_only_nearby_rows_and_scrolling_reaches_every_entry() {
        let mut experiment = run_with_many_entries();
        let mut log = EventLog::default();
        log.refresh(&experiment);
        assert!(log.total_rows > 5_000 && log.rows.len() < 100, "{} {}", log.total_rows, log.rows.len());
        assert_eq!(log.future_rows, 0);
        // Scrolling through the whole list visits every entry once.
        let (mut visited_entries, mut top) = (Vec::new(), 0.0);
        while top < log.total_rows as f64 * ROW_HEIGHT {
            log.on_scroll(&experiment, Viewport { top, height: 600.0 }, ScrollSource::User);
            let (from, to) = ((top / ROW_HEIGHT) as usize, ((top + 600.0) / ROW_HEIGHT) as usize);
            for row in from..to.min(log.total_rows) {
                let LogRow { entry, .. } = &log.rows[row - log.first_row];
                visited_entries.push(entry.clone());
            }
            top += 600.0;
        }
        visited_entries.reverse();
        let all_entries = experiment.event_log().entries(0, usize::MAX);
        assert_eq!(visited_entries.len(), all_entries.len());
        assert!(visited_entries == all_entries);
        // After a rewind, the list scrolls to keep the cursor's row visible.
        log.follow_cursor();
        experiment.seek(100_000_000_000);
        log.refresh(&experiment);
        assert!(log.future_rows > 1_000);
        let row = log.future_rows - log.first_row;
        assert!(
            log.rows[row].entry.time <= 100_000_000_000 && log.rows[row - 1].entry.time > 100_000_000_000
        );
        assert_eq!(log.pending_scroll, Some((log.future_rows - VISIBLE_FUTURE_ROWS) as f64 * ROW_HEIGHT));
    }

    #[test]
    fn filters_by_kind_text_and_node() {
        let experiment = run_with_many_entries();
        let all_entries = experiment.event_log().entries(0, usize::MAX);
        let mut log = EventLog::default();
        let mut count = |filter: LogFilter| {
            log.filter = filter;
            log.refresh(&experiment);
            while !log.search_complete {
                log.refresh(&experiment);
            }
            log.total_rows
        };
        let kind = |kind: &str| LogFilter { kind: kind.to_owned(), ..LogFilter::default() };
        assert_eq!(
            count(kind("lost")),
            all_entries.iter().filter(|entry| entry.kind() == LogKind::Lost).count()
        );
        let text = LogFilter { text: "LEADER of".to_owned(), ..LogFilter::default() };
        assert_eq!(
            count(text),
            all_entries.iter().filter(|entry| entry.sentence.contains("leader of")).count()
        );
        let node = LogFilter { node: Some(1), kind: "notable".to_owned(), ..LogFilter::default() };
        let expected =
            all_entries.iter().filter(|entry| entry.node == "n2" && entry.kind() == LogKind::Notable).count();
        assert_eq!(count(node), expected);
    }

    fn is_notable(entry: &LogEntry) -> bool {
        matches!(entry.kind(), LogKind::Notable | LogKind::Fault)
    }

    #[test]
    fn filters_count_their_kind() {
        // One count per `LogKind`.
        let counts = [7, 5, 3, 2, 1, 4];
        assert_eq!(KindFilter::ALL.map(|(filter, _)| filter.count(&counts)), [22, 8, 3, 2, 1]);
    }

    #[test]
    fn defaults_to_notable_entries_until_user_picks_a_filter() {
        let experiment = run_with_many_entries();
        let mut log = EventLog::default();
        log.choose_default_filter(&[9, 0, 0, 0, 0, 0]);
        assert_eq!(log.kind_filter, KindFilter::All);
        log.choose_default_filter(&[9, 1, 0, 0, 0, 0]);
        log.refresh(&experiment);
        assert!(
            log.kind_filter == KindFilter::Notable
                && log.rows.iter().all(|LogRow { entry, .. }| is_notable(entry))
        );
        log.update(EventLogMsg::SetKindFilter(KindFilter::All), &experiment);
        log.choose_default_filter(&[9, 1, 0, 0, 0, 0]);
        assert_eq!(log.kind_filter, KindFilter::All);
    }

    #[test]
    fn user_can_filter_and_go_to_an_entry() {
        let experiment = run_with_many_entries();
        let mut log = EventLog::default();
        assert_eq!(log.update(EventLogMsg::SetKindFilter(KindFilter::Notable), &experiment), None);
        log.refresh(&experiment);
        assert!(log.rows.iter().all(|LogRow { entry, .. }| is_notable(entry)));
        log.update(EventLogMsg::MoveSelection(1), &experiment);
        let newest = log.selected_entry(&experiment).expect("an entry is selected");
        let Some(EventLogMsg::GoToEntry { time, event, node, .. }) =
            log.update(EventLogMsg::GoToSelected, &experiment)
        else {
            panic!("expected a jump to the selected entry")
        };
        assert_eq!((time, event, node.is_some()), (newest.time, newest.event, true));
        assert!(!log.follows_cursor);
    }

    #[test]
    fn selection_moves_by_rows_and_to_an_event() {
        let experiment = run_with_many_entries();
        let mut log = EventLog::default();
        log.refresh(&experiment);
        log.move_selection(&experiment, 1);
        let newest = log.selected_entry(&experiment).expect("an entry is selected");
        log.move_selection(&experiment, 1_000);
        let older = log.selected_entry(&experiment).expect("an entry is selected");
        assert!(older.event < newest.event && log.pending_scroll.is_some());
        log.move_selection(&experiment, -5_000_000);
        assert_eq!(log.selected_entry(&experiment), Some(newest));
        log.select_event(&experiment, older.event);
        assert_eq!(log.selected_entry(&experiment).map(|entry| entry.event), Some(older.event));
    }
}
