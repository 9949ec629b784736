//! The page template and style sheet that all HTML reports share.

use std::fmt::Write as _;

use crate::hints::Hint;

/// The style sheet. It is inlined so that the page needs no other file.
///
/// The classes whose names do not explain them:
///
/// - `last`: the operation or balance that causes a violation. `reads`: a read.
/// - `open`: a bar whose start or end is unknown. `under`: the opaque background of a bar.
/// - `edge`, `head` and `mark`: an arrow's curve, its head and its numbered circle.
/// - `missed`: an arrow from a read that missed a write. `order`: one from process or real-time order.
const STYLE: &str = "\
:root{color-scheme:light dark;--ink:#1d2433;--dim:#5b6474;--line:#c9d0db;--paper:#fff;--write:#2f6fde;--read:#0f8a6c;--bad:#c8322b}\
@media(prefers-color-scheme:dark){:root{--ink:#e7ebf2;--dim:#9aa5b8;--line:#3a4456;--paper:#141923;--write:#7aa9ff;--read:#4fd0ae;--bad:#ff7b72}}\
body{font:15px/1.5 system-ui,sans-serif;color:var(--ink);background:var(--paper);max-width:70rem;margin:2rem auto;padding:0 1rem}\
h1{font-size:1.3rem}h2{font-size:1.1rem;margin-top:2.5rem}p,figcaption{color:var(--dim)}figure{margin:0;overflow-x:auto}\
svg text{font:13px system-ui,sans-serif;fill:var(--ink)}svg .dim{fill:var(--dim)}svg .row{stroke:var(--line)}\
svg .bar{fill-opacity:.22;stroke-width:1.5;fill:var(--write);stroke:var(--write)}svg .reads{fill:var(--read);stroke:var(--read)}\
svg .last{fill:var(--bad);stroke:var(--bad);stroke-width:2.5}svg .open{stroke-dasharray:5 4}\
table{border-collapse:collapse;margin-top:1rem}th,td{text-align:left;padding:.2rem .9rem .2rem 0;border-bottom:1px solid var(--line)}\
td.last{color:var(--bad);font-weight:600}code{font-family:ui-monospace,monospace}\
ol{padding-left:1.6rem}li{margin:.3rem 0}svg .name{font-weight:600}svg .edge{fill:none;stroke:var(--ink);stroke-width:1.8}\
svg .head{fill:var(--ink)}svg .missed{stroke:var(--bad);stroke-dasharray:6 4}svg .missed.head{fill:var(--bad);stroke:none}\
svg .order{stroke:var(--dim)}svg .order.head{fill:var(--dim);stroke:none}svg .under{fill:var(--paper)}svg .mark{fill:var(--paper);stroke:var(--ink);stroke-width:1.2}";

/// Wraps `body` in a complete page. `body` is HTML, and the other arguments are plain text.
pub(crate) fn page(title: &str, history_name: &str, hints: &[Hint], body: &str) -> String {
    let title = escape(title);
    let mut out = format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title>\n<style>{STYLE}</style>\n<h1>{title}</h1>\n<p>History: <code>{}</code></p>\n",
        escape(history_name)
    );
    for hint in hints {
        let _ = writeln!(out, "<p>Hint: {}</p>", escape(&hint.message));
    }
    out.push_str(if body.is_empty() { "<p>No witness to show.</p>\n" } else { body });
    out.push_str("</html>\n");
    out
}

/// Escapes text for use in HTML. Control characters become U+FFFD, the replacement character.
pub(crate) fn escape(text: &str) -> String {
    netsplit_stage::svg::escape(&text.replace(char::is_control, "\u{fffd}"))
}
