//! Rewrites a manifest without the keys and values that a run does not read, any of which may be a secret.
//!
//! [`allowlist`] says what stays. The rest of a map becomes one numbered placeholder, so a change to it still starts a
//! rollout. A hash would do that too, but would let a reader test guesses.
//!
//! A cluster always runs the rewritten text, and rewriting that again changes nothing. A shared run therefore has the
//! same trace as the original.

use std::cell::RefCell;
use std::collections::BTreeMap;

use netsplit_scenario::Duration;

use super::allowlist::{self, Entries, Rule};
use super::field::Field;
use super::ignored::{has_consequential_key, is_default, lists};
use super::yaml::{self, Node, Shape};
use super::{SKIP_VALIDATION, entry, hook, objects, pod, skips_validation};

/// The start of each placeholder, and the key of the one that stands for the rest of a map.
const HIDDEN: &str = "hidden";
/// The words of a command that only sleeps, apart from the time.
const SLEEP_WORDS: &str = "-c /bin/bash /bin/sh /bin/sleep bash sh sleep";

/// The content that a placeholder stands for.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Content {
    key: String,
    /// The text before the placeholder.
    prefix: String,
    fingerprint: u64,
}

/// Redacts the manifests of one document.
#[derive(Default)]
pub(crate) struct Redactor {
    numbers: BTreeMap<Content, usize>,
}

impl Redactor {
    /// Returns YAML without comments or anchors. Nothing is left of a text that cannot be parsed.
    pub(crate) fn redact(&mut self, text: &str) -> String {
        let mut redacted =
            if skips_validation(text) { format!("{SKIP_VALIDATION}\n") } else { String::new() };
        for mut document in yaml::parse(text).unwrap_or_default() {
            self.redact_object(&mut document, "", "");
            yaml::write_document(&document, &mut redacted);
        }
        redacted
    }

    /// The items of a list inherit its kind and API version.
    fn redact_object(&mut self, object: &mut Node, kind: &str, version: &str) {
        let text = |key, default| object.child(key).map_or(default, |it| it.text.trim()).to_owned();
        let (kind, version) = (text("kind", kind), text("apiVersion", version));
        if objects::can_simulate(&kind) && !version.contains('.') {
            return self.apply(allowlist::of_simulated(&kind), object);
        }
        let routes = entry::minimal_routes(&kind, object);
        let items = object.children.extract_if(.., |field| is_object_list(field)).next();
        self.apply(allowlist::NOT_SIMULATED, object);
        if let Some(spec) = routes {
            object.children.retain(|field| field.key != spec.key);
            object.children.push(spec);
        }
        if let (Some(item_kind), Some(mut items)) = (kind.strip_suffix("List"), items) {
            items.children.iter_mut().for_each(|item| self.redact_object(item, item_kind, &version));
            object.children.push(items);
        }
    }

    fn apply(&mut self, rule: Rule, node: &mut Node) {
        match (rule, node.shape) {
            (_, Shape::Null) | (Rule::Value, Shape::Scalar) => {}
            (Rule::Word(word), Shape::Scalar) if node.text.trim() == word => {}
            (Rule::ChangeCause, Shape::Scalar) => self.redact_change_cause(node),
            (Rule::Labels, Shape::Map) => {
                let is_nested = |label: &&mut Node| matches!(label.shape, Shape::List | Shape::Map);
                for nested in node.children.iter_mut().filter(is_nested) {
                    self.hide_key(nested);
                    nested.children.clear();
                }
            }
            (Rule::List(item_rule), Shape::List | Shape::Map) => {
                for item in &mut node.children {
                    if node.shape == Shape::Map {
                        self.hide_key(item);
                    }
                    self.apply(*item_rule, item);
                }
            }
            (Rule::Only(entries), Shape::Map) => node.children.retain_mut(|field| {
                let Some(rule) = rule_for(entries, field) else { return false };
                self.apply(rule, field);
                !(matches!(rule, Rule::Only(_)) && field.children.is_empty())
            }),
            (Rule::Fields(entries), Shape::Map) => self.redact_map(entries, node),
            (Rule::Handler(entries), Shape::Map) => self.redact_handler(entries, node),
            (_, Shape::Map) => self.redact_map(&[], node),
            (_, Shape::List) => node.children.iter_mut().for_each(|item| self.apply(Rule::Hidden, item)),
            (_, Shape::Scalar) if node.text.is_empty() => {}
            (_, Shape::Scalar) => node.text = self.placeholder(&node.key, "", node),
        }
    }

    /// A field that could change the outcome in a real cluster keeps its key, so that a reader is still warned about it.
    fn redact_map(&mut self, entries: Entries, map: &mut Node) {
        let mut unread = Node::map(&map.key, Vec::new());
        for mut field in std::mem::take(&mut map.children) {
            match rule_for(entries, &field) {
                Some(rule) => self.apply(rule, &mut field),
                None if is_default(&field) => continue,
                None if has_consequential_key(&field) => self.apply(Rule::Hidden, &mut field),
                None => {
                    unread.children.push(field);
                    continue;
                }
            }
            map.children.push(field);
        }
        if !unread.children.is_empty() {
            map.children.push(Node::scalar(HIDDEN, self.placeholder(HIDDEN, "", &unread)));
        }
    }

    /// Replaces the command of a probe or a hook with one that has the same effect on a run.
    fn redact_handler(&mut self, entries: Entries, handler: &mut Node) {
        let effect = command_effect(handler);
        let is_exec = |field: &mut Node| field.key == "exec" && field.shape == Shape::Map;
        let exec = handler.children.extract_if(.., is_exec).next();
        self.redact_map(entries, handler);
        let Some(mut exec) = exec else { return };
        if !exec.children.iter().all(is_plain_sleep) {
            let word = Node::scalar("", self.placeholder(&exec.key, &effect, &exec));
            exec.children = vec![Node::list("command", vec![word])];
        }
        handler.children.insert(0, exec);
    }

    /// `kubectl --record` fills the cause with its command, such as `set env KEY=value`.
    fn redact_change_cause(&mut self, cause: &mut Node) {
        if let Some(position) = cause.text.find(['=', '{'])
            && !cause.text.starts_with("kubectl set image ")
        {
            cause.text = self.placeholder(&cause.key, &cause.text[..=position], cause);
        }
    }

    fn hide_key(&mut self, entry: &mut Node) {
        entry.key = self.placeholder("", "", &Node::scalar("", std::mem::take(&mut entry.key)));
    }

    /// Returns the text that stands for `node` under `key`.
    fn placeholder(&mut self, key: &str, prefix: &str, node: &Node) -> String {
        let content =
            Content { key: key.to_owned(), prefix: prefix.to_owned(), fingerprint: pod::fingerprint(node) };
        let next = self.numbers.len() + 1;
        format!("{prefix}{HIDDEN}-{}", self.numbers.entry(content).or_insert(next))
    }
}

/// Returns `None` for a field that is not listed, or that is null and therefore counts as absent.
fn rule_for(entries: Entries, field: &Node) -> Option<Rule> {
    let (_, rule) = entries.iter().find(|(key, _)| *key == field.key)?;
    (field.shape != Shape::Null).then_some(*rule)
}

fn is_object_list(field: &Node) -> bool {
    field.key == "items"
        && field.shape == Shape::List
        && field.children.iter().all(|item| matches!(item.shape, Shape::Map | Shape::Null))
}

/// Returns the start of a command that has the same effect on a run as that of a probe or a hook.
fn command_effect(handler: &Node) -> String {
    let rejections = RefCell::default();
    let field = Field::root(handler, &rejections);
    match handler.key.as_str() {
        "preStop" => format!("sleep {}; ", Duration(hook::pre_stop(&field).unwrap_or(0))),
        _ if pod::skips_queue(&field) => String::new(),
        _ => "curl ".to_owned(),
    }
}

fn is_plain_sleep(field: &Node) -> bool {
    let is_sleep = |word: &str| lists(SLEEP_WORDS, word) || word.parse::<u8>().is_ok();
    field.key == "command"
        && field.shape == Shape::List
        && field.children.iter().all(|argument| argument.text.split(' ').all(is_sleep))
}
