//! Scans the text of a query. Unlike the parser, this accepts unfinished text.

use netsplit_lab::scenario::Duration;

/// The words that are followed by a list of labels.
const LABEL_LISTS: [&str; 6] = ["by", "without", "on", "ignoring", "group_left", "group_right"];
const KEYWORDS: [&str; 8] = ["and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"];

/// Splits a query into pieces with their CSS classes.
pub fn tokens(query: &str) -> Vec<(&'static str, &str)> {
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$' | ':');
    let mut tokens = Vec::new();
    let mut rest = query;
    while let Some(first) = rest.chars().next() {
        let is_string = matches!(first, '"' | '\'' | '`');
        let length = match first {
            _ if is_string => rest[1..].find(first).map(|end| end + 2),
            _ if is_word(first) => rest.find(|c| !is_word(c)),
            _ => Some(first.len_utf8()),
        };
        let token;
        (token, rest) = rest.split_at(length.unwrap_or(rest.len()));
        let is_call = ["(", "by", "without"].iter().any(|next| rest.trim_start().starts_with(next));
        let class = match first {
            _ if is_string || first == '$' => "literal",
            _ if is_word(first) && is_call => "function",
            _ => "",
        };
        tokens.push((class, token));
    }
    tokens
}

/// The metrics, labels and ranges that a query selects.
#[derive(Debug, Default, PartialEq)]
pub struct Selection<'a> {
    pub metrics: Vec<&'a str>,
    /// The labels that it filters by.
    pub labels: Vec<&'a str>,
    /// The lengths of its ranges, except for those that are variables.
    pub ranges: Vec<Duration>,
}

impl<'a> Selection<'a> {
    pub fn of(query: &'a str) -> Self {
        let mut selection = Self::default();
        // The bracket that ends the current list of matchers, labels or durations.
        let (mut closer, mut previous) = ("", "");
        for (class, token) in tokens(query).into_iter().filter(|(_, token)| !token.trim().is_empty()) {
            let is_keyword = LABEL_LISTS.iter().chain(&KEYWORDS).any(|word| word.eq_ignore_ascii_case(token));
            let is_name = token.starts_with(|c: char| c.is_alphabetic() || c == '_');
            match (closer, token) {
                _ if token == closer => closer = "",
                ("", "#") => break,
                ("", "{") => closer = "}",
                ("", "[") => closer = "]",
                ("", "(") if LABEL_LISTS.contains(&previous) => closer = ")",
                ("", _) if is_name && !is_keyword && class.is_empty() => selection.metrics.push(token),
                ("}", _) if is_name => selection.labels.push(token),
                ("]", _) => selection.ranges.extend(token.parse::<Duration>().ok()),
                _ => {}
            }
            previous = token;
        }
        selection
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn highlighting_keeps_unfinished_text_intact() {
        let expected = [("function", "sum"), ("", "("), ("", "größe"), ("", "≠"), ("literal", "\"5(")];
        assert_eq!(tokens("sum(größe≠\"5("), expected);
    }

    #[test]
    fn labels_functions_and_keywords_are_not_metrics() {
        let query =
            "sum by (le) (rate(a:b{job=\"x\"}[5s] offset 1m)) / on (job) group_left c[$__range] or up # note";
        let ranges = vec![Duration::from_secs(5)];
        assert_eq!(
            Selection::of(query),
            Selection { metrics: vec!["a:b", "c", "up"], labels: vec!["job"], ranges }
        );
    }
}
