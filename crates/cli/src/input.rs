//! Loads scenarios from files, links, the gallery and standard input.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use netsplit_history::encoding;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::{files, import};
use netsplit_lab::gallery;
use netsplit_lab::run::code::recording::{self, Recording};
use netsplit_lab::run::script;
use netsplit_lab::run::script::ScriptScenario;
use netsplit_lab::scenario::url_params::{self, UrlTarget};
use netsplit_lab::scenario::{self, Decoded, Scenario, limits};

use crate::{Failure, duplicate_keys, hints, output_file};

/// How the files of spreadsheets start: `.xlsx` and `.ods`, which are zip archives, and `.xls`.
const WORKBOOK_SIGNATURES: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// A valid scenario.
pub(crate) struct LoadedScenario {
    pub scenario: Scenario,
    /// Warnings about the file's text, which the parsed scenario no longer shows.
    pub warnings: Vec<String>,
}

/// Loads and validates the scenario that a command-line argument refers to.
pub(crate) fn load_scenario(source: &str) -> Result<LoadedScenario, Failure> {
    let scenario = if let Some(id) = source.strip_prefix("gallery:") {
        load_from_gallery(id)?
    } else if !Path::new(source).exists() && gallery::find(source).is_some() {
        // The `gallery:` prefix is optional, unless a file has the same name.
        load_from_gallery(source)?
    } else if is_link(source) {
        decode_link(source)?
    } else if let Some(hint) = hints::for_missing_file(source) {
        return Err(Failure::with_context(source, hint));
    } else {
        let text = read_text(source)?;
        if text.starts_with(recording::SIGNATURE) {
            Recording::parse(&text).map_err(|problems| Failure::invalid_scenario(source, &problems))?.load()
        } else if Path::new(source).extension().is_some_and(|it| it.eq_ignore_ascii_case("sql")) {
            let ScriptScenario { scenario, remarks: warnings } =
                script::scenario_for(&text).map_err(|reason| Failure::with_context(source, reason))?;
            return Ok(LoadedScenario { scenario, warnings });
        } else if files::is_link(&text) {
            decode_link(text.trim())?
        } else {
            return load_document(&text, source)
                .map_err(|failure| hints::for_contents(source, &text).unwrap_or(failure));
        }
    };
    Ok(LoadedScenario { scenario, warnings: Vec::new() })
}

fn load_document(text: &str, source: &str) -> Result<LoadedScenario, Failure> {
    let converted = import_text(text, source)?;
    let scenario = if converted == text && files::as_figure(text).is_none() {
        parse_scenario(text, source)?
    } else {
        netsplit_lab::run::import::read(text, &converted)
            .map_err(|problems| Failure::invalid_scenario(source, &problems))?
    };
    Ok(LoadedScenario { scenario, warnings: duplicate_keys::warnings(&converted) })
}

pub(crate) fn load_from_gallery(id: &str) -> Result<Scenario, Failure> {
    let entry = gallery::find(id).ok_or_else(|| {
        Failure::BadInput(format!("unknown gallery scenario \"{id}\". {}", hints::for_name(id)))
    })?;
    parse_scenario(entry.json, id)
}

/// Returns the scenario that the web app would open for `link`. Nothing is downloaded.
pub(crate) fn decode_link(link: &str) -> Result<Scenario, Failure> {
    match url_params::target(link) {
        UrlTarget::Gallery(id) => load_from_gallery(&id),
        UrlTarget::Source(url) => Err(Failure::BadInput(format!(
            "this link loads its scenario from {url}, and netsplit does not download files. Download the file and pass its path instead."
        ))),
        UrlTarget::Link | UrlTarget::Nothing => match scenario::decode(link, catalog()) {
            Decoded::Scenario(scenario) => Ok(*scenario),
            Decoded::Nothing => Err(Failure::bad_input(
                "this link does not contain a scenario. Copy the whole link, including the part after \"#\".",
            )),
            Decoded::Broken(error) => Err(Failure::BadInput(error.to_string())),
        },
    }
}

/// Opens a file for reading, and protects it from the command's outputs.
pub(crate) fn open_file(path: &Path) -> io::Result<File> {
    File::open(path).inspect(|_| output_file::protect(path))
}

/// Reads up to `length` bytes to find out what kind of file this is, without making it an input.
pub(crate) fn peek(path: &Path, length: u64) -> Option<Vec<u8>> {
    // Reading from a pipe would block, or take the data from its reader.
    if !path.is_file() {
        return None;
    }
    let mut start = Vec::new();
    File::open(path).ok()?.take(length).read_to_end(&mut start).ok()?;
    Some(start)
}

/// Opens a file, or standard input if `path` is `-`.
pub(crate) fn open(path: &str) -> Result<Box<dyn Read>, Failure> {
    if path == "-" {
        // The shell may have connected standard input to a file.
        output_file::protect(Path::new("/dev/stdin"));
        return Ok(Box::new(io::stdin()));
    }
    let file = open_file(Path::new(path)).map_err(|error| Failure::with_context(path, error))?;
    Ok(Box::new(file))
}

/// Reads a text file, such as a scenario or an exercise. Reading stops as soon as it exceeds the size limit.
pub(crate) fn read_text(path: &str) -> Result<String, Failure> {
    let decoded = encoding::decode(open(path)?).map_err(|error| Failure::with_context(path, error))?;
    let (kind, max_bytes) = if decoded.preview().starts_with(recording::SIGNATURE) {
        ("recording", recording::MAX_BYTES)
    } else {
        ("scenario", limits::DOCUMENT_BYTES)
    };
    let text = decoded.read_up_to(max_bytes).map_err(|error| Failure::with_context(path, error))?;
    if text.len() > max_bytes {
        let reason = format!("the file exceeds the size limit for a {kind} ({max_bytes} bytes)");
        return Err(hints::for_contents(path, &text).unwrap_or_else(|| Failure::with_context(path, reason)));
    }
    Ok(text)
}

/// Reads a class list or a gradebook.
pub(crate) fn read_table(path: &str) -> Result<String, Failure> {
    if peek(Path::new(path), 4).is_some_and(|start| WORKBOOK_SIGNATURES.contains(&&start[..])) {
        let reason = "this is a workbook or an archive. Save the table as a CSV file in UTF-8.";
        return Err(Failure::with_context(path, reason));
    }
    read_text(path)
}

/// Converts YAML, a Kubernetes manifest or a Prometheus rule file to a JSON document.
pub(crate) fn import_text(text: &str, path: &str) -> Result<String, Failure> {
    let name = if path == "-" { None } else { Path::new(path).file_name() };
    import::to_json(text, &name.unwrap_or_default().to_string_lossy())
        .map_err(|error| Failure::with_context(path, error))
}

fn parse_scenario(json: &str, source: &str) -> Result<Scenario, Failure> {
    scenario::read(json, catalog()).map_err(|problems| Failure::invalid_scenario(source, &problems))
}

/// Whether a command-line argument is a link.
fn is_link(text: &str) -> bool {
    ["http://", "https://", "#s=", "s=1."].iter().any(|marker| text.contains(marker)) || is_bare_link(text)
}

/// Whether `text` looks like the `VERSION.PAYLOAD.CHECKSUM` part of a link, and is not the name of a file.
fn is_bare_link(text: &str) -> bool {
    let mut parts = text.split('.');
    let (Some(version), Some(payload)) = (parts.next(), parts.next()) else { return false };
    let version_is_number = !version.is_empty() && version.bytes().all(|byte| byte.is_ascii_digit());
    // The length check rules out file names such as `1.json`.
    version_is_number && payload.len() > 8 && !Path::new(text).exists()
}
