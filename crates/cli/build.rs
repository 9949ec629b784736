//! Embeds the web app in the binary if the `page` feature is enabled.
//!
//! The script lists the files in the repository's `dist/` directory, or in `$NETSPLIT_DIST` if that is set, and
//! writes them to `page.rs` as a table of paths and contents. `netsplit serve` includes that table.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-env-changed=NETSPLIT_DIST");
    if env::var_os("CARGO_FEATURE_PAGE").is_none() {
        return;
    }
    let default_dist = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../dist");
    let dist = env::var_os("NETSPLIT_DIST").map_or(default_dist, PathBuf::from);
    println!("cargo::rerun-if-changed={}", dist.display());
    let dist = dist.canonicalize().expect("the web app has not been built: run `cargo xtask build` first");

    let mut files = Vec::new();
    collect_files(&dist, &mut files);
    files.sort();
    let mut table = String::from("&[\n");
    for file in files {
        let url_path =
            file.strip_prefix(&dist).expect("the file is in dist").to_string_lossy().replace('\\', "/");
        let _ = writeln!(table, "    ({url_path:?}, include_bytes!({:?})),", file.display().to_string());
    }
    table.push(']');
    let out_dir = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(out_dir.join("page.rs"), table).expect("OUT_DIR is writable");
}

fn collect_files(directory: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("dist is readable").flatten() {
        let path = entry.path();
        if !path.is_dir() {
            files.push(path);
        } else if !path.ends_with("api") {
            // `api/` holds the JavaScript API, which the web app does not use.
            collect_files(&path, files);
        }
    }
}
