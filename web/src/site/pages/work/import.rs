//! Adds the work in a backup to the work in this browser, without overwriting any of it.

use std::rc::Rc;

use netsplit_lab::i18n::text::translate_count;
use netsplit_lab::scenario::json;
use netsplit_lab::teach::lesson::Attempt;
use serde_json::Value;

use crate::learn::practice;
use crate::session::context::Context;
use crate::session::course::progress::Progress;
use crate::session::course::record::merge_attempts;
use crate::session::intent::files::ChosenFile;
use crate::session::intent::overlay::{Dialog, Toast};
use crate::session::navigation::address::WORK_FRAGMENT;
use crate::session::navigation::dialog::set_dialog;
use crate::session::work::backup::{
    EXERCISE_FILES_KEY, PRACTICE_KEY, PROGRESS_KEY, VERSION, VERSION_FIELD, is_intact, is_work,
};
use crate::session::work::bookmark::{self, Bookmark};
use crate::session::work::item::{Item, Kind};
use crate::session::work::{storage, store};
use crate::ui::browser;

/// Imports a backup and shows the Your work page, or says what is wrong with the file.
pub(crate) fn import(cx: &mut Context, file: &ChosenFile) {
    let entries = match parse(file.text.as_deref().unwrap_or_default()) {
        Ok(entries) => entries,
        Err(reason_id) => return set_dialog(cx, Some(Dialog::BadFile(Rc::new(file.error(reason_id))))),
    };
    let existing = Kind::ALL.map(store::list).concat();
    let (mut item_count, mut has_progress) = (0, false);
    for (key, text) in entries {
        if let Some(item) = Item::parse(&key, &text) {
            if add_item(item, &existing) {
                item_count += 1;
            }
        } else {
            let stored = storage::get(&key);
            let merged = stored.as_ref().map_or(Some(text.clone()), |stored| merge(&key, stored, &text));
            if let Some(merged) = merged.filter(|merged| Some(merged) != stored.as_ref()) {
                storage::set(&key, &merged);
                has_progress |= key != EXERCISE_FILES_KEY;
            }
        }
    }
    if has_progress && Bookmark::load(bookmark::LESSON).is_none() {
        Bookmark::course().save();
    }
    browser::navigate_to_fragment(WORK_FRAGMENT);
    let message_id = if has_progress { "work-imported-with-progress" } else { "work-imported" };
    cx.show_toast(Toast::notice(translate_count(message_id, item_count), 10_000.0));
}

/// Returns the keys and texts in a backup, or the id of the message that says why it cannot be read.
fn parse(text: &str) -> Result<Vec<(String, String)>, &'static str> {
    let file = json::parse(text).unwrap_or_default();
    if file[VERSION_FIELD].as_u64() > Some(VERSION) {
        return Err("work-file-newer");
    }
    let entry = |(key, text): (&String, &Value)| {
        let text = text.as_str().filter(|text| is_intact(key, text))?;
        Some((key.clone(), text.to_owned()))
    };
    let entries = file["entries"].as_object();
    entries
        .and_then(|it| it.iter().filter(|(key, _)| is_work(key)).map(entry).collect())
        .ok_or("work-file-damaged")
}

/// Adds an item unless it is among the `existing` ones, and returns whether it did.
fn add_item(mut item: Item, existing: &[Item]) -> bool {
    let is_same = |other: &Item| {
        other.has_same_content(&item) && (other.id == item.id || other.changed() == item.changed())
    };
    if existing.iter().any(is_same) {
        return false;
    }
    if storage::get(&item.key()).is_some() {
        item.assign_new_id();
        item.fields["origin"] = "import".into();
    }
    item.write();
    true
}

/// Combines two texts that are not items. `None` keeps the stored one.
fn merge(key: &str, stored: &str, imported: &str) -> Option<String> {
    match key {
        PROGRESS_KEY => {
            let mut progress = Progress::parse(stored);
            progress.merge(&Progress::parse(imported));
            Some(progress.serialize())
        }
        PRACTICE_KEY => {
            let mut progress = practice::progress::parse(stored);
            progress.merge(practice::progress::parse(imported));
            Some(json::compact(&progress.to_json()))
        }
        EXERCISE_FILES_KEY => {
            let mut files = json::parse(imported).ok()?;
            files.as_object_mut()?.append(json::parse(stored).ok()?.as_object_mut()?);
            Some(json::compact(&files))
        }
        _ => {
            let (mut attempt, mut imported) = (Attempt::decode(stored)?, Attempt::decode(imported)?);
            // The answers in this browser count as the first ones.
            for (step, stored) in imported.steps.iter_mut().zip(&attempt.steps) {
                step.first_answer = stored.first_answer.or(step.first_answer);
            }
            merge_attempts(&mut attempt, imported);
            Some(attempt.encode())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_or_newer_file_is_refused_as_a_whole() {
        let file = r#"{"netsplit_work": 1, "entries": {"design-1": "{}", "theme": "dark"}}"#;
        assert_eq!(parse(file), Ok(vec![("design-1".to_owned(), "{}".to_owned())]));
        assert_eq!(parse(&file[..40]), Err("work-file-damaged"));
        assert_eq!(parse(&file.replace("{}", "[")), Err("work-file-damaged"));
        assert_eq!(parse(&file.replace(": 1", ": 2")), Err("work-file-newer"));
    }

    #[test]
    fn merging_keeps_the_best_progress_and_the_stored_files() {
        assert_eq!(
            merge(PROGRESS_KEY, "a 3\nb 1 2 9\n", "a 1\nb 1 1 9\nc 2\n").unwrap(),
            "a 3\nb 1 1 9\nc 2\n"
        );
        let files = merge(EXERCISE_FILES_KEY, r#"{"a":"mine"}"#, r#"{"a":"theirs","b":"new"}"#);
        assert_eq!(files.unwrap(), r#"{"a":"mine","b":"new"}"#);
    }
}
