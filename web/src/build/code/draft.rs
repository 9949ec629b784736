//! [`Draft`]: the code in the editor, which is saved on every edit.
//!
//! A task opens with the item whose id is the task's key. A draft that would overwrite different code there, because
//! it came from a link or because another tab has saved since, is saved as a copy.

use netsplit_lab::scenario::{Code, Scenario};
use serde_json::{Value, json};

use crate::session::navigation::address::requested_key;
use crate::session::work::code::{code_in, encode};
use crate::session::work::item::{Item, Kind};
use crate::session::work::{storage, store};
use crate::ui::browser;

/// Deleting less than this from a longer file is ordinary editing, even if the user has written little else.
const MIN_REPLACED_BYTES: usize = 40;

/// The reason why a draft is kept apart from its task's code.
#[derive(Clone, Copy, PartialEq)]
pub enum Conflict {
    /// The run was opened with other code.
    OtherRun,
    OtherTab,
    /// The user has opened a saved copy.
    Copy,
}

pub struct Draft {
    task: String,
    /// The id of the draft's item, once it has one.
    id: Option<String>,
    code: Code,
    /// The code that is running. A reload restores that run, which must not hide the edits made since.
    last_run: Code,
    /// The code before it was last replaced as a whole.
    previous: Option<Code>,
    /// Whether the code is as a file had it, so that the user has another copy.
    is_from_file: bool,
    conflict: Option<Conflict>,
    /// The fields of the item that no edit changes.
    description: Value,
}

impl Draft {
    /// Opens the draft that belongs to a scenario whose code is `running`. This writes nothing.
    pub fn open(task: &str, scenario: &Scenario, running: Code, history_id: &str) -> Self {
        let items = store::list(Kind::Code);
        let requested = requested_key(&browser::url_fragment());
        let of_task = items.iter().find(|item| item.id == task);
        let candidates = [
            items.iter().find(|item| item.text("history_id") == history_id),
            items.iter().find(|item| Some(item.key()) == requested),
            of_task,
        ];
        let has_running_code =
            |item: &&Item| ["code", "last_run"].iter().any(|it| code_in(item, it).as_ref() == Some(&running));
        let item = candidates.into_iter().flatten().find(has_running_code);
        if let Some(item) = item {
            store::open(item);
        }
        let conflict = if item.is_some() { Conflict::Copy } else { Conflict::OtherRun };
        let title = if scenario.title.is_empty() { &running.main } else { &scenario.title };
        Self {
            task: task.to_owned(),
            id: item.map(|item| item.id.clone()),
            code: item.and_then(|item| code_in(item, "code")).unwrap_or_else(|| running.clone()),
            previous: item.and_then(|item| code_in(item, "previous")),
            is_from_file: item.is_some_and(|item| item.fields["is_from_file"] == true),
            conflict: (of_task.is_some() && item != of_task).then_some(conflict),
            description: json!({
                "task": task,
                "algorithm": scenario.system.algorithm,
                "default_title": title,
                "history_id": history_id,
            }),
            last_run: running,
        }
    }

    pub fn code(&self) -> &Code {
        &self.code
    }

    /// Returns the code that the cluster is running.
    pub fn running(&self) -> &Code {
        &self.last_run
    }

    pub fn previous(&self) -> Option<&Code> {
        self.previous.as_ref()
    }

    pub fn conflict(&self) -> Option<Conflict> {
        self.conflict
    }

    /// Returns the storage key of the draft's item, unless there has been nothing to save yet.
    pub(crate) fn saved_key(&self) -> Option<String> {
        self.id.as_deref().map(|id| Kind::Code.key(id))
    }

    pub(crate) fn is_refused(&self) -> bool {
        self.saved_key().is_some_and(|key| storage::is_refused(&key))
    }

    pub fn edit(&mut self, file: String, text: String, starter: Option<&Code>) {
        let before = self.code.files.get(&file).map_or("", String::as_str);
        if is_replacement(before, &text, starter.map_or("", Code::main_source)) {
            self.keep_version(starter);
        }
        self.code.files.insert(file, text);
        self.is_from_file = false;
        self.save();
    }

    pub fn record_run(&mut self, running: &Code) {
        self.last_run = running.clone();
        if self.id.is_some() {
            self.save();
        }
    }

    /// Replaces the code as a whole.
    pub fn replace(&mut self, code: Code, is_from_file: bool, starter: Option<&Code>) {
        if code != self.code {
            self.keep_version(starter);
            (self.code, self.is_from_file) = (code, is_from_file);
            self.save();
        }
    }

    /// Makes the code the previous version. Code that the user typed also remains as a copy, because the next
    /// replacement overwrites the previous version.
    fn keep_version(&mut self, starter: Option<&Code>) {
        self.previous = Some(self.code.clone());
        let Some(mut copy) = self.saved_key().and_then(|key| store::seen(&key)) else { return };
        let is_typed = !self.is_from_file && Some(&self.code) != starter;
        let is_blank = self.code.files.values().all(|text| text.trim().is_empty());
        let is_copy = |item: &Item| item.id != copy.id && item.fields["code"] == copy.fields["code"];
        if is_typed && !is_blank && !store::list(Kind::Code).iter().any(is_copy) {
            copy.assign_new_id();
            copy.fields["origin"] = "replaced".into();
            copy.fields["history_id"].take();
            copy.write();
        }
    }

    /// Makes the task open with this draft, or switches to the task's code. The other version remains as a copy.
    pub fn resolve(&mut self, keep_draft: bool) {
        let copy = self.saved_key().and_then(|key| Item::load(&key));
        (self.id, self.conflict, self.is_from_file) = (Some(self.task.clone()), None, false);
        if let Some(mut item) = Item::load(&Kind::Code.key(&self.task)) {
            store::open(&item);
            if keep_draft {
                self.previous = code_in(&item, "code");
                copy.iter().for_each(store::delete);
                // Each version keeps its title.
                store::save(
                    Kind::Code,
                    &self.task,
                    &json!({ "title": copy.as_ref().map(|it| it.text("title")) }),
                );
                item.assign_new_id();
                item.write();
            } else if let Some(code) = code_in(&item, "code") {
                self.previous =
                    copy.map_or_else(|| code_in(&item, "previous"), |copy| code_in(&copy, "code"));
                self.code = code;
            }
        }
        self.save();
    }

    fn save(&mut self) {
        let mut fields = self.description.clone();
        fields["code"] = encode(&self.code);
        fields["last_run"] = encode(&self.last_run);
        fields["previous"] = self.previous.as_ref().map(encode).into();
        fields["is_from_file"] = self.is_from_file.into();
        let id = self.id.take().unwrap_or_else(|| match self.conflict {
            Some(_) => browser::new_history_id(),
            None => self.task.clone(),
        });
        let item = store::save(Kind::Code, &id, &fields);
        if item.id != id {
            self.conflict = Some(Conflict::OtherTab);
        }
        self.id = Some(item.id);
    }
}

/// Returns whether one edit removes most of a file, or most of what the user has added to the starter code.
fn is_replacement(before: &str, after: &str, starter: &str) -> bool {
    let (old, new) = (before.as_bytes(), after.as_bytes());
    let start = old.iter().zip(new).take_while(|(a, b)| a == b).count();
    let end = old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    let removed = String::from_utf8_lossy(&old[start..old.len() - end]);
    let own_bytes = |text: &str, kept: &str| -> usize {
        let is_own = |line: &&str| !starter.contains(line) && !kept.contains(line);
        text.lines().map(str::trim).filter(is_own).map(str::len).sum()
    };
    // A line that is only moved or indented is not lost.
    let lost = own_bytes(&removed, after);
    let is_most_of_file = removed.chars().count() > 1 && 2 * removed.len() > before.len();
    (lost > 0 && is_most_of_file) || (lost >= MIN_REPLACED_BYTES && 2 * lost > own_bytes(before, ""))
}

#[cfg(test)]
mod tests {
    use super::is_replacement;

    #[test]
    fn only_an_edit_that_loses_most_of_the_users_code_is_a_replacement() {
        let starter = "// A line of the starter code.\n".repeat(10);
        let own = "const greeting = 'größer';\nnode.on('echo', (message) => reply(message));\n";
        let code = format!("{starter}{own}");
        for after in ["", "x", &starter] {
            assert!(is_replacement(&code, after, &starter), "{after}");
        }
        for after in [code.replace('ö', "ü"), code.replace('\n', "\n  "), code.repeat(2), own.to_owned()] {
            assert!(!is_replacement(&code, &after, &starter), "{after}");
        }
        assert!(!is_replacement(&starter, "", &starter));
        assert!(!is_replacement("ö", "", &starter));
    }
}
