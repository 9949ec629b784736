//! The full-text search behind the lookup, the gallery and the glossary.
//!
//! Word order, case, accents and suffixes are ignored, and typos are tolerated. Each query term scores its best
//! match in a [`Document`], either directly in a weighted field or through a [`Concept`], which groups synonyms.
//! A document must match every term. A technical term of several words, such as "write skew", matches only as a
//! phrase.

use netsplit_lab::small;

use super::vocabulary::Vocabulary;
use super::words::{Word, edit_distance, phrase_position, tokenize};

/// The qualities of a match between a query term and a word. A field's weight multiplies them.
const EXACT: u32 = 6;
const RELATED_WORD: u32 = 5;
const PREFIX: u32 = 4;
const SYNONYM: u32 = 3;
const LOOSE: u32 = 2;
/// The score that each term adds if the query is the whole name of a document.
const WHOLE_NAME_BONUS: u32 = 3;
/// The number of terms from which a document may miss one, if no document matches them all.
const MIN_TERMS_FOR_NEAR_MATCH: usize = 3;
/// The number of terms from which a query is a question, many of whose words no single document has.
const MIN_TERMS_FOR_QUESTION: usize = 4;

/// A searchable item.
#[derive(Clone, Debug, Default)]
pub struct Document {
    /// The id by which [`Concept::document_ids`] refers to it.
    pub id: String,
    /// The searchable fields, each as a weight and the field's words. The first is the document's name.
    pub fields: Vec<(u32, Vec<Word>)>,
}

impl Document {
    /// Builds a document from pairs of a weight and a text.
    pub fn new(id: &str, fields: &[(u32, &str)]) -> Self {
        let mut document = Self { id: id.to_owned(), fields: Vec::new() };
        for (weight, text) in fields {
            document.add_field(*weight, text);
        }
        document
    }

    pub fn add_field(&mut self, weight: u32, text: &str) {
        self.fields.push((weight, tokenize(text)));
    }

    /// Returns the weight of the heaviest field that contains one of `phrases`, or 0 if none does.
    fn phrase_weight(&self, phrases: &[Vec<Word>]) -> u32 {
        let has_phrase =
            |words: &[Word]| phrases.iter().any(|phrase| phrase_position(words, phrase).is_some());
        self.fields
            .iter()
            .filter(|(_, words)| has_phrase(words))
            .map(|(weight, _)| *weight)
            .max()
            .unwrap_or(0)
    }
}

/// A group of synonyms, such as "split brain" and "two leaders".
#[derive(Clone, Debug, Default)]
pub struct Concept {
    pub names: Vec<Vec<Word>>,
    /// The number of leading `names` that are technical terms, which match only as phrases.
    pub term_count: usize,
    /// The documents that best illustrate the concept, best first.
    pub document_ids: Vec<String>,
}

/// How well the results answer a query.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Coverage {
    /// The results match every term.
    Full,
    /// The results match all terms but one, or the rarest terms of a long question.
    Near,
    /// There are no results.
    #[default]
    NoMatch,
    /// There are no results, because the query names a topic that netsplit is known not to cover.
    NotCovered,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// The matching documents, best first.
    pub hits: Vec<Hit>,
    pub coverage: Coverage,
}

impl SearchResults {
    /// Returns the indices of the matching documents, best first.
    pub fn indices(&self) -> Vec<usize> {
        self.hits.iter().map(|hit| hit.index).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    pub index: usize,
    pub score: u32,
}

/// One word of a query.
struct QueryTerm {
    word: Word,
    /// Whether some document or concept has this very word. If not, the user may still be typing it.
    is_known: bool,
    /// Set if no indexed word even starts with it, which suggests a typo.
    allow_typos: bool,
    /// The technical term of several words that it is part of. Empty if there is none.
    phrase: Vec<Word>,
}

impl QueryTerm {
    /// Returns the quality of the match with `word`, or 0 if there is none.
    fn quality(&self, word: &Word) -> u32 {
        let Word { text, stem } = &self.word;
        if self.word == *word {
            EXACT
        } else if self.is_known && text.len() <= 3 {
            // "CAP" is not the start of "capacity".
            0
        } else if word.text.starts_with(text.as_str()) {
            PREFIX
        } else if (stem.len() >= 6 && word.stem.ends_with(stem.as_str())) || self.is_typo_of(word) {
            // The suffix finds German compounds, such as "Netzwerkpartition".
            LOOSE
        } else {
            0
        }
    }

    fn is_typo_of(&self, word: &Word) -> bool {
        let Word { text, stem } = &self.word;
        let max_typos = if text.len() < 9 { 1 } else { 2 };
        self.allow_typos
            && text.len() >= 5
            && text.bytes().next() == word.text.bytes().next()
            && (edit_distance(text, &word.text) <= max_typos
                || (stem.len() >= 5 && edit_distance(stem, &word.stem) <= 1))
    }

    /// Scores the best direct match in a document.
    fn score(&self, document: &Document) -> u32 {
        if !self.phrase.is_empty() {
            return EXACT * document.phrase_weight(std::slice::from_ref(&self.phrase));
        }
        let best_quality = |words: &[Word]| words.iter().map(|word| self.quality(word)).max().unwrap_or(0);
        let direct = document.fields.iter().map(|(weight, words)| weight * best_quality(words)).max();
        let is_listed =
            |group: &&Vec<Vec<Word>>| group.iter().any(|name| name[..] == *std::slice::from_ref(&self.word));
        let related = Vocabulary::get().related.iter().find(is_listed);
        direct.unwrap_or(0).max(related.map_or(0, |group| RELATED_WORD * document.phrase_weight(group)))
    }
}

/// A concept that the query mentions.
struct Mention<'a> {
    concept: &'a Concept,
    /// For each query term, the quality of its match with one of the concept's names.
    qualities: Vec<u32>,
}

/// Finds the documents that match `query`. An empty query returns all documents in their original order.
pub fn find(documents: &[Document], concepts: &[Concept], query: &str) -> SearchResults {
    let mut words = tokenize(query);
    if Vocabulary::get().names_uncovered_topic(&words) {
        return SearchResults { hits: Vec::new(), coverage: Coverage::NotCovered };
    }
    Vocabulary::get().rewrite(&mut words);
    let terms = query_terms(&words, documents, concepts);
    let mentions: Vec<Mention> =
        concepts.iter().filter_map(|concept| find_mention(concept, &terms)).collect();
    let (mut full, mut near) = (Vec::new(), Vec::new());
    let all_scores: Vec<Vec<u32>> = documents.iter().map(|it| term_scores(it, &terms, &mentions)).collect();
    let match_counts: Vec<usize> =
        (0..terms.len()).map(|term| all_scores.iter().filter(|scores| scores[term] > 0).count()).collect();
    for (index, (document, scores)) in documents.iter().zip(&all_scores).enumerate() {
        let is_whole_name = document.fields.first().is_some_and(|(_, name)| *name == words);
        let bonus = if is_whole_name { WHOLE_NAME_BONUS * terms.len() as u32 } else { 0 };
        let hit = Hit { index, score: scores.iter().sum::<u32>() + bonus };
        match scores.iter().filter(|score| **score == 0).count() {
            0 => full.push(hit),
            1 => near.push(hit),
            _ => {}
        }
    }
    // A term that matches nothing at all is probably the topic itself, so results without it would mislead.
    let allows_near = terms.len() >= MIN_TERMS_FOR_NEAR_MATCH && !match_counts.contains(&0);
    let known_terms = match_counts.iter().filter(|count| **count > 0).count();
    let is_question = terms.len() >= MIN_TERMS_FOR_QUESTION && known_terms * 3 >= terms.len() * 2;
    let (mut hits, coverage) = match (full.is_empty(), near.is_empty()) {
        (false, _) => (full, Coverage::Full),
        (true, false) if allows_near => (near, Coverage::Near),
        _ if is_question => (answers_to_question(&all_scores, &match_counts), Coverage::Near),
        _ => (Vec::new(), Coverage::NoMatch),
    };
    small::sort_by_key(&mut hits, |hit| u64::from(u32::MAX - hit.score));
    SearchResults { hits, coverage }
}

/// Ranks the documents by the terms that they match. A term counts for more if few documents match it.
fn answers_to_question(all_scores: &[Vec<u32>], match_counts: &[usize]) -> Vec<Hit> {
    let rarity = |count: &usize| (all_scores.len() / count.max(&1)).max(1).ilog2();
    let score =
        |scores: &Vec<u32>| scores.iter().zip(match_counts).map(|(score, count)| score * rarity(count)).sum();
    let hits = all_scores.iter().map(score).enumerate().map(|(index, score)| Hit { index, score });
    let best_score = hits.clone().map(|hit| hit.score).max().unwrap_or(0);
    hits.filter(|hit| hit.score * 2 > best_score).collect()
}

fn query_terms(words: &[Word], documents: &[Document], concepts: &[Concept]) -> Vec<QueryTerm> {
    let indexed_words = || {
        let fields = documents.iter().flat_map(|document| &document.fields).map(|(_, words)| words);
        fields.chain(concepts.iter().flat_map(|concept| &concept.names)).flatten()
    };
    let to_term = |word: &Word| {
        let is_known = indexed_words().any(|other| other == word);
        let allow_typos =
            !is_known && !indexed_words().any(|other| other.text.starts_with(word.text.as_str()));
        QueryTerm { word: word.clone(), is_known, allow_typos, phrase: Vec::new() }
    };
    let mut terms: Vec<QueryTerm> = words.iter().map(to_term).collect();
    let technical_terms = concepts.iter().flat_map(|concept| &concept.names[..concept.term_count]);
    for name in technical_terms.filter(|name| name.len() > 1) {
        let Some(start) = phrase_position(words, name) else { continue };
        let covered = &mut terms[start..start + name.len()];
        // Of two overlapping terms, the longer or else the earlier one wins.
        if covered.iter().all(|term| term.phrase.len() < name.len()) {
            covered.iter_mut().for_each(|term| term.phrase.clone_from(name));
        }
    }
    terms
}

/// Checks whether the query contains every word of one of the concept's names.
fn find_mention<'a>(concept: &'a Concept, terms: &[QueryTerm]) -> Option<Mention<'a>> {
    let mut qualities = vec![0; terms.len()];
    for name in &concept.names {
        let matching_term = |word: &Word| {
            terms.iter().enumerate().find_map(|(index, term)| {
                let quality = term.quality(word);
                // One word of a technical term does not stand for its own concept: "skew" in "write skew".
                let fits_phrase = term.phrase.is_empty() || phrase_position(name, &term.phrase).is_some();
                let min_quality = if term.is_known { EXACT } else { LOOSE };
                (fits_phrase && quality >= min_quality).then_some((index, quality))
            })
        };
        // This is `None` unless every word of the name matches a query term.
        let matches: Option<Vec<(usize, u32)>> = name.iter().map(matching_term).collect();
        for (index, quality) in matches.into_iter().flatten() {
            qualities[index] = qualities[index].max(quality);
        }
    }
    qualities.iter().any(|quality| *quality > 0).then_some(Mention { concept, qualities })
}

/// Scores each query term against a document, taking the better of a direct match and a concept match.
fn term_scores(document: &Document, terms: &[QueryTerm], mentions: &[Mention]) -> Vec<u32> {
    let concept_scores: Vec<u32> =
        mentions.iter().map(|mention| concept_score(mention.concept, document)).collect();
    let score_term = |(index, term): (usize, &QueryTerm)| {
        let direct = term.score(document);
        let via_concept = mentions
            .iter()
            .zip(&concept_scores)
            .map(|(mention, score)| score * mention.qualities[index] / EXACT)
            .max()
            .unwrap_or(0);
        // The weaker match adds at most 3, which is enough to break a tie.
        direct.max(via_concept) + direct.min(via_concept) / 16
    };
    terms.iter().enumerate().map(score_term).collect()
}

/// Scores how well a document illustrates a concept. The concept's listed examples score by rank. Any other
/// document scores by the heaviest field that contains one of the concept's names.
fn concept_score(concept: &Concept, document: &Document) -> u32 {
    match concept.document_ids.iter().position(|id| *id == document.id) {
        // A story scores 48 for a match in its title and 42 in a topic. The best two examples beat both.
        Some(rank) => 52_u32.saturating_sub(3 * rank as u32).max(43),
        None => SYNONYM * document.phrase_weight(&concept.names),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn document(id: &str, title: &str, notes: &str) -> Document {
        Document::new(id, &[(5, title), (1, notes)])
    }

    #[test]
    fn typos_are_tolerated_only_in_unknown_words() {
        let documents = [document("a", "A stale read", ""), document("b", "The tail at scale", "")];
        let find = |query: &str| find(&documents, &[], query).indices();
        assert_eq!(find("stlae"), [0]);
        assert_eq!(find("stale"), [0], "scale is one letter away, but stale is a word");
        assert_eq!(find("reads STALE"), [0]);
        assert_eq!(find(""), [0, 1]);
    }

    #[test]
    fn synonyms_find_the_documents_of_a_concept() {
        let documents = [
            document("a", "Two coordinators", "cut apart"),
            document("b", "Both lead", ""),
            document("c", "Something else", "with a disk"),
        ];
        let names = ["Split brain", "two leaders", "two coordinators"].map(tokenize).to_vec();
        let concepts = [Concept { names, term_count: 1, document_ids: vec!["b".to_owned()] }];
        let find = |query: &str| {
            let results = find(&documents, &concepts, query);
            (results.indices(), results.coverage)
        };
        assert_eq!(find("split-brain"), (vec![1, 0], Coverage::Full));
        assert_eq!(find("splitt brian"), (vec![1, 0], Coverage::Full));
        assert_eq!(find("split brain disk"), (vec![1, 0], Coverage::Near));
        assert_eq!(find("split brain surgery"), (vec![], Coverage::NoMatch));
    }
}
