//! Amounts of money as fixed-point numbers. An amount is stored as an `i128` that counts billionths of a unit, so
//! sums are exact.

use std::fmt;
use std::str::FromStr;

use crate::parse::{Value, parse_json};

const FRACTION_DIGITS: usize = 9;

/// The limit on the part before the decimal point. It leaves room in an `i128` to add up many balances.
const MAX_INTEGER_DIGITS: usize = 25;

/// An amount of money, parsed from a JSON number with at most nine decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Amount {
    pub(super) billionths: i128,
}

impl FromStr for Amount {
    type Err = ParseAmountError;

    fn from_str(text: &str) -> Result<Self, ParseAmountError> {
        let value = parse_json(text).map_err(ParseAmountError::InvalidJson)?;
        let billionths = parse_amount(&value).map_err(ParseAmountError::NotAnAmount)?;
        Ok(Self { billionths })
    }
}

/// The reason that a string is not an [`Amount`]. Each variant holds a message for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseAmountError {
    InvalidJson(String),
    /// The string is valid JSON, but it is not a number or has too many digits.
    NotAnAmount(String),
}

impl fmt::Display for ParseAmountError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::InvalidJson(message) | Self::NotAnAmount(message)) = self;
        f.write_str(message)
    }
}

impl std::error::Error for ParseAmountError {}

/// Converts a number to billionths.
pub(super) fn parse_amount(value: &Value) -> Result<i128, String> {
    let error = || {
        format!(
            "{} is not a valid amount; expected a number with at most {FRACTION_DIGITS} decimal places",
            value.to_text()
        )
    };
    let text = match value {
        Value::SmallInt(number) => return Ok(i128::from(*number) * 10_i128.pow(FRACTION_DIGITS as u32)),
        Value::Number(text) => text,
        _ => return Err(error()),
    };
    let (integer, fraction) = text.split_once('.').unwrap_or((text, ""));
    if fraction.len() > FRACTION_DIGITS || integer.len() > MAX_INTEGER_DIGITS {
        return Err(error());
    }
    format!("{integer}{fraction:0<FRACTION_DIGITS$}").parse().map_err(|_| error())
}

/// Formats billionths as a decimal number without trailing zeros.
pub(super) fn format_amount(billionths: i128) -> String {
    let sign = if billionths < 0 { "-" } else { "" };
    let digits = format!("{:0>width$}", billionths.unsigned_abs(), width = FRACTION_DIGITS + 1);
    let (integer, fraction) = digits.split_at(digits.len() - FRACTION_DIGITS);
    match fraction.trim_end_matches('0') {
        "" => format!("{sign}{integer}"),
        fraction => format!("{sign}{integer}.{fraction}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_round_trip_exactly() {
        for text in ["0", "-3", "10.25", "-0.000000001", "1234567890123456789012345"] {
            let amount: Amount = text.parse().expect(text);
            assert_eq!(format_amount(amount.billionths), text);
        }
    }

    #[test]
    fn rejects_strings_and_excess_precision() {
        assert!(parse_amount(&Value::Number("0.0000000001".into())).is_err());
        assert!(parse_amount(&Value::String("5".into())).is_err());
    }
}
