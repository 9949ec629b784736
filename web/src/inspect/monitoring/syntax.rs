//! Scans the text of a query. Unlike the parser, this accepts unfinished text.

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
        let (token, after) = rest.split_at(length.unwrap_or(rest.len()));
        rest = after;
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

/// Returns the labels that a query filters by.
pub fn filtered_labels(query: &str) -> Vec<&str> {
    let (mut labels, mut is_in_braces) = (Vec::new(), false);
    for (_, token) in tokens(query) {
        match token {
            "#" if !is_in_braces => break,
            "{" | "}" => is_in_braces = token == "{",
            _ if is_in_braces && token.starts_with(|c: char| c.is_alphabetic() || c == '_') => {
                labels.push(token)
            }
            _ => {}
        }
    }
    labels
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
    fn only_the_labels_in_a_selector_filter() {
        let query = "sum by (le) (rate(a:b{job=\"x\"}[5s])) / on (code) c[$__range] # up{instance=\"n1\"}";
        assert_eq!(filtered_labels(query), ["job"]);
    }
}
