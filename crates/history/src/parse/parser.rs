//! A recursive-descent parser for JSON and EDN, Clojure's data notation, in which Jepsen writes histories.
//!
//! The two notations are similar enough to share one parser. The forms that only EDN has are in [`super::edn`].
//! Errors are messages for the user, and most of them give a column. The caller adds the line.

use super::Syntax;
use super::value::Value;

/// The maximum nesting depth. It keeps the recursion from overflowing the stack.
const MAX_DEPTH: u32 = 64;

const MAX_NUMBER_LENGTH: usize = 400;

/// Parses `text` as exactly one JSON value.
pub(crate) fn parse_json(text: &str) -> Result<Value, String> {
    parse(text, Syntax::Json)
}

/// Parses `text` as exactly one EDN value.
pub(crate) fn parse_edn(text: &str) -> Result<Value, String> {
    parse(text, Syntax::Edn)
}

/// Parses the EDN value at the start of `text`. Anything can follow it after whitespace. Blank text gives null.
pub(super) fn parse_edn_prefix(text: &str) -> Result<Value, String> {
    let mut parser = Parser { text, position: 0, syntax: Syntax::Edn };
    parser.skip_whitespace(0)?;
    if parser.peek().is_none() {
        return Ok(Value::Null);
    }
    let value = parser.parse_value(0)?;
    match parser.peek() {
        Some(byte) if !byte.is_ascii_whitespace() => parser.expected("a space"),
        _ => Ok(value),
    }
}

fn parse(text: &str, syntax: Syntax) -> Result<Value, String> {
    let mut parser = Parser { text, position: 0, syntax };
    parser.skip_whitespace(0)?;
    let value = parser.parse_value(0)?;
    parser.skip_whitespace(0)?;
    // A line that was copied from a list ends with a comma.
    if parser.text[parser.position..].trim_end() == "," {
        return Ok(value);
    }
    match parser.peek() {
        None => Ok(value),
        Some(byte) => Err(format!(
            "column {}: unexpected {} after the end of the value",
            parser.column(),
            describe_byte(byte)
        )),
    }
}

/// A cursor in the text of one record.
///
/// Each `parse_*` method starts at the first byte of its construct and stops just past the last one. The `depth`
/// parameters give the current nesting depth.
pub(super) struct Parser<'a> {
    pub text: &'a str,
    /// The index of the next unread byte.
    pub position: usize,
    syntax: Syntax,
}

impl Parser<'_> {
    fn is_edn(&self) -> bool {
        self.syntax == Syntax::Edn
    }

    fn is_json(&self) -> bool {
        self.syntax == Syntax::Json
    }

    pub(super) fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.position).copied()
    }

    /// Consumes the next byte if it is one of `bytes`, and returns whether it was.
    fn eat(&mut self, bytes: &[u8]) -> bool {
        let found = self.peek().is_some_and(|byte| bytes.contains(&byte));
        self.position += usize::from(found);
        found
    }

    fn column(&self) -> usize {
        self.position + 1
    }

    /// Returns the error for input that does not continue with `expectation`.
    pub(super) fn expected<T>(&self, expectation: &str) -> Result<T, String> {
        Err(match self.peek() {
            None => format!("expected {expectation}, but the input ended; it may be truncated"),
            Some(byte) => {
                format!("column {}: expected {expectation}, found {}", self.column(), describe_byte(byte))
            }
        })
    }

    fn check_depth(&self, depth: u32) -> Result<(), String> {
        if depth > MAX_DEPTH {
            return Err(format!(
                "column {}: values are nested deeper than {MAX_DEPTH} levels",
                self.column()
            ));
        }
        Ok(())
    }

    /// Skips whitespace. In EDN, that includes commas, comments and forms that are discarded with `#_`.
    pub(super) fn skip_whitespace(&mut self, depth: u32) -> Result<(), String> {
        loop {
            match self.peek() {
                Some(b' ' | b'\t' | b'\r' | b'\n') => self.position += 1,
                Some(b',') if self.is_edn() => self.position += 1,
                Some(b';') if self.is_edn() => {
                    while self.peek().is_some_and(|byte| byte != b'\n') {
                        self.position += 1;
                    }
                }
                Some(b'#') if self.is_edn() && self.text[self.position..].starts_with("#_") => {
                    self.position += 2;
                    self.parse_nested(depth)?;
                }
                _ => return Ok(()),
            }
        }
    }

    /// Skips JSON's `,` or `:` and the whitespace after it.
    fn skip_separator(&mut self, separator: u8, depth: u32) -> Result<(), String> {
        if !self.eat(&[separator]) {
            return self.expected(&describe_byte(separator));
        }
        self.skip_whitespace(depth)
    }

    /// Skips the comma after an element, which JSON needs unless the element is the last.
    fn skip_comma(&mut self, closing_bracket: u8, depth: u32) -> Result<(), String> {
        self.skip_whitespace(depth)?;
        if self.is_edn() || self.peek() == Some(closing_bracket) {
            Ok(())
        } else {
            self.skip_separator(b',', depth)
        }
    }

    /// Skips decimal digits and returns how many there were.
    fn skip_digits(&mut self) -> usize {
        let start = self.position;
        while self.peek().is_some_and(|byte| byte.is_ascii_digit()) {
            self.position += 1;
        }
        self.position - start
    }

    /// Consumes and returns everything up to the next whitespace or delimiter.
    pub(super) fn take_token(&mut self) -> String {
        let rest = &self.text[self.position..];
        let is_delimiter =
            |c: char| c.is_whitespace() || matches!(c, '(' | ')' | '[' | ']' | '{' | '}' | '"' | ',' | ';');
        let token = &rest[..rest.find(is_delimiter).unwrap_or(rest.len())];
        self.position += token.len();
        token.to_owned()
    }

    fn parse_value(&mut self, depth: u32) -> Result<Value, String> {
        self.check_depth(depth)?;
        if let Some(number) = self.try_parse_small_int() {
            return Ok(Value::SmallInt(number));
        }
        match self.peek() {
            Some(b'{') => self.parse_map(depth).map(Value::Map),
            Some(b'[') => self.parse_list(depth, b']').map(Value::List),
            Some(b'(') if self.is_edn() => self.parse_list(depth, b')').map(Value::List),
            Some(b'"') => self.parse_string().map(Value::String),
            Some(b'#') if self.is_edn() => self.parse_dispatch(depth),
            // Metadata comes before the value that it describes, and is dropped.
            Some(b'^') if self.is_edn() => {
                self.position += 1;
                let _metadata = self.parse_nested(depth)?;
                self.parse_nested(depth)
            }
            Some(b':') if self.is_edn() => {
                self.position += 1;
                let name = self.take_token();
                if name.is_empty() { self.expected("a keyword name") } else { Ok(Value::Keyword(name)) }
            }
            Some(b'-' | b'0'..=b'9') => self.parse_number(),
            Some(b'+') if self.is_edn() => self.parse_number(),
            Some(b'\\') if self.is_edn() => self.parse_character(),
            Some(_) => self.parse_literal_or_symbol(),
            None => self.expected("a value"),
        }
    }

    /// Skips whitespace and parses the next value, one level deeper than `depth`.
    pub(super) fn parse_nested(&mut self, depth: u32) -> Result<Value, String> {
        // The depth is checked first because `skip_whitespace` calls this method again for each `#_`.
        self.check_depth(depth + 1)?;
        self.skip_whitespace(depth + 1)?;
        self.parse_value(depth + 1)
    }

    pub(super) fn parse_list(&mut self, depth: u32, closing_bracket: u8) -> Result<Vec<Value>, String> {
        self.position += 1;
        let mut elements = Vec::new();
        loop {
            self.skip_whitespace(depth)?;
            if self.peek() == Some(closing_bracket) {
                self.position += 1;
                return Ok(elements);
            }
            elements.push(self.parse_value(depth + 1)?);
            self.skip_comma(closing_bracket, depth)?;
        }
    }

    pub(super) fn parse_map(&mut self, depth: u32) -> Result<Vec<(Value, Value)>, String> {
        self.position += 1;
        let mut entries = Vec::new();
        loop {
            self.skip_whitespace(depth)?;
            if self.eat(b"}") {
                return match find_duplicate_key(&entries) {
                    Some(key) => Err(format!("column {}: duplicate key {}", self.position, key.to_text())),
                    None => Ok(entries),
                };
            }
            if self.is_json() && self.peek() != Some(b'"') {
                return self.expected("a field name");
            }
            let key = self.parse_value(depth + 1)?;
            self.skip_whitespace(depth)?;
            if self.is_json() {
                self.skip_separator(b':', depth)?;
            }
            let value = self.parse_value(depth + 1)?;
            entries.push((key, value));
            self.skip_comma(b'}', depth)?;
        }
    }

    /// Parses null, a boolean or an EDN symbol. A symbol becomes a string.
    fn parse_literal_or_symbol(&mut self) -> Result<Value, String> {
        let start = self.position;
        let token = self.take_token();
        match token.as_str() {
            "null" if self.is_json() => Ok(Value::Null),
            "nil" if self.is_edn() => Ok(Value::Null),
            "true" => Ok(Value::Bool(true)),
            "false" => Ok(Value::Bool(false)),
            symbol if self.is_edn() && !symbol.is_empty() => Ok(Value::String(token)),
            _ => {
                self.position = start;
                self.expected("a value")
            }
        }
    }

    /// A fast path for integers of up to nine digits, which make up most of a long history. For anything else,
    /// it returns `None` and consumes nothing.
    fn try_parse_small_int(&mut self) -> Option<u32> {
        let rest = &self.text.as_bytes()[self.position..];
        let mut number = 0;
        let mut length = 0;
        while length < 9 && rest.get(length)?.is_ascii_digit() {
            number = number * 10 + u32::from(rest[length] - b'0');
            length += 1;
        }
        let has_leading_zero = length > 1 && rest[0] == b'0';
        let ends_at_delimiter = matches!(rest.get(length)?, b',' | b' ' | b']' | b')' | b'}');
        if length == 0 || has_leading_zero || !ends_at_delimiter {
            return None;
        }
        self.position += length;
        Some(number)
    }

    fn parse_number(&mut self) -> Result<Value, String> {
        let start = self.position;
        self.eat(b"+-");
        let digits_start = self.position;
        let digit_count = self.skip_digits();
        if digit_count == 0 {
            if self.is_edn() {
                // This is a symbol that starts with a sign, such as `->`.
                self.position = start;
                return Ok(Value::String(self.take_token()));
            }
            return self.expected("a digit");
        }
        if self.is_json() && digit_count > 1 && self.text.as_bytes()[digits_start] == b'0' {
            return Err(format!("column {}: a JSON number cannot have a leading zero", digits_start + 1));
        }
        if self.is_edn() && matches!(self.peek(), Some(b'/' | b'x')) {
            return self.parse_ratio_or_hex(start);
        }
        let is_float = self.skip_fraction_and_exponent()?;

        let text = &self.text[start..self.position];
        let column = start + 1;
        if text.len() > MAX_NUMBER_LENGTH {
            return Err(format!("column {column}: the number has more than {MAX_NUMBER_LENGTH} digits"));
        }
        let canonical = if is_float {
            canonical_float(text).ok_or_else(|| format!("column {column}: {text} is out of range"))?
        } else {
            canonical_integer(text)
        };
        if self.is_edn() {
            // Clojure marks big integers with `N` and big decimals with `M`.
            self.eat(b"NM");
            if !self.take_token().is_empty() {
                return Err(format!("column {column}: invalid number"));
            }
        }
        Ok(Value::number(canonical))
    }

    /// Skips a number's fraction and exponent, and returns whether it had either.
    fn skip_fraction_and_exponent(&mut self) -> Result<bool, String> {
        let has_fraction = self.eat(b".");
        if has_fraction && self.skip_digits() == 0 && self.is_json() {
            return self.expected("a digit");
        }
        let has_exponent = self.eat(b"eE");
        if has_exponent {
            self.eat(b"+-");
            if self.skip_digits() == 0 {
                return self.expected("a digit");
            }
        }
        Ok(has_fraction || has_exponent)
    }

    fn parse_string(&mut self) -> Result<String, String> {
        self.position += 1;
        let mut string = String::new();
        loop {
            let rest = &self.text[self.position..];
            // JSON does not allow unescaped control characters.
            let is_special = |c: char| c == '"' || c == '\\' || (self.is_json() && c < ' ');
            let Some(plain_length) = rest.find(is_special) else {
                self.position = self.text.len();
                return self.expected("a closing quote");
            };
            string.push_str(&rest[..plain_length]);
            self.position += plain_length;
            if self.eat(b"\"") {
                return Ok(string);
            }
            if !self.eat(b"\\") {
                return self.expected("an escaped character");
            }
            string.push(self.parse_escape()?);
        }
    }

    /// Parses the part of an escape sequence that follows the backslash.
    fn parse_escape(&mut self) -> Result<char, String> {
        let Some(byte) = self.peek() else { return self.expected("an escaped character") };
        self.position += 1;
        Ok(match byte {
            b'"' => '"',
            b'\\' => '\\',
            b'/' => '/',
            b'b' => '\u{8}',
            b'f' => '\u{c}',
            b'n' => '\n',
            b'r' => '\r',
            b't' => '\t',
            b'u' => self.parse_unicode_escape()?,
            _ => {
                self.position -= 1;
                return self.expected("a valid escape sequence");
            }
        })
    }

    /// Parses the digits after `\u`, and a second escape if the two form a UTF-16 surrogate pair. An unpaired
    /// surrogate becomes the replacement character.
    fn parse_unicode_escape(&mut self) -> Result<char, String> {
        let unit = self.parse_code_unit()?;
        let is_high_surrogate = (0xd800..0xdc00).contains(&unit);
        let code_point = if is_high_surrogate && self.text[self.position..].starts_with("\\u") {
            self.position += 2;
            let low_surrogate = self.parse_code_unit()?;
            // Each surrogate holds 10 bits of the code point's offset from U+10000.
            let high_bits = unit - 0xd800;
            let low_bits = low_surrogate.wrapping_sub(0xdc00) & 0x3ff;
            0x10000 + (high_bits << 10) + low_bits
        } else {
            unit
        };
        Ok(char::from_u32(code_point).unwrap_or(char::REPLACEMENT_CHARACTER))
    }

    fn parse_code_unit(&mut self) -> Result<u32, String> {
        let digits = self.text.get(self.position..self.position + 4);
        let digits = digits.filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()));
        let Some(unit) = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok()) else {
            return self.expected("four hexadecimal digits");
        };
        self.position += 4;
        Ok(unit)
    }
}

/// Formats a byte for an error message.
fn describe_byte(byte: u8) -> String {
    if byte.is_ascii_graphic() { format!("'{}'", char::from(byte)) } else { format!("byte {byte}") }
}

fn find_duplicate_key(entries: &[(Value, Value)]) -> Option<&Value> {
    let keys = entries.iter().map(|(key, _)| key);
    // Nearly all maps are records with a few fields. For those, comparing every pair is faster than sorting.
    if entries.len() <= 16 {
        let occurs_before =
            |index: usize, key: &Value| entries[..index].iter().any(|(other, _)| other == key);
        return keys.enumerate().find(|&(index, key)| occurs_before(index, key)).map(|(_, key)| key);
    }
    let mut keys_by_text: Vec<(String, &Value)> = keys.map(|key| (key.to_text(), key)).collect();
    keys_by_text.sort_by(|(left, _), (right, _)| left.cmp(right));
    keys_by_text.windows(2).find_map(|pair| {
        let (previous_text, _) = &pair[0];
        let (text, key) = &pair[1];
        (text == previous_text).then_some(*key)
    })
}

/// Removes an integer's plus sign and leading zeros. All other digits are kept, however many there are.
fn canonical_integer(text: &str) -> String {
    let sign = if text.starts_with('-') { "-" } else { "" };
    let digits = text.trim_start_matches(['+', '-', '0']);
    if digits.is_empty() { "0".to_owned() } else { format!("{sign}{digits}") }
}

/// Rounds a number to the nearest `f64` and formats it so that `1.0` equals `1`. Returns `None` on overflow.
fn canonical_float(text: &str) -> Option<String> {
    /// An `f64` represents every integer below this bound exactly. It is slightly less than 2^53.
    const EXACT_INTEGER_LIMIT: f64 = 9e15;

    let number: f64 = text.parse().ok().filter(|number: &f64| number.is_finite())?;
    let has_zero_fraction = number.fract().abs() < f64::MIN_POSITIVE;
    let is_integer = has_zero_fraction && number.abs() < EXACT_INTEGER_LIMIT;
    Some(if is_integer { (number as i64).to_string() } else { number.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::splitter::Splitter;

    #[test]
    fn equal_values_have_the_same_canonical_text() {
        for (text, expected) in [
            ("1", "1"),
            ("[0, 999999999, 1000000000, 4294967296]", "[0,999999999,1000000000,4294967296]"),
            ("-0", "0"),
            ("1.0", "1"),
            ("1e3", "1000"),
            ("0.5", "0.5"),
            ("123456789012345678901234567890", "123456789012345678901234567890"),
            ("-7", "-7"),
            (r#""a\n\u00e9\ud83d\ude00""#, "\"a\\né😀\""),
            ("true", "true"),
            ("[1, [2, \"x\"]]", "[1,[2,\"x\"]]"),
        ] {
            let value = parse_json(text).expect(text);
            assert_eq!(value.to_text(), expected);
            assert_eq!(parse_edn(text), Ok(value), "{text}");
        }
        assert_eq!(parse_json(r#"{"b":1,"a":null}"#).expect("valid JSON").to_text(), r#"{"a":null,"b":1}"#);
    }

    #[test]
    fn parses_an_edn_record() {
        let text = "#jepsen.history.Op{:process 3, :type :ok ; comment\n :f :cas #_ (1 2) :value [1 nil] :c \\] :n 5N}";
        let record = parse_edn(text).expect("valid EDN");
        assert_eq!(record.get("process"), Some(&Value::SmallInt(3)));
        assert_eq!(record.get("type").and_then(Value::as_name), Some("ok"));
        assert_eq!(record.get("value").map(Value::to_text), Some("[1,null]".into()));
        assert_eq!(record.get("n").map(Value::to_text), Some("5".into()));
        assert_eq!(parse_edn_prefix(" [1 2]\tit's {").map(|value| value.to_text()), Ok("[1,2]".into()));
    }

    #[test]
    fn randomly_corrupted_records_never_cause_a_panic() {
        let originals = [
            r##"{"process":0,"type":"ok","f":"cas","value":[1,2.5e3],"key":"a\u00e9é😀\\"}"##,
            "#a.b{:process 0, :value [:x #{1 2} (nil \\a) \\é] ; c\n #_ 5 :t #inst \"2\" :n -1.5M}",
        ];
        let special_chars = ['{', '"', '\\', 'é', '#', '[', ']', '}', ':', '-', 'e', '\n'];
        // A linear congruential generator.
        let mut state = 9_u64;
        let mut random_below = |limit: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) as usize % limit
        };
        let mut accepted = 0;
        for _ in 0..40_000 {
            let mut chars: Vec<char> = originals[random_below(originals.len())].chars().collect();
            for _ in 0..1 + random_below(4) {
                let index = random_below(chars.len());
                match random_below(3) {
                    0 if chars.len() > 1 => drop(chars.remove(index)),
                    1 => chars.insert(index, special_chars[random_below(special_chars.len())]),
                    _ => chars.truncate(index.max(1)),
                }
            }
            let text: String = chars.into_iter().collect();
            for value in [parse_json(&text), parse_edn(&text), parse_edn_prefix(&text)].into_iter().flatten()
            {
                assert!(!value.to_text().is_empty());
                accepted += 1;
            }
            for syntax in [Syntax::Json, Syntax::Edn] {
                let mut splitter = Splitter::new(text.as_bytes());
                while let Ok(Some(_)) = splitter.next_form(syntax) {}
            }
        }
        assert!(accepted > 5_000, "only {accepted} corrupted records were still valid");
    }

    #[test]
    fn errors_describe_the_problem() {
        for (text, expected) in [
            ("", "expected a value"),
            ("{\"a\":1", "truncated"),
            ("{\"a\" 1}", "column 6"),
            ("[1 2]", "','"),
            ("NaN", "expected a value"),
            ("1e999", "out of range"),
            ("01", "leading zero"),
            ("\"a", "closing quote"),
            ("{} x", "after the end"),
            ("{\"a\":1,\"a\":2}", "duplicate key"),
            ("\"\\x\"", "escape"),
        ] {
            let message = parse_json(text).expect_err(text);
            assert!(message.contains(expected), "{text}: {message}");
        }
        assert!(parse_json(&"[".repeat(100_000)).expect_err("too deep").contains("deeper"));
        assert!(parse_edn("{:a}").is_err() && parse_edn("1x").is_err());
        assert!(parse_json(&"9".repeat(500)).expect_err("too long").contains("digits"));
    }
}
