//! How the charts are looked at. Plain Rust.

/// What a hand does to the charts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChartMsg {
    /// The chart that is shown as a table, by its id; none where it is empty.
    ShowTable(String),
    /// How much they show (s); all where it is 0.
    SetWindow(u64),
    /// Reads their values at an instant (ns), or no longer; speaks those of the chart that is named.
    SetReadout(Option<Readout>),
    /// Looks up a key.
    LookUpKey(String),
}

/// The time at which the user is reading the charts' values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Readout {
    /// Simulated time (ns).
    pub time: u64,
    /// The chart whose values screen readers announce. Empty if the pointer set the readout.
    pub chart_id: String,
}

/// How the charts are looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChartSettings {
    /// The chart that is shown as a table, by its id.
    pub table_chart_id: String,
    /// How much they show (s); all where it is 0.
    pub window_secs: u64,
    /// Where their values are read (ns), and the chart whose values are spoken, if keys moved it there.
    pub readout: Option<Readout>,
    /// The key that is looked up; none where it is empty.
    pub lookup_key: String,
}

impl Default for ChartSettings {
    fn default() -> Self {
        Self { table_chart_id: String::new(), window_secs: 10, readout: None, lookup_key: String::new() }
    }
}

impl ChartSettings {
    /// Does something. False where they look as before.
    pub fn update(&mut self, msg: ChartMsg) -> bool {
        let before = self.clone();
        match msg {
            ChartMsg::ShowTable(id) => self.table_chart_id = id,
            ChartMsg::SetWindow(seconds) => self.window_secs = seconds,
            ChartMsg::SetReadout(read) => self.readout = read,
            ChartMsg::LookUpKey(key) => self.lookup_key = key,
        }
        *self != before
    }

    /// Shows enough of a run whose values are so far apart (ns): a window of fewer than twenty shows nothing.
    pub fn fit_window_to_bucket(&mut self, bucket: u64) {
        let sampled = bucket / 50_000_000;
        self.window_secs = [10, 30].into_iter().find(|seconds| *seconds >= sampled).unwrap_or(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn they_say_whether_they_look_as_before() {
        let mut charts = ChartSettings::default();
        assert!(charts.update(ChartMsg::SetReadout(Some(Readout { time: 5, chart_id: String::new() }))));
        assert!(!charts.update(ChartMsg::SetReadout(Some(Readout { time: 5, chart_id: String::new() }))));
        assert!(
            charts.update(ChartMsg::ShowTable("latency".to_owned())) && charts.update(ChartMsg::SetWindow(2))
        );
    }

    #[test]
    fn a_window_has_at_least_twenty_values() {
        let mut charts = ChartSettings::default();
        for (bucket, window) in [(50_000_000, 10), (1_000_000_000, 30), (2_000_000_000, 0)] {
            charts.fit_window_to_bucket(bucket);
            assert_eq!(charts.window_secs, window, "{bucket}");
        }
    }
}
