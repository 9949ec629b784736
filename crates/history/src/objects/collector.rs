//! The operations on each object as they come in.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checker::linear::End;
use netsplit_checker::spec::Call;

use super::super::Takes;
use super::super::clients::Clients;
use super::super::judge::Counts;
use super::super::process::Process;
use super::super::record::{Type, time_of, type_of};
use super::super::value::Value;
use super::super::words::Words;
use super::{Action, Form};

/// Operations on one object that are kept at most.
pub(super) const MOST: usize = 2_000_000;

/// Where an operation is told: its lines, the second one 0 if it was not answered.
pub(super) type Lines = (u64, u64);

/// An object.
pub(super) struct Key<A> {
    /// As JSON; nothing where there is one object in all.
    pub name: Option<String>,
    pub calls: Vec<(Call<A>, Lines)>,
    /// There were more than are kept.
    pub over: bool,
    /// Somebody named it in a field of its own.
    named: bool,
}

/// An operation that has not ended.
struct Open {
    key: usize,
    call: usize,
    /// Whether its value was a key and a value.
    pair: bool,
    f: &'static str,
    line: u64,
}

/// A history as it comes in.
pub(in super::super) struct Judge<F: Form> {
    pub(super) form: F,
    pub(super) clients: Clients,
    pub(super) words: Words,
    pub(super) keys: Vec<Key<Action<F>>>,
    pub(super) counts: Counts,
    places: BTreeMap<Option<String>, usize>,
    open: BTreeMap<u64, Open>,
    in_doubt: BTreeSet<u64>,
    /// Position of the last record.
    at: u32,
    /// Whether the value of a record may be a key and a value; not known before somebody asks without one.
    pairs: Option<bool>,
}

impl<F: Form> Judge<F> {
    /// One that knows nothing yet.
    pub(in super::super) fn new(form: F) -> Self {
        Self {
            form,
            clients: Clients::default(),
            words: Words::default(),
            keys: Vec::new(),
            counts: Counts::default(),
            places: BTreeMap::new(),
            open: BTreeMap::new(),
            in_doubt: BTreeSet::new(),
            at: 0,
            pairs: None,
        }
    }

    /// What is still open has an unknown outcome.
    pub(super) fn close(&mut self) {
        self.counts.unknown += self.open.len() as u64;
        self.counts.skipped = self.clients.skipped;
        self.open.clear();
        for Key { calls, .. } in &mut self.keys {
            calls.sort_by_key(|(call, _)| call.begin);
            number(calls);
        }
    }

    fn place(&mut self, name: Option<String>) -> usize {
        let fresh = self.keys.len();
        let place = *self.places.entry(name.clone()).or_insert(fresh);
        if place == fresh {
            self.keys.push(Key { name, calls: Vec::new(), over: false, named: false });
        }
        place
    }

    /// The key and the value of an invocation, and whether they stood there as `[key, value]`: so it is unless somebody asks
    /// for the one object that there is.
    fn split(&mut self, form: &Value, f: &str) -> (Option<String>, Value, bool) {
        let value = form.get("value").cloned().unwrap_or(Value::Null);
        if let Some(key) = form.get("key").filter(|key| **key != Value::Null) {
            return (Some(key.text()), value, false);
        }
        let asks = !F::PUTS.contains(&f);
        let pair = value.pair().map(|(key, value)| (Some(key.text()), value.clone(), true));
        if self.pairs.is_none() && (asks || pair.is_none()) {
            self.pairs = Some(pair.is_some());
            if pair.is_none() {
                self.join();
            }
        }
        match pair {
            Some(pair) if self.pairs != Some(false) => pair,
            _ => (None, value, false),
        }
    }

    /// What was taken for keys and values were elements of the one object.
    fn join(&mut self) {
        self.places.clear();
        // Where each object is now, and where its operations begin there.
        let mut moved: Vec<(usize, usize)> = Vec::new();
        for key in core::mem::take(&mut self.keys) {
            if key.named {
                let place = self.place(key.name.clone());
                self.keys[place] = key;
                moved.push((place, 0));
                continue;
            }
            let one = self.place(None);
            moved.push((one, self.keys[one].calls.len()));
            self.keys[one].over |= key.over;
            for (mut call, lines) in key.calls {
                if let (Some(element), Some(name)) = (F::element(&mut call.action), &key.name) {
                    // As such a list is written.
                    let pair = format!("[{name},{}]", self.words.text(*element));
                    *element = self.words.number(&Value::Number(pair));
                }
                self.keys[one].calls.push((call, lines));
            }
        }
        for open in self.open.values_mut() {
            let (place, from) = moved[open.key];
            (open.key, open.call) = (place, open.call + from);
        }
    }

    fn invoke(&mut self, process: u64, f: &'static str, form: &Value, line: u64) -> Result<(), String> {
        if let Some(open) = self.open.get(&process) {
            let name = self.clients.processes.name(process);
            return Err(format!(
                "process {name} begins an operation while its {} of line {} is open",
                open.f, open.line
            ));
        }
        let (name, value, pair) = self.split(form, f);
        let action = self.form.asked(f, process, &value, &mut self.words)?;
        let named = name.is_some() && !pair;
        let key = self.place(name);
        self.counts.invoked += 1;
        // A process that goes on after an unknown outcome is read as a new one: the operation stays in doubt.
        self.counts.reused += u64::from(self.in_doubt.remove(&process));
        self.keys[key].named |= named;
        let Key { calls, over, .. } = &mut self.keys[key];
        if calls.len() >= MOST {
            (*calls, *over) = (Vec::new(), true);
        }
        let call = calls.len();
        if !*over {
            calls.push((Call { process, begin: self.at, end: End::Unknown, action }, (line, 0)));
        }
        self.open.insert(process, Open { key, call, pair, f, line });
        Ok(())
    }

    fn complete(
        &mut self,
        process: u64,
        kind: Type,
        f: &'static str,
        form: &Value,
        line: u64,
    ) -> Result<(), String> {
        let name = || self.clients.processes.name(process);
        let Some(open) = self.open.remove(&process) else {
            return Err(format!("an operation of process {} ends, but none is open", name()));
        };
        // Older tests of Jepsen's answer a drain with one dequeue after another.
        if open.f != f && (open.f, f) != ("drain", "dequeue") {
            return Err(format!(
                "process {} is answered a {f}, but its operation of line {} is a {}",
                name(),
                open.line,
                open.f
            ));
        }
        let key = &mut self.keys[open.key];
        let said = form.get("key").filter(|key| **key != Value::Null).map(Value::text);
        if said.is_some() && said != key.name {
            return Err(format!(
                "the key is {}, but that of the invocation in line {} is {}",
                said.as_deref().unwrap_or("absent"),
                open.line,
                key.name.as_deref().unwrap_or("absent")
            ));
        }
        match kind {
            Type::Ok => {}
            Type::Fail => self.counts.failed += 1,
            Type::Info | Type::Invoke => {
                self.counts.unknown += 1;
                self.in_doubt.insert(process);
            }
        }
        if kind == Type::Ok {
            self.counts.ok += 1;
            self.counts.saw += u64::from(!F::PUTS.contains(&f));
        }
        if key.over {
            return Ok(());
        }
        let (call, lines) = &mut key.calls[open.call];
        if kind == Type::Fail {
            (call.end, lines.1) = (End::Failed(self.at), line);
        }
        if kind != Type::Ok {
            return Ok(());
        }
        let value = form.get("value").unwrap_or(&Value::Null);
        let value = match value.pair() {
            Some((first, value)) if open.pair && said.is_none() && key.name == Some(first.text()) => value,
            _ => value,
        };
        let asked = if open.f == f {
            call.action.clone()
        } else {
            self.form.asked(f, process, value, &mut self.words)?
        };
        let mut did = self.form.answered(&asked, value, &mut self.words)?.into_iter();
        // An answer that says nothing leaves it in doubt.
        let Some(action) = did.next() else { return Ok(()) };
        (call.action, call.end, lines.1) = (action, End::Done(self.at), line);
        let (call, lines) = (call.clone(), *lines);
        key.calls.extend(did.map(|action| (Call { action, ..call.clone() }, lines)));
        Ok(())
    }
}

/// Numbers the positions of an object's operations anew, as if there were no other objects.
fn number<A>(calls: &mut [(Call<A>, Lines)]) {
    let both = |(call, _): &(Call<A>, Lines)| [Some(call.begin), call.end.at()];
    let mut places: Vec<u32> = calls.iter().flat_map(both).flatten().collect();
    places.sort_unstable();
    places.dedup();
    let place = |at: u32| places.partition_point(|other| *other < at) as u32 + 1;
    for (call, _) in calls {
        call.begin = place(call.begin);
        call.end = match call.end {
            End::Done(at) => End::Done(place(at)),
            End::Failed(at) => End::Failed(place(at)),
            End::Unknown => End::Unknown,
        };
    }
}

impl<F: Form> Takes for Judge<F> {
    fn take(&mut self, form: Option<&Value>, line: u64) -> Result<(), String> {
        let Some(form) = form else {
            self.clients.skipped += 1;
            return Ok(());
        };
        if !matches!(form, Value::Map(_)) {
            return Err("a record is an object".to_owned());
        }
        let process = Process::of(form.get("process"))?;
        let known = |name| F::FUNCTIONS.iter().copied().find(|f| *f == name);
        let f = match form.get("f").and_then(Value::name) {
            None => Err("f is missing".to_owned()),
            Some(name) => known(name)
                .ok_or_else(|| format!("f is {name:?}; a {} has {}", F::MODEL, F::FUNCTIONS.join(" and "))),
        };
        let Some(f) = self.clients.said(Some(&process), f, line)? else { return Ok(()) };
        let kind = type_of(form.get("type"))?;
        let process = self.clients.client(&process, time_of(form), line)?;
        self.at += 1;
        if kind == Type::Invoke {
            self.invoke(process, f, form, line)
        } else {
            self.complete(process, kind, f, form, line)
        }
    }

    fn nothing(&self) -> Option<String> {
        (self.counts.invoked == 0).then(|| self.clients.nobody())
    }
}
