//! Puts the English words beside the program's code: [`netsplit_words`] gathers them.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("set by cargo")).join("../..");
    let out = PathBuf::from(env::var("OUT_DIR").expect("set by cargo"));
    for source in ["crates/protocols", "crates/lab/lessons", "static/locales"] {
        println!("cargo:rerun-if-changed={}", root.join(source).display());
    }
    let words = netsplit_words::gather(&root, netsplit_words::ENGLISH).unwrap_or_else(|why| panic!("{why}"));
    fs::write(out.join("words.txt"), words.text()).expect("OUT_DIR is writable");
    let literals = netsplit_words::literals::gather(&root).unwrap_or_else(|why| panic!("{why}"));
    fs::write(out.join("literals.txt"), literals).expect("OUT_DIR is writable");
}
