//! Finds the statements in pasted text, among its prompts, output, comments and prose.
//!
//! A line that might be SQL is kept or reported, so that a mistake here never leads to another script unnoticed.

use netsplit_sql::{Statement, tokenize};

use super::columns::{Column, Table};
use super::housekeeping::{self, Housekeeping};
use super::lines::{
    VERBS, comment_length, ends_with_statement, first_word, has_verb, is_fence, is_not_sql, is_rule,
    other_code_height, output_height, resembles_sql, split_label, split_prompt, starts_clause, title,
    without_colors,
};
use super::markers::{self, Clarity, Mark, Target, is_among};

/// The beginnings of the lines that psql and mysql print.
const OUTPUT: &str = "Query OK,Empty set,Rows matched,Records:,ERROR,DETAIL:,HINT:,CONTEXT:,LINE ,STATEMENT:,WARNING:,\
    NOTICE:,Time:,Database changed,+-,***";
/// The labels of a web page's code blocks, which get copied with them.
const BLOCK_LABELS: &str = "sql copy";

/// A statement on one line, without its comments and its semicolon.
pub(super) struct Piece {
    pub line: usize,
    pub text: String,
    /// The clearest mark between the previous statement and this one.
    pub heading: Option<Mark>,
    /// The mark in a comment that follows it on the same line.
    pub trailer: Option<Mark>,
    /// The number of characters before its prompt, if it has one.
    pub indent: Option<usize>,
}

#[derive(Default)]
pub(super) struct Scanner {
    pub pieces: Vec<Piece>,
    /// The latest prompt, in lowercase.
    pub prompt: String,
    /// The lines on which a comment holds a statement.
    pub commented_lines: Vec<usize>,
    /// The lines on which other text seems to hold one, each with that text.
    pub doubtful_lines: Vec<(usize, String)>,
    /// The first lines of the code blocks that are not SQL.
    pub other_code_lines: Vec<usize>,
    /// Whether some statements come from a table with a column for each session.
    pub has_columns: bool,
    /// The first line in such a table that has a statement outside those columns.
    pub stray_line: Option<usize>,
    line: usize,
    heading: Option<Mark>,
    indent: Option<usize>,
    /// Whether the last piece has yet to end.
    is_open: bool,
    /// Whether the last piece followed a prompt, so that output follows it.
    in_transcript: bool,
    /// Whether the text has code fences, and this line is outside them.
    in_prose: bool,
    /// Whether the text is one column of a table, in which results and remarks are mixed with the statements.
    in_column: bool,
}

impl Scanner {
    pub(crate) fn scan(text: &str) -> Self {
        let text = without_colors(&text.replace("\r\n", "\n"));
        let mut scanner = Self { in_prose: text.lines().any(is_fence), ..Self::default() };
        scanner.read_lines(&text);
        scanner
    }

    fn read_lines(&mut self, mut rest: &str) {
        while !rest.is_empty() {
            let line = rest.split('\n').next().unwrap_or_default();
            self.line += 1;
            let end = match self.read_block(rest) {
                Some(height) => rest.match_indices('\n').nth(height - 1).map_or(rest.len(), |(end, _)| end),
                None => {
                    let indent = line.len() - line.trim_start().len();
                    self.indent = split_prompt(line.trim_start()).map(|_| indent);
                    let start = self.code_in(line.trim_start()).map(|code| line.len() - code.len());
                    start.map_or(line.len(), |start| start + self.read_code(&rest[start..], &line[..start]))
                }
            };
            self.line += rest[..end].matches('\n').count();
            rest = rest.get(end + 1..).unwrap_or_default();
        }
    }

    /// Reads a table of sessions or a block of other code, if the text starts with one, and returns its number of lines.
    fn read_block(&mut self, text: &str) -> Option<usize> {
        if self.in_column {
            return None;
        } else if let Some(height) = other_code_height(text) {
            self.other_code_lines.push(self.line);
            return Some(height);
        } else if self.in_prose
            && let Some(height) = output_height(text)
        {
            return Some(height);
        }
        let Some(table) = Table::read(text) else { return self.read_title(text) };
        if self.is_mid_statement() {
            return None;
        }
        let count = self.pieces.len();
        table.columns.iter().for_each(|column| self.read_column(column));
        netsplit_sim::small::sort_by_key(&mut self.pieces, |piece| piece.line as u64);
        self.stray_line = self.stray_line.or(table.stray_row.map(|row| self.line + row));
        if self.pieces.len() > count {
            (self.has_columns, self.is_open, self.in_transcript) = (true, false, false);
            // The table does not say which session runs the next statement.
            self.heading = Some(Mark::new(Target::Other, Clarity::Mention));
        }
        Some(table.height)
    }

    /// Reads a heading that would otherwise pass for SQL, and returns its number of lines.
    fn read_title(&mut self, text: &str) -> Option<usize> {
        let (title, height) = title(text)?;
        if self.is_mid_statement() || (self.is_open && starts_clause(title)) {
            return None;
        }
        (self.is_open, self.in_transcript) = (false, true);
        self.note_heading(markers::find(title));
        if Statement::parse(title).is_ok() {
            self.doubtful_lines.push((self.line, title.to_owned()));
        }
        Some(height)
    }

    fn read_column(&mut self, column: &Column) {
        let Some(session) = column.session else { return };
        let mut scanner = Self { in_column: true, ..Self::default() };
        scanner.read_lines(&column.lines.iter().flat_map(|(_, line)| [line, "\n"]).collect::<String>());
        let line_of = |own_line: usize| self.line + column.lines[own_line - 1].0;
        let heading = Some(Mark::new(session.target, Clarity::Marker));
        for piece in scanner.pieces {
            self.pieces.push(Piece { line: line_of(piece.line), heading, trailer: None, ..piece });
        }
        self.commented_lines.extend(scanner.commented_lines.into_iter().map(line_of));
        self.doubtful_lines
            .extend(scanner.doubtful_lines.into_iter().map(|(line, text)| (line_of(line), text)));
        if !scanner.prompt.is_empty() {
            self.prompt = scanner.prompt;
        }
    }

    /// Returns the end of a line from where it is SQL, or `None` if it is something else.
    fn code_in<'a>(&mut self, line: &'a str) -> Option<&'a str> {
        if is_fence(line) {
            (self.is_open, self.in_transcript, self.in_prose) = (false, false, !self.in_prose);
            return None;
        } else if is_rule(line) && self.drop_underlined() {
            return None;
        } else if let Some(length) =
            comment_length(line, self.is_open).or(line.trim().is_empty().then_some(0))
        {
            // A comment that starts with a verb ends a statement that lacks only its semicolon.
            if is_among(first_word(&line[length..]), VERBS) && self.is_complete() {
                self.is_open = false;
            }
            return Some(line);
        } else if let Some((prompt, code)) = split_prompt(line) {
            let is_continuation = prompt.trim_end_matches(['>', '#', '*', '!']).ends_with(['-', '(']);
            // In the middle of a statement, `balance > 0` looks like a prompt.
            let interrupts = match self.in_transcript {
                true => is_continuation || has_verb(code) || code.trim().is_empty(),
                false => has_verb(code) && !prompt.contains(' '),
            };
            if !self.is_open || interrupts {
                (self.is_open, self.in_transcript) = (self.is_open && is_continuation, true);
                if !is_continuation {
                    self.prompt = prompt.to_ascii_lowercase();
                    self.note_heading(
                        markers::find(prompt).map(|mark| Mark::new(mark.target, Clarity::Marker)),
                    );
                }
                return Some(code);
            }
        }
        if let Some((mark, code)) = split_label(line)
            && !self.is_mid_statement()
        {
            (self.is_open, self.in_transcript, self.heading) =
                (false, false, Some(Mark { is_terse: false, ..mark }));
            return Some(code);
        }
        let (is_output, is_text) = (self.is_output(line.trim_end()), self.is_text(line.trim_end()));
        let starts_anew =
            is_among(first_word(line), VERBS) || line.to_ascii_lowercase().starts_with("lock table");
        // The end of a transaction also ends a statement that cannot be parsed, so that its refusal quotes no more.
        let is_boundary = is_among(line.trim_end().trim_end_matches(';'), "commit rollback");
        if self.is_open && !is_boundary && !((is_output || is_text || starts_anew) && self.is_complete()) {
            return Some(line);
        }
        self.is_open = false;
        if is_text && !is_output && self.hides_statement(line.trim_end()) {
            self.doubtful_lines.push((self.line, line.trim_end().to_owned()));
        }
        // A lone letter in a transcript is a value.
        if is_text && !is_output && !(self.in_transcript && (line.contains('|') || line.trim().len() == 1)) {
            self.note_heading(markers::find(line));
        }
        self.in_transcript &= is_output || is_text;
        (!is_output && !is_text).then_some(line)
    }

    /// Takes back the last piece if it is an underlined heading, and returns whether the rule is outside any statement.
    fn drop_underlined(&mut self) -> bool {
        let is_heading = |piece: &mut Piece| piece.line + 1 == self.line && !has_verb(&piece.text);
        if let Some(piece) = self.pieces.pop_if(|piece| self.is_open && is_heading(piece)) {
            // The rows of a result follow their heading.
            (self.is_open, self.in_transcript, self.heading) = (false, true, piece.heading);
            self.note_heading(markers::find(&piece.text));
        }
        !self.is_open
    }

    fn is_output(&self, line: &str) -> bool {
        let (verb, rest) = line.split_once(' ').unwrap_or((line, ""));
        let is_count =
            is_among(verb, "insert update delete") && rest.split(' ').all(|it| it.parse::<u64>().is_ok());
        // psql answers `BEGIN;` with `BEGIN`.
        let repeats = self.pieces.last().is_some_and(|it| first_word(&it.text).eq_ignore_ascii_case(verb));
        let is_tag =
            has_verb(line) && line.chars().all(|c| c.is_ascii_uppercase() || c == ' ') && !rest.contains(' ');
        let is_footer = verb.trim_start_matches('(').parse::<u64>().is_ok() && rest.starts_with("row");
        OUTPUT.split(',').any(|start| line.starts_with(start))
            || is_among(line, BLOCK_LABELS)
            || is_count
            || is_footer
            || (is_tag && self.in_transcript && (repeats || self.prompt.contains('=')))
    }

    /// Whether a line is a heading, a sentence or a row of a result.
    fn is_text(&self, line: &str) -> bool {
        let code = line.split("--").next().unwrap_or_default().trim_end();
        let sentence = code.strip_suffix(['.', ':', '?', '!']).filter(|it| !it.ends_with('.'));
        if has_verb(line) {
            return sentence
                .is_some_and(|it| !it.contains([';', '=', '*', '\'', '#']) && Statement::parse(it).is_err());
        } else if code.ends_with(';') || (code.contains('|') && code.contains(';')) {
            return false;
        } else if self.in_column {
            // A condition is kept even if a remark has cut it off from its statement.
            return !(starts_clause(code)
                && (self.is_open || first_word(code).eq_ignore_ascii_case("where")));
        }
        sentence.is_some()
            || markers::find(line).is_some_and(|mark| mark.clarity == Clarity::Marker && !code.contains(';'))
            || (!self.is_open
                && (self.in_transcript || self.in_prose || code.contains('|') || is_not_sql(code)))
    }

    /// Whether a line of text seems to hold a statement. Outside a table, only a semicolon tells one from a mention.
    fn hides_statement(&self, line: &str) -> bool {
        line.contains(";`")
            || line.split_once(';').is_some_and(|(start, _)| ends_with_statement(start))
            || (self.in_column && (resembles_sql(line) || ends_with_statement(line)))
    }

    /// Whether the last piece could end here without a semicolon.
    fn is_complete(&self) -> bool {
        self.pieces.last().is_some_and(|piece| Statement::parse(&piece.text).is_ok())
    }

    /// Whether the last piece has to continue, because it has not ended and is not a statement yet.
    fn is_mid_statement(&self) -> bool {
        self.is_open && !self.is_complete()
    }

    /// Keeps the clearest mark since the last piece. A mark for the setup gives way to any other.
    fn note_heading(&mut self, mark: Option<Mark>) {
        match mark {
            Some(Mark { target: Target::Setup, .. }) if self.heading.is_some() => {}
            Some(new)
                if self
                    .heading
                    .is_none_or(|old| old.clarity <= new.clarity || old.target == Target::Setup) =>
            {
                self.heading = mark;
            }
            _ => {}
        }
    }

    /// Reads up to the first line break outside quotes and comments, and returns the number of bytes read.
    fn read_code(&mut self, code: &str, prefix: &str) -> usize {
        let first_piece = self.pieces.len() - usize::from(self.is_open);
        let (mut rest, mut has_code, mut follows_token) = (code, false, false);
        while let Some(next) = rest.chars().next().filter(|next| *next != '\n') {
            let follows_gap = !follows_token;
            follows_token = false;
            let length = if next.is_whitespace() || next == '\u{feff}' {
                next.len_utf8()
            } else if let Some(length) = comment_length(rest, self.is_open)
                .or_else(|| if has_code { self.remark_length(rest) } else { None })
            {
                if rest.len() == code.trim_start().len() {
                    self.read_own_comment(&rest[..length]);
                } else if has_code && markers::find(prefix).is_none() {
                    let mark = markers::find(&rest[..length]);
                    self.pieces[first_piece..].iter_mut().for_each(|it| it.trailer = it.trailer.or(mark));
                }
                length
            } else if let Some(end) = [";", "\\G", "\\g"].iter().find(|end| rest.starts_with(**end)) {
                (self.is_open, has_code) = (false, true);
                end.len()
            } else {
                let token = tokenize(rest).next().map_or(rest, |(start, token)| &rest[..start + token.len()]);
                self.push_token(token, follows_gap);
                (has_code, follows_token) = (true, true);
                token.len()
            };
            rest = &rest[length..];
        }
        // The clients' own commands need no semicolon.
        self.is_open &= self.pieces.last().is_some_and(|it| {
            !it.text.starts_with('\\')
                && matches!(housekeeping::classify(&it.text), None | Some(Housekeeping::Inspection))
        });
        code.len() - rest.len()
    }

    /// Returns the length of a remark such as "(blocks)" or "<- waits" that follows a semicolon without being a comment.
    fn remark_length(&self, rest: &str) -> Option<usize> {
        if self.is_open {
            return None;
        }
        let remark = rest.lines().next()?;
        let is_set_off = remark.starts_with(|c: char| !c.is_ascii() || "([<=-|".contains(c));
        let is_code = remark.contains(';') || has_verb(remark.trim_start_matches(['|', ' ']));
        ((is_set_off || self.in_column) && !is_code).then_some(remark.len())
    }

    fn read_own_comment(&mut self, comment: &str) {
        // A comment within a statement marks nothing.
        if self.is_mid_statement() {
            return;
        }
        for line in comment.lines() {
            let text = line.trim_start_matches(['-', '#', '/', '*', ' ', '\t']);
            let code = split_label(text).map_or(text, |(_, code)| code);
            if code.split_once(';').is_some_and(|(statement, _)| Statement::parse(statement).is_ok()) {
                self.commented_lines.push(self.line);
            } else {
                self.note_heading(markers::find(line));
            }
        }
    }

    fn push_token(&mut self, token: &str, follows_gap: bool) {
        match self.pieces.last_mut() {
            Some(piece) if self.is_open => piece.text.extend([if follows_gap { " " } else { "" }, token]),
            _ => {
                let (line, heading) = (self.line, self.heading.take());
                self.pieces.push(Piece {
                    line,
                    text: token.to_owned(),
                    heading,
                    trailer: None,
                    indent: self.indent,
                });
            }
        }
        self.is_open = true;
    }
}
