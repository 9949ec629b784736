//! The job's input. It is generated from the seed, so a task reads the same records each time that it runs.

use netsplit_sim::draw::{self, Purpose};

const RECORD: Purpose = Purpose::named("spark.record");
const REGION: Purpose = Purpose::named("spark.region");

/// The number of customers. No table has more keys.
pub(crate) const KEYS: u32 = 1000;
/// The key that gets the extra records of a skewed input.
pub(crate) const HOT_KEY: u16 = 0;
pub(crate) const RECORDS_PER_PARTITION: u32 = 250;
const REGIONS: u32 = 100;
const MAX_AMOUNT: u32 = 100;
/// The vocabulary of the word count. A word's key is its position.
const WORDS: &str = "the of and to in is it you that he was for on are with as his they at be this have from or one had \
    by word but not what all were we when your can said there use an each which she do how if will up \
    out many then them so some her make like him into time has look two more go see no way my than first \
    been call who its now find long down day did get come made may part over new take only work know \
    place year live me back give most very after our just name good man say help line much mean old any \
    same tell boy want show also form set put end does well big even such turn here why ask went men \
    read need land home us move try kind hand play air away page still own add food sun four eye city \
    tree farm hard sea draw left late run real life few book room eat fish stop once base hear cut sure \
    face wood main open next walk mark car feet care girl red list feel talk bird soon dog song door \
    ship rock fire";
pub(crate) const WORD_COUNT: u32 = 200;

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
    /// The number of different words or customers.
    pub keys: u32,
    /// The share of the records that are given the hot key. The others get a random one.
    pub skew: f64,
}

impl Input {
    pub(crate) fn records(self, partition: u32) -> impl Iterator<Item = Record> {
        let stream = draw::join(draw::join(draw::mix(self.seed), RECORD.0), u64::from(partition));
        (0..u64::from(RECORDS_PER_PARTITION)).map(move |index| {
            let [heat, key, amount] = [0, 1, 2].map(|field| draw::keyed(stream, 3 * index + field));
            let key =
                if draw::chance(heat, self.skew) { HOT_KEY } else { draw::below(key, self.keys) as u16 };
            Record { key, amount: 1 + draw::below(amount, MAX_AMOUNT) }
        })
    }

    /// Looks up a customer in the table of customers.
    pub(crate) fn region_of(self, customer: u16) -> u16 {
        let stream = draw::join(draw::mix(self.seed), REGION.0);
        draw::below(draw::keyed(stream, u64::from(customer)), REGIONS) as u16
    }
}

pub(crate) fn word(key: u16) -> &'static str {
    WORDS.split(' ').nth(usize::from(key)).unwrap_or_default()
}
