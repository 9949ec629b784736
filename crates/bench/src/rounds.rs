//! Measures the rows: first a warm-up, then many short rounds in which each row gets one turn.
//!
//! The speed of a shared machine can change by half within seconds. Ratios therefore compare only turns of
//! the same round, and the result is the median over all rounds.

use netsplit_bench::Workload;

use crate::contestant::Contestant;
use crate::rows::Row;

/// How long to measure.
#[derive(Clone, Copy)]
pub struct Effort {
    /// The number of rounds.
    pub rounds: u32,
    /// The approximate CPU time of one turn.
    pub turn_seconds: f64,
    /// The number of runs of each whole system.
    pub system_runs: u32,
}

/// The measurements of one row.
pub struct Score {
    pub name: &'static str,
    /// For each workload, the speed in each round in millions of events per CPU second, or the reason why it
    /// could not be measured.
    pub rounds: [Result<Vec<f64>, String>; 3],
}

impl Score {
    /// Returns the median speed in millions of events per CPU second, or the reason why it could not be
    /// measured.
    pub fn speed(&self, workload: Workload) -> Result<f64, &String> {
        self.rounds[workload as usize].as_ref().map(|rounds| median(rounds.clone()))
    }

    /// Returns the median ratio of this row's speed to that of `other`, or `None` if either was not measured.
    pub fn speed_relative_to(&self, other: &Self, workload: Workload) -> Option<f64> {
        let [speeds, baselines] = [self, other].map(|score| score.rounds[workload as usize].as_ref().ok());
        Some(median(speeds?.iter().zip(baselines?).map(|(speed, baseline)| speed / baseline).collect()))
    }
}

/// Returns the median. `numbers` must not be empty.
fn median(mut numbers: Vec<f64>) -> f64 {
    numbers.sort_by(f64::total_cmp);
    numbers[numbers.len() / 2]
}

/// Measures all rows.
pub fn measure(rows: &mut [Row], effort: Effort) -> Vec<Score> {
    let mut scores: Vec<Score> = rows.iter().map(|row| empty_score(row.name)).collect();
    for workload in Workload::ALL {
        let column = workload as usize;
        let mut events_per_turn = Vec::new();
        for (row, score) in rows.iter_mut().zip(&mut scores) {
            let turn_events = row.contestant.as_mut().map_err(|reason| reason.clone());
            let turn_events =
                turn_events.and_then(|contestant| warm_up(&mut **contestant, workload, effort.turn_seconds));
            events_per_turn.push(*turn_events.as_ref().unwrap_or(&0));
            score.rounds[column] = turn_events.map(|_| Vec::new());
        }
        for _ in 0..effort.rounds {
            for ((row, score), events) in rows.iter_mut().zip(&mut scores).zip(&events_per_turn) {
                let (Ok(contestant), Ok(speeds)) = (&mut row.contestant, &mut score.rounds[column]) else {
                    continue;
                };
                match contestant.measure(workload, *events) {
                    Ok(seconds) => speeds.push(*events as f64 / 1e6 / seconds),
                    Err(reason) => score.rounds[column] = Err(reason),
                }
            }
        }
    }
    scores
}

fn empty_score(name: &'static str) -> Score {
    Score { name, rounds: Workload::ALL.map(|_| Ok(Vec::new())) }
}

/// Runs growing batches of events until one takes longer than five turns, which gives a JIT compiler time to
/// finish. Returns the number of events that fit in one turn.
fn warm_up(contestant: &mut dyn Contestant, workload: Workload, turn_seconds: f64) -> Result<u64, String> {
    let mut events = 2_000;
    loop {
        let seconds = contestant.measure(workload, events)?;
        if seconds > 5.0 * turn_seconds {
            return Ok((events as f64 * turn_seconds / seconds) as u64);
        }
        events *= 3;
    }
}
