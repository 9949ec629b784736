//! The user's settings for the Metrics tab.

use netsplit_lab::Nanos;

use crate::session::intent::FeatureMsg;

/// A change to the [`ChartSettings`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChartMsg {
    /// Shows the table of values under the chart with this id. An empty id hides the table.
    ShowTable(String),
    /// Sets the length of the time window in seconds. Zero shows the whole run.
    SetWindow(u64),
    /// Moves the readout, or removes it.
    SetReadout(Option<Readout>),
    /// Sets the key whose location is shown.
    LookUpKey(String),
}

impl FeatureMsg for ChartMsg {}

/// The time at which the user is reading the charts' values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Readout {
    /// Simulated time.
    pub time: Nanos,
    /// The chart whose values screen readers announce. Empty if the pointer set the readout.
    pub chart_id: String,
}

/// Controls what the Metrics tab shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChartSettings {
    /// The id of the chart whose table of values is open, or an empty string.
    pub table_chart_id: String,

    /// The position of the readout. Without one, the charts show their values at the playhead.
    pub readout: Option<Readout>,
    /// The key whose location is shown, or an empty string.
    pub lookup_key: String,
}

impl ChartSettings {
    /// Applies `msg`, and returns whether the settings changed. The window is kept with the run, for links.
    pub fn update(&mut self, msg: ChartMsg, window_secs: &mut u64) -> bool {
        let before = self.clone();
        match msg {
            ChartMsg::ShowTable(id) => self.table_chart_id = id,
            ChartMsg::SetWindow(seconds) => *window_secs = seconds,
            ChartMsg::SetReadout(readout) => self.readout = readout,
            ChartMsg::LookUpKey(key) => self.lookup_key = key,
        }
        *self != before
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::util::scale::window_for_bucket;

    #[test]
    fn update_reports_whether_anything_changed() {
        let mut settings = ChartSettings::default();
        let mut window_secs = 10;
        let mut update = |msg| settings.update(msg, &mut window_secs);
        let readout = ChartMsg::SetReadout(Some(Readout { time: 5, chart_id: String::new() }));
        assert!(update(readout.clone()) && !update(readout));
        assert!(update(ChartMsg::ShowTable("latency".to_owned())));
        update(ChartMsg::SetWindow(2));
        assert_eq!(window_secs, 2);
    }

    #[test]
    fn a_window_has_at_least_twenty_values() {
        for (bucket_ns, window) in [(50_000_000, 10), (1_000_000_000, 30), (2_000_000_000, 0)] {
            assert_eq!(window_for_bucket(bucket_ns), window, "{bucket_ns}");
        }
    }
}
