//! The board of a story or a lesson about a design. It shows the inside of the parts that matter at the moment.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Category;

use super::spotlight::part_of_subject;
use crate::build::design::kinds::category_of;
use crate::build::design::mechanism::{Breaker, Gauge, Mechanism, Share};
use crate::build::design::status::Status;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::decorative_svg;
use crate::ui::widgets::svg::path;

const MAX_PARTS: usize = 2;
pub const MAX_GAUGES: usize = 3;
/// A board with at most this many gauges and breakers has larger cells.
const MAX_ROOMY_ROWS: usize = 4;
/// With more things than this, each cell stands for several.
const MAX_CELLS: u64 = 100;

/// Chooses the parts for the board: those that `subjects` name, then the bottleneck, then the services.
pub fn parts_to_show(status: &Status, subjects: &[String]) -> Vec<usize> {
    let parts = &status.design.parts;
    let named = subjects
        .iter()
        .filter_map(|subject| parts.iter().position(|part| part.name == part_of_subject(subject)));
    let troubled = status.blocked.map(|(service, _)| service).into_iter().chain(status.bottleneck);
    let services = (0..parts.len()).filter(|index| category_of(&parts[*index]) == Category::Service);
    let mut chosen = Vec::new();
    for part in named.chain(status.findings.iter().map(|harm| harm.part)).chain(troubled).chain(services) {
        if chosen.len() < MAX_PARTS && !chosen.contains(&part) {
            chosen.push(part);
        }
    }
    netsplit_lab::small::sort_by_key(&mut chosen, |part| *part as u64);
    chosen
}

pub(super) fn board(status: &Status) -> Option<El> {
    let panel = |mechanism: &Mechanism| {
        el("section")
            .child(el("h2").child(status.design.parts[mechanism.part].label().to_owned()))
            .children(mechanism.breakers.iter().map(breaker))
            .children(mechanism.gauges.iter().take(MAX_GAUGES).map(gauge))
    };
    let panels = status.mechanisms.iter().filter(|it| !it.gauges.is_empty()).map(panel);
    let rows: usize =
        status.mechanisms.iter().map(|it| it.gauges.len().min(MAX_GAUGES) + it.breakers.len()).sum();
    let board = el("div")
        .class(if rows <= MAX_ROOMY_ROWS { "build-board roomy" } else { "build-board" })
        .attr("role", "group")
        .attr("tabindex", "0");
    (!status.mechanisms.is_empty())
        .then(|| board.attr("aria-label", raw_message("mechanism-name")).children(panels))
}

/// Returns the number of things that each cell of a gauge stands for.
pub fn cell_unit(gauge: &Gauge) -> u64 {
    let total: u64 = gauge.shares.iter().map(|share| share.count).sum();
    let mut units = (0..).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    units.find(|unit| total <= unit * MAX_CELLS).unwrap_or(1)
}

pub fn cell_count(share: &Share, unit: u64) -> u64 {
    ((share.count + unit / 2) / unit).max(share.count.min(1))
}

pub fn unit_label(unit: u64) -> Option<String> {
    (unit > 1).then(|| translate("mechanism-scale", &[("number", format::count(unit))]))
}

fn gauge(gauge: &Gauge) -> El {
    let unit = cell_unit(gauge);
    let cells = |share: &Share| {
        let tone = share.tone;
        (0..cell_count(share, unit)).map(move |_| el("i").class(tone))
    };
    let key = |share: &Share| el("span").child(el("i").class(share.tone)).child(&share.label);
    let unit = unit_label(unit).map(|label| el("small").child(label));
    let shares = Vec::from_iter(gauge.shares.iter().map(|share| share.label.as_str())).join(", ");
    el("div")
        .class("build-gauge")
        .attr("role", "img")
        .attr(
            "aria-label",
            translate("mechanism-spoken", &[("title", gauge.title.clone()), ("shares", shares)]),
        )
        .child(el("p").child(el("b").child(&gauge.title)).children(gauge.shares.iter().map(key)).child(unit))
        .child(el("div").attr("aria-hidden", true).children(gauge.shares.iter().flat_map(cells)))
}

/// Draws a breaker as an electrical switch.
fn breaker(breaker: &Breaker) -> El {
    let lever = if breaker.is_open { "L27 2" } else { "H30" };
    let switch = decorative_svg("0 0 40 18", String::new())
        .child(path("", format!("M0 13H10{lever}M30 13H40M10 10v6M30 10v6")));
    el("p")
        .class(if breaker.is_open { "build-breaker open" } else { "build-breaker" })
        .child(switch)
        .child(&breaker.label)
}
