//! Finding by words, forgiving: order, endings and typing mistakes make no difference, and neither does which of its names a
//! thing is called by.

use netsplit_lab::text::say;

/// Something that can be found.
#[derive(Clone, Debug, Default)]
pub struct Document {
    /// By which other names' lists know it.
    pub id: String,
    /// Its texts: how much a word in it counts, and the words.
    pub fields: Vec<(u32, Vec<String>)>,
}

/// A thing with several names.
#[derive(Clone, Debug, Default)]
pub struct Concept {
    /// Each name as its words.
    pub names: Vec<Vec<String>>,
    /// What shows it, best first.
    pub document_ids: Vec<String>,
}

/// What was found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// Places in the list of documents, best first.
    pub indices: Vec<usize>,
    /// Each has all that was looked for.
    pub all_terms_matched: bool,
}

/// The words of a text, without their endings.
pub fn tokenize(text: &str) -> Vec<String> {
    plain(text).iter().map(|word| stem(word)).collect()
}

fn plain(text: &str) -> Vec<String> {
    let parts = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    parts.map(|word| word.to_lowercase().chars().map(bare).collect()).collect()
}

/// A letter without its accent: not everybody types them.
fn bare(letter: char) -> char {
    const ACCENTS: [(&str, char); 8] = [
        ("áàâäãå", 'a'),
        ("éèêë", 'e'),
        ("íìîï", 'i'),
        ("óòôöõø", 'o'),
        ("úùûü", 'u'),
        ("ñ", 'n'),
        ("ç", 'c'),
        ("ß", 's'),
    ];
    let found = ACCENTS.iter().find(|(letters, _)| !letter.is_ascii() && letters.contains(letter));
    found.map_or(letter, |(_, bare)| *bare)
}

/// A word without its ending, so that "shards" and "sharding" are one. It need not be a word.
fn stem(word: &str) -> String {
    if !word.is_ascii() {
        return word.to_owned();
    }
    let mut stem = word.to_owned();
    let cut = |stem: &mut String, ending: &str, least: usize, instead: &str| {
        let ends = stem.len() >= ending.len() + least && stem.ends_with(ending);
        if ends {
            stem.truncate(stem.len() - ending.len());
            stem.push_str(instead);
        }
        ends
    };
    let _ = cut(&mut stem, "ies", 2, "y")
        || ["sses", "shes", "ches", "xes"].iter().any(|end| cut(&mut stem, end, 1, &end[..end.len() - 2]))
        || (!stem.ends_with("ss")
            && !stem.ends_with("us")
            && !stem.ends_with("is")
            && cut(&mut stem, "s", 3, ""));
    let _ = cut(&mut stem, "ied", 2, "y") || cut(&mut stem, "ing", 3, "") || cut(&mut stem, "ed", 3, "");
    let _ = cut(&mut stem, "ion", 4, "") || cut(&mut stem, "e", 3, "");
    stem
}

/// How well a word that was typed is met by another: 0 not at all.
fn alike(typed: &str, word: &str, forgiving: bool) -> u32 {
    let long = typed.chars().count();
    if typed == word {
        6
    } else if long >= 2 && word.starts_with(typed) {
        4
    } else if forgiving && long >= 4 && apart(typed, word) <= if long < 8 { 1 } else { 2 } {
        2
    } else {
        0
    }
}

/// How many letters have to be changed, put in, taken out or swapped with their neighbour to make one word of the other.
fn apart(a: &str, b: &str) -> usize {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    if a.len().abs_diff(b.len()) > 2 {
        return usize::MAX;
    }
    let mut rows: Vec<Vec<usize>> = vec![(0..=b.len()).collect()];
    for (i, x) in a.iter().enumerate() {
        let mut row = vec![i + 1];
        for (j, y) in b.iter().enumerate() {
            let mut least = (rows[i][j] + usize::from(x != y)).min(rows[i][j + 1] + 1).min(row[j] + 1);
            if i > 0 && j > 0 && *x == b[j - 1] && a[i - 1] == *y {
                least = least.min(rows[i - 1][j - 1] + 1);
            }
            row.push(least);
        }
        rows.push(row);
    }
    rows[a.len()][b.len()]
}

/// A word that was typed.
struct Typed {
    word: String,
    /// Nothing is spelt so: it may be a mistake.
    forgiving: bool,
}

/// Finds what has all the words of a question, or one of the other names of what these say; where nothing has, whatever has
/// the most of them. Without words everything is found, in its order.
pub fn find(docs: &[Document], concepts: &[Concept], question: &str) -> SearchResults {
    let mut asked = plain(question);
    // Words that questions are made of, not answers.
    let empty = format!(" {} ", say("search-empty", &[]));
    let is_significant = |word: &String| !empty.contains(&format!(" {word} "));
    if asked.iter().any(is_significant) {
        asked.retain(is_significant);
    }
    if asked.is_empty() {
        return SearchResults { indices: (0..docs.len()).collect(), all_terms_matched: true };
    }
    let spelt = |typed: &str| {
        let own = docs.iter().flat_map(|doc| &doc.fields).flat_map(|(_, words)| words);
        let names = concepts.iter().flat_map(|concept| &concept.names).flatten();
        own.chain(names).any(|word| alike(typed, word, false) > 0)
    };
    let typed = |word: &String| {
        let word = stem(word);
        Typed { forgiving: !spelt(&word), word }
    };
    let asked: Vec<Typed> = asked.iter().map(typed).collect();
    // What is meant, and which of the words say so.
    let meant: Vec<(&Concept, Vec<bool>)> =
        concepts.iter().filter_map(|concept| Some((concept, says(concept, &asked)?))).collect();
    let mut found: Vec<(usize, u32, usize)> = Vec::new();
    for (place, doc) in docs.iter().enumerate() {
        let shown: Vec<u32> = meant.iter().map(|(concept, _)| shows(concept, doc)).collect();
        let score = |(at, typed): (usize, &Typed)| {
            let itself = doc.fields.iter().map(|(weight, words)| {
                let best = words.iter().map(|word| alike(&typed.word, word, typed.forgiving)).max();
                weight * best.unwrap_or(0)
            });
            let other = meant.iter().zip(&shown).filter(|((_, says), _)| says[at]).map(|(_, score)| *score);
            itself.max().unwrap_or(0).max(other.max().unwrap_or(0))
        };
        let scores: Vec<u32> = asked.iter().enumerate().map(score).collect();
        let met = scores.iter().filter(|score| **score > 0).count();
        if met > 0 {
            found.push((met, scores.iter().sum(), place));
        }
    }
    let most = found.iter().map(|(met, ..)| *met).max().unwrap_or(0);
    found.retain(|(met, ..)| *met == most);
    found.sort_by_key(|(_, score, place)| (std::cmp::Reverse(*score), *place));
    SearchResults {
        indices: found.into_iter().map(|(.., place)| place).collect(),
        all_terms_matched: most == asked.len(),
    }
}

/// Which of the words that were typed name this; nothing where they do not.
fn says(concept: &Concept, asked: &[Typed]) -> Option<Vec<bool>> {
    let mut says = vec![false; asked.len()];
    for name in &concept.names {
        let at = |word: &String| asked.iter().position(|typed| alike(&typed.word, word, typed.forgiving) > 0);
        let places: Option<Vec<usize>> = name.iter().map(at).collect();
        places.into_iter().flatten().for_each(|at| says[at] = true);
    }
    says.contains(&true).then_some(says)
}

/// How well a document shows what is meant.
fn shows(concept: &Concept, doc: &Document) -> u32 {
    if let Some(order) = concept.document_ids.iter().position(|id| *id == doc.id) {
        return 40_u32.saturating_sub(4 * order as u32).max(20);
    }
    let named = |(weight, words): &(u32, Vec<String>)| {
        let there =
            |name: &Vec<String>| !name.is_empty() && words.windows(name.len()).any(|part| part == &name[..]);
        if concept.names.iter().any(there) { weight * 3 } else { 0 }
    };
    doc.fields.iter().map(named).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn doc(id: &str, title: &str, notes: &str) -> Document {
        Document { id: id.to_owned(), fields: vec![(5, tokenize(title)), (1, tokenize(notes))] }
    }

    #[test]
    fn endings_make_no_difference() {
        for (one, other) in [
            ("shards", "sharding"),
            ("retries", "retrying"),
            ("retried", "retry"),
            ("crashes", "crashed"),
            ("partitions", "partitioned"),
            ("scale", "scaling"),
            ("elections", "elected"),
        ] {
            assert_eq!(tokenize(one), tokenize(other), "{one} {other}");
        }
        for word in ["consensus", "loss", "redis", "lag", "p99"] {
            assert_eq!(tokenize(word), [word]);
        }
    }

    #[test]
    fn accents_make_no_difference() {
        assert_eq!(plain("Überlast, líder, Größe"), ["uberlast", "lider", "grose"]);
        assert_eq!(tokenize("Uhrendrift"), tokenize("uhrendrift"));
    }

    #[test]
    fn mistakes_are_forgiven_where_nothing_is_spelt_so() {
        let docs = [doc("a", "A stale read", ""), doc("b", "The tail at scale", "")];
        let find = |question: &str| find(&docs, &[], question).indices;
        assert_eq!(find("stlae"), [0]);
        assert_eq!(find("stale"), [0], "scale is one letter away, but stale is a word");
        assert_eq!(find("reads STALE"), [0]);
        assert_eq!(find("what is the"), [1], "a question of nothing but such words looks for them");
        assert_eq!(find(""), [0, 1]);
        assert_eq!(find("xyzzy"), [0_usize; 0]);
    }

    #[test]
    fn any_of_its_names_finds_a_thing() {
        let docs = [
            doc("a", "Two coordinators", "cut apart"),
            doc("b", "Both lead", ""),
            doc("c", "Something else", "with leaders"),
        ];
        let names = ["Split brain", "two leaders", "two coordinators"].map(tokenize).to_vec();
        let concepts = [Concept { names, document_ids: vec!["b".to_owned()] }];
        assert_eq!(find(&docs, &concepts, "split-brain").indices, [1, 0]);
        assert_eq!(find(&docs, &concepts, "splitt brian").indices, [1, 0]);
        let found = find(&docs, &concepts, "split brain disk");
        assert_eq!((found.indices, found.all_terms_matched), (vec![1, 0], false));
    }
}
