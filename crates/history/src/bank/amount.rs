//! Amounts of money: exact, in billionths.

use super::super::reader;
use super::super::value::Value;

/// Parts of one unit of money that an amount may have, in digits.
const DIGITS: usize = 9;
/// An amount as the checker has it.
pub(super) fn amount(value: &Value) -> Result<i128, String> {
    let refuse = || format!("{} is no amount of up to {DIGITS} digits after the point", value.text());
    let text = match value {
        Value::Whole(number) => return Ok(i128::from(*number) * 10_i128.pow(DIGITS as u32)),
        Value::Number(text) => text,
        _ => return Err(refuse()),
    };
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    if part.len() > DIGITS || whole.len() > 25 {
        return Err(refuse());
    }
    format!("{whole}{part:0<DIGITS$}").parse().map_err(|_| refuse())
}

/// An amount as people write it.
pub(super) fn shown(amount: i128) -> String {
    let digits = format!("{:0>width$}", amount.unsigned_abs(), width = DIGITS + 1);
    let (whole, part) = digits.split_at(digits.len() - DIGITS);
    let (sign, part) = (if amount < 0 { "-" } else { "" }, part.trim_end_matches('0'));
    if part.is_empty() { format!("{sign}{whole}") } else { format!("{sign}{whole}.{part}") }
}

/// What all accounts have together, as somebody says it.
pub(in super::super) fn total(text: &str) -> Result<i128, String> {
    let value = reader::json(text).map_err(|why| format!("--total {text}: {why}"))?;
    amount(&value).map_err(|why| format!("--total: {why}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_keep_their_digits() {
        for text in ["0", "-3", "10.25", "-0.000000001", "1234567890123456789012345"] {
            let value = reader::json(text).expect(text);
            assert_eq!(amount(&value).map(shown).as_deref(), Ok(text));
        }
        assert!(amount(&Value::Number("0.0000000001".into())).is_err());
        assert!(amount(&Value::Text("5".into())).is_err());
    }
}
