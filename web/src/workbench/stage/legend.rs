//! The legend below the stage. It has one line, and the style sheet hides the entries that do not fit.

use netsplit_lab::LegendEntry;
use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::catalog::ids::Role;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::stage::plain_legend;
use netsplit_lab::stage::{LegendItem, MAX_LEGEND_ITEMS};

use super::board::takes_turns;
use super::crowd::{self, DotStyle, StateGroup};
use super::layout::is_huge_graph;
use super::model::StageState;
use super::theme;
use crate::session::context::ui::Ui;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{decorative_svg, lost_message_glyph, message_glyph};
use crate::ui::widgets::shapes::shape_element;
use crate::ui::widgets::terms::link_first_term;

/// Renders the legend: a crowd's node states, the picture's symbols, and the message kinds that are currently visible.
pub fn legend(run: &Run, ui: &Ui, stage: &StageState) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let is_crowd = stage.renderer.draws_crowd(&run.frame);
    let mut groups = if is_crowd { crowd::group_by_state(&run.frame) } else { Vec::new() };
    if groups.len() > MAX_LEGEND_ITEMS {
        // There is no room for each color of a state.
        merge_colors(&mut groups);
    }
    // A count is not informative if all nodes are in the same state.
    let groups = if groups.len() > 1 { groups.as_slice() } else { &[] };
    let mut samples = stage.legend_symbols();
    let scene = &stage.renderer.snapshot().scene;
    // The symbols that follow the board's samples belong to the map, which a crowd does not use.
    let mut symbols = samples.split_off(scene.legend.len().min(samples.len()));
    if is_crowd {
        symbols.clear();
    }
    let is_board_visible = !takes_turns(run, ui) || stage.board.is_in_front || stage.board.fills_stage;
    samples.retain(|item| is_board_visible && !groups.iter().any(|group| group.state == item.label));
    let hues_are_shards = hues_are_shards(&run.scenario);
    // A huge graph does not draw its messages.
    let mut messages = if is_huge_graph(&run.frame) { Vec::new() } else { message_items(session, stage) };
    if stage.legend_shows_lost() {
        messages
            .push(el("li").key(String::new()).child(lost_message_glyph()).child(raw_message("stage-lost")));
    }
    if stage.renderer.picture().is_board_only {
        messages.clear();
    }
    match run.screen_layout.large_room.filter(|_| !stage.board.fills_stage) {
        Some(room) if room.shows_board => (symbols, messages) = Default::default(),
        // Only machines, streams and topologies use the board's samples on the map.
        Some(_) if scene.machines.is_empty() && scene.stream.is_none() && scene.topology.is_none() => {
            samples.clear()
        }
        _ => {}
    }
    // The board's samples come first. Messages then share the room with the map's symbols.
    let room = MAX_LEGEND_ITEMS.saturating_sub(groups.len());
    samples.truncate(room);
    let room = room - samples.len();
    symbols.truncate(room - messages.len().min(room.div_ceil(2)));
    messages.truncate(room - symbols.len());
    el("ul")
        .class("legend")
        .optional_attr("tabindex", (browser::is_phone() && !ui.narrates(run)).then_some("0"))
        .attr("aria-label", raw_message("label-legend"))
        .children(groups.iter().take(MAX_LEGEND_ITEMS).map(|group| state_group_item(group, hues_are_shards)))
        .children(samples.iter().chain(&symbols).enumerate().map(symbol_item))
        .children(messages)
}

/// Merges neighboring groups that differ only in their color.
fn merge_colors(groups: &mut Vec<StateGroup>) {
    groups.dedup_by(|next, first| {
        let is_alike = (&next.state, next.dot_style) == (&first.state, first.dot_style);
        if is_alike {
            first.count += next.count;
        }
        is_alike
    });
}

/// Renders an item for each visible kind of message, those between servers first. Kinds with the same glyph or the same
/// plain name share an item, whose tooltip has their real names.
fn message_items(session: &Session, stage: &StageState) -> Vec<El> {
    let plain = plain_legend(session.experiment());
    let kind = |index: usize| plain.get(index).unwrap_or(&session.legend[index]);
    let mut visible: Vec<usize> =
        (0..session.legend.len()).filter(|index| stage.legend_shows_kind(*index)).collect();
    netsplit_lab::small::sort_by_key(&mut visible, |index| u64::from(kind(*index).role() == Role::Client));
    // Among the kinds that the user names, unrelated ones share a glyph.
    let is_verbatim = netsplit_lab::capabilities_of(&session.scenario).has_verbatim_messages;
    let mut items = Vec::new();
    while let Some(first) = visible.first().map(|index| kind(*index)) {
        let is_alike = |other: &LegendEntry| {
            other.label == first.label || (&other.role, &other.shape) == (&first.role, &first.shape)
        };
        let alike = visible.extract_if(.., |index| is_alike(kind(*index)));
        let names = alike.map(|index| session.legend[index].label.as_str()).collect::<Vec<_>>().join(", ");
        // The key lets the item keep the focus while other items come and go.
        let item = el("li")
            .key(format!("{} {}", first.role, first.shape))
            .attr("title", &names)
            .child(message_glyph(first))
            .child(el("span").child(link_first_term(if is_verbatim { &names } else { &first.label })));
        items.push(item);
    }
    items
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
    let shapes = item.swatch.iter().map(shape_element);
    let swatch = decorative_svg("0 0 18 18", "sample".to_owned()).children(shapes);
    el("li").key(format!("symbol {index}")).child(swatch).child(&item.label)
}
