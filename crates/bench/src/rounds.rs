//! Measuring: warm up, then many short rounds in which everyone has a turn. A shared machine changes its speed by half within
//! seconds, so only turns of the same round are compared, and the median of all rounds counts.

use netsplit_bench::Workload;

use crate::contestant::Contestant;
use crate::rows::Row;

/// How long to measure.
#[derive(Clone, Copy)]
pub struct Effort {
    /// Rounds.
    pub rounds: u32,
    /// Processor-seconds of one turn, about.
    pub turn: f64,
    /// Runs of each whole system.
    pub runs: u32,
}

/// What a row has reached.
pub struct Score {
    pub name: &'static str,
    /// By workload, millions of events per processor-second in each round; or why there is no number.
    pub rounds: [Result<Vec<f64>, String>; 3],
}

impl Score {
    /// Millions of events per processor-second in the median round, or why there is no number.
    pub fn speed(&self, workload: Workload) -> Result<f64, &String> {
        self.rounds[workload as usize].as_ref().map(|rounds| median(rounds.clone()))
    }

    /// How many times as fast as another it is in the median round; nothing where one has no number.
    pub fn beside(&self, other: &Self, workload: Workload) -> Option<f64> {
        let [own, other] = [self, other].map(|score| score.rounds[workload as usize].as_ref().ok());
        Some(median(own?.iter().zip(other?).map(|(own, other)| own / other).collect()))
    }
}

/// Of at least one number.
fn median(mut numbers: Vec<f64>) -> f64 {
    numbers.sort_by(f64::total_cmp);
    numbers[numbers.len() / 2]
}

/// Measures all rows.
pub fn measure(rows: &mut [Row], effort: Effort) -> Vec<Score> {
    let mut scores: Vec<Score> = rows.iter().map(|row| blank(row.name)).collect();
    for workload in Workload::ALL {
        let at = workload as usize;
        let mut events = Vec::new();
        for (row, score) in rows.iter_mut().zip(&mut scores) {
            let warm = row.contestant.as_mut().map_err(|reason| reason.clone());
            let warm = warm.and_then(|contestant| warm_up(&mut **contestant, workload, effort.turn));
            events.push(*warm.as_ref().unwrap_or(&0));
            score.rounds[at] = warm.map(|_| Vec::new());
        }
        for _ in 0..effort.rounds {
            for ((row, score), events) in rows.iter_mut().zip(&mut scores).zip(&events) {
                let (Ok(contestant), Ok(speeds)) = (&mut row.contestant, &mut score.rounds[at]) else {
                    continue;
                };
                match contestant.seconds(workload, *events) {
                    Ok(seconds) => speeds.push(*events as f64 / 1e6 / seconds),
                    Err(reason) => score.rounds[at] = Err(reason),
                }
            }
        }
    }
    scores
}

fn blank(name: &'static str) -> Score {
    Score { name, rounds: Workload::ALL.map(|_| Ok(Vec::new())) }
}

/// Runs ever more events until they take several turns, so that what compiles while it runs has done so; gives those of a turn.
fn warm_up(contestant: &mut dyn Contestant, workload: Workload, turn: f64) -> Result<u64, String> {
    let mut events = 2_000;
    loop {
        let seconds = contestant.seconds(workload, events)?;
        if seconds > 5.0 * turn {
            return Ok((events as f64 * turn / seconds) as u64);
        }
        events *= 3;
    }
}
