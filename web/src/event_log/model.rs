//! The event log as it is scrolled: which rows are on the page, and where the list stands. Plain Rust.
//!
//! The list has a row for every entry that the filter takes, the newest first, but only those near what is seen are
//! made. It follows the cursor until somebody scrolls elsewhere.

use netsplit_lab::log_view::{LogFilter, LogView};
use netsplit_lab::{Experiment, LogEntry};

/// Height of a row (px).
pub const ROW_HEIGHT: f64 = 30.0;
/// Rows that are made beyond what is seen, at either side.
const BEYOND: usize = 20;
/// Entries after the cursor that are seen above it.
const AFTER: usize = 6;
/// Lines that are looked at in one go: a search makes a sentence of each.
const GO: usize = 6_000;

/// Which entries are listed, by what they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KindFilter {
    /// All.
    #[default]
    All,
    /// What the protocol's nodes decided.
    Notable,
    /// Faults.
    Faults,
    /// Lost messages.
    Lost,
    /// Operations that failed.
    Failed,
}

impl KindFilter {
    /// All of them, each with the message that names it.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::All, "log-all"),
        (Self::Notable, "log-notable"),
        (Self::Faults, "label-faults"),
        (Self::Lost, "log-lost"),
        (Self::Failed, "log-failed"),
    ];

    /// The kinds of the entries that are listed; empty for all. A fault is notable.
    pub fn entry_kinds(self) -> &'static str {
        match self {
            Self::All => "",
            Self::Notable => "notable fault",
            Self::Faults => "fault",
            Self::Lost => "lost",
            Self::Failed => "operation",
        }
    }

    /// How many of them there are, given how many of each kind (see [`netsplit_lab::LogPage::counts`]).
    pub fn count(self, counts: &[u64; 6]) -> u64 {
        match self {
            Self::All => counts.iter().sum(),
            Self::Notable => counts[1] + counts[2],
            Self::Faults => counts[2],
            Self::Lost => counts[3],
            Self::Failed => counts[4],
        }
    }
}

/// What a hand does.
#[derive(Clone, Debug, PartialEq)]
pub enum EventLogMsg {
    /// What is listed.
    SetKindFilter(KindFilter),
    /// Letters that are looked for.
    SetSearchText(String),
    /// About this node, or about any.
    SetNodeFilter(Option<u32>),
    /// So many rows down (towards older ones), or up.
    MoveSelection(i64),
    /// To the moment of the row that the keys are at.
    GoToSelected,
    /// To an entry: its instant (ns), its event, its node, and the number of its line.
    GoToEntry { time: u64, event: u64, node: Option<u32>, line: u64 },
    /// Back to where the cursor is.
    FollowCursor,
}

/// The list.
#[derive(Debug)]
pub struct EventLog {
    view: LogView,
    /// What is listed.
    pub kind_filter: KindFilter,
    /// A hand chose that.
    filter_chosen: bool,
    /// What is listed.
    pub filter: LogFilter,
    /// The rows that are made, with the numbers of their lines; the newest first.
    pub rows: Vec<(u64, LogEntry)>,
    /// How many rows are before them.
    pub first_row: usize,
    /// How many there are in all, and how many of them are after the cursor.
    pub total_rows: usize,
    /// How many of them are after the cursor.
    pub future_rows: usize,
    /// The line that the keys are at.
    pub selected_line: Option<u64>,
    /// It follows the cursor.
    pub follows_cursor: bool,
    /// All lines have been looked at.
    pub search_complete: bool,
    /// Where the list is to be scrolled to: so far below its upper edge (px); its whole panel's top where it is negative.
    pub pending_scroll: Option<f64>,
    /// What is seen of it: from its upper edge (px), and how much.
    viewport: (f64, f64),
}

impl Default for EventLog {
    fn default() -> Self {
        Self {
            view: LogView::default(),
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
            viewport: (0.0, 600.0),
        }
    }
}

impl EventLog {
    /// Does something to the list; to where in the run that leads, as a [`EventLogMsg::GoToEntry`].
    pub fn update(&mut self, msg: EventLogMsg, x: &Experiment) -> Option<EventLogMsg> {
        match msg {
            EventLogMsg::SetKindFilter(shown) => {
                self.filter_chosen = true;
                self.set_kind_filter(shown);
            }
            EventLogMsg::SetSearchText(text) => self.filter.text = text,
            EventLogMsg::SetNodeFilter(node) => self.filter.node = node,
            EventLogMsg::MoveSelection(by) => self.move_selection(x, by),
            EventLogMsg::FollowCursor => self.follow_cursor(),
            EventLogMsg::GoToSelected => {
                let entry = self.selected_entry(x)?;
                let node = x.frame().nodes.into_iter().find(|node| node.name == entry.node);
                let line = self.selected_line.unwrap_or(0);
                return self.update(
                    EventLogMsg::GoToEntry {
                        time: entry.time,
                        event: entry.event,
                        node: node.map(|node| node.id),
                        line,
                    },
                    x,
                );
            }
            EventLogMsg::GoToEntry { line, .. } => {
                self.selected_line = Some(line);
                // Who reads the list wants it to stay.
                self.follows_cursor = false;
                return Some(msg);
            }
        }
        None
    }

    fn set_kind_filter(&mut self, shown: KindFilter) {
        self.kind_filter = shown;
        self.filter.kind = shown.entry_kinds().to_owned();
    }

    /// Until a hand has chosen, what is notable is listed, where anything is; given how many entries there are of each kind.
    pub fn choose_default_filter(&mut self, counts: &[u64; 6]) {
        if !self.filter_chosen {
            self.set_kind_filter(if KindFilter::Notable.count(counts) > 0 {
                KindFilter::Notable
            } else {
                KindFilter::All
            });
        }
    }

    /// The run has become another one.
    pub fn invalidate(&mut self) {
        self.view.forget();
    }

    /// Brings it up to the run.
    pub fn refresh(&mut self, x: &Experiment) {
        let (of, later) = (self.total_rows, self.future_rows);
        self.search_complete =
            self.view.bring(x, &self.filter, if self.filter.text.is_empty() { usize::MAX } else { GO });
        self.total_rows = self.view.len();
        self.future_rows = self.view.later(x);
        if self.follows_cursor {
            if self.future_rows != later || self.total_rows < of {
                self.pending_scroll = Some(match self.future_rows {
                    few if few <= AFTER => -1.0,
                    many => (many - AFTER) as f64 * ROW_HEIGHT,
                });
            }
        } else if self.total_rows > of && self.viewport.0 > 0.0 {
            // What is read stays where it is.
            self.pending_scroll = Some(
                self.pending_scroll.unwrap_or(self.viewport.0) + (self.total_rows - of) as f64 * ROW_HEIGHT,
            );
        }
        if let Some(to) = self.pending_scroll {
            self.viewport.0 = to;
        }
        self.build_rows(x);
    }

    /// Makes the rows near what is seen.
    fn build_rows(&mut self, x: &Experiment) {
        let top = (self.viewport.0.max(0.0) / ROW_HEIGHT) as usize;
        let many = (self.viewport.1 / ROW_HEIGHT) as usize + 1 + 2 * BEYOND;
        // A whole number of steps: a list that is scrolled a little has the same rows.
        self.first_row = top.saturating_sub(BEYOND).min(self.total_rows.saturating_sub(1)) / 10 * 10;
        self.rows = self.view.rows(x, self.first_row, many);
    }

    /// It was scrolled: what is seen of it now, from its upper edge, and how much (px). Whether other rows are needed.
    pub fn on_scroll(&mut self, x: &Experiment, seen: (f64, f64), by_user: bool) -> bool {
        self.viewport = seen;
        if by_user {
            self.follows_cursor = self.future_rows == 0 && seen.0 <= 0.0;
        }
        let top = (seen.0.max(0.0) / ROW_HEIGHT) as usize;
        let shown = top + (seen.1 / ROW_HEIGHT) as usize + 1;
        let missing = top < self.first_row || shown.min(self.total_rows) > self.first_row + self.rows.len();
        if missing {
            self.build_rows(x);
        }
        missing
    }

    /// The keys go so many rows down, or up; from the cursor's row, if they were nowhere.
    pub fn move_selection(&mut self, x: &Experiment, by: i64) {
        let Some(last) = self.total_rows.checked_sub(1) else { return };
        let to = match self.selected_line.and_then(|line| self.view.place(line)) {
            Some(at) => (at as i64).saturating_add(by).clamp(0, last as i64) as usize,
            None => self.future_rows.min(last),
        };
        self.selected_line = self.view.rows(x, to, 1).first().map(|(line, _)| *line);
        self.reveal(to);
        self.build_rows(x);
    }

    /// The entry that the keys are at.
    pub fn selected_entry(&self, x: &Experiment) -> Option<LogEntry> {
        let at = self.view.place(self.selected_line?)?;
        self.view.rows(x, at, 1).pop().map(|(_, entry)| entry)
    }

    /// Puts the keys to an event, where the list has it.
    pub fn select_event(&mut self, x: &Experiment, event: u64) {
        self.selected_line = self.view.of_event(x, event);
        if let Some(at) = self.selected_line.and_then(|line| self.view.place(line)) {
            self.reveal(at);
            self.follows_cursor = false;
        }
    }

    fn reveal(&mut self, at: usize) {
        let (top, visible_height) = (at as f64 * ROW_HEIGHT, self.viewport.1.max(4.0 * ROW_HEIGHT));
        // Above it the filters stay in sight.
        if top < self.viewport.0 + ROW_HEIGHT {
            self.pending_scroll = Some((top - 2.0 * ROW_HEIGHT).max(if at == 0 { -1.0 } else { 0.0 }));
        } else if top + 3.0 * ROW_HEIGHT > self.viewport.0 + visible_height {
            self.pending_scroll = Some(top + 4.0 * ROW_HEIGHT - visible_height);
        }
        if let Some(to) = self.pending_scroll {
            self.viewport.0 = to;
        }
    }

    /// Back to where the cursor is.
    pub fn follow_cursor(&mut self) {
        self.follows_cursor = true;
        // As if it had moved.
        self.future_rows = usize::MAX;
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::Duration;

    use super::*;

    /// A run with many entries.
    fn busy() -> Experiment {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(200);
        scenario.network.loss = 0.3;
        let mut x = Experiment::open(&scenario).expect("valid");
        x.seek(200_000_000_000);
        x
    }

    #[test]
    fn only_what_is_near_is_made_and_nothing_is_missed() {
        let mut x = busy();
        let mut log = EventLog::default();
        log.refresh(&x);
        assert!(log.total_rows > 5_000 && log.rows.len() < 100, "{} {}", log.total_rows, log.rows.len());
        assert_eq!(log.future_rows, 0);
        // Scrolled through, every entry is seen once.
        let (mut met, mut top) = (Vec::new(), 0.0);
        while top < log.total_rows as f64 * ROW_HEIGHT {
            log.on_scroll(&x, (top, 600.0), true);
            let (from, to) = ((top / ROW_HEIGHT) as usize, ((top + 600.0) / ROW_HEIGHT) as usize);
            for at in from..to.min(log.total_rows) {
                met.push(log.rows[at - log.first_row].1.clone());
            }
            top += 600.0;
        }
        met.reverse();
        let all = x.log(0, usize::MAX);
        assert_eq!(met.len(), all.len());
        assert!(met == all);
        // In the past the cursor's row stays in sight.
        log.follow_cursor();
        x.seek(100_000_000_000);
        log.refresh(&x);
        assert!(log.future_rows > 1_000);
        let row = log.future_rows - log.first_row;
        assert!(log.rows[row].1.time <= 100_000_000_000 && log.rows[row - 1].1.time > 100_000_000_000);
        assert_eq!(log.pending_scroll, Some((log.future_rows - AFTER) as f64 * ROW_HEIGHT));
    }

    #[test]
    fn filters_take_what_they_say() {
        let x = busy();
        let all = x.log(0, usize::MAX);
        let mut log = EventLog::default();
        let mut count = |filter: LogFilter| {
            log.filter = filter;
            log.refresh(&x);
            while !log.search_complete {
                log.refresh(&x);
            }
            log.total_rows
        };
        let kind = |kind: &str| LogFilter { kind: kind.to_owned(), ..LogFilter::default() };
        assert_eq!(count(kind("lost")), all.iter().filter(|entry| entry.kind == "lost").count());
        let text = LogFilter { text: "LEADER of".to_owned(), ..LogFilter::default() };
        assert_eq!(count(text), all.iter().filter(|entry| entry.sentence.contains("leader of")).count());
        let node = LogFilter { node: Some(1), kind: "notable".to_owned(), ..LogFilter::default() };
        let own = all.iter().filter(|entry| entry.node == "n2" && entry.kind == "notable").count();
        assert_eq!(count(node), own);
    }

    fn notable(entry: &LogEntry) -> bool {
        ["notable", "fault"].contains(&entry.kind.as_str())
    }

    #[test]
    fn filters_count_their_kind() {
        let counts = [7, 5, 3, 2, 1, 4];
        assert_eq!(KindFilter::ALL.map(|(filter, _)| filter.count(&counts)), [22, 8, 3, 2, 1]);
    }

    #[test]
    fn defaults_to_notable_entries_until_user_picks_a_filter() {
        let x = busy();
        let mut log = EventLog::default();
        log.choose_default_filter(&[9, 0, 0, 0, 0, 0]);
        assert_eq!(log.kind_filter, KindFilter::All);
        log.choose_default_filter(&[9, 1, 0, 0, 0, 0]);
        log.refresh(&x);
        assert!(log.kind_filter == KindFilter::Notable && log.rows.iter().all(|(_, entry)| notable(entry)));
        log.update(EventLogMsg::SetKindFilter(KindFilter::All), &x);
        log.choose_default_filter(&[9, 1, 0, 0, 0, 0]);
        assert_eq!(log.kind_filter, KindFilter::All);
    }

    #[test]
    fn user_can_filter_and_go_to_an_entry() {
        let x = busy();
        let mut log = EventLog::default();
        assert_eq!(log.update(EventLogMsg::SetKindFilter(KindFilter::Notable), &x), None);
        log.refresh(&x);
        assert!(log.rows.iter().all(|(_, entry)| notable(entry)));
        log.update(EventLogMsg::MoveSelection(1), &x);
        let newest = log.selected_entry(&x).expect("there is one");
        let Some(EventLogMsg::GoToEntry { time, event, node, .. }) =
            log.update(EventLogMsg::GoToSelected, &x)
        else {
            panic!("leads nowhere")
        };
        assert_eq!((time, event, node.is_some()), (newest.time, newest.event, true));
        assert!(!log.follows_cursor);
    }

    #[test]
    fn keys_walk_and_an_event_is_found() {
        let x = busy();
        let mut log = EventLog::default();
        log.refresh(&x);
        log.move_selection(&x, 1);
        let newest = log.selected_entry(&x).expect("there is one");
        log.move_selection(&x, 1_000);
        let older = log.selected_entry(&x).expect("there is one");
        assert!(older.event < newest.event && log.pending_scroll.is_some());
        log.move_selection(&x, -5_000_000);
        assert_eq!(log.selected_entry(&x), Some(newest));
        log.select_event(&x, older.event);
        assert_eq!(log.selected_entry(&x).map(|entry| entry.event), Some(older.event));
    }
}
