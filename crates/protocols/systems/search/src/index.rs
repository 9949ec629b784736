//! A sharded inverted index with BM25 scoring and top-k selection.

use netsplit_sim::draw;
use netsplit_sim::math;
use netsplit_sim::small::Map;

use netsplit_parts::corpus::{self, WORDS};

/// Lucene's BM25 constants: `K1` for term frequency saturation, and `B` for length normalization.
const K1: f64 = 1.2;
const B: f64 = 0.75;

/// A document that matches a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Hit {
    /// The BM25 score, in thousandths.
    pub score: u32,
    pub document: u32,
}

/// One shard of the index: a scored posting list for each word, in document order.
#[derive(Clone, Debug)]
pub(crate) struct Shard {
    postings: Vec<Vec<Hit>>,
    pub documents: u32,
}

/// Assigns a document to a shard by a uniform hash.
pub(crate) fn place(document: u32, shards: u32) -> u32 {
    draw::below(draw::mix(u64::from(document) + 1), shards)
}

/// Builds the shards of an index. Scores use document frequencies from the whole corpus.
pub(crate) fn index(documents: u32, shards: u32) -> Vec<Shard> {
    let texts: Vec<Vec<u8>> = (0..documents).map(corpus::document_words).collect();
    let mean = texts.iter().map(|text| text.len() as f64).sum::<f64>() / f64::from(documents.max(1));
    let counts = |text: &[u8]| -> Map<u8, u32> {
        let mut counts = Map::new();
        text.iter().for_each(|word| *counts.get_or_insert_with(*word, || 0) += 1);
        counts
    };
    let counted: Vec<Map<u8, u32>> = texts.iter().map(|text| counts(text)).collect();
    let mut document_frequencies = [0.0; WORDS.len()];
    counted.iter().flat_map(Map::keys).for_each(|word| document_frequencies[usize::from(*word)] += 1.0);
    let empty = Shard { postings: vec![Vec::new(); WORDS.len()], documents: 0 };
    let mut index_shards = vec![empty; shards as usize];
    for ((document, text), counts) in (0..documents).zip(&texts).zip(&counted) {
        let shard = &mut index_shards[place(document, shards) as usize];
        shard.documents += 1;
        for (word, count) in counts.iter() {
            let document_frequency = document_frequencies[usize::from(*word)];
            let count = f64::from(*count);
            let idf = math::ln(
                1.0 + (f64::from(documents) - document_frequency + 0.5) / (document_frequency + 0.5),
            );
            let tf = count / (count + K1 * (1.0 - B + B * text.len() as f64 / mean));
            let score = (idf * tf * 1000.0) as u32;
            shard.postings[usize::from(*word)].push(Hit { score, document });
        }
    }
    index_shards
}

impl Shard {
    /// Returns the shard's `top` best documents for these words.
    pub(crate) fn search(&self, terms: &[u8], top: u32) -> Vec<Hit> {
        let postings = terms.iter().map(|word| &self.postings[usize::from(*word)]);
        best(&postings.fold(Vec::new(), |found, hits| merge(&found, hits)), top)
    }
}

/// Merges two lists that are in document order, and adds up the scores of a document that is in both.
fn merge(left: &[Hit], mut right: &[Hit]) -> Vec<Hit> {
    let mut merged = Vec::with_capacity(left.len() + right.len());
    for mut hit in left.iter().copied() {
        while let Some((next, rest)) = right.split_first().filter(|(next, _)| next.document <= hit.document) {
            if next.document == hit.document {
                hit.score += next.score;
            } else {
                merged.push(*next);
            }
            right = rest;
        }
        merged.push(hit);
    }
    merged.extend_from_slice(right);
    merged
}

/// Returns the `top` best hits in rank order. Ties go to the lower document id.
pub(crate) fn best(hits: &[Hit], top: u32) -> Vec<Hit> {
    let rank = |hit: &Hit| netsplit_sim::small::sort_key([u32::MAX - hit.score, hit.document]);
    let mut ranks: Vec<u64> = hits.iter().map(rank).collect();
    if ranks.len() > top as usize {
        ranks.select_nth_unstable(top as usize);
        ranks.truncate(top as usize);
    }
    ranks.sort_unstable();
    ranks.iter().map(|rank| Hit { score: u32::MAX - (rank >> 32) as u32, document: *rank as u32 }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Merging the shards' top hits gives the global top hits, for any number of shards.
    #[test]
    fn sharding_does_not_change_the_top_hits() {
        let whole = &index(1500, 1)[0];
        for shards in [2, 7, 100] {
            let shards_of_index = index(1500, shards);
            assert_eq!(shards_of_index.iter().map(|shard| shard.documents).sum::<u32>(), whole.documents);
            for query in (0..60).map(corpus::query) {
                let terms = corpus::query_words(query);
                let found: Vec<Hit> =
                    shards_of_index.iter().flat_map(|shard| shard.search(&terms, 10)).collect();
                assert_eq!(best(&found, 10), whole.search(&terms, 10));
            }
        }
    }

    #[test]
    fn hits_contain_a_query_term_and_rare_terms_score_higher() {
        let whole = &index(500, 1)[0];
        let frequent = 0;
        let rare = 31;
        let found = whole.search(&[frequent, rare], 500);
        for hit in &found {
            let text = corpus::document_words(hit.document);
            assert!(text.contains(&frequent) || text.contains(&rare), "{hit:?}");
        }
        let matching = (0..500).filter(|document| {
            let text = corpus::document_words(*document);
            text.contains(&frequent) || text.contains(&rare)
        });
        assert_eq!(matching.count(), found.len());
        assert!(corpus::document_words(found[0].document).contains(&rare), "{:?}", found[0]);
    }
}
