//! Reads JSON, and with [`super::clojure`] EDN.

use super::value::Value;

/// Deepest nesting of lists and maps.
const DEEPEST: u32 = 64;
/// Most digits of a number.
const DIGITS: usize = 400;

/// Reads the one value of a line of JSON.
pub(super) fn json(text: &str) -> Result<Value, String> {
    read(text, false)
}

/// Reads one EDN form.
pub(super) fn edn(text: &str) -> Result<Value, String> {
    read(text, true)
}

/// Reads the EDN form with which a text begins, whatever comes after it and a space; null where there is none.
pub(super) fn edn_first(text: &str) -> Result<Value, String> {
    let mut reader = Reader { text, at: 0, edn: true };
    reader.space(0)?;
    if reader.peek().is_none() {
        return Ok(Value::Null);
    }
    let value = reader.value(0)?;
    match reader.peek() {
        Some(byte) if !byte.is_ascii_whitespace() => reader.expected("a space"),
        _ => Ok(value),
    }
}

fn read(text: &str, edn: bool) -> Result<Value, String> {
    let mut reader = Reader { text, at: 0, edn };
    reader.space(0)?;
    let value = reader.value(0)?;
    reader.space(0)?;
    match reader.peek() {
        None => Ok(value),
        Some(more) => Err(format!("column {}: {} after the end", reader.column(), shown(more))),
    }
}

/// A byte for a message.
fn shown(byte: u8) -> String {
    if byte.is_ascii_graphic() { format!("'{}'", char::from(byte)) } else { format!("byte {byte}") }
}

pub(super) struct Reader<'a> {
    pub text: &'a str,
    /// The next byte.
    pub at: usize,
    edn: bool,
}

impl Reader<'_> {
    pub fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn column(&self) -> usize {
        self.at + 1
    }

    pub fn expected<T>(&self, what: &str) -> Result<T, String> {
        Err(match self.peek() {
            None => format!("it ends where {what} should be (cut short?)"),
            Some(byte) => format!("column {}: {} where {what} should be", self.column(), shown(byte)),
        })
    }

    /// Skips what stands between values.
    pub fn space(&mut self, depth: u32) -> Result<(), String> {
        loop {
            match self.peek() {
                Some(b' ' | b'\t' | b'\r' | b'\n') => self.at += 1,
                Some(b',') if self.edn => self.at += 1,
                Some(b';') if self.edn => {
                    while self.peek().is_some_and(|byte| byte != b'\n') {
                        self.at += 1;
                    }
                }
                Some(b'#') if self.edn && self.text[self.at..].starts_with("#_") => {
                    self.at += 2;
                    self.inner(depth)?;
                }
                _ => return Ok(()),
            }
        }
    }

    pub fn value(&mut self, depth: u32) -> Result<Value, String> {
        self.shallow(depth)?;
        if let Some(number) = self.short() {
            return Ok(Value::Whole(number));
        }
        match self.peek() {
            Some(b'{') => self.map(depth, b'}'),
            Some(b'[') => self.list(depth, b']'),
            Some(b'(') if self.edn => self.list(depth, b')'),
            Some(b'"') => Ok(Value::Text(self.string()?)),
            Some(b'#') if self.edn => self.tagged(depth),
            Some(b'^') if self.edn => {
                // What is said about a value is no part of it.
                self.at += 1;
                self.inner(depth)?;
                self.inner(depth)
            }
            Some(b':') if self.edn => {
                self.at += 1;
                let name = self.word();
                if name.is_empty() { self.expected("a keyword's name") } else { Ok(Value::Keyword(name)) }
            }
            Some(byte) if byte == b'-' || byte.is_ascii_digit() || (self.edn && byte == b'+') => {
                self.number()
            }
            Some(b'\\') if self.edn => self.character(),
            Some(_) => self.named(),
            None => self.expected("a value"),
        }
    }

    /// The value that comes next, one level deeper.
    pub fn inner(&mut self, depth: u32) -> Result<Value, String> {
        // Before the space: what is discarded there may hold what is discarded, and so on.
        self.shallow(depth + 1)?;
        self.space(depth + 1)?;
        self.value(depth + 1)
    }

    fn shallow(&self, depth: u32) -> Result<(), String> {
        if depth > DEEPEST {
            return Err(format!("column {}: nested deeper than {DEEPEST}", self.column()));
        }
        Ok(())
    }

    pub fn list(&mut self, depth: u32, close: u8) -> Result<Value, String> {
        self.at += 1;
        let mut list = Vec::new();
        loop {
            self.space(depth)?;
            if self.peek() == Some(close) {
                self.at += 1;
                return Ok(Value::List(list));
            }
            if !self.edn && !list.is_empty() {
                self.comma(depth)?;
            }
            list.push(self.value(depth + 1)?);
        }
    }

    pub fn map(&mut self, depth: u32, close: u8) -> Result<Value, String> {
        self.at += 1;
        let mut fields: Vec<(Value, Value)> = Vec::new();
        loop {
            self.space(depth)?;
            if self.peek() == Some(close) {
                self.at += 1;
                return match twice(&fields) {
                    Some(key) => Err(format!("column {}: {} is there twice", self.at, key.text())),
                    None => Ok(Value::Map(fields)),
                };
            }
            if !self.edn {
                if !fields.is_empty() {
                    self.comma(depth)?;
                }
                if self.peek() != Some(b'"') {
                    return self.expected("a field's name");
                }
            }
            let key = self.value(depth + 1)?;
            self.space(depth)?;
            if !self.edn {
                if self.peek() != Some(b':') {
                    return self.expected("':'");
                }
                self.at += 1;
                self.space(depth)?;
            }
            let value = self.value(depth + 1)?;
            fields.push((key, value));
        }
    }

    fn comma(&mut self, depth: u32) -> Result<(), String> {
        if self.peek() != Some(b',') {
            return self.expected("','");
        }
        self.at += 1;
        self.space(depth)
    }

    /// What goes on until a bracket, a quote or a space.
    pub fn word(&mut self) -> String {
        let rest = &self.text[self.at..];
        let ends =
            |c: char| c.is_whitespace() || matches!(c, '(' | ')' | '[' | ']' | '{' | '}' | '"' | ',' | ';');
        let word = &rest[..rest.find(ends).unwrap_or(rest.len())];
        self.at += word.len();
        word.to_owned()
    }

    fn named(&mut self) -> Result<Value, String> {
        let start = self.at;
        let word = self.word();
        match word.as_str() {
            "null" if !self.edn => Ok(Value::Null),
            "nil" if self.edn => Ok(Value::Null),
            "true" => Ok(Value::Bool(true)),
            "false" => Ok(Value::Bool(false)),
            // A symbol.
            name if self.edn && !name.is_empty() => Ok(Value::Text(word)),
            _ => {
                self.at = start;
                self.expected("a value")
            }
        }
    }

    pub fn digits(&mut self) -> usize {
        let from = self.at;
        while self.peek().is_some_and(|byte| byte.is_ascii_digit()) {
            self.at += 1;
        }
        self.at - from
    }

    /// A whole number of a few digits, if there is one: most values of long lists are.
    fn short(&mut self) -> Option<u32> {
        let rest = &self.text.as_bytes()[self.at..];
        let (mut number, mut count) = (0, 0);
        while count < 9 && rest.get(count)?.is_ascii_digit() {
            number = number * 10 + u32::from(rest[count] - b'0');
            count += 1;
        }
        let whole = count == 1 || count > 1 && rest[0] != b'0';
        let ends = matches!(rest.get(count)?, b',' | b' ' | b']' | b')' | b'}');
        (whole && ends).then(|| {
            self.at += count;
            number
        })
    }

    pub fn number(&mut self) -> Result<Value, String> {
        let start = self.at;
        if matches!(self.peek(), Some(b'-' | b'+')) {
            self.at += 1;
        }
        let whole = self.at;
        let count = self.digits();
        if count == 0 {
            if self.edn {
                // A symbol that begins with a sign.
                self.at = start;
                return Ok(Value::Text(self.word()));
            }
            return self.expected("a digit");
        }
        if !self.edn && count > 1 && self.text.as_bytes()[whole] == b'0' {
            return Err(format!("column {}: a number does not begin with 0", whole + 1));
        }
        if self.edn && matches!(self.peek(), Some(b'/' | b'x')) {
            return self.odd_number(start);
        }
        let mut fraction = false;
        if self.peek() == Some(b'.') {
            self.at += 1;
            fraction = true;
            if self.digits() == 0 && !self.edn {
                return self.expected("a digit");
            }
        }
        if matches!(self.peek(), Some(b'e' | b'E')) {
            self.at += 1;
            fraction = true;
            if matches!(self.peek(), Some(b'-' | b'+')) {
                self.at += 1;
            }
            if self.digits() == 0 {
                return self.expected("a digit");
            }
        }
        let text = &self.text[start..self.at];
        if text.len() > DIGITS {
            return Err(format!("column {}: a number of more than {DIGITS} digits", start + 1));
        }
        let number = canonical(text, fraction);
        let number =
            Value::number(number.ok_or_else(|| format!("column {}: {text} is out of range", start + 1))?);
        if self.edn {
            // Bignums and decimals of Clojure's.
            if matches!(self.peek(), Some(b'N' | b'M')) {
                self.at += 1;
            }
            if !self.word().is_empty() {
                return Err(format!("column {}: this is no number", start + 1));
            }
        }
        Ok(number)
    }

    pub fn string(&mut self) -> Result<String, String> {
        self.at += 1;
        let mut out = String::new();
        loop {
            let rest = &self.text[self.at..];
            let plain = rest.find(|c: char| c == '"' || c == '\\' || (!self.edn && c < ' '));
            let Some(plain) = plain else {
                self.at = self.text.len();
                return self.expected("the end of a text");
            };
            out.push_str(&rest[..plain]);
            self.at += plain;
            match self.peek() {
                Some(b'"') => {
                    self.at += 1;
                    return Ok(out);
                }
                Some(b'\\') => {
                    self.at += 1;
                    out.push(self.escaped()?);
                }
                _ => return self.expected("an escaped character"),
            }
        }
    }

    fn escaped(&mut self) -> Result<char, String> {
        let Some(byte) = self.peek() else { return self.expected("an escaped character") };
        self.at += 1;
        Ok(match byte {
            b'"' => '"',
            b'\\' => '\\',
            b'/' => '/',
            b'b' => '\u{8}',
            b'f' => '\u{c}',
            b'n' => '\n',
            b'r' => '\r',
            b't' => '\t',
            b'u' => {
                let first = self.hex()?;
                let code = if (0xd800..0xdc00).contains(&first) && self.text[self.at..].starts_with("\\u") {
                    self.at += 2;
                    let second = self.hex()?;
                    0x10000 + ((first - 0xd800) << 10) + (second.wrapping_sub(0xdc00) & 0x3ff)
                } else {
                    first
                };
                // Half of a pair is no character.
                char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            _ => {
                self.at -= 1;
                return self.expected("an escape");
            }
        })
    }

    pub fn hex(&mut self) -> Result<u32, String> {
        let digits =
            self.text.get(self.at..self.at + 4).filter(|text| text.bytes().all(|b| b.is_ascii_hexdigit()));
        let Some(code) = digits.and_then(|text| u32::from_str_radix(text, 16).ok()) else {
            return self.expected("four hexadecimal digits");
        };
        self.at += 4;
        Ok(code)
    }
}

/// A key that is there twice.
fn twice(fields: &[(Value, Value)]) -> Option<&Value> {
    // Few fields are compared with each other, for there are many records; many are sorted.
    if fields.len() <= 16 {
        let known = |at: usize| fields[..at].iter().any(|(key, _)| *key == fields[at].0);
        return (1..fields.len()).find(|at| known(*at)).map(|at| &fields[at].0);
    }
    let mut keys: Vec<(String, &Value)> = fields.iter().map(|(key, _)| (key.text(), key)).collect();
    keys.sort_by(|a, b| a.0.cmp(&b.0));
    keys.windows(2).find(|pair| pair[0].0 == pair[1].0).map(|pair| pair[1].1)
}

/// The one way of writing a number: whole numbers by their digits, however long; others as the nearest double.
fn canonical(text: &str, fraction: bool) -> Option<String> {
    let text = text.strip_prefix('+').unwrap_or(text);
    if fraction {
        let number: f64 = text.parse().ok().filter(|number: &f64| number.is_finite())?;
        let whole = number.fract().abs() < f64::MIN_POSITIVE && number.abs() < 9e15;
        return Some(if whole { (number as i64).to_string() } else { number.to_string() });
    }
    let (sign, digits) = text.strip_prefix('-').map_or(("", text), |digits| ("-", digits));
    let digits = digits.trim_start_matches('0');
    Some(if digits.is_empty() { "0".to_owned() } else { format!("{sign}{digits}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn both(text: &str) -> String {
        let (json, edn) = (json(text).expect(text), edn(text).expect(text));
        assert_eq!(json, edn, "{text}");
        json.text()
    }

    #[test]
    fn what_is_equal_is_written_the_same() {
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
            assert_eq!(both(text), expected);
        }
        assert_eq!(json(r#"{"b":1,"a":null}"#).expect("fine").text(), r#"{"a":null,"b":1}"#);
    }

    #[test]
    fn clojures_notation() {
        let form = edn(
            "#jepsen.history.Op{:process 3, :type :ok ; said\n :f :cas #_ (1 2) :value [1 nil] :c \\] :n 5N}",
        );
        let form = form.expect("fine");
        assert_eq!(form.get("process"), Some(&Value::Whole(3)));
        assert_eq!(form.get("type").and_then(Value::name), Some("ok"));
        assert_eq!(form.get("value").map(Value::text), Some("[1,null]".into()));
        assert_eq!(form.get("n").map(Value::text), Some("5".into()));
        assert_eq!(edn_first(" [1 2]\tit's {").map(|first| first.text()), Ok("[1,2]".into()));
    }

    /// Whatever the bytes, there is a value or a reason.
    #[test]
    fn nothing_is_too_strange() {
        let seeds = [
            r##"{"process":0,"type":"ok","f":"cas","value":[1,2.5e3],"key":"a\u00e9é😀\\"}"##,
            "#a.b{:process 0, :value [:x #{1 2} (nil \\a) \\é] ; c\n #_ 5 :t #inst \"2\" :n -1.5M}",
        ];
        let mut word = 9_u64;
        let mut below = |limit: usize| {
            word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (word >> 33) as usize % limit
        };
        let mut fine = 0;
        for _ in 0..40_000 {
            let mut text: Vec<char> = seeds[below(2)].chars().collect();
            for _ in 0..1 + below(4) {
                let at = below(text.len());
                match below(3) {
                    0 if text.len() > 1 => drop(text.remove(at)),
                    1 => {
                        let odd = ['{', '"', '\\', 'é', '#', '[', ']', '}', ':', '-', 'e', '\n'];
                        text.insert(at, odd[below(12)]);
                    }
                    _ => text.truncate(at.max(1)),
                }
            }
            let text: String = text.into_iter().collect();
            let all = [json(&text), edn(&text), edn_first(&text)];
            fine +=
                all.iter().filter(|read| read.as_ref().is_ok_and(|value| !value.text().is_empty())).count();
            for edn in [false, true] {
                let bytes = std::io::Cursor::new(text.clone().into_bytes());
                let mut source = super::super::source::Source::new(Box::new(bytes));
                while let Ok(Some(_)) = source.form(edn) {}
            }
        }
        assert!(fine > 5_000, "{fine}");
    }

    #[test]
    fn what_is_wrong_is_named_with_its_column() {
        for (text, part) in [
            ("", "ends where a value"),
            ("{\"a\":1", "cut short"),
            ("{\"a\" 1}", "column 6"),
            ("[1 2]", "','"),
            ("NaN", "where a value"),
            ("1e999", "out of range"),
            ("01", "begin with 0"),
            ("\"a", "end of a text"),
            ("{} x", "after the end"),
            ("{\"a\":1,\"a\":2}", "twice"),
            ("\"\\x\"", "escape"),
        ] {
            let why = json(text).expect_err(text);
            assert!(why.contains(part), "{text}: {why}");
        }
        assert!(json(&"[".repeat(100_000)).expect_err("deep").contains("deeper"));
        assert!(edn("{:a}").is_err() && edn("1x").is_err());
        assert!(json(&"9".repeat(500)).expect_err("long").contains("digits"));
    }
}
