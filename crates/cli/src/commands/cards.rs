//! `netsplit cards`: the small pictures of the gallery's scenarios in one SVG file. The page's build asks for it.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::export::card::{HEIGHT, WIDTH, card};
use netsplit_lab::gallery::lessons;
use netsplit_lab::{Experiment, GalleryEntry, gallery};
use rayon::prelude::*;

use crate::{Failure, input, output};

/// Prints the file: a symbol for each scenario, named like it.
pub(crate) fn run() -> Result<(), Failure> {
    let all: Vec<&GalleryEntry> = gallery().iter().chain(lessons()).collect();
    let cards: Result<String, Failure> = all.par_iter().map(|entry| symbol(entry)).collect();
    output::raw(&format!("<svg xmlns=\"http://www.w3.org/2000/svg\">\n{}</svg>\n", cards?))
}

fn symbol(entry: &GalleryEntry) -> Result<String, Failure> {
    let id = entry.id;
    let scenario = input::read(&format!("gallery:{id}"))?;
    let mut x =
        Experiment::open(&scenario).map_err(|problems| Failure::Input(format!("{id}:\n{problems}")))?;
    x.keep_no_copies();
    let picture = card(&x.telling(), &x.legend(), hues_are_shards(&scenario));
    Ok(format!("<symbol id=\"{id}\" viewBox=\"0 0 {WIDTH} {HEIGHT}\">{picture}</symbol>\n"))
}
