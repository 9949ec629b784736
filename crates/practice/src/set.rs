//! A fixed series of problems, and the code that stands for it on a sheet or in a link.
//!
//! A code such as `K7Q4-2MXD-9TAB` is 60 bits in Crockford's base 32. From the highest bit on, they are:
//!
//! | Bits | Contents |
//! | --- | --- |
//! | 22 | The seed |
//! | 16 | One bit for each kind |
//! | 4 | The number of problems, minus 1 |
//! | 10 | A hash of the problems, which reveals that a later version generates others |
//! | 8 | A hash of the other bits, which reveals a typing error |

use netsplit_lab::teach::lesson::scorm_package_for_page;
use netsplit_sim::draw;

use crate::dice::Dice;
use crate::kinds::{KINDS, Kind};
use crate::problem::{Error, Problem};

/// The largest number of problems in a set.
pub(crate) const MAX_SET_LENGTH: usize = 16;
const SEED_BITS: u32 = 22;
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CODE_LENGTH: usize = 12;
/// A problem's seed is short enough to read aloud.
const MAX_PROBLEM_SEED: u32 = 999_999;

/// A series of problems, whose kinds take turns in the order of the course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemSet {
    seed: u64,
    kind_bits: u64,
    length: usize,
    /// The hash of the problems, if the set comes from a code.
    expected_hash: Option<u64>,
}

impl ProblemSet {
    /// The usual number of problems, which fills one printed page.
    pub const DEFAULT_LENGTH: usize = 4;

    /// Creates a set. Only the lowest 22 bits of the seed count.
    ///
    /// # Errors
    /// Fails without kinds, with fewer problems than kinds, or with more than [`MAX_SET_LENGTH`].
    pub fn new(kinds: &[&Kind], length: usize, seed: u64) -> Result<Self, Error> {
        let kind_bits = kinds.iter().fold(0, |bits: u64, kind| bits | 1 << kind.bit);
        let min_length = kind_bits.count_ones() as usize;
        if kinds.is_empty() {
            return Err(Error(say!("practice-error-no-kinds")));
        } else if !(min_length..=MAX_SET_LENGTH).contains(&length) {
            return Err(Error(say!("practice-error-length", min = min_length, max = MAX_SET_LENGTH)));
        }
        Ok(Self { seed: seed % (1 << SEED_BITS), kind_bits, length, expected_hash: None })
    }

    /// Returns the same kinds with another seed.
    pub(crate) fn with_seed(&self, seed: u64) -> Self {
        Self { seed: seed % (1 << SEED_BITS), expected_hash: None, ..*self }
    }

    pub(crate) fn seed(&self) -> u64 {
        self.seed
    }

    /// Reads a code. Case, spaces and hyphens do not matter, and O, I and L count as 0 and 1.
    ///
    /// # Errors
    /// Fails if the code has the wrong length or a typing error, or has a kind that this version lacks.
    pub fn from_code(code: &str) -> Result<Self, Error> {
        let typed: Vec<char> = code.chars().filter(|it| it.is_alphanumeric()).collect();
        if typed.len() != CODE_LENGTH {
            return Err(Error(say!("practice-error-code-length", count = typed.len())));
        }
        let digit = |character: &char| match character.to_ascii_uppercase() {
            'O' => Some(0),
            'I' | 'L' => Some(1),
            other => ALPHABET.iter().position(|it| char::from(*it) == other),
        };
        let bits =
            typed.iter().try_fold(0, |bits: u64, character| Some(bits << 5 | digit(character)? as u64));
        let bits = bits.filter(|bits| *bits == with_checksum(bits >> 8));
        let bits = bits.ok_or_else(|| Error(say!("practice-error-code-typo")))?;
        let field = |shift: u32, width: u32| (bits >> shift) % (1 << width);
        let set = Self {
            seed: field(38, SEED_BITS),
            kind_bits: field(22, 16),
            length: field(18, 4) as usize + 1,
            expected_hash: Some(field(8, 10)),
        };
        let is_known = set.kind_bits != 0 && set.kinds().len() == set.kind_bits.count_ones() as usize;
        if is_known { Ok(set) } else { Err(Error(say!("practice-error-code-newer"))) }
    }

    /// Returns the code, given the set's [problems](Self::problems).
    pub fn code(&self, problems: &[Problem]) -> String {
        let contents = (self.seed << 16 | self.kind_bits) << 4 | (self.length as u64 - 1);
        let bits = with_checksum(contents << 10 | hash_of(problems));
        let mut code = String::new();
        for index in 0..CODE_LENGTH {
            if index > 0 && index % 4 == 0 {
                code.push('-');
            }
            code.push(ALPHABET[(bits >> (5 * (CODE_LENGTH - 1 - index))) as usize % 32].into());
        }
        code
    }

    /// Builds a SCORM 1.2 package that embeds the set with this code from the web app at `site_url`.
    pub fn scorm_package(&self, code: &str, site_url: &str) -> Vec<u8> {
        let title = say!("practice-set-title", code = code);
        scorm_package_for_page(&title, site_url, &format!("?embed=1{}", Self::link(code)), self.length)
    }

    /// Returns the URL fragment that opens the set with this code.
    pub fn link(code: &str) -> String {
        format!("#practice/set/{code}")
    }

    /// Returns the kinds, each once.
    pub fn kinds(&self) -> Vec<&'static Kind> {
        KINDS.iter().filter(|kind| self.kind_bits & 1 << kind.bit != 0).collect()
    }

    /// Generates the problems.
    ///
    /// # Errors
    /// Fails if the set comes from a code that stood for other problems.
    pub fn problems(&self) -> Result<Vec<Problem>, Error> {
        let mut dice = Dice::new("set", self.seed);
        let kinds = self.kinds().into_iter().cycle().take(self.length);
        let problems = kinds.map(|kind| Problem::new(kind, dice.roll(1..=MAX_PROBLEM_SEED).into()));
        let problems: Vec<Problem> = problems.collect::<Result<_, _>>()?;
        match self.expected_hash {
            Some(hash) if hash != hash_of(&problems) => Err(Error(say!("practice-error-set-changed"))),
            _ => Ok(problems),
        }
    }
}

fn hash_of(problems: &[Problem]) -> u64 {
    problems.iter().fold(0, |hash, problem| draw::join(hash, problem.fingerprint().into())) % (1 << 10)
}

fn with_checksum(bits: u64) -> u64 {
    bits << 8 | draw::mix(!bits) >> 56
}
