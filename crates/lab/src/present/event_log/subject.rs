//! Separates the node that a sentence is about from the rest, so that a frontend can emphasize its name.

/// A sentence in two parts. Concatenated, they form the whole sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentenceParts {
    /// The name of the node that the sentence is about. May be empty.
    pub subject: String,
    /// The rest of the sentence, including the space or colon after the subject.
    pub predicate: String,
}

impl SentenceParts {
    /// Makes `node` the subject of `sentence`, which may or may not already start with that name.
    ///
    /// If the sentence starts with another node's name, a colon separates the two, as in "c2: n1 could not
    /// serve".
    pub(crate) fn new(node: &str, sentence: &str) -> Self {
        // "n12" does not start with the name "n1".
        let after_name =
            sentence.strip_prefix(node).filter(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()));
        let predicate = match after_name {
            _ if node.is_empty() => sentence.to_owned(),
            Some(rest) => rest.to_owned(),
            None if starts_with_node_name(sentence) => format!(": {sentence}"),
            None => format!(" {sentence}"),
        };
        Self { subject: node.to_owned(), predicate }
    }
}

/// Returns whether the first word looks like a node's name, such as "n1".
fn starts_with_node_name(sentence: &str) -> bool {
    let first_word = sentence.split([' ', ',', ':']).next().unwrap_or_default();
    first_word.starts_with(|c: char| c.is_ascii_lowercase())
        && first_word.ends_with(|c: char| c.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentences_are_split_after_the_node_name() {
        for (node, sentence, predicate) in [
            ("n1", "n1 votes for n2", " votes for n2"),
            ("n1", "is leader of term 1", " is leader of term 1"),
            ("c2", "n1 could not serve", ": n1 could not serve"),
            ("n1", "n12 is down", ": n12 is down"),
            ("", "3 nodes crash", "3 nodes crash"),
        ] {
            let parts = SentenceParts::new(node, sentence);
            assert_eq!((parts.subject.as_str(), parts.predicate.as_str()), (node, predicate));
        }
    }
}
