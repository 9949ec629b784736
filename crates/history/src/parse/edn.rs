//! The parts of [`Parser`] that only EDN, Clojure's data notation, needs: tags, sets, characters and ratios.
//!
//! Jepsen writes histories with Clojure's printer, which also emits forms that are not strictly EDN, such as
//! regular expressions and Java objects. They are accepted too, mostly as strings.

use super::find_closing_quote;
use super::parser::Parser;
use super::value::Value;

impl Parser<'_> {
    /// Parses a form that starts with `#`, Clojure's dispatch character.
    pub(super) fn parse_dispatch(&mut self, depth: u32) -> Result<Value, String> {
        self.position += 1;
        match self.peek() {
            Some(b'{') => {
                // A set becomes a sorted list, so that equal sets compare equal.
                let mut members = self.parse_list(depth, b'}')?;
                members.sort_by_cached_key(Value::to_text);
                Ok(Value::List(members))
            }
            Some(b'"') => self.parse_regex(),
            Some(b'<') => self.parse_unreadable_object(),
            Some(b'#') => {
                self.position += 1;
                match self.take_token().as_str() {
                    name @ ("Inf" | "-Inf" | "NaN") => Ok(Value::Number(format!("##{name}"))),
                    _ => self.expected("Inf, -Inf or NaN"),
                }
            }
            // A reference to a var, such as `#'clojure.core/+`.
            Some(b'\'') => Ok(Value::String(self.take_token())),
            Some(b':') => self.parse_namespaced_map(depth),
            // A tagged value, such as `#inst "2024-01-01"`. The tag is ignored.
            _ => {
                if self.take_token().is_empty() {
                    return self.expected("a tag");
                }
                self.parse_nested(depth)
            }
        }
    }

    /// Parses a regular expression such as `#"\d+"` into a string, leaving its escapes as they are.
    fn parse_regex(&mut self) -> Result<Value, String> {
        self.position += 1;
        let rest = &self.text[self.position..];
        let Some(end) = find_closing_quote(rest) else {
            self.position = self.text.len();
            return self.expected("the end of a regular expression");
        };
        self.position += end + 1;
        Ok(Value::String(rest[..end].to_owned()))
    }

    /// Parses `#<Object java.lang.Object@1b2c>`, which is how Clojure printed objects before version 1.7.
    /// Everything up to the matching `>` becomes a string.
    fn parse_unreadable_object(&mut self) -> Result<Value, String> {
        let rest = &self.text[self.position..];
        let mut open_brackets = 0;
        let end = rest.bytes().position(|byte| {
            open_brackets += i64::from(byte == b'<') - i64::from(byte == b'>');
            open_brackets == 0
        });
        let Some(end) = end else {
            self.position = self.text.len();
            return self.expected("'>'");
        };
        self.position += end + 1;
        Ok(Value::String(rest[..=end].to_owned()))
    }

    /// Parses `#:op{:type :ok}`, which is short for `{:op/type :ok}`.
    fn parse_namespaced_map(&mut self, depth: u32) -> Result<Value, String> {
        let namespace = self.take_token();
        self.skip_whitespace(depth)?;
        if self.peek() != Some(b'{') {
            return self.expected("a map");
        }
        let mut entries = self.parse_map(depth)?;
        for (key, _) in &mut entries {
            if let Value::Keyword(name) = key {
                *name = match name.split_once('/') {
                    None => format!("{}/{name}", namespace.trim_start_matches(':')),
                    // `:_/name` opts out of the map's namespace.
                    Some(("_", local_name)) => local_name.to_owned(),
                    Some(_) => continue,
                };
            }
        }
        Ok(Value::Map(entries))
    }

    /// Parses a character literal such as `\a`, `\newline` or `\u00e9` into a string.
    pub(super) fn parse_character(&mut self) -> Result<Value, String> {
        self.position += 1;
        // The first character belongs to the literal even if it is a delimiter, as in `\]`.
        let Some(first) = self.text[self.position..].chars().next() else {
            return self.expected("a character");
        };
        self.position += first.len_utf8();
        let name = format!("{first}{}", self.take_token());
        let unicode_escape = || char::from_u32(u32::from_str_radix(name.strip_prefix('u')?, 16).ok()?);
        Ok(Value::String(match name.as_str() {
            "newline" => "\n".to_owned(),
            "return" => "\r".to_owned(),
            "tab" => "\t".to_owned(),
            "space" => " ".to_owned(),
            "formfeed" => "\u{c}".to_owned(),
            "backspace" => "\u{8}".to_owned(),
            _ if name.len() == "u00e9".len() => unicode_escape().map_or(name, String::from),
            _ => name,
        }))
    }

    /// Finishes parsing a number such as `1/2` or `0x1f` that starts at `start`. The parser is at the `/` or `x`.
    pub(super) fn parse_ratio_or_hex(&mut self, start: usize) -> Result<Value, String> {
        self.take_token();
        let text = &self.text[start..self.position];
        let is_integer =
            |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        if text.split_once('/').is_some_and(|(_, denominator)| is_integer(denominator)) {
            return Ok(Value::Number(text.trim_start_matches('+').to_owned()));
        }
        match text.strip_prefix("0x").and_then(|digits| u128::from_str_radix(digits, 16).ok()) {
            Some(number) => Ok(Value::number(number.to_string())),
            None => Err(format!("column {}: invalid number", start + 1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::parse::parse_edn;

    #[test]
    fn parses_what_clojure_prints() {
        for (text, expected) in [
            ("1/2", "1/2"),
            ("-7/3", "-7/3"),
            ("0x1f", "31"),
            ("##Inf", "##Inf"),
            ("[##-Inf ##NaN]", "[##-Inf,##NaN]"),
            (r##"#"\d+ \" {""##, r#""\\d+ \\\" {""#),
            ("#{3 1 2}", "[1,2,3]"),
            ("#{2 3 1}", "[1,2,3]"),
            (r#"#object[app.net$drop$fn__12 0x5e99b9c "a {"]"#, r#"["app.net$drop$fn__12",99195804,"a {"]"#),
            ("[#<Refused Refused: {<a> \"> 1]", r#"["<Refused Refused: {<a> \">",1]"#),
            ("#'clojure.core/+", r#""'clojure.core/+""#),
            ("#:a{:b 1, :_/c 2, :d/e 3}", r#"{":a/b":1,":c":2,":d/e":3}"#),
            ("^{:line 3} [1 ^:fast 2]", "[1,2]"),
            ("[1 #_ #_ 2 3 4]", "[1,4]"),
            (r"[\newline \a \} \u00e9 \space]", r#"["\n","a","}","é"," "]"#),
            (r#"#inst "2024-01-01""#, r#""2024-01-01""#),
        ] {
            assert_eq!(parse_edn(text).expect(text).to_text(), expected, "{text}");
        }
    }

    #[test]
    fn rejects_invalid_edn() {
        for text in ["##Infinite", "1/x", "0xg", "#\"a", "#<a", "#:a 1", "#", "\\", "^{:a 1}", "#_ 1"] {
            assert!(parse_edn(text).is_err(), "{text}");
        }
        for opener in ["#_ ", "^", "#a ", "#{", "#:a{:b "] {
            let message = parse_edn(&opener.repeat(200_000)).expect_err(opener);
            assert!(message.contains("deeper"), "{opener}: {message}");
        }
    }
}
