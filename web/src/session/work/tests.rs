//! Checks that tabs, reloads, imports and full storage lose no work.

use std::collections::BTreeSet;

use netsplit_lab::teach::lesson::{Attempt, StepRecord};
use serde_json::json;

use super::backup::{self, Imported};
use super::device::{Browser, dice, seeds};
use super::item::{Item, Kind};
use super::kinds::WorkKind;
use super::trash::Trash;
use super::{storage, store};

fn items(browser: &Browser) -> Vec<Item> {
    browser.run(0, || store::list(Kind::Script))
}

fn texts(items: &[Item], field: &str) -> BTreeSet<String> {
    items.iter().map(|item| item.text(field).to_owned()).collect()
}

fn edit(browser: &Browser, tab: usize, id: &str, field: &str, text: &str) -> Item {
    let (id, fields) = (id.to_owned(), json!({ field: text }));
    browser.run(tab, move || store::save(Kind::Script, &id, &fields))
}

fn open(browser: &Browser, tab: usize, item: &Item) {
    let item = item.clone();
    browser.run(tab, move || store::open(&item));
}

fn rename(browser: &Browser, mut item: Item, title: &str) {
    item.rename(title);
    browser.run(0, move || store::write_renamed(&item));
}

fn import(browser: &Browser, file: &str) -> Imported {
    let file = file.to_owned();
    browser.run(0, move || backup::import(&file)).unwrap()
}

/// The model is the set of contents in each browser. A content leaves it only when a tab that shows it edits or deletes
/// it, and a title only when its item is renamed or deleted.
#[test]
fn random_actions_on_items_lose_no_content_and_no_name() {
    for seed in seeds() {
        let mut roll = dice(seed);
        let mut browsers = [Browser::new(), Browser::new()];
        let mut editors: [[Option<Item>; 2]; 2] = Default::default();
        let mut files: Vec<(String, Vec<Item>)> = Vec::new();
        for step in 0..80 {
            let (side, tab, mark) = (roll(2), roll(2), format!("mark {step}"));
            let (browser, editor) = (&mut browsers[side], &mut editors[side][tab]);
            // The items whose contents and titles have to be there afterward.
            let mut kept = items(browser);
            let picked = (!kept.is_empty()).then(|| roll(kept.len()));
            let mut contents = None;
            match (roll(9), picked) {
                (0 | 1, Some(index)) => open(browser, tab, editor.insert(kept[index].clone())),
                (2, Some(index)) => {
                    rename(browser, kept[index].clone(), &mark);
                    kept[index].rename(&mark);
                }
                (3, Some(index)) if roll(2) == 0 => {
                    let item = kept.remove(index);
                    browser.run(tab, move || store::delete(&item));
                }
                (4, _) => {
                    browser.reload(tab);
                    *editor = None;
                }
                (5, _) => files.push((browser.run(tab, backup::export), kept.clone())),
                (6, _) if !files.is_empty() => {
                    let (file, exported) = &files[roll(files.len())];
                    import(browser, file);
                    assert_eq!(import(browser, file), Imported::default(), "seed {seed}, step {step}");
                    kept.extend(exported.iter().cloned());
                }
                _ => {
                    let id = editor.as_ref().map_or_else(|| format!("new{step}"), |item| item.id.clone());
                    let is_shown =
                        |item: &Item| item.id == id && editor.as_ref().unwrap().has_same_content(item);
                    let others = Vec::from_iter(kept.iter().filter(|item| !is_shown(item)).cloned());
                    contents = Some(&texts(&others, "link") | &BTreeSet::from([mark.clone()]));
                    *editor = Some(edit(browser, tab, &id, "link", &mark));
                }
            }
            let found = items(browser);
            let contents = contents.unwrap_or_else(|| texts(&kept, "link"));
            assert_eq!(texts(&found, "link"), contents, "seed {seed}, step {step}");
            for titles in kept.iter().map(Item::titles) {
                let has_title = found.iter().any(|item| item.titles().starts_with(&titles));
                assert!(has_title, "seed {seed}, step {step} lost {titles:?}");
            }
        }
    }
}

#[test]
fn a_rename_arrives_by_import_and_an_old_backup_does_not_undo_it() {
    let (first, second) = (Browser::new(), Browser::new());
    rename(&first, edit(&first, 0, "1", "link", "work"), "Old");
    let old_file = first.run(0, backup::export);
    import(&second, &old_file);
    rename(&first, items(&first).remove(0), "New");
    assert_eq!(import(&second, &first.run(0, backup::export)).item_count, 1);
    assert_eq!(import(&second, &old_file), Imported::default());
    assert_eq!(Vec::from_iter(items(&second).iter().map(Item::title)), ["New"]);

    rename(&first, items(&first).remove(0), "Mine");
    rename(&second, items(&second).remove(0), "Yours");
    for (from, to) in [(&first, &second), (&second, &first)] {
        import(to, &from.run(0, backup::export));
        assert_eq!(items(to).len(), 2);
        assert_eq!(Vec::from_iter(texts(&items(to), "title")), ["Mine", "Yours"]);
    }
}

#[test]
fn a_deleted_item_that_an_import_brings_back_is_listed_once() {
    let rows = |trash: &Trash| {
        let listed = trash.list(Kind::Script).into_iter();
        Vec::from_iter(
            listed.map(|row| format!("{}{}", if row.is_deleted { "deleted " } else { "" }, row.item.title())),
        )
    };
    let mut item = store::save(Kind::Script, "1", &json!({"link": "work", "title": "Old"}));
    let (file, mut trash) = (backup::export(), Trash::default());
    for _ in 0..2 {
        trash.delete(item.clone());
        assert_eq!(rows(&trash), ["deleted Old"]);
        backup::import(&file).unwrap();
        assert_eq!(rows(&trash), ["Old"]);
    }

    // The file lacks the new name, so Undo still has something to restore.
    item.rename("New");
    trash.delete(item.clone());
    backup::import(&file).unwrap();
    assert_eq!(rows(&trash), ["deleted New", "Old"]);
    trash.restore(item);
    assert_eq!(rows(&trash), ["New"]);
}

#[test]
fn two_tabs_that_rename_an_item_keep_both_names() {
    let browser = Browser::new();
    rename(&browser, edit(&browser, 1, "1", "link", "work"), "In the list");
    edit(&browser, 1, "1", "title", "In the editor");
    assert_eq!(Vec::from_iter(texts(&items(&browser), "title")), ["In the editor", "In the list"]);
}

#[test]
fn refused_work_is_merged_with_what_another_tab_saves_later() {
    let browser = Browser::new();
    open(&browser, 1, &edit(&browser, 0, "1", "link", "base"));
    for (tab, mark) in [(0, "refused"), (1, "stored")] {
        browser.profile.lock().unwrap().is_full = tab == 0;
        edit(&browser, tab, "1", "link", mark);
        browser.run(tab, move || storage::set(WorkKind::Lessons, "", &format!("{mark} 1\n")));
        assert!(browser.run(0, backup::export).contains("refused 1"));
        assert_eq!(browser.run(0, backup::has_unsaved_work), tab == 0);
    }
    assert_eq!(Vec::from_iter(texts(&items(&browser), "link")), ["refused", "stored"]);
    assert_eq!(browser.profile.lock().unwrap().texts["netsplit-lessons"], "refused 1\nstored 1\n");
}

#[test]
fn progress_survives_a_tab_that_overwrites_it_unseen() {
    let browser = Browser::new();
    browser.run(0, || storage::set(WorkKind::Lessons, "", "a 3\nb 1 2 9\n"));
    browser.run(1, || storage::set(WorkKind::Lessons, "", "a 1\nb 1 1 9\nc 2\n"));
    assert_eq!(browser.profile.lock().unwrap().texts["netsplit-lessons"], "a 3\nb 1 1 9\nc 2\n");
}

#[test]
fn every_kind_has_keys_of_its_own_and_moves_with_a_backup() {
    for kind in WorkKind::all() {
        let id = if kind.key("").ends_with('-') { "1" } else { "" };
        assert_eq!(WorkKind::split(&kind.key(id)), Some((kind, id)));
        let (first, second) = (Browser::new(), Browser::new());
        first.run(0, move || storage::set(kind, id, if kind == WorkKind::Lessons { "a 1\n" } else { "{}" }));
        import(&second, &first.run(0, backup::export));
        assert!(second.run(0, move || storage::get(&kind.key(id))).is_some(), "{kind:?}");
    }
}

#[test]
fn only_work_outside_an_embed_asks_for_persistent_storage() {
    let browser = Browser::new();
    for (tab, kind, asks) in
        [(0, WorkKind::LastTask, false), (2, WorkKind::Lessons, false), (0, WorkKind::Lessons, true)]
    {
        browser.run(tab, move || storage::set(kind, "", "a 1\n"));
        assert_eq!(browser.profile.lock().unwrap().is_persistent, asks);
    }
}

#[test]
fn a_damaged_or_newer_file_is_refused_as_a_whole() {
    let file = r#"{"netsplit_work": 1, "entries": {"lessons": "a 1", "design-1": "{}", "theme": "dark"}}"#;
    assert_eq!(backup::import(&file[..40]), Err("work-file-damaged"));
    assert_eq!(backup::import(&file.replace("{}", "[")), Err("work-file-damaged"));
    assert_eq!(backup::import(&file.replace(": 1", ": 2")), Err("work-file-newer"));
    assert!(storage::keys().is_empty());
    assert_eq!(backup::import(file), Ok(Imported { item_count: 1, has_progress: true }));
    assert_eq!(storage::get("theme"), None);
}

#[test]
fn a_lesson_keeps_its_answers_and_its_best_solutions_in_either_order() {
    let step =
        |first_answer, done, faults| StepRecord { first_answer, done, faults, ..StepRecord::default() };
    let attempt = |steps: [StepRecord; 2]| Attempt { rules: 1, steps: steps.into() }.encode();
    let first = attempt([step(Some(1), false, 0), step(None, true, 1)]);
    let second = attempt([step(None, true, 0), step(None, true, 2)]);
    let merged = Some(attempt([step(Some(1), true, 0), step(None, true, 1)]));
    assert_eq!(WorkKind::Attempt.merge(&first, &second), merged);
    assert_eq!(WorkKind::Attempt.merge(&second, &first), merged);
}

#[test]
fn imported_exercise_files_join_the_stored_ones() {
    let files = WorkKind::ExerciseFiles.merge(r#"{"a":"mine"}"#, r#"{"b":"new","a":"theirs"}"#);
    assert_eq!(files.unwrap(), r#"{"a":"mine","b":"new"}"#);
}
