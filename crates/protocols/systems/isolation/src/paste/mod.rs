//! Reads a script as people write it in lectures, blogs and manuals: a setup, and statements with marked sessions.
//!
//! The `scanner` cuts the text into *pieces*, one for each statement. A *mark* is a mention of a session, such as
//! `-- T2`. It is a *heading* if it comes before a piece, and a *trailer* if it follows on the same line.

mod columns;
mod housekeeping;
mod lines;
mod markers;
mod scanner;
mod settings;

use netsplit_parts::capabilities::script::{SessionStatement, WholeScript};
use netsplit_sim::view::Text;
use netsplit_sql::StatementKind::{
    self, AddConstraint, Begin, Commit, CreateTable, DropTable, Insert, Rollback, Set, Show, Truncate,
};
use netsplit_sql::{MAX_SESSIONS, Statement, split_statements};

use crate::script::{DEFAULT_ROWS, kind_of};
use crate::syntax;
use housekeeping::Housekeeping;
use markers::{Clarity, Mark, Target};
use scanner::{Piece, Scanner};

/// The scanner may parse a statement again for each of its lines, so this bounds its time.
const MAX_LINES: usize = 1000;

/// A statement and the place where it runs.
struct Entry<'a> {
    piece: &'a Piece,
    kind: Option<StatementKind>,
    target: Target,
    /// Whether the text leaves room for another reading.
    is_guess: bool,
}

/// Returns the statements of a text, each on one line except for line breaks within quotes.
pub(crate) fn split(text: &str) -> Vec<String> {
    let pieces = if text.lines().nth(MAX_LINES).is_none() { Scanner::scan(text).pieces } else { Vec::new() };
    if pieces.is_empty() {
        // Text without any SQL deserves a syntax error.
        return split_statements(text).into_iter().map(str::to_owned).collect();
    }
    pieces.into_iter().map(|piece| piece.text).collect()
}

/// Returns `None` unless the text has several sessions, or several lines and statements that include a table.
pub(crate) fn read(text: &str) -> Result<Option<WholeScript>, Text> {
    if text.lines().nth(MAX_LINES).is_some() {
        return Err(Text::new("isolation-paste-lines").with("max", MAX_LINES as u64));
    }
    let scanned = Scanner::scan(text);
    // Such a piece is a row of a table whose heading names no sessions.
    let table_row = scanned.pieces.iter().find(|piece| piece.text.starts_with('|'));
    if let Some(line) = scanned.stray_line.or(table_row.map(|piece| piece.line)) {
        return Err(Text::new("isolation-paste-stray").with("line", line as u64));
    }
    let mut entries = assign(&scanned.pieces);
    let is_indented = assign_by_indentation(&mut entries);
    let creates_table =
        entries.iter().any(|it| it.piece.text.to_ascii_lowercase().starts_with("create table"));
    if session_numbers(&entries)?.len() < 2
        && !(creates_table && entries.len() > 1 && text.trim().contains('\n'))
    {
        return Ok(None);
    }
    let skipped = remove_housekeeping(&mut entries);
    for Entry { piece, .. } in &entries {
        Statement::parse(&piece.text).map_err(|error| {
            let reason = syntax::refusal(&error).with(Text::LABEL, "isolation-paste-line");
            reason.with("line", piece.line as u64).with("statement", syntax::excerpt(&piece.text))
        })?;
    }
    let mut script = WholeScript::default();
    let is_marked = entries.iter().any(|entry| entry.target != Target::Setup);
    script.setup =
        take_setup(&mut entries, is_marked).or_else(|| creates_table.then(|| DEFAULT_ROWS.to_owned()));
    let shared = if is_marked { share_leading_settings(&mut entries) } else { Vec::new() };
    if scanned.has_columns {
        script.remarks.push(Text::new("isolation-paste-columns"));
    }
    if is_indented {
        script.remarks.push(Text::new("isolation-paste-indented"));
    }
    let has_reordered = overlap_sleeps(&mut entries);
    if has_reordered {
        script.remarks.push(Text::new("isolation-paste-sleeps"));
    }
    let (numbers, lines): (Vec<_>, _) =
        add_statements(&mut script, &entries, scanned.has_columns)?.into_iter().unzip();
    settings::choose(&mut script, &scanned);
    // Lost statements and guesses matter most, so they come first.
    let guess = remark_on_lines("isolation-paste-guessed", lines);
    script.remarks.splice(..0, guess.map(|it| it.with("numbers", list(&numbers))));
    if let Some((_, text)) = scanned.doubtful_lines.first() {
        let lines = scanned.doubtful_lines.iter().map(|(line, _)| *line).collect();
        let doubt = remark_on_lines("isolation-paste-doubtful", lines);
        script.remarks.splice(..0, doubt.map(|it| it.with("text", syntax::excerpt(text))));
    }
    for (id, lines) in [
        ("isolation-paste-commented", scanned.commented_lines.clone()),
        ("isolation-paste-other-code", scanned.other_code_lines.clone()),
        ("isolation-paste-shared", shared),
        ("isolation-paste-skipped", skipped),
    ] {
        script.remarks.extend(remark_on_lines(id, lines));
    }
    Ok(Some(script))
}

/// Gives the unmarked `SET` statements at the start to every session, and returns their lines.
fn share_leading_settings(entries: &mut [Entry]) -> Vec<usize> {
    let mut lines = Vec::new();
    for entry in
        entries.iter_mut().filter(|it| it.target == Target::Setup).take_while(|it| it.kind == Some(Set))
    {
        entry.target = Target::Every;
        lines.push(entry.piece.line);
    }
    lines
}

/// Follows the marks from statement to statement.
fn assign(pieces: &[Piece]) -> Vec<Entry<'_>> {
    let uses_trailers = pieces.iter().filter(|piece| piece.trailer.is_some()).count() > 1;
    // Beside "-- Session 1", a comment such as "-- t2" is about a table.
    let mut marks = pieces.iter().flat_map(|piece| [piece.heading, piece.trailer]).flatten();
    let spells_out = marks
        .any(|it| !it.is_terse && it.clarity == Clarity::Marker && matches!(it.target, Target::Session(_)));
    let weigh = |mark: Mark| {
        if mark.is_terse && spells_out { Mark { clarity: Clarity::Mention, ..mark } } else { mark }
    };
    let mut entries: Vec<Entry> = Vec::new();
    // The current target, and the clarity of the heading that chose it, if a heading did.
    let (mut target, mut heading) = (Target::Setup, None);
    for piece in pieces {
        let (kind, mut is_guess) = (kind_of(&piece.text), false);
        let resolve = |mark: Mark, current| match mark.target {
            Target::Other => Target::Session(if current == Target::Session(2) { 1 } else { 2 }),
            // Only the first tables can move to the start.
            Target::Setup if entries.iter().any(|it| it.kind == Some(CreateTable)) => current,
            Target::Setup if !matches!(kind, Some(CreateTable | DropTable)) => current,
            Target::Every if matches!(kind, Some(CreateTable | DropTable)) => current,
            Target::Either => current,
            named => named,
        };
        if let Some(mark) = piece.heading.map(weigh) {
            let named = resolve(mark, target);
            let is_prose_style = heading.map_or(target == Target::Setup, |it| it < Clarity::Marker);
            // These statements never wait, so "-- T2: blocked" is about an earlier one.
            let looks_back = mark.says_waits && matches!(kind, Some(Commit | Rollback));
            let is_clear = mark.clarity == Clarity::Marker
                && !looks_back
                && (mark.target, named) != (Target::Other, Target::Session(1));
            is_guess = named != target && !is_clear;
            let moves = match mark.clarity {
                Clarity::Marker | Clarity::Likely => true,
                Clarity::Subject => is_prose_style || kind == Some(Begin),
                Clarity::State | Clarity::Mention => false,
            };
            if moves && (named != target || mark.clarity == Clarity::Marker) {
                (target, heading) = (named, (named != Target::Setup).then_some(mark.clarity));
            }
        }
        // Under a heading, `COMMIT; -- T2 resumes` describes another session.
        let least = if uses_trailers && heading.is_none() { Clarity::State } else { Clarity::Marker };
        if let Some(mark) = piece.trailer.map(weigh).filter(|mark| mark.clarity >= least) {
            let named = resolve(mark, target);
            is_guess =
                named != target && (mark.clarity < Clarity::Marker || heading == Some(Clarity::Marker));
            if named != target {
                (target, heading) = (named, None);
            }
        }
        entries.push(Entry { piece, kind, target, is_guess });
    }
    entries.sort_by_key(|entry| entry.target != Target::Setup);
    entries
}

/// Gives each indentation of the prompts a session, if the text has no markers. Returns whether it did.
fn assign_by_indentation(entries: &mut [Entry]) -> bool {
    // Smaller differences come from copying.
    const STEP: usize = 8;
    let column = |entry: &Entry| entry.piece.indent.map(|indent| indent / STEP);
    let mut columns: Vec<usize> = entries.iter().filter_map(column).collect();
    netsplit_sim::small::sort_by_key(&mut columns, |column| *column as u64);
    columns.dedup();
    if columns.len() < 2 || entries.iter().any(|entry| entry.target != Target::Setup) {
        return false;
    }
    let mut number = 1;
    for entry in entries {
        number = column(entry).map_or(number, |own| columns.partition_point(|other| *other <= own) as u32);
        entry.target = Target::Session(number);
    }
    true
}

/// If each session comes as one block and one sleeps, the sessions are meant to run at the same time. This orders their
/// statements by the time that their session has slept before them, and returns whether that moved any.
fn overlap_sleeps(entries: &mut Vec<Entry>) -> bool {
    let (mut blocks, mut times, mut slept) = (Vec::new(), Vec::new(), 0_u64);
    for entry in entries.iter() {
        if blocks.last() != Some(&entry.target) {
            if blocks.contains(&entry.target) {
                return false;
            }
            blocks.push(entry.target);
            slept = 0;
        }
        times.push(slept);
        let millis = Statement::parse(&entry.piece.text).ok().and_then(|it| it.sleep_millis());
        slept = slept.saturating_add(millis.unwrap_or(0));
    }
    let has_moved = !times.is_sorted();
    let mut timed: Vec<_> = times.into_iter().zip(entries.drain(..)).collect();
    netsplit_sim::small::sort_by_key(&mut timed, |(time, _)| *time);
    entries.extend(timed.into_iter().map(|(_, entry)| entry));
    has_moved
}

/// Returns the sessions' numbers in ascending order. An unmarked transaction belongs to the first session.
fn session_numbers(entries: &[Entry]) -> Result<Vec<u32>, Text> {
    let mut numbers = Vec::new();
    for entry in entries {
        let number = match entry.target {
            Target::Session(number) => number,
            Target::Setup if entry.kind == Some(Begin) => 1,
            _ => continue,
        };
        if let Err(index) = numbers.binary_search(&number) {
            numbers.insert(index, number);
        }
        if numbers.len() > MAX_SESSIONS {
            return Err(Text::new("isolation-paste-sessions").with("line", entry.piece.line as u64));
        }
    }
    Ok(numbers)
}

/// Removes the commands that cannot affect any statement, and returns their lines.
fn remove_housekeeping(entries: &mut Vec<Entry>) -> Vec<usize> {
    let end = entries
        .iter()
        .rposition(|it| it.kind.is_some_and(|kind| kind != DropTable))
        .map_or(0, |last| last + 1);
    let (mut lines, mut index) = (Vec::new(), 0);
    // The sessions that have run a statement, that are in a transaction, and whose next query may take a snapshot.
    let (mut started, mut open, mut starting) = (Vec::new(), Vec::new(), Vec::new());
    entries.retain(|entry| {
        index += 1;
        let is_skipped = match housekeeping::classify(&entry.piece.text) {
            Some(Housekeeping::Harmless) => true,
            Some(Housekeeping::Inspection) => !starting.contains(&entry.target),
            Some(Housekeeping::Disruptive) => index > end || !started.contains(&entry.target),
            // Cleaning up would leave the picture without its tables.
            None => index > end && entry.kind == Some(DropTable) && open.is_empty(),
        };
        match entry.kind {
            _ if is_skipped => lines.push(entry.piece.line),
            Some(Begin) => open.push(entry.target),
            Some(Commit | Rollback) => open.retain(|target| *target != entry.target),
            _ => {}
        }
        match entry.kind {
            Some(Begin | Set) => starting.push(entry.target),
            None | Some(Show) => {}
            Some(_) => starting.retain(|target| *target != entry.target),
        }
        if entry.kind.is_some() {
            started.push(entry.target);
        }
        !is_skipped
    });
    lines
}

/// Removes the leading statements that create and fill the tables, and returns them as a setup.
fn take_setup(entries: &mut Vec<Entry>, is_marked: bool) -> Option<String> {
    let first = entries.first()?.target;
    let prepares = |entry: &&Entry| match entry.kind {
        _ if entry.target != first => false,
        Some(CreateTable | AddConstraint | DropTable | Truncate | Insert) => true,
        kind => is_marked && first == Target::Setup && kind != Some(Begin),
    };
    let length = entries.iter().take_while(prepares).count();
    if !entries[..length].iter().any(|entry| entry.kind == Some(CreateTable)) {
        return None;
    }
    // A setting has to reach the sessions.
    let setup = entries.extract_if(..length, |entry| entry.kind != Some(Set));
    Some(setup.map(|entry| entry.piece.text.clone() + ";").collect::<Vec<_>>().join("\n"))
}

/// Gives each statement its session, and returns the numbers and the lines of those whose session is a guess.
fn add_statements(
    script: &mut WholeScript,
    entries: &[Entry],
    has_columns: bool,
) -> Result<Vec<(usize, usize)>, Text> {
    let numbers = session_numbers(entries)?;
    // "T1" and "T3" stay A and C, but "T0" and "T1" become A and B.
    let keeps_numbers = numbers.iter().all(|number| (1..=MAX_SESSIONS as u32).contains(number));
    let index_of =
        |number| if keeps_numbers { number as usize - 1 } else { numbers.partition_point(|it| *it < number) };
    let count = numbers.last().map_or(1, |last| index_of(*last) + 1);
    let (mut guessed, mut turns, mut is_open) = (Vec::new(), Vec::new(), [false; MAX_SESSIONS]);
    for Entry { piece, kind, target, is_guess } in entries {
        let sessions = match *target {
            Target::Every => 0..count.max(2),
            Target::Session(number) => index_of(number)..index_of(number) + 1,
            _ => 0..1,
        };
        if sessions.len() == 1 {
            turns.push(sessions.start);
        }
        for session in sessions {
            // A second BEGIN suggests a marker that was not recognized.
            let is_marked = [piece.heading, piece.trailer].iter().flatten().any(|it| it.target == *target);
            let begins_again = *kind == Some(Begin) && is_open[session] && !is_marked;
            if *is_guess || begins_again {
                guessed.push((script.statements.len() + 1, piece.line));
            }
            is_open[session] =
                *kind == Some(Begin) || (is_open[session] && !matches!(kind, Some(Commit | Rollback)));
            script
                .statements
                .push(SessionStatement { session: format!("s{}", session + 1), text: piece.text.clone() });
        }
    }
    guessed.dedup_by_key(|(_, line)| *line);
    turns.dedup();
    match turns.len() {
        0 => {}
        1 => script.remarks.insert(0, Text::new("isolation-paste-one-session")),
        blocks if blocks == numbers.len() && !has_columns => {
            script.remarks.push(Text::new("isolation-paste-blocks"))
        }
        _ => {}
    }
    script.settings.push(("sessions", count.max(2).to_string()));
    Ok(guessed)
}

fn remark_on_lines(id: &'static str, mut lines: Vec<usize>) -> Option<Text> {
    netsplit_sim::small::sort(&mut lines);
    lines.dedup();
    (!lines.is_empty()).then(|| Text::new(id).with("count", lines.len() as u64).with("lines", list(&lines)))
}

fn list(numbers: &[usize]) -> String {
    const MAX_LISTED: usize = 8;
    let listed: Vec<String> = numbers.iter().take(MAX_LISTED).map(usize::to_string).collect();
    listed.join(", ") + if numbers.len() > MAX_LISTED { ", …" } else { "" }
}
