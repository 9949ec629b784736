//! How long a site spreads a rumor (1.4 of the paper).

use super::{Config, Interest};

/// A rumor that a site spreads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hot {
    /// Unnecessary contacts, one after the other.
    pub count: u32,
    /// Whether there was a contact in this cycle that counts.
    pub met: bool,
    /// Whether it was news to somebody in this cycle.
    pub news: bool,
}

impl Hot {
    /// A cycle is over. Whether the site goes on; `coin` says how a coin that shows 1 in `k` fell.
    pub fn goes_on(&mut self, config: &Config, coin: impl FnOnce() -> bool) -> bool {
        let (met, news) = (std::mem::take(&mut self.met), std::mem::take(&mut self.news));
        match (met, news, config.interest) {
            (false, ..) => true,
            // Several may have asked in one cycle: one of them to whom it was news is enough.
            (true, true, _) => {
                self.count = 0;
                true
            }
            (true, false, Interest::Counter) => {
                self.count += 1;
                self.count < config.k
            }
            (true, false, Interest::Coin) => !coin(),
        }
    }
}
