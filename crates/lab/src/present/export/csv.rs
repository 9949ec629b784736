//! Turns text into cells for a spreadsheet.

/// Quotes a CSV field if necessary.
pub(crate) fn csv_field(text: &str) -> String {
    if text.contains([',', '"', '\n', '\r']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text.to_owned()
    }
}

/// Puts an apostrophe before anything that a spreadsheet would evaluate, and replaces control characters.
///
/// Spreadsheets in many locales split lines at semicolons, so text after one may start a cell too.
pub fn escape_formulas(text: &str) -> String {
    let mut escaped = String::new();
    let mut may_start_cell = true;
    for c in text.chars().map(|c| if c.is_control() { ' ' } else { c }) {
        if may_start_cell && "=+-@＝＋－＠".contains(c) {
            escaped.push('\'');
        }
        may_start_cell = c == ';' || (may_start_cell && (c.is_whitespace() || c == '"'));
        escaped.push(c);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_become_text() {
        for (text, expected) in [
            ("=1+1", "'=1+1"),
            ("\t @SUM(A1)", "  '@SUM(A1)"),
            ("Ann;-2;\"+3", "Ann;'-2;\"'+3"),
            ("Ann\r\n=1", "Ann  =1"),
            ("Jean-Luc O'Neill", "Jean-Luc O'Neill"),
        ] {
            assert_eq!(escape_formulas(text), expected);
        }
    }
}
