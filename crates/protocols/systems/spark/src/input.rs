//! The job's input. It is generated from the seed, so a task reads the same records each time that it runs.

use netsplit_sim::draw::{self, Purpose};

const RECORD: Purpose = Purpose::named("spark.record");
const REGION: Purpose = Purpose::named("spark.region");

/// The number of different words, or of customers.
pub(crate) const KEYS: u32 = 1000;
/// The key that gets the extra records of a skewed input.
pub(crate) const HOT_KEY: u16 = 0;
pub(crate) const RECORDS_PER_PARTITION: u32 = 250;
const REGIONS: u32 = 100;
const MAX_AMOUNT: u32 = 100;
const SYLLABLES: [&str; 10] = ["ba", "de", "fi", "ko", "lu", "ma", "ne", "ri", "so", "tu"];

/// An order. A word count reads only the key, as the number of a word.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Record {
    pub key: u16,
    pub amount: u32,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Input {
    pub seed: u64,
    pub partitions: u32,
    /// The share of the records that are given the hot key. The others get a random one.
    pub skew: f64,
}

impl Input {
    pub fn records(self, partition: u32) -> impl Iterator<Item = Record> {
        let stream = draw::join(draw::join(draw::mix(self.seed), RECORD.0), u64::from(partition));
        (0..u64::from(RECORDS_PER_PARTITION)).map(move |index| {
            let [heat, key, amount] = [0, 1, 2].map(|field| draw::keyed(stream, 3 * index + field));
            let key = if draw::chance(heat, self.skew) { HOT_KEY } else { draw::below(key, KEYS) as u16 };
            Record { key, amount: 1 + draw::below(amount, MAX_AMOUNT) }
        })
    }

    /// Looks up a customer in the table of customers.
    pub fn region_of(self, customer: u16) -> u16 {
        let stream = draw::join(draw::mix(self.seed), REGION.0);
        draw::below(draw::keyed(stream, u64::from(customer)), REGIONS) as u16
    }
}

/// Spells the made-up word with this key.
pub(crate) fn word(key: u16) -> String {
    [key / 100, key / 10, key].map(|digits| SYLLABLES[usize::from(digits % 10)]).concat()
}
