//! `netsplit cards`: draws a thumbnail of every gallery scenario and lesson. The web app's build runs this command.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::gallery::lessons;
use netsplit_lab::present::export::card::{HEIGHT, WIDTH, card};
use netsplit_lab::{Experiment, gallery};
use rayon::prelude::*;

use crate::{Failure, input, output};

/// Prints an SVG sprite sheet with one `<symbol>` per scenario. Each symbol has the id of its scenario.
pub(crate) fn run() -> Result<(), Failure> {
    let ids: Vec<&str> = gallery().iter().chain(lessons()).map(|entry| entry.id).collect();
    let symbols = ids.into_par_iter().map(draw_symbol).collect::<Result<String, Failure>>()?;
    output::print(&format!("<svg xmlns=\"http://www.w3.org/2000/svg\">\n{symbols}</svg>\n"))
}

fn draw_symbol(id: &str) -> Result<String, Failure> {
    let scenario = input::load_from_gallery(id)?;
    let mut experiment =
        Experiment::open(&scenario).map_err(|problems| Failure::invalid_scenario(id, &problems))?;
    experiment.disable_snapshots();
    let frame = experiment.seek_to_thumbnail();
    let color_nodes_by_shard = hues_are_shards(&scenario);
    let thumbnail = card(&frame, &experiment.instance().legend(), color_nodes_by_shard);
    Ok(format!("<symbol id=\"{id}\" viewBox=\"0 0 {WIDTH} {HEIGHT}\">{thumbnail}</symbol>\n"))
}
