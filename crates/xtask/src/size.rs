//! Reports the download size of the page's WebAssembly, and checks it against limits.
//!
//! The first table lists the main module and the parts that are loaded on demand (see [`crate::split`]). The
//! second attributes the code to crates. All limits are in bytes after Brotli compression.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use wasmparser::{Parser, Payload, TypeRef};

use crate::shell::{capture_output, command};
use crate::split::{self, PAGES_PART, SEARCH_PART, SHARED_PART, SHEETS_PART};
use crate::wasm::{self, BuildMode, PAGE_PACKAGE};
use crate::{Result, interpreter, page};

/// The base limit for the main module, which a first visit must download before the simulation starts. With
/// the allowances below, that takes 0.4 s at 20 Mbit/s, out of a startup budget of 1.5 s
/// (`cargo xtask start`).
const MAIN_MODULE_BASE_LIMIT: u64 = 1025 * 1000;
/// The amount by which each on-demand system raises the main module's limit, so that adding a system needs no
/// new limit. A system's declaration stays in the main module, and takes about 1.3 KB with five parameters.
const ALLOWANCE_PER_SYSTEM: u64 = 2 * 1000;
/// The limit for a system's part plus the shared part. This takes 0.1 s to download at 20 Mbit/s.
const SYSTEM_LIMIT: u64 = 250 * 1000;
/// The limit for the JavaScript interpreter with its guest scripts.
const INTERPRETER_LIMIT: u64 = 300 * 1000;

/// The number of rows in the table of crates.
const MAX_CRATE_ROWS: usize = 40;

/// The size of a file in bytes, uncompressed and compressed.
#[derive(Clone, Copy, Default)]
struct Sizes {
    raw: u64,
    gzip: u64,
    brotli: u64,
}

struct ModuleRow {
    name: String,
    sizes: Sizes,
    limit: u64,
}

/// Prints the report, and fails if a module exceeds its limit.
pub fn check() -> Result {
    let violations = report()?;
    if violations.is_empty() { Ok(()) } else { Err(violations.join("\n")) }
}

/// Prints the report for the release build in `dist/`. Returns a message for each module that exceeds its
/// limit.
pub fn report() -> Result<Vec<String>> {
    let rows = measure_modules()?;
    println!("WebAssembly download size in bytes: the page, and the systems that it loads on demand\n");
    println!("     raw     gzip   brotli  limit");
    let mut violations = Vec::new();
    let mut total = Sizes::default();
    for ModuleRow { name, sizes, limit } in rows {
        let Sizes { raw, gzip, brotli } = sizes;
        println!("{raw:>8} {gzip:>8} {brotli:>8} {limit:>6}  {name}");
        total.raw += raw;
        total.gzip += gzip;
        total.brotli += brotli;
        if brotli > limit {
            violations
                .push(format!("{name}: the compressed size of {brotli} bytes exceeds the limit of {limit}"));
        }
    }
    println!("{:>8} {:>8} {:>8}         total", total.raw, total.gzip, total.brotli);
    print_size_by_crate(total.brotli)?;
    Ok(violations)
}

fn measure_modules() -> Result<Vec<ModuleRow>> {
    let parts = find_parts()?;
    let system_count = parts
        .keys()
        .filter(|name| {
            ![SHARED_PART, SEARCH_PART, PAGES_PART, SHEETS_PART].contains(&name.as_str())
                && !name.starts_with(split::BOARD_PART_PREFIX)
        })
        .count() as u64;
    let mut rows = vec![ModuleRow {
        name: "page".to_owned(),
        sizes: measure(&page::dist().join(format!("{PAGE_PACKAGE}_bg.wasm")))?,
        limit: MAIN_MODULE_BASE_LIMIT + system_count * ALLOWANCE_PER_SYSTEM,
    }];
    let shared_path = parts.get(SHARED_PART).ok_or("the WebAssembly in dist/ has not been split")?;
    let shared_size = measure(shared_path)?.brotli;
    for (name, path) in parts {
        // A system is downloaded with the shared part, so its own part gets the rest of the limit.
        let limit = if name == SHARED_PART { SYSTEM_LIMIT } else { SYSTEM_LIMIT.saturating_sub(shared_size) };
        rows.push(ModuleRow { name, sizes: measure(&path)?, limit });
    }
    let sizes = measure(&page::dist().join(interpreter::FILE_NAME))?;
    rows.push(ModuleRow { name: "interpreter".to_owned(), sizes, limit: INTERPRETER_LIMIT });
    Ok(rows)
}

/// Returns the paths of the parts in `dist/`, by name. Their files are called `netsplit-web_NAME.wasm`.
fn find_parts() -> Result<BTreeMap<String, PathBuf>> {
    let mut parts = BTreeMap::new();
    for entry in fs::read_dir(page::dist()).map_err(|error| format!("dist/: {error}"))? {
        let path = entry.map_err(|error| error.to_string())?.path();
        let file = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let name =
            file.strip_prefix(PAGE_PACKAGE).and_then(|rest| rest.strip_prefix('_')?.strip_suffix(".wasm"));
        // The main module matches the same pattern, with the name `bg`.
        if let Some(name) = name.filter(|name| *name != "bg") {
            parts.insert(name.to_owned(), path);
        }
    }
    Ok(parts)
}

/// Compresses a file at the highest gzip and Brotli levels, using the compressors built into Node.js.
fn measure(file: &Path) -> Result<Sizes> {
    const SCRIPT: &str = "\
        const zlib = require('zlib'); \
        const bytes = require('fs').readFileSync(process.argv[1]); \
        const gzip = zlib.gzipSync(bytes, { level: 9 }); \
        const brotli = zlib.brotliCompressSync(bytes, { params: { \
            [zlib.constants.BROTLI_PARAM_QUALITY]: 11, \
            [zlib.constants.BROTLI_PARAM_LGWIN]: 24, \
            [zlib.constants.BROTLI_PARAM_SIZE_HINT]: bytes.length } }); \
        console.log(bytes.length, gzip.length, brotli.length)";
    let output = capture_output(command("node").args(["-e", SCRIPT]).arg(file))?;
    let numbers: Vec<u64> = output.split_whitespace().filter_map(|number| number.parse().ok()).collect();
    match numbers[..] {
        [raw, gzip, brotli] => Ok(Sizes { raw, gzip, brotli }),
        _ => Err(format!("expected three sizes from node, got `{output}`")),
    }
}

/// Prints each crate's code size before wasm-opt. The compressed size is an estimate, which assumes that a
/// crate's share of `total_brotli` equals its share of the code.
fn print_size_by_crate(total_brotli: u64) -> Result {
    let module_path = wasm::cargo_output(BuildMode::Release, PAGE_PACKAGE);
    let module = fs::read(module_path).map_err(|error| error.to_string())?;
    let functions =
        function_sizes(&module).map_err(|error| format!("could not parse the module: {error}"))?;
    let total_size: u64 = functions.iter().map(|(_, size)| size).sum();
    let mut size_by_crate: BTreeMap<String, u64> = BTreeMap::new();
    for (name, size) in &functions {
        *size_by_crate.entry(owning_crate(name)).or_default() += size;
    }
    let mut rows: Vec<_> = size_by_crate.into_iter().collect();
    rows.sort_by_key(|(_, size)| std::cmp::Reverse(*size));
    println!("\ncode before wasm-opt: {total_size} bytes in {} functions\n", functions.len());
    println!("   bytes  ≈brotli  crate");
    for (crate_name, size) in rows.into_iter().take(MAX_CRATE_ROWS) {
        println!("{size:>8} {:>8}  {crate_name}", size * total_brotli / total_size.max(1));
    }
    Ok(())
}

/// Returns the demangled name and the body size of each function that `module` defines.
fn function_sizes(module: &[u8]) -> wasmparser::Result<Vec<(String, u64)>> {
    let mut import_count = 0;
    let mut sizes = Vec::new();
    let mut names = BTreeMap::new();
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    import_count += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => sizes.push(body.range().len() as u64),
            Payload::CustomSection(section) => names.extend(split::read_function_names(&section)?),
            _ => {}
        }
    }
    // Defined functions are numbered after the imported ones.
    let indexed_sizes = (import_count..).zip(sizes);
    Ok(indexed_sizes.map(|(index, size)| (names.remove(&index).unwrap_or_default(), size)).collect())
}

/// Returns the crate to which a function's size is attributed: the first netsplit crate in its name, with
/// systems taking precedence. A library's generic function therefore counts as ours if it is instantiated
/// with our type.
fn owning_crate(function_name: &str) -> String {
    match function_name.find("netsplit_system_").or_else(|| function_name.find("netsplit_")) {
        Some(start) => split::leading_identifier(&function_name[start..]).to_owned(),
        None => format!("library {}", library_name(function_name)),
    }
}

/// Returns the first crate in the name of a third-party function.
fn library_name(function_name: &str) -> &str {
    let start = function_name.find(|c: char| c.is_ascii_lowercase()).unwrap_or(0);
    let identifier = split::leading_identifier(&function_name[start..]);
    // wasm-bindgen generates one such function per binding, to describe its types.
    if identifier.starts_with("__wbindgen_describe_") || identifier.starts_with("wbindgen_describe_") {
        "wasm_bindgen"
    } else {
        identifier
    }
}

#[cfg(test)]
mod tests {
    use super::owning_crate;

    #[test]
    fn functions_are_attributed_to_systems_then_our_crates_then_libraries() {
        assert_eq!(
            owning_crate("<netsplit_sim::Cluster<netsplit_system_raft::Node> as X>::step"),
            "netsplit_system_raft"
        );
        assert_eq!(owning_crate("alloc::vec::Vec<netsplit_parts::raft::Entry>::push"), "netsplit_parts");
        assert_eq!(owning_crate("netsplit_sim::queue::push"), "netsplit_sim");
        assert_eq!(owning_crate("core::fmt::write"), "library core");
        assert_eq!(owning_crate("__wbindgen_describe___wbg_log_1"), "library wasm_bindgen");
    }
}
