//! What systems put together in a few words, for a node's caption, a fact or a band: "term 3", "leads A, B". Another language has a
//! message for each, named by its words, with an `x` for whatever is none: `phrase-term-x`, `phrase-leads-x`. English has them for
//! translators.

use std::sync::OnceLock;

use crate::i18n::{bundle, text};

/// Names of the parts that are no words, in their order.
const PARTS: [&str; 4] = ["a", "b", "c", "d"];

/// The phrase in the page's language; as it is where that has no message for it.
pub(crate) fn phrase(said: &str) -> String {
    static ENGLISH: OnceLock<bool> = OnceLock::new();
    let english = || *ENGLISH.get_or_init(|| text::language() == "en");
    if said.is_empty() || bundle::contents().is_empty() || english() {
        return said.to_owned();
    }
    let (id, parts) = read(said);
    let args: Vec<(&str, String)> = PARTS.into_iter().zip(parts.iter().cloned()).collect();
    let known = parts.len() <= PARTS.len() && text::has_message(&id);
    if known { text::translate(&id, &args) } else { said.to_owned() }
}

/// The id of a phrase's message ("phrase-term-x"); `phrase-x` where nothing in it is a word.
#[must_use]
pub fn message_id(said: &str) -> String {
    read(said).0
}

/// The id of a phrase's message, and what stands in it for each `x`.
fn read(said: &str) -> (String, Vec<String>) {
    let sign = |c: char| matches!(c, ',' | ';' | ':');
    let (mut id, mut parts, mut within) = ("phrase".to_owned(), Vec::<String>::new(), false);
    for piece in said.split(' ') {
        let bare = piece.trim_end_matches(sign);
        let word = !bare.is_empty() && bare.bytes().all(|byte| byte.is_ascii_lowercase());
        match parts.last_mut().filter(|_| within && !word) {
            Some(part) => *part = format!("{part} {piece}"),
            None if word => id = id + "-" + bare,
            None => {
                id += "-x";
                parts.push(piece.to_owned());
            }
        }
        within = !word;
    }
    // The sign between a part and a word is the message's.
    parts.iter_mut().for_each(|part| part.truncate(part.trim_end_matches(sign).len()));
    (id, parts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_is_named_by_its_words() {
        for (said, id, parts) in [
            ("term 3", "phrase-term-x", &["3"][..]),
            ("leads A, B", "phrase-leads-x", &["A, B"]),
            ("n1, term 3", "phrase-x-term-x", &["n1", "3"]),
            ("5 keys", "phrase-x-keys", &["5"]),
            ("all agree", "phrase-all-agree", &[]),
            ("k1 = 7", "phrase-x", &["k1 = 7"]),
        ] {
            assert_eq!(
                read(said),
                (id.to_owned(), parts.iter().map(|part| (*part).to_owned()).collect()),
                "{said}"
            );
        }
    }

    #[test]
    fn english_says_each_as_systems_do() {
        let args = PARTS.map(|part| (part, part.to_uppercase()));
        let ids: Vec<&str> =
            bundle::contents().lines().filter_map(|line| line.split_once('\0')).map(|(id, _)| id).collect();
        let shown: Vec<&&str> = ids
            .iter()
            .filter(|id| id.starts_with("phrase-") && text::translate(id, &args).len() < 60)
            .collect();
        assert!(shown.len() > 60, "{}", shown.len());
        for id in shown {
            let said = text::translate(id, &args);
            assert_eq!(read(&said).0, **id, "{said}");
        }
    }
}
