//! Rewrites a manifest without the values that a simulation does not need, any of which may be a secret.
//!
//! A value stays only if it is listed here. In a simulated object the others become numbered placeholders, so a change
//! to one still starts a rollout. A hash would do that too, but would let a reader test guesses.
//!
//! A cluster always runs the rewritten text, so a shared run has the same trace as the original. Therefore, a field that
//! becomes simulated must be added to these lists.

use std::cell::RefCell;
use std::collections::BTreeMap;

use netsplit_scenario::Duration;

use super::field::Field;
use super::ignored::{is_default, lists};
use super::yaml::{self, Node, Shape};
use super::{SKIP_VALIDATION, entry, hook, objects, pod, services, skips_validation};

/// The fields that keep everything in them.
const PUBLIC_TREES: &str = "\
    affinity behavior labels metrics nodeSelector ports resources scaleTargetRef securityContext selector \
    sleep strategy tolerations topologySpreadConstraints updateStrategy";
/// The fields whose own value stays.
const PUBLIC_VALUES: &str = "\
    apiVersion clusterIP failureThreshold generateName hostNetwork image imagePullPolicy initialDelaySeconds \
    kind maxReplicas maxUnavailable minAvailable minReadySeconds minReplicas mountPath name namespace \
    periodSeconds podManagementPolicy port progressDeadlineSeconds replicas restartPolicy revisionHistoryLimit \
    serviceName successThreshold targetCPUUtilizationPercentage terminationGracePeriodSeconds timeoutSeconds \
    type unhealthyPodEvictionPolicy";
/// The fields in which the user chooses the keys, so that the lists above do not apply.
const PRIVATE_TREES: &str = "annotations binaryData data options stringData value volumeAttributes";
/// The fields that an object of any kind keeps.
const IDENTITY: &str = "apiVersion kind metadata.name metadata.namespace";
/// The words of a command that only sleeps, apart from the time.
const SLEEP_WORDS: &str = "-c /bin/bash /bin/sh /bin/sleep bash sh sleep";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Public,
    /// Each field's key decides.
    Listed,
    Private,
}

/// Redacts the manifests of one document.
#[derive(Default)]
pub(crate) struct Redactor {
    /// The number of each value, by the text before its placeholder and the value.
    numbers: BTreeMap<(String, String), usize>,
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
            object.children.retain(|field| field.key != "status");
            return self.redact_field(object, Scope::Listed);
        }
        let item_kind = kind.strip_suffix("List");
        let is_object = |item: &Node| matches!(item.shape, Shape::Map | Shape::Null);
        retain_paths(object, "", &|path, node| {
            lists(IDENTITY, path)
                || services::POD_LABELS.contains(&path)
                || entry::is_routing_field(&kind, path, node)
                || path == "items" && item_kind.is_some() && node.children.iter().all(is_object)
        });
        let items = object.children.iter_mut().filter(|field| field.key == "items");
        for item in items.flat_map(|items| &mut items.children) {
            self.redact_object(item, item_kind.unwrap_or_default(), &version);
        }
    }

    fn redact_field(&mut self, node: &mut Node, scope: Scope) {
        let key = node.key.clone();
        let scope = match scope {
            // A wrong indentation can put the variables anywhere, whereas a label named `env` is no list.
            Scope::Public if key == "env" && node.shape == Shape::List => Scope::Listed,
            Scope::Listed if lists(PUBLIC_TREES, &key) => Scope::Public,
            Scope::Listed if lists(PRIVATE_TREES, &key) || key == "env" && node.shape == Shape::Map => {
                Scope::Private
            }
            _ => scope,
        };
        if scope == Scope::Listed && node.child("exec").is_some() {
            self.redact_command(node);
        }
        let is_kept = scope == Scope::Public
            || scope == Scope::Listed
                && (lists(PUBLIC_VALUES, &key) || key == "path" && is_plain_path(&node.text))
            || key == pod::DEFAULT_CONTAINER
            || is_default(node);
        if node.shape == Shape::Scalar && !is_kept {
            // `kubectl rollout history` shows the cause, which `--record` fills with a command such as `set env KEY=value`.
            let shown = match node.text.find(['=', '{']) {
                _ if key != objects::CHANGE_CAUSE => "",
                Some(position) if !node.text.starts_with("kubectl set image ") => &node.text[..=position],
                _ => return,
            };
            node.text = self.placeholder(shown, &node.text);
        }
        // An unquoted comma in braces turns the rest of a value into a key without a value.
        node.children.retain(|child| scope == Scope::Public || child.shape != Shape::Null);
        let is_redacted = |child: &Node| scope == Scope::Listed && key == "exec" && child.key == "command";
        for child in node.children.iter_mut().filter(|child| !is_redacted(child)) {
            self.redact_field(child, scope);
        }
    }

    /// Replaces the command of a probe or a hook with one that has the same effect on a run.
    fn redact_command(&mut self, handler: &mut Node) {
        let rejections = RefCell::default();
        let field = Field::root(handler, &rejections);
        let effect = match handler.key.as_str() {
            "preStop" => format!("sleep {}; ", Duration(hook::pre_stop(&field).unwrap_or(0))),
            _ if pod::skips_queue(&field) => String::new(),
            _ => "curl ".to_owned(),
        };
        let exec = handler.children.iter_mut().filter(|field| field.key == "exec");
        for command in exec.flat_map(|exec| &mut exec.children).filter(|field| field.key == "command") {
            let texts: Vec<&str> = command.children.iter().map(|word| word.text.as_str()).collect();
            let text = texts.join("\0") + if command.shape == Shape::Scalar { &command.text } else { "" };
            let is_sleep = |word: &str| lists(SLEEP_WORDS, word) || word.parse::<u8>().is_ok();
            if !text.split([' ', '\0']).all(is_sleep) && !is_default(command) {
                let word = Node::scalar(self.placeholder(&effect, &text));
                (command.shape, command.children) = (Shape::List, vec![word]);
            }
        }
    }

    fn placeholder(&mut self, prefix: &str, value: &str) -> String {
        let next = self.numbers.len() + 1;
        let number = self.numbers.entry((prefix.to_owned(), value.to_owned())).or_insert(next);
        format!("{prefix}hidden-{number}")
    }
}

/// Returns whether a path is like `/health/ready`, without a query or a token.
fn is_plain_path(path: &str) -> bool {
    path.split('/')
        .all(|word| word.len() <= "healthcheck".len() && word.bytes().all(|it| it.is_ascii_lowercase()))
}

/// Keeps the fields that are needed, and those that lead to them. A path leaves out the positions in lists.
fn retain_paths(node: &mut Node, path: &str, is_needed: &dyn Fn(&str, &Node) -> bool) {
    node.children.retain_mut(|child| {
        let path = format!("{path}.{}", child.key);
        let path = path.trim_matches('.');
        is_needed(path, child) || {
            retain_paths(child, path, is_needed);
            !child.children.is_empty()
        }
    });
}
