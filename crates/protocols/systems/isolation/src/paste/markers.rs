//! Recognizes the ways in which people name a session in a comment, a heading or a prompt.

/// The nouns that name a session, in lowercase.
const NOUNS: &str = "session sess transaction trans txn trx tx connection conn con client terminal window console \
    tab thread process worker shell mysql psql sitzung transaktion sesión sesion transacción сеанс сеансе \
    сессия сессии транзакция транзакции терминал терминале окно окне клиент 终端 会话 事务 會話 事務 窗口 客户端 セッション トランザクション 세션 트랜잭션";
const NUMERALS: [&str; 4] = ["one 一", "two 二", "three 三", "four 四"];
/// The words that may precede the session in a marker, as in "Step 3: now back in session 1".
const FILLERS: &str = "in on from to back now then next meanwhile and step time at run this the a open go switch \
    again still finally later inside start schritt paso en la в во";
/// The beginnings of the verbs that announce a statement, as in "T2 reads the row".
const ACTIONS: &str =
    "start begin read select updat insert delet writ commit roll tries attempt run execut again";
/// The beginnings of the words that describe a session instead, as in "T2 now waits".
const STATES: &str = "hold resum proceed fail get will would can should must still now is was has";
const WAITS: &str = "wait block unblock hang until";
/// The words after which a session is only referred to, as in "waits for T1".
const REFERENCES: &str = "for until by after before on of with but because while than unblocks blocks";

/// The place where a text sends the statements that it marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Setup,
    /// The letters count from 1, so "A" and "T1" are the same session.
    Session(u32),
    Other,
    Either,
    Every,
}

/// How clearly a text marks statements, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Clarity {
    /// "This is what T2 needs"
    Mention,
    /// "T2 now waits"
    State,
    /// "T2 withdraws 10"
    Subject,
    /// "T2 reads the row", "Read the row in session 2"
    Likely,
    /// "T2", "Session 2: read the row"
    Marker,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Mark {
    pub target: Target,
    pub clarity: Clarity,
    /// Whether the name could also be a table's or an account's, like "t1" and "A".
    pub is_terse: bool,
    pub says_waits: bool,
}

impl Mark {
    pub(crate) fn new(target: Target, clarity: Clarity) -> Self {
        Self { target, clarity, is_terse: false, says_waits: false }
    }
}

struct Word<'a> {
    /// The spaces and the punctuation before it.
    gap: &'a str,
    lowercase: String,
    is_capital: bool,
}

/// The words from `start` up to `end` name a session.
struct Label {
    start: usize,
    end: usize,
    target: Target,
}

/// Whether a list that is separated by spaces has this word.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|entry| entry.eq_ignore_ascii_case(word))
}

/// Returns the session that a text names first, and how clearly.
pub(super) fn find(text: &str) -> Option<Mark> {
    let words = words(text);
    let setup = Mark::new(Target::Setup, Clarity::Marker);
    let Some(first) = label_from(&words, 0) else {
        return has_any(&words[..words.len().min(3)], "setup schema preparation").then_some(setup);
    };
    let name = &words[first.start];
    let mut mark = Mark {
        target: first.target,
        clarity: clarity(&words, &first)?,
        is_terse: first.end == first.start + 1 && name.lowercase.len() <= if name.is_capital { 1 } else { 2 },
        says_waits: has_any(&words[first.end..], "wait block hang"),
    };
    if let Some(second) = label_from(&words, first.end) {
        let (gap, is_adjacent) = (words[second.start].gap, second.start == first.end);
        let is_list = words[first.end].lowercase == "and" || (is_adjacent && gap.contains([',', '&', '/']));
        let differs = second.target != first.target;
        if is_adjacent && second.end - second.start > first.end - first.start {
            // In "t3: Session A", the first label is a time.
            (mark.target, mark.is_terse) = (second.target, false);
        } else if differs && is_list && is_closed(&words, second.end) {
            (mark.target, mark.clarity) = (Target::Every, Clarity::Likely);
        }
    }
    Some(mark)
}

fn words(mut text: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    while let Some(start) = text.find(char::is_alphanumeric) {
        let (gap, rest) = text.split_at(start);
        let (word, rest) = rest.split_at(rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len()));
        words.push(Word {
            gap,
            lowercase: word.to_lowercase(),
            is_capital: word.starts_with(char::is_uppercase),
        });
        text = rest;
    }
    words
}

/// Whether the text ends before this word, or has punctuation there.
fn is_closed(words: &[Word], index: usize) -> bool {
    words.get(index).is_none_or(|word| !matches!(word.gap.trim(), "" | "'" | "’"))
}

fn has_any(words: &[Word], stems: &str) -> bool {
    words.iter().any(|word| stems.split(' ').any(|stem| word.lowercase.starts_with(stem)))
}

fn label_from(words: &[Word], from: usize) -> Option<Label> {
    (from..words.len()).find_map(|start| {
        let (target, length) = label_at(words, start)?;
        Some(Label { start, end: start + length, target })
    })
}

/// Returns the session whose name starts at this word, and the number of words in the name.
fn label_at(words: &[Word], index: usize) -> Option<(Target, usize)> {
    let (word, next) = (words[index].lowercase.as_str(), words.get(index + 1));
    let number = |id: &str| match *id.as_bytes() {
        [digit @ b'0'..=b'9'] => Some(Target::Session(u32::from(digit - b'0'))),
        [letter @ b'a'..=b'd'] => Some(Target::Session(u32::from(letter - b'a') + 1)),
        _ => (1..).zip(NUMERALS).find(|it| is_among(id, it.1)).map(|it| Target::Session(it.0)),
    };
    let short = word.strip_prefix(['t', 's']).filter(|id| id.starts_with(|c: char| c.is_ascii_digit()));
    let is_alone = index == 0 && next.is_none_or(|next| next.gap.starts_with([':', ',', ']']));
    let letter = (is_alone && words[index].is_capital).then_some(word);
    let ids = NOUNS.split(' ').filter_map(|noun| word.strip_prefix(noun));
    if let Some(target) = ids.chain(short).chain(letter).find_map(number) {
        return Some((target, 1));
    } else if index == 0 && word == "either" {
        return Some((Target::Either, 1));
    }
    let next = next.filter(|next| matches!(next.gap.trim(), "" | "#" | "-" | "_"))?;
    // "In this transaction a row is locked" names no session.
    let is_article = next.lowercase == "a" && !next.is_capital && !is_closed(words, index + 2);
    let target = match word {
        _ if is_among(word, NOUNS) && !is_article => number(&next.lowercase)?,
        _ if !is_among(next.lowercase.trim_end_matches('s'), NOUNS) => return None,
        "first" | "1st" | "one" | "первый" | "первом" | "первая" | "первой" => {
            Target::Session(1)
        }
        "second" | "2nd" | "второй" | "втором" | "вторая" => Target::Session(2),
        "third" | "3rd" => Target::Session(3),
        "fourth" | "4th" => Target::Session(4),
        "other" | "another" | "separate" | "different" => Target::Other,
        "either" | "any" => Target::Either,
        "both" | "each" | "all" => Target::Every,
        _ => return None,
    };
    Some((target, 2))
}

fn clarity(words: &[Word], label: &Label) -> Option<Clarity> {
    let (before, after) = (&words[..label.start], &words[label.end..]);
    let is_filler = |word: &Word| {
        let letters = word.lowercase.trim_end_matches(|c: char| c.is_ascii_digit());
        letters.is_empty() || is_among(letters, FILLERS) || is_among(letters, NOUNS)
    };
    let mut leading = before.iter().rev().map(|word| word.lowercase.as_str());
    let previous = leading.find(|word| !is_among(word, "the a")).unwrap_or_default();
    let is_closed = is_closed(words, label.end);
    if before.iter().all(is_filler) {
        return Some(if is_closed || is_among(previous, "in from to en в во") {
            Clarity::Marker
        } else if has_any(&after[..1], ACTIONS) {
            Clarity::Likely
        } else if has_any(after, WAITS) || has_any(after, STATES) || !after[0].gap.trim().is_empty() {
            Clarity::State
        } else {
            Clarity::Subject
        });
    }
    if is_among(previous, REFERENCES) {
        return None;
    }
    // A short label after "in" is as likely to be a table.
    let is_place = previous == "in" && label.end - label.start > 1;
    let is_set_off = is_closed && words[label.start].gap.contains(['(', '[', ':', '-']);
    Some(if (is_place || is_set_off) && !has_any(before, WAITS) { Clarity::Likely } else { Clarity::Mention })
}
