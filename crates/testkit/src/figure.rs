//! Compares measurements of real products with the simulation.

/// A quantity that was measured on the real product, and the way to measure it in netsplit.
///
/// A system declares its figures in `tests/NAME/figures.rs`, from where they also go into `docs/fidelity.md`.
pub struct Figure {
    /// The product and the fault, such as "HAProxy, backend killed".
    pub experiment: &'static str,
    /// The measured quantity, such as "failed requests".
    pub quantity: &'static str,
    /// "s", or "" for a count.
    pub unit: &'static str,
    /// The median of the real trials. Infinity stands for "never".
    pub real: f64,
    /// Measures one simulated run, given its seed.
    pub measure: fn(u64) -> f64,
}

impl Figure {
    /// The number of simulated runs per figure.
    pub const SEEDS: u64 = 21;

    /// Returns the median of the simulated runs.
    pub fn simulated(&self) -> f64 {
        let mut values: Vec<f64> = (0..Self::SEEDS).map(self.measure).collect();
        values.sort_by(f64::total_cmp);
        values[values.len() / 2]
    }

    /// Asserts that the simulated median is within 25% of the real one.
    pub fn assert_within_a_quarter(&self) {
        let Self { experiment, quantity, unit, real, .. } = self;
        let simulated = self.simulated();
        let is_close = (real * 0.75..=real * 1.25).contains(&simulated);
        assert!(is_close, "{experiment}, {quantity}: {simulated} {unit} against {real} {unit}");
    }
}
