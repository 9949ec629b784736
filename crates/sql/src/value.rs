//! Values, their types, and how each product orders them.

use std::fmt;
use std::sync::Arc;

use crate::text::Collation;
use crate::{Decimal, Product, Text};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    Null,
    /// A whole number. MySQL's booleans are the numbers 0 and 1.
    Integer(i64),
    /// An exact number with a fraction.
    Decimal(Decimal),
    Text(Text),
    /// PostgreSQL's `true` or `false`.
    Boolean(bool),
    /// A date, as `2024-02-29` or `2024-02-29 13:00:00`.
    Date(Arc<str>),
}

/// The cells of a table's row, in the order of its columns.
pub type Row = Arc<[Value]>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Type {
    Integer {
        bits: u32,
        is_unsigned: bool,
    },
    /// The number of digits, and of those after the point, if the column sets them.
    Decimal(Option<(u32, u32)>),
    /// A floating-point number, which the model keeps exact.
    Float,
    /// The greatest length, if there is one.
    Text(Option<u32>, TextType, Collation),
    Boolean,
    Date,
    Timestamp,
}

/// The types of text, which differ in whether trailing spaces count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TextType {
    Text,
    /// `char(n)`, whose values are stored without trailing spaces.
    Char,
    Varchar,
}

impl Type {
    pub(crate) const INT: Self = Self::signed(32);
    pub(crate) const BIGINT: Self = Self::signed(64);
    pub(crate) const TEXT: Self = Self::Text(None, TextType::Text, Collation::DEFAULT);

    pub(crate) const fn signed(bits: u32) -> Self {
        Self::Integer { bits, is_unsigned: false }
    }

    pub(crate) fn is_number(self) -> bool {
        matches!(self, Self::Integer { .. } | Self::Decimal(_) | Self::Float)
    }

    pub(crate) fn text_type(self) -> Option<TextType> {
        if let Self::Text(_, text_type, _) = self { Some(text_type) } else { None }
    }

    pub(crate) fn is_char(self) -> bool {
        self.text_type() == Some(TextType::Char)
    }

    pub(crate) fn collation(self) -> Option<Collation> {
        if let Self::Text(.., collation) = self { Some(collation) } else { None }
    }

    /// The type's name in SQL, which is the same for all types whose values can be compared.
    pub(crate) fn family(self) -> &'static str {
        match self {
            Self::Integer { .. } | Self::Decimal(_) | Self::Float => "numeric",
            Self::Text(..) => "text",
            Self::Boolean => "boolean",
            Self::Date | Self::Timestamp => "date",
        }
    }
}

/// A value's place in a product's order. `Lowest` and `Highest` stand for the ends of a range.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    Lowest,
    NullFirst,
    Number(i128, i128),
    /// The text without case and accents, and what breaks a tie.
    Text(String, String),
    NullLast,
    Highest,
}

const MIDNIGHT: &str = " 00:00:00";

impl Value {
    /// The value as SQL, with quotes if it needs them.
    pub fn literal(&self) -> String {
        match self {
            Self::Text(_) | Self::Date(_) => format!("'{}'", self.to_string().replace('\'', "''")),
            _ => self.to_string(),
        }
    }

    pub fn as_integer(&self) -> Option<i64> {
        if let Self::Integer(number) = *self { Some(number) } else { None }
    }

    pub(crate) fn as_int(&self) -> Option<i32> {
        self.as_integer()?.try_into().ok()
    }

    pub(crate) fn as_decimal(&self) -> Option<Decimal> {
        if let Self::Decimal(number) = *self { Some(number) } else { self.as_integer().map(Decimal::from) }
    }

    pub(crate) fn is_null(&self) -> bool {
        *self == Self::Null
    }

    /// The value after a cast to `char`, which drops a text's trailing spaces.
    pub(crate) fn into_char(self) -> Self {
        match self {
            Self::Text(text) => Self::Text(Text { content: text.trim_end_matches(' ').into(), ..text }),
            other => other,
        }
    }

    pub(crate) fn truth(truth: bool, product: Product) -> Self {
        if product == Product::MySql { Self::Integer(truth.into()) } else { Self::Boolean(truth) }
    }

    pub(crate) fn parse_number(text: &str) -> Option<Self> {
        text.parse().map(Self::Integer).ok().or_else(|| Decimal::parse(text).map(Self::Decimal))
    }

    /// Reads `2024-2-29`, optionally with a time such as `13:00` or `13:00:00`.
    pub(crate) fn parse_date(text: &str) -> Option<Self> {
        let (date, time) = text.split_once([' ', 'T']).unzip();
        let numbers = |text: &str, separator| -> Option<Vec<u32>> {
            text.split(separator).map(|part| part.parse().ok()).collect()
        };
        let [year, month, day] = numbers(date.unwrap_or(text), '-')?[..] else { return None };
        let days = match month {
            2 => 28 + u32::from(year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        };
        let is_valid =
            (1000..=9999).contains(&year) && (1..=12).contains(&month) && (1..=days).contains(&day);
        let time = match time.map(|time| numbers(time, ':')).unwrap_or(Some(Vec::new()))?[..] {
            [] => String::new(),
            [hour @ 0..24, minute @ 0..60] => format!(" {hour:02}:{minute:02}:00"),
            [hour @ 0..24, minute @ 0..60, second @ 0..60] => format!(" {hour:02}:{minute:02}:{second:02}"),
            _ => return None,
        };
        is_valid.then(|| Self::Date(format!("{year}-{month:02}-{day:02}{time}").into()))
    }

    /// A date with or without its time, as a column of this type stores it.
    pub(crate) fn date_as(text: &str, kind: Type) -> Self {
        let (date, time) = text.split_at(text.find(' ').unwrap_or(text.len()));
        let time = if time.is_empty() { MIDNIGHT } else { time };
        Self::Date([date, if kind == Type::Date { "" } else { time }].concat().into())
    }

    /// The type of a literal. `NULL` has none.
    pub(crate) fn kind(&self) -> Option<Type> {
        Some(match self {
            Self::Null => return None,
            Self::Integer(_) if self.as_int().is_some() => Type::INT,
            Self::Integer(_) => Type::BIGINT,
            Self::Decimal(_) => Type::Decimal(None),
            Self::Text(text) => Type::Text(None, TextType::Text, text.collation),
            Self::Boolean(_) => Type::Boolean,
            Self::Date(_) => Type::Timestamp,
        })
    }

    pub(crate) fn rank(&self, product: Product) -> Rank {
        match self {
            Self::Null if product == Product::MySql => Rank::NullFirst,
            Self::Null => Rank::NullLast,
            Self::Integer(number) => Rank::Number((*number).into(), 0),
            Self::Decimal(number) => Rank::Number(number.parts().0, number.parts().1),
            Self::Boolean(truth) => Rank::Number((*truth).into(), 0),
            Self::Date(date) => Rank::Text(date.trim_end_matches(MIDNIGHT).to_owned(), String::new()),
            Self::Text(text) => text.rank(product),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => formatter.write_str("NULL"),
            Self::Integer(number) => number.fmt(formatter),
            Self::Decimal(number) => number.fmt(formatter),
            Self::Text(text) => formatter.write_str(text),
            Self::Date(date) => formatter.write_str(date),
            Self::Boolean(truth) => truth.fmt(formatter),
        }
    }
}
