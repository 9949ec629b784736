//! What a reader of the review sees: the cells of its table, and its exports.

use netsplit_lab::batch::review::Format;
use serde_json::{Value, json};

use super::{add_parts, complete, half_loaded, plan};

/// One of four requests calls `pay`, which just keeps up when it is five times slower.
fn with_payments() -> Value {
    let mut document = half_loaded();
    document["systems"][0]["mix"] = json!({"browse": 3, "buy": 1});
    document["systems"][1]["params"] = json!({"workers": 40, "work": "2s"});
    document["systems"][1]["endpoints"] = json!([
        {"name": "browse", "work": "10ms"},
        {"name": "buy", "work": "10ms", "steps": [{"do": "call", "to": "pay", "timeout": "3s"}]},
    ]);
    let params = json!({"workers": 5, "work": "150ms"});
    add_parts(&mut document, [json!({"name": "pay", "system": "service", "nodes": 1, "params": params})]);
    document
}

#[test]
fn an_outage_and_a_slowdown_differ_in_their_share_of_failed_requests() {
    let (review, report) = complete(&with_payments(), 1);
    let [shop, pay] = &report.failures.parts[..] else { panic!("{report:?}") };
    let (killed, slow) = (&pay.cells[0], &pay.cells[2]);
    assert!(shop.cells[0].failed_percent > Some(95.0), "{shop:?}");
    assert!((17.0..33.0).contains(&killed.failed_percent.unwrap()), "{killed:?}");
    assert!(slow.violated_seconds >= 15 && slow.failed_text == "0% failed", "{slow:?}");
    assert_eq!([&killed.reason, &slow.reason], ["pay has only one instance.", "pay is too slow."]);
    assert!(killed.explanation.starts_with(&killed.reason) && killed.explanation.contains("a replay"));

    let [browse, buy] = &killed.endpoints[..] else { panic!("{killed:?}") };
    assert!(browse.failed_percent == Some(0.0) && buy.failed_percent > Some(95.0), "{killed:?}");
    assert!(slow.endpoints[0].p99_ms < Some(20.0) && slow.endpoints[1].p99_ms > Some(750.0), "{slow:?}");
    let markdown = review.export(Format::Markdown, "");
    assert!(markdown.contains(&format!("| pay | One instance killed | {} | {} |", browse.text, buy.text)));
    assert!(
        markdown.contains(&format!("; {} |", killed.failed_text)) && markdown.contains("| With a spare |")
    );
}

#[test]
fn an_export_has_the_name_the_map_and_the_steps() {
    let mut document = with_payments();
    let mut review = plan(&document, 1);
    review.set_default_name("checkout");
    let markdown = review.export(Format::Markdown, "");
    for expected in [
        "# Design review: checkout\n",
        "  p2[\"pay<br>service × 1\"]\n  p0 --> p1\n  p1 --> p2\n```",
        "| shop | service | 1 | pay |",
        "| shop: buy | 1 | Call pay | Timeout: 3 s |",
    ] {
        assert!(markdown.contains(expected), "{expected} is not in {markdown}");
    }
    assert!(review.export(Format::Html, "").contains("users → shop; shop → pay</desc>"));

    document["title"] = json!("Shop");
    let mut review = plan(&document, 1);
    review.set_default_name("checkout");
    assert!(review.export(Format::Text, "").starts_with("Design review: Shop\n"));
}
