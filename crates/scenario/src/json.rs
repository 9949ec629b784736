//! JSON parsing and formatting, with `serde_json`.
//!
//! Documents may have comments and trailing commas, which [`to_strict`] overwrites with spaces before they are parsed.

use serde_json::{Number, Value};

/// Parses one JSON value, allowing `//` and `/* */` comments and trailing commas.
///
/// # Errors
/// Returns the syntax error, with its line and column in `text`.
pub fn parse(text: &str) -> Result<Value, serde_json::Error> {
    serde_json::from_str(text).or_else(|_| serde_json::from_str(&to_strict(text)))
}

/// Converts `text` to strict JSON by overwriting comments and trailing commas with spaces. All other bytes
/// keep their line and column.
pub fn to_strict(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    // The position of the most recent byte that is neither whitespace nor part of a comment.
    let mut previous = None::<usize>;
    // Whether that byte comes right after a value. This keeps `[,]` and `[1,,]` invalid.
    let mut previous_follows_value = false;
    let mut index = 0;
    while index < bytes.len() {
        if let Some(length) = comment_length(&bytes[index..]) {
            bytes[index..index + length]
                .iter_mut()
                .filter(|byte| **byte != b'\n')
                .for_each(|byte| *byte = b' ');
            index += length;
            continue;
        }
        // Leave an unterminated comment for the parser to report.
        if bytes[index..].starts_with(b"/*") {
            break;
        }
        let byte = bytes[index];
        if !byte.is_ascii_whitespace() {
            let is_closing = b"]}".contains(&byte);
            // A trailing comma is one between a value and a closing bracket.
            if let Some(previous_index) = previous
                && bytes[previous_index] == b','
                && previous_follows_value
                && is_closing
            {
                bytes[previous_index] = b' ';
            }
            // The current byte becomes the previous one. It follows a value unless it follows `[{,:`.
            previous_follows_value = previous.is_some_and(|previous| !b"[{,:".contains(&bytes[previous]));
            previous = Some(index);
        }
        index += if byte == b'"' { string_length(&bytes[index..]) } else { 1 };
    }
    // Only whole comments were replaced, so the bytes are still UTF-8.
    String::from_utf8(bytes).unwrap_or_default()
}

/// Returns the length of the comment at the start of `rest`, or `None` if there is none or it is
/// unterminated.
fn comment_length(rest: &[u8]) -> Option<usize> {
    match rest {
        [b'/', b'/', ..] => Some(rest.iter().position(|byte| b"\r\n".contains(byte)).unwrap_or(rest.len())),
        [b'/', b'*', body @ ..] => {
            body.windows(2).position(|pair| pair == b"*/").map(|body_length| body_length + "/**/".len())
        }
        _ => None,
    }
}

/// Returns the length of the string literal at the start of `rest`, including its quotes.
fn string_length(rest: &[u8]) -> usize {
    let mut index = 1;
    while index < rest.len() && rest[index] != b'"' {
        index += if rest[index] == b'\\' { 2 } else { 1 };
    }
    index + 1
}

/// Returns whether parsing failed because the input is nested too deeply.
pub(crate) fn is_too_deep(error: &serde_json::Error) -> bool {
    error.to_string().starts_with("recursion limit exceeded")
}

/// Formats a value as single-line JSON.
pub fn compact(value: &Value) -> String {
    value.to_string()
}

/// Formats a value as indented JSON.
pub fn pretty(value: &Value) -> String {
    format!("{value:#}")
}

/// Parses a finite decimal number, such as `-1.5e3`, `+.5` or `007`.
///
/// It spells the number as JSON and uses that parser. [`str::parse`] gives the same result, but a second parser would
/// add 12 KB to the page's first download.
pub fn parse_number(text: &str) -> Option<f64> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let unsigned = mantissa.strip_prefix(['+', '-']).unwrap_or(mantissa);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let digits = [whole, fraction].concat();
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let sign = if mantissa.starts_with('-') { "-" } else { "" };
    let whole = Some(whole.trim_start_matches('0')).filter(|whole| !whole.is_empty()).unwrap_or("0");
    format!("{sign}{whole}.{fraction}0e{exponent}").parse::<Number>().ok()?.as_f64()
}

/// Reads a number, which may be quoted.
pub fn to_number(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| parse_number(value.as_str()?.trim()))
}

/// Reads a whole number, which may be quoted or have a fraction of zero.
pub fn to_integer(value: &Value) -> Option<i64> {
    // Above 2^53, a float may differ from the number that was written.
    let is_exact = |number: &f64| number.fract() == 0.0 && number.abs() < crate::seed::NUMBER_LIMIT as f64;
    let exact = value.as_i64().or_else(|| value.as_str()?.trim().parse().ok());
    exact.or_else(|| to_number(value).filter(is_exact).map(|number| number as i64))
}

/// Reads a Boolean in any of the spellings that configuration files use, such as `"true"`, `"off"` and `1`.
pub(crate) fn to_bool(value: &Value) -> Option<bool> {
    let text = value.as_str().map_or_else(|| compact(value), |text| text.trim().to_ascii_lowercase());
    match text.as_str() {
        "true" | "on" | "yes" | "1" => Some(true),
        "false" | "off" | "no" | "0" => Some(false),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #![proptest_config(proptest::test_runner::Config::with_cases(5_000))]
        #[test]
        fn numbers_are_those_of_the_standard_library(
            text in "[-+]?0{0,2}[0-9]{0,22}[.]?[0-9]{0,22}([eE][-+]?[0-9]{0,3})?|[-+.eE01]{0,6}"
        ) {
            let expected = text.parse::<f64>().ok().filter(|number| number.is_finite());
            assert_eq!(parse_number(&text).map(f64::to_bits), expected.map(f64::to_bits));
        }
    }

    #[test]
    fn only_decimal_numbers_are_parsed() {
        assert_eq!(parse_number("-1.5e3"), Some(-1500.0));
        for text in ["", "inf", "-infinity", "NaN", "1 ", "0x1", ".", "1e", "+-1", "1e999"] {
            assert_eq!(parse_number(text), None, "{text}");
        }
    }

    #[test]
    fn floats_round_trip_and_deep_nesting_is_detected() {
        for number in
            [0.1, 5e-324, 1.797_693_134_862_315_7e308, 9_007_199_254_740_993.0, 2.225_073_858_507_201e-308]
        {
            let value = Value::from(number);
            assert_eq!(parse(&compact(&value)).unwrap(), value);
        }
        let deep = "[".repeat(1000);
        assert!(is_too_deep(&parse(&deep).unwrap_err()) && !is_too_deep(&parse("[").unwrap_err()));
    }
}
