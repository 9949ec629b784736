//! Compiles the English language bundle and the exercises into `OUT_DIR`, so that the crate can embed them.

use std::path::PathBuf;
use std::{env, fs};

use netsplit_words::{ENGLISH, exercises};

fn main() -> Result<(), String> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("set by cargo")).join("../..");
    let out_dir = PathBuf::from(env::var("OUT_DIR").expect("set by cargo"));

    // Cargo recompiles this crate whenever the script runs, so watch only what it reads. A new system changes the
    // manifest of `protocols`.
    // A new `en.ftl` file or `stories` folder is only detected when one of the watched files next changes.
    let mut sources = vec![root.join("crates/protocols/Cargo.toml"), root.join(exercises::FOLDER)];
    sources.extend(netsplit_words::english_sources(&root)?);
    for source in sources {
        println!("cargo::rerun-if-changed={}", source.display());
    }

    for (name, content) in [
        ("words.txt", netsplit_words::load(&root, ENGLISH)?.bundle()),
        ("exercises.json", exercises::bundle(&root)?),
    ] {
        fs::write(out_dir.join(name), content).map_err(|error| format!("{name}: {error}"))?;
    }
    Ok(())
}
