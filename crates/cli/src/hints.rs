//! Names the right command or scenario when an argument was meant for another one.

use std::path::Path;

use netsplit_lab::gallery::{self, GalleryEntry};
use netsplit_lab::scenario::validate::nearest;
use netsplit_lab::teach::exercise::{Library, is_exercise};
use netsplit_lab::teach::figure::Block;

use crate::commands::import::has_spans;
use crate::commands::maelstrom::program::is_script;
use crate::commands::review::parts::is_part;
use crate::{Failure, input};

const MAX_LISTED_SCENARIOS: usize = 5;
const LIST_HINT: &str = "`netsplit patterns` lists all systems and gallery scenarios.";

/// Says what to type instead of a word that is not a subcommand.
pub(crate) fn for_subcommand(word: &str) -> Option<String> {
    Some(match word {
        "list" | "ls" | "gallery" | "scenarios" | "systems" => {
            format!("{LIST_HINT} `netsplit exercise list` lists the exercises.")
        }
        "grade" => {
            "Use `netsplit exercise grade` for programs, or `netsplit lesson --grade` for result links."
                .to_owned()
        }
        "test" => {
            "To test your own node, use `netsplit exercise check` or `netsplit maelstrom test`.".to_owned()
        }
        _ if Path::new(word).is_file() || gallery::find(word.trim_start_matches("gallery:")).is_some() => {
            format!("To run a scenario, use `netsplit run {word}`.")
        }
        _ => return None,
    })
}

/// Returns an error message if a scenario argument is a bare name that no file has.
pub(crate) fn for_missing_file(source: &str) -> Option<String> {
    let is_name = source != "-" && !source.contains(['.', '/', '\\']) && !Path::new(source).exists();
    is_name.then(|| format!("no file or gallery scenario has this name. {}", for_name(source)))
}

/// Suggests what a name that is not in the gallery may refer to.
pub(crate) fn for_name(name: &str) -> String {
    let normalize = |text: &str| text.to_lowercase().replace(['_', ' '], "-");
    let name = normalize(name);
    let entries = || gallery::gallery().iter().chain(gallery::lessons());
    let is_about =
        |entry: &&GalleryEntry| [entry.algorithm, entry.pattern].contains(&&*name.replace('-', "_"));
    let mut similar: Vec<&GalleryEntry> = entries().filter(is_about).collect();
    if similar.is_empty() {
        similar.extend(entries().filter(|entry| entry.id.contains(&name) || entry.algorithm.contains(&name)));
    }
    if similar.is_empty() {
        // Topics name products and concepts, such as "PostgreSQL" and "data loss".
        similar.extend(entries().filter(|entry| {
            input::load_from_gallery(entry.id)
                .is_ok_and(|scenario| scenario.topics.iter().any(|topic| normalize(topic).starts_with(&name)))
        }));
    }
    if similar.is_empty() {
        let ids: Vec<&str> = entries().map(|entry| entry.id).collect();
        similar.extend(nearest(&name, &ids).and_then(|id| gallery::find(&id)));
    }
    // Introductions come first, followed by the other stories.
    similar.sort_by_cached_key(|entry| {
        let scenario = input::load_from_gallery(entry.id).ok()?;
        Some((!scenario.topics.iter().any(|topic| topic == "introduction"), scenario.moments.is_empty()))
    });
    similar.truncate(MAX_LISTED_SCENARIOS);

    let mut lines = Vec::new();
    if Library::parse(Library::BUILT_IN).is_ok_and(|library| library.exercises.iter().any(|it| it.id == name))
    {
        lines.push(format!("For the exercise with this name, use `netsplit exercise show {name}`."));
    }
    if let Some(width) = similar.iter().map(|entry| entry.id.len()).max() {
        lines.push("You may be looking for:".to_owned());
        lines.extend(similar.iter().map(|entry| format!("  gallery:{:width$}  {}", entry.id, entry.title)));
    }
    lines.push(LIST_HINT.to_owned());
    lines.join("\n")
}

/// Names the command for a file that could not be read as a scenario.
pub(crate) fn for_contents(source: &str, contents: &str) -> Option<Failure> {
    let path = Path::new(source);
    let hint = if has_spans(contents.as_bytes()) {
        format!("This file contains traces. Turn them into a design with `netsplit import {source}`.")
    } else if input::import_text(contents, source).is_ok_and(|json| is_exercise(&json)) {
        format!("This is an exercise. Test a solution with `netsplit exercise check {source} FILE`.")
    } else if Block::parse(contents).is_ok_and(|block| block.is_scorecard()) {
        format!("This is a scorecard. Run it with `netsplit scorecard {source}`.")
    } else if path.is_file() && is_part(path) {
        "This is a part file of a review. Read it with `netsplit merge`.".to_owned()
    } else if is_script(path) {
        format!(
            "This is a program. Test it with `netsplit exercise check EXERCISE {source}` or `netsplit maelstrom test --bin {source}`."
        )
    } else {
        return None;
    };
    Some(Failure::with_context(source, hint))
}
