//! The legend below the stage. It has one line, and the style sheet hides the entries that do not fit.

use netsplit_lab::LegendEntry;
use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::{Color, LegendItem, Shape, svg};

use super::board::takes_turns;
use super::crowd::{self, DotStyle, StateGroup};
use super::layout::is_huge_graph;
use super::model::StageState;
use super::theme;
use crate::browser;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{decorative_svg, lost_message_glyph, message_glyph};
use crate::widgets::terms::link_first_term;

/// Renders the legend: a crowd's node states, the picture's symbols, and the message kinds that are currently visible.
pub fn legend(run: &Run, ui: &Ui, stage: &StageState) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let is_crowd = stage.renderer.draws_crowd(&run.frame);
    let groups = if is_crowd { crowd::group_by_state(&run.frame) } else { Vec::new() };
    // A count is not informative if all nodes are in the same state.
    let groups = if groups.len() > 1 { groups.as_slice() } else { &[] };
    let mut symbols = stage.legend_symbols();
    if is_crowd {
        // The symbols that follow the board's samples belong to the map, which a crowd does not use.
        symbols.truncate(stage.renderer.snapshot().scene.legend.len());
        symbols.retain(|item| !groups.iter().any(|group| group.state == item.label));
    }
    if takes_turns(run, ui) && !stage.board.is_in_front {
        // Few entries fit, and the first ones are the board's.
        symbols.drain(..stage.renderer.snapshot().scene.legend.len().min(symbols.len()));
    }
    let hues_are_shards = hues_are_shards(&run.scenario);
    // A huge graph does not draw its messages.
    let kind_count = if is_huge_graph(&run.frame) { 0 } else { session.legend.len() };
    let lost_item =
        || el("li").key(String::new()).child(lost_message_glyph()).child(raw_message("stage-lost"));
    el("ul")
        .class("legend")
        .optional_attr("tabindex", (browser::is_phone() && !ui.narrates(run)).then_some("0"))
        .attr("aria-label", raw_message("label-legend"))
        .children(groups.iter().map(|group| state_group_item(group, hues_are_shards)))
        .children(symbols.iter().enumerate().map(symbol_item))
        .children((0..kind_count).filter_map(|index| message_kind_item(&session.legend, index, run, stage)))
        .child(stage.legend_shows_lost().then(lost_item))
}

/// Renders the legend item for the message kind at `index`.
///
/// Kinds with the same glyph share one item, which belongs to the first of them and lists them all in its
/// tooltip. Returns `None` for the others, or if none of them is visible.
fn message_kind_item(kinds: &[LegendEntry], index: usize, run: &Run, stage: &StageState) -> Option<El> {
    let kind = &kinds[index];
    let same_glyph =
        || kinds.iter().enumerate().filter(|(_, other)| other.role == kind.role && other.shape == kind.shape);
    let is_first = same_glyph().next().is_some_and(|(first, _)| first == index);
    let owns_visible_item = is_first && same_glyph().any(|(other, _)| stage.legend_shows_kind(other));
    if !owns_visible_item {
        return None;
    }
    // Among the kinds that the user names, unrelated ones share a glyph, so the item names those that are in flight.
    let is_verbatim = netsplit_lab::capabilities_of(&run.scenario).has_verbatim_messages;
    let listed = same_glyph().filter(|(other, _)| !is_verbatim || stage.legend_shows_kind(*other));
    let labels = listed.map(|(_, other)| other.label.as_str()).collect::<Vec<_>>().join(", ");
    // The key lets the item keep the focus while other items come and go.
    let item = el("li")
        .key(format!("{} {}", kind.role, kind.shape))
        .attr("title", &labels)
        .child(message_glyph(kind))
        .child(el("span").child(link_first_term(if is_verbatim { &labels } else { &kind.label })));
    Some(item)
}

/// Renders a legend item with a group's dot, state and count.
fn state_group_item(group: &StateGroup, hues_are_shards: bool) -> El {
    let style_class = group.dot_style.css_class();
    let classes = format!("dot {style_class} {}", theme::hue_class(group.hue, hues_are_shards));
    let circle = el("circle").attr("r", if group.dot_style == DotStyle::Faint { "2.2" } else { "5" });
    el("li")
        .key(format!("{} {style_class}", group.state))
        .child(decorative_svg("-7 -7 14 14", classes).child(circle))
        .child(link_first_term(&group.state))
        .child(el("b").child(format::count(group.count)))
}

fn symbol_item((index, item): (usize, &LegendItem)) -> El {
    let shapes = item
        .swatch
        .iter()
        .map(|shape| with_style(el("path"), shape).attr("d", svg::path_data(&shape.figure)));
    let swatch = decorative_svg("0 0 18 18", "sample".to_owned()).children(shapes);
    el("li").key(format!("symbol {index}")).child(swatch).child(&item.label)
}

/// Gives an SVG element a shape's fill and stroke, in the colors of the current theme.
pub fn with_style(element: El, shape: &Shape) -> El {
    let attributes = svg::attributes(shape, &|color: Color| format!("var(--{})", color.token()));
    attributes.into_iter().fold(element, |element, (name, value)| element.attr(name, value))
}
