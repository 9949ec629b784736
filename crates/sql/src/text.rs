//! Texts, and the collations that decide which of them are equal.

use std::cmp;
use std::ops::Deref;
use std::sync::Arc;

use crate::Product;
use crate::value::Rank;

/// A string with the collation of the column that stores it, or that it is compared with.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Text {
    pub(crate) content: Arc<str>,
    pub(crate) collation: Collation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Collation {
    pub letters: Letters,
    /// Whether it ignores trailing spaces (`PAD SPACE`), as MariaDB's and those from before MySQL 8 do.
    pub pads: bool,
}

/// The collation that a table or a column declares, or its name if it is not simulated.
pub(crate) type DeclaredCollation = Result<Collation, String>;

/// A way to compare letters. `Unicode` and the ones after it differ from `Default` only in a few letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Letters {
    /// MySQL's `utf8mb4_0900_ai_ci`, or PostgreSQL with the locale `en-US`.
    Default,
    AccentSensitive,
    CaseSensitive,
    CodePoints,
    Unicode,
    General,
    Swedish,
    Spanish,
    Phonebook,
}

impl Collation {
    pub(crate) const DEFAULT: Self = Self { letters: Letters::Default, pads: false };

    pub(crate) fn named(name: &str) -> DeclaredCollation {
        let (character_set, rest) = name.split_once('_').unwrap_or(("", name));
        let letters = match (character_set, rest) {
            ("", "default") | ("en", "us" | "us.utf8" | "us.utf-8") => return Ok(Self::DEFAULT),
            (_, "0900_ai_ci" | "uca1400_ai_ci" | "unicode_520_ci") => Letters::Default,
            (_, "0900_as_ci" | "uca1400_as_ci") | ("latin1", "general_ci") => Letters::AccentSensitive,
            (_, "0900_as_cs" | "uca1400_as_cs") => Letters::CaseSensitive,
            (_, "0900_bin" | "bin") | ("", "c" | "posix") => Letters::CodePoints,
            (_, "unicode_ci") => Letters::Unicode,
            (_, "general_ci" | "chinese_ci") => Letters::General,
            ("latin1", "swedish_ci") => Letters::Swedish,
            (_, "spanish_ci") => Letters::Spanish,
            (_, "german2_ci") => Letters::Phonebook,
            _ => return Err(name.to_owned()),
        };
        Ok(Self { letters, pads: !character_set.is_empty() && !rest.starts_with("0900") })
    }

    /// The stand-in for a collation that is not simulated, by the suffix of its name.
    pub(crate) fn nearest(name: &str) -> Self {
        let letters = match name.rsplit('_').next() {
            Some("bin" | "binary") => Letters::CodePoints,
            Some("cs" | "ks") => Letters::CaseSensitive,
            _ if name.ends_with("_as_ci") => Letters::AccentSensitive,
            _ => Letters::Default,
        };
        Self { letters, pads: !["0900", "nopad", "binary"].iter().any(|it| name.contains(it)) }
    }

    /// The collation of a comparison between two columns. A binary one wins, and then that of the wider character set.
    pub(crate) fn common(self, other: Self) -> Self {
        cmp::min_by_key(self, other, |it| {
            (it.letters != Letters::CodePoints, it.pads, it.letters == Letters::Swedish, it.letters as u8)
        })
    }

    pub(crate) fn of_character_set(name: &str) -> DeclaredCollation {
        match name {
            "binary" => Err(name.to_owned()),
            "utf8mb4" => Ok(Self::DEFAULT),
            "latin1" => Self::named("latin1_swedish_ci"),
            _ => Self::named("utf8mb3_general_ci"),
        }
    }
}

impl Letters {
    /// The letters that a lowercase one counts as, if they differ from it. `{`, `|` and `}` come after `z`.
    fn fold(self, letter: char) -> Option<&'static str> {
        Some(match (self, letter) {
            (Self::General | Self::Swedish, 'ø') | (Self::Swedish, 'ß') => return None,
            (Self::Unicode | Self::Spanish | Self::Phonebook, 'ø') => "o{",
            (Self::General, 'ß') => "s",
            (Self::Swedish, 'å') => "{",
            (Self::Swedish, 'ä' | 'æ') => "|",
            (Self::Swedish, 'ö') => "}",
            (Self::Swedish, 'ü') => "y",
            (Self::Spanish, 'ñ') => "n{",
            (Self::Phonebook, 'ä') => "ae",
            (Self::Phonebook, 'ö') => "oe",
            (Self::Phonebook, 'ü') => "ue",
            (_, 'ß') => "ss",
            (_, 'à'..='å') => "a",
            (_, 'ç') => "c",
            (_, 'è'..='ë') => "e",
            (_, 'ì'..='ï') => "i",
            (_, 'ñ') => "n",
            (_, 'ò'..='ö' | 'ø') => "o",
            (_, 'ù'..='ü') => "u",
            (_, 'ý' | 'ÿ') => "y",
            _ => return None,
        })
    }
}

impl Text {
    pub(crate) fn rank(&self, product: Product) -> Rank {
        let Collation { letters, pads } = self.collation;
        let text = if pads { self.trim_end_matches(' ') } else { self };
        let tie_breaker = match (letters, product) {
            (Letters::CodePoints, _) => return Rank::Text(text.to_owned(), String::new()),
            (Letters::AccentSensitive, _) => text.to_lowercase(),
            (Letters::CaseSensitive, _) | (_, Product::Postgres) => text.chars().map(swap_case).collect(),
            _ => String::new(),
        };
        let mut folded = String::new();
        for letter in text.to_lowercase().chars() {
            folded.push_str(letters.fold(letter).unwrap_or(letter.encode_utf8(&mut [0; 4])));
        }
        Rank::Text(folded, tie_breaker)
    }
}

fn swap_case(letter: char) -> char {
    if letter.is_ascii_lowercase() { letter.to_ascii_uppercase() } else { letter.to_ascii_lowercase() }
}

impl<T: Into<Arc<str>>> From<T> for Text {
    fn from(content: T) -> Self {
        Self { content: content.into(), collation: Collation::DEFAULT }
    }
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        &self.content
    }
}
