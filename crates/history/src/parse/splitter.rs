//! A history piece by piece, with the number of the line where each begins. Nothing is read whole: a piece has a most, and
//! so has what stands between two of them.

use std::io::{BufRead, Read as _};

use crate::encoding::trouble;

/// Most bytes of one record, and between two of them.
pub(super) const LONGEST: usize = 1 << 20;

const CUT: &str = "it ends in the midst of a record (cut short?)";

/// Why a history is refused, and where.
#[derive(Debug)]
pub(super) struct Refused {
    pub line: u64,
    pub why: String,
}

impl Refused {
    pub(super) fn new(line: u64, why: impl Into<String>) -> Self {
        Self { line, why: why.into() }
    }
}

/// What is read.
pub(super) struct Source {
    input: Box<dyn BufRead>,
    /// The line that is read next, from 1.
    line: u64,
    piece: Vec<u8>,
}

impl Source {
    pub(super) fn new(input: Box<dyn BufRead>) -> Self {
        Self { input, line: 1, piece: Vec::new() }
    }

    /// Lines read so far.
    pub(super) fn lines(&self) -> u64 {
        self.line - 1
    }

    /// The next line that is not empty, and its number.
    pub(super) fn line(&mut self) -> Result<Option<(u64, &str)>, Refused> {
        let mut blank = 0;
        loop {
            self.piece.clear();
            let line = self.line;
            let most = LONGEST as u64 + 1;
            let read = (&mut self.input).take(most).read_until(b'\n', &mut self.piece);
            let read = read.map_err(|error| Refused::new(line, trouble(&error)))?;
            if read == 0 {
                return Ok(None);
            }
            self.line += 1;
            if self.piece.last() == Some(&b'\n') {
                self.piece.pop();
            } else if read > LONGEST {
                return Err(Refused::new(line, format!("a line of more than {LONGEST} bytes")));
            }
            if !self.piece.trim_ascii().is_empty() {
                break;
            }
            blank += read;
            if blank > LONGEST {
                return Err(nothing(line));
            }
        }
        text(&self.piece, self.line - 1)
    }

    /// The next map of EDN, or object of JSON, and the number of the line on which it begins. Lists around all of them are
    /// looked through; what EDN discards (`#_`) or says about a form (`^{…}`) is passed over.
    pub(super) fn form(&mut self, edn: bool) -> Result<Option<(u64, &str)>, Refused> {
        let mut aside = 0_u64;
        loop {
            let Some(begin) = self.between(edn)? else {
                return if aside == 0 { Ok(None) } else { Err(Refused::new(self.line, CUT)) };
            };
            match (self.one(edn, aside > 0, begin)?, aside) {
                (false, _) => aside += 1,
                (true, 0) => return text(&self.piece, begin),
                (true, _) => aside -= 1,
            }
        }
    }

    fn next(&mut self) -> Result<Option<u8>, Refused> {
        let buffer = self.input.fill_buf().map_err(|error| Refused::new(self.line, trouble(&error)))?;
        Ok(buffer.first().copied())
    }

    fn take(&mut self, byte: u8) {
        self.input.consume(1);
        self.line += u64::from(byte == b'\n');
    }

    /// Goes to where the next form begins, and says on which line that is.
    fn between(&mut self, edn: bool) -> Result<Option<u64>, Refused> {
        let mut comment = false;
        for _ in 0..=LONGEST {
            let Some(byte) = self.next()? else { return Ok(None) };
            comment = if comment { byte != b'\n' } else { edn && byte == b';' };
            if !(comment || byte.is_ascii_whitespace() || b",[]()".contains(&byte)) {
                return Ok(Some(self.line));
            }
            self.take(byte);
        }
        Err(nothing(self.line))
    }

    /// Reads a form, which may be any value where it is put `aside`; or false, if it was a mark that puts one aside.
    fn one(&mut self, edn: bool, aside: bool, begin: u64) -> Result<bool, Refused> {
        self.piece.clear();
        let (mut inside, mut length, mut first) = (Inside { edn, ..Inside::default() }, 0, 0);
        loop {
            let buffer = self.input.fill_buf().map_err(|error| Refused::new(self.line, trouble(&error)))?;
            if buffer.is_empty() {
                return Err(Refused::new(begin, CUT));
            }
            let (mut taken, mut end) = (0, None);
            for byte in buffer {
                taken += 1;
                self.line += u64::from(*byte == b'\n');
                let ended = inside.takes(*byte);
                length += 1;
                first = if length == 1 { *byte } else { first };
                let mark =
                    edn && (length == 1 && first == b'^' || length == 2 && first == b'#' && *byte == b'_');
                let atom = aside && inside.plain() && byte.is_ascii_whitespace() && first != b'#';
                end = if mark || ended || atom {
                    Some(Ok(!mark))
                } else if !edn && inside.string && *byte == b'\n' {
                    Some(Err("a text does not end on its line (cut short?)".to_owned()))
                } else if length > LONGEST {
                    Some(Err(format!("a record of more than {LONGEST} bytes")))
                } else {
                    continue;
                };
                break;
            }
            self.piece.extend_from_slice(&buffer[..taken]);
            self.input.consume(taken);
            if let Some(end) = end {
                return end.map_err(|why| Refused::new(begin, why));
            }
        }
    }
}

fn nothing(line: u64) -> Refused {
    Refused::new(line, format!("more than {LONGEST} bytes without a record"))
}

fn text(piece: &[u8], line: u64) -> Result<Option<(u64, &str)>, Refused> {
    match std::str::from_utf8(piece) {
        // Some editors begin a file with a mark of its encoding.
        Ok(text) => Ok(Some((line, text.trim_start_matches('\u{feff}')))),
        Err(error) => {
            let at = error.valid_up_to() + 1;
            Err(Refused::new(line, format!("byte {at} is no text in UTF-8: save it as that")))
        }
    }
}

/// Where in a form a byte is.
#[derive(Default)]
pub(super) struct Inside {
    edn: bool,
    depth: u32,
    string: bool,
    escaped: bool,
    comment: bool,
    /// Open brackets of what Clojure cannot print: `#<…>`.
    angles: u32,
    tag: bool,
}

impl Inside {
    /// At the beginning of JSON.
    pub(super) fn json() -> Self {
        Self::default()
    }

    /// Between forms.
    pub(super) fn plain(&self) -> bool {
        self.depth == 0 && !self.string && !self.comment && !self.escaped
    }

    /// Within a text.
    pub(super) fn string(&self) -> bool {
        self.string
    }

    /// Takes a byte; whether a map of the outermost level ends with it.
    pub(super) fn takes(&mut self, byte: u8) -> bool {
        let tag = core::mem::replace(&mut self.tag, self.edn && byte == b'#');
        if self.comment {
            self.comment = byte != b'\n';
        } else if self.escaped {
            self.escaped = false;
        } else if self.angles > 0 || tag && byte == b'<' {
            self.angles = (self.angles + u32::from(byte == b'<')).saturating_sub(u32::from(byte == b'>'));
        } else if byte == b'\\' && (self.edn || self.string) {
            self.escaped = true;
        } else if self.string {
            self.string = byte != b'"';
        } else {
            match byte {
                b'"' => self.string = true,
                b';' if self.edn => self.comment = true,
                b'{' | b'[' | b'(' => self.depth += 1,
                b'}' | b']' | b')' => {
                    self.depth = self.depth.saturating_sub(1);
                    return self.depth == 0;
                }
                _ => {}
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn forms(text: &'static str) -> Vec<Result<(u64, String), (u64, String)>> {
        let mut source = Source::new(Box::new(text.as_bytes()));
        let mut all = Vec::new();
        loop {
            match source.form(true) {
                Ok(Some((line, form))) => all.push(Ok((line, form.to_owned()))),
                Ok(None) => return all,
                Err(refused) => {
                    all.push(Err((refused.line, refused.why)));
                    return all;
                }
            }
        }
    }

    #[test]
    fn forms_are_found_wherever_they_stand() {
        let text =
            "[ ; all of it }\n{:a \"}\"}, {:b\n [1 {2 3}] ; not }\n :c \\}}\n#jepsen.history.Op{:d 4}]\n";
        let found: Vec<(u64, String)> = forms(text).into_iter().map(|form| form.expect("fine")).collect();
        let lines: Vec<u64> = found.iter().map(|(line, _)| *line).collect();
        assert_eq!(lines, [2, 2, 5]);
        assert_eq!(found[0].1, "{:a \"}\"}");
        assert!(found[1].1.ends_with("\\}}"));
        assert_eq!(found[2].1, "#jepsen.history.Op{:d 4}");
    }

    #[test]
    fn what_is_cut_short_is_refused() {
        let all = forms("{:a 1}\n{:b [2");
        assert!(matches!(&all[1], Err((2, why)) if why.contains("cut short")), "{all:?}");
        assert!(matches!(&forms("hello")[0], Err((1, _))));
    }

    #[test]
    fn what_is_no_record_is_passed_over() {
        let text = "#_{:a 1} ^{:line 2} {:b 1}\n#_ #_ {:c 1} foo ^:said {:d #<A: it's {> }\n#_#x{:e 1}";
        let found: Vec<String> = forms(text).into_iter().map(|form| form.expect("fine").1).collect();
        assert_eq!(found, ["{:b 1}", "{:d #<A: it's {> }"]);
    }

    #[test]
    fn a_line_has_a_most() {
        let mut long = vec![b'\n'; 2];
        long.resize(LONGEST + 10, b'x');
        let mut source = Source::new(Box::new(std::io::Cursor::new(long)));
        let refused = source.line().expect_err("too long");
        assert!(refused.line == 3 && refused.why.contains("more than"), "{refused:?}");
        let mut source = Source::new(Box::new(&b"{}\n\n\xff{}\n"[..]));
        assert!(matches!(source.line(), Ok(Some((1, "{}")))));
        assert_eq!(source.line().expect_err("no text").line, 3);
        let mut source = Source::new(Box::new("\u{feff}{}\r\n".as_bytes()));
        assert!(matches!(source.line(), Ok(Some((1, "{}\r")))));
        let mut source = Source::new(Box::new(&b"\n  \n1"[..]));
        assert!(matches!(source.line(), Ok(Some((3, "1")))));
        assert!(matches!(source.line(), Ok(None)));
    }
}
