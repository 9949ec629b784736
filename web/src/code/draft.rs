//! [`Draft`]: the code in the editor, which is saved on every edit.
//!
//! The user's code for a task is in `localStorage`. A draft that would overwrite different code there, because it
//! came from a link or because another tab has saved since, goes to the tab's `sessionStorage` until the user
//! chooses one of the two.

use std::cell::RefCell;
use std::collections::BTreeMap;

use netsplit_lab::scenario::{Code, json};
use serde_json::{Value, json};
use web_sys::Storage;

use crate::browser;

/// The reason why a draft is kept apart from the saved code.
#[derive(Clone, Copy, PartialEq)]
pub enum Conflict {
    /// The run was opened with other code.
    OtherRun,
    OtherTab,
}

#[derive(Clone)]
struct Record {
    code: Code,
    /// The code that was running. A reload restores that run, which must not hide the edits made since.
    last_run: Code,
    /// The code before it was last replaced as a whole.
    previous: Option<Code>,
    conflict: Option<Conflict>,
}

impl Record {
    fn to_json(&self) -> Value {
        let encode = |code: &Code| json!({ "main": code.main, "files": code.files });
        json!({
            "code": encode(&self.code),
            "last_run": encode(&self.last_run),
            "previous": self.previous.as_ref().map(encode),
            "other_tab": self.conflict.map(|conflict| conflict == Conflict::OtherTab),
        })
    }

    fn from_json(record: &Value) -> Option<Self> {
        let decode = |field: &str| {
            let files = serde_json::from_value(record[field]["files"].clone()).ok()?;
            Some(Code { main: record[field]["main"].as_str()?.to_owned(), files })
        };
        let conflict = record["other_tab"]
            .as_bool()
            .map(|is_tab| if is_tab { Conflict::OtherTab } else { Conflict::OtherRun });
        Some(Self {
            code: decode("code")?,
            last_run: decode("last_run")?,
            previous: decode("previous"),
            conflict,
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Store {
    Browser,
    Tab,
}

thread_local! {
    /// The records that storage refused. They last until the page closes.
    static UNSAVED: RefCell<BTreeMap<(Store, String), Record>> = const { RefCell::new(BTreeMap::new()) };
}

impl Store {
    fn entry(self, task: &str) -> Option<(Storage, String)> {
        let window = browser::window();
        let storage = if self == Self::Browser { window.local_storage() } else { window.session_storage() };
        Some((storage.ok()??, format!("netsplit-code-{task}")))
    }

    fn unsaved(self, task: &str) -> Option<Record> {
        UNSAVED.with_borrow(|unsaved| unsaved.get(&(self, task.to_owned())).cloned())
    }

    fn read(self, task: &str) -> Option<Record> {
        self.unsaved(task).or_else(|| {
            let (storage, key) = self.entry(task)?;
            Record::from_json(&json::parse(&storage.get_item(&key).ok()??).ok()?)
        })
    }

    /// Writes or clears the record. Returns whether storage accepted that.
    fn write(self, task: &str, record: Option<&Record>) -> bool {
        let text = json::compact(&record.map(Record::to_json).unwrap_or_default());
        let is_stored = self.entry(task).is_some_and(|(storage, key)| storage.set_item(&key, &text).is_ok());
        UNSAVED.with_borrow_mut(|unsaved| match record.filter(|_| !is_stored) {
            Some(record) => unsaved.insert((self, task.to_owned()), record.clone()),
            None => unsaved.remove(&(self, task.to_owned())),
        });
        is_stored
    }
}

/// Returns the user's code for a task.
pub fn saved_code(task: &str) -> Option<Code> {
    Store::Browser.read(task).map(|record| record.code)
}

#[derive(Clone, Copy, PartialEq)]
pub enum SaveState {
    /// There has been nothing to save yet.
    Untouched,
    Saved,
    Failed,
}

pub struct Draft {
    task: String,
    record: Record,
    /// The saved code as this tab last saw it.
    base: Option<Code>,
    pub save_state: SaveState,
}

impl Draft {
    /// Opens the draft that belongs to a run of `running`. This writes nothing.
    pub fn open(task: &str, running: &Code) -> Self {
        let base = saved_code(task);
        let stored = [Store::Tab, Store::Browser].into_iter().find_map(|store| {
            let record =
                store.read(task).filter(|record| [&record.code, &record.last_run].contains(&running))?;
            Some((record, if store.unsaved(task).is_some() { SaveState::Failed } else { SaveState::Saved }))
        });
        let (mut record, save_state) = stored.unwrap_or_else(|| {
            let conflict = base.is_some().then_some(Conflict::OtherRun);
            let previous = Store::Tab.read(task).map(|record| record.code);
            (
                Record { code: running.clone(), last_run: running.clone(), previous, conflict },
                SaveState::Untouched,
            )
        });
        record.last_run = running.clone();
        Self { task: task.to_owned(), record, base, save_state }
    }

    pub fn code(&self) -> &Code {
        &self.record.code
    }

    /// Returns the code that the cluster is running.
    pub fn running(&self) -> &Code {
        &self.record.last_run
    }

    pub fn previous(&self) -> Option<&Code> {
        self.record.previous.as_ref()
    }

    pub fn conflict(&self) -> Option<Conflict> {
        self.record.conflict
    }

    pub fn edit(&mut self, file: String, text: String) {
        self.record.code.files.insert(file, text);
        self.save();
    }

    pub fn record_run(&mut self, running: &Code) {
        self.record.last_run = running.clone();
        if self.save_state != SaveState::Untouched {
            self.save();
        }
    }

    /// Replaces the code, and keeps the old code as the previous version.
    pub fn replace(&mut self, code: Code) {
        if code != self.record.code {
            self.record.previous = Some(std::mem::replace(&mut self.record.code, code));
            self.save();
        }
    }

    /// Ends a conflict in favor of this draft or of the saved code. The other one becomes the previous version.
    pub fn resolve(&mut self, keep_draft: bool) {
        let (saved, previous) =
            Store::Browser.read(&self.task).map(|saved| (saved.code, saved.previous)).unzip();
        self.base.clone_from(&saved);
        self.record.conflict = None;
        self.record.previous = match saved {
            Some(saved) if !keep_draft => {
                let discarded = std::mem::replace(&mut self.record.code, saved);
                // Unedited code is still in its link.
                if self.save_state == SaveState::Untouched { previous.flatten() } else { Some(discarded) }
            }
            saved => saved,
        };
        Store::Tab.write(&self.task, None);
        self.save();
    }

    fn save(&mut self) {
        let is_news = |saved: Code| Some(&saved) != self.base.as_ref() && saved != self.record.code;
        if self.record.conflict.is_none() && saved_code(&self.task).is_some_and(is_news) {
            self.record.conflict = Some(Conflict::OtherTab);
        }
        let store = if self.record.conflict.is_some() { Store::Tab } else { Store::Browser };
        let is_stored = store.write(&self.task, Some(&self.record));
        self.save_state = if is_stored { SaveState::Saved } else { SaveState::Failed };
        if store == Store::Browser {
            self.base = Some(self.record.code.clone());
        }
    }
}
