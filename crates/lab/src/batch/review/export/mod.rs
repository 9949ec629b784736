//! Writes a review as a document.

mod design;
mod map;
mod outline;

use netsplit_stage::bidi::isolate;
use netsplit_stage::svg::escape;
use serde_json::{Value, json};

use super::{Chart, Review, RunId};
use crate::present::export::document;
use crate::present::share::link;
use map::Map;

/// The format of an exported review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Plain text for a terminal, without links.
    Text,
    /// GitHub Flavored Markdown, with the map as a Mermaid flowchart.
    Markdown,
    /// One page with the map and charts, which loads nothing and has no scripts.
    Html,
    /// The [`Report`](super::Report), in which each `run` has a `seed` and a `link`.
    Json,
}

type Linker<'a> = &'a dyn Fn(&RunId) -> String;

pub(super) fn write(review: &Review, format: Format, app_url: &str) -> String {
    let report = review.report();
    let link_to = |run: &RunId| format!("{app_url}{}", link(review.scenario(run)));
    let blocks = |map, charts| outline::blocks(review, &report, map, charts);
    let map = Map::new(&review.subject);
    match format {
        Format::Text => document::text(&blocks(String::new(), String::new())),
        Format::Markdown => document::markdown(&blocks(map.mermaid(), String::new()), &link_to),
        Format::Html => {
            let charts: String = review.charts(&report).iter().map(figure).collect();
            let blocks = blocks(
                format!(r#"<div class="map">{}</div>"#, map.svg()),
                format!(r#"<div class="charts">{charts}</div>"#),
            );
            document::html(&outline::title(review), &blocks, &link_to)
        }
        Format::Json => {
            let mut value = json!(report);
            insert_links(&mut value, &link_to);
            format!("{value:#}\n")
        }
    }
}

fn figure(Chart { title, subtitle, svg }: &Chart) -> String {
    format!(
        "<figure><figcaption><b>{}</b> {}</figcaption>{svg}</figure>",
        escape(&isolate(title)),
        escape(subtitle)
    )
}

fn insert_links(value: &mut Value, link_to: Linker<'_>) {
    for name in ["run", "reason_run"] {
        if let Some(field) = value.get_mut(name)
            && let Ok(run) = serde_json::from_value::<RunId>(field.take())
        {
            *field = json!({"seed": run.key.seed, "link": link_to(&run)});
        }
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| insert_links(item, link_to)),
        Value::Object(fields) => fields.values_mut().for_each(|field| insert_links(field, link_to)),
        _ => {}
    }
}
