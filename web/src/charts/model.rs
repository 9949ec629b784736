//! How the charts are looked at. Plain Rust.

/// What a hand does to the charts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChartDeed {
    /// The chart that is shown as a table, by its id; none where it is empty.
    Table(String),
    /// How much they show (s); all where it is 0.
    Window(u64),
    /// Reads their values at an instant (ns), or no longer; speaks those of the chart that is named.
    Read(Option<(u64, String)>),
    /// Looks up a key.
    Find(String),
}

/// How the charts are looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charts {
    /// The chart that is shown as a table, by its id.
    pub table: String,
    /// How much they show (s); all where it is 0.
    pub window: u64,
    /// Where their values are read (ns), and the chart whose values are spoken, if keys moved it there.
    pub read: Option<(u64, String)>,
    /// The key that is looked up; none where it is empty.
    pub key: String,
}

impl Default for Charts {
    fn default() -> Self {
        Self { table: String::new(), window: 10, read: None, key: String::new() }
    }
}

impl Charts {
    /// Does something. False where they look as before.
    pub fn does(&mut self, deed: ChartDeed) -> bool {
        let before = self.clone();
        match deed {
            ChartDeed::Table(id) => self.table = id,
            ChartDeed::Window(seconds) => self.window = seconds,
            ChartDeed::Read(read) => self.read = read,
            ChartDeed::Find(key) => self.key = key,
        }
        *self != before
    }

    /// Shows enough of a run whose values are so far apart (ns): a window of fewer than twenty shows nothing.
    pub fn suit(&mut self, bucket: u64) {
        let sampled = bucket / 50_000_000;
        self.window = [10, 30].into_iter().find(|seconds| *seconds >= sampled).unwrap_or(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn they_say_whether_they_look_as_before() {
        let mut charts = Charts::default();
        assert!(charts.does(ChartDeed::Read(Some((5, String::new())))));
        assert!(!charts.does(ChartDeed::Read(Some((5, String::new())))));
        assert!(charts.does(ChartDeed::Table("latency".to_owned())) && charts.does(ChartDeed::Window(2)));
    }

    #[test]
    fn a_window_has_at_least_twenty_values() {
        let mut charts = Charts::default();
        for (bucket, window) in [(50_000_000, 10), (1_000_000_000, 30), (2_000_000_000, 0)] {
            charts.suit(bucket);
            assert_eq!(charts.window, window, "{bucket}");
        }
    }
}
