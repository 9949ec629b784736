//! The rule for when a site stops spreading a rumor (section 1.4 of the paper).

use super::{Config, Interest};

/// The state of a hot rumor, which the site is still spreading.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hot {
    /// The number of consecutive unnecessary contacts.
    pub(crate) count: u32,
    /// Whether a contact in this cycle counts toward the stopping rule.
    pub(crate) had_contact: bool,
    /// Whether the rumor was new to any peer in this cycle.
    pub(crate) was_news: bool,
}

impl Hot {
    /// Ends a cycle and returns whether the rumor stays hot. `coin` returns true with probability 1/`k`.
    pub(crate) fn end_cycle(&mut self, config: &Config, coin: impl FnOnce() -> bool) -> bool {
        let Self { had_contact, was_news, .. } = *self;
        self.had_contact = false;
        self.was_news = false;
        match (had_contact, was_news, config.interest) {
            (false, ..) => true,
            // Several peers may pull in one cycle. The counter resets if any of them needed the rumor.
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
