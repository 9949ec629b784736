//! Classifies the lines and code blocks of pasted text, without regard to what came before them.

use netsplit_sql::Statement;

use super::markers::{self, Clarity, Mark, is_among};

/// The first words of statements that never start a line in the middle of a valid one.
pub(super) const VERBS: &str =
    "begin start commit rollback abort end select insert update delete set create drop truncate show use";
/// The first words of further statements, most of which the parser refuses by name.
const OTHER_VERBS: &str = "lock unlock with alter savepoint release replace merge explain call do declare prepare \
    execute vacuum analyze copy grant desc describe xa table exit quit";
/// The first words of the clauses that can continue a statement which is already complete.
const CLAUSES: &str =
    "where and or not for order limit fetch on returning nowait skip group having offset join with";
/// The languages of code blocks that may hold statements, apart from those with "sql" in their name.
const PLAIN_LANGUAGES: &str = "text txt plain plaintext console postgres mariadb";

/// Removes the escape sequences that color a terminal's text.
pub(super) fn without_colors(text: &str) -> String {
    let (mut plain, mut start) = (String::new(), 0);
    for (index, escape) in text.match_indices("\u{1b}[") {
        let end = text[index + escape.len()..].trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
        if let Some(rest) = end.strip_prefix('m') {
            plain.push_str(&text[start..index]);
            start = text.len() - rest.len();
        }
    }
    plain + &text[start..]
}

pub(super) fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// Returns the number of lines in the code block that starts a text, if it is a diagram or a program.
pub(super) fn other_code_height(text: &str) -> Option<usize> {
    let fence = text.lines().next().filter(|line| is_fence(line))?;
    let language = first_word(fence.trim_start_matches(['`', '~', ' ', '\t'])).to_ascii_lowercase();
    if language.is_empty() || language.contains("sql") || is_among(&language, PLAIN_LANGUAGES) {
        return None;
    }
    let body = text.lines().skip(1).take_while(|line| !is_fence(line));
    // Many authors label SQL as another language. Diagrams close their blocks with "end".
    let is_code = |line: &str| starts_statement(line) && line.trim() != "end" && !line.contains("();");
    let is_sql = body.clone().any(is_code) && body.clone().any(|line| line.contains(';'));
    (!is_sql).then(|| body.count() + 2)
}

/// Returns the number of lines that a caption such as "Output:" and its code block take at the start of a text.
pub(super) fn output_height(text: &str) -> Option<usize> {
    let mut lines = text.lines().enumerate();
    let caption = lines.next()?.1.trim_matches(|c: char| !c.is_alphabetic());
    if !is_among(caption, "output result results") {
        return None;
    }
    lines.find(|(_, line)| !line.trim().is_empty()).filter(|(_, line)| is_fence(line))?;
    let (last, line) = lines.find(|(_, line)| is_fence(line) || line.contains(';'))?;
    is_fence(line).then_some(last + 1)
}

/// Whether a line starts with a clause that can continue a complete statement.
pub(super) fn starts_clause(line: &str) -> bool {
    is_among(first_word(line), CLAUSES) || line.starts_with([',', '+', '*', '='])
}

/// Whether a line that does not start with a verb has one in capitals, a misspelled one first, or a condition.
pub(super) fn resembles_sql(line: &str) -> bool {
    let first = first_word(line).to_ascii_lowercase();
    let lacks_letter =
        |verb: &str| (0..verb.len()).any(|at| [&verb[..at], &verb[at + 1..]].concat() == first);
    let mut words = line.split(|c: char| !c.is_alphanumeric());
    (first.len() > 3 && VERBS.split(' ').any(lacks_letter))
        || words.any(|word| {
            (is_among(word, VERBS) && !word.contains(char::is_lowercase))
                || (is_among(word, "set where") && line.contains('='))
        })
}

/// Whether a text ends with a statement, as "now run COMMIT" does.
pub(super) fn ends_with_statement(text: &str) -> bool {
    // This bounds the time for a long line.
    const MAX_VERBS: usize = 4;
    let tails = text.match_indices([' ', '`']).map(|(index, _)| &text[index + 1..]);
    let mut tails = tails.filter(|tail| !tail.starts_with(' ') && has_verb(tail)).take(MAX_VERBS);
    tails.any(|tail| tail != "end" && Statement::parse(tail).is_ok())
}

/// Whether a line only underlines or separates text.
pub(super) fn is_rule(line: &str) -> bool {
    let line = line.trim();
    line.chars().count() > 2
        && line.chars().all(|c| !c.is_alphanumeric() && (!c.is_ascii() || "=-+*_".contains(c)))
}

/// Returns the bold or underlined heading that starts a text, and its number of lines, if it has a verb or an apostrophe.
pub(super) fn title(text: &str) -> Option<(&str, usize)> {
    let mut lines = text.lines().map(str::trim);
    let line = lines.next().filter(|line| !line.contains([';', '=']))?;
    if let Some(bold) = line.strip_prefix("**").and_then(|rest| rest.strip_suffix("**")) {
        return has_verb(bold).then_some((bold, 1));
    }
    let rule = lines.next().filter(|rule| is_rule(rule))?;
    // A rule can also separate statements, but then it rarely has their length, and they are rarely written like prose.
    let fits = rule.chars().count() == line.chars().count();
    let is_prose = line.starts_with(char::is_uppercase) && first_word(line).contains(char::is_lowercase);
    let is_title = if Statement::parse(line).is_ok() { fits && is_prose } else { fits || is_prose };
    let misleads =
        has_verb(line) || (line.contains('\'') && !starts_statement(line) && split_label(line).is_none());
    (is_title && misleads).then_some((line, 2))
}

/// Whether a line cannot start a statement, even one with a typing mistake.
pub(super) fn is_not_sql(line: &str) -> bool {
    let mut words = line.split(|c: char| !c.is_alphanumeric());
    !line.starts_with(|c: char| c.is_ascii_alphabetic()) && !words.any(|word| is_among(word, VERBS))
}

pub(super) fn first_word(text: &str) -> &str {
    text.trim_start().split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

/// Whether a text starts like a statement or a client's command.
pub(super) fn has_verb(text: &str) -> bool {
    let word = first_word(text);
    is_among(word, VERBS) || is_among(word, OTHER_VERBS) || text.trim_start().starts_with('\\')
}

/// Whether a text starts with a verb, possibly after a prompt.
pub(super) fn starts_statement(text: &str) -> bool {
    has_verb(split_prompt(text.trim_start()).map_or(text, |(_, code)| code))
}

/// Returns the length of a leading comment. What the products read differently is left for the parser to refuse.
pub(super) fn comment_length(text: &str, in_statement: bool) -> Option<usize> {
    match text.as_bytes() {
        [b'-', b'-', b'0'..=b'9' | b'(', ..] if in_statement => None,
        [b'/', b'*', b'!' | b'+', ..] => None,
        [b'-', b'-', ..] | [b'#', ..] | [b'/', b'/', ..] => Some(text.find('\n').unwrap_or(text.len())),
        [b'/', b'*', ..] => text[2..].split("/*").next()?.find("*/").map(|end| end + 4),
        _ => None,
    }
}

/// Splits a line after a prompt such as `mysql>`, `MariaDB [shop]>`, `->` or `postgres=*#`.
pub(super) fn split_prompt(line: &str) -> Option<(&str, &str)> {
    let (prompt, code) = line.split_at(line.find(['>', '#'])? + 1);
    let name = &prompt[..prompt.len() - 1];
    let is_name = !has_verb(name) && !name.contains([';', '\'', '|', '<']) && !name.contains("--");
    let is_short = !name.contains(' ') || name.ends_with(']');
    (is_name && (has_verb(code) || is_short)).then_some((prompt, code))
}

/// Splits a line before the statement that follows a label such as `T1:` or `[S1]`.
pub(super) fn split_label(line: &str) -> Option<(Mark, &str)> {
    if has_verb(line) {
        return None;
    }
    let mut splits =
        line.match_indices([':', ']', ')', ' ', '\t']).take(8).map(|(index, _)| line.split_at(index + 1));
    let (label, code) = splits.find(|(_, code)| has_verb(code))?;
    let mark = markers::find(label).filter(|it| it.clarity == Clarity::Marker)?;
    // "Session 1: start a transaction" is a heading.
    let is_prose =
        code.split(' ').any(|word| is_among(word, "the an its")) || code.contains(" a transaction");
    (code.contains(';') || !(is_prose || code.trim_end().ends_with([':', '.']))).then_some((mark, code))
}
