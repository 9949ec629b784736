//! `netsplit cards`: draws a thumbnail of every gallery scenario and lesson.

use netsplit_lab::gallery;
use netsplit_lab::gallery::lessons;
use netsplit_lab::teach::story::thumbnail_symbol;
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
    thumbnail_symbol(id, &scenario).map_err(|problems| Failure::invalid_scenario(id, &problems))
}
