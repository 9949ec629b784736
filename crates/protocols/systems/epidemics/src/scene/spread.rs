//! The board that counts the sites that the newest update had reached after each cycle.

use netsplit_sim::scene::{
    Board, Chip, Column, Fill, Header, Note, Row, Scene, SceneContext, Table, Tone, count,
};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::{MAX_LABELED_SITES, REACHED_HUE, SPREADING_HUE, Sites, Update};
use crate::site::Site;
use crate::{Config, Interest, RumorMode};

const COLUMNS: u64 = 12;

/// The progress of an update.
#[derive(Default)]
struct Progress {
    /// The number of cycles that one column stands for.
    cycles_per_column: u64,
    /// The number of sites first reached in each column, up to the present.
    arrivals: Vec<u64>,
}

impl Progress {
    fn of(sites: &Sites<'_>, update: Update, context: &SceneContext<'_>) -> Self {
        let now = context.now();
        let cycle = sites.first().map_or(1, |(_, site)| site.config.cycle);
        let true_time = |(node, site): &(usize, &Site)| {
            let arrival = site.trail.arrival.filter(|arrival| arrival.version == update.version)?;
            Some(now.saturating_sub(context.status(*node as u32).elapsed.saturating_sub(arrival.at)))
        };
        let times: Vec<Nanos> = sites.iter().filter_map(true_time).collect();
        let start = times.iter().copied().min().unwrap_or(now);
        let last_cycle = times.iter().max().map_or(0, |last| (last - start) / cycle);
        let cycles_per_column = last_cycle / COLUMNS + 1;
        let column =
            |time: Nanos| (time.saturating_sub(start) / cycle / cycles_per_column).min(COLUMNS - 1) as usize;
        let mut arrivals = vec![0; column(now) + 1];
        for time in &times {
            arrivals[column(*time)] += 1;
        }
        // A site that has restarted no longer knows when the update arrived.
        arrivals[0] += update.reached.saturating_sub(times.len() as u64);
        Self { cycles_per_column, arrivals }
    }
}

/// Adds the board and the legend.
pub(super) fn add(scene: &mut Scene, sites: &Sites<'_>, update: Option<Update>, context: &SceneContext<'_>) {
    let total = sites.len() as u64;
    let progress = update.map(|update| Progress::of(sites, update, context)).unwrap_or_default();
    let is_dead = update.is_some_and(|update| update.spreading == 0 && update.reached < total);
    let columns = (1..=COLUMNS).map(|column| count(column * progress.cycles_per_column.max(1)));
    let mut table =
        Table::new(text!("scene-epidemics-spread"), columns.map(Header::new).map(Column::new).collect())
            .corner(text!("scene-epidemics-cycle"));
    let names = [
        text!("scene-epidemics-row-new"),
        text!("scene-epidemics-row-reached"),
        text!("scene-epidemics-row-missed"),
    ];
    table.rows = names.map(|name| Row::new(Header::new(name), Vec::new())).into();
    let mut reached = 0;
    for (column, new) in progress.arrivals.iter().enumerate() {
        reached += new;
        let is_latest = column + 1 == progress.arrivals.len();
        for (row, chip) in table.rows.iter_mut().zip(chips(*new, reached, total, is_latest, is_dead)) {
            row.cells.push(vec![chip]);
        }
    }
    for row in &mut table.rows {
        row.cells.resize(COLUMNS as usize, Vec::new());
    }
    if is_dead {
        table.rows[2].note = Note::new(text!("scene-epidemics-died"), Tone::Warning);
    }
    scene.board = Some(Board::Views(
        table.subtitle(sites.first().map_or_else(String::new, |(_, site)| stop_rule(&site.config))),
    ));
    let is_labeled = sites.len() <= MAX_LABELED_SITES;
    let fill = if is_labeled { Fill::Tinted } else { Fill::Solid };
    scene.legend = vec![
        Chip::new(text!("scene-epidemics-row-reached")).hue(REACHED_HUE).fill(fill),
        Chip::new(text!("scene-epidemics-row-missed")).fill(fill),
    ];
    if is_labeled {
        scene
            .legend
            .insert(0, Chip::new(text!("scene-epidemics-legend-spreading")).hue(SPREADING_HUE).fill(fill));
    }
}

/// Says when a site stops spreading a rumor.
fn stop_rule(config: &Config) -> String {
    match (config.interest, config.feedback) {
        _ if config.rumors == RumorMode::Off => String::new(),
        (Interest::Counter, true) => text!("scene-epidemics-stops-counter", count = config.k),
        (Interest::Counter, false) => text!("scene-epidemics-stops-blind-counter", count = config.k),
        (Interest::Coin, true) => text!("scene-epidemics-stops-coin", k = config.k),
        (Interest::Coin, false) => text!("scene-epidemics-stops-blind-coin", k = config.k),
    }
}

/// Returns one column: the sites that are newly reached, reached in total, and not reached.
fn chips(new: u64, reached: u64, total: u64, is_latest: bool, is_dead: bool) -> [Chip; 3] {
    let missed = total.saturating_sub(reached);
    let id = |id: &'static str| if is_latest { id } else { "" };
    let tone = match missed {
        0 if is_latest => Tone::Good,
        1.. if is_latest && is_dead => Tone::Warning,
        _ => Tone::Normal,
    };
    let percent = (100 * reached / total.max(1)).min(100) as u8;
    [
        Chip::new(format!("+{}", count(new))).hue(SPREADING_HUE).fill(if new > 0 {
            Fill::Tinted
        } else {
            Fill::Missing
        }),
        Chip::new(count(reached)).hue(REACHED_HUE).fill(Fill::Partial(percent)).id(id("reached")),
        Chip::new(count(missed)).fill(Fill::Tinted).tone(tone).id(id("missed")),
    ]
}
