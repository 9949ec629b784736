//! Fuzzy full-text search for the gallery and the glossary.
//!
//! Word order, case, accents and English suffixes are ignored, and typos are tolerated. Each query term
//! scores its best match in a [`Document`], either directly in a weighted field or through a [`Concept`],
//! which groups synonyms. The results are the documents that match the most terms, ranked by total score.

use netsplit_lab::i18n::text::translate;

/// A searchable item.
#[derive(Clone, Debug, Default)]
pub struct Document {
    /// The id by which [`Concept::document_ids`] refers to it.
    pub id: String,
    /// The searchable fields, each as a weight and the field's [`tokenize`]d words.
    pub fields: Vec<(u32, Vec<String>)>,
}

/// A group of synonyms, such as "split brain" and "two leaders".
#[derive(Clone, Debug, Default)]
pub struct Concept {
    /// The synonyms, each [`tokenize`]d.
    pub names: Vec<Vec<String>>,
    /// The documents that best illustrate the concept, best first.
    pub document_ids: Vec<String>,
}

/// The outcome of [`find`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// The indices of the matching documents, best first.
    pub indices: Vec<usize>,
    /// Whether the results match every term of the query, not just some.
    pub all_terms_matched: bool,
}

/// Splits a text into normalized, stemmed words.
pub fn tokenize(text: &str) -> Vec<String> {
    normalized_words(text).iter().map(|word| stem(word)).collect()
}

/// Splits a text into lowercase words without accents.
fn normalized_words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.to_lowercase().chars().map(strip_accent).collect()).collect()
}

/// Removes the accent from a lowercase letter, because people often type without accents.
fn strip_accent(letter: char) -> char {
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
    found.map_or(letter, |(_, unaccented)| *unaccented)
}

/// Strips common English suffixes, so that "shards" and "sharding" match. The stem may not be a real word.
fn stem(word: &str) -> String {
    if !word.is_ascii() {
        return word.to_owned();
    }
    let mut stem = word.to_owned();
    // Replaces the suffix if at least `min_stem_len` letters precede it, and returns whether it did.
    let replace_suffix = |stem: &mut String, suffix: &str, min_stem_len: usize, replacement: &str| {
        let matches = stem.len() >= suffix.len() + min_stem_len && stem.ends_with(suffix);
        if matches {
            stem.truncate(stem.len() - suffix.len());
            stem.push_str(replacement);
        }
        matches
    };
    // Three passes, each of which applies its first matching rule: plurals, verb forms, then other endings.
    // The final "s" of "loss", "consensus" and "redis" is not a plural.
    let is_singular = ["ss", "us", "is"].iter().any(|ending| word.ends_with(*ending));
    let _ = replace_suffix(&mut stem, "ies", 2, "y")
        || ["sses", "shes", "ches", "xes"]
            .iter()
            .any(|suffix| replace_suffix(&mut stem, suffix, 1, &suffix[..suffix.len() - 2]))
        || (!is_singular && replace_suffix(&mut stem, "s", 3, ""));
    let _ = replace_suffix(&mut stem, "ied", 2, "y")
        || replace_suffix(&mut stem, "ing", 3, "")
        || replace_suffix(&mut stem, "ed", 3, "");
    let _ = replace_suffix(&mut stem, "ion", 4, "") || replace_suffix(&mut stem, "e", 3, "");
    stem
}

/// Scores how well `word` matches a query term: an exact match, a prefix, a likely typo, or 0 for no match.
fn match_score(term: &str, word: &str, allow_typos: bool) -> u32 {
    let length = term.chars().count();
    let max_typos = if length < 8 { 1 } else { 2 };
    if term == word {
        6
    } else if length >= 2 && word.starts_with(term) {
        4
    } else if allow_typos && length >= 4 && edit_distance(term, word) <= max_typos {
        2
    } else {
        0
    }
}

/// Counts the substitutions, insertions, deletions and adjacent swaps that turn `a` into `b` (the optimal
/// string alignment distance). Returns `usize::MAX` if the lengths alone differ by more than 2.
fn edit_distance(a: &str, b: &str) -> usize {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    if a.len().abs_diff(b.len()) > 2 {
        return usize::MAX;
    }
    // `rows[i][j]` is the distance between the first `i` letters of `a` and the first `j` letters of `b`.
    let mut rows: Vec<Vec<usize>> = vec![(0..=b.len()).collect()];
    for (i, letter_a) in a.iter().enumerate() {
        let mut row = vec![i + 1];
        for (j, letter_b) in b.iter().enumerate() {
            let substitution = rows[i][j] + usize::from(letter_a != letter_b);
            let deletion = rows[i][j + 1] + 1;
            let insertion = row[j] + 1;
            let mut distance = substitution.min(deletion).min(insertion);
            let is_swap = i > 0 && j > 0 && *letter_a == b[j - 1] && a[i - 1] == *letter_b;
            if is_swap {
                distance = distance.min(rows[i - 1][j - 1] + 1);
            }
            row.push(distance);
        }
        rows.push(row);
    }
    rows[a.len()][b.len()]
}

/// One word of a query.
struct QueryTerm {
    stem: String,
    /// Set if no indexed word starts with the stem, which suggests a typo.
    allow_typos: bool,
}

impl QueryTerm {
    fn score(&self, word: &str) -> u32 {
        match_score(&self.stem, word, self.allow_typos)
    }
}

/// A concept that the query mentions.
struct MentionedConcept<'a> {
    concept: &'a Concept,
    /// For each query term, whether it is part of one of the concept's names.
    covers_term: Vec<bool>,
}

/// A document that matches at least one query term.
struct Hit {
    index: usize,
    matched_terms: usize,
    score: u32,
}

/// Finds the documents that match every term of `query`, directly or through a synonym. If there are none,
/// returns those that match the most terms. An empty query returns all documents in their original order.
pub fn find(documents: &[Document], concepts: &[Concept], query: &str) -> SearchResults {
    let terms = parse_query(query, documents, concepts);
    if terms.is_empty() {
        return SearchResults { indices: (0..documents.len()).collect(), all_terms_matched: true };
    }
    let mentioned: Vec<MentionedConcept> =
        concepts.iter().filter_map(|concept| find_mention(concept, &terms)).collect();
    let mut hits = Vec::new();
    for (index, document) in documents.iter().enumerate() {
        let scores = term_scores(document, &terms, &mentioned);
        let matched_terms = scores.iter().filter(|score| **score > 0).count();
        if matched_terms > 0 {
            hits.push(Hit { index, matched_terms, score: scores.iter().sum() });
        }
    }
    let max_matched = hits.iter().map(|hit| hit.matched_terms).max().unwrap_or(0);
    hits.retain(|hit| hit.matched_terms == max_matched);
    hits.sort_by_key(|hit| (std::cmp::Reverse(hit.score), hit.index));
    SearchResults {
        indices: hits.into_iter().map(|hit| hit.index).collect(),
        all_terms_matched: max_matched == terms.len(),
    }
}

/// Splits a query into terms. Stop words such as "what" and "the" are dropped, unless there is nothing else.
fn parse_query(query: &str, documents: &[Document], concepts: &[Concept]) -> Vec<QueryTerm> {
    let mut words = normalized_words(query);
    // This message is a space-separated list of the current language's stop words.
    let stop_words = format!(" {} ", translate("search-empty", &[]));
    let is_significant = |word: &String| !stop_words.contains(&format!(" {word} "));
    if words.iter().any(is_significant) {
        words.retain(is_significant);
    }
    let is_indexed = |stem: &str| {
        let document_words =
            documents.iter().flat_map(|document| &document.fields).flat_map(|(_, words)| words);
        let concept_words = concepts.iter().flat_map(|concept| &concept.names).flatten();
        document_words.chain(concept_words).any(|word| match_score(stem, word, false) > 0)
    };
    let to_term = |word: &String| {
        let stem = stem(word);
        QueryTerm { allow_typos: !is_indexed(&stem), stem }
    };
    words.iter().map(to_term).collect()
}

/// Checks whether the query contains every word of one of the concept's names.
fn find_mention<'a>(concept: &'a Concept, terms: &[QueryTerm]) -> Option<MentionedConcept<'a>> {
    let mut covers_term = vec![false; terms.len()];
    for name in &concept.names {
        let matching_term = |word: &String| terms.iter().position(|term| term.score(word) > 0);
        // This is `None` unless every word of the name matches a query term.
        let term_indices: Option<Vec<usize>> = name.iter().map(matching_term).collect();
        for index in term_indices.into_iter().flatten() {
            covers_term[index] = true;
        }
    }
    covers_term.contains(&true).then_some(MentionedConcept { concept, covers_term })
}

/// Scores each query term against a document, taking the better of a direct match and a concept match.
fn term_scores(document: &Document, terms: &[QueryTerm], mentioned: &[MentionedConcept]) -> Vec<u32> {
    let concept_scores: Vec<u32> =
        mentioned.iter().map(|mention| concept_score(mention.concept, document)).collect();
    let score_term = |(index, term): (usize, &QueryTerm)| {
        let direct = document
            .fields
            .iter()
            .map(|(weight, words)| weight * words.iter().map(|word| term.score(word)).max().unwrap_or(0));
        let via_concept = mentioned
            .iter()
            .zip(&concept_scores)
            .filter(|(mention, _)| mention.covers_term[index])
            .map(|(_, score)| *score);
        let (direct, via_concept) = (direct.max().unwrap_or(0), via_concept.max().unwrap_or(0));
        // The weaker match adds at most 3, which is enough to break a tie.
        direct.max(via_concept) + direct.min(via_concept) / 16
    };
    terms.iter().enumerate().map(score_term).collect()
}

/// Scores how well a document illustrates a concept. The concept's listed examples score by rank. Any other
/// document scores by the heaviest field that contains one of the concept's names.
fn concept_score(concept: &Concept, document: &Document) -> u32 {
    if let Some(rank) = concept.document_ids.iter().position(|id| *id == document.id) {
        // In the gallery, a match scores 48 in a title and 42 in a topic. The best two examples beat both.
        return 52_u32.saturating_sub(3 * rank as u32).max(43);
    }
    let field_score = |(weight, words): &(u32, Vec<String>)| {
        let occurs = |name: &Vec<String>| {
            !name.is_empty() && words.windows(name.len()).any(|phrase| phrase == &name[..])
        };
        // A synonym counts half as much as an exact match, which scores 6 in `match_score`.
        if concept.names.iter().any(occurs) { weight * 3 } else { 0 }
    };
    document.fields.iter().map(field_score).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn document(id: &str, title: &str, notes: &str) -> Document {
        Document { id: id.to_owned(), fields: vec![(5, tokenize(title)), (1, tokenize(notes))] }
    }

    #[test]
    fn suffixes_are_ignored() {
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
    fn accents_are_ignored() {
        assert_eq!(normalized_words("Überlast, líder, Größe"), ["uberlast", "lider", "grose"]);
        assert_eq!(tokenize("Uhrendrift"), tokenize("uhrendrift"));
    }

    #[test]
    fn typos_are_tolerated_only_in_unknown_words() {
        let documents = [document("a", "A stale read", ""), document("b", "The tail at scale", "")];
        let find = |query: &str| find(&documents, &[], query).indices;
        assert_eq!(find("stlae"), [0]);
        assert_eq!(find("stale"), [0], "scale is one letter away, but stale is a word");
        assert_eq!(find("reads STALE"), [0]);
        assert_eq!(find("what is the"), [1], "stop words are kept if the query has nothing else");
        assert_eq!(find(""), [0, 1]);
        assert_eq!(find("xyzzy"), [0_usize; 0]);
    }

    #[test]
    fn synonyms_find_the_documents_of_a_concept() {
        let documents = [
            document("a", "Two coordinators", "cut apart"),
            document("b", "Both lead", ""),
            document("c", "Something else", "with leaders"),
        ];
        let names = ["Split brain", "two leaders", "two coordinators"].map(tokenize).to_vec();
        let concepts = [Concept { names, document_ids: vec!["b".to_owned()] }];
        assert_eq!(find(&documents, &concepts, "split-brain").indices, [1, 0]);
        assert_eq!(find(&documents, &concepts, "splitt brian").indices, [1, 0]);
        let results = find(&documents, &concepts, "split brain disk");
        assert_eq!((results.indices, results.all_terms_matched), (vec![1, 0], false));
    }
}
