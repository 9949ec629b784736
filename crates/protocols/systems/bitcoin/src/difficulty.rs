//! The difficulty adjustment, after `GetNextWorkRequired` in Bitcoin Core's `pow.cpp`.

use crate::block::{Block, START_HEIGHT};
use crate::params::Config;

/// The difficulty at which the whole initial hash rate finds one block per block interval.
pub(crate) const INITIAL_DIFFICULTY: u64 = 1 << 24;
/// The limit on the change in one adjustment, in either direction.
const MAX_FACTOR: u128 = 4;
/// Bitcoin has a minimum difficulty too (`powLimit`).
const MIN_DIFFICULTY: u128 = INITIAL_DIFFICULTY as u128 / 1024;

/// Returns a difficulty as a multiple of the initial one.
pub(crate) fn relative(difficulty: u64) -> f64 {
    difficulty as f64 / INITIAL_DIFFICULTY as f64
}

/// Returns the difficulty of the block after `parent`.
pub(crate) fn next_difficulty(parent: &Block, config: &Config) -> u64 {
    let height = parent.height + 1;
    if !config.retargeting || !height.is_multiple_of(config.retarget_blocks) {
        return parent.difficulty;
    }
    // As in Bitcoin, the time from the period's first block to its last covers one interval too few.
    let first_height = height - config.retarget_blocks;
    let before_run = START_HEIGHT.saturating_sub(first_height) * config.block_interval;
    let actual = (parent.time + before_run).saturating_sub(parent.at(first_height).time);
    let expected = u128::from(config.retarget_blocks) * u128::from(config.block_interval);
    let actual = u128::from(actual).clamp(expected / MAX_FACTOR, expected * MAX_FACTOR);
    (u128::from(parent.difficulty) * expected / actual).clamp(MIN_DIFFICULTY, u64::MAX.into()) as u64
}
