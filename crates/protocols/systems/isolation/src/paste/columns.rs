//! Takes apart a table that has a column for each session.

use netsplit_sql::Statement;

use super::lines::{has_verb, is_fence, resembles_sql, starts_statement};
use super::markers::{self, Clarity, Mark, Target};

const TAB_WIDTH: usize = 8;
/// Aligned text may start this many characters to the left of its column.
const SLACK: usize = 2;
/// The markup of a cell in Markdown, and the text that it stands for.
const MARKUP: [(&str, &str); 13] = [
    ("<br>", "\n"),
    ("<br/>", "\n"),
    ("<br />", "\n"),
    ("</br>", "\n"),
    ("<code>", "`"),
    ("</code>", "`"),
    ("<pre>", ""),
    ("</pre>", ""),
    ("&nbsp;", " "),
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("\\*", "*"),
    ("\\_", "_"),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Separator {
    /// Markdown, or a drawn table.
    Bar,
    /// A table that was copied from a web page or a spreadsheet.
    Tab,
    /// Text that is aligned with spaces or several tabs.
    Gap,
}

pub(super) struct Column {
    /// `None` for a column of steps, times or notes.
    pub session: Option<Mark>,
    /// The lines of its cells, each with the index of its row. The heading is row 0.
    pub lines: Vec<(usize, String)>,
    /// Its position in aligned text.
    start: usize,
}

pub(super) struct Table {
    pub columns: Vec<Column>,
    /// The number of lines that it takes, including the heading.
    pub height: usize,
    /// The first row with a statement that belongs to no column.
    pub stray_row: Option<usize>,
    separator: Separator,
    has_left_border: bool,
}

impl Table {
    /// Reads the table at the start of a text, if the first line names several sessions side by side.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut table = Self::from_heading(text.lines().next()?)?;
        let mut follows_blank = false;
        for (row, line) in text.lines().enumerate().skip(1) {
            if line.trim().is_empty() {
                follows_blank = true;
            } else if table.ends_before(line, follows_blank) {
                break;
            } else {
                follows_blank = false;
                table.add_row(row, line);
            }
        }
        Some(table)
    }

    fn from_heading(line: &str) -> Option<Self> {
        let separator = match line.trim() {
            text if text.contains(';') => return None,
            text if text.contains(['|', '│']) => Separator::Bar,
            text if text.contains("   ") || text.contains("\t\t") => Separator::Gap,
            text if text.contains('\t') => Separator::Tab,
            _ => return None,
        };
        let is_heading = |text: &str| !text.trim_matches([' ', '-', '/', '*']).is_empty();
        let cells = match separator {
            Separator::Gap => phrases(line).into_iter().filter(|(_, text)| is_heading(text)).collect(),
            _ => split(line, separator).into_iter().map(|text| (0, text)).collect::<Vec<_>>(),
        };
        let has_left_border = separator == Separator::Bar && cells[0].1.trim().is_empty();
        let mut columns = Vec::new();
        for (start, text) in cells {
            if starts_statement(&text) {
                return None;
            }
            let session = markers::find(&text)
                .filter(|it| matches!(it.target, Target::Session(_)) && it.clarity >= Clarity::Subject);
            columns.push(Column { session, lines: Vec::new(), start });
        }
        let mut sessions = columns.iter().filter_map(|column| column.session);
        let first = sessions.next()?;
        // In "t1   Session B", the first label is a time.
        let has_several = sessions.any(|it| it.target != first.target && it.is_terse == first.is_terse);
        has_several.then_some(Self { columns, height: 1, stray_row: None, separator, has_left_border })
    }

    fn ends_before(&self, line: &str, follows_blank: bool) -> bool {
        let is_rule = !line.contains(char::is_alphanumeric);
        let has_one_cell = match self.separator {
            Separator::Gap => !line.starts_with([' ', '\t']) && !line.trim().contains("  "),
            separator => split(line, separator).len() == 1,
        };
        let least = if follows_blank { Clarity::Likely } else { Clarity::Marker };
        let is_marker = || markers::find(line).is_some_and(|it| it.clarity >= least && !it.says_waits);
        is_fence(line)
            || Self::from_heading(line).is_some()
            || match self.separator {
                _ if is_rule || !has_one_cell => false,
                Separator::Gap => !starts_statement(line) && is_marker(),
                _ => follows_blank || self.has_left_border,
            }
    }

    fn add_row(&mut self, row: usize, line: &str) {
        self.height = row + 1;
        let mut cells = match self.separator {
            Separator::Gap => self.align(line),
            separator => split(line, separator),
        };
        // Markdown allows a border on some rows only.
        if !self.has_left_border && cells.len() > self.columns.len() && line.starts_with('|') {
            cells.remove(0);
        }
        // Browsers copy neither an empty first cell nor the column of a cell's second line.
        let is_ambiguous = self.separator == Separator::Tab && cells.len() == 1;
        let first_session = self.columns.iter().position(|it| it.session.is_some()).unwrap_or_default();
        let mut has_stray = false;
        for (index, cell) in cells.into_iter().enumerate() {
            let lines = if self.separator == Separator::Bar { without_markup(cell) } else { vec![cell] };
            let column =
                if index >= first_session && !is_ambiguous { self.columns.get_mut(index) } else { None };
            match column {
                Some(column) if column.session.is_some() => {
                    column.lines.extend(lines.iter().map(|line| (row, without_number(line).to_owned())));
                }
                // A note may well start with a verb.
                Some(_) => has_stray |= lines.iter().any(|line| starts_statement(line) && is_whole(line)),
                None => has_stray |= lines.iter().any(|line| starts_statement(line) || resembles_sql(line)),
            }
        }
        if has_stray && self.stray_row.is_none() {
            self.stray_row = Some(row);
        }
    }

    /// Splits a line of aligned text into its cells.
    fn align(&mut self, line: &str) -> Vec<String> {
        let (mut cells, mut current) = (vec![String::new(); self.columns.len()], 0);
        for (start, text) in phrases(line) {
            let distance = |index: &usize| self.columns[*index].start.abs_diff(start);
            let nearest = (current..cells.len()).min_by_key(distance).unwrap_or(current);
            if starts_statement(&text) {
                // A heading may be centered above its statements.
                let column = &mut self.columns[nearest];
                column.start = column.start.min(start);
            }
            let has_reached = |index: &usize| self.columns[*index].start <= start + SLACK;
            if !text.trim().is_empty() {
                current = (current..cells.len()).rfind(has_reached).unwrap_or(current);
            }
            cells[current].push_str(&text);
        }
        cells
    }
}

/// Whether a line that starts with a verb is a statement beyond doubt.
fn is_whole(line: &str) -> bool {
    line.trim_end().ends_with(';') || (line.trim().contains(' ') && Statement::parse(line).is_ok())
}

/// Removes the number of a step, as in "(1) BEGIN" or "2. COMMIT".
fn without_number(line: &str) -> &str {
    let rest = line.trim_start_matches(|c: char| c.is_numeric() || " ().:".contains(c));
    if has_verb(rest) && line[..line.len() - rest.len()].contains(char::is_numeric) { rest } else { line }
}

fn split(line: &str, separator: Separator) -> Vec<String> {
    match separator {
        // An escaped bar belongs to a result within the cell.
        Separator::Bar => line.replace("\\|", "¦").split(['|', '│']).map(str::to_owned).collect(),
        _ => line.split('\t').map(str::to_owned).collect(),
    }
}

/// Splits a line after each pair of spaces, and returns the parts with the positions of their text.
fn phrases(line: &str) -> Vec<(usize, String)> {
    let mut expanded = String::new();
    for (index, part) in line.split('\t').enumerate() {
        if index > 0 {
            expanded += &" ".repeat((TAB_WIDTH - expanded.chars().count() % TAB_WIDTH).max(2));
        }
        expanded += part;
    }
    let mut end = 0;
    let phrase = |text: &str| {
        end += text.chars().count();
        (end - text.trim_start().chars().count(), text.to_owned())
    };
    expanded.split_inclusive("  ").map(phrase).collect()
}

/// Returns the lines of a cell in Markdown. A statement in backticks or in bold gets a line of its own.
fn without_markup(mut cell: String) -> Vec<String> {
    for (markup, text) in MARKUP {
        cell = cell.replace(markup, text);
    }
    let mut lines = Vec::new();
    for line in cell.lines().map(str::trim) {
        // Within a statement, backticks quote names.
        let is_code = has_verb(line) || line.ends_with(';');
        match ["`", "**"].into_iter().find(|it| line.starts_with(it) || line.contains(&format!(";{it}"))) {
            Some(quote) if !is_code => lines.extend(line.split(quote).map(|it| it.replace("**", ""))),
            _ => lines.push(line.to_owned()),
        }
    }
    lines
}
