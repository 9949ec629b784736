//! Compiles the English language bundle, the systems' string literals and the exercises into `OUT_DIR`, so
//! that the crate can embed them.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("set by cargo")).join("../..");
    let out_dir = PathBuf::from(env::var("OUT_DIR").expect("set by cargo"));
    for source in
        ["crates/protocols", "crates/lab/lessons", netsplit_words::exercises::FOLDER, "static/locales"]
    {
        println!("cargo:rerun-if-changed={}", root.join(source).display());
    }
    let english =
        netsplit_words::load(&root, netsplit_words::ENGLISH).unwrap_or_else(|error| panic!("{error}"));
    fs::write(out_dir.join("words.txt"), english.bundle()).expect("OUT_DIR is writable");
    let literals = netsplit_words::literals::collect(&root).unwrap_or_else(|error| panic!("{error}"));
    fs::write(out_dir.join("literals.txt"), literals).expect("OUT_DIR is writable");
    let exercises = netsplit_words::exercises::bundle(&root).unwrap_or_else(|error| panic!("{error}"));
    fs::write(out_dir.join("exercises.json"), exercises).expect("OUT_DIR is writable");
}
