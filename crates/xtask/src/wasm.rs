//! Builds a crate into WebAssembly with JavaScript bindings. The stages are:
//!
//! 1. Cargo compiles the crate.
//! 2. wasm-bindgen, which xtask links as a library, generates the bindings.
//! 3. In a release build, wasm-opt optimizes the module.
//! 4. Unless the build is for `cargo xtask serve`, [`split`] moves most of the page into separate modules,
//!    called parts.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::UNIX_EPOCH;
use std::{fs, io};

use wasm_bindgen_cli_support::Bindgen;

use crate::page::copy_dir;
use crate::shell::{cargo, command, log, run};
use crate::split::MentionedIds;
use crate::split::parts::Parts;
use crate::workspace::{read_web_file, root, target_dir};
use crate::{Result, esbuild, setup, split};

/// The package of the web page. The output files are named after it, as in a Trunk build, so that a web
/// worker finds them under the same names in both builds.
pub const PAGE_PACKAGE: &str = "netsplit-web";
/// The package of the JavaScript API.
pub const API_PACKAGE: &str = "netsplit-wasm";

/// The compilation target.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The script in `web/` that loads parts at run time.
const PART_LOADER: &str = "parts.js";
const MENTIONED_IDS_EXTENSION: &str = "ids.json";
/// Unlike `RUSTFLAGS`, this variable only affects the WebAssembly target, so it causes no native rebuild.
const WASM_RUSTFLAGS_VAR: &str = "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS";

/// The trade-off between build time and download size.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BuildMode {
    /// An incremental build, for `cargo xtask serve`.
    Fast,
    /// The same build, but split like a release, so that `cargo xtask test` covers loading on demand.
    FastSplit,
    /// A build for deployment, with link-time optimization, wasm-opt and splitting.
    Release,
}

impl BuildMode {
    fn cargo_profile(self) -> &'static str {
        match self {
            BuildMode::Fast | BuildMode::FastSplit => "wasm-fast",
            BuildMode::Release => "wasm",
        }
    }
}

/// The folders with a package's WebAssembly and its bindings.
pub struct Program {
    /// The output of wasm-bindgen, which has one module with all exports.
    pub unprocessed: PathBuf,
    /// The files to publish.
    pub finished: PathBuf,
}

impl Program {
    /// Returns the message ids in each of the page's modules, or `None` if the page is not split.
    pub fn mentioned_ids(&self) -> Result<Option<MentionedIds>> {
        if self.finished == self.unprocessed {
            return Ok(None);
        }
        let path = self.finished.with_extension(MENTIONED_IDS_EXTENSION);
        let json = fs::read(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        serde_json::from_slice(&json).map_err(|error| format!("{}: {error}", path.display()))
    }
}

/// Builds [`PAGE_PACKAGE`] or [`API_PACKAGE`].
pub fn build(mode: BuildMode, package: &str) -> Result<Program> {
    if mode == BuildMode::Release {
        // A missing tool should fail now, and not after minutes of compiling.
        setup::ensure_wasm_opt()?;
    }
    compile(mode, package)?;
    let input = cargo_output(mode, package);
    let finished = target_dir().join("page").join(mode.cargo_profile()).join(package);
    let unprocessed = finished.with_extension("bindgen");
    regenerate(&unprocessed, &[&input], || generate_bindings(package, &input, &unprocessed))?;

    let is_split = mode != BuildMode::Fast && package == PAGE_PACKAGE;
    if !is_split && mode != BuildMode::Release {
        return Ok(Program { finished: unprocessed.clone(), unprocessed });
    }
    regenerate(&finished, &[&input, &root().join("web").join(PART_LOADER)], || {
        copy_dir(&unprocessed, &finished).map_err(|error| format!("{}: {error}", finished.display()))?;
        if mode == BuildMode::Release {
            optimize(package, &finished)?;
        }
        if is_split { split_page(&input, &finished) } else { Ok(()) }
    })?;
    Ok(Program { unprocessed, finished })
}

/// Empties `out_dir` and calls `generate` to fill it, unless `inputs` and xtask itself are unchanged since the last
/// time.
fn regenerate(out_dir: &Path, inputs: &[&Path], generate: impl FnOnce() -> Result) -> Result {
    let xtask = std::env::current_exe().map_err(|error| error.to_string())?;
    let mut stamp = String::new();
    for file in inputs.iter().copied().chain([xtask.as_path()]) {
        stamp += &file_stamp(file).map_err(|error| format!("{}: {error}", file.display()))?;
    }
    let stamp_path = out_dir.with_added_extension("stamp");
    if fs::read_to_string(&stamp_path).is_ok_and(|previous_stamp| previous_stamp == stamp) {
        return Ok(());
    }

    let io_error = |error: io::Error| format!("{}: {error}", out_dir.display());
    if out_dir.exists() {
        fs::remove_dir_all(out_dir).map_err(io_error)?;
    }
    fs::create_dir_all(out_dir).map_err(io_error)?;
    generate()?;
    fs::write(stamp_path, stamp).map_err(io_error)
}

/// Returns the path of the module that Cargo produces, which still has its function names.
fn cargo_output(mode: BuildMode, package: &str) -> PathBuf {
    // The page is a binary, which is named after its package. A library is named after its crate.
    let file_stem = if package == PAGE_PACKAGE { package.to_owned() } else { package.replace('-', "_") };
    target_dir().join(TARGET).join(mode.cargo_profile()).join(file_stem + ".wasm")
}

/// Returns a line with the size and modification time of a file.
fn file_stamp(file: &Path) -> io::Result<String> {
    let metadata = fs::metadata(file)?;
    let modified = metadata.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
    Ok(format!("{} bytes, modified {} ns\n", metadata.len(), modified.as_nanos()))
}

fn compile(mode: BuildMode, package: &str) -> Result {
    setup::ensure_wasm_target()?;
    log(&format!("{package}: compiling to WebAssembly (cargo, profile {})", mode.cargo_profile()));
    if mode == BuildMode::Release {
        log(&format!(
            "{package}: the last crate takes several minutes, because it optimizes the whole program"
        ));
    }
    let mut cargo = cargo();
    set_rustflags(&mut cargo);
    let is_page = package == PAGE_PACKAGE;
    cargo.args([
        if is_page { "rustc" } else { "build" },
        "--target",
        TARGET,
        "--profile",
        mode.cargo_profile(),
    ]);
    // Always selecting the page keeps the dependencies' features the same, so the API reuses their build.
    cargo.args(["-p", PAGE_PACKAGE]);
    if is_page {
        // `split` needs the relocations.
        cargo.args(["--bin", PAGE_PACKAGE, "--", "-Clink-arg=--emit-relocs"]);
    } else {
        cargo.args(["-p", package, "--lib"]);
    }
    run(&mut cargo)
}

/// Makes `command` compile WebAssembly with the page's flags. With any others, Cargo would recompile every crate.
pub fn set_rustflags(command: &mut Command) -> &mut Command {
    // With v0 mangling, a symbol includes its generic arguments. That shows which instance of a generic
    // function is in a part or a profile. The symbols are not shipped.
    let mut flags = String::from("-Csymbol-mangling-version=v0");

    // Remove the local registry path from panic locations, for privacy and for size. Cargo splits the flags
    // at spaces, so this is not possible if the path contains one.
    let cargo_home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo_home = cargo_home.or_else(|| std::env::home_dir().map(|home| home.join(".cargo")));
    if let Some(registry_path) = cargo_home.map(|home| home.join("registry/src").display().to_string())
        && !registry_path.contains(' ')
    {
        flags += &format!(" --remap-path-prefix={registry_path}=");
    }
    command.env(WASM_RUSTFLAGS_VAR, flags)
}

fn generate_bindings(package: &str, input: &Path, out_dir: &Path) -> Result {
    log(&format!("{package}: generating the JavaScript bindings (wasm-bindgen)"));
    let linked = fs::read(input).map_err(|error| format!("{}: {error}", input.display()))?;
    Bindgen::new()
        .input_bytes(package, split::without_relocations(&linked)?)
        .typescript(package == API_PACKAGE)
        // wasm-opt and `split` both need the function names. They are removed afterwards.
        .remove_name_section(false)
        .demangle(false)
        .remove_producers_section(true)
        .out_name(package)
        // The page passes a versioned URL to `init`. API users call `init()` and need the default path.
        .omit_default_module_path(package == PAGE_PACKAGE)
        .web(true)
        .and_then(|bindgen| bindgen.generate(out_dir))
        .map_err(|error| format!("wasm-bindgen: {error:#}"))
}

/// Runs wasm-opt on the module in `out_dir`, in place.
fn optimize(package: &str, out_dir: &Path) -> Result {
    let wasm_opt = setup::ensure_wasm_opt()?;
    log(&format!("{package}: optimizing the WebAssembly (wasm-opt), which takes a minute or two"));
    let module_path = out_dir.join(format!("{package}_bg.wasm"));
    // No feature flags are needed, because the module lists its features in a custom section.
    // Never add `--ignore-implicit-traps`: it moves loads ahead of the checks that guard their addresses.
    let options = [
        // Only the build calls these functions, and it uses the unprocessed module.
        "--remove-exports=draw_thumbnail",
        "--remove-exports=describe_catalog",
        "--remove-exports=measure_scorecard",
        "--remove-exports=word_scorecard",
        // `split` looks up a function's pointers by its name, so code must stay in its function. Higher levels inline
        // and merge functions, which saves only 1.5% of the compressed size.
        "-O1",
        // The first KiB of memory is unused. Saves 0.6%.
        "--low-memory-unused",
        // These stay within a function. Together they save about 1%.
        "--optimize-added-constants-propagate",
        "--simplify-locals",
        "--code-folding",
        "--merge-blocks",
        "--remove-unused-brs",
        "--coalesce-locals",
        "--reorder-locals",
        "--vacuum",
        // Grouping the methods of each type improves compression. Saves 0.6%.
        "--reorder-functions-by-name",
        // Validation takes a fifth of the time. `split` validates the page, and the tests run the API.
        "--no-validation",
        // `-g` keeps the function names for `split`.
        if package == PAGE_PACKAGE { "-g" } else { "--strip-debug" },
    ];
    run(command("node").arg(wasm_opt).args(options).arg(&module_path).arg("-o").arg(&module_path))
}

/// Replaces the page's module in `out_dir` with a main module and its parts.
fn split_page(linked_path: &Path, out_dir: &Path) -> Result {
    log(&format!("{PAGE_PACKAGE}: splitting the WebAssembly"));
    let io_error = |error: io::Error| format!("{}: {error}", out_dir.display());
    let module_path = out_dir.join(format!("{PAGE_PACKAGE}_bg.wasm"));
    let parts = Parts::load()?;
    let output = split::split(
        &fs::read(&module_path).map_err(io_error)?,
        &fs::read(linked_path).map_err(io_error)?,
        &parts,
    )?;
    let mentioned_ids = serde_json::json!(output.mentioned_ids).to_string();
    fs::write(out_dir.with_extension(MENTIONED_IDS_EXTENSION), mentioned_ids).map_err(io_error)?;

    // Keep the unsplit module and the placement of its functions next to `out_dir`, for profiling and
    // debugging.
    fs::rename(&module_path, out_dir.with_extension("named.wasm")).map_err(io_error)?;
    fs::write(out_dir.with_extension("pieces.txt"), &output.listing).map_err(io_error)?;
    fs::write(&module_path, &output.main_module).map_err(io_error)?;

    let version = &output.version;
    let mut url_properties = Vec::new();
    for (name, bytes) in &output.parts {
        let file = format!("{PAGE_PACKAGE}_{name}.wasm");
        fs::write(out_dir.join(&file), bytes).map_err(io_error)?;
        url_properties.push(format!("{name}: './{file}?v={version}'"));
    }

    let bindings_path = out_dir.join(format!("{PAGE_PACKAGE}.js"));
    let mut bindings = fs::read_to_string(&bindings_path).map_err(io_error)?;
    for (old_name, new_name) in &output.renamed_imports {
        bindings = patch(&bindings, &format!(" {old_name}:"), &format!(" {new_name}:"), 1)?;
    }
    let loader = read_web_file(PART_LOADER)?
        .replace("__PARTS__", &format!("{{ {} }}", url_properties.join(", ")))
        .replace("__BASES__", &serde_json::json!(parts.bases).to_string())
        .replace("__VERSION__", version);
    fs::write(&bindings_path, connect_to_loader(&bindings)? + &loader).map_err(io_error)?;
    esbuild::minify(&bindings_path)
}

/// Patches wasm-bindgen's `bindings` to call the part loader.
fn connect_to_loader(bindings: &str) -> Result<String> {
    // The loader defines the object `pieces`, which manages the parts. It adds an import to the main module,
    // and needs the module's exports.
    let bindings = patch(bindings, "= __wbg_get_imports();", "= pieces.imports(__wbg_get_imports());", 2)?;
    patch(&bindings, "wasm = instance.exports;", "wasm = instance.exports;\n    pieces.begin(instance);", 1)
}

/// Replaces `original` in `bindings`, where it must occur `count` times.
fn patch(bindings: &str, original: &str, patched: &str, count: usize) -> Result<String> {
    if bindings.matches(original).count() != count {
        return Err(format!(
            "expected `{original}` {count} time(s) in the bindings. Did wasm-bindgen change?"
        ));
    }
    Ok(bindings.replace(original, patched))
}
