//! What EDN has and JSON does not, as Clojure prints it: tagged values, objects, sets, regular expressions, characters.

use super::reader::Reader;
use super::value::Value;

impl Reader<'_> {
    /// What begins with `#`. A tagged value stands for the value, a set for the list of its members in one order.
    pub fn tagged(&mut self, depth: u32) -> Result<Value, String> {
        self.at += 1;
        match self.peek() {
            Some(b'{') => {
                let Value::List(mut members) = self.list(depth, b'}')? else { return self.expected("a set") };
                members.sort_by_cached_key(Value::text);
                Ok(Value::List(members))
            }
            Some(b'"') => self.pattern(),
            Some(b'<') => self.unreadable(),
            Some(b'#') => {
                self.at += 1;
                match self.word().as_str() {
                    name @ ("Inf" | "-Inf" | "NaN") => Ok(Value::Number(format!("##{name}"))),
                    _ => self.expected("Inf, -Inf or NaN"),
                }
            }
            Some(b'\'') => Ok(Value::Text(self.word())),
            Some(b':') => self.namespaced(depth),
            _ => {
                if self.word().is_empty() {
                    return self.expected("a tag");
                }
                self.inner(depth)
            }
        }
    }

    /// `#"\d+"`: what stands between the quotes, as it is.
    fn pattern(&mut self) -> Result<Value, String> {
        self.at += 1;
        let rest = &self.text[self.at..];
        let mut escaped = false;
        let end = rest.bytes().position(|byte| {
            let ends = byte == b'"' && !escaped;
            escaped = byte == b'\\' && !escaped;
            ends
        });
        let Some(end) = end else {
            self.at = self.text.len();
            return self.expected("the end of a regular expression");
        };
        self.at += end + 1;
        Ok(Value::Text(rest[..end].to_owned()))
    }

    /// `#<Object java.lang.Object@1b2c>`, as Clojure printed objects before 1.7: anything up to the bracket that closes it.
    fn unreadable(&mut self) -> Result<Value, String> {
        let rest = &self.text[self.at..];
        let mut open = 0;
        let end = rest.bytes().position(|byte| {
            open += i64::from(byte == b'<') - i64::from(byte == b'>');
            open == 0
        });
        let Some(end) = end else {
            self.at = self.text.len();
            return self.expected("'>'");
        };
        self.at += end + 1;
        Ok(Value::Text(rest[..=end].to_owned()))
    }

    /// `#:op{:type :ok}` is `{:op/type :ok}`.
    fn namespaced(&mut self, depth: u32) -> Result<Value, String> {
        let space = self.word();
        self.space(depth)?;
        if self.peek() != Some(b'{') {
            return self.expected("a map");
        }
        let Value::Map(mut fields) = self.map(depth, b'}')? else { return self.expected("a map") };
        for (key, _) in &mut fields {
            if let Value::Keyword(name) = key {
                *name = match name.split_once('/') {
                    None => format!("{}/{name}", space.trim_start_matches(':')),
                    Some(("_", bare)) => bare.to_owned(),
                    Some(_) => continue,
                };
            }
        }
        Ok(Value::Map(fields))
    }

    /// `\a`, `\newline`, `\u00e9`.
    pub fn character(&mut self) -> Result<Value, String> {
        self.at += 1;
        // One at least, also where it is a bracket.
        let Some(first) = self.text[self.at..].chars().next() else { return self.expected("a character") };
        self.at += first.len_utf8();
        let name = format!("{first}{}", self.word());
        let code = || char::from_u32(u32::from_str_radix(name.strip_prefix('u')?, 16).ok()?);
        Ok(Value::Text(match name.as_str() {
            "newline" => "\n".to_owned(),
            "return" => "\r".to_owned(),
            "tab" => "\t".to_owned(),
            "space" => " ".to_owned(),
            "formfeed" => "\u{c}".to_owned(),
            "backspace" => "\u{8}".to_owned(),
            _ if name.len() == 5 => code().map_or(name, String::from),
            _ => name,
        }))
    }

    /// `1/2`, or `0x1f`: the number began at `start`, and its first digits are read.
    pub fn odd_number(&mut self, start: usize) -> Result<Value, String> {
        self.word();
        let text = &self.text[start..self.at];
        let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let ratio = text.split_once('/').is_some_and(|(_, below)| digits(below));
        let whole = || text.strip_prefix("0x").and_then(|digits| u128::from_str_radix(digits, 16).ok());
        match whole() {
            _ if ratio => Ok(Value::Number(text.trim_start_matches('+').to_owned())),
            Some(number) => Ok(Value::number(number.to_string())),
            None => Err(format!("column {}: this is no number", start + 1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::edn;

    #[test]
    fn what_clojure_prints_is_read() {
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
            assert_eq!(edn(text).expect(text).text(), expected, "{text}");
        }
    }

    #[test]
    fn what_is_no_edn_is_refused() {
        for text in ["##Infinite", "1/x", "0xg", "#\"a", "#<a", "#:a 1", "#", "\\", "^{:a 1}", "#_ 1"] {
            assert!(edn(text).is_err(), "{text}");
        }
        for deep in ["#_ ", "^", "#a ", "#{", "#:a{:b "] {
            let why = edn(&deep.repeat(200_000)).expect_err(deep);
            assert!(why.contains("deeper"), "{deep}: {why}");
        }
    }
}
