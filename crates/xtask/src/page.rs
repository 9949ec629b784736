//! Assembles `dist/`, the static site, from the WebAssembly build and the generated assets. Also packages the
//! JavaScript API.

use std::path::{Path, PathBuf};
use std::time::Instant;
use std::{fs, io};

use crate::cards::Cache;
use crate::languages::Languages;
use crate::shell::log;
use crate::wasm::{self, API_PACKAGE, BuildMode, PAGE_PACKAGE};
use crate::workspace::{root, target_dir};
use crate::{
    Result, cards, editor, embed_script, entry_page, excerpts, gallery, interpreter, manual, offline,
    scenario_pages, scorecards, sitemap,
};

/// The file with the programming exercises.
pub const EXERCISES_FILE: &str = "exercises.json";

/// Returns the path of the output folder.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Builds the page into `dist/`. The sitemap and the link previews' images need `site_url`, the public URL.
pub fn build(mode: BuildMode, site_url: Option<&str>) -> Result {
    build_into(&dist(), mode, site_url)
}

/// Like [`build`], but replaces the folder `out_dir` instead of `dist/`.
pub fn build_into(out_dir: &Path, mode: BuildMode, site_url: Option<&str>) -> Result {
    let start = Instant::now();
    let program = wasm::build(mode, PAGE_PACKAGE)?;

    // Assemble the site in a staging folder, so that a failed build leaves the previous one intact.
    let folder_name = out_dir.file_name().unwrap_or_default().display();
    log(&format!("page: assembling {folder_name}/"));
    let io_error = |error: io::Error| format!("could not write {folder_name}/: {error}");
    let staging = target_dir().join("page-staging");
    if staging.exists() {
        fs::remove_dir_all(&staging).map_err(io_error)?;
    }
    copy_dir(&program.finished, &staging).map_err(io_error)?;
    interpreter::write(&staging)?;

    let languages = Languages::load()?;
    let language_bytes = languages.write_files(&staging)?;
    let excerpts =
        program.mentioned_ids()?.map(|ids| excerpts::write(&staging, &languages, &ids)).transpose()?;
    editor::write(&staging)?;
    offline::write_dialog(&staging, &languages)?;
    write_exercises(&staging)?;
    let scenarios = gallery::load()?;
    scenario_pages::write(&staging, site_url, &scenarios)?;
    // Drawing every thumbnail again would double the time from an edit to the new page.
    let cache = if mode == BuildMode::Fast { Cache::Reuse } else { Cache::Refresh };
    cards::write(&staging, &program.unprocessed, &languages, cache, mode == BuildMode::Release)?;
    scorecards::write(&staging, &program.unprocessed, &languages, cache)?;
    let redirects = manual::write(&staging, site_url, &program.unprocessed, &scenarios)?;

    let index_html = entry_page::build(&staging, site_url, &languages, &language_bytes, excerpts.as_ref())?;
    fs::write(staging.join("index.html"), index_html).map_err(io_error)?;
    offline::write_worker(&staging, &languages)?;
    if let Some(site_url) = site_url {
        sitemap::write(&staging, site_url).map_err(io_error)?;
    }
    // These come last, so that neither the offline copy nor the sitemap lists them.
    redirects.iter().try_for_each(|redirect| redirect.write(&staging))?;
    // This file stops GitHub Pages from running the site through Jekyll.
    fs::write(staging.join(".nojekyll"), "").map_err(io_error)?;

    replace_dir(&staging, out_dir).map_err(io_error)?;
    log(&format!("page: built {folder_name}/ in {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}

/// Builds the JavaScript API as an npm package in `dist/api/`. `npm pack dist/api` creates its archive.
pub fn build_api(mode: BuildMode) -> Result {
    let wasm_dir = wasm::build(mode, API_PACKAGE)?.finished;
    let out_dir = dist().join("api");
    let io_error = |error: io::Error| format!("dist/api: {error}");
    copy_dir(&wasm_dir, &out_dir).map_err(io_error)?;
    copy_dir(&root().join("crates/wasm/npm"), &out_dir).map_err(io_error)?;
    interpreter::write(&out_dir)?;
    embed_script::write_for_package(&out_dir)?;
    fs::copy(root().join("web/embed.d.ts"), out_dir.join("embed.d.ts")).map_err(io_error)?;

    let manifest = fs::read_to_string(out_dir.join("package.json")).map_err(io_error)?;
    let manifest = manifest.replace("__VERSION__", env!("CARGO_PKG_VERSION"));
    fs::write(out_dir.join("package.json"), manifest).map_err(io_error)?;

    let declarations = fs::read_to_string(out_dir.join("netsplit-wasm.d.ts")).map_err(io_error)?;
    fs::write(out_dir.join("index.d.ts"), portable_declarations(&declarations)).map_err(io_error)?;
    log("api: built dist/api/");
    Ok(())
}

/// Trims wasm-bindgen's TypeScript declarations, so that they compile with only the ES2022 library.
///
/// This removes the initialization functions at the end, which use browser types, and the `Symbol.dispose`
/// methods, which are newer than ES2022.
fn portable_declarations(generated: &str) -> String {
    let without_init = generated.split("export type InitInput").next().unwrap_or_default();
    let lines: Vec<&str> = without_init.lines().filter(|line| !line.contains("[Symbol.dispose]")).collect();
    lines.join("\n") + "\n"
}

/// Writes the assets that Trunk cannot generate itself: the language files, scenario pages, thumbnails and manual.
pub fn write_assets_for_trunk(out_dir: &Path) -> Result {
    interpreter::write(out_dir)?;
    let languages = Languages::load()?;
    languages.write_files(out_dir)?;
    editor::write(out_dir)?;
    languages.write_selector_script(out_dir)?;
    embed_script::write(out_dir, &languages, None, None)?;
    embed_script::write_for_app(out_dir, &languages)?;
    write_exercises(out_dir)?;
    let scenarios = gallery::load()?;
    scenario_pages::write(out_dir, None, &scenarios)?;
    // Trunk has already put its WebAssembly into the folder.
    let has_program = out_dir.join(format!("{PAGE_PACKAGE}_bg.wasm")).exists();
    let program = if has_program {
        out_dir.to_owned()
    } else {
        wasm::build(BuildMode::Fast, PAGE_PACKAGE)?.unprocessed
    };
    cards::write(out_dir, &program, &languages, Cache::Reuse, false)?;
    scorecards::write(out_dir, &program, &languages, Cache::Reuse)?;
    let redirects = manual::write(out_dir, None, &program, &scenarios)?;
    redirects.iter().try_for_each(|redirect| redirect.write(out_dir))
}

/// Writes the programming exercises, which the page downloads when the editor opens.
fn write_exercises(out_dir: &Path) -> Result {
    let path = out_dir.join(EXERCISES_FILE);
    let bundle = netsplit_words::exercises::bundle(&root())?;
    fs::write(&path, bundle).map_err(|error| format!("{}: {error}", path.display()))
}

/// Hashes the concatenation of `contents` for use in a cache-busting URL. Returns the top 44 bits of its
/// 64-bit FNV-1a hash, as eleven hexadecimal digits.
pub fn content_hash(contents: &[&[u8]]) -> String {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0100_0000_01b3;
    let bytes = contents.iter().copied().flatten();
    let hash = bytes.fold(OFFSET_BASIS, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(PRIME));
    format!("{:011x}", hash >> 20)
}

/// Moves the directory `from` to `to`, replacing any existing directory.
fn replace_dir(from: &Path, to: &Path) -> io::Result<()> {
    if to.exists() {
        fs::remove_dir_all(to)?;
    }
    // Renaming fails if the two paths are on different file systems.
    fs::rename(from, to).or_else(|_| copy_dir(from, to).and_then(|()| fs::remove_dir_all(from)))
}

/// Copies the contents of `from` into `to`, recursively.
pub fn copy_dir(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_dir(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}
