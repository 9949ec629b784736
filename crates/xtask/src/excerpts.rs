//! Cuts each language bundle into *excerpts*, so that a part of the page arrives with its own texts.
//!
//! An excerpt, `words/CODE/PART.txt`, has the messages from its part's files, and any other message that the part's
//! code names. Each story and lesson has an excerpt of its own, and so have all stories of a system together. A message whose id is computed must be in a file of
//! the part that shows it, or of a base. The browser tests fail if the page looks up one that has not arrived.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use netsplit_on_demand::part::{CATALOG, NARRATION, NARRATION_SUFFIX, STORIES_SUFFIX};
use netsplit_words::Language;

use crate::Result;
use crate::languages::Languages;
use crate::page::content_hash;
use crate::split::MentionedIds;
use crate::split::parts::{MAIN, Parts, SYSTEMS_FOLDER, parts_of_messages};
use crate::workspace::root;

/// The ids of an excerpt's messages and documents.
#[derive(Clone, Default)]
struct Excerpt {
    messages: BTreeSet<String>,
    documents: BTreeSet<String>,
}

/// The description of the written excerpts.
pub struct Excerpts {
    /// The index that `web/boot.js` describes.
    pub index: String,
    /// A hash of their contents.
    pub hash: String,
}

/// Writes the excerpts into `out_dir`.
pub fn write(out_dir: &Path, languages: &Languages, mentioned_ids: &MentionedIds) -> Result<Excerpts> {
    let excerpts = plan(mentioned_ids)?;
    let mut hash = String::new();
    for (code, language) in languages.iter() {
        let folder = out_dir.join("words").join(code);
        let io_error = |error: std::io::Error| format!("{}: {error}", folder.display());
        fs::create_dir_all(&folder).map_err(io_error)?;
        for (name, text) in cut(language, &excerpts) {
            hash = content_hash(&[hash.as_bytes(), text.as_bytes()]);
            fs::write(folder.join(format!("{name}.txt")), text).map_err(io_error)?;
        }
    }
    let line = |(name, excerpt): (&String, &Excerpt)| {
        excerpt.documents.iter().fold(name.clone(), |line, id| line + " " + id)
    };
    // A story is already in its system's line.
    let is_story = |id: &String| excerpts.iter().any(|(name, it)| name != id && it.documents.contains(id));
    let lines: Vec<String> = excerpts.iter().filter(|(name, _)| !is_story(name)).map(line).collect();
    Ok(Excerpts { hash, index: lines.join("\n") })
}

fn plan(mentioned_ids: &MentionedIds) -> Result<BTreeMap<String, Excerpt>> {
    let systems_folder = root().join(SYSTEMS_FOLDER);
    let system_of =
        |file: &Path| Some(file.strip_prefix(&systems_folder).ok()?.iter().next()?.to_str()?.to_owned());
    let stem = |file: &Path| file.file_stem().unwrap_or_default().to_string_lossy().into_owned();

    let mut excerpts: BTreeMap<String, Excerpt> = BTreeMap::new();
    let mut add = |part: &str, ids: &BTreeSet<String>| {
        excerpts.entry(part.to_owned()).or_default().messages.extend(ids.iter().cloned())
    };
    let mut all_ids = BTreeSet::from([netsplit_words::messages::LANGUAGE_ID.to_owned()]);
    add(MAIN, &all_ids);
    let mut files = netsplit_words::messages::ids_by_file(&root())?;
    // A former wording is an attribute, which goes wherever its message goes.
    files.retain(|(file, _)| stem(file) != "former");
    for (file, ids) in files {
        let is_narration =
            file.strip_prefix(root()).is_ok_and(|path| path.iter().any(|folder| folder == NARRATION));
        match system_of(&file) {
            Some(system) if is_narration => add(&(system + NARRATION_SUFFIX), &ids),
            // The shared narration of Raft and others has computed ids, and the code that names them is in the systems' parts.
            None if is_narration => add(NARRATION, &ids),
            Some(system) => [&system, CATALOG].iter().for_each(|part| add(part, &ids)),
            None => parts_of_messages(&stem(&file)).iter().for_each(|part| add(part, &ids)),
        }
        all_ids.extend(ids);
    }
    for (part, ids) in mentioned_ids {
        add(part, &(ids & &all_ids));
    }
    for file in netsplit_words::gallery::files(&root())? {
        let id = stem(&file);
        // A story that has the name of a part shares that part's excerpt.
        for name in system_of(&file).map(|system| system + STORIES_SUFFIX).into_iter().chain([id.clone()]) {
            excerpts.entry(name).or_default().documents.insert(id.clone());
        }
    }

    let (parts, complete) = (Parts::load()?, excerpts.clone());
    for (name, excerpt) in excerpts.iter_mut().filter(|(name, _)| *name != MAIN) {
        for base in parts.all_bases(name).into_iter().chain([MAIN]).filter_map(|base| complete.get(base)) {
            excerpt.messages.retain(|id| !base.messages.contains(id));
        }
    }
    excerpts.retain(|_, excerpt| !excerpt.messages.is_empty() || !excerpt.documents.is_empty());
    Ok(excerpts)
}

/// Returns the text of each excerpt, in the format of a bundle.
fn cut<'a>(language: &Language, excerpts: &'a BTreeMap<String, Excerpt>) -> Vec<(&'a str, String)> {
    let (messages, documents) = (lines_by_id(&language.messages), lines_by_id(&language.gallery));
    let select = |lines: &BTreeMap<&str, Vec<&str>>, ids: &BTreeSet<String>| {
        let mut selected: Vec<&str> =
            ids.iter().filter_map(|id| lines.get(id.as_str())).flatten().copied().collect();
        selected.sort_unstable();
        selected.join("\n") + "\n"
    };
    let text = |excerpt: &Excerpt| {
        select(&messages, &excerpt.messages) + "\n" + &select(&documents, &excerpt.documents)
    };
    excerpts.iter().map(|(name, excerpt)| (name.as_str(), text(excerpt))).collect()
}

/// Groups the lines of a bundle by id. An attribute belongs to its message.
fn lines_by_id(section: &str) -> BTreeMap<&str, Vec<&str>> {
    let mut groups: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for line in section.lines() {
        groups.entry(line.split(['.', '\0', '\t']).next().unwrap_or_default()).or_default().push(line);
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_excerpts_cover_the_bundle_and_keep_systems_apart() {
        let mentioned = MentionedIds::from([("ring".to_owned(), ["bully-jobs".to_owned()].into())]);
        let (excerpts, german) = (plan(&mentioned).unwrap(), netsplit_words::load(&root(), "de").unwrap());
        let texts = cut(&german, &excerpts);
        let lines: BTreeSet<&str> = texts.iter().flat_map(|(_, text)| text.lines()).collect();
        assert_eq!(german.bundle().lines().find(|line| !lines.contains(line)), None);

        let holders = |line: &str| {
            Vec::from_iter(texts.iter().filter(|(_, text)| text.contains(line)).map(|(name, _)| *name))
        };
        assert_eq!(holders("\nbully-jobs\0"), ["bully", CATALOG, "ring"]);
        assert_eq!(holders("\nbully-election\t"), ["bully-election", "bully_stories"]);
        assert_eq!(holders("\nlesson-cap\t"), ["lesson-cap"]);
        assert_eq!(holders("\nfault-crash.help\0"), [MAIN]);
    }
}
